//! Tests of the emphasis in small runs whose messages are known.

use super::*;
use crate::drawing::geometry::Point;
use crate::drawing::spacetime::Frame;
use crate::state::playback::Playback;
use raft_core::Note;
use raft_sim_engine::world::event_log::What;
use raft_sim_scenario::parse;

const SCENARIO: &str = "raft 1\nservers 3\nclients 1\nset latency 10ms\nat 0ms timeout S1\nat 100ms write x=1\n";

fn at_time(text: &str, at: u64) -> Playback {
    let mut playback = Playback::new(parse(text).expect("a scenario").scenario);
    while !playback.seek(Time::millis(at)) {}
    playback
}

fn emphasis(playback: &Playback, fact: Fact) -> Emphasis {
    Emphasis::of(fact, playback.world(), playback.records(), playback.records().len())
}

fn entry(index: u64, term: u64) -> Position {
    Position { term: Term(term), index: Index(index) }
}

fn lines_of(playback: &Playback, emphasis: &Emphasis) -> Vec<String> {
    let shown = playback.history.listed.iter().filter(|item| emphasis.has(Fact::Event(item.record.event)));
    shown.map(|item| raft_sim_explain::narration::line(&item.record).text.into()).collect()
}

#[test]
fn the_fact_of_an_element_is_read_back() {
    for fact in [
        Fact::Server(ServerId(3)),
        Fact::Client(ClientId(1)),
        Fact::Message(1_234),
        Fact::Entry(entry(7, 2)),
        Fact::Event(812),
        Fact::Call(ClientId(2), 31),
    ] {
        assert_eq!(Fact::read(&fact.to_string()), Some(fact));
    }
    for odd in ["", "s", "x1", "e4", "e4.", "é1", "m-1", "a1", "a.1"] {
        assert_eq!(Fact::read(odd), None, "{odd}");
    }
}

#[test]
fn one_fact_is_shown_at_a_time() {
    let (one, other) = (Some(Fact::Event(1)), Some(Fact::Event(2)));
    assert_eq!(Focus { pointed: one, pinned: other }.shown(), one);
    assert_eq!(Focus { pointed: None, pinned: other }.shown(), other);
}

#[test]
fn an_entry_highlights_its_cells_messages_lines_and_client() {
    let playback = at_time(SCENARIO, 115);
    let emphasis = emphasis(&playback, Fact::Entry(entry(2, 1)));
    assert_eq!(emphasis.entries, [entry(2, 1)]);
    assert_eq!(emphasis.servers, [ServerId(1)], "only the leader holds it so far");
    assert_eq!(emphasis.clients, [ClientId(1)]);
    let flights = playback.world().flights();
    let carry: Vec<_> = flights.iter().filter(|f| f.trip().gist.carries(Index(2))).map(|f| f.id).collect();
    assert!(carry.len() == 2 && emphasis.messages == carry, "{:?}", emphasis.messages);
    let lines = lines_of(&playback, &emphasis);
    assert!(lines.iter().any(|line| line.contains("x=1")), "{lines:?}");
    assert!(!lines.iter().any(|line| line.contains("leader")), "{lines:?}");
}

#[test]
fn an_entry_of_another_term_at_the_same_index_is_another_fact() {
    let playback = at_time(SCENARIO, 190);
    let emphasis = emphasis(&playback, Fact::Entry(entry(2, 7)));
    assert_eq!((emphasis.servers.len(), emphasis.clients.len(), emphasis.ended_messages.len()), (0, 0, 0));
}

#[test]
fn commits_and_applies_belong_to_the_entry() {
    let playback = at_time(SCENARIO, 190);
    let emphasis = emphasis(&playback, Fact::Entry(entry(2, 1)));
    assert_eq!(emphasis.servers.len(), 3);
    assert!(emphasis.ended_messages.iter().any(|message| message.trip.to == Place::Server(ServerId(2))));
    let committed = playback.records().iter().find_map(|record| match &record.what {
        What::Decided(_, Note::Commits { index: Index(2), .. }) => Some(record.event),
        _ => None,
    });
    assert!(emphasis.has(Fact::Event(committed.expect("it commits"))));
}

#[test]
fn a_message_highlights_its_arrow_its_ends_its_entries_and_its_effects() {
    let playback = at_time(SCENARIO, 125);
    let append = playback.records().iter().find_map(|record| match &record.what {
        What::Arrived(trip) if trip.gist.carries(Index(2)) => Some((*trip, record.event)),
        _ => None,
    });
    let (trip, event) = append.expect("an append arrived");
    let emphasis = emphasis(&playback, Fact::Message(trip.id));
    assert_eq!(emphasis.ended_messages.iter().map(|message| message.trip.id).collect::<Vec<_>>(), [trip.id]);
    assert_eq!(emphasis.entries, [entry(2, 1)]);
    let Place::Server(to) = trip.to else { panic!("to a server") };
    assert_eq!(emphasis.servers, [ServerId(1), to]);
    assert!(emphasis.has(Fact::Event(event)) && emphasis.messages.is_empty());
}

