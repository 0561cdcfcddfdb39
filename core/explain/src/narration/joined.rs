//! One line for each fact: a record that repeats its neighbour, or completes it, has no line of its own.

use core::borrow::Borrow;

use raft_core::Note;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_scenario::text::Text;

use super::phrases::entries;
use super::{Line, line, vote_refusal};

/// Returns the line of a record in its run; `None` if the line of a neighbour tells the record, too.
pub fn line_at(records: &[impl Borrow<Record>], place: usize) -> Option<Line> {
    let mut line = has_line(records, place).then(|| line(records[place].borrow()))?;
    for pair in [place.checked_sub(1), Some(place)].into_iter().filter_map(|first| pair(records, first)) {
        if let Some(text) = joined(pair) {
            // A vote alone does not show whether it is the first one of its term.
            if let What::Decided(voter, Note::GrantsVote { .. }) = pair.1.what {
                let is_first = text!("{voter} remembers no earlier vote in this term.", voter);
                line.why = Some(Text::sentences([is_first, line.why.unwrap_or_default()]));
            }
            return Some(Line { text, ..line });
        }
    }
    Some(line)
}

/// Returns true if a record has its own line. [`line_at`] returns this line.
pub fn has_line(records: &[impl Borrow<Record>], place: usize) -> bool {
    pair(records, place.checked_sub(1)).and_then(teller) != Some(Teller::First)
        && pair(records, Some(place)).and_then(teller) != Some(Teller::Second)
}

fn pair(records: &[impl Borrow<Record>], first: Option<usize>) -> Option<(&Record, &Record)> {
    let first = first?;
    Some((records.get(first)?.borrow(), records.get(first + 1)?.borrow()))
}

/// The record of a pair whose line tells both.
#[derive(PartialEq)]
enum Teller {
    First,
    Second,
}

/// Returns the record that tells both, if two successive records are one fact. The other record may not decide by a rule
/// that this one does not apply: `own_rules.rs` looks only at the record with the line.
fn teller((first, second): (&Record, &Record)) -> Option<Teller> {
    let (What::Decided(id, decision), true) = (&first.what, first.event == second.event) else { return None };
    match (decision, &second.what) {
        (Note::Commits { .. } | Note::LearnsCommit { .. }, What::Applied { server, .. }) if server == id => {
            Some(Teller::First)
        }
        // The first vote of a candidate is its own.
        (Note::Campaigns { .. }, What::Decided(same, Note::CountsVote { from, .. }))
        | (Note::AsksFirst { .. }, What::Decided(same, Note::CountsPreVote { from, .. }))
            if same == id && from == id =>
        {
            Some(Teller::First)
        }
        (
            Note::AdoptsTerm { .. },
            What::Decided(same, Note::GrantsVote { .. } | Note::RefusesVote { .. } | Note::Follows { .. }),
        )
        | (Note::AdoptsTerm { .. }, What::Paxos(same, raft_paxos::Note::Promises { .. }))
        | (Note::CountsPreVote { .. }, What::Decided(same, Note::Campaigns { .. }))
        | (Note::CountsVote { .. }, What::Decided(same, Note::Leads { .. }))
        | (Note::Follows { .. }, What::Decided(same, Note::Stores { .. }))
        | (Note::Matches { .. }, What::Decided(same, Note::Commits { .. } | Note::NotCommitted { .. }))
            if same == id =>
        {
            Some(Teller::Second)
        }
        _ => None,
    }
}

/// Returns the sentence about a pair, if neither record has the whole fact.
fn joined(pair: (&Record, &Record)) -> Option<Text> {
    teller(pair)?;
    let (What::Decided(id, first), second) = (&pair.0.what, &pair.1.what) else { return None };
    Some(match (first, second) {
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
