//! The meaning of the story's sentences about messages, faults, clients and violations. The other sentences are
//! passed on.

use raft_core::RoleName::{Follower, Leader, PreCandidate};
use raft_core::{Entry, Index, Message, Payload, ServerId};
use raft_sim::checks::safety::Conflict;
use raft_sim::scenario::{Action, format_action};
use raft_sim::world::World;
use raft_sim::world::client::Verdict;
use raft_sim::world::kv_store::{ClientId, Outcome, Request};
use raft_sim::world::network::{Flight, Loss, Parcel, Place};
use raft_sim::world::node_host::Condition;

use super::moment::{History, Moment};
use super::sentence::Sentence;
use super::{elections, is_true, logs};

/// Returns true if a sentence of the story holds.
pub fn holds(s: &Sentence, m: &Moment, history: &History) -> Option<bool> {
    let (before, after) = (&m.before, &m.after);
    let both = || before.server(s.subject()?).zip(after.server(s.subject()?));
    let gone = || m.gone.as_ref().filter(|flight| names(s, flight) == Some(true));
    let flies =
        |fits: &dyn Fn(&Flight) -> bool| after.flights().iter().any(|it| names(s, it) == Some(true) && fits(it));
    let condition = |place: Place| Some(before.server(place.server()?)?.condition());
    let client = || after.client(ClientId(s.number("client")? as u32));
    let link = || {
        Some(
            [(s.server("from")?, s.server("to")?), (s.server("to")?, s.server("from")?)]
                .map(|(a, b)| after.is_cut(a, b)),
        )
    };
    let acts = |words: &str| m.action.as_ref().map(format_action).is_some_and(|line| line.ends_with(words));
    let asks = |attempt: u32| {
        let link = (Place::Client(client()?.id), Place::Server(s.server("server")?));
        let is_it = |it: &Flight| matches!(&it.parcel, Parcel::Request { operation, tries, .. } if *tries == attempt && s.says("operation", operation));
        Some(m.sent().any(|flight| (flight.from, flight.to) == link && is_it(flight)))
    };
    let learns = || Some(m.commit_before(s.subject()?) < s.index("index")? && s.index("index")? <= both()?.1.commit());
    Some(match s.kind() {
        // Messages.
        "{message} arrives." => gone()?.lost.is_none() && condition(gone()?.to).is_none_or(|it| it == Condition::Up),
        "{message} arrives: {server} already has {entries}, and keeps its whole log." => {
            let [was, is] = m.logs(s.server("server")?)?;
            let last = *s.entries("entries")?.end();
            gone()?.lost.is_none() && was.last() == is.last() && was.term(last) == Some(m.carried_at(last)?.term)
        }
        "{message} is lost." => gone()?.lost == Some(Loss::Chance),
        "{message} is lost: the link is cut." => {
            gone()?.lost == Some(Loss::Cut) || before.network().is_cut(gone()?.from, gone()?.to)
        }
        "{message} is lost: {receiver} is down." => condition(gone()?.to)? == Condition::Down,
        "{message} is dropped." => gone().is_some() && matches!(m.action, Some(Action::Drop(_))),
        "{message} is held." => flies(&|it| it.held.is_some()),
        "{message} is released." => flies(&|it| it.held.is_none()),
        "{message} is duplicated." => flies(&|it| it.id > before.flights_sent()),
        "{message} waits: {receiver} is paused." => match gone()?.to {
            Place::Client(id) => before.client(id)?.is_paused(),
            server => condition(server)? == Condition::Paused,
        },
        "{message} waits: {receiver} writes to its disk." => {
            flies(&|it| it.waited) && after.server(s.server("receiver")?)?.is_writing()
        }
        "New messages of this kind are held: {messages}." => {
            acts(s.gap("messages")?) && !after.network().holds.is_empty()
        }
        "New messages of this kind are no longer held: {messages}." => {
            acts(s.gap("messages")?) && matches!(m.action, Some(Action::Release(_)))
        }

        // Servers and disks.
        "{leader}'s heartbeat timer expires." => {
            m.gone.is_none() && both()?.0.heartbeat_timer().is_some_and(|(_, due)| due <= after.now())
                || matches!(m.action, Some(Action::Heartbeat(_)))
        }
        "{server}'s disk write is complete." => m.gone.is_none() && m.action.is_none() && both()?.1.runs(),
        "{server}'s disk write takes {time}." | "During the write, {server} sends no heartbeats and no replies." => {
            both()?.1.is_writing() && after.settings().of_server(s.subject()?).disk_blocks
        }
        "{server} crashes." => both()?.0.is_up() && m.stops(s.subject()?),
        "All its disk writes were complete." => !both()?.0.is_writing(),
        "One disk write was not complete and is lost." => both()?.0.process()?.disk.unsynced.len() == 1,
        "{count} disk writes were not complete and are lost." => {
            both()?.0.process()?.disk.unsynced.len() == s.count("count")?
        }
        "{server} restarts as a follower." => {
            both()?.1.view()?.role == Follower && (!both()?.0.is_up() || m.stops(s.subject()?))
        }
        "{server} is paused." => both()?.1.condition() == Condition::Paused,
        "{server} resumes." => !both()?.0.runs() && both()?.1.runs(),
        "{server}'s disk is wiped." | "The term, the vote and the log are lost. Raft does not tolerate this fault." => {
            let disk = both()?.1.disk();
            disk.state == Default::default() && disk.log.last_index() == Index(0)
        }
        "{server}'s disk loses {entries}." => {
            let lost = s.entries("entries")?;
            both()?.0.disk().log.last_index() == *lost.end() && both()?.1.disk().log.last_index() < *lost.start()
        }
        "{server}'s disk loses the vote for {candidate} in term {term}." => {
            let [was, is] = [both()?.0, both()?.1].map(|server| server.disk().state);
            (was.voted_for, was.term, is.voted_for) == (s.server("candidate"), s.term("term")?, None)
        }
        "{server}'s configuration is replaced: {server} is the only member." => {
            both()?.1.view()?.members.all() == [s.subject()?]
        }
        "{server}'s clock runs at normal speed again." => both()?.1.pace() == raft_sim::world::clock::Pace::TRUE,
        "{server}'s clock runs at speed {pace}." => s.says("pace", both()?.1.pace()),
        "{server} applies {entries}." => logs::applies(s, m)?,
        "{server} learns that entries up to {index} are committed." => learns()?,
        "{server} learns the commit index {index}, and applies {entries}." => learns()? && logs::applies(s, m)?,

        // Links, settings and the operator.
        "The link from {from} to {to} is cut." => link()?[0],
        "The link between {from} and {to} is cut." => link()? == [true; 2],
        "The link from {from} to {to} is healed." => !link()?[0],
        "The link between {from} and {to} is healed." => link()? == [false; 2],
        "All links are healed." => after.network().cuts.is_empty(),
        "No link is cut." => after.network().cuts == before.network().cuts,
        "{server} is isolated: its links are cut." => {
            let id = s.subject()?;
            after
                .servers()
                .iter()
                .all(|other| other.id == id || after.is_cut(id, other.id) && after.is_cut(other.id, id))
        }
        "The network is partitioned: {groups}." => {
            let groups: Vec<&str> = s.gap("groups")?.split('|').collect();
            let group = |id: ServerId| groups.iter().position(|group| group.contains(&id.to_string()));
            let ids = || after.servers().iter().map(|server| server.id);
            ids().all(|from| ids().all(|to| after.is_cut(from, to) == (group(from) != group(to))))
        }
        "Setting changed: {setting}." => acts(s.gap("setting")?),
        "{server} receives the request \"{change}\"." => acts(s.gap("change")?) && both()?.0.runs(),
        "{leader} receives the request to add {server} from the operator again: the previous leader did not complete it." => {
            both()?.1.leads() && !both()?.0.view()?.members.votes(s.server("server")?)
        }
        "{server} removes {key}: its time to live of {time} is over." => both()?.0.leads() && m.gone.is_none(),
        "{server} started this time again as a new leader." => {
            history.leaders.len() + history.crashed_leaders.len() > 1
        }
        "{server} starts the time to live of {key} again: {time} from now." => {
            let (was, is) = both()?;
            let named = s.gap("key")?.as_str();
            let time = s.gap("time")?.as_str();
            // The event of an election can also apply entries: before the win in Multi-Paxos, and after it in a
            // cluster of one.
            let mut limits = was.store()?.limits().chain(is.store()?.limits());
            is.leads() && !was.leads() && limits.any(|(key, limit)| &**key == named && limit.ttl.to_string() == time)
        }

        // Clients.
        "{client} sends {operation} to {server}." => asks(1)?,
        "{client} sends {operation} to {server} (attempt {attempt})." => asks(s.number("attempt")? as u32)?,
        "{client} is paused." => client()?.is_paused(),
        "{client} resumes." => !client()?.is_paused() && before.client(client()?.id)?.is_paused(),
        kind if kind.starts_with("{client}") => {
            let attempt = before.client(client()?.id)?.waits_for()?;
            let call = client()?.calls(before.client(client()?.id)?.serial).last()?;
            let (at, verdict) = call.result.as_ref()?;
            let is_told = matches!(m.gone.as_ref().map(|it| &it.parcel), Some(Parcel::Answer { .. })) || !attempt.open;
            *at == after.now()
                && s.says("operation", &call.operation)
                && ends(s, verdict)?
                && (is_told || !kind.contains("is told"))
        }

        // Violations.
        "{property} is violated: {facts}" => is_true(&Sentence::of(s.gap("facts")?), m, history),
        "{first} and {second} are both leaders of term {term}." => {
            let led = |name| Some(history.leaders.contains(&(s.term("term")?, s.server(name)?)));
            led("first")? && led("second")? && s.server("first") != s.server("second")
        }
        "{server} has entry {index} of term {term}, but its log up to there differs from the leader's." => {
            let log = both()?.1.log();
            log.last_index() >= s.index("index")? || m.carried_at(s.index("index")?).is_some()
        }
        "{leader} is the leader of term {term} without entry {index} of term {old}, which was committed in term {committed}." =>
        {
            let (index, old) = (s.index("index")?, s.term("old")?);
            let led = history.leaders.contains(&(s.term("term")?, s.subject()?));
            led && s.term("committed")? < s.term("term")? && history.has_applied(None, index, |it| it.term == old)
        }
        "{server}'s snapshot at index {index} does not match the committed entries." => {
            let is_it =
                |it: &Conflict| matches!(it, Conflict::StatesDiffer { index, .. } if Some(*index) == s.index("index"));
            both()?.1.view()?.snapshot.index >= s.index("index")?
                && after.checker().violations().iter().any(|it| is_it(&it.clash))
        }
        "{server} applies {client}'s request #{serial} at index {second}, although it already took effect at index {first}." => {
            applied(s, history, s.subject(), "second")? && applied(s, history, None, "first")?
        }
        "{server} applies {client}'s request #{serial} twice, at index {first} and at index {second}." => {
            applied(s, history, s.subject(), "second")? && applied(s, history, s.subject(), "first")?
        }
        "{server} answers {client}'s read with the state after entry {applied}. The write of entry {missed} is missing, although a client knew of it before the read." =>
        {
            let answers = m.sent().any(|flight| Some(flight.to) == client().map(|client| Place::Client(client.id)));
            answers
                && s.index("applied")? < s.index("missed")?
                && history.has_applied(None, s.index("missed")?, |_| true)
        }
        "At index {index}, {server} applies an entry of term {term}, and a different entry of term {other} was applied there before." =>
        {
            let has =
                |server, name| Some(history.has_applied(server, s.index("index")?, |it| Some(it.term) == s.term(name)));
            has(s.server("server"), "term")? && has(None, "other")?
        }

        // Decisions whose sentence starts with another server.
        "{voter}'s vote arrives late: {candidate} is already the leader." => elections::is_late(s, m, &[Leader])?,
        "{voter}'s vote arrives late: {candidate} is no longer a candidate." => {
            elections::is_late(s, m, &[Follower, PreCandidate])?
        }
        "After {voter}'s vote, {candidate} has votes from {old} old voters and {new} new voters." => {
            elections::has_joint_votes(s, m, false)?
        }
        "After {voter}'s pre-vote, {candidate} has pre-votes from {old} old voters and {new} new voters." => {
            elections::has_joint_votes(s, m, true)?
        }
        "{follower} lacks entries that {leader} has counted, and {leader} goes back."
        | "{leader} counted the entries up to {index}, and {follower} now rejects them. These copies no longer count." => {
            logs::finds_loss(s, m)?
        }
        _ => return elections::holds(s, m, history),
    })
}

