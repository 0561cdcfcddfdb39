//! Tests of README and docs: links lead somewhere, labels are those of the page, and texts use the terms of the paper.

use std::collections::BTreeSet;
use std::path::Path;

use crate::tidy::{files, nothing, root, simulator};

/// README, docs and the other Markdown files, with their texts.
fn pages() -> Vec<(String, String)> {
    files(".", &[".md"])
}

/// The lines of a page outside code blocks, with their numbers.
fn prose(page: &str) -> impl Iterator<Item = (usize, &str)> {
    let mut code = false;
    page.lines().zip(1..).filter_map(move |(line, number)| {
        let fence = line.trim_start().starts_with("```");
        code ^= fence;
        (!code && !fence).then_some((number, line))
    })
}

/// The targets of the links and pictures in a line.
fn links(line: &str) -> impl Iterator<Item = &str> {
    line.split("](").skip(1).filter_map(|rest| rest.split(')').next())
}

/// The addresses of a page's headings, as GitHub and the published pages write them.
fn anchors(page: &str) -> BTreeSet<String> {
    let headings = prose(page).filter(|(_, line)| line.starts_with('#'));
    let letters = |c: char| c.is_alphanumeric() || matches!(c, ' ' | '-' | '_');
    let anchor = |heading: &str| heading.to_lowercase().replace(|c| !letters(c), "").trim().replace(' ', "-");
    headings.map(|(_, heading)| anchor(heading)).collect()
}

#[test]
fn every_link_leads_to_a_file_and_a_heading() {
    let pages = pages();
    let mut wrong = Vec::new();
    for (path, page) in &pages {
        let folder = Path::new(path).parent().expect("a folder");
        for (number, line) in prose(page) {
            for link in links(line).filter(|link| !link.starts_with("https://")) {
                let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
                let target = if file.is_empty() { path.clone() } else { resolved(folder, file) };
                let heading = || pages.iter().any(|(path, page)| *path == target && anchors(page).contains(anchor));
                if !root().join(&target).exists() || !anchor.is_empty() && !heading() {
                    wrong.push(format!("{path}:{number}: {link}"));
                }
            }
        }
    }
    nothing(wrong);
}

/// The path of a link's file from the root of the repository.
fn resolved(folder: &Path, file: &str) -> String {
    let mut parts: Vec<&str> = folder.iter().filter_map(|part| part.to_str()).collect();
    for part in file.split('/') {
        match part {
            ".." => _ = parts.pop(),
            "." => {}
            part => parts.push(part),
        }
    }
    parts.join("/")
}

#[test]
fn an_anchor_is_the_heading_without_signs() {
    let all = anchors("# A `b`: C\n```\n# no heading\n```\n## Traces, other");
    assert_eq!(all.into_iter().collect::<Vec<_>>(), ["a-b-c", "traces-other"]);
}

/// An interactive zsh, the shell of macOS, would pass the comment's words as arguments.
#[test]
fn no_command_has_a_comment() {
    let mut wrong = Vec::new();
    for (path, page) in pages() {
        let commands = page.lines().zip(1..).filter(|(line, _)| line.trim_start().starts_with("$ "));
        let commented = commands.filter(|(line, _)| line.contains(" # "));
        wrong.extend(commented.map(|(line, number)| format!("{path}:{number}: {line}")));
    }
    nothing(wrong);
}

/// The words in italics in a line.
fn italics(line: &str) -> Vec<&str> {
    // Code can contain stars, and two stars are bold.
    let plain = line.split('`').step_by(2).flat_map(|text| text.split("**"));
    plain.flat_map(|text| text.split('*').skip(1).step_by(2)).collect()
}

#[test]
fn words_in_italics_are_labels_of_the_page() {
    let sources = [files("web/src", &[".rs"]), files("core/library/src", &["catalogue.rs"]), simulator()].concat();
    let mut texts: BTreeSet<&str> = sources.iter().flat_map(|(_, source)| source.split('"').map(str::trim)).collect();
    // A way on of the start has its name before a colon.
    let start = sources.iter().filter(|(path, _)| path == "web/src/app/text.rs");
    texts.extend(start.flat_map(|(_, source)| source.split('"').filter_map(|text| Some(text.split_once(": ")?.0))));
    // A gap of a template stands for any words.
    let fits = |row: &str, label: &str| match (row.split_once('{'), row.rsplit_once('}')) {
        (Some((start, _)), Some((_, end))) => start.len() > 3 && label.starts_with(start) && label.ends_with(end),
        _ => row == label,
    };
    let is_known = |label: &str| texts.iter().any(|row| fits(row, label));
    let mut wrong = Vec::new();
    // These pages have no labels.
    let others = ["tests/it/properties.md", "tests/peers/README.md"];
    for (path, page) in pages().iter().filter(|(path, _)| !others.contains(&path.as_str())) {
        for (number, line) in prose(page) {
            let labels = italics(line).into_iter().filter(|label| !is_known(label));
            wrong.extend(labels.map(|label| format!("{path}:{number}: the page has no label \"{label}\"")));
        }
    }
    nothing(wrong);
}

/// Phrases that are harder to read than the terms of the Raft paper, with the term to use.
const REPLACED: [(&str, &str); 29] = [
    ("promise falls", "a safety property is violated"),
    ("promise fell", "a safety property was violated"),
    ("promises hold", "no violations"),
    ("raft promises", "the safety properties"),
    ("gives way", "is violated"),
    ("gave way", "was violated"),
    ("stands for election", "starts an election"),
    ("stand for election", "start an election"),
    ("stood for election", "started an election"),
    ("leads no longer", "steps down"),
    ("nobody leads", "there is no leader"),
    ("whoever leads", "the leader"),
    ("call to stand", "TimeoutNow request"),
    ("how far to read", "ReadIndex request"),
    ("lets it go", "releases it"),
    ("let it go", "release it"),
    ("stops to get on", "stops making progress"),
    ("nothing is in its way", "a connected majority is up"),
    ("keeps them apart", "they are connected"),
    ("stands still", "is paused, or makes no progress"),
    ("it cannot know", "the outcome is unknown"),
    ("in vain", "without a result"),
    ("by luck", "at random"),
    ("that clash", "that conflict"),
    ("whichever came first", "in any order"),
    ("holds no run", "contains no scenario"),
    ("own accord", "automatically"),
    ("for who ", "for anyone who"),
    ("is a model here", "is simulated"),
];

#[test]
fn docs_and_help_use_the_terms_of_the_paper() {
    // The help of raftlab comes from the doc comments and texts of its source.
    let help = files("core/cli/src", &[".rs"]);
    let mut found = Vec::new();
    // The catalogs contain the English texts of the page and its scenarios.
    let tables = files("www/lang", &[".po"]);
    for (path, page) in pages().into_iter().chain(help).chain(tables) {
        for (line, number) in page.lines().zip(1..) {
            let line = line.to_lowercase();
            let phrases = REPLACED.iter().filter(|(phrase, _)| line.contains(phrase));
            found.extend(phrases.map(|(phrase, term)| format!("{path}:{number}: \"{phrase}\": write \"{term}\"")));
        }
    }
    nothing(found);
}
