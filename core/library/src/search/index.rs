//! The index of all scenarios and answers, and their ranking for a question.
//!
//! A *line* is a short piece of a scenario's texts, such as its title or a part of a sentence. An *answer* is an entry
//! of `answers.txt`, and belongs to the scenario that shows it.
//!
//! The ranking has four rules:
//!
//! 1. A word counts more, the fewer scenarios contain it.
//! 2. The best line of a scenario counts most: the one that has most in common with the question, and little else.
//!    Words in the same order count more: "two leaders" is not "the leader of two servers".
//! 3. All other words of the question count too, more in a title or a symptom than in a note.
//! 4. A word that no scenario contains counts half, as the most similar word: a typing error, or an unfinished word.
//!
//! The best scenario need not be a good one. Its *coverage*, the share of the question that it contains, decides
//! whether it *fits* the question, is only *near* it, or is no result. Its answer must fit on its own, and must not be
//! about a narrower question. `overlap.rs` computes the measures.
//!
//! The ranking is final: more wordings did not find more answers to new questions. A new story or answer gets its
//! symptoms, but add no cue or wording to raise a count.

use super::overlap::{ABOUT_WEIGHT, Line, NOTE_WEIGHT, Overlap, TITLE_WEIGHT};
use super::query::Query;
use super::vocabulary::{Vocabulary, WordId};
use crate::answers::{Answer, answers};
use crate::catalogue::{Entry, Kind};
use crate::words::{denies, question_words, words};

/// The weight of a scenario without a rule of Raft, and of an exercise: most readers ask how Raft works.
const OTHER_KIND_WEIGHT: f32 = 0.8;

/// A result is shown only if it has at least this share of the best score.
const MIN_SHARE_OF_BEST: f32 = 0.4;

/// The coverage from which a scenario fits, is near a question, and is near one that has any of the [`RAFT_WORDS`].
const FITTING_COVERAGE: f32 = 0.75;
const NEAR_COVERAGE: f32 = 0.55;
const NEAR_COVERAGE_ABOUT_RAFT: f32 = 0.25;

/// The words that show that a question is about Raft, the size of a cluster or a class.
const RAFT_WORDS: &str = "leader follower candidate learner election vote voter term majority commit entry heartbeat \
    snapshot partition consensus linearizable consistent replication fsync paxos RequestVote AppendEntries \
    nextIndex matchIndex votedFor compaction clock lock two three four five odd student";

/// The share of an answer's own question that a short query must contain. "All nodes down" does not ask about two
/// servers.
const MIN_SHARE_OF_OWN_QUESTION: f32 = 0.4;

/// An answer that has this many words of a question is about it, however its own question is worded.
const CONCLUSIVE_WORDS: usize = 3;

/// Answers whose advice can destroy data. Each needs a question with one of the words that state its condition.
/// An answer with two rows needs a word of each.
const RISKY_ADVICE: [(&str, &[&str]); 3] = [
    ("majority-is-gone", &["for good", "forever", "permanent", "destroy", "gone", "force", "disaster", "永久"]),
    ("removed-server", &["remov", "decommission", "移除"]),
    ("removed-server", &["elect", "vot", "term", "disturb", "disrupt", "off", "选举", "投票", "关"]),
];

/// The scenario of such an answer fits a question without its condition only with this [`Ranked::sameness`].
const MIN_SAMENESS_IF_RISKY: f32 = 0.9;

/// The words of all scenarios.
pub struct Index {
    vocabulary: Vocabulary,
    lines: Vec<(Source, Line)>,
    answers: Vec<Answer>,
    /// The factor on the score of each scenario.
    scenario_weights: Vec<f32>,
    /// [`RAFT_WORDS`] as the search compares them.
    raft_words: Vec<String>,
}

/// The owner of a line.
#[derive(Clone, Copy)]
struct Source {
    /// The index of its scenario in the catalogue.
    scenario: usize,
    /// The index of the answer that contains it.
    answer: Option<usize>,
}

/// A scenario among the results.
pub(super) struct Ranked<'a> {
    /// Its index in the catalogue.
    pub scenario: usize,
    /// Its answer, if both the scenario and the answer fit the question.
    pub answer: Option<&'a Answer>,
    /// False if it is only near the question.
    pub fits: bool,
    /// The weighted similarity of its nearest line to the question: 1 for a title with exactly the same words.
    pub sameness: f32,
    /// The number of the question's words that it has, without the names of products.
    pub shared_words: usize,
}

/// An answer, compared with a question.
struct AnswerMatch<'index, 'query> {
    answer: &'index Answer,
    /// The index of the scenario that shows it; 0 until one of its lines is added.
    scenario: usize,
    overlap: Overlap<'query>,
}

