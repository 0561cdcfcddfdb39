//! Random numbers without a sequence: each number depends only on *(seed, subject, time)*.
//!
//! An additional message early in a run does not change later random numbers, so the comparison of two branches is
//! meaningful: a server starts an election at the same time in both, unless the change had a real effect on it.
//!
//! A share link stores the seed and no random numbers, so the mixing and the values of [`Purpose`] are frozen.

use core::ops::Range;

use raft_core::Time;

/// The purpose of a random number.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Purpose {
    /// A server's election timeout.
    ElectionTimeout = 1,
    /// A message's time on the way.
    Latency = 2,
    /// The loss of a message.
    Loss = 3,
    /// The duplication of a message.
    Duplicate = 4,
    /// A schedule of a test.
    Schedule = 5,
    /// The duration of a disk write.
    WriteTime = 6,
    /// The choice of slow disk writes.
    SlowWrite = 7,
    /// The choice of slow messages.
    SlowMessage = 8,
}

/// The random numbers of one run.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Random {
    /// The mixed seed.
    seed: u64,
}

impl Random {
    /// Creates the random numbers of a seed.
    pub fn new(seed: u64) -> Random {
        Random { seed: mix(seed) }
    }

    /// Returns a random number that depends only on the arguments and the seed. `who` identifies a server or the two
    /// ends of a link, and `nth` tells apart several numbers for them at one time.
    pub fn roll(self, purpose: Purpose, who: [u64; 2], when: Time, nth: u64) -> u64 {
        mix(self.state(purpose, who, when) ^ nth)
    }

    /// Returns what the random numbers have in common that differ only in `nth`.
    fn state(self, purpose: Purpose, who: [u64; 2], when: Time) -> u64 {
        [purpose as u64, who[0], who[1], when.0].into_iter().fold(self.seed, |state, part| mix(state ^ part))
    }

    /// Returns a random time in a range; an empty range gives its start.
    pub fn time(self, range: &Range<Time>, purpose: Purpose, who: [u64; 2], when: Time, nth: u64) -> Time {
        let width = range.end.since(range.start).0;
        if width == 0 {
            return range.start;
        }
        range.start + Time(self.roll(purpose, who, when, nth) % width)
    }

    /// Returns true with the given probability.
    pub fn happens(self, percent: u32, purpose: Purpose, who: [u64; 2], when: Time, nth: u64) -> bool {
        percent > 0 && self.roll(purpose, who, when, nth) % 100 < u64::from(percent)
    }
}

/// Mixes the bits of a state with the finaliser of SplitMix64 over a Weyl step: every input bit affects every output
/// bit.
fn mix(state: u64) -> u64 {
    let mut z = state.wrapping_add(0x9e37_79b9_7f4a_7c15);
    z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}

/// A sequence of random numbers from a seed, for the faults of a search. A world does not use it.
#[derive(Clone, Debug)]
pub struct Chance {
    state: u64,
    nth: u64,
}

impl Chance {
    /// Creates the sequence of a seed.
    pub fn new(seed: u64) -> Chance {
        Chance { state: Random::new(seed).state(Purpose::Schedule, [0, 0], Time::ZERO), nth: 0 }
    }

    /// Returns a random number from 0 to `n` - 1.
    pub fn below(&mut self, n: u64) -> u64 {
        self.nth += 1;
        mix(self.state ^ self.nth) % n
    }

    /// Returns a random item.
    pub fn pick<'a, T>(&mut self, of: &'a [T]) -> &'a T {
        &of[self.below(of.len() as u64) as usize]
    }

    /// Returns true with the probability 1/`n`.
    pub fn once_in(&mut self, n: u64) -> bool {
        self.below(n) == 0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn random_numbers_depend_on_each_part_and_on_nothing_else() {
        let random = Random::new(7);
        let base = random.roll(Purpose::Latency, [1, 2], Time(5), 0);
        assert_eq!(base, Random::new(7).roll(Purpose::Latency, [1, 2], Time(5), 0));
        let others = [
            Random::new(8).roll(Purpose::Latency, [1, 2], Time(5), 0),
            random.roll(Purpose::Loss, [1, 2], Time(5), 0),
            random.roll(Purpose::Latency, [2, 1], Time(5), 0),
            random.roll(Purpose::Latency, [1, 2], Time(6), 0),
            random.roll(Purpose::Latency, [1, 2], Time(5), 1),
        ];
        assert!(others.iter().all(|other| *other != base));
    }

    #[test]
    fn times_fill_their_range() {
        let range = Time(150)..Time(300);
        let mut seen = [false; 150];
        for n in 0..5_000 {
            let time = Random::new(1).time(&range, Purpose::ElectionTimeout, [1, 0], Time(n), 0);
            assert!(range.contains(&time));
            seen[(time.0 - 150) as usize] = true;
        }
        assert!(seen.iter().all(|s| *s));
    }
}
