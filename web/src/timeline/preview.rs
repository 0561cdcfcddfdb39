//! The preview of a moment on the scrub bar. Its words come from the known history, and its picture from a short
//! replay.

use raft_core::{ServerId, Term, Time};
use raft_sim_explain::intervals::{Cuts, State, Stretch};
use raft_sim_picture::{Arrangement, Moment, Picture, View};
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use crate::drawing::history::last_line;
use crate::drawing::partition;
use crate::state::playback::Playback;
use crate::text::common;

// The size of the ring. It is higher if its servers need more room.
const RING_WIDTH: f64 = 364.0;
const RING_HEIGHT: f64 = 150.0;

/// The greatest number of events that are replayed for a picture, so that the preview follows the pointer.
const MAX_REPLAYED_EVENTS: usize = 10_000;

/// The preview of a moment.
#[derive(Clone, PartialEq, Debug)]
pub struct Preview {
    /// The time.
    pub at: Time,
    /// True if the run has reached this time.
    pub is_played: bool,
    /// The leader and its term.
    pub leader: Option<(ServerId, Term)>,
    /// The state of each server; `None` for a running follower.
    pub servers: Vec<(ServerId, Option<State>)>,
    /// The cut links.
    pub cuts: Cuts,
    /// The last line of the event list until then.
    pub last: Option<Text>,
}

impl Preview {
    /// Returns the preview of a time.
    pub fn of(playback: &Playback, at: Time) -> Preview {
        if at > playback.end() {
            return Preview { at, is_played: false, leader: None, servers: Vec::new(), cuts: Vec::new(), last: None };
        }

        let history = &playback.history;
        let states = &history.lanes.states;
        let begun_states = &states[..states.partition_point(|stretch| stretch.from <= at)];
        let past_lines = &history.listed[..history.listed.partition_point(|item| item.record.at <= at)];
        let partition = history.lanes.parted.iter().rfind(|stretch| contains(stretch, at));

        Preview {
            at,
            is_played: true,
            leader: history.leader_at(at).map(|interval| (interval.leader, interval.term)),
            servers: playback.world().ids().map(|id| (id, state_at(begun_states, id, at))).collect(),
            cuts: partition.map(|stretch| stretch.what.clone()).unwrap_or_default(),
            last: last_line(past_lines).map(|line| line.text),
        }
    }

    /// Returns the text of the preview, one line each: leader, candidates, unavailable servers, partitions.
    pub fn lines(&self) -> Vec<Text> {
        if !self.is_played {
            return vec!["not played yet".into()];
        }

        let leader = match self.leader {
            Some((leader, term)) => text!("term {term} · leader {leader}", term, leader),
            None => "no leader".into(),
        };
        let mut lines = vec![leader];

        for (state, name) in [(State::Stands, "candidate"), (State::Down, "crashed"), (State::Paused, "paused")] {
            let who: Vec<ServerId> = self.in_state(state).collect();
            if !who.is_empty() {
                lines.push(text!("{state}: {who}", state = name, who = common::list(&who)));
            }
        }

        if !self.cuts.is_empty() {
            let ids: Vec<ServerId> = self.servers.iter().map(|(id, _)| *id).collect();
            lines.push(partition::words(&self.cuts, &ids));
        }
        lines
    }

    /// Returns the preview in one sentence for screen readers.
    pub fn said(&self) -> Text {
        let joined = self.lines().into_iter().chain(self.last.clone()).reduce(|a, b| text!("{a}; {b}", a, b));
        text!("{moment}: {state}", moment = common::moment(self.at), state = joined.unwrap_or_default())
    }

    fn in_state(&self, wanted: State) -> impl Iterator<Item = ServerId> {
        self.servers.iter().filter(move |(_, state)| *state == Some(wanted)).map(|(id, _)| *id)
    }
}

