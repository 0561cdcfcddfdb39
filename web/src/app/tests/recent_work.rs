//! The list of recent work: its offers, its limit, and the work of earlier releases.

use std::rc::Rc;

use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_scenario::parse;
use serde_json::json;

use super::Tab;
use super::steps::*;
use crate::host::memory::{Browser, Room};
use crate::signal::*;
use crate::state::learning::quiz::Halt;
use crate::state::playback::Edit;
use crate::state::recent::offer::{self, Offer};
use crate::state::recent::record::MAX_PASSING;

/// A record as release 0.4.0 stores it: an answer to the first homework.
const STORED_RECORD: (&str, &str) = (
    "work.c0ae42a502f39ed8.f512032e38476622",
    r##"{"at": 1800000000200, "name": "Homework 1", "life": "lasting", "text": "", "role": "student",
        "link": "#s2.nCCb4bAU0V9jJ7Bm-pFmjFuyhJ8FykCrw8J_1CZkcbA2p5XWI_xqVQ7CrW8Ab5QhV8uv3cqTzJNfs&at=200ms&event=23&in=tools",
        "exercise": "#s2.tBGAkdAU0V9jJ7Bm-pFmjFuyhJ8FymW8QExDizaEUnwMk9pqV2V", "document": "c0ae42a502f39ed8", "typed": true}"##,
);

fn homework(number: usize) -> String {
    format!(
        "raft 1\ntitle Homework {number}\nservers 3\ngoal no leader\nat 0ms timeout S1\nat 200ms ask text \"Why?\"\n"
    )
}

fn open_homework(browser: &Rc<Browser>, number: usize) -> Tab {
    visit_in(browser, &link_to(&homework(number)))
}

fn type_answer(tab: &Tab, text: &str) {
    assert!(tab.act(|page| page.apply(Edit::Answer { text: text.into(), is_final: false })));
}

fn answer(tab: &Tab) -> String {
    let Some(Halt::Asked(asked)) = tab.read(|page| page.halt.get()) else { panic!("no question is shown") };
    asked.written().expect("a field").into()
}

fn offered(tab: &Tab) -> Option<String> {
    let Offer::Record(record) = tab.read(offer::offered)? else { panic!("a chapter is offered") };
    Some(record.name)
}

#[track_caller]
fn take_offer(tab: &Tab) {
    assert!(offered(tab).is_some(), "nothing is offered");
    tab.act(offer::take);
    tab.rest();
}

fn recent_names(browser: &Rc<Browser>) -> Vec<String> {
    let tab = visit_in(browser, "#tools");
    SavedWork::open(&tab).rows().0.into_iter().map(|record| record.name).collect()
}

#[test]
fn a_link_opens_what_it_says_and_offers_only_the_work_on_its_own_document() {
    let browser = browser_with(&[]);
    assert_eq!(offered(&visit_in(&browser, "")), None);
    type_answer(&open_homework(&browser, 1), "It timed out first.");
    visit_in(&browser, "").press("w");

    assert_eq!(offered(&open_homework(&browser, 2)), None);
    assert_eq!(offered(&visit_in(&browser, &format!("?embed=1{}", link_to(&homework(1))))), None);

    let tab = open_homework(&browser, 1);
    assert_eq!(answer(&tab), "");
    take_offer(&tab);
    assert_eq!(answer(&tab), "It timed out first.");
}

#[test]
fn work_that_goes_on_has_one_record_and_work_beside_the_offer_begins_a_second_one() {
    let browser = browser_with(&[]);
    type_answer(&open_homework(&browser, 1), "First");

    let tab = open_homework(&browser, 1);
    take_offer(&tab);
    type_answer(&tab, "First, and more");
    drop(tab);
    assert_eq!(recent_names(&browser).len(), 1);

    type_answer(&open_homework(&browser, 1), "Second");
    let tab = visit_in(&browser, "#tools");
    let answers = SavedWork::open(&tab).rows().0.into_iter().map(|record| {
        tab.act(|page| record.open(page));
        tab.rest();
        answer(&tab)
    });
    assert_eq!(Vec::from_iter(answers), ["Second", "First, and more"]);
}

#[test]
fn two_tabs_that_continue_one_record_keep_both_versions() {
    let browser = browser_with(&[]);
    type_answer(&open_homework(&browser, 1), "Begun");

    let tabs = [(); 2].map(|()| open_homework(&browser, 1));
    tabs.iter().for_each(take_offer);
    type_answer(&tabs[0], "Begun here");
    type_answer(&tabs[1], "Begun there");
    drop(tabs);
    assert_eq!(recent_names(&browser).len(), 2);
}

