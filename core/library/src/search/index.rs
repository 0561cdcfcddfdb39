//! The words of all scenarios and answers, and how well they fit a question.
//!
//! The ranking has four rules:
//!
//! 1. A word counts more, the fewer scenarios contain it.
//! 2. The best line of a scenario counts most: the one that has most in common with the question, and little else.
//!    Words in the same order count more: "two leaders" is not "the leader of two servers".
//! 3. All other words of the question count too, more in a title or a symptom than in a note.
//! 4. A word that no scenario contains counts half, as the most similar word: a typing error, or an unfinished word.
//!
//! The best scenario need not fit. It is a result only if it has enough of the question, whose unknown words count
//! against it, and it needs more of a question that names no part of Raft. Its answer must fit on its own,
//! and must not be about a narrower question.

use crate::answers::{Answer, answers};
use crate::catalogue::{Entry, Kind};
use crate::words::{denies, distance, neighbours, question_words, similar_synonyms, words};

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
const PRODUCTS: [&str; 11] =
    ["etcd", "etcdserver", "etcdctl", "consul", "kubernet", "kubectl", "nomad", "vault", "nat", "k3s", "k8s"];

/// The weight of the name of a product.
const PRODUCT: f32 = 0.4;

/// A result is shown only if it has at least this share of the best score.
const SHARE: f32 = 0.4;

/// The rarity of a word that no scenario has.
const UNKNOWN: f32 = 4.0;

/// A scenario fits if it has this share of the question.
const FITS: f32 = 0.75;

/// With this share it is only near the question.
const NEAR: f32 = 0.55;

/// A smaller share is near enough if the question names a part of Raft.
const NEAR_RAFT: f32 = 0.25;

/// The words that show that a question is about Raft, the size of a cluster or a class.
const OF_RAFT: &str = "leader follower candidate learner election vote voter term majority commit entry heartbeat \
    snapshot partition consensus linearizable consistent replication fsync paxos RequestVote AppendEntries \
    nextIndex matchIndex votedFor compaction clock lock two three four five odd student";

/// An answer fits if it has this share of the question.
const ANSWERS: f32 = 0.55;

/// The additional weight of a line that asks in the same way: `why … need`, `what happens`.
const SAME_QUESTION: f32 = 0.15;

/// The additional weight of a line in which the words of the question follow one another.
const SAME_ORDER: f32 = 0.6;

/// A short question needs this share of the question of an answer: "all nodes down" does not ask about two servers.
const ASKS_THE_SAME: f32 = 0.4;

/// An answer that has this many words of a question is about it, however its own question is worded.
const SPECIFIC: usize = 3;

/// Answers whose advice can destroy data. Each needs a question with one of the words that state its condition.
/// An answer with two rows needs a word of each.
const CONDITIONS: [(&str, &[&str]); 3] = [
    ("majority-is-gone", &["for good", "forever", "permanent", "destroy", "gone", "force", "disaster", "永久"]),
    ("removed-server", &["remov", "decommission", "移除"]),
    ("removed-server", &["elect", "vot", "term", "disturb", "disrupt", "off", "选举", "投票", "关"]),
];

/// The scenario of such an answer fits a question without its condition only with this [`Ranked::sameness`].
const SAME: f32 = 0.9;

/// A line of a scenario's texts.
struct IndexedLine {
    /// The place of its scenario in the catalogue.
    place: usize,
    /// The place of the answer that contains it.
    answer: Option<usize>,
    weight: f32,
    /// Its words, by their place in the vocabulary, in the order of the text.
    words: Vec<usize>,
    /// The length of the vector of its words.
    length: f32,
    /// Its question words.
    asks: u32,
    /// True if it says that something does not happen.
    denies: bool,
}

/// The words of all scenarios.
pub struct Index {
    /// All words in alphabetical order, each with its rarity.
    vocabulary: Vec<(String, f32)>,
    lines: Vec<IndexedLine>,
    answers: Vec<Answer>,
    /// The weight of each scenario.
    kinds: Vec<f32>,
    /// The words of [`OF_RAFT`], without their parts.
    of_raft: Vec<String>,
}

