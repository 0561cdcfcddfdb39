//! Tests of the exports against the formats of other tools.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;
use alloc::{format, vec};

use raft_core::Time;
use raft_sim_scenario::{Scenario, parse};

use super::*;

const STORY: &str = "raft 1\ntitle A <b>bold</b> \"title\"; with #5 & 100%\nservers 3\nset latency 10ms\n\
    at 0ms timeout S1\nat 100ms write x=1\nafter 5ms note a <script>alert(1)</script> & more; -- end\n\
    at 200ms isolate S1\nafter 100ms crash S1\nafter 300ms note over\n";

fn excerpt(text: &str) -> Excerpt {
    let scenario = parse(text).expect("a scenario").scenario;
    Excerpt::of(Arc::new(scenario), Time::ZERO, None, 1_000_000).expect("it ends")
}

#[test]
fn an_excerpt_has_its_events_and_its_final_world() {
    let scenario = Arc::new(parse(STORY).expect("a scenario").scenario);
    let part = Excerpt::of(scenario, Time::millis(50), Some(Time::millis(150)), 1_000_000).expect("it ends");
    assert!(part.records.iter().all(|record| (part.from..=part.to).contains(&record.at)));
    assert_eq!((part.to, part.world().now()), (Time::millis(150), Time::millis(150)));
    assert!(Excerpt::of(part.story().clone(), Time::ZERO, None, 3).is_none(), "too many events");
}

#[test]
fn mermaid_has_one_arrow_for_each_message_and_escaped_text() {
    let text = mermaid(&excerpt(STORY), false);
    assert!(text.starts_with("sequenceDiagram\n    title A #60;b#62;bold"), "{text}");
    assert!(text.contains("\n    participant S1\n") && text.contains("\n    actor C1\n"));
    assert!(text.contains("\n    S1->>S2: vote request, term 1\n"), "{text}");
    assert!(text.contains("\n    C1->>S1: x=1\n"), "{text}");
    assert!(text.contains("S3-xS1: "), "what is lost is crossed: {text}");
    assert!(text.contains("S2->>S1: vote reply: yes, term 1\n") && text.contains("Routine messages"), "{text}");
    let all = mermaid(&excerpt(STORY), true);
    assert!(all.matches(": heartbeat").count() > text.matches(": heartbeat").count() && !all.contains("Routine"));
    for line in text.lines().skip(1).filter(|line| !line.contains("%%{init")) {
        let plain = line.replace("#60;", "").replace("#62;", "").replace("#34;", "").replace("#38;", "");
        let plain = plain.replace("#59;", "").replace("#35;", "").replace("#37;", "");
        assert!(!plain.contains(['#', ';', '<', '>', '"']) || plain.contains("->>"), "{line}");
    }
}

#[test]
fn a_sequence_diagram_tells_a_duplicate_from_a_retry() {
    for (steps, arrow, duplicates) in [
        ("at 100ms write x=1\nduplicate C1->S1", "C1->>S1: x=1", 1),
        ("at 100ms write x=1\nat 200ms retry C1", "C1->>S1: x=1", 0),
        ("at 100ms set duplicate 100%\ntimeout S2", "S2->>S3: vote request, term 2", 1),
    ] {
        let text =
            mermaid(&excerpt(&format!("raft 1\nservers 3\nat 0ms timeout S1\n{steps}\nat 300ms mark end")), false);
        assert_eq!(text.matches(arrow).count(), 2, "{text}");
        assert_eq!(text.matches(&format!("{arrow} (duplicate)")).count(), duplicates, "{text}");
    }
}

#[test]
fn plantuml_begins_and_ends_and_has_no_markup_of_its_own() {
    let text = plantuml(&excerpt(STORY), false);
    assert!(text.starts_with("@startuml\ntitle A <U+003C>b<U+003E>bold") && text.ends_with("@enduml\n"), "{text}");
    assert!(text.contains("\nS1 -> S2 : vote request, term 1\n") && text.contains("S3 ->x S1 : "), "{text}");
    let starts = [
        "@startuml",
        "@enduml",
        "title ",
        "skinparam ",
        "scale max ",
        "participant S",
        "actor C",
        "note over S",
        "note over C",
        "S",
        "C",
    ];
    assert!(text.lines().all(|line| starts.iter().any(|start| line.starts_with(start))), "{text}");
    assert!(!text.contains("<script") && !text.contains("--"), "{text}");
}

