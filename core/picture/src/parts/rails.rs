//! A rail for each set of voters, with a pip in each voter's row, and the reads that wait for one.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::columns::Grid;
use super::glyphs::{WAIT, YES};
use super::{Layer, Sheet};
use crate::geometry::{Rect, circle, draw as add_steps, path, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, Group, Label, Mark, Pen, Shape};
use crate::mechanisms::quorums::{Quorum, Rail};
use crate::seating::reserved::RAIL;
use crate::wording::Wording;

/// The room after the title of a rail, so that no index reads as a part of it.
const AFTER_TITLE: f64 = 12.0;

/// Returns the quorum that the picture has room for.
pub fn shown<'s>(sheet: &Sheet<'s>) -> Option<&'s Quorum> {
    sheet.moment.mechanisms.quorum.as_ref().filter(|_| sheet.seating.reserved.rails > 0.0)
}

/// Returns the quorum with a count that suits the caption; `None` if the rails only show who votes.
fn counted(sheet: &Sheet<'_>) -> Option<Quorum> {
    let moment = sheet.moment;
    let mut quorum = shown(sheet)?.clone();
    let Some(column) = quorum.column else { return Some(quorum) };
    if !sheet.subjects.limits_counts() {
        return Some(quorum);
    }
    let named = sheet.subjects.named_entries();
    // During a change of the voters, a caption without an entry is about this change.
    let is_about_change = named.is_empty() && quorum.rails.len() > 1;
    if is_about_change || named.iter().any(|held| held.at.index == column) {
        return Some(quorum);
    }
    // Other voters may have committed an earlier entry.
    let log = moment.leader()?.log?;
    let at = named.iter().find(|held| held.at.index > column && log.holds(held.at))?.at;
    let stores =
        |id| moment.server(id).is_some_and(|it| it.durable >= at.index && it.log.is_some_and(|log| log.holds(at)));
    quorum.recount(at.index, &stores);
    Some(quorum)
}

/// Returns each rail with its position. The new voters keep their place when the old ones go.
fn placed<'q>(sheet: &Sheet<'_>, quorum: &'q Quorum) -> impl Iterator<Item = (&'q Rail, f64)> + use<'q> {
    let reserved = sheet.seating.reserved;
    let margin = reserved.rails % RAIL / 2.0;
    let last = sheet.seating.logs.0 - reserved.trays - margin - RAIL / 2.0;
    quorum.rails.iter().rev().zip([last, last - RAIL - margin])
}

pub fn draw(sheet: &mut Sheet<'_>, grid: &Grid) {
    let counted = counted(sheet);
    let Some(quorum) = counted.as_ref().or(shown(sheet)) else { return };
    let seating = sheet.seating;
    let font = Font::bold(sheet.view.smallest());
    // A long title reaches over the words of the servers, and not over the logs.
    let mut limit = grid.left - seating.reserved.trays - AFTER_TITLE / 2.0;
    for (rail, x) in placed(sheet, quorum) {
        let mut marks = track(sheet, rail, x, counted.is_some());
        let title = sheet.view.say(&rail.title);
        let width = font.width(&title);
        if width > RAIL {
            limit -= AFTER_TITLE / 2.0;
        }
        let at = point(x.min(limit - width / 2.0), sheet.heading_height());
        let title = Label::new("rail-title", at, title, font, Colour::Ink);
        let area = title.area();
        if sheet.is_free(area) {
            sheet.taken.push(Rect { right: area.right + AFTER_TITLE, ..area });
            marks.push(title.into());
            // Space alone would still read as "S1 hears 1 2 3".
            if quorum.is_about_answers {
                let divider = path(&[("M", area.right + AFTER_TITLE * 0.75), (" ", area.top), ("V", area.bottom)], "");
                marks.push(Shape::path(divider).lined(Pen::new(Colour::Edge, 1.2)).into());
            }
            limit = area.left - 5.0;
        }
        sheet.add(Layer::Facts, Group::part("rail", marks).into());
    }
    let Some(index) = counted.and_then(|quorum| quorum.column).filter(|index| grid.shows(index.0)) else { return };
    for island in &seating.islands {
        let top = if island.top == 0.0 { island.rows_top - 21.0 } else { island.rows_top };
        let band = Rect::new(grid.edge(index.0) - grid.step, top, grid.edge(index.0), island.rows_bottom + 2.0);
        sheet.add(Layer::Ground, Shape::plate(band, grid.step.min(60.0) / 5.0).filled(Colour::Tint(0)).into());
    }
}

