//! The arrows of messages: thick where a message has been, thin ahead of it, and dotted where it never gets.

use alloc::string::String;
use alloc::vec::Vec;

use super::queue::Queue;
use super::token::path_for;
use super::way::Way;
use crate::geometry::Point;
use crate::marks::{Colour, Mark, Pen, Shape};
use crate::parts::glyphs;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Stroke {
    /// The dotted rest of a line, after the point at which its message is lost.
    Untravelled,
    /// The thin line of the whole way, which stays visible ahead of the token.
    Ahead,
    /// The thick line from the sender to the token.
    Travelled,
    FaintTip,
    Tip,
}

/// The arrows of a picture. Those of one style share a path.
#[derive(Default)]
pub struct Arrows {
    paths: Vec<((Stroke, Colour), String)>,
    /// The places at which messages are lost.
    losses: Vec<Point>,
}

impl Arrows {
    /// Adds the arrow of a queue whose token is at a share of its way.
    pub fn add(&mut self, queue: &Queue<'_>, way: &Way, share: f64) {
        let message = queue.first();
        let colour = queue.colour();
        let is_faint = !message.has_words() || queue.is_faded;

        if is_faint || !message.has_ended {
            way.curve.trace(self.path(Stroke::Ahead, colour));
        }
        let travelled = if message.has_ended { 1.0 } else { share };
        if !is_faint && travelled > 0.0 {
            way.curve.until(travelled).trace(self.path(Stroke::Travelled, colour));
        }

        // The line ends in an arrowhead, or for a lost message in a cross with a dotted rest.
        let Some(rest) = way.untravelled else {
            return way.curve.trace_tip(self.path(if is_faint { Stroke::FaintTip } else { Stroke::Tip }, colour));
        };
        rest.trace(self.path(Stroke::Untravelled, colour));
        if self.losses.iter().all(|known| known.distance(way.curve.end()) > 1.0) {
            self.losses.push(way.curve.end());
        }
    }

    fn path(&mut self, stroke: Stroke, colour: Colour) -> &mut String {
        path_for(&mut self.paths, (stroke, colour))
    }

    pub fn into_marks(self) -> Vec<Mark> {
        let mut marks = Vec::new();
        for ((stroke, colour), path) in self.paths {
            let thin = Pen::new(colour, 1.2).pale(true);
            let shape = Shape::path(path);
            let mark = Mark::from(match stroke {
                Stroke::Untravelled => shape.named("untravelled").lined(thin.dashed(1.0, 5.0)),
                Stroke::Ahead => shape.named("trail").lined(thin),
                Stroke::Travelled => shape.named("trail").lined(Pen::new(colour, 2.2)),
                Stroke::FaintTip => shape.named("arrowhead").filled(Colour::Card).lined(thin),
                Stroke::Tip => shape.named("arrowhead").filled(colour).lined(Pen::new(colour, 1.5)),
            });
            // A heartbeat on the same line must not hide the arrowhead of a message with words.
            marks.insert(if stroke == Stroke::FaintTip { 0 } else { marks.len() }, mark);
        }

        for at in self.losses {
            glyphs::add_fault(&mut marks, at);
        }
        marks
    }
}
