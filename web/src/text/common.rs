//! The texts that several features use. The texts about the run are in `raft_sim_explain::narration`.

use raft_core::{RoleName, ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_engine::world::kv_store::{ClientId, Outcome};
use raft_sim_engine::world::network::Flight;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_explain::message::outcome;
use raft_sim_explain::narration;
use raft_sim_explain::storyboard::MAX_STORY_EVENTS;
use raft_sim_explain::why::{Question, Step};
pub use raft_sim_picture::arrow_labels::message_name as kind;
use raft_sim_picture::moment::{Moment, ServerState};
use raft_sim_scenario::rule::EditedRule;
use raft_sim_scenario::text::Text;
pub use raft_sim_scenario::units::length;
use raft_sim_scenario::{ParseError, text};

/// The message about a file of the page that did not arrive. `boot.js` has the same words.
pub const NOT_LOADED: &str = "A part of the page could not be loaded. Check the connection and try again.";
/// The same message in the page in one file, where another attempt cannot help.
pub const NOT_CONTAINED: &str =
    "The single-file page does not contain the code for this: open the page on a web server.";
/// The button that loads this file again.
pub const TRY_AGAIN: &str = "Try again";

/// The name of the page.
pub const NAME: &str = "Raft Playground";
/// The link to logs that many exams have: two leaders wrote to different servers.
pub const SAMPLE_LOGS: &str = "#logs=1.1.2_1.1.3_1";
/// The question that the whiteboard answers for a drawn start.
pub const POSSIBLE_LOGS: &str = "Could these logs exist?";
/// The name of the exam questions for practice.
pub const TEST_YOURSELF: &str = "Test yourself";
/// The way from a story or a chapter to the sandbox.
pub const TO_SANDBOX: &str = "Experiment from here";
/// The way from a story or a chapter to its level.
pub const TO_LEVEL: &str = "Try it yourself";
/// The title of a run without a scenario.
pub const UNTITLED: &str = "Sandbox";
/// The name of a story without a title.
pub const UNTITLED_STORY: &str = "A story about Raft";

/// The name of the panel with answers, and of the buttons that open it.
pub const WHY: &str = "Why?";
/// The message during a search for steps.
pub const SEARCHING: &str = "Searching for steps …";
/// The button that continues the run.
pub const CONTINUE: &str = "Continue";
/// The warning about a story that the viewer cannot play to its last stop.
pub const LATE_STOP: &str = "Readers will not reach the last stop.";
/// The button that undoes the last action.
pub const UNDO: &str = "Undo";
/// The unit of a bandwidth.
pub const RATE: &str = " KB/s (0 = unlimited)";

/// Returns the reason for [`LATE_STOP`], and what its author can do.
pub fn late_stop_advice() -> Text {
    text!(
        "A story ends after {count} events. Move the stop to an earlier moment, or share a link to this moment instead.",
        count = MAX_STORY_EVENTS
    )
}

/// Returns the number of other branches of a run.
pub fn other_branches(n: usize) -> Text {
    if n == 1 { "1 other branch".into() } else { text!("{n} other branches", n) }
}

/// The text above a picture while rules of Raft are edited.
pub fn rules_edited(edited: &[EditedRule]) -> Option<Text> {
    let first = edited.first()?;
    let row = first.rule.row();
    let rule = Text::verbatim(first);
    let paper = Text::verbatim(row.paper);
    Some(text!("This run has its own rule: {rule} (paper: {paper}, {section})", rule, paper, section = row.section))
}

/// Returns the text above a picture while rules of Raft are switched off.
pub fn rules_off(bugs: &[Bug]) -> Option<Text> {
    let (first, more) = bugs.split_first()?;
    let row = first.row();
    let (rule, instead, section) = (row.rule, row.instead, row.section);

    Some(match more.len() {
        _ if first.is_of_paxos() => text!("This rule of Multi-Paxos is off: {rule} Instead: {instead}", rule, instead),
        0 => text!("One rule of Raft is off: {rule} Instead: {instead} ({section})", rule, instead, section),
        more => text!(
            "{n} rules of Raft are off. One of them: {rule} Instead: {instead} ({section})",
            n = more + 1,
            rule,
            instead,
            section
        ),
    })
}

/// Returns one sentence for each bug and each changed rule. Alone, a correct rule would read as the bug.
pub fn rules_in_brief(bugs: &[Bug], edited: &[EditedRule]) -> Text {
    let bugs = bugs.iter().map(|bug| text!("Bug: {instead}", instead = bug.row().instead));
    Text::sentences(bugs.chain(edited.iter().map(|rule| text!("Changed rule: {rule}.", rule = Text::verbatim(rule)))))
}

/// Returns the message after a branch or a saved run was deleted.
pub fn deleted(name: &str) -> Text {
    text!("“{name}” is deleted.", name = Text::verbatim(name))
}

/// A millisecond and a second in microseconds, the unit of [`Time`].
const MILLISECOND: u64 = 1_000;
const SECOND: u64 = 1_000_000;

/// Returns a time as the clock shows it: `820.0 ms`, from ten seconds on `12.345 s`.
pub fn moment(at: Time) -> String {
    if at.0 < 10 * SECOND {
        let tenths = at.0 % MILLISECOND * 10 / MILLISECOND;
        format!("{}.{} ms", at.0 / MILLISECOND, tenths)
    } else {
        format!("{}.{:03} s", at.0 / SECOND, at.0 % SECOND / MILLISECOND)
    }
}

/// Returns a time in the column of the event list: like [`moment`], but milliseconds have no unit.
pub fn stamp(at: Time) -> String {
    let moment = moment(at);
    moment.strip_suffix(" ms").unwrap_or(&moment).to_owned()
}

/// Returns a number on the time axis, with the unit that fits its step in microseconds.
pub fn tick(at: Time, step: u64) -> String {
    if step < SECOND && at.0 < 100 * SECOND {
        return format!("{} ms", at.0 / MILLISECOND);
    }

    match at.0 % SECOND * 10 / SECOND {
        0 => format!("{} s", at.0 / SECOND),
        tenths => format!("{}.{tenths} s", at.0 / SECOND),
    }
}

/// Returns a number of servers: `1 server`, `5 servers`.
pub fn servers(n: usize) -> Text {
    if n == 1 { "1 server".into() } else { text!("{n} servers", n) }
}

/// Returns the text under a server's name.
pub fn role(role: RoleName, condition: Condition) -> &'static str {
    match (condition, role) {
        (Condition::Down, _) => "crashed",
        (Condition::Paused, _) => "paused",
        (Condition::Up, RoleName::Leader) => "leader",
        (Condition::Up, RoleName::PreCandidate) => "pre-candidate",
        (Condition::Up, RoleName::Candidate) => "candidate",
        (Condition::Up, RoleName::Follower) => "follower",
    }
}

