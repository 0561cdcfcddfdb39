//! Servers that are *programs*: a user's own Raft, in any language, running outside the simulator. Their inputs and
//! effects are those of [`raft_sim_scenario::programs::contract`]; the network, disks, clocks and clients are simulated
//! as for every server.
//!
//! A program handles one input at a time. Its effects happen in their order. A write without a number makes the server
//! wait for its disk: later effects and inputs follow after the write.
//!
//! The world does not talk to programs. It looks for an answer among the [`Answers`], and stops with a [`Question`] if
//! there is none.

mod answers;
pub(crate) mod clock;
mod effects;
mod inputs;
mod state_machine;

use alloc::collections::BTreeMap;
use alloc::sync::Arc;

use raft_core::{Command, Image, Index, Payload, Position, RoleName, ServerId, Time};
use raft_sim_scenario::Scenario;
use raft_sim_scenario::programs::answers::{Answers, Question};
use raft_sim_scenario::programs::contract::{Feature, Reply, Report};
use raft_sim_scenario::programs::extensions::{ELECTION, Extensions, InputContext};

use super::event_log::Trace;
use super::event_queue::Event;
use super::node_host::{Condition, Server};
use super::participant::Program;
use super::voter_changes::Changes;
use crate::programs::checks::{ApplyProgress, Checks, Problem};
use crate::programs::elections::Elections;
use crate::programs::fields::ProgramFields;
use crate::programs::majority::Majority;
use crate::programs::storm::Storms;
use crate::world::World;

/// The most inputs of one run. A wake-up without effects does not count.
pub const MOST_INPUTS: usize = 200_000;

/// The state machines by their snapshots: the last index, and the data for the program.
type Snapshots = BTreeMap<(Index, Arc<str>), (Image, ApplyProgress)>;

/// A part of a server's state that a program need not report. None reports its commit index or its `matchIndex`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Reportable {
    /// Its role: follower, candidate or leader.
    Role,
    /// Its vote in its term.
    Vote,
    /// The terms of its entries.
    Log,
}

/// The part of a world that only programs need.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Outside {
    pub(crate) answers: Answers,
    /// The input without an answer. Until then, nothing happens.
    pub(crate) question: Option<Question>,
    /// The context of this input.
    context: InputContext,
    /// The first mistake of a program. Then the programs stop.
    pub(crate) problem: Option<Problem>,
    /// The server that answered a client last.
    pub(crate) answered: Option<ServerId>,
    /// The changes of the voters that the operator wants.
    pub(crate) changes: Changes,
    /// The highest index that a program has applied. Programs report no commit index.
    pub(crate) committed: Index,
    /// The extensions of the program that started last.
    extensions: Extensions,
    seed: u64,
    /// The number of starts of each server.
    starts: BTreeMap<ServerId, u64>,
    /// The number of inputs that count towards [`MOST_INPUTS`].
    inputs: usize,
    /// The ID of the last request to any program.
    requests: u64,
    /// For each [`Reportable`], whether any answer has had it; `None` before the first answer.
    reported: Option<[bool; 3]>,
    /// True once a program has reported that it has no vote.
    reports_null_votes: bool,
    checks: Checks,
    majority: Majority,
    elections: Elections,
    storms: Storms,
    /// The commands by their text.
    commands: Arc<BTreeMap<Arc<str>, Command>>,
    /// The latest arrival of each command that is not applied yet, at a program that does not report its log.
    arrivals: BTreeMap<Arc<str>, Time>,
    /// The contents of entries, as far as the answers show them.
    entries: Arc<BTreeMap<Position, Payload>>,
    /// The state machines that the programs got as snapshots.
    snapshots: Arc<Snapshots>,
    /// The variables that each program shows. They outlast a crash, so that a restart can be compared with them.
    fields: BTreeMap<ServerId, Arc<ProgramFields>>,
}

impl Outside {
    /// Returns the state before the first server starts.
    pub(crate) fn new(scenario: &Scenario) -> Outside {
        let answers = scenario.programs.clone();
        let majority = Majority::of(&scenario.servers);
        Outside { answers, majority, seed: scenario.seed, ..Outside::default() }
    }
}

/// The state that others read.
impl World {
    /// Returns the input without an answer. Until a program answers it, nothing happens.
    pub fn question(&self) -> Option<&Question> {
        self.outside.as_ref()?.question.as_ref()
    }

    /// Returns the input without an answer, with its context.
    pub fn question_in_context(&self) -> Option<(&Question, InputContext)> {
        Some((self.question()?, self.outside.as_ref()?.context))
    }

    /// Returns the extensions of the contract that the programs support.
    pub fn extensions(&self) -> Extensions {
        self.outside.as_ref().map(|outside| outside.extensions).unwrap_or_default()
    }

    /// Returns the first mistake of a program.
    pub fn problem(&self) -> Option<&Problem> {
        self.outside.as_ref()?.problem.as_ref()
    }

    /// Returns the answers so far.
    pub fn answers(&self) -> Answers {
        self.outside.as_ref().map(|outside| outside.answers.clone()).unwrap_or_default()
    }

    /// Adds the answer to a question.
    pub(crate) fn add_answer(&mut self, question: &Question, reply: Reply) {
        if let Some(outside) = &mut self.outside {
            outside.answers.add(question.inputs, reply);
        }
    }

