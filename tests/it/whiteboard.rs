//! The card of a message agrees with what its receiver does, and an author's words stay text.

mod editor;
mod laws;
mod proposal;
mod setup;

use std::collections::BTreeSet;
use std::sync::Arc;

use raft_core::{Message, ServerId, Time};
use raft_sim::explain::figure_2::on_arrival;
use raft_sim::explore::Chance;
use raft_sim::formats::export::{self, Excerpt};
use raft_sim::formats::slides::Deck;
use raft_sim::scenario::labels::{Labels, MAX_NAME};
use raft_sim::scenario::{Action, parse};
use raft_sim::world::World;
use raft_sim::world::broken_rules::Bug;
use raft_sim::world::event_log::Trace;
use raft_sim::world::network::{Flight, Parcel};
use raft_sim_picture::card::MessageFacts;

fn any_move(chance: &mut Chance) -> Action {
    let server = 1 + chance.below(4);
    let words = match chance.below(16) {
        0..=2 => format!("timeout S{server}"),
        3..=6 => format!("write x={} to S{server} by C{}", chance.below(9), 1 + chance.below(8)),
        7..=9 => format!("heartbeat S{server}"),
        10 => format!("crash S{server}"),
        11..=13 => format!("restart S{server}"),
        14 => format!("snapshot S{server}"),
        _ => chance.pick(&["add S4", "remove S2", "reconfigure S1 S3 S4", "drop all"]).to_string(),
    };
    let text = format!("raft 1\nservers 4\nclients 8\nat 0ms {words}");
    parse(&text).unwrap().scenario.steps.remove(0).actions.remove(0)
}

/// Compares a card with the worlds around its delivery.
fn check_card(card: &MessageFacts, flight: &Flight, before: &World, after: &World) {
    let id = flight.to.server().unwrap();
    let (old, new, verdict) = (before.server(id).unwrap(), after.server(id).unwrap(), card.verdict.to_string());
    let sent = after.flights().into_iter().filter(|it| it.id > before.flights_sent() && it.to == flight.from);
    let mut replies = sent.filter_map(|it| match &it.parcel {
        Parcel::Raft(envelope) => match envelope.message {
            Message::AppendAccepted { .. } => Some(true),
            Message::AppendRefused { .. } => Some(false),
            Message::RequestVoteReply { refused } => Some(refused.is_none()),
            _ => None,
        },
        _ => None,
    });
    let reply = replies.next();
    assert_eq!(card.is_accepted, reply, "{card:#?}");
    let says = |words: &str| verdict.contains(words);
    assert_eq!((says("replies true"), says("replies false")), (reply == Some(true), reply == Some(false)), "{card:#?}");
    let passes = card.checks.iter().all(|check| check.passes == Some(true));
    if let Some(reply) = reply {
        assert_eq!(passes, reply, "{card:#?}");
    } else if card.name.to_string().ends_with("reply") {
        assert_eq!(says("is the leader of"), new.leads() && !old.leads(), "{card:#?}");
        let commits = says(" commits entr") && says(&format!(" {}", new.commit()));
        assert_eq!(commits, new.commit() > old.commit() && old.leads(), "{card:#?}");
        assert!(!says("stays the leader") || new.leads(), "{card:#?}");
        assert!(!says("steps down") || !new.leads(), "{card:#?}");
    }
}

/// Makes random moves by hand, and returns the cards of all deliveries.
fn cards_of_random_run(seed: u64, bug: Option<Bug>) -> Vec<MessageFacts> {
    let (chance, trace, mut cards) = (&mut Chance::new(seed), &mut Trace::silent(), Vec::new());
    let bug = bug.map(|bug| format!("bug {}", bug.name())).unwrap_or_default();
    let settings = ["replication pipelined", "no-op off", "backtrack term", "batch 1", "sessions on"];
    let text =
        format!("raft 1\nservers 3\nspares S4\nclients 8\n{bug}\nset network manual\nset {}", chance.pick(&settings));
    let mut world = World::new(&parse(&text).unwrap().scenario, trace);
    for _ in 0..250 {
        let flights: Vec<Flight> = world.flights().into_iter().cloned().collect();
        if flights.is_empty() || chance.below(5) == 0 {
            _ = world.act(&any_move(chance), trace);
            continue;
        }
        let (flight, before) = (chance.pick(&flights), world.clone());
        let (card, select) = (on_arrival(&world, flight), world.select(flight.id).unwrap());
        assert_eq!(world.digest(), before.digest());
        world.act(&Action::Deliver(select), trace).unwrap();
        if !card.checks.is_empty() {
            check_card(&card, flight, &before, &world);
            cards.push(card);
        }
    }
    cards
}