/// Returns true if a sentence tells the result of a client's operation.
pub fn ends(s: &Sentence, verdict: &Verdict) -> Option<bool> {
    let value = || s.gap("value").map(|value| value.as_str().into());
    Some(
        *verdict
            == match s.kind() {
                "{client} is told that {operation} succeeded." => Verdict::Ok(Outcome::Done),
                "{client} is told that {operation} returned {value}." => Verdict::Ok(Outcome::Value(Some(value()?))),
                "{client} is told that {operation} found no value." => Verdict::Ok(Outcome::Value(None)),
                "{client} is told that {operation} failed: the value is {value}." => {
                    Verdict::Ok(Outcome::Mismatch(Some(value()?)))
                }
                "{client} is told that {operation} failed: there is no value." => Verdict::Ok(Outcome::Mismatch(None)),
                "{client} is told that {operation} succeeded. Its fencing token is {token}." => {
                    Verdict::Ok(Outcome::Token(s.index("token")?))
                }
                "{client} is told that {operation} failed: its fencing token is no longer valid." => {
                    Verdict::Ok(Outcome::OldToken)
                }
                "{client} is told that {operation} was rejected and not applied."
                | "{client} gets no result for {operation}." => Verdict::Failed,
                "{client}'s session expired. The outcome of {operation} is unknown." => Verdict::Expired,
                "{client} stops waiting. The outcome of {operation} is unknown: it may or may not be applied." => {
                    Verdict::Unknown
                }
                kind => panic!("the judge does not know the sentence \"{kind}\""),
            },
    )
}

