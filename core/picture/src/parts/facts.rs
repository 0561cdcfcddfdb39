//! The facts of the cluster, which stand under the logs and never in a server's row: the copies of an entry, and the
//! entries that are committed.

use alloc::vec::Vec;

use raft_core::{Index, Payload, Position, ServerId, Tally};

use super::columns::Grid;
use super::glyphs::{self, MOST_PIPS};
use super::{Layer, Line, Sheet, entries};
use crate::caption::Caption;
use crate::geometry::{Point, Rect, bounded, path, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, Group, Label, Mark, Pen, Shape, Subject};
use crate::moment::{Load, Moment, RaftPart, ServerState, Standing};
use crate::seating::Island;
use crate::subjects::Held;
use crate::text;

/// The width of a pip.
const PIP: f64 = 13.0;

/// A count under an island. The other facts leave out what it says.
pub struct DrawnCount {
    /// A server of the island.
    pub holder: ServerId,
    pub has_enough: bool,
    is_committed: bool,
}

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
        let label =
            Label::new("lost", at, font.fit(words, grid.right - 12.0 - seating.client_column()), font, Colour::Fault);
        sheet.offer(Layer::Facts, label.anchored(Anchor::End));
    }
}

/// Counts the copies of one entry under each island.
pub fn draw_counts(sheet: &mut Sheet<'_>, grid: &Grid) {
    let (moment, seating) = (sheet.moment, sheet.seating);
    if !sheet.view.has_facts || moment.history.is_none() || !moment.parts.has(RaftPart::Counts) {
        return;
    }
    let mut named = sheet.subjects.named_entries();
    if sheet.view.is_sandbox {
        // Its caption names a conflict for as long as that lasts, while the user watches the latest write.
        named.retain(|held| grid.fork != Some(held.at.index.0) || !moment.is_committed(held.at.index, held.entry));
    }
    let mut counted = Vec::new();
    let led = |has_leader: bool| {
        seating.islands.iter().filter(move |it| guide(moment, it).is_some_and(ServerState::leads) == has_leader)
    };
    for island in led(true).chain(led(false)).filter(|island| island.has_foot()) {
        let uncounted = named.iter().filter(|held| grid.shows(held.at.index.0) && !counted.contains(&held.at));
        let mut chosen = sheet.subjects.most_important(uncounted.filter_map(|held| copy_in(moment, island, held.at)));
        if chosen.is_none() && !sheet.subjects.limits_counts() {
            chosen = next_to_commit(sheet, grid, island).filter(|held| !counted.contains(&held.at));
        }
        if let Some(held) = chosen
            && !is_left_to_bracket(sheet, held)
        {
            counted.push(held.at);
            draw_count(sheet, grid, island, held);
        }
    }
}

/// Returns true for a commit that its island does not know. No author explains "committed" under its dashed entries.
fn is_left_to_bracket(sheet: &Sheet<'_>, Held { holder, at, entry }: Held<'_>) -> bool {
    sheet.view.is_sandbox && holder.commit < at.index && sheet.moment.is_committed(at.index, entry)
}

/// Returns the server of an island whose log matters most: its leader, or the one with the latest log.
fn guide<'m>(moment: &'m Moment<'m>, island: &Island) -> Option<&'m ServerState<'m>> {
    servers_in(moment, island).max_by_key(|server| (server.leads().then_some(server.term), server.last()))
}

/// Returns the copy of an entry in an island, if possible that of its [`guide`].
fn copy_in<'m>(moment: &'m Moment<'m>, island: &Island, at: Position) -> Option<Held<'m>> {
    let servers = guide(moment, island).into_iter().chain(servers_in(moment, island));
    servers.filter_map(|server| Held::of(server, at.index.0)).find(|held| held.at == at)
}

