//! The row for revising a story: its start, the moves around the present moment, Undo and Redo.

use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast as _;
use leptos::web_sys::{HtmlElement, KeyboardEvent};
use raft_sim_classroom::whiteboard::{Setup, caption_of, move_in_words};
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Step, Trigger, text};

use super::story::{self, steps_done};
use super::{draft, session};
use crate::dom::events::on_window;
use crate::dom::flow::Each;
use crate::dom::widgets::CloseButton;
use crate::dom::{browser, js};
use crate::host::scheduler;
use crate::signal::react;
use crate::state::page::{Page, use_page};
use crate::state::playback::Travel;
use crate::state::run::undo;
use crate::text::language::t;

/// The fields whose text is part of the story. All others keep the browser's own undo.
const STORY_FIELDS: &str = ".whiteboard input, .story-title, #caption";

/// A button in the row. `step` is an index into the scenario's steps, and `number` counts the moves or stops from 1.
#[derive(Clone, PartialEq)]
enum Chip {
    /// The moment before the first move. A stop there takes its place.
    Start {
        steps: usize,
    },
    Move {
        step: usize,
        number: usize,
        name: String,
    },
    Stop {
        step: usize,
        number: usize,
    },
}

/// Returns the chips from the previous stop to the next one; none if the story has no move up to there.
fn chips(page: Page) -> Vec<Chip> {
    page.version.track();
    let steps_done = steps_done(page);
    let story = page.scenario();
    let is_drawn = story.is_drawn();
    let is_exercise = !story.goals.is_empty();

    let mut chips = Vec::new();
    let mut move_count = 0;
    let mut stop_count = 0;
    for (index, step) in story.steps.iter().enumerate().skip(Setup::steps_in(&story)) {
        // A story that was made on the whiteboard lists all its moves. Any other run lists only those of the present
        // simulated time, and an exercise none.
        let is_by_hand = !is_exercise && (is_drawn || step.trigger == Trigger::At(page.now()));
        if is_by_hand && let Some(name) = move_name(step, &story) {
            move_count += 1;
            chips.push(Chip::Move { step: index, number: move_count, name: t(name) });
        }

        if caption_of(step).is_some() {
            stop_count += 1;
            // The row begins again at each past stop, and ends at the first future one. A stop in the last executed
            // step is the present one, and so neither.
            let is_past = index + 1 < steps_done;
            let is_future = index >= steps_done;
            if is_past {
                chips.clear();
            }
            chips.push(Chip::Stop { step: index, number: stop_count });
            if is_future {
                break;
            }
        }
    }

    if is_drawn && let Some(&Chip::Move { step, number: 1, .. }) = chips.first() {
        chips.insert(0, Chip::Start { steps: step });
    }
    if move_count == 0 { Vec::new() } else { chips }
}

/// Returns the name of the move in a step; `None` if the step has only remarks, such as a caption.
fn move_name(step: &Step, story: &Scenario) -> Option<Text> {
    if step.actions.is_empty() {
        return Some(text!("Let time pass"));
    }
    let action = step.actions.iter().rfind(|action| !action.is_remark())?;
    Some(move_in_words(action, &story.labels))
}

/// Keeps the current item of a list in its middle.
pub(super) fn centre_current(page: Page, list_selector: &'static str) {
    react(move || {
        page.moment.track();
        scheduler::soon(move || {
            let Some(item) = browser::find(&[list_selector, " :is([aria-current], .now)"].concat()) else { return };
            let Some(list) = browser::find(list_selector) else { return };

            let left_margin = f64::from(list.client_width() - item.client_width()) / 2.0;
            list.set_scroll_left((js::number(&item, "offsetLeft") - left_margin) as i32);
            let top_margin = f64::from(list.client_height() - item.client_height()) / 2.0;
            list.set_scroll_top((js::number(&item, "offsetTop") - top_margin) as i32);
        });
    });
}

