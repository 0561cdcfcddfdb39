//! The files of Docker's `json-file` driver: `{"log":"a1 became leader at term 2\n","stream":"stderr","time":"…"}`.
//!
//! Such a record is read like the line in it. Docker's own time counts only if the program writes none, because the two
//! clocks can have different zones.

use alloc::string::String;

use raft_sim_scenario::value::Value;

use super::time_stamps::{self, TimeStamp};

/// The fields of a record. Other collectors add fields that name the writer, which [`crate::objects`] reads.
const FIELDS: [&str; 4] = ["log", "stream", "time", "attrs"];

/// Returns the line in a record.
pub(crate) fn unwrapped(record: &str) -> Option<String> {
    field(record, "log")
}

/// Returns the time at which Docker has received the line of a record.
pub(crate) fn time(record: &str) -> Option<TimeStamp> {
    time_stamps::stamp(&field(record, "time")?)
}

/// Returns true if a text has records, and most of their lines have no time stamp.
pub(crate) fn has_undated_lines(text: &str) -> bool {
    let (mut dated, mut undated) = (0, 0);
    for line in text.lines().filter_map(unwrapped) {
        match time_stamps::first_stamp(&line) {
            Some(_) => dated += 1,
            None => undated += 1,
        }
    }
    undated > dated
}

fn field(record: &str, name: &str) -> Option<String> {
    if !record.starts_with("{\"log\":") {
        return None;
    }

    let value = Value::read(record.trim_end()).ok()?;
    let is_of_docker = matches!(&value, Value::Map(fields) if fields.iter().all(|(name, _)| FIELDS.contains(&&**name)));
    match value.field(name)? {
        Value::Text(text) if is_of_docker => Some(String::from(&**text)),
        _ => None,
    }
}
