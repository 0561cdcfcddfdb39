//! `cargo xtask compat`: tests the programs, scenarios and links of earlier releases with the libraries of today.
//!
//! The command lines and tests of the releases are type-checked. If a public item is missing, has another type or has
//! grown, the compiler names it. The `raftlab` of the native tests plays the files, so no library is built a second
//! time. The list of the released API, `core/cli/tests/released`, belongs to the part `programs`.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};
use std::thread;

use serde_json::Value;

use crate::run::{Outcome, cargo, command, root, run, target_dir};
use crate::{files, native};

/// A released version.
struct Version {
    number: &'static str,
    commit: &'static str,
    /// The folders of its packages that use only the public API of the libraries.
    programs: &'static [&'static str],
    /// The folder of its scenarios.
    scenarios: &'static str,
    /// The folders of its lessons, levels and trials.
    documents: &'static [&'static str],
}

const DOCUMENTS: &[&str] = &["www/course/lessons", "core/library/levels"];
const WITH_TRIALS: &[&str] = &["www/course/lessons", "core/library/levels", "core/library/trials"];

const VERSIONS: [Version; 10] = [
    // The programs of these seven use `#[doc(hidden)]` items.
    Version { programs: &[], documents: WITH_TRIALS, ..version("0.1.9", "f5b9abb7") },
    Version { programs: &[], documents: WITH_TRIALS, ..version("0.1.8", "18beeaab") },
    Version { programs: &[], documents: WITH_TRIALS, ..version("0.1.7", "dd130d45") },
    Version { programs: &[], documents: WITH_TRIALS, ..version("0.1.6", "7bc8475c") },
    Version { programs: &[], documents: DOCUMENTS, ..version("0.1.5", "38223537") },
    Version { programs: &[], documents: DOCUMENTS, ..version("0.1.4", "871f2d4d") },
    Version { programs: &[], documents: DOCUMENTS, ..version("0.1.3", "9dc169ba") },
    version("0.1.2", "9cbdee12"),
    version("0.1.1", "a4963ab0"),
    Version { scenarios: "www/scenarios", ..version("0.1.0", "9e36d304") },
];

const fn version(number: &'static str, commit: &'static str) -> Version {
    Version { number, commit, programs: &["core/cli", "tests"], scenarios: "core/library/scenarios", documents: &[] }
}

/// The list of the released files whose result a correction has changed.
const CORRECTED: &str = "tests/links/corrected.txt";

/// A kind of file, with the result that each file keeps, and its test.
type Kind = (&'static str, &'static str, fn(&Release, &str) -> Outcome);

const KINDS: [Kind; 3] = [
    ("raft", "scenarios, lessons, levels and trials meet their expectations", Release::scenario),
    ("tests/links", "share links replay to their digests", Release::link),
    ("tests/exercises", "exercises give the same verdicts", Release::exercise),
];

/// Runs all tests.
pub fn compat() -> Outcome {
    let workspace = target_dir().join("compat/workspace");
    unpack(&workspace)?;
    check_programs(&workspace).map_err(|error| {
        format!(
            "{error}\na released program does not work with the libraries of today: \
             keep the old names, in `compat.rs` of the library if they have moved, \
             and put new variants and fields into new types"
        )
    })?;
    let raftlab = native::raftlab()?;
    let mut differences = BTreeMap::new();
    let mut known = BTreeSet::new();
    for version in &VERSIONS {
        let release =
            Release { scenarios: version.scenarios, folder: workspace.join(version.number), raftlab: raftlab.clone() };
        for (kind, result, test) in KINDS {
            let (folders, ending) = match kind {
                "raft" => ([&[version.scenarios], version.documents].concat(), kind),
                _ => (vec![kind], "txt"),
            };
            let mut files = vec![];
            for folder in folders {
                files.extend(files_with_ending(&release.folder, &release.folder.join(folder), ending)?);
            }
            // A list of differences is no link.
            files.retain(|file| file != CORRECTED);
            // A file that did not change is tested once.
            files.retain(|file| release.read(file).is_ok_and(|text| known.insert((kind, text))));
            let found = differing(&files, |file| test(&release, file));
            println!("{}: {} of {} {result}", version.number, files.len() - found.len(), files.len());
            differences.extend(found);
        }
    }
    judge(&differences, &corrections(&files::read(&root().join(CORRECTED))?))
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
    VERSIONS.iter().find_map(|version| missing(version.commit)).map_or(Ok(()), Err)
}

