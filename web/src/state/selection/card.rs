//! The card of the selection: when it is open, and where it appears. `reveal.rs` says what it may show.
//!
//! A *card* shows the details of the selected server, entry, message, client or link. `page.selection` says whose card
//! it is, and the workspace whether it is open. Where the clock moves the run, the playback *follows* the message of an
//! open card to its arrival, and on to its reply.

use raft_sim_explain::inspect::Subject;

use super::facts::Facts;
use super::reveal::{Reasons, Reveal};
use super::{Selection, paused_message};
use crate::host::{self, scheduler};
use crate::signal::*;
use crate::state::keymap::Command;
use crate::state::page::Page;
use crate::state::place::activity::Layout;
use crate::state::playback::Playback;
use crate::state::workspace::{Card, INSPECT};

impl Page {
    /// Returns the selection if its card is open, and subscribes to that.
    pub fn card(&self) -> Option<Selection> {
        let selection = self.selection.get()?;
        (self.workspace.get().card == Some(Card::Selection)).then_some(selection)
    }

    /// Returns true if the card of a subject is in view, and subscribes to that.
    pub fn shows_subject(&self, subject: Subject) -> bool {
        if subject != Subject::Cluster {
            return self.card() == Selection::of_subject(subject);
        }

        let workspace = self.workspace.get();
        self.has_side_panel() && workspace.is_panel_open() && workspace.tab == INSPECT && !self.has_card_in_panel()
    }

    /// Returns true if this layout has a side panel, open or folded.
    pub(super) fn has_side_panel(&self) -> bool {
        self.layout.get() == Layout::Tools && self.embed_options.allows(Command::Why)
    }

    /// Returns true if the selection's card is open in the side panel, and subscribes to that. An embed has the cards of
    /// messages and entries under its picture.
    pub fn has_card_in_panel(&self) -> bool {
        let is_under_picture = |card| self.is_embed && matches!(card, Selection::Message(_) | Selection::Entry(_));
        self.has_side_panel() && self.card().is_some_and(|card| !is_under_picture(card))
    }

    /// Returns true if the open activity has a card for a selection.
    pub fn has_card_for(&self, selection: Selection) -> bool {
        // On the whiteboard, a click on anything but a message chooses a move, or what a stop points at.
        let is_whiteboard = self.layout.get_untracked() == Layout::Whiteboard;
        selection.is_message() || (!is_whiteboard && untrack(|| self.reveal()).has_state)
    }

    /// Returns what a card may reveal now, and subscribes to that.
    pub fn reveal(&self) -> Reveal {
        self.bookmark.track();
        self.halt.track();
        self.layout.track();
        self.lesson.with(|lesson| self.read(|playback| Reveal::of(playback, lesson.as_ref(), self.embed_options.exam)))
    }

    /// Returns true while cards have neither a reason nor a history, and subscribes to that.
    pub fn hides_reasons(&self) -> bool {
        self.reveal().reasons != Reasons::Shown
    }

    /// Returns the card of the selected message, or else that of the present stop, and subscribes to it.
    pub fn paused_message(&self) -> Option<Facts> {
        let checks = self.reveal().checks;
        match self.chosen_message() {
            Some(_) if self.playing.get() => None,
            Some(id) => self.watch(|playback| paused_message::by_id(playback, id, checks)),
            None => self.watch(|playback| paused_message::of_stop(playback, checks)),
        }
    }

    /// Returns true if a card has more questions under its reason, and subscribes to that.
    pub fn offers_questions(&self) -> bool {
        self.has_side_panel() && !self.hides_reasons()
    }

    /// Selects an object, and moves the focus to its card.
    pub fn inspect(&self, selection: Selection) {
        self.set_selection(Some(selection));
        self.open_card();
        self.card_wants_focus.set(true);
    }

    /// Goes to the sandbox, and shows the card of a subject.
    pub fn open_subject(&self, subject: Subject) {
        self.show_tools();
        if let Some(selection) = Selection::of_subject(subject) {
            return self.inspect(selection);
        }

        self.clear_selection();
        self.open_tab(INSPECT);
        host::focus_soon("pane");
    }

    /// Opens the card of the selection.
    pub fn open_card(&self) {
        let Some(selection) = self.selection.get_untracked() else { return };
        self.hide_menu();
        self.arrange(|workspace| workspace.card = Some(Card::Selection));

        match selection {
            Selection::Message(id) if self.read(Playback::can_follow) => {
                self.hide_poster();
                self.change(|playback| playback.open_card(id));
            }
            // A pause would skip to the chapter's next stop.
            _ if self.has_lesson() => self.change(Playback::stand_still),
            Selection::Message(_) if self.read(Playback::is_playing) => self.pause(),
            _ => self.refresh(),
        }
    }

    /// Lets a card, which may have loaded late, take the focus whenever the user has asked for it.
    pub fn focus_card_with(self, focus: fn()) {
        react(move || {
            if self.card_wants_focus.get() {
                scheduler::soon(move || {
                    self.card_wants_focus.set_if_new(false);
                    focus();
                });
            }
        });
    }

    /// Closes the card, clears the selection, and returns the focus to the picture.
    pub fn close_card(&self) {
        let Some(selection) = untrack(|| self.card()) else { return };
        let has_focus = host::has_element(".card-place:focus-within");
        let focus_target = match selection {
            Selection::Message(id) if self.read(Playback::can_follow) => self.stop_following(id),
            _ => has_focus.then_some(selection),
        };

        // The logs take the focus at their emphasized entry, so this comes before the selection is cleared.
        if let Some(target) = focus_target {
            target.focus();
        }
        self.clear_selection();
    }

    /// Stops following a message. Returns the object that takes the focus: the message if it can still be selected, or
    /// else a server at one of its ends.
    fn stop_following(&self, id: u64) -> Option<Selection> {
        let server = self.read(|playback| {
            let flight = &playback.leg()?.flight;
            flight.to.server().or(flight.from.server())
        });
        self.change(Playback::close_card);

        let is_selectable = self.targets.with_untracked(|targets| targets.iter().any(|target| target.id == id));
        if is_selectable { Some(Selection::Message(id)) } else { server.map(Selection::Server) }
    }

    /// Closes the card because something else needs its place. Only a message is then no longer selected.
    pub fn forget_card(&self) {
        if untrack(|| self.card()).is_some_and(Selection::is_message) {
            self.selection.set(None);
        }
        self.update(|model| model.playback.forget_card());
        self.arrange(|workspace| workspace.close_card(Card::Selection));
        self.redraw_soon();
    }

    /// Closes the card, because the next layout may have no room for it. The card of a followed message stays.
    pub(in crate::state) fn leave_card(&self) {
        if self.read(Playback::followed_message).is_none() {
            self.forget_card();
        }
    }

    /// Keeps the selection on the followed message, which goes on to its reply or can leave the run.
    pub(crate) fn select_followed(&self, playback: &Playback) {
        if let Some(id) = playback.followed_message() {
            self.selection.set_if_new(Some(Selection::Message(id)));
            self.arrange(|workspace| workspace.card = Some(Card::Selection));
            return;
        }

        let is_open = self.workspace.get_untracked().card == Some(Card::Selection);
        let has_lost_subject = match self.selection.get_untracked() {
            Some(selection) => selection.is_message() && playback.can_follow(),
            None => true,
        };
        if is_open && has_lost_subject {
            self.selection.set_if_new(None);
            self.arrange(|workspace| workspace.close_card(Card::Selection));
        }
    }
}
