//! The one stored form of a run's [`Extras`]: fields of a JSON object. A saved run, a record of recent work and an
//! entry of the browser's history each have them beside their own fields.
//!
//! ```text
//! "servers": "program", "role": "student", "exercise": "#s2.…", "future": "the open branch",
//! "futures": [{"name": "", "from": 900000, "link": "#s2.…&at=2s"}],
//! "document": "9f3a…", "typed": true, "drafts": {"rule.majority": "voters /"}
//! ```
//!
//! An empty field is left out. Users keep files with these fields, and a tab with an earlier release reads the same
//! storage, so their names are frozen: they call a branch a *future*.

use raft_sim_engine::share_link::{self, LinkError, MAX_LINK, Source, View};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::value::Value;
use raft_sim_scenario::{Scenario, format, parse, text};

use super::open_run::{Extras, Role, Servers};
use super::stored_branch::{MAX_BRANCHES, SavedBranch};
use super::work::Work;
use crate::state::raw_json::{self, read_string, write_string};

/// The names of the fields, beside those of [`Work`].
pub const FIELDS: [&str; 5] = ["servers", "role", "exercise", "future", "futures"];

/// The extras of a run as they are stored.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct StoredExtras {
    /// The name of the open branch.
    pub name: String,
    /// The other branches.
    pub branches: Vec<SavedBranch>,
    /// The stored name of the servers.
    pub servers: String,
    /// The stored name of the user's part in an exercise.
    pub role: String,
    /// The exercise that a student has begun: its link, or its text if that link would be too long.
    pub exercise: String,
    /// The document and the drafts.
    pub work: Work,
}

impl StoredExtras {
    /// Returns the stored form of some extras.
    pub fn of(Extras { name, branches, servers, role, work }: &Extras) -> StoredExtras {
        StoredExtras {
            name: clean(name),
            branches: branches.iter().map(SavedBranch::of).collect(),
            servers: servers.stored_name().into(),
            role: role.stored_name().into(),
            exercise: role.exercise().map(|exercise| link_or_text(exercise)).unwrap_or_default(),
            work: work.clone(),
        }
    }

    /// Reverses [`StoredExtras::of`].
    pub fn extras(&self) -> Extras {
        let exercise = match share_link::decode(&self.exercise).map(|link| link.source) {
            Ok(Source::Scenario(exercise, _)) if self.exercise.starts_with('#') => Some(exercise.into()),
            _ => parse(&self.exercise).ok().map(|parsed| parsed.scenario.into()),
        };
        Extras {
            name: self.name.clone(),
            branches: self.branches.iter().filter_map(SavedBranch::branch).collect(),
            servers: Servers::of_stored(&self.servers),
            role: Role::of_stored(&self.role, exercise),
            work: self.work.clone(),
        }
    }

    /// Adds the fields to an object that has others already.
    pub fn write(&self, out: &mut String) {
        let StoredExtras { name, branches, servers, role, exercise, work } = self;
        let texts = [("servers", servers), ("role", role), ("exercise", exercise), ("future", name)];
        for (field, text) in texts.into_iter().filter(|(_, text)| !text.is_empty()) {
            out.extend([", \"", field, "\": "]);
            write_string(out, text);
        }

        for (index, branch) in branches.iter().enumerate() {
            out.push_str(if index == 0 { ", \"futures\": [" } else { ", " });
            branch.write(out);
        }
        if !branches.is_empty() {
            out.push(']');
        }
        work.write(out);
    }

    /// Reads the fields of an object, and checks no link. The error says what is wrong with its branches.
    pub fn read(object: &str) -> Result<StoredExtras, Text> {
        StoredExtras::read_as(object, "future", "futures")
    }

    /// Does the same for an object that has other names for the open branch and for the others.
    pub fn read_as(object: &str, name_field: &str, branches_field: &str) -> Result<StoredExtras, Text> {
        let fields = Value::read(object).unwrap_or(Value::Nothing);
        let string = |name| fields.field(name).and_then(read_string).unwrap_or_default();
        Ok(StoredExtras {
            name: clean(string(name_field)),
            branches: read_branches(raw_json::field(object, branches_field))?,
            servers: string("servers").into(),
            role: string("role").into(),
            exercise: string("exercise").into(),
            work: Work::read(&fields),
        })
    }

    /// Says which branch has no link that opens. A file can come from anyone.
    pub fn check_branches(&self) -> Result<(), Text> {
        let Some((n, branch)) = (1u64..).zip(&self.branches).find(|(_, branch)| !branch.has_valid_link()) else {
            return Ok(());
        };
        Err(match share_link::decode(&branch.link) {
            Err(error) if branch.unlinked.is_none() => {
                text!("the link of branch {n} cannot be opened: {why}", n, why = link_error(&error))
            }
            _ => incomplete(n),
        })
    }
}

fn link_or_text(scenario: &Scenario) -> String {
    let link = share_link::encode(scenario, &View::default());
    if link.len() > MAX_LINK { format(scenario) } else { link }
}

/// Parses a list of branches; an empty text has none.
fn read_branches(list: &str) -> Result<Vec<SavedBranch>, Text> {
    if !list.is_empty() && !list.starts_with('[') {
        return Err("they are not a list".into());
    }

    let items = raw_json::items(list);
    if items.len() > MAX_BRANCHES {
        return Err("they are too many or too long".into());
    }
    (1u64..).zip(items).map(|(n, item)| SavedBranch::read(item).ok_or_else(|| incomplete(n))).collect()
}

fn incomplete(n: u64) -> Text {
    text!("branch {n} needs a name, a time and the link of a run", n)
}

/// Returns the reason why a saved link does not open. The page has written it, so its text has no typing mistake.
pub fn link_error(error: &LinkError) -> Text {
    match error {
        LinkError::Scenario(error) => text!(
            "it needs a newer version of the playground, or is damaged (line {line}: {error})",
            line = error.line,
            error = error.text()
        ),
        _ => error.text(),
    }
}

/// The maximum number of characters in a name.
pub const LONGEST_NAME: usize = 80;

/// Returns a valid name: one line, limited in length, without characters that change the direction of the text around
/// them.
pub fn clean(name: &str) -> String {
    let changes_direction =
        |c| matches!(c, '\u{200E}' | '\u{200F}' | '\u{202A}'..='\u{202E}' | '\u{2066}'..='\u{2069}');
    let plain: String = name.chars().map(|c| if c.is_control() || changes_direction(c) { ' ' } else { c }).collect();

    let truncated: String = plain.trim().chars().take(LONGEST_NAME).collect();
    truncated.trim_end().to_owned()
}
