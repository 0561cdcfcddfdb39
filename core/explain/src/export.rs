//! Exports of a part of a run for other tools: sequence diagrams, a log with vector clocks, pictures and animations.
//! All of them are texts without scripts, made from the same records as the page.

mod clocks;
#[cfg(feature = "serde")]
mod json;
mod one_file;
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

use raft_core::{Note, ServerId, Term, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, Trace, What};
use raft_sim_engine::world::network::Place;
use raft_sim_engine::world::run::{Failure, Run};
use raft_sim_picture::Moment;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::labels::Labels;

use crate::intervals::Intervals;

pub use clocks::{PATTERN, shiviz};
#[cfg(feature = "serde")]
pub use json::{json, to_json};
#[doc(hidden)]
pub use one_file::page_with_run;
pub use raft_sim_picture::link::{MOST_PICTURE_BYTES, link_in, linked};
pub use reel::{FRAME, MOST_FRAMES, Reel};
pub use report::{report, story_report};
pub use sequence::{mermaid, plantuml};
#[doc(hidden)]
pub use svg::escaped;
pub use svg::{COLOURS, history, log, metrics, moving, moving_rows, ring, rows, space_time};
pub use transcript::{millis, transcript, transcript_line, transcript_line_at};

/// The maximum number of stored records. The export names the number of the others.
pub const MOST_RECORDS: usize = 100_000;

/// The number of earlier requests, removals and elections that a part remembers at least.
const REMEMBERED: usize = 4_096;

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
    labels: Labels,
    run: Run,
    /// The latest requests of clients and removals of entries since the start of the run, which a picture shows.
    recent: Vec<Record>,
    /// The latest times at which a server became the candidate or leader of a term.
    terms: Vec<(Time, ServerId, Term)>,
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

    /// Returns the part with the names and the first column that its pictures and diagrams use.
    #[doc(hidden)]
    #[must_use]
    pub fn labelled(self, labels: &Labels) -> Excerpt {
        Excerpt { labels: labels.clone(), ..self }
    }

    fn empty(run: Run, from: Time, to: Option<Time>) -> Excerpt {
        let to = to.unwrap_or(Time(u64::MAX));
        let (records, lanes) = (Vec::new(), Intervals::default());
        Excerpt {
            from,
            to,
            records,
            left_out: 0,
            lanes,
            labels: Labels::default(),
            run,
            recent: Vec::new(),
            terms: Vec::new(),
        }
    }

    fn take(&mut self, trace: &mut Trace) {
        for record in trace.drain() {
            self.lanes.read(&record);
            match record.what {
                What::Asks { .. } | What::Decided(_, Note::Truncates { .. }) => {
                    remember(&mut self.recent, record.clone())
                }
                What::Decided(id, Note::Campaigns { term, .. } | Note::Leads { term, .. }) => {
                    remember(&mut self.terms, (record.at, id, term));
                }
                _ => {}
            }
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

    /// Returns everything that a picture shows of the end.
    fn moment(&self) -> Moment<'_> {
        let mut moment = Moment::of(self.world(), &self.recent);
        moment.read_labelled(self.run.scenario(), &self.labels);
        moment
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

/// Adds an item to a list, which forgets its older half when it is full.
fn remember<T>(list: &mut Vec<T>, item: T) {
    if list.len() == 2 * REMEMBERED {
        list.drain(..REMEMBERED);
    }
    list.push(item);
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
