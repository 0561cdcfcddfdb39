//! The fixed speeds that the user or a scenario can choose. Without one, `auto_pace.rs` decides.

use raft_core::Time;
use raft_sim_picture::geometry::bounded;
use raft_sim_scenario::{Change, Scenario, Speed};

/// The speed of simulated time, as a fraction of real time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Pace {
    /// The numerator: the simulated microseconds that pass in `real` microseconds.
    pub simulated: u64,
    /// The denominator, which is never zero.
    pub real: u64,
}

impl Pace {
    /// All speeds, from slow to fast.
    pub const ALL: [Pace; 15] = [
        Pace::slow(1_000),
        Pace::slow(500),
        Pace::slow(200),
        Pace::slow(100),
        Pace::slow(50),
        Pace::slow(20),
        Pace::slow(10),
        Pace::slow(5),
        Pace::slow(2),
        Pace::fast(1),
        Pace::fast(2),
        Pace::fast(5),
        Pace::fast(10),
        Pace::fast(50),
        Pace::fast(100),
    ];

    /// One simulated second per real second.
    pub const REAL_TIME: Pace = Pace::fast(1);

    /// A speed at which messages can be followed by eye.
    pub const DEFAULT: Pace = Pace::slow(20);

    /// Returns the speed that is this many times slower than real time.
    pub const fn slow(times: u64) -> Pace {
        Pace { simulated: 1, real: times }
    }

    const fn fast(times: u64) -> Pace {
        Pace { simulated: times, real: 1 }
    }

    /// Returns the speed as text: `1/20`, `5×`.
    pub fn name(self) -> String {
        if self.real == 1 { format!("{}×", self.simulated) } else { format!("{}/{}", self.simulated, self.real) }
    }

    /// Returns the speed that a scenario names; `None` leaves it to the automatic pace.
    pub fn of_scenario(scenario: &Scenario) -> Option<Pace> {
        scenario.settings.iter().rev().find_map(|set| match set.change {
            Change::Speed(speed) => Some(Pace::of_speed(speed)),
            _ => None,
        })
    }

    /// Returns the speed of a setting or a link.
    pub fn of_speed(speed: Speed) -> Pace {
        let ratio = f64::from(speed.numerator()) / f64::from(speed.denominator().max(1));
        Pace::from_number(ratio).unwrap_or(Pace::DEFAULT)
    }

    /// Returns the speed for a number such as 0.05, limited to the range of the list.
    pub fn from_number(value: f64) -> Option<Pace> {
        if !value.is_finite() || value <= 0.0 {
            return None;
        }

        let thousandths = (bounded(value, 0.001, 100.0) * 1_000.0).round() as u64;
        // Prefer the reduced fraction of the list, so that 0.05 is shown as 1/20 and not as 50/1000.
        let listed = Pace::ALL.iter().find(|pace| pace.simulated * 1_000 == thousandths * pace.real);
        Some(listed.copied().unwrap_or(Pace { simulated: thousandths, real: 1_000 }))
    }

    /// Returns true if a message is in flight for only a few frames.
    pub fn is_fast(self) -> bool {
        self.simulated >= 5 * self.real
    }

    /// Returns the speed as a number.
    pub fn number(self) -> f64 {
        self.simulated as f64 / self.real as f64
    }

    /// Returns the next faster speed of the list, or this one if there is none.
    pub fn faster(self) -> Pace {
        Pace::ALL.into_iter().find(|pace| pace.number() > self.number()).unwrap_or(self)
    }

    /// Returns the next slower speed of the list, or this one if there is none.
    pub fn slower(self) -> Pace {
        Pace::ALL.into_iter().rfind(|pace| pace.number() < self.number()).unwrap_or(self)
    }
}

/// Converts real time to simulated time at a fixed pace, without losing time to rounding.
#[derive(Default)]
pub(super) struct FixedClock {
    /// The fraction of a simulated microsecond that the last frame left over, in units of `1 / pace.real`.
    remainder: u64,
}

impl FixedClock {
    /// Returns the simulated time of a frame.
    pub fn advance(&mut self, pace: Pace, real_micros: u64) -> Time {
        let scaled = self.remainder + real_micros * pace.simulated;
        self.remainder = scaled % pace.real;
        Time(scaled / pace.real)
    }
}
