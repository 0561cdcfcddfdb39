//! The facts of the cluster, which stand under the logs and never in a server's row: the copies of an entry, and the
//! entries that are committed.

use alloc::vec::Vec;

use raft_core::{Index, Payload, Position, ServerId, Tally};

use super::columns::Grid;
use super::glyphs::{self, MOST_PIPS};
use super::{Layer, Line, Sheet};
use crate::caption::Caption;
use crate::geometry::{Point, Rect, bounded, path, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, Group, Label, Mark, Pen, Shape, Subject};
use crate::moment::{Counted, Load, RaftPart, ServerState, Standing};
use crate::seating::Island;
use crate::subjects::Held;
use crate::text;

/// The width of a pip.
const PIP: f64 = 13.0;

/// Names a committed entry that no server has any more.
pub fn draw_loss(sheet: &mut Sheet<'_>, grid: &Grid) {
    let (moment, seating) = (sheet.moment, sheet.seating);
    if !sheet.view.has_facts || moment.history.is_none() {
        return;
    }
    if let Some(((at, entry), island)) = moment.lost().last().zip(seating.islands.iter().rfind(|it| it.has_foot())) {
        let (font, words) = (
            Font::bold(sheet.view.smallest()),
            sheet.view.say(text::lost(moment.name_of(at.index, entry), moment.parts)),
        );
        let at = point(grid.right, island.rows_bottom + island.foot - 13.0);
        let label = Label::new("lost", at, font.fit(words, grid.right - 12.0), font, Colour::Fault);
        sheet.offer(Layer::Facts, label.anchored(Anchor::End));
    }
}

/// Counts the copies of one entry under each island.
pub fn draw_counts(sheet: &mut Sheet<'_>, grid: &Grid) {
    let (moment, seating) = (sheet.moment, sheet.seating);
    if !sheet.view.has_facts || moment.history.is_none() || !moment.parts.has(RaftPart::Counts) {
        return;
    }
    let named = sheet.subjects.named_entries();
    let mut counted = Vec::new();
    let led = |has_leader: bool| {
        seating.islands.iter().filter(move |it| guide(moment, it).is_some_and(ServerState::leads) == has_leader)
    };
    for island in led(true).chain(led(false)).filter(|island| island.has_foot()) {
        let mut uncounted = named.iter().filter(|held| grid.shows(held.at.index.0) && !counted.contains(&held.at));
        let mut chosen = uncounted.find_map(|held| copy_in(moment, island, held.at));
        if chosen.is_none() && !sheet.subjects.limits_counts() {
            chosen = next_to_commit(sheet, grid, island).filter(|held| !counted.contains(&held.at));
        }
        let Some(Held { holder, at, entry }) = chosen else { continue };
        let Some(members) = holder.members.or(moment.members) else { continue };
        counted.push(at);
        let (copies, standing) = moment.standing(members, at.index, entry);
        let caption = Caption::of_entry_or_index(moment, at.index, entry);
        draw_count(sheet, grid, island, at, Count { caption, copies, standing });
    }
}

/// Returns the server of an island whose log matters most: its leader, or the one with the latest log.
fn guide<'m>(moment: &'m crate::Moment<'m>, island: &Island) -> Option<&'m ServerState<'m>> {
    let servers = island.servers.iter().filter_map(|id| moment.server(*id));
    servers.max_by_key(|server| (server.leads().then_some(server.term), server.last()))
}

/// Returns the copy of an entry in an island, if possible that of its [`guide`].
fn copy_in<'m>(moment: &'m crate::Moment<'m>, island: &Island, at: Position) -> Option<Held<'m>> {
    let others = island.servers.iter().filter_map(|id| moment.server(*id));
    let servers = guide(moment, island).into_iter().chain(others);
    servers.filter_map(|server| Held::of(server, at.index.0)).find(|held| held.at == at)
}

