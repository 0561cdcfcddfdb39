//! The facts of the cluster, which appear under the logs and never in a server's row.
//!
//! Each island (side of a partition) gets at most one *count*, such as `x=2 ●●○|○○ lacks 1 copy`: the name of an entry,
//! a *pip* for each voter, and the entry's *standing*, which says how near it is to being committed. The count is in
//! the *foot*, the room under the island's rows, and a band ties it to the entry's column. A [`Held`] is an entry
//! together with a server that has it.

use alloc::vec::Vec;
use core::ops::Range;

use raft_core::{Payload, Position, ServerId, Tally};

use super::columns::Grid;
use super::glyphs::{self, MAX_PIPS};
use super::{FOOT_INSET, GREY, Layer, Line, Sheet, entries};
use crate::caption::Caption;
use crate::geometry::{Point, Rect, bounded, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, Group, Label, Shape, Subject};
use crate::moment::{Load, Moment, RaftPart, ServerState, Standing};
use crate::seating::Island;
use crate::subjects::Held;
use crate::text;

/// The width of a pip.
const PIP: f64 = 13.0;

/// The width that the pips of one set of voters share at most.
const MAX_PIPS_WIDTH: f64 = 66.0;

/// The least height of the band above a count.
const MIN_BAND: f64 = 4.0;

/// The width to which the name of a counted entry is cut.
const MAX_NAME_WIDTH: f64 = 76.0;

/// The width of a picture from which a name fits beside the two counts of joint consensus.
const WIDE_PICTURE: f64 = 600.0;

/// A count under an island. The other facts leave out what it says.
pub struct DrawnCount {
    /// A server of the island.
    pub holder: ServerId,
    pub has_enough: bool,
    pub is_committed: bool,
}

/// Names a committed entry that no server has any more, or counts several lost writes.
pub fn draw_loss(sheet: &mut Sheet<'_>, grid: &Grid) {
    let Sheet { moment, view, seating, .. } = *sheet;
    if !view.has_facts || moment.history.is_none() {
        return;
    }
    let Some((lost, entry)) = moment.lost().last() else { return };
    let Some(island) = seating.islands.iter().rfind(|island| island.has_foot()) else { return };

    let font = Font::bold(view.smallest());
    let writes = moment.lost_writes();
    let words = match writes.len() {
        0 => text::lost(moment.name_of(lost.index, entry), moment.parts),
        1 => text::lost(moment.name_of(writes[0].0.index, writes[0].1), moment.parts),
        count => text::lost_writes(count, moment.may_have_lost_more(), moment.parts),
    };
    let words = view.say(words);
    let words = font.fit(words, grid.right - 12.0 - seating.client_column());
    let at = point(grid.right, island.rows_bottom + island.foot - FOOT_INSET);
    sheet.offer(Layer::Facts, Label::new("lost", at, words, font, Colour::Fault).anchored(Anchor::End));
}

/// Counts the copies of one entry under each island.
pub fn draw_counts(sheet: &mut Sheet<'_>, grid: &Grid) {
    let Sheet { moment, seating, .. } = *sheet;
    if !sheet.view.has_facts || moment.history.is_none() || !moment.parts.has(RaftPart::Counts) {
        return;
    }

    let mut named = sheet.subjects.named_entries();
    if sheet.view.is_sandbox {
        // A sandbox's caption names a conflict for as long as it lasts. Skip the committed entry at that index, so that
        // the count can move on to the latest write.
        named.retain(|held| grid.fork != Some(held.at.index.0) || !moment.is_committed(held.at.index, held.entry));
    }

    // An entry is counted only once, and the islands with a leader choose first.
    let has_leader = |island: &&Island| main_server(moment, island).is_some_and(ServerState::leads);
    let leaderless = seating.islands.iter().filter(|island| !has_leader(island));
    let mut counted = Vec::new();
    for island in seating.islands.iter().filter(has_leader).chain(leaderless) {
        if island.has_foot()
            && let Some(held) = entry_to_count(sheet, grid, island, &named, &counted)
            && !is_left_to_bracket(sheet, held)
        {
            counted.push(held.at);
            draw_count(sheet, grid, island, held);
        }
    }
}

