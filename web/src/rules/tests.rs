//! Tests that no rule is missing, and that a violation names its conflicting facts.

use std::collections::BTreeSet;

use raft_core::Time;
use raft_sim_engine::checks::safety::Violation;
use raft_sim_scenario as scenario;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::rule::Rule;
use raft_sim_scenario::text::Text;

use super::*;
use crate::state::playback::Playback;
use crate::state::scenarios;

#[test]
fn every_rule_has_one_topic() {
    let listed: Vec<Bug> = (0..TOPICS.len()).flat_map(rules_of).collect();
    let all: BTreeSet<Bug> = Bug::all().collect();
    assert_eq!(listed.iter().copied().collect::<BTreeSet<_>>(), all);
    assert_eq!(listed.len(), all.len(), "one is there twice");
    assert_eq!(TOPICS.iter().map(|(_, names)| names.len()).sum::<usize>(), all.len(), "a name is no rule's");
}

#[test]
fn every_rule_has_a_short_title_of_its_own() {
    let titles: BTreeSet<&str> = Bug::of_both_protocols().map(title_text::title).collect();
    assert_eq!(titles.len(), Bug::of_both_protocols().count());
    for title in titles {
        assert!(title.len() <= 40 && !title.ends_with('.'), "{title}");
    }
}

#[test]
fn the_status_counts_the_changed_rules_and_names_the_violation() {
    assert_eq!(text::status(0, 0, None), "All rules are on. Switch one off to test it.");
    assert_eq!(text::status(1, 0, None), "One rule is off. This run has no violation yet.");
    assert_eq!(text::status(0, 2, Some("Log Matching")), "2 rules are edited. This run violates Log Matching.");
}

#[test]
fn rules_are_found_by_the_words_of_all_their_texts() {
    #[track_caller]
    fn check(search: &str, names: &[&str]) {
        let said = |text: &Text| if *text == "Snapshots" { "快照".to_owned() } else { text.to_string() };
        let of = |topic: usize| rules_of(topic).map(move |bug| (topic, bug));
        let found =
            (0..TOPICS.len()).flat_map(of).filter(|(topic, bug)| is_found(*bug, TOPICS[*topic].0, search, said));
        assert_eq!(found.map(|(_, bug)| bug.name()).collect::<Vec<_>>(), names, "{search}");
    }
    check("Own TERM copies", &["commit-old-term"]);
    check("logcabin", &["commit-old-term"]);
    check("§7", &["old-snapshot-installed", "snapshot-keeps-conflict"]);
    check("快照", &["old-snapshot-installed", "snapshot-without-sessions", "snapshot-keeps-conflict"]);
    check("exactly once violated", &["snapshot-without-sessions", "no-dedup"]);
    check("nothing like that", &[]);
}

#[test]
fn a_typed_rule_is_read_compared_and_used() {
    let rule = Rule::find("majority").expect("a rule");
    assert_eq!(expressions::in_force(&[], rule), "voters / 2 + 1");
    assert_eq!(expressions::verdict(rule, "voters / 2 + 1"), "");
    assert!(expressions::verdict(rule, "voters / 2").starts_with("This rule is weaker than the paper's."));
    let mistake = "Expected \"voters\", found \"voter\"; did you mean \"voters\"?";
    assert_eq!(expressions::verdict(rule, "voter / 2"), mistake);

    let half = expressions::parse(rule, " voters/2 ").expect("a rule");
    let edited = expressions::with_edit(&Scenario::default(), half);
    assert_eq!(expressions::in_force(&edited, rule), "voters / 2");
    assert_eq!(expressions::with_edit(&Scenario::default().with_rules(&edited), rule.paper()), []);

    assert_eq!(expressions::offers(rule, "1 + vo", 6), (vec!["voters".into()], 4..6));
    assert_eq!(expressions::offers(rule, "min(vo, 3)", 6), (vec!["voters".into()], 4..6));
    let found = |search: &str| Rule::all().filter(|rule| expressions::is_found(*rule, search, Text::to_string)).count();
    assert_eq!([found(""), found("Figure 8"), found("voters / 2 + 1"), found("no such words")], [38, 1, 1, 0]);
}

