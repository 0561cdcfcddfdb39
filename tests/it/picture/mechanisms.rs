//! The mechanisms in the library's stories and in random runs: they are true, cover nothing, and move nothing.

use std::sync::Arc;

use raft_core::{RoleName, ServerId, Term};
use raft_library::scenarios::{BROKEN, FIXES, SHIPPED, find};
use raft_sim::explain::storyboard::Walk;
use raft_sim::explore::Chance;
use raft_sim::programs::{Answer, Fault, Input, InputContext, Programs, Report, play};
use raft_sim::scenario::document::PICTURE_MECHANISMS;
use raft_sim::scenario::labels::NO_LABELS;
use raft_sim::scenario::parse;
use raft_sim::world::World;
use raft_sim::world::event_log::Record;
use raft_sim_classroom::lesson::LessonScript;
use raft_sim_picture::description::in_words;
use raft_sim_picture::marks::{Group, Mark, Subject};
use raft_sim_picture::mechanisms::MechanismSet;
use raft_sim_picture::{Arrangement, Moment, Picture, Seating, View, picture};

use super::{Findings, layout, reading, runs, truth, views};

const SIZES: [(f64, f64); 3] = [(360.0, 460.0), (640.0, 400.0), (1_280.0, 560.0)];

/// The name of a mark of each mechanism, and words that the description has whenever the picture has this mark.
const DESCRIBED: [(&str, &str); 15] = [
    ("conflict", "is violated"),
    ("vote", "voted"),
    ("next-label", "nextIndex"),
    ("agreeing", "out of"),
    ("waiting-read", "waits at"),
    ("tray", "on disk"),
    ("snapshot-content", "snapshot 1–"),
    ("same-request", "is at index"),
    ("session", "done"),
    ("unacknowledged", "not acknowledged"),
    ("waited", "waited"),
    ("attempt", "attempt"),
    ("unsafe-lease", "can be stale"),
    ("pace", "% speed"),
    ("remark", ": "),
];

fn walk(text: &str) -> Walk {
    Walk::from_start(&Arc::new(parse(text).unwrap().scenario)).with_max_events(4_000)
}

fn names(drawn: &Picture) -> Vec<&'static str> {
    let mut all = Vec::new();
    drawn.visit(&mut |mark, _, _| match mark {
        Mark::Shape(shape) => all.push(shape.name),
        Mark::Label(label) => all.push(label.name),
        Mark::Group(group) => all.extend(if let Subject::Part(name) = group.subject { Some(name) } else { None }),
    });
    all
}

#[test]
#[ignore = "long: each stop of each story, in three sizes"]
fn each_mechanism_agrees_with_the_simulation_and_covers_nothing() {
    let (mut findings, mut chance) = (Findings::default(), Chance::new(1));
    for shipped in SHIPPED.iter().chain(BROKEN).chain(FIXES) {
        let (mut walk, mut records) = (walk(shipped.text), Vec::new());
        while let Some(step) = walk.next() {
            records.extend(step.records);
            if step.stop.is_some() || chance.below(20 + walk.world().events() / 4) == 0 {
                check(&mut findings, &mut chance, shipped.name, &walk.moment(), walk.world(), &records);
            }
        }
    }
    for seed in 0..45 {
        runs::visit(runs::random(seed), 6, &mut |played| {
            let words: Vec<_> =
                PICTURE_MECHANISMS.into_iter().map(|(word, _)| word).filter(|_| !chance.once_in(3)).collect();
            let mut moment = played.moment();
            moment.show_mechanisms(
                played.world(),
                &played.records,
                MechanismSet::named(&NO_LABELS.showing(Some(words.clone()))),
            );
            check(&mut findings, &mut chance, &format!("seed {seed}"), &moment, played.world(), &played.records);
        });
    }
    findings.conclude(&[&DESCRIBED.map(|(name, _)| name)[..], truth::mechanisms::CLAIMS].concat());
}

