//! The text in the editor, and how it follows a run that changes.
//!
//! A run has only a [`Scenario`], without comments or layout. To keep both, the editor starts from the run's *source*,
//! the text from which it was opened, and merges later changes of the run into that text.

use std::sync::Arc;

use raft_sim_explain::warnings::{self, LineWarning};
use raft_sim_scenario::document::{Document, DocumentKind};
use raft_sim_scenario::{ParseError, Parsed, Scenario};

use super::merge::{added_steps, as_source_of, completed_by, describes, merged};
use crate::state::scenarios;

/// The number of events that are played to find warnings. The page waits for them after each edit.
const MAX_EVENTS_FOR_WARNINGS: u64 = 50_000;

/// The number of earlier texts that are kept for the comments of their steps.
const MAX_EARLIER_TEXTS: usize = 100;

/// The text in the editor, which can differ from the run.
#[derive(Clone, Debug)]
pub struct Draft {
    /// The text in the field.
    pub text: String,
    content: Content,
    /// The run that the draft has seen last.
    run: Arc<Scenario>,
    /// True if the run has changed while the text had errors or edits that were not run yet. [`Draft::follow`] sets it,
    /// and clears it when a new run matches the text. Typing a lesson or a level clears it too.
    pub outdated: bool,
    /// The run from before the changes that the text has missed while it had errors.
    before_missed: Option<Arc<Scenario>>,
    /// The texts from before changes that removed steps, each with its run. Undo or a branch can bring the steps back.
    earlier: Vec<(Arc<Scenario>, String)>,
}

/// The result of parsing a text.
#[derive(Clone, Debug)]
enum Content {
    /// A scenario, which the run follows.
    Run(Box<Parsed>),
    /// A lesson or a level. It has a screen of its own, so the run and the text leave each other alone.
    Standalone(DocumentKind),
    Errors(Vec<ParseError>),
}

impl Draft {
    /// Creates a draft that describes a run.
    pub fn of(run: &Arc<Scenario>, source: Option<&str>) -> Draft {
        let text = text_of(run, source);
        Draft {
            content: parse_for(run, &text),
            text,
            run: run.clone(),
            outdated: false,
            before_missed: None,
            earlier: Vec::new(),
        }
    }

    /// Replaces the text after typing.
    pub fn write(&mut self, text: String) {
        self.content = parse_for(&self.run, &text);
        self.text = text;
        if self.standalone_kind().is_some() {
            self.outdated = false;
        }
    }

    /// Returns the errors in the text.
    pub fn errors(&self) -> &[ParseError] {
        if let Content::Errors(errors) = &self.content { errors } else { &[] }
    }

    /// Returns the lines that probably do not do what their author meant. This plays the text.
    pub fn warnings(&self) -> Vec<LineWarning> {
        let Ok(document) = Document::read(&self.text) else { return Vec::new() };
        warnings::of_document(&document, &self.text, MAX_EVENTS_FOR_WARNINGS)
    }

    /// Returns the lines that the line `supplied` hides, because they describe another run.
    pub fn hidden_lines(&self) -> Vec<u32> {
        let Some(Parsed { scenario, lines }) = self.parsed() else { return Vec::new() };
        scenario.hidden_lines(lines).map(|(line, _)| line).collect()
    }

    /// Returns the scenario in the text; `None` for a lesson, a level, or a text with errors.
    pub fn parsed(&self) -> Option<&Parsed> {
        if let Content::Run(parsed) = &self.content { Some(parsed) } else { None }
    }

    /// Returns the kind of the text, if it is a lesson or a level without errors.
    pub fn standalone_kind(&self) -> Option<DocumentKind> {
        if let Content::Standalone(kind) = self.content { Some(kind) } else { None }
    }

    /// Returns the scenario in the text, if it differs from the run in more than its labels.
    pub fn pending_scenario(&self) -> Option<&Scenario> {
        let scenario = &self.parsed()?.scenario;
        (!scenario.eq_without_labels(&self.run)).then_some(scenario)
    }

    /// Returns the scenario in the text, if the run lacks any part of it.
    pub fn typed_scenario(&self) -> Option<Scenario> {
        let scenario = &self.parsed()?.scenario;
        (*scenario != *self.run).then(|| scenario.clone())
    }

    /// Notes that the text has become the run. [`Draft::follow`] then adds what the page has written into that run,
    /// such as the line `given`.
    pub fn mark_as_run(&mut self) {
        if let Some(parsed) = self.parsed() {
            self.run = Arc::new(parsed.scenario.clone());
            self.outdated = false;
            self.before_missed = None;
        }
    }

