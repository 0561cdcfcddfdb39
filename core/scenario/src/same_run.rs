//! Every definition of "the same run": which parts of a scenario count for which purpose.
//!
//! The table below has a row for each part of the header, and a column for each [`Purpose`]. A new field of
//! [`Scenario`] does not compile until it has its row. The methods after the table add what counts in the steps.
//!
//! Links, browsers and `wordings.txt` store hashes of the texts that this module returns. So no mark in the columns
//! `Unlabelled`, `Story`, `Setup`, `Solution` and `Wording` may change, and a new part prints nothing by default.

#[cfg(test)]
mod tests;

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::compact;

use crate::hasher::stable_hash;
use crate::rule::Rule;
use crate::{Action, Change, Scenario, Step, Trigger, format, format_step};

/// A reason to compare two scenarios, in the order of the table's columns.
#[derive(Clone, Copy)]
enum Purpose {
    /// A verdict that is already known still holds.
    Verdict,
    /// A branch, a mark or a recording belongs to this run, whatever its names and its look.
    Unlabelled,
    /// A story with other words keeps its moment and its embeds.
    Story,
    /// A timeline keeps the past that it has simulated.
    Start,
    /// A [supplied](crate::supplied) text still describes the run.
    Setup,
    /// A solution belongs to its exercise. It stays valid when the goals and limits of the exercise change.
    Solution,
    /// A scenario is recognised as a story of the library.
    Wording,
    /// A branch is not named "other rules".
    Rules,
    /// A branch is not named "other settings".
    Settings,
}

const COLUMNS: usize = Purpose::Settings as usize + 1;

/// Defines the two operations on a header from the table. `x` marks a part that counts.
macro_rules! parts {
    (@counts x) => { true };
    (@counts -) => { false };
    ($($part:ident [$($mark:tt)*])*) => {
        impl Scenario {
            /// Returns the parts that count, with the defaults for all others and without steps.
            fn header_for(&self, purpose: Purpose) -> Scenario {
                let Scenario { $($part,)* steps: _ } = self;
                let mut header = Scenario::default();
                $(if purpose.is_in(const { row([$(parts!(@counts $mark)),*]) }) {
                    header.$part = Clone::clone($part);
                })*
                header
            }

            /// Returns true if the parts that count are equal.
            fn has_same_header(&self, other: &Scenario, purpose: Purpose) -> bool {
                $((!purpose.is_in(const { row([$(parts!(@counts $mark)),*]) }) || self.$part == other.$part))&&*
            }
        }
    };
}

parts! {
    //               Verdict  Unlabelled  Story  Start  Setup  Solution  Wording  Rules  Settings
    title          [    x         x         -      -      -       -         x       -       -    ]
    about          [    x         x         -      -      -       -         x       -       -    ]
    author         [    x         x         x      x      -       -         x       -       -    ]
    lang           [    x         x         x      x      -       -         x       -       -    ]
    protocol       [    x         x         x      x      x       x         x       -       -    ]
    servers        [    x         x         x      x      x       x         -       -       x    ]
    learners       [    x         x         x      x      x       x         x       -       -    ]
    spares         [    x         x         x      x      x       x         x       -       -    ]
    sites          [    x         x         x      x      x       x         x       -       -    ]
    // A client changes nothing until a step uses it.
    clients        [    x         x         x      -      -       x         -       -       -    ]
    seed           [    x         x         x      x      x       x         -       -       x    ]
    // Only its name: its values are among the settings.
    preset         [    x         x         x      x      -       x         x       -       -    ]
    settings       [    x         x         x      x      x       x         x       -       x    ]
    bugs           [    x         x         x      x      x       x         x       x       -    ]
    rules          [    x         x         x      x      x       x         x       x       -    ]
    starts         [    x         x         x      x      x       x         x       -       -    ]
    goals          [    x         x         x      -      -       -         x       -       -    ]
    rules_to_write [    x         x         x      x      -       x         x       -       -    ]
    allow          [    x         x         x      x      -       -         x       -       -    ]
    given          [    x         x         x      -      -       -         x       -       -    ]
    watch          [    x         x         x      x      -       x         x       -       -    ]
    labels         [    x         -         -      -      -       -         -       -       -    ]
    // No text contains them, so they count only in comparisons and in the hash of the setup.
    programs       [    x         x         x      x      x       -         -       -       -    ]
}

