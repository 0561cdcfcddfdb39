//! Tests of the table format, and of the catalogs in `www/lang`.

use std::collections::HashSet;
use std::fs;
use std::path::Path;

use raft_core::ServerId;
use raft_sim_scenario::text;

use super::*;

const TABLE: &str = "Crash\n崩溃\n\n{leader} leads term {term}.\n任期 {term} 的领导者是 {leader}。\n\n{what}, because {why}.\n因为{why}，所以{what}。\n\nnobody leads\n无人领导\n\n{n} servers\n{n} {n|one:server|other:台服务器}\n";

fn table() -> Table {
    Table::read(TABLE, Some(|n| if n == 1 { "one" } else { "other" }.into())).expect("a table")
}

#[test]
fn texts_templates_and_sentences() {
    let leads = |n| text!("{leader} leads term {term}.", leader = ServerId(n), term = 4_u64);
    let because = text!("{what}, because {why}.", what = "nobody leads", why = "S1 sleeps").capital();
    for (english, translation) in [
        ("Crash".into(), "崩溃"),
        (" Crash ".into(), " 崩溃 "),
        (Text::verbatim("Crash"), "Crash"),
        ("Something else".into(), "Something else"),
        (leads(3), "任期 4 的领导者是 S3。"),
        (Text::sentences([leads(1), leads(2)]), "任期 4 的领导者是 S1。任期 4 的领导者是 S2。"),
        (because, "因为S1 sleeps，所以无人领导。"),
        (text!("{n} left", n = 3_u64), "3 left"),
        // A sentence without a row is English as a whole, but a list without words has translated items.
        (text!("{server} sleeps: {why}.", server = ServerId(2), why = "nobody leads"), "S2 sleeps: nobody leads."),
        (text!("{why}: {server}", why = "nobody leads", server = ServerId(2)), "无人领导: S2"),
    ] {
        assert_eq!(table().say(&english), translation);
    }
}

#[test]
fn plurals_are_those_of_the_language() {
    let servers = |n: u64| table().say(&text!("{n} servers", n));
    assert_eq!([servers(1), servers(5)], ["1 server", "5 台服务器"]);
}

#[test]
fn a_row_can_have_the_key_of_its_text() {
    // The hash is a test vector of FNV-1a.
    let table = Table::read("=6bf9cf968\n崩溃\n", None).expect("a table");
    assert_eq!(table.say(&"foobar".into()), "崩溃");
}

#[test]
fn a_table_that_is_cut_off_is_refused() {
    assert!(Table::read("Crash\n", None).is_none() && Table::read("Crash\n\nPlay\n", None).is_none());
}

/// Returns each English text of a catalog with its translation.
fn translations(file: &Path) -> Vec<(String, String)> {
    let catalog = polib::po_file::parse(file).expect("a catalog");
    let entries = catalog.messages().filter(|entry| entry.is_translated());
    entries.map(|entry| (entry.msgid().into(), entry.msgstr().expect("no plural").into())).collect()
}

impl Table {
    /// Returns the table of the Chinese catalog.
    pub(crate) fn chinese() -> Table {
        let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("../www/lang/zh-Hans.po");
        Table { rows: translations(&file).into_iter().collect(), plural: None }
    }
}

fn gaps(template: &str) -> impl Iterator<Item = &str> {
    pieces(template).filter_map(|piece| match piece {
        Piece::Gap(name) => Some(name),
        Piece::Words(_) => None,
    })
}

fn uses_only_gaps_of(translation: &str, english: &str) -> bool {
    gaps(translation).all(|gap| {
        let name = gap.split_once('|').map_or(gap, |(name, _)| name);
        gaps(english).any(|known| known == name)
    })
}

#[test]
fn each_translation_has_its_own_key_and_only_the_gaps_of_its_text() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../www/lang");
    let files = fs::read_dir(folder).expect("the catalogs").flatten().map(|entry| entry.path());
    let catalogs: Vec<_> = files.filter(|file| file.extension() == Some("po".as_ref())).collect();
    assert!(!catalogs.is_empty());
    for file in catalogs {
        let mut keys = HashSet::new();
        for (english, translation) in translations(&file) {
            assert!(keys.insert(key(&english)), "another text has the same key, so reword this one: {english}");
            assert!(uses_only_gaps_of(&translation, &english), "{}: {translation}", file.display());
        }
    }
}

/// The Chinese words for terms of the field that the tables use, and other words for the same terms.
const TERMS: [(&str, &[&str]); 12] = [
    ("跟随者", &["追随者", "从节点"]),
    ("领导者", &["领导人", "领袖", "主节点"]),
    ("候选人", &["候选者", "候选节点"]),
    ("投票请求", &["拉票"]),
    ("响应", &["答复", "回复", "应答", "回应"]),
    ("退位", &["下台", "卸任", "让位"]),
    ("场景", &["情景", "情境", "剧本"]),
    ("多数派", &["过半", "半数以上"]),
    ("学位论文", &["博士论文", "毕业论文"]),
    ("你", &["您"]),
    ("线性一致", &["可线性化"]),
    ("成员变更", &["集群变更"]),
];

#[test]
fn chinese_has_one_word_for_each_term() {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("../www/lang/zh-Hans.po");
    let mut wrong = Vec::new();
    for (english, chinese) in translations(&file) {
        let others = TERMS.iter().flat_map(|(term, others)| others.iter().map(move |other| (*term, *other)));
        let mut better: Vec<&str> = others.filter(|(_, other)| chinese.contains(other)).map(|(term, _)| term).collect();
        // A majority of servers, and not "most" (大多数) or the votes of a majority (多数票).
        let most = ["大多数", "法定多数", "多数派", "多数票"]
            .iter()
            .fold(chinese.to_owned(), |all, word| all.replace(word, ""));
        better.extend(most.contains("多数").then_some("多数派"));
        // The paper and the thesis are two texts.
        let is_thesis = ["thesis", "dissertation"].iter().any(|word| english.contains(word));
        let has_paper = chinese.replace("学位论文", "").contains("论文");
        better.extend((is_thesis && has_paper && !english.contains("paper")).then_some("学位论文"));
        wrong.extend(better.iter().map(|term| format!("write {term}: {chinese}")));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