#[test]
fn the_verdict_of_a_card_is_what_the_server_did() {
    let cards: Vec<MessageFacts> = (0..effort::runs(60)).flat_map(|seed| cards_of_random_run(seed, None)).collect();
    let mut outcomes = BTreeSet::new();
    for check in cards.iter().flat_map(|card| &card.checks) {
        let answer = check.answer.to_string();
        assert!(!check.is_broken, "{check:?}");
        assert!(!answer.starts_with("Yes.") || check.passes == Some(true), "{check:?}");
        assert!(!answer.starts_with("No.") || check.passes == Some(false), "{check:?}");
        outcomes.insert((check.question.to_string().replace(char::is_numeric, ""), check.passes == Some(true)));
    }
    let questions = outcomes.iter().filter(|(_, passes)| *passes).count();
    if effort::is_thorough() {
        assert_eq!((questions, outcomes.len()), (14, 28), "each check has passed and has not: {outcomes:#?}");
    }
}

#[test]
#[ignore = "long: 12 runs for each bug"]
fn the_verdict_is_also_true_with_each_bug_and_a_broken_rule_shows() {
    let shows = |bug: &Bug| {
        let cards: Vec<MessageFacts> = (0..12).flat_map(|seed| cards_of_random_run(seed, Some(*bug))).collect();
        cards.iter().flat_map(|card| &card.checks).any(|check| check.is_broken)
    };
    let shown: Vec<&str> = Bug::all().filter(shows).map(Bug::name).collect();
    for bug in ["double-vote", "no-uptodate-check", "truncate-always", "commit-old-term"] {
        assert!(shown.contains(&bug), "{shown:?}");
    }
    assert!(shown.len() >= 8, "{shown:?}");
}

const NAME: &str = "<b>\"领导\" & #1";
const CAPTION: &str = "</text><script>'a' & \"b\"</script> # 日志 S1";

#[test]
fn names_and_captions_stay_text_in_the_scenario_and_in_all_pictures() {
    let mut labels = Labels::default();
    labels.set_name(ServerId(1), &NAME.replace(' ', "\n")).unwrap();
    let named = labels.clone();
    assert!(
        labels.set_name(ServerId(1), &"长".repeat(MAX_NAME + 1)).is_err()
            && labels.set_name(ServerId(2), NAME).is_err()
    );
    assert_eq!(labels, named);

    let mut scenario =
        parse("raft 1\nservers 3\nset network manual\nat 0ms timeout S1\nat 0ms deliver S1->S2\nat 0ms stop x")
            .unwrap()
            .scenario;
    scenario.steps[2].actions = vec![Action::stop(CAPTION.into())];
    scenario.labels = labels;
    let read = parse(&raft_sim::scenario::format(&scenario)).unwrap().scenario;
    assert_eq!((&read, read.labels.name(ServerId(1))), (&scenario, NAME.into()));

    let (scenario, mut deck) = (Arc::new(scenario), Deck::new(String::from));
    deck.add_run(&scenario, Time::ZERO, "https://example.org/#board");
    let slide = deck.slides().iter().find(|slide| slide.heading() == CAPTION).unwrap().svg();
    assert!(slide.contains("&lt;script&gt;") && slide.contains("RequestVote"), "{slide}");
    let excerpt = Excerpt::of_story(&scenario, None, export::Until::End, 1_000).unwrap();
    for text in [slide, export::space_time(&excerpt), export::mermaid(&excerpt, true), export::plantuml(&excerpt, true)]
    {
        assert!(text.contains("领导") && !text.contains("<b>") && !text.contains("<script"), "{text}");
    }
}
