//! A stand-in for the user's program, and the part of the page that asks it.

use std::collections::BTreeMap;

use raft_core::{RoleName, ServerId, Term, Time};
use raft_sim_scenario::{Scenario, format, parse};
use raft_sim_suite::run::{Until, play_on};
use raft_sim_suite::{Answer, Effect, Input, InputContext, Programs, Reply, Report};

use crate::state::playback::{Edit, MAX_EVENTS_PER_SEEK, Playback, SearchEnd};

/// A user's program that has only Raft's election. Its messages are texts such as `ask 3`.
#[derive(Default)]
struct Election(BTreeMap<ServerId, Voter>);

#[derive(Default)]
struct Voter {
    peers: Vec<ServerId>,
    term: u64,
    has_voted: bool,
    /// The votes for this server in its term.
    votes: usize,
}

impl Voter {
    fn leads(&self) -> bool {
        2 * self.votes > self.peers.len() + 1
    }

    fn send(&self, to: ServerId, kind: &str) -> Effect {
        Effect::Send { to, kind: None, body: format!("{kind} {}", self.term).into() }
    }

    /// Sends a message to all peers, and restarts the timer.
    fn broadcast(&self, kind: &str) -> Vec<Effect> {
        self.peers.iter().map(|peer| self.send(*peer, kind)).chain([self.timer()]).collect()
    }

    fn timer(&self) -> Effect {
        let millis = if self.leads() { 90..100 } else { 150..300 };
        Effect::SetTimer { timer: "timer".into(), after: Time::millis(millis.start)..Time::millis(millis.end) }
    }

    fn receive(&mut self, from: ServerId, body: &str) -> Vec<Effect> {
        let (kind, term) = body.split_once(' ').expect("a kind and a term");
        let term: u64 = term.parse().expect("a term");
        if term > self.term {
            self.term = term;
            self.has_voted = false;
            self.votes = 0;
        }

        match kind {
            _ if term < self.term => Vec::new(),
            "ask" if !self.has_voted => {
                self.has_voted = true;
                vec![self.send(from, "yes"), self.timer()]
            }
            "yes" => {
                self.votes += 1;
                if self.leads() { self.broadcast("beat") } else { Vec::new() }
            }
            "beat" => vec![self.timer()],
            _ => Vec::new(),
        }
    }
}

impl Programs for Election {
    fn step(&mut self, server: ServerId, input: &Input, _: InputContext) -> Reply {
        let voter = self.0.entry(server).or_default();
        let effects = match input {
            Input::Start(start) => {
                voter.peers = start.voters.iter().copied().filter(|id| *id != server).collect();
                vec![voter.timer()]
            }
            Input::Timer(_) if voter.leads() => voter.broadcast("beat"),
            Input::Timer(_) => {
                voter.term += 1;
                voter.has_voted = true;
                voter.votes = 1;
                voter.broadcast("ask")
            }
            Input::Message { from, body } => voter.receive(*from, body),
            _ => Vec::new(),
        };

        let role = match voter.votes {
            0 => RoleName::Follower,
            _ if voter.leads() => RoleName::Leader,
            _ => RoleName::Candidate,
        };
        let report = Report { role: Some(role), term: Some(Term(voter.term)), ..Report::default() };
        Ok(Answer { effects, report, ..Answer::default() })
    }

    fn stop(&mut self, server: ServerId) {
        self.0.remove(&server);
    }
}

/// Returns a scenario with the answers of the program, which gets only its text.
pub fn answered(scenario: &Scenario, until: Time) -> Scenario {
    let sent = parse(&format(&scenario.as_played())).expect("a scenario").scenario;
    let programs = play_on(&sent, &mut Until(until), &mut Election::default()).scenario.programs;
    Scenario { programs, ..scenario.clone() }
}

/// Does the work of the page's frames until nothing waits. Returns the result of a search.
pub fn settle(playback: &mut Playback) -> Option<SearchEnd> {
    for _ in 0..1_000 {
        playback.continue_seek();
        let result = playback.continue_search();
        if playback.needs_program() {
            playback.edit(Edit::Answers(answered(playback.scenario(), playback.time_to_ask_for()).programs));
        } else if playback.unfinished.is_some() {
            continue;
        } else if result.is_none() && playback.lacks_history() {
            playback.extend_history(MAX_EVENTS_PER_SEEK);
        } else {
            return result;
        }
    }
    panic!("the move never ends");
}
