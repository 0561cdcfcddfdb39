//! The reason why another server has won an election in which a server was no candidate (§5.2, §5.4.1).
//!
//! Such a *bystander* was down or paused, could not start an election, or could not have won. Otherwise the winner's
//! timer just expired first, perhaps with the help of a clock or a setting.

use core::ops::Range;

use raft_core::{Cause, Note, Position, RuleSet, ServerId, Term, VoteRefusal};
use raft_sim_engine::world::clock::Pace;
use raft_sim_engine::world::event_log::What;
use raft_sim_scenario::text::Text;

use super::Inspector;
use super::candidate::fate_of_request;
use super::obstacle::Obstacle;
use super::reason::sentence;

/// An election with a winner. The numbers are indexes into the records.
#[derive(Clone, Copy)]
struct WonElection {
    winner: ServerId,
    term: Term,
    /// The start of the previous leadership.
    since: usize,
    /// The candidacy of the winner.
    campaign: usize,
    /// The start of the winner's leadership.
    won: usize,
}

impl Inspector<'_> {
    /// Returns the sentence about why a bystander is not the winner of a term; `None` if the records do not show it.
    pub(super) fn why_another_won(&self, server: ServerId, term: Term) -> Option<Text> {
        let leadership = self.newest_leadership(self.records.len(), &|leadership| leadership.term == term)?;
        let winner = leadership.leader;
        let campaign = self.candidacy(winner, term)?;
        let since = self.leadership_before(term).map_or(0, |previous| previous.start).min(campaign);
        let election = WonElection { winner, term, since, campaign, won: leadership.start.max(campaign) };

        // A transfer is the cause of the election, and a setting that still holds has a sentence of its own.
        let is_transfer =
            matches!(self.records[campaign].what, What::Decided(_, Note::Campaigns { cause: Cause::TimeoutNow, .. }));
        if is_transfer || winner == server || self.candidacy(server, term).is_some() || self.never_leads(server) {
            return None;
        }

        let hindrance = self
            .absence(server, election)
            .or_else(|| self.own_timeout(server, election))
            .or_else(|| self.old_log(server, election));
        let head_start = || text!("in term {term}, {cause}", term, cause = self.head_start(server, election));
        Some(sentence(hindrance.unwrap_or_else(head_start)))
    }

    /// Returns a sentence if the leader of a term has given up a transfer to a server (thesis §3.10).
    pub(super) fn failed_transfer(&self, server: ServerId, term: Term) -> Option<Text> {
        let leadership = self.newest_leadership(self.records.len(), &|leadership| leadership.term == term)?;
        let leader = leadership.leader;
        let (end, _) = self.last_decision(leader, &|note| *note == Note::GivesUpTransfer { to: server })?;
        let is_start = |what: &What| *what == What::Decided(leader, Note::HandsOver { to: server });
        let start = (leadership.start..end).rfind(|record_index| is_start(&self.records[*record_index].what))?;

        let cause = match self.past_obstacle(leader, server, start..end) {
            Some(obstacle) => obstacle.past_clause(leader, &[server]),
            None => text!("{server} did not take over in time", server),
        };
        Some(text!("{leader} gave up a transfer to {server}: {cause}.", leader, server, cause))
    }

    /// Returns a clause if a server could take no part in an election.
    fn absence(&self, server: ServerId, election: WonElection) -> Option<Text> {
        let WonElection { winner, term, campaign, .. } = election;
        let was_down = self.records[..campaign].iter().rev().find_map(|record| match record.what {
            What::Crashed(id, _) if id == server => Some(true),
            What::Restarted(id) if id == server => Some(false),
            _ => None,
        });

        let cause = if was_down == Some(true) {
            Obstacle::Down.past_clause(server, &[server])
        } else if self.was_paused(server, campaign..campaign) {
            Obstacle::Paused.past_clause(server, &[server])
        } else if self.has_become_voter_since(server, election) {
            text!("{server} was not a voter", server)
        } else {
            return None;
        };
        Some(text!("{cause} when {winner} started the election of term {term}", cause, winner, term))
    }

    /// Returns true if a server that is a voter now had no vote in an election.
    fn has_become_voter_since(&self, server: ServerId, election: WonElection) -> bool {
        let WonElection { winner, term, campaign, .. } = election;
        let had_vote = self.records[..campaign].iter().rev().find_map(|record| match &record.what {
            What::Decided(_, Note::ChangesMembers { membership, .. }) => Some(membership.votes(server)),
            _ => None,
        });
        let had_vote = had_vote.unwrap_or_else(|| self.world.members_at_start().votes(server));
        if had_vote || !self.has_changed_members(campaign) {
            return false;
        }

        // The winner may have used another configuration. The fates alone would not do: they lack a request that
        // arrives very late, or that a crash takes from a blocked server.
        self.fates_of_votes(winner, term, campaign).iter().all(|(voter, _)| *voter != server)
    }

    /// Returns a clause if a server's own timer expired before the election was won, and started no election.
    fn own_timeout(&self, server: ServerId, election: WonElection) -> Option<Text> {
        let WonElection { since, won, .. } = election;
        // A timeout after which it has followed a leader again belongs to an earlier time.
        let (timeout, note) = (since..won).rev().find_map(|record_index| match &self.records[record_index].what {
            What::Decided(
                id,
                note @ (Note::NeverStands
                | Note::DoesNotStand
                | Note::AsksFirst { .. }
                | Note::Campaigns { .. }
                | Note::Follows { .. }),
            ) if *id == server => Some((record_index, note)),
            _ => None,
        })?;

        match note {
            Note::NeverStands => Some(text!("the setting never-leads kept {server} from starting an election", server)),
            Note::DoesNotStand => Some(text!("{server} was not a voter when it timed out", server)),
            Note::AsksFirst { .. } => Some(match self.missing_pre_votes(server, timeout..won) {
                Some(cause) => text!("{server} got too few pre-votes for an election: {cause}", server, cause),
                None => text!(
                    "{server} asked for pre-votes too, but {winner} got a majority of them first",
                    server,
                    winner = election.winner
                ),
            }),
            _ => None,
        }
    }

    /// Says which faults and refusals have cost a server a majority of pre-votes in a window, as a clause.
    fn missing_pre_votes(&self, server: ServerId, window: Range<usize>) -> Option<Text> {
        let obstacle_of = |voter| {
            let mut fates = self.records[window.clone()].iter().filter_map(|record| fate_of_request(&record.what));
            let fate = fates.rfind(|fate| (fate.candidate, fate.voter) == (server, voter)).map(|fate| fate.obstacle);
            self.past_obstacle(server, voter, window.clone()).or(fate.filter(|obstacle| obstacle.rules_out_vote()))
        };
        let members = self.unchanged_members(server, window.start)?;
        Some(self.past_shortfall(server, members, &obstacle_of)?.cause)
    }

    /// Returns a clause if the votes of an election show that a server's log would have cost it the majority.
    fn old_log(&self, server: ServerId, election: WonElection) -> Option<Text> {
        let WonElection { winner, term, campaign, .. } = election;
        let log_of = |voter| -> Option<Position> {
            match *self.answer_of(if voter == winner { server } else { voter }, election)? {
                Note::GrantsVote { theirs, ours, .. }
                | Note::RefusesVote { reason: VoteRefusal::LogBehind { theirs, ours }, .. } => {
                    Some(if voter == winner { theirs } else { ours })
                }
                _ => None,
            }
        };

        let own_log = log_of(server)?;
        let fates = self.fates_of_votes(winner, term, campaign);
        let obstacle_of = |voter| match log_of(voter) {
            Some(log) => (!self.world.in_force().rules.up_to_date(own_log, log)).then_some(Obstacle::NewerLog),
            None => fates.contains(&(voter, Obstacle::Down)).then_some(Obstacle::Down),
        };

        let shortfall = self.past_shortfall(server, self.unchanged_members(server, campaign)?, &obstacle_of)?;
        (shortfall.deciding == Obstacle::NewerLog)
            .then(|| text!("{server} could not have won term {term}: {cause}", server, term, cause = shortfall.cause))
    }

    /// Returns a voter's decision about the vote request of the winner.
    fn answer_of(&self, voter: ServerId, election: WonElection) -> Option<&Note> {
        (election.campaign..self.records.len()).find_map(|record_index| match &self.records[record_index].what {
            What::Decided(id, note @ (Note::GrantsVote { to, .. } | Note::RefusesVote { to, .. }))
                if (*id, *to) == (voter, election.winner) =>
            {
                (self.trigger(record_index)?.gist.term() == election.term).then_some(note)
            }
            _ => None,
        })
    }

    /// Says that the winner timed out first, what has favoured it, and how the server has voted, as a clause.
    fn head_start(&self, server: ServerId, election: WonElection) -> Text {
        let WonElection { winner, campaign, .. } = election;
        let pace_of = |server| {
            let last_change = self.records[..campaign].iter().rev().find_map(|record| match record.what {
                What::ClockRuns(id, pace) if id == server => Some(pace),
                _ => None,
            });
            last_change.unwrap_or(Pace::TRUE).as_percent()
        };
        let (own_pace, winners_pace) = (pace_of(server), pace_of(winner));

        // The settings of that time are known only if they are still the same.
        let timeout = |id| self.world.settings().election_timeout(id);
        let has_longer_timeout = timeout(server).start > timeout(winner).start
            && timeout(server).end > timeout(winner).end
            && self.next_record(campaign, &|what| matches!(what, What::Changed(_))).is_none();

        let first = text!("{winner} timed out before {server}", winner, server);
        let is_timeout = |what: &What| match what {
            What::Decided(id, Note::AsksFirst { .. } | Note::Campaigns { cause: Cause::Timeout, .. }) => *id == winner,
            _ => false,
        };
        let winners_timeout = self.records[..=campaign].iter().rposition(|record| is_timeout(&record.what));
        let first = if winners_timeout.is_some_and(|timeout| self.is_action(timeout)) {
            text!("the election timer of {server} was made to expire early", server = winner)
        } else if own_pace < winners_pace.min(Pace::TRUE.as_percent()) {
            text!("{first}, whose clock ran slow", first)
        } else if own_pace < winners_pace {
            text!("{first} while the clock of {winner} ran fast", first, winner)
        } else if has_longer_timeout {
            text!("{first}, whose election timeout is longer", first)
        } else {
            first
        };

        match self.answer_of(server, election) {
            Some(Note::GrantsVote { .. }) => text!("{first}, and {server} voted for {winner}", first, server, winner),
            Some(Note::RefusesVote { reason: VoteRefusal::AlreadyVoted { to }, .. }) => {
                text!("{first}, and {server} had already voted for {other}", first, server, other = *to)
            }
            _ => text!("{first}, and a majority voted for {winner}", first, winner),
        }
    }
}
