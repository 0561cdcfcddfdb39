//! The formatter: returns the canonical text of a scenario. The text has one statement per line and no default values.
//! A single action is on the line of its trigger. Short texts also make short links.

use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt::Write;

use raft_core::Time;

use super::ast::{
    Action, Compare, Goal, Got, Heal, MessageKind, On, Predicate, Reconfiguration, Scenario, Select, Site, Start, Step,
    Trigger, Which, Who,
};
use super::characters::is_forbidden;
use super::keywords::{COMPARISONS, FIELDS, KINDS, STATES};
use super::quiz::{Answer, Answers, Quiz, is_plain};
use super::text::Text;
use super::{MAX_ANSWER, MAX_TEXT, MAX_TITLE};
use super::{keywords, sites};
use crate::operation::Operation;

/// Returns the canonical text of a scenario. [`parse`](super::parse()) returns the same scenario for it.
pub fn format(scenario: &Scenario) -> String {
    let mut out = String::from("raft 1\n");
    header(scenario, &mut out);
    for step in &scenario.steps {
        out.push_str(&self::step(step, &scenario.sites));
    }
    out
}

/// Writes the header without its line `raft 1`.
pub(crate) fn header(scenario: &Scenario, out: &mut String) {
    let default = Scenario::default();
    description_lines(scenario, out);
    cluster_lines(scenario, &default, out);
    setup_lines(scenario, &default, out);
    exercise_lines(scenario, out);
    if let Some(check) = scenario.watch {
        push_line(out, format_args!("watch {}", check.name()));
    }
    for line in scenario.labels.lines() {
        out.extend([&line, "\n"]);
    }
}

fn description_lines(scenario: &Scenario, out: &mut String) {
    if !scenario.title.is_empty() {
        push_line(out, format_args!("title {}", clean_text(&scenario.title, MAX_TITLE)));
    }
    for about in &scenario.about {
        push_line(out, format_args!("about {}", clean_text(about, MAX_TEXT)));
    }
    if let Some(author) = &scenario.author {
        push_line(out, format_args!("author {}", clean_text(author, MAX_TITLE)));
    }
    if let Some(lang) = &scenario.lang {
        push_line(out, format_args!("lang {lang}"));
    }
}

fn cluster_lines(scenario: &Scenario, default: &Scenario, out: &mut String) {
    if scenario.protocol != default.protocol {
        push_line(out, format_args!("protocol {}", scenario.protocol.name()));
    }

    if scenario.servers != default.servers {
        let count = scenario.servers.len() as u32;
        if scenario.servers == Scenario::first_servers(count) {
            push_line(out, format_args!("servers {count}"));
        } else {
            push_line(out, format_args!("servers{}", Spaced(&scenario.servers)));
        }
    }
    for (word, others) in [("learners", &scenario.learners), ("spares", &scenario.spares)] {
        if !others.is_empty() {
            push_line(out, format_args!("{word}{}", Spaced(others)));
        }
    }

    for site in &scenario.sites {
        push_line(out, format_args!("site {}{}", site.name, Spaced(&site.servers)));
    }
    if scenario.clients != default.clients {
        push_line(out, format_args!("clients {}", scenario.clients));
    }
}

fn setup_lines(scenario: &Scenario, default: &Scenario, out: &mut String) {
    if scenario.seed != default.seed {
        push_line(out, format_args!("seed {}", scenario.seed));
    }

    let (preset, settings) = scenario.beside_preset();
    if let Some(preset) = preset {
        push_line(out, format_args!("preset {}", preset.name));
    }
    for set in sites::sets(settings, &scenario.sites) {
        push_line(out, format_args!("set {set}"));
    }

    for bug in &scenario.bugs {
        push_line(out, format_args!("bug {}", bug.name()));
    }
    for edited in &scenario.rules {
        push_line(out, format_args!("rule {edited}"));
    }
    for start in &scenario.starts {
        self::start(start, out);
    }
}

