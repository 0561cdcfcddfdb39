//! The checks of JavaScript and CSS: Biome formats and lints them, and `tsc` checks the types in JSDoc comments.
//!
//! The files of version 0.1.3 are exempt from both. `biome.json` lists them, so that editors leave them alone too.

use std::process::Command;

use serde_json::Value;

use crate::run::{Outcome, command_line, root, run};
use crate::{files, node};

/// The folder with the npm packages of both tools, and with the options of `tsc`.
const TOOLS: &str = "xtask/lint";

const BIOME: &str = "@biomejs/biome/bin/biome";
const TSC: &str = "typescript/bin/tsc";

/// Formats the files, and sorts their imports.
pub fn format() -> Outcome {
    // Work on the Rust code does not need Node.js.
    if let Err(reason) = node::require() {
        println!("JavaScript and CSS are left out. {reason}");
        return Ok(());
    }
    run(tool(BIOME)?.args(["check", "--write", "--linter-enabled=false"]))
}

/// Fails if a file is not formatted, or has a warning or a type error.
pub fn check() -> Outcome {
    let lint = run(tool(BIOME)?.args(["check", "--error-on-warnings"]));
    lint.map_err(|why| format!("{why}\n`cargo xtask format` formats the code")).and(check_types())
}

fn tool(script: &str) -> Outcome<Command> {
    let mut node = node::script(&root().join(TOOLS))?;
    node.arg(format!("{TOOLS}/node_modules/{script}"));
    Ok(node)
}

/// `tsc` also checks an excluded file if another file imports it. So it checks all, and its report is filtered.
fn check_types() -> Outcome {
    let mut tsc = tool(TSC)?;
    // The scripts of the release use the types of their packages.
    node::install_packages(&node::release_tools())?;

    println!("$ {}", command_line(tsc.args(["--project", TOOLS, "--pretty", "false"])));
    let output = tsc.output().map_err(|error| format!("tsc could not be run: {error}"))?;
    if !output.status.success() && output.stdout.is_empty() {
        return Err(format!("tsc failed ({})\n{}", output.status, String::from_utf8_lossy(&output.stderr)));
    }

    let errors = errors_outside(&exempt_files()?, &String::from_utf8_lossy(&output.stdout));
    if errors.is_empty() { Ok(()) } else { Err(format!("tsc found type errors\n{errors}")) }
}

/// Returns the files that `biome.json` excludes with a pattern such as `!www/boot.js`.
fn exempt_files() -> Outcome<Vec<String>> {
    let config = files::read(&root().join("biome.json"))?;
    let config: Value = serde_json::from_str(&config).map_err(|error| format!("biome.json: {error}"))?;
    let patterns = config["files"]["includes"].as_array().ok_or("biome.json has no list `files.includes`")?;
    Ok(patterns.iter().filter_map(|pattern| Some(pattern.as_str()?.strip_prefix('!')?.to_owned())).collect())
}

/// Removes the errors of tests and exempt files. An error starts with `FILE(`, and its other lines are indented.
fn errors_outside(exempt: &[String], report: &str) -> String {
    let mut errors = String::new();
    let mut is_exempt = false;
    for line in report.split_inclusive('\n') {
        if !line.starts_with(' ') {
            let file = line.split('(').next().unwrap_or_default();
            is_exempt = file.starts_with("tests/") || exempt.iter().any(|name| name == file);
        }
        if !is_exempt {
            errors += line;
        }
    }
    errors
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_errors_of_exempt_files_are_dropped() {
        let old = "www/old.js(1,2): error TS2322: wrong type\n  its reason\n";
        let new = "www/new.js(3,4): error TS2322: wrong type\n  see www/old.js(1,2)\n";
        let without_file = "error TS5023: unknown option\n";
        let exempt = ["www/old.js".to_owned(), "www/deleted.js".to_owned()];
        assert_eq!(errors_outside(&exempt, old), "");
        assert_eq!(errors_outside(&exempt, &[old, new, old, without_file].concat()), [new, without_file].concat());
    }
}
