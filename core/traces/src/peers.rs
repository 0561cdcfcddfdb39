//! The servers that belong to one cluster, according to a log. A log can have the lines of several clusters, whose
//! servers lead the same terms.

use alloc::collections::BTreeMap;

use raft_core::ServerId;

/// A union-find structure for each Raft group. It maps a group and a server to the parent of this server.
#[derive(Debug, Default)]
pub(crate) struct Peers(BTreeMap<(u32, ServerId), ServerId>);

/// A server that stands for a whole cluster. No server of a log has this number.
const ALL: ServerId = ServerId(u32::MAX);

impl Peers {
    /// Records that a server belongs to the only cluster of its Raft group.
    pub(crate) fn join_all(&mut self, group: u32, server: ServerId) {
        self.join(group, server, ALL);
    }

    /// Records that two servers belong to one cluster.
    pub(crate) fn join(&mut self, group: u32, first: ServerId, second: ServerId) {
        let (first, second) = (self.root(group, first), self.root(group, second));
        if first != second {
            self.0.insert((group, first), second);
        }
    }

    /// Gives the connections of a server that is gone to the one that it has turned out to be.
    pub(crate) fn replace(&mut self, gone: ServerId, kept: ServerId) {
        let current = |server| if server == gone { kept } else { server };
        for ((group, server), parent) in core::mem::take(&mut self.0) {
            self.join(group, current(server), current(parent));
        }
    }

    /// Returns true if lines connect two servers.
    pub(crate) fn are_joined(&self, group: u32, first: ServerId, second: ServerId) -> bool {
        self.root(group, first) == self.root(group, second)
    }

    /// Returns the servers of a Raft group that lines connect with others. A server can come several times.
    pub(crate) fn members(&self, group: u32) -> impl Iterator<Item = ServerId> {
        let links = self.0.range((group, ServerId(0))..=(group, ALL));
        links.flat_map(|((_, server), parent)| [*server, *parent]).filter(|server| *server != ALL)
    }

    /// Returns the server that stands for all servers of its cluster.
    fn root(&self, group: u32, mut server: ServerId) -> ServerId {
        while let Some(next) = self.0.get(&(group, server)) {
            server = *next;
        }
        server
    }
}
