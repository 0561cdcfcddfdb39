//! The workspaces besides the main one, each with its own lock file. They depend on other implementations of Raft.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::failed_tests::run_tests;
use crate::native;
use crate::run::{Outcome, cargo, run, target_dir};

/// Measures the project beside raft-rs and etcd: see docs/benchmarks.md.
pub const BENCH: &str = "bench";
/// The second package of that workspace.
pub const BENCH_SERVERS: &str = "bench/servers";
/// Runs the tests of other implementations on the core: see docs/testing.md.
const PEERS: &str = "tests/peers";

/// The folders of all these workspaces.
pub const ALL: [&str; 2] = [BENCH, PEERS];

/// The path of a workspace's manifest.
pub fn manifest(workspace: &str) -> String {
    format!("{workspace}/Cargo.toml")
}

pub fn build_folder(workspace: &str) -> PathBuf {
    target_dir().join(Path::new(workspace).file_name().expect("a workspace has a folder"))
}

/// A cargo command for a workspace.
pub fn cargo_for(workspace: &str, command: &str) -> Command {
    let mut cargo = cargo();
    cargo
        .args([command, "--quiet", "--manifest-path", &manifest(workspace), "--target-dir"])
        .arg(build_folder(workspace));
    // Crates that are the same in both workspaces are built once.
    cargo.env("CARGO_BUILD_BUILD_DIR", target_dir());
    cargo
}

/// Runs clippy on these workspaces, and the tests of other implementations.
pub fn peer_tests() -> Outcome {
    for workspace in ALL {
        run(cargo_for(workspace, "clippy").args(["--workspace", "--all-targets", "--", "--deny", "warnings"]))?;
    }

    // The output of these tests is the result, so it is shown.
    let options = ["--no-fail-fast", "--", "--nocapture", "--test-threads=1"];
    run_tests(cargo_for(PEERS, "test").env("RAFTLAB", native::raftlab()?).args(options))
}
