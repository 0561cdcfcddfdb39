//! The errors of a route, and their notices.

use raft_sim_engine::share_link::LinkError;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{ParseError, text};

use super::stop::UnknownStop;
use crate::embed::first_run;
use crate::state::page::Page;
use crate::text::common;

/// The reason why a route does not open.
pub(super) enum Refusal {
    /// The link is invalid, or names something unknown.
    Link(LinkError),
    /// The text of a scenario has a mistake.
    Mistake { text: String, mistake: Box<ParseError> },
    /// The story has no such stop.
    Stop(UnknownStop),
    /// The library has no topic with this name.
    Topic(String),
    /// No trial has this name.
    Trial { found: String, advice: Text },
    /// A linked file did not arrive.
    File { url: String, reason: Text },
    /// The code of another chunk has shown its own error.
    AlreadyShown,
    /// Only the dialog of a URL has an error, which it has shown. The place behind it is open.
    OnlyDialog,
}

impl Refusal {
    /// Shows the notice.
    pub(super) fn show(self, page: Page) {
        match self {
            Refusal::Link(error) => show_link_error(page, &error),
            // The author of an embed has written a scenario's text, so the error must not speak of a link.
            Refusal::Mistake { text, mistake } if page.is_embed => first_run::show_mistake(page, &text, &mistake),
            Refusal::Mistake { mistake, .. } => show_link_error(page, &LinkError::Scenario(*mistake)),
            Refusal::File { url, reason } => page.show_error("The file could not be opened.", reason, url),
            Refusal::Stop(stop) => page.show_error("This link could not be opened.", stop.advice(), stop.quote()),
            Refusal::Topic(found) => {
                let advice = text!("The library has no such topic. Open #library to see all topics.");
                page.show_error("This link could not be opened.", advice, ["library=", &found].concat());
            }
            Refusal::Trial { found, advice } => {
                page.show_error("This link could not be opened.", advice, ["trial=", &found].concat());
            }
            Refusal::AlreadyShown | Refusal::OnlyDialog => {}
        }
    }
}

fn show_link_error(page: Page, error: &LinkError) {
    let quote = match error {
        LinkError::Scenario(error) => error.found.clone(),
        LinkError::Unknown(found) | LinkError::Version(found) | LinkError::Demo(found) => found.clone(),
        LinkError::View { name, found } => format!("{name}={found}"),
        _ => String::new(),
    };
    page.show_error("This link could not be opened.", common::error(error.text()), quote);
}
