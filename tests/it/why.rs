//! Why something is not so: the answers name the right facts, and what it would take does it. `judge.rs` compares each
//! sentence with the world.

use raft_core::{Index, RoleName, ServerId, Time};
use raft_sim::explain::narration;
use raft_sim::explain::why::{ASKED, Answer, Cone, Fact, Found, Goal, Question, Search, Step, ask};
use raft_sim::scenario::{Action, parse};
use raft_sim::text::Text;
use raft_sim::timeline::Timeline;
use raft_sim::world::World;
use raft_sim::world::built_in::BuiltIn;
use raft_sim::world::kv_store::ClientId;
use raft_sim::world::node_host::Server;
use raft_sim::world::rng::{Purpose, Random};

use crate::chaos;

/// All that can be asked of a world, about the end of its logs.
pub fn questions(world: &World) -> Vec<Question> {
    let last = world.servers().iter().map(|server| server.log().last_index().0).max().unwrap_or(0);
    let mut all = vec![Question::NoLeader];
    for server in world.servers() {
        all.push(Question::NotLeader(server.id));
        all.push(Question::NotKnown(server.id, Index(last.max(1))));
    }
    all.extend((last.saturating_sub(2).max(1)..=last + 1).map(|index| Question::NotCommitted(Index(index))));
    for client in world.clients() {
        all.push(Question::Waits(client.id, None));
        all.extend([1, 2, 9].map(|serial| Question::Waits(client.id, Some(serial))));
    }
    all
}

/// Random moments of random runs.
fn moments(seeds: u64, each: u64, mut look: impl FnMut(u64, &mut Timeline)) {
    let random = Random::new(7);
    for seed in 0..seeds {
        let mut timeline = Timeline::new(chaos::scenario(seed));
        let mut times: Vec<u64> =
            (0..each).map(|n| random.roll(Purpose::Schedule, [seed, n], Time::ZERO, 0) % 20_000_000).collect();
        times.sort_unstable();
        for at in times {
            timeline.seek(Time(at));
            look(seed, &mut timeline);
        }
    }
}

/// A leader commits an entry, answers the client and crashes before any other server learns of it.
#[test]
fn an_entry_stays_committed_when_only_a_crashed_leader_knew_it() {
    let text = "servers 3\nat 0ms timeout S1\nwhen leader write x=1\nwhen C1 got ok crash S1\n";
    let mut timeline = Timeline::new(parse(&format!("raft 1\n{text}")).expect("a scenario").scenario);
    while !timeline.run().is_over() && timeline.step() {}
    let (world, question) = (timeline.run().world(), Question::NotCommitted(Index(2)));
    let answer = Answer::to(question, world, timeline.records());
    assert!(!answer.so, "it is committed");
    let facts: Vec<&Fact> = answer.reasons.iter().map(|reason| &reason.fact).collect();
    assert!(
        matches!(facts[..], [Fact::Decided { .. }, Fact::Down(ServerId(1)), Fact::CommitForgotten { index: Index(2) }]),
        "{facts:?}"
    );
    assert!(Goal::of(question, world).is_reached(world));
    // Another server does not know it, and a way to that is found.
    assert!(Answer::to(Question::NotKnown(ServerId(2), Index(2)), world, timeline.records()).so);
}

/// Does a way as the page does.
fn walk(timeline: &mut Timeline, way: &[Step]) {
    if way.first().is_some_and(Step::is_wait) {
        timeline.act(Action::Note("what it takes".into())).expect("a note can always be made");
    }
    for step in way {
        match step {
            Step::Do(action) => timeline.act(action.clone()).expect("it can be done"),
            Step::Wait(until) => timeline.seek(*until),
        }
    }
    timeline.seek(timeline.now());
}

#[test]
#[ignore = "long: a search for each question"]
fn what_it_would_take_does_it() {
    let (mut ways, mut none) = (0, 0);
    moments(30, 2, |seed, timeline| {
        let world = timeline.run().world().clone();
        for question in questions(&world).into_iter().step_by(5) {
            let goal = Goal::of(question, &world);
            let mut search = Search::new(goal.clone(), BuiltIn::of(&world).unwrap());
            match search.advance(600).clone() {
                Found::Way(way) => {
                    ways += 1;
                    let mut future = timeline.clone();
                    walk(&mut future, &way);
                    let now = future.now();
                    assert!(
                        goal.is_reached(future.run().world()),
                        "seed {seed} at {}: {question} {way:?} {now}",
                        world.now()
                    );
                }
                Found::None { .. } | Found::NoRepair | Found::NotYet => none += 1,
            }
        }
    });
    assert!(ways > 100 && ways > none, "{ways} found, {none} not");
}