#[test]
fn only_records_without_typed_text_make_room_and_the_oldest_goes_first() {
    let browser = browser_with(&[]);
    type_answer(&open_homework(&browser, 1), "Kept");
    for number in 0..MAX_PASSING + 2 {
        visit_in(&browser, &format!("{}&in=tools", link_to(&format!("raft 1\ntitle Play {number}\n")))).press("w");
    }

    let plays = (2..MAX_PASSING + 2).rev().map(|number| format!("Play {number}"));
    assert_eq!(recent_names(&browser), Vec::from_iter(plays.chain(["Homework 1".into()])));
}

#[test]
fn a_full_storage_is_reported_keeps_the_earlier_version_and_takes_the_work_once_it_has_room() {
    let browser = browser_with(&[]);
    let tab = open_homework(&browser, 1);
    type_answer(&tab, "Short");
    tab.pass(2_000);

    browser.room.set(Room::Full);
    type_answer(&tab, "Short, and then longer");
    tab.pass(2_000);
    assert!(notice(&tab).starts_with("The storage of this browser is full."), "{}", notice(&tab));
    let meanwhile = open_homework(&browser, 1);
    take_offer(&meanwhile);
    assert_eq!(answer(&meanwhile), "Short");
    drop(meanwhile);

    browser.room.set(Room::Plenty);
    let tab = visit_again(tab, &link_to(&homework(1)));
    take_offer(&tab);
    assert_eq!(answer(&tab), "Short, and then longer");
}

#[test]
fn a_deleted_record_is_no_longer_offered_and_can_be_restored() {
    let browser = browser_with(&[]);
    type_answer(&open_homework(&browser, 1), "Mine");

    let tab = visit_in(&browser, "#tools");
    let saved = SavedWork::open(&tab);
    saved.act(|shelf| shelf.delete_record(shelf.recent.get()[0].clone()));
    assert_eq!(offered(&open_homework(&browser, 1)), None);

    saved.act(|shelf| shelf.restore(shelf.status.get().undo.expect("a button")));
    assert_eq!(offered(&open_homework(&browser, 1)).as_deref(), Some("Homework 1"));
}

#[test]
fn a_stored_record_is_offered_at_its_link() {
    let tab = open_homework(&browser_with(&[STORED_RECORD]), 1);
    take_offer(&tab);
    assert_eq!(answer(&tab), "It timed out first.");
}

#[test]
fn a_record_in_an_unknown_form_stays_stored() {
    let later = [("work.1.2", r#"{"form": 2}"#), ("last", "in a later form")];
    let browser = browser_with(&later);
    visit_in(&browser, "#tools").press("w");

    assert_eq!(recent_names(&browser).len(), 1);
    for (name, text) in later {
        assert_eq!(stored(&browser, name).as_deref(), Some(text));
    }
}

#[test]
fn the_last_run_of_an_earlier_release_joins_the_records_from_the_storage_and_from_a_backup() {
    let attempts = [1, 2].map(|number| {
        let tab = open_homework(&browser_with(&[]), number);
        type_answer(&tab, "From before");
        share_link(&tab)
    });

    let browser = browser_with(&[("last", &attempts[0])]);
    let backup = json!({ "raftPlayground": 1, "runs": [], "values": { "last": [attempts[1]] } });
    SavedWork::open(&visit_in(&browser, "#tools")).act(|shelf| shelf.import(backup.to_string()));
    assert_eq!(stored(&browser, "last"), None);

    for number in [1, 2] {
        let tab = open_homework(&browser, number);
        take_offer(&tab);
        assert!(text(&tab).contains("From before"), "{number}");
    }
}

#[test]
fn an_answer_in_a_story_outlasts_the_next_stop_and_a_reload() {
    let story = parse("raft 1\nservers 3\nat 0ms ask text \"Why?\"\nwhen leader stop A leader.\n").expect("a story");
    let tab = visit(&Route::from(Place::Scenario(story.scenario.into())).to_string());
    tab.press("ArrowRight");
    tab.until("the question", |page| page.halt.get().is_some());
    type_answer(&tab, "Not saved");
    tab.press("ArrowRight");
    reload(&tab);
    assert!(text(&tab).contains("Not saved"), "{}", text(&tab));
}
