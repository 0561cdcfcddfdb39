//! The student's Go, and the overlay that makes its runtime deterministic.
//!
//! With `go build -overlay`, Go reads edited copies in place of some files of its standard library.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::json;

use super::cache::BuildFolder;

/// The minor number of the oldest Go with which the adapter is tested.
pub const OLDEST: u32 = 22;

/// The same for the newest. A later Go works as long as each replacement fits.
const NEWEST: u32 = 26;

/// An edit of a file of the standard library.
struct Replacement {
    path: &'static str,
    /// A text that the file has exactly once.
    old: &'static str,
    /// The new text, in which `@` stands for the old one.
    new: &'static str,
}

/// The replacements without which the adapter does not work. `raftlabIdle` here and `raftlabRandom` below are declared
/// in `adapter/runtime/time_fake.go`.
const REQUIRED: [Replacement; 6] = [
    // One processor, and no thread that preempts goroutines by the real clock.
    Replacement { path: "runtime/proc.go", old: "if procresize(procs) != nil {", new: "procs = 1; @" },
    Replacement { path: "runtime/proc.go", old: "newm(sysmon, nil, -1)", new: "" },
    Replacement { path: "runtime/proc.go", old: "beforeIdle(now, pollUntil)", new: "raftlabIdle(pollUntil)" },
    // A handler of signals needs threads of its own.
    Replacement {
        path: "os/signal/signal.go",
        old: "func Notify(c chan<- os.Signal, sig ...os.Signal) {",
        new: "@ if true { return };",
    },
    // A file that a lab creates is a log, which all processes would share. On stderr, each line stays with its step.
    Replacement {
        path: "os/file.go",
        old: "func OpenFile(name string, flag int, perm FileMode) (*File, error) {",
        new: "@ if flag&O_CREATE != 0 { fd, err := syscall.Dup(2); return NewFile(uintptr(fd), name), err };",
    },
    // A panic shows the file and the line.
    Replacement {
        path: "os/proc.go",
        old: "func Exit(code int) {",
        new: "@ if true { panic(\"os.Exit or log.Fatal\") };",
    },
];

/// The replacements that only make a run repeatable.
const FOR_DETERMINISM: [Replacement; 5] = [
    // All randomness comes from the seed. A new thread draws no number.
    Replacement { path: "runtime/rand.go", old: "globalRand.state.Init(*seed)", new: "clear(seed[:]); @" },
    Replacement { path: "runtime/rand.go", old: "func rand() uint64 {", new: "@ if true { return raftlabRandom() };" },
    Replacement { path: "runtime/rand.go", old: "mp.chacha8.Init64(seed)", new: "@; if true { return }" },
    Replacement { path: "runtime/select.go", old: "cheaprandn(uint32(norder + 1))", new: "randn(uint32(norder + 1))" },
    // In the lab's tests, the servers share one generator, so the same seed does not give them the same timeouts.
    Replacement { path: "math/rand/rand.go", old: "func Seed(seed int64) {", new: "@ if true { return };" },
];

/// An installed Go.
pub struct Toolchain {
    /// The name of the version, such as `go1.22.12`.
    version: String,
    /// The second number of the version.
    pub minor: u32,
    /// The folder of the standard library.
    library: PathBuf,
}

/// The changed files of the standard library.
#[derive(Hash)]
pub struct Overlay {
    /// The file for `go build -overlay`.
    list: PathBuf,
    files: BTreeMap<String, String>,
    /// The warning if this Go lacks a line that makes a run repeat.
    pub warning: Option<String>,
}

/// Fails on an operating system on which Go has no simulated clock.
pub fn check_system(system: &str) -> Result<(), String> {
    match system {
        "windows" => Err(
            "--lab does not work on Windows, where Go has no simulated clock: use WSL, with raftlab and Go for Linux"
                .into(),
        ),
        _ => Ok(()),
    }
}

/// Returns 22 for `1.22.4` or `go1.22rc1`.
pub fn minor_version(version: &str) -> Option<u32> {
    let (_, rest) = version.split_once("1.")?;
    let digits = rest.split(|c: char| !c.is_ascii_digit()).next()?;
    digits.parse().ok()
}

impl Toolchain {
    /// Finds the command `go`.
    pub fn find() -> Result<Toolchain, String> {
        let output = go().args(["env", "GOVERSION", "GOROOT"]).output().map_err(|error| {
            format!("cannot start `go`: {error}\n{}: install one of them from https://go.dev/dl", tested_versions())
        })?;
        if !output.status.success() {
            return Err(with_install_hint(&format!(
                "`go env` fails: {}",
                String::from_utf8_lossy(&output.stderr).trim()
            )));
        }

        let text = String::from_utf8_lossy(&output.stdout);
        let (version, root) = text.trim_end().split_once('\n').unwrap_or_default();
        match minor_version(version) {
            Some(minor @ OLDEST..) => {
                Ok(Toolchain { version: version.into(), minor, library: Path::new(root).join("src") })
            }
            Some(_) => Err(with_install_hint(&format!("{version} is too old"))),
            None => Err(with_install_hint("`go env GOVERSION` names no known version")),
        }
    }

