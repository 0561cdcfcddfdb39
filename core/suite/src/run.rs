//! A run: a scenario on live programs, from the start to the end or to the first problem.
//!
//! The world stops with a [`Question`] at each input whose answer it does not know. Most events end with the work of
//! one server, and continue when its program has answered. Any other event cannot pause, so it is repeated in a copy of
//! the run until all its answers are known.
//!
//! A [`Director`] can add steps while the run goes on. They get the time at which they happen, so the scenario with
//! these steps repeats the run.

use alloc::collections::BTreeSet;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{Index, ServerId, Time};
use raft_sim_engine::checks::linearizability::Verdict;
use raft_sim_engine::programs::checks::{PossibleCause, Problem};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{self, Failure, Trace};
use raft_sim_engine::world::network::{Loss, Parcel, Place};
use raft_sim_engine::world::node_host::Server;
use raft_sim_engine::world::run::{PATIENCE, Run};
use raft_sim_explain::narration::line;
use raft_sim_scenario::programs::answers::{Answers, Question};
use raft_sim_scenario::programs::contract::{Feature, Input, Programs, Reply};
use raft_sim_scenario::programs::extensions::InputContext;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Predicate, Scenario, State, Step, Trigger, Who, format_action, format_predicate};

use super::possible_causes::possible_cause;
use super::records::{Record, What};
use super::watch::Watch;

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
    /// True if the check of linearizability has given up.
    pub is_unchecked: bool,
}

impl Played {
    /// Returns the typical mistake that explains a missed expectation, which can be long before the end.
    pub fn possible_cause(&self) -> Option<&PossibleCause> {
        let Some(Problem::Expected { cause, .. }) = &self.problem else { return None };
        cause.as_ref()
    }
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
    play_with_watch(scenario, director, programs, Some(Watch::of(scenario)))
}

/// Like [`play_on`]. Without a watch, only the engine checks the answers.
pub(crate) fn play_with_watch(
    scenario: &Scenario,
    director: &mut dyn Director,
    programs: &mut dyn Programs,
    watch: Option<Watch>,
) -> Played {
    // Every answer comes from `programs`, even if the scenario has those of an earlier run.
    let no_answers =
        if scenario.programs.has_looping_clients() { Answers::with_looping_clients() } else { Answers::none() };
    let mut directed = Scenario { programs: no_answers, ..scenario.clone() };
    let mut live = LiveRun::start(&mut directed, programs, watch);

    // Only running programs say what they support, so this is read before any can crash.
    let features = Feature::ALL.iter().map(|(feature, _)| *feature);
    let supports = features.filter(|feature| live.run.world().supports(*feature)).collect();
    let servers: Vec<ServerId> = live.run.world().ids().collect();

    let problem = live.play_to_end(&mut directed, director);
    for id in servers {
        live.connection.programs.stop(id);
    }

    let end = live.run.world().now();
    directed.programs = live.run.world().answers();
    let steps = remove_waits(&mut directed.steps, scenario.steps.len(), live.run.steps_done());
    Played {
        scenario: directed,
        problem,
        records: live.connection.records,
        steps,
        end,
        supports,
        is_unchecked: live.is_unchecked,
    }
}

/// Removes the steps of a director that only wait, because the next step has a time of its own. Returns the number of
/// finished steps that remain.
fn remove_waits(steps: &mut Vec<Step>, first_of_director: usize, steps_done: usize) -> usize {
    let mut remaining_done = steps_done;
    for (index, step) in core::mem::take(steps).into_iter().enumerate() {
        let is_wait = index >= first_of_director && step.actions.is_empty();
        if !is_wait {
            steps.push(step);
        } else if index < steps_done {
            remaining_done -= 1;
        }
    }
    remaining_done
}

/// A director who only waits until a time.
pub struct Until(pub Time);

impl Director for Until {
    fn next(&mut self, world: &World) -> Option<Step> {
        (world.now() < self.0).then(|| Step { trigger: Trigger::At(self.0), actions: Vec::new() })
    }
}

/// The programs of a run, and the records to which their answers are added.
struct Connection<'p> {
    programs: &'p mut dyn Programs,
    /// The servers whose program has got an input since it was last stopped.
    running: BTreeSet<ServerId>,
    records: Vec<Record>,
    watch: Option<Watch>,
}

