//! Writes the changes of a run into a typed text, and keeps as many of its lines and comments as possible.

use raft_sim_scenario::document::Document;
use raft_sim_scenario::{Class, Scenario, format, read, tokens};

/// Returns true if a text means this run. A text cannot express `Scenario::programs`.
pub(super) fn describes(text: &str, run: &Scenario) -> bool {
    read(text).is_ok_and(|parsed| Scenario { programs: run.programs.clone(), ..parsed.scenario } == *run)
}

/// Returns a text for `new`. It keeps the header of `typed` apart from the statements that differ, and its steps up to
/// the first one that differs.
pub(super) fn merged(typed: &str, new: &Scenario) -> String {
    let new_text = format(new);
    let Ok(document) = Document::read(typed) else { return new_text };
    let old_text = document.format();

    let typed = Sections::of(typed, &document);
    let [old, new_sections] = [&old_text, &new_text].map(|text| Sections::of_canonical(text));
    // One typed line can have several steps, as in `at 1s crash S1; at 2s restart S1`.
    if typed.steps.len() != old.steps.len() {
        return new_text;
    }

    let common_steps = old.steps.iter().zip(&new_sections.steps).take_while(|(old, new)| old == new).count();
    let steps = [&typed.steps[..common_steps], &new_sections.steps[common_steps..]].concat().concat();

    // The order of settings can matter, and a typed line can differ from its canonical form. So the edited header is
    // only an attempt, and the canonical one comes next.
    let headers = [edited_header(&typed.header, &old.header, &new_sections.header), new_sections.header];
    let texts = headers.map(|header| header.iter().chain(&steps).flat_map(|line| [line, "\n"]).collect::<String>());
    texts.into_iter().find(|text| describes(text, new)).unwrap_or(new_text)
}

/// The lines of a text: those before its first step, and those of each step.
struct Sections<'a> {
    header: Vec<&'a str>,
    steps: Vec<Vec<&'a str>>,
}

impl<'a> Sections<'a> {
    fn of(text: &'a str, document: &Document) -> Sections<'a> {
        let lines = &document.first_run().lines;
        Sections::split(text, &|number, _, step| lines.trigger(step) == number)
    }

    fn of_canonical(text: &'a str) -> Sections<'a> {
        Sections::split(text, &|_, line, _| matches!(line.split(' ').next(), Some("at" | "after" | "when")))
    }

    /// `begins_step` gets the number of a line, the line, and the index of the next step.
    fn split(text: &'a str, begins_step: &dyn Fn(u32, &str, usize) -> bool) -> Sections<'a> {
        let mut sections = Sections { header: Vec::new(), steps: Vec::new() };
        for (line, number) in text.lines().zip(1..) {
            if begins_step(number, line, sections.steps.len()) {
                sections.steps.push(Vec::new());
            }
            sections.steps.last_mut().unwrap_or(&mut sections.header).push(line);
        }
        sections
    }
}

/// Applies the difference between two canonical headers to a typed one. A new statement follows the one that is
/// before it in the canonical header, or else the last one.
fn edited_header<'a>(typed: &[&'a str], old: &[&str], new: &[&'a str]) -> Vec<&'a str> {
    let is_removed = |line: &str| old.contains(&statement(line)) && !new.contains(&statement(line));
    let mut header: Vec<&str> = typed.iter().copied().filter(|line| !is_removed(line)).collect();

    for (index, added) in new.iter().enumerate().filter(|(_, line)| !old.contains(line)) {
        let before = new[..index].iter().rfind(|line| !line.is_empty());
        let predecessor = header.iter().position(|line| Some(&statement(line)) == before);
        let last = || header.iter().rposition(|line| !statement(line).is_empty());
        header.insert(predecessor.or_else(last).map_or(0, |position| position + 1), added);
    }
    header
}

/// Returns a line without its comment.
fn statement(line: &str) -> &str {
    let comment = tokens(line).into_iter().find(|token| token.class == Class::Comment);
    line[..comment.map_or(line.len(), |comment| comment.at.start)].trim()
}
