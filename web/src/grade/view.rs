//! The dialog that judges the solutions of a class. The results stay while the instructor looks at a run.
//!
//! Pasted text and files become a [`Roster`]. [`start_grading`] pairs it with the chosen assignment, and judges the
//! submissions in slices after each frame. Exam sheets can be graded only with the instructor's link to their exam, so
//! they may have to wait for it.

use js_sys::Uint8Array;
use leptos::attr::custom::custom_attribute;
use leptos::prelude::*;
use leptos::web_sys::{Event, File, HtmlInputElement};
use raft_library::levels;
use raft_sim_classroom::class_list::{Homework, Roster, is_mail, is_workbook};
use raft_sim_classroom::exercise::Exercise;
use raft_sim_classroom::level::Level;
use raft_sim_classroom::possible_logs::exam::Exam;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Scenario, parse};
use wasm_bindgen_futures::JsFuture;

use super::exam_view::ExamResults;
use super::homework_view::HomeworkResults;
use super::results_view::{ExerciseResults, ListNotes};
use super::text as texts;
use super::{Assignment, Class, are_games, are_sheets, has_sheet_of, submissions};
use crate::components::modal::Modal;
use crate::dom::dropped::{Located, MAX_FILES, entries, files};
use crate::dom::fields::{Labelled, PasteField, SubmitButton};
use crate::dom::flow::When;
use crate::dom::scheduler::Job;
use crate::dom::signal::WithSome as _;
use crate::dom::{js, scheduler};
use crate::state::app_state::{Page, use_page};
use crate::state::exam::ChosenExam;
use crate::state::homework::AssignedLevels;
use crate::state::scenarios;
use crate::text::common;
use crate::text::language::{t, verbatim};

/// The most bytes of all files.
const MAX_FILE_BYTES: f64 = 32.0 * 1024.0 * 1024.0;

/// The most submissions, as in `raftlab grade`.
const MAX_SUBMISSIONS: usize = 10_000;

/// The levels of a homework, until the instructor names others.
const ALL_LEVELS: &str = "1-16";

/// The judgement of the class: a new one ends the old one.
static JUDGE: Job = Job::idle();

/// An option in the list of assignments.
#[derive(Clone, Copy, PartialEq, Default)]
enum Choice {
    /// The exercise or the level that is open on the page.
    #[default]
    Open,
    /// An index into [`library_exercises`].
    Library(usize),
    Levels,
    Exam,
}

impl Choice {
    // These values of `<option>` are above any index.
    const EXAM_VALUE: usize = usize::MAX;
    const LEVELS_VALUE: usize = usize::MAX - 1;

    fn option_value(self) -> String {
        match self {
            Choice::Open => String::new(),
            Choice::Library(index) => index.to_string(),
            Choice::Levels => Self::LEVELS_VALUE.to_string(),
            Choice::Exam => Self::EXAM_VALUE.to_string(),
        }
    }

    fn from_option_value(value: &str) -> Choice {
        match value.parse() {
            Ok(Self::EXAM_VALUE) => Choice::Exam,
            Ok(Self::LEVELS_VALUE) => Choice::Levels,
            Ok(index) => Choice::Library(index),
            Err(_) => Choice::Open,
        }
    }
}

/// The state of the dialog.
#[derive(Default)]
struct Grading {
    class: RwSignal<Option<Class>>,
    choice: RwSignal<Choice>,
    error: RwSignal<Text>,
    /// The sheets that wait for the link to their exam. [`ask_for_exam`] sets them, and a new grading or a new dialog
    /// clears them.
    waiting: RwSignal<Roster>,
}

/// Reads the class without subscribing, if there is one.
pub(super) fn with_class<T>(page: Page, read: impl FnOnce(&Class) -> Option<T>) -> Option<T> {
    page.state::<Grading>().class.with_untracked(|class| read(class.as_ref()?))
}

