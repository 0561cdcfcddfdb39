//! The clues in the addresses and numbers of a line.

use alloc::string::String;

use super::renames::NameReader;
use crate::quantities::micros;
use crate::tidy::leading_digits;

/// The bytes of a large reply to a read.
const LARGE_READ: u64 = 5_000_000;
/// The bytes of a large snapshot.
const LARGE_SNAPSHOT: u64 = 1_000_000_000;
/// The microseconds of a long compaction or defragmentation.
const LONG: i64 = 5_000_000;
/// The most entries that count as few.
const FEW_ENTRIES: u64 = 100;
/// The least terms without a new entry that count as many.
const MANY_TERMS: u64 = 10;
/// The microseconds of an hour.
const HOUR: i64 = 3_600_000_000;

/// The clues that count only in a line that names no problem.
pub(super) const UNKNOWN_ERRORS: [&str; 4] = ["fatal", "panics", "part-of-etcd", "error-of-raft"];

/// The reader of the clues in addresses and numbers.
#[derive(Default)]
pub(super) struct ClueReader {
    /// The line with the stored members of a server that starts, until this server names its own address.
    members: Option<String>,
    /// The last server that has named its own address: its name in a merged log, and this address.
    address: Option<(Option<String>, String)>,
    /// The node id of a server of Consul that starts, until its stored members follow.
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
    /// Returns the further clue in the values of a line that has a clue of the table.
    pub(super) fn read(&mut self, clue: &str, writer: Option<&str>, line: &str) -> Option<&'static str> {
        let after = |label: &str| Some(line.split_once(label)?.1.trim_start_matches([' ', '"', ':', '=']));
        let word = |label: &str| after(label)?.split(' ').next();
        let number = |label: &str| leading_digits(after(label)?).parse::<u64>().ok();
        match clue {
            // A line that is cut off has only some members.
            "member-list" if line.contains("}]") => {
                self.members = Some(line.into());
                (line.matches("Suffrage:Voter").count() == 2).then_some("two-voters")
            }
            "own-address" => {
                let own = word("Node at")?;
                self.address = Some((writer.map(String::from), own.into()));
                let members = self.members.take()?;
                // A name can stand for any address.
                let is_other = |member: &str| member.split('}').next().is_some_and(|it| is_numeric(it) && it != own);
                (is_numeric(own) && members.split("Address:").skip(1).all(is_other)).then_some("unlisted-address")
            }
            "votes-for-itself" => {
                let (owner, own) = self.address.as_ref()?;
                let candidate = word("candidate")?.split('"').next()?;
                (owner.as_deref() == writer && candidate == own).then_some("own-vote-request")
            }
            // A candidate asks all other voters in turn.
            "asks-for-vote" => {
                let asked = word("request to")?;
                Some(if self.asked.replace(asked.into())? == asked { "two-voters" } else { "more-voters" })
            }
            // A healthy cluster needs a second election after a split vote.
            "campaigns" | "has-leader" => {
                self.elections = if clue == "campaigns" { self.elections + 1 } else { 0 };
                (self.elections > 2).then_some("many-elections")
            }
            "stored-addresses" => {
                let addresses = || line.split("Address:").skip(1);
                let is_local = |address: &str| address.starts_with("127.") || address.starts_with("localhost");
                let is_remote = |address: &str| address.contains('}') && !is_local(address);
                (addresses().any(is_local) && addresses().any(is_remote)).then_some("one-local-member")
            }
            "stored-ids" if line.contains("}]") && !is_numeric(word("ID")?) => {
                (!line.contains(&self.id.take()?)).then_some("unlisted-id")
            }
            "stored-ids" => (line.matches("Suffrage:").count() == 1 && line.contains("}]") && is_numeric(word("ID")?))
                .then_some("sole-address-as-id"),
            "adds-nomad-server" => {
                let name = line.split_once(" (Addr").or(line.split_once(" addr="))?.0;
                let region = name.rsplit_once('.')?.1;
                (self.region.replace(region.into())? != region).then_some("several-regions")
            }
            "leader-replaced" => (word("raft.node")? == word("changed leader from")?).then_some("own-replacement"),
            "follower-behind" => {
                let asked = number("previous-index").or(number("previous log"))?;
                (number("last-index").or(number("(last"))? > asked).then_some("longer-log")
            }
            "starts" | "told-to-stop" => {
                self.has_started = clue == "starts";
                None
            }
            "no-routes" | "no-winner" | "no-leader" | "no-meta-leader" | "not-started" | "vault-join-fails" => {
                self.has_started.then_some("trouble-after-start")
            }
            "own-name" | "own-store" | "server-stops" => self.names.read(clue, line)?.then_some("other-name"),
            "own-id" => {
                self.id = Some(word("Node ID")?.trim_matches('\'').into());
                None
            }
            "part-of-etcd" => line.contains(" C | ").then_some("fatal"),
            "lost-entries" => {
                let (expected, last) = (number("tocommit(")?, number("lastIndex(")?);
                (last > FEW_ENTRIES && expected.saturating_sub(last) <= FEW_ENTRIES).then_some("small-gap")
            }
            "names-last-term" => {
                (number("at term")?.saturating_sub(number("logterm")?) >= MANY_TERMS).then_some("many-terms")
            }
            "adds-to-gossip" => {
                let server = line.split_once(" (Addr: ")?;
                let (name, address) = (server.0.rsplit([' ', '"']).next()?, server.1.split_once(')')?.0);
                let last = self.added.replace((name.into(), address.into()))?;
                let is_real = is_numeric(address.trim_start_matches("tcp/"));
                (is_real && last.0 != name && last.1 == address).then_some("shared-address")
            }
            "late-contact" => (micros(after("time=").or(after(" in "))?)? >= HOUR).then_some("long-silence"),
            "reads-range" => (number(" size")? >= LARGE_READ).then_some("large-reply"),
            "restores-snapshot" => (number("size-in-bytes")? >= LARGE_SNAPSHOT).then_some("large-snapshot"),
            "compacts" | "defragments" => (micros(after("took")?)? >= LONG).then_some("long-maintenance"),
            _ => None,
        }
    }
}

/// Returns true for the IPv4 address and port of one interface.
fn is_numeric(address: &str) -> bool {
    address.contains(':') && !address.starts_with('0') && address.bytes().all(|byte| b"0123456789.:".contains(&byte))
}
