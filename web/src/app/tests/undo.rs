//! The one Undo of the sandbox and the whiteboard.

use raft_core::Time;

use super::Tab;
use super::steps::{keep_stop, link_to, text, visit};
use crate::state::playback::{BranchEdit, Edit};
use crate::whiteboard::caption::Caption;
use crate::whiteboard::session;

fn branch_count(tab: &Tab) -> usize {
    tab.seen().run.expect("a run").branches.len()
}

#[test]
fn undo_brings_back_no_deleted_branch() {
    let tab = Tab::open("#tools");
    tab.act(|page| page.pause());
    for (millis, key) in [(900, "w"), (500, "c"), (700, "w")] {
        tab.act(|page| page.seek(Time::millis(millis)));
        tab.press(key);
    }
    assert_eq!(branch_count(&tab), 1);

    let deleted = tab.read(|page| page.read(|playback| playback.branches()[0].clone()));
    tab.act(|page| page.apply(Edit::Branch(BranchEdit::Delete(0))));
    for key in ["Control+z", "Control+Shift+z"] {
        assert!(tab.press(key));
        assert_eq!(branch_count(&tab), 0, "{key}");
    }

    tab.act(|page| page.apply(Edit::Branch(BranchEdit::Restore(0, deleted))));
    tab.press("Control+z");
    assert_eq!(branch_count(&tab), 1, "a restored branch stays");
}

#[test]
fn one_history_has_the_actions_and_the_captions_of_the_sandbox_and_the_whiteboard() {
    let tab = visit("#tools");
    let mut versions = vec![text(&tab)];
    let edits: [&dyn Fn(); 4] = [
        &|| _ = tab.press("w"),
        &|| tab.act(|page| Caption::New.keep(page, "A write.", None)),
        &|| {
            tab.act(|page| page.go_by_hand());
            tab.press("w");
        },
        &|| tab.act(|page| Caption::New.keep(page, "Another one.", None)),
    ];
    tab.act(|page| page.toggle_story_editor());
    for edit in edits {
        edit();
        versions.push(text(&tab));
    }

    for expected in versions.iter().rev().skip(1) {
        assert!(tab.press("Control+z"));
        assert_eq!(text(&tab), *expected);
    }
    for expected in &versions[1..] {
        assert!(tab.press("Control+Shift+z"));
        assert_eq!(text(&tab), *expected);
    }
}

#[test]
fn hiding_a_part_keeps_the_choice_of_its_messages_and_can_be_undone() {
    let tab = visit("#demo=write-and-commit&in=tools");
    tab.act(|page| page.toggle_story_editor());
    let choices = || text(&tab).lines().filter(|line| line.contains("point messages")).count();
    let all = choices();
    assert!(all > 0);

    for words in [Some(vec!["roles", "logs"]), None] {
        tab.act(|page| session::edit(page, |editor| editor.show_only(words.clone())));
        assert_eq!(choices(), all, "{words:?}");
    }
    assert!(tab.press("Control+z"));
    assert!(text(&tab).contains("show roles logs"), "{}", text(&tab));
}

#[test]
fn a_story_that_is_made_of_an_experiment_has_the_parts_of_its_original() {
    let tab = visit(&link_to("raft 1\nservers 3\nshow roles logs\nwhen leader stop A leader.\n"));
    tab.act(|page| page.experiment());
    assert!(!text(&tab).contains("show"));

    tab.press("w");
    keep_stop(&tab, "A write.");
    assert!(text(&tab).contains("show roles logs"), "{}", text(&tab));
}
