//! Exports of a part of a run for other tools: sequence diagrams, a log with vector clocks, pictures and animations.
//! All of them are texts without scripts, made from the same records as the page.

mod clocks;
#[cfg(feature = "serde")]
mod json;
mod reel;
mod report;
mod sequence;
mod svg;
mod transcript;

#[cfg(test)]
mod tests;

use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, Trace};
use raft_sim_engine::world::network::Place;
use raft_sim_engine::world::run::{Failure, Run};
use raft_sim_scenario::Scenario;

use crate::intervals::Intervals;

pub use clocks::{PATTERN, shiviz};
#[cfg(feature = "serde")]
pub use json::{json, to_json};
pub use reel::{FRAME, MOST_FRAMES, Reel};
pub use report::report;
pub use sequence::{mermaid, plantuml};
#[doc(hidden)]
pub use svg::escaped;
pub use svg::{COLOURS, history, log, metrics, moving, ring, space_time};
pub use transcript::{millis, transcript, transcript_line, transcript_line_at};

/// The maximum number of stored records. The export names the number of the others.
pub const MOST_RECORDS: usize = 100_000;

/// A part of a run, and the world at its end.
#[derive(Clone, Debug)]
pub struct Excerpt {
    /// The start of the part.
    pub from: Time,
    /// The end of the part.
    pub to: Time,
    /// The events.
    pub records: Vec<Record>,
    /// The number of records that are not stored because there are too many.
    pub left_out: usize,
    /// The intervals since the start of the run.
    pub lanes: Intervals,
    run: Run,
}

impl Excerpt {
    /// Runs a scenario and returns the part between two times; `None` for `to` means the last step. Returns `None` if
    /// the run exceeds the budget of events.
    pub fn of(scenario: Arc<Scenario>, from: Time, to: Option<Time>, budget: usize) -> Option<Excerpt> {
        let mut trace = Trace::new();
        let mut excerpt = Excerpt::empty(Run::new(scenario, &mut trace), from, to);
        for _ in 0..budget {
            excerpt.take(&mut trace);
            if excerpt.run.has_reached(to) || !excerpt.run.step(&mut trace) {
                excerpt.take(&mut trace);
                if let Some(to) = to {
                    excerpt.run.advance(to, 1, &mut trace);
                }
                excerpt.to = excerpt.run.world().now();
                excerpt.from = from.min(excerpt.to);
                return Some(excerpt);
            }
        }
        None
    }

    fn empty(run: Run, from: Time, to: Option<Time>) -> Excerpt {
        let to = to.unwrap_or(Time(u64::MAX));
        Excerpt { from, to, records: Vec::new(), left_out: 0, lanes: Intervals::default(), run }
    }

    fn take(&mut self, trace: &mut Trace) {
        for record in trace.drain() {
            self.lanes.read(&record);
            if record.at < self.from || record.at > self.to {
                continue;
            }
            if self.records.len() < MOST_RECORDS {
                self.records.push(record);
            } else {
                self.left_out += 1;
            }
        }
    }

    /// Returns the world at the end.
    pub fn world(&self) -> &World {
        self.run.world()
    }

    /// Returns the steps and expectations that failed until the end.
    pub fn failures(&self) -> &[Failure] {
        self.run.failures()
    }

    /// Returns the title of the scenario.
    pub fn title(&self) -> &str {
        match self.run.scenario().title.as_str() {
            "" => "A run of Raft",
            title => title,
        }
    }

    /// Returns all servers, then all clients.
    pub fn places(&self) -> impl Iterator<Item = Place> + '_ {
        let servers = self.world().servers().iter().map(|server| Place::Server(server.id));
        servers.chain(self.world().clients().iter().map(|client| Place::Client(client.id)))
    }
}

/// Returns the label of a message on an arrow, such as `vote request, term 2`. For a client's message it is the
/// operation.
fn label(trip: &raft_sim_engine::world::event_log::Trip, asks: Option<&str>) -> String {
    use alloc::format;
    use raft_sim_scenario::MessageKind;
    let kind = crate::narration::kind(trip.kind);
    match (trip.kind, asks) {
        (MessageKind::Request, Some(asks)) => return String::from(asks),
        (MessageKind::Request | MessageKind::Answer, _) => return String::from(kind),
        _ => {}
    }
    let entries = match trip.gist.first() {
        Some(first) if first == trip.gist.last().index => format!(", entry {first}"),
        Some(first) => format!(", entries {first} to {}", trip.gist.last().index),
        None => String::new(),
    };
    format!("{kind}, term {}{entries}", trip.gist.term())
}
