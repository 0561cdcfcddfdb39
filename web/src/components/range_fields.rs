//! Two number fields for a setting that is a range of times. They show the setting of the present moment, also after a
//! step back or in another branch.

use std::ops::Range;

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_scenario::text::Text;

use crate::dom::fields::NumberField;
use crate::signal::react;
use crate::state::run::actions::whole_milliseconds;

const MAX_MILLIS: u64 = 10_000;

/// Returns the fields for the two ends of a range, in milliseconds. The reader may type the ends in any order.
pub fn range_fields(
    range: Memo<Range<Time>>,
    names: [Text; 2],
    first_class: Option<&'static str>,
    set: impl Fn(Range<Time>) + Copy + 'static,
) -> [AnyView; 2] {
    // The numbers in the order of the fields. `react` replaces the placeholder at once.
    let ends = RwSignal::new([u64::MAX; 2]);
    let sorted_ends = move || {
        let [a, b] = ends.get_untracked();
        [a.min(b), a.max(b)]
    };

    // Ends that the reader has typed in reverse order stay in their fields.
    react(move || {
        let current = ends_in_millis(range.get());
        if sorted_ends() != current {
            ends.set(current);
        }
    });

    let field = |index: usize, name: Text, class: Option<&'static str>| {
        let value = move || ends.get()[index];
        let change = move |millis: u64| {
            ends.update(|ends| ends[index] = millis);
            let [low, high] = sorted_ends();
            set(whole_milliseconds(low, high));
        };
        view! { <NumberField name nostrip:class=class most=MAX_MILLIS value set=change /> }.into_any()
    };

    let [low_name, high_name] = names;
    [field(0, low_name, first_class), field(1, high_name, None)]
}

/// Reverses [`whole_milliseconds`]: `10ms..20ms` gives `[10, 20]`, and the range of exactly 10 ms gives `[10, 10]`.
fn ends_in_millis(range: Range<Time>) -> [u64; 2] {
    let low = range.start.0 / 1_000;
    let last_micros = range.end.0.saturating_sub(1);
    [low, last_micros.div_ceil(1_000).max(low)]
}
