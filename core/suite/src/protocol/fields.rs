//! Reads the fields of a JSON object, with errors that name a path such as `effects[0].to` and the valid form.

use alloc::borrow::ToOwned;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt::Display;

use serde_json::{Map, Value};

use super::shown;

/// The most characters of a wrong value in an error.
const MAX_SHOWN_VALUE: usize = 60;

/// The fields of an answer, or of one of its effects.
pub(super) struct Fields<'v> {
    /// The index of the effect, or `None` for the answer itself.
    effect: Option<usize>,
    object: &'v Map<String, Value>,
    /// The names that were asked for, in the order in which an error lists them.
    known: Vec<&'static str>,
}

impl<'v> Fields<'v> {
    pub(super) fn of(effect: Option<usize>, value: &'v Value, expected: &str) -> Result<Fields<'v>, String> {
        let path = || effect.map(|index| format!("effects[{index}]")).unwrap_or_default();
        let object = value.as_object().ok_or_else(|| mistake(&path(), expected, Some(value)))?;
        Ok(Fields { effect, object, known: Vec::with_capacity(8) })
    }

    pub(super) fn required<T>(
        &mut self,
        name: &'static str,
        expected: &str,
        read: impl FnOnce(&'v Value) -> Option<T>,
    ) -> Result<T, String> {
        self.optional(name, expected, read)?.ok_or_else(|| mistake(&self.path(name), expected, None))
    }

    /// Reads a field that can be missing. If `read` returns `None`, the error names the `expected` form.
    pub(super) fn optional<T>(
        &mut self,
        name: &'static str,
        expected: &str,
        read: impl FnOnce(&'v Value) -> Option<T>,
    ) -> Result<Option<T>, String> {
        self.known.push(name);
        let Some(value) = self.object.get(name) else { return Ok(None) };
        read(value).map(Some).ok_or_else(|| mistake(&self.path(name), expected, Some(value)))
    }

    pub(super) fn path(&self, name: &str) -> String {
        self.effect.map_or_else(|| name.to_owned(), |index| format!("effects[{index}].{name}"))
    }

    /// Fails if the object has a field that nobody has asked for, so call it last.
    pub(super) fn deny_unknown(&self, owner: impl Display) -> Result<(), String> {
        let Some(name) = self.object.keys().find(|name| !self.known.contains(&name.as_str())) else { return Ok(()) };
        Err(format!("{}: {owner} has no such field. Its fields are {}", self.path(name), self.known.join(", ")))
    }
}

/// Describes a wrong or missing value. The path of the whole answer is empty.
pub(super) fn mistake(path: &str, expected: &str, found: Option<&Value>) -> String {
    let prefix = if path.is_empty() { String::new() } else { format!("{path}: ") };
    match found {
        None => format!("{prefix}this field is missing. Expected {expected}"),
        Some(value) => format!("{prefix}expected {expected}, found {}", shown(&value.to_string(), MAX_SHOWN_VALUE)),
    }
}
