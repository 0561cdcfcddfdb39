//! Every export that people read tells the same story: Ann leads term 2, and then Bob wins term 3.

use std::fs;
use std::path::PathBuf;

use crate::raftlab;

const DRAWN: &str = "tests/stories/drawn.raft";
const TIMED: &str = "tests/stories/timed.raft";

const IN_PICTURE: &str = "|Bob|leader|term 3|";
const IN_WORDS: &str = "Bob becomes the leader of term 3";

/// The exports, each with the words that show the last state.
const EXPORTS: [(&str, &str); 15] = [
    ("mermaid", IN_WORDS),
    ("plantuml", IN_WORDS),
    ("transcript", IN_WORDS),
    ("svg --view spacetime", "|term 3|"),
    ("svg --view history", IN_WORDS),
    ("svg --view metrics", IN_WORDS),
    ("svg --view ring", IN_PICTURE),
    ("svg --view rows", IN_PICTURE),
    ("svg --view log", IN_PICTURE),
    ("svg --view moving", IN_PICTURE),
    ("svg --view moving-rows", IN_PICTURE),
    ("frames --slower 2", IN_PICTURE),
    ("slides", IN_PICTURE),
    ("report", IN_PICTURE),
    ("figure", "|Bob|3|"),
];

fn printed(arguments: &[&str]) -> String {
    let answer = raftlab(arguments, "");
    assert_eq!((answer.code, answer.err.as_str()), (0, ""), "{arguments:?}");
    answer.out
}

fn temporary(name: &str) -> PathBuf {
    std::env::temp_dir().join(format!("raftlab-story-{}-{:?}-{name}", std::process::id(), std::thread::current().id()))
}

/// Returns the output of an export, and then its files in order.
fn export(source: &str, format: &str) -> Vec<String> {
    let mut arguments: Vec<&str> = ["export", source, "--as"].into_iter().chain(format.split(' ')).collect();
    if !["frames", "slides"].contains(&arguments[3]) {
        return vec![printed(&arguments)];
    }
    let folder = temporary("files");
    arguments.extend(["--url", "https://example.org/", "--out", folder.to_str().expect("UTF-8")]);
    let mut texts = vec![printed(&arguments)];
    let mut files: Vec<_> = fs::read_dir(&folder).expect("a folder").map(|file| file.expect("a file").path()).collect();
    files.sort();
    texts.extend(files.iter().map(|file| fs::read_to_string(file).expect("a picture")));
    fs::remove_dir_all(&folder).expect("it was made here");
    texts
}

/// Returns the texts of markup between bars. Of an animation, these are the texts of its end.
fn words(file: &str) -> String {
    if !file.starts_with('<') {
        return file.into();
    }
    let mut hidden = Vec::new();
    let mut words = String::from("|");
    for (tag, text) in file.split('<').filter_map(|piece| piece.split_once('>')) {
        match tag.split(' ').next() {
            Some("g") => hidden.push(tag.contains(" opacity=\"0\"")),
            Some("/g") => _ = hidden.pop(),
            Some("metadata" | "style") => {}
            _ if hidden.contains(&true) || text.trim().is_empty() => {}
            _ => words.extend([text, "|"]),
        }
    }
    words
}

#[test]
fn every_export_has_the_names_and_the_last_state_and_hides_the_set_up() {
    for story in [DRAWN, TIMED] {
        for (format, last_state) in EXPORTS {
            let files: Vec<String> = export(story, format).iter().map(|file| words(file)).collect();
            let last = files.last().expect("an output");
            assert!(last.contains(last_state), "{story} as {format}: {last}");
            let all = files.concat();
            assert!(["Ann", "Bob", "Cyd"].iter().all(|name| all.contains(name)), "{story} as {format}: {all}");
            let mut wrong = vec!["term 4"];
            // A sequence diagram has ids for its participants.
            wrong.extend(if ["mermaid", "plantuml"].contains(&format) { [": S1", ": S2"] } else { ["S1", "S2"] });
            if story == DRAWN {
                wrong.extend(["_=_", "C1", "Ann starts an election", "vote request, term 2", "Elections started: 2"]);
            }
            wrong.retain(|words| all.contains(words));
            assert!(wrong.is_empty(), "{story} as {format} has {wrong:?}: {all}");
        }
    }
}

