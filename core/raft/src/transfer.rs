//! Leadership transfer (thesis §3.10).
//!
//! The leader stops accepting commands, waits until the target has its whole log, and sends it TimeoutNow. The target
//! starts an election before any other server times out, so it usually wins, and its newer term makes the old leader
//! step down.

use crate::ids::ServerId;
use crate::message::Message;
use crate::node::{Node, Role};
use crate::note::{Cause, Note};
use crate::rules::RuleSet;
use crate::step::{Effect, Sink, Timer};

impl Node {
    /// Starts a leadership transfer. The leader accepts no new commands, sends the target its missing entries, and then
    /// sends it a TimeoutNow request.
    pub(crate) fn transfer(&mut self, to: ServerId, rules: &impl RuleSet, out: &mut impl Sink) {
        let votes = self.members().votes(to);
        let listens = self.members().listens(to);
        let Role::Leader { transfer, .. } = &mut self.role else { return };
        if to == self.id || !votes {
            return out.note(|| Note::RefusesTransfer { to, listens });
        }
        // A repeated request must not extend the time in which the leader accepts no commands.
        if *transfer == Some(to) {
            return;
        }

        *transfer = Some(to);
        out.note(|| Note::HandsOver { to });
        let timeout = self.config.election_timeout.start;
        out.push(Effect::Arm(Timer::Transfer, timeout..timeout));
        self.continue_transfer(to, rules, out);
    }

    /// Continues the transfer after an acknowledgement: the target may have caught up now.
    pub(crate) fn continue_transfer(&mut self, server: ServerId, rules: &impl RuleSet, out: &mut impl Sink) {
        let last = self.log().last_index();
        let Role::Leader { transfer: Some(to), .. } = self.role else { return };
        let matched = self.progress_of(to).map(|progress| progress.matched);
        if to == server && matched.is_some_and(|matched| rules.may_hand_over(matched, last)) {
            out.note(|| Note::TellsToStand { to });
            // Voters will accept the target even while they hear from this leader (thesis §6.4.1).
            self.give_up_read_leases();
            self.send(to, Message::TimeoutNow, out);
        }
    }

    /// Cancels a transfer that has not finished within an election timeout. The leader accepts commands again.
    pub(crate) fn give_up_transfer(&mut self, rules: &impl RuleSet, out: &mut impl Sink) {
        if let Role::Leader { transfer, .. } = &mut self.role
            && let Some(to) = transfer.take()
        {
            out.note(|| Note::GivesUpTransfer { to });
            // A membership change may have waited for the transfer.
            self.continue_reconfiguration(rules, out);
        }
    }

    /// Starts an election at once, without pre-votes, because the leader has asked for it.
    pub(crate) fn receive_timeout_now(&mut self, from: ServerId, rules: &impl RuleSet, out: &mut impl Sink) {
        match self.role {
            Role::Leader { .. } => out.note(|| Note::IgnoresLate { from }),
            _ => self.campaign(Cause::TimeoutNow, rules, out),
        }
    }
}
