//! Rules that answer the questions of edition 2 without Raft. The best one on some questions is scored on others.

extern crate std;

use alloc::collections::BTreeMap;

use super::*;

/// A rule by its name, and its answer to one question.
type Guess = (String, usize);

/// The number of questions for the fit, and for the score. `QUESTIONS=1000` takes more.
const QUESTIONS: usize = 300;

/// Returns the questions of sheets with ten questions each.
pub fn drawn(exam: &Exam, first_student: u32, count: usize) -> Vec<Question> {
    (first_student..).flat_map(|student| exam.sheet(student).questions()).take(count).collect()
}

/// Returns the answer of each fixed rule. The rules see the lengths of the logs, and which servers are down.
fn guesses(question: &Question) -> Vec<Guess> {
    let rows = question.rows();
    let mut all = Vec::new();
    match &question.field {
        AnswerField::OneOf(texts) => {
            let mut by_size: Vec<usize> = (0..texts.len()).collect();
            by_size.sort_by_key(|place| texts[*place].len());
            all.extend(by_size.into_iter().enumerate().map(|(rank, place)| (format!("size {rank}"), place)));
        }
        AnswerField::Servers(names) => {
            let running = || rows.iter().filter(|row| names.contains(&row.name) && !row.facts.contains("down"));
            let bit = |row: &ShownLog| 1 << names.iter().position(|name| *name == row.name).expect("a box");
            let mut by_length: Vec<&ShownLog> = running().collect();
            by_length.sort_by_key(|row| usize::MAX - row.terms.len());
            let with = |fits: &dyn Fn(usize) -> bool| running().filter(|row| fits(row.terms.len())).map(bit).sum();
            for count in 0..=names.len() {
                let length = |rank: usize| by_length.get(rank).map_or(0, |row| row.terms.len());
                let (long, short) = (length(count), length(by_length.len().saturating_sub(count + 1)));
                all.extend([
                    (format!("the first {count} servers"), running().take(count).map(bit).sum()),
                    (format!("the {count} longest logs"), by_length.iter().copied().take(count).map(bit).sum()),
                    (format!("the {count} shortest logs"), by_length.iter().copied().rev().take(count).map(bit).sum()),
                    (format!("the {} longest logs, with ties", count + 1), with(&|own| own >= long)),
                    (format!("the {} shortest logs, with ties", count + 1), with(&|own| own <= short)),
                ]);
            }
            for sender in rows.iter().filter(|row| !names.contains(&row.name)).map(|row| row.terms.len()) {
                all.push(("no longer than the sender".into(), with(&|own| own <= sender)));
                all.push(("no shorter than the sender".into(), with(&|own| own >= sender)));
            }
        }
        AnswerField::Index(last) => {
            let mut lengths: Vec<usize> = rows.iter().map(|row| row.terms.len()).collect();
            lengths.sort_unstable();
            let of_logs = lengths.into_iter().enumerate().map(|(rank, length)| (format!("length {rank}"), length));
            let middle = [("the middle index".into(), last / 2), ("the upper middle index".into(), last.div_ceil(2))];
            for (name, index) in of_logs.chain(middle) {
                all.extend((-3..=3).map(|step| (format!("{name} {step:+}"), index.saturating_add_signed(step))));
            }
        }
    }
    all
}