#[test]
fn what_would_make_a_wrong_answer_right_makes_it_right() {
    let text = "raft 1\nservers 5\nset network manual\nat 0ms timeout S1\n  settle\n  partition S1 S2 | S3 S4 S5\n";
    for (predicate, most) in [
        ("S2 is leader", 8),
        ("S4 is leader and S1 is follower", 8),
        ("S3 vote = S5 or S4 vote = S5", 4),
        ("S2 term = 3", 2),
        ("commit >= 1 on S1", 8),
        ("quiet", 16),
    ] {
        let mut timeline = at(text, 1);
        let step = parse(&format!("raft 1\nservers 5\nwhen {predicate} note x\n")).expect(predicate).scenario;
        let raft_sim::scenario::Trigger::When { predicate: wanted, .. } = &step.steps[0].trigger else { panic!() };
        let goal = Goal::Holds(Box::new(wanted.clone()));
        let Found::Way(way) = Search::new(goal.clone(), BuiltIn::of(timeline.run().world()).unwrap()).finish() else {
            panic!("{predicate}")
        };
        assert!(way.len() <= most, "{predicate}: {way:?}");
        walk(&mut timeline, &way);
        assert!(goal.is_reached(timeline.run().world()), "{predicate}: {way:?}");
    }
}

fn at(text: &str, time: u64) -> Timeline {
    let mut timeline = Timeline::new(parse(text).expect("a scenario").scenario);
    timeline.seek(Time::millis(time));
    timeline
}

fn told(timeline: &Timeline, question: &str) -> Vec<String> {
    let world = timeline.run().world();
    let question = ask(question, world).expect("a question");
    let answer = Answer::to(question, world, timeline.records());
    let said = answer.reasons.iter().map(|reason| {
        let (text, section) = narration::why::fact(&reason.fact);
        section.map_or(text.to_string(), |section| format!("{text} · {section}"))
    });
    said.collect()
}

const MANUAL: &str = "raft 1\nservers 3\nset network manual\nat 0ms\n  timeout S1\n  settle\n  write x=1\n  deliver S1->S2 append\n  deliver S2->S1 append-reply\n";

/// Returns the lines of an answer as a reader sees them.
fn shown(steps: &str, time: u64, question: &str) -> Vec<String> {
    let timeline = at(&format!("raft 1\nset latency 10ms\nat 0ms timeout S1\n{steps}\n"), time);
    let world = timeline.run().world();
    let answer = Answer::to(ask(question, world).unwrap(), world, timeline.records());
    narration::answer::lines(&answer).iter().map(|line| line.text.to_string()).collect()
}

#[test]
fn the_decisive_reason_comes_first() {
    let write = "at 100ms write x=1 to S1";
    let three_down = "at 100ms crash S1\nat 100ms crash S2\nat 100ms crash S3";
    let apart = "at 100ms crash S1\nat 100ms partition S2 S3 | S4 S5";
    for (steps, time, question, first) in [
        ("", 5, "why is S1 not leader", "S1 has too few votes."),
        ("", 5, "why is nobody leader", "No candidate has enough votes yet."),
        ("", 50, "why is S2 not leader", "S1 is the leader of term 1."),
        ("", 50, "why is S1 not leader", "S1 becomes the leader of term 1"),
        (three_down, 110, "why is nobody leader", "Too few voters are running."),
        (three_down, 110, "why is S2 not leader", "S2 is down."),
        (apart, 110, "why is nobody leader", "No server is connected to a majority."),
        (write, 105, "why does C1 wait", "C1's request to S1 arrives in 5 ms."),
        (write, 115, "why does C1 wait", "Too few voters are known to store entry 2."),
        (write, 135, "why does S2 not know that entry 2 is committed", "S1 sends S2 the commit index"),
        (write, 300, "why is entry 2 not committed", "Entry 2 is committed."),
    ] {
        let lines = shown(steps, time, question);
        assert!(lines[0].starts_with(first), "{question} at {time} ms: {lines:?}");
    }
}

