//! The questions of edition 2, which nobody passes without reading the logs.
//!
//! - A student ticks servers or writes an index, so no offered answer gives the right one away.
//! - The answer that the lengths of the logs suggest is right in at most a third of the questions.
//! - The entries on both sides of the last safe index are repeated, or it would mostly be next to the end of a log.
//! - Possible and impossible logs look alike: their look is drawn before the answer.
//!
//! Each question first draws its [`Aim`], and then logs until they fit it; a function returns `None` for logs that do
//! not. A `belief` is a student's misconception, or `None` for the rules of Raft. A seed must give the same exam in
//! each version, so no draw may be added, removed or moved.

use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};

use raft_core::compact;
use raft_sim_engine::world::rng::Chance;

use super::super::{LogTable, Logs};
use super::Misconception::{self, *};
use super::draw::Leaders;
use super::election::{Electorate, OF_SAFE_ENTRIES, SAFE, beliefs_about_winners};
use super::{
    AimsByLevel, AnswerField, Exam, Level, Proof, Question, QuestionKind, broadcast, changed_rule, draw, possible,
    wrong_answers,
};

/// The assumptions of all questions.
pub const RULES: &str = concat!(
    "If answers have letters, one is right. If they are servers, tick all that are right. In the questions with logs, \
     each row",
    assumptions!(),
    "only a question without logs can be about snapshots or membership changes."
);

/// The assumptions of a sheet that has only changed rules.
pub const RULES_WITHOUT_LOGS: &str = "Each question has one right answer. Servers can crash and restart, and messages can \
                                      be late, lost or duplicated. No disk loses data that it has written.";

/// The number of logs that are drawn for one aim. Then another aim gets its turn.
const TRIES: usize = 10_000;

const TESTED_BY_WINNER: AimsByLevel = [
    &[LongerLogWins, AnyLogWins, NewestLogWins, RunningMajority],
    &[LongerLogWins, LastTermOnly, EqualLogLoses, NewestLogWins, RunningMajority],
    &[LongerLogWins, LastTermOnly, EqualLogLoses, RunningMajority],
];

const TESTED_BY_SAFE: AimsByLevel =
    [&[SafeOnAll, NewestLogWins], &[SafeOnAll, NewestLogWins], &[MajorityIsSafe, MajorityIsSafe, LongerLogWins]];

/// The things that are settled before the logs of a question are drawn.
#[derive(Clone, Copy)]
pub struct Aim {
    pub level: Level,
    /// The misconception that gets a wrong answer of its own.
    pub mistake: Misconception,
    /// True if an answer that needs no terms may be right.
    may_be_guessed: bool,
    /// The number of entries with which all logs start. With 0, they can differ at index 1.
    shared: usize,
}

pub struct Key {
    pub right: usize,
    /// The typical wrong answers, each with its misconception.
    pub wrong: Vec<(usize, Vec<Misconception>)>,
}

/// Draws logs, and returns a question about them if they fit the aim.
type DrawQuestion = fn(&mut Chance, Aim) -> Option<Question>;

/// Returns the drawn questions of a sheet. No two have the same logs or the same rule.
pub fn questions(exam: &Exam, code: u32) -> Vec<Question> {
    let chance = &mut Chance::new(u64::from(code));
    let level = exam.level;
    let mut rules = changed_rule::in_random_order(chance, level);
    // `Mixed` is the first kind, and stands for the others in turn.
    let kinds =
        if exam.kind == QuestionKind::Mixed { &QuestionKind::ALL[1..] } else { core::slice::from_ref(&exam.kind) };

    let mut questions: Vec<Question> = Vec::new();
    while questions.len() < exam.count as usize {
        let (aim, ask): (Aim, DrawQuestion) = match kinds[questions.len() % kinds.len()] {
            QuestionKind::Mixed | QuestionKind::Possible => (aim_at_history(chance, level), history),
            QuestionKind::Winner => (Aim::draw(chance, level, TESTED_BY_WINNER), winner),
            QuestionKind::Safe => (Aim::draw(chance, level, TESTED_BY_SAFE), safe),
            QuestionKind::Reply => (Aim::draw(chance, level, broadcast::TESTED), broadcast::question),
            QuestionKind::Rule => {
                questions.push(rules.next().expect("a sheet has no more such questions than there are rules"));
                continue;
            }
        };

        let is_new = |new: &Question| questions.iter().all(|old| !draw::are_alike(&old.table.logs, &new.table.logs));
        questions.extend((0..TRIES).find_map(|_| ask(chance, aim).filter(is_new)));
    }
    questions
}

