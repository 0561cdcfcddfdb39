//! An answer to "Why?" as a reader sees it: the decisive reason first, and then the other facts, similar ones joined.
//!
//! Reasons that fit into one sentence form a *group*, and each group gives one line. The line with the best `Rank`
//! moves to the top. If no fact answers the question by itself, a summary comes first instead.

use alloc::vec;
use alloc::vec::Vec;

use raft_core::{Index, Note, ServerId, Time};
use raft_sim_engine::world::event_log::Trip;
use raft_sim_scenario::MessageKind;
use raft_sim_scenario::text::Text;

use super::duration;
use super::why::{fact_in, premise};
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
    let groups = group_reasons(&answer.reasons);
    let mut lines: Vec<AnswerLine> = groups.iter().map(|group| line(answer, group)).collect();

    let ranks = groups.iter().enumerate().filter_map(|(index, group)| Some((rank(answer, &group[0].fact)?, index)));
    if let Some((_, best)) = ranks.min() {
        let decisive = lines.remove(best);
        lines.insert(0, decisive);
    } else if let Some(summary) = premise(answer.question, answer.so).or_else(|| missing_majority(answer)) {
        lines.insert(0, AnswerLine { text: summary, section: None, since: None });
    }
    lines
}

// ---- The first line ----------------------------------------------------------------------------------

/// The kinds of fact that answer a question by themselves, best first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    /// The state of the very server, request or entry that the question names.
    Subject,
    NoReplication,
    SafetyRule,
    Unreachable,
    ShortLog,
    Message,
}

fn rank(answer: &Answer, fact: &Fact) -> Option<Rank> {
    // A question can assume something false, as in "Why is S1 not the leader?" while S1 leads.
    let is_premise_true = answer.so;
    let lacks_majority = || answer.reasons.iter().any(|reason| count_below_majority(reason).is_some());

    match (answer.question, fact) {
        (Question::NotLeader(_), Fact::Decided { note: Note::Leads { .. }, .. }) if !is_premise_true => {
            Some(Rank::Subject)
        }
        (Question::Waits(..), Fact::Ended { .. }) => Some(Rank::Subject),
        (question, fact) if fact.leaves_open(question) => Some(Rank::Subject),
        _ if !is_premise_true => None,

        (Question::NotLeader(id) | Question::NotKnown(id, _), Fact::Down(server) | Fact::Paused(server)) => {
            (*server == id).then_some(Rank::Subject)
        }
        (Question::NotLeader(_), Fact::NoVoter { .. }) => Some(Rank::Subject),
        (Question::NoLeader | Question::NotLeader(_), _) => None,

        (_, Fact::ClientIsPaused(_) | Fact::Behind { .. } | Fact::NoEntry { .. }) => Some(Rank::Subject),
        (_, Fact::OtherEntry { .. } | Fact::NobodyLeads | Fact::SendsNothing { .. }) => Some(Rank::NoReplication),
        (_, Fact::OldTerm { .. } | Fact::ReadUnconfirmed(_)) => Some(Rank::SafetyRule),

        // If a majority is missing, a fact about one follower is not the answer, and `lines` opens with the summary.
        _ if lacks_majority() => None,
        (Question::Waits(..), Fact::Down(_) | Fact::Paused(_)) | (Question::NotKnown(..), Fact::Cut { .. }) => {
            Some(Rank::Unreachable)
        }
        (Question::NotKnown(..), Fact::LogEnds { .. }) => Some(Rank::ShortLog),
        (_, Fact::UnderWay { .. } | Fact::Held(_) | Fact::Lost { .. } | Fact::NextWord { .. }) => Some(Rank::Message),
        _ => None,
    }
}

fn count_below_majority(reason: &Reason) -> Option<Counted> {
    match &reason.fact {
        Fact::Count { what, have, need, .. } if have.len() < *need => Some(*what),
        _ => None,
    }
}

