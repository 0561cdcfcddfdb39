//! The search for the next or previous event of a kind, or for the moment at which a condition becomes true. It runs in
//! slices, so the caller can show its progress and cancel it.

use alloc::string::ToString;

use raft_core::{Note, Time};
use raft_sim_scenario::Predicate;

use super::Timeline;
use crate::world::event_log::{Record, What};

/// The kinds of events that a search can find.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Stop {
    /// A message arrives.
    Message,
    /// A message is lost.
    Lost,
    /// A server starts an election.
    Candidate,
    /// A server becomes leader.
    Election,
    /// A leader commits entries.
    Commit,
    /// A client receives a result.
    Answer,
    /// A server crashes, restarts, pauses or resumes.
    Crash,
    /// Links are cut or healed.
    Link,
    /// The scenario shows a text or marks a moment.
    Mark,
    /// The scenario marks a moment: the start of a section in a lecture.
    Section,
    /// A safety property is violated, or the scenario fails.
    Violation,
}

impl Stop {
    /// All kinds with their names.
    pub const ALL: [(Stop, &str); 11] = [
        (Stop::Message, "message"),
        (Stop::Lost, "lost"),
        (Stop::Candidate, "candidate"),
        (Stop::Election, "election"),
        (Stop::Commit, "commit"),
        (Stop::Answer, "answer"),
        (Stop::Crash, "crash"),
        (Stop::Link, "link"),
        (Stop::Mark, "mark"),
        (Stop::Section, "section"),
        (Stop::Violation, "violation"),
    ];

    /// Returns the kind with this name.
    pub fn find(name: &str) -> Option<Stop> {
        Stop::ALL.iter().find(|(_, other)| *other == name).map(|(stop, _)| *stop)
    }

    /// Returns true if a record belongs to such an event.
    pub fn is(self, record: &Record) -> bool {
        match (&record.what, self) {
            (What::Arrived(_) | What::Waits(_) | What::WaitsForDisk(_), Stop::Message)
            | (What::Lost(..), Stop::Lost)
            | (What::Ended { .. }, Stop::Answer)
            | (What::Crashed(..) | What::Restarted(_) | What::Paused(_) | What::Resumed(_), Stop::Crash)
            | (What::Cut(_) | What::Partitioned(_) | What::Healed(_), Stop::Link)
            | (What::Says(_) | What::Stops(_) | What::Poses(_) | What::Marks(_), Stop::Mark)
            | (What::Marks(_), Stop::Section)
            | (What::Violates(_) | What::Fails(_), Stop::Violation) => true,
            (What::Decided(_, note), stop) => matches!(
                (note, stop),
                (Note::Campaigns { .. }, Stop::Candidate)
                    | (Note::Leads { .. }, Stop::Election)
                    | (Note::Commits { .. }, Stop::Commit)
            ),
            _ => false,
        }
    }
}

/// The target of a search.
#[derive(Clone, PartialEq, Debug)]
pub enum Goal {
    /// The next event of a kind.
    Next(Stop),
    /// The latest event of a kind before the present one.
    Previous(Stop),
    /// A condition that becomes true. If it is true already, the next time that it becomes true.
    Holds(Predicate),
}

/// A search in progress.
#[derive(Clone, PartialEq, Debug)]
pub struct Search {
    goal: Goal,
    limit: Time,
    /// True if the condition held at the last check.
    held: bool,
    /// For a search backwards: the target is before this event.
    before: u64,
}

/// The progress of a search.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Progress {
    /// The event was found. It is the current moment.
    Found,
    /// The search is not finished.
    Open,
    /// There is no such event up to the limit or the start. The search stopped there.
    Nowhere,
}

impl Search {
    /// Starts a search at the current moment that covers at most `within`.
    pub fn new(timeline: &Timeline, goal: Goal, within: Time) -> Search {
        let held = match &goal {
            Goal::Holds(predicate) => timeline.run().world().holds(predicate),
            _ => false,
        };
        let limit = (timeline.now() + within).min(super::LONGEST);
        Search { goal, limit, held, before: timeline.events() }
    }

    /// Continues the search for about `budget` events.
    pub fn go_on(&mut self, timeline: &mut Timeline, budget: usize) -> Progress {
        if let Goal::Previous(stop) = self.goal {
            return self.look_back(stop, timeline);
        }

        for _ in 0..budget {
            if timeline.run().next_due().is_none_or(|due| due > self.limit) {
                timeline.approach(self.limit, budget);
                return Progress::Nowhere;
            }

            let first_new_record = timeline.place();
            timeline.step();
            let found = match &self.goal {
                Goal::Next(stop) => timeline.records_from(first_new_record).iter().any(|record| stop.is(record)),
                Goal::Holds(predicate) => {
                    let held_before = self.held;
                    self.held = timeline.run().world().holds(predicate);
                    self.held && !held_before
                }
                Goal::Previous(_) => false,
            };
            if found {
                return Progress::Found;
            }
        }
        Progress::Open
    }

    /// Searches the stored records, then those of the part before them.
    fn look_back(&mut self, stop: Stop, timeline: &mut Timeline) -> Progress {
        let records = timeline.records();
        let unsearched = &records[..records.partition_point(|record| record.event < self.before)];
        if let Some(record) = unsearched.iter().rev().find(|record| stop.is(record)) {
            timeline.seek_event(record.event);
            return Progress::Found;
        }

        let events_before_records = timeline.recent.from();
        if events_before_records == 0 {
            timeline.seek(Time::ZERO);
            return Progress::Nowhere;
        }

        // Seeking to an event before the stored records makes the timeline replay, and store, the part before them.
        self.before = events_before_records + 1;
        timeline.seek_event(events_before_records - 1);
        // The next call reads the records up to the current event, which must be the last unsearched one.
        timeline.step();
        Progress::Open
    }

    /// Returns the time at which the search ends.
    pub fn limit(&self) -> Time {
        self.limit
    }

    /// Returns the target in words of the scenario language, or the name of a kind.
    pub fn words(&self) -> alloc::string::String {
        match &self.goal {
            Goal::Next(stop) | Goal::Previous(stop) => {
                Stop::ALL.iter().find(|(other, _)| other == stop).map_or("", |(_, name)| name).to_string()
            }
            Goal::Holds(predicate) => raft_sim_scenario::format_predicate(predicate),
        }
    }
}
