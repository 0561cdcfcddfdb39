//! The words about the reader's own cluster.

use raft_core::{ServerId, Time};
use raft_library::forecast::{CALM, Fault, Numbers, PATIENCE, Summary};
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use crate::text::common::{length, list};

/// The heading of the card.
pub const TITLE: &str = "Your cluster";
/// Opens and closes the form.
pub const NUMBERS: &str = "Your numbers";
/// Opens the comparison with the run that shows the fix.
pub const FIX: &str = "Compare with the fix";
/// Closes the card.
pub const CLOSE: &str = "Close";
/// The fields of the form, in their order.
pub const FIELDS: [&str; 7] = [
    "Servers",
    "Sites",
    "Round trip, ms",
    "Disk write, ms",
    "Slow disk write, ms",
    "Heartbeat, ms",
    "Election timeout, ms",
];
/// The button that tries the settings of etcd.
pub const TRY: &str = "Try these settings";
/// The explanation below the results.
pub const ABOUT: &str = "These are simulated runs with your numbers, PreVote and CheckQuorum. etcd 3.4 has PreVote only with --pre-vote, and without it more elections fail. A disk write blocks a server, as in etcd, and one write in a hundred is slow. The round trip is that between sites, if there are several. Each wait for a leader lasts one to two election timeouts.";
/// The link to the run with a typical result.
pub const OPEN: &str = "Open this run";

/// The settings of etcd that fit the cluster, and what they cost.
pub fn settings(numbers: Numbers) -> Text {
    let (heartbeat, timeout) = (numbers.heartbeat.0 / 1_000, numbers.election_timeout);
    text!(
        "For etcd: {settings}. The price: after a crash of the leader, there is usually none for {shortest} to {longest}.",
        settings = Text::verbatim(format!("--heartbeat-interval={heartbeat} --election-timeout={}", timeout.0 / 1_000)),
        shortest = length(timeout),
        longest = length(Time(2 * timeout.0))
    )
}

/// The progress of the runs.
pub fn progress(percent: usize) -> Text {
    text!("{percent} % of the runs are finished.", percent)
}

/// The result of all runs with one fault.
pub fn result(numbers: Numbers, summary: &Summary) -> Text {
    let runs = summary.runs;
    match (summary.fault, summary.half) {
        (Fault::None, None) => "No server becomes the leader with these numbers.".into(),
        (Fault::None, _) if summary.unsteady == 0 => {
            text!("Nothing fails: the leader stays in all {runs} runs of {time}.", runs, time = length(CALM))
        }
        (Fault::None, _) => text!(
            "Nothing fails, but the leader changes in {n} of {runs} runs of {time}.",
            n = summary.unsteady,
            runs,
            time = length(CALM)
        ),
        (Fault::Leader, half) => Text::sentences([
            match half {
                Some(half) => text!("The leader crashes: {wait}", wait = wait(half, summary)),
                None => text!("The leader crashes: there is no new leader within {time}.", time = length(PATIENCE)),
            },
            match summary.unsteady * 100 / runs.max(1) {
                0 => Text::default(),
                percent => text!("{percent} % of the elections fail, and the next term begins.", percent),
            },
        ]),
        (Fault::Site(site), half) => {
            let servers: Vec<ServerId> = numbers.servers_of(site).map(|server| ServerId(server as u32)).collect();
            let (left, all) = (numbers.servers - servers.len() as u64, numbers.servers);
            let costs = match half {
                Some(half) => wait(half, summary),
                None if left * 2 <= all => text!(
                    "the cluster stops until the site is back, because {left} of {all} servers are no majority.",
                    left,
                    all
                ),
                None => text!("there is no new leader within {time}.", time = length(PATIENCE)),
            };
            text!("Site {n} fails ({servers}): {costs}", n = site + 1, servers = list(&servers), costs)
        }
    }
}

/// The time without a leader, as the end of a sentence.
fn wait(half: Time, summary: &Summary) -> Text {
    match summary.longest {
        Some(longest) => text!(
            "there is no leader for {half} in the median run, and for {longest} in the worst of {runs} runs.",
            half = length(half),
            longest = length(longest),
            runs = summary.runs
        ),
        None => text!(
            "there is no leader for {half} in the median run, and {n} of {runs} runs have none within {time}.",
            half = length(half),
            n = summary.never,
            runs = summary.runs,
            time = length(PATIENCE)
        ),
    }
}
