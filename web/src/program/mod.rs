//! The reader's own Raft, written in the page: the results of its tests. `view` has the panel, and `script` runs
//! the program.

#[cfg(target_arch = "wasm32")]
pub mod view;
#[cfg(target_arch = "wasm32")]
pub mod script;
#[cfg(target_arch = "wasm32")]
mod stored;
pub mod text;

use raft_sim_scenario::programs::answers::Answers;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Scenario};
use raft_sim_suite::{refused, stages};

use crate::state::supplied_texts;

/// The name of each stage, and the part of Raft that it tests. This copy keeps their scenarios out of the download.
pub static STAGES: [(&str, &str); stages::STAGES.len()] = {
    let mut table = [("", ""); _];
    let mut index = 0;
    while index < table.len() {
        table[index] = (stages::STAGES[index].name, stages::STAGES[index].about);
        index += 1;
    }
    table
};

/// The kind of servers in the open run, once the reader has started a program.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Servers {
    /// The reader's program.
    Program,
    /// The answers in a file.
    Recording,
    /// The Raft of the page, with the reason.
    BuiltIn(Text),
}

/// The facts beside its scenario that decide about the servers of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Setting {
    /// True if `raftlab play` serves the page. Its program plays every scenario that a program can play. The editor's
    /// program plays only those that already need a program, as after "Run on the servers".
    pub is_played: bool,
    /// True if the run was opened from a file with answers.
    pub is_recording: bool,
    /// True for a lesson or an answer. Its texts describe what the Raft of the page does.
    pub is_explained: bool,
    /// True for a scenario of the library.
    pub is_shipped: bool,
}

/// Returns the scenario that a program gets. The expectations of the library and of a search test the Raft of the page:
/// they name its commit indexes, its empty entries or a violation, so a correct program could not meet them.
pub fn for_program(scenario: &Scenario, setting: Setting) -> Scenario {
    if scenario.programs.are_needed() {
        return scenario.clone();
    }

    // The run of a program hides all supplied texts.
    let played = Scenario { programs: Answers::none(), ..scenario.clone() };
    let mut steps = supplied_texts::after_change(scenario, played).steps;
    let is_skipped = |action: &Action| {
        matches!(action.revealed(), Action::Expect { .. }) && (setting.is_shipped || action.is_hidden())
    };
    for step in &mut steps {
        step.actions.retain(|action| !is_skipped(action));
    }

    let mut scenario = Scenario { steps, ..scenario.clone() };
    scenario.hide_outdated_texts();
    scenario
}

/// Returns the reason why no program can play a scenario.
pub fn refusal(scenario: &Scenario) -> Option<Text> {
    // The home page and the whiteboard write the `start` lines for the user, so the reason does not quote them.
    if !scenario.starts.is_empty() {
        return Some(text::HAS_LOGS.into());
    }
    refused(scenario).map(|refusal| Text::verbatim(refusal.reason))
}

impl Servers {
    /// Returns the servers that a run must have.
    pub fn of(scenario: &Scenario, setting: Setting) -> Servers {
        let reason = refusal(&for_program(scenario, setting));
        let has_programs = scenario.programs.are_needed();
        let is_exercise = !scenario.goals.is_empty() || !scenario.rules_to_write.is_empty();
        let is_written_for_built_in = setting.is_explained || is_exercise;

        if has_programs && setting.is_recording {
            Servers::Recording
        } else if !has_programs && is_written_for_built_in {
            Servers::BuiltIn(text::EXPLAINED.into())
        } else if let Some(reason) = reason {
            Servers::BuiltIn(text::cannot_play(reason))
        } else if has_programs || setting.is_played {
            Servers::Program
        } else {
            Servers::BuiltIn(text::NOT_STARTED.into())
        }
    }
}

/// A test that is over.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Test {
    /// The name of its stage.
    pub stage: String,
    /// True if no test of its stage follows.
    pub is_last: bool,
    /// Its title.
    pub title: String,
    /// True if the program passed; `None` if the test was not possible.
    pub passed: Option<bool>,
    /// The problem, or the reason why the test was not possible.
    pub message: String,
    /// The shortest run that shows the problem.
    pub recording: Option<String>,
}

/// Returns the `data-result` attribute of a stage. One failed test fails it, and a test without a result is ignored.
pub fn stage_result(tests: &[Test]) -> &'static str {
    let is_over = tests.iter().any(|test| test.is_last);
    let all_passed = tests.iter().filter_map(|test| test.passed).reduce(|so_far, passed| so_far && passed);
    match all_passed {
        Some(false) => "failed",
        Some(true) if is_over => "passed",
        Some(true) => "open",
        None => "none",
    }
}