impl Aim {
    fn draw(chance: &mut Chance, level: Level, tested: AimsByLevel) -> Aim {
        Aim {
            level,
            mistake: *chance.pick(tested[level as usize]),
            may_be_guessed: chance.once_in(3),
            shared: draw::below(chance, 4),
        }
    }

    /// Draws logs that can exist; `None` if one is empty.
    pub fn logs(self, chance: &mut Chance, count: usize) -> Option<Logs> {
        draw::without_empty(draw::logs_after(chance, self.level, count, Leaders::Elected, self.shared))
    }

    /// Returns the key if it has the wrong answer of this aim. `guesses` are the answers that need no terms.
    pub fn key(
        self,
        all: &[Misconception],
        answer: &dyn Fn(Option<Misconception>) -> usize,
        guesses: &[usize],
    ) -> Option<Key> {
        let right = answer(None);
        let is_too_easy = guesses.contains(&right) && !self.may_be_guessed;
        if answer(Some(self.mistake)) == right || is_too_easy {
            return None;
        }

        let key = key(all, answer);
        let shows_mistake = key.wrong.iter().any(|(_, mistakes)| *mistakes == [self.mistake]);
        shows_mistake.then_some(key)
    }
}

/// Returns the key. `answer` returns what a student with a misconception says.
pub fn key(all: &[Misconception], answer: &dyn Fn(Option<Misconception>) -> usize) -> Key {
    let wrong = wrong_answers(all, answer).into_iter().map(|(mistake, wrong)| (wrong, vec![mistake])).collect();
    Key { right: answer(None), wrong }
}

/// Encodes the ticks in `count` boxes as an answer, with one bit for each box.
pub fn ticks(count: usize, is_ticked: &dyn Fn(usize) -> bool) -> usize {
    (0..count).filter(|position| is_ticked(*position)).map(|position| 1 << position).sum()
}

/// Draws the aim of "Can these logs exist?". The two misconceptions of a pair get logs that look alike, but those of
/// the first can exist, and those of the second cannot.
fn aim_at_history(chance: &mut Chance, level: Level) -> Aim {
    let pairs: &[[Misconception; 2]] = match level {
        Level::Easy => {
            &[[NoTermSkipped, TermsDecrease], [LogsNeverConflict, IndexOnly], [LogsNeverConflict, IndexOnly]]
        }
        Level::Medium => &[[LogsNeverConflict, IndexOnly], [LogsNeverConflict, TwoLeaders]],
        Level::Hard => &[[LogsNeverConflict, AnyLogWins], [MajorityIsSafe, TwoLeaders]],
    };
    let pair = chance.pick(pairs);

    // The logs of the pair with `NoTermSkipped` have no conflict, so they share at least their first entry.
    let min_shared = usize::from(pair[0] == NoTermSkipped);
    let shared = draw::below(chance, 3).max(min_shared);
    Aim { level, mistake: *chance.pick(pair), may_be_guessed: true, shared }
}

/// Draws "Can these logs exist?".
fn history(chance: &mut Chance, aim: Aim) -> Option<Question> {
    let Aim { level, mistake, shared, .. } = aim;
    let logs = draw::logs_after(chance, level, possible::servers(level), possible::leaders(mistake), shared);
    let logs = possible::spoiled(chance, draw::without_empty(logs)?, mistake);

    // The logs have either a skipped term or a conflict, and never both.
    let has_look = if matches!(mistake, NoTermSkipped | TermsDecrease) {
        possible::skips(&logs) && possible::conflicts(&logs) == 0
    } else {
        !possible::skips(&logs) && possible::conflicts(&logs) > 0
    };
    // Logs that were drawn without a shared entry must differ at index 1, and all others must still agree there.
    let differs_at_first = logs.servers.iter().any(|row| row.log[0] != logs.servers[0].log[0]);
    if !has_look || differs_at_first != (shared == 0) {
        return None;
    }
    Some(possible::about(logs, level, mistake)?.into_question(QuestionKind::Possible))
}

