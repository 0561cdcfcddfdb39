//! Checking a written rule, and starting over.

use raft_sim_engine::share_link::route::{Frame, Place, Route};
use raft_sim_scenario::parse;

use super::Tab;
use crate::exercise::{current, rule_text, rule_work};
use crate::state::playback::{BranchEdit, Edit};

const EXERCISE: &str = "raft 1\ntitle Count the votes\nservers 4\nrule majority = voters / 2\ngoal rule majority\n\
                        at 0ms timeout S1\n";
const RIGHT: &str = "voters / 2 + 1";
const WRONG: &str = "1";

/// Returns the link to a teacher's exercise.
pub fn link(frame: Frame) -> String {
    let exercise = parse(EXERCISE).expect("an exercise").scenario;
    Route { frame: Some(frame), ..Place::Scenario(exercise.into()).into() }.to_string()
}

/// Types a rule, checks it, and returns true if it is right.
fn check(tab: &Tab, rule: &str) -> bool {
    tab.act(|page| rule_work::type_rules(page, Some(rule.into())));
    tab.act(rule_work::check_draft);
    tab.until("the verdict", |page| rule_work::watch_verdict(page).says != rule_text::SEARCHING);
    tab.act(|page| page.pause());
    tab.rest();
    tab.read(|page| rule_work::watch_verdict(page).is_right)
}

fn written_rules(tab: &Tab) -> String {
    tab.read(|page| page.scenario().written_rules().iter().map(|rule| rule.to_string()).collect())
}

#[test]
fn the_url_after_a_wrong_rule_lets_another_tab_solve_the_exercise() {
    let tab = Tab::open(&link(Frame::Exercise));
    assert!(!check(&tab, WRONG));
    let counterexample = tab.seen();
    assert!(!tab.read(|page| page.scenario().is_intact()), "another run shows how the rule fails");

    let other = Tab::open(&tab.fragment());
    assert_eq!(other.seen().place.typed_rules.as_deref(), Some(WRONG));
    assert!(check(&other, RIGHT));

    tab.reload();
    assert_eq!(tab.seen(), counterexample);
    assert!(check(&tab, RIGHT));
}

#[test]
fn a_counterexample_without_its_exercise_says_what_it_lacks() {
    let tab = Tab::open(&link(Frame::Exercise));
    check(&tab, WRONG);
    let url_of_earlier_release =
        Route { frame: Some(Frame::Exercise), ..Place::Scenario(tab.read(|page| page.scenario())).into() };

    let other = Tab::open(&url_of_earlier_release.to_string());
    assert!(!check(&other, RIGHT));
    assert_eq!(other.read(|page| rule_work::watch_verdict(page).says), rule_text::LACKS_EXERCISE);
}

#[test]
fn a_check_keeps_the_branches_and_can_be_undone() {
    let tab = Tab::open(&link(Frame::Tools));
    tab.act(|page| page.apply(Edit::Branch(BranchEdit::Copy)));
    let given = written_rules(&tab);

    check(&tab, WRONG);
    let wrong = written_rules(&tab);
    assert!(check(&tab, RIGHT));
    assert_eq!(tab.seen().run.map(|run| (run.branches.len(), run.role)), Some((1, "student")));

    for expected in [wrong, given] {
        assert!(tab.press("Control+z"));
        assert_eq!(written_rules(&tab), expected);
    }
}

#[test]
fn starting_over_can_be_undone_and_back_returns_to_the_attempt() {
    let tab = Tab::open(&link(Frame::Tools));
    let given = written_rules(&tab);
    check(&tab, RIGHT);
    let solved = tab.seen();

    tab.act(current::start_over);
    assert_eq!(written_rules(&tab), given);
    assert!(tab.press("Control+z"));
    assert_eq!(tab.seen().run, solved.run);

    tab.act(current::start_over);
    tab.back();
    assert_eq!(tab.seen().run, solved.run);
}
