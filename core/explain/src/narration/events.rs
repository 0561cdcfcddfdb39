//! Sentences about the events of a run: messages, clients, faults and steps of the scenario.

use alloc::format;
use alloc::string::ToString;

use raft_core::ServerId;
use raft_sim_engine::world::client::Verdict;
use raft_sim_engine::world::event_log::{Trip, What};
use raft_sim_engine::world::kv_store::{ClientId, Operation, Outcome};
use raft_sim_engine::world::network::Loss;
use raft_sim_scenario::clock::Pace;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Answers, format_action};

use super::stalls::{drops_surplus, refuses_load};
use super::violations::{conflict, section, title};
use super::{Line, decisions, detail, message, names, phrases, routine, story};

/// Returns the line of an event.
pub(super) fn event(what: &What) -> Line {
    match what {
        // Servers.
        What::Decided(server, note) => decisions::decision(*server, note),
        What::Paxos(server, note) => super::paxos::decision(*server, note),
        What::Heartbeats(leader) => {
            routine(text!("{leader}'s heartbeat timer expires.", leader)).of(*leader).see("§5.2")
        }
        What::Synced(server) => routine(text!("{server}'s disk write is complete.", server)).of(*server),
        What::Notes(server, words) => {
            story(text!("{server}: {note}", server, note = Text::verbatim(words))).of(*server)
        }
        What::GivesUp(leader) => {
            story(text!("{leader} steps down, without a higher term from another server.", leader)).of(*leader)
        }
        What::Applied { server, first, last } => {
            let entries = phrases::entries(*first, *last);
            detail(text!("{server} applies {entries}.", server, entries)).of(*server).see("§5.3")
        }

        // Messages.
        What::Arrived(trip) if trip.gist.is_redundant() => {
            let last = trip.gist.last().index;
            story(text!(
                "{message} arrives: {server} already has {entries}, and keeps its whole log.",
                message = message(trip),
                server = trip.to,
                entries = phrases::entries(trip.gist.first().unwrap_or(last), last)
            ))
            .see("§5.3")
        }
        What::Arrived(trip) => routine(text!("{message} arrives.", message = message(trip))),
        What::Lost(trip, loss @ Loss::Dropped) => story(lost(trip, *loss)),
        What::Lost(trip, loss) => detail(lost(trip, *loss)),
        What::Held(trip) => detail(text!("{message} is held.", message = message(trip))),
        What::Released(trip) => detail(text!("{message} is released.", message = message(trip))),
        What::Duplicated(trip) => detail(text!("{message} is duplicated.", message = message(trip))),
        What::Waits(trip) => {
            detail(text!("{message} waits: {receiver} is paused.", message = message(trip), receiver = trip.to))
        }
        What::Blocks(server, takes) => {
            story(text!("{server}'s disk write takes {time}.", server, time = Text::verbatim(takes)))
                .because(text!("During the write, {server} sends no heartbeats and no replies.", server))
                .of(*server)
        }
        What::WaitsForDisk(trip) => routine(text!(
            "{message} waits: {receiver} writes to its disk.",
            message = message(trip),
            receiver = trip.to
        )),

        // Faults of servers, disks and clocks.
        What::Crashed(server, lost) => {
            let why = match lost {
                0 => "All its disk writes were complete.".into(),
                1 => "One disk write was not complete and is lost.".into(),
                lost => text!("{count} disk writes were not complete and are lost.", count = lost),
            };
            story(text!("{server} crashes.", server)).because(why).of(*server)
        }
        What::Restarted(server) => story(text!("{server} restarts as a follower.", server)).of(*server).see("§5.2"),
        What::Paused(server) => story(text!("{server} is paused.", server)).of(*server),
        What::Resumed(server) => story(text!("{server} resumes.", server))
            .because("A server does not notice that it was paused.")
            .of(*server),
        What::Wiped(server) => story(text!("{server}'s disk is wiped.", server))
            .because("The term, the vote and the log are lost. Raft does not tolerate this fault.")
            .of(*server)
            .see("§5.1"),
        What::LostEntries { server, first, last } => {
            story(text!("{server}'s disk loses {entries}.", server, entries = phrases::entries(*first, *last)))
                .because("A server must keep the entries that it acknowledged. Raft does not tolerate this fault.")
                .of(*server)
                .see("§5.1")
        }
        What::IsOnlyMember(server) => {
            story(text!("{server}'s configuration is replaced: {server} is the only member.", server))
                .because("This server can now commit entries alone. Entries that only the other servers have are lost.")
                .of(*server)
        }
        What::ForgotVote { server, vote, term } => story(text!(
            "{server}'s disk loses the vote for {candidate} in term {term}.",
            server,
            candidate = vote,
            term
        ))
        .because("The server can vote again in that term. Raft does not tolerate this fault.")
        .of(*server)
        .see("§5.1"),
        What::ClockRuns(server, Pace::TRUE) => {
            story(text!("{server}'s clock runs at normal speed again.", server)).of(*server)
        }
        What::ClockRuns(server, pace) => {
            story(text!("{server}'s clock runs at speed {pace}.", server, pace = Text::verbatim(pace)))
                .because(
                    "All timers of the server follow its clock. Only reads under a leader lease need a correct clock.",
                )
                .of(*server)
                .see("§5.6")
        }

        // Faults of the network.
        What::Cut(links) => story(cut(links)),
        What::Partitioned(groups) => {
            let groups =
                groups.iter().map(|group| names(group)).reduce(|all, group| text!("{all} | {group}", all, group));
            story(text!("The network is partitioned: {groups}.", groups = groups.unwrap_or_default()))
        }
        What::Healed(links) => story(match links.as_slice() {
            [] => "All links are healed.".into(),
            [(from, to)] => text!("The link from {from} to {to} is healed.", from, to),
            [(from, to), ..] => text!("The link between {from} and {to} is healed.", from, to),
        }),

        // Settings and the operator.
        What::Changed(set) => story(text!("Setting changed: {setting}.", setting = Text::verbatim(set))),
        What::StartsHolding(select) => {
            story(text!("New messages of this kind are held: {messages}.", messages = Text::verbatim(select)))
        }
        What::StopsHolding(select) => {
            story(text!("New messages of this kind are no longer held: {messages}.", messages = Text::verbatim(select)))
        }
        What::Wants(server, action) => {
            let change = Text::verbatim(format_action(action));
            story(text!("{server} receives the request \"{change}\".", server, change)).of(*server).see("§6")
        }
        What::Repeats(leader, server) => story(text!(
            "{leader} receives the request to add {server} from the operator again: the previous leader did not complete it.",
            leader,
            server
        ))
        .of(*leader)
        .see("thesis §4.2.1"),
        What::RefusesLoad(leader, entries) => story(refuses_load(*leader, *entries)).of(*leader),
        What::DropsSurplus => story(drops_surplus()),

        // Clients.
        // A filler only builds a log that was drawn on the whiteboard, so its client is no part of the story.
        What::Ended { client, operation, verdict } if *operation == Operation::filler() => {
            routine(outcome(*client, operation, verdict))
        }
        What::Asks { client, server, operation, tries: 1 } => {
            let operation = quoted(operation);
            story(text!("{client} sends {operation} to {server}.", client, operation, server))
        }
        What::Asks { client, server, operation, tries } => {
            let operation = quoted(operation);
            detail(text!("{client} sends {operation} to {server} (attempt {attempt}).", client, operation, server, attempt = tries))
        }
        What::Ended { client, operation, verdict } => story(outcome(*client, operation, verdict)),
        What::ClientPaused(client) => story(text!("{client} is paused.", client)),
        What::ClientResumed(client) => {
            story(text!("{client} resumes.", client)).because("A client does not notice that it was paused.")
        }
        What::Expires { server, key, ttl, is_restarted } => {
            let (key, time) = (Text::literal(key), Text::verbatim(ttl));
            let restart = is_restarted.then(|| text!("{server} started this time again as a new leader.", server));
            let removal = text!("The removal is a log entry, so all servers remove the key at the same index.");
            story(text!("{server} removes {key}: its time to live of {time} is over.", server, key, time))
                .because(Text::sentences(restart.into_iter().chain([removal])))
                .of(*server)
        }
        What::RestartsTtl { server, key, ttl } => {
            let (key, time) = (Text::literal(key), Text::verbatim(ttl));
            story(text!("{server} starts the time to live of {key} again: {time} from now.", server, key, time))
                .because("A new leader does not know how much of this time has passed.")
                .of(*server)
        }

        // Steps of the scenario.
        What::Says(words) | What::Stops(words) => story(words.into()),
        What::Poses(quiz) => {
            let asked = story((&quiz.question).into());
            match &quiz.answers {
                Answers::Text(answer) if !answer.is_empty() => {
                    asked.because(text!("The answer is: {answer}", answer = Text::verbatim(answer)))
                }
                _ => asked,
            }
        }
        What::Marks(name) => story(text!("This moment is marked \"{name}\".", name)),
        What::Holds(condition) => {
            detail(text!("The condition \"{condition}\" holds, as expected.", condition = Text::verbatim(condition)))
        }
        What::Late(due) => story(text!(
            "The next step is late: it was planned for {time}, and the step before it took longer.",
            time = Text::verbatim(due)
        )),
        What::Fails(failure) => story(text!("The scenario fails: {reason}.", reason = &failure.text)),
        What::Violates(violation) => {
            let property = violation.property();
            let facts = conflict(&violation.clash);
            story(text!("{property} is violated: {facts}", property = title(property), facts)).see(section(property))
        }
    }
}