fn exercise_lines(scenario: &Scenario, out: &mut String) {
    for Goal { predicate, demand, within } in &scenario.goals {
        let condition = format_predicate(predicate);
        push_line(out, format_args!("goal {condition}{}{}", clause("with", demand), clause("within", within)));
    }
    for rule in &scenario.rules_to_write {
        push_line(out, format_args!("goal rule {}", rule.name()));
    }
    if let Some(budget) = &scenario.allow {
        push_line(out, format_args!("allow {}", budget.brief()));
    }
    if let Some(given) = &scenario.given {
        push_line(out, format_args!("given {}{}", given.steps, Spaced(given.digest.as_slice())));
    }
}

fn push_line(out: &mut String, text: core::fmt::Arguments<'_>) {
    writeln!(out, "{text}").expect("a string takes all");
}

fn start(start: &Start, out: &mut String) {
    push_text(out, format_args!("start {} term {}{}", start.server, start.term, clause("vote", &start.vote)));

    if !start.log.is_empty() {
        out.push_str(" log");
    }
    for (term, write) in &start.log {
        match write {
            Some(Operation::Set { key, value }) => push_text(out, format_args!(" {term}:{key}={value}")),
            // A `start` line has no syntax for other operations.
            _ => push_text(out, format_args!(" {term}")),
        }
    }

    if start.commit.0 > 0 {
        push_text(out, format_args!(" commit {}", start.commit));
    }
    out.push('\n');
}

fn push_text(out: &mut String, text: core::fmt::Arguments<'_>) {
    out.write_fmt(text).expect("a string takes all");
}

/// Returns the text of a step. A single action is on the line of the trigger; several actions have their own lines.
pub fn format_step(step: &Step) -> String {
    self::step(step, &[])
}

pub(crate) fn trigger(trigger: &Trigger) -> String {
    match trigger {
        Trigger::At(time) => alloc::format!("at {}", trigger_time(*time)),
        Trigger::After(time) => alloc::format!("after {}", trigger_time(*time)),
        Trigger::When { predicate, within } => alloc::format!("when {}", awaited(predicate, within)),
    }
}

/// Returns the statements of a step below its trigger.
pub(crate) fn step_lines(step: &Step, sites: &[Site]) -> Vec<String> {
    if step.actions.iter().any(Action::is_hidden) {
        return step_lines(&step.revealed(), sites);
    }

    let mut lines = sites::actions(&step.actions, sites);
    lines.extend(step.pointer().map(ToString::to_string));
    lines
}

fn step(step: &Step, sites: &[Site]) -> String {
    let mut out = trigger(&step.trigger);
    let actions = step_lines(step, sites);

    if let [action] = actions.as_slice()
        && !continues_condition(&out, action)
    {
        push_line(&mut out, format_args!(" {action}"));
        return out;
    }

    out.push('\n');
    for action in actions {
        push_line(&mut out, format_args!("  {action}"));
    }
    out
}

/// Returns true if the parser may take an action on the line of a trigger for a part of its condition, as in
/// `when leader note = elected`.
pub(crate) fn continues_condition(trigger: &str, action: &str) -> bool {
    let text = action.split_once(' ').map_or("", |(_, text)| text);
    trigger.starts_with("when ") && COMPARISONS.iter().any(|(_, sign, ..)| text.starts_with(sign))
}

/// Returns a time, in microseconds if it needs their last digit: `1234567us` is shorter than `1234.567ms`, and a
/// recorded run has such a time on every line.
fn trigger_time(time: Time) -> String {
    if time.0.is_multiple_of(10) { time.to_string() } else { alloc::format!("{}us", time.0) }
}

