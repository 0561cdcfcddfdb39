//! The part of the run that the space-time diagram shows.
//!
//! The *window* is the visible range of time, the *span* is the length of the whole axis, and `now` is the present
//! moment of the run.

use core::ops::Range;

use raft_core::Time;
use raft_sim_engine::world::World;

use crate::drawing::spacetime::window;

/// The widths of the window to choose from.
const WIDTHS_MILLIS: [u64; 11] = [20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 30_000, 60_000];

/// The least pixels between two heartbeats under a heavy load, which leaves room for the messages in flight.
const HEARTBEAT_DISTANCE: f64 = 100.0;

/// The visible part. It follows the present moment until the reader scrolls.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Zoom {
    /// The width of the window; `None` for the whole run.
    width: Option<Time>,
    scroll: Option<Scroll>,
}

/// A start of the window that the reader has chosen.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Scroll {
    start: Time,
    /// The present moment of that choice. At any other moment, the window follows the run again.
    chosen_at: Time,
}

impl Zoom {
    /// The whole run, as in the scrub bar.
    pub const WHOLE: Zoom = Zoom { width: None, scroll: None };

    /// Returns the first zoom of a diagram of this many pixels: the whole run, unless a heavy load would smear it.
    pub fn initial(world: &World, pixels: f64) -> Zoom {
        if !world.is_under_heavy_load() {
            return Zoom::WHOLE;
        }

        let longest = Time((world.settings().all().heartbeat.0 as f64 * pixels / HEARTBEAT_DISTANCE) as u64);
        let widths = WIDTHS_MILLIS.map(Time::millis);
        let width = widths.into_iter().rfind(|width| *width <= longest).unwrap_or(widths[0]);
        Zoom { width: Some(width), scroll: None }
    }

    /// Returns the window for the current time `now` in a run of the length `span`.
    pub fn window(self, now: Time, span: Time) -> Range<Time> {
        let width = self.width.unwrap_or(span);
        match self.scroll {
            Some(scroll) if scroll.chosen_at == now && width < span => {
                let start = scroll.start.min(span.since(width));
                start..start + width
            }
            _ => window(now, span, width),
        }
    }

    /// Zooms out by steps, or in if they are negative. The time `anchor` keeps its position.
    pub fn by(self, steps: i64, anchor: Time, now: Time, span: Time) -> Zoom {
        let old_window = self.window(now, span);
        let old_width = old_window.end.since(old_window.start).max(Time(1));
        let width = width_after(steps, old_width).filter(|width| *width < span);

        // The distance from the start to the anchor scales with the width.
        let old_offset = anchor.since(old_window.start);
        let new_offset = u128::from(old_offset.0) * u128::from(width.unwrap_or(span).0) / u128::from(old_width.0);
        let start = anchor.since(Time(new_offset as u64));

        Zoom { width, scroll: Some(Scroll { start, chosen_at: now }) }
    }

    /// Scrolls by a share of the window in thousandths.
    pub fn scrolled(self, thousandths: i64, now: Time, span: Time) -> Zoom {
        let window = self.window(now, span);
        let width = window.end.since(window.start);
        let shift_micros = width.0 as i64 / 1_000 * thousandths;
        let latest_start = span.since(width);
        let start = Time(window.start.0.saturating_add_signed(shift_micros)).min(latest_start);

        Zoom { scroll: Some(Scroll { start, chosen_at: now }), ..self }
    }
}

/// Returns the width that is some steps away from another; `None` beyond the largest. `current` can lie between two
/// steps, because it can be the whole run.
fn width_after(steps: i64, current: Time) -> Option<Time> {
    let widths = WIDTHS_MILLIS.map(Time::millis);
    let index = if steps < 0 {
        let rounded_up = widths.partition_point(|width| *width < current) as i64;
        rounded_up + steps
    } else {
        let rounded_down = widths.partition_point(|width| *width <= current) as i64 - 1;
        rounded_down + steps
    };
    widths.get(index.max(0) as usize).copied()
}

#[cfg(test)]
mod tests {
    use raft_sim_engine::timeline::Timeline;
    use raft_sim_scenario::parse;

    use super::*;

    const NOW: Time = Time::seconds(5);
    const SPAN: Time = Time::seconds(10);
    const SECOND: Zoom = Zoom { width: Some(Time::seconds(1)), scroll: None };

    fn ms(range: Range<Time>) -> (u64, u64) {
        (range.start.0 / 1_000, range.end.0 / 1_000)
    }

    #[test]
    fn the_whole_run_is_visible_until_the_reader_zooms() {
        assert_eq!(ms(Zoom::WHOLE.window(NOW, SPAN)), (0, 10_000));
        assert_eq!(ms(Zoom::WHOLE.scrolled(500, NOW, SPAN).window(NOW, SPAN)), (0, 10_000));
        assert_eq!(ms(Zoom::WHOLE.by(-1, NOW, NOW, SPAN).window(NOW, SPAN)), (2_500, 7_500));
        let short = Time::millis(717);
        assert_eq!(ms(Zoom::WHOLE.by(-1, Time::ZERO, Time::ZERO, short).window(Time::ZERO, short)), (0, 500));
    }

    #[test]
    fn a_heavy_load_starts_with_a_few_heartbeats() {
        let width = |settings: &str, pixels| {
            let timeline = Timeline::new(parse(&format!("raft 1\n{settings}")).expect("a scenario").scenario);
            Zoom::initial(timeline.run().world(), pixels).width
        };
        assert_eq!(width("set load 5/s", 600.0), None);
        assert_eq!(width("set load 3000/s", 600.0), Some(Time::millis(200)));
        assert_eq!(width("set load 3000/s", 300.0), Some(Time::millis(100)));
        assert_eq!(width("set load 3000/s\nset heartbeat 100ms", 600.0), Some(Time::millis(500)));
    }

    #[test]
    fn the_window_follows_the_current_moment_until_the_reader_scrolls() {
        assert_eq!(ms(SECOND.window(NOW, SPAN)), (4_250, 5_250));
        let back = SECOND.scrolled(-500, NOW, SPAN);
        assert_eq!(ms(back.window(NOW, SPAN)), (3_750, 4_750));
        assert_eq!(ms(back.window(Time::seconds(6), SPAN)), (5_250, 6_250));
    }

    #[test]
    fn zooming_stops_at_both_ends() {
        assert_eq!(ms(SECOND.scrolled(-90_000, NOW, SPAN).window(NOW, SPAN)), (0, 1_000));
        assert_eq!(ms(SECOND.scrolled(90_000, NOW, SPAN).window(NOW, SPAN)), (9_000, 10_000));
        assert_eq!(SECOND.by(-99, NOW, NOW, SPAN).width, Some(Time::millis(20)));
        assert_eq!(ms(SECOND.by(99, NOW, NOW, SPAN).window(NOW, SPAN)), (0, 10_000));
    }

    #[test]
    fn zooming_keeps_the_time_at_the_pointer() {
        let near = SECOND.by(-1, Time::millis(4_750), NOW, SPAN);
        assert_eq!(ms(near.window(NOW, SPAN)), (4_500, 5_000));
        let back = near.by(1, Time::millis(4_750), NOW, SPAN);
        assert_eq!(ms(back.window(NOW, SPAN)), (4_250, 5_250));
    }
}
