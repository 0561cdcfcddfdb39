//! The rails, which show a quorum left of the logs, and the reads that wait for a quorum.
//!
//! A *rail* is one set of voters, so joint consensus has two. It has a *pip* in each voter's row, which is filled if
//! this voter agrees. The *basis* says what is counted, and the *verdict* what follows from the counts.
//!
//! ```text
//!      old  new
//! S1    ●
//! S2    ●    ●
//! S3    ○    ○
//!      2/3  1/2   basis
//!       ✓    ⧗    verdict
//! ```

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_scenario::text::Text;

use super::columns::Grid;
use super::glyphs::{WAIT, YES};
use super::{FOOT_INSET, Layer, Sheet, facts};
use crate::geometry::{Rect, circle, draw as add_steps, path, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, Group, Label, Mark, Pen, Shape};
use crate::mechanisms::quorums::{Quorum, Rail};
use crate::seating::reserved::RAIL;
use crate::wording::{Length, Wording};

/// The room after the title of a rail, so that no index reads as a part of it.
const AFTER_TITLE: f64 = 12.0;

/// The room before the counts and their words, so that no other text reads as a part of them.
const BEFORE_COUNTS: f64 = 10.0;

/// A side of the counts.
#[derive(Clone, Copy)]
enum Side {
    Left,
    Right,
}

/// Returns the quorum that the picture has room for.
pub fn shown<'s>(sheet: &Sheet<'s>) -> Option<&'s Quorum> {
    if sheet.seating.reserved.rails > 0.0 { sheet.moment.mechanisms.quorum.as_ref() } else { None }
}

/// Returns the quorum whose count is shown. A caption can limit the counts to the entries that it names, and if none of
/// these can be counted, the result is `None`: the rails then only show who votes.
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

    // Count a later entry that the caption names. An earlier one may have been committed in another configuration.
    let log = moment.leader()?.log?;
    let at = named.iter().find(|held| held.at.index > column && log.holds(held.at))?.at;
    let stores = |id| {
        let Some(server) = moment.server(id) else { return false };
        server.durable >= at.index && moment.term_at(server, at.index) == Some(at.term)
    };
    quorum.recount(at.index, &stores);
    Some(quorum)
}

/// Returns each rail with its x coordinate. The new voters keep their place when the old ones go.
fn rails_from_right<'q>(sheet: &Sheet<'_>, quorum: &'q Quorum) -> impl Iterator<Item = (&'q Rail, f64)> + use<'q> {
    let reserved = sheet.seating.reserved;
    // `Reserved::of` reserves one or two times `RAIL`, plus two margins that together are narrower than a rail.
    let margin = reserved.rails % RAIL / 2.0;
    let last = sheet.seating.logs.0 - reserved.trays - margin - RAIL / 2.0;
    quorum.rails.iter().rev().zip([last, last - RAIL - margin])
}

/// Draws the rails with their titles, and a band behind the column that they count.
pub fn draw(sheet: &mut Sheet<'_>, grid: &Grid) {
    let counted = counted(sheet);
    let Some(quorum) = counted.as_ref().or(shown(sheet)) else { return };
    let seating = sheet.seating;
    let font = Font::bold(sheet.view.smallest());

    // A long title reaches over the words of the servers, and not over the logs.
    let mut title_limit = grid.left - seating.reserved.trays - AFTER_TITLE / 2.0;
    for (rail, x) in rails_from_right(sheet, quorum) {
        let mut marks = rail_marks(sheet, rail, x, counted.is_some());

        let title = sheet.view.say(title_of(quorum, rail, counted.is_some()));
        let width = font.width(&title);
        if width > RAIL {
            title_limit -= AFTER_TITLE / 2.0;
        }
        let at = point(x.min(title_limit - width / 2.0), sheet.heading_y());
        let title = Label::new("rail-title", at, title, font, Colour::Ink);
        let area = title.area();
        if sheet.is_free(area) {
            sheet.taken.push(Rect { right: area.right + AFTER_TITLE, ..area });
            marks.push(title.into());
            // Without a divider, the title and the indexes after it would read as "S1 hears 1 2 3".
            if quorum.is_about_answers {
                let divider = path(&[("M", area.right + AFTER_TITLE * 0.75), (" ", area.top), ("V", area.bottom)], "");
                marks.push(Shape::path(divider).lined(Pen::new(Colour::Edge, 1.2)).into());
            }
            title_limit = area.left - 5.0;
        }
        sheet.add(Layer::Facts, Group::part("rail", marks).into());
    }

    let Some(index) = counted.and_then(|quorum| quorum.column).filter(|index| grid.shows(index.0)) else { return };
    for island in &seating.islands {
        let right = grid.edge(index.0);
        let band = facts::column_band(grid, island, right - grid.step..right, island.rows_bottom + 2.0);
        sheet.add(Layer::Ground, band.into());
    }
}

