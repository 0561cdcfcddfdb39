//! The material of a class: lessons, levels, exercises, exam questions, and the lists with their solutions.
//!
//! - [`lesson`]: a scenario with stops, buttons, and replays with another rule.
//! - [`slides`]: a lesson or a run for a lecture.
//! - [`level`]: a scenario without a clock; [`game`]: the moves of a player in it, and their comparison with Raft.
//! - `saved_write`: the writes that a client knows to be successful, which levels and exercises ask to lose.
//! - `whiteboard`: a story that is drawn by hand, with its start, its waiting messages and its stops.
//! - [`exercise`]: a scenario with a goal, and the verdict on a solution; [`prediction`]: the answers to its questions.
//! - [`possible_logs`]: "Could these logs exist?", and exam questions about logs; [`exam_files`]: their sheet and key.
//! - `class_list`: the solutions of a class, as forms, spreadsheets and folders have them (feature `class-lists`).
//!
//! A seed and an edition give the same exam questions in each version, because a student's link has only these and the
//! answers.
//!
//! This crate is internal: programs depend on `raft-sim`.
#![no_std]

extern crate alloc;
#[macro_use]
extern crate raft_sim_scenario;

pub mod mistake;
pub mod lesson;
pub mod slides;
pub mod level;
pub mod game;
pub mod saved_write;
pub mod whiteboard;
pub mod exercise;
pub mod prediction;
pub mod possible_logs;
pub mod exam_files;
#[cfg(feature = "class-lists")]
pub mod class_list;