/// Returns things that a student sees at a glance. A rule can be another one for each value of one of them.
fn looks(question: &Question) -> [(&'static str, usize); 7] {
    let rows = question.rows();
    let differ = |index: usize| rows.iter().filter_map(|row| row.terms.get(index)).collect::<BTreeSet<_>>().len() > 1;
    [
        ("nothing", 0),
        ("the logs differ at index 1", differ(0).into()),
        ("the logs differ somewhere", (0..question.columns()).any(differ).into()),
        ("a term has no entry", possible::skips(&question.table.logs).into()),
        ("the longest log", question.columns()),
        ("the servers that are down", rows.iter().filter(|row| row.facts.contains("down")).count()),
        ("the wording", ["voteGranted", "success"].iter().position(|word| question.text.contains(word)).unwrap_or(2)),
    ]
}

/// Returns the names of the rules that are right for a question. One of them is to give always this answer.
fn hits(question: &Question) -> Vec<String> {
    let right = guesses(question).into_iter().filter(|(_, answer)| *answer == question.right).map(|(name, _)| name);
    right.chain([format!("always {}", question.field.words(question.right))]).collect()
}

/// Returns the best score in percent, and its rule. Each rule is scored alone, and so is the best choice for each look.
fn best_score(fitted: &[Question], scored: &[Question]) -> (usize, String) {
    let [fitted, scored] = [fitted, scored].map(|all| all.iter().map(|it| (looks(it), hits(it))).collect::<Vec<_>>());
    let mut scores: BTreeMap<String, usize> = BTreeMap::new();
    for name in scored.iter().flat_map(|(_, hits)| hits) {
        *scores.entry(name.clone()).or_default() += 1;
    }
    for (place, (look, _)) in fitted[0].0.into_iter().enumerate() {
        let mut counts: BTreeMap<usize, BTreeMap<&str, usize>> = BTreeMap::new();
        for (looks, hits) in &fitted {
            for name in hits {
                *counts.entry(looks[place].1).or_default().entry(name).or_default() += 1;
            }
        }
        let best = |value| Some(*counts.get(&value)?.iter().max_by_key(|(_, count)| **count)?.0);
        let right = scored.iter().filter(|(looks, hits)| hits.iter().any(|hit| Some(&**hit) == best(looks[place].1)));
        scores.insert(format!("the best rule by {look}"), right.count());
    }
    // Of equal scores, that of a single rule has the more telling name.
    let by_score = |(name, right): &(String, usize)| (*right, !name.starts_with("the best"));
    let (name, right) = scores.into_iter().max_by_key(by_score).expect("rules");
    ((100 * right).div_ceil(scored.len()), name)
}

/// Scores the rules for each level of a kind, and confirms the keys of the scored questions.
fn check_kind(kind: QuestionKind, most_percent: usize) {
    let count = std::env::var("QUESTIONS").map_or(QUESTIONS, |count| count.parse().expect("QUESTIONS is a number"));
    let mut guessed = Vec::new();
    for level in Level::ALL {
        let exam = Exam::new(kind, level, 10, 5);
        let [fitted, scored] = [1, 1_001].map(|first_student| drawn(&exam, first_student, count));
        let (percent, rule) = best_score(&fitted, &scored);
        let line = format!("{} {level:?}: {percent} % with {rule}", kind.name());
        std::println!("{line}");
        guessed.extend((percent > most_percent).then_some(line));
        scored.iter().for_each(super::edition_2::confirm);
    }
    assert!(guessed.is_empty(), "{guessed:#?}");
}

#[test]
#[ignore = "long: draws and plays many questions"]
fn no_blind_rule_knows_if_logs_are_possible() {
    check_kind(QuestionKind::Possible, 60);
}

#[test]
#[ignore = "long: draws and plays many questions"]
fn no_blind_rule_knows_the_winners() {
    check_kind(QuestionKind::Winner, 45);
}

#[test]
#[ignore = "long: draws and plays many questions"]
fn no_blind_rule_knows_the_safe_entries() {
    check_kind(QuestionKind::Safe, 45);
}

#[test]
#[ignore = "long: draws and plays many questions"]
fn no_blind_rule_knows_the_replies() {
    check_kind(QuestionKind::Reply, 45);
}

#[test]
fn no_blind_rule_knows_what_a_changed_rule_breaks() {
    check_kind(QuestionKind::Rule, 45);
}

/// The rules are strong enough to find the weakness of edition 1.
#[test]
fn a_blind_rule_passes_edition_1() {
    for kind in [QuestionKind::Possible, QuestionKind::Winner] {
        let exam = of_edition_1(kind, Level::Easy, 10);
        let (percent, rule) = best_score(&drawn(&exam, 1, 100), &drawn(&exam, 1_001, 100));
        assert!(percent > 60, "{kind:?}: {percent} % with {rule}");
    }
}
