//! The Raft consensus algorithm. The modules follow the order of the paper.
//!
//! The core is a pure state machine. A host gives it [`Input`]s, such as a message, a timer, a complete disk write or a
//! command. The host then executes the resulting [`Effect`]s, such as sending a message or writing to disk. The core
//! has no clock, no random numbers, and no input or output, so the same inputs always give the same run.
//!
//! The modules in the order of the paper (`§` is a section of its extended version):
//!
//! 1. [`ids`]: servers, terms, indexes, positions (§5.1).
//! 2. [`log`]: entries and the log (§5.3); `chunked` is its data structure.
//! 3. [`membership`]: voters and learners (§6).
//! 4. [`message`]: the messages between servers (Figure 2, Figure 13).
//! 5. [`step`]: the interface with its inputs and effects.
//! 6. [`rules`]: the rules on which Raft's safety properties depend, one function each;
//!    [`quorum`]: majorities (§5.2, §6).
//! 7. [`node`]: a server with its term and role, and the rules for all servers (§5.1).
//! 8. `election`: elections (§5.2) and their restriction (§5.4.1). `prevote` (thesis §9.6) and `check_quorum` (thesis
//!    §4.2.3, §6.2) protect a healthy leader, and `transfer` (thesis §3.10) replaces it on request.
//! 9. `replication`: log replication (§5.3) and the commit rule (§5.4.2);
//!    [`progress`]: a leader's knowledge of one follower, and the messages in flight to it
//!    (thesis §10.2.2); `stream`: entries on a stream that is separate from heartbeats.
//! 10. [`durable`]: the data that must be on disk before a server tells others about it (Figure 2, "persistent state").
//! 11. [`snapshot`]: a snapshot of the state machine replaces the start of the log (§7).
//! 12. [`reconfiguration`]: changes of the cluster (§6, thesis §4).
//! 13. `read`: linearizable reads without a log entry (§8, thesis §6.4).
//! 14. [`note`]: the decisions of servers with their reasons.
//!
//! The feature `serde` serialises messages ([`Envelope`]) and stored state ([`Write`], [`Durable`]).
//!
//! # The host
//!
//! The host is the program around the core, and calls [`Node::step`]. It executes each effect at once ([`Sink`]), or
//! reads a list ([`Outbox`]). Each disk write has a token, and the server sends its acknowledgement only when the host
//! returns the token. `examples/kv_store.rs` is a whole host with TCP and `fsync`.
//!
//! # Invariants
//!
//! - The core returns no errors and does not panic: late, duplicated and unexpected messages are normal. Assertions
//!   hold with any `Rules`, also with a bug.
//! - A server reports data as stored only after it is on disk. This includes a leader's own copy and a candidate's own
//!   vote.
//! - One disk write stores a snapshot and removes the entries that it replaces, so no crash can happen between the two.
//! - A server reads its configuration only from its log or snapshot. If the entry is removed, the previous
//!   configuration is valid again.
//! - Every message has its sender's current term, and a newer term makes every server a follower.
//! - With streams, a heartbeat does not check the log, so it commits and acknowledges only what the stream of this
//!   leader has checked in this term.
//! - A leader lease starts when its round of heartbeats starts. A server that may have answered this round votes for no
//!   other candidate during the lease, also after a restart or in a newer term.
//!
//! # Example
//!
//! ```
//! use raft_core::*;
//!
//! // A cluster of one elects itself as soon as its vote is on disk.
//! let me = ServerId(1);
//! let mut out = Outbox::default();
//! let disk = Durable::new(Membership::of([me]));
//! let mut node = Node::start(me, Config::default(), disk, Index(0), &mut out);
//! node.step(Input::TimerFired(Timer::Election), &Rules::PAPER, &mut out);
//! assert_eq!(node.view().role, RoleName::Candidate);
//! for token in out.drain().filter_map(|effect| match effect {
//!     Effect::Persist(token, _) => Some(token),
//!     _ => None,
//! }).collect::<Vec<_>>() {
//!     node.step(Input::Persisted(token), &Rules::PAPER, &mut out);
//! }
//! assert_eq!(node.view().role, RoleName::Leader);
//! ```
#![no_std]

extern crate alloc;

mod fields;
pub mod ids;
pub mod chunked;
mod grouped;
#[doc(hidden)]
pub mod compact;
pub mod log;
pub mod membership;
pub mod message;
pub mod step;
pub mod rules;
pub mod quorum;
mod config;
pub mod node;
mod receive;
mod election;
mod prevote;
mod check_quorum;
mod transfer;
mod replication;
mod follower;
mod commit;
pub mod progress;
mod stream;
pub mod durable;
pub mod snapshot;
pub mod reconfiguration;
mod catch_up;
mod removal;
mod read;
mod read_lease;
pub mod note;
mod view;
#[cfg(feature = "serde")]
mod serialization;

pub use chunked::Chunked;
pub use durable::{Durable, HardState, Token, Write};
pub use ids::{Index, Position, ServerId, Term, Time};
pub use log::{Batch, Command, Entries, Entry, Log, Payload};
pub use membership::Membership;
pub use message::{Envelope, Kind, Message};
pub use node::{Backtrack, Config, Election, Flow, Node, ReadMode, Replication};
pub use note::{AppendRefusal, Cause, Confirmed, NoChange, NotYet, Note, StepDown, VoteRefusal};
pub use progress::{Progress, Sent, State, Window};
pub use quorum::Tally;
pub use reconfiguration::{Change, Way};
pub use rules::{RuleSet, Rules};
pub use snapshot::{Image, Snapshot};
pub use step::{Answer, Effect, Input, Outbox, ProposalId, ReadAnswer, ReadId, Sink, Timer};
pub use view::{Brief, RoleName, View};

#[cfg(doctest)]
#[doc = include_str!("../README.md")]
struct Readme;
