//! The result of a comparison in one sentence: a violation, or else the first figure in which the runs clearly differ.

use raft_core::Time;
use raft_library::throughput::exceeds;
use raft_sim_engine::metrics::WriteFigures;
use raft_sim_engine::timeline::compare::Measure;
use raft_sim_picture::text::grouped;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::comparison::{Comparison, Side};
use super::text as texts;
use crate::text::common::{length, moment};

/// A figure that can decide a comparison.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Figure {
    Throughput,
    Latency,
    Entries,
    Leaderless,
    Elections,
    Messages,
}

/// Returns the result.
pub fn sentence(comparison: &Comparison) -> Text {
    let Some(end) = comparison.measured else { return text!("The runs are being measured …") };
    let [first, second] = [0, 1].map(|side| &comparison.sides[side]);
    for (side, other) in [(first, second), (second, first)] {
        if let Some(property) = violated(side).find(|own| violated(other).all(|theirs| theirs != *own)) {
            let (run, other) = (&side.name.subject, &other.name.subject);
            return text!("{run} violates {property}, and {other} does not.", run, property, other).capital();
        }
    }
    let shared_violation = violated(first).next().map(|property| text!("Both runs violate {property}.", property));
    let result = match &comparison.states {
        Some(states) if states.found.is_empty() => texts::same_servers(moment(states.until)),
        Some(states) => text!("The servers first differ at {at}.", at = moment(states.until)),
        None if comparison.sides.len() == 2
            && comparison.pair.divergence().is_none()
            && comparison.pair.now() >= end =>
        {
            text!("The runs are identical.")
        }
        None => performance(comparison),
    };
    Text::sentences(shared_violation.into_iter().chain([result]))
}

/// Returns the time that the result covers.
pub fn scope(comparison: &Comparison) -> Text {
    let time = length(comparison.measured.unwrap_or(comparison.end));
    let duration = text!("This holds for one scenario. Each run lasts {time}.", time);
    let from = comparison.writes().first().map(|writes| writes.from).filter(|from| *from > Time::ZERO);
    let warm_up = from.map(|from| text!("Writes count from {time} on.", time = length(from)));
    Text::sentences([duration].into_iter().chain(warm_up))
}

fn violated(side: &Side) -> impl Iterator<Item = &'static str> {
    side.last_world().checker().violations().iter().map(|violation| violation.property().title())
}

fn performance(comparison: &Comparison) -> Text {
    use Figure::{Elections, Entries, Latency, Leaderless, Messages, Throughput};
    let writes = comparison.writes();
    let has_writes = writes.iter().any(|writes| writes.offered > 0);
    // Each election adds an entry, so without load the elections come before the entries.
    let figures: &[Figure] = if has_writes {
        &[Throughput, Latency, Leaderless, Elections, Messages]
    } else {
        &[Leaderless, Elections, Entries, Messages]
    };
    for figure in figures {
        let values = comparison.sides.iter().zip(&writes).map(|(side, writes)| Some((side, figure.of(side, writes)?)));
        if let Some(sentence) = values.collect::<Option<_>>().and_then(|values| figure.ranking(values)) {
            return sentence;
        }
    }
    let first = &comparison.sides[0];
    match writes[0].median {
        Some(median) => text!(
            "Each run commits about {rate} writes/s, with a median latency of about {time}.",
            rate = grouped(first.throughput(&writes[0])),
            time = length(median)
        ),
        None => text!("The runs hardly differ in commits, elections and messages."),
    }
}

impl Figure {
    fn of(self, side: &Side, writes: &WriteFigures) -> Option<u64> {
        let measure = match self {
            Figure::Throughput => return Some(side.throughput(writes)),
            Figure::Latency => return writes.median.map(|median| median.0),
            Figure::Entries => Measure::Committed,
            Figure::Leaderless => Measure::Leaderless,
            Figure::Elections => Measure::Campaigns,
            Figure::Messages => Measure::Messages,
        };
        measure.of(side.last_world())
    }

