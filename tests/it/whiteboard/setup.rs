//! Drawn starts, and the stops of stories.

use std::sync::Arc;

use raft_core::{Index, Term};
use raft_sim::explore::Chance;
use raft_sim::possible_logs::{LogTable, PastedQuestion};
use raft_sim::scenario::{Scenario, format, parse};
use raft_sim::world::run::Run;
use raft_sim_classroom::whiteboard::{Setup, SetupRole, Strip, TEMPLATES};

fn empty() -> Scenario {
    Setup::template("").expect("the empty board").1
}

fn drawn(table: &str) -> Setup {
    Setup::of_table(&LogTable::read([table]).expect("a table"))
}

fn refusal(table: &str) -> String {
    drawn(table).applied_to(&empty()).expect_err("no run has this start").to_string()
}

#[test]
fn a_pasted_table_keeps_its_writes_and_names_its_other_commands() {
    let question = PastedQuestion::read(&["index 3 4 5\nA: 1:x=1 (2, y ← 2) 2:put\nB: 1 2"]).expect("a table");
    let mut setup = Setup::of_table(&question.table);
    assert_eq!(setup.add_writes_of(&question), ["put"]);

    let writes = |row: usize| {
        Vec::from_iter(setup.rows[row].log.iter().filter_map(|(_, write)| Some(write.as_ref()?.to_string())))
    };
    assert_eq!([writes(0), writes(1)], [["x=1", "y=2"]; 2]);
    assert!(setup.rows[0].log[2].1.is_some(), "the first printed entry has index 3");
}

#[track_caller]
fn check_is_reached(setup: &Setup, scenario: &Scenario) {
    let (run, _) = Run::played(scenario.clone(), Setup::steps_in(scenario));
    let text = format(scenario);
    assert!(run.failures().is_empty() && run.world().flights().is_empty(), "{text}");
    for (row, server) in setup.rows.iter().zip(run.world().servers()) {
        let terms: Vec<Term> = server.log().iter().map(|entry| entry.term).collect();
        assert_eq!(terms, row.log.iter().map(|(term, _)| *term).collect::<Vec<_>>(), "{text}");
        assert_eq!((server.term(), server.leads()), (setup.term_of(row), row.role == SetupRole::Leader), "{text}");
        assert_eq!(server.is_up(), row.role != SetupRole::Down, "{text}");
        assert!(row.commit.is_none_or(|typed| typed == server.commit() || !server.is_up()), "{text}");
    }
}

#[test]
fn each_template_starts_as_the_paper_draws_it() {
    for (name, ..) in TEMPLATES {
        let (setup, scenario) = Setup::template(name).expect("a template");
        check_is_reached(&setup, &scenario);
        assert!(setup.table().answer().is_ok(), "{name}");
    }
    let (figure_7, _) = Setup::template("figure-7").expect("a template");
    assert_eq!(figure_7.leader().map(|row| (figure_7.term_of(row), row.log.len())), Some((Term(8), 10)));
}

#[test]
fn a_random_start_is_reached_exactly_or_refused_and_reads_back_from_its_scenario() {
    let mut with_leader = 0;
    for seed in 0..effort::runs(400) {
        let (chance, mut setup) = (&mut Chance::new(seed), drawn("S1: none; S2: none; S3: none; S4: none; S5: none"));
        let longest: Vec<u64> = (1..=6).scan(1, |term, _| Some(*term).inspect(|_| *term += chance.below(2))).collect();
        for row in 0..5 {
            let count = if row == 0 { longest.len() } else { chance.below(7) as usize };
            for (term, index) in longest[..count].iter().zip(1..) {
                let term = if index == count && chance.below(6) == 0 { term + 1 } else { *term };
                setup.set_entry(row, index, term).expect("a small log");
            }
            setup.rows[row].term = (chance.below(4) == 0).then(|| Term(2 + chance.below(5)));
            setup.rows[row].commit = (chance.below(4) == 0).then(|| Index(chance.below(count as u64 + 1)));
        }
        setup.set_role(1 + chance.below(4) as usize, SetupRole::Down);
        setup.set_role(
            chance.below(2) as usize,
            *chance.pick(&[SetupRole::Leader, SetupRole::Leader, SetupRole::Follower]),
        );
        let Ok(scenario) = setup.applied_to(&empty()) else { continue };
        check_is_reached(&setup, &scenario);
        let read = Setup::of_scenario(&scenario).expect("it was drawn");
        check_is_reached(
            &setup,
            &read.applied_to(&empty()).unwrap_or_else(|why| panic!("{why}\n{}", format(&scenario))),
        );
        with_leader += usize::from(setup.leader().is_some());
    }
    if effort::is_thorough() {
        assert!(with_leader > 30, "{with_leader}");
    }
}

