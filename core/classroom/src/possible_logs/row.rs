//! One line of a plain table of logs: `S1: 1 1 2`, `(a) [1][1][2]` or `| P1 | (1,x=3) | (2,y=1) |`.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::{Index, Term};
use raft_sim_scenario::characters::is_forbidden;
use raft_sim_scenario::labels::MAX_NAME;
use raft_sim_scenario::units;

use super::entry::{PrintedEntry, is_term_and_command, prefixed_term};
use super::vocabulary::Keyword;
use super::{MOST_ENTRIES, MOST_TERMS};

/// A wrong word, and the problem with the right form.
pub(super) type Mistake = (String, String);

/// The error for a row that could be an empty log or no log.
pub(super) const BLANK_ROW: &str = "the row is blank: remove it, or write \"none\" for an empty log";

/// The words after which `leader` is a part of a name.
const FORMER: [&str; 5] = ["old", "former", "previous", "stale", "deposed"];

/// An entry with two numbers: its index and its term.
pub(super) struct Pair {
    pub word: String,
    numbers: [u64; 2],
    /// True for `5@2` and `(t2,5)`, which show which number is the index. It then comes first.
    is_ordered: bool,
}

impl Pair {
    pub fn index_and_term(&self, is_swapped: bool) -> (u64, u64) {
        let [first, second] = self.numbers;
        if is_swapped && !self.is_ordered { (second, first) } else { (first, second) }
    }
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
    /// False if only the lack of entries says that the log is empty.
    pub has_log: bool,
    /// The command of each entry; empty if the line has none for it.
    pub commands: Vec<String>,
    pub term: Option<Term>,
    pub vote: Option<String>,
    pub commit: Index,
    pub leads: bool,
    pub is_down: bool,
}

/// Splits a line into the words before its log, and the cells after them.
pub(super) fn label_and_cells(line: &str) -> (&str, Vec<&str>) {
    let is_sheet = line.contains('\t') && line.split('\t').skip(1).all(|cell| words(cell).len() < 2);
    let mut cells: Vec<&str> = match line.contains('|') {
        true => line.trim().strip_prefix('|').unwrap_or(line).split('|').map(str::trim).collect(),
        false if is_sheet => line.split('\t').map(str::trim).collect(),
        false => [line.trim()].into(),
    };
    let first = cells[0];
    let starts_with_name = first.trim_start_matches('(').starts_with(|c: char| c.is_alphabetic() || c == '#');
    let word = words(first).first().copied().unwrap_or_default();
    let is_label = |label: &str| {
        let starts_with_entry = word.starts_with('(') || units::number(word).is_some();
        let starts_well = starts_with_name || number(label.trim()).is_some() || !starts_with_entry;
        starts_well && !label.is_empty() && !label.contains(['[', ',']) && !is_open(label)
    };
    // An address has a colon of its own: `db:8300: 1 2`.
    let address = word.strip_suffix(':').and_then(|name| Some((name, first.strip_prefix(word)?)));
    let before_colon = address.or(split_before_entries(first)).filter(|(label, _)| is_label(label));
    // `Term 1 1 2` below the indexes is a log with a name.
    let starts_log =
        |keyword: Keyword| keyword == Keyword::Gap || keyword.is_fact() && word.starts_with(char::is_lowercase);
    let is_name = starts_with_name && !word.contains(',') && !Keyword::of(word).is_some_and(starts_log);
    let (label, rest) = match before_colon {
        Some(both) => both,
        None if starts_with_prefixed_entry(&cells) => ("", first),
        None if is_name && cells.len() > 1 && !first.contains(['[', ':']) => (first, ""),
        None if is_name => first.split_at(word.len()),
        None => ("", first),
    };
    cells[0] = rest;
    // The cell of the name is no place of the log, and neither are the tabs that align a log.
    let blank = cells.iter().take_while(|cell| cell.trim().is_empty()).count();
    cells.drain(..if line.contains('|') { blank.min(1) } else { blank });
    (label.trim(), cells)
}

/// Splits a text at its first `:` or `=`, unless this sign is inside an entry such as `2:x=1`.
fn split_before_entries(text: &str) -> Option<(&str, &str)> {
    let (before, after) = text.split_once([':', '='])?;
    let is_in_entry = is_term_and_command(before.rsplit(ends_word).next()?, after.split(ends_word).next()?);
    (!is_in_entry).then_some((before, after))
}

/// Returns true for `t1 t2` and `t1:x`. In `t1 1 2`, `t1 none` and `T1 t1`, the first word names a server.
pub(super) fn starts_with_prefixed_entry(cells: &[&str]) -> bool {
    let mut rest = cells.iter().flat_map(|cell| words(cell)).filter(|word| !is_role(word));
    let Some(first) = rest.next() else { return false };
    if prefixed_term(first.trim_matches(['(', ')'])).is_none() {
        return PrintedEntry::of(first).has_prefix;
    }
    let Some(next) = rest.next() else { return !cells[0].contains("[]") };
    let is_alike = PrintedEntry::of(next).has_prefix && next.chars().next() == first.chars().next();
    is_alike || Keyword::of(next).is_some_and(Keyword::is_fact)
}

