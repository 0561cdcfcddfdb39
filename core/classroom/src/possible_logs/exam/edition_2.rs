//! The questions of edition 2, which nobody passes without reading the logs.
//!
//! - A student ticks servers or writes an index, so no offered answer gives the right one away.
//! - The answer that the lengths of the logs suggest is right in at most a third of the questions.
//! - The entries on both sides of the last safe index are repeated, or it would mostly be next to the end of a log.
//! - Possible and impossible logs look alike: their look is drawn before the answer.

use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};

use raft_core::compact;
use raft_sim_engine::world::rng::Chance;

use super::super::{LogTable, Logs, ServerSet};
use super::Misconception::{self, *};
use super::election::{Electorate, SAFE};
use super::{
    AimsByLevel, AnswerField, ExamPlan, Level, Proof, QuestionKind, SheetQuestion, broadcast, changed_rule, draw,
    possible, wrong_answers,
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

/// The misconceptions about elections.
pub const OF_WINNERS: &[Misconception] =
    &[LongerLogWins, RunningMajority, NewestLogWins, AnyLogWins, LastTermOnly, EqualLogLoses];

/// The things that are settled before the logs of a question are drawn.
#[derive(Clone, Copy)]
pub struct Aim {
    /// The level.
    pub level: Level,
    /// The misconception that gets a wrong answer of its own.
    pub mistake: Misconception,
    /// True if an answer that needs no terms may be right.
    may_be_guessed: bool,
    /// The number of entries with which all logs start. With 0, they can differ at index 1.
    shared: usize,
}

/// The right answer, and the typical wrong ones.
pub type Key = (usize, Vec<(usize, Vec<Misconception>)>);

/// Draws logs, and returns a question about them if they fit the aim.
type DrawQuestion = fn(&mut Chance, Aim) -> Option<SheetQuestion>;

/// Returns the drawn questions of a sheet. No two have the same logs or the same rule.
pub fn questions(plan: &ExamPlan, code: u32) -> Vec<SheetQuestion> {
    let chance = &mut Chance::new(u64::from(code));
    let (level, mut rules) = (plan.level, changed_rule::in_random_order(chance, plan.level));
    let mut questions: Vec<SheetQuestion> = Vec::new();
    while questions.len() < plan.count as usize {
        let kind =
            if plan.kind == QuestionKind::Mixed { QuestionKind::ALL[1 + questions.len() % 5] } else { plan.kind };
        let mut aim = |tested: AimsByLevel| Aim {
            level,
            mistake: *chance.pick(tested[level as usize]),
            may_be_guessed: chance.once_in(3),
            shared: draw::below(chance, 4),
        };
        let (aim, ask): (Aim, DrawQuestion) = match kind {
            QuestionKind::Mixed | QuestionKind::Possible => (aim_at_history(chance, level), history),
            QuestionKind::Winner => (aim(TESTED_BY_WINNER), winner),
            QuestionKind::Safe => (aim(TESTED_BY_SAFE), safe),
            QuestionKind::Reply => (aim(broadcast::TESTED), broadcast::question),
            QuestionKind::Rule => {
                questions.push(rules.next().expect("a sheet has no more such questions than there are rules"));
                continue;
            }
        };
        let is_new =
            |new: &SheetQuestion| questions.iter().all(|old| !draw::are_alike(&old.table.logs, &new.table.logs));
        questions.extend((0..TRIES).find_map(|_| ask(chance, aim).filter(is_new)));
    }
    questions
}

impl Aim {
    /// Draws logs that can exist; `None` if one is empty.
    pub fn logs(self, chance: &mut Chance, count: usize) -> Option<Logs> {
        draw::without_empty(draw::logs_after(chance, self.level, count, true, self.shared))
    }

    /// Returns the key if it has the wrong answer of this aim. `guesses` are the answers that need no terms.
    pub fn key(
        self,
        all: &[Misconception],
        answer: &dyn Fn(Option<Misconception>) -> usize,
        guesses: &[usize],
    ) -> Option<Key> {
        let right = answer(None);
        if answer(Some(self.mistake)) == right || guesses.contains(&right) && !self.may_be_guessed {
            return None;
        }
        Some(key(all, answer)).filter(|(_, wrong)| wrong.iter().any(|(_, mistakes)| *mistakes == [self.mistake]))
    }
}

/// Returns the key. `answer` returns what a student with a misconception says.
pub fn key(all: &[Misconception], answer: &dyn Fn(Option<Misconception>) -> usize) -> Key {
    (answer(None), wrong_answers(all, answer).into_iter().map(|(mistake, wrong)| (wrong, vec![mistake])).collect())
}

/// Returns the answer that has a tick at some of these places.
pub fn ticks(count: usize, is_ticked: &dyn Fn(usize) -> bool) -> usize {
    (0..count).filter(|place| is_ticked(*place)).map(|place| 1 << place).sum()
}

/// Draws the look of logs, and then one of two aims for this look: the answer is yes for one, and no for the other.
fn aim_at_history(chance: &mut Chance, level: Level) -> Aim {
    let pairs: &[[Misconception; 2]] = match level {
        Level::Easy => {
            &[[NoTermSkipped, TermsDecrease], [LogsNeverConflict, IndexOnly], [LogsNeverConflict, IndexOnly]]
        }
        Level::Medium => &[[LogsNeverConflict, IndexOnly], [LogsNeverConflict, TwoLeaders]],
        Level::Hard => &[[LogsNeverConflict, AnyLogWins], [MajorityIsSafe, TwoLeaders]],
    };
    let pair = chance.pick(pairs);
    let shared = draw::below(chance, 3).max((pair[0] == NoTermSkipped).into());
    Aim { level, mistake: *chance.pick(pair), may_be_guessed: true, shared }
}

/// Draws "Can these logs exist?".
fn history(chance: &mut Chance, aim: Aim) -> Option<SheetQuestion> {
    let Aim { level, mistake, shared, .. } = aim;
    let logs = draw::logs_after(chance, level, possible::servers(level), mistake != AnyLogWins, shared);
    let logs = possible::spoiled(chance, draw::without_empty(logs)?, mistake);
    let differs_at_first = logs.servers.iter().any(|row| row.log[0] != logs.servers[0].log[0]);
    let agrees = matches!(mistake, NoTermSkipped | TermsDecrease);
    if differs_at_first != (shared == 0)
        || possible::skips(&logs) != agrees
        || (possible::conflicts(&logs) == 0) != agrees
    {
        return None;
    }
    Some(SheetQuestion::of(QuestionKind::Possible, possible::about(logs, level, mistake)?))
}

/// Draws "Who can win?". Servers are down at each level, because otherwise a majority can always win. Three servers would
/// allow too few answers.
fn winner(chance: &mut Chance, aim: Aim) -> Option<SheetQuestion> {
    let count = if aim.level == Level::Hard { 7 } else { 5 };
    let crashes = draw::below(chance, count / 2 + 2);
    let down: ServerSet = (0..crashes).fold(0, |down, _| down | 1 << draw::below(chance, count));
    let cluster = Electorate { logs: aim.logs(chance, count)?, down };
    let answer = |belief| winners(&cluster, belief);
    let beliefs = if aim.level == Level::Easy { &OF_WINNERS[..4] } else { OF_WINNERS };
    let (right, wrong) = aim.key(beliefs, &answer, &[answer(Some(LongerLogWins)), answer(Some(AnyLogWins))])?;
    let state = if down == 0 { "All" } else { "A server that is down stays down. All other" };
    let text = format!(
        "{state} servers are followers, and no message is in flight. Which of them can become the next leader?"
    );
    let (reason, proof) = (cluster.tally(), Proof::Run(cluster.proof_of_winners()));
    let mut table = LogTable { logs: cluster.logs, ..LogTable::default() };
    table.down = (0..count).filter(|place| down & 1 << place != 0).map(|n| table.logs.servers[n].server).collect();
    let field = all_servers(&table);
    Some(SheetQuestion { kind: QuestionKind::Winner, table, text, field, right, wrong, reason, proof })
}

/// Returns the servers that can win, in Raft or by a misconception. The newest log still needs a majority.
pub fn winners(cluster: &Electorate, belief: Option<Misconception>) -> usize {
    let wins = |place| cluster.wins(place, belief) && (belief != Some(NewestLogWins) || cluster.wins(place, None));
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
fn safe(chance: &mut Chance, aim: Aim) -> Option<SheetQuestion> {
    let count = if aim.level == Level::Easy { 3 } else { 5 };
    let logs = Aim { shared: aim.shared.min(2), ..aim }.logs(chance, count)?;
    let mut cluster = Electorate { logs, down: 0 };
    // Without a conflict, the middle length is always the answer, so these logs must be rare.
    let may_agree = aim.may_be_guessed && aim.shared == 0;
    if !may_agree && possible::conflicts(&cluster.logs) == 0 || !cluster.suits(aim.mistake) {
        return None;
    }
    let last_safe = cluster.safe(None).len();
    for index in [last_safe + 1, last_safe] {
        draw::repeat_entries(&mut cluster.logs, index, draw::below(chance, 3));
    }
    let mut lengths: Vec<usize> = cluster.logs.servers.iter().map(|row| row.log.len()).collect();
    compact::sort(&mut lengths);
    let beliefs = [MajorityIsSafe, SafeOnAll, NewestLogWins, LongerLogWins];
    let guesses = &lengths[count / 2 - 1..=count / 2];
    let (right, wrong) = aim.key(&beliefs, &|belief| cluster.safe(belief).len(), guesses)?;
    let (reason, proof) = cluster.proof_of_safe_entries()?;
    Some(SheetQuestion {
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