/// Reads the server, the clock and the event of each entry, as [`clocks::PATTERN`] does.
fn read(text: &str) -> Vec<(&str, BTreeMap<&str, u64>, &str)> {
    let lines: Vec<&str> = text.lines().collect();
    lines
        .chunks(2)
        .map(|pair| {
            let (host, clock) = pair[0].split_once(' ').expect("a host and a clock");
            let clock = clock.strip_prefix('{').and_then(|rest| rest.strip_suffix('}')).expect("a clock");
            let parts = clock.split(", ").map(|part| part.split_once(':').expect("a name and a number"));
            let clock = parts.map(|(of, n)| (of.trim_matches('"'), n.parse().expect("a number"))).collect();
            (host, clock, pair[1])
        })
        .collect()
}

#[test]
fn every_clock_counts_its_own_events_and_knows_nothing_of_the_future() {
    for text in
        [STORY, "raft 1\nset latency 0ms\nset duplicate 50%\nat 0ms timeout S1\nat 1s write x=1\nat 2s note over\n"]
    {
        let log = shiviz(&excerpt(text));
        let (mut own, mut merged) = (BTreeMap::new(), 0);
        for (host, clock, event) in read(&log) {
            let count = own.entry(host).or_insert(0_u64);
            *count += 1;
            assert_eq!(clock[host], *count, "{host}: {event}");
            for (other, known) in clock.iter().filter(|(other, _)| **other != host) {
                merged += 1;
                assert!(own.get(other).is_some_and(|until| known <= until), "{host} knows {other}:{known} at {event}");
            }
        }
        assert!(merged > 10, "messages carry clocks");
    }
}

#[test]
fn a_sent_message_is_known_to_its_receiver() {
    let log = shiviz(&excerpt("raft 1\nservers 2\nset latency 10ms\nat 0ms timeout S1\nat 11ms note over\n"));
    let events = read(&log);
    let sent = events.iter().find(|(host, _, event)| *host == "S1" && event.starts_with("sends vote")).expect("sent");
    let arrived = events.iter().find(|(host, _, event)| *host == "S2" && event.ends_with("arrives.")).expect("arrived");
    assert_eq!(arrived.1["S1"], sent.1["S1"]);
}

/// Checks that every element is closed in the correct order.
#[track_caller]
fn check_well_formed(text: &str) {
    let mut open = vec![];
    for piece in text.split('<').skip(1) {
        let (tag, rest) = piece.split_once('>').expect("a tag ends");
        assert!(!rest.contains('>'), "{piece}");
        match tag.strip_prefix('/') {
            Some(name) => assert_eq!(open.pop(), Some(name), "{piece}"),
            None if tag.ends_with('/') => {}
            None => open.push(tag.split(' ').next().expect("a name")),
        }
        assert_eq!(tag.matches('"').count() % 2, 0, "{tag}");
    }
    assert!(open.is_empty(), "{open:?}");
}

#[test]
fn pictures_are_well_formed_and_hold_no_script_and_no_address() {
    let excerpt = excerpt(STORY);
    let stills = [space_time, log, ring, rows, history, metrics].map(|draw| draw(&excerpt));
    for picture in stills.into_iter().chain([moving, moving_rows].map(|draw| draw(&excerpt, 20))) {
        check_well_formed(&picture);
        assert!(picture.starts_with("<svg xmlns=") && picture.contains("<title>A &lt;b&gt;bold&lt;/b&gt; &quot;title"));
        assert!(!picture.contains("<script") && !picture.contains("href") && !picture.contains("url("), "{picture}");
        assert_eq!(picture.matches("http").count(), 1, "the name of the format only");
    }
}

/// Returns the texts of a picture in the order of the alphabet. Of an animation, these are the visible ones at a
/// percentage of its time, or without motion.
fn texts(picture: &str, percent: Option<u64>) -> Vec<&str> {
    let is_visible = |tag: &str| {
        let steps = tag.split_once("class=\"s").and_then(|(_, rest)| between(rest, "animation-name:", "\""));
        let Some((percent, name)) = percent.zip(steps) else {
            return !tag.contains(" opacity=\"0\"");
        };
        let mut keyframes = between(picture, &format!("@keyframes {name}{{"), "}}").expect("its keyframes").split('}');
        let has_passed = |keyframe: &&str| {
            let time = keyframe.split('%').next().expect("a time");
            let whole: u64 = time.split('.').next().and_then(|whole| whole.parse().ok()).expect("a number");
            whole + u64::from(time.contains('.')) <= percent
        };
        keyframes.rfind(has_passed).expect("one at the start").ends_with('1')
    };
    let (mut around, mut texts) = (vec![], vec![]);
    for (tag, text) in picture.split('<').filter_map(|piece| piece.split_once('>')) {
        match tag.split(' ').next() {
            Some("g") => around.push(is_visible(tag)),
            Some("/g") => _ = around.pop(),
            Some("text") if !around.is_empty() && !around.contains(&false) => texts.push(text),
            _ => {}
        }
    }
    texts.sort_unstable();
    texts
}

