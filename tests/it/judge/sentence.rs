//! A sentence as its reader gets it: the kind of the sentence, and the names and numbers in its gaps.

use std::ops::RangeInclusive;

use raft_core::{Index, Position, ServerId, Term, Time};
use raft_sim::text::{Form, Text, argument};

/// A sentence or a clause.
#[derive(Clone, Copy)]
pub struct Sentence<'a> {
    pub text: &'a Text,
    /// The sentence that contains this clause, or that this sentence gives the reason for.
    pub outer: Option<&'a Sentence<'a>>,
}

/// Returns the single sentences of a text.
pub fn sentences(text: &Text) -> &[Text] {
    match text.form() {
        Form::Sentences(all) => all,
        Form::Capital(inner) => std::slice::from_ref(inner),
        _ => std::slice::from_ref(text),
    }
}

impl<'a> Sentence<'a> {
    pub fn of(text: &'a Text) -> Sentence<'a> {
        Sentence { text, outer: None }
    }

    /// Returns the template, which names the kind of the sentence.
    pub fn kind(&self) -> &'a str {
        self.text.template().unwrap_or(self.text)
    }

    /// Returns the text in a gap of this sentence, or of the outer one.
    pub fn gap(&self, name: &str) -> Option<&'a Text> {
        let own =
            if let Form::Template(template, all) = self.text.form() { argument(template, all, name) } else { None };
        own.or_else(|| self.outer?.gap(name))
    }

    pub fn clause(&self, name: &str) -> Option<Sentence<'_>> {
        Some(Sentence { text: self.gap(name)?, outer: Some(self) })
    }

    /// Returns the server in the first gap of the outermost sentence.
    pub fn subject(&self) -> Option<ServerId> {
        match (self.outer, self.text.form()) {
            (Some(outer), _) => outer.subject(),
            (None, Form::Template(_, all)) => all[0].strip_prefix('S')?.parse().ok().map(ServerId),
            _ => None,
        }
    }

    /// Returns true if a gap has these words.
    pub fn says(&self, name: &str, words: impl ToString) -> bool {
        self.gap(name).is_some_and(|text| text.trim_matches('"') == words.to_string())
    }

    pub fn numbers(&self, name: &str) -> Option<Vec<u64>> {
        Some(self.gap(name)?.split(|c: char| !c.is_ascii_digit()).filter_map(|part| part.parse().ok()).collect())
    }

    pub fn number(&self, name: &str) -> Option<u64> {
        self.gap(name)?.trim_start_matches(['S', 'C']).parse().ok()
    }

    pub fn count(&self, name: &str) -> Option<usize> {
        self.number(name).map(|number| number as usize)
    }

    pub fn server(&self, name: &str) -> Option<ServerId> {
        self.number(name).map(|number| ServerId(number as u32))
    }

    pub fn servers(&self, name: &str) -> Option<Vec<ServerId>> {
        Some(self.numbers(name)?.into_iter().map(|number| ServerId(number as u32)).collect())
    }

    pub fn term(&self, name: &str) -> Option<Term> {
        self.number(name).map(Term)
    }

    pub fn index(&self, name: &str) -> Option<Index> {
        self.number(name).map(Index)
    }

    /// Reads `4@2`, also between words. Without numbers, it is the position before the first entry.
    pub fn position(&self, name: &str) -> Option<Position> {
        match self.numbers(name)?[..] {
            [] => Some(Position::default()),
            [index, term] => Some(Position { index: Index(index), term: Term(term) }),
            _ => None,
        }
    }

    /// Reads `entry 3` or `entries 3 to 5`. `entries 2 to 1` are none.
    pub fn entries(&self, name: &str) -> Option<RangeInclusive<Index>> {
        match self.numbers(name)?[..] {
            [index] => Some(Index(index)..=Index(index)),
            [first, last] if first < last => Some(Index(first)..=Index(last)),
            _ => None,
        }
    }

    /// Reads `1.5 s` or `200ms`.
    pub fn time(&self, name: &str) -> Option<Time> {
        let words = self.gap(name)?;
        let (number, unit) = words.split_at(words.find(char::is_alphabetic)?);
        let number = number.trim_end();
        let unit = [("µs", 1), ("ms", 1_000), ("s", 1_000_000)].into_iter().find(|(name, _)| *name == unit)?.1;
        let (whole, tenth) = number.split_once('.').unwrap_or((number, "0"));
        Some(Time(whole.parse::<u64>().ok()? * unit + tenth.parse::<u64>().ok()? * unit / 10))
    }

    /// Returns true if the gap `time` has this length of time, without its last digits.
    pub fn lasts(&self, time: Time) -> Option<bool> {
        let Time(told) = self.time("time")?;
        Some((told..=told + (told / 10).max(100)).contains(&time.0))
    }
}
