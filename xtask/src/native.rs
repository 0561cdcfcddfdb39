//! The tests and checks without a browser, and the `raftlab` that they build.

use std::env;
use std::path::PathBuf;
use std::process::Command;
use std::sync::atomic::{AtomicBool, Ordering};

use crate::failed_tests::run_tests;
use crate::run::{Outcome, cargo, in_parallel, output_of, run, target_dir, with_path};
use crate::tools::{BARE_TARGET, PAGE_TARGET};
use crate::{etcd, go, node, packages, system, tools};

/// The profile for long simulations: see Cargo.toml.
pub const CHECKED: &str = "checked";

/// The module of the tests that need etcd.
const REAL_ETCD: &str = "real_etcd::";

/// The module of the tests that need Go.
const LAB: &str = "lab::";

/// The module of the seeded walk of the page.
const WALK: &str = "app::tests::walk::";

/// True if the tests use the optimised build, and make all their random runs.
static IS_THOROUGH: AtomicBool = AtomicBool::new(false);

/// Applies `--thorough` to all tests that this process starts from now on.
pub fn test_thoroughly() {
    IS_THOROUGH.store(true, Ordering::Relaxed);
}

/// Returns true after [`test_thoroughly`].
pub fn is_thorough() -> bool {
    IS_THOROUGH.load(Ordering::Relaxed)
}

/// The cargo profile of the tests, which depends on `--thorough`.
pub fn profile() -> &'static str {
    Effort::chosen().profile()
}

/// The folder of the programs that are built with [`profile`].
pub fn folder() -> PathBuf {
    Effort::chosen().folder()
}

/// The build of the tests, and their number of random runs. `Thorough` makes all runs, and only these are worth the
/// minutes that an optimised build takes: see `tests/effort`.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Effort {
    Quick,
    Thorough,
}

impl Effort {
    fn chosen() -> Effort {
        if is_thorough() { Effort::Thorough } else { Effort::Quick }
    }

    fn profile(self) -> &'static str {
        match self {
            Effort::Quick => "dev",
            Effort::Thorough => CHECKED,
        }
    }

    fn folder(self) -> PathBuf {
        target_dir().join(if self == Effort::Quick { "debug" } else { CHECKED })
    }

    /// Tells the tests of a command how many runs to make.
    fn pass_to(self, tests: &mut Command) {
        if self == Effort::Thorough {
            tests.env("THOROUGH", env::var_os("THOROUGH").unwrap_or_else(|| "1".into()));
        }
    }

    fn cargo_test(self) -> Command {
        let mut cargo = cargo();
        self.pass_to(cargo.args(["test", "--no-fail-fast", "--profile", self.profile()]));
        cargo
    }

    /// The command for the tests of all packages. With another choice of packages, cargo would choose other features,
    /// and build the simulator again. The two tools of xtask are tested by the pages that they build.
    fn workspace_tests(self) -> Command {
        let mut cargo = self.cargo_test();
        cargo.args(["--workspace", "--exclude", "bindgen", "--exclude", "one-file"]);
        cargo
    }
}

/// Tells the browser tests whether their sweeps are complete or take a sample.
pub fn pass_effort_to(tests: &mut Command) {
    Effort::chosen().pass_to(tests);
}

/// The packages of the quick tests. They need no tool besides Rust, and no native build of Leptos.
fn quick_packages() -> impl Iterator<Item = &'static str> {
    packages::CRATES.into_iter().filter(|name| *name != "raftlab").chain(["it", "xtask"])
}

/// Runs the walk of the page, and the tests of the quick packages. `tests/Cargo.toml` asks for the features of the
/// whole workspace, so that the other parts reuse this build.
pub fn library_tests() -> Outcome {
    let quick_tests = || {
        let mut tests = Effort::chosen().cargo_test();
        tests.args(quick_packages().flat_map(|name| ["--package", name]));
        tests
    };

    // The walk's command names all packages, so that cargo compiles the page beside the others.
    let walk = run_tests(quick_tests().args(["--package", "raft-web", "--tests", WALK]));
    walk.and(run_tests(&mut quick_tests()))
}

/// Runs the tests of all other packages.
pub fn program_tests() -> Outcome {
    let mut tests = Effort::chosen().workspace_tests();
    run_tests(tests.args(quick_packages().flat_map(|name| ["--exclude", name])).args(["--", "--skip", WALK]))
}

