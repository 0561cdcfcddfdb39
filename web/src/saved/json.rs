//! The text form of the saved runs, for the browser's storage and for exported files.
//!
//! ```text
//! {"raftPlayground": 1, "runs": [
//! {"name": "Figure 8", "at": 1700000000000, "link": "#demo=figure-8"}
//! ],
//! "done": ["terms"]}
//! ```
//!
//! A run also has the fields of `state/run/stored_extras.rs`, and `stories.rs` adds those of a story.
//!
//! `backup.rs` adds all other work to a file.
//!
//! Users keep these files, and a tab with an earlier release can read the same storage, so the field names are frozen.
//!
//! A file can come from anyone: its size is limited, and it is read completely or refused with the position and the
//! reason.
//!
//! The storage is shared with newer releases, so it is read as far as possible, and the rest is written back unchanged:
//! runs that do not open here, and unknown fields. A file has such runs in a list of their own, `unread`, so that every
//! release can import its other runs.

use core::fmt;

use raft_sim_engine::share_link::{self};
use raft_sim_scenario::text::Text;
use raft_sim_traces::value::Value;

use super::{CheckedRuns, MAX_FILE_BYTES, MAX_RUNS, SavedRun, SavedRunList};
use crate::state::learning::progress::Done;
use crate::state::raw_json::{self, read_string, write_string};
use crate::state::run::stored_extras::{self, LONGEST_NAME, StoredExtras, clean, link_error};
use crate::state::run::work::Work;

/// The end of the year 9999, in milliseconds since 1970. No real clock is past it.
const TIMESTAMP_LIMIT: u64 = 253_402_300_800_000;

const LIST_FIELDS: [&str; 4] = ["raftPlayground", "runs", "unread", "done"];
const RUN_FIELDS: [&str; 6] = ["name", "at", "link", "id", "draft", "noteDrafts"];

impl SavedRunList {
    /// Returns the text of a file: JSON with one line for each run.
    pub fn text(&self) -> String {
        let (unread, readable): (Vec<_>, Vec<_>) = self.runs.iter().partition(|run| run.unread.is_some());
        self.text_with(&readable, &unread)
    }

    /// Returns the text for the storage, in which each run stays where the release that saved it looks for it.
    pub fn stored_text(&self) -> String {
        self.text_with(&Vec::from_iter(&self.runs), &[])
    }

    fn text_with(&self, runs: &[&SavedRun], unread: &[&SavedRun]) -> String {
        let mut out = String::from("{\"raftPlayground\": 1, \"runs\": ");
        write_runs(&mut out, runs);
        if !unread.is_empty() {
            out.push_str(",\n\"unread\": ");
            write_runs(&mut out, unread);
        }
        out.push_str(&self.other_fields);

        let done = self.done.write();
        for (index, name) in done.split_whitespace().enumerate() {
            out.push_str(if index == 0 { ",\n\"done\": [" } else { ", " });
            write_string(&mut out, name);
        }
        out.push_str(if done.is_empty() { "}\n" } else { "]}\n" });
        out
    }

    /// Parses a file. Every link among its `runs` must be valid.
    pub fn read(text: &str) -> Result<SavedRunList, ReadError> {
        SavedRunList::read_with(text, &CheckedRuns::default())
    }

    /// Like [`SavedRunList::read`], but checks no run again.
    pub fn read_with(text: &str, checked: &CheckedRuns) -> Result<SavedRunList, ReadError> {
        if text.len() > MAX_FILE_BYTES {
            return Err(ReadError::TooLarge);
        }

        let mut list = read_without_runs(text)?;
        let items = raw_json::items(raw_json::field(text, "runs"));
        let unread = raw_json::items(raw_json::field(text, "unread"));
        let count = items.len() + unread.len();
        if count > MAX_RUNS {
            return Err(ReadError::TooMany(count));
        }

        for (index, item) in items.into_iter().enumerate() {
            list.runs.push(checked.read(item).map_err(|error| ReadError::Run(index + 1, error))?);
        }
        list.runs.extend(unread.into_iter().map(|item| read_or_keep(item, checked)));
        Ok(list)
    }

