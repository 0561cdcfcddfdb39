//! The reason and the history of the cluster, a server, an entry or a client.
//!
//! A reason comes from the present world and the stored records, and never from the future of the run. Its first
//! sentence is a state with its cause. Whatever waits for a majority gets that cause from `obstacle.rs`, and passes it
//! on: a client waits for what its entry waits for. No text has a countdown, so it changes only with its facts.
//!
//! A fault that still blocks the subject is named before what led to its state, and one that blocks nothing is left
//! out. `tests/it/reasons.rs` checks the reasons by acting on them.

mod reason;
mod inspector;
mod topics;
mod obstacle;
mod past_faults;
mod past_read;
mod timing;
mod succession;
mod server;
mod leader;
mod follower;
mod bystander;
mod lag;
mod candidate;
mod newcomer;
mod no_leader;
mod failed_election;
mod entry;
mod safe_entry;
mod dashed_entry;
mod replication;
mod stranded_entry;
mod client;
mod attempts;
mod slow_commit;
mod outcome;
mod stale_reads;
mod past_events;
mod history;
mod entry_history;
mod older_history;

use alloc::vec::Vec;

use raft_core::{Note, Position, ServerId};
use raft_sim_engine::timeline::Timeline;
use raft_sim_engine::world::World;
use raft_sim_engine::world::client::Client;
use raft_sim_engine::world::event_log::Record;
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_picture::mentions::Mention;
use raft_sim_scenario::Protocol;
use raft_sim_scenario::text::Text;

pub use self::history::HistoryLine;
use self::inspector::Inspector;
pub use self::reason::{Claim, Reason};
use crate::exchange::Followed;
pub use crate::facts::copies::holders;
use crate::facts::copies::holds;
pub use crate::facts::reports::has_stored_in_term;
use crate::why::{PastEvent, Question, entry_at_index};

/// Something that has a reason and a history.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Subject {
    /// The whole cluster.
    Cluster,
    /// A server.
    Server(ServerId),
    /// An entry, in whichever logs have it.
    Entry(Position),
    /// A client, with its latest request.
    Client(ClientId),
}

/// The reason and the history of a subject.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Explanation {
    /// The reason; `None` for a cluster with a leader, and for most subjects outside this project's Raft.
    pub reason: Option<Reason>,
    /// The latest events, the oldest first.
    pub history: Vec<HistoryLine>,
    /// A sentence about what the history lacks.
    pub gap: Option<Text>,
}

impl Subject {
    /// Returns the subject of a question.
    pub fn of(question: Question, world: &World) -> Subject {
        match question {
            Question::NoLeader => Subject::Cluster,
            Question::NotLeader(server) => Subject::Server(server),
            Question::NotCommitted(index) | Question::NotKnown(_, index) => {
                Subject::Entry(entry_at_index(world, index))
            }
            Question::Waits(client, _) => Subject::Client(client),
        }
    }
}

/// Explains a subject at the present moment. The work grows only with the stored records, which are bounded.
pub fn explain(subject: Subject, timeline: &Timeline) -> Explanation {
    explain_in(subject, timeline.world(), timeline)
}

/// Explains a subject in a world that may be inside the last step of the timeline, as the stops of a story are.
pub fn explain_in(subject: Subject, world: &World, timeline: &Timeline) -> Explanation {
    let inspector = Inspector::within(world, timeline);
    let (history, gap) = inspector.history(subject);
    let reason = match subject {
        Subject::Entry(entry) if world.protocol() == Protocol::MultiPaxos => inspector.replaced_in_paxos(entry),
        _ => inspector.qualified(inspector.reason(subject)),
    };
    Explanation { reason, history, gap }
}

/// Fills a history up from records that the timeline no longer stores. They come the latest first, and need not include
/// the routine ones.
pub fn add_older(
    explanation: &mut Explanation,
    subject: Subject,
    older: &mut dyn Iterator<Item = &Record>,
    world: &World,
    timeline: &Timeline,
) {
    if timeline.first_record() > 0 {
        Inspector::within(world, timeline).add_older(explanation, subject, older);
    }
}

/// Returns the reason that answers a question; `None` if only the facts of [`Answer`](crate::why::Answer) do.
pub fn answer(question: Question, timeline: &Timeline) -> Option<Reason> {
    let inspector = Inspector::new(timeline);
    let world = inspector.world;
    inspector.qualified(match question {
        Question::NotKnown(server, index) => {
            Some(inspector.knowledge(world.server(server)?, entry_at_index(world, index)))
        }
        Question::Waits(client, Some(serial)) => inspector.request(world.client(client)?, serial),
        // A pause or a missing majority stops a leader of Multi-Paxos too, but its elections have other rules.
        Question::NoLeader if !inspector.runs_own_raft() && !world.has_programs() => {
            return Some(Reason::plain(inspector.stuck_leader()?.first));
        }
        Question::NoLeader if world.leading().is_some() => inspector.stuck_leader(),
        _ => inspector.reason(Subject::of(question, world)),
    })
}

/// Returns the reason for the latest such event; `None` if the stored records have none that is over.
pub fn explain_past(event: PastEvent, timeline: &Timeline) -> Option<Reason> {
    let inspector = Inspector::new(timeline);
    inspector.qualified(inspector.past_event(event))
}

/// Returns the positions in a client's history of the reads that are known to be stale.
pub fn stale_reads(client: &Client, world: &World, timeline: &Timeline) -> Vec<usize> {
    Inspector::within(world, timeline).stale_reads(client).into_iter().map(|(position, _)| position).collect()
}

/// Returns the subject that some words name. `entries` are those of their [`Reason`] or [`HistoryLine`].
pub fn named(mention: &Mention, entries: &[Position]) -> Option<Subject> {
    match *mention {
        Mention::Server(server) => Some(Subject::Server(server)),
        Mention::Client(client) => Some(Subject::Client(client)),
        Mention::Entries(first, last, term) if first == last => {
            let index = raft_core::Index(first);
            let term = term.or_else(|| Some(entries.iter().find(|entry| entry.index == index)?.term))?;
            Some(Subject::Entry(Position { term, index }))
        }
        _ => None,
    }
}

/// Returns the last request for a vote or pre-vote that a server has refused or ignored.
pub fn refused_request(voter: ServerId, timeline: &Timeline) -> Option<Followed> {
    let inspector = Inspector::new(timeline);
    let (refusal, _) = inspector.last_decision(voter, &|note| {
        matches!(note, Note::RefusesVote { .. } | Note::WouldNotVote { .. })
            || matches!(note, Note::IgnoresCandidate { .. } | Note::KeepsPromise { .. })
    })?;
    inspector.message_of(refusal)
}
