//! Each message can be followed: at every stop, and in motion.

use std::collections::{BTreeMap, BTreeSet};

use raft_core::Time;
use raft_sim::scenario::{MessageKind, parse};
use raft_sim::world::network::Place;
use raft_sim_picture::geometry::{Point, Rect, point};
use raft_sim_picture::marks::{Mark, Shape, Subject};
use raft_sim_picture::moment::MessageState;
use raft_sim_picture::{Arrangement, Layer, Moment, Picture, Seating, View, picture};

use super::layout::{check_layout, collide};
use super::runs::Played;
use super::stops::visit_stops;
use super::{Findings, reading};

const DESKTOP: (f64, f64) = (880.0, 544.0);
const PHONE: (f64, f64) = (374.0, 490.0);
const SIZES: [(&str, (f64, f64)); 3] = [("desktop", DESKTOP), ("embed", (624.0, 300.0)), ("phone", PHONE)];

#[test]
#[ignore = "long: each stop of each story and chapter"]
fn no_message_of_a_stop_covers_anything_and_each_has_its_arrow() {
    check_stops(&|_| true, &["a dot", "a held message", "a lost message", "a queue", "a consistency check"]);
}

#[test]
fn the_stops_of_figure_8_can_be_followed() {
    check_stops(&|name| name == "demo=figure-8", &["a message has an arrow from its sender to its receiver"]);
}

fn check_stops(is_wanted: &dyn Fn(&str) -> bool, expected: &[&str]) {
    let mut findings = Findings::default();
    let mut layouts = BTreeMap::new();
    visit_stops(is_wanted, &mut |stop| {
        for (device, size) in SIZES {
            findings.place = format!("{} at stop {}, {device}", stop.name, stop.number);
            let view = stop.view(size);
            let drawn = picture(&stop.moment, &view);
            check_layout(&mut findings, &stop.moment, &view);
            check_covering(&mut findings, &drawn);
            check_arrows(&mut findings, &stop.moment, &drawn);
            check_key(&mut findings, &drawn);
            // A chapter can have several runs.
            if stop.name.starts_with("demo=") {
                let has_ring = drawn.seating.has_ring_beside_logs();
                let first = *layouts.entry((device, stop.name.to_string())).or_insert(has_ring);
                findings.check("a story keeps its layout", has_ring == first, &has_ring);
            }
        }
    });
    for ((device, _), has_ring) in layouts {
        findings.see(&format!("{device}: stories with {}", if has_ring { "a ring" } else { "branches" }));
    }
    findings.conclude(expected);
}

/// Returns the area of each token. The messages of a queue have the same one.
fn tokens(drawn: &Picture) -> Vec<Rect> {
    let capsules = reading::groups(drawn).into_iter().filter(|(group, _)| matches!(group.subject, Subject::Message(_)));
    let dots = shapes(drawn, Layer::Messages, "token").flat_map(|it| reading::starts(reading::path(it)));
    let capsules = capsules.map(|(group, origin)| reading::area(reading::face(group)).moved(origin));
    capsules.chain(dots.map(|at| Rect::around(at, 10.0, 10.0))).collect()
}

fn shapes<'p>(drawn: &'p Picture, layer: Layer, name: &str) -> impl Iterator<Item = &'p Shape> + use<'p> {
    let mut found = Vec::new();
    drawn.visit(&mut |mark, _, around| {
        if let Mark::Shape(shape) = mark
            && shape.name == name
            && around[0] == Subject::Part(Layer::ALL[layer as usize].1)
        {
            found.push(shape);
        }
    });
    found.into_iter()
}

fn overlapping(tokens: &[Rect]) -> Option<(Rect, Rect)> {
    (0..tokens.len()).find_map(|n| Some((tokens[n], *tokens[..n].iter().find(|other| collide(tokens[n], **other))?)))
}

