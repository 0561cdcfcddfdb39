//! The texts of the comparison.

use raft_core::Time;
use raft_sim_engine::timeline::Branch;
use raft_sim_engine::timeline::compare::{Aspect, Difference, Knob, Measure, Owner};
use raft_sim_picture::text::grouped;
use raft_sim_scenario::settings::Takes;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Protocol, Scenario, text};

use super::comparison::{Comparison, Pairing, Side};
use super::modes::{Setup, WindowUsage};
use crate::state::run::branch_name::first_difference;

/// The title of the dialog.
pub const TITLE: &str = "Compare";
/// The choice of the three replication modes.
pub const MODES: &str = "All three replication modes";
/// The descriptions of these modes.
pub const MODE_ABOUT: [&str; 3] = [
    "The leader waits for the reply before it sends more entries.",
    "The leader sends without waiting, until its window is full.",
    "Entries flow through a stream of their own, so heartbeats never wait behind them.",
];
/// The label of the choice of runs.
pub const WHAT: &str = "Runs to compare";
/// The choice of the Raft of this project.
pub const RAFT: &str = "Your program and the built-in Raft";
/// The names of the two runs.
pub const PROGRAM: [&str; 2] = ["your program", "the built-in Raft"];
/// The message if no program runs.
pub const NO_PROGRAM: &str = "The servers do not run your program yet. Run it first.";
/// The message if the run has the rules of the paper.
pub const NO_BROKEN_RULE: &str = "This run has no bug and no edited rule.";
/// The names of the two clusters.
pub const SIDES: [&str; 2] = ["First", "Second"];
/// The label of the additional writes.
pub const LOAD: &str = "Writes";
/// The button that plays all runs.
pub const PLAY: &str = "Play";
/// The button that pauses all runs.
pub const PAUSE: &str = "Pause";
/// The label of the speed.
pub const PACE: &str = "Speed of all runs";
/// The label of the link to the comparison.
pub const LINK: &str = "Link to this comparison";
/// The heading of the differences between the metrics.
pub const DIFFERENCE: &str = "Difference";
/// The message if the branch was deleted, or stayed in another tab.
pub const GONE: &str = "This tab does not have the other branch. A link contains only one branch of a run.";
/// The label of the common time.
pub const CLOCK: &str = "Time in all runs";
/// The button that goes to the first difference.
pub const TO_DIFFERENCE: &str = "First difference";
/// The button that unfolds the tables.
pub const MORE: &str = "More figures";
/// The note beside a server that differs between the runs.
pub const DIFFERS: &str = "differs";
/// The heading of the differences.
pub const DIFFERENCES: &str = "Differences at this time";
/// The state until the user's program has answered.
pub const PROGRAM_PLAYS: &str = "Your program plays both runs …";
/// The message if the runs are equal at this moment.
pub const NONE: &str = "Nothing differs at this moment.";
/// The heading of the metrics.
pub const METRICS: &str = "Metrics of the whole runs";
/// The explanation of the numbers of both protocols.
pub const PROTOCOLS_DIFFER: &str = "Clients wait from the loss of a leader until the next commit, and a new leader of Multi-Paxos first sends the old entries again. An entry counts each time that it arrives, also if a heartbeat repeats it.";
/// The button that runs both protocols with many seeds.
pub const RUN_MANY: &str = "Run both with 1,000 seeds";
/// The heading of their metrics.
pub const MANY: &str = "Metrics of 1,000 seeds";

/// The name of a run.
pub struct Name {
    /// Its form above the picture.
    pub title: Text,
    /// Its form in a sentence.
    pub subject: Text,
}

impl Name {
    /// Returns a name that fits a sentence as it is.
    pub fn of(subject: Text) -> Name {
        Name { title: subject.clone().capital(), subject }
    }

    /// Returns a name that can be any words.
    pub fn quoted(title: Text) -> Name {
        Name { subject: text!("the run “{title}”", title = &title), title }
    }
}

/// Returns the choice that compares a run with its correct version; `None` if it is correct, or needs a program.
pub fn rules_choice(run: &Scenario) -> Option<Text> {
    let broken =
        if run.bugs.is_empty() { text!("With and without the edited rule") } else { text!("With and without the bug") };
    rule_sides(run).map(|_| broken)
}

