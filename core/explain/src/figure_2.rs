//! Figure 2 of the paper, live: the fields of a message, and the checks that its receiver makes.
//!
//! This module decides nothing. It gives the message to a copy of the receiver, watches the rules that this copy asks,
//! and puts their answers into words. A broken rule therefore shows as broken.
//!
//! The result is a *card*. Each [`Check`] on it is a question or a step of Figure 2 with the real values, and the
//! *verdict* says what the receiver does in the end.

mod delivery;
mod replies;
mod requests;

use alloc::vec::Vec;

use raft_core::{Effect, Envelope, Index, Input, Message, Node, Note, Outbox, RoleName, ServerId, Term, Timer};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Trace, What};
use raft_sim_engine::world::network::{Flight, Parcel};
use raft_sim_engine::world::run::Run;
use raft_sim_picture::card::{Check, MessageFacts};
use raft_sim_scenario::rule::{AskedRule, Value, WatchedRules};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Protocol, Select, Which};

pub(crate) use self::delivery::{Delivery, MoveLog};
pub use self::replies::pipelining_note;
pub(crate) use self::replies::progress;
use crate::message;

/// Returns the card of a message before its delivery.
pub fn fields(world: &World, flight: &Flight) -> MessageFacts {
    let mut card = MessageFacts {
        name: message::name(world, flight),
        route: text!("{from} to {to}", from = flight.from, to = flight.to),
        fields: message::fields(world, flight).into_iter().map(|field| (field.name, field.value)).collect(),
        ..MessageFacts::default()
    };

    if let Parcel::Raft(envelope) = &flight.parcel {
        card.term = envelope.term;
        if world.protocol() == Protocol::Raft {
            card.notes.extend(replies::refusal(world, envelope));
            mark_additions(&mut card, &envelope.message);
        }
    }
    card
}

/// Marks what a reader cannot look up in Figure 2.
fn mark_additions(card: &mut MessageFacts, message: &Message) {
    let note = match message {
        Message::AppendEntries { .. } | Message::RequestVote { .. } | Message::RequestVoteReply { .. } => return,
        // A reply repeats the heartbeat round of its AppendEntries. Round 0 marks the reply to a snapshot.
        Message::AppendAccepted { round: 0, .. } => {
            text!("* Not in Figure 13: the follower acknowledges a whole snapshot like entries.")
        }
        Message::AppendAccepted { .. } => text!("* Not in Figure 2: it says which entries this acknowledges."),
        Message::AppendRefused { .. } => {
            text!("* Not in Figure 2: the hint is the last entry that can match, and lastIndex ends the log.")
        }
        _ => return card.notes.push(text!("Figure 2 does not have this message.")),
    };

    let names = card.fields.iter().map(|(name, _)| *name);
    card.marked = names.filter(|name| !["term", "success"].contains(name)).collect();
    card.notes.push(note);
}

/// Returns the card of a message with what happens if it arrives now.
pub fn on_arrival(world: &World, flight: &Flight) -> MessageFacts {
    let mut card = fields(world, flight);
    let Some(select) = world.select(flight.id) else { return card };

    let mut after = world.clone();
    if let Some(log) = MoveLog::of(|trace| after.act(&Action::Deliver(select), trace).is_ok()) {
        Delivery { flight, before: world, after: &after, log: &log }.explain(&mut card);
    }
    card
}

/// Returns the card of the message that the next event of a run delivers by hand; `None` for any other event.
pub fn next_delivery(run: &Run) -> Option<MessageFacts> {
    let step = run.scenario().steps.get(run.steps_done())?;
    if !is_single_delivery(&step.actions) {
        return None;
    }

    // A copy of the run shows whether the step is the next event, and which message it selects.
    let mut after = run.clone();
    let mut trace = Trace::new();
    after.step(&mut trace);
    if after.steps_done() <= run.steps_done() {
        return None;
    }

    let id = trace.drain().find_map(|record| match record.what {
        What::Waits(trip) | What::WaitsForDisk(trip) => Some(trip.id),
        other => other.ended_trip().map(|(trip, _)| trip.id),
    })?;
    let flight = run.world().flights().into_iter().find(|flight| flight.id == id)?;
    Some(on_arrival(run.world(), flight))
}

/// Returns true if the actions deliver one message, and are otherwise only settings and remarks.
fn is_single_delivery(actions: &[Action]) -> bool {
    let mut moves = actions.iter().filter(|action| !matches!(action, Action::Set(_)) && !action.is_remark());
    let delivers_one =
        matches!(moves.next(), Some(Action::Deliver(Select { which: Which::Oldest | Which::Nth(_), .. })));
    delivers_one && moves.next().is_none()
}

/// The step of a server that receives a message.
struct Arrival<'a> {
    envelope: &'a Envelope,
    before: &'a Node,
    after: Node,
    notes: Vec<Note>,
    asked: Vec<AskedRule>,
    restarts_timer: bool,
}

