//! The heads and names of the arrows in the sequence diagram, and in the exported space-time diagram.
//!
//! The messages that a server sends at once share one name. A reply that says yes or no has a *sign* of its own
//! instead. A name has several *forms*, and takes the longest that finds room.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_engine::world::event_log::Trip;
use raft_sim_scenario::MessageKind;
use raft_sim_scenario::text::Text;

use crate::geometry::{Curve, Point, Rect};
use crate::lettering::Font;
use crate::marks::{Colour, hue};

/// The font of a name.
pub const FONT: Font = Font::regular(12.0);

/// The tenths of the distance between two lines by which a lost message falls short of its receiver. So its cross is on
/// no line, and the next one is the receiver's.
pub const LOST_TENTHS_BEFORE_LINE: u8 = 4;

/// The distance by which an arrow begins later if it would hide another one of the same sender.
pub(crate) const FAN_OUT: f64 = 16.0;

/// The font of a tick, whose line is thin.
const TICK_FONT: Font = Font::bold(14.0);

/// The number of arrows above which only those of the subject are named.
const MAX_ARROWS: usize = 250;

/// The number of arrows that look for a place for their name.
const MAX_NAMES: usize = 100;

/// The least distance between two heads.
const HEAD_DISTANCE: f64 = 5.0;

/// The least width of an arrow with a name. Narrower ones are too close for a name to tell them apart.
const MIN_NAMED_WIDTH: f64 = 8.0;

/// The distance between an arrow and a name beside it.
const GAP: f64 = 4.0;

/// The distance between a name and an arrow that it does not mean.
const CLEARANCE: f64 = 2.0;

/// The most arrows above and under a name. Among more, nobody could tell which one it means.
const MAX_NEIGHBOURS: usize = 24;

/// The length below which a name would hide its arrow.
const MIN_COVERED_LENGTH: f64 = 36.0;

/// The places that a name tries, as shares of its arrow.
const SHARES: [f64; 13] = [0.5, 0.43, 0.57, 0.36, 0.64, 0.29, 0.71, 0.22, 0.78, 0.15, 0.85, 0.09, 0.91];

/// The same for a sign, which stays near the server that has decided.
const SIGN_SHARES: [f64; 13] = [0.29, 0.22, 0.36, 0.15, 0.43, 0.5, 0.09, 0.57, 0.64, 0.71, 0.78, 0.85, 0.91];

const YES: &str = "✓";
const NO: &str = "✕";

/// The arrow of a message.
#[derive(Clone, Debug)]
pub struct Arrow {
    /// The message.
    pub trip: Trip,
    /// The start of the arrow.
    pub tail: Point,
    /// The point that the message has reached.
    pub tip: Point,
    /// The state of the message at that point.
    pub end: End,
    /// Its part in the diagram.
    pub rank: Rank,
    /// True if it is a reply that says yes, and false for no.
    agrees: Option<bool>,
    /// The forms of its name, the longest first.
    forms: Vec<String>,
}

/// The end of an arrow.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum End {
    /// The message has arrived.
    Arrived,
    /// The message is lost.
    Lost,
    /// The message is on its way to this point of its receiver's line.
    InFlight(Point),
}

/// The part that a message plays in a diagram, the most important first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Rank {
    /// The present stop is about it.
    Subject,
    /// It has a name if there is room.
    Present,
    /// It belongs to an earlier stop, and has no name.
    Past,
}

/// A name with its place.
#[derive(Clone, Debug)]
pub struct Name {
    /// The number of its message.
    pub message: u64,
    /// The area that it covers.
    pub area: Rect,
    /// Its words.
    pub words: String,
    /// Its font.
    pub font: Font,
    /// Its colour.
    pub colour: Colour,
}

impl Arrow {
    /// Creates an arrow without a name, which does not tell whether a reply says yes or no.
    pub fn new(trip: Trip, tail: Point, tip: Point, end: End) -> Arrow {
        Arrow { trip, tail, tip, end, rank: Rank::Present, agrees: None, forms: Vec::new() }
    }

    /// Gives it the name of its kind alone.
    #[must_use]
    pub fn named_by_kind(self, say: &dyn Fn(Text) -> String) -> Arrow {
        Arrow { forms: Vec::from([say(message_name(self.trip.kind).into())]), ..self }
    }

