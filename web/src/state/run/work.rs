//! The facts about a run that tell whose work it is, and the texts that wait in its fields.

use raft_sim_scenario::hasher::Digest;
use raft_sim_scenario::programs::answers::Answers;
use raft_sim_scenario::value::Value;
use raft_sim_scenario::{Scenario, Step, format};

use super::first_run;
use crate::state::raw_json::{read_string, write_string};
use crate::state::scenarios;

/// The thing from which a user's work begins: an exercise, a story, a level or the sandbox. All its links have the same
/// id, which stored records depend on.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct DocumentId(pub u64);

/// A field whose text belongs to the run before a button applies it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DraftField {
    /// The expression of the rule with this name, in the Rules tab.
    Rule(&'static str),
    /// The table of logs that is pasted on the whiteboard.
    Table,
    /// The half-typed captions of a story that is not saved.
    Captions,
}

/// The user's work on a run, beside its scenario.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Work {
    /// The document from which the run began; `None` before the first edit, while the run is that document.
    pub document: Option<DocumentId>,
    /// True once the user has typed a part of the run.
    pub has_typed_text: bool,
    /// The stored name of each [`DraftField`] that has a text, with that text.
    pub drafts: Vec<(String, String)>,
}

impl DocumentId {
    /// Returns the id of a run as a document. Answers and the steps of a solution are work on it, and do not count.
    pub fn of_run(run: &Scenario) -> DocumentId {
        let mut blank = if run.is_exercise() { run.for_students().with_implied_demands() } else { run.clone() };
        blank.steps.iter_mut().for_each(Step::remove_answers);
        blank.given = None;
        blank.programs = Answers::default();
        blank.labels.supplied.clear();
        blank.hide_outdated_texts();

        // The home page is a sandbox, too.
        if blank == first_run::with_value() {
            blank = scenarios::first();
        }
        DocumentId::of_text(&format(&blank))
    }

    /// Returns the id of the document with this text or name.
    pub fn of_text(text: &str) -> DocumentId {
        DocumentId(Digest::of(&text))
    }

    /// Reads the hexadecimal form. A number of JavaScript has too few bits for an id.
    pub fn read(digits: &str) -> Option<DocumentId> {
        u64::from_str_radix(digits, 16).ok().map(DocumentId)
    }
}

impl DraftField {
    const RULE_PREFIX: &str = "rule.";

    fn stored_name(self) -> String {
        match self {
            DraftField::Rule(name) => [DraftField::RULE_PREFIX, name].concat(),
            DraftField::Table => "table".into(),
            DraftField::Captions => "captions".into(),
        }
    }
}

impl Work {
    /// The names of its stored fields.
    pub const FIELDS: [&str; 3] = ["document", "typed", "drafts"];

    /// Returns the text of a field.
    pub fn draft(&self, field: DraftField) -> Option<&str> {
        let wanted = field.stored_name();
        self.drafts.iter().find(|(name, _)| *name == wanted).map(|(_, text)| text.as_str())
    }

    /// Replaces the text of a field, or forgets it for `None`.
    pub fn set_draft(&mut self, field: DraftField, text: Option<String>) {
        let name = field.stored_name();
        self.drafts.retain(|(other, _)| *other != name);
        self.drafts.extend(text.map(|text| (name, text)));
    }

    /// Returns true if a field of the Rules tab has a text that the run does not use.
    pub fn has_rule_draft(&self) -> bool {
        self.drafts.iter().any(|(name, _)| name.starts_with(DraftField::RULE_PREFIX))
    }

    /// Adds its fields to a JSON object that has others already.
    pub(super) fn write(&self, out: &mut String) {
        let Work { document, has_typed_text, drafts } = self;
        if let Some(DocumentId(id)) = document {
            out.push_str(&format!(", \"document\": \"{id:x}\""));
        }
        if *has_typed_text {
            out.push_str(", \"typed\": true");
        }

        for (index, (name, text)) in drafts.iter().enumerate() {
            out.push_str(if index == 0 { ", \"drafts\": {" } else { ", " });
            write_string(out, name);
            out.push_str(": ");
            write_string(out, text);
        }
        if !drafts.is_empty() {
            out.push('}');
        }
    }

    /// Reads its fields from a JSON object.
    pub(super) fn read(object: &Value<'_>) -> Work {
        let mut drafts = Vec::new();
        if let Some(Value::Map(fields)) = object.field("drafts") {
            for (name, text) in fields {
                drafts.extend(read_string(text).map(|text| (name.to_string(), text.to_owned())));
            }
        }

        Work {
            document: object.field("document").and_then(read_string).and_then(DocumentId::read),
            has_typed_text: matches!(object.field("typed"), Some(Value::Truth(true))),
            drafts,
        }
    }
}
