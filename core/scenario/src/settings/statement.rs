//! The statement `set …` as advice in a sentence.

use super::Setting;
use crate::text::{Form, Text};

/// The template of a statement in a sentence. It is the same in each language.
const ADVICE: &str = "set {setting} {value}";

impl Text {
    /// Creates the statement that a sentence advises. The page names the setting's control in its place.
    pub fn advised_setting(name: &'static str, value: Text) -> Text {
        Text::new(ADVICE, [Text::verbatim(name), value])
    }

    /// Returns the setting and the value of a text from [`Text::advised_setting`].
    pub fn as_advised_setting(&self) -> Option<(&'static Setting, &Text)> {
        let Form::Template(ADVICE, gaps) = self.form() else { return None };
        Some((Setting::find(gaps.first()?)?, gaps.last()?))
    }
}
