//! The history of a subject: the lines of the event list that concern it, with similar neighbours joined.
//!
//! A history is built in three steps: select the records of the subject, group similar neighbours, and write a line for
//! each of the latest groups. The cluster's records are its *turning points*, such as faults, new leaders and requests.

use alloc::vec::Vec;
use core::mem::discriminant;

use raft_core::{Cause, Note, Position, ServerId, Time};
use raft_sim_engine::checks::safety::Conflict;
use raft_sim_engine::world::client::Verdict;
use raft_sim_engine::world::event_log::What;
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_engine::world::network::{Loss, Place};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Trigger, Who};

use super::failed_election::FailedElection;
use super::{Inspector, Subject};
use crate::exchange::Followed;
use crate::narration::{line, line_at, names, quoted};

/// The maximum number of lines of a history.
pub(super) const MAX_LINES: usize = 12;

/// The longest time between two copies of an entry that share a line. A later copy may be why the commit is late.
const MAX_GAP_OF_COPIES: Time = Time::millis(30);

/// One line of a history. If it joins several events, its time and message are those of the last one. Only a line
/// about copies prefers the message whose copy has completed the majority.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct HistoryLine {
    /// The time.
    pub at: Time,
    /// The number of the event.
    pub event: u64,
    /// The sentence.
    pub text: Text,
    /// The message that the line is about, or whose arrival has caused it.
    pub message: Option<Followed>,
    /// True for an action of the user or the script.
    pub is_action: bool,
    /// The entries that the sentence calls only by their indexes.
    pub entries: Vec<Position>,
}

