//! The canvas of all pictures: adds elements in order and escapes their text.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt::Write;

use raft_core::{Term, Time};
use raft_sim_engine::world::event_log::{Record, Trip};
use raft_sim_picture::marks::{Colour, hue_of_eight};
use raft_sim_picture::svg::{escaped, light};
use raft_sim_scenario::MessageKind;
use raft_sim_scenario::characters::in_direction_of;

use super::super::Excerpt;
use crate::narration::{Weight, line_at};

pub(super) const INK: &str = light(Colour::Ink);
pub(super) const SOFT: &str = light(Colour::Soft);
pub(super) const EDGE: &str = light(Colour::Edge);
pub(super) const LINE: &str = light(Colour::Line);
pub(super) const FAINT: &str = light(Colour::Faint);
pub(super) const CARD: &str = light(Colour::Card);
pub(super) const FAULT: &str = light(Colour::Fault);
pub(super) const FAULT_TINT: &str = light(Colour::FaultTint);

/// The colours of the lines and texts of a picture. Each other colour is near one between these and white.
pub const COLOURS: [&str; 11] = [INK, SOFT, EDGE, FAULT, nth(1), nth(2), nth(3), nth(4), nth(5), nth(6), CARD];

const fn nth(hue: u8) -> &'static str {
    light(Colour::Term(hue))
}

/// The maximum number of story lines in a description.
const TOLD: usize = 40;

/// A picture that is being drawn.
pub(super) struct Canvas(String);

impl Canvas {
    /// Creates an empty picture with a size and a title for a part of a run.
    pub(super) fn new(width: i64, height: i64, what: &str, excerpt: &Excerpt) -> Canvas {
        Canvas::on(CARD, width, height, what, excerpt)
    }

    /// Creates such a picture on a ground of another colour.
    pub(super) fn on(ground: &str, width: i64, height: i64, what: &str, excerpt: &Excerpt) -> Canvas {
        let mut out = Canvas(String::new());
        let head = format!("{}: {what}", excerpt.title());
        out.put(format_args!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" width=\"{width}\" \
             height=\"{height}\" role=\"img\" aria-label=\"{}\" font-family=\"system-ui, sans-serif\" font-size=\"13\">\n",
            escaped(&head)
        ));
        out.put(format_args!("<title>{}</title>\n<desc>{}</desc>\n", escaped(&head), escaped(&story(excerpt))));
        out.put(format_args!("<rect width=\"{width}\" height=\"{height}\" fill=\"{ground}\"/>\n"));
        out
    }

    pub(super) fn put(&mut self, text: core::fmt::Arguments<'_>) {
        self.0.write_fmt(text).expect("a string takes all");
    }

    /// Adds a line; `more` has further attributes.
    pub(super) fn line(&mut self, from: (i64, i64), to: (i64, i64), colour: &str, more: &str) {
        let ((x1, y1), (x2, y2)) = (from, to);
        self.put(format_args!("<line x1=\"{x1}\" y1=\"{y1}\" x2=\"{x2}\" y2=\"{y2}\" stroke=\"{colour}\"{more}/>\n"));
    }

    /// Adds a text; `more` has further attributes.
    pub(super) fn text(&mut self, (x, y): (i64, i64), colour: &str, more: &str, text: &str) {
        let text = in_direction_of(text, &escaped(text));
        self.put(format_args!("<text x=\"{x}\" y=\"{y}\" fill=\"{colour}\"{more}>{text}</text>\n"));
    }

    /// Adds a heading or a name.
    pub(super) fn bold(&mut self, at: (i64, i64), text: &str) {
        self.text(at, INK, " font-weight=\"bold\"", text);
    }

    /// Adds a cross for a loss or a crash.
    pub(super) fn cross(&mut self, (x, y): (i64, i64), colour: &str) {
        self.put(format_args!(
            "<path d=\"M{} {}l8 8m0 -8l-8 8\" stroke=\"{colour}\" stroke-width=\"2\" fill=\"none\"/>\n",
            x - 4,
            y - 4
        ));
    }

    pub(super) fn done(mut self) -> String {
        self.0.push_str("</svg>\n");
        self.0
    }
}

/// Returns at most `most` messages of a part with the times of their ends, and the number of the others. The last value of
/// a message is true if it was lost. Heartbeats are left out first. What is left out is spread over the whole part, because
/// a cluster without messages looks dead.
pub(super) fn messages(excerpt: &Excerpt, most: usize) -> (Vec<(Trip, Time, bool)>, usize) {
    let ended = |record: &Record| record.what.ended_trip().map(|(trip, is_lost)| (*trip, record.at, is_lost));
    let all: Vec<(Trip, Time, bool)> = excerpt.records.iter().filter_map(ended).collect();
    let is_beat = |kind: MessageKind| matches!(kind, MessageKind::Heartbeat | MessageKind::HeartbeatReply);
    let beats = all.iter().filter(|(trip, ..)| is_beat(trip.kind)).count();
    let others = all.len() - beats;
    let mut seen = [0, 0];
    let drawn = all.iter().filter(|(trip, ..)| {
        let beat = is_beat(trip.kind);
        let (count, room) = if beat { (beats, most.saturating_sub(others)) } else { (others, most) };
        let nth = &mut seen[usize::from(beat)];
        *nth += 1;
        count <= room || *nth * room / count > (*nth - 1) * room / count
    });
    let drawn: Vec<(Trip, Time, bool)> = drawn.copied().collect();
    let left_out = all.len() - drawn.len();
    (drawn, left_out)
}

/// Returns the story of a part, for readers who cannot see the picture.
fn story(excerpt: &Excerpt) -> String {
    let mut out = format!("From {} to {}.", excerpt.from, excerpt.to);
    let records = &excerpt.records;
    let told = (0..records.len()).filter_map(|place| Some((records[place].at, line_at(records, place)?)));
    for (at, told) in told.filter(|(_, told)| told.weight == Weight::Story).take(TOLD) {
        out.push_str(&format!(" {at}: {}", excerpt.say(told.text)));
    }
    out
}

/// Returns the colour of a term.
pub(super) fn colour(term: Term) -> &'static str {
    nth(hue_of_eight(term))
}

/// `1250.5 ms`
pub(in crate::export) fn clock(at: Time) -> String {
    let (whole, part) = (at.0 / 1_000, at.0 % 1_000 / 100);
    if part == 0 { format!("{whole} ms") } else { format!("{whole}.{part} ms") }
}
