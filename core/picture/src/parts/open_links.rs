//! The working links, which replace the cut ones in the picture where they are fewer.

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::ServerId;

use super::{Layer, Sheet};
use crate::geometry::point;
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, Label, Pen, Shape};
use crate::text;
use crate::view::Arrangement;

const NAME: &str = "open-links";

/// Draws the working links if most links are cut, and if the words that say so have room.
pub fn draw(sheet: &mut Sheet<'_>) {
    let Some(links) = few_working_links(sheet) else { return };
    if !add_explanation(sheet) {
        return;
    }

    let mut path = String::new();
    // In straight rows, a link uses the vertical line of the server that has more working links.
    let count = |id| links.iter().filter(|(one, other)| *one == id || *other == id).count();
    for &(one, other) in &links {
        let (asker, asked) = if count(one) > count(other) { (one, other) } else { (other, one) };
        if let Some(line) = sheet.link(asker, asked) {
            line.trace(&mut path);
        }
    }
    sheet.add(Layer::Links, Shape::path(path).named(NAME).lined(Pen::new(Colour::Edge, 2.0)).into());
}

/// Returns true if the picture has the working links, and so needs no cut ones.
pub fn are_drawn(sheet: &Sheet<'_>) -> bool {
    sheet.has_shape(Layer::Links, NAME)
}

/// Returns the working links inside the islands, if they are fewer than the cut ones.
fn few_working_links(sheet: &Sheet<'_>) -> Option<Vec<(ServerId, ServerId)>> {
    let cuts = &sheet.moment.cuts;
    if cuts.is_empty() || sheet.view.arrangement == Arrangement::Logs {
        return None;
    }

    let mut working = Vec::new();
    let mut cut_count = 0;
    for island in &sheet.seating.islands {
        for (index, &from) in island.servers.iter().enumerate() {
            for &to in &island.servers[..index] {
                match (cuts.contains(&(from, to)), cuts.contains(&(to, from))) {
                    (false, false) => working.push((from, to)),
                    (true, true) => cut_count += 1,
                    // A link with one working direction needs the arrow of its cut.
                    (true, false) | (false, true) => return None,
                }
            }
        }
    }
    (working.len() < cut_count).then_some(working)
}

/// Writes that only the drawn links work. Returns false if these words have no room.
fn add_explanation(sheet: &mut Sheet<'_>) -> bool {
    let seating = sheet.seating;
    let down = if seating.arrangement == Arrangement::Ring { 0.0 } else { 10.0 };
    let at = point(seating.client_column() + 12.0, seating.rows_bottom() + down);
    let font = Font::regular(sheet.view.smallest());
    let label = Label::new("", at, sheet.view.say(text::OPEN_LINKS), font, Colour::Fault).anchored(Anchor::Start);
    sheet.offer(Layer::Ground, label)
}
