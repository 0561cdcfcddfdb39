//! `cargo xtask compat`: tests the programs, scenarios and links of earlier commits with the libraries of today.
//!
//! The command lines and the tests of these commits are compiled with today's libraries, and so is the list of the
//! released API in `core/cli/tests/released`. If a public item is missing, has another type or has grown, the compiler
//! names it. All commits are in one workspace, so that cargo builds the libraries once and checks them once.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};
use std::thread;

use serde_json::Value;

use crate::files;
use crate::packages::CRATES;
use crate::run::{Outcome, cargo, command, root, run, target_dir};

/// A commit that counts as released.
struct Commit {
    name: &'static str,
    /// The files that the tests need besides the `PROGRAMS`.
    needed: &'static [&'static str],
    /// The folder of its scenarios.
    scenarios: &'static str,
}

/// The commits, the latest first. Its command line plays the scenarios and links of all.
const COMMITS: [Commit; 3] = [
    Commit { name: "9cbdee1", needed: &["core/library", "docs"], scenarios: "core/library/scenarios" },
    Commit { name: "a4963ab", needed: &["core/library", "docs"], scenarios: "core/library/scenarios" },
    Commit { name: "9e36d30", needed: &["docs/explore.md", "www/scenarios"], scenarios: "www/scenarios" },
];

/// The folders of the packages that use the libraries, in each commit.
const PROGRAMS: [&str; 2] = ["core/cli", "tests"];

/// The tests of the released API, exams, links to logs and recordings.
const RELEASED: &str = "core/cli/tests/released";

/// The files of that commit whose result a correction of the protocol changes, each with the reason:
/// `("tests/links/v2/figure-8.txt", "a leader commits no entry of an earlier term by counting (§5.4.2)")`.
const CORRECTED: &[(&str, &str)] = &[
    ("tests/links/v1/removed-server.txt", REMOVED),
    ("tests/links/v2/chaos-0.txt", REMOVED),
    ("tests/links/v2/chaos-1.txt", LEARNER),
    ("tests/links/v2/chaos-3.txt", REMOVED),
    ("tests/links/v2/removed-server.txt", REMOVED),
    ("www/scenarios/removed-server.raft", REMOVED),
    ("www/scenarios/bugs/lease-not-checked.raft", ANSWERS),
    ("www/scenarios/bugs/read-before-current-term-commit.raft", ANSWERS),
    ("www/scenarios/bugs/read-without-quorum.raft", ANSWERS),
    ("www/scenarios/bugs/vote-ignores-lease.raft", ANSWERS),
];

const LEARNER: &str = "a voter that became a learner remembers it after a restart (§6)";
/// The bug of the scenario leads to an old answer.
const ANSWERS: &str = "since commit a4963ab, `raftlab check` also judges the answers to clients (§8)";

const REMOVED: &str = "a removed server learns of its removal, and unseats no leader (§6)";

/// The settings of the libraries: quick to build, and without overflow checks and debug assertions, as in a release.
const SETTINGS: [&str; 3] = ["opt-level=0", "overflow-checks=false", "debug-assertions=false"];

/// A kind of file, with the result that each file keeps, and its test.
type Kind = (&'static str, &'static str, fn(&Release, &str) -> Outcome);

const KINDS: [Kind; 3] = [
    ("raft", "scenarios meet their expectations", Release::scenario),
    ("links", "share links replay to their digests", Release::link),
    ("exercises", "exercises give the same verdicts", Release::exercise),
];

/// Runs all tests, or says why there is nothing to test.
pub fn compat() -> Outcome {
    if let Some(reason) = left_out() {
        println!("left out: {reason}");
        return Ok(());
    }
    let mut differences = BTreeMap::new();
    let (workspace, mut known) = (target_dir().join("compat/workspace"), BTreeSet::new());
    unpack(&workspace)?;
    let raftlab = build(&workspace)?;
    for commit in &COMMITS {
        let release =
            Release { scenarios: commit.scenarios, folder: workspace.join(commit.name), raftlab: raftlab.clone() };
        for (kind, result, test) in KINDS {
            let (folder, ending) = match kind {
                "raft" => (commit.scenarios.to_owned(), kind),
                _ => (format!("tests/{kind}"), "txt"),
            };
            let mut files = files_with_ending(&release.folder, &release.folder.join(folder), ending)?;
            // A list of differences is no link.
            files.retain(|file| !file.ends_with("corrected.txt"));
            // A file that did not change is tested once.
            files.retain(|file| release.read(file).is_ok_and(|text| known.insert((kind, text))));
            let found = differing(&files, |file| test(&release, file));
            println!("{}: {} of {} {result}", commit.name, files.len() - found.len(), files.len());
            differences.extend(found);
        }
    }
    judge(&differences, CORRECTED)
}