/// A word of a question that scenarios contain.
#[derive(Clone, PartialEq, Debug)]
struct QueryTerm {
    /// The word itself, or all words that are similar to it.
    words: Vec<usize>,
    /// Its rarity. A similar word counts half.
    value: f32,
    /// True for neighbours that are one word somewhere. A text that lacks this word can still have the whole question.
    is_joined: bool,
    /// True for the name of a product. A line need not have it to say the same as the question.
    is_product: bool,
}

/// A scenario among the results.
pub(super) struct Ranked<'a> {
    /// Its place in the catalogue.
    pub place: usize,
    /// Its answer, if that fits the question.
    pub answer: Option<&'a Answer>,
    /// False if it is only near the question.
    pub fits: bool,
    /// The likeness of its nearest line to the question: 1 if neither has a further word.
    pub sameness: f32,
    /// The number of the question's words that it has, without the names of products.
    pub shared: usize,
}

/// A question.
struct Query {
    terms: Vec<QueryTerm>,
    /// The value of its terms.
    known: f32,
    /// The value of the words that it has itself, also of the unknown ones.
    all: f32,
    /// The same without the names of products.
    subject: f32,
    /// The share of these words that a scenario needs.
    least: f32,
    /// Its question words.
    asks: u32,
    /// True if it says that something does not happen.
    denies: bool,
}

/// The match between a question and the lines of a scenario or of an answer.
#[derive(Clone)]
struct Overlap {
    /// For each word of the question, the highest weight of a line that has it.
    weights: Vec<f32>,
    /// The similarity of the best line.
    similar: f32,
    /// The highest value of the words in one line.
    in_one_line: f32,
    /// The similarity of the best line if unknown words count, and products do not. A denial needs a line with one.
    sameness: f32,
}

impl Overlap {
    fn new(query: &Query) -> Overlap {
        Overlap { weights: vec![0.0; query.terms.len()], similar: 0.0, in_one_line: 0.0, sameness: 0.0 }
    }

    fn add(&mut self, query: &Query, line: &IndexedLine) {
        let (mut shared, mut own, mut subject) = (0.0, 0.0, 0.0);
        for (term, weight) in query.terms.iter().zip(&mut self.weights) {
            if term.words.iter().any(|word| line.words.contains(word)) {
                shared += term.value;
                own += if term.is_joined { 0.0 } else { term.value };
                subject += if term.is_joined || term.is_product { 0.0 } else { term.value };
                *weight = weight.max(line.weight);
            }
        }
        if shared <= 0.0 {
            return;
        }
        let has_pair = |terms: &&[QueryTerm]| {
            line.words.windows(2).any(|words| terms[0].words.contains(&words[0]) && terms[1].words.contains(&words[1]))
        };
        let in_order = query.terms.windows(2).filter(has_pair).count() as f32 / (query.terms.len() - 1).max(1) as f32;
        let same = (query.asks & line.asks).count_ones() as f32 / (query.asks | line.asks).count_ones().max(1) as f32;
        let similar = shared / (query.known.sqrt() * line.length).max(f32::MIN_POSITIVE);
        self.similar =
            self.similar.max(similar * line.weight * (1.0 + SAME_QUESTION * same) * (1.0 + SAME_ORDER * in_order));
        self.in_one_line = self.in_one_line.max(own * (line.weight / ABOUT).min(1.0));
        let sameness = subject / (query.subject.sqrt() * line.length).max(f32::MIN_POSITIVE);
        if line.denies || !query.denies {
            self.sameness = self.sameness.max(sameness * line.weight);
        }
    }

    /// Returns the value of the question's own words that the lines have, each with a share that depends on the weight of its line.
    fn value(&self, query: &Query, share: impl Fn(f32) -> f32) -> f32 {
        let own = query.terms.iter().zip(&self.weights).filter(|(term, _)| !term.is_joined);
        own.map(|(term, weight)| term.value * share(*weight)).sum()
    }

    /// Returns the number by which results are sorted.
    fn score(&self, query: &Query) -> f32 {
        let words: f32 = query.terms.iter().zip(&self.weights).map(|(term, weight)| term.value * weight).sum();
        words / query.known.max(f32::MIN_POSITIVE) + LINE * self.similar
    }

