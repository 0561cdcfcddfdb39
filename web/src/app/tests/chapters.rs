//! The course keeps the reader's place.

use super::Tab;
use super::steps::*;
use crate::course::navigation;
use crate::embed::commands::Request;
use crate::embed::requests;
use crate::signal::*;
use crate::state::learning::chapter_link;

/// Presses the button that leads on, such as *Next chapter*, and returns the new URL.
fn go_on(tab: &Tab) -> String {
    tab.act(|page| navigation::advance(page, None));
    tab.rest();
    tab.fragment()
}

#[test]
fn each_unfinished_chapter_keeps_its_stop_even_after_a_visit_to_its_plain_link() {
    // Version 0.1 stored only this stop.
    let browser = browser_with(&[("chapter", "#lesson=old-leader&stop=5")]);
    let tab = visit_in(&browser, "#lesson=one-vote&stop=3");
    for (plain, number) in [("#lesson=one-vote", 7), ("#lesson=old-leader", 8)] {
        tab.navigate(plain);
        assert_eq!(tab.read(|page| page.lesson.get().expect("a chapter").number), Some(number));
    }

    for (number, url) in [(7, "#lesson=one-vote&stop=3"), (8, "#lesson=old-leader&stop=5")] {
        tab.act(|page| page.go(chapter_link::contents()));
        tab.act(|page| page.go(chapter_link::resume(number)));
        tab.rest();
        assert_eq!(tab.fragment(), url);
    }
}

#[test]
fn back_undoes_next_chapter_which_resumes_an_unfinished_chapter() {
    let last_stop = "#lesson=one-vote&stop=12";
    let tab = visit(last_stop);
    assert_eq!(go_on(&tab), "#lesson=old-leader");
    tab.act(navigation::go_back);
    tab.rest();
    assert_eq!(tab.fragment(), last_stop);

    go_on(&tab);
    tab.press("PageDown");
    tab.rest();
    let unfinished = "#lesson=old-leader&stop=2";
    assert_eq!(tab.fragment(), unfinished);
    tab.navigate(last_stop);
    assert_eq!(go_on(&tab), unfinished);
}

#[test]
fn the_command_play_takes_an_embedded_chapter_beyond_its_first_question() {
    let tab = visit("?embed=1#lesson=one-vote");
    let send = |request| tab.act(|page| requests::execute(page, request, Box::new(|_| ())));
    let asks = || tab.read(|page| page.lesson.get().expect("a chapter").stop().question.is_some());
    for _ in 0..10 {
        if !asks() {
            send(Request::Next);
        }
    }
    assert!(asks());

    send(Request::Play);
    assert!(!asks());
}
