//! The problems that only one system has, such as the bugs of its versions.

mod consul;
mod etcd;
mod k3s;
mod nats;
mod nomad;
mod vault;

use super::Problem;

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
