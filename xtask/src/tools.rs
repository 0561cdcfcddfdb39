//! The tools that build and test the project, with their versions.
//!
//! A tool in `target/tools` or on the search path is used if it has the right version. Otherwise a prebuilt one goes
//! into `target/tools`: from conda-forge with micromamba, or from its makers. Without a verified download,
//! `cargo install` builds the tool in minutes. It never replaces another version that the user has installed.

use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::prebuilt::Archive;
use crate::run::{Outcome, cargo, cargo_home, command, find, output_of, run, target_dir, with_path};
use crate::{node, prebuilt};

/// A program from the crates registry.
struct Tool {
    program: &'static str,
    package: &'static str,
    version: &'static str,
    /// The arguments before `--version`.
    subcommand: &'static [&'static str],
    /// The options of `cargo install`.
    options: &'static [&'static str],
    /// True if a compiled one may go into cargo's folder, where the user's own commands find it.
    is_shared: bool,
    /// True if conda-forge has a build of it.
    on_conda: bool,
    /// Its makers' build for this machine, by version.
    archive: fn(&str) -> Option<Archive>,
}

/// Builds, watches and serves the page.
const TRUNK: Tool = Tool {
    program: "trunk",
    package: "trunk",
    version: "0.22.1",
    subcommand: &[],
    options: &["--no-default-features", "--features", "rustls"],
    is_shared: true,
    on_conda: true,
    archive: prebuilt::trunk,
};

/// Builds the hosted manual.
const MDBOOK: Tool = Tool {
    program: "mdbook",
    package: "mdbook",
    version: "0.5.4",
    subcommand: &[],
    // Its web server takes long to compile. Without it, this is not the mdBook that users expect.
    options: &["--no-default-features", "--features", "search"],
    is_shared: false,
    on_conda: true,
    // Its releases have no files with checksums.
    archive: |_| None,
};

/// Changes the code in many ways and reports the changes that no test detects.
const CARGO_MUTANTS: Tool = Tool {
    program: "cargo-mutants",
    package: "cargo-mutants",
    version: "27.1.0",
    subcommand: &["mutants"],
    options: &[],
    is_shared: true,
    on_conda: false,
    archive: |_| None,
};

/// Checks the licences and sources of dependencies.
const CARGO_DENY: Tool = Tool {
    program: "cargo-deny",
    package: "cargo-deny",
    version: "0.22.3",
    subcommand: &["deny"],
    options: &[],
    is_shared: true,
    on_conda: false,
    archive: |_| None,
};

/// Formats the views of the page.
const LEPTOSFMT: Tool = Tool {
    program: "leptosfmt",
    package: "leptosfmt",
    version: "0.1.33",
    subcommand: &[],
    options: &[],
    is_shared: true,
    on_conda: false,
    archive: |_| None,
};

/// The targets besides this machine.
const TARGETS: [&str; 2] = [PAGE_TARGET, BARE_TARGET];

/// The target of the page.
pub const PAGE_TARGET: &str = "wasm32-unknown-unknown";

/// A machine without an operating system: the core builds for it without `std`.
pub const BARE_TARGET: &str = "x86_64-unknown-none";

/// The advice for a tool that only conda-forge has.
pub const INSTALL_MICROMAMBA: &str = "install micromamba (https://mamba.readthedocs.io)";

