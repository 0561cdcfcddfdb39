//! Node.js, its packages and Chromium: what the Code tab, the browser tests and the release need besides Rust.
//!
//! For root, apt-get installs a missing Node.js and, on Debian, Chromium. Anyone else gets an error with the command
//! to type. If Node.js is only too old, npm installs a newer one into `target/tools` for any user.

use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{Mutex, PoisonError};

use serde_json::json;

use crate::files;
use crate::run::{Outcome, command, find, output_of, root, run, target_dir, with_path};
use crate::system::{Commands, apt_install, command_to_type, how_to_install, is_debian, is_root_with_apt};
use crate::tools::version;

/// The oldest major version that runs the scripts. `xtask`, `web/program` and `tests/e2e` list their npm packages.
const OLDEST: u32 = 26;

const INSTALL_NODE: &Commands = &[
    ("apt-get", "sudo apt-get install nodejs npm"),
    ("dnf", "sudo dnf install nodejs npm"),
    ("pacman", "sudo pacman -S nodejs npm"),
    ("apk", "sudo apk add nodejs npm"),
    ("brew", "brew install node"),
    ("winget", "winget install OpenJS.NodeJS.LTS"),
];

/// Chromium without a window of its own. The tests need a third less processor time with it.
const HEADLESS_SHELL: &str = "chromium-headless-shell";

/// The names of Chromium and its relatives on the search path.
const CHROMIUM_NAMES: [&str; 5] =
    [HEADLESS_SHELL, "chromium", "chromium-browser", "google-chrome", "google-chrome-stable"];

/// The commands for systems without a package `chromium`. Homebrew has disabled its own.
const INSTALL_CHROME: &Commands =
    &[("brew", "brew install --cask google-chrome"), ("winget", "winget install Google.Chrome")];

const NPM: &str = if cfg!(windows) { "npm.cmd" } else { "npm" };

/// A Node.js command with the npm packages of a folder. Installs what is missing.
pub fn script(folder: &Path) -> Outcome<Command> {
    require()?;
    install_packages(folder)?;
    Ok(program("node"))
}

/// The command that installs Node.js on this machine.
pub fn install_command() -> Option<&'static str> {
    command_to_type(INSTALL_NODE)
}

/// A Node.js command for the browser tests, which use the packages of the release and their own.
pub fn for_tests() -> Outcome<Command> {
    let node = for_release()?;
    install_packages(&e2e())?;
    Ok(node)
}

/// A Node.js command with the packages of the release build, which also finds Chromium.
pub fn for_release() -> Outcome<Command> {
    let mut node = script(&release_tools())?;
    node.env("CHROMIUM", chromium()?);

    // The course is also recorded in Chinese. Where no font can be installed, the tests say what is missing.
    let has_chinese = output_of(program("fc-list").arg(":lang=zh")).is_some_and(|fonts| !fonts.trim().is_empty());
    if !has_chinese && is_root_with_apt() {
        apt_install(&["fonts-wqy-microhei"])?;
    }
    Ok(node)
}

/// Finds or installs Node.js and Chromium.
pub fn require_chromium() -> Outcome {
    require().and_then(|()| chromium().map(drop))
}

/// An npm command. Installs Node.js if it is missing.
pub fn npm() -> Outcome<Command> {
    require()?;
    Ok(program(NPM))
}

/// The folders with the programs of the npm packages and, if the machine has an older Node.js, with a newer one.
pub fn search_path() -> [PathBuf; 2] {
    [target_dir().join("tools/node"), release_tools()].map(|folder| folder.join("node_modules").join(".bin"))
}

/// The folder of the release's scripts and their npm packages.
pub fn release_tools() -> PathBuf {
    root().join("xtask")
}

/// The folder of the browser tests and their npm packages.
pub fn e2e() -> PathBuf {
    root().join("tests").join("e2e")
}

/// A program that runs with the Node.js of the tests.
fn program(name: &str) -> Command {
    let path = search_path();
    // The search path of the command decides which program runs.
    let mut program = command(name);
    with_path(&mut program, &path);
    program
}

/// Finds or installs a Node.js that is new enough.
pub fn require() -> Outcome {
    if is_new_enough() {
        return Ok(());
    }

    if !has_npm() && is_root_with_apt() {
        apt_install(&["nodejs", "npm"])?;
    }
    if !is_new_enough() && has_npm() {
        println!("Installing Node.js into target/tools: the installed one is older than version {OLDEST}.");
        install_with_npm(&target_dir().join("tools/node"))?;
    }

    if is_new_enough() {
        return Ok(());
    }
    let how = match install_command() {
        Some(line) => format!("type `{line}`"),
        None => "install it from https://nodejs.org".into(),
    };
    Err(format!("Node.js {OLDEST} or later with npm is missing: {how}"))
}

