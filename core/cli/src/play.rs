//! `raftlab play`: the page, whose servers run the user's program.
//!
//! The page sends the text of its run. The command plays this text with the program, and returns the answers. Nothing else
//! is kept between two requests.

mod watch;

use std::hash::{BuildHasher, Hasher, RandomState};
use std::path::Path;
use std::sync::{Mutex, PoisonError};

use clap::{Args, ValueHint};
use raft_core::Time;
use raft_sim_engine::programs::checks::Problem;
use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_scenario::labels::Labelled;
use raft_sim_scenario::{Scenario, format, parse};
use raft_sim_suite::run::Until;
use raft_sim_suite::{Played, What, refused};

use crate::input::load;
use crate::outcome::Outcome;
use crate::output::Output;
use crate::page::{Answer, PageOptions, Request, with_element};
use crate::suite::{Program, play_until, recording_for_page};
use watch::Files;

/// The field of a request that only the page of this command knows. A page of another site cannot send it.
const KEY: &str = "x-raftlab";

/// The answer to a browser that another site has sent here.
const ELSEWHERE: &str = "raftlab play opens only at the URL that it printed. Paste that URL into a new tab.";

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
        let labelled = match &self.file {
            Some(file) => {
                let labelled = load(file)?.labelled;
                if let Some(refusal) = refused(&labelled.scenario) {
                    return Err(format!("{file}: {}", refusal.reason).into());
                }
                labelled
            }
            None => Labelled::plain(Scenario {
                title: self.program.name(),
                servers: Scenario::first_servers(3),
                ..Scenario::default()
            }),
        };
        self.program.build()?;
        // A program that cannot start is a mistake of the command line.
        let played = play_until(&self.program, &labelled.scenario, &mut Until(Time::ZERO))?.played;
        let view = if self.program.lab.is_some() { view_of_failure(&played) } else { View::default() };
        let key = format!("{:016x}{:016x}", random(), random());
        let first = format(&labelled.scenario);
        let link = Route { view, ..Place::of_run(&labelled).into() };
        let element = format!("<script data-play=\"{key}\" data-scenario=\"{link}\"></script>");
        let page = with_element(&self.page.read()?, &element)?;
        // The page may ask this command, and nobody else.
        let page = String::from_utf8_lossy(&page).replace("connect-src ", "connect-src 'self' ").into_bytes();
        let files = match &self.program.lab {
            Some(lab) => Files::in_folders(lab.folders.clone()),
            None => Files::of(&self.program.command, Path::new(".")),
        };
        // One run at a time: a run uses all processes of a cluster.
        let turn = Mutex::new(WatchedProgram { program: self.program, built: None });
        let answer = |request: &Request| -> Answer {
            if is_of_another_site(request) {
                return (request.what == "GET /").then(|| ("text/plain", ELSEWHERE.into()));
            }
            if request.what == "GET /" {
                return Some(("text/html", page.clone()));
            }
            if request.field(KEY) != Some(&key) {
                return None;
            }
            match &*request.what {
                "POST /run" => {
                    // The page of an earlier version, which `--page` can name, starts without a text.
                    let text = if request.body.is_empty() { &first } else { &request.body };
                    let until = Time(request.query.parse().ok()?);
                    let mut watched = turn.lock().unwrap_or_else(PoisonError::into_inner);
                    let run = parse(text).map_err(|mistake| mistake.to_string());
                    let run = run
                        .and_then(|parsed| play_until(watched.current(&files)?, &parsed.scenario, &mut Until(until)));
                    Some((
                        "text/plain",
                        run.map_or_else(|mistake| mistake, |run| recording_for_page(&watched.program, &run))
                            .into_bytes(),
                    ))
                }
                "GET /changed" => Some(("text/plain", files.changed(&request.query).into_bytes())),
                _ => None,
            }
        };
        self.page.serve("", out, &answer)
    }
}

/// Returns the moment at which a run fails, with the server of its last step selected.
fn view_of_failure(played: &Played) -> View {
    let Some(problem) = played.problem.as_ref().filter(|problem| !problem.is_of_scenario()) else {
        return View::default();
    };
    let last = played.records.iter().rev().find_map(|record| match record.what {
        What::Step { server, .. } => Some(server),
        _ => None,
    });
    // A missed expectation is not the fault of the last step.
    let select = last.filter(|_| !matches!(problem, Problem::Expected { .. }));
    View { at: Some(played.end), select, ..View::default() }
}

/// A program that is built again when its files have changed.
struct WatchedProgram {
    program: Program,
    /// The state of the files before the last successful build.
    built: Option<String>,
}

impl WatchedProgram {
    fn current(&mut self, files: &Files) -> Result<&Program, String> {
        let state = Some(files.state());
        if state != self.built {
            self.program.build()?;
            self.built = state;
        }
        Ok(&self.program)
    }
}

fn random() -> u64 {
    RandomState::new().build_hasher().finish()
}

/// Returns true if another site sent a request. It must not get the page with the key: under its own name, which it can
/// point to this machine, it could read the page, and in a frame or a window it could send commands to the page.
fn is_of_another_site(request: &Request) -> bool {
    let host = request.field("host").and_then(|host| host.split(':').next());
    !matches!(host, Some("127.0.0.1" | "localhost"))
        || matches!(request.field("sec-fetch-site"), Some("cross-site" | "same-site"))
}