#[test]
fn a_message_in_flight_highlights_itself_and_the_events_of_its_sender() {
    let playback = at_time(SCENARIO, 5);
    let first = playback.world().flights()[0].trip();
    let emphasis = emphasis(&playback, Fact::Message(first.id));
    assert_eq!(emphasis.messages, [first.id]);
    assert!(emphasis.ended_messages.is_empty());
    assert!(
        lines_of(&playback, &emphasis).iter().any(|line| line.contains("starts an election")),
        "{:?}",
        lines_of(&playback, &emphasis)
    );
}

#[test]
fn an_event_highlights_its_server_message_mark_and_entries() {
    let playback = at_time(SCENARIO, 125);
    let stored = playback
        .records()
        .iter()
        .find(|record| matches!(&record.what, What::Decided(_, Note::Stores { first: Index(2), .. })));
    let stored = stored.expect("a follower stores it");
    let emphasis = emphasis(&playback, Fact::Event(stored.event));
    assert_eq!(emphasis.entries, [entry(2, 1)]);
    assert!(
        !emphasis.ended_messages.is_empty() && !emphasis.marks.is_empty() && emphasis.has(Fact::Event(stored.event))
    );
}

#[test]
fn a_later_line_of_the_story_highlights_no_mark() {
    let mut playback = at_time(SCENARIO, 190);
    while !playback.seek(Time::millis(50)) {}
    let later = playback.history.listed.last().expect("a line").record.event;
    let mut seen = at_time(SCENARIO, 190);
    let all = seen.records().to_vec();
    while !seen.seek(Time::millis(50)) {}
    let emphasis = Emphasis::of(Fact::Event(later), playback.world(), &all, playback.records().len());
    assert!(emphasis.marks.is_empty() && emphasis.ended_messages.is_empty() && emphasis.has(Fact::Event(later)));
}

#[test]
fn the_diagram_finds_marks_arrows_and_lines_under_a_pointer() {
    let playback = at_time(SCENARIO, 190);
    let world = playback.world();
    let servers: Vec<_> = world.servers().iter().map(|server| server.id).collect();
    let frame = Frame::new(Time::ZERO..Time::millis(200), &servers, &[ClientId(1)], 1_018.0, 160.0);
    let find = |x: f64, y: f64| at(Point { x, y }, &frame, world, playback.records(), &playback.history.listed);
    let line = |n: usize| frame.lines[n].1;
    let wins =
        playback.history.listed.iter().find(|item| matches!(item.record.what, What::Decided(_, Note::Leads { .. })));
    let wins = &wins.expect("S1 leads").record;
    assert_eq!(find(frame.x(wins.at), line(0)), Some(Fact::Event(wins.event)));
    let vote = playback.records().iter().find_map(|record| match &record.what {
        What::Arrived(trip) => Some((*trip, record.at)),
        _ => None,
    });
    let (trip, at) = vote.expect("a vote is asked for");
    let (from, to) = frame.arrow(&trip, at, crate::drawing::spacetime::Progress::Arrived).expect("it is shown");
    let Some(Fact::Message(_)) = find((from.x + to.x) / 2.0, (from.y + to.y) / 2.0) else { panic!("an arrow") };
    assert_eq!(find(frame.x(Time::millis(60)), line(2) + 3.0), Some(Fact::Server(ServerId(3))));
    assert_eq!(find(frame.x(Time::millis(60)), line(3) + 3.0), Some(Fact::Client(ClientId(1))));
}

#[test]
fn a_request_highlights_its_entry_its_messages_and_its_lines() {
    let playback = at_time(SCENARIO, 200);
    let call = Fact::Call(ClientId(1), 1);
    let emphasis = emphasis(&playback, call);
    assert_eq!((&emphasis.entries[..], &emphasis.clients[..]), (&[entry(2, 1)][..], &[ClientId(1)][..]));
    let lines = lines_of(&playback, &emphasis);
    let has = |words: &str| lines.iter().any(|line| line.contains(words));
    assert!(has("C1 sends") && has("S1 commits"), "{lines:?}");
    assert!(emphasis.ended_messages.len() >= 2, "the question and the answer: {:?}", emphasis.ended_messages);
    // The other direction: the entry emphasizes the bar of the request.
    assert!(super::Emphasis::of(Fact::Entry(entry(2, 1)), playback.world(), playback.records(), 0).has(call));
}

#[test]
fn a_bar_in_the_diagram_is_a_request() {
    let playback = at_time(SCENARIO, 200);
    let world = playback.world();
    let servers: Vec<_> = world.servers().iter().map(|server| server.id).collect();
    let frame = Frame::new(Time::ZERO..Time::millis(500), &servers, &[ClientId(1)], 1_000.0, 100.0);
    let (_, y) = frame.lines[3];
    let found = |at: u64| {
        let point = Point { x: frame.x(Time::millis(at)), y };
        super::at(point, &frame, world, playback.records(), &playback.history.listed)
    };
    assert_eq!(found(120), Some(Fact::Call(ClientId(1), 1)));
    assert_eq!(found(300), Some(Fact::Client(ClientId(1))));
}
