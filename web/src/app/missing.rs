//! The screen for a URL whose content stayed in another tab. It shows no run, because any run would be the wrong one.

use leptos::prelude::*;
use raft_sim_engine::share_link::route::{Overlay, Place, Route};
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::header::Brand;
use crate::components::place_link::PlaceLink;
use crate::dom::flow::Anew;
use crate::library::Section;
use crate::state::page::use_page;
use crate::state::place::activity::Activity;
use crate::text::language::t;
use crate::{program, trace};

/// The message of the screen.
pub struct Explanation {
    /// Names the missing thing.
    pub heading: Text,
    /// Says how to get it.
    advice: Text,
}

/// Explains why a route has no run.
pub fn explain(route: &Route) -> Explanation {
    match route.place {
        Place::Large(_) => Explanation {
            heading: text!("This run is too large for a link."),
            advice: text!(
                "It is only in the tab where it was made. Copy its text from Share there, and paste it here."
            ),
        },
        Place::Recording(_) => Explanation {
            heading: text!("The log file is missing."),
            advice: text!(
                "This run came from a log file, which a link never contains. Open the file again to see the run."
            ),
        },
        _ => Explanation {
            heading: program::text::MISSING.into(),
            advice: text!("A program ran on the servers of this run, and a link never contains a program."),
        },
    }
}

/// The message, with a link to the next step.
#[component]
pub fn MissingParts() -> impl IntoView {
    let page = use_page();
    let message = move || {
        let Activity::Missing(route) = page.activity() else { return None };
        let Explanation { heading, advice } = explain(&route);
        let (link_label, route) = match route.place {
            Place::Large(_) => (text!("Paste a scenario"), Section::SavedWork.place().into()),
            Place::Recording(_) => (trace::text::OPEN.into(), Overlay::ServerLogs.into()),
            _ => (
                text!("Run its scenario with the built-in Raft"),
                Route { needs_program: false, overlay: None, ..*route },
            ),
        };

        Some(view! {
            <h2>{t(heading)}</h2>
            <p>{t(advice)}</p>
            <PlaceLink route class="button primary">
                {t(link_label)}
            </PlaceLink>
        })
    };

    view! {
        <header class="top">
            <Brand />
        </header>
        <main class="missing-run">
            <Anew view=message />
        </main>
    }
}