#[test]
fn similar_facts_share_a_line() {
    let under_load = "at 100ms set replication pipelined\nat 100ms set window 64\nat 100ms set load 1000/s";
    assert_eq!(
        shown(under_load, 200, "why is entry 90 not committed"),
        [
            "Too few voters are known to store entry 90.",
            "Voters that are known to store entry 90: 1 of 5 (S1). A majority is 3.",
            "S1 knows that the logs of S2, S3, S4 and S5 match up to entry 81.",
            "40 AppendEntries replies from S2, S3, S4 and S5 to S1 arrive within 10 ms.",
            "40 AppendEntries requests from S1 to S2, S3, S4 and S5 arrive within 10 ms.",
        ]
    );
    let cut_off = shown("at 50ms isolate S2\nat 100ms write x=1 to S1", 150, "why is S2 not leader");
    assert_eq!(cut_off[0], "Too few voters would accept S2's log.");
    assert!(cut_off.contains(&"S2 is cut off from S1, S3, S4 and S5.".into()), "{cut_off:?}");
    let refusals = "S1, S3, S4 and S5 would reject S2's vote request: their logs are more up-to-date.";
    assert!(cut_off.contains(&refusals.into()), "{cut_off:?}");
}

#[test]
fn joining_leaves_out_no_server() {
    moments(effort::runs(200), 5, |seed, timeline| {
        let world = timeline.run().world();
        for question in questions(world) {
            let answer = Answer::to(question, world, timeline.records());
            let lines = Text::sentences(narration::answer::lines(&answer).into_iter().map(|line| line.text));
            let facts = Text::sentences(answer.reasons.iter().map(|reason| narration::why::fact(&reason.fact).0));
            for name in world.ids().map(|id| id.to_string()).filter(|name| facts.contains(name)) {
                assert!(lines.contains(&name), "seed {seed}: {name} in {facts}, but not in {lines}");
            }
        }
    });
}

#[test]
fn a_refusal_is_told_with_the_two_values_and_the_section() {
    let story = [MANUAL, "at 10ms\n  crash S1\n  timeout S3\n  deliver S3->S2 vote\n"].concat();
    let told = told(&at(&story, 10), "Why is S3 not leader?");
    assert!(
        told.iter().any(|line| {
            line == "S2 rejected S3's vote request: S2's log (last entry 2@1) is more up-to-date than the log that the candidate reports (last entry 1@1). · §5.4.1"
        }),
        "{told:#?}"
    );
}

#[test]
fn an_entry_of_an_older_term_is_not_counted() {
    let text = std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../core/library/scenarios/figure-8.raft"))
        .expect("a shipped scenario");
    let mut timeline = Timeline::new(parse(&text).expect("a scenario").scenario);
    let mut seen = false;
    while timeline.step() && !seen && timeline.now() < Time::seconds(3) {
        let world = timeline.run().world();
        let answer = Answer::to(Question::NotCommitted(Index(2)), world, timeline.records());
        seen = answer.reasons.iter().any(|reason| matches!(reason.fact, Fact::OldTerm { .. }));
    }
    assert!(seen, "Figure 8 is about it (§5.4.2)");
}

#[test]
fn joint_consensus_is_counted_in_both_configurations() {
    let text =
        std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../core/library/scenarios/joint-consensus.raft"))
            .expect("a shipped scenario");
    let mut timeline = Timeline::new(parse(&text).expect("a scenario").scenario);
    let is_joint =
        |server: &Server| server.view().is_some_and(|view| view.role == RoleName::Leader && view.members.is_joint());
    while timeline.step() {
        let world = timeline.run().world();
        let Some(leader) = world.servers().iter().find(|server| is_joint(server)) else { continue };
        let next = leader.view().expect("it leads").members_index;
        if leader.commit() >= next {
            continue;
        }
        let answer = Answer::to(Question::NotCommitted(next), world, timeline.records());
        let counts = answer.reasons.iter().filter(|reason| matches!(reason.fact, Fact::Count { .. })).count();
        assert_eq!(counts, 2, "{answer:?}");
        return;
    }
    panic!("the scenario goes through joint consensus");
}

#[test]
fn the_shortest_way_to_lead_is_a_timeout_and_a_vote() {
    let timeline = at("raft 1\nservers 3\nset network manual\n", 0);
    let Found::Way(way) = Search::new(Goal::Leads(ServerId(2)), BuiltIn::of(timeline.run().world()).unwrap()).finish()
    else {
        panic!("there is a way")
    };
    let words: Vec<Text> = way.iter().map(|step| narration::why::step(timeline.run().world(), step)).collect();
    assert_eq!(words.len(), 3, "{words:?}");
    assert_eq!(words[0], "S2's election timer expires.");
    assert!(words[1].starts_with("S2's vote request arrives at S"), "{words:?}");
    assert!(words[2].ends_with("vote reply arrives at S2."), "{words:?}");
}

