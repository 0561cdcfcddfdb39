//! The text inside a log entry or on a message, such as `x=7`, and its short form for narrow spaces.
//!
//! This [`Caption`] is not the sentence that a story shows at a stop.

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::{Entry, Index, Payload};
use raft_sim_engine::world::kv_store::Operation;
use raft_sim_scenario::text::Text;

use crate::moment::Moment;
use crate::text;
use crate::wording::Wording;

/// A text with the thing that it describes, from which the short form is built only when it is needed.
pub struct Caption<'a> {
    pub text: Text,
    source: Source<'a>,
}

enum Source<'a> {
    Entry(&'a Entry),
    Operation(&'a Operation),
    Configuration { short: Text },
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
        if text.is_empty() || text::only_announces_change(entry, moment.rules) {
            return Caption::plain(text);
        }

        if let Payload::Membership(new) = &entry.payload {
            let Wording { long, short } = text::configuration(moment.members_before(new), new);
            return Caption { text: long, source: Source::Configuration { short } };
        }
        Caption { text, source: Source::Entry(entry) }
    }

    /// Returns the content of an entry, or its index if the author has given only its term.
    pub fn of_entry_or_index(moment: &Moment<'_>, index: Index, entry: &'a Entry) -> Self {
        if moment.is_drawn(entry) { Caption::plain(text::entry(index.0)) } else { Caption::of_entry(moment, entry) }
    }

    /// Returns the content of an entry in a log, which can be that of another implementation.
    pub fn in_log(moment: &Moment<'_>, entry: &'a Entry) -> Self {
        match moment.caption {
            Some(logged) => Caption { text: Text::verbatim(logged(&entry.payload)), source: Source::LoggedValue },
            None => Caption::of_entry(moment, entry),
        }
    }

    pub fn of_operation(operation: &'a Operation) -> Self {
        Caption { text: Text::verbatim(operation), source: Source::Operation(operation) }
    }

    /// Returns its words on two lines: a key and its value, or a server and what it does.
    pub fn two_lines(&self, say: impl Fn(&Text) -> String) -> Option<(String, String)> {
        if let Source::Configuration { .. } = self.source {
            return say(&self.text).rsplit_once(' ').map(|(server, verb)| (server.into(), verb.into()));
        }

        let (key, value) = self.text.split_at(self.text.find('=')?);
        Some((key.into(), value.into()))
    }

    /// Returns the short forms, the best one first. The first letters of the text alone would often say nothing.
    pub fn short_forms(&self) -> Vec<Text> {
        match &self.source {
            Source::Entry(entry) => text::short_entry(entry),
            Source::Operation(operation) => text::short_operation(operation).into_iter().collect(),
            Source::LoggedValue => text::short_logged_value(&self.text),
            Source::Configuration { short } => Vec::from([short.clone()]),
            Source::Plain => Vec::new(),
        }
    }
}
