//! The dialog that judges the solutions of a class. The results stay while the instructor looks at a run.

use js_sys::Uint8Array;
use leptos::attr::custom::custom_attribute;
use leptos::prelude::*;
use leptos::web_sys::{Event, File, HtmlInputElement, SubmitEvent};
use raft_library::levels;
use raft_sim_classroom::class_list::{Homework, Roster, is_mail, is_workbook};
use raft_sim_classroom::exercise::Exercise;
use raft_sim_classroom::level::Level;
use raft_sim_classroom::possible_logs::exam::ExamPlan;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Scenario, parse};
use raft_sim_traces::decode::{Encoding, decode};
use wasm_bindgen_futures::JsFuture;

use super::exam_view::ExamResults;
use super::homework_view::HomeworkResults;
use super::results_view::{ExerciseResults, ListNotes};
use super::text as texts;
use super::{Assignment, Class, are_games, are_sheets, has_sheet_of, submissions};
use crate::components::modal::Modal;
use crate::dom::dropped::{Located, MAX_FILES, entries, files};
use crate::dom::fields::{Labelled, PasteField};
use crate::dom::flow::When;
use crate::dom::scheduler::Job;
use crate::dom::signal::WithSome as _;
use crate::dom::{js, scheduler};
use crate::state::app_state::{Page, use_page};
use crate::state::exam::ChosenExam;
use crate::state::scenarios;
use crate::text::common;
use crate::text::language::{t, verbatim};

/// The most bytes of all files.
const MAX_FILE_BYTES: f64 = 32.0 * 1024.0 * 1024.0;

/// The most submissions, as in `raftlab grade`.
const MAX_SUBMISSIONS: usize = 10_000;

/// The place of the exam in the list of exercises.
const EXAM: usize = usize::MAX;

/// The place of the levels of the game in this list.
const LEVELS: usize = EXAM - 1;

/// The levels of a homework, until the instructor names others.
const ALL_LEVELS: &str = "1-16";

/// The judgement of the class: a new one ends the old one.
static JUDGE: Job = Job::idle();

/// The state of the dialog.
#[derive(Default)]
struct Grading {
    class: RwSignal<Option<Class>>,
    /// The chosen exercise: a place in the list of the page, [`EXAM`], [`LEVELS`], or else the run on the page.
    exercise: RwSignal<Option<usize>>,
    /// The numbers of the levels.
    levels: RwSignal<String>,
    wrong: RwSignal<Text>,
    /// The sheets that wait for the link to their exam.
    waiting: RwSignal<Roster>,
}

