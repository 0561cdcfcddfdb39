//! The texts of the page for instructors.

use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

/// The texts at the top of a task's card.
pub struct TaskWords {
    pub title: &'static str,
    /// A sentence about what the instructor gets.
    pub result: &'static str,
}

/// The title of the dialog.
pub const TITLE: &str = "Teach Raft";

pub const SLIDES: TaskWords =
    TaskWords { title: "Slides", result: "One slide for each step, with the reasons in the speaker's notes." };
pub const EMBED: TaskWords =
    TaskWords { title: "An embed for my page", result: "Your students play the run inside your own page." };
pub const HOMEWORK: TaskWords = TaskWords {
    title: "Homework",
    result: "Students win levels of the game and hand in one link, which this page checks.",
};
pub const EXAM: TaskWords =
    TaskWords { title: "An exam", result: "Questions with a key: to print, as links, or for Moodle." };

/// The name of the list of runs for slides.
pub const SLIDES_OF: &str = "Slide topic";
/// The name of the list of runs for an embed.
pub const EMBED_OF: &str = "Run to embed";
/// The choice of the chapters that invent Raft.
pub const COURSE: &str = "The course, part one";
/// The choice of the chapters on Raft in production.
pub const PART_TWO: &str = "The course, part two";
/// The choice of the open run or lesson.
pub const THIS_RUN: &str = "The run on the page";
/// The group of the chapters.
pub const CHAPTERS: &str = "Chapters";
/// The group of the scenarios.
pub const RUNS: &str = "Runs";

/// The button that copies the code of an embed.
pub const COPY_CODE: &str = "Copy the HTML";
/// The name of this code.
pub const CODE: &str = "Embed HTML";
/// The button that opens the run with all forms of an embed.
pub const OTHER_FORMS: &str = "More options …";

/// The field for the numbers of the levels.
pub const LEVELS: &str = "Levels";
/// The name of the text for the students.
pub const TASK: &str = "Task for your students";
/// The button that copies it.
pub const COPY_TASK: &str = "Copy the task";
/// The button that leads to the exercises.
pub const EXERCISES: &str = "Choose an exercise …";

/// The name of the preview of an exam.
pub const SAMPLE: &str = "A sample question";
/// The button that opens the check of logs.
pub const OWN_QUESTION: &str = "Paste my question …";
/// The button that opens the check of a class with the exam.
pub const GRADE: &str = "Grade the answers …";

/// Returns the first line of the homework.
pub fn win(game: &'static str) -> Text {
    text!("Win these levels of the game “{game}”:", game)
}

/// Returns its last line.
pub fn hand_in(field: &'static str) -> Text {
    text!("Use one browser for all levels. Then hand in the “{field}” from below the map:", field)
}
