//! The work in a backup beside the saved runs and the progress, which `json.rs` writes. `host/stored_values.rs` says
//! which values are work, and how two copies merge.
//!
//! The file has them in one field, which earlier releases ignore. A value has several copies if it has versions, or if
//! releases store it in different forms.
//!
//! ```text
//! "values": {"levels": ["#solved=…"], "program": ["the latest version", "an older one"]}
//! ```

use std::collections::{BTreeMap, BTreeSet};

use raft_sim_classroom::game::Solutions;
use raft_sim_classroom::possible_logs::exam::Sheet;

use super::{ReadError, merge};
use crate::host::storage::{self, Refusal};
use crate::host::stored_values::{self, Kind, Merge};
use crate::host::versions;
use crate::state::raw_json;
use crate::state::recent::earlier;

const FIELD: &str = "values";

/// The most copies of all values in a file. An import takes time for each one.
const MAX_COPIES: usize = 5_000;

/// The copies of each value, by its name.
#[derive(Clone, PartialEq, Default)]
pub struct Values(BTreeMap<String, Vec<String>>);

/// The result of an import.
#[derive(Clone, Copy, Default)]
pub struct Imported {
    /// True if any value has changed.
    pub has_news: bool,
    /// True if the file has a value that this version does not know, or cannot read.
    pub has_unknown: bool,
    /// The reason why the browser has not stored some value.
    pub refusal: Option<Refusal>,
}

/// Returns the way in which a value merges, if it is work.
fn merge_of(name: &str) -> Option<Merge> {
    match stored_values::find(name)? {
        (found, Kind::Work(merge)) if found == name => Some(merge),
        _ => None,
    }
}

impl Values {
    /// Returns the work in this browser, including what its storage has refused.
    pub fn of_browser() -> Values {
        let mut stored_names = storage::names();
        stored_names.extend(versions::unstored().into_iter().map(|(name, _)| name.into()));
        let names: BTreeSet<&str> = stored_names.iter().filter_map(|name| Some(stored_values::find(name)?.0)).collect();

        let mut values = BTreeMap::new();
        for name in names {
            let copies = merge_of(name).map(|merge| copies_of(name, merge)).unwrap_or_default();
            if !copies.is_empty() {
                values.insert(name.to_owned(), copies);
            }
        }
        Values(values)
    }

    /// Reads the values in the text of a file. That of an earlier release has none.
    pub fn read(file: &str) -> Result<Values, ReadError> {
        let field = raw_json::field(file, FIELD);
        if field.is_empty() {
            return Ok(Values::default());
        }

        let values: BTreeMap<String, Vec<String>> = serde_json::from_str(field).map_err(|_| ReadError::Values)?;
        let count: usize = values.values().map(Vec::len).sum();
        if count > MAX_COPIES { Err(ReadError::Values) } else { Ok(Values(values)) }
    }

    /// Returns the field of a file, after a comma; an empty text if there are no values.
    pub fn field(&self) -> String {
        if self.0.is_empty() {
            return String::new();
        }

        let json = serde_json::to_string(&self.0).unwrap_or_default();
        format!(",\n\"{FIELD}\": {json}")
    }

    /// Joins the values with those of this browser.
    pub fn import(&self) -> Imported {
        let before = Values::of_browser();
        let mut imported = Imported::default();
        for (name, copies) in &self.0 {
            match merge_of(name).map_or(Err(Failure::Unknown), |merge| join(name, merge, copies)) {
                Ok(()) => {}
                Err(Failure::Unknown) => imported.has_unknown = true,
                Err(Failure::Refused(why)) => imported.refusal = Some(why),
            }
        }
        Imported { has_news: Values::of_browser() != before, ..imported }
    }
}

fn copies_of(name: &str, merge: Merge) -> Vec<String> {
    let mut copies = match merge {
        // The file has fields of their own for these.
        Merge::Runs | Merge::Progress => Vec::new(),
        Merge::Versions => {
            let stored = versions::all_of(name);
            let unstored =
                versions::unstored().into_iter().filter(|(own, text)| *own == name && !stored.contains(text));
            [unstored.map(|(_, text)| text).collect(), stored].concat()
        }
        Merge::LastRun | Merge::Wins | Merge::Answers | Merge::Lines | Merge::FillIn => {
            storage::names_of(name).iter().map(|name| storage::read(name).text).collect()
        }
    };
    copies.retain(|copy| !copy.trim().is_empty());
    copies
}

/// The reason why a value of a file is not in the storage.
enum Failure {
    Unknown,
    Refused(Refusal),
}

impl From<Refusal> for Failure {
    fn from(why: Refusal) -> Failure {
        Failure::Refused(why)
    }
}

fn join(name: &str, merge: Merge, copies: &[String]) -> Result<(), Failure> {
    match merge {
        Merge::Runs | Merge::Progress => Err(Failure::Unknown),
        Merge::Versions => Ok(versions::join(name, copies)?),
        Merge::Wins => {
            join_each(&storage::usable_name(name, |link| Solutions::read(link).is_ok()), copies, merge::wins)
        }
        Merge::Answers => {
            join_each(&storage::usable_name(name, |link| Sheet::read(link).is_ok()), copies, merge::answers)
        }
        Merge::Lines => join_each(name, copies, merge::lines),
        Merge::LastRun => copies.iter().try_for_each(|link| Ok(earlier::import(link).ok_or(Failure::Unknown)??)),
        Merge::FillIn => fill_in(name, copies),
    }
}

/// Merges each readable copy into a stored value.
fn join_each(name: &str, copies: &[String], merge: fn(&str, &str) -> Option<String>) -> Result<(), Failure> {
    let own = storage::read(name).text;
    let mut text = own.clone();
    let mut result = Ok(());
    for copy in copies {
        match merge(&text, copy) {
            Some(merged) => text = merged,
            None => result = Err(Failure::Unknown),
        }
    }

    if text != own {
        storage::set(name, Some(&text))?;
    }
    result
}

/// Stores the copies under a name and its spare names, unless the browser has that value.
fn fill_in(name: &str, copies: &[String]) -> Result<(), Failure> {
    if !copies_of(name, Merge::FillIn).is_empty() {
        return Ok(());
    }

    for copy in copies {
        storage::set(&storage::usable_name(name, str::is_empty), Some(copy))?;
    }
    Ok(())
}
