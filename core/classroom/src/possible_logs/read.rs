//! Logs from text: one text for each server, or a whole table in one text.
//!
//! [`normalise`] first makes the text *plain* by removing its decoration. An optional *index line* such as
//! `index 10 11 12` then gives the first index, and each other line becomes a [`PrintedRow`]. The checks here refuse
//! what is ambiguous only in the whole table. A *position* is the number of a row, from 0.

use alloc::format;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use raft_core::compact;
use raft_core::{Index, Position, ServerId, Term};
use raft_sim_scenario::{MAX_SERVER_NUMBER, units};

use super::decoration::normalise;
use super::line_kinds::{label_and_indexes, names_indexes};
use super::read_error::{NO_LOG, ReadError, error};
use super::row::PrintedRow;
use super::vocabulary::Keyword;
use super::words::{bare, is_role, label_and_cells, small_number, words};
use super::{LogTable, Logs, MOST_ENTRIES, MOST_SERVERS, ServerLog, edges, pairs};

impl Logs {
    /// Reads logs as [`LogTable::read`] does, but refuses a leader and a server that is down.
    pub fn read<'a>(texts: impl IntoIterator<Item = &'a str>) -> Result<Logs, ReadError> {
        let table = LogTable::read(texts)?;
        let has_role = |row: &ServerLog| table.is_down(row.server) || table.leader == Some(row.server);
        match table.logs.servers.iter().position(has_role) {
            Some(position) => {
                Err(error(position, "", "these logs have no roles: leave out \"leader\" and \"down\"".into()))
            }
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
        Ok(LogTable::of_plain(&normalise(&texts.into_iter().collect::<Vec<_>>())?)?.0)
    }

    /// Reads texts without decoration. It also returns the printed commands, on which no answer depends.
    pub(super) fn of_plain(texts: &[String]) -> Result<(LogTable, Commands), ReadError> {
        let is_whole_table = texts.len() == 1;
        let mut lines = lines(texts);
        let given_first = take_index_line(&mut lines, is_whole_table)?;
        check_quotes(&lines)?;
        if lines.len() > MOST_SERVERS {
            return Err(error(MOST_SERVERS, "", format!("at most {MOST_SERVERS} servers are possible")));
        }
        if lines.is_empty() && !texts.is_empty() {
            return Err(error(0, "", NO_LOG.into()));
        }

        let lines = pairs::with_round_brackets(&lines);
        let mut rows = Vec::new();
        for (position, line) in lines.iter().enumerate() {
            rows.push(PrintedRow::read(line, given_first.unwrap_or(Index(1))).map_err(|error| error.in_row(position))?);
        }

        // One text for each server leaves no doubt about what is a server.
        if is_whole_table {
            edges::check(&lines, &rows, given_first.is_some())?;
        }
        check_prefixes(&rows)?;
        check_numbers_as_commands(&rows)?;

        // Until here, an entry with an index, such as `(5,2)`, has term 0. The steps below need the real terms.
        let first = pairs::resolve(&mut rows, given_first)?;
        number_followers(&mut rows, &lines);
        for (position, row) in rows.iter().enumerate() {
            check_against(row, &rows[..position], first)?;
        }
        Ok((table_of(&rows, first)?, commands_of(&rows, first)))
    }
}

/// The entries for which a table prints a command, each once.
pub(super) type Commands = Vec<(Position, String)>;

fn commands_of(rows: &[PrintedRow], first: Index) -> Commands {
    let mut commands = Commands::new();
    for row in rows {
        for (index, (term, command)) in (first.0..).zip(row.log.iter().zip(&row.commands)) {
            let entry = Position { term: *term, index: Index(index) };
            if !command.is_empty() && commands.iter().all(|(known, _)| *known != entry) {
                commands.push((entry, command.clone()));
            }
        }
    }
    commands
}

/// Returns the lines with content, and an empty line for a blank text. In a single line, `|` separates logs.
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

/// Numbers the rows that share a role as their name: two rows `Follower:` become `Follower 1` and `Follower 2`.
fn number_followers(rows: &mut [PrintedRow], lines: &[String]) {
    let names: Vec<String> = rows.iter().map(|row| bare(&row.name)).collect();
    for (position, row) in rows.iter_mut().enumerate() {
        // In `Follower 1 1 2`, the first number may already belong to the name.
        let is_name_delimited = lines[position].contains([':', '|']);
        let namesakes = |among: &[String]| among.iter().filter(|name| **name == names[position]).count();
        if is_name_delimited && Keyword::of(&row.name) == Some(Keyword::OtherRole) && namesakes(&names) > 1 {
            row.name = format!("{} {}", row.name.trim_matches(['(', ')']), namesakes(&names[..=position]));
        }
    }
}

