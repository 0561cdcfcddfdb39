//! The texts of the highlights.

use raft_core::{Position, ServerId, Term, Time};
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Protocol, text};

use super::{Ballot, Belief, Half, Known, Quorum, Safety, Side, Standing};
use crate::state::selection::highlight::Highlight;
use crate::text::common::{length, letter, list, role, said};

/// The button that opens the highlights.
pub const HIGHLIGHT: &str = "Highlight …";
/// The name of the panel.
pub const HIGHLIGHTS: &str = "Highlights";
/// The button that closes the highlight.
pub const CLOSE: &str = "Close highlight";
/// The instruction before a server is selected.
pub const CHOOSE: &str =
    "Choose servers in the picture to see whether they are a majority, and which votes and entries they have.";
/// The meaning of the grey parts.
pub const GREY: &str =
    "The server cannot know the grey parts now. Choose another server in the picture to see its view.";
/// The message if there is no entry yet.
pub const NO_ENTRY: &str = "No log has an entry yet.";
/// The message for a program without a log in its reports.
pub const NO_LOG: &str = "The program has reported no log.";

/// Returns the name of a highlight.
pub fn name(highlight: &Highlight) -> &'static str {
    match highlight {
        Highlight::Quorum(_) => "Quorum",
        Highlight::Knowledge(_) => "Knowledge",
        Highlight::Commit => "Commit",
    }
}

/// Returns the decisions that the selected servers can make, one sentence per line.
pub fn quorum(quorum: &Quorum) -> Vec<Text> {
    if quorum.chosen.is_empty() {
        return vec![CHOOSE.into()];
    }

    let mut lines = vec![majority(quorum)];
    if let Some(ballot) = &quorum.ballot {
        lines.push(overlap_with_voters(quorum, ballot));
    }
    if let Some((at, holders)) = &quorum.entry {
        lines.push(overlap_with_holders(quorum, *at, holders));
    }
    lines
}

fn overlap_with_voters(quorum: &Quorum, ballot: &Ballot) -> Text {
    let Ballot { term, candidate: whom, .. } = ballot;
    let overlap = quorum.common(&ballot.voters);
    if overlap.is_empty() {
        return text!(
            "▲ None of them voted for {whom} in term {term}. {who} did.",
            whom,
            term,
            who = list(&ballot.voters)
        );
    }

    let voters = list(&overlap);
    if quorum.decides && quorum.is_guaranteed {
        text!(
            "▲ {voters} voted for {whom} in term {term}: they cannot elect another leader of that term (§5.2).",
            voters,
            whom,
            term
        )
    } else {
        text!("▲ {voters} voted for {whom} in term {term}.", voters, whom, term)
    }
}

fn overlap_with_holders(quorum: &Quorum, at: Position, holders: &[ServerId]) -> Text {
    let overlap = quorum.common(holders);
    let those = list(&overlap);
    let rest = match (overlap.is_empty(), quorum.decides) {
        (true, true) => "none of them stores it: they could elect a leader without it".into(),
        (true, false) => "none of them stores it".into(),
        (false, true) if !quorum.is_guaranteed => text!("{those} of them", those),
        (false, true) if quorum.protocol == Protocol::MultiPaxos => {
            text!("{those} of them: their votes carry it to the next leader", those)
        }
        (false, true) => {
            text!("{those} of them: a leader that they elect has a log at least as up to date (§5.4.1)", those)
        }
        (false, false) => text!("{those} of them", those),
    };

    let Position { index, term } = at;
    text!("■ Entry {index} of term {term} is on {who}; {rest}.", index, term, who = list(holders), rest)
}

fn majority(quorum: &Quorum) -> Text {
    let counts = quorum.halves.iter().map(half).reduce(|old, new| text!("{old}; {new}", old, new)).unwrap_or_default();
    let who = list(&quorum.chosen);
    match (quorum.decides, quorum.halves.len()) {
        (true, 1) => text!("✓ {who}: a majority ({counts}).", who, counts),
        (false, 1) => text!("✕ {who}: no majority ({counts}).", who, counts),
        (true, _) => text!("✓ {who}: a majority of both configurations ({counts}; §6).", who, counts),
        (false, _) => text!("✕ {who}: not a majority of both configurations ({counts}; §6).", who, counts),
    }
}

fn half(half: &Half) -> Text {
    let Half { have, need, of, .. } = half;
    match half.side {
        Side::Only => text!("{have} of {all}, {need} needed", have, all = of, need),
        Side::Old => text!("C_old: {have} of {all}, {need} needed", have, all = of, need),
        Side::New => text!("C_new: {have} of {all}, {need} needed", have, all = of, need),
    }
}