#[test]
fn an_election_of_nine_is_found_within_the_bound() {
    let timeline = at("raft 1\nservers 9\nset network manual\n", 0);
    let found = Search::new(Goal::Leads(ServerId(9)), BuiltIn::of(timeline.run().world()).unwrap()).finish();
    assert!(matches!(&found, Found::Way(way) if way.len() == 9), "{found:?}");
}

#[test]
fn where_a_majority_is_gone_for_good_there_is_a_way_by_restarts() {
    let story = [MANUAL, "at 10ms\n  crash S1\n  crash S2\n"].concat();
    let timeline = at(&story, 10);
    let told = told(&timeline, "why is nobody leader");
    assert!(told.iter().any(|line| line.contains("Voters that are up: 1 of 3 (S3). A majority is 2.")), "{told:#?}");
    let Found::Way(way) = Search::new(Goal::SomeLeader, BuiltIn::of(timeline.run().world()).unwrap()).finish() else {
        panic!("a way")
    };
    assert!(way.iter().any(|step| matches!(step, Step::Do(Action::Restart(_)))), "{way:?}");
}

#[test]
fn a_configuration_that_only_crashed_servers_have_counts_if_it_is_committed() {
    let crashes = "at 600ms crash S1\ncrash S2\ncrash S4";
    for (steps, count) in [
        (format!("at 100ms add S4\n{crashes}\ncrash S3"), "0 of 4 (none). A majority is 3."),
        (format!("at 90ms isolate S3\nat 100ms add S4\n{crashes}"), "1 of 4 (S3). A majority is 3."),
        (
            format!(
                "at 100ms add S4\nat 500ms snapshot S1\nsnapshot S2\nsnapshot S3\nsnapshot S4\n{crashes}\ncrash S3"
            ),
            "0 of 4 (none). A majority is 3.",
        ),
        ("at 90ms isolate S1\nat 100ms remove S2\nat 110ms crash S1\ncrash S2".into(), "1 of 3 (S3). A majority is 2."),
    ] {
        let timeline = at(&format!("raft 1\nservers 3\nat 0ms timeout S1\n{steps}\n"), 700);
        let told = told(&timeline, "why is nobody leader");
        assert!(told.iter().any(|line| line.contains(count)), "{steps}: {told:#?}");
    }
}

#[test]
fn different_entries_of_multi_paxos_are_no_copies_of_each_other() {
    let story = "raft 1\nprotocol multi-paxos\nservers 3\nclients 2\nset network manual\nset no-op off\n\
                 at 0ms timeout S1\nsettle\nwrite x=1 to S1 by C1\ndrop all\ncrash S1\n\
                 timeout S3\nsettle S2 S3\nwrite x=2 to S3 by C2\ndrop all\ncrash S3\n";
    let told = told(&at(story, 0), "why is entry 1 not committed?");
    assert!(told.iter().any(|line| line.contains("known to store entry 1: 1 of 3 (S3).")), "{told:#?}");
}

#[test]
fn a_client_waits_for_its_entry_and_that_for_copies() {
    let story = "raft 1\nservers 3\nset network manual\nat 0ms\n  timeout S1\n  settle\n  write x=1\n";
    let timeline = at(story, 0);
    let told = told(&timeline, "why does C1 #1 wait?");
    assert!(told.iter().any(|line| line.starts_with("S1 can answer only after it has applied entry 2")), "{told:#?}");
    assert!(
        told.iter()
            .any(|line| line.contains("Voters that are known to store entry 2: 1 of 3 (S1). A majority is 2. · §5.3")),
        "{told:#?}"
    );
    let way = Search::new(Goal::Answered(ClientId(1), Some(1)), BuiltIn::of(timeline.run().world()).unwrap()).finish();
    assert!(matches!(&way, Found::Way(way) if way.len() == 2), "{way:?}");
}

/// S1 leads term 1, is cut off, and appends the write of C1 at index 2. S2 is a candidate in term 2.
const CUT_OFF: &str = "raft 1\nservers 3\nclients 2\nset network manual\nat 0ms\ntimeout S1\nsettle\nisolate S1\n\
                       write x=1 to S1\ntimeout S2\n";

