//! Sentences that can be translated: a template and its arguments.
//!
//! The text of a sentence is English. Another language looks the template up in a table and fills in the same
//! arguments. A *gap* is a name in braces. The arguments are in the order in which their gaps first occur.
//!
//! ```
//! use raft_core::{ServerId, Term};
//! use raft_sim_scenario::text;
//!
//! let (leader, term) = (ServerId(3), Term(4));
//! let line = text!("{leader} is the leader of term {term}.", leader, term);
//! assert_eq!(line, "S3 is the leader of term 4.");
//! assert_eq!(line.template(), Some("{leader} is the leader of term {term}."));
//! ```

use alloc::borrow::Cow;
use alloc::boxed::Box;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt;
use core::hash::{Hash, Hasher};
use core::ops::Deref;

use raft_core::{Index, Position, ServerId, Term};

/// An English text with the data for its translation.
#[derive(Clone, Default, Debug)]
pub struct Text {
    english: Cow<'static, str>,
    form: Form,
}

/// The template around a user's value or a server's own name. Neither is ever replaced, even if it reads "S1".
const LITERAL: &str = "{literal}";

/// The template of a [`Position`], which tells it apart from a value that looks like one.
const POSITION: &str = "{index}@{term}";

/// The form of a text.
#[derive(Clone, Default, Debug)]
pub enum Form {
    /// Words that a table can contain as a whole.
    #[default]
    Words,
    /// A name, a number, or text of a user. It is the same in each language.
    Verbatim,
    /// A template, and the argument for each of its gaps.
    Template(&'static str, Box<[Text]>),
    /// Sentences, one after another.
    Sentences(Box<[Text]>),
    /// A clause that starts a sentence, with a capital letter.
    Capital(Box<Text>),
}

/// Creates a [`Text`] from a template and the arguments that it names, in the order of the template.
///
/// `text!("{voter} votes for {candidate}.", voter, candidate = request.from)`
#[macro_export]
macro_rules! text {
    ($template:literal $(, $name:ident $(= $value:expr)?)* $(,)?) => {{
        const _: () = assert!(
            $crate::text::names($template, &[$(stringify!($name)),*]),
            "the arguments are not the gaps of the template, in its order"
        );
        $crate::text::Text::new($template, [$($crate::text!(@argument $name $(= $value)?)),*])
    }};
    (@argument $name:ident) => { $crate::text::Text::from($name) };
    (@argument $name:ident = $value:expr) => { $crate::text::Text::from($value) };
}

impl Text {
    /// Creates a sentence from its template and arguments. [`text!`](crate::text!) checks that they fit.
    pub fn new<const N: usize>(template: &'static str, arguments: [Text; N]) -> Text {
        if N == 0 { Text::from(template) } else { filled(template, Box::new(arguments)) }
    }

    /// Creates a text that no language changes: a name, a number, or text of a user.
    pub fn verbatim(value: impl ToString) -> Text {
        Text { english: Cow::Owned(value.to_string()), form: Form::Verbatim }
    }

    /// Creates a key or a value of a user, which is not taken for the name of a server.
    pub fn literal(value: &str) -> Text {
        Text::new(LITERAL, [Text::verbatim(value)])
    }

    /// Returns true if it comes from [`Text::literal`].
    pub fn is_literal(&self) -> bool {
        self.template() == Some(LITERAL)
    }

    /// Joins sentences. Leaves empty ones out.
    pub fn sentences(sentences: impl IntoIterator<Item = Text>) -> Text {
        let mut sentences: Vec<Text> = sentences.into_iter().filter(|text| !text.is_empty()).collect();
        if sentences.len() == 1 {
            return sentences.remove(0);
        }

        let english = sentences.iter().map(Text::as_str).collect::<Vec<_>>().join(" ");
        Text { english: Cow::Owned(english), form: Form::Sentences(sentences.into()) }
    }

    /// Joins names or clauses to a list: `S1, S2 and S3`.
    pub fn list(items: impl IntoIterator<Item = impl Into<Text>>) -> Text {
        Text::enumeration(items.into_iter().map(Into::into).collect(), |list, s| {
            crate::text!("{list} and {s}", list, s)
        })
    }

