//! The dialog that judges the solutions of a class. The results stay while the instructor looks at a run.

use std::cell::Cell;
use std::sync::Arc;

use js_sys::Uint8Array;
use leptos::prelude::{event_target, event_target_value};
use leptos::web_sys::{Event, File, HtmlInputElement};
use raft_sim_classroom::class_list::{Row, Solution, Submission, is_mail, is_workbook};
use raft_sim_classroom::exercise::Exercise;
use raft_sim_engine::share_link::View;
use raft_sim_explain::export;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Scenario, parse};
use raft_sim_traces::decode::decode;
use wasm_bindgen_futures::JsFuture;

use super::beside_view::{Choice, texts};
use super::text as says;
use super::{Assignment, Class, are_sheets, exam_view, submissions};
use crate::dom::dropped::{Located, MOST_FILES, entries, files};
use crate::dom::element::{El, html};
use crate::dom::scheduler::Job;
use crate::dom::signal::RwSignal;
use crate::dom::widgets::{DialogContent, option, paste_field, row, save_file, table, text_button};
use crate::dom::{js, scheduler};
use crate::state::app_state::Page;
use crate::state::tasks::Task;
use crate::state::{exam, scenarios};

/// The most bytes of all files.
const MOST_BYTES: f64 = 32.0 * 1024.0 * 1024.0;

/// The most submissions, as in `raftlab grade`.
const MOST_SUBMISSIONS: usize = 10_000;

/// The most events of a run with a report.
const MOST_EVENTS: usize = 300_000;

/// The place of the exam in the list of exercises.
const EXAM: usize = usize::MAX;

thread_local! {
    /// The open dialog, or the last one.
    static DESK: Cell<Option<GradeDialog>> = const { Cell::new(None) };
    static CLASS: RwSignal<Option<Class>> = RwSignal::lasting(None);
}

/// The judgement of the class: a new one ends the old one.
static JUDGE: Job = Job::idle();

pub(super) fn class() -> RwSignal<Option<Class>> {
    CLASS.with(|class| *class)
}

/// The state of the dialog.
#[derive(Clone, Copy)]
struct GradeDialog {
    page: Page,
    /// The chosen exercise: a place in the list of the page, [`EXAM`], or else the run on the page.
    exercise: RwSignal<Option<usize>>,
    wrong: RwSignal<Text>,
}

/// Returns the dialog. `exam` has the fields that determine an exam.
pub fn grade(page: Page, is_exam: bool, exam: El) -> DialogContent {
    page.pause();
    let has_goal = !page.scenario().goals.is_empty();
    let first = if is_exam { Some(EXAM) } else { (!has_goal).then_some(0) };
    let desk = GradeDialog { page, exercise: RwSignal::new(first), wrong: RwSignal::default() };
    DESK.set(Some(desk));
    let progress = || {
        class().with(|class| {
            let class = class.as_ref()?;
            let all = class.size();
            Some(if class.is_over() && matches!(class.assignment, Assignment::Exercise(_)) {
                says::solved(class.results.solved(), all)
            } else {
                says::progress(class.results.rows().len(), all)
            })
        })
    };
    let is_over = || class().with_some(Class::is_over);
    // The choice makes room for the results.
    let source = html("details")
        .class("class-source")
        .flag("open", || class().with(Option::is_none))
        .child(html("summary").text(says::SOURCE))
        .child(html("p").text(says::ABOUT))
        .child(desk.exercises(has_goal))
        .child(html("div").flag("hidden", move || desk.exercise.get() != Some(EXAM)).child(exam))
        .child(desk.source());
    let body = html("div")
        .class("compare grade")
        .child(source)
        .child(html("p").class("warm").attr("role", "alert").say(move || desk.wrong.get()))
        .child(html("p").attr("role", "status").say(move || progress().unwrap_or_default()))
        .when(is_over, move || results(page));
    DialogContent { title: says::TITLE, fields: false, body: vec![body] }
}

