//! Scenarios, lessons and levels have one parser, one formatter, and the same help for their authors.

use std::sync::Arc;

use raft_sim::formats::share_link::route::{Place, Route};
use raft_sim::scenario::document::{Document, DocumentKind, PICTURE_PARTS, formatted};
use raft_sim::scenario::{self, Action, Class, tokens};

use crate::language::{Chance, any_scenario, any_text, mangled};
use crate::tidy::files;

const LESSON: &str = "raft 1\nservers 3\nonly 1 bug double-vote\nshow roles logs\nat 5ms\n  stop Look.\n  only 1 switch Vote once\nonly 2 at 1.5s crash S1\n";
const LEVEL: &str = "raft 1\nlevel mine\ncard write x=1 by C1\ngoal a saved write is lost\nbest 4\ngive-up\nguide timeout S1: Go: #1.\nwon Done.\n";

fn any_message_choice(chance: &mut Chance) -> String {
    let parts = [
        ["", "", " first"],
        ["", " in-flight", " refused"],
        [" vote", " append-reply", " timeout-now"],
        ["", " from S1", " from C1 S1"],
        ["", " to C1", " to S1"],
    ];
    let words: String = parts.iter().map(|words| words[chance.below(3)]).collect();
    format!("point messages{}\n", if chance.one_in(8) { " none" } else { &words })
}

fn any_lesson(chance: &mut Chance) -> String {
    let runs = 1 + chance.below(4);
    let mut text = String::new();
    let only = |chance: &mut Chance| match chance.below(4) {
        0 => format!("only {} ", 1 + chance.below(runs)),
        1 => format!("only {} {} ", 1 + chance.below(runs), 1 + chance.below(runs)),
        _ => String::new(),
    };
    for line in any_scenario(chance).lines() {
        let is_needed = ["raft", "servers", "clients", "  ask"].iter().any(|word| line.starts_with(word));
        text += &format!("{}{line}\n", if is_needed { String::new() } else { only(chance) });
        if line.starts_with("  ") && chance.one_in(4) {
            text += &format!("{}press {}\n", only(chance), any_text(chance));
        }
        if chance.one_in(20) {
            text += &format!("{}show {} # why\n", only(chance), chance.pick(&PICTURE_PARTS));
        }
    }
    text += "after 1ms stop The end.\nonly 1 expect safe\n";
    text += &(only(chance) + &any_message_choice(chance));
    text.extend((1..runs).rev().map(|run| format!("only {run} switch {}\n", any_text(chance))));
    for name in ["deputy", "same-wait"].into_iter().take(chance.below(3)) {
        text = text.replacen("The end.\n", &format!("The end.\nonly 1 option {name}: {}\n", any_text(chance)), 1);
        let runs = any_scenario(chance).replacen("raft 1", &format!("detour {name}"), 1);
        text += &format!("{runs}after 1ms stop It fails.\nonly 1 switch {}\n", any_text(chance));
        text.extend((chance.below(2) == 0).then(|| format!("price {}\n", any_text(chance))));
    }
    text
}

fn any_level(chance: &mut Chance) -> String {
    let mut lines: Vec<String> = any_scenario(chance).lines().map(String::from).collect();
    let fixed =
        ["card read x by C2", "card write y=2", "goal a saved write is lost", "best 7", "solution t1s12", "give-up"];
    let texts = ["hint", "hint", "won", "teaches", "broken", "guide timeout S1:", "guide drop C1->S1 #2 :"];
    let texts = texts.map(|start| format!("{start} {}", any_text(chance)));
    for line in fixed.map(String::from).into_iter().chain(texts) {
        if chance.one_in(2) {
            lines.insert(chance.below(lines.len()), line);
        }
    }
    lines.join("\n") + "\nlevel mine"
}

#[track_caller]
fn check_reads_back(text: &str) -> Document {
    let read = |text: &str| Document::parse(text).unwrap_or_else(|mistakes| panic!("{}\n{text}", mistakes[0]));
    let document = read(text);
    let canonical = document.format();
    assert!(read(&canonical) == document, "{text}\n{canonical}");
    document
}

