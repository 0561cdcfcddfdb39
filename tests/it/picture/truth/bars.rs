//! Under heavy load, the bars and their numbers agree with the logs.

use raft_core::{Index, Time};
use raft_sim::scenario::{Protocol, parse};
use raft_sim::world::World;
use raft_sim::world::node_host::Server;
use raft_sim_picture::description::in_words;
use raft_sim_picture::marks::Subject;
use raft_sim_picture::{Arrangement, Picture, View, picture};

use super::super::{layout, reading};
use super::past::Past;
use super::{Findings, Played, SIZES};

/// A follower falls far behind, an old leader keeps entries that never count, and the cluster is overloaded.
const RUN: &str = "raft 1\nservers 5\nset latency 10ms..20ms\nset replication pipelined\nset ordered-links on\n\
    set backtrack term\nset load 3000/s\nat 0ms timeout S1\nat 300ms crash S4\nat 2s isolate S1\nat 2800ms heal\n\
    at 3200ms set replication stop-and-wait\n";

#[test]
fn the_bars_of_a_heavy_load_are_true_legible_and_described() {
    let mut findings = Findings::default();
    let mut played = Played::new(parse(RUN).unwrap().scenario);
    let mut scales = [const { None }; SIZES.len()];
    for tenth in 1..=40 {
        played.advance(Time::millis(100 * tenth));
        let moment = played.moment();
        for ((width, height), scale) in SIZES.into_iter().zip(&mut scales) {
            findings.place = format!("{}, {width} px", played.world().now());
            let mut view = View::new(width, height, Arrangement::Rows);
            view.is_phone = width < 400.0;
            let drawn = picture(&moment, &view);
            check(&mut findings, &played, &drawn);
            layout::check_texts(&mut findings, &view, &drawn, &layout::texts(&drawn));
            let labels = drawn.labels();
            // A wall can change the size of the servers.
            if moment.cuts.is_empty() {
                let ticks: Vec<_> = labels
                    .iter()
                    .filter(|it| matches!(it.0.name, "distance" | "commit-name"))
                    .map(|it| it.0.clone())
                    .collect();
                findings.check(
                    "the scale is steady",
                    !ticks.is_empty() && *scale.get_or_insert(ticks.clone()) == ticks,
                    &ticks,
                );
            }
            for ((label, _), sentence) in labels.iter().filter(|it| it.0.name == "lag").zip(in_words(&moment)) {
                let number = label.words.split(' ').next().unwrap();
                findings.check(
                    "the description has the number",
                    sentence.contains(&format!(", {number} entr")),
                    &sentence,
                );
            }
        }
    }
    findings.conclude(&["waiting", "behind", "a log beyond the scale", "a log with wrong entries"]);
}

#[test]
fn the_bars_compare_the_entries_in_snapshots_after_a_violation() {
    let text = "raft 1\nservers 3\nrule majority = 1\nset snapshot-every 50\nset load 3000/s\nat 0ms timeout S1\n\
                at 100ms isolate S1\n";
    let mut findings = Findings::default();
    let mut played = Played::new(parse(text).unwrap().scenario);
    played.advance(Time::millis(800));
    assert!(!played.world().checker().violations().is_empty());

    check(&mut findings, &played, &picture(&played.moment(), &View::new(900.0, 400.0, Arrangement::Rows)));
    findings.conclude(&["a log with wrong entries"]);
}

#[test]
fn a_reader_who_goes_to_an_entry_sees_it_under_load() {
    let mut played = Played::new(parse(RUN).unwrap().scenario);
    played.advance(Time::millis(200));
    for (first_column, has_entries) in [(None, false), (Some(7), true), (Some(u64::MAX), false)] {
        let mut view = View::new(900.0, 400.0, Arrangement::Rows);
        view.first_column = first_column;
        let drawn = picture(&played.moment(), &view);
        assert_eq!(reading::groups(&drawn).iter().any(|it| matches!(it.0.subject, Subject::Entry(..))), has_entries);
    }
}

pub fn check(findings: &mut Findings, played: &Played, drawn: &Picture) {
    let world = played.world();
    // After a violation, a snapshot can have other entries than the committed ones.
    let past = (!world.checker().violations().is_empty()).then(|| Past::of_entries(&played.run));
    // `Past` follows an entry to the one before it, which needs Log Matching.
    let knows_entries = world.checker().violations().iter().all(|it| it.property().name() != "log-matching");
    findings.check("only a heavy load has bars", world.is_under_heavy_load(), &());
    let leaders =
        world.servers().iter().filter(|it| it.view().is_some_and(|view| view.role == raft_core::RoleName::Leader));
    let leader = leaders.max_by_key(|it| it.term());
    let model = leader.or(world.servers().iter().max_by_key(|it| it.log().last())).unwrap();
    let mut edges = Vec::new();
    for (row, _) in reading::groups(drawn) {
        let Subject::Log(id) = row.subject else { continue };
        let server = world.server(id).unwrap();
        let (word, done) = if leader.is_some_and(|leader| leader.id == id) {
            ("waiting", server.commit().0)
        } else {
            ("behind", shared_entries(findings, world, past.as_ref(), server, model))
        };
        findings.see(word);
        let expected = format!("{} {word}", model.log().last_index().0.saturating_sub(done));
        let shown = reading::text(row, "lag").unwrap().replace(',', "").replace("entries ", "");
        if knows_entries || word == "waiting" {
            findings.check(
                "a bar has the right number",
                reading::abbreviates(&shown, &expected),
                &(id, &shown, &expected),
            );
        }
        if server.log().last_index().0 > 0 && reading::shapes(row).all(|shape| shape.name != "bar-stored") {
            findings.see("a log beyond the scale");
        }
        for shape in reading::shapes(row) {
            match shape.name {
                "bar-stored" => edges.push((server.log().last_index(), reading::area(shape).right)),
                "bar-known" => edges.push((server.commit(), reading::area(shape).right)),
                "commit-line" => edges.push((world.checker().committed(), reading::number(&reading::path(shape)[1..]))),
                _ => {}
            }
        }
    }
    let is_ordered = edges.iter().all(|one| edges.iter().all(|other| one.0 > other.0 || one.1 < other.1 + 0.11));
    findings.check("the bars and the line are in the order of their indexes", is_ordered, &edges);
}

fn shared_entries(findings: &mut Findings, world: &World, past: Option<&Past>, one: &Server, other: &Server) -> u64 {
    let end = one.log().last_index().min(other.log().last_index()).0;
    let term = |server: &Server, n| {
        let compacted = || match past {
            Some(past) => past.term_in(server.log(), Index(n)),
            None => world.checker().committed_term(Index(n)),
        };
        server.log().term(Index(n)).or_else(compacted)
    };
    let differs = |n: &u64| term(one, *n).zip(term(other, *n)).is_some_and(|(own, theirs)| own != theirs);
    match (1..=end).find(differs) {
        Some(first) if world.protocol() == Protocol::Raft => {
            findings.see("a log with wrong entries");
            first - 1
        }
        _ => end,
    }
}
