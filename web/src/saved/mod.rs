//! The saved runs as plain data. `json` has the text form of a [`SavedRunList`], and `store` keeps it in the browser.
//! `backup` adds all other work to the exported file.

pub(crate) mod shelf;
mod json;
mod checked_runs;
pub mod merge;
mod backup;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod offer_view;
pub(crate) mod store;
#[cfg(target_arch = "wasm32")]
pub(crate) mod stories_view;
#[cfg(target_arch = "wasm32")]
mod recent_view;
mod stories;
#[cfg(test)]
mod newer_releases;
#[cfg(test)]
mod round_trip;
pub mod text;

use raft_core::compact;
use raft_sim_engine::share_link::MAX_LINK;

use crate::state::learning::progress::Done;
use crate::state::run::open_run::Extras;
use crate::state::run::stored_branch::fitting;
use crate::state::run::stored_extras::StoredExtras;

pub use self::checked_runs::CheckedRuns;
pub use self::json::{ReadError, SavedRunError};

/// The maximum number of saved runs.
pub const MAX_RUNS: usize = 200;
/// The maximum size of the stored runs in bytes.
pub const MAX_LIST_BYTES: usize = 4 * 1024 * 1024;
/// The maximum size of a file in bytes. A browser stores about five million characters, of up to three bytes each.
pub const MAX_FILE_BYTES: usize = 16 * 1024 * 1024;

const _: () = assert!((MAX_LINK + 1_000) * MAX_RUNS < MAX_LIST_BYTES, "all runs fit, apart from named branches");

/// A saved run. Its link contains the run, and its other branches are separate.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct SavedRun {
    /// The name that the reader gave it.
    pub name: String,
    /// The time of saving, in milliseconds since 1970.
    pub at: u64,
    /// The part of its link from `#` on.
    pub link: String,
    /// The parts of the run that its link lacks, with as many branches as [`fitting`] returns.
    pub extras: StoredExtras,
    /// The id of a story that is saved with each edit.
    pub id: Option<String>,
    /// The unfinished work on such a story.
    pub draft: Vec<String>,
    /// Its fields that this version does not know, as JSON.
    pub other_fields: String,
    /// Its whole JSON, if this version cannot open it. It then has no link.
    pub unread: Option<String>,
}

/// All saved runs, the latest first.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct SavedRunList {
    /// The runs.
    pub runs: Vec<SavedRun>,
    /// The completed scenarios of the library. Only a file contains them: the browser stores them separately.
    pub done: Done,
    /// The fields of the list that this version does not know, as JSON.
    pub other_fields: String,
}

/// The error for a list that has its maximum length.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Full;

/// The result of adding the runs of a file.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Merged {
    /// The number of new runs.
    pub new: usize,
    /// The number of runs that were already saved.
    pub known: usize,
    /// The number of runs for which there is no room.
    pub left: usize,
}

impl SavedRun {
    /// Returns the saved form of the open run, without a name.
    pub fn of(link: String, extras: &Extras) -> SavedRun {
        let mut extras = StoredExtras::of(extras);
        extras.branches = fitting(&[&*link, &extras.exercise].concat(), extras.branches);
        SavedRun { link, extras, ..SavedRun::default() }
    }
}

impl SavedRunList {
    /// Saves a run. It replaces a run of which it has everything, including the branches.
    pub fn save(&mut self, run: SavedRun) -> Result<(), Full> {
        self.runs.retain(|known| !run.has_content_of(known));
        if self.runs.len() >= MAX_RUNS {
            return Err(Full);
        }

        self.runs.insert(0, run);
        Ok(())
    }

    /// Puts a deleted run back at its index, unless another tab has saved it again.
    pub fn restore(&mut self, index: usize, run: &SavedRun) -> Result<(), Full> {
        if self.runs.iter().any(|known| known.has_content_of(run) && known.id == run.id) {
            return Ok(());
        }
        if self.runs.len() >= MAX_RUNS {
            return Err(Full);
        }

        self.runs.insert(index.min(self.runs.len()), self.with_free_id(run.clone()));
        Ok(())
    }

    /// Adds the runs of a file.
    pub fn merge(&mut self, file: SavedRunList) -> Merged {
        let mut merged = Merged::default();
        for run in file.runs {
            if self.runs.iter().any(|known| known.has_content_of(&run)) {
                merged.known += 1;
            } else if self.runs.len() >= MAX_RUNS {
                merged.left += 1;
            } else {
                self.runs.push(self.with_free_id(run));
                merged.new += 1;
            }
        }

        compact::sort_by_key(&mut self.runs, |run| core::cmp::Reverse(run.at));
        self.done.join(&file.done);
        merged
    }

