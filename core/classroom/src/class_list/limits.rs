//! The size of a class. Each reader checks it as it goes, so an oversized input never gets its memory.

use raft_sim_scenario::text::Text;

/// The maximum number of rows in the whole input.
pub const MAX_ROWS: usize = 10_000;
/// The most rows of a table that are no students: its title and its header.
pub const MAX_HEADER_ROWS: usize = 2;
pub const MAX_TABLE_ROWS: usize = MAX_ROWS + MAX_HEADER_ROWS;
pub const MAX_COLUMNS: usize = 1_000;

pub fn too_many_rows() -> Text {
    text!("the input has more than {limit} rows: grade it in parts", limit = MAX_ROWS)
}

pub fn too_many_columns() -> Text {
    text!("the input has more than {limit} columns: delete some", limit = MAX_COLUMNS)
}

/// Fails if a table with so many rows, or with a row so wide, is too large.
pub fn check_table(rows: usize, width: usize) -> Result<(), Text> {
    if width > MAX_COLUMNS {
        return Err(too_many_columns());
    }
    if rows > MAX_TABLE_ROWS { Err(too_many_rows()) } else { Ok(()) }
}
