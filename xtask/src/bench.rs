//! `cargo xtask bench`: measures the core beside raft-rs, the simulator and the example store beside etcd, and the
//! page in browsers. See docs/benchmarks.md.

use std::path::PathBuf;
use std::process::Command;

use crate::engines::{FIREFOX, WEBKIT};
use crate::run::{Outcome, cargo, command, command_line, find, run, target_dir, with_path};
use crate::tools::{self, PAGE_TARGET};
use crate::workspaces::{BENCH, build_folder, cargo_for};
use crate::{dist, etcd, node};

/// Builds the benchmark and runs the named parts. Only the results go to the standard output.
pub fn bench(arguments: &[String]) -> Outcome {
    match arguments.split_first() {
        Some((first, rest)) if first == "page" => page(rest),
        Some((first, options)) if first == "model" => model(options),
        Some((first, options)) if first == "store" => store(options),
        _ => in_process(arguments),
    }
}

/// Measures the core and the simulator in one process.
fn in_process(arguments: &[String]) -> Outcome {
    build(&["--release", "--bin", "raft-bench"])?;

    let mut arguments = arguments.to_vec();
    let has = |name| arguments.iter().any(|argument| argument.trim_start_matches("--") == name);
    if has("wasm") {
        tools::targets()?;
        // The history is measured with the settings of the page, the core with those of the benchmark.
        let module = if has("history") { build_wasm("page", "sim")? } else { build_wasm("release", "")? };
        // The native benchmark gets the path of the module as its last argument.
        arguments.push(module.to_string_lossy().into_owned());
    }

    let program = build_folder(BENCH).join("release").join(format!("raft-bench{}", std::env::consts::EXE_SUFFIX));
    measure(command(program).args(arguments))
}

/// Builds the benchmark as a WebAssembly module, and returns its path.
fn build_wasm(profile: &str, features: &str) -> Outcome<PathBuf> {
    build(&["--lib", "--no-default-features", "--features", features, "--profile", profile, "--target", PAGE_TARGET])?;
    Ok(build_folder(BENCH).join(PAGE_TARGET).join(profile).join("raft_bench.wasm"))
}

/// Compares the simulator with etcd and with the paper.
fn model(options: &[String]) -> Outcome {
    if find("strace").is_none() {
        return Err("strace is missing, which slows down etcd's disks: `sudo apt-get install strace`".into());
    }
    measure(etcd_benchmark()?.arg("model").args(options))
}

/// Compares the example `kv_store` with etcd, on the disk of the build folder.
fn store(options: &[String]) -> Outcome {
    let mut benchmark = etcd_benchmark()?;
    let example = ["--package", "raft-core", "--features", "serde", "--example", "kv_store"];
    run(cargo().args(["build", "--quiet", "--release"]).args(example))?;
    let program = target_dir().join("release/examples/kv_store");
    measure(benchmark.arg("store").arg(program).arg(build_folder(BENCH).join("data")).args(options))
}

/// Builds the benchmarks that start etcd, and returns their command with etcd on its search path.
fn etcd_benchmark() -> Outcome<Command> {
    if !cfg!(target_os = "linux") {
        return Err("this benchmark runs only on Linux".into());
    }

    etcd::require()?;
    build(&["--package", "raft-bench-servers", "--profile", "servers"])?;
    let mut benchmark = command(build_folder(BENCH).join("servers/raft-bench-servers"));
    with_path(&mut benchmark, &[etcd::install()?]);
    Ok(benchmark)
}

/// Runs a benchmark. Unlike [`run`], it keeps the command line out of the standard output.
fn measure(benchmark: &mut Command) -> Outcome {
    let status = benchmark.status().map_err(|error| error.to_string())?;
    if status.success() { Ok(()) } else { Err("the benchmark failed".into()) }
}

/// Measures the page in browsers. Builds the release folder first, unless `--built` is given.
fn page(arguments: &[String]) -> Outcome {
    let is_built = arguments.iter().any(|argument| argument == "--built");
    let parts = arguments.iter().filter(|argument| *argument != "--built");

    let mut node = node::for_tests()?;
    for engine in [FIREFOX, WEBKIT] {
        engine.install();
        engine.configure(&mut node);
    }

    if !is_built {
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