impl Connection<'_> {
    /// Asks a program, and records its answer. An answer that fails a check of the [`Watch`] becomes a fault.
    fn ask(&mut self, question: &Question, context: InputContext, at: Time) -> Reply {
        let Question { server, input, .. } = question;

        // A server can crash and restart within one event, before `stop_crashed` sees it.
        if matches!(input, Input::Start(_)) && self.running.contains(server) {
            self.programs.stop(*server);
        }
        self.running.insert(*server);

        let reply = self.programs.step(*server, input, context);
        let answer = reply.as_ref().ok().cloned();
        self.records.push(Record { at, what: What::Step { server: *server, input: input.clone(), answer } });

        if let Some(watch) = &mut self.watch {
            watch.check_last(&self.records, context.extensions)?;
        }
        reply
    }

    fn stop_crashed(&mut self, world: &World) {
        for id in self.running.extract_if(.., |id| world.server(*id).is_none_or(|server| !server.is_up())) {
            self.programs.stop(id);
        }
    }
}

/// A run whose programs answer while it goes on.
struct LiveRun<'p> {
    run: Run,
    trace: Trace,
    connection: Connection<'p>,
    /// The number of records before the current event.
    event_start: usize,
    /// The highest ID of a message that was seen in flight. IDs grow in sending order.
    last_flight: u64,
    /// True if the check of linearizability has given up.
    is_unchecked: bool,
}

