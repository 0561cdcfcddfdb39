//! Links that open logs in the playground, such as `#logs=1.1.2_1.1.3_0`.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::{ServerId, Term};

use super::{LogTable, Logs, ServerLog};

/// The start of a link.
const LINK: &str = "#logs=";
/// The option for a cluster whose new leaders append an empty entry.
const NO_OP: &str = "&no-op";
/// The end of a link that opens its logs without the answer.
pub const QUESTION: &str = "&ask";

impl Logs {
    /// Returns the link that opens the terms of these logs.
    pub fn link(&self) -> String {
        self.link_with(&|_, terms| terms)
    }

    /// Returns the logs of a link. Returns `None` for any other text.
    pub fn from_link(link: &str) -> Option<Logs> {
        let (rows, no_op) = rows_of(link)?;
        Some(Logs::read(rows.iter().map(String::as_str)).ok()?.with_no_op(no_op))
    }

    /// Returns a link whose rows are made from the server and the terms of its log.
    fn link_with(&self, line: &dyn Fn(ServerId, String) -> String) -> String {
        let row = |row: &ServerLog| {
            let terms: Vec<String> = row.log.iter().map(Term::to_string).collect();
            match line(row.server, terms.join(" ")).trim() {
                "" => "0".into(),
                line => line.replace(' ', "."),
            }
        };
        let rows: Vec<String> = self.servers.iter().map(row).collect();
        [LINK, &rows.join("_"), if self.no_op { NO_OP } else { "" }].concat()
    }
}

impl LogTable {
    /// Returns the link that opens these logs with their names and facts.
    pub fn link(&self) -> String {
        self.logs.link_with(&|server, terms| {
            let name = if self.has_own_names() { self.name(server) + ":" } else { String::new() };
            let facts = self.facts(server);
            let log = if terms.is_empty() && name.len() + facts.len() > 0 { "none".into() } else { terms };
            [name + &log, facts].join(" ")
        })
    }

    /// Returns the table of a link. Returns `None` for any other text.
    pub fn from_link(link: &str) -> Option<LogTable> {
        let (rows, no_op) = rows_of(link)?;
        let mut table = LogTable::read(rows.iter().map(String::as_str)).ok()?;
        table.logs.no_op = no_op;
        Some(table)
    }
}

/// Returns the lines of a link, and true if new leaders append an empty entry.
fn rows_of(link: &str) -> Option<(Vec<String>, bool)> {
    let (_, given) = link.trim().split_once(LINK)?;
    let given = given.strip_suffix(QUESTION).unwrap_or(given);
    let (rows, no_op) = given.strip_suffix(NO_OP).map_or((given, false), |rows| (rows, true));
    Some((rows.split('_').map(|row| if row == "0" { "".into() } else { row.replace('.', " ") }).collect(), no_op))
}
