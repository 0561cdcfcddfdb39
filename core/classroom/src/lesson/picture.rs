//! The picture of a lesson: the ordinary picture of a moment, adjusted so that it shows only what the lesson teaches.

use raft_core::{ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::client::{Call, Client, Verdict};
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::kv_store::{ClientId, Operation, Outcome, Request};
use raft_sim_picture::Moment;
use raft_sim_picture::mechanisms::MechanismSet;
use raft_sim_scenario::Action;

use super::LessonRun;

/// The time before a scripted `timeout` in which the picture lets the timer run down.
const TIMER_RUNDOWN: Time = Time::millis(45);

impl LessonRun {
    /// Returns a moment of this run as the lesson shows it: with its parts, and always with the value of one key.
    pub fn moment<'a>(&'a self, world: &'a World, records: &[Record]) -> Moment<'a> {
        let mut moment = Moment::of(world, records);
        match self.last_request() {
            Some(operation) => moment.key = operation.key(),
            None => moment.clients.clear(),
        }

        if self.broken_at.is_some_and(|event| event <= world.events()) {
            show_harm(&mut moment, world);
        }
        // This must follow `show_harm`, because it keeps the reads that `show_harm` has marked with `is_wronged`.
        hide_overtaken_reads(&mut moment, world);

        self.run_timers_down(&mut moment, world.now());
        for (shown, server) in moment.servers.iter_mut().zip(world.servers()) {
            shown.is_destroyed = !server.is_up() && is_wiped_since_restart(server.id, records);
        }

        moment.show_mechanisms(world, records, MechanismSet::named(&self.scenario.labels));
        if let Some(stop) = self.subject(world) {
            moment.show_cause(world, &stop.cause);
            moment.pointed = stop.pointed;
        }
        moment.show_only(self.parts());
        moment
    }

    fn last_request(&self) -> Option<&Operation> {
        self.scenario.actions().rev().find_map(|action| match action {
            Action::Request { operation, .. } => Some(operation),
            _ => None,
        })
    }

    fn run_timers_down(&self, moment: &mut Moment<'_>, now: Time) {
        for (at, id) in self.timeouts.iter().filter(|(at, _)| *at > now) {
            if let Some(server) = moment.servers.iter_mut().find(|server| server.id == *id) {
                server.shorten_timer(at.since(now), TIMER_RUNDOWN);
            }
        }
    }
}

fn is_wiped_since_restart(server: ServerId, records: &[Record]) -> bool {
    for record in records.iter().rev() {
        match record.what {
            What::Wiped(id) if id == server => return true,
            What::Restarted(id) if id == server => return false,
            _ => {}
        }
    }
    false
}

/// Marks the victims of a violation of linearizability: each reader, and a writer whose saved write no running server
/// has.
fn show_harm(moment: &mut Moment<'_>, world: &World) {
    let is_kept = |operation: &Operation| {
        let mut entries = world.servers().iter().filter(|server| server.is_up()).flat_map(|server| server.log().iter());
        entries.any(|entry| Request::of_entry(entry).is_some_and(|request| request.operation == *operation))
    };
    for client in &mut moment.clients {
        client.is_wronged |= match client.verdict {
            Some(Verdict::Ok(Outcome::Value(_))) => true,
            Some(Verdict::Ok(Outcome::Done)) => !client.operation.is_some_and(is_kept),
            _ => false,
        };
    }

    // A count of copies would only distract from the harm.
    moment.history = None;
}

/// Clears the card of a correct read once another value is saved. Beside "saved", it would look like a lost write.
fn hide_overtaken_reads(moment: &mut Moment<'_>, world: &World) {
    for client in &mut moment.clients {
        if !client.is_wronged && has_overtaken_read(client.id, world) {
            client.operation = None;
            client.verdict = None;
            client.asked = None;
        }
    }
}

fn has_overtaken_read(client: ClientId, world: &World) -> bool {
    let Some(Call { operation: read, result, .. }) = world.client(client).and_then(Client::last_call) else {
        return false;
    };
    let Some((read_at, Verdict::Ok(Outcome::Value(read_value)))) = result else { return false };

    world.clients().iter().filter_map(Client::last_call).any(|call| match (&call.operation, &call.result) {
        (Operation::Set { key, value }, Some((saved_at, Verdict::Ok(_)))) => {
            key == read.key() && saved_at > read_at && read_value.as_ref() != Some(value)
        }
        _ => false,
    })
}
