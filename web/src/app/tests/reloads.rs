//! A reload, Back and Forward show what the user has left.

use raft_core::Time;

use super::Tab;
use crate::host::loading::{self, Chunk, Purpose};
use crate::host::memory::{Browser, Downloads};
use crate::signal::*;
use crate::state::playback::{BranchEdit, Edit, StoryCommand};

#[test]
fn the_next_story_stays_that_of_the_readers_list() {
    let tab = Tab::open("#library");
    tab.follow("#demo=first-election");
    assert_eq!(tab.seen().place.next_story, Some("write-and-commit"));

    tab.reload();
    assert_eq!(tab.seen().place.next_story, Some("write-and-commit"));

    tab.follow("#library=elections");
    tab.follow("#demo=first-election");
    assert_eq!(tab.seen().place.next_story, Some("terms"));

    tab.back();
    tab.back();
    assert_eq!(tab.seen().place.next_story, Some("write-and-commit"));
}

#[test]
fn a_reload_of_the_playing_home_page_keeps_its_moment() {
    let tab = Tab::open("");
    tab.until("a leader", |page| page.cluster.get().leader.is_some());
    tab.act(|page| page.crash_leader());
    let crashed_at = tab.read(|page| page.now());
    tab.until("the next leader", |page| page.cluster.get().leader.is_some());

    let before = tab.seen();
    tab.reload();
    assert!(tab.read(|page| page.now()) > crashed_at);
    assert_eq!(tab.seen(), before);
}

#[test]
fn a_question_that_the_reader_returns_to_offers_its_answer() {
    let tab = Tab::open("#demo=first-election&stop=3");
    tab.act(|page| page.turn(StoryCommand::Back));

    assert_eq!(tab.seen().moment.expect("a run").shows_answer, Some(true));
    assert_eq!(tab.seen(), Tab::open("#demo=first-election&stop=2").seen());
}

#[test]
fn an_action_right_before_back_or_a_reload_is_kept() {
    let tab = Tab::open("#demo=terms");
    tab.follow("#tools");
    let write_twice = || {
        tab.act(|page| page.pause());
        tab.press("w");
        tab.press("w");
        tab.seen()
    };

    let written = write_twice();
    tab.back();
    tab.forward();
    assert_eq!(tab.seen(), written);

    let written = write_twice();
    tab.reload();
    assert_eq!(tab.seen(), written);
}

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

#[test]
fn the_arrival_of_the_tools_leaves_the_share_link_of_a_story_alone() {
    let story = Tab::open("#demo=first-election").read(|page| page.link());
    let browser = Browser::new();
    let tab = Tab::open_in(&browser, &story);
    let before = tab.read(|page| page.scenario());

    browser.downloads.set(Downloads::Held);
    tab.read(|_| loading::load_chunk(Chunk::Tools, Purpose::Other, Box::new(|| ())));
    assert!(tab.deliver_download());

    assert_eq!(tab.read(|page| page.scenario()), before);
    assert!(!before.labels.supplied.is_empty(), "a change of the run must hide the story's captions");
}