#[test]
fn an_entry_is_not_mistaken_for_another_one_at_its_index() {
    #[track_caller]
    fn check(steps: &str, question: &str, says: &[&str], never: &str) {
        let told = told(&at(&format!("{CUT_OFF}{steps}\n"), 0), question).join("\n");
        assert!(says.iter().all(|part| told.contains(part)) && !told.contains(never), "{told}");
    }
    let (waits, knows) = ("why does C1 #1 wait?", "knows that the entry is committed");
    let replaced = "S1's entry 2@1 is not committed: entry 2@2 is committed at this index and replaces it.";
    let (alone, cut) = ("store entry 2: 1 of 3 (S1).", "The link from S1 to S2 is cut.");
    // The others commit the empty entry of term 2.
    check("settle", waits, &[replaced, "S2 is the leader of term 2.", alone, cut], knows);
    check("settle\ncrash S2\ncrash S3", waits, &[replaced, alone], "that entry 2 is committed");
    check("settle", "why is entry 2 not committed?", &[knows, replaced], "S3's entry");
    check("settle\ncrash S2", "why does S1 not know that entry 2 is committed?", &[replaced], "S3's entry");
    // A later entry of S1 is lost with the first one.
    check("write y=1 to S1 by C2\nsettle", "why does C2 #1 wait?", &[replaced, "store entry 3: 1 of 3 (S1)."], knows);
    // Nothing is committed at the index yet.
    let elected = "deliver S2->S3 vote\ndeliver S3->S2 vote-reply";
    check(elected, waits, &["S2 is the leader of term 2.", alone, cut], "(S2)");
    let leaderless = format!("{elected}\ncrash S1\ncrash S2");
    check(&leaderless, "why is entry 2 not committed?", &["store entry 2: 1 of 3 (S2)."], "2 of 3");
}

/// In Multi-Paxos, a new leader gives its own term to the commands of earlier leaders.
#[test]
fn a_command_with_a_new_term_is_not_replaced_in_paxos() {
    let start = "raft 1\nprotocol multi-paxos\nservers 3\nclients 2\nset network manual\nat 0ms\ntimeout S1\n\
                 settle\nwrite x=1 to S1\n";
    for (copy, is_replaced) in [("deliver S1->S2 append\n", false), ("", true)] {
        let text = format!("{start}{copy}isolate S1\ntimeout S2\nsettle\nwrite y=1 to S2 by C2\nsettle\n");
        let told = told(&at(&text, 0), "why does C1 #1 wait?").join("\n");
        assert_eq!(told.contains("replaces it"), is_replaced, "{told}");
        assert_eq!(told.contains("knows that the entry is committed"), !is_replaced, "{told}");
    }
}

#[test]
fn what_a_request_waited_for_is_told_when_it_has_ended() {
    let story = "raft 1\nservers 3\nset reads index\nat 0ms timeout S1\nat 100ms write x=1\nat 200ms read x\n";
    let timeline = at(story, 400);
    let write = told(&timeline, "why does C1 #1 wait?");
    let read = told(&timeline, "why does C1 #2 wait?");
    for (told, steps) in [
        (
            &write,
            ["C1 sends x=1 to S1.", "S1 appends the command as entry 2@1.", "S1 commits up to entry 2"].as_slice(),
        ),
        (
            &read,
            &[
                "C1 sends \"read x\" to S1.",
                "Then it answers the read with a state that includes entry 2",
                "a majority answered",
            ],
        ),
    ] {
        assert!(told[0].contains("ended after"), "{told:#?}");
        let mut rest = told.iter();
        for step in steps {
            assert!(rest.any(|line| line.contains(step)), "{step}, in this order: {told:#?}");
        }
    }
}

#[test]
fn every_form_of_a_question_is_read_and_said_alike() {
    let timeline = at(MANUAL, 0);
    let world = timeline.run().world();
    for form in ASKED {
        let question = ask(form, world).expect("a form that the help names");
        assert_eq!(ask(&question.to_string(), world), Ok(question));
        assert_eq!(question.to_string().to_lowercase(), form.to_lowercase());
    }
    let refused = |text: &str| ask(text, world).expect_err(text).to_string();
    assert_eq!(refused("why is S9 not leader"), "there is no server S9");
    assert_eq!(refused("why does C9 wait"), "there is no client C9");
    assert_eq!(refused("why is entry 0 not committed"), "the first entry is entry 1");
    assert!(refused("why is the sky blue").starts_with("unknown question `why is the sky blue`"));
}

