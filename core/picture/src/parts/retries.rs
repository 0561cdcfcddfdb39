//! The entries of a request that a client has sent more than once.
//!
//! A *tie* joins these copies in the row of one server, the *holder*. Under each copy is its effect, such as "applied".

use alloc::vec::Vec;

use super::columns::Grid;
use super::{Layer, Sheet, removed};
use crate::geometry::{Point, bounded, draw as add_steps, path, point};
use crate::lettering::Font;
use crate::marks::{Colour, Group, Label, Mark, Pen, Shape};
use crate::mechanisms::requests::{Effect, Retry};

/// The height of a line of words above or under an entry.
pub const LINE: f64 = 18.0;

/// Draws the tie and the effects. It must precede the logs, which take the room, and the remarks, which leave out what
/// `labelled_copies` already says.
pub fn draw(sheet: &mut Sheet<'_>, grid: &Grid) {
    let Some(retry) = &sheet.moment.mechanisms.retry else { return };

    // If only one line fits between two rows, the holder gets the lines above and under its row. The first row of an
    // island then has no line above, because the headings or a wall are there.
    let lines = lines_between_rows(sheet, grid);
    let is_first_row = sheet.seating.islands.iter().any(|island| island.servers.first() == Some(&retry.holder));
    let has_line_above = lines >= 2.0 || (lines >= 1.0 && !is_first_row);
    let mut marks = tie(sheet, grid, retry, has_line_above).unwrap_or_default();

    for &(id, index, effect) in &retry.effects {
        let has_line_below = lines >= 2.0 || (lines >= 1.0 && id == retry.holder);
        if !has_line_below || !grid.shows(index.0) {
            continue;
        }
        let Some(seat) = sheet.seating.seat(id) else { continue };

        let label = effect_label(sheet, effect, point(grid.middle(index.0), seat.at.y + grid.height / 2.0 + 10.2));
        if sheet.claim(label.area()) {
            marks.push(label.into());
            if effect != Effect::Applied {
                sheet.labelled_copies.push(id);
            }
        }
    }
    sheet.add(Layer::Facts, Group::part("retried", marks).into());
}

/// Returns the free height between the entries of two rows, in lines. Trays and removed entries take all of it.
fn lines_between_rows(sheet: &Sheet<'_>, grid: &Grid) -> f64 {
    let has_removed_entries = sheet.moment.servers.iter().any(|server| !removed::in_columns(sheet, server).is_empty());
    if sheet.seating.reserved.trays > 0.0 || has_removed_entries {
        return 0.0;
    }
    (sheet.seating.pitch - grid.height + 0.1) / LINE
}

fn effect_label(sheet: &Sheet<'_>, effect: Effect, at: Point) -> Label {
    let font = Font { size: sheet.view.smallest(), is_bold: effect != Effect::Applied };
    let ink = if effect == Effect::AppliedAgain { Colour::Fault } else { Colour::Ink };
    let mut label = Label::new("effect", at, sheet.view.say(effect.word()), font, ink);

    let overflow = label.area().right + 3.0 - sheet.seating.width;
    label.at.x -= bounded(overflow, 0.0, 10.0);
    label
}

/// Returns the tie above the holder's copies; `None` if fewer than two of them have a column.
fn tie(sheet: &Sheet<'_>, grid: &Grid, retry: &Retry, has_line_above: bool) -> Option<Vec<Mark>> {
    let holder = sheet.moment.server(retry.holder)?;
    let visible = retry.copies.iter().filter(|index| grid.shows(index.0) && holder.entry(index.0).is_some());
    let copies_x: Vec<_> = visible.map(|index| grid.middle(index.0)).collect();
    let [left, .., right] = copies_x[..] else { return None };
    let top = sheet.seating.seat(holder.id)?.at.y - grid.height / 2.0;
    let middle = point((left + right) / 2.0, top - ((sheet.seating.pitch - grid.height) / 2.0).min(10.0));

    let font = Font::bold(sheet.view.smallest());
    let mut words = None;
    if has_line_above && copies_x.len() == 2 {
        let choices = [text!("both are {request}", request = &retry.name), retry.name.clone()];
        words = sheet.fitting(&choices, font, right - left - 12.0);
    }

    // A horizontal line with a gap for the words, and a stroke down to each copy.
    let gap = words.as_ref().map_or(0.0, |words| font.width(words) + 6.0);
    let mut line = path(&[("M", left), (" ", middle.y), ("H", middle.x - gap / 2.0), ("m", gap), (" 0H", right)], "");
    for x in copies_x {
        add_steps(&mut line, &[("M", x), (" ", middle.y), ("V", top)], "");
    }

    let mut marks = Vec::from([Shape::path(line).named("same-request").lined(Pen::new(Colour::Ink, 1.4)).into()]);
    marks.extend(words.map(|words| Label::new("", middle, words, font, Colour::Ink).into()));
    Some(marks)
}
