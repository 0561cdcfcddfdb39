//! The diagram of the roles, read from its marks and compared with the servers after each event of random runs.

use std::sync::Arc;

use raft_core::{Cause, Note, RoleName, ServerId, StepDown, Time, VoteRefusal};
use raft_sim::explain::storyboard::Walk;
use raft_sim::scenario::{Protocol, Scenario, parse};
use raft_sim::world::World;
use raft_sim::world::event_log::{Record, Trace, What};
use raft_sim::world::run::Run;
use raft_sim_picture::geometry::{Point, Rect};
use raft_sim_picture::marks::{Group, Label, Mark, Outline, Subject};
use raft_sim_picture::roles::{ExtraBoxes, Layout, Roles, Slides, Transitions};
use raft_sim_picture::{Arrangement, Moment, View};

use super::{Findings, runs};

/// An inline embed in a column and on a phone, the viewer, and the sandbox's strip on a laptop and on a phone.
const SIZES: [(f64, f64); 5] = [(680.0, 288.0), (358.0, 288.0), (640.0, 380.0), (900.0, 130.0), (374.0, 120.0)];

/// The diagram as its reader sees it.
#[derive(Debug, Default)]
struct Reading {
    boxes: Vec<(String, Rect)>,
    tokens: Vec<(ServerId, Point)>,
    /// The points of the lit arrow, and its words, or else the footnote.
    lit: Option<Vec<Point>>,
    lit_words: String,
    lit_area: Option<Rect>,
    /// The points of each arrow.
    arrows: Vec<Vec<Point>>,
    hint: String,
    /// The areas of the words outside the tokens.
    words: Vec<Rect>,
}

impl Reading {
    fn of(marks: &[Mark]) -> Reading {
        let mut reading = Reading::default();
        for mark in marks {
            let Mark::Group(layer) = mark else { continue };
            for mark in &layer.marks {
                match mark {
                    Mark::Group(group) => reading.add(group),
                    Mark::Label(hint) if hint.name == "hint" => {
                        reading.hint.clone_from(&hint.words);
                        reading.words.push(hint.area());
                    }
                    Mark::Label(footnote) => reading.lit_words.clone_from(&footnote.words),
                    _ => {}
                }
            }
        }
        reading
    }

    fn add(&mut self, group: &Group) {
        let labels =
            group.marks.iter().filter_map(|mark| if let Mark::Label(label) = mark { Some(label) } else { None });
        let words = labels.clone().map(|label| label.words.as_str()).collect::<Vec<_>>().join(" ");
        let Mark::Shape(shape) = &group.marks[0] else { panic!("a group starts with its shape") };

        match (group.subject, &shape.outline) {
            (Subject::Server(id), _) => return self.tokens.push((id, group.at)),
            (Subject::Part("role"), Outline::Box(area, _)) => self.boxes.push((words, *area)),
            (Subject::Part(name @ ("transition" | "transition lit")), Outline::Path(path)) => {
                let numbers: Vec<f64> = path.split(['M', 'Q', ' ']).filter_map(|it| it.parse().ok()).collect();
                let points: Vec<Point> = numbers.chunks(2).map(|pair| Point { x: pair[0], y: pair[1] }).collect();
                self.arrows.push(points.clone());
                if name == "transition lit" {
                    self.lit = Some(points);
                    self.lit_words = words;
                    self.lit_area = labels.clone().map(Label::area).next();
                }
            }
            _ => {}
        }
        self.words.extend(labels.map(Label::area));
    }

    fn box_at(&self, at: Point) -> &str {
        let found = self.boxes.iter().find(|(_, area)| area.grown(3.0).contains(Rect::around(at, 0.0, 0.0)));
        found.map_or("nowhere", |(title, _)| title)
    }

    fn lit_ends(&self) -> Option<(&str, &str)> {
        let points = self.lit.as_ref()?;
        Some((self.box_at(points[0]), self.box_at(*points.last()?)))
    }
}

