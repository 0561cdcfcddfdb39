//! A run: a scenario on live programs, from the start to the end or to the first problem.
//!
//! The world stops at each answer that it does not know. Most events end with the work of one server, and go on when the
//! answer is there. Any other event first happens in a copy, until all its answers are known.
//!
//! A [`Director`] can add steps while the run goes on. They get the time at which they happen, so the scenario with these
//! steps repeats the run.

use alloc::collections::BTreeSet;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{ServerId, Time};
use raft_sim_engine::checks::linearizability::Verdict;
use raft_sim_engine::programs::checks::Problem;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{self, Trace};
use raft_sim_engine::world::network::Place;
use raft_sim_engine::world::run::Run;
use raft_sim_explain::narration::line;
use raft_sim_scenario::programs::answers::{Answers, Question};
use raft_sim_scenario::programs::contract::{Feature, Input, Programs};
use raft_sim_scenario::programs::extensions::{ExtendedReply, InputContext};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Predicate, Scenario, State, Step, Trigger, Who, format_action, format_predicate};

use super::possible_causes::{append_cause, possible_cause};
use super::records::{Record, What};

/// A run that is over.
#[derive(Clone, Debug)]
pub struct Played {
    /// The scenario, with the steps that a director added and the answers of the programs.
    pub scenario: Scenario,
    /// The reason why it failed.
    pub problem: Option<Problem>,
    /// Everything that happened.
    pub records: Vec<Record>,
    /// The number of finished steps of the scenario.
    pub steps: usize,
    /// The simulated time at the end.
    pub end: Time,
    /// The optional inputs that all programs handle.
    pub supports: Vec<Feature>,
}

/// The author of further steps.
pub trait Director {
    /// Returns the next step after the last one is done, or `None` at the end. A step without actions only waits.
    fn next(&mut self, world: &World) -> Option<Step>;
}

/// Runs a scenario.
pub fn play(scenario: &Scenario, programs: &mut dyn Programs) -> Played {
    play_on(scenario, &mut Until(Time::ZERO), programs)
}

/// Runs a scenario, and then the steps of a director.
pub fn play_on(scenario: &Scenario, director: &mut dyn Director, programs: &mut dyn Programs) -> Played {
    let no_answers =
        if scenario.programs.has_looping_clients() { Answers::with_looping_clients() } else { Answers::none() };
    let mut directed = Scenario { programs: no_answers, ..scenario.clone() };
    let mut live = LiveRun::start(&mut directed, programs);
    let ids: Vec<ServerId> = live.run.world().servers().iter().map(|server| server.id).collect();
    let features = Feature::ALL.iter().map(|(feature, _)| *feature);
    let supports = features.filter(|feature| live.run.world().supports(*feature)).collect();
    let problem = loop {
        if let Some(problem) = live.problem() {
            break Some(problem);
        }
        if live.run.steps_done() == directed.steps.len()
            && let Some(step) = director.next(live.run.world())
        {
            directed.steps.push(step);
            live.run.rewrite(Arc::new(directed.clone()));
        }
        if live.run.is_over() || !live.step() {
            break match live.run.world().linearize() {
                Verdict::Broken(asked) => Some(Problem::NotLinearizable(asked)),
                Verdict::Linearizable(_) | Verdict::GaveUp => None,
            };
        }
    };
    ids.into_iter().for_each(|id| live.programs.stop(id));
    let (end, done) = (live.run.world().now(), live.run.steps_done());
    directed.programs = live.run.world().answers();
    let (scenario, steps) = without_waits(directed, scenario.steps.len(), done);
    Played { scenario, problem, records: live.records, steps, end, supports }
}

/// Removes the steps of a director that only wait: the next step has a time of its own.
fn without_waits(mut scenario: Scenario, given: usize, done: usize) -> (Scenario, usize) {
    let (mut place, mut finished) = (0, done);
    scenario.steps.retain(|step| {
        place += 1;
        let keeps = place <= given || !step.actions.is_empty();
        finished -= usize::from(!keeps && place <= done);
        keeps
    });
    (scenario, finished)
}

/// A director who only waits until a time.
pub struct Until(pub Time);

impl Director for Until {
    fn next(&mut self, world: &World) -> Option<Step> {
        (world.now() < self.0).then(|| Step { trigger: Trigger::At(self.0), actions: Vec::new() })
    }
}

/// A run whose programs answer while it goes on.
struct LiveRun<'p> {
    run: Run,
    trace: Trace,
    programs: &'p mut dyn Programs,
    records: Vec<Record>,
    /// The number of records before the event that happens.
    recorded: usize,
    /// The servers whose program runs.
    running: BTreeSet<ServerId>,
    /// The number of messages so far.
    flights: u64,
}

