//! Events as marks on the lines of the space-time diagram: a shape for each kind, so that none needs its colour.

use raft_core::{Note, ServerId, Time};
use raft_paxos::Note::Promises;
use raft_sim_engine::world::event_log::What;
use raft_sim_engine::world::network::Place;

use crate::drawing::geometry::{Point, circle, draw};
use crate::drawing::history::ListedRecord;
use crate::drawing::spacetime::Frame;

/// The maximum number of lines of the event list that are examined for a window.
const MAX_LINES: usize = 2_000;

/// The distance below which two marks of one kind become one.
const MIN_DISTANCE: f64 = 5.0;

/// The vertical position of a mark that concerns the whole cluster: at the top.
const CLUSTER_MARK_Y: f64 = 11.0;

/// The kind of a mark.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    /// An election timer ran out: a server starts an election or a pre-vote.
    Campaigns,
    /// A voter of Multi-Paxos sent entries with its vote.
    Promises,
    /// A server became the leader.
    Leads,
    /// A leader stepped down.
    StepsDown,
    /// Entries were committed.
    Commits,
    /// A server restarted or resumed.
    Back,
    /// A server was paused.
    Pauses,
    /// A safety property was violated.
    Violated,
}

impl Kind {
    /// All kinds in drawing order.
    pub const ALL: [Kind; 8] = [
        Kind::Commits,
        Kind::Campaigns,
        Kind::StepsDown,
        Kind::Leads,
        Kind::Back,
        Kind::Pauses,
        Kind::Violated,
        Kind::Promises,
    ];

    /// Returns its name in the stylesheet.
    pub fn class(self) -> &'static str {
        match self {
            Kind::Campaigns => "event-stands",
            Kind::Promises => "event-promises",
            Kind::Leads => "event-leads",
            Kind::StepsDown => "event-steps-down",
            Kind::Commits => "event-commits",
            Kind::Back => "event-back",
            Kind::Pauses => "event-pauses",
            Kind::Violated => "event-falls",
        }
    }

    /// Returns the meaning of the mark, for the legend.
    pub fn words(self) -> &'static str {
        match self {
            Kind::Campaigns => "election timeout",
            Kind::Promises => "a vote carries entries (Multi-Paxos)",
            Kind::Leads => "becomes leader",
            Kind::StepsDown => "steps down",
            Kind::Commits => "the leader committed entries",
            Kind::Back => "restart",
            Kind::Pauses => "paused",
            Kind::Violated => "a safety property is violated, or the scenario fails",
        }
    }

    /// Draws the mark at a position.
    pub fn press(self, path: &mut String, x: f64, y: f64) {
        // A shape starts at an offset from the position, and continues with relative commands.
        let (dx, dy, shape) = match self {
            Kind::Campaigns => (-5.0, 0.0, "l5 -5l5 5l-5 5z"),
            Kind::Promises => (-4.0, -4.0, "h8v8h-8z"),
            Kind::Leads => (0.0, -9.0, "l7.5 14h-15z"),
            Kind::StepsDown => (0.0, 9.0, "l7.5 -14h-15z"),
            Kind::Commits => (0.0, -5.5, "v11"),
            Kind::Back => return circle(path, Point { x, y }, 4.0),
            Kind::Pauses => (-2.5, -5.0, "v10m5 0v-10"),
            Kind::Violated => (0.0, -9.0, "v11m0 5v2"),
        };
        draw(path, &[("M", x + dx), (" ", y + dy)], shape);
    }

    /// Returns the kind of a record's mark, and its server unless it concerns the whole cluster.
    fn of(what: &What) -> Option<(Kind, Option<ServerId>)> {
        Some(match what {
            What::Decided(id, Note::Campaigns { .. } | Note::AsksFirst { .. }) => (Kind::Campaigns, Some(*id)),
            What::Decided(id, Note::Leads { .. }) => (Kind::Leads, Some(*id)),
            What::Decided(id, Note::StepsDown { led: true, .. }) => (Kind::StepsDown, Some(*id)),
            What::Decided(id, Note::Commits { .. }) => (Kind::Commits, Some(*id)),
            // `first..=last` are the entries in the vote. A vote without entries or a snapshot gets no mark.
            What::Paxos(id, Promises { first, last, with_snapshot, .. }) if first <= last || *with_snapshot => {
                (Kind::Promises, Some(*id))
            }
            What::Restarted(id) | What::Resumed(id) => (Kind::Back, Some(*id)),
            What::Paused(id) => (Kind::Pauses, Some(*id)),
            What::Violates(_) | What::Fails(_) => (Kind::Violated, None),
            _ => return None,
        })
    }
}