/// Returns the servers of a time on a small ring, without clients and messages. A time that the run has not reached has
/// no picture, and neither has one whose replay is too long.
pub fn picture(playback: &Playback, at: Time, translate: fn(Text) -> String) -> Option<Picture> {
    if at > playback.end() {
        return None;
    }
    let run = playback.timeline().glance(at, MAX_REPLAYED_EVENTS)?;

    let mut moment = Moment::of(run.world(), &[]);
    moment.read_scenario(run.scenario());
    moment.obey_show(&run.scenario().labels);
    moment.clients = Vec::new();
    moment.messages = Vec::new();

    let mut view = View::new(RING_WIDTH, RING_HEIGHT, Arrangement::Ring);
    view.has_key = false;
    view.translate = translate;
    view.labels = playback.labels();
    Some(raft_sim_picture::picture(&moment, &view))
}

fn state_at(states: &[Stretch<(ServerId, State)>], server: ServerId, at: Time) -> Option<State> {
    let mut current = states.iter().filter(|stretch| contains(stretch, at)).map(|stretch| stretch.what);
    current.rfind(|(id, _)| *id == server).map(|(_, state)| state)
}

fn contains<T>(stretch: &Stretch<T>, at: Time) -> bool {
    stretch.from <= at && stretch.to.is_none_or(|to| to > at)
}

#[cfg(test)]
mod tests {
    use super::*;
    use raft_sim_scenario::parse;

    const SCENARIO: &str = "raft 1\nservers 5\nset latency 10ms\nat 0ms timeout S1\nat 100ms crash S5\n\
        at 150ms pause S4\nat 200ms partition S1 S2 | S3 S4 S5\nat 300ms heal\nat 350ms crash S1\n";

    fn played() -> Playback {
        let mut playback = Playback::new(parse(SCENARIO).expect("a scenario").scenario);
        while !playback.seek(Time::millis(400)) {}
        playback
    }

    fn preview(at: u64) -> Preview {
        Preview::of(&played(), Time::millis(at))
    }

    #[test]
    fn a_preview_has_the_leader_missing_servers_and_partitions() {
        assert_eq!(preview(5).lines(), ["no leader", "candidate: S1"]);
        assert_eq!(preview(60).lines(), ["term 1 · leader S1"]);
        assert_eq!(preview(250).lines(), ["term 1 · leader S1", "crashed: S5", "paused: S4", "S1 S2 | S3 S4 S5"]);
        assert_eq!(preview(250).last.as_deref(), Some("The network is partitioned: S1 and S2 | S3, S4 and S5."));
        assert_eq!(preview(320).lines(), ["term 1 · leader S1", "crashed: S5", "paused: S4"]);
        assert_eq!(preview(360).lines(), ["no leader", "crashed: S1 and S5", "paused: S4"]);
        assert_eq!(preview(401).lines(), ["not played yet"]);
        assert_eq!(
            preview(60).said(),
            "60.0 ms: term 1 · leader S1; S1 commits and applies entry 1: it counts the entry on 3 of 5 voters."
        );
    }

    #[test]
    fn the_small_ring_shows_the_servers_of_its_own_time() {
        let playback = played();
        let words = |at, names: &[&str]| {
            let drawn = picture(&playback, Time::millis(at), String::from)?;
            let labels = drawn.labels().into_iter().filter(|(label, _)| names.contains(&label.name));
            Some(labels.map(|(label, _)| label.words.as_str()).collect::<Vec<_>>().join(", "))
        };
        // The candidate's term shares its line with its votes.
        assert_eq!(words(5, &["term"]).as_deref(), Some("t1, term 0, term 0, term 0, term 0"));
        assert_eq!(words(60, &["role", "majority"]).as_deref(), Some("leader"));
        assert_eq!(
            words(250, &["role", "majority"]).as_deref(),
            Some("group: 2 of 5 · no majority, group: 1 of 5 · no majority, leader, paused, crashed")
        );
        assert_eq!((words(401, &[]), playback.now()), (None, Time::millis(400)));
    }
}