#[test]
fn the_past_of_an_election_holds_its_votes_and_the_future_its_appends() {
    let timeline = at("raft 1\nservers 3\nset latency 10ms\nat 0ms timeout S1\n", 45);
    let records = timeline.records();
    let of = |word: &str| {
        let told = records.iter().find(|record| narration::line(record).text.contains(word)).expect("it happened");
        told.event
    };
    let cone = Cone::of(of("S1 becomes the leader"), records);
    assert!(cone.past.contains(&of("S1 starts an election")));
    assert!(cone.future.contains(&of("S2 stores")), "{cone:?}");
    assert!(!cone.past.is_empty() && cone.past.iter().all(|event| *event <= of("S1 becomes the leader")));
    assert!(!cone.messages.is_empty());
}

#[test]
fn a_leader_that_crashed_and_is_up_again_is_told_that_it_crashed() {
    let text = "raft 1\nservers 3\nat 0ms timeout S1\nwhen S1 is leader\nafter 50ms crash S1\nwhen leader\nafter 50ms restart S1\n";
    let reasons = told(&at(text, 1_500), "why is S1 not leader?");
    assert_eq!(reasons[0], "S1 was the leader of term 1 until it crashed. · §5.2", "{reasons:?}");
    let text = "raft 1\nservers 3\nat 0ms timeout S1\nwhen S1 is leader\nafter 50ms timeout S2\nafter 100ms crash S1\nafter 9ms restart S1\n";
    let reasons = told(&at(text, 1_500), "why is S1 not leader?");
    assert!(!reasons.iter().any(|reason| reason.contains("until it crashed")), "it had stepped down: {reasons:?}");
}

#[test]
fn servers_that_leave_or_never_lead_have_their_own_reasons() {
    let start = "at 0ms timeout S1\nwhen commit >= 1 on all";
    let leaving = format!("{start} cut S1->S3\nremove S2\nwhen S2 last = 2@1 crash S1\nafter 1s timeout S2");
    let witnesses = format!("set never-leads on on S2\nset never-leads on on S3\n{start} crash S1");
    for (steps, question, reason) in [
        (&leaving, Question::NotLeader(ServerId(2)), "S1 is down."),
        (&leaving, Question::NoLeader, "S2 is a candidate"),
        (&witnesses, Question::NoLeader, "S3 starts no election"),
    ] {
        let mut timeline = Timeline::new(parse(&format!("raft 1\nservers 3\n{steps}\n")).expect("a scenario").scenario);
        while !timeline.run().is_over() && timeline.step() {}
        let answer = Answer::to(question, timeline.run().world(), timeline.records());
        let said = Text::sentences(answer.reasons.iter().map(|reason| narration::why::fact(&reason.fact).0));
        assert!(said.contains(reason), "{question}: {said}");
    }
}

#[test]
fn a_session_that_repeats_its_answer_to_an_earlier_retry_raises_no_alarm() {
    // The first read bypasses the log, so the session has only the answer to the first retry.
    let text = "raft 1\nclients 2\nset reads index\nat 0ms timeout S1\nat 300ms read k\nat 600ms write k=a by C2\n\
                set reads log\nat 900ms retry C1\nat 1200ms write k=b by C2\nat 1500ms retry C1\n\
                at 2s expect C1 got a\nexpect linearizable\n";
    let mut timeline = Timeline::new(parse(text).unwrap().scenario);
    timeline.seek(Time::seconds(3));
    assert!(timeline.run().is_over());
    assert_eq!(timeline.run().failures(), []);
}

#[test]
fn a_stale_read_that_equals_the_answer_to_an_earlier_retry_raises_an_alarm() {
    // Local reads have no session, so the second retry gets `a` only because S1 has missed the write of `b`.
    let text = "raft 1\nservers 3\nclients 2\nset reads local\nat 0ms timeout S1\nat 300ms read k from S1\n\
                at 600ms write k=a by C2\nat 900ms retry C1\nat 1s isolate S1\nat 1500ms write k=b by C2\n\
                at 4s expect C2 got ok\nretry C1\nat 5s expect C1 got a\nexpect not linearizable\n";
    let mut timeline = Timeline::new(parse(text).unwrap().scenario);
    timeline.seek(Time::seconds(6));
    assert!(timeline.run().is_over());
    assert_eq!(timeline.run().failures(), []);
}
