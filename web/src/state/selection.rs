//! The effects of clicking and pointing in the picture.
//!
//! A click selects an object for the inspector, unless an open highlight or question takes it as input. Pointing
//! emphasizes a fact, such as a log entry, in every picture that shows it.

use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_picture::Picture;
use raft_sim_picture::geometry::Rect;
use raft_sim_scenario::text::Text;

use super::app_state::Page;
use super::highlight::Highlight;
use super::playback::Playback;
use super::quiz::Halt;
use super::side_panel::{DETAILS, SETTINGS};
use super::tasks::Task;
use crate::dom::browser;
use crate::drawing::emphasis::{Fact, Focus};

/// The selected object, shown in the inspector.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Selection {
    /// A server.
    Server(ServerId),
    /// A message, by its number.
    Message(u64),
    /// A client.
    Client(ClientId),
    /// The link between two servers.
    Link(ServerId, ServerId),
}

impl Selection {
    /// Returns the server, if it is one.
    pub fn server(self) -> Option<ServerId> {
        if let Selection::Server(id) = self { Some(id) } else { None }
    }

    /// Moves the keyboard focus to a server or message.
    pub fn focus(self) {
        match self {
            Selection::Server(id) => browser::focus(&format!("server-{}", id.0)),
            Selection::Message(id) => browser::focus(&format!("flight-{id}")),
            Selection::Client(_) | Selection::Link(..) => {}
        }
    }

    /// Returns the message, if it is one.
    pub fn message(self) -> Option<u64> {
        if let Selection::Message(id) = self { Some(id) } else { None }
    }
}

/// A message that pointer and keyboard can select.
#[derive(Clone, PartialEq, Debug)]
pub struct Target {
    /// The message.
    pub id: u64,
    /// The name for screen readers.
    pub name: Text,
    /// Its area in the picture.
    pub area: Rect,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Menu {
    Open,
    Closed,
}

impl Page {
    /// Selects an object without opening its menu.
    pub fn select(&self, selection: Selection) {
        self.change_selection(selection, Menu::Closed);
    }

    /// Selects an object and opens its menu, as a click on it does.
    pub fn select_with_menu(&self, selection: Selection) {
        self.change_selection(selection, Menu::Open);
    }

    fn change_selection(&self, selection: Selection, menu: Menu) {
        match selection {
            Selection::Server(id) if self.use_as_input(id, menu) => return,
            Selection::Server(_) => {}
            Selection::Message(id) if self.read(Playback::can_follow) => return self.open_card(id, menu),
            // A moving message is hard to select, so the run pauses.
            Selection::Message(_) => self.pause(),
            // These have no menu, so only the side panel shows them.
            Selection::Client(_) | Selection::Link(..) => self.open_side_panel(),
        }
        self.selection.set(Some(selection));
        // A click on a server opens its menu, and must not take the sliders away.
        let keeps_settings = selection.server().is_some() && menu == Menu::Open && self.shows_panel(SETTINGS);
        if !keeps_settings {
            self.arrange(|workspace| workspace.tab = DETAILS);
        }
        self.is_menu_open.set(menu == Menu::Open && self.has_menu(selection));
        self.refresh();
    }

    fn open_card(&self, id: u64, menu: Menu) {
        self.poster.set(false);
        self.card_wants_focus.set(menu == Menu::Open);
        self.change(|playback| playback.open_card(id));
        self.clear_selection();
    }

    /// Closes the card of the followed message, and returns the focus to the picture.
    pub fn close_card(&self) {
        let Some(id) = self.followed.get_untracked() else { return };
        let server = self.read(|playback| {
            let flight = &playback.leg()?.flight;
            flight.to.server().or(flight.from.server())
        });
        self.change(Playback::close_card);
        let has_target = self.targets.with_untracked(|all| all.iter().any(|target| target.id == id));
        let next = if has_target { Some(Selection::Message(id)) } else { server.map(Selection::Server) };
        if let Some(next) = next {
            next.focus();
        }
    }

