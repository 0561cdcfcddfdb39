//! An answer to "Why?" as a reader sees it: the decisive reason first, and then the other facts, similar ones joined.

use alloc::vec;
use alloc::vec::Vec;

use raft_core::{Index, Note, ServerId, Time};
use raft_sim_engine::world::event_log::Trip;
use raft_sim_scenario::MessageKind;
use raft_sim_scenario::text::Text;

use super::duration;
use super::why::{fact, premise};
use crate::why::{Answer, Counted, Fact, Question, Reason, Since};

/// One line of an answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct AnswerLine {
    /// The sentence.
    pub text: Text,
    /// The section of the paper.
    pub section: Option<&'static str>,
    /// The event that caused it; the latest one if it joins several facts.
    pub since: Option<Since>,
}

/// Returns the lines of an answer. The first one answers the question by itself.
pub fn lines(answer: &Answer) -> Vec<AnswerLine> {
    let mut groups: Vec<Vec<&Reason>> = Vec::new();
    for reason in &answer.reasons {
        match groups.iter_mut().find(|group| belongs_to(group, reason, &answer.reasons)) {
            Some(group) => group.push(reason),
            None => groups.push(vec![reason]),
        }
    }
    let mut lines: Vec<AnswerLine> = groups.iter().map(|group| line(group)).collect();
    let ranks = groups.iter().enumerate().filter_map(|(place, group)| Some((rank(answer, &group[0].fact)?, place)));
    let first = match ranks.min() {
        Some((_, place)) => Some(lines.remove(place)),
        None => premise(answer.question, answer.so).or_else(|| missing_majority(answer)).map(|text| AnswerLine {
            text,
            section: None,
            since: None,
        }),
    };
    first.into_iter().chain(lines).collect()
}

// ---- The first line ----------------------------------------------------------------------------------

/// Returns the rank of a fact that answers the question by itself. The lowest wins.
fn rank(answer: &Answer, fact: &Fact) -> Option<u8> {
    let has_count = || answer.reasons.iter().any(|reason| short_count(reason).is_some());
    match (answer.question, fact) {
        (Question::NotLeader(_), Fact::Decided { note: Note::Leads { .. }, .. }) if !answer.so => Some(0),
        (Question::Waits(..), Fact::Ended { .. }) => Some(0),
        _ if !answer.so => None,
        (Question::NotLeader(id) | Question::NotKnown(id, _), Fact::Down(server) | Fact::Paused(server)) => {
            (*server == id).then_some(0)
        }
        (Question::NotLeader(_), Fact::NoVoter { .. }) => Some(0),
        (Question::NoLeader | Question::NotLeader(_), _) => None,
        (_, Fact::ClientIsPaused(_) | Fact::Behind { .. } | Fact::NoEntry { .. }) => Some(0),
        (_, Fact::OtherEntry { .. } | Fact::NobodyLeads | Fact::SendsNothing { .. }) => Some(1),
        (_, Fact::OldTerm { .. } | Fact::ReadUnconfirmed(_)) => Some(2),
        // The following facts concern single followers if a majority is missing.
        _ if has_count() => None,
        (Question::Waits(..), Fact::Down(_) | Fact::Paused(_)) | (Question::NotKnown(..), Fact::Cut { .. }) => Some(3),
        (Question::NotKnown(..), Fact::LogEnds { .. }) => Some(4),
        (_, Fact::UnderWay { .. } | Fact::Held(_) | Fact::Lost { .. } | Fact::NextWord { .. }) => Some(5),
        _ => None,
    }
}

/// Returns the property of a count that is less than a majority.
fn short_count(reason: &Reason) -> Option<Counted> {
    match &reason.fact {
        Fact::Count { what, have, need, .. } if have.len() < *need => Some(*what),
        _ => None,
    }
}

/// Names the first majority that is missing. The facts have the numbers.
fn missing_majority(answer: &Answer) -> Option<Text> {
    let is_cut_off = |id: &ServerId| answer.reasons.iter().any(|it| short_count(it) == Some(Counted::InReach(*id)));
    let are_all_cut_off = answer.reasons.iter().any(|reason| match &reason.fact {
        Fact::Count { what: Counted::Up, have, .. } => have.iter().all(is_cut_off),
        _ => false,
    });
    answer.reasons.iter().filter_map(short_count).find_map(|what| {
        Some(match (answer.question, what) {
            (_, Counted::Up) => text!("Too few voters are running."),
            (_, Counted::InReach(_)) if are_all_cut_off => text!("No server is connected to a majority."),
            (_, Counted::InReach(_)) => return None,
            (Question::NotLeader(server), Counted::Votes) => text!("{server} has too few votes.", server),
            (Question::NotLeader(server), Counted::WouldVote) => text!("{server} has too few pre-votes.", server),
            (_, Counted::Votes | Counted::WouldVote) => text!("No candidate has enough votes yet."),
            (_, Counted::LogsBehind(server)) => text!("Too few voters would accept {server}'s log.", server),
            (_, Counted::Copies(index)) => text!("Too few voters are known to store entry {index}.", index),
        })
    })
}

// ---- Joined facts ------------------------------------------------------------------------------------

