//! The key: one line that explains the signs in this picture.
//!
//! Its items are listed by importance, and those without room are left out. A *still* (a picture in which time does not
//! run) explains exactly the signs of its messages, whereas a moving picture has items that seldom change.
//! A calm view keeps those in a pause, unless a message has an unusual sign.

use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

use raft_core::{Index, ServerId};
use raft_sim_scenario::text::Text;

use super::columns::Grid;
use super::glyphs::{self, NEXT, NO, YES};
use super::messages::{Dots, held_sign};
use super::{FOOT_INSET, GREY, Layer, Line, Sheet, checks, entries, logs, network, rails, servers};
use crate::entry_size::{PADDING, TWO_LINES};
use crate::geometry::{Point, Rect, path, point};
use crate::lettering::Font;
use crate::marks::{Colour, EntryState, Group, Label, Mark, Pen, Shape, Subject, hue};
use crate::mechanisms::Mechanism;
use crate::moment::{RaftPart, ServerState};
use crate::seating::reserved::lease_height;
use crate::text;
use crate::view::Arrangement;
use crate::wording::{Length, Wording};

/// Below this width, the key uses its short words, so that it has room for a third sign.
const NARROW: f64 = 480.0;

/// The width from which the line also has room for the terms and the progress of the followers.
const ROOM_FOR_ALL: f64 = 880.0;

/// The space before the first item, and between two items.
const GAP: f64 = 14.0;

/// The space that the key keeps free on both sides, in a line that it shares with the counts of rails.
const BESIDE_COUNTS: f64 = 11.0;

/// The space between a sign and its words.
const AFTER_SIGN: f64 = 5.0;

/// The widths at which the bar of folded entries can have room for "t1", but lacks it for "term 1".
const SHORT_TERM_FOLDS: Range<f64> = 22.0..100.0;

/// The distance between two columns from which the key assumes that entries say "term 1", and not "t1".
const STEP_FOR_LONG_TERMS: f64 = 52.0;

#[derive(Clone, Copy)]
enum Sign {
    Nothing,
    Entry(EntryState),
    Dot,
    HollowDot,
    Tick,
    Answers,
    Held,
    Lost,
    SlowLink,
    Check { passes: bool },
    Timer,
    Stream,
    BlockedStream,
    Progress,
    NextIndex,
}

/// The signs that the messages of a picture use.
#[derive(Clone, Copy, Default)]
pub struct MessageSigns {
    /// A dot for a heartbeat.
    pub heartbeat: bool,
    /// A dot for another request, which has no room for words.
    pub request: bool,
    /// A hollow dot.
    pub reply: bool,
    /// A tick or cross without words.
    pub answer: bool,
    pub held: bool,
    /// The cross of a lost message.
    pub lost: bool,
    /// The cross of a message that is still in flight on a cut link.
    pub cut: bool,
    /// The number in "(3×)", on one of the shapes that stand for several messages.
    pub queued: Option<usize>,
    /// The index on one of the replies that have no room for the word "entry".
    pub short_index: Option<Index>,
}

/// A sign with its meaning.
type Item = (Sign, Wording);

fn item(sign: Sign, words: impl Into<Text>) -> Item {
    (sign, Wording::same(words.into()))
}

/// Draws the key. The logs and the links must be drawn already, because it looks for their shapes by name.
pub fn draw(sheet: &mut Sheet<'_>, grid: Option<&Grid>, signs: MessageSigns) {
    if !sheet.view.has_key {
        return;
    }

    let mut items = if sheet.moment.mechanisms.has_basic_key {
        Vec::from([
            item(Sign::Entry(EntryState::Stored), text::STORED),
            (Sign::Entry(EntryState::Committed), text::known(sheet.moment.parts)),
        ])
    } else if sheet.view.is_moving || (sheet.view.is_calm && !has_unusual_signs(sheet, signs)) {
        items_in_motion(sheet, grid)
    } else {
        items_of_still(sheet, grid, signs)
    };
    if sheet.view.explains_ring {
        // Beside a caption about an entry, "no x" reads as a missing copy, and the votes read as copies.
        items.push(item(Sign::Nothing, text!("circle: applied value")));
        items.push(item(Sign::Nothing, text!("row of dots: votes")));
    }
    draw_line(sheet, items, main_line(sheet));

    if is_on_lease_axis(sheet)
        && let Some((grid, y)) = grid.zip(lowest_foot_line(sheet))
    {
        let items = log_items(sheet, grid);
        draw_line(sheet, items, y);
    }
}

