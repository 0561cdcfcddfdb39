//! The search for an event or a condition. A long one would freeze the page, so each call does a part, and
//! `state/run/time.rs` calls again in the next frame.

use raft_core::Time;
use raft_sim_classroom::whiteboard::Cursor;
use raft_sim_engine::timeline::go_to::{Goal, Progress, Search};

use super::moves::Move;
use super::{MAX_EVENTS_PER_FRAME, Playback};
use crate::state::learning::quiz::Halt;

/// The last step of a search that finds nothing.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum InVain {
    /// The run stays where the search has ended.
    Stay,
    /// The run is as it was before the search.
    Return,
}

/// The result of a search.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SearchEnd {
    /// The present moment is the goal.
    Found,
    /// The goal is not within the limit.
    Nowhere,
    /// The answers of the user's program end at this time, before the goal and the limit.
    Unanswered(Time),
}

/// A search that continues in the next frame.
pub(super) struct OpenSearch {
    search: Search,
    goal: Goal,
    in_vain: InVain,
    /// The moment at which it began, with the end of the run and the halt of that moment.
    start: Cursor,
    end: Time,
    halt: Option<Halt>,
}

impl OpenSearch {
    fn is_forward(&self) -> bool {
        !matches!(self.goal, Goal::Previous(_))
    }
}

impl Playback {
    /// Starts a search in the run. [`Playback::continue_search`] continues it.
    pub fn start_search(&mut self, goal: Goal, within: Time, in_vain: InVain) {
        self.pause();
        let halt = self.halt().cloned();
        self.halts.clear();

        let search = Search::new(&self.timeline, goal.clone(), within);
        let open = OpenSearch { search, goal, in_vain, start: Cursor::of(self.run()), end: self.end(), halt };
        self.unfinished = Some(Move::Search(Box::new(open)));
    }

    /// Returns true while a search runs.
    pub fn is_searching(&self) -> bool {
        matches!(self.unfinished, Some(Move::Search(_)))
    }

    /// Continues the search. Returns its result when it has ended.
    pub fn continue_search(&mut self) -> Option<SearchEnd> {
        let Some(Move::Search(open)) = &mut self.unfinished else { return None };
        let is_forward = open.is_forward();
        let progress = self.timeline.search(&mut open.search, MAX_EVENTS_PER_FRAME);
        self.sync_history();

        // Half an event proves nothing: a cluster looks quiet until the program has sent its replies.
        if is_forward && self.waits_here() {
            return None;
        }
        let is_unanswered = is_forward && self.run().world().question().is_some();
        let result = match progress {
            Progress::Open => return None,
            _ if is_unanswered => SearchEnd::Unanswered(self.now()),
            Progress::Found => SearchEnd::Found,
            Progress::Nowhere => SearchEnd::Nowhere,
        };

        let Some(Move::Search(open)) = self.unfinished.take() else { return None };
        if result != SearchEnd::Found && open.in_vain == InVain::Return {
            self.timeline.shorten(open.end);
            self.jump_to_moment(open.start);
            self.halts.shown = open.halt;
        }
        Some(result)
    }

    /// Returns the time at which a search of the future gives up.
    pub(super) fn search_limit(&self) -> Option<Time> {
        match &self.unfinished {
            Some(Move::Search(open)) if open.is_forward() => Some(open.search.limit()),
            _ => None,
        }
    }

    /// Lets the search see the present event again, because the program has only now finished it.
    pub(super) fn resume_search(&mut self, mut open: Box<OpenSearch>) {
        if open.is_forward() {
            let present = Cursor::of(self.run());
            if present.event > open.start.event {
                self.jump_to_moment(Cursor { event: present.event - 1, ..present });
            }
            open.search = Search::new(&self.timeline, open.goal.clone(), open.search.limit().since(self.now()));
        }
        self.unfinished = Some(Move::Search(open));
    }
}
