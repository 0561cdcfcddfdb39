//! The statement `supplied`, which keeps a text about one run from being shown over another.
//!
//! A *text* is a caption, a question, a mark or an expectation. Its *fingerprint* is a hash of its words, and a hash of
//! the run that it describes: the setup, and the script up to the text. The statement lists the fingerprints that the
//! texts had when the library or a search supplied them.
//!
//! A text with listed words and another run is *outdated*, and becomes an [`Action::Hidden`]. It stays in the
//! scenario's text, so it returns with its run. Any other text is the user's, even a supplied one that they reworded.
//!
//! Links store the fingerprints, so a change to the hashed text would hide the texts of stored runs.

use alloc::boxed::Box;
use alloc::format;
use alloc::vec::Vec;
use core::fmt;

use crate::format::trigger;
use crate::hasher::stable_hash;
use crate::remark::ends_in_stop;
use crate::{Action, Lines, Scenario, Step, format_action};

/// The identity of a text in its run.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Fingerprint {
    words: u32,
    /// The hashes of the setup and of the script, joined by XOR so that either can be exchanged.
    run: u32,
}

impl Fingerprint {
    /// Parses its 16 hexadecimal digits.
    pub(crate) fn parse(digits: &str) -> Option<Fingerprint> {
        if digits.len() != 16 || !digits.bytes().all(|byte| byte.is_ascii_hexdigit()) {
            return None;
        }
        let number = u64::from_str_radix(digits, 16).ok()?;
        Some(Fingerprint { words: (number >> 32) as u32, run: number as u32 })
    }
}

impl fmt::Display for Fingerprint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:08x}{:08x}", self.words, self.run)
    }
}

/// A text with its place in the script.
struct PlacedText {
    step: usize,
    action: usize,
    present: Fingerprint,
    /// Its fingerprint in the statement `supplied`; `None` for a text of the user.
    listed: Option<Fingerprint>,
}

impl Action {
    /// Returns the action as the scenario's text has it, even if it is hidden.
    pub fn revealed(&self) -> &Action {
        if let Action::Hidden(action) = self { action } else { self }
    }

    /// Returns true for a text that belongs to another run.
    pub fn is_hidden(&self) -> bool {
        matches!(self, Action::Hidden(_))
    }

    fn hide(&mut self) {
        *self = Action::Hidden(Box::new(self.clone()));
    }
}

impl Step {
    /// Returns the step as the scenario's text has it.
    pub(crate) fn revealed(&self) -> Step {
        let actions = self.actions.iter().map(|action| action.revealed().clone()).collect();
        Step { trigger: self.trigger.clone(), actions }
    }

    /// Hides the reasons and the choices of messages whose question or stop is hidden.
    fn hide_dependent_remarks(&mut self) {
        for index in 0..self.actions.len() {
            let before = &self.actions[..index];
            let has_lost_its_text = match self.actions[index] {
                Action::Because(_) => before.last().is_some_and(Action::is_hidden),
                Action::PointMessages(_) => !ends_in_stop(before),
                _ => false,
            };
            if has_lost_its_text {
                self.actions[index].hide();
            }
        }
    }
}

impl Scenario {
    /// Returns the fingerprints of its texts in this run, from a step on.
    pub fn fingerprints(&self, first_step: usize) -> Vec<Fingerprint> {
        self.texts().iter().filter(|text| text.step >= first_step).map(|text| text.present).collect()
    }

    /// Returns the scenario in which its texts from a step on count as supplied for this run.
    #[must_use]
    pub fn supplied_from(self, first_step: usize) -> Scenario {
        let fingerprints = self.fingerprints(first_step);
        self.with_supplied(&fingerprints)
    }

    /// Returns the scenario with more fingerprints of supplied texts. It keeps only those whose texts it has, and hides
    /// the outdated texts.
    #[must_use]
    pub fn with_supplied(mut self, more: &[Fingerprint]) -> Scenario {
        for fingerprint in more {
            if !self.labels.supplied.contains(fingerprint) {
                self.labels.supplied.push(*fingerprint);
            }
        }
        if !self.labels.supplied.is_empty() {
            self.labels.supplied = self.texts().iter().filter_map(|text| text.listed).collect();
        }
        self.hide_outdated_texts();
        self
    }

