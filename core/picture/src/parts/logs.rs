//! The logs: the headings of the columns, and a row for each server with what this server has and knows.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::{Index, Log, Position, Term};
use raft_sim_scenario::Protocol;
use raft_sim_scenario::text::Text;

use super::columns::{Fold, Grid};
use super::glyphs::{BARRED, MORE, NEXT, YES};
use super::{Layer, Sheet, entries, removed, snapshots, terms};
use crate::caption::Caption;
use crate::geometry::{Point, Rect, draw as add_steps, path, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, EntryState, Group, Label, Mark, Pen, Shape, Subject};
use crate::moment::{Moment, ServerState};
use crate::subjects::LoudEntries;
use crate::text;

/// The greatest number of stripes in the folded part of a log.
const MOST_STRIPES: usize = 10;

/// The greatest number of folded entries whose terms are read one by one, in a log whose terms can decrease.
const SCANNED: u64 = 256;

pub fn draw(sheet: &mut Sheet<'_>, grid: &Grid) {
    let (moment, seating) = (sheet.moment, sheet.seating);
    let left = grid.left - seating.reserved.before_logs();
    for island in &seating.islands {
        sheet.taken.push(Rect::new(left, island.rows_top + 1.0, grid.right, island.rows_bottom - 1.0));
    }
    terms::draw(sheet, grid);
    draw_headings(sheet, grid);
    let loud = sheet.subjects.loud_entries();
    for (server, seat) in moment.servers.iter().zip(&seating.servers) {
        let row = Group::new(Subject::Log(server.id), point(0.0, seat.at.y), row(sheet, grid, server, &loud));
        sheet.add(Layer::Logs, row.into());
    }
}

/// Writes the notes and indexes above the columns, as far as they have room.
fn draw_headings(sheet: &mut Sheet<'_>, grid: &Grid) {
    let (view, font, columns) = (sheet.view, Font::regular(sheet.view.smallest()), grid.columns);
    let (y, has_rails) = (sheet.heading_height(), super::rails::shown(sheet).is_some());
    let is_empty = columns.last == 0 && sheet.moment.servers.iter().any(|server| server.log.is_some());
    let (mut headings, known) = (Vec::new(), sheet.taken.len());
    let mut add = |name, x, anchor, words: String| {
        let label = Label::new(name, point(x, y), words, font, Colour::Soft).anchored(anchor);
        let area = label.area();
        let is_free = sheet.is_free(area);
        if is_free {
            sheet.taken.push(Rect { left: area.left - 3.0, right: area.right + 3.0, ..area });
            headings.push(Mark::from(label));
        }
        is_free
    };
    if is_empty {
        add("", grid.left, Anchor::Start, view.say(text::EMPTY_LOG));
    }
    let last = columns.last.min(grid.last_shown());
    for (index, note) in view.column_notes.iter().filter(|(index, _)| grid.shows(*index) && *index <= last) {
        let words = if grid.step >= 88.0 { alloc::format!("{index}: {note}") } else { note.clone() };
        add("col", grid.middle(*index), Anchor::Middle, font.fit(words, (grid.step - 4.0).max(60.0)));
    }
    // Long numbers stand above every second or third column.
    let every = ((font.width(&last.to_string()) + 3.0) / grid.step) as u64 + 1;
    for index in (columns.first..=last).filter(|index| (index - columns.first).is_multiple_of(every)) {
        // Right after the heading of a rail, it would read "new entry 1".
        let has_word = index == 1 && grid.step >= if has_rails { 88.0 } else { 52.0 };
        let words = if has_word { view.say(text::entry(1)) } else { index.to_string() };
        add("col", grid.middle(index), Anchor::Middle, words);
    }
    if let Some(index) = grid.columns.kept {
        add("col", grid.middle(index), Anchor::Middle, index.to_string());
    }
    for Fold { after, last, left, width } in grid.folds().filter(|fold| fold.width > 0.0) {
        let words = view.say(text::entries(after + 1, last));
        let middle = left + width / 2.0;
        let has_words = font.width(&words) <= width && add("", middle, Anchor::Middle, words);
        if !has_words && !add("", middle, Anchor::Middle, text::range(after + 1, last)) {
            add("", left + width, Anchor::End, "…".into());
        }
    }
    sheet.taken.truncate(known);
    let left = headings.iter().filter_map(|mark| if let Mark::Label(it) = mark { Some(it.area().left) } else { None });
    let left = left.fold(grid.left, f64::min) - 4.0;
    sheet.taken.push(Rect::new(left, y - 8.0, sheet.seating.width, y + 8.0));
    sheet.add(Layer::Facts, Group::part("headings", headings).into());
}