    /// Returns true if an import means a package of the standard library.
    pub fn has_package(&self, import: &str) -> bool {
        !import.starts_with('.') && self.library.join(import).is_dir()
    }

    /// Writes the overlay.
    pub fn overlay(&self, cache: &BuildFolder) -> Result<Overlay, String> {
        let clock = include_str!("../../adapter/runtime/time_fake.go");
        let mut files = BTreeMap::from([("runtime/time_fake.go".to_owned(), clock.to_owned())]);
        for replacement in REQUIRED {
            self.replace(&mut files, replacement).map_err(|reason| self.unknown_runtime(&reason))?;
        }

        let mut warning = None;
        for replacement in FOR_DETERMINISM {
            if let Err(reason) = self.replace(&mut files, replacement) {
                warning
                    .get_or_insert_with(|| format!("runs may not repeat, because {}", self.unknown_runtime(&reason)));
            }
        }

        // The list maps the path of each original to that of its edited copy.
        let folder = cache.fill("overlay", &files)?;
        let pair = |path| (self.library.join(path).display().to_string(), folder.join(path).display().to_string());
        let pairs: BTreeMap<String, String> = files.keys().map(pair).collect();
        let list = folder.join("list.json");
        fs::write(&list, json!({"Replace": pairs}).to_string())
            .map_err(|error| format!("{}: {error}", list.display()))?;
        Ok(Overlay { list, files, warning })
    }

    fn replace(&self, files: &mut BTreeMap<String, String>, replacement: Replacement) -> Result<(), String> {
        let Replacement { path, old, new } = replacement;
        let read = || fs::read_to_string(self.library.join(path)).unwrap_or_default();
        let text = files.get(path).cloned().unwrap_or_else(read);
        if text.matches(old).count() != 1 {
            return Err(format!("{path} does not have `{old}` exactly once"));
        }

        files.insert(path.into(), text.replace(old, &new.replace('@', old)));
        Ok(())
    }

    /// Builds the adapter in a module. The inner error has the mistakes in the lab.
    pub fn build(&self, module: &Path, overlay: &Overlay, program: &Path) -> Result<Result<(), String>, String> {
        let mut build = go();
        build.args(["build", "-tags=faketime", "-trimpath", "-buildvcs=false", "-ldflags=-s -w", "-overlay"]);
        build.arg(&overlay.list);
        if module.join("vendor").is_dir() {
            build.arg("-mod=vendor");
        }
        build.arg("-o").arg(program).arg("./raftlab").current_dir(module);

        let output = build.output().map_err(|error| format!("cannot start `go`: {error}"))?;
        if output.status.success() {
            return Ok(Ok(()));
        }

        // An error in the package `runtime` comes from the overlay, and not from the lab.
        let errors = String::from_utf8_lossy(&output.stderr).into_owned();
        match errors.strip_prefix("# runtime\n") {
            Some(errors) => Err(self.unknown_runtime(errors.lines().next().unwrap_or_default())),
            None => Ok(Err(errors)),
        }
    }

    fn unknown_runtime(&self, reason: &str) -> String {
        with_install_hint(&format!("raftlab does not know the runtime of {}: {reason}", self.version))
    }
}

fn tested_versions() -> String {
    format!("--lab is tested with Go 1.{OLDEST} and Go 1.{NEWEST}")
}

/// Adds the command that installs a tested Go beside the user's. `GOTOOLCHAIN` cannot select one, because Go refuses an
/// overlay for a library in its module cache.
fn with_install_hint(reason: &str) -> String {
    let release = format!("go1.{NEWEST}.0");
    format!(
        "{reason}\n{}. To use Go 1.{NEWEST} in this terminal:\n    \
         go run golang.org/dl/{release}@latest download && export PATH=\"$HOME/sdk/{release}/bin:$PATH\"",
        tested_versions()
    )
}

/// Returns the command `go`, without the user's settings that would change the build.
fn go() -> Command {
    let mut go = Command::new("go");
    go.envs([
        ("GOTOOLCHAIN", "local"),
        ("GO111MODULE", "on"),
        ("GOWORK", "off"),
        ("GOFLAGS", "-mod=mod"),
        ("CGO_ENABLED", "0"),
    ]);
    go.env_remove("GOOS").env_remove("GOARCH");
    go
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn windows_is_sent_to_wsl() {
        assert!(check_system("windows").is_err_and(|error| error.contains("use WSL")));
        assert_eq!(check_system("macos"), Ok(()));
    }
}
