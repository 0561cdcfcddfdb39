//! The messages: an arrow and a token for each, and a heading with the name of their exchange.

mod queue;
mod way;
mod words;
mod token;
mod placing;
mod arrows;
mod heading;
mod crowd;
mod flight;

use alloc::vec::Vec;

use super::key::MessageSigns;
use super::{Layer, Sheet};
use crate::geometry::{Rect, bounded, point};
use crate::lettering::Font;
use crate::marks::{Colour, Group, Label, Pen, Shape, Subject};
use crate::moment::{MessageState, RaftPart};
use arrows::Arrows;
pub use flight::Flight;
use placing::Placed;
use token::{DOT, Form};
pub use token::{Dots, held_sign};
pub use way::place_of_cut;
pub use words::name_of_message;

/// The number of messages above which single ones cannot be followed, so that they have no words and no arrows.
pub const CROWD: usize = 48;

/// Draws the messages. Returns the area of each, and the signs that the key has to explain.
pub fn draw(sheet: &mut Sheet<'_>) -> (Vec<(u64, Rect)>, MessageSigns) {
    let moment = sheet.moment;
    let shown: Vec<&MessageState<'_>> = moment.messages.iter().filter(|it| !crowd::is_in_flow(sheet, it)).collect();
    heading::draw(sheet, &shown);
    crowd::draw_flows(sheet);
    let is_crowd = shown.len() > CROWD;
    let (specks, followed): (Vec<_>, Vec<_>) = shown.into_iter().partition(|it| is_crowd && !it.is_cause);
    let mut areas = crowd::draw_specks(sheet, &specks);
    let mut signs = MessageSigns { request: !specks.is_empty(), reply: !specks.is_empty(), ..MessageSigns::default() };
    let mut all = placing::all(sheet, queue::all(sheet, &followed));
    for message in followed {
        let own = all.iter().find(|placed| placed.queue.messages.iter().any(|it| it.id == message.id));
        areas.extend(own.map(|placed| (message.id, placed.area)));
    }
    draw_arrows(sheet, &all);
    signs.lost = all.iter().any(|placed| placed.way.untravelled.is_some());
    all.retain(|placed| !placed.is_only_a_cross(sheet));
    for placed in &all {
        note_signs(sheet, &mut signs, placed);
    }
    draw_tokens(sheet, all);
    draw_pointed(sheet, &areas);
    (areas, signs)
}

fn note_signs(sheet: &Sheet<'_>, signs: &mut MessageSigns, placed: &Placed<'_>) {
    let message = placed.queue.first();
    if placed.token.form == Form::Dot {
        signs.reply |= message.is_reply();
        signs.heartbeat |= !message.is_reply() && message.is_routine;
        signs.request |= !message.is_reply() && !message.is_routine;
    }
    signs.answer |= placed.token.form == Form::Sign;
    if placed.token.form == Form::Brief && sheet.moment.parts.has(RaftPart::Logs) {
        signs.bare_index = signs.bare_index.or(message.acknowledged.filter(|index| index.0 > 0));
    }
    signs.held |= message.is_held;
    if placed.token.form < Form::Sign && placed.queue.messages.len() > 1 {
        signs.queued = Some(placed.queue.messages.len());
    }
}

fn draw_arrows(sheet: &mut Sheet<'_>, all: &[Placed<'_>]) {
    let mut arrows = Arrows::default();
    // The arrow of a fading message would cross the wall behind it.
    for placed in all.iter().filter(|placed| placed.queue.first().cut_at.is_none() || placed.way.untravelled.is_some())
    {
        arrows.add(placed.queue.first(), &placed.way, placed.share, placed.queue.colour());
    }
    sheet.add(Layer::Links, Group::part("arrows", arrows.into_marks()).into());
}

fn draw_tokens(sheet: &mut Sheet<'_>, all: Vec<Placed<'_>>) {
    let mut dots = Dots::new(DOT);
    let mut held = Vec::new();
    let mut tokens = Vec::new();
    for Placed { queue, way, token, growth, area, .. } in all {
        let message = queue.first();
        if message.is_held {
            held.push(held_sign(area, queue.colour()));
        }
        if !sheet.view.is_moving {
            sheet.taken.push(area);
        }
        if token.form != Form::Dot || way.opacity < 1.0 {
            let group =
                Group::new(Subject::Message(message.id), point(area.left, area.centre().y), token.marks(growth));
            // A token that is still growing passes behind those that can be read.
            tokens.insert(if growth < 1.0 { 0 } else { tokens.len() }, Group { opacity: way.opacity, ..group }.into());
        } else if !sheet.is_behind_solid(area) {
            dots.add(area.centre(), queue.colour(), message.is_reply());
        }
    }
    // These groups come first and are always there, so that the page can reuse their elements.
    let groups = [dots.into_marks(), held, tokens].map(|marks| Group::part("", marks).into());
    sheet.layers[Layer::Messages as usize].splice(0..0, groups);
}

/// Draws the lines around the messages that the reader points at, and the notes beside them.
fn draw_pointed(sheet: &mut Sheet<'_>, areas: &[(u64, Rect)]) {
    let (view, font) = (sheet.view, Font::regular(sheet.view.smallest()));
    for (_, area) in areas.iter().filter(|(id, _)| view.circled.contains(id)) {
        let line = Shape::plate(area.grown(3.5), area.height() / 2.0 + 3.5).named("lit-flight");
        sheet.add(Layer::Messages, line.lined(Pen::new(Colour::Ink, 2.2)).into());
    }
    for (id, words) in view.message_notes {
        let Some((_, area)) = areas.iter().find(|(other, _)| other == id) else { continue };
        let words = font.fit(words.clone(), sheet.seating.width - 24.0);
        let (width, centre) = (font.width(&words) + 16.0, area.centre());
        let (across, down) = ((area.width() + width) / 2.0 + 7.0, area.height() / 2.0 + 18.0);
        let place = |(x, y): (f64, f64)| {
            let x = bounded(centre.x + x, width / 2.0 + 3.0, sheet.seating.width - width / 2.0 - 3.0);
            Rect::around(point(x, bounded(centre.y + y, 13.0, sheet.seating.height - 13.0)), width, 22.0)
        };
        let places = [(0.0, -down), (0.0, down), (-across, 0.0), (across, 0.0)].map(place);
        let tag = places.into_iter().find(|tag| sheet.is_free(*tag) && !tag.overlaps(*area)).unwrap_or(places[0]);
        sheet.taken.push(tag);
        let plate = Shape::plate(tag, 7.0).filled(Colour::Card).lined(Pen::new(Colour::Edge, 1.0));
        let marks = Vec::from([plate.into(), Label::new("", tag.centre(), words, font, Colour::Ink).into()]);
        sheet.add(Layer::Messages, Group::part("tag", marks).into());
    }
}
