//! The sequence diagram, read from its marks and compared with its story.

use std::sync::Arc;

use raft_library::{scenarios, stories};
use raft_sim_engine::world::event_log::What;
use raft_sim_explain::storyboard::{Stop, Storyboard};
use raft_sim_picture::geometry::{Point, Rect, point};
use raft_sim_picture::marks::{Colour, Group, Mark, Outline, Subject};
use raft_sim_picture::{Arrangement, Picture, View};
use raft_sim_scenario::Scenario;
use raft_sim_scenario::parse;

use super::*;
use crate::state::playback::Playback;

/// An inline embed in a column of text, and on a phone.
const COLUMN: (f64, f64) = (680.0, 288.0);
const PHONE: (f64, f64) = (358.0, 288.0);

/// The diagram as its reader sees it.
#[derive(Default)]
struct Reading {
    /// The name and the height of each line.
    lines: Vec<(String, f64)>,
    arrows: Vec<SeenArrow>,
    /// The names of messages, in the order in which they have chosen their places.
    names: Vec<(u64, String, Rect)>,
    /// All words with the areas of their letters.
    words: Vec<(String, Rect)>,
    has_axis: bool,
}

struct SeenArrow {
    id: u64,
    from: Point,
    /// The point that the message has reached, and the end of all that is drawn.
    reached: Point,
    to: Point,
    head: Option<Point>,
    dot: Option<Point>,
    is_red: bool,
    is_faded: bool,
}

fn points(group: &Group, name: &str) -> Option<Vec<Point>> {
    group.marks.iter().find_map(|mark| {
        let Mark::Shape(shape) = mark else { return None };
        let Outline::Path(path) = &shape.outline else { return None };
        let numbers: Vec<f64> = path.split(['M', 'L', 'a', 'z', ' ']).filter_map(|it| it.parse().ok()).collect();
        (shape.name == name).then(|| numbers.as_chunks().0.iter().map(|&[x, y]| point(x, y)).collect())
    })
}

impl Reading {
    fn of(sequence: &Sequence, (width, height): (f64, f64)) -> Reading {
        let mut picture = Picture::default();
        picture.marks = sequence.marks(&View::new(width, height, Arrangement::Ring));

        let mut reading = Reading::default();
        picture.visit(&mut |mark, _, groups| match (mark, groups.last()) {
            (Mark::Label(label), group) => {
                let area = Rect::around(label.area().centre(), label.area().width(), label.font.size);
                reading.words.push((label.words.clone(), area));
                if let Some(Subject::Message(id)) = group {
                    reading.names.push((*id, label.words.clone(), area));
                } else if label.name == "lane-name" {
                    reading.lines.push((label.words.clone(), label.at.y));
                }
            }
            (Mark::Group(group @ Group { subject: Subject::Message(id), .. }), Some(Subject::Part("messages"))) => {
                let flown = points(group, "flown").expect("a line");
                let head = points(group, "head").map(|corners| corners[1]);
                let goal = points(group, "ahead").map(|ahead| ahead[1]);
                let is_red = matches!(&group.marks[0], Mark::Shape(line) if line.pen.is_some_and(|pen| pen.colour == Colour::Fault));
                reading.arrows.push(SeenArrow {
                    id: *id,
                    from: flown[0],
                    reached: head.unwrap_or(flown[1]),
                    to: head.or(goal).unwrap_or(flown[1]),
                    head,
                    dot: points(group, "dot").map(|circle| circle[0]),
                    is_red,
                    is_faded: group.opacity < 1.0,
                });
            }
            (Mark::Shape(shape), _) => reading.has_axis |= shape.name == "axis",
            _ => {}
        });
        reading
    }

    fn line_at(&self, at: Point) -> Option<String> {
        self.lines.iter().find(|(_, y)| (y - at.y).abs() < 0.2).map(|(name, _)| name.clone())
    }

    fn count(&self, words: &str) -> usize {
        self.words.iter().filter(|(other, _)| other == words).count()
    }

