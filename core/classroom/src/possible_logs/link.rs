//! Links that open logs in the playground, such as `#logs=1.1.2_1.1.3_0`.
//!
//! A link is a plain table with `_` between the rows, `.` for a space, and `0` for an empty row. Options follow in a
//! fixed order: the names, `&no-op`, `&ask`.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::{ServerId, Term};
use raft_sim_engine::share_link::{percent_decode, percent_encode};
use raft_sim_scenario::labels::MAX_NAME;
use raft_sim_scenario::whole_clean_text;

use super::words::is_plain_name;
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
        let LinkParts { rows, no_op, .. } = LinkParts::of(link)?;
        Some(Logs::read(rows.iter().map(String::as_str)).ok()?.with_no_op(no_op))
    }

    /// Returns a link in which `line` writes each row, from the server and the terms of its log.
    fn link_with(&self, names_option: &str, line: &dyn Fn(ServerId, String) -> String) -> String {
        let row = |row: &ServerLog| {
            let terms: Vec<String> = row.log.iter().map(Term::to_string).collect();
            match line(row.server, terms.join(" ")).trim() {
                "" => "0".into(),
                line => line.replace(' ', "."),
            }
        };
        let rows: Vec<String> = self.servers.iter().map(row).collect();
        [LINK, &rows.join("_"), names_option, if self.no_op { NO_OP } else { "" }].concat()
    }
}

impl LogTable {
    /// Returns the link that opens these logs with their names and facts.
    pub fn link(&self) -> String {
        let link = self.link_with("");

        // Names stay in their rows if they are read back unchanged. `Leader`, for example, would become a role.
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

    fn link_with(&self, names_option: &str) -> String {
        self.logs.link_with(names_option, &|server, terms| {
            let name = if self.has_own_names() { self.name(server) + ":" } else { String::new() };
            let facts = self.facts(server);
            let has_other_words = !name.is_empty() || !facts.is_empty();
            let log = if terms.is_empty() && has_other_words { "none".into() } else { terms };
            [name + &log, facts].join(" ")
        })
    }

    /// Returns the table of a link. Returns `None` for any other text.
    pub fn from_link(link: &str) -> Option<LogTable> {
        let LinkParts { rows, names, no_op } = LinkParts::of(link)?;
        let mut table = LogTable::read(rows.iter().map(String::as_str)).ok()?;
        table.logs.no_op = no_op;

        if let Some(list) = names {
            let names = names_of(list)?;
            if table.has_own_names() || names.len() != table.logs.servers.len() {
                return None;
            }
            table.names = names;
        }
        Some(table)
    }
}

/// Returns the names in a link, if the whiteboard accepts them.
fn names_of(list: &str) -> Option<Vec<String>> {
    let mut names = Vec::new();
    // One name too many is enough for the caller to refuse a list that is too long.
    for encoded in list.split(',').take(MOST_SERVERS + 1) {
        let name = whole_clean_text(&percent_decode(encoded)?, MAX_NAME).ok()?;
        if name.is_empty() || names.contains(&name) {
            return None;
        }
        names.push(name);
    }
    Some(names)
}

struct LinkParts<'a> {
    /// The lines of the plain table.
    rows: Vec<String>,
    /// The value of the option [`NAMES`].
    names: Option<&'a str>,
    no_op: bool,
}

impl LinkParts<'_> {
    fn of(link: &str) -> Option<LinkParts<'_>> {
        let (_, rest) = link.trim().split_once(LINK)?;
        let rest = rest.strip_suffix(QUESTION).unwrap_or(rest);
        let no_op = rest.ends_with(NO_OP);
        let rest = rest.strip_suffix(NO_OP).unwrap_or(rest);
        let (rows, names) = rest.split_once(NAMES).map_or((rest, None), |(rows, names)| (rows, Some(names)));

        let rows = rows.split('_').map(|row| if row == "0" { "".into() } else { row.replace('.', " ") }).collect();
        Some(LinkParts { rows, names, no_op })
    }
}