/// Returns the sentence about a lost message.
pub(super) fn lost(trip: &Trip, loss: Loss) -> Text {
    let message = message(trip);
    match loss {
        Loss::Chance => text!("{message} is lost.", message),
        Loss::Cut => text!("{message} is lost: the link is cut.", message),
        Loss::Down => text!("{message} is lost: {receiver} is down.", message, receiver = trip.to),
        Loss::Dropped => text!("{message} is dropped.", message),
    }
}

/// Returns an operation as a scenario writes it, in quotation marks if it has several words.
pub(crate) fn quoted(operation: &Operation) -> Text {
    let words = operation.to_string();
    Text::verbatim(if words.contains(' ') { format!("\"{words}\"") } else { words })
}

/// Returns the sentence about the end of a client's operation.
pub(crate) fn outcome(client: ClientId, operation: &Operation, verdict: &Verdict) -> Text {
    let is_read = operation.is_read();
    let operation = quoted(operation);

    match verdict {
        Verdict::Ok(Outcome::Done) => text!("{client} is told that {operation} succeeded.", client, operation),
        Verdict::Ok(Outcome::Value(Some(value))) => {
            text!(
                "{client} is told that {operation} returned {value}.",
                client,
                operation,
                value = Text::literal(value)
            )
        }
        Verdict::Ok(Outcome::Value(None)) => {
            text!("{client} is told that {operation} found no value.", client, operation)
        }
        Verdict::Ok(Outcome::Mismatch(Some(value))) => text!(
            "{client} is told that {operation} failed: the value is {value}.",
            client,
            operation,
            value = Text::literal(value)
        ),
        Verdict::Ok(Outcome::Mismatch(None)) => {
            text!("{client} is told that {operation} failed: there is no value.", client, operation)
        }
        Verdict::Ok(Outcome::Token(token)) => {
            text!(
                "{client} is told that {operation} succeeded. Its fencing token is {token}.",
                client,
                operation,
                token
            )
        }
        Verdict::Ok(Outcome::OldToken) => {
            text!("{client} is told that {operation} failed: its fencing token is no longer valid.", client, operation)
        }
        // A read also fails without any answer.
        Verdict::Failed if is_read => text!("{client} gets no result for {operation}.", client, operation),
        Verdict::Failed => text!("{client} is told that {operation} was rejected and not applied.", client, operation),
        Verdict::Ok(Outcome::Expired) | Verdict::Expired => {
            text!("{client}'s session expired. The outcome of {operation} is unknown.", client, operation)
        }
        Verdict::Unknown => text!(
            "{client} stops waiting. The outcome of {operation} is unknown: it may or may not be applied.",
            client,
            operation
        ),
    }
}

/// Infers the action from its directed links: one link, both directions of one, or all links of an isolated server.
fn cut(links: &[(ServerId, ServerId)]) -> Text {
    match links {
        [] => "No link is cut.".into(),
        [(from, to)] => text!("The link from {from} to {to} is cut.", from, to),
        [(from, to), (back, _)] if back == to => text!("The link between {from} and {to} is cut.", from, to),
        [(server, _), ..] => text!("{server} is isolated: its links are cut.", server),
    }
}
