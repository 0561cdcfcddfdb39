//! One line for each fact: a record that repeats its neighbour, or completes it, has no line of its own.
//!
//! For example, a leader commits an entry and applies it in the same event. The two records form a [`Pair`], and the
//! commit is its [`Teller`]: its line says "commits and applies". Most tellers keep their usual sentence.

use core::borrow::Borrow;

use raft_core::Note;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_scenario::text::Text;

use super::phrases::entries;
use super::{Line, line, vote_refusal};

/// Returns the line of a record in its run; `None` if the line of a neighbour tells the record, too.
pub fn line_at(records: &[impl Borrow<Record>], index: usize) -> Option<Line> {
    if !has_line(records, index) {
        return None;
    }

    let mut line = line(records[index].borrow());
    for pair in [Pair::ending_at(records, index), Pair::starting_at(records, index)].into_iter().flatten() {
        let Some(text) = joined_sentence(pair) else { continue };

        // A vote alone does not show whether it is the first one of its term. Its pair shows that the term is new.
        if let What::Decided(voter, Note::GrantsVote { .. }) = pair.second.what {
            let first_vote = text!("{voter} remembers no earlier vote in this term.", voter);
            line.why = Some(Text::sentences([first_vote, line.why.unwrap_or_default()]));
        }
        return Some(Line { text, ..line });
    }
    Some(line)
}

/// Returns true if a record has its own line. [`line_at`] returns this line.
pub fn has_line(records: &[impl Borrow<Record>], index: usize) -> bool {
    let is_told_by_previous = Pair::ending_at(records, index).and_then(teller) == Some(Teller::First);
    let is_told_by_next = Pair::starting_at(records, index).and_then(teller) == Some(Teller::Second);
    !is_told_by_previous && !is_told_by_next
}

/// Two successive records.
#[derive(Clone, Copy)]
struct Pair<'r> {
    first: &'r Record,
    second: &'r Record,
}

impl<'r> Pair<'r> {
    fn starting_at(records: &'r [impl Borrow<Record>], index: usize) -> Option<Pair<'r>> {
        Some(Pair { first: records.get(index)?.borrow(), second: records.get(index + 1)?.borrow() })
    }

    fn ending_at(records: &'r [impl Borrow<Record>], index: usize) -> Option<Pair<'r>> {
        Pair::starting_at(records, index.checked_sub(1)?)
    }
}

/// The record of a pair whose line tells both.
#[derive(PartialEq)]
enum Teller {
    First,
    Second,
}

/// Returns the record that tells both, if a pair is one fact. The other record must not depend on a rule that the
/// teller does not apply, because `own_rules.rs` looks only at the record with the line.
fn teller(Pair { first, second }: Pair<'_>) -> Option<Teller> {
    if first.event != second.event {
        return None;
    }
    let What::Decided(id, decision) = &first.what else { return None };

    match (decision, &second.what) {
        (Note::Commits { .. } | Note::LearnsCommit { .. }, What::Applied { server, .. }) if server == id => {
            Some(Teller::First)
        }
        // The first vote of a candidate is its own.
        (Note::Campaigns { .. }, What::Decided(server, Note::CountsVote { from, .. }))
        | (Note::AsksFirst { .. }, What::Decided(server, Note::CountsPreVote { from, .. }))
            if server == id && from == id =>
        {
            Some(Teller::First)
        }
        // The first record only leads up to the second.
        (
            Note::AdoptsTerm { .. },
            What::Decided(server, Note::GrantsVote { .. } | Note::RefusesVote { .. } | Note::Follows { .. }),
        )
        | (Note::AdoptsTerm { .. }, What::Paxos(server, raft_paxos::Note::Promises { .. }))
        | (Note::CountsPreVote { .. }, What::Decided(server, Note::Campaigns { .. }))
        | (Note::CountsVote { .. }, What::Decided(server, Note::Leads { .. }))
        | (Note::Follows { .. }, What::Decided(server, Note::Stores { .. }))
        | (Note::Matches { .. }, What::Decided(server, Note::Commits { .. } | Note::NotCommitted { .. }))
            if server == id =>
        {
            Some(Teller::Second)
        }
        _ => None,
    }
}

/// Returns the sentence about a pair, if neither record has the whole fact.
fn joined_sentence(pair: Pair<'_>) -> Option<Text> {
    teller(pair)?;
    let What::Decided(id, decision) = &pair.first.what else { return None };

    Some(match (decision, &pair.second.what) {
        (Note::AdoptsTerm { term, .. }, What::Decided(_, Note::GrantsVote { to, .. })) => {
            text!("{voter} votes for {candidate} in term {term}.", voter = id, candidate = to, term)
        }
        (Note::AdoptsTerm { term, .. }, What::Decided(_, Note::RefusesVote { to, reason })) => text!(
            "{voter} adopts term {term}, but rejects {candidate}'s vote request: {reason}.",
            voter = id,
            term,
            candidate = to,
            reason = vote_refusal(*id, reason).0
        ),
        (Note::Follows { leader, term }, What::Decided(_, Note::Stores { first, last })) => text!(
            "{server} follows {leader}, the leader of term {term}, and stores {entries}.",
            server = id,
            leader,
            term,
            entries = entries(*first, *last)
        ),
        (Note::Commits { index, copies, of }, What::Applied { first, last, .. }) => text!(
            "{leader} commits and applies {entries}: it counts {entry} on {copies} of {all} voters.",
            leader = id,
            entries = entries(*first, *last),
            // Earlier entries can be of earlier terms, and then their copies do not count (§5.4.2).
            entry = if first == last { "the entry".into() } else { entries(*index, *index) },
            copies,
            all = of
        ),
        (Note::LearnsCommit { index }, What::Applied { first, last, .. }) => text!(
            "{server} learns the commit index {index}, and applies {entries}.",
            server = id,
            index,
            entries = entries(*first, *last)
        ),
        _ => return None,
    })
}
