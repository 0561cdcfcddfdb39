//! Objects in the lines of a log: wrapped in text, several on a line, or spread over lines.

use alloc::string::{String, ToString};

use raft_sim_scenario::value::Value;

use super::tidy::tidy;
use super::{Format, LogReader, MOST_LINE, TraceError, lines, maelstrom, prefixes, records, runner, time_stamps};

/// The search in a line ends after this number of braces without a fact. A list of facts can have any length.
const MAX_FAILED_TRIES: usize = 6;
/// The maximum number of objects around a line of text.
const MAX_DEPTH: usize = 2;
/// The fields in which test runners and containers wrap a line of text.
const WRAPPER_FIELDS: [&str; 5] = ["Output", "log", "line", "MESSAGE", "textPayload"];

/// An object that continues on the next line.
pub(crate) struct OpenObject {
    pub first_line: u64,
    text: String,
}

impl LogReader {
    /// Reads the objects of a line that is wrapped in `depth` objects. Returns true if one contains a fact.
    pub(crate) fn read_objects(&mut self, line: &str, depth: usize) -> Result<bool, TraceError> {
        let mut rest = line;
        let mut has_fact = false;
        let mut failed_tries = 0;

        while failed_tries < MAX_FAILED_TRIES
            && let Some(start) = rest.find('{')
        {
            let (before, object) = rest.split_at(start);
            match Value::first(object) {
                Ok((value, after)) => {
                    if self.read_object(&value, before, depth)? {
                        has_fact = true;
                    } else {
                        failed_tries += 1;
                    }
                    rest = after;
                }
                // An error at the end of the text means that the object is unfinished.
                Err(error_offset) if error_offset >= object.len() && can_continue(before, object) => {
                    if object.len() < MOST_LINE {
                        self.open_object = Some(OpenObject { first_line: self.line_number, text: object.to_string() });
                    }
                    break;
                }
                Err(_) => {
                    failed_tries += 1;
                    rest = &object[1..];
                }
            }
        }
        Ok(has_fact)
    }

    /// Adds a line to an open object. If the line does not belong to it, drops the object as cut and returns false.
    pub(crate) fn continue_object(&mut self, mut open: OpenObject, line: &str) -> Result<bool, TraceError> {
        // A brace where no value can follow starts the next object.
        let starts_next = open.text.len() > 2 && line.starts_with('{') && !open.text.ends_with([',', ':', '[']);
        if !starts_next && !line.is_empty() && open.text.len() + line.len() < MOST_LINE {
            open.text.push_str(line);
            match Value::first(&open.text) {
                Ok((value, _)) => {
                    // Its facts and errors belong to its first line.
                    let current_line = core::mem::replace(&mut self.line_number, open.first_line);
                    let has_fact = self.read_object(&value, "", 0);
                    self.line_number = current_line;
                    self.skipped_lines += u64::from(!has_fact?);
                    return Ok(true);
                }
                Err(error_offset) if error_offset >= open.text.len() => {
                    self.open_object = Some(open);
                    return Ok(true);
                }
                Err(_) => {}
            }
        }

        self.first_cut_line.get_or_insert(open.first_line);
        self.skipped_lines += 1;
        Ok(false)
    }

    /// Reads an object that follows the text `before`. Returns true if it contains a fact.
    fn read_object(&mut self, value: &Value<'_>, before: &str, depth: usize) -> Result<bool, TraceError> {
        if self.accepts(Format::Lines) && lines::is_event(value) {
            let has_fact = lines::read(value, self)?;
            return Ok(self.count_event(has_fact.then_some(Format::Lines)));
        }
        if self.accepts(Format::Maelstrom) && maelstrom::is_message(value) {
            let has_fact = maelstrom::read(value, before, self);
            return Ok(self.count_event(has_fact.then_some(Format::Maelstrom)));
        }

        if let Some(test) = runner::test_of(value)
            && self.runner.test.as_deref() != Some(test)
        {
            self.runner.test = Some(test.to_string());
            self.begin_cluster();
        }
        if let Some(Value::Text(line)) = WRAPPER_FIELDS.iter().find_map(|name| value.field(name))
            && depth < MAX_DEPTH
        {
            return self.read_wrapped_line(value, line, depth + 1);
        }

        let Some(sentence) = records::sentence(value) else { return Ok(false) };
        let format = self.read_sentence(&tidy(&sentence));
        Ok(self.count_event(format))
    }

    /// Reads a line with the time and the writer that its wrapper names. Returns true if it contains a fact.
    /// Example: `{"log":"S1 votes for S2 at T5\n","stream":"stdout"}`.
    fn read_wrapped_line(&mut self, wrapper: &Value<'_>, line: &str, depth: usize) -> Result<bool, TraceError> {
        let time = wrapper.field("__REALTIME_TIMESTAMP").and_then(Value::text);
        self.object_stamp = time.and_then(|time| time_stamps::of_journal(&time)).or(self.object_stamp);
        if let Some(name) = prefixes::of_object(wrapper) {
            self.set_writer(Some(name));
        }

        let old_len = self.facts.len();
        self.read_line(line, depth)?;
        Ok(self.facts.len() > old_len)
    }
}

/// Returns true if an unfinished object looks like JSON on several lines, and not like a brace in a sentence.
fn can_continue(before: &str, object: &str) -> bool {
    let stands_alone = before.trim_start_matches(['[', ' ', ',']).is_empty();
    let content = object[1..].trim_start();
    stands_alone && (content.is_empty() || content.starts_with(['"', '\'']))
}
