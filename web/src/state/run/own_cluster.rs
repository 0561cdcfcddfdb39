//! The numbers of the user's own cluster, which a form or a pasted log provides.

use std::cell::Cell;

use raft_library::forecast::Cluster;

use crate::state::page::Page;

/// The numbers that the user has typed, or that were in the user's log. They stay when another scenario opens.
#[derive(Default)]
pub struct OwnNumbers(pub Cell<Option<Cluster>>);

/// Takes the numbers from a log, if it contains any.
pub fn read_log(page: Page, text: &str) {
    if let Some(cluster) = Cluster::from_log(text) {
        page.state::<OwnNumbers>().0.set(Some(cluster));
    }
}
