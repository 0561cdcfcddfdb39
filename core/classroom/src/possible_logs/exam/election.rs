//! "Who can win?" and "Which entries are safe?". Both follow from the comparison of logs in an election (§5.4.1).

use alloc::format;
use alloc::string::String;

use raft_core::{Position, Term};
use raft_sim_engine::world::rng::Chance;

use super::super::run::shown;
use super::super::{Logs, ServerSet, common, end};
use super::Misconception::{self, *};
use super::{AimsByLevel, Choice, Level, Question, boxes, choices, draw, entry};

pub const TESTED_BY_WINNER: AimsByLevel = [
    &[AnyLogWins, NewestLogWins, NewestLogWins, LongerLogWins],
    &[LongerLogWins, LastTermOnly, EqualLogLoses],
    &[RunningMajority, RunningMajority, LongerLogWins, LastTermOnly],
];

pub const TESTED_BY_SAFE: AimsByLevel =
    [&[SafeOnAll, NewestLogWins], &[SafeOnAll, LongerLogWins], &[MajorityIsSafe, MajorityIsSafe, LongerLogWins]];

/// The meaning of "safe" in a question.
pub const SAFE: &str =
    "An entry is safe if every future leader will have it, whatever happens, even if it is not committed yet.";

/// Returns true if a log is good enough for a vote, in Raft or by a misconception.
pub fn is_up_to_date(candidate: Position, voter: Position, belief: Option<Misconception>) -> bool {
    match belief {
        Some(AnyLogWins) => true,
        Some(LongerLogWins) => candidate.index >= voter.index,
        Some(LastTermOnly) => candidate.term >= voter.term,
        Some(EqualLogLoses) => candidate > voter,
        _ => candidate >= voter,
    }
}

/// A cluster before an election.
pub struct Electorate {
    pub logs: Logs,
    pub down: ServerSet,
}

/// Draws a question about the possible winners.
pub fn winner(chance: &mut Chance, level: Level, aim: Misconception) -> Option<Question> {
    let count = 3 + 2 * level as usize;
    let down = if level == Level::Hard { 1 << draw::below(chance, count) | 1 << draw::below(chance, count) } else { 0 };
    let cluster = Electorate { logs: draw::logs(chance, level, count, true), down };
    let beliefs = [LongerLogWins, RunningMajority, NewestLogWins, AnyLogWins, LastTermOnly, EqualLogLoses];
    let beliefs = if level == Level::Easy { &beliefs[..4] } else { &beliefs };
    // Of three random logs, nearly always two can win.
    let all_win = (0..count).all(|place| cluster.wins(place, None));
    if level == Level::Easy && aim == NewestLogWins && !all_win {
        return None;
    }
    let choices = choices(aim, beliefs, &|belief| cluster.winners(belief)).filter(|all| are_enough(all, chance))?;
    // A candidate could already have the vote of a server that is down now, or whose log has grown since.
    let state = match down {
        0 => "All servers are followers".into(),
        _ => format!("{} will stay down. All other servers are followers", cluster.logs.names(&|n| !cluster.is_up(n))),
    };
    let text = format!("{state}, and no message is in flight. Exactly which servers can become the next leader?");
    let reason = cluster.tally();
    let proof = cluster.proof_of_winners();
    Some(Question { logs: cluster.logs, text, choices, reason, proof: Some(proof) })
}

/// Draws a question about the safe entries.
pub fn safe(chance: &mut Chance, level: Level, aim: Misconception) -> Option<Question> {
    let count = if level == Level::Easy { 3 } else { 5 };
    let cluster = Electorate { logs: draw::logs(chance, level, count, true), down: 0 };
    if !cluster.suits(aim) {
        return None;
    }
    let answer = |belief| format!("Up to index {}: {}", cluster.safe(belief).len(), boxes(cluster.safe(belief)));
    let beliefs = [MajorityIsSafe, SafeOnAll, NewestLogWins, LongerLogWins];
    let choices = choices(aim, &beliefs, &answer).filter(|all| are_enough(all, chance))?;
    let (reason, proof) = cluster.proof_of_safe_entries()?;
    let text =
        format!("All servers are followers, and no message is in flight. {SAFE} Exactly which entries are safe?");
    Some(Question { logs: cluster.logs, text, choices, reason, proof: Some(proof) })
}

/// Most questions have three or four answers. Some have two, or the right one would always be that of middle size.
fn are_enough(choices: &[Choice], chance: &mut Chance) -> bool {
    choices.len() > 2 || chance.once_in(3)
}

impl Electorate {
    fn log(&self, place: usize) -> &[Term] {
        &self.logs.servers[place].log
    }

    fn is_up(&self, place: usize) -> bool {
        self.down & 1 << place == 0
    }

    fn votes(&self, place: usize, belief: Option<Misconception>) -> usize {
        let grants = |voter| voter == place || is_up_to_date(end(self.log(place)), end(self.log(voter)), belief);
        (0..self.logs.servers.len()).filter(|voter| self.is_up(*voter) && grants(*voter)).count()
    }

