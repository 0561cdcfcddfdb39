//! Rounds, in which several servers make the same decision. A caption has one sentence for each.

use alloc::collections::BTreeMap;
use alloc::vec::Vec;

use raft_core::{Index, Note, ServerId, Term};
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_scenario::text::Text;

/// The common part of the decisions of a round.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Decision {
    PreVote { candidate: ServerId, term: Term },
    Vote { candidate: ServerId },
    RefuseVote { candidate: ServerId },
    Follow { leader: ServerId, term: Term },
    RefuseAppend { leader: ServerId },
    Remove { first: Index },
    Store { last: Index },
    LearnCommit { index: Index },
}

impl Decision {
    fn of(note: &Note) -> Option<Decision> {
        Some(match *note {
            Note::WouldVote { to, next, .. } => Decision::PreVote { candidate: to, term: next },
            Note::GrantsVote { to, .. } => Decision::Vote { candidate: to },
            Note::RefusesVote { to, .. } => Decision::RefuseVote { candidate: to },
            Note::Follows { leader, term } => Decision::Follow { leader, term },
            Note::RefusesAppend { from, .. } => Decision::RefuseAppend { leader: from },
            Note::Truncates { from, .. } => Decision::Remove { first: from.index },
            Note::Stores { last, .. } => Decision::Store { last },
            Note::LearnsCommit { index } => Decision::LearnCommit { index },
            _ => return None,
        })
    }
}

/// The same decision of two or more servers.
pub(super) struct Round {
    decision: Decision,
    servers: Vec<ServerId>,
    /// True if one of the servers has stored several entries at once.
    has_batch: bool,
    /// The positions of its records, in order.
    pub positions: Vec<usize>,
}

impl Round {
    /// Finds the rounds among some records.
    pub fn all_in(records: &[Record]) -> Vec<Round> {
        let mut rounds = BTreeMap::new();
        let mut campaigns = Vec::new();
        let mut last_victory = None;

        for (position, record) in records.iter().enumerate() {
            let What::Decided(server, note) = &record.what else { continue };
            match note {
                Note::Campaigns { .. } => campaigns.push(*server),
                Note::Leads { .. } => last_victory = Some(position),
                _ => {}
            }

            let Some(decision) = Decision::of(note) else { continue };
            // Votes of two elections do not add up, and neither do the entries of two leaders. So a round is limited to
            // an era: the candidate's last campaign, or else the last victory.
            let era = match decision {
                Decision::Vote { candidate } | Decision::RefuseVote { candidate } => {
                    campaigns.iter().rposition(|id| *id == candidate)
                }
                _ => last_victory,
            };

            let empty = Round { decision, servers: Vec::new(), has_batch: false, positions: Vec::new() };
            let round = rounds.entry((decision, era)).or_insert(empty);
            if let Err(at) = round.servers.binary_search(server) {
                round.servers.insert(at, *server);
            }
            round.has_batch |= matches!(note, Note::Stores { first, last } if first != last);
            round.positions.push(position);
        }

        rounds.into_values().filter(|round| round.servers.len() > 1).collect()
    }

    pub fn sentence(&self) -> Text {
        let servers = Text::list(self.servers.iter().copied());
        match self.decision {
            Decision::PreVote { candidate, term } => {
                text!("{servers} grant {candidate} a pre-vote for term {term}.", servers, candidate, term)
            }
            Decision::Vote { candidate } => text!("{servers} vote for {candidate}.", servers, candidate),
            Decision::RefuseVote { candidate } => text!("{servers} do not vote for {candidate}.", servers, candidate),
            Decision::Follow { leader, term } => {
                text!("{servers} follow {leader}, the leader of term {term}.", servers, leader, term)
            }
            Decision::RefuseAppend { leader } => {
                text!("{servers} reject the AppendEntries of {leader}.", servers, leader)
            }
            Decision::Remove { first } => {
                text!("{servers} remove their entries from index {first} on.", servers, first)
            }
            Decision::Store { last } if self.has_batch => {
                text!("{servers} store the entries up to {last}.", servers, last)
            }
            Decision::Store { last } => text!("{servers} store entry {last}.", servers, last),
            Decision::LearnCommit { index } => {
                text!("{servers} learn that entries up to {index} are committed.", servers, index)
            }
        }
    }
}