    /// Returns the scenario with the supplied texts of `before`, to which it only adds a step with a text. That step
    /// shortens the wait of the next one, so the same run has other fingerprints.
    #[must_use]
    pub fn with_supplied_of_same_run(mut self, before: &Scenario) -> Scenario {
        let mut new_texts = self.texts().into_iter();
        self.labels.supplied.clear();
        for old in before.texts() {
            let Some(new) = new_texts.find(|new| new.present.words == old.present.words) else { break };
            if let Some(Fingerprint { words, run }) = old.listed {
                self.labels.supplied.push(Fingerprint { words, run: run ^ old.present.run ^ new.present.run });
            }
        }
        self
    }

    /// Hides the supplied texts that describe another run, and shows all others. The parser does this, and so must
    /// any code that changes a run.
    pub fn hide_outdated_texts(&mut self) {
        if self.labels.supplied.is_empty() && !self.actions().any(Action::is_hidden) {
            return;
        }

        self.steps = self.steps.iter().map(Step::revealed).collect();
        for text in self.texts() {
            if text.listed.is_some_and(|listed| listed != text.present) {
                self.steps[text.step].actions[text.action].hide();
            }
        }
        self.steps.iter_mut().for_each(Step::hide_dependent_remarks);
    }

    /// Returns each hidden action with its line in the text.
    pub fn hidden_lines<'s>(&'s self, lines: &'s Lines) -> impl Iterator<Item = (u32, &'s Action)> {
        self.steps.iter().enumerate().flat_map(move |(step, Step { actions, .. })| {
            let hidden = actions.iter().enumerate().filter(|(_, action)| action.is_hidden());
            hidden.map(move |(index, action)| (lines.action(step, index), action.revealed()))
        })
    }

    /// Returns its texts, including the hidden ones.
    fn texts(&self) -> Vec<PlacedText> {
        let setup = self.setup_hash();
        let script = self.script_hashes();

        let mut texts = Vec::new();
        for (position, line) in script.iter().enumerate() {
            let mut later_moves = script[position..].iter().filter(|later| !later.action.is_remark());
            // A question and a time limit also speak about the future.
            let last_described = match line.action {
                Action::Note(_) | Action::Stop { .. } | Action::Mark(_) | Action::Expect { within: None, .. } => None,
                Action::Ask(_) => later_moves.next(),
                Action::Expect { .. } => later_moves.next_back(),
                _ => continue,
            };
            let future = last_described.map_or(0, |later| later.hash.rotate_left(1));

            let words = stable_hash(format_action(line.action).as_bytes());
            let present = Fingerprint { words, run: setup ^ line.hash ^ future };
            texts.push(PlacedText { step: line.step, action: line.index, present, listed: None });
        }

        assign(&self.labels.supplied, &mut texts);
        texts
    }

    /// Returns each action with the hash of the triggers and moves up to it. A *move* is any action but a remark.
    fn script_hashes(&self) -> Vec<HashedLine<'_>> {
        let extended = |hash: u32, line: &str| stable_hash(format!("{hash} {line}").as_bytes());

        let mut lines = Vec::new();
        let mut hash = 0;
        for (step, Step { trigger: own_trigger, actions }) in self.steps.iter().enumerate() {
            let before_step = hash;
            hash = extended(hash, &trigger(own_trigger));
            for (index, action) in actions.iter().map(Action::revealed).enumerate() {
                if !action.is_remark() {
                    hash = extended(hash, &format_action(action));
                }
                lines.push(HashedLine { step, index, action, hash });
            }

            let changes_nothing = actions.iter().all(Action::is_remark) && !self.can_delay_next(step);
            if changes_nothing {
                hash = before_step;
            }
        }
        lines
    }
}

/// An action of the script, with the hash of the run up to it.
struct HashedLine<'s> {
    step: usize,
    index: usize,
    action: &'s Action,
    hash: u32,
}