fn missing(commit: &str) -> Option<String> {
    let object = format!("{commit}^{{commit}}");
    let error = match command("git").args(["cat-file", "-e", &object]).output() {
        Ok(output) if output.status.success() => return None,
        Ok(output) => String::from_utf8_lossy(&output.stderr).lines().next().unwrap_or_default().to_owned(),
        Err(error) => error.to_string(),
    };
    Some(format!("the git history has no commit {commit} here ({error}); `git fetch --unshallow` completes a clone"))
}

/// Fails for each difference that is not in the table, and for each row of the table without a difference.
fn judge(differences: &BTreeMap<String, String>, corrected: &[(&str, &str)]) -> Outcome {
    let mut wrong = vec![];
    for (file, difference) in differences {
        match corrected.iter().find(|(name, _)| name == file) {
            Some((_, reason)) => println!("{file} has another result: {reason}"),
            None => wrong.push(format!("{file}: {difference}")),
        }
    }
    let outdated = corrected.iter().filter(|(file, _)| !differences.contains_key(*file));
    wrong.extend(outdated.map(|(file, _)| format!("{file}: has the same result: delete its row in {CORRECTED}")));
    if wrong.is_empty() {
        return Ok(());
    }
    Err(format!("{} files have another result:\n{}", wrong.len(), wrong.join("\n")))
}

/// The files whose test fails, each with its error. Uses all processors.
fn differing(files: &[String], test: impl Fn(&str) -> Outcome + Sync) -> Vec<(String, String)> {
    let difference = |file: &String| test(file).err().map(|error| (file.clone(), error));
    let threads = thread::available_parallelism().map_or(1, usize::from);
    thread::scope(|scope| {
        let parts = files.chunks(files.len().div_ceil(threads).max(1));
        let running: Vec<_> =
            parts.map(|part| scope.spawn(|| part.iter().filter_map(difference).collect::<Vec<_>>())).collect();
        running.into_iter().flat_map(|thread| thread.join().expect("a test returns its errors")).collect()
    })
}

/// The files of a release, and the command line of today.
struct Release {
    scenarios: &'static str,
    folder: PathBuf,
    raftlab: PathBuf,
}

impl Release {
    fn raftlab(&self, arguments: &[&str]) -> Outcome<Output> {
        let output = Command::new(&self.raftlab).current_dir(&self.folder).args(arguments).output();
        output.map_err(|error| format!("raftlab: {error}"))
    }

    /// The expectations of a scenario hold.
    fn scenario(&self, file: &str) -> Outcome {
        let output = self.raftlab(&["check", file])?;
        if output.status.success() { Ok(()) } else { Err(String::from_utf8_lossy(&output.stdout).into_owned()) }
    }

