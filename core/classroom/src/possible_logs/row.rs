//! One line of a plain table of logs: `S1: 1 1 2`, `(a) [1][1][2]` or `| P1 | (1,x=3) | (2,y=1) |`.
//!
//! A row has a label with the name of the server, and then the entries. *Roles* (`leader`, `down`) and *facts*
//! (`term 3`, `vote S2`, `commit 2`) can appear in both parts. A *gap* is a blank cell or a word such as `none` or `-`,
//! and no entry may follow it.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::{Index, Term};
use raft_sim_scenario::characters::is_forbidden;
use raft_sim_scenario::labels::MAX_NAME;
use raft_sim_scenario::units;

use super::entry::PrintedEntry;
use super::read_error::RowError;
use super::vocabulary::Keyword;
use super::words::{bare, is_numbered, is_plain_name, label_and_cells, small_number, words};
use super::{MOST_ENTRIES, MOST_TERMS};

/// The error for a row that could be an empty log or no log.
pub(super) const BLANK_ROW: &str = "the row is blank: remove it, or write \"none\" for an empty log";

/// The words after which `leader` is a part of a name.
const FORMER: [&str; 5] = ["old", "former", "previous", "stale", "deposed"];

/// The number of characters up to which any word counts as a name, even without a log after it.
const MAX_SHORT_NAME: usize = 3;

/// An entry with two numbers: its index and its term.
pub(super) struct Pair {
    pub word: String,
    pub numbers: [u64; 2],
    /// True for `5@2` and `(t2,5)`, which show which number is the index. It then comes first.
    pub is_ordered: bool,
}

/// The things that one line says about a server.
#[derive(Default)]
pub(super) struct PrintedRow {
    /// Empty if the line has no name.
    pub name: String,
    /// The term of a pair is 0 until the whole table is read.
    pub log: Vec<Term>,
    pub pairs: Vec<Pair>,
    /// The entries whose term is written like `t2`.
    pub prefixed: Vec<String>,
    /// True if the row has entries, or shows that its log is empty, such as by `none`, `[]`, `leader` or `down`.
    pub has_log: bool,
    /// The command of each entry; empty if the line has none for it.
    pub commands: Vec<String>,
    pub term: Option<Term>,
    pub vote: Option<String>,
    pub commit: Index,
    pub leads: bool,
    pub is_down: bool,
}

impl PrintedRow {
    /// Reads a line whose first entry has the index `first`.
    pub fn read(line: &str, first: Index) -> Result<PrintedRow, RowError> {
        if line.contains(',') && line.trim_matches([',', ' ']).is_empty() {
            return Err(RowError::new(line, BLANK_ROW.into()));
        }

        // An empty cell between commas is a gap.
        let line = &line.replace(",,", ",_,");
        let (label, cells) = label_and_cells(line);
        let mut row = PrintedRow::default();
        row.read_label(label)?;

        let mut last_gap = None;
        let mut cells_with_entries = 0;
        for cell in cells {
            let length_before = row.log.len();
            row.read_cell(cell, first, &mut last_gap)?;
            cells_with_entries += usize::from(row.log.len() > length_before);
        }
        row.has_log |= !row.log.is_empty() || line.contains('[') || row.leads || row.is_down;

        // Either one cell has all entries, or each entry has its own cell. `1 2 | 1` could be two logs.
        if line.contains('|') && cells_with_entries > 1 && cells_with_entries < row.log.len() {
            return Err(RowError::new("|", "\"|\" separates entries or logs: write one log per line".into()));
        }
        if !row.has_likely_name(line) {
            return Err(not_a_name(label));
        }
        if row.vote.is_some() && row.term.is_none() {
            return Err(RowError::new("vote", "a vote needs its term: write \"term 3 vote S2\"".into()));
        }
        Ok(row)
    }

    /// Reads the words of a cell. `last_gap` keeps the text of the row's latest gap from one cell to the next.
    fn read_cell<'a>(&mut self, cell: &'a str, first: Index, last_gap: &mut Option<&'a str>) -> Result<(), RowError> {
        let mut rest = words(cell).into_iter();
        if rest.len() == 0 {
            *last_gap = Some("");
        }

