//! The law of exports: an export has what the run has, or says what it lacks.
//!
//! The expected values come from the states of the servers before and after each move, never from the records that
//! the exports read.

mod stories;
mod messages;
mod traces;
mod animations;

use std::collections::BTreeMap;

/// The first example of each kind of fault, and the number of its examples.
#[derive(Default)]
struct Faults(BTreeMap<String, (usize, String)>);

impl Faults {
    fn add(&mut self, kind: impl Into<String>, example: String) {
        self.0.entry(kind.into()).or_insert((0, example)).0 += 1;
    }

    #[track_caller]
    fn assert_none(&self) {
        let lines = self.0.iter().map(|(kind, (count, example))| format!("{kind} ({count} times): {example}\n"));
        assert!(self.0.is_empty(), "{}", lines.collect::<String>());
    }
}

/// Returns the content of each `text` element of a picture, with its attributes.
fn texts(svg: &str) -> impl Iterator<Item = (&str, String)> {
    svg.split("<text").skip(1).filter_map(|element| {
        let (attributes, content) = element.split_once("</text>")?.0.split_once('>')?;
        let entities = [("&#39;", "'"), ("&quot;", "\""), ("&lt;", "<"), ("&gt;", ">"), ("&amp;", "&")];
        Some((attributes, entities.iter().fold(content.to_owned(), |text, (code, sign)| text.replace(code, sign))))
    })
}

fn between<'t>(text: &'t str, start: &str, end: &str) -> Option<&'t str> {
    Some(text.split_once(start)?.1.split_once(end)?.0)
}

#[test]
fn an_export_has_what_the_run_has_or_says_what_it_lacks() {
    let mut faults = Faults::default();
    let mut cases: BTreeMap<&str, usize> = BTreeMap::new();
    for seed in 0..effort::runs(1_000) {
        let story = stories::Story::random(seed);
        messages::check(&story, &mut faults);
        traces::check(&story, &mut faults);

        for (case, is_met) in [
            ("a load", story.has_load),
            ("an added server", story.states.len() > story.scenario.servers.len()),
            ("a waiting message", !story.undelivered.is_empty()),
            ("two leaders", story.has_two_leaders),
            ("two commits", story.has_two_commits),
            ("two commits with snapshots", story.has_two_commits && story.example("").contains("snapshot-every")),
            ("a changed majority", story.has_two_leaders && story.example("").contains("rule majority")),
            ("a forced cluster", story.has_two_commits && story.example("").contains("force-new-cluster")),
        ] {
            *cases.entry(case).or_default() += usize::from(is_met);
        }
    }

    println!("{cases:?}");
    faults.assert_none();
    assert!(!effort::is_thorough() || cases.values().all(|count| *count >= 5), "{cases:?}");
}
