//! The key: one line that explains the signs in this picture, and samples of all signs for a longer legend.

use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

use raft_core::{Index, RoleName, ServerId, Tally, Term};
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::text::Text;

use super::columns::Grid;
use super::glyphs::{self, CROWN, NEXT, NO, YES};
use super::messages::{Dots, held_sign};
use super::{Layer, Line, Sheet, checks, entries, logs, network, servers};
use crate::geometry::{Point, Rect, path, point};
use crate::lettering::Font;
use crate::marks::{Colour, EntryState, Group, Label, Mark, Pen, Shape, Subject, hue};
use crate::moment::{RaftPart, ServerState};
use crate::seating::reserved::lease_height;
use crate::text;
use crate::view::Arrangement;
use crate::wording::{Length, Wording};

/// Below this width, the key uses its short words, so that it has room for a third sign.
const NARROW: f64 = 480.0;

/// The widths of a fold whose stripes can have room for "t1", but lack it for "term 1".
const SHORT_TERM_FOLDS: Range<f64> = 22.0..100.0;

/// A sign in the key.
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
    pub lost: bool,
    /// The count on one of the queues.
    pub queued: Option<usize>,
    /// The index on one of the replies that have no room for the word "has".
    pub bare_index: Option<Index>,
}

/// A sign with its meaning.
type Item = (Sign, Wording);

fn item(sign: Sign, words: impl Into<Text>) -> Item {
    (sign, Wording::same(words.into()))
}

pub fn draw(sheet: &mut Sheet<'_>, grid: Option<&Grid>, signs: MessageSigns) {
    if !sheet.view.has_key {
        return;
    }
    // A low picture has no line for the key, and uses what is free under its rows.
    let y = sheet.seating.key.unwrap_or(sheet.seating.height - 11.0);
    let items = items(sheet, grid, signs);
    draw_line(sheet, items, y);
    if is_on_lease_axis(sheet)
        && let Some((grid, island)) = grid.zip(sheet.seating.islands.last())
    {
        let items = log_items(sheet, grid);
        draw_line(sheet, items, island.rows_bottom + island.foot - 13.0);
    }
}

/// Returns true if the key shares its line with the times of leases, where the sign of an entry would pass for a bar.
fn is_on_lease_axis(sheet: &Sheet<'_>) -> bool {
    sheet.seating.key.is_none() && lease_height(sheet.moment, sheet.view) > 0.0
}

/// Draws as many items as have room at a height.
fn draw_line(sheet: &mut Sheet<'_>, items: Vec<Item>, y: f64) {
    let font = Font::regular(sheet.view.smallest());
    let mut line = Line::default();
    let lengths: &[Length] = if sheet.seating.width < NARROW || sheet.seating.key.is_none() {
        &[Length::Short]
    } else {
        &[Length::Long, Length::Short]
    };
    for (sign, wording) in items {
        let least_gap = if line.width > 0.0 { 14.0 } else { 0.0 };
        let place = |length: &Length| {
            let words = sheet.view.say(wording.get(*length));
            let area = Rect::new(14.0, y - 8.0, 19.0 + sign.width() + font.width(&words), y + 8.0);
            // Without a line of its own, the key skips the facts under the rows.
            let steps: u8 = if sheet.seating.key.is_some() { 1 } else { 80 };
            let mut gaps = (0..steps).map(|step| least_gap + 8.0 * f64::from(step));
            Some((gaps.find(|gap| sheet.is_free(area.moved(point(line.width + gap, 0.0))))?, words))
        };
        let Some((gap, words)) = lengths.iter().find_map(place) else { continue };
        let at = line.make_room(gap, sign.width());
        sign.add(&mut line.marks, at, sheet.moment.leader().map_or(0, |leader| sheet.view.hue(leader.term)));
        line.add_text(5.0, Label::new("", Point::default(), words, font, Colour::Soft));
    }
    sheet.add(Layer::Ground, Group::new(Subject::Part("legend"), point(14.0, y), line.marks).into());
}

