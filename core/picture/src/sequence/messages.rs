//! The arrows of a sequence diagram.
//!
//! Only a message that has arrived has a solid head. One in flight ends in a dot, from which a faint line leads on to
//! its receiver, and a lost one ends in a cross just before its receiver's line.
//!
//! A *row* is the distance between two neighbouring lines.

use alloc::string::String;
use alloc::vec::Vec;

use super::sheet::{PAST_OPACITY, Sheet, cross};
use super::{Message, Progress};
use crate::arrow_labels::{self, Arrow, End, FAN_OUT, LOST_TENTHS_BEFORE_LINE, Name, Rank};
use crate::geometry::{Point, bounded, circle, path, point};
use crate::marks::{Colour, Group, Label, Mark, Pen, Shape, Subject};
use crate::stroke::Stroke;

/// The least distance between a dot and a line, on which it would seem to have arrived.
const DOT_CLEARANCE: f64 = 13.0;

/// The width below which the arrows of the past are only a thicket, and are left out.
const MIN_PAST_WIDTH: f64 = 3.0;

/// Returns the visible arrows, those of the past first.
pub fn arrows(sheet: &Sheet<'_>) -> Vec<Arrow> {
    let content = sheet.content;
    let flight_width = content.flight.map_or(f64::MAX, |flight| sheet.x(content.start + flight) - sheet.lines.left);
    let is_hidden = |message: &Message| {
        message.rank == Rank::Past && message.leaves < content.focus.start && flight_width < MIN_PAST_WIDTH
    };

    let mut arrows = Vec::new();
    for rank in [Rank::Past, Rank::Present, Rank::Subject] {
        let messages = content.messages.iter().filter(|message| message.rank == rank && !is_hidden(message));
        arrows.extend(messages.filter_map(|message| arrow(sheet, message)));
    }
    fan_out(&mut arrows);
    arrows
}

/// Lets an arrow begin a little later if it runs through the head of a shorter one from the same point. The two would
/// read as one message that the first receiver passes on.
fn fan_out(arrows: &mut [Arrow]) {
    const MAX_ARROWS: usize = 60;
    const MIN_DISTANCE: f64 = 3.0;

    let first_present = arrows.partition_point(|arrow| arrow.rank == Rank::Past);
    let present = &mut arrows[first_present..];
    if present.len() > MAX_ARROWS {
        return;
    }

    for index in 0..present.len() {
        let Arrow { tail, tip, .. } = present[index];
        let is_hidden = |other: &Arrow| {
            other.tail == tail
                && other.tip != tip
                && other.end == End::Arrived
                && other.tip.off(tail, tip) < MIN_DISTANCE
        };
        if present.iter().any(is_hidden) && tip.x - tail.x > 2.0 * FAN_OUT {
            present[index].tail.x += FAN_OUT;
        }
    }
}

fn arrow(sheet: &Sheet<'_>, message: &Message) -> Option<Arrow> {
    let Message { trip, progress, rank, .. } = *message;
    let sender = point(sheet.x(message.leaves), sheet.y(trip.from)?);
    let receiver = point(sheet.x(message.ends).min(sheet.lines.right), sheet.y(trip.to)?);
    let rows = (receiver.y - sender.y).abs() / sheet.line_distance;
    let y_after = |rows_crossed: f64| sender.towards(receiver, rows_crossed / rows.max(1.0)).y;

    let (tip, end) = match progress {
        Progress::Arrived => (receiver, End::Arrived),
        Progress::Lost => {
            let rows_short = f64::from(LOST_TENTHS_BEFORE_LINE) / 10.0;
            (point(receiver.x, y_after(rows - rows_short)), End::Lost)
        }
        Progress::InFlight => {
            let x = bounded(sheet.x(sheet.content.now), sender.x, receiver.x);
            let time_flown = (x - sender.x) / (receiver.x - sender.x).max(1.0);
            let rows_crossed = between_lines(time_flown * rows, rows, sheet.line_distance);
            (point(x, y_after(rows_crossed)), End::InFlight(receiver))
        }
    };
    if tip.x < sheet.lines.left {
        return None;
    }

    // The arrow of a message that was sent before the axis begins comes from its edge.
    let part_before_axis = (sheet.lines.left - sender.x).max(0.0) / (tip.x - sender.x).max(0.1);
    let mut arrow = Arrow::new(trip, sender.towards(tip, part_before_axis), tip, end);
    arrow.rank = rank;

    let say = |words| sheet.view.say(words);
    let is_secret = sheet.content.hides_verdicts && progress == Progress::InFlight && trip.gist.agrees().is_some();
    Some(if is_secret { arrow.named_by_kind(&say) } else { arrow.named(message.load.clone(), &say) })
}

