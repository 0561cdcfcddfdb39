//! The reader's own Raft, written in the page: the results of its tests. `view` has the panel, and `script` runs
//! the program.

pub(crate) mod session;
#[cfg(target_arch = "wasm32")]
pub mod view;
#[cfg(target_arch = "wasm32")]
pub mod script;
pub(crate) mod stored;
pub mod text;
#[cfg(target_arch = "wasm32")]
pub(crate) mod stored_view;

use raft_sim_scenario::text::Text;
use raft_sim_suite::stages;

use crate::state::playback::{Playback, for_program};
use crate::state::run::open_run::Servers;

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

/// The servers that play the open branch, as the page names them once the reader has started a program.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Playing {
    /// The reader's program, which has yet to give its first answers.
    Starting,
    /// The reader's program.
    Program,
    /// The answers in a file.
    Recording,
    /// The Raft of the page, with the reason.
    BuiltIn(Text),
}

impl Playing {
    /// Returns the servers of a run. `is_explained` is true if the texts around it describe the Raft of the page.
    pub fn of(playback: &Playback, is_explained: bool) -> Playing {
        let has_answers = playback.scenario().programs.are_needed();
        match playback.servers() {
            Servers::Program if has_answers && playback.lacks_first_answers() => Playing::Starting,
            Servers::Program if has_answers => Playing::Program,
            Servers::Recording if has_answers => Playing::Recording,
            _ if is_explained || playback.scenario().is_exercise() => Playing::BuiltIn(text::EXPLAINED.into()),
            _ => Playing::BuiltIn(
                for_program(playback.scenario()).map_or_else(text::cannot_play, |_| text::NOT_STARTED.into()),
            ),
        }
    }

    /// Returns true for the reader's program.
    pub fn is_program(&self) -> bool {
        matches!(self, Playing::Starting | Playing::Program)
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
    use raft_sim_scenario::Scenario;

    use super::*;
    use crate::state::run::open_run::OpenRun;

    fn read(lines: &str) -> Scenario {
        raft_sim_scenario::parse(&format!("raft 1\n{lines}\n")).expect("a scenario").scenario
    }

    #[test]
    fn the_program_gets_each_run_that_it_can_play() {
        let built_in = |why: &'static str| Playing::BuiltIn(why.into());
        let has_bug = text::cannot_play("it changes a rule of the built-in Raft".into());
        let cases = [
            ("servers 3", Servers::Program, false, Playing::Starting),
            ("servers 3", Servers::BuiltIn, false, built_in(text::NOT_STARTED)),
            ("servers 3", Servers::BuiltIn, true, built_in(text::EXPLAINED)),
            ("servers 3", Servers::Recording, false, built_in(text::NOT_STARTED)),
            ("goal leader", Servers::Program, false, built_in(text::EXPLAINED)),
            ("bug double-vote", Servers::Program, false, Playing::BuiltIn(has_bug)),
        ];
        for (line, servers, is_explained, expected) in cases {
            let playback = Playback::open(OpenRun::new(read(line)).on(servers));
            assert_eq!(Playing::of(&playback, is_explained), expected, "{line}, {servers:?}");
        }

        let recording = Playback::new(for_program(&read("servers 3")).expect("a program can play it"));
        assert_eq!(Playing::of(&recording, false), Playing::Recording);
    }

    #[test]
    fn the_program_gets_only_the_expectations_of_the_user() {
        let expectations = |scenario: Scenario| {
            let playback = Playback::open(OpenRun::new(scenario).on(Servers::Program));
            assert!(playback.has_live_program());
            raft_sim_scenario::format(&playback.scenario().as_played()).matches("expect ").count()
        };

        assert_eq!(expectations(read("at 0ms expect safe\nat 1s expect leader")), 2);
        let with_result_of_search = read("at 0ms expect safe\nat 1s expect violated election-safety").supplied_from(1);
        assert_eq!(expectations(with_result_of_search), 1);

        let story = raft_library::scenarios::find("first-election").expect("a story").text;
        assert_eq!(expectations(raft_sim_scenario::parse(story).expect("a scenario").scenario), 0);
    }

    #[test]
    fn the_reason_against_a_line_that_the_page_writes_does_not_quote_it() {
        let written =
            ["bug double-vote", "rule majority = 1", "protocol multi-paxos", "servers 3\nat 1s add S4"].map(read);
        for scenario in written.into_iter().chain([crate::state::run::first_run::with_value()]) {
            let reason = for_program(&scenario).expect_err("only the built-in servers can play it");
            assert!(!reason.contains('`') && !reason.contains("line"), "{reason}");
        }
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
