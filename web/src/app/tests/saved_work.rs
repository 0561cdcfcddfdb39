//! *Saved work* loses nothing through another tab, another release or a wrong file.

use serde_json::{Value, json};

use super::steps::*;
use crate::host::memory::{Browser, Room};
use crate::state::learning::course::Course;
use crate::state::learning::progress;

const CLUSTER: &str = "#text=raft%201%0Aservers%203%0A";
const LATER_FORM: &str = "in a later form";

fn run(name: &str, at: u64) -> Value {
    json!({ "name": name, "at": at, "link": CLUSTER })
}

fn list(runs: &[Value]) -> String {
    json!({ "raftPlayground": 1, "runs": runs }).to_string()
}

fn stored_runs(browser: &Browser) -> Vec<Value> {
    let list: Value = serde_json::from_str(&stored(browser, "saved").expect("a list")).expect("JSON");
    list["runs"].as_array().expect("runs").clone()
}

#[test]
fn a_wrong_file_is_refused_whole_with_what_is_wrong() {
    let good = run("a", 1);
    let with = |field: &str, value: Value| {
        let mut changed = good.clone();
        changed[field] = value;
        changed
    };
    let tab = visit("");
    for (file, words) in [
        ("[".repeat(200_000), "the file is not valid JSON"),
        (json!({ "runs": [] }).to_string(), "no saved work of this playground"),
        (json!({ "raftPlayground": 2, "runs": [good] }).to_string(), "needs a newer version"),
        (list(&vec![good.clone(); 201]), "201 runs"),
        (list(&[good.clone(), with("link", json!("javascript:alert(1)"))]), "the link of run 2"),
        (list(&[good.clone(), with("link", json!("#s1.AAAA"))]), "the link of run 2"),
        (list(&[with("name", json!("n".repeat(81)))]), "run 1 needs a name"),
        (json!({ "raftPlayground": 1, "runs": [], "done": {} }).to_string(), "not a list of names"),
        (json!({ "raftPlayground": 1, "runs": [good], "values": { "program": [1] } }).to_string(), "list of texts"),
        (list(&[with("at", json!("yesterday"))]), "run 1 needs the time"),
    ] {
        let saved = SavedWork::open(&tab);
        saved.act(|shelf| shelf.import(file));

        let status = saved.status();
        assert!(status.starts_with("Nothing was imported: ") && status.contains(words), "{words}: {status}");
        assert_eq!(stored(&tab.browser(), "saved"), None, "{words}");
        assert!(saved.names().is_empty(), "{words}");
    }
}

#[test]
fn the_runs_that_an_earlier_release_has_put_aside_come_back() {
    let with_unknown_statement = "#s1.K0pMK1Ew5CpOLSpLLSpWMOYqTi1RyEksSS3SLU4tKcnMS1fIz-MCAA";
    let lectures = [
        json!({ "name": "Lecture 3", "at": 3, "link": with_unknown_statement }),
        run("Lecture 2", 2),
        json!({ "name": "Lecture 1", "at": 1, "link": CLUSTER, "tags": ["week 1"] }),
    ];
    let browser = browser_with(&[("saved", &list(&[run("Since then", 4)])), ("saved.unread", &list(&lectures))]);
    let tab = visit_in(&browser, "#tools");

    assert_eq!(SavedWork::open(&tab).names(), ["Since then", "Lecture 3", "Lecture 2", "Lecture 1"]);
    assert_eq!(stored_runs(&browser)[1..], lectures);
    assert_eq!(stored(&browser, "saved.unread"), None);
}

#[test]
fn lists_that_cannot_be_read_stay_where_they_are_beside_the_new_one() {
    let unreadable = [("saved", r#"{"raftPlayground": 2, "folders": []}"#), ("saved.unread", "{broken")];
    let browser = browser_with(&unreadable);
    let tab = visit_in(&browser, "#tools");
    let saved = SavedWork::open(&tab);
    assert!(saved.status().starts_with("This browser has more saved work, which is damaged or needs a newer version"));
    saved.save("mine");
    for (name, text) in unreadable {
        assert_eq!(stored(&browser, name).as_deref(), Some(text));
    }

    // An earlier release replaces a list that it cannot read.
    store(&browser, "saved", &list(&[run("theirs", 1)]));
    drop(saved);
    assert_eq!(SavedWork::open(&tab).names(), ["mine", "theirs"]);
}

#[test]
fn a_chapters_stop_in_an_unknown_form_stays_and_the_new_one_is_stored_beside_it() {
    let browser = browser_with(&[("chapter", LATER_FORM)]);
    let _tab = visit_in(&browser, "#lesson=terms&stop=2");
    assert_eq!(stored(&browser, "chapter").as_deref(), Some(LATER_FORM));
    assert!(stored(&browser, "spare1.chapter").is_some_and(|text| !text.is_empty()));
}

// A tab gets its events only after its next action, so in these two tests `old` acts on an outdated list.

#[test]
fn the_lists_of_two_tabs_merge_and_a_deleted_run_stays_deleted_even_after_a_full_storage() {
    let browser = browser_with(&[("saved", &list(&[run("kept", 1), run("deleted", 1)]))]);
    let tabs = [(); 2].map(|()| visit_in(&browser, CLUSTER));
    let [old, other] = tabs.each_ref().map(SavedWork::open);
    let delete_in_other = |name| {
        let run = other.run(name);
        other.act(|shelf| shelf.delete(run));
    };

    browser.room.set(Room::Full);
    old.save("without room");
    assert!(old.status().starts_with("The storage of this browser is full"), "{}", old.status());
    browser.room.set(Room::Plenty);
    delete_in_other("deleted");
    other.save("new");
    old.save("last");
    assert_eq!(old.names(), ["last", "without room", "new", "kept"]);
    assert_eq!(other.names(), ["last", "without room", "new", "kept"]);
    assert_eq!(other.status(), "Another tab has changed this list.");

    let kept = old.run("kept");
    delete_in_other("kept");
    old.act(|shelf| shelf.rename(kept, "kept".into()));
    assert_eq!(old.status(), "Another tab has renamed or deleted this run.");
    assert_eq!(old.names(), ["last", "without room", "new"]);
}

#[test]
fn each_tab_adds_to_what_the_other_one_has_completed() {
    let browser = browser_with(&[("done", "first-election of-a-later-version")]);
    let tabs = [(); 2].map(|()| visit_in(&browser, CLUSTER));
    let [old, other] = tabs.each_ref().map(SavedWork::open);
    for (saved, name) in [(&other, "terms"), (&old, "split-vote")] {
        saved.act(|shelf| shelf.import(json!({ "raftPlayground": 1, "runs": [], "done": [name] }).to_string()));
    }

    assert_eq!(stored(&browser, "done").as_deref(), Some("first-election of-a-later-version split-vote terms"));
    assert_eq!(tabs[1].read(|_| Course::first().chapters_done(&progress::done())), 2);
}
