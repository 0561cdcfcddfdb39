//! The texts of the comparison.

use raft_core::Time;
use raft_sim_engine::timeline::compare::{Aspect, Contrast, Knob, Measure, Owner};
use raft_sim_scenario::settings::Takes;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Protocol, text};

/// The title of the dialog.
pub const TITLE: &str = "Compare two runs";
/// The title of the dialog with the three replication modes.
pub const MODES: &str = "Replication modes";
/// The descriptions of these modes.
pub const MODE_ABOUT: [&str; 3] = [
    "The leader waits for the reply before it sends more entries.",
    "The leader sends without waiting, until its window is full.",
    "Entries flow through a stream of their own, so heartbeats never wait behind them.",
];
/// The label of the used part of the window.
pub const UNACKNOWLEDGED: &str = "messages to S2 without a reply";
/// The label of the choice of runs.
pub const WHAT: &str = "Runs to compare";
/// The choice of another branch.
pub const BRANCHES: &str = "This run and another branch of it";
/// The choice of two clusters.
pub const PROTOCOLS: &str = "Two clusters that differ in one setting";
/// The group of the choice with a program.
pub const OWN: &str = "Your program";
/// The choice of the Raft of this project.
pub const RAFT: &str = "Your program and the built-in Raft";
/// The names of the two runs.
pub const PROGRAM: [&str; 2] = ["Your program", "The built-in Raft"];
/// The message if no program runs.
pub const NO_PROGRAM: &str = "The servers do not run your program yet. Run it first.";
/// The names of the two clusters.
pub const SIDES: [&str; 2] = ["First", "Second"];
/// The label of the additional writes.
pub const LOAD: &str = "Writes";
/// The button that plays all runs.
pub const PLAY: &str = "Play all";
/// The button that pauses all runs.
pub const PAUSE: &str = "Pause all";
/// The label of the speed.
pub const PACE: &str = "Speed of all runs";
/// The label of the link to the comparison.
pub const LINK: &str = "Link to this comparison";
/// The heading of the differences between the metrics.
pub const DIFFERENCE: &str = "second compared with first";
/// The message if the branch was deleted, or stayed in another tab.
pub const GONE: &str = "This tab does not have the other branch. A link contains only one branch of a run.";
/// The label of the common time.
pub const CLOCK: &str = "Time in all runs";
/// The button that goes to the first difference.
pub const TO_DIFFERENCE: &str = "First difference";
/// The button that goes to the end.
pub const TO_END: &str = "End";
/// The name of the first run.
pub const THIS: &str = "This run";
/// The note beside a server that differs between the runs.
pub const DIFFERS: &str = "differs";
/// The heading of the differences.
pub const DIFFERENCES: &str = "Differences";
/// The message if the runs are equal at this moment.
pub const NONE: &str = "Nothing differs at this moment.";
/// The heading of the metrics.
pub const NUMBERS: &str = "Metrics up to this time";
/// The explanation of the numbers of both protocols.
pub const PROTOCOLS_DIFFER: &str = "Clients wait from the loss of a leader until the next commit, and a new leader of Multi-Paxos first sends the old entries again. An entry counts each time that it arrives, also if a heartbeat repeats it.";
/// The button that runs both protocols with many seeds.
pub const RUN_MANY: &str = "Run both with 1,000 seeds";
/// The heading of their metrics.
pub const MANY: &str = "Metrics of 1,000 seeds";

/// Returns the progress of these runs.
pub fn running(done: u64) -> Text {
    text!("{done} of 1,000 seeds …", done)
}

/// Returns the name of a metric's median.
pub fn median(metric: &'static str) -> Text {
    text!("{metric}, median", metric)
}

/// Returns what the runs have in common, and the number of those that did not follow the scenario.
pub fn counted(until: Time, [first, second]: [usize; 2]) -> Text {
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

/// Returns the steps that were changed for one protocol. It is empty if there are none.
pub fn adapted(name: &Text, steps: &[String]) -> Text {
    if steps.is_empty() {
        return Text::default();
    }
    text!(
        "With {name}, some steps cannot happen as they are written: {steps}. Such a step waits as long as in the original run, and an impossible timeout is left out.",
        name,
        steps = Text::list(steps.iter().map(|step| Text::verbatim(format!("\"{step}\""))))
    )
}

/// Returns the reason why one protocol cannot follow the scenario.
pub fn halted(name: &Text, why: &Text) -> Text {
    text!("With {name}, the later steps do not happen: {why}.", name, why)
}

/// Returns the button that opens one of the runs.
pub fn open(name: &Text) -> Text {
    text!("Watch {name}", name)
}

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
    let other = if knob == Knob::PROTOCOL { "the same run with Multi-Paxos" } else { "number of servers" };
    knob.setting().map_or(other, |setting| setting.title)
}

/// Returns the name of one of its values.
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

/// Returns the name of a replication mode.
pub fn mode(side: usize) -> Text {
    value(Knob::REPLICATION, side).capital()
}

/// Returns the name of one of the two clusters.
pub fn side(contrast: Contrast, side: usize) -> Text {
    let name = value(contrast.knob, contrast.sides[side]);
    if contrast.sides[0] == contrast.sides[1] { text!("{side}: {name}", side = SIDES[side], name) } else { name }
}

/// Returns the rate of additional writes.
pub fn load(rate: Option<u32>) -> Text {
    rate.map_or_else(|| "same as this run".into(), |rate| text!("{rate} per second", rate))
}

/// Returns the error if one of the two clusters cannot repeat the run.
pub fn no_sense(why: Text) -> Text {
    text!("One of the two clusters cannot repeat this run: {why}.", why)
}

/// Returns the name of another branch.
pub fn branch(name: &str) -> Text {
    text!("Other branch: {name}", name = Text::verbatim(name))
}

/// Returns the message for two runs without a difference so far.
pub fn same(events: u64, at: String) -> Text {
    text!("Identical until {at}: {events} events.", at, events)
}

/// Returns the position of the first difference.
pub fn parts(events: u64, at: String) -> Text {
    text!("Identical for {events} events, until {at}. Then:", events, at)
}

/// Returns the text about servers that do not differ.
pub fn same_servers(at: String) -> Text {
    text!("The servers have the same roles, terms, votes and logs until {at}, apart from short delays.", at)
}

/// Returns the moment at which the servers differ first.
pub fn servers_part(at: String) -> Text {
    text!("The servers first differ at {at}:", at)
}

/// Returns the values of both runs.
pub fn both(names: &[Text; 2], first: &str, second: &str) -> Text {
    let (one, other) = (names[0].clone(), names[1].clone());
    text!("{first} ({one}), {second} ({other})", first = shown(first), one, second = shown(second), other)
}

fn shown(value: &str) -> Text {
    Text::verbatim(if value.is_empty() { "–" } else { value })
}

/// The text for a run without an event at the first difference.
pub const SILENT: &str = "no event at this time";

/// Returns the name of the server or client that differs.
pub fn owner(of: Option<Owner>) -> Text {
    match of {
        None => "Cluster".into(),
        Some(Owner::Server(id)) => id.into(),
        Some(Owner::Client(id)) => id.into(),
    }
}

/// Returns the name of the property that differs.
pub fn aspect(aspect: Aspect) -> &'static str {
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