#[component]
pub(super) fn ReviseRow() -> impl IntoView {
    let page = use_page();
    centre_current(page, ".move-list");

    let current_after = move |steps: usize| move || (steps_done(page) == steps).then_some("step");
    let chip = move |chip| match chip {
        Chip::Start { steps } => view! {
            <button aria-current=current_after(steps) on:click=move |_| story::show_steps(page, steps)>
                {t("Beginning")}
            </button>
        }
        .into_any(),
        Chip::Move { step, number, name } => {
            let name = Text::verbatim(name);
            let label = t(text!("Move {number}: {name}", number, name = &name));
            let removal = text!("Remove move {number}: {name}", number, name = &name);
            view! {
                <span class="move-chip">
                    <button
                        aria-label=label
                        aria-current=current_after(step + 1)
                        on:click=move |_| story::show_steps(page, step + 1)
                    >
                        {t(name)}
                    </button>
                    <CloseButton name=removal close=move || story::remove_move(page, step) />
                </span>
            }
            .into_any()
        }
        Chip::Stop { step, number } => view! {
            <button
                class="stop-chip"
                aria-label=t(text!("Go to stop {number}", number))
                aria-current=current_after(step + 1)
                on:click=move |_| story::show_steps(page, step + 1)
            >
                {number}
            </button>
        }
        .into_any(),
    };

    let can_branch = move || steps_done(page) < page.scenario().steps.len() && session::can_save(page);

    view! {
        <div class="revise-row">
            <div class="move-list" role="group" aria-label=t("Moves of the story")>
                <button class="quiet" hidden=move || !draft::is_drawable(page) on:click=move |_| draft::open(page)>
                    {t("Edit the start")}
                </button>
                <Each items=move || chips(page) children=chip />
                <button class="quiet" hidden=move || !can_branch() on:click=move |_| session::begin_other_ending(page)>
                    {t("Another ending")}
                </button>
            </div>
            <HistoryButtons />
        </div>
    }
}

/// Blurs the focused field of the story, so that its `change` event applies the typed text. Returns the field.
pub(super) fn leave_field() -> Option<HtmlElement> {
    let field = browser::closest(&browser::document().active_element()?, STORY_FIELDS)?;
    let field = field.dyn_into::<HtmlElement>().ok()?;
    field.blur().ok()?;
    Some(field)
}

/// Undoes or redoes an edit.
fn step_history(page: Page, travel: Travel) {
    let field = leave_field();
    story::travel(page, travel);

    scheduler::soon(move || {
        if let Some(field) = &field {
            browser::focus_in_place(field);
        }
    });
}

/// Undo and Redo, with their keys.
#[component]
pub(super) fn HistoryButtons() -> impl IntoView {
    let page = use_page();

    on_window("keydown", move |event| {
        let key: &KeyboardEvent = event.unchecked_ref();
        let is_in =
            |selector| browser::target(&event).is_some_and(|target| browser::closest(&target, selector).is_some());
        let keeps_browser_undo = is_in("dialog, textarea, input:not([type=checkbox])") && !is_in(STORY_FIELDS);
        let is_shortcut = (key.ctrl_key() || key.meta_key()) && !key.alt_key();
        // Outside a field, the page has usually executed the command already.
        if !is_shortcut || keeps_browser_undo || event.default_prevented() {
            return;
        }

        match key.key().as_str() {
            "z" | "Z" if key.shift_key() => step_history(page, Travel::Redo),
            "z" | "Z" => step_history(page, Travel::Undo),
            "y" | "Y" if key.ctrl_key() => step_history(page, Travel::Redo),
            _ => return,
        }
        event.prevent_default();
    });

    let button = move |words: &'static str, keys: &'static str, travel: Travel| {
        view! {
            <button
                class="undo"
                aria-keyshortcuts=keys
                aria-disabled=move || (!undo::is_possible(page, travel)).to_string()
                on:click=move |_| step_history(page, travel)
            >
                {t(words)}
            </button>
        }
    };

    view! {
        {button("Undo", "Control+Z", Travel::Undo)}
        {button("Redo", "Control+Shift+Z", Travel::Redo)}
    }
}
