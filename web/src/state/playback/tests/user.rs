//! A person who uses the page at random. Each operation calls what its button calls, and checks what it promises.

use raft_core::{ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Trace, What};
use raft_sim_engine::world::network::Loss;
use raft_sim_engine::world::rng::Chance;
use raft_sim_scenario::{Action, Scenario, parse};

use crate::state::place::activity::Layout;
use crate::state::playback::moves::Move;
use crate::state::playback::{Edit, MAX_EVENTS_PER_SEEK, Pace, Playback, Seek, Travel};

const FAULTS: &[&str] = &["crash", "crash", "restart", "restart", "pause", "resume", "isolate", "timeout"];
const OTHER_ACTIONS: &[&str] = &["write x=1", "write y=2", "read x", "heal", "crash leader", "set loss 10%"];

/// A moment as the picture and the clock show it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Shown {
    now: Time,
    events: u64,
    digest: u64,
}

impl Shown {
    pub fn of(world: &World) -> Shown {
        Shown { now: world.now(), events: world.events(), digest: world.digest() }
    }
}

/// Lets the frames pass that a seek and the history still need.
pub fn settle(playback: &mut Playback) {
    while playback.is_seeking() {
        playback.continue_seek();
    }
    while playback.lacks_history() {
        playback.extend_history(MAX_EVENTS_PER_SEEK);
    }
}

/// Returns the lines of the event list before the end of the run, without the captions.
fn listed_events(playback: &Playback, end: Time) -> Vec<(Time, What)> {
    let records = playback.history.listed.iter().map(|item| &item.record);
    let events = records.filter(|record| record.at < end && !record.what.is_text());
    // A violation or a failure names its event or its step, whose number a caption changes.
    let comparable = events.filter(|record| !matches!(record.what, What::Fails(_) | What::Violates(_)));
    comparable.map(|record| (record.at, record.what.clone())).collect()
}

fn has_due_events(world: &World) -> bool {
    world.next_due().is_some_and(|due| due <= world.now())
}

fn moves_of(scenario: &Scenario) -> Vec<&Action> {
    scenario.actions().filter(|action| !action.is_remark()).collect()
}

pub struct User {
    pub playback: Playback,
    chance: Chance,
    /// The operations so far, for the message of a failure.
    log: Vec<String>,
}

impl User {
    pub fn new(text: &str, seed: u64) -> User {
        let scenario = parse(text).unwrap_or_else(|mistake| panic!("{mistake}\n{text}")).scenario;
        User { playback: Playback::new(scenario), chance: Chance::new(seed), log: vec![format!("seed {seed}")] }
    }

    /// Describes the way here.
    pub fn report(&self) -> String {
        format!("{}\n{}", self.log.join("\n"), raft_sim_scenario::format(self.playback.scenario()))
    }

    fn note(&mut self, operation: &str) {
        self.log.push(format!("at {}, event {}: {operation}", self.playback.now(), self.playback.world().events()));
    }

    pub fn work(&mut self) {
        match self.chance.below(24) {
            0..3 => self.play(),
            3 => self.seek_near(),
            4 => self.seek_anywhere(),
            5 | 6 => self.seek(self.playback.end()),
            7..10 => self.step(),
            10..14 => self.act_in_one_pause(),
            14 | 15 => self.drop_message(),
            16 => self.switch_mode(),
            17 | 18 => self.add_caption(),
            19 => self.edit_caption(),
            20 => self.set_title(),
            21 | 22 => self.undo_or_redo(),
            _ => self.take_branch(),
        }
    }

    fn play(&mut self) {
        if self.playback.is_by_hand() {
            return self.let_time_pass();
        }

        self.note("play");
        self.playback.set_pace(Pace::from_number(*self.chance.pick(&[1.0, 10.0])));
        self.playback.play();
        for _ in 0..self.chance.below(6) {
            self.playback.tick(16_667, || true);
        }
        self.playback.pause();
    }

    pub fn seek(&mut self, to: Time) {
        self.note(&format!("seek {to}"));
        self.playback.seek(to);
        settle(&mut self.playback);
    }