#[test]
fn any_document_reads_back() {
    for seed in 0..effort::runs(300) {
        let chance = &mut Chance::new(seed);
        let text = any_scenario(chance);
        let (document, parsed) = (check_reads_back(&text), scenario::parse(&text).unwrap());
        assert_eq!((document.format(), document.scenario()), (scenario::format(&parsed.scenario), Some(parsed)));
        let (name, first) = (any_text(chance), 2 + chance.below(20));
        let labelled = text.replacen(
            '\n',
            &format!(
                "\nname S1 {name}\ndrawn\nstarts-at-stop\nends-at-stop\nfirst-index {first}\nsupplied {seed:016x}\n"
            ),
            1,
        );
        let labels = check_reads_back(&labelled).scenario().unwrap().scenario.labels;
        assert_eq!(scenario::parse(&labelled).unwrap().scenario.labels, labels);
        assert_eq!((labels.name(raft_core::ServerId(1)), labels.first_index()), (name.into(), first as u64));
        assert!(labels.says_drawn && labels.starts_at_stop && labels.ends_at_stop);
        let choice = any_message_choice(chance);
        let story = check_reads_back(&format!("{text}after 1ms note Look.\n{choice}"));
        assert!(scenario::format(&story.scenario().unwrap().scenario).ends_with(&choice), "{choice}");
        for (text, kind) in [(any_lesson(chance), DocumentKind::Lesson), (any_level(chance), DocumentKind::Level)] {
            let document = check_reads_back(&text);
            assert_eq!((document.kind(), document.scenario()), (kind, None), "{text}");
            assert!(scenario::parse(&text).is_err(), "a scenario drops no statement:\n{text}");
        }
    }
}

#[test]
fn show_alone_makes_a_story_with_the_stops_of_the_lesson_that_it_was() {
    let text =
        "raft 1\nshow roles logs\nat 5ms stop One.\nat 5ms note Two.\nat 9ms stop Three.\nask \"Safe?\" Yes (No)\n";
    let story = check_reads_back(text).scenario().expect("a story").scenario;
    assert_eq!(story.labels.show, Some(vec!["roles", "logs"]));

    // A course reads the same text as a chapter.
    let chapter = raft_sim_classroom::lesson::LessonScript::read(text).expect("a chapter");
    let of_chapter = chapter.stops().iter().map(|stop| (stop.text.clone(), stop.question.clone()));
    let stops = raft_sim::explain::storyboard::stops_in(&story);
    assert!(stops.into_iter().map(|stop| (stop.texts.concat(), stop.question)).eq(of_chapter));
    assert_eq!(chapter.stops().len(), 3);

    let lesson = check_reads_back(&text.replace("show", "name S1 Ada\nonly 1 show"));
    assert_eq!(
        (lesson.kind(), lesson.first_run().scenario.labels.name(raft_core::ServerId(1))),
        (DocumentKind::Lesson, "Ada".into())
    );
}

/// Returns a text that begins like something else: a comparison, a quotation, a comment or a statement.
fn any_misleading_text(chance: &mut Chance) -> String {
    const STARTS: [&str; 30] = [
        "<", ">", "=", "!=", ">=", "<-", "==", "≥", "+", "|", "(", "{", ":", "\"", "\"a\"", "“a”", "'", "`", "#", "#2",
        "and", "or", "not", "is", "within", "at 1s", "only 1", "level", "stop", "2",
    ];
    [*chance.pick(&STARTS), *chance.pick(&["", " 3", "3", " leader", " Who leads?"])].concat()
}