fn check_covering(findings: &mut Findings, drawn: &Picture) {
    let tokens = tokens(drawn);
    let pair = overlapping(&tokens);
    findings.check("no message covers another", pair.is_none(), &pair);
    for token in tokens {
        let server = drawn.seating.servers.iter().find(|seat| collide(token, drawn.seating.body(seat)));
        findings.check("no message covers a server", server.is_none(), &(token, server));
        let is_covered = |area: Rect| area.grown(-0.2).overlaps(token) && !token.contains(area);
        let label = drawn.labels().into_iter().find(|(_, area)| is_covered(*area));
        findings.check("no message covers a label", label.is_none(), &(token, label));
    }
}

/// Returns the points of each piece of the lines with a name.
fn lines(drawn: &Picture, name: &str) -> Vec<Vec<Point>> {
    let points = |piece: &str| {
        let numbers: Vec<f64> = piece.split(['L', 'Q', ' ', 'z']).filter_map(|number| number.parse().ok()).collect();
        numbers.chunks(2).map(|pair| point(pair[0], pair[1])).collect()
    };
    shapes(drawn, Layer::Links, name).flat_map(|shape| reading::path(shape).split('M').skip(1).map(points)).collect()
}

/// Returns the server or client that a line's end is nearest to.
fn nearest(seating: &Seating, at: Point) -> Place {
    let servers = seating.servers.iter().map(|seat| (Place::Server(seat.id), seating.body(seat)));
    let clients = seating.clients.iter().map(|(id, card)| (Place::Client(*id), *card));
    let distance = |area: Rect| super::layout::distance(at, area);
    servers.chain(clients).min_by(|one, other| distance(one.1).total_cmp(&distance(other.1))).unwrap().0
}

fn check_arrows(findings: &mut Findings, moment: &Moment<'_>, drawn: &Picture) {
    let tips = lines(drawn, "arrowhead");
    let rests = lines(drawn, "untravelled");
    let mut arrows = Vec::new();
    for line in lines(drawn, "trail") {
        let end = *line.last().unwrap();
        let arrives = tips.iter().map(|tip| tip[1]).filter(|tip| tip.distance(end) < 0.3);
        let goes_on = rests.iter().filter(|rest| rest[0].distance(end) < 0.3).map(|rest| *rest.last().unwrap());
        for receiver in arrives.chain(goes_on) {
            arrows.push(((nearest(&drawn.seating, line[0]), nearest(&drawn.seating, receiver)), line.clone()));
        }
    }
    for (ends, line) in &arrows {
        let is_real = moment.messages.iter().any(|message| (message.from, message.to) == *ends);
        findings.check("an arrow is a message", is_real, ends);
        let others = drawn.seating.servers.iter().filter(|seat| ![ends.0, ends.1].contains(&Place::Server(seat.id)));
        let crossed = others.map(|seat| drawn.seating.body(seat)).find(|body| runs_through(line, body.grown(-1.0)));
        findings.check("an arrow crosses no server", crossed.is_none(), &(ends, crossed));
    }
    for (id, token) in &drawn.messages {
        let message = moment.messages.iter().find(|message| message.id == *id).unwrap();
        let mut own = arrows.iter().filter(|(ends, _)| *ends == (message.from, message.to));
        let has_arrow = own.any(|(_, line)| runs_through(line, token.grown(2.0)));
        findings.check("a message has an arrow from its sender to its receiver", has_arrow, message);
    }
    let is_named = drawn.labels().iter().any(|(label, _)| label.name == "exchange");
    findings.check("the heading names the exchange", is_named || drawn.messages.is_empty(), &());
}

/// Returns true if a line touches a disc or pill.
fn runs_through(line: &[Point], pill: Rect) -> bool {
    let straight = (pill.width() - pill.height()) / 2.0;
    let mut core = (-8..=8).map(|step| pill.centre().plus(straight * f64::from(step) / 8.0, 0.0));
    core.any(|at| line.windows(2).any(|ends| at.off(ends[0], ends[1]) <= pill.height() / 2.0))
}

