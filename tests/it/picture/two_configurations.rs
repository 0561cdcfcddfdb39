//! A sandbox in which each side of a partition adds a server, so that the sides disagree about the voters.

use raft_core::Time;
use raft_sim::scenario::labels::NO_LABELS;
use raft_sim::scenario::parse;
use raft_sim_picture::mechanisms::MechanismSet;
use raft_sim_picture::mentions::stressed;
use raft_sim_picture::{Arrangement, Picture, View, picture};

use super::reading;
use super::runs::Played;

const DESKTOP: (f64, f64) = (834.0, 380.0);
const PHONE: (f64, f64) = (374.0, 540.0);

const RUN: &str = "raft 1
clients 3
seed 19
set replication pipelined
start S1 term 1 log 1:x=1 commit 1
start S2 term 1 log 1:x=1 commit 1
start S3 term 1 log 1:x=1 commit 1
start S4 term 1 log 1:x=1 commit 1
start S5 term 1 log 1:x=1 commit 1
at 550131us write x=2
at 1154441us partition S3 S4 S5 | S1 S2
at 1154441us write x=3
at 1662939us add S6
at 2185323us set fsync 50ms on S4
at 2185323us write x=4 by C2
at 2220703us crash leader
at 2372373us read x by C3
at 2434889us add S7
at 2482594us heal
";

/// S1 leads five voters, and S5 six.
const TWO_LEADERS: Time = Time(2_220_000);
/// S1 has added a learner, and S6 campaigns.
const ELECTION: Time = Time(2_482_000);
/// S3 leads, and S1 follows with its own log.
const HEALED: Time = Time(2_593_300);
/// Only the learner still has the entries of S1.
const REPAIRED: Time = Time(2_669_373);

fn draw(time: Time, (width, height): (f64, f64), caption: &str) -> Picture {
    let mut played = Played::new(parse(RUN).unwrap().scenario);
    played.advance(time);
    let mut moment = played.moment();
    moment.show_mechanisms(
        played.world(),
        &played.records,
        MechanismSet::named(&NO_LABELS.showing(Some(vec!["voters", "votes"]))),
    );

    let mentions = stressed(caption);
    let mut view = View::new(width, height, Arrangement::Rows);
    view.is_sandbox = true;
    view.is_phone = width < 400.0;
    view.has_progress = true;
    view.has_wide_lane = true;
    view.mentions = &mentions;
    picture(&moment, &view)
}

/// Returns the texts with one of some names, from the left.
fn words(drawn: &Picture, names: &[&str]) -> Vec<String> {
    let mut labels = drawn.labels();
    labels.retain(|(label, _)| names.contains(&label.name));
    labels.sort_by(|(_, one), (_, other)| one.left.total_cmp(&other.left));
    labels.iter().map(|(label, _)| label.words.clone()).collect()
}

#[test]
fn a_configuration_is_new_only_if_it_follows_from_the_old_one() {
    assert_eq!(words(&draw(TWO_LEADERS, PHONE, ""), &["rail-title"]), ["old", "new"]);
    assert_eq!(words(&draw(HEALED, PHONE, ""), &["rail-title"]), ["S2", "S3"]);
}

#[test]
fn an_island_counts_voters_if_a_server_has_no_vote() {
    let mut sizes = words(&draw(ELECTION, DESKTOP, ""), &["majority"]);
    sizes.sort();
    assert_eq!(sizes, ["2 of 5 voters · no majority", "3 of 6 voters · no majority"]);
}

#[test]
fn each_count_is_beside_the_thing_that_it_counts() {
    for (time, size, expected) in [
        (ELECTION, DESKTOP, "votes for S6 | 2/6 | 2/5 | copies of S1's entry 8"),
        (ELECTION, PHONE, "votes | 2/6 | 2/5 | copies"),
        (TWO_LEADERS, PHONE, "2/5 | 4/6 | copies"),
        (REPAIRED, PHONE, "copies of entry 7 | 5/6"),
    ] {
        assert_eq!(words(&draw(time, size, ""), &["rail-basis", "rail-count"]).join(" | "), expected);
    }
}

#[test]
fn other_texts_keep_away_from_the_counts_and_their_words() {
    for time in [TWO_LEADERS, ELECTION, HEALED, REPAIRED] {
        for size in [DESKTOP, PHONE, (374.0, 405.0)] {
            let drawn = draw(time, size, "");
            let mut line = drawn.labels();
            let y = line.iter().find(|(label, _)| label.name == "rail-count").unwrap().1.centre().y;
            line.retain(|(_, area)| (area.top..area.bottom).contains(&y));

            let (own, others): (Vec<_>, Vec<_>) =
                line.into_iter().partition(|(label, _)| label.name.starts_with("rail-"));
            for (label, area) in others {
                let is_before = own.iter().all(|(_, own)| area.right + 10.0 <= own.left);
                let is_after = own.iter().all(|(_, own)| own.right + 10.0 <= area.left);
                assert!(is_before || is_after, "{time:?}, {size:?}: {label:?}");
            }
        }
    }
}

#[test]
fn a_phone_shows_the_write_of_the_caption_and_otherwise_the_first_conflict() {
    let drawn = draw(TWO_LEADERS, PHONE, "x=4 is stuck on S1.");
    assert!(words(&drawn, &["cmd"]).contains(&"x=4".into()), "{:?}", drawn.columns);
    assert_eq!(draw(TWO_LEADERS, PHONE, "S1 and S5 both lead.").columns.first, 4);
}

#[test]
fn the_crosses_of_two_refusals_do_not_touch_in_a_low_row() {
    let drawn = draw(ELECTION, (1_100.0, 260.0), "");
    let shapes = reading::groups(&drawn).into_iter().flat_map(|(group, _)| reading::shapes(group));
    let mut paths = shapes.filter(|shape| shape.name == "refusals").map(reading::path);
    let path = paths.find(|path| reading::starts(path).count() == 2).unwrap();

    let starts: Vec<_> = reading::starts(path).collect();
    let width = reading::number(path.split_once('l').unwrap().1);
    assert!(starts[0].x + width + 1.5 <= starts[1].x, "{path}");
}
