//! Tests of the world for programs outside, with small programs made of functions.

use alloc::collections::BTreeMap;
use alloc::vec::Vec;

use raft_core::{Index, RoleName, ServerId, Term, Time};
use raft_sim_engine::programs::checks::Problem;
use raft_sim_scenario::{Scenario, format, parse};

use super::failure::Answered;
use super::records::What;
use super::run::{Played, Until, play, play_with_watch};
use super::watch::{IDLE_TERM, Watch};
use super::{Answer, Effect, Fault, Input, InputContext, Programs, Report, protocol, recording};

/// Programs that follow one function each. The state is the number of inputs so far.
struct Simple<F>(F, BTreeMap<ServerId, usize>);

impl<F: FnMut(ServerId, usize, &Input) -> Answer> Programs for Simple<F> {
    fn step(&mut self, server: ServerId, input: &Input, _: InputContext) -> Result<Answer, Fault> {
        let count = self.1.entry(server).or_default();
        *count += 1;
        Ok(self.0(server, *count, input))
    }

    fn stop(&mut self, server: ServerId) {
        self.1.remove(&server);
    }
}

fn played(steps: &str, program: impl FnMut(ServerId, usize, &Input) -> Answer) -> Played {
    let text = alloc::format!("raft 1\nservers 3\n{steps}\n");
    play(&parse(&text).expect("a scenario").scenario, &mut Simple(program, BTreeMap::new()))
}

fn effects(effects: impl Into<Vec<Effect>>) -> Answer {
    Answer { effects: effects.into(), ..Answer::default() }
}

fn leads(term: u64) -> Answer {
    let report = Report { role: Some(RoleName::Leader), term: Some(Term(term)), ..Report::default() };
    Answer { report, ..Answer::default() }
}

#[test]
fn two_leaders_of_one_term_are_a_problem() {
    let run = played("after 1s expect safe", |_, _, _| leads(1));
    let (first, second) = (ServerId(1), ServerId(2));
    assert_eq!(run.problem, Some(Problem::TwoLeaders { term: Term(1), first, second }));
    assert_eq!(played("after 1s expect safe", |id, _, _| leads(id.0.into())).problem, None);
}

#[test]
fn a_term_that_a_crash_erases_is_a_problem_once_a_message_has_left() {
    // S1 never writes, its term is the number of its inputs, and it sends a message only in one term.
    for (sends_in, forgotten) in [(5, Some(5)), (3, Some(3)), (0, None)] {
        let run = played("at 45ms crash S1\nrestart S1", |id, count, _| {
            if id != ServerId(1) {
                return Answer::default();
            }
            let timer = Effect::SetTimer { timer: "election".into(), after: Time::millis_range(10, 11) };
            let send = (count == sends_in).then(|| Effect::Send { to: ServerId(2), kind: None, body: "{}".into() });
            let report = Report { term: Some(Term(count as u64)), ..Report::default() };
            Answer { report, ..effects(Vec::from_iter([timer].into_iter().chain(send))) }
        });
        let problem = |from| Problem::TermDecreased { server: ServerId(1), from: Term(from), to: Term(1) };
        assert_eq!(run.problem, forgotten.map(problem));
    }
}

#[test]
fn a_write_without_a_number_delays_what_follows() {
    let mut heard = Vec::new();
    let run = played("set fsync 7ms\nset latency 1ms\nat 100ms", |id, _, input| match input {
        Input::Start(_) if id == ServerId(1) => effects([
            Effect::Write { id: None, data: [("a".into(), Some("1".into()))].into() },
            Effect::Send { to: ServerId(2), kind: None, body: "{}".into() },
        ]),
        input => {
            heard.push(input.clone());
            Answer::default()
        }
    });
    assert_eq!(run.problem, None);
    let arrival =
        run.records.iter().find(|record| matches!(&record.what, What::Step { input: Input::Message { .. }, .. }));
    assert_eq!(arrival.map(|record| record.at), Some(Time::millis(8)));
}

#[test]
fn a_crash_loses_unfinished_writes_only() {
    let mut disks = Vec::new();
    let run = played("set fsync 10ms\nat 15ms crash S1\nrestart S1\nat 50ms", |id, _, input| {
        let Input::Start(start) = input else { return Answer::default() };
        if id != ServerId(1) {
            return Answer::default();
        }
        disks.push(start.disk.len());
        let write = |key: &str, id| Effect::Write { id: Some(id), data: [(key.into(), Some("1".into()))].into() };
        effects([write("first", 1), write("second", 2)])
    });
    assert_eq!((run.problem, disks), (None, [0, 1].into()));
}

