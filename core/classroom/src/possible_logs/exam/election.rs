//! "Who can win?" and "Which entries are safe?". Both follow from the comparison of logs in an election (§5.4.1).
//!
//! [`Electorate`] computes the answers for both editions; a `row` is the index of a server in it. A `belief` is a
//! student's misconception, or `None` for the rules of Raft.
//!
//! [`winner`] and [`safe`] draw the questions of edition 1, and return `None` if the logs do not show the misconception
//! that is their `aim`. The order of the draws is frozen, because a seed must keep its exam.

use alloc::format;
use alloc::string::String;

use raft_core::{Position, Term};
use raft_sim_engine::world::rng::Chance;

use super::super::run::shown;
use super::super::{Logs, ServerSet, common, end};
use super::Misconception::{self, *};
use super::draw::Leaders;
use super::multiple_choice::{Choice, MultipleChoice, choices};
use super::question::NO_SERVER;
use super::{AimsByLevel, Level, boxes, draw, entry};

pub const TESTED_BY_WINNER: AimsByLevel = [
    &[AnyLogWins, NewestLogWins, NewestLogWins, LongerLogWins],
    &[LongerLogWins, LastTermOnly, EqualLogLoses],
    &[RunningMajority, RunningMajority, LongerLogWins, LastTermOnly],
];

pub const TESTED_BY_SAFE: AimsByLevel =
    [&[SafeOnAll, NewestLogWins], &[SafeOnAll, LongerLogWins], &[MajorityIsSafe, MajorityIsSafe, LongerLogWins]];

/// The misconceptions about elections.
pub const OF_WINNERS: &[Misconception] =
    &[LongerLogWins, RunningMajority, NewestLogWins, AnyLogWins, LastTermOnly, EqualLogLoses];
/// The misconceptions about safe entries.
pub const OF_SAFE_ENTRIES: &[Misconception] = &[MajorityIsSafe, SafeOnAll, NewestLogWins, LongerLogWins];

/// The meaning of "safe" in a question.
pub const SAFE: &str =
    "An entry is safe if every future leader will have it, whatever happens, even if it is not committed yet.";

/// Returns the misconceptions whose answers a question about the winners recognises.
pub fn beliefs_about_winners(level: Level) -> &'static [Misconception] {
    if level == Level::Easy { &[LongerLogWins, RunningMajority, NewestLogWins, AnyLogWins] } else { OF_WINNERS }
}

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
pub fn winner(chance: &mut Chance, level: Level, aim: Misconception) -> Option<MultipleChoice> {
    let (count, crashes) = match level {
        Level::Easy => (3, 0),
        Level::Medium => (5, 0),
        Level::Hard => (7, 2),
    };
    let down = draw::crashed_servers(chance, count, crashes);
    let cluster = Electorate { logs: draw::logs(chance, level, count, Leaders::Elected), down };

    // Of three random logs, nearly always two can win. This aim provides the questions in which all three can.
    let all_win = (0..count).all(|row| cluster.wins(row, None));
    if level == Level::Easy && aim == NewestLogWins && !all_win {
        return None;
    }
    let choices = choices(aim, beliefs_about_winners(level), &|belief| cluster.winners(belief))?;
    if !are_enough(&choices, chance) {
        return None;
    }

    // The text rules out a running election: its candidate could already have the vote of a server that is down now, or
    // whose log has grown since.
    let state = match down {
        0 => "All servers are followers".into(),
        _ => format!(
            "{} will stay down. All other servers are followers",
            cluster.logs.names(&|row| !cluster.is_up(row))
        ),
    };
    let text = format!("{state}, and no message is in flight. Exactly which servers can become the next leader?");
    let reason = cluster.tally();
    let proof = cluster.proof_of_winners();
    Some(MultipleChoice { logs: cluster.logs, text, choices, reason, proof: Some(proof) })
}

/// Draws a question about the safe entries.
pub fn safe(chance: &mut Chance, level: Level, aim: Misconception) -> Option<MultipleChoice> {
    let count = if level == Level::Easy { 3 } else { 5 };
    let cluster = Electorate { logs: draw::logs(chance, level, count, Leaders::Elected), down: 0 };
    if !cluster.suits(aim) {
        return None;
    }

    let answer = |belief| format!("Up to index {}: {}", cluster.safe(belief).len(), boxes(cluster.safe(belief)));
    let choices = choices(aim, OF_SAFE_ENTRIES, &answer)?;
    if !are_enough(&choices, chance) {
        return None;
    }

    let (reason, proof) = cluster.proof_of_safe_entries()?;
    let text =
        format!("All servers are followers, and no message is in flight. {SAFE} Exactly which entries are safe?");
    Some(MultipleChoice { logs: cluster.logs, text, choices, reason, proof: Some(proof) })
}

/// Accepts three or four answers, and sometimes two. Otherwise a student could always pick the medium-sized answer.
fn are_enough(choices: &[Choice], chance: &mut Chance) -> bool {
    choices.len() > 2 || chance.once_in(3)
}

impl Electorate {
    fn log(&self, row: usize) -> &[Term] {
        &self.logs.servers[row].log
    }

    pub fn is_up(&self, row: usize) -> bool {
        self.down & 1 << row == 0
    }

    fn votes(&self, row: usize, belief: Option<Misconception>) -> usize {
        let grants = |voter| voter == row || is_up_to_date(end(self.log(row)), end(self.log(voter)), belief);
        (0..self.logs.servers.len()).filter(|voter| self.is_up(*voter) && grants(*voter)).count()
    }

