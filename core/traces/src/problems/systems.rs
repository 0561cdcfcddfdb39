//! The problems that only one system has, such as the bugs of its versions.

mod consul;
mod etcd;
mod k3s;
mod nats;
mod nomad;
mod vault;

use super::LineContext::{self, Anywhere};
use super::Problem;

/// The log has a cause that stops a server, or separates it from the others.
const GRAVER: LineContext = Anywhere(
    "disk-full|no-memory|open-files|disk-error|port-in-use|damaged-files|log-has-gap|entry-not-decoded|\
    version|crashed|panics|two-bootstraps",
);

/// The log has trouble between the servers.
const CLUSTER_TROUBLE: LineContext = Anywhere(
    "no-leader|lost-leader|no-winner|no-majority|no-peers|cannot-lead|unreachable|leader-queue|applies-late|\
    snapshot-fails|follower-behind|leader-not-heard|no-reply|hangs-up|not-started|slow-requests|timed-out|lease-lost|\
    no-meta-leader|stream-without-majority|no-route",
);

/// The error of one client or feature can repeat for months, and explains neither of these.
const BACKGROUND: &[LineContext] = &[GRAVER, CLUSTER_TROUBLE];

/// The rows of one system.
pub(super) struct SystemRows {
    /// Problems that explain more than the general causes, whose phrases their lines may also have.
    pub causes: &'static [Problem],
    /// Problems that a general cause can explain, and that say more than the general effects.
    pub symptoms: &'static [Problem],
    /// Lines that these rows need as an anchor or a context.
    pub clues: &'static [Problem],
}

pub(super) static ALL: [SystemRows; 6] = [etcd::ROWS, k3s::ROWS, consul::ROWS, nomad::ROWS, vault::ROWS, nats::ROWS];
