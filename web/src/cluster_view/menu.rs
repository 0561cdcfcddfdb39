//! The menu beside the selected server: its state, then its actions.

use leptos::html;
use leptos::prelude::*;
use leptos::web_sys::Event;
use raft_core::ServerId;
use raft_sim_picture::geometry::{Point, Rect, tenths};
use raft_sim_picture::marks::hue_of_eight;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::menu_items::{Section, ShownSection};
use super::menu_place;
use super::server_actions::MenuActions;
use crate::components::message_card::CardFields;
use crate::dom::browser;
use crate::dom::flow::Anew;
use crate::dom::resize::watch_size;
use crate::dom::signal::{WithSome as _, react};
use crate::dom::widgets::CloseButton;
use crate::state::app_state::{Model, Page, Selection, use_page};
use crate::state::server_fields;
use crate::text::common;
use crate::text::language::t;

/// The menu of a server. It is as near to the server as it can be without covering one.
#[component]
pub fn ServerMenu(id: ServerId) -> impl IntoView {
    let page = use_page();
    let shown = ShownSection::default();
    let menu = NodeRef::<html::Div>::new();
    let corner = follow_corner(page, Selection::Server(id), menu);
    view! {
        <div
            class="menu"
            style=("left", move || tenths(corner.get().x) + "px")
            style=("top", move || tenths(corner.get().y) + "px")
            role="dialog"
            aria-label=move || t(text!("Actions for {title}", title = id))
            node_ref=menu
            on:keydown=move |event| menu_key(page, &event)
        >
            <MenuHead id shown />
            <MenuActions id shown />
            <CloseButton name="Close" close=move || page.close_menu() />
        </div>
    }
}

/// The name and the role of the server, and in the main section its state.
#[component]
fn MenuHead(id: ServerId, shown: ShownSection) -> impl IntoView {
    let page = use_page();
    let server = Memo::new(move |_| page.cluster.with(|cluster| cluster.server(id).cloned()));
    // An exam can ask for the state, and an embed like RaftScope shows it beside the picture.
    let has_state = !page.embed_options.exam && !page.embed_options.raftscope;
    let fields = Memo::new(move |_| {
        let is_shown = has_state && shown.get() == Section::Main;
        is_shown.then(|| {
            let mut fields = page.watch(|playback| server_fields::variables(playback.world(), id));
            fields.extend(page.world(|world| server_fields::timer(world, id)));
            fields
        })
    });
    let state = move || fields.get().map(|fields| view! { <CardFields fields /> });
    view! {
        <div class=move || format!("menu-head hue{}", hue_of_eight(server.with_some(|server| server.term)))>
            <h3>
                {move || t(Text::from(id))} " "
                <small>{move || t(server.with_some(|server| common::role(server.role, server.condition)))}</small>
            </h3>
            <Anew view=state />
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
    let all = browser::all(".items button:enabled");
    let active = browser::document().active_element();
    let here = all.iter().position(|button| Some(button) == active.as_ref());
    let count = all.len().max(1);
    let next = here.map_or(0, |here| if down { here + 1 } else { here + count - 1 } % count);
    if let Some(button) = all.get(next) {
        browser::focus_on(button);
    }
}
