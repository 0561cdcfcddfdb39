//! A stop shows the messages that caused it.

use std::sync::Arc;

use raft_sim::explain::export::figure;
use raft_sim::explain::storyboard::Storyboard;
use raft_sim::scenario::document::Document;
use raft_sim::scenario::parse;
use raft_sim::world::event_log::What;
use raft_sim_classroom::lesson::LessonScript;
use raft_sim_picture::Moment;
use raft_sim_picture::description::in_words;
use raft_sim_picture::marks::Colour;
use raft_sim_picture::moment::MessageState;

use super::Findings;
use super::stops::{visit_chapter, visit_stops, visit_story};

/// The votes arrive at 20ms, and the acknowledgements of the no-op at 40ms.
const ELECTION: &str = "raft 1\nservers 3\nset latency 10ms\nat 0ms timeout S1\n";

fn listed(moment: &Moment<'_>) -> String {
    let words = |it: &MessageState<'_>| {
        let fate = match (it.is_lost, it.has_ended, it.is_held) {
            (true, ..) => " lost",
            (_, true, _) => "",
            (_, _, true) => " held",
            _ => " flies",
        };
        format!("{}->{} {}{fate}", it.from, it.to, it.kind)
    };
    moment.messages.iter().map(words).collect::<Vec<_>>().join(", ")
}

fn board(steps: &str) -> Storyboard {
    Storyboard::of(&Arc::new(parse(&[ELECTION, steps].concat()).unwrap().scenario))
}

#[track_caller]
fn check_last_stop(steps: &str, expected: &str) {
    let mut shown = None;
    visit_story("test", &[ELECTION, steps].concat(), &mut |stop| shown = Some(listed(&stop.moment)));
    assert_eq!(shown.unwrap(), expected);
}

#[test]
fn a_stop_shows_the_most_important_exchange_since_the_previous_one() {
    check_last_stop("at 45ms note S1 wins.", "S2->S1 vote-reply, S3->S1 vote-reply");
    check_last_stop("at 25ms note A.\nat 45ms note S1 commits.", "S2->S1 append-reply, S3->S1 append-reply");
    check_last_stop("at 50ms isolate S3\nwrite x=1 to S1\nat 75ms note A.", "S1->S2 append, S1->S3 append lost");
    check_last_stop("at 50ms write x=1 to S1\nat 55ms note A.", "C1->S1 request flies");
    check_last_stop("at 200ms crash S1\nnote No more heartbeats come.", "");
}

#[test]
fn a_question_shows_no_reply_in_flight() {
    check_last_stop("at 15ms note A.", "S2->S1 vote-reply flies, S3->S1 vote-reply flies");
    check_last_stop("at 15ms ask \"Will S1 win?\" (Yes) No", "S1->S2 vote, S1->S3 vote");
}

#[test]
fn an_author_chooses_another_exchange_or_none() {
    check_last_stop("at 45ms note S1 wins.\npoint messages none", "");
    let two = "at 45ms note A.\npoint messages vote to S2\npoint messages append-reply from S3";
    check_last_stop(two, "S1->S2 vote, S3->S1 append-reply");
    check_last_stop("hold S1->S3\nat 25ms note A.\nat 45ms note B.\npoint messages held append", "S1->S3 append held");
}

#[test]
fn a_choice_in_flight_shows_routine_messages_and_no_earlier_ones() {
    let replies = "at 100ms heartbeat S1\nat 115ms note A.\npoint messages in-flight append-reply";
    check_last_stop(replies, "S2->S1 append-reply flies, S3->S1 append-reply flies");
    assert_eq!(board("at 45ms stop A.\npoint messages in-flight vote\n").end.unmet_choices().len(), 1);
}

#[test]
fn heartbeats_in_flight_stay_dots_as_in_the_sandbox() {
    let worded = |other_choice: &str| {
        let steps = "at 100ms heartbeat S1\nwrite x=1 to S1\nat 105ms note A.\npoint messages in-flight heartbeat\n";
        let mut count = 0;
        visit_story("test", &[ELECTION, steps, other_choice].concat(), &mut |stop| {
            assert!(listed(&stop.moment).contains("S1->S2 heartbeat flies"));
            let drawn = raft_sim_picture::picture(&stop.moment, &stop.view((880.0, 540.0)));
            count = drawn.labels().iter().filter(|(it, _)| it.name == "kind" && it.words == "heartbeat").count();
        });
        count
    };
    assert_eq!((worded(""), worded("point messages in-flight request")), (0, 0));
}