    /// Gives it a name with its content. `load` is an entry, an operation, a result or a reason, and may be empty.
    #[must_use]
    pub fn named(self, load: Text, say: &dyn Fn(Text) -> String) -> Arrow {
        let Trip { kind, gist, .. } = self.trip;
        let name = say(message_name(kind).into());
        let load = match gist.first() {
            Some(first) if first != gist.last().index => format!("[{first}–{}]", gist.last().index),
            Some(only) if load.is_empty() => format!("[{only}]"),
            _ => FONT.fit(say(load), 150.0),
        };

        let forms = match (kind, gist.agrees()) {
            // A cross alone would pass for a loss.
            (_, Some(false)) => {
                let reasons = [load, say(text!("rejected")), say(text!("no"))];
                reasons.iter().filter(|reason| !reason.is_empty()).map(|reason| format!("{NO} {reason}")).collect()
            }
            (MessageKind::Answer, _) if !load.is_empty() => [format!("{name}: {load}"), load, name].into(),
            (MessageKind::Answer | MessageKind::ReadIndexReply, _) => [name].into(),
            (_, Some(true)) => [YES.into()].into(),
            _ if load.is_empty() => [name].into(),
            (MessageKind::Request, _) => [load].into(),
            _ => [format!("{name} {load}"), name, load].into(),
        };
        Arrow { agrees: gist.agrees(), forms, ..self }
    }

    /// Returns its colour: red for a refusal, and otherwise that of its term.
    pub fn colour(&self) -> Colour {
        if self.agrees == Some(false) { Colour::Fault } else { Colour::Term(hue(self.trip.gist.term())) }
    }

    /// Returns the path of its head, unless that would run into the head of another one of all arrows.
    pub fn head(&self, all: &[Arrow]) -> Option<String> {
        let is_close = |other: &Arrow| other.trip.id != self.trip.id && other.tip.distance(self.tip) < HEAD_DISTANCE;
        // Replies from two sides can arrive together, and still have room.
        let is_parallel = |other: &Arrow| other.tail.heading(other.tip).distance(self.tail.heading(self.tip)) < 0.1;
        let is_crowded = all.len() > MAX_ARROWS || all.iter().any(|other| is_close(other) && is_parallel(other));
        if is_crowded || self.tail.distance(self.tip) < 2.0 * HEAD_DISTANCE {
            return None;
        }
        Some(head(self.tail, self.tip))
    }

    /// Returns the end of all that is drawn of it.
    fn goal(&self) -> Point {
        if let End::InFlight(goal) = self.end { goal } else { self.tip }
    }

    fn has_sign(&self) -> bool {
        self.forms.last().is_some_and(|shortest| shortest == YES || shortest.starts_with(NO))
    }

    /// Returns true for the same request to several servers.
    fn shares_name_with(&self, other: &Arrow) -> bool {
        let is_broadcast = self.trip.from == other.trip.from && self.tail.distance(other.tail) < FAN_OUT + 1.0;
        is_broadcast && self.forms == other.forms && !self.has_sign()
    }

    /// Returns true if a form of another arrow's name is true of this one, too.
    fn is_meant_by(&self, other: &Arrow, words: &String) -> bool {
        (self.trip.kind == other.trip.kind || other.has_sign()) && self.forms.contains(words)
    }

    /// Returns the places for a name of this size, the best first.
    fn places(&self, width: f64, height: f64) -> Vec<Point> {
        let tail = self.tail;
        let goal = self.goal();
        let shares = if self.has_sign() { SIGN_SHARES } else { SHARES };
        let along = || shares.into_iter().map(|share| tail.towards(goal, share));

        // At this distance across the arrow, a corner of the name is next to its line.
        let heading = tail.heading(goal);
        let across = (width * heading.y.abs() + height * heading.x.abs()) / 2.0 + GAP / 2.0;
        let side = |sign: f64| along().map(move |at| at.plus(sign * across * heading.y, -sign * across * heading.x));
        let level = |shift: f64| along().map(move |at| at.plus(shift, 0.0));
        let beside = width / 2.0 + GAP;

        let mut places = Vec::new();
        if matches!(self.end, End::InFlight(_)) && !self.has_sign() {
            places.push(self.tip.plus(beside + GAP, 0.0));
        }
        if self.has_sign() && width < 2.0 * height {
            places.extend(side(1.0).zip(side(-1.0)).flat_map(<[Point; 2]>::from));
        }
        // On the line, the cross of a refusal would pass for a loss.
        if self.agrees == Some(false) {
            places.extend(level(beside + GAP));
        }
        if tail.distance(goal) >= MIN_COVERED_LENGTH {
            places.extend([0.0, width / 3.0, -width / 3.0].into_iter().flat_map(level));
        }
        places.extend([beside, -beside].into_iter().flat_map(level));
        places
    }

