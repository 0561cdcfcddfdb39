//! The state of the grading dialog. It stays while the instructor looks at a student's run.
//!
//! The results are a function of the fields above them: the task, the input and the choices. [`Grading::follow_fields`]
//! is the only place that starts a grading, which then proceeds in slices after each frame.

use std::sync::Arc;

use leptos::prelude::*;
use raft_library::levels;
use raft_sim_classroom::class_list::{
    Assignment, Choices, ClassList, Header, Homework, Latest, Obstacle, Origin, Part, Parts, Results,
};
use raft_sim_classroom::exercise::Exercise;
use raft_sim_classroom::level::{Level, is_level};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Scenario, format, parse};

use super::slices::{in_slices, slice};
use super::{are_games, are_runs, are_sheets, exam_of_class, files, has_sheet_of, text as texts};
use crate::dom::dropped::{Located, MAX_FILES};
use crate::dom::{browser, text_file};
use crate::host::scheduler::{self, Job};
use crate::host::storage;
use crate::signal::SetIfNew as _;
use crate::state::learning::exam::ChosenExam;
use crate::state::learning::homework::AssignedLevels;
use crate::state::page::Page;
use crate::state::scenarios;
use crate::text::common;

/// The most bytes of all files.
const MAX_FILE_BYTES: f64 = 32.0 * 1024.0 * 1024.0;

/// The levels of a homework, until the instructor names others.
pub const ALL_LEVELS: &str = "1-16";

/// The name under which a tab notes the text of the instructor's own exercise or level that it has graded.
const GRADED: &str = "graded";

/// The grading in progress: a new one ends the old one.
static JUDGE: Job = Job::idle();

/// An option in the list of assignments.
#[derive(Clone, Copy, PartialEq, Default)]
pub enum Task {
    /// The exercise or the level that is open on the page.
    #[default]
    Open,
    /// The one that was open when the input was chosen. A student's run may have replaced it since.
    Earlier,
    /// An index into [`library_exercises`].
    Library(usize),
    Levels,
    Exam,
}

/// The instructor's [`Choices`], by heading: another task can give the input other columns.
#[derive(Clone, PartialEq, Default)]
pub struct Answers {
    pub by: Option<String>,
    pub links: Vec<String>,
    pub latest: Option<Latest>,
    pub header: Header,
}

/// The headings from which the instructor chooses.
#[derive(Clone, PartialEq, Default)]
pub struct Columns {
    pub all: Vec<String>,
    pub with_links: Vec<String>,
    /// The rows that look like a title or a header.
    pub header_rows: Vec<String>,
}

/// The input, as far as it is read.
#[derive(Default)]
enum Input {
    #[default]
    None,
    Reading,
    Refused(Text),
    Read(Arc<[Part]>),
}

/// The state of the dialog: `page.state::<Grading>()`.
#[derive(Default)]
pub struct Grading {
    pub task: RwSignal<Task>,
    on_page: RwSignal<Option<Assignment>>,
    earlier: RwSignal<Option<Assignment>>,
    input: RwSignal<Input>,
    /// Counts the inputs, so that a slow file does not replace a later one.
    input_number: RwSignal<u32>,
    /// The notes about skipped files.
    pub notes: RwSignal<Vec<Text>>,
    pub answers: RwSignal<Answers>,

    /// The first row of the results that the table shows.
    pub first_shown: RwSignal<usize>,

    // `follow_fields` derives the rest.
    /// The fields of the grading that has started for this input.
    started: RwSignal<Option<(Assignment, Answers)>>,
    /// True once the input has given a list.
    pub has_list: RwSignal<bool>,
    pub columns: RwSignal<Columns>,
    /// True if the input has sheets, but none of the chosen exam.
    pub lacks_exam: RwSignal<bool>,
    pub error: RwSignal<Text>,
    pub results: RwSignal<Option<Results>>,
}

/// Reads the results without subscribing, if there are any.
pub fn with_results<T>(page: Page, read: impl FnOnce(&Results) -> Option<T>) -> Option<T> {
    page.state::<Grading>().results.with_untracked(|results| read(results.as_ref()?))
}

