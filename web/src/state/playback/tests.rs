//! Tests of frames, versions and halts.

mod calm;
mod drawn;
mod sandbox;
mod sharing;
pub(super) mod stand_in;
mod stops;
mod surfaces;
mod user;
mod whole_run;

use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_scenario::rule::EditedRule;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Who, format, parse};

use super::*;

/// Short forms of [`Playback::apply`], for the tests of all features.
impl Playback {
    #[track_caller]
    pub(crate) fn edit(&mut self, edit: Edit) {
        self.apply(edit).expect("a possible edit");
    }

    pub(crate) fn act(&mut self, action: Action) -> Result<Applied, Text> {
        self.apply(Edit::Act(vec![action]))
    }

    pub(crate) fn switch_rules(&mut self, bugs: Vec<Bug>) {
        self.edit(Edit::Rules { bugs, rules: self.scenario().rules.clone() });
    }

    pub(crate) fn edit_rules(&mut self, rules: Vec<EditedRule>) {
        self.edit(Edit::Rules { bugs: self.scenario().bugs.clone(), rules });
    }
}

#[test]
fn a_frame_of_a_crowded_run_has_no_more_events_than_it_has_time_for() {
    let text = "raft 1\nservers 9\nset load 5000/s\nset speed 100\nat 0ms timeout S1\n";
    let mut playback = Playback::new(parse(text).expect("a scenario").scenario);
    playback.seek(Time::seconds(1));
    playback.play();
    let (events, now) = (playback.world().events(), playback.now());
    let mut looks = 0;
    let has_time = || {
        looks += 1;
        looks < 20
    };
    assert!(playback.tick(16_667, has_time));
    let (events, passed) = (playback.world().events() - events, playback.now().since(now));
    assert_eq!(events, 20 * EVENTS_PER_CLOCK_CHECK as u64);
    assert!(passed > Time::ZERO && passed < Time::micros(1_666_700), "{passed:?}");
}

fn at(text: &str, millis: u64) -> Playback {
    let mut playback = Playback::new(parse(text).expect("a scenario").scenario);
    assert!(playback.seek(Time::millis(millis)));
    playback
}

#[test]
fn each_run_has_its_own_version_at_all_its_moments() {
    let text = "raft 1\nservers 3\nat 0ms timeout S1\n";
    let (other, mut playback) = (at(text, 0), at(text, 900));
    let mut versions = vec![other.version(), playback.version()];
    playback.seek(Time::millis(100));
    assert_eq!(playback.version(), versions[1]);
    playback.act(Action::Crash(Who::Leader)).expect("S1 leads");
    versions.push(playback.version());
    playback.seek(Time::ZERO);
    assert_eq!(playback.version(), versions[2]);
    assert!(playback.apply(Edit::TakeBranch(0)).is_ok(), "the action was in the past");
    versions.push(playback.version());
    assert!(versions.is_sorted_by(|a, b| a < b), "{versions:?}");
}

#[test]
fn an_action_after_a_failed_step_removes_the_failure_from_the_history() {
    let mut playback = at("raft 1\nservers 3\nat 0ms crash leader\n", 600);
    assert!(playback.run().is_halted());
    playback.act(Action::Crash(Who::Leader)).expect("a server leads by now");
    playback.seek(Time::millis(700));
    let fresh = at(&format(playback.scenario()), 700);
    assert_eq!((&playback.history.listed, &playback.history.marks), (&fresh.history.listed, &fresh.history.marks));
}

#[test]
fn a_stop_does_not_depend_on_the_length_of_frames() {
    let text = "raft 1\nservers 3\nat 0ms timeout S1\nat 57ms stop Look.\nat 1s write x=1\n";
    let waits_at = |frame| {
        let mut playback = Playback::new(parse(text).expect("a scenario").scenario);
        playback.pace = Pace::from_number(10.0);
        playback.play();
        while playback.tick(frame, || true) {}
        assert!(playback.halt().is_some());
        playback.now()
    };
    for frame in [700, 1_000, 16_667, 33_333] {
        assert_eq!(waits_at(frame), Time::millis(57), "frames of {frame} µs");
    }
}