/// Returns the texts but those about heartbeats: an animation always has them in its key, and a still in its heading.
fn lasting_texts(picture: &str, percent: Option<u64>) -> Vec<&str> {
    let is_about_heartbeats =
        |text: &str| ["heartbeat", "repl", "from S", "lost"].iter().any(|it| text.starts_with(it));
    texts(picture, percent).into_iter().filter(|text| !is_about_heartbeats(text)).collect()
}

fn between<'t>(text: &'t str, start: &str, end: &str) -> Option<&'t str> {
    Some(text.split_once(start)?.1.split_once(end)?.0)
}

fn until(text: &str, from: u64, to: u64) -> Excerpt {
    let scenario = Arc::new(parse(text).expect("a scenario").scenario);
    Excerpt::of(scenario, Time::millis(from), Some(Time::millis(to)), 1_000_000).expect("it ends")
}

const FAULTS: &str = "raft 1\nservers 3\nset latency 10ms\nat 0ms timeout S1\nat 100ms write x=1\n\
    at 200ms isolate S1\nat 210ms write x=2 to S1\nat 700ms heal\nat 900ms crash S1\n";

#[test]
fn each_picture_of_the_cluster_has_its_parts() {
    let part = until(FAULTS, 0, 115);
    // A missing value, the name of a message, a client, and an entry.
    let parts = ["no x", "AppendEntries", "waiting", "no-op"];
    for (picture, expected) in [
        (ring(&part), [true, true, true, false]),
        (log(&part), [false, false, false, true]),
        (rows(&part), [false, true, true, true]),
    ] {
        assert_eq!(parts.map(|part| texts(&picture, None).contains(&part)), expected, "{picture}");
    }
}

#[test]
fn a_picture_of_logs_grows_with_them() {
    let writes: String = (1..40).map(|n| format!("after 100ms write x={n}\n")).collect();
    let picture = log(&excerpt(&format!("raft 1\nservers 3\nat 1s\n{writes}after 1s\n")));
    assert!((1..40).all(|n| picture.matches(&format!(">x={n}</text>")).count() >= 3), "{picture}");
}

#[test]
fn an_animation_has_the_texts_of_the_picture_at_each_moment() {
    let picture = moving(&until(FAULTS, 0, 1_000), 20);
    let mut compared = 0;
    for percent in 0..100 {
        let part = until(FAULTS, 0, 10 * percent);
        // A message keeps one shape for its whole flight, and a change can be 2 ms late.
        let is_calm = part.records.last().is_some_and(|last| last.at + Time::millis(2) < part.to);
        if is_calm && part.end.moment().messages.iter().all(|message| message.is_routine) {
            assert_eq!(lasting_texts(&picture, Some(percent)), lasting_texts(&ring(&part), None), "at {}", part.to);
            compared += 1;
        }
    }
    assert!(compared > 30, "{compared}");
    let election = texts(&picture, Some(1));
    assert!(election.contains(&"vote") && election.contains(&"RequestVote"), "{election:?}");
}

#[test]
fn an_animation_stops_with_reduced_motion() {
    let part = until(FAULTS, 0, 1_000);
    let picture = moving(&part, 20);
    let (before, style) = picture.split_once("<style>").expect("a style");
    assert!(style.starts_with("@media (prefers-reduced-motion: no-preference)"));
    assert_eq!(lasting_texts(&picture, None), lasting_texts(&ring(&part), None));
    assert!(texts(&picture, None).contains(&"crashed"));
    let names = before.split("animation-name:").skip(1).filter_map(|rest| rest.split('"').next());
    let names: BTreeSet<&str> = names.collect();
    assert_eq!(names, style.split("@keyframes ").skip(1).filter_map(|rest| rest.split('{').next()).collect());
}

