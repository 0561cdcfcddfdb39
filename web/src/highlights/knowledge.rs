//! The highlight *Knowledge*: what one server, the *observer*, can know about the others from the messages that it has
//! received.

use raft_core::{Index, Position, ServerId, Term, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Record;
use raft_sim_engine::world::node_host::Server;
use raft_sim_explain::knowledge::{Heard, Knowledge, Said};

/// The knowledge of one server about another.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Belief {
    /// The messages that it has received.
    pub heard: Heard,
    /// The last index at which its log is known to match the other's. For a leader this is `matchIndex`.
    pub matched: Index,
    /// The leader's `nextIndex` for it.
    pub next: Option<Index>,
}

/// The knowledge of a server, and its own log.
pub struct Known<'w> {
    /// The information that can have reached it.
    pub knowledge: Knowledge,
    /// Its knowledge about each other server.
    pub beliefs: Vec<Belief>,
    /// False for programs, whose messages have a format of their own.
    pub reads_messages: bool,
    observer: &'w Server,
}

impl Known<'_> {
    /// Returns the knowledge of a server at this moment.
    pub fn of<'w>(world: &'w World, id: ServerId, records: &[Record]) -> Option<Known<'w>> {
        let observer = world.server(id)?;
        let ids: Vec<ServerId> = world.ids().collect();
        let mut knowledge = Knowledge::of(id, world.now(), &ids, records);
        let reads_messages = !world.has_programs();
        if !reads_messages {
            for heard in &mut knowledge.others {
                heard.said = None;
            }
        }

        // A leader tracks its followers. Any other server has only their last messages.
        let followers = observer.view().map(|view| view.followers).unwrap_or_default();
        let belief = |&heard: &Heard| match followers.iter().find(|progress| progress.server == heard.server) {
            Some(progress) => Belief { heard, matched: progress.matched, next: Some(progress.next) },
            None => Belief { heard, matched: matched_by_last_message(observer, heard), next: None },
        };
        let beliefs = knowledge.others.iter().map(belief).collect();

        Some(Known { knowledge, beliefs, reads_messages, observer })
    }

    /// Returns true if it can know that a server has an entry.
    pub fn knows_entry(&self, server: ServerId, at: Position) -> bool {
        if server == self.observer.id {
            return true;
        }
        let Some(belief) = self.beliefs.iter().find(|belief| belief.heard.server == server) else { return false };
        if !self.reads_messages {
            return belief.heard.until.is_some();
        }

        let is_in_last_message = belief.heard.said.is_some_and(|said| reveals_entry(said, at));
        is_in_last_message || (at.index <= belief.matched && self.observer.log().holds(at))
    }

    /// Returns true if it can know about an event on a server at this time.
    pub fn covers(&self, server: ServerId, at: Time) -> bool {
        self.knowledge.covers(server, at)
    }
}

/// Returns the index up to which the last message of a server shows that its log matches the observer's.
fn matched_by_last_message(observer: &Server, heard: Heard) -> Index {
    let Some(Said { log: reported, .. }) = heard.said else { return Index(0) };
    // In `Said::log`, term 0 marks an acknowledgement, which confirms that the logs match up to the index.
    let is_acknowledgement = reported.term == Term(0);
    if is_acknowledgement || observer.log().holds(reported) { reported.index } else { Index(0) }
}

/// Returns true if a message names an entry, or can have carried it.
fn reveals_entry(message: Said, at: Position) -> bool {
    let last = message.log;
    let carries_index = message.first.is_some_and(|first| first <= at.index && at.index <= last.index);
    at == last || (carries_index && at.term <= last.term)
}
