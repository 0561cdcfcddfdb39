//! Undo in the sandbox.

use raft_core::Time;

use super::Tab;
use crate::state::playback::{BranchEdit, Edit};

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
