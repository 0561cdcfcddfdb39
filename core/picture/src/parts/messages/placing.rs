//! The form and the place of each token. A moving token follows its way. A resting one takes the nearest free place on
//! its line, and if there is none, all tokens of its broadcast say less.

use alloc::vec::Vec;

use raft_sim_scenario::MessageKind;

use super::queue::{Queue, is_same_broadcast};
use super::token::{Form, Token};
use super::way::{Way, wall_ahead};
use crate::geometry::{Point, Rect, bounded, point};
use crate::parts::Sheet;
use crate::view::Arrangement;

/// The width of a ring without logs from which its tokens have the name of their exchange.
const NAMED_RING: f64 = 420.0;

/// The distance between the places that a resting token tries.
const STEP: f64 = 6.0;

/// The distance that a resting token goes to get off another line or an arrowhead.
const DETOUR: f64 = 60.0;

/// A queue with its token.
pub struct Placed<'m> {
    pub queue: Queue<'m>,
    pub way: Way,
    pub token: Token,
    /// The token's share of the way.
    pub share: f64,
    pub growth: f64,
    pub area: Rect,
}

impl<'m> Placed<'m> {
    /// Returns a queue with the largest token that its line can carry, which is not placed yet.
    pub fn new(sheet: &Sheet<'_>, queue: Queue<'m>) -> Option<Placed<'m>> {
        let seating = sheet.seating;
        let way = Way::of(sheet, queue.first(), queue.track)?;
        let is_roomy = seating.arrangement == Arrangement::Ring
            && seating.oval.width() >= NAMED_RING
            && seating.servers.len() <= 5;
        // A wall can be right beside the sender, where the lines have not spread yet.
        let ends_early = way.untravelled.is_some() && sheet.view.is_moving && way.curve.length() < 90.0;
        let ends_on_trunk =
            !seating.is_spread && way.untravelled.is_some() && wall_ahead(sheet, queue.first()).is_some();
        // In a split vote, most replies say no, and must leave room for the votes that count.
        let refuses_vote = (queue.first().kind, queue.first().agrees) == (MessageKind::VoteReply, Some(false));
        let form = if !queue.first().has_words() || ends_early || ends_on_trunk {
            Form::Dot
        } else if refuses_vote && sheet.view.is_moving && seating.has_ring_beside_logs() {
            Form::Brief
        } else if is_roomy && !sheet.is_busy() {
            Form::Named
        } else {
            Form::Short
        };
        let widest = if seating.is_spread { (seating.oval.width() * 0.6).max(116.0) } else { seating.lane - 14.0 };
        let mut token = Token::of(sheet, &queue, form);
        // Hiding the arrowhead is better than having no words.
        let fits = |token: &Token| token.size.x <= widest + if token.form == Form::Brief { 10.0 } else { 0.0 };
        while !fits(&token) && token.form != Form::Dot {
            token = Token::of(sheet, &queue, token.form.smaller());
        }
        Some(Placed { queue, way, token, share: 0.0, growth: 1.0, area: Rect::default() })
    }

    /// Puts the token where it is at a time of its flight.
    pub fn fly(&mut self, sheet: &Sheet<'_>, time: f64) {
        if self.token.form == Form::Dot {
            self.share = time;
        } else {
            let state = self.way.state_at(time, self.token.size);
            self.share = state.share;
            self.growth = state.growth;
        }
        self.area = inside(sheet, self.way.curve.at(self.share), self.token.size_at(self.growth));
    }

    fn rests(&self, sheet: &Sheet<'_>) -> bool {
        !sheet.view.is_moving || self.queue.first().is_held || self.queue.first().has_ended
    }

    /// Returns true for a lost message that has reached its cross, or that rests without room for its words.
    pub fn is_only_a_cross(&self, sheet: &Sheet<'_>) -> bool {
        let is_shown_by_cross = if self.rests(sheet) {
            self.token.form == Form::Dot && self.queue.first().has_words()
        } else {
            self.way.time >= 1.0
        };
        self.way.untravelled.is_some() && is_shown_by_cross
    }

    /// Returns the share at which a resting token would be if it were alone.
    fn wanted_share(&self) -> f64 {
        if self.token.form == Form::Dot && !self.queue.first().has_words() {
            return self.way.time;
        }
        let [_, first, last, _] = self.way.keyframes(self.token.size);
        self.way.state_at(bounded(self.way.time, first.time, last.time), self.token.size).share
    }

    /// Returns the order of placing: the subject of a stop comes first, and heartbeats last.
    fn rank(&self) -> u8 {
        let message = self.queue.first();
        4 * u8::from(!message.has_words()) + 2 * u8::from(message.is_aside) + u8::from(message.never_arrives())
    }
}

/// Returns the area of a token around a point, moved sideways into the room for messages.
pub fn inside(sheet: &Sheet<'_>, at: Point, size: Point) -> Rect {
    let room = sheet.seating.message_area();
    Rect::around(point(bounded(at.x, room.left + size.x / 2.0, room.right - size.x / 2.0), at.y), size.x, size.y)
}

