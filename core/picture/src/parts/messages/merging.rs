//! Merges the moving tokens of one broadcast on a phone.
//!
//! They share one vertical line, the *trunk*, where each would shrink until it is unreadable. The first of them becomes
//! the *carrier*, which shows their number, and the others are hidden.

use alloc::vec::Vec;

use super::placing::Placed;
use super::queue::is_same_broadcast;
use super::token::Token;
use super::words::indexes;
use crate::geometry::Rect;
use crate::moment::MessageState;
use crate::motion::Form;
use crate::parts::Sheet;

/// Lets one token with a count stand for equal ones that touch it.
pub fn merge_on_trunks(sheet: &Sheet<'_>, all: &mut [Placed<'_>]) {
    if !sheet.view.is_phone || sheet.seating.is_on_ring {
        return;
    }

    for index in 0..all.len() {
        if !can_merge(sheet, &all[index]) {
            continue;
        }

        let joins = |other: &Placed<'_>| {
            can_merge(sheet, other) && say_the_same(&all[index], other) && all[index].area.overlaps(other.area)
        };
        let others: Vec<usize> = (index + 1..all.len()).filter(|other| joins(&all[*other])).collect();
        if others.is_empty() {
            continue;
        }

        let token = Token::of_several(sheet, &all[index].queue, others.len() + 1);
        for other in others {
            all[other].is_merged = true;
            all[other].area = Rect::around(all[other].area.centre(), 0.0, 0.0);
        }

        let carrier = &mut all[index];
        // The centre stays, so that the token does not jump when the others join or leave.
        let centre = carrier.area.centre();
        let lane = sheet.seating.message_area();
        let room = 2.0 * (centre.x - lane.left).min(lane.right - centre.x);
        carrier.scale = carrier.scale.min(room / token.size.x);
        carrier.area = token.area(centre, carrier.scale);
        carrier.token = token;
    }
}

fn can_merge(sheet: &Sheet<'_>, placed: &Placed<'_>) -> bool {
    let is_flying = !placed.rests(sheet) && !placed.has_reached_cross() && !placed.way.fades;
    let is_between_servers = placed.queue.first().asker().server().is_some();
    is_flying
        && is_between_servers
        && !placed.is_merged
        && placed.token.form != Form::Dot
        && placed.queue.messages.len() == 1
}

fn say_the_same(one: &Placed<'_>, other: &Placed<'_>) -> bool {
    let (one, other) = (one.queue.first(), other.queue.first());
    // A message that a wall will stop looks like the others until it gets there.
    let with_same_fate = MessageState { is_lost: one.is_lost, cut_at: one.cut_at, ..*other };
    is_same_broadcast(one, &with_same_fate) && one.agrees == other.agrees && indexes(one) == indexes(other)
}