/// Takes the files and folders of a drop while the dialog is open.
pub fn take_drop(event: &Event) {
    let (Some(desk), entries) = (DESK.get(), entries(event)) else { return };
    leptos::task::spawn_local(async move { desk.read(files(entries).await) });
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

impl GradeDialog {
    fn exercises(self, has_goal: bool) -> El {
        let titles = scenarios::EXERCISES.iter().enumerate().map(|(place, shipped)| {
            let title = parse(shipped.text).map(|parsed| parsed.scenario.title).unwrap_or_default();
            option(place, title, false)
        });
        let here = has_goal.then(|| option("", says::THIS_RUN, false));
        let choose = move |event| self.exercise.set(event_target_value(&event).parse().ok());
        let exam = option(EXAM, says::EXAM, false);
        let select = html("select").on("change", choose).children(here.into_iter().chain(titles)).child(exam);
        let select =
            select.prop("value", move || self.exercise.get().map(|n| n.to_string()).unwrap_or_default().into());
        html("label").child(html("span").text(says::EXERCISE)).text(" ").child(select)
    }

    fn source(self) -> El {
        let taken = move |event: Event| {
            let input: HtmlInputElement = event_target(&event);
            self.read(chosen(&input));
            // The same files can be selected again.
            input.set_value("");
        };
        let input = |name: &'static str| {
            let input = html("input").attr("type", "file").attr("multiple", "").on("change", taken);
            let input = if name == says::FOLDER { input.attr("webkitdirectory", "") } else { input };
            html("label").child(html("span").text(name)).text(" ").child(input)
        };
        let check = move |text| self.begin(submissions(&[(String::new(), text)]));
        let paste = paste_field("class-paste", [says::PASTE, says::CHECK], "Ada\t#s2.…", check);
        html("div").class("trace-source").child(input(says::FILES)).child(input(says::FOLDER)).child(paste)
    }

    fn read(self, files: Vec<Located>) {
        if files.is_empty() {
            return;
        }
        if files.len() > MOST_FILES {
            return self.wrong.set(says::TOO_MANY.into());
        }
        if files.iter().map(|(_, file)| file.size()).sum::<f64>() > MOST_BYTES {
            return self.wrong.set(says::TOO_LARGE.into());
        }
        leptos::task::spawn_local(async move {
            let mut texts = Vec::new();
            for (path, file) in files {
                let Ok(buffer) = JsFuture::from(file.array_buffer()).await else { continue };
                let bytes = Uint8Array::new(&buffer).to_vec();
                if is_workbook(&bytes) {
                    return self.wrong.set(says::workbook(&path));
                }
                if is_mail(&bytes) {
                    return self.wrong.set(says::mail(&path));
                }
                texts.push((path, decode(&bytes).0.into_owned()));
            }
            self.begin(submissions(&texts));
        });
    }

    fn assignment(self) -> Option<Assignment> {
        let scenario = match self.exercise.get_untracked() {
            Some(EXAM) => return Some(Assignment::Exam(exam::chosen())),
            Some(place) => parse(scenarios::EXERCISES.get(place)?.text).ok()?.scenario,
            None => self.page.read(|playback| Scenario::clone(playback.scenario())),
        };
        Some(Assignment::Exercise(Exercise::new(scenario)?.into()))
    }

    fn begin(self, submissions: Vec<Submission>) {
        JUDGE.end();
        if submissions.is_empty() || submissions.len() > MOST_SUBMISSIONS {
            class().set(None);
            return self.wrong.set(if submissions.is_empty() { says::NOTHING } else { says::TOO_MANY }.into());
        }
        if are_sheets(&submissions) {
            self.exercise.set(Some(EXAM));
        }
        let Some(assignment) = self.assignment() else { return };
        self.wrong.set(Text::default());
        class().set(Some(Class::new(assignment, submissions)));
        JUDGE.start(go_on);
    }
}

