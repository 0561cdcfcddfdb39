//! `cargo xtask format`: formats the Rust code, and the views in it, which rustfmt leaves alone.

use crate::run::{Outcome, cargo, run};
use crate::{tools, workspaces};

/// Formats all code.
pub fn write() -> Outcome {
    // rustfmt moves a view as a whole, and its new place can change its line breaks.
    format(&[]).and_then(|()| format(&[]))
}

/// Fails if any code is not formatted.
pub fn check() -> Outcome {
    format(&["--check"]).map_err(|why| format!("{why}\n`cargo xtask format` formats the code"))
}

fn format(options: &[&str]) -> Outcome {
    tools::components()?;
    let workspace = run(cargo().args(["fmt", "--all"]).args(options));
    let views = run(tools::leptosfmt()?.args(["--quiet", "web/src"]).args(options));
    let other = |package| run(cargo().args(["fmt", "--manifest-path", &workspaces::manifest(package)]).args(options));
    workspaces::ALL.into_iter().map(other).fold(workspace.and(views), Outcome::and)
}
