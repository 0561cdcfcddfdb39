//! The parts of `cargo xtask test`, and the tools that each one needs.

use crate::engines::{FIREFOX, WEBKIT};
use crate::run::Outcome;
use crate::{
    browser, compat, dist, etcd, format, go, native, node, packages, platforms, scripts, translations, workspaces,
};

/// Finds a tool, or installs it if that needs no password. The error says how to install it by hand.
type Requirement = fn() -> Outcome;

/// A group of tests that can run alone.
pub struct Part {
    pub name: &'static str,
    pub about: &'static str,
    pub stage: Stage,
    /// The tools that rustup and cargo cannot install.
    pub requirements: &'static [Requirement],
    pub run: fn() -> Outcome,
    /// Returns a line for the summary if the part leaves out whole test files.
    pub omission: fn() -> Option<String>,
}

/// The place of a part in a run. The quick parts come first. Then the release is built and tested in one lane, which
/// often leaves a CPU idle, and the source is checked in a second one.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Stage {
    /// It runs by default, when no part is named.
    Quick,
    Source,
    /// It builds the release folder.
    Dist,
    /// It tests the release folder.
    OnDist,
    /// It runs after both lanes, because it waits for real time, or writes files that the release build reads.
    Alone,
    /// It runs last, and only if it is named: not with `--all`, and not on GitHub.
    ByName,
}

const CHROMIUM: Requirement = node::require_chromium;

/// All parts. Those of one stage run in this order. A new part also needs an entry in `.github/workflows/ci.yml`.
#[rustfmt::skip]
pub static PARTS: [Part; 23] = {
    use Stage::{Alone, ByName, Dist, OnDist, Quick, Source};
    [
        part("libraries", Quick, &[], native::library_tests, "the tests of the libraries, `tests/it` and `xtask`, and the walk of the page"),
        part("page", Quick, &[CHROMIUM], browser::page, "the main paths in Chromium, on the build of `serve`"),
        part("format", Source, &[], format::check, "the Rust code is formatted"),
        part("scripts", Source, &[node::require], scripts::check, "JavaScript and CSS pass Biome and `tsc`"),
        part("catalogs", Source, &[translations::require_msgfmt], translations::check, "the translations pass `msgfmt --check`"),
        part("lint", Source, &[], native::lint, "clippy has no warnings"),
        part("packages", Source, &[], packages::pack, "the crates can be packed"),
        part("core", Source, &[node::require], native::small_core, "the core builds without std and other crates, and works with 32 bits"),
        part("programs", Source, &[native::require_python], native::program_tests, "the tests of `raftlab`, the page's logic and the other programs"),
        part("long", Source, &[native::require_python], native::long_tests, "more seeds, and programs like those of students"),
        part("compat", Source, &[compat::require_history], compat::compat, "programs, files and links of earlier releases"),
        part("peers", Source, &[], workspaces::peer_tests, "tests of other implementations, and a comparison with raft-rs"),
        part("lab", Source, &[go::require], native::lab_tests, "`raftlab test --lab` with two versions of Go, `gofmt` and `go vet`"),
        part("dist", Dist, &[CHROMIUM], dist::dist, "the release folder builds"),
        part("hosted", OnDist, &[CHROMIUM], browser::hosted, "a share link, an embed and the offline copy work on a host like GitHub Pages"),
        Part { omission: browser::omission, ..part("browser", OnDist, &[CHROMIUM], browser::tests, "the browser tests of the release, in Chromium") },
        part("firefox", OnDist, &[|| FIREFOX.require(), CHROMIUM], browser::firefox, "the main paths in Firefox"),
        part("webkit", OnDist, &[|| WEBKIT.require(), CHROMIUM], browser::webkit, "the main paths in WebKit"),
        part("installed", OnDist, &[CHROMIUM], packages::installed, "an installed `raftlab` shows the page, and a release has its licences"),
        part("size", OnDist, &[CHROMIUM], browser::size, "the download size of each entry point"),
        part("trunk", Alone, &[CHROMIUM], browser::trunk_build, "the page of `trunk build` has all its files, and that of `serve` saves a story"),
        part("etcd", Alone, &[etcd::require], native::etcd_tests, "`raftlab trace` tells the truth about three real etcd servers"),
        part("platforms", ByName, &[platforms::require], platforms::lint, "clippy has no warnings for Windows and macOS (only by name)"),
    ]
};

const fn part(
    name: &'static str,
    stage: Stage,
    requirements: &'static [Requirement],
    run: fn() -> Outcome,
    about: &'static str,
) -> Part {
    Part { name, about, stage, requirements, run, omission: || None }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::files;
    use crate::run::root;

    #[test]
    fn github_runs_each_part_once() -> Outcome {
        let workflow = files::read(&root().join(".github/workflows/ci.yml"))?;
        let lists = workflow.lines().filter_map(|line| line.trim().trim_start_matches("- ").strip_prefix("parts: "));
        let mut listed: Vec<&str> =
            lists.filter(|list| !list.starts_with('$')).flat_map(|list| list.split(' ')).collect();
        let mut names: Vec<&str> =
            PARTS.iter().filter(|part| part.stage != Stage::ByName).map(|part| part.name).collect();
        listed.sort_unstable();
        names.sort_unstable();
        assert_eq!(listed, names);
        Ok(())
    }
}
