//! The texts of the pictures.

use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use crate::text::common::with_commas;

/// The name of the logs in a picture.
pub const ROWS_OF_LOGS: &str = "Logs, one row per server";

/// Returns the differences of a server between two runs.
pub fn differs(aspects: &[&'static str]) -> Text {
    text!("differs: {aspects}", aspects = with_commas(&mut aspects.iter().map(|aspect| Text::from(*aspect))))
}