    /// Joins items with commas, and the last one with `join_last`.
    pub(crate) fn enumeration(mut items: Vec<Text>, join_last: fn(Text, Text) -> Text) -> Text {
        let Some(last) = items.pop() else { return Text::default() };
        match items.into_iter().reduce(|list, s| crate::text!("{list}, {s}", list, s)) {
            Some(list) => join_last(list, last),
            None => last,
        }
    }

    /// Returns the text with a [`capital`] letter at its start.
    #[must_use]
    pub fn capital(self) -> Text {
        match capital(&self) {
            Some(english) => Text { english: Cow::Owned(english), form: Form::Capital(Box::new(self)) },
            None => self,
        }
    }

    /// Returns the text with other names. `replace` gets each verbatim part, and returns `None` to keep it.
    pub fn with_verbatim(&self, replace: &dyn Fn(&str) -> Option<String>) -> Text {
        self.replacing(&|part| match part.form {
            Form::Verbatim => Some(Text::literal(&replace(part)?)),
            _ => None,
        })
    }

    /// Returns the text with each position such as `5@3` spelled out: "entry 5 of term 3".
    #[must_use]
    pub fn with_positions_in_words(&self) -> Text {
        self.replacing(&|part| match &part.form {
            Form::Template(POSITION, _) => Some(crate::text!("entry {index}", index = index_of_term(part)?)),
            Form::Template(template, arguments) => Some(filled(template, arguments_in_words(template, arguments))),
            _ => None,
        })
    }

    /// Returns the text with other texts in place of some parts. `replace` gets a part before the parts inside it, and
    /// never gets the inside of a literal.
    #[must_use]
    pub fn replacing(&self, replace: &dyn Fn(&Text) -> Option<Text>) -> Text {
        if let Some(replacement) = replace(self) {
            return replacement;
        }

        let replace_all = |parts: &[Text]| parts.iter().map(|part| part.replacing(replace)).collect::<Vec<_>>();
        match &self.form {
            Form::Words | Form::Verbatim | Form::Template(LITERAL, _) => self.clone(),
            Form::Template(template, arguments) => filled(template, replace_all(arguments).into()),
            Form::Sentences(sentences) => Text::sentences(replace_all(sentences)),
            Form::Capital(clause) => clause.replacing(replace).capital(),
        }
    }

    /// Returns the English text.
    pub fn as_str(&self) -> &str {
        &self.english
    }

    /// Returns the form of the text.
    pub fn form(&self) -> &Form {
        &self.form
    }

    /// Returns its template, if it has one.
    pub fn template(&self) -> Option<&'static str> {
        match self.form {
            Form::Template(template, _) => Some(template),
            _ => None,
        }
    }
}

/// Returns the text with a capital letter at its start; `None` if it already has one. It knows only the letters of
/// ASCII, which is enough for our own sentences, and keeps the table of all others out of the page's first download.
pub fn capital(text: &str) -> Option<String> {
    let first = text.chars().next().filter(char::is_ascii_lowercase)?;
    let mut capital = String::from(first.to_ascii_uppercase());
    capital.push_str(&text[first.len_utf8()..]);
    Some(capital)
}

/// Returns `5 of term 3` for a position; `None` for any other text.
fn index_of_term(text: &Text) -> Option<Text> {
    let Form::Template(POSITION, numbers) = &text.form else { return None };
    Some(crate::text!("{entry} of term {term}", entry = numbers.first()?, term = numbers.last()?))
}

/// Spells out the positions in the arguments of a template, without repeating a word "entry" before their gaps.
fn arguments_in_words(template: &str, arguments: &[Text]) -> Box<[Text]> {
    let mut in_words: Vec<Text> = arguments.iter().map(Text::with_positions_in_words).collect();

    let mut gaps = Vec::new();
    let mut follows_noun = false;
    for piece in pieces(template) {
        match piece {
            Piece::Words(words) => {
                let last_word = words.trim_end_matches([' ', '(']).rsplit(' ').find(|word| *word != "is");
                follows_noun = last_word.is_some_and(|word| word.eq_ignore_ascii_case("entry"));
            }
            Piece::Gap(name) => {
                let index = argument_index(name, &mut gaps);
                if follows_noun && let Some(short) = arguments.get(index).and_then(index_of_term) {
                    in_words[index] = short;
                }
            }
        }
    }
    in_words.into()
}

