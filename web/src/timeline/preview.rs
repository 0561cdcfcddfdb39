//! The preview of a moment on the scrub bar: leader, unavailable or disconnected servers, and the last event. It is
//! read from the known history, without a replay.

use raft_core::{ServerId, Term, Time};
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use crate::scene::geometry::{Point, circle, draw, on_circle};
use crate::scene::history::{History, last_line};
use crate::scene::partition;
use crate::state::playback::Playback;
use crate::text::common;
use raft_sim_explain::intervals::{Cuts, State, Stretch};

/// The centre and the half width of the small ring.
const MIDDLE: f64 = 38.0;

/// The radius of a server in the preview.
const SERVER: f64 = 8.0;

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
    /// The last line of the story until then.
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
        let story = &history.story[..history.story.partition_point(|item| item.record.at <= at)];
        let cut = lanes.parted.iter().rev().find(|one| lasts(one, at));
        Preview {
            at,
            seen: true,
            leads: interval
                .filter(|interval| interval.to.is_none_or(|to| to > at))
                .map(|interval| (interval.leader, interval.term)),
            servers: servers.iter().map(|id| (*id, state(*id))).collect(),
            cuts: cut.map(|cut| cut.what.clone()).unwrap_or_default(),
            last: last_line(story).map(|line| line.text),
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

    /// Returns the small ring as path data.
    pub fn picture(&self) -> Picture {
        let mut picture = Picture::default();
        let all = self.servers.len();
        let r = if all > 9 { SERVER * 0.6 } else { SERVER };
        let far = MIDDLE - SERVER - 4.0;
        let places: Vec<(ServerId, Option<State>, Point)> = (self.servers.iter().enumerate())
            .map(|(n, (id, state))| {
                let place = on_circle(n, all);
                (*id, *state, Point { x: MIDDLE + place.x * far, y: MIDDLE + place.y * far })
            })
            .collect();
        for (n, (a, _, from)) in places.iter().enumerate() {
            for (b, _, to) in &places[n + 1..] {
                let path = match (self.cuts.contains(&(*a, *b)), self.cuts.contains(&(*b, *a))) {
                    (false, false) => &mut picture.links,
                    (true, true) => continue,
                    _ => &mut picture.one_way,
                };
                draw(path, &[("M", from.x), (" ", from.y), ("L", to.x), (" ", to.y)], "");
            }
        }
        for (id, state, at) in places {
            circle(picture.of(state), at, r);
            match state {
                Some(State::Leads) => circle(&mut picture.crown, at, r + 2.6),
                Some(State::Down) => {
                    draw(&mut picture.signs, &[("M", at.x - 4.0), (" ", at.y - 4.0)], "l8 8m0 -8l-8 8");
                }
                Some(State::Paused) => draw(&mut picture.signs, &[("M", at.x - 2.5), (" ", at.y - 4.0)], "v8m5 0v-8"),
                _ => {}
            }
            let named = all <= 9 && !matches!(state, Some(State::Down | State::Paused));
            if named {
                picture.names.push((at.plus(0.0, 3.5), id));
            }
        }
        picture
    }
}

/// The small ring as path data.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Picture {
    /// The links that work.
    pub links: String,
    /// The links that work in one direction only.
    pub one_way: String,
    /// Followers.
    pub follows: String,
    /// Leaders.
    pub leads: String,
    /// The outer rings of leaders.
    pub crown: String,
    /// Candidates.
    pub candidates: String,
    /// The servers that are down or paused.
    pub still: String,
    /// Crosses on servers that are down, and bars on paused servers.
    pub signs: String,
    /// The names of running servers.
    pub names: Vec<(Point, ServerId)>,
}

impl Picture {
    fn of(&mut self, state: Option<State>) -> &mut String {
        match state {
            None => &mut self.follows,
            Some(State::Leads) => &mut self.leads,
            Some(State::Stands) => &mut self.candidates,
            Some(State::Down | State::Paused) => &mut self.still,
        }
    }
}

fn lasts<T>(one: &Stretch<T>, at: Time) -> bool {
    one.from <= at && one.to.is_none_or(|to| to > at)
}

#[cfg(test)]
mod tests {
    use super::*;
    use raft_sim_scenario::parse;

    const STORY: &str = "raft 1\nservers 5\nset latency 10ms\nat 0ms timeout S1\nat 100ms crash S5\n\
        at 150ms pause S4\nat 200ms partition S1 S2 | S3 S4 S5\nat 300ms heal\nat 350ms crash S1\n";

    fn preview(at: u64) -> Preview {
        let mut playback = Playback::new(parse(STORY).expect("a scenario").scenario);
        while !playback.seek(Time::millis(400)) {}
        Preview::of(&playback, Time::millis(at))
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
            "60.0 ms: T1 · leader S1; S1 commits and applies entry 1: the entry is on 3 of 5 voters."
        );
    }

    #[test]
    fn the_small_ring_has_a_shape_for_each_state_and_no_cut_links() {
        let (whole, parted) = (preview(60).picture(), preview(250).picture());
        assert_eq!((whole.links.matches('M').count(), parted.links.matches('M').count()), (10, 4));
        assert!(whole.signs.is_empty() && !whole.crown.is_empty());
        assert_eq!((parted.signs.matches('M').count(), parted.names.len()), (2, 3));
    }
}