#[test]
fn animations_in_one_web_page_share_no_name_of_a_rule() {
    let (short, long) = (until(FAULTS, 0, 500), until(FAULTS, 0, 1_000));
    let pictures = [moving(&short, 20), moving(&long, 20), moving(&long, 10), moving_rows(&long, 20)];

    let is_rule = |line: &&str| line.starts_with("@keyframes ") || line.starts_with('.');
    let rules = pictures.iter().flat_map(|picture| picture.lines().filter(is_rule));
    let names: Vec<&str> = rules.filter_map(|rule| rule.split('{').next()).collect();
    assert!(names.len() > 3 * pictures.len());
    assert_eq!(BTreeSet::from_iter(&names).len(), names.len());
}

#[test]
fn an_animation_shows_the_texts_of_the_scenario_one_after_another() {
    let long = "word ".repeat(60);
    let text = format!(
        "raft 1\nat 0ms timeout S1\nat 20ms note S1 asks for votes.\nat 40ms note {long}\nat 50ms note The end.\n"
    );
    let picture = moving(&excerpt(&text), 20);
    check_well_formed(&picture);
    // The run takes 1 s, and the rests 2.8 s, 20 s and 2.1 s. The first one lasts from 1.5 % to 12.2 %.
    let has_first = |percent| texts(&picture, Some(percent)).contains(&"S1 asks for votes.");
    assert_eq!([1, 2, 12, 14].map(has_first), [false, true, true, false]);
    assert_eq!(texts(&picture, Some(50)).concat().matches("word").count(), 60);
    assert!(texts(&picture, None).contains(&"The end."));
}

#[test]
fn an_animation_of_a_busy_run_stays_small() {
    let busy = excerpt("raft 1\nservers 9\nset load 200/s\nat 5s note over\n");
    for picture in [moving(&busy, 20), moving_rows(&busy, 20)] {
        assert!(picture.len() < 600_000, "{} bytes", picture.len());
    }
}

#[test]
fn huge_runs_give_bounded_texts() {
    let busy = "raft 1\nset heartbeat 1ms\nset latency 1ms\nat 0ms timeout S1\nat 2s note over\n";
    let excerpt = excerpt(busy);
    assert!(mermaid(&excerpt, true).len() < 50_000);
    assert!(mermaid(&excerpt, true).trim_end().ends_with(" more"));
    assert!(plantuml(&excerpt, true).len() < 1_100_000);
    assert!(space_time(&excerpt).len() < 2_000_000);
}

fn reel_of(scenario: &Arc<Scenario>, from: u64, to: u64, slower: u64) -> Reel {
    let part = Excerpt::of(scenario.clone(), Time::millis(from), Some(Time::millis(to)), 1_000_000);
    Reel::of(&part.expect("it ends"), slower)
}

#[test]
fn an_animation_shows_the_ring_at_each_of_its_moments() {
    // A caption would add the pictures of a rest.
    let without_captions: String = STORY.split_inclusive('\n').filter(|line| !line.contains(" note ")).collect();
    let scenario = Arc::new(parse(&without_captions).expect("a scenario").scenario);
    let at = |ms| Excerpt::of(scenario.clone(), Time::millis(ms), Some(Time::millis(ms)), 1_000_000).expect("it ends");
    // 100 ms at an eighth of the speed take 800 ms: ten pictures of 80 ms, and the last one.
    let mut reel = reel_of(&scenario, 100, 200, 8);
    assert_eq!(reel.frames, 11);
    let pictures: Vec<String> = core::iter::from_fn(|| reel.next_frame()).collect();
    assert_eq!(pictures.len(), 11);
    // The messages move in an animation, and rest in a still. A server has its words in a group of its own.
    let drawn = |text: &str| {
        let groups = text.split("<g ").filter(|group| group.contains(">S") && group.contains("class=\"face\""));
        let servers: Vec<_> = groups.filter_map(|group| Some(String::from(group.split_once("</g>")?.0))).collect();
        assert!(servers.len() >= 3, "{text}");
        servers
    };
    for (picture, ms) in [(&pictures[0], 100), (&pictures[5], 150), (&pictures[10], 200)] {
        assert_eq!(drawn(picture), drawn(&ring(&at(ms))), "at {ms} ms");
        let colours =
            picture.split("=\"#").skip(1).map(|rest| ["#", &rest[..rest.find('"').expect("an end")]].concat());
        let known = |colour: &String| raft_sim_picture::svg::all_light().any(|known| known == colour);
        assert!(colours.clone().all(|colour| known(&colour)), "{:?}", colours.collect::<Vec<_>>());
    }
}

