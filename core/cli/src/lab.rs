//! `--lab FOLDER`: a Raft that is written in Go for the labs of a course, as a program of `raftlab test`.
//!
//! The student's folder is only read. A copy of its packages is built in a cache, together with the adapter (the folder
//! `adapter` of this crate), and with an overlay that makes Go's runtime deterministic.
//!
//! The *tester* is the course's own test harness. The *adapter* takes its place, and speaks the test protocol.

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
use source::GoFile;
use toolchain::{Overlay, Toolchain};
pub use unsent_fields::UnsentField;

use crate::output::note;

/// A lab that is built.
pub struct Lab {
    /// The program, with arguments that make the adapter behave like the lab's tester.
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
        if let Some(warning) = &overlay.warning {
            note(warning);
        }

        let builder = Builder { folder: &folder, go, cache, overlay };
        let Built { program, folders } = builder.build()?;

        let (tester_files, student_files): (Vec<_>, Vec<_>) =
            folder.package(&folder.raft)?.into_iter().partition(GoFile::is_of_tester);
        let mut command = vec![program.into()];
        command.extend(tester_arguments(&tester_files));

        Ok(Lab {
            command,
            parts: LabParts::of(&student_files),
            folders,
            unsent_fields: unsent_fields::find(&folder.raft, &student_files),
            methods: method_locations(&folder.raft, &student_files),
        })
    }

    /// Returns the first line of a method of the Raft, such as `raft/raft.go:80 in Start`.
    pub fn location_of(&self, method: &str) -> Option<String> {
        Some(format!("{} in {method}", self.methods.get(method)?))
    }
}

struct Builder<'a> {
    folder: &'a LabFolder,
    go: Toolchain,
    cache: BuildFolder,
    overlay: Overlay,
}

struct Built {
    program: PathBuf,
    /// The student's folders that were copied.
    folders: Vec<PathBuf>,
}

impl Builder<'_> {
    fn build(&self) -> Result<Built, String> {
        let mut errors = match self.compile(Extent::WithoutTester)? {
            Ok(built) => return Ok(built),
            Err(errors) => errors,
        };

        // The student's code can use a name from a file of the tester.
        if errors.contains("undefined") {
            match self.compile(Extent::Whole)? {
                Ok(built) => return Ok(built),
                // The compiler's errors begin with `# package`. Others, such as a failed download, say less.
                Err(new_errors) if new_errors.starts_with('#') => errors = new_errors,
                Err(_) => {}
            }
        }
        Err(compile_error(self.folder, &errors))
    }

    /// Copies the lab and compiles the copy. The inner error is the output of `go build`.
    fn compile(&self, extent: Extent) -> Result<Result<Built, String>, String> {
        let copy = LabCopy::of(self.folder, extent, &self.go)?;
        let module = self.cache.fill("module", &copy.files)?;
        if let Some(vendor) = &copy.vendor {
            symlink_dir(vendor, module.join("vendor")).map_err(|error| format!("{}: {error}", module.display()))?;
        }

        let program = self.cache.program(&(&copy.files, &self.overlay));
        let result = self.go.build(&module, &self.overlay, &program)?;
        Ok(result.map(|()| Built { program, folders: copy.folders }))
    }
}

/// Returns the arguments with which the adapter installs snapshots as this version of the tester does. They are read
/// in `adapter/host/start.go`.
fn tester_arguments(tester_files: &[GoFile]) -> Vec<OsString> {
    let has = |code| tester_files.iter().any(|file| file.code.contains(code));
    let asks_before_install = has(".CondInstallSnapshot(");

    let mut arguments = Vec::new();
    if asks_before_install || tester_files.is_empty() {
        arguments.push("ask-before-install".into());
    }
    // A tester with `CondInstallSnapshot` but without `ingestSnap` ignores entries that arrive after their snapshot.
    if asks_before_install && !has("ingestSnap") {
        arguments.push("ignore-old-entries".into());
    }
    arguments
}

fn method_locations(package: &str, files: &[GoFile]) -> BTreeMap<String, String> {
    let mut locations = BTreeMap::new();
    for file in files {
        for (name, line) in file.methods() {
            locations.insert(name.to_owned(), format!("{package}/{}:{line}", file.name));
        }
    }
    locations
}

/// Returns the errors of the compiler with the paths of the student's files, and without columns, which differ in the
/// copy.
fn compile_error(folder: &LabFolder, errors: &str) -> String {
    let mut message = String::from("the lab does not compile:");
    for line in errors.lines().filter(|line| !line.starts_with('#')) {
        // For example, `raft/raft.go:80:2: undefined: term`.
        message += &match line.splitn(4, ':').collect::<Vec<_>>()[..] {
            [file, number, column, text] if folder.root.join(file).is_file() && column.parse::<u32>().is_ok() => {
                format!("\n{}:{number}:{text}", folder.root.join(file).display())
            }
            _ => format!("\n{line}"),
        };
    }
    message
}
