//! The preview of a moment on the scrub bar. Its words come from the known history, and its picture from a short
//! replay.

use raft_core::{ServerId, Term, Time};
use raft_sim_picture::{Arrangement, Moment, Picture, View};
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use crate::drawing::history::{History, last_line};
use crate::drawing::partition;
use crate::state::playback::Playback;
use crate::text::common;
use raft_sim_explain::intervals::{Cuts, State, Stretch};

/// The size of the ring. It is higher if its servers need more room.
const RING: (f64, f64) = (364.0, 150.0);

/// The greatest number of events that are replayed for a picture, so that the preview follows the pointer.
const REPLAYED: usize = 10_000;

/// The preview of a moment.
#[derive(Clone, PartialEq, Debug)]
pub struct Preview {
    /// The time.
    pub at: Time,
    /// True if the run has reached this time.
    pub seen: bool,
    /// The leader and its term.
    pub leads: Option<(ServerId, Term)>,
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
        let servers: Vec<ServerId> = playback.world().servers().iter().map(|server| server.id).collect();
        let seen = at <= playback.end();
        if seen { Preview::seen(&playback.history, &servers, at) } else { Preview::blank(at) }
    }

    /// Returns the preview of a time that the run has not reached.
    fn blank(at: Time) -> Preview {
        Preview { at, seen: false, leads: None, servers: Vec::new(), cuts: Vec::new(), last: None }
    }

    fn seen(history: &History, servers: &[ServerId], at: Time) -> Preview {
        let lanes = &history.lanes;
        let begun = &lanes.states[..lanes.states.partition_point(|one| one.from <= at)];
        let state = |id: ServerId| {
            let mut latest = begun.iter().rev();
            latest.find(|one| one.what.0 == id && lasts(one, at)).map(|one| one.what.1)
        };
        let interval = history.leaders.iter().rfind(|interval| interval.from <= at);
        let listed = &history.listed[..history.listed.partition_point(|item| item.record.at <= at)];
        let cut = lanes.parted.iter().rev().find(|one| lasts(one, at));
        Preview {
            at,
            seen: true,
            leads: interval
                .filter(|interval| interval.to.is_none_or(|to| to > at))
                .map(|interval| (interval.leader, interval.term)),
            servers: servers.iter().map(|id| (*id, state(*id))).collect(),
            cuts: cut.map(|cut| cut.what.clone()).unwrap_or_default(),
            last: last_line(listed).map(|line| line.text),
        }
    }

    /// Returns the text of the preview, one line each: leader, candidates, unavailable servers, partitions.
    pub fn lines(&self) -> Vec<Text> {
        if !self.seen {
            return vec!["not played yet".into()];
        }
        let leads = match self.leads {
            Some((leader, term)) => text!("T{term} · leader {leader}", term, leader),
            None => "no leader".into(),
        };
        let states = [(State::Stands, "candidate"), (State::Down, "crashed"), (State::Paused, "paused")];
        let states = states.into_iter().filter_map(|(state, name)| {
            let who: Vec<ServerId> = self.in_state(state).collect();
            (!who.is_empty()).then(|| text!("{state}: {who}", state = name, who = common::list(&who)))
        });
        let ids: Vec<ServerId> = self.servers.iter().map(|(id, _)| *id).collect();
        let partition = (!self.cuts.is_empty()).then(|| partition::words(&self.cuts, &ids));
        core::iter::once(leads).chain(states).chain(partition).collect()
    }

    /// Returns the preview in one sentence for screen readers.
    pub fn said(&self) -> Text {
        let all = self.lines().into_iter().chain(self.last.clone()).reduce(|a, b| text!("{a}; {b}", a, b));
        text!("{moment}: {state}", moment = common::moment(self.at), state = all.unwrap_or_default())
    }

    fn in_state(&self, wanted: State) -> impl Iterator<Item = ServerId> {
        self.servers.iter().filter(move |(_, state)| *state == Some(wanted)).map(|(id, _)| *id)
    }
}

/// Returns the servers of a time on a small ring, without clients and messages. A time that the run has not reached has
/// no picture, and neither has one whose replay is too long.
pub fn picture(playback: &Playback, at: Time, translate: fn(Text) -> String) -> Option<Picture> {
    let run = (at <= playback.end()).then(|| playback.timeline().glance(at, REPLAYED))??;
    let mut moment = Moment::of(run.world(), &[]);
    moment.read_scenario(run.scenario());
    (moment.clients, moment.messages) = (Vec::new(), Vec::new());
    let mut view = View::new(RING.0, RING.1, Arrangement::Ring).with_eight_hues();
    (view.has_key, view.translate) = (false, translate);
    view.labels = playback.labels();
    Some(raft_sim_picture::picture(&moment, &view))
}

fn lasts<T>(one: &Stretch<T>, at: Time) -> bool {
    one.from <= at && one.to.is_none_or(|to| to > at)
}

#[cfg(test)]
mod tests {
    use super::*;
    use raft_sim_scenario::parse;

    const SCENARIO: &str = "raft 1\nservers 5\nset latency 10ms\nat 0ms timeout S1\nat 100ms crash S5\n\
        at 150ms pause S4\nat 200ms partition S1 S2 | S3 S4 S5\nat 300ms heal\nat 350ms crash S1\n";

    fn played() -> Playback {
        let mut playback = Playback::plain(parse(SCENARIO).expect("a scenario").scenario);
        while !playback.seek(Time::millis(400)) {}
        playback
    }

    fn preview(at: u64) -> Preview {
        Preview::of(&played(), Time::millis(at))
    }

    #[test]
    fn a_preview_has_the_leader_missing_servers_and_partitions() {
        assert_eq!(preview(5).lines(), ["no leader", "candidate: S1"]);
        assert_eq!(preview(60).lines(), ["T1 · leader S1"]);
        assert_eq!(preview(250).lines(), ["T1 · leader S1", "crashed: S5", "paused: S4", "S1 S2 | S3 S4 S5"]);
        assert_eq!(preview(250).last.as_deref(), Some("The network is partitioned: S1 and S2 | S3, S4 and S5."));
        assert_eq!(preview(320).lines(), ["T1 · leader S1", "crashed: S5", "paused: S4"]);
        assert_eq!(preview(360).lines(), ["no leader", "crashed: S1 and S5", "paused: S4"]);
        assert_eq!(preview(401).lines(), ["not played yet"]);
        assert_eq!(
            preview(60).said(),
            "60.0 ms: T1 · leader S1; S1 commits and applies entry 1: it counts the entry on 3 of 5 voters."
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
            Some("2 of 5 servers · no majority, 1 of 5 servers · no majority, leader, paused, crashed")
        );
        assert_eq!((words(401, &[]), playback.now()), (None, Time::millis(400)));
    }
}