fn check_key(findings: &mut Findings, drawn: &Picture) {
    let groups = reading::groups(drawn);
    let key = groups.iter().find(|(group, _)| group.subject == Subject::Part("legend")).unwrap().0;
    let words = reading::texts(key, "").join(" | ");
    let count = |layer, name| shapes(drawn, layer, name).count();
    let hollow_dots = count(Layer::Messages, "hollow");
    let signs: [(&str, bool, &[&str]); 9] = [
        ("a dot", count(Layer::Messages, "token") > hollow_dots, &["heartbeat", "request"]),
        ("a hollow dot", hollow_dots > 0, &["reply"]),
        ("a held message", count(Layer::Messages, "held") > 0, &["delayed"]),
        ("a lost message", count(Layer::Links, "untravelled") > 0, &["lost", "cut"]),
        ("a queue", drawn.labels().iter().any(|(label, _)| label.name == "queued"), &["×"]),
        ("a stream", count(Layer::Links, "stream") > 0, &["stream"]),
        ("a slow link", count(Layer::Links, "slow-link") > 0, &["slow link"]),
        ("a cut link", count(Layer::Links, "cut") > 0, &["cut"]),
        ("a consistency check", count(Layer::Logs, "check-passes") + count(Layer::Logs, "check-fails") > 0, &["match"]),
    ];
    for (sign, _, meanings) in signs.into_iter().filter(|(_, is_drawn, _)| *is_drawn) {
        findings.see(sign);
        findings.check("each sign is in the key", meanings.iter().any(|it| words.contains(it)), &(sign, &words));
    }
}

/// Calls a function for each frame of a run in motion, with 200 µs between frames.
fn film(lines: &str, until: Time, view: View<'_>, mut visit: impl FnMut(&Moment<'_>, &Picture)) {
    let mut played = Played::new(parse(&format!("raft 1\n{lines}")).unwrap().scenario);
    for time in (0..until.0).step_by(200).map(Time) {
        played.advance(time);
        let moment = played.moment();
        if !moment.messages.is_empty() {
            visit(&moment, &picture(&moment, &view));
        }
    }
}

fn moving((width, height): (f64, f64), arrangement: Arrangement) -> View<'static> {
    let mut view = View::new(width, height, arrangement);
    view.is_moving = true;
    view.is_phone = width < 400.0;
    view.has_idle_clients = true;
    view
}

/// Returns the tokens that have words and their full size, each with its message.
fn readable<'m>(moment: &'m Moment<'m>, drawn: &Picture) -> Vec<(&'m MessageState<'m>, String, Rect)> {
    let mut all = Vec::new();
    for (group, origin) in reading::groups(drawn) {
        let words = ["kind", "cmd", "queued"].map(|name| reading::texts(group, name)).concat().join(" ");
        if let Some(message) = moment.messages.iter().find(|it| group.subject == Subject::Message(it.id))
            && !words.is_empty()
            && group.scale == 1.0
        {
            all.push((message, words, reading::area(reading::face(group)).moved(origin)));
        }
    }
    all
}

#[test]
fn tokens_seldom_overlap_in_an_election_and_a_write() {
    for (device, size) in SIZES {
        let (mut frames, mut crowded) = (0, 0);
        for leader in 1..=5 {
            let run = format!("seed {leader}\nat 0ms timeout S{leader}\nat 85ms write x=1 to S{leader}");
            film(&run, Time::millis(170), moving(size, Arrangement::Rows), |moment, drawn| {
                let tokens: Vec<Rect> = readable(moment, drawn).into_iter().map(|(.., area)| area).collect();
                frames += usize::from(!tokens.is_empty());
                crowded += usize::from(overlapping(&tokens).is_some());
            });
        }
        println!("{device}: tokens with words overlap in {crowded} of {frames} frames");
        assert!(frames > 1_000 && crowded * 20 < frames, "{device}: {crowded} of {frames}");
    }
}

