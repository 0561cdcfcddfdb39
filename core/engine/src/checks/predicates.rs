//! Evaluates the predicates of a scenario. For a predicate that does not hold, describes the actual state.

use alloc::format;
use alloc::string::ToString;
use alloc::vec::Vec;

use raft_core::compact::{self, SortedMap};
use raft_core::{Index, Position, RoleName, Rules, ServerId, Term};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Compare, Field, Got, MAX_LOG, On, Predicate, State, Who};

use super::linearizability;
use super::safety::SafetyProperty;
use crate::world::World;
use crate::world::client::{Client, Verdict};
use crate::world::kv_store::{ClientId, Outcome};
use crate::world::node_host::{Condition, Server};

impl World {
    /// Returns true if a predicate holds now.
    pub fn holds(&self, predicate: &Predicate) -> bool {
        match predicate {
            Predicate::And(parts) => parts.iter().all(|part| self.holds(part)),
            Predicate::Or(parts) => parts.iter().any(|part| self.holds(part)),
            Predicate::Not(inner) => !self.holds(inner),

            Predicate::Is(who, state) => self.resolve_server(*who).is_some_and(|server| is_in_state(server, *state)),
            Predicate::SomeLeader => self.leader_count() > 0,
            Predicate::NoLeader => self.leader_count() == 0,
            Predicate::OneLeader => self.leader_count() == 1,
            Predicate::LeaderIs(who) => self.resolve_server(*who).is_some_and(|server| {
                // With a bug, two servers can lead the highest term.
                server.leads() && self.leading().is_some_and(|leader| leader.term() == server.term())
            }),
            Predicate::Follows(who, leader) => self.is_follower_of(*who, *leader),

            Predicate::Number { who, field, compare, value } => {
                self.resolve_server(*who).is_some_and(|server| compare.holds(&number(server, *field), value))
            }
            Predicate::Vote(who, compare, vote) => self.resolve_server(*who).is_some_and(|server| {
                let expected = vote.and_then(|candidate| self.resolve(candidate).ok());
                compare.holds(&server.voted_for(), &expected)
            }),
            Predicate::Votes(compare, votes) => compare.holds(&self.votes(), votes),
            Predicate::Log(who, compare, terms) => {
                // One more term than the condition has decides every comparison.
                self.resolve_server(*who)
                    .is_some_and(|server| compare.holds(&self.first_terms(server, terms.len() + 1), terms))
            }
            Predicate::Last(who, compare, last) => {
                self.resolve_server(*who).is_some_and(|server| compare.holds(&server.log().last(), last))
            }
            Predicate::Config { who, compare, voters, outgoing } => self.config_of_is(*who, *compare, voters, outgoing),
            Predicate::Joint => self.leading().and_then(Server::view).is_some_and(|view| view.members.is_joint()),
            Predicate::CommitOn { compare, index, on } => self.commit_on(*compare, *index, on),
            Predicate::Value { who, key, compare, value } => self.resolve_server(*who).is_some_and(|server| {
                let actual = server.store().and_then(|store| store.value(key));
                compare.holds(&actual, &Some(&**value))
            }),

            Predicate::Got(client, got) => self.client(*client).is_some_and(|client| has_got(client, got)),
            Predicate::Holds(client, key) => {
                self.client(*client).is_some_and(|client| client.tokens.get(key).is_some())
            }

            Predicate::Quiet => self.flights().is_empty(),
            Predicate::Safe => self.checker.violations().is_empty() && self.problem().is_none(),
            Predicate::Linearizable => matches!(self.linearize(), linearizability::Verdict::Linearizable(_)),
            Predicate::Violated(SafetyProperty::Linearizability) => {
                matches!(self.linearize(), linearizability::Verdict::Broken(_))
            }
            Predicate::Violated(property) => {
                self.checker.violations().iter().any(|violation| violation.property() == *property)
            }
        }
    }

    fn resolve_server(&self, who: Who) -> Option<&Server> {
        self.resolve(who).ok().and_then(|id| self.server(id))
    }

