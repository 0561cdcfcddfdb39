//! The panel with the event list. It follows the current moment.

use std::sync::Arc;

use leptos::html;
use leptos::prelude::*;
use leptos::tachys::view::any_view::AnyViewState;
use leptos::web_sys::{Element, FocusEvent, KeyboardEvent, MouseEvent, Node};
use raft_sim_scenario::text::Text;

use super::visible_lines::{EventListRoom, more_lines};
use crate::components::sentence::PointingSentence;
use crate::dom::direction::directed;
use crate::dom::flow::{Each, When};
use crate::dom::signal::react;
use crate::dom::{browser, scheduler};
use crate::drawing::emphasis::Fact;
use crate::drawing::painter::fact_of;
use crate::state::app_state::{EventLine, EventList, Page, use_page};
use crate::state::side_panel::{EVENT_LIST, Panel};
use crate::text::common;
use crate::text::language::t;

/// The panel, as `app/side_panel.rs` lists it.
pub const PANEL: Panel = Panel {
    id: EVENT_LIST,
    title: "Events",
    view: || view! { <EventListPanel /> }.into_any(),
    open: |_| (),
    needs: None,
};

/// The event list, or a hint before the first event.
#[component]
fn EventListPanel() -> impl IntoView {
    let page = use_page();
    view! {
        <div>
            <When holds=move || page.event_list.with(|event_list| event_list.lines.is_empty())>
                <p class="empty">{t("Nothing has happened yet. Press play, or step forward.")}</p>
            </When>
            <EventLines />
        </div>
    }
}

/// The position of a line relative to the present moment.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Mark {
    Past,
    Now,
    Yet,
}

/// The visible lines with their buttons and marks. One effect marks all lines. If each line listened for the present
/// moment, the time to build all lines would grow with the square of their number.
type Shown = Vec<(Arc<EventLine>, NodeRef<html::Button>, Option<Mark>)>;

/// The lines around the current moment.
#[component]
fn EventLines() -> impl IntoView {
    let page = use_page();
    let (shown, added) = (StoredValue::new(Shown::new()), Trigger::new());
    let item = move |line: Arc<EventLine>| {
        let button = NodeRef::new();
        shown.update_value(|shown| shown.push((line.clone(), button, None)));
        added.notify();
        view! { <EventItem line button /> }
    };
    let focused = |event: FocusEvent| {
        browser::target(&event).filter(|line| line.class_list().contains("line")).iter().for_each(be_stop);
    };
    let go = move |event: MouseEvent| {
        let line = browser::target(&event).and_then(|target| browser::closest(&target, ".line"));
        if let Some(Fact::Event(event)) = line.as_ref().and_then(fact_of) {
            page.seek_event(event);
        }
    };
    let list = view! {
        <ol class="story" on:keydown=|event| walk(&event) on:focusin=focused on:click=go>
            <When holds=move || page.event_list.with(|event_list| event_list.earlier)>
                <MoreLinesButton words="Earlier lines" />
            </When>
            <Each items=move || page.event_list.with(|event_list| event_list.lines.clone()) children=item />
            <When holds=move || page.event_list.with(|event_list| event_list.later)>
                <MoreLinesButton words="Later lines" />
            </When>
        </ol>
    };
    // These effects start after that of the list, so that they run once for each change, and find the new lines.
    point_at_selected(page, shown, added);
    follow_moment(page, shown, added);
    list
}

/// A line of the event list. It has no effect and no listener, because a seek builds all lines: the list marks its
/// button and hears its click.
#[component]
fn EventItem(line: Arc<EventLine>, button: NodeRef<html::Button>) -> impl IntoView {
    let fact = Fact::Event(line.event).to_string();
    view! {
        <li>
            <button data-fact=fact node_ref=button>
                <time>{t(Text::verbatim(&line.at))}</time>
                <span>
                    <b>{directed(t(&line.title))}</b>
                    {line.section.map(|section| view! { <span class="ref">{t(common::section(section))}</span> })}
                    {(!line.detail.is_empty()).then(|| view! { <small>{directed(t(&line.detail))}</small> })}
                </span>
            </button>
        </li>
    }
}

/// A button that shows more lines.
#[component]
fn MoreLinesButton(words: &'static str) -> impl IntoView {
    let page = use_page();
    view! {
        <li class="more">
            <button class="small" on:click=move |_| more_lines(page)>
                {t(words)}
            </button>
        </li>
    }
}

/// Keeps the lines marked. The current line stays visible, and the page does not scroll.
fn follow_moment(page: Page, shown: StoredValue<Shown>, added: Trigger) {
    let mut before: Option<(_, _, usize)> = None;
    react(move || {
        added.track();
        let now = page.event_list.with(|event_list| {
            shown.update_value(|shown| mark_all(event_list, shown));
            let current = event_list.past.checked_sub(1).and_then(|n| event_list.lines.get(n));
            (event_list.lines.first().cloned(), current.cloned(), event_list.pages)
        });
        // After a click on "more", the reader is reading the new lines.
        if before.as_ref() != Some(&now) && before.as_ref().is_none_or(|before| before.2 >= now.2) {
            scheduler::soon(move || keep_in_sight(page));
        }
        before = Some(now);
    });
}

