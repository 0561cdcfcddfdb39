//! Keyframes: copies of a run at some of its events. Every event of the run is close to one of them.
//!
//! A seek replays from the last keyframe before its target. Distances are therefore measured in *effort*: the number of
//! events, plus a share for the entries that they apply.
//!
//! *Regular* keyframes cover the whole run, and are thinned out as it grows. A few *near* keyframes then fill the gap
//! behind the current event, so that a step back stays fast.

use alloc::boxed::Box;
use alloc::collections::VecDeque;
use alloc::vec::Vec;
use core::ops::Range;

use crate::world::load::BYTES_PER_ENTRY;
use crate::world::run::Run;

/// The maximum number of keyframes. At this limit, each new one replaces an old one.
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

/// The maximum number of near keyframes. The limits of memory also leave this many regular ones.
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

/// The keyframes of a run.
#[derive(Clone, Debug)]
pub(super) struct Keyframes {
    /// In order; the first one is the start of the run.
    regular: Vec<Keyframe>,
    /// The effort between two new regular keyframes.
    spacing: u64,
    /// The memory of the regular keyframes.
    bytes: usize,
    /// In order.
    near: VecDeque<Keyframe>,
}

impl Keyframes {
    /// Creates the list with the start of the run.
    pub(super) fn new(start: Keyframe) -> Keyframes {
        Keyframes { bytes: start.bytes, regular: alloc::vec![start], spacing: FIRST_SPACING, near: VecDeque::new() }
    }

    /// Returns the number of events at the latest keyframe.
    pub(super) fn latest(&self) -> u64 {
        self.regular.last().map_or(0, Keyframe::events)
    }

    /// Adds a keyframe after the current event if the distance is large enough.
    pub(super) fn add_if_due(&mut self, run: &Run, records: impl Fn() -> usize) {
        let min_spacing = min_spacing(run);
        if !self.add_regular_if_due(run, &records) && self.spacing > min_spacing {
            let near_spacing = (self.spacing / MAX_NEAR as u64).max(min_spacing);
            self.add_near_if_due(run, near_spacing, records);
        }
    }

    /// Adds a regular keyframe if the run is far enough beyond the last one, and then returns true.
    pub(super) fn add_regular_if_due(&mut self, run: &Run, records: &dyn Fn() -> usize) -> bool {
        let spacing = self.spacing.max(min_spacing(run));
        if self.regular.last().is_some_and(|last| run.world().effort() < last.effort + spacing) {
            return false;
        }

        let keyframe = Keyframe::new(run, records());
        self.bytes += keyframe.bytes;
        self.regular.push(keyframe);
        while self.regular.len() > MAX_KEYFRAMES || (self.is_too_large() && self.regular.len() > MAX_NEAR) {
            self.thin_out();
        }
        true
    }

    fn is_too_large(&self) -> bool {
        if self.bytes > MAX_BYTES {
            return true;
        }

        // The sum below visits every keyframe, so skip it until the run has compacted enough entries.
        if self.regular.last().is_none_or(|last| last.entries.start <= MAX_COMPACTED_ENTRIES) {
            return false;
        }

        // Each keyframe is charged for its entries that the next one no longer has.
        let compacted = |pair: &[Keyframe]| {
            let Range { start, end } = pair[0].entries;
            end.min(pair[1].entries.start).saturating_sub(start)
        };
        self.regular.windows(2).map(compacted).sum::<usize>() > MAX_COMPACTED_ENTRIES
    }

    /// Removes the first keyframe whose neighbours are close enough to each other. Without one, the distance doubles.
    fn thin_out(&mut self) {
        match self.regular.windows(3).position(|three| three[2].effort <= three[0].effort + self.spacing) {
            Some(before) => self.bytes -= self.regular.remove(before + 1).bytes,
            None => self.spacing *= 2,
        }
    }

    /// Maintains the near keyframes as a sliding window behind the current event.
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
        let before = self.regular.partition_point(|keyframe| keyframe.effort <= effort).saturating_sub(1);
        if self.near.is_empty() && effort < self.regular[before].effort + spacing {
            return;
        }

        if self.near.len() == MAX_NEAR {
            self.near.pop_front();
        }
        self.near.push_back(Keyframe::new(run, records()));
    }

    /// Returns the last keyframe for which the condition holds. It also holds for all earlier ones.
    pub(super) fn last(&self, is_before_target: impl Fn(&Run) -> bool) -> &Keyframe {
        let regular = self.regular.partition_point(|keyframe| is_before_target(&keyframe.run)).saturating_sub(1);
        let near = self.near.partition_point(|keyframe| is_before_target(&keyframe.run)).checked_sub(1);
        let regular = &self.regular[regular];
        match near {
            Some(index) if self.near[index].events() > regular.events() => &self.near[index],
            _ => regular,
        }
    }

    /// Returns the last regular keyframe with at most this number of records before it, or else the start.
    pub(super) fn last_within_records(&self, records: usize) -> &Keyframe {
        &self.regular[self.regular.partition_point(|keyframe| keyframe.records <= records).saturating_sub(1)]
    }

    /// Returns the last regular keyframe for which the condition holds, or a later one if the replay from there to
    /// `nearest` would be too long. The result is never after `nearest`.
    pub(super) fn earlier<'k>(
        &'k self,
        nearest: &'k Keyframe,
        is_before_target: impl Fn(&Run) -> bool,
    ) -> &'k Keyframe {
        let min_effort = nearest.effort.saturating_sub(self.spacing.max(LONG_REPLAY));
        let first_affordable = self.regular.partition_point(|keyframe| keyframe.effort < min_effort);
        let wanted = self.regular.partition_point(|keyframe| is_before_target(&keyframe.run)).saturating_sub(1);

        let found = self.regular.get(wanted.max(first_affordable)).unwrap_or(nearest);
        if found.events() < nearest.events() { found } else { nearest }
    }

    /// Removes the keyframes after this number of events, because the run changes there, and adapts the others.
    pub(super) fn cut(&mut self, events: u64, rewrite: &dyn Fn(&mut Run)) {
        self.near.clear();
        self.regular.retain(|keyframe| keyframe.events() <= events);
        for keyframe in &mut self.regular {
            rewrite(&mut keyframe.run);
        }
        self.bytes = self.regular.iter().map(|keyframe| keyframe.bytes).sum();
    }
}

fn min_spacing(run: &Run) -> u64 {
    FIRST_SPACING.max(u64::from(run.world().settings().all().load) / LOAD_PER_SPACING)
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
        assert_eq!(keyframes.regular.len(), MAX_KEYFRAMES);
        assert!(keyframes.spacing > FIRST_SPACING);
        let way = |event: u64| event - keyframes.last(|run| run.world().events() <= event).events();
        let longest = (0..EVENTS).map(way).max();
        assert!(longest < Some(EVENTS / 100), "a seek repeats {longest:?} events");
    }
}
