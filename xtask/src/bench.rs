//! `cargo xtask bench`: measures the core beside raft-rs, and the page in browsers. See docs/benchmarks.md.

use crate::engines::{FIREFOX, WEBKIT};
use crate::run::{Outcome, command, command_line, run};
use crate::tools::{self, PAGE_TARGET};
use crate::workspaces::{BENCH, built, cargo_for};
use crate::{dist, node};

/// Builds the benchmark and runs the named parts. Only the results go to the standard output.
pub fn bench(arguments: &[String]) -> Outcome {
    if let [first, rest @ ..] = arguments
        && first == "page"
    {
        return page(rest);
    }
    build(&["--release", "--bin", "raft-bench"])?;
    let mut arguments = arguments.to_vec();
    let has = |name| arguments.iter().any(|argument| argument.trim_start_matches("--") == name);
    if has("wasm") {
        tools::targets()?;
        // The history is measured with the settings of the page, the core with those of the benchmark.
        let (profile, features) = if has("history") { ("page", "sim") } else { ("release", "") };
        build(&[
            "--lib",
            "--no-default-features",
            "--features",
            features,
            "--profile",
            profile,
            "--target",
            PAGE_TARGET,
        ])?;
        let module = built(BENCH).join(PAGE_TARGET).join(profile).join("raft_bench.wasm");
        arguments.push(module.to_string_lossy().into_owned());
    }
    let program = built(BENCH).join("release").join(format!("raft-bench{}", std::env::consts::EXE_SUFFIX));
    let status = command(program).args(arguments).status().map_err(|error| error.to_string())?;
    if status.success() { Ok(()) } else { Err("the benchmark failed".into()) }
}

/// Measures the page in browsers. Builds the release folder first, unless `--built` is given.
fn page(arguments: &[String]) -> Outcome {
    let (built, parts): (Vec<_>, Vec<_>) = arguments.iter().partition(|argument| *argument == "--built");
    let mut node = node::for_tests()?;
    node.args(node::with_web_sockets());
    for engine in [FIREFOX, WEBKIT] {
        engine.install();
        engine.configure(&mut node);
    }
    if built.is_empty() {
        dist::dist()?;
    }
    run(node.arg("tests/e2e/bench.mjs").args(parts))
}

fn build(options: &[&str]) -> Outcome {
    let mut build = cargo_for(BENCH, "build");
    eprintln!("$ {}", command_line(build.args(options)));
    match build.status() {
        Ok(status) if status.success() => Ok(()),
        _ => Err("the benchmark does not build".into()),
    }
}