/// Returns the number of crossed rows that is nearest to a given one, and puts a dot on no line.
fn between_lines(rows_crossed: f64, all_rows: f64, line_distance: f64) -> f64 {
    let clearance = (DOT_CLEARANCE / line_distance).min(0.4);
    let rows_crossed = bounded(rows_crossed, 0.0, all_rows - clearance);
    let whole_rows = f64::from(rows_crossed as u32);
    whole_rows + bounded(rows_crossed - whole_rows, clearance, 1.0 - clearance)
}

pub fn draw(arrows: &[Arrow]) -> Vec<Mark> {
    arrows.iter().map(draw_arrow).collect()
}

fn draw_arrow(arrow: &Arrow) -> Mark {
    let Arrow { tail, tip, .. } = *arrow;
    let colour = arrow.colour();
    let pen = match Stroke::of(arrow.trip.kind) {
        _ if arrow.rank == Rank::Past => Pen::new(colour, 1.0),
        Stroke::Plain => Pen::new(colour, 1.2),
        Stroke::Client => Pen::new(colour, 1.5),
        Stroke::Vote => Pen::new(colour, 1.4).dashed(5.0, 2.5),
        Stroke::Entries => Pen::new(colour, 2.3),
    };

    // A thick line would blunt the tip of its head.
    let line_end = if arrow.end == End::Arrived { tip.towards(tail, 5.0 / tip.distance(tail).max(5.0)) } else { tip };
    let mut marks = Vec::from([line(tail, line_end).named("flown").lined(pen).into()]);
    match arrow.end {
        End::Arrived => marks.push(Shape::path(arrow_labels::head(tail, tip)).named("head").filled(colour).into()),
        End::Lost => marks.push(cross(tip)),
        End::InFlight(goal) => {
            let faint = Pen::new(colour, 1.0).pale(true);
            let mut dot = String::new();
            circle(&mut dot, tip, 3.5);
            marks.push(line(tip, goal).named("ahead").lined(faint.dashed(2.0, 3.0)).into());
            marks.push(Shape::path(arrow_labels::head(tip, goal)).filled(Colour::Card).lined(faint).into());
            marks.push(Shape::path(dot).named("dot").filled(colour).into());
        }
    }

    let opacity = if arrow.rank == Rank::Past { PAST_OPACITY } else { 1.0 };
    Group { opacity, ..Group::new(Subject::Message(arrow.trip.id), Point::default(), marks) }.into()
}

fn line(from: Point, to: Point) -> Shape {
    Shape::path(path(&[("M", from.x), (" ", from.y), ("L", to.x), (" ", to.y)], ""))
}

/// Draws the names in the room that all other words have left.
pub fn draw_names(sheet: &Sheet<'_>, arrows: &[Arrow]) -> Vec<Mark> {
    let draw = |Name { message, area, words, font, colour }| {
        let label = Label::new("label", area.centre(), words, font, colour);
        Group::new(Subject::Message(message), Point::default(), Vec::from([label.into()])).into()
    };
    let names = arrow_labels::names(arrows, sheet.bounds(), sheet.taken.clone(), &|words| sheet.view.say(words));
    names.into_iter().map(draw).collect()
}
