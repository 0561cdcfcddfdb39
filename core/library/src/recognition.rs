//! Recognises a story of the library by its content, because its share link contains its text and not its name.
//!
//! A link keeps the wording of the release that made it. `wordings.txt` therefore has a line for each title that a
//! story has had, with the hashes of all its headers and remarks. A test adds new wordings, and nothing removes one.

mod captions;
mod titles;

use raft_sim_scenario::hasher::stable_hash as hash;
use raft_sim_scenario::{Action, Scenario, format_action, parse};

use crate::scenarios::{self, Shipped};
pub use captions::has_library_captions;
pub use titles::{exercise_by_title, name_by_title, name_by_title_hash};

const WORDINGS: &str = include_str!("../wordings.txt");

/// The degree to which a scenario matches a story.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Likeness {
    /// It is the story as the library has it now, so the library's pictures show it.
    Identical,
    /// It has no text, expectation or setting of its own. Its seed, size, actions and choice of messages can differ,
    /// and its wording can be that of an earlier release.
    Derived,
}

/// The story from which a scenario comes.
#[derive(Clone, Debug)]
pub struct Recognised {
    /// Its name in `#demo=NAME`.
    pub name: &'static str,
    /// The story as the library has it now.
    pub original: Scenario,
    /// The degree to which the scenario matches it.
    pub likeness: Likeness,
    /// True if the scenario has words that the story no longer has.
    pub has_earlier_wording: bool,
}

/// Returns the story from which a scenario comes. Calling it links all stories and their wordings into a program.
pub fn recognise(scenario: &Scenario) -> Option<Recognised> {
    compare(scenario, *scenarios::find(name_by_title(scenario)?)?, WORDINGS)
}

/// Does the same for the present wording of one story, which is all that the page has at first.
pub fn recognise_as(scenario: &Scenario, story: Shipped) -> Option<Recognised> {
    compare(scenario, story, "")
}

/// Recognises a scenario if each of its texts is in the story now, or in one of the story's lines in `wordings`.
fn compare(scenario: &Scenario, story: Shipped, wordings: &str) -> Option<Recognised> {
    let original = parse(story.text).ok()?.scenario;
    // The text of a scenario says nothing about the programs that replace its servers.
    if scenario.programs != original.programs {
        return None;
    }

    let present = wording(&original);
    let mut differing = wording(scenario);
    differing.retain(|hash| !present.contains(hash));

    // A line has the name of a story, and then hashes in hexadecimal.
    let lines = wordings.lines().filter_map(|line| line.strip_prefix(story.name)?.strip_prefix(' '));
    let earlier = lines.flat_map(|line| line.split(' ')).filter_map(|word| u32::from_str_radix(word, 16).ok());
    let was_in_story = |hash: &u32| earlier.clone().any(|known| known == *hash);
    if !differing.iter().all(was_in_story) {
        return None;
    }

    let likeness = if scenario.eq_without_labels(&original) { Likeness::Identical } else { Likeness::Derived };
    Some(Recognised { name: story.name, original, likeness, has_earlier_wording: !differing.is_empty() })
}

/// Returns the hashes of all that a derived scenario keeps: the title first, then the header and each remark.
///
/// `wordings.txt` stores these hashes. A change to the output of `format` or `format_action` makes them stale.
pub fn wording(scenario: &Scenario) -> Vec<u32> {
    let header = scenario.recognised_header();
    let actions = scenario.actions().map(Action::revealed);
    let remarks = actions.filter(|action| action.is_remark() && !action.chooses_messages()).map(format_action);
    [scenario.title.clone(), header].into_iter().chain(remarks).map(|text| hash(text.as_bytes())).collect()
}
