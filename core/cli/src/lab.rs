//! `--lab FOLDER`: a Raft that is written in Go for the labs of a course, as a program of `raftlab test`.
//!
//! The student's folder is only read. A copy of its packages is built in a cache, together with the adapter (the folder
//! `adapter` of this crate), and with an overlay that makes Go's runtime deterministic.

mod source;
mod hooks;
mod manifest;
mod folder;
mod parts;
mod unsent_fields;
mod copy;
mod toolchain;
mod cache;
pub mod stacks;

use std::collections::BTreeMap;
use std::ffi::OsString;
#[cfg(unix)]
use std::os::unix::fs::symlink as symlink_dir;
#[cfg(windows)]
use std::os::windows::fs::symlink_dir;
use std::path::{Path, PathBuf};

use cache::BuildFolder;
use copy::{Extent, LabCopy};
use folder::LabFolder;
pub use parts::{LabPart, LabParts};
use toolchain::Toolchain;
pub use unsent_fields::UnsentField;

use crate::output::note;

/// A lab that is built.
pub struct Lab {
    /// The program, with the habits of the lab's tester as its arguments.
    pub command: Vec<OsString>,
    /// The parts that the student has written.
    pub parts: LabParts,
    /// The folders of its packages.
    pub folders: Vec<PathBuf>,
    /// The fields of its messages that gob leaves out.
    pub unsent_fields: Vec<UnsentField>,
    /// The file and line of each method of the Raft, by its name.
    methods: BTreeMap<String, String>,
}

impl Lab {
    /// Builds the lab in or below a folder.
    pub fn build(given: &Path) -> Result<Lab, String> {
        toolchain::check_system(std::env::consts::OS)?;
        let folder = LabFolder::find(given)?;
        let go = Toolchain::find()?;
        let cache = BuildFolder::lock(&folder.root.join(&folder.raft))?;
        let overlay = go.overlay(&cache)?;
        overlay.warning.iter().for_each(note);
        let build = |extent| -> Result<_, String> {
            let copy = LabCopy::of(&folder, extent, &go)?;
            let module = cache.fill("module", &copy.files)?;
            if let Some(vendor) = &copy.vendor {
                symlink_dir(vendor, module.join("vendor")).map_err(|error| format!("{}: {error}", module.display()))?;
            }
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
        let mut methods = BTreeMap::new();
        for file in &own {
            let place =
                |(name, line): (&str, usize)| (name.to_owned(), format!("{}/{}:{line}", folder.raft, file.name));
            methods.extend(file.methods().map(place));
        }
        let unsent_fields = unsent_fields::find(&folder.raft, &own);
        Ok(Lab { command, parts: LabParts::of(&own), folders, unsent_fields, methods })
    }

    /// Returns the first line of a method of the Raft, such as `raft/raft.go:80 in Start`.
    pub fn place_of(&self, method: &str) -> Option<String> {
        Some(format!("{} in {method}", self.methods.get(method)?))
    }
}

/// Returns the errors of the compiler, with the paths of the student's files. The copy has other columns.
fn compile_error(folder: &LabFolder, errors: &str) -> String {
    let lines = errors.lines().filter(|line| !line.starts_with('#')).map(|line| {
        match line.splitn(4, ':').collect::<Vec<_>>()[..] {
            [file, number, column, text] if folder.root.join(file).is_file() && column.parse::<u32>().is_ok() => {
                format!("\n{}:{number}:{text}", folder.root.join(file).display())
            }
            _ => format!("\n{line}"),
        }
    });
    format!("the lab does not compile:{}", lines.collect::<String>())
}