/// Returns a row of the table as one bit for each column, which keeps the code of the page small.
const fn row(marks: [bool; COLUMNS]) -> u16 {
    let mut bits = 0;
    let mut column = 0;
    while column < COLUMNS {
        bits |= (marks[column] as u16) << column;
        column += 1;
    }
    bits
}

impl Purpose {
    fn is_in(self, row: u16) -> bool {
        row & (1 << self as u16) != 0
    }
}

/// The comparisons. They run at every edit, so they copy no scenario.
impl Scenario {
    /// Returns true if at most the texts in the steps of two runs differ. They then get the same verdict.
    pub fn eq_without_texts(&self, other: &Scenario) -> bool {
        self.is_same(other, Purpose::Verdict, Step::eq_without_texts)
    }

    /// Returns true if at most the labels and pointers of two scenarios differ.
    pub fn eq_without_labels(&self, other: &Scenario) -> bool {
        self.is_same(other, Purpose::Unlabelled, Step::eq_without_pointers)
    }

    /// Returns true if two scenarios differ, but only in their titles, descriptions, labels and the words of their
    /// captions.
    pub fn is_reworded(&self, other: &Scenario) -> bool {
        self.is_same(other, Purpose::Story, Step::eq_without_captions) && self != other
    }

    /// Returns true if a later version begins with the same world, apart from further clients that are idle so far.
    pub fn has_same_start(&self, later: &Scenario) -> bool {
        self.clients <= later.clients && self.has_same_header(later, Purpose::Start)
    }

    /// Returns true if both have the same bugs and edited rules.
    pub fn has_same_rules(&self, other: &Scenario) -> bool {
        self.has_same_header(other, Purpose::Rules)
    }

    /// Returns true if both start with the same servers, seed and settings.
    pub fn has_same_settings(&self, other: &Scenario) -> bool {
        self.has_same_header(other, Purpose::Settings)
    }

    /// Returns the number of its first steps that another scenario has too, whether their texts are hidden or not.
    pub fn common_steps(&self, other: &Scenario) -> usize {
        self.count_same_steps(other, Step::eq_when_revealed)
    }

    /// Returns the number of its first steps that have the same events in another scenario with the same start.
    pub fn steps_with_same_events(&self, other: &Scenario) -> usize {
        self.count_same_steps(other, Step::eq_without_pointers)
    }

    fn is_same(&self, other: &Scenario, purpose: Purpose, is_same_step: fn(&Step, &Step) -> bool) -> bool {
        self.steps.len() == other.steps.len()
            && self.has_same_header(other, purpose)
            && self.count_same_steps(other, is_same_step) == self.steps.len()
    }

    fn count_same_steps(&self, other: &Scenario, is_same_step: fn(&Step, &Step) -> bool) -> usize {
        self.steps.iter().zip(&other.steps).take_while(|(own, other)| is_same_step(own, other)).count()
    }
}

/// The texts and hashes that stand for a run in stored data.
impl Scenario {
    /// Returns the scenario without its labels and pointers.
    #[must_use]
    pub fn without_labels(&self) -> Scenario {
        let mut bare = self.header_for(Purpose::Unlabelled);
        bare.steps = self.steps.clone();
        for step in &mut bare.steps {
            step.set_pointer(None);
        }
        bare
    }

    /// Returns its text without title, description, labels and remarks, by which a story finds its embeds.
    pub fn text_without_words(&self) -> String {
        let mut bare = self.header_for(Purpose::Story);
        bare.steps = self.steps_with(|action| !action.is_remark());
        format(&bare)
    }

