//! The settings of the run in fields. A field shows the setting of the present moment, also after a step back or in
//! another branch.

use std::ops::Range;

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_scenario::text::Text;

use crate::dom::fields::NumberField;
use crate::dom::signal::react;
use crate::state::actions::whole_milliseconds;

/// Returns the fields for the two ends of a range, in milliseconds. The reader may type the ends in any order.
pub fn range_fields(
    range: Memo<Range<Time>>,
    names: [Text; 2],
    first_class: Option<&'static str>,
    set: impl Fn(Range<Time>) + Copy + 'static,
) -> [AnyView; 2] {
    let ends = RwSignal::new([u64::MAX; 2]);
    let sorted = move || {
        let [a, b] = ends.get_untracked();
        [a.min(b), a.max(b)]
    };
    react(move || {
        let Range { start, end } = range.get();
        let low = start.0 / 1_000;
        let now = [low, end.0.saturating_sub(1).div_ceil(1_000).max(low)];
        if sorted() != now {
            ends.set(now);
        }
    });
    let field = |name: Text, end: usize| {
        let change = move |n: u64| {
            ends.update(|ends| ends[end] = n);
            let [low, high] = sorted();
            set(whole_milliseconds(low, high));
        };
        let class = first_class.filter(|_| end == 0);
        view! { <NumberField name nostrip:class=class most=10_000 value=move || ends.get()[end] set=change /> }
            .into_any()
    };
    let [least, most] = names;
    [field(least, 0), field(most, 1)]
}