/// Gives each listed fingerprint to one text. A story can have the same words twice, so the texts that are still in
/// their runs choose first.
fn assign(listed: &[Fingerprint], texts: &mut [PlacedText]) {
    let mut outdated = listed.to_vec();
    for text in texts.iter_mut().filter(|text| listed.contains(&text.present)) {
        text.listed = Some(text.present);
        outdated.retain(|fingerprint| *fingerprint != text.present);
    }

    for text in texts.iter_mut().filter(|text| text.listed.is_none()) {
        if let Some(index) = outdated.iter().position(|fingerprint| fingerprint.words == text.present.words) {
            text.listed = Some(outdated.remove(index));
        }
    }
}

#[cfg(test)]
mod tests {
    use alloc::string::String;

    use super::*;
    use crate::parse;

    const STORY: &str = "raft 1\nservers 3\nbug double-vote\nbug no-dedup\n\
                         at 0ms timeout S1\nnote A\npoint messages none\nexpect safe\n\
                         at 50ms ask \"B\" (S1) S2\nbecause C\n\
                         at 100ms crash S1\nstop D\npoint S2\nexpect leader within 2s\n\
                         at 200ms restart S1\nexpect safe\n";

    /// Returns the story after an edit of its text, which lists all its texts as supplied.
    fn edited(old: &str, new: &str) -> Scenario {
        let supplied = parse(STORY).expect("a story").scenario.supplied_from(0);
        let line = supplied.labels.lines().concat();
        assert!(STORY.contains(old), "{old}");
        parse(&format!("{}{line}\n", STORY.replace(old, new))).expect(new).scenario
    }

    /// Returns the first letter of each remark that is shown.
    fn shown(scenario: &Scenario) -> String {
        let remarks = scenario.actions().filter(|action| action.is_remark() && !action.is_hidden());
        remarks.filter_map(|action| format_action(action).chars().next()).collect()
    }

    #[test]
    fn a_supplied_text_is_shown_while_the_run_that_it_describes_is_the_same() {
        for (old, new, expected) in [
            ("servers 3", "servers 3\ntitle Mine\nclients 2\nset speed 10\nname S1 Ann", "npeabsee"),
            ("bug double-vote\nbug no-dedup", "bug no-dedup\nbug double-vote", "npeabsee"),
            ("at 50ms", "at 20ms mark Mine\nat 50ms", "npemabsee"),
            ("bug double-vote\n", "", ""),
            ("servers 3", "servers 5", ""),
            ("servers 3", "servers 3\nseed 2", ""),
            ("servers 3", "servers 3\nset latency 40ms", ""),
            ("servers 3", "servers 3\nrule may-vote-for = true", ""),
            ("at 100ms", "at 90ms", "npe"),
            ("restart S1", "crash S2", "npeabs"),
            ("restart S1\nexpect safe", "restart S1\nexpect safe\nat 1s crash S2\nexpect safe", "npeabsee"),
            ("at 0ms timeout S1\nnote A", "seed 2\nat 0ms timeout S1\nnote My words", "np"),
        ] {
            let scenario = edited(old, new);
            assert_eq!(shown(&scenario), expected, "{new}");

            let text = crate::format(&scenario);
            assert!(["because C", "point messages none", "point S2"].iter().all(|line| text.contains(line)), "{text}");
            assert_eq!(parse(&text).expect("its own text").scenario, scenario);
        }
    }

    #[test]
    fn hidden_texts_return_with_their_run() {
        let mut scenario = Scenario { seed: 1, ..edited("servers 3", "servers 3\nseed 2") };
        scenario.hide_outdated_texts();
        assert_eq!(scenario, parse(STORY).expect("a story").scenario.supplied_from(0));
    }

    #[test]
    fn a_damaged_fingerprint_is_refused() {
        for digits in ["", "12345", "+123456789abcdef", "0123456789abcdeg"] {
            assert!(parse(&format!("raft 1\nsupplied {digits}\n")).is_err(), "{digits}");
        }
    }
}
