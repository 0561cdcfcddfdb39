//! The menu beside the selected server or message, with its actions.

use std::cell::Cell;

use leptos::prelude::event_target_value;
use leptos::web_sys::{Event, HtmlElement};
use raft_core::{RoleName, ServerId, Time};
use raft_sim_engine::world::clock_and_disk_faults::Pace;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_explain::why::Question;
use raft_sim_picture::geometry::{Point, Rect, tenths};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Change, Reconfiguration, Scope, Set, Who};

use super::{menu_place, text};
use crate::dom::browser;
use crate::dom::element::{El, html, react};
use crate::dom::resize::watch_size;
use crate::dom::signal::{Memo, RwSignal};
use crate::dom::widgets::close_button;
use crate::scene::{ServerScene, VotingRole};
use crate::state::actions::message_action;
use crate::state::app_state::{Chosen, Model, Page};
use crate::state::keymap;
use crate::state::keymap::Command;
use crate::text::common;

/// The menu of the selected server or message. It stands as near to it as it can without covering a server.
pub fn menu(page: Page) -> Option<El> {
    let chosen = page.chosen.get()?;
    let more = RwSignal::new(false);
    let title = Memo::new(move || match chosen {
        Chosen::Server(id) => id.into(),
        Chosen::Client(id) => id.into(),
        Chosen::Link(a, b) => common::link(a, b),
        Chosen::Message(id) => message_title(page, id),
    });
    let basis = Memo::new(move || Basis::of(page, chosen));
    let is_built = Cell::new(false);
    let items = move || {
        basis.with(|_| ());
        // The focus may have been on one of the old items.
        if is_built.replace(true) && browser::find(":focus").is_none() {
            browser::enter(".menu");
        }
        let items = match chosen {
            Chosen::Server(id) if page.figure.raftscope => raftscope_items(page, id),
            Chosen::Server(id) if more.get() => rare_items(page, id),
            Chosen::Server(id) => server_items(page, id, more),
            Chosen::Message(id) => message_items(page, id),
            Chosen::Client(_) | Chosen::Link(..) => Vec::new(),
        };
        Some(html("div").class("items").children(items))
    };
    let close = close_button("Close", move || page.close_menu());
    let corner = RwSignal::new(Point::default());
    let menu = html("div")
        .class("menu")
        .style("left", move || tenths(corner.get().x) + "px")
        .style("top", move || tenths(corner.get().y) + "px")
        .attr("role", "dialog")
        .follow("aria-label", move || raft_sim_scenario::text!("Actions for {title}", title = title.get()))
        .on("keydown", move |event| menu_key(page, &event));
    let element: HtmlElement = menu.as_node();
    let size = RwSignal::new(None);
    watch_size(&menu.as_node(), move |width, height| size.set(Some((width, height))));
    react(Box::new(move || {
        // A wall or a new server moves the servers while the menu is open.
        page.seats.track();
        let Some((width, height)) = size.get() else { return };
        let frame = element.parent_element().and_then(|parent| parent.first_element_child());
        let scrolled = frame.map_or(0.0, |frame| f64::from(frame.scroll_top()));
        if let Some(target) = page.whereabouts(chosen) {
            // A figure has no room under its picture.
            let free = |model: &Model| {
                let (size, below) = (model.stage.size, if page.embed { 0.0 } else { height });
                let room = Rect::new(0.0, scrolled, size.0, scrolled + size.1 + below);
                menu_place::nearest_free(&model.stage.picture.seating, target, room, width + 2.0, height + 2.0)
            };
            corner.set(page.with(free).plus(0.0, -scrolled));
        }
    }));
    Some(menu.child(html("h3").say(move || title.get())).slot(items).child(close))
}

