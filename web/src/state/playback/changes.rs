//! Steps from change to change. Most events only move a heartbeat, so a step of one event shows nothing.
//!
//! A change is an event after which a server has another role, term, log, commit index or value, a client has asked or
//! has its answer, or a link is cut or healed. A text of the scenario and a violation count as changes, too.

use raft_core::{Index, Note, ServerId, Time};
use raft_sim_engine::timeline::is_routine;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, Trace, Trip, What};
use raft_sim_explain::situation::{Caption, Situation, without_notes};
use raft_sim_scenario::hasher::Digest;

use super::program::{Gap, Retry};
use super::{MAX_EVENTS_PER_FRAME, Playback};

/// The simulated time for which the user's program is asked whether anything changes.
const PROGRAM_SIGHT: Time = Time::seconds(5);

/// The number of events that a step back replays, in a first attempt and in a second one.
const LOOKBACK_EVENTS: [u64; 2] = [200, MAX_EVENTS_PER_FRAME as u64];

/// The number of uncommitted entries of a log that are compared. Multi-Paxos fills holes before the end of a log.
const MAX_UNCOMMITTED_ENTRIES: u64 = 32;

impl Playback {
    /// Goes to the next change and pauses. If no change is in sight, it goes to the next event.
    pub fn next_change(&mut self) {
        // The rest of an open step is the next change.
        let events = if self.timeline.open_step().is_some() { Ok(None) } else { self.events_until_change() };
        match events {
            Ok(events) => _ = self.step(events.unwrap_or(1)),
            Err(gap) => self.wait_for(gap, Retry::NextChange),
        }
    }

    /// Returns the arrived message that belongs to the caption. It is usually that of the present event: a step ends
    /// there, and so skips its flight.
    pub fn arrived_message(&self) -> Option<u64> {
        let caption = self.caption();
        if let Some(overwrite) = self.overwrite_told_by(&caption) {
            return self.arrival_with(overwrite).map(|trip| trip.id);
        }

        let is_present = |record: &&Record| record.event == self.world().events() && record.at == self.now();
        let trip = self.arrival_with(self.records().last().filter(is_present)?)?;

        // A message between two other servers does not explain a sentence about a third.
        let is_named = |id: ServerId| {
            let name = id.to_string();
            caption.text.split(|letter: char| !letter.is_ascii_alphanumeric()).any(|word| word == name)
        };
        let is_about_servers = caption.situation != Situation::Note && self.world().ids().any(is_named);
        let is_involved = [trip.from, trip.to].iter().any(|end| end.server().is_none_or(is_named));
        (is_involved || !is_about_servers).then_some(trip.id)
    }

    /// Returns the record of an overwritten log if the caption tells of it, which it does for many events afterwards.
    fn overwrite_told_by(&self, caption: &Caption) -> Option<&Record> {
        if caption.situation == Situation::Note {
            return None;
        }

        let mut past = self.records().iter().rev().filter(|record| !is_routine(&record.what));
        let overwrite = past.clone().find(|record| matches!(record.what, What::Decided(_, Note::Truncates { .. })))?;

        // A caption tells of an event if it would be another one without that event.
        let mut others = past.clone().filter(|record| record.event != overwrite.event);
        let is_told =
            without_notes(self.world(), &mut past) == *caption && without_notes(self.world(), &mut others) != *caption;
        is_told.then_some(overwrite)
    }

    /// Returns the message that has arrived in the same event as a record.
    fn arrival_with(&self, record: &Record) -> Option<&Trip> {
        let records = self.records();
        let first = records.partition_point(|other| other.event < record.event);
        let mut of_event = records[first..].iter().take_while(|other| other.event == record.event);
        of_event.find_map(|other| match &other.what {
            What::Arrived(trip) => Some(trip),
            _ => None,
        })
    }

    fn events_until_change(&self) -> Result<Option<i64>, Gap> {
        // The search runs on a copy, so that the event list does not show a future that the user has not reached.
        let mut run = self.run().clone();
        let mut trace = Trace::new();
        let before = state_digest(run.world());

        for events in 1..=MAX_EVENTS_PER_FRAME as i64 {
            let has_moved = run.step(&mut trace);
            if run.world().now() <= self.now() + PROGRAM_SIGHT {
                self.check_answered(&run)?;
            }
            if !has_moved {
                break;
            }
            if trace.drain().any(|record| needs_attention(&record)) || state_digest(run.world()) != before {
                return Ok(Some(events));
            }
        }
        Ok(None)
    }

