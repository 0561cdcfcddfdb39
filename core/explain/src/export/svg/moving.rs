//! The animated ring: every message is a moving dot, the texts of the scenario stand below, and the animation repeats.
//! For readers who prefer reduced motion it shows only its end.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_engine::world::event_log::What;
use raft_sim_engine::world::network::Place;

use super::super::Excerpt;
use super::canvas::{self, CANDIDATE, Canvas, DOWN, INK, LEADER, SOFT};
use super::ring::{HEIGHT, WIDTH, place};
use crate::intervals::State;

/// The maximum number of moving messages.
const DOTS: usize = 400;

/// The width of a line of text, in narrow letters, and the maximum number of lines.
const LETTERS: usize = 60;
const LINES: usize = 2;

/// Returns the animation of a part, slowed down by a factor.
pub fn moving(excerpt: &Excerpt, slower: u64) -> String {
    let span = excerpt.to.since(excerpt.from).0.max(1);
    let lasts = (span.saturating_mul(slower) / 1_000).max(100);
    let texts: Vec<(Time, &str)> = texts(excerpt).collect();
    let height = if texts.is_empty() { HEIGHT } else { HEIGHT - 12 + 24 * LINES as i64 };
    let mut canvas = Canvas::new(WIDTH, height, "animation of the cluster", excerpt);
    let mut style =
        format!("@media (prefers-reduced-motion: no-preference) {{ .m {{ animation: {lasts}ms linear infinite }} ");
    canvas.bold((16, 24), excerpt.title());
    for server in excerpt.world().servers() {
        let (x, y) = place(excerpt, Place::Server(server.id));
        canvas.put(format_args!(
            "<circle cx=\"{x}\" cy=\"{y}\" r=\"34\" fill=\"#fff\" stroke=\"{SOFT}\" stroke-width=\"2\"/>\n"
        ));
        canvas.text(
            (x, y + 5),
            INK,
            " text-anchor=\"middle\" font-weight=\"bold\" font-size=\"17\"",
            &format!("{}", server.id),
        );
    }
    for client in excerpt.world().clients() {
        let (x, y) = place(excerpt, Place::Client(client.id));
        canvas.text((x, y + 5), INK, " text-anchor=\"middle\"", &format!("{}", client.id));
    }
    let share = |at: Time| at.max(excerpt.from).min(excerpt.to).since(excerpt.from).0 * 10_000 / span;
    let mut count = 0;
    for stretch in &excerpt.lanes.states {
        let (id, state) = stretch.what;
        let (from, to) = (share(stretch.from), stretch.to.map_or(10_000, share));
        if from >= to {
            continue;
        }
        let (word, colour, dashes) = match state {
            State::Leads => ("leader", LEADER, ""),
            State::Stands => ("candidate", CANDIDATE, " stroke-dasharray=\"9 6\""),
            State::Down => ("down", DOWN, " stroke-dasharray=\"4 4\""),
            State::Paused => ("paused", DOWN, " stroke-dasharray=\"4 4\""),
        };
        let (x, y) = place(excerpt, Place::Server(id));
        // Without motion, the picture shows the end.
        let still = if stretch.to.is_none_or(|to| to >= excerpt.to) { "1" } else { "0" };
        canvas.put(format_args!(
            "<g class=\"m\" style=\"animation-name:s{count}\" opacity=\"{still}\"><circle cx=\"{x}\" cy=\"{y}\" r=\"39\" \
             fill=\"none\" stroke=\"{colour}\" stroke-width=\"4\"{dashes}/>\n"
        ));
        canvas.text((x, y + 20), colour, " text-anchor=\"middle\" font-size=\"12\"", word);
        canvas.put(format_args!("</g>\n"));
        style.push_str(&format!("@keyframes s{count} {{ {} }} ", shown(from, to, "", "")));
        count += 1;
    }
    for (n, (at, text)) in texts.iter().enumerate() {
        let (from, to) = (share(*at), texts.get(n + 1).map_or(10_000, |(next, _)| share(*next)));
        if from >= to {
            continue;
        }
        let still = if n + 1 == texts.len() { "1" } else { "0" };
        canvas.put(format_args!("<g class=\"m\" style=\"animation-name:t{n}\" opacity=\"{still}\">\n"));
        for (line, row) in lines(text).iter().zip(0..) {
            canvas.text((16, HEIGHT - 2 + 24 * row), INK, " font-size=\"19\"", line);
        }
        canvas.put(format_args!("</g>\n"));
        style.push_str(&format!("@keyframes t{n} {{ {} }} ", shown(from, to, "", "")));
    }
    let (messages, left_out) = canvas::messages(excerpt, DOTS);
    if left_out > 0 {
        let words = format!("{left_out} of {} messages are not drawn", left_out + messages.len());
        canvas.text((16, 44), SOFT, "", &words);
    }
    for (dots, (trip, at, lost)) in messages.into_iter().enumerate() {
        let (from, to) = (share(trip.sent), share(at));
        if from >= to {
            continue;
        }
        let ((x1, y1), (x2, y2)) = (place(excerpt, trip.from), place(excerpt, trip.to));
        let part = if lost { 6 } else { 10 };
        let (dx, dy) = ((x2 - x1) * part / 10, (y2 - y1) * part / 10);
        let colour = canvas::colour(trip.kind);
        let fill = if canvas::is_answer(trip.kind) { "#fff" } else { colour };
        canvas.put(format_args!(
            "<circle class=\"m\" style=\"animation-name:m{dots}\" cx=\"{x1}\" cy=\"{y1}\" r=\"6\" fill=\"{fill}\" \
             stroke=\"{colour}\" stroke-width=\"2\" opacity=\"0\"/>\n"
        ));
        let (start, end) = ("; transform: translate(0,0)", format!("; transform: translate({dx}px,{dy}px)"));
        style.push_str(&format!("@keyframes m{dots} {{ {} }} ", shown(from, to, start, &end)));
    }
    canvas.put(format_args!("<style>{style}}}</style>\n"));
    canvas.done()
}