#[test]
fn a_followed_message_has_its_card_and_after_its_arrival_the_checks() {
    let has_checks = |steps: &str, which: &str| {
        let board = board(&format!("{steps}\nstop A.\npoint messages followed {which} from S1 to S2\n"));
        let card = board.stops[0].at.card();
        assert_eq!(board.end.unmet_choices().len(), usize::from(card.is_none()));
        card.map(|card| !card.checks.is_empty())
    };
    assert_eq!(has_checks("at 5ms", "vote"), Some(false));
    assert_eq!(has_checks("at 10ms", "vote"), Some(true));
    assert_eq!(has_checks("when S2 vote = S1", "vote"), Some(true));
    assert_eq!(has_checks("at 11ms", "vote"), None);
    assert_eq!(has_checks("at 5ms", "vote #2"), None);
    let twins = "at 5ms duplicate S1->S2\ndeliver S1->S2";
    assert_eq!((has_checks(twins, "vote"), has_checks(twins, "vote #2")), (Some(true), Some(false)));
}

#[test]
fn only_an_author_can_choose_a_message_that_arrived_before_a_cut_and_it_is_faded() {
    let cut_off = "at 25ms isolate S1\nat 26ms note S1 has won.";
    check_last_stop(cut_off, "S1->S2 append flies, S1->S3 append flies");
    visit_story("test", &[ELECTION, cut_off, "\npoint messages vote-reply to S1"].concat(), &mut |stop| {
        assert_eq!(listed(&stop.moment), "S2->S1 vote-reply, S3->S1 vote-reply");
        let drawn = raft_sim_picture::picture(&stop.moment, &stop.view((880.0, 540.0)));
        let labels = |name| drawn.labels().into_iter().map(|(label, _)| label).filter(move |label| label.name == name);
        assert_eq!(labels("kind").map(|label| label.colour).collect::<Vec<_>>(), [Colour::Soft; 2]);
        assert!(labels("exchange-detail").any(|label| label.words.ends_with("before the cut")));
    });
}

#[test]
fn a_stop_shows_the_messages_that_its_caption_is_about() {
    for (name, number, expected) in [
        ("demo=figure-8", 2, "S5->S1 append lost, S5->S2 append lost, S5->S3 append lost, S5->S4 append lost"),
        ("demo=vote-reset-same-term", 4, "S3->S2 vote-reply, S4->S2 vote-reply, S1->S5 vote-reply, S3->S5 vote-reply"),
        ("demo=double-vote", 3, "S2->S1 vote-reply, S2->S3 vote-reply"),
        ("demo=joint-consensus", 3, "S1->S2 append, S1->S3 append, S1->S4 append, S1->S5 append"),
        ("demo=pre-vote-alone", 2, ""),
    ] {
        let mut shown = Vec::new();
        visit_stops(&|other| other == name, &mut |stop| shown.push(listed(&stop.moment)));
        assert_eq!(shown[number - 1], expected, "{name}");
    }
}

#[test]
fn a_wrong_choice_is_an_error_at_its_line() {
    for (steps, says) in [
        ("point messages vote", "5:1: expected a \"stop\", \"note\" or \"ask\" above"),
        ("note A.\npoint messages", "6:15: a kind of message"),
        ("note A.\npoint messages voet", "6:16: unknown kind of message \"voet\""),
        ("note A.\npoint messages vote to S9", "6:24: there is no server \"S9\""),
    ] {
        let mistake = Document::parse(&[ELECTION, steps].concat()).unwrap_err()[0].to_string();
        assert!(mistake.starts_with(says), "{mistake}");
    }
    let steps = "at 45ms stop A.\npoint messages snapshot\n";
    assert!(board(steps).end.unmet_choices()[0].what.starts_with("\"point messages snapshot\" finds no message"));
    assert_eq!(LessonScript::read(&[ELECTION, steps, "show roles"].concat()).unwrap().false_claims().len(), 1);
}

