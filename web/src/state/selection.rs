//! The selection of an object, and its menu.

use super::app_state::{Chosen, Page};
use super::highlight::Lens;
use super::quiz::Halt;
use super::side_panel::DETAILS;
use super::tasks::Task;
use crate::dom::scheduler;
use crate::drawing::emphasis::Fact;
use crate::drawing::links::next_link;
use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_picture::Picture;
use raft_sim_picture::geometry::Rect;

impl Page {
    /// Selects an object. `open` also opens its menu.
    pub fn choose(&self, chosen: Chosen, open: bool) {
        if let Chosen::Server(id) = chosen
            && self.lens.with_untracked(|lens| {
                matches!(lens, Some(Lens::Quorum(_)) if open) || matches!(lens, Some(Lens::Knowledge(_)))
            })
            && self.pick(id)
        {
            return;
        }
        if let Chosen::Server(id) = chosen
            && open
            && self.answer_by(&id.to_string())
        {
            return;
        }
        if let Chosen::Message(_) = chosen {
            // A moving message is hard to select, so the run pauses.
            self.pause();
        }
        if let Chosen::Client(_) | Chosen::Link(..) = chosen {
            // The object has no menu.
            self.open_side_panel();
        }
        self.chosen.set(Some(chosen));
        self.panel.set(DETAILS);
        let menu = open && !self.poster.get_untracked() && !self.figure.readonly;
        // The viewer shows the checks of a message instead.
        let menu = menu && !(self.has_story() && chosen.message().is_some());
        self.menu.set(menu && self.whereabouts(chosen).is_some());
        self.refresh(true);
    }

    /// Returns the area of a server or message in the picture.
    pub fn whereabouts(&self, chosen: Chosen) -> Option<Rect> {
        self.with(|model| {
            let Picture { seating, messages, .. } = &model.stage.picture;
            match chosen {
                Chosen::Server(id) => seating.seat(id).map(|seat| seating.body(seat)),
                Chosen::Message(id) => messages.iter().find(|(other, _)| *other == id).map(|(_, area)| *area),
                Chosen::Client(_) | Chosen::Link(..) => None,
            }
        })
    }

    /// Closes the menu and returns the focus to its server or message.
    pub fn close_menu(&self) {
        if self.menu.get_untracked() {
            self.menu.set(false);
            self.chosen.get_untracked().into_iter().for_each(Chosen::focus);
        }
    }

    /// Clears the selection.
    pub fn choose_nothing(&self) {
        self.chosen.set(None);
        self.leave_details();
        self.menu.set(false);
        self.refresh(true);
    }

    /// Selects the next client.
    pub(crate) fn choose_next_client(&self) {
        let next = self.roster.with_untracked(|(_, clients)| {
            let here = clients.iter().position(|id| self.chosen.get_untracked() == Some(Chosen::Client(*id)));
            clients.get(here.map_or(0, |here| (here + 1) % clients.len())).copied()
        });
        if let Some(id) = next {
            self.choose(Chosen::Client(id), false);
        }
    }

    /// Selects the next link, or the first link of a selected server.
    pub(crate) fn choose_next_link(&self) {
        let (after, of) = match self.chosen.get_untracked() {
            Some(Chosen::Link(a, b)) => (Some((a, b)), None),
            Some(Chosen::Server(id)) => (None, Some(id)),
            _ => (None, None),
        };
        if let Some((a, b)) = self.roster.with_untracked(|(servers, _)| next_link(servers, after, of)) {
            self.choose(Chosen::Link(a, b), false);
        }
    }

    /// Selects the next message.
    pub(crate) fn choose_next_message(&self) {
        self.pause();
        let chosen = self.chosen.get_untracked().and_then(Chosen::message).unwrap_or(0);
        let next = self.world(|world| {
            let flights = world.flights();
            let mut ids = flights.iter().filter(|flight| flight.lost.is_none()).map(|flight| flight.id);
            ids.clone().find(|id| *id > chosen).or_else(|| ids.next())
        });
        if let Some(id) = next {
            self.choose(Chosen::Message(id), false);
            scheduler::soon(move || Chosen::Message(id).focus());
        }
    }

    /// Highlights the fact at the pointer or the keyboard focus.
    pub fn point(&self, at: Option<Fact>) {
        if self.focus.with_untracked(|focus| focus.pointed != at) {
            self.focus.update(|focus| focus.pointed = at);
            self.refresh(true);
        }
    }

    /// Keeps a fact highlighted. The same fact again ends the highlighting.
    pub fn pin(&self, at: Option<Fact>) {
        self.focus.update(|focus| focus.pinned = at.filter(|_| focus.pinned != at));
        self.refresh(true);
    }

    /// Adds a server to what the open lens shows, or removes it. Returns false if the lens takes no servers.
    pub fn pick(&self, id: ServerId) -> bool {
        let Some(mut lens) = self.lens.get_untracked() else { return false };
        let wanted = lens.pick(id);
        if wanted {
            self.lens.set(Some(lens));
            self.dispatch(Task::SayLens);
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