fn check(
    findings: &mut Findings,
    chance: &mut Chance,
    name: &str,
    moment: &Moment<'_>,
    world: &World,
    records: &[Record],
) {
    let description: String = in_words(moment).iter().map(|sentence| sentence.as_str()).collect();
    // The random views below can all miss a remark that only one stop has.
    findings.place = format!("{name} at {}, with room for all remarks", world.now());
    truth::mechanisms::check(findings, world, records, &picture(moment, &View::new(1_280.0, 560.0, Arrangement::Logs)));
    for (width, height) in SIZES {
        let mut view = View::new(width, height, if chance.once_in(5) { Arrangement::Ring } else { Arrangement::Rows });
        view.is_phone = width < 400.0;
        view.has_wide_lane = chance.once_in(2);
        view.has_progress = chance.once_in(3);
        findings.place = format!("{name} at {}, {}", world.now(), views::describe(&view));
        let is_chinese = chance.once_in(4);
        if is_chinese {
            view.translate = views::chinese;
        }
        let drawn = picture(moment, &view);
        layout::check_texts(findings, &view, &drawn, &layout::texts(&drawn));
        check_shapes(findings, &drawn);
        let names = names(&drawn);
        for (name, words) in DESCRIBED.into_iter().filter(|(name, _)| names.contains(name)) {
            findings.see(name);
            findings.check("the description has each mechanism", description.contains(words), &(name, &description));
        }
        if !is_chinese {
            truth::mechanisms::check(findings, world, records, &drawn);
        }
    }
}

/// Checks that no text lies on an entry or on a warning sign that it does not belong to.
fn check_shapes(findings: &mut Findings, drawn: &Picture) {
    let mut solids = Vec::new();
    for (group, origin) in reading::groups(drawn) {
        if matches!(group.subject, Subject::Entry(..)) {
            solids.push(reading::area(reading::face(group)).moved(origin));
        }
        let signs = reading::shapes(group).filter(|shape| matches!(shape.name, "warning-sign" | "agreeing"));
        let centres = signs.flat_map(|shape| reading::starts(reading::path(shape)));
        solids.extend(centres.map(|at| raft_sim_picture::geometry::Rect::around(at.plus(3.0, 0.0), 12.0, 12.0)));
    }
    let mut covered = None;
    drawn.visit(&mut |mark, origin, around| {
        if let Mark::Label(label) = mark
            && !around.iter().any(|subject| matches!(subject, Subject::Log(_)))
            && solids.iter().any(|solid| solid.overlaps(label.area().moved(origin)))
        {
            covered = Some(label);
        }
    });
    findings.check("no text lies on an entry, a pip or a warning", covered.is_none(), &covered);
}

#[test]
fn a_mechanism_that_comes_and_goes_moves_no_server_and_no_log() {
    for name in ["first-election", "joint-consensus", "snapshot-laggard", "slow-follower", "lease-clock-skew"] {
        let mut walk = walk(find(name).unwrap().text);
        let mut first = None;
        while walk.next().is_some() {
            // Walls, clients and new servers do move the rows.
            let mut moment = walk.moment();
            moment.cuts.clear();
            moment.clients.clear();
            moment.servers.truncate(3);
            let places =
                SIZES.map(|(width, height)| Seating::of(&moment, &View::new(width, height, Arrangement::Rows)));
            assert_eq!(*first.get_or_insert(places.clone()), places, "{name} at {}", walk.world().now());
        }
    }
}

