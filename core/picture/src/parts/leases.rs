//! Leases and promises as bars on one time axis. The part of a lease in which another server can win is hatched.

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::Time;

use super::{Layer, Sheet};
use crate::geometry::{Rect, draw as add_steps, path, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, Group, Label, Mark, Pen, Shape};
use crate::mechanisms::leases::{Leases, Span};
use crate::mechanisms::remark::duration;
use crate::seating::reserved::{LEASE_ROW, lease_height, lease_rows};

/// The width for the words left of the bars, in units of their size.
const WORDS: f64 = 9.5;

pub fn hatched(area: Rect) -> [Mark; 2] {
    let mut strokes = String::new();
    for n in 0..(area.width() / 6.0) as u16 {
        add_steps(
            &mut strokes,
            &[("M", area.left + f64::from(n) * 6.0), (" ", area.bottom), ("l6 ", -area.height())],
            "",
        );
    }
    let pen = Pen::new(Colour::Fault, 1.3);
    [
        Shape::plate(area, 2.0).named("unsafe-lease").filled(Colour::Card).lined(pen).into(),
        Shape::path(strokes).lined(pen).into(),
    ]
}

/// Returns all spans, or the lease and the promise with whose end a majority is free.
fn chosen(leases: &Leases, rows: usize) -> Vec<&Span> {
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
    let (moment, view, seating) = (sheet.moment, sheet.view, sheet.seating);
    let height = lease_height(moment, view);
    let Some((leases, island)) = moment.mechanisms.leases.as_ref().zip(seating.islands.last()).filter(|_| height > 0.0)
    else {
        return;
    };
    let (font, top) = (Font::regular(view.smallest()), island.rows_bottom + island.foot);
    let left = seating.client_column() + 6.0;
    let length = (seating.width - 14.0 - left - WORDS * font.size).min(520.0);
    let now = (left + WORDS * font.size + seating.width - 14.0 - length) / 2.0;
    let x = |time: Time| now + length * (time.0 as f64 / leases.axis.0.max(1) as f64).min(1.0);
    let (bottom, has_verdict) = (top + height - 19.0, !moment.mechanisms.is_asked);
    let line =
        |steps: &[(&str, f64)], colour, width| Mark::from(Shape::path(path(steps, "")).lined(Pen::new(colour, width)));
    let mut marks = Vec::from([
        line(&[("M", left + 6.0), (" ", top), ("H", seating.width - 12.0)], Colour::Line, 1.0),
        line(&[("M", now), (" ", top + 22.0), ("V", bottom)], Colour::Edge, 1.0),
    ]);
    let label = |x, y, words, colour, anchor| Label::new("", point(x, y), words, font, colour).anchored(anchor);
    let mut labels = Vec::from([label(now + 4.0, bottom + 9.0, view.say(text!("now")), Colour::Soft, Anchor::End)]);
    if let Some((_, safe)) = leases.safe {
        let words = sheet.fitting_wording(&leases.limit(), font, seating.width - 8.0 - x(safe)).filter(|_| has_verdict);
        labels.extend(words.map(|words| label(x(safe) + 5.0, top + 12.0, words, Colour::Ink, Anchor::Start)));
        labels.push(label(x(safe), bottom + 9.0, view.say(duration(safe)), Colour::Soft, Anchor::Middle));
    }
    let mut harm = Vec::new();
    for (row, span) in chosen(leases, lease_rows(moment, view)).into_iter().enumerate() {
        let y = top + 31.0 + row as f64 * LEASE_ROW;
        let ink = if span.left > Time::ZERO { Colour::Ink } else { Colour::Soft };
        labels.push(Label { name: "lease-holder", ..label(now - 8.0, y, view.say(&span.words), ink, Anchor::End) });
        let bar = Rect::new(now, y - 5.0, x(span.left), y + 5.0);
        let (name, fill) = if span.is_lease {
            ("lease", sheet.view.colour_of(span.term))
        } else {
            ("promise", sheet.view.tint_of(span.term))
        };
        marks.push(
            Shape::plate(bar, 2.0)
                .named(name)
                .filled(fill)
                .lined(Pen::new(sheet.view.colour_of(span.term), 1.2))
                .into(),
        );
        sheet.taken.push(bar);
        if span.is_lease {
            let time = view.say(span.time());
            let end = (bar.right + font.width(&time) / 2.0).min(seating.width - 6.0);
            labels.insert(
                0,
                Label {
                    name: "lease-left",
                    ..label(end, bottom + 9.0, time, sheet.view.colour_of(span.term), Anchor::End)
                },
            );
        }
        if let Some(safe) = leases.unsafe_from(span).filter(|_| has_verdict) {
            marks.extend(hatched(Rect { left: x(safe), ..bar }));
            let beside = y + if row == 0 { LEASE_ROW } else { -LEASE_ROW };
            let words =
                label(x(safe) + 12.0, beside, view.say(text!("reads can be stale")), Colour::Fault, Anchor::Start);
            let words = Label { font: Font::bold(font.size), ..words };
            harm = Vec::from([
                words.clone(),
                Label { at: point(now + length, top + 12.0), ..words }.anchored(Anchor::End),
            ]);
        }
    }
    marks.extend(
        leases.safe.map(|(_, safe)| line(&[("M", x(safe)), (" ", top + 6.0), ("V", bottom)], Colour::Ink, 1.6)),
    );
    marks.extend(harm.into_iter().find(|label| sheet.claim(label.area())).map(Mark::from));
    marks.extend(labels.into_iter().filter(|label| sheet.claim(label.area())).map(Mark::from));
    // The key can use the gaps between the times in the last line.
    sheet.taken.push(Rect::new(left, top, seating.width, top + height - 20.0));
    sheet.add(Layer::Links, Group::part("leases", marks).into());
}
