//! A branch in the stored form of a run's extras: see `stored_extras.rs`.

use std::sync::Arc;

use raft_core::Time;
use raft_sim_engine::share_link;
use raft_sim_engine::share_link::{MAX_LINK, Source, View};
use raft_sim_engine::timeline::{Branch, MOST_NAMED_BRANCHES, MOST_UNNAMED_BRANCHES};
use raft_sim_scenario::value::Value;
use raft_sim_scenario::{Scenario, format, parse};

use super::stored_extras::clean;
use crate::state::raw_json::{self, read_string, write_string};
use crate::state::run::supplied_texts::without_needless_list;

/// The maximum number of bytes for a branch in the text form, without its link.
const MAX_OVERHEAD: usize = 400;

/// The maximum number of branches of a saved run. Undo can bring back more than the page lets a user make.
pub(super) const MAX_BRANCHES: usize = 2 * (MOST_NAMED_BRANCHES + MOST_UNNAMED_BRANCHES);

/// A branch: a run that continued differently.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct SavedBranch {
    /// The name of the branch; may be empty.
    pub name: String,
    /// The time of the first difference, in microseconds.
    pub from: u64,
    /// Its link, at the latest time that was shown. The names and the look are in the link of its run, but each
    /// branch has its own line `supplied`.
    pub link: String,
    /// Its text and its latest time, in place of a link that would be too long. Only an entry of the history has these.
    pub unlinked: Option<(String, Time)>,
    /// Its fields that this version does not know, as JSON.
    pub other_fields: String,
}

impl SavedBranch {
    /// Returns the saved form of a branch.
    pub fn of(branch: &Branch) -> SavedBranch {
        let view = View { at: Some(branch.end), ..View::default() };
        let scenario = without_needless_list(&branch.scenario).relabelled(&Scenario::default());
        let link = share_link::encode(&scenario, &view);

        let saved = SavedBranch { name: clean(&branch.name), from: branch.from.0, ..SavedBranch::default() };
        if link.len() > MAX_LINK {
            SavedBranch { unlinked: Some((format(&scenario), branch.end)), ..saved }
        } else {
            SavedBranch { link, ..saved }
        }
    }

    /// Returns the branch; `None` if its link does not contain a run.
    pub fn branch(&self) -> Option<Branch> {
        let (scenario, end) = match &self.unlinked {
            Some((text, end)) => (parse(text).ok()?.scenario, *end),
            None => {
                let link = share_link::decode(&self.link).ok()?;
                let Source::Scenario(scenario, _) = link.source else { return None };
                (Scenario::clone(&scenario), link.view.at.unwrap_or_default())
            }
        };
        Some(Branch { scenario: Arc::from(scenario), from: Time(self.from).min(end), end, name: self.name.clone() })
    }

    /// Returns true if it is the same run, however far it was shown, and has the other's name if that has one.
    pub fn has_content_of(&self, other: &SavedBranch) -> bool {
        let is_same_run = self.link.split('&').next() == other.link.split('&').next();
        is_same_run && (other.name.is_empty() || self.name == other.name)
    }

    /// Adds its text form: JSON.
    pub(super) fn write(&self, out: &mut String) {
        out.push_str("{\"name\": ");
        write_string(out, &self.name);
        out.push_str(", \"from\": ");
        out.push_str(&self.from.to_string());
        match &self.unlinked {
            Some((text, end)) => {
                out.extend([", \"end\": ", &end.0.to_string(), ", \"text\": "]);
                write_string(out, text);
            }
            None => {
                out.push_str(", \"link\": ");
                write_string(out, &self.link);
            }
        }
        out.push_str(&self.other_fields);
        out.push('}');
    }

    /// Parses its text form, and does not check its link.
    pub(super) fn read(text: &str) -> Option<SavedBranch> {
        let item = Value::read(text).ok()?;
        let string = |name| item.field(name).and_then(read_string);
        let number =
            |name| if let Value::Number(number) = item.field(name)? { u64::try_from(*number).ok() } else { None };

        let (link, unlinked) = match string("link") {
            Some(link) => (link.into(), None),
            None => (String::new(), Some((string("text")?.into(), Time(number("end")?)))),
        };
        let other_fields = raw_json::other_fields(text, &["name", "from", "link"]);
        let other_fields = if unlinked.is_some() { String::new() } else { other_fields };
        Some(SavedBranch { name: clean(string("name")?), from: number("from")?, link, unlinked, other_fields })
    }

