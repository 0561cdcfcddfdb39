//! The module that Go builds: the lab's packages with small edits, and the adapter. Each line keeps its number.
//!
//! The module is named `lab`, so the imports among its packages are rewritten. The student's files are also
//! *instrumented*: they use the adapter's `sync`, and call the adapter in loops and before some statements.
//!
//! A package belongs to the student, unless it is one of the course's libraries (`labrpc`, `labgob`) or its *tester*.
//! The tester is the test harness, and declares the Persister, which is the lab's disk.

use std::collections::BTreeMap;
use std::ops::Range;
use std::path::PathBuf;

use super::folder::LabFolder;
use super::hooks::hooks;
use super::source::GoFile;
use super::toolchain::{OLDEST, Toolchain, minor_version};

/// The minor version of the language for older labs. Up to 1.21, the versions only add features.
const MIN_LANGUAGE: u32 = 21;

/// A byte range of a file, and the text that replaces it. An empty range inserts.
type Edit = (Range<usize>, String);

/// Returns the path and the text of a file of the adapter.
macro_rules! adapter {
    ($path:literal) => {
        ($path, include_str!(concat!("../../adapter/", $path)))
    };
}

/// The files of the adapter that each lab gets.
const ADAPTER: [(&str, &str); 16] = [
    adapter!("host/clock.go"),
    adapter!("host/disk.go"),
    adapter!("host/fields.go"),
    adapter!("host/log.go"),
    adapter!("host/proposals.go"),
    adapter!("host/rpc.go"),
    adapter!("host/scheduling.go"),
    adapter!("host/server.go"),
    adapter!("host/service.go"),
    adapter!("host/sources.go"),
    adapter!("host/start.go"),
    adapter!("host/state.go"),
    adapter!("host/summary.go"),
    adapter!("host/waits.go"),
    adapter!("host/wire.go"),
    adapter!("sync/sync.go"),
];

/// The files of the lab that are built.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Extent {
    /// Of the tester, only the Persister. The rest needs a module from the network, and slows each start.
    WithoutTester,
    /// All files of the packages that the Raft imports.
    Whole,
}

/// The copy of a lab.
#[derive(Default)]
pub struct LabCopy {
    /// The text of each path.
    pub files: BTreeMap<String, String>,
    /// The student's folders that it comes from.
    pub folders: Vec<PathBuf>,
    /// The student's folder `vendor`, if the copy imports from it.
    pub vendor: Option<PathBuf>,
    /// The stack of packages that are still to be copied.
    pending: Vec<String>,
    /// The number of instrumented loops, which is the ID of the next one.
    loops: usize,
    /// True if an import is neither in the lab nor in the standard library.
    needs_modules: bool,
}

impl LabCopy {
    /// Copies the Raft and all packages of the lab that it imports.
    pub fn of(lab: &LabFolder, extent: Extent, go: &Toolchain) -> Result<LabCopy, String> {
        let mut copy = LabCopy { pending: vec![lab.raft.clone()], ..LabCopy::default() };
        if lab.root.join("labgob").is_dir() {
            copy.pending.insert(0, "labgob".into());
        } else {
            copy.add("labgob/labgob.go".into(), adapter!("added/labgob.go").1);
        }

        while let Some(package) = copy.pending.pop() {
            if !copy.folders.contains(&lab.root.join(&package)) {
                copy.folders.push(lab.root.join(&package));
                copy.add_package(lab, &package, extent, go)?;
            }
        }

        for file in ADAPTER {
            copy.add_adapter(file);
        }
        let (path, main) = adapter!("main.go");
        copy.add_adapter((path, &main.replace("\"lab/raft\"", &format!("\"lab/{}\"", lab.raft))));
        copy.add_manifest(lab, go);
        Ok(copy)
    }

