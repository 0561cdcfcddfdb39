//! Tests of what the sandbox leaves out while nothing unusual happens. They look at each frame of a running picture.

use raft_core::{ServerId, Time};
use raft_sim_engine::world::free_client::free_client;
use raft_sim_engine::world::kv_store::Operation;
use raft_sim_picture::marks::{Colour, Mark, Subject};
use raft_sim_picture::mentions::stressed;
use raft_sim_picture::motion::Motion;
use raft_sim_picture::{Arrangement, Picture, View, picture};
use raft_sim_scenario::{Action, MessageKind, Reconfiguration, Scenario, Who, parse};

use crate::state::playback::Playback;
use crate::state::run::first_run;
use crate::state::scenarios;

const DESKTOP: (f64, f64) = (1_248.0, 540.0);
const BESIDE_TOOLS: (f64, f64) = (860.0, 500.0);
const PHONE: (f64, f64) = (374.0, 490.0);

/// The simulated time between two frames.
const FRAME: Time = Time(1_300);

const MARKS_OF_REPLICATION: [&str; 3] = ["unacknowledged", "checked", "next"];

struct Sandbox {
    playback: Playback,
    view: View<'static>,
    motion: Motion,
    writes: u32,
}

impl Sandbox {
    /// Returns a playing sandbox in which nothing is selected, after its first election.
    fn new(scenario: Scenario, (width, height): (f64, f64)) -> Sandbox {
        let mut view = View::new(width, height, Arrangement::Rows);
        view.is_sandbox = true;
        view.is_calm = true;
        view.is_moving = true;
        view.is_phone = (width, height) == PHONE;
        view.has_progress = true;
        view.has_wide_lane = true;

        let mut sandbox = Sandbox { playback: Playback::new(scenario), view, motion: Motion::default(), writes: 1 };
        sandbox.skip(600);
        sandbox
    }

    fn skip(&mut self, millis: u64) {
        assert!(self.playback.seek(self.playback.now() + Time::millis(millis)));
    }

    fn act(&mut self, action: Action) {
        self.playback.act(action).expect("a possible action");
    }

    fn write(&mut self) {
        self.writes += 1;
        let operation = Operation::Set { key: "x".into(), value: self.writes.to_string().into() };
        let by = free_client(self.playback.scenario(), self.playback.world());
        self.act(Action::Request { operation, to: Some(Who::Leader), by });
    }

    fn follower(&self) -> ServerId {
        self.playback.world().servers().iter().find(|server| !server.leads()).expect("a follower").id
    }

    fn look(&mut self) -> Picture {
        let mut moment = self.playback.moment();
        moment.hide_settled_voters(self.playback.world());
        let mut view = self.view;
        view.motion = &self.motion;
        let drawn = picture(&moment, &view);
        self.motion.remember(&moment, &drawn);
        drawn
    }

    fn watch(&mut self, millis: u64) -> Vec<Picture> {
        let end = self.playback.now() + Time::millis(millis);
        let mut frames = Vec::new();
        while self.playback.now() < end {
            assert!(self.playback.seek(self.playback.now() + FRAME));
            frames.push(self.look());
        }
        frames
    }
}

/// Returns the sandbox that the home page leads to, and the one that a new visit of the sandbox has.
fn both_clusters() -> [Scenario; 2] {
    [first_run::with_value(), scenarios::first()]
}

fn words_in(drawn: &Picture, part: &'static str) -> Vec<String> {
    let mut words = Vec::new();
    drawn.visit(&mut |mark, _, groups| {
        if let Mark::Label(label) = mark
            && groups.contains(&Subject::Part(part))
        {
            words.push(label.words.clone());
        }
    });
    words
}

fn has_shape(drawn: &Picture, name: &str) -> bool {
    let mut is_found = false;
    drawn.visit(&mut |mark, _, _| is_found |= matches!(mark, Mark::Shape(shape) if shape.name == name));
    is_found
}

/// Returns the font size of each label on a message, as it appears on the screen.
fn label_sizes(drawn: &Picture) -> Vec<f64> {
    let mut sizes = Vec::new();
    drawn.visit(&mut |mark, _, _| {
        let Mark::Group(token) = mark else { return };
        for mark in &token.marks {
            if let (Subject::Message(_), Mark::Label(label)) = (token.subject, mark) {
                sizes.push(label.font.size * token.scale);
            }
        }
    });
    sizes
}

#[test]
fn no_label_of_a_message_is_below_9_px() {
    for (size, arrangement) in [DESKTOP, BESIDE_TOOLS, PHONE]
        .map(|size| (size, Arrangement::Rows))
        .into_iter()
        .chain([(DESKTOP, Arrangement::Ring)])
    {
        let mut sandbox = Sandbox::new(first_run::with_value(), size);
        sandbox.view.arrangement = arrangement;
        sandbox.write();
        let mut frames = sandbox.watch(10);
        sandbox.write();
        frames.extend(sandbox.watch(80));
        sandbox.act(Action::Crash(Who::Leader));
        frames.extend(sandbox.watch(400));

        let sizes: Vec<f64> = frames.iter().flat_map(label_sizes).collect();
        assert!(sizes.len() > 100, "{size:?} has only {} labels", sizes.len());
        let smallest = sizes.into_iter().fold(f64::MAX, f64::min);
        assert!(smallest >= 9.0, "{smallest} px at {size:?}");
    }
}

