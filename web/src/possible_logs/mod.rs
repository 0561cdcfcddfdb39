//! The grid of "Could these logs exist?": the terms that a reader types or clicks. Plain data; `view` shows it.

pub mod text;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;

use raft_core::{Index, ServerId, Term};
use raft_sim_classroom::possible_logs::{Logs, MOST_ENTRIES, MOST_SERVERS, ServerLog};

/// The minimum number of columns.
const FEW: usize = 4;

/// The highest term that one key can type.
const HIGHEST: u64 = 9;

/// The logs, and the selected cell.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Grid {
    rows: Vec<Vec<u64>>,
    /// True if new leaders append an empty entry.
    pub no_op: bool,
    /// The row and the column of the selected cell, from 0.
    pub at: (usize, usize),
}

impl Default for Grid {
    /// Two leaders wrote to different servers: a picture that many exams have.
    fn default() -> Grid {
        Grid { rows: vec![vec![1, 1, 2], vec![1, 1, 3], vec![1]], no_op: false, at: (0, 0) }
    }
}

impl Grid {
    /// Returns the grid with these logs. Their servers become S1, S2 and so on.
    pub fn of(logs: &Logs) -> Grid {
        let terms = |row: &ServerLog| row.log.iter().map(|term| term.0).collect();
        Grid { rows: logs.servers.iter().map(terms).collect(), no_op: logs.no_op, at: (0, 0) }
    }

    /// Returns the logs.
    pub fn logs(&self) -> Logs {
        let row = |(place, terms): (usize, &Vec<u64>)| ServerLog {
            server: ServerId(place as u32 + 1),
            log: terms.iter().copied().map(Term).collect(),
            term: None,
            vote: None,
            commit: Index(0),
        };
        Logs { servers: self.rows.iter().enumerate().map(row).collect(), no_op: self.no_op, confirmed: Vec::new() }
    }

    /// Returns the term in a cell, if it has one.
    pub fn term(&self, (row, column): (usize, usize)) -> Option<u64> {
        self.rows.get(row)?.get(column).copied()
    }

    /// Returns the number of servers.
    pub fn servers(&self) -> usize {
        self.rows.len()
    }

    /// Sets the number of servers. New ones have empty logs.
    pub fn resize(&mut self, servers: usize) {
        self.rows.resize(servers.clamp(1, MOST_SERVERS), Vec::new());
        self.select(self.at);
    }

    /// Returns the number of columns: those with entries, and one more.
    pub fn columns(&self) -> usize {
        let longest = self.rows.iter().map(Vec::len).max().unwrap_or_default();
        (longest + 1).clamp(FEW, MOST_ENTRIES)
    }

    /// Selects a cell. Behind the end of a log, this is its first empty cell.
    pub fn select(&mut self, (row, column): (usize, usize)) {
        let row = row.min(self.rows.len() - 1);
        self.at = (row, column.min(self.rows[row].len()).min(MOST_ENTRIES - 1));
    }

    /// Changes a cell with a click: an empty one gets the term before it, and an entry the next term. After the highest
    /// term, the last entry is removed, and any other one starts again with the term before it.
    pub fn click(&mut self, cell: (usize, usize)) {
        self.select(cell);
        let (row, column) = self.at;
        let others = self
            .rows
            .iter()
            .enumerate()
            .flat_map(|(r, terms)| terms.iter().enumerate().map(move |(c, t)| ((r, c), *t)));
        let highest = others.filter(|(cell, _)| *cell != self.at).map(|(_, term)| term).max().unwrap_or_default() + 1;
        let terms = &mut self.rows[row];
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
        let terms = &mut self.rows[row];
        match key {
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
            _ => {
                let Some(term) = key.parse().ok().filter(|term| (1..=HIGHEST).contains(term)) else { return false };
                match terms.get_mut(column) {
                    Some(old) => *old = term,
                    None => terms.push(term),
                }
                self.select((row, column + 1));
            }
        }
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn typed(keys: &str) -> Grid {
        let mut grid = Grid { rows: vec![vec![]; 3], no_op: false, at: (0, 0) };
        for key in keys.split(' ') {
            assert!(grid.key(key), "{key}");
        }
        grid
    }

    #[test]
    fn keys_fill_the_grid_from_cell_to_cell() {
        assert_eq!(typed("1 1 2 Enter 1 3 ArrowDown Home 1").logs().link(), "#logs=1.1.2_1.3_1");
        assert_eq!(typed("1 2 3 Backspace Backspace 4").logs().link(), "#logs=1.4_0_0");
        assert_eq!(typed("1 2 3 Home Delete").logs().link(), "#logs=2.3_0_0");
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
    fn a_full_log_takes_no_more_entries() {
        let mut grid = typed("1 1 1 1 1 1 1 1 1 1 1 1 2");
        assert_eq!(grid.logs().servers[0].log.len(), MOST_ENTRIES);
        assert_eq!(grid.term((0, MOST_ENTRIES - 1)), Some(2));
        grid.resize(1);
        assert_eq!((grid.servers(), grid.columns()), (1, MOST_ENTRIES));
    }
}