fn ends_word(c: char) -> bool {
    c.is_whitespace() || ",[]".contains(c)
}

fn is_open(text: &str) -> bool {
    text.matches('(').count() > text.matches(')').count()
}

/// Splits a text at spaces, commas and square brackets. A part in round brackets is one word.
pub(super) fn words(text: &str) -> Vec<&str> {
    let (mut all, mut rest) = (Vec::new(), text.trim_start_matches(ends_word));
    while !rest.is_empty() {
        let end = if rest.starts_with('(') { rest.find(')').map(|at| at + 1) } else { rest.find(ends_word) };
        let (word, after) = rest.split_at(end.unwrap_or(rest.len()));
        all.push(word);
        rest = after.trim_start_matches(ends_word);
    }
    all
}

/// Returns a word without its round brackets, in lower case.
pub(super) fn bare(word: &str) -> String {
    word.trim_matches(['(', ')']).to_ascii_lowercase()
}

/// Returns true if a word is the role of a server, or says that it is down.
pub(super) fn is_role(word: &str) -> bool {
    Keyword::of(word).is_some_and(Keyword::is_role)
}

/// Returns true if a word has a meaning in a row.
pub(super) fn is_keyword(word: &str) -> bool {
    Keyword::of(word).is_some_and(|keyword| keyword.is_role() || keyword.is_fact() || keyword == Keyword::Gap)
}

/// Returns true for a name such as `S1`, `Node b` or `(a)`, which is unlike a sentence and needs no escapes in a link.
pub(super) fn is_plain_name(name: &str) -> bool {
    name.trim_start_matches('(').starts_with(|c: char| c.is_ascii_alphabetic())
        && name.chars().all(|c| c.is_ascii_alphanumeric() || " -()".contains(c))
        && name.split(' ').count() <= 2
}

/// Returns true for a word such as `S1` or `节点1`.
pub(super) fn is_numbered(word: &str) -> bool {
    word.starts_with(char::is_alphabetic) && word.ends_with(|c: char| c.is_ascii_digit()) && !word.contains(' ')
}

fn no_name(label: &str) -> Mistake {
    mistake(label, format!("\"{label}\" is not the name of a server: write \"S1: 1 1 2\""))
}

fn number(word: &str) -> Option<u64> {
    units::number(word).filter(|number| *number <= MOST_TERMS)
}

fn mistake(word: &str, text: String) -> Mistake {
    (word.into(), text)
}

impl PrintedRow {
    /// Reads a line whose first entry has this index.
    pub fn read(line: &str, first: Index) -> Result<PrintedRow, Mistake> {
        if line.contains(',') && line.trim_matches([',', ' ']).is_empty() {
            return Err(mistake(line, BLANK_ROW.into()));
        }
        // An empty cell between commas is a place without an entry.
        let line = &line.replace(",,", ",_,");
        let (label, cells) = label_and_cells(line);
        let mut row = PrintedRow::default();
        row.read_label(label)?;
        let (mut gap, mut filled_cells) = (None, 0);
        for cell in &cells {
            let (count, mut words) = (row.log.len(), words(cell).into_iter());
            if words.len() == 0 {
                gap = Some("");
            }
            while let Some(word) = words.next() {
                let keyword = Keyword::of(word);
                let announces_log = keyword == Some(Keyword::Log) && (words.len() > 0 || cell.contains('['));
                if keyword == Some(Keyword::Gap) {
                    gap = Some(word);
                    row.has_log = true;
                } else if row.log.is_empty() && (announces_log || first == Index(1) && is_placeholder(word)) {
                    row.has_log = true;
                } else if !row.read_role(word) && !row.read_fact(word, &mut words)? {
                    let index = first.0 + row.log.len() as u64;
                    row.read_entry(word, index)?;
                    if let Some(gap) = gap {
                        let text = format!("entry {index} is missing, and a log has no holes (§5.3): write its term");
                        return Err(mistake(gap, text));
                    }
                }
            }
            filled_cells += usize::from(row.log.len() > count);
        }
        if line.contains('|') && filled_cells > 1 && filled_cells < row.log.len() {
            return Err(mistake("|", "\"|\" separates entries or logs: write one log per line".into()));
        }
        row.has_log |= !row.log.is_empty() || line.contains('[') || row.leads || row.is_down;
        if !row.has_likely_name(line) {
            return Err(no_name(label));
        }
        if row.vote.is_some() && row.term.is_none() {
            return Err(mistake("vote", "a vote needs its term: write \"term 3 vote S2\"".into()));
        }
        Ok(row)
    }

