//! Everything that runs in a browser: the tests, the size of the first visit, screenshots.
//!
//! The scripts are in `tests/e2e`. Most of them open either the release folder `dist`, or the *draft*: the
//! unoptimised page that `cargo xtask serve` builds.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;

use clap::builder::PossibleValuesParser;

use crate::engines::{Engine, FIREFOX, WEBKIT};
use crate::go::with_go;
use crate::node::{self, e2e};
use crate::run::{Outcome, run, target_dir};
use crate::{files, native, serve};

const TEST_SUFFIX: &str = ".test.mjs";

/// The test file that runs in each browser.
const MAIN_PATHS: &str = "browsers";

/// The test file that finds each part of the page in the result of `trunk build`.
const TRUNK_BUILD: &str = "trunk";

/// The test file that needs Go.
const LAB: &str = "lab";

const TEST_RUNNER: [&str; 2] = ["--test", "--test-reporter=spec"];

/// The test files that run without `--thorough`: the main path of each feature, and the promises of the releases.
const MAIN_FILES: &[&str] = &[
    "app-accessibility",
    "app-deploy",
    "app-loading",
    "app-offline",
    "app-updates",
    "browsers",
    "compare",
    "controls",
    "double-click",
    "editor",
    "embed-component",
    "embed-diagrams",
    "embed-edited",
    "embed-figure",
    "embed-inline",
    "embed-messages",
    "embed-ready",
    "embed-upsets",
    "exam",
    "game",
    "grade",
    "in-class",
    "in-view",
    "inspect",
    "learn-choices",
    "learn-first-minute",
    "learn-quiz",
    "manual",
    "message-card",
    "open-run",
    "program",
    "program-time",
    "readme",
    "round-trip",
    "same-click",
    "sandbox-still",
    "saved",
    "saved-backup",
    "saved-newer",
    "saved-recent",
    "saved-released",
    "second-time",
    "share-link",
    "share-moment",
    "share-one-file",
    "supplied-texts",
    "tools",
    "trace",
    "typed-work",
    "url-released",
    "viewer",
    "viewer-cover",
    "whiteboard",
    "whiteboard-edits",
    "whiteboard-readers",
    "why-slow",
    "workspace",
];

/// Runs the browser tests on the release folder, in Chromium. The error lists those that failed.
pub fn tests() -> Outcome {
    let failures = target_dir().join("failed-browser-tests.txt");
    files::write(&failures, "")?;

    let chosen = chosen_files();
    let mut tests = test_runner()?;
    if chosen.contains(LAB) {
        with_go(&mut tests)?;
    }
    tests.env("RAFTLAB", native::raftlab()?);
    tests.args(["--test-reporter-destination=stdout", "--test-reporter=./tests/e2e/lib/failures.mjs"]);
    tests.arg(format!("--test-reporter-destination={}", failures.display()));

    run(tests.args(chosen.iter().map(path))).map_err(|error| match files::read(&failures) {
        Ok(list) if !list.is_empty() => {
            format!("the tests below failed; target/failures has screenshots\n{}", list.trim_end())
        }
        _ => error,
    })
}

fn chosen_files() -> BTreeSet<String> {
    let mut files = test_files();
    if !native::is_thorough() {
        files.retain(|file| MAIN_FILES.contains(&file.as_str()));
    }
    files
}

/// Returns a line for the summary if [`tests`] leaves out files.
pub fn omission() -> Option<String> {
    let all = test_files().len();
    let left_out = all - chosen_files().len();
    (left_out > 0).then(|| format!("{left_out} of {all} files were left out; `--thorough` runs them too"))
}

/// Runs the tests of the main paths in Chromium, on the page that trunk builds.
pub fn page() -> Outcome {
    run(draft_test_runner()?.arg(path(MAIN_PATHS)))
}

/// Tests that the page that trunk builds has all its parts, and then a running `serve`, which replaces that page.
pub fn trunk_build() -> Outcome {
    // The second test runs even if the first one fails.
    let build_test = run(draft_test_runner()?.arg(path(TRUNK_BUILD)));
    let serve_test = run(draft_test_runner()?.arg("tests/e2e/serve.mjs"));
    build_test.and(serve_test)
}

/// Runs the tests of the main paths in Firefox.
pub fn firefox() -> Outcome {
    main_paths(&FIREFOX)
}

/// Runs the tests of the main paths in WebKit.
pub fn webkit() -> Outcome {
    main_paths(&WEBKIT)
}