#[test]
fn all_pictures_of_an_animation_have_one_size() {
    let apart: String = (1..=15).map(|n| format!("at 10ms isolate S{n}\n")).collect();
    let scenario = Arc::new(parse(&format!("raft 1\nservers 15\n{apart}")).expect("a scenario").scenario);
    let mut reel = reel_of(&scenario, 0, 20, 4);
    let pictures: Vec<String> = core::iter::from_fn(|| reel.next_frame()).collect();
    assert!(pictures.iter().all(|picture| picture.contains("viewBox=\"0 0 640 520\"")));
    assert_eq!(pictures.iter().map(|picture| picture.contains("scale(")).collect::<Vec<_>>(), [false, true]);
}

#[test]
fn an_animation_has_a_limited_number_of_pictures() {
    let scenario = Arc::new(parse(STORY).expect("a scenario").scenario);
    assert_eq!(reel_of(&scenario, 0, 5_000, 20).frames, MOST_FRAMES);
}

#[test]
fn a_report_has_the_pictures_of_each_mark_and_the_texts_between_them() {
    let observed = "raft 1\ntitle A <b>crash</b>\nauthor Ada\nservers 3\nat 0ms timeout S1\nafter 100ms mark elected\n\
        note S1 <i>leads</i>.\nafter 100ms crash S1\nmark no leader\nnote Nobody sends heartbeats.\nafter 1s\n";
    let report = |text: &str| {
        let scenario = parse(text).expect("a scenario").scenario;
        report(&Arc::new(scenario), Until::End, 1_000_000, "en", String::from)
    };
    let html = report(observed);
    let at = |part: &str| html.find(part).unwrap_or_else(|| panic!("{part} is missing"));
    let order =
        ["<h1>A &lt;b&gt;crash", "<p>Ada", "<h2>100 ms: elected", "<p>S1 &lt;i&gt;leads", "<h2>200 ms: no leader"];
    assert!(order.is_sorted_by_key(|part| at(part)), "{html}");
    let pictures: Vec<&str> = html.split("<svg xmlns").skip(1).collect();
    let shown = pictures.iter().map(|picture| (picture.contains(">leader<"), picture.contains(">crashed<")));
    assert_eq!(shown.collect::<Vec<_>>(), [(true, false), (false, true), (true, true)], "two marks and the end");
    assert!(!html.contains("<script") && !html.contains("<i>"));
    assert_eq!(
        report("raft 1\nat 0ms timeout S1\n").matches("<svg xmlns").count(),
        1,
        "the end of a run without marks"
    );
}

#[test]
fn a_picture_of_many_messages_covers_the_whole_run_and_says_what_is_left_out() {
    let text = "raft 1\nservers 5\nat 30s write x=1\nafter 30s\n";
    let part = excerpt(text);
    for (picture, ends) in [(space_time(&part), true), (moving(&part, 1), false)] {
        assert!(picture.contains(" messages are not drawn</text>"));
        let places = picture.split("<circle cx=\"").skip(1).filter_map(|rest| rest.split('"').next()?.parse().ok());
        assert!(!ends || places.max() > Some(1_100), "the last arrow");
    }
    assert!(!space_time(&excerpt(FAULTS)).contains("not drawn"));
    let writes: String = (0..150).map(|n| alloc::format!("after 50ms write x={n}\n")).collect();
    let picture = history(&excerpt(&alloc::format!("raft 1\nservers 3\nat 1s\n{writes}after 1s note over\n")));
    assert!(picture.contains(" earlier requests are not drawn."));
}

#[test]
fn the_diagram_of_a_story_has_no_routine_heartbeats_and_a_refusal_has_its_sign() {
    let text = "raft 1\nservers 3\nset latency 20ms\nset heartbeat 100ms\nstart S3 term 1 log 1\nstart S1 term 1\nstart S2 term 1\n\
        at 0ms timeout S1\nat 130ms write x=1 to S1\nat 380ms note Saved.\n";
    let picture = space_time(&excerpt(text));
    for words in [">✓<", ">✕ ", ">RequestVote", "routine heartbeats are not drawn"] {
        assert!(picture.contains(words), "{words}");
    }
}