    /// Returns the sentence with the value of each run, the best one first; `None` for a tie.
    fn ranking(self, mut values: Vec<(&Side, u64)>) -> Option<Text> {
        let more_is_better = matches!(self, Figure::Throughput | Figure::Entries);
        raft_core::compact::sort_by_key(
            &mut values,
            |(_, value)| if more_is_better { u64::MAX - value } else { *value },
        );
        let ((best, best_value), others) = values.split_first()?;
        let worst_value = others.last()?.1;
        if !exceeds(*best_value, worst_value) && !exceeds(worst_value, *best_value) {
            return None;
        }
        let mut clauses = self.clause(&best.name.subject, *best_value);
        let short =
            |(side, value): &(&Side, u64)| text!("{run} {value}", run = &side.name.subject, value = self.shown(*value));
        let (last, middle) = others.split_last()?;
        for side in middle {
            clauses = text!("{list}, {s}", list = clauses, s = short(side));
        }
        Some(text!("{clauses}, and {last}.", clauses, last = short(last)).capital())
    }

    fn clause(self, run: &Text, count: u64) -> Text {
        let value = self.shown(count);
        match self {
            Figure::Throughput => text!("{run} commits {value} writes/s", run, value),
            Figure::Latency => text!("{run} has a median latency of {value}", run, value),
            Figure::Entries if count == 1 => text!("{run} commits 1 entry", run),
            Figure::Entries => text!("{run} commits {value} entries", run, value),
            Figure::Leaderless => text!("{run} spends {value} without a leader", run, value),
            Figure::Elections if count == 1 => text!("{run} starts 1 election", run),
            Figure::Elections => text!("{run} starts {value} elections", run, value),
            Figure::Messages => text!("{run} sends {value} messages", run, value),
        }
    }

    fn shown(self, value: u64) -> String {
        if matches!(self, Figure::Latency | Figure::Leaderless) { length(Time(value)) } else { grouped(value) }
    }
}

#[cfg(test)]
mod tests {
    use raft_library::scenarios;
    use raft_library::trials::Trial;
    use raft_sim_engine::share_link::route::Workload;
    use raft_sim_engine::timeline::compare::Contrast;
    use raft_sim_scenario::parse;

    use super::*;
    use crate::compare::comparison::Pairing;
    use crate::state::playback::Playback;

    fn playback(text: &str) -> Playback {
        Playback::plain(parse(text).expect("a scenario").scenario)
    }

    fn contrast(link: &str) -> Pairing {
        Pairing::Contrast(Contrast::parse(link).expect("a contrast"))
    }

    #[track_caller]
    fn check_result(playback: &Playback, pairing: Pairing, expected: &str) {
        let mut comparison = Comparison::new(playback, pairing, playback.now(), playback.end()).expect("possible runs");
        while !comparison.go_on() {}
        assert_eq!(sentence(&comparison), expected);
        assert!(comparison.sides.iter().all(|side| side.world().now() == comparison.at));
    }

    #[test]
    fn throughput_decides_before_latency_and_the_better_run_comes_first() {
        let loaded = playback(Trial::find("pipelining").expect("a trial").scenario);
        let modes = "replication.stop-and-wait.pipelined";
        check_result(&loaded, contrast(modes), "Pipelined commits 3,000 writes/s, and stop-and-wait 2,133.");
        check_result(
            &loaded,
            contrast(&format!("{modes}.1000")),
            "Pipelined has a median latency of 30 ms, and stop-and-wait 43 ms.",
        );
        check_result(&loaded, contrast("replication.streaming.streaming.20"), "The runs are identical.");
        check_result(
            &loaded,
            Pairing::Modes(Workload::LargeEntries),
            "Streaming commits 2 writes/s, stop-and-wait 0, and pipelined 0.",
        );
    }

    #[test]
    fn a_branch_is_measured_from_where_it_separates() {
        let mut run = playback("raft 1\nservers 3\nset load 100/s\nat 0ms timeout S1\nat 3s crash S2\ncrash S3");
        run.seek(Time::seconds(4));
        run.seek(Time::millis(2_999));
        run.act(raft_sim_scenario::Action::Heal(raft_sim_scenario::Heal::All)).expect("a possible action");
        check_result(&run, Pairing::Branch(0), "This run commits 100 writes/s, and the other branch 0.");
    }

    #[test]
    fn a_violation_decides_before_any_figure() {
        let mut run = playback(scenarios::find("double-vote").expect("a story").text);
        check_result(&run, contrast("no-op.on.on"), "Both runs violate Election Safety. The runs are identical.");
        let scenario = run.scenario().clone();
        run.switch_rules(Vec::new());
        let name = "Two votes".into();
        run.put_branch(0, raft_sim_engine::timeline::Branch { scenario, from: Time::ZERO, end: Time::ZERO, name });
        check_result(&run, Pairing::Branch(0), "The run “Two votes” violates Election Safety, and this run does not.");
    }
}