/// Returns the durability of an entry.
pub fn safety(safety: &Safety) -> Text {
    let counts = safety.halves.iter().map(|Half { side, have, of, .. }| match side {
        Side::Only => text!("{have} of {all}", have, all = of),
        Side::Old => text!("{have} of {all} of C_old", have, all = of),
        Side::New => text!("{have} of {all} of C_new", have, all = of),
    });
    let copies = counts.reduce(|old, new| text!("{old} and {new}", old, new)).unwrap_or_default();

    let standing = match safety.standing {
        Standing::Few => "✕ not committed yet: no majority stores it",
        Standing::OldTerm => {
            "✕ not committed yet: a majority stores it, but it is of an earlier term, and no entry of the current term follows it there (§5.4.2)"
        }
        Standing::Safe if !safety.is_guaranteed => "enough copies for the paper's rule",
        Standing::Committed if !safety.is_guaranteed => "committed",
        Standing::Safe if !safety.is_knowledge_known => "✓ safe",
        Standing::Safe => "✓ safe, but no server knows it yet",
        Standing::Committed => "✓ safe",
    };

    let Position { index, term } = safety.at;
    let entry = said(&safety.caption);
    let line = text!("{index} {entry} (term {term}): on {copies} · {standing}", index, entry, term, copies, standing);
    if safety.known_to.is_empty() {
        return line;
    }
    if !safety.is_knowledge_known {
        return text!("{line} · applied by {who}", line, who = list(&safety.known_to));
    }
    text!("{line} · commit known to {who}", line, who = list(&safety.known_to))
}

/// Returns the durability in short form, for the head of a column: `3/5✓`.
pub fn safety_short(safety: &Safety) -> String {
    let counts: Vec<String> = safety.halves.iter().map(|half| format!("{}/{}", half.have, half.of)).collect();
    let is_safe = safety.is_guaranteed && matches!(safety.standing, Standing::Safe | Standing::Committed);
    format!("{}{}", counts.join("+"), if is_safe { "✓" } else { "" })
}

/// Returns the knowledge of a server: its name, then one line for each other server.
pub fn knowledge(known: &Known<'_>, now: Time, is_leader: bool) -> Vec<Text> {
    let server = known.knowledge.server;
    let title = Text::sentences([text!("The view of {server}.", server), GREY.into()]);
    let line = |belief| if known.reads_messages { believed(belief, now, is_leader) } else { news(belief, now) };
    core::iter::once(title).chain(known.beliefs.iter().map(line)).collect()
}

/// Returns how recent a program's knowledge of a server can be.
fn news(belief: &Belief, now: Time) -> Text {
    let server = belief.heard.server;
    match belief.heard.until {
        Some(until) => {
            text!("{server}: messages may have reported its state of {time} ago.", server, time = since(until, now))
        }
        None => text!("{server}: no message from it.", server),
    }
}

fn believed(belief: &Belief, now: Time, is_leader: bool) -> Text {
    let server = belief.heard.server;
    let Some(message) = belief.heard.said else {
        return match belief.heard.until {
            Some(until) => text!(
                "{server}: no message from it. Other servers may have reported its state of {time} ago.",
                server,
                time = since(until, now)
            ),
            None => text!("{server}: no message from it.", server),
        };
    };

    let role = role(message.role, Condition::Up);
    let term = message.term;
    let time = since(message.sent, now);
    let state = match (message.log.index.0, message.log.term) {
        (0, _) => text!("{server}: {role} of term {term}, {time} ago.", server, role, term, time),
        // An acknowledgement has an index without a term.
        (index, Term(0)) => text!(
            "{server}: {role} of term {term}, log matches up to entry {index}, {time} ago.",
            server,
            role,
            term,
            index,
            time
        ),
        (index, entry_term) => text!(
            "{server}: {role} of term {term}, log has entry {index} of term {term2}, {time} ago.",
            server,
            role,
            term,
            index,
            term2 = entry_term,
            time
        ),
    };

    match (is_leader, belief.next) {
        (true, Some(next)) => Text::sentences([
            state,
            text!("Leader state: matchIndex {matched}, nextIndex {next}.", matched = belief.matched, next),
        ]),
        _ => state,
    }
}

/// Returns the label of a server in the picture: the letter of its last known role, its term, and a question mark.
pub fn believed_short(belief: &Belief) -> String {
    match belief.heard.said {
        Some(said) => format!("{} T{}?", letter(said.role, Condition::Up), said.term),
        None => "?".into(),
    }
}

fn since(at: Time, now: Time) -> String {
    length(now.since(at))
}
