//! A text in two lengths, so that the picture can choose the one that fits.

use raft_sim_scenario::text::Text;

use crate::moment::ShownParts;

/// The same fact in long and in short words.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Wording {
    pub long: Text,
    pub short: Text,
}

/// Selects one of the texts of a [`Wording`].
#[derive(Clone, Copy)]
pub enum Length {
    Long,
    Short,
}

impl Wording {
    /// Returns the wording of a text that cannot be shortened.
    pub fn same(text: Text) -> Wording {
        Wording { long: text.clone(), short: text }
    }

    /// Replaces a text that the parts do not explain with the short one, or else with nothing.
    pub fn keep_words_of(&mut self, parts: ShownParts) {
        if !parts.explains(&self.short) {
            self.short = Text::default();
        }
        if !parts.explains(&self.long) {
            self.long = self.short.clone();
        }
    }

    pub fn get(&self, length: Length) -> &Text {
        match length {
            Length::Long => &self.long,
            Length::Short => &self.short,
        }
    }
}
