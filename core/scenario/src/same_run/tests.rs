//! Tests of the comparisons, and of the hashes that release 0.2.0 has stored.

use alloc::string::String;
use alloc::vec::Vec;

use crate::hasher::{Digest, stable_hash};
use crate::programs::answers::Answers;
use crate::{Action, Scenario, format, parse};

/// A scenario in which no part has its default. Multi-Paxos refuses several of them, so it has a text of its own.
const EVERY_PART: &str = "raft 1\ntitle Mine\nabout A story.\nauthor Ada\nlang en\n\
                          servers 3\nlearners S4\nspares S5\nsite east S1 S2\nclients 2\nseed 7\n\
                          preset etcd-3.6\nset latency 10ms\nset speed 10\nbug no-dedup\nbug double-vote\n\
                          rule may-vote-for = true\nrule up-to-date = true\nstart S1 term 2 log 1 2:x=1\n\
                          goal no leader\ngoal rule up-to-date\nallow 1 crash\ngiven 3\nname S1 Ann\n\
                          at 0ms timeout S1\nnote Hello.\npoint messages none\nexpect safe\n\
                          at 50ms ask text \"Why?\" = So.\nbecause It is.\n\
                          at 100ms crash S1\nstop Look.\npoint S2\n\
                          at 150ms mark Here\nat 200ms note Wait.\nafter 1ms restart S1\n";

const PAXOS: &str = "raft 1\nprotocol multi-paxos\nat 1s stop Look.\n";

fn read(text: &str) -> Scenario {
    parse(text).expect(text).scenario
}

/// Returns the hashes for a mark, an embed, `supplied`, `given`, the grader's header and run, and `wordings.txt`.
fn stored_hashes(scenario: &Scenario) -> String {
    let hash = |text: &str| stable_hash(text.as_bytes());
    alloc::format!(
        "{:08x} {:x} {} {:08x} {:08x} {:08x} {:08x}",
        hash(&format(&scenario.without_labels())),
        Digest::of(&scenario.text_without_words()),
        scenario.fingerprints(0).last().expect("a text"),
        scenario.given_line().digest.expect("a digest"),
        hash(&scenario.required_header(&[])),
        hash(&scenario.normalised_text()),
        hash(&scenario.recognised_header()),
    )
}

#[test]
fn the_stored_hashes_are_those_of_release_0_2_0() {
    let with_programs = Scenario { programs: Answers::none(), ..read(EVERY_PART) };
    let with_hidden_texts = Scenario { seed: 8, ..read(EVERY_PART).supplied_from(0) }.with_supplied(&[]);

    for (scenario, expected) in [
        (read(EVERY_PART), "ae29ec03 835162619bbd2f82 70842730a73a02ef 4ec028eb 02401826 30802255 c4f221b5"),
        (read(PAXOS), "c2bc0de0 e33fd085383cf7b7 846dd67e99afa390 f51bf351 8ceb0200 8ceb0200 8ceb0200"),
        (with_programs, "ae29ec03 835162619bbd2f82 7084273058c5fd10 4ec028eb 02401826 30802255 c4f221b5"),
        (with_hidden_texts, "e6d12979 a1bfa192d988f527 70842730904d9a00 20d303bc b2b6db41 8ba0379b c4f221b5"),
    ] {
        assert_eq!(stored_hashes(&scenario), expected);
    }
}

#[test]
fn each_comparison_ignores_only_its_own_edits() {
    let story = read(EVERY_PART);
    for (from, to, expected) in [
        ("seed 7", "seed 7", "verdict unlabelled start rules settings"),
        ("title Mine", "title Yours", "reworded start rules settings"),
        ("name S1 Ann", "name S1 Bob", "unlabelled reworded start rules settings"),
        ("point S2", "point S3", "verdict unlabelled reworded start rules settings"),
        ("stop Look.", "stop See.", "verdict reworded start rules settings"),
        ("note Wait.", "stop Wait.", "reworded start rules settings"),
        ("mark Here", "mark There", "verdict start rules settings"),
        ("= So.", "= Thus.", "verdict start rules settings"),
        ("at 150ms", "at 160ms", "start rules settings"),
        ("restart S1", "restart S1\nheal", "start rules settings"),
        ("restart S1", "restart S1\nat 1s heal", "start rules settings"),
        ("goal no leader", "goal leader", "start rules settings"),
        ("clients 2", "clients 3", "start rules settings"),
        ("clients 2", "clients 1", "rules settings"),
        ("2:x=1", "2:x=2", "rules settings"),
        ("seed 7", "seed 8", "rules"),
        ("latency 10ms", "latency 20ms", "rules"),
        ("bug no-dedup\n", "", "settings"),
        ("may-vote-for = true", "may-vote-for = false", "settings"),
    ] {
        let edited = read(&EVERY_PART.replace(from, to));
        let comparisons = [
            ("verdict", story.eq_without_texts(&edited)),
            ("unlabelled", story.eq_without_labels(&edited)),
            ("reworded", story.is_reworded(&edited)),
            ("start", story.has_same_start(&edited)),
            ("rules", story.has_same_rules(&edited)),
            ("settings", story.has_same_settings(&edited)),
        ];
        let holding = Vec::from_iter(comparisons.iter().filter(|(_, holds)| *holds).map(|(name, _)| *name));
        assert_eq!(holding.join(" "), expected, "{to}");
    }
}

#[test]
fn a_hidden_text_keeps_a_step_common_but_changes_its_events() {
    let story = read(EVERY_PART).supplied_from(0);
    let mut edited = story.clone();
    edited.steps[2].actions[1] = Action::Hidden(story.steps[2].actions[1].clone().into());
    assert_eq!((story.common_steps(&edited), story.steps_with_same_events(&edited)), (6, 2));
}