/// The dialog that judges a class. Its children are the fields that determine an exam.
#[component]
pub fn GradeDialog(
    /// True if it opens with the exam in place of an exercise.
    is_exam: bool,
    children: Children,
) -> impl IntoView {
    let page = use_page();
    page.pause_behind_dialog();

    let has_goal = !page.scenario().goals.is_empty();
    let open_label =
        if own_level(page).is_some() { Some(texts::THIS_LEVEL) } else { has_goal.then_some(texts::THIS_RUN) };

    let &Grading { class, choice, error, waiting } = page.state();
    let levels = page.state::<AssignedLevels>();
    choice.set(match open_label {
        _ if is_exam => Choice::Exam,
        Some(_) => Choice::Open,
        None => Choice::Levels,
    });
    waiting.set(Roster::default());
    error.set(Text::default());

    let progress = |class: &Class| match class.assignment {
        Assignment::Exercise(_) if class.is_over() => texts::solved(class.results.solved(), class.size()),
        Assignment::Levels(_) if class.is_over() => texts::won(class.results.solved(), class.size()),
        _ => texts::progress(class.results.rows().len(), class.size()),
    };
    let grade_pasted = move |text| start_grading(page, submissions(&[(String::new(), String::into_bytes(text))]));

    view! {
        <Modal title=texts::TITLE>
            <div class="compare grade">
                // The form folds away once there is a class, to make room for the results.
                <details class="class-source" open=move || class.with(Option::is_none)>
                    <summary>{t(texts::SOURCE)}</summary>
                    <p>{t(texts::ABOUT)}</p>
                    <ExerciseField choice open_label />
                    <div hidden=move || choice.get() != Choice::Levels>
                        <Labelled name=texts::WHICH_LEVELS>
                            " "
                            <input
                                type="text"
                                placeholder=verbatim(ALL_LEVELS)
                                prop:value=move || levels.get()
                                on:input=move |event| levels.set(event_target_value(&event))
                            />
                        </Labelled>
                    </div>
                    <div hidden=move || choice.get() != Choice::Exam>{children()}</div>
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
                <When holds=move || waiting.with(|sheets| !sheets.students.is_empty())>
                    <ExamLinkField />
                </When>
                <p role="status">{move || t(class.with_some(progress))}</p>
                <When holds=move || class.with_some(Class::is_over)>
                    <ListNotes />
                    <ExamResults />
                    <ExerciseResults />
                    <HomeworkResults />
                </When>
            </div>
        </Modal>
    }
}