    /// Closes that card because something else needs its place, or because the run is replaced.
    pub fn forget_card(&self) {
        self.update(|model| model.playback.forget_card());
        self.redraw_soon();
        self.followed.set(None);
    }

    /// Returns the message whose card is open, and subscribes to it.
    pub fn chosen_message(&self) -> Option<u64> {
        self.followed.get().or(self.selection.get().and_then(Selection::message))
    }

    /// Gives a server to the open highlight or question. Returns false if neither takes it.
    fn use_as_input(&self, id: ServerId, menu: Menu) -> bool {
        // The arrow keys select each server on their way, which must neither toggle it nor answer with it.
        let is_pressed = menu == Menu::Open;
        let is_for_highlight = self.highlight.with_untracked(|highlight| match highlight {
            Some(Highlight::Quorum(_)) => is_pressed,
            Some(Highlight::Knowledge(_)) => true,
            Some(Highlight::Commit) | None => false,
        });
        if is_for_highlight {
            return self.pick(id);
        }
        is_pressed && self.answer_by(&id.to_string())
    }

    fn has_menu(&self, selection: Selection) -> bool {
        if self.poster.get_untracked() || self.embed_options.readonly {
            return false;
        }
        selection.server().is_some() && self.area_of(selection).is_some()
    }

    /// Returns the area of a server or message in the picture.
    pub fn area_of(&self, selected: Selection) -> Option<Rect> {
        self.with(|model| {
            let Picture { seating, messages, .. } = &model.cluster_screen.picture;
            match selected {
                Selection::Server(id) => seating.seat(id).map(|seat| seating.body(seat)),
                Selection::Message(id) => messages.iter().find(|(other, _)| *other == id).map(|(_, area)| *area),
                Selection::Client(_) | Selection::Link(..) => None,
            }
        })
    }

    /// Closes the menu and returns the focus to its server or message.
    pub fn close_menu(&self) {
        if self.is_menu_open.get_untracked() {
            self.is_menu_open.set(false);
            if let Some(selection) = self.selection.get_untracked() {
                selection.focus();
            }
        }
    }

    /// Clears the selection.
    pub fn clear_selection(&self) {
        self.selection.set(None);
        self.leave_details();
        self.is_menu_open.set(false);
        self.refresh();
    }

    /// Clears everything that points into the run, because its target may not exist in the next one.
    pub(crate) fn reset_selections(&self) {
        self.forget_card();
        self.selection.set(None);
        self.is_menu_open.set(false);
        self.focus.set(Focus::default());
        self.logs_from.set(None);
        self.highlight.set(None);
        self.leave_details();
        self.dispatch(Task::ForgetRun);
    }

    /// Emphasizes the fact at the pointer or the keyboard focus.
    pub fn point(&self, fact: Option<Fact>) {
        if self.focus.with_untracked(|focus| focus.pointed != fact) {
            self.focus.update(|focus| focus.pointed = fact);
            self.refresh();
        }
    }

    /// Keeps a fact emphasized. The same fact again ends the emphasis.
    pub fn pin(&self, fact: Option<Fact>) {
        self.focus.update(|focus| focus.pinned = if focus.pinned == fact { None } else { fact });
        self.refresh();
    }

    /// Adds a server to what the open highlight shows, or removes it. Returns false if the highlight takes no servers.
    pub fn pick(&self, id: ServerId) -> bool {
        let Some(mut highlight) = self.highlight.get_untracked() else { return false };
        let wanted = highlight.pick(id);
        if wanted {
            self.highlight.set(Some(highlight));
            self.dispatch(Task::AnnounceHighlight);
            self.refresh();
        }
        wanted
    }

    /// Selects an answer to the current question.
    pub fn answer(&self, index: usize) {
        self.change(|playback| playback.answer(index));
    }

    /// Answers the current question with a selected server or entry. Returns false if it is not an answer.
    pub fn answer_by(&self, name: &str) -> bool {
        let index = self.halt.with_untracked(|waits| match waits {
            Some(Halt::Asked(asked)) => asked.named(name),
            _ => None,
        });
        let Some(index) = index else { return false };
        self.answer(index);
        true
    }
}