#[test]
fn the_other_messages_appear_on_request_and_the_description_names_the_cause() {
    let board = board("at 25ms note S1 wins.");
    let mut moment = board.stops[0].at.moment();
    assert_eq!(moment.other_messages, 2);
    moment.show_other_messages();
    assert_eq!(moment.messages.iter().map(|it| it.is_aside).collect::<Vec<_>>(), [false, false, true, true]);
    let words: Vec<_> = in_words(&moment).into_iter().map(String::from).filter(|it| it.contains(" to S")).collect();
    assert_eq!(words, ["Vote, from S2 to S1, arrived.", "Vote, from S3 to S1, arrived."]);
}

#[test]
fn a_chapter_chooses_among_the_messages_that_it_has_introduced() {
    let script = LessonScript::read(&[ELECTION, "show copies\nat 45ms stop S1 wins."].concat()).unwrap();
    let mut shown = Vec::new();
    visit_chapter("test", &script, &mut |stop| shown.push(listed(&stop.moment)));
    assert_eq!(shown, ["S1->S2 append, S1->S3 append"]);
}

#[test]
fn a_figure_draws_and_names_the_cause() {
    let board = board("at 25ms note S1 wins.");
    let svg = figure(&board, &[&board.stops[0]], String::from);
    assert_eq!(svg.matches("l4 4l-4 4").count(), 2);
    assert!(svg.contains("(Arrows:"));
}

#[test]
fn a_stream_is_blocked_before_its_first_entry_is_held() {
    let mut are_blocked = Vec::new();
    visit_stops(&|name| name == "demo=streaming-stuck", &mut |stop| {
        let drawn = raft_sim_picture::picture(&stop.moment, &stop.view((880.0, 540.0)));
        are_blocked.push(drawn.labels().iter().any(|(label, _)| label.words == "blocked stream"));
    });
    assert_eq!(are_blocked, [true, true, false, false]);
}

#[test]
#[ignore = "long: each stop of each story and chapter"]
fn each_message_of_a_stop_is_real() {
    let mut findings = Findings::default();
    visit_stops(&|_| true, &mut |stop| {
        findings.place = format!("{} at stop {}: {}", stop.name, stop.number, stop.caption);
        for message in &stop.moment.messages {
            let flight = stop.world.flights().into_iter().find(|flight| flight.id == message.id);
            let ended = stop.records.iter().rev().find_map(|record| match record.what {
                What::Arrived(trip) | What::Waits(trip) if trip.id == message.id => Some((trip, false)),
                What::Lost(trip, _) if trip.id == message.id => Some((trip, true)),
                _ => None,
            });
            let real = if message.has_ended { ended } else { flight.map(|it| (it.trip(), it.lost.is_some())) };
            let real = real.map(|(trip, is_lost)| (trip.from, trip.to, trip.kind, is_lost));
            let shown = (message.from, message.to, message.kind, message.is_lost);
            findings.check("a message has its true ends, kind and fate", real == Some(shown), &(shown, real));
            findings.check("a stop shows only its cause", message.is_cause, &shown);
            let has_passed_cut =
                message.has_ended && !message.is_lost && stop.world.network().is_cut(message.from, message.to);
            findings.check("no delivered message is on a cut link", !has_passed_cut, &shown);
            findings.see(if message.has_ended { "an ended message" } else { "a message in flight" });
        }
    });
    findings.conclude(&["an ended message", "a message in flight"]);
}

#[test]
fn a_stop_prefers_the_message_that_has_ended_its_wait_or_that_its_step_delivered() {
    let runaway = "at 100ms isolate S2\nwhen S2 term = 4\nheal\nnote Healed.\nwhen S1 is follower\nnote S1 steps down.";
    let mut shown = String::new();
    visit_story("own", &[ELECTION, runaway].concat(), &mut |stop| shown = listed(&stop.moment));
    assert!(shown.contains("S2->S1 append-reply") || shown.contains("S2->S1 heartbeat-reply"), "{shown}");

    let by_hand = "raft 1\nservers 3\nset network manual\nat 0ms timeout S1\ndeliver S1->S2 vote\n\
                   deliver S2->S1 vote-reply\nafter 10ms deliver S1->S2 append\nnote S2 appends.";
    visit_story("own", by_hand, &mut |stop| shown = listed(&stop.moment));
    assert_eq!(shown, "S1->S2 append, S1->S3 append held");

    let settled = "raft 1\nservers 3\nset network manual\nat 0ms timeout S1\nsettle S1 S2\nnote S1 wins.";
    visit_story("own", settled, &mut |stop| shown = listed(&stop.moment));
    assert_eq!(shown, "S2->S1 vote-reply");
}
