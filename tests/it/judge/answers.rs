//! The meaning of the sentences that answer "Why?", and of the steps that would achieve something.

use raft_core::RoleName::{Candidate, Leader, PreCandidate};
use raft_core::{Election, Entry, Index, Membership, Message, Payload, RuleSet, ServerId, Time, View};
use raft_sim::explain::why::{Question, Step};
use raft_sim::explore::Chance;
use raft_sim::raft_paxos::HOLE;
use raft_sim::scenario::{Action, Heal, Protocol, Who};
use raft_sim::world::World;
use raft_sim::world::event_log::Trace;
use raft_sim::world::kv_store::ClientId;
use raft_sim::world::network::{Flight, Loss, Place};
use raft_sim::world::node_host::{Condition, Server};

use super::moment::{History, Moment, progress};
use super::sentence::Sentence;
use super::{elections, events};

/// A question, and what the sentences of its answer so far are about.
pub struct Asked<'a> {
    pub question: Question,
    pub moment: &'a Moment,
    pub history: &'a History,
    /// The time of the event to which the sentence links.
    pub since: Option<Time>,
    /// The last server that the answer called a candidate.
    pub candidate: Option<ServerId>,
    /// The index that "the entry" has, and whether it is the write of the question's client.
    pub entry: Option<(Index, bool)>,
}