    /// Adds the runs of another stored list. Returns that list with the runs for which there is no room.
    pub fn take_over(&mut self, mut other: SavedRunList) -> SavedRunList {
        if self.other_fields.is_empty() {
            self.other_fields.clone_from(&other.other_fields);
        }

        for run in core::mem::take(&mut other.runs) {
            // Unlike a file, that list is then deleted, so a run that differs only in its branches is new too.
            let is_same = |known: &SavedRun| {
                known.has_content_of(&run)
                    && known.extras.branches == run.extras.branches
                    && known.other_fields == run.other_fields
            };
            if self.runs.iter().any(is_same) {
                continue;
            }

            if self.runs.len() < MAX_RUNS {
                self.runs.push(self.with_free_id(run));
            } else {
                other.runs.push(run);
            }
        }

        compact::sort_by_key(&mut self.runs, |run| core::cmp::Reverse(run.at));
        other
    }
}

#[cfg(test)]
mod tests {
    use raft_sim_engine::share_link;

    use super::*;
    use crate::state::run::stored_branch::SavedBranch;
    use crate::state::run::stored_extras::{LONGEST_NAME, clean};

    fn saved_run(name: &str, at: u64) -> SavedRun {
        let link = "#demo=figure-8&at=300ms".into();
        SavedRun { name: name.into(), at, link, ..SavedRun::default() }
    }

    /// Returns a branch in which another server crashes.
    fn branch(name: &str, server: u32) -> SavedBranch {
        let text = format!("raft 1\nat 5ms crash S{server}\n");
        let scenario = raft_sim_scenario::parse(&text).expect("a scenario").scenario;
        SavedBranch {
            name: name.into(),
            from: 5_000,
            link: share_link::encode(&scenario, &share_link::View::default()),
            ..SavedBranch::default()
        }
    }

    #[test]
    fn the_copy_of_a_run_with_a_long_name_says_that_it_is_a_copy() {
        let mut run = saved_run(&"a".repeat(LONGEST_NAME), 1);
        run.rename(&text::copy_of(&run.name));
        assert!(run.name.ends_with("a… (copy)"), "{}", run.name);
    }

    fn list(names: &[&str]) -> SavedRunList {
        SavedRunList {
            runs: names.iter().zip(1..).map(|(name, at)| saved_run(name, at)).collect(),
            ..SavedRunList::default()
        }
    }

    #[test]
    fn saved_runs_are_read_as_they_were_written() {
        for names in [&[][..], &["one"], &["a \"quoted\" \\ name", "二", "<b>bold</b>", "emoji 🗳️"]] {
            let list = list(names);
            assert_eq!(SavedRunList::read(&list.text()), Ok(list));
        }
    }

    #[test]
    fn the_other_branches_are_saved_with_a_run() {
        for names in [&["what \"if\""][..], &["", "b"]] {
            let branches = names.iter().zip(1..).map(|(name, server)| branch(name, server)).collect();
            let mut list = list(&["a", "b"]);
            list.runs[1] = SavedRun {
                extras: StoredExtras { name: "the first".into(), branches, ..StoredExtras::default() },
                ..list.runs[1].clone()
            };
            assert_eq!(SavedRunList::read(&list.text()), Ok(list));
        }
    }

    #[test]
    fn the_latest_run_comes_first_and_equal_runs_are_stored_once() {
        let mut list = SavedRunList::default();
        for (name, at) in [("a", 1), ("b", 2), ("a", 3)] {
            list.save(saved_run(name, at)).expect("there is room");
        }
        assert_eq!(list.runs, [saved_run("a", 3), saved_run("b", 2)]);
        let merged =
            list.merge(SavedRunList { runs: vec![saved_run("b", 9), saved_run("c", 2)], ..SavedRunList::default() });
        assert_eq!((merged, list.runs.len()), (Merged { new: 1, known: 1, left: 0 }, 3));
    }

    #[test]
    fn completed_scenarios_are_exported_and_merged() {
        let done = |names: &str| SavedRunList { done: Done::read(names), ..list(&["one"]) };
        assert_eq!(SavedRunList::read(&done("terms one-vote").text()), Ok(done("terms one-vote")));
        let file = r#"{"raftPlayground": 1, "runs": [], "done": ["figure-8", "nothing", "a b"]}"#;
        let file = SavedRunList::read(file).expect("a file");
        assert_eq!((file.done.write().as_str(), file.runs.len()), ("figure-8", 0));
        let mut here = done("terms");
        here.merge(file);
        assert_eq!(here.done.write(), "figure-8 terms");
        check_refused(
            r#"{"raftPlayground": 1, "runs": [], "done": "terms"}"#,
            "the list of finished scenarios is not a list of names",
        );
        check_refused(
            r#"{"raftPlayground": 1, "runs": [], "done": [1]}"#,
            "the list of finished scenarios is not a list of names",
        );
    }