impl<'p> LiveRun<'p> {
    /// Starts all servers, and adds their first answers to the scenario.
    fn start(scenario: &mut Scenario, programs: &'p mut dyn Programs, watch: Option<Watch>) -> LiveRun<'p> {
        let mut connection = Connection { programs, running: BTreeSet::new(), records: Vec::new(), watch };
        let mut trace = Trace::new();

        // The start cannot pause either, so it is repeated with one more answer each time.
        let run = loop {
            let run = Run::new(Arc::new(scenario.clone()), &mut trace);
            let Some((question, context)) = run.world().question_in_context() else { break run };
            trace.drain().for_each(drop);

            let reply = connection.ask(question, context, Time::ZERO);
            let inputs = question.inputs;
            // `add` would copy all answers while the run still shares them.
            drop(run);
            scenario.programs.add(inputs, reply);
        };

        let mut live = LiveRun { run, trace, connection, event_start: 0, last_flight: 0, is_unchecked: false };
        live.finish_event();
        live
    }

    /// Plays until the end or the first problem, and adds the director's steps to `scenario`.
    fn play_to_end(&mut self, scenario: &mut Scenario, director: &mut dyn Director) -> Option<Problem> {
        loop {
            if let Some(problem) = self.problem() {
                return Some(problem);
            }

            if self.run.steps_done() == scenario.steps.len()
                && let Some(step) = director.next(self.run.world())
            {
                scenario.steps.push(step);
                self.run.rewrite(Arc::new(scenario.clone()));
            }

            if self.run.is_over() || !self.execute_event() {
                break;
            }
        }

        match self.run.world().linearize() {
            Verdict::Broken(requests) => Some(Problem::NotLinearizable(requests)),
            Verdict::Linearizable(_) => None,
            Verdict::GaveUp => {
                self.is_unchecked = true;
                None
            }
        }
    }

    /// Executes the next event. Returns false if there is none.
    fn execute_event(&mut self) -> bool {
        // An event that cannot pause gets all its answers in advance.
        if !self.run.can_wait_in_next() {
            while let Some((question, context, at)) = self.run.next_question() {
                let reply = self.connection.ask(&question, context, at);
                self.run.add_answer(&question, reply);
            }
        }

        if !self.run.step(&mut self.trace) {
            return false;
        }
        while let Some((question, context)) = self.run.world().question_in_context() {
            let reply = self.connection.ask(question, context, self.run.world().now());
            self.run.answer_question(reply, &mut self.trace);
        }

        self.finish_event();
        true
    }

    /// Completes the records of an event, and stops the programs of crashed servers. The programs' answers are already
    /// recorded: the world's records go before them, and the sent messages after them.
    fn finish_event(&mut self) {
        self.record_sent_messages();

        let world_records = take_records(&mut self.trace);
        self.connection.records.splice(self.event_start..self.event_start, world_records);
        self.event_start = self.connection.records.len();

        self.connection.stop_crashed(self.run.world());
    }

    fn record_sent_messages(&mut self) {
        let world = self.run.world();
        let last_seen = self.last_flight;
        if world.flights_sent() <= last_seen {
            return;
        }

        for flight in world.flights().into_iter().filter(|flight| flight.id > last_seen) {
            self.last_flight = self.last_flight.max(flight.id);
            if let (Place::Server(from), Place::Server(to)) = (flight.from, flight.to)
                && let Parcel::Program { body, .. } = &flight.parcel
            {
                let what = What::Sends { flight: flight.id, from, to, body: body.clone() };
                self.connection.records.push(Record { at: flight.sent, what });
            }
        }
    }

    /// Returns the mistake of a program, or else the first failure of the scenario's steps.
    fn problem(&self) -> Option<Problem> {
        let world = self.run.world();
        if let Some(problem) = world.problem() {
            return Some(problem.clone());
        }

        let failure = self.run.failures().first()?;
        let step = self.run.scenario().steps.get(failure.step)?;
        match failure.action.and_then(|index| step.actions.get(index)) {
            Some(Action::Expect { predicate, within }) => Some(self.unmet_condition(predicate, *within, failure)),
            Some(action) => {
                let reason = String::from(failure.found.clone());
                Some(Problem::Impossible { action: format_action(action), reason })
            }
            // No action failed, so the step has waited in vain for its condition.
            None => {
                let Trigger::When { predicate, within } = &step.trigger else { return None };
                if let Predicate::Is(Who::Server(server), State::Leader) = predicate
                    && let Some(leader) = world.leader()
                    && leader != *server
                {
                    return Some(Problem::OtherLeader { server: *server, leader });
                }
                Some(self.unmet_condition(predicate, Some(within.unwrap_or(PATIENCE)), failure))
            }
        }
    }

    /// Explains why the condition of an `expect` or a `when` does not hold.
    fn unmet_condition(&self, condition: &Predicate, within: Option<Time>, failure: &Failure) -> Problem {
        let world = self.run.world();

        // A server that has not restored its snapshot lacks values, so that mistake is reported instead.
        for server in world.ids() {
            if let Some(snapshot) = world.unrestored(server)
                && !can_apply_the_rest(world, server, snapshot)
            {
                return Problem::NotRestored { server, snapshot };
            }
        }

        let found = match condition {
            // The role of each server says more than the fact that there is no leader.
            Predicate::SomeLeader | Predicate::OneLeader => {
                let is_leader = |id| Predicate::Is(Who::Server(id), State::Leader);
                Text::list(world.ids().map(|id| world.finding(&is_leader(id))))
            }
            _ => failure.found.clone(),
        };
        let cause = possible_cause(condition, world, &self.connection.records);

        let within = within.map(|time| alloc::format!(" within {time}")).unwrap_or_default();
        let condition = alloc::format!("{}{within}", format_predicate(condition));
        Problem::Expected { condition, found: found.into(), cause }
    }
}

/// Returns true if a server's reported log has the entries of a snapshot that it has not applied. It may have chosen
/// not to store this snapshot, or have crashed during the write.
fn can_apply_the_rest(world: &World, server: ServerId, snapshot: Index) -> bool {
    let Some(view) = world.server(server).and_then(Server::view) else { return false };
    let log = world.program_report(server).and_then(|report| report.log.as_ref());
    log.is_some_and(|log| log.first <= view.applied.next() && log.last() >= snapshot)
}

/// Empties the world's trace, and converts its arrivals between servers, its events of clients and its actions.
fn take_records(trace: &mut Trace) -> Vec<Record> {
    let mut records = Vec::new();
    for record in trace.drain() {
        let sentence = || String::from(line(&record).text);
        let what = match &record.what {
            event_log::What::Arrived(trip) if trip.from.server().is_some() && trip.to.server().is_some() => {
                What::Arrives(trip.id)
            }
            event_log::What::Asks { tries, .. } => What::Client { sentence: sentence(), is_retry: *tries > 1 },
            event_log::What::Ended { .. } => What::Client { sentence: sentence(), is_retry: false },
            // A crash has one record for the picture, and one for the text.
            event_log::What::Crashed(id, _) => {
                records.push(Record { at: record.at, what: What::Crashes(*id) });
                What::Act(sentence())
            }
            what if is_action(what) => What::Act(sentence()),
            _ => continue,
        };
        records.push(Record { at: record.at, what });
    }
    records
}

/// Returns true for an action of a person or a scenario, other than a crash.
fn is_action(what: &event_log::What) -> bool {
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
            | Of::StartsHolding(_)
            | Of::StopsHolding(_)
            | Of::Held(_)
            | Of::Released(_)
            | Of::Duplicated(_)
            | Of::Lost(_, Loss::Dropped)
            | Of::ClientPaused(_)
            | Of::ClientResumed(_)
            | Of::Says(_)
    )
}
