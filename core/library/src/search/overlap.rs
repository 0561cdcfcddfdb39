//! The overlap between a question and the lines of one scenario or answer.
//!
//! Each term of a question has a *value*, which is higher for a rarer word. Each line has a *weight*, which is highest
//! for a title. Three measures follow from these:
//!
//! - The *score* orders the results.
//! - The *coverage* is the share of the question that the lines contain.
//! - The *sameness* is 1 if a title says all of the question and nothing else.
//!
//! A *typed* term is a word of the question, and a *joined* one combines adjacent words, as `nextindex` does for
//! `next index`. The coverage counts only typed terms, and the sameness only the *subject*: those that name no product.

use super::query::{Query, QueryTerm};
use super::vocabulary::WordId;

/// The weight of a title, a symptom or a question.
pub(super) const TITLE_WEIGHT: f32 = 1.0;

/// The weight of a description or an answer.
pub(super) const ABOUT_WEIGHT: f32 = 0.6;

/// The weight of any other text.
pub(super) const NOTE_WEIGHT: f32 = 0.35;

/// The factor on the best line's similarity in a score. All terms of the question together add at most 1.
const BEST_LINE_FACTOR: f32 = 2.0;

/// The bonus for a line that asks in the same way: `why … need`, `what happens`.
const SAME_QUESTION_BONUS: f32 = 0.15;

/// The bonus for a line in which the words of the question follow one another.
const SAME_ORDER_BONUS: f32 = 0.6;

/// The share of a question's value that an answer must have.
const MIN_ANSWER_SHARE: f32 = 0.55;

/// A short piece of a scenario's texts, such as its title or a part of a sentence.
pub(super) struct Line {
    pub(super) weight: f32,
    /// Its words in the order of the text.
    pub(super) words: Vec<WordId>,
    /// The square root of their total rarity, which is the line's length as a vector.
    pub(super) norm: f32,
    /// The bit set of its question words.
    pub(super) question_words: u32,
    /// True if it says that something does not happen.
    pub(super) denies: bool,
}

impl Line {
    /// Returns the cosine similarity to a question of some value, of which this line has `shared_value`.
    fn cosine(&self, shared_value: f32, question_value: f32) -> f32 {
        shared_value / (question_value.sqrt() * self.norm).max(f32::MIN_POSITIVE)
    }

    /// Returns a factor from 1 up, which grows with the share of question words that the two have in common.
    fn question_bonus(&self, query: &Query) -> f32 {
        let in_both = (query.question_words & self.question_words).count_ones();
        let in_either = (query.question_words | self.question_words).count_ones();
        1.0 + SAME_QUESTION_BONUS * (in_both as f32 / in_either.max(1) as f32)
    }

    /// Returns a factor from 1 up, which grows with the share of adjacent terms that are adjacent in this line too.
    fn order_bonus(&self, query: &Query) -> f32 {
        let has_pair = |terms: &&[QueryTerm]| {
            self.words.windows(2).any(|words| terms[0].words.contains(&words[0]) && terms[1].words.contains(&words[1]))
        };
        let pairs = query.terms.windows(2);
        let pair_count = pairs.len().max(1);
        1.0 + SAME_ORDER_BONUS * (pairs.filter(has_pair).count() as f32 / pair_count as f32)
    }
}

/// The best matches among the lines that were added so far.
#[derive(Clone)]
pub(super) struct Overlap<'a> {
    query: &'a Query,
    /// For each term, the highest weight of a line that has it; 0 if none does.
    weights: Vec<f32>,
    /// The highest similarity of a line to the terms, with the line's weight and bonuses.
    similarity: f32,
    /// The highest value of typed terms that one line covers.
    in_one_line: f32,
    /// The highest weighted similarity of a line if unknown words count, and products do not.
    pub(super) sameness: f32,
}

impl<'a> Overlap<'a> {
    pub(super) fn new(query: &'a Query) -> Overlap<'a> {
        Overlap { query, weights: vec![0.0; query.terms.len()], similarity: 0.0, in_one_line: 0.0, sameness: 0.0 }
    }

    pub(super) fn add(&mut self, line: &Line) {
        let query = self.query;

        // Sum up how much of `query.terms_value`, `query.typed_value` and `query.subject_value` this line has.
        let mut terms_value = 0.0;
        let mut typed_value = 0.0;
        let mut subject_value = 0.0;
        for (term, weight) in query.terms.iter().zip(&mut self.weights) {
            if !term.words.iter().any(|word| line.words.contains(word)) {
                continue;
            }
            *weight = weight.max(line.weight);
            terms_value += term.value;
            if !term.is_joined {
                typed_value += term.value;
            }
            if is_subject(term) {
                subject_value += term.value;
            }
        }
        if terms_value <= 0.0 {
            return;
        }

        let similarity = line.cosine(terms_value, query.terms_value) * line.weight;
        self.similarity = self.similarity.max(similarity * line.question_bonus(query) * line.order_bonus(query));
        self.in_one_line = self.in_one_line.max(typed_value * coverage_factor(line.weight));

        // "A leader is elected" does not say the same as "no leader is elected".
        let lacks_denial = query.denies && !line.denies;
        if !lacks_denial {
            self.sameness = self.sameness.max(line.cosine(subject_value, query.subject_value) * line.weight);
        }
    }

    pub(super) fn score(&self) -> f32 {
        let anywhere: f32 = self.terms().map(|(term, weight)| term.value * weight).sum();
        anywhere / self.query.terms_value.max(f32::MIN_POSITIVE) + BEST_LINE_FACTOR * self.similarity
    }

    /// Returns the mean of two shares of the question: that in all lines together, and that in the best line.
    pub(super) fn coverage(&self) -> f32 {
        let anywhere: f32 = self.typed_terms().map(|(term, weight)| term.value * coverage_factor(weight)).sum();
        (anywhere + self.in_one_line) / (2.0 * self.query.typed_value).max(f32::MIN_POSITIVE)
    }

    /// Returns the number of the question's words that the lines have, without the names of products.
    pub(super) fn shared_words(&self) -> usize {
        self.terms().filter(|(term, weight)| *weight > 0.0 && is_subject(term)).count()
    }

    /// Returns true if the lines of an answer have enough of the question, and the answer's own question has a term.
    pub(super) fn is_enough_for_answer(&self) -> bool {
        let anywhere: f32 = self.typed_terms().map(|(term, weight)| term.value * weight).sum();
        // In an answer, only its question has the weight of a title.
        self.weights.contains(&TITLE_WEIGHT) && anywhere >= MIN_ANSWER_SHARE * self.query.typed_value
    }

    fn terms(&self) -> impl Iterator<Item = (&QueryTerm, f32)> {
        self.query.terms.iter().zip(self.weights.iter().copied())
    }

    fn typed_terms(&self) -> impl Iterator<Item = (&QueryTerm, f32)> {
        self.terms().filter(|(term, _)| !term.is_joined)
    }
}

fn is_subject(term: &QueryTerm) -> bool {
    !term.is_joined && !term.is_product
}

/// Returns the share of a term that a line of this weight covers: all in a title or a description, and less in a note.
fn coverage_factor(weight: f32) -> f32 {
    (weight / ABOUT_WEIGHT).min(1.0)
}