impl Grading {
    /// Chooses the task as the dialog opens. An input keeps the task that it has.
    pub fn open(&self, page: Page, is_exam: bool) {
        let on_page = assignment_on_page(page);
        let before = self.on_page.get_untracked();
        let has_input = self.input.with_untracked(|input| matches!(input, Input::Read(_)));

        if is_exam {
            self.task.set(Task::Exam);
        } else if !has_input {
            // After a reload, the page can have a student's run, which must not pass for the exercise.
            let graded = storage::stored_in_tab(GRADED).and_then(|text| assignment_in(&text));
            let graded = graded.filter(|graded| Some(graded) != on_page.as_ref());
            self.task.set(match (&graded, &on_page) {
                (Some(_), None) => Task::Earlier,
                (Some(_), Some(_)) if page.scenario().is_attempt() => Task::Earlier,
                (_, Some(_)) => Task::Open,
                (None, None) => Task::Levels,
            });
            self.earlier.set(graded);
        } else if self.task.get_untracked() == Task::Open && before != on_page {
            self.earlier.set(before);
            self.task.set(Task::Earlier);
        }
        self.on_page.set(on_page);
    }

    /// Returns the tasks to choose from, with their labels.
    pub fn tasks(&self) -> Vec<(Task, Text)> {
        let on_page = self.on_page.with_untracked(|assignment| match assignment.as_ref()? {
            Assignment::Levels(_) => Some((Task::Open, texts::THIS_LEVEL.into())),
            _ => Some((Task::Open, texts::THIS_RUN.into())),
        });
        let earlier = self.earlier.with_untracked(|assignment| {
            let title = match assignment.as_ref()? {
                Assignment::Exercise(exercise) => &exercise.scenario().title,
                Assignment::Levels(homework) => &homework.levels().first()?.0,
                Assignment::Exam(_) => return None,
            };
            Some((Task::Earlier, texts::earlier(title)))
        });
        let shipped = library_exercises().enumerate().map(|(index, shipped)| {
            let title = parse(shipped.text).map(|parsed| parsed.scenario.title).unwrap_or_default();
            (Task::Library(index), Text::from(title))
        });

        let others = [(Task::Levels, texts::LEVELS.into()), (Task::Exam, texts::EXAM.into())];
        on_page.into_iter().chain(earlier).chain(shipped).chain(others).collect()
    }

    /// Forgets the input, and all that belongs to it.
    fn clear(&self) {
        self.input_number.update(|number| *number = number.wrapping_add(1));
        self.input.set(Input::None);
        self.notes.set(Vec::new());
        self.answers.set(Answers::default());
        self.has_list.set(false);
        self.stop();
    }

    /// Ends the grading, and forgets its results.
    fn stop(&self) {
        JUDGE.end();
        self.started.set(None);
        self.results.set(None);
        self.first_shown.set(0);
    }

    /// Returns true if the instructor has chosen some input, and subscribes to this.
    pub fn has_input(&self) -> bool {
        self.input.with(|input| !matches!(input, Input::None))
    }

    /// Reads files, which replace the input. A file that cannot be read is one row.
    pub fn read_files(&'static self, page: Page, chosen: Vec<Located>) {
        if chosen.is_empty() {
            return;
        }
        self.clear();
        if chosen.len() > MAX_FILES {
            return self.input.set(Input::Refused(texts::TOO_MANY.into()));
        }
        if chosen.iter().map(|(_, file)| file.size()).sum::<f64>() > MAX_FILE_BYTES {
            return self.input.set(Input::Refused(texts::TOO_LARGE.into()));
        }

        self.input.set(Input::Reading);
        let number = self.input_number.get_untracked();
        leptos::task::spawn_local(async move {
            let selection = files::select(chosen);
            let mut parts = Parts::default();
            for (origin, file) in selection.files {
                let part = match browser::read_bytes(&file).await.zip(text_file::decode(&file).await) {
                    Some((bytes, decoded)) => in_slices(files::part(origin, &bytes, &decoded)).await,
                    None => Part::unreadable(origin, common::NO_ACCESS.into()),
                };
                if self.input_number.get_untracked() != number {
                    return;
                }
                if let Err(reason) = parts.add(part) {
                    return self.input.set(Input::Refused(common::error(reason)));
                }
            }

            self.take(page, parts.into_vec());
            self.notes.update(|notes| notes.extend(selection.notes));
        });
    }

