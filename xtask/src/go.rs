//! The oldest and the newest Go, for the tests of `raftlab test --lab`.

use std::path::PathBuf;
use std::process::Command;
use std::sync::{Mutex, PoisonError};

use crate::run::{Outcome, find, target_dir, with_path};
use crate::tools;

/// The versions that the docs name.
pub const VERSIONS: [&str; 2] = ["1.22", "1.26"];

/// Fails if these versions cannot be installed.
pub fn require() -> Outcome {
    if cfg!(unix) && find("micromamba").is_some() {
        return Ok(());
    }
    Err(format!("two versions of Go for Linux or macOS are needed: {}", tools::INSTALL_MICROMAMBA))
}

/// Returns the folder of the programs. Installs them from conda-forge into `target/tools` if they are missing.
pub fn install(version: &str) -> Outcome<PathBuf> {
    // Two parts of a test run can need Go at the same time.
    static INSTALLING: Mutex<()> = Mutex::new(());
    let _installing = INSTALLING.lock().unwrap_or_else(PoisonError::into_inner);

    let folder = target_dir().join("tools").join(format!("go-{version}"));
    let is_installed = folder.join("bin/go").is_file();
    if !is_installed && !tools::install_with_conda(&format!("go-nocgo={version}"), &folder) {
        return Err(format!("micromamba cannot install Go {version}"));
    }
    Ok(folder.join("bin"))
}

/// Gives the tests the newest tested Go. Without micromamba, they take the installed one or skip what needs it.
pub fn with_go(tests: &mut Command) -> Outcome<&mut Command> {
    if require().is_ok() {
        let [_, newest] = VERSIONS;
        with_path(tests, &[install(newest)?]).env_remove("GOROOT");
    }
    Ok(tests)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::run::root;

    #[test]
    fn the_docs_name_the_tested_versions() {
        let page = std::fs::read_to_string(root().join("docs/go-labs.md")).expect("a page");
        assert!(page.contains(&format!("tested with Go {}", VERSIONS.join(" and Go "))));
    }
}
