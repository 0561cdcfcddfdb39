//! The `raftlab` commands of the manual work as printed.
//!
//! A command is a line that starts with `$ raftlab`, and the lines below it are parts of its output. A code block after
//! a sentence that ends with "as `NAME`:" is a file that the commands of its page can use.

use std::fs;
use std::path::{Path, PathBuf};

use crate::{raftlab, raftlab_in};

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");

/// Arguments of commands that need the user's program, the built page, or a file that only the user has.
const NEEDS_OUTSIDE: [&str; 7] = ["test", "play", "open", "html", "m0.log", "answers.csv", "class.csv"];

/// The part of an output that the manual leaves out.
const GAP: char = '…';

struct Example {
    arguments: Vec<String>,
    output: Vec<String>,
}

fn pages() -> Vec<PathBuf> {
    let files =
        [".", "docs"].into_iter().flat_map(|folder| fs::read_dir(Path::new(ROOT).join(folder)).expect("a folder"));
    files.map(|file| file.expect("a file").path()).filter(|path| path.extension() == Some("md".as_ref())).collect()
}

/// Returns the examples of a page, and writes its files into a folder.
fn examples(page: &str, folder: &Path) -> Vec<Example> {
    let mut examples = Vec::new();
    let parts: Vec<&str> = page.split("\n```").collect();
    for pair in parts.as_chunks::<2>().0 {
        let (_, block) = pair[1].split_once('\n').unwrap_or_default();
        if let Some((sentence, name)) = pair[0].trim_end().strip_suffix("`:").and_then(|text| text.rsplit_once('`'))
            && sentence.ends_with(" as ")
        {
            fs::write(folder.join(name), format!("{block}\n")).expect("the file is written");
        }
        for command in format!("\n{block}").split("\n$ ").skip(1).filter_map(|text| text.strip_prefix("raftlab ")) {
            let mut lines = command.lines();
            // The manual prints no seed of an exam, because students could open its key.
            let command = lines.next().unwrap_or_default().replace("SEED", "7");
            let arguments = shlex::split(&command).expect("a shell command");
            examples.push(Example { arguments, output: lines.map(String::from).collect() });
        }
    }
    examples
}

/// Runs an example, and returns true if it could run in full.
fn check(Example { arguments, output }: &Example, folder: &Path) -> bool {
    let arguments: Vec<&str> = arguments.iter().map(String::as_str).collect();
    if arguments.iter().any(|argument| NEEDS_OUTSIDE.contains(argument) && !folder.join(argument).exists()) {
        // The parser reaches `--help` only if it accepts the options before it.
        let options = arguments.iter().copied().take_while(|argument| *argument != "--");
        let answer = raftlab(&options.chain(["--help"]).collect::<Vec<_>>(), "");
        assert_eq!(answer.code, 0, "{arguments:?}: {}", answer.err);
        return false;
    }
    let answer = raftlab_in(folder.to_str().expect("a plain path"), &arguments, "");
    // A command fails on purpose only where the manual shows why, and `explore` is meant to find a run.
    let expected = if arguments[0] == "explore" { 1..=1 } else { 0..=i32::from(!output.is_empty()) };
    assert!(expected.contains(&answer.code), "{arguments:?} exits with {}: {}{}", answer.code, answer.out, answer.err);
    let mut rest = answer.out.as_str();
    for part in output.iter().flat_map(|line| line.split(GAP)) {
        let found = rest.split_once(part);
        (_, rest) = found.unwrap_or_else(|| panic!("{arguments:?} does not print {part:?}:\n{}", answer.out));
    }
    true
}

#[test]
fn the_commands_of_the_manual_run_and_print_what_it_shows() {
    let mut complete = 0;
    for page in pages() {
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("manual").join(page.file_stem().expect("a name"));
        _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(&folder).expect("a folder");
        let examples = examples(&fs::read_to_string(&page).expect("a page"), &folder);
        complete += examples.iter().filter(|example| check(example, &folder)).count();
    }
    assert!(complete >= 20, "only {complete} commands ran");
}