fn role_of(world: &World, id: ServerId) -> &'static str {
    match world.server(id).unwrap().view().map(|view| view.role) {
        None => "Crashed",
        Some(RoleName::Follower) => "Follower",
        Some(RoleName::PreCandidate) => "Pre-vote",
        Some(RoleName::Candidate) => "Candidate",
        Some(RoleName::Leader) => "Leader",
    }
}

/// Returns words that the lit arrow must have if this record is the cause of the transition.
fn recorded_cause(record: &Record) -> Option<(ServerId, &'static str)> {
    let What::Decided(id, note) = &record.what else { return None };
    let words = match note {
        Note::AsksFirst { .. } | Note::Campaigns { cause: Cause::Timeout, .. } => "times out",
        Note::Campaigns { cause: Cause::WouldWin, .. } => "wins the pre-vote",
        Note::Campaigns { cause: Cause::TimeoutNow, .. } => "TimeoutNow",
        Note::Leads { .. } => "majority",
        Note::StepsDown { reason: StepDown::HigherTerm { .. }, .. } => "higher term",
        Note::StepsDown { reason: StepDown::LostTo { .. }, .. } => "hears from a leader",
        Note::StepsDown { reason: StepDown::LostQuorum { .. }, .. } => "CheckQuorum",
        Note::StepsDown { reason: StepDown::Removed, .. } | Note::DoesNotStand => "no longer a voter",
        Note::NeverStands => "may not lead",
        _ => return None,
    };
    Some((*id, words))
}

/// Returns true if the words of the lit arrow are a cause in the plural.
fn is_shared(lit_words: &str, cause: &str) -> bool {
    lit_words.contains(&cause.replacen("s ", " ", 1))
}

/// A run with what the diagram has read of it.
struct Watched {
    run: Run,
    trace: Trace,
    records: Vec<Record>,
    transitions: Transitions,
    extra_boxes: ExtraBoxes,
}

impl Watched {
    fn new(scenario: Scenario) -> Watched {
        let mut trace = Trace::new();
        let run = Run::new(Arc::new(scenario), &mut trace);
        Watched {
            run,
            trace,
            records: Vec::new(),
            transitions: Transitions::default(),
            extra_boxes: ExtraBoxes::default(),
        }
    }

    /// Runs one event, and returns its records.
    fn step(&mut self) -> Option<Vec<Record>> {
        self.run.step(&mut self.trace).then_some(())?;
        let records: Vec<Record> = self.trace.drain().collect();
        for record in &records {
            self.transitions.read(record);
            self.extra_boxes.read(record);
        }
        self.records.extend_from_slice(&records);
        Some(records)
    }