/// Returns true if one sentence can state a reason together with a group of others.
fn belongs_to(group: &[&Reason], reason: &Reason, all: &[Reason]) -> bool {
    let has_same_cause = group[0].since == reason.since;
    let shares_an_end = |trip: &Trip| {
        trips(group).all(|other| other.kind == trip.kind)
            && (trips(group).all(|other| other.from == trip.from) || trips(group).all(|other| other.to == trip.to))
    };
    let is_cut = |from, to| all.iter().any(|other| other.fact == Fact::Cut { from, to });
    match (&group[0].fact, &reason.fact) {
        (Fact::UnderWay { .. }, Fact::UnderWay { trip, .. }) | (Fact::Held(_), Fact::Held(trip)) => shares_an_end(trip),
        (Fact::Lost { loss: first, .. }, Fact::Lost { trip, loss }) => first == loss && shares_an_end(trip),
        (Fact::Down(_), Fact::Down(_)) | (Fact::Paused(_), Fact::Paused(_)) => has_same_cause,
        (Fact::DiskPending { .. }, Fact::DiskPending { .. }) => true,
        (&Fact::Cut { from: hub, to: first }, &Fact::Cut { from, to }) => {
            has_same_cause && (from == hub || to == hub) && is_cut(first, hub) && is_cut(to, from)
        }
        (Fact::Matches { leader: first, matched: known, .. }, Fact::Matches { leader, matched, .. }) => {
            first == leader && (*known == Index(0)) == (*matched == Index(0))
        }
        // With an edited rule, a voter can have another reason.
        (Fact::WouldRefuse { ours: first, .. }, Fact::WouldRefuse { ours, theirs, .. }) => {
            first > theirs && ours > theirs
        }
        _ => false,
    }
}

fn line(group: &[&Reason]) -> AnswerLine {
    let (first, section) = fact(&group[0].fact);
    let since = group.iter().filter_map(|reason| reason.since).max_by_key(|since| since.event);
    AnswerLine { text: if group.len() == 1 { first } else { joined(group).unwrap_or(first) }, section, since }
}

/// Returns the sentence for several facts of one kind.
fn joined(group: &[&Reason]) -> Option<Text> {
    let facts = || group.iter().map(|reason| &reason.fact);
    let hub = if let Fact::Cut { from, .. } = group[0].fact { Some(from) } else { None };
    let servers = list(facts().filter_map(|fact| match *fact {
        Fact::Down(server) | Fact::Paused(server) | Fact::DiskPending { server, .. } => Some(server),
        Fact::Matches { follower, .. } => Some(follower),
        Fact::WouldRefuse { voter, .. } => Some(voter),
        Fact::Cut { from, to } => Some(if Some(from) == hub { to } else { from }),
        _ => None,
    }));
    let waits = facts().filter_map(|fact| match fact {
        Fact::UnderWay { left, .. } | Fact::DiskPending { left, .. } => Some(*left),
        _ => None,
    });
    let time = Text::verbatim(duration(waits.max().unwrap_or(Time::ZERO)));
    Some(match group[0].fact {
        Fact::UnderWay { .. } => text!("{messages} arrive within {time}.", messages = messages(group)?, time),
        Fact::Held(_) => text!("{messages} are held.", messages = messages(group)?),
        Fact::Lost { .. } => text!("{messages} are lost.", messages = messages(group)?),
        Fact::Down(_) => text!("{servers} are down.", servers),
        Fact::Paused(_) => text!("{servers} are paused.", servers),
        Fact::DiskPending { .. } => text!("The disk writes of {servers} take up to {time} more.", servers, time),
        Fact::Cut { from: server, .. } => text!("{server} is cut off from {servers}.", server, servers),
        Fact::WouldRefuse { candidate, .. } => {
            text!(
                "{servers} would reject {candidate}'s vote request: their logs are more up-to-date.",
                servers,
                candidate
            )
        }
        Fact::Matches { leader, matched: Index(0), .. } => {
            text!("{leader} knows of no matching entry in the logs of {servers}.", leader, servers)
        }
        Fact::Matches { leader, .. } => {
            let known =
                || facts().filter_map(|it| if let Fact::Matches { matched, .. } = it { Some(*matched) } else { None });
            match (known().min()?, known().max()?) {
                (low, high) if low == high => {
                    text!("{leader} knows that the logs of {servers} match up to entry {low}.", leader, servers, low)
                }
                (low, high) => text!(
                    "{leader} knows that the logs of {servers} match up to an index between {low} and {high}.",
                    leader,
                    servers,
                    low,
                    high
                ),
            }
        }
        _ => return None,
    })
}

fn trips<'a>(group: &'a [&'a Reason]) -> impl Iterator<Item = &'a Trip> {
    group.iter().filter_map(|reason| match &reason.fact {
        Fact::UnderWay { trip, .. } | Fact::Held(trip) | Fact::Lost { trip, .. } => Some(trip),
        _ => None,
    })
}

/// Returns several messages of one kind in words: `3 vote requests from S1 to S2, S3 and S4`.
fn messages(group: &[&Reason]) -> Option<Text> {
    let kind = match trips(group).next()?.kind {
        MessageKind::PreVote => text!("pre-vote requests"),
        MessageKind::PreVoteReply => text!("pre-vote replies"),
        MessageKind::Vote => text!("vote requests"),
        MessageKind::VoteReply => text!("vote replies"),
        MessageKind::Append => text!("AppendEntries requests"),
        MessageKind::AppendReply => text!("AppendEntries replies"),
        MessageKind::Heartbeat => text!("heartbeats"),
        MessageKind::HeartbeatReply => text!("heartbeat replies"),
        MessageKind::Stream => text!("stream batches"),
        MessageKind::StreamAck => text!("stream acknowledgements"),
        _ => text!("messages"),
    };
    let senders = list(trips(group).map(|trip| trip.from));
    let receivers = list(trips(group).map(|trip| trip.to));
    Some(text!("{count} {kind} from {senders} to {receivers}", count = group.len(), kind, senders, receivers))
}

/// Lists names, each of them once.
fn list<T: PartialEq + Into<Text>>(names: impl Iterator<Item = T>) -> Text {
    let mut distinct = Vec::new();
    for name in names {
        if !distinct.contains(&name) {
            distinct.push(name);
        }
    }
    Text::list(distinct)
}