    fn add_package(&mut self, lab: &LabFolder, package: &str, extent: Extent, go: &Toolchain) -> Result<(), String> {
        let mut files = lab.package(package)?;
        let name = files.first().map_or("", GoFile::package).to_owned();
        // The tester is either a package of its own, or some files in the Raft's package.
        let is_tester = package != lab.raft && files.iter().any(GoFile::has_persister);
        let is_of_student = !is_tester && !["labrpc", "labgob"].contains(&package);
        if extent == Extent::WithoutTester {
            files.retain(|file| if is_tester { file.has_persister() } else { !file.is_of_tester() });
        }

        for file in &files {
            let mut edits = self.follow_imports(file, package, lab, go);
            // The adapter itself calls the Persister, and must not be delayed there.
            if is_of_student && !file.has_persister() {
                edits.extend(self.instrument(file));
            }
            // `Call` becomes `replacedCall`, which frees the name for `added/call.go`.
            if package == "labrpc"
                && let Some(offset) = file.function(Some("ClientEnd"), "Call")
            {
                edits.push((offset..offset, "replaced".into()));
            }
            self.files.insert(format!("{package}/{}", file.name), edited(&file.text, edits));
        }

        // One more file declares the new `Call`, the inserted hooks, or substitutes for the tester's `Annotate`
        // functions.
        let (_, added) = match package {
            "labrpc" => adapter!("added/call.go"),
            _ if is_of_student => adapter!("added/hooks.go"),
            _ if is_tester && extent == Extent::WithoutTester => adapter!("added/annotations.go"),
            _ => return Ok(()),
        };
        self.add(format!("{package}/raftlab_added.go"), &added.replace("package lab", &format!("package {name}")));
        Ok(())
    }

    /// Notes what the imports of a file need, and returns the edits that point them at the copied packages.
    fn follow_imports(&mut self, file: &GoFile, package: &str, lab: &LabFolder, go: &Toolchain) -> Vec<Edit> {
        let mut edits = Vec::new();
        for range in file.imports() {
            match &file.text[range.clone()] {
                "crypto/rand" => self.add_adapter(adapter!("host/crypto.go")),
                import if go.has_package(import) => {}
                import => match lab.resolve(package, import) {
                    Some(other) => {
                        edits.push((range, format!("lab/{other}")));
                        self.pending.push(other);
                    }
                    None => self.needs_modules = true,
                },
            }
        }
        edits
    }

    fn instrument(&mut self, file: &GoFile) -> Vec<Edit> {
        let sync_imports = file.imports().into_iter().filter(|range| &file.text[range.clone()] == "sync");
        let mut edits: Vec<Edit> = sync_imports.map(|range| (range, "lab/raftlab/sync".into())).collect();

        // `raftlabLoop` lets simulated time pass in a loop that never blocks.
        for body in file.open_loops() {
            edits.push((body..body, format!("raftlabLoop({});", self.loops)));
            self.loops += 1;
        }
        edits.extend(hooks(file).into_iter().map(|(offset, call)| (offset..offset, call)));
        edits
    }

    fn add_adapter(&mut self, (path, text): (&str, &str)) {
        self.add(format!("raftlab/{path}"), text);
    }

    /// Adds a file of the adapter. Its build tag lets it use a newer Go than the lab's `go.mod` declares.
    fn add(&mut self, path: String, text: &str) {
        self.files.insert(path, format!("//go:build go1.{OLDEST}\n\n{text}"));
    }

    /// Adds `go.mod`. It keeps the lab's version of the language, which decides the scope of a loop variable.
    fn add_manifest(&mut self, lab: &LabFolder, go: &Toolchain) {
        let declared = lab.manifest.directive("go").and_then(minor_version);
        let language = declared.unwrap_or(MIN_LANGUAGE).clamp(MIN_LANGUAGE, go.minor);
        let mut manifest = format!("module lab\ngo 1.{language}\n");

        if self.needs_modules {
            manifest += &lab.manifest.dependencies();
            self.files.insert("go.sum".into(), lab.manifest.checksums.clone());
            self.vendor = lab.manifest.vendor();
        }
        self.files.insert("go.mod".into(), manifest);
    }
}

/// Applies edits from the last to the first, so that the ranges stay valid.
fn edited(text: &str, mut edits: Vec<Edit>) -> String {
    edits.sort_by_key(|(range, _)| range.start);
    let mut text = text.to_owned();
    for (range, new) in edits.into_iter().rev() {
        text.replace_range(range, &new);
    }
    text
}
