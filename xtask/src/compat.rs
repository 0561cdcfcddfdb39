//! `cargo xtask compat`: tests the programs, scenarios and links of earlier releases with the libraries of today.
//!
//! The `raftlab` of the native tests plays the files. `core/cli/tests/stored` has samples of the other stored formats,
//! and belongs to the part `programs`.

mod programs;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};
use std::thread;

use serde_json::Value;

use crate::run::{Outcome, command, root, run, target_dir};
use crate::{files, native};

/// A released version.
struct Version {
    number: &'static str,
    commit: &'static str,
    /// The folder of its scenarios.
    scenarios: &'static str,
    /// The folders of its lessons, levels and trials.
    documents: &'static [&'static str],
    /// The libraries of its `kv_store`, if its user docs are a promise: the programs that they show keep working.
    documented: Option<programs::Libraries>,
}

const DOCUMENTS: &[&str] = &["www/course/lessons", "core/library/levels"];
const WITH_TRIALS: &[&str] = &["www/course/lessons", "core/library/levels", "core/library/trials"];

const VERSIONS: [Version; 16] = [
    Version {
        documents: WITH_TRIALS,
        documented: Some(programs::Libraries { base64: "0.23", postcard: "2" }),
        ..version("0.3.0", "d669cde7")
    },
    Version {
        documents: WITH_TRIALS,
        documented: Some(programs::Libraries { base64: "0.23", postcard: "2" }),
        ..version("0.2.0", "cf813919")
    },
    Version {
        documents: WITH_TRIALS,
        documented: Some(programs::Libraries { base64: "0.22", postcard: "1" }),
        ..version("0.1.13", "a23e09ff")
    },
    Version { documents: WITH_TRIALS, ..version("0.1.12", "e98d6a7e") },
    Version { documents: WITH_TRIALS, ..version("0.1.11", "13e3a7c3") },
    Version { documents: WITH_TRIALS, ..version("0.1.10", "3761196c") },
    Version { documents: WITH_TRIALS, ..version("0.1.9", "f5b9abb7") },
    Version { documents: WITH_TRIALS, ..version("0.1.8", "18beeaab") },
    Version { documents: WITH_TRIALS, ..version("0.1.7", "dd130d45") },
    Version { documents: WITH_TRIALS, ..version("0.1.6", "7bc8475c") },
    Version { documents: DOCUMENTS, ..version("0.1.5", "38223537") },
    Version { documents: DOCUMENTS, ..version("0.1.4", "871f2d4d") },
    Version { documents: DOCUMENTS, ..version("0.1.3", "9dc169ba") },
    version("0.1.2", "9cbdee12"),
    version("0.1.1", "a4963ab0"),
    Version { scenarios: "www/scenarios", ..version("0.1.0", "9e36d304") },
];

const fn version(number: &'static str, commit: &'static str) -> Version {
    Version { number, commit, scenarios: "core/library/scenarios", documents: &[], documented: None }
}

/// The list of the released files whose result a correction has changed.
const CORRECTED: &str = "tests/links/corrected.txt";

/// A kind of released file, which has a test of its own.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    /// A scenario, lesson, level or trial.
    Document,
    Link,
    Exercise,
}

impl Kind {
    /// The result that each file of this kind must keep, for the report.
    fn promise(self) -> &'static str {
        match self {
            Kind::Document => "scenarios, lessons, levels and trials meet their expectations",
            Kind::Link => "share links replay to their digests",
            Kind::Exercise => "exercises give the same verdicts",
        }
    }
}

/// Fails if a documented program no longer works, or if the files with another result are not those in [`CORRECTED`].
pub fn compat() -> Outcome {
    let workspace = target_dir().join("compat/workspace");
    unpack(&workspace)?;

    for Version { number, documented, .. } in VERSIONS {
        let Some(libraries) = documented else { continue };
        programs::test(&workspace.join(number), number, libraries).map_err(|error| {
            format!("{error}\na program of the docs of {number} does not work with today's libraries")
        })?;
        println!("{number}: the programs of its docs work");
    }

    let differences = find_differences(&workspace)?;
    judge(&differences, &corrections(&files::read(&root().join(CORRECTED))?))
}

/// Tests the files of all releases, and returns the error of each file that fails, by its path.
fn find_differences(workspace: &Path) -> Outcome<BTreeMap<String, String>> {
    let raftlab = native::raftlab()?;
    let mut differences = BTreeMap::new();
    let mut tested_contents = BTreeSet::new();

    for version in &VERSIONS {
        let release = Release { version, folder: workspace.join(version.number), raftlab: &raftlab };
        for kind in [Kind::Document, Kind::Link, Kind::Exercise] {
            let files = release.new_files(kind, &mut tested_contents)?;
            let failures = test_in_parallel(&files, |file| release.test(kind, file));
            println!("{}: {} of {} {}", version.number, files.len() - failures.len(), files.len(), kind.promise());
            differences.extend(failures);
        }
    }
    Ok(differences)
}