    /// Returns the share of the question that the lines have. Words that stand in one line count twice.
    fn share(&self, query: &Query) -> f32 {
        let anywhere = self.value(query, |weight| (weight / ABOUT).min(1.0));
        (anywhere + self.in_one_line) / (2.0 * query.all).max(f32::MIN_POSITIVE)
    }

    /// Returns the number of the question's words that the lines have, without the names of products.
    fn shared(&self, query: &Query) -> usize {
        let counts = |(term, weight): &(&QueryTerm, &f32)| **weight > 0.0 && !term.is_joined && !term.is_product;
        query.terms.iter().zip(&self.weights).filter(counts).count()
    }

    /// Returns true if these lines of an answer fit the question, and its own question has a word of it.
    fn answers(&self, query: &Query) -> bool {
        self.weights.contains(&TITLE) && self.value(query, |weight| weight) >= ANSWERS * query.all
    }
}

/// Returns false if an answer has advice that can destroy data, and the question does not state its condition.
fn may_advise(answer: &Answer, question: &str) -> bool {
    let mut conditions = CONDITIONS.iter().filter(|(name, _)| *name == answer.name);
    conditions.all(|(_, words)| words.iter().any(|word| question.to_lowercase().contains(word)))
}

/// Returns the sum of the rarities of some words. Each counts once.
fn value_of(mut words: Vec<usize>, vocabulary: &[(String, f32)]) -> f32 {
    words.sort_unstable();
    words.dedup();
    words.iter().map(|word| vocabulary[*word].1).sum()
}

impl Index {
    /// Reads the texts of the catalogue. `said` translates a text into the reader's language.
    pub fn new(entries: &[Entry], said: impl Fn(&str) -> String) -> Index {
        let mut lines = Vec::new();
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
                    lines.push((place, answer, weight, question_words(part), denies(part), words(part)));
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
        for (place, answer, weight, asks, denies, words) in &lines {
            let words: Vec<usize> = words.iter().map(place_of).collect();
            for word in &words {
                let (count, last) = &mut scenarios[*word];
                if last.replace(*place) != Some(*place) {
                    *count += 1;
                }
            }
            indexed.push(IndexedLine {
                place: *place,
                answer: *answer,
                weight: *weight,
                words,
                length: 0.0,
                asks: *asks,
                denies: *denies,
            });
        }
        let rarity = |word: &String, count: u16| {
            let weight = if PRODUCTS.contains(&word.as_str()) { PRODUCT } else { 1.0 };
            weight * (1.0 + entries.len() as f32 / f32::from(count)).ln()
        };
        let vocabulary: Vec<(String, f32)> =
            all.into_iter().zip(&scenarios).map(|(word, (count, _))| (word.clone(), rarity(word, *count))).collect();
        for line in &mut indexed {
            line.length = value_of(line.words.clone(), &vocabulary).sqrt();
        }
        let kinds = entries.iter().map(|entry| if entry.kind == Kind::Shown { 1.0 } else { OTHER_KIND }).collect();
        Index { vocabulary, lines: indexed, answers, kinds, of_raft: words(&OF_RAFT.to_lowercase()) }
    }

    /// Returns the places of the scenarios that fit a question, the best first. `among` selects the scenarios to search.
    pub fn find(&self, question: &str, among: impl Fn(usize) -> bool) -> Vec<usize> {
        self.hits(question, among).into_iter().map(|ranked| ranked.place).collect()
    }

    /// Returns the answer with a name.
    pub(super) fn answer(&self, name: &str) -> Option<&Answer> {
        self.answers.iter().find(|answer| answer.name == name)
    }