#[test]
fn an_edited_rule_starts_the_run_again_and_stops_it_at_the_violation() {
    let text = scenarios::find("double-vote").expect("shipped").text;
    let scenario = scenario::parse(text).expect("shipped").scenario;
    let mut playback = Playback::new(raft_sim_scenario::Scenario { bugs: Vec::new(), ..scenario });
    playback.seek(Time::seconds(1));
    let rule = Rule::find("may-vote-for").expect("a rule");
    let edited = expressions::with_edit(&Scenario::default(), expressions::parse(rule, "true").expect("a rule"));
    playback.edit_rules(edited.clone());
    assert_eq!(playback.world().edited_rules(), edited);
    let violations = playback.world().checker().violations();
    assert_eq!(violations.first().map(|violation| violation.at), Some(playback.now()));
}

#[test]
fn pressing_a_switch_twice_changes_nothing() {
    let all: Vec<Bug> = Bug::all().take(3).collect();
    let off = switched(&all[..1], all[2]);
    assert_eq!(off, [all[0], all[2]]);
    assert_eq!(switched(&off, all[2]), [all[0]]);
}

/// Plays a scenario up to its first violation.
fn played_to_violation(name: &str) -> Playback {
    let text = scenarios::find(name).expect("shipped").text;
    let mut playback = Playback::new(scenario::parse(text).expect("shipped").scenario);
    for _ in 0..3_000 {
        if !playback.world().checker().violations().is_empty() || playback.step(1) == 0 {
            break;
        }
    }
    playback
}

#[test]
fn every_violation_in_a_shipped_scenario_has_the_events_of_its_facts() {
    for shipped in scenarios::BROKEN {
        let breaks = Bug::find(shipped.name).expect("a bug of that name").row().breaks;
        if breaks.is_none() {
            continue;
        }
        let playback = played_to_violation(shipped.name);
        let violations = playback.world().checker().violations();
        assert_eq!(violations.first().map(Violation::property), breaks, "{}", shipped.name);
        let Some(violation) = violations.first() else { continue };
        let facts = ViolationFacts::of(violation, playback.world().checker().broken_lemmas(), playback.all_records());
        let [first, second] = &facts.sides;
        assert!(first.text != second.text, "{}", shipped.name);
        let latest = facts.sides.iter().filter_map(|side| side.since).map(|(_, event)| event).max();
        assert_eq!(latest, Some(playback.world().events()), "{}: {facts:?}", shipped.name);
    }
}

#[test]
fn the_two_facts_are_those_of_the_paper() {
    let sides = |name| {
        let playback = played_to_violation(name);
        let violation = playback.world().checker().violations().first().expect("it falls").clone();
        ViolationFacts::of(&violation, &[], playback.all_records()).sides.map(|side| side.text)
    };
    assert_eq!(sides("double-vote"), ["S1 is the leader of term 1.", "S3 is also the leader of term 1."]);
}

#[test]
fn lemmas_that_were_broken_before_a_violation_are_listed_with_their_events() {
    #[track_caller]
    fn check(name: &str, texts: &[&str]) {
        let playback = played_to_violation(name);
        let checker = playback.world().checker();
        let facts = ViolationFacts::of(&checker.violations()[0], checker.broken_lemmas(), playback.all_records());
        assert_eq!(facts.lemmas.iter().map(|side| &side.text).collect::<Vec<_>>(), texts, "{name}");
        assert!(facts.lemmas.iter().all(|side| side.since.is_some()), "{name}: {facts:?}");
    }
    check("double-vote", &["S2 voted for both S1 and S3 in term 1."]);
    check("commit-old-term", &[]);
}

#[test]
fn a_run_with_other_rules_stops_at_the_same_time_or_at_the_first_violation() {
    let text = scenarios::find("double-vote").expect("shipped").text;
    let scenario = scenario::parse(text).expect("shipped").scenario;
    let off = scenario.bugs.clone();
    let mut playback = Playback::new(raft_sim_scenario::Scenario { bugs: Vec::new(), ..scenario });
    playback.seek(Time::seconds(1));
    let right = playback.world().digest();
    let end = playback.now();

    playback.switch_rules(off.clone());
    assert_eq!(playback.world().bugs(), off);
    let violations = playback.world().checker().violations();
    assert_eq!(violations.first().map(|violation| violation.at), Some(playback.now()));
    assert!(playback.now() < end && !playback.is_playing() && playback.halt().is_some());

    playback.seek(end);
    playback.switch_rules(Vec::new());
    assert_eq!((playback.now(), playback.world().digest()), (end, right));
    assert!(playback.halt().is_none());
}
