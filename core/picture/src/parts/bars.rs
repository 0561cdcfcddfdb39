//! The logs under heavy load: a bar for each server, with the number of entries that it lacks or waits for.
//!
//! The scale is logarithmic on both sides of the commit index. It shows ten entries as well as thousands, so it never
//! has to change.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::Index;
use raft_sim_engine::world::node_host::Condition;

use super::{Layer, Sheet, entries};
use crate::geometry::{Rect, bounded, draw as add_steps, path, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, EntryState, Group, Label, Mark, Pen, Shape, Subject, hue};
use crate::moment::{Lag, ServerState};
use crate::text;
use crate::wording::Wording;

/// The number of entries on each side of the commit index. The load leaves no more than these uncommitted.
const REACH: f64 = 4_096.0;

/// The distance from the commit index up to which the scale is almost linear.
const LINEAR: f64 = 16.0;

/// The length of a bar that ends at the left end of the scale.
const STUB: f64 = 6.0;

/// The room for the words after a bar, as a multiple of their font size.
const WORDS_WIDTH_IN_EMS: f64 = 8.4;

/// The height that a row needs for words above its bar.
const MIN_STACKED_HEIGHT: f64 = 28.0;

/// The SVG path of an arrowhead that points left, after the x of its tip. It is 7 wide and 8 high.
const ARROWHEAD: &str = " 0l7-4v8z";

/// The width of [`ARROWHEAD`] plus the gap before the words.
const ARROWHEAD_ROOM: f64 = 7.0 + 4.0;

/// Returns true if bars replace the entries. A reader who goes to an entry gets the entries back.
pub fn are_shown(sheet: &Sheet<'_>) -> bool {
    let follows_end = sheet.view.first_column.is_none_or(|first| first > sheet.moment.last_index());
    sheet.moment.has_log_bars() && follows_end && sheet.subjects.ringed_index().is_none()
}

/// The layout of each row, whose middle line is at y = 0.
struct Scale {
    committed: u64,
    /// The area of the longest possible bar.
    bar: Rect,
    /// The area of the words.
    words: Rect,
}

impl Scale {
    fn of(sheet: &Sheet<'_>) -> Scale {
        let seating = sheet.seating;
        let committed = sheet.moment.history.map_or(0, |history| history.committed().0);
        // The quorums and disks left of the logs are about single entries, so the bars take their room.
        let left = seating.logs.0 - seating.reserved.before_logs() + 2.0;
        let right = seating.logs.1;
        let for_words = sheet.view.smallest() * WORDS_WIDTH_IN_EMS;

        // The words are above the bar in a narrow row that is high enough, and otherwise after it.
        let is_narrow = right - left < 2.0 * for_words;
        if is_narrow && seating.pitch >= MIN_STACKED_HEIGHT {
            let half = (seating.pitch / 2.0 - 2.0).min(18.0);
            let words = Rect::new(left, -half, right, 16.0 - half);
            return Scale { committed, bar: Rect::new(left, words.bottom, right, half), words };
        }

        let half = bounded(seating.pitch / 2.0 - 5.0, 6.0, 14.0);
        let border = (right - for_words).max(left + 4.0 * STUB);
        let words = Rect::new(border + 6.0, -half, right, half);
        Scale { committed, bar: Rect::new(left, -half, border, half), words }
    }

    /// Returns the number of entries from the commit index to an index.
    fn distance(&self, index: u64) -> f64 {
        index as f64 - self.committed as f64
    }

    /// Returns the position at a distance from the commit index.
    fn x(&self, distance: f64) -> f64 {
        let share = libm::log(1.0 + distance.abs().min(REACH) / LINEAR) / libm::log(1.0 + REACH / LINEAR);
        let half = (self.bar.width() - STUB) / 2.0;
        self.bar.right - half + half * share.copysign(distance)
    }
}

pub fn draw(sheet: &mut Sheet<'_>) {
    let seating = sheet.seating;
    let scale = Scale::of(sheet);
    draw_headings(sheet, &scale);
    for (server, seat) in sheet.moment.servers.iter().zip(&seating.servers) {
        let row = Group::new(Subject::Log(server.id), point(0.0, seat.at.y), row(sheet, &scale, server));
        sheet.add(Layer::Logs, row.into());
    }
    for island in &seating.islands {
        sheet.taken.push(Rect::new(scale.bar.left, island.rows_top + 1.0, seating.logs.1, island.rows_bottom - 1.0));
    }
}

