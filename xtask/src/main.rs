//! `cargo xtask`: builds, tests and measures the project. A task installs the tools that it needs: a new machine
//! needs only `rustup`, and Node.js and Chromium for the browser tests and the release.
//!
//! `trunk serve` runs `cargo page-parts` before each build (`parts.rs`). It compiles the page and the workers with one
//! command, so that they share all crates, and bundles the editor, whose packages `web/program/package.json` lists.
//! Meanwhile, it puts `wasm-bindgen` into trunk's cache: downloaded, or else compiled from `xtask/bindgen`.
//!
//! `cargo xtask dist` writes the release to the folder `dist`.
//!
//! - **Chunks.** `wasm_split` cuts the course, the game, the details and the tools out of the module (`split.rs`). The
//!   code of each file is sorted into columns, which compress better. `www/loader` downloads the chunks, and each
//!   scenario of the library as its own file. A still of the home page, recorded in Chromium, appears meanwhile.
//! - **One script with all files.** A sandboxed figure has no origin, so it gets modules only from a host with CORS
//!   headers. On other hosts, `boot.js` starts the page from the script `packed-*.js`, which needs none.
//! - **Other files:** a page for each scenario and each frequent question, the manual (an mdBook), the licences,
//!   and a service worker with the checksums of all files.
//!
//! `cargo xtask packages` packs the crates of `core` and the npm package (`publish/npm`), installs them in an empty
//! folder, and runs them there. `xtask/one-file` writes the page as one file. It is Rust, because the build script of
//! `raftlab` runs it on machines without Node.js.
//!
//! # Invariants
//!
//! - The code of a crate in `core` includes only files of its own folder, because its package contains no others. Only
//!   the build script of `raftlab` looks outside, for the sources of the page.
//! - The release build loads nothing from `tests`. The browser tests import `xtask/built-page`, and not the reverse.
//! - The service worker never mixes files of different versions. An embedded figure does not use it.

mod archive;
mod bench;
mod bindgen;
mod browser;
mod compat;
mod deny;
mod dist;
mod engines;
mod etcd;
mod explore;
mod failed_tests;
mod files;
mod format;
mod go;
mod licences;
mod native;
mod node;
mod one_file;
mod packages;
mod parts;
mod platforms;
mod prebuilt;
mod run;
mod scripts;
mod serve;
mod split;
mod styles;
mod system;
mod test;
mod tools;
mod translations;
mod workspaces;

use std::path::PathBuf;
use std::process::ExitCode;

use clap::Parser;

use crate::run::{Outcome, cargo, run};

