//! The selection of a highlight. The content of each highlight is in `highlights`.
//!
//! A *highlight* is an overlay on the pictures that the user switches on.

use raft_core::ServerId;
use raft_core::compact;

/// An additional view of the pictures.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Highlight {
    /// The decisions that the selected servers can make.
    Quorum(Vec<ServerId>),
    /// The knowledge of one server.
    Knowledge(ServerId),
    /// The safety of each entry.
    Commit,
}

impl Highlight {
    /// Adds a selected server. Returns false if the highlight has no selection of servers.
    pub fn pick(&mut self, id: ServerId) -> bool {
        match self {
            Highlight::Quorum(chosen) => {
                crate::state::toggle(chosen, id);
                compact::sort(chosen);
            }
            Highlight::Knowledge(of) => *of = id,
            Highlight::Commit => return false,
        }
        true
    }
}

/// The words that a highlight adds to the picture.
#[derive(Default)]
pub struct HighlightNotes {
    /// Words beside servers.
    pub servers: Vec<(ServerId, String)>,
    /// Words above columns of the logs, by their index.
    pub columns: Vec<(u64, String)>,
}
