//! The names of the servers in a log.
//!
//! A server can have many *spellings*, such as its id, its address and its container, and has one displayed name.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::{String, ToString};

use raft_core::ServerId;
use raft_sim_scenario::characters::is_forbidden;

use super::MOST_SERVERS;
use super::tidy::is_number;

const MAX_SPELLINGS: usize = 8 * MOST_SERVERS;
const MAX_DISPLAYED_CHARS: usize = 40;
/// A lower id is the number in the server's name. The other servers get ids from here on.
const FIRST_SPARE_ID: u32 = 1_000;
/// A hexadecimal name of at least this length is a generated id.
pub(crate) const MIN_ID_LENGTH: usize = 9;

/// The servers of a log with their names.
#[derive(Clone, Debug, Default)]
pub(crate) struct ServerNames {
    /// All spellings, including those of servers that `keep` has removed.
    by_name: BTreeMap<String, ServerId>,
    /// The displayed names.
    by_id: BTreeMap<ServerId, String>,
}

impl ServerNames {
    /// Returns the server with a name. `S2`, `s2` and `2` are the server S2, unless another server has that number.
    /// Other names get free numbers. Returns `None` if there are too many servers.
    pub(crate) fn find_or_add(&mut self, name: &str) -> Option<ServerId> {
        if let Some(known) = self.by_name.get(name) {
            return Some(*known);
        }

        let id = self.spelled_otherwise(name).or_else(|| self.add(name))?;
        if self.by_name.len() < MAX_SPELLINGS {
            self.by_name.insert(name.to_string(), id);
        }
        Some(id)
    }

    fn add(&mut self, name: &str) -> Option<ServerId> {
        if self.by_id.len() == MOST_SERVERS {
            return None;
        }

        let own_number = number(name).and_then(|n| u32::try_from(n).ok()).filter(|n| *n < FIRST_SPARE_ID);
        let mut ids = own_number.into_iter().chain(FIRST_SPARE_ID..).map(ServerId);
        let id = ids.find(|id| !self.by_id.contains_key(id))?;
        self.by_id.insert(id, displayed(name));
        Some(id)
    }

    /// Returns the server that has this name in another case, or whose number is written without the rest of the name.
    fn spelled_otherwise(&self, name: &str) -> Option<ServerId> {
        if let Some((id, _)) = self.by_id.iter().find(|(_, known)| known.eq_ignore_ascii_case(name)) {
            return Some(*id);
        }

        // `2` is `node-2`, unless there is also a `kv-2`.
        let wanted = number(name)?;
        let is_match = |known: &str| number(known) == Some(wanted) && (is_number(known) || is_number(name));
        let mut matches = self.by_id.iter().filter(|(_, known)| is_match(known));
        let (id, _) = matches.next()?;
        matches.next().is_none().then_some(*id)
    }

    /// Returns the server with this name.
    pub(crate) fn known(&self, name: &str) -> Option<ServerId> {
        self.by_name.get(name).copied()
    }

    /// Returns all spellings of some servers.
    pub(crate) fn spellings<'a>(&'a self, servers: &'a BTreeSet<ServerId>) -> impl Iterator<Item = &'a str> {
        self.by_name.iter().filter(|(_, id)| servers.contains(id)).map(|(name, _)| name.as_str())
    }

    /// Returns the server that has the host of an address, unless several servers have it.
    pub(crate) fn only_one_at_host(&self, address: &str) -> Option<ServerId> {
        let host = &address[..=address.rfind(':')?];
        let mut at_host = self.by_name.iter().filter(|(name, _)| name.starts_with(host)).map(|(_, id)| *id);
        let first = at_host.next()?;
        at_host.all(|other| other == first).then_some(first)
    }

    /// Adds another name of a server. A known name keeps its server.
    pub(crate) fn join(&mut self, name: &str, other: &str) {
        let known = self.by_name.get(name).or(self.by_name.get(other)).copied();
        if let Some(id) = known.or_else(|| self.find_or_add(name)) {
            for name in [name, other] {
                if self.by_name.len() < MAX_SPELLINGS {
                    self.by_name.entry(name.to_string()).or_insert(id);
                }
            }
        }
    }

