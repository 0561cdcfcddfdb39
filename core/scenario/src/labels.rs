//! The labels of a run: the names of its servers, the parts and the first index that its picture shows, its look, its
//! start, its ending, and the origin of its texts. They change no event, so statements and JSON keep `S1`.
//!
//! `==` and [`format`](crate::format()) see the labels, and the pointers of the stops. A mark, a stored key or a
//! recording must not depend on either, so it starts from [`Scenario::without_labels`].

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::{ServerId, Time};

use crate::pointer::caption_of;
use crate::supplied::Fingerprint;
use crate::text::Text;
use crate::{Action, Change, Network, Scenario, Trigger, units, whole_clean_text};

/// The maximum number of characters in the name of a server.
pub const MAX_NAME: usize = 20;

/// The labels of a run without any.
pub static NO_LABELS: Labels = Labels {
    names: Vec::new(),
    hidden_entries: 0,
    show: None,
    says_drawn: false,
    starts_at_stop: false,
    ends_at_stop: false,
    supplied: Vec::new(),
};

/// The statements `drawn`, `starts-at-stop`, `ends-at-stop`, `name`, `first-index`, `show` and `supplied`.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Labels {
    /// In the order of the servers. No two names are equal.
    names: Vec<(ServerId, String)>,
    /// The number of entries before [`Labels::first_index`].
    hidden_entries: u64,
    /// The words of the lines `show`. Without such a line, the picture has all that the run uses.
    pub show: Option<Vec<&'static str>>,
    /// True if the text has the line `drawn`.
    pub says_drawn: bool,
    /// True if the text has the line `starts-at-stop`.
    pub starts_at_stop: bool,
    /// True if the text has the line `ends-at-stop`.
    pub ends_at_stop: bool,
    /// The texts that the library or a search has supplied. Related runs share all labels but this one.
    pub supplied: Vec<Fingerprint>,
}

impl Labels {
    /// Returns true if the run has no labels.
    pub fn is_empty(&self) -> bool {
        *self == NO_LABELS
    }

    /// Returns the labels for another run of the same servers: only their names and the first index.
    #[must_use]
    pub fn without_look(&self) -> Labels {
        Labels { names: self.names.clone(), hidden_entries: self.hidden_entries, ..Labels::default() }
    }

    /// Returns the labels with other words of `show`.
    #[must_use]
    pub fn showing(&self, show: Option<Vec<&'static str>>) -> Labels {
        Labels { show, ..self.clone() }
    }

    /// Returns true if a line `show` has this word.
    pub fn shows(&self, word: &str) -> bool {
        self.show.as_ref().is_some_and(|words| words.contains(&word))
    }

    /// Returns true if the run's violations are announced: it has no `show`, or one that names them.
    pub fn shows_violations(&self) -> bool {
        self.show.is_none() || self.shows("violations")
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

    /// Returns its statements in the header.
    pub(crate) fn lines(&self) -> Vec<String> {
        let names = self.names.iter().map(|(server, name)| format!("name {server} {name}"));
        let first_index = (self.hidden_entries > 0).then(|| format!("first-index {}", self.first_index()));
        let show = self.show.as_ref().map(|words| [&["show"], &words[..]].concat().join(" "));
        let drawn = self.says_drawn.then(|| "drawn".into());
        let start = self.starts_at_stop.then(|| "starts-at-stop".into());
        let ending = self.ends_at_stop.then(|| "ends-at-stop".into());
        let fingerprints = Vec::from_iter(self.supplied.iter().map(Fingerprint::to_string));
        let supplied = (!fingerprints.is_empty()).then(|| format!("supplied {}", fingerprints.join(" ")));
        drawn
            .into_iter()
            .chain(start)
            .chain(ending)
            .chain(names)
            .chain(first_index)
            .chain(show)
            .chain(supplied)
            .collect()
    }
}

impl Scenario {
    /// Returns true for a story of the whiteboard.
    pub fn is_drawn(&self) -> bool {
        self.labels.says_drawn || self.looks_drawn()
    }

    /// Guesses whether a text without the line `drawn` comes from the whiteboard: it has stops, its network is manual,
    /// and no time passes.
    pub fn looks_drawn(&self) -> bool {
        let mut actions = self.actions();
        // The whiteboard has no place for notes and questions.
        !actions.clone().any(|action| matches!(action, Action::Note(_) | Action::Ask(_)))
            && self.settings.iter().any(|set| set.change == Change::Network(Network::Manual))
            && self.goals.is_empty()
            && self.steps.iter().all(|step| step.trigger == Trigger::At(Time::ZERO))
            && actions.any(|action| matches!(action, Action::Stop { .. }))
    }

    /// Returns true if a reader begins at the first stop: the story says so or is drawn, and has no introduction.
    pub fn opens_at_first_stop(&self) -> bool {
        (self.labels.starts_at_stop || self.is_drawn()) && self.about.is_empty()
    }

    /// Returns this edited copy of a story, drawn if the story was. An older text is only guessed to be drawn, and the
    /// edit can spoil the guess.
    #[must_use]
    pub fn with_look_of(mut self, story: &Scenario) -> Scenario {
        self.labels.says_drawn |= story.is_drawn() && !self.is_drawn();
        self
    }

    /// Returns the scenario with the labels of a related run, such as another branch. The steps can differ, so the
    /// second stop with a caption gets the pointer of the other run's second stop with that caption.
    #[must_use]
    pub fn with_labels_of(mut self, other: &Scenario) -> Scenario {
        let supplied = core::mem::take(&mut self.labels.supplied);
        self.labels = Labels { supplied, ..other.labels.clone() };

        for (index, step) in other.steps.iter().enumerate() {
            let Some(pointer) = step.pointer() else { continue };
            let caption = caption_of(step);
            let repeats = other.steps[..index].iter().filter(|earlier| caption_of(earlier) == caption).count();
            if let Some(own) = self.steps.iter_mut().filter(|own| caption_of(own) == caption).nth(repeats) {
                own.set_pointer(Some(pointer.clone()));
            }
        }

        self.drop_stale_pointers();
        self
    }

    /// Like [`Scenario::with_labels_of`], but none of its own pointers stays.
    #[must_use]
    pub fn relabelled(&self, other: &Scenario) -> Scenario {
        Scenario { labels: self.labels.clone(), ..self.without_labels() }.with_labels_of(other)
    }
}