/// Returns the line of an action.
pub fn format_action(action: &Action) -> String {
    use alloc::format as f;
    match action {
        Action::Timeout(who) => f!("timeout {who}"),
        Action::Heartbeat(who) => f!("heartbeat {who}"),
        Action::Snapshot(who) => f!("snapshot {who}"),
        Action::Transfer { to, via } => f!("transfer to {to}{}", clause("via", via)),
        Action::Reconfigure { change, via } => {
            let change = match change {
                Reconfiguration::Become { voters, learners } => {
                    f!("reconfigure{}{}", Spaced(voters), list("learners", learners))
                }
                Reconfiguration::Add(who) => f!("add {who}"),
                Reconfiguration::Remove(who) => f!("remove {who}"),
                Reconfiguration::Promote(who) => f!("promote {who}"),
            };
            change + &clause("via", via)
        }
        Action::Crash(who) => f!("crash {who}"),
        Action::Restart(who) => f!("restart {who}"),
        Action::Pause(who) => f!("pause {who}"),
        Action::Resume(who) => f!("resume {who}"),
        Action::PauseClient(client) => f!("pause {client}"),
        Action::ResumeClient(client) => f!("resume {client}"),
        Action::Clock(who, pace) => f!("clock {who} {pace}"),
        Action::Wipe(who) => f!("wipe {who}"),
        Action::Lose { who, last } => f!("lose {who} last {last}"),
        Action::ForgetVote(who) => f!("forget-vote {who}"),
        Action::ForceNewCluster(who) => f!("force-new-cluster {who}"),
        Action::Cut { from, to, both } => f!("cut {}", link(*from, *to, *both)),
        Action::Heal(Heal::All) => String::from("heal"),
        Action::Heal(Heal::Link { from, to, both }) => f!("heal {}", link(*from, *to, *both)),
        Action::Partition(groups) => {
            let groups: Vec<String> = groups.iter().map(|group| Spaced(group).to_string()).collect();
            f!("partition{}", groups.join(" |"))
        }
        Action::Isolate(who) => f!("isolate {who}"),
        Action::Set(set) => f!("set {set}"),
        Action::Hold(select) => f!("hold {select}"),
        Action::Release(select) => f!("release {select}"),
        Action::Deliver(select) => f!("deliver {select}"),
        Action::Drop(select) => f!("drop {select}"),
        Action::Duplicate(select) => f!("duplicate {select}"),
        Action::Settle(servers) => f!("settle{}", Spaced(servers)),
        Action::Request { operation, to, by } => {
            // An operation prints its own word, except for a write.
            let (word, preposition) = match operation {
                Operation::Set { .. } | Operation::SetWith { .. } => ("write ", "to"),
                Operation::Get { .. } => ("", "from"),
                _ => ("", "to"),
            };
            f!("{word}{operation}{}{}", clause(preposition, to), clause("by", by))
        }
        Action::Retry(client) => f!("retry {client}"),
        Action::Note(text) => f!("note {}", clean_text(text, MAX_TEXT)),
        Action::Stop { caption, .. } => f!("stop {}", clean_text(caption, MAX_TEXT)).trim_end().to_string(),
        Action::Ask(quiz) => f!("ask {quiz}"),
        Action::Because(text) => f!("because {}", clean_text(text, MAX_TEXT)),
        Action::NewStop => "new-stop".to_string(),
        Action::Mark(name) => f!("mark {}", clean_text(name, MAX_TITLE)),
        Action::PointMessages(choice) => f!("{choice}"),
        Action::Expect { predicate, within } => f!("expect {}", awaited(predicate, within)),
        Action::Hidden(action) => format_action(action),
    }
}

fn link(from: Who, to: Who, both: bool) -> String {
    alloc::format!("{from}{}{to}", if both { "-" } else { "->" })
}

/// Returns an optional part of a line, such as ` via S1`.
fn clause(word: &str, value: &Option<impl core::fmt::Display>) -> String {
    value.as_ref().map_or_else(String::new, |value| alloc::format!(" {word} {value}"))
}

