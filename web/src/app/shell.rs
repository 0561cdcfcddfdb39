//! The frame of the page: its columns, notices and keys.

use crate::dom::widgets::{close_button, tab_button};
use crate::{saved, why};
use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{Element, KeyboardEvent};
use raft_sim_picture::Arrangement;

use super::bars::{control_bar, time_bar};
use super::dialogs::{dialogs, language_notice};
use super::header::header;
use super::side_panel::side_panel;
use super::stage::stage;
use super::start::start;
use super::talk::talk;
use super::{dropped_file, key_settings, own_program, pointer, render, tasks, url};
use crate::dom::element::{El, html, on_window, react};
use crate::dom::signal::RwSignal;
use crate::dom::{browser, scheduler};
use crate::embed::{figure, post_message};
use crate::learn::{answer_view, course_view};
use crate::stage::view::LogsPicture;
use crate::state::app_state::{Notice, Page, Tab};
use crate::state::embed_options::Part;
use crate::state::keymap;
use crate::state::layout::Layout;
use crate::state::side_panel::{DETAILS, STORY};
use crate::state::tasks::Hooks;
use crate::text::{common, language};

/// Builds the page and adds it to the document.
pub fn app() {
    let Some(root) = browser::by_id("app") else { return };
    let page = Page::new(Hooks { render: render::render, dispatch: tasks::dispatch });
    url::follow(page);
    post_message::listen(page);
    scheduler::every_frame(move |real| {
        own_program::follow(page);
        page.frame(real)
    });
    if page.embed {
        figure::begin(page);
    } else {
        key_settings::are_off();
        dropped_file::accept(page);
        own_program::start(page);
        if browser::whole() {
            saved::view::begin(page);
        }
    }
    on_window("keydown", move |event| key(page, event.unchecked_ref()));
    on_window("pointerdown", move |event| close_outside(page, browser::target(&event)));
    // A change of the language builds the elements again and keeps the state of the page.
    let in_language = move |part: fn(Page) -> El| {
        move || {
            page.language.track();
            Some(untrack(|| part(page)))
        }
    };
    react(Box::new(move || {
        if needs_tools(page) {
            page.show_tools();
        }
    }));
    react(Box::new(move || page.follow_study()));
    react(Box::new(move || page.guide_by(page.layout.get())));
    course_view::watch(page);
    // The event that asks for another layout must leave the present elements first.
    let built = RwSignal::new(page.layout.get_untracked());
    react(Box::new(move || {
        page.layout.track();
        scheduler::soon(move || built.set_if_new(page.layout.get_untracked()));
    }));
    let whole = in_language(all);
    let whole = move || {
        built.track();
        whole()
    };
    let all = html("div").class("all").slot(whole).slot(in_language(dialogs)).slot(in_language(notices));
    let _ = root.append_child(all.node());
}

fn all(page: Page) -> El {
    // A theme in the address has priority over the system's theme. `boot.js` has already set it.
    let tab = move || match shown_tab(page) {
        Tab::Logs => "logs",
        Tab::Story => "story",
        Tab::Time => "time",
    };
    let layout = page.layout.get_untracked();
    let app = html("div").class("app").attr("data-layout", layout.name()).follow("data-tab", tab);
    let all = match layout {
        _ if page.embed => figure_parts(page, app),
        Layout::Start => start(page, app.child(header(page, layout))),
        Layout::Lesson | Layout::Answer => talk(page, app.child(header(page, layout))),
        // An audience needs no buttons. Screen readers need a heading.
        Layout::Present => talk(page, app.child(html("header").class("unseen").child(html("h1").text(common::NAME)))),
        Layout::Tools => app
            .child(header(page, layout))
            .child(stage(page))
            .child(side(page))
            .child(time_bar(page))
            .child(control_bar(page)),
    };
    pointer::listen(page, all)
}

/// Returns true if something is open that only the layout with all tools shows.
fn needs_tools(page: Page) -> bool {
    let panel = page.panel.get();
    page.popover.with(Option::is_some) || page.lens.with(Option::is_some) || (panel != STORY && panel != DETAILS)
}

/// Returns the requested parts of an embedded figure.
fn figure_parts(page: Page, app: El) -> El {
    let shows = |part| page.figure.shows(part);
    let title = move || page.title_or(common::NAME);
    // The stage always exists, because the run's layout is measured on it. The stylesheet hides it if it was not
    // requested. Screen readers need a heading even if none is visible.
    let head = html("header").class(if shows(Part::Title) { "figure-title" } else { "unseen" });
    app.child(head.child(html("h1").say(title)))
        .child(stage(page))
        .maybe((shows(Part::Logs) || shows(Part::Story)).then(|| side(page)))
        .maybe(shows(Part::Time).then(|| time_bar(page)))
        .maybe(page.figure.has_bar().then(|| control_bar(page)))
}

