//! The warnings, reasons and figures about a program say only what it shows.
//!
//! The program is the core of this project behind the protocol. The expected values come from its inputs, answers and
//! messages, which carry the commit index that it does not report.

use std::collections::BTreeMap;

use raft_core::{Index, Position, ServerId, Time};
use raft_sim_engine::checks::liveness::Stall;
use raft_sim_engine::timeline::Timeline;
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_engine::world::built_in::BuiltIn;
use raft_sim_engine::world::node_host::Server;
use raft_sim_engine::world::rng::Chance;
use raft_sim_explain::narration::answer::lines;
use raft_sim_explain::situation::caption;
use raft_sim_explain::why::{Answer, Counted, Fact, Found, Goal, ProgramSearch, Question, Step};
use raft_sim_scenario::{Action, Heal, Scenario, parse};
use raft_sim_suite::run::{Until, play_on};
use raft_sim_suite::schedule::Schedule;
use raft_sim_suite::stages::STAGES;
use raft_sim_suite::{Effect, Fault, Input, InputContext, Played, Programs, Reply, What};
use serde_json::Value;

use super::bugs::Local;

/// Longer than any stall needs for its warning.
const IDLE: Time = Time::seconds(8);

/// The core, with each of its answers changed.
struct Changed<F>(Local, F);

impl<F: FnMut(&Input, Reply) -> Reply> Programs for Changed<F> {
    fn step(&mut self, server: ServerId, input: &Input, context: InputContext) -> Reply {
        (self.1)(input, self.0.step(server, input, context))
    }

    fn stop(&mut self, server: ServerId) {
        self.0.stop(server);
    }
}

fn core(appends_empty_entry: bool) -> Local {
    let bugs = if appends_empty_entry { Vec::new() } else { Vec::from_iter(Bug::find("no-noop")) };
    Local { bugs, servers: BTreeMap::new() }
}

fn scenario(steps: &str) -> Scenario {
    parse(&format!("raft 1\nservers 3\n{steps}\n")).expect("a scenario").scenario
}

fn at_end(played: &Played) -> Timeline {
    let mut timeline = Timeline::new(played.scenario.clone());
    timeline.seek(played.end);
    timeline
}

fn answer(question: Question, timeline: &Timeline) -> Answer {
    Answer::to(question, timeline.world(), timeline.records())
}

/// The commits and waits that the programs have shown until a time.
#[derive(Default)]
struct Observed {
    /// The highest commit index in a message.
    announced_commit: u64,
    applied: BTreeMap<ServerId, Index>,
    /// The longest time from the arrival of a command at a server until it applied it.
    longest_wait: Time,
}

fn observe(played: &Played, until: Time) -> Observed {
    let mut observed = Observed::default();
    let mut arrivals = BTreeMap::new();
    for record in played.records.iter().take_while(|record| record.at <= until) {
        let What::Step { server, input, answer: Some(answer) } = &record.what else { continue };
        match input {
            Input::Start(_) => _ = observed.applied.remove(server),
            Input::Command { command, .. } => _ = arrivals.entry((*server, command)).or_insert(record.at),
            _ => {}
        }

        for effect in &answer.effects {
            match effect {
                Effect::Send { body, .. } => {
                    let message: Value = serde_json::from_str(body).expect("JSON");
                    observed.announced_commit = observed.announced_commit.max(message["commit"].as_u64().unwrap_or(0));
                }
                Effect::Apply { index, command } => {
                    observed.applied.insert(*server, *index);
                    let wait = arrivals.get(&(*server, command)).map(|arrival| record.at.since(*arrival));
                    observed.longest_wait = observed.longest_wait.max(wait.unwrap_or_default());
                }
                Effect::Restore { index, .. } => _ = observed.applied.insert(*server, *index),
                _ => {}
            }
        }
    }
    observed
}

