//! The panel with the event list. It follows the current moment.
//!
//! A seek builds all lines again, so a line has no effect and no listener of its own: if each one listened for the
//! present moment, the time to build them would grow with the square of their number. Instead, each line registers as
//! a [`Row`], and two effects of the list change the rows' elements directly.

use std::cmp::Ordering;
use std::sync::Arc;

use leptos::html;
use leptos::prelude::*;
use leptos::tachys::view::any_view::AnyViewState;
use leptos::web_sys::{Element, FocusEvent, KeyboardEvent, MouseEvent, Node};
use raft_sim_scenario::text::Text;

use super::visible_lines::{PanelSize, more_lines};
use crate::components::panel::Panel;
use crate::components::reference_view::section_tag;
use crate::components::sentence::PointingSentence;
use crate::dom::browser;
use crate::dom::direction::directed;
use crate::dom::flow::{Each, When};
use crate::dom::zoom::layout_rect;
use crate::drawing::emphasis::Fact;
use crate::drawing::painter::fact_of;
use crate::host::scheduler;
use crate::signal::react;
use crate::state::page::{EventLine, EventList, Page, use_page};
use crate::state::workspace::EVENT_LIST;
use crate::text::language::t;

/// The pixels that scrolling leaves between the current line and the edge of the panel.
const SCROLL_MARGIN: f64 = 8.0;

/// The height of a panel that grows with its lines.
const UNLIMITED_HEIGHT: f64 = u16::MAX as f64;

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
    Future,
}

/// A line with its element.
struct Row {
    line: Arc<EventLine>,
    button: NodeRef<html::Button>,
    /// The mark that the button shows; `None` for a new row.
    mark: Option<Mark>,
}