/// Returns the first entry of an island that is not committed, or else the latest write.
fn next_to_commit<'s>(sheet: &Sheet<'s>, grid: &Grid, island: &Island) -> Option<Held<'s>> {
    let moment = sheet.moment;
    let guide = guide(moment, island)?;
    let is_writing = moment.messages.iter().any(|it| matches!(it.load, Load::Operation(_)));
    let mut fallback = None;
    for held in grid.columns.indexes().filter_map(|index| Held::of(guide, index)) {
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

/// Draws the copies of an entry under its column, and a band that ties them to it.
fn draw_count(sheet: &mut Sheet<'_>, grid: &Grid, island: &Island, Held { holder, at, entry }: Held<'_>) {
    let Sheet { moment, view, seating, .. } = *sheet;
    let Some(members) = holder.members.or(moment.members) else { return };
    let (copies, standing) = moment.standing(members, at.index, entry);
    let font = Font::bold(view.smallest());
    let colour = view.colour_of(moment.parts.term_of_entry(at.term));
    let mut line = Line::default();
    // The band names the entry, unless its column has several or cuts their content.
    let has_rival = servers_in(moment, island).any(|it| it.entry(at.index.0).is_some_and(|other| other != entry));
    let caption = || Caption::of_entry_or_index(moment, at.index, entry);
    let is_whole = moment.is_drawn(entry) || entries::shows_whole(sheet, grid, at.index, caption());
    let has_room = copies.old.is_none() || seating.width >= 600.0;
    if (has_rival || !is_whole) && has_room {
        let name = view.say_within(caption(), font, 76.0);
        line.add_text(0.0, Label::new("cmd", Point::default(), font.fit_pair(name, 76.0), font, colour));
    } else if view.is_sandbox && has_room {
        // The indexes are far above, and no caption may name the entry.
        line.add_text(
            0.0,
            Label::new("counted-entry", Point::default(), view.say(text::entry(at.index.0)), font, colour),
        );
    }
    let before_copies = line.width;
    if let Some(old) = copies.old {
        add_copies(&mut line, sheet, text::OLD, old, colour);
    }
    add_copies(&mut line, sheet, copies.old.map_or("", |_| text::NEW), copies.voters, colour);
    let middle_of_copies = (before_copies + line.width) / 2.0 + 2.0;
    let is_made_in_sandbox = view.is_sandbox || view.labels.starts_at_stop;
    // More copies would not help an entry whose index is taken.
    let is_beaten = is_made_in_sandbox && standing == Standing::Few && moment.conflicts_with_commit(at);
    let words = view.say(if is_beaten { text!("in conflict") } else { text::standing(standing, copies, moment.parts) });
    line.add_text(7.0, Label::new("standing", Point::default(), words, font, Colour::Ink));

    let x = grid.middle(at.index.0);
    let left = bounded(x - middle_of_copies, 6.0, seating.width - 8.0 - line.width);
    let heights = [13.0, island.foot - 13.0].map(|down| island.rows_bottom + down);
    let Some(y) = heights.into_iter().find(|y| sheet.claim(Rect::new(left, y - 8.0, left + line.width, y + 8.0)))
    else {
        return;
    };
    let top = if island.top == 0.0 { island.rows_top - 21.0 } else { island.rows_top };
    let band = Rect::new(x - grid.step / 2.0, top, x + grid.step / 2.0, y - 9.0);
    let band = Shape::plate(band, grid.step.min(60.0) / 5.0).named("counted");
    sheet.add(Layer::Ground, band.filled(Colour::Tint(0)).into());
    sheet.add(Layer::Facts, Group::new(Subject::Count(at), point(left, y), line.marks).into());
    let is_committed = standing == Standing::Committed;
    sheet.counts.push(DrawnCount { holder: holder.id, has_enough: copies.agreed, is_committed });
}

fn servers_in<'m>(moment: &'m Moment<'m>, island: &Island) -> impl Iterator<Item = &'m ServerState<'m>> {
    island.servers.iter().filter_map(|id| moment.server(*id))
}

/// Returns true if a row has an entry up to an index that is not the committed one.
fn has_uncommitted_up_to(moment: &Moment<'_>, grid: &Grid, server: &ServerState<'_>, last: Index) -> bool {
    let end = last.min(server.last().index).0;
    let mut indexes = (grid.columns.first..=end.min(grid.last_shown())).chain([end]);
    indexes.any(|index| server.entry(index).is_some_and(|entry| !moment.is_committed(Index(index), entry)))
}

/// Draws the bracket under the entries that are committed in the cluster, where neither the rows nor a count say it.
pub fn draw_bracket(sheet: &mut Sheet<'_>, grid: &Grid) {
    let (moment, seating, view) = (sheet.moment, sheet.seating, sheet.view);
    let Some(history) = moment.history.filter(|_| view.has_facts && moment.parts.has(RaftPart::Commits)) else {
        return;
    };
    if sheet.counts.iter().any(|count| count.is_committed) {
        return;
    }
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
    let holders = |island| servers_in(moment, island).filter(|it| moment.has(it, last, entry));
    let Some(island) = seating.islands.iter().max_by_key(|island| holders(island).count()) else { return };
    let is_news = holders(island).any(|holder| holder.commit < last);
    if !is_news || servers_in(moment, island).any(|server| has_uncommitted_up_to(moment, grid, server, last)) {
        return;
    }
    let y = island.rows_bottom + 5.0;
    let is_folded = last.0 < grid.columns.first && !grid.shows(last.0);
    let margin = if is_folded { 1.0 } else { (grid.step - grid.width) / 2.0 };
    let left = grid.left + margin;
    let right = grid.edge(last.0) - margin;
    if right <= left || !sheet.is_free(Rect::new(left, y - 1.0, right, y - 0.5)) {
        return;
    }
    let font = Font::regular(view.smallest());
    let long = sheet.fitting(&[text::IN_CLUSTER.into()], font, right - left);
    // The words never reach under a later column.
    let places = long.into_iter().chain([view.say(text::COMMITTED)]).flat_map(|words| {
        let half = font.width(&words) / 2.0;
        let places = [(left + right) / 2.0, left + half].map(|x| x.min(right - half));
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