    /// Returns the scenarios that fit a question or are near it, the best first.
    pub(super) fn hits(&self, question: &str, among: impl Fn(usize) -> bool) -> Vec<Ranked<'_>> {
        let query = self.query(question);
        let mut scenarios = vec![Overlap::new(&query); self.kinds.len()];
        let mut answers = vec![(Overlap::new(&query), 0); self.answers.len()];
        for line in &self.lines {
            scenarios[line.place].add(&query, line);
            if let Some((answer, place)) = line.answer.map(|answer| &mut answers[answer]) {
                answer.add(&query, line);
                *place = line.place;
            }
        }
        let is_near = |place: &usize| among(*place) && scenarios[*place].share(&query) >= query.least;
        let score = |place: usize| (scenarios[place].score(&query) * self.kinds[place], place);
        let mut found: Vec<(f32, usize)> = (0..self.kinds.len()).filter(is_near).map(score).collect();
        // The order of the catalogue decides between equal scores.
        found.sort_by(|(one, _), (other, _)| other.total_cmp(one));
        let best = found.first().map_or(0.0, |(score, _)| *score);
        let own = |place: usize| self.answers.iter().zip(&answers).filter(move |(_, (_, scenario))| *scenario == place);
        // A name alone, such as `nextIndex` or `next index`, asks what it means.
        let is_name = query.terms.len() == 1
            || query.terms.iter().any(|term| term.is_joined)
            || question.is_ascii() && !question.contains(' ');
        let answer = |place: usize| {
            let fitting = own(place).filter(|(answer, (overlap, _))| {
                overlap.answers(&query)
                    && (is_name || self.asks_the_same(&query, answer, overlap))
                    && may_advise(answer, question)
            });
            fitting.max_by(|(_, (one, _)), (_, (other, _))| one.score(&query).total_cmp(&other.score(&query)))
        };
        let shown = found.into_iter().take_while(|(score, _)| *score >= best * SHARE);
        let ranked = |(_, place): (f32, usize)| {
            let is_meant =
                scenarios[place].sameness >= SAME || own(place).all(|(answer, _)| may_advise(answer, question));
            let fits = scenarios[place].share(&query) >= FITS && is_meant;
            let answer = answer(place).map(|(answer, _)| answer).filter(|_| fits);
            Ranked { place, answer, fits, sameness: scenarios[place].sameness, shared: scenarios[place].shared(&query) }
        };
        shown.map(ranked).collect()
    }

    /// Returns true if a question has enough of an answer's own question, or several words of the answer.
    fn asks_the_same(&self, query: &Query, answer: &Answer, overlap: &Overlap) -> bool {
        let own: Vec<usize> = words(answer.question).iter().filter_map(|word| self.place(word)).collect();
        let asked = own.iter().copied().filter(|word| query.terms.iter().any(|term| term.words.contains(word)));
        overlap.shared(query) >= SPECIFIC
            || value_of(asked.collect(), &self.vocabulary) >= ASKS_THE_SAME * value_of(own, &self.vocabulary)
    }

    /// Returns the words of a question that count, each once.
    fn query(&self, question: &str) -> Query {
        let mut terms: Vec<QueryTerm> = Vec::new();
        let mut unknown: Vec<String> = Vec::new();
        let own = words(question);
        for word in &own {
            let found = self.term(word);
            // Numbers and ids say nothing about the subject, and neither do unknown pairs of Chinese characters.
            let is_word = word.bytes().all(|byte| byte.is_ascii_alphabetic()) && !PRODUCTS.contains(&word.as_str());
            if found.is_empty() && is_word && !unknown.contains(word) {
                unknown.push(word.clone());
            }
            for term in found {
                if !terms.contains(&term) {
                    terms.push(term);
                }
            }
        }
        let names_raft = question.to_lowercase().contains("raft");
        // A question about Raft as a whole has no other word.
        if terms.is_empty() && unknown.is_empty() && names_raft {
            return self.query("what is consensus");
        }
        let all = terms.iter().map(|term| term.value).sum::<f32>() + UNKNOWN * unknown.len() as f32;
        let subject = all - terms.iter().filter(|term| term.is_product).map(|term| term.value).sum::<f32>();
        // `next index` is also `nextIndex`.
        for place in neighbours(question).iter().filter_map(|word| self.place(word)) {
            if terms.iter().all(|term| term.words != [place]) {
                let value = self.vocabulary[place].1;
                terms.push(QueryTerm { words: vec![place], value, is_joined: true, is_product: false });
            }
        }
        let is_about_raft = names_raft || own.iter().any(|word| self.of_raft.contains(word));
        let (known, least) = (terms.iter().map(|term| term.value).sum(), if is_about_raft { NEAR_RAFT } else { NEAR });
        Query { terms, known, all, subject, least, asks: question_words(question), denies: denies(question) }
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
            if words.is_empty() {
                Vec::new()
            } else {
                vec![QueryTerm { words, value: rarest * times, is_joined: false, is_product: PRODUCTS.contains(&word) }]
            }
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