    /// Undoes the latest change, goes back to the change before it, and pauses.
    pub fn previous_change(&mut self) {
        let present = self.timeline.events();
        if present == 0 {
            // There is no event to undo, but the clock may have advanced.
            self.step(-1);
            return;
        }

        // A run cannot go backwards, so replay its recent events: a few first, and more if they lack two changes.
        let mut from = present;
        let mut changes = Vec::new();
        for lookback in LOOKBACK_EVENTS {
            if changes.len() < 2 && from > 0 {
                from = present.saturating_sub(lookback);
                changes = self.changes_between(from, present);
            }
        }

        let target = match changes[..] {
            [.., previous, _latest] => previous,
            // The change before it is too far back, so only undo the latest one.
            [latest] if from > 0 => latest - 1,
            // There is no earlier change in reach, so go back as far as the replay went.
            _ => from,
        };
        self.seek_event(target);
    }

    /// Replays the events after `from` up to `to`, and returns the numbers of the changes.
    fn changes_between(&mut self, from: u64, to: u64) -> Vec<u64> {
        let timeline = &mut self.timeline;
        timeline.seek_event(from);
        let mut changes = Vec::new();
        let mut before = state_digest(timeline.run().world());
        let mut first_new_record = timeline.place();

        while timeline.events() < to && timeline.step() {
            let state = state_digest(timeline.run().world());
            if state != before || timeline.records_from(first_new_record).iter().any(needs_attention) {
                changes.push(timeline.events());
            }
            before = state;
            first_new_record = timeline.place();
        }
        changes
    }
}

fn needs_attention(record: &Record) -> bool {
    record.what.is_text() || matches!(record.what, What::Violates(_) | What::Fails(_))
}

/// Returns a digest of everything whose change a step shows.
pub(super) fn state_digest(world: &World) -> u64 {
    let mut numbers = Vec::new();
    for server in world.servers() {
        let log = server.log();
        let commit = server.commit().0;
        let role = server.view().map_or(0, |view| view.role as u64);
        let uncommitted_terms = (1..=MAX_UNCOMMITTED_ENTRIES).map_while(|offset| log.term(Index(commit + offset)));
        let cut_links = world.ids().map(|other| u64::from(world.is_cut(server.id, other)));

        numbers.extend([server.condition() as u64, role, server.term().0]);
        numbers.extend([log.base().index.0, log.last_index().0, log.last().term.0, commit, server.applied().0]);
        numbers.extend(uncommitted_terms.map(|term| term.0));
        numbers.extend(cut_links);
    }

    for call in world.clients().iter().filter_map(|client| client.last_call()) {
        numbers.extend([call.serial, call.invoked.0, u64::from(call.result.is_some())]);
    }
    Digest::of(&numbers)
}

#[cfg(test)]
mod tests {
    use raft_core::Time;
    use raft_sim_scenario::parse;

    use super::*;
    use crate::state::learning::quiz::Halt;

    const WRITE: &str = "raft 1\nservers 3\nat 0ms timeout S1\nat 2s write x=1\nat 3s stop Look.\nat 4s crash S2\n";

    fn playback(text: &str) -> Playback {
        Playback::new(parse(text).expect("a scenario").scenario)
    }

    #[test]
    fn steps_reach_each_change_and_go_back_the_same_way() {
        let mut all = playback(WRITE);
        let mut changes = vec![0];
        while all.world().servers().iter().all(|server| server.is_up()) {
            let before = state_digest(all.world());
            all.step(1);
            if state_digest(all.world()) != before || all.halt().is_some() {
                changes.push(all.world().events());
            }
        }
        assert!(changes.len() > 12 && changes.len() * 10 < all.world().events() as usize, "{changes:?}");
        let mut playback = playback(WRITE);
        for event in &changes[1..] {
            playback.next_change();
            assert_eq!(playback.world().events(), *event);
            assert_eq!(playback.end(), playback.now(), "the later part stays unknown");
            assert_eq!(playback.halt() == Some(&Halt::Said("Look.".into())), playback.now() == Time::seconds(3));
        }
        for event in changes.iter().rev().skip(1) {
            playback.previous_change();
            assert_eq!(playback.world().events(), *event);
        }
    }

    #[test]
    fn without_a_change_in_sight_a_step_is_short() {
        let mut playback = playback(WRITE);
        while !playback.seek(Time::seconds(200)) {}
        let events = playback.world().events();
        playback.next_change();
        assert_eq!(playback.world().events(), events + 1);
        playback.previous_change();
        assert_eq!(playback.world().events(), events + 1 - MAX_EVENTS_PER_FRAME as u64);
    }

    #[test]
    fn a_step_back_in_a_quiet_time_undoes_the_latest_change() {
        let mut playback = playback(WRITE);
        playback.seek(Time::seconds(6));
        playback.previous_change();
        assert!(playback.world().servers().iter().all(|server| server.is_up()));
    }
}
