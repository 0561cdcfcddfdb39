//! The box of the picture, and its clicks and keys.
//!
//! The SVG has an empty group that `paint` fills in each frame, so the listeners are on the SVG itself. They find a
//! server by the event's element, and a message by the position of the pointer.

use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{Element, Event, KeyboardEvent, MouseEvent};
use leptos::{html, svg};
use raft_core::ServerId;
use raft_sim_picture::Arrangement;
use raft_sim_picture::geometry::{Rect, tenths};
use raft_sim_scenario::text;

use super::{menu, server_middles, text as texts, wall_gesture};
use crate::dom::browser;
use crate::dom::direction::directed;
use crate::dom::flow::{Anew, Each};
use crate::dom::icons::PlayIcon;
use crate::dom::resize::watch_box;
use crate::dom::zoom::window_rect;
use crate::drawing::canvas::Access;
use crate::drawing::emphasis::Fact;
use crate::drawing::painter::{fact_of, point_in};
use crate::drawing::screen::Screen;
use crate::host;
use crate::signal::{WithSome as _, react};
use crate::state::embed_options::{Control, Part};
use crate::state::page::tasks::ViewTask;
use crate::state::page::{PICTURE_SUMMARY, Page, use_page};
use crate::state::playback::Playback;
use crate::state::selection::Selection;
use crate::state::selection::reveal::Checks;
use crate::text::common;
use crate::text::language::{authored, t};

/// The greatest distance between a click and the edge of its message.
pub const NEAR_MESSAGE: f64 = 10.0;

/// The same while time runs, because the hand lags behind a moving target.
const NEAR_MOVING_MESSAGE: f64 = 24.0;

/// The greatest horizontal distance between the middle of a control and a click of assistive software.
const CENTRE_TOLERANCE: f64 = 2.0;

/// The height to which the control of a small message grows.
const MIN_TARGET_HEIGHT: f64 = 24.0;

/// The picture, the menu of the selected server, and then the children, all in one box.
#[component]
pub fn ClusterPicture(children: Children) -> impl IntoView {
    let page = use_page();
    let frame = NodeRef::<html::Div>::new();
    let group = NodeRef::<svg::G>::new();
    // An embed of the logs alone has no servers or links to act on.
    let has_only_logs = untrack(|| page.arrangement()) == Arrangement::Logs;
    attach(page, frame, group, if has_only_logs { Access::Logs } else { Access::Everything });

    // These signals change the picture without changing the run, so they must request a redraw.
    react(move || {
        page.arrangement();
        page.selection.track();
        page.is_menu_open.track();
        page.sentences.track();
        page.halt.track();
        page.lesson.track();
        page.redraw_soon();
    });

    let label = move || {
        if has_only_logs {
            return t(texts::LOGS);
        }
        t(page.roster.with(|roster| text!("Cluster of {servers}", servers = common::servers(roster.servers.len()))))
    };
    // A story's cover has its own control, and its own description of the picture. A summary hides the picture.
    let is_inert = move || page.is_covered() || page.lesson.with_some(|lesson| lesson.is_summary());
    let menu = move || {
        if !page.is_menu_open.get() {
            return None;
        }
        let id = page.selection.get()?.server()?;
        Some(menu::of_server(id))
    };

    view! {
        <div class="picture-box" style=("--servers", move || server_count(page))>
            <div class="picture-frame" inert=is_inert node_ref=frame>
                <svg
                    class=if has_only_logs { "logs-picture" } else { "picture" }
                    role="group"
                    aria-label=label
                    aria-describedby=move || (!page.playing.get()).then(|| PICTURE_SUMMARY.to_owned())
                    on:click=move |event| press(page, &event)
                    on:contextmenu=move |event| press(page, &event)
                    on:keydown=move |event| handle_server_key(page, &event)
                >
                    <g node_ref=group />
                    <MessageTargets />
                </svg>
            </div>
            <Anew view=menu />
            {children()}
        </div>
    }
}

/// Returns the number of servers, from which the stylesheet computes the height that they need.
fn server_count(page: Page) -> String {
    page.roster.with(|roster| roster.servers.len().to_string())
}

/// Makes a group the canvas of the screen, which has the size of the frame.
fn attach(page: Page, frame: NodeRef<html::Div>, group: NodeRef<svg::G>, access: Access) {
    react(move || {
        let (Some(frame), Some(group)) = (frame.get(), group.get()) else { return };
        page.try_update(|model| model.cluster_screen = Screen::new(group.into(), access));

        let watched = frame.clone();
        watch_box(&frame, move |width, height| {
            // A removed frame still reports the size 0, which must not reach the screen of its successor.
            if watched.is_connected() {
                page.try_update(|model| model.cluster_screen.resize(width, height, page.is_in_workspace()));
                page.repaint();
            }
        });
    });
}

