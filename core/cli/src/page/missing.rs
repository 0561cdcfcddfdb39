//! The message of a `raftlab` without a page: why it has none, and the commands that build one with it.

use std::path::Path;
use std::{env, fs};

use crate::suite::shell_word;

/// The command for a program that was built in a clone.
const BUILD: &str = "cargo build --release --package raftlab";

/// Returns the message for this program. `build.rs` names the reason.
pub fn message() -> String {
    let program = env::current_exe().unwrap_or_default();
    // `cargo install` puts the program at `ROOT/bin/raftlab`.
    let install_root = program.ancestors().nth(2);
    let reinstall = install_root.and_then(install_command);
    explain(env!("RAFTLAB_NO_PAGE"), option_env!("RUSTUP_TOOLCHAIN"), reinstall.as_deref().unwrap_or(BUILD))
}

/// Returns the message for a reason. `again` is the command that builds this program as a release.
fn explain(reason: &str, toolchain: Option<&str>, again: &str) -> String {
    let why = match reason {
        "target" => {
            let toolchain = toolchain.map(|name| format!(" --toolchain {}", shell_word(name))).unwrap_or_default();
            let add = format!("rustup target add wasm32-unknown-unknown{toolchain}");
            format!("its compiler had no target for WebAssembly\nto get the page, type\n  {add}\n  {again}")
        }
        "debug" => format!("it is a debug build\nto get the page, type\n  {again}"),
        "unwanted" => {
            format!("RAFTLAB_PAGE was `none` or empty\nto get the page, remove this variable and type\n  {again}")
        }
        // The only other reason is "package".
        _ => "its package has none\n`cargo xtask packages` writes a package with the page".into(),
    };
    format!("this raftlab contains no page: {why}\nif you have the file raft-playground.html, name it with --page")
}

/// Returns the command that installs `raftlab` again, if `cargo install` has put it below this folder.
fn install_command(root: &Path) -> Option<String> {
    let source = source_in(&fs::read_to_string(root.join(".crates.toml")).ok()?)?;

    let cargo_home = env::var_os("CARGO_HOME").map(Into::into).or_else(|| Some(env::home_dir()?.join(".cargo")));
    let is_cargo_home = cargo_home.is_some_and(|cargo_home| cargo_home.canonicalize().ok() == root.canonicalize().ok());
    let root = if is_cargo_home { String::new() } else { format!(" --root {}", shell_word(root)) };
    Some(format!("cargo install --locked --force{root} {source}"))
}

/// Returns the options of `cargo install` that name the source of `raftlab` in cargo's list of installed packages.
fn source_in(list: &str) -> Option<String> {
    // For example: "raftlab 0.1.0 (git+https://example.org/raft?tag=v1#9cbdee1)" = ["raftlab"]
    let line = list.lines().find(|line| line.starts_with("\"raftlab "))?;
    let (_, rest) = line.split_once(" (")?;
    let (source, _) = rest.rsplit_once(")\"")?;
    if source.starts_with("path+") {
        return Some(format!("--path {}", shell_word(env!("CARGO_MANIFEST_DIR"))));
    }

    let (url, _commit) = source.strip_prefix("git+")?.rsplit_once('#')?;
    // The query is `branch=…`, `tag=…` or `rev=…`.
    let (url, query) = url.split_once('?').unwrap_or((url, ""));
    let reference = query.split_once('=').map(|(kind, name)| format!(" --{kind} {}", name.replace("%2F", "/")));
    Some(format!("--git {}{} raftlab", shell_word(url), reference.unwrap_or_default()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_command_names_the_source_from_which_raftlab_was_installed() {
        #[track_caller]
        fn check(source: &str, options: Option<&str>) {
            let list = format!(
                "[v1]\n\"other 1.0.0 (git+x#1)\" = [\"other\"]\n\"raftlab 0.1.0 ({source})\" = [\"raftlab\"]\n"
            );
            assert_eq!(source_in(&list).as_deref(), options);
        }
        check("git+https://example.org/raft#9cbdee1", Some("--git https://example.org/raft raftlab"));
        check("git+file:///raft?tag=v1#9cbdee1", Some("--git file:///raft --tag v1 raftlab"));
        check("git+file:///raft?branch=a%2Fb#9cbdee1", Some("--git file:///raft --branch a/b raftlab"));
        check("path+file:///raft/core/cli", Some(&format!("--path {}", shell_word(env!("CARGO_MANIFEST_DIR")))));
        check("registry+https://example.org/index", None);
    }

    #[test]
    fn a_missing_target_comes_with_both_commands() {
        let message = explain("target", Some("stable"), "cargo install …");
        let commands = "\n  rustup target add wasm32-unknown-unknown --toolchain stable\n  cargo install …\n";
        assert!(message.contains(commands), "{message}");
    }
}