    fn is_follower_of(&self, who: Who, leader: Who) -> bool {
        let Some(view) = self.resolve_server(who).and_then(Server::view) else { return false };
        view.role == RoleName::Follower && view.leader.is_some_and(|id| self.resolve(leader) == Ok(id))
    }

    /// Returns at most `count` terms of a server's log, from index 1.
    fn first_terms(&self, server: &Server, count: usize) -> Vec<Term> {
        (1..).take(count).map_while(|index| self.term_of_entry(server, Index(index))).collect()
    }

    fn leader_count(&self) -> usize {
        self.servers.iter().filter(|server| server.leads()).count()
    }

    /// Returns the votes of each candidate in the newest term, the most first.
    fn votes(&self) -> Vec<u64> {
        votes_of(self.servers.iter().map(|server| (server.term(), server.voted_for())))
    }

    fn commit_on(&self, compare: Compare, index: Index, on: &On) -> bool {
        let satisfies = |server: &Server| compare.holds(&server.commit(), &index);
        match on {
            On::All => self.servers.iter().filter(|server| self.cluster().contains(server.id)).all(satisfies),
            On::Majority => self.cluster().tally(&Rules::PAPER, |id| self.server(id).is_some_and(satisfies)).agreed,
            On::Servers(servers) => servers.iter().all(|who| self.resolve_server(*who).is_some_and(satisfies)),
        }
    }

    fn config_of_is(&self, who: Who, compare: Compare, voters: &[Who], outgoing: &[Who]) -> bool {
        let sorted_ids = |all: &[Who]| {
            let mut ids = self.resolve_all(all).ok()?;
            compact::sort(&mut ids);
            Some(ids)
        };
        let (Some(voters), Some(outgoing)) = (sorted_ids(voters), sorted_ids(outgoing)) else { return false };

        let Some(view) = self.resolve_server(who).and_then(Server::view) else { return false };
        compare.holds(&(&view.members.voters, &view.members.outgoing), &(&voters, &outgoing))
    }

    /// Returns the actual state that contradicts a predicate.
    pub fn finding(&self, predicate: &Predicate) -> Text {
        match predicate {
            Predicate::And(parts) => {
                Text::list(parts.iter().filter(|part| !self.holds(part)).map(|part| self.finding(part)))
            }
            Predicate::Or(parts) => Text::list(parts.iter().map(|part| self.finding(part))),
            Predicate::Not(inner) => self.finding(inner),
            Predicate::Is(who, _) | Predicate::Follows(who, _) => self.describe_server(*who, describe_role),
            Predicate::SomeLeader | Predicate::NoLeader | Predicate::OneLeader | Predicate::LeaderIs(_) => {
                self.describe_leaders()
            }
            Predicate::Number { who, field, .. } => {
                self.describe_server(*who, |server| describe_number(server, *field))
            }
            Predicate::Vote(who, ..) => self.describe_server(*who, describe_vote),
            Predicate::Votes(..) => match self.votes().as_slice() {
                [] => "no server has voted in the newest term".into(),
                votes => text!("the candidates of the newest term have these votes: {votes}", votes = spaced(votes)),
            },
            Predicate::Log(who, ..) => self.describe_server(*who, |server| self.describe_log(server)),
            Predicate::Last(who, ..) => self.describe_server(*who, describe_last_entry),
            Predicate::Config { who, .. } => self.describe_server(*who, describe_configuration),
            Predicate::Joint => self.describe_server(Who::Leader, describe_configuration),
            Predicate::CommitOn { .. } => Text::list(self.servers.iter().map(|server| {
                text!("{server} has commit index {number}", server = server.id, number = server.commit())
            })),
            Predicate::Value { who, key, .. } => self.describe_server(*who, |server| describe_value(server, key)),
            Predicate::Got(client, _) => self.describe_client(*client, describe_answer),
            Predicate::Holds(client, _) => self.describe_client(*client, describe_locks),
            Predicate::Quiet => text!("messages in flight: {count}", count = self.flights().len()),
            Predicate::Linearizable | Predicate::Violated(SafetyProperty::Linearizability) => self.linearize().text(),
            Predicate::Safe | Predicate::Violated(_) => match self.checker.violations() {
                [] => "no safety property is violated".into(),
                [first, ..] => text!(
                    "{property} was violated at {time}",
                    property = Text::verbatim(first.property().name()),
                    time = Text::verbatim(first.at)
                ),
            },
        }
    }

