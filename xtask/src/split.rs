//! Cuts the module of a release into chunks with `wasm_split`, at the split points of `web/src/app/chunks.rs`.

use std::env::consts::EXE_SUFFIX;
use std::path::{Path, PathBuf};

use crate::run::{Outcome, command, in_parallel, run, target_dir};
use crate::{files, node, tools};

/// The package of the splitter, and the version that fits `wasm_split_helpers` and wasm-bindgen in Cargo.toml.
const SPLITTER: (&str, &str) = ("wasm_split_cli_support", "0.2.4");

/// The stem of the first chunk and of its script.
const STEM: &str = "playground";

const WASM_OPT: &[&str] = &[
    "-Oz",
    // The features that `www/boot.js` checks.
    "--enable-bulk-memory",
    "--enable-nontrapping-float-to-int",
    "--enable-sign-ext",
    "--enable-mutable-globals",
    "--enable-reference-types",
    "--enable-multivalue",
    "--low-memory-unused",
    // Similar functions compress best if they stay whole and lie side by side.
    "--one-caller-inline-max-function-size=15",
    "--reorder-functions-by-name",
    // These passes remove repetitions that gzip removes better.
    "--skip-pass=merge-similar-functions",
    "--skip-pass=local-cse",
    // These sections are half of a small chunk.
    "--strip-producers",
    "--strip-target-features",
];

/// Returns the path of the splitter, and compiles it if it is missing.
pub fn splitter() -> Outcome<PathBuf> {
    let (package, version) = SPLITTER;
    // The program does not print its version, so only the name of its folder tells it.
    let folder = target_dir().join("tools").join(format!("{package}-{version}"));
    let program = folder.join("bin").join(format!("wasm-split-cli{EXE_SUFFIX}"));
    if !program.is_file() {
        tools::cargo_install(package, version, &["--features", "build-binary"], Some(&folder))?;
    }
    Ok(program)
}

/// Splits a linked module, and returns the folder with the optimised chunks and their scripts.
pub fn split(linked: &Path, bindgen: &Path) -> Outcome<PathBuf> {
    let folder = linked.with_file_name("chunks");
    files::remove(&folder)?;

    // The splitter runs first, because it needs the linker's relocations, which wasm-bindgen and wasm-opt drop.
    run(command(splitter()?).arg(linked).arg(&folder).args(["--out-name", STEM]))?;

    let first_chunk = folder.join(format!("{STEM}.wasm"));
    // It demangles the names, so that sorting by name puts related functions side by side.
    let options = ["--target", "web", "--no-typescript", "--keep-lld-exports", "--out-dir"];
    run(command(bindgen).arg(&first_chunk).args(options).arg(&folder))?;
    // wasm-bindgen has written this chunk again, as `playground_bg.wasm`.
    std::fs::remove_file(&first_chunk).map_err(files::at(&first_chunk))?;

    // The chunk `tools` is about half of the code, so it gets a thread of its own.
    let modules = files::inside(&folder).into_iter().filter(|path| files::has_extension(path, "wasm"));
    let (tools, others): (Vec<_>, Vec<_>) = modules.partition(|path| path.ends_with("split_tools.wasm"));
    in_parallel(|| optimise(&tools), || optimise(&others))?;
    Ok(folder)
}

fn optimise(modules: &[PathBuf]) -> Outcome {
    let wasm_opt = node::release_tools().join("node_modules/binaryen/bin/wasm-opt");
    for module in modules {
        run(node::script(&node::release_tools())?.arg(&wasm_opt).args(WASM_OPT).arg(module).arg("-o").arg(module))?;
    }
    Ok(())
}