fn filled(template: &'static str, arguments: Box<[Text]>) -> Text {
    let mut english = String::with_capacity(arguments.iter().fold(template.len(), |sum, text| sum + text.len()));
    let mut gaps = Vec::with_capacity(arguments.len());
    for piece in pieces(template) {
        english.push_str(match piece {
            Piece::Words(words) => words,
            Piece::Gap(name) => arguments.get(argument_index(name, &mut gaps)).map_or("", Text::as_str),
        });
    }
    Text { english: Cow::Owned(english), form: Form::Template(template, arguments) }
}

/// Returns the index of a gap's argument. `gaps` has the names so far, and gets a new one.
fn argument_index<'a>(name: &'a str, gaps: &mut Vec<&'a str>) -> usize {
    gaps.iter().position(|known| *known == name).unwrap_or_else(|| {
        gaps.push(name);
        gaps.len() - 1
    })
}

/// A part of a template.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Piece<'a> {
    /// Words between gaps.
    Words(&'a str),
    /// The name of a gap.
    Gap(&'a str),
}

/// Returns the parts of a template in order.
pub fn pieces(template: &str) -> impl Iterator<Item = Piece<'_>> {
    // Each part but the first follows a `{`, so it has the form `name}words`.
    template
        .split('{')
        .enumerate()
        .flat_map(|(n, part)| match part.split_once('}') {
            Some((name, words)) if n > 0 => [Some(Piece::Gap(name)), Some(Piece::Words(words))],
            _ => [Some(Piece::Words(part)), None],
        })
        .flatten()
        .filter(|piece| *piece != Piece::Words(""))
}

/// Returns the argument for a gap. A name that occurs twice has one argument.
pub fn argument<'a>(template: &str, arguments: &'a [Text], name: &str) -> Option<&'a Text> {
    let mut gaps = Vec::new();
    for piece in pieces(template) {
        let Piece::Gap(gap) = piece else { continue };
        let index = argument_index(gap, &mut gaps);
        if gap == name {
            return arguments.get(index);
        }
    }
    None
}

/// Returns true if these are the names of the gaps of a template, in order. A name can occur twice.
pub const fn names(template: &str, names: &[&str]) -> bool {
    let mut rest = template.as_bytes();
    let mut used_names = 0;
    while let Some((_, after_brace)) = split_once(rest, b'{') {
        let Some((gap, after_gap)) = split_once(after_brace, b'}') else { return false };
        rest = after_gap;

        // A gap repeats an earlier name, or has the next one.
        match position(names, gap) {
            Some(index) if index < used_names => {}
            Some(index) if index == used_names => used_names += 1,
            _ => return false,
        }
    }
    used_names == names.len()
}

// `names` runs at compile time, where the standard versions of the next three functions are not available.

const fn split_once(bytes: &[u8], separator: u8) -> Option<(&[u8], &[u8])> {
    let mut index = 0;
    while index < bytes.len() {
        if bytes[index] == separator {
            return Some((bytes.split_at(index).0, bytes.split_at(index + 1).1));
        }
        index += 1;
    }
    None
}

const fn position(names: &[&str], name: &[u8]) -> Option<usize> {
    let mut index = 0;
    while index < names.len() {
        if are_equal(names[index].as_bytes(), name) {
            return Some(index);
        }
        index += 1;
    }
    None
}

const fn are_equal(a: &[u8], b: &[u8]) -> bool {
    let mut index = 0;
    while index < a.len() && index < b.len() && a[index] == b[index] {
        index += 1;
    }
    index == a.len() && index == b.len()
}

impl Deref for Text {
    type Target = str;

    fn deref(&self) -> &str {
        &self.english
    }
}

impl fmt::Display for Text {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&self.english)
    }
}

impl PartialEq for Text {
    fn eq(&self, other: &Text) -> bool {
        self.english == other.english
    }
}

impl Eq for Text {}

impl Hash for Text {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.english.hash(state);
    }
}

impl PartialEq<str> for Text {
    fn eq(&self, other: &str) -> bool {
        self.as_str() == other
    }
}

impl PartialEq<&str> for Text {
    fn eq(&self, other: &&str) -> bool {
        self.as_str() == *other
    }
}

#[cfg(feature = "serde")]
impl serde::Serialize for Text {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.english)
    }
}

impl From<&'static str> for Text {
    fn from(words: &'static str) -> Text {
        Text { english: Cow::Borrowed(words), form: Form::Words }
    }
}