    /// Updates the text for a changed run. If the text described the old run, it then describes the new one. Returns
    /// true if the text has changed.
    pub fn follow(&mut self, new_run: &Arc<Scenario>, source: Option<&str>) -> bool {
        if Arc::ptr_eq(&self.run, new_run) {
            return false;
        }

        let old_run = std::mem::replace(&mut self.run, new_run.clone());
        // The parsed scenario has the servers of the old run (see `parse_for`), so it could never equal the new one.
        if old_run.programs != new_run.programs {
            self.content = parse_for(new_run, &self.text);
        }

        let is_text_of = |run: &Arc<Scenario>| self.parsed().is_some() && describes(&self.text, run);
        if is_text_of(new_run) {
            // The run has caught up with the text.
            self.outdated = false;
            self.before_missed = None;
            return false;
        }
        if !is_text_of(&old_run) {
            // Unfinished edits are never overwritten.
            if old_run.title != new_run.title {
                self.before_missed = None;
            } else if !self.outdated && !self.errors().is_empty() {
                // The run of an outdated text can be another story, whose actions do not belong into this one.
                self.before_missed.get_or_insert_with(|| old_run.clone());
            }
            self.outdated |= self.standalone_kind().is_none() && !old_run.eq_without_labels(new_run);
            return false;
        }

        // A run with its own source, or with another title and other steps, does not inherit the old comments.
        let has_same_steps = old_run.common_steps(new_run) == old_run.steps.len().max(new_run.steps.len());
        let is_unrelated = (old_run.title != new_run.title && (old_run.servers != new_run.servers || !has_same_steps))
            || source.is_some_and(|text| as_source_of(new_run, text).is_some());
        let earlier = self.earlier.iter().rfind(|(run, _)| run.steps == new_run.steps).map(|(_, text)| text.as_str());
        let text = if is_unrelated { text_of(new_run, source) } else { merged(&self.text, new_run, earlier) };

        if !new_run.steps.starts_with(&old_run.steps) {
            if self.earlier.len() == MAX_EARLIER_TEXTS {
                self.earlier.remove(0);
            }
            self.earlier.push((old_run, self.text.clone()));
        }
        self.write(text);
        true
    }

    /// Forgets the actions that the text has missed, because an unrelated text replaces it.
    pub fn forget_missed_actions(&mut self) {
        self.before_missed = None;
    }

    /// Appends the actions that the user has taken on the page while the text had errors, once it has none.
    pub fn add_missed_actions(&mut self) -> Missed {
        if self.parsed().is_none() {
            return Missed::Nothing;
        }
        let Some(before) = self.before_missed.take() else { return Missed::Nothing };
        let lines = added_steps(&before, &self.run);
        if lines.is_empty() || describes(&self.text, &self.run) {
            return Missed::Nothing;
        }

        let separator = if self.text.ends_with('\n') { "" } else { "\n" };
        let text = [&self.text, separator, &lines].concat();
        if Document::read(&text).is_err() {
            return Missed::DoNotFit;
        }
        self.write(text);
        Missed::Added
    }
}

/// The fate of the actions that a text with errors has missed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Missed {
    /// There are none.
    Nothing,
    /// The text has them now.
    Added,
    /// They cannot follow the steps of the text, such as one with a later time.
    DoNotFit,
}

/// Parses the text of a run, which supplies the facts that the text lacks.
fn parse_for(run: &Scenario, text: &str) -> Content {
    let document = match Document::read(text) {
        Ok(document) => document,
        Err(errors) => return Content::Errors(errors),
    };
    let Some(mut parsed) = document.scenario() else { return Content::Standalone(document.kind()) };

    parsed.scenario = completed_by(run, parsed.scenario);
    Content::Run(Box::new(parsed))
}

/// Returns the first of these that describes a run: its source, a text of the library, or the canonical text.
pub(super) fn text_of(run: &Scenario, source: Option<&str>) -> String {
    // Only texts with the run's title are worth parsing.
    let title_line = ["title ", &run.title].concat();
    let library = scenarios::SHIPPED.iter().chain(scenarios::BROKEN).chain(scenarios::EXERCISES);
    let with_title = library.map(|shipped| shipped.text).filter(|text| text.lines().any(|line| line == title_line));

    let mut candidates = source.into_iter().chain(with_title);
    candidates.find_map(|text| as_source_of(run, text)).unwrap_or_else(|| raft_sim_scenario::format(run))
}
