//! The dialog that judges the solutions of a class.
//!
//! Exam sheets can be graded only with the instructor's link to their exam, so they may have to wait for it.

use leptos::attr::custom::custom_attribute;
use leptos::prelude::*;
use leptos::web_sys::{Event, File, HtmlInputElement};
use raft_sim_classroom::class_list::{Assignment, Results};
use raft_sim_classroom::possible_logs::exam::Exam;
use raft_sim_scenario::text::Text;

use super::choices_view::ChoiceFields;
use super::exam_view::ExamResults;
use super::grading::{ALL_LEVELS, Grading, Task};
use super::homework_view::HomeworkResults;
use super::results_view::ExerciseResults;
use super::text as texts;
use crate::components::modal::Modal;
use crate::dom::dropped::{Located, entries, files};
use crate::dom::fields::{Labelled, PasteField, SubmitButton};
use crate::dom::flow::{Each, When};
use crate::dom::js;
use crate::dom::version_cards::StorageWarning;
use crate::host;
use crate::signal::{WithSome as _, react};
use crate::state::learning::exam::ChosenExam;
use crate::state::learning::homework::AssignedLevels;
use crate::state::page::{MissingContent, Page, use_page};
use crate::text::common;
use crate::text::language::{t, verbatim};

/// The dialog that judges a class. Its children are the fields that determine an exam.
#[component]
pub fn GradeDialog(
    /// True if it opens with the exam in place of an exercise.
    is_exam: bool,
    children: Children,
) -> impl IntoView {
    let page = use_page();
    page.pause_behind_dialog();

    let levels = page.state::<AssignedLevels>();
    levels.load();

    let grading = page.state::<Grading>();
    grading.open(page, is_exam);
    react(move || grading.follow_fields(page));

    let &Grading { task, has_list, notes, lacks_exam, error, results, .. } = grading;
    let grade_pasted = move |text: String| grading.read_text(page, text);
    let status = move || t(if grading.is_reading() { texts::READING.into() } else { results.with_some(progress) });
    // The frame of the dialog would show this note to the end.
    let missing = page.state::<MissingContent>().0.take();

    view! {
        <Modal title=texts::TITLE>
            <div class="compare grade">
                <When holds=move || missing.is_some() && !grading.has_input()>
                    <p class="warm" role="status">
                        {missing.map(t)}
                    </p>
                </When>
                <TaskField />
                <div hidden=move || task.get() != Task::Levels>
                    <Labelled name=texts::WHICH_LEVELS>
                        " "
                        <input
                            type="text"
                            id="graded-levels"
                            placeholder=verbatim(ALL_LEVELS)
                            prop:value=move || levels.get()
                            on:input=move |event| levels.set(event_target_value(&event))
                        />
                    </Labelled>
                    <EarlierLevels />
                    <StorageWarning refusal=move || levels.refusal() />
                </div>
                // The form folds away once there is a list, to make room for the results.
                <details class="class-source" open=move || !has_list.get()>
                    <summary>{t(texts::SOURCE)}</summary>
                    <p>{t(texts::ABOUT)}</p>
                    <div hidden=move || task.get() != Task::Exam>{children()}</div>
                    <div class="trace-source">
                        <SolutionsField name=texts::FILES />
                        <SolutionsField name=texts::FOLDER is_folder=true />
                        <PasteField
                            id="class-paste"
                            title=texts::PASTE
                            button=texts::CHECK
                            example="Ada\t#s2.…"
                            take=grade_pasted
                        />
                    </div>
                </details>
                <p class="warm" role="alert">
                    {move || t(error.get())}
                </p>
                <When holds=move || lacks_exam.get()>
                    <ExamLinkField />
                </When>
                <ChoiceFields />
                <p role="status">{status}</p>
                <Each items=move || notes.get() children=|note: Text| view! { <p role="note">{t(note)}</p> } />
                <When holds=move || results.with_some(has_marks)>
                    <ExamResults />
                    <ExerciseResults />
                    <HomeworkResults />
                </When>
            </div>
        </Modal>
    }
}

