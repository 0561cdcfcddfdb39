//! The text inside a log entry or on a message, such as `x=7`, and its short form for narrow spaces.

use raft_core::{Entry, Index};
use raft_sim_engine::world::kv_store::Operation;
use raft_sim_scenario::text::Text;

use crate::moment::Moment;
use crate::text;

/// A text with the thing that it describes, from which the short form is built only when it is needed.
pub struct Caption<'a> {
    pub text: Text,
    source: Source<'a>,
}

enum Source<'a> {
    Entry(&'a Entry),
    Operation(&'a Operation),
    LoggedValue,
    Plain,
}

impl<'a> Caption<'a> {
    /// Returns a caption without a short form.
    pub fn plain(text: Text) -> Self {
        Caption { text, source: Source::Plain }
    }

    /// Returns the content of an entry. It is empty if the author has given only the entry's term.
    pub fn of_entry(moment: &Moment<'_>, entry: &'a Entry) -> Self {
        let text = moment.caption_of(entry);
        if text.is_empty() { Caption::plain(text) } else { Caption { text, source: Source::Entry(entry) } }
    }

    /// Returns the content of an entry, or its index if the author has given only its term.
    pub fn of_entry_or_index(moment: &Moment<'_>, index: Index, entry: &'a Entry) -> Self {
        let source = if moment.is_drawn(entry) { Source::Plain } else { Source::Entry(entry) };
        Caption { text: moment.name_of(index, entry), source }
    }

    pub fn of_operation(operation: &'a Operation) -> Self {
        Caption { text: Text::verbatim(operation), source: Source::Operation(operation) }
    }

    /// Returns the value of an entry as another implementation has printed it.
    pub fn of_logged_value(value: &str) -> Self {
        Caption { text: Text::verbatim(value), source: Source::LoggedValue }
    }

    /// Returns a short form if the first letters of the text alone would say nothing.
    pub fn short_form(&self) -> Option<Text> {
        match self.source {
            Source::Entry(entry) => text::short_entry(entry),
            Source::Operation(operation) => text::short_operation(operation),
            Source::LoggedValue => text::short_logged_value(&self.text),
            Source::Plain => None,
        }
    }
}
