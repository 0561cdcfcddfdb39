//! The search over the catalogue: a question, a name of the paper, a symptom or a pasted line of a log finds the
//! scenario that shows it.
//!
//! The ranking has four rules:
//!
//! 1. A word counts more, the fewer scenarios contain it.
//! 2. The best line of a scenario counts most: the one that has most in common with the question, and little else.
//! 3. All other words of the question count too, more in a title or a symptom than in a note.
//! 4. A word that no scenario contains counts half, as the most similar word: a typing error, or an unfinished word.

use crate::answers::{Answer, answers, first_sentence};
use crate::catalogue::{Entry, Kind, entries};
use crate::words::{distance, neighbours, similar_synonyms, words};

/// The weight of a title, a symptom or a question.
const TITLE: f32 = 1.0;

/// The weight of a description or an answer.
const ABOUT: f32 = 0.6;

/// The weight of any other text.
const NOTE: f32 = 0.35;

/// The weight of the best line of a scenario. All words of the question together have the weight 1.
const LINE: f32 = 2.0;

/// The weight of a scenario without a rule of Raft, and of an exercise: most readers ask how Raft works.
const OTHER_KIND: f32 = 0.8;

/// Names of products, without their endings. They say where a problem is, and not what it is.
const PRODUCTS: [&str; 4] = ["etcd", "etcdserver", "consul", "kubernet"];

/// The weight of the name of a product.
const PRODUCT: f32 = 0.4;

/// The maximum number of lines of a log that the search reads.
const MOST_LINES: usize = 500;

/// A result is shown only if it has at least this share of the best score.
const SHARE: f32 = 0.4;

/// All scenarios and answers, ready for questions.
pub struct Library {
    /// The scenarios.
    pub entries: Vec<Entry>,
    index: Index,
}

/// A scenario that fits a question.
#[derive(Clone, Copy, Debug)]
pub struct Found<'a> {
    /// The scenario.
    pub entry: &'a Entry,
    /// The answer that its run shows, if there is one.
    pub answer: Option<&'a Answer>,
}

impl Library {
    /// Reads all texts. This takes some milliseconds.
    pub fn new() -> Library {
        let entries = entries();
        let index = Index::new(&entries, str::to_owned);
        Library { entries, index }
    }

    /// Returns the scenarios that fit a question, a name of the paper, a symptom or a line of a log, the best first.
    /// In a log, the line counts that has most in common with a known symptom.
    pub fn ask(&self, question: &str) -> Vec<Found<'_>> {
        let question = question.trim();
        let question = if question.contains('\n') { self.index.telling_line(question) } else { question };
        let hits = self.index.hits(question, |_| true).into_iter();
        hits.map(|(place, answer)| Found { entry: &self.entries[place], answer }).collect()
    }
}

impl Default for Library {
    fn default() -> Library {
        Library::new()
    }
}

impl Found<'_> {
    /// Returns the answer, or what the scenario shows.
    pub fn text(&self) -> &str {
        self.answer.map_or(first_sentence(&self.entry.about), |answer| answer.text)
    }

    /// Returns the link that opens the run: at the moment that shows the answer, if there is one.
    pub fn link(&self) -> String {
        self.answer.map_or_else(|| format!("#demo={}", self.entry.shipped.name), |answer| answer.moment.link())
    }
}

/// A line of a scenario's texts.
struct IndexedLine {
    /// The place of its scenario in the catalogue.
    place: usize,
    /// The place of the answer that contains it.
    answer: Option<usize>,
    weight: f32,
    /// Its words, by their place in the vocabulary, each once.
    words: Vec<usize>,
    /// The length of the vector of its words.
    length: f32,
}

/// The words of all scenarios.
pub struct Index {
    /// All words in alphabetical order, each with its rarity.
    vocabulary: Vec<(String, f32)>,
    lines: Vec<IndexedLine>,
    answers: Vec<Answer>,
    /// The weight of each scenario.
    kinds: Vec<f32>,
}

/// A word of a question that scenarios contain.
#[derive(Clone, PartialEq, Debug)]
struct QueryTerm {
    /// The word itself, or all words that are similar to it.
    words: Vec<usize>,
    /// Its rarity. A similar word counts half.
    value: f32,
}