/// Build, test and measure the Raft Playground
#[derive(Parser)]
#[command(name = "cargo xtask", bin_name = "cargo xtask")]
enum Task {
    /// Build the page, open it, and build it again after each change
    Serve {
        /// Do not open a browser
        #[arg(long)]
        no_open: bool,
        /// Options of `trunk serve`, such as `--port 8081`
        #[arg(value_name = "OPTION", trailing_var_arg = true, allow_hyphen_values = true)]
        options: Vec<String>,
    },
    /// Build the page once, as `serve` does, into `target/serve`
    Build,
    /// Build the page as one HTML file that is smaller and faster than that of `serve`; needs no Node.js or Chromium
    SingleFile {
        /// Write only this file [default: target/raft-playground.html, and a copy for `serve`]
        file: Option<PathBuf>,
        /// Build nothing, and pack the page that a plain `trunk serve` serves from this folder [default: dist]
        #[arg(long, value_name = "FOLDER", num_args = 0..=1, conflicts_with = "file")]
        served: Option<Option<PathBuf>>,
    },
    /// Run the quick tests, which find most mistakes, or the named parts
    Test(test::Options),
    /// Format the Rust code with its views, and JavaScript and CSS
    Format,
    /// Run the browser tests of one feature on the page that `serve` builds
    #[command(arg_required_else_help = true)]
    E2e {
        /// A feature, or one of its test files
        #[arg(value_parser = browser::names())]
        name: String,
        /// Run only the tests whose title matches this regular expression
        title: Option<String>,
    },
    /// Build the release folder `dist`
    Dist {
        /// Has no effect: each release has the page as one file, `dist/raft-playground.html`
        #[arg(long, hide = true)]
        single: bool,
    },
    /// For the browser tests: write a built page as one file
    #[command(hide = true)]
    OneFile {
        /// The folder of the page, such as `dist`
        folder: PathBuf,
        /// The file to write
        file: PathBuf,
    },
    /// Build `raftlab` with the page, and pack it with its licences into `target/package`
    Archive {
        /// The target of the program, such as `x86_64-unknown-linux-musl`
        target: String,
        /// The folder of `cargo xtask dist`
        #[arg(long, value_name = "FOLDER", default_value = "dist")]
        dist: PathBuf,
    },
    /// Pack the crates and the npm package, install them from their files in an empty folder, and run them there
    Packages {
        /// Use the folder `dist` as it is, without a new build
        #[arg(long)]
        built: bool,
    },
    /// Take screenshots, and show those that differ from the baseline in `target/shots/index.html`
    Shots {
        /// Keep these screenshots as the baseline
        #[arg(long)]
        baseline: bool,
        /// Use the dark theme, which has its own baseline
        #[arg(long)]
        dark: bool,
        /// The start of the names of the states, such as `sandbox` or `home-phone` [default: all]
        #[arg(value_name = "STATE")]
        states: Vec<String>,
    },
    /// Retake the pictures of the manual, in `docs/pictures`
    Pictures {
        /// The names of the pictures, such as `game` [default: all]
        #[arg(value_name = "NAME")]
        names: Vec<String>,
    },
    /// Measure the core and the simulator; `model` and `store` compare with etcd, and `page` uses browsers
    Bench {
        /// The parts to measure, and options: see docs/benchmarks.md
        #[arg(value_name = "PART", trailing_var_arg = true, allow_hyphen_values = true)]
        parts: Vec<String>,
    },
    /// Explore all states of small clusters
    Exhaustive {
        /// The cluster and its limits, or `all`: see docs/testing.md
        #[arg(value_name = "OPTION")]
        options: Vec<String>,
    },
    /// Compare the guided search with a random one, and write the result into docs/benchmarks.md
    ExploreTable {
        /// The most events for each search
        #[arg(default_value = "12M")]
        events: String,
    },
    /// Change the core with `cargo mutants` and list the changes that no test detects
    #[command(disable_help_flag = true)]
    Mutants {
        /// Options of `cargo mutants`: see docs/test-suite.md
        #[arg(value_name = "OPTION", trailing_var_arg = true, allow_hyphen_values = true)]
        options: Vec<String>,
    },
    /// Test all parsers with random input: scenarios, share links, runs, logs and messages
    Fuzz {
        /// `--seconds N` for each target, and the names of targets [default: all]
        #[arg(value_name = "OPTION", trailing_var_arg = true, allow_hyphen_values = true)]
        options: Vec<String>,
    },
    /// Test the programs, scenarios and links of earlier releases with the libraries of today
    Compat,
    /// Merge the texts of the page into `www/lang/*.po`, and list the untranslated and unused ones
    Translations {
        /// Delete the unused translations
        #[arg(long)]
        prune: bool,
    },
    /// Check licences, versions and sources of all dependencies
    Deny {
        /// The checks of `cargo deny`; `advisories` needs a network [default: licenses bans sources]
        #[arg(value_name = "CHECK")]
        checks: Vec<String>,
    },
    /// The hook of trunk: add the workers and the editor to its build
    #[command(hide = true)]
    Parts,
}

fn main() -> ExitCode {
    let outcome = match Task::parse() {
        Task::Serve { no_open, options } => serve::serve(!no_open, &options),
        Task::Build => serve::build().map(drop),
        Task::SingleFile { served: Some(folder), .. } => {
            one_file::pack_for_trunk(&folder.unwrap_or_else(|| run::root().join("dist")))
        }
        Task::SingleFile { file: Some(file), .. } => one_file::with_cargo_alone(&file),
        Task::SingleFile { .. } => one_file::build_for_serve(),
        Task::Test(options) => test::test(&options),
        Task::Format => format::write(),
        Task::E2e { name, title } => browser::feature(&name, title.as_deref()),
        Task::Dist { single: _ } => dist::dist(),
        Task::OneFile { folder, file } => one_file::write(&folder, &file),
        Task::Archive { target, dist } => archive::archive(&target, &dist),
        Task::Packages { built } => packages::packages(built),
        Task::Shots { baseline, dark, states } => browser::shots(&states, baseline, dark),
        Task::Pictures { names } => browser::pictures(&names),
        Task::Bench { parts } => bench::bench(&parts),
        Task::Exhaustive { options } => run_program("exhaust", "release", &options),
        Task::ExploreTable { events } => explore::table(&events),
        Task::Mutants { options } => {
            tools::cargo_mutants().and_then(|mut cargo| run(cargo.arg("mutants").args(options)))
        }
        Task::Fuzz { options } => run_program("raft-fuzz", native::CHECKED, &options),
        Task::Compat => compat::require_history().and_then(|()| compat::compat()),
        Task::Translations { prune } => translations::update(prune),
        Task::Deny { checks } => deny::deny(&checks),
        Task::Parts => parts::hook(),
    };

    match outcome {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("\nxtask: {error}");
            ExitCode::FAILURE
        }
    }
}

/// Builds and runs a program of the workspace.
fn run_program(name: &str, profile: &str, options: &[String]) -> Outcome {
    run(cargo().args(["run", "--quiet", "--profile", profile, "--package", name, "--bin", name, "--"]).args(options))
}