/// Returns the marks of a log, whose middle line is at the height 0.
fn row(sheet: &Sheet<'_>, grid: &Grid, server: &ServerState<'_>, loud: &LoudEntries<'_>) -> Vec<Mark> {
    let (last, font) = (server.last().index.0, Font::regular(sheet.view.smallest()));
    let half = sheet.seating.pitch / 2.0 - 1.0;
    let hit = Shape::plate(Rect::new(grid.left - 2.0, -half, grid.right + 2.0, half), 8.0).named("hit");
    let mut signs = Vec::new();
    let mut end = grid.edge(last);
    let ends_in_fold = last > 0 && last + 1 < grid.columns.first && !grid.shows(last) && server.replaced.is_none();
    let words = match server.log {
        None => Some(sheet.view.say(text::NO_LOG)),
        Some(_) => ends_in_fold.then(|| sheet.view.say(text::ends_at(last))),
    };
    if let Some(words) = words.filter(|words| end + 8.0 + font.width(words) <= grid.right) {
        let label = Label::new("end", point(end + 8.0, 0.0), words, font, Colour::Soft).anchored(Anchor::Start);
        end = label.area().right;
        signs.push(label.into());
    }
    if last > grid.last_shown() {
        signs.push(MORE.lined(point((end + 5.0).min(sheet.seating.width - 4.0), 0.0), Colour::Soft, 1.8));
    } else if needs_guide(sheet, server) {
        let guide = Shape::path(path(&[("M", (end + 6.0).min(grid.right)), (" 0H", grid.right)], ""));
        signs.push(guide.lined(Pen::new(Colour::Line, 1.5).dashed(0.1, 6.0)).into());
    }
    let labelled_next = sheet.moment.mechanisms.next_index(server.id);
    signs.extend(labelled_next.and_then(|next| next_pointer(grid, next)).into_iter().flatten());
    if sheet.view.has_progress {
        signs.extend(progress(sheet, grid, server));
    }
    signs.extend(deciding(sheet, grid, server).into_iter().flatten());
    signs.extend(removed::marks(sheet, grid, server));
    let folded = server.log.filter(|log| grid.columns.first > 1 || log.base().index > Index(0));
    Vec::from([
        hit.into(),
        Group::part("", folded.map(|log| fold(sheet, grid, server, log)).unwrap_or_default()).into(),
        Group::part("cells", cells(sheet, grid, server, loud)).into(),
        Group::part("signs-of-log", signs).into(),
    ])
}

/// Returns true if nothing else leads the eye along a row: no band, and no mark after the log.
fn needs_guide(sheet: &Sheet<'_>, server: &ServerState<'_>) -> bool {
    let has_mark = server.replaced.is_some() || sheet.row_ends.iter().any(|(id, _)| *id == server.id);
    !has_mark && !sheet.seating.has_ring_beside_logs()
}

fn state_at(server: &ServerState<'_>, index: u64) -> EntryState {
    // Only Multi-Paxos has holes.
    let is_hole = server.entry(index).is_some_and(|entry| entry.term == Term(0));
    if is_hole {
        EntryState::Unsaved
    } else if index <= server.commit.0 {
        EntryState::Committed
    } else if index <= server.durable.0 {
        EntryState::Stored
    } else {
        EntryState::Unsaved
    }
}

fn cells(sheet: &Sheet<'_>, grid: &Grid, server: &ServerState<'_>, loud: &LoudEntries<'_>) -> Vec<Mark> {
    let needs_caption = grid.shows_content() || sheet.subjects.has_sentence();
    let removed = removed::in_columns(sheet, server);
    let mut marks = Vec::new();
    for index in grid.columns.indexes() {
        let Some(entry) = server.entry(index) else { continue };
        let at = Position { term: entry.term, index: Index(index) };
        let caption =
            if needs_caption { Caption::in_log(sheet.moment, entry) } else { Caption::plain(Text::default()) };
        let is_successor = removed.iter().any(|(other, _)| *other == at.index);
        let area = if is_successor { removed::split_cell(sheet, grid, index).0 } else { grid.cell(index, 0.0) };
        let is_lit = loud.contains(server, at, &caption.text);
        let cell = entries::Cell { sheet, grid, area, at, state: state_at(server, index), is_lit };
        marks.push(cell.draw(caption).into());
    }
    marks
}

