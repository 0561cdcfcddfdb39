//! The texts of the library and of a chapter are hidden while the run differs. The user's own ones stay.

use super::Tab;
use super::steps::*;
use crate::app::chunks::EVENT_LINES;
use crate::editor::Draft;
use crate::signal::*;
use crate::state::page::EventLine;

const STORY: &str = "#demo=double-vote&at=1s";
const OF_LIBRARY: &str = "S2 votes again, and S3 wins too";
const OWN_WORDS: &str = "My own words.";

fn event_list(tab: &Tab) -> Vec<EventLine> {
    // The view of the list brings this chunk.
    tab.act(|page| EVENT_LINES.with(move |_| page.repaint()));
    // The list is brief for a moment after a change.
    tab.pass(300);
    let lines = tab.read(|page| page.event_list.get().lines);
    assert!(!lines.is_empty(), "the run has events");
    lines.iter().map(|line| EventLine::clone(line)).collect()
}

/// Returns true if the event list of the first ten seconds has these words.
fn lists(tab: &Tab, words: &str) -> bool {
    seek(tab, 10_000);
    event_list(tab).iter().any(|line| format!("{} {}", line.title, line.detail).contains(words))
}

#[test]
fn a_story_of_the_library_loses_its_captions_with_its_bug_also_in_a_link_and_the_users_stop_stays() {
    let tab = visit(STORY);
    seek(&tab, 5);
    keep_stop(&tab, OWN_WORDS);
    assert!(lists(&tab, OF_LIBRARY));

    toggle_one_vote(&tab);
    assert!(!lists(&tab, OF_LIBRARY));
    assert!(lists(&tab, OWN_WORDS));
    tab.press("Control+z");
    assert!(lists(&tab, OF_LIBRARY));
    toggle_one_vote(&tab);

    let link = share_link(&tab);
    let story = link.split('&').next().expect("a run");
    for query in ["", "?embed=1"] {
        let reader = visit(&format!("{query}{story}&stop=1"));
        assert_eq!(caption_in_viewer(&reader), OWN_WORDS, "{query}");
    }

    let friend = visit(&format!("{story}&at=1s"));
    assert!(!lists(&friend, OF_LIBRARY));
    toggle_one_vote(&friend);
    assert!(lists(&friend, OF_LIBRARY));
}

fn caption_in_viewer(tab: &Tab) -> String {
    tab.read(|page| page.read(|playback| Some(playback.reader()?.stop()?.texts.join(" ")))).expect("a stop")
}

#[test]
fn a_rule_hides_the_captions_of_a_story_that_a_new_visitor_has_opened_by_its_share_link() {
    let link = share_link(&visit(STORY));
    assert!(link.starts_with("#s2."), "{link}");

    let tab = visit(&link);
    assert!(lists(&tab, OF_LIBRARY));
    toggle_one_vote(&tab);
    assert!(!lists(&tab, OF_LIBRARY));
    reload(&tab);
    assert!(!lists(&tab, OF_LIBRARY));
    toggle_one_vote(&tab);
    assert!(lists(&tab, OF_LIBRARY));
}

#[test]
fn a_saved_branch_hides_the_captions_of_the_library_until_their_bug_returns() {
    let tab = visit(STORY);
    toggle_one_vote(&tab);
    seek(&tab, 5);
    tab.press("w");
    assert_eq!(other_branches(&tab), 1);

    let saved = SavedWork::open(&tab);
    saved.save("two ways");
    saved.open_run("two ways");
    assert_eq!(other_branches(&tab), 1);
    take_branch(&tab, 0);
    assert!(lists(&tab, "S3"));
    assert!(!lists(&tab, OF_LIBRARY));
    toggle_one_vote(&tab);
    assert!(lists(&tab, OF_LIBRARY));
}

#[test]
fn the_captions_of_a_chapter_leave_the_sandbox_when_a_rule_changes() {
    let tab = visit("#lesson=one-vote&stop=2");
    let has_captions = || event_list(&tab).iter().any(|line| line.note);
    tab.act(|page| page.experiment());
    assert!(has_captions());

    switch_all_rules_on(&tab);
    assert!(!has_captions());
}

#[test]
fn a_story_of_the_user_keeps_its_captions_with_any_rules() {
    let story = link_to("raft 1\nservers 3\nat 0ms timeout S1\nat 100ms note My own words.\n");
    let tab = visit(&format!("{story}&at=1s"));
    toggle_one_vote(&tab);
    reload(&tab);
    assert!(lists(&tab, OWN_WORDS));

    let in_editor = tab.read(|page| Draft::of(&page.scenario(), None).text);
    assert!(in_editor.contains("bug double-vote") && !in_editor.contains("supplied"), "{in_editor}");
}
