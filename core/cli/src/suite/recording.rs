//! A failed run in the trace format, which the page and `raftlab trace` open: docs/formats.md#trace-format.
//!
//! A program reports states, but a trace has events such as `vote` and `append`. They come from the difference between
//! each report and the state before it.

use std::collections::BTreeMap;

use raft_core::{Index, RoleName, ServerId, Term, Time};
use raft_sim_engine::programs::checks::Problem;
use raft_sim_scenario::programs::contract::type_of;
use raft_sim_suite::expected::expected;
use raft_sim_suite::failure::Answered;
use raft_sim_suite::{Answer, Effect, Input, Record, Report, Terms, What, recording};
use serde_json::{Value, json};

/// The value of an entry without a known command, such as the first entry of a new leader.
const NO_COMMAND: &str = "·";

const FIRST_INDEX: u64 = 1;

/// The lines so far, and the state of the run after them.
#[derive(Default)]
struct Recording {
    lines: Vec<String>,
    reports: BTreeMap<ServerId, Report>,
    /// The crashed servers, each with the index after its log.
    down: BTreeMap<ServerId, u64>,
    /// The command of each entry that a leader appended.
    commands: BTreeMap<(Index, Term), String>,
    /// The term of each applied entry. A snapshot ends at such an entry, and a report lacks its term.
    applied_terms: BTreeMap<Index, Term>,
}

/// Returns the run as lines of JSON, with the problem at its end.
pub fn recording(run: &Answered, problem: &Problem) -> String {
    let Answered { played, answers } = run;
    let mut trace = Recording { lines: vec![recording::first_line(&played.scenario) + "\n"], ..Recording::default() };
    let mut answers = answers.iter();
    let mut receivers: BTreeMap<u64, ServerId> = BTreeMap::new();
    let mut last_step = (Time::ZERO, ServerId(1));

    for Record { at, what } in &played.records {
        match what {
            What::Step { server, input, answer } => {
                last_step = (*at, *server);
                let answer_line = answer.as_ref().and_then(|_| answers.next());
                let line = recording::step_line(*at, *server, input, answer_line.map(String::as_str));
                trace.lines.push(line + "\n");
                if let Some(answer) = answer {
                    trace.write_answer(*at, *server, input, answer);
                }
            }
            What::Sends { flight, from, to, body } => {
                receivers.insert(*flight, *to);
                let kind = type_of(body).unwrap_or_else(|| "message".into());
                let fields = json!({"to": to.to_string(), "message": flight, "type": kind});
                trace.write(*at, *from, "send", fields);
            }
            What::Arrives(flight) => {
                if let Some(to) = receivers.get(flight) {
                    trace.write(*at, *to, "receive", json!({"message": flight}));
                }
            }
            What::Crashes(server) => {
                let log = trace.reports.remove(server).and_then(|report| report.log);
                trace.down.insert(*server, log.as_ref().map_or(FIRST_INDEX, end));
                trace.write(*at, *server, "crash", json!({}));
            }
            What::Act(_) | What::Client { .. } => {}
        }
    }

    let raft = expected(problem).map(String::from).unwrap_or_default();
    let (at, server) = last_step;
    trace.write(at, server, "problem", json!({"text": problem.to_string(), "raft": raft}));
    trace.lines.concat()
}

/// Returns the index after the last entry.
fn end(log: &Terms) -> u64 {
    log.first.0 + log.terms.len() as u64
}

impl Recording {
    fn write_answer(&mut self, at: Time, server: ServerId, input: &Input, answer: &Answer) {
        let end_before_crash = if matches!(input, Input::Start(_)) { self.down.remove(&server) } else { None };
        if end_before_crash.is_some() {
            self.write(at, server, "restart", json!({}));
        }
        self.remember_applied_terms(server, answer);
        self.write_state(at, server, input, &answer.report);

        // A restart loses the entries whose write was not finished.
        if let (Some(old_end), Some(log)) = (end_before_crash, &answer.report.log)
            && end(log) < old_end
        {
            self.write(at, server, "truncate", json!({"index": end(log)}));
        }

        for effect in &answer.effects {
            if let Effect::Apply { index, .. } = effect {
                self.write(at, server, "apply", json!({"index": index.0}));
            }
        }
    }

    fn remember_applied_terms(&mut self, server: ServerId, answer: &Answer) {
        // The answer can omit its log, or have a snapshot in place of the entry already.
        let logs = [answer.report.log.as_ref(), self.reports.get(&server).and_then(|before| before.log.as_ref())];
        for effect in &answer.effects {
            if let Effect::Apply { index, .. } = effect
                && let Some(term) = logs.iter().flatten().find_map(|log| log.term(*index))
            {
                self.applied_terms.insert(*index, term);
            }
        }
    }

