//! A question, translated into the words of the vocabulary.
//!
//! Each word of the question becomes a *term*, whose *value* is the word's rarity. A word that no scenario contains is
//! taken for a typing error or an unfinished word, and its term matches all similar words. Without any of those, the
//! word is *unknown*: it adds to the value of the question, but nothing can match it.

use super::vocabulary::{Vocabulary, WordId, is_product};
use crate::words::{denies, is_ideograph, joined_neighbours, question_words, words};

const UNKNOWN_WORD_VALUE: f32 = 4.0;

/// The factor on the value of a term that only guesses which word is meant.
const GUESS_WEIGHT: f32 = 0.5;

/// A shorter word is similar to many words with another meaning.
const MIN_LENGTH_FOR_GUESS: usize = 4;

/// Two typing errors are likely in long words only.
const MIN_LENGTH_FOR_TWO_TYPOS: usize = 8;

pub(super) struct Query {
    /// The terms in the order of the question, each once, and then the joined ones.
    pub(super) terms: Vec<QueryTerm>,
    /// The value of all terms.
    pub(super) terms_value: f32,
    /// The value of the question as it was typed: with its unknown words, and without joined terms.
    pub(super) typed_value: f32,
    /// The same without the names of products.
    pub(super) subject_value: f32,
    pub(super) is_about_raft: bool,
    /// The bit set of [`question_words`].
    pub(super) question_words: u32,
    /// True if it says that something does not happen.
    pub(super) denies: bool,
}

#[derive(PartialEq)]
pub(super) struct QueryTerm {
    /// The words that match it: the word itself, or all that are similar to it.
    pub(super) words: Vec<WordId>,
    pub(super) value: f32,
    /// True for adjacent words that a scenario writes as one, as `next index` is `nextIndex`. A text that lacks this
    /// term can still have the whole question.
    pub(super) is_joined: bool,
    /// True for the name of a product. A line need not have it to say the same as the question.
    pub(super) is_product: bool,
}

impl Query {
    /// Reads a question. Any of `raft_words` shows that it is about Raft.
    pub(super) fn new(question: &str, vocabulary: &Vocabulary, raft_words: &[String]) -> Query {
        let typed = words(question);
        let (mut terms, unknown_count) = look_up(&typed, vocabulary);

        // "Raft" is a stop word, so nothing is left of a question about Raft as a whole.
        let names_raft = question.to_lowercase().contains("raft");
        if terms.is_empty() && unknown_count == 0 && names_raft {
            return Query::new("what is consensus", vocabulary, raft_words);
        }

        if is_about_one_server(question, &typed) {
            return Query::new("single server", vocabulary, raft_words);
        }

        let value = |term: &QueryTerm| term.value;
        let typed_value = terms.iter().map(value).sum::<f32>() + UNKNOWN_WORD_VALUE * unknown_count as f32;
        let products_value: f32 = terms.iter().filter(|term| term.is_product).map(value).sum();

        for id in joined_neighbours(question).iter().filter_map(|word| vocabulary.id(word)) {
            if terms.iter().all(|term| term.words != [id]) {
                let value = vocabulary.rarity(id);
                terms.push(QueryTerm { words: vec![id], value, is_joined: true, is_product: false });
            }
        }

        Query {
            terms_value: terms.iter().map(value).sum(),
            terms,
            typed_value,
            subject_value: typed_value - products_value,
            is_about_raft: names_raft || typed.iter().any(|word| raft_words.contains(word)),
            question_words: question_words(question),
            denies: denies(question),
        }
    }
}

/// Returns true for "does Raft work with one server". "One" is a stop word, because it mostly picks a server of many, as
/// in "one server is down". It gives the size of the cluster only if the question has no other subject.
fn is_about_one_server(question: &str, typed: &[String]) -> bool {
    let is_one = |word: &str| word == "1" || word.eq_ignore_ascii_case("one") || word.contains("一个");
    let subject = words("server cluster run");
    let has_no_other_subject = !typed.is_empty() && typed.iter().all(|word| subject.contains(word));
    // A cluster "without one server" has others.
    let excludes = |word: &str| ["without", "but", "except"].iter().any(|known| word.eq_ignore_ascii_case(known));

    let mut all = question.split(|c: char| !c.is_alphanumeric());
    has_no_other_subject && !all.clone().any(excludes) && all.any(is_one)
}

/// Returns the terms of some words, and the number of unknown words. Repetitions count once.
fn look_up(words: &[String], vocabulary: &Vocabulary) -> (Vec<QueryTerm>, usize) {
    let mut terms = Vec::new();
    let mut unknown = Vec::new();
    for word in words {
        let found = terms_of(word, vocabulary);

        // Numbers, ids, products and unknown pairs of Chinese characters say nothing about the subject.
        let is_meaningful = word.bytes().all(|byte| byte.is_ascii_alphabetic()) && !is_product(word);
        if found.is_empty() && is_meaningful && !unknown.contains(&word) {
            unknown.push(word);
        }

        for term in found {
            if !terms.contains(&term) {
                terms.push(term);
            }
        }
    }
    (terms, unknown.len())
}

/// Returns the term of a word: two if it is two words without a space, and none if nothing is like it.
fn terms_of(word: &str, vocabulary: &Vocabulary) -> Vec<QueryTerm> {
    let term = |words: Vec<WordId>, weight: f32| {
        let highest_rarity = words.iter().map(|id| vocabulary.rarity(*id)).reduce(f32::max)?;
        Some(QueryTerm { words, value: highest_rarity * weight, is_joined: false, is_product: is_product(word) })
    };
    let exact = |words| term(words, 1.0);
    let guess = |words| term(words, GUESS_WEIGHT);

    if let Some(id) = vocabulary.id(word) {
        return Vec::from_iter(exact(vec![id]));
    }
    // A section such as 5.4 stands for its subsections.
    if word.contains('.') {
        return Vec::from_iter(exact(vocabulary.starting_with(&[word, "."].concat())));
    }
    // Two pairs of Chinese characters that differ in one are different words.
    if word.len() < MIN_LENGTH_FOR_GUESS || word.chars().any(|c| c.is_ascii_digit() || is_ideograph(c)) {
        return Vec::new();
    }

    // Try one typing error, an unfinished word, a missing space, and two typing errors, in this order.
    if let Some(with_typo) = guess(vocabulary.similar_to(word, 1)) {
        vec![with_typo]
    } else if let Some(unfinished) = guess(vocabulary.starting_with(word)) {
        vec![unfinished]
    } else if let Some(halves) = vocabulary.split_in_two(word) {
        halves.into_iter().filter_map(|id| exact(vec![id])).collect()
    } else if word.len() >= MIN_LENGTH_FOR_TWO_TYPOS {
        Vec::from_iter(guess(vocabulary.similar_to(word, 2)))
    } else {
        Vec::new()
    }
}
