//! `cargo xtask test` for a user who is not root, on a machine that lacks a tool.

// Other systems have browsers outside the search path.
#![cfg(target_os = "linux")]

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::Command;

const IN_CHROMIUM: [&str; 6] = ["page", "trunk", "dist", "browser", "installed", "size"];

#[test]
fn a_part_without_its_tool_is_skipped_with_the_command_that_installs_it() {
    let bin = Path::new(env!("CARGO_TARGET_TMPDIR")).join("missing-tools");
    _ = fs::remove_dir_all(&bin);
    fs::create_dir_all(&bin).expect("a folder");
    let install = |name: &str, script: &str| {
        fs::write(bin.join(name), format!("#!/bin/sh\n{script}\n")).expect("a file");
        fs::set_permissions(bin.join(name), fs::Permissions::from_mode(0o755)).expect("our own file");
    };
    install("id", "echo 1000");
    install("apt-get", "exit 100");

    check(&bin, &["catalogs"], "`sudo apt-get install gettext`");
    check(&bin, &["programs", "long"], "`sudo apt-get install python3`");
    check(&bin, &["firefox"], "`sudo apt-get install firefox-esr`");
    check(&bin, &["webkit"], "`sudo apt-get install webkit2gtk-driver xvfb`");
    check(&bin, &["compat"], "`git fetch --unshallow`");
    check(&bin, &["platforms"], "`rustup target add x86_64-pc-windows-msvc aarch64-apple-darwin`");
    check(&bin, &["lab", "etcd"], "install micromamba");
    check(&bin, &["scripts"], "`sudo apt-get install nodejs npm`");
    check(&bin, &IN_CHROMIUM, "`sudo apt-get install nodejs npm`");

    install("node", "echo v26.0.0");
    install("npm", "exit 1");
    check(&bin, &IN_CHROMIUM, "`sudo apt-get install chromium`");
}

/// With only the programs in `bin`, the parts are skipped with this advice, and fail with `--strict`.
#[track_caller]
fn check(bin: &Path, parts: &[&str], advice: &str) {
    for (flag, mark) in [(None, "skipped"), (Some("--strict"), "FAILED")] {
        let mut xtask = Command::new(env!("CARGO_BIN_EXE_xtask"));
        xtask.env_clear().env("PATH", bin).env("CARGO_TARGET_DIR", bin);
        let output = xtask.arg("test").args(flag).args(parts).output().expect("xtask starts");
        let printed = String::from_utf8_lossy(&output.stdout);
        assert_eq!(output.status.success(), flag.is_none(), "{printed}");
        assert!(!printed.contains("$ apt-get update"), "only root can install packages\n{printed}");
        for part in parts {
            let row = printed.lines().find(|line| line.split_whitespace().take(2).eq([mark, part]));
            assert!(row.is_some_and(|row| row.contains(advice)), "{part}\n{printed}");
        }
    }
}
