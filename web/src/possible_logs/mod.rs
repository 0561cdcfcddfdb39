//! The grid of "Could these logs exist?": the terms that a reader types or clicks. Plain data; `view` shows it.

#[cfg(target_arch = "wasm32")]
mod grid_view;
pub mod text;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;

use raft_sim_classroom::possible_logs::{LogTable, MOST_ENTRIES, MOST_SERVERS, MOST_TERMS, ReadError, ServerLog};

/// The minimum number of columns.
const FEW: usize = 4;

/// The logs, and the selected cell.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Grid {
    rows: Vec<GridRow>,
    /// The index of the first column.
    first: usize,
    /// True if new leaders append an empty entry.
    pub no_op: bool,
    /// The row and the column of the selected cell, from 0.
    pub at: (usize, usize),
    /// The number of cells that the last keys have filled, since a space or any other key.
    typed: usize,
    /// True after a space between two terms. From then on, a digit without a space continues its term.
    is_spaced: bool,
}

/// A server in the grid.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct GridRow {
    name: String,
    terms: Vec<u64>,
    /// The words after the log, such as `term 3 down`.
    facts: String,
}

impl Default for Grid {
    /// Two leaders wrote to different servers: a picture that many exams have.
    fn default() -> Grid {
        Grid::of(&LogTable::read(["1 1 2", "1 1 3", "1"]).expect("three logs"))
    }
}

impl Grid {
    /// Returns the grid with the logs of a table.
    pub fn of(table: &LogTable) -> Grid {
        let first = table.first().0 as usize;
        let row = |ServerLog { server, log, .. }: &ServerLog| GridRow {
            name: table.name(*server),
            terms: log[first - 1..].iter().map(|term| term.0).collect(),
            facts: table.facts(*server),
        };
        let rows = table.logs.servers.iter().map(row).collect();
        Grid { rows, first, no_op: table.logs.no_op, at: (0, 0), typed: 0, is_spaced: false }
    }

    /// Returns the table, or the mistake in the facts of a server.
    pub fn table(&self) -> Result<LogTable, ReadError> {
        let line = |GridRow { name, terms, facts }: &GridRow| {
            let terms: String = terms.iter().map(|term| format!("{term} ")).collect();
            // The word "none" ends the log, so a number among the facts is a mistake and no entry.
            format!("{name}: {terms}none {facts}")
        };
        let lines: Vec<String> =
            [format!("index {}", self.first)].into_iter().chain(self.rows.iter().map(line)).collect();
        let mut table = LogTable::read(lines.iter().map(String::as_str))?;
        table.logs.no_op = self.no_op;
        Ok(table)
    }

    /// Returns the term in a cell, if it has one.
    pub fn term(&self, (row, column): (usize, usize)) -> Option<u64> {
        self.rows.get(row)?.terms.get(column).copied()
    }

    /// Returns the index of the entries in a column.
    pub fn index(&self, column: usize) -> usize {
        self.first + column
    }

    /// Returns the name of the server in a row.
    pub fn name(&self, row: usize) -> String {
        self.rows.get(row).map(|row| row.name.clone()).unwrap_or_default()
    }

    /// Returns the words after the log of a row.
    pub fn facts(&self, row: usize) -> String {
        self.rows.get(row).map(|row| row.facts.clone()).unwrap_or_default()
    }

    /// Sets the words after the log of a row.
    pub fn set_facts(&mut self, row: usize, facts: &str) {
        // A semicolon would start another log.
        self.rows[row].facts = facts.replace(';', ",");
    }

    /// Returns the number of servers.
    pub fn servers(&self) -> usize {
        self.rows.len()
    }

    /// Sets the number of servers. New ones have empty logs.
    pub fn resize(&mut self, servers: usize) {
        let servers = servers.clamp(1, MOST_SERVERS);
        self.rows.truncate(servers);
        while self.rows.len() < servers {
            let is_free = |name: &String| self.rows.iter().all(|row| row.name != *name);
            let name = (self.rows.len() + 1..).map(|number| format!("S{number}")).find(is_free).unwrap_or_default();
            self.rows.push(GridRow { name, ..GridRow::default() });
        }
        self.select(self.at);
    }

    fn most_columns(&self) -> usize {
        MOST_ENTRIES + 1 - self.first
    }

    /// Returns the number of columns: those with entries, and one more.
    pub fn columns(&self) -> usize {
        let longest = self.rows.iter().map(|row| row.terms.len()).max().unwrap_or_default();
        (longest + 1).max(FEW).min(self.most_columns())
    }

    /// Selects a cell. Behind the end of a log, this is its first empty cell.
    pub fn select(&mut self, (row, column): (usize, usize)) {
        let row = row.min(self.rows.len() - 1);
        let at = (row, column.min(self.rows[row].terms.len()).min(self.most_columns() - 1));
        if at != self.at {
            (self.at, self.typed) = (at, 0);
        }
    }

    /// Changes a cell with a click: an empty one gets the term before it, and an entry the next term. After the highest
    /// term, the last entry is removed, and any other one starts again with the term before it.
    pub fn click(&mut self, cell: (usize, usize)) {
        self.select(cell);
        self.typed = 0;
        let (row, column) = self.at;
        let others = self
            .rows
            .iter()
            .enumerate()
            .flat_map(|(r, row)| row.terms.iter().enumerate().map(move |(c, t)| ((r, c), *t)));
        let highest = others.filter(|(cell, _)| *cell != self.at).map(|(_, term)| term).max().unwrap_or_default() + 1;
        let highest = highest.min(MOST_TERMS);
        let terms = &mut self.rows[row].terms;
        let before = column.checked_sub(1).map_or(1, |before| terms[before]);
        let is_last = column + 1 == terms.len();
        match terms.get_mut(column) {
            None => terms.push(before),
            Some(term) if *term < highest => *term += 1,
            Some(_) if is_last => _ = terms.pop(),
            Some(term) => *term = before,
        }
    }

