//! The parts of a JSON text as they are written. A part that this version does not understand is written back from
//! here, because a parsed [`Value`] has lost fractions and some characters.

use raft_sim_scenario::value::Value;

/// Returns the items of a list.
pub fn items(list: &str) -> Vec<&str> {
    let mut items = Vec::new();
    let mut rest = list.trim_start().get(1..).unwrap_or_default();
    while let Some((item, after)) = split_first(rest) {
        items.push(item);
        rest = after;
    }
    items
}

/// Returns the value of a field; an empty text if the object has none.
pub fn field<'a>(object: &'a str, name: &str) -> &'a str {
    let found = fields(object).into_iter().find(|(key, _)| is_among(key, &[name]));
    found.map_or("", |(_, value)| value)
}

/// Returns the fields of an object whose names are not known, each after a comma.
pub fn other_fields(object: &str, known: &[&str]) -> String {
    let mut others = String::new();
    for (key, value) in fields(object) {
        if !is_among(key, known) {
            others.extend([", ", key, ": ", value]);
        }
    }
    others
}

/// Returns the fields of an object. Each key has its quotation marks.
fn fields(object: &str) -> Vec<(&str, &str)> {
    // An object is split like a list, in which keys and values take turns.
    items(object).as_chunks().0.iter().map(|&[key, value]| (key, value)).collect()
}

fn is_among(key: &str, names: &[&str]) -> bool {
    matches!(Value::read(key), Ok(Value::Text(key)) if names.contains(&&*key))
}

/// Returns the first value of a text, and what follows it; `None` at a closing bracket.
fn split_first(text: &str) -> Option<(&str, &str)> {
    let text = text.trim_start_matches([' ', '\t', '\n', '\r', ',', ':']);
    let (_, rest) = Value::first(text).ok()?;
    Some(text.split_at(text.len() - rest.len()))
}

/// Appends a JSON string. Control characters other than line breaks and tabs become spaces.
pub fn write_string(out: &mut String, text: &str) {
    out.push('"');
    for c in text.chars() {
        match c {
            '"' | '\\' => out.extend(['\\', c]),
            '\n' => out.push_str("\\n"),
            '\t' => out.push_str("\\t"),
            c if c.is_control() => out.push(' '),
            c => out.push(c),
        }
    }
    out.push('"');
}

/// Returns the text of a string.
pub fn read_string<'a>(value: &'a Value<'_>) -> Option<&'a str> {
    match value {
        Value::Text(text) => Some(text),
        _ => None,
    }
}