/// Returns a list of servers after its word, or nothing if the list is empty.
fn list(word: &str, servers: &[Who]) -> String {
    if servers.is_empty() { String::new() } else { alloc::format!(" {word}{}", Spaced(servers)) }
}

/// Returns a condition with its time limit.
fn awaited(predicate: &Predicate, within: &Option<Time>) -> String {
    format_predicate(predicate) + &clause("within", within)
}

/// Returns the text of a predicate. It is converted to the normal form first, because the language has no parentheses.
pub fn format_predicate(predicate: &Predicate) -> String {
    condition(&predicate.normal())
}

fn condition(predicate: &Predicate) -> String {
    use alloc::format as f;
    let joined = |parts: &[Predicate], by| parts.iter().map(condition).collect::<Vec<_>>().join(by);
    let sign = |compare: &Compare| keywords::name(COMPARISONS, *compare);

    match predicate {
        Predicate::And(parts) => joined(parts, " and "),
        Predicate::Or(parts) => joined(parts, " or "),
        Predicate::Not(inner) => f!("not {}", condition(inner)),
        Predicate::Is(who, state) => f!("{who} is {}", keywords::name(STATES, *state)),
        Predicate::SomeLeader => String::from("leader"),
        Predicate::NoLeader => String::from("no leader"),
        Predicate::OneLeader => String::from("one leader"),
        Predicate::LeaderIs(who) => f!("leader is {who}"),
        Predicate::Follows(who, leader) => f!("{who} follows {leader}"),
        Predicate::Number { who, field, compare, value } => {
            f!("{who} {} {} {value}", keywords::name(FIELDS, *field), sign(compare))
        }
        Predicate::Vote(who, compare, Some(vote)) => f!("{who} vote {} {vote}", sign(compare)),
        Predicate::Vote(who, compare, None) => f!("{who} vote {} none", sign(compare)),
        Predicate::Votes(compare, votes) => f!("votes {}{}", sign(compare), Spaced(votes)),
        Predicate::Log(who, compare, terms) if terms.is_empty() => f!("{who} log {} none", sign(compare)),
        Predicate::Log(who, compare, terms) => f!("{who} log {}{}", sign(compare), Spaced(terms)),
        Predicate::Last(who, compare, position) => f!("{who} last {} {position}", sign(compare)),
        Predicate::Config { who, compare, voters, outgoing } => {
            f!("{who} config {}{}{}", sign(compare), Spaced(voters), list("+", outgoing))
        }
        Predicate::Joint => String::from("joint"),
        Predicate::CommitOn { compare, index, on } => {
            let compare = sign(compare);
            match on {
                On::All => f!("commit {compare} {index} on all"),
                On::Majority => f!("commit {compare} {index} on majority"),
                On::Servers(servers) => f!("commit {compare} {index} on{}", Spaced(servers)),
            }
        }
        Predicate::Value { who, key, compare, value } => f!("{who} {key} {} {value}", sign(compare)),
        Predicate::Got(client, Got::Ok) => f!("{client} got ok"),
        Predicate::Got(client, Got::Failed) => f!("{client} got failed"),
        Predicate::Got(client, Got::Expired) => f!("{client} got expired"),
        Predicate::Got(client, Got::Unknown) => f!("{client} got unknown"),
        Predicate::Got(client, Got::Value(value)) => f!("{client} got {value}"),
        Predicate::Holds(client, key) => f!("{client} holds {key}"),
        Predicate::Quiet => String::from("quiet"),
        Predicate::Safe => String::from("safe"),
        Predicate::Linearizable => String::from("linearizable"),
        Predicate::Violated(property) => f!("violated {}", property.name()),
    }
}

/// The words for kinds of messages, such as `append-reply`.
impl MessageKind {
    /// Returns all kinds.
    pub fn all() -> impl Iterator<Item = MessageKind> {
        KINDS.iter().map(|(kind, _, _)| *kind)
    }