/// Installs the package `node` into a folder. Its install script fetches the program, and npm 12 skips each script that
/// the manifest does not allow.
fn install_with_npm(folder: &Path) -> Outcome {
    let manifest = json!({ "dependencies": { "node": OLDEST.to_string() }, "allowScripts": { "node": true } });
    // npm would keep a package whose script it has skipped before.
    files::remove(folder)?;
    files::write(&folder.join("package.json"), manifest.to_string())?;
    run(command(NPM).current_dir(folder).args(["install", "--no-audit", "--no-fund"]))
}

/// True if npm is installed. It can then install a Node.js that is new enough.
pub fn has_npm() -> bool {
    find(NPM).is_some()
}

/// True if npm and a Node.js that runs the scripts are installed.
fn is_new_enough() -> bool {
    has_npm() && major_version().is_some_and(|major| major >= OLDEST)
}

fn major_version() -> Option<u32> {
    version(program("node").arg("--version"))?.split('.').next()?.parse().ok()
}

/// Installs the packages of a folder's lock file, unless they are installed.
pub fn install_packages(folder: &Path) -> Outcome {
    // Two parts of a test run can need the same packages at the same time.
    static INSTALLING: Mutex<()> = Mutex::new(());
    let _installing = INSTALLING.lock().unwrap_or_else(PoisonError::into_inner);

    // The stamp is a copy of the lock file from the last installation.
    let lock = folder.join("package-lock.json");
    let stamp = folder.join("node_modules").join(".installed-lock.json");
    let wanted = fs::read(&lock).map_err(files::at(&lock))?;
    if fs::read(&stamp).is_ok_and(|installed| installed == wanted) {
        return Ok(());
    }

    let quiet = ["--ignore-scripts", "--no-audit", "--no-fund"];
    run(program(NPM).current_dir(folder).arg("ci").args(quiet))?;
    files::write(&stamp, wanted)
}

/// Finds or installs Chromium. The environment variable `CHROMIUM` overrides the search.
fn chromium() -> Outcome<PathBuf> {
    if let Some(named) = env::var_os("CHROMIUM").map(PathBuf::from) {
        if !named.is_file() {
            return Err(format!("CHROMIUM={} is not a file", named.display()));
        }
        return Ok(named);
    }

    // A new machine has no font. Ubuntu has no package of Chromium.
    if find(HEADLESS_SHELL).is_none() && is_root_with_apt() && is_debian() {
        _ = apt_install(&[HEADLESS_SHELL, "fonts-dejavu-core"]);
    }
    if let Some(path) = installed_chromium() {
        return Ok(path);
    }

    // Playwright can download a Chromium, but verifies no checksum. So that choice is left to the user.
    let how = match command_to_type(INSTALL_CHROME) {
        Some(line) if !cfg!(target_os = "linux") => format!("type `{line}`"),
        _ => how_to_install("chromium"),
    };
    Err(format!("Chromium, Chrome or Edge is missing: {how}, or set CHROMIUM to its path"))
}

fn installed_chromium() -> Option<PathBuf> {
    let elsewhere = || applications().into_iter().chain(playwrights_chromium()).find(|path| path.is_file());
    CHROMIUM_NAMES.into_iter().find_map(find).or_else(elsewhere)
}

/// The paths of Chromium and its relatives on macOS and Windows, which are not on the search path.
fn applications() -> Vec<PathBuf> {
    let mut paths = vec![];
    for name in ["Chromium", "Google Chrome", "Microsoft Edge"] {
        paths.push(PathBuf::from(format!("/Applications/{name}.app/Contents/MacOS/{name}")));
    }
    for program in [r"Google\Chrome\Application\chrome.exe", r"Microsoft\Edge\Application\msedge.exe"] {
        let folders = ["ProgramFiles", "ProgramFiles(x86)", "LOCALAPPDATA"].into_iter().filter_map(env::var_os);
        paths.extend(folders.map(|folder| Path::new(&folder).join(program)));
    }
    paths
}

/// The path at which playwright installs Chromium.
fn playwrights_chromium() -> Option<PathBuf> {
    let script = "console.log(require('playwright-core').chromium.executablePath())";
    let printed = output_of(program("node").current_dir(release_tools()).args(["--eval", script]))?;
    Some(Path::new(printed.trim()).to_owned())
}