/// Returns each file of the list with its reason, which is the last comment above it.
fn corrections(list: &str) -> Vec<(&str, &str)> {
    let mut rows = vec![];
    let mut reason = "";
    for line in list.lines() {
        if let Some(comment) = line.strip_prefix('#') {
            reason = comment.trim();
        } else if let Some(file) = line.split_whitespace().next() {
            rows.push((file, reason));
        }
    }
    rows
}

/// Fails without the git history, which has the files of the releases.
pub fn require_history() -> Outcome {
    VERSIONS.iter().try_for_each(|version| require_commit(version.commit))
}

fn require_commit(commit: &str) -> Outcome {
    let object = format!("{commit}^{{commit}}");
    let error = match command("git").args(["cat-file", "-e", &object]).output() {
        Ok(output) if output.status.success() => return Ok(()),
        Ok(output) => String::from_utf8_lossy(&output.stderr).lines().next().unwrap_or_default().to_owned(),
        Err(error) => error.to_string(),
    };
    Err(format!("the git history has no commit {commit} here ({error}); `git fetch --unshallow` completes a clone"))
}

/// Fails for each difference without a row in `corrected`, and for each row without a difference.
fn judge(differences: &BTreeMap<String, String>, corrected: &[(&str, &str)]) -> Outcome {
    let mut errors = vec![];
    for (file, difference) in differences {
        match corrected.iter().find(|(name, _)| name == file) {
            Some((_, reason)) => println!("{file} has another result: {reason}"),
            None => errors.push(format!("{file}: {difference}")),
        }
    }

    let outdated = corrected.iter().filter(|(file, _)| !differences.contains_key(*file));
    errors.extend(outdated.map(|(file, _)| format!("{file}: has the same result: delete its row in {CORRECTED}")));

    if errors.is_empty() {
        return Ok(());
    }
    Err(format!("{} files have another result:\n{}", errors.len(), errors.join("\n")))
}

/// Returns the files whose test fails, each with its error.
fn test_in_parallel(files: &[String], test: impl Fn(&str) -> Outcome + Sync) -> Vec<(String, String)> {
    let test_batch = |batch: &[String]| {
        let mut failures = vec![];
        for file in batch {
            if let Err(error) = test(file) {
                failures.push((file.clone(), error));
            }
        }
        failures
    };

    let cpus = thread::available_parallelism().map_or(1, usize::from);
    let batches = files.chunks(files.len().div_ceil(cpus).max(1));
    thread::scope(|scope| {
        let threads: Vec<_> = batches.map(|batch| scope.spawn(|| test_batch(batch))).collect();
        threads.into_iter().flat_map(|thread| thread.join().expect("a test returns its errors")).collect()
    })
}

/// The unpacked files of a release, and the `raftlab` of today that tests them.
struct Release<'a> {
    version: &'a Version,
    folder: PathBuf,
    raftlab: &'a Path,
}

impl Release<'_> {
    /// Returns the files of a kind whose content is not in `seen`, and adds it there. A file that is the same in
    /// several releases is therefore tested once.
    fn new_files(&self, kind: Kind, seen: &mut BTreeSet<(Kind, String)>) -> Outcome<Vec<String>> {
        let (folders, extension) = match kind {
            Kind::Document => ([&[self.version.scenarios], self.version.documents].concat(), "raft"),
            Kind::Link => (vec!["tests/links"], "txt"),
            Kind::Exercise => (vec!["tests/exercises"], "txt"),
        };

        let mut new_files = vec![];
        for folder in folders {
            for file in files_with_extension(&self.folder, &self.folder.join(folder), extension)? {
                // The list of corrections is in the folder of the links, but is no link.
                if file != CORRECTED
                    && let Ok(content) = self.read(&file)
                    && seen.insert((kind, content))
                {
                    new_files.push(file);
                }
            }
        }
        Ok(new_files)
    }

    fn test(&self, kind: Kind, file: &str) -> Outcome {
        match kind {
            Kind::Document => self.test_document(file),
            Kind::Link => self.test_link(file),
            Kind::Exercise => self.test_exercise(file),
        }
    }

    fn raftlab(&self, arguments: &[&str]) -> Outcome<Output> {
        let output = Command::new(self.raftlab).current_dir(&self.folder).args(arguments).output();
        output.map_err(|error| format!("raftlab: {error}"))
    }

    /// The expectations of a scenario hold.
    fn test_document(&self, file: &str) -> Outcome {
        let output = self.raftlab(&["check", file])?;
        if output.status.success() { Ok(()) } else { Err(String::from_utf8_lossy(&output.stdout).into_owned()) }
    }

    /// The state at the moment of a link has the digest in the link.
    fn test_link(&self, file: &str) -> Outcome {
        let link = self.read(file)?;
        let digest = link.trim().split_once("&digest=").map(|(_, digest)| digest);

        let output = self.raftlab(&["run", "--state", file])?;
        let state: Value = serde_json::from_slice(&output.stdout)
            .map_err(|_| String::from_utf8_lossy(&output.stderr).trim().to_owned())?;
        if digest.is_some() && state["digest"].as_str() == digest {
            return Ok(());
        }
        Err(format!("digest {}, expected {}", state["digest"], digest.unwrap_or("one in the link")))
    }

    /// The answers to an exercise get the verdicts in the file: a link, and its verdict in the next line.
    fn test_exercise(&self, file: &str) -> Outcome {
        // `tests/exercises/NAME.txt` answers the scenario `exercises/NAME.raft`.
        let exercise = file.replace("tests/", &format!("{}/", self.version.scenarios)).replace(".txt", ".raft");
        let text = self.read(file)?;
        let lines: Vec<_> = text.lines().collect();
        let (links, verdicts): (Vec<_>, Vec<_>) =
            lines.as_chunks().0.iter().map(|&[link, verdict]| (link, verdict)).unzip();

        let output = self.raftlab(&[&["grade", &exercise], &links[..]].concat())?;
        let printed = String::from_utf8_lossy(&output.stdout);
        let mut printed_lines = printed.lines();
        for verdict in verdicts {
            let line = printed_lines.next().unwrap_or("nothing");
            if !is_verdict(line, verdict) {
                return Err(format!("`{line}`, expected `{verdict}`"));
            }
        }
        Ok(())
    }

    fn read(&self, file: &str) -> Outcome<String> {
        fs::read_to_string(self.folder.join(file)).map_err(|error| error.to_string())
    }
}

