//! The menu beside the selected server or message, with its actions.

use std::cell::Cell;

use leptos::html;
use leptos::prelude::*;
use leptos::web_sys::Event;
use raft_core::RoleName;
use raft_sim_engine::world::clock_and_disk_faults::Pace;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_picture::geometry::{Point, Rect, tenths};
use raft_sim_scenario::text::Text;

use super::menu_items::{DiskAndClockItems, MessageItems, RaftScopeItems, Section, ServerItems, disk, is_lost};
use super::menu_links::LinkItems;
use super::menu_place;
use crate::dom::browser;
use crate::dom::flow::Anew;
use crate::dom::resize::watch_size;
use crate::dom::signal::react;
use crate::dom::widgets::CloseButton;
use crate::drawing::{ServerState, VotingRole};
use crate::state::app_state::{Model, Page, Selection, use_page};
use crate::text::common;
use crate::text::language::t;

/// The menu of the selected server or message. It stands as near to it as it can without covering a server.
#[component]
pub fn ActionMenu(chosen: Selection) -> impl IntoView {
    let (page, shown) = (use_page(), RwSignal::new(Section::Main));
    let title = Memo::new(move |_| match chosen {
        Selection::Server(id) => id.into(),
        Selection::Client(id) => id.into(),
        Selection::Link(a, b) => common::link(a, b),
        Selection::Message(id) => message_title(page, id),
    });
    let basis = Memo::new(move |_| Basis::of(page, chosen));
    let is_built = Cell::new(false);
    let items = move || {
        basis.with(|_| ());
        // The focus may have been on one of the old items.
        if is_built.replace(true) && browser::find(":focus").is_none() {
            browser::enter(".menu");
        }
        let items = match chosen {
            Selection::Server(id) if page.embed_options.raftscope => view! { <RaftScopeItems id /> }.into_any(),
            Selection::Server(id) => match shown.get() {
                Section::Main => view! { <ServerItems id shown /> }.into_any(),
                Section::Links => view! { <LinkItems id /> }.into_any(),
                Section::DiskAndClock => view! { <DiskAndClockItems id /> }.into_any(),
            },
            Selection::Message(id) => view! { <MessageItems id /> }.into_any(),
            Selection::Client(_) | Selection::Link(..) => ().into_any(),
        };
        view! { <div class="items">{items}</div> }
    };
    let menu = NodeRef::<html::Div>::new();
    let corner = follow_corner(page, chosen, menu);
    view! {
        <div
            class="menu"
            style=("left", move || tenths(corner.get().x) + "px")
            style=("top", move || tenths(corner.get().y) + "px")
            role="dialog"
            aria-label=move || t(raft_sim_scenario::text!("Actions for {title}", title = title.get()))
            node_ref=menu
            on:keydown=move |event| menu_key(page, &event)
        >
            <h3>{move || t(title.get())}</h3>
            <Anew view=items />
            <CloseButton name="Close" close=move || page.close_menu() />
        </div>
    }
}

/// Returns the upper left corner of the menu, which follows its size and the places of the servers.
fn follow_corner(page: Page, chosen: Selection, menu: NodeRef<html::Div>) -> RwSignal<Point> {
    let (corner, size) = (RwSignal::new(Point::default()), RwSignal::new(None));
    menu.on_load(move |menu| watch_size(&menu, move |width, height| size.set(Some((width, height)))));
    react(move || {
        // A wall or a new server moves the servers while the menu is open.
        page.seats.track();
        let Some((width, height)) = size.get() else { return };
        let frame = menu.get_untracked().and_then(|menu| menu.parent_element()?.first_element_child());
        let scrolled = frame.map_or(0.0, |frame| f64::from(frame.scroll_top()));
        if let Some(target) = page.area_of(chosen) {
            // An embed has no room under its picture, and the page has it down to its bar.
            let bottom_of = |selector| browser::find(selector).map(|it| it.get_bounding_client_rect().bottom());
            let top_of_bar = browser::find(".bar").map(|bar| bar.get_bounding_client_rect().top());
            let below = top_of_bar.zip(bottom_of(".picture-box")).map_or(height, |(bar, picture)| bar - picture);
            let free = |model: &Model| {
                let (size, below) = (model.cluster_screen.size, if page.is_embed { 0.0 } else { below });
                let scale = model.cluster_screen.scale();
                let room = Rect::new(0.0, scrolled * scale, size.0 * scale, (scrolled + size.1 + below) * scale);
                let (width, height) = ((width + 2.0) * scale, (height + 2.0) * scale);
                let at = menu_place::nearest_free(&model.cluster_screen.picture.seating, target, room, width, height);
                Point { x: at.x / scale, y: at.y / scale }
            };
            corner.set(page.with(free).plus(0.0, -scrolled));
        }
    });
    corner
}

/// The state that determines the items of a menu. Keys change the run and the moment while the menu is open.
#[derive(PartialEq)]
enum Basis {
    Server { condition: Condition, leads: bool, voting_role: VotingRole, pace: Pace, disk: &'static str },
    Message { held: bool, lost: bool },
}

impl Basis {
    fn of(page: Page, chosen: Selection) -> Option<Basis> {
        page.moment.track();
        match chosen {
            Selection::Server(id) => page.cluster.with(|cluster| {
                let &ServerState { condition, role, voting_role, pace, .. } = cluster.server(id)?;
                let leads = role == RoleName::Leader;
                Some(Basis::Server { condition, leads, voting_role, pace, disk: disk(page, id).0 })
            }),
            Selection::Message(id) => Some(Basis::Message { held: page.is_held(id), lost: is_lost(page, id) }),
            Selection::Client(_) | Selection::Link(..) => None,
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
    let (all, active) = (browser::all(".items button"), browser::document().active_element());
    let here = all.iter().position(|button| Some(button) == active.as_ref());
    let count = all.len().max(1);
    let next = here.map_or(0, |here| if down { here + 1 } else { here + count - 1 } % count);
    if let Some(button) = all.get(next) {
        browser::focus_on(button);
    }
}

fn message_title(page: Page, id: u64) -> Text {
    page.watch(|playback| {
        playback.world().flights().into_iter().find(|flight| flight.id == id).map_or("message".into(), common::message)
    })
}