/// The leftmost mark of one kind that a line has so far.
struct LeftmostMark {
    kind: Kind,
    at: Point,
}

/// Returns the marks of a window, as path data in the order of [`Kind::ALL`].
pub fn marks(frame: &Frame, listed: &[ListedRecord], now: Time) -> [String; Kind::ALL.len()] {
    let end = listed.partition_point(|item| item.record.at <= now.min(frame.window.end));
    let latest_first = listed[..end].iter().rev().take_while(|item| item.record.at >= frame.window.start);

    let mut paths: [String; Kind::ALL.len()] = Default::default();
    let mut leftmost: Vec<LeftmostMark> = Vec::new();
    for ListedRecord { record, .. } in latest_first.take(MAX_LINES) {
        let Some((kind, server)) = Kind::of(&record.what) else { continue };
        let x = frame.x(record.at);
        let y = match server {
            Some(id) => frame.place(Place::Server(id)),
            None => Some(CLUSTER_MARK_Y),
        };
        let Some(y) = y else { continue };

        // The marks come from right to left, so only the leftmost one can be too near.
        match leftmost.iter_mut().find(|mark| mark.kind == kind && mark.at.y == y) {
            Some(neighbour) if neighbour.at.x - x < MIN_DISTANCE => continue,
            Some(neighbour) => neighbour.at.x = x,
            None => leftmost.push(LeftmostMark { kind, at: Point { x, y } }),
        }

        if let Some(index) = Kind::ALL.iter().position(|other| *other == kind) {
            kind.press(&mut paths[index], x, y);
        }
    }
    paths
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::playback::Playback;
    use raft_sim_scenario::parse;

    fn count(text: &str, from: u64, now: u64) -> Vec<(&'static str, usize)> {
        let mut playback = Playback::new(parse(text).expect("a scenario").scenario);
        while !playback.seek(Time::millis(now)) {}
        let servers: Vec<_> = playback.world().servers().iter().map(|server| server.id).collect();
        let frame = Frame::new(Time::millis(from)..Time::seconds(1), &servers, &[], 1_018.0, 120.0);
        let paths = marks(&frame, &playback.history.listed, playback.now());
        let counts = Kind::ALL.iter().zip(paths).map(|(kind, d)| (kind.class(), d.matches('M').count()));
        counts.filter(|(_, count)| *count > 0).collect()
    }

    const SCENARIO: &str = "raft 1\nservers 3\nset latency 10ms\nat 0ms timeout S1\nat 100ms write x=1\n\
        at 150ms pause S3\nat 190ms resume S3\nat 200ms crash S2\nat 250ms restart S2\nat 300ms timeout S3\n";

    #[test]
    fn each_kind_of_event_has_its_own_shape() {
        let all = [("event-commits", 3), ("event-stands", 2), ("event-steps-down", 1), ("event-leads", 2)];
        let all: Vec<_> = all.into_iter().chain([("event-back", 2), ("event-pauses", 1)]).collect();
        assert_eq!(count(SCENARIO, 0, 400), all);
        assert_eq!(count(SCENARIO, 0, 90), [("event-commits", 1), ("event-stands", 1), ("event-leads", 1)]);
        assert_eq!(count(SCENARIO, 195, 260), [("event-back", 1)]);
    }

    #[test]
    fn marks_of_many_commits_do_not_overlap() {
        let writes: String = (100..300).map(|n| format!("at {}ms write x={n}\n", n * 2)).collect();
        let much = format!("raft 1\nservers 3\nset latency 1ms\nat 0ms timeout S1\n{writes}");
        let commits = count(&much, 0, 900)[0];
        assert!(commits.0 == "event-commits" && (40..=100).contains(&commits.1), "{commits:?}");
    }
}
