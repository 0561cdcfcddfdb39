//! Each caption of the library is whole, and visible for long enough, in the animated SVG and in the GIF.

use std::sync::Arc;

use raft_library::{scenarios, stories};
use raft_sim::explain::export::{self, Excerpt, FRAME, MOST_FRAMES, Reel, Until};
use raft_sim::explain::storyboard::stops_in;
use raft_sim::scenario::Scenario;
use raft_sim::scenario::document::Document;

use super::{Faults, between, texts};

/// The factor of the page.
const SLOWDOWN: u64 = 20;

/// The percentages of an animation at which a line appears or disappears.
type Changes = Vec<(f64, bool)>;

/// Returns the lines of the captions in a part of a picture as one text, without spaces.
fn caption_in(svg: &str) -> String {
    let lines =
        texts(svg).filter(|(attributes, _)| attributes.contains(" x=\"8\"") && attributes.contains("size=\"18"));
    lines.map(|(_, line)| line.replace(' ', "")).collect()
}

/// Returns the successive captions of an animated SVG, each with its milliseconds.
fn captions_of_svg(svg: &str) -> Vec<(String, f64)> {
    let length: f64 = between(svg, "animation:", "ms").unwrap().parse().unwrap();

    // Each line with its vertical position.
    let mut lines: Vec<(u32, String, Changes)> = Vec::new();
    let mut open_groups: Vec<Option<&str>> = Vec::new();
    for element in svg.lines() {
        if element == "</g>" {
            open_groups.pop();
        } else if element.starts_with("<g") && !element.ends_with("</g>") {
            open_groups.push(between(element, "animation-name:", "\""));
        } else if let line = caption_in(element)
            && !line.is_empty()
        {
            let name = open_groups.iter().flatten().next();
            let changes = name.map_or(vec![(0.0, true)], |name| changes_of(svg, name));
            lines.push((between(element, " y=\"", "\"").unwrap().parse::<f64>().unwrap() as u32, line, changes));
        }
    }
    lines.sort_by_key(|(y, ..)| *y);

    let mut moments: Vec<f64> = lines.iter().flat_map(|(.., changes)| changes).map(|(at, _)| *at).collect();
    moments.push(100.0);
    moments.sort_by(f64::total_cmp);
    let caption_at = |now: f64| {
        let is_visible = |changes: &[(f64, bool)]| changes.iter().rfind(|(at, _)| *at <= now).is_some_and(|it| it.1);
        lines.iter().filter(|(.., changes)| is_visible(changes)).map(|(_, line, _)| line.as_str()).collect()
    };
    moments.windows(2).map(|pair| (caption_at(pair[0]), (pair[1] - pair[0]) * length / 100.0)).collect()
}

/// Reads keyframes such as `0%{opacity:0}12.5%{opacity:1}`.
fn changes_of(svg: &str, name: &str) -> Changes {
    let keyframes = between(svg, &format!("@keyframes {name}{{"), "}}").unwrap().split('}');
    keyframes.map(|keyframe| (keyframe.split('%').next().unwrap().parse().unwrap(), keyframe.ends_with('1'))).collect()
}

/// Returns the caption of each frame, with its milliseconds.
fn captions_of_reel(mut reel: Reel) -> Vec<(String, f64)> {
    let delays: Vec<_> = reel.delays().collect();
    assert!(delays.len() as u64 <= MOST_FRAMES);
    delays.iter().map(|delay| (caption_in(&reel.next_frame().unwrap()), delay.0 as f64 / 1_000.0)).collect()
}

/// Returns the texts of a story that an animation does not show whole for a second.
fn unreadable(story: &Arc<Scenario>, shown: &[(String, f64)]) -> Vec<String> {
    let stops = stops_in(story).into_iter();
    let written = stops.flat_map(|stop| stop.texts.into_iter().chain(stop.question.map(|quiz| quiz.question)));
    let is_readable = |text: &String| {
        let has_text = |(caption, _): &(String, f64)| caption.contains(&text.replace(' ', ""));
        let stretches = shown.split(|part| !has_text(part));
        stretches.map(|stretch| stretch.iter().map(|(_, millis)| millis).sum::<f64>()).any(|millis| millis >= 1_000.0)
    };
    written.filter(|text| !is_readable(text)).collect()
}

fn read(text: &str) -> (Arc<Scenario>, Excerpt) {
    let story = Arc::new(Document::parse(text).unwrap().first_run().scenario.clone());
    let excerpt = Excerpt::of_story(&story, None, Until::End, 1_000_000).unwrap();
    (story, excerpt)
}

#[test]
fn each_caption_of_the_library_is_whole_and_visible_for_a_second() {
    let mut faults = Faults::default();
    let count = stories::all().count();
    for listed in stories::all().step_by(count.div_ceil(effort::runs(count as u64) as usize)) {
        let (story, excerpt) = read(scenarios::find(listed.name).unwrap().text);
        let svg = captions_of_svg(&export::moving(&excerpt, SLOWDOWN));
        let gif = captions_of_reel(Reel::with_delays(&excerpt, SLOWDOWN));

        for (format, shown) in [("SVG", svg), ("GIF", gif)] {
            for text in unreadable(&story, &shown) {
                faults.add(format, format!("{}: {text}", listed.name));
            }
        }
    }
    faults.assert_none();
}

#[test]
fn frames_give_each_stop_a_second_where_they_suffice_and_report_shorter_rests() {
    // The number of stops, and the frames of a rest if they are fewer than the reading time needs.
    for (stops, limit) in [(2, None), (5, Some(40)), (22, Some(13)), (30, Some(9))] {
        let sentence = "takes about four seconds to read";
        let steps: String = (1..=stops).map(|n| format!("after 50ms note Stop {n} {sentence}.\n")).collect();
        let (story, excerpt) = read(&format!("raft 1\nservers 1\n{steps}after 500ms\n"));

        let reel = Reel::of(&excerpt, SLOWDOWN);
        assert_eq!(reel.rest_limit().map(|time| time.0 / FRAME.0), limit, "{stops} stops");
        assert!(reel.delays().all(|delay| delay == FRAME));
        assert_eq!(unreadable(&story, &captions_of_reel(reel)).is_empty(), stops <= 22, "{stops} stops");

        let gif = Reel::with_delays(&excerpt, SLOWDOWN);
        assert_eq!(gif.delays().filter(|delay| *delay > FRAME).count(), stops);
    }
}
