//! The subject of a picture gets its room: clients are near their servers, a ring is round, and logs are legible.

use raft_core::{ServerId, Time};
use raft_library::scenarios::find;
use raft_sim::scenario::parse;
use raft_sim::world::network::Place;
use raft_sim_picture::geometry::{Curve, Point, point};
use raft_sim_picture::marks::{Mark, Subject};
use raft_sim_picture::mentions::{Mention, stressed};
use raft_sim_picture::{Arrangement, Moment, Picture, Seating, View, draw, is_told_without_logs, picture, text};

use super::layout::check_layout;
use super::runs::Played;
use super::stops::{ShownStop, visit_stops};
use super::{Findings, reading};

const DESKTOP: (f64, f64) = (880.0, 544.0);
const EMBED: (f64, f64) = (624.0, 300.0);
const PHONE: (f64, f64) = (374.0, 480.0);

fn played(lines: &str, milliseconds: u64) -> Played {
    let mut played = Played::new(parse(&format!("raft 1\nset latency 10ms\n{lines}\n")).unwrap().scenario);
    played.advance(Time::millis(milliseconds));
    played
}

fn view((width, height): (f64, f64), arrangement: Arrangement) -> View<'static> {
    let mut view = View::new(width, height, arrangement);
    view.is_phone = width < 400.0;
    view
}

