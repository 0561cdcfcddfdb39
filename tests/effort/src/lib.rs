//! The number of runs of a random test: few by default, and all with `THOROUGH=1`.

/// A quick test makes one of this many runs.
const QUICK_DIVISOR: u64 = 50;

/// Returns the number of runs for a loop that makes `thorough` runs with `THOROUGH=1`. It is at least one.
pub fn runs(thorough: u64) -> u64 {
    match factor() {
        0 => thorough.div_ceil(QUICK_DIVISOR),
        factor => thorough * factor,
    }
}

/// Returns true if the loops make all their runs. Only then can a test require that chance reached each rare case.
pub fn is_thorough() -> bool {
    factor() > 0
}

fn factor() -> u64 {
    let Ok(text) = std::env::var("THOROUGH") else { return 0 };
    text.parse().unwrap_or_else(|_| panic!("THOROUGH={text}: write 1 for all runs, or 10 for ten times as many"))
}