/// Returns the server that an event happened on.
fn server_of(event: &Event) -> Option<Selection> {
    match fact_of(&browser::closest(&browser::target(event)?, ".server")?)? {
        Fact::Server(id) => Some(Selection::Server(id)),
        _ => None,
    }
}

/// Opens the menu or the card of what is under the pointer. A click beside everything clears the selection.
fn press(page: Page, event: &MouseEvent) {
    let Some(svg) = event.current_target().map(JsCast::unchecked_into::<Element>) else { return };
    // The browser also reports the end of a drag that has drawn a wall as a click.
    if wall_gesture::drawn(page) {
        return;
    }

    let pressed = message_under(page, &svg, event).map(Selection::Message).or_else(|| server_of(event));
    let is_unstarted_embed = page.poster.get_untracked();
    if is_unstarted_embed && !opens_before_start(page, pressed, event) {
        start_embed(page, event);
    } else if let Some(selection) = pressed {
        activate(page, selection, event);
    } else if event.type_() == "click" {
        click_beside_servers(page, &svg, event);
    }
}

/// Returns true if a press opens a card or a menu in an embed that has not started. Any other press starts it.
fn opens_before_start(page: Page, pressed: Option<Selection>, event: &MouseEvent) -> bool {
    if page.embed_options.exam {
        return false;
    }
    match pressed {
        Some(Selection::Server(_)) => page.embed_options.has(Control::Faults),
        Some(_) => true,
        None => browser::target(event).is_some_and(|target| browser::closest(&target, ".cell, .client").is_some()),
    }
}

fn start_embed(page: Page, event: &MouseEvent) {
    if event.type_() == "click" {
        event.stop_propagation();
        page.play();
    }
}

fn click_beside_servers(page: Page, svg: &Element, event: &MouseEvent) {
    if let Some(voter) = refusal_under(page, svg, event) {
        event.stop_propagation();
        page.ask_views(ViewTask::ShowRefusal(voter));
    } else if !is_on_log_or_client(event) && page.read(Playback::followed_message).is_none() {
        // A click that misses the next message leaves the followed one open.
        page.clear_selection();
    }
}

/// Returns the voter whose remark about a refused vote is under the pointer, if a click there opens the request.
pub fn refusal_under(page: Page, svg: &Element, event: &MouseEvent) -> Option<ServerId> {
    let at = point_in(svg, event.client_x(), event.client_y());
    let voter = page.with(|model| model.cluster_screen.picture.refusal_at(at))?;
    let has_checks = page.read(Playback::can_follow) && untrack(|| page.reveal()).checks == Checks::Shown;
    has_checks.then_some(voter)
}

/// Returns the message that a press in the picture hits.
pub fn message_under(page: Page, svg: &Element, event: &MouseEvent) -> Option<u64> {
    let at = point_in(svg, event.client_x(), event.client_y());
    let target = browser::target(event)?;
    let is_playing = page.playing.get_untracked();

    let max_distance = match browser::closest(&target, ".server") {
        // A server wins over a message, with one exception: a direct hit on a moving message inside `.hit`, the
        // invisible area between the server's disc and its words.
        Some(server) if is_playing && browser::closest(&target, ".hit").is_some() && !is_centred(&server, event) => 0.0,
        Some(_) => return None,
        None if is_playing && browser::closest(&target, ".client").is_none() => NEAR_MOVING_MESSAGE,
        None => NEAR_MESSAGE,
    };
    page.with(|model| model.cluster_screen.picture.message_at(at, max_distance))
}

/// Returns true for a press on the very middle of a control, where assistive software clicks.
fn is_centred(control: &Element, event: &MouseEvent) -> bool {
    let area = window_rect(control);
    (f64::from(event.client_x()) - area.left.midpoint(area.right)).abs() < CENTRE_TOLERANCE
}

fn is_on_log_or_client(event: &Event) -> bool {
    browser::target(event).is_some_and(|target| browser::closest(&target, ".matrix, .client").is_some())
}

fn activate(page: Page, selection: Selection, event: &Event) {
    event.stop_propagation();
    event.prevent_default();
    if event.type_() == "contextmenu" {
        page.open_menu(selection);
    } else {
        page.activate(selection);
    }
    host::focus_first_in(".menu");
}

