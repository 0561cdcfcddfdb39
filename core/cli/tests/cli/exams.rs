//! Exam questions, from the links for a class to its points.

use serde_json::{Value, json};

use super::raftlab;

fn exam(more: &[&str]) -> String {
    let common = ["exam", "--edition=1", "--kind=winner", "--questions=4", "--seed=7", "--url=https://example.org/"];
    let answer = raftlab(&[&common, more].concat(), "");
    assert_eq!(answer.code, 0, "{}", answer.err);
    answer.out
}

fn questions(sheet: usize) -> Vec<Value> {
    let all: Value = serde_json::from_str(&exam(&["--json", "--sheet", &sheet.to_string()])).expect("JSON");
    all["questions"].as_array().expect("a list").clone()
}

/// Returns the link of a student with this misconception, and the number of questions that show it.
fn answered(sheet: usize, belief: &str) -> (String, usize) {
    let (mut letters, mut count) = (String::new(), 0);
    for question in questions(sheet) {
        let mut choices = question["choices"].as_array().expect("a list").iter();
        let wrong = choices.find(|choice| choice["misconceptions"] == json!([belief]));
        count += usize::from(wrong.is_some());
        letters += wrong.map_or(&question["answer"], |choice| &choice["letter"]).as_str().expect("a letter");
    }
    let links = exam(&["--class", "3"]);
    let link = links.lines().nth(sheet).and_then(|row| row.split('"').nth(1)).expect("a link");
    (link.replace(".0000.", &format!(".{letters}.")), count)
}

fn grade(format: &[&str], list: &str) -> String {
    raftlab(&[&["grade", "#exam=winner.medium.4.7", "-"], format].concat(), list).out
}

#[test]
fn a_class_gets_points_and_its_misconceptions_are_counted_by_name() {
    let ((right, _), (wrong, count)) = (answered(1, ""), answered(2, "longer-log-wins"));
    assert!(count > 0);
    let list = format!("name,link\nAda,{right}\nBen,{wrong}\nCem,{wrong}\nDan,{}\nEve,\n", &right[..right.len() - 1]);
    let text = grade(&[], &list);
    for line in [
        "solved      1: Ada: 4 of 4 right on sheet 1\n",
        &format!(
            "graded      2: Ben: {} of 4 right on sheet 2: longer-log-wins ({count}); same sheet as Cem\n",
            4 - count
        ),
        "unreadable  4: Dan: the link is incomplete",
        "missing     5: Eve:",
        &format!("Misconception\n       2  {:>6}", 2 * count),
    ] {
        assert!(text.contains(line), "{line}\n{text}");
    }
    let csv = grade(&["--csv"], &list);
    assert!(
        csv.contains(",sheet,points,longer-log-wins,link\n") && csv.contains(&format!(",Cem,2,{},{count},", 4 - count))
    );
    let rows: Value = serde_json::from_str(&grade(&["--json"], &list)).expect("JSON");
    assert_eq!(rows[1]["misconceptions"], json!({ "longer-log-wins": count }));
}

/// Returns the two digits of an answer of edition 2.
fn digits(question: &Value, answer: &Value) -> String {
    let boxes = question["boxes"].as_array().expect("a list");
    let number = match answer {
        Value::Array(names) => (0..boxes.len()).filter(|n| names.contains(&boxes[*n])).map(|n| 1 << n).sum(),
        Value::String(letter) => u64::from(letter.as_bytes()[0] - b'A'),
        index => index.as_u64().expect("an index"),
    };
    format!("{number:02x}")
}

#[test]
fn edition_2_is_graded_with_own_logs_and_each_key_links_to_a_run() {
    let exam = |more: &[&str]| {
        let common = ["exam", "--edition=2", "--questions=5", "--seed=7", "--own=winner=a: 1 1 2; b: 1 1 1 1; c: 1"];
        raftlab(&[&common, more].concat(), "").out
    };
    let sheet: Value = serde_json::from_str(&exam(&["--json", "--sheet=1"])).expect("JSON");
    let questions = sheet["questions"].as_array().expect("a list");
    let kinds: Vec<&Value> = questions.iter().map(|question| &question["kind"]).collect();
    assert_eq!(kinds, ["winner", "possible", "winner", "safe", "reply", "rule"]);
    assert_eq!(questions[0]["answer"], json!(["a", "b"]));
    let right: String = questions.iter().map(|question| digits(question, &question["answer"])).collect();
    let links = exam(&["--class=1"]);
    let link = |answers: &str| links.split('"').nth(1).expect("a link").replace(&"xx".repeat(6), answers);
    let list = format!("name,link\nAda,{}\nBen,{}\n", link(&right), link(&format!("01xx{}", &right[4..])));
    let text = raftlab(&["grade", sheet["exam"].as_str().expect("a link"), "-"], &list).out;
    assert!(text.contains("Ada: 6 of 6 right"), "{text}");
    assert!(text.contains("Ben: 4 of 6 right on sheet 1, 1 without an answer: only-newest-wins (1)"), "{text}");
    for question in &questions[2..] {
        let checked = raftlab(&["check", question["link"].as_str().expect("a link")], "");
        assert_eq!(checked.code, 0, "{question}: {}", checked.err);
    }
}

#[test]
fn the_default_edition_is_that_of_the_page() {
    let [default, second] =
        [&[][..], &["--edition=2"]].map(|more| raftlab(&[&["exam", "--questions=4", "--seed=7"], more].concat(), ""));
    assert_eq!(default.out, second.out);
    assert!(default.out.contains("[ ] S1") && default.err.is_empty(), "{}{}", default.out, default.err);
    let refused = raftlab(&["exam", "--edition=1", "--kind=rule"], "");
    assert!(refused.code == 2 && refused.err.contains("leave out --edition 1"), "{}", refused.err);
}

