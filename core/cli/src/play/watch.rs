//! Finds the files of a program, and polls them for changes.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use std::{fs, thread};

/// The time for which the page waits for a change.
const MAX_WAIT: Duration = Duration::from_secs(20);

const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// The most entries of a folder that are watched, with those below it.
const MAX_FILES: usize = 500;

/// The extensions of files that programs, compilers and editors write. A program's log file must not cause a restart.
const OUTPUT_EXTENSIONS: [&str; 11] = ["bak", "csv", "err", "exe", "json", "jsonl", "lock", "log", "out", "tmp", "txt"];

/// The files of a program: those in its command line, and the source files in their folders.
pub struct Files {
    named: Vec<PathBuf>,
    folders: Vec<PathBuf>,
}

impl Files {
    /// Finds the files of a command that runs in the folder `working_dir`.
    pub fn of(command: &[OsString], working_dir: &Path) -> Files {
        // Windows starts `my-raft.exe` for the word `my-raft`.
        let program = command.first().map(|word| working_dir.join(word).with_added_extension("exe"));
        let paths = command.iter().map(|word| working_dir.join(word)).chain(program).filter(|path| path.exists());
        let (named, mut folders): (Vec<PathBuf>, Vec<PathBuf>) = paths.partition(|path| path.is_file());

        folders.extend(named.iter().filter(|file| is_source(file)).filter_map(|file| Some(file.parent()?.to_owned())));
        if named.is_empty() {
            // For example `cargo run`.
            folders.push(working_dir.to_owned());
        }
        Files { named, folders }
    }

    /// Takes the source files of these folders.
    pub fn in_folders(folders: Vec<PathBuf>) -> Files {
        Files { named: Vec::new(), folders }
    }

    /// Returns the fingerprint as soon as it differs from `known`, or after [`MAX_WAIT`].
    pub fn wait_for_change(&self, known: &str) -> String {
        let started = Instant::now();
        loop {
            let current = self.fingerprint();
            if current != known || started.elapsed() > MAX_WAIT {
                return current;
            }
            thread::sleep(POLL_INTERVAL);
        }
    }

    /// Returns a hash of the paths, modification times and sizes of the files.
    pub fn fingerprint(&self) -> String {
        let files = self.named.iter().cloned().chain(self.folders.iter().flat_map(|folder| sources(folder)));
        let mut versions = BTreeMap::new();
        for file in files {
            if let Ok(metadata) = fs::metadata(&file) {
                versions.insert(file, (metadata.modified().ok(), metadata.len()));
            }
        }

        let mut hasher = DefaultHasher::new();
        versions.hash(&mut hasher);
        format!("{:x}", hasher.finish())
    }
}

/// Returns the source files in a folder and below its `src`. Other folders in it can be caches or other projects.
fn sources(root: &Path) -> Vec<PathBuf> {
    let mut files = Vec::new();
    let mut folders = vec![root.to_owned()];
    let mut entries_left = MAX_FILES;
    while let Some(folder) = folders.pop() {
        let Ok(entries) = fs::read_dir(folder) else { continue };
        for entry in entries.flatten().take(entries_left) {
            entries_left -= 1;
            let path = entry.path();
            if path.is_dir() {
                if path.starts_with(root.join("src")) {
                    folders.push(path);
                }
            } else if is_source(&path) {
                files.push(path);
            }
        }
    }
    files
}

fn is_source(file: &Path) -> bool {
    let name = file.file_name().unwrap_or_default().to_string_lossy();
    let is_of_editor = name.starts_with(['.', '#']) || name.ends_with('~');
    !is_of_editor && name.rsplit_once('.').is_some_and(|(_, extension)| !OUTPUT_EXTENSIONS.contains(&extension))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_file_of_the_program_is_a_change() {
        let here = std::env::temp_dir().join(format!("raftlab watch {}", std::process::id()));
        let cases = [
            ("python3 raft.py", "raft.py", true),
            ("python3 raft.py", "protocol.py", true),
            ("python3 raft.py", "debug.log", false),
            ("python3 raft.py", ".raft.py.swp", false),
            ("python3 raft.py", "__pycache__/protocol.pyc", false),
            ("go run .", "raft.go", true),
            ("./my-raft", "my-raft", true),
            ("./my-raft", "raft.go", false),
            ("target/release/my-raft", "target/release/my-raft.exe", true),
            ("target/release/my-raft", "target/release/my-raft.d", false),
            ("cargo run", "src/raft/log.rs", true),
            ("cargo run", "target/my-raft.d", false),
        ];
        for (command, name, counts) in cases {
            let file = here.join(name);
            fs::create_dir_all(file.parent().expect("a folder")).expect("a temporary folder");
            fs::write(&file, "old").expect("a temporary file");
            let files = Files::of(&command.split(' ').map(OsString::from).collect::<Vec<_>>(), &here);
            let before = files.fingerprint();
            fs::write(&file, "changed").expect("a temporary file");
            assert_eq!(files.fingerprint() != before, counts, "{command}: {name}");
        }
        fs::remove_dir_all(here).expect("the folder of this test");
    }
}