        while let Some(word) = rest.next() {
            let keyword = Keyword::of(word);
            let announces_log = keyword == Some(Keyword::Log) && (rest.len() > 0 || cell.contains('['));
            if keyword == Some(Keyword::Gap) {
                *last_gap = Some(word);
                self.has_log = true;
            } else if self.log.is_empty() && (announces_log || first == Index(1) && is_placeholder(word)) {
                self.has_log = true;
            } else if let Some(role) = keyword.filter(|keyword| keyword.is_role()) {
                self.set_role(role);
            } else if let Some(fact) = Fact::of(word) {
                self.read_fact(fact, word, rest.next())?;
            } else {
                let index = first.0 + self.log.len() as u64;
                self.read_entry(word, index)?;
                if let Some(gap) = *last_gap {
                    let text = format!("entry {index} is missing, and a log has no holes (§5.3): write its term");
                    return Err(RowError::new(gap, text));
                }
            }
        }
        Ok(())
    }

    /// Returns false if an unusual name may as well be a sentence, or contain a term as `S1/1` does.
    fn has_likely_name(&self, line: &str) -> bool {
        if is_plain_name(&self.name) || line.contains('|') {
            return true;
        }

        let is_one_word = self.name.chars().all(|c| c.is_alphanumeric() || "-_.#".contains(c));
        if self.has_log {
            is_one_word || line.contains([':', '=', '\t'])
        } else {
            is_one_word && (is_numbered(&self.name) || self.name.chars().count() <= MAX_SHORT_NAME)
        }
    }

    /// Reads a label such as `S1`, `Server 1` or `S1 (leader) term 3`. A role alone is a name, too.
    pub fn read_label(&mut self, label: &str) -> Result<(), RowError> {
        let name_words = self.read_roles_and_facts(label)?;
        self.name = if name_words.is_empty() && self.leads { "leader".into() } else { name_words.join(" ") };
        if let Some(number) = small_number(&self.name) {
            self.name = format!("S{number}");
        }

        // Only the last word can be a number. In `S1 1 2 S2: 1`, the text before the colon contains a log.
        let has_entries = name_words.iter().rev().skip(1).any(|word| units::number(word).is_some());
        let starts_with_mark = name_words.first().is_some_and(|word| word.chars().all(|c| c.is_ascii_punctuation()));
        if has_entries || starts_with_mark || self.name.contains(|c| is_forbidden(c) || c == '\t') {
            return Err(not_a_name(label));
        }
        if self.name.chars().count() > MAX_NAME {
            let text = format!("the name \"{label}\" is too long: write at most {MAX_NAME} characters");
            return Err(RowError::new(label, text));
        }
        Ok(())
    }

    /// Reads the roles and facts of a label, and returns its other words, which form the name.
    fn read_roles_and_facts<'a>(&mut self, label: &'a str) -> Result<Vec<&'a str>, RowError> {
        let all = words(label);
        let has_id = all.iter().any(|word| is_numbered(word));

        let mut name_words: Vec<&str> = Vec::new();
        let mut rest = all.iter().copied();
        while let Some(word) = rest.next() {
            // A fact needs a name before it and a value after it. In `Term:` and `S1 term:`, it is a part of the name.
            let is_first_or_last = rest.len() + 1 == all.len() || rest.len() == 0;
            match Keyword::of(word) {
                // `Follower 1` and `Old leader` are names.
                Some(Keyword::OtherRole) if !has_id && !word.starts_with('(') => name_words.push(word),
                Some(Keyword::Leader) if name_words.last().is_some_and(|last| FORMER.contains(&&*bare(last))) => {
                    name_words.push(word);
                }
                Some(role) if role.is_role() => self.set_role(role),
                _ => match Fact::of(word) {
                    Some(fact) if !is_first_or_last => self.read_fact(fact, word, rest.next())?,
                    _ => name_words.push(word),
                },
            }
        }
        Ok(name_words)
    }

    fn set_role(&mut self, role: Keyword) {
        self.leads |= role == Keyword::Leader;
        self.is_down |= role == Keyword::Down;
    }

    /// Reads the value of a fact that the row spells as `word`.
    fn read_fact(&mut self, fact: Fact, word: &str, value: Option<&str>) -> Result<(), RowError> {
        let needs = |form: &str| RowError::new(value.unwrap_or(word), format!("\"{word}\" needs {form}"));
        let number = || value.and_then(small_number).ok_or_else(|| needs(&format!("a number: write \"{word} 2\"")));
        match fact {
            // The author of `term 1, term 1, term 2` means entries.
            Fact::Term if self.term.is_some() => {
                return Err(RowError::new(word, "a server has one current term: write \"S1: 1 1 2 term 3\"".into()));
            }
            Fact::Term => self.term = Some(Term(number()?)),
            Fact::Commit => self.commit = Index(number()?),
            Fact::Vote => {
                let server = value.ok_or_else(|| needs("a server: write \"term 3 vote S2\""))?;
                let has_voted = server != "-1" && Keyword::of(server) != Some(Keyword::Gap);
                self.vote = has_voted.then(|| server.into());
            }
        }
        Ok(())
    }

    /// Appends the entry at this index: a [`PrintedEntry`], or `2.5` for term 2 at index 5.
    pub fn read_entry(&mut self, word: &str, index: u64) -> Result<(), RowError> {
        let PrintedEntry { numbers, has_prefix, command } =
            PrintedEntry::of(word.strip_suffix(&format!(".{index}")).unwrap_or(word));
        match numbers[..] {
            [term @ 1..=MOST_TERMS] => self.log.push(Term(term)),
            [first, second] => {
                let is_ordered = has_prefix || word.contains(&format!("{first}@{second}"));
                self.pairs.push(Pair { word: word.into(), numbers: [first, second], is_ordered });
                self.log.push(Term(0));
            }
            _ => {
                let text = format!("\"{word}\" is not a term from 1 to {MOST_TERMS}: write \"S1: 1 1 2\"");
                return Err(RowError::new(word, text));
            }
        }
        self.commands.push(command);
        if has_prefix {
            self.prefixed.push(word.into());
        }

        if index > MOST_ENTRIES as u64 {
            return Err(RowError::new(word, format!("a log can have at most {MOST_ENTRIES} entries")));
        }
        Ok(())
    }

    /// Returns the name of the server. A row without one is named after its position in the table, from 0.
    pub fn name_at(&self, position: usize) -> String {
        if self.name.is_empty() { format!("S{}", position + 1) } else { self.name.clone() }
    }
}

enum Fact {
    Term,
    Commit,
    Vote,
}

impl Fact {
    /// Returns the fact that a word starts. A word in brackets starts none.
    fn of(word: &str) -> Option<Fact> {
        if word.starts_with('(') {
            return None;
        }
        match Keyword::of(word)? {
            Keyword::Term => Some(Fact::Term),
            Keyword::Commit => Some(Fact::Commit),
            Keyword::Vote => Some(Fact::Vote),
            _ => None,
        }
    }
}

fn not_a_name(label: &str) -> RowError {
    RowError::new(label, format!("\"{label}\" is not the name of a server: write \"S1: 1 1 2\""))
}

/// Returns true for the record that many programs keep at index 0.
fn is_placeholder(word: &str) -> bool {
    word.starts_with('(') && matches!(PrintedEntry::of(word).numbers[..], [0] | [0, 0])
}