/// Returns a capsule around each run of neighbouring voters, a line between the capsules, and the pips. Without a
/// count they are small dots, because empty pips would read as missing copies.
fn track(sheet: &Sheet<'_>, rail: &Rail, x: f64, has_count: bool) -> Vec<Mark> {
    let seating = sheet.seating;
    let half = (seating.pitch / 2.0 - 1.0).min(14.0);
    let [mut line, mut filled, mut empty] = <[String; 3]>::default();
    let mut capsules: Vec<Rect> = Vec::new();
    for island in &seating.islands {
        let (mut is_joined, earlier) = (false, capsules.len());
        for seat in island.servers.iter().filter_map(|id| seating.seat(*id)) {
            let (at, is_voter) = (point(x, seat.at.y), rail.voters.contains(&seat.id));
            if is_voter {
                let pips = if has_count && rail.agreeing.contains(&seat.id) { &mut filled } else { &mut empty };
                circle(pips, at, if has_count { 5.5 } else { 2.5 });
                match capsules.last_mut().filter(|_| is_joined) {
                    Some(capsule) => capsule.bottom = at.y + half,
                    None => capsules.push(Rect::around(at, 22.0, 2.0 * half)),
                }
            }
            is_joined = is_voter;
        }
        if let [first, .., last] = capsules[earlier..] {
            add_steps(&mut line, &[("M", x), (" ", first.bottom), ("V", last.top)], "");
        }
    }
    let pen = Pen::new(Colour::Edge, 1.2);
    let colour = if rail.need.is_some() { sheet.view.colour_of(rail.term) } else { Colour::Edge };
    let mut marks = Vec::from([Shape::path(line).lined(pen).into()]);
    marks
        .extend(capsules.into_iter().map(|area| Mark::from(Shape::plate(area, 11.0).filled(Colour::Faint).lined(pen))));
    if !has_count {
        marks.push(Shape::path(empty).named("voters").filled(Colour::Edge).into());
        return marks;
    }
    marks.push(Shape::path(filled).named("agreeing").filled(colour).lined(Pen::new(colour, 1.2)).into());
    marks.push(Shape::path(empty).named("not-agreeing").filled(Colour::Card).lined(pen).into());
    marks
}

/// Returns the area under the rails in which their counts appear.
pub fn room_of_counts(sheet: &Sheet<'_>) -> Option<Rect> {
    let seating = sheet.seating;
    let top = shown(sheet).and(seating.islands.last())?.rows_bottom;
    let right = seating.logs.0 - seating.reserved.trays;
    Some(Rect::new(right - seating.reserved.rails, top, right, top + 20.0))
}

/// Writes the count under each rail, and its meaning under the logs.
pub fn draw_counts(sheet: &mut Sheet<'_>) {
    let (seating, size) = (sheet.seating, sheet.view.smallest());
    let Some((quorum, island)) = counted(sheet).zip(seating.islands.last()) else { return };
    let has_verdict = sheet.view.has_facts && !sheet.moment.mechanisms.is_asked;
    let (upper, lower) = (island.rows_bottom + 13.0, island.rows_bottom + island.foot - 15.0);
    let has_two_lines = island.foot > 40.0;
    for (rail, x) in placed(sheet, &quorum).filter(|(rail, _)| has_verdict && rail.need.is_some()) {
        let count = format!("{}/{}", rail.agreeing.len(), rail.voters.len());
        let label = Label::new("rail-count", point(x, upper), count, Font::bold(size), Colour::Ink);
        if sheet.is_free(label.area()) {
            sheet.taken.push(label.area());
            sheet.add(Layer::Facts, label.into());
            if has_two_lines && sheet.claim(Rect::around(point(x, lower), 12.0, 14.0)) {
                sheet.add(
                    Layer::Facts,
                    if rail.lack() == 0 { YES } else { WAIT }.lined(point(x, lower), Colour::Ink, 1.7),
                );
            }
        }
    }
    let left = seating.logs.0 - seating.reserved.trays + 3.0;
    let mut write = |name, wording: &Wording, y, font, colour| {
        let beside =
            sheet.fitting_wording(wording, font, seating.width - 4.0 - left).map(|it| (it, left, Anchor::Start));
        // A narrow picture has more room on the other side of the counts.
        let right = left - seating.reserved.rails - 5.0;
        let place = beside.or_else(|| Some((sheet.fitting_wording(wording, font, right - 4.0)?, right, Anchor::End)));
        place.is_some_and(|(words, x, anchor)| {
            sheet.offer(Layer::Facts, Label::new(name, point(x, y), words, font, colour).anchored(anchor))
        })
    };
    let ink = if quorum.is_harm { Colour::Fault } else { Colour::Ink };
    let mut heights = [lower.max(upper), upper].into_iter();
    if heights.find(|y| has_verdict && write("rail-verdict", &quorum.verdict, *y, Font::bold(size), ink)) != Some(upper)
    {
        write("rail-basis", &quorum.basis, upper, Font::regular(size), Colour::Soft);
    }
}

/// Draws each waiting read beside its server.
pub fn draw_reads(sheet: &mut Sheet<'_>) {
    let (seating, font) = (sheet.seating, Font::bold(sheet.view.smallest()));
    for (id, read) in &sheet.moment.mechanisms.reads {
        let Some(seat) = seating.seat(*id) else { continue };
        let words = sheet.fitting(core::slice::from_ref(read), font, (seating.lane - 40.0).min(90.0));
        let width = words.as_ref().map_or(22.0, |words| font.width(words) + 30.0);
        // The lines of messages end at the middle of the server, so the read waits above them.
        let up = (seating.pitch / 2.0 - 12.0).min(26.0);
        let across = seating.half.x + 3.0 + width / 2.0;
        let sides: &[f64] = if seating.is_spread { &[-1.0, 1.0] } else { &[-1.0] };
        let mut areas = sides.iter().map(|side| Rect::around(seat.at.plus(side * across, -up), width, 22.0));
        if let Some(area) = areas.find(|area| sheet.claim(*area)) {
            let plate = Shape::plate(area, 11.0).filled(Colour::Soft);
            let mut marks =
                Vec::from([plate.into(), WAIT.lined(point(area.left + 11.0, seat.at.y - up), Colour::On, 1.5)]);
            marks.extend(words.map(|it| Label::new("", area.centre().plus(7.0, 0.0), it, font, Colour::On).into()));
            sheet.add(Layer::Messages, Group::part("waiting-read", marks).into());
        }
    }
}