    /// Handles a key. Returns false if it has no meaning here.
    pub fn key(&mut self, key: &str) -> bool {
        let (row, column) = self.at;
        let typed = std::mem::take(&mut self.typed);
        let terms = &mut self.rows[row].terms;
        match key {
            " " | "," if typed > 0 => self.end_term(typed),
            "ArrowLeft" => self.select((row, column.saturating_sub(1))),
            "ArrowRight" => self.select((row, column + 1)),
            "ArrowUp" => self.select((row.saturating_sub(1), column)),
            "ArrowDown" => self.select((row + 1, column)),
            "Home" => self.select((row, 0)),
            "End" => self.select((row, MOST_ENTRIES)),
            "Enter" => self.select(((row + 1) % self.rows.len(), 0)),
            "Delete" if column < terms.len() => _ = terms.remove(column),
            "Backspace" if column < terms.len() => {
                terms.remove(column);
                self.select((row, column.saturating_sub(1)));
            }
            "Backspace" if column > 0 => {
                terms.pop();
                self.select((row, column - 1));
            }
            _ => return key.parse().is_ok_and(|digit| self.digit(digit, typed)),
        }
        true
    }

    /// Types a digit after so many others. Returns false for a zero that continues no term.
    fn digit(&mut self, digit: u64, typed: usize) -> bool {
        let (row, column) = self.at;
        let terms = &mut self.rows[row].terms;
        let continues = typed > 0 && (self.is_spaced || digit == 0);
        match terms.get_mut(column.wrapping_sub(1)).filter(|before| continues && **before * 10 + digit <= MOST_TERMS) {
            Some(before) => {
                *before = *before * 10 + digit;
                self.typed = 1;
            }
            None if digit == 0 => return false,
            None => {
                terms.splice(column..terms.len().min(column + 1), [digit]);
                self.select((row, column + 1));
                self.typed = if self.at.1 > column { typed + 1 } else { 0 };
            }
        }
        true
    }

    /// Ends a term with a space: two digits before it are one term.
    fn end_term(&mut self, typed: usize) {
        let (row, column) = self.at;
        let terms = &mut self.rows[row].terms;
        self.is_spaced = typed <= 2;
        if typed == 2 && terms[column - 2..column].iter().all(|digit| *digit < 10) {
            terms[column - 2] = terms[column - 2] * 10 + terms.remove(column - 1);
            self.select((row, column - 1));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn typed(keys: &str) -> Grid {
        let mut grid = Grid::of(&LogTable::read([""; 3]).expect("three logs"));
        for key in keys.split(' ') {
            assert!(grid.key(&key.replace("Space", " ")), "{key}");
        }
        grid
    }

    #[test]
    fn keys_fill_the_grid_from_cell_to_cell() {
        assert_eq!(typed("1 1 2 Enter 1 3 ArrowDown Home 1").table().expect("logs").link(), "#logs=1.1.2_1.3_1");
        assert_eq!(typed("1 2 3 Backspace Backspace 4").table().expect("logs").link(), "#logs=1.4_0_0");
        assert_eq!(typed("1 2 3 Home Delete").table().expect("logs").link(), "#logs=2.3_0_0");
        assert!(!Grid::default().key("x") && !Grid::default().key("0"));
    }

    #[test]
    fn clicks_reach_each_term_and_remove_the_last_entry() {
        let mut grid = typed("1 2");
        let mut seen = Vec::new();
        // Behind the end of a log, a click changes its first empty cell.
        for column in [3, 0, 0, 0] {
            grid.click((1, column));
            seen.push(grid.term((1, 0)));
        }
        assert_eq!(seen, [Some(1), Some(2), Some(3), None]);
        grid.click((0, 0));
        grid.click((0, 0));
        grid.click((0, 0));
        assert_eq!(grid.term((0, 0)), Some(1), "an entry inside a log is never removed by a click");
    }

    #[test]
    fn a_space_ends_a_term_of_two_digits() {
        let link = |keys| typed(keys).table().expect("logs").link();
        assert_eq!(link("1 7 Space 1 8 Enter 1 7"), "#logs=17.18_17_0");
        assert_eq!(link("1 Space 1 Space 2 Space 1 0"), "#logs=1.1.2.10_0_0");
        assert_eq!(link("9 1 0 1 0"), "#logs=9.10.10_0_0");
        assert_eq!(link("1 1 2 Space 3 4"), "#logs=1.1.2.3.4_0_0");
    }

    #[test]
    fn a_full_log_takes_no_more_entries() {
        let mut grid = typed(&("1 ".repeat(MOST_ENTRIES) + "2"));
        assert_eq!(grid.table().expect("logs").logs.servers[0].log.len(), MOST_ENTRIES);
        assert_eq!(grid.term((0, MOST_ENTRIES - 1)), Some(2));
        grid.resize(1);
        assert_eq!((grid.servers(), grid.columns()), (1, MOST_ENTRIES));
    }

    #[test]
    fn the_grid_keeps_a_table_and_refuses_an_entry_among_the_facts() {
        let table =
            LogTable::read(["index 10\n(a) 3 3 leader\nServer 2: 3 term 3 vote a commit 10\n(c) down"]).expect("logs");
        let mut grid = Grid::of(&table);
        assert_eq!((grid.table(), grid.index(1), grid.term((0, 1))), (Ok(table), 11, Some(3)));
        grid.set_facts(2, "4");
        assert!(grid.table().is_err());
    }
}
