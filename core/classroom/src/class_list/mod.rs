//! The solutions of a class, as forms, spreadsheets and learning platforms deliver them.
//!
//! The reader knows no platform, no language and no format of times. It follows three rules:
//!
//! 1. Each row of the input is a row of the result, with all its cells.
//! 2. Only the instructor joins rows, by naming a column.
//! 3. If the input allows two marks, the instructor must choose, or change it: see [`Choices`] and [`Obstacle`].
//!
//! Each file or worksheet becomes a [`Part`]. A [`ClassList`] has the rows of all parts under common headings, and
//! [`Results`] grades them. An *attempt* is any solution except a link to the unchanged task. Whatever takes longer
//! with each row proceeds in [`steps`].

mod assignment;
mod delimited;
mod files;
mod folders;
mod homework;
mod html;
mod limits;
mod list;
mod part;
mod results;
pub mod steps;
mod table;
#[cfg(test)]
mod tests;

use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_engine::share_link;

pub use assignment::Assignment;
pub use files::{binary_format, is_system_file, is_workbook};
pub use homework::{Homework, LevelMark};
pub use list::{Choices, ClassList, Latest};
pub use part::{Given, Origin, Part, Parts};
pub use results::{Count, Obstacle, Results, Row};
pub use table::Header;

/// A solution that a student has handed in.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Solution {
    /// A share link.
    Link(String),
    /// The text of a scenario.
    Text(String),
}

impl Solution {
    /// Returns the link or the text.
    pub fn as_str(&self) -> &str {
        let (Solution::Link(text) | Solution::Text(text)) = self;
        text
    }

    /// Returns the solutions in a cell, a line or a file, which can be HTML.
    fn all_in(text: &str) -> Vec<Solution> {
        if is_scenario(text) {
            return [Solution::Text(text.into())].into();
        }

        let plain = html::text(text);
        if is_scenario(&plain) {
            return [Solution::Text(plain.trim().into())].into();
        }
        share_link::all_links(&plain).into_iter().map(Solution::Link).collect()
    }
}

/// Returns true if the first line of a text is that of a scenario, such as `raft 1`.
fn is_scenario(text: &str) -> bool {
    let first_line = text.trim_start().split(['\n', '#']).next().unwrap_or_default();
    first_line.strip_prefix("raft ").is_some_and(|version| version.trim().parse::<u32>().is_ok())
}
