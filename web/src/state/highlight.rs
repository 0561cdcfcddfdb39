//! The selection of a lens. The content of each lens is in `lenses`.

use raft_core::ServerId;
use raft_core::compact;

/// An additional view of the pictures.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Lens {
    /// The decisions that the selected servers can make.
    Quorum(Vec<ServerId>),
    /// The knowledge of one server.
    Knowledge(ServerId),
    /// The safety of each entry.
    Commit,
}

impl Lens {
    /// Adds a selected server. Returns false if the lens has no selection of servers.
    pub fn pick(&mut self, id: ServerId) -> bool {
        match self {
            Lens::Quorum(chosen) => {
                super::toggle(chosen, id);
                compact::sort(chosen);
            }
            Lens::Knowledge(of) => *of = id,
            Lens::Commit => return false,
        }
        true
    }
}

/// The words that a lens adds to the picture.
#[derive(Default)]
pub struct LensNotes {
    /// Words beside servers.
    pub servers: Vec<(ServerId, String)>,
    /// Words above columns of the logs, by their index.
    pub columns: Vec<(u64, String)>,
}
