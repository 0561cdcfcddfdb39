//! *Start over* returns to the teacher's exercise, however the student has come back to their attempt.

use super::Tab;
use super::steps::*;
use crate::exercise::current::start_over;
use crate::state::recent::offer;

const TEACHERS_RULE: &str = "rule majority = voters / 2";
const STUDENTS_RULE: &str = "rule majority = 1";

fn rules(tab: &Tab) -> Vec<String> {
    text(tab).lines().filter(|line| line.starts_with("rule ")).map(String::from).collect()
}

fn after_reload(tab: Tab) -> Tab {
    reload(&tab);
    tab
}

fn continued_on_home_page(tab: Tab) -> Tab {
    let tab = visit_again(tab, "");
    tab.act(offer::take);
    tab.rest();
    tab
}

fn saved_and_reopened(tab: Tab) -> Tab {
    SavedWork::open(&tab).save("My attempt");
    let tab = visit_again(tab, "#tools");
    SavedWork::open(&tab).open_run("My attempt");
    tab
}

#[track_caller]
fn check_start_over(tab: &Tab, when: &str) {
    assert_eq!(rules(tab), [STUDENTS_RULE], "{when}");
    tab.act(start_over);
    assert_eq!(rules(tab), [TEACHERS_RULE], "{when}");
}

#[test]
fn start_over_returns_the_teachers_rule_even_on_a_later_visit() {
    for goal in ["goal rule majority", "goal violated election-safety"] {
        let lines = ["raft 1\ntitle Homework\nabout Solve it.\nservers 4", TEACHERS_RULE, goal, "at 0ms timeout S1"];
        let mut tab = visit(&format!("{}&in=tools", link_to(&lines.join("\n"))));

        let ways_back: [fn(Tab) -> Tab; 4] = [|tab| tab, after_reload, continued_on_home_page, saved_and_reopened];
        for (number, come_back) in ways_back.into_iter().enumerate() {
            edit_rule(&tab, "majority = 1");
            tab = come_back(tab);
            check_start_over(&tab, &format!("{goal}, way {number}"));
        }

        go_back(&tab);
        check_start_over(&tab, &format!("{goal}, after Back"));
    }
}
