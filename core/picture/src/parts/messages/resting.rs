//! The positions of the tokens that do not move.
//!
//! The tokens choose in the order of their [`Rank`]. Each tries positions along its line, outwards from the *share* of
//! the line (0 to 1) that it wants, and takes the free one with the lowest *cost*. That is the distance in pixels, plus
//! penalties for leaving the line and for hiding something. If one token finds no room, all tokens of its broadcast try
//! again in a smaller [`Form`].

use alloc::vec::Vec;

use raft_sim_engine::world::network::Place;

use super::placing::{Placed, inside};
use super::queue::is_same_broadcast;
use super::token::Token;
use super::way::CROSS;
use crate::geometry::{Point, Rect, bounded, point};
use crate::motion::Form;
use crate::parts::Sheet;

/// The distance between the places that a token tries.
const STEP: f64 = 6.0;

/// The cost of seeming to be on another line: a token moves up to this many pixels along its own to avoid that.
const DETOUR: f64 = 60.0;

/// The cost of going back, for a token that comes to rest in a moving picture. It exceeds every other cost.
const RETREAT: f64 = 10_000.0;

/// The cost of each pixel by which a token is left or right of its point on the line.
const HORIZONTAL_SHIFT_COST: f64 = 1.5;

/// The cost of each pixel by which it is above or under this point.
const VERTICAL_SHIFT_COST: f64 = 4.0;

/// The width of an arrowhead.
const ARROWHEAD: f64 = 10.0;

/// The importance of a token, the greatest first. Field order matters, because the derived ordering puts the subject of
/// a stop first and heartbeats last.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    is_wordless: bool,
    is_faded: bool,
    never_arrives: bool,
    /// A message in flight chooses first, because it must be in the same place at the next stop, or further on.
    has_ended: bool,
    /// A client's request chooses after the answer to it, because the client's card also shows the request.
    is_from_client: bool,
}

impl Rank {
    /// The rank of the least important message that a stop is about.
    const LOST_SUBJECT: Rank =
        Rank { is_wordless: false, is_faded: false, never_arrives: true, has_ended: true, is_from_client: true };

    fn of(placed: &Placed<'_>) -> Rank {
        let message = placed.queue.first();
        Rank {
            is_wordless: !message.has_words(),
            is_faded: placed.queue.is_faded,
            never_arrives: message.never_arrives(),
            has_ended: message.has_ended,
            is_from_client: message.from.server().is_none(),
        }
    }
}

/// Places the tokens that rest, one broadcast after the other.
pub fn place(sheet: &Sheet<'_>, all: &mut [Placed<'_>]) {
    // A short line has the fewest places, so it chooses first.
    let priority = |placed: &Placed<'_>| (Rank::of(placed), placed.way.curve.length() as u32);

    // Sort the tokens that need a position. Other resting tokens, and the crosses of lost messages, are obstacles.
    let mut waiting: Vec<usize> = Vec::new();
    let mut taken = Vec::new();
    for (index, placed) in all.iter().enumerate().filter(|(_, placed)| placed.rests(sheet)) {
        if placed.seeks_free_place(sheet) {
            waiting.insert(waiting.partition_point(|other| priority(&all[*other]) <= priority(placed)), index);
        } else {
            taken.push(placed.area.grown(0.5));
        }
        if placed.way.ends_at_cross() {
            taken.push(Rect::around(placed.way.curve.end(), CROSS, CROSS));
        }
    }

    while let Some(&next) = waiting.first() {
        let (broadcast, others): (Vec<usize>, Vec<usize>) =
            waiting.iter().partition(|index| is_same_broadcast(all[**index].queue.first(), all[next].queue.first()));
        waiting = others;
        place_broadcast(sheet, all, &broadcast, &mut taken);
    }
}

