//! Keyframes: copies of a run at some of its events. Every event of the run is close to one of them.
//!
//! A seek replays from the last keyframe before its target. Distances are therefore measured in *effort*: the number of
//! events, plus a share for the entries that they apply.

use alloc::boxed::Box;
use alloc::collections::VecDeque;
use alloc::vec::Vec;
use core::ops::Range;

use crate::world::load::BYTES_PER_ENTRY;
use crate::world::run::Run;

/// The maximum number of keyframes. A long run keeps so many: each new one replaces an old one.
const MAX_KEYFRAMES: usize = 512;

/// The approximate maximum of memory that only keyframes use, in bytes.
const MAX_BYTES: usize = 24 << 20;

/// The maximum number of entries that the run has compacted, and that only keyframes keep in memory.
const MAX_COMPACTED_ENTRIES: usize = (64 << 20) / BYTES_PER_ENTRY as usize;

/// The initial distance between keyframes, in events. Expensive events count more. A shorter distance costs a fifth of
/// the simulation time with nine servers, and makes a seek faster by at most half a millisecond.
const FIRST_SPACING: u64 = 256;

/// A load fills the queues, which makes each copy of the run expensive. The distance between keyframes is therefore at
/// least the writes per second divided by this number.
const LOAD_PER_SPACING: u64 = 8;

/// The effort that a seek may add to get earlier records, unless the keyframes are further apart than this.
const LONG_REPLAY: u64 = 2_048;

/// The number of additional keyframes shortly before the current event. They make steps back fast.
const MAX_NEAR: usize = 8;

/// A copy of the run at one of its events.
#[derive(Clone, Debug)]
pub(super) struct Keyframe {
    /// It is boxed, because a list of keyframes moves them when it loses one.
    pub(super) run: Box<Run>,
    /// The number of records before it.
    pub(super) records: usize,
    bytes: usize,
    effort: u64,
    /// The offsets of the entries that it keeps in memory.
    entries: Range<usize>,
}

impl Keyframe {
    pub(super) fn new(run: &Run, records: usize) -> Keyframe {
        let world = run.world();
        Keyframe {
            run: Box::new(run.clone()),
            records,
            bytes: world.bytes_of_a_clone(),
            effort: world.effort(),
            entries: world.checker().latest_entries(),
        }
    }

    pub(super) fn events(&self) -> u64 {
        self.run.world().events()
    }
}

/// The keyframes of a run. Their distance grows with its length. Some additional ones are close together.
#[derive(Clone, Debug)]
pub(super) struct Keyframes {
    /// The keyframes in order; the first one is the start of the run.
    all: Vec<Keyframe>,
    /// The effort between two new keyframes.
    spacing: u64,
    bytes: usize,
    /// The additional keyframes in order. No gap between them is longer than the initial distance.
    near: VecDeque<Keyframe>,
}

impl Keyframes {
    /// Creates the list with the start of the run.
    pub(super) fn new(start: Keyframe) -> Keyframes {
        Keyframes { bytes: start.bytes, all: alloc::vec![start], spacing: FIRST_SPACING, near: VecDeque::new() }
    }

    /// Returns the number of events at the latest keyframe.
    pub(super) fn latest(&self) -> u64 {
        self.all.last().map_or(0, Keyframe::events)
    }

    /// Adds a keyframe after an event if the distance is large enough.
    pub(super) fn add_if_due(&mut self, run: &Run, records: impl Fn() -> usize) {
        let effort = run.world().effort();
        let min_spacing = FIRST_SPACING.max(u64::from(run.world().settings().all().load) / LOAD_PER_SPACING);
        if self.all.last().is_none_or(|last| effort >= last.effort + self.spacing.max(min_spacing)) {
            let keyframe = Keyframe::new(run, records());
            self.bytes += keyframe.bytes;
            self.all.push(keyframe);
            while self.all.len() > MAX_KEYFRAMES || (self.is_too_large() && self.all.len() > MAX_NEAR) {
                self.thin_out();
            }
        } else if self.spacing > min_spacing {
            let near_spacing = (self.spacing / MAX_NEAR as u64).max(min_spacing);
            self.add_near_if_due(run, near_spacing, records);
        }
    }