/// Returns what a picture of logs shows of a server, for screen readers.
pub fn server_with_log(moment: &Moment<'_>, name: &str, server: &ServerState<'_>) -> Text {
    let name = Text::verbatim(name);
    let role = role(server.role, server.condition);
    let state = text!("{name}: {role}, term {term}", name, role, term = server.term);

    let Some(last) = server.log.map(|log| log.last_index()) else { return state };
    if moment.has_programs() {
        return text!("{state}, last index {last}, applied index {applied}", state, last, applied = server.commit);
    }
    text!("{state}, last index {last}, commit index {commit}", state, last, commit = server.commit)
}

/// Returns the name of a role in the stylesheet.
pub fn role_class(role: RoleName, condition: Condition) -> &'static str {
    match (condition, role) {
        (Condition::Down, _) => "down",
        (_, RoleName::Leader) => "leader",
        (_, RoleName::PreCandidate | RoleName::Candidate) => "candidate",
        (_, RoleName::Follower) => "follower",
    }
}

/// Returns the letter of a role.
pub fn letter(role: RoleName, condition: Condition) -> &'static str {
    match (condition, role) {
        (Condition::Down, _) => "×",
        (_, RoleName::Leader) => "L",
        (_, RoleName::PreCandidate) => "P",
        (_, RoleName::Candidate) => "C",
        (_, RoleName::Follower) => "F",
    }
}

/// Cuts a text to a number of characters, of which the last is then an ellipsis.
pub fn cut(text: &str, max_chars: usize) -> String {
    if text.chars().count() <= max_chars {
        return text.to_owned();
    }
    text.chars().take(max_chars.saturating_sub(1)).chain(['…']).collect()
}

/// Returns the name of an original as a part of its copy's name. It is short enough that the saved name keeps its end.
pub fn original_name(name: &str) -> Text {
    const MAX_CHARS: usize = 60;
    Text::verbatim(cut(name, MAX_CHARS))
}

/// Returns the name of a message.
pub fn message(flight: &Flight) -> Text {
    text!("{kind}, {from} → {to}", kind = kind(flight.kind()), from = flight.from, to = flight.to)
}

/// The button that scrolls the logs back.
pub const EARLIER_ENTRIES: &str = "Earlier entries";
/// The button that scrolls the logs forward.
pub const LATER_ENTRIES: &str = "Later entries";

/// The label of the field for an entry.
pub const GO_TO_ENTRY: &str = "Go to entry";

/// Returns the text of a cell for screen readers.
pub fn said(caption: &str) -> Text {
    match caption {
        "·" => "no-op".into(),
        "⚙" => "configuration".into(),
        other => Text::verbatim(other),
    }
}

/// Returns a client session of a server: `C1 #3: done`.
pub fn session((client, serial, answer): (ClientId, u64, Option<&Outcome>)) -> Text {
    text!("{client} #{serial}: {answer}", client, serial, answer = answer.map_or("expired".into(), outcome))
}

/// Returns a short number: `9999`, `15 k`.
pub fn short_number(n: u64) -> String {
    match n {
        n if n < 10_000 => n.to_string(),
        n if n < 10_000_000 => format!("{} k", n / 1_000),
        n if n < 10_000_000_000 => format!("{} M", n / 1_000_000),
        n => format!("{} G", n / 1_000_000_000),
    }
}