/// Handles a key on the control of a server.
pub fn handle_server_key(page: Page, event: &Event) {
    let Some(server) = server_of(event) else { return };
    let servers: Vec<_> = page.roster.get_untracked().servers.into_iter().map(Selection::Server).collect();
    handle_key(page, server, &servers, event);
}

/// Lets Enter open the card or menu of a server or message. Up and down move to its neighbours, and wrap around.
fn handle_key(page: Page, focused: Selection, siblings: &[Selection], event: &Event) {
    let steps_forward = match browser::key(event).as_str() {
        "Enter" | " " => return activate(page, focused, event),
        "ArrowDown" => 1,
        "ArrowUp" => siblings.len().saturating_sub(1),
        _ => return,
    };
    event.prevent_default();
    event.stop_propagation();

    let index = siblings.iter().position(|other| *other == focused).unwrap_or(0);
    if let Some(next) = siblings.get((index + steps_forward) % siblings.len().max(1)) {
        page.select(*next);
        next.focus();
    }
}

/// A control for each message while time is paused. The shapes of messages have no elements of their own.
#[component]
fn MessageTargets() -> impl IntoView {
    let page = use_page();
    let ids = move || page.targets.with(|targets| targets.iter().map(|target| target.id).collect::<Vec<_>>());
    // Tab reaches one message, and the arrow keys reach the others.
    let tab_stop = Memo::new(move |_| {
        let ids = ids();
        page.chosen_message().filter(|id| ids.contains(id)).or(ids.first().copied())
    });

    let open = move |event: MouseEvent| {
        if let Some(message) = message_of(&event) {
            activate(page, message, &event);
        }
    };
    let on_key = move |event: KeyboardEvent| {
        let Some(message) = message_of(&event) else { return };
        let messages: Vec<_> = untrack(ids).into_iter().map(Selection::Message).collect();
        handle_key(page, message, &messages, &event);
    };

    view! {
        <clipPath id="message-targets">
            <path id=server_middles::CLIP_SHAPE d=server_middles::WITHOUT_HOLES clip-rule="evenodd" />
        </clipPath>
        <g class="targets" clip-path="url(#message-targets)" on:click=open on:contextmenu=open on:keydown=on_key>
            <Each items=ids children=move |id| view! { <MessageTarget id tab_stop /> } />
        </g>
    }
}

/// Returns the message on whose control an event happened.
fn message_of(event: &Event) -> Option<Selection> {
    match fact_of(&browser::target(event)?)? {
        Fact::Message(id) => Some(Selection::Message(id)),
        _ => None,
    }
}

/// The control of one message. It keeps its element, and so the focus, when a card changes the size of the picture.
#[component]
fn MessageTarget(id: u64, tab_stop: Memo<Option<u64>>) -> impl IntoView {
    let page = use_page();
    let target =
        Memo::new(move |_| page.targets.with(|targets| targets.iter().find(|target| target.id == id).cloned()));
    let enlarged = |area: Rect| area.grown((MIN_TARGET_HEIGHT - area.height()).max(0.0) / 2.0);
    let area = move || target.with_some(|target| enlarged(target.area));
    let length = move |measure: fn(Rect) -> f64| move || tenths(measure(area()));

    view! {
        <rect
            class=move || if page.chosen_message() == Some(id) { "flight selected" } else { "flight" }
            id=format!("flight-{id}")
            data-fact=Fact::Message(id).to_string()
            role="button"
            tabindex=move || if tab_stop.get() == Some(id) { "0" } else { "-1" }
            aria-haspopup="dialog"
            aria-label=move || t(target.with_some(|target| target.name.clone()))
            x=length(|area| area.left)
            y=length(|area| area.top)
            width=length(|area| area.width())
            height=length(|area| area.height())
            rx=length(|area| area.height() / 2.0)
        />
    }
}

/// The title above an embed that has not started yet. A click on it plays.
#[component]
pub fn Poster() -> impl IntoView {
    let page = use_page();
    let title = move || page.title_or(common::NAME);
    view! {
        <button
            class="poster"
            aria-label=move || t(text!("Play: {title}", title = title()))
            on:click=move |_| page.play()
        >
            <span class="disc">
                <PlayIcon />
            </span>
            <b>{move || directed(if page.embed_options.shows(Part::Title) { t("Play") } else { authored(title()) })}</b>
        </button>
    }
}