    #[test]
    fn the_number_of_saved_runs_is_limited() {
        let mut list = SavedRunList::default();
        for n in 0..MAX_RUNS as u64 {
            assert_eq!(list.save(saved_run(&n.to_string(), n)), Ok(()));
        }
        assert_eq!(list.save(saved_run("one more", 0)), Err(Full));
        assert_eq!(list.save(saved_run("7", 1_000)), Ok(()), "it was there");
        assert_eq!(list.restore(0, &saved_run("one more", 0)), Err(Full));
        assert_eq!((list.restore(0, &saved_run("7", 7)), list.runs.len()), (Ok(()), MAX_RUNS), "it is there");
        let merged = list.merge(SavedRunList { runs: vec![saved_run("one more", 0)], ..SavedRunList::default() });
        assert_eq!(merged, Merged { new: 0, known: 0, left: 1 });
        assert!(list.text().len() < MAX_LIST_BYTES);
    }

    #[test]
    fn names_are_short_plain_lines() {
        assert_eq!(clean("  a\u{202e}b\nc\u{0} "), "a b c");
        assert_eq!(clean(&"x".repeat(200)).len(), LONGEST_NAME);
    }

    #[track_caller]
    fn check_refused(text: &str, expected: &str) {
        assert_eq!(SavedRunList::read(text).map_err(|error| error.to_string()), Err(expected.into()), "{text:.100}");
    }

    #[test]
    fn a_wrong_file_is_refused_completely_with_the_place_of_the_error() {
        let file = |runs: &str| format!("{{\"raftPlayground\": 1, \"runs\": [{runs}]}}");
        let good = r##"{"name": "a", "at": 1, "link": "#demo=figure-8"}"##;
        assert_eq!(SavedRunList::read(&file(good)).map(|list| list.runs.len()), Ok(1));
        check_refused("", "the file is not valid JSON at byte 0");
        check_refused("{\"raftPlayground\": 1, \"runs\": [", "the file is not valid JSON at byte 31");
        check_refused(&"[".repeat(100_000), "the file is not valid JSON at byte 17");
        check_refused("{\"runs\": []}", "the file contains no saved work of this playground");
        check_refused("{\"raftPlayground\": 2, \"runs\": []}", "the file needs a newer version of the playground");
        check_refused("{\"raftPlayground\": 1, \"runs\": {}}", "the file contains no saved work of this playground");
        check_refused(&" ".repeat(MAX_FILE_BYTES + 1), "the file is larger than 16 MiB");
        check_refused(&file(&vec![good; 201].join(",")), "the file has 201 runs, but at most 200 fit");
        let wrong = |more: &str| file(&format!("{good}, {more}"));
        check_refused(&wrong("7"), "run 2 needs a name of at most 80 characters");
        check_refused(
            &wrong(&format!(r##"{{"name": "{}", "at": 1, "link": "#"}}"##, "n".repeat(81))),
            "run 2 needs a name of at most 80 characters",
        );
        check_refused(
            &wrong(r##"{"name": "b", "at": -1, "link": "#"}"##),
            "run 2 needs the time at which it was saved",
        );
        check_refused(
            &wrong(r##"{"name": "b", "at": 99999999999999999, "link": "#"}"##),
            "run 2 needs the time at which it was saved",
        );
        check_refused(
            &wrong(r##"{"name": "b", "at": 1, "link": "javascript:alert(1)"}"##),
            "the link of run 2 cannot be opened: it begins with #",
        );
        let branches = |branches: &str| {
            wrong(&format!(r##"{{"name": "b", "at": 1, "link": "#demo=terms", "futures": {branches}}}"##))
        };
        check_refused(&branches("7"), "the other branches of run 2 cannot be read: they are not a list");
        let needs = "the other branches of run 2 cannot be read: branch 1 needs a name, a time and the link of a run";
        check_refused(&branches("[7]"), needs);
        check_refused(&branches(r##"[{"name": "", "from": -1, "link": "#demo=terms"}]"##), needs);
        check_refused(&branches(r##"[{"name": "", "from": 1, "link": "#demo=terms"}]"##), needs);
        let one = format!(r#"{{"name": "", "from": 1, "link": "{}"}}"#, branch("", 1).link);
        check_refused(&branches(r#"[{"name": "", "from": 1, "end": 2, "text": "raft 1"}]"#), needs);
        assert!(SavedRunList::read(&branches(&format!("[{one}]"))).is_ok());
        check_refused(
            &branches(&format!("[{}]", vec![one; 65].join(","))),
            "the other branches of run 2 cannot be read: they are too many or too long",
        );
        let long = wrong(&format!(r##"{{"name": "b", "at": 1, "link": "#s1.{}"}}"##, "A".repeat(MAX_LINK)));
        check_refused(&long, "the link of run 2 cannot be opened: the link is longer than 16 KiB");
    }
}
