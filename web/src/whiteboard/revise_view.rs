//! The row for revising a story: its start, the moves around the present moment, Undo and Redo.

use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast as _;
use leptos::web_sys::{HtmlElement, KeyboardEvent};
use raft_sim_classroom::whiteboard::{Editor, Setup, caption_of, move_in_words};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Trigger, text};

use super::story::{self, steps_done};
use super::{draft, session};
use crate::dom::events::on_window;
use crate::dom::flow::Each;
use crate::dom::signal::react;
use crate::dom::widgets::CloseButton;
use crate::dom::{browser, js, scheduler};
use crate::state::app_state::{Page, use_page};
use crate::text::language::t;

/// The fields whose text is part of the story. All others keep the browser's own undo.
const STORY_FIELDS: &str = ".whiteboard input, .story-title, #caption";

/// A step in the row.
#[derive(Clone, PartialEq)]
enum Chip {
    /// The moment before the first move, with its number of steps. A stop there takes its place.
    Start(usize),
    /// A move with its step, its number and its name.
    Move(usize, usize, String),
    /// A stop with its step and its number.
    Stop(usize, usize),
}

/// Returns the steps from the previous stop to the next one.
fn chips(page: Page) -> Vec<Chip> {
    page.version.track();
    let done = steps_done(page);
    let story = page.labelled();
    let scenario = &story.scenario;
    let is_drawn = story.is_drawn();
    let mut chips = Vec::new();
    let (mut moves, mut stops) = (0, 0);
    for (index, step) in scenario.steps.iter().enumerate().skip(Setup::steps_in(scenario)) {
        let name = match step.actions.iter().rfind(|action| !action.is_remark()) {
            Some(action) => Some(move_in_words(action, &story.labels)),
            None => step.actions.is_empty().then(|| text!("Let time pass")),
        };
        let is_by_hand = scenario.goals.is_empty() && (is_drawn || step.trigger == Trigger::At(page.now()));
        if let Some(name) = name.filter(|_| is_by_hand) {
            moves += 1;
            chips.push(Chip::Move(index, moves, t(name)));
        }
        if caption_of(step).is_some() {
            stops += 1;
            if index + 1 < done {
                chips.clear();
            }
            chips.push(Chip::Stop(index, stops));
            if index >= done {
                break;
            }
        }
    }
    if let Some(&Chip::Move(step, 1, _)) = chips.first().filter(|_| is_drawn) {
        chips.insert(0, Chip::Start(step));
    }
    if moves == 0 { Vec::new() } else { chips }
}

/// Keeps the current item of a list in its middle.
pub(super) fn centre_current(page: Page, list: &'static str) {
    react(move || {
        page.moment.track();
        scheduler::soon(move || {
            let item = browser::find(&[list, " :is([aria-current], .now)"].concat());
            if let Some((list, item)) = browser::find(list).zip(item) {
                let margin = f64::from(list.client_width() - item.client_width()) / 2.0;
                list.set_scroll_left((js::number(&item, "offsetLeft") - margin) as i32);
                let margin = f64::from(list.client_height() - item.client_height()) / 2.0;
                list.set_scroll_top((js::number(&item, "offsetTop") - margin) as i32);
            }
        });
    });
}

/// The row.
#[component]
pub(super) fn ReviseRow() -> impl IntoView {
    let page = use_page();
    centre_current(page, ".move-list");
    let current = move |steps: usize| move || (steps_done(page) == steps).then_some("step");
    let chip = move |chip| match chip {
        Chip::Start(steps) => view! {
            <button aria-current=current(steps) on:click=move |_| story::show_steps(page, steps)>
                {t("Beginning")}
            </button>
        }
        .into_any(),
        Chip::Move(step, number, name) => {
            let name = Text::verbatim(name);
            let label = t(text!("Move {number}: {name}", number, name = &name));
            let removal = text!("Remove move {number}: {name}", number, name = &name);
            view! {
                <span class="move-chip">
                    <button
                        aria-label=label
                        aria-current=current(step + 1)
                        on:click=move |_| story::show_steps(page, step + 1)
                    >
                        {t(name)}
                    </button>
                    <CloseButton name=removal close=move || story::remove_move(page, step) />
                </span>
            }
            .into_any()
        }
        Chip::Stop(step, number) => view! {
            <button
                class="stop-chip"
                aria-label=t(text!("Go to stop {number}", number))
                aria-current=current(step + 1)
                on:click=move |_| story::show_steps(page, step + 1)
            >
                {number}
            </button>
        }
        .into_any(),
    };
    let is_inside = move || steps_done(page) < page.scenario().steps.len() && session::can_save(page);
    view! {
        <div class="revise-row">
            <div class="move-list" role="group" aria-label=t("Moves of the story")>
                <button class="quiet" hidden=move || !draft::is_drawable(page) on:click=move |_| draft::open(page)>
                    {t("Edit the start")}
                </button>
                <Each items=move || chips(page) children=chip />
                <button class="quiet" hidden=move || !is_inside() on:click=move |_| session::begin_other_ending(page)>
                    {t("Another ending")}
                </button>
            </div>
            <HistoryButtons />
        </div>
    }
}

/// Takes the focus from a field of the story, so that its text counts. Returns the field.
pub(super) fn leave_field() -> Option<HtmlElement> {
    let field = browser::closest(&browser::document().active_element()?, STORY_FIELDS)?;
    field.dyn_into::<HtmlElement>().ok().filter(|field| field.blur().is_ok())
}

/// Undoes or redoes an edit.
fn travel(page: Page, way: fn(&mut Editor)) {
    let field = leave_field();
    page.is_menu_open.set(false);
    draft::draft(page).refusal.set(None);
    session::edit(page, way);
    scheduler::soon(move || field.iter().for_each(|field| browser::focus_in_place(field)));
}

/// Undo and Redo, with their keys.
#[component]
pub(super) fn HistoryButtons() -> impl IntoView {
    let page = use_page();
    on_window("keydown", move |event| {
        let key: &KeyboardEvent = event.unchecked_ref();
        let is_in = |selector| browser::target(&event).is_some_and(|it| browser::closest(&it, selector).is_some());
        let is_elsewhere = is_in("dialog, textarea, input:not([type=checkbox])") && !is_in(STORY_FIELDS);
        if !(key.ctrl_key() || key.meta_key()) || key.alt_key() || is_elsewhere {
            return;
        }
        match key.key().as_str() {
            "z" | "Z" if key.shift_key() => travel(page, Editor::redo),
            "z" | "Z" => travel(page, Editor::undo),
            "y" | "Y" if key.ctrl_key() => travel(page, Editor::redo),
            _ => return,
        }
        event.prevent_default();
    });
    let button = move |words: &'static str, keys: &'static str, can: fn(&Editor) -> bool, way: fn(&mut Editor)| {
        view! {
            <button
                class="undo"
                aria-keyshortcuts=keys
                aria-disabled=move || session::read(page, |it| !can(&it.editor)).to_string()
                on:click=move |_| travel(page, way)
            >
                {t(words)}
            </button>
        }
    };
    view! {
        {button("Undo", "Control+Z", Editor::can_undo, Editor::undo)}
        {button("Redo", "Control+Shift+Z", Editor::can_redo, Editor::redo)}
    }
}
