//! The picture follows an exchange: its consistency check, what its reply says, and a link that is cut on the way.

use std::collections::BTreeMap;
use std::sync::Arc;

use raft_library::scenarios::find;
use raft_sim::explain::storyboard::Walk;
use raft_sim::scenario::{MessageKind, parse};
use raft_sim_picture::geometry::Rect;
use raft_sim_picture::marks::{Mark, Outline, Subject};
use raft_sim_picture::moment::{RaftPart, ShownParts};
use raft_sim_picture::{Arrangement, Moment, View, picture};

/// S2 lacks entry 3, and its entry 2 has another term than the leader's.
const REPAIR: &str = "raft 1\nservers 3\nset latency 10ms\nstart S1 term 3 log 1:x=1 3:x=2 3:x=3\n\
                      start S2 term 3 log 1:x=1 2:x=9\nstart S3 term 3 log 1:x=1 3:x=2 3:x=3\n";
const TIMED: &str = "at 0ms timeout S1\nat 500ms mark end\n";
const SCRIPTED: &str = "set network manual\nat 0ms timeout S1\nsettle\n";

/// Calls a function with the moment after each move.
fn watch(text: &str, mut look: impl FnMut(Moment<'_>)) {
    let mut walk = Walk::from_start(&Arc::new(parse(text).unwrap().scenario));
    while walk.next().is_some() {
        look(walk.moment());
    }
}

#[test]
fn a_repair_shows_a_cross_at_the_missing_entry_and_then_a_tick_at_the_matching_one() {
    for steps in [TIMED, SCRIPTED] {
        let mut seen = Vec::new();
        watch(&format!("{REPAIR}{steps}"), |moment| {
            seen.push(moment.checks.iter().find(|it| it.server.0 == 2).map(|it| (it.index.0, it.passes)));
        });
        seen.dedup();
        assert_eq!(seen[..3], [None, Some((3, false)), None], "{steps}");
        assert_eq!(seen[seen.len() - 2..], [Some((1, true)), None], "heartbeats get no tick: {steps}");
    }
}

#[test]
fn each_check_has_its_sign_beside_the_texts() {
    let mut count = 0;
    watch(&format!("{REPAIR}{TIMED}"), |moment| {
        for (width, height) in [(880.0, 540.0), (624.0, 300.0), (374.0, 480.0)] {
            let drawn = picture(&moment, &View::new(width, height, Arrangement::Rows));
            let mut signs: Vec<(bool, Rect)> = Vec::new();
            drawn.visit(&mut |mark, origin, around| {
                if let Mark::Shape(shape) = mark
                    && let Outline::Box(area, _) = shape.outline
                    && shape.name.starts_with("check-")
                    && around.contains(&Subject::Part("matrix"))
                {
                    signs.push((shape.name == "check-passes", area.moved(origin)));
                }
            });
            assert!(signs.iter().map(|it| it.0).eq(moment.checks.iter().map(|it| it.passes)), "{width}: {signs:?}");
            for (_, sign) in signs {
                count += 1;
                // The sign is round, and a line of text is higher than its letters.
                let covered = drawn.labels().into_iter().find(|(_, area)| area.grown(-2.0).overlaps(sign.grown(-2.2)));
                assert_eq!(covered, None, "{width}");
            }
        }
    });
    assert!(count > 0);
}

#[test]
fn a_question_an_early_lesson_and_a_load_show_no_check() {
    watch(&format!("{REPAIR}{TIMED}"), |mut asked| {
        let mut early = asked.clone();
        early.show_only(ShownParts::NONE.with(RaftPart::Logs).with(RaftPart::Copies));
        asked.hide_verdicts();
        assert!(asked.checks.is_empty() && early.checks.is_empty());
        assert!(early.latest_request.is_none_or(|request| request.kind == MessageKind::Append));
    });
    watch(&format!("{REPAIR}set load 20/s\n{TIMED}"), |moment| assert_eq!(moment.checks, []));
}

#[test]
fn the_latest_request_outlasts_its_flight_and_is_never_a_heartbeat() {
    let mut kinds = Vec::new();
    watch(&format!("{REPAIR}{TIMED}"), |moment| kinds.push(moment.latest_request.map(|request| request.kind)));
    kinds.dedup();
    assert_eq!(kinds, [None, Some(MessageKind::Vote), Some(MessageKind::Append), None]);
}

#[test]
fn a_message_keeps_its_form_and_a_reply_to_a_heartbeat_is_no_news() {
    let mut forms = BTreeMap::new();
    let mut replies = Vec::new();
    watch(find("figure-8").unwrap().text, |moment| {
        for message in &moment.messages {
            match forms.insert(message.id, message.is_routine) {
                Some(was_routine) => assert_eq!(was_routine, message.is_routine, "{message:?}"),
                None => replies.extend(message.acknowledged.map(|index| (index.0, message.is_routine))),
            }
        }
    });
    assert_eq!(replies[0], (1, true));
    assert_eq!(replies.iter().find(|(index, _)| *index == 2), Some(&(2, false)));
}

#[test]
fn a_message_remembers_where_its_link_was_cut() {
    let mut cuts = Vec::new();
    let steps = "at 0ms timeout S1\nat 3ms partition S1 S2 | S3\nat 6ms partition S1 | S2 | S3\nat 8ms mark end\n";
    watch(&format!("{REPAIR}{steps}"), |moment| cuts.push(Vec::from_iter(moment.messages.iter().map(|it| it.cut_at))));
    cuts.retain(|all| all.len() == 2);
    cuts.dedup();
    assert_eq!(cuts[..3], [[None, None], [None, Some(0.3)], [Some(0.6), Some(0.3)]]);
}

#[test]
fn a_held_message_waits_near_its_receiver_and_goes_on_from_there() {
    let mut shares = Vec::new();
    let steps = "at 0ms hold S1->S2\ntimeout S1\nat 6ms release S1->S2\nat 8ms mark on\nat 12ms mark end\n";
    watch(&format!("{REPAIR}{steps}"), |moment| {
        shares.extend(moment.messages.iter().find(|it| it.id == 1).map(|it| (it.share * 100.0).round()));
    });
    shares.dedup();
    assert_eq!(shares, [80.0, 88.0, 96.0]);
}
