//! The picture says what is true. These checks read the marks and compare them with the world, never with the `Moment`.

mod servers;
mod logs;
mod bars;
mod facts;
mod clients;
mod messages;
pub mod mechanisms;
mod rails;
mod past;
mod fates;
mod diagrams;
mod at_stops;

use std::sync::LazyLock;

use raft_core::{Entry, Index, Log, Membership, Payload, RuleSet, ServerId, Term};
use raft_library::scenarios::{BROKEN, SHIPPED};
use raft_sim::explore::Chance;
use raft_sim::scenario::Protocol;
use raft_sim::world::World;
use raft_sim::world::broken_rules::Bug;
use raft_sim::world::event_log::Record;
use raft_sim::world::kv_store;
use raft_sim::world::node_host::Server;
use raft_sim_picture::geometry::Point;
use raft_sim_picture::marks::{Group, Subject};
use raft_sim_picture::{Arrangement, Picture, picture};

use self::past::Past;
use super::Findings;
use super::reading::{self, Pips};
use super::runs::{self, Played};
use super::views::{self, Choices, SIZES};

/// Rules that change what a count means.
const RULES: [&str; 3] = ["rule majority = 1", "rule majority = voters / 2", "rule majority = voters"];

#[test]
#[ignore = "long: each bug and each story"]
fn each_value_entry_count_and_commit_agrees_with_the_world_also_with_each_bug() {
    let (mut findings, mut chance) = (Findings::default(), Chance::new(1));
    let mut check = |name: &str, played: &Played| check_moment(&mut findings, &mut chance, name, played);
    for seed in 0..200 {
        runs::visit(runs::random(seed), 20, &mut |played| check(&format!("seed {seed}"), played));
    }
    for (bug, seed) in Bug::of_both_protocols().zip(1_000..) {
        let mut scenario = runs::with_protocol(seed, Protocol::of_bug(bug), "");
        scenario.bugs.push(bug);
        runs::visit(scenario, 40, &mut |played| check(&format!("seed {seed} with {}", bug.name()), played));
    }
    for (rule, seed) in RULES.repeat(4).into_iter().zip(2_000..) {
        let scenario = runs::with_protocol(seed, Protocol::Raft, rule);
        runs::visit(scenario, 40, &mut |played| check(&format!("seed {seed} with {rule}"), played));
    }
    // Random runs seldom reach the harm of a bug, and these scenarios do.
    for shipped in BROKEN.iter().chain(SHIPPED) {
        runs::visit_written(shipped.text, 40, &mut |played| check(shipped.name, played));
    }
    #[rustfmt::skip]
    findings.conclude(&[
        "a value", "two values", "no value", "votes", "votes in words", "learner", "outside", "old", "new", "old + new",
        "a committed entry", "a stored entry", "an unsaved entry", "a hole", "a snapshot", "a stripe", "a replaced entry",
        "a grey stripe before the latest term", "the end of a folded log", "matchIndex", "nextIndex",
        "committed", "not committed", "on a majority", "enough copies", "lacks copies", "copies in two sets",
        "copies in Multi-Paxos", "a bracket", "a lost entry",
        "a majority", "no majority", "an island in joint consensus",
        "waiting", "saved", "saved, but lost", "hears", "stale", "refused", "failed", "no answer",
        "RequestVote", "AppendEntries", "InstallSnapshot", "vote", "no vote", "entry", "rejected", "answer",
        "a value in a message", "a range in a message", "a tick", "a cross",
    ]);
}

fn check_moment(findings: &mut Findings, chance: &mut Chance, name: &str, played: &Played) {
    let moment = played.moment();
    for size in [SIZES[0], *chance.pick(&SIZES[1..])] {
        let choices = Choices::random(chance, &moment, size);
        let view = choices.view();
        let drawn = picture(&moment, &view);
        findings.place = format!("{name} at {}, {}", played.world().now(), views::describe(&view));
        let case = Case::new(played.world(), &played.records, &drawn);
        servers::check(findings, &case);
        clients::check(findings, &case);
        messages::check(findings, &case);
        facts::check_islands(findings, &case);
        if drawn.labels().iter().any(|(label, _)| label.name == "lag") {
            bars::check(findings, played, &drawn);
        } else if view.arrangement != Arrangement::Ring {
            let ruler = logs::check(findings, &case);
            facts::check_under_logs(findings, &case, &ruler);
        }
    }
}

/// A world and its picture.
struct Case<'c> {
    world: &'c World,
    records: &'c [Record],
    past: &'c Past,
    drawn: &'c Picture,
    groups: Vec<(&'c Group, Point)>,
}

