//! The dialog with the library: a search field, and four doors instead of one long list.

use std::cell::Cell;
use std::rc::Rc;

use raft_core::Time;
use raft_library::answers::{Answer, answers};
use raft_library::catalogue::Entry;
use raft_library::search::Library;
use raft_sim_scenario::text::Text;

use super::course::Course;
use super::library::Door;
use super::{answer_view, course_view, question_view};
use super::{library_text as words, question_text, rule_course_text, rule_course_view};
use crate::dom::element::{El, html};
use crate::dom::signal::RwSignal;
use crate::dom::widgets::{outer_link, text_button};
use crate::dom::{browser, scheduler};
use crate::state::app_state::{Dialog, Page};
use crate::state::progress;
use crate::state::tasks::Task;
use crate::text::common::{ONE_RULE_OFF, REACH_THE_GOAL, UNTITLED};

thread_local! {
    /// The door that is open when the dialog opens.
    static DOOR: Cell<Door> = const { Cell::new(Door::Learn) };
    /// True if the reader wants to solve exercises, and not to give them to a class.
    static PLAYS: Cell<bool> = const { Cell::new(false) };
}

/// The runs for figures in a course.
const FIGURES: [&str; 8] = [
    "first-election",
    "split-vote",
    "write-and-commit",
    "leader-crash",
    "minority-leader-and-heal",
    "longer-log",
    "figure-7",
    "figure-8",
];

/// Opens the dialog at a door.
pub fn enter(page: Page, door: Door) {
    DOOR.set(door);
    page.dialog.set(Some(Dialog::Scenarios));
}

/// Opens the dialog with the list of all exercises.
pub fn enter_to_play(page: Page) {
    PLAYS.set(true);
    enter(page, Door::Exercises);
}

/// Returns the search field and the doors. `log` opens the check of a log, and `class` has the tools for a class.
pub fn parts(page: Page, log: El, class: [El; 2]) -> Vec<El> {
    let open = RwSignal::new(DOOR.replace(Door::Learn));
    let plays = PLAYS.take();
    let button = |door: Door| {
        let (name, about) = door.words();
        html("button")
            .truth("aria-pressed", move || open.get() == door)
            .click(move || open.set_if_new(door))
            .child(html("b").text(name))
            .text(" ")
            .child(html("small").text(about))
    };
    let doors = html("div").class("doors").children(Door::ALL.map(button));
    let behind = html("div").class("shelf").attr("id", "library").slot(move || {
        let door = open.get();
        let library = question_view::library();
        let rows = html("div").class("shelf");
        Some(match door {
            Door::Learn => rows
                .child(lessons(page, &Course::first(), &LESSONS))
                .child(lessons(page, &Course::rules(), &RULES))
                .child(questions(page, door, &library).maybe(pages()))
                .children(topics(page, door, &library))
                .child(free(page)),
            Door::Exercises => {
                let for_class = vec![
                    html("p").text(words::TEACH),
                    html("div").class("with").children(class.clone()),
                    figures(page, &library),
                ];
                let topics = topics(page, door, &library).into_iter().map(|topic| topic.flag("open", move || plays));
                let rows = rows.child(html("p").text(REACH_THE_GOAL));
                if plays {
                    rows.children(topics).children(for_class)
                } else {
                    rows.children(for_class).children(topics)
                }
            }
            Door::Problems => {
                // The log of a cluster says more than a symptom.
                rows.child(html("div").class("with").child(log.clone()))
                    .child(questions(page, door, &library).flag("open", || true))
                    .children(topics(page, door, &library))
            }
            Door::Broken => rows.child(html("p").text(ONE_RULE_OFF)).children(topics(page, door, &library)),
        })
    });
    vec![question_view::search_field(page, "library-words", question_text::FIELD), doors, behind]
}

/// Returns the topics behind a door, each with its scenarios.
fn topics(page: Page, door: Door, library: &Rc<Library>) -> Vec<El> {
    let (here, done) = (page.title.get_untracked(), progress::done());
    let topics = door.topics(&library.entries).into_iter().map(|(topic, entries)| {
        let row = |entry: &&Entry| row(page, entry, done.has(entry.shipped.name), entry.title == here);
        group(topic, entries.iter().map(row).collect())
    });
    topics.collect()
}

/// Returns the runs that teachers put into their pages. Each opens with the dialog that has the code for it.
fn figures(page: Page, library: &Library) -> El {
    let is_figure = |entry: &&Entry| FIGURES.contains(&entry.shipped.name);
    let row = |entry: &Entry| {
        let shipped = entry.shipped;
        let row = html("button").class("row").child(html("b").text(&entry.title));
        row.click(move || {
            page.leave_dialog(move || {
                page.dispatch(Task::OpenMoment(shipped.name, Time::ZERO));
                scheduler::soon(move || page.dialog.set(Some(Dialog::Share)));
            });
        })
    };
    group(words::FIGURES, library.entries.iter().filter(is_figure).map(row).collect())
}

