//! The terms above the columns before the first conflict. From there on, each entry states its term.
//!
//! A *run* is a range of columns with one term, and gets one heading.
//!
//! The columns start at the index `columns.first`. Earlier entries are *folded* into a narrow strip, but one of them,
//! `columns.kept`, can keep its column. With `first` = 9 and `kept` = 4, a row is `[1–3] 4 [5–8] 9 10 …`.

use alloc::string::String;
use alloc::vec::Vec;

use super::columns::Grid;
use super::{Layer, Sheet};
use crate::geometry::{Rect, path, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, Group, Label, Mark, Pen, Shape};
use crate::moment::TermRun;
use crate::text;

/// The distance from the middle of the indexes up to the line of a term.
const ABOVE_INDEXES: f64 = 11.5;

/// A term with the entries that it stands for.
pub struct TermHeading {
    pub run: TermRun,
    /// True if its words are `t1`, which the key explains.
    pub is_short: bool,
    words: String,
    left: f64,
    right: f64,
}

/// Returns the headings that have room. Narrow columns get none, because their entries show nothing but their terms.
pub fn headings(sheet: &Sheet<'_>, grid: &Grid) -> Vec<TermHeading> {
    // A scenario that starts with entries of several terms, such as Figure 6, is about the term of each entry.
    let is_about_terms = sheet.moment.given_term.0 > 1 && !grid.has_bare_terms;
    if !sheet.seating.has_term_line || !grid.shows_content() || is_about_terms {
        return Vec::new();
    }
    runs(sheet, grid).into_iter().filter_map(|run| heading(sheet, grid, run)).collect()
}

/// Returns the runs of columns with one term, up to the first conflict.
fn runs(sheet: &Sheet<'_>, grid: &Grid) -> Vec<TermRun> {
    // There can be more columns than entries, or fewer.
    let longest_log_end = grid.columns.last;
    let after_visible = grid.last_shown().min(longest_log_end) + 1;
    let end = grid.fork.map_or(after_visible, |first_conflict| first_conflict.min(after_visible));
    let mut runs = sheet.moment.term_runs(grid.columns.first..end);

    if let Some(folded) = folded_run(sheet, grid) {
        match runs.first_mut() {
            Some(run) if run.first == folded.last + 1 && run.term == folded.term => run.first = folded.first,
            _ => runs.insert(0, folded),
        }
    }
    runs
}

/// Returns the run of the entries that are folded left of all columns, if they all have one term.
fn folded_run(sheet: &Sheet<'_>, grid: &Grid) -> Option<TermRun> {
    let leftmost_column = grid.columns.kept.unwrap_or(grid.columns.first);
    let last = leftmost_column - 1;
    if last == 0 {
        return None;
    }
    let term = sheet.moment.only_term_up_to(last)?;
    Some(TermRun { first: 1, last, term })
}

fn heading(sheet: &Sheet<'_>, grid: &Grid, run: TermRun) -> Option<TermHeading> {
    let first = grid.columns.first;
    let left = if run.first < first { grid.left + 1.0 } else { grid.cell(run.first, 0.0).left };
    let right = if run.last < first { grid.edge(run.last) - 1.0 } else { grid.cell(run.last, 0.0).right };
    // The last words can reach into the margin.
    let room = right - left + if run.last == grid.columns.last { 5.0 } else { 0.0 };

    let long = sheet.fitting(&[text::term(run.term)], font(sheet), room);
    let is_short = long.is_none();
    let words = long.or_else(|| sheet.fitting(&[text::short_term(run.term)], font(sheet), room))?;
    Some(TermHeading { run, is_short, words, left, right })
}

pub fn draw(sheet: &mut Sheet<'_>, grid: &Grid) {
    let y = sheet.heading_y() - ABOVE_INDEXES;
    let mut marks = Vec::new();
    for TermHeading { run, words, left, right, .. } in &grid.terms {
        let colour = Colour::of_term(run.term);
        let label = add_heading(&mut marks, colour, words.clone(), font(sheet), Rect::new(*left, y, *right, y));
        sheet.taken.push(Rect::new(*left, label.top, right.max(label.right), y + 1.0));
    }
    sheet.add(Layer::Facts, Group::part("terms", marks).into());
}

/// Adds the line of a run with its words above its left end, and returns the area of these words.
pub fn add_heading(marks: &mut Vec<Mark>, colour: Colour, words: String, font: Font, line: Rect) -> Rect {
    let at = point(line.left, line.top - 1.5 - font.height() / 2.0);
    let label = Label::new("run-term", at, words, font, colour).anchored(Anchor::Start);
    let area = label.area();
    let stroke = Shape::path(path(&[("M", line.left + 1.0), (" ", line.top), ("H", line.right - 1.0)], ""));
    marks.extend([stroke.named("term-run").lined(Pen::new(colour, 1.6)).into(), label.into()]);
    area
}

/// Returns the font of the terms. It is larger on a slide, which must be readable from the back of a room.
fn font(sheet: &Sheet<'_>) -> Font {
    Font::regular(if sheet.view.is_slide { 16.0 } else { sheet.view.smallest() })
}