/// Returns the numbers of the levels that the dialog checks.
pub fn chosen_levels(page: Page) -> RwSignal<String> {
    page.state::<Grading>().levels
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
    let here = if own_level(page).is_some() { Some(texts::THIS_LEVEL) } else { has_goal.then_some(texts::THIS_RUN) };
    let &Grading { class, exercise, levels, wrong, waiting } = page.state();
    exercise.set(if is_exam { Some(EXAM) } else { here.is_none().then_some(LEVELS) });
    waiting.set(Roster::default());
    wrong.set(Text::default());
    let progress = |class: &Class| match class.assignment {
        Assignment::Exercise(_) if class.is_over() => texts::solved(class.results.solved(), class.size()),
        Assignment::Levels(_) if class.is_over() => texts::won(class.results.solved(), class.size()),
        _ => texts::progress(class.results.rows().len(), class.size()),
    };
    let check = move |text| begin(page, submissions(&[(String::new(), text)]));
    view! {
        <Modal title=texts::TITLE>
            <div class="compare grade">
                // The choice makes room for the results.
                <details class="class-source" open=move || class.with(Option::is_none)>
                    <summary>{t(texts::SOURCE)}</summary>
                    <p>{t(texts::ABOUT)}</p>
                    <ExerciseField exercise here />
                    <div hidden=move || exercise.get() != Some(LEVELS)>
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
                    <div hidden=move || exercise.get() != Some(EXAM)>{children()}</div>
                    <div class="trace-source">
                        <SolutionsField name=texts::FILES />
                        <SolutionsField name=texts::FOLDER is_folder=true />
                        <PasteField
                            id="class-paste"
                            title=texts::PASTE
                            button=texts::CHECK
                            example="Ada\t#s2.…"
                            take=check
                        />
                    </div>
                </details>
                <p class="warm" role="alert">
                    {move || t(wrong.get())}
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
    let (page, link) = (use_page(), RwSignal::new(String::new()));
    let &Grading { wrong, waiting, .. } = page.state();
    let grade = move |event: SubmitEvent| {
        event.prevent_default();
        match ExamPlan::read(link.get_untracked().trim()) {
            Ok(exam) => {
                page.state::<ChosenExam>().open(exam);
                begin(page, waiting.get_untracked());
            }
            Err(why) => wrong.set(common::error(why.into())),
        }
    };
    view! {
        <form class="exam-link-field" on:submit=grade>
            <Labelled name=texts::EXAM_LINK>
                " " <input type="text" required on:input=move |event| link.set(event_target_value(&event)) />
            </Labelled>
            <button class="primary">{t(texts::WITH_EXAM)}</button>
        </form>
    }
}

/// The list of the exercises, the game and the exam. It starts with the exercise or level `here` on the page.
#[component]
fn ExerciseField(exercise: RwSignal<Option<usize>>, here: Option<&'static str>) -> impl IntoView {
    let shipped = library_exercises().enumerate().map(|(place, shipped)| {
        let title = parse(shipped.text).map(|parsed| parsed.scenario.title).unwrap_or_default();
        (Some(place), Text::from(title))
    });
    let here = here.map(|name| (None, name.into()));
    let others = [(Some(LEVELS), texts::LEVELS.into()), (Some(EXAM), texts::EXAM.into())];
    let options = here.into_iter().chain(shipped).chain(others).map(move |(place, name)| {
        let value = place.map(|place| place.to_string()).unwrap_or_default();
        view! {
            <option value=value prop:selected=move || exercise.get() == place>
                {t(name)}
            </option>
        }
    });
    let options = options.collect_view();
    view! {
        <Labelled name=texts::EXERCISE>
            " " <select on:change=move |event| exercise.set(event_target_value(&event).parse().ok())>{options}</select>
        </Labelled>
    }
}

/// A field for the files of a class, or for their folder.
#[component]
fn SolutionsField(name: &'static str, #[prop(optional)] is_folder: bool) -> impl IntoView {
    let page = use_page();
    let taken = move |event: Event| {
        let input: HtmlInputElement = event_target(&event);
        read(page, chosen(&input));
        // The same files can be selected again.
        input.set_value("");
    };
    view! {
        <Labelled name>
            " " <input type="file" {..custom_attribute("webkitdirectory", is_folder)} multiple on:change=taken />
        </Labelled>
    }
}

/// Takes the files and folders of a drop while the dialog is open.
pub fn take_drop(page: Page, event: &Event) {
    let entries = entries(event);
    leptos::task::spawn_local(async move { read(page, files(entries).await) });
}

/// Returns the files of a field, with their paths below the chosen folder.
fn chosen(input: &HtmlInputElement) -> Vec<Located> {
    let located = |file: File| {
        let path = js::get(&file, "webkitRelativePath").as_string();
        (path.filter(|path| !path.is_empty()).unwrap_or_else(|| file.name()), file)
    };
    let files = input.files().map(|all| (0..all.length()).filter_map(|n| all.get(n)).map(located).collect());
    files.unwrap_or_default()
}

fn read(page: Page, files: Vec<Located>) {
    let wrong = page.state::<Grading>().wrong;
    if files.is_empty() {
        return;
    }
    if files.len() > MAX_FILES {
        return wrong.set(texts::TOO_MANY.into());
    }
    if files.iter().map(|(_, file)| file.size()).sum::<f64>() > MAX_FILE_BYTES {
        return wrong.set(texts::TOO_LARGE.into());
    }
    leptos::task::spawn_local(async move {
        let mut texts = Vec::new();
        let mut notes = Vec::new();
        for (path, file) in files {
            let Ok(buffer) = JsFuture::from(file.array_buffer()).await else {
                return wrong.set(texts::unreadable(&path));
            };
            let bytes = Uint8Array::new(&buffer).to_vec();
            if is_workbook(&bytes) {
                return wrong.set(texts::workbook(&path));
            }
            if is_mail(&bytes) {
                return wrong.set(texts::mail(&path));
            }
            let (text, encoding) = decode(&bytes);
            if encoding == Encoding::Windows1252 && notes.is_empty() {
                notes.push(texts::not_unicode(&path));
            }
            texts.push((path, text.into_owned()));
        }
        let mut roster = submissions(&texts);
        roster.notes.extend(notes);
        begin(page, roster);
    });
}

fn library_exercises() -> impl Iterator<Item = &'static scenarios::Shipped> {
    scenarios::EXERCISES.iter().chain(scenarios::RULES)
}

