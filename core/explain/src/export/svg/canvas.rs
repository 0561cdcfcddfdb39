//! The canvas of all pictures: adds elements in order and escapes their text.

use alloc::format;
use alloc::string::String;
use core::fmt::Write;

use raft_core::{Term, Time};
use raft_sim_picture::marks::{Colour, hue};
use raft_sim_picture::svg::{escaped, light};
use raft_sim_scenario::characters::in_direction_of;
use raft_sim_scenario::text::Text;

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

/// The colours of the lines and texts of a picture. Each other colour is close to a mix of these with white.
pub const COLOURS: [&str; 11] = [
    INK,
    SOFT,
    EDGE,
    FAULT,
    term_colour(1),
    term_colour(2),
    term_colour(3),
    term_colour(4),
    term_colour(5),
    term_colour(6),
    CARD,
];

const fn term_colour(hue: u8) -> &'static str {
    light(Colour::Term(hue))
}

// Attributes of a text.
pub(super) const RIGHT_ALIGNED: &str = " text-anchor=\"end\"";
pub(super) const CENTRED: &str = " text-anchor=\"middle\"";

/// The left edge of a diagram's heading, row names and footnote.
pub(super) const TEXT_LEFT: i64 = 12;
pub(super) const HEADING_Y: i64 = 22;

/// The maximum number of story lines in a description.
const MAX_DESCRIPTION_LINES: usize = 40;

/// A picture that is being drawn.
pub(super) struct Canvas(String);

impl Canvas {
    /// Creates an empty picture of an excerpt. `subject`, such as "logs", follows the scenario's name in its title.
    pub(super) fn new(width: i64, height: i64, subject: Text, excerpt: &Excerpt) -> Canvas {
        Canvas::with_background(CARD, width, height, subject, excerpt)
    }

    pub(super) fn with_background(fill: &str, width: i64, height: i64, subject: Text, excerpt: &Excerpt) -> Canvas {
        let title = format!("{}: {}", excerpt.shown_title(), excerpt.say(subject));

        let mut out = Canvas(String::new());
        out.put(format_args!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" width=\"{width}\" \
             height=\"{height}\" role=\"img\" aria-label=\"{}\" font-family=\"system-ui, sans-serif\" font-size=\"13\">\n",
            escaped(&title)
        ));
        out.put(format_args!("<title>{}</title>\n<desc>{}</desc>\n", escaped(&title), escaped(&description(excerpt))));
        out.put(format_args!("<rect width=\"{width}\" height=\"{height}\" fill=\"{fill}\"/>\n"));
        out
    }

    /// Adds markup without escaping it.
    pub(super) fn put(&mut self, text: core::fmt::Arguments<'_>) {
        self.0.write_fmt(text).expect("a string takes all");
    }

    /// Adds a line. `style` has further attributes, each with a space before it.
    pub(super) fn line(&mut self, (x1, y1): (i64, i64), (x2, y2): (i64, i64), colour: &str, style: &str) {
        self.put(format_args!("<line x1=\"{x1}\" y1=\"{y1}\" x2=\"{x2}\" y2=\"{y2}\" stroke=\"{colour}\"{style}/>\n"));
    }

    /// Adds a text, with a `style` like that of a line.
    pub(super) fn text(&mut self, (x, y): (i64, i64), colour: &str, style: &str, text: &str) {
        let text = in_direction_of(text, &escaped(text));
        self.put(format_args!("<text x=\"{x}\" y=\"{y}\" fill=\"{colour}\"{style}>{text}</text>\n"));
    }

    /// Adds a heading or a name.
    pub(super) fn bold(&mut self, at: (i64, i64), text: &str) {
        self.text(at, INK, " font-weight=\"bold\"", text);
    }

    pub(super) fn heading(&mut self, excerpt: &Excerpt, subject: Text) {
        let title = excerpt.shown_title();
        self.bold((TEXT_LEFT, HEADING_Y), &format!("{}: {}", in_direction_of(&title, &title), excerpt.say(subject)));
    }

    pub(super) fn footnote(&mut self, picture_height: i64, text: &str) {
        self.text((TEXT_LEFT, picture_height - 12), SOFT, " font-size=\"11\"", text);
    }

    /// Adds a cross for a loss or a crash.
    pub(super) fn cross(&mut self, (x, y): (i64, i64), colour: &str) {
        self.put(format_args!(
            "<path d=\"M{} {}l8 8m0 -8l-8 8\" stroke=\"{colour}\" stroke-width=\"2\" fill=\"none\"/>\n",
            x - 4,
            y - 4
        ));
    }

    pub(super) fn finish(mut self) -> String {
        self.0.push_str("</svg>\n");
        self.0
    }
}

/// Returns the story of a part, for readers who cannot see the picture.
fn description(excerpt: &Excerpt) -> String {
    let records = &excerpt.records;
    let lines = (0..records.len()).filter_map(|index| Some((records[index].at, line_at(records, index)?)));
    let mut story = lines.filter(|(_, line)| line.weight == Weight::Story);

    let mut out = excerpt.say(text!(
        "From {from} to {to}.",
        from = Text::verbatim(excerpt.from),
        to = Text::verbatim(excerpt.to)
    ));
    for (at, line) in story.by_ref().take(MAX_DESCRIPTION_LINES) {
        out.push_str(&format!(" {at}: {}", excerpt.say(line.text)));
    }
    if story.next().is_some() {
        out.push_str(" …");
    }
    out
}

/// Returns the colour of a term.
pub(super) fn colour(term: Term) -> &'static str {
    term_colour(hue(term))
}

/// Formats a time with at most one decimal: `1250.5 ms`.
pub(in crate::export) fn clock(at: Time) -> Text {
    let millis = at.0 / 1_000;
    let tenths = at.0 % 1_000 / 100;
    Text::verbatim(if tenths == 0 { format!("{millis} ms") } else { format!("{millis}.{tenths} ms") })
}
