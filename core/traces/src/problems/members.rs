//! Membership changes, and servers that stop.

use super::LineContext::{After, NotInLine, Then, Without};
use super::{LastResort, OUTSIDE, Problem, TROUBLE};

pub(super) const ROWS: &[Problem] = &[
    Problem {
        name: "not-in-own-list",
        means: "a server starts no election, because its own list of members does not have it as a voter",
        advice: "This is normal while it joins. If it stays so, its id has changed (node_id, a lost node-id file, an \
            upgrade to Raft protocol 3), or it left the cluster when it stopped, or the voters were gone before its \
            promotion. Compare its id with the line \"initial configuration\".",
        phrases: "not part of stable configuration|not part of a stable configuration",
        minor_if: &[Then("has-leader"), After("joined-vault")],
        ..TROUBLE
    },
    Problem {
        name: "removed",
        means: "a server is not a member of the cluster: it was removed, or never added",
        advice: "Just after a planned removal, this needs no action. Otherwise look at the list of members on the \
            leader first. Usually a command, a stop hook, a graceful leave, the cleanup of dead servers or a restore \
            has removed it, and it still runs with its old data directory and id.",
        last_resort: Some(LastResort::Replace),
        phrases: "permanently removed from the cluster|the member has been removed|since node is not in configuration|\
            rejected stream from remote peer because it was removed|\
            rejected the stream from peer*since it was removed|message from removed member|\
            rejected message from removed|data-dir used by this member must be removed|\
            tombstone file has been detected|our server was removed from the cluster|removed from the ha cluster|\
            removed ourself|etcdserver: member not found|node has been deleted from the cluster|\
            removed from a ha cluster|has been removed from cluster|etcd stopped - if this node was removed",
        ..TROUBLE
    },
    Problem {
        name: "no-voter-left",
        means: "a membership change would leave the cluster without a voter",
        advice: "Usually the last voter is being removed, or the cluster was reset on a member that is a learner or \
            was removed before. Use the data of a voter, or a backup.",
        phrases: "panic: removed all voters|need at least one voter",
        ..TROUBLE
    },
    Problem {
        name: "data-race",
        means: "a program crashes, because two of its threads use the same data at once",
        advice: "This race is a bug of this version, and usually leaves the stored data intact. Restart the server, \
            and upgrade to the newest patch release.",
        anchor: "races",
        ..TROUBLE
    },
    Problem {
        name: "crash-in-files",
        means: "NATS crashes while it uses the files of its store",
        advice: "This is probably a bug of its file store. At a start, it usually meets a file that a hard stop has \
            left empty or incomplete. Later, suspect a race with the removal of messages. Copy the store, and upgrade \
            to the newest patch release.",
        anchor: "crashed",
        context: &[Then("in-file-store")],
        ..TROUBLE
    },
    Problem {
        name: "crash-on-entry",
        means: "a server crashes while it applies an entry or a snapshot",
        advice: "This is probably a bug of its state machine, which a stored request triggers. All servers apply the \
            same entries, so they can all crash, and again at each start. Keep the data, and upgrade to a version with \
            the fix.",
        anchor: "crashed",
        context: &[Then("in-state-machine")],
        ..TROUBLE
    },
    Problem {
        name: "crash-in-scheduler",
        means: "the scheduler of Nomad crashes",
        advice: "This is probably a bug that a certain job triggers, on each server that evaluates it. Upgrade, or \
            start with num_schedulers = 0 and stop this job.",
        anchor: "crashed",
        context: &[Then("in-scheduler")],
        ..OUTSIDE
    },
    Problem {
        name: "crash-in-teardown",
        means: "a server crashes after it steps down or begins to stop",
        advice: "This is probably a bug of this version: a task still uses something that the server has just closed. \
            Restart the server, and upgrade. The earlier lines say why it stepped down or stopped.",
        anchor: "crashed",
        context: &[After("steps-down|tears-down|jetstream-stops"), Without("starts|has-leader|unsealed")],
        ..TROUBLE
    },
    Problem {
        name: "deadlock",
        means: "a thread of a server waits too long for a lock",
        advice: "Usually this is a deadlock, which is a bug of this version, or the holder of the lock waits for a \
            slow storage. Keep the stack traces, restart the server if it hangs, and upgrade.",
        phrases: "potential deadlock:$|potential deadlock: recursive locking|have been trying to lock it again for|\
            mutex.lock, * minutes]:|rwmutex.lock, * minutes]:|rwmutex.rlock, * minutes]:",
        minor_if: &[After("crashed|panics")],
        ..TROUBLE
    },
    Problem {
        name: "crashed",
        means: "a program stopped with an internal error",
        advice: "This is usually a bug of this version. Keep its log and its files, and upgrade: the notes of newer \
            versions may name this error. If it repeats at each start or on each new leader, stored data or a wrong \
            setting probably triggers the bug: check what has changed last.",
        phrases: "panic: runtime error|fatal error: concurrent map|segmentation violation|unexpected fault address|\
            fatal error: stack overflow|all goroutines are asleep|panic: close of|panic: send on closed|\
            fatal error: sync:|panic: interface conversion|panic: assignment to entry|panic: unexpected|\
            warning: data race|nil pointer dereference|panic: non-positive|panic: sync:|panic: reflect|\
            panic: node is not the leader|panic: leadership lost|signal arrived during cgo execution|\
            fatal error: unexpected signal|fatal error: fault|fatal error: found bad pointer|\
            fatal error: found pointer to free|goroutine stack exceeds|runtime error: index out of range|\
            runtime error: slice bounds out of range|runtime error: integer divide by zero|exception 0xc0000005|\
            signal 0xc0000005",
        ..TROUBLE
    },
    Problem {
        name: "panic",
        means: "a program stops itself with a panic",
        advice: "The line names the check that failed. Usually this is a bug of this version: keep the log and the \
            files, and look for these words in the notes of newer versions.",
        anchor: "panics",
        context: &[NotInLine("cannot-decode"), Without("crashed|lease-lost|unreachable-code")],
        ..TROUBLE
    },
    Problem {
        name: "leader-setup-ca",
        means: "a new leader of Consul fails to set up the CA of the service mesh",
        advice: "Unless the line names a timeout or a lost leadership, check the CA provider: its settings, its \
            credentials, or a stored root that it no longer has. If this began with an upgrade or a restore, suspect \
            a bug with the stored settings of the CA.",
        phrases: "failed to establish leadership* ca |failed to establish leadership*provider",
        ..OUTSIDE
    },
    Problem {
        name: "leader-setup-entry",
        means: "a new leader of Consul fails to apply a configuration entry",
        advice: "Unless the line names a timeout or a lost leadership, correct its entry in config_entries.bootstrap \
            on all servers.",
        phrases: "failed to apply configuration entry",
        ..OUTSIDE
    },
    Problem {
        name: "change-refused",
        means: "a membership change is refused, because too few members are up",
        answer: Some("add-or-remove-first"),
        advice: "Usually a member is down, or one whose join has failed is still in the list. Just after another \
            change, wait some seconds.",
        phrases: "not enough started members|etcdserver: unhealthy cluster|not healthy for reconfigure|\
            rejecting member add|removing a majority of servers|too many dead servers|rejecting member remove|\
            reconfigure breaks active quorum|member request: the number of started member|\
            rejecting member promote*quorum|rejecting member promote*not enough healthy|\
            removal of a majority of*servers is not safe|would leave less voters than the minimum",
        ..TROUBLE
    },
];