/// Chooses an entry that is not `counted` yet: one that the caption has `named`, or else the next one to commit.
fn entry_to_count<'s>(
    sheet: &Sheet<'s>,
    grid: &Grid,
    island: &Island,
    named: &[Held<'_>],
    counted: &[Position],
) -> Option<Held<'s>> {
    let uncounted = named.iter().filter(|held| grid.shows(held.at.index.0) && !counted.contains(&held.at));
    let chosen = sheet.subjects.most_important(uncounted.filter_map(|held| copy_in(sheet.moment, island, held.at)));
    if chosen.is_some() || sheet.subjects.limits_counts() {
        return chosen;
    }
    next_to_commit(sheet, grid, island).filter(|held| !counted.contains(&held.at))
}

/// Returns true in a sandbox if an entry is committed and its server does not know that. A count would say "committed"
/// under an entry that looks uncommitted, and no caption would explain it, so this is the job of `bracket`.
fn is_left_to_bracket(sheet: &Sheet<'_>, Held { holder, at, entry }: Held<'_>) -> bool {
    sheet.view.is_sandbox && holder.commit < at.index && sheet.moment.is_committed(at.index, entry)
}

/// Returns the server of an island whose log matters most: its leader, or the one with the latest log.
fn main_server<'m>(moment: &'m Moment<'m>, island: &Island) -> Option<&'m ServerState<'m>> {
    servers_in(moment, island).max_by_key(|server| (server.leads().then_some(server.term), server.last()))
}

/// Returns the copy of an entry in an island, if possible that of its [`main_server`].
fn copy_in<'m>(moment: &'m Moment<'m>, island: &Island, at: Position) -> Option<Held<'m>> {
    let servers = main_server(moment, island).into_iter().chain(servers_in(moment, island));
    servers.filter_map(|server| Held::of(server, at.index.0)).find(|held| held.at == at)
}

/// Returns the first uncommitted write of an island, or else an uncommitted no-op or the write that ends the log.
fn next_to_commit<'s>(sheet: &Sheet<'s>, grid: &Grid, island: &Island) -> Option<Held<'s>> {
    let moment = sheet.moment;
    let main_server = main_server(moment, island)?;
    let is_writing = moment.messages.iter().any(|message| matches!(message.load, Load::Operation(_)));

    let mut fallback = None;
    for held in grid.columns.indexes().filter_map(|index| Held::of(main_server, index)) {
        // The scenario's author has given only the term of such an entry, so no client waits for it.
        if moment.is_drawn(held.entry) {
            continue;
        }

        let is_uncommitted = !moment.is_committed(held.at.index, held.entry);
        let is_write = held.entry.payload != Payload::Noop;
        if is_uncommitted && is_write {
            return Some(held);
        }

        // A count of the no-op would pass for the count of a write that is still on its way.
        let is_worth_counting = if is_write { held.at == main_server.last() } else { is_uncommitted && !is_writing };
        if is_worth_counting && fallback.is_none() {
            fallback = Some(held);
        }
    }
    fallback
}

/// Adds the copies in one set of voters to a line: as pips, or in words if they are many. `set` is "old" or "new" in
/// joint consensus, and otherwise empty.
fn add_copies(line: &mut Line, sheet: &Sheet<'_>, set: &'static str, copies: Tally, colour: Colour) {
    let font = Font::regular(sheet.view.smallest());
    if !set.is_empty() {
        line.add_text(7.0, Label::new("set", Point::default(), sheet.view.say(set), font, Colour::Soft));
    }

    if copies.of <= MAX_PIPS {
        let step = PIP.min(MAX_PIPS_WIDTH / copies.of as f64);
        let centre = line.make_room(4.0, glyphs::pips_width(copies, step));
        glyphs::add_pips(&mut line.marks, centre, copies, step, colour);
    } else {
        let words = sheet.view.say(text::tally(copies));
        line.add_text(6.0, Label::new("copies", Point::default(), words, font, Colour::Ink));
    }
}