    /// Reads a pasted text, which replaces the input.
    pub fn read_text(&'static self, page: Page, text: String) {
        self.clear();
        self.input.set(Input::Reading);
        let number = self.input_number.get_untracked();
        leptos::task::spawn_local(async move {
            let part = in_slices(Part::of_text(Origin::default(), &text, None)).await;
            if self.input_number.get_untracked() == number {
                self.take(page, vec![part]);
            }
        });
    }

    /// Replaces the input. If most solutions are exam sheets or games, the task follows them.
    fn take(&self, page: Page, parts: Vec<Part>) {
        self.clear();
        if are_sheets(&parts) {
            self.task.set(Task::Exam);
            let chosen = page.state::<ChosenExam>();
            if let Some((exam, note)) = exam_of_class(&chosen.all(), &parts) {
                chosen.grade(exam);
                self.notes.set(Vec::from_iter(note));
            }
        } else if are_games(&parts) && !matches!(untrack(|| self.assignment(page)), Ok(Assignment::Levels(_))) {
            self.task.set(Task::Levels);
        }
        self.input.set(Input::Read(parts.into()));
    }

    /// Returns the chosen work, or the mistake in the numbers of its levels. Subscribes to the fields that it reads.
    fn assignment(&self, page: Page) -> Result<Assignment, Text> {
        let assignment = match self.task.get() {
            Task::Open => self.on_page.get(),
            Task::Earlier => self.earlier.get(),
            Task::Exam => Some(Assignment::Exam(page.state::<ChosenExam>().graded())),
            Task::Library(index) => {
                library_exercises().nth(index).and_then(|shipped| exercise(parse(shipped.text).ok()?.scenario))
            }
            Task::Levels => {
                let numbers = page.state::<AssignedLevels>().get();
                let numbers = if numbers.trim().is_empty() { ALL_LEVELS } else { &numbers };
                Some(Assignment::Levels(levels::homework(numbers).map_err(common::error)?))
            }
        };
        Ok(assignment.expect("the list offers only tasks that exist"))
    }

    /// Grades the input as the fields say, and subscribes to them.
    pub fn follow_fields(&'static self, page: Page) {
        self.lacks_exam.set_if_new(self.input.with(|input| match (input, self.assignment(page)) {
            (Input::Read(parts), Ok(Assignment::Exam(exam))) => are_sheets(parts) && !has_sheet_of(&exam, parts),
            _ => false,
        }));

        let work = self.input.with(|input| match input {
            Input::None | Input::Reading => Err(Text::default()),
            Input::Refused(reason) => Err(reason.clone()),
            Input::Read(parts) => Ok((self.fitting_assignment(page, parts)?, parts.clone())),
        });
        let answers = self.answers.get();

        if work.is_ok() && self.task.get() == Task::Open {
            storage::store_in_tab(GRADED, &text_on_page(page));
        }
        match work {
            Ok((assignment, parts)) => self.make_list(assignment, parts, answers),
            Err(message) => {
                self.stop();
                self.refuse(message);
            }
        }
    }

    /// Returns the chosen work, or the message that the solutions are not those of this work.
    fn fitting_assignment(&self, page: Page, parts: &[Part]) -> Result<Assignment, Text> {
        let assignment = self.assignment(page)?;
        if !matches!(assignment, Assignment::Exercise(_)) && are_runs(parts) {
            return Err(texts::CHOOSE_EXERCISE.into());
        }
        if let Assignment::Exam(exam) = &assignment
            && self.lacks_exam.get_untracked()
        {
            // An exam that is not stored has a random seed, which nobody has chosen.
            let is_stored = untrack(|| page.state::<ChosenExam>().stored.has(&exam.link()));
            return Err(if is_stored { texts::OTHER_EXAM } else { texts::NO_EXAM }.into());
        }
        Ok(assignment)
    }