/// True if a line of `raftlab grade` has this verdict. The time of a solution must be the same; the reason of any
/// other verdict is a sentence that may improve.
fn is_verdict(line: &str, verdict: &str) -> bool {
    let (word, reason) = verdict.split_once(": ").unwrap_or((verdict, ""));
    line.split_whitespace().next() == Some(word) && (word != "solved" || line.ends_with(reason))
}

/// Writes the files of each release into a folder of its own.
fn unpack(workspace: &Path) -> Outcome {
    files::remove(workspace)?;
    let archive = workspace.with_extension("tar");

    for Version { number, commit, .. } in VERSIONS {
        let folder = workspace.join(number);
        fs::create_dir_all(&folder).map_err(files::at(&folder))?;
        run(command("git").args(["archive", "--output"]).arg(&archive).args([commit, "core", "tests", "www"]))?;
        run(command("tar").arg("-xf").arg(&archive).arg("-C").arg(&folder))?;
    }
    Ok(())
}

fn with_forward_slashes(path: &Path) -> String {
    path.to_string_lossy().replace('\\', "/")
}

/// The files below a folder with this extension, as sorted paths from `root`.
fn files_with_extension(root: &Path, folder: &Path, extension: &str) -> Outcome<Vec<String>> {
    // A missing folder would test nothing.
    folder.metadata().map_err(files::at(folder))?;

    let mut found: Vec<_> = files::below(folder)
        .iter()
        .filter(|path| files::has_extension(path, extension))
        .map(|path| with_forward_slashes(path.strip_prefix(root).expect("the folder is below the root")))
        .collect();
    found.sort();
    Ok(found)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_difference_needs_a_row_and_a_row_needs_a_difference() {
        let differences = BTreeMap::from([("a.raft".to_owned(), "line 3: S2 is leader".to_owned())]);
        assert_eq!(judge(&differences, &[("a.raft", "S2 has the longer log")]), Ok(()));
        let unexpected = judge(&differences, &[]).expect_err("no row");
        assert!(unexpected.contains("a.raft: line 3: S2 is leader"), "{unexpected}");
        let outdated = judge(&BTreeMap::new(), &[("a.raft", "S2 has the longer log")]).expect_err("no difference");
        assert!(outdated.contains("delete its row"), "{outdated}");
    }

    #[test]
    fn a_corrected_file_has_the_reason_above_it() {
        let list = "# The list.\n\n# votes\na.txt 1f\nb.raft\n\n# terms\nc.raft\n";
        assert_eq!(corrections(list), [("a.txt", "votes"), ("b.raft", "votes"), ("c.raft", "terms")]);
    }

    #[test]
    fn a_verdict_keeps_its_word_and_the_time_of_a_solution() {
        #[track_caller]
        fn check(line: &str, verdict: &str, same: bool) {
            assert_eq!(is_verdict(line, verdict), same, "{line}");
        }
        check("solved      1: at 11ms", "solved: at 11ms", true);
        check("solved      1: at 12ms", "solved: at 11ms", false);
        check("unreadable  2: the link is incomplete", "unreadable: the link was cut off", true);
        check("other-run   2: at 11ms", "solved: at 11ms", false);
        check("nothing", "solved: at 11ms", false);
    }
}
