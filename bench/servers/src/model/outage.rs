//! The time without a leader after a fault, measured in the same way for simulated and real servers.

use std::time::Duration;

use anyhow::{Result, ensure};

use crate::sample::millis;

/// The time between two looks at the servers.
pub const INTERVAL: Duration = Duration::from_millis(10);

/// A leader that lasts this long ends the outage. A returning server can depose several leaders in a row.
const STABLE: Duration = Duration::from_secs(3);

const LIMIT: Duration = Duration::from_secs(60);

/// The observations so far. All times count from the fault.
#[derive(Default)]
pub struct Outage {
    last_look: Duration,
    last_without_leader: Duration,
    total: Duration,
}

impl Outage {
    /// Records whether any server says that it leads. Returns the total in ms once the outage is over.
    pub fn observe(&mut self, now: Duration, has_leader: bool) -> Result<Option<f64>> {
        ensure!(now < LIMIT, "the servers have no stable leader after {LIMIT:?}");
        if !has_leader {
            self.total += now - self.last_look;
            self.last_without_leader = now;
        }
        self.last_look = now;
        Ok((now >= self.last_without_leader + STABLE).then(|| millis(self.total)))
    }
}
