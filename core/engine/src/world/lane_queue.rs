//! The queue in front of one lane of a link, which decides when each message leaves and arrives.
//!
//! A message waits for the earlier ones, occupies the lane for its `duration`, and *departs* with its last byte. It
//! arrives `latency` later.

use alloc::collections::VecDeque;
use alloc::vec::Vec;

use raft_core::Time;

/// The way of one message over a link.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Transmission {
    pub(crate) flight: u64,
    /// The bandwidth in bytes per second; 0 means unlimited.
    pub(crate) rate: u32,
    /// The time for which it occupies the lane at this rate.
    pub(crate) duration: Time,
    pub(crate) latency: Time,
    /// True if it arrives after the message before it. Other messages can overtake each other.
    pub(crate) is_ordered: bool,
}

/// A message whose last byte may not have left yet.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct Queued {
    transmission: Transmission,
    departure: Time,
    /// The lane's `last_arrival` before this message.
    previous_arrival: Time,
}

/// A lane, which transmits one message after another.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct LaneQueue {
    queued: VecDeque<Queued>,
    /// The arrival of the last message that keeps its order.
    last_arrival: Time,
}

impl LaneQueue {
    /// Sends a message after all earlier ones, and returns its arrival.
    pub(crate) fn send(&mut self, now: Time, transmission: Transmission) -> Time {
        self.forget_departed(now);
        let departure = now + self.backlog(now) + transmission.duration;
        if departure > now {
            self.queued.push_back(Queued { transmission, departure, previous_arrival: self.last_arrival });
        }

        let arrival = departure + transmission.latency;
        if !transmission.is_ordered {
            return arrival;
        }
        self.last_arrival = self.last_arrival.max(arrival);
        self.last_arrival
    }

    /// Returns the time until all messages have left.
    pub(crate) fn backlog(&self, now: Time) -> Time {
        self.queued.back().map_or(Time::ZERO, |last| last.departure.since(now))
    }

    /// Sends the bytes that have not left at a new rate, if it is higher. Returns each flight with its new arrival.
    pub(crate) fn speed_up(&mut self, now: Time, rate: u32) -> Vec<(u64, Time)> {
        self.forget_departed(now);
        let gets_faster = |transmission: &Transmission| rate == 0 || transmission.rate < rate;
        let mut arrivals = Vec::new();
        if !self.queued.iter().any(|queued| gets_faster(&queued.transmission)) {
            return arrivals;
        }

        // The lane goes back to its state before the queued messages, and sends them again.
        self.last_arrival = self.queued[0].previous_arrival;
        for Queued { mut transmission, departure, .. } in core::mem::take(&mut self.queued) {
            // A part of the first message has already left.
            transmission.duration = transmission.duration.min(departure.since(now));
            if gets_faster(&transmission) {
                // An unlimited rate (0) takes no time.
                let at_one_byte_per_second = transmission.duration.0 * u64::from(transmission.rate);
                transmission.duration = Time(at_one_byte_per_second.checked_div(rate.into()).unwrap_or(0));
                transmission.rate = rate;
            }
            arrivals.push((transmission.flight, self.send(now, transmission)));
        }
        arrivals
    }

    fn forget_departed(&mut self, now: Time) {
        while self.queued.pop_front_if(|first| first.departure <= now).is_some() {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_higher_rate_applies_to_the_bytes_that_have_not_left() {
        let mut lane = LaneQueue::default();
        for (flight, latency, arrival) in [(1, 90, 190), (2, 5, 205), (3, 5, 305)] {
            let message =
                Transmission { flight, rate: 10, duration: Time(100), latency: Time(latency), is_ordered: true };
            assert_eq!(lane.send(Time::ZERO, message), Time(arrival));
        }
        assert_eq!(lane.speed_up(Time(140), 5), []);
        // The second message leaves at 170, and stays behind the first.
        assert_eq!(lane.speed_up(Time(140), 20), [(2, Time(190)), (3, Time(225))]);
        assert_eq!(lane.speed_up(Time(200), 0), [(3, Time(205))]);
        assert_eq!(lane.backlog(Time(200)), Time::ZERO);
    }
}
