//! The settings that make elections fail: a vote must take much less time than a server waits for it (§5.6).

use raft_core::{ServerId, Time, View};
use raft_sim_engine::checks::stability::Unstable;
use raft_sim_scenario::Network;
use raft_sim_scenario::text::Text;

use super::Inspector;
use crate::facts::links::reaches;
use crate::narration::{duration, stalls};

/// The mean time from the start of an election until a candidate has one vote, if no disk has a queue.
#[derive(Clone, Copy)]
struct VoteTime {
    network: Time,
    disks: Time,
}

impl VoteTime {
    fn total(self) -> Time {
        self.network + self.disks
    }
}

impl Inspector<'_> {
    /// Says why the elections of all servers tend to fail, as a clause.
    pub(super) fn bad_timing(&self) -> Option<Text> {
        if let Some(unstable) = self.world.unstable() {
            return Some(match unstable {
                Unstable::EqualTimeouts(_) => text!("equal election timeouts split the vote again and again"),
                Unstable::SlowNetwork { .. } => text!("a round trip takes longer than the election timeout"),
                Unstable::SlowHeartbeat { .. } => text!("followers time out between two heartbeats"),
            });
        }

        // One fast server is enough for a leader, so `?` returns `None`.
        let mut cause = None;
        for view in self.running() {
            if view.members.votes(view.id) && self.isolation(&view).is_none() {
                cause = Some(self.slow_votes(&view)?);
            }
        }
        cause
    }

    /// Returns the sentence about the timing that hinders a server's elections. It is empty if the timing is sound.
    pub(super) fn timing_remark(&self, view: &View<'_>) -> Text {
        match (self.bad_timing(), self.slow_votes(view)) {
            (Some(cause), _) => text!("Elections tend to repeat, because {cause}.", cause),
            (None, Some(cause)) => text!("For {server}, {cause}.", server = view.id, cause),
            (None, None) => Text::default(),
        }
    }

    /// Returns a clause if a majority's votes for a server take longer than its shortest election timeout.
    fn slow_votes(&self, view: &View<'_>) -> Option<Text> {
        let settings = self.world.settings();
        if settings.network() == Network::Manual {
            return None;
        }

        // The vote that counts is the one that completes the majority.
        let completes_majority = |limit: &VoteTime| {
            let is_there = |voter| self.vote_time(view.id, voter).is_some_and(|time| time.total() <= limit.total());
            self.tally(view.members, &is_there).agreed
        };
        let times = self.world.ids().filter_map(|voter| self.vote_time(view.id, voter));
        let needed = times.filter(completes_majority).min_by_key(|time| time.total())?;

        let shortest_timeout = settings.election_timeout(view.id).start;
        if needed.total() < shortest_timeout {
            return None;
        }

        let time = Text::verbatim(duration(needed.total()));
        let delay = match needed.disks > needed.network {
            true => text!("slow disk writes make a vote take about {time} or longer", time),
            false => text!("the round trip for a vote takes about {time}", time),
        };
        let timeout = Text::verbatim(duration(shortest_timeout));
        Some(text!("{delay}, while an election timer can expire after {timeout}", delay, timeout))
    }

    fn vote_time(&self, candidate: ServerId, voter: ServerId) -> Option<VoteTime> {
        let settings = self.world.settings();
        if voter == candidate {
            return Some(VoteTime { network: Time::ZERO, disks: settings.fsync(candidate) });
        }

        // The request waits for the candidate's disk, and the reply for the voter's.
        let disks = settings.fsync(candidate) + settings.fsync(voter);
        let there = settings.latency(candidate, voter);
        let back = settings.latency(voter, candidate);
        let network = Time((there.start + there.end + back.start + back.end).0 / 2);
        reaches(self.world, candidate, voter).then_some(VoteTime { network, disks })
    }
}

/// Returns the sentence with the setting under which a leader would last.
pub(super) fn advice(cause: &Unstable) -> Text {
    let statement = stalls::better_setting(cause);
    match cause {
        Unstable::EqualTimeouts(_) => text!("Use a range: {statement}.", statement),
        Unstable::SlowHeartbeat { .. } => text!("Use a shorter interval: {statement}.", statement),
        Unstable::SlowNetwork { .. } => text!("Use a longer timeout: {statement}.", statement),
    }
}
