//! At each stop of a story, each mark of the cluster and of both diagrams agrees with the run up to that stop.
//!
//! The expected values come from all records so far, and from the [`Past`] that the test notes after each move.

use std::sync::Arc;

use raft_library::scenarios::{BROKEN, FIXES, SHIPPED};
use raft_sim::explain::export::Chronicle;
use raft_sim::explain::storyboard::{Move, Walk};
use raft_sim::explore::Chance;
use raft_sim::scenario::{Action, Protocol, Scenario, format_action, parse};
use raft_sim::world::event_log::{Record, Trip, What};
use raft_sim_picture::description::in_words;
use raft_sim_picture::stop::Surface;
use raft_sim_picture::{Arrangement, picture};

use super::past::Past;
use super::{Case, diagrams, fates, logs, mechanisms, messages, servers};
use crate::picture::views::{self, SIZES};
use crate::picture::{Findings, random_stories, roles};

#[test]
fn each_mark_at_a_stop_of_a_random_story_agrees_with_the_run_so_far() {
    let mut findings = Findings::default();
    for seed in 0..effort::runs(2_000) {
        let has_diagram =
            check_story(&mut findings, &format!("random_stories::text({seed})"), &random_stories::text(seed));
        assert!(has_diagram, "seed {seed}");
    }

    #[rustfmt::skip]
    findings.conclude_random(&[
        "an open bar is its server's state", "a reply is drawn with its request", "Non-voter",
        "a stop shows the message that its step has delivered", "only a heartbeat and its reply are called heartbeat",
        "only a recorded loss is called lost", "a message on a cut link ends at a cross", "a doomed message",
        "a message stays on its side of a wall", "a rail has the copies on the disks", "a rail has the votes",
        "a snapshot instead of a copy", "a term above a column is that of all logs", "a rim shrinks while its timer runs",
        "a message that has changed a server has an arrow",
    ]);
}

#[test]
fn each_mark_at_a_stop_of_the_library_agrees_with_the_run_so_far() {
    let mut findings = Findings::default();
    for shipped in SHIPPED.iter().chain(BROKEN).chain(FIXES) {
        check_story(&mut findings, shipped.name, shipped.text);
    }
    findings.conclude(&["an open bar is its server's state", "a reply is drawn with its request"]);
}

/// Returns false if the story is too long for a sequence diagram.
fn check_story(findings: &mut Findings, name: &str, text: &str) -> bool {
    let story = Arc::new(parse(text).unwrap_or_else(|error| panic!("{name}: {error}")).scenario);
    let chronicle = Chronicle::of(&story);

    let mut walk = Walk::new(&story);
    let mut past = Past::starting_in(walk.world());
    let mut records = Vec::new();
    let mut arrivals = diagrams::Arrivals::default();
    let mut delivered = None;
    while walk.next_stop().is_some()
        && let Some(step) = walk.next()
    {
        past.add(&step, walk.world());
        arrivals.add(&step, walk.world());
        if !step.is_remark {
            delivered = delivered_by_hand(&story, &step);
        }
        records.extend(step.records);
        let Some(stop) = step.stop else { continue };

        let place = format!("{name}, stop {} at {}", stop + 1, walk.world().now());
        check_cluster(findings, &place, &walk, &records, &past);
        findings.place = place;
        if let Some(trip) = delivered {
            check_delivered(findings, &walk, &past, trip);
        }
        if walk.world().protocol() == Protocol::Raft {
            roles::check_stop(findings, &walk, &records);
        }
        // The diagram of such a story begins here.
        if stop == 0 && story.opens_at_first_stop() {
            arrivals = diagrams::Arrivals::default();
        }
        if let Some(chronicle) = &chronicle {
            diagrams::check_sequence(findings, chronicle, &walk, &records, &past, &arrivals);
        }
        arrivals.pass_stop();
    }
    chronicle.is_some()
}

/// Checks the rows with room for all marks, and one more view.
fn check_cluster(findings: &mut Findings, place: &str, walk: &Walk, records: &[Record], past: &Past) {
    let world = walk.world();
    let moment = walk.moment();
    let mut flights = world.flights();
    let ended = moment.messages.iter().filter_map(|message| walk.cause()?.ended_flight(message.id));
    flights.extend(ended);
    // The message that a stop follows can be in neither list.
    let knows_messages = walk.followed_message().is_none();

    let mut chance = Chance::new(world.events());
    let other_view = (*chance.pick(&[Arrangement::Ring, Arrangement::Rows]), *chance.pick(&SIZES[1..]));
    for (arrangement, size) in [(Arrangement::Rows, SIZES[0]), other_view] {
        let choices = walk.stop_picture(arrangement, String::from);
        let view = choices.view(&moment, Surface::Viewer, size);
        let drawn = picture(&moment, &view);
        findings.place = format!("{place}, {}", views::describe(&view));
        let case = Case { past, ..Case::new(world, records, &drawn) };

        servers::check_states(findings, &case);
        mechanisms::check_case(findings, &case);
        logs::check_terms_above(findings, &case);
        if knows_messages {
            messages::check_among(findings, &case, &flights);
        }
        fates::check(findings, &case);
    }

    let description: Vec<String> = in_words(&moment).into_iter().map(String::from).collect();
    fates::check_description(findings, records, &description);
}

fn delivered_by_hand(story: &Arc<Scenario>, step: &Move) -> Option<Trip> {
    let line = step.line?;
    let is_delivery = matches!(story.steps[line.step].actions[line.action], Action::Deliver(_));
    step.records.iter().find_map(|record| match record.what {
        What::Arrived(trip) if is_delivery => Some(trip),
        _ => None,
    })
}

/// Checks that a stop which asks for a message like the one just delivered shows that one. It may prefer news to a
/// heartbeat.
fn check_delivered(findings: &mut Findings, walk: &Walk, past: &Past, trip: Trip) {
    let choice = format!("point messages arrived {} from {} to {}", trip.kind, trip.from, trip.to);
    let step = &walk.story().steps[walk.present_stop().unwrap().line.step];
    let is_asked_for = step.actions.iter().any(|action| format_action(action) == choice);
    if is_asked_for && past.is_of_heartbeat(trip.id) == Some(false) {
        let choices = walk.stop_picture(Arrangement::Rows, String::from);
        let moment = walk.moment();
        let drawn = picture(&moment, &choices.view(&moment, Surface::Viewer, SIZES[0]));
        let is_shown = drawn.messages.iter().any(|(id, _)| *id == trip.id);
        findings.check("a stop shows the message that its step has delivered", is_shown, &(trip, &drawn.messages));
    }
}
