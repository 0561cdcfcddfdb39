//! The places that the picture of a level leaves free.

use leptos::prelude::*;
use raft_sim_picture::seating::BoardRow;

/// The rows of the board; none if the picture has no room for the game.
#[derive(Default)]
pub struct BoardRows(pub RwSignal<Vec<BoardRow>>);
