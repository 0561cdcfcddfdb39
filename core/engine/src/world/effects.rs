//! The loop that drives a server. The protocol does no I/O: it takes an *input*, such as a message, and returns
//! *effects*, such as messages to send and data to write. The world executes these on its simulated network and disks.
//!
//! Besides recording events, [`Trace`] holds the buffers of this loop: the outbox of effects and the pending inputs.

use raft_core::{Effect, Envelope, Input, Note, ServerId};
use raft_sim_scenario::Protocol;

use super::event_log::{Trace, What};
use super::network::{Parcel, Place};
use super::node_host::Server;
use super::participant::Participant;
use super::server_summary::{ServerSummary, heartbeat_sender};
use crate::world::{World, server_index};

impl World {
    /// Executes a server's effects and gives it the inputs that follow at once, such as a completed write of a fast
    /// disk, until no effect is left. `input` is `None` if the caller has already put effects in the outbox.
    pub(crate) fn drive_server(&mut self, id: ServerId, input: Option<Input>, trace: &mut Trace) {
        // External programs can take the place of the built-in servers.
        if self.has_programs() {
            return self.drive_program(id, input, trace);
        }
        if self.protocol() == Protocol::MultiPaxos {
            return self.drive_paxos(id, input.map(Into::into), trace);
        }

        if input.as_ref().is_some_and(|input| !matches!(input, Input::TimerFired(_))) {
            self.end_overdue_leases(id, trace);
        }

        let mut first_input = input;
        let known_violations = self.checker.violations().len();
        let mut after_last_step = None;
        loop {
            self.execute_effects(id, trace);
            let Some(input) = first_input.take().or_else(|| trace.inputs.pop_front()) else { break };

            // The fields are borrowed separately, so that the rules can be read while the server changes.
            let server = server_index(&self.servers, id).and_then(|index| self.servers.get_mut(index));
            let Some(process) = server.and_then(Server::process_mut) else { break };
            let heartbeat_from = heartbeat_sender(&input);
            // Only the server's own steps change this state, so it need not be read again between two of them.
            let before = after_last_step.unwrap_or_else(|| ServerSummary::of(&process.node));

            let Participant::Raft(node) = &mut process.node else { break };
            let is_message = matches!(input, Input::Message(_));
            node.step(input, &self.setup.in_force.rules, &mut trace.outbox);
            process.requests.follow_step(is_message, node.withheld_messages());
            let after = ServerSummary::of(&process.node);
            after_last_step = Some(after);
            // The checks read the step's effects, so they come before the next iteration empties the outbox.
            self.after_server_step(id, before, after, heartbeat_from, trace);
        }

        // All servers share this buffer, so no input may remain for the next one.
        trace.inputs.clear();
        self.report_violations(known_violations, trace);
        // These steps may have completed a request to add a server, or elected a leader that must repeat it.
        self.continue_joins(id, trace);
    }

    /// Executes the effects in the outbox. An effect that completes at once queues its result in `trace.inputs`.
    pub(super) fn execute_effects(&mut self, id: ServerId, trace: &mut Trace) {
        let Trace { outbox, recorder, inputs, marks, .. } = trace;
        for effect in outbox.drain() {
            match effect {
                Effect::Send(envelope) => {
                    // The checker compares the message with the sender's earlier ones: its term must not decrease.
                    self.checker.record_message(self.now, &envelope);
                    self.send_envelope(envelope);
                }
                Effect::Arm(timer, range) => self.arm(id, timer.into(), &range),
                Effect::Disarm(timer) => self.disarm(id, timer.into()),
                Effect::Persist(token, write) => {
                    self.check_write(id, &write);
                    if let Some(token) = self.persist(id, token, write, recorder) {
                        inputs.push_back(Input::Persisted(token));
                    }
                }
                Effect::Apply(range) => {
                    self.apply(id, *range.start(), *range.end(), recorder);
                    inputs.push_back(Input::Applied(*range.end()));
                    if let Some(compact) = self.due_snapshot(id, *range.end()) {
                        inputs.push_back(compact);
                    }
                }
                Effect::Restore(snapshot) => self.restore(id, &snapshot),
                Effect::Read(read, answer) => self.handle_read_answer(id, read, answer),
                Effect::Answer(proposal, answer) => self.handle_proposal_answer(id, proposal, answer),
                Effect::Note(note) => {
                    // The explorer keeps its own list of the servers' decisions.
                    marks.add(id, &note);
                    let has_won = matches!(note, Note::Leads { .. });
                    self.record(recorder, || What::Decided(id, note));
                    if has_won {
                        self.record_restarted_ttls(id, recorder);
                    }
                }
            }
        }
    }

    fn send_envelope(&mut self, envelope: Envelope) {
        let from = Place::Server(envelope.from);
        let to = Place::Server(envelope.to);
        self.send(from, to, Parcel::Raft(envelope));
    }
}