    fn is_too_large(&self) -> bool {
        let compacted = |pair: &[Keyframe]| {
            let Range { start, end } = pair[0].entries;
            end.min(pair[1].entries.start).saturating_sub(start)
        };
        let is_long = self.all.last().is_some_and(|last| last.entries.start > MAX_COMPACTED_ENTRIES);
        self.bytes > MAX_BYTES || (is_long && self.all.windows(2).map(compacted).sum::<usize>() > MAX_COMPACTED_ENTRIES)
    }

    /// Removes the first keyframe whose neighbours are close enough to each other. Without one, the distance doubles.
    fn thin_out(&mut self) {
        match self.all.windows(3).position(|three| three[2].effort <= three[0].effort + self.spacing) {
            Some(before) => self.bytes -= self.all.remove(before + 1).bytes,
            None => self.spacing *= 2,
        }
    }

    /// Maintains the additional keyframes as a sliding window behind the current event.
    fn add_near_if_due(&mut self, run: &Run, spacing: u64, records: impl Fn() -> usize) {
        let effort = run.world().effort();
        if let Some(first) = self.near.front()
            && let Some(last) = self.near.back()
        {
            let has_jumped_away = effort < first.effort || effort >= last.effort + 2 * spacing;
            if has_jumped_away {
                self.near.clear();
            } else if effort < last.effort + spacing {
                return;
            }
        }
        // A seek starts at a keyframe, and a second one right after it would save nothing.
        let before = self.all.partition_point(|keyframe| keyframe.effort <= effort).saturating_sub(1);
        if self.near.is_empty() && effort < self.all[before].effort + spacing {
            return;
        }
        if self.near.len() == MAX_NEAR {
            self.near.pop_front();
        }
        self.near.push_back(Keyframe::new(run, records()));
    }

    /// Returns the last keyframe for which the condition holds. It also holds for all earlier ones.
    pub(super) fn last(&self, before: impl Fn(&Run) -> bool) -> &Keyframe {
        let far = self.all.partition_point(|keyframe| before(&keyframe.run)).saturating_sub(1);
        let near = self.near.partition_point(|keyframe| before(&keyframe.run)).checked_sub(1);
        let far = &self.all[far];
        match near {
            Some(index) if self.near[index].events() > far.events() => &self.near[index],
            _ => far,
        }
    }

    /// Returns the last keyframe for which the condition holds. If the distance from there to `than` is long, returns a
    /// later one between them.
    pub(super) fn earlier<'k>(&'k self, than: &'k Keyframe, before: impl Fn(&Run) -> bool) -> &'k Keyframe {
        let min_effort = than.effort.saturating_sub(self.spacing.max(LONG_REPLAY));
        let first_affordable = self.all.partition_point(|keyframe| keyframe.effort < min_effort);
        let wanted = self.all.partition_point(|keyframe| before(&keyframe.run)).saturating_sub(1);
        let found = self.all.get(wanted.max(first_affordable)).unwrap_or(than);
        if found.events() < than.events() { found } else { than }
    }

    /// Removes the keyframes after this number of events, because the run changes there.
    pub(super) fn cut(&mut self, events: u64, rewrite: impl Fn(&mut Run)) {
        self.near.clear();
        self.all.retain(|keyframe| keyframe.events() <= events);
        for keyframe in &mut self.all {
            rewrite(&mut keyframe.run);
        }
        self.bytes = self.all.iter().map(|keyframe| keyframe.bytes).sum();
    }
}

#[cfg(test)]
mod tests {
    use alloc::sync::Arc;

    use super::*;
    use crate::world::event_log::Trace;
    use raft_sim_scenario::parse;

    #[test]
    fn each_event_of_a_long_run_is_close_to_a_keyframe() {
        const EVENTS: u64 = 300_000;
        let scenario = parse("raft 1\nservers 5\nset load 10/s\n").expect("a scenario").scenario;
        let mut trace = Trace::silent();
        let mut run = Run::new(Arc::new(scenario), &mut trace);
        let mut keyframes = Keyframes::new(Keyframe::new(&run, 0));
        while run.world().events() < EVENTS && run.step(&mut trace) {
            keyframes.add_if_due(&run, || 0);
        }
        assert_eq!(keyframes.all.len(), MAX_KEYFRAMES);
        assert!(keyframes.spacing > FIRST_SPACING);
        let way = |event: u64| event - keyframes.last(|run| run.world().events() <= event).events();
        let longest = (0..EVENTS).map(way).max();
        assert!(longest < Some(EVENTS / 100), "a seek repeats {longest:?} events");
    }
}
