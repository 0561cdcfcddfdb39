//! Spreads the seeds of a search over threads.
//!
//! The threads take seeds in ascending order. When a seed finds a schedule, higher seeds stop and lower ones continue.
//! Unless a limit ends the search, the winner therefore does not depend on the number of threads or their speed.

use std::ops::Range;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use cpu_time::ThreadTime;
use raft_sim_explore::{Explorer, Goal, Minimiser, Progress, Start};

use super::Explore;
use crate::arguments::threads;

/// The number of events between two checks of the limits.
const EVENTS_PER_SLICE: u64 = 20_000;

/// The result of all threads together.
#[derive(Default)]
pub(super) struct Totals {
    pub(super) progress: Progress,
    /// The number of seeds that were tried.
    pub(super) seeds: u64,
    pub(super) cpu_time: Duration,
    /// The lowest seed that found a schedule, with this schedule in its minimiser.
    pub(super) found: Option<(u64, Minimiser)>,
}

/// Searches until the seeds run out, one of them wins, or a limit is reached. `--time` counts from `started`.
pub(super) fn search(options: &Explore, start: &Start, goal: &Goal, seeds: Range<u64>, started: Instant) -> Totals {
    let search = SharedSearch {
        options,
        start,
        goal,
        started,
        next_seed: AtomicU64::new(seeds.start),
        end_seed: seeds.end,
        best_seed: AtomicU64::new(u64::MAX),
        total_events: AtomicU64::new(0),
        totals: Mutex::default(),
    };

    std::thread::scope(|scope| {
        for _ in 0..threads(options.jobs) {
            scope.spawn(|| search.work());
        }
    });
    search.totals.into_inner().unwrap_or_else(PoisonError::into_inner)
}

struct SharedSearch<'a> {
    options: &'a Explore,
    start: &'a Start,
    goal: &'a Goal,
    started: Instant,
    next_seed: AtomicU64,
    /// The seed after the last one.
    end_seed: u64,
    /// The lowest seed that has found a schedule, or `u64::MAX`.
    best_seed: AtomicU64,
    /// The events of all seeds. Unlike `totals`, it includes the seeds that are still running.
    total_events: AtomicU64,
    totals: Mutex<Totals>,
}

impl SharedSearch<'_> {
    fn work(&self) {
        let cpu_started = ThreadTime::now();
        loop {
            let seed = self.next_seed.fetch_add(1, Ordering::Relaxed);
            if seed >= self.end_seed || self.must_stop(seed, cpu_started) {
                break;
            }
            let explorer = self.explore(seed, cpu_started);
            self.add_to_totals(seed, &explorer);
        }
        self.totals.lock().unwrap_or_else(PoisonError::into_inner).cpu_time += cpu_started.elapsed();
    }

    fn explore(&self, seed: u64, cpu_started: ThreadTime) -> Explorer {
        let mut explorer = Explorer::new(self.start.clone(), self.options.budget, seed)
            .toward(self.goal.clone())
            .blind(self.options.blind)
            .under(self.options.rules.clone())
            .with_protocol(self.options.protocol());

        let max_events = self.options.each;
        let mut events = 0;
        loop {
            // `run` can exceed its slice, and returns the progress since the start of this seed.
            let progress = explorer.run(EVENTS_PER_SLICE.min(max_events - events));
            self.total_events.fetch_add(progress.events - events, Ordering::Relaxed);
            events = progress.events;

            if progress.found || events >= max_events || self.must_stop(seed, cpu_started) {
                return explorer;
            }
        }
    }

    /// Returns true if a lower seed has found a schedule, or a limit of the command line is reached.
    fn must_stop(&self, seed: u64, cpu_started: ThreadTime) -> bool {
        seed > self.best_seed.load(Ordering::Relaxed)
            || self.options.time.is_some_and(|limit| self.started.elapsed() >= limit)
            || self.options.cpu.is_some_and(|limit| cpu_started.elapsed() >= limit)
            || self.options.events.is_some_and(|limit| self.total_events.load(Ordering::Relaxed) >= limit)
    }

    fn add_to_totals(&self, seed: u64, explorer: &Explorer) {
        let mut totals = self.totals.lock().unwrap_or_else(PoisonError::into_inner);
        let progress = explorer.progress();
        totals.seeds += 1;
        totals.progress.runs += progress.runs;
        totals.progress.events += progress.events;
        totals.progress.worlds += progress.worlds;
        // These two are the most that were seen from one start state.
        totals.progress.ways = totals.progress.ways.max(progress.ways);
        totals.progress.states = totals.progress.states.max(progress.states);

        if let Some(minimiser) = explorer.minimiser()
            && totals.found.as_ref().is_none_or(|(best, _)| seed < *best)
        {
            totals.found = Some((seed, minimiser));
            self.best_seed.fetch_min(seed, Ordering::Relaxed);
        }
    }
}
