//! The lab's contract: what its own tester demands beyond Raft. A correct Raft can break each of these rules.
//!
//! Each rule has one scenario. The adapter checks the results of `Start` in all runs: `adapter/host/proposals.go`.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use raft_core::{Index, RoleName, ServerId, Time};
use raft_sim_scenario::programs::extra_check::ExtraCheck;
use raft_sim_scenario::{Scenario, parse};
use raft_sim_suite::{Answer, Input};

use super::effects::{applied_indexes, bytes_of, requests, saved_states};
use super::message::LabMessage;
use crate::lab::LabPart;

/// The name of the stage.
pub const STAGE: &str = "lab";

/// The subject of the stage.
pub const ABOUT: &str = "the code keeps the rules that the lab's tester adds to Raft";

/// The size of the cluster in all scenarios.
const SERVERS: usize = 3;

// The limits of the lab's tester, for this size.
const MAX_ELECTION_RPCS: usize = 30;
const MAX_IDLE_RPCS: usize = 60;
const MAX_BURST_RPCS: usize = 42;
const MAX_STATE_BYTES: u64 = 2_000;

/// The commands of the burst. The tester sends 12, and a lab that exceeds its limit with fewer also does so there.
const BURST_COMMANDS: u64 = 8;

/// The number of different requests after which a follower has certainly been searched entry by entry.
const MAX_ATTEMPTS: usize = 100;

/// The number of applied entries from which the size of the saved state is judged.
const MIN_APPLIED_FOR_TRIMMING: u64 = 150;

/// The server that the scenario of [`Rule::Backtracking`] isolates first.
const OLD_LEADER: ServerId = ServerId(1);

/// A rule of the contract.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Rule {
    /// The commands have the indexes 1, 2, 3, and `Start` returns them.
    Indexes,
    /// An election and an idle second need few calls.
    IdleRpcs,
    /// Commands need few calls.
    BurstRpcs,
    /// A leader skips many conflicting entries at once.
    Backtracking,
    /// A snapshot makes the saved state small.
    Trimming,
}

impl Rule {
    /// All rules, in the order of the course.
    pub const ALL: [Rule; 5] = [Rule::IdleRpcs, Rule::Indexes, Rule::BurstRpcs, Rule::Backtracking, Rule::Trimming];

    /// Returns the title of its test, which is also the kind of its faults.
    pub fn title(self) -> &'static str {
        match self {
            Rule::Indexes => "the first command has index 1, and Start returns each index",
            Rule::IdleRpcs => "an election and an idle second need few RPCs",
            Rule::BurstRpcs => "a burst of commands needs few RPCs",
            Rule::Backtracking => "a leader backs up over many entries at once",
            Rule::Trimming => "Snapshot trims the log",
        }
    }

    /// Returns the rule whose faults have this kind.
    pub fn of_fault(kind: &str) -> Option<Rule> {
        Rule::ALL.into_iter().find(|rule| rule.title() == kind)
    }

    /// Returns the check by which a scenario asks for it.
    pub fn check(self) -> ExtraCheck {
        match self {
            Rule::Indexes => ExtraCheck::Indexes,
            Rule::IdleRpcs => ExtraCheck::IdleRpcs,
            Rule::BurstRpcs => ExtraCheck::BurstRpcs,
            Rule::Backtracking => ExtraCheck::Backtracking,
            Rule::Trimming => ExtraCheck::Trimming,
        }
    }

    /// Returns the part of the lab whose tests demand it.
    pub fn part(self) -> LabPart {
        match self {
            Rule::IdleRpcs => LabPart::Election,
            Rule::Indexes | Rule::BurstRpcs => LabPart::Log,
            Rule::Backtracking => LabPart::Persistence,
            Rule::Trimming => LabPart::Snapshots,
        }
    }

    /// Returns its scenario. The tester's network has almost no latency.
    pub fn scenario(self) -> Scenario {
        let steps = match self {
            Rule::IdleRpcs => {
                "set latency 1ms
                when leader within 5s
                after 2500ms expect safe"
            }
            Rule::Indexes => {
                "when leader within 5s
                after 300ms write x=1
                write x=2
                write x=3
                when C1 got ok within 10s"
            }
            // The load must last for `BURST_COMMANDS` commands, or `check_burst` never stops counting.
            Rule::BurstRpcs => {
                "set latency 0.1ms
                when leader within 5s
                after 300ms set load 10000/s
                after 0.85ms set load off
                after 500ms expect safe"
            }
            // S1 gets 120 entries that nobody else has, and misses 240. Then a new leader has to find the common entry.
            Rule::Backtracking => {
                "at 0ms timeout S1
                when S1 is leader within 1s write x=1
                when C1 got ok within 5s
                after 300ms isolate S1
                set load 2000/s
                after 60ms set load off
                when S2 is leader or S3 is leader within 10s set load 2000/s
                after 120ms set load off
                after 1s heal
                isolate leader
                write x=2
                expect S1 x = 2 within 40s"
            }
            Rule::Trimming => {
                "set snapshot-every 10
                when leader within 5s set load 200/s
                after 1s set load off
                after 3s write x=1
                when C1 got ok within 5s"
            }
        };

        let text = format!("raft 1\ntitle {}\nservers {SERVERS}\n{steps}\n", self.title());
        let scenario = parse(&text).expect("the contract has valid scenarios").scenario;
        Scenario { watch: Some(self.check()), ..scenario }
    }
}

/// The check of a rule in one run.
pub struct ContractWatch {
    rule: Rule,
    /// True once any server has been the leader.
    has_leader: bool,
    /// The times of the requests that count against the current limit.
    requests: VecDeque<Time>,
    commands: u64,
    applied: BTreeMap<ServerId, Index>,
    /// The different requests by receiver and sender, since the receiver last applied a command or reported its log.
    attempts: BTreeMap<(ServerId, ServerId), BTreeSet<String>>,
    state_bytes: BTreeMap<ServerId, u64>,
}