    fn describe_server(&self, who: Who, describe: impl Fn(&Server) -> Text) -> Text {
        match self.resolve(who) {
            Err(error) => error.text(),
            Ok(id) => self.server(id).map_or_else(Text::default, describe),
        }
    }

    fn describe_client(&self, client: ClientId, describe: fn(&Client) -> Text) -> Text {
        self.client(client).map_or_else(|| text!("there is no client {client}", client), describe)
    }

    fn describe_log(&self, server: &Server) -> Text {
        match self.first_terms(server, MAX_LOG + 1).as_slice() {
            [] => empty_log(server),
            // No condition can list so many terms.
            terms if terms.len() > MAX_LOG => describe_last_entry(server),
            terms => text!("{server}'s log has the terms {terms}", server = server.id, terms = spaced(terms)),
        }
    }

    fn describe_leaders(&self) -> Text {
        let leaders: Vec<ServerId> =
            self.servers.iter().filter(|server| server.leads()).map(|server| server.id).collect();
        match leaders.as_slice() {
            [] => "there is no leader".into(),
            [leader] => text!("{leader} is the leader", leader),
            several => text!("{servers} are leaders", servers = Text::list(several)),
        }
    }
}

/// Counts the votes of each candidate in the newest term. The most votes come first.
pub(crate) fn votes_of(servers: impl Iterator<Item = (Term, Option<ServerId>)> + Clone) -> Vec<u64> {
    let newest = servers.clone().map(|(term, _)| term).max();
    let mut votes: SortedMap<ServerId, u64> = SortedMap::new();
    for candidate in servers.filter(|(term, _)| Some(*term) == newest).filter_map(|(_, vote)| vote) {
        *votes.get_or_default(candidate) += 1;
    }

    let mut votes: Vec<u64> = votes.into_values().collect();
    compact::sort_by(&mut votes, |a, b| b.cmp(a));
    votes
}

fn is_in_state(server: &Server, state: State) -> bool {
    let role = server.view().map(|view| view.role);
    match state {
        State::Leader => role == Some(RoleName::Leader),
        State::Follower => role == Some(RoleName::Follower),
        State::PreCandidate => role == Some(RoleName::PreCandidate),
        State::Candidate => role == Some(RoleName::Candidate),
        State::Learner => server.view().is_some_and(|view| view.members.listens(view.id)),
        State::Down => server.condition() == Condition::Down,
        State::Paused => server.condition() == Condition::Paused,
    }
}

fn describe_number(server: &Server, field: Field) -> Text {
    let number = number(server, field);
    match field {
        Field::Term => text!("{server} has term {number}", server = server.id, number),
        Field::Commit => text!("{server} has commit index {number}", server = server.id, number),
        Field::Applied => text!("{server} has applied index {number}", server = server.id, number),
    }
}

fn describe_vote(server: &Server) -> Text {
    match server.voted_for() {
        Some(candidate) => text!("{server} voted for {candidate}", server = server.id, candidate),
        None => text!("{server} has not voted", server = server.id),
    }
}

fn describe_last_entry(server: &Server) -> Text {
    let last = server.log().last();
    if last == Position::default() {
        return empty_log(server);
    }
    text!("{server}'s last entry is {entry}", server = server.id, entry = last)
}

fn describe_value(server: &Server, key: &str) -> Text {
    let key = Text::literal(key);
    match server.store().and_then(|store| store.value(key.as_str())) {
        Some(value) => text!("{server} has {key} = {value}", server = server.id, key, value = Text::literal(value)),
        None => text!("{server} has no value for {key}", server = server.id, key),
    }
}

