//! The numbers of the time bar and the diagram that are not in the stylesheet. One unit is one CSS pixel.

pub use raft_sim_picture::geometry::{Point, circle, draw, tenths, translate};

/// The scrub bar.
pub mod scrub {
    use raft_core::Time;

    /// The upper edge of the track.
    pub const TRACK_TOP: f64 = 4.0;
    /// The height of the track.
    pub const TRACK_HEIGHT: f64 = 18.0;
    /// The baseline of the times under the track.
    pub const TICK_BASELINE: f64 = 40.0;
    /// The free space at both ends. The diagram above the bar has the same, for the names of its lines.
    pub const MARGIN: f64 = 34.0;
    /// The free space without a diagram, which keeps the knob inside.
    pub const SLIM_MARGIN: f64 = 9.0;
    /// The least distance between two times under the track.
    pub const MIN_TICK_DISTANCE: f64 = 92.0;

    const MIN_SPAN: Time = Time::millis(500);

    /// Returns the time span of the scrub bar and the diagram, with room to the right of the known history. It grows in
    /// steps of less than a hundredth, so that nothing jumps.
    pub fn span(end: Time) -> Time {
        let spare = end.0 / 50;
        let needed = (end.0 + spare).max(MIN_SPAN.0);

        // This is between 1/256 and 1/128 of the needed span.
        let step = needed.next_power_of_two() / 256;
        Time(needed.div_ceil(step) * step)
    }

    /// Returns the microseconds between two ticks: the first of 1, 2, 5, 10, 20, … ms that leaves enough space.
    pub fn tick(span: u64, width: f64) -> u64 {
        let min_step = span as f64 * MIN_TICK_DISTANCE / width.max(1.0);
        let mut power_of_ten = 1_000u64;
        loop {
            for factor in [1, 2, 5] {
                if (power_of_ten * factor) as f64 >= min_step {
                    return power_of_ten * factor;
                }
            }
            power_of_ten = power_of_ten.saturating_mul(10);
        }
    }
}

/// Formats a position in whole pixels.
pub fn whole(x: f64) -> String {
    (x as i64).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;
    use raft_core::Time;

    #[test]
    fn the_time_axis_grows_without_a_jump() {
        let spans: Vec<u64> = (0..20_000).map(|n| scrub::span(Time::millis(n)).0).collect();
        let grows = |pair: &[u64]| pair[0] <= pair[1] && (pair[1] - pair[0]) * 100 <= pair[0];
        assert!(spans.windows(2).all(grows));
        assert!(spans.iter().zip(0..).all(|(span, n)| *span > n * 1_000));
    }

    #[test]
    fn ticks_are_round_and_far_enough_apart() {
        for span in [1, 5_000, 1_000_000, 7_300_000, 86_400_000_000] {
            let step = scrub::tick(span, 1_200.0);
            assert!(step as f64 / span as f64 * 1_200.0 >= scrub::MIN_TICK_DISTANCE - 0.001);
            assert!(matches!(step.to_string().trim_end_matches('0'), "1" | "2" | "5"));
        }
    }
}
