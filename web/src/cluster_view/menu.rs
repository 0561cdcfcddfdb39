//! The menu beside the selected server: its state, then its actions.

use leptos::html;
use leptos::prelude::*;
use leptos::web_sys::{Element, Event};
use raft_core::ServerId;
use raft_sim_picture::geometry::{Point, Rect, tenths};
use raft_sim_picture::marks::hue;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::menu_items::{Section, ShownSection};
use super::menu_place;
use super::server_actions::{CardActions, MenuActions};
use crate::components::message_card::CardFields;
use crate::dom::browser;
use crate::dom::flow::Anew;
use crate::dom::resize::watch_size;
use crate::dom::widgets::CloseButton;
use crate::dom::zoom::{layout_rect, zoom_of};
use crate::host;
use crate::host::loading::split_points;
use crate::signal::{WithSome as _, react};
use crate::state::page::{Page, use_page};
use crate::state::selection::{Selection, server_fields};
use crate::text::common;
use crate::text::language::t;

/// The width of the menu's two borders, which its measured size lacks.
const BORDERS: f64 = 2.0;

split_points! {
    /// A server's menu, and the same actions on its card. Only a click needs them.
    pub(crate) static MENU: Menu in Menu {
        of_server: fn(ServerId) -> AnyView = |id| view! { <ServerMenu id /> }.into_any();
        on_card: fn(ServerId) -> AnyView = |id| view! { <CardActions id /> }.into_any();
    }
}

/// Returns the menu of a server, which is empty until its code has arrived.
pub(super) fn of_server(id: ServerId) -> AnyView {
    // A press moves the focus into its menu at once, which is too early then.
    let is_late = MENU.get().is_none();
    MENU.view(move |menu| {
        if is_late {
            host::focus_first_in(".menu");
        }
        (menu.of_server)(id)
    })
}

/// The menu of a server. It is as near to the server as it can be without covering one.
#[component]
fn ServerMenu(id: ServerId) -> impl IntoView {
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
            on:keydown=move |event| handle_key(page, &event)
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

    // An embed like RaftScope shows the state beside the picture.
    let has_state = untrack(|| page.reveal()).has_state && !page.embed_options.raftscope;
    let fields = Memo::new(move |_| {
        if !has_state || shown.get() != Section::Main {
            return None;
        }
        let mut fields = page.watch(|playback| server_fields::variables(playback.world(), id));
        fields.extend(page.world(|world| server_fields::timer(world, id)));
        Some(fields)
    });
    let state = move || fields.get().map(|fields| view! { <CardFields fields /> });

    view! {
        <div class=move || format!("menu-head hue{}", hue(server.with_some(|server| server.term)))>
            <h3>
                {move || t(Text::from(id))} " "
                <small>{move || t(server.with_some(|server| common::role(server.role, server.condition)))}</small>
            </h3>
            <Anew view=state />
        </div>
    }
}

/// Returns the upper left corner of the menu, which follows its size and the positions of the servers.
fn follow_corner(page: Page, server: Selection, menu: NodeRef<html::Div>) -> RwSignal<Point> {
    let corner = RwSignal::new(Point::default());
    let size = RwSignal::new(None);
    menu.on_load(move |menu| watch_size(&menu, move |width, height| size.set(Some((width, height)))));

    react(move || {
        // A wall or a new server moves the servers while the menu is open.
        page.seats.track();
        let Some((width, height)) = size.get() else { return };

        // The picture scrolls in its frame, and the menu is outside of that frame.
        let frame = menu.get_untracked().and_then(|menu| menu.parent_element()?.first_element_child());
        if let Some((frame, target)) = frame.zip(page.area_of(server)) {
            corner.set(free_corner(page, target, (width + BORDERS, height + BORDERS), &frame));
        }
    });
    corner
}

/// Returns the best corner for a menu of this size, from the corner of the picture's frame. `target` is in the units of
/// the picture, and all other lengths are in pixels.
fn free_corner(page: Page, target: Rect, (width, height): (f64, f64), frame: &Element) -> Point {
    let scroll = Point { x: 0.0, y: f64::from(frame.scroll_top()) };
    let room = room_in_window(frame, height).moved(scroll);

    page.with(|model| {
        let screen = &model.cluster_screen;
        let scale = screen.scale();
        let room = Rect::new(room.left * scale, room.top * scale, room.right * scale, room.bottom * scale);
        let corner = menu_place::nearest_free(&screen.picture.seating, target, room, width * scale, height * scale);
        Point { x: corner.x / scale, y: corner.y / scale - scroll.y }
    })
}

/// Returns the room for a menu of this height: from the top of the picture down to the control bar, and as much more of
/// the window as it needs.
fn room_in_window(frame: &Element, height: f64) -> Rect {
    let picture = layout_rect(frame);
    let window_bottom = host::height() / zoom_of(frame);
    let bar_top = browser::find(".bar").map_or(window_bottom, |bar| layout_rect(&bar).top);
    let needed = height + menu_place::MARGIN;

    let top = picture.top.min(window_bottom - needed).max(0.0);
    let bottom = bar_top.max(top + needed).min(window_bottom);
    Rect::new(0.0, top - picture.top, picture.width(), bottom - picture.top)
}

fn handle_key(page: Page, event: &Event) {
    match browser::key(event).as_str() {
        "Escape" => {
            event.stop_propagation();
            event.prevent_default();
            page.close_menu();
        }
        "ArrowDown" | "ArrowRight" => move_focus(event, 1),
        "ArrowUp" | "ArrowLeft" => move_focus(event, -1),
        _ => {}
    }
}

/// Focuses the next item (1) or the previous one (-1), and wraps around at the ends.
fn move_focus(event: &Event, direction: isize) {
    event.prevent_default();
    event.stop_propagation();

    let buttons = browser::all(".items button:enabled");
    let focused = browser::document().active_element();
    let next = match buttons.iter().position(|button| Some(button) == focused.as_ref()) {
        Some(index) => (index + buttons.len()).wrapping_add_signed(direction) % buttons.len(),
        None => 0,
    };
    if let Some(button) = buttons.get(next) {
        browser::focus_on(button);
    }
}