#[test]
fn an_idle_cluster_with_a_server_down_shows_only_heartbeats() {
    for scenario in both_clusters() {
        for crashes_leader in [true, false] {
            let mut sandbox = Sandbox::new(scenario.clone(), DESKTOP);
            sandbox.act(Action::Crash(if crashes_leader { Who::Leader } else { Who::Server(sandbox.follower()) }));
            sandbox.skip(1_500);
            sandbox.write();
            sandbox.skip(500);

            let frames = sandbox.watch(300);
            assert!(frames.iter().any(|frame| frame.messages.len() == 4), "the crashed server gets heartbeats too");
            for frame in &frames {
                assert_eq!(words_in(frame, "messages"), [""; 0], "no pill and no heading");
            }
        }
    }
}

#[test]
fn writes_in_a_healthy_sandbox_change_neither_the_legend_nor_the_columns() {
    for scenario in both_clusters() {
        for size in [DESKTOP, BESIDE_TOOLS, PHONE] {
            let mut sandbox = Sandbox::new(scenario.clone(), size);
            let before = sandbox.look();
            assert_eq!(words_in(&before, "legend")[0], "stored");
            let first_heading = |drawn: &Picture| drawn.labels().iter().find(|(it, _)| it.name == "col").map(|it| it.1);

            // The writes are too far apart to overtake each other, which would lead to a rejection.
            for pause in [12, 90] {
                sandbox.write();
                for frame in sandbox.watch(pause) {
                    assert_eq!(words_in(&frame, "legend"), words_in(&before, "legend"), "{size:?}");
                    assert!(!MARKS_OF_REPLICATION.iter().any(|name| has_shape(&frame, name)), "{size:?}");
                    assert!(size == PHONE || first_heading(&frame) == first_heading(&before), "{size:?}");
                }
            }
        }
    }
}

#[test]
fn a_burst_of_writes_makes_no_follower_lag() {
    for seed in 0..10 {
        let mut sandbox = Sandbox::new(Scenario { seed, ..scenarios::first() }, DESKTOP);
        sandbox.skip(1_000);
        for _ in 0..6 {
            sandbox.write();
        }
        assert!(!sandbox.watch(200).iter().any(|frame| has_shape(frame, "next")));
    }
}

#[test]
fn the_marks_of_replication_return_for_a_selection_and_move_no_column() {
    let mut sandbox = Sandbox::new(first_run::with_value(), DESKTOP);
    let calm = sandbox.look();
    sandbox.view.is_calm = false;
    assert_eq!(sandbox.look().columns, calm.columns);

    sandbox.write();
    let frames = sandbox.watch(60);
    for name in MARKS_OF_REPLICATION {
        assert!(frames.iter().any(|frame| has_shape(frame, name)), "{name}");
    }
}

#[test]
fn a_follower_that_catches_up_has_the_marks_until_it_is_done() {
    for scenario in both_clusters() {
        let mut sandbox = Sandbox::new(scenario, DESKTOP);
        let follower = Who::Server(sandbox.follower());
        sandbox.act(Action::Crash(follower));
        for _ in 0..3 {
            sandbox.write();
            sandbox.skip(100);
        }
        assert!(!has_shape(&sandbox.look(), "next"));

        sandbox.act(Action::Restart(follower));
        assert!(has_shape(&sandbox.look(), "next"));
        sandbox.skip(500);
        assert!(!has_shape(&sandbox.look(), "next"));
    }
}

#[test]
fn a_rejection_shows_its_failed_check() {
    let text = "raft 1\nservers 3\nstart S1 term 2 log 1 2\nstart S2 term 2 log 1 2\nstart S3 term 2 log 1 1\n\
                set election-timeout 5s..6s\nat 601ms timeout S1";
    let mut sandbox = Sandbox::new(parse(text).expect("a scenario").scenario, DESKTOP);
    assert!(sandbox.watch(100).iter().any(|frame| has_shape(frame, "check-fails") && has_shape(frame, "next")));
}

#[test]
fn only_the_follower_that_rejects_has_the_marks() {
    let text = "raft 1\nservers 3\nstart S1 term 2 log 1 2\nstart S2 term 2 log 1 2\nstart S3 term 2 log 1 1\n\
                set replication pipelined\nset election-timeout 5s..6s\nat 601ms timeout S1";
    let mut sandbox = Sandbox::new(parse(text).expect("a scenario").scenario, DESKTOP);

    let mut marked_rows = Vec::new();
    for frame in sandbox.watch(150) {
        frame.visit(&mut |mark, _, groups| {
            if matches!(mark, Mark::Shape(shape) if shape.name == "next") {
                marked_rows.extend(groups.iter().copied().filter(|group| matches!(group, Subject::Log(_))));
            }
        });
    }
    marked_rows.dedup();
    assert_eq!(marked_rows, [Subject::Log(ServerId(3))]);
}

