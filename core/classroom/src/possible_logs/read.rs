//! Logs from text: one text for each server, or a whole table in one text.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec;
use alloc::vec::Vec;

use raft_core::compact;
use raft_core::{Index, Position, ServerId, Term};
use raft_sim_scenario::{MAX_SERVER_NUMBER, units};

use super::decoration::normalise;
use super::line_kinds::{label_and_indexes, names_indexes};
use super::read_error::{NO_LOG, ReadError, error};
use super::row::{Mistake, PrintedRow, bare, is_role, label_and_cells, words};
use super::vocabulary::Keyword;
use super::{LogTable, Logs, MOST_ENTRIES, MOST_SERVERS, ServerLog, edges, pairs};

impl Logs {
    /// Reads logs as [`LogTable::read`] does, but refuses a leader and a server that is down.
    pub fn read<'a>(texts: impl IntoIterator<Item = &'a str>) -> Result<Logs, ReadError> {
        let table = LogTable::read(texts)?;
        let has_role = |row: &ServerLog| table.is_down(row.server) || table.leader == Some(row.server);
        match table.logs.servers.iter().position(has_role) {
            Some(place) => Err(error(place, "", "these logs have no roles: leave out \"leader\" and \"down\"".into())),
            None => Ok(table.logs),
        }
    }

    /// Reads an entry that a client knows to be committed, in the form `INDEX@TERM`.
    pub fn read_entry(&self, text: &str) -> Result<Position, String> {
        let number = |part: &str| part.parse::<u64>().ok();
        let entry = text.split_once('@').and_then(|(index, term)| Some((number(index)?, number(term)?)));
        let Some((index, term)) = entry else {
            return Err(format!("\"{text}\" is not an entry: write its index and its term, such as 2@1"));
        };
        let entry = Position { term: Term(term), index: Index(index) };
        match index > 0 && self.servers.iter().any(|server| super::has(&server.log, entry)) {
            true => Ok(entry),
            false => Err(format!("no log has entry {index} of term {term}")),
        }
    }
}

impl LogTable {
    /// Reads one text for each server, or a table with a line for each server. docs/cli.md lists the forms. A log
    /// without a name belongs to the server with its number.
    pub fn read<'a>(texts: impl IntoIterator<Item = &'a str>) -> Result<LogTable, ReadError> {
        LogTable::of_plain(&normalise(&texts.into_iter().collect::<Vec<_>>())?)
    }

    /// Reads texts without decoration.
    pub(super) fn of_plain(texts: &[String]) -> Result<LogTable, ReadError> {
        let mut lines = lines(texts);
        let head = take_head(&mut lines, texts.len() == 1).map_err(|(word, text)| error(0, &word, text))?;
        check_quotes(&lines)?;
        if lines.len() > MOST_SERVERS {
            return Err(error(MOST_SERVERS, "", format!("at most {MOST_SERVERS} servers are possible")));
        }
        if lines.is_empty() && !texts.is_empty() {
            return Err(error(0, "", NO_LOG.into()));
        }
        let lines = pairs::with_round_brackets(&lines);
        let read = |(place, line): (usize, &String)| {
            PrintedRow::read(line, head.unwrap_or(Index(1))).map_err(|(word, text)| error(place, &word, text))
        };
        let mut rows = lines.iter().enumerate().map(read).collect::<Result<Vec<_>, _>>()?;
        // One text for each server leaves no doubt about what is a server.
        if texts.len() == 1 {
            edges::check(&lines, &rows, head.is_some())?;
        }
        check_prefixes(&rows)?;
        let first = pairs::resolve(&mut rows, head)?;
        number_followers(&mut rows, &lines);
        (0..rows.len()).try_for_each(|place| check_against(&rows[place], &rows[..place], first))?;
        table_of(&rows, first)
    }
}