#[test]
fn servers_that_apply_different_commands_are_a_problem() {
    let run =
        played("at 0ms write x=1 to S1\nafter 1s write x=2 to S2\nafter 1s expect safe", |_, _, input| match input {
            Input::Command { command, .. } => effects([Effect::Apply { index: Index(1), command: command.clone() }]),
            _ => Answer::default(),
        });
    assert!(matches!(run.problem, Some(Problem::AppliedDifferently { server: ServerId(2), .. })), "{:?}", run.problem);
}

/// S1 stands with an empty log. S2 has an entry when it votes for S1, which is right only if S1 has it by then.
#[test]
fn a_vote_is_judged_by_the_latest_log_of_the_candidate() {
    for (entries_of_candidate, problem) in [(1, None), (0, Some("vote for an older log"))] {
        let steps = "at 0ms write x=1 to S1\nafter 1s write x=2 to S2\nafter 1s expect safe";
        let run = played(steps, |id, count, _| {
            let entries = match (id.0, count) {
                (1, 1) => 0,
                (1, _) => entries_of_candidate,
                (2, 2) => 1,
                _ => return Answer::default(),
            };
            let log = Some(super::Terms { first: Index(1), terms: alloc::vec![Term(1); entries] });
            let report = Report { role: None, term: Some(Term(1)), vote: Some(Some(ServerId(1))), log };
            Answer { report, ..Answer::default() }
        });
        assert_eq!(run.problem.as_ref().map(Problem::kind), problem);
    }
}

/// S1 applies an entry of term 1. S2 reports its empty log only at its start, and later that it leads.
#[test]
fn a_leader_of_a_later_term_must_have_each_applied_entry() {
    for (term, problem) in [(2, Some("leader without an applied entry")), (1, None)] {
        let steps = "at 0ms write x=1 to S1\nafter 1s write x=2 to S2\nafter 1s expect safe";
        let run = played(steps, |id, _, input| {
            let with_log = |length| {
                let log = Some(super::Terms { first: Index(1), terms: alloc::vec![Term(1); length] });
                Report { term: Some(Term(1)), log, ..Report::default() }
            };
            match (id.0, input) {
                (1, Input::Command { command, .. }) => {
                    let apply = Effect::Apply { index: Index(1), command: command.clone() };
                    Answer { report: with_log(1), ..effects([apply]) }
                }
                (2, Input::Start(_)) => Answer { report: with_log(0), ..Answer::default() },
                (2, _) => leads(term),
                _ => Answer::default(),
            }
        });
        assert_eq!(run.problem.as_ref().map(Problem::kind), problem);
    }
}

#[test]
fn every_scenario_of_the_suite_has_a_meaning_here() {
    for stage in super::stages::STAGES {
        assert!(stage.scenarios().count() > 1, "{}", stage.name);
        for scenario in stage.scenarios() {
            assert_eq!(super::refused(&scenario), None, "{}", scenario.title);
        }
    }
}

/// Two servers that answer each message with a message never come to rest. The run ends early, and names them.
#[test]
fn servers_that_answer_each_other_without_end_are_named() {
    let send = |id: ServerId, kind: &str| {
        let body = alloc::format!("{{\"type\":\"{kind}\"}}").into();
        Effect::Send { to: ServerId(3 - id.0), kind: None, body }
    };
    let run = played("set latency 1ms\nafter 60s", |id, _, input| match (id.0, input) {
        (1, Input::Start(_)) => effects([send(id, "ping")]),
        (1, Input::Message { .. }) => effects([send(id, "ping"), send(id, "ping")]),
        (2, Input::Message { .. }) => effects([send(id, "pong")]),
        _ => Answer::default(),
    });
    let problem = run.problem.expect("a problem");
    assert_eq!((problem.kind(), run.end), ("no rest", Time::millis(20)));
    let text = alloc::string::ToString::to_string(&problem);
    assert!(text.ends_with("The last one is \"ping\", and follows the message \"pong\" from S2."), "{text}");
}

#[test]
fn a_timer_in_seconds_instead_of_milliseconds_is_named() {
    let timer = |_: ServerId, _: usize, _: &Input| {
        effects([Effect::SetTimer { timer: "election".into(), after: Time(150)..Time(300) }])
    };
    let text = alloc::format!("{}", played("after 60s", timer).problem.expect("a problem"));
    assert!(text.starts_with("The timer \"election\" of S") && text.ends_with("in milliseconds."), "{text}");
}

/// A server that gets a snapshot after each command, and applies the next one after a restart.
#[test]
fn a_missing_restore_is_named() {
    let steps =
        "set snapshot-every 1\nat 0ms write x=1 to S1\nafter 1s crash S1\nrestart S1\nwrite x=2 to S1\nafter 1s";
    let mut last = 0;
    let run = played(steps, |_, _, input| match input {
        Input::Start(_) => {
            Answer { supports: super::Feature::ALL.map(|(feature, _)| feature).into(), ..Answer::default() }
        }
        Input::Command { command, .. } => {
            last += 1;
            effects([Effect::Apply { index: Index(last), command: command.clone() }])
        }
        _ => Answer::default(),
    });
    assert_eq!(run.problem, Some(Problem::NotRestored { server: ServerId(1), snapshot: Index(1) }));
}