/// Returns the snapshot of a log, and its folded entries as one stripe for each term.
fn fold(sheet: &Sheet<'_>, grid: &Grid, server: &ServerState<'_>, log: &Log) -> Vec<Mark> {
    let (view, font, base) = (sheet.view, Font::regular(sheet.view.smallest()), log.base());
    let half = if grid.fold > 0.0 { (grid.height / 2.0).min(11.0) } else { grid.height / 2.0 };
    let area = |after: u64, last: u64| {
        let left = grid.edge(after) + 1.0;
        Rect::new(left, -half, (grid.edge(last) - 1.0).max(left + 2.0), half)
    };
    let fitting = |area: Rect, choices: [String; 2], colour| {
        let words =
            choices.into_iter().find(|words| !words.is_empty() && font.width(words) + entries::PADDING <= area.width());
        words.map(|words| Mark::from(Label::new("", area.centre(), words, font, colour)))
    };
    let (mut marks, mut terms) = (Vec::new(), Vec::new());
    if base.index > Index(0) {
        let area = area(0, base.index.0);
        let mut block = Vec::from([entries::plate(area, 0, EntryState::InSnapshot, false).into()]);
        if let Some(snapshot) = sheet.moment.mechanisms.snapshots.iter().find(|it| it.server == server.id) {
            block = snapshots::marks(sheet, grid, snapshot, area);
        } else if server.has_snapshot {
            block.extend(fitting(area, [view.say(text::snapshot(base.index)), view.say(text::SNAPSHOT)], Colour::Ink));
        }
        let subject =
            if server.has_snapshot { Subject::Entry(base, EntryState::InSnapshot) } else { Subject::Part("") };
        marks.push(Group::new(subject, Point::default(), block).into());
    }
    for bar in grid.folds() {
        let mut after = base.index.0.max(bar.after);
        for (last, term) in stripes(sheet.moment, server, log, after, log.last_index().0.min(bar.last)) {
            let (area, colour) = (area(after, last), term.map_or(0, |term| view.hue(term)));
            let mut plate = entries::plate(area, colour, state_at(server, last), false);
            if grid.columns.kept.is_some_and(|conflict| conflict < last) {
                plate.pen = plate.pen.map(|pen| pen.pale(false));
            }
            marks.push(plate.into());
            if let Some(term) = term
                && !grid.has_term_above(last)
            {
                let words = entries::term_words(sheet, term, area.width() - entries::PADDING);
                let words = words.unwrap_or_else(|| (view.translate)(text::short_term(term)));
                terms.extend(fitting(area, [words, term.0.to_string()], Colour::Term(colour)));
            }
            after = last;
        }
    }
    Vec::from([Group::part("fold", marks).into(), Group::part("fold", terms).into()])
}

/// Returns the last index and the term of each stripe from `base` to `end`. Too many terms would be slivers, so then
/// only the latest one has its colour. Where terms can decrease, the first ones have.
fn stripes(moment: &Moment<'_>, server: &ServerState<'_>, log: &Log, base: u64, end: u64) -> Vec<(u64, Option<Term>)> {
    let with_grey_until = |grey: u64| {
        let (mut all, mut after) = (Vec::new(), base);
        while after < end {
            let has_term = after >= grey && all.len() < MOST_STRIPES;
            let (last, term) = stripe(moment, server, after + 1, if after < grey { grey } else { end }, has_term);
            all.push((last, term));
            after = last;
        }
        all
    };
    let all = with_grey_until(base);
    match log.term(Index(end)).filter(|_| all.len() > MOST_STRIPES && moment.has_matching_logs()) {
        Some(latest) => with_grey_until(last_up_to(log, Term(latest.0.saturating_sub(1)), base, end)),
        None => all,
    }
}

/// Returns the last index of the stripe that starts at an index, and its term. Its entries have one state, and a stripe
/// without a term is grey.
fn stripe(moment: &Moment<'_>, server: &ServerState<'_>, first: u64, end: u64, has_term: bool) -> (u64, Option<Term>) {
    let state = state_at(server, first);
    let limit = match state {
        EntryState::Committed => end.min(server.commit.0),
        EntryState::Stored => end.min(server.durable.0),
        _ => end,
    };
    let term_at = |index| server.entry(index).map(|entry| entry.term);
    let is_ordered = moment.has_matching_logs();
    let term = term_at(first).filter(|term| has_term && *term > Term(0) && (is_ordered || limit - first < SCANNED));
    let last = match (term, server.log) {
        (Some(term), Some(log)) if is_ordered => last_up_to(log, term, first, limit),
        // Only Multi-Paxos has holes, and only after the committed entries.
        (None, _) if moment.protocol == Protocol::Raft || state == EntryState::Committed => limit,
        _ => {
            let differs = |index: &u64| state_at(server, *index) != state || term.is_some() && term_at(*index) != term;
            (first..=limit).find(differs).map_or(limit, |index| index - 1)
        }
    };
    (last, term)
}