    /// Returns the hash of all in the header that decides the run.
    pub(crate) fn setup_hash(&self) -> u32 {
        let mut setup = self.header_for(Purpose::Setup);
        setup.settings.retain(|set| !matches!(set.change, Change::Speed(_)));
        // The order in which the user switches rules off does not matter.
        compact::sort_by_key(&mut setup.bugs, |bug| bug.name());

        let hash = stable_hash(format(&setup).as_bytes());
        if setup.programs.are_needed() { !hash } else { hash }
    }

    /// Returns the lines of its header that a solution must keep. The rules in `free` are the reader's.
    pub fn required_header(&self, free: &[Rule]) -> String {
        let mut header = self.header_for(Purpose::Solution);
        header.rules.retain(|edited| !free.contains(&edited.rule));
        format(&header)
    }

    /// Returns the hash of its required header and its first steps, for the line `given`.
    pub(crate) fn given_digest(&self, steps: usize) -> u32 {
        let mut text = self.required_header(&self.rules_to_write);
        for step in &self.steps[..steps] {
            text += &format_step(&step.without_texts());
        }
        stable_hash(text.as_bytes())
    }

    /// Returns its text without title, author, labels, texts, goals, limits, notes and answers. Copies of a solution
    /// have the same one.
    pub fn normalised_text(&self) -> String {
        let mut bare = self.header_for(Purpose::Solution);
        let is_kept = |action: &Action| !action.is_remark() || matches!(action, Action::Ask(_) | Action::Expect { .. });

        // A time without actions matters only if the next step counts from it.
        let mut steps = self.steps_with(is_kept).into_iter().peekable();
        while let Some(mut step) = steps.next() {
            let is_only_time = step.actions.is_empty() && matches!(step.trigger, Trigger::At(_));
            let next_is_relative = steps.peek().is_some_and(|next| matches!(next.trigger, Trigger::After(_)));
            if !is_only_time || next_is_relative {
                step.remove_answers();
                bare.steps.push(step);
            }
        }
        format(&bare)
    }

    /// Returns the lines of its header that a scenario keeps if it is derived from a story of the library.
    pub fn recognised_header(&self) -> String {
        format(&self.header_for(Purpose::Wording))
    }

    /// Returns its steps with only some of their actions.
    fn steps_with(&self, is_kept: fn(&Action) -> bool) -> Vec<Step> {
        let mut steps = self.steps.clone();
        for step in &mut steps {
            step.actions.retain(is_kept);
        }
        steps
    }
}

impl Step {
    /// Returns the step with empty texts. Solutions of an exercise stay valid when its texts change, and when their own
    /// actions hide one of them.
    #[must_use]
    pub fn without_texts(&self) -> Step {
        let mut step = self.revealed();
        step.set_pointer(None);
        step.actions
            .retain(|action| !matches!(action, Action::Because(_) | Action::PointMessages(_) | Action::NewStop));
        for action in &mut step.actions {
            if let Action::Note(text) | Action::Stop { caption: text, .. } | Action::Mark(text) = action {
                text.clear();
            }
        }
        step.remove_answers();
        step
    }

    /// Returns true if two steps are equal [without their texts](Step::without_texts).
    pub fn eq_without_texts(&self, other: &Step) -> bool {
        self == other || self.without_texts() == other.without_texts()
    }

    fn eq_without_pointers(&self, other: &Step) -> bool {
        self.eq_by(other, |own, other| match (own, other) {
            (Action::Stop { caption: own, pointer: _ }, Action::Stop { caption: other, pointer: _ }) => own == other,
            _ => own == other,
        })
    }

    fn eq_without_captions(&self, other: &Step) -> bool {
        self.eq_by(other, |own, other| (own.caption().is_some() && other.caption().is_some()) || own == other)
    }

    fn eq_when_revealed(&self, other: &Step) -> bool {
        self.eq_by(other, |own, other| own.revealed() == other.revealed())
    }

    fn eq_by(&self, other: &Step, is_same_action: fn(&Action, &Action) -> bool) -> bool {
        self.trigger == other.trigger
            && self.actions.len() == other.actions.len()
            && self.actions.iter().zip(&other.actions).all(|(own, other)| is_same_action(own, other))
    }
}
