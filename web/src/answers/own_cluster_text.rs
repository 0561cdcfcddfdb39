//! The words about the reader's own cluster.
//!
//! In a [`Summary`], `half` is the median time without a leader, and `unsteady` counts the runs with more terms than
//! necessary.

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
/// The fields of the form. `own_cluster_view` reads and writes each one by its index here.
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
    let timeout = numbers.election_timeout;
    let heartbeat = numbers.heartbeat.0 / 1_000;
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
    match summary.fault {
        Fault::None => without_fault(summary),
        Fault::Leader => after_leader_crash(summary),
        Fault::Site(site) => after_site_failure(numbers, site, summary),
    }
}

fn without_fault(summary: &Summary) -> Text {
    if summary.half.is_none() {
        return "No server becomes the leader with these numbers.".into();
    }

    let runs = summary.runs;
    let time = length(CALM);
    match summary.unsteady {
        0 => text!("Nothing fails: the leader stays in all {runs} runs of {time}.", runs, time),
        n => text!("Nothing fails, but the leader changes in {n} of {runs} runs of {time}.", n, runs, time),
    }
}

fn after_leader_crash(summary: &Summary) -> Text {
    let outage = match summary.half {
        Some(median) => text!("The leader crashes: {wait}", wait = wait(median, summary)),
        None => text!("The leader crashes: there is no new leader within {time}.", time = length(PATIENCE)),
    };
    let failed_elections = match summary.unsteady * 100 / summary.runs.max(1) {
        0 => Text::default(),
        percent => text!("{percent} % of the elections fail, and the next term begins.", percent),
    };
    Text::sentences([outage, failed_elections])
}

fn after_site_failure(numbers: Numbers, site: u64, summary: &Summary) -> Text {
    let failed: Vec<ServerId> = numbers.servers_of(site).map(|server| ServerId(server as u32)).collect();
    let all = numbers.servers;
    let left = all - failed.len() as u64;
    let has_majority = left * 2 > all;

    let costs = match summary.half {
        Some(median) => wait(median, summary),
        None if !has_majority => text!(
            "the cluster stops until the site is back, because {left} of {all} servers are no majority.",
            left,
            all
        ),
        None => text!("there is no new leader within {time}.", time = length(PATIENCE)),
    };
    text!("Site {n} fails ({servers}): {costs}", n = site + 1, servers = list(&failed), costs)
}

/// The time without a leader, as the end of a sentence.
fn wait(median: Time, summary: &Summary) -> Text {
    match summary.longest {
        Some(longest) => text!(
            "there is no leader for {half} in the median run, and for {longest} in the worst of {runs} runs.",
            half = length(median),
            longest = length(longest),
            runs = summary.runs
        ),
        None => text!(
            "there is no leader for {half} in the median run, and {n} of {runs} runs have none within {time}.",
            half = length(median),
            n = summary.never,
            runs = summary.runs,
            time = length(PATIENCE)
        ),
    }
}
