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
    /// The possible names of the program that the tests start.
    program_names: &'static [&'static str],
    /// Further programs that the browser needs.
    helpers: &'static [&'static str],
    /// The packages of Debian that contain the programs.
    packages: &'static [&'static str],
    commands: &'static Commands,
}

pub const FIREFOX: Engine = Engine {
    name: "firefox",
    title: "Firefox",
    program_names: &["firefox", "firefox-esr"],
    helpers: &[],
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
    program_names: &["WebKitWebDriver"],
    helpers: &["Xvfb"],
    packages: &["webkit2gtk-driver", "xvfb"],
    commands: &[("apt-get", "sudo apt-get install webkit2gtk-driver xvfb")],
};

impl Engine {
    /// Installs a missing browser if this program runs as root on a system with apt-get.
    pub fn install(&self) {
        if !self.missing_programs().is_empty() && is_root_with_apt() {
            // Not every system with apt-get has these packages. `require` says what to do then.
            if let Err(error) = apt_install(self.packages) {
                println!("{error}");
            }
        }
    }

    /// Finds or installs the browser. The error says how to install it by hand.
    pub fn require(&self) -> Outcome {
        self.install();
        let missing = self.missing_programs();
        if missing.is_empty() {
            return Ok(());
        }

        let how = match command_to_type(self.commands) {
            Some(line) => format!("type `{line}`"),
            None => format!("install {}", missing.join(" and ")),
        };
        Err(format!("{} is not installed: {how}", self.title))
    }

    fn missing_programs(&self) -> Vec<&'static str> {
        let mut missing = vec![];
        if self.path().is_none() {
            missing.push(self.program_names[0]);
        }
        missing.extend(self.helpers.iter().filter(|helper| find_program(&[helper]).is_none()));
        missing
    }

    /// Passes the path of the browser to a Node.js command.
    pub fn configure(&self, node: &mut Command) {
        node.envs(self.path().map(|path| (self.name.to_uppercase(), path)));
    }

    /// The path of the program that the tests start. An environment variable such as `FIREFOX` can override it.
    fn path(&self) -> Option<PathBuf> {
        let from_env = env::var_os(self.name.to_uppercase()).map(PathBuf::from).filter(|path| path.is_file());
        from_env.or_else(|| find_program(self.program_names))
    }
}

/// The path of a program: on the search path, or among the applications of macOS.
fn find_program(names: &[&str]) -> Option<PathBuf> {
    let application = PathBuf::from(format!("/Applications/{0}.app/Contents/MacOS/{0}", names[0]));
    names.iter().find_map(|name| find(name)).or_else(|| Some(application).filter(|path| path.is_file()))
}