/// Returns the lines with content. In a single line, `|` stands between two logs.
fn lines(texts: &[String]) -> Vec<&str> {
    let lines = texts.iter().flat_map(|text| match text.trim() {
        "" => vec![""],
        _ => text.split(['\n', ';']).filter(|line| !line.trim().is_empty()).collect(),
    });
    match lines.collect::<Vec<_>>()[..] {
        [line] if !line.trim().starts_with('|') => line.split('|').collect(),
        ref lines => lines.to_vec(),
    }
}

/// Numbers the rows that share a role as their name. Without a colon, `Follower 1 1 2` may have its number already.
fn number_followers(rows: &mut [PrintedRow], lines: &[String]) {
    let names: Vec<String> = rows.iter().map(|row| bare(&row.name)).collect();
    for (place, row) in rows.iter_mut().enumerate().filter(|(place, _)| lines[*place].contains([':', '|'])) {
        let namesakes = |among: &[String]| among.iter().filter(|name| **name == names[place]).count();
        if Keyword::of(&row.name) == Some(Keyword::OtherRole) && namesakes(&names) > 1 {
            row.name = format!("{} {}", row.name.trim_matches(['(', ')']), namesakes(&names[..=place]));
        }
    }
}

/// Removes the line with the indexes, if there is one, and returns the first index. In a table whose logs have names,
/// this line needs no name.
fn take_head(lines: &mut Vec<&str>, is_table: bool) -> Result<Option<Index>, Mistake> {
    let Some((head, logs)) = lines.split_first() else { return Ok(None) };
    let (label, cells) = label_and_indexes(head);
    let indexes: Vec<&str> = cells.iter().flat_map(|cell| words(cell)).collect();
    let first = indexes.first().and_then(|word| units::number(word)).unwrap_or_default();
    let follows = |(place, word): &(usize, &&str)| units::number(word) == first.checked_add(*place as u64);
    let wrong = indexes.iter().enumerate().find(|index| !follows(index)).map(|(_, word)| *word);
    let is_unnamed_head = is_table && label.is_empty() && indexes.len() > 1 && wrong.is_none() && !logs.is_empty();
    let all_have_names = || logs.iter().all(|line| !label_and_cells(line).0.is_empty());
    if !(names_indexes(label) || is_unnamed_head && all_have_names()) {
        return Ok(None);
    }
    if let Some(word) =
        wrong.or((!(1..=MOST_ENTRIES as u64).contains(&first)).then(|| indexes.first().map_or("", |w| w)))
    {
        let text = format!("\"{word}\" is not the next index from 1 to {MOST_ENTRIES}: write \"index 10 11 12\"");
        return Err((word.into(), text));
    }
    lines.remove(0);
    Ok(Some(Index(first)))
}

/// Refuses a name without a log before a log without a name: a shell has split one line.
fn check_quotes(lines: &[&str]) -> Result<(), ReadError> {
    let is_split = |pair: &[&str]| {
        let [(name, cells), (next, _)] = [pair[0], pair[1]].map(label_and_cells);
        !name.is_empty() && !is_role(name) && cells.is_empty() && next.is_empty() && !pair[1].is_empty()
    };
    lines.windows(2).position(is_split).map_or(Ok(()), |place| {
        let word = lines[place].trim();
        let text = format!("\"{word}\" has no log: write \"S1: 1 1 2\" with quotation marks, or \"S1: none\"");
        Err(error(place, word, text))
    })
}

/// Refuses a `t` with two readings. Among plain terms, `t3` can be a current term, a name or a command.
fn check_prefixes(rows: &[PrintedRow]) -> Result<(), ReadError> {
    let has_plain_terms = rows.iter().any(|row| row.prefixed.len() < row.log.len());
    let is_write_to_t = |command: &String| bare(command).strip_prefix("t=").and_then(units::number).is_some();
    let only_writes_to_t = rows.iter().all(|row| row.pairs.is_empty() && row.commands.iter().all(is_write_to_t));
    for (place, row) in rows.iter().enumerate() {
        if has_plain_terms && let Some(word) = row.prefixed.first() {
            let text = format!(
                "only some terms are written like \"{word}\": write all in one form, such as \"S1: 1 1 2 term 3\""
            );
            return Err(error(place, word, text));
        }
        if has_plain_terms
            && only_writes_to_t
            && let Some(word) = row.commands.first()
        {
            let text = format!("\"{word}\" can be a term or a write: write \"S1: (1,t2) (2,t2)\", or only the terms");
            return Err(error(place, word, text));
        }
    }
    Ok(())
}

