//! The states in a sequence diagram: the bars on the servers' lines, the partitions behind them, and their words.

use alloc::vec::Vec;

use raft_core::Term;
use raft_sim_engine::world::network::Place;
use raft_sim_scenario::text::Text;

use super::sheet::{PAST_OPACITY, Sheet, WORDS_HEIGHT, area_from, cross, level};
use super::{AxisPosition, Bar, BarKind, Sequence};
use crate::arrow_labels::{Arrow, FONT, Rank};
use crate::geometry::{Rect, point};
use crate::marks::{Colour, Group, Mark, Pen, Shape};
use crate::text;

/// The distance of a state's words from its line.
const RISE: f64 = 11.0;

/// The free space between two bars of a server, so that each term has one of its own.
const BAR_GAP: f64 = 3.0;

/// The distance between the places that a state's words try along its bar.
const STEP: f64 = 12.0;

/// Shades the times with cut links, and names their groups under the lines. The latest chooses first.
pub fn draw_partitions(sheet: &mut Sheet<'_>) -> Vec<Mark> {
    let mut marks = Vec::new();
    let mut limit = sheet.view.width;
    for partition in sheet.content.partitions.iter().rev() {
        let Some((left, right)) = sheet.span(partition.from, partition.to) else { continue };
        let is_past = is_past(sheet, partition.to);
        // Without this, the messages in flight would seem to leave a partition that still holds.
        let holds = partition.to.is_none_or(|to| to > sheet.content.now);
        let right = if holds { sheet.lines.right } else { right };
        let area = Rect { left, right: (right - 1.0).max(left + 1.0), ..sheet.bounds() };
        let shade = Shape::plate(area, 0.0).filled(Colour::FaultTint);
        marks.push(faded(Vec::from([shade.into()]), if is_past { 0.5 } else { 1.0 }));

        let is_split = partition.words.contains('|');
        let long =
            if is_split { text!("partition {groups}", groups = &partition.words) } else { partition.words.clone() };
        let forms = [long, partition.words.clone()].map(|words| sheet.view.say(words));
        let y = sheet.lines.bottom + WORDS_HEIGHT / 2.0 + 2.0;
        // The words of the latest partition can begin before it, because it may have begun only just now.
        let is_latest = limit == sheet.view.width;
        let x = |words: &str| if is_latest { (left + 3.0).min(limit - FONT.width(words)) } else { left + 3.0 };
        let area = |words: &str| area_from(point(x(words), y), words);
        let fitting = forms.into_iter().find(|words| area(words).right <= limit && sheet.is_free(area(words)));
        if !is_past && let Some(words) = fitting {
            sheet.write(area(&words), words, Colour::Fault);
        }
        limit = left;
    }
    marks
}

/// Draws the bars, and names those that are not past. The latest chooses first.
pub fn draw_bars(sheet: &mut Sheet<'_>, arrows: &[Arrow]) -> Vec<Mark> {
    let content = sheet.content;
    let mut marks = Vec::new();
    for (index, bar) in content.bars.iter().enumerate().rev() {
        let Some(y) = sheet.y(Place::Server(bar.server)) else { continue };
        let Some((left, right)) = sheet.span(bar.from, bar.to) else { continue };
        let is_past = is_past(sheet, bar.to);
        let has_ended = bar.to.is_some_and(|to| to <= content.now);
        let drawn_right = if has_ended { (right - BAR_GAP).max(left + 1.0) } else { right };
        marks.push(faded(draw_bar(sheet, bar, left, drawn_right, y), if is_past { PAST_OPACITY } else { 1.0 }));

        if !is_past {
            // The words can be longer than their bar, but must not reach the next state.
            let next = next_state(content, index);
            let limit = next.map_or(sheet.view.width, |next| sheet.x(next.from));
            let becomes_follower = has_ended && next.is_none_or(|next| Some(next.from) > bar.to);
            name_bar(sheet, bar, becomes_follower, Room { left, right, limit, y }, arrows);
        }
    }
    marks
}

/// Returns the state that has followed the bar with an index on its line, so far.
fn next_state(content: &Sequence, index: usize) -> Option<&Bar> {
    let Bar { server, to, .. } = content.bars[index];
    let between = to?..=content.now;
    content.bars[index + 1..]
        .iter()
        .find(|next| next.server == server && is_state(next) && between.contains(&next.from))
}

