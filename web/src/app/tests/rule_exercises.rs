//! Checking a written rule, and starting over.

use raft_core::Time;
use raft_sim_engine::share_link::route::{Frame, Place, Route};
use raft_sim_scenario::{Scenario, parse};

use super::Tab;
use super::steps::{SavedWork, link_to, visit, visit_again};
use crate::exercise::{current, rule_text, rule_work, text};
use crate::state::playback::{BranchEdit, Edit};
use crate::state::recent::offer;
use crate::state::sharing::shared_run::Shared;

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

#[test]
fn the_url_of_a_received_attempt_keeps_its_exercise_after_a_change_of_the_seed() {
    let first = Tab::open(&link(Frame::Tools));
    check(&first, RIGHT);
    let tab = Tab::open(&first.fragment());
    tab.act(|page| page.enter_variant(Scenario { seed: 3, ..Scenario::clone(&page.scenario()) }, Time::ZERO, false));
    tab.rest();

    assert!(check(&Tab::open(&tab.fragment()), RIGHT));
}

#[test]
fn a_typed_rule_is_offered_at_the_link_and_share_says_that_it_lacks_it() {
    let tab = Tab::open(&link(Frame::Exercise));
    tab.act(|page| rule_work::type_rules(page, Some("voters - 1".into())));
    assert_eq!(tab.read(current::gaps_of_link), [text::UNCHECKED_RULE]);

    let tab = visit_again(tab, &link(Frame::Exercise));
    assert_eq!(tab.seen().place.typed_rules.as_deref(), Some("voters / 2"));
    tab.act(offer::take);
    assert_eq!(tab.seen().place.typed_rules.as_deref(), Some("voters - 1"));
}

#[test]
fn continue_has_a_checked_rule_even_after_other_work() {
    let tab = visit("#tools");
    tab.press("w");
    let tab = visit_again(tab, &link(Frame::Exercise));
    check(&tab, RIGHT);

    let tab = visit_again(tab, "");
    tab.act(offer::take);
    assert_eq!(written_rules(&tab), format!("majority = {RIGHT}"));
}

#[test]
fn deleting_the_line_of_the_rule_solves_nothing_and_the_field_keeps_the_teachers_rule() {
    let tab = Tab::open(&link(Frame::Tools));
    check(&tab, RIGHT);
    tab.act(|page| page.apply(Edit::Type(Scenario { rules: Vec::new(), ..Scenario::clone(&page.scenario()) }.into())));
    tab.rest();

    assert_eq!(tab.seen().place.typed_rules.as_deref(), Some("voters / 2"));
    assert!(!tab.read(|page| rule_work::watch_verdict(page).is_right));
    assert!(matches!(tab.read(current::judge_link), Some(Shared::Unsolved(_))));
}

#[test]
fn several_checks_leave_one_record() {
    let tab = Tab::open(&link(Frame::Tools));
    for rule in [WRONG, "2", RIGHT] {
        check(&tab, rule);
    }
    assert_eq!(SavedWork::open(&tab).rows().0.len(), 1);
}

#[test]
fn share_names_a_question_without_an_answer() {
    let tab = visit(&link_to(&format!("{EXERCISE}at 0ms ask text \"Why?\"\n")));
    check(&tab, RIGHT);
    assert_eq!(tab.read(current::gaps_of_link), ["You have not answered “Why?” yet."]);
}