    /// Returns true if a server can win, in Raft or by a misconception.
    pub fn wins(&self, place: usize, belief: Option<Misconception>) -> bool {
        let all = self.logs.servers.len();
        let running = all - self.down.count_ones() as usize;
        let needed = match belief {
            Some(NewestLogWins) => running,
            Some(RunningMajority) => running / 2 + 1,
            _ => all / 2 + 1,
        };
        self.is_up(place) && self.votes(place, belief) >= needed
    }

    fn winners(&self, belief: Option<Misconception>) -> String {
        let names = self.logs.names(&|place| self.wins(place, belief));
        if names.is_empty() { "No server".into() } else { names }
    }

    /// Explains the votes of each candidate.
    pub fn tally(&self) -> String {
        let count = self.logs.servers.len();
        let mut text = format!(
            "A winner needs {} of {count} votes. A server refuses a candidate whose log is less up to date than its own: the \
             last term decides, then the length. The most votes that each candidate can get, with its own",
            count / 2 + 1
        );
        let mut before = ':';
        for place in (0..count).filter(|place| self.is_up(*place)) {
            text += &format!("{before} {} gets {}", self.logs.servers[place].server, self.votes(place, None));
            before = ',';
        }
        text + "."
    }

    /// Returns the terms of the safe entries, in Raft or by a misconception.
    pub fn safe(&self, belief: Option<Misconception>) -> &[Term] {
        let places = || 0..self.logs.servers.len();
        if belief == Some(MajorityIsSafe) {
            let copies = |part: &[Term]| places().filter(|place| self.log(*place).starts_with(part)).count();
            let mut longest: &[Term] = &[];
            for log in places().map(|place| self.log(place)) {
                while let Some(part) = log.get(..=longest.len()).filter(|part| copies(part) > places().len() / 2) {
                    longest = part;
                }
            }
            return longest;
        }
        let counted = places().filter(|place| belief == Some(SafeOnAll) || self.wins(*place, belief));
        counted.map(|place| self.log(place)).reduce(|one, other| &one[..common(one, other)]).unwrap_or_default()
    }

    /// Returns true if the next election alone decides which entries are safe, and if the logs have the case of Figure 8
    /// only for this aim.
    pub fn suits(&self, aim: Misconception) -> bool {
        (self.safe(None) != self.safe(Some(MajorityIsSafe))) == (aim == MajorityIsSafe)
            && self.logs.later_winners(&[]).is_empty()
    }

    /// Returns the run that shows who can win.
    pub fn proof_of_winners(&self) -> String {
        self.elections("Who can win?", self.logs.servers.len() - 1) + &format!("stop {} can win.\n", self.winners(None))
    }

    /// Returns the reason for the safe entries, and a run that shows the loss of the entry that looks safest.
    pub fn proof_of_safe_entries(&self) -> Option<(String, String)> {
        let (logs, safe, on_majority) = (&self.logs, self.safe(None), self.safe(Some(MajorityIsSafe)));
        let (count, winners) = (logs.servers.len(), self.winners(None));
        let mut reason = match safe.len() {
            0 => format!("{winners} can win, and no entry is in all of their logs."),
            index => format!(
                "{winners} can win, and their logs are equal up to index {index}. They are a majority, and refuse each \
                 candidate without this part, so no leader can remove it."
            ),
        };
        let tempting = if safe == on_majority { self.safe(Some(NewestLogWins)) } else { on_majority };
        let lost = tempting.get(..=safe.len());
        let has_lost = |place| lost.is_some_and(|lost| self.log(place).starts_with(lost));
        let place = (0..count).find(|place| self.wins(*place, None) && !has_lost(*place))?;
        let leader = logs.servers[place].server;
        if let Some(lost) = lost.map(end).map(entry) {
            let holders = logs.names(&has_lost);
            reason += &format!(" {leader} can win without the entry at {lost}, and overwrite it on {holders}.");
        }
        let mut proof = self.elections("Which entries are safe?", place);
        proof += &format!("heartbeat {leader}\nwrite x=1 to {leader}\nwhen quiet\n");
        for row in &logs.servers {
            let term = logs.newest_term().0 + count as u64;
            proof += &format!("expect {} log = {} {term}\n", row.server, shown(self.log(place)));
        }
        Some((format!("{} So {reason}", self.tally()), proof + &format!("stop {reason}\n")))
    }

    /// Returns a run in which each running server starts an election, with `last` at the end. No winner changes a log.
    fn elections(&self, title: &str, last: usize) -> String {
        let count = self.logs.servers.len();
        let (mut text, mut steps) = (self.logs.proof(title) + "at 0ms\n", String::new());
        for place in (1..=count).map(|n| (last + n) % count) {
            let (server, votes) = (self.logs.servers[place].server, self.votes(place, None));
            if !self.is_up(place) {
                text += &format!("crash {server}\n");
                continue;
            }
            let (role, result) = match self.wins(place, None) {
                true => ("leader", "wins. Its first messages are lost, so the logs stay the same.\ndrop all"),
                false => ("candidate", "does not win."),
            };
            steps += &format!(
                "timeout {server}\nafter 25ms\nexpect {server} is {role}\n\
                 note {server} gets {votes} of {count} votes and {result}\nafter 75ms\n"
            );
        }
        text + &steps
    }
}
