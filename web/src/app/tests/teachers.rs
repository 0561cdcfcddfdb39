//! A teacher's sample solution, exams and homeworks stay theirs, and stay whole.

use raft_sim_classroom::possible_logs::exam::Level;
use raft_sim_scenario::{format, parse};

use super::Tab;
use super::steps::*;
use crate::exercise::current::is_edited_copy;
use crate::state::learning::exam::ChosenExam;
use crate::state::learning::homework::AssignedLevels;
use crate::state::playback::Edit;
use crate::state::scenarios;

const SOLVED: &str = "raft 1\nservers 3\ngoal no leader\ngiven 2\nat 0ms timeout S1\n\
                      at 200ms ask text \"Why?\" = \"It timed out.\"\nat 400ms crash S1\n";

fn has_solution(tab: &Tab) -> bool {
    tab.read(|page| page.scenario().has_solution())
}

#[test]
fn an_old_url_opens_with_its_sample_solution_which_then_only_the_tab_keeps() {
    let tab = visit(&format!("{}&in=tools", link_to(SOLVED)));
    assert!(has_solution(&tab));
    assert!(!has_solution(&visit(&tab.fragment())));

    reload(&tab);
    assert!(has_solution(&tab));
    tab.follow("#library");
    go_back(&tab);
    assert!(has_solution(&tab));
}

#[test]
fn a_change_back_returns_to_the_exam_whose_sheet_is_saved_even_after_a_reload() {
    let tab = visit("#tools");
    let set_level = |level| tab.act(|page| page.state::<ChosenExam>().change(|exam| exam.level = level));
    let exam = || tab.read(|page| page.state::<ChosenExam>().get());
    let on_sheet = tab.act(|page| page.state::<ChosenExam>().hand_out());

    set_level(Level::Hard);
    assert_ne!(exam().seed, on_sheet.seed, "the key of the first one may be out");
    reload(&tab);
    set_level(on_sheet.level);
    assert_eq!(exam(), on_sheet);
}

#[test]
fn the_levels_of_each_homework_are_remembered() {
    let tab = visit("#tools");
    for numbers in ["1-4", "5, 7", "9"] {
        tab.act(|page| {
            page.state::<AssignedLevels>().set(numbers.into());
            page.state::<AssignedLevels>().keep();
        });
    }
    let tab = visit_again(tab, "#tools");
    tab.act(|page| page.state::<AssignedLevels>().load());
    assert_eq!(tab.read(|page| page.state::<AssignedLevels>().earlier()), ["5,7", "1-4"]);
}

#[test]
fn only_whoever_has_edited_a_built_in_exercise_is_told_that_it_does_not_count() {
    let original = parse(scenarios::find("two-leaders").expect("an exercise").text).expect("its text").scenario;
    let mut copy = original.clone();
    copy.seed += 1;

    let student = visit(&link_to(&format(&copy)));
    student.press("w");
    assert!(!student.read(|page| is_edited_copy(page, &original)));

    let editor = visit("#demo=two-leaders&in=tools");
    editor.act(|page| page.apply(Edit::Type(copy.into())));
    assert!(editor.read(|page| is_edited_copy(page, &original)));
}