/// Returns true if a sentence of an answer holds.
pub fn holds(s: &Sentence, asked: &mut Asked) -> Option<bool> {
    let (world, history, now) = (&asked.moment.after, asked.history, asked.moment.after.now());
    let (rules, servers) = (asked.moment.rules(), world.servers());
    let server = || world.server(s.subject()?);
    let view = || server()?.view();
    let client = || world.client(ClientId(s.number("client")? as u32));
    let longest = || servers.iter().map(|server| server.log().last_index()).max();
    let is_committed = |index| history.has_applied(None, index, |_| true);
    let since = asked.since;
    let at_request = |fits: &dyn Fn(&Moment) -> Option<bool>| {
        let (candidate, voter) = (s.server("candidate")?, s.server("voter")?);
        let asks = |then: &&Moment| matches!(then.message(candidate, voter), Some(Message::RequestVote { .. }));
        let mut then = history.requests.iter().filter(|then| Some(then.after.now()) == since).filter(asks);
        Some(then.any(|then| fits(then) == Some(true)))
    };
    let flies = |fits: &dyn Fn(&Flight) -> bool| events::flights(s, world).into_iter().any(fits);
    let is_down = |place: Place| place.server().and_then(|id| world.server(id)).is_some_and(|it| !it.is_up());
    Some(match s.kind() {
        // The assumption of the question is wrong.
        "{server} is the leader." => server()?.leads(),
        "There is a leader." => servers.iter().any(Server::leads),
        "Entry {index} is committed." => is_committed(s.index("index")?),
        "{server} knows that entry {index} is committed." => server()?.commit() >= s.index("index")?,
        "{client} is not waiting." | "{client} has no open request." => client()?.waits_for().is_none(),
        "{client} is not waiting for request #{serial}." => {
            client()?.calls(s.number("serial")?).last()?.result.is_some()
        }

        "This run has its own rule: {rule}." => {
            let named = s.gap("rule")?.as_str();
            asked.moment.own_rules().any(|rule| rule == named)
        }

        // Servers and links.
        "{server} is the leader of term {term}." => (view()?.role, view()?.term) == (Leader, s.term("term")?),
        "There is no leader, and only a leader commits entries." => !servers.iter().any(Server::leads),
        "{server} is down." => !server()?.is_up(),
        "{server} is paused." => server()?.condition() == Condition::Paused,
        "{server} was the leader of term {term} until it crashed." => {
            history.crashed_leaders.contains(&(s.term("term")?, s.subject()?))
        }
        "{server} is a learner, not a voter." => {
            view()?.members.listens(s.subject()?) && !view()?.members.votes(s.subject()?)
        }
        "{server} is not a voter in the configuration that it knows." => !view()?.members.votes(s.subject()?),
        "{server} follows {leader}, the leader of term {term}." => {
            view()?.leader == s.server("leader") && history.leaders.contains(&(s.term("term")?, s.server("leader")?))
        }
        "{server}'s election timer expires in {time}, unless a leader sends a message first." => {
            server()?.runs() && s.lasts(server()?.election_timer()?.1.since(now))?
        }
        "{server} is a candidate in term {term}." => {
            asked.candidate = s.subject();
            (view()?.role, view()?.term) == (Candidate, s.term("term")?)
        }
        "{server} asks for pre-votes for term {term}." => {
            asked.candidate = s.subject();
            (view()?.role, view()?.term.next()) == (PreCandidate, s.term("term")?)
        }
        "{server} starts no election: its setting never-leads is on." => {
            world.settings().of_server(s.subject()?).config().election == Election::Never
        }
        "{leader} transfers the leadership to {target}." => view()?.transfer == s.server("target"),
        "{server}'s disk write takes {time} more." => {
            s.lasts(server()?.process()?.disk.unsynced.front()?.due.since(now))?
        }
        "The link from {from} to {to} is cut." => world.is_cut(s.server("from")?, s.server("to")?),

        // Votes.
        "{which}: {have} of {all} ({names}). A majority is {need}." => counts(s, asked)?,
        "{voter} voted for {candidate}." => {
            at_request(&|then| Some(then.views(s.subject()?)?[1].voted_for == s.server("candidate")))?
        }
        "{candidate} reports a log ({theirs}) that is at least as up-to-date as {voter}'s ({ours})." => {
            at_request(&|then| elections::refusal(s, then))?
        }
        "{voter} rejected {candidate}'s vote request: {reason}." => {
            at_request(&|then| elections::refusal(&s.clause("reason")?, then))?
        }
        "{voter} ignored {candidate}'s vote request: {voter} had recently heard from a leader." => {
            at_request(&|then| Some(then.sent().next().is_none() && then.views(s.subject()?)?[0].in_touch))?
        }
        "{voter} would reject {candidate}'s vote request: {reason}." => {
            let (candidate, reason) = (world.server(s.server("candidate")?)?, s.clause("reason")?);
            let (theirs, ours) = (rules.last_told(candidate.log().last(), candidate.term()), server()?.log().last());
            let is_why = match reason.gap("rule") {
                Some(rule) => asked.moment.edits(rule) && ours <= theirs,
                None => (reason.position("theirs")?, reason.position("ours")?) == (theirs, ours) && ours > theirs,
            };
            world.protocol() == Protocol::Raft && !rules.up_to_date(theirs, ours) && is_why
        }

        // Messages.
        "{message} arrives in {time}." => flies(&|it| {
            let is_lost = it.lost.is_some() || is_down(it.to) || !it.waited && world.network().is_cut(it.from, it.to);
            it.held.is_none() && !is_lost && s.lasts(it.due.since(now)) == Some(true)
        }),
        "{message} is held." => flies(&|it| it.held.is_some()),
        "{message} is lost." => flies(&|it| it.lost == Some(Loss::Chance)),
        "{message} is lost: the link is cut." => {
            flies(&|it| it.lost == Some(Loss::Cut) || world.network().is_cut(it.from, it.to))
        }
        "{message} is lost: {receiver} is down." => flies(&|it| is_down(it.to)),

        // Entries.
        "Entry {index} does not exist: all logs are empty." => longest()? == Index(0),
        "Entry {index} does not exist: the longest log ends at {last}." => {
            let last = s.position("last")?;
            longest()? == last.index
                && last.index < s.index("index")?
                && servers.iter().any(|it| it.log().last() == last)
        }
        "{server} does not have entry {index}: {server}'s log is empty." => server()?.log().last_index() == Index(0),
        "{server} does not have entry {index}: {server}'s log ends at {last}." => {
            server()?.log().last() == s.position("last")? && s.position("last")?.index < s.index("index")?
        }
        "{server}'s entry {entry} is not committed: entry {other} is committed at this index and replaces it." => {
            let (own, other) = (s.position("entry")?, s.position("other")?);
            let entry = server()?.log().entry(own.index).filter(|entry| entry.term == own.term);
            let differs = |it: &Entry| it.term == other.term && entry.is_none_or(|own| own != it);
            own.index == other.index && server()?.commit() < own.index && history.has_applied(None, own.index, differs)
        }
        "Entry {index} is from term {old}. {leader} can only commit it together with an entry of term {current}." => {
            let (leader, old) = (world.server(s.server("leader")?)?, s.term("old")?);
            let decides = world.protocol() == Protocol::Raft && !rules.counts_for_commit(old, leader.term());
            decides
                && leader.log().term(s.index("index")?)? == old
                && old < leader.term()
                && leader.term() == s.term("current")?
        }
        "{leader} knows of no matching entry in {follower}'s log." => {
            progress(&view()?, s.server("follower")?)?.matched == Index(0)
        }
        "{leader} knows that {follower}'s log matches up to entry {index}." => {
            progress(&view()?, s.server("follower")?)?.matched == s.index("index")?
        }
        "{server} knows that the entry is committed: {server}'s commit index is {commit}." => {
            let (index, is_write) = asked.entry?;
            let is_meant = match asked.question {
                Question::Waits(id, _) if is_write => {
                    let is_it =
                        |entry: &Entry| events::is_request(entry, id, world.client(id).map_or(0, |it| it.serial));
                    server()?.log().entry(index).map_or_else(|| history.has_applied(None, index, is_it), is_it)
                }
                _ => true,
            };
            server()?.commit() == s.index("commit")? && index <= server()?.commit() && is_meant
        }
        "No running server knows that entry {index} is committed. A leader must commit it again." => {
            is_committed(s.index("index")?) && servers.iter().all(|server| Some(server.commit()) < s.index("index"))
        }
        "{server}'s commit index is {commit}." => server()?.commit() == s.index("commit")?,
        "{leader} sends {server} the commit index with the next message, in {time} at the latest." => {
            let sends = progress(&view()?, s.server("server")?).is_some() && server()?.runs();
            sends && s.lasts(server()?.heartbeat_timer()?.1.since(now))?
        }
        "{leader} sends {server} no messages, because {server} is not in the cluster." => {
            progress(&view()?, s.server("server")?).is_none() && !view()?.members.contains(s.server("server")?)
        }

        // Clients.
        "{client} is paused." => client()?.is_paused(),
        "{client} has not sent request #{serial}." => client()?.calls(s.number("serial")?).next().is_none(),
        "Request {client} #{serial} ended after {time}." => {
            let call = client()?.calls(s.number("serial")?).last()?;
            s.lasts(call.result.as_ref()?.0.since(call.invoked))?
        }
        "{client} sends one request at a time, and {operation} is not finished." => {
            s.says("operation", &client()?.waits_for()?.wish.operation)
        }
        "{client} waits for {server}'s answer to {operation} (attempt {attempt}), at most {time} more." => {
            let it = client()?.waits_for()?;
            let is_it =
                s.says("operation", &it.wish.operation) && s.says("attempt", it.tries) && s.says("server", it.asked);
            it.open && is_it && s.lasts(it.timeout.0.since(now))?
        }
        "{server} rejected the request. {client} waits {time} more before it goes on." => {
            let it = client()?.waits_for()?;
            !it.open && s.says("server", it.asked) && s.lasts(it.timeout.0.since(now))?
        }
        kind @
        ("{server} can answer only after it has applied entry {index}. So far, {server} has applied entries up to {applied}."
        | "{server} answers the read when it has applied entry {index}. So far, {server} has applied entries up to {applied}.") =>
        {
            asked.entry = Some((s.index("index")?, !kind.contains("the read")));
            server()?.process()?.applied == s.index("applied")? && s.index("applied")? < s.index("index")?
        }
        "{server} does not answer the read yet: there may be a newer leader, and the answer could be stale." => {
            server()?.pending_reads() > 0
        }
        _ => {
            let Question::Waits(id, serial) = asked.question else { return None };
            let client = world.client(id)?;
            let call = client.calls(serial.unwrap_or(client.serial)).last()?;
            s.says("operation", &call.operation) && events::ends(s, &call.result.as_ref()?.1)?
        }
    })
}

