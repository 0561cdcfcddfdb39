//! `cargo xtask serve`: installs what `trunk serve` needs, and runs it.

use std::env;
use std::fs::{File, TryLockError};
use std::path::{Path, PathBuf};
use std::thread::sleep;
use std::time::{Duration, Instant, SystemTime};

use crate::files::{inside, modified};
use crate::parts::{self, Build};
use crate::run::{Outcome, root, run, target_dir};
use crate::{node, one_file, tools};

/// The sources of the page, as in `Trunk.toml`.
const SOURCES: [&str; 5] = ["www", "web", "core", "docs/model.md", "Cargo.toml"];

/// The longest time that a running `serve` needs after the compiler.
const BINDINGS: Duration = Duration::from_secs(60);

/// Returns the time of the latest change to the sources of the page.
pub fn last_change_of_sources() -> Option<SystemTime> {
    SOURCES.iter().filter_map(|name| last_change(&root().join(name))).max()
}

/// The folder of the served page. The folder `dist` is for releases.
pub fn folder() -> PathBuf {
    target_dir().join("serve")
}

/// Builds the page and serves it on this machine until it is interrupted.
pub fn serve(open: bool, options: &[String]) -> Outcome {
    let mut trunk = tools::trunk()?;
    if let Err(reason) = node::require() {
        println!("The page has no Code tab. {reason}");
    }
    // The lock lasts until this program ends. Several servers can share it.
    let lock = lock()?;
    lock.lock_shared().map_err(|error| format!("target/serve.lock: {error}"))?;
    trunk.arg("serve").arg("--dist").arg(folder());
    let packer = one_file::answer_requests(folder()).map_err(|error| format!("cannot listen on 127.0.0.1: {error}"))?;
    trunk.env("TRUNK_SERVE_PROXY_BACKEND", packer).env("TRUNK_SERVE_PROXY_NO_SYSTEM_PROXY", "true");
    if open && a_browser_can_open() {
        trunk.arg("--open");
    }
    run(trunk.args(options))
}

/// Builds the page from the sources as they are now, and returns its folder. If `serve` runs, its build is used.
pub fn build() -> Outcome<PathBuf> {
    let lock = lock()?;
    match lock.try_lock() {
        Ok(()) => run(tools::trunk()?.arg("build").arg("--dist").arg(folder()))?,
        Err(TryLockError::WouldBlock) => wait_for_server()?,
        Err(TryLockError::Error(error)) => return Err(format!("target/serve.lock: {error}")),
    }
    Ok(folder())
}

/// The file that `serve` locks while it runs.
fn lock() -> Outcome<File> {
    File::create(target_dir().join("serve.lock")).map_err(|error| format!("target/serve.lock: {error}"))
}

/// Waits until a running `serve` has built the last change.
fn wait_for_server() -> Outcome {
    println!("`cargo xtask serve` runs: these tests use its build");
    let changed = last_change_of_sources();
    // If trunk compiles the page at this time, cargo waits and prints the same errors.
    parts::compile(Build::Draft)?;
    let started = Instant::now();
    while modified(&folder().join("index.html")) < changed {
        if started.elapsed() > BINDINGS {
            return Err("`cargo xtask serve` did not build the last change: see its terminal".into());
        }
        sleep(Duration::from_millis(200));
    }
    Ok(())
}

/// The time of the last change of a file, or of anything in a folder.
fn last_change(path: &Path) -> Option<SystemTime> {
    inside(path).iter().filter_map(|path| last_change(path)).chain(modified(path)).max()
}

/// False in continuous integration and on a machine without a screen.
fn a_browser_can_open() -> bool {
    let set = |name| env::var_os(name).is_some_and(|value| !value.is_empty());
    let screen = !cfg!(target_os = "linux") || set("DISPLAY") || set("WAYLAND_DISPLAY");
    screen && !set("CI")
}