#[test]
fn an_open_question_hides_each_verdict() {
    for (name, verdict) in [
        ("double-vote", "is violated"),
        ("lease-clock-skew", "reads can be stale"),
        ("check-quorum", "or it steps down"),
        ("direct-config-jump", "share no server"),
    ] {
        let mut walk = walk(find(name).unwrap().text);
        let tells = |moment: &Moment<'_>| {
            let drawn = picture(moment, &View::new(1_280.0, 640.0, Arrangement::Rows));
            let is_drawn = drawn.labels().iter().any(|(label, _)| label.words.contains(verdict));
            [is_drawn, in_words(moment).iter().any(|sentence| sentence.contains(verdict))]
        };
        while tells(&walk.moment()) != [true; 2] {
            assert!(walk.next().is_some(), "{name} never says {verdict:?}");
        }
        let mut moment = walk.moment();
        moment.hide_verdicts();
        assert_eq!(tells(&moment), [false; 2], "{name}");
    }
}

#[test]
fn the_sides_of_a_partition_say_which_is_a_majority_only_after_the_question() {
    let own = "raft 1\nat 0ms partition S1 | S2 S3 S4 S5\nask \"Can S1 win?\" Yes (No)\n";
    for text in [find("minority-leader-and-heal").unwrap().text, own] {
        let mut walk = walk(text);
        while walk.next().unwrap().stop.is_none() {}
        let verdicts = |moment: &Moment<'_>| {
            let all = words(moment, &View::new(1_280.0, 640.0, Arrangement::Rows));
            all.iter().filter(|label| label.contains("majority")).count()
        };

        let mut moment = walk.moment();
        assert!(verdicts(&moment) > 0);
        moment.hide_verdicts();
        assert_eq!(verdicts(&moment), 0);
    }
}

#[test]
fn the_progress_of_a_snapshot_is_what_the_follower_has() {
    let mut walk = walk(find("snapshot-chunks").unwrap().text);
    let mut shown = Vec::new();
    while walk.next().is_some() {
        let sentences = in_words(&walk.moment());
        let progress = sentences.iter().find_map(|sentence| sentence.split_once("% received"));
        shown.extend(progress.map(|(before, _)| before.rsplit(' ').next().unwrap().to_owned()));
    }
    shown.dedup();
    // The chunks have 8, 8 and 3 bytes, and S3 restarts after the second one.
    assert_eq!(shown, ["0", "42", "84", "0", "42", "84"]);
}

#[test]
fn a_healthy_cluster_shows_no_mechanism() {
    let mut walk = walk("raft 1\nat 0ms timeout S1\nat 200ms write x=1 to S1\nat 600ms mark end");
    walk.by_ref().for_each(drop);
    let names = names(&picture(&walk.moment(), &View::new(1_280.0, 560.0, Arrangement::Rows)));
    assert_eq!(DESCRIBED.iter().find(|(name, _)| names.contains(name)), None);
}

#[test]
fn a_heartbeat_travels_beside_the_stream() {
    let mut walk = walk("raft 1\nservers 3\nset replication streaming\nat 0ms timeout S1\nat 400ms mark end");
    let mut seen = 0;
    while walk.next().is_some() {
        let mut moment = walk.moment();
        moment.messages.retain(|message| message.kind == raft_sim::scenario::MessageKind::Heartbeat);
        moment.messages.iter_mut().for_each(|message| message.share = 0.5);
        for arrangement in [Arrangement::Rows, Arrangement::Ring] {
            let drawn = picture(&moment, &View::new(1_280.0, 560.0, arrangement));
            for (message, (_, area)) in moment.messages.iter().zip(&drawn.messages) {
                let tube = drawn.seating.route(message.from, message.to, false).unwrap();
                assert!(tube.distance(area.centre()) > 12.0, "{message:?}");
                seen += 1;
            }
        }
    }
    assert!(seen > 10);
}

