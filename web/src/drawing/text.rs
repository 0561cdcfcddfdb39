//! The texts of the pictures.

/// The name of the logs in a picture.
pub const ROWS_OF_LOGS: &str = "Logs, one row per server";