    #[track_caller]
    fn check(&self, present: &[&str], absent: &[&str]) {
        let all: Vec<&String> = self.words.iter().map(|(words, _)| words).collect();
        assert!(present.iter().all(|words| self.count(words) > 0), "{all:?}");
        assert!(absent.iter().all(|words| self.count(words) == 0), "{all:?}");
    }
}

impl SeenArrow {
    fn runs_through(&self, area: Rect) -> bool {
        [(self.from, self.reached), (self.reached, self.to)].into_iter().any(|(from, to)| {
            let steps = from.distance(to) as u32 + 1;
            (0..=steps)
                .any(|n| area.contains(Rect::around(from.towards(to, f64::from(n) / f64::from(steps)), 0.0, 0.0)))
        })
    }
}

fn story(text: &str) -> Arc<Scenario> {
    Arc::new(parse(text).expect("a scenario").scenario)
}

fn library(name: &str) -> &'static str {
    scenarios::find(name).expect("a story").text
}

fn at_stop(chronicle: &Chronicle, stop: &Stop) -> Sequence {
    let position = chronicle.position(chronicle.moves_at(&stop.at), stop.at.world().now());
    Sequence { hides_verdicts: stop.text.question.is_some(), ..of_story(chronicle, position) }
}

fn at_stops(text: &str) -> Vec<Reading> {
    let story = story(text);
    let chronicle = Chronicle::of(&story).expect("a short story");
    Storyboard::of(&story).stops.iter().map(|stop| Reading::of(&at_stop(&chronicle, stop), COLUMN)).collect()
}

/// Returns what is wrong with the diagram of a stop. `arrived` has the messages whose arrival is on record by then.
fn faults(reading: &Reading, sequence: &Sequence, stop: &Stop, arrived: &[u64]) -> Vec<String> {
    let trip = |id: u64| sequence.messages.iter().find(|message| message.trip.id == id).expect("a message").trip;
    let is_own = |id: u64| stop.at.cause().is_some_and(|cause| cause.has(id));
    let mut faults = Vec::new();

    for arrow in &reading.arrows {
        let Trip { from, to, .. } = trip(arrow.id);
        if arrow.head.is_some() != arrived.contains(&arrow.id) {
            faults.push(format!("the head from {from} to {to} does not tell whether it has arrived"));
        }
        if arrow.head.is_some_and(|head| reading.line_at(head) != Some(to.to_string())) {
            faults.push(format!("the head from {from} is not on the line of {to}"));
        }
        if arrow.dot.is_some_and(|dot| reading.lines.iter().any(|(_, y)| (y - dot.y).abs() < 4.0)) {
            faults.push(format!("the dot from {from} to {to} is on a line"));
        }
        if arrow.is_faded && (is_own(arrow.id) || reading.names.iter().any(|(id, ..)| *id == arrow.id)) {
            faults.push(format!("the faded arrow from {from} to {to} has a name, or is the stop's own"));
        }
    }

    let names: Vec<_> = reading.names.iter().filter(|(_, words, _)| words != "lost").collect();
    if !names.is_sorted_by_key(|(id, ..)| !is_own(*id)) {
        faults.push("another message is named before one of the stop's own".into());
    }
    for (id, words, area) in names {
        let is_of_other_kind = |other: &&SeenArrow| {
            let is_sign = words.starts_with(['✓', '✕']);
            if is_sign {
                trip(other.id).gist.agrees() != trip(*id).gist.agrees()
            } else {
                trip(other.id).kind != trip(*id).kind
            }
        };
        if reading.arrows.iter().filter(is_of_other_kind).any(|other| other.runs_through(*area)) {
            faults.push(format!("{words} stands on an arrow of another kind"));
        }
    }

    for (index, (words, area)) in reading.words.iter().enumerate() {
        if let Some((other, _)) = reading.words[..index].iter().find(|(_, other)| other.overlaps(*area)) {
            faults.push(format!("{words} overlaps {other}"));
        }
    }
    faults
}