fn describe_configuration(server: &Server) -> Text {
    let Some(view) = server.view() else { return text!("{server} is down", server = server.id) };
    let members = view.members;
    if members.voters.is_empty() {
        return text!("{server} has no configuration", server = server.id);
    }

    let voters = if members.is_joint() {
        Text::verbatim(format!("{} + {}", spaced(&members.voters), spaced(&members.outgoing)))
    } else {
        spaced(&members.voters)
    };
    text!("{server} has the configuration {voters}", server = server.id, voters)
}

fn empty_log(server: &Server) -> Text {
    text!("{server}'s log is empty", server = server.id)
}

fn spaced(items: &[impl ToString]) -> Text {
    Text::verbatim(items.iter().map(ToString::to_string).collect::<Vec<_>>().join(" "))
}

fn describe_role(server: &Server) -> Text {
    let id = server.id;
    let Some(view) = server.view() else { return text!("{server} is down", server = id) };
    let term = view.term;
    let role = match (view.role, view.leader) {
        (RoleName::Leader, _) => text!("{server} is the leader of term {term}", server = id, term),
        (RoleName::PreCandidate, _) => text!("{server} is a pre-candidate in term {term}", server = id, term),
        (RoleName::Candidate, _) => text!("{server} is a candidate in term {term}", server = id, term),
        (RoleName::Follower, Some(leader)) => {
            text!("{server} follows {leader} in term {term}", server = id, leader, term)
        }
        (RoleName::Follower, None) => text!("{server} is a follower in term {term}", server = id, term),
    };

    let learner = view.members.listens(view.id).then_some("learner");
    let paused = (server.condition() == Condition::Paused).then_some("paused");
    let notes: Vec<Text> = learner.into_iter().chain(paused).map(Text::from).collect();
    if notes.is_empty() { role } else { text!("{role} ({notes})", role, notes = Text::list(notes)) }
}

fn number(server: &Server, field: Field) -> u64 {
    match field {
        Field::Term => server.term().0,
        Field::Commit => server.commit().0,
        Field::Applied => server.applied().0,
    }
}

fn has_got(client: &Client, got: &Got) -> bool {
    let Some((_, verdict)) = client.last_call().and_then(|call| call.result.as_ref()) else { return false };
    match (got, verdict) {
        (Got::Ok, Verdict::Ok(Outcome::Done | Outcome::Value(_) | Outcome::Token(_))) => true,
        (Got::Failed, Verdict::Failed | Verdict::Ok(Outcome::Mismatch(_) | Outcome::OldToken)) => true,
        (Got::Unknown, Verdict::Unknown) => true,
        (Got::Expired, Verdict::Expired) => true,
        (Got::Value(expected), Verdict::Ok(Outcome::Value(value))) => value.as_deref().unwrap_or("none") == &**expected,
        _ => false,
    }
}

/// Returns the locks that a client believes to have.
fn describe_locks(client: &Client) -> Text {
    let keys: Vec<&str> = client.locks().map(|(key, _)| key).collect();
    match keys.as_slice() {
        [] => text!("{client} holds no lock", client = client.id),
        keys => text!("{client} holds {locks}", client = client.id, locks = Text::verbatim(keys.join(", "))),
    }
}

/// Returns the last answer to a client.
fn describe_answer(client: &Client) -> Text {
    let Some(call) = client.last_call() else { return text!("{client} has not sent a request", client = client.id) };
    let Some((_, verdict)) = &call.result else { return text!("{client} has no answer yet", client = client.id) };

    let answer = match verdict {
        Verdict::Ok(Outcome::Done | Outcome::Token(_)) => Text::verbatim("ok"),
        Verdict::Ok(Outcome::Value(Some(value))) => Text::literal(value),
        Verdict::Ok(Outcome::Value(None)) => "no value".into(),
        Verdict::Ok(Outcome::Mismatch(_) | Outcome::OldToken) | Verdict::Failed => Text::verbatim("failed"),
        Verdict::Unknown => Text::verbatim("unknown"),
        Verdict::Expired | Verdict::Ok(Outcome::Expired) => Text::verbatim("expired"),
    };
    text!("{client} got {answer}", client = client.id, answer)
}
