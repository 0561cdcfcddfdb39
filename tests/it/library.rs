//! The table of the library against its stories, the course, the game and the exercises.

mod covers;
mod pins;
mod recognition;

use std::collections::BTreeSet;
use std::sync::Arc;

use raft_library::levels;
use raft_library::scenarios::{self, BROKEN, EXERCISES, FIXES, RULES, SHIPPED};
use raft_library::stories::{self, Counterpart, Related, Story, TOPICS};
use raft_sim::explain::storyboard::{Stop, Storyboard};
use raft_sim::scenario::parse;
use raft_sim::world::run::Run;

#[test]
fn the_topics_list_every_story_once() {
    let mut listed: Vec<_> = TOPICS.iter().flat_map(|topic| topic.stories()).map(|story| story.name).collect();
    assert_eq!(listed, stories::all().map(|story| story.name).collect::<Vec<_>>(), "the table is in their order");
    let mut shipped: Vec<_> = SHIPPED.iter().chain(BROKEN).chain(FIXES).map(|shipped| shipped.name).collect();
    listed.sort_unstable();
    shipped.sort_unstable();
    assert_eq!(listed, shipped);
}

#[test]
fn every_story_has_an_introduction_a_key_stop_and_a_closing_caption() {
    let mut missing = Vec::new();
    for story in stories::all() {
        let run = Arc::new(parse(scenarios::find(story.name).unwrap().text).unwrap().scenario);
        let board = Storyboard::of(&run);
        let has_caption = |stop: &Stop| !stop.text.texts.is_empty();
        let parts = [
            ("introduction", !run.about.is_empty()),
            ("caption at its key stop", board.stops.get(story.key_stop - 1).is_some_and(has_caption)),
            ("way to its last stop", board.stops.len() == board.end.stops().len()),
            (
                "closing caption",
                board.stops.last().is_some_and(|stop| has_caption(stop) && stop.text.question.is_none()),
            ),
        ];
        missing.extend(parts.iter().filter(|(_, has)| !has).map(|(part, _)| format!("{} has no {part}", story.name)));
    }
    assert!(missing.is_empty(), "{}", missing.join("\n"));
}

#[test]
fn all_links_resolve_and_reach_every_chapter_level_and_exercise() {
    let linked = |kind| TOPICS.iter().flat_map(|topic| topic.related(kind)).collect::<BTreeSet<_>>();
    // The first scenario of a lesson is its name.
    let lessons = include_str!("../../www/course/first.txt").split("\n\n");
    let lessons = lessons.filter_map(|lesson| lesson.lines().find_map(|line| line.strip_prefix("scenario ")));
    assert_eq!(linked(Related::Lesson), lessons.collect());
    assert_eq!(linked(Related::Level), levels::NAMES.iter().copied().collect());
    assert_eq!(linked(Related::Exercise), EXERCISES.iter().chain(RULES).map(|shipped| shipped.name).collect());
    for story in stories::all() {
        for correct in story.related(Related::Breaks) {
            assert!(BROKEN.iter().any(|shipped| shipped.name == story.name), "{} breaks no rule", story.name);
            assert!(SHIPPED.iter().any(|shipped| shipped.name == correct), "{correct} is no correct story");
        }
    }
}

#[test]
fn the_table_has_no_misspelt_item() {
    let lines = include_str!("../../core/library/stories.txt").lines().filter(|line| !line.starts_with('#'));
    let kinds = [Related::Breaks, Related::Lesson, Related::Level, Related::Exercise];
    for (line, story) in lines.filter(|line| !line.is_empty()).zip(stories::all()) {
        let known = kinds.iter().flat_map(|kind| story.related(*kind));
        let items = line.split(' ').skip(2).filter(|item| !["cover=logs", "view=roles"].contains(item));
        assert_eq!(known.count(), items.count(), "{line}");
    }
}

#[test]
fn a_bug_and_a_fix_lead_to_their_counterpart_and_back() {
    for (name, expected) in [
        ("figure-8", Some((Counterpart::WithoutRule, "commit-old-term"))),
        ("commit-old-term", Some((Counterpart::WithRule, "figure-8"))),
        ("witness", Some((Counterpart::WithFix, "witness-fixed"))),
        ("witness-fixed", Some((Counterpart::WithoutFix, "witness"))),
        ("single-server-2015-fixed", Some((Counterpart::WithoutRule, "conf-before-current-term-commit"))),
        ("paxos-duel", None),
    ] {
        assert_eq!(Story::find(name).unwrap().counterpart(), expected, "{name}");
    }
}

/// Servers that return empty under their old IDs would use the operator's delay to elect a leader without any entry.
#[test]
fn the_recovery_of_a_lost_majority_loses_nothing_however_late_the_operator_is() {
    let recipe = scenarios::find("new-cluster-fixed").unwrap().text;
    assert!(recipe.contains("after 0ms add S4\n") && recipe.contains("after 200ms add S5\n"));

    for seed in 1..=5 {
        for delay in ["3s", "20s"] {
            let late = recipe
                .replace("seed 2\n", &format!("seed {seed}\n"))
                .replace("after 0ms add S4", &format!("after {delay} add S4"))
                .replace("after 200ms add S5", &format!("after {delay} add S5"));
            let text = late + "after 5s expect S1 x = 1 and S4 x = 1 and S5 x = 1 and S1 is leader\nexpect safe\n";

            let (run, is_over) = Run::played(parse(&text).unwrap().scenario, 100_000);
            assert!(is_over && run.failures().is_empty(), "seed {seed}, {delay}: {:?}", run.failures());
        }
    }
}
