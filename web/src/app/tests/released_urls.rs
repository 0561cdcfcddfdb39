//! Every released form of URL opens what it opened in its release. `url-released.test.mjs` says how the rows were
//! recorded, and opens one of each kind in a browser, too.

use raft_core::Time;
use serde_json::Value;

use super::steps::*;
use crate::signal::*;
use crate::state::page::Page;
use crate::state::place::activity::Layout;
use crate::text::common;

const ROWS: &str = include_str!("../../../../tests/e2e/url-released.jsonl");

/// Returns the name in the header; `None` where a view chooses it.
fn name(page: Page) -> Option<String> {
    match page.layout.get() {
        _ if page.is_embed => None,
        Layout::Lesson => Some(page.lesson.get()?.title.to_string()),
        Layout::Level => Some(page.game.get()?.title.to_string()),
        Layout::Viewer | Layout::Answer => Some(page.title_or(common::UNTITLED_STORY)),
        Layout::Tools => Some(page.title_or(common::UNTITLED)),
        _ => None,
    }
}

fn check_row(row: &Value) {
    let field = |name: &str| row[name].as_str().expect("a text");
    let url = field("url");
    let time = Time(row["t"].as_u64().expect("a time"));

    let browser = browser_with(&[]);
    browser.files.borrow_mut().insert("own.raft?a=1&in=2".into(), "raft 1\ntitle A file\nservers 3\n".into());
    let tab = visit_in(&browser, url);
    // An exercise opens at its first stop, and its row has the start of that run.
    if field("name").starts_with("Exercise:") && time == Time::ZERO && !url.starts_with('?') {
        seek(&tab, 0);
    }

    let (now, digest) = moment(&tab);
    assert_eq!((now, format!("{digest:016x}").as_str()), (time, field("digest")), "{url}");
    assert_eq!(tab.read(|page| page.layout.get().name()), field("layout"), "{url}");
    if let Some(name) = tab.read(name) {
        assert_eq!(name, field("name"), "{url}");
    }

    let heading = tab.read(|page| page.notice.get()).map(|notice| notice.head.to_string());
    assert_eq!(heading.unwrap_or_default(), field("notice"), "{url}");

    // The tab has the title of an open dialog.
    let dialog = tab.read(|page| page.dialog.get()).map(|_| tab.title().replace(" – Raft Playground", ""));
    assert_eq!(dialog.unwrap_or_default(), field("dialog"), "{url}");
}

#[test]
fn each_released_url_opens_the_same_place_at_the_same_moment() {
    for row in ROWS.lines() {
        check_row(&serde_json::from_str(row).expect("a row"));
    }
}