/// Removes the index line, if there is one, and returns its first index.
fn take_index_line(lines: &mut Vec<&str>, is_whole_table: bool) -> Result<Option<Index>, ReadError> {
    let Some((top_line, logs)) = lines.split_first() else { return Ok(None) };
    let (label, cells) = label_and_indexes(top_line);
    let indexes: Vec<&str> = cells.iter().flat_map(|cell| words(cell)).collect();
    let first_word = indexes.first().copied().unwrap_or("");
    let first = units::number(first_word).unwrap_or_default();
    let out_of_sequence =
        indexes.iter().zip(0..).find(|(word, offset)| units::number(word) != first.checked_add(*offset));

    // Above logs that all have names, consecutive numbers need no label.
    let is_bare_sequence = label.is_empty() && indexes.len() > 1 && out_of_sequence.is_none();
    let logs_have_names = || !logs.is_empty() && logs.iter().all(|line| !label_and_cells(line).0.is_empty());
    let is_index_line = names_indexes(label) || is_whole_table && is_bare_sequence && logs_have_names();
    if !is_index_line {
        return Ok(None);
    }

    if let Some((word, _)) = out_of_sequence {
        return Err(wrong_index(word));
    }
    if !(1..=MOST_ENTRIES as u64).contains(&first) {
        return Err(wrong_index(first_word));
    }
    lines.remove(0);
    Ok(Some(Index(first)))
}

fn wrong_index(word: &str) -> ReadError {
    error(0, word, format!("\"{word}\" is not the next index from 1 to {MOST_ENTRIES}: write \"index 10 11 12\""))
}

/// Refuses a name without a log before a log without a name: a shell has split one line.
fn check_quotes(lines: &[&str]) -> Result<(), ReadError> {
    for (position, pair) in lines.windows(2).enumerate() {
        let (name, cells) = label_and_cells(pair[0]);
        let (next_name, _) = label_and_cells(pair[1]);
        let is_only_name = !name.is_empty() && !is_role(name) && cells.is_empty();
        if is_only_name && next_name.is_empty() && !pair[1].is_empty() {
            let word = pair[0].trim();
            let text = format!("\"{word}\" has no log: write \"S1: 1 1 2\" with quotation marks, or \"S1: none\"");
            return Err(error(position, word, text));
        }
    }
    Ok(())
}

/// Refuses a table of entries such as `1:2 2:2`, in which each can as well be an index and its term.
fn check_numbers_as_commands(rows: &[PrintedRow]) -> Result<(), ReadError> {
    let Some(position) = rows.iter().position(|row| !row.log.is_empty()) else { return Ok(()) };
    let first = rows[position].log[0];
    let command = &rows[position].commands[0];

    let has_indexes = |row: &PrintedRow| {
        let counts_up = row.log.iter().zip(first.0..).all(|(number, index)| number.0 == index);
        counts_up && row.prefixed.is_empty() && row.commands.iter().all(|command| small_number(command).is_some())
    };
    if !rows.iter().all(has_indexes) {
        return Ok(());
    }

    let word = format!("{first}:{command}");
    let text = format!(
        "\"{word}\" can be an index and its term, or a term and its command: write \"{first}@{command}\" or \
         \"t{word}\""
    );
    Err(error(position, &word, text))
}

/// Refuses a `t` with two readings. Among plain terms, `t3` can be a current term, a name or a command.
fn check_prefixes(rows: &[PrintedRow]) -> Result<(), ReadError> {
    let has_plain_terms = rows.iter().any(|row| row.prefixed.len() < row.log.len());
    if !has_plain_terms {
        return Ok(());
    }

    let is_write_to_t = |command: &String| bare(command).strip_prefix("t=").and_then(units::number).is_some();
    let only_writes_to_t = rows.iter().all(|row| row.pairs.is_empty() && row.commands.iter().all(is_write_to_t));
    for (position, row) in rows.iter().enumerate() {
        if let Some(word) = row.prefixed.first() {
            let text = format!(
                "only some terms are written like \"{word}\": write all in one form, such as \"S1: 1 1 2 term 3\""
            );
            return Err(error(position, word, text));
        }
        if only_writes_to_t && let Some(word) = row.commands.first() {
            let text = format!("\"{word}\" can be a term or a write: write \"S1: (1,t2) (2,t2)\", or only the terms");
            return Err(error(position, word, text));
        }
    }
    Ok(())
}