/// Names the first majority that is missing. The facts have the numbers.
fn missing_majority(answer: &Answer) -> Option<Text> {
    let short_counts = || answer.reasons.iter().filter_map(count_below_majority);
    let is_cut_off = |id: &ServerId| short_counts().any(|counted| counted == Counted::InReach(*id));
    let are_all_cut_off = answer.reasons.iter().any(|reason| match &reason.fact {
        Fact::Count { what: Counted::Up, have: running, .. } => running.iter().all(is_cut_off),
        _ => false,
    });

    short_counts().find_map(|counted| {
        Some(match (answer.question, counted) {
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

fn group_reasons(reasons: &[Reason]) -> Vec<Vec<&Reason>> {
    let mut groups: Vec<Vec<&Reason>> = Vec::new();
    for reason in reasons {
        match groups.iter_mut().find(|group| belongs_to(group, reason, reasons)) {
            Some(group) => group.push(reason),
            None => groups.push(vec![reason]),
        }
    }
    groups
}

/// Returns true if one sentence can state a reason together with a group of others.
fn belongs_to(group: &[&Reason], reason: &Reason, all: &[Reason]) -> bool {
    let has_same_cause = group[0].since == reason.since;
    let is_cut = |from, to| all.iter().any(|other| other.fact == Fact::Cut { from, to });

    match (&group[0].fact, &reason.fact) {
        (Fact::UnderWay { .. }, Fact::UnderWay { trip, .. }) | (Fact::Held(_), Fact::Held(trip)) => {
            is_similar_message(group, trip)
        }
        (Fact::Lost { loss: group_loss, .. }, Fact::Lost { trip, loss }) => {
            group_loss == loss && is_similar_message(group, trip)
        }
        (Fact::Down(_), Fact::Down(_)) | (Fact::Paused(_), Fact::Paused(_)) => has_same_cause,
        (Fact::DiskPending { .. }, Fact::DiskPending { .. }) => true,
        // The sentence says that one server is cut off from the others, so each link must be cut in both directions.
        (&Fact::Cut { from: isolated, to: first_peer }, &Fact::Cut { from, to }) => {
            let is_same_server = from == isolated || to == isolated;
            has_same_cause && is_same_server && is_cut(first_peer, isolated) && is_cut(to, from)
        }
        // Followers without any known match have a sentence of their own.
        (Fact::Matches { leader: group_leader, matched: group_matched, .. }, Fact::Matches { leader, matched, .. }) => {
            group_leader == leader && (*group_matched == Index(0)) == (*matched == Index(0))
        }
        // With an edited rule, a voter can have another reason than a more up-to-date log.
        (Fact::WouldRefuse { ours: first_log, .. }, Fact::WouldRefuse { ours: log, theirs: candidate_log, .. }) => {
            first_log > candidate_log && log > candidate_log
        }
        _ => false,
    }
}

/// Returns true if a message has the kind of a group's messages, and shares its sender or its receiver with them all.
fn is_similar_message(group: &[&Reason], trip: &Trip) -> bool {
    let has_same_kind = trips(group).all(|other| other.kind == trip.kind);
    let has_same_sender = trips(group).all(|other| other.from == trip.from);
    let has_same_receiver = trips(group).all(|other| other.to == trip.to);
    has_same_kind && (has_same_sender || has_same_receiver)
}

fn line(answer: &Answer, group: &[&Reason]) -> AnswerLine {
    let (first_alone, section) = fact_in(answer, &group[0].fact);
    let text = if group.len() == 1 { first_alone } else { joined(group).unwrap_or(first_alone) };
    let since = group.iter().filter_map(|reason| reason.since).max_by_key(|since| since.event);
    AnswerLine { text, section, since }
}

/// Returns the sentence for several facts of one kind.
fn joined(group: &[&Reason]) -> Option<Text> {
    let servers = listed_servers(group);
    let time = Text::verbatim(duration(longest_wait(group)));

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
        Fact::Matches { leader, .. } => known_matches(group, leader, servers)?,
        _ => return None,
    })
}

/// Lists the servers in which the facts of a group differ.
fn listed_servers(group: &[&Reason]) -> Text {
    let isolated = if let Fact::Cut { from, .. } = group[0].fact { Some(from) } else { None };
    list(group.iter().filter_map(|reason| match reason.fact {
        Fact::Down(server) | Fact::Paused(server) | Fact::DiskPending { server, .. } => Some(server),
        Fact::Matches { follower, .. } => Some(follower),
        Fact::WouldRefuse { voter, .. } => Some(voter),
        Fact::Cut { from, to } => Some(if Some(from) == isolated { to } else { from }),
        _ => None,
    }))
}

fn longest_wait(group: &[&Reason]) -> Time {
    let waits = group.iter().filter_map(|reason| match reason.fact {
        Fact::UnderWay { left, .. } | Fact::DiskPending { left, .. } => Some(left),
        _ => None,
    });
    waits.max().unwrap_or(Time::ZERO)
}

fn known_matches(group: &[&Reason], leader: ServerId, servers: Text) -> Option<Text> {
    let indexes = group.iter().filter_map(|reason| match reason.fact {
        Fact::Matches { matched, .. } => Some(matched),
        _ => None,
    });
    let low = indexes.clone().min()?;
    let high = indexes.max()?;

    Some(if low == high {
        text!("{leader} knows that the logs of {servers} match up to entry {low}.", leader, servers, low)
    } else {
        text!(
            "{leader} knows that the logs of {servers} match up to an index between {low} and {high}.",
            leader,
            servers,
            low,
            high
        )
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
