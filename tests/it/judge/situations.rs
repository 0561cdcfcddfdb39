//! The meaning of the captions under the picture. They describe a state, so the world after the event decides. A
//! prediction is tried out on a copy of that world. An arm with two sentences can include a former one, which
//! `captions.rs` expects to be found false.

use std::collections::BTreeSet;

use raft_core::RoleName::{Candidate, PreCandidate};
use raft_core::{Index, Membership, Payload, Position, RuleSet, ServerId, State, Term};
use raft_sim::scenario::{Action, Who};
use raft_sim::world::World;
use raft_sim::world::client::{Attempt, Verdict};
use raft_sim::world::event_log::Trace;
use raft_sim::world::kv_store::{ClientId, Operation, Request};
use raft_sim::world::node_host::{Condition, Server};

use super::events::is_request;
use super::moment::{Moment, progress};
use super::sentence::Sentence;

/// The number of events for which a prediction is tried.
const TRIAL_EVENTS: usize = 60;

/// The indexes at which each server's log has had entries of which terms.
pub type PastEntries = BTreeSet<(ServerId, Index, Term)>;

/// Returns true if a caption holds.
pub fn holds(s: &Sentence, m: &Moment, past: &PastEntries) -> Option<bool> {
    let world = &m.after;
    let named = |name| world.server(s.server(name)?);
    let is = |name, condition| Some(named(name)?.condition() == condition);
    let running = || world.servers().iter().filter(|server| server.runs());
    let has_role = |server: &Server, role| server.runs() && server.view().is_some_and(|view| view.role == role);
    let campaigns = |name| Some(has_role(named(name)?, Candidate));
    let candidates = || running().filter(|server| has_role(server, Candidate));
    let nobody_leads = !world.servers().iter().any(Server::leads);
    // Whatever else a sentence says, its leader is the only one of the highest term that has any.
    if let Some(leader) = named("leader") {
        let is_peer = |server: &&Server| server.leads() && server.term() >= leader.term();
        if !world.servers().iter().filter(is_peer).map(|server| server.id).eq([leader.id]) {
            return Some(false);
        }
    }
    let view = || named("leader")?.view();
    let challenges = || Some(campaigns("rival")? && named("rival")?.term() > view()?.term);
    let has_majority = |name| Some(reaches_majority(m, named(name)?));
    let is_old_leader = || Some(named("old")?.leads() && named("old")?.term() < view()?.term);
    let term_in = |name| named(name)?.log().term(s.index("index")?);
    let has_conflict = || Some(is_old_leader()? && term_in("old")? != term_in("leader")?);
    let too_few = |set: fn(&Membership) -> Option<&Vec<ServerId>>| {
        let told = (s.count("up")?, s.count("all")?, s.count("need"));
        let fits = |members: &Membership| {
            let voters = set(members).filter(|voters| !voters.is_empty())?;
            let runs = |id| world.server(id).is_some_and(Server::runs);
            let (up, need) = (voters.iter().filter(|id| runs(**id)).count(), m.rules().majority(voters.len()));
            let is_told = (told.0, told.1, told.2.unwrap_or(need)) == (up, voters.len(), need);
            Some(is_told && up < need && !m.is_majority(members, runs))
        };
        let deciding = world.servers().iter().filter(|server| nobody_leads || server.leads());
        Some(deciding.filter_map(Server::view).any(|view| fits(view.members) == Some(true)))
    };
    let has_old_log = || {
        let own = named("candidate")?.view()?;
        let accepts = |id| world.server(id).is_some_and(|voter| voter.log().last() <= own.last);
        Some(campaigns("candidate")? && !m.is_majority(own.members, accepts))
    };
    let are_exactly = |is_meant: &dyn Fn(&Server) -> bool| {
        let meant = world.servers().iter().filter(|server| is_meant(server)).map(|server| server.id);
        Some(BTreeSet::from_iter(s.servers("servers")?) == meant.collect())
    };
    let are_down = || are_exactly(&|server| !server.is_up());
    let is_removed = || Some(nobody_leads && !named("old")?.view()?.members.votes(s.server("old")?));
    let is_learner = || Some(view()?.members.listens(s.server("server")?));
    let is_joint = || {
        let members = world.cluster();
        Some(
            members.is_joint()
                && (s.servers("old")?, s.servers("new")?) == (members.outgoing.clone(), members.voters.clone()),
        )
    };
    Some(match s.kind() {
        // Attempts that were given up.
        "{leader} has cancelled the transfer: {server} did not take over within the election timeout of {time}." => {
            view()?.transfer.is_none() && s.server("server") != s.server("leader")
        }
        "{client} has given up after {count} attempts, before a leader was elected." => {
            let mut calls = world.clients().iter().filter_map(|client| client.last_call());
            nobody_leads
                && calls.any(|call| {
                    s.count("count") == Some(call.tries as usize)
                        && matches!(call.result, Some((_, Verdict::Failed | Verdict::Unknown)))
                })
        }

        // Majorities.
        "All servers are down." => !world.servers().iter().any(Server::is_up),
        "No server that is up has a configuration, so none starts an election." => {
            world.servers().iter().filter_map(Server::view).all(|view| view.members.voters.is_empty())
        }
        "Too few voters are running: {up} of {all}, and a majority needs {need}."
        | "Only {up} of {all} servers are up: too few to elect a leader." => {
            too_few(|members| (!members.is_joint()).then_some(&members.voters))?
        }
        "Too few new voters are running: {up} of {all}, and their majority needs {need}." => {
            too_few(|members| members.is_joint().then_some(&members.voters))?
        }
        "Too few old voters are running: {up} of {all}, and their majority needs {need}." => {
            too_few(|members| Some(&members.outgoing))?
        }
        "No server reaches a majority." => !running().any(|server| reaches_majority(m, server)),
        "No server reaches a majority, so no new write can be committed." => {
            running().all(|server| !reaches_majority(m, server) && !commits_a_new_write(world, server))
        }
        "{leader} reaches no majority." => !has_majority("leader")?,
        "{leader} reaches no majority, so it cannot commit a new write." => {
            !has_majority("leader")? && !commits_a_new_write(world, named("leader")?)
        }
        "Links are cut, but the leader {leader} still reaches a majority." => {
            !world.network().cuts.is_empty() && has_majority("leader")?
        }
        "{server} is down, but the leader {leader} still reaches a majority." => {
            is("server", Condition::Down)? && has_majority("leader")?
        }
        "{server} is paused, but the leader {leader} still reaches a majority." => {
            is("server", Condition::Paused)? && has_majority("leader")?
        }
        "{servers} are down, but the leader {leader} still reaches a majority." => {
            are_down()? && has_majority("leader")?
        }
        "{servers} are not running, but the leader {leader} still reaches a majority." => {
            are_exactly(&|server| !server.runs())? && has_majority("leader")?
        }
        "{leader} reaches {have} of {all} voters, which the changed rule counts as a majority." => {
            let (leader, voters) = (view()?.id, view()?.members.all_voters());
            let have = voters.iter().filter(|voter| answers(world, leader, **voter)).count();
            let is_changed = m.edits("majority") || m.edits("joint-majority");
            is_changed && has_majority("leader")? && (have, voters.len()) == (s.count("have")?, s.count("all")?)
        }
        "{leader} leads, but the network loses some of its messages or their replies." => {
            let leader = view()?.id;
            let is_lossy = |from, to| world.settings().of_link(from, to).loss_percent > 0;
            world.ids().any(|other| other != leader && (is_lossy(leader, other) || is_lossy(other, leader)))
        }
        "{leader} leads, but the network holds messages back." => !world.network().holds.is_empty(),

        // Elections.
        "No server leads. Who times out first?" => nobody_leads,
        "{server} has crashed, and no server leads. Who times out first?" => {
            nobody_leads && is("server", Condition::Down)?
        }
        "No server leads. An election starts when a majority grants pre-votes." => {
            nobody_leads && running().any(|server| has_role(server, PreCandidate))
        }
        "{server} has crashed. {candidate} asks for votes." => {
            is("server", Condition::Down)? && campaigns("candidate")?
        }
        "{servers} have crashed, and no server leads. Who times out first?" => nobody_leads && are_down()?,
        "{servers} have crashed. {candidate} asks for votes." => are_down()? && campaigns("candidate")?,
        "{old} is no longer a voter, and has stepped down. No server leads." => is_removed()?,
        "{old} is no longer a voter, and has stepped down. {candidate} asks for votes." => {
            is_removed()? && campaigns("candidate")?
        }
        "{candidate} asks for votes to become leader." => campaigns("candidate")?,
        "{candidate} has too few votes to win term {term}." => {
            campaigns("candidate")? && named("candidate")?.term() == s.term("term")?
        }
        "{candidate} has too few votes: its log is too old to win." => has_old_log()?,
        "{candidate}'s higher term has deposed {old}, but {candidate}'s log is too old to win." => {
            // A crash can take the term away again before it is on the disk.
            let has_slow_disk = world.settings().fsync(s.server("old")?) > raft_core::Time::ZERO;
            has_old_log()? && nobody_leads && (has_slow_disk || named("old")?.term() >= named("candidate")?.term())
        }
        "{candidates} compete for the votes of term {term}."
        | "{candidates} have too few votes to win term {term}."
        | "Split vote: {candidates} have too few votes in term {term}." => {
            let of_term = candidates().filter(|server| Some(server.term()) == s.term("term"));
            let all: Vec<ServerId> = of_term.map(|server| server.id).collect();
            all.len() > 1
                && (s.says("candidates", format!("{} candidates", all.len())) || s.servers("candidates")? == all)
        }
        "{leader} is elected for term {term}." => view()?.term == s.term("term")?,

        // Leaders and their rivals.
        "Term {term} has more than one leader: {leaders}." => {
            let leads = |server: &&Server| server.leads() && Some(server.term()) == s.term("term");
            let all: Vec<ServerId> = world.servers().iter().filter(leads).map(|server| server.id).collect();
            all.len() > 1 && s.servers("leaders")? == all
        }
        "The leader {leader} is paused, so it sends no heartbeats." => is("leader", Condition::Paused)?,
        "{leader} tries to hand its leadership over to {server}." => view()?.transfer == s.server("server"),
        "{leader} hands its leadership over to {rival}, which asks for votes." => {
            challenges()? && view()?.transfer == s.server("rival")
        }
        "{rival} is outside the configuration of {leader}, gets no heartbeats, and asks for votes." => {
            let rival = s.server("rival")?;
            challenges()? && !view()?.members.contains(rival) && progress(&view()?, rival).is_none()
        }
        "{rival} cannot hear {leader}, and asks for votes in a new term."
        | "{rival} has not heard {leader}, and asks for votes in a new term." => {
            challenges()? && !carries(world, view()?.id, s.server("rival")?)
        }
        "{rival} asks for votes in a new term, while {leader} still leads." => challenges()?,
        "Several candidates are cut off from a majority, and {leader} still leads." => {
            candidates().filter(|server| !reaches_majority(m, server)).count() > 1
        }
        "{old} still leads an old term, while {leader} leads term {term}." => {
            is_old_leader()? && view()?.term == s.term("term")?
        }
        "{old} and {leader} both lead, but only the newer one reaches a majority." => {
            is_old_leader()? && has_majority("leader")? && !has_majority("old")?
        }
        "{old} and {leader} both lead, but only {leader} has a majority. Logs conflict at entry {index}." => {
            has_conflict()? && has_majority("leader")? && !has_majority("old")?
        }
        "{old} and {leader} both lead. {write} is stuck on {old}, which reaches no majority." => {
            let old = named("old")?;
            let uncommitted = Index::all(old.commit().next()..=old.log().last_index());
            let mut requests = uncommitted.filter_map(|index| Request::of_entry(old.log().entry(index)?));
            is_old_leader()? && !has_majority("old")? && requests.any(|request| s.says("write", &request.operation))
        }
        "{old} still leads an old term. Its log conflicts with that of {leader} at entry {index}." => has_conflict()?,
        "{leader} is the leader. Its followers wait for its heartbeats." => {
            has_majority("leader")? && running().filter(|server| server.leads()).count() == 1
        }
        "{leader} is the only member, so it is a majority by itself." => {
            view()?.members.all() == [view()?.id] && has_majority("leader")?
        }

        // Membership changes.
        "Joint consensus: a decision needs a majority of the old servers ({old}) and a majority of the new servers ({new})." => {
            is_joint()? && !m.rules().joint_agreement(true, false) && !m.rules().joint_agreement(false, true)
        }
        "Joint consensus of the old servers ({old}) and the new servers ({new}), with a changed rule." => {
            is_joint()? && m.edits("joint-majority")
        }
        "{server} is a learner: it catches up with {leader} before its vote counts." => {
            is_learner()? && answers(world, view()?.id, s.server("server")?)
        }
        "The learner {server} is down, so it cannot catch up with {leader}." => {
            is_learner()? && is("server", Condition::Down)?
        }
        "{leader} waits for the learner {server}, but does not reach it." => {
            is_learner()? && !answers(world, view()?.id, s.server("server")?)
        }
        "{server} has started, and waits until {leader} can add it." => {
            named("server")?.is_up() && !view()?.members.votes(s.server("server")?)
        }
        "{leader} replicates a new configuration with {voters}." => {
            let is_new = view()?.members_index > world.servers().iter().map(Server::commit).max()?;
            is_new && s.numbers("voters")? == [view()?.members.voters.len() as u64]
        }
        "The new configuration with {voters} is committed." => {
            let leader = world.leading()?;
            let Payload::Membership(members) = &leader.log().entry(leader.commit())?.payload else { return None };
            s.numbers("voters")? == [members.voters.len() as u64]
        }
        _ => return holds_of_logs(s, m, past),
    })
}

