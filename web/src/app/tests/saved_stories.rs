//! The sandbox and the whiteboard save a story with each edit, and overwrite no other version of it.

use raft_core::{RoleName, ServerId};
use raft_sim_scenario::{Action, Reconfiguration, Who};

use super::Tab;
use super::steps::*;
use crate::signal::*;
use crate::state::place::activity::Layout;
use crate::whiteboard::stops;

const SANDBOX: &str = "#tools&at=1s";

fn saved_names(tab: &Tab) -> Vec<String> {
    SavedWork::open(tab).names()
}

fn time_out(tab: &Tab, server: u32) {
    assert!(tab.act(|page| page.act(Action::Timeout(Who::Server(ServerId(server))))));
}

/// Uses the switch *By hand*.
fn turn(tab: &Tab, is_by_hand: bool) {
    tab.act(|page| if is_by_hand { page.go_by_hand() } else { page.go_auto() });
    tab.rest();
    assert_eq!(tab.seen().place.layout == Layout::Whiteboard, is_by_hand);
}

/// Presses a stop in the strip. The first one has the number 1.
#[track_caller]
fn show_stop(tab: &Tab, number: usize, caption: &str) {
    let strip = tab.act(|page| {
        let strip = Owner::new();
        strip.with(|| stops::follow(page));
        strip
    });
    let stop = tab.read(stops::listed).remove(number - 1);
    assert_eq!(stop.caption.text(), caption);
    tab.act(|page| stops::show(page, &stop));
    tab.read(|_| strip.cleanup());
}

#[test]
fn a_run_is_saved_from_its_first_caption_with_later_actions_and_is_one_story_in_both_modes() {
    let tab = visit(SANDBOX);
    tab.press("w");
    assert!(saved_names(&tab).is_empty());
    keep_stop(&tab, "Mine.");
    turn(&tab, true);
    turn(&tab, false);
    assert!(tab.act(|page| page.reconfigure(Reconfiguration::Add(Who::Server(ServerId(6))))));
    let written = (text(&tab), moment(&tab));

    let later = visit_again(tab, SANDBOX);
    later.press("c");
    assert_eq!(saved_names(&later), ["Mine."]);
    SavedWork::open(&later).open_run("Mine.");
    assert_eq!((text(&later), moment(&later)), written);
    seek(&later, 2_000);
    keep_stop(&later, "More.");
    assert_eq!(saved_names(&later), ["More."]);
}

#[test]
fn a_story_of_the_library_with_the_users_captions_is_saved_once_whichever_rules_are_on() {
    let tab = visit("#demo=double-vote&at=1s");
    keep_stop(&tab, "Caption 1.");
    for (change, number) in [toggle_one_vote, toggle_one_vote, reload, toggle_one_vote, toggle_one_vote].iter().zip(2..)
    {
        change(&tab);
        seek(&tab, number * 1_000);
        keep_stop(&tab, &format!("Caption {number}."));
    }

    let later = visit_again(tab, "#tools");
    let name = "Broken: two votes in one term";
    assert_eq!(saved_names(&later), [name]);
    SavedWork::open(&later).open_run(name);
    assert_eq!(text(&later).matches("stop Caption ").count(), 6);
}

#[test]
fn two_tabs_that_edit_one_story_lose_neither_version() {
    let first = visit("#board");
    keep_stop(&first, "Both.");
    let second = visit_in(&first.browser(), "#board");
    SavedWork::open(&second).open_run("Both.");
    time_out(&second, 2);
    keep_stop(&second, "Second.");

    // The events from the other tab arrive.
    first.read(|_| ());
    time_out(&first, 1);
    assert!(notice(&first).starts_with("Another tab has changed this story."), "{}", notice(&first));
    keep_stop(&first, "First.");
    assert_eq!(saved_names(&first), ["First.", "Second."]);

    SavedWork::open(&first).open_run("Second.");
    show_stop(&first, 2, "Second.");
    let role = first.read(|page| page.world(|world| world.servers()[1].view().map(|view| view.role)));
    assert_eq!(role, Some(RoleName::Candidate));
}

#[test]
fn after_auto_and_a_reload_by_hand_returns_to_the_story_with_its_later_stops() {
    let tab = visit("#board");
    keep_stop(&tab, "One.");
    time_out(&tab, 1);
    keep_stop(&tab, "Two.");
    let written = text(&tab);

    show_stop(&tab, 1, "One.");
    turn(&tab, false);
    reload(&tab);
    turn(&tab, true);
    assert_eq!(text(&tab), written);

    show_stop(&tab, 2, "Two.");
    time_out(&tab, 2);
    keep_stop(&tab, "Three.");
    assert_eq!(saved_names(&tab), ["Three."]);
}
