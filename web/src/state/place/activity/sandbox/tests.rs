//! Tests of each transition of the sandbox, from each mode.

use super::*;
use crate::state::place::activity::{Activity, Layout, RunKind};

const AUTO: Mode = Mode::Auto(Tools::Shown);
const BARE_AUTO: Mode = Mode::Auto(Tools::Hidden);
const WHITEBOARD: Mode = Mode::Whiteboard { returns_to: Tools::Shown };
const BARE_WHITEBOARD: Mode = Mode::Whiteboard { returns_to: Tools::Hidden };
const VIEWER: Mode = Mode::Viewer;
const MODES: [Mode; 5] = [AUTO, BARE_AUTO, WHITEBOARD, BARE_WHITEBOARD, VIEWER];

fn route(url: &str) -> Route {
    Route::parse(url).expect("a route")
}

/// Returns a sandbox with every field set, so that a test sees each field that a transition drops.
fn full() -> Sandbox {
    Sandbox {
        trial: None,
        mode: AUTO,
        library_scenario: Some("terms"),
        answer: Some(ShownAnswer { name: "term".into(), question: "Why?", text: "Because.".into(), lesson: None }),
        typed_rule: Some("voters / 2".into()),
        saved_story: Some("draft".into()),
        back: Some(Box::new(route("#lesson=copies&stop=3"))),
    }
}

/// Checks that a transition leads from [`MODES`] to `modes`, and from the other fields of [`full`] to `rest`.
#[track_caller]
fn check(transition: impl Fn(Sandbox) -> Sandbox, modes: [Mode; 5], rest: Sandbox) {
    for (from, to) in MODES.into_iter().zip(modes) {
        assert_eq!(transition(Sandbox { mode: from, ..full() }), Sandbox { mode: to, ..rest.clone() }, "from {from:?}");
    }
}

#[test]
fn the_switch_keeps_everything_including_the_visibility_of_the_tools() {
    check(Sandbox::on_whiteboard, [WHITEBOARD, BARE_WHITEBOARD, WHITEBOARD, BARE_WHITEBOARD, WHITEBOARD], full());
    check(Sandbox::off_whiteboard, [AUTO, BARE_AUTO, AUTO, BARE_AUTO, VIEWER], full());
}

#[test]
fn a_copy_does_not_overwrite_its_story_but_links_back_to_it() {
    let modes = [AUTO, BARE_AUTO, AUTO, BARE_AUTO, VIEWER];
    check(|sandbox| sandbox.playing_copy(None), modes, Sandbox { saved_story: None, ..full() });

    let story = route("#demo=terms&in=board");
    let back = Some(Box::new(Route { saved_story: Some("draft".into()), ..story.clone() }));
    check(|sandbox| sandbox.playing_copy(Some(story.clone())), modes, Sandbox { saved_story: None, back, ..full() });
}

#[test]
fn the_return_from_a_copy_edits_the_saved_story_again() {
    check(
        |sandbox| sandbox.playing_copy(Some(route("#demo=terms&in=board"))).back_on_whiteboard(),
        [WHITEBOARD, BARE_WHITEBOARD, WHITEBOARD, BARE_WHITEBOARD, WHITEBOARD],
        Sandbox { back: None, ..full() },
    );
}

#[test]
fn the_viewer_drops_the_answer_and_the_rule() {
    check(Sandbox::in_viewer, [VIEWER; 5], Sandbox { answer: None, typed_rule: None, ..full() });
}

#[test]
fn an_experiment_keeps_only_the_library_scenario_and_links_back_to_its_stop() {
    let stop = route("#demo=terms&stop=2");
    let rest = Sandbox { library_scenario: Some("terms"), back: Some(Box::new(stop.clone())), ..Sandbox::default() };
    for mode in [AUTO, WHITEBOARD] {
        check(|sandbox| sandbox.experimenting(mode, stop.clone()), [mode; 5], rest.clone());
    }
}

#[test]
fn an_experiment_asks_what_if_until_it_is_saved() {
    let experiment = full().experimenting(WHITEBOARD, route("#demo=terms&stop=2"));
    assert!(experiment.is_what_if());

    let saved = Sandbox { saved_story: Some("copy".into()), ..experiment };
    assert!(!saved.is_what_if());
}

#[test]
fn editing_keeps_only_the_saved_story() {
    let rest = Sandbox { saved_story: Some("draft".into()), ..Sandbox::default() };
    check(|sandbox| Sandbox::editing(sandbox.saved_story), [WHITEBOARD; 5], rest);
}

#[test]
fn the_tools_open_from_every_mode_and_do_not_overwrite_a_story() {
    check(Sandbox::with_tools, [AUTO; 5], Sandbox { saved_story: None, ..full() });
}

#[test]
fn hiding_the_tools_leaves_neither_the_whiteboard_nor_the_viewer() {
    check(Sandbox::without_tools, [BARE_AUTO, BARE_AUTO, BARE_WHITEBOARD, BARE_WHITEBOARD, VIEWER], full());
}

#[test]
fn each_mode_has_its_layout_and_only_the_whiteboard_cannot_be_presented() {
    for (mode, plain, with_answer, presented) in [
        (AUTO, Layout::Tools, Layout::Tools, Layout::Present),
        (BARE_AUTO, Layout::Exercise, Layout::Answer, Layout::Present),
        (WHITEBOARD, Layout::Whiteboard, Layout::Whiteboard, Layout::Whiteboard),
        (BARE_WHITEBOARD, Layout::Whiteboard, Layout::Whiteboard, Layout::Whiteboard),
        (VIEWER, Layout::Viewer, Layout::Viewer, Layout::Present),
    ] {
        assert_eq!(Activity::from(Sandbox { mode, answer: None, ..full() }).layout(false), plain, "{mode:?}");
        let activity = Activity::from(Sandbox { mode, ..full() });
        assert_eq!([activity.layout(false), activity.layout(true)], [with_answer, presented], "{mode:?}");
    }
}

#[test]
fn the_frame_of_a_url_and_the_kind_of_its_run_choose_the_mode() {
    for (frame, run, mode) in [
        ("", RunKind::Other, AUTO),
        ("", RunKind::DrawnStory, WHITEBOARD),
        ("&in=tools", RunKind::DrawnStory, AUTO),
        ("&in=exercise", RunKind::Exercise, BARE_AUTO),
        ("&in=board", RunKind::Other, WHITEBOARD),
        ("&in=board", RunKind::Exercise, BARE_WHITEBOARD),
    ] {
        let activity = Activity::of_run(&route(&format!("#demo=terms{frame}")), Sandbox::default(), run, false);
        assert_eq!(activity.sandbox().map(|sandbox| sandbox.mode), Some(mode), "{run:?}{frame}");
    }
}
