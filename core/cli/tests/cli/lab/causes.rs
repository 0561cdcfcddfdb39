//! Common mistakes that the end of a scenario hides, or whose failure points away from them.

use raft_sim_suite::stages::STAGES;

use super::{BALLOT, Desk, HEIR, answer, check, place_in};

const APPLIES: &str = "at 300ms write x=1\nexpect S3 x = 1 within 1s";

/// Returns a fixed scenario of the stages, for [`Desk::replay`].
fn fixed(title: &str) -> String {
    let scenario = STAGES.iter().flat_map(|stage| stage.scenarios()).find(|scenario| scenario.title == title);
    raft_sim::scenario::format(&scenario.expect("a fixed scenario"))
}

/// Returns the start of the summary's line for a problem at a marked line of the heir.
fn problem_at(mark: &str) -> String {
    format!(". {} in ", place_in(HEIR, mark))
}

#[test]
#[ignore = "needs Go"]
fn the_term_stays_unchanged_without_faults() {
    let desk = Desk::with("idle term", HEIR);
    let idle = fixed("a leader without faults stays leader");
    check(&desk.replay("", &idle), 0, &["1 passed"]);
    let problem = "S2 starts term 2, although nothing has failed. It got Read from the leader S1";
    check(&desk.replay("restless", &idle), 1, &[problem, &problem_at("Read")]);
    // The page keeps the title when a student adds a fault.
    check(&desk.replay("", &format!("{idle}\nafter 1ms crash S1\nwhen S2 is leader within 2s")), 0, &["1 passed"]);
}

#[test]
#[ignore = "needs Go"]
fn a_snapshot_keeps_the_term_of_its_last_entry() {
    // One copy is no majority of five, so this heir waits for the slower ones.
    let raft =
        HEIR.replace("switch end :=", "r.mu.Unlock(); time.Sleep(30 * time.Millisecond); r.mu.Lock(); switch end :=");
    let desk = Desk::with("snapshot term", &raft);
    let scenario = fixed("a snapshot keeps the term of its last entry");
    check(&desk.replay("", &scenario), 0, &["1 passed"]);
    let problem = "S2 sends Read with LastTerm 2 for index 2, but this entry was applied in term 1";
    check(&desk.replay("redates", &scenario), 1, &[problem, &problem_at("Snapshot")]);
}

#[test]
#[ignore = "needs Go"]
fn failures_at_different_lines_are_different_problems() {
    // The heir commits with two copies, and always truncates.
    let desk = Desk::with("two problems", HEIR);
    let run = answer(&mut desk.test(&["--stage", "failures", "--seeds", "1..2"]));
    check(&run, 1, &[&problem_at("commits"), &problem_at("forgets")]);
}

#[test]
#[ignore = "needs Go"]
fn the_logs_are_seen_beside_a_commit_length_and_until_a_save_lacks_the_snapshot() {
    let desk = Desk::with("seen logs", &HEIR.replace("commit", "commitLength"));
    let steps = "set snapshot-every 2\nat 300ms write x=1\nwhen S3 log = 1 within 1s write x=2\nwrite x=3\nafter 1s expect safe";
    check(&desk.replay("", steps), 0, &["1 passed"]);
    for (habit, problem) in [("erases", "A save erased"), ("withholds", "A save has the trimmed log without")] {
        let run = desk.replay(habit, steps);
        check(&run, 1, &[&format!("{problem} the snapshot at index 2"), &problem_at("erases")]);
        assert!(!run.out.contains("does not see the logs"), "{}", run.out);
        let brief = answer(desk.test(&["--replay", "run.raft"]).env("HABIT", habit));
        check(&brief, 1, &["Problem 1: a rule of Raft is broken"]);
    }
}

#[test]
#[ignore = "needs Go"]
fn an_rpc_field_in_lower_case_is_named_if_a_run_fails() {
    let raft = ["\t", " ", "."]
        .iter()
        .fold(HEIR.to_owned(), |raft, before| raft.replace(&format!("{before}Valid"), &format!("{before}valid")));
    let desk = Desk::with("lower case", &raft);
    check(&desk.replay("", "at 1s expect one leader"), 0, &["1 passed"]);
    let run = desk.replay("", APPLIES);
    check(&run, 1, &[&format!("{}Letter: The RPC field valid begins in lower case", problem_at("Valid"))]);
    assert_eq!(run.out.matches("Look at").count(), 1, "{}", run.out);

    // gob refuses a struct that has only such fields.
    desk.write("raft/raft.go", &HEIR.replace("Success", "success"));
    check(&desk.replay("", APPLIES), 1, &["in Receipt: The RPC field success begins in lower case"]);
}

#[test]
#[ignore = "needs Go"]
fn a_long_election_timeout_is_named_if_it_can_explain_a_stall() {
    // The ballot asks for votes after two seconds.
    let desk = Desk::with("long timeout", BALLOT);
    let long = "The election timeout may be too long";
    check(&desk.replay("", "when leader within 3s"), 1, &[long, "ms before it starts an election", "changes term"]);
    check(&desk.replay("", "when leader within 1900ms"), 1, &[long, "ms and starts no election"]);
    desk.write("raft/raft.go", &BALLOT.replace("2*time.Second", "time.Second/2"));
    let quick = desk.replay("", "when leader within 3s");
    assert!(quick.code == 1 && !quick.out.contains(long), "{}", quick.out);
}

#[test]
#[ignore = "needs Go"]
fn a_vote_for_a_request_of_an_earlier_term_fails() {
    let with_term = BALLOT
        .replace("type Verdict struct{ Yes bool }", "type Verdict struct {\n\tTerm int\n\tYes  bool\n}")
        .replace("verdict *Verdict) {", "verdict *Verdict) {\n\tdefer func() { verdict.Term = r.term }()");
    let steps = "servers 3\nat 0ms hold S1->S2\ncut S3->S1\ntimeout S1\nafter 50ms timeout S3\n\
                 after 50ms release S1->S2\nafter 50ms expect safe";
    check(&Desk::with("refused vote", &with_term).replay("", steps), 0, &["1 passed"]);

    let grants = with_term.replace("\tif term, _ :=", "\tverdict.Yes = plea.MyTerm < r.term\n\tif term, _ :=");
    let desk = Desk::with("outdated vote", &grants);
    check(&desk.replay("", steps), 1, &["S2 voted for S1 in term 2, although S1 has only reached term 1"]);
    check(&answer(&mut desk.test(&["--replay", "run.raft"])), 1, &["Problem 1: a rule of Raft is broken"]);
}
