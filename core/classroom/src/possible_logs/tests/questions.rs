//! Figures 7 and 8 of the paper, and questions of public courses, exams and forums in other words.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::check_run;
use crate::possible_logs::{Committed, Logs};

/// The logs of Figure 7: the leader, then (a) to (f).
const FIGURE_7: &[&str] = &[
    "1 1 1 4 4 5 5 6 6 6",
    "1 1 1 4 4 5 5 6 6",
    "1 1 1 4",
    "1 1 1 4 4 5 5 6 6 6 6",
    "1 1 1 4 4 5 5 6 6 6 7 7",
    "1 1 1 4 4 4 4",
    "1 1 1 2 2 2 3 3 3 3 3",
];

/// Each question with its logs and a part of the answer. See [`answer`] for the form.
const QUESTIONS: &[(&str, &[&str], &str)] = &[
    ("Figure 7: who can win?", FIGURE_7, "win: S1 S2 S4 S5;"),
    ("Figure 8 (a)", &["1 2", "1 2", "1", "1", "1"], "win: S1 S2 S3 S4 S5; lost: 2@2;"),
    ("Figure 8 (b)", &["1 2", "1 2", "1", "1", "1 3"], "win: S1 S2 S5; lost: 2@2 2@3;"),
    (
        "Figure 8 (c): an old entry on a majority",
        &["1 2 4", "1 2", "1 2", "1", "1 3"],
        "win: S1 S2 S3 S5; lost: 2@2 2@3 3@4;",
    ),
    ("Figure 8 (d)", &["1 3", "1 3", "1 3", "1 3", "1 3"], "lost: none; committed: none; perhaps: 1@1 2@3;"),
    ("Figure 8 (e)", &["1 2 4", "1 2 4", "1 2 4", "1", "1 3"], "win: S1 S2 S3; lost: 2@3;"),
    ("Two servers have different entries after a crash. Is that possible?", &["3", "3 3 4", "3 3 5"], "win: S2 S3;"),
    ("Which of these entries must a new leader keep?", &["3", "3 3 4", "3 3 5"], "lost: 3@4 3@5;"),
    ("A follower has a term that the leader lacks.", &["4 5 5", "4 6 6 6", "4 6 6 6"], "win: S2 S3; lost: 2@5 3@5;"),
    ("A follower has more entries of a term than the leader.", &["4 4 4", "4 6 6 6", "4 6 6 6"], "lost: 2@4 3@4;"),
    ("A follower lacks entries.", &["4", "4 6 6 6", "4"], "win: S1 S2 S3; lost: 2@6 3@6 4@6;"),
    ("Can terms go back in a log?", &["1 2 3 2", "none", "none"], "impossible"),
    ("Can a log skip terms?", &["1 1 3 5", "none", "none"], "win: S1 S2 S3;"),
    ("Must the first entry have term 1?", &["2 2 4", "none", "none"], "win: S1 S2 S3;"),
    (
        "A server accepts a second leader of term 4.",
        &["1 1 1", "1 1 1 4 4 4", "1 1 1 3 3 3 4 4", "1 1 1 3 3 3 4 4", "1 1 1 3 3 3 4 5"],
        "impossible",
    ),
    ("Is an old entry on three of five servers committed?", &["1 2 4", "1 2", "1 2", "1", "1 3"], "perhaps: 1@1;"),
    (
        "Can an entry be lost after a newer one is on a majority?",
        &["1 2 4", "1 2 4", "1 2 4", "1", "1 3"],
        "lost: 2@3;",
    ),
    (
        "The leader crashed before it announced the commit.",
        &["1", "1", "1", "1", "1"],
        "lost: none; committed: none; perhaps: 1@1;",
    ),
    (
        "Two servers return from a minority with a high term.",
        &["17", "17", "17 18", "17 18", "17 18"],
        "win: S3 S4 S5;",
    ),
    (
        "Could a server have executed entry 3 of term 2?",
        &["1 1 2", "1 1 2", "1 1 3", "1", "1 1 2"],
        "perhaps: 1@1 2@1;",
    ),
    (
        "A leader copies an entry of an older term to a majority.",
        &["1 2", "1 2", "1 3"],
        "lost: 2@2 2@3; committed: none; perhaps: 1@1;",
    ),
    (
        "A leader in a minority still accepts writes.",
        &["1 1 1", "1 1 1", "1 2", "1 2", "1 2"],
        "win: S3 S4 S5; lost: 2@1 3@1;",
    ),
    ("Three of five servers have the newest entry.", &["1 1", "1 1", "1 1", "1", "1"], "win: S1 S2 S3; lost: none;"),
    (
        "The leader crashed before it sent its entry.",
        &["1 1", "1", "1", "1", "1"],
        "lost: 2@1; committed: none; perhaps: 1@1;",
    ),
    ("May the server with the most entries lead?", &["5 6 7", "5 8", "5 8"], "win: S2 S3; lost: 2@6 3@7;"),
    ("Can two logs agree after a difference?", &["1 2 3", "1 1 3", "1"], "impossible"),
];

/// Returns who can win, which entries can be lost, and which ones are committed for certain or perhaps.
fn answer(texts: &[&str]) -> String {
    let logs = Logs::read(texts.iter().copied()).expect("logs");
    let Ok(run) = logs.run() else { return "impossible".into() };
    check_run(&run.scenario);
    let outlook = logs.outlook();
    let list = |items: Vec<String>| if items.is_empty() { "none".into() } else { items.join(" ") };
    let win = outlook.candidates.iter().filter(|candidate| candidate.can_win);
    let entries = |fits: &dyn Fn(Option<()>, Committed) -> bool| {
        let fates = outlook.entries.iter().filter(|fate| fits(fate.lost_if_wins.map(|_| ()), fate.committed));
        list(fates.map(|fate| format!("{}@{}", fate.at.index, fate.at.term)).collect())
    };
    format!(
        "win: {}; lost: {}; committed: {}; perhaps: {};",
        list(win.map(|candidate| format!("{}", candidate.server)).collect()),
        entries(&|lost, _| lost.is_some()),
        entries(&|_, committed| committed == Committed::Yes),
        entries(&|_, committed| committed == Committed::Maybe),
    )
}

#[test]
fn questions_of_the_paper_and_of_exams_have_their_right_answers() {
    let found = QUESTIONS.iter().map(|(question, logs, part)| (question, part, answer(logs)));
    let wrong: Vec<_> = found.filter(|(_, part, answer)| !answer.contains(**part)).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}