impl<'p> LiveRun<'p> {
    fn start(scenario: &mut Scenario, programs: &'p mut dyn Programs) -> LiveRun<'p> {
        let mut trace = Trace::new();
        let (mut records, mut running) = (Vec::new(), BTreeSet::new());
        let run = loop {
            let run = Run::new(Arc::new(scenario.clone()), &mut trace);
            let Some((question, context)) = run.world().question_in_context() else { break run };
            trace.drain().for_each(drop);
            let reply = ask(programs, question, context, Time::ZERO, &mut records, &mut running);
            let inputs = question.inputs;
            drop(run);
            scenario.programs.add(inputs, reply);
        };
        let mut live = LiveRun { run, trace, programs, records, recorded: 0, running, flights: 0 };
        live.record();
        live
    }

    /// Lets the next event happen. Returns false if there is none.
    fn step(&mut self) -> bool {
        if !self.run.can_wait_in_next() {
            while let Some((question, context, at)) = self.run.next_question() {
                let reply = ask(self.programs, &question, context, at, &mut self.records, &mut self.running);
                self.run.add_answer(&question, reply);
            }
        }
        if !self.run.step(&mut self.trace) {
            return false;
        }
        while let Some((question, context)) = self.run.world().question_in_context() {
            let reply =
                ask(self.programs, question, context, self.run.world().now(), &mut self.records, &mut self.running);
            self.run.answer_question(reply, &mut self.trace);
        }
        self.record();
        true
    }

    /// Records the last event, and ends the programs of crashed servers.
    fn record(&mut self) {
        let world = self.run.world();
        let mut before = Vec::new();
        let first = self.flights;
        let flights = if world.flights_sent() > first { world.flights() } else { Vec::new() };
        for flight in flights.into_iter().filter(|flight| flight.id > first) {
            self.flights = self.flights.max(flight.id);
            if let (Place::Server(from), Place::Server(to), Some(body)) =
                (flight.from, flight.to, flight.parcel.of_program())
            {
                let what = What::Sends { flight: flight.id, from, to, body: body.clone() };
                self.records.push(Record { at: flight.sent, what });
            }
        }
        for record in self.trace.drain() {
            let what = match &record.what {
                event_log::What::Arrived(trip) if trip.from.server().is_some() && trip.to.server().is_some() => {
                    What::Arrives(trip.id)
                }
                event_log::What::Asks { .. } | event_log::What::Ended { .. } => {
                    What::Client(String::from(line(&record).text))
                }
                event_log::What::Crashed(id, _) => {
                    before.push(Record { at: record.at, what: What::Crashes(*id) });
                    What::Act(String::from(line(&record).text))
                }
                what if is_act(what) => What::Act(String::from(line(&record).text)),
                _ => continue,
            };
            before.push(Record { at: record.at, what });
        }
        // The programs answer to what happened.
        self.records.splice(self.recorded..self.recorded, before);
        self.recorded = self.records.len();
        for id in self.running.extract_if(.., |id| world.server(*id).is_none_or(|server| !server.is_up())) {
            self.programs.stop(id);
        }
    }

    /// Returns the reason why the run failed.
    fn problem(&self) -> Option<Problem> {
        let world = self.run.world();
        if let Some(problem) = world.problem() {
            return Some(problem.clone());
        }
        let failure = self.run.failures().first()?;
        let step = self.run.scenario().steps.get(failure.step)?;
        let within = |time: Option<Time>| time.map(|time| alloc::format!(" within {time}")).unwrap_or_default();
        let (condition, within) = match (failure.action.and_then(|action| step.actions.get(action)), &step.trigger) {
            (Some(Action::Expect { predicate, within: time }), _) => (predicate, within(*time)),
            (Some(action), _) => {
                let reason = String::from(failure.found.clone());
                return Some(Problem::Impossible { action: format_action(action), reason });
            }
            (None, Trigger::When { predicate, within: time }) => {
                (predicate, within(Some(time.unwrap_or(raft_sim_engine::world::run::PATIENCE))))
            }
            (None, _) => return None,
        };
        if let (None, Predicate::Is(Who::Server(server), State::Leader)) = (failure.action, condition)
            && let Some(leader) = world.leader().filter(|leader| leader != server)
        {
            return Some(Problem::OtherLeader { server: *server, leader });
        }
        // A state machine without its snapshot is the reason why it lacks values.
        let unrestored = world.servers().iter().find_map(|server| Some((server.id, world.unrestored(server.id)?)));
        if let Some((server, snapshot)) = unrestored {
            return Some(Problem::NotRestored { server, snapshot });
        }
        let found = match condition {
            // The state of each server shows more than the missing leader.
            Predicate::SomeLeader | Predicate::OneLeader => {
                let is_leader = |id| Predicate::Is(Who::Server(id), State::Leader);
                Text::list(world.ids().map(|id| world.finding(&is_leader(id))))
            }
            _ => failure.found.clone(),
        };
        let mut found = String::from(found);
        if let Some(cause) = possible_cause(condition, world, &self.records) {
            append_cause(&mut found, &cause);
        }
        let condition = alloc::format!("{}{within}", format_predicate(condition));
        Some(Problem::Expected { condition, found })
    }
}

/// Returns true for what a person or a scenario does.
fn is_act(what: &event_log::What) -> bool {
    use event_log::What as Of;
    matches!(
        what,
        Of::Restarted(_)
            | Of::Paused(_)
            | Of::Resumed(_)
            | Of::Wiped(_)
            | Of::ClockRuns(..)
            | Of::Cut(_)
            | Of::Partitioned(_)
            | Of::Healed(_)
            | Of::Changed(_)
            | Of::HoldRule(_)
            | Of::Held(_)
            | Of::Released(_)
            | Of::Duplicated(_)
            | Of::Lost(_, raft_sim_engine::world::network::Loss::Dropped)
            | Of::ClientPaused(_)
            | Of::ClientResumed(_)
            | Of::Says(_)
    )
}

/// Asks a program, and records its answer.
fn ask(
    programs: &mut dyn Programs,
    question: &Question,
    context: InputContext,
    at: Time,
    records: &mut Vec<Record>,
    running: &mut BTreeSet<ServerId>,
) -> ExtendedReply {
    let Question { server, input, .. } = question;
    // A server can crash and restart within one event.
    if matches!(input, Input::Start(_)) && running.contains(server) {
        programs.stop(*server);
    }
    running.insert(*server);
    let reply = programs.extended_step(*server, input, context);
    let answer = reply.as_ref().ok().map(|extended| extended.answer.clone());
    let what = What::Step { server: *server, input: input.clone(), answer };
    records.push(Record { at, what });
    reply
}