/// Judges some submissions after every frame. Returns true at the end.
fn go_on() -> bool {
    let mut is_over = true;
    class().update(|class| {
        if let Some(class) = class {
            is_over = scheduler::work(|| class.go_on(), |is_over| !is_over);
        }
    });
    is_over
}

fn results(page: Page) -> El {
    let choice = Choice::new();
    let save = || {
        save_file(
            "results.csv",
            &class().with_untracked(|class| class.as_ref().map(|class| class.results.csv())).unwrap_or_default(),
        )
    };
    let save = text_button(says::SAVE, save).class("small");
    if let Some(tables) = class().with_untracked(|class| exam_view::results(class.as_ref()?)) {
        return tables.child(row().child(save));
    }
    let count = || class().with_some(|class| class.results.rows().len() as u64);
    let heads = class().with_untracked(|class| {
        let results = class.as_ref().map(|class| &class.results);
        let mut heads: Vec<String> = says::COLUMNS.map(String::from).into();
        heads.extend(results.map(|results| results.questions().to_vec()).unwrap_or_default());
        heads.extend(results.filter(|results| results.has_explanations()).map(|_| says::EXPLANATIONS.into()));
        heads.extend([says::COMPARE.into(), says::RUN.into()]);
        heads
    });
    let heads: Vec<&str> = heads.iter().map(String::as_str).collect();
    let line = move |n| class().with_untracked(|class| Some(line(page, choice, class.as_ref()?, n))).flatten();
    let line = move |n| line(n).unwrap_or_else(|| html("tr"));
    let table = html("div").class("wide").child(table(says::RESULTS, &heads, count, line));
    html("div")
        .child(html("div").flag("hidden", move || choice.is_open()).child(table).child(row().child(save)))
        .child(texts(choice))
}

/// Returns the row of a student.
fn line(page: Page, choice: Choice, class: &Class, n: usize) -> Option<El> {
    let results = &class.results;
    let result: &Row = results.rows().get(n)?;
    let name = class.name(n);
    let (answers, explanations) = (&result.written.answers, &result.written.explanations);
    let written = |text: &str| html("td").class("written").verbatim(text);
    let answer = |n: usize| written(answers.get(n).map_or("", String::as_str));
    let same = results.same_run(n);
    let same = if same.is_empty() { String::new() } else { format!("= {}", same.join(", ")) };
    let open = || text_button(says::SHOW, move || show(page, n)).class("small").attr("aria-label", says::show(&name));
    let report =
        || text_button(says::REPORT, move || save_report(n)).class("small").attr("aria-label", says::report(&name));
    let report = (!explanations.is_empty()).then(report);
    let line = html("tr")
        .child(html("th").attr("scope", "row").verbatim(&name))
        .child(html("td").class("result").text(says::result(result.word())))
        .child(html("td").class("reason").verbatim(&result.reason()))
        .child(html("td").class("same").verbatim(&same))
        .children((0..results.questions().len()).map(answer))
        .maybe(results.has_explanations().then(|| written(&explanations.join("\n"))))
        .child(html("td").maybe(class.solution(n).map(|_| choice.button(n, &name))))
        .child(html("td").class("opens").maybe(class.solution(n).map(|_| open())).maybe(report));
    Some(line)
}

/// Saves a web page with the explanations of a student, and with pictures of the marked moments.
fn save_report(n: usize) {
    let run = class().with_untracked(|class| class.as_ref()?.run(n));
    if let Some(run) = run {
        save_file(&format!("report-{}.html", n + 1), &export::report(Arc::new(run), None, MOST_EVENTS));
    }
}

/// Opens the solution of a student. The results are there again when the dialog opens.
fn show(page: Page, n: usize) {
    let solution = class().with_untracked(|class| class.as_ref()?.solution(n).cloned());
    page.leave_dialog(move || {
        match solution {
            Some(Solution::Link(link)) => page.dispatch(Task::OpenLink(link)),
            Some(Solution::Text(text)) => page.dispatch(Task::OpenText(text, View::default())),
            None => false,
        };
    });
}