impl<'a> Arrival<'a> {
    /// Returns `None` unless the receiver runs the Raft of this project.
    fn of(world: &'a World, flight: &'a Flight) -> Option<Arrival<'a>> {
        let Parcel::Raft(envelope) = &flight.parcel else { return None };
        let before = node(world, envelope.to)?;

        let mut after = before.clone();
        let mut outbox = Outbox::default();
        let rules = WatchedRules::new(&world.in_force().rules);
        after.step(Input::Message(envelope.clone()), &rules, &mut outbox);

        let mut notes = Vec::new();
        let mut restarts_timer = false;
        for effect in outbox.drain() {
            match effect {
                Effect::Note(note) => notes.push(note),
                Effect::Arm(Timer::Election, _) => restarts_timer = true,
                _ => {}
            }
        }
        Some(Arrival { envelope, before, after, notes, asked: rules.into_answers(), restarts_timer })
    }

    /// Adds the checks and the verdict.
    fn explain(&self, card: &mut MessageFacts, delivery: &Delivery<'_>) {
        match &self.envelope.message {
            Message::AppendEntries { previous, entries, commit, .. } => {
                self.append_entries(card, *previous, entries, *commit);
            }
            Message::RequestVote { last, .. } => self.request_vote(card, *last),
            Message::RequestVoteReply { refused } => self.vote_reply(card, *refused),
            Message::AppendAccepted { .. } | Message::AppendRefused { .. } => self.append_reply(card, delivery),
            _ => {}
        }

        // Unless a check is already marked as deciding, the last one that the receiver has reached decides.
        if !card.checks.iter().any(|check| check.decides)
            && let Some(last) = card.checks.iter_mut().rfind(|check| check.passes.is_some())
        {
            last.decides = true;
        }
    }

    fn receiver(&self) -> ServerId {
        self.envelope.to
    }

    /// Returns the receiver's term before the message.
    fn own_term(&self) -> Term {
        self.before.brief().term
    }

    /// Returns the first answer of a rule, by its name in scenarios; `None` if the receiver has not asked it.
    fn rule_answer(&self, rule: &str) -> Option<bool> {
        self.asked.iter().find(|asked| asked.rule.name() == rule).map(|asked| asked.answer == Value::Truth(true))
    }

    fn find_note<T>(&self, read: impl Fn(&Note) -> Option<T>) -> Option<T> {
        self.notes.iter().find_map(read)
    }

    /// Returns a check that the receiver has reached. `facts` are the real values. The check counts as broken if one of
    /// `rules` has answered otherwise than the paper's.
    fn check(&self, question: Text, facts: Text, passes: bool, rules: &[&str]) -> Check {
        let broken = self.asked.iter().find(|asked| asked.is_broken && rules.contains(&asked.rule.name()));
        let remark =
            broken.map(|asked| text!("The rule {rule} is broken here.", rule = Text::verbatim(asked.rule.name())));

        let mut check = unreached(question);
        check.answer = Text::sentences([facts].into_iter().chain(remark));
        check.passes = Some(passes);
        check.is_broken = broken.is_some();
        check
    }

    fn step_down(&self) -> Option<Text> {
        let steps_down = self.before.role() != RoleName::Follower && self.after.role() == RoleName::Follower;
        steps_down.then(|| text!("{server} steps down.", server = self.receiver()))
    }

    /// Returns the comparison of the message's term with the receiver's.
    fn compare_terms(&self) -> Text {
        let term = self.envelope.term;
        let own = self.own_term();
        let server = self.receiver();
        match term.cmp(&own) {
            core::cmp::Ordering::Equal => text!("Both are {term}.", term),
            core::cmp::Ordering::Less => text!("{term} is older than {own}.", term, own),
            _ if self.after.brief().term == term => {
                text!("{term} is newer than {own}, so {server} adopts it.", term, own, server)
            }
            _ => text!("{term} is newer than {own}.", term, own),
        }
    }
}

/// Returns the commit index that a message would give its receiver now; `None` unless that runs this project's Raft.
pub(crate) fn commit_after(world: &World, flight: &Flight) -> Option<Index> {
    Arrival::of(world, flight).map(|arrival| arrival.after.brief().commit)
}

/// Returns the Raft of a server; `None` if it is down, or runs another implementation.
pub(crate) fn node(world: &World, id: ServerId) -> Option<&Node> {
    world.server(id)?.process()?.node.raft()
}

fn unreached(question: Text) -> Check {
    Check { question, ..Check::default() }
}

/// Puts "Yes." or "No." before the facts.
fn answered(is_true: bool, facts: Text) -> Text {
    Text::sentences([if is_true { text!("Yes.") } else { text!("No.") }, facts])
}

/// Ends the checks at the first one that fails, and lists the later ones as not reached.
fn stop_at_failure(mut checks: Vec<Check>) -> Vec<Check> {
    if let Some(failed) = checks.iter().position(|check| check.passes != Some(true)) {
        for check in &mut checks[failed + 1..] {
            *check = unreached(check.question.clone());
        }
    }
    checks
}