/// The field for the instructor's link to an exam, and the button that grades the waiting sheets with it.
#[component]
fn ExamLinkField() -> impl IntoView {
    let page = use_page();
    let link = RwSignal::new(String::new());
    let &Grading { error, waiting, .. } = page.state();

    let grade = move || match Exam::read(link.get_untracked().trim()) {
        Ok(exam) => {
            page.state::<ChosenExam>().open(exam);
            start_grading(page, waiting.get_untracked());
        }
        Err(why) => error.set(common::error(why.into())),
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

/// The list of the exercises, the game and the exam. With an `open_label`, it starts with [`Choice::Open`].
#[component]
fn ExerciseField(choice: RwSignal<Choice>, open_label: Option<&'static str>) -> impl IntoView {
    let open = open_label.map(|label| (Choice::Open, label.into()));
    let shipped = library_exercises().enumerate().map(|(index, shipped)| {
        let title = parse(shipped.text).map(|parsed| parsed.scenario.title).unwrap_or_default();
        (Choice::Library(index), Text::from(title))
    });
    let others = [(Choice::Levels, texts::LEVELS.into()), (Choice::Exam, texts::EXAM.into())];

    let option = move |(option, label): (Choice, Text)| {
        view! {
            <option value=option.option_value() prop:selected=move || choice.get() == option>
                {t(label)}
            </option>
        }
    };
    let options = open.into_iter().chain(shipped).chain(others).map(option).collect_view();
    let choose = move |event| choice.set(Choice::from_option_value(&event_target_value(&event)));

    view! { <Labelled name=texts::EXERCISE>" " <select on:change=choose>{options}</select></Labelled> }
}

/// A field for the files of a class, or for their folder.
#[component]
fn SolutionsField(name: &'static str, #[prop(optional)] is_folder: bool) -> impl IntoView {
    let page = use_page();
    let take_files = move |event: Event| {
        let input: HtmlInputElement = event_target(&event);
        read_files(page, selected_files(&input));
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
    leptos::task::spawn_local(async move { read_files(page, files(entries).await) });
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

/// Reads files, and grades them. If one file is unusable, none is graded.
fn read_files(page: Page, files: Vec<Located>) {
    let error = page.state::<Grading>().error;
    if files.is_empty() {
        return;
    }
    if files.len() > MAX_FILES {
        return error.set(texts::TOO_MANY.into());
    }
    if files.iter().map(|(_, file)| file.size()).sum::<f64>() > MAX_FILE_BYTES {
        return error.set(texts::TOO_LARGE.into());
    }

    leptos::task::spawn_local(async move {
        let mut contents = Vec::new();
        for (path, file) in files {
            let Ok(buffer) = JsFuture::from(file.array_buffer()).await else {
                return error.set(texts::unreadable(&path));
            };

            let bytes = Uint8Array::new(&buffer).to_vec();
            if is_workbook(&bytes) {
                return error.set(texts::workbook(&path));
            }
            if is_mail(&bytes) {
                return error.set(texts::mail(&path));
            }
            contents.push((path, bytes));
        }
        start_grading(page, submissions(&contents));
    });
}

fn library_exercises() -> impl Iterator<Item = &'static scenarios::Shipped> {
    scenarios::EXERCISES.iter().chain(scenarios::RULES)
}

/// Returns the level on the page, unless it is a level of the game.
fn own_level(page: Page) -> Option<Level> {
    page.read(|playback| playback.level().filter(|level| levels::number(level.name()).is_none()).cloned())
}

/// Returns the chosen work, or the mistake in the numbers of its levels. Returns `None` if a scenario is no exercise.
fn assignment(page: Page, choice: Choice) -> Result<Option<Assignment>, Text> {
    let exercise = |scenario| Exercise::new(scenario).map(|exercise| Assignment::Exercise(exercise.into()));

    Ok(match (choice, own_level(page)) {
        (Choice::Exam, _) => Some(Assignment::Exam(untrack(|| page.state::<ChosenExam>().get()))),
        (Choice::Levels, _) => {
            let list = untrack(|| page.state::<AssignedLevels>().get());
            let homework = levels::homework(if list.trim().is_empty() { ALL_LEVELS } else { &list })?;
            Some(Assignment::Levels(homework))
        }
        (Choice::Library(index), _) => {
            library_exercises().nth(index).and_then(|shipped| exercise(parse(shipped.text).ok()?.scenario))
        }
        (Choice::Open, Some(level)) => {
            let mut homework = Homework::default();
            homework.add(level.title().into(), level.into());
            Some(Assignment::Levels(homework))
        }
        (Choice::Open, None) => exercise(page.read(|playback| Scenario::clone(playback.scenario()))),
    })
}

/// Starts to judge a class. If most solutions are exam sheets or games, the choice of the assignment follows them.
fn start_grading(page: Page, roster: Roster) {
    let &Grading { class, choice, error, waiting, .. } = page.state();
    waiting.set(Roster::default());
    JUDGE.end();

    let size = roster.students.len();
    if size == 0 || size > MAX_SUBMISSIONS {
        class.set(None);
        return error.set(if size == 0 { texts::NOTHING } else { texts::TOO_MANY }.into());
    }

    if are_sheets(&roster) {
        choice.set(Choice::Exam);
        let chosen = page.state::<ChosenExam>();
        match chosen.all().into_iter().find(|exam| has_sheet_of(exam, &roster)) {
            Some(exam) => chosen.open(exam),
            None => return ask_for_exam(page, &untrack(|| chosen.get()), roster),
        }
    } else if are_games(&roster) {
        let grades_own_level = choice.get_untracked() == Choice::Open && own_level(page).is_some();
        if !grades_own_level {
            choice.set(Choice::Levels);
        }
    }

    let assignment = match assignment(page, choice.get_untracked()) {
        Ok(Some(assignment)) => assignment,
        Ok(None) => return,
        Err(why) => return error.set(common::error(why)),
    };

    error.set(Text::default());
    class.set(Some(Class::new(assignment, roster)));
    JUDGE.start(move || judge_slice(class));
}

/// Sets aside sheets of which none belongs to an exam of this browser, and asks for the link to theirs.
fn ask_for_exam(page: Page, chosen: &Exam, sheets: Roster) {
    let &Grading { class, error, waiting, .. } = page.state();
    class.set(None);
    waiting.set(sheets);

    // An exam that is not stored has a random seed, which nobody has chosen.
    let is_stored = page.state::<ChosenExam>().stored.has(&chosen.link());
    error.set(if is_stored { texts::OTHER_EXAM } else { texts::NO_EXAM }.into());
}

/// Judges as many submissions as fit into one slice of time. Returns true at the end.
fn judge_slice(class: RwSignal<Option<Class>>) -> bool {
    let mut is_over = true;
    class.update(|class| {
        if let Some(class) = class {
            is_over = scheduler::work(|| class.judge_next(), |is_over| !is_over);
        }
    });
    is_over
}
