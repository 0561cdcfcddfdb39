//! The tests of the whole project: random schedules, time travel, sentences of the paper, golden scripts, links.
#![allow(clippy::unwrap_used)]

mod bottleneck;
mod bugs;
mod changes;
mod chaos;
mod companions;
mod newcomers;
mod paper;
mod digests;
mod docs;
mod documents;
mod exchange;
mod exercises;
mod explore;
mod exports;
mod features;
mod game;
mod golden;
mod guide;
mod hang;
mod judge;
mod labels;
mod language;
mod lasting_faults;
mod laws;
mod library;
mod linearizability;
mod liveness;
mod load;
mod locks;
mod lost_disks;
mod metrics;
mod outputs;
mod paxos;
mod picture;
mod properties;
mod real_logs;
mod real_systems;
mod reasons;
mod right_answers;
mod seeds;
mod short_links;
mod storyboard;
mod tidy;
mod contrast;
mod three_ways;
mod time_travel;
mod traces;
mod trials;
mod rules;
mod searches;
mod verdicts;
mod views;
mod whiteboard;
mod why;
mod wrapped_links;

/// The allocator of `raftlab`. With that of the system, random runs spend a tenth of their time on memory.
#[global_allocator]
static MEMORY: mimalloc::MiMalloc = mimalloc::MiMalloc;