/// Draws "Who can win?". Servers are down at each level, because otherwise a majority can always win.
fn winner(chance: &mut Chance, aim: Aim) -> Option<Question> {
    // Three servers would allow too few answers.
    let count = if aim.level == Level::Hard { 7 } else { 5 };
    let majority = count / 2 + 1;
    let crashes = draw::below(chance, majority + 1);
    let down = draw::crashed_servers(chance, count, crashes);
    let cluster = Electorate { logs: aim.logs(chance, count)?, down };

    let answer = |belief| winners(&cluster, belief);
    let guesses = [answer(Some(LongerLogWins)), answer(Some(AnyLogWins))];
    let Key { right, wrong } = aim.key(beliefs_about_winners(aim.level), &answer, &guesses)?;

    let state = if down == 0 { "All" } else { "A server that is down stays down. All other" };
    let text = format!(
        "{state} servers are followers, and no message is in flight. Which of them can become the next leader?"
    );
    let reason = cluster.tally();
    let proof = Proof::Run(cluster.proof_of_winners());
    let down = (0..count).filter(|row| !cluster.is_up(*row)).map(|row| cluster.logs.servers[row].server).collect();
    let table = LogTable { logs: cluster.logs, down, ..LogTable::default() };
    let field = all_servers(&table);
    Some(Question { kind: QuestionKind::Winner, table, text, field, right, wrong, reason, proof })
}

/// Returns the ticks of the servers that can win. Unlike in edition 1, `NewestLogWins` also demands a majority.
pub fn winners(cluster: &Electorate, belief: Option<Misconception>) -> usize {
    let wins =
        |position| cluster.wins(position, belief) && (belief != Some(NewestLogWins) || cluster.wins(position, None));
    ticks(cluster.logs.servers.len(), &wins)
}

/// Returns a tick box for each server.
pub fn all_servers(table: &LogTable) -> AnswerField {
    AnswerField::Servers(table.logs.servers.iter().map(|row| table.name(row.server)).collect())
}

/// Returns the question about the safe entries.
pub fn safe_up_to() -> String {
    format!("{SAFE} Up to which index are entries safe? Write 0 if none is.")
}

/// Draws "Which entries are safe?".
fn safe(chance: &mut Chance, aim: Aim) -> Option<Question> {
    let count = if aim.level == Level::Easy { 3 } else { 5 };
    let logs = Aim { shared: aim.shared.min(2), ..aim }.logs(chance, count)?;
    let mut cluster = Electorate { logs, down: 0 };

    // Without a conflict, the middle length is always the answer, so these logs must be rare.
    let may_agree = aim.may_be_guessed && aim.shared == 0;
    if !may_agree && possible::conflicts(&cluster.logs) == 0 || !cluster.suits(aim.mistake) {
        return None;
    }

    // Up to two more entries on each side. The higher index goes first, because an insertion shifts later entries.
    let last_safe = cluster.safe(None).len();
    for index in [last_safe + 1, last_safe] {
        draw::repeat_entries(&mut cluster.logs, index, draw::below(chance, 3));
    }

    // A student who ignores the terms guesses the median length, or the next shorter log.
    let mut lengths: Vec<usize> = cluster.logs.servers.iter().map(|row| row.log.len()).collect();
    compact::sort(&mut lengths);
    let guesses = &lengths[count / 2 - 1..=count / 2];
    let Key { right, wrong } = aim.key(OF_SAFE_ENTRIES, &|belief| cluster.safe(belief).len(), guesses)?;

    let (reason, proof) = cluster.proof_of_safe_entries()?;
    Some(Question {
        kind: QuestionKind::Safe,
        text: format!("All servers are followers, and no message is in flight. {}", safe_up_to()),
        field: AnswerField::Index(cluster.logs.longest()),
        table: LogTable { logs: cluster.logs, ..LogTable::default() },
        right,
        wrong,
        reason,
        proof: Proof::Run(proof),
    })
}