    fn draw(&self, (width, height): (f64, f64), draw: &mut dyn FnMut(&Layout<'_>) -> Vec<Mark>) -> Reading {
        let moment = Moment::of(self.run.world(), &[]);
        let roles = Roles::of(&moment, self.run.world(), &self.transitions, self.extra_boxes);
        let mut view = View::new(width, height, Arrangement::Ring);
        view.is_phone = width < 480.0;
        Reading::of(&draw(&Layout::new(&roles, &view)))
    }
}

/// Checks the tokens at a stop of a story.
pub fn check_stop(findings: &mut Findings, stop: &Walk, records: &[Record]) {
    let mut transitions = Transitions::default();
    records.iter().for_each(|record| transitions.read(record));

    let moment = stop.moment();
    let roles = Roles::of(&moment, stop.world(), &transitions, ExtraBoxes::for_records(&mut records.iter()));
    let view = View::new(SIZES[0].0, SIZES[0].1, Arrangement::Ring);
    check_tokens(findings, &Reading::of(&Layout::new(&roles, &view).marks()), stop.world(), records);
}

/// Returns true if a server has heard, since its latest start, that an entry beyond its log has taken its vote.
fn has_heard_of_removal(world: &World, records: &[Record], id: ServerId) -> bool {
    let last = world.server(id).unwrap().log().last();
    let mut since_start = records.iter().rev().take_while(|record| record.what != What::Restarted(id));
    since_start.any(|record| match record.what {
        What::Decided(own, Note::HearsRefusal { reason: VoteRefusal::Removed { committed }, .. }) => {
            own == id && last < committed
        }
        _ => false,
    })
}

fn check_tokens(findings: &mut Findings, reading: &Reading, world: &World, records: &[Record]) {
    findings.check("each server has a token", reading.tokens.len() == world.servers().len(), reading);
    for &(id, at) in &reading.tokens {
        let (shown, role) = (reading.box_at(at), role_of(world, id));
        findings.see(shown);

        // A server that waits to join has no configuration of its own.
        let own = world.server(id).unwrap().view().map(|view| view.members).filter(|own| !own.voters.is_empty());
        let is_right = match own {
            Some(own) if role == "Follower" => {
                let is_voter = own.votes(id) && !has_heard_of_removal(world, records, id);
                shown == if is_voter { "Follower" } else { "Non-voter" }
            }
            _ => shown == role || (role, shown) == ("Follower", "Non-voter"),
        };
        findings.check("each token is in the box of its role", is_right, &(id, shown, role));
    }
}

fn check_room(findings: &mut Findings, reading: &Reading, (width, height): (f64, f64)) {
    let view = Rect::new(0.0, 0.0, width, height).grown(1.0);
    let boxes = reading.boxes.iter().map(|(_, area)| area);
    findings.check("everything is in view", boxes.chain(&reading.words).all(|area| view.contains(*area)), reading);

    let overlaps = |(n, area): (usize, &Rect)| reading.words[..n].iter().any(|other| other.grown(-1.0).overlaps(*area));
    findings.check("no words overlap", !reading.words.iter().enumerate().any(overlaps), reading);

    let is_crossed = |area: &Rect| {
        reading
            .arrows
            .iter()
            .flat_map(|arrow| along(arrow))
            .any(|at| area.grown(-2.0).contains(Rect::around(at, 0.0, 0.0)))
    };
    findings.check("no arrow runs through words", !reading.words.iter().any(is_crossed), reading);

    if let (Some(arrow), Some(words)) = (&reading.lit, reading.lit_area) {
        let [tail, _, apex, ..] = arrow[..] else { panic!("an arch") };
        let is_outside = (words.centre().y - apex.y) * (apex.y - tail.y) > 0.0;
        findings.check("the lit words stand outside their arrow", is_outside, reading);
    }
}

/// Returns some points of a line of quadratic curves.
fn along(line: &[Point]) -> impl Iterator<Item = Point> {
    let at =
        |curve: &[Point], share| curve[0].towards(curve[1], share).towards(curve[1].towards(curve[2], share), share);
    line.windows(3).step_by(2).flat_map(move |curve| (0..40).map(move |n| at(curve, f64::from(n) / 40.0)))
}

#[test]
fn each_token_is_in_its_role_and_the_lit_arrow_names_the_recorded_cause() {
    let settings = ["", "set pre-vote on", "set check-quorum on", "set pre-vote on\nset check-quorum on"];
    let mut findings = Findings::default();

    for seed in 0..effort::runs(500) {
        let scenario = match seed % 5 {
            4 => crate::chaos::scenario(seed),
            n => runs::with_protocol(seed, Protocol::Raft, settings[n as usize]),
        };
        let mut watched = Watched::new(scenario);
        let ids: Vec<ServerId> = watched.run.world().ids().collect();
        let roles_in = |world: &World| ids.iter().map(|id| role_of(world, *id)).collect::<Vec<_>>();

        while watched.run.world().now() < Time::seconds(8) && watched.run.world().events() < 8_000 {
            let before = roles_in(watched.run.world());
            let Some(records) = watched.step() else { break };
            let world = watched.run.world();
            let after = roles_in(world);
            let causes: Vec<_> = records.iter().filter_map(recorded_cause).collect();
            if before == after && causes.is_empty() && !world.events().is_multiple_of(100) {
                continue;
            }

            let size = SIZES[world.events() as usize % SIZES.len()];
            let reading = watched.draw(size, &mut |layout| layout.marks());
            findings.place = format!("seed {seed}, event {}, {size:?}", world.events());
            check_tokens(&mut findings, &reading, world, &watched.records);
            check_room(&mut findings, &reading, size);

            // An event with one cause has one transition, unless the role stays and no election begins.
            let [(id, words)] = causes[..] else { continue };
            let index = ids.iter().position(|other| *other == id).unwrap();
            let has_moved = before[index] != after[index] || words == "times out";
            let has_fault = records.iter().any(|record| matches!(record.what, What::Crashed(..) | What::Restarted(_)));
            if has_moved && !has_fault {
                let ends = Some((before[index], after[index]));
                findings.check("the lit arrow joins both roles", reading.lit_ends() == ends, &(ends, &reading));
                findings.check(
                    "it names the cause",
                    reading.lit_words.contains(words) || is_shared(&reading.lit_words, words),
                    &(words, &reading),
                );
                findings.see(words);
            }
        }
    }

    findings.conclude_random(&[
        "Pre-vote",
        "Non-voter",
        "Crashed",
        "wins the pre-vote",
        "TimeoutNow",
        "higher term",
        "hears from a leader",
        "CheckQuorum",
        "no longer a voter",
    ]);
}

#[test]
fn the_story_of_the_three_roles_takes_each_arrow_of_figure_4() {
    let text = raft_library::scenarios::find("three-roles").unwrap().text;
    let mut watched = Watched::new(parse(text).unwrap().scenario);
    let mut taken = Vec::new();
    let mut hints = Vec::new();
    while !watched.run.is_over() && watched.step().is_some() {
        let reading = watched.draw(SIZES[0], &mut |layout| layout.marks());
        let arrow = reading.lit_ends().map(|(from, to)| format!("{from} to {to}"));
        taken.extend(arrow.filter(|arrow| !taken.contains(arrow)));
        hints.push(reading.hint);
    }

    hints.dedup();
    let timer = "election timer";
    assert_eq!(hints, [timer, "S1 still leads term 2: it is cut off from S3.", timer]);

    let arrows = ["Follower to Candidate", "Candidate to Candidate", "Candidate to Follower", "Candidate to Leader"];
    assert_eq!(taken, [&arrows[..], &["Leader to Follower"]].concat());
}

#[test]
fn the_lit_arrow_names_all_servers_that_have_just_taken_it() {
    let text = "raft 1\nservers 4\nset latency 20ms\nat 1ms timeout S1\ntimeout S2\nat 2ms timeout S3\n";
    let mut watched = Watched::new(parse(text).unwrap().scenario);
    for (millis, words) in [(1, "S1 and S2 time out"), (2, "S3 times out")] {
        while watched.run.world().now() < Time::millis(millis) {
            watched.step();
        }
        for size in SIZES {
            assert_eq!(watched.draw(size, &mut |layout| layout.marks()).lit_words, words, "{size:?}");
        }
    }
}

#[test]
fn a_token_travels_along_its_arrow_and_rests_in_its_box() {
    let mut watched = Watched::new(parse("raft 1\nservers 3\nat 0ms timeout S1\n").unwrap().scenario);
    let mut slides = Slides::default();
    let mut frame = |watched: &Watched, millis: u64| {
        watched.draw(SIZES[0], &mut |layout| slides.draw(layout, millis * 1_000, true))
    };
    frame(&watched, 0);
    watched.step();

    let [start, middle, end] = [10, 560, 2_000].map(|millis| frame(&watched, millis));
    assert_eq!(start.box_at(start.tokens[0].1), "Follower");
    let arrow_top = middle.lit.unwrap().iter().map(|at| at.y).fold(f64::MAX, f64::min);
    assert!((middle.tokens[0].1.y - arrow_top).abs() < 0.1);
    assert_eq!(end.tokens, watched.draw(SIZES[0], &mut |layout| layout.marks()).tokens);
}

#[test]
fn a_run_of_paxos_gets_a_sentence_instead_of_the_roles_of_raft() {
    let watched = Watched::new(runs::with_protocol(2, Protocol::MultiPaxos, ""));
    let reading = watched.draw(SIZES[0], &mut |layout| layout.marks());
    assert!(reading.boxes.is_empty() && reading.lit_words.contains("Multi-Paxos"), "{reading:?}");
}