impl Index {
    /// Reads the texts of the catalogue, and its titles and questions also as `translate` gives them in the reader's
    /// language.
    pub fn new(entries: &[Entry], translate: impl Fn(&str) -> String) -> Index {
        let answers = answers();
        let mut reader = LineReader { translate: &translate, lines: Vec::new() };
        for (scenario, entry) in entries.iter().enumerate() {
            reader.add_scenario(Source { scenario, answer: None }, entry);
            for (index, answer) in answers.iter().enumerate() {
                if answer.shown_by(entry.shipped.name) {
                    reader.add_answer(Source { scenario, answer: Some(index) }, answer);
                }
            }
        }
        let (vocabulary, lines) = reader.finish(entries.len());

        let weight = |entry: &Entry| if entry.kind == Kind::Shown { 1.0 } else { OTHER_KIND_WEIGHT };
        let scenario_weights = entries.iter().map(weight).collect();
        // In lowercase, `nextIndex` does not add its parts `next` and `index`.
        let raft_words = words(&RAFT_WORDS.to_lowercase());
        Index { vocabulary, lines, answers, scenario_weights, raft_words }
    }

    /// Returns the indexes of the scenarios that fit a question or are near it, the best first. `among` selects the
    /// scenarios to search.
    pub fn find(&self, question: &str, among: impl Fn(usize) -> bool) -> Vec<usize> {
        self.rank(question, among).into_iter().map(|ranked| ranked.scenario).collect()
    }

    pub(super) fn answer(&self, name: &str) -> Option<&Answer> {
        self.answers.iter().find(|answer| answer.name == name)
    }

    /// Returns the same scenarios as [`Index::find`], with their answers and measures.
    pub(super) fn rank(&self, question: &str, among: impl Fn(usize) -> bool) -> Vec<Ranked<'_>> {
        let query = Query::new(question, &self.vocabulary, &self.raft_words);
        let (overlaps, answers) = self.compare(&query);

        let mut ranking = Vec::new();
        for (scenario, _) in self.top_scores(&query, &overlaps, &among) {
            let overlap = &overlaps[scenario];
            let own_answers = || answers.iter().filter(|own| own.scenario == scenario);
            let is_safe =
                overlap.sameness >= MIN_SAMENESS_IF_RISKY || own_answers().all(|own| may_advise(own.answer, question));
            let fits = overlap.coverage() >= FITTING_COVERAGE && is_safe;

            let mut answer = None;
            if fits {
                let fitting = own_answers().filter(|own| self.answer_fits(own, question, &query));
                let best = fitting.max_by(|one, other| one.overlap.score().total_cmp(&other.overlap.score()));
                answer = best.map(|best| best.answer);
            }

            let shared_words = overlap.shared_words();
            ranking.push(Ranked { scenario, answer, fits, sameness: overlap.sameness, shared_words });
        }
        ranking
    }

    /// Returns the overlap of a query with each scenario, and with each answer. An answer counts for its scenario too.
    fn compare<'query>(&self, query: &'query Query) -> (Vec<Overlap<'query>>, Vec<AnswerMatch<'_, 'query>>) {
        let mut scenarios = vec![Overlap::new(query); self.scenario_weights.len()];
        let unmatched = |answer| AnswerMatch { answer, scenario: 0, overlap: Overlap::new(query) };
        let mut answers: Vec<AnswerMatch> = self.answers.iter().map(unmatched).collect();

        for (source, line) in &self.lines {
            scenarios[source.scenario].add(line);
            if let Some(index) = source.answer {
                answers[index].overlap.add(line);
                answers[index].scenario = source.scenario;
            }
        }
        (scenarios, answers)
    }

    /// Returns the index and the score of each scenario that is worth showing, the best first.
    fn top_scores(&self, query: &Query, overlaps: &[Overlap], among: &dyn Fn(usize) -> bool) -> Vec<(usize, f32)> {
        let min_coverage = if query.is_about_raft { NEAR_COVERAGE_ABOUT_RAFT } else { NEAR_COVERAGE };
        let mut scores = Vec::new();
        for (scenario, overlap) in overlaps.iter().enumerate() {
            if among(scenario) && overlap.coverage() >= min_coverage {
                scores.push((scenario, overlap.score() * self.scenario_weights[scenario]));
            }
        }

        // The sort is stable, so the order of the catalogue decides between equal scores.
        scores.sort_by(|(_, one), (_, other)| other.total_cmp(one));
        if let Some(&(_, best)) = scores.first() {
            scores.retain(|(_, score)| *score >= best * MIN_SHARE_OF_BEST);
        }
        scores
    }

    fn answer_fits(&self, AnswerMatch { answer, overlap, .. }: &AnswerMatch, question: &str, query: &Query) -> bool {
        if !overlap.is_enough_for_answer() || !may_advise(answer, question) {
            return false;
        }

        // A name alone, such as `nextIndex` or `next index`, asks what it means.
        let is_one_word = question.is_ascii() && !question.contains(' ');
        let is_name = is_one_word || query.terms.len() == 1 || query.terms.iter().any(|term| term.is_joined);
        let is_same = |own: &&str| self.asks_the_same(query, own);
        let has_own_words = is_same(&answer.question) || answer.wordings.iter().any(is_same);
        is_name || overlap.shared_words() >= CONCLUSIVE_WORDS || has_own_words
    }

    /// Returns true if a query has enough of an answer's own question.
    fn asks_the_same(&self, query: &Query, own_question: &str) -> bool {
        let vocabulary = &self.vocabulary;
        let own: Vec<WordId> = words(own_question).iter().filter_map(|word| vocabulary.id(word)).collect();
        let is_asked = |word: &WordId| query.terms.iter().any(|term| term.words.contains(word));
        let asked = own.iter().copied().filter(is_asked).collect();
        vocabulary.total_rarity(asked) >= MIN_SHARE_OF_OWN_QUESTION * vocabulary.total_rarity(own)
    }
}