#[test]
fn at_each_stop_of_the_library_the_heads_and_names_are_true_and_the_own_messages_come_first() {
    let mut all_faults = Vec::new();
    let mut with_own_messages = 0;
    let mut unnamed = Vec::new();

    for name in stories::all().map(|story| story.name) {
        let story = story(library(name));
        let Some(chronicle) = Chronicle::of(&story) else { continue };
        let mut arrived = Vec::new();

        for (stop, number) in Storyboard::of(&story).stops.iter().zip(1..) {
            let records = stop.moves.iter().flat_map(|step| &step.records);
            arrived
                .extend(records.filter_map(|it| if let What::Arrived(trip) = it.what { Some(trip.id) } else { None }));

            let sequence = at_stop(&chronicle, stop);
            for size in [COLUMN, PHONE] {
                let reading = Reading::of(&sequence, size);
                let found = faults(&reading, &sequence, stop, &arrived);
                all_faults.extend(found.iter().map(|fault| format!("{name}, stop {number}, {size:?}: {fault}")));

                let is_own = |id: u64| stop.at.cause().is_some_and(|cause| cause.has(id));
                if size == COLUMN && reading.arrows.iter().any(|arrow| is_own(arrow.id)) {
                    with_own_messages += 1;
                    if !reading.names.iter().any(|(id, ..)| is_own(*id)) {
                        unnamed.push(format!("{name} {number}"));
                    }
                }
            }
        }
    }

    assert!(all_faults.is_empty(), "{}", all_faults.join("\n"));
    // Among many other arrows, a name can find no place at all.
    println!("{} of {with_own_messages} stops name none of their own messages: {unnamed:?}", unnamed.len());
    assert!(with_own_messages > 400 && unnamed.len() * 20 <= with_own_messages);
}

#[test]
fn a_write_has_its_name_on_its_way_and_the_election_recedes() {
    let stops = at_stops(library("write-and-commit"));
    stops[1].check(&["x=1"], &["RequestVote"]);
    stops[2].check(&["x=1", "AppendEntries x=1", "leader of term 1"], &["heartbeat"]);
    stops[3].check(&["AppendEntries x=1", "✓"], &["heartbeat", "RequestVote"]);
    stops[4].check(&["heartbeat", "answer: done"], &[]);

    let request = stops[1].arrows.last().expect("the request");
    assert_eq!((request.head, stops[1].line_at(request.to)), (None, Some("S1".into())));
}

#[test]
fn a_refusal_differs_from_a_success_unless_it_would_answer_a_question() {
    let text = "raft 1\nservers 3\nset network manual\nstart S3 term 1 log 1\nat 0ms timeout S1\ndeliver S1->S2\ndeliver S1->S3\n";
    let [told] = &at_stops(&format!("{text}note Replies.\n"))[..] else { panic!("one stop") };
    told.check(&["✓", "✕ log is behind"], &["vote reply"]);
    assert_eq!(told.arrows.iter().filter(|arrow| arrow.is_red).count(), 1);

    let [asked] = &at_stops(&format!("{text}ask \"Does S3 vote?\" Yes (No)\n"))[..] else { panic!("one stop") };
    asked.check(&["vote reply"], &["✓", "✕ log is behind", "✕ rejected", "✕ no"]);
    assert!(!asked.arrows.iter().any(|arrow| arrow.is_red));
}

#[test]
fn a_lost_chunk_of_a_snapshot_is_drawn_and_the_reply_to_a_chunk_out_of_place_is_a_refusal() {
    let stops = at_stops(library("snapshot-chunks"));
    stops[2].check(&["lost"], &["✕ has 0 bytes"]);
    stops[3].check(&["✕ has 0 bytes"], &[]);
}

