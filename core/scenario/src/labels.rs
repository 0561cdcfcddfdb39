//! The labels of a run: the names of its servers, the first index that its picture shows, its look, its start and its
//! ending. They change no event, so statements and JSON keep `S1`.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::ServerId;

use crate::pointer::{Pointer, Pointers};
use crate::text::Text;
use crate::{Scenario, units, whole_clean_text};

/// The maximum number of characters in the name of a server.
pub const MAX_NAME: usize = 20;

/// The labels of a run without any.
pub static NO_LABELS: Labels = Labels {
    names: Vec::new(),
    hidden_entries: 0,
    says_drawn: false,
    starts_at_stop: false,
    ends_at_stop: false,
    pointers: Pointers::NONE,
};

/// A scenario with its names and its look. Whatever shows a run to a person takes this value, so it cannot forget them.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Labelled {
    /// The scenario.
    pub scenario: Arc<Scenario>,
    /// Its labels.
    pub labels: Arc<Labels>,
}

impl Labelled {
    /// Joins a scenario and its labels.
    pub fn new(scenario: impl Into<Arc<Scenario>>, labels: impl Into<Arc<Labels>>) -> Labelled {
        Labelled { scenario: scenario.into(), labels: labels.into() }
    }

    /// Returns a scenario that has no labels, such as one of the library.
    pub fn plain(scenario: impl Into<Arc<Scenario>>) -> Labelled {
        Labelled::new(scenario, Labels::default())
    }

    /// Returns true for a story of the whiteboard.
    pub fn is_drawn(&self) -> bool {
        self.labels.is_drawn(&self.scenario)
    }

    /// Returns true if a reader begins at the first stop: the story says so or is drawn, and has no introduction.
    pub fn opens_at_first_stop(&self) -> bool {
        (self.labels.starts_at_stop || self.is_drawn()) && self.scenario.about.is_empty()
    }

    /// Returns a variant of this run, with the same names and the same look.
    #[must_use]
    pub fn with_scenario(&self, scenario: impl Into<Arc<Scenario>>) -> Labelled {
        let mut variant = Labelled::new(scenario, self.labels.clone());
        // An older text is only guessed to be drawn, and the change can spoil the guess.
        if self.is_drawn() && !variant.is_drawn() {
            Arc::make_mut(&mut variant.labels).says_drawn = true;
        }
        variant
    }

    /// Returns a variant with other captions. If no step is gone, each keeps its pointer.
    #[must_use]
    pub fn reworded(&self, scenario: Scenario) -> Labelled {
        let mut variant = self.with_scenario(scenario);
        if variant.scenario.steps.len() == self.scenario.steps.len() {
            // A pointer is stored under its caption, so each one has to be set again.
            Arc::make_mut(&mut variant.labels).pointers = Pointers::NONE;
            for step in 0..self.scenario.steps.len() {
                variant.set_pointer(step, self.pointer(step).cloned());
            }
        }
        variant
    }

    /// Returns the pointer of the stop in a step.
    pub fn pointer(&self, step: usize) -> Option<&Pointer> {
        self.labels.pointers.get(&self.scenario, step)
    }

    /// Sets or removes the pointer of the stop in a step.
    pub fn set_pointer(&mut self, step: usize, pointer: Option<Pointer>) {
        Arc::make_mut(&mut self.labels).pointers.set(&self.scenario, step, pointer);
    }

    /// Returns the canonical text.
    pub fn format(&self) -> String {
        self.labels.format(&self.scenario)
    }
}

/// The statements `drawn`, `starts-at-stop`, `ends-at-stop`, `name`, `first-index` and `point`.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Labels {
    /// In the order of the servers. No two names are equal.
    names: Vec<(ServerId, String)>,
    /// The number of entries before [`Labels::first_index`].
    hidden_entries: u64,
    /// True if the text has the line `drawn`.
    pub says_drawn: bool,
    /// True if the text has the line `starts-at-stop`.
    pub starts_at_stop: bool,
    /// True if the text has the line `ends-at-stop`.
    pub ends_at_stop: bool,
    /// The things that the stops point at.
    pub pointers: Pointers,
}

impl Labels {
    /// Returns true if the run has no labels.
    pub fn is_empty(&self) -> bool {
        *self == NO_LABELS
    }

    /// Returns true if a scenario with these labels is a story of the whiteboard.
    pub fn is_drawn(&self, scenario: &Scenario) -> bool {
        self.says_drawn || scenario.is_drawn_story()
    }

    /// Returns the name that the author gave to a server.
    pub fn own_name(&self, server: ServerId) -> Option<&str> {
        self.names.iter().find(|(id, _)| *id == server).map(|(_, name)| name.as_str())
    }

    /// Returns the name under which a server appears.
    pub fn name(&self, server: ServerId) -> String {
        self.own_name(server).map_or_else(|| server.to_string(), String::from)
    }

    /// Names a server. An empty name restores `S1`. A name that is too long or taken changes nothing.
    pub fn set_name(&mut self, server: ServerId, typed: &str) -> Result<(), Text> {
        let name = whole_clean_text(typed, MAX_NAME)?;
        if self.names.iter().any(|(id, other)| *id != server && *other == name) {
            return Err(text!("another server has the name \"{name}\"", name = Text::verbatim(&name)));
        }

        self.names.retain(|(id, _)| *id != server);
        if !name.is_empty() && name != server.to_string() {
            self.names.insert(self.names.partition_point(|(id, _)| *id < server), (server, name));
        }
        Ok(())
    }

    /// Returns the first index that has a column in the picture.
    pub fn first_index(&self) -> u64 {
        self.hidden_entries + 1
    }

    /// Hides the columns before an index.
    pub fn set_first_index(&mut self, index: u64) {
        self.hidden_entries = index.saturating_sub(1);
    }

    /// Returns a sentence of the product with these names. The words of an author stay as they are.
    pub fn named(&self, text: Text) -> Text {
        if self.names.is_empty() { text } else { text.with_verbatim(&|words| self.renamed(words)) }
    }

    /// Returns a list such as `S1, S2` with these names; `None` for any other text, such as a statement.
    fn renamed(&self, list: &str) -> Option<String> {
        let is_separator = |c: char| " ,–|".contains(c);

        let mut renamed = String::new();
        for piece in list.split_inclusive(is_separator) {
            let (word, separator) = piece.split_at(piece.trim_end_matches(is_separator).len());
            if !word.is_empty() {
                renamed += &self.name(ServerId(units::named(word, 'S')?));
            }
            renamed += separator;
        }
        Some(renamed)
    }

    /// Returns the canonical text of a scenario with these labels.
    pub fn format(&self, scenario: &Scenario) -> String {
        crate::format::with_labels(scenario, &self.lines(), &self.pointers)
    }

    /// Returns its statements in the header, which are all but `point`.
    pub(crate) fn lines(&self) -> Vec<String> {
        let names = self.names.iter().map(|(server, name)| format!("name {server} {name}"));
        let first_index = (self.hidden_entries > 0).then(|| format!("first-index {}", self.first_index()));
        let drawn = self.says_drawn.then(|| "drawn".into());
        let start = self.starts_at_stop.then(|| "starts-at-stop".into());
        let ending = self.ends_at_stop.then(|| "ends-at-stop".into());
        drawn.into_iter().chain(start).chain(ending).chain(names).chain(first_index).collect()
    }
}
