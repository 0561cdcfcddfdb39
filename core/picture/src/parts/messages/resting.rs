//! The places of resting tokens. Each takes the nearest free place on its line, and if one finds none, all tokens of
//! its broadcast say less.

use alloc::vec::Vec;

use raft_sim_engine::world::network::Place;

use super::placing::{Placed, inside};
use super::queue::is_same_broadcast;
use super::token::Token;
use super::way::CROSS;
use crate::geometry::{Rect, bounded, point};
use crate::motion::Form;
use crate::parts::Sheet;

/// The distance between the places that a token tries.
const STEP: f64 = 6.0;

/// The distance that a token goes to get off another line.
const DETOUR: f64 = 60.0;

/// The cost of going back, for a token that comes to rest in a moving picture. It exceeds every other cost.
const RETREAT: f64 = 10_000.0;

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
    /// A client's card repeats its request, so the answer needs a short line more.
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
    let turn = |placed: &Placed<'_>| (Rank::of(placed), placed.way.curve.length() as u32);
    let mut waiting: Vec<usize> = Vec::new();
    let mut taken = Vec::new();
    for (n, placed) in all.iter().enumerate().filter(|(_, placed)| placed.rests(sheet)) {
        if placed.seeks_free_place(sheet) {
            waiting.insert(waiting.partition_point(|other| turn(&all[*other]) <= turn(placed)), n);
        } else {
            taken.push(placed.area.grown(0.5));
        }
        if placed.way.ends_at_cross() {
            taken.push(Rect::around(placed.way.curve.end(), CROSS, CROSS));
        }
    }
    while let Some(&next) = waiting.first() {
        let (broadcast, others): (Vec<usize>, Vec<usize>) =
            waiting.iter().partition(|n| is_same_broadcast(all[**n].queue.first(), all[next].queue.first()));
        waiting = others;
        place_broadcast(sheet, all, &broadcast, &mut taken);
    }
}

/// Places the tokens of one broadcast, in the largest form for which all of them have room.
fn place_broadcast(sheet: &Sheet<'_>, all: &mut [Placed<'_>], broadcast: &[usize], taken: &mut Vec<Rect>) {
    let taken_by_others = taken.len();
    let mut form = broadcast.iter().map(|n| all[*n].token.form).max().unwrap_or(Form::Dot);
    while !broadcast.iter().all(|n| place_token(sheet, all, *n, form, taken)) {
        taken.truncate(taken_by_others);
        form = form.smaller();
    }
}

/// Gives the token `n` a form and a place. Returns false if that form has no room, which a dot always has.
fn place_token(sheet: &Sheet<'_>, all: &mut [Placed<'_>], n: usize, form: Form, taken: &mut Vec<Rect>) -> bool {
    if all[n].token.form != form {
        all[n].token = Token::of(sheet, &all[n].queue, form);
    }
    if all[n].is_only_a_cross(sheet) {
        settle_on_line(sheet, &mut all[n], 1.0);
        return true;
    }
    match free_place(sheet, all, n, taken) {
        Some((share, area)) => settle(&mut all[n], share, area),
        None if form == Form::Dot => {
            let share = all[n].way.time_at(all[n].flown());
            settle_on_line(sheet, &mut all[n], share);
        }
        None => return false,
    }
    taken.push(all[n].area.grown(0.5));
    true
}

fn settle_on_line(sheet: &Sheet<'_>, placed: &mut Placed<'_>, share: f64) {
    settle(placed, share, inside(sheet, placed.way.curve.at(share), placed.token.size));
}

/// Puts a token into an area near a share of its line. Its offset along the line counts as travelled, so that it does
/// not slide back when it moves on.
fn settle(placed: &mut Placed<'_>, share: f64, area: Rect) {
    let curve = placed.way.curve;
    let (at, ahead, centre) = (curve.at(share), curve.heading_at(share), area.centre());
    let along = (centre.x - at.x) * ahead.x + (centre.y - at.y) * ahead.y;
    placed.share = bounded(share + along / curve.length(), 0.0, 1.0);
    let foot = curve.at(placed.share);
    placed.shift = point(centre.x - foot.x, centre.y - foot.y);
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
    earlier.map_or(share, |spot| bounded(spot.share / way.reach, share, 1.0))
}