/// Compares a row with the rows before it.
fn check_against(row: &PrintedRow, earlier: &[PrintedRow], first: Index) -> Result<(), ReadError> {
    let (place, name) = (earlier.len(), row.name_at(earlier.len()));
    if names_indexes(&name) {
        return Err(error(
            place,
            &name,
            format!("\"{name}\" starts the line with the indexes: write it before the logs"),
        ));
    }
    for (other, other_name) in earlier.iter().enumerate().map(|(place, other)| (other, other.name_at(place))) {
        if bare(&other_name) == bare(&name) || server_id(&name).is_some_and(|id| server_id(&other_name) == Some(id)) {
            return Err(error(place, &name, format!("{name} has two logs: give each server one log")));
        }
        if row.leads && other.leads {
            let text = format!("{other_name} is the leader already: write \"leader\" only for that of the newest term");
            return Err(error(place, "leader", text));
        }
        let differs = |at: &usize| {
            let commands = [&row.commands[*at], &other.commands[*at]];
            row.log[*at] == other.log[*at] && commands[0] != commands[1] && commands.iter().all(|it| !it.is_empty())
        };
        if let Some(at) = (0..row.log.len().min(other.log.len())).find(differs) {
            let (index, term) = (first.0 + at as u64, row.log[at]);
            let text = format!(
                "{other_name} has another command in entry {index} of term {term}, which Raft never produces (§5.3)"
            );
            return Err(error(place, &row.commands[at], text));
        }
    }
    Ok(())
}

/// Gives each row its server. Servers keep their numbers only if all have names such as `S2`.
fn table_of(rows: &[PrintedRow], first: Index) -> Result<LogTable, ReadError> {
    let names: Vec<String> = rows.iter().enumerate().map(|(place, row)| row.name_at(place)).collect();
    let numbered: Option<Vec<ServerId>> = names.iter().map(|name| server_id(name)).collect();
    let ids = numbered.clone().unwrap_or_else(|| (1..=rows.len() as u32).map(ServerId).collect());
    let mut table = LogTable { first, ..LogTable::default() };
    for (place, (row, name)) in rows.iter().zip(&names).enumerate() {
        let server = ids[place];
        // Names with a space have none in a vote.
        let is_voted = |other: &String| {
            let other = bare(&other.replace(' ', ""));
            // A program prints only the number of a server.
            let number = other.trim_start_matches(|c: char| !c.is_ascii_digit());
            row.vote.as_ref().is_some_and(|vote| bare(vote) == other || vote == number)
        };
        let vote = names.iter().position(is_voted).map(|place| ids[place]);
        if let Some(word) = row.vote.as_ref().filter(|_| vote.is_none()) {
            return Err(error(place, word, format!("{name} cannot vote for {word}: {word} has no log here")));
        }
        let log = [vec![Term(1); first.0 as usize - 1], row.log.clone()].concat();
        if row.commit.0 > log.len() as u64 {
            let text = format!("the commit index of {name} is {}, and its log has {} entries", row.commit, log.len());
            return Err(error(place, "commit", text));
        }
        table.logs.servers.push(ServerLog { server, log, term: row.term, vote, commit: row.commit });
        table.leader = table.leader.or(row.leads.then_some(server));
        table.down.extend(row.is_down.then_some(server));
        table.names.extend(numbered.is_none().then(|| name.to_string()));
    }
    compact::sort_by_key(&mut table.logs.servers, |log| log.server);
    compact::sort(&mut table.down);
    Ok(table)
}

fn server_id(name: &str) -> Option<ServerId> {
    units::named(name, 'S').or(units::named(name, 's')).filter(|number| *number <= MAX_SERVER_NUMBER).map(ServerId)
}