#[test]
fn timers_and_messages_stand_still_while_an_animation_rests() {
    let story = "raft 1\nservers 3\nat 100ms note Nobody leads.\nat 140ms\n";
    let picture = moving(&excerpt(story), 20);

    // The rest lasts from 2 s to 4.41 s of 5.21 s, and ends with the dashes with which it begins.
    let timers: Vec<_> = picture.split("@keyframes ").filter(|rule| rule.contains("{stroke-dasharray")).collect();
    assert!(!timers.is_empty());
    for rule in timers {
        let dashes_at = |percent: &str| between(rule.rsplit_once(percent).expect("a keyframe").1, ":", "}");
        assert_eq!(dashes_at("}38.3"), dashes_at("}84.6"), "{rule}");
        assert_ne!(dashes_at("}84.6"), dashes_at("}100%"), "{rule}");
    }
}

#[test]
fn a_message_that_waits_at_a_paused_server_is_not_delivered_yet() {
    let story = "raft 1\nservers 3\nat 0ms pause S3\ntimeout S1\nat 25ms note S3 sleeps.\n";
    let waiting = "S1--)S3: vote request, term 1 (not delivered yet)";
    assert!(mermaid(&excerpt(story), false).contains(waiting));
    assert!(!mermaid(&excerpt(&format!("{story}resume S3\nat 30ms\n")), false).contains(waiting));
}

#[test]
fn a_report_has_the_choices_of_a_question_and_a_picture_for_each_pointer() {
    let story =
        "raft 1\ndrawn\nservers 3\nat 0ms stop One.\npoint S1\nat 0ms stop Two.\npoint S2\nask \"Who?\" S1 (S3)\n";
    let story =
        Arc::new(raft_sim_scenario::document::Document::parse(story).expect("a story").first_run().scenario.clone());
    let html = report(&story, Until::LastStep, 1_000, "en", String::from);
    assert_eq!(html.matches("<svg xmlns").count(), 2);
    assert!(html.contains("<li>S1</li>\n<li>S3</li>") && html.contains("</summary>\n<p>The answer is: S3.</p>"));
}

#[test]
fn the_key_of_a_ring_explains_its_values_and_its_votes() {
    let picture = ring(&excerpt("raft 1\nservers 3\nat 0ms timeout S1\nat 100ms write x=1\n"));
    assert!(picture.contains("circle: applied value") && picture.contains("dots: votes"), "{picture}");
}

#[test]
fn an_animation_and_a_figure_answer_a_question_after_they_ask_it() {
    let text = "raft 1\nservers 3\nat 0ms timeout S1\nask \"Will S2 win?\" = S2 is leader\nat 50ms stop S1 leads.\n";
    let answer = "The answer is: No.";

    let mut reel = Reel::with_delays(&excerpt(text), 1);
    let frames: Vec<String> = core::iter::from_fn(|| reel.next_frame()).collect();
    assert!(frames[0].contains(">Will S2 win?<") && frames[1].contains(&format!(">Will S2 win? {answer}<")));

    // A figure that ends with the question is an exercise.
    let board = crate::storyboard::Storyboard::of(excerpt(text).story());
    let has_answer =
        |stops| figure(&board, &Vec::from_iter(board.stops.iter().take(stops)), String::from).contains(answer);
    assert_eq!([1, 2].map(has_answer), [false, true]);
}

#[test]
fn each_export_for_readers_passes_its_texts_to_the_translation() {
    let excerpt = excerpt(STORY).translated(|text| format!("«{text}»"));
    let pictures = [space_time, history, metrics, ring, rows, log].map(|draw| draw(&excerpt));
    let texts = [mermaid, plantuml, transcript].map(|write| write(&excerpt, false));
    let mut reel = Reel::with_delays(&excerpt, 1);
    let animations = [moving(&excerpt, 20), core::iter::from_fn(|| reel.next_frame()).last().expect("a frame")];

    assert!(pictures.iter().all(|picture| picture.contains("<title>«A &lt;b")));
    assert!(texts.iter().chain(&animations).all(|export| export.contains("«over»")));
}

#[test]
fn a_message_for_a_paused_server_is_undelivered_only_until_a_crash() {
    let start = "raft 1\nservers 3\nset latency 10ms\nat 0ms pause S3\ntimeout S1\n";
    let undelivered = |steps: &str| {
        let scenario = Arc::new(parse(&[start, steps].concat()).expect("a scenario").scenario);
        let excerpt = Excerpt::of(scenario, Time::ZERO, Some(Time::millis(25)), 1_000).expect("it ends");
        mermaid(&excerpt, false).matches("S3: vote request, term 1 (not delivered yet)").count()
    };
    assert_eq!(["", "at 22ms crash S3\n"].map(undelivered), [1, 0]);
}