/// Returns the y coordinate of the key. A low picture has no line for it, so it uses what is free under the rows.
fn main_line(sheet: &Sheet<'_>) -> f64 {
    let seating = &sheet.seating;
    let ends_with_row = !is_on_lease_axis(sheet) && seating.islands.last().is_some_and(|island| !island.has_foot());
    seating.legend_y.or(lowest_foot_line(sheet).filter(|_| ends_with_row)).unwrap_or(seating.height - 11.0)
}

/// Returns the y coordinate of the lowest line under a row. Of many islands, only the largest has one.
fn lowest_foot_line(sheet: &Sheet<'_>) -> Option<f64> {
    let island = sheet.seating.islands.iter().rfind(|island| island.has_foot())?;
    Some(island.rows_bottom + island.foot - FOOT_INSET)
}

/// Returns true if the messages or links have a sign that the key of a moving picture does not explain.
fn has_unusual_signs(sheet: &Sheet<'_>, signs: MessageSigns) -> bool {
    let MessageSigns { heartbeat: _, reply: _, request, answer, held, lost, cut, queued, short_index } = signs;
    let has_shortened_token = request || answer || queued.is_some() || short_index.is_some();
    has_shortened_token || held || lost || cut || sheet.has_shape(Layer::Links, "cut")
}

/// Returns true if the key shares its line with the times of leases, where the sign of an entry would pass for a bar.
fn is_on_lease_axis(sheet: &Sheet<'_>) -> bool {
    sheet.seating.legend_y.is_none() && lease_height(sheet.moment, sheet.view) > 0.0
}

/// Draws as many items as have room at a height.
fn draw_line(sheet: &mut Sheet<'_>, items: Vec<Item>, y: f64) {
    let font = Font::regular(sheet.view.smallest());
    let leader_hue = sheet.moment.leader().map_or(GREY, |leader| hue(leader.term));
    let lengths: &[Length] = if sheet.seating.width < NARROW || sheet.seating.legend_y.is_none() {
        &[Length::Short]
    } else {
        &[Length::Long, Length::Short]
    };

    let mut line = Line::default();
    let mut drawn = Vec::new();
    for (sign, wording) in items {
        for length in lengths {
            let words = sheet.view.say(wording.get(*length));
            let area = Rect::new(GAP, y - 8.0, GAP + AFTER_SIGN + sign.width() + font.width(&words), y + 8.0);
            if let Some(gap) = gap_before_item(sheet, &line, sign, area) {
                let at = line.make_room(gap, sign.width());
                sign.add(&mut line.marks, at, leader_hue);
                line.add_text(AFTER_SIGN, Label::new("", Point::default(), words, font, Colour::Soft));
                drawn.push(sign);
                break;
            }
        }
    }

    // Alone after the size of a partition's side, the word would read as "a majority stored".
    let follows_size = sheet.seating.legend_y.is_none() && sheet.seating.islands.len() > 1;
    if follows_size && matches!(drawn[..], [Sign::Entry(EntryState::Stored)]) {
        line = Line::default();
    }
    sheet.add(Layer::Ground, Group::new(Subject::Part("legend"), point(GAP, y), line.marks).into());
}

/// Returns the least gap after a line at which an item has room. `area` is its area as the first item.
fn gap_before_item(sheet: &Sheet<'_>, line: &Line, sign: Sign, area: Rect) -> Option<f64> {
    let min_gap = if line.width > 0.0 { GAP } else { 0.0 };
    // Without a line of its own, the key moves right past the facts under the rows, by up to 632 px in steps of 8.
    // Between the counts of rails and their words, an item would read as one of them, so there the key stays in one
    // piece. Only the sign of a lost message may stand apart, because the picture would be unclear without it.
    let is_beside_counts = sheet.seating.legend_y.is_none() && rails::shown(sheet).is_some();
    let must_adjoin = is_beside_counts && line.width > 0.0 && !matches!(sign, Sign::Lost);
    let tries: u8 = if sheet.seating.legend_y.is_some() || must_adjoin { 1 } else { 80 };

    let margin = if is_beside_counts { BESIDE_COUNTS } else { 0.0 };
    let area = Rect { left: area.left - margin, right: area.right + margin, ..area };
    let mut gaps = (0..tries).map(|step| min_gap + 8.0 * f64::from(step));
    gaps.find(|gap| sheet.is_free(area.moved(point(line.width + gap, 0.0))))
}

