//! An action in the past starts a branch, and the history and Undo keep the branches.

use raft_core::{ServerId, Time};

use super::Tab;
use super::steps::*;
use crate::state::place::activity::Layout;
use crate::state::run::branch_name::first_difference;

const CLUSTER: &str = "raft 1\nservers 3\nat 0ms timeout S1\n";

fn leader(tab: &Tab) -> Option<ServerId> {
    tab.read(|page| page.world(|world| world.leader()))
}

/// Returns the names that the page gives to the other branches.
fn branch_names(tab: &Tab) -> Vec<String> {
    tab.read(|page| {
        page.read(|playback| {
            let names = playback.branches().iter().map(|other| first_difference(playback.scenario(), &other.scenario));
            names.map(|name| name.to_string()).collect()
        })
    })
}

fn sorted(mut names: Vec<String>) -> Vec<String> {
    names.sort();
    names
}

#[test]
fn an_action_in_the_past_drops_the_later_steps() {
    let tab = visit("#demo=leader-crash&at=1.5s");
    seek(&tab, 350);
    assert_eq!(leader(&tab), Some(ServerId(3)));

    tab.press("1");
    tab.press("c");
    seek(&tab, 1_500);
    assert_eq!(leader(&tab), Some(ServerId(3)), "the crash of the old branch does not happen");
    assert!(tab.read(|page| page.world(|world| !world.servers()[0].is_up())));
}

#[test]
fn an_action_that_was_stepped_back_stays_in_a_branch_and_the_next_one_meets_the_shown_cluster() {
    let tab = visit("#sandbox&at=1s");
    let first_leader = leader(&tab).expect("a leader");
    tab.press("w");
    tab.press("c");
    step_back(&tab);
    tab.press("w");

    assert_eq!(leader(&tab), Some(first_leader));
    assert_eq!(other_branches(&tab), 1);
    let text = text(&tab);
    let (_, after_write) = text.split_once("write x=1\n").expect("the first write");
    assert!(after_write.lines().next().is_some_and(|line| line.contains("write x=2")), "{text}");
    assert!(!text.contains("crash"), "{text}");
}

#[test]
fn back_from_the_home_page_restores_the_other_branches() {
    let tab = visit("#demo=leader-crash&at=400ms");
    seek(&tab, 300);
    tab.press("c");
    tab.follow("#home");
    assert_eq!(tab.seen().place.layout, Layout::Start);

    tab.back();
    assert_eq!(other_branches(&tab), 1);
}

#[test]
fn back_returns_to_the_branches_after_their_url_was_pasted() {
    let tab = visit(&link_to(CLUSTER));
    seek(&tab, 500);
    tab.press("w");
    seek(&tab, 1_000);
    seek(&tab, 300);
    tab.press("c");
    take_branch(&tab, 0);
    seek(&tab, 1_000);

    for pasted in ["#demo=leader-crash", &tab.fragment()] {
        tab.navigate(pasted);
        tab.rest();
    }
    go_back(&tab);
    go_back(&tab);
    assert_eq!((other_branches(&tab), moment(&tab).0), (1, Time::millis(1_000)));
}

#[test]
fn switching_all_rules_on_leaves_one_branch_for_each_edited_rule_named_by_that_rule() {
    let tab = visit(&format!("{}&at=500ms", link_to(CLUSTER)));
    let edit_and_restore = |rule| {
        edit_rule(&tab, rule);
        switch_all_rules_on(&tab);
        sorted(branch_names(&tab))
    };

    assert_eq!(edit_and_restore("majority = 3"), ["rule majority = 3"]);
    assert_eq!(edit_and_restore("majority = 3"), ["rule majority = 3"]);
    assert_eq!(edit_and_restore("majority = 1"), ["rule majority = 1", "rule majority = 3"]);

    tab.press("Control+z");
    assert!(text(&tab).lines().any(|line| line == "rule majority = 1"));
    let undone = branch_names(&tab);
    assert_eq!(sorted(undone.clone()), ["rule majority = 3", "without “rule majority = 1”"]);
    reload(&tab);
    assert_eq!(branch_names(&tab), undone);
}
