//! Short random stories with loads, added servers, waiting messages and bugs, and what really happens in them.

use std::collections::BTreeMap;
use std::sync::Arc;

use raft_core::{Entry, Index, Position, ServerId, Term};
use raft_sim::explore::Chance;
use raft_sim::scenario::{Scenario, parse};
use raft_sim::world::event_log::{Trace, Trip};
use raft_sim::world::network::Place;
use raft_sim::world::node_host::Server;
use raft_sim::world::run::Run;
use raft_sim::world::run::by_move::RunByMove;

pub const MAX_EVENTS: usize = 100_000;

const BUGS: [&str; 6] =
    ["double-vote", "double-vote", "commit-old-term", "no-uptodate-check", "vote-not-persisted", "no-prev-check"];

/// A story up to its last step.
#[derive(Default)]
pub struct Story {
    pub seed: u64,
    pub scenario: Arc<Scenario>,
    /// The successive states of each server.
    pub states: BTreeMap<ServerId, Vec<State>>,
    /// The messages whose arrival has changed their receiver.
    pub decisive: Vec<Trip>,
    /// The messages that are on their way at the end.
    pub undelivered: Vec<Trip>,
    pub has_load: bool,
    pub has_two_leaders: bool,
    /// True if two different entries were committed at one index.
    pub has_two_commits: bool,
    /// True if the servers follow Raft, and no disk loses data.
    pub is_correct: bool,
}

/// The state of a server. One that is down has the default.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct State {
    pub is_up: bool,
    pub term: Term,
    pub vote: Option<ServerId>,
    pub leads: bool,
    pub last: Position,
    pub commit: Index,
}

impl State {
    fn of(server: &Server) -> State {
        if !server.is_up() {
            return State::default();
        }
        State {
            is_up: true,
            term: server.term(),
            vote: server.voted_for(),
            leads: server.leads(),
            last: server.log().last(),
            commit: server.commit(),
        }
    }
}

impl Story {
    pub fn random(seed: u64) -> Story {
        let text = text(&mut Chance::new(seed), seed);
        let scenario = parse(&text).unwrap_or_else(|error| panic!("seed {seed}: {error}\n{text}")).scenario;
        let is_correct =
            scenario.bugs.is_empty() && !["wipe", "force-new-cluster", "rule"].iter().any(|word| text.contains(word));
        Story { seed, scenario: Arc::new(possible(scenario)), is_correct, ..Story::default() }.played()
    }

    /// Returns the text of the story with a remark, for the message of a test.
    pub fn example(&self, remark: &str) -> String {
        format!("seed {}: {remark}\n{}", self.seed, raft_sim::scenario::format(&self.scenario))
    }

    fn played(mut self) -> Story {
        let mut trace = Trace::silent();
        let mut run = RunByMove::new(Run::new(self.scenario.clone(), &mut trace));
        let mut leaders: BTreeMap<Term, ServerId> = BTreeMap::new();
        let mut committed: BTreeMap<Index, Entry> = BTreeMap::new();
        let mut committed_terms: BTreeMap<Index, Term> = BTreeMap::new();

        loop {
            let world = run.run().world();
            let ended = trace.ended_flights.replace(Vec::new()).unwrap_or_default();
            self.has_load |= world.settings().all().load > 0;

            for server in world.servers() {
                let state = State::of(server);
                let states = self.states.entry(server.id).or_default();
                let before = states.last().copied().unwrap_or_default();
                if states.last() == Some(&state) {
                    continue;
                }
                states.push(state);

                let arrivals = ended.iter().filter(|flight| flight.to == Place::Server(server.id));
                if before.is_up && state.is_up {
                    self.decisive.extend(arrivals.map(|flight| flight.trip()));
                }
                self.has_two_leaders |= state.leads && *leaders.entry(state.term).or_insert(server.id) != server.id;
                for index in (before.commit.0 + 1..=state.commit.0).map(Index) {
                    let Some(entry) = server.log().entry(index) else { continue };
                    self.has_two_commits |= committed.entry(index).or_insert_with(|| entry.clone()) != entry;
                    self.has_two_commits |= *committed_terms.entry(index).or_insert(entry.term) != entry.term;
                }
                // One move can commit an entry and replace it with a snapshot.
                let base = server.log().base();
                self.has_two_commits |= *committed_terms.entry(base.index).or_insert(base.term) != base.term;
            }

            if !run.is_inside_step() && run.run().is_over() {
                self.undelivered = world.flights().iter().map(|flight| flight.trip()).collect();
                return self;
            }
            run.advance(&mut trace).expect("a step is left");
        }
    }
}

