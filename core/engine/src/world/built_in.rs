//! The proof that the simulator's own servers play a run.
//!
//! A user's program has answered only the inputs of one run. With another seed or action, its servers would stand
//! still, and as a text, its scenario would run on the built-in Raft. Both give a confident, false result, so whatever
//! simulates further runs takes a [`BuiltIn`].

use core::fmt;
use core::ops::Deref;

use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;

use super::World;

/// A scenario or a world whose servers are the built-in Raft or Multi-Paxos.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct BuiltIn<T>(T);

/// The reason why a run is no [`BuiltIn`]: its servers are a user's program, or repeat a recording of one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct OfProgram;

/// Something that knows its servers.
pub trait HasServers {
    /// Returns true if they are programs.
    fn has_programs(&self) -> bool;
}

impl<T: HasServers> BuiltIn<T> {
    /// Checks the servers of a run.
    pub fn of(run: T) -> Result<BuiltIn<T>, OfProgram> {
        if run.has_programs() { Err(OfProgram) } else { Ok(BuiltIn(run)) }
    }

    /// Returns the run.
    pub fn into_inner(self) -> T {
        self.0
    }
}

impl<T> Deref for BuiltIn<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl HasServers for Scenario {
    fn has_programs(&self) -> bool {
        self.programs.are_needed()
    }
}

impl HasServers for &World {
    fn has_programs(&self) -> bool {
        World::has_programs(self)
    }
}

impl OfProgram {
    /// Returns the sentence with which a tool refuses such a run.
    pub fn text(self) -> Text {
        text!("This tool simulates further runs, so it needs the built-in servers instead of a program or a recording.")
    }
}

impl fmt::Display for OfProgram {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text())
    }
}

impl core::error::Error for OfProgram {}