#[test]
fn a_lesson_draws_only_the_mechanisms_that_it_names() {
    for (line, has_trays, has_votes) in
        [("", false, false), ("show durability", true, false), ("show votes", false, true)]
    {
        let text = format!(
            "raft 1\nset fsync 5ms\n{line}\nat 0ms stop Look.\npress Go\nat 1ms timeout S1\nat 40ms stop Done."
        );
        let script = LessonScript::read(&text).unwrap();
        let lesson = &script.stops()[0].run;
        let mut played = runs::Played::new(lesson.scenario().clone());
        played.advance(raft_core::Time::millis(40));
        let moment = lesson.moment(played.world(), &played.records);
        let names = names(&picture(&moment, &View::new(1_280.0, 560.0, Arrangement::Rows)));
        assert_eq!(["term", "tray", "vote"].map(|name| names.contains(&name)), [true, has_trays, has_votes], "{line}");
    }
}

/// Programs that report only their role and term. S1 leads term 7.
struct Terse;

impl Programs for Terse {
    fn step(&mut self, server: ServerId, _: &Input, _: InputContext) -> Result<Answer, Fault> {
        let role = if server == ServerId(1) { RoleName::Leader } else { RoleName::Follower };
        Ok(Answer {
            report: Report { role: Some(role), term: Some(Term(7)), ..Report::default() },
            ..Answer::default()
        })
    }

    fn stop(&mut self, _: ServerId) {}
}

fn words(moment: &Moment<'_>, view: &View<'_>) -> Vec<String> {
    picture(moment, view).labels().iter().map(|(label, _)| label.words.clone()).collect()
}

#[test]
fn the_run_of_a_program_shows_only_what_it_has_reported() {
    let text = "raft 1\nservers 3\nset fsync 10ms\nat 900ms note See nextIndex, commitIndex and CheckQuorum.";
    let built_in = parse(text).unwrap().scenario;
    let [of_program, built_in] = [play(&built_in, &mut Terse).scenario, built_in].map(|scenario| {
        let mut walk = Walk::from_start(&Arc::new(scenario));
        walk.by_ref().for_each(drop);
        let mut told = words(&walk.moment(), &View::new(1_280.0, 560.0, Arrangement::Rows));
        told.extend(in_words(&walk.moment()).into_iter().map(String::from));
        told.join("\n")
    });
    for reported in ["leader", "term 7", "log: not reported"] {
        assert!(of_program.contains(reported), "{reported}: {of_program}");
    }
    for inner in ["nextIndex", "matchIndex", "commitIndex", "on disk", "voted", "no-op"] {
        assert_eq!((built_in.contains(inner), of_program.contains(inner)), (true, false), "{inner}: {of_program}");
    }
}

#[test]
fn a_small_picture_has_the_subject_of_its_caption() {
    for (name, stop, subject) in [
        ("lock-holder-stalls-fixed", 1, "paused"),
        ("lock-holder-stalls-fixed", 4, "=old"),
        ("lock-holder-stalls-fixed", 4, "=new"),
        ("slow-disk-leader-fixed", 3, "disk 20 ms"),
        ("add-before-remove-fixed", 3, "learner"),
        ("rolling-restart-fixed", 3, "handed over"),
        ("old-snapshot-installed", 4, "lacks c=3"),
        ("stream-ack-unverified", 3, "differs at 2"),
        ("direct-config-jump", 3, "3/3"),
        ("direct-config-jump", 3, "is violated"),
        ("snapshot-cycle", 2, "1–401"),
        ("witness", 4, "60 ms"),
        ("snapshot-race", 3, "InstallSnapshot"),
    ] {
        let mut walk = walk(find(name).unwrap().text);
        walk.by_ref().filter(|step| step.stop.is_some()).nth(stop - 1).unwrap();
        let named = walk.highlight(subject);
        let mut view = View::new(624.0, 300.0, Arrangement::Rows);
        view.mentions = &named;
        let shown = words(&walk.moment(), &view);
        assert!(shown.iter().any(|words| words.contains(subject)), "{name} lacks {subject}: {shown:?}");
    }
}