/// The state that determines the items of a menu. Keys change the run and the moment while the menu is open.
#[derive(PartialEq)]
enum Basis {
    Server { condition: Condition, leads: bool, voting_role: VotingRole, pace: Pace, disk: &'static str },
    Message { held: bool, lost: bool },
}

impl Basis {
    fn of(page: Page, chosen: Chosen) -> Option<Basis> {
        page.moment.track();
        match chosen {
            Chosen::Server(id) => page.cluster.with(|cluster| {
                let &ServerScene { condition, role, voting_role, pace, .. } = cluster.server(id)?;
                let leads = role == RoleName::Leader;
                Some(Basis::Server { condition, leads, voting_role, pace, disk: disk(page, id).0 })
            }),
            Chosen::Message(id) => Some(Basis::Message { held: page.is_held(id), lost: is_lost(page, id) }),
            Chosen::Client(_) | Chosen::Link(..) => None,
        }
    }
}

fn menu_key(page: Page, event: &Event) {
    match browser::key(event).as_str() {
        "Escape" => {
            event.stop_propagation();
            event.prevent_default();
            page.close_menu();
        }
        "ArrowDown" | "ArrowRight" => walk(event, true),
        "ArrowUp" | "ArrowLeft" => walk(event, false),
        _ => {}
    }
}

fn walk(event: &Event, down: bool) {
    event.prevent_default();
    event.stop_propagation();
    let (all, active) = (browser::all(".items > button"), browser::document().active_element());
    let here = all.iter().position(|button| Some(button) == active.as_ref());
    let count = all.len().max(1);
    let next = here.map_or(0, |here| if down { here + 1 } else { here + count - 1 } % count);
    if let Some(button) = all.get(next) {
        browser::focus_on(button);
    }
}

/// Returns an item of the menu.
fn item(page: Page, words: &str, command: Command, act: impl Fn() + 'static) -> El {
    closing(page, button_of(words).child(html("kbd").text(keymap::shown(command))), Box::new(act))
}

fn button_of(words: &str) -> El {
    html("button").text(words)
}

/// Returns a button that also closes the menu.
fn closing(page: Page, button: El, act: Box<dyn Fn()>) -> El {
    button.click(move || {
        act();
        page.close_menu();
    })
}

fn server_items(page: Page, id: ServerId, more: RwSignal<bool>) -> Vec<El> {
    let who = Who::Server(id);
    let crash = move |words| item(page, words, Command::Crash, move || page.crash_or_restart(id));
    let pause = move |words| item(page, words, Command::Pause, move || page.pause_or_resume(id));
    let leads = page.cluster.with_untracked(|cluster| cluster.server(id).is_some_and(|s| s.role == RoleName::Leader));
    let open = move || {
        more.set(true);
        browser::enter(".menu");
    };
    let further = button_of("More …").click(open);
    let mut items = match page.condition(id) {
        Some(Condition::Down) => vec![crash("Restart").class("first")],
        Some(Condition::Paused) => vec![pause("Resume").class("first"), crash("Crash")],
        _ => {
            let mut items = vec![crash("Crash").class("first"), pause("Pause")];
            if !leads {
                items.push(item(page, "Time out now", Command::Timeout, move || _ = page.act(Action::Timeout(who))));
            }
            items.push(item(page, "Send a write to it", Command::Write, move || page.write_next(Some(id))));
            let isolate = move || _ = page.act(Action::Isolate(who));
            items.push(closing(page, button_of("Cut all its links"), Box::new(isolate)));
            items
        }
    };
    items.extend(ask_why(page, id, leads));
    items.push(further);
    items
}

/// Returns the actions of RaftScope, in its order and with its names.
fn raftscope_items(page: Page, id: ServerId) -> Vec<El> {
    let up = page.condition(id) == Some(Condition::Up);
    let leads = page.cluster.with_untracked(|cluster| cluster.server(id).is_some_and(|s| s.role == RoleName::Leader));
    let item = |words, possible: bool, act: Box<dyn Fn()>| {
        closing(page, button_of(words).flag("disabled", move || !possible), act)
    };
    let act = |action: Action| Box::new(move || _ = page.act(action.clone()));
    let restart = || Box::new(move || _ = page.restart(id));
    let first = |item: El, first: bool| if first { item.class("first") } else { item };
    vec![
        first(item("Stop", up, act(Action::Crash(Who::Server(id)))), up),
        first(item("Resume", !up, restart()), !up),
        item("Restart", up, restart()),
        item("Time out", up && !leads, act(Action::Timeout(Who::Server(id)))),
        item("Request", up, Box::new(move || page.write_next(Some(id)))),
    ]
}

/// Returns the item that explains why the server is the leader, or why it is not. The answer replaces the menu.
fn ask_why(page: Page, id: ServerId, leads: bool) -> Option<El> {
    let question = common::question(Question::NotLeader(id), !leads);
    let asks = || html("button").text(question).child(html("kbd").text(keymap::shown(Command::Why)));
    page.figure.allows(Command::Why).then(|| asks().click(move || page.ask_about_server(id)))
}

/// The rare actions of a server: membership, clock and disk.
fn rare_items(page: Page, id: ServerId) -> Vec<El> {
    let who = Who::Server(id);
    let Some(server) = page.cluster.with_untracked(|cluster| cluster.server(id).cloned()) else { return Vec::new() };
    let down = server.condition == Condition::Down;
    let change = |change| Action::Reconfigure { change, via: None };
    let voting_role = match server.voting_role {
        VotingRole::Outside => ("Add to the cluster", change(Reconfiguration::Add(who))),
        VotingRole::Learner => ("Promote to voter", change(Reconfiguration::Promote(who))),
        _ => ("Remove from the cluster", change(Reconfiguration::Remove(who))),
    };
    let clock = |percent| Pace::percent(percent).map(|pace| Action::Clock(who, pace));
    let mut actions = vec![];
    if !down && server.role != RoleName::Leader {
        actions.push(("Transfer leadership to it", Action::Transfer { to: who, via: None }));
    }
    actions.push(voting_role);
    if !down {
        actions.push(("Take a snapshot", Action::Snapshot(who)));
        actions.push(disk(page, id));
        let clocks = [("Clock at double speed", 200), ("Clock at half speed", 50), ("Correct its clock", 100)];
        let others = clocks.into_iter().filter(|(_, percent)| server.pace.as_percent() != *percent);
        actions.extend(others.filter_map(|(words, percent)| Some((words, clock(percent)?))));
    }
    actions.push((
        if down { "Lose its last entry" } else { "Crash and lose its last entry" },
        Action::Lose { who, last: 1 },
    ));
    actions.push((if down { "Lose its vote" } else { "Crash and lose its vote" }, Action::ForgetVote(who)));
    actions.push((if down { "Wipe its disk" } else { "Crash and wipe its disk" }, Action::Wipe(who)));
    let links = closing(page, button_of(text::NEXT).class("first"), Box::new(move || page.choose_link_of(id)));
    let mut items = vec![links];
    if !down {
        items.push(clock_field(page, id, server.pace));
    }
    page.cluster.with_untracked(|cluster| {
        actions.retain(|(_, action)| cluster.protocol.refuses(action, &cluster.bugs).is_none())
    });
    for (words, action) in actions {
        items.push(closing(page, button_of(words), Box::new(move || _ = page.act(action.clone()))));
    }
    items.push(closing(page, button_of("Cut its outgoing links"), Box::new(move || cut_off(page, id, true))));
    items.push(closing(page, button_of("Cut its incoming links"), Box::new(move || cut_off(page, id, false))));
    items
}

/// The field for the speed of its clock. 1 is the correct speed.
fn clock_field(page: Page, id: ServerId, pace: Pace) -> El {
    let set = move |event| {
        if let Some(pace) = Pace::parse(&["x", event_target_value(&event).trim()].concat()) {
            page.act(Action::Clock(Who::Server(id), pace));
            page.close_menu();
        }
    };
    let field = html("input").attr("type", "number").attr("min", "0.01").attr("max", "100").attr("step", "0.01");
    let field = field.attr("value", pace.to_string().trim_start_matches('x')).on("change", set);
    html("label").class("clock-rate").child(html("span").text(text::CLOCK_RATE)).child(field)
}

/// Returns the action that makes the disk slow, or fast again.
fn disk(page: Page, id: ServerId) -> (&'static str, Action) {
    const SLOW: Time = Time::millis(50);
    let slow = page.world(|world| world.settings().fsync(id) >= SLOW);
    let (words, time) = if slow { ("Normal disk speed", Time::ZERO) } else { ("Slow disk: 50 ms per write", SLOW) };
    (words, Action::Set(Set { change: Change::Fsync(time), on: Scope::Server(id) }))
}

/// Cuts all links of a server in one direction.
fn cut_off(page: Page, id: ServerId, sends: bool) {
    for other in page.roster.get_untracked().0.into_iter().filter(|other| *other != id) {
        let (from, to) = if sends { (id, other) } else { (other, id) };
        page.act(Action::Cut { from: Who::Server(from), to: Who::Server(to), both: false });
    }
}

fn message_items(page: Page, id: u64) -> Vec<El> {
    let held = page.is_held(id);
    let action_button = move |words, command: Command| {
        item(page, words, command, move || page.act_on_message(id, message_action(command, held)))
    };
    if is_lost(page, id) {
        return vec![html("p").class("empty first").attr("tabindex", "-1").text("This message will be lost.")];
    }
    if page.figure.raftscope {
        let drop = move || page.act_on_message(id, message_action(Command::Drop, held));
        return vec![closing(page, button_of("Drop"), Box::new(drop)).class("first")];
    }
    vec![
        action_button("Drop", Command::Drop).class("first"),
        action_button(if held { "Release" } else { "Hold" }, Command::Hold),
        action_button("Deliver now", Command::Deliver),
        action_button("Duplicate", Command::Duplicate),
    ]
}

fn is_lost(page: Page, id: u64) -> bool {
    page.world(|world| world.flights().iter().any(|flight| flight.id == id && flight.lost.is_some()))
}

fn message_title(page: Page, id: u64) -> Text {
    page.watch(|playback| {
        playback.world().flights().into_iter().find(|flight| flight.id == id).map_or("message".into(), common::message)
    })
}