/// Returns true if a count names exactly the voters of one configuration that have the property.
fn counts(s: &Sentence, asked: &Asked) -> Option<bool> {
    let (world, rules, which) = (&asked.moment.after, asked.moment.rules(), s.clause("which")?);
    let votes = || world.server(asked.candidate?)?.view().map(|view| view.votes);
    let has = |id: ServerId| {
        let server = world.server(id)?;
        Some(match which.kind() {
            "{voters} that voted for the candidate" | "{voters} that granted a pre-vote" => votes()?.contains(&id),
            "{voters} whose logs allow a vote for {candidate}" => {
                let candidate = world.server(which.server("candidate")?)?;
                let theirs = rules.last_told(candidate.log().last(), candidate.term());
                candidate.id == id || rules.up_to_date(theirs, server.log().last())
            }
            "{voters} that are up" => server.runs(),
            "{voters} that are up and connected to {server}" => {
                let other = which.server("server")?;
                super::situations::answers(world, other, id)
            }
            _ => return None,
        })
    };
    let (named, is_old) = (s.servers("names")?, which.says("voters", "Old voters"));
    let is_exact = |voters: &[ServerId]| match which.index("index") {
        // A leader knows of some copies. Without a leader, they are on the disks.
        Some(index) => {
            let stores = |id: &ServerId| {
                let log = &world.server(*id)?.disk().log;
                Some(log.last_index() >= index && log.entry(index) != Some(&HOLE))
            };
            let mut leaders = world.servers().iter().filter(|it| it.leads()).filter_map(Server::view).peekable();
            let knows = |leader: View| {
                let stored = |id: ServerId| {
                    if id == leader.id { Some(leader.durable) } else { progress(&leader, id).map(|it| it.matched) }
                };
                voters.iter().filter(|id| stored(**id) >= Some(index)).eq(&named)
            };
            if leaders.peek().is_some() {
                leaders.any(knows)
            } else {
                named.iter().all(|id| voters.contains(id) && stores(id) == Some(true))
            }
        }
        None => voters.iter().filter(|id| has(**id) == Some(true)).eq(&named),
    };
    let known = configurations(world).into_iter();
    let mut sets = known.map(|members| if is_old { &members.outgoing } else { &members.voters });
    let (all, need) = (s.count("all")?, s.count("need")?);
    Some(
        named.len() == s.count("have")?
            && need == rules.majority(all)
            && sets.any(|set| set.len() == all && is_exact(set)),
    )
}