/// The buttons that choose the levels of an earlier homework.
#[component]
fn EarlierLevels() -> impl IntoView {
    let levels = use_page().state::<AssignedLevels>();
    let earlier = Memo::new(move |_| levels.earlier());
    let button = move |numbers: String| {
        let label = verbatim(numbers.clone());
        let choose = move |_| {
            levels.set(numbers.clone());
            host::focus("graded-levels");
        };
        view! {
            " "
            <button class="small" on:click=choose>
                {label}
            </button>
        }
    };

    view! {
        <When holds=move || !earlier.with(Vec::is_empty)>
            <p>{t(texts::EARLIER_LEVELS)} <Each items=move || earlier.get() children=button /></p>
        </When>
    }
}

/// Returns true if all rows are graded, and no question is open.
fn has_marks(results: &Results) -> bool {
    results.is_over() && results.unclear().is_empty()
}

fn progress(results: &Results) -> Text {
    match results.assignment() {
        _ if !results.is_over() => texts::progress(results.rows().len(), results.size()),
        Assignment::Exercise(_) => texts::solved(results.solved(), results.with_verdict()),
        Assignment::Levels(_) => texts::won(results.solved(), results.with_verdict()),
        Assignment::Exam(_) if has_marks(results) => texts::progress(results.with_verdict(), results.with_verdict()),
        Assignment::Exam(_) => texts::ANSWER_FIRST.into(),
    }
}

/// The field for the instructor's link to an exam, and the button that grades the waiting sheets with it.
#[component]
fn ExamLinkField() -> impl IntoView {
    let page = use_page();
    let link = RwSignal::new(String::new());

    let grading = page.state::<Grading>();
    let grade = move || match Exam::read(link.get_untracked().trim()) {
        Ok(exam) => {
            let chosen = page.state::<ChosenExam>();
            chosen.keep(&exam);
            chosen.grade(exam);
            // The same exam again must replace the error of a mistyped link, too.
            grading.task.set(Task::Exam);
        }
        Err(why) => grading.error.set(common::error(why.into())),
    };

    view! {
        <form class="exam-link-field">
            <Labelled name=texts::EXAM_LINK>
                " " <input type="text" on:input=move |event| link.set(event_target_value(&event)) />
            </Labelled>
            <SubmitButton name=texts::WITH_EXAM class="primary" submit=grade />
        </form>
    }
}

/// The list of the exercises, the game and the exam.
#[component]
fn TaskField() -> impl IntoView {
    let grading = use_page().state::<Grading>();
    let (tasks, labels): (Vec<Task>, Vec<Text>) = grading.tasks().into_iter().unzip();

    let option = move |(position, (task, label)): (usize, (Task, Text))| {
        view! {
            <option value=position.to_string() prop:selected=move || grading.task.get() == task>
                {t(label)}
            </option>
        }
    };
    let options = tasks.iter().copied().zip(labels).enumerate().map(option).collect_view();
    let choose = move |event| {
        if let Some(task) = event_target_value(&event).parse().ok().and_then(|position: usize| tasks.get(position)) {
            grading.task.set(*task);
        }
    };

    view! { <Labelled name=texts::EXERCISE>" " <select on:change=choose>{options}</select></Labelled> }
}

/// A field for the files of a class, or for their folder.
#[component]
fn SolutionsField(name: &'static str, #[prop(optional)] is_folder: bool) -> impl IntoView {
    let page = use_page();
    let take_files = move |event: Event| {
        let input: HtmlInputElement = event_target(&event);
        page.state::<Grading>().read_files(page, selected_files(&input));
        // The same files can be selected again.
        input.set_value("");
    };

    view! {
        <Labelled name>
            " " <input type="file" {..custom_attribute("webkitdirectory", is_folder)} multiple on:change=take_files />
        </Labelled>
    }
}

/// Takes the files and folders of a drop while the dialog is open.
pub fn take_drop(page: Page, event: &Event) {
    let entries = entries(event);
    leptos::task::spawn_local(async move { page.state::<Grading>().read_files(page, files(entries).await) });
}

/// Returns the files of a field, with their paths below the chosen folder.
fn selected_files(input: &HtmlInputElement) -> Vec<Located> {
    let located = |file: File| {
        let path = js::get(&file, "webkitRelativePath").as_string();
        (path.filter(|path| !path.is_empty()).unwrap_or_else(|| file.name()), file)
    };
    let Some(files) = input.files() else { return Vec::new() };
    (0..files.length()).filter_map(|index| files.get(index)).map(located).collect()
}
