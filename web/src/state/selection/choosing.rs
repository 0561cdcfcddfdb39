//! The effects of clicking and pointing in the picture.
//!
//! A click selects an object and opens its *card*, which shows its details. A server can also get a *menu* with its
//! actions. An open highlight or question can take the click as its input instead.
//!
//! Pointing emphasizes a *fact*, such as a log entry, in every picture that shows it. A *pinned* fact stays emphasized.

use raft_core::{Position, ServerId};
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_explain::inspect::Subject;
use raft_sim_picture::Picture;
use raft_sim_picture::geometry::Rect;
use raft_sim_scenario::text::Text;

use super::highlight::Highlight;
use crate::drawing::emphasis::{Fact, Focus};
use crate::host;
use crate::signal::*;
use crate::state::learning::quiz::Halt;
use crate::state::page::Page;
use crate::state::page::tasks::Task;
use crate::state::workspace::Fold;

/// The selected object.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Selection {
    /// A server.
    Server(ServerId),
    /// An entry, in whichever logs have it.
    Entry(Position),
    /// A message, by its number.
    Message(u64),
    /// The message that the present stop of a story is about.
    StopMessage,
    /// A client.
    Client(ClientId),
    /// The link between two servers.
    Link(ServerId, ServerId),
}

impl Selection {
    /// Returns the selection whose card explains a subject; `None` for the cluster.
    pub fn of_subject(subject: Subject) -> Option<Selection> {
        match subject {
            Subject::Cluster => None,
            Subject::Server(id) => Some(Selection::Server(id)),
            Subject::Entry(at) => Some(Selection::Entry(at)),
            Subject::Client(id) => Some(Selection::Client(id)),
        }
    }

    /// Returns the subject of its reason; `None` for a message or a link.
    pub fn subject(self) -> Option<Subject> {
        self.fact()?.subject()
    }

    /// Returns the fact that emphasizes it in all pictures.
    pub fn fact(self) -> Option<Fact> {
        match self {
            Selection::Server(id) => Some(Fact::Server(id)),
            Selection::Entry(at) => Some(Fact::Entry(at)),
            Selection::Message(id) => Some(Fact::Message(id)),
            Selection::Client(id) => Some(Fact::Client(id)),
            Selection::StopMessage | Selection::Link(..) => None,
        }
    }

    /// Returns the server, if it is one.
    pub fn server(self) -> Option<ServerId> {
        if let Selection::Server(id) = self { Some(id) } else { None }
    }

    /// Moves the keyboard focus to its control in the picture.
    pub fn focus(self) {
        match self {
            Selection::Server(id) => host::focus(&format!("server-{}", id.0)),
            Selection::Message(id) => host::focus(&format!("flight-{id}")),
            Selection::StopMessage => host::focus_soon("show-checks"),
            Selection::Client(id) => host::focus(&format!("client-{}", id.0)),
            Selection::Entry(_) => host::focus_in_place(".matrix[tabindex]"),
            Selection::Link(..) => {}
        }
    }

    /// Returns true if its card is that of a message.
    pub fn is_message(self) -> bool {
        matches!(self, Selection::Message(_) | Selection::StopMessage)
    }

    /// Returns the number of the message, if it has one.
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

/// The way in which the user has reached an object.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Input {
    /// A click or Enter, which asks for its card or menu.
    Press,
    /// An arrow key, a digit or a URL, after which the focus stays where it is.
    Move,
}

impl Page {
    /// Selects an object without opening its menu or moving the focus.
    pub fn select(&self, selection: Selection) {
        self.choose(selection, Input::Move);
    }

    /// Selects an object, and moves the focus to its card or opens its menu, as a click on it does.
    pub fn activate(&self, selection: Selection) {
        self.choose(selection, Input::Press);
    }

    /// Opens the menu at a server, as a right click does, even where a click would open its card far away.
    pub fn open_menu(&self, selection: Selection) {
        // The menu of an embed like RaftScope lacks the server's state, which only its card has.
        if self.has_menu(selection) && !self.embed_options.raftscope {
            self.select_without_card(selection, Input::Press);
        } else {
            self.activate(selection);
        }
    }

    fn choose(&self, selection: Selection, input: Input) {
        if let Selection::Server(id) = selection
            && self.use_as_input(id, input)
        {
            return;
        }

        if self.opens_card(selection, input) {
            self.select_with_card(selection, input);
        } else {
            self.select_without_card(selection, input);
        }
    }

    fn select_with_card(&self, selection: Selection, input: Input) {
        // The side panel of an embed is too low for a server's actions, so they need the menu.
        let is_in_low_panel = self.is_embed && untrack(|| self.has_side_panel());
        let opens_menu = input == Input::Press && self.has_menu(selection) && is_in_low_panel;

        self.set_selection(Some(selection));
        self.open_card();

        self.card_wants_focus.set(input == Input::Press && !opens_menu);
        self.is_menu_open.set(opens_menu);
        if opens_menu {
            self.refresh();
        }
    }

    fn select_without_card(&self, selection: Selection, input: Input) {
        let opens_menu = input == Input::Press && self.has_menu(selection);

        self.forget_card();
        self.set_selection(Some(selection));

        self.card_wants_focus.set(false);
        self.is_menu_open.set(opens_menu);
        self.refresh();
    }