impl ContractWatch {
    /// Watches programs that have not started yet.
    pub fn new(rule: Rule) -> ContractWatch {
        ContractWatch {
            rule,
            has_leader: false,
            requests: VecDeque::new(),
            commands: 0,
            applied: BTreeMap::new(),
            attempts: BTreeMap::new(),
            state_bytes: BTreeMap::new(),
        }
    }

    /// Checks the next step. No server of these scenarios restarts, so all clocks show the same time.
    pub fn check(&mut self, server: ServerId, input: &Input, answer: &Answer, now: Time) -> Result<(), String> {
        match self.rule {
            Rule::Indexes => self.check_first_index(answer)?,
            Rule::IdleRpcs => self.check_idle(answer, now)?,
            Rule::BurstRpcs => self.check_burst(input, answer, now)?,
            Rule::Backtracking => self.check_backtracking(server, input, answer)?,
            Rule::Trimming => self.check_trimming(server, input, answer)?,
        }

        self.applied.extend(applied_indexes(answer).map(|index| (server, index)));
        Ok(())
    }

    fn check_first_index(&self, answer: &Answer) -> Result<(), String> {
        match applied_indexes(answer).next() {
            Some(index) if self.applied.is_empty() && index > Index(1) => Err(format!(
                "The first command has index {index}, and the lab's tester expects it at index 1. Raft allows a new \
                 leader to append a no-op (§8), but the lab does not."
            )),
            _ => Ok(()),
        }
    }

    /// Counts all requests until the first leader, and from then on those of the last second.
    fn check_idle(&mut self, answer: &Answer, now: Time) -> Result<(), String> {
        if !self.has_leader && answer.report.role == Some(RoleName::Leader) {
            self.has_leader = true;
            self.requests.clear();
        }

        self.requests.extend(requests(answer).map(|_| now));
        if self.has_leader {
            self.requests.retain(|sent| now.since(*sent) < Time::seconds(1));
        }

        // The first heartbeats of a leader can come in addition to its regular ones.
        let first_heartbeats = SERVERS - 1;
        match self.requests.len() {
            count if !self.has_leader && count > MAX_ELECTION_RPCS => Err(format!(
                "The servers have sent {count} RPCs and have no leader yet. The lab's tester allows \
                 {MAX_ELECTION_RPCS} for the first election."
            )),
            count if self.has_leader && count > MAX_IDLE_RPCS + first_heartbeats => Err(format!(
                "The idle servers sent {count} RPCs within {} ms. The lab's tester allows {MAX_IDLE_RPCS} in a second, \
                 and its handout ten heartbeats per second.",
                now.since(self.requests[0]).0 / 1_000
            )),
            _ => Ok(()),
        }
    }

    /// Counts the requests from the first command until all servers have applied the burst.
    fn check_burst(&mut self, input: &Input, answer: &Answer, now: Time) -> Result<(), String> {
        self.commands += u64::from(matches!(input, Input::Command { .. }));
        let is_done = self.applied.values().filter(|index| index.0 >= BURST_COMMANDS).count() == SERVERS;
        if self.commands > 0 && !is_done {
            self.requests.extend(requests(answer).map(|_| now));
        }

        match self.requests.len() {
            count if count > MAX_BURST_RPCS => Err(format!(
                "The servers needed {count} RPCs for {} commands. The lab's tester allows {MAX_BURST_RPCS} for 12 \
                 commands, so one AppendEntries has to carry several entries.",
                self.commands
            )),
            _ => Ok(()),
        }
    }

    fn check_backtracking(&mut self, server: ServerId, input: &Input, answer: &Answer) -> Result<(), String> {
        if applied_indexes(answer).next().is_some() || answer.report.log.is_some() {
            self.attempts.retain(|(to, _), _| *to != server);
        }

        // Only the old leader lags. The others get many different requests during the load.
        let (OLD_LEADER, Input::Message { from, body }) = (server, input) else { return Ok(()) };
        let message = LabMessage::read(body);
        let attempts = self.attempts.entry((server, *from)).or_default();
        if message.is_of_leader() {
            attempts.insert(message.content());
        }

        match attempts.len() {
            MAX_ATTEMPTS.. => Err(format!(
                "After {MAX_ATTEMPTS} different requests, the leader {from} still looks for the last entry that it shares \
                 with {server}. That is too slow for the lab's unreliable Figure 8 test: let a rejection name the \
                 conflicting term and its first index, or the length of the log (§5.3)."
            )),
            _ => Ok(()),
        }
    }

    fn check_trimming(&mut self, server: ServerId, input: &Input, answer: &Answer) -> Result<(), String> {
        // The scenario ends with a client's command, such as `C1#1 x=1`, when the servers have been idle for a while.
        let is_last = matches!(input, Input::Command { command, .. } if command.starts_with('C'));
        let bytes = self.state_bytes.get(&server).copied().unwrap_or_default();
        let applied = self.applied.get(&server).copied().unwrap_or_default();
        if is_last && bytes >= MAX_STATE_BYTES && applied.0 >= MIN_APPLIED_FOR_TRIMMING {
            return Err(format!(
                "The Raft state in the Persister has {bytes} bytes after {applied} applied entries and a call of \
                 Snapshot for every ten. The lab's tester allows less than {MAX_STATE_BYTES}: Snapshot removes the \
                 entries up to its index, and saves the shorter log (§7)."
            ));
        }

        if let Some(bytes) = saved_states(answer).last().and_then(bytes_of) {
            self.state_bytes.insert(server, bytes);
        }
        Ok(())
    }
}