    /// Opens *Share* in the first frames of a seek, and returns the link. The seek then ends behind the dialog.
    pub fn share_during_seek(&mut self) -> String {
        let goal = Time(self.chance.below(self.playback.end().0 + 300_000));
        self.note(&format!("share on the way to {goal}"));
        self.playback.seek(Time(self.chance.below(goal.0 + 1)));
        settle(&mut self.playback);
        // A short run would arrive at once.
        self.playback.unfinished = Some(Move::Seek(Seek::Time(goal)));

        self.playback.pause();
        let link = self.playback.route_to_moment().to_string();
        let promised = self.playback.goal_or_now();
        settle(&mut self.playback);
        assert_eq!((promised, self.playback.now()), (goal, goal), "the seek has another goal\n{}", self.report());
        link
    }

    fn seek_near(&mut self) {
        let time = self.playback.now().since(Time::millis(300)) + Time::millis(self.chance.below(600));
        self.seek(time);
    }

    fn seek_anywhere(&mut self) {
        let time = Time(self.chance.below(self.playback.end().0 + 1));
        self.seek(time);
    }

    fn step(&mut self) {
        let kind = self.chance.below(4);
        self.note(["next change", "previous change", "step", "step"][kind as usize]);
        match kind {
            0 => self.playback.next_change(),
            1 => self.playback.previous_change(),
            _ => _ = self.playback.step(self.chance.below(12) as i64 - 4),
        }
    }

    /// Acts several times while the clock stands still, and sometimes takes an action back.
    pub fn act_in_one_pause(&mut self) {
        for _ in 0..1 + self.chance.below(3) {
            let words = match self.chance.below(3) {
                0 => self.chance.pick::<&str>(OTHER_ACTIONS).to_string(),
                _ => format!("{} S{}", self.chance.pick(FAULTS), 1 + self.chance.below(3)),
            };
            let mut scenario = parse(&format!("raft 1\nat 0ms {words}")).expect("an action").scenario;
            self.act(&words, scenario.steps.remove(0).actions.remove(0));

            if self.chance.below(3) == 0 {
                self.note("step back");
                self.playback.step(-1);
            }
        }
    }

    fn drop_message(&mut self) {
        let world = self.playback.world();
        let Some(id) = world.flights().iter().filter(|it| it.lost.is_none()).min_by_key(|it| it.due).map(|it| it.id)
        else {
            return;
        };

        let select = world.select(id).expect("a message in flight");
        if self.act("drop", Action::Drop(select)) {
            let dropped = self.playback.records().iter().rev().find_map(|record| match &record.what {
                What::Lost(trip, Loss::Dropped) => Some(trip.id),
                _ => None,
            });
            assert_eq!(dropped, Some(id), "another message was dropped\n{}", self.report());
        }
    }

    /// Returns true if the action was accepted.
    fn act(&mut self, words: &str, action: Action) -> bool {
        self.note(words);
        let shown = self.playback.world().clone();
        let scenario = self.playback.scenario().clone();
        let branches = self.playback.branches().len();
        let mut expected = shown.clone();
        let is_possible = expected.act(&action, &mut Trace::silent()).is_ok();

        if !self.change(|playback| playback.apply(Edit::Act(vec![action])).is_ok()) {
            let after = (Shown::of(self.playback.world()), self.playback.scenario(), self.playback.branches().len());
            assert_eq!(after, (Shown::of(&shown), &scenario, branches), "a refusal has moved\n{}", self.report());
            assert!(!is_possible || has_due_events(&shown), "a possible action was refused\n{}", self.report());
            return false;
        }

        assert!(is_possible, "an action has met another world: it was impossible\n{}", self.report());
        assert!(!self.playback.run().is_halted(), "an accepted action has failed\n{}", self.report());
        self.check_result(&shown, &expected);
        true
    }

    fn check_result(&self, shown: &World, expected: &World) {
        let world = self.playback.world();
        let conditions =
            |world: &World| Vec::from_iter((1..=3).map(|id| world.server(ServerId(id))?.condition().into()));
        let found: Vec<Option<_>> = conditions(world);
        assert_eq!(found, conditions(expected), "an action has met another world\n{}", self.report());

        // A step that also switches the network does more than its action. Among the events of one time, it can only
        // come before or after all of them.
        let is_plain = self.playback.scenario().steps.last().is_some_and(|step| step.actions.len() == 1);
        if is_plain && !has_due_events(shown) {
            assert_eq!(world.digest(), expected.digest(), "an action has met another world\n{}", self.report());
        }
    }

