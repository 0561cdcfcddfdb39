//! `cargo xtask serve`: installs what `trunk serve` needs, and runs it.
//!
//! The browser tests use the same folder. A running `serve` holds a lock on a file, so that [`build`] waits for its
//! result instead of starting a second trunk.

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
const BUILD_TIMEOUT: Duration = Duration::from_secs(60);

const POLL_INTERVAL: Duration = Duration::from_millis(200);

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
    let lock = open_lock_file()?;
    lock.lock_shared().map_err(|error| format!("target/serve.lock: {error}"))?;

    trunk.arg("serve").arg("--dist").arg(folder());
    // Trunk forwards the request for the page as one file to this URL.
    let url = one_file::answer_requests(folder()).map_err(|error| format!("cannot listen on 127.0.0.1: {error}"))?;
    trunk.env("TRUNK_SERVE_PROXY_BACKEND", url).env("TRUNK_SERVE_PROXY_NO_SYSTEM_PROXY", "true");
    if open && a_browser_can_open() {
        trunk.arg("--open");
    }
    run(trunk.args(options))
}

/// Builds the page from the sources as they are now, and returns its folder. If `serve` runs, its build is used.
pub fn build() -> Outcome<PathBuf> {
    let lock = open_lock_file()?;
    match lock.try_lock() {
        Ok(()) => run(tools::trunk()?.arg("build").arg("--dist").arg(folder()))?,
        Err(TryLockError::WouldBlock) => wait_for_server()?,
        Err(TryLockError::Error(error)) => return Err(format!("target/serve.lock: {error}")),
    }
    Ok(folder())
}

fn open_lock_file() -> Outcome<File> {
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
        if started.elapsed() > BUILD_TIMEOUT {
            return Err("`cargo xtask serve` did not build the last change: see its terminal".into());
        }
        sleep(POLL_INTERVAL);
    }
    Ok(())
}

/// The time of the last change of a file, or of anything in a folder.
fn last_change(path: &Path) -> Option<SystemTime> {
    inside(path).iter().filter_map(|path| last_change(path)).chain(modified(path)).max()
}

/// False in continuous integration and on a machine without a screen.
fn a_browser_can_open() -> bool {
    let is_set = |name| env::var_os(name).is_some_and(|value| !value.is_empty());
    let has_screen = !cfg!(target_os = "linux") || is_set("DISPLAY") || is_set("WAYLAND_DISPLAY");
    has_screen && !is_set("CI")
}