impl Inspector<'_> {
    /// Returns the lines of a subject, and a sentence about what they lack.
    pub(super) fn history(&self, subject: Subject) -> (Vec<HistoryLine>, Option<Text>) {
        let is_cluster = subject == Subject::Cluster;
        let failed = if is_cluster && self.runs_own_raft() { self.failed_elections() } else { Vec::new() };
        // A failed election appears at the record that ends it: the first candidacy for a later term.
        let failed_at = |record_index: usize| {
            let found = failed.binary_search_by_key(&record_index, |election| election.end).ok()?;
            Some(failed[found])
        };

        let selected = match subject {
            Subject::Entry(entry) if self.runs_own_raft() => self.events_of_entry(entry),
            Subject::Entry(entry) => self.creation_of(entry).into_iter().collect(),
            _ => (0..self.records.len())
                .filter(|index| self.concerns(*index, subject) || failed_at(*index).is_some())
                .collect(),
        };

        let mut latest_groups = selected.chunk_by(|first, second| self.are_similar(*first, *second, subject)).rev();
        let mut lines = Vec::new();
        for group in latest_groups.by_ref().take(MAX_LINES) {
            lines.insert(0, self.line(group, subject, failed_at(group[group.len() - 1])));
        }

        let is_shortened = latest_groups.next().is_some();
        (lines, self.gap(subject, is_shortened))
    }

    /// Returns true if a record belongs to a subject's history. One record cannot show that for an entry.
    pub(super) fn concerns(&self, record_index: usize, subject: Subject) -> bool {
        match subject {
            Subject::Cluster => self.is_turning_point(record_index),
            Subject::Server(server) => self.concerns_server(record_index, server),
            Subject::Client(client) => self.concerns_client(record_index, client),
            Subject::Entry(_) => false,
        }
    }

    /// Returns the sentence about the events that a history lacks.
    fn gap(&self, subject: Subject, is_shortened: bool) -> Option<Text> {
        let earlier = text!("Earlier events are left out.");
        let Subject::Entry(entry) = subject else { return (is_shortened || !self.has_all_records).then_some(earlier) };

        // Term 0 stands for an index at which no log has an entry.
        let exists = entry.index <= self.world.checker().stored_up_to() && entry.term.0 > 0;
        let lacks_creation = exists && self.creation_of(entry).is_none();
        let has_had_load = self.world.metrics().writes().is_some();
        if is_shortened {
            Some(earlier)
        } else if !self.initial_holders(entry).is_empty() {
            Some(text!("The scenario starts with this entry, so it has no earlier history."))
        } else if self.is_under_load() || (lacks_creation && has_had_load) {
            Some(text!("Under load, single writes are not recorded."))
        } else {
            (lacks_creation && !self.has_all_records).then_some(earlier)
        }
    }

    /// Returns true if a record shows an action of the user or the script.
    pub(super) fn is_action(&self, record_index: usize) -> bool {
        let record = &self.records[record_index];
        let action = match record.what {
            What::Crashed(..)
            | What::Restarted(_)
            | What::Paused(_)
            | What::Resumed(_)
            | What::ClockRuns(..)
            | What::Wiped(_)
            | What::LostEntries { .. }
            | What::ForgotVote { .. }
            | What::IsOnlyMember(_)
            | What::Cut(_)
            | What::Partitioned(_)
            | What::Healed(_)
            | What::Lost(_, Loss::Dropped)
            | What::Changed(_)
            | What::StartsHolding(_)
            | What::StopsHolding(_)
            | What::Wants(..)
            | What::Decided(_, Note::HandsOver { .. })
            | What::Asks { tries: 1, .. }
            | What::ClientPaused(_)
            | What::ClientResumed(_) => return true,
            // Servers also time out and take snapshots by themselves, so these need a matching step of the scenario.
            What::Decided(server, Note::Campaigns { cause: Cause::Timeout, .. } | Note::AsksFirst { .. }) => {
                Action::Timeout(Who::Server(server))
            }
            What::Decided(server, Note::TakesSnapshot { .. }) => Action::Snapshot(Who::Server(server)),
            _ => return false,
        };

        self.steps
            .iter()
            .any(|step| matches!(step.trigger, Trigger::At(at) if at == record.at) && step.actions.contains(&action))
    }

    fn is_turning_point(&self, record_index: usize) -> bool {
        match self.records[record_index].what {
            What::Decided(
                _,
                Note::Leads { .. }
                | Note::StepsDown { led: true, .. }
                | Note::GivesUpTransfer { .. }
                | Note::Truncates { .. }
                | Note::InstallsSnapshot { .. }
                | Note::ChangesMembers { .. }
                | Note::RefusesChange { .. }
                | Note::GivesUpCatchUp { .. },
            )
            | What::GivesUp(_)
            | What::Ended { .. }
            | What::Violates(_)
            | What::Asks { .. } => true,
            _ => self.is_action(record_index),
        }
    }

    fn concerns_server(&self, record_index: usize, server: ServerId) -> bool {
        let record = &self.records[record_index];
        match &record.what {
            What::Partitioned(sides) => sides.iter().any(|side| side.contains(&server)),
            What::Healed(links) if links.is_empty() => record.at >= self.earliest_start(server),
            What::Cut(links) | What::Healed(links) => links.iter().any(|(from, to)| *from == server || *to == server),
            What::IsOnlyMember(id) | What::GivesUp(id) => *id == server,
            what if what.subject() != Some(Place::Server(server)) => false,
            What::Decided(
                _,
                Note::Campaigns { .. }
                | Note::AsksFirst { .. }
                | Note::Leads { .. }
                | Note::Follows { .. }
                | Note::StepsDown { .. }
                | Note::GivesUpTransfer { .. }
                | Note::RefusesTransfer { .. }
                | Note::RefusesChange { .. }
                | Note::GrantsVote { .. }
                | Note::RefusesVote { .. }
                | Note::WouldNotVote { .. }
                | Note::IgnoresCandidate { .. }
                | Note::HearsRefusal { .. }
                | Note::Truncates { .. }
                | Note::SendsSnapshot { .. }
                | Note::InstallsSnapshot { .. }
                | Note::ChangesMembers { .. }
                | Note::HasMembers { .. },
            ) => true,
            What::Decided(
                _,
                Note::AppendsCommand { .. }
                | Note::Stores { .. }
                | Note::RefusesAppend { .. }
                | Note::TakesSnapshot { .. }
                | Note::AnswersRead { .. },
            ) if !self.is_under_load() => true,
            _ => self.is_action(record_index),
        }
    }

    fn concerns_client(&self, record_index: usize, client: ClientId) -> bool {
        let endpoint = Place::Client(client);
        match self.records[record_index].what {
            What::Asks { client: id, .. } | What::Ended { client: id, .. } => id == client,
            What::ClientPaused(id) | What::ClientResumed(id) => id == client,
            What::Lost(trip, _) | What::Waits(trip) => trip.from == endpoint || trip.to == endpoint,
            What::Decided(_, Note::Truncates { from, .. }) => {
                self.request_in(from).is_some_and(|request| request.client == Some(client))
            }
            What::Decided(
                _,
                Note::AppendsCommand { .. }
                | Note::Redirects { .. }
                | Note::RefusesCommand { .. }
                | Note::HoldsRead { .. }
                | Note::ReadTooEarly { .. }
                | Note::ForwardsRead { .. }
                | Note::AnswersRead { .. }
                | Note::FailsRead { .. },
            ) => self.trigger(record_index).is_some_and(|request| request.from == endpoint),
            What::Violates(ref violation) => match violation.clash {
                Conflict::StaleRead { client: id, .. } | Conflict::DoneTwice { client: id, .. } => id == client,
                _ => false,
            },
            _ => false,
        }
    }

    /// Returns true if two neighbours in a history share a line.
    fn are_similar(&self, first: usize, second: usize, subject: Subject) -> bool {
        if self.records[second].at.since(self.records[first].at) > self.max_gap(subject) {
            return false;
        }

        match (&self.records[first].what, &self.records[second].what) {
            (What::Decided(_, one), What::Decided(_, other)) if discriminant(one) == discriminant(other) => {
                let repeats = match subject {
                    Subject::Cluster => matches!(one, Note::Campaigns { .. }),
                    Subject::Server(_) => !matches!(one, Note::Follows { .. } | Note::GrantsVote { .. }),
                    Subject::Entry(_) => {
                        matches!(one, Note::Stores { .. } | Note::LearnsCommit { .. })
                            && self.leader_term_at(first) == self.leader_term_at(second)
                    }
                    Subject::Client(_) => false,
                };
                repeats && !self.is_action(first) && !self.is_action(second)
            }
            // The sentence of a retry has the number of the attempt.
            (What::Asks { client: one, tries: 2.., .. }, What::Asks { client: other, tries: 2.., .. }) => one == other,
            _ => false,
        }
    }

    /// Returns the longest time between neighbours that share a line. Elections and retries repeat after a timeout.
    fn max_gap(&self, subject: Subject) -> Time {
        if let Subject::Entry(_) = subject {
            return MAX_GAP_OF_COPIES;
        }

        let settings = self.world.settings();
        let timeouts = self.world.ids().map(|id| settings.election_timeout(id).end);
        let longest = timeouts.fold(settings.client_timeout(), Time::max);
        longest + longest
    }

    /// Returns the line of similar records. `failed` is the election that the last of them has ended.
    pub(super) fn line(&self, group: &[usize], subject: Subject, failed: Option<FailedElection>) -> HistoryLine {
        let record_index = group[group.len() - 1];
        let record = &self.records[record_index];
        let is_action = self.is_action(record_index);
        let failed = if is_action { None } else { failed };

        let mut entries = Vec::from_iter(self.entry_in(record_index));
        let text = match (subject, &record.what, failed) {
            (Subject::Entry(entry), What::Decided(_, note @ (Note::Stores { .. } | Note::LearnsCommit { .. })), _) => {
                entries = Vec::from([entry]);
                let servers = group.iter().filter_map(|index| self.records[*index].what.subject()?.server());
                let servers = names(&Vec::from_iter(servers));
                match note {
                    Note::Stores { .. } => text!("Entry {index} is copied to {servers}.", index = entry.index, servers),
                    _ => text!("The commit becomes known to {servers}.", servers),
                }
            }
            (Subject::Entry(entry), What::Decided(leader, Note::Commits { index: last, .. }), _) => {
                match self.ruled_out_by(entry) {
                    Some(Position { term, index }) => {
                        text!("{leader} commits entry {index} of term {term} instead.", leader, index, term)
                    }
                    None if self.commit_of(entry) == Some(record_index) => line(record).text,
                    None => text!(
                        "The commit becomes known to the leader {leader}, which commits up to entry {last}.",
                        leader,
                        last
                    ),
                }
            }
            (.., Some(failed)) => repeated(self.nobody_won(failed), group.len()),
            _ => self.general_sentence(record_index, group.len()),
        };

        let text = text.with_positions_in_words();
        let message = match subject {
            _ if failed.is_some() => None,
            Subject::Entry(entry) => self.message_of(self.deciding_copy(entry, group).unwrap_or(record_index)),
            _ => self.message_of(record_index),
        };
        HistoryLine { at: record.at, event: record.event, text, message, is_action, entries }
    }

    /// Returns the sentence for the last of `count` similar records, whatever the subject. Most are the event list's.
    fn general_sentence(&self, record_index: usize, count: usize) -> Text {
        let record = &self.records[record_index];
        match &record.what {
            // The event list leaves the outcome open, but the reason above this history may know it.
            What::Ended { client, operation, verdict: Verdict::Unknown } => text!(
                "{client} stops waiting, without learning the outcome of {request}.",
                client,
                request = quoted(operation)
            ),
            What::Asks { .. } => self.retry(record_index).unwrap_or_else(|| line(record).text),
            What::Decided(leader, Note::AppendsCommand { at }) => {
                let sentence = match self.appended_request(record_index) {
                    Some(request) => text!(
                        "{leader} appends {request} as entry {index}.",
                        leader,
                        request = quoted(&request.operation),
                        index = at.index
                    ),
                    None => line(record).text,
                };
                repeated(sentence, count)
            }
            // With the records around it, the sentence of a vote can name its term.
            What::Decided(_, Note::GrantsVote { .. }) => {
                line_at(self.records, record_index).unwrap_or_else(|| line(record)).text
            }
            _ => repeated(line(record).text, count),
        }
    }

    /// Returns the line of a retry with its cause, if that is a redirect or a timeout.
    fn retry(&self, record_index: usize) -> Option<Text> {
        let What::Asks { client, server, tries: attempt @ 2.., .. } = self.records[record_index].what else {
            return None;
        };

        let cause = if let Some(refusal) = self.trigger(record_index) {
            text!("{client} is redirected by {other}", client, other = refusal.from)
        } else if let Some(leader) = self.avoided_leader(client, self.records[record_index].at, attempt - 1) {
            text!("{client} ignores a repeated redirect to the outdated leader {leader}", client, leader)
        } else {
            // The client has timed out if its previous event, apart from lost messages, is the earlier attempt.
            let is_of_client =
                |what: &What| what.subject() == Some(Place::Client(client)) && !matches!(what, What::Lost(..));
            let previous = self.records[..record_index].iter().rfind(|record| is_of_client(&record.what))?;
            let What::Asks { server: other, .. } = previous.what else { return None };
            text!("{client} has no answer from {other}", client, other)
        };
        Some(text!("{cause}, and asks {server} (attempt {attempt}).", cause, server, attempt))
    }

    /// Returns the leader whose redirect a client ignored after an attempt of the call that was open at a time.
    fn avoided_leader(&self, id: ClientId, at: Time, attempt: u32) -> Option<ServerId> {
        let client = self.world.client(id)?;
        client.avoided_leader(client.call_at(at)?.serial, attempt)
    }

    /// Returns the entry that the sentence of a record calls by its index.
    fn entry_in(&self, record_index: usize) -> Option<Position> {
        let What::Decided(_, note) = &self.records[record_index].what else { return None };
        match *note {
            Note::Truncates { from: at, .. } | Note::AppendsCommand { at } => Some(at),
            Note::Stores { .. } => Some(self.trigger(record_index)?.gist.last()),
            Note::Commits { index, .. } | Note::AnswersRead { index, .. } => self.committed_at(index),
            _ => None,
        }
    }
}

fn repeated(last: Text, count: usize) -> Text {
    if count == 1 { last } else { Text::sentences([last, text!("(The last of {count} similar events.)", count)]) }
}