/// Checks the answers to all questions about a moment, and returns those that call an entry committed.
fn check_reasons(timeline: &Timeline, observed: &Observed, context: &str) -> Vec<Position> {
    let world = timeline.world();
    let last = world.servers().iter().map(|server| server.log().last_index()).max().unwrap_or_default();
    let indexes = || Index::all(Index(last.0.saturating_sub(3).max(1))..=last);

    let mut questions = vec![Question::NoLeader];
    questions.extend(world.clients().iter().map(|client| Question::Waits(client.id, None)));
    questions.extend(indexes().map(Question::NotCommitted));
    questions.extend(world.ids().flat_map(|id| indexes().map(move |index| Question::NotKnown(id, index))));

    let mut committed = Vec::new();
    for question in questions {
        let answer = answer(question, timeline);
        let context = format!("{context}: {question} {:?}", lines(&answer));
        if let (Question::NotCommitted(index), Goal::Committed(entry)) = (question, Goal::of(question, world)) {
            let is_denied = answer.so && !answer.is_unreported();
            assert!(!is_denied || observed.announced_commit < index.0, "{context}");
            if !answer.so && index > world.committed() {
                committed.push(entry);
            }
        }

        for reason in &answer.reasons {
            match &reason.fact {
                Fact::Applied { server, applied } => {
                    assert_eq!(*applied, observed.applied.get(server).copied().unwrap_or_default(), "{context}");
                }
                Fact::Count { what: Counted::Copies(index), have, need, .. }
                    if question == Question::NotCommitted(*index) =>
                {
                    assert!(have.len() >= *need || observed.announced_commit < index.0 || !answer.so, "{context}");
                }
                Fact::Matches { .. }
                | Fact::Commit { .. }
                | Fact::KnowsCommitted { .. }
                | Fact::CommitForgotten { .. }
                | Fact::NextWord { .. }
                | Fact::SendsNothing { .. }
                | Fact::ReadUnconfirmed(_) => panic!("no program reports that: {context}"),
                _ => {}
            }
        }
    }
    committed
}

#[test]
fn a_correct_program_gets_no_warning_and_no_false_reason() {
    let mut announced_commits = 0;
    for (seed, appends_empty_entry) in (1..=effort::runs(200)).flat_map(|seed| [(seed, true), (seed, false)]) {
        let mut chance = Chance::new(seed);
        let (start, mut schedule) = Schedule::new("random faults", seed, chance.pick(&STAGES[3..]).faults);
        let faulty = play_on(&start, &mut schedule, &mut core(appends_empty_entry));

        // A last election leaves an entry behind that no program applies, or that its leader cannot commit.
        let mut whole = faulty.scenario;
        whole.steps.extend(scenario("after 1ms write z=1\nafter 30ms timeout follower").steps);
        let played = play_on(&whole, &mut Until(faulty.end + IDLE), &mut core(appends_empty_entry));
        assert_eq!(played.problem, None, "seed {seed}");

        let mut timeline = Timeline::new(played.scenario.clone());
        let mut committed = Vec::new();
        while timeline.now() < played.end {
            timeline.seek(played.end.min(timeline.now() + Time(1 + chance.below(400_000))));
            let world = timeline.world();
            let context = format!("seed {seed}, empty entry {appends_empty_entry}, at {}", world.now());
            assert_eq!((world.stall(), world.unstable()), (None, None), "{context}");

            let observed = observe(&played, world.now());
            assert!(world.metrics().commits().most() <= observed.longest_wait, "{context}");
            committed.extend(check_reasons(&timeline, &observed, &context));
            announced_commits += observed.announced_commit;
        }

        let final_log = timeline.world().leading().expect("a leader").log();
        for entry in committed {
            assert!(final_log.holds(entry) || entry.index <= final_log.base().index, "seed {seed}: {entry} is lost");
        }
    }
    assert!(announced_commits > 0, "the messages have no commit index");
}

#[test]
fn the_empty_entry_of_a_new_leader_is_committed_although_nobody_applies_it() {
    let steps = scenario("at 0ms timeout S1\nat 1s write x=1\nat 1500ms crash S1\nat 6s write x=2 to leader");
    let mut timeline = at_end(&play_on(&steps, &mut Until(Time::seconds(7)), &mut core(true)));
    assert!(timeline.world().metrics().commits().most() < Time::millis(100));

    for millis in [5_999, 6_025] {
        timeline.seek(Time::millis(millis));
        assert_eq!(timeline.world().stall(), None);
        assert_eq!(lines(&answer(Question::NotCommitted(Index(3)), &timeline))[0].text, "Entry 3 is committed.");
    }
}