/// Returns true if a caption about a follower's log or a client's request holds.
fn holds_of_logs(s: &Sentence, m: &Moment, past: &PastEntries) -> Option<bool> {
    let (world, leader) = (&m.after, m.after.leading()?);
    let follower = || world.server(s.server("server")?);
    let terms = || follower()?.log().term(s.index("index")?).zip(leader.log().term(s.index("index")?));
    let client = || world.client(ClientId(s.number("client")? as u32));
    let call = |name| client()?.last_call().filter(|call| s.says(name, &call.operation));
    let waits_for = |name| Some(call(name)?.result.is_none() && client()?.waits_for().is_some());
    let attempts = || world.clients().iter().filter_map(|client| client.waits_for());
    let asks_in_vain = |it: &Attempt| Some(it.open && it.asked == follower()?.id && !follower()?.is_up());
    let will_retry = |it: &Attempt| {
        Some(asks_in_vain(it)? && it.wish.server.is_none() && s.lasts(world.settings().client_timeout())?)
    };
    let copies = || {
        let (id, serial) = (client()?.id, call("write")?.serial);
        let is_it = move |index: &Index| leader.log().entry(*index).is_some_and(|entry| is_request(entry, id, serial));
        Some(Index::all(leader.log().indexes()).filter(is_it))
    };
    let is_stranded = || {
        let old = world.server(s.server("old")?)?;
        let id = client()?.id;
        let call = call("write")?;
        let mut uncommitted =
            Index::all(old.commit().next()..=old.log().last_index()).filter_map(|it| old.log().entry(it));
        Some(call.tries > 1 && !reaches_majority(m, old) && uncommitted.any(|entry| is_request(entry, id, call.serial)))
    };
    // Whatever the leader believes, a majority must have stored the entry at its commit index.
    let is_committed = || {
        let (index, term) = (leader.commit(), leader.log().term(leader.commit())?);
        let has_stored = |id| {
            past.contains(&(id, index, term))
                || world.server(id).is_some_and(|server| server.log().base().index >= index)
        };
        Some(m.is_majority(leader.view()?.members, has_stored))
    };
    Some(match s.kind() {
        "{leader} sends {server} a snapshot: the entries that {server} needs are compacted." => {
            let known = progress(&leader.view()?, follower()?.id)?;
            matches!(known.state, State::Snapshot { .. }) && leader.log().base().index > Index(0)
        }
        "{server} has overwritten its log from entry {index} on with the leader's entries." => {
            let (id, index, (own, leaders)) = (follower()?.id, s.index("index")?, terms()?);
            own == leaders && past.range((id, index, Term(0))..(id, index.next(), Term(0))).count() > 1
        }
        "{server} has lost {write}, which was never confirmed: the leader's log has replaced it." => {
            has_lost(world, follower()?, s.gap("write")?, past)
        }
        "{server} has lost {writes}, which were never confirmed: the leader's log has replaced them." => {
            let server = follower()?;
            s.gap("writes")?.replace(" and ", ", ").split(", ").all(|write| has_lost(world, server, write, past))
        }
        "{old} could not commit {write}, so {client} retries on the other side of the partition." => {
            is_stranded()? && world.is_cut(s.server("old")?, client()?.waits_for()?.asked)
        }
        "{old} could not commit {write}. {client} retried on the other side, where {leader} saved it." => {
            is_stranded()? && matches!(call("write")?.result, Some((_, Verdict::Ok(_))))
        }
        "The log of {server} conflicts with the leader's at entry {index}." => terms()?.0 != terms()?.1,
        "{server} is behind, and needs the missing entries from {leader}." => {
            follower()?.log().last_index() < leader.log().last_index()
        }
        "Several clients wait, and still look for the leader {leader}." => {
            attempts().count() > 1 && attempts().all(|it| it.asked != leader.id)
        }
        "Several clients wait, and not all have found the leader {leader} yet." => {
            attempts().count() > 1 && attempts().any(|it| it.asked != leader.id)
        }
        "Several clients wait for the leader {leader} to commit their writes and answer." => {
            attempts().count() > 1 && attempts().all(|it| it.asked == leader.id && !it.wish.operation.is_read())
        }
        "Several clients wait for answers from the leader {leader}." => {
            attempts().count() > 1 && attempts().all(|it| it.asked == leader.id)
        }
        "{client} waits for an answer from {server}, which is down." => asks_in_vain(client()?.waits_for()?)?,
        "{client} asks {server}, which is down. It tries another server after {time}." => {
            will_retry(client()?.waits_for()?)?
        }
        "Several clients ask {server}, which is down. Each tries another server after {time}." => {
            attempts().filter(|it| will_retry(it) == Some(true)).count() > 1
        }
        "{client} waits for the answer to {request}." => waits_for("request")?,
        "{client} wants to write {write}, and needs the leader {leader}." => {
            waits_for("write")? && client()?.waits_for()?.asked != leader.id
        }
        "{client} writes {write}, which the leader {leader} must store on a majority." => waits_for("write")?,
        "{leader} has {write} from an older term. {client} waits for its commit." => {
            let is_old = |index| index > leader.commit() && leader.log().term(index) < Some(leader.term());
            waits_for("write")? && copies()?.any(is_old) && client()?.waits_for()?.asked == leader.id
        }
        "{leader} counts {write} as committed. {client} still waits for the answer." => {
            waits_for("write")? && copies()?.next()? <= leader.commit()
        }
        "{write} is committed. {client} still waits for the answer." => {
            waits_for("write")? && copies()?.next()? <= leader.commit() && is_committed()?
        }
        "{client} hears “saved”: {write} is committed." => {
            matches!(call("write")?.result, Some((_, Verdict::Ok(_)))) && is_committed()?
        }
        // A sentence without a meaning is reported like a false one.
        _ => return None,
    })
}

