//! The picture of random moments: it is legible, it is true, and its messages move smoothly.

pub mod runs;
mod random_stories;
pub mod views;
mod reading;
mod layout;
mod messages;
mod truth;
mod mechanisms;
mod two_configurations;
mod exchanges;
mod entries;
mod said_once;
mod colours;
mod crowd;
mod clutter;
mod room;
mod named;
mod first_stories;
mod stories;
mod calm;
mod stops;
mod causes;
mod statements;
mod roles;
mod shown_parts;

use std::collections::BTreeMap;

/// The results of many checks. A test goes on after a fault, so that it reports each kind of fault once.
#[derive(Default)]
struct Findings {
    /// The run, time and view of the present picture.
    place: String,
    /// The number of checks of each claim, and of sightings of each kind of thing.
    seen: BTreeMap<String, usize>,
    /// For each claim that failed: how often, and the first case.
    faults: BTreeMap<&'static str, (usize, String)>,
}

impl Findings {
    fn see(&mut self, thing: &str) {
        match self.seen.get_mut(thing) {
            Some(count) => *count += 1,
            None => _ = self.seen.insert(thing.into(), 1),
        }
    }

    fn check(&mut self, claim: &'static str, holds: bool, case: &dyn std::fmt::Debug) {
        self.see(claim);
        if !holds {
            self.faults.entry(claim).or_insert_with(|| (0, format!("{case:?}\n    in {}", self.place))).0 += 1;
        }
    }

    /// Concludes random runs, of which a quick test makes too few to reach everything.
    #[track_caller]
    fn conclude_random(self, expected: &[&str]) {
        self.conclude(if effort::is_thorough() { expected } else { &[] });
    }

    /// Fails if a claim has failed, or if the runs have not reached one of these things.
    #[track_caller]
    fn conclude(self, expected: &[&str]) {
        println!("{:#?}", self.seen);
        let faults = self.faults.iter().map(|(claim, (count, case))| format!("{count} times not: {claim}\n    {case}"));
        let missing = expected.iter().filter(|it| !self.seen.contains_key(**it)).map(|it| format!("never seen: {it}"));
        let all: Vec<String> = faults.chain(missing).collect();
        assert!(all.is_empty(), "\n{}", all.join("\n"));
    }
}
