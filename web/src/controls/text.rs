//! The texts of the Settings panel and of the card for partitions.

use raft_sim_engine::timeline::election_sampling::RUNS;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::groups::Group;
use super::new_cluster::Location;
use super::timing::{Bar, Scale, Summary, Warning};
use crate::text::common::length;

/// The button that starts drawing a partition line.
pub const DRAW: &str = "Draw a wall between the servers";
/// The instruction for a finger, which otherwise scrolls the page.
pub const DRAW_WITH_FINGER: &str = "Tap this button, then drag your finger between the servers.";
/// The instruction for a mouse, which needs no button.
pub const DRAW_WITH_MOUSE: &str = "You can also drag a line between the servers in the picture.";
/// The instruction for a single link.
pub const ONE_LINK: &str = "To change one direction of one link, select a server, then “More …” and “Links …”.";

/// The tooltip of the switch for random faults.
pub const ABOUT_FAULTS: &str =
    "Crashes, pauses or partitions a minority of the servers, and repairs each fault before the next.";
/// The remark while the run has a future, which a new step would replace.
pub const FAULTS_AT_END: &str = "New faults start at the end of the run.";
/// The remark while no fault is possible.
pub const FAULTS_WAIT: &str = "The next fault waits for a leader, and for a majority with a server to spare.";
/// The remark after a violation.
pub const FAULTS_VIOLATED: &str = "Stopped, because a safety property is violated.";
/// The heading of the notice about a full link.
pub const FAULTS_STOPPED: &str = "Random faults have stopped.";
/// The remark about a full link.
pub const FAULTS_FULL: &str = "More steps would not fit into a share link. Start a new cluster to go on.";
/// The reason why a cluster of one or two servers cannot start in three regions.
pub const TOO_FEW_FOR_REGIONS: &str = "Three regions need at least 3 servers.";
/// The choice of the default settings.
pub const NO_PRESET: &str = "None";

/// Returns the name of a folded group.
pub fn group(group: Group) -> &'static str {
    match group {
        Group::OneServer => "Slow down one server",
        Group::Elections => "Elections",
        Group::Replication => "Replication and snapshots",
        Group::Network => "Network and disks",
        Group::Clients => "Clients and reads",
    }
}

/// Returns the name of a new cluster's location.
pub fn location(location: Location) -> &'static str {
    match location {
        Location::Default => "Default network",
        Location::DataCentre => "One data centre",
        Location::Regions => "Three regions",
    }
}

/// Returns the settings of a location in words.
pub fn about_location(location: Location, has_preset: bool) -> Text {
    const REGIONS: &str = "A message between east, west and asia takes 30 to 100 ms, and a disk write 1 ms.";
    const LONG_LINKS: &str = "To suit these links, timeouts are longer and replication is pipelined.";

    match location {
        Location::Default => "A message takes 10 to 20 ms.".into(),
        Location::DataCentre => "A message takes 0.2 to 0.5 ms, and a disk write 1 ms.".into(),
        Location::Regions if has_preset => REGIONS.into(),
        Location::Regions => Text::sentences([REGIONS.into(), LONG_LINKS.into()]),
    }
}

/// The explanation of the histogram.
pub const ABOUT: &str = "The leader crashes right after a heartbeat to every follower. How long until there is a new leader? Each run has the current servers and settings, and another random seed.";
/// The label of the histogram.
pub const BARS: &str = "Runs by election time";

/// Returns the progress or the result of the sampled elections.
pub fn summary(summary: &Summary) -> Text {
    let runs = summary.runs;
    if (runs as u64) < RUNS {
        return text!("{n} of {all} runs counted", n = runs, all = RUNS);
    }

    let times = match (summary.median.map(length), summary.p99.map(length)) {
        (Some(median), Some(p99)) => {
            text!(
                "Of {runs} elections, 50 % end within {half} and 99 % within {most}.",
                runs,
                half = median,
                most = p99
            )
        }
        (Some(median), None) => text!("Of {runs} elections, 50 % end within {half}.", runs, half = median),
        _ => text!("In most of {runs} runs there is no leader within 10 s.", runs),
    };
    let multi_term = match summary.multi_term_runs {
        0 => Text::default(),
        runs => text!("{runs} runs needed more than one term.", runs),
    };
    let leaderless = match summary.leaderless_runs {
        0 => Text::default(),
        runs => text!("{runs} runs had no leader at all.", runs),
    };
    Text::sentences([times, multi_term, leaderless])
}

/// Returns the label of a bar: `150 ms to 200 ms: 312 runs. Opens the run with seed 1`.
pub fn bar(scale: Scale, index: usize, bar: &Bar) -> Text {
    let span = match scale.span(index) {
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
        Warning::VotesTooSlow { round_trip, min_timeout } => text!(
            "A round trip takes up to {round}, but the shortest election timeout is {least}: a candidate starts the next election before the votes of the last one arrive (§5.6).",
            round = length(round_trip),
            least = length(min_timeout)
        ),
        Warning::SmallMargin { round_trip, min_timeout } => text!(
            "A round trip takes up to {round}, but the shortest election timeout is {least}: it should be at least ten times longer than a round trip (§5.6).",
            round = length(round_trip),
            least = length(min_timeout)
        ),
        Warning::LateHeartbeats { max_gap, min_timeout } => text!(
            "Up to {late} can pass between two heartbeats, but the shortest election timeout is {least}: followers start elections although the leader works (§5.6).",
            late = length(max_gap),
            least = length(min_timeout)
        ),
        Warning::SplitVotes { spread, round_trip } => text!(
            "Election timeouts differ by {spread} at most, but a round trip takes up to {round}: several servers start elections at the same time and split the votes (§5.2).",
            spread = length(spread),
            round = length(round_trip)
        ),
    }
}
