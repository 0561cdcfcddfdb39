//! Random stories with random lines `show`: their pictures have the named parts, and no others.

use std::collections::BTreeMap;
use std::sync::Arc;

use raft_sim::explain::export::figure;
use raft_sim::explain::storyboard::Storyboard;
use raft_sim::explore::Chance;
use raft_sim::scenario::document::{PICTURE_MECHANISMS, PICTURE_PARTS};
use raft_sim::scenario::parse;
use raft_sim_picture::description::in_words;
use raft_sim_picture::marks::Subject;
use raft_sim_picture::{Arrangement, Picture, Seating, View, picture};

use super::layout::{check_texts, texts};
use super::stops::{ShownStop, visit_story};
use super::{Findings, random_stories, reading};

/// A phone, half of a desktop's column, and a whole one.
const SIZES: [(f64, f64); 4] = [(358.0, 368.0), (328.0, 448.0), (520.0, 348.0), (900.0, 400.0)];

/// Words of the picture, each with the words of `show` of which it needs one.
const VOCABULARY: [(&str, &[&str]); 15] = [
    ("term", &["terms", "entry-terms"]),
    ("t1", &["terms", "entry-terms"]),
    ("t2", &["terms", "entry-terms"]),
    ("candidate", &["terms"]),
    ("voted", &["terms", "votes", "violations"]),
    ("committed", &["commits"]),
    ("follower", &["roles"]),
    ("heartbeat", &["timers"]),
    ("majority", &["majorities", "counts", "voters", "reads", "check-quorum"]),
    ("AppendEntries", &["names"]),
    ("RequestVote", &["names"]),
    ("violated", &["violations"]),
    ("nextIndex", &["next-index"]),
    ("commitIndex", &["commit-index", "violations"]),
    ("writing", &["durability", "disks"]),
];

/// Returns at least one part, and perhaps some mechanisms.
fn random_words(chance: &mut Chance) -> Vec<&'static str> {
    let mut words = vec![*chance.pick(&["logs", "logs", "roles", "disks"])];
    words.extend(PICTURE_PARTS.into_iter().filter(|_| chance.once_in(3)));
    words.extend(PICTURE_MECHANISMS.into_iter().map(|(word, _)| word).filter(|_| chance.once_in(5)));
    words
}

/// Returns a random story that does not insist on messages, which `show` could hide.
fn random_story(seed: u64) -> String {
    let text = random_stories::text(seed);
    text.split_inclusive('\n').filter(|line| !line.starts_with("point messages")).collect()
}

fn with_show(story: &str, words: &[&str]) -> String {
    story.replacen('\n', &format!("\nshow {}\n", words.join(" ")), 1)
}

fn check_vocabulary(findings: &mut Findings, claim: &'static str, shown: &[&str], text: &str) {
    let is_hidden = |word: &str| {
        VOCABULARY.iter().any(|(special, needs)| word == *special && !needs.iter().any(|need| shown.contains(need)))
    };
    let hidden = text.split(|letter: char| !letter.is_alphanumeric()).find(|word| is_hidden(word));
    findings.check(claim, hidden.is_none(), &(hidden, text.chars().take(300).collect::<String>()));
}

fn count_groups(drawn: &Picture, is_counted: fn(Subject) -> bool) -> usize {
    reading::groups(drawn).iter().filter(|(group, _)| is_counted(group.subject)).count()
}

fn check_stop(findings: &mut Findings, stop: &ShownStop<'_>, view: &View<'_>, shown: &[&str]) {
    let drawn = picture(&stop.moment, view);
    let placed = texts(&drawn);
    check_texts(findings, view, &drawn, &placed);
    for (label, ..) in &placed {
        check_vocabulary(findings, "no text belongs to a hidden part", shown, &label.words);
    }

    let servers = stop.moment.servers.len();
    let has_logs = shown.contains(&"logs");
    let logs = count_groups(&drawn, |subject| matches!(subject, Subject::Log(_)));
    findings.check("the logs are there if they are named", logs == if has_logs { servers } else { 0 }, &logs);

    let trays = count_groups(&drawn, |subject| subject == Subject::Part("disk-tray"));
    let has_trays = has_logs && shown.contains(&"durability");
    findings.check("the trays are there if they are named", trays == if has_trays { servers } else { 0 }, &trays);

    let mut shapes = reading::groups(&drawn).into_iter().flat_map(|(group, _)| reading::shapes(group));
    let has_timer = shapes.any(|shape| shape.name == "timer" && !reading::path(shape).is_empty());
    findings.check("a timer is named", !has_timer || shown.contains(&"timers"), &());

    if view.arrangement == Arrangement::Rows {
        let heights = |seating: &Seating| Vec::from_iter(seating.servers.iter().map(|seat| seat.at.y));
        let mut other_story = *view;
        other_story.final_index = if view.final_index > 3 { 1 } else { 5 };
        let is_level = heights(&Seating::of(&stop.moment, &other_story)) == heights(&drawn.seating);
        findings.check("the rows are level with those of a story with other logs", is_level, &());
    }
}