/// Draws the copies of an entry under its column, and a band that ties them to it.
fn draw_count(sheet: &mut Sheet<'_>, grid: &Grid, island: &Island, held: Held<'_>) {
    let Sheet { moment, view, seating, .. } = *sheet;
    let Held { holder, at, entry } = held;
    let Some(members) = holder.members.or(moment.members) else { return };
    let (copies, standing) = moment.standing(members, at.index, entry);
    let font = Font::bold(view.smallest());
    let colour = Colour::of_term(moment.parts.term_of_entry(at.term));

    let mut line = Line::default();
    let has_room_for_name = copies.old.is_none() || seating.width >= WIDE_PICTURE;
    if has_room_for_name && let Some(name) = entry_name(sheet, grid, island, held, colour) {
        line.add_text(0.0, name);
    }

    let before_copies = line.width;
    if let Some(old) = copies.old {
        add_copies(&mut line, sheet, text::OLD, old, colour);
    }
    add_copies(&mut line, sheet, if copies.old.is_some() { text::NEW } else { "" }, copies.voters, colour);
    let middle_of_copies = (before_copies + line.width) / 2.0 + 2.0;
    let words = view.say(text::standing(standing, copies, moment.parts));
    line.add_text(7.0, Label::new("standing", Point::default(), words, font, Colour::Ink));

    // The pips are centred under the column, in the first free line of the foot.
    let x = grid.middle(at.index.0);
    let left = bounded(x - middle_of_copies, seating.foot_start(island), seating.width - 8.0 - line.width);
    for down in [FOOT_INSET, island.foot - FOOT_INSET] {
        let y = island.rows_bottom + down;
        if sheet.claim(Rect::new(left, y - 8.0, left + line.width, y + 8.0)) {
            let is_committed = standing == Standing::Committed;
            let column = x - grid.step / 2.0..x + grid.step / 2.0;
            // Inside the band, an entry that has lost this index would seem committed too.
            let band = match lowest_rival(sheet, island, held) {
                Some(edge) if is_committed => band(grid, column, edge.min(y - 9.0 - MIN_BAND)..y - 9.0),
                _ => column_band(grid, island, column, y - 9.0),
            };
            sheet.add(Layer::Ground, band.named("counted").into());
            sheet.add(Layer::Facts, Group::new(Subject::Count(at), point(left, y), line.marks).into());

            sheet.counts.push(DrawnCount { holder: holder.id, has_enough: copies.agreed, is_committed });
            return;
        }
    }
}

/// Returns the name before a count. The band is enough, unless its column has several entries or cuts their content.
fn entry_name(sheet: &Sheet<'_>, grid: &Grid, island: &Island, held: Held<'_>, colour: Colour) -> Option<Label> {
    let Sheet { moment, view, .. } = *sheet;
    let Held { at, entry, .. } = held;
    let font = Font::bold(view.smallest());
    let caption = || Caption::of_entry_or_index(moment, at.index, entry);
    let has_rival = lowest_rival(sheet, island, held).is_some();
    let is_whole = moment.is_drawn(entry) || entries::shows_whole(sheet, grid, at.index, caption());

    if has_rival || !is_whole {
        let name = view.say_within(caption(), font, MAX_NAME_WIDTH);
        Some(Label::new("cmd", Point::default(), font.fit_pair(name, MAX_NAME_WIDTH), font, colour))
    } else if view.is_sandbox {
        // The index above the column is far away, and the caption can be about something else.
        // A newcomer knows a write by its value, and would take "entry 3" for x=3.
        let name = if view.is_calm { moment.name_of(at.index, entry) } else { text::entry(at.index.0) };
        Some(Label::new("counted-entry", Point::default(), font.fit_pair(view.say(name), MAX_NAME_WIDTH), font, colour))
    } else {
        None
    }
}

/// Returns the lower edge of an island's last row that has another entry at the same index.
fn lowest_rival(sheet: &Sheet<'_>, island: &Island, Held { at, entry, .. }: Held<'_>) -> Option<f64> {
    let has_rival = |server: &&ServerState<'_>| server.entry(at.index.0).is_some_and(|other| other != entry);
    let seats = servers_in(sheet.moment, island).filter(has_rival).filter_map(|server| sheet.seating.seat(server.id));
    seats.map(|seat| seat.at.y + sheet.seating.pitch / 2.0).reduce(f64::max)
}

/// Returns the band behind a counted column. In the first island, it includes the index above the rows.
pub fn column_band(grid: &Grid, island: &Island, x: Range<f64>, bottom: f64) -> Shape {
    let top = if island.top == 0.0 { island.rows_top - 21.0 } else { island.rows_top };
    band(grid, x, top..bottom)
}

fn band(grid: &Grid, x: Range<f64>, y: Range<f64>) -> Shape {
    Shape::plate(Rect::new(x.start, y.start, x.end, y.end), grid.step.min(60.0) / 5.0).filled(Colour::Tint(GREY))
}

pub fn servers_in<'m>(moment: &'m Moment<'m>, island: &Island) -> impl Iterator<Item = &'m ServerState<'m>> {
    island.servers.iter().filter_map(|id| moment.server(*id))
}