#[test]
fn a_leader_that_nobody_could_elect_is_refused_with_the_reason() {
    assert_eq!(
        refusal("S1: 1 term 3 leader; S2: 1 2; S3: 1 2"),
        "S1 cannot be the leader of term 3. Votes: 1. Needed: 2. The log of S2 is more up to date. \
         The log of S3 is more up to date."
    );
    assert!(refusal("S1: 1 term 2 leader; S2: 1 term 5; S3: 1 term 5").ends_with("S2 is in term 5. S3 is in term 5."));
    let reachable = refusal("S1: 1 1 term 1 leader; S2: 1 2; S3: 1 2");
    assert!(reachable.starts_with("The whiteboard cannot start with S1 as the old leader of term 1."), "{reachable}");
    let mut setup = drawn("S1: 1 2; S2: 1");
    setup.rows[0].term = Some(Term(1));
    let refused = setup.applied_to(&empty()).map_err(|why| why.to_string());
    assert_eq!(refused.err().as_deref(), Some("S1 cannot be in term 1: it has an entry of term 2."));
}

#[test]
fn another_start_keeps_all_captions_and_names_the_first_impossible_move() {
    let moves = "at 0ms stop One.\nat 0ms heartbeat S1\nat 0ms deliver S1->S2\nat 0ms stop Two.\n";
    let start = drawn("S1: 1 leader; S2: 1; S3: 1").applied_to(&empty()).expect("a start");
    let story = parse(&(format(&start) + moves)).expect("a story").scenario;
    let board = Strip::of(&Arc::new(story.clone()));
    assert!(board.impossible.is_none() && board.stops.iter().all(|stop| stop.event.is_some()));

    let board = Strip::of(&Arc::new(drawn("S1: 1; S2: 1; S3: 1").applied_to(&story).expect("a start")));
    let stops: Vec<_> = board.stops.iter().map(|stop| (stop.caption.as_str(), stop.event.is_some())).collect();
    assert_eq!(stops, [("One.", true), ("Two.", false)]);
    let (_, says) = board.impossible.expect("S1 does not lead");
    assert!(says.to_string().starts_with("The move “Heartbeat: S1” is impossible now"), "{says}");
}

#[test]
fn a_typed_term_of_a_follower_changes_no_other_term() {
    let mut setup = drawn("S1: 1 2 2\nS2: 1 2 2\nS3: 1");
    setup.set_role(0, SetupRole::Leader);
    setup.set_term(2, Some(Term(5)));
    assert_eq!(setup.rows.iter().map(|row| setup.term_of(row).0).collect::<Vec<_>>(), [2, 2, 5]);
    assert_eq!(setup.advice(), None);
    check_is_reached(&setup, &setup.applied_to(&empty()).unwrap());
}

#[test]
fn the_board_tells_how_to_get_a_log_repair_and_which_terms_follow() {
    let mut setup = drawn("S1: 4 5 5\nS2: 4 6 6 6\nS3: 4 6 6 6");
    setup.set_role(1, SetupRole::Leader);
    assert!(setup.advice().unwrap().as_str().ends_with("log repair, give S2 term 7."));
    setup.set_term(1, Some(Term(7)));
    assert!(setup.advice().unwrap().as_str().contains("S3 in term 7."));
    check_is_reached(&setup, &setup.applied_to(&empty()).unwrap());
}

#[test]
fn a_follower_can_have_entries_beyond_its_commit_index() {
    for (table, commits) in [
        ("S1: 1 1 1 leader; S2: 1 1 1; S3: 1 1 1", [None, Some(1), None]),
        ("S1: 1 1 1 leader; S2: 1 1 1; S3: 1 1 1", [Some(3), Some(0), Some(2)]),
        ("S1: 1 1 2 2 leader; S2: 1 1 2 2; S3: 1 1 2", [Some(4), Some(1), None]),
    ] {
        let mut setup = drawn(table);
        for (row, commit) in setup.rows.iter_mut().zip(commits) {
            row.commit = commit.map(Index);
        }
        let scenario = setup.applied_to(&empty()).unwrap_or_else(|why| panic!("{table}, {commits:?}: {why}"));
        check_is_reached(&setup, &scenario);

        let read = Setup::of_scenario(&scenario).expect("it was drawn");
        check_is_reached(&setup, &read.applied_to(&empty()).expect("the same start"));
    }
}

#[test]
fn the_typed_term_of_a_leader_reads_back_as_the_leaders() {
    let setup = drawn("S1: 1 1 term 3 leader; S2: 1; S3: 1 1");
    let read = Setup::of_scenario(&setup.applied_to(&empty()).unwrap()).unwrap();
    assert_eq!(read.rows.iter().map(|row| row.term).collect::<Vec<_>>(), [Some(Term(3)), None, None]);
}