    /// Returns false if an unusual name may as well be a sentence, or contain a term as `S1/1` does.
    fn has_likely_name(&self, line: &str) -> bool {
        let is_word = self.name.chars().all(|c| c.is_alphanumeric() || "-_.#".contains(c));
        let is_short = is_word && (is_numbered(&self.name) || self.name.chars().count() <= 3);
        let is_delimited = line.contains([':', '=', '\t']);
        is_plain_name(&self.name) || line.contains('|') || is_short || self.has_log && (is_word || is_delimited)
    }

    /// Reads a name such as `S1`, `Server 1` or `S1 (leader) term 3`. A role alone is a name, too.
    pub fn read_label(&mut self, label: &str) -> Result<(), Mistake> {
        let all = words(label);
        let has_id = all.iter().any(|word| is_numbered(word));
        let mut name: Vec<&str> = Vec::new();
        let mut rest = all.iter().copied();
        while let Some(word) = rest.next() {
            let is_inside = rest.len() > 0 && rest.len() + 1 < all.len();
            let is_in_name = match Keyword::of(word) {
                // `Follower 1` and `Old leader` are names.
                Some(Keyword::OtherRole) => !has_id && !word.starts_with('('),
                Some(Keyword::Leader) if name.last().is_some_and(|last| FORMER.contains(&&*bare(last))) => true,
                _ => !(self.read_role(word) || is_inside && self.read_fact(word, &mut rest)?),
            };
            name.extend(is_in_name.then_some(word));
        }
        self.name = if name.is_empty() && self.leads { "leader".into() } else { name.join(" ") };
        if let Some(number) = number(&self.name) {
            self.name = format!("S{number}");
        }
        // In `S1 1 2 S2: 1`, the colon of the next row would make a name of a log.
        let has_entries = name.iter().rev().skip(1).any(|word| units::number(word).is_some());
        let starts_with_mark = name.first().is_some_and(|word| word.chars().all(|c| c.is_ascii_punctuation()));
        if has_entries || starts_with_mark || self.name.contains(|c| is_forbidden(c) || c == '\t') {
            return Err(no_name(label));
        }
        if self.name.chars().count() > MAX_NAME {
            return Err(mistake(
                label,
                format!("the name \"{label}\" is too long: write at most {MAX_NAME} characters"),
            ));
        }
        Ok(())
    }

    /// Returns false if the word is no role.
    fn read_role(&mut self, word: &str) -> bool {
        let keyword = Keyword::of(word);
        self.leads |= keyword == Some(Keyword::Leader);
        self.is_down |= keyword == Some(Keyword::Down);
        keyword.is_some_and(Keyword::is_role)
    }

    /// Reads a fact and its value. Returns false if the word starts no fact.
    fn read_fact(&mut self, word: &str, rest: &mut dyn Iterator<Item = &str>) -> Result<bool, Mistake> {
        let Some(fact) = Keyword::of(word).filter(|keyword| keyword.is_fact() && !word.starts_with('(')) else {
            return Ok(false);
        };
        let value = rest.next();
        let wrong = |form: &str| mistake(value.unwrap_or(word), format!("\"{word}\" needs {form}"));
        let number = || value.and_then(number).ok_or_else(|| wrong(&format!("a number: write \"{word} 2\"")));
        match fact {
            // `term 1, term 1, term 2` means entries.
            Keyword::Term if self.term.is_some() => {
                return Err(mistake(word, "a server has one current term: write \"S1: 1 1 2 term 3\"".into()));
            }
            Keyword::Term => self.term = Some(Term(number()?)),
            Keyword::Commit => self.commit = Index(number()?),
            _ => {
                let server = value.ok_or_else(|| wrong("a server: write \"term 3 vote S2\""))?;
                self.vote = (server != "-1" && Keyword::of(server) != Some(Keyword::Gap)).then(|| server.into());
            }
        }
        Ok(true)
    }

    /// Reads a term, alone or with its command and its index: a [`PrintedEntry`], or `2.5`.
    pub fn read_entry(&mut self, word: &str, index: u64) -> Result<(), Mistake> {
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
                return Err(mistake(
                    word,
                    format!("\"{word}\" is not a term from 1 to {MOST_TERMS}: write \"S1: 1 1 2\""),
                ));
            }
        }
        self.commands.push(command);
        if has_prefix {
            self.prefixed.push(word.into());
        }
        match index > MOST_ENTRIES as u64 {
            true => Err(mistake(word, format!("a log can have at most {MOST_ENTRIES} entries"))),
            false => Ok(()),
        }
    }

    /// Returns the name of the server in this place of the table.
    pub fn name_at(&self, place: usize) -> String {
        if self.name.is_empty() { format!("S{}", place + 1) } else { self.name.clone() }
    }
}

/// Returns true for the record that many programs keep at index 0.
fn is_placeholder(word: &str) -> bool {
    word.starts_with('(') && matches!(PrintedEntry::of(word).numbers[..], [0] | [0, 0])
}