fn items_of_still(sheet: &Sheet<'_>, grid: Option<&Grid>, signs: MessageSigns) -> Vec<Item> {
    let mut items = message_items(sheet, signs);
    items.extend(link_items(sheet));
    if let Some(index) = signs.short_index {
        items.push(item(Sign::Tick, text!("[{index}]: entry {index}", index)));
    }
    add_timer_and_log_items(&mut items, sheet, grid);
    if !sheet.view.is_sandbox {
        return items;
    }

    // The items for entries come first, so that they do not move or vanish with the messages of each pause.
    let (entries, others): (Vec<_>, Vec<_>) = items.into_iter().partition(|(sign, _)| matches!(sign, Sign::Entry(_)));
    entries.into_iter().chain(others).collect()
}

fn items_in_motion(sheet: &Sheet<'_>, grid: Option<&Grid>) -> Vec<Item> {
    let mut items = link_items(sheet);
    add_timer_and_log_items(&mut items, sheet, grid);

    // The signs of single messages would come and go too fast to be read, so only the dots have items.
    let has_timers = sheet.moment.servers.iter().any(|server| server.timer.is_some());
    let has_dots = has_timers && sheet.view.arrangement != Arrangement::Logs && !sheet.is_busy();
    if has_dots && sheet.seating.legend_y.is_some() {
        // Beside a followed message, every request is a dot.
        let has_followed = sheet.moment.messages.iter().any(|message| message.is_followed);
        let dot = if has_followed { item(Sign::Dot, text!("request")) } else { item(Sign::Dot, text::HEARTBEAT) };

        // The dots matter least. But where there is room for all, the items that come and go must not push them around.
        let committed = items.iter().position(|(sign, _)| matches!(sign, Sign::Entry(EntryState::Committed)));
        let position = match committed {
            Some(committed) if sheet.view.is_calm && sheet.seating.width >= ROOM_FOR_ALL => committed + 1,
            _ => items.len(),
        };
        items.insert(position, dot);
        items.insert(position + 1, item(Sign::HollowDot, text::REPLY));
    }

    items.extend(check_items(sheet));
    items
}

fn add_timer_and_log_items(items: &mut Vec<Item>, sheet: &Sheet<'_>, grid: Option<&Grid>) {
    let has_timers = sheet.moment.parts.has(RaftPart::Timers);
    if has_timers && sheet.seating.legend_y.is_some() && sheet.view.arrangement == Arrangement::Ring {
        items.push(item(Sign::Timer, text::TIMER));
    }
    if !is_on_lease_axis(sheet)
        && let Some(grid) = grid
    {
        items.extend(log_items(sheet, grid));
    }
}

fn message_items(sheet: &Sheet<'_>, signs: MessageSigns) -> Vec<Item> {
    let mut items = Vec::new();
    if signs.request {
        items.push(item(Sign::Dot, text!("request")));
    } else if signs.heartbeat {
        items.push(item(Sign::Dot, text::HEARTBEAT));
    }
    if signs.reply {
        items.push(item(Sign::HollowDot, text::REPLY));
    }
    if signs.answer {
        items.push(item(Sign::Answers, text!("yes, no")));
    }
    if signs.held {
        items.push(item(Sign::Held, if sheet.view.is_whiteboard { text!("waiting") } else { text!("delayed") }));
    }

    match (signs.lost, signs.cut || sheet.has_shape(Layer::Links, "cut")) {
        (true, true) => items.push(item(Sign::Lost, text!("lost, or cut"))),
        (true, false) => items.push(item(Sign::Lost, text!("lost"))),
        (false, true) => items.push(item(Sign::Lost, text!("cut link"))),
        (false, false) => {}
    }

    items.extend(check_items(sheet));
    if let Some(n) = signs.queued {
        items.push(item(Sign::Nothing, text!("({n}×): {n} messages", n)));
    }
    items
}

