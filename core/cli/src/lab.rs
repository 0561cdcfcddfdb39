//! `--lab FOLDER`: a Raft that is written in Go for the labs of a course, as a program of `raftlab test`.
//!
//! The student's folder is only read. A copy of its packages is built in a cache, together with the adapter (the folder
//! `adapter` of this crate), and with an overlay that makes Go's runtime deterministic.

mod source;
mod folder;
mod parts;
mod copy;
mod toolchain;
mod cache;
pub mod stacks;

use std::ffi::OsString;
use std::path::{Path, PathBuf};

use raft_sim_scenario::{Action, Change, Scenario, Set};

use cache::BuildFolder;
use copy::{Extent, LabCopy};
use folder::LabFolder;
pub use parts::LabParts;
use toolchain::Toolchain;

/// A lab that is built.
pub struct Lab {
    /// The program, with the habits of the lab's tester as its arguments.
    command: Vec<OsString>,
    /// The parts that the student has written.
    pub parts: LabParts,
    /// The folders of its packages.
    pub folders: Vec<PathBuf>,
}

impl Lab {
    /// Builds the lab in or below a folder.
    pub fn build(given: &Path) -> Result<Lab, String> {
        toolchain::check_system(std::env::consts::OS)?;
        let folder = LabFolder::find(given)?;
        let go = Toolchain::find()?;
        let cache = BuildFolder::lock(&folder.root.join(&folder.raft))?;
        let overlay = go.overlay(&cache)?;
        let build = |extent| -> Result<_, String> {
            let copy = LabCopy::of(&folder, extent, &go)?;
            let module = cache.fill("module", &copy.files)?;
            let program = cache.program(&(&copy.files, &overlay));
            Ok(go.build(&module, &overlay, &program)?.map(|()| (program, copy.folders)))
        };
        let (program, folders) = match build(Extent::WithoutTester)? {
            Ok(built) => built,
            // The student's code can use a name from a file of the tester.
            Err(errors) if errors.contains("undefined") => build(Extent::Whole)?.map_err(|of_whole| {
                let is_of_compiler = of_whole.starts_with('#');
                compile_error(&folder, if is_of_compiler { &of_whole } else { &errors })
            })?,
            Err(errors) => return Err(compile_error(&folder, &errors)),
        };
        let (tester, own): (Vec<_>, Vec<_>) =
            folder.package(&folder.raft)?.into_iter().partition(|file| file.is_of_tester());
        let has = |code| tester.iter().any(|file| file.code.contains(code));
        let asks = has(".CondInstallSnapshot(");
        let habits =
            [("ask-before-install", asks || tester.is_empty()), ("ignore-old-entries", asks && !has("ingestSnap"))];
        let habits = habits.into_iter().filter(|(_, holds)| *holds).map(|(habit, _)| habit.into());
        let command = std::iter::once(program.into()).chain(habits).collect();
        Ok(Lab { command, parts: LabParts::of(&own), folders })
    }

    /// Returns the command line of a server in a scenario.
    pub fn command(&self, scenario: &Scenario) -> Vec<OsString> {
        let sets = |set: &Set| matches!(set.change, Change::SnapshotEvery(1..));
        let takes =
            |action: &Action| matches!(action, Action::Snapshot(_)) || matches!(action, Action::Set(set) if sets(set));
        let has_snapshots =
            scenario.settings.iter().any(sets) || scenario.steps.iter().flat_map(|step| &step.actions).any(takes);
        self.command.iter().cloned().chain(has_snapshots.then(|| "snapshots".into())).collect()
    }
}

/// Returns the errors of the compiler, with the paths of the student's files.
fn compile_error(folder: &LabFolder, errors: &str) -> String {
    let lines = errors.lines().filter(|line| !line.starts_with('#')).map(|line| match line.split_once(':') {
        Some((file, rest)) if folder.root.join(file).is_file() => {
            format!("\n{}:{rest}", folder.root.join(file).display())
        }
        _ => format!("\n{line}"),
    });
    format!("the lab does not compile:{}", lines.collect::<String>())
}