    pub(crate) fn word(self) -> &'static str {
        keywords::name(KINDS, self)
    }
}

impl core::fmt::Display for MessageKind {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.write_str(self.word())
    }
}

/// `all append`, `S1->S2 append #2`
impl core::fmt::Display for Select {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        match self.link {
            Some((from, to)) => write!(f, "{from}->{to}")?,
            None => f.write_str("all")?,
        }
        if let Some(kind) = self.kind {
            write!(f, " {kind}")?;
        }

        match (self.which, self.link) {
            (Which::Oldest, _) | (_, None) => Ok(()),
            (Which::All, _) => f.write_str(" all"),
            (Which::Nth(n), _) => write!(f, " #{n}"),
        }
    }
}

impl core::fmt::Display for Quiz {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        match self.answers {
            Answers::All(_) => f.write_str("all ")?,
            Answers::Order(_) => f.write_str("order ")?,
            Answers::Text(_) => f.write_str("text ")?,
            Answers::Choice(_) | Answers::Run(_) => {}
        }
        write!(f, "\"{}\"", quotable(&self.question, MAX_TITLE))?;

        match &self.answers {
            Answers::Choice(answers) | Answers::All(answers) => write_choice(f, answers),
            Answers::Order(answers) => answers.iter().try_for_each(|answer| write!(f, " {}", answer_text(answer))),
            Answers::Run(predicate) => write!(f, " = {}", format_predicate(predicate)),
            Answers::Text(answer) => {
                let answer = clean_text(answer, MAX_TEXT);
                if answer.is_empty() { Ok(()) } else { write!(f, " = {answer}") }
            }
        }
    }
}

/// Writes ` S1 {S1 is leader} (S2 S3)`. Adjacent right answers share their parentheses.
fn write_choice(f: &mut core::fmt::Formatter<'_>, answers: &[Answer]) -> core::fmt::Result {
    let mut in_parentheses = false;
    for answer in answers {
        if in_parentheses && !answer.right {
            f.write_str(")")?;
        }
        f.write_str(if answer.right && !in_parentheses { " (" } else { " " })?;
        in_parentheses = answer.right;

        f.write_str(&answer_text(answer))?;
        if let Some(condition) = &answer.so {
            write!(f, " {{{}}}", format_predicate(condition))?;
        }
    }

    if in_parentheses { f.write_str(")") } else { Ok(()) }
}

/// Returns the text of an answer, in quotation marks unless it is one plain word.
fn answer_text(answer: &Answer) -> String {
    let text = quotable(&answer.text, MAX_ANSWER);
    if !text.is_empty() && text.chars().all(is_plain) { text } else { alloc::format!("\"{text}\"") }
}

/// Returns a text that can be put in quotation marks.
fn quotable(text: &str, max: usize) -> String {
    clean_text(&text.replace('"', "”"), max)
}

/// Items with a space before each.
struct Spaced<'a, T>(&'a [T]);

impl<T: core::fmt::Display> core::fmt::Display for Spaced<'_, T> {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        self.0.iter().try_for_each(|item| write!(f, " {item}"))
    }
}

/// Returns a text that a scenario may contain: one line of at most `most` characters, without characters that control a
/// terminal or hide or reorder text.
pub fn clean_text(text: &str, most: usize) -> String {
    let spaced: String = text.chars().map(|c| if is_forbidden(c) || c == '\t' { ' ' } else { c }).collect();
    let short: String = spaced.trim().chars().take(most).collect();
    short.trim_end().to_string()
}

/// Returns the [`clean_text`] of a typed text, or refuses it if it would have to be shortened.
pub fn whole_clean_text(typed: &str, limit: usize) -> Result<String, Text> {
    let clean = clean_text(typed, usize::MAX);
    match clean.chars().count() {
        count if count > limit => Err(text!("this text has {count} characters, and {limit} are allowed", count, limit)),
        _ => Ok(clean),
    }
}