/// Returns a number of bytes: `980 B`, `1.2 MB`.
pub fn bytes(n: u64) -> String {
    let (unit, name) = match n {
        n if n < 1_000 => return format!("{n} B"),
        n if n < 1_000_000 => (1_000, "KB"),
        n if n < 1_000_000_000 => (1_000_000, "MB"),
        _ => (1_000_000_000, "GB"),
    };

    let whole = n / unit;
    let tenths = n % unit * 10 / unit;
    if whole < 10 { format!("{}.{} {name}", whole, tenths) } else { format!("{} {name}", whole) }
}

/// Returns the latest of several lines with the number of the others.
pub fn and_more(line: Text, more: usize) -> Text {
    if more == 0 { line } else { text!("{line} … and {more} more", line, more) }
}

/// Returns the text about a step without an event of the story.
pub fn quiet(now: Time) -> Text {
    text!("At {moment}: no event to report.", moment = moment(now))
}

/// Returns a list of servers: `S2, S4 and S5`.
pub fn list(ids: &[ServerId]) -> Text {
    if ids.is_empty() { "no server".into() } else { Text::list(ids) }
}

/// Returns texts with commas between them.
pub fn with_commas(texts: &mut dyn Iterator<Item = Text>) -> Text {
    texts.reduce(|list, s| text!("{list}, {s}", list, s)).unwrap_or_default()
}

/// Returns a parse error without its position.
pub fn mistake(parse_error: &ParseError) -> Text {
    error(parse_error.text())
}

/// Returns sections of the paper and the thesis, such as `§5.2, thesis §4.1`.
pub fn section(sections: &'static str) -> Text {
    match sections.split_once("thesis ") {
        None => sections.into(),
        Some(("", section)) => text!("thesis {section}", section),
        Some((paper, section)) => text!("{paper}thesis {section}", paper, section),
    }
}

/// Returns the error of a library as a sentence.
pub fn error(text: Text) -> Text {
    let sentence = text.capital();
    if sentence.ends_with('?') { sentence } else { text!("{sentence}.", sentence) }
}

/// The reason why a chosen file has no content.
pub const NO_ACCESS: &str = "the browser cannot open the file: choose it again";

/// Returns the reason why a file with malformed bytes is refused, with the cure.
pub fn not_utf_8(line: usize) -> Text {
    text!("line {line} is not UTF-8: save the file as UTF-8 (in Excel, as “CSV UTF-8”)", line)
}

/// Returns a parse error with its position.
pub fn parse_error_with_position(parse_error: &ParseError) -> Text {
    let ParseError { line, column, .. } = *parse_error;
    text!("Line {line}, column {column}: {error}", line, column, error = mistake(parse_error))
}

/// Returns the number of clients without a line in the space-time diagram.
pub fn clients_left_out(n: usize) -> Text {
    text!("{n} more clients: press 0 to select the next client and show its line", n)
}

/// Returns the name of a link.
pub fn link(a: ServerId, b: ServerId) -> Text {
    text!("Link {a} – {b}", a, b)
}

/// Returns the wording of a question, which changes once its assumption no longer holds.
pub fn question(question: Question, assumption_holds: bool) -> Text {
    match (question, assumption_holds) {
        (Question::NotLeader(server), false) => text!("Why is {server} the leader?", server),
        (Question::NoLeader, false) => "Which server is the leader?".into(),
        (Question::NotCommitted(index), false) => text!("Is entry {index} committed?", index),
        (Question::NotKnown(server, index), false) => {
            text!("Does {server} know that entry {index} is committed?", server, index)
        }
        (Question::Waits(client, Some(serial)), false) => text!("Why did {client} #{serial} wait?", client, serial),
        (Question::Waits(client, _), false) => text!("Is {client} waiting?", client),
        (question, true) => question.sentence(),
    }
}

/// Returns the steps of a solution as instructions. The length of a wait counts from the previous step.
pub fn steps(solution: &[Step], world: &World) -> Vec<Text> {
    let mut instructions = Vec::new();
    let mut now = world.now();
    for step in solution {
        if let Step::Wait(until) = *step {
            instructions.push(text!("Let the cluster run for {time}.", time = length(until.since(now))));
            now = until;
        } else {
            instructions.push(narration::why::step(world, step));
        }
    }
    instructions
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn moments_are_short_and_never_jump_in_width_within_a_second() {
        for (at, words) in [(0, "0.0 ms"), (820_049, "820.0 ms"), (9_999_999, "9999.9 ms"), (12_345_678, "12.345 s")] {
            assert_eq!(moment(Time(at)), words);
        }
        assert_eq!(stamp(Time(470_000)), "470.0");
        assert_eq!(tick(Time(1_500_000), 500_000), "1500 ms");
        assert_eq!(tick(Time(4_000_000), 2_000_000), "4 s");
        assert_eq!(length(Time(231_400)), "231 ms");
    }
}
