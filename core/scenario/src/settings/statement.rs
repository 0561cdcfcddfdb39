//! The statement `set …` outside a scenario: in the record of a change, and as advice in a sentence.

use raft_core::ServerId;

use super::{Scope, Set, Setting};
use crate::text::{Form, Text};

/// The template of a statement in a sentence. It is the same in each language.
const ADVICE: &str = "set {setting} {value}";

impl Set {
    /// Reads the statement in the record of a changed setting, such as `set fsync 2ms on S1`.
    pub fn read_recorded(statement: &str) -> Option<Set> {
        let (name, rest) = statement.strip_prefix("set ")?.split_once(' ')?;
        let (value, on) = match rest.split_once(" on ") {
            Some((value, scope)) => (value, read_scope(scope)?),
            None => (rest, Scope::All),
        };
        Some(Set { change: Setting::find(name)?.read(value).ok()?, on })
    }
}

/// Reads `S1` or `S1->S2`. A record has no sites and no names of servers.
fn read_scope(words: &str) -> Option<Scope> {
    let server = |name: &str| Some(ServerId(name.strip_prefix('S')?.parse().ok()?));
    Some(match words.split_once("->") {
        Some((from, to)) => Scope::Link { from: server(from)?, to: server(to)? },
        None => Scope::Server(server(words)?),
    })
}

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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Action, format_action, parse};

    #[test]
    fn a_recorded_statement_reads_as_the_change_that_it_records() {
        for statement in [
            "set load 1000/s",
            "set load off",
            "set adaptive-batch on",
            "set never-leads on on S2",
            "set fsync 2ms on S12",
            "set latency 10ms..20ms on S1->S3",
        ] {
            let scenario = parse(&alloc::format!("raft 1\nservers 12\nat 1s {statement}")).expect(statement).scenario;
            let action = scenario.actions().next().expect("the step has an action");
            assert_eq!(Set::read_recorded(&format_action(action)).map(Action::Set).as_ref(), Some(action));
        }
        assert_eq!(Set::read_recorded("hold votes"), None);
    }
}
