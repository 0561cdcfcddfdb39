//! Properties of the switch and of the moves, on random runs and on all shipped ones.

use raft_core::{ServerId, Time};
use raft_sim_explore::Chance;
use raft_sim_scenario::document::Document;
use raft_sim_scenario::{Action, Who, format, parse};

use super::*;
use crate::state::playback::{BranchEdit, Edit};

fn step_of(words: &str) -> Action {
    let text = format!("raft 1\nat 0ms {words}");
    parse(&text).expect("an action").scenario.steps.remove(0).actions.remove(0)
}

fn any_fault(chance: &mut Chance) -> String {
    let verb = chance.pick(&["crash", "restart", "timeout", "isolate", "write x=1 to", "write y=2 to"]);
    format!("{verb} S{}", 1 + chance.below(5))
}

/// Returns an automatic run with random faults, at a random moment before its end.
fn any_run(chance: &mut Chance) -> Playback {
    let setting = chance.pick(&["fsync 5ms", "pre-vote on", "loss 10%", "replication pipelined"]);
    let mut playback = Playback::new(
        parse(&format!("raft 1\nseed {}\nset {setting}", chance.below(999))).expect("a scenario").scenario,
    );
    for _ in 0..6 {
        playback.seek(playback.now() + Time(chance.below(200_000)));
        _ = playback.act(step_of(&any_fault(chance)));
    }
    playback.seek(Time(chance.below(playback.now().0 + 1)));
    playback.step(chance.below(3) as i64);
    playback
}

#[test]
fn a_switch_there_and_back_without_a_move_changes_nothing() {
    for seed in 0..40 {
        let [mut switched, mut untouched] = [0; 2].map(|_| any_run(&mut Chance::new(seed)));
        switched.drive = Drive::ByHand;
        switched.play();
        assert!(!switched.tick(50_000, || true), "the clock stands still");
        switched.drive = Drive::FREE;
        assert!(!switched.can_flow());
        for playback in [&mut switched, &mut untouched] {
            playback.seek(Time::seconds(2));
        }
        assert_eq!(
            (switched.scenario(), switched.world().digest()),
            (untouched.scenario(), untouched.world().digest())
        );
    }
}

#[test]
fn undo_restores_the_digest_and_the_text_replays_each_move() {
    let mut moves = 0;
    for seed in 0..40 {
        let chance = &mut Chance::new(seed);
        let mut earlier = Vec::new();
        let mut playback = any_run(chance);
        playback.drive = Drive::ByHand;
        for _ in 0..12 {
            let world = playback.world();
            let before = (playback.scenario().clone(), playback.cursor(), world.digest());
            let flight = world.flights().get(chance.below(4) as usize).and_then(|flight| world.select(flight.id));
            let done = match (chance.below(8), flight) {
                (0, _) => playback.apply(Edit::CaptionHere("Look.".into())),
                (1, _) => playback.act(step_of(chance.pick::<&str>(&["settle", "deliver all", "drop all"]))),
                (2..6, Some(select)) => playback.act(Action::Deliver(select)),
                _ => playback.act(step_of(&any_fault(chance))),
            };
            assert_eq!(playback.now(), before.1.now, "a move takes no time");
            earlier.extend(done.is_ok().then_some(before));
        }
        let mut replayed = Playback::new(parse(&format(playback.scenario())).expect("a story is a scenario").scenario);
        replayed.open_view(playback.url_view());
        assert_eq!(replayed.world().digest(), playback.world().digest(), "{}", format(playback.scenario()));
        moves += earlier.len();
        for (scenario, cursor, digest) in earlier.into_iter().rev() {
            playback.edit(Edit::Story(scenario, cursor));
            assert_eq!((playback.cursor(), playback.world().digest()), (cursor, digest), "seed {seed}");
        }
    }
    assert!(moves > 300, "{moves}");
}

#[test]
fn a_move_at_the_second_of_four_stops_lands_there() {
    let story = "raft 1\nservers 3\nset network manual\nat 0ms stop A\nat 0ms timeout S1\nat 0ms stop B\n";
    let whole = parse(&format!("{story}at 0ms settle\nat 0ms stop C\nat 0ms stop D")).expect("a story").scenario;
    let mut playback = Playback { drive: Drive::ByHand, ..Playback::new(whole) };
    playback.show_steps(3);
    playback.act(step_of("crash S2")).expect("S2 is up");
    assert_eq!(**playback.scenario(), parse(&format!("{story}at 0ms crash S2")).expect("a story").scenario);
}

