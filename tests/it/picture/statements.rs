//! Stops at which the picture could say something else than the run does.

use raft_library::scenarios::find;
use raft_sim::world::client::Verdict;
use raft_sim::world::kv_store::{Operation, Outcome};
use raft_sim_picture::marks::Subject;
use raft_sim_picture::picture;

use super::reading;
use super::stops::{ShownStop, visit_stops, visit_story};

const SIZES: [(f64, f64); 3] = [(880.0, 544.0), (624.0, 300.0), (374.0, 490.0)];

/// Returns the words of each token at a stop of a story, in all sizes. A tick or a cross comes first.
fn tokens(name: &str, number: usize) -> Vec<String> {
    let mut all = Vec::new();
    visit_story(&format!("demo={name}"), find(name).unwrap().text, &mut |stop| {
        for size in SIZES.into_iter().filter(|_| stop.number == number) {
            let drawn = picture(&stop.moment, &stop.view(size));
            let groups = reading::groups(&drawn);
            for (token, _) in groups.iter().filter(|(group, _)| matches!(group.subject, Subject::Message(_))) {
                let is_tick = reading::shapes(token).nth(1).map(|sign| reading::path(sign).contains("l3 3"));
                let sign = is_tick.map_or("", |is_tick| if is_tick { "✓" } else { "✕" });
                all.push(format!("{sign}{}", reading::text(token, "kind").unwrap_or_default()));
            }
        }
    });
    all
}

#[test]
fn a_refused_write_has_a_cross() {
    let tokens = tokens("lock-holder-stalls-fixed", 4);
    assert!(tokens.contains(&"✕refused".into()) && !tokens.iter().any(|it| it.starts_with('✓')), "{tokens:?}");
}

#[test]
fn a_pre_vote_is_not_called_a_vote() {
    let tokens = tokens("rolling-upgrade-fixed", 2);
    assert!(tokens.contains(&"pre-vote?".into()) && !tokens.contains(&"vote?".into()), "{tokens:?}");
}

#[test]
fn the_bars_of_a_load_give_way_only_to_a_snapshot_that_is_sent() {
    let stops_with_bars = |text: &str| {
        let mut numbers = Vec::new();
        visit_story("", text, &mut |stop| {
            let drawn = picture(&stop.moment, &stop.view(SIZES[0]));
            numbers.extend(drawn.labels().iter().any(|(label, _)| label.name == "lag").then_some(stop.number));
        });
        numbers
    };
    assert_eq!(stops_with_bars("raft 1\nset load 200/s\nat 0ms timeout S1\nat 200ms stop No snapshot here."), [1]);
    assert_eq!(stops_with_bars(find("snapshot-cycle").unwrap().text), [1]);
}

/// Returns true if a reader without a mark of harm hears one value, while a writer hears that another one is saved.
fn looks_like_a_lost_write(stop: &ShownStop<'_>) -> bool {
    let clients = || stop.moment.clients.iter().filter(|client| !client.is_wronged);
    clients().any(|reader| {
        let Some(Verdict::Ok(Outcome::Value(heard))) = reader.verdict else { return false };
        clients().any(|writer| match (writer.operation, writer.verdict) {
            (Some(Operation::Set { value, .. }), Some(Verdict::Ok(_))) => heard.as_ref() != Some(value),
            _ => false,
        })
    })
}

#[test]
fn the_happy_ending_of_a_chapter_has_no_old_answer_beside_a_saved_write() {
    let mut hearing = Vec::new();
    visit_stops(&|name| name == "lesson=three-to-five", &mut |stop| {
        assert!(!looks_like_a_lost_write(stop), "{} at stop {}", stop.name, stop.number);
        let hears = stop.moment.clients.iter().any(|it| matches!(it.verdict, Some(Verdict::Ok(Outcome::Value(_)))));
        hearing.push((stop.caption.contains("C2 hears"), hears));
    });
    assert!(hearing.contains(&(true, true)) && !hearing.contains(&(true, false)), "{hearing:?}");
}
