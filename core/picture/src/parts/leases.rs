//! Leases and promises as bars on one time axis, under the servers.
//!
//! A *span* is the remaining time (`left`) of a leader's lease, or of a follower's promise to elect nobody else.
//! The *safe time* ends when a majority is free to vote. The part of a lease after it is hatched.
//!
//! ```text
//!                    | another server can win
//! lease    |█████████|/////
//! promise  |░░░░░░░░░|  reads can be stale
//!         now      80 ms
//! ```

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::Time;

use super::{Layer, Sheet};
use crate::geometry::{Point, Rect, draw as add_steps, path, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, Group, Label, Mark, Pen, Shape};
use crate::mechanisms::leases::{Leases, Span};
use crate::mechanisms::remark::duration;
use crate::seating::reserved::{LEASE_ROW, lease_height, lease_rows};

/// The width for the words left of the bars, in units of their size.
const WORDS: f64 = 9.5;

const MAX_AXIS_LENGTH: f64 = 520.0;

pub fn hatched(area: Rect) -> [Mark; 2] {
    let mut strokes = String::new();
    for n in 0..(area.width() / 6.0) as u16 {
        let x = area.left + f64::from(n) * 6.0;
        add_steps(&mut strokes, &[("M", x), (" ", area.bottom), ("l6 ", -area.height())], "");
    }

    let pen = Pen::new(Colour::Fault, 1.3);
    [
        Shape::plate(area, 2.0).named("unsafe-lease").filled(Colour::Card).lined(pen).into(),
        Shape::path(strokes).lined(pen).into(),
    ]
}

/// Returns all spans if each can have a row. Otherwise, it returns the lease and the promise that ends the safe time.
fn shown_spans(leases: &Leases, rows: usize) -> Vec<&Span> {
    let spans = || leases.spans.iter();
    match leases.safe {
        _ if leases.spans.len() <= rows => spans().collect(),
        Some((holder, safe)) => {
            let deciding = spans().find(|span| span.server != holder && span.left == safe);
            spans().filter(|span| span.server == holder).chain(deciding).collect()
        }
        None => Vec::new(),
    }
}

pub fn draw(sheet: &mut Sheet<'_>) {
    let Sheet { moment, view, seating, .. } = *sheet;
    let Some((leases, island)) = moment.mechanisms.leases.as_ref().zip(seating.islands.last()) else { return };
    let height = lease_height(moment, view);
    if height <= 0.0 {
        return;
    }
    let top = island.rows_bottom + island.foot;
    let area = Rect::new(seating.client_column() + 6.0, top, seating.width, top + height);

    let mut chart = Chart::new(sheet, leases, area);
    chart.add_axis(sheet);
    for (row, span) in shown_spans(leases, lease_rows(moment, view)).into_iter().enumerate() {
        chart.add_span(sheet, span, row);
    }
    chart.finish(sheet);
}

/// The chart in the making. Its labels take their room only after all bars have theirs.
struct Chart<'l> {
    leases: &'l Leases,
    area: Rect,
    font: Font,
    /// The left end of the time axis, which is now.
    origin: Point,
    axis_length: f64,
    /// False while a question is open, which the unsafe time would answer.
    shows_verdict: bool,
    marks: Vec<Mark>,
    /// The labels, the most important one first.
    labels: Vec<Label>,
    /// The warning of stale reads in each of its possible positions, the best one first.
    warnings: Vec<Label>,
}

