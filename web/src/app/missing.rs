//! The message for a URL whose content stayed in another tab.

use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use crate::program;

/// The message of the screen.
pub struct Explanation {
    /// Names the missing thing.
    pub heading: Text,
    /// Says how to get it.
    pub advice: Text,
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
