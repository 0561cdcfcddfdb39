//! The clues in the addresses and numbers of a line.
//!
//! A phrase cannot compare values. So for some rows of the table, this module reads the values in a matching line and
//! *derives* a further clue: a line of `reads-range` with a large size also counts as `large-reply`.

use alloc::string::String;

use super::renames::NameReader;
use crate::quantities::micros;
use crate::tidy::leading_digits;
use crate::time_stamps::SECOND;

const LARGE_READ_BYTES: u64 = 5_000_000;
const LARGE_SNAPSHOT_BYTES: u64 = 1_000_000_000;
/// The duration of a long compaction or defragmentation.
const LONG_MAINTENANCE: i64 = 5 * SECOND;
const LONG_SILENCE: i64 = 3_600 * SECOND;
/// The largest number of entries that counts as few.
const FEW_ENTRIES: u64 = 100;
/// The number of terms without a new entry that counts as many.
const MANY_TERMS: u64 = 10;
/// A healthy cluster needs a second election after a split vote.
const MAX_HEALTHY_ELECTIONS: u64 = 2;

/// The clues that count only in a line that names no problem.
pub(super) const UNKNOWN_ERRORS: [&str; 4] = ["fatal", "panics", "part-of-etcd", "error-of-raft"];

/// The values in earlier lines of a file, with which later lines are compared.
#[derive(Default)]
pub(super) struct ClueReader {
    /// The line with the stored members of a server that starts, until this server names its own address.
    /// The row `member-list` sets it, and `own-address` takes it.
    members: Option<String>,
    /// The last server that has named its own address: its name in a merged log, and this address.
    /// The row `own-address` sets it for `votes-for-itself`.
    address: Option<(Option<String>, String)>,
    /// The node id of a server of Consul that starts, until its stored members follow.
    /// The row `own-id` sets it, and `stored-ids` takes it.
    id: Option<String>,
    /// True if a server has started since the last stop.
    has_started: bool,
    names: NameReader,
    /// The receiver of the last vote request.
    asked: Option<String>,
    /// The number of elections since the last leader.
    elections: u64,
    /// The region of the last server that Nomad has added.
    region: Option<String>,
    /// The name and the address of the last server that the gossip has added.
    added: Option<(String, String)>,
}

impl ClueReader {
    /// Returns the clue that is derived from a line of this row. It must get the lines in their order.
    /// A derived clue needs a row without phrases in `problems/clues.toml`, so that other rows can refer to it.
    pub(super) fn derive(&mut self, row: &str, writer: Option<&str>, line: &str) -> Option<&'static str> {
        let after = |label| text_after(line, label);
        let word = |label| word_after(line, label);
        let number = |label| leading_digits(text_after(line, label)?).parse::<u64>().ok();

