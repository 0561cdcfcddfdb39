//! A run under *load*, a constant rate of writes: the time series for its charts, its play in real time, and the speed
//! that the machine reaches.

use raft_core::Time;
use raft_sim_engine::metrics::Writes;
use raft_sim_scenario::Action;

use super::{Drive, MAX_EVENTS_PER_SEEK, Pace, Playback};

/// The real time over which the speed is measured, in microseconds.
const MEASURED_MICROS: u64 = 1_000_000;

/// The share of the wanted speed from which it counts as reached.
const REACHED_SHARE: f64 = 0.95;

/// The real time in which the eye can follow a message along its link, in microseconds.
const MIN_FLIGHT_MICROS: f64 = 250_000.0;

/// Measures simulated time per real time.
#[derive(Default)]
pub(super) struct Speedometer {
    wanted: Option<Pace>,
    simulated: Time,
    real_micros: u64,
    reached: Option<f64>,
}

impl Speedometer {
    pub(super) fn add_frame(&mut self, wanted: Option<Pace>, simulated: Time, real_micros: u64) {
        // A longer frame means that the tab was inactive.
        if wanted != self.wanted || real_micros > MEASURED_MICROS {
            *self = Speedometer { wanted, ..Speedometer::default() };
            return;
        }

        self.simulated = self.simulated + simulated;
        self.real_micros += real_micros;
        if self.real_micros >= MEASURED_MICROS {
            let reached = Some(self.simulated.0 as f64 / self.real_micros as f64);
            *self = Speedometer { wanted, reached, ..Speedometer::default() };
        }
    }
}

impl Playback {
    /// Returns the series of the load as far as it is stored, which can be beyond the present moment.
    pub fn load_series(&self) -> Option<&Writes> {
        self.timeline.furthest().world().metrics().writes()
    }

    /// Returns true if the known part of the run has a load.
    pub fn has_load_series(&self) -> bool {
        self.load_series().is_some()
    }

    /// Returns true if the automatic pace is real time. Under a heavy load, the user watches the charts and not single
    /// messages, unless an author's notes still need their reading time.
    pub fn plays_in_real_time(&self) -> bool {
        let is_automatic_sandbox = self.pace.is_none() && matches!(self.drive, Drive::Clock { obeys_speed: true, .. });
        if !is_automatic_sandbox || !self.world().is_under_heavy_load() {
            return false;
        }

        let from_present_step = self.scenario().steps.iter().skip(self.run().steps_done().saturating_sub(1));
        let mut actions = from_present_step.flat_map(|step| &step.actions);
        let has_notes = actions.any(|action| matches!(action, Action::Note(_) | Action::Because(_)));
        !has_notes
    }

    /// Executes the rest of the present time's events if a heavy load is playing. A frame that runs out of CPU time can
    /// end among them, and such a run soon has too many events for a link to name one.
    pub(super) fn finish_instant_of_load(&mut self) {
        if self.is_playing() && matches!(self.drive, Drive::Clock { .. }) && self.world().is_under_heavy_load() {
            let first_new_record = self.record_count();
            self.timeline.approach(self.now(), MAX_EVENTS_PER_SEEK);
            self.sync_history();
            self.halt_if_due(first_new_record);
        }
    }

    /// Returns the chosen speed, or real time under a heavy load; `None` if the speed follows what happens.
    pub(super) fn steady_pace(&self) -> Option<Pace> {
        if self.plays_in_real_time() { Some(Pace::REAL_TIME) } else { self.fixed_pace() }
    }

    /// Returns true if the speed is steady, and so low that the eye can follow a message.
    pub fn is_slow_motion(&self) -> bool {
        let latency = &self.world().settings().all().latency;
        let flight_micros = latency.start.0.midpoint(latency.end.0) as f64;
        self.steady_pace().is_some_and(|pace| flight_micros / pace.number() >= MIN_FLIGHT_MICROS)
    }

    /// Returns the speed to show under a heavy load: the measured one, such as `0.4×`, if the machine is too slow, or
    /// else real time if the automatic pace has chosen it. Otherwise it returns `None`.
    pub fn reached_speed(&self) -> Option<String> {
        let wanted = self.steady_pace()?;
        let is_measured =
            self.is_playing() && self.world().is_under_heavy_load() && self.speedometer.wanted == Some(wanted);

        match self.speedometer.reached {
            Some(speed) if is_measured && speed < REACHED_SHARE * wanted.number() => Some(speed_name(speed)),
            _ => self.plays_in_real_time().then(|| wanted.name()),
        }
    }
}

/// Formats a speed with one decimal, such as `0.4×`. Below a tenth, it is a fraction down to `1/1000`.
fn speed_name(speed: f64) -> String {
    match (speed * 10.0) as u64 {
        0 => Pace::slow((1.0 / speed.max(0.001)) as u64).name(),
        tenths => format!("{}.{}×", tenths / 10, tenths % 10),
    }
}

#[cfg(test)]
mod tests {
    use raft_sim_scenario::parse;

    use super::*;

    fn played_for_two_seconds(has_time: bool) -> Playback {
        let text = "raft 1\nservers 3\nset load 5000/s\nat 500ms crash leader";
        let mut playback = Playback::new(parse(text).expect("a scenario").scenario);
        playback.play();
        for _ in 0..100 {
            playback.tick(20_000, || has_time);
        }
        playback
    }

    #[test]
    fn a_heavy_load_plays_in_real_time_even_during_elections() {
        let playback = played_for_two_seconds(true);
        assert_eq!(playback.now(), Time::seconds(2));
        assert_eq!(playback.reached_speed().as_deref(), Some("1×"));
    }

    #[test]
    fn a_slow_machine_pauses_at_a_state_that_its_time_leads_to() {
        let text = "raft 1\nset load 3000/s\nset ordered-links on\nset replication pipelined\nat 0ms timeout S1";
        let mut playback = Playback::new(parse(text).expect("a scenario").scenario);
        let mut linked = Playback::new(parse(text).expect("a scenario").scenario);
        let mut cut_frames = 0;
        for _ in 0..50 {
            playback.play();
            playback.tick(20_000, || false);
            cut_frames += usize::from(playback.link_view().event.is_some());
            playback.pause();
            assert!(linked.seek(playback.now()));
            assert_eq!(linked.world().digest(), playback.world().digest());
        }
        assert!(cut_frames > 0);
    }

    #[test]
    fn a_frame_makes_up_for_one_slow_frame_but_not_for_many() {
        let mut playback = played_for_two_seconds(true);
        playback.tick(20_000, || false);
        assert!(playback.lags());
        playback.tick(20_000, || true);
        assert!(!playback.lags());
        assert_eq!(playback.now(), Time::millis(2_040));

        for _ in 0..10 {
            playback.tick(20_000, || false);
        }
        let before = playback.now();
        playback.tick(20_000, || true);
        assert_eq!(playback.now().since(before), Time::millis(40));
    }

    #[test]
    fn a_slow_machine_shows_the_speed_that_it_reaches() {
        let playback = played_for_two_seconds(false);
        assert!((Time::millis(800)..Time::seconds(1)).contains(&playback.now()));
        assert_eq!(playback.reached_speed().as_deref(), Some("0.4×"));
    }
}
