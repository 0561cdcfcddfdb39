//! The current settings: the global ones, and the overrides for links and servers.

use core::ops::Range;

use raft_core::compact::{SortedMap, SortedSet};
use raft_core::{ServerId, Time};

pub use super::settings::Settings;
use super::settings::{Network, Scope, Scopes, Set};
use super::units::Speed;
use crate::operation::Sessions;

/// The current settings. A setting for one link or server overrides the global one, in any order.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Scoped {
    all: Settings,
    links: SortedMap<(ServerId, ServerId), Override>,
    servers: SortedMap<ServerId, Override>,
}

/// The settings of one direction of a link, or of one server.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Override {
    /// A copy of the global settings, with the overrides applied.
    settings: Settings,
    /// The names of the overridden settings.
    own: SortedSet<&'static str>,
}

impl Override {
    fn set(&mut self, set: &Set) {
        self.settings.apply(&set.change);
        self.own.insert(set.change.name());
    }
}

impl Scoped {
    /// Returns the defaults with these changes.
    pub fn new(sets: &[Set]) -> Scoped {
        let mut scoped = Scoped::default();
        for set in sets {
            scoped.apply(set);
        }
        scoped
    }

    /// Applies a change. Ignores it if the setting has no such scope.
    pub fn apply(&mut self, set: &Set) {
        let copy_global = || Override { settings: self.all.clone(), own: SortedSet::default() };
        match (set.on, set.change.setting().scopes) {
            (Scope::All, _) => {
                self.all.apply(&set.change);

                for scoped in self.links.values_mut().chain(self.servers.values_mut()) {
                    if !scoped.own.contains(set.change.name()) {
                        scoped.settings.apply(&set.change);
                    }
                }
            }
            (Scope::Link { from, to }, Scopes::Links) => {
                self.links.get_or_insert_with((from, to), copy_global).set(set)
            }
            (Scope::Server(server), Scopes::Servers) => self.servers.get_or_insert_with(server, copy_global).set(set),
            (Scope::Link { .. } | Scope::Server(_), _) => {}
        }
    }

    /// Returns the global settings.
    pub fn all(&self) -> &Settings {
        &self.all
    }

    /// Returns the settings for messages from one server to another.
    pub fn of_link(&self, from: ServerId, to: ServerId) -> &Settings {
        self.links.get(&(from, to)).map_or(&self.all, |scoped| &scoped.settings)
    }

    /// Returns the links with settings of their own, each from its sender to its receiver.
    pub fn special_links(&self) -> impl Iterator<Item = (ServerId, ServerId)> {
        self.links.iter().map(|(link, _)| *link)
    }

    /// Returns the settings of a server.
    pub fn of_server(&self, server: ServerId) -> &Settings {
        self.servers.get(&server).map_or(&self.all, |scoped| &scoped.settings)
    }

    /// Returns the travel time of a message from one server to another.
    pub fn latency(&self, from: ServerId, to: ServerId) -> Range<Time> {
        self.of_link(from, to).latency.clone()
    }

    /// Returns the share of messages from one server to another that are lost.
    pub fn loss_percent(&self, from: ServerId, to: ServerId) -> u32 {
        self.of_link(from, to).loss_percent
    }

    /// Returns the bandwidth from one server to another in bytes per second; 0 is unlimited.
    pub fn bandwidth(&self, from: ServerId, to: ServerId) -> u32 {
        self.of_link(from, to).bandwidth
    }

    /// Returns the election timeout of a server.
    pub fn election_timeout(&self, server: ServerId) -> Range<Time> {
        self.of_server(server).election_timeout.clone()
    }

    /// Returns the interval between the heartbeats of a leader.
    pub fn heartbeat(&self, server: ServerId) -> Time {
        self.of_server(server).heartbeat
    }

    /// Returns the duration of a server's disk writes.
    pub fn fsync(&self, server: ServerId) -> Time {
        self.of_server(server).fsync
    }

    /// Returns the number of applied entries between two snapshots of a server; 0 means no snapshots.
    pub fn snapshot_every(&self, server: ServerId) -> u32 {
        self.of_server(server).snapshot_every
    }

    /// Returns true if a leader opens its term with an empty entry.
    pub fn no_op(&self) -> bool {
        self.all.no_op
    }

    /// Returns the mode of the network: automatic or manual.
    pub fn network(&self) -> Network {
        self.all.network
    }

    /// Returns the time that a client waits for an answer.
    pub fn client_timeout(&self) -> Time {
        self.all.client_timeout
    }

    /// Returns the treatment of retried commands, as the log contains it.
    pub fn sessions(&self) -> Sessions {
        match (self.all.sessions, self.all.sessions_kept) {
            (false, _) => Sessions::Off,
            (true, 0) => Sessions::All,
            (true, count) => Sessions::Latest(u16::try_from(count).unwrap_or(u16::MAX)),
        }
    }

    /// Returns the maximum number of entries in one AppendEntries request.
    pub fn batch(&self) -> u32 {
        self.all.batch
    }

    /// Returns the playback speed of the page.
    pub fn speed(&self) -> Speed {
        self.all.speed
    }
}
