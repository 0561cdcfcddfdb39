//! The text in a sheet. Only filled cells take memory, however far apart they are.

use std::collections::BTreeMap;

use calamine::Dimensions;
use raft_sim_engine::share_link::find_link;

use super::{Fault, MAX_BYTES, MAX_CELLS};

/// The row and the column of a cell, from 0.
type Place = (u32, u32);

/// The filled cells of a sheet.
#[derive(Default)]
pub struct Sheet {
    cells: BTreeMap<Place, String>,
    /// The bytes of all texts that were ever set. A file can repeat one long text in every cell.
    bytes: usize,
}

impl Sheet {
    /// Returns the rows from the first filled one to the last. Each reaches from the sheet's first filled column to its
    /// own last one.
    pub fn rows(&self) -> impl Iterator<Item = Vec<String>> {
        let left = self.columns().min().unwrap_or_default();
        let top = self.cells.keys().next().map_or(0, |(row, _)| *row);

        (top..=self.bottom()).map(move |row| {
            let mut cells = Vec::new();
            for ((_, column), text) in self.cells.range((row, 0)..=(row, u32::MAX)) {
                cells.resize((column - left) as usize, String::new());
                cells.push(text.clone());
            }
            cells
        })
    }

    /// Returns the length of the longest of its rows.
    pub fn width(&self) -> usize {
        self.columns().min().zip(self.columns().max()).map_or(0, |(left, right)| (right - left) as usize + 1)
    }

    pub(super) fn is_empty(&self) -> bool {
        self.cells.is_empty()
    }

    fn columns(&self) -> impl Iterator<Item = u32> {
        self.cells.keys().map(|(_, column)| *column)
    }

    fn bottom(&self) -> u32 {
        self.cells.keys().next_back().map_or(0, |(row, _)| *row)
    }

    pub(super) fn set(&mut self, place: Place, text: String) -> Result<(), Fault> {
        self.bytes += text.len();
        if !text.is_empty() {
            self.cells.insert(place, text);
        }
        if self.cells.len() > MAX_CELLS || self.bytes > MAX_BYTES { Err(Fault::TooLarge) } else { Ok(()) }
    }

    /// Returns the filled cells of a region, which can be a whole column.
    fn filled_in(&self, Dimensions { start, end }: Dimensions) -> Vec<Place> {
        let places = self.cells.range(start..).map(|(place, _)| *place).take_while(|place| *place <= end);
        places.filter(|(_, column)| (start.1..=end.1).contains(column)).collect()
    }

    /// Replaces the text of each filled cell of a region.
    pub(super) fn replace(&mut self, region: Dimensions, text: &str) -> Result<(), Fault> {
        self.filled_in(region).into_iter().try_for_each(|place| self.set(place, text.into()))
    }

    /// Appends a share link to each filled cell of a region. Other URLs, such as `mailto:`, would only change the text.
    pub(super) fn append_url(&mut self, region: Dimensions, url: &str) -> Result<(), Fault> {
        if find_link(url).is_none() {
            return Ok(());
        }
        self.filled_in(region).into_iter().try_for_each(|place| self.append(place, url))
    }

    /// Appends the share link in a formula. A script writes a formula without its value, so the cell can be empty.
    pub(super) fn append_formula_url(&mut self, place: Place, formula: &str) -> Result<(), Fault> {
        match formula_url(formula).filter(|url| find_link(url).is_some()) {
            Some(url) => self.append(place, &url),
            None => Ok(()),
        }
    }

    fn append(&mut self, place: Place, url: &str) -> Result<(), Fault> {
        let text = self.cells.get(&place).map_or("", String::as_str);
        if text.contains(url) { Ok(()) } else { self.set(place, format!("{text} {url}")) }
    }

    /// Copies the text of a merged cell into its other rows, down to the last filled row of the sheet.
    pub(super) fn repeat_downwards(&mut self, Dimensions { start, end }: Dimensions) -> Result<(), Fault> {
        let Some(text) = self.cells.get(&start).cloned() else { return Ok(()) };
        let (top, column) = start;
        (top..=end.0.min(self.bottom())).try_for_each(|row| self.set((row, column), text.clone()))
    }
}

/// Returns the URL in `HYPERLINK("https://…","my solution")`. It can consist of several strings: `"https://…#s2."&"…"`.
fn formula_url(formula: &str) -> Option<String> {
    let (_, arguments) = formula.split_once("HYPERLINK(")?;

    // The parts are alternately outside and inside quotes.
    let mut parts = arguments.split('"');
    let mut url = String::new();
    while let (Some(separator), Some(string)) = (parts.next(), parts.next()) {
        if !url.is_empty() && separator.trim() != "&" {
            break;
        }
        url.push_str(string);
    }
    Some(url)
}