/// Returns false if an answer has advice that can destroy data, and the question does not state its condition.
fn may_advise(answer: &Answer, question: &str) -> bool {
    let mut conditions = RISKY_ADVICE.iter().filter(|(name, _)| *name == answer.name);
    conditions.all(|(_, words)| words.iter().any(|word| question.to_lowercase().contains(word)))
}

/// Splits the texts of the catalogue into lines.
struct LineReader<'a> {
    translate: &'a dyn Fn(&str) -> String,
    lines: Vec<RawLine>,
}

/// A [`Line`] whose words have no ids yet, because the vocabulary needs all lines first.
struct RawLine {
    source: Source,
    weight: f32,
    words: Vec<String>,
    question_words: u32,
    denies: bool,
}

impl LineReader<'_> {
    fn add_scenario(&mut self, source: Source, entry: &Entry) {
        self.add_title(source, &entry.title);
        for symptom in &entry.symptoms {
            self.add_text(source, TITLE_WEIGHT, symptom);
        }
        for text in entry.about.split(". ").chain([entry.topic, entry.shipped.name]) {
            self.add_text(source, ABOUT_WEIGHT, text);
        }

        // The first section is the scenario's subject.
        for (index, section) in entry.sections.iter().enumerate() {
            self.add_text(source, if index == 0 { ABOUT_WEIGHT } else { NOTE_WEIGHT }, section);
        }

        // The first two texts repeat the title and `about`, which is the first paragraph of the description.
        for text in entry.texts.iter().skip(2) {
            self.add_text(source, NOTE_WEIGHT, text);
        }
    }

    fn add_answer(&mut self, source: Source, answer: &Answer) {
        self.add_title(source, answer.question);
        for wording in &answer.wordings {
            self.add_text(source, TITLE_WEIGHT, wording);
        }
        for sentence in answer.text.split(". ") {
            self.add_text(source, ABOUT_WEIGHT, sentence);
        }
    }

    /// Adds a title or a question with its translation. Other texts stay English: in Chinese, they would add so many
    /// accidental pairs of characters that fewer scenarios fit a question.
    fn add_title(&mut self, source: Source, english: &str) {
        self.add_text(source, TITLE_WEIGHT, english);

        let translation = (self.translate)(english);
        if translation != english {
            self.add_text(source, TITLE_WEIGHT, &translation);
        }
    }

    /// Adds a line for each part between the commas of a text.
    fn add_text(&mut self, source: Source, weight: f32, text: &str) {
        for part in text.split(", ") {
            let question_words = question_words(part);
            self.lines.push(RawLine { source, weight, words: words(part), question_words, denies: denies(part) });
        }
    }

    /// Builds the vocabulary, and replaces the words of each line by their ids.
    fn finish(self, scenario_count: usize) -> (Vocabulary, Vec<(Source, Line)>) {
        let mut occurrences = Vec::new();
        for line in &self.lines {
            occurrences.extend(line.words.iter().map(|word| (word.as_str(), line.source.scenario)));
        }
        let vocabulary = Vocabulary::new(occurrences, scenario_count);

        let id = |word: &String| vocabulary.id(word).expect("each word is in the vocabulary");
        let mut lines = Vec::new();
        for RawLine { source, weight, words, question_words, denies } in self.lines {
            let words: Vec<WordId> = words.iter().map(id).collect();
            let norm = vocabulary.total_rarity(words.clone()).sqrt();
            lines.push((source, Line { weight, words, norm, question_words, denies }));
        }
        (vocabulary, lines)
    }
}