fn check_items(sheet: &Sheet<'_>) -> Vec<Item> {
    let mut items = Vec::new();
    if sheet.moment.checks.is_empty() {
        return items;
    }

    if sheet.has_shape(Layer::Logs, "check-passes") {
        // No caption of a sandbox gives the check the name that it has in the paper.
        let long =
            if sheet.view.is_sandbox { text!("consistency check passed") } else { text!("previous entry matches") };
        items.push((Sign::Check { passes: true }, Wording { long, short: text!("match") }));
    }
    if sheet.has_shape(Layer::Logs, "check-fails") {
        let long = if sheet.view.is_sandbox {
            text!("consistency check failed")
        } else {
            text!("previous entry does not match")
        };
        items.push((Sign::Check { passes: false }, Wording { long, short: text!("no match") }));
    }
    items
}

fn link_items(sheet: &Sheet<'_>) -> Vec<Item> {
    let mut items = Vec::new();
    if sheet.view.arrangement == Arrangement::Logs {
        return items;
    }

    let blocked = network::blocked_streams(sheet).len();
    if blocked > 0 {
        items.push(item(Sign::BlockedStream, text!("blocked stream")));
    }
    if network::open_streams(sheet).len() > blocked {
        items.push(item(Sign::Stream, text::STREAM));
    }
    if !network::slow_links(sheet).is_empty() {
        items.push(item(Sign::SlowLink, text::SLOW_LINK));
    }
    items
}

fn log_items(sheet: &Sheet<'_>, grid: &Grid) -> Vec<Item> {
    let moment = sheet.moment;
    let mut items = Vec::new();
    // A calm view explains its entries before the first one comes, so that the key does not change then.
    if grid.columns.last == 0 && !sheet.view.is_calm {
        return items;
    }

    // An author's figure explains only the signs that it has.
    let has_stored = |server: &ServerState<'_>| server.commit < server.durable.min(server.last().index);
    if !moment.has_chosen_parts || sheet.view.is_chapter() || moment.servers.iter().any(has_stored) {
        items.push(item(Sign::Entry(EntryState::Stored), text::STORED));
    }
    if sheet.view.is_calm || moment.servers.iter().any(|server| server.commit > Index(0)) {
        items.push((Sign::Entry(EntryState::Committed), text::known(moment.parts)));
    }

    // The signs that come and go stand last, so that they move little.
    if moment.parts.has(RaftPart::EntryTerms) {
        items.extend(term_item(sheet, grid));
    }
    if let Some(leader) = moment.leader()
        && moment.servers.iter().any(|server| sheet.subjects.shows_progress(server.id))
        && moment.servers.len() > 1
    {
        items.push(item(Sign::Progress, text::progress(leader.id, moment.is_pipelined)));
    }

    if !moment.mechanisms.next_indexes.is_empty() && sheet.has_shape(Layer::Logs, "next-index") {
        let position = if sheet.view.is_moving { items.len() } else { 0 };
        let words = Wording { long: text!("the leader's nextIndex"), short: Text::verbatim("nextIndex") };
        items.insert(position, (Sign::NextIndex, words));
    }

    // Where an author shows the disks, this sign matters most. Elsewhere, an unsaved entry at index 1 does not count.
    let is_subject = moment.mechanisms.set.is_about(Mechanism::Durability) && moment.has_chosen_parts;
    let ignored = Index(u64::from(!is_subject));
    if moment.servers.iter().any(|server| server.durable.max(ignored) < server.last().index) {
        items.insert(if is_subject { 0 } else { items.len() }, item(Sign::Entry(EntryState::Unsaved), text::UNSAVED));
    }
    items
}

/// Returns the item that explains a term written as `1` or `t1`; `None` if the logs need none.
///
/// It estimates from the grid what `Cell::labels` in `entries.rs` and `folds::marks` write, so it must follow changes
/// there. A wrong estimate only affects this item.
fn term_item(sheet: &Sheet<'_>, grid: &Grid) -> Option<Item> {
    // These are the visible indexes and the last folded one.
    let mut indexes = (grid.columns.first - 1).max(1)..=grid.last_shown().min(grid.columns.last);
    let are_all_terms_above = indexes.all(|index| grid.has_term_above(index));
    if are_all_terms_above && !grid.terms.iter().any(|heading| heading.is_short) {
        return None;
    }

    // Folded entries state their terms only if they have no heading. Such a heading always starts at index 1.
    let fold_has_heading = grid.has_term_above(1);
    let has_narrow_stripes = grid.folds().any(|fold| SHORT_TERM_FOLDS.contains(&fold.width)) && !fold_has_heading;
    let is_small = grid.step < STEP_FOR_LONG_TERMS || grid.height < TWO_LINES || has_narrow_stripes;

    // An entry without content shows its term as a bare number. The large digits in the full-size squares of the
    // whiteboard get no item.
    let has_large_squares = sheet.view.is_whiteboard && !is_small;
    let has_bare_numbers = grid.has_bare_terms && !has_large_squares;
    if has_bare_numbers || has_numbers_for_contents(sheet, grid) {
        return Some((Sign::Nothing, Wording { long: text::NUMBER_IS_TERM.into(), short: text!("1 = term 1") }));
    }
    is_small.then(|| item(Sign::Nothing, text!("t1 means term 1")))
}