    fn write(&mut self, at: Time, server: ServerId, event: &str, fields: Value) {
        let time = at.0 as f64 / 1_000.0;
        let mut line = json!({"t": time, "server": server.to_string(), "event": event});
        if let (Value::Object(line), Value::Object(fields)) = (&mut line, fields) {
            line.extend(fields);
        }
        self.lines.push(format!("{line}\n"));
    }

    /// Writes the changes of a server's state.
    fn write_state(&mut self, at: Time, server: ServerId, input: &Input, report: &Report) {
        let before = self.reports.get(&server).cloned().unwrap_or_default();
        let Some(term) = report.term.or(before.term) else { return };

        if before.term != Some(term) {
            self.write(at, server, "term", json!({"term": term.0}));
        }
        if let Some(Some(vote)) = report.vote
            && (before.term, before.vote) != (Some(term), report.vote)
        {
            self.write(at, server, "vote", json!({"term": term.0, "for": vote.to_string()}));
        }
        if let Some(role) = report.role
            && (before.term, before.role) != (Some(term), report.role)
        {
            let event = match role {
                RoleName::Leader => "leader",
                RoleName::Candidate => "candidate",
                RoleName::Follower | RoleName::PreCandidate => "follower",
            };
            self.write(at, server, event, json!({"term": term.0}));
        }
        if let Some(log) = &report.log
            && before.log.as_ref() != Some(log)
        {
            self.remember_command(input, log);
            self.write_log(at, server, before.log.as_ref(), log);
        }

        self.reports.entry(server).or_default().update(report);
    }

    /// Takes the command of an input as the value of the last entry, because a log reports only terms.
    fn remember_command(&mut self, input: &Input, log: &Terms) {
        if let Input::Command { command, .. } = input
            && let Some(term) = log.terms.last()
        {
            self.commands.entry((Index(end(log) - 1), *term)).or_insert_with(|| command.to_string());
        }
    }

    /// Writes the events that turn the log `before` into `log`.
    fn write_log(&mut self, at: Time, server: ServerId, before: Option<&Terms>, log: &Terms) {
        let was_compacted = before.map_or(FIRST_INDEX, |before| before.first.0) < log.first.0;
        let snapshot_index = log.first.previous();
        if was_compacted && let Some(term) = self.applied_terms.get(&snapshot_index).copied() {
            self.write(at, server, "snapshot", json!({"index": snapshot_index.0, "term": term.0}));
        }

        let is_same = |index: u64| before.and_then(|before| before.term(Index(index))) == log.term(Index(index));
        let Some(first_changed) = (log.first.0..end(log)).find(|index| !is_same(*index)) else {
            if before.is_some_and(|before| end(before) > end(log)) {
                self.write(at, server, "truncate", json!({"index": end(log)}));
            }
            return;
        };

        // An `append` replaces all entries from its index on, so no `truncate` is needed here.
        for index in first_changed..end(log) {
            let Some(term) = log.term(Index(index)) else { continue };
            let value = self.commands.get(&(Index(index), term)).map_or(NO_COMMAND, String::as_str).to_owned();
            self.write(at, server, "append", json!({"index": index, "term": term.0, "value": value}));
        }
    }
}

#[cfg(test)]
mod tests {
    use raft_sim_suite::protocol;

    use super::*;

    #[test]
    fn a_snapshot_has_the_term_of_the_applied_entry_and_not_that_of_a_later_one_at_its_index() {
        let mut trace = Recording::default();
        for (server, line) in [
            (2, r#"{"effects":[],"term":2,"log":[2],"log_first":1}"#),
            (2, r#"{"effects":[{"type":"apply","index":1,"command":"C1#1 x=1"}]}"#),
            // An outdated leader appends another entry.
            (1, r#"{"effects":[],"term":1,"log":[1],"log_first":1}"#),
            (2, r#"{"effects":[],"log":[],"log_first":2}"#),
        ] {
            let answer = protocol::answer(line, false).expect(line);
            trace.write_answer(Time::ZERO, ServerId(server), &Input::Timer("heartbeat".into()), &answer);
        }

        let last: Value = serde_json::from_str(trace.lines.last().expect("a line")).expect("JSON");
        assert_eq!(json!([last["event"], last["index"], last["term"]]), json!(["snapshot", 1, 2]));
    }
}
