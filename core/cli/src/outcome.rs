//! The result of a command.

use std::error::Error;
use std::process::ExitCode;

/// The exit code for an invalid command line or input.
pub const INVALID_INPUT: u8 = 2;

/// The exit code of a command. An error becomes [`INVALID_INPUT`].
pub type Outcome = Result<ExitCode, Box<dyn Error>>;

/// Returns exit code 0 for a success, else 1.
pub fn verdict(is_success: bool) -> ExitCode {
    ExitCode::from(u8::from(!is_success))
}
