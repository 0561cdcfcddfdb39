//! The functions for `web/program/worker.js`.

use std::cell::LazyCell;

use raft_core::{ServerId, Time};
use raft_sim_suite::Fault;
use wasm_bindgen::prelude::wasm_bindgen;

use crate::suite::{self, Connection, Suite, Tested};

#[wasm_bindgen]
extern "C" {
    /// The programs of a cluster in their interpreter: `web/program/interpreter.js`.
    pub type Cluster;
    #[wasm_bindgen(method, catch)]
    fn step(this: &Cluster, server: u32, line: &str, starts: bool) -> Result<String, Thrown>;
    #[wasm_bindgen(method)]
    fn stop(this: &Cluster, server: u32);

    /// The reason why a program cannot go on.
    pub type Thrown;
    #[wasm_bindgen(method, getter)]
    fn kind(this: &Thrown) -> Option<String>;
    #[wasm_bindgen(method, getter)]
    fn message(this: &Thrown) -> String;

    #[wasm_bindgen(js_namespace = performance)]
    fn now() -> f64;
}

/// The values of `kind` with which `interpreter.js` throws. Any other error counts as "ended".
const FAULT_KINDS: [&str; 4] = [Fault::LATE, Fault::TOO_MUCH_MEMORY, Fault::TOO_MUCH_OUTPUT, Fault::SECOND_ANSWER];

impl Connection for Cluster {
    fn ask(&self, server: ServerId, line: &str, starts: bool) -> Result<String, Fault> {
        self.step(server.0, line, starts).map_err(|thrown| {
            let kind = thrown.kind().and_then(|kind| FAULT_KINDS.into_iter().find(|known| *known == kind));
            Fault { kind: kind.unwrap_or("ended"), text: thrown.message() }
        })
    }

    fn end(&self, server: ServerId) {
        self.stop(server.0);
    }
}

/// Plays a scenario with a program up to a time in microseconds. Returns the recording.
#[wasm_bindgen]
pub fn play(text: &str, until: f64, cluster: &Cluster) -> Result<String, String> {
    suite::play(text, Time(until as u64), cluster)
}

/// The tests of a program.
#[wasm_bindgen]
#[derive(Default)]
pub struct Tests(Suite);

#[wasm_bindgen]
impl Tests {
    /// Creates a suite in which no test has run yet.
    #[wasm_bindgen(constructor)]
    pub fn new() -> Tests {
        Tests::default()
    }

    /// Runs the next test. A failed run is made shorter for about this many milliseconds.
    pub fn next(&mut self, cluster: &Cluster, milliseconds: f64) -> Option<Tested> {
        // The time counts from the first check, which comes when the shortening begins.
        let deadline = LazyCell::new(|| now() + milliseconds);
        self.0.next(cluster, &|| now() < *deadline)
    }
}
