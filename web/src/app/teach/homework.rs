//! The card of the Teach dialog that assigns levels of the game as homework, and leads to their grading.

use leptos::prelude::*;
use raft_library::levels;
use raft_sim_classroom::class_list::Homework;
use raft_sim_engine::share_link::route::{Overlay, Route};

use super::TaskCard;
use crate::app::teach_text as texts;
use crate::components::modal::DialogButton;
use crate::dom::copy_and_save::CopyButton;
use crate::dom::fields::Labelled;
use crate::dom::version_cards::StorageWarning;
use crate::library::Section;
use crate::state::learning::homework::AssignedLevels;
use crate::state::page::{Dialog, use_page};
use crate::state::sharing::link_base;
use crate::text::common;
use crate::text::language::{authored, t};
use crate::{game, grade};

/// The id of the field with the task.
const TASK_FIELD: &str = "teach-homework";

/// The levels until the instructor names others.
const FIRST_LEVELS: &str = "1-6";

/// The task with the numbers of the levels, and the text for the students.
#[component]
pub fn HomeworkTask() -> impl IntoView {
    let page = use_page();
    // The grading dialog reads the same numbers.
    let assigned = page.state::<AssignedLevels>();
    assigned.load();
    let earlier = untrack(|| assigned.get());
    let list = RwSignal::new(if earlier.trim().is_empty() { FIRST_LEVELS.into() } else { earlier });
    // The suggested levels count as assigned only once the instructor uses the task.
    let assign = move || assigned.set(list.get_untracked());
    let hand_out = move || {
        assign();
        assigned.keep();
    };
    let task = Memo::new(move |_| levels::homework(&list.get()).map(|homework| task_text(&homework)));

    let open_exercises = move |_| page.leave_dialog(move || _ = page.go(Section::Exercises.place()));
    let error = move || t(task.get().err().map(common::error).unwrap_or_default());
    let choice = move || {
        view! {
            <Labelled name=texts::LEVELS>
                <input
                    type="text"
                    size="9"
                    aria-invalid=move || task.with(Result::is_err).to_string()
                    prop:value=list.get_untracked()
                    on:input=move |event| {
                        list.set(event_target_value(&event));
                        assign();
                    }
                />
            </Labelled>
        }
    };

    view! {
        <TaskCard words=texts::HOMEWORK choice>
            <div class="offer" on:copy=move |_| hand_out() on:click=move |_| hand_out()>
                <textarea
                    id=TASK_FIELD
                    class="paper-preview"
                    readonly
                    aria-label=t(texts::TASK)
                    prop:value=move || task.get().unwrap_or_default()
                />
                <div class="offer-buttons">
                    <CopyButton field=TASK_FIELD words=texts::COPY_TASK />
                    <DialogButton dialog=Dialog::Grade words=grade::text::OPEN />
                    <button on:click=open_exercises>{t(texts::EXERCISES)}</button>
                    <small class="warm" role="alert">
                        {error}
                    </small>
                </div>
            </div>
            <StorageWarning refusal=move || assigned.refusal() />
        </TaskCard>
    }
}

/// Returns the text for the students, with a link to each level.
fn task_text(homework: &Homework) -> String {
    let page = link_base::get();

    let mut lines = vec![t(texts::win(game::text::NAME)), String::new()];
    for (_, level) in homework.levels() {
        let number = levels::number(level.name()).unwrap_or_default();
        lines.push(format!("{number}. {}: {page}#level={number}", authored(level.title())));
    }

    lines.extend([
        String::new(),
        format!("{} {page}{}", t(texts::hand_in(game::text::SOLUTIONS)), Route::from(Overlay::Map)),
    ]);
    lines.join("\n")
}