/// Returns true if an entry has the request of a client.
pub fn is_request(entry: &Entry, client: ClientId, serial: u64) -> bool {
    let Payload::Command(command) = &entry.payload else { return false };
    Request::decode(command).is_some_and(|request| (request.client, request.serial) == (Some(client), serial))
}

fn applied(s: &Sentence, history: &History, server: Option<ServerId>, at: &str) -> Option<bool> {
    let (client, serial) = (ClientId(s.number("client")? as u32), s.number("serial")?);
    Some(history.has_applied(server, s.index(at)?, |entry| is_request(entry, client, serial)))
}

/// Returns the messages in flight that a sentence can mean.
pub fn flights<'a>(s: &Sentence, world: &'a World) -> Vec<&'a Flight> {
    world.flights().into_iter().filter(|flight| names(s, flight) == Some(true)).collect()
}

/// Returns true if a sentence has the sender, the kind and the receiver of a message.
pub fn names(s: &Sentence, flight: &Flight) -> Option<bool> {
    let kind = match &flight.parcel {
        Parcel::Program { .. } => panic!("no built-in run has programs"),
        Parcel::Request { .. } => "request",
        Parcel::Answer { .. } => "answer",
        Parcel::Raft(envelope) => match &envelope.message {
            Message::RequestPreVote { .. } => "pre-vote request",
            Message::PreVoteReply { .. } => "pre-vote reply",
            Message::RequestVote { .. } => "vote request",
            Message::RequestVoteReply { .. } => "vote reply",
            Message::AppendEntries { entries, .. } if !entries.is_empty() => "AppendEntries request",
            Message::AppendEntries { .. } | Message::Heartbeat { .. } => "heartbeat",
            Message::AppendAccepted { .. } | Message::AppendRefused { .. } => "AppendEntries reply",
            Message::HeartbeatReply { .. } => "heartbeat reply",
            Message::InstallSnapshot { .. } => "snapshot chunk",
            Message::PieceAccepted { .. } => "snapshot reply",
            Message::ReadIndex { .. } => "ReadIndex request",
            Message::ReadIndexReply { .. } => "ReadIndex reply",
            Message::StreamOpen { .. } | Message::StreamReset { .. } => "stream handshake",
            Message::StreamEntries { .. } => "stream batch",
            Message::StreamAck { .. } => "stream acknowledgement",
            Message::TimeoutNow => "TimeoutNow request",
        },
    };
    let (from, to) = (flight.from, flight.to);
    Some(match s.gap("sender") {
        Some(_) => s.says("sender", from) && s.says("message", kind) && s.says("receiver", to),
        None => *s.gap("message")? == *format!("{from}'s {kind} to {to}"),
    })
}