impl Index {
    /// Reads the texts of the catalogue. `said` translates a text into the reader's language.
    pub fn new(entries: &[Entry], said: impl Fn(&str) -> String) -> Index {
        let mut lines: Vec<(usize, Option<usize>, f32, Vec<String>)> = Vec::new();
        let answers = answers();
        for (place, entry) in entries.iter().enumerate() {
            let mut texts: Vec<(Option<usize>, f32, &str)> = vec![(None, TITLE, &entry.title)];
            texts.extend(entry.symptoms.iter().map(|symptom| (None, TITLE, *symptom)));
            texts.extend(entry.about.split(". ").map(|sentence| (None, ABOUT, sentence)));
            texts.extend([entry.topic, entry.shipped.name].map(|text| (None, ABOUT, text)));
            // The first section is the subject.
            let weights = [ABOUT].into_iter().chain(std::iter::repeat(NOTE));
            texts.extend(entry.sections.iter().zip(weights).map(|(section, weight)| (None, weight, *section)));
            texts.extend(entry.texts.iter().skip(2).map(|text| (None, NOTE, text.as_str())));
            for (number, answer) in answers.iter().enumerate().filter(|(_, answer)| answer.shown_by(entry.shipped.name))
            {
                texts.push((Some(number), TITLE, answer.question));
                texts.extend(answer.text.split(". ").map(|sentence| (Some(number), ABOUT, sentence)));
            }
            for (answer, weight, text) in texts {
                let there = said(text);
                let other = (there != text).then_some(there.as_str());
                for part in [text].into_iter().chain(other).flat_map(|text| text.split(", ")) {
                    lines.push((place, answer, weight, words(part)));
                }
            }
        }
        let mut all: Vec<&String> = lines.iter().flat_map(|(.., words)| words).collect();
        all.sort_unstable();
        all.dedup();
        let place_of = |word: &String| all.binary_search(&word).expect("each word is in the vocabulary");
        // The lines of a scenario follow one another.
        let mut scenarios = vec![(0u16, None); all.len()];
        let mut indexed: Vec<IndexedLine> = Vec::new();
        for (place, answer, weight, words) in &lines {
            let mut words: Vec<usize> = words.iter().map(place_of).collect();
            words.sort_unstable();
            words.dedup();
            for word in &words {
                let (count, last) = &mut scenarios[*word];
                if last.replace(*place) != Some(*place) {
                    *count += 1;
                }
            }
            indexed.push(IndexedLine { place: *place, answer: *answer, weight: *weight, words, length: 0.0 });
        }
        let rarity = |word: &String, count: u16| {
            let weight = if PRODUCTS.contains(&word.as_str()) { PRODUCT } else { 1.0 };
            weight * (1.0 + entries.len() as f32 / f32::from(count)).ln()
        };
        let vocabulary: Vec<(String, f32)> =
            all.into_iter().zip(&scenarios).map(|(word, (count, _))| (word.clone(), rarity(word, *count))).collect();
        for line in &mut indexed {
            line.length = line.words.iter().map(|word| vocabulary[*word].1).sum::<f32>().sqrt();
        }
        let kinds = entries.iter().map(|entry| if entry.kind == Kind::Shown { 1.0 } else { OTHER_KIND }).collect();
        Index { vocabulary, lines: indexed, answers, kinds }
    }

    /// Returns the places of the scenarios that fit a question, the best first. `among` selects the scenarios to search.
    pub fn find(&self, question: &str, among: impl Fn(usize) -> bool) -> Vec<usize> {
        self.hits(question, among).into_iter().map(|(place, _)| place).collect()
    }

    /// Returns the places of the scenarios that fit a question, each with the answer that fits best.
    fn hits(&self, question: &str, among: impl Fn(usize) -> bool) -> Vec<(usize, Option<&Answer>)> {
        let terms = self.terms(question);
        let all: f32 = terms.iter().map(|term| term.value).sum();
        let length = all.sqrt();
        let mut best_words = vec![vec![0.0f32; terms.len()]; self.kinds.len()];
        let mut best_line = vec![0.0f32; self.kinds.len()];
        let mut best_answer = vec![(-1.0f32, None); self.kinds.len()];
        for line in &self.lines {
            let mut shared = 0.0;
            for (term, best) in terms.iter().zip(&mut best_words[line.place]) {
                if term.words.iter().any(|word| line.words.contains(word)) {
                    shared += term.value;
                    *best = best.max(term.value * line.weight);
                }
            }
            let similar = shared / (length * line.length).max(f32::MIN_POSITIVE);
            best_line[line.place] = best_line[line.place].max(similar * line.weight);
            if line.answer.is_some() && similar * line.weight > best_answer[line.place].0 {
                best_answer[line.place] = (similar * line.weight, line.answer);
            }
        }
        let score = |place: usize| {
            let words = best_words[place].iter().sum::<f32>() / all.max(f32::MIN_POSITIVE);
            (words + LINE * best_line[place]) * self.kinds[place]
        };
        let mut found: Vec<(f32, usize)> =
            (0..self.kinds.len()).filter(|place| among(*place)).map(|place| (score(place), place)).collect();
        // The order of the catalogue decides between equal scores.
        found.sort_by(|(one, _), (other, _)| other.total_cmp(one));
        let best = found.first().map_or(0.0, |(score, _)| *score);
        found
            .into_iter()
            .take_while(|(score, _)| *score > 0.0 && *score >= best * SHARE)
            .map(|(_, place)| (place, best_answer[place].1.map(|answer: usize| &self.answers[answer])))
            .collect()
    }