/// Places the tokens of one broadcast, in the largest form for which all of them have room.
fn place_broadcast(sheet: &Sheet<'_>, all: &mut [Placed<'_>], broadcast: &[usize], taken: &mut Vec<Rect>) {
    let taken_by_others = taken.len();
    // Start with the largest form that all their lines can carry. That is the `max`, since a greater `Form` says less.
    let mut form = broadcast.iter().map(|index| all[*index].token.form).max().unwrap_or(Form::Dot);
    let mut next = 0;
    while let Some(&index) = broadcast.get(next) {
        if place_token(sheet, all, index, form, taken) {
            next += 1;
        } else {
            // Start again with the first token.
            taken.truncate(taken_by_others);
            form = form.smaller();
            next = 0;
        }
    }
}

/// Gives the token `index` a form and a place. Returns false if that form has no room, which a dot always has.
fn place_token(sheet: &Sheet<'_>, all: &mut [Placed<'_>], index: usize, form: Form, taken: &mut Vec<Rect>) -> bool {
    let form = if all[index].repeats_label { form.max(Form::Sign) } else { form };
    if all[index].token.form != form {
        all[index].token = Token::of(sheet, &all[index].queue, form);
    }
    if all[index].is_only_a_cross(sheet) {
        settle_on_line(sheet, &mut all[index], 1.0);
        return true;
    }

    match cheapest_free_area(sheet, all, index, taken) {
        Some((share, area)) => settle(&mut all[index], share, area),
        None if form == Form::Dot => {
            let share = all[index].way.time_at(all[index].flown());
            settle_on_line(sheet, &mut all[index], share);
        }
        None => return false,
    }
    taken.push(all[index].area.grown(0.5));
    true
}

fn settle_on_line(sheet: &Sheet<'_>, placed: &mut Placed<'_>, share: f64) {
    settle(placed, share, inside(sheet, placed.way.curve.at(share), placed.token.size));
}

/// Puts a token into an area near a share of its line. Its offset along the line counts as travelled, so that it does
/// not slide back when it moves on.
fn settle(placed: &mut Placed<'_>, share: f64, area: Rect) {
    let curve = placed.way.curve;
    let at = curve.at(share);
    let ahead = curve.heading_at(share);
    let centre = area.centre();
    let along = (centre.x - at.x) * ahead.x + (centre.y - at.y) * ahead.y;
    placed.share = bounded(share + along / curve.length(), 0.0, 1.0);

    let on_line = curve.at(placed.share);
    placed.shift = point(centre.x - on_line.x, centre.y - on_line.y);
    placed.area = area;
}

/// Returns the share at which a token would be if it were alone.
fn wanted_share(sheet: &Sheet<'_>, placed: &Placed<'_>) -> f64 {
    let Placed { way, token, queue, earlier, .. } = placed;
    if queue.first().has_ended && !way.ends_at_cross() && !sheet.view.is_exam {
        return way.share_on_arrival(token.size, queue.first().is_followed);
    }

    let time = way.time_at(placed.flown());
    let is_dot = token.form == Form::Dot && !queue.first().has_words();
    let share = if is_dot { time } else { way.readable_share_at(time, token.size) };
    // It is never behind its position in the previous picture.
    earlier.map_or(share, |spot| bounded(spot.share / way.reach, share, 1.0))
}

/// Returns the best free area for the token `index`, with its share of the line.
fn cheapest_free_area(sheet: &Sheet<'_>, all: &[Placed<'_>], index: usize, taken: &[Rect]) -> Option<(f64, Rect)> {
    let Placed { way, token, earlier, .. } = &all[index];
    let length = way.curve.length();
    let wanted = wanted_share(sheet, &all[index]);
    // In straight rows, words stay near their row. On the vertical line that all share, they would have no clear owner.
    let may_use_whole_line = sheet.seating.is_on_ring || token.form == Form::Dot;
    let max_distance = if may_use_whole_line { length } else { sheet.seating.lane / 2.0 };
    let shifts = shifts(token.size);

    let mut best = None;
    let mut lowest_cost = f64::MAX;
    for step in 0..=(max_distance / STEP) as u32 {
        let distance = f64::from(step) * STEP;
        for share in [wanted + distance / length, wanted - distance / length] {
            if distance >= lowest_cost || !(0.0..=1.0).contains(&share) {
                continue;
            }

            let at = way.curve.at(share);
            let retreat = if earlier.is_some() && share < wanted { RETREAT } else { 0.0 };
            for Point { x, y } in shifts {
                let cost = distance + HORIZONTAL_SHIFT_COST * x.abs() + VERTICAL_SHIFT_COST * y.abs() + retreat;
                let area = inside(sheet, at.plus(x, y), token.size);
                if cost >= lowest_cost || !is_free(sheet, taken, area) {
                    continue;
                }

                let cost = cost + cost_of_hiding(sheet, all, index, area);
                if cost < lowest_cost {
                    lowest_cost = cost;
                    best = Some((share, area));
                }
            }
        }
    }
    best
}

