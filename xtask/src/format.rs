//! `cargo xtask format`: formats the Rust code, the views in it, which rustfmt leaves alone, and the scripts.

use crate::run::{Outcome, cargo, run};
use crate::{scripts, tools, workspaces};

/// Formats all code.
pub fn write() -> Outcome {
    // Rust needs two passes: rustfmt moves a view as a whole, and its new indentation can change its line breaks.
    let rust = format_rust(&[]).and_then(|()| format_rust(&[]));
    rust.and(scripts::format())
}

/// Fails if any Rust code is not formatted.
pub fn check() -> Outcome {
    format_rust(&["--check"]).map_err(|why| format!("{why}\n`cargo xtask format` formats the code"))
}

/// Runs all formatters, even if one of them fails, and returns the first failure.
fn format_rust(options: &[&str]) -> Outcome {
    tools::components()?;
    let workspace = run(cargo().args(["fmt", "--all"]).args(options));
    let views = run(tools::leptosfmt()?.args(["--quiet", "web/src"]).args(options));
    let mut outcome = workspace.and(views);

    // With `--all`, rustfmt would also check the main workspace again, on which these packages depend.
    for package in workspaces::ALL.into_iter().chain([workspaces::BENCH_SERVERS]) {
        let manifest = workspaces::manifest(package);
        outcome = outcome.and(run(cargo().args(["fmt", "--manifest-path", &manifest]).args(options)));
    }
    outcome
}
