//! The host of a server that runs Multi-Paxos.
//!
//! Most effects of a Multi-Paxos node are *common* with Raft. They move from the node's own outbox to `trace.outbox`,
//! where `effects.rs` executes them. This module executes the others: votes that carry entries, and notes.

use alloc::boxed::Box;
use alloc::collections::VecDeque;
use alloc::sync::Arc;

use raft_core::{Durable, Index, Membership, ServerId, Sink, Timer};
use raft_paxos::{Effect, Input, Node, Outbox};
use raft_sim_scenario::{Protocol, Who};

use super::actions::ActError;
use super::event_log::{Trace, What};
use super::network::{Parcel, Place};
use super::participant::Participant;
use super::server_summary::{ServerSummary, heartbeat_sender};
use crate::world::World;

impl World {
    /// Returns a server that starts from this disk. Its first effects are in the outbox.
    pub(super) fn new_paxos(&mut self, id: ServerId, disk: &Durable, commit: Index, trace: &mut Trace) -> Participant {
        let mut out = Outbox { is_deaf: trace.outbox.is_deaf(), ..Outbox::default() };
        let node = Node::start(id, self.config_of(id), disk.clone(), commit, &mut out);
        self.forward_effects(id, &mut out, trace);
        Participant::Paxos(Box::new(node))
    }

    /// Gives a server an input, and those that follow at once, and executes its effects.
    pub(super) fn drive_paxos(&mut self, id: ServerId, input: Option<Input>, trace: &mut Trace) {
        let rules = self.setup.in_force.paxos();
        let known_violations = self.checker.violations().len();
        let mut out = Outbox { is_deaf: trace.outbox.is_deaf(), ..Outbox::default() };
        let mut inputs = VecDeque::from_iter(input);

        loop {
            self.execute_effects(id, trace);
            inputs.extend(trace.inputs.drain(..).map(Input::Common));
            let Some(input) = inputs.pop_front() else { break };

            let Some(process) = self.process_mut(id) else { break };
            let heartbeat_from = if let Input::Common(input) = &input { heartbeat_sender(input) } else { None };
            let before = ServerSummary::of(&process.node);

            let Participant::Paxos(node) = &mut process.node else { break };
            let is_message = matches!(input, Input::Common(raft_core::Input::Message(_)));
            node.step(input, &rules, &mut out);
            process.requests.follow_step(is_message, node.withheld_messages());
            let after = ServerSummary::of(&process.node);
            self.after_server_step(id, before, after, heartbeat_from, trace);
            self.forward_effects(id, &mut out, trace);
        }

        self.report_violations(known_violations, trace);
    }

    /// Empties the node's outbox. To keep the order, the common effects so far are executed before each vote and each
    /// note. Those after the last one stay in `trace.outbox`.
    fn forward_effects(&mut self, id: ServerId, out: &mut Outbox, trace: &mut Trace) {
        for effect in out.effects.drain(..) {
            match effect {
                Effect::Common(effect) => trace.outbox.push(effect),
                Effect::Vote(vote) => {
                    self.execute_effects(id, trace);
                    self.checker.record_message(self.now, &vote.envelope());
                    self.send_with(
                        Place::Server(id),
                        Place::Server(vote.to),
                        Parcel::Raft(vote.envelope()),
                        Some(vote),
                    );
                }
                Effect::Note(note) => {
                    self.execute_effects(id, trace);
                    trace.marks.add_paxos(id, &note);
                    self.record(&mut trace.recorder, || What::Paxos(id, note));
                }
            }
        }
    }

    /// Starts the expired election timer of a server that may start elections again. A node of Raft does so itself.
    pub(super) fn resume_paxos_elections(&mut self, id: ServerId) {
        let is_idle = self
            .server(id)
            .is_some_and(|server| server.is_up() && !server.leads() && server.election_timer().is_none());
        if is_idle && self.protocol() == Protocol::MultiPaxos && !self.has_programs() {
            self.arm(id, Timer::Election.into(), &self.settings.election_timeout(id));
        }
    }

    /// Restarts one server with a member less, as an operator does who edits its configuration file. Only a bug allows
    /// this.
    pub(super) fn edit_members(&mut self, id: ServerId, removed: ServerId, trace: &mut Trace) -> Result<(), ActError> {
        self.crash(Who::Server(id), trace)?;
        self.on_disk(id, |disk| {
            // A server never removes itself.
            let voters = disk.snapshot.membership.voters.iter().copied();
            let remaining = voters.filter(|voter| *voter != removed || *voter == id);
            disk.snapshot.membership = Arc::new(Membership::of(remaining));
        });
        self.restart(Who::Server(id), trace)
    }
}