/// Returns the signs that need an explanation, the most important one first.
fn items(sheet: &Sheet<'_>, grid: Option<&Grid>, signs: MessageSigns) -> Vec<Item> {
    let mut lasting = link_items(sheet);
    let link_count = lasting.len();
    if sheet.seating.key.is_some() && sheet.view.arrangement == Arrangement::Ring {
        lasting.push(item(Sign::Timer, text::TIMER));
    }
    if !is_on_lease_axis(sheet) {
        lasting.extend(grid.map(|grid| log_items(sheet, grid)).unwrap_or_default());
    }
    if !sheet.view.is_moving {
        let mut all = message_items(sheet, signs);
        let after_links = all.len() + link_count;
        all.append(&mut lasting);
        if let Some(index) = signs.bare_index {
            all.insert(after_links, item(Sign::Tick, text!("{index}: has entry {index}", index)));
        }
        if sheet.view.is_sandbox {
            // The entries keep their place and their room, whichever messages are in flight at a pause.
            let (entries, others): (Vec<_>, Vec<_>) =
                all.into_iter().partition(|(sign, _)| matches!(sign, Sign::Entry(_)));
            return entries.into_iter().chain(others).collect();
        }
        return all;
    }
    // In motion, the signs of single messages would come and go too fast to be read.
    let has_timers = sheet.moment.servers.iter().any(|server| server.timer.is_some());
    if has_timers && sheet.seating.key.is_some() && sheet.view.arrangement != Arrangement::Logs && !sheet.is_busy() {
        // Beside a followed message, every request is a dot.
        let has_followed = sheet.moment.messages.iter().any(|message| message.is_followed);
        lasting.push(if has_followed { item(Sign::Dot, text!("request")) } else { item(Sign::Dot, text::HEARTBEAT) });
        lasting.push(item(Sign::HollowDot, text::REPLY));
    }
    lasting.extend(check_items(sheet));
    lasting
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
    match (signs.lost, sheet.has_shape(Layer::Links, "cut")) {
        (true, true) => items.push(item(Sign::Lost, text!("lost, or cut"))),
        (true, false) => items.push(item(Sign::Lost, text!("lost"))),
        (false, true) => items.push(item(Sign::Lost, text!("cut link"))),
        (false, false) => {}
    }
    items.extend(check_items(sheet));
    if let Some(n) = signs.queued {
        items.push(item(Sign::Nothing, text!("×{n}: {n} messages", n)));
    }
    items
}

