//! Lines and values that are no problem on their own, and show a cause together with others.

use alloc::string::String;

use super::renames::NameReader;
use super::{Kind, Problem, TROUBLE};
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

pub(super) const ROWS: &[Problem] = &[
    clue("member-list", "initial configuration*suffrage:"),
    clue("own-address", "node at "),
    clue("asks-for-vote", "sent msgvote request to |sent msgprevote request to |sent vote request to "),
    clue("first-entries-only", "logterm: 1, index*] sent "),
    clue("campaigns", "is starting a new election|entering candidate state"),
    clue("vote-refused", "rejection from|rejected msgvote|rejected msgprevote|rejected vote from"),
    clue("vote-request-fails", "failed to make requestvote|requestvote rpc"),
    clue(
        "has-leader",
        "became leader|elected leader|entering leader state|election won|new leader elected|\
        leadership acquired|since we have a leader",
    ),
    clue("late-contact", "failed to contact: |failed to contact * in |failed to contact\",\""),
    clue("needs-one", "votes: needed=1|votes needed: 1|votes needed: needed=1"),
    clue("needs-three", "votes: needed=3|votes needed: 3|votes needed: needed=3"),
    clue("suspected", "refuting a suspect message"),
    clue("asks-to-join", "raft bootstrap init call"),
    clue("no-active-server", "active cluster node not found"),
    clue("adds-voter", "updating configuration*addvoter|updating configuration*addstaging"),
    clue("unsealed", "vault is unsealed"),
    clue("joins-etcd", "adding * to etcd cluster"),
    clue("joined-vault", "successfully joined the raft cluster"),
    clue(
        "listens-locally",
        "listening for peers on http://localhost|listening for peers on http://127.|listener_address=127.|\
        listening for route connections on 127.|peer listeners*://127.|peer listeners*://localhost",
    ),
    clue("known-locally", "node at 127.0.0.1|address:127.0.0.1|voter 127.0.0.1|vote:*address=127.0.0.1"),
    clue(
        "known-by-nat",
        "node at 10.0.2.15:|node at 172.17.0.1:|addr: 10.0.2.15:|addr: 172.17.0.1:|10.0.2.15:2380|\
        voter 10.0.2.15:",
    ),
    clue("reads-range", "range_response_count:"),
    clue("restores-snapshot", "size-in-bytes"),
    clue("installs-snapshot", "installed remote snapshot"),
    clue("compacts", "finished scheduled compaction"),
    clue("defragments", "finished defragmenting"),
    clue("in-store", "bbolt.(|bolt.(|raft-boltdb"),
    clue(
        "in-state-machine",
        "nomadfsm).|fsm).apply|fsm).restore|raftfsm).apply|raftfsm).restore|jetstream).applymeta|\
        etcdserver).applyentrynormal",
    ),
    clue("in-scheduler", "nomad/scheduler"),
    clue("recovers-peers", "found peers.json|raft recovery initiated"),
    clue("reloads", "reloaded: jetstream|trapped \"hangup|reloaded server configuration"),
    clue("jetstream-stops", "initiating jetstream shutdown"),
    clue("server-stops", "server exiting"),
    clue("removes-self", "removed ourself"),
    clue("panics", "panic: "),
    clue("steps-down", "cluster leadership lost|leadership lost, stopping|server lost leadership"),
    clue("drains", "to drain rpc traffic"),
    clue("replication-fails", "failed to heartbeat to|failed to appendentries to"),
    clue("receives-snapshot", "snapshot network transfer progress"),
    clue("etcd-ready", "etcd data store connection ok|starting etcd to join|starting an etcd server"),
    clue("stored-addresses", "suffrage:*address:"),
    clue("stored-ids", "initial configuration*id:"),
    clue("adds-nomad-server", "nomad: adding server"),
    clue(
        "fatal",
        "level=fatal|level=panic|level\":\"fatal|level\":\"panic|fata[|ftl] |error starting agent: |\
        error initializing storage|error initializing core|error initializing listener|stream: failed to start|\
        starting kubernetes: preparing server",
    ),
    clue(
        "part-of-etcd",
        "etcdmain: |etcdserver: |mvcc: |membership: |backend: |wal: |rafthttp: |embed: |etcdserver/|\
        pkg/flags: ",
    ),
    clue(
        "error-of-raft",
        "err] raft: |error] raft: |error] *.raft: |error] *.fsm: |err] *.fsm: |err] raft [|err] snapshot: |\
        error] snapshot: |error] *.snapshot: failed to|error] nomad: raft: |\
        level\":\"error\"*\"@module\":\"*.raft\"|failed to add raft peer: |failed to remove raft peer: |\
        failed to reconcile member: ",
    ),
    clue("waits-in-vain", "deadline exceeded|timed out|timeout exceeded|context canceled"),
    clue("has-meta-leader", "new metadata leader|self is new jetstream cluster metadata leader"),
    clue("has-route", "route connection created"),
    clue("of-client", "http: tls handshake error|unable to authenticate the request"),
    clue("vote-denied", "pre-vote denied"),
    clue("in-docker", "requestvote rpc*172.17.0."),
    clue("bad-crc", "walpb: crc mismatch"),
    clue("checks-crc-wrongly", "etcd version: 3.3.21|etcd version: 3.4.8"),
    clue("unreachable-code", "panic: unreachable"),
    clue("holds-lease", "leaderelectandrun"),
    clue(
        "append-rejected",
        "received msgapp rejection|received msgappresp(msgapp was rejected|received msgappresp(rejected",
    ),
    clue("observes", "controller observer mode on"),
    clue("probe-fails", "prober detected unhealthy|health check for peer"),
    clue("client-retries", "retrying of unary invoker failed"),
    clue(
        "error-of-tls",
        "remote error: tls: |local error: tls: |failed to read byte: tls: |\
        tls route handshake error",
    ),
    clue("names-last-term", "logterm: *] sent "),
    clue("adds-to-gossip", "adding lan server|nomad: adding server"),
    clue("had-state", "restored from snapshot"),
    clue("keeps-old-data", "raft data found, disabling bootstrap"),
    clue(
        "side-traffic",
        "127.0.0.1:4001|socket connection failed|http request failed|check is now critical|recurse failed|statsd|\
        statsite|metrics.k8s.io|failed calling webhook|remotedialer|failed to connect to proxy|\
        failed to pull image|fingerprint",
    ),
    clue("forced-out", "force leaving node|eventmemberleave (forced)"),
    clue("joins-gossip", "failed to join *dial tcp|failed to resolve *: lookup|joiner: join failed"),
    clue("joined-gossip", "join cluster completed|join lan completed|join completed"),
    clue("first-entries-missing", "previous-index=* last-index=1 "),
    clue("found-peers", "found expected number of peers"),
    clue("replicates", "pipelining replication"),
    clue("promotes", "promoting server|promoting * to voter"),
    clue(
        "races",
        "fatal error: concurrent map|warning: data race|panic: send on closed|panic: close of closed|\
        fatal error: sync: |panic: sync: ",
    ),
    clue("bus-error", "signal sigbus"),
    clue("asks-health", "error getting server health"),
    clue(
        "member-at-other-port",
        "suffrage:*:8500}|suffrage:*:8301}|suffrage:*:4646}|suffrage:*:4648}|suffrage:*:8200}",
    ),
    clue("removes-peer", "removed peer*stopping replication"),
    clue("leader-replaced", "changed leader from"),
    clue("pre-vote-lost", "pre-vote campaign failed"),
    clue(
        "group-file-missing",
        "resource not found: open*/s-r|resource not found: open*/c-r|\
        critical write error: open*/s-r*no such file|critical write error: open*/c-r*no such file",
    ),
    clue("syncs-on-windows", "sync *\\snapshots: |sync *\\wal: "),
    clue("join-ends-early", "bootstrap/challenge*: eof"),
    clue(
        "starts",
        "starting nats-server|starting an etcd server|etcd version: |starting consul agent|\
        starting nomad agent|vault server configuration|starting k3s",
    ),
    clue("own-id", "node id: '"),
    clue("member-leaves", "eventmemberleave"),
    clue("member-joins", "eventmemberjoin"),
    clue(
        "file-not-found",
        "open /*: no such file|stat /*: no such file|rename *: no such file|mkdir *: no such file|\
        mkdir *: not a directory|open /*: not a directory|system cannot find the path|system cannot find the file",
    ),
    clue(
        "file-denied",
        "open *: permission denied|remove *: permission denied|unlinkat *: permission denied|\
        open *: operation not permitted|mkdir *: operation not permitted|mkdir *: access is denied",
    ),
    clue("checks-pointers", "fatal error: checkptr"),
    clue("no-object", "nil pointer dereference"),
    clue(
        "enters-store",
        "bbolt.(*tx).bucket(|bolt.(*tx).bucket(|bbolt.(*db).begin|bolt.(*db).begin|\
        assertion failed: tx closed",
    ),
    clue(
        "reads-page",
        "cursor).search|cursor).keyvalue|bucket).pagenode|bucket).openbucket|bbolt.(*node)|bolt.(*node)",
    ),
    clue("call-times-out", "rpc error making call: i/o deadline reached"),
    clue("session-fails", "yamux: "),
    clue("terms-differ", "previous log term mis-match"),
    clue("copies-snapshot", "copied*to local snapshot"),
    clue("enters-leader", "entering leader state"),
    clue("first-write-lost", "failed to wait for barrier*leader|failed to add raft peer*leadership lost"),
    clue(
        "in-file-store",
        "msgblock).|filestore).|filemsgstore).|filesubstore).|server.decodeconsumerstate|\
        raft).readtermvote",
    ),
    clue("tears-down", "pre-seal teardown starting|finished leader stepdown actions"),
    clue("error-of-core", "error] core: |err] core: |err] stream: |wrn] raft [|wrn] filestore ["),
    clue(
        "cannot-decode",
        "json: cannot unmarshal|invalid character '*' looking for|invalid character '*' after|\
        unexpected end of json input|invalid wire-format data|proto: wrong wiretype|proto: *illegal tag|\
        unrecognized descriptor byte|only encoded map or array|invalid length of bytes for decoding|\
        invalid byte descriptor|time.unmarshalbinary: |corrupt input|gzip: invalid|\
        failed to decompress and/or decode|received malformed|could not parse snapshot|bad replicated|\
        unable to unmarshal raftoperation|error decoding snapshot record",
    ),
    clue("gets-web-page", "invalid character '<' looking for beginning"),
    clue(
        "impossible",
        "should never|should not happen|this is a bug|inconsistent state|invariant|assertion failed|\
        missing value for index|object missing primary index",
    ),
];

pub(super) const fn clue(name: &'static str, phrases: &'static str) -> Problem {
    Problem { name, phrases, kind: Kind::Clue, ..TROUBLE }
}

/// The reader of the clues in addresses and numbers.
#[derive(Default)]
pub(super) struct ClueReader {
    /// The line with the stored members of a server that starts, until this server names its own address.
    members: Option<String>,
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
    pub(super) fn read(&mut self, clue: &str, line: &str) -> Option<&'static str> {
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
                let (members, own) = (self.members.take()?, word("Node at")?);
                // A name can stand for any address.
                let is_other = |member: &str| member.split('}').next().is_some_and(|it| is_numeric(it) && it != own);
                (is_numeric(own) && members.split("Address:").skip(1).all(is_other)).then_some("unlisted-address")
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