    /// Returns true if the next event of the queue can stop at a question, and continue when the answer is there. This
    /// holds if the event runs one program at most, and does nothing afterwards.
    pub(crate) fn can_wait_in_next(&self) -> bool {
        // A server that finishes a change lets the operator ask another server for the next one.
        let has_next_change = self.outside.as_ref().is_some_and(|outside| outside.changes.are_waiting());
        if has_next_change {
            return false;
        }

        let event = self.queue.first().map(|(_, event)| event);
        matches!(event, Some(Event::Arrival(_) | Event::Timer(..) | Event::Synced(..) | Event::ClientTimeout(_)))
    }

    /// Answers the open question, and lets its server go on.
    pub(crate) fn answer_question(&mut self, reply: Reply, trace: &mut Trace) {
        let Some(question) = self.outside.as_mut().and_then(|outside| outside.question.take()) else { return };
        self.add_answer(&question, reply);

        let Question { server, input, inputs } = question;
        self.ask_program(server, input, inputs, trace);
        self.run_program(server, trace);
        self.report_full_network(trace);
    }

    /// Returns true if every running program handles an optional input.
    pub fn supports(&self, feature: Feature) -> bool {
        self.up().filter_map(|id| self.program(id)).all(|program| program.supports.contains(&feature))
    }

    /// Returns true if a program runs on a server and does not report its log.
    pub fn hides_log(&self, id: ServerId) -> bool {
        self.program(id).is_some_and(|program| program.report.log.is_none())
    }

    /// Returns true if the servers are programs that have answered, and have never reported this part of their state.
    /// The world then has a default value for it, about which nothing may be said.
    pub fn omits(&self, part: Reportable) -> bool {
        self.outside.as_ref().and_then(|outside| outside.reported).is_some_and(|reported| !reported[part as usize])
    }

    /// Returns true if the votes of a server that campaigns in this role are known. No program reports a pre-vote.
    pub fn shows_votes(&self, role: RoleName) -> bool {
        !self.has_programs() || (role == RoleName::Candidate && !self.omits(Reportable::Vote))
    }

    /// Returns true if the programs cannot go on: one of them has made a mistake, or its answer is missing.
    #[inline]
    pub fn is_stopped(&self) -> bool {
        self.outside.as_ref().is_some_and(|outside| outside.question.is_some() || outside.problem.is_some())
    }

    /// Returns a copy that takes the answers of its programs from another run of them.
    pub fn with_answers(&self, answers: Answers) -> World {
        let mut world = self.clone();
        if let Some(outside) = &mut world.outside {
            outside.answers = answers;
        }
        world
    }

    /// Returns the variables that the program of a server shows.
    pub fn program_fields(&self, id: ServerId) -> Option<&ProgramFields> {
        self.outside.as_ref()?.fields.get(&id).map(Arc::as_ref)
    }

    /// Returns the state that the running program of a server has reported.
    pub fn program_report(&self, id: ServerId) -> Option<&Report> {
        self.program(id).map(|program| &program.report)
    }

    /// Returns true if the servers are programs.
    pub fn has_programs(&self) -> bool {
        self.outside.is_some()
    }

    /// Returns the running servers, in ascending order.
    pub fn up(&self) -> impl Iterator<Item = ServerId> + '_ {
        self.servers.iter().filter(|server| server.condition() == Condition::Up).map(|server| server.id)
    }

    /// Returns all servers, in ascending order.
    pub fn ids(&self) -> impl Iterator<Item = ServerId> + '_ {
        self.servers.iter().map(|server| server.id)
    }

    /// Returns the servers that are down or paused, each with the action that repairs it.
    pub fn broken(&self) -> impl Iterator<Item = (ServerId, &'static str)> + '_ {
        self.servers.iter().filter_map(|server| match server.condition() {
            Condition::Up => None,
            Condition::Paused => Some((server.id, "resume")),
            Condition::Down => Some((server.id, "restart")),
        })
    }

    /// Returns a running server that still believes that it leads, although another server leads a later term.
    pub fn outdated_leader(&self) -> Option<ServerId> {
        let leader = self.leader()?;
        self.up().find(|id| *id != leader && self.server(*id).is_some_and(Server::leads))
    }

    /// Returns true if a running server has set one of Raft's two timers: `election` or `heartbeat`. A program that
    /// supports `timeout` has an election timer unless it leads.
    pub fn has_timer(&self, id: ServerId, timer: &str) -> bool {
        let server = self.server(id).filter(|server| server.condition() == Condition::Up);
        server.is_some_and(|server| match timer {
            ELECTION if self.extensions().timeout => !server.leads(),
            ELECTION => server.election_timer().is_some(),
            _ => server.heartbeat_timer().is_some(),
        })
    }

    /// Returns the running program of a server.
    pub(crate) fn program(&self, id: ServerId) -> Option<&Program> {
        self.server(id)?.process()?.node.program()
    }

    pub(crate) fn program_mut(&mut self, id: ServerId) -> Option<&mut Program> {
        self.process_mut(id)?.node.program_mut()
    }

    /// Returns the latest index of the snapshots on a server's disk, if its state machine lacks it. The state machine
    /// is empty after a restart.
    pub fn unrestored(&self, id: ServerId) -> Option<Index> {
        let saved = self.server(id)?.stored.as_ref()?.saved;
        (self.program(id)?.progress.index < saved).then_some(saved)
    }
}