/// Returns the possible offsets of a token from its line: it can be centred, or hang on it by an end or by an edge.
fn shifts(size: Point) -> [Point; 5] {
    let by_end = (size.x - size.y) / 2.0 + 3.0;
    let by_edge = size.y / 2.0 - 2.0;
    [point(0.0, 0.0), point(-by_end, 0.0), point(by_end, 0.0), point(0.0, -by_edge), point(0.0, by_edge)]
}

fn is_free(sheet: &Sheet<'_>, taken: &[Rect], area: Rect) -> bool {
    let covers_token = taken.iter().any(|other| other.overlaps(area));
    !covers_token && sheet.has_room_for_token(area)
}

/// Returns the cost of the arrowheads that a token would hide, and of the other lines and rows that it would seem to
/// belong to.
fn cost_of_hiding(sheet: &Sheet<'_>, all: &[Placed<'_>], index: usize, area: Rect) -> f64 {
    let own = &all[index];
    if !own.queue.first().has_words() {
        return 0.0;
    }

    let ends = [own.queue.first().from, own.queue.first().to];
    let is_beside_other_row = sheet.seating.words_beside(area).is_some_and(|id| !ends.contains(&Place::Server(id)));
    let mut cost = if is_beside_other_row { 1.5 * DETOUR } else { 0.0 };

    // Only the subjects of a stop count, and the messages that are at least as important as this one.
    let least_rank = Rank::of(own).max(Rank::LOST_SUBJECT);
    for other in all.iter().filter(|other| other.rests(sheet) && Rank::of(other) <= least_rank) {
        cost += cost_of_covering(sheet, own, area, other);
    }
    cost
}

/// Returns the cost of hiding the arrowhead of another message, and of seeming to be on its line.
fn cost_of_covering(sheet: &Sheet<'_>, own: &Placed<'_>, area: Rect, other: &Placed<'_>) -> f64 {
    let (message, other_message) = (own.queue.first(), other.queue.first());

    // A message in flight ignores one that has arrived on the same link. That one is gone at the next stop, and a token
    // that had made way for it would then have to go back.
    let has_same_link = (message.from, message.to) == (other_message.from, other_message.to);
    if has_same_link && other_message.has_ended && !message.has_ended {
        return 0.0;
    }

    let mut cost = 0.0;
    if area.overlaps(Rect::around(other.way.curve.end(), ARROWHEAD, ARROWHEAD)) {
        cost += 2.0 * DETOUR;
    }
    // In straight rows, only the line to a client crosses the branches of others.
    let can_cross = sheet.seating.is_on_ring || (own.repeats_label && other_message.to.server().is_none());
    if can_cross && !other.queue.shares_line_with(&own.queue) && seems_to_be_on(area, other) {
        cost += DETOUR;
    }
    cost
}

fn seems_to_be_on(token: Rect, other: &Placed<'_>) -> bool {
    let quarter = token.width() / 4.0;
    let is_near = |x| other.way.curve.distance(token.centre().plus(x, 0.0)) < token.height() / 2.0;
    [-quarter, 0.0, quarter].into_iter().any(is_near)
}
