//! The two entries at index 2 of Figure 8, at each stop of its stories.

use std::sync::Arc;

use raft_library::scenarios::find;
use raft_sim::explain::inspect::explain_in;
use raft_sim::explain::storyboard::Walk;
use raft_sim::scenario::parse;
use raft_sim::timeline::Timeline;

use super::entry;

/// Checks a part of the reasons for the entries of terms 2 and 3 at each stop. `--nocapture` shows them in full.
#[track_caller]
fn check(story: &str, expected: &[[&str; 2]]) {
    let scenario = parse(find(story).unwrap().text).unwrap().scenario;
    let mut timeline = Timeline::new(scenario.clone());
    let mut walk = Walk::from_start(&Arc::new(scenario));
    let mut stops = Vec::new();
    while let Some(step) = walk.next() {
        if step.stop.is_some() {
            timeline.seek_event(walk.world().events());
            let reasons = [2, 3].map(|term| explain_in(entry(2, term), walk.world(), &timeline).reason.unwrap().text());
            println!("{story}, stop {}:\n  {}\n  {}", stops.len() + 1, reasons[0], reasons[1]);
            stops.push(reasons);
        }
    }
    assert_eq!(stops.len(), expected.len());
    for (reason, part) in stops.iter().flatten().zip(expected.iter().flatten()) {
        assert!(reason.contains(part), "{reason}");
    }
}

#[test]
fn an_old_entry_commits_only_with_a_new_one() {
    let undecided =
        ["on a majority, but not committed: the entry is from term 2", "No committed entry rules it out yet"];
    let decided = ["committed: S1 counted 3 of 5 copies for the later entry 3", "will never be committed"];
    check(
        "figure-8",
        &[
            ["not committed: S1 is cut off", "No leader has appended"],
            ["S5 leads term 3 without", "not committed: S5 is cut off"],
            undecided,
            ["S5 could still win", "S1 leads term 4 without"],
            decided,
            decided,
            ["Every future leader has it", "S5 removed it to match S1"],
        ],
    );
}

#[test]
fn a_commit_by_a_broken_rule_promises_nothing() {
    let other = "is not committed: entry 2 of term 2 is committed in its place. Raft's guarantees may not hold";
    check(
        "commit-old-term",
        &[
            ["has no leader", "has no leader"],
            ["S1 counted 3 of 5 copies of an entry from an older term", other],
            ["S5 could still win", other],
            ["S5 lacks entry 2 of term 2, although it was committed", other],
            ["S2 and S3 removed it to match S5", other],
        ],
    );
}
