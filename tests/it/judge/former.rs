//! False sentences that the story and "Why?" once had. The judge must find each of them, or its silence means nothing.

use raft_core::{Confirmed, Message, Note, RuleSet, Term, VoteRefusal};
use raft_sim::checks::safety::Conflict;
use raft_sim::explain::narration::{Line, line};
use raft_sim::explain::why::{Answer, Fact, Reason};
use raft_sim::raft_paxos::Note::Promises;
use raft_sim::scenario::Protocol;
use raft_sim::text;
use raft_sim::world::World;
use raft_sim::world::event_log::{Record, What};

use super::moment::Moment;
use super::sentence::Sentence;

/// The number of mistakes that [`line_of`] and [`answers_of`] make.
pub const MISTAKES: usize = 13;

/// Returns the name of a mistake, and the line that a record had with it.
pub fn line_of(record: &Record, m: &Moment) -> Option<(&'static str, Line)> {
    let told = |what| line(&Record { what, ..*record });
    let saying = |text| Line { text, why: None, ..line(record) };
    Some(match record.what.clone() {
        What::Decided(voter, Note::WouldNotVote { to: candidate, reason: VoteRefusal::HearsLeader { leader } }) => {
            let reason = text!("{voter} recently heard from {leader}, the leader", voter, leader);
            let text = text!("{voter} rejects {candidate}'s pre-vote request: {reason}.", voter, candidate, reason);
            ("a leader hears from itself", saying(text))
        }
        What::Decided(leader, Note::Backtracks { follower, next: index }) => {
            let text = text!(
                "{leader} sends {follower} earlier entries, from entry {index}, to find where the two logs match.",
                leader,
                follower,
                index
            );
            ("entries instead of a snapshot", saying(text))
        }
        What::Paxos(id, Promises { to, term, first, with_snapshot, .. }) => {
            let last = m.after.server(id)?.log().last_index();
            ("all entries in one vote", told(What::Paxos(id, Promises { to, term, first, last, with_snapshot })))
        }
        What::Decided(_, Note::Commits { .. }) => {
            let why = Some("Copies count only for an entry of the leader's own term.".into());
            let is_raft = m.after.protocol() == Protocol::Raft;
            (if is_raft { "a rule that is off" } else { "Raft's rule in Multi-Paxos" }, Line { why, ..line(record) })
        }
        What::Decided(id, Note::Stores { first, last }) => {
            let first = first.max(m.carried()?.0.index.next());
            ("entries after a gap", told(What::Decided(id, Note::Stores { first, last })))
        }
        What::Decided(id, Note::AnswersRead { index, by: Confirmed::Round(0) }) => {
            ("a lease that does not exist", told(What::Decided(id, Note::AnswersRead { index, by: Confirmed::Lease })))
        }
        What::Decided(id, Note::Follows { leader, .. }) => {
            let term = m.after.server(id)?.term();
            ("the follower's term for its leader", told(What::Decided(id, Note::Follows { leader, term })))
        }
        What::Violates(violation) => {
            let Conflict::DoneTwice { client, serial, server, first, second } = violation.clash else { return None };
            let text = text!(
                "{server} applies {client}'s request #{serial} twice, at index {first} and at index {second}.",
                server,
                client,
                serial,
                first,
                second
            );
            ("one server applies a request twice", saying(text))
        }
        _ => return None,
    })
}

/// Returns the names of mistakes, each with the answer that had it.
pub fn answers_of(answer: &Answer, world: &World) -> Vec<(&'static str, Answer)> {
    let knows = world.servers().iter().max_by_key(|server| server.commit()).unwrap();
    let mistake = |fact: &Fact| match *fact {
        Fact::OtherEntry { has, .. } if knows.commit() >= has.index => Some((
            "another entry at the index",
            Some(Fact::KnowsCommitted { server: knows.id, commit: knows.commit() }),
        )),
        Fact::Decided { server: voter, note: Note::WouldNotVote { to: candidate, reason } } => {
            Some(("a pre-vote as a vote", Some(Fact::Refused { voter, candidate, reason })))
        }
        Fact::Decided { server: voter, note: Note::IgnoresCandidate { from: candidate, .. } } => {
            Some(("a leader has heard from a leader", Some(Fact::Ignored { voter, candidate })))
        }
        Fact::Cut { .. } => Some(("a cut link is left out", None)),
        _ => None,
    };
    let with_mistake = |(place, reason): (usize, &Reason)| {
        let ((name, fact), mut answer) = (mistake(&reason.fact)?, answer.clone());
        match fact {
            Some(fact) => answer.reasons[place].fact = fact,
            None => _ = answer.reasons.remove(place),
        }
        Some((name, answer))
    };
    answer.reasons.iter().enumerate().filter_map(with_mistake).collect()
}

/// Returns true if a sentence that the story no longer has holds.
pub fn holds(s: &Sentence, m: &Moment) -> Option<bool> {
    let me = s.subject()?;
    Some(match s.kind() {
        "{leader} sends {follower} earlier entries, from entry {index}, to find where the two logs match." => {
            let first = s.index("index")?;
            let has_them =
                |it: &Message| matches!(it, Message::AppendEntries { previous, .. } if previous.index.next() == first);
            m.sends(me, s.server("follower")?, has_them)
        }
        "Copies count only for an entry of the leader's own term." => {
            let term = m.after.server(me)?.term();
            m.after.protocol() == Protocol::Raft && !m.rules().counts_for_commit(Term(term.0.checked_sub(1)?), term)
        }
        kind => panic!("the judge does not know the sentence \"{kind}\""),
    })
}