/// Returns the line that leads the picture: the pinned one, or the one at which the run is paused. A text of the
/// scenario that waits for the reader leads by itself.
fn selected(page: Page) -> Option<Arc<EventLine>> {
    let event = match page.focus.get().pinned {
        Some(Fact::Event(event)) => event,
        _ if page.playing.get() || page.halt.with(Option::is_some) => return None,
        _ if page.workspace.get().card.is_some() => return None,
        _ => page.moment.get().0,
    };
    page.event_list.with(|event_list| event_list.lines.iter().rfind(|line| line.event == event).cloned())
}

/// Replaces the title of the selected line by a sentence that points. One effect serves all lines, as for their marks.
fn point_at_selected(page: Page, shown: StoredValue<Shown>, added: Trigger) {
    let button = move |line: &Arc<EventLine>| {
        shown.with_value(|shown| shown.iter().rfind(|(other, ..)| other == line)?.1.try_get_untracked()?)
    };
    let selected = Memo::new(move |_| selected(page));
    let built = Memo::new(move |_| {
        added.track();
        selected.get().filter(|line| button(line).is_some())
    });
    let mut replaced: Option<(Element, Node, AnyViewState)> = None;
    react(move || {
        if let Some((title, plain, mut sentence)) = replaced.take() {
            sentence.unmount();
            let _ = title.insert_before(&plain, title.first_child().as_ref());
        }
        replaced = built.get().and_then(|line| {
            let title = button(&line)?.query_selector("b").ok()??;
            let plain = title.remove_child(&title.first_child()?).ok()?;
            let mut sentence = view! { <PointingSentence text=move || line.title.clone() /> }.into_any().build();
            sentence.mount(&title, None);
            Some((title, plain, sentence))
        });
    });
}

/// Makes a line the only one that Tab reaches: the current line, or the last one that had the focus. The arrow keys
/// reach the others.
fn be_stop(line: &Element) {
    if let Some(before) = browser::find(".story .line[tabindex='0']") {
        browser::set(&before, "tabindex", "-1");
    }
    browser::set(line, "tabindex", "0");
}

/// Moves the focus from line to line with the arrow keys.
fn walk(event: &KeyboardEvent) {
    let Some(here) = browser::document().active_element().and_then(|line| line.parent_element()) else { return };
    let next = match event.key().as_str() {
        "ArrowDown" => here.next_element_sibling(),
        "ArrowUp" => here.previous_element_sibling(),
        _ => return,
    };
    event.prevent_default();
    event.stop_propagation();
    if let Some(button) = next.and_then(|line| line.first_element_child()) {
        browser::focus_on(&button);
    }
}

fn mark_of(n: usize, past: usize) -> Mark {
    match n + 1 {
        next if next < past => Mark::Past,
        next if next == past => Mark::Now,
        _ => Mark::Yet,
    }
}

/// Marks the current lines and removes the old ones.
fn mark_all(event_list: &EventList, shown: &mut Shown) {
    shown.retain_mut(|(shown, button, old)| {
        let found = event_list.lines.iter().position(|line| line == shown);
        if let Some(n) = found {
            let mark = mark_of(n, event_list.past);
            if old.replace(mark) != Some(mark)
                && let Some(button) = button.try_get_untracked().flatten()
            {
                mark_as(&button, event_list, n, mark);
            }
        }
        found.is_some()
    });
}

fn mark_as(button: &Element, event_list: &EventList, n: usize, mark: Mark) {
    let line = &event_list.lines[n];
    browser::set(button, "tabindex", "-1");
    if n == event_list.past.saturating_sub(1) {
        be_stop(button);
    }
    let when = match mark {
        Mark::Past => "line",
        Mark::Now => "line now",
        Mark::Yet => "line yet",
    };
    let class = [when, if line.is_important { " big" } else { "" }, if line.note { " note" } else { "" }].concat();
    browser::set(button, "class", &class);
    browser::set_or_remove(button, "aria-current", (mark == Mark::Now).then_some("step"));
}

fn keep_in_sight(page: Page) {
    let EventListRoom(room) = page.state();
    let Some(pane) = browser::by_id("pane") else { return };
    let Ok(Some(now)) = pane.query_selector(".line.now") else { return };
    let (outer, inner) = (pane.get_bounding_client_rect(), now.get_bounding_client_rect());
    let below = inner.bottom() + 8.0 - outer.bottom();
    let above = outer.top() + 8.0 - inner.top();
    // If the pane does not scroll itself, the reader scrolls the page.
    if pane.scroll_height() <= pane.client_height() {
        return room.set((outer.width(), f64::from(u16::MAX)));
    }
    room.set((outer.width(), outer.height()));
    if below > 0.0 {
        pane.set_scroll_top(pane.scroll_top() + below as i32);
    } else if above > 0.0 {
        pane.set_scroll_top(pane.scroll_top() - above as i32);
    }
}
