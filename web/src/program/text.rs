//! The texts about the reader's own program.

use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

/// The name of the panel.
pub const TITLE: &str = "Code";
/// The label of the editor.
pub const CODE: &str = "Your Raft in JavaScript";
/// The button that lets the servers run the program.
pub const RUN: &str = "Run on the servers";
/// The button that starts the tests.
pub const TEST: &str = "Test";
/// The button that ends the tests.
pub const STOP: &str = "Stop the tests";
/// The button that compares the program with the Raft of the page.
pub const COMPARE: &str = "Compare with Raft";
/// The button that saves the code.
pub const SAVE: &str = "Save as a file";
/// The button that opens a file.
pub const OPEN: &str = "Open a file";
/// The button that replaces the code by the template.
pub const USE_TEMPLATE: &str = "Use the template";
/// The state while the editor loads.
pub const LOADS: &str = "Loading the editor …";
/// The panel of the page in one file.
pub const NOT_CONTAINED: &str =
    "The single-file page does not contain the editor: open the page on a web server, or use raftlab play.";
/// The panel of a page that was built without Node.js.
pub const NEEDS_NODE: &str = "This tab needs Node.js 26 or later.";
/// The words before the command that installs Node.js.
pub const INSTALL: &str = "Install it with this command:";
/// The words before the address of Node.js.
pub const DOWNLOAD: &str = "Install it from this site:";
/// The step after the installation.
pub const SERVE_AGAIN: &str = "Then start `trunk serve` again.";
/// The explanation of the panel.
pub const ABOUT: &str = "Write the function step, and test it: each stage is a part of Raft. The browser keeps your code. It runs without access to the network, to files and to this page.";
/// The label of the results.
pub const RESULTS: &str = "Test results";
/// The button that opens the shortest run of a failed test.
pub const SHOW: &str = "Show this run";
/// The state while the program plays its first run.
pub const STARTS: &str = "Starting your program …";
/// The state while the servers run the program.
pub const PLAYS: &str = "The servers run your program. Each change of the code plays the same run again.";
/// The link to the guide.
pub const GUIDE: &str = "Guide: write your own Raft";
/// The link to the reference.
pub const REFERENCE: &str = "Inputs and effects";
/// The note about the results of an earlier code.
pub const OUTDATED: &str = "The code has changed since these results: test it again.";
/// The message if a file does not open.
pub const NO_FILE: &str = "The file cannot be opened. Choose a JavaScript file of less than 1 MB.";
/// The panel of a program that `raftlab play` runs.
pub const OUTSIDE: &str =
    "The servers run the program of raftlab play. When you save one of its files, the same run starts again.";
/// The state while tests run.
pub const RUNS: &str = "Running tests …";
/// The result if all tests passed.
pub const PASSED: &str = "All stages passed.";
/// The note while the servers do not run the program.
pub const NOT_YET: &str = "The servers in the picture do not run your code yet.";

/// The message if a change of the program has no effect.
pub const SAME_RUN: &str = "Your program has changed, and makes the same run as before.";
/// The notice if a run does not have the reader's program.
pub const BUILT_IN: &str = "The servers now run the built-in Raft.";
/// The reason for [`BUILT_IN`] after a recording.
pub const ONLY_RECORDED: &str = "A recording has only the answers to its own run.";

/// The note about a stored code that this tab does not edit.
pub const STORED: &str = "This browser has another version of your code:";
/// The note after the editor has taken the code of another tab.
pub const FOLLOWS: &str = "Another tab has changed the code. This tab now shows it.";
/// The button that takes the code before this change.
pub const EARLIER: &str = "Restore the earlier code";
/// The reason for [`BUILT_IN`] in a lesson, an answer or an exercise.
pub const EXPLAINED: &str = "Chapters, answers and exercises are written for the built-in Raft.";
/// The reason for [`BUILT_IN`] in a run that the program of the editor has not started.
pub const NOT_STARTED: &str = "Your program plays this run after “Run on the servers” in the Code tab.";
/// The notice if a link leads to the run of a program.
pub const MISSING: &str = "The program is missing.";
/// Its reason.
pub const NOT_IN_LINK: &str = "A program ran on the servers of this run, and a link contains only the scenario. The built-in Raft runs it instead.";
/// The notice if the program comes back.
pub const BACK: &str = "The servers run your program again.";
/// The notice if the run comes from a file with answers.
pub const RECORDING: &str = "The servers repeat a recording.";
/// Its consequence.
pub const NOT_ASKED: &str = "Their answers come from the file, and your program does not run.";
/// The notice if the program does not answer.
pub const CANNOT_CONTINUE: &str = "Your program cannot continue.";

/// The title of a run that the reader starts with the program.
pub const FIRST_RUN: &str = "Your Raft";

/// Returns the reason why a scenario needs the Raft of the page.
pub fn cannot_play(why: Text) -> Text {
    text!("A program cannot play this run: {why}.", why)
}

/// Returns the reason why a new cluster has replaced the open run.
pub fn new_cluster(why: Text) -> Text {
    text!("This cluster is new, because a program cannot play the original run: {why}.", why)
}

/// Returns the state after a failure.
pub fn failed(stage: &str) -> Text {
    text!("Your next task is the stage “{stage}”.", stage = Text::verbatim(stage))
}

/// Returns the result if no test failed, and the stages with these names were not tested.
pub fn skipped(stages: &[&str]) -> Text {
    text!("No test failed. Skipped stages: {stages}.", stages = Text::verbatim(stages.join(", ")))
}

/// Returns the number of passed tests of a stage.
pub fn passed(count: usize) -> Text {
    text!("{n} passed", n = count)
}