#[test]
fn taking_a_move_back_restores_the_end_and_the_name_of_the_run() {
    let mut playback = Playback::new(parse("raft 1\nat 2s crash S1").expect("a scenario").scenario);
    playback.seek(Time::seconds(3));
    playback.seek(Time::seconds(1));
    playback.edit(Edit::Branch(BranchEdit::Rename(None, "mine".into())));
    playback.drive = Drive::ByHand;
    let scenario = playback.scenario().clone();
    let cursor = playback.cursor();

    playback.act(step_of("crash S2")).expect("S2 is up");
    playback.edit(Edit::Story(scenario, cursor));
    assert_eq!((playback.end(), playback.name(), playback.branches().len()), (Time::seconds(3), "mine", 0));
}

#[test]
fn in_an_exercise_only_the_given_steps_come_before_an_action_or_a_caption() {
    let exercise = parse("raft 1\ngoal leader within 2s\nat 0ms crash S1").expect("an exercise").scenario;
    let mut playback = Playback::new(exercise);
    let down = |playback: &Playback| playback.world().servers().iter().filter(|it| !it.is_up()).count();

    playback.act(step_of("crash S2")).expect("S2 is up");
    playback.step(-2);
    playback.edit(Edit::AddStop("Look.".into()));
    assert_eq!(down(&playback), 1);

    playback.step(-2);
    playback.act(step_of("crash S3")).expect("S3 is up");
    assert_eq!((down(&playback), playback.branches().len()), (2, 1));
}

/// Makes a move at the present moment, returns to Auto, and checks that the run goes on by itself.
fn check_goes_on(mut playback: Playback, place: &str) {
    let Some(id): Option<ServerId> = playback.world().servers().iter().find(|it| it.runs()).map(|it| it.id) else {
        return;
    };
    playback.drive = Drive::ByHand;
    let moved =
        playback.act(Action::Heartbeat(Who::Server(id))).or_else(|_| playback.act(Action::Timeout(Who::Server(id))));
    moved.unwrap_or_else(|why| panic!("{place}: {why}"));
    playback.drive = Drive::FREE;
    playback.edit(Edit::LetFlow);
    let world = playback.world();
    let now = playback.now();
    assert!(!playback.run().is_halted() && playback.run().steps_done() == playback.scenario().steps.len(), "{place}");
    assert!(world.ids().all(|id| world.stretched_timers(id).is_empty()), "{place}");
    let longest = world.ids().map(|id| world.settings().election_timeout(id).end).max().unwrap_or_default();
    assert!(
        longest <= Time::seconds(5) || playback.scenario().preset.is_some() || !playback.scenario().goals.is_empty(),
        "{place}: {longest}"
    );
    playback.seek(now + longest);
    assert!(playback.world().flights().iter().all(|flight| flight.held.is_none()), "{place}");
    assert!(playback.world().settings().network() == Network::Auto, "{place}");
}

#[test]
fn at_each_stop_of_each_shipped_run_a_move_and_a_return_to_auto_lets_everything_flow() {
    let scenarios = raft_library::catalogue::entries().into_iter().map(|entry| entry.shipped.text.to_owned());
    let files = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../www/course/lessons")).expect("the lessons");
    let files = files.flatten().map(|file| file.path()).filter(|file| file.extension() == Some("raft".as_ref()));
    let lessons = files.map(|file| std::fs::read_to_string(file).expect("a lesson"));
    let mut stops = 0;
    for text in scenarios.chain(lessons) {
        let document = Document::parse(&text).expect("a shipped text");
        for scenario in document.runs().iter().map(|run| &run.scenario).filter(|it| !it.programs.are_needed()) {
            let mut whole = Playback::new(scenario.clone());
            whole.show_steps(scenario.steps.len());
            let mut moments: Vec<(Time, u64)> =
                whole.records().iter().filter(|it| it.what.is_text()).map(|it| (it.at, it.event)).collect();
            moments.dedup();
            for (now, event) in moments {
                let mut playback = Playback::new(scenario.clone());
                playback.seek_event(event);
                check_goes_on(playback, &format!("{} at {now}", scenario.title));
                stops += 1;
            }
        }
    }
    assert!(stops > 300, "{stops}");
}
