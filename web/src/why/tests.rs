//! Tests of questions and answers on small runs.

use super::*;
use crate::text::common::steps;
use raft_core::Term;
use raft_sim_engine::world::built_in::BuiltIn;
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_explain::why::{Found, Search, Step};
use raft_sim_scenario::parse;

fn at_time(text: &str, at: u64) -> Playback {
    let mut playback = Playback::new(parse(text).expect("a scenario").scenario);
    while !playback.seek(Time::millis(at)) {}
    playback
}

fn shelf(name: &str, at: u64) -> Playback {
    at_time(crate::state::scenarios::find(name).expect("on the shelf").text, at)
}

fn entry(index: u64, term: u64) -> Position {
    Position { term: Term(term), index: Index(index) }
}

const SCENARIO: &str = "raft 1\nservers 3\nclients 1\nset latency 10ms\nat 0ms timeout S1\nat 100ms write x=1\n";

#[test]
fn each_card_has_the_questions_about_its_subject() {
    let (s2, c1) = (ServerId(2), ClientId(1));
    let playback = at_time(SCENARIO, 5);
    assert_eq!(first_question(Subject::Cluster, playback.world()), Question::NoLeader);
    let playback = at_time(SCENARIO, 115);
    assert_eq!(first_question(Subject::Cluster, playback.world()), Question::Waits(c1, None));
    for (subject, question) in [
        (Subject::Server(ServerId(1)), Question::NotLeader(ServerId(1))),
        (Subject::Server(s2), Question::NotLeader(s2)),
        (Subject::Client(c1), Question::Waits(c1, None)),
        (Subject::Entry(entry(2, 1)), Question::NotCommitted(Index(2))),
    ] {
        assert_eq!(first_question(subject, playback.world()), question);
        let others = Reply::to(question, subject, &playback).others;
        assert!(others.iter().all(|other| Subject::of(*other, playback.world()) == subject), "{others:?}");
    }
    let all = questions(playback.world());
    assert!(all.contains(&Question::NotCommitted(Index(2))) && !all.contains(&Question::NoLeader), "{all:?}");
    assert!(!all.contains(&Question::NotLeader(ServerId(1))), "it leads");
}

#[test]
fn a_question_about_a_committed_entry_asks_which_servers_do_not_know_it() {
    let playback = at_time(SCENARIO, 135);
    let s2 = ServerId(2);
    assert_eq!(about_entry(entry(2, 1), playback.world()), Question::NotKnown(s2, Index(2)));
    let later = at_time(SCENARIO, 400);
    assert_eq!(about_entry(entry(2, 1), later.world()), Question::NotCommitted(Index(2)));
    let reply = Reply::to(Question::NotCommitted(Index(2)), Subject::Entry(entry(2, 1)), &later);
    assert!(!reply.premise_holds);
    assert_eq!(reply.lines[0].text, "Entry 2 is committed.");
    assert_eq!(reply.others[0], Question::NotCommitted(Index(2)), "what was asked can be chosen, too");
}

#[test]
fn the_first_reason_why_a_server_is_the_leader_is_its_election() {
    let reply = Reply::to(Question::NotLeader(ServerId(1)), Subject::Server(ServerId(1)), &at_time(SCENARIO, 400));
    assert!(!reply.premise_holds && reply.lines[0].text.starts_with("S1 becomes the leader"), "{:?}", reply.lines);
}

#[test]
fn a_stuck_leader_is_the_answer_to_why_nobody_leads() {
    for fault in ["pause S1", "isolate S1"] {
        let playback = at_time(&format!("{SCENARIO}at 300ms {fault}\n"), 350);
        let lines = Reply::to(Question::NoLeader, Subject::Cluster, &playback).lines;
        assert!(lines[0].text.starts_with("S1 still leads, but cannot commit"), "{lines:?}");
        assert!(lines.iter().all(|line| line.text != "There is a leader."), "{lines:?}");
    }
}

#[test]
fn an_answer_has_its_moment_and_the_events_of_its_facts() {
    let mut playback = shelf("leader-crash", 585);
    let s3 = ServerId(3);
    let reply = Reply::to(Question::NotLeader(s3), Subject::Server(s3), &playback);
    assert!(reply.premise_holds && reply.is_about_present(&playback));
    assert!(reply.lines.iter().any(|line| line.since.is_some()), "{:?}", reply.lines);
    playback.step(1);
    assert!(!reply.is_about_present(&playback));
    playback.seek_event(reply.events);
    playback.seek(reply.at);
    assert!(reply.is_about_present(&playback));
}

#[test]
fn an_answer_names_its_entry_if_the_logs_differ() {
    let playback = shelf("figure-8", 330);
    let world = playback.world();
    let held = |index| world.servers().iter().filter_map(move |server| server.log().position(index));
    let (index, mut all) = (1..6)
        .map(|n| (Index(n), held(Index(n)).collect::<Vec<_>>()))
        .find(|(_, all)| all.iter().any(|at| *at != all[0]))
        .expect("two entries at one index");
    all.sort();
    all.dedup();
    let question = Question::NotCommitted(index);
    let said: Vec<_> = all.iter().map(|at| Reply::to(question, Subject::Entry(*at), &playback)).collect();
    let notes = said.iter().filter(|reply| reply.lines[0].text.starts_with("Logs differ"));
    assert_eq!(notes.count(), all.len() - 1);
}

#[test]
fn steps_are_instructions_and_a_wait_counts_from_the_previous_one() {
    let playback = shelf("leader-crash", 585);
    let goal = Goal::of(Question::NotLeader(ServerId(2)), playback.world());
    let Found::Way(way) = Search::new(goal, BuiltIn::of(playback.world()).expect("built-in servers")).finish() else {
        panic!("a way")
    };
    let told = steps(&way, playback.world());
    assert_eq!(told.len(), way.len());
    assert_eq!(told[0], "S2's election timer expires.");
    let now = playback.now();
    let waits = [Step::Wait(now + Time::millis(2)), Step::Wait(now + Time::millis(5))];
    let told = steps(&waits, playback.world());
    assert!(told[0].contains("2.0 ms") && told[1].contains("3.0 ms"), "{told:?}");
}

#[test]
fn in_paxos_a_selected_entry_is_not_replaced_by_itself() {
    let playback = at_time(&SCENARIO.replace("servers 3", "protocol multi-paxos\nservers 3"), 300);
    let last = playback.world().server(ServerId(1)).expect("a server").log().last();
    assert_eq!(other_entry(Question::NotCommitted(last.index), last, playback.world()), None);
}

#[test]
fn a_question_about_an_index_of_paxos_opens_no_entry_of_term_0() {
    let question = Question::NotCommitted(Index(2));
    assert_eq!(card_of(question, at_time(SCENARIO, 115).world()), Subject::Entry(entry(2, 1)));
    let paxos = SCENARIO.replace("servers", "protocol multi-paxos\nservers");
    assert_eq!(card_of(question, at_time(&paxos, 115).world()), Subject::Cluster);
}
