//! The numbers of the time bar and the diagram that are not in the stylesheet. One unit is one CSS pixel.

pub use raft_sim_picture::geometry::{Point, circle, draw, tenths, translate};

/// The scrub bar.
pub mod scrub {
    use raft_core::Time;

    /// The left edge and the height of the track.
    pub const TRACK: (f64, f64) = (4.0, 18.0);
    /// The baseline of the numbers under it.
    pub const NUMBERS: f64 = 40.0;
    /// The free space at both ends, for the names of the lines above.
    pub const PAD: f64 = 34.0;
    /// The free space if there are no lines above: the knob stays inside.
    pub const SLIM: f64 = 9.0;
    /// The least distance between two numbers.
    pub const TICK: f64 = 92.0;

    /// Returns the time span of the scrub bar and the diagram, with room to the right of the known history. It grows in
    /// steps of less than a hundredth, so that nothing jumps.
    pub fn span(end: Time) -> Time {
        let need = (end.0 + end.0 / 50).max(500_000);
        let step = need.next_power_of_two() / 256;
        Time(need.div_ceil(step) * step)
    }

    /// Returns a step of 1, 2 or 5 times a power of ten microseconds that leaves enough space for the numbers.
    pub fn tick(span: u64, width: f64) -> u64 {
        let least = span as f64 * TICK / width.max(1.0);
        let mut step = 1_000u64;
        loop {
            for factor in [1, 2, 5] {
                if (step * factor) as f64 >= least {
                    return step * factor;
                }
            }
            step = step.saturating_mul(10);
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
            assert!(step as f64 / span as f64 * 1_200.0 >= scrub::TICK - 0.001);
            assert!(matches!(step.to_string().trim_end_matches('0'), "1" | "2" | "5"));
        }
    }
}
