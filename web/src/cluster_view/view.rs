//! The box of the picture.

use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{Element, Event, MouseEvent};
use leptos::{html, svg};
use raft_sim_picture::Arrangement;
use raft_sim_picture::geometry::tenths;
use raft_sim_scenario::text;

use super::menu::ActionMenu;
use super::{server_middles, text as texts, wall_gesture};
use crate::dom::browser;
use crate::dom::direction::directed;
use crate::dom::flow::Anew;
use crate::dom::icons::PlayIcon;
use crate::dom::resize::watch_box;
use crate::dom::signal::react;
use crate::drawing::canvas::Access;
use crate::drawing::emphasis::Fact;
use crate::drawing::painter::{fact_of, point_in};
use crate::drawing::screen::Screen;
use crate::state::activity::Layout;
use crate::state::app_state::{PICTURE_SUMMARY, Page, Selection, Target, use_page};
use crate::state::embed_options::Part;
use crate::text::common;
use crate::text::language::{authored, t};

/// The greatest distance between a click and the edge of its message.
pub const NEAR_MESSAGE: f64 = 10.0;

/// The picture, with the menu of the selected server or message. Its children follow these in the same box.
#[component]
pub fn ClusterPicture(children: Children) -> impl IntoView {
    let page = use_page();
    let (frame, group) = (NodeRef::<html::Div>::new(), NodeRef::<svg::G>::new());
    // An embed of the logs alone has no servers or links to act on.
    let is_of_logs = untrack(|| page.arrangement()) == Arrangement::Logs;
    attach(page, frame, group, if is_of_logs { Access::Logs } else { Access::Everything });
    // The picture shows these without a change of the run.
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
        if is_of_logs {
            return t(texts::LOGS);
        }
        t(page.roster.with(|roster| text!("Cluster of {servers}", servers = common::servers(roster.servers.len()))))
    };
    let is_level = page.layout.get_untracked() == Layout::Level;
    let menu =
        move || page.is_menu_open.get().then(|| page.selection.get())?.map(|chosen| view! { <ActionMenu chosen /> });
    view! {
        <div class="picture-box" style=("--servers", move || server_count(page))>
            // A lesson and a level have their own buttons, and their own description of the picture.
            <div class="picture-frame" inert=move || is_level || page.lesson.with(Option::is_some) node_ref=frame>
                <svg
                    class=if is_of_logs { "logs-picture" } else { "picture" }
                    role="group"
                    aria-label=label
                    aria-describedby=move || (!page.playing.get()).then(|| PICTURE_SUMMARY.to_owned())
                    on:click=move |event| press(page, &event)
                    on:contextmenu=move |event| press(page, &event)
                    on:keydown=move |event| key(page, &event)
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
            // An earlier frame reports its removal after the next one exists.
            if watched.is_connected() {
                page.try_update(|model| model.cluster_screen.resize(width, height));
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

/// Opens the menu of the server or message under the pointer. A click beside everything clears the selection.
fn press(page: Page, event: &MouseEvent) {
    let Some(svg) = event.current_target().map(JsCast::unchecked_into::<Element>) else { return };
    let at = point_in(&svg, event.client_x(), event.client_y());
    let message =
        || page.with(|model| model.cluster_screen.picture.message_at(at, NEAR_MESSAGE)).map(Selection::Message);
    match server_of(event).or_else(message) {
        _ if wall_gesture::drawn(page) => {}
        Some(chosen) => open_menu(page, chosen, event),
        None if event.type_() == "click" && !is_on_logs(event) => page.clear_selection(),
        None => {}
    }
}

fn is_on_logs(event: &Event) -> bool {
    browser::target(event).is_some_and(|target| browser::closest(&target, ".matrix").is_some())
}

fn open_menu(page: Page, chosen: Selection, event: &Event) {
    event.stop_propagation();
    event.prevent_default();
    page.select_with_menu(chosen);
    browser::enter(".menu");
}

fn key(page: Page, event: &Event) {
    if let Some(server) = server_of(event) {
        walk(
            page,
            server,
            &page.roster.get_untracked().servers.into_iter().map(Selection::Server).collect::<Vec<_>>(),
            event,
        );
    }
}

/// Lets Enter open the menu of a server or message. Up and down move to its neighbours among `all`.
fn walk(page: Page, here: Selection, all: &[Selection], event: &Event) {
    let turn = match browser::key(event).as_str() {
        "Enter" | " " => return open_menu(page, here, event),
        "ArrowDown" => 1,
        "ArrowUp" => all.len().saturating_sub(1),
        _ => return,
    };
    event.prevent_default();
    event.stop_propagation();
    let place = all.iter().position(|other| *other == here).unwrap_or(0);
    if let Some(next) = all.get((place + turn) % all.len().max(1)) {
        page.select(*next);
        next.focus();
    }
}

/// A control for each message while time is paused. The shapes of messages have no elements of their own.
#[component]
fn MessageTargets() -> impl IntoView {
    let page = use_page();
    // The elements stay and get new attributes, so that a message keeps the focus when it is selected.
    let targets = move || {
        let (all, chosen) = (page.targets.get(), page.selection.get().and_then(Selection::message));
        // Tab reaches one message, and the arrow keys reach the others.
        let reached = chosen.filter(|id| all.iter().any(|it| it.id == *id)).or(all.first().map(|first| first.id));
        let target = |Target { id, name, area }| {
            let area = area.grown((24.0 - area.height()).max(0.0) / 2.0);
            view! {
                <rect
                    class=if chosen == Some(id) { "flight selected" } else { "flight" }.to_owned()
                    id=format!("flight-{id}")
                    data-fact=Fact::Message(id).to_string()
                    role="button"
                    tabindex=if reached == Some(id) { "0" } else { "-1" }.to_owned()
                    aria-haspopup="dialog"
                    aria-label=t(name)
                    x=tenths(area.left)
                    y=tenths(area.top)
                    width=tenths(area.width())
                    height=tenths(area.height())
                    rx=tenths(area.height() / 2.0)
                />
            }
        };
        all.into_iter().map(target).collect_view()
    };
    let message = |event: &Event| match fact_of(&browser::target(event)?)? {
        Fact::Message(id) => Some(Selection::Message(id)),
        _ => None,
    };
    let open = move |event: MouseEvent| message(&event).into_iter().for_each(|it| open_menu(page, it, &event));
    let key = move |event: leptos::web_sys::KeyboardEvent| {
        let all: Vec<Selection> =
            page.targets.with_untracked(|all| all.iter().map(|it| Selection::Message(it.id)).collect());
        message(&event).into_iter().for_each(|here| walk(page, here, &all, &event));
    };
    view! {
        <clipPath id="message-targets">
            <path id=server_middles::CLIP_SHAPE d=server_middles::WITHOUT_HOLES clip-rule="evenodd" />
        </clipPath>
        <g class="targets" clip-path="url(#message-targets)" on:click=open on:contextmenu=open on:keydown=key>
            {targets}
        </g>
    }
}

/// The title above an embed that has not started yet. A click on it or on the picture plays.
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
