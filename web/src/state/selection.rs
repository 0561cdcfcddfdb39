//! The selection of an object, and its menu.

use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_picture::Picture;
use raft_sim_picture::geometry::Rect;
use raft_sim_scenario::text::Text;

use super::app_state::Page;
use super::highlight::Highlight;
use super::quiz::Halt;
use super::side_panel::DETAILS;
use super::tasks::Task;
use crate::dom::{browser, scheduler};
use crate::drawing::emphasis::{Fact, Focus};
use crate::drawing::links::next_link;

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

impl Page {
    /// Selects an object. `open` also opens its menu.
    pub fn select(&self, chosen: Selection, open: bool) {
        if let Selection::Server(id) = chosen
            && self.highlight.with_untracked(|highlight| {
                matches!(highlight, Some(Highlight::Quorum(_)) if open)
                    || matches!(highlight, Some(Highlight::Knowledge(_)))
            })
            && self.pick(id)
        {
            return;
        }
        if let Selection::Server(id) = chosen
            && open
            && self.answer_by(&id.to_string())
        {
            return;
        }
        if let Selection::Message(_) = chosen {
            // A moving message is hard to select, so the run pauses.
            self.pause();
        }
        if let Selection::Client(_) | Selection::Link(..) = chosen {
            // The object has no menu.
            self.open_side_panel();
        }
        self.selection.set(Some(chosen));
        self.panel.set(DETAILS);
        let menu = open && !self.poster.get_untracked() && !self.embed_options.readonly;
        // The viewer shows the checks of a message instead.
        let menu = menu && !(self.is_in_viewer() && chosen.message().is_some());
        self.is_menu_open.set(menu && self.area_of(chosen).is_some());
        self.refresh(true);
    }

    /// Returns the area of a server or message in the picture.
    pub fn area_of(&self, chosen: Selection) -> Option<Rect> {
        self.with(|model| {
            let Picture { seating, messages, .. } = &model.cluster_screen.picture;
            match chosen {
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
            self.selection.get_untracked().into_iter().for_each(Selection::focus);
        }
    }

    /// Clears the selection.
    pub fn clear_selection(&self) {
        self.selection.set(None);
        self.leave_details();
        self.is_menu_open.set(false);
        self.refresh(true);
    }

    /// Clears the selection: the selected object may not exist in the new run.
    pub(crate) fn reset_selections(&self) {
        self.selection.set(None);
        self.is_menu_open.set(false);
        self.focus.set(Focus::default());
        self.logs_from.set(None);
        self.highlight.set(None);
        self.leave_details();
        self.dispatch(Task::ForgetRun);
    }

    /// Selects the next client.
    pub(crate) fn select_next_client(&self) {
        let next = self.roster.with_untracked(|(_, clients)| {
            let here = clients.iter().position(|id| self.selection.get_untracked() == Some(Selection::Client(*id)));
            clients.get(here.map_or(0, |here| (here + 1) % clients.len())).copied()
        });
        if let Some(id) = next {
            self.select(Selection::Client(id), false);
        }
    }

    /// Selects the next link, or the first link of a selected server.
    pub(crate) fn select_next_link(&self) {
        let (after, of) = match self.selection.get_untracked() {
            Some(Selection::Link(a, b)) => (Some((a, b)), None),
            Some(Selection::Server(id)) => (None, Some(id)),
            _ => (None, None),
        };
        if let Some((a, b)) = self.roster.with_untracked(|(servers, _)| next_link(servers, after, of)) {
            self.select(Selection::Link(a, b), false);
        }
    }

    /// Selects the next message.
    pub(crate) fn select_next_message(&self) {
        self.pause();
        let chosen = self.selection.get_untracked().and_then(Selection::message).unwrap_or(0);
        let next = self.world(|world| {
            let flights = world.flights();
            let mut ids = flights.iter().filter(|flight| flight.lost.is_none()).map(|flight| flight.id);
            ids.clone().find(|id| *id > chosen).or_else(|| ids.next())
        });
        if let Some(id) = next {
            self.select(Selection::Message(id), false);
            scheduler::soon(move || Selection::Message(id).focus());
        }
    }

    /// Emphasizes the fact at the pointer or the keyboard focus.
    pub fn point(&self, at: Option<Fact>) {
        if self.focus.with_untracked(|focus| focus.pointed != at) {
            self.focus.update(|focus| focus.pointed = at);
            self.refresh(true);
        }
    }

    /// Keeps a fact emphasized. The same fact again ends the emphasis.
    pub fn pin(&self, at: Option<Fact>) {
        self.focus.update(|focus| focus.pinned = at.filter(|_| focus.pinned != at));
        self.refresh(true);
    }

    /// Adds a server to what the open highlight shows, or removes it. Returns false if the highlight takes no servers.
    pub fn pick(&self, id: ServerId) -> bool {
        let Some(mut highlight) = self.highlight.get_untracked() else { return false };
        let wanted = highlight.pick(id);
        if wanted {
            self.highlight.set(Some(highlight));
            self.dispatch(Task::AnnounceHighlight);
            self.refresh(true);
        }
        wanted
    }

    /// Selects an answer to the current question.
    pub fn answer(&self, place: usize) {
        self.change(|playback| playback.answer(place));
    }

    /// Answers the current question with a selected server or entry. Returns false if it is not an answer.
    pub fn answer_by(&self, name: &str) -> bool {
        let place = self.waits.with_untracked(|waits| match waits {
            Some(Halt::Asked(asked)) => asked.named(name),
            _ => None,
        });
        place.into_iter().for_each(|place| self.answer(place));
        place.is_some()
    }
}