#[test]
fn a_condition_that_must_not_hold_is_answered_with_the_state_that_makes_it_true() {
    let apply = |_: ServerId, _: usize, input: &Input| match input {
        Input::Command { command, .. } => effects([Effect::Apply { index: Index(1), command: command.clone() }]),
        _ => leads(1),
    };
    for (condition, expected) in [
        ("not C1 got ok", "The scenario expects \"not C1 got ok\", but C1 got ok."),
        ("not S1 x = 1", "The scenario expects \"not S1 x = 1\", but S1 has x = 1."),
        ("not S1 is leader", "The scenario expects \"not S1 is leader\", but S1 is the leader of term 1."),
    ] {
        let steps = alloc::format!("at 0ms write x=1 to S1\nafter 1s expect {condition}");
        let run = played(&steps, |id, count, input| match id.0 {
            1 => apply(id, count, input),
            _ => Answer::default(),
        });
        assert_eq!(alloc::format!("{}", run.problem.expect("a problem")), expected);
    }
}

#[test]
fn a_shortened_scenario_has_no_repairs_of_faults_that_are_gone() {
    let text = "raft 1\nservers 3\nat 0ms isolate S1\nat 1ms heal\nset loss 0%\nclock S1 x1\nat 2ms write x=1\nexpect C1 got ok within 5s\n";
    let scenario = parse(text).expect("a scenario").scenario;
    let problem = Problem::Expected { condition: "C1 got ok within 5s".into(), found: "".into(), cause: None };
    let shortest = super::shorten::shorten(&scenario, &problem, 100, |_| true);
    assert_eq!(
        raft_sim_scenario::format(&shortest),
        "raft 1\nservers 3\nat 2ms\n  write x=1\n  expect C1 got ok within 5s\n"
    );
}

#[test]
fn a_program_without_any_progress_loses_all_faults_in_one_run() {
    let steps = "at 0ms isolate S1\nat 1ms crash S2\nat 2ms heal\nrestart S2\nexpect one leader within 1s";
    let run = played(steps, |_, _, _| Answer::default());
    let shortest = super::shorten::shorten(&run.scenario, &run.problem.expect("no leader"), 1, |_| true);
    let left: Vec<_> = shortest.actions().collect();
    assert!(matches!(left[..], [raft_sim_scenario::Action::Expect { .. }]), "{left:?}");
}

#[test]
fn a_timer_that_does_not_fit_its_role_explains_a_run_without_progress() {
    use RoleName::{Candidate, Follower, Leader};
    // The role of S1 and the timers that it sets, in its first answer and in each later one.
    type Steps = [(RoleName, &'static [&'static str]); 2];
    let cases: [(Steps, Option<&str>); 6] = [
        ([(Leader, &["heartbeat"]), (Leader, &[])], Some("is the leader and has no heartbeat timer")),
        ([(Follower, &["election"]), (Candidate, &[])], Some("is not the leader and has no election timer")),
        ([(Leader, &["election", "heartbeat"]), (Candidate, &["election"])], Some("gives up its own term")),
        ([(Follower, &["heartbeat", "election"]), (Follower, &["election"])], Some("sends heartbeats, although")),
        ([(Leader, &["heartbeat"]); 2], None),
        ([(Follower, &["tick"]), (Leader, &["tick"])], None),
    ];
    for (steps, cause) in cases {
        let run = played("at 1s expect C1 got ok", |id, count, _| {
            let (role, timers) = if id == ServerId(1) { steps[usize::from(count > 1)] } else { return effects([]) };
            let set = |timer: &&str| Effect::SetTimer { timer: (*timer).into(), after: Time(100_000)..Time(100_000) };
            let send = Effect::Send { to: ServerId(2), kind: None, body: "{}".into() };
            let report = Report { role: Some(role), term: Some(Term(1)), ..Report::default() };
            Answer { report, ..effects(Vec::from_iter(timers.iter().map(set).chain([send]))) }
        });
        let text = alloc::format!("{}", run.problem.expect("a problem"));
        let found = text.split_once("A possible cause: at 100ms, S1 ").map(|(_, found)| found);
        assert_eq!(text.contains("possible cause"), cause.is_some(), "{text}");
        assert!(cause.is_none_or(|cause| found.is_some_and(|found| found.starts_with(cause))), "{text}");
    }
}

