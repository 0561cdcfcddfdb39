//! A request to open a route (a parsed URL fragment), and the downloads and errors that can hold it up.

use raft_library::trials::Trial;
use raft_sim_engine::share_link::LinkError;
use raft_sim_engine::share_link::route::Route;
use raft_sim_scenario::Scenario;

use super::refusal::Refusal;
use crate::app::chunks::TOOLS;
use crate::host::loading::{Chunk, Lazy};
use crate::state::page::Page;
use crate::state::place::opening::{Arrival, RequestId};
use crate::state::run::open_run::{Extras, OpenRun};
use crate::state::run::supplied_texts::needed_story;
use crate::state::scenarios::{self, Shipped};

/// A route on its way to the screen.
pub(super) struct Request {
    pub route: Route,
    pub arrival: Arrival,
    /// The number by which a request notices that a later one has replaced it.
    pub request_id: RequestId,
    /// The text of a file or a paste. Unlike the text in a link, it is repaired if its meaning is clear.
    pub file: Option<String>,
    /// `None` unless the route leads to the user's own run.
    pub kept: Option<Kept>,
}

/// All that this browser knows of a run beyond its route.
pub(super) enum Kept {
    /// This tab has left the run under the same URL, and still has all of it, even a recording.
    Left(OpenRun),
    /// These parts are stored with a history entry or a saved run, or come along into a variant.
    Stored(Extras),
}

/// The reason why a route is not on the screen.
pub(super) enum Obstacle {
    /// The request proceeds after a download.
    Needs(Download),
    /// The request has ended.
    Refused(Refusal),
}

/// Something that the page loads on demand.
pub(super) enum Download {
    Code(Chunk),
    /// A scenario of the library, by its name.
    Scenario(&'static str),
    /// A linked file, by its URL.
    File(String),
}

impl From<LinkError> for Obstacle {
    fn from(error: LinkError) -> Obstacle {
        Obstacle::Refused(Refusal::Link(error))
    }
}

/// Returns the functions of a chunk of code, or asks for its download.
pub(super) fn require_chunk<T: Sync>(table: &Lazy<T>) -> Result<&'static T, Obstacle> {
    table.get().ok_or(Obstacle::Needs(Download::Code(table.chunk())))
}

/// Returns a trial, or asks for the chunk that has it.
pub(super) fn require_trial(name: &str) -> Result<&'static Trial, Obstacle> {
    let trial = (require_chunk(&TOOLS)?.find_trial)(name);
    trial.map_err(|advice| Obstacle::Refused(Refusal::Trial { found: name.into(), advice }))
}

/// Returns a scenario of the library, or asks for its download.
pub(super) fn require_scenario(page: Page, name: &str) -> Result<Shipped, Obstacle> {
    let name = scenarios::name(name).ok_or_else(|| LinkError::Demo(name.into()))?;
    page.shipped(name).ok_or(Obstacle::Needs(Download::Scenario(name)))
}

/// Asks for the story of the library that has supplied the texts of a run, if there is one.
pub(super) fn require_supplied_texts(page: Page, run: &Scenario) -> Result<(), Obstacle> {
    needed_story(run).map_or(Ok(()), |name| require_scenario(page, name).map(drop))
}
