//! The meaning of the lines that sum up an answer of "Why?": its first line, and those that join several facts.
//!
//! `answers.rs` has judged each fact alone, so a line is true if the world or these facts bear it out.

use raft_core::{Index, ServerId, Time};
use raft_sim::explain::why::{Answer, Counted, Fact};
use raft_sim::scenario::MessageKind;
use raft_sim::text::Text;
use raft_sim::world::World;
use raft_sim::world::event_log::Trip;
use raft_sim::world::network::Place;
use raft_sim::world::node_host::{Condition, Server};

use super::sentence::Sentence;

/// Returns true if a line holds.
pub fn holds(s: &Sentence, answer: &Answer, world: &World) -> Option<bool> {
    let facts = || answer.reasons.iter().map(|reason| &reason.fact);
    let is_short = |counted: Counted| {
        facts()
            .any(|fact| matches!(fact, Fact::Count { what, have, need, .. } if *what == counted && have.len() < *need))
    };
    let each = |fits: &dyn Fn(ServerId) -> bool| Some(s.servers("servers")?.into_iter().all(fits));
    let matched = |id: ServerId| {
        facts().find_map(|fact| match fact {
            Fact::Matches { leader, follower, matched, .. } if Some(*leader) == s.subject() && *follower == id => {
                Some(*matched)
            }
            _ => None,
        })
    };
    Some(match s.kind() {
        // The first line.
        "Too few voters are running." => is_short(Counted::Up),
        "No server is connected to a majority." => facts().any(|fact| match fact {
            Fact::Count { what: Counted::Up, have, .. } => have.iter().all(|id| is_short(Counted::InReach(*id))),
            _ => false,
        }),
        "{server} has too few votes." => is_short(Counted::Votes) && !world.server(s.subject()?)?.leads(),
        "{server} has too few pre-votes." => is_short(Counted::WouldVote) && !world.server(s.subject()?)?.leads(),
        "No candidate has enough votes yet." => !world.servers().iter().any(Server::leads),
        "Too few voters would accept {server}'s log." => is_short(Counted::LogsBehind(s.subject()?)),
        "Too few voters are known to store entry {index}." => is_short(Counted::Copies(s.index("index")?)),

        // Servers and links.
        "{servers} are down." => each(&|id| world.server(id).is_some_and(|it| !it.is_up()))?,
        "{servers} are paused." => each(&|id| world.server(id).is_some_and(|it| it.condition() == Condition::Paused))?,
        "{server} is cut off from {servers}." => {
            let server = s.subject()?;
            each(&|other| world.is_cut(server, other) && world.is_cut(other, server))?
        }
        "The disk writes of {servers} take up to {time} more." => {
            let left = |id| Some(world.server(id)?.process()?.disk.unsynced.front()?.due.since(world.now()));
            let all: Option<Vec<Time>> = s.servers("servers")?.into_iter().map(left).collect();
            s.lasts(all?.into_iter().max()?)?
        }

        // Logs.
        "{servers} would reject {candidate}'s vote request: their logs are more up-to-date." => {
            let asker = s.server("candidate")?;
            each(&|id| {
                facts().any(|fact| match fact {
                    Fact::WouldRefuse { voter, candidate, ours, theirs, .. } => {
                        (*voter, *candidate) == (id, asker) && ours > theirs
                    }
                    _ => false,
                })
            })?
        }
        "{leader} knows of no matching entry in the logs of {servers}." => each(&|id| matched(id) == Some(Index(0)))?,
        "{leader} knows that the logs of {servers} match up to entry {low}." => {
            let low = s.index("low")?;
            each(&|id| matched(id) == Some(low))?
        }
        "{leader} knows that the logs of {servers} match up to an index between {low} and {high}." => {
            let range = s.index("low")?..=s.index("high")?;
            each(&|id| matched(id).is_some_and(|index| range.contains(&index)))?
        }

        // Messages.
        "{messages} arrive within {time}." => {
            let in_time = |left: Time| Some(left < s.time("time")? || s.lasts(left)?);
            let trips = facts().filter_map(|fact| match fact {
                Fact::UnderWay { trip, left, .. } if in_time(*left) == Some(true) => Some(trip),
                _ => None,
            });
            are_among(&s.clause("messages")?, trips)?
        }
        "{messages} are held." => {
            let trips = facts().filter_map(|fact| if let Fact::Held(trip) = fact { Some(trip) } else { None });
            are_among(&s.clause("messages")?, trips)?
        }
        "{messages} are lost." => {
            let trips = facts().filter_map(|fact| if let Fact::Lost { trip, .. } = fact { Some(trip) } else { None });
            are_among(&s.clause("messages")?, trips)?
        }
        _ => return None,
    })
}

/// Returns true if the trips have so many messages of this kind, with one from each sender and one to each receiver.
fn are_among<'a>(s: &Sentence, trips: impl Iterator<Item = &'a Trip>) -> Option<bool> {
    let names = |gap| Some(Vec::from_iter(s.gap(gap)?.split([',', ' ']).filter(|word| word.starts_with(['S', 'C']))));
    let (senders, receivers) = (names("senders")?, names("receivers")?);
    let name = |place: Place| Text::from(place).to_string();
    let is_of_kind = |trip: &&Trip| s.says("kind", "messages") || s.says("kind", plural(trip.kind));
    let ends = trips.filter(is_of_kind).map(|trip| (name(trip.from), name(trip.to)));
    let meant: Vec<_> =
        ends.filter(|(from, to)| senders.contains(&from.as_str()) && receivers.contains(&to.as_str())).collect();
    Some(
        meant.len() >= s.count("count")?
            && senders.iter().all(|sender| meant.iter().any(|(from, _)| from == sender))
            && receivers.iter().all(|receiver| meant.iter().any(|(_, to)| to == receiver)),
    )
}

fn plural(kind: MessageKind) -> &'static str {
    match kind {
        MessageKind::PreVote => "pre-vote requests",
        MessageKind::PreVoteReply => "pre-vote replies",
        MessageKind::Vote => "vote requests",
        MessageKind::VoteReply => "vote replies",
        MessageKind::Append => "AppendEntries requests",
        MessageKind::AppendReply => "AppendEntries replies",
        MessageKind::Heartbeat => "heartbeats",
        MessageKind::HeartbeatReply => "heartbeat replies",
        MessageKind::Stream => "stream batches",
        MessageKind::StreamAck => "stream acknowledgements",
        _ => "messages",
    }
}
