//! `cargo xtask format`: formats the Rust code, the views in it, which rustfmt leaves alone, and the scripts.

use crate::run::{Outcome, cargo, run};
use crate::{scripts, tools, workspaces};

/// Formats all code.
pub fn write() -> Outcome {
    // rustfmt moves a view as a whole, and its new place can change its line breaks.
    format(&[]).and_then(|()| format(&[])).and(scripts::format())
}

/// Fails if any Rust code is not formatted.
pub fn check() -> Outcome {
    format(&["--check"]).map_err(|why| format!("{why}\n`cargo xtask format` formats the code"))
}

fn format(options: &[&str]) -> Outcome {
    tools::components()?;
    let workspace = run(cargo().args(["fmt", "--all"]).args(options));
    let views = run(tools::leptosfmt()?.args(["--quiet", "web/src"]).args(options));
    let other = |package| run(cargo().args(["fmt", "--manifest-path", &workspaces::manifest(package)]).args(options));
    // With `--all`, rustfmt would also check the main workspace again, on which these packages depend.
    workspaces::ALL.into_iter().chain([workspaces::BENCH_SERVERS]).map(other).fold(workspace.and(views), Outcome::and)
}