    /// Returns true if a server can win, in Raft or by a misconception.
    pub fn wins(&self, row: usize, belief: Option<Misconception>) -> bool {
        let all = self.logs.servers.len();
        let running = all - self.down.count_ones() as usize;
        let needed = match belief {
            // Only the newest log gets the votes of all running servers.
            Some(NewestLogWins) => running,
            Some(RunningMajority) => running / 2 + 1,
            _ => all / 2 + 1,
        };
        self.is_up(row) && self.votes(row, belief) >= needed
    }

    fn winners(&self, belief: Option<Misconception>) -> String {
        let names = self.logs.names(&|row| self.wins(row, belief));
        if names.is_empty() { NO_SERVER.into() } else { names }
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
        for row in (0..count).filter(|row| self.is_up(*row)) {
            text += &format!("{before} {} gets {}", self.logs.servers[row].server, self.votes(row, None));
            before = ',';
        }
        text + "."
    }

    /// Returns the terms of the safe entries, in Raft or by a misconception.
    pub fn safe(&self, belief: Option<Misconception>) -> &[Term] {
        if belief == Some(MajorityIsSafe) {
            return self.prefix_on_majority();
        }

        // The safe entries are the common prefix of all possible leaders.
        let rows = (0..self.logs.servers.len()).filter(|row| belief == Some(SafeOnAll) || self.wins(*row, belief));
        rows.map(|row| self.log(row)).reduce(|one, other| &one[..common(one, other)]).unwrap_or_default()
    }

    /// Returns the longest prefix that a majority of the logs share.
    fn prefix_on_majority(&self) -> &[Term] {
        let servers = &self.logs.servers;
        let copies = |prefix: &[Term]| servers.iter().filter(|row| row.log.starts_with(prefix)).count();

        let mut longest: &[Term] = &[];
        for row in servers {
            while let Some(longer) = row.log.get(..=longest.len())
                && copies(longer) > servers.len() / 2
            {
                longest = longer;
            }
        }
        longest
    }

    /// Returns true if the next election alone decides which entries are safe, and if the logs have the case of
    /// Figure 8 exactly when the aim needs it.
    pub fn suits(&self, aim: Misconception) -> bool {
        let has_figure_8 = self.safe(None) != self.prefix_on_majority();
        has_figure_8 == (aim == MajorityIsSafe) && self.logs.later_winners(&[]).is_empty()
    }

    /// Returns the run that shows who can win.
    pub fn proof_of_winners(&self) -> String {
        self.elections("Who can win?", self.logs.servers.len() - 1) + &format!("stop {} can win.\n", self.winners(None))
    }

    /// Returns the reason for the safe entries, and a run that shows the loss of the entry that looks safest.
    pub fn proof_of_safe_entries(&self) -> Option<(String, String)> {
        let safe = self.safe(None);
        let winners = self.winners(None);
        let mut reason = match safe.len() {
            0 => format!("{winners} can win, and no entry is in all of their logs."),
            index => format!(
                "{winners} can win, and their logs are equal up to index {index}. They are a majority, and refuse each \
                 candidate without this part, so no leader can remove it."
            ),
        };

        // The first entry after the safe ones looks safest if it is on a majority, or else in the newest log.
        let on_majority = self.prefix_on_majority();
        let tempting = if safe == on_majority { self.safe(Some(NewestLogWins)) } else { on_majority };
        let up_to_lost = tempting.get(..=safe.len());
        let has_lost_entry = |row| up_to_lost.is_some_and(|prefix| self.log(row).starts_with(prefix));

        let leader_row = (0..self.logs.servers.len()).find(|row| self.wins(*row, None) && !has_lost_entry(*row))?;
        if let Some(prefix) = up_to_lost {
            let leader = self.logs.servers[leader_row].server;
            let lost = entry(end(prefix));
            let holders = self.logs.names(&has_lost_entry);
            reason += &format!(" {leader} can win without the entry at {lost}, and overwrite it on {holders}.");
        }

        let proof = self.overwriting_run(leader_row) + &format!("stop {reason}\n");
        Some((format!("{} So {reason}", self.tally()), proof))
    }

    /// Returns a run in which a server wins the last election, and gives all servers its log with one new entry.
    fn overwriting_run(&self, leader_row: usize) -> String {
        let leader = self.logs.servers[leader_row].server;
        let mut run = self.elections("Which entries are safe?", leader_row);
        run += &format!("heartbeat {leader}\nwrite x=1 to {leader}\nwhen quiet\n");

        // Each server has started one election.
        let term = self.logs.newest_term().0 + self.logs.servers.len() as u64;
        for row in &self.logs.servers {
            run += &format!("expect {} log = {} {term}\n", row.server, shown(self.log(leader_row)));
        }
        run
    }

    /// Returns a run in which each running server starts an election, with `last` at the end. No winner changes a log.
    fn elections(&self, title: &str, last: usize) -> String {
        let count = self.logs.servers.len();
        let mut setup = self.logs.proof_header(title) + "at 0ms\n";
        let mut steps = String::new();
        for row in (1..=count).map(|offset| (last + offset) % count) {
            let server = self.logs.servers[row].server;
            if !self.is_up(row) {
                setup += &format!("crash {server}\n");
                continue;
            }

            let votes = self.votes(row, None);
            let (role, result) = match self.wins(row, None) {
                true => ("leader", "wins. Its first messages are lost, so the logs stay the same.\ndrop all"),
                false => ("candidate", "does not win."),
            };
            // A message takes 10ms, so after 25ms the votes have arrived, and the winner's first messages have not.
            steps += &format!(
                "timeout {server}\nafter 25ms\nexpect {server} is {role}\n\
                 note {server} gets {votes} of {count} votes and {result}\nafter 75ms\n"
            );
        }
        setup + &steps
    }
}