    /// The state at the moment of a link has the digest in the link.
    fn link(&self, file: &str) -> Outcome {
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
    fn exercise(&self, file: &str) -> Outcome {
        let exercise = file.replace("tests/", &format!("{}/", self.scenarios)).replace(".txt", ".raft");
        let text = self.read(file)?;
        let lines: Vec<_> = text.lines().collect();
        let (links, verdicts): (Vec<_>, Vec<_>) = lines.chunks_exact(2).map(|pair| (pair[0], pair[1])).unzip();
        let output = self.raftlab(&[&["grade", &exercise], &links[..]].concat())?;
        let printed = String::from_utf8_lossy(&output.stdout);
        let mut now = printed.lines();
        for verdict in verdicts {
            let line = now.next().unwrap_or("nothing");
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

/// Checks the types in the programs of all releases.
fn check_programs(workspace: &Path) -> Outcome {
    let check = |packages: &[&str]| {
        let mut cargo = cargo();
        cargo.current_dir(workspace).args(["check", "--quiet", "--bins"]).args(packages);
        // With the profile, folder and lock file of the other parts, cargo can reuse their macros and build scripts.
        run(cargo.args(["--profile", native::profile(), "--target-dir"]).arg(target_dir()))
    };
    // It turns on the feature `programs`, whose `serde_json` makes comparisons in the tests of 0.1.0 ambiguous.
    let with_programs = "at-9cbdee12-raftlab";
    check(&["--workspace", "--exclude", with_programs, "--test", "it"])?;
    check(&["--package", with_programs])
}

/// Writes one workspace with a folder for each release, so that they share the libraries of today.
fn unpack(workspace: &Path) -> Outcome {
    files::remove(workspace)?;
    let mut members = vec![];
    for Version { number, commit, programs, .. } in VERSIONS {
        let (folder, archive) = (workspace.join(number), workspace.with_extension("tar"));
        fs::create_dir_all(&folder).map_err(files::at(&folder))?;
        run(command("git").args(["archive", "--output"]).arg(&archive).args([commit, "core", "docs", "tests", "www"]))?;
        run(command("tar").arg("-xf").arg(&archive).arg("-C").arg(&folder))?;
        for program in programs {
            let manifest = folder.join(program).join("Cargo.toml");
            // The name of the package comes first, and no other package of the workspace may have it.
            let renamed = files::read(&manifest)?.replacen("\nname = \"", &format!("\nname = \"at-{commit}-"), 1);
            files::write(&manifest, renamed)?;
            members.push(format!("{number}/{program}"));
        }
    }
    files::copy(&root().join("Cargo.lock"), &workspace.join("Cargo.lock"))?;
    let manifest = files::read(&root().join("Cargo.toml"))?;
    files::write(&workspace.join("Cargo.toml"), workspace_manifest(&manifest, &members, root()))
}

/// The manifest of a workspace with other members, and with the libraries below `root`.
fn workspace_manifest(manifest: &str, members: &[String], root: &Path) -> String {
    let libraries = format!("path = \"{}/core/", slashed(root));
    let line = |line: &str| match line {
        _ if line.starts_with("members") => format!("members = {members:?}"),
        _ if line.starts_with("default-members") => String::new(),
        // The old paths of the libraries are deprecated.
        "[workspace.lints.rust]" => format!("{line}\ndeprecated = \"allow\""),
        _ => line.replace("path = \"core/", &libraries),
    };
    manifest.lines().map(line).collect::<Vec<String>>().join("\n")
}

/// A path as a manifest has it.
fn slashed(path: &Path) -> String {
    path.to_string_lossy().replace('\\', "/")
}

/// The files below a folder with this ending, as paths from the root of the commit.
fn files_with_ending(root: &Path, folder: &Path, ending: &str) -> Outcome<Vec<String>> {
    // A missing folder would test nothing.
    folder.metadata().map_err(files::at(folder))?;
    let named = files::below(folder).into_iter().filter(|path| path.extension().is_some_and(|found| found == ending));
    let mut found: Vec<_> =
        named.map(|path| slashed(path.strip_prefix(root).expect("the folder is below the root"))).collect();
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

    #[test]
    fn the_old_workspace_has_the_libraries_of_today() {
        let old = "members = [\"core/raft\", \"web\"]\nraft-core = { path = \"core/raft\" }\n[workspace.lints.rust]";
        let new = "members = [\"0.1.0/tests\"]\nraft-core = { path = \"/tree/core/raft\" }\n\
                   [workspace.lints.rust]\ndeprecated = \"allow\"";
        assert_eq!(workspace_manifest(old, &["0.1.0/tests".into()], Path::new("/tree")), new);
    }
}
