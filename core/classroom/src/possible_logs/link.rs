//! Links that open logs in the playground, such as `#logs=1.1.2_1.1.3_0`.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::{ServerId, Term};
use raft_sim_engine::share_link::{percent_decode, percent_encode};
use raft_sim_scenario::labels::MAX_NAME;
use raft_sim_scenario::whole_clean_text;

use super::row::is_plain_name;
use super::{LogTable, Logs, MOST_SERVERS, ServerLog};

/// The start of a link.
const LINK: &str = "#logs=";
/// The option with the names that a row cannot contain, percent-encoded and with commas between them.
const NAMES: &str = "&names=";
/// The option for a cluster whose new leaders append an empty entry.
const NO_OP: &str = "&no-op";
/// The end of a link that opens its logs without the answer.
pub const QUESTION: &str = "&ask";

impl Logs {
    /// Returns the link that opens the terms of these logs.
    pub fn link(&self) -> String {
        self.link_with("", &|_, terms| terms)
    }

    /// Returns the logs of a link. Returns `None` for any other text.
    pub fn from_link(link: &str) -> Option<Logs> {
        let (rows, _, no_op) = rows_of(link)?;
        Some(Logs::read(rows.iter().map(String::as_str)).ok()?.with_no_op(no_op))
    }

    /// Returns a link whose rows are made from the server and the terms of its log.
    fn link_with(&self, names: &str, line: &dyn Fn(ServerId, String) -> String) -> String {
        let row = |row: &ServerLog| {
            let terms: Vec<String> = row.log.iter().map(Term::to_string).collect();
            match line(row.server, terms.join(" ")).trim() {
                "" => "0".into(),
                line => line.replace(' ', "."),
            }
        };
        let rows: Vec<String> = self.servers.iter().map(row).collect();
        [LINK, &rows.join("_"), names, if self.no_op { NO_OP } else { "" }].concat()
    }
}

impl LogTable {
    /// Returns the link that opens these logs with their names and facts.
    pub fn link(&self) -> String {
        let link = self.link_with("");
        // A row would take the name `Leader` for a role.
        let keeps_names = || {
            let linked = LogTable::from_link(&link);
            linked.is_some_and(|linked| (&linked.names, linked.leader) == (&self.names, self.leader))
        };
        // Markdown and chat tools can drop the last sign of `vote.(a)`.
        let ends_safely = link.ends_with(|c: char| c.is_ascii_alphanumeric());
        let has_plain_names = self.names.iter().all(|name| is_plain_name(name));
        if self.names.is_empty() || (has_plain_names && ends_safely && keeps_names()) {
            return link;
        }
        let names: Vec<String> = self.names.iter().map(|name| percent_encode(name)).collect();
        LogTable { names: Vec::new(), ..self.clone() }.link_with(&[NAMES, &names.join(",")].concat())
    }

    fn link_with(&self, names: &str) -> String {
        self.logs.link_with(names, &|server, terms| {
            let name = if self.has_own_names() { self.name(server) + ":" } else { String::new() };
            let facts = self.facts(server);
            let log = if terms.is_empty() && name.len() + facts.len() > 0 { "none".into() } else { terms };
            [name + &log, facts].join(" ")
        })
    }

    /// Returns the table of a link. Returns `None` for any other text.
    pub fn from_link(link: &str) -> Option<LogTable> {
        let (rows, names, no_op) = rows_of(link)?;
        let mut table = LogTable::read(rows.iter().map(String::as_str)).ok()?;
        table.logs.no_op = no_op;
        if let Some(names) = names {
            let is_numbered = !table.has_own_names();
            table.names = names_of(names).filter(|names| is_numbered && names.len() == table.logs.servers.len())?;
        }
        Some(table)
    }
}

/// Returns the names in a link, if the whiteboard accepts them.
fn names_of(list: &str) -> Option<Vec<String>> {
    let mut names = Vec::new();
    for encoded in list.split(',').take(MOST_SERVERS + 1) {
        let name = whole_clean_text(&percent_decode(encoded)?, MAX_NAME).ok();
        names.push(name.filter(|name| !name.is_empty() && !names.contains(name))?);
    }
    Some(names)
}

/// Returns the lines of a link, its list of names, and true if new leaders append an empty entry.
fn rows_of(link: &str) -> Option<(Vec<String>, Option<&str>, bool)> {
    let (_, given) = link.trim().split_once(LINK)?;
    let given = given.strip_suffix(QUESTION).unwrap_or(given);
    let (rows, no_op) = given.strip_suffix(NO_OP).map_or((given, false), |rows| (rows, true));
    let (rows, names) = rows.split_once(NAMES).map_or((rows, None), |(rows, names)| (rows, Some(names)));
    Some((
        rows.split('_').map(|row| if row == "0" { "".into() } else { row.replace('.', " ") }).collect(),
        names,
        no_op,
    ))
}