/// Returns the first entry of an island that is not committed, or else the latest write.
fn next_to_commit<'s>(sheet: &Sheet<'s>, grid: &Grid, island: &Island) -> Option<Held<'s>> {
    let moment = sheet.moment;
    let guide = guide(moment, island)?;
    let is_writing = moment.messages.iter().any(|it| matches!(it.load, Load::Operation(_)));
    let mut fallback = None;
    for held in (grid.columns.first..=grid.last_shown()).filter_map(|index| Held::of(guide, index)) {
        // Nobody has asked for an entry that was only drawn.
        if moment.is_drawn(held.entry) {
            continue;
        }
        let is_open = !moment.is_committed(held.at.index, held.entry);
        let is_write = held.entry.payload != Payload::Noop;
        if is_open && is_write {
            return Some(held);
        }
        // A count of the no-op would pass for the count of a write that is still on its way.
        let is_due = if is_write { held.at == guide.last() } else { is_open && !is_writing };
        if is_due && fallback.is_none() {
            fallback = Some(held);
        }
    }
    fallback
}

/// The copies of an entry.
struct Count<'a> {
    caption: Caption<'a>,
    copies: Counted,
    standing: Standing,
}

/// Adds the copies in one set of voters to a line: as pips, or in words if they are many.
fn add_copies(line: &mut Line, sheet: &Sheet<'_>, set: &'static str, copies: Tally, colour: Colour) {
    let font = Font::regular(sheet.view.smallest());
    if !set.is_empty() {
        line.add_text(7.0, Label::new("set", Point::default(), sheet.view.say(set), font, Colour::Soft));
    }
    if copies.of <= MOST_PIPS {
        let step = PIP.min(66.0 / copies.of as f64);
        let centre = line.make_room(4.0, glyphs::pips_width(copies, step));
        glyphs::add_pips(&mut line.marks, centre, copies, step, colour);
    } else {
        line.add_text(
            6.0,
            Label::new("copies", Point::default(), sheet.view.say(text::tally(copies)), font, Colour::Ink),
        );
    }
}

fn draw_count(sheet: &mut Sheet<'_>, grid: &Grid, island: &Island, at: Position, count: Count<'_>) {
    let (view, x, font) = (sheet.view, grid.middle(at.index.0), Font::bold(sheet.view.smallest()));
    let (mut line, colour) = (Line::default(), Colour::of(sheet.moment.parts.term_of_entry(at.term)));
    // The band under the column also names the entry.
    if count.copies.old.is_none() || sheet.seating.width >= 600.0 {
        line.add_text(
            0.0,
            Label::new(
                "cmd",
                Point::default(),
                font.fit_pair(view.say_within(count.caption, font, 76.0), 76.0),
                font,
                colour,
            ),
        );
    }
    if let Some(old) = count.copies.old {
        add_copies(&mut line, sheet, text::OLD, old, colour);
    }
    add_copies(&mut line, sheet, count.copies.old.map_or("", |_| text::NEW), count.copies.voters, colour);
    let standing = view.say(text::standing(count.standing, count.copies, sheet.moment.parts));
    let standing = Label::new("standing", Point::default(), standing, font, Colour::Ink);
    // The count of a committed entry stands below the bracket, which reaches its column.
    let is_in_column = count.standing != Standing::Committed
        && grid.step >= 120.0
        && island.foot > 40.0
        && line.width.max(font.width(&standing.words)) <= grid.step;
    let (left, y) = if is_in_column {
        line.marks.push(Label { at: point(line.width / 2.0, 21.0), ..standing }.into());
        (x - line.width / 2.0, island.rows_bottom + 10.0)
    } else {
        line.add_text(7.0, standing);
        let left = bounded(x - line.width / 2.0, 6.0, sheet.seating.width - 8.0 - line.width);
        (left, island.rows_bottom + island.foot - 13.0)
    };
    let area = match is_in_column {
        true => Rect::around(point(x, y + 11.0), grid.step - 6.0, 38.0),
        false => Rect::new(left, y - 8.0, left + line.width, y + 8.0),
    };
    if !sheet.claim(area) {
        return;
    }
    let top = if island.top == 0.0 { island.rows_top - 23.0 } else { island.rows_top };
    let bottom = if is_in_column { area.bottom + 3.0 } else { y - 9.0 };
    let band =
        Shape::plate(Rect::new(x - grid.step / 2.0, top, x + grid.step / 2.0, bottom), grid.step.min(60.0) / 5.0);
    sheet.add(Layer::Ground, band.named("counted").filled(Colour::Faint).into());
    sheet.add(Layer::Facts, Group::new(Subject::Count(at), point(left, y), line.marks).into());
}