/// Removes the actions that are impossible when their turn comes.
fn possible(mut scenario: Scenario) -> Scenario {
    while let Some(failure) = Run::played(scenario.clone(), MAX_EVENTS).0.failures().first() {
        scenario.steps[failure.step].actions.remove(failure.action.expect("no step has a condition"));
    }
    scenario
}

fn text(chance: &mut Chance, seed: u64) -> String {
    let is_manual = chance.once_in(2);
    // S1 and S5 can join later, so that a new server has the lowest or the highest number.
    let mut lines = vec![format!("raft 1\nservers S2 S3 S4\nclients 3\nseed {seed}")];
    for (line, odds) in [
        ("set no-op off", 4),
        ("set pre-vote on", 8),
        ("set check-quorum on", 8),
        ("set fsync 4ms", 6),
        (*chance.pick(&["set snapshot-every 1", "set snapshot-every 2"]), 4),
        ("set duplicate 20%", 8),
        (*chance.pick(&["set replication pipelined", "set replication streaming"]), 4),
        ("set loss 10%", 8),
        ("learners S6", 8),
        ("start S2 term 1 log 1 1\nstart S3 term 1 log 1", 8),
    ] {
        if chance.once_in(odds) {
            lines.push(line.into());
        }
    }
    if is_manual {
        lines.push("set network manual".into());
    } else if chance.once_in(4) {
        lines.push("set load 100/s".into());
    }
    if is_manual && !chance.once_in(3) {
        lines.push(format!("bug {}", chance.pick(&BUGS)));
    } else if chance.once_in(4) {
        lines.push("rule majority = 1".into());
    }

    lines.push("at 0ms timeout S2".into());
    for number in 1..=4 + chance.below(5) {
        lines.push(format!("after {}ms", if is_manual { chance.below(8) } else { 20 + chance.below(80) }));
        for _ in 0..=chance.below(3) {
            let value = lines.len();
            lines.push(actions(chance, is_manual, value));
        }
        if chance.once_in(2) {
            lines.push(format!("note Stop {number}."));
        }
    }
    lines.join("\n")
}

/// Returns one action, or some that belong together. A write stores `value`.
fn actions(chance: &mut Chance, is_manual: bool, value: usize) -> String {
    let one = 2 + chance.below(3);
    let other = 2 + (one - 1 + chance.below(2)) % 3;
    let key = chance.pick(&["x", "balance-alice", "the-temperature-outside-of-the-second-data-centre-in-the-west"]);
    let write = format!("write {key}={value}000 to S{one} by C{}", 1 + chance.below(3));
    let settle = format!("settle S{one} S{other}");

    match chance.below(30) {
        0 => return format!("crash S{one}\nforce-new-cluster S{one}\ntimeout S{one}"),
        1 => return format!("remove S{one}"),
        2 => return format!("read {key} from S{one}"),
        _ => {}
    }
    match chance.below(if is_manual { 20 } else { 14 }) {
        0..=2 => write,
        3 => format!("add S{}", chance.pick(&[1, 5])),
        4 => format!("crash S{one}\nrestart S{one}"),
        5 => format!("crash S{one}"),
        6 => "restart S2\nrestart S3\nrestart S4\nheal".into(),
        7 => format!("timeout S{one}"),
        8 => format!("hold S{one}->S{other}"),
        9 => format!("isolate S{one}"),
        10 => format!("{} S{one}", chance.pick(&["pause", "resume"])),
        11 => format!("transfer to S{one}"),
        12 if is_manual => format!("crash S{one}\nwipe S{one}\nrestart S{one}"),
        12 => "set load 100/s".into(),
        13 if is_manual => "settle".into(),
        13 => "set load off".into(),
        14 | 15 => format!("timeout S{one}\n{settle}"),
        // A whole term in one step, of which the crash leaves no sign in the server's memory.
        16 | 17 => format!("timeout S{one}\n{settle}\n{write}\n{settle}\ndrop all\ncrash S{one}\nrestart S{one}"),
        _ => format!("{write}\n{settle}"),
    }
}
