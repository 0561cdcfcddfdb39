//! A reload, Back and Forward show what the user has left.

use raft_core::Time;

use super::Tab;
use crate::state::playback::{BranchEdit, Edit};

#[test]
fn two_entries_with_one_url_keep_their_own_branches() {
    let tab = Tab::open("#tools");
    let name = |name: &str| {
        tab.act(|page| page.apply(Edit::Branch(BranchEdit::Rename(None, name.into()))));
        tab.rest();
    };
    tab.act(|page| page.pause());
    tab.act(|page| page.seek(Time::millis(500)));
    tab.press("w");
    name("first");
    let url = tab.fragment();

    tab.follow(&url);
    name("second");
    assert_eq!((tab.fragment(), tab.position()), (url, (1, 2)));

    tab.back();
    assert_eq!(tab.seen().run.expect("a run").name, "first");
    tab.forward();
    assert_eq!(tab.seen().run.expect("a run").name, "second");
}