        match row {
            // Members and their addresses.
            "member-list" if has_whole_list(line) => {
                self.members = Some(line.into());
                (line.matches("Suffrage:Voter").count() == 2).then_some("two-voters")
            }
            "own-address" => self.read_own_address(writer, line),
            // `Node ID: 'b2-b2'`
            "own-id" => {
                self.id = Some(word("Node ID")?.trim_matches('\'').into());
                None
            }
            "stored-addresses" => mixes_local_and_remote(line).then_some("one-local-member"),
            "stored-ids" if has_whole_list(line) => self.read_stored_ids(line),
            "adds-nomad-server" => self.read_nomad_server(line),
            "adds-to-gossip" => self.read_gossip_member(line),

            // Elections.
            // `Duplicate RequestVote from candidate: 192.0.2.7:8201`
            "votes-for-itself" => {
                let (owner, own_address) = self.address.as_ref()?;
                let candidate = word("candidate")?.split('"').next()?;
                (owner.as_deref() == writer && candidate == own_address).then_some("own-vote-request")
            }
            // `a1 … sent MsgVote request to b2 at term 5`
            "asks-for-vote" => {
                // A candidate asks all other voters in turn, so a voter that it asks twice in a row is the only one.
                let voter = word("request to")?;
                let previous = self.asked.replace(voter.into())?;
                Some(if previous == voter { "two-voters" } else { "more-voters" })
            }
            "campaigns" => {
                self.elections += 1;
                (self.elections > MAX_HEALTHY_ELECTIONS).then_some("many-elections")
            }
            "has-leader" => {
                self.elections = 0;
                None
            }
            // `raft.node: a1 changed leader from a1 to b2 at term 3`
            "leader-replaced" => (word("raft.node")? == word("changed leader from")?).then_some("own-replacement"),
            // `a1 [logterm: 2, index: 9] sent MsgVote request to b2 at term 5`
            "names-last-term" => {
                (number("at term")?.saturating_sub(number("logterm")?) >= MANY_TERMS).then_some("many-terms")
            }

            // Starts and stops.
            "starts" | "told-to-stop" => {
                self.has_started = row == "starts";
                None
            }
            "no-routes" | "no-winner" | "no-leader" | "no-meta-leader" | "not-started" | "vault-join-fails" => {
                self.has_started.then_some("trouble-after-start")
            }
            "own-name" | "own-store" | "server-stops" => self.names.read(row, line).then_some("other-name"),
            // `C` is the level "critical" in the text logs of etcd.
            "part-of-etcd" => line.contains(" C | ").then_some("fatal"),

            // Indexes, sizes and durations.
            // `previous-index=7 last-index=9`, or `previous log: 7 … (last: 9)`
            "follower-behind" => {
                let previous = number("previous-index").or(number("previous log"))?;
                let last = number("last-index").or(number("(last"))?;
                // The follower cannot find an entry although its log ends after it, so it is not merely behind.
                (last > previous).then_some("longer-log")
            }
            // `tocommit(70004) is out of range [lastIndex(70001)]`
            "lost-entries" => {
                let (expected, last) = (number("tocommit(")?, number("lastIndex(")?);
                (last > FEW_ENTRIES && expected.saturating_sub(last) <= FEW_ENTRIES).then_some("small-gap")
            }
            // `failed to contact: server-id=b time=510ms`, or `Failed to contact … in 510ms`
            "late-contact" => (micros(after("time=").or(after(" in "))?)? >= LONG_SILENCE).then_some("long-silence"),
            // `"range_response_count:9000 size:48000000" took too long (2s)`
            "reads-range" => (number(" size")? >= LARGE_READ_BYTES).then_some("large-reply"),
            // `starting restore from snapshot: size-in-bytes=2500000000`
            "restores-snapshot" => (number("size-in-bytes")? >= LARGE_SNAPSHOT_BYTES).then_some("large-snapshot"),
            // `finished scheduled compaction at 7 (took 12.5s)`
            "compacts" | "defragments" => (micros(after("took")?)? >= LONG_MAINTENANCE).then_some("long-maintenance"),
            _ => None,
        }
    }

    /// Looks for the address in `Node at 10.0.1.2:8300` among the members that the server has just loaded.
    fn read_own_address(&mut self, writer: Option<&str>, line: &str) -> Option<&'static str> {
        let own = word_after(line, "Node at")?;
        self.address = Some((writer.map(String::from), own.into()));

        // A host name can stand for any address, so the clue requires that all addresses are IP addresses.
        let members = self.members.take()?;
        let mut addresses = members.split("Address:").skip(1).filter_map(|member| member.split('}').next());
        let is_unlisted = is_ip_address(own) && addresses.all(|address| is_ip_address(address) && address != own);
        is_unlisted.then_some("unlisted-address")
    }

    /// Reads `[{Suffrage:Voter ID:2e524113-7caf Address:10.0.1.2:8300} …]`.
    fn read_stored_ids(&mut self, line: &str) -> Option<&'static str> {
        if is_ip_address(word_after(line, "ID")?) {
            return (line.matches("Suffrage:").count() == 1).then_some("sole-address-as-id");
        }
        let own_id = self.id.take()?;
        (!line.contains(&own_id)).then_some("unlisted-id")
    }

    /// Reads `NAME.REGION (Addr: …)`.
    fn read_nomad_server(&mut self, line: &str) -> Option<&'static str> {
        let (up_to_name, _) = line.split_once(" (Addr").or(line.split_once(" addr="))?;
        let (_, region) = up_to_name.rsplit_once('.')?;
        let previous = self.region.replace(region.into())?;
        (previous != region).then_some("several-regions")
    }

    /// Reads `NAME (Addr: tcp/10.0.1.2:8300)`.
    fn read_gossip_member(&mut self, line: &str) -> Option<&'static str> {
        let (before, after) = line.split_once(" (Addr: ")?;
        let name = before.rsplit([' ', '"']).next()?;
        let (address, _) = after.split_once(')')?;

        let (previous_name, previous_address) = self.added.replace((name.into(), address.into()))?;
        let is_shared = previous_name != name && previous_address == address;
        (is_shared && is_ip_address(address.trim_start_matches("tcp/"))).then_some("shared-address")
    }
}

fn text_after<'a>(line: &'a str, label: &str) -> Option<&'a str> {
    let (_, rest) = line.split_once(label)?;
    Some(rest.trim_start_matches([' ', '"', ':', '=']))
}

fn word_after<'a>(line: &'a str, label: &str) -> Option<&'a str> {
    text_after(line, label)?.split(' ').next()
}

/// Returns false if the list of members in a line is cut off.
fn has_whole_list(line: &str) -> bool {
    line.contains("}]")
}

fn mixes_local_and_remote(members: &str) -> bool {
    let addresses = || members.split("Address:").skip(1);
    let is_local = |address: &str| address.starts_with("127.") || address.starts_with("localhost");
    let is_remote = |address: &str| address.contains('}') && !is_local(address);
    addresses().any(is_local) && addresses().any(is_remote)
}

/// Returns true for the IPv4 address and port of one interface, and so not for `0.0.0.0:8300`.
fn is_ip_address(address: &str) -> bool {
    address.contains(':') && !address.starts_with('0') && address.bytes().all(|byte| b"0123456789.:".contains(&byte))
}
