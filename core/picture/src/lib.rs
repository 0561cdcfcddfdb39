//! The picture of a cluster as plain data. The page, its figures and all exports draw this data.
//!
//! [`picture`] turns a [`Moment`] and a [`View`] into a [`Picture`]: a tree of shapes and texts, in pixels.
//!
//! ```
//! use raft_sim_engine::world::run::Run;
//! use raft_sim_picture::{Arrangement, Moment, View, picture};
//!
//! let scenario = raft_sim_scenario::parse("raft 1\nservers 3\nat 0ms timeout S1\nat 100ms write x=7\nat 1s mark end\n");
//! let (run, _) = Run::played(scenario.expect("a scenario").scenario, 10_000);
//! let drawn = picture(&Moment::of(run.world(), &[]), &View::new(1_000.0, 400.0, Arrangement::Rows));
//! let values = drawn.labels().into_iter().filter(|(label, _)| label.name == "value");
//! assert_eq!(values.map(|(label, _)| label.words.as_str()).collect::<Vec<_>>(), ["x=7"; 3]);
//! ```
//!
//! - [`moment`]: what there is to show; [`view`]: the size, the arrangement and the parts.
//! - `mechanisms`: votes, quorums, disks and the rest of Raft, for the runs that use them.
//! - `subjects`: the mechanisms, servers and entries that a picture is about.
//! - `named`: the entries that a stop names, and the width that they need. `setup`: the hidden start of a drawn story.
//! - [`seating`]: where the servers are. `parts`: one file for each kind of thing.
//! - `motion`: the memory with which messages move from one picture to the next without a jump.
//! - [`marks`]: the result; [`svg`]: its elements and attributes, and its text in a file.
//! - [`mentions`]: the things that a sentence names; [`description`]: the picture in words.
//! - [`card`]: a message with the checks of its receiver.
//! - `stop`: the view of a story's stop in the viewer, in an embed and on a slide.
//! - [`slide`]: the picture with its sentences on a slide; [`link`]: the link inside a saved picture.
//! - `figure`: several moments as lettered panels, for print.
//! - `roles`: the diagram of the roles; `sequence`: the sequence diagram; `arrow_labels`: the names of its arrows.
//!
//! # Rules of the picture
//!
//! - **Every server owns a row**, in the order of the names. The ring beside the logs is the same rows, pushed right
//!   and left in turn, and a ring without logs is round. Only sites and partitions change the order, and an election
//!   moves no server.
//! - **A client is level with its server**, or with less room in a free corner of the ring, or else above the servers.
//!   In a story, it stays on its server's side of a wall. In a chapter, it keeps one place.
//! - **An exchange has its name once**, in the heading. A token says only what differs. Requests are filled, and
//!   replies hollow.
//! - **Each thing is said once**, and one subject is loud. A term stands above the columns before the first conflict.
//! - **A colour is a term**, and whatever has this colour also prints the term, or stands under it. Red is a fault or
//!   its harm, always with a sign or a word.
//! - **A row shows what its server knows**: the value that it has applied, and as filled entries those that it knows to
//!   be committed. Facts of the cluster stand under the logs. "Committed" never follows from a count of copies.
//! - **A still does not look ahead.** A cross is a recorded loss or a link that is cut now, and only the first is "lost".
//! - **A mechanism has its room for the whole run**, and is left out whole where there is none. A row has one remark.
//! - **An entry that a stop names can be read.** The ring, the clients' column and the words beside the servers give
//!   way to it, once for the whole story.
//! - **Text does not shrink** below 13 px, or 12 px on a phone. Only a moving token is smaller for a moment, near a
//!   server or another token, and below 9 px it is a dot. A text without room is cut or left out, and rows without room
//!   make the picture higher than the view.
//!
//! # Adding a mark
//!
//! 1. Put its fact into `moment/from_world.rs` or `mechanisms`, and its shape into `parts`. If it would flicker, hide
//!    it while `is_busy`.
//! 2. Add a sample to `parts/samples.rs` or `parts/mechanism_samples.rs`, and words to `description.rs`.
//! 3. Add a claim to `tests/it/picture/truth`, and for a mechanism a row to `tests/it/picture/mechanisms.rs`.
//! 4. Add a row to `docs/interface.md` and `tests/e2e/pictures/marks.mjs`.
//!
//! # For other programs
//!
//! Unlike the simulator, this crate computes with floating-point numbers. It is internal: programs depend on `raft-sim`.
#![no_std]

extern crate alloc;
#[macro_use]
extern crate raft_sim_scenario;

pub mod moment;
pub mod cause;
pub mod mechanisms;
pub mod view;
pub mod extent;
pub mod named;
pub mod setup;
mod subjects;
pub mod motion;
pub mod seating;
mod parts;
pub mod marks;
pub mod svg;
pub mod mentions;
pub mod description;
pub mod card;
pub mod stop;
pub mod slide;
pub mod figure;
pub mod stroke;
pub mod arrow_labels;
pub mod roles;
pub mod sequence;
pub mod link;
pub mod geometry;
pub mod lettering;
pub mod text;
mod basic_text;
mod colour;
mod deciding;
mod entry_size;
mod obstacles;
mod wording;
mod caption;

pub use marks::Picture;
pub use moment::Moment;
pub use parts::{Layer, draw, move_crowd, samples};
pub use seating::Seating;
pub use subjects::is_told_without_logs;
pub use view::{Arrangement, View};

/// Returns the picture of a moment, with the servers at rest.
pub fn picture(moment: &Moment<'_>, view: &View<'_>) -> Picture {
    draw(moment, view, Seating::of(moment, view), true)
}