    /// Returns true if its line runs through an area.
    pub fn crosses(&self, area: Rect) -> bool {
        line_crosses(self.tail, self.tip, area) || line_crosses(self.tip, self.goal(), area)
    }

    /// Returns the area of its head, dot or cross.
    fn end_area(&self) -> Rect {
        let is_head = self.end == End::Arrived;
        let middle =
            if is_head { self.tip.towards(self.tail, 4.0 / self.tip.distance(self.tail).max(4.0)) } else { self.tip };
        Rect::around(middle, 9.0, 9.0)
    }
}

fn line_crosses(from: Point, to: Point, area: Rect) -> bool {
    let hull = Rect::new(from.x.min(to.x), from.y.min(to.y), from.x.max(to.x), from.y.max(to.y));

    // Both sides are distances across the line, times its length: that of the centre, and that of a corner from it.
    let way = to.plus(-from.x, -from.y);
    let centre = area.centre();
    let offset = (centre.x - from.x) * way.y - (centre.y - from.y) * way.x;
    hull.overlaps(area) && offset.abs() < (area.width() * way.y.abs() + area.height() * way.x.abs()) / 2.0
}

/// Returns the path of a head at the tip of a line.
pub(crate) fn head(tail: Point, tip: Point) -> String {
    let mut path = String::new();
    Curve::through(&[tail, tip]).trace_tip(&mut path);
    path
}

/// Returns the names that find room, in the order in which they have chosen it: by rank, and heartbeats last.
///
/// A name stays inside `bounds`, and clear of the areas in `taken`, which include the lines of the servers. It covers
/// only arrows of which it is true.
pub fn names(arrows: &[Arrow], bounds: Rect, mut taken: Vec<Rect>, say: &dyn Fn(Text) -> String) -> Vec<Name> {
    let present: Vec<&Arrow> = arrows.iter().filter(|arrow| arrow.rank != Rank::Past).collect();
    taken.extend(present.iter().map(|arrow| arrow.end_area()));
    let queue = naming_order(present);

    let mut board = Board { arrows, bounds, taken, names: Vec::new() };
    let mut named: Vec<&Arrow> = Vec::new();
    for &arrow in &queue {
        if named.iter().any(|earlier| earlier.shares_name_with(arrow)) {
            continue;
        }

        // The subject must have its name, even at a place that is nearer to another arrow.
        let is_subject = arrow.rank == Rank::Subject && !arrow.has_sign();
        if board.add_name(arrow, Board::is_clear) || (is_subject && board.add_name(arrow, |_, _, _, _| true)) {
            named.push(arrow);
        }
    }

    let lost = say(text!("lost"));
    for arrow in queue.iter().filter(|arrow| arrow.end == End::Lost) {
        board.add_loss(arrow, &lost);
    }
    board.names
}

/// Returns the arrows that look for a place for their names, in their order.
fn naming_order(mut arrows: Vec<&Arrow>) -> Vec<&Arrow> {
    let is_crowded = arrows.len() > MAX_ARROWS;
    arrows.retain(|arrow| {
        let is_steep = arrow.goal().x - arrow.tail.x < MIN_NAMED_WIDTH;
        arrow.rank == Rank::Subject || !(is_crowded || is_steep || arrow.trip.kind == MessageKind::HeartbeatReply)
    });

    // A sign fits almost anywhere, so the words choose before it.
    let turn = |arrow: &&Arrow| {
        4 * arrow.rank as u64 + 2 * u64::from(arrow.trip.kind == MessageKind::Heartbeat) + u64::from(arrow.has_sign())
    };
    raft_core::compact::sort_by_key(&mut arrows, turn);
    arrows.truncate(MAX_NAMES);
    arrows
}

/// The names so far, and the room for further ones.
struct Board<'a> {
    arrows: &'a [Arrow],
    bounds: Rect,
    taken: Vec<Rect>,
    names: Vec<Name>,
}

