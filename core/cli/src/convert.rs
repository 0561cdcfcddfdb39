//! `raftlab format`, `link` and `text`: the forms of a scenario, a lesson or a level.

use std::env;
use std::io::Write;
use std::process::ExitCode;

use clap::Args;
use raft_core::Time;
use raft_sim_engine::timeline::Timeline;
use raft_sim_scenario::document::formatted;

use crate::arguments::time;
use crate::check::MAX_EVENTS;
use crate::input::Input;
use crate::outcome::Outcome;
use crate::output::{Output, note};

/// The URL at which `cargo xtask serve` shows the page.
pub const LOCAL_URL: &str = "http://127.0.0.1:8080/";

/// Format a scenario, a lesson or a level
#[derive(Args)]
pub struct Format {
    #[command(flatten)]
    input: Input,
}

/// Print the link that opens a scenario in the playground
#[derive(Args)]
pub struct Link {
    #[command(flatten)]
    input: Input,
    /// Open the run at this simulated time [default: the start]
    #[arg(long, value_name = "TIME", value_parser = time)]
    at: Option<Time>,
    /// Print a full link that starts with the URL of your playground [default: $PLAYGROUND_URL, else that of
    /// `cargo xtask serve`]
    #[arg(long, value_name = "URL", num_args = 0..=1, require_equals = true, default_missing_value = "")]
    url: Option<String>,
}

/// Print the scenario that a link contains
#[derive(Args)]
pub struct Text {
    /// The link
    link: String,
}

impl Format {
    /// Prints the text. Comments stay, because the output can replace the file.
    pub fn run(self, out: &mut Output) -> Outcome {
        let document = self.input.open()?.document;
        let text = formatted(document.source()).expect("the document was read from this text");
        out.write_all(text.as_bytes())?;
        Ok(ExitCode::SUCCESS)
    }
}

impl Link {
    /// Prints the link. With a time, the link has the digest of that state, and the page compares it.
    pub fn run(self, out: &mut Output) -> Outcome {
        let mut open = self.input.open()?;
        open.remove_sample_solution()?;
        if let Some(at) = self.at {
            open.move_to(at)?;
        }

        if let Some(at) = open.view.at
            && open.view.event.is_none()
            && !open.needs_program
            && let Some(parsed) = open.document.scenario()
        {
            let mut timeline = Timeline::new(parsed.scenario);
            if !timeline.approach(at, MAX_EVENTS) {
                return Err(format!("--at {at}: the run is there only after {MAX_EVENTS} events").into());
            }
            open.view.digest = Some(timeline.run().world().digest());
        }

        let base = self.url.map(base_url).transpose()?.unwrap_or_default();
        writeln!(out, "{base}{}", open.link()?)?;
        Ok(ExitCode::SUCCESS)
    }
}

/// Returns the [`configured_url`], or else the local one with a note.
pub fn base_url(given: String) -> Result<String, String> {
    if let Some(url) = configured_url(given)? {
        return Ok(url);
    }
    note(format!("{LOCAL_URL} opens on this machine only: write --url=https://… for your own playground"));
    Ok(LOCAL_URL.to_owned())
}

/// Returns the URL of the playground without a fragment. `given` is the value of `--url`, and may be empty.
/// An empty value falls back on `PLAYGROUND_URL`, first at run time and then as it was at build time.
pub fn configured_url(given: String) -> Result<Option<String>, String> {
    let from_environment = env::var("PLAYGROUND_URL").unwrap_or_default();
    let from_build = option_env!("PLAYGROUND_URL").unwrap_or_default().to_owned();
    let Some(url) = [given, from_environment, from_build].into_iter().find(|url| !url.is_empty()) else {
        return Ok(None);
    };

    if !["https://", "http://", "file://"].iter().any(|scheme| url.starts_with(scheme)) {
        return Err(format!("--url {url}: write the full URL, for example https://example.org/raft/"));
    }
    Ok(url.split('#').next().map(String::from))
}

impl Text {
    /// Prints the scenario.
    pub fn run(self, out: &mut Output) -> Outcome {
        Format { input: Input { file: self.link } }.run(out)
    }
}
