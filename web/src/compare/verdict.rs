//! The result of a comparison in one sentence: a violation, or else the first figure in which the runs clearly differ.

use raft_core::{Time, compact};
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

/// The name of a run, and its value of a figure.
struct Score<'a> {
    run: &'a Text,
    value: u64,
}

/// Returns the result. A violation that both runs have decides nothing, and only precedes it.
pub fn sentence(comparison: &Comparison) -> Text {
    let is_search_over = comparison.server_search.as_ref().is_none_or(|search| search.is_over(comparison.end));
    let Some(end) = comparison.measured.filter(|_| is_search_over) else {
        return text!("The runs are being measured …");
    };

    let [first, second] = [0, 1].map(|side| &comparison.sides[side]);
    if let Some(sentence) = violation_only_in(first, second).or_else(|| violation_only_in(second, first)) {
        return sentence;
    }

    let shared_violation =
        violated_properties(first).next().map(|property| text!("Both runs violate {property}.", property));
    let pair = &comparison.pair;
    let are_identical = comparison.sides.len() == 2 && pair.divergence().is_none() && pair.now() >= end;
    let result = match &comparison.server_search {
        Some(search) if search.found.is_empty() => texts::same_servers(moment(search.same_until)),
        Some(search) => text!("The servers first differ at {at}.", at = moment(search.same_until)),
        None if are_identical => text!("The runs are identical."),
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

/// Returns the sentence about the first property that `side` violates and `other` does not.
fn violation_only_in(side: &Side, other: &Side) -> Option<Text> {
    let property = violated_properties(side).find(|own| violated_properties(other).all(|theirs| theirs != *own))?;
    let (run, other) = (&side.name.subject, &other.name.subject);
    Some(text!("{run} violates {property}, and {other} does not.", run, property, other).capital())
}

fn violated_properties(side: &Side) -> impl Iterator<Item = &'static str> {
    side.last_world().checker().violations().iter().map(|violation| violation.property().title())
}

/// Ranks the runs by the most important figure in which they do not tie.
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
        if let Some(sentence) = figure.ranking(&comparison.sides, &writes) {
            return sentence;
        }
    }

    // No figure decides, so the first run stands for all.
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

    /// Returns the sentence with the value of each run, the best one first; `None` for a tie or a missing value.
    fn ranking(self, sides: &[Side], writes: &[WriteFigures]) -> Option<Text> {
        let mut ranked = Vec::new();
        for (side, writes) in sides.iter().zip(writes) {
            ranked.push(Score { run: &side.name.subject, value: self.of(side, writes)? });
        }
        let more_is_better = matches!(self, Figure::Throughput | Figure::Entries);
        compact::sort_by_key(&mut ranked, |score| if more_is_better { u64::MAX - score.value } else { score.value });

        let [best, middle @ .., worst] = &ranked[..] else { return None };
        // `exceeds` ignores a difference of a few percent.
        let is_tie = !exceeds(best.value, worst.value) && !exceeds(worst.value, best.value);
        if is_tie {
            return None;
        }

        // Only the best run gets a whole clause: "Streaming commits 2 writes/s, stop-and-wait 0, and pipelined 0."
        let short_clause =
            |score: &Score<'_>| text!("{run} {value}", run = score.run, value = self.format(score.value));
        let mut clauses = self.clause(best.run, best.value);
        for score in middle {
            clauses = text!("{list}, {s}", list = clauses, s = short_clause(score));
        }
        Some(text!("{clauses}, and {last}.", clauses, last = short_clause(worst)).capital())
    }

    fn clause(self, run: &Text, count: u64) -> Text {
        let value = self.format(count);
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

    fn format(self, value: u64) -> String {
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
    use crate::state::playback::{BranchEdit, Edit, Playback};

    fn playback(text: &str) -> Playback {
        Playback::new(parse(text).expect("a scenario").scenario)
    }

    fn contrast(link: &str) -> Pairing {
        Pairing::Contrast(Contrast::parse(link).expect("a contrast"))
    }

    #[track_caller]
    fn check_result(playback: &Playback, pairing: Pairing, expected: &str) {
        let mut comparison = Comparison::new(playback, pairing, playback.now(), playback.end()).expect("possible runs");
        while !comparison.advance() {}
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
    fn a_short_delay_is_no_result_while_the_servers_are_compared() {
        let start = "raft 1\nservers 3\nat 0ms timeout S1\n";
        let mut run = playback(start);
        let scenario = playback(&format!("{start}at 240ms pause S2\nat 260ms resume S2")).scenario().clone();
        let (from, end, name) = (Time::ZERO, Time::ZERO, "Pause".into());
        run.edit(Edit::Branch(BranchEdit::Restore(0, raft_sim_engine::timeline::Branch { scenario, from, end, name })));
        let mut comparison = Comparison::new(&run, Pairing::Branch(0), from, end).expect("possible runs");
        comparison.server_search = Some(Default::default());

        let mut shown = Vec::new();
        while !comparison.advance() {
            shown.push(sentence(&comparison));
            assert_eq!(comparison.first_difference(), None);
        }
        shown.push(sentence(&comparison));
        shown.dedup();
        assert_eq!(shown, [text!("The runs are being measured …"), texts::same_servers(moment(comparison.end))]);
    }

    #[test]
    fn a_violation_decides_before_any_figure() {
        let mut run = playback(scenarios::find("double-vote").expect("a story").text);
        check_result(&run, contrast("no-op.on.on"), "Both runs violate Election Safety. The runs are identical.");
        let scenario = run.scenario().clone();
        run.switch_rules(Vec::new());
        let name = "Two votes".into();
        run.edit(Edit::Branch(BranchEdit::Restore(
            0,
            raft_sim_engine::timeline::Branch { scenario, from: Time::ZERO, end: Time::ZERO, name },
        )));
        check_result(&run, Pairing::Branch(0), "The run “Two votes” violates Election Safety, and this run does not.");
    }
}