impl<'c> Case<'c> {
    /// Creates a case whose past is known only from the records.
    fn new(world: &'c World, records: &'c [Record], drawn: &'c Picture) -> Case<'c> {
        static UNKNOWN: LazyLock<Past> = LazyLock::new(Past::default);
        Case { world, records, past: &UNKNOWN, drawn, groups: reading::groups(drawn) }
    }

    /// Returns each drawn server, by the name on it.
    fn servers(&self) -> impl Iterator<Item = (&'c Server, &'c Group, Point)> {
        self.groups.iter().filter(|(group, _)| matches!(group.subject, Subject::Server(_))).map(|(group, at)| {
            let id = ServerId(reading::text(group, "name").unwrap()[1..].parse().unwrap());
            (self.world.server(id).unwrap(), *group, *at)
        })
    }

    /// Returns the servers that no wall separates from a height.
    fn island(&self, y: f64) -> Vec<&'c Server> {
        let walls = reading::shapes(self.groups[0].0).filter(|shape| shape.name == "wall");
        let walls: Vec<f64> = walls.flat_map(|wall| reading::starts(reading::path(wall))).map(|at| at.y).collect();
        let is_inside = |at: Point| walls.iter().all(|wall| (*wall < y) == (*wall < at.y));
        self.servers().filter(|(.., at)| is_inside(*at)).map(|(server, ..)| server).collect()
    }

    /// Returns true if two entries at one index are the same decision.
    fn is_same(&self, one: &Entry, other: &Entry) -> bool {
        match self.world.protocol() {
            Protocol::Raft => one == other,
            _ => one.payload == other.payload && one.term != Term(0) && other.term != Term(0),
        }
    }

    fn is_committed(&self, index: Index, entry: &Entry) -> bool {
        self.world.checker().committed_entry(index).is_some_and(|committed| self.is_same(committed, entry))
    }

    /// Returns true if a log has the committed entry at an index, or a snapshot in its place.
    fn keeps(&self, log: &Log, index: Index) -> bool {
        index <= log.base().index || log.entry(index).is_some_and(|entry| self.is_committed(index, entry))
    }

    /// Returns the indexes of the committed entries that no server has.
    fn lost(&self) -> Vec<Index> {
        let servers = self.world.servers();
        let first = servers.iter().map(|server| server.log().base().index.0).max().unwrap() + 1;
        let all = (first..=self.world.checker().committed().0).map(Index);
        let known = all.filter(|index| self.world.checker().committed_entry(*index).is_some());
        known.filter(|index| !servers.iter().any(|server| self.keeps(server.log(), *index))).collect()
    }

    /// Returns the right pips for each set of voters, the old one first.
    fn pips(&self, members: &Membership, agrees: &dyn Fn(&Server) -> bool) -> Vec<Pips> {
        let of_set = |set: &[ServerId]| Pips {
            filled: set.iter().filter(|id| self.world.server(**id).is_some_and(agrees)).count(),
            needed: self.world.in_force().rules.majority(set.len()).min(set.len()),
            all: set.len(),
        };
        sets(members).into_iter().map(of_set).collect()
    }
}

/// Returns the sets of voters, the old one first.
fn sets(members: &Membership) -> Vec<&[ServerId]> {
    if members.outgoing.is_empty() { vec![&members.voters] } else { vec![&members.outgoing, &members.voters] }
}

/// Returns the words for an entry.
fn caption(entry: &Entry) -> String {
    match &entry.payload {
        Payload::Noop if entry.term == Term(0) => "hole".into(),
        Payload::Noop => "no-op".into(),
        Payload::Membership(members) if !members.outgoing.is_empty() => "old + new".into(),
        Payload::Membership(members) if members.voters.len() == 1 => "1 voter".into(),
        Payload::Membership(members) if members.learners.len() == 1 => {
            format!("{} voters + {}", members.voters.len(), members.learners[0])
        }
        Payload::Membership(members) => format!("{} voters", members.voters.len()),
        command => kv_store::caption(command),
    }
}

/// Returns true if words name a term.
fn is_term(words: &str, term: Term) -> bool {
    words.trim_start_matches("term ").trim_start_matches('t') == term.0.to_string()
}

/// Returns the number of a term's colour.
fn hue(term: Term) -> u8 {
    if term == Term(0) { 0 } else { [8, 1, 2, 3, 4, 5, 6, 7][term.0 as usize % 8] }
}
