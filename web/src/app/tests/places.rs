//! A URL opens its place, or says what is wrong with it.

use raft_core::Time;

use super::Tab;
use super::steps::*;
use crate::signal::*;
use crate::state::learning::quiz::Halt;
use crate::state::place::activity::Layout;

fn place(tab: &Tab) -> (Layout, String, (Time, u64)) {
    tab.rest();
    (tab.seen().place.layout, tab.title(), moment(tab))
}

#[track_caller]
fn check_error(tab: &Tab, words: &str) {
    assert!(tab.read(|page| page.notice.get().is_some_and(|notice| !notice.is_info)), "no error says: {words}");
    assert!(notice(tab).contains(words), "{}", notice(tab));
}

#[test]
fn the_url_of_an_exercise_keeps_its_layout_in_another_browser() {
    let tab = visit("#demo=even-votes");
    let exercise = place(&tab);
    assert_eq!(exercise.0, Layout::Exercise);
    assert_eq!(place(&visit_in(&browser_with(&[("layout", "tools")]), &tab.fragment())), exercise);

    tab.act(|page| page.choose_all_tools());
    let sandbox = place(&tab);
    assert_eq!(sandbox.0, Layout::Tools);
    assert_eq!(place(&visit(&tab.fragment())), sandbox);
}

#[test]
fn a_run_that_waits_at_a_question_waits_there_again_after_a_reload() {
    let tab = Tab::open(&format!("{}&in=tools", link_to("raft 1\nservers 3\nat 10ms ask \"Who wins?\" (S1) S2\n")));
    tab.until("the question", |page| page.now() == Time::millis(10) && !page.playing.get());
    tab.rest();
    assert!(tab.fragment().contains("&at=10ms"), "{}", tab.fragment());

    reload(&tab);
    let halt = tab.read(|page| page.halt.get());
    assert!(matches!(&halt, Some(Halt::Asked(asked)) if asked.quiz.question == "Who wins?"), "{halt:?}");
}

#[test]
fn the_text_of_a_stop_survives_a_reload_after_an_action_at_this_stop() {
    let tab = visit("#demo=even-votes&in=tools");
    let has_text =
        || matches!(tab.read(|page| page.halt.get()), Some(Halt::Said(text)) if text.contains("Cause a split vote"));
    assert!(has_text());

    tab.press("w");
    tab.rest();
    assert!(tab.fragment().starts_with("#s2."), "{}", tab.fragment());
    reload(&tab);
    assert!(has_text());
}

#[test]
fn back_and_a_link_lead_from_an_experiment_to_its_stop() {
    let tab = visit("#lesson=who-may-lead&stop=3");
    let stop = place(&tab);
    let experiment = || {
        tab.act(|page| page.experiment());
        assert_eq!(place(&tab).0, Layout::Tools);
        tab.press("w");
    };

    experiment();
    go_back(&tab);
    assert_eq!(place(&tab), stop);

    experiment();
    reload(&tab);
    follow_back_link(&tab);
    assert_eq!(place(&tab), stop);
}

#[test]
fn an_unknown_chapter_or_stop_is_refused_in_words() {
    for (link, words) in [
        ("#lesson=12", "No chapter has this name."),
        ("#lesson=copies&stop=9", "This chapter has the stops 1 to 8."),
        ("#lesson=copies&try=deputy", "offers no rule with this name"),
    ] {
        check_error(&visit(link), words);
    }
}

#[test]
fn a_wrong_link_says_what_is_wrong_and_the_level_stays() {
    let tab = visit("#level=half");
    for (link, words) in [
        ("#level=17", "numbers 1 to 16"),
        ("#level=echo&moves=t5r5", "Move 2 is not possible"),
        ("#solved=half.w11s1", "incomplete"),
        (&link_to("raft 1\nlevel mine\ncard crash S1\ngoal leader\n"), "Line 3: expected a request without a server"),
        (&link_to("raft 1\nlevel half\nabout Win.\ngoal leader\n"), "Write another name"),
    ] {
        tab.follow(link);
        check_error(&tab, words);
        let level = tab.read(|page| page.game.get().expect("a level").title.to_string());
        assert!(level.starts_with("Level 3:"), "{link}: {level}");
    }
}