/// Returns the frequent questions behind a door. Each opens the run at the moment that shows its answer.
fn questions(page: Page, door: Door, library: &Library) -> El {
    let is_here = |answer: &Answer| {
        let entry = library.entries.iter().find(|entry| entry.shipped.name == answer.moment.scenario);
        entry.map_or(Door::Learn, Door::of_questions) == door
    };
    let row = |answer: Answer| {
        let row = html("button").class("row").child(html("b").text(answer.question)).text(" ");
        let row = row.child(html("small").text(answer.text));
        row.click(move || {
            let answer = answer.clone();
            page.leave_dialog(move || answer_view::open(page, &answer));
        })
    };
    group(words::QUESTIONS, answers().into_iter().filter(is_here).map(row).collect())
}

/// Returns a link to the pages of the answers if they exist: a release has them, a development build does not.
fn pages() -> Option<El> {
    let docs = browser::root().get_attribute("data-docs")?;
    let pages = [docs.strip_suffix("docs/")?, "a/"].concat();
    let link = outer_link(&pages);
    Some(html("p").child(link.text(words::PAGES)))
}

/// Returns rows below a heading that opens them.
fn group(name: &str, rows: Vec<El>) -> El {
    let count = html("small").text(rows.len().to_string());
    let head = html("summary").child(html("b").text(name)).text(" ").child(count);
    html("details").child(head).child(html("ul").children(rows.into_iter().map(|row| html("li").child(row))))
}

/// Returns the row of free play.
fn free(page: Page) -> El {
    html("button")
        .class("row")
        .child(html("b").text(UNTITLED))
        .text(" ")
        .child(html("small").text(words::FREE))
        .click(move || page.leave_dialog(move || page.load_first()))
}

fn row(page: Page, entry: &Entry, done: bool, here: bool) -> El {
    let shipped = entry.shipped;
    let sections = html("span").class("ref").text(entry.sections.join(", "));
    let asks = (entry.questions > 0).then(|| html("span").text(words::questions(entry.questions)));
    let meta = html("span")
        .class("meta")
        .child(sections)
        .text(" ")
        .maybe(asks)
        .text(" ")
        .maybe(done.then(|| html("span").class("done").text(words::DONE)));
    html("button")
        .class("row")
        .attr("aria-current", if here { "true" } else { "false" })
        .child(html("b").text(&entry.title))
        .text(" ")
        .child(html("small").text(&entry.about))
        .text(" ")
        .child(meta)
        .click(move || page.leave_dialog(move || _ = page.dispatch(Task::OpenShipped(shipped))))
}

/// The words of a course, and the function that opens a lesson of it.
struct CourseWords {
    start: &'static str,
    go_on_with: fn(usize) -> Text,
    progress: fn(usize, usize) -> Text,
    all: &'static str,
    go: fn(Page, usize),
}

/// The words of the first course.
const LESSONS: CourseWords = CourseWords {
    start: words::START,
    go_on_with: words::go_on_with,
    progress: words::progress,
    all: words::LESSONS,
    go: course_view::go,
};

/// The words of the course in which the reader writes rules.
const RULES: CourseWords = CourseWords {
    start: rule_course_text::START,
    go_on_with: rule_course_text::go_on_with,
    progress: rule_course_text::progress,
    all: rule_course_text::STEPS,
    go: rule_course_view::go,
};

/// Returns a course with the reader's progress and all lessons.
fn lessons(page: Page, course: &Course, of: &'static CourseWords) -> El {
    let done = progress::done();
    let (count, through) = (course.lessons.len(), course.lessons_done(&done));
    let next = course.next(&done).map_or(1, |place| place + 1);
    let say = match through {
        0 => of.start.into(),
        _ if through == count => words::AGAIN.into(),
        _ => (of.go_on_with)(next),
    };
    let go = move |lesson: usize| page.leave_dialog(move || (of.go)(page, lesson));
    let start = text_button(&say, move || go(next)).class("primary");
    let items = course.lessons.iter().zip(1..).map(|(lesson, number)| {
        let button = html("button")
            .class("quiet")
            .click(move || go(number))
            .child(html("span").text(number.to_string()))
            .text(" ")
            .child(html("span").text(&lesson.title))
            .text(" ")
            .maybe(done.has(&lesson.scenario).then(|| html("span").class("done").text(words::DONE)));
        html("li").child(button)
    });
    let all =
        html("details").child(html("summary").text(of.all)).child(html("ol").attr("role", "list").children(items));
    let far = html("span")
        .class("until")
        .child(
            html("progress")
                .attr("max", count.to_string())
                .attr("value", through.to_string())
                .attr("aria-hidden", "true"),
        )
        .child(html("span").text((of.progress)(through, count)));
    html("section")
        .class("course")
        .attr("aria-label", &course.title)
        .child(html("h3").text(&course.title))
        .child(html("p").text(&course.about))
        .child(html("div").class("why-row").child(start).child(far))
        .child(all)
}