/// Names a bar, and the follower that its server has become after it, which has no bar of its own.
fn name_bar(sheet: &mut Sheet<'_>, bar: &Bar, becomes_follower: bool, mut room: Room, arrows: &[Arrow]) {
    let afterwards = match bar.kind {
        BarKind::Leader | BarKind::Candidate => Some(text!("follower")),
        BarKind::Crashed => Some(text!("restarted")),
        BarKind::Paused | BarKind::Heartbeats | BarKind::LostHeartbeats => None,
    };
    if becomes_follower && let Some(words) = afterwards {
        name(sheet, &[words], Colour::Soft, Room { left: room.right, ..room }, arrows);
    }

    if becomes_follower || !is_state(bar) {
        room.limit = room.right;
    }
    name(sheet, &forms(bar), colour(bar), room, arrows);
}

fn is_past(sheet: &Sheet<'_>, end: Option<AxisPosition>) -> bool {
    end.is_some_and(|end| end <= sheet.content.past_until)
}

fn is_state(bar: &Bar) -> bool {
    !matches!(bar.kind, BarKind::Heartbeats | BarKind::LostHeartbeats)
}

fn faded(marks: Vec<Mark>, opacity: f64) -> Mark {
    Group { opacity, ..Group::part("state", marks) }.into()
}

/// Returns the colour of a bar and its words, which tells whose they are if they stand between two lines.
fn colour(bar: &Bar) -> Colour {
    match bar.kind {
        BarKind::Crashed | BarKind::LostHeartbeats => Colour::Fault,
        BarKind::Paused => Colour::Soft,
        BarKind::Leader | BarKind::Candidate | BarKind::Heartbeats => Colour::of_term(bar.term.unwrap_or_default()),
    }
}

fn draw_bar(sheet: &Sheet<'_>, bar: &Bar, left: f64, right: f64, y: f64) -> Vec<Mark> {
    let colour = colour(bar);
    let pen = match bar.kind {
        BarKind::Leader => Pen::new(colour, 6.0),
        BarKind::Candidate => Pen::new(colour, 4.0).dashed(6.0, 3.0),
        BarKind::Crashed | BarKind::LostHeartbeats | BarKind::Paused => Pen::new(colour, 2.5).dashed(2.0, 4.0),
        BarKind::Heartbeats => Pen::new(Colour::tint_of(bar.term.unwrap_or_default()), 8.0),
    };

    let mut marks = Vec::from([level(left, right, y, pen)]);
    if bar.kind == BarKind::Crashed && bar.from >= sheet.content.start {
        marks.push(cross(point(left, y)));
    }
    marks
}

/// Returns the words for a bar, the longest first.
fn forms(bar: &Bar) -> Vec<Text> {
    match (bar.kind, bar.term) {
        (BarKind::Leader, Some(term)) => [
            text!("leader of term {term}", term),
            text!("leader, {term}", term = text::short_term(term)),
            text!("leader"),
        ]
        .into(),
        (BarKind::Leader, None) => [text!("leader")].into(),
        (BarKind::Candidate, Some(Term(0))) => [text!("pre-vote")].into(),
        (BarKind::Candidate, Some(term)) => [
            text!("candidate in term {term}", term),
            text!("candidate, {term}", term = text::short_term(term)),
            text::term(term),
            text::short_term(term),
        ]
        .into(),
        (BarKind::Candidate, None) => [text!("candidate")].into(),
        (BarKind::Crashed, _) => [text!("crashed")].into(),
        (BarKind::Paused, _) => [text!("paused")].into(),
        (BarKind::Heartbeats, _) => [text!("heartbeats")].into(),
        (BarKind::LostHeartbeats, _) => [text!("lost heartbeats")].into(),
    }
}

/// The room for the words of a bar.
#[derive(Clone, Copy)]
struct Room {
    /// The ends of the bar, between which the words begin.
    left: f64,
    right: f64,
    /// The position before which they end.
    limit: f64,
    /// The position of the line.
    y: f64,
}

/// Writes the longest form that has room along a bar, at the first place where it covers the fewest arrows.
fn name(sheet: &mut Sheet<'_>, forms: &[Text], colour: Colour, room: Room, arrows: &[Arrow]) {
    for form in forms {
        let words = sheet.view.say(form);
        let last_start = room.limit - FONT.width(&words);
        // At the right edge, the words of a state that has just begun move to the left.
        let first_start = if room.limit == sheet.view.width { room.left.min(last_start) } else { room.left };

        let starts = (0..).map(|step| first_start + f64::from(step) * STEP);
        let starts = starts.take_while(|x| *x <= last_start && (*x == first_start || *x + STEP < room.right));
        let places = starts.flat_map(|x| [-RISE, RISE + 1.0].map(|rise| point(x, room.y + rise)));
        let free = places.map(|start| area_from(start, &words)).filter(|area| sheet.is_free(*area));

        let covered =
            |area: &Rect| arrows.iter().filter(|it| it.rank != Rank::Past && it.crosses(area.grown(2.0))).count();
        if let Some(area) = free.min_by_key(covered) {
            return sheet.write(area, words, colour);
        }
    }
}