/// Returns the last index in a range whose term is at most this one. The terms of the log must not decrease.
fn last_up_to(log: &Log, term: Term, mut first: u64, mut last: u64) -> u64 {
    while first < last {
        let middle = last - (last - first) / 2;
        if log.term(Index(middle)) <= Some(term) { first = middle } else { last = middle - 1 }
    }
    first
}

/// Returns the ring around the entry that decided about a message, with the sign of the decision.
fn deciding(sheet: &Sheet<'_>, grid: &Grid, server: &ServerState<'_>) -> Option<[Mark; 3]> {
    let entry = sheet.view.deciding.filter(|entry| entry.server == server.id && grid.shows(entry.index.0))?;
    // The ring would hide the frame of a violation.
    let clash = sheet.moment.mechanisms.violation.as_ref();
    if !sheet.view.is_whiteboard && clash.is_some_and(|clash| clash.facts.contains(&(server.id, Some(entry.index)))) {
        return None;
    }
    let area = Rect::around(point(grid.middle(entry.index.0), 0.0), grid.width, grid.height).grown(2.5);
    let corner = point(area.left, area.top);
    Some([
        Shape::plate(area, 10.0).named("deciding").lined(Pen::new(Colour::Ink, 2.5)).into(),
        Shape::plate(Rect::around(corner, 16.0, 16.0), 8.0).filled(Colour::Card).into(),
        // A cross at a corner would look like a button that removes the entry.
        if entry.passes { YES } else { BARRED }.lined(corner, Colour::Ink, 1.8),
    ])
}

/// Returns what the leader believes about a log, in the leader's colour: a bracket after `matchIndex`, and an arrowhead
/// before `nextIndex`.
fn progress(sheet: &Sheet<'_>, grid: &Grid, server: &ServerState<'_>) -> Option<Mark> {
    let (next, matched) = server.progress?;
    let mut path = String::new();
    if grid.shows(matched.0) {
        trace_match(&mut path, point(grid.edge(matched.0), 0.0), grid.height / 2.0);
    }
    let has_pointer = sheet.moment.mechanisms.next_index(server.id).is_some();
    if !has_pointer && (grid.shows(next.0) || grid.shows(next.0.saturating_sub(1))) {
        let x = if grid.shows(next.0) { grid.edge(next.0) - grid.step } else { grid.edge(next.0.saturating_sub(1)) };
        let is_free = next > server.last().index && server.replaced.is_none();
        trace_next(&mut path, point(x, if is_free { 0.0 } else { -grid.height / 2.0 }));
    }
    Some(Shape::path(path).named("next").lined(Pen::new(sheet.view.colour_of(sheet.moment.leader()?.term), 1.6)).into())
}

/// Returns a flag before the column of a `nextIndex` that has a label.
fn next_pointer(grid: &Grid, next: Index) -> Option<[Mark; 2]> {
    let x = if grid.shows(next.0) { grid.edge(next.0) - grid.step } else { grid.edge(next.0.saturating_sub(1)) };
    let top = -grid.height / 2.0;
    let pole = Shape::path(path(&[("M", x), (" ", top - 5.0), ("V", -top)], "")).named("next-index");
    let marks = [pole.lined(Pen::new(Colour::Ink, 2.0)).into(), NEXT.filled(point(x + 4.0, top), Colour::Ink)];
    (grid.shows(next.0) || grid.shows(next.0.saturating_sub(1))).then_some(marks)
}

/// Adds the sign for `matchIndex` to a path.
pub fn trace_match(path: &mut String, at: Point, half: f64) {
    add_steps(path, &[("M", at.x - 3.0), (" ", at.y - half - 1.0), ("h3v", 2.0 * half + 2.0)], "h-3");
}

/// Adds the sign for `nextIndex` to a path.
pub fn trace_next(path: &mut String, at: Point) {
    add_steps(path, &[("M", at.x + 4.0), (" ", at.y - 3.5)], "l5 3.5l-5 3.5z");
}