/// The column beside the picture. It has the logs if the picture is a ring.
fn side(page: Page) -> El {
    let tabs = html("div").class("side-tabs").attr("role", "tablist").attr("aria-label", "View");
    let has_logs = move || has_logs(page);
    let [logs, others @ ..] = TABS;
    let tab = move |(tab, words)| side_tab(page, tab, words);
    html("aside")
        .class("side")
        .attr("aria-label", "Logs and story")
        .child(tabs.when(has_logs, move || tab(logs)).children(others.map(tab)))
        .when(has_logs, move || El::of(view! { <LogsPicture page ask=why::view::entry_button /> }))
        .child(side_panel(page))
}

fn has_logs(page: Page) -> bool {
    page.arrangement() == Arrangement::Ring && page.figure.shows(Part::Logs)
}

/// Returns the tab that a narrow page shows.
fn shown_tab(page: Page) -> Tab {
    Some(page.tab.get()).filter(|tab| *tab != Tab::Logs || has_logs(page)).unwrap_or(Tab::Story)
}

const TABS: [(Tab, &str); 3] = [(Tab::Logs, "Logs"), (Tab::Story, "Story"), (Tab::Time, "Time")];

fn side_tab(page: Page, tab: Tab, words: &str) -> El {
    let turn = move |step| {
        let tabs = &TABS[usize::from(!has_logs(page))..];
        let here = tabs.iter().position(|(other, _)| *other == tab).unwrap_or(0);
        let (to, name) = tabs[(here + tabs.len()).wrapping_add_signed(step) % tabs.len()];
        page.tab.set(to);
        browser::focus(&format!("side-tab-{name}"));
    };
    tab_button(move || shown_tab(page) == tab, turn)
        .attr("id", format!("side-tab-{words}"))
        .click(move || {
            page.tab.set(tab);
            scheduler::soon(move || page.repaint());
        })
        .text(words)
}

/// Returns the notices of the page in their own landmark, because every part of a page must be in one.
fn notices(page: Page) -> El {
    let live = html("p").class("unseen").attr("role", "status").attr("aria-live", "polite");
    html("section")
        .class("notices")
        .attr("aria-label", "Notices")
        .slot(move || saved::view::offered().get().map(|offer| saved::view::card(page, offer)))
        .slot(move || page.notice.get().map(|notice| notice_card(page, &notice)))
        .slot(move || answer_view::notice(page))
        .maybe(language::missing().and_then(|_| language_notice(page)))
        .child(live.say(move || page.live.get()))
}

fn notice_card(page: Page, notice: &Notice) -> El {
    let close = close_button("Dismiss", move || page.notice.set(None));
    let mut text = html("p").text(&notice.text);
    if !notice.quote.is_empty() {
        text = text.text(" ").child(html("code").text(&notice.quote));
    }
    html("div")
        .class(if notice.calm { "notice calm" } else { "notice" })
        .attr("role", if notice.calm { "status" } else { "alert" })
        .child(html("b").text(&notice.head))
        .child(close)
        .child(text)
}

/// Handles a key that is pressed anywhere.
fn key(page: Page, event: &KeyboardEvent) {
    saved::view::follow(page);
    if event.ctrl_key() || event.meta_key() || event.alt_key() || event.default_prevented() {
        return;
    }
    let pressed = event.key();
    let Some(command) = keymap::command(&pressed, page.figure.raftscope) else { return };
    // A dialog closes itself, and keys in a field are text.
    if browser::find("dialog[open]").is_some() {
        return;
    }
    // The browser reports a closed dialog only with the next frame. Until then, the focus can still be in it.
    page.dialog.set_if_new(None);
    let target = browser::target(event).filter(|element| browser::closest(element, "dialog").is_none());
    let tag = target.map(|element| element.tag_name().to_ascii_lowercase()).unwrap_or_default();
    let typing = matches!(tag.as_str(), "input" | "textarea" | "select");
    let leaves = pressed == "Escape";
    if typing && !leaves {
        return;
    }
    if key_settings::is_off(&pressed) {
        return;
    }
    if pressed == " " && matches!(tag.as_str(), "button" | "a" | "summary" | "g" | "circle") {
        return;
    }
    if page.command(command) {
        event.prevent_default();
    }
}

/// Closes an open card after a click outside it.
fn close_outside(page: Page, target: Option<Element>) {
    saved::view::follow(page);
    let Some(element) = target else { return };
    let inside = |selector: &str| browser::closest(&element, selector).is_some();
    if page.popover.get_untracked().is_some() && !inside(".pops") {
        page.popover.set(None);
    }
    if page.sheet.get_untracked() && !inside(".pops") && !inside(".faults-button") {
        page.sheet.set(false);
    }
}
