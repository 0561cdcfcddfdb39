//! The messages of an animation. Each keeps the shape that it has halfway, and moves through its places in the picture.

use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

use super::file::{element, written};
use crate::geometry::{Curve, Point, Rect, point};
use crate::marks::{Colour, Group, Mark, Picture, Shape, Subject};
use crate::moment::{Load, MessageState, Moment};
use crate::parts::{Layer, Token, TokenPaths, draw};
use crate::seating::Seating;
use crate::view::{Arrangement, View};

/// A part of a message's flight in which its curve stays the same.
#[derive(Debug)]
pub(super) struct Leg {
    pub id: u64,
    /// The tick of its start.
    pub since: u32,
    /// The shares of the flight at its start, and at the latest moment.
    pub shares: Range<f64>,
    /// The elements of the curve.
    pub trail: String,
    /// The elements of the message, around the origin.
    pub body: String,
    route: Option<Curve>,
    is_lost: bool,
    /// The places of the message from the start to the end of its flight, at equal times.
    places: Vec<Point>,
}

impl Leg {
    /// Returns the legs of messages that start together, and so make room for each other.
    pub fn of_each(
        scene: Moment<'_>,
        messages: &[MessageState<'_>],
        view: &View<'_>,
        seating: &Seating,
        since: u32,
    ) -> Vec<Leg> {
        if messages.is_empty() {
            return Vec::new();
        }
        let drawn =
            |messages: Vec<MessageState<'_>>| draw(&Moment { messages, ..scene.clone() }, view, seating.clone(), false);
        // The curves of the ring are almost straight.
        let steps: u8 = if view.arrangement == Arrangement::Ring { 4 } else { 6 };
        let at_step =
            |step| messages.iter().map(move |it| MessageState { share: f64::from(step) / f64::from(steps), ..*it });
        let pictures: Vec<Picture> = (0..=steps).map(|step| drawn(at_step(step).collect())).collect();
        let halfway = &pictures[pictures.len() / 2];
        let leg = |message: &MessageState<'_>| {
            let area = |picture: &Picture| picture.messages.iter().find(|(id, _)| *id == message.id).map(|it| it.1);
            let size = area(halfway)?;
            // Where the picture has room only for a smaller shape, this one would cover a server.
            let roomy = pictures.iter().filter_map(area).filter(|area| area.width() + 0.1 >= size.width());
            let plain = MessageState { is_routine: true, load: Load::Nothing, ..*message };
            Some(Leg {
                id: message.id,
                since,
                shares: message.share..message.share,
                trail: trail(&drawn(Vec::from([plain]))),
                body: body(halfway, message, size),
                route: seating.route(message.from, message.to, message.is_reply()),
                is_lost: message.is_lost,
                places: roomy.map(Rect::centre).collect(),
            })
        };
        messages.iter().filter_map(leg).collect()
    }

    /// Returns true if its message still moves on the same curve.
    pub fn goes_on(&self, message: &MessageState<'_>, seating: &Seating) -> bool {
        let route = seating.route(message.from, message.to, message.is_reply());
        !message.is_held && (message.is_lost, route) == (self.is_lost, self.route)
    }

    /// Returns the ticks and places between which the message moves straight, until the tick of its end.
    pub fn stops(&self, end: u32) -> Vec<(u32, Point)> {
        let (Range { start: first, end: last }, steps) = (self.shares.clone(), self.places.len() - 1);
        let place = |share: f64| {
            let (before, passed) = ((share * steps as f64) as usize, share * steps as f64 % 1.0);
            self.places[before.min(steps)].towards(self.places[(before + 1).min(steps)], passed)
        };
        let between = (1..steps).map(|step| step as f64 / steps as f64).filter(|share| first < *share && *share < last);
        let tick = |share: f64| self.since + ((share - first) / (last - first) * f64::from(end - self.since)) as u32;
        let between = between.map(|share| (tick(share), place(share)));
        [(self.since, place(first))].into_iter().chain(between).chain([(end, place(last))]).collect()
    }
}

/// Returns the elements of a message around the origin: its capsule in a picture, or its token.
fn body(picture: &Picture, message: &MessageState<'_>, area: Rect) -> String {
    let mut capsule = None;
    picture.visit(&mut |mark, _, _| match mark {
        Mark::Group(group) if group.subject == Subject::Message(message.id) => capsule = Some(group.clone()),
        _ => {}
    });
    match capsule {
        Some(capsule) => element(&Group { at: point(-area.width() / 2.0, 0.0), ..capsule }.into()),
        None => written(&TokenPaths::one(Token::of(message, false), Point::default(), Colour::of(message.term))),
    }
}

/// Returns the elements of the curve in a picture with one message, and the cross where it is lost.
fn trail(picture: &Picture) -> String {
    let mut elements = String::new();
    picture.visit(&mut |mark, _, _| {
        if matches!(mark, Mark::Shape(Shape { name: "trail", .. })) {
            elements.push_str(&element(mark));
        }
    });
    // The layer of the messages starts with the tokens, and then their signs.
    if let Mark::Group(messages) = &picture.marks[Layer::Messages as usize] {
        elements.extend(messages.marks.get(1).map(element));
    }
    elements
}
