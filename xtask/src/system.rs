//! Packages of the operating system: installs them for root on a system with apt-get, or names the command to type.

use std::fs;

use crate::run::{Outcome, command, find, output_of, run};

/// The command that installs a program, for each package manager.
pub type Commands = [(&'static str, &'static str)];

/// Returns the command to type on this machine; `None` if no package manager of the list is installed.
pub fn command_to_type(commands: &Commands) -> Option<&'static str> {
    commands.iter().find(|(manager, _)| find(manager).is_some()).map(|(_, line)| *line)
}

/// The commands that take the name of a package, for packages that have the same name everywhere.
const INSTALLERS: &Commands = &[
    ("apt-get", "sudo apt-get install"),
    ("dnf", "sudo dnf install"),
    ("pacman", "sudo pacman -S"),
    ("apk", "sudo apk add"),
    ("brew", "brew install"),
];

/// Returns the advice for a missing package, with the command to type if this machine has one.
pub fn how_to_install(package: &str) -> String {
    match command_to_type(INSTALLERS) {
        Some(installer) => format!("type `{installer} {package}`"),
        None => format!("install {package}"),
    }
}

/// Finds a program or installs its package. If neither is possible, the error has the command to type.
pub fn require(program: &str, package: &str) -> Outcome {
    match find(program) {
        Some(_) => Ok(()),
        None if is_root_with_apt() => apt_install(&[package]),
        None => Err(format!("{program} is missing: {}", how_to_install(package))),
    }
}

/// Installs packages of Debian.
pub fn apt_install(packages: &[&str]) -> Outcome {
    run(command("apt-get").args(["update", "--quiet"]))?;
    run(command("apt-get")
        .env("DEBIAN_FRONTEND", "noninteractive")
        .args(["install", "--yes", "--quiet", "--no-install-recommends"])
        .args(packages))
}

/// True if packages of Debian can be installed without asking for a password.
pub fn is_root_with_apt() -> bool {
    find("apt-get").is_some() && output_of(command("id").arg("-u")).is_some_and(|id| id.trim() == "0")
}

/// True on Debian itself, and false on the systems that are made from it.
pub fn is_debian() -> bool {
    fs::read_to_string("/etc/os-release").is_ok_and(|release| release.lines().any(|line| line == "ID=debian"))
}