/// Builds a tool without optimisation. A tool runs for seconds; an optimised build takes many minutes.
const QUICK_BUILD: [(&str, &str); 4] = [
    ("CARGO_PROFILE_RELEASE_LTO", "off"),
    ("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0"),
    ("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "16"),
    ("CARGO_PROFILE_RELEASE_DEBUG", "false"),
];

/// A trunk command. Installs trunk.
pub fn trunk() -> Outcome<Command> {
    targets()?;
    let mut path = vec![];
    path.extend(provide(&TRUNK)?);
    path.extend(node::search_path());

    let mut trunk = command(TRUNK.program);
    // The search path of the command decides which trunk runs.
    with_path(&mut trunk, &path).env("TRUNK_SKIP_VERSION_CHECK", "true");
    Ok(trunk)
}

/// The path of mdBook, or its name if it is on the search path. Installs mdBook.
pub fn mdbook() -> Outcome<PathBuf> {
    Ok(provide(&MDBOOK)?.unwrap_or_default().join(MDBOOK.program))
}

/// A cargo command that finds cargo-mutants. Installs cargo-mutants.
pub fn cargo_mutants() -> Outcome<Command> {
    with_tool(&CARGO_MUTANTS, cargo())
}

/// A cargo command that finds cargo-deny. Installs cargo-deny.
pub fn cargo_deny() -> Outcome<Command> {
    with_tool(&CARGO_DENY, cargo())
}

/// A leptosfmt command. Installs leptosfmt.
pub fn leptosfmt() -> Outcome<Command> {
    with_tool(&LEPTOSFMT, command(LEPTOSFMT.program))
}

fn with_tool(tool: &Tool, mut command: Command) -> Outcome<Command> {
    let path: Vec<PathBuf> = provide(tool)?.into_iter().collect();
    with_path(&mut command, &path);
    Ok(command)
}

/// Compiles one of the tools in the folder `xtask`, and returns the path of the program.
pub fn compile_own(package: &str) -> Outcome<PathBuf> {
    let profile = "page-tools";
    run(cargo().args(["build", "--quiet", "--package", package, "--profile", profile]))?;
    Ok(target_dir().join(profile).join(format!("{package}{}", env::consts::EXE_SUFFIX)))
}

/// Installs the missing targets of the compiler.
pub fn targets() -> Outcome {
    let missing: Vec<_> = TARGETS.into_iter().filter(|name| !has_target(name)).collect();
    if missing.is_empty() {
        return Ok(());
    }

    let names = missing.join(" ");
    run(command("rustup").args(["target", "add"]).args(missing))
        .map_err(|why| format!("{why}\nthe compiler lacks {names}: install rustup (https://rustup.rs)"))
}

/// Returns true if the compiler has the standard library of a target.
pub fn has_target(target: &str) -> bool {
    let rustc = env::var_os("RUSTC").unwrap_or_else(|| "rustc".into());
    output_of(command(rustc).args(["--print", "target-libdir", "--target", target]))
        .is_some_and(|dir| Path::new(dir.trim()).is_dir())
}

/// Installs rustfmt and clippy if they are missing.
pub fn components() -> Outcome {
    for (subcommand, component) in [("fmt", "rustfmt"), ("clippy", "clippy")] {
        if output_of(cargo().args([subcommand, "--version"])).is_none() {
            run(command("rustup").args(["component", "add", component]))?;
        }
    }
    Ok(())
}

/// Installs a tool if it is missing. Returns the folder to search first, or `None` if the search path has the tool.
fn provide(tool: &Tool) -> Outcome<Option<PathBuf>> {
    let folder = target_dir().join("tools").join(format!("{}-{}", tool.package, tool.version));
    let bin = folder.join("bin");
    if has_right_version(tool, &bin) {
        return Ok(Some(bin));
    }

    let on_path = find(tool.program);
    let version_on_path = on_path.as_ref().and_then(|path| version_of(tool, path));
    if version_on_path.as_deref() == Some(tool.version) {
        return Ok(None);
    }

    if install_prebuilt(tool, &folder) {
        return Ok(Some(bin));
    }

    if on_path.is_none() && tool.is_shared {
        cargo_install(tool.package, tool.version, tool.options, None)?;
        return Ok(Some(cargo_bin()));
    }

    if on_path.is_some() {
        let found = version_on_path.unwrap_or_else(|| "of unknown version".into());
        println!("{0} {found} stays. {0} {1} goes into target/tools.", tool.program, tool.version);
    }
    cargo_install(tool.package, tool.version, tool.options, Some(&folder))?;
    Ok(Some(bin))
}

/// Downloads a tool into `folder/bin`, from conda-forge or else from its makers. Returns false if neither works.
fn install_prebuilt(tool: &Tool, folder: &Path) -> bool {
    let bin = folder.join("bin");
    let package = format!("{}={}", tool.package, tool.version);
    if tool.on_conda && install_with_conda(&package, folder) && has_right_version(tool, &bin) {
        return true;
    }

    let Some(archive) = (tool.archive)(tool.version) else { return false };
    archive.install(tool.program, tool.version, &bin)
}

/// Installs a package of conda-forge into a folder of its own. Returns false if that is not possible.
pub fn install_with_conda(package: &str, folder: &Path) -> bool {
    let mut create = command("micromamba");
    create.args(["create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge", "--prefix"]);
    find("micromamba").is_some() && run(create.arg(folder).arg(package)).is_ok()
}

/// Compiles a program of the crates registry without optimisation, into `root` or the folder of cargo.
pub fn cargo_install(package: &str, version: &str, options: &[&str], root: Option<&Path>) -> Outcome {
    println!("Installing {package} {version}: a few minutes, once.");
    // Two tools can be installed at once, and each one removes its folder.
    let build_folder = target_dir().join("tools").join(format!("build-{package}"));
    let mut install = cargo();
    install
        .args(["install", "--locked", package, "--version", version])
        .args(options)
        .envs(QUICK_BUILD)
        // An interrupted installation continues from here.
        .env("CARGO_TARGET_DIR", &build_folder);
    if let Some(root) = root {
        install.arg("--root").arg(root);
    }

    run(&mut install)?;
    // This only saves space. A failure does not matter.
    let _ = fs::remove_dir_all(build_folder);
    Ok(())
}

/// The folder of `cargo install`.
fn cargo_bin() -> PathBuf {
    env::var_os("CARGO_INSTALL_ROOT").map_or_else(cargo_home, PathBuf::from).join("bin")
}

fn has_right_version(tool: &Tool, bin: &Path) -> bool {
    version_of(tool, &bin.join(tool.program)).as_deref() == Some(tool.version)
}

fn version_of(tool: &Tool, program: &Path) -> Option<String> {
    version(command(program).args(tool.subcommand).arg("--version"))
}

/// The version that a command prints.
pub fn version(command: &mut Command) -> Option<String> {
    output_of(command).and_then(|line| version_in(&line))
}

/// The version in a line such as `trunk 0.22.1` or `v26.15.1`.
fn version_in(line: &str) -> Option<String> {
    line.split_whitespace()
        .map(|word| word.trim_start_matches('v'))
        .find(|word| word.starts_with(|first: char| first.is_ascii_digit()))
        .map(str::to_owned)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::run::root;

    #[test]
    fn the_version_is_found_in_the_output_of_a_tool() {
        #[track_caller]
        fn check(line: &str, version: Option<&str>) {
            assert_eq!(version_in(line).as_deref(), version, "{line}");
        }
        check("trunk 0.22.1\n", Some("0.22.1"));
        check("wasm-bindgen 0.2.132 (abcdef012)", Some("0.2.132"));
        check("v26.15.1", Some("26.15.1"));
        check("", None);
        check("no version here", None);
    }

    #[test]
    fn the_manual_installs_our_version_of_trunk() {
        let read = |name| fs::read_to_string(root().join(name)).expect("the file is part of the repository");
        let readme = read("README.md");
        let help = read("docs/when-it-fails.md");

        let installation = help.lines().find(|line| line.starts_with("$ cargo install --locked trunk "));
        assert_eq!(installation.and_then(version_in).as_deref(), Some(TRUNK.version));
        assert!(readme.contains(&format!("trunk/releases/tag/v{})", TRUNK.version)));
    }

    #[test]
    fn the_toolchain_file_names_the_targets() {
        let file = root().join("rust-toolchain.toml");
        let toolchain = fs::read_to_string(file).expect("the file is part of the repository");
        for target in TARGETS {
            assert!(toolchain.contains(target), "{target}");
        }
    }
}