    /// Parses the text of the storage, and keeps the runs that do not open. Returns `None` if it is no list of runs.
    pub fn read_stored(text: &str, checked: &CheckedRuns) -> Option<SavedRunList> {
        read_list(text, &|item| read_or_keep(item, checked))
    }

    /// Like [`SavedRunList::read_stored`], but leaves each run unread that is no story. Their links are the slow ones.
    pub fn read_stored_stories(text: &str, checked: &CheckedRuns) -> Option<SavedRunList> {
        let is_story = |item: &str| !raw_json::field(item, "id").is_empty();
        read_list(text, &|item| if is_story(item) { read_or_keep(item, checked) } else { keep(item) })
    }

    /// Returns true if [`SavedRunList::read_stored`] accepts a text. It is faster, because it checks no link.
    pub fn is_list(text: &str) -> bool {
        read_without_runs(text).is_ok()
    }
}

fn read_list(text: &str, read_item: &dyn Fn(&str) -> SavedRun) -> Option<SavedRunList> {
    let mut list = read_without_runs(text).ok()?;
    for item in run_texts(text) {
        // A release that could not read a story may have saved its own version under the same id.
        let run = list.with_free_id(read_item(item));
        list.runs.push(run);
    }
    Some(list)
}

/// Returns the JSON of each run in a file or in the storage.
pub(super) fn run_texts(text: &str) -> Vec<&str> {
    ["runs", "unread"].into_iter().flat_map(|field| raw_json::items(raw_json::field(text, field))).collect()
}

fn read_without_runs(text: &str) -> Result<SavedRunList, ReadError> {
    let json = Value::read(text).map_err(ReadError::NotJson)?;
    let version = json.field("raftPlayground").and_then(Value::count);
    match version {
        Some(1) => {}
        Some(2..) => return Err(ReadError::Newer),
        _ => return Err(ReadError::NotOurs),
    }
    let Some(Value::List(items)) = json.field("runs") else { return Err(ReadError::NotOurs) };

    // `Value` also reads relatives of JSON, in which `raw_json` would miss runs.
    if raw_json::items(raw_json::field(text, "runs")).len() != items.len() {
        return Err(ReadError::NotOurs);
    }

    let other_fields = raw_json::other_fields(text, &LIST_FIELDS);
    Ok(SavedRunList { runs: Vec::new(), done: read_done(json.field("done"))?, other_fields })
}

fn write_runs(out: &mut String, runs: &[&SavedRun]) {
    out.push('[');
    for (index, run) in runs.iter().enumerate() {
        out.push_str(if index == 0 { "\n" } else { ",\n" });
        match &run.unread {
            Some(text) => out.push_str(text),
            None => write_run(out, run),
        }
    }
    out.push_str("\n]");
}

fn write_run(out: &mut String, run: &SavedRun) {
    out.push_str("{\"name\": ");
    write_string(out, &run.name);
    out.push_str(", \"at\": ");
    out.push_str(&run.at.to_string());
    out.push_str(", \"link\": ");
    write_string(out, &run.link);
    run.write_story(out);
    out.push_str(&run.other_fields);
    run.extras.write(out);
    out.push('}');
}

fn read_or_keep(text: &str, checked: &CheckedRuns) -> SavedRun {
    checked.read(text).unwrap_or_else(|_| keep(text))
}

/// Returns a run that keeps its text, with only the name and the time for the list.
fn keep(text: &str) -> SavedRun {
    let item = Value::read(text).unwrap_or(Value::Nothing);
    let name = item.field("name").and_then(read_string).map(clean).unwrap_or_default();
    SavedRun { name, at: read_time(&item).unwrap_or_default(), unread: Some(text.into()), ..SavedRun::default() }
}

fn read_time(item: &Value<'_>) -> Option<u64> {
    let Value::Number(at) = item.field("at")? else { return None };
    u64::try_from(*at).ok().filter(|at| *at < TIMESTAMP_LIMIT)
}

