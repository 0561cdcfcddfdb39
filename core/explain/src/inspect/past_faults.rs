//! The faults of an earlier time. They may be over, so the evidence is what they did to the recorded messages.
//!
//! A *window* is a range of indexes into the records. All clauses here are in the past tense.

use core::ops::Range;

use raft_core::{Membership, Note, ServerId, Time};
use raft_sim_engine::world::event_log::{Trip, What};
use raft_sim_engine::world::network::{Loss, Place};
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::text::Text;

use super::Inspector;
use super::obstacle::Obstacle;

impl Inspector<'_> {
    /// Returns the window of a duration that ends before a record.
    pub(super) fn window_before(&self, record_index: usize, duration: Time) -> Range<usize> {
        let from = self.records[record_index].at.since(duration);
        self.records.partition_point(|record| record.at < from)..record_index
    }

    /// Returns true if no fault can have begun since a record, so that the present faults are older than it.
    pub(super) fn are_faults_older_than(&self, record_index: usize) -> bool {
        !self.records[record_index..].iter().any(|record| {
            matches!(
                record.what,
                What::Crashed(..) | What::Paused(_) | What::Cut(_) | What::Partitioned(_) | What::Changed(_)
            )
        })
    }

    /// Returns the message that a record shows to be stopped, and the obstacle as its sender sees it.
    pub(super) fn stopped_message(&self, record_index: usize) -> Option<(&Trip, Obstacle)> {
        Some(match &self.records[record_index].what {
            What::Lost(trip, Loss::Down) => (trip, Obstacle::Down),
            What::Lost(trip, Loss::Cut) => (trip, Obstacle::CutThere),
            What::Lost(trip, _) => (trip, Obstacle::Lost),
            What::Waits(trip) => (trip, Obstacle::Paused),
            _ => return None,
        })
    }

    /// Turns the cut of one direction into [`Obstacle::Cut`] if the same action, before the record `end`, cut both.
    pub(super) fn widen_cut(&self, obstacle: Obstacle, server: ServerId, other: ServerId, end: usize) -> Obstacle {
        let (from, to) = match obstacle {
            Obstacle::CutThere => (server, other),
            Obstacle::CutBack => (other, server),
            _ => return obstacle,
        };

        let cuts_both = self.records[..end].iter().rev().find_map(|record| match &record.what {
            What::Cut(links) if links.contains(&(from, to)) => Some(links.contains(&(to, from))),
            What::Partitioned(groups) if groups.iter().any(|group| group.contains(&from) != group.contains(&to)) => {
                Some(true)
            }
            _ => None,
        });
        if cuts_both == Some(true) { Obstacle::Cut } else { obstacle }
    }

    /// Returns what stopped at least half of a server's exchanges with another one in a window.
    pub(super) fn past_obstacle(&self, server: ServerId, other: ServerId, window: Range<usize>) -> Option<Obstacle> {
        let since = self.records.get(window.start)?.at;
        let travels = |trip: &Trip, from, to| {
            (trip.from, trip.to) == (Place::Server(from), Place::Server(to)) && trip.sent >= since
        };

        let mut worst: Option<Obstacle> = None;
        let mut stopped = 0;
        for (trip, obstacle) in window.clone().filter_map(|record_index| self.stopped_message(record_index)) {
            let obstacle = if travels(trip, server, other) {
                obstacle
            } else if let Some(obstacle) = obstacle.of_reply()
                && travels(trip, other, server)
            {
                obstacle
            } else {
                continue;
            };
            worst = Some(worst.unwrap_or(obstacle).min(obstacle));
            stopped += 1;
        }

        let is_answer = |what: &What| matches!(what, What::Arrived(trip) if travels(trip, other, server));
        let answers = self.records[window.clone()].iter().filter(|record| is_answer(&record.what)).count();
        if stopped < answers {
            return None;
        }
        Some(self.widen_cut(worst?, server, other, window.end))
    }

    /// Says what kept a server from a majority in a window, as a clause.
    pub(super) fn past_isolation(&self, server: ServerId, window: Range<usize>) -> Option<Text> {
        let members = self.unchanged_members(server, window.start)?;
        let shortfall =
            self.past_shortfall(server, members, &|voter| self.past_obstacle(server, voter, window.clone()));
        Some(shortfall?.cause)
    }

    /// Returns a server's configuration at the time of a record. It is known only if it is still the same.
    pub(super) fn unchanged_members(&self, server: ServerId, since: usize) -> Option<&Membership> {
        if self.has_changed_members(since) {
            return None;
        }

        Some(match self.world.server(server).and_then(Server::view) {
            Some(view) => view.members,
            None => self.committed_members().1,
        })
    }

    /// Returns true if a leader has appended a configuration at the record `since` or later.
    pub(super) fn has_changed_members(&self, since: usize) -> bool {
        self.next_record(since, &|what| matches!(what, What::Decided(_, Note::ChangesMembers { .. }))).is_some()
    }
}
