//! Firefox and WebKit, for the tests and measurements that run in all browsers. Chromium is in `node.rs`.

use std::env;
use std::path::PathBuf;
use std::process::Command;

use crate::run::{Outcome, find};
use crate::system::{Commands, apt_install, command_to_type, is_root_with_apt};

/// A browser besides Chromium.
pub struct Engine {
    /// The name in `tests/e2e/lib/drivers.mjs`.
    pub name: &'static str,
    title: &'static str,
    /// The programs that must be on the search path. Each one can have several names.
    programs: &'static [&'static [&'static str]],
    /// The packages of Debian that contain the programs.
    packages: &'static [&'static str],
    commands: &'static Commands,
}

pub const FIREFOX: Engine = Engine {
    name: "firefox",
    title: "Firefox",
    programs: &[&["firefox", "firefox-esr"]],
    packages: &["firefox-esr"],
    commands: &[
        ("apt-get", "sudo apt-get install firefox-esr"),
        ("dnf", "sudo dnf install firefox"),
        ("pacman", "sudo pacman -S firefox"),
        ("apk", "sudo apk add firefox"),
        ("brew", "brew install --cask firefox"),
    ],
};

/// WebKitGTK with its driver. It needs a screen, and Xvfb is one in memory.
pub const WEBKIT: Engine = Engine {
    name: "webkit",
    title: "WebKit",
    programs: &[&["WebKitWebDriver"], &["Xvfb"]],
    packages: &["webkit2gtk-driver", "xvfb"],
    commands: &[("apt-get", "sudo apt-get install webkit2gtk-driver xvfb")],
};

impl Engine {
    /// Installs the browser if it is missing and this needs no question.
    pub fn install(&self) {
        if self.missing().is_some() && is_root_with_apt() {
            // Not every system with apt-get has these packages. `missing` says what to do then.
            if let Err(error) = apt_install(self.packages) {
                println!("{error}");
            }
        }
    }

    /// Finds or installs the browser.
    pub fn require(&self) -> Outcome {
        self.install();
        self.missing().map_or(Ok(()), Err)
    }

    /// Returns the reason why the browser cannot run, with the command that installs it.
    fn missing(&self) -> Option<String> {
        let (first, others) = self.programs.split_first().expect("a browser has a program");
        let others = others.iter().filter(|names| program(names).is_none());
        let missing: Vec<_> =
            self.path().is_none().then_some(first).into_iter().chain(others).map(|names| names[0]).collect();
        if missing.is_empty() {
            return None;
        }
        let how = match command_to_type(self.commands) {
            Some(line) => format!("type `{line}`"),
            None => format!("install {}", missing.join(" and ")),
        };
        Some(format!("{} is not installed: {how}", self.title))
    }

    /// Passes the path of the browser to a Node.js command.
    pub fn configure(&self, node: &mut Command) {
        node.envs(self.path().map(|path| (self.name.to_uppercase(), path)));
    }

    /// The path of its first program. A variable such as `FIREFOX` can name it.
    fn path(&self) -> Option<PathBuf> {
        let named = env::var_os(self.name.to_uppercase()).map(PathBuf::from).filter(|path| path.is_file());
        named.or_else(|| program(self.programs[0]))
    }
}

/// The path of a program: on the search path, or among the applications of macOS.
fn program(names: &[&str]) -> Option<PathBuf> {
    let application = PathBuf::from(format!("/Applications/{0}.app/Contents/MacOS/{0}", names[0]));
    names.iter().find_map(|name| find(name)).or_else(|| Some(application).filter(|path| path.is_file()))
}
