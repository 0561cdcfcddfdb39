//! The reason why the leader that appended an entry did not commit it, before a leader without the entry took over.

use raft_core::Position;
use raft_sim_engine::world::event_log::What;
use raft_sim_scenario::text::Text;

use super::{Claim, Inspector, Reason};
use crate::facts::copies::holds;

impl Inspector<'_> {
    /// Explains an entry, and adds what led there if it is lost, or a newer leader lacks it.
    pub(super) fn entry_with_past(&self, entry: Position) -> Reason {
        let reason = self.entry(entry);
        let is_open = entry.index > self.world.checker().committed();
        let is_left_out =
            self.world.leading().is_some_and(|leader| leader.term() > entry.term && !holds(self.world, leader, entry));

        // With a deviation, such an entry may have been committed.
        if (reason.claim == Claim::Lost || (is_open && is_left_out))
            && !self.may_deviate()
            && let Some(cause) = self.failed_replication(entry)
        {
            return reason.after(cause);
        }
        reason
    }

    fn failed_replication(&self, entry: Position) -> Option<Text> {
        let creation = self.creation_of(entry)?;
        let leadership = self.newest_leadership(self.records.len(), &|leadership| leadership.term == entry.term)?;
        let leader = leadership.leader;
        let end = self.end_of_office(leadership);

        if let Some(cause) = self.past_isolation(leader, creation..end.unwrap_or(self.records.len()).max(creation)) {
            return Some(text!("{leader} could not commit the entry while {cause}", leader, cause));
        }
        if let Some(cause) = self.challenge(leadership) {
            return Some(text!("the leadership changed because {cause}", cause));
        }
        Some(match self.records[end?].what {
            What::Crashed(..) => text!("{leader} crashed before it could commit the entry", leader),
            _ => text!("{leader} stepped down before it could commit the entry", leader),
        })
    }
}