/// Returns the level on the page, unless it is a level of the game.
fn own_level(page: Page) -> Option<Level> {
    page.read(|playback| playback.level().filter(|level| levels::number(level.name()).is_none()).cloned())
}

/// Returns the chosen work, or the mistake in the numbers of its levels.
fn assignment(page: Page, exercise: Option<usize>) -> Result<Option<Assignment>, Text> {
    let scenario = match (exercise, own_level(page)) {
        (Some(EXAM), _) => return Ok(Some(Assignment::Exam(untrack(|| page.state::<ChosenExam>().get())))),
        (Some(LEVELS), _) => {
            let list = page.state::<Grading>().levels.get_untracked();
            let homework = levels::homework(if list.trim().is_empty() { ALL_LEVELS } else { &list })?;
            return Ok(Some(Assignment::Levels(homework)));
        }
        (None, Some(level)) => {
            let mut homework = Homework::default();
            homework.add(level.title().into(), level.into());
            return Ok(Some(Assignment::Levels(homework)));
        }
        (Some(place), _) => library_exercises().nth(place).and_then(|it| Some(parse(it.text).ok()?.scenario)),
        (None, None) => Some(page.read(|playback| Scenario::clone(playback.scenario()))),
    };
    Ok(scenario.and_then(Exercise::new).map(|exercise| Assignment::Exercise(exercise.into())))
}

fn begin(page: Page, submissions: Roster) {
    let &Grading { class, exercise, wrong, waiting, .. } = page.state();
    waiting.set(Roster::default());
    JUDGE.end();
    if submissions.students.is_empty() || submissions.students.len() > MAX_SUBMISSIONS {
        class.set(None);
        return wrong.set(if submissions.students.is_empty() { texts::NOTHING } else { texts::TOO_MANY }.into());
    }
    if are_sheets(&submissions) {
        exercise.set(Some(EXAM));
        let chosen = page.state::<ChosenExam>();
        let exam = untrack(|| chosen.get());
        if !has_sheet_of(&exam, &submissions) {
            class.set(None);
            waiting.set(submissions);
            // An exam that is not stored has a random seed, which nobody has chosen.
            return wrong.set(if chosen.stored.has(&exam.link()) { texts::OTHER_EXAM } else { texts::NO_EXAM }.into());
        }
    } else if are_games(&submissions) && (exercise.get_untracked().is_some() || own_level(page).is_none()) {
        exercise.set(Some(LEVELS));
    }
    let assignment = match assignment(page, exercise.get_untracked()) {
        Ok(Some(assignment)) => assignment,
        Ok(None) => return,
        Err(why) => return wrong.set(common::error(why)),
    };
    wrong.set(Text::default());
    class.set(Some(Class::new(assignment, submissions)));
    JUDGE.start(move || go_on(class));
}

/// Judges some submissions after every frame. Returns true at the end.
fn go_on(class: RwSignal<Option<Class>>) -> bool {
    let mut is_over = true;
    class.update(|class| {
        if let Some(class) = class {
            is_over = scheduler::work(|| class.go_on(), |is_over| !is_over);
        }
    });
    is_over
}
