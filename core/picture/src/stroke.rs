//! The strokes of the arrows in a space-time diagram, on the page and in its export.

use raft_sim_scenario::MessageKind;
use raft_sim_scenario::text::Text;

/// The stroke of an arrow.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Stroke {
    /// Thin: a heartbeat, or a reply to the leader.
    Plain,
    /// Dotted: a request of a client, or its answer.
    Client,
    /// Dashed: a message of an election.
    Vote,
    /// Thick: entries or a snapshot.
    Entries,
}

impl Stroke {
    /// All strokes in drawing order.
    pub const ALL: [Stroke; 4] = [Stroke::Plain, Stroke::Client, Stroke::Vote, Stroke::Entries];

    /// Returns the stroke for a kind of message.
    pub fn of(kind: MessageKind) -> Stroke {
        use MessageKind::*;
        match kind {
            PreVote | PreVoteReply | Vote | VoteReply | TimeoutNow => Stroke::Vote,
            Append | Stream | Snapshot => Stroke::Entries,
            Request | Answer => Stroke::Client,
            AppendReply | StreamAck | StreamOpen | SnapshotReply | Heartbeat | HeartbeatReply | ReadIndex
            | ReadIndexReply => Stroke::Plain,
        }
    }

    /// Returns its names in the stylesheet.
    pub fn class(self) -> &'static str {
        match self {
            Stroke::Plain => "arrow of-plain",
            Stroke::Client => "arrow of-client",
            Stroke::Vote => "arrow of-vote",
            Stroke::Entries => "arrow of-entries",
        }
    }

    /// Returns its meaning, for the legend.
    pub fn words(self) -> Text {
        match self {
            Stroke::Plain => text!("a heartbeat or a reply, in the colour of its term"),
            Stroke::Client => text!("a client's request, or its answer"),
            Stroke::Vote => text!("RequestVote, or its reply"),
            Stroke::Entries => text!("entries or a snapshot"),
        }
    }
}
