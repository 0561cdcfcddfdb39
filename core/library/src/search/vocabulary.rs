//! The words of all scenarios, each with its *rarity*: the fewer scenarios contain a word, the more it says about the
//! subject of a text (its inverse document frequency).

use crate::words::{distance, similar_synonyms};

/// Names of products as `words` stems them, such as `nat` for NATS. They say where a problem is, and not what it is.
const PRODUCTS: [&str; 11] =
    ["etcd", "etcdserver", "etcdctl", "consul", "kubernet", "kubectl", "nomad", "vault", "nat", "k3s", "k8s"];

/// The factor on the rarity of a product's name.
const PRODUCT_WEIGHT: f32 = 0.4;

/// The fewest letters of each of two words that are written as one.
const MIN_HALF_LENGTH: usize = 3;

/// The index of a word in the vocabulary.
pub(super) type WordId = usize;

pub(super) struct Vocabulary {
    /// The words in alphabetical order.
    words: Vec<String>,
    /// Their rarities, in the same order.
    rarities: Vec<f32>,
}

impl Vocabulary {
    /// Builds the vocabulary from all occurrences of words, each with the index of its scenario.
    pub(super) fn new(mut occurrences: Vec<(&str, usize)>, scenario_count: usize) -> Vocabulary {
        // A word counts once in each scenario.
        occurrences.sort_unstable();
        occurrences.dedup();

        let mut vocabulary = Vocabulary { words: Vec::new(), rarities: Vec::new() };
        for same_word in occurrences.chunk_by(|(one, _), (other, _)| one == other) {
            let (word, _) = same_word[0];
            let weight = if is_product(word) { PRODUCT_WEIGHT } else { 1.0 };
            vocabulary.words.push(word.to_owned());
            vocabulary.rarities.push(weight * (1.0 + scenario_count as f32 / same_word.len() as f32).ln());
        }
        vocabulary
    }

    pub(super) fn id(&self, word: &str) -> Option<WordId> {
        self.words.binary_search_by(|other| other.as_str().cmp(word)).ok()
    }

    pub(super) fn rarity(&self, id: WordId) -> f32 {
        self.rarities[id]
    }

    /// Returns the sum of the rarities of some words. A repeated word counts once.
    pub(super) fn total_rarity(&self, mut ids: Vec<WordId>) -> f32 {
        ids.sort_unstable();
        ids.dedup();
        ids.iter().map(|id| self.rarity(*id)).sum()
    }

    pub(super) fn starting_with(&self, prefix: &str) -> Vec<WordId> {
        (0..self.words.len()).filter(|id| self.words[*id].starts_with(prefix)).collect()
    }

    /// Returns the words within `max_typos` edits of a word, and those with a synonym within one edit.
    pub(super) fn similar_to(&self, word: &str, max_typos: usize) -> Vec<WordId> {
        let similar = (0..self.words.len()).filter(|id| distance(word, &self.words[*id], max_typos).is_some());
        similar.chain(similar_synonyms(word).filter_map(|synonym| self.id(synonym))).collect()
    }

    /// Splits a word such as `slowdisk` into two known words.
    pub(super) fn split_in_two(&self, word: &str) -> Option<[WordId; 2]> {
        (MIN_HALF_LENGTH..=word.len().saturating_sub(MIN_HALF_LENGTH)).find_map(|middle| {
            let (first, second) = word.split_at_checked(middle)?;
            Some([self.id(first)?, self.id(second)?])
        })
    }
}

pub(super) fn is_product(word: &str) -> bool {
    PRODUCTS.contains(&word)
}
