//! Multi-Paxos in the words of Raft, after Howard and Mortier, "Paxos vs Raft: Have we reached consensus on distributed
//! consensus?" (2020).
//!
//! A server is a pure state machine with the contract of [`raft_core`]. The modules in the order in which one explains
//! Paxos, with the names of the Paxos papers:
//!
//! 1. [`term`]: each term (*ballot*) belongs to one server.
//! 2. [`step`]: inputs and effects, and the one message that Raft does not have.
//! 3. [`rules`]: the rules on which safety depends.
//! 4. [`node`]: a server, which is *proposer*, *acceptor* and *learner* in one.
//! 5. `election`: vote requests (*prepare*) and votes with entries (*promise*).
//! 6. `accept`: a follower accepts entries index by index; `replication`: a leader sends (*accept*) and commits them.
//! 7. `snapshot` and `read`: snapshots, and reads without a log entry.
//! 8. [`note`]: the decisions that a server of Raft never makes.
//!
//! This is a second core and no setting, because Raft deletes the entries after a conflict, which Paxos must never do.
//! It takes the log, `Storage`, `Progress` and the contract with the host from `raft-core`.
//!
//! A vote travels as Raft's reply, with its entries in `Flight::vote`, and a decision that both protocols make is a
//! `Note` of Raft. So the engine, the story and the pictures need code only for the differences.
//!
//! ```
//! use raft_core::{Config, Durable, Index, Membership, ServerId, Term, Timer};
//! use raft_paxos::{Node, Outbox, Rules};
//!
//! // S2 owns the terms 2, 17, 32, …
//! let mut out = Outbox::default();
//! let disk = Durable::new(Membership::of([1, 2, 3].map(ServerId)));
//! let mut node = Node::start(ServerId(2), Config::default(), disk, Index(0), &mut out);
//! for term in [2, 17, 32] {
//!     node.step(raft_core::Input::TimerFired(Timer::Election).into(), &Rules::PAPER, &mut out);
//!     assert_eq!(node.view().term, Term(term));
//! }
//! ```
#![no_std]

extern crate alloc;

pub mod term;
pub mod step;
pub mod rules;
pub mod node;
mod election;
mod accept;
mod replication;
mod snapshot;
mod read;
pub mod note;
mod role;

pub use accept::HOLE;
pub use node::Node;
pub use note::Note;
pub use rules::Rules;
pub use step::{Effect, Input, Outbox, Vote};
