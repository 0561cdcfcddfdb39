//! Leadership transfer (thesis §3.10).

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
        let (votes, listens) = (self.members().votes(to), self.members().listens(to));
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
            // From here on a majority may vote for another (thesis §6.4.1).
            self.give_up_read_leases();
            self.send(to, Message::TimeoutNow, out);
        }
    }

    /// An election timeout has passed and this server still leads: it goes on as before.
    pub(crate) fn give_up_transfer(&mut self, rules: &impl RuleSet, out: &mut impl Sink) {
        if let Role::Leader { transfer, .. } = &mut self.role
            && let Some(to) = transfer.take()
        {
            out.note(|| Note::GivesUpTransfer { to });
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