/// Returns true if a server once had an entry with a write whose client has never heard of a success.
fn has_lost(world: &World, server: &Server, write: &str, past: &PastEntries) -> bool {
    let is_unconfirmed = |&(_, index, term): &(ServerId, Index, Term)| {
        let Payload::Command(command) = world.checker().created_payload(Position { term, index })? else {
            return None;
        };
        let request = Request::decode(command).filter(|it| it.operation.to_string() == write)?;
        let mut calls = world.client(request.client?)?.calls(request.serial);
        Some(server.log().term(index) != Some(term) && !calls.any(|it| matches!(it.result, Some((_, Verdict::Ok(_))))))
    };
    past.iter().any(|entry| entry.0 == server.id && is_unconfirmed(entry) == Some(true))
}

fn carries(world: &World, from: ServerId, to: ServerId) -> bool {
    !world.is_cut(from, to) && world.settings().of_link(from, to).loss_percent < 100
}

/// Returns true if a request and its reply can get through. A server answers itself.
pub fn answers(world: &World, asker: ServerId, other: ServerId) -> bool {
    let is_connected = asker == other || carries(world, asker, other) && carries(world, other, asker);
    is_connected && world.server(other).is_some_and(Server::runs)
}

fn reaches_majority(m: &Moment, server: &Server) -> bool {
    let members = server.view().map(|view| view.members).filter(|members| !members.voters.is_empty());
    server.runs() && members.is_some_and(|members| m.is_majority(members, |id| answers(&m.after, server.id, id)))
}

/// Gives a leader a write in a copy of the world, and returns true if it applies this write in its term.
fn commits_a_new_write(world: &World, leader: &Server) -> bool {
    let (mut copy, mut trace) = (world.clone(), Trace::silent());
    let operation = Operation::Set { key: "trial".into(), value: "1".into() };
    let by = world.clients().iter().find(|client| client.waits_for().is_none()).map(|client| client.id);
    _ = copy.act(&Action::Request { operation, to: Some(Who::Server(leader.id)), by }, &mut trace);
    for _ in 0..TRIAL_EVENTS {
        let is_in_office = |server: &&Server| server.leads() && server.term() == leader.term();
        let Some(later) = copy.server(leader.id).filter(is_in_office) else { return false };
        if later.store().and_then(|store| store.value("trial")).is_some() {
            return true;
        }
        copy.step(&mut trace);
    }
    false
}