/// Names the line of the commit index, and marks the scale as far as there is room.
fn draw_headings(sheet: &mut Sheet<'_>, scale: &Scale) {
    let size = sheet.view.smallest();
    let above = sheet.heading_y();
    let below = sheet.seating.islands.last().map_or(above, |island| island.rows_bottom + 11.0);
    for y in [below, above] {
        let words = sheet.view.say(text::COMMITTED);
        let name = Label::new("commit-name", point(scale.x(0.0), y), words, Font::bold(size), Colour::Ink);
        if sheet.offer(Layer::Facts, name) {
            break;
        }
    }

    for distance in [100, 1_000] {
        for (sign, direction) in [('−', -1.0), ('+', 1.0)] {
            let at = point(scale.x(direction * distance as f64), above);
            let words = format!("{sign}{}", text::grouped(distance));
            let label = Label::new("distance", at, words, Font::regular(size), Colour::Soft);
            // Without a gap, two numbers read as one.
            if sheet.is_free(label.area().moved(point(-direction * size, 0.0))) || distance == 100 {
                sheet.offer(Layer::Facts, label);
            }
        }
    }
}

fn row(sheet: &Sheet<'_>, scale: &Scale, server: &ServerState<'_>) -> Vec<Mark> {
    let half = sheet.seating.pitch / 2.0;
    let hit = Rect::new(scale.bar.left - 2.0, 1.0 - half, scale.words.right + 2.0, half - 1.0);
    let mut marks = Vec::from([Shape::plate(hit, 8.0).named("hit").into()]);

    let lag = sheet.moment.lag(server);
    let is_leader = matches!(lag, Lag::Waiting(_));
    let is_off_scale = scale.distance(server.last().index.0) < -REACH;
    let ink = if server.condition != Condition::Up {
        Colour::Fault
    } else if is_leader || is_off_scale {
        Colour::Ink
    } else {
        Colour::Soft
    };

    let font = Font { size: sheet.view.smallest(), is_bold: is_leader || is_off_scale };

    if is_off_scale {
        // A log that ends left of the scale has an arrowhead instead of a bar, and so has room for the long words.
        marks.push(Shape::path(path(&[("M", scale.bar.left)], ARROWHEAD)).filled(ink).into());
        let area = Rect { left: scale.bar.left + ARROWHEAD_ROOM, ..hit };
        let label = lag_label(sheet, lag.wording(), area, font, ink);
        marks.push(commit_line(scale.x(0.0), half, label.area()));
        marks.push(label.into());
    } else {
        marks.extend(bar(scale, server));
        let label = lag_label(sheet, Wording::same(lag.wording().short), scale.words, font, ink);
        // Words above the bar change their width all the time. The line avoids their whole area, so it does not blink.
        marks.push(commit_line(scale.x(0.0), half, scale.words));
        marks.push(label.into());
    }
    marks
}

/// Returns the longest words that fit an area. If none do, the short ones lose their bold type and are cut to fit.
fn lag_label(sheet: &Sheet<'_>, wording: Wording, area: Rect, font: Font, ink: Colour) -> Label {
    let room = area.width();
    let words = sheet.fitting_wording(&wording, font, room).unwrap_or_else(|| sheet.view.say(wording.short));
    let font = Font { is_bold: font.is_bold && font.width(&words) <= room, ..font };
    let at = point(area.left, area.centre().y);
    Label::new("lag", at, font.fit(words, room), font, ink).anchored(Anchor::Start)
}

/// Returns a log as one long entry, which is filled as far as its server knows that it is committed.
fn bar(scale: &Scale, server: &ServerState<'_>) -> Vec<Mark> {
    let last = server.last();
    let mut marks = Vec::new();
    let mut add = |name, end: Index, state| {
        let distance = scale.distance(end.0);
        if end.0 > 0 && distance >= -REACH {
            let area = Rect { right: scale.x(distance), ..scale.bar }.grown(0.75);
            let mut plate = entries::plate(area, hue(last.term), state, false).named(name);
            plate.pen = plate.pen.map(|pen| Pen { width: 1.3, ..pen.pale(false) });
            marks.push(plate.into());
        }
    };

    add("bar-stored", last.index, EntryState::Stored);
    add("bar-known", server.commit, EntryState::Committed);
    marks
}

/// Returns a row's piece of the line at the commit index, with a gap for words in its way.
fn commit_line(x: f64, half: f64, words: Rect) -> Mark {
    let mut line = String::new();
    add_steps(&mut line, &[("M", x), (" ", -half)], "");
    if (words.left..words.right + 4.0).contains(&x) {
        add_steps(&mut line, &[("V", words.top), ("M", x), (" ", words.bottom)], "");
    }
    add_steps(&mut line, &[("V", half)], "");
    Shape::path(line).named("commit-line").lined(Pen::new(Colour::Ink, 1.3)).into()
}
