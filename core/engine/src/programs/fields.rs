//! The variables that a program shows, with their latest changes. They serve a person, and no check reads them.

use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_scenario::programs::contract::Answer;

/// The number of variables that are kept for one server.
const MAX_FIELDS: usize = 100;

/// The variables of one server.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct ProgramFields {
    /// The variables, in the order in which the program first reported them.
    pub fields: Vec<ProgramField>,
    /// The time of the latest restart.
    pub restarted: Option<Time>,
    /// The variables whose first value after this restart differs from their last one before the crash.
    pub lost: Vec<LostValue>,
    /// The variables from before the crash.
    before_crash: Vec<ProgramField>,
}

/// A variable of a program.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct ProgramField {
    /// Its name.
    pub name: Arc<str>,
    /// Its value.
    pub value: Arc<str>,
    /// The value before, unless this is the first one since the start of the program.
    pub previous: Option<Arc<str>>,
    /// The time since which it has its value.
    pub since: Time,
    /// The place in the code that set the value.
    pub source: Option<Arc<str>>,
    /// True if the latest step that changed any variable changed this one.
    pub is_new: bool,
}

/// A value that a restart did not bring back.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct LostValue {
    /// The variable before the crash.
    pub before: ProgramField,
    /// Its first value after the restart.
    pub after: Arc<str>,
}

impl ProgramFields {
    /// Begins the variables of a new program.
    pub fn restart(&mut self, now: Time) {
        let before_crash = core::mem::take(&mut self.fields);
        *self = ProgramFields { restarted: Some(now), before_crash, ..ProgramFields::default() };
    }

    /// Takes the values of an answer.
    pub fn update(&mut self, now: Time, answer: &Answer) {
        let mut has_changes = false;
        for (name, value) in &answer.fields {
            let index = self.fields.iter().position(|field| field.name == *name);
            let previous = match index {
                Some(index) if self.fields[index].value == *value => continue,
                Some(index) => Some(self.fields[index].value.clone()),
                None if self.fields.len() == MAX_FIELDS => continue,
                None => None,
            };

            // The marks of an earlier step stay until the first change.
            if !has_changes {
                has_changes = true;
                for field in &mut self.fields {
                    field.is_new = false;
                }
            }

            let source = answer.sources.iter().find(|(variable, _)| variable == name).map(|(_, source)| source.clone());
            // A variable's first value is not marked as a change.
            let is_new = previous.is_some();
            let field = ProgramField { name: name.clone(), value: value.clone(), previous, since: now, source, is_new };
            match index {
                Some(index) => self.fields[index] = field,
                None => self.add(field),
            }
        }
    }

    /// Adds a variable with its first value, and records a loss if it had another value before the crash.
    fn add(&mut self, field: ProgramField) {
        let lost = self.before_crash.iter().find(|before| before.name == field.name && before.value != field.value);
        if let Some(before) = lost {
            self.lost.push(LostValue { before: before.clone(), after: field.value.clone() });
        }
        self.fields.push(field);
    }
}