    /// Shows a message in place of a list.
    fn refuse(&self, message: Text) {
        self.columns.set_if_new(Columns::default());
        self.error.set(message);
    }

    /// Begins to put the rows under common headings, unless the results are already those of the same fields.
    fn make_list(&'static self, assignment: Assignment, parts: Arc<[Part]>, answers: Answers) {
        let fields = Some((assignment.clone(), answers.clone()));
        if self.started.with_untracked(|started| *started == fields) {
            return;
        }
        self.stop();
        self.started.set(fields);
        self.error.set(Text::default());

        let mut work = Box::pin(async move {
            match ClassList::new(&parts, &assignment, answers.header).await {
                Ok(list) => self.grade(assignment, list, &answers),
                Err(reason) => self.refuse(common::error(reason)),
            }
        });
        JUDGE.start(move || slice(work.as_mut()).is_some());
    }

    /// Begins to grade the rows, unless the instructor has to choose first.
    fn grade(&'static self, assignment: Assignment, list: ClassList, answers: &Answers) {
        self.columns.set_if_new(Columns::of(&list));
        self.has_list.set_if_new(true);

        let choices = answers.choices(&list);
        match Results::new(assignment, list, choices) {
            Ok(results) => self.results.set(Some(results)),
            // Its checkboxes ask this question.
            Err(Obstacle::WhichLinks) => return,
            Err(Obstacle::Join(reason)) => return self.error.set(common::error(reason)),
        }

        JUDGE.start(move || {
            let grade_some = |results: &mut Results| {
                let mut has_time = scheduler::time(scheduler::AWAITED_SLICE_MICROS);
                while !results.grade_next() && has_time() {}
                results.is_over()
            };
            self.results.try_update(|results| results.as_mut().is_none_or(grade_some)).unwrap_or(true)
        });
    }

    /// Returns true until the input has given rows to grade or a message, and subscribes to this.
    pub fn is_reading(&self) -> bool {
        let awaits_list =
            self.started.with(Option::is_some) && !self.has_list.get() && self.error.with(|it| it.is_empty());
        awaits_list || self.input.with(|input| matches!(input, Input::Reading))
    }
}

impl Answers {
    fn choices(&self, list: &ClassList) -> Choices {
        Choices {
            by: self.by.as_ref().and_then(|heading| list.column(heading)),
            // A column without a checkbox must not count.
            links: Vec::from_iter(
                list.link_columns().iter().copied().filter(|it| self.links.contains(&list.headings()[*it])),
            ),
            latest: self.latest,
        }
    }
}

impl Columns {
    fn of(list: &ClassList) -> Columns {
        let with_links = list.link_columns().iter().map(|column| list.headings()[*column].clone()).collect();
        Columns { all: list.headings().into(), with_links, header_rows: list.header_rows().into() }
    }
}

fn library_exercises() -> impl Iterator<Item = &'static scenarios::Shipped> {
    scenarios::EXERCISES.iter().chain(scenarios::RULES)
}

fn exercise(scenario: Scenario) -> Option<Assignment> {
    Exercise::new(scenario).map(|exercise| Assignment::Exercise(exercise.into()))
}

/// Returns the exercise on the page, or its level unless that is a level of the game.
fn assignment_on_page(page: Page) -> Option<Assignment> {
    page.read(|playback| match playback.level() {
        Some(level) if levels::number(level.name()).is_some() => None,
        Some(level) => Some(own_level(level.clone())),
        None => exercise(Scenario::clone(playback.exercise())),
    })
}

fn own_level(level: Level) -> Assignment {
    let mut homework = Homework::default();
    homework.add(level.title().into(), level.into());
    Assignment::Levels(homework)
}

/// Returns the text of the exercise or the level on the page.
fn text_on_page(page: Page) -> String {
    match page.game.get_untracked() {
        Some(open) => open.source.to_string(),
        None => page.read(|playback| format(playback.exercise())),
    }
}

fn assignment_in(text: &str) -> Option<Assignment> {
    if is_level(text) { Level::read(text).ok().map(own_level) } else { exercise(parse(text).ok()?.scenario) }
}
