//! The messages: an arrow and a token for each, and a heading with the name of their exchange.
//!
//! A *token* is the shape that travels, and its [`Form`] is the amount that it says. An *exchange* is some requests
//! with their replies, and its *asker* is the sender of these requests. Drawing has these steps:
//!
//! 1. `crowd` draws the messages that are too many to follow, as specks or flows.
//! 2. `queue` groups the others: those that are close together on a link share a token.
//! 3. `placing` gives each queue its `way` and its `token`, and a position from `resting` or `moving`.
//! 4. This file draws the arrows and tokens.

mod queue;
mod way;
mod words;
mod token;
mod placing;
mod resting;
mod moving;
mod merging;
mod arrows;
mod heading;
mod crowd;
mod flight;
mod pointed;

use alloc::vec::Vec;

use super::key::MessageSigns;
use super::{Layer, Sheet};
use crate::geometry::{Rect, point};
use crate::marks::{Group, Mark, Subject};
use crate::moment::MessageState;
use crate::motion::Form;
use arrows::Arrows;
pub use flight::{Flight, Pose};
use placing::Placed;
use token::{DOT, Token};
pub use token::{Dots, held_sign};
pub use way::share_of_cut;
pub use words::name_of_message;

/// The number of messages above which single ones cannot be followed, so that they have no words and no arrows.
pub const CROWD: usize = 48;

/// The size of the words beside a large server. Tokens and their heading then have a larger font too.
const LARGE_WORDS: f64 = 15.0;

/// Draws the messages. Resting tokens avoid the servers and texts that are drawn so far. Returns the area of each
/// message by its ID, and the signs that the key has to explain.
pub fn draw(sheet: &mut Sheet<'_>) -> (Vec<(u64, Rect)>, MessageSigns) {
    let moment = sheet.moment;
    let shown: Vec<&MessageState<'_>> =
        moment.messages.iter().filter(|message| !crowd::is_in_flow(sheet, message)).collect();
    heading::draw(sheet, &shown);
    crowd::draw_flows(sheet);

    let is_crowd = shown.len() > CROWD;
    let (specks, with_tokens): (Vec<_>, Vec<_>) = shown.into_iter().partition(|message| is_crowd && !message.is_cause);
    let mut areas = crowd::draw_specks(sheet, &specks);
    let has_specks = !specks.is_empty();
    let mut signs = MessageSigns { request: has_specks, reply: has_specks, ..MessageSigns::default() };

    let mut all = placing::all(sheet, queue::all(sheet, &with_tokens));
    for message in with_tokens {
        let token = all.iter().find(|placed| placed.queue.messages.iter().any(|other| other.id == message.id));
        areas.extend(token.map(|placed| (message.id, placed.area)));
    }
    sheet.spots = all.iter().flat_map(|placed| placed.spots(sheet)).collect();

    draw_arrows(sheet, &all);
    for placed in all.iter().filter(|placed| placed.way.ends_at_cross()) {
        let meets_cut = placed.queue.first().meets_cut();
        signs.cut |= meets_cut;
        signs.lost |= !meets_cut;
    }

    // A message that has ended in a cross, or has merged into a neighbour, has an arrow but no token.
    all.retain(|placed| !placed.is_only_a_cross(sheet) && !placed.is_merged);
    for placed in &all {
        note_signs(sheet, &mut signs, placed);
    }
    draw_tokens(sheet, all);

    pointed::draw(sheet, &areas);
    (areas, signs)
}

/// Records the signs of a token that the key has to explain.
fn note_signs(sheet: &Sheet<'_>, signs: &mut MessageSigns, placed: &Placed<'_>) {
    let message = placed.queue.first();
    if placed.token.form == Form::Dot {
        signs.reply |= message.is_reply();
        signs.heartbeat |= !message.is_reply() && message.is_routine;
        signs.request |= !message.is_reply() && !message.is_routine;
    }
    signs.answer |= placed.token.form == Form::Sign && !placed.repeats_label;

    if placed.token.form == Form::Brief {
        signs.short_index = signs.short_index.or(words::acknowledged(sheet, &placed.queue));
    }

    signs.held |= message.is_held;
    let shows_words = matches!(placed.token.form, Form::Named | Form::Short | Form::Brief);
    if shows_words && placed.queue.messages.len() > 1 {
        signs.queued = Some(placed.queue.messages.len());
    }
}

fn draw_arrows(sheet: &mut Sheet<'_>, all: &[Placed<'_>]) {
    let mut arrows = Arrows::default();
    // The arrow of a fading message would cross the wall behind it.
    for placed in all.iter().filter(|placed| !placed.way.fades) {
        arrows.add(&placed.queue, &placed.way, placed.share);
    }
    sheet.add(Layer::Links, Group::part("arrows", arrows.into_marks()).into());
}

fn draw_tokens(sheet: &mut Sheet<'_>, all: Vec<Placed<'_>>) {
    let mut dots = Dots::new(DOT);
    let mut held = Vec::new();
    let mut tokens = Vec::new();
    let mut new_tokens = Vec::new();
    for placed in all {
        let is_new = placed.is_new(sheet);
        let is_dot = placed.is_dot();
        let Placed { queue, way, mut token, mut scale, mut area, .. } = placed;
        if is_dot && token.form != Form::Dot {
            token = Token::of(sheet, &queue, Form::Dot);
            scale = 1.0;
            area = token.area(area.centre(), scale);
        }

        let message = queue.first();
        if message.is_held {
            held.push(held_sign(area, queue.colour()));
        }
        if !sheet.view.is_moving {
            sheet.taken.push(area);
        }

        // Dots of one style share a path. A fading dot needs a group of its own for its opacity, like a larger token.
        if !is_dot || way.opacity < 1.0 {
            let group = Group::new(Subject::Message(message.id), point(area.left, area.centre().y), token.into_marks());
            let group = Group { scale, opacity: way.opacity, ..group }.into();
            // Tokens keep their order, so that the page can keep their elements.
            if is_new { new_tokens.push(group) } else { tokens.push(group) }
        } else if !sheet.is_behind_solid(area) {
            dots.add(area.centre(), queue.colour(), message.is_reply());
        }
    }

    // The page fades this group in when it turns opaque, which is when the picture comes to rest.
    let opacity = if sheet.view.is_moving && new_tokens.is_empty() { 0.0 } else { 1.0 };
    let new_tokens = Group { opacity, ..Group::part("new-tokens", new_tokens) };
    // These groups come first and are always there, so that the page can reuse their elements.
    let [dots, held, tokens] = [dots.into_marks(), held, tokens].map(|marks| Group::part("", marks));
    sheet.layers[Layer::Messages as usize].splice(0..0, [dots, held, tokens, new_tokens].map(Mark::from));
}
