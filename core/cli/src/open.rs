//! `raftlab open`: the page on this machine, without a network.

use clap::{Args, ValueHint};
use raft_sim_traces as foreign_traces;
use serde_json::json;

use crate::document::{OpenDocument, is_recording};
use crate::outcome::Outcome;
use crate::output::Output;
use crate::page::{PageOptions, Request, file_name, with_element};
use crate::source::read_text;

/// Drops a file on the page. The attribute `data-dropped` of its element has the name and the text of the file.
const DROP: &str = include_str!("open/drop.js");

/// Open the playground in a browser, without a network
#[derive(Args)]
pub struct Open {
    /// The scenario to show: a file, a link, or - for standard input; or the recording NAME.jsonl of a failed test [default: the home page]
    #[arg(value_hint = ValueHint::FilePath)]
    file: Option<String>,
    #[command(flatten)]
    page: PageOptions,
}

impl Open {
    /// Serves the page until the user ends the program.
    pub fn run(self, out: &mut Output) -> Outcome {
        let (link, page) = match &self.file {
            Some(file) if is_recording(file) => {
                let element = drop_element(file)?;
                (String::new(), with_element(&self.page.read()?, &element)?)
            }
            Some(file) => (OpenDocument::read(file)?.link()?, self.page.read()?),
            None => (String::new(), self.page.read()?),
        };

        let handler = |request: &Request| (request.route == "GET /").then(|| ("text/html", page.clone()));
        self.page.serve(&link, out, &handler)
    }
}

/// Returns an element that drops a recording on the page, as a user does with a file.
fn drop_element(file: &str) -> Result<String, String> {
    let text = read_text(file, foreign_traces::MOST_BYTES)?;
    foreign_traces::check(&text, None).map_err(|error| match error.line {
        // Line 0 stands for the whole log. Any other error starts with its line number.
        0 => format!("{file}: {error}"),
        _ => format!("{file}:{error}"),
    })?;

    let name = file_name(file);
    let data = json!({"name": name, "text": text}).to_string().replace('&', "&amp;").replace('\'', "&#39;");
    Ok(format!("<script data-dropped='{data}'>{DROP}</script>"))
}