#[test]
fn a_snapshot_that_is_lost_again_and_again_is_drawn_once() {
    let text = "raft 1\nservers 3\nset latency 10ms\nset snapshot-every 2\nat 0ms timeout S1\nat 100ms crash S3\n\
                write x=1\nat 200ms write x=2\nat 300ms write x=3\nat 1s note Lost.\npoint messages none\n";
    let story = story(text);
    let board = Storyboard::of(&story);
    let is_snapshot = |trip: &Trip| trip.kind == raft_sim_scenario::MessageKind::Snapshot;

    let records = board.stops[0].moves.iter().flat_map(|step| &step.records);
    let ended = records.filter_map(|record| record.what.ended_trip());
    assert!(ended.filter(|(trip, is_lost)| *is_lost && is_snapshot(trip)).count() > 1);

    let sequence = at_stop(&Chronicle::of(&story).expect("a short story"), &board.stops[0]);
    assert_eq!(sequence.messages.iter().filter(|message| is_snapshot(&message.trip)).count(), 1);
}

#[test]
fn each_election_of_a_server_has_a_bar_with_its_term() {
    let text = "raft 1\nservers 3\nat 0ms crash S1\ncrash S3\ntimeout S2\nwhen S2 term = 3 within 3s\nnote Three.\n";
    let stops = at_stops(text);
    for term in 1..=3 {
        let forms = [format!("candidate in term {term}"), format!("candidate, t{term}"), format!("term {term}")];
        assert_eq!(forms.iter().map(|form| stops[0].count(form)).sum::<usize>(), 1, "{term}");
    }
}

#[test]
fn a_long_wait_leaves_room_for_the_names_of_an_election() {
    let text = "raft 1\nservers 3\nset latency 10ms\nset election-timeout 20s..30s\nat 5s timeout S1\nnote One.\nat 5025ms note Two.\n";
    let [asked, elected] = &at_stops(text)[..] else { panic!("two stops") };
    asked.check(&["candidate in term 1", "RequestVote", "5000 ms"], &[]);
    assert_eq!(elected.count("✓"), 2);
}

#[test]
fn moves_by_hand_follow_each_other_without_an_axis() {
    let text = "raft 1\nservers 3\nset network manual\nat 0ms timeout S1\ndeliver S1->S2\nnote One.\ndeliver S1->S3\nnote Two.\n";
    let stops = at_stops(text);
    let arrived = |stop: &Reading| stop.arrows.iter().filter(|arrow| arrow.head.is_some()).count();
    assert_eq!(stops.iter().map(arrived).collect::<Vec<_>>(), [1, 2]);
    assert!(stops[1].arrows.iter().all(|arrow| arrow.from.x < arrow.to.x), "each arrow has a width");
    assert!(!stops[1].has_axis);
}

#[test]
fn a_run_without_stops_has_terms_signs_and_operations() {
    let text = "raft 1\nservers 3\nset latency 20ms\nset heartbeat 100ms\nat 0ms timeout S1\nat 90ms write x=1\n";
    let mut playback = Playback::new(parse(text).expect("a scenario").scenario);
    while !playback.seek(Time::millis(120)) {}

    let window = Time::ZERO..Time::millis(160);
    let sequence = of_run(window, playback.world(), playback.records(), &playback.history, COLUMN.0);
    let reading = Reading::of(&sequence, COLUMN);
    reading.check(&["candidate in term 1", "leader of term 1", "✓", "x=1", "100 ms"], &[]);
    assert!(reading.arrows.iter().any(|arrow| arrow.dot.is_some() && reading.line_at(arrow.to) == Some("S3".into())));
}

#[test]
fn every_story_of_the_library_ends_at_the_end_of_its_axis() {
    for name in stories::all().map(|story| story.name) {
        let story = story(library(name));
        let Some(chronicle) = Chronicle::of(&story) else { continue };

        let board = Storyboard::of(&story);
        let position = |walk| chronicle.position(chronicle.moves_at(walk), walk.world().now());
        let positions: Vec<AxisPosition> = board.stops.iter().map(|stop| position(&stop.at)).collect();
        assert!(positions.is_sorted_by(|a, b| a < b), "{name}: {positions:?}");
        assert_eq!(position(&board.end), chronicle.length(), "{name}");
    }
}
