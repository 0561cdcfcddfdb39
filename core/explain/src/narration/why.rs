//! Sentences that answer a question: the facts, and the steps that would change them.

use raft_core::{Index, ServerId, Time, VoteRefusal};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, End, Who, format_action};

use super::decisions::{newer_log, up_to_date};
use super::events::{lost, outcome};
use super::{duration, kind, line, message, names, vote_refusal};
use crate::why::{Answer, Counted, Fact, Found, Question, Reason, Step};

/// A sentence, and the section of the paper.
pub type Said = (Text, Option<&'static str>);

/// Returns a fact of an answer in a sentence. It cites no section if it rests on an own rule of the run.
pub fn fact_in(answer: &Answer, stated: &Fact) -> Said {
    let (text, section) = fact(stated);
    let is_behind_it = |reason: &Reason| matches!(&reason.fact, Fact::OwnRule(rule) if rule.is_behind(stated));
    (text, if answer.reasons.iter().any(is_behind_it) { None } else { section })
}

/// Returns a fact in a sentence.
pub fn fact(fact: &Fact) -> Said {
    // An empty section means that the fact has none.
    let (text, section) = match fact {
        // The story tells these.
        Fact::Told(record) => return story_line(record),
        Fact::Decided { server, note } => {
            return story_line(&Record { at: Time::ZERO, event: 0, what: What::Decided(*server, note.clone()) });
        }

        Fact::OwnRule(rule) => (rule.sentence(), ""),

        // Servers.
        Fact::Leads { server, term } => (text!("{server} is the leader of term {term}.", server, term), "§5.2"),
        Fact::NobodyLeads => ("There is no leader, and only a leader commits entries.".into(), "§5.3"),
        Fact::Down(server) => (text!("{server} is down.", server), ""),
        Fact::LedUntilCrash { server, term } => {
            (text!("{server} was the leader of term {term} until it crashed.", server, term), "§5.2")
        }
        Fact::Paused(server) => (text!("{server} is paused.", server), ""),
        Fact::NoVoter { server, listens: true } => {
            (text!("{server} is a learner, not a voter.", server), "thesis §4.2.1")
        }
        Fact::NoVoter { server, .. } => {
            (text!("{server} is not a voter in the configuration that it knows.", server), "§6")
        }
        Fact::Follows { server, leader, term } => {
            (text!("{server} follows {leader}, the leader of term {term}.", server, leader, term), "§5.2")
        }
        Fact::TimerRuns { server, left } => (
            text!(
                "{server}'s election timer expires in {time}, unless a leader sends a message first.",
                server,
                time = time(*left)
            ),
            "§5.2",
        ),
        Fact::Stands { server, term } => (text!("{server} is a candidate in term {term}.", server, term), "§5.2"),
        Fact::AsksFirst { server, next } => {
            (text!("{server} asks for pre-votes for term {term}.", server, term = next), "thesis §9.6")
        }
        Fact::HandsOver { from, to } => {
            (text!("{leader} transfers the leadership to {target}.", leader = from, target = to), "thesis §3.10")
        }
        Fact::DiskPending { server, left } => {
            (text!("{server}'s disk write takes {time} more.", server, time = time(*left)), "Figure 2")
        }

        // Votes.
        Fact::Count { what, have, need, voters, old } => count(*what, have, *need, voters, *old),
        Fact::Granted { voter, candidate, theirs, ours } => {
            let voted = text!("{voter} voted for {candidate}.", voter, candidate);
            let reason = (theirs >= ours).then(|| up_to_date(*candidate, *theirs, *voter, *ours));
            (Text::sentences([voted, reason.unwrap_or_default()]), "§5.4.1")
        }
        Fact::Refused { voter, candidate, reason } => return refused(*voter, *candidate, reason),
        Fact::Ignored { voter, candidate } => (
            text!(
                "{voter} ignored {candidate}'s vote request: {voter} had recently heard from a leader.",
                voter,
                candidate
            ),
            "thesis §4.2.3",
        ),
        Fact::WouldRefuse { voter, candidate, ours, theirs } => {
            let reason = newer_log(*voter, *ours, *theirs);
            (text!("{voter} would reject {candidate}'s vote request: {reason}.", voter, candidate, reason), "§5.4.1")
        }

        // Messages.
        Fact::UnderWay { trip, left } => {
            (text!("{message} arrives in {time}.", message = message(trip), time = time(*left)), "")
        }
        Fact::Held(trip) => (text!("{message} is held.", message = message(trip)), ""),
        Fact::Lost { trip, loss } => (lost(trip, *loss), ""),
        Fact::Cut { from, to } => (text!("The link from {from} to {to} is cut.", from, to), ""),

        // Entries.
        Fact::NoEntry { index, last } if last.index == Index(0) => {
            (text!("Entry {index} does not exist: all logs are empty.", index), "")
        }
        Fact::NoEntry { index, last } => {
            (text!("Entry {index} does not exist: the longest log ends at {last}.", index, last), "")
        }
        Fact::LogEnds { server, last, index } if last.index == Index(0) => {
            (text!("{server} does not have entry {index}: {server}'s log is empty.", server, index), "§5.3")
        }
        Fact::LogEnds { server, last, index } => {
            (text!("{server} does not have entry {index}: {server}'s log ends at {last}.", server, index, last), "§5.3")
        }
        Fact::OtherEntry { server, has, theirs } => (
            text!(
                "{server}'s entry {entry} is not committed: entry {other} is committed at this index and replaces it.",
                server,
                entry = has,
                other = theirs
            ),
            "§5.3",
        ),
        Fact::OldTerm { at, leader, current } => (
            text!(
                "Entry {index} is from term {old}. {leader} can only commit it together with an entry of term {current}.",
                index = at.index,
                old = at.term,
                leader,
                current
            ),
            "§5.4.2",
        ),
        Fact::Matches { leader, follower, matched: Index(0) } => {
            (text!("{leader} knows of no matching entry in {follower}'s log.", leader, follower), "§5.3")
        }
        Fact::Matches { leader, follower, matched } => (
            text!(
                "{leader} knows that {follower}'s log matches up to entry {index}.",
                leader,
                follower,
                index = matched
            ),
            "§5.3",
        ),
        Fact::KnowsCommitted { server, commit } => (
            text!("{server} knows that the entry is committed: {server}'s commit index is {commit}.", server, commit),
            "§5.3",
        ),
        Fact::CommitForgotten { index } => (
            text!("No running server knows that entry {index} is committed. A leader must commit it again.", index),
            "§5.3",
        ),
        Fact::Commit { server, commit } => (text!("{server}'s commit index is {commit}.", server, commit), "§5.3"),
        Fact::NextWord { leader, server, left } => (
            text!(
                "{leader} sends {server} the commit index with the next message, in {time} at the latest.",
                leader,
                server,
                time = time(*left)
            ),
            "§5.3",
        ),
        Fact::SendsNothing { leader, server } => (
            text!("{leader} sends {server} no messages, because {server} is not in the cluster.", leader, server),
            "§6",
        ),

        // Programs.
        Fact::Applied { server, applied: Index(0) } => (text!("{server} has applied no entry.", server), ""),
        Fact::Applied { server, applied } => {
            (text!("{server} has applied entries up to {applied}.", server, applied), "")
        }
        Fact::CommitUnreported(index) => {
            (text!("The reports of the program do not show whether entry {index} is committed.", index), "")
        }
        Fact::KnowledgeUnreported { server, index } => (
            text!("The program does not report whether {server} knows of the commit of entry {index}.", server, index),
            "",
        ),
        Fact::RolesUnreported => (text!("The program reports no roles, so the leader is unknown."), ""),

        // Clients.
        Fact::ClientIsPaused(client) => (text!("{client} is paused.", client), ""),
        Fact::WaitsForNothing(client) => (text!("{client} has no open request.", client), ""),
        Fact::NotAsked { client, serial } => (text!("{client} has not sent request #{serial}.", client, serial), ""),
        Fact::Ended { client, serial, operation, verdict, took } => {
            let ended = text!("Request {client} #{serial} ended after {time}.", client, serial, time = time(*took));
            (Text::sentences([ended, outcome(*client, operation, verdict)]), "")
        }
        Fact::Behind { client, operation } => (
            text!("{client} sends one request at a time, and {operation} is not finished.", client, operation),
            "thesis §6.3",
        ),
        Fact::Asks { client, server, operation, tries, left } => (
            text!(
                "{client} waits for {server}'s answer to {operation} (attempt {attempt}), at most {time} more.",
                client,
                server,
                operation,
                attempt = tries,
                time = time(*left)
            ),
            "§8",
        ),
        Fact::AsksLater { client, server, left } => (
            text!(
                "{server} rejected the request. {client} waits {time} more before it goes on.",
                server,
                client,
                time = time(*left)
            ),
            "§8",
        ),
        Fact::WaitsForEntry { server, index, applied } => (
            text!(
                "{server} can answer only after it has applied entry {index}. So far, {server} has applied entries up to {applied}.",
                server,
                index,
                applied
            ),
            "§8",
        ),
        Fact::ReadAt { server, index, applied } => (
            text!(
                "{server} answers the read when it has applied entry {index}. So far, {server} has applied entries up to {applied}.",
                server,
                index,
                applied
            ),
            "thesis §6.4",
        ),
        Fact::ReadUnconfirmed(server) => (
            text!(
                "{server} does not answer the read yet: there may be a newer leader, and the answer could be stale.",
                server
            ),
            "thesis §6.4",
        ),
    };

    (text, (!section.is_empty()).then_some(section))
}

fn story_line(record: &Record) -> Said {
    let line = line(record);
    (line.text, line.section)
}

fn time(time: Time) -> Text {
    Text::verbatim(duration(time))
}

fn count(what: Counted, have: &[ServerId], need: usize, all: &[ServerId], is_old_config: bool) -> (Text, &'static str) {
    let voters = if is_old_config { "Old voters" } else { "Voters" };
    let (which, section) = match what {
        Counted::Votes => (text!("{voters} that voted for the candidate", voters), "§5.2"),
        Counted::WouldVote => (text!("{voters} that granted a pre-vote", voters), "thesis §9.6"),
        Counted::LogsBehind(candidate) => {
            (text!("{voters} whose logs allow a vote for {candidate}", voters, candidate), "§5.4.1")
        }
        Counted::Copies(index) => (text!("{voters} that are known to store entry {index}", voters, index), "§5.3"),
        Counted::Up => (text!("{voters} that are up", voters), "§5.2"),
        Counted::InReach(server) => (text!("{voters} that are up and connected to {server}", voters, server), "§5.2"),
    };

    let text = text!(
        "{which}: {have} of {all} ({names}). A majority is {need}.",
        which,
        have = have.len(),
        all = all.len(),
        names = names(have),
        need
    );
    (text, section)
}

/// Returns the sentence about a rejected vote request.
pub fn refused(voter: ServerId, candidate: ServerId, reason: &VoteRefusal) -> Said {
    let (reason, section) = vote_refusal(voter, reason);
    (text!("{voter} rejected {candidate}'s vote request: {reason}.", voter, candidate, reason), Some(section))
}

/// Returns the sentence that corrects a question with a false premise.
pub fn premise(question: Question, is_true: bool) -> Option<Text> {
    if is_true {
        return None;
    }

    Some(match question {
        Question::NotLeader(server) => text!("{server} is the leader.", server),
        Question::NoLeader => "There is a leader.".into(),
        Question::NotCommitted(index) => text!("Entry {index} is committed.", index),
        Question::NotKnown(server, index) => text!("{server} knows that entry {index} is committed.", server, index),
        Question::Waits(client, None) => text!("{client} is not waiting.", client),
        Question::Waits(client, Some(serial)) => {
            text!("{client} is not waiting for request #{serial}.", client, serial)
        }
    })
}

/// Returns a step of a solution.
pub fn step(world: &World, step: &Step) -> Text {
    match step {
        Step::Wait(until) => {
            text!("Let the cluster run for {time}.", time = time(until.since(world.now())))
        }
        Step::Do(Action::Timeout(who)) => text!("{server}'s election timer expires.", server = server(*who)).capital(),
        Step::Do(Action::Heartbeat(who)) => text!("{server} sends heartbeats.", server = server(*who)).capital(),
        Step::Do(Action::Restart(who)) => text!("{server} restarts.", server = server(*who)).capital(),
        Step::Do(Action::Resume(who)) => text!("{server} resumes.", server = server(*who)).capital(),
        Step::Do(Action::Request { operation, by: Some(client), .. }) => {
            text!("{client} makes one more request: {operation}.", client, operation)
        }
        Step::Do(Action::Transfer { to, .. }) => {
            text!("The leader starts a leadership transfer to {server}.", server = server(*to))
        }
        Step::Do(Action::ResumeClient(client)) => text!("{client} resumes.", client),
        Step::Do(Action::Heal(_)) => "All links are healed.".into(),
        Step::Do(Action::Deliver(select)) => match (select.link, select.kind) {
            (Some((from, to)), Some(message)) => {
                let (sender, receiver) = (endpoint(from), endpoint(to));
                text!("{sender}'s {message} arrives at {receiver}.", sender, message = kind(message), receiver)
                    .capital()
            }
            _ => Text::verbatim(format_action(&Action::Deliver(select.clone()))),
        },
        Step::Do(other) => Text::verbatim(format_action(other)),
    }
}

fn server(who: Who) -> Text {
    match who {
        Who::Server(id) => id.into(),
        Who::Leader => "the leader".into(),
        Who::Follower => "a follower".into(),
    }
}

fn endpoint(endpoint: End) -> Text {
    match endpoint {
        End::Server(who) => server(who),
        End::Client(id) => id.into(),
    }
}

/// Returns the result of a search for steps.
pub fn found(found: &Found) -> Text {
    match found {
        Found::NotYet => "Searching for steps …".into(),
        Found::Way(steps) => match steps.len() {
            0 => "No step is needed.".into(),
            1 => "One step achieves this:".into(),
            count => text!("{count} steps achieve this:", count),
        },
        Found::NoRepair => {
            "The search found no restart, link repair, write or timeout that achieves this with your program. It tries no single deliveries.".into()
        }
        Found::None { .. } => {
            "The search found no deliveries, timeouts, restarts and link repairs that achieve this. It does not try all sequences.".into()
        }
    }
}