#[test]
fn each_exam_without_a_seed_is_a_new_one_and_prints_the_command_for_its_key() {
    let [first, second] = [(); 2].map(|()| raftlab(&["exam", "--questions=2"], ""));
    assert_ne!(first.out, second.out);

    for options in [&["--level=hard"][..], &["--edition=1", "--kind=safe"], &["--own=winner=1 1 2; 1 1; 1"]] {
        let options = [&["exam", "--questions=2"], options].concat();
        let made = raftlab(&options, "");
        let (_, command) = made.err.trim().rsplit_once(": raftlab ").expect(&made.err);
        let command = shlex::split(command).expect("a shell command");
        let key = raftlab(&Vec::from_iter(command.iter().map(String::as_str)), "").out;

        let (_, seed) = command[1].rsplit_once('.').expect("a link");
        assert_eq!(key, raftlab(&[&options[..], &["--seed", seed, "--as=text-key"]].concat(), "").out);
        let (_, sheet) = made.out.lines().next().and_then(|title| title.split_once(", ")).expect("a title");
        assert!(key.starts_with(&format!("Key, {sheet} of ")), "{key}");
        assert_eq!(raftlab(&["exam", &format!("https://example.org/{}", command[1])], "").out, made.out);
        let escaped = command[1].replace('#', "%23").replace('=', "%3D");
        let filtered = format!("https://filter.example/?url=https%3A%2F%2Fexample.org%2F{escaped}&data=1");
        assert_eq!(raftlab(&["exam", &filtered], "").out, made.out);
    }

    for (options, hint) in [
        (&["--as=key"][..], "add the link"),
        (&["--as=text-key"], "add the link"),
        (&["--sheet=3"], "add the link"),
        (&["#exam=2.mixed.hard.2.7", "--level=easy"], "cannot be used with"),
        (&["#exam=2.mixed.hard.7"], "is no exam"),
    ] {
        let refused = raftlab(&[&["exam"], options].concat(), "");
        assert!(refused.code == 2 && refused.out.is_empty() && refused.err.contains(hint), "{}", refused.err);
    }
}

#[test]
fn an_exam_with_own_logs_is_graded_from_the_words_on_its_printed_key() {
    let exam = |format| {
        let own = "--own=winner=a: 1 1 2; b: 1 1 1 1; c: 1";
        raftlab(&["exam", "--questions=0", "--seed=4711", own, format], "").out
    };
    let key = exam("--as=key");
    let (_, printed) = key.split_once("</a>").and_then(|(start, _)| start.rsplit_once('>')).expect("a link");
    // The first two servers can win.
    let list = exam("--class=1").replace("sheet,link", "name,link").replace(".xx.", ".03.");

    // The paper breaks a long link anywhere, even inside its seed.
    for end_of_line in [printed.len(), printed.len() - 2, 40] {
        let (first, second) = printed.split_at(end_of_line);
        let graded = raftlab(&["grade", &format!("{first}\n{second}"), "-"], &list);
        assert!(graded.out.contains("1 of 1 right"), "{end_of_line}: {}{}", graded.out, graded.err);
    }
}

#[test]
fn the_latest_sheet_counts_and_not_the_best_and_only_the_instructor_knows_which_it_is() {
    let list = format!("name,link\nAda,{}\nBen,\nAda,{}\n", answered(2, "").0, answered(2, "longer-log-wins").0);
    let asked = raftlab(&["grade", "#exam=winner.medium.4.7", "-", "--by", "name"], &list);
    assert!(asked.code == 2 && asked.out.is_empty(), "{}", asked.out);
    assert!(
        asked.err.contains("--latest first or --latest last") && asked.err.contains("rows 1, 3  Ada"),
        "{}",
        asked.err
    );

    assert!(grade(&["--by", "name", "--latest", "last"], &list).starts_with("graded      1: Ada"));
    assert!(grade(&["--by", "name", "--latest", "first"], &list).starts_with("solved      1: Ada"));
}

#[test]
fn a_blank_sheet_does_not_count_in_place_of_a_damaged_one() {
    let links = exam(&["--class", "1"]);
    let blank = links.split('"').nth(1).expect("a link");
    let (link, _) = answered(1, "");
    let text = grade(&[], &format!("name,link\nAda,{blank} {}\n", &link[..link.len() - 1]));
    assert!(text.starts_with("unreadable  1: Ada: the link is incomplete"), "{text}");
}

#[test]
fn a_link_that_a_mail_has_broken_or_wrapped_counts() {
    let (link, _) = answered(1, "");
    let wrapped = format!("https://filter.example/?url={}&data=1", link.replace('#', "%23").replace('=', "%3D"));
    for changed in [link.replace("medium", "med\nium"), link.replace('=', "=\n"), wrapped] {
        let text = grade(&[], &format!("Ada: {changed}\n"));
        assert!(text.starts_with("solved      1: Ada: 4 of 4"), "{changed}: {text}");
    }
}

#[test]
fn only_the_key_has_the_seed_and_the_links_to_runs_that_hold() {
    let (sheet, key) = (exam(&["--as", "sheet"]), exam(&["--as", "key"]));
    for secret in ["#exam=winner.medium.4.7", "☒", "Misconception"] {
        assert!(key.contains(secret) && !sheet.contains(secret), "{secret}");
    }
    for question in questions(0) {
        let link = question["link"].as_str().expect("a link");
        assert!(key.contains(link));
        assert_eq!(raftlab(&["check", link], "").code, 0);
    }
}