/// Returns the title of a rail. A single one names what it counts, because an empty pip under "voters" would read as
/// "has no vote".
fn title_of(quorum: &Quorum, rail: &Rail, has_count: bool) -> Text {
    if !has_count || quorum.is_about_answers || quorum.rails.len() > 1 {
        return rail.title.clone();
    }

    match quorum.column {
        Some(_) => text!("copies"),
        None if quorum.is_about_pre_votes => text!("pre-votes"),
        None => text!("votes"),
    }
}

/// Returns a capsule around each run of neighbouring voters, a line between the capsules, and the pips. Without a
/// count they are small dots, because empty pips would read as missing copies.
fn rail_marks(sheet: &Sheet<'_>, rail: &Rail, x: f64, has_count: bool) -> Vec<Mark> {
    let seating = sheet.seating;
    let half_height = (seating.pitch / 2.0 - 1.0).min(14.0);
    let pip_radius = if has_count { 5.5 } else { 2.5 };
    let [mut line, mut filled, mut empty] = <[String; 3]>::default();
    let mut capsules: Vec<Rect> = Vec::new();

    for island in &seating.islands {
        let first_capsule = capsules.len();
        let mut follows_voter = false;
        for seat in island.servers.iter().filter_map(|id| seating.seat(*id)) {
            let is_voter = rail.voters.contains(&seat.id);
            if is_voter {
                let at = point(x, seat.at.y);
                let pips = if has_count && rail.agreeing.contains(&seat.id) { &mut filled } else { &mut empty };
                circle(pips, at, pip_radius);
                match capsules.last_mut() {
                    Some(capsule) if follows_voter => capsule.bottom = at.y + half_height,
                    _ => capsules.push(Rect::around(at, 22.0, 2.0 * half_height)),
                }
            }
            follows_voter = is_voter;
        }
        if let [first, .., last] = capsules[first_capsule..] {
            add_steps(&mut line, &[("M", x), (" ", first.bottom), ("V", last.top)], "");
        }
    }

    let pen = Pen::new(Colour::Edge, 1.2);
    let colour = if rail.need.is_some() { Colour::of_term(rail.term) } else { Colour::Edge };
    let mut marks = Vec::from([Shape::path(line).lined(pen).into()]);
    for capsule in capsules {
        marks.push(Shape::plate(capsule, 11.0).filled(Colour::Faint).lined(pen).into());
    }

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
pub fn draw_counts(sheet: &mut Sheet<'_>, grid: &Grid) {
    let Some((quorum, island)) = counted(sheet).zip(sheet.seating.islands.last()) else { return };
    let upper_y = island.rows_bottom + FOOT_INSET;
    let lower_y = island.rows_bottom + island.foot - 15.0;
    let has_two_lines = island.foot > 40.0;
    let size = sheet.view.smallest();
    let taken_before = sheet.taken.len();

    // The counts and the verdict would give away the answer to an open question.
    let shows_verdict = sheet.view.has_facts && !sheet.moment.mechanisms.is_asked;
    let mut verdict_y = None;
    if shows_verdict {
        for (rail, x) in rails_from_right(sheet, &quorum).filter(|(rail, _)| rail.need.is_some()) {
            draw_count(sheet, rail, x, upper_y, has_two_lines.then_some(lower_y));
        }

        let ink = if quorum.is_harm { Colour::Fault } else { Colour::Ink };
        for y in [lower_y.max(upper_y), upper_y] {
            if try_write_beside_counts(sheet, "rail-verdict", &quorum.verdict, y, Font::bold(size), ink) {
                verdict_y = Some(y);
                break;
            }
        }
    }

    // The basis matters less, and shares a line with the verdict only if no column shows what is counted.
    let is_column_hidden = quorum.column.is_some_and(|index| !grid.shows(index.0));
    if verdict_y != Some(upper_y) || is_column_hidden {
        draw_basis(sheet, &quorum, upper_y);
    }

    // Texts that are placed later must keep their distance from everything that was written here.
    for area in &mut sheet.taken[taken_before..] {
        area.left -= BEFORE_COUNTS;
    }
}

/// Writes what is counted. If two rails count different things, each has its words on its own side.
fn draw_basis(sheet: &mut Sheet<'_>, quorum: &Quorum, y: f64) {
    let font = Font::regular(sheet.view.smallest());
    let Some(left_basis) = &quorum.left_basis else {
        try_write_beside_counts(sheet, "rail-basis", &quorum.basis, y, font, Colour::Soft);
        return;
    };

    for length in [Length::Long, Length::Short] {
        let [left, right] = [(left_basis, Side::Left), (&quorum.basis, Side::Right)].map(|(basis, side)| {
            let (x, anchor) = beside_counts(sheet, side);
            Label::new("rail-basis", point(x, y), sheet.view.say(basis.get(length)), font, Colour::Soft)
                .anchored(anchor)
        });
        if sheet.is_free(left.area()) && sheet.is_free(right.area()) {
            // Equal words serve both rails.
            if left.words != right.words {
                sheet.offer(Layer::Facts, left);
            }
            sheet.offer(Layer::Facts, right);
            return;
        }
    }
}

/// Returns the x coordinate and the anchor of a text beside the counts.
fn beside_counts(sheet: &Sheet<'_>, side: Side) -> (f64, Anchor) {
    let seating = sheet.seating;
    match side {
        Side::Left => (seating.logs.0 - seating.reserved.before_logs() - 2.0, Anchor::End),
        Side::Right => (seating.logs.0 - seating.reserved.trays + 3.0, Anchor::Start),
    }
}

/// Writes a count such as "2/3", and at `sign_y` a tick for a majority or else an hourglass.
fn draw_count(sheet: &mut Sheet<'_>, rail: &Rail, x: f64, y: f64, sign_y: Option<f64>) {
    let count = format!("{}/{}", rail.agreeing.len(), rail.voters.len());
    let label = Label::new("rail-count", point(x, y), count, Font::bold(sheet.view.smallest()), Colour::Ink);
    if !sheet.is_free(label.area()) {
        return;
    }
    sheet.taken.push(label.area());
    sheet.add(Layer::Facts, label.into());

    let Some(sign_y) = sign_y else { return };
    if sheet.claim(Rect::around(point(x, sign_y), 12.0, 14.0)) {
        let sign = if rail.lack() == 0 { YES } else { WAIT };
        sheet.add(Layer::Facts, sign.lined(point(x, sign_y), Colour::Ink, 1.7));
    }
}

/// Writes right of the counts, or left of them, where a narrow picture has more room. Returns false without room.
fn try_write_beside_counts(
    sheet: &mut Sheet<'_>,
    name: &'static str,
    wording: &Wording,
    y: f64,
    font: Font,
    colour: Colour,
) -> bool {
    for side in [Side::Right, Side::Left] {
        let (x, anchor) = beside_counts(sheet, side);
        let to_edge = match side {
            Side::Left => x,
            Side::Right => sheet.seating.width - x,
        };
        if let Some(words) = sheet.fitting_wording(wording, font, to_edge - 4.0)
            && sheet.offer(Layer::Facts, Label::new(name, point(x, y), words, font, colour).anchored(anchor))
        {
            return true;
        }
    }
    false
}

/// Draws each waiting read beside its server.
pub fn draw_reads(sheet: &mut Sheet<'_>) {
    let seating = sheet.seating;
    let font = Font::bold(sheet.view.smallest());
    for (id, read) in &sheet.moment.mechanisms.reads {
        let Some(seat) = seating.seat(*id) else { continue };
        let words = sheet.fitting(core::slice::from_ref(read), font, (seating.lane - 40.0).min(90.0));
        let width = words.as_ref().map_or(22.0, |words| font.width(words) + 30.0);

        // The lines of messages end at the middle of the server, so the read waits above them.
        let up = (seating.pitch / 2.0 - 12.0).min(26.0);
        let across = seating.half.x + 3.0 + width / 2.0;
        let sides: &[f64] = if seating.is_on_ring { &[-1.0, 1.0] } else { &[-1.0] };
        for side in sides {
            let area = Rect::around(seat.at.plus(side * across, -up), width, 22.0);
            if !sheet.claim(area) {
                continue;
            }

            let plate = Shape::plate(area, 11.0).filled(Colour::Soft);
            let mut marks =
                Vec::from([plate.into(), WAIT.lined(point(area.left + 11.0, seat.at.y - up), Colour::On, 1.5)]);
            marks.extend(
                words.map(|words| Label::new("", area.centre().plus(7.0, 0.0), words, font, Colour::On).into()),
            );
            sheet.add(Layer::Messages, Group::part("waiting-read", marks).into());
            break;
        }
    }
}