#[test]
fn an_added_server_has_rails_only_until_it_votes_and_they_move_no_server() {
    for size in [DESKTOP, BESIDE_TOOLS, PHONE] {
        let mut sandbox = Sandbox::new(scenarios::first(), size);
        let has_rails = |drawn: &Picture| has_shape(drawn, "agreeing");
        sandbox.act(Action::Reconfigure { change: Reconfiguration::Add(Who::Server(ServerId(6))), via: None });

        let frames = sandbox.watch(400);
        let mut rails = Vec::from_iter(frames.iter().map(has_rails));
        rails.dedup();
        assert_eq!(rails, [true, false], "{size:?}");
        assert!(frames.iter().all(|frame| frame.seating.servers == frames[0].seating.servers), "{size:?}");

        sandbox.write();
        let frames = sandbox.watch(60);
        assert!(frames.iter().any(|frame| has_shape(frame, "pips")), "{size:?}");
        assert!(!frames.iter().any(has_rails), "{size:?}");
    }
}

#[test]
fn a_phone_spells_no_op_and_answers_a_write_with_a_tick() {
    let mut sandbox = Sandbox::new(scenarios::first(), PHONE);
    sandbox.write();
    let mut frames = sandbox.watch(100);

    // The narrowest columns that show contents.
    for _ in 0..2 {
        sandbox.write();
        frames.extend(sandbox.watch(100));
    }
    let mut spellings = Vec::new();
    for frame in &frames {
        assert!(!words_in(frame, "messages").contains(&"yes".into()));
        spellings.extend(words_in(frame, "cells").into_iter().filter(|words| words.starts_with('n')));
    }
    spellings.dedup();
    assert_eq!(spellings, ["no-op"]);
}

#[test]
fn a_dropped_message_leaves_a_cross_for_a_moment() {
    let mut sandbox = Sandbox::new(first_run::with_value(), DESKTOP);
    sandbox.view.is_moving = false;
    sandbox.view.is_calm = false;
    sandbox.write();
    let append = |playback: &Playback| {
        playback.world().flights().iter().find(|it| it.kind() == MessageKind::Append).map(|it| it.id)
    };
    while append(&sandbox.playback).is_none() {
        sandbox.playback.step(1);
    }
    let sent = |drawn: &Picture| words_in(drawn, "in-window").len();
    let before = sandbox.look();
    assert_eq!((has_shape(&before, "fault"), sent(&before)), (false, 4));

    let message = append(&sandbox.playback).and_then(|id| sandbox.playback.world().select(id));
    sandbox.act(Action::Drop(message.expect("an AppendEntries")));
    let after = sandbox.look();
    assert_eq!((has_shape(&after, "fault"), sent(&after)), (true, 3));

    sandbox.skip(30);
    assert!(!has_shape(&sandbox.look(), "fault"));
}

#[test]
fn the_newest_write_stays_loud_through_a_crash_and_an_election() {
    let mut sandbox = Sandbox::new(first_run::with_value(), DESKTOP);
    sandbox.write();
    sandbox.skip(200);
    sandbox.act(Action::Crash(Who::Leader));

    for _ in 0..200 {
        sandbox.skip(5);
        let mentions = stressed(&sandbox.playback.caption().text);
        let mut view = sandbox.view;
        view.mentions = &mentions;

        let drawn = picture(&sandbox.playback.moment(), &view);
        let loud = drawn.labels().into_iter().filter(|(label, _)| label.name == "cmd" && label.colour == Colour::On);
        let in_logs = loud.filter(|(_, area)| drawn.message_at(area.centre(), 0.0).is_none());
        assert_eq!(Vec::from_iter(in_logs.map(|(label, _)| label.words.as_str())), ["x=2"; 4]);
    }
    assert!(sandbox.playback.world().leader().is_some());
}

#[test]
fn a_count_names_its_write_and_a_redirect_ends_when_the_client_has_it() {
    // S3 leads here, and the client asks S1 first.
    let mut sandbox = Sandbox::new(scenarios::first(), DESKTOP);
    let operation = Operation::Set { key: "x".into(), value: "2".into() };
    sandbox.act(Action::Request { operation, to: None, by: None });

    let says = |drawn: &Picture, name: &str, words: &str| {
        drawn.labels().iter().any(|(label, _)| (name.is_empty() || label.name == name) && label.words == words)
    };
    let frames = sandbox.watch(80);
    let last_redirect = frames.iter().rposition(|frame| says(frame, "", "ask S3")).expect("a redirect");
    let first_count = frames.iter().position(|frame| says(frame, "counted-entry", "x=2")).expect("a count");
    assert!(last_redirect < first_count);
}
