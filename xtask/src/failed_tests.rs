//! Runs `cargo test`, and names the tests that failed, so that nobody has to search a long log for them.

use std::io::{self, BufRead, BufReader, Write};
use std::process::{Command, ExitStatus, Stdio};

use crate::run::{Outcome, command_line};

/// Prints a `cargo test` command and runs it. After its first line, the error has one line for each failed test.
pub fn run_tests(command: &mut Command) -> Outcome {
    let line = command_line(command);
    println!("$ {line}");

    let (status, output) = run_and_copy(command).map_err(|error| format!("`{line}` could not be run: {error}"))?;
    if status.success() {
        return Ok(());
    }

    let mut error = format!("`{line}` failed ({status})");
    for name in failed_tests(&output) {
        error += &format!("\n  {name}");
    }
    Err(error)
}

/// Runs a command, shows its standard output as it comes, and returns a copy.
fn run_and_copy(command: &mut Command) -> io::Result<(ExitStatus, String)> {
    let mut child = command.stdout(Stdio::piped()).spawn()?;
    let pipe = child.stdout.take().expect("the output is piped");

    let mut copy = String::new();
    // A test may print bytes that are not UTF-8, which `lines` refuses.
    for bytes in BufReader::new(pipe).split(b'\n') {
        let line = format!("{}\n", String::from_utf8_lossy(&bytes?));
        io::stdout().write_all(line.as_bytes())?;
        copy += &line;
    }
    Ok((child.wait()?, copy))
}

/// Each test program ends with the indented names of its failures, also with `--quiet` or `--nocapture`.
fn failed_tests(output: &str) -> Vec<&str> {
    let mut names = vec![];
    let mut lines = output.lines();
    while lines.any(|line| line == "failures:") {
        names.extend(lines.by_ref().map_while(|line| line.strip_prefix("    ")));
    }
    names
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_failures_of_all_test_programs_are_named_once() {
        let output = "\
test votes::once ... FAILED

failures:

---- votes::once stdout ----
    an indented line of the test

failures:
    votes::once
    votes::twice

test result: FAILED. 0 passed; 2 failed

failures:

failures:
    src/lib.rs - Node (line 3)

test result: FAILED. 0 passed; 1 failed
";
        assert_eq!(failed_tests(output), ["votes::once", "votes::twice", "src/lib.rs - Node (line 3)"]);
    }
}