    /// Returns the line of a log that has most in common with a symptom.
    fn telling_line<'a>(&self, log: &'a str) -> &'a str {
        let symptoms = || self.lines.iter().filter(|line| line.weight == TITLE && !line.words.is_empty());
        let value = |text: &str| {
            let words: Vec<usize> = words(text).iter().filter_map(|word| self.place(word)).collect();
            let of_line = |line: &IndexedLine| {
                let shared = line.words.iter().filter(|word| words.contains(word));
                shared.map(|word| self.vocabulary[*word].1).sum::<f32>().powi(2) / line.length.powi(2)
            };
            symptoms().map(of_line).fold(0.0, f32::max)
        };
        let lines = log.lines().take(MOST_LINES).map(|line| (value(line), line));
        lines.max_by(|(one, _), (other, _)| one.total_cmp(other)).map_or(log, |(_, line)| line)
    }

    /// Returns the words of a question that count, each once.
    fn terms(&self, question: &str) -> Vec<QueryTerm> {
        let mut terms: Vec<QueryTerm> = Vec::new();
        // `next index` is also `nextIndex`.
        let joined = neighbours(question).into_iter().filter(|word| self.place(word).is_some());
        for term in words(question).into_iter().chain(joined).flat_map(|word| self.term(&word)) {
            if !terms.contains(&term) {
                terms.push(term);
            }
        }
        // A question about Raft as a whole has no other word.
        if terms.is_empty() && question.to_lowercase().contains("raft") {
            self.terms("consensus algorithm")
        } else {
            terms
        }
    }

    fn place(&self, word: &str) -> Option<usize> {
        self.vocabulary.binary_search_by(|(other, _)| other.as_str().cmp(word)).ok()
    }

    /// Returns the word itself, or else the words with one different letter, those that it begins, its two halves, or
    /// the words with two different letters.
    fn term(&self, word: &str) -> Vec<QueryTerm> {
        let all = || self.vocabulary.iter().enumerate();
        let term = |words: Vec<usize>, times: f32| {
            let rarest = words.iter().map(|place| self.vocabulary[*place].1).fold(0.0, f32::max);
            if words.is_empty() { Vec::new() } else { vec![QueryTerm { words, value: rarest * times }] }
        };
        if let Some(place) = self.place(word) {
            return term(vec![place], 1.0);
        }
        let begins = |start: &str| -> Vec<usize> {
            all().filter(|(_, (other, _))| other.starts_with(start)).map(|(place, _)| place).collect()
        };
        // A section contains those below it.
        if word.contains('.') {
            return term(begins(&[word, "."].concat()), 1.0);
        }
        // Numbers and short words have many neighbours with another meaning.
        if word.len() < 4 || word.bytes().any(|b| b.is_ascii_digit()) {
            return Vec::new();
        }
        let near = |most: usize| -> Vec<usize> {
            let words = all().filter(|(_, (other, _))| distance(word, other, most).is_some()).map(|(place, _)| place);
            words.chain(similar_synonyms(word).filter_map(|word| self.place(word))).collect()
        };
        let halves = (3..word.len().saturating_sub(2)).filter(|at| word.is_char_boundary(*at));
        let mut halves = halves.filter_map(|at| Some([self.place(&word[..at])?, self.place(&word[at..])?]));
        let similar = [near(1), begins(word)].into_iter().find(|words| !words.is_empty());
        if let (None, Some(halves)) = (&similar, halves.next()) {
            return halves.into_iter().flat_map(|place| term(vec![place], 1.0)).collect();
        }
        // Two errors are likely in long words only.
        term(similar.unwrap_or_else(|| if word.len() < 8 { Vec::new() } else { near(2) }), 0.5)
    }
}

#[cfg(test)]
mod tests;