/// Returns the names of those two runs.
pub fn rule_sides(run: &Scenario) -> Option<[Text; 2]> {
    match (run.bugs.is_empty(), run.rules.is_empty()) {
        // In an exercise about rules, the paper's rule is the solution.
        _ if run.programs.are_needed() || !run.rules_to_write.is_empty() => None,
        (true, true) => None,
        (true, false) => Some([text!("the run with the edited rule"), text!("the run with the paper's rule")]),
        (false, _) => Some([text!("the run with the bug"), text!("the run without the bug")]),
    }
}

/// Returns the progress of the runs with many seeds.
pub fn running(done: u64) -> Text {
    text!("{done} of 1,000 seeds …", done)
}

/// Returns the name of a metric's median.
pub fn median(metric: &'static str) -> Text {
    text!("{metric}, median", metric)
}

/// Returns what the runs have in common, and the number of those that did not follow the scenario.
pub fn seeds_remark(until: Time, [first, second]: [usize; 2]) -> Text {
    let until = Text::verbatim(crate::text::common::length(until));
    let same = text!("Each run lasts {until}. Settings that only Raft has are off on both sides.", until);
    if first + second == 0 {
        return same;
    }

    Text::sentences([
        same,
        text!(
            "Runs with an impossible or late step, or a violation: {first} in the first column, {second} in the second.",
            first,
            second
        ),
    ])
}

/// Returns the description of the runs, if the user has not made them.
pub fn about(comparison: &Comparison) -> Text {
    let Pairing::Modes(workload) = comparison.pairing else { return Text::default() };
    Text::sentences([text!("These runs use a prepared cluster, not yours."), Setup::of(workload).about.into()])
}

/// The warning about a comparison of settings while a program acts as the servers.
pub const WITHOUT_PROGRAM: &str = "These clusters run the built-in servers, not your program.";

/// Returns the further changes of the runs, or the steps that a protocol cannot follow as they are written.
pub fn caveats(comparison: &Comparison) -> Text {
    let mut sentences = Vec::from_iter(comparison.further_changes.clone());
    if !comparison.pairing.varies(Knob::PROTOCOL) {
        return Text::sentences(sentences);
    }

    for side in &comparison.sides {
        let name = &side.name.subject;
        if !side.impossible.is_empty() {
            sentences.push(text!(
                "With {name}, some steps cannot happen as they are written: {steps}. Such a step waits as long as in the original run, and an impossible timeout is left out.",
                name,
                steps = Text::list(side.impossible.iter().map(|step| Text::verbatim(format!("\"{step}\""))))
            ));
        }

        let run = side.timeline.furthest();
        if let Some(failure) = run.failures().last()
            && run.is_halted()
        {
            sentences.push(text!("With {name}, the later steps do not happen: {why}.", name, why = &failure.text));
        }
    }
    Text::sentences(sentences)
}

/// Returns the used part of a follower's window. A small one has a square for each message.
pub fn window(WindowUsage { follower, used, size }: WindowUsage) -> Text {
    const MAX_SQUARES: usize = 8;

    let free = size.saturating_sub(used);
    let squares = if size <= MAX_SQUARES { "■".repeat(used) + &"□".repeat(free) + " " } else { String::new() };
    text!("Window to {follower}: {used}", follower, used = Text::verbatim(format!("{squares}{used}/{size}")))
}

/// Returns the button that opens one of the runs.
pub fn open(name: &Text) -> Text {
    text!("Watch {name}", name)
}

/// Returns the heading of the metrics of a load, which count from this time.
pub fn writes_since(time: Time) -> Text {
    text!("Writes of the load from {time} on", time = Text::verbatim(crate::text::common::length(time)))
}

/// The names of the two metrics of a load.
pub const WRITE_LATENCIES: [&str; 2] = ["write latency, p50", "write latency, p99"];

/// Returns the name of a metric.
pub fn measure(measure: Measure) -> &'static str {
    match measure {
        Measure::CommitHalf => "commit latency, p50",
        Measure::CommitMost => "commit latency, p99",
        Measure::Rate => "commits per second",
        Measure::Committed => "entries committed",
        Measure::HeartbeatMost => "heartbeat latency, p99",
        Measure::Missed => "missed heartbeats",
        Measure::Campaigns => "elections started",
        Measure::Leaderless => "time without a leader",
        Measure::Messages => "messages",
        Measure::Bytes => "bytes",
    }
}