/// Draws the bracket under the entries that are committed in the cluster.
pub fn draw_bracket(sheet: &mut Sheet<'_>, grid: &Grid) {
    let (moment, seating, view) = (sheet.moment, sheet.seating, sheet.view);
    let Some(history) = moment.history.filter(|_| view.has_facts && moment.parts.has(RaftPart::Commits)) else {
        return;
    };
    let last = moment.lost().next().map_or(history.committed(), |(lost, _)| lost.index.previous());
    let Some(entry) = history.committed_entry(last) else { return };
    // Under two entries that conflict, the bracket would not tell which one is committed.
    let is_disputed = |(id, index): &(ServerId, Option<Index>)| {
        let pair = index.and_then(|index| moment.server(*id)?.entry(index.0).zip(history.committed_entry(index)));
        pair.is_some_and(|(own, committed)| own != committed) && *index <= Some(last)
    };
    if moment.mechanisms.violation.iter().flat_map(|clash| &clash.facts).any(is_disputed) {
        return;
    }
    // Of the islands that have these entries, it stands under the one with the most copies.
    let copies = |island: &&Island| {
        island.servers.iter().filter_map(|id| moment.server(*id)).filter(|it| moment.has(it, last, entry)).count()
    };
    let Some(island) = seating.islands.iter().max_by_key(copies).filter(|island| copies(island) > 0) else { return };
    let y = island.rows_bottom + 5.0;
    let is_folded = last.0 < grid.columns.first;
    let margin = if is_folded { 1.0 } else { (grid.step - grid.width) / 2.0 };
    let left = grid.left + margin;
    let right = grid.edge(last.0) - margin;
    if right <= left || !sheet.is_free(Rect::new(left, y - 1.0, right - 8.0, y)) {
        return;
    }
    let (font, middle) = (Font::regular(view.smallest()), (left + right) / 2.0);
    let places = [text::IN_CLUSTER, text::COMMITTED].into_iter().flat_map(|words| {
        let words = view.say(words);
        let half = font.width(&words) / 2.0;
        let places = [middle.min(seating.width - 6.0 - half), right - 4.0 - half, left + half];
        places.map(|x| Label::new("", point(x, y + 11.0), words.clone(), font, Colour::Soft))
    });
    // Right before the count of an open entry, the words would read as "committed x=2".
    let stands_apart = |sheet: &Sheet<'_>, area: Rect| {
        let gap = Rect { left: area.right, right: area.right + 24.0, ..area };
        last.0 == moment.last_index() || !sheet.taken.iter().any(|other| other.overlaps(gap))
    };
    let Some(label) = places.into_iter().find(|label| stands_apart(sheet, label.area()) && sheet.claim(label.area()))
    else {
        return;
    };
    let bracket = Shape::path(path(&[("M", left), (" ", y - 4.0), ("v4H", right)], "v-4"));
    let marks: Vec<Mark> = Vec::from([bracket.lined(Pen::new(Colour::Soft, 1.2)).into(), label.into()]);
    sheet.add(Layer::Facts, Group::new(Subject::Committed(last), Point::default(), marks).into());
}