#[test]
fn the_story_has_a_leader_that_gives_up_and_no_entry_that_comes_from_the_disk() {
    let run = played("at 1s expect safe", |id, count, _| {
        let role = if id == ServerId(1) && count == 1 { RoleName::Leader } else { RoleName::Follower };
        let log = super::Terms { first: Index(1), terms: [Term(1)].into() };
        let report = Report { role: Some(role), term: Some(Term(1)), log: Some(log), ..Report::default() };
        let timer = Effect::SetTimer { timer: "election".into(), after: Time::millis_range(100, 101) };
        Answer { report, ..effects([timer]) }
    });
    let mut trace = raft_sim_engine::world::event_log::Trace::new();
    assert!(raft_sim_engine::world::run::Run::new(run.scenario.into(), &mut trace).finish(1_000, &mut trace));
    let story = Vec::from_iter(trace.drain().map(|record| raft_sim_explain::narration::line(&record).text));
    let count = |words: &str| story.iter().filter(|line| line.contains(words)).count();
    assert_eq!((count("S1 steps down, without a higher term"), count("steps down"), count("stores")), (1, 1, 0));
}

#[test]
fn index_0_is_not_taken_for_an_entry_that_is_applied_twice() {
    let run = played("at 0ms write x=1 to S1\nafter 1s expect safe", |_, _, input| match input {
        Input::Command { command, .. } => effects([Effect::Apply { index: Index(0), command: command.clone() }]),
        _ => Answer::default(),
    });
    let text = alloc::format!("{}", run.problem.expect("a problem"));
    assert_eq!(text, "S1 applied index 0. The first entry of the log has index 1.");
}

/// Plays a program whose only server wins a new term each second.
fn restless_run(scenario: &Scenario, watch: Option<Watch>) -> Answered {
    let mut answers = Vec::new();
    let program = |_, term, input: &Input| {
        let timer = r#"{"type":"set_timer","timer":"election","ms":1000}"#;
        let line = alloc::format!(r#"{{"effects":[{timer}],"role":"leader","term":{term}}}"#);
        answers.push(line.clone());
        protocol::answer_to(input, InputContext::default(), &line).expect("an answer")
    };
    let played = play_with_watch(scenario, &mut Until(Time::ZERO), &mut Simple(program, BTreeMap::new()), watch);
    Answered { played, answers }
}

fn idle_scenario(header: &str) -> Scenario {
    parse(&alloc::format!("raft 1\n{header}\nservers 1\nat 3500ms expect safe")).expect(header).scenario
}

#[test]
fn the_line_watch_chooses_a_check_and_the_title_does_not() {
    for (header, problem) in [
        ("title Mine\nwatch idle-term", Some(IDLE_TERM)),
        ("title Mine\nwatch trimming", None),
        ("title a leader without faults stays leader", None),
    ] {
        let scenario = idle_scenario(header);
        let run = restless_run(&scenario, Some(Watch::of(&scenario)));
        assert_eq!(run.played.problem.map(|problem| problem.kind()), problem, "{header}");
    }
}

#[test]
fn a_recording_from_before_a_check_opens_whole() {
    let scenario = idle_scenario("watch idle-term");
    let recorded_and_opened = |watch| {
        let run = restless_run(&scenario, watch);
        let opened = recording::read(&run.recording()).expect("a recording");
        [run.played, opened].map(|played| (played.end, played.problem.is_some()))
    };

    assert_eq!(recorded_and_opened(Some(Watch::of(&scenario))), [(Time::seconds(1), true); 2]);
    assert_eq!(recorded_and_opened(None), [(Time::millis(3500), false); 2]);
}

#[test]
fn a_recording_of_0_2_0_gets_the_check_of_its_title() {
    let scenario = idle_scenario("title a leader without faults stays leader\nwatch idle-term");
    let recorded = restless_run(&scenario, Some(Watch::of(&scenario))).recording();
    let opened = recording::read(&recorded.replace("watch idle-term", "")).expect("a recording");
    assert_eq!(opened.problem.map(|problem| problem.kind()), Some(IDLE_TERM));
}

#[test]
fn a_recording_has_no_hidden_text_and_checks_no_hidden_expectation() {
    let text = "raft 1\nservers 1\nat 500ms note Outdated.\nexpect no leader\n";
    let story = format(&parse(text).expect("a story").scenario.supplied_from(0));
    let changed = story.replace("servers 1", "servers 1\nseed 2") + "at 1500ms note Mine.\n";

    let run = restless_run(&parse(&changed).expect("a story").scenario, None);
    let opened = recording::read(&run.recording()).expect("a recording");
    assert_eq!((opened.end, opened.problem), (Time::millis(1500), None));
    assert_eq!(format(&opened.scenario), "raft 1\nservers 1\nseed 2\nat 500ms\nat 1.5s note Mine.\n");
}