    /// Makes two names one server, which displays `name`. If they were two servers, returns the one that is gone, and
    /// then the one that stays.
    pub(crate) fn unite(&mut self, name: &str, other: &str) -> Option<(ServerId, ServerId)> {
        self.join(name, other);
        let (gone, kept) = (self.known(other)?, self.known(name)?);
        self.by_id.insert(kept, displayed(name));
        if gone == kept {
            return None;
        }

        self.by_id.remove(&gone);
        for id in self.by_name.values_mut().filter(|id| **id == gone) {
            *id = kept;
        }
        Some((gone, kept))
    }

    /// Returns true if two spellings name one server.
    pub(crate) fn are_same(&self, name: &str, other: &str) -> bool {
        name == other || self.known(name).is_some_and(|id| self.known(other) == Some(id))
    }

    /// Adds another name of a server and displays it, unless a server already displays that name.
    pub(crate) fn rename(&mut self, name: &str, new: &str) {
        self.join(name, new);
        let is_taken = self.by_id.values().any(|known| known == new);
        if !is_taken && let Some(known) = self.by_name.get(name).and_then(|id| self.by_id.get_mut(id)) {
            *known = displayed(new);
        }
    }

    /// Removes all servers except these.
    pub(crate) fn keep(&mut self, servers: &BTreeSet<ServerId>) {
        self.by_id.retain(|id, _| servers.contains(id));
    }

    /// Returns true if two servers have the same name apart from their numbers, such as `kv-0` and `kv-1`.
    pub(crate) fn are_alike(&self, first: ServerId, second: ServerId) -> bool {
        stem(self.name(first)).is_some_and(|first| stem(self.name(second)) == Some(first))
    }

    /// Returns true if two servers have numbers in different families, such as `orders-0` and `users-1`. They can
    /// belong to different clusters.
    pub(crate) fn are_apart(&self, first: ServerId, second: ServerId) -> bool {
        family(self.name(first)).is_some_and(|first| family(self.name(second)).is_some_and(|second| first != second))
    }

    /// Returns the name of a server in the log.
    pub(crate) fn name(&self, id: ServerId) -> &str {
        self.by_id.get(&id).map_or("?", String::as_str)
    }

    /// Returns the displayed name of the server with a spelling, or else that spelling.
    pub(crate) fn displayed<'a>(&'a self, spelling: &'a str) -> &'a str {
        self.known(spelling).and_then(|id| self.by_id.get(&id)).map_or(spelling, String::as_str)
    }

    /// Returns all servers in order.
    pub(crate) fn ids(&self) -> impl Iterator<Item = ServerId> + '_ {
        self.by_id.keys().copied()
    }
}

fn displayed(name: &str) -> String {
    name.chars().filter(|c| !is_forbidden(*c)).take(MAX_DISPLAYED_CHARS).collect()
}

/// Returns the number at the end of a name without another number: 2 for `S2`, `node-2` and `2`.
fn number(name: &str) -> Option<u64> {
    name.trim_start_matches(|c: char| c.is_ascii_alphabetic() || "-_# ".contains(c)).parse().ok()
}

/// Returns a name without its numbers: `kv` for `kv-100-1`, and the empty string for `node1`, `S1` and `1`. An address
/// or an id such as `8e9e05c52164694d` has no stem, because it can belong to any cluster.
pub(crate) fn stem(name: &str) -> Option<&str> {
    let is_id = name.len() >= MIN_ID_LENGTH && name.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b'-');
    let is_address = name.contains(':') || name.matches('.').count() > 2;
    if is_id || is_address { None } else { Some(without_common(unnumbered(name))) }
}

/// Returns a name without its last number: `kv-100` for `kv-100-1`. `None` if it has no number.
fn family(name: &str) -> Option<&str> {
    let rest = name.trim_end_matches(|c: char| c.is_ascii_digit());
    (rest.len() < name.len() && !rest.contains(':')).then(|| without_common(rest.trim_end_matches(['-', '_'])))
}

/// Returns the empty string for a word or a letter that servers of any cluster have.
fn without_common(stem: &str) -> &str {
    match stem {
        "node" | "server" | "raft" | "peer" | "member" | "replica" => "",
        stem if stem.len() < 2 => "",
        stem => stem,
    }
}

/// Returns a name without the number at its end.
pub(crate) fn unnumbered(name: &str) -> &str {
    name.trim_end_matches(|c: char| c.is_ascii_digit() || "-_".contains(c))
}