#[test]
fn a_broadcast_has_one_form_for_its_whole_flight() {
    let run = "set latency 10ms\nat 0ms timeout S2\nat 40ms write x=1 to S2";
    for (size, arrangement, vote, append) in [
        ((1_248.0, 540.0), Arrangement::Ring, "RequestVote", ["AppendEntries no-op", "AppendEntries x=1"]),
        (DESKTOP, Arrangement::Rows, "vote?", ["no-op", "x=1"]),
        (PHONE, Arrangement::Rows, "vote?", ["no-op", "x=1"]),
    ] {
        let mut seen = BTreeSet::new();
        film(run, Time::millis(70), moving(size, arrangement), |moment, drawn| {
            for (message, words, _) in readable(moment, drawn) {
                if matches!(message.kind, MessageKind::Vote | MessageKind::Append | MessageKind::AppendReply) {
                    seen.insert(words);
                }
            }
        });
        let replies = if arrangement == Arrangement::Ring { ["stored"; 2] } else { ["entry 1", "entry 2"] };
        assert_eq!(seen, [vote, append[0], append[1], replies[0], replies[1]].map(String::from).into(), "{size:?}");
    }
}

#[test]
fn the_heading_stays_the_same_while_the_replies_return() {
    let mut details = Vec::new();
    let run = "set latency 10ms\nat 0ms timeout S2";
    film(run, Time::millis(40), moving(DESKTOP, Arrangement::Rows), |_, drawn| {
        let labels = drawn.labels().into_iter().filter(|(label, _)| label.name.starts_with("exchange"));
        details.push(labels.map(|(label, _)| label.words.as_str()).collect::<Vec<_>>().join(" "));
    });
    details.dedup();
    assert_eq!(details, ["RequestVote from S2", "AppendEntries from S2: entry 1"]);
}

#[test]
fn a_token_grows_out_of_its_sender_and_moves_without_a_jump() {
    for servers in [3, 5, 9] {
        for (size, arrangement) in
            [(DESKTOP, Arrangement::Ring), (DESKTOP, Arrangement::Rows), (PHONE, Arrangement::Rows)]
        {
            let run = format!(
                "servers {servers}\nset latency 30ms\nset heartbeat 140ms\nat 0ms timeout S2\nat 95ms write x=1 to S2"
            );
            let mut places: BTreeMap<u64, Rect> = BTreeMap::new();
            film(&run, Time::millis(190), moving(size, arrangement), |moment, drawn| {
                for (message, (id, area)) in moment.messages.iter().zip(&drawn.messages) {
                    let is_smooth = match places.insert(*id, *area) {
                        Some(before) => before.centre().distance(area.centre()) <= 15.0,
                        None => area.height() < 11.0 && nearest(&drawn.seating, area.centre()) == message.from,
                    };
                    assert!(is_smooth, "{servers} servers, {size:?}, {arrangement:?}: {message:?} at {area:?}");
                }
            });
            assert!(places.len() > 6 * (servers - 1));
        }
    }
}

#[test]
fn a_token_has_its_words_down_to_9_px_and_is_then_a_dot() {
    for (size, least_tenths) in [(DESKTOP, 7), (PHONE, 8)] {
        let mut has_dot = false;
        let mut scales = BTreeSet::new();
        film(
            "set latency 10ms\nat 0ms timeout S2",
            Time::millis(20),
            moving(size, Arrangement::Rows),
            |moment, drawn| {
                let tokens =
                    reading::groups(drawn).into_iter().filter(|(it, _)| matches!(it.subject, Subject::Message(_)));
                let worded: Vec<_> = tokens.collect();
                assert!(
                    worded.iter().all(|(it, _)| reading::text(it, "kind").or(reading::text(it, "merged")).is_some())
                );
                assert_eq!(drawn.messages.len(), moment.messages.len());
                drawn.visit(&mut |mark, _, _| has_dot |= matches!(mark, Mark::Shape(shape) if shape.name == "token"));
                scales.extend(worded.iter().map(|(group, _)| (group.scale * 10.0).round() as u32));
            },
        );
        assert_eq!((scales.first(), scales.last()), (Some(&least_tenths), Some(&10)), "{size:?}");
        assert!(has_dot, "{size:?}");
    }
}

