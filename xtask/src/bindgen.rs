//! The tool `wasm-bindgen`, which writes the script between a module and the browser.
//!
//! Trunk looks for it on the search path, then in its cache, and stops if it cannot download it. So this module fills
//! the cache first: with the prebuilt tool, or without access to it with `xtask/bindgen`, which takes all options that
//! trunk passes.

use std::env::{self, consts::EXE_SUFFIX};
use std::fs;
use std::path::{Path, PathBuf};

use crate::run::{Outcome, command, find, run};
use crate::tools::version;
use crate::{files, prebuilt, tools};

const PROGRAM: &str = "wasm-bindgen";

/// The tool must have the version of the crate in Cargo.lock.
const VERSION: &str = "0.2.132";

/// Returns the path of the tool that trunk uses. Installs the tool if it is missing.
pub fn provide() -> Outcome<PathBuf> {
    let folder = trunk_cache().join(format!("{PROGRAM}-{VERSION}"));
    let cached = folder.join(format!("{PROGRAM}{EXE_SUFFIX}"));
    if let Some(found) = find(PROGRAM).into_iter().chain([cached.clone()]).find(|path| is_usable(path)) {
        return Ok(found);
    }

    if let Some(archive) = prebuilt::wasm_bindgen(VERSION)
        && archive.install(PROGRAM, VERSION, &folder)
    {
        return Ok(cached);
    }

    // Trunk takes any file with the tool's name, so the copy gets this name only when it is complete.
    let partial = cached.with_extension("partial");
    files::copy(&compile()?, &partial)?;
    fs::rename(&partial, &cached).map_err(files::at(&cached))?;
    println!(
        "Put a reduced {PROGRAM} {VERSION} into trunk's cache, which your other projects share. \
         It has only the options that trunk passes.\nTo remove it, delete the folder {}",
        folder.display()
    );
    Ok(cached)
}

fn is_usable(tool: &Path) -> bool {
    // The cache can hold our reduced tool of an earlier release, which refuses this option.
    let option = "--omit-default-module-path";
    version(command(tool).args([option, "--version"])).as_deref() == Some(VERSION)
}

/// Compiles `xtask/bindgen`, and returns the path of the program.
pub fn compile() -> Outcome<PathBuf> {
    tools::compile_own("bindgen")
}

/// Writes `NAME.js` and `NAME_bg.wasm` into a folder.
pub fn write(tool: &Path, module: &Path, name: &str, folder: &Path) -> Outcome {
    let options = ["--target", "web", "--no-typescript", "--remove-name-section", "--remove-producers-section"];
    run(command(tool).arg(module).args(options).args(["--out-name", name, "--out-dir"]).arg(folder))
}

/// The folder in which trunk keeps its tools.
fn trunk_cache() -> PathBuf {
    let from_env = |variable| env::var_os(variable).map(PathBuf::from).filter(|path| path.is_absolute());
    let home = env::home_dir().unwrap_or_default();
    match env::consts::OS {
        "macos" => home.join("Library/Caches/dev.trunkrs.trunk"),
        "windows" => from_env("LOCALAPPDATA").unwrap_or_else(|| home.join("AppData/Local")).join("trunkrs/trunk/cache"),
        _ => from_env("XDG_CACHE_HOME").unwrap_or_else(|| home.join(".cache")).join("trunk"),
    }
}
