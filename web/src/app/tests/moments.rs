//! Keys, commands and links agree on a moment, even among the events of one time.

use raft_core::Time;

use super::Tab;
use super::steps::*;
use crate::embed::commands::Request;
use crate::embed::requests;
use crate::state::page::tasks::ViewTask;

const SLIDE: &str = "?embed=1&slide=1&clicker=1&controls=sandbox&poster=0";

fn has_asked_for_previous_slide(tab: &Tab) -> bool {
    tab.view_tasks().iter().any(|task| matches!(task, ViewTask::TurnSlide { is_forward: false }))
}

#[test]
fn the_arrow_keys_the_command_step_and_a_link_count_events() {
    let run = link_to(
        "raft 1\nservers 3\nat 0ms timeout S1\nat 2s write x=1\nat 3s stop Look.\nat 4s ask \"Who leads?\" (S1) S2\n",
    );
    let tab = visit(&format!("{run}&event=100"));
    for key in ["ArrowRight", "ArrowRight", "ArrowLeft"] {
        tab.press(key);
    }
    tab.act(|page| requests::execute(page, Request::Step(2), Box::new(|_| ())));

    assert_eq!(moment(&tab), moment(&visit(&format!("{run}&event=103"))));
}

#[test]
fn a_message_can_be_dropped_while_others_of_its_time_have_arrived() {
    let run = link_to("raft 1\nset latency 10ms\nat 0ms timeout S1\n");
    let tab = visit(&format!("{run}&at=10ms&event=2&in=tools"));
    tab.press("m");
    tab.press("d");

    let terms = tab.read(|page| page.world(|world| Vec::from_iter(world.servers().iter().map(|it| it.term().0))));
    assert_eq!(terms, [1, 1, 0, 0, 0]);
    assert!(text(&tab).contains("at 9999us drop S1->S3 vote"), "{}", text(&tab));
}

#[test]
fn on_a_slide_page_up_returns_to_the_teachers_moment_and_no_further() {
    let tab = Tab::open(&format!("{SLIDE}#tools&at=1s"));
    tab.rest();
    tab.act(|page| page.crash_leader());
    tab.act(|page| page.play());
    tab.until("a later moment", |page| page.now() > Time::millis(1_020));

    for press in ["first", "second"] {
        tab.press("PageUp");
        tab.pass(400);
        let shown = tab.read(|page| (page.now(), page.read(|playback| playback.is_playing())));
        assert_eq!(shown, (Time::millis(1_000), false), "{press}");
    }
}

#[test]
fn page_up_at_the_moment_that_a_slide_opens_asks_for_the_previous_slide() {
    for link in ["#tools&event=40", "#tools&at=1s", "#trial=batch"] {
        let tab = Tab::open(&format!("{SLIDE}{link}"));
        tab.rest();
        assert!(tab.read(|page| page.now() > Time::ZERO && !page.read(|playback| playback.is_playing())), "{link}");
        assert!(!has_asked_for_previous_slide(&tab), "{link}");

        tab.press("PageUp");
        assert!(has_asked_for_previous_slide(&tab), "{link}");
    }
}