/// The reason why a commit cannot be tested here. Its files are only in the git history.
pub fn left_out() -> Option<String> {
    COMMITS.iter().find_map(|commit| missing(commit.name))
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
    wrong.extend(outdated.map(|(file, _)| format!("{file}: has the same result: delete its row in `CORRECTED`")));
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

/// The files of a commit, and a command line that was built with the libraries of today.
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

/// Runs the tests in `RELEASED`, and checks the types in all programs. Returns the command line of the latest commit.
fn build(workspace: &Path) -> Outcome<PathBuf> {
    let built = target_dir().join("compat");
    let old = |verb| {
        let mut cargo = cargo();
        cargo.current_dir(workspace).args([verb, "--quiet", "--target-dir"]).arg(&built);
        // Most crates of others are the same in both workspaces: cargo builds them once.
        cargo.env("CARGO_BUILD_BUILD_DIR", target_dir());
        for library in CRATES.iter().filter(|name| **name == "raft-core" || name.starts_with("raft-sim")) {
            cargo.args(SETTINGS.map(|setting| format!("--config=profile.dev.package.{library}.{setting}")));
        }
        cargo
    };
    run(old("test").args(["--package", "raftlab", "--test", "released"]))
        .and_then(|()| run(old("check").args(["--workspace", "--exclude", "raftlab", "--bins", "--test", "it"])))
        .map_err(|error| {
            format!(
                "{error}\na released program or file does not work with the libraries of today: \
                 keep the old names, in `compat.rs` of the library if they have moved, \
                 and put new variants and fields into new types"
            )
        })?;
    Ok(built.join("debug").join(format!("raftlab{}", std::env::consts::EXE_SUFFIX)))
}

/// Writes a workspace with the libraries of today, and with a folder for each commit.
fn unpack(workspace: &Path) -> Outcome {
    let extract = |commit: &Commit, files: &[&str], folder: &Path| {
        fs::create_dir_all(folder).map_err(files::at(folder))?;
        let archive = workspace.with_extension("tar");
        run(command("git").args(["archive", "--output"]).arg(&archive).arg(commit.name).args(files))?;
        run(command("tar").arg("-xf").arg(&archive).arg("-C").arg(folder))
    };
    let change = |folder: &Path, changed: &dyn Fn(&str) -> String| {
        let manifest = folder.join("Cargo.toml");
        files::write(&manifest, changed(&files::read(&manifest)?))
    };
    files::remove(workspace)?;
    let latest = &COMMITS[0];
    extract(latest, &["Cargo.toml", "Cargo.lock"], workspace)?;
    change(workspace, &|text| workspace_manifest(text, root()))?;
    for commit in &COMMITS {
        let folder = workspace.join(commit.name);
        extract(commit, &[&PROGRAMS, commit.needed].concat(), &folder)?;
        for program in PROGRAMS {
            change(&folder.join(program), &|text| match (commit.name == latest.name, program) {
                (true, "core/cli") => {
                    format!(
                        "{text}\n[[test]]\nname = \"released\"\npath = \"{}/{RELEASED}/main.rs\"\n",
                        slashed(root())
                    )
                }
                // The name of the package comes first, and no other package of the workspace may have it.
                _ => text.replacen("\nname = \"", &format!("\nname = \"at-{}-", commit.name), 1),
            })?;
        }
    }
    Ok(())
}

/// The manifest of an old workspace, with the programs of all commits and with the libraries below `root`.
fn workspace_manifest(manifest: &str, root: &Path) -> String {
    let libraries = format!("path = \"{}/core/", slashed(root));
    let line = |line: &str| match line {
        _ if line.starts_with("members") => format!("members = {:?}", PROGRAMS.map(|program| format!("*/{program}"))),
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
        let new = "members = [\"*/core/cli\", \"*/tests\"]\nraft-core = { path = \"/tree/core/raft\" }\n\
                   [workspace.lints.rust]\ndeprecated = \"allow\"";
        assert_eq!(workspace_manifest(old, Path::new("/tree")), new);
    }
}