/// Returns the configurations that a count may use: those of the servers that are up, and the last committed one of
/// each crashed server. That of the start counts only if there is no other.
fn configurations(world: &World) -> Vec<&Membership> {
    let in_memory = world.servers().iter().filter_map(Server::view).map(|view| view.members);
    let mut known: Vec<_> = in_memory.filter(|members| !members.voters.is_empty()).collect();

    for disk in world.servers().iter().filter(|server| !server.is_up()).map(Server::disk) {
        let mut last_committed = (disk.snapshot.last.index > Index(0)).then_some(&*disk.snapshot.membership);
        for (entry, index) in disk.log.iter().zip(disk.log.base().index.0 + 1..) {
            if let Payload::Membership(members) = &entry.payload
                && world.checker().committed_entry(Index(index)) == Some(entry)
            {
                last_committed = Some(members);
            }
        }
        known.extend(last_committed);
    }

    if known.is_empty() { vec![world.members_at_start()] } else { known }
}

/// Returns a cut link between a running voter and another voter that the reasons why it is not the leader leave out.
pub fn omitted_link(question: Question, world: &World, told: &[String]) -> Option<String> {
    let Question::NotLeader(id) = question else { return None };
    let view = world.server(id).filter(|it| it.runs() && !it.leads())?.view().filter(|it| it.members.votes(id))?;
    let cut = world
        .network()
        .cuts
        .iter()
        .filter(|(a, b)| *a == id && view.members.votes(*b) || *b == id && view.members.votes(*a));
    cut.map(|(from, to)| format!("The link from {from} to {to} is cut.")).find(|sentence| !told.contains(sentence))
}