/// Gives a document such texts, and more steps whose only action is one.
fn with_misleading_texts(text: &str, chance: &mut Chance) -> String {
    const CONDITIONS: [&str; 6] = ["leader", "not leader", "S1 is leader", "S1 log = 1", "S1 vote = leader", "quiet"];
    let mut changed = String::new();
    for line in text.lines() {
        if line.starts_with("at ") && chance.one_in(3) {
            let (condition, action) = (chance.pick(&CONDITIONS), chance.pick(&["stop", "note", "mark"]));
            changed += &format!("when {condition}\n  {action} {}\n", any_misleading_text(chance));
        }
        let line = line.replace("A leader falls", &any_misleading_text(chance));
        changed += &(line.replace("S1 & S2 = 100%?", &any_misleading_text(chance)) + "\n");
    }
    changed
}

/// Returns the document that the link to a text opens.
fn through_link(place: Place) -> Document {
    let text = match Route::parse(&Route::from(place).to_string()).expect("a link").place {
        Place::Text(text) => text,
        Place::Scenario(run) => raft_sim::scenario::format(&run),
        other => panic!("{other:?}"),
    };
    Document::parse(&text).expect("a document")
}

#[test]
fn a_caption_is_the_text_that_its_author_typed() {
    for seed in 0..effort::runs(2_000) {
        let chance = &mut Chance::new(seed);
        let typed = if chance.one_in(4) { any_text(chance).to_owned() } else { any_misleading_text(chance) };
        let start = chance.pick(&["at 1s ", "when leader\n  ", "when S1 log = 1\n  "]);
        let text = format!("raft 1\n{start}{} {typed}\n", chance.pick(&["stop", "note", "mark"]));

        let document = through_link(Place::Text(formatted(&text).unwrap()));
        let actions = document.scenario().unwrap().scenario.steps.remove(0).actions;
        let is_typed = matches!(&actions[..], [Action::Stop { caption: own, .. } | Action::Note(own) | Action::Mark(own)] if *own == typed);
        assert!(is_typed, "{text}{actions:?}");
    }
}

#[test]
fn formatting_and_linking_keep_the_meaning_of_a_document() {
    for seed in 0..effort::runs(2_000) {
        let chance = &mut Chance::new(seed);
        let any_document = [any_scenario, any_lesson, any_level][seed as usize % 3];
        let text = with_misleading_texts(&any_document(chance), chance);

        let document = check_reads_back(&text);
        assert!(through_link(Place::Text(document.format())) == document, "seed {seed}\n{text}");
        let tidy = formatted(&format!("{text}\n# mine\n")).unwrap();
        assert!(tidy.ends_with("# mine\n") && Document::parse(&tidy).unwrap() == document, "seed {seed}\n{tidy}");
        if document.kind() == DocumentKind::Scenario {
            assert!(
                through_link(Place::Scenario(Arc::new(document.first_run().scenario.clone()))) == document,
                "seed {seed}\n{text}"
            );
        }
    }
}

#[test]
fn shipped_lessons_and_levels_read_back_and_survive_a_mail() {
    for (path, text) in ["www/course", "core/library/levels"].iter().flat_map(|folder| files(folder, &[".raft"])) {
        let quoted: String = text.lines().map(|line| format!("> {line}\r\n")).collect();
        assert!(Document::read(&quoted) == Ok(check_reads_back(&text)), "{path}");
    }
}

#[test]
fn a_damaged_document_is_refused_or_reads_back() {
    let mut accepted = 0;
    for seed in 0..effort::runs(2_000) {
        let chance = &mut Chance::new(seed);
        let text = mangled(chance, [LESSON, LEVEL][seed as usize % 2]);
        assert!(text.get(scenario::complete(&text, chance.below(text.len())).word).is_some());
        assert!(text.lines().all(|line| tokens(line).into_iter().all(|token| line.get(token.at).is_some())));
        match Document::repaired(&text) {
            Ok(repaired) => {
                check_reads_back(&repaired);
                accepted += 1;
            }
            Err(mistakes) => assert!(!mistakes.is_empty()),
        }
    }
    assert!((effort::runs(100)..effort::runs(1_900)).contains(&accepted), "{accepted}");
}

