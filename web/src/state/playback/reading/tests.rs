//! The captions of typical runs, in their order.

use raft_sim_scenario::parse;

use crate::state::playback::Playback;

/// Checks that the captions of a scenario's first events contain these parts, in this order. Returns all captions.
#[track_caller]
fn check_captions(text: &str, parts: &[&str]) -> Vec<String> {
    let mut playback = Playback::new(parse(&format!("raft 1\n{text}")).expect("a valid scenario").scenario);
    let mut captions = Vec::new();
    for _ in 0..400 {
        captions.push(playback.caption().text.to_string());
        playback.step(1);
    }
    captions.dedup();
    let mut rest = captions.iter();
    for part in parts {
        assert!(rest.any(|caption| caption.contains(part)), "no {part:?} at its place in {captions:#?}");
    }
    captions
}

#[test]
fn an_election_names_all_its_candidates() {
    check_captions(
        "servers 3\nat 0ms timeout S1\ntimeout S2\ntimeout S3",
        &["Split vote: S1, S2 and S3", "asks for votes", "is elected"],
    );
    check_captions("at 0ms timeout S1\ntimeout S2\ntimeout S3", &["S1, S2 and S3 compete for the votes of term 1"]);
    check_captions("servers 1", &["No server leads", "S1 is the only member"]);
}

#[test]
fn a_removed_server_that_campaigns_is_called_no_member() {
    check_captions(
        "servers 4\nat 0ms timeout S1\nat 100ms isolate S4\nremove S4",
        &["S4 is outside the configuration of S1"],
    );
}

#[test]
fn a_repair_is_told_before_and_after_the_overwriting() {
    check_captions(
        "servers 3\nstart S1 term 3 log 1 3\nstart S2 term 2 log 1 2 2\nstart S3 term 3 log 1 3\nat 0ms timeout S1",
        &["The log of S2 conflicts", "S2 has overwritten its log from entry 2 on", "S1 is the leader"],
    );
    check_captions(
        "servers 3\nat 0ms timeout S1\ncrash S3\nat 100ms write x=1\nat 200ms snapshot S1\nrestart S3",
        &["C1 writes x=1", "x=1 is committed", "S3 is down", "S1 sends S3 a snapshot", "S1 is the leader"],
    );
}

#[test]
fn a_membership_change_is_told_in_its_phases() {
    check_captions(
        "servers 3\nat 0ms timeout S1\nadd S4",
        &["S4 has started", "S4 is a learner", "replicates a new configuration with 4 voters", "4 voters is committed"],
    );
    check_captions(
        "servers 3\nat 0ms timeout S1\nat 100ms reconfigure S1 S4 S5",
        &["old servers (S1, S2 and S3) and a majority of the new servers (S1, S4 and S5)", "3 voters is committed"],
    );
}

#[test]
fn a_write_of_an_older_term_is_not_said_to_wait_for_a_majority() {
    let figure = crate::state::scenarios::find("figure-8").expect("a shipped scenario").text;
    let without_notes: Vec<&str> =
        figure.lines().skip(1).filter(|line| !line.starts_with("note") && !line.starts_with("point")).collect();
    check_captions(&without_notes.join("\n"), &["S1 has x=2 from an older term. C1 waits for its commit."]);
}

#[test]
fn a_note_lasts_until_the_roles_change_or_a_later_step_acts() {
    let captions = check_captions(
        "servers 3\nat 0ms note First.\nafter 0ms timeout S1\nat 100ms note Second.\nnote Third.\n\
         at 120ms expect leader\nat 200ms crash S2",
        &["S2 is down"],
    );
    assert_eq!(captions[1..3], ["First.", "S1 is elected for term 1."]);
    assert_eq!(captions[captions.len() - 2], "Second. Third.");
}

#[test]
fn a_step_that_fails_is_told() {
    check_captions("at 0ms crash leader", &["The scenario fails: the action is not possible: there is no leader."]);
}
