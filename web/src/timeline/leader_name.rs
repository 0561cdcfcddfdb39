//! The name in a leader's band on the scrub bar. It avoids the signs of faults and elections.

use raft_core::Time;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use crate::drawing::history::{History, LeaderInterval, Sign};

// The room that the name needs: `term 2 · leader S1`, `t2 · S1` and `t2`.
const LONG: f64 = 140.0;
const MEDIUM: f64 = 64.0;
const SHORT: f64 = 32.0;

/// The distance from the start of the band, or from a sign.
const PADDING: f64 = 8.0;

/// A name with its position.
#[derive(PartialEq)]
pub struct LeaderName {
    /// Its distance from the start of the band.
    pub offset: f64,
    /// Its words; empty if there is no room.
    pub text: Text,
}

impl LeaderName {
    /// Returns the name for a band of this width, in the first gap that fits the server's name, or else the widest.
    pub fn of(history: &History, interval: &LeaderInterval, width: f64, x_of: &dyn Fn(Time) -> f64) -> LeaderName {
        let later = &history.marks[history.marks.partition_point(|mark| mark.at <= interval.from)..];
        // Commits and stops are marked below the band.
        let signs = later.iter().filter(|mark| !matches!(mark.sign, Sign::Commit | Sign::Stop));
        let offsets = signs.map(|mark| x_of(mark.at) - x_of(interval.from)).take_while(|offset| *offset < width);

        // Each sign ends a gap, and so does the end of the band.
        let mut best_start = 0.0;
        let mut best_width = 0.0;
        let mut gap_start = 0.0;
        for gap_end in offsets.chain([width]) {
            let has_enough_room = best_width > MEDIUM;
            if !has_enough_room && gap_end - gap_start > best_width {
                best_start = gap_start;
                best_width = gap_end - gap_start;
            }
            gap_start = gap_end;
        }

        LeaderName { offset: best_start + PADDING, text: words(interval, best_width) }
    }
}

fn words(LeaderInterval { term, leader, .. }: &LeaderInterval, room: f64) -> Text {
    if room > LONG {
        text!("term {term} · leader {leader}", term, leader)
    } else if room > MEDIUM {
        Text::verbatim(format!("t{term} · {leader}"))
    } else if room > SHORT {
        Text::verbatim(format!("t{term}"))
    } else {
        Text::default()
    }
}

#[cfg(test)]
mod tests {
    use raft_sim_scenario::parse;

    use super::*;
    use crate::state::playback::Playback;

    #[test]
    fn a_name_ends_before_a_sign_or_starts_after_it() {
        // The band starts at 20 ms, and a millisecond is a pixel.
        for (crash, offset, text) in
            [(200, 8.0, "term 1 · leader S1"), (100, 8.0, "t1 · S1"), (50, 38.0, "term 1 · leader S1")]
        {
            let scenario = format!("raft 1\nset latency 10ms\nat 0ms timeout S1\nat {crash}ms crash S5\n");
            let mut playback = Playback::new(parse(&scenario).expect("a scenario").scenario);
            while !playback.seek(Time::millis(320)) {}
            let history = &playback.history;
            let name = LeaderName::of(history, &history.leaders[0], 300.0, &|time| time.0 as f64 / 1_000.0);
            assert_eq!(name.offset, offset);
            assert_eq!(name.text, text);
        }
    }
}