#[test]
fn every_kind_of_link_opens_the_same_story() {
    let saved = temporary("picture.svg");
    let page = temporary("page.html");
    let [saved, page] = [&saved, &page].map(|path| path.to_str().expect("UTF-8"));
    fs::write(page, "<meta name=\"raft-run\" content=\"\">").expect("a temporary file");
    for story in [DRAWN, TIMED] {
        // A link has no comments.
        let formatted = printed(&["format", story]);
        let text: String = formatted.split_inclusive('\n').filter(|line| !line.starts_with(['#', '\n'])).collect();
        let check = |source: &str, kind: &str| {
            assert_eq!(printed(&["text", source]), text, "{kind}");
            assert!(words(&export(source, "svg --view ring")[0]).contains(IN_PICTURE), "{story} from {kind}");
        };
        check(printed(&["link", story]).trim(), "a link");
        let one_file = printed(&["export", story, "--as", "html", "--page", page]);
        check(one_file.split('"').nth(3).expect("a link"), "one file");
        for format in ["figure", "svg", "svg --view moving", "frames --slower 1", "slides"] {
            fs::write(saved, export(story, format).last().expect("a picture")).expect("a temporary file");
            check(saved, format);
        }
    }
    [saved, page].iter().for_each(|file| fs::remove_file(file).expect("it was made here"));
}

#[test]
fn explicit_ranges_and_the_formats_of_programs_keep_their_meaning() {
    assert!(export(DRAWN, "transcript --to 1s")[0].contains("term 4"));
    assert!(!export(TIMED, "transcript --from 50ms")[0].contains("This is the start."));
    for format in ["json", "trace", "shiviz"] {
        let data = &export(DRAWN, format)[0];
        assert!(data.contains("_=_") && data.contains("S1") && !data.contains("Ann"), "{format}");
    }
    // The story waits for its last write, and the data end with the last step.
    assert!(words(&export(TIMED, "svg --view ring")[0]).contains("|saved|"));
    assert!(!export(TIMED, "trace")[0].contains("x=7"));
}

#[test]
fn without_time_each_arrow_starts_where_its_cause_ends() {
    let diagram = &export(DRAWN, "svg")[0];
    let ends = |line: &str| line.split('"').filter_map(|value| value.parse::<i64>().ok()).take(4).collect::<Vec<_>>();
    let dashed = diagram.lines().filter(|line| line.contains("dasharray=\"5 2.5\""));
    let election: Vec<_> = dashed.map(ends).filter(|arrow| arrow[1] != arrow[3]).collect();
    let [to_ann, to_cyd, from_ann, from_cyd] = &election[..] else { panic!("{election:?}") };
    assert_eq!([&to_ann[..2], &to_ann[2..], &to_cyd[2..]], [&to_cyd[..2], &from_ann[..2], &from_cyd[..2]]);
    assert!([to_ann[0], to_ann[2], to_cyd[2], from_ann[2], from_cyd[2]].is_sorted_by(|left, right| left < right));
    let isolated = "raft 1\nservers 3\nset network manual\nat 0ms isolate S1\ntimeout S1\nstop Nobody hears S1.\n";
    let crosses = raftlab(&["export", "-", "--as", "svg"], isolated).out.matches("l8 8m0 -8").count();
    assert_eq!(crosses, 2, "both vote requests are lost");
}

#[test]
fn without_time_an_animation_follows_the_moves_and_rests_at_the_stops() {
    let frames = export(DRAWN, "frames --slower 8");
    let order = ["This is the start.", "All have entry 3.", "|Bob|candidate|", IN_PICTURE, "The leader has changed."];
    let first = order.map(|shown| frames.iter().position(|frame| words(frame).contains(shown)).expect(shown));
    assert!(first[0] == 1 && first.is_sorted() && first[2] + 4 < first[3], "{first:?}");
    let animation = &export(DRAWN, "svg --view moving")[0];
    assert!(animation.contains(">candidate<") && animation.contains("%{transform:translate("));
}

#[test]
fn a_figure_has_the_chosen_stops_as_lettered_panels() {
    let paper = words(&export("#demo=figure-8", "figure --stops 1-3,5")[0]);
    // Each server with its term and its log, as in the paper.
    for panel in [
        "|S1|2|1|2|S2|2|1|2|S3|2|1|S4|2|1|S5|2|1|(a)|",
        "|S1|2|1|2|S2|2|1|2|S3|3|1|S4|3|1|S5|3|1|3|(b)|",
        "|S1|4|1|2|S2|4|1|2|S3|4|1|2|S4|3|1|S5|3|1|3|(c)|",
        "|S1|4|1|2|4|S2|4|1|2|4|S3|4|1|2|4|S4|3|1|S5|3|1|3|(d)|",
    ] {
        assert!(paper.contains(panel), "{panel} in {paper}");
    }
    let alone = words(&export(DRAWN, "figure --stops 1")[0]);
    assert!(alone.contains("|term|2|3|Ann|2|1|2|Bob|2|1|Cyd|2|1|This is the start.|"), "{alone}");
    for (source, stops, error) in [
        (DRAWN, "2-9", "no stop 4: its last one is 3"),
        (DRAWN, "0", "such as 2 or 1,3-5"),
        ("#board", "1", "a figure needs a stop"),
    ] {
        let answer = raftlab(&["export", source, "--as", "figure", "--stops", stops], "");
        assert!(answer.code == 2 && answer.err.contains(error), "{}", answer.err);
    }
}

