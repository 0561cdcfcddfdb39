//! The questions of edition 1, which all have two to four answers with letters.
//!
//! A student can guess many of them from the lengths of the logs, so this edition serves exams that were handed out
//! with it. A seed must give the same exam in each version, so no draw may be added, removed or moved.

use alloc::vec::Vec;

use raft_sim_engine::world::rng::Chance;

use super::multiple_choice::MultipleChoice;
use super::{Exam, Level, Misconception, Question, QuestionKind, draw, election, possible, reply};

/// The assumptions of all questions.
pub const RULES: &str = concat!(
    "Each question has one right answer. Each row",
    assumptions!(),
    "there are no snapshots and no membership changes."
);

/// The number of logs that are drawn for a misconception. Then another one gets its turn.
const TRIES: usize = 3_000;

/// The kinds of a mixed exam, which take turns.
const MIXED: [QuestionKind; 4] =
    [QuestionKind::Possible, QuestionKind::Winner, QuestionKind::Safe, QuestionKind::Reply];

/// Draws logs, and returns a question about them if they can show the misconception.
type DrawQuestion = fn(&mut Chance, Level, Misconception) -> Option<MultipleChoice>;

/// Returns the questions of a sheet.
pub fn questions(exam: &Exam, code: u32) -> Vec<Question> {
    let numbered = multiple_choices(exam, code).into_iter().enumerate();
    numbered.map(|(position, question)| question.into_question(kind_at(exam, position))).collect()
}

/// Draws the questions of a sheet. No two have the same logs, not even in another order.
pub fn multiple_choices(exam: &Exam, code: u32) -> Vec<MultipleChoice> {
    let chance = &mut Chance::new(u64::from(code));
    let mut questions: Vec<MultipleChoice> = Vec::new();
    while questions.len() < exam.count as usize {
        let kind = kind_at(exam, questions.len());
        let (tested, ask): (_, DrawQuestion) = match kind {
            QuestionKind::Possible => (possible::TESTED, possible::question),
            QuestionKind::Winner => (election::TESTED_BY_WINNER, election::winner),
            QuestionKind::Safe => (election::TESTED_BY_SAFE, election::safe),
            QuestionKind::Reply => (reply::TESTED, reply::question),
            QuestionKind::Mixed | QuestionKind::Rule => unreachable!("edition 1 has no question of this kind"),
        };

        let aim = *chance.pick(tested[exam.level as usize]);
        let is_new = |new: &MultipleChoice| questions.iter().all(|old| !draw::are_alike(&old.logs, &new.logs));
        let Some(mut question) = (0..TRIES).find_map(|_| ask(chance, exam.level, aim).filter(is_new)) else {
            continue;
        };

        // "Yes" always comes before "No".
        if kind != QuestionKind::Possible {
            draw::shuffle(chance, &mut question.choices);
        }
        questions.push(question);
    }
    questions
}

fn kind_at(exam: &Exam, position: usize) -> QuestionKind {
    if exam.kind == QuestionKind::Mixed { MIXED[position % MIXED.len()] } else { exam.kind }
}
