//! Tests of docs/test-protocol.md: its examples are valid, and its tables come from the code.

use std::path::Path;

use raft_core::{Index, ServerId, Time};
use raft_sim_scenario::programs::contract::Start;
use raft_sim_scenario::programs::extensions::{ELECTION, InputContext, WAKE};
use raft_sim_suite::{Effect, Input, stages};

use raft_sim_scenario::settings::TABLE;
use raft_sim_suite::protocol::{answer, line};

const PAGE: &str = "../../docs/test-protocol.md";

fn page() -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(PAGE);
    std::fs::read_to_string(path).expect("the reference is there")
}

/// The lines of JSON in the reference.
fn examples(page: &str) -> Vec<&str> {
    page.split("```json\n").skip(1).filter_map(|rest| rest.split("```").next()).flat_map(str::lines).collect()
}

/// The line of one input of each type.
fn inputs() -> Vec<String> {
    let voters = |last| (1..=last).map(ServerId).collect();
    let inputs = [
        Input::Start(Start {
            server: ServerId(1),
            voters: voters(3),
            disk: Vec::new(),
            election_timeout: Time::millis_range(150, 300),
            heartbeat: Time::millis(50),
        }),
        Input::Message { from: ServerId(2), body: r#"{"last_index":4,"last_term":2,"term":3,"type":"vote"}"#.into() },
        Input::Timer("election".into()),
        Input::Command { id: 7, command: "C1#3 x=1".into() },
        Input::Written(4),
        Input::Snapshot { index: Index(10), data: "x=1 C1#3".into() },
        Input::Change { id: 8, voters: voters(4) },
        Input::Read { id: 9 },
    ];
    let mut context = InputContext::default();
    (context.seed, context.starts) = (1, 1);
    let mut lines = inputs.map(|input| line(&input, context)).to_vec();
    (context.extensions.clock, context.extensions.timeout, context.now) = (true, true, Time(212_500));
    lines.extend([WAKE, ELECTION].map(|timer| line(&Input::Timer(timer.into()), context)));
    lines
}

#[test]
fn the_reference_has_an_example_of_each_input() {
    let page = page();
    let examples = examples(&page);
    for input in inputs() {
        assert!(examples.contains(&&*input), "the reference has no example {input}");
    }
}

#[test]
fn every_other_example_is_a_valid_answer_or_effect() {
    let page = page();
    let inputs = inputs();
    let mut kinds = [false; 8];
    for example in examples(&page).into_iter().filter(|example| !inputs.iter().any(|input| input == example)) {
        let is_answer = example.contains("\"effects\"");
        let text = if is_answer { example.to_owned() } else { format!("{{\"effects\":[{example}]}}") };
        let answer = answer(&text, true).unwrap_or_else(|mistake| panic!("{example}: {mistake}"));
        for effect in &answer.effects {
            kinds[match effect {
                Effect::Send { .. } => 0,
                Effect::SetTimer { .. } => 1,
                Effect::StopTimer(_) => 2,
                Effect::Write { .. } => 3,
                Effect::Apply { .. } => 4,
                Effect::Restore { .. } => 5,
                Effect::Answer(_) => 6,
                Effect::Reject { .. } => 7,
            }] = true;
        }
    }
    assert_eq!(kinds, [true; 8], "the reference has an example of each effect");
}

/// The page with the tables from the code.
fn updated() -> String {
    let mut page = page();
    for (name, table) in [("stages", stages::reference()), ("own statements", own_statements())] {
        let start = format!("<!-- table: {name} -->\n");
        let from = page.find(&start).expect("a place for the table") + start.len();
        let to = from + page[from..].find("<!-- end -->").expect("every table ends");
        page.replace_range(from..to, &table);
    }
    page
}

/// Each statement that needs the Raft of this project, with an example of the others.
fn own_statements() -> String {
    let settings = TABLE.iter().filter(|row| row.is_own).map(|row| format!("`{}`", row.name)).collect::<Vec<_>>();
    let rows = [
        ("Header", "`bug`, `rule`, `start`, `learners`".to_owned()),
        ("Settings", settings.join(", ")),
        ("Actions", "`transfer`, `promote`, `lose`, `forget-vote`, `force-new-cluster`".to_owned()),
        ("Conditions", "`commit`, `joint`, `learner`, `violated` (a run ends at the first violation)".to_owned()),
    ];
    let rows = rows.map(|(kind, names)| format!("| {kind} | {names} |\n"));
    format!("| | Not with your program |\n|---|---|\n{}", rows.concat())
}

/// Compares a file with the text that it must have. `UPDATE=1` writes this text.
fn check_file(path: &str, right: &str) {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(path);
    if std::env::var_os("UPDATE").is_some() {
        std::fs::write(file, right).expect("the file can be written");
    } else {
        let text = std::fs::read_to_string(file).unwrap_or_default();
        assert!(text == right, "{path} is behind: type `UPDATE=1 cargo test -p raftlab reference`");
    }
}

/// `raftlab new` writes the copy. The package of `raftlab` contains no files of `docs`, and therefore has its own.
#[test]
fn the_table_of_stages_comes_from_the_code_and_the_template_has_a_copy_of_the_page() {
    let right = updated();
    check_file(PAGE, &right);
    check_file("templates/PROTOCOL.md", &without_links(&right));
}

/// Removes the links to other pages of the docs, and the comments, from a page that stands alone.
fn without_links(page: &str) -> String {
    let mut out = String::new();
    for line in page.lines().filter(|line| !line.starts_with("<!--")) {
        let mut rest = line;
        while let Some((before, link)) = rest.split_once('[') {
            let parts = link.split_once("](").and_then(|(text, link)| Some((text, link.split_once(')')?)));
            match parts {
                Some((text, (target, after))) if !text.contains(']') && target.contains(".md") => {
                    out.push_str(before);
                    out.push_str(text);
                    rest = after;
                }
                _ => {
                    out.push_str(before);
                    out.push('[');
                    rest = link;
                }
            }
        }
        out.push_str(rest);
        out.push('\n');
    }
    out
}

#[test]
fn only_links_to_other_pages_are_removed() {
    let page = "a [range][150] of [kinds](scenario-language.md#messages), see [write](#write)\n<!-- end -->\n";
    assert_eq!(without_links(page), "a [range][150] of kinds, see [write](#write)\n");
}