    /// Returns true if it has a link that contains a run.
    pub(super) fn has_valid_link(&self) -> bool {
        self.unlinked.is_none() && self.branch().is_some()
    }
}

/// Returns the branches that are saved with a run. The oldest ones without a name are left out until all together are
/// no longer than one link may be. One with a name stays, unless it is too long for a link of its own.
pub fn fitting(link: &str, mut branches: Vec<SavedBranch>) -> Vec<SavedBranch> {
    branches.retain(SavedBranch::has_valid_link);

    let bytes =
        |branches: &[SavedBranch]| branches.iter().map(|branch| branch.link.len() + MAX_OVERHEAD).sum::<usize>();
    while link.len() + bytes(&branches) > MAX_LINK
        && let Some(oldest) = branches.iter().position(|branch| branch.name.is_empty())
    {
        branches.remove(oldest);
    }
    branches.truncate(MAX_BRANCHES);
    branches
}

#[cfg(test)]
mod tests {
    use super::*;
    use raft_sim_scenario as scenario;

    fn branch(name: &str, steps: usize) -> Branch {
        let notes: String = (0..steps).map(|n| format!("at {n}ms note {}\n", n * 7919 % 104_729)).collect();
        let scenario = scenario::parse(&format!("raft 1\n{notes}at 3s crash S1\n")).expect("a scenario").scenario;
        Branch { scenario: Arc::new(scenario), from: Time::seconds(3), end: Time::seconds(4), name: name.into() }
    }

    #[test]
    fn a_saved_branch_has_no_names_or_pointers_which_an_older_tab_would_refuse() {
        let link = |text: &str| {
            let scenario = Arc::new(scenario::parse(text).expect("a scenario").scenario);
            SavedBranch::of(&Branch { scenario, ..branch("", 0) }).link
        };
        assert_eq!(link("raft 1\nname S1 Ann\nat 1s stop Look.\npoint S1"), link("raft 1\nat 1s stop Look."));
    }

    #[test]
    fn the_hidden_texts_of_a_saved_branch_stay_hidden() {
        let story = scenario::parse("raft 1\nat 1s note S1 leads.\nexpect S1 is leader").expect("a scenario").scenario;
        let changed = Scenario { seed: 7, ..story.clone() }.with_supplied(&story.fingerprints(0));
        let saved = SavedBranch::of(&Branch { scenario: Arc::new(changed), ..branch("", 0) });

        let back = saved.branch().expect("a branch").scenario;
        assert_eq!(Vec::from_iter(back.actions().map(scenario::Action::is_hidden)), [true, true]);
    }

    #[test]
    fn a_saved_branch_is_restored() {
        let branch = branch("what if", 2);
        let back = SavedBranch::of(&branch).branch().expect("a branch");
        assert_eq!(
            (back.scenario, back.from, back.end, back.name),
            (branch.scenario, branch.from, branch.end, branch.name)
        );
        // The time in a file can be wrong. It is limited to the latest time that was shown.
        let late = SavedBranch { from: u64::MAX, ..SavedBranch::of(&self::branch("", 0)) };
        assert_eq!(late.branch().map(|branch| branch.from), Some(Time::seconds(4)));
        let demo = SavedBranch { link: "#demo=figure-8".into(), ..SavedBranch::default() };
        assert!(demo.branch().is_none());
    }

    #[test]
    fn only_branches_without_a_name_are_left_out() {
        let all: Vec<SavedBranch> = ["a", "", "b", ""].iter().map(|name| SavedBranch::of(&branch(name, 9))).collect();
        let one = all[0].link.len() + MAX_OVERHEAD;
        let rest: [(usize, &[&str]); 5] =
            [(4, &["a", "", "b", ""]), (3, &["a", "b", ""]), (2, &["a", "b"]), (1, &["a", "b"]), (0, &["a", "b"])];
        for (room, names) in rest {
            let left = fitting(&"#".repeat(MAX_LINK - room * one), all.clone());
            assert_eq!(left.iter().map(|branch| &*branch.name).collect::<Vec<_>>(), names);
        }
    }
}