fn main_paths(engine: &Engine) -> Outcome {
    let mut node = node::for_tests()?;
    node.env("BROWSER", engine.name);
    engine.configure(&mut node);
    run(node.args(TEST_RUNNER).arg(path(MAIN_PATHS)))
}

/// Runs the browser tests of a feature, or of one test file, on the page that `serve` builds.
pub fn feature(name: &str, title: Option<&str>) -> Outcome {
    let mut tests = draft_test_runner()?;
    if name == LAB {
        with_go(&mut tests)?;
    }
    tests.args(title.map(|title| format!("--test-name-pattern={title}")));

    let files = test_files().into_iter().filter(|file| file == name || feature_of(file) == name);
    run(tests.args(files.map(path)))
}

/// Brings the draft up to date, and returns a test runner that opens it.
fn draft_test_runner() -> Outcome<Command> {
    let mut tests = test_runner()?;
    tests.env("PLAYGROUND_PAGE", serve::build()?);
    Ok(tests)
}

/// The names that [`feature`] accepts.
pub fn names() -> PossibleValuesParser {
    let files = test_files();
    let features = files.iter().map(|file| feature_of(file).to_owned());
    PossibleValuesParser::new(features.chain(files.iter().cloned()).collect::<BTreeSet<_>>())
}

/// The feature in the name of a test file: `learn-quiz` belongs to `learn`.
fn feature_of(file: &str) -> &str {
    file.split('-').next().unwrap_or(file)
}

/// The names of the test files without their ending, in order.
fn test_files() -> BTreeSet<String> {
    let entries = fs::read_dir(e2e()).into_iter().flatten().flatten();
    entries.filter_map(|entry| Some(entry.file_name().to_str()?.strip_suffix(TEST_SUFFIX)?.to_owned())).collect()
}

fn path(file: impl AsRef<str>) -> String {
    let file = file.as_ref();
    format!("tests/e2e/{file}{TEST_SUFFIX}")
}

/// Runs two test files per processor at a time, because each one waits for its page half of the time.
fn test_runner() -> Outcome<Command> {
    let at_once = 2 * std::thread::available_parallelism().map_or(1, usize::from);
    let mut node = node::for_tests()?;
    node.args(TEST_RUNNER).arg(format!("--test-concurrency={at_once}"));
    native::pass_effort_to(&mut node);
    Ok(node)
}

/// Tests a share link, an embed and the offline copy of the release folder, which is enough to publish it.
pub fn hosted() -> Outcome {
    run(test_runner()?.arg("tests/e2e/hosted.mjs"))
}

/// Tests the packed npm package in a browser.
pub fn npm_package(file: &Path) -> Outcome {
    run(test_runner()?.arg("tests/e2e/packages.mjs").env("PACKAGE", file))
}

/// Tests the page of an installed `raftlab` in a browser.
pub fn installed_raftlab(program: &Path) -> Outcome {
    run(test_runner()?.arg("tests/e2e/installed.mjs").env("RAFTLAB", program))
}

/// Measures what a first visit, a link, a figure and a lesson download.
pub fn size() -> Outcome {
    run(node::for_tests()?.arg("tests/e2e/size.mjs"))
}

/// Takes screenshots of the named states, or of all, and compares them with the baseline or replaces it.
pub fn shots(states: &[String], is_baseline: bool, is_dark: bool) -> Outcome {
    run(image_script("tests/e2e/shots.mjs")?
        .arg(format!("--out={}", target_dir().join("shots").display()))
        .args(is_baseline.then_some("--baseline"))
        .args(is_dark.then_some("--dark"))
        .args(states))
}

/// Retakes the named pictures of the manual, or all.
pub fn pictures(names: &[String]) -> Outcome {
    run(with_go(&mut image_script("tests/e2e/pictures.mjs")?)?.args(names))
}

/// A script that takes images of the page that `serve` builds.
fn image_script(file: &str) -> Outcome<Command> {
    // Installs the font and the image libraries, which the tests do not need.
    node::script(&e2e().join("pictures"))?;
    let mut node = node::for_tests()?;
    node.env("PLAYGROUND_PAGE", serve::build()?).arg(file);
    Ok(node)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_main_file_exists() {
        let files = test_files();
        for name in MAIN_FILES {
            assert!(files.contains(*name), "{} is missing", path(name));
        }
    }
}