#[test]
fn a_reply_travels_evenly_over_a_trunk() {
    let mut heights = Vec::new();
    film("set latency 10ms\nat 0ms timeout S1", Time::millis(20), moving(PHONE, Arrangement::Rows), |moment, drawn| {
        let is_watched = |it: &&MessageState<'_>| it.from.to_string() == "S5" && (0.35..0.65).contains(&it.share);
        if let Some(reply) = moment.messages.iter().find(is_watched) {
            heights.push(drawn.messages.iter().find(|(id, _)| *id == reply.id).unwrap().1.centre().y);
        }
    });
    let steps: Vec<f64> = heights.windows(2).map(|pair| pair[0] - pair[1]).collect();
    assert!(steps.len() > 10 && steps.iter().all(|step| *step > 1.0 && (step - steps[0]).abs() < 0.1), "{steps:?}");
}

#[test]
fn rival_candidates_have_a_line_each_and_their_requests_name_them() {
    let run = "servers 4\nset latency 10ms\nat 0ms timeout S1\ntimeout S2";
    let mut words = BTreeSet::new();
    film(run, Time::millis(10), moving(DESKTOP, Arrangement::Ring), |moment, drawn| {
        words.extend(readable(moment, drawn).into_iter().map(|(it, words, _)| format!("{}: {words}", it.from)));
        let line = |ends: &str| {
            let ends_of = |line: &Vec<Point>| [line[0], line[1]].map(|end| nearest(&drawn.seating, end).to_string());
            lines(drawn, "trail").into_iter().find(|line| ends_of(line).join(">") == ends).unwrap()
        };
        let (there, back) = (line("S1>S2"), line("S2>S1"));
        assert!(there[0].off(back[0], back[1]) > 13.0);
    });
    assert_eq!(words, ["S1: vote S1?", "S2: vote S2?"].map(String::from).into());
}

#[test]
fn a_token_or_cross_between_two_servers_is_not_beside_the_role_of_a_third() {
    let mut seen = 0;
    visit_stops(&|name| ["demo=raft-or-paxos", "lesson=returning-server"].contains(&name), &mut |stop| {
        let drawn = picture(&stop.moment, &stop.view(DESKTOP));
        let [first, second, _] = drawn.seating.servers[..] else { panic!("three servers") };
        // A wall changes the order of the rows.
        if !drawn.seating.has_ring_beside_logs() || second.at.x > first.at.x {
            return;
        }
        let crosses = shapes(&drawn, Layer::Links, "fault").map(reading::area);
        for area in tokens(&drawn).into_iter().chain(crosses).filter(|it| (it.centre().x - first.at.x).abs() < 30.0) {
            seen += 1;
            assert!((area.centre().y - second.at.y).abs() > 20.0, "{} at stop {}", stop.name, stop.number);
        }
    });
    assert!(seen > 4, "{seen}");
}

#[test]
fn a_queue_on_one_link_is_one_token_with_a_count() {
    let run = "servers 3\nclients 3\nset latency 10ms\nset replication pipelined\nat 0ms timeout S1\n\
        at 40ms write a=1 to S1\nat 41ms write b=2 by C2 to S1\nat 42ms write c=3 by C3 to S1";
    let mut words = Vec::new();
    film(run, Time::millis(56), moving(DESKTOP, Arrangement::Rows), |moment, drawn| {
        words = readable(moment, drawn).into_iter().map(|(_, words, _)| words).collect();
    });
    assert_eq!(words, ["2–4 (3×)"; 2]);
}

#[test]
fn a_message_whose_link_is_cut_in_flight_ends_at_the_wall() {
    let run = "set latency 10ms\nat 0ms timeout S1\nat 1ms partition S1 S2 | S3 S4 S5";
    for size in [DESKTOP, PHONE] {
        let mut lowest = f64::MIN;
        film(run, Time::millis(10), moving(size, Arrangement::Rows), |_, drawn| {
            if let Some(wall) = drawn.seating.wall_above(raft_core::ServerId(3)) {
                lowest = drawn.messages.iter().map(|(_, area)| area.centre().y - wall).fold(lowest, f64::max);
            }
        });
        assert!(lowest.abs() < 1.0, "{size:?}: {lowest} px past the wall");
    }
}

