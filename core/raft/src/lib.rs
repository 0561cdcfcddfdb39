//! The Raft consensus algorithm, as a library without I/O.
//!
//! Raft keeps the same log of commands on several servers. They elect a leader, which appends the commands of clients
//! to its log and copies them to the others. Once an entry of the leader's term is stored on a majority, it is
//! *committed*, along with all entries before it. Every server applies the committed entries in order, so all reach the
//! same state.
//!
//! A [`Node`] is one server. The program around it, its *host*, passes each [`Input`] (a message, an expired timer, a
//! finished disk write, a command) to [`Node::step`] and executes the resulting [`Effect`]s (send a message, start a
//! timer, write to disk). A node has no clock and no random numbers, so the same inputs always give the same run.
//!
//! `§` and `Figure` refer to the extended version of the Raft paper, and `thesis §` to Ongaro's dissertation.
//!
//! # Figure 2 in the code
//!
//! | State | Field |
//! |---|---|
//! | `currentTerm`, `votedFor` | [`HardState::term`], [`HardState::voted_for`] |
//! | `log[]` | [`Log`] |
//! | `commitIndex`, `lastApplied` | `commit` and `applied` of [`Node`] |
//! | `nextIndex[]`, `matchIndex[]` | [`Progress::next`], [`Progress::matched`] |
//!
//! | Rule | File | Function |
//! |---|---|---|
//! | **Persistent state** is on disk before the reply | `durable.rs` | `send_when_durable` |
//! | **AppendEntries** 1: reject an older term | `receive.rs` | `receive_stale` |
//! | 2: reject if the previous entry does not match | `follower.rs` | `accept_entries` |
//! | 3, 4: delete conflicting entries, append new ones | `follower.rs` | `store_entries` |
//! | 5: advance `commitIndex` | `follower.rs` | `accept_entries` |
//! | **RequestVote** 1: reject an older term | `election.rs` | `vote_refusal` |
//! | 2: vote once per term, for an up-to-date log | `election.rs` | `vote_refusal` |
//! | **All servers** apply committed entries | `commit.rs` | `commit_to` |
//! | adopt a newer term and become a follower | `receive.rs` | `adopt_term` |
//! | **Followers** respond to candidates and leaders | `receive.rs` | `receive` |
//! | become a candidate after an election timeout | `election.rs` | `election_timeout` |
//! | **Candidates** start an election | `election.rs` | `campaign` |
//! | become the leader with a majority of votes | `election.rs` | `count_vote` |
//! | follow a new leader | `follower.rs` | `recognise_leader` |
//! | start a new election after a timeout | `election.rs` | `election_timeout` |
//! | **Leaders** send heartbeats | `replication.rs` | `heartbeat` |
//! | append a client's command | `replication.rs` | `propose` |
//! | send the entries from `nextIndex` on | `replication.rs` | `send_entries` |
//! | on success, update `nextIndex` and `matchIndex` | `replication.rs` | `receive_append_accepted` |
//! | on failure, lower `nextIndex` and retry | `replication.rs` | `receive_append_refused` |
//! | commit an entry of their term that a majority stores | `commit.rs` | `advance_commit` |
//!
//! Nearly all of these functions take two arguments:
//!
//! - `rules` holds the conditions, such as "at least as up-to-date": see [`RuleSet`]. A host can replace one to show
//!   the resulting bug. Comments call that a *broken rule*; skip those branches on a first reading.
//! - `out` takes the effects. `out.note(…)` reports a decision as a [`Note`], and has no influence on the protocol.
//!
//! # The other modules
//!
//! | Topic | Modules |
//! |---|---|
//! | basic types (§5.1, §5.3) | [`ids`], [`log`], [`message`], [`quorum`] |
//! | a server and its interface | [`node`], `config`, [`step`], [`note`], `view` |
//! | protecting a healthy leader (thesis §9.6, §6.2) | `prevote`, `check_quorum` |
//! | leadership transfer (thesis §3.10) | `transfer` |
//! | pipelining (thesis §10.2.2) and streams | [`progress`], `stream` |
//! | membership changes (§6) | [`membership`], [`reconfiguration`], `catch_up`, `removal` |
//! | snapshots (§7) | [`snapshot`] |
//! | linearizable reads (§8) | `read`, `read_lease` |
//! | collections and cloning | [`chunked`], `grouped`, `compact`, `fields` |
//!
//! The feature `serde` serialises messages ([`Envelope`]) and stored state ([`Write`], [`Durable`]).
//!
//! # The host
//!
//! The host executes each effect at once ([`Sink`]), or reads a list ([`Outbox`]). Each disk write has a token, and the
//! server sends its acknowledgement only when the host returns the token. Raft is safe only if the host does its part:
//! read [Writing a host](writing_a_host) first. `examples/kv_store` is a whole host with TCP and `fsync`.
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
//! - Every message has its sender's current term, and a newer term makes every server a follower. Only vote requests
//!   can be turned away first: for the sake of a leader or its lease, or because the candidate is removed.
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
//! let effects: Vec<Effect> = out.drain().collect();
//! for effect in effects {
//!     if let Effect::Persist(token, _write) = effect {
//!         node.step(Input::Persisted(token), &Rules::PAPER, &mut out);
//!     }
//! }
//! assert_eq!(node.view().role, RoleName::Leader);
//! ```
#![no_std]
#![warn(missing_docs)]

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
pub use node::{Backtrack, Config, ConfigError, Election, Flow, Node, ReadMode, Replication};
pub use note::{AppendRefusal, Cause, Confirmed, NoChange, NotYet, Note, StepDown, VoteRefusal};
pub use progress::{Progress, Sent, State, Window};
pub use quorum::Tally;
pub use reconfiguration::{Change, Way};
pub use rules::{RuleSet, Rules};
pub use snapshot::{Image, Snapshot};
pub use step::{Answer, Effect, Input, Outbox, ProposalId, ReadAnswer, ReadId, Sink, Timer};
pub use view::{Brief, RoleName, View};

#[cfg(any(doc, doctest))]
#[doc = include_str!("../HOST.md")]
pub mod writing_a_host {}

#[cfg(doctest)]
#[doc = include_str!("../README.md")]
struct Readme;