#[test]
fn a_random_story_shows_the_named_parts_and_no_others() {
    let mut findings = Findings::default();
    for seed in 0..effort::runs(300) {
        let shown = random_words(&mut Chance::new(seed));
        let plain = random_story(seed);
        let story = with_show(&plain, &shown);

        visit_story("story", &story, &mut |stop| {
            for size in SIZES {
                findings.place = format!("seed {seed}, show {}, stop {}, {size:?}", shown.join(" "), stop.number);
                check_stop(&mut findings, stop, &stop.view(size), &shown);
            }
            for sentence in in_words(&stop.moment) {
                check_vocabulary(&mut findings, "no spoken text belongs to a hidden part", &shown, &sentence);
            }
        });

        let [without, with] = [&plain, &story].map(|text| Storyboard::of(&Arc::new(parse(text).unwrap().scenario)));
        findings.check("show changes no event", with.end.world().digest() == without.end.world().digest(), &());

        let printed = figure(&with, &Vec::from_iter(&with.stops), String::from);
        // The line about a bug is a caption, in the paper's words.
        let texts = printed.lines().filter(|line| line.starts_with("<text") && !line.contains("class=\"fault\""));
        for text in texts.filter_map(|line| line.split_once('>')) {
            check_vocabulary(&mut findings, "no printed text belongs to a hidden part", &shown, text.1);
        }
    }
    findings.conclude_random(&["no text belongs to a hidden part", "no printed text belongs to a hidden part"]);
}

#[test]
fn a_clients_card_keeps_its_place_from_stop_to_stop() {
    let mut findings = Findings::default();
    for seed in 0..effort::runs(300) {
        let plain = random_story(seed);
        let story = if seed % 2 == 0 { plain } else { with_show(&plain, &["roles", "logs"]) };
        let mut first_places = BTreeMap::new();

        visit_story("story", &story, &mut |stop| {
            for (number, size) in SIZES.into_iter().enumerate() {
                findings.place = format!("seed {seed}, stop {}, {size:?}", stop.number);
                for (client, card) in Seating::of(&stop.moment, &stop.view(size)).clients {
                    let first = *first_places.entry((number, client)).or_insert(card);
                    findings.check("a card keeps its place", card == first, &(client, first, card));
                }
            }
        });
    }
    findings.conclude(&["a card keeps its place"]);
}

/// Three writes are acknowledged, S3 has them only in memory, and after its crash they are overwritten.
const LOST_WRITES: &str = "raft 1
    set no-op off
    set election-timeout 20s..21s
    set latency 10ms
    bug ack-before-fsync
    at 0ms timeout S5
    at 100ms set fsync 120s on S3
    partition S1 S2 | S3 S4 S5
    at 110ms write m=a to S5
    at 160ms write m=b to S5
    at 210ms write m=c to S5
    at 350ms stop Three writes are saved.
    at 360ms crash S3
    set fsync 0ms on S3
    partition S1 S2 S3 | S4 S5
    at 380ms restart S3
    timeout S1
    at 450ms write m=d to S1
    at 550ms heal
    at 900ms stop They are gone.";

#[test]
fn a_phone_shows_the_values_the_disks_and_the_number_of_lost_writes() {
    for (story, loss) in [
        (LOST_WRITES.to_owned(), "3 committed writes are lost"),
        (with_show(LOST_WRITES, &["roles", "logs", "durability"]), "3 saved writes are lost"),
    ] {
        visit_story("story", &story, &mut |stop| {
            for height in [368.0, 300.0] {
                let drawn = picture(&stop.moment, &stop.view((358.0, height)));
                let count = |words: &str| texts(&drawn).iter().filter(|(label, ..)| label.words == words).count();
                if stop.number == 2 {
                    assert_eq!(count(loss), 1, "{loss} at {height}");
                    continue;
                }

                assert_eq!([count("m=a"), count("m=b")], [3, 3], "{loss} at {height}");
                let is_dotted = |subject| {
                    matches!(subject, Subject::Entry(_, raft_sim_picture::marks::EntryState::CommittedInMemory))
                };
                assert_eq!(count_groups(&drawn, is_dotted), 3);
                assert_eq!(count_groups(&drawn, |subject| subject == Subject::Part("disk-tray")), 5);
            }
        });
    }
}

#[test]
fn a_stop_shows_the_refusal_that_its_author_points_at_although_no_part_has_it() {
    let story = "raft 1
        servers 3
        show roles timers terms counts
        set election-timeout 20s
        at 0ms timeout S3
        at 260ms cut S1-S3
        at 300ms write x=1 to S3
        at 610ms stop All are in term 1.
        at 620ms timeout S1
        when S3 is follower
        stop S2 tells S3 about term 2.
        point messages append-reply from S2 to S3";
    let mut replies = Vec::new();
    visit_story("story", story, &mut |stop| {
        let causes = stop.moment.messages.iter().filter(|message| message.is_cause);
        replies = causes.map(|message| (message.agrees, message.term.0)).collect();
    });
    assert_eq!(replies, [(Some(false), 2)]);
}