/// Parses a run, and checks its links.
pub(super) fn read_run(text: &str) -> Result<SavedRun, SavedRunError> {
    let item = Value::read(text).unwrap_or(Value::Nothing);
    let string_field = |name: &str| item.field(name).and_then(read_string);

    let raw_name = string_field("name").ok_or(SavedRunError::Name)?;
    let name = clean(raw_name);
    if name.is_empty() || raw_name.chars().count() > LONGEST_NAME {
        return Err(SavedRunError::Name);
    }

    let at = read_time(&item).ok_or(SavedRunError::Time)?;

    let link = string_field("link").unwrap_or_default();
    if !link.starts_with('#') {
        return Err(SavedRunError::Link("it begins with #".into()));
    }
    share_link::decode(link).map_err(|error| SavedRunError::Link(link_error(&error)))?;

    let extras = StoredExtras::read(text).map_err(SavedRunError::Futures)?;
    extras.check_branches().map_err(SavedRunError::Futures)?;
    if !extras.exercise.is_empty() {
        share_link::decode(&extras.exercise).map_err(|error| SavedRunError::Link(link_error(&error)))?;
    }

    let other_fields = raw_json::other_fields(text, &[&RUN_FIELDS[..], &stored_extras::FIELDS, &Work::FIELDS].concat());
    let run = SavedRun { name, at, link: link.into(), extras, other_fields, ..SavedRun::default() };
    run.with_story_of(&item).ok_or(SavedRunError::Story)
}

/// Reads the completed scenarios and chapters of a file. It omits unknown names.
fn read_done(field: Option<&Value<'_>>) -> Result<Done, ReadError> {
    let Some(field) = field else { return Ok(Done::default()) };
    let Value::List(names) = field else { return Err(ReadError::Done) };

    let mut done = Done::default();
    for name in names {
        let name = read_string(name).ok_or(ReadError::Done)?;
        done.join(&Done::read(name));
    }
    Ok(done)
}

/// The reason why a file or the stored text is refused.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ReadError {
    /// The file is too large.
    TooLarge,
    /// The file is not valid JSON from this byte on.
    NotJson(usize),
    /// The file is JSON of another program.
    NotOurs,
    /// The file has the format of a later release.
    Newer,
    /// The file has too many runs.
    TooMany(usize),
    /// This run, counted from 1, has an error.
    Run(usize, SavedRunError),
    /// The completed scenarios are not a list of names.
    Done,
    /// The other work is not a list of texts for each name.
    Values,
}

/// The error in a run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SavedRunError {
    /// Its name is missing or too long.
    Name,
    /// Its time is missing.
    Time,
    /// Its link is missing or invalid.
    Link(Text),
    /// Its other branches are invalid.
    Futures(Text),
    /// Its id or its draft is invalid.
    Story,
}

impl ReadError {
    /// Returns the reason as a clause.
    pub fn text(&self) -> Text {
        match self {
            ReadError::TooLarge => {
                raft_sim_scenario::text!("the file is larger than {n} MiB", n = MAX_FILE_BYTES / 1024 / 1024)
            }
            ReadError::NotJson(at) => raft_sim_scenario::text!("the file is not valid JSON at byte {n}", n = at),
            ReadError::NotOurs => "the file contains no saved work of this playground".into(),
            ReadError::Newer => "the file needs a newer version of the playground".into(),
            ReadError::TooMany(count) => {
                raft_sim_scenario::text!("the file has {n} runs, but at most {most} fit", n = count, most = MAX_RUNS)
            }
            ReadError::Values => "its field “values” needs a short list of texts for each name".into(),
            ReadError::Done => "the list of finished scenarios is not a list of names".into(),
            ReadError::Run(n, SavedRunError::Name) => {
                raft_sim_scenario::text!("run {n} needs a name of at most {most} characters", n, most = LONGEST_NAME)
            }
            ReadError::Run(n, SavedRunError::Story) => {
                raft_sim_scenario::text!("the id or the draft of run {n} is damaged", n)
            }
            ReadError::Run(n, SavedRunError::Time) => {
                raft_sim_scenario::text!("run {n} needs the time at which it was saved", n)
            }
            ReadError::Run(n, SavedRunError::Link(why)) => {
                raft_sim_scenario::text!("the link of run {n} cannot be opened: {why}", n, why)
            }
            ReadError::Run(n, SavedRunError::Futures(why)) => {
                raft_sim_scenario::text!("the other branches of run {n} cannot be read: {why}", n, why = why.clone())
            }
        }
    }
}

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text())
    }
}