    fn opens_card(&self, selection: Selection, input: Input) -> bool {
        if !self.has_card_for(selection) {
            return false;
        }

        match selection {
            Selection::Server(_) => self.opens_server_card(selection, input),
            Selection::Link(..) => !self.is_embed || untrack(|| self.has_side_panel()),
            Selection::Entry(_) | Selection::Client(_) | Selection::Message(_) | Selection::StopMessage => true,
        }
    }

    /// Returns true if a server opens its card. Otherwise a press opens its menu, which moves nothing.
    fn opens_server_card(&self, server: Selection, input: Input) -> bool {
        if untrack(|| self.has_side_panel()) {
            // An arrow key must not unfold the panel.
            let workspace = self.workspace.get_untracked();
            return workspace.takes_server_card() && (input == Input::Press || workspace.is_panel_open());
        }

        // An embed like RaftScope has the state beside its picture.
        if self.embed_options.raftscope {
            return false;
        }
        match input {
            Input::Press => host::has_card_column() || !self.has_menu(server),
            Input::Move => untrack(|| self.card()).is_some(),
        }
    }

    /// Changes the selection, with the emphasis that outlines the copies of an entry.
    pub(in crate::state) fn set_selection(&self, selection: Option<Selection>) {
        let previous = self.selection.get_untracked();
        if selection.and_then(Selection::message).is_none() {
            self.update(|model| model.playback.forget_card());
        }

        // A selected entry is pinned. The pin of the previous selection ends, while any other pin stays.
        let mut focus = self.focus.get_untracked();
        if let Some(Selection::Entry(at)) = selection {
            focus.pinned = Some(Fact::Entry(at));
        } else if selection != previous && focus.pinned == previous.and_then(Selection::fact) {
            focus.pinned = None;
        }
        self.focus.set_if_new(focus);
        self.selection.set(selection);
    }

    /// Handles a click or Enter on an entry. A question takes it first, and a layout without its card only pins it.
    pub fn press_entry(&self, at: Position) {
        if self.answer_by(&at.to_string()) {
            return;
        }

        if self.has_card_for(Selection::Entry(at)) {
            self.select(Selection::Entry(at));
        } else if self.world(|world| world.servers().iter().any(|server| server.log().holds(at))) {
            // A stop of the whiteboard points at the emphasized entry, which therefore must be in a log.
            self.pin(Some(Fact::Entry(at)));
        }
    }

    /// Returns the selected message, and subscribes to it.
    pub fn chosen_message(&self) -> Option<u64> {
        self.selection.get().and_then(Selection::message)
    }

    /// Gives a server to the open highlight or question. Returns false if neither takes it.
    fn use_as_input(&self, id: ServerId, input: Input) -> bool {
        // The arrow keys select each server on their way, which must neither toggle it nor answer with it.
        let is_pressed = input == Input::Press;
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
        // A chapter and a level allow only their own moves.
        if self.embed_options.readonly || self.has_lesson() || self.has_level() {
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
                Selection::Entry(_) | Selection::StopMessage | Selection::Client(_) | Selection::Link(..) => None,
            }
        })
    }

    /// Closes the menu, and leaves the focus alone.
    pub fn hide_menu(&self) {
        self.is_menu_open.set_if_new(false);
    }

    /// Closes the menu and returns the focus to its server or message.
    pub fn close_menu(&self) {
        if self.is_menu_open.get_untracked() {
            self.hide_menu();
            if let Some(selection) = self.selection.get_untracked() {
                selection.focus();
            }
        }
    }

    /// Clears the selection.
    pub fn clear_selection(&self) {
        self.set_selection(None);
        self.forget_card();
        self.hide_menu();
        self.refresh();
    }

    /// Clears everything that points into the run, because its target may not exist in the next one.
    pub(crate) fn reset_selections(&self) {
        self.forget_card();
        self.selection.set(None);
        self.hide_menu();
        self.focus.set(Focus::default());
        self.logs_from.set(None);
        self.highlight.set(None);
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

    /// Opens a highlight beside the picture, or closes it for `None`.
    pub fn set_highlight(&self, highlight: Option<Highlight>) {
        self.hide_menu();
        if highlight.is_some() {
            self.show_tools();
            self.arrange(|workspace| workspace.fold = Fold::Open);
        }

        self.highlight.set(highlight);
        self.dispatch(Task::AnnounceHighlight);
        self.refresh();
    }

    /// Adds a server to what the open highlight shows, or removes it. Returns false if the highlight takes no servers.
    pub fn pick(&self, id: ServerId) -> bool {
        let Some(mut highlight) = self.highlight.get_untracked() else { return false };
        let is_picked = highlight.pick(id);
        if is_picked {
            self.highlight.set(Some(highlight));
            self.dispatch(Task::AnnounceHighlight);
            self.refresh();
        }
        is_picked
    }

    /// Selects an answer to the current question.
    pub fn answer(&self, index: usize) {
        self.change(|playback| playback.answer(index));
    }

    /// Answers the current question with a selected server or entry. Returns false if it is not an answer.
    pub fn answer_by(&self, name: &str) -> bool {
        let index = self.halt.with_untracked(|halt| match halt {
            Some(Halt::Asked(asked)) => asked.named(name),
            _ => None,
        });
        let Some(index) = index else { return false };
        self.answer(index);
        true
    }
}
