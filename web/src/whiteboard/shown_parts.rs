//! The boxes with which an author chooses the words of `show`. One box stands for the words that belong together.

use raft_sim_engine::share_link::route::Place;
use raft_sim_engine::world::World;
use raft_sim_picture::mechanisms::MechanismSet;
use raft_sim_scenario::document::{Mechanism, PICTURE_MECHANISMS, PICTURE_PARTS};
use raft_sim_scenario::{Action, Scenario, parse};

use crate::signal::untrack;
use crate::state::page::Page;

/// A box.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct PartBox {
    /// Its label.
    pub name: &'static str,
    /// Its words, the main one first.
    words: &'static [&'static str],
}

/// All boxes, in the order in which a text would introduce their parts.
pub const BOXES: [PartBox; 9] = [
    PartBox { name: "Roles", words: &["roles"] },
    PartBox { name: "Logs", words: &["logs"] },
    PartBox { name: "Copies on their way", words: &["copies"] },
    PartBox { name: "Disks", words: &["durability", "disks"] },
    PartBox { name: "Timers and heartbeats", words: &["timers"] },
    PartBox { name: "Counts and majorities", words: &["counts", "majorities"] },
    PartBox { name: "Terms and votes", words: &["terms", "entry-terms", "votes"] },
    PartBox { name: "The paper's words", words: &["commits", "names"] },
    PartBox { name: "Violations", words: &["violations"] },
];

/// The mechanisms that every picture has, but draws only when they act. Their words would draw them all the time.
const DORMANT: [Mechanism; 4] = [Mechanism::NextIndex, Mechanism::Sessions, Mechanism::Waiting, Mechanism::Snapshots];

/// The words that a story's picture follows, with those that its text only implies.
#[derive(Clone, PartialEq, Debug)]
pub struct ShownWords {
    shown: Vec<&'static str>,
    /// The same without a line `show`.
    implied: Vec<&'static str>,
}

impl ShownWords {
    /// Returns those of a story. Its world, at any time, has the settings of its preset.
    pub fn of(story: &Scenario, world: &World) -> ShownWords {
        let with_parts = |mechanisms: &[&'static str]| {
            Vec::from_iter(PICTURE_PARTS.iter().filter(|word| **word != "disks").chain(mechanisms).copied())
        };

        let implied = with_parts(&implied_mechanisms(story, world));
        let shown = match &story.labels.show {
            None => implied.clone(),
            Some(words) if words.is_empty() || words.iter().any(|word| PICTURE_PARTS.contains(word)) => words.clone(),
            Some(mechanisms) => with_parts(mechanisms),
        };
        ShownWords { shown, implied }
    }

    /// Returns true if a box is ticked.
    pub fn has(&self, part: PartBox) -> bool {
        part.words.iter().any(|word| self.shown.contains(word))
    }

    /// Returns the line `show` after a click on a box; `None` if the story needs none. Words that no box has stay.
    pub fn toggled(&self, part: PartBox) -> Option<Vec<&'static str>> {
        let mut words = self.shown.clone();
        words.retain(|word| !part.words.contains(word));
        if !self.has(part) {
            // A box returns with the words that it had at first.
            let implied = Vec::from_iter(part.words.iter().filter(|word| self.implied.contains(word)).copied());
            words.extend(if implied.is_empty() { part.words } else { &implied });
        }

        // Mechanisms alone would bring back all parts.
        if !words.iter().any(|word| PICTURE_PARTS.contains(word)) {
            words.clear();
        }
        let is_implied = words.len() == self.implied.len() && words.iter().all(|word| self.implied.contains(word));
        (!is_implied).then_some(words)
    }
}

/// Returns the words for the mechanisms that a story has without a line `show`.
fn implied_mechanisms(story: &Scenario, world: &World) -> Vec<&'static str> {
    let plain = Scenario { labels: story.labels.showing(None), ..story.clone() };
    let used = MechanismSet::used_by(&plain, story.is_drawn(), world);
    let asked_for = MechanismSet::of_text(&plain);
    let takes_snapshot = story.actions().any(|action| matches!(action, Action::Snapshot { .. }));

    let is_drawn = |mechanism: Mechanism| {
        let is_awake = asked_for.has(mechanism) || (mechanism == Mechanism::Snapshots && takes_snapshot);
        used.has(mechanism) && (is_awake || !DORMANT.contains(&mechanism))
    };
    PICTURE_MECHANISMS.into_iter().filter(|(_, mechanism)| is_drawn(*mechanism)).map(|(word, _)| word).collect()
}

/// Returns the line `show` of the story with which the open experiment began, if it has one.
pub(super) fn of_original(page: Page) -> Option<Vec<&'static str>> {
    let sandbox = untrack(|| page.activity()).to_sandbox();
    if !sandbox.is_what_if() {
        return None;
    }
    match sandbox.back?.place {
        Place::Scenario(story) => story.labels.show.clone(),
        Place::Demo(name) => parse(page.shipped(&name)?.text).ok()?.scenario.labels.show,
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::playback::Playback;
    use crate::state::scenarios;

    fn words_of(story: &Scenario) -> ShownWords {
        ShownWords::of(story, Playback::new(story.clone()).world())
    }

    fn click(story: &mut Scenario, part: PartBox) {
        story.labels.show = words_of(story).toggled(part);
    }

    #[test]
    fn a_click_changes_one_box_and_keeps_the_words_that_have_none() {
        let mut story = parse("raft 1\nshow leases").expect("a story").scenario;
        for part in BOXES.into_iter().skip(1).chain(BOXES.into_iter().rev()) {
            let expected = BOXES.map(|other| words_of(&story).has(other) != (other == part));
            click(&mut story, part);
            assert_eq!(BOXES.map(|other| words_of(&story).has(other)), expected, "{part:?}");
        }
        assert!(story.labels.shows("leases"));
    }

    #[test]
    fn the_first_click_takes_away_only_its_part_and_the_second_one_brings_the_picture_back() {
        let mut story = parse(scenarios::find("lease-clock-skew").expect("a story").text).expect("its text").scenario;
        let violations = BOXES[8];

        click(&mut story, violations);
        let shown = ["leases", "durability", "violations"].map(|word| story.labels.shows(word));
        assert_eq!(shown, [true, false, false]);

        click(&mut story, violations);
        assert_eq!(story.labels.show, None);
    }
}