/// Returns the result of all tests, of which none has failed.
pub fn result_without_failure(tests: &[Test]) -> Text {
    let is_skipped = |stage: &&str| !tests.iter().any(|test| test.stage == *stage && test.passed.is_some());
    let skipped: Vec<&str> = STAGES.iter().map(|(name, _)| *name).filter(is_skipped).collect();
    if skipped.is_empty() { text::PASSED.into() } else { text::skipped(&skipped) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_program_gets_each_run_that_it_can_play() {
        let editor = Setting { is_played: false, is_recording: false, is_explained: false, is_shipped: false };
        let played = Setting { is_played: true, ..editor };
        let built_in = |why: &'static str| Servers::BuiltIn(why.into());
        let has_bug =
            text::cannot_play(Text::verbatim("`bug double-vote` changes only the simulated servers: remove this line"));
        let cases = [
            ("servers 3", false, played, Servers::Program),
            ("servers 3", false, editor, built_in(text::NOT_STARTED)),
            ("servers 3", true, editor, Servers::Program),
            ("servers 3", true, Setting { is_recording: true, ..played }, Servers::Recording),
            ("servers 3", false, Setting { is_recording: true, ..played }, Servers::Program),
            ("servers 3", false, Setting { is_explained: true, ..played }, built_in(text::EXPLAINED)),
            ("at 0ms expect S1 commit = 0", false, Setting { is_shipped: true, ..played }, Servers::Program),
            ("bug double-vote", false, played, Servers::BuiltIn(has_bug.clone())),
            ("bug double-vote", true, editor, Servers::BuiltIn(has_bug)),
        ];
        for (line, has_programs, setting, servers) in cases {
            let mut scenario = raft_sim_scenario::parse(&format!("raft 1\n{line}\n")).expect("a scenario").scenario;
            if has_programs {
                scenario.programs = Answers::none();
            }
            assert_eq!(Servers::of(&scenario, setting), servers, "{line}, {has_programs}, {setting:?}");
        }
    }

    #[test]
    fn the_program_gets_only_the_expectations_of_the_user() {
        let read = |text: &str| raft_sim_scenario::parse(text).expect("a scenario").scenario;
        let expectations = |scenario: &Scenario| {
            let setting = Setting { is_played: false, is_recording: false, is_explained: false, is_shipped: false };
            raft_sim_scenario::format(&for_program(scenario, setting)).matches("expect ").count()
        };

        let own = read("raft 1\nat 0ms expect safe\nat 1s expect violated election-safety\n");
        assert_eq!(expectations(&own), 2);
        let with_result_of_search = own.supplied_from(1);
        assert_eq!(expectations(&with_result_of_search), 1);

        // A link to a changed story does not name the library.
        assert_eq!(expectations(&read(raft_library::scenarios::find("first-election").expect("a story").text)), 0);
    }

    #[test]
    fn the_reason_against_given_logs_quotes_no_line() {
        let reason = refusal(&crate::state::first_run::with_value()).expect("the servers have x=1");
        assert_eq!(reason.as_str(), text::HAS_LOGS);
    }

    #[test]
    fn all_stages_have_passed_only_if_none_was_skipped() {
        let passed = |(name, _): (&str, &str)| Test { stage: name.into(), passed: Some(true), ..Test::default() };
        let mut tests = STAGES.map(passed);
        assert_eq!(result_without_failure(&tests).as_str(), "All stages passed.");

        tests[2].passed = None;
        tests[4].passed = None;
        let expected = format!("No test failed. Skipped stages: {}, {}.", STAGES[2].0, STAGES[4].0);
        assert_eq!(result_without_failure(&tests).as_str(), expected);
    }

    #[test]
    fn a_stage_passes_with_its_last_test_although_a_test_was_not_possible() {
        let test = |passed, is_last| Test { passed, is_last, ..Test::default() };
        assert_eq!(stage_result(&[]), "none");
        assert_eq!(stage_result(&[test(None, true)]), "none");
        assert_eq!(stage_result(&[test(Some(true), false)]), "open");
        assert_eq!(stage_result(&[test(None, false), test(Some(true), true)]), "passed");
        assert_eq!(stage_result(&[test(Some(true), false), test(Some(false), true)]), "failed");
    }
}