impl Board<'_> {
    /// Places the longest form of an arrow's name that has room at a good place. Returns false if none has.
    fn add_name(&mut self, arrow: &Arrow, is_good: fn(&Self, &Arrow, &[&Arrow], Rect) -> bool) -> bool {
        let colour = if arrow.has_sign() { arrow.colour() } else { Colour::Ink };
        for words in &arrow.forms {
            let font = if words == YES { TICK_FONT } else { Font { is_bold: arrow.rank == Rank::Subject, ..FONT } };
            let width = font.width(words);
            let height = font.size + 1.0;

            let reach = 2.0 * width;
            let is_near =
                |other: &&Arrow| other.tail.x < arrow.goal().x + reach && arrow.tail.x < other.goal().x + reach;
            let others: Vec<&Arrow> =
                self.arrows.iter().filter(is_near).filter(|it| !it.is_meant_by(arrow, words)).collect();

            let mut areas = arrow.places(width, height).into_iter().map(|middle| Rect::around(middle, width, height));
            let Some(area) = areas.find(|area| self.is_free(*area, &others) && is_good(self, arrow, &others, *area))
            else {
                continue;
            };

            let is_said = |name: &Name| name.words == *words && arrow.crosses(name.area) && !arrow.has_sign();
            if !self.names.iter().any(is_said) {
                self.add(Name { message: arrow.trip.id, area, words: words.clone(), font, colour });
            }
            return true;
        }
        false
    }

    /// Writes a word beside the cross of a lost message, so that nobody takes it for a refusal.
    fn add_loss(&mut self, arrow: &Arrow, words: &str) {
        const SHARED_WITHIN: f64 = 24.0;

        if self.names.iter().any(|name| name.words == words && name.area.centre().distance(arrow.tip) < SHARED_WITHIN) {
            return;
        }

        let width = FONT.width(words);
        let others: Vec<&Arrow> = self.arrows.iter().filter(|other| other.end != End::Lost).collect();
        let beside = |side: f64| Rect::around(arrow.tip.plus(side * (width / 2.0 + 2.0 * GAP), 0.0), width, FONT.size);
        if let Some(area) = [1.0, -1.0].into_iter().map(beside).find(|area| self.is_free(*area, &others)) {
            self.add(Name { message: arrow.trip.id, area, words: words.into(), font: FONT, colour: Colour::Fault });
        }
    }

    fn is_free(&self, area: Rect, others: &[&Arrow]) -> bool {
        self.bounds.contains(area)
            && !self.taken.iter().any(|other| other.overlaps(area))
            && !others.iter().any(|other| other.crosses(area.grown(CLEARANCE)))
    }

    /// Returns true if a reader can tell which arrow a name in this area means.
    fn is_clear(&self, arrow: &Arrow, others: &[&Arrow], area: Rect) -> bool {
        let distance = |other: &Arrow| area.centre().off(other.tail, other.goal());
        if others.iter().any(|other| other.rank != Rank::Past && distance(other) < distance(arrow) + GAP) {
            return false;
        }

        let is_neighbour =
            |other: &&Arrow| other.rank != Rank::Past && other.tail.x < area.right && area.left < other.tip.x;
        arrow.rank == Rank::Subject || self.arrows.iter().filter(is_neighbour).count() <= MAX_NEIGHBOURS
    }

    fn add(&mut self, name: Name) {
        self.taken.push(name.area.grown(CLEARANCE));
        self.names.push(name);
    }
}

/// Returns the name of a kind of message.
pub fn message_name(kind: MessageKind) -> &'static str {
    match kind {
        MessageKind::PreVote => "RequestPreVote",
        MessageKind::PreVoteReply => "pre-vote reply",
        MessageKind::TimeoutNow => "TimeoutNow",
        MessageKind::Vote => "RequestVote",
        MessageKind::VoteReply => "vote reply",
        MessageKind::Append => "AppendEntries",
        MessageKind::AppendReply => "append reply",
        MessageKind::Heartbeat => "heartbeat",
        MessageKind::Snapshot => "InstallSnapshot",
        MessageKind::SnapshotReply => "snapshot reply",
        MessageKind::ReadIndex => "ReadIndex",
        MessageKind::ReadIndexReply => "ReadIndex reply",
        MessageKind::HeartbeatReply => "heartbeat reply",
        MessageKind::StreamOpen => "stream handshake",
        MessageKind::Stream => "stream entries",
        MessageKind::StreamAck => "stream acknowledgement",
        MessageKind::Request => "request",
        MessageKind::Answer => "answer",
    }
}