/// Returns the tokens of queues in their places.
pub fn all<'m>(sheet: &Sheet<'_>, queues: Vec<Queue<'m>>) -> Vec<Placed<'m>> {
    let mut all: Vec<Placed<'m>> = queues.into_iter().filter_map(|queue| Placed::new(sheet, queue)).collect();
    all.retain(|placed| placed.way.opacity > 0.0);
    for placed in all.iter_mut().filter(|placed| !placed.rests(sheet)) {
        placed.fly(sheet, placed.way.time);
    }
    let mut waiting: Vec<usize> = (0..all.len()).filter(|n| all[*n].rests(sheet)).collect();
    let lost = waiting.iter().map(|n| all[*n].way).filter(|way| way.untravelled.is_some());
    let mut taken: Vec<Rect> = lost.map(|way| Rect::around(way.curve.end(), 14.0, 14.0)).collect();
    // A short line has the fewest places, so it chooses first.
    let urgency = |placed: &Placed<'_>| (placed.rank(), placed.way.curve.length() as u32);
    while let Some(next) = waiting.iter().copied().min_by_key(|n| urgency(&all[*n])) {
        let mut broadcast = Vec::new();
        for n in waiting.iter().filter(|n| is_same_broadcast(all[**n].queue.first(), all[next].queue.first())) {
            broadcast.insert(broadcast.partition_point(|other: &usize| urgency(&all[*other]) <= urgency(&all[*n])), *n);
        }
        waiting.retain(|n| !broadcast.contains(n));
        place_broadcast(sheet, &mut all, &broadcast, &mut taken);
    }
    all
}

/// Places the resting tokens of one broadcast, in the largest form for which all of them have room.
fn place_broadcast(sheet: &Sheet<'_>, all: &mut [Placed<'_>], broadcast: &[usize], taken: &mut Vec<Rect>) {
    let taken_by_others = taken.len();
    let mut form = broadcast.iter().map(|n| all[*n].token.form).max().unwrap_or(Form::Dot);
    'forms: loop {
        taken.truncate(taken_by_others);
        for &n in broadcast {
            if all[n].token.form != form {
                all[n].token = Token::of(sheet, &all[n].queue, form);
            }
            if all[n].is_only_a_cross(sheet) {
                all[n].fly(sheet, 1.0);
                continue;
            }
            match free_place(sheet, all, n, taken) {
                Some(place) => (all[n].share, all[n].area) = place,
                None if form == Form::Dot => all[n].fly(sheet, all[n].way.time),
                None => {
                    form = form.smaller();
                    continue 'forms;
                }
            }
            taken.push(all[n].area.grown(0.5));
        }
        return;
    }
}

/// Returns the share and the area of the best free place for the token `n`.
fn free_place(sheet: &Sheet<'_>, all: &[Placed<'_>], n: usize, taken: &[Rect]) -> Option<(f64, Rect)> {
    let Placed { way, token, .. } = &all[n];
    let length = way.curve.length();
    let wanted = all[n].wanted_share();
    // On a trunk, words would not say whose they are.
    let reach = if sheet.seating.is_spread || token.form == Form::Dot { length } else { sheet.seating.lane / 2.0 };
    // A token can hang on its line by one of its ends, or by an edge.
    let (across, down) = ((token.size.x - token.size.y) / 2.0 + 3.0, token.size.y / 2.0 - 2.0);
    let shifts = [(0.0, 0.0), (-across, 0.0), (across, 0.0), (0.0, -down), (0.0, down)];
    let mut best = None;
    let mut lowest_cost = f64::MAX;
    for step in 0..=(reach / STEP) as u32 {
        let distance = f64::from(step) * STEP;
        for share in [wanted + distance / length, wanted - distance / length] {
            if distance >= lowest_cost || !(0.0..=1.0).contains(&share) {
                continue;
            }
            let at = way.curve.at(share);
            for (x, y) in shifts {
                let cost = distance + 1.5 * f64::abs(x) + 4.0 * f64::abs(y);
                let area = inside(sheet, at.plus(x, y), token.size);
                if cost >= lowest_cost || taken.iter().any(|it| it.overlaps(area)) || !sheet.has_room_for_token(area) {
                    continue;
                }
                let cost = cost + DETOUR * confusions(sheet, all, n, area) as f64;
                if cost < lowest_cost {
                    lowest_cost = cost;
                    best = Some((share, area));
                }
            }
        }
    }
    best
}

/// Counts the arrowheads that a token would hide, and the other lines that it would seem to be on.
fn confusions(sheet: &Sheet<'_>, all: &[Placed<'_>], n: usize, area: Rect) -> usize {
    if !all[n].queue.first().has_words() {
        return 0;
    }
    let ends = |placed: &Placed<'_>| (placed.queue.first().from, placed.queue.first().to, placed.queue.track);
    let quarter = area.width() / 4.0;
    let mut count = 0;
    for other in all.iter().filter(|other| other.rests(sheet) && other.rank() <= all[n].rank().max(1)) {
        let hides_tip = area.overlaps(Rect::around(other.way.curve.end(), 10.0, 10.0));
        let is_near = |x| other.way.curve.distance(area.centre().plus(x, 0.0)) < area.height() / 2.0;
        let is_other_line = sheet.seating.is_spread && ends(other) != ends(&all[n]);
        let covers_line = is_other_line && [-quarter, 0.0, quarter].into_iter().any(is_near);
        count += 2 * usize::from(hides_tip) + usize::from(covers_line);
    }
    count
}