fn at_stop(name: &str, number: usize, check: &dyn Fn(&ShownStop<'_>)) {
    let mut is_found = false;
    visit_stops(&|it| name.split('/').next() == Some(it), &mut |stop| {
        if stop.name == name && stop.number == number {
            is_found = true;
            check(stop);
        }
    });
    assert!(is_found, "{name} has no stop {number}");
}

fn points(line: Curve) -> impl Iterator<Item = Point> {
    (0..=100).map(move |step| line.at(f64::from(step) / 100.0))
}

fn is_straight(line: Curve) -> bool {
    points(line).all(|at| at.off(line.at(0.0), line.at(1.0)) < 0.5)
}

fn line_of_client(seating: &Seating, client: usize, server: u32) -> Curve {
    seating.route(Place::Client(seating.clients[client].0), Place::Server(ServerId(server)), false).unwrap()
}

#[test]
fn a_client_sits_in_the_row_of_its_server_and_has_a_straight_line() {
    at_stop("demo=minority-leader-and-heal", 4, &|stop| {
        let seating = Seating::of(&stop.moment, &stop.view(DESKTOP));
        assert!(seating.has_ring_beside_logs());
        for (client, server) in [(0, 1), (1, 4)] {
            assert_eq!(seating.clients[client].1.centre().y.round(), seating.servers[server - 1].at.y.round());
            assert!(is_straight(line_of_client(&seating, client, server as u32)));
        }
    });
}

#[test]
fn with_less_room_a_client_takes_a_corner_of_the_ring_and_only_then_stays_above() {
    for server in 1..=3 {
        let run = played(&format!("servers 3\nat 0ms timeout S{server}\nat 50ms write x=1 to S{server}"), 55);
        let seating = Seating::of(&run.moment(), &view(EMBED, Arrangement::Rows));
        let (card, corner) = (seating.clients[0].1, seating.body(&seating.servers[if server == 3 { 2 } else { 0 }]));
        assert!(seating.has_ring_beside_logs() && card.right < corner.left, "S{server}");
        assert!((corner.top..corner.bottom).contains(&card.centre().y), "S{server}");
        assert!(is_straight(line_of_client(&seating, 0, server)), "S{server}");

        let seating = Seating::of(&run.moment(), &view(PHONE, Arrangement::Rows));
        assert!(seating.clients[0].1.bottom < seating.body(&seating.servers[0]).top);
    }
}

#[test]
fn the_line_of_a_client_follows_no_edge_and_crosses_no_server() {
    let mut findings = Findings::default();
    for (servers, clients) in [(3, 1), (3, 2), (4, 2), (5, 1), (5, 2), (5, 3), (7, 2), (9, 2)] {
        for fault in ["heal", "isolate S2"] {
            let writes: String = (1..=clients).map(|n| format!("write x={n} to S{n} by C{n}\n")).collect();
            let run = played(&format!("servers {servers}\nclients {clients}\nat 0ms {fault}\n{writes}"), 5);
            for size in [(1_248.0, 538.0), DESKTOP, (700.0, 420.0), EMBED, PHONE] {
                for arrangement in [Arrangement::Rows, Arrangement::Ring] {
                    findings.place =
                        format!("{servers} servers, {clients} clients, {fault}, {size:?}, {arrangement:?}");
                    check_layout(&mut findings, &run.moment(), &view(size, arrangement));
                    check_lines(&mut findings, &Seating::of(&run.moment(), &view(size, arrangement)));
                }
            }
        }
    }
    findings.conclude(&["a line keeps off the edge"]);
}

fn check_lines(findings: &mut Findings, seating: &Seating) {
    for (client, seat) in (0..seating.clients.len()).flat_map(|n| seating.servers.iter().map(move |seat| (n, seat))) {
        let line = line_of_client(seating, client, seat.id.0);
        let near_edge: Vec<f64> = points(line).filter(|at| at.x < 30.0).map(|at| at.y).collect();
        let along = near_edge.first().zip(near_edge.last()).map_or(0.0, |(first, last)| (last - first).abs());
        findings.check("a line keeps off the edge", along < 60.0, &(client, seat.id, line));
        let crossed = seating.servers.iter().find(|other| {
            let body = seating.body(other);
            let core = [-1.0, 1.0].map(|side| other.at.plus(side * (body.width() - body.height()) / 2.0, 0.0));
            points(line).any(|at| at.off(core[0], core[1]) < body.height() / 2.0)
        });
        findings.check("a line crosses no server", crossed.is_none(), &(client, seat.id, line, crossed));
    }
}

#[test]
fn a_wall_opens_only_for_the_line_of_a_client() {
    for (server, has_door) in [(1, false), (5, true)] {
        let run = played(&format!("at 0ms partition S1 S2 | S3 S4 S5\nwrite x=1 to S{server}"), 5);
        let drawn = picture(&run.moment(), &view(PHONE, Arrangement::Rows));
        let mut shapes = reading::groups(&drawn).into_iter().flat_map(|(group, _)| reading::shapes(group));
        assert_eq!(reading::path(shapes.find(|it| it.name == "wall").unwrap()).contains('m'), has_door);
    }
}

#[test]
fn a_ring_without_logs_is_round() {
    let sizes = [(DESKTOP, 9), ((732.0, 544.0), 9), ((624.0, 257.0), 4), (EMBED, 5), ((374.0, 447.0), 7)];
    for (size, most_servers) in sizes {
        for servers in 3..=most_servers {
            let run = played(&format!("servers {servers}\nat 0ms timeout S2"), 5);
            let seats = Seating::of(&run.moment(), &view(size, Arrangement::Ring)).servers;
            // The circle through the first and the last server has its centre on the axis of the ring.
            let (first, last) = (seats[0].at, seats[seats.len() - 1].at);
            let x = (last.x + seats[seats.len() - 2].at.x) / 2.0;
            let power = |at: Point| (at.x - x).powi(2) + at.y.powi(2);
            let centre = point(x, (power(last) - power(first)) / (2.0 * (last.y - first.y)));
            let radii = || seats.iter().map(|seat| seat.at.distance(centre));
            let (least, greatest) = (radii().fold(f64::MAX, f64::min), radii().fold(0.0, f64::max));
            assert!(least > 85.0 && greatest < 1.1 * least, "{servers} servers in {size:?}: {least}..{greatest}");
        }
    }
}

#[test]
fn only_a_story_that_speaks_of_neither_entries_nor_disks_is_told_without_logs() {
    let without = ["split-vote", "terms", "pre-vote", "rolling-upgrade"];
    for name in without.into_iter().chain(["longer-log", "figure-8", "write-and-commit", "vote-not-persisted"]) {
        let story = parse(find(name).unwrap().text).unwrap().scenario;
        assert_eq!(is_told_without_logs(&story), without.contains(&name), "{name}");
    }
    for (lines, expected) in [
        ("crash S1", false),
        ("note By logic, S1 wins.", true),
        ("note Logs differ.", false),
        ("note S1 has x=1.", false),
        ("note S1 wins.\nask \"Which entry is first?\" (one) two", false),
    ] {
        assert_eq!(
            is_told_without_logs(&parse(&format!("raft 1\nat 0ms {lines}")).unwrap().scenario),
            expected,
            "{lines}"
        );
    }
}

#[test]
fn an_author_who_asks_for_the_ring_gets_it_and_the_logs_fold() {
    let writes = "after 50ms write x=1\n".repeat(8);
    let given = "start S1 term 1 log 1 1 1 1 1 1 1 1 1 1 1 1\n";
    let mut findings = Findings::default();
    for start in ["", "servers 3\n", "servers 7\n", "set reads index\n", given] {
        let run = played(&format!("{start}at 0ms timeout S1\n{writes}"), 900);
        // The pictures of `like=raftscope` at 800×580, and of `view=ring,logs` at 640×475.
        for size in [(500.0, 532.0), (640.0, 355.0)] {
            findings.place = format!("{start:?} in {size:?}");
            let mut view = view(size, Arrangement::Rows);
            view.has_progress = true;
            view.insists_on_ring = true;
            let drawn = picture(&run.moment(), &view);
            let columns = drawn.columns;
            findings.check("it has the ring", drawn.seating.has_ring_beside_logs(), &());
            findings.check("it has the latest entry", columns.first + columns.count > columns.last, &columns);
            check_layout(&mut findings, &run.moment(), &view);
        }
    }
    findings.conclude(&["it has the ring"]);
}

/// Returns the term that each server states, or an empty text.
fn terms_of_servers(drawn: &Picture) -> Vec<&str> {
    let servers = reading::groups(drawn).into_iter().filter(|(group, _)| matches!(group.subject, Subject::Server(_)));
    servers.map(|(group, _)| reading::text(group, "term").unwrap_or("")).collect()
}

#[test]
fn long_logs_get_the_width_of_a_phone_and_keep_their_flags_and_the_terms_that_differ() {
    at_stop("demo=figure-7", 4, &|stop| {
        let view = stop.view((374.0, 347.0));
        let drawn = picture(&stop.moment, &view);
        let groups = reading::groups(&drawn);
        let mut entries = groups.iter().filter(|(group, _)| matches!(group.subject, Subject::Entry(..)));
        assert!(entries.all(|(entry, _)| reading::area(reading::face(entry)).width() >= 16.0));
        assert!(drawn.columns.first == 1 && drawn.columns.count >= 12, "{:?}", drawn.columns);
        assert!(groups.iter().flat_map(|(group, _)| reading::shapes(group)).any(|shape| shape.name == "next-index"));
        assert_eq!(terms_of_servers(&drawn), ["t8", "", "", "", "", "", ""]);

        let mut behind = stop.moment.clone();
        behind.servers[5].term.0 = 4;
        assert_eq!(terms_of_servers(&picture(&behind, &view)), ["t8", "", "", "", "", "t4", ""]);
    });
    at_stop("demo=figure-7", 1, &|stop| {
        assert_eq!(
            terms_of_servers(&picture(&stop.moment, &stop.view(PHONE))),
            ["t8", "t6", "t4", "t6", "t7", "t4", "t3"]
        );
    });
}

#[test]
#[ignore = "long: each stop of each story and chapter"]
fn folding_hides_no_entry_that_a_caption_names() {
    check_folding(&|_| true);
}

#[test]
fn folding_hides_neither_a_lost_write_nor_two_entries_that_a_caption_compares() {
    for (name, number) in [("lesson=three-to-five", 4), ("lesson=three-to-five/old-approve", 7)] {
        at_stop(name, number, &|stop| {
            for size in [(992.0, 536.0), PHONE] {
                let drawn = picture(&stop.moment, &stop.view(size));
                let groups = reading::groups(&drawn);
                let mut entries =
                    groups.iter().filter(|it| matches!(it.0.subject, Subject::Entry(..) | Subject::Replaced(_)));
                assert!(entries.any(|it| reading::text(it.0, "cmd") == Some("x=2")), "{name} in {size:?}");
            }
        });
    }
    check_folding(&|name| name == "demo=lease-clock-skew");
}

fn check_folding(is_wanted: &dyn Fn(&str) -> bool) {
    let mut findings = Findings::default();
    visit_stops(is_wanted, &mut |stop| {
        // In the viewer, the facts of a violation lead the picture instead of the caption.
        if stop.name.starts_with("demo=") && stop.moment.shows_violation() {
            return;
        }
        for size in [DESKTOP, EMBED, PHONE] {
            findings.place = format!("{} stop {}, {size:?}: {}", stop.name, stop.number, stop.caption);
            let drawn = picture(&stop.moment, &stop.view(size));
            if drawn.columns.count == 0 {
                continue;
            }
            let groups = reading::groups(&drawn);
            let has_cell = |index: &u64| {
                groups.iter().any(|(it, _)| matches!(it.subject, Subject::Entry(at, _) if at.index.0 == *index))
            };
            for mention in stressed(&stop.caption) {
                let indexes = indexes_of(&stop.moment, &mention);
                let is_only_heard =
                    matches!(&mention, Mention::Value(it) if stop.caption.contains(&format!("hears {it}")));
                if !indexes.is_empty() && !is_only_heard {
                    findings.check(
                        "a named entry is not folded",
                        indexes.iter().any(has_cell),
                        &(mention, drawn.columns),
                    );
                }
            }
        }
    });
    findings.conclude(&["a named entry is not folded"]);
}

/// Returns the indexes at which a log has an entry that a mention names.
fn indexes_of(moment: &Moment<'_>, mention: &Mention) -> Vec<u64> {
    let logs = moment.servers.iter().filter_map(|server| server.log);
    let entries = logs.flat_map(|log| (log.base().index.0 + 1..).zip(log.iter()));
    let named = entries.filter(|(index, entry)| match mention {
        Mention::Value(value) => text::caption(entry).as_str() == value,
        Mention::Entries(first, last, _) => (*first..=*last).contains(index),
        _ => false,
    });
    named.map(|(index, _)| index).collect()
}

/// Returns the height and the opacity of each wall.
fn walls(drawn: &Picture) -> Vec<(f64, f64)> {
    let mut all = Vec::new();
    for (group, _) in reading::groups(drawn) {
        for mark in &group.marks {
            if let Mark::Shape(shape) = mark
                && shape.name == "wall"
            {
                all.push((reading::starts(reading::path(shape)).next().unwrap().y + 4.0, group.opacity));
            }
        }
    }
    all
}

#[test]
fn rows_part_before_a_wall_appears_between_them() {
    for (before, after, walls_at_start) in [
        ("heal", "partition S1 S2 | S3 S4 S5", 0),
        ("heal", "partition S1 S4 | S2 S3 S5", 0),
        ("isolate S5", "partition S1 S2 | S3 S4 | S5", 1),
        ("isolate S5", "partition S1 S5 | S2 S3 S4", 0),
    ] {
        for (size, arrangement) in
            [(DESKTOP, Arrangement::Rows), (PHONE, Arrangement::Rows), (DESKTOP, Arrangement::Ring)]
        {
            let view = view(size, arrangement);
            let (before, after) = (played(&format!("at 0ms {before}"), 1), played(&format!("at 0ms {after}"), 1));
            let (from, to) = (Seating::of(&before.moment(), &view), Seating::of(&after.moment(), &view));
            let mut counts = Vec::new();
            for share in (1..=50).map(|step| f64::from(step) / 50.0) {
                let drawn = draw(&after.moment(), &view, to.clone().slid_from(&from, share), true);
                let visible: Vec<f64> = walls(&drawn).into_iter().filter(|it| it.1 > 0.0).map(|it| it.0).collect();
                for body in drawn.seating.servers.iter().map(|seat| drawn.seating.body(seat)) {
                    let is_cut = |y: &f64| (body.top - 4.0..body.bottom + 4.0).contains(y);
                    assert!(
                        !visible.iter().any(is_cut),
                        "{size:?}, {arrangement:?}, at {share}: {body:?}, {visible:?}"
                    );
                }
                counts.push(visible.len());
            }
            counts.dedup();
            assert_eq!(counts, [walls_at_start, walls(&picture(&after.moment(), &view)).len()]);
        }
    }
}