/// Returns the texts that the scenario shows, with their times.
fn texts(excerpt: &Excerpt) -> impl Iterator<Item = (Time, &str)> {
    excerpt.records.iter().filter_map(|record| match &record.what {
        What::Says(text) | What::Stops(text) if !text.is_empty() => Some((record.at, text.as_str())),
        _ => None,
    })
}

/// Breaks a text into lines. A text that is too long ends with `…`.
fn lines(text: &str) -> Vec<String> {
    // Chinese letters are twice as wide.
    let width = |text: &str| text.chars().map(|c| if c < '\u{2E80}' { 1 } else { 2 }).sum::<usize>();
    let mut lines: Vec<String> = Vec::new();
    for piece in text.split_inclusive([' ', '，', '。', '；', '：']) {
        let full = lines.len() == LINES;
        match lines.last_mut() {
            Some(line) if width(line) + width(piece.trim_end()) <= LETTERS => line.push_str(piece),
            Some(line) if full => {
                line.push('…');
                break;
            }
            _ => lines.push(piece.into()),
        }
    }
    lines
}

/// Returns keyframes for an element that is visible between two times, in units of 1/10,000.
fn shown(from: u64, to: u64, start: &str, end: &str) -> String {
    let percent = |part: u64| format!("{}.{:02}%", part / 100, part % 100);
    let mut out = String::new();
    if from > 0 {
        out.push_str(&format!("0%, {} {{ opacity: 0{start} }} ", percent(from - 1)));
    }
    out.push_str(&format!("{} {{ opacity: 1{start} }} {} {{ opacity: 1{end} }}", percent(from), percent(to)));
    if to < 10_000 {
        out.push_str(&format!(" {}, 100% {{ opacity: 0{end} }}", percent(to + 1)));
    }
    out
}