impl From<String> for Text {
    fn from(words: String) -> Text {
        Text { english: Cow::Owned(words), form: Form::Words }
    }
}

impl From<&String> for Text {
    fn from(words: &String) -> Text {
        Text::from(words.clone())
    }
}

impl From<&Text> for Text {
    fn from(text: &Text) -> Text {
        text.clone()
    }
}

impl From<Position> for Text {
    fn from(position: Position) -> Text {
        Text::new(POSITION, [position.index.into(), position.term.into()])
    }
}

impl From<&Position> for Text {
    fn from(position: &Position) -> Text {
        Text::from(*position)
    }
}

impl From<Text> for String {
    fn from(text: Text) -> String {
        text.english.into_owned()
    }
}

/// Implements the conversion for values that are written alike in each language.
#[doc(hidden)]
#[macro_export]
macro_rules! verbatim {
    ($($kind:ty),*) => {
        $(
            impl From<$kind> for $crate::text::Text {
                fn from(value: $kind) -> $crate::text::Text {
                    $crate::text::Text::verbatim(value)
                }
            }

            impl From<&$kind> for $crate::text::Text {
                fn from(value: &$kind) -> $crate::text::Text {
                    $crate::text::Text::verbatim(value)
                }
            }
        )*
    };
}

verbatim!(ServerId, Term, Index, u8, u16, u32, u64, usize, i64);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sentence_reads_as_english_and_keeps_its_template() {
        let (voter, candidate) = (ServerId(1), &ServerId(2));
        let text = text!("{voter} votes for {candidate} in term {term}.", voter, candidate, term = Term(3));
        assert_eq!(text, "S1 votes for S2 in term 3.");
        assert_eq!(text.template(), Some("{voter} votes for {candidate} in term {term}."));
        assert_eq!(
            text!("{voter} votes for {candidate}: {voter} is free.", voter, candidate),
            "S1 votes for S2: S1 is free."
        );
    }

    #[test]
    fn the_names_of_arguments_are_those_of_the_gaps_in_order() {
        for (template, given, fits) in [
            ("{a} and {b}", &["a", "b"][..], true),
            ("{a} and {b}", &["b", "a"], false),
            ("{a} and {b}", &["a"], false),
            ("{a}", &["a", "b"], false),
            ("{ab}", &["a"], false),
            ("none", &[], true),
            ("{a", &["a"], false),
            ("{a}, {b} and {a}", &["a", "b"], true),
            ("{a}, {b} and {a}", &["a", "b", "a"], false),
        ] {
            assert_eq!(names(template, given), fits, "{template} {given:?}");
        }
    }

    #[test]
    fn a_list_has_its_last_item_after_an_and() {
        let servers = [ServerId(1), ServerId(2), ServerId(3)];
        for (count, list) in [(0, ""), (1, "S1"), (2, "S1 and S2"), (3, "S1, S2 and S3")] {
            assert_eq!(Text::list(&servers[..count]), list);
        }
    }

    #[test]
    fn a_position_is_spelled_out_and_a_value_that_looks_like_one_is_not() {
        let entry = Position { index: Index(3), term: Term(2) };
        assert_eq!(Text::from(entry), "3@2");
        for (text, in_words) in [
            (text!("Entry {entry} has {value}", entry, value = Text::verbatim("3@2")), "Entry 3 of term 2 has 3@2"),
            (text!("it counts {entry}", entry).capital(), "It counts entry 3 of term 2"),
            (text!("an empty entry ({entry})", entry), "an empty entry (3 of term 2)"),
            (text!("{fact}.", fact = text!("the last entry is {entry}", entry)), "the last entry is 3 of term 2."),
        ] {
            assert_eq!(text.with_positions_in_words(), in_words);
        }
    }

    #[test]
    fn sentences_and_capitals() {
        let clause = text!("the log of {server} is empty.", server = ServerId(1));
        let all = Text::sentences([clause.capital(), Text::default(), Text::from("Nothing follows.")]);
        assert_eq!(all, "The log of S1 is empty. Nothing follows.");
    }

    #[test]
    fn a_capital_changes_only_a_small_letter_of_ascii() {
        for (text, capital) in [("entry", "Entry"), ("élan", "élan"), ("S1", "S1"), ("", "")] {
            assert_eq!(Text::from(text).capital(), capital);
        }
    }
}
