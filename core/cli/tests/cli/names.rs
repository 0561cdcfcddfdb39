//! Whatever tells a person about a run uses the names of its servers. Statements, JSON and CSV keep `S1`.

use crate::raftlab;

const BARE: &str = "raft 1\nservers 3\nbug double-vote\nat 0ms timeout S1\ntimeout S2\nat 100ms isolate S3\n\
    at 400ms expect S3 is leader\n";
const NAMES: &str = "name S1 Ann\nname S2 Bob\nname S3 Cleo\n";

/// Returns what a command prints, with the names or without them.
fn printed(command: &str, names: &str) -> String {
    let arguments: Vec<&str> = command.split(", ").collect();
    let answer = raftlab(&arguments, &format!("{BARE}{names}"));
    answer.out + &answer.err
}

#[test]
fn each_sentence_has_the_names() {
    for command in [
        "run, -, --all",
        "check, -",
        "why, -, why is S3 not leader?",
        "why, -, why is S1 the leader?, --at, 90ms",
        "why, -, why did S3 lose the election?",
        "export, -, --as, transcript",
    ] {
        let named = printed(command, NAMES);
        assert!(["Ann", "Bob", "Cleo"].iter().any(|name| named.contains(name)), "{command}\n{named}");

        // A statement stays as it is: the expectation, and the steps in brackets.
        let without_expectation = named.replace("expected S3 is leader", "");
        let sentences = without_expectation.lines().flat_map(|line| line.split(['[', ']']).step_by(2));
        let with_ids: Vec<&str> =
            sentences.filter(|words| ["S1", "S2", "S3"].iter().any(|id| words.contains(id))).collect();
        assert_eq!(with_ids, [""; 0], "{command}\n{named}");
    }
}

#[test]
fn the_output_for_programs_is_the_same_with_names() {
    for command in [
        "run, -, --json",
        "run, -, --state",
        "run, -, --metrics, --csv",
        "check, -, --json",
        "why, -, why is S3 not leader?, --json",
        "export, -, --as, json",
        "export, -, --as, trace",
        "export, -, --as, shiviz",
    ] {
        let output = |names| raftlab(&command.split(", ").collect::<Vec<_>>(), &format!("{BARE}{names}")).out;
        assert!(!output("").is_empty(), "{command}");
        assert_eq!(output(NAMES), output(""), "{command}");
    }
}