#[test]
fn the_whiteboard_draws_the_messages_of_a_heavy_load_and_no_flow() {
    let mut played = Played::new(parse("raft 1\nset load 500/s\nat 0ms timeout S1").unwrap().scenario);
    let mut view = View::new(DESKTOP.0, DESKTOP.1, Arrangement::Rows);
    view.is_whiteboard = true;
    played.advance(Time::millis(190));
    let drawn = picture(&played.moment(), &view);
    assert!(lines(&drawn, "entry-flow").is_empty());
    assert!(!drawn.messages.is_empty());
}

#[test]
fn a_heavy_load_is_a_flow_to_each_running_follower_and_an_election_is_still_drawn() {
    let run = "raft 1\nset load 500/s\nat 0ms timeout S1\nat 100ms crash S4\nat 200ms timeout S2";
    let mut played = Played::new(parse(run).unwrap().scenario);
    let view = moving(DESKTOP, Arrangement::Rows);
    played.advance(Time::millis(190));
    let drawn = picture(&played.moment(), &view);
    let ends = |line: Vec<Point>| format!("{}>{}", nearest(&drawn.seating, line[0]), nearest(&drawn.seating, line[1]));
    assert_eq!(
        lines(&drawn, "entry-flow moving").into_iter().map(ends).collect::<Vec<_>>(),
        ["S1>S2", "S1>S3", "S1>S5"]
    );
    assert_eq!(drawn.messages, []);
    played.advance(Time::millis(205));
    assert_eq!(picture(&played.moment(), &view).messages.len(), 4);
}

#[test]
fn a_paused_or_slow_load_has_single_messages_if_they_are_few_and_keeps_its_look() {
    let paused = View::new(DESKTOP.0, DESKTOP.1, Arrangement::Rows);
    let mut slow = moving(DESKTOP, Arrangement::Rows);
    slow.is_slow_motion = true;
    for (mode, load, are_few) in [
        ("stop-and-wait", 100, true),
        ("stop-and-wait", 3_000, true),
        ("pipelined", 200, true),
        ("streaming", 200, true),
        ("pipelined", 1_000, false),
    ] {
        let run = format!("raft 1\nset replication {mode}\nset load {load}/s\nat 0ms timeout S1");
        let mut played = Played::new(parse(&run).unwrap().scenario);
        for millis in (200..500).step_by(7) {
            played.advance(Time::millis(millis));
            let moment = played.moment();
            for (view, flow) in [(&paused, "entry-flow"), (&slow, "entry-flow moving")] {
                let drawn = picture(&moment, view);
                let look = (drawn.messages.len(), lines(&drawn, flow).len());
                let expected = if are_few { (moment.messages.len(), 0) } else { (0, 4) };
                assert_eq!(look, expected, "{mode}, {load}/s, {millis} ms");
                assert!(drawn.messages.len() <= 48, "{mode} turns into specks at {millis} ms");
            }
        }
    }
}

#[test]
fn a_growing_log_moves_no_server() {
    for (_, size) in SIZES {
        let run = format!("raft 1\nat 0ms timeout S1\n{}", "after 100ms write x=1\n".repeat(20));
        let mut played = Played::new(parse(&run).unwrap().scenario);
        let mut view = moving(size, Arrangement::Rows);
        view.has_wide_lane = true;
        let first = Seating::of(&played.moment(), &view);
        played.advance(Time::seconds(3));
        assert_eq!(Seating::of(&played.moment(), &view).servers, first.servers);
    }
}

#[test]
fn the_head_of_a_row_has_a_long_name() {
    let played = Played::new(parse("raft 1\nservers 3").unwrap().scenario);
    let names = ["Frankfurt", "Singapore", "Virginia"];
    let mut moment = played.moment();
    for (server, name) in moment.servers.iter_mut().zip(names) {
        server.name = Some(name);
    }
    for arrangement in [Arrangement::Rows, Arrangement::Logs] {
        let drawn = picture(&moment, &View::new(880.0, 400.0, arrangement));
        let heads = drawn.labels().into_iter().filter(|(label, _)| label.name == "row-name");
        assert_eq!(heads.map(|(label, _)| label.words.as_str()).collect::<Vec<_>>(), names);
    }
}