#[test]
fn a_violation_gives_up_its_frames_once_it_is_old_and_the_logs_have_grown() {
    let stale_read = "raft 1\nservers 3\nclients 2\nset reads local\nat 0ms timeout S1\nat 100ms isolate S1\n\
        at 100ms timeout S2\nat 300ms write x=1 to S2\nat 500ms read x from S1 by C2";
    for (load, millis, is_framed) in [("20/s", 2_000, true), ("20/s", 3_000, false), ("off", 3_000, true)] {
        let scenario = parse(&format!("{stale_read}\nat 600ms set load {load}\n")).unwrap().scenario;
        let mut played = runs::Played::new(scenario.clone());
        played.advance(raft_core::Time::millis(millis));

        let mechanisms = MechanismSet::used_by(&scenario, scenario.is_drawn(), played.world());
        let mut moment = Moment::of(played.world(), &played.records);
        moment.show_mechanisms(played.world(), &played.records, mechanisms);
        let drawn = picture(&moment, &View::new(1_280.0, 560.0, Arrangement::Rows));
        assert_eq!(names(&drawn).contains(&"conflict"), is_framed, "load {load}, at {millis} ms");
    }
}

#[test]
fn no_count_or_bracket_calls_a_column_committed_once_its_entries_violate_safety() {
    for (stop, is_called_committed) in [(2, true), (5, false)] {
        let mut walk = walk(find("commit-old-term").unwrap().text);
        walk.by_ref().filter(|step| step.stop.is_some()).nth(stop - 1).unwrap();
        let drawn = picture(&walk.moment(), &View::new(1_280.0, 560.0, Arrangement::Rows));
        let says_committed = |(group, _): &(&Group, _)| {
            matches!(group.subject, Subject::Committed(_)) || reading::text(group, "standing") == Some("committed")
        };
        assert_eq!(reading::groups(&drawn).iter().any(says_committed), is_called_committed, "stop {stop}");
    }
}

#[test]
fn a_phone_shows_blocked_streams_the_meaning_of_digits_and_two_majorities_after_the_question() {
    let streams = include_str!("../../../www/course/lessons/large-entry.raft");
    let voters = include_str!("../../../www/course/lessons/three-to-five.raft");
    for (text, number, millis, label, count) in [
        (streams, 5, 445, "blocked stream", 0),
        (streams, 8, 1_145, "blocked stream", 1),
        (voters, 2, 175, "a majority", 0),
        (voters, 3, 245, "a majority", 2),
        (voters, 8, 745, "t1 means term 1", 1),
    ] {
        let script = LessonScript::read(text).unwrap();
        let stop = &script.stops()[number - 1];
        let mut played = runs::Played::new(stop.run.scenario().clone());
        played.advance(raft_core::Time::millis(millis));
        let mut moment = stop.run.moment(played.world(), &played.records);
        if stop.question.is_some() {
            moment.hide_verdicts();
        }
        let mut view = View::new(374.0, 480.0, Arrangement::Rows);
        view.is_phone = true;
        let all = words(&moment, &view);
        assert_eq!(all.iter().filter(|it| it.contains(label)).count(), count, "stop {number}: {all:?}");
    }
}

#[test]
fn a_refused_vote_is_no_longer_shown_once_the_voter_follows_the_winner() {
    let election = "raft 1\nservers 3\nset network manual\nstart S1 term 1 log 1\nstart S2 term 1 log 1\nat 0ms timeout S1\n\
                    timeout S2\ndeliver S1->S3 vote\ndeliver S2->S3 vote\ndeliver S3->S1 vote-reply\n";
    for (step, is_shown) in [("", true), ("deliver S1->S3 append", false)] {
        let mut walk = walk(&format!("{election}{step}"));
        let records: Vec<Record> = walk.by_ref().flat_map(|step| step.records).collect();
        let mut moment = walk.moment();
        moment.show_mechanisms(walk.world(), &records, MechanismSet::named(&NO_LABELS.showing(Some(vec!["votes"]))));
        assert_eq!(format!("{moment:?}").contains("already voted S1"), is_shown);
    }
}