#[test]
fn a_new_leader_of_a_program_starts_a_time_to_live_again() {
    // The first time to live would end at 4 s. The election after the crash ends between 2 and 3 s.
    let steps = scenario("at 0ms timeout S1\nat 1s lock job ttl 3s\nat 2s crash S1");
    let mut timeline = at_end(&play_on(&steps, &mut Until(Time::seconds(7)), &mut core(true)));

    for (seconds, locks) in [(5, 1), (7, 0)] {
        timeline.seek(Time::seconds(seconds));
        let store = timeline.world().server(ServerId(2)).and_then(Server::store).expect("S2 runs");
        assert_eq!(store.limits().count(), locks, "after {seconds} s");
    }
}

#[test]
fn a_program_that_applies_nothing_gets_a_warning() {
    let mut program = Changed(core(true), |_: &Input, reply: Reply| {
        let mut answer = reply?;
        answer.effects.retain(|effect| !matches!(effect, Effect::Apply { .. }));
        Ok(answer)
    });
    let steps = scenario("set client-timeout 20s\nat 0ms timeout S1\nat 1s write x=1 to S1");
    let timeline = at_end(&play_on(&steps, &mut Until(IDLE), &mut program));

    let stall = Stall::NoApply { server: ServerId(1), leader: ServerId(1), index: Index(2) };
    assert_eq!(timeline.world().stall().map(|warning| warning.what), Some(stall));
}

#[test]
fn nothing_is_said_about_the_state_of_a_program_that_reports_none() {
    let mut program = Changed(core(true), |_: &Input, reply: Reply| {
        Ok(raft_sim_suite::Answer { report: raft_sim_suite::Report::default(), ..reply? })
    });
    let timeline = at_end(&play_on(&scenario("at 1s write x=1"), &mut Until(IDLE), &mut program));
    let world = timeline.world();

    assert_eq!(world.stall(), None);
    assert!(caption(timeline.run(), [].iter()).text.contains("reports no roles"));
    for question in [Question::NoLeader, Question::NotLeader(ServerId(1)), Question::NotCommitted(Index(3))] {
        assert!(answer(question, &timeline).is_unreported(), "{question}");
    }
    assert!(!answer(Question::NotCommitted(Index(2)), &timeline).so, "a server has applied it");
    assert!(raft_sim_engine::metrics::Report::of(world).servers.iter().all(|server| server.lag == 0));
}

#[test]
fn the_run_ends_at_an_exception() {
    let mut program = Changed(core(true), |input: &Input, reply| match input {
        Input::Message { .. } => Err(Fault { kind: "exception", text: "x is not defined".into() }),
        _ => reply,
    });
    let mut timeline = at_end(&play_on(&scenario("at 0ms timeout S1"), &mut Until(IDLE), &mut program));
    let events = timeline.events();

    timeline.seek(IDLE);
    assert_eq!((timeline.events(), timeline.world().stall()), (events, None));
    assert_eq!(caption(timeline.run(), [].iter()).text, "The program has failed, so the run ends here.");
}

#[test]
fn the_program_plays_the_attempts_of_a_search() {
    let steps = scenario("at 0ms partition S1 | S2 | S3\nat 1s expect no leader");
    let timeline = at_end(&play_on(&steps, &mut Until(Time::seconds(2)), &mut core(true)));
    assert!(BuiltIn::of(timeline.world()).is_err());

    let search = |goal| {
        let mut search = ProgramSearch::new(goal, timeline.run());
        loop {
            let (attempt, until) = search.attempt();
            match search.judge(play_on(&attempt, &mut Until(until), &mut core(true)).scenario.programs) {
                Found::NotYet => {}
                found => return found,
            }
        }
    };

    let Found::Way(way) = search(Goal::SomeLeader) else { panic!("healing elects a leader") };
    assert!(matches!(way[..], [Step::Do(Action::Heal(Heal::All)), Step::Wait(_)]), "{way:?}");
    assert_eq!(search(Goal::Committed(Position { index: Index(9), ..Position::default() })), Found::NoRepair);
}
