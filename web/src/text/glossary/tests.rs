//! Tests of the glossary.

use raft_library::stories::Story;

use super::*;

fn chinese(text: Text) -> String {
    match text.as_str() {
        "term|terms" => "任期".into(),
        QUESTION_WORDS => "什么|是".into(),
        _ => text.into(),
    }
}

#[test]
fn a_caption_marks_whole_words_once_and_prefers_special_ones() {
    for (said, expected) in [
        ("Terms determine the term of a catalog.", &["Terms"][..]),
        ("Its commit index grows, and leader=a.", &["commit index"]),
        ("The leader commits a no-op entry of its term.", &["no-op", "commits", "term"]),
        ("S1任期2的AppendEntries", &["AppendEntries", "任期"]),
    ] {
        let marked: Vec<_> = marks(said, chinese, &|_| true).into_iter().map(|mark| &said[mark.range]).collect();
        assert_eq!(marked, expected);
    }
    assert_eq!(marks("the commit index", chinese, &|word| word.chapter == "the-log"), []);
}

#[test]
fn only_a_question_about_a_meaning_gets_a_definition() {
    for (query, title) in [
        ("What's a no-op?", Some("No-op")),
        ("what does quorum mean in Raft", Some("Majority")),
        ("什么是任期？", Some("Term")),
        ("why is the leader slow", None),
        ("leader term", None),
    ] {
        assert_eq!(look_up(query, chinese).map(|it| it.title), title, "{query}");
    }
}

#[test]
fn each_title_finds_its_own_definition_which_has_a_story() {
    assert_eq!(WORDS.len(), DEFINITIONS.len());
    for Definition { title, story, .. } in DEFINITIONS {
        assert_eq!(look_up(title, String::from).map(|it| it.title), Some(*title));
        assert!(Story::find(story).is_some(), "{story}");
    }
}

#[test]
fn the_manual_has_the_same_definitions() {
    const RULE: &str = "|---|---|---|---|\n";
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/glossary.md");
    let page = std::fs::read_to_string(path).expect("the manual's page");
    let (head, table) = page.split_once(RULE).expect("a table");
    let row = |it: &Definition| {
        format!("| **{}** | {} | {} | `#demo={}` |\n", it.title, it.means, it.source.words().as_str(), it.story)
    };
    let mut rows: Vec<String> = DEFINITIONS.iter().map(row).collect();
    rows.sort_by_key(|row| row.to_lowercase());
    if std::env::var_os("UPDATE").is_some() {
        std::fs::write(path, [head, RULE, &rows.concat()].concat()).expect("a writable page");
    } else {
        assert_eq!(table, rows.concat(), "UPDATE=1 rewrites the page");
    }
}
