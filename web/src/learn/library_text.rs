//! The texts of the library and the course.

use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

/// The title of the dialog, and the button that opens it.
pub const TITLE: &str = "Course and scenarios";
/// The door with the courses, and what is behind it.
pub const LEARN: (&str, &str) = ("Learn Raft", "Courses, questions and answers, and scenarios by topic");
/// The door with the game, and what is behind it.
pub const PLAY: (&str, &str) = ("Play and break", "Sixteen levels, exercises, and bugs to watch");
/// The door with the tools for a class, and what is behind it.
pub const FOR_CLASS: (&str, &str) = ("Teach a class", "Slides, figures, homework and exams");
/// The heading of the exercises.
pub const EXERCISES: &str = "Exercises with a clock";
/// The door with the problems of real clusters, and what is behind it.
pub const PROBLEMS: (&str, &str) =
    ("Problems of real clusters", "Slow disks, lost servers, bad links, and your own log");
/// The heading of the scenarios without a rule.
pub const BUGS: &str = "Bugs to watch";
/// The heading of the frequent questions.
pub const QUESTIONS: &str = "Frequent questions";
/// The name of the strip with an answer.
pub const ANSWER: &str = "Answer";
/// The button that opens the run of a common mistake.
pub const WHY_NOT: &str = "Show why not";
/// The link to the pages of the answers.
pub const PAGES: &str = "These answers as pages that you can link to";
/// The description of free play.
pub const FREE: &str = "Five servers that have just started.";
/// The sign of a completed scenario.
pub const DONE: &str = "✓ done";
/// The button that starts the course.
pub const START: &str = "Start the course";
/// The button that restarts the course.
pub const AGAIN: &str = "Start again";
/// The list of lessons.
pub const LESSONS: &str = "All chapters and extras";
/// The button that opens the previous lesson.
pub const PREVIOUS: &str = "Previous";
/// The button that closes the course.
pub const LEAVE: &str = "Leave the course";
/// The message if a link names a lesson that does not exist.
pub const NO_LESSON: &str = "This link could not be opened.";

/// Returns the number of questions in a scenario.
pub fn questions(count: usize) -> Text {
    match count {
        1 => "1 question".into(),
        n => text!("{n} questions", n),
    }
}

/// Returns the progress in the course.
pub fn progress(done: usize, of: usize) -> Text {
    text!("{done} of {all} chapters done", done, all = of)
}

/// Returns the button that continues the course.
pub fn go_on_with(lesson: usize) -> Text {
    text!("Continue with chapter {n}", n = lesson)
}

/// Returns what many people think instead of the answer.
pub fn many_think(belief: &'static str) -> Text {
    text!("Many people think that {belief}", belief)
}