/// The lines around the current moment.
#[component]
fn EventLines() -> impl IntoView {
    let page = use_page();
    let rows = StoredValue::new(Vec::new());
    let row_added = Trigger::new();

    let item = move |line: Arc<EventLine>| {
        let button = NodeRef::new();
        rows.update_value(|rows| rows.push(Row { line: line.clone(), button, mark: None }));
        row_added.notify();
        view! { <EventItem line button /> }
    };
    let on_focus = |event: FocusEvent| {
        if let Some(target) = browser::target(&event)
            && target.class_list().contains("line")
        {
            make_tab_stop(&target);
        }
    };
    let seek_to_line = move |event: MouseEvent| {
        let line = browser::target(&event).and_then(|target| browser::closest(&target, ".line"));
        if let Some(Fact::Event(event)) = line.as_ref().and_then(fact_of) {
            page.seek_event(event);
        }
    };

    let list = view! {
        <ol class="story" on:keydown=|event| move_focus(&event) on:focusin=on_focus on:click=seek_to_line>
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
    point_at_selected(page, rows, row_added);
    follow_moment(page, rows, row_added);
    list
}

/// A line of the event list. The list sets the classes of its button, and handles its clicks.
#[component]
fn EventItem(line: Arc<EventLine>, button: NodeRef<html::Button>) -> impl IntoView {
    let fact = Fact::Event(line.event).to_string();
    view! {
        <li>
            <button data-fact=fact node_ref=button>
                <time>{t(Text::verbatim(&line.at))}</time>
                <span>
                    <b>{directed(t(&line.title))}</b>
                    {(!line.detail.is_empty()).then(|| view! { <small>{directed(t(&line.detail))}</small> })}
                </span>
            </button>
            {line.section.map(section_tag)}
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

/// The facts whose change can move the current line out of view.
#[derive(PartialEq)]
struct ScrollInputs {
    first_line: Option<Arc<EventLine>>,
    current_line: Option<Arc<EventLine>>,
    pages: usize,
}

/// Keeps the lines marked. The current line stays visible, and the page does not scroll.
fn follow_moment(page: Page, rows: StoredValue<Vec<Row>>, row_added: Trigger) {
    let mut previous: Option<ScrollInputs> = None;
    react(move || {
        row_added.track();
        let inputs = page.event_list.with(|list| {
            rows.update_value(|rows| update_rows(list, rows));
            ScrollInputs {
                first_line: list.lines.first().cloned(),
                current_line: list.past.checked_sub(1).and_then(|index| list.lines.get(index)).cloned(),
                pages: list.pages,
            }
        });

        // After a click on "more", the reader is reading the new lines.
        let has_opened_page = previous.as_ref().is_some_and(|previous| inputs.pages > previous.pages);
        if previous.as_ref() != Some(&inputs) && !has_opened_page {
            scheduler::soon(move || scroll_to_current_line(page));
        }
        previous = Some(inputs);
    });
}

/// Returns the line whose subjects the picture emphasizes: the pinned one, or the one at which the run is paused. A
/// text of the scenario that waits for the reader has its own emphasis.
fn selected_line(page: Page) -> Option<Arc<EventLine>> {
    let event = if let Some(Fact::Event(pinned)) = page.focus.get().pinned {
        pinned
    } else if page.playing.get() || page.halt.with(Option::is_some) || page.workspace.get().card.is_some() {
        return None;
    } else {
        let (current_event, _) = page.moment.get();
        current_event
    };

    page.event_list.with(|event_list| event_list.lines.iter().rfind(|line| line.event == event).cloned())
}

/// Gives the selected line a [`PointingTitle`] as soon as its button exists.
fn point_at_selected(page: Page, rows: StoredValue<Vec<Row>>, row_added: Trigger) {
    let button_of = move |line: &Arc<EventLine>| {
        rows.with_value(|rows| rows.iter().rfind(|row| row.line == *line)?.button.try_get_untracked()?)
    };
    let selected = Memo::new(move |_| selected_line(page));
    let selected_with_button = Memo::new(move |_| {
        row_added.track();
        selected.get().filter(|line| button_of(line).is_some())
    });

    let mut title: Option<PointingTitle> = None;
    react(move || {
        if let Some(previous) = title.take() {
            previous.restore_plain_text();
        }
        if let Some(line) = selected_with_button.get()
            && let Some(button) = button_of(&line)
        {
            title = PointingTitle::mount(&button, line);
        }
    });
}

/// A line's title whose plain text is replaced by a [`PointingSentence`], which emphasizes its subjects in the picture.
struct PointingTitle {
    element: Element,
    plain_text: Node,
    sentence: AnyViewState,
}

impl PointingTitle {
    fn mount(button: &Element, line: Arc<EventLine>) -> Option<PointingTitle> {
        let element = button.query_selector("b").ok()??;
        let plain_text = element.remove_child(&element.first_child()?).ok()?;

        let mut sentence =
            view! { <PointingSentence text=move || line.title.clone() is_in_button=true /> }.into_any().build();
        sentence.mount(&element, None);
        Some(PointingTitle { element, plain_text, sentence })
    }

    fn restore_plain_text(mut self) {
        self.sentence.unmount();
        let _ = self.element.insert_before(&self.plain_text, self.element.first_child().as_ref());
    }
}

/// Makes a line the only one that Tab reaches: the current line, or the last one that had the focus. The arrow keys
/// reach the others.
fn make_tab_stop(line: &Element) {
    if let Some(previous) = browser::find(".story .line[tabindex='0']") {
        set_tab_index(&previous, "-1");
    }
    set_tab_index(line, "0");
}

/// Sets the `tabindex` of a line, and of the links to its sections, which are beside its button.
fn set_tab_index(line: &Element, index: &str) {
    browser::set(line, "tabindex", index);

    let mut next_link = line.next_element_sibling().and_then(|sections| sections.query_selector("a").ok()?);
    while let Some(link) = next_link {
        browser::set(&link, "tabindex", index);
        next_link = link.next_element_sibling();
    }
}

/// Moves the focus from line to line with the arrow keys.
fn move_focus(event: &KeyboardEvent) {
    let Some(item) = browser::document().active_element().and_then(|focused| browser::closest(&focused, "li")) else {
        return;
    };
    let next = match event.key().as_str() {
        "ArrowDown" => item.next_element_sibling(),
        "ArrowUp" => item.previous_element_sibling(),
        _ => return,
    };

    event.prevent_default();
    event.stop_propagation();
    if let Some(button) = next.and_then(|line| line.first_element_child()) {
        browser::focus_on(&button);
    }
}

/// Forgets the rows whose lines have left the list, and updates the marks of the others.
fn update_rows(list: &EventList, rows: &mut Vec<Row>) {
    rows.retain_mut(|row| {
        let Some(index) = list.lines.iter().position(|line| *line == row.line) else { return false };

        // The current line is the last of the past ones.
        let mark = match (index + 1).cmp(&list.past) {
            Ordering::Less => Mark::Past,
            Ordering::Equal => Mark::Now,
            Ordering::Greater => Mark::Future,
        };

        if row.mark != Some(mark) {
            row.mark = Some(mark);
            if let Some(button) = row.button.try_get_untracked().flatten() {
                show_mark(&button, list, index, mark);
            }
        }
        true
    });
}

fn show_mark(button: &Element, list: &EventList, index: usize, mark: Mark) {
    set_tab_index(button, "-1");
    if index == list.past.saturating_sub(1) {
        make_tab_stop(button);
    }

    let line = &list.lines[index];
    let mark_class = match mark {
        Mark::Past => "line",
        Mark::Now => "line now",
        Mark::Future => "line yet",
    };
    let classes = [mark_class, if line.is_important { " big" } else { "" }, if line.note { " note" } else { "" }];
    browser::set(button, "class", &classes.concat());
    browser::set_or_remove(button, "aria-current", (mark == Mark::Now).then_some("step"));
}

/// Scrolls the panel as little as necessary, and records its size for `visible_lines`.
fn scroll_to_current_line(page: Page) {
    let size = page.state::<PanelSize>();
    let Some(pane) = browser::by_id("pane") else { return };
    let Ok(Some(line)) = pane.query_selector(".line.now") else { return };
    let pane_box = layout_rect(&pane);
    let line_box = layout_rect(&line);

    // If the pane does not scroll itself, the reader scrolls the page.
    let can_scroll = pane.scroll_height() > pane.client_height();
    size.width.set(pane_box.width());
    size.height.set(if can_scroll { pane_box.height() } else { UNLIMITED_HEIGHT });
    if !can_scroll {
        return;
    }

    let overflow_below = line_box.bottom + SCROLL_MARGIN - pane_box.bottom;
    let overflow_above = pane_box.top + SCROLL_MARGIN - line_box.top;
    if overflow_below > 0.0 {
        pane.set_scroll_top(pane.scroll_top() + overflow_below as i32);
    } else if overflow_above > 0.0 {
        pane.set_scroll_top(pane.scroll_top() - overflow_above as i32);
    }
}