    fn let_time_pass(&mut self) {
        self.note("let time pass");
        let until = self.playback.now() + Time::millis(1 + self.chance.below(200));
        self.change(|playback| playback.apply(Edit::Wait(until)).is_ok());
    }

    pub fn switch_mode(&mut self) {
        self.note("switch the mode");
        if self.playback.is_by_hand() {
            self.playback.adapt_to(Layout::Tools, true);
            self.change(|playback| playback.apply(Edit::LetFlow).is_ok());
        } else {
            self.playback.adapt_to(Layout::Whiteboard, true);
        }
    }

    /// Makes a change, and checks that it loses no step.
    fn change(&mut self, change: impl FnOnce(&mut Playback) -> bool) -> bool {
        let scenario = self.playback.scenario().clone();
        let is_changed = change(&mut self.playback);
        settle(&mut self.playback);

        let keeps_steps = moves_of(self.playback.scenario()).starts_with(&moves_of(&scenario));
        let is_branch = self.playback.branches().iter().any(|branch| branch.scenario == scenario);
        assert!(keeps_steps || is_branch, "steps have vanished without a branch\n{}", self.report());
        is_changed
    }

    /// Changes a text, and checks that nothing else changes.
    fn change_text(&mut self, change: impl FnOnce(&mut Playback)) {
        let now = self.playback.now();
        let end = self.playback.end();
        let digest = self.playback.world().digest();
        let events = listed_events(&self.playback, end);
        let branches = self.playback.branches().len();
        // A new stop comes after all events of its time.
        let keeps_world = !has_due_events(self.playback.world());

        self.change(|playback| {
            change(playback);
            true
        });

        let playback = &self.playback;
        assert_eq!((playback.now(), playback.end()), (now, end), "a text has changed the end\n{}", self.report());
        assert!(listed_events(playback, end) == events, "a text has changed the history\n{}", self.report());
        assert_eq!(playback.branches().len(), branches, "a text has made a branch\n{}", self.report());
        assert!(!keeps_world || playback.world().digest() == digest, "a text has changed the world\n{}", self.report());
    }

    pub fn add_caption(&mut self) {
        self.note("add a caption");
        let caption = format!("Caption {}.", self.log.len());
        if self.playback.run().is_halted() {
            // The script has ended at its failed step, so the stop takes the place of that step.
            self.change(|playback| playback.apply(Edit::AddStop(caption.clone())).is_ok());
        } else {
            self.change_text(|playback| playback.edit(Edit::AddStop(caption.clone())));
        }
    }

    fn edit_caption(&mut self) {
        let captions = self.playback.captions();
        if captions.is_empty() {
            return;
        }

        let (line, old) = self.chance.pick(&captions).clone();
        let typed = *self.chance.pick(&["", "Corrected."]);
        self.note(&format!("replace “{old}” by “{typed}”"));
        self.change_text(|playback| playback.edit(Edit::Caption(line, typed.into())));
    }

    fn set_title(&mut self) {
        self.note("set the title");
        let title = format!("Title {}", self.log.len());
        self.change_text(|playback| playback.edit(Edit::Title(title)));
    }

    fn undo_or_redo(&mut self) {
        let (way, way_back) = *self.chance.pick(&[(Travel::Undo, Travel::Redo), (Travel::Redo, Travel::Undo)]);
        if self.playback.undo.next(way).is_none() || self.playback.is_by_hand() {
            return;
        }

        let seen =
            |playback: &Playback| (Shown::of(playback.world()), playback.scenario().clone(), playback.branches().len());
        let before = seen(&self.playback);
        self.travel(way);
        if self.chance.below(2) == 0 {
            self.travel(way_back);
            assert_eq!(seen(&self.playback), before, "{way:?} was not taken back\n{}", self.report());
        }
    }

    fn travel(&mut self, way: Travel) {
        self.note(&format!("{way:?}"));
        self.playback.edit(Edit::Travel(way));
        settle(&mut self.playback);
    }

    fn take_branch(&mut self) {
        let count = self.playback.branches().len() as u64;
        if count > 0 && !self.playback.is_by_hand() {
            let index = self.chance.below(count) as usize;
            self.note(&format!("take branch {index}"));
            let end = self.playback.branches()[index].end;
            self.change(|playback| playback.apply(Edit::TakeBranch(index)).is_ok());
            assert_eq!(self.playback.end(), end, "a branch has lost its end\n{}", self.report());
        }
    }
}