/// Returns the share and the area of the best free place for the token `n`. The cost of a place is a distance in pixels.
fn free_place(sheet: &Sheet<'_>, all: &[Placed<'_>], n: usize, taken: &[Rect]) -> Option<(f64, Rect)> {
    let Placed { way, token, earlier, .. } = &all[n];
    let length = way.curve.length();
    let wanted = wanted_share(sheet, &all[n]);
    // On a trunk, words would not say whose they are.
    let reach = if sheet.seating.is_spread || token.form == Form::Dot { length } else { sheet.seating.lane / 2.0 };
    // A token can hang on its line by one of its ends, or by an edge.
    let by_end = (token.size.x - token.size.y) / 2.0 + 3.0;
    let by_edge = token.size.y / 2.0 - 2.0;
    let shifts = [(0.0, 0.0), (-by_end, 0.0), (by_end, 0.0), (0.0, -by_edge), (0.0, by_edge)];
    let is_free = |area: Rect| !taken.iter().any(|it| it.overlaps(area)) && sheet.has_room_for_token(area);
    let mut best = None;
    let mut lowest_cost = f64::MAX;
    for step in 0..=(reach / STEP) as u32 {
        let distance = f64::from(step) * STEP;
        for share in [wanted + distance / length, wanted - distance / length] {
            if distance >= lowest_cost || !(0.0..=1.0).contains(&share) {
                continue;
            }
            let at = way.curve.at(share);
            let retreat = if earlier.is_some() && share < wanted { RETREAT } else { 0.0 };
            for (x, y) in shifts {
                let cost = distance + 1.5 * f64::abs(x) + 4.0 * f64::abs(y) + retreat;
                let area = inside(sheet, at.plus(x, y), token.size);
                if cost >= lowest_cost || !is_free(area) {
                    continue;
                }
                let cost = cost + cost_of_hiding(sheet, all, n, area);
                if cost < lowest_cost {
                    lowest_cost = cost;
                    best = Some((share, area));
                }
            }
        }
    }
    best
}

/// Returns the cost of the arrowheads that a token would hide, and of the other lines and rows that it would seem to
/// belong to.
fn cost_of_hiding(sheet: &Sheet<'_>, all: &[Placed<'_>], n: usize, area: Rect) -> f64 {
    let own = &all[n];
    if !own.queue.first().has_words() {
        return 0.0;
    }
    let least_rank = Rank::of(own).max(Rank::LOST_SUBJECT);
    let ends = [own.queue.first().from, own.queue.first().to];
    let is_beside_other_row = sheet.seating.words_beside(area).is_some_and(|id| !ends.contains(&Place::Server(id)));
    let mut cost = if is_beside_other_row { 1.5 * DETOUR } else { 0.0 };
    for other in all.iter().filter(|other| other.rests(sheet) && Rank::of(other) <= least_rank) {
        // A message in flight would have to go back at the next stop, which lacks the arrived one on its link.
        let has_arrived_before = other.queue.first().has_ended && !own.queue.first().has_ended;
        if has_arrived_before && ends == [other.queue.first().from, other.queue.first().to] {
            continue;
        }
        if area.overlaps(Rect::around(other.way.curve.end(), ARROWHEAD, ARROWHEAD)) {
            cost += 2.0 * DETOUR;
        }
        if sheet.seating.is_spread && !other.queue.shares_line_with(&own.queue) && seems_to_be_on(area, other) {
            cost += DETOUR;
        }
    }
    cost
}

fn seems_to_be_on(token: Rect, other: &Placed<'_>) -> bool {
    let quarter = token.width() / 4.0;
    let is_near = |x| other.way.curve.distance(token.centre().plus(x, 0.0)) < token.height() / 2.0;
    [-quarter, 0.0, quarter].into_iter().any(is_near)
}