/// Returns the name of a setting in which two clusters can differ.
pub fn knob(knob: Knob) -> &'static str {
    let other = if knob == Knob::PROTOCOL { "Raft and Multi-Paxos" } else { "Number of servers" };
    knob.setting().map_or(other, |setting| setting.title)
}

/// Returns the name of the value with this index in [`Knob::values`]. A switch is off at 0, and on at 1.
pub fn value(knob: Knob, value: usize) -> Text {
    match knob.setting() {
        None if knob == Knob::PROTOCOL => Protocol::ALL[value].title().into(),
        None => text!("{count} servers", count = Text::verbatim(knob.values()[value])),
        Some(setting) if matches!(setting.takes, Takes::Switch(_)) => {
            let feature = setting.title;
            if value == 1 { text!("with {feature}", feature) } else { text!("without {feature}", feature) }
        }
        Some(setting) => setting.label(value).into(),
    }
}

/// Returns the name of the cluster that has the value with this index.
pub fn cluster(knob: Knob, index: usize) -> Name {
    let value = value(knob, index);
    match knob.setting() {
        _ if knob == Knob::PROTOCOL || knob == Knob::REPLICATION => Name::of(value),
        None => Name { subject: text!("the cluster of {servers}", servers = &value), title: value },
        Some(setting) if matches!(setting.takes, Takes::Switch(_)) => {
            Name { subject: text!("the cluster {with_or_without}", with_or_without = &value), title: value.capital() }
        }
        Some(setting) => Name::quoted(text!("{side}: {name}", side = setting.title, name = value)),
    }
}

/// Returns the load of both clusters.
pub fn load(rate: Option<u32>) -> Text {
    rate.map_or_else(|| text!("Writes of this run"), |rate| text!("{rate} writes/s", rate = grouped(rate.into())))
}

/// Returns the error if one of the two clusters cannot repeat the run.
pub fn cannot_repeat(why: Text) -> Text {
    text!("One of the two clusters cannot repeat this run: {why}.", why)
}

/// Returns the name of another branch.
pub fn branch(here: &Scenario, other: &Branch) -> Name {
    if !other.name.is_empty() {
        return Name::quoted(Text::verbatim(&other.name));
    }

    let title = text!("Other branch: {name}", name = first_difference(here, &other.scenario));
    Name { title, subject: text!("the other branch") }
}

/// Returns the position of the first difference.
pub fn identical_until(events: u64, at: String) -> Text {
    match events {
        1 => text!("Identical for one event, until {at}. Then:", at),
        _ => text!("Identical for {events} events, until {at}. Then:", events, at),
    }
}

/// Returns the text about servers that do not differ.
pub fn same_servers(at: String) -> Text {
    text!("The servers have the same roles, terms, votes and logs until {at}, apart from short delays.", at)
}

/// Returns the event of one run at the first difference.
pub fn event(side: &Side, event: Option<Text>) -> Text {
    text!("{side}: {name}", side = &side.name.title, name = event.unwrap_or_else(|| text!("no event at this time")))
}

/// Returns a property of a server with its values in both runs.
pub fn both_values(sides: &[Side], Difference { of, aspect, values }: &Difference) -> Text {
    let [first, second] = values.each_ref().map(|value| value_or_dash(value));
    let [one, other] = [0, 1].map(|side| &sides[side].name.subject);
    let values = text!("{first} ({one}), {second} ({other})", first, one, second, other);
    text!("{side}: {name}", side = property(*of, *aspect), name = values)
}

fn value_or_dash(value: &str) -> Text {
    Text::verbatim(if value.is_empty() { "–" } else { value })
}

/// Returns the name of a property of the cluster, a server or a client.
pub fn property(of: Option<Owner>, aspect: Aspect) -> Text {
    let owner: Text = match of {
        None => "Cluster".into(),
        Some(Owner::Server(id)) => id.into(),
        Some(Owner::Client(id)) => id.into(),
    };
    text!("{owner} {property}", owner, property = aspect_name(aspect))
}

fn aspect_name(aspect: Aspect) -> &'static str {
    match aspect {
        Aspect::Leader => "leader",
        Aspect::Promises => "violations",
        Aspect::Presence => "condition",
        Aspect::Role => "role",
        Aspect::Term => "term",
        Aspect::Vote => "vote",
        Aspect::Log => "log",
        Aspect::Commit => "commit index",
        Aspect::Store => "store",
        Aspect::Answer => "last answer",
    }
}
