//! The parts that the page loads on demand: the simulator of the workers, and the editor and the interpreter for a
//! reader's program. Trunk calls [`hook`] before each build.
//!
//! Trunk could build a worker by itself, but with a command of its own. Cargo would then choose other features for the
//! same crates, and compile the simulator twice.

use std::env;
use std::path::{Path, PathBuf};

use crate::run::{Outcome, cargo, in_parallel, root, run, target_dir};
use crate::tools::PAGE_TARGET;
use crate::{bindgen, dist, files, node, one_file, styles, tools, translations};

/// The folder of the workers' module in the page, and the name of its files.
const SIMULATOR: &str = "simulator";

/// The folder of the editor and the interpreter in the page.
const EDITOR: &str = "program/dist";

/// A kind of build of the page.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Build {
    /// `trunk serve`: no optimisation.
    Draft,
    /// `cargo xtask single-file`, also for a `raftlab` from the source: a little optimisation.
    Installed,
    /// `cargo xtask dist`: the workers are compiled for speed, and the page by another command for its size.
    Release,
}

impl Build {
    /// The profile of cargo for the workers.
    fn profile(self) -> &'static str {
        match self {
            Build::Draft => "dev",
            Build::Installed => "wasm-installed",
            Build::Release => "wasm-worker",
        }
    }

    /// The folder of the compiled modules.
    pub fn folder(self) -> PathBuf {
        let name = if self == Build::Draft { "debug" } else { self.profile() };
        target_dir().join(PAGE_TARGET).join(name)
    }
}

/// Adds the parts to the page that trunk builds.
pub fn hook() -> Outcome {
    let page = PathBuf::from(env::var_os("TRUNK_STAGING_DIR").ok_or("this is a step of `trunk build`")?);
    let is_release = env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "release");
    let build = if is_release { Build::Release } else { Build::Draft };

    in_parallel(|| write_editor_if_possible(&page), || write_simulator(build, &prepare(build)?, &page))?;
    // Trunk replaces its whole folder with each build.
    one_file::add_to(&page)
}

/// The page is useful without its editor, so a failure to bundle the editor does not stop the build.
fn write_editor_if_possible(page: &Path) -> Outcome {
    if !node::has_npm() {
        return write_missing_node(page);
    }
    if let Err(error) = write_editor(page) {
        eprintln!("The Code tab will not load: {error}");
    }
    Ok(())
}

/// Writes the stylesheets and the language tables, compiles the workers, and meanwhile installs wasm-bindgen. Returns
/// the path of this tool.
pub fn prepare(build: Build) -> Outcome<PathBuf> {
    styles::write(&root().join(styles::FOR_TRUNK))?;
    translations::write_tables(&root().join(translations::FOR_TRUNK))?;
    tools::targets()?;
    in_parallel(bindgen::provide, || compile(build)).map(|(tool, ())| tool)
}

/// Compiles the workers. Except for a release, the same command compiles the page, so both share all crates.
pub fn compile(build: Build) -> Outcome {
    let mut cargo = cargo();
    cargo.args(["build", "--target", PAGE_TARGET, "--profile", build.profile(), "--package", "raft-worker"]);
    match build {
        Build::Draft | Build::Installed => cargo.args(["--package", "raft-web"]),
        Build::Release => cargo.arg("--quiet").env("CARGO_ENCODED_RUSTFLAGS", dist::encoded(&dist::path_flags())),
    };
    run(&mut cargo)
}

/// Writes the module of the workers and its script into a page. [`compile`] must have run for the same build.
pub fn write_simulator(build: Build, bindgen: &Path, page: &Path) -> Outcome {
    let module = build.folder().join("raft_worker.wasm");
    let bindings = build.folder().join(SIMULATOR);

    // Most changes concern only the page, and leave the bindings valid. wasm-bindgen writes their script last.
    let is_outdated = files::modified(&bindings.join(format!("{SIMULATOR}.js"))) <= files::modified(&module);
    if is_outdated {
        bindgen::write(bindgen, &module, SIMULATOR, &bindings)?;
    }
    files::copy(&bindings, &page.join(SIMULATOR))
}

/// Bundles the editor and the interpreter from their npm packages into a page.
pub fn write_editor(page: &Path) -> Outcome {
    // Trunk and the build script of `raftlab` watch the folder `web`, so the packages are installed outside it.
    let installed = target_dir().join("tools/editor");
    for name in ["package.json", "package-lock.json"] {
        files::copy(&root().join("web/program").join(name), &installed.join(name))?;
    }
    run(node::script(&installed)?.arg("xtask/program.mjs").arg(installed).arg(page.join(EDITOR)))
}

/// Writes scripts in the editor's place that tell the Code tab how to install Node.js.
fn write_missing_node(page: &Path) -> Outcome {
    let install = node::install_command().unwrap_or_default();
    println!("The Code tab needs Node.js with npm. All other parts of the page work without it.");
    // `www/program/program.js` recognises the error by its name, and takes its message as the command to type.
    let script = format!("throw Object.assign(new Error({install:?}), {{ name: \"NodeMissing\" }});\n");
    ["editor.js", "files.js"].iter().try_for_each(|name| files::write(&page.join(EDITOR).join(name), &script))
}
