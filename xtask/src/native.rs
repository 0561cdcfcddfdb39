//! The tests without a browser, and the `raftlab` that they build.

use std::env;
use std::path::PathBuf;
use std::process::Command;

use crate::run::{Outcome, beside, cargo, run, target_dir, with_path};
use crate::{etcd, go};

/// The profile for long simulations: see Cargo.toml.
pub const CHECKED: &str = "checked";

/// The module of the tests that need etcd.
const REAL_ETCD: &str = "real_etcd::";

/// The module of the tests that need Go.
const LAB: &str = "lab::";

/// Runs the tests of the workspace.
pub fn tests() -> Outcome {
    run(&mut workspace_tests())
}

/// Runs the tests with the attribute `#[ignore = "long: …"]`.
pub fn long_tests() -> Outcome {
    run(workspace_tests().args(["--lib", "--bins", "--tests", "--", "--ignored", "--skip", REAL_ETCD, "--skip", LAB]))
}

/// Runs the tests of the released API and files.
pub fn released_tests() -> Outcome {
    run(workspace_tests().args(["--test", "released"]))
}

/// Runs the tests that need etcd.
pub fn etcd_tests() -> Outcome {
    if etcd::missing().is_some() {
        return Ok(());
    }
    let mut tests = workspace_tests();
    with_path(&mut tests, &[etcd::install()?]);
    run(tests.args(["--test", "cli", "--", "--ignored", "--nocapture", "--test-threads=1", REAL_ETCD]))
}

/// Runs the tests that need Go, with both versions side by side.
pub fn lab_tests() -> Outcome {
    if go::missing().is_some() {
        return Ok(());
    }
    let [oldest, newest] = go::VERSIONS.map(|version| -> Outcome<Command> {
        let mut tests = workspace_tests();
        with_path(&mut tests, &[go::install(version)?]);
        tests.env_remove("GOROOT").env("LAB_FOLDER", format!("labs-{version}"));
        // With more threads, each of the first tests would compile Go's library.
        tests.args(["--test", "cli", "--", "--ignored", "--test-threads=1", LAB]);
        Ok(tests)
    });
    let (mut oldest, mut newest) = (oldest?, newest?);
    // Vet analyses the whole library first, and one version is enough for it.
    newest.args(["--skip", "vetted"]);
    beside(|| run(&mut oldest), || run(&mut newest)).map(drop)
}

/// Builds the `raftlab` of these tests and returns its path, so that other tests need no build of their own.
pub fn raftlab() -> Outcome<PathBuf> {
    run(workspace_tests().args(["--test", "cli", "--no-run"]))?;
    Ok(target_dir().join(CHECKED).join(format!("raftlab{}", env::consts::EXE_SUFFIX)))
}

/// The command for the tests of all packages. With another choice of packages, cargo would choose other features, and
/// build the simulator again. The two tools of xtask are tested by the pages that they build.
fn workspace_tests() -> Command {
    let mut cargo = cargo();
    cargo.args(["test", "--workspace", "--exclude", "bindgen", "--exclude", "one-file"]);
    cargo.args(["--no-fail-fast", "--profile", CHECKED]);
    cargo
}