/// Returns true if what a question asks for is so.
pub fn is_achieved(question: Question, world: &World) -> bool {
    match question {
        Question::NotLeader(id) => world.server(id).is_some_and(Server::leads),
        Question::NoLeader => world.servers().iter().any(Server::leads),
        Question::NotCommitted(index) => world.checker().committed() >= index,
        Question::NotKnown(id, index) => world.server(id).is_some_and(|server| server.commit() >= index),
        Question::Waits(id, None) => world.client(id).is_some_and(|client| client.waits_for().is_none()),
        Question::Waits(id, Some(serial)) => {
            world.client(id).and_then(|it| it.calls(serial).last()?.result.as_ref()).is_some()
        }
    }
}

/// Executes a step and returns true if its sentence describes it.
pub fn takes(s: &Sentence, step: &Step, world: &mut World) -> Option<bool> {
    let (mut moment, trace) = (Moment::at(world), &mut Trace::silent());
    let who = s.subject().map(Who::Server);
    let fits = match step {
        Step::Wait(until) => {
            moment.after.step_until(*until, usize::MAX, trace);
            moment.after.reach(*until);
            s.lasts(until.since(world.now()))?
        }
        Step::Do(action) => {
            moment.advance(Some(action.clone()), trace);
            match s.kind() {
                "{server}'s election timer expires." => *action == Action::Timeout(who?),
                "{server} sends heartbeats." => *action == Action::Heartbeat(who?),
                "{server} restarts." => *action == Action::Restart(who?),
                "{server} resumes." => *action == Action::Resume(who?),
                "The leader starts a leadership transfer to {server}." => {
                    world.leading().is_some() && *action == Action::Transfer { to: who?, via: None }
                }
                "{client} resumes." => matches!(action, Action::ResumeClient(client) if s.says("client", client)),
                "{client} makes one more request: {operation}." => {
                    let Action::Request { operation, by: Some(client), .. } = action else { return Some(false) };
                    s.says("client", client) && s.says("operation", operation)
                }
                "All links are healed." => moment.after.network().cuts.is_empty(),
                "{sender}'s {message} arrives at {receiver}." => events::flights(s, world)
                    .iter()
                    .any(|it| world.select(it.id).map(Action::Deliver).as_ref() == Some(action)),
                _ => false,
            }
        }
    };
    *world = moment.after;
    world.step_until(world.now(), 1_000, trace);
    Some(fits)
}

/// Returns true if a sentence about the result of a search holds. Random steps can refute that there is no way.
pub fn concludes(s: &Sentence, question: Question, world: &World, way: Option<(usize, &World)>) -> Option<bool> {
    let achieves = |count| Some(way?.0 == count && is_achieved(question, way?.1));
    Some(match s.kind() {
        "No step is needed." => achieves(0)?,
        "One step achieves this:" => achieves(1)?,
        "{count} steps achieve this:" => achieves(s.count("count")?)?,
        "The search found no deliveries, timeouts, restarts and link repairs that achieve this. It does not try all sequences." => {
            way.is_none()
        }
        "No sequence of up to {count} deliveries, timeouts, restarts and link repairs achieves this." => !(0..3_000)
            .any(|seed| stumbles_on(question, world.clone(), s.count("count").unwrap_or(0), Chance::new(seed))),
        kind => panic!("the judge does not know the sentence \"{kind}\""),
    })
}

/// Returns true if so many random deliveries, timeouts and link repairs achieve what a question asks for.
fn stumbles_on(question: Question, mut world: World, steps: usize, mut chance: Chance) -> bool {
    (0..steps).any(|_| {
        let mut all: Vec<Action> =
            world.flights().iter().filter_map(|it| world.select(it.id)).map(Action::Deliver).collect();
        all.extend([Action::Heal(Heal::All), Action::Timeout(Who::Server(chance.pick(world.servers()).id))]);
        _ = world.act(chance.pick(&all), &mut Trace::silent());
        is_achieved(question, &world)
    })
}
