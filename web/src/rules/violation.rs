//! Explains a violation as two facts that contradict each other, such as "S1 is the leader of term 1" and "S3 is also
//! the leader of term 1". Each fact has a *subject*, which the picture emphasizes, and a *cause*, to which it links.

use raft_core::{Index, Note, ServerId, Term, Time};
use raft_sim_engine::checks::lemmas::BrokenLemma;
use raft_sim_engine::checks::safety::{Conflict, SafetyProperty, Violation};
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_explain::narration::{line, violations};
use raft_sim_scenario::text::Text;

use super::text as texts;
use crate::drawing::emphasis::Fact;

/// A violation: two facts that contradict each other.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ViolationFacts {
    /// The violated safety property.
    pub property: SafetyProperty,
    /// The time of the violation.
    pub at: Time,
    /// The earlier fact and the later one.
    pub sides: [Side; 2],
    /// The lemmas that were broken before.
    pub lemmas: Vec<Side>,
}

/// One of two conflicting facts, or a broken lemma.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Side {
    /// The fact, in words.
    pub text: Text,
    /// The subject of the fact. It is emphasized when the fact is selected.
    pub fact: Option<Fact>,
    /// The time and the event that caused the fact, if they are still known.
    pub since: Option<(Time, u64)>,
}

impl Side {
    fn new(text: Text, subject: Option<Fact>, cause: Option<&Record>) -> Side {
        Side { text, fact: subject, since: cause.map(|record| (record.at, record.event)) }
    }
}

impl ViolationFacts {
    /// Describes a violation, with the source of its two facts and the lemmas that were broken before.
    pub fn of(violation: &Violation, broken: &[BrokenLemma], records: &[Record]) -> ViolationFacts {
        let [earlier_text, later_text] = texts::conflict(&violation.clash);
        let sides = [earlier_side(earlier_text, violation, records), later_side(later_text, violation, records)];

        let broken_before = broken.iter().filter(|lemma| lemma.at <= violation.at);
        let lemmas = broken_before.map(|lemma| broken_lemma(lemma, records)).collect();

        ViolationFacts { property: violation.property(), at: violation.at, sides, lemmas }
    }
}

fn earlier_side(text: Text, violation: &Violation, records: &[Record]) -> Side {
    let (subject, cause) = match violation.clash {
        Conflict::TwoLeaders { term, first, .. } => (Some(Fact::Server(first)), election(records, first, term)),
        Conflict::LeaderRewrites { leader, .. } => {
            (Some(Fact::Server(leader)), last_election(records, leader, violation.at))
        }
        Conflict::LogsDisagree { at, .. } => (Some(Fact::Entry(at)), None),
        Conflict::LeaderLacks { entry, .. } => (Some(Fact::Entry(entry)), first_apply(records, entry.index)),
        Conflict::StatesDiffer { index, .. } | Conflict::AppliedDifferently { index, .. } => {
            (None, first_apply(records, index))
        }
        Conflict::DoneTwice { client, first, .. } => (Some(Fact::Client(client)), first_apply(records, first)),
        Conflict::StaleRead { missed, .. } => (None, first_apply(records, missed)),
    };
    Side::new(text, subject, cause)
}

fn later_side(text: Text, violation: &Violation, records: &[Record]) -> Side {
    let detection =
        records.iter().find(|record| matches!(&record.what, What::Violates(other) if **other == *violation));

    let (subject, cause) = match violation.clash {
        Conflict::TwoLeaders { second: server, .. }
        | Conflict::LeaderRewrites { leader: server, .. }
        | Conflict::LogsDisagree { server, .. }
        | Conflict::StatesDiffer { server, .. }
        | Conflict::AppliedDifferently { server, .. }
        | Conflict::DoneTwice { server, .. } => (Fact::Server(server), detection),
        // The election can also come before the commit, and so before the detection.
        Conflict::LeaderLacks { leader, term, .. } => {
            (Fact::Server(leader), election(records, leader, term).or(detection))
        }
        Conflict::StaleRead { client, .. } => (Fact::Client(client), detection),
    };
    Side::new(text, Some(subject), cause)
}

fn election(records: &[Record], leader: ServerId, won_term: Term) -> Option<&Record> {
    records.iter().find(|record| match record.what {
        What::Decided(server, Note::Leads { term, .. }) => server == leader && term == won_term,
        _ => false,
    })
}

fn last_election(records: &[Record], leader: ServerId, until: Time) -> Option<&Record> {
    records.iter().rfind(|record| match record.what {
        What::Decided(server, Note::Leads { .. }) => server == leader && record.at <= until,
        _ => false,
    })
}

/// Returns the first record in which any server applies this index.
fn first_apply(records: &[Record], index: Index) -> Option<&Record> {
    records.iter().find(|record| match record.what {
        What::Applied { first, last, .. } => first <= index && index <= last,
        _ => false,
    })
}

/// Describes a broken lemma, with the first event at that time that concerns its server.
fn broken_lemma(lemma: &BrokenLemma, records: &[Record]) -> Side {
    let server = lemma.what.server();
    let concerns_server = |record: &Record| server.is_none() || line(record).server == server;
    let cause = records.iter().find(|record| record.at == lemma.at && concerns_server(record));

    Side::new(violations::lemma(&lemma.what), server.map(Fact::Server), cause)
}
