//! The table of a language: the translation of each text and template of the page. The build generates it from a
//! catalog in `www/lang`.
//!
//! ```text
//! {server} is the leader of term {term}.
//! {server} 是任期 {term} 的领导者。
//! ```
//!
//! A row is two lines. An empty line ends it. The first line is the text or the template of the source, letter by
//! letter, or its [`key()`]. The second may have its gaps in any order. `{n|one:…|other:…}` picks by the plural form
//! that the language has for the number in the gap `n`.

mod key;

use std::collections::HashMap;

use raft_sim_scenario::hasher::stable_hash;
use raft_sim_scenario::text::{Form, Piece, Text, argument, capital, pieces};

use self::key::key;

/// The translations of one language.
#[derive(Debug, Default)]
pub struct Table {
    /// The translation of each English text, template or key.
    rows: HashMap<String, String>,
    /// Returns the plural category of a number, such as `one` or `other`.
    plural: Option<fn(u64) -> String>,
}

impl Table {
    /// Parses a table. Returns `None` if a row lacks its translation. Of two rows for one text, the last one counts.
    pub fn read(text: &str, plural: Option<fn(u64) -> String>) -> Option<Table> {
        let mut rows = HashMap::new();
        let mut lines = text.lines();
        while let Some(english) = lines.find(|line| !line.is_empty()) {
            let translation = lines.next().filter(|line| !line.is_empty())?;
            rows.insert(english.to_owned(), translation.to_owned());
        }
        Some(Table { rows, plural })
    }

    fn row(&self, english: &str) -> Option<&str> {
        self.rows.get(english).or_else(|| self.rows.get(&key(english))).map(String::as_str)
    }

    /// Returns a text in this language. A text without a row stays in English.
    pub fn say(&self, text: &Text) -> String {
        match text.form() {
            Form::Verbatim => text.as_str().to_owned(),
            Form::Words => self.look_up(text),
            // A template without a row stays in English with all its arguments, except if it only joins them.
            Form::Template(template, _) if self.row(template).is_none() && has_words(template) => {
                text.as_str().to_owned()
            }
            Form::Template(template, arguments) => self.fill(template, arguments),
            Form::Sentences(sentences) => sentences.iter().map(|sentence| self.say(sentence)).fold(String::new(), join),
            Form::Capital(clause) => {
                let translation = self.say(clause);
                capital(&translation).unwrap_or(translation)
            }
        }
    }

    /// Translates a text without gaps, and keeps the whitespace around it.
    fn look_up(&self, text: &str) -> String {
        let trimmed = text.trim();
        let Some(translation) = self.row(trimmed) else {
            return text.to_owned();
        };

        let start = text.len() - text.trim_start().len();
        [&text[..start], translation, &text[start + trimmed.len()..]].concat()
    }

    /// Translates a template, and fills its gaps with the translated arguments.
    fn fill(&self, template: &str, arguments: &[Text]) -> String {
        let argument = |name: &str| argument(template, arguments, name);
        let row = self.row(template).unwrap_or(template);

        let say = |piece| match piece {
            Piece::Words(words) => words.to_owned(),
            Piece::Gap(gap) => match gap.split_once('|') {
                None => argument(gap).map(|text| self.say(text)).unwrap_or_default(),
                Some((name, forms)) => argument(name).map(|number| self.plural(number, forms)).unwrap_or_default(),
            },
        };
        pieces(row).map(say).collect()
    }

    /// Picks the form for a number from `one:server|other:servers`. The last form is the fallback.
    fn plural(&self, number: &str, forms: &str) -> String {
        let category = match self.plural {
            Some(category_of) => category_of(number.parse().unwrap_or(0)),
            None => "other".to_owned(),
        };

        let mut forms = forms.split('|').filter_map(|form| form.split_once(':'));
        let fallback = forms.clone().next_back();
        let (_, words) = forms.find(|(name, _)| *name == category).or(fallback).unwrap_or_default();
        words.to_owned()
    }
}

/// Joins two sentences. Chinese sentences have no space between them.
fn join(text: String, next: String) -> String {
    let space = if text.ends_with(|last: char| last.is_ascii()) { " " } else { "" };
    [text.as_str(), space, &next].concat()
}

fn has_words(template: &str) -> bool {
    pieces(template).any(|piece| matches!(piece, Piece::Words(words) if words.contains(char::is_alphabetic)))
}

/// Returns a text in an artificial right-to-left language. It shows texts that are not translated, and parts of the
/// page that do not change their direction.
pub fn mirrored(text: &str) -> String {
    if !text.chars().any(char::is_alphabetic) {
        return text.to_owned();
    }

    // U+202E overrides the direction to right-to-left, and U+202C ends that.
    ["\u{202e}⟦", text, "⟧\u{202c}"].concat()
}

#[cfg(test)]
mod tests;
