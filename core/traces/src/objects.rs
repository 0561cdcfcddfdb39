//! Objects in the lines of a log: wrapped in text, several on a line, or spread over lines.

use alloc::string::{String, ToString};

use raft_sim_scenario::value::Value;

use super::tidy::tidy;
use super::{Format, LogReader, MOST_LINE, TraceError, lines, maelstrom, origin, records, runner, time_stamps};

/// The maximum number of objects to look for in a line of text.
const MOST_OBJECTS: usize = 6;

impl LogReader {
    /// Reads the objects of a line. Returns true if one contains a fact.
    pub(crate) fn objects(&mut self, line: &str, depth: usize) -> Result<bool, TraceError> {
        let (mut rest, mut said, mut tries) = (line, false, 0);
        while let Some(start) = rest.find('{').filter(|_| tries < MOST_OBJECTS) {
            let (before, object) = rest.split_at(start);
            match Value::first(object) {
                Ok((value, behind)) => {
                    let understood = self.object(&value, before, depth)?;
                    said |= understood;
                    // A list of objects can have any length.
                    tries += usize::from(!understood);
                    rest = behind;
                }
                Err(at) => {
                    let inside = object[1..].trim_start();
                    let alone = before.trim_start_matches(['[', ' ', ',']).is_empty();
                    if at >= object.len() && alone && (inside.is_empty() || inside.starts_with(['"', '\''])) {
                        if object.len() < MOST_LINE {
                            self.open = Some((self.number, object.to_string()));
                        }
                        return Ok(said);
                    }
                    tries += 1;
                    rest = &object[1..];
                }
            }
        }
        Ok(said)
    }

    /// Joins the lines of an object. Returns true if the line belongs to the open object.
    pub(crate) fn continues(&mut self, number: u64, mut open: String, line: &str) -> Result<bool, TraceError> {
        let one_a_line = open.len() > 2 && line.starts_with('{') && !open.ends_with([',', ':', '[']);
        if !one_a_line && !line.is_empty() && open.len() + line.len() < MOST_LINE {
            open.push_str(line);
            match Value::first(&open) {
                Ok((value, _)) => {
                    let now = core::mem::replace(&mut self.number, number);
                    let read = self.object(&value, "", 0);
                    self.number = now;
                    self.passed += u64::from(!read?);
                    return Ok(true);
                }
                Err(at) if at >= open.len() => {
                    self.open = Some((number, open));
                    return Ok(true);
                }
                Err(_) => {}
            }
        }
        self.cut.get_or_insert(number);
        self.passed += 1;
        Ok(false)
    }

    /// Reads an object. Returns true if it contains a fact.
    fn object(&mut self, value: &Value<'_>, before: &str, depth: usize) -> Result<bool, TraceError> {
        if self.wants(Format::Lines) && lines::fits(value) {
            return Ok(lines::read(value, self)? && self.count_fact(Format::Lines));
        }
        if self.wants(Format::Maelstrom) && maelstrom::fits(value) {
            return Ok(maelstrom::read(value, before, self) && self.count_fact(Format::Maelstrom));
        }
        if let Some(test) = runner::test_of(value)
            && self.runner.test.as_deref() != Some(test)
        {
            self.runner.test = Some(test.to_string());
            self.begin_cluster();
        }
        // Test runners and containers put a line of text into an object.
        let wrapped = ["Output", "log", "line", "MESSAGE", "textPayload"].iter().find_map(|name| value.field(name));
        if let Some(Value::Text(line)) = wrapped
            && depth < 2
        {
            let before = self.facts.len();
            let time = value.field("__REALTIME_TIMESTAMP").and_then(Value::text);
            self.stamped = time.and_then(|time| time_stamps::of_journal(&time)).or(self.stamped);
            if let Some(name) = origin::of_object(value) {
                self.set_writer(Some(name));
            }
            self.line(line, depth + 1)?;
            return Ok(self.facts.len() > before);
        }
        let sentence = records::sentence(value);
        Ok(sentence.and_then(|sentence| self.sentence(&tidy(&sentence))).is_some_and(|format| self.count_fact(format)))
    }
}
