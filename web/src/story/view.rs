//! The panel with the story. It follows the current moment.

use std::cell::RefCell;
use std::rc::Rc;

use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{Element, KeyboardEvent, Node};

use super::visible_lines::{ROOM, more_lines};
use crate::dom::element::{El, html, react};
use crate::dom::signal::{Memo, RwSignal};
use crate::dom::widgets::text_button;
use crate::dom::{browser, scheduler};
use crate::scene::highlight::Fact;
use crate::state::app_state::{Page, Story, StoryLine};
use crate::state::sentence::pointing;
use crate::state::side_panel::{Panel, STORY};
use crate::text::common;

/// The panel, as `app/side_panel.rs` lists it.
pub const PANEL: Panel = Panel { id: STORY, title: "Story", view: panel, open: |_| (), needs: None };

fn panel(page: Page) -> El {
    let untold = move || page.story.with(|story| story.lines.is_empty());
    html("div").when(untold, nothing_yet).child(story_panel(page))
}

/// The text before the first event.
fn nothing_yet() -> El {
    html("p").class("empty").text("Nothing has happened yet. Press play, or step forward.")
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
type Shown = Vec<(Rc<StoryLine>, Element, Option<Mark>)>;

/// Returns the lines around the current moment.
fn story_panel(page: Page) -> El {
    let shown = Rc::<RefCell<Shown>>::default();
    let (ours, added) = (shown.clone(), RwSignal::new(()));
    let view = move |line: &Rc<StoryLine>| {
        let button = line_view(page, line);
        ours.borrow_mut().push((line.clone(), button.node().clone(), None));
        added.set(());
        html("li").child(button)
    };
    let panel = html("ol")
        .class("story")
        .on("keydown", |event| walk(event.unchecked_ref()))
        .on("focusin", |event| {
            browser::target(&event).filter(|line| line.class_list().contains("line")).iter().for_each(be_stop)
        })
        .when(move || page.story.with(|story| story.earlier), move || more(page, "Earlier lines"))
        .each(move || page.story.with(|story| story.lines.clone()), view)
        .when(move || page.story.with(|story| story.later), move || more(page, "Later lines"));
    point_at_selected(page, shown.clone(), added);
    // The current line stays visible, and the page does not scroll.
    let mut before: Option<(_, _, usize)> = None;
    react(Box::new(move || {
        added.track();
        let now = page.story.with(|story| {
            mark_all(story, &mut shown.borrow_mut());
            let current = story.past.checked_sub(1).and_then(|n| story.lines.get(n));
            (story.lines.first().cloned(), current.cloned(), story.pages)
        });
        // After a click on "more", the reader is reading the new lines.
        if before.as_ref() != Some(&now) && before.as_ref().is_none_or(|before| before.2 >= now.2) {
            scheduler::soon(keep_in_sight);
        }
        before = Some(now);
    }));
    panel
}

/// Returns the line that leads the picture: the pinned one, or the one at which the run is paused. A text of the
/// scenario that waits for the reader leads by itself.
fn selected(page: Page) -> Option<Rc<StoryLine>> {
    let event = match page.focus.get().pinned {
        Some(Fact::Event(event)) => event,
        _ if page.playing.get() || page.waits.with(Option::is_some) => return None,
        _ => page.moment.get().0,
    };
    page.story.with(|story| story.lines.iter().rfind(|line| line.event == event).cloned())
}

/// Replaces the title of the selected line by a sentence that points. One effect serves all lines, as for their marks.
fn point_at_selected(page: Page, shown: Rc<RefCell<Shown>>, added: RwSignal<()>) {
    let selected = Memo::new(move || selected(page));
    let title = Memo::new(move || {
        added.track();
        let line = selected.get()?;
        let title = shown.borrow().iter().rfind(|(other, ..)| *other == line)?.1.query_selector("b").ok()??;
        Some((line, title))
    });
    let mut replaced: Option<(Node, El)> = None;
    react(Box::new(move || {
        if let Some((plain, sentence)) = replaced.take() {
            let _ = sentence.node().replace_with_with_node_1(&plain);
        }
        let Some((line, title)) = title.get() else { return };
        let Some(plain) = title.first_child() else { return };
        let sentence = pointing(page, move || line.title.clone());
        let _ = title.replace_child(sentence.node(), &plain);
        replaced = Some((plain, sentence));
    }));
}

/// Makes a line the only one that Tab reaches: the current line, or the last one that had the focus. The arrow keys reach
/// the others.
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

/// A button that shows more lines.
fn more(page: Page, words: &str) -> El {
    html("li").class("more").child(text_button(words, move || more_lines(page)).class("small"))
}

fn mark_of(n: usize, past: usize) -> Mark {
    match n + 1 {
        next if next < past => Mark::Past,
        next if next == past => Mark::Now,
        _ => Mark::Yet,
    }
}

/// Marks the current lines and removes the old ones.
fn mark_all(story: &Story, shown: &mut Shown) {
    shown.retain_mut(|(shown, button, old)| {
        let found = story.lines.iter().position(|line| line == shown);
        if let Some(n) = found {
            let mark = mark_of(n, story.past);
            if old.replace(mark) != Some(mark) {
                mark_as(button, story, n, mark);
            }
        }
        found.is_some()
    });
}

fn mark_as(button: &Element, story: &Story, n: usize, mark: Mark) {
    let line = &story.lines[n];
    browser::set(button, "tabindex", "-1");
    if n == story.past.saturating_sub(1) {
        be_stop(button);
    }
    let when = match mark {
        Mark::Past => "line",
        Mark::Now => "line now",
        Mark::Yet => "line yet",
    };
    let class = [when, if line.big { " big" } else { "" }, if line.note { " note" } else { "" }].concat();
    browser::set(button, "class", &class);
    browser::set_or_remove(button, "aria-current", (mark == Mark::Now).then_some("step"));
}

fn line_view(page: Page, line: &StoryLine) -> El {
    let event = line.event;
    let words = html("span")
        .child(html("b").text(&line.title))
        .maybe(line.section.map(|section| html("span").class("ref").text(common::section(section))))
        .maybe((!line.detail.is_empty()).then(|| html("small").text(&line.detail)));
    html("button")
        .attr("data-fact", Fact::Event(event).to_string())
        .click(move || page.seek_event(event))
        .child(html("time").text(&line.at))
        .child(words)
}

fn keep_in_sight() {
    let Some(pane) = browser::by_id("pane") else { return };
    let Ok(Some(now)) = pane.query_selector(".line.now") else { return };
    let (outer, inner) = (pane.get_bounding_client_rect(), now.get_bounding_client_rect());
    let below = inner.bottom() + 8.0 - outer.bottom();
    let above = outer.top() + 8.0 - inner.top();
    // If the pane does not scroll itself, the reader scrolls the page.
    if pane.scroll_height() <= pane.client_height() {
        return ROOM.set((outer.width(), f64::from(u16::MAX)));
    }
    ROOM.set((outer.width(), outer.height()));
    if below > 0.0 {
        pane.set_scroll_top(pane.scroll_top() + below as i32);
    } else if above > 0.0 {
        pane.set_scroll_top(pane.scroll_top() - above as i32);
    }
}
