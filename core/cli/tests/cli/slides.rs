//! `raftlab export --as slides`, and the link inside each picture.

use std::fs;
use std::path::{Path, PathBuf};

use raft_sim_classroom::slides::Deck;

use crate::{raftlab, shipped};

const URL: &str = "https://example.org/raft/";

fn folder(name: &str) -> PathBuf {
    std::env::temp_dir().join(format!("raftlab-slides-{name}-{}", std::process::id()))
}

fn slides(file: &str, folder: &Path) -> Vec<String> {
    let answer = raftlab(&["export", file, "--as", "slides", "--url", URL, "--out", &folder.to_string_lossy()], "");
    assert_eq!((answer.code, answer.err.as_str()), (0, ""));
    answer.out.lines().map(String::from).collect()
}

#[test]
fn figure_8_has_a_slide_for_each_step_and_each_picture_opens_its_moment() {
    let folder = folder("run");
    let lines = slides("#demo=figure-8", &folder);
    let headings: Vec<&str> = lines.iter().filter_map(|line| Some(line.split_once(".svg  ")?.1)).collect();
    assert_eq!(headings[0], "S1 has won term 2.");
    assert_eq!(headings[2], "S1 leads term 4.");
    assert!(
        lines.iter().any(|line| line.trim().starts_with("The answer is: No. Their logs end in term 2")),
        "{lines:#?}"
    );
    assert_eq!(fs::read_dir(&folder).expect("the folder").count(), headings.len());
    let asking = folder.join("003.svg");
    assert!(fs::read_to_string(&asking).expect("a slide").contains(&format!("<a href=\"{URL}#s2.")));
    let state = raftlab(&["export", &asking.to_string_lossy(), "--as", "svg", "--view", "log"], "");
    assert_eq!(
        state.out.lines().filter(|it| it.contains("\"cmd\"") && it.contains(">x=2<")).count(),
        3,
        "entry 2 is on three servers: {}",
        state.err
    );

    // A shorter deck replaces the longer one, and leaves other files alone.
    fs::write(folder.join("mine.svg"), "<svg/>").expect("a file");
    let shorter = slides("tests/stories/drawn.raft", &folder);
    let count = shorter.iter().filter(|line| line.contains(".svg  ")).count();
    assert!((2..headings.len()).contains(&count));
    assert_eq!(fs::read_dir(&folder).expect("the folder").count(), count + 1);
    let foreign = raftlab(&["run", &folder.join("mine.svg").to_string_lossy()], "");
    assert!(foreign.code == 2 && foreign.err.contains("mine.svg: the picture contains no link"), "{}", foreign.err);
    fs::remove_dir_all(folder).expect("it was made here");
    assert!(raftlab(&["export", "#demo=figure-8", "--as", "slides"], "").err.contains("--out <FOLDER>"));
}

#[test]
fn a_stop_comes_before_the_crash_that_it_announces() {
    let link = "#demo=figure-8&stop=2";
    let json = |words: &[&str]| serde_json::from_str::<serde_json::Value>(&raftlab(words, "").out).expect("JSON");
    assert_eq!(json(&["run", link, "--state"])["servers"][4]["role"], "leader");

    for words in [&["run", link][..], &["run", link, "--json"], &["export", link, "--as", "transcript"]] {
        let events = raftlab(words, "").out;
        assert!(events.contains("will crash") && !events.contains("S5 crashes"), "{words:?}");
    }
    assert!(raftlab(&["run", "#demo=figure-8&stop=3"], "").out.contains("S5 crashes"));

    let picture = raftlab(&["export", link, "--as", "svg", "--view", "rows"], "").out;
    assert!(raft_sim_explain::export::link_in(picture.as_bytes()).expect("a link").ends_with("&stop=2"));
}

#[test]
fn the_lines_after_a_stop_change_neither_its_verdict_nor_its_reasons() {
    let story = "raft 1\nservers 3\nat 0ms timeout S1\nat 50ms write x=1\n\
                 at 200ms note Before.\nwipe S2\nexpect no leader\nnote After.\n";
    let link = raftlab(&["link", "-"], story).out.trim().to_owned();

    for (stop, code, is_damaged) in [(1, 0, false), (2, 1, true)] {
        let link = format!("{link}&stop={stop}");
        for options in [&[][..], &["--state"], &["--json"]] {
            assert_eq!(raftlab(&[&["run", &link], options].concat(), "").code, code, "stop {stop}: {options:?}");
        }
        let reason = raftlab(&["why", &link, "why is entry 2 committed?"], "").out;
        assert_eq!(reason.contains("has damaged a disk"), is_damaged, "{reason}");
    }
}

#[test]
fn the_link_of_a_slide_keeps_its_stop_and_a_missing_stop_is_an_error() {
    assert!(raftlab(&["link", "#demo=figure-8&stop=3"], "").out.ends_with("&stop=3\n"));
    let missing = raftlab(&["run", "#demo=figure-8&stop=8"], "");
    assert!(missing.code == 2 && missing.err.contains("reaches the stops 1 to 7"), "{}", missing.err);
    assert_eq!(raftlab(&["run", "#demo=figure-8&stop=end"], "").code, 0);
}

#[test]
#[ignore = "long: each scenario of the library"]
fn each_shipped_scenario_has_slides_with_a_heading_and_large_type() {
    for file in shipped() {
        let text = fs::read_to_string(format!("{}/../../{file}", env!("CARGO_MANIFEST_DIR"))).expect("a file");
        let mut deck = Deck::new(String::from);
        deck.add_run(&raft_sim_scenario::parse(&text).expect("a scenario").scenario.into(), Default::default(), URL);
        assert!(!deck.slides().is_empty() && !deck.is_cut(), "{file}");
        for slide in deck.slides() {
            let is_readable = slide.texts().iter().all(|text| text.size >= 17.0);
            assert!(!slide.heading().is_empty() && is_readable, "{file}: {}", slide.link());
        }
    }
}

#[test]
fn the_lecture_of_figure_8_has_the_five_panels_of_the_paper() {
    let folder = folder("panels");
    // The command checks the file's claims, which are the logs of each panel.
    let lines = slides("www/course/slides/figure-8.raft", &folder);
    let panels: Vec<&str> = lines.iter().filter_map(|line| line.split_once(".svg  ")?.1.get(..3)).collect();
    assert_eq!(panels, ["(a)", "(b)", "(c)", "(d)", "(e)"]);
    let has = |words| lines.iter().any(|line| line.contains(words));
    assert!(has("S5 becomes the leader of term 3") && !has("is dropped"), "long notes keep the decisions: {lines:#?}");
    assert!(fs::read_to_string(folder.join("004.svg")).expect("a slide").contains("Next: Go back to (c)"));
    fs::remove_dir_all(folder).expect("it was made here");
}