/// Provides Python, in which the tests of `raftlab` write their small programs.
pub fn require_python() -> Outcome {
    system::require("python3", "python3")
}

/// Runs the tests with the attribute `#[ignore = "long: …"]`.
pub fn long_tests() -> Outcome {
    let mut tests = Effort::Thorough.workspace_tests();
    go::with_go(&mut tests)?;
    run_tests(tests.args(["--lib", "--bins", "--tests", "--", "--ignored", "--skip", REAL_ETCD, "--skip", LAB]))
}

/// Runs the tests that need etcd.
pub fn etcd_tests() -> Outcome {
    let mut tests = Effort::Thorough.workspace_tests();
    with_path(&mut tests, &[etcd::install()?]);
    run_tests(tests.args(["--test", "cli", "--", "--ignored", "--nocapture", "--test-threads=1", REAL_ETCD]))
}

/// Runs the tests that need Go, with both versions side by side.
pub fn lab_tests() -> Outcome {
    let [oldest, newest] = go::VERSIONS.map(lab_tests_with_go);
    let mut oldest = oldest?;
    let mut newest = newest?;

    // `go vet` analyses Go's whole library first, and one version is enough for it.
    newest.args(["--skip", "vetted"]);
    in_parallel(|| run_tests(&mut oldest), || run_tests(&mut newest)).map(drop)
}

fn lab_tests_with_go(version: &str) -> Outcome<Command> {
    let mut tests = Effort::Thorough.workspace_tests();
    with_path(&mut tests, &[go::install(version)?]);
    tests.env_remove("GOROOT").env("LAB_FOLDER", format!("labs-{version}"));
    // With more threads, each of the first tests would compile Go's library.
    tests.args(["--test", "cli", "--", "--ignored", "--test-threads=1", LAB]);
    Ok(tests)
}

/// Builds the `raftlab` of these tests and returns its path, so that other tests need no build of their own.
pub fn raftlab() -> Outcome<PathBuf> {
    run(Effort::chosen().workspace_tests().args(["--test", "cli", "--no-run"]))?;
    Ok(folder().join(format!("raftlab{}", env::consts::EXE_SUFFIX)))
}

/// Checks the workspace for this machine, and the page also for browsers.
pub fn lint() -> Outcome {
    tools::components()?;
    tools::targets()?;

    let clippy = |options: &[&str]| run(cargo().arg("clippy").args(options).args(["--", "--deny", "warnings"]));
    // The profiles are those of the tests and of `serve`, so that cargo can reuse their compiled macros.
    let workspace = clippy(&["--workspace", "--all-targets", "--profile", profile()]);
    let page = clippy(&["-p", "raft-web", "-p", "raft-worker", "--target", PAGE_TARGET]);
    // Both have run by now: one report shows all warnings.
    workspace.and(page)
}

/// Checks the core on small machines.
pub fn small_core() -> Outcome {
    tools::targets()?;
    bare_core()?;
    narrow_tests()
}

/// Runs the tests of sizes and indexes as WebAssembly, which has a 32-bit `usize`. A failed test traps.
fn narrow_tests() -> Outcome {
    let script = "const module = new WebAssembly.Module(fs.readFileSync(process.argv[1])); \
                  process.exit(new WebAssembly.Instance(module).exports.main(0, 0))";
    let runner = format!("target.{PAGE_TARGET}.runner = ['node', '--eval', '{script}']");

    let mut tests = cargo();
    with_path(&mut tests, &Vec::from_iter(node::search_path()));
    tests.args(["test", "--package", "second-host", "--test", "narrow", "--target", PAGE_TARGET]);
    run(tests.args(["--config", &runner]))
}

/// Builds the core for a machine without an operating system, and fails if it depends on a crate.
fn bare_core() -> Outcome {
    let package = ["--package", "raft-core"];
    run(cargo().arg("build").args(package).args(["--target", BARE_TARGET]))?;

    let tree = output_of(cargo().arg("tree").args(package).args(["--edges", "normal"]))
        .ok_or("`cargo tree --package raft-core` failed")?;
    println!("$ cargo tree --package raft-core --edges normal\n{tree}");
    // The first line is the core itself.
    match tree.trim().lines().count() {
        1 => Ok(()),
        lines => Err(format!("raft-core depends on {} crates", lines - 1)),
    }
}