/// Returns true if entries have no room for their contents, and show a term as `1` rather than `t1`.
fn has_numbers_for_contents(sheet: &Sheet<'_>, grid: &Grid) -> bool {
    let fits_short_term = Font::regular(sheet.view.smallest()).width("t1") <= grid.width - PADDING;
    let has_short_terms = entries::hides_values(sheet, grid) && fits_short_term;
    !grid.shows_content() && !has_short_terms
}

impl Sign {
    fn width(self) -> f64 {
        match self {
            Sign::Nothing => 0.0,
            Sign::Answers => 27.0,
            Sign::Dot | Sign::HollowDot | Sign::Tick => 11.0,
            _ => 16.0,
        }
    }

    fn add(self, marks: &mut Vec<Mark>, at: Point, leader_hue: u8) {
        let small = Rect::around(at, 16.0, 13.0);
        match self {
            Sign::Nothing => {}
            Sign::Entry(state) => {
                // The fill means "committed". A dark one only draws attention, so the key has the usual pale one.
                let mut plate = entries::plate(small, GREY, state, state != EntryState::Committed);
                plate.pen = plate.pen.map(|pen| Pen { width: 1.3, ..pen.pale(false) });
                marks.push(plate.into());
            }
            Sign::Dot => marks.extend(Dots::one(at, Colour::Soft, false)),
            Sign::HollowDot => marks.extend(Dots::one(at, Colour::Soft, true)),
            Sign::Tick => marks.push(YES.lined(at, Colour::Soft, 1.8)),
            Sign::Answers => {
                marks.push(YES.lined(at.plus(-7.0, 0.0), Colour::Soft, 1.8));
                marks.push(NO.lined(at.plus(7.0, 0.0), Colour::Soft, 1.8));
            }
            Sign::Held => {
                let token = Rect::around(at, 12.0, 8.0);
                marks.push(Shape::plate(token, 4.0).filled(Colour::Soft).into());
                marks.push(held_sign(token, Colour::Soft));
            }
            Sign::Check { passes } => checks::add_sign(marks, at, passes),
            Sign::NextIndex => marks.push(NEXT.filled(at, Colour::Ink)),
            Sign::Lost => glyphs::add_fault(marks, at),
            Sign::SlowLink => {
                marks.push(Shape::path(path(&[("M", at.x - 4.0), (" ", at.y)], "h9")).lined(network::SLOW_PEN).into());
            }
            Sign::Timer => {
                let follower = ServerState { timer: Some(0.65), ..ServerState::new(ServerId(0)) };
                // The first shape is only the target of a pointer.
                let body = servers::body(&follower, GREY, point(8.0, 8.0), servers::Look::LIT_VOTER).split_off(1);
                marks.push(Group::new(Subject::Part(""), at, body).into());
            }
            Sign::Stream => {
                let line = Shape::path(path(&[("M", at.x - 5.0), (" ", at.y)], "h10"));
                marks.push(line.lined(Pen::new(Colour::Tint(leader_hue), 7.0)).into());
            }
            Sign::BlockedStream => {
                let pipe = Shape::plate(small, 6.0).filled(Colour::FaultTint);
                marks.push(pipe.lined(Pen::new(Colour::Fault, 2.5)).into());
            }
            Sign::Progress => {
                let mut signs = String::new();
                logs::trace_match(&mut signs, at.plus(-3.0, 0.0), 5.0);
                logs::trace_next(&mut signs, at.plus(-2.0, 0.0));
                marks.push(Shape::path(signs).lined(Pen::new(Colour::Term(leader_hue), 1.6)).into());
            }
        }
    }
}