fn check_items(sheet: &Sheet<'_>) -> Vec<Item> {
    let mut items = Vec::new();
    if sheet.moment.checks.is_empty() {
        return items;
    }
    if sheet.has_shape(Layer::Logs, "check-passes") {
        let words = Wording { long: text!("previous entry matches"), short: text!("match") };
        items.push((Sign::Check { passes: true }, words));
    }
    if sheet.has_shape(Layer::Logs, "check-fails") {
        let words = Wording { long: text!("previous entry does not match"), short: text!("no match") };
        items.push((Sign::Check { passes: false }, words));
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
    if grid.columns.last == 0 {
        return items;
    }
    items.push(item(Sign::Entry(EntryState::Stored), text::STORED));
    if moment.servers.iter().any(|server| server.commit > Index(0)) {
        items.push((Sign::Entry(EntryState::Committed), text::known(moment.parts)));
    }
    // The signs that come and go stand last, so that they move little.
    if moment.parts.has(RaftPart::EntryTerms) {
        items.extend(term_item(sheet, grid));
    }
    if let Some(leader) = moment.leader()
        && sheet.view.has_progress
        && moment.servers.len() > 1
    {
        items.push(item(Sign::Progress, text::progress(leader.id, moment.is_pipelined)));
    }
    if moment.servers.iter().any(|it| moment.mechanisms.next_index(it.id).is_some())
        && sheet.has_shape(Layer::Logs, "next-index")
    {
        let place = if sheet.view.is_moving { items.len() } else { 0 };
        let words = Wording { long: text!("the leader's nextIndex"), short: Text::verbatim("nextIndex") };
        items.insert(place, (Sign::NextIndex, words));
    }
    if moment.servers.iter().any(|server| server.durable.max(Index(1)) < server.last().index) {
        items.push(item(Sign::Entry(EntryState::Unsaved), text::UNSAVED));
    }
    items
}

/// Returns the meaning of the short form in which some entries state their terms.
fn term_item(sheet: &Sheet<'_>, grid: &Grid) -> Option<Item> {
    let has_narrow_stripes = grid.folds().any(|fold| SHORT_TERM_FOLDS.contains(&fold.width)) && !grid.has_term_above(1);
    let is_small = grid.step < 52.0 || grid.height < 34.0 || has_narrow_stripes;
    let mut indexes = (grid.columns.first - 1).max(1)..=grid.last_shown().min(grid.columns.last);
    if indexes.all(|index| grid.has_term_above(index)) && !grid.terms.iter().any(|heading| heading.is_short) {
        None
    } else if !grid.shows_content() || (grid.has_bare_terms && (is_small || !sheet.view.is_whiteboard)) {
        Some((Sign::Nothing, Wording { long: text::NUMBER_IS_TERM.into(), short: text!("1 = term 1") }))
    } else {
        is_small.then(|| item(Sign::Nothing, text!("t1 means term 1")))
    }
}

impl Sign {
    fn width(self) -> f64 {
        match self {
            Sign::Nothing => 0.0,
            Sign::Entry(EntryState::Committed) | Sign::Answers => 27.0,
            Sign::Dot | Sign::HollowDot | Sign::Tick => 11.0,
            _ => 16.0,
        }
    }

    fn add(self, marks: &mut Vec<Mark>, at: Point, leader_hue: u8) {
        let small = |x: f64, width| Rect::around(at.plus(x, 0.0), width, 13.0);
        match self {
            Sign::Nothing => {}
            // Older entries are pale, and mean the same.
            Sign::Entry(EntryState::Committed) => {
                marks.push(entries::plate(small(-7.0, 13.0), 0, EntryState::Committed, false).into());
                marks.push(entries::plate(small(7.0, 13.0), 0, EntryState::Committed, true).into());
            }
            Sign::Entry(state) => marks.push(entries::plate(small(0.0, 16.0), 0, state, true).into()),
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
                let body = servers::body(&follower, 0, point(8.0, 8.0), false, true).split_off(1);
                marks.push(Group::new(Subject::Part(""), at, body).into());
            }
            Sign::Stream => {
                let line = Shape::path(path(&[("M", at.x - 5.0), (" ", at.y)], "h10"));
                marks.push(line.lined(Pen::new(Colour::Tint(leader_hue), 7.0)).into());
            }
            Sign::BlockedStream => {
                let pipe = Shape::plate(small(0.0, 16.0), 6.0).filled(Colour::FaultTint);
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

/// Returns a sample of each sign with its meaning. The marks of a sample fit into 56 × 32 px around the origin.
pub fn samples() -> Vec<(Vec<Mark>, Text)> {
    let (origin, term) = (Point::default(), Term(1));
    let server = |role, condition, is_voteless, sign: Option<Mark>| {
        let state = ServerState { role, condition, term, timer: Some(0.65), ..ServerState::new(ServerId(0)) };
        servers::body(&state, hue(term), point(14.0, 14.0), is_voteless, true).into_iter().skip(1).chain(sign).collect()
    };
    let entry = |state| Vec::from([entries::plate(Rect::around(origin, 36.0, 24.0), 1, state, true).into()]);
    let committed = |x, is_lit| {
        Mark::from(entries::plate(Rect::around(point(x, 0.0), 26.0, 24.0), 1, EntryState::Committed, is_lit))
    };
    let colour = Colour::Term(hue(term));
    let token_area = |x| Rect::around(point(x, 0.0), 24.0, 16.0);
    let token = |x, fill| Mark::from(Shape::plate(token_area(x), 8.0).filled(fill).lined(Pen::new(colour, 1.6)));
    let (mut pips, mut fault) = (Vec::new(), Vec::new());
    glyphs::add_pips(&mut pips, origin, Tally { have: 2, need: 3, of: 5, agreed: false }, 10.0, colour);
    glyphs::add_fault(&mut fault, origin);
    let wall = Shape::path("M-24-4l12 8 12-8 12 8 12-8".into()).lined(Pen::new(Colour::Fault, 2.5));
    let marks: [Vec<Mark>; text::SAMPLES.len()] = [
        server(RoleName::Follower, Condition::Up, false, None),
        server(RoleName::Candidate, Condition::Up, false, None),
        server(RoleName::Leader, Condition::Up, false, Some(CROWN.filled(origin, Colour::On))),
        server(RoleName::Follower, Condition::Up, true, None),
        server(RoleName::Follower, Condition::Down, false, Some(NO.lined(origin, Colour::Fault, 2.4))),
        pips,
        entry(EntryState::Unsaved),
        entry(EntryState::Stored),
        Vec::from([committed(-14.0, false), committed(14.0, true)]),
        [Dots::one(point(-13.0, 0.0), colour, false), Dots::one(point(13.0, 0.0), colour, true)].concat(),
        Vec::from([token(-14.0, colour), token(14.0, Colour::Card), YES.lined(point(14.0, 0.0), colour, 1.8)]),
        Vec::from([token(0.0, colour), held_sign(token_area(0.0).grown(1.0), colour)]),
        fault,
        Vec::from([wall.into()]),
    ];
    marks.into_iter().zip(text::SAMPLES.map(Text::from)).chain(super::mechanism_samples::all()).collect()
}