#[test]
fn comments_and_repairs_apply_to_every_statement() {
    for (text, right, written) in [
        (LESSON, "show roles logs", "show roles logs # for now"),
        (LESSON, "show roles logs", "Show roles, logs;"),
        (LESSON, "only 2 at 1.5s crash S1", "Only 2 at 1,5 s Crash s1"),
        (LESSON, "only 1 switch", "only\u{a0}1\u{a0}switch"),
        (LEVEL, "level mine", "Level mine # in links"),
        (LEVEL, "lost\nbest 4\ngive-up", "lost # a\nbest 4 # b\ngive-up # c"),
        (LEVEL, "by C1", "by c1"),
        (LEVEL, "timeout S1", "Timeout s1"),
        (LEVEL, "won Done.", "won\u{a0}Done.\u{200E}"),
    ] {
        assert_eq!(Document::read(&text.replace(right, written)).expect(written).format(), text);
    }
}

#[test]
fn a_sentence_that_a_mail_has_broken_is_no_statement_of_a_level() {
    let start = "at 0ms note After a long time without any leader at all, the server S1";
    let document = Document::read(&format!("> raft 1\n> {start}\n> won the election.\n")).unwrap();
    assert_eq!(document.format(), format!("raft 1\n{start} won the election.\n"));
}

#[test]
fn each_mistake_is_reported_once_at_its_written_place() {
    for (text, right, written, says) in [
        (LESSON, "show", "shw", "5:1: unknown statement \"shw\"; did you mean \"show\"?"),
        (LESSON, "crash", "crsh", "9:16: unknown action \"crsh\"; did you mean \"crash\"?"),
        (LESSON, "crash S1", "press Go", "9:16: \"press\" is unexpected here: write \"press\" on the next line"),
        (LESSON, "show roles logs", "hint Go.", "5:1: expected the line \"level NAME\""),
        (LESSON, "show roles logs", "drawn", "5:1: expected no \"drawn\" or \"supplied\" in a lesson"),
        (LEVEL, "guide", "show roles\nguide", "8:1: expected no statement about stops or parts in a level"),
        (LEVEL, "guide", "giude", "8:1: unknown statement \"giude\"; did you mean \"guide\"?"),
        (LEVEL, "timeout S1", "timeout S9", "8:15: there is no server \"S9\""),
    ] {
        let mistakes = Document::read(&format!("```\n{}```", text.replace(right, written))).expect_err(written);
        assert!(mistakes.len() == 1 && mistakes[0].to_string().starts_with(says), "{mistakes:?}");
    }
}

#[test]
fn the_editor_completes_and_colours_every_statement() {
    for (text, typed, offers) in [
        (LESSON, "sw", &["switch"][..]),
        (LESSON, "show t", &["timers", "terms"]),
        (LESSON, "only 1 2 cr", &["crash"]),
        (LESSON, "point messages lost snapshot-", &["snapshot-reply"]),
        (LEVEL, "hi", &["hint"]),
        (LEVEL, "card wr", &["write"]),
        (LEVEL, "guide timeout l", &["leader"]),
        ("raft 1\n", "hi", &[]),
    ] {
        let help = scenario::complete(&[text, typed].concat(), usize::MAX);
        assert_eq!(help.offers.iter().map(|offer| &*offer.word).collect::<Vec<_>>(), offers, "{typed}");
    }
    use Class::{Comment, Name, Number, Server, Sign, Statement, Text};
    for (line, classes) in [
        ("only 1 at 5ms stop No # here", &[Statement, Number, Statement, Number, Statement, Text][..]),
        ("option deputy: Crash #1.", &[Statement, Class::Value, Sign, Text]),
        ("show logs # why", &[Statement, Name, Comment]),
        ("point S1->S2 vote #1", &[Statement, Server, Class::Word, Number]),
        ("point S1 #1 leads", &[Statement, Server, Comment]),
        ("drop all #2 is late", &[Statement, Class::Word, Comment]),
        ("hint Drop #2", &[Statement, Text]),
        ("guide crash S1: Crash #1.", &[Statement, Statement, Server, Sign, Text]),
    ] {
        assert_eq!(tokens(line).iter().map(|token| token.class).collect::<Vec<_>>(), classes, "{line}");
    }
}