#[test]
fn a_figure_that_ends_with_a_question_has_no_link_to_its_answer() {
    let story = "raft 1\nservers 3\nat 0ms timeout S1\nask \"Will S2 win?\" = S2 is leader\nat 50ms stop S1 leads.\n";
    let has_link = |stops| {
        let svg = raftlab(&["export", "-", "--as", "figure", "--stops", stops], story).out;
        assert!(svg.contains("Will S2 win?"), "{svg}");
        svg.contains("#s2.")
    };
    assert_eq!(["1", "1-2"].map(has_link), [false, true]);
}

#[test]
fn the_key_of_a_figure_explains_stored_entries_and_the_pointer() {
    let story = "raft 1\nservers 3\nstart S1 term 1 log 1\nat 0ms stop S1 has an entry.\npoint S1\n";
    let key = words(&raftlab(&["export", "-", "--as", "figure"], story).out).replace('|', " ");
    assert!(key.contains("Dashed box: stored") && key.contains("Black frame") && !key.contains("Double"), "{key}");
}

#[test]
fn each_export_of_a_failing_story_has_a_warning_unless_it_ends_earlier() {
    let story = "raft 1\nservers 3\nat 0ms timeout S1\nnote One.\nwhen S3 is leader within 50ms\nnote Two.\n";
    let folder = temporary("failing");
    let run = |format: &str| {
        let mut arguments: Vec<_> = ["export", "-", "--as"].into_iter().chain(format.split(' ')).collect();
        if ["frames", "slides"].contains(&format) {
            arguments.extend(["--url", "https://example.org/", "--out", folder.to_str().expect("UTF-8")]);
        }
        raftlab(&arguments, story)
    };

    for format in ["mermaid", "transcript", "json", "shiviz", "trace", "svg", "report", "frames", "slides"] {
        let answer = run(format);
        assert!(answer.code == 0 && answer.err.contains("The story fails at 50ms"), "{format}: {}", answer.err);
    }
    assert_eq!(run("mermaid --to 40ms").err, "");
    fs::remove_dir_all(&folder).expect("it was made here");
}

#[test]
fn an_exported_caption_has_its_own_direction() {
    let caption = "يطلب S1 من S2.";
    let story = format!(
        "raft 1\nservers 3\nset network manual\nat 0ms timeout S1\nstop {caption}\nat 0ms settle\nstop S1 leads.\n"
    );
    let export = |form: &str| {
        let arguments: Vec<_> = ["export", "-", "--as"].into_iter().chain(form.split(' ')).collect();
        raftlab(&arguments, &story).out
    };
    for form in ["figure", "svg --view moving", "svg --view spacetime", "mermaid", "plantuml"] {
        let file = export(form);
        let embedded: Vec<_> = file.split('\u{202B}').skip(1).filter_map(|rest| rest.split_once('\u{202C}')).collect();
        assert!(matches!(embedded[..], [(line, _)] if line.ends_with(caption)), "{form}: {file}");
    }
    let report = export("report");
    assert!(report.contains(&format!("<p dir=\"rtl\">{caption}</p>")) && report.contains("<p>S1 leads.</p>"));
}

#[test]
fn an_overtaken_request_keeps_its_operation_in_a_sequence_diagram() {
    let text = "raft 1\nservers 1\nwhen leader write a=old to S1\nhold C1->S1 request #1\nwrite b=new\n\
                after 1s release C1->S1\nafter 1s\n";
    let diagram = super::raftlab(&["export", "-", "--as", "mermaid"], text).out;
    let requests: Vec<_> = diagram.lines().filter(|line| line.contains("C1->>S1")).collect();
    assert!(matches!(requests[..], [first, late] if first.ends_with("b=new") && late.ends_with("a=old")), "{diagram}");
}

#[test]
fn an_export_ends_at_the_event_of_its_link() {
    let link =
        |event: u32| format!("#text=raft%201%0Aat%201ms%20crash%20S1%0Aat%201ms%20crash%20S2&at=1ms&event={event}");
    for format in ["transcript", "mermaid", "json", "trace", "report"] {
        let [first, both] = [1, 2].map(|event| printed(&["export", &link(event), "--as", format]));
        assert_ne!(first, both, "{format}");
    }
    assert!(!printed(&["export", &link(1), "--as", "transcript"]).contains("S2 crashes"));
    assert_eq!(printed(&["run", &link(1), "--json"]), printed(&["export", &link(1), "--as", "json"]));
}

#[test]
fn check_warns_of_a_stop_that_the_viewer_does_not_reach() {
    let check = |time| raftlab(&["check", "-"], &format!("raft 1\nset heartbeat 1ms\nat {time} stop Late.\n"));
    assert!(!check("20s").out.contains("warning"));

    let late = check("40s");
    assert!(late.code == 0 && late.out.contains(":3: no reader reaches this stop"), "{}", late.out);
}
