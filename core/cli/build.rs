//! Puts the page into the program, for `raftlab open` and `raftlab play`. The first source that applies is used:
//!
//! 1. The file that `RAFTLAB_PAGE` names. If the variable is `none` or empty, the program has no page.
//! 2. The built page in the package of `cargo xtask packages`.
//! 3. In a release build, the sources of the repository, which this script compiles with cargo.
//!
//! A program without a page gets the reason in `RAFTLAB_NO_PAGE`: see `src/page/missing.rs`.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

/// The page in the package, below the folder of this file.
const PACKED: &str = "page/raft-playground.html";

const PAGE_TARGET: &str = "wasm32-unknown-unknown";

/// The sources of the page, below the root of the repository. `core` is listed by [`watch_sources`].
const SOURCES: [&str; 6] = ["web", "www", "xtask", "docs/model.md", "Cargo.toml", "Cargo.lock"];

/// Settings of the build that runs this script, which are wrong for the page.
const UNINHERITED_VARIABLES: [&str; 5] =
    ["CARGO_ENCODED_RUSTFLAGS", "RUSTFLAGS", "CARGO_BUILD_TARGET", "CARGO_MAKEFLAGS", "RUSTC_WORKSPACE_WRAPPER"];

fn main() {
    let out_dir = env_path("OUT_DIR");
    let (page, reason) = match source(&out_dir) {
        Ok(file) => {
            let page = fs::read(&file).unwrap_or_else(|error| {
                panic!(
                    "{}: {error}; RAFTLAB_PAGE needs the whole path of raft-playground.html, or `none`",
                    file.display()
                )
            });
            (page, "")
        }
        Err(reason) => (Vec::new(), reason),
    };

    println!("cargo::rustc-env=RAFTLAB_NO_PAGE={reason}");
    fs::write(out_dir.join("page.html"), page).expect("cargo creates OUT_DIR");
}

/// Returns the file with the page, or the reason why there is none.
/// `src/page/missing.rs` matches on the text of the reason.
fn source(out_dir: &Path) -> Result<PathBuf, &'static str> {
    println!("cargo::rerun-if-env-changed=RAFTLAB_PAGE");
    if let Some(named) = env::var_os("RAFTLAB_PAGE") {
        // Older versions of PowerShell cannot set an empty variable.
        if named == "none" || named.is_empty() {
            return Err("unwanted");
        }
        let file = PathBuf::from(named);
        watch(&file);
        return Ok(file);
    }

    let package = env_path("CARGO_MANIFEST_DIR");
    let root = package.join("../..");
    let is_in_repository = root.join("web/worker/Cargo.toml").is_file();
    if !is_in_repository {
        let file = package.join(PACKED);
        if !file.is_file() {
            return Err("package");
        }
        watch(&file);
        return Ok(file);
    }

    if env::var("PROFILE").as_deref() != Ok("release") {
        return Err("debug");
    }
    // Cargo runs this script again while a watched folder is missing.
    let libdir = target_libdir();
    watch(&libdir);
    if !libdir.is_dir() {
        println!(
            "cargo::warning=raftlab gets no page, because the target {PAGE_TARGET} is missing: see `raftlab open`"
        );
        return Err("target");
    }

    watch_sources(&root);
    Ok(build(&root, out_dir))
}

/// Builds the page as one file in a folder, and returns its path.
fn build(root: &Path, out_dir: &Path) -> PathBuf {
    let file = out_dir.join("built.html");
    let target_dir = out_dir.join("target");

    let mut cargo = Command::new(env_path("CARGO"));
    cargo.current_dir(root).args(["run", "--quiet", "--locked", "--package", "xtask", "--", "single-file"]).arg(&file);
    // The cargo that runs this script has locked its own folders.
    cargo.env("CARGO_TARGET_DIR", &target_dir).env("CARGO_BUILD_BUILD_DIR", &target_dir);
    for variable in UNINHERITED_VARIABLES {
        cargo.env_remove(variable);
    }

    // Cargo reads the standard output of this script as instructions.
    let is_built = cargo.stdout(std::io::stderr()).status().is_ok_and(|status| status.success());
    assert!(is_built, "the page did not build, see above; with RAFTLAB_PAGE=none, raftlab builds without it");
    file
}

/// Returns the folder of the standard library for the page. It exists only if the target is installed.
fn target_libdir() -> PathBuf {
    let printed = Command::new(env_path("RUSTC")).args(["--print", "target-libdir", "--target", PAGE_TARGET]).output();
    String::from_utf8_lossy(&printed.expect("cargo names a compiler that runs").stdout).trim().into()
}

fn watch_sources(root: &Path) {
    let crates = fs::read_dir(root.join("core")).into_iter().flatten().flatten().map(|entry| entry.path());
    for path in crates.filter(|path| !path.ends_with("cli")).chain(SOURCES.map(|name| root.join(name))) {
        watch(&path);
    }
    println!("cargo::rerun-if-env-changed=PLAYGROUND_URL");
}

/// Tells cargo to run this script again after a change of a file or folder.
fn watch(path: &Path) {
    println!("cargo::rerun-if-changed={}", path.display());
}

fn env_path(variable: &str) -> PathBuf {
    env::var_os(variable).unwrap_or_else(|| panic!("cargo sets {variable}")).into()
}
