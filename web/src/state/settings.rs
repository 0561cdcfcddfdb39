//! The settings of the run in fields. A field shows the setting of the present moment, also after a step back or in
//! another branch.

use std::ops::Range;

use raft_core::Time;
use raft_sim_scenario::Scoped;
use raft_sim_scenario::text::Text;

use super::actions::whole_milliseconds;
use super::app_state::Page;
use crate::dom::element::{El, react};
use crate::dom::signal::{Memo, RwSignal};
use crate::dom::widgets::number;

impl Page {
    /// Returns a setting of the present moment.
    pub fn setting<T: PartialEq + 'static>(self, read: impl Fn(&Scoped) -> T + 'static) -> Memo<T> {
        Memo::new(move || self.watch(|playback| read(playback.world().settings())))
    }
}

/// Returns the fields for the two ends of a range, in milliseconds. The reader may type the ends in any order.
pub fn range_fields(range: Memo<Range<Time>>, names: [Text; 2], set: impl Fn(Range<Time>) + Copy + 'static) -> [El; 2] {
    let ends = RwSignal::new([u64::MAX; 2]);
    let sorted = move || {
        let [a, b] = ends.get_untracked();
        [a.min(b), a.max(b)]
    };
    react(Box::new(move || {
        let Range { start, end } = range.get();
        let low = start.0 / 1_000;
        let now = [low, end.0.saturating_sub(1).div_ceil(1_000).max(low)];
        if sorted() != now {
            ends.set(now);
        }
    }));
    let field = |name: Text, end: usize| {
        let change = move |n: u64| {
            ends.update(|ends| ends[end] = n.min(10_000));
            let [low, high] = sorted();
            set(whole_milliseconds(low, high));
        };
        number("10000", name, change).prop("value", move || ends.get()[end].to_string().into())
    };
    let [least, most] = names;
    [field(least, 0), field(most, 1)]
}
