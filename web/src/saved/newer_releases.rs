//! Tests of stored lists that a newer release has written.

use super::{CheckedRuns, MAX_RUNS, SavedRun, SavedRunList};
use crate::state::run::stored_branch::SavedBranch;

const KNOWN: &str = r##"{"name": "Lecture 1", "at": 1, "link": "#demo=figure-8"}"##;
const NEWER: &str =
    r##"{"name":"Lecture 2" , "at": 2, "link": "#text=raft%201%0Aset%20later-setting%20on", "zoom": 1.5}"##;

fn stored(runs: &[&str]) -> String {
    format!("{{\"raftPlayground\": 1, \"runs\": [\n{}\n]}}\n", runs.join(",\n"))
}

fn read(text: &str) -> SavedRunList {
    SavedRunList::read_stored(text, &CheckedRuns::default()).expect("a list")
}

#[test]
fn a_run_that_does_not_open_is_listed_and_written_back_unchanged() {
    for run in [NEWER, "7", "null", r#"{"name": "a\bb", "link": ["]", "}"]}"#] {
        let text = stored(&[KNOWN, run, KNOWN]);
        let list = read(&text);
        assert_eq!(Vec::from_iter(list.runs.iter().map(|run| run.unread.is_some())), [false, true, false]);
        assert_eq!(list.stored_text(), text);
    }

    let list = read(&stored(&[NEWER]));
    assert_eq!((list.runs[0].name.as_str(), list.runs[0].at), ("Lecture 2", 2));
}

#[test]
fn a_reader_of_stories_checks_no_other_run_and_writes_it_back_unchanged() {
    let story = r##"{"name": "b", "at": 3, "link": "#text=raft%201%0A&at=0ms&event=0", "id": "b", "draft": []}"##;
    let text = stored(&[KNOWN, story, NEWER]);
    let list = SavedRunList::read_stored_stories(&text, &CheckedRuns::default()).expect("a list");
    assert_eq!(Vec::from_iter(list.runs.iter().map(|run| run.unread.is_some())), [true, false, true]);
    assert_eq!(list.story("b"), Some(&read(&text).runs[1]));
    assert_eq!(list.stored_text(), text);
}

#[test]
fn unknown_fields_outlast_a_change() {
    let scenario = raft_sim_scenario::parse("raft 1\n").expect("a scenario").scenario;
    let link = raft_sim_engine::share_link::encode(&scenario, &Default::default());
    let branch = format!(r#"{{"name": "", "from": 0, "link": "{link}", "colour": [0.5]}}"#);
    let run =
        format!(r##"{{"name": "a", "at": 1, "link": "#demo=terms", "tags": {{"x": 1e3}}, "futures": [{branch}]}}"##);
    let text = stored(&[&run]).replace("\n]}", "\n], \"folders\": [\"one\"]}");

    let mut list = read(&text);
    list.runs[0].rename("b");
    assert_eq!(list.stored_text(), text.replace("\"a\"", "\"b\""));
}

#[test]
fn an_export_with_such_a_run_can_be_imported() {
    let list = read(&stored(&[KNOWN, NEWER]));
    assert_eq!(SavedRunList::read(&list.text()), Ok(list));
}

#[test]
fn the_own_file_of_a_newer_release_asks_for_that() {
    let branch = r##", "futures": [{"name": "", "from": 0, "link": "#text=raft%201%0Alater%20on"}]}"##;
    for run in [NEWER, &KNOWN.replace('}', branch)] {
        let message = SavedRunList::read(&stored(&[KNOWN, run])).expect_err("a refusal").to_string();
        assert!(message.contains("run 2") && message.contains("needs a newer version"), "{message}");
    }
}

#[test]
fn another_format_is_no_list() {
    for text in ["{broken", "{\"raftPlayground\": 2, \"runs\": []}", "{:raftPlayground 1 :runs [7]}"] {
        assert!(!SavedRunList::is_list(text), "{text}");
        assert_eq!(SavedRunList::read_stored(text, &CheckedRuns::default()), None);
    }
}

#[test]
fn runs_that_do_not_fit_stay_in_their_own_list() {
    let run = |number: usize| SavedRun { name: number.to_string(), ..read(&stored(&[KNOWN])).runs.remove(0) };
    let mut list = SavedRunList { runs: (1..MAX_RUNS).map(run).collect(), ..SavedRunList::default() };

    let rest = list.take_over(read(&stored(&[KNOWN, KNOWN, NEWER])));
    assert_eq!(list.runs.len(), MAX_RUNS);
    assert_eq!(rest.stored_text(), stored(&[NEWER]));
}

#[test]
fn a_run_that_was_put_aside_keeps_its_branches() {
    let mut list = read(&stored(&[KNOWN]));
    let mut other = list.clone();
    other.runs[0].extras.branches.push(SavedBranch::default());

    assert_eq!(list.take_over(other).runs, []);
    assert_eq!(Vec::from_iter(list.runs.iter().map(|run| run.extras.branches.len())), [0, 1]);
}

#[test]
fn two_stories_with_one_id_both_outlast_an_edit() {
    let link = "#text=raft%201&at=0ms&event=0";
    let story = |name: &str| format!(r#"{{"name": "{name}", "at": 1, "link": "{link}", "id": "a1", "draft": []}}"#);
    let mut list = read(&stored(&[&story("here"), &story("newer")]));

    let edited = SavedRun { name: "edited".into(), ..list.story("a1").expect("a story").clone() };
    list.save_story(edited).expect("there is room");
    assert_eq!(Vec::from_iter(list.runs.iter().map(|run| run.name.as_str())), ["edited", "newer"]);
}