/// Refuses a late index line, and a row whose name, role or commands conflict with an earlier row.
fn check_against(row: &PrintedRow, earlier: &[PrintedRow], first: Index) -> Result<(), ReadError> {
    let position = earlier.len();
    let name = row.name_at(position);
    if names_indexes(&name) {
        let text = format!("\"{name}\" starts the line with the indexes: write it before the logs");
        return Err(error(position, &name, text));
    }

    for (other_position, other) in earlier.iter().enumerate() {
        let other_name = other.name_at(other_position);
        let has_same_id = server_id(&name).is_some_and(|id| server_id(&other_name) == Some(id));
        if bare(&other_name) == bare(&name) || has_same_id {
            return Err(error(position, &name, format!("{name} has two logs: give each server one log")));
        }
        if row.leads && other.leads {
            let text = format!("{other_name} is the leader already: write \"leader\" only for that of the newest term");
            return Err(error(position, "leader", text));
        }
        if let Some(offset) = conflicting_command(row, other) {
            let (index, term) = (first.0 + offset as u64, row.log[offset]);
            let text = format!(
                "{other_name} has another command in entry {index} of term {term}, which Raft never produces (§5.3)"
            );
            return Err(error(position, &row.commands[offset], text));
        }
    }
    Ok(())
}

/// Returns the offset of the first entry for which two rows print the same term but different commands.
fn conflicting_command(one: &PrintedRow, other: &PrintedRow) -> Option<usize> {
    (0..one.log.len().min(other.log.len())).find(|&offset| {
        let are_printed = !one.commands[offset].is_empty() && !other.commands[offset].is_empty();
        are_printed && one.log[offset] == other.log[offset] && one.commands[offset] != other.commands[offset]
    })
}

/// Gives each row its server. Servers keep their numbers only if all have names such as `S2`.
fn table_of(rows: &[PrintedRow], first: Index) -> Result<LogTable, ReadError> {
    let names: Vec<String> = rows.iter().enumerate().map(|(position, row)| row.name_at(position)).collect();
    let printed_ids: Option<Vec<ServerId>> = names.iter().map(|name| server_id(name)).collect();
    let has_own_names = printed_ids.is_none();
    let ids = printed_ids.unwrap_or_else(|| (1..=rows.len() as u32).map(ServerId).collect());

    let mut table = LogTable { first, ..LogTable::default() };
    for (position, (row, name)) in rows.iter().zip(&names).enumerate() {
        let mut vote = None;
        if let Some(word) = &row.vote {
            let Some(candidate) = names.iter().position(|candidate| is_vote_for(word, candidate)) else {
                return Err(error(position, word, format!("{name} cannot vote for {word}: {word} has no log here")));
            };
            vote = Some(ids[candidate]);
        }

        // The entries before the first printed index are assumed to have term 1.
        let log = [vec![Term(1); first.0 as usize - 1], row.log.clone()].concat();
        if row.commit.0 > log.len() as u64 {
            let text = format!("the commit index of {name} is {}, and its log has {} entries", row.commit, log.len());
            return Err(error(position, "commit", text));
        }

        let server = ids[position];
        table.logs.servers.push(ServerLog { server, log, term: row.term, vote, commit: row.commit });
        if row.leads {
            table.leader.get_or_insert(server);
        }
        if row.is_down {
            table.down.push(server);
        }
    }

    if has_own_names {
        table.names = names;
    }
    compact::sort_by_key(&mut table.logs.servers, |log| log.server);
    compact::sort(&mut table.down);
    Ok(table)
}

/// Returns true if a vote names a server: `Node2` and `2` both mean `Node 2`.
fn is_vote_for(vote: &str, name: &str) -> bool {
    let name = bare(&name.replace(' ', ""));
    let number = name.trim_start_matches(|c: char| !c.is_ascii_digit());
    bare(vote) == name || vote == number
}

fn server_id(name: &str) -> Option<ServerId> {
    units::named(name, 'S').or(units::named(name, 's')).filter(|number| *number <= MAX_SERVER_NUMBER).map(ServerId)
}
