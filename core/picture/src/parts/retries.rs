//! The copies of one request: a tie above them, and under each one its effect.

use alloc::vec::Vec;

use super::columns::Grid;
use super::{Layer, Sheet, removed};
use crate::geometry::{bounded, draw as add_steps, path, point};
use crate::lettering::Font;
use crate::marks::{Colour, Group, Label, Mark, Pen, Shape};
use crate::mechanisms::requests::{Effect, Retry};

/// The height of a line of words above or under an entry.
pub const LINE: f64 = 18.0;

pub fn draw(sheet: &mut Sheet<'_>, grid: &Grid) {
    let Some(retry) = &sheet.moment.mechanisms.retry else { return };
    let (seating, size) = (sheet.seating, sheet.view.smallest());
    // With one line between two rows, only the holder has words, and none under the headings or a wall.
    let lines = if seating.reserved.trays > 0.0 { 0.0 } else { (seating.pitch - grid.height + 0.1) / LINE };
    // Removed entries take the room between the rows.
    let has_strips = sheet.moment.servers.iter().any(|server| !removed::in_columns(sheet, server).is_empty());
    let lines = if has_strips { 0.0 } else { lines };
    let is_on_top = seating.islands.iter().any(|island| island.servers.first() == Some(&retry.holder));
    let has_line = |id| lines >= 2.0 || lines >= 1.0 && id == retry.holder;
    let mut marks = tie(sheet, grid, retry, lines >= if is_on_top { 2.0 } else { 1.0 }).unwrap_or_default();
    for (id, index, effect) in retry.effects.iter().filter(|(id, index, _)| has_line(*id) && grid.shows(index.0)) {
        let Some(seat) = seating.seat(*id) else { continue };
        let is_first = *effect == Effect::Applied;
        let ink = if *effect == Effect::AppliedAgain { Colour::Fault } else { Colour::Ink };
        let at = point(grid.middle(index.0), seat.at.y + grid.height / 2.0 + 10.2);
        let mut label = Label::new("effect", at, sheet.view.say(effect.word()), Font { size, is_bold: !is_first }, ink);
        label.at.x -= bounded(label.area().right + 3.0 - seating.width, 0.0, 10.0);
        if sheet.claim(label.area()) {
            marks.push(label.into());
            sheet.labelled_copies.extend((!is_first).then_some(*id));
        }
    }
    sheet.add(Layer::Facts, Group::part("retried", marks).into());
}

fn tie(sheet: &Sheet<'_>, grid: &Grid, retry: &Retry, has_line: bool) -> Option<Vec<Mark>> {
    let holder = sheet.moment.server(retry.holder)?;
    let visible = retry.copies.iter().filter(|index| grid.shows(index.0) && holder.entry(index.0).is_some());
    let places: Vec<_> = visible.map(|index| grid.middle(index.0)).collect();
    let [left, .., right] = places[..] else { return None };
    let top = sheet.seating.seat(holder.id)?.at.y - grid.height / 2.0;
    let middle = point((left + right) / 2.0, top - ((sheet.seating.pitch - grid.height) / 2.0).min(10.0));
    let (font, request) = (Font::bold(sheet.view.smallest()), retry.name.clone());
    let choices = [text!("both are {request}", request = &request), request];
    let words = sheet.fitting(&choices, font, right - left - 12.0).filter(|_| has_line && places.len() == 2);
    let gap = words.as_ref().map_or(0.0, |words| font.width(words) + 6.0);
    let mut line = path(&[("M", left), (" ", middle.y), ("H", middle.x - gap / 2.0), ("m", gap), (" 0H", right)], "");
    for x in places {
        add_steps(&mut line, &[("M", x), (" ", middle.y), ("V", top)], "");
    }
    let mut marks = Vec::from([Shape::path(line).named("same-request").lined(Pen::new(Colour::Ink, 1.4)).into()]);
    marks.extend(words.map(|words| Label::new("", middle, words, font, Colour::Ink).into()));
    Some(marks)
}
