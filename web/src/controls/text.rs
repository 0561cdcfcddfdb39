//! The texts of the cards for the network and for election timing.

use raft_sim_engine::timeline::election_sampling::RUNS;
use raft_sim_scenario::settings::Setting;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::timing::{Bar, Scale, Summary, Warning};
use crate::text::common::length;

/// The button that starts drawing a partition line.
pub const DRAW: &str = "Draw a wall between the servers";
/// The instruction for drawing a line.
pub const HOW_TO_DRAW: &str = "A line between the servers partitions the network. With a mouse, you can always draw. With a finger, press this button first.";
/// The label of the bandwidth of all links.
pub const BANDWIDTH: &str = "Bandwidth per link in kB/s (0 = unlimited)";
/// The instruction for a single link.
pub const ONE_LINK: &str = "To change one direction of one link, click its line or press the comma key.";

/// The label of a switch: its setting, and the effect of the setting if its name does not say it.
pub fn switch(setting: &Setting) -> Text {
    match setting.hint {
        "" => setting.title.into(),
        effect => text!("{setting}: {effect}", setting = setting.title, effect),
    }
}

/// The button that opens the comparison of protocol settings.
pub const OPEN_PROTOCOLS: &str = "Compare protocols …";
/// The title of the card for election timing.
pub const TITLE: &str = "Timeouts and their effect";
/// The button that opens the card.
pub const OPEN: &str = "Timeouts and their effect …";
/// The explanation of the histogram.
pub const ABOUT: &str = "The leader crashes right after a heartbeat to every follower. How long until there is a new leader? Each run has the current servers and settings, and another random seed.";
/// The label of the election timeout.
pub const TIMEOUT: &str = "Election timeout";
/// The label of the latency.
pub const LATENCY: &str = "Latency";
/// The label of the histogram.
pub const BARS: &str = "Runs by election time";
/// The button that applies the settings.
pub const USE: &str = "Apply from now on";
/// The text if the settings are already in use.
pub const IN_USE: &str = "These settings are in use";

/// Returns a range: `150 ms to 300 ms`.
pub fn range(low: u64, high: u64) -> Text {
    if low == high { Text::verbatim(value(low)) } else { text!("{low} ms to {high} ms", low, high) }
}

/// Returns the name of the lower thumb of a range.
pub fn least(name: &'static str) -> Text {
    text!("{name}, minimum", name)
}

/// Returns the name of the upper thumb of a range.
pub fn most(name: &'static str) -> Text {
    text!("{name}, maximum", name)
}

/// Returns the value of a thumb.
pub fn value(ms: u64) -> String {
    format!("{ms} ms")
}

/// Returns the progress or the result of the sampled elections.
pub fn summary(all: &Summary) -> Text {
    let runs = all.runs;
    if (runs as u64) < RUNS {
        return text!("{n} of {all} runs counted", n = runs, all = RUNS);
    }
    let times = match (all.half.map(length), all.most.map(length)) {
        (Some(half), Some(most)) => {
            text!("Of {runs} elections, 50 % end within {half} and 99 % within {most}.", runs, half, most)
        }
        (Some(half), None) => text!("Of {runs} elections, 50 % end within {half}.", runs, half),
        _ => text!("In most of {runs} runs there is no leader within 10 s.", runs),
    };
    let counted = |runs: usize, text: fn(usize) -> Text| if runs > 0 { text(runs) } else { Text::default() };
    Text::sentences([
        times,
        counted(all.again, |runs| text!("{runs} runs needed more than one term.", runs)),
        counted(all.never, |runs| text!("{runs} runs had no leader at all.", runs)),
    ])
}

/// Returns the label of a bar: `150 ms to 200 ms: 312 runs. Opens the run with seed 1`.
pub fn bar(scale: Scale, place: usize, bar: &Bar) -> Text {
    let span = match scale.span(place) {
        (from, Some(to)) => text!("{from} to {to}", from = length(from), to = length(to)),
        (from, None) => text!("{from} or longer, or never", from = length(from)),
    };
    let runs = bar.runs;
    match bar.first {
        Some(first) => text!("{span}: {runs} runs. Opens the run with seed {seed}", span, runs, seed = first.seed),
        None => text!("{span}: {runs} runs", span, runs),
    }
}

/// Returns a warning about the chosen timeouts.
pub fn warning(warning: Warning) -> Text {
    match warning {
        Warning::TooSlow(round, least) => text!(
            "A round trip takes up to {round}, but the shortest election timeout is {least}: a candidate starts the next election before the votes of the last one arrive (§5.6).",
            round = length(round),
            least = length(least)
        ),
        Warning::Near(round, least) => text!(
            "A round trip takes up to {round}, but the shortest election timeout is {least}: it should be at least ten times longer than a round trip (§5.6).",
            round = length(round),
            least = length(least)
        ),
        Warning::Heartbeats(late, least) => text!(
            "Up to {late} can pass between two heartbeats, but the shortest election timeout is {least}: followers start elections although the leader works (§5.6).",
            late = length(late),
            least = length(least)
        ),
        Warning::Splits(spread, round) => text!(
            "Election timeouts differ by {spread} at most, but a round trip takes up to {round}: several servers start elections at the same time and split the votes (§5.2).",
            spread = length(spread),
            round = length(round)
        ),
    }
}
