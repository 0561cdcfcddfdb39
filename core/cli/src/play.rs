//! `raftlab play`: the page, whose servers run the user's program.
//!
//! The page sends the text of its run. The command plays this text with the program, and returns a recording, so no
//! run is kept between two requests.
//!
//! | Request | Response |
//! |---|---|
//! | `GET /` | the page, with a random key that all other requests need |
//! | `POST /run?MICROSECONDS` | the recording of the scenario in the body, at least up to this time, or an error |
//! | `GET /changed?FINGERPRINT` | the fingerprint of the program's files, once it differs or after a while |

mod watch;

use std::hash::{BuildHasher, Hasher, RandomState};
use std::path::Path;
use std::sync::Arc;
use std::sync::{Mutex, PoisonError};

use clap::{Args, ValueHint};
use raft_core::Time;
use raft_sim_engine::programs::checks::Problem;
use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_scenario::{Scenario, format, parse};
use raft_sim_suite::run::Until;
use raft_sim_suite::watch::with_implied_check;
use raft_sim_suite::{Played, What, refused};

use crate::input::load_for_program;
use crate::outcome::Outcome;
use crate::output::Output;
use crate::page::{PageOptions, Request, Response, refusal, with_element};
use crate::suite::{Program, play_until, recording_for_page};
use watch::Files;

/// The header with the key. Only the page of this command knows the key, so a page of another site cannot send it.
const KEY_HEADER: &str = "x-raftlab";

/// See your own Raft on the page
///
/// The servers of the page run this program: crash them, cut their links, go back in time. When a file of the program changes, the same run starts again with the new program. A scenario in which a lab fails opens at the failure.
#[derive(Args)]
pub struct Play {
    /// The scenario to start with: a file, a link, or - for standard input [default: three servers]
    #[arg(value_hint = ValueHint::FilePath)]
    file: Option<String>,
    #[command(flatten)]
    page: PageOptions,
    #[command(flatten)]
    program: Program,
}

impl Play {
    /// Serves the page until the user ends the program.
    pub fn run(mut self, out: &mut Output) -> Outcome {
        let story = self.first_scenario()?;
        self.program.build()?;

        // A program that cannot start fails the command here, before a page opens.
        // `Until` only extends a run, so all steps of the scenario are played.
        let played = play_until(&self.program, &story, &mut Until(Time::ZERO))?.played;
        let view = if self.program.lab.is_some() { view_of_failure(&played) } else { View::default() };

        let key = format!("{:016x}{:016x}", random(), random());
        let page = self.prepare_page(&key, &Route { view, ..Place::Scenario(story.clone()).into() })?;
        let files = match &self.program.lab {
            Some(lab) => Files::in_folders(lab.folders.clone()),
            None => Files::of(&self.program.command, Path::new(".")),
        };
        let program = Mutex::new(WatchedProgram { program: self.program, built: None });

        let backend = Backend { page, key, first_scenario: format(&story.as_played()), files, program };
        self.page.serve("", out, &|request| backend.respond(request))
    }

    fn first_scenario(&self) -> Result<Arc<Scenario>, String> {
        let Some(file) = &self.file else {
            let servers = Scenario::first_servers(3);
            return Ok(Arc::new(Scenario { title: self.program.name(), servers, ..Scenario::default() }));
        };

        let story = with_implied_check(load_for_program(file)?.scenario);
        match refused(&story) {
            Some(refusal) => Err(format!("{file}: {}", refusal.reason)),
            None => Ok(Arc::new(story)),
        }
    }

    /// Returns the page with the key and the first scenario in it.
    fn prepare_page(&self, key: &str, link: &Route) -> Result<Vec<u8>, String> {
        // The page reads both attributes, and sends the key back in `KEY_HEADER`.
        let element = format!("<script data-play=\"{key}\" data-scenario=\"{link}\"></script>");
        let page = with_element(&self.page.read()?, &element)?;
        // The content security policy must allow requests to this command.
        Ok(String::from_utf8_lossy(&page).replace("connect-src ", "connect-src 'self' ").into_bytes())
    }
}

/// The state that all requests share.
struct Backend {
    page: Vec<u8>,
    key: String,
    first_scenario: String,
    files: Files,
    /// The lock allows one run at a time, because a run uses all processes of a cluster.
    program: Mutex<WatchedProgram>,
}

impl Backend {
    fn respond(&self, request: &Request) -> Response {
        if is_of_another_site(request) {
            return refusal(request);
        }
        if request.route == "GET /" {
            return Some(("text/html", self.page.clone()));
        }
        if request.header(KEY_HEADER) != Some(&self.key) {
            return None;
        }

        let text = match &*request.route {
            "POST /run" => {
                // The page of an earlier version, which `--page` can name, starts without a text.
                let scenario = if request.body.is_empty() { &self.first_scenario } else { &request.body };
                let until = Time(request.query.parse().ok()?);
                self.record(scenario, until).unwrap_or_else(|error| error)
            }
            "GET /changed" => self.files.wait_for_change(&request.query),
            _ => return None,
        };
        Some(("text/plain", text.into_bytes()))
    }

    fn record(&self, scenario: &str, until: Time) -> Result<String, String> {
        let mut watched = self.program.lock().unwrap_or_else(PoisonError::into_inner);
        let parsed = parse(scenario).map_err(|mistake| mistake.to_string())?;
        let program = watched.rebuild_if_changed(&self.files)?;
        let run = play_until(program, &parsed.scenario, &mut Until(until))?;
        Ok(recording_for_page(program, &run))
    }
}

/// Returns the moment of a failure or of its possible cause, with the server of its last step selected.
fn view_of_failure(played: &Played) -> View {
    let Some(problem) = played.problem.as_ref().filter(|problem| !problem.is_of_scenario()) else {
        return View::default();
    };

    let last_server = played.records.iter().rev().find_map(|record| match record.what {
        What::Step { server, .. } => Some(server),
        _ => None,
    });
    // A missed expectation is not the fault of the last step.
    let select = if matches!(problem, Problem::Expected { .. }) { None } else { last_server };
    View { at: Some(played.possible_cause().map_or(played.end, |cause| cause.at)), select, ..View::default() }
}

/// A program that is built again when its files have changed.
struct WatchedProgram {
    program: Program,
    /// The fingerprint of the files before the last successful build; `None` makes the first run build again.
    built: Option<String>,
}

impl WatchedProgram {
    fn rebuild_if_changed(&mut self, files: &Files) -> Result<&Program, String> {
        let fingerprint = Some(files.fingerprint());
        if fingerprint != self.built {
            self.program.build()?;
            self.built = fingerprint;
        }
        Ok(&self.program)
    }
}

fn random() -> u64 {
    RandomState::new().build_hasher().finish()
}

/// Returns true if another site sent a request. Such a site could open the page with the key in an iframe or a window,
/// and send commands to it.
fn is_of_another_site(request: &Request) -> bool {
    matches!(request.header("sec-fetch-site"), Some("cross-site" | "same-site"))
}