impl<'l> Chart<'l> {
    /// Centres the axis and the words before it in an area.
    fn new(sheet: &Sheet<'_>, leases: &'l Leases, area: Rect) -> Chart<'l> {
        let font = Font::regular(sheet.view.smallest());
        let words_width = WORDS * font.size;
        let right_margin = 14.0;
        let axis_length = (area.right - right_margin - area.left - words_width).min(MAX_AXIS_LENGTH);
        let origin =
            point((area.left + words_width + area.right - right_margin - axis_length) / 2.0, area.bottom - 19.0);
        let shows_verdict = !sheet.moment.mechanisms.is_asked;
        Chart {
            leases,
            area,
            font,
            origin,
            axis_length,
            shows_verdict,
            marks: Vec::new(),
            labels: Vec::new(),
            warnings: Vec::new(),
        }
    }

    /// Adds the line above the chart, the line for now, and the labels for now and for the end of the safe time.
    fn add_axis(&mut self, sheet: &Sheet<'_>) {
        let Chart { area, origin, .. } = *self;
        self.add_line(&[("M", area.left + 6.0), (" ", area.top), ("H", area.right - 12.0)], Colour::Line, 1.0);
        self.add_line(&[("M", origin.x), (" ", area.top + 22.0), ("V", origin.y)], Colour::Edge, 1.0);
        let now = self.axis_label(origin.x + 4.0, sheet.view.say(text!("now")), Colour::Soft);
        self.labels.push(now.anchored(Anchor::End));

        let Some((_, safe_time)) = self.leases.safe else { return };
        let x = self.x(safe_time);
        if self.shows_verdict
            && let Some(words) = sheet.fitting_wording(&self.leases.limit(), self.font, area.right - 8.0 - x)
        {
            let limit = Label::new("", point(x + 5.0, area.top + 12.0), words, self.font, Colour::Ink);
            self.labels.push(limit.anchored(Anchor::Start));
        }
        self.labels.push(self.axis_label(x, sheet.view.say(duration(safe_time)), Colour::Soft));
    }

    fn add_span(&mut self, sheet: &mut Sheet<'_>, span: &Span, row: usize) {
        let Chart { area, origin, font, .. } = *self;
        let view = sheet.view;
        let y = area.top + 31.0 + row as f64 * LEASE_ROW;
        let ink = if span.left > Time::ZERO { Colour::Ink } else { Colour::Soft };
        let holder = Label::new("lease-holder", point(origin.x - 8.0, y), view.say(&span.words), font, ink);
        self.labels.push(holder.anchored(Anchor::End));

        let bar = Rect::new(origin.x, y - 5.0, self.x(span.left), y + 5.0);
        let colour = Colour::of_term(span.term);
        let (name, fill) = if span.is_lease { ("lease", colour) } else { ("promise", Colour::tint_of(span.term)) };
        self.marks.push(Shape::plate(bar, 2.0).named(name).filled(fill).lined(Pen::new(colour, 1.2)).into());
        sheet.taken.push(bar);

        if span.is_lease {
            let time = view.say(span.time());
            let end = (bar.right + font.width(&time) / 2.0).min(area.right - 6.0);
            let time_left = Label { name: "lease-left", ..self.axis_label(end, time, colour) };
            self.labels.insert(0, time_left.anchored(Anchor::End));
        }

        if self.shows_verdict
            && let Some(safe_time) = self.leases.unsafe_from(span)
        {
            let x = self.x(safe_time);
            self.marks.extend(hatched(Rect { left: x, ..bar }));

            // The warning goes into a neighbouring row, or else into the upper right corner.
            let neighbour_y = y + if row == 0 { LEASE_ROW } else { -LEASE_ROW };
            let words = view.say(text!("reads can be stale"));
            let near_bar = Label::new("", point(x + 12.0, neighbour_y), words, Font::bold(font.size), Colour::Fault);
            let in_corner = Label { at: point(origin.x + self.axis_length, area.top + 12.0), ..near_bar.clone() };
            self.warnings = Vec::from([near_bar.anchored(Anchor::Start), in_corner.anchored(Anchor::End)]);
        }
    }

    /// Draws the chart, with a line at the end of the safe time and with the labels that have room.
    fn finish(mut self, sheet: &mut Sheet<'_>) {
        let Chart { area, origin, .. } = self;
        if let Some((_, safe_time)) = self.leases.safe {
            self.add_line(&[("M", self.x(safe_time)), (" ", area.top + 6.0), ("V", origin.y)], Colour::Ink, 1.6);
        }

        let warning = self.warnings.into_iter().find(|warning| sheet.is_free(warning.area()));
        for label in warning.into_iter().chain(self.labels) {
            if sheet.claim(label.area()) {
                self.marks.push(label.into());
            }
        }

        // The key can use the gaps between the times in the last line.
        sheet.taken.push(Rect { bottom: area.bottom - 20.0, ..area });
        sheet.add(Layer::Links, Group::part("leases", self.marks).into());
    }

    /// Returns the position of a time from now, or the end of the axis for a later time.
    fn x(&self, time: Time) -> f64 {
        self.origin.x + self.axis_length * (time.0 as f64 / self.leases.axis.0.max(1) as f64).min(1.0)
    }

    fn axis_label(&self, x: f64, words: String, colour: Colour) -> Label {
        Label::new("", point(x, self.origin.y + 9.0), words, self.font, colour)
    }

    fn add_line(&mut self, steps: &[(&str, f64)], colour: Colour, width: f64) {
        self.marks.push(Shape::path(path(steps, "")).lined(Pen::new(colour, width)).into());
    }
}
