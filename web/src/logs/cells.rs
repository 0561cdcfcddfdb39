//! The cells of one row of the logs. The row has one element per visible cell. A cell that leaves the visible area is
//! used for the next entry, so that fast logs create no new elements.

use std::collections::VecDeque;
use std::rc::Rc;

use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{Element, Text};
use raft_core::Term;

use super::view::text;
use crate::dom::browser;
use crate::dom::element::{El, react, svg};
use crate::dom::signal::Memo;
use crate::scene::geometry::logs::{CELL, GAP, Grid};
use crate::scene::geometry::whole;
use crate::scene::highlight::Fact;
use crate::scene::{Cell, CellState, Row, tint};
use crate::text::common;
use crate::text::language::Say;

/// The positions of cells are relative to an index that is at most so far away. When the logs scroll, only their
/// container moves. Browsers lose precision with large numbers.
const STRETCH: u64 = 256;

/// The width of a letter in a narrow cell.
const LETTER: f64 = 5.6;

/// Returns the cells of a row.
pub fn cells(row: Memo<Option<Rc<Row>>>, grid: Memo<Grid>) -> El {
    let group = svg("g");
    let mut shown = DrawnCells {
        group: group.node().clone(),
        moved: i64::MIN,
        base: 0,
        grid: Grid::default(),
        cells: VecDeque::new(),
        spare: Vec::new(),
    };
    react(Box::new(move || {
        let grid = grid.get();
        row.with(|row| shown.show(row.as_ref().map_or(&[], |row| &row.cells), grid));
    }));
    group
}

struct DrawnCells {
    group: Element,
    moved: i64,
    /// The index whose cell is at the origin of the container.
    base: u64,
    grid: Grid,
    /// The visible cells by index, without gaps.
    cells: VecDeque<View>,
    spare: Vec<View>,
}

/// The elements of a cell, with their content.
struct View {
    whole: Element,
    plate: Element,
    /// A long key, above its value.
    key: Text,
    command: Text,
    term: Text,
    cell: Cell,
    /// The key and the value, as far as they fit.
    lines: [String; 2],
    place: i64,
    grid: Grid,
}

impl DrawnCells {
    fn show(&mut self, cells: &[Cell], grid: Grid) {
        if self.grid.wide != grid.wide {
            // Cells of another width are new elements.
            self.cells.drain(..).chain(self.spare.drain(..)).for_each(|view| view.whole.remove());
        }
        // After a jump, each element stays at its place and shows another entry.
        let jumps = grid.first.abs_diff(self.grid.first) >= grid.count as u64;
        if jumps {
            self.spare.extend(self.cells.drain(..).rev());
        }
        if jumps || grid.first.abs_diff(self.base) >= STRETCH {
            self.base = grid.first;
        }
        self.grid = grid;
        let base = self.base;
        let moved = grid.x(base) as i64;
        if self.moved != moved && !cells.is_empty() {
            self.moved = moved;
            browser::set(&self.group, "transform", &format!("translate({moved} 0)"));
        }
        let (from, to) = match cells {
            [one, .., last] => (one.index, last.index),
            [one] => (one.index, one.index),
            [] => (1, 0),
        };
        while self.cells.front().is_some_and(|view| view.cell.index < from) {
            self.spare.extend(self.cells.pop_front());
        }
        while self.cells.back().is_some_and(|view| view.cell.index > to) {
            self.spare.extend(self.cells.pop_back());
        }
        // All remaining cells are visible.
        let left = self.cells.front().map(|view| view.cell.index);
        let (before, rest) = cells.split_at(left.map_or(0, |left| (left - from) as usize));
        let (known, after) = rest.split_at(self.cells.len());
        for (view, cell) in self.cells.iter_mut().zip(known) {
            view.say(cell, base);
        }
        for cell in before.iter().rev() {
            let view = self.view(cell, base);
            self.cells.push_front(view);
        }
        for cell in after {
            let view = self.view(cell, base);
            self.cells.push_back(view);
        }
        for view in &self.spare {
            view.whole.remove();
        }
    }

    /// Returns a free element for a cell, or a new one.
    fn view(&mut self, cell: &Cell, base: u64) -> View {
        let mut view = self.spare.pop().unwrap_or_else(|| View::new(self.grid));
        if !view.whole.is_connected() {
            let _ = self.group.append_child(&view.whole);
        }
        view.say(cell, base);
        view
    }
}

impl View {
    fn new(grid: Grid) -> View {
        let (wide, narrow) = (grid.wide - GAP, grid.is_narrow());
        let plate = svg("rect").attr("width", whole(wide)).attr("height", whole(CELL)).attr("rx", "6");
        let key = text("key", "6").attr("y", "10").text("");
        let (command, term) = if narrow {
            (text("key", "2").attr("y", "11"), text("num", &whole(wide - 4.0)).attr("y", "22"))
        } else {
            (text("cmd", "7"), text("num", &whole(wide - 5.0)))
        };
        let (command, term) = (command.text(""), term.text(""));
        let words = |of: &El| of.node().first_child().expect("it was given a text").unchecked_into();
        View {
            plate: plate.node().clone(),
            key: words(&key),
            command: words(&command),
            term: words(&term),
            whole: svg("g").child(plate).child(key).child(command).child(term).node().clone(),
            // No real cell is equal to this one, because there is no index 0.
            cell: Cell { index: 0, term: Term(0), caption: String::new(), state: CellState::Unsaved },
            lines: Default::default(),
            place: i64::MIN,
            grid,
        }
    }

    /// Updates the parts that differ.
    fn say(&mut self, cell: &Cell, base: u64) {
        let new = self.cell.index == 0;
        let place = self.grid.wide as i64 * (cell.index as i64 - base as i64);
        if self.place != place {
            self.place = place;
            browser::set(&self.whole, "transform", &format!("translate({place} 0)"));
        }
        if self.cell.position() != cell.position() {
            browser::set(&self.whole, "data-fact", &Fact::Entry(cell.position()).to_string());
        }
        if new || self.cell.state != cell.state {
            let class = match cell.state {
                CellState::Committed => "cell committed",
                CellState::Stored => "cell stored",
                CellState::Unsaved => "cell unsaved",
            };
            browser::set(&self.whole, "class", class);
        }
        if new || self.cell.term != cell.term {
            browser::set(&self.plate, "class", &format!("t{}", tint(cell.term)));
            self.term.set_data(&cell.term.0.to_string());
        }
        if self.cell.caption != cell.caption {
            let [key, value] = if self.grid.is_narrow() {
                [String::new(), common::cut(&cell.caption, ((self.grid.wide - GAP - 4.0) / LETTER) as usize)]
            } else {
                common::in_a_cell(&cell.caption)
            };
            if new || key != self.lines[0] {
                browser::set(&self.whole, "data-long", if key.is_empty() { "false" } else { "true" });
                self.key.set_data(&key);
            }
            if value != self.lines[1] {
                self.command.set_data(&(&value).said());
            }
            self.lines = [key, value];
        }
        self.cell.clone_from(cell);
    }
}
