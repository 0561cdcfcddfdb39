//! Writes the changes of a run into a typed text, and keeps as many of its lines and comments as possible.

use raft_sim_scenario::document::Document;
use raft_sim_scenario::{Class, Scenario, format, read, tokens};

/// Returns true if a text means this run.
pub(super) fn describes(text: &str, run: &Scenario) -> bool {
    read(text).is_ok_and(|parsed| completed_by(run, parsed.scenario) == *run)
}

/// Returns a typed scenario as the servers of a run would play it. No text can express `Scenario::programs`, and the
/// line `supplied` can still list texts that the user has deleted.
pub(super) fn completed_by(run: &Scenario, typed: Scenario) -> Scenario {
    Scenario { programs: run.programs.clone(), ..typed }.with_supplied(&[])
}

/// Returns the text from which a run was opened, with the line `supplied` that a story of the library has got since.
/// Returns `None` if it is the text of another run.
pub(super) fn as_source_of(run: &Scenario, source: &str) -> Option<String> {
    let opened = completed_by(run, read(source).ok()?.scenario);
    if opened == *run {
        return Some(source.to_owned());
    }
    (opened.with_supplied(&run.labels.supplied) == *run).then(|| merged(source, run, None))
}

/// Returns a text for `new`. It keeps the header of `typed` apart from the statements that differ, and its steps up to
/// the first one that differs. The other steps come from `earlier`, a text with the steps of `new`, if there is one.
pub(super) fn merged(typed: &str, new: &Scenario, earlier: Option<&str>) -> String {
    let new_text = format(new);
    let Ok(document) = Document::read(typed) else { return new_text };
    let old_text = document.format();

    let typed = Sections::of(typed, &document);
    let [old, canonical] = [&old_text, &new_text].map(|text| Sections::of_canonical(text));
    let earlier = earlier.and_then(|text| Some(Sections::of(text, &Document::read(text).ok()?)));
    let later = earlier.as_ref().filter(|earlier| earlier.steps.len() == canonical.steps.len()).unwrap_or(&canonical);

    let common_steps = old.steps.iter().zip(&canonical.steps).take_while(|(old, new)| old == new).count();
    // A line with several steps cannot be cut.
    let ends_line = |count: &usize| {
        [&typed, later].iter().all(|text| text.steps.get(count - 1).is_some_and(|lines| !lines.is_empty()))
    };
    let kept_steps = (1..=common_steps).rev().find(ends_line).unwrap_or_default();
    let steps = [&typed.steps[..kept_steps], &later.steps[kept_steps..]].concat().concat();

    // The order of settings can matter, and a typed line can differ from its canonical form. So the edited header and
    // the typed steps are only attempts, and the canonical ones come next.
    let headers = [edited_header(&typed.header, &old.header, &canonical.header), canonical.header.clone()];
    for steps in [steps, canonical.steps.concat()] {
        for header in &headers {
            let text: String = header.iter().chain(&steps).flat_map(|line| [line, "\n"]).collect();
            if describes(&text, new) {
                return text;
            }
        }
    }
    new_text
}

/// Returns the lines of the steps that `new` has beyond those that it shares with `old`.
pub(super) fn added_steps(old: &Scenario, new: &Scenario) -> String {
    let common_steps = old.common_steps(new);
    let text = format(new);
    Sections::of_canonical(&text).steps.iter().skip(common_steps).flatten().flat_map(|line| [line, "\n"]).collect()
}

/// The lines of a text: those before its first step, and those of each step. A line with several steps, such as
/// `at 1s crash S1; at 2s restart S1`, belongs to the last of them.
struct Sections<'a> {
    header: Vec<&'a str>,
    steps: Vec<Vec<&'a str>>,
}

impl<'a> Sections<'a> {
    fn of(text: &'a str, document: &Document) -> Sections<'a> {
        let run = document.first_run();
        let triggers: Vec<u32> = (0..run.scenario.steps.len()).map(|step| run.lines.trigger(step)).collect();
        let steps_before = |number: u32| triggers.partition_point(|trigger| *trigger < number);
        Sections::split(text, &|number, _| steps_before(number + 1) - steps_before(number))
    }

    fn of_canonical(text: &'a str) -> Sections<'a> {
        Sections::split(text, &|_, line| matches!(line.split(' ').next(), Some("at" | "after" | "when")).into())
    }

    /// `count_steps` gets the number of a line and the line, and returns the number of steps that begin there.
    fn split(text: &'a str, count_steps: &dyn Fn(u32, &str) -> usize) -> Sections<'a> {
        let mut sections = Sections { header: Vec::new(), steps: Vec::new() };
        for (line, number) in text.lines().zip(1..) {
            sections.steps.resize(sections.steps.len() + count_steps(number, line), Vec::new());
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
