//! Membership changes, and servers that stop.

use super::{LastResort, Problem, TROUBLE};

pub(super) const ROWS: &[Problem] = &[
    Problem {
        name: "removed",
        means: "a server is not a member of the cluster: it was removed, or never added",
        advice: "Look at the list of members on the leader. A server leaves it by a command, by a graceful stop with \
            leave_on_terminate or a stop hook, or by an automatic cleanup of dead servers, and its data directory \
            remembers this. It is also missing if it has not joined yet, or if its id has changed: by a new node_id, \
            or an upgrade to Raft protocol 3.",
        last_resort: Some(LastResort::Replace),
        phrases: "permanently removed from the cluster|the member has been removed|since node is not in configuration|\
            not part of stable configuration|not part of a stable configuration|\
            rejected stream from remote peer because it was removed|rejected the stream from peer*since it was removed|\
            message from removed member|rejected message from removed|data-dir used by this member must be removed|\
            tombstone file has been detected|our server was removed from the cluster|removed from the ha cluster|\
            removed ourself|etcdserver: member not found|node has been deleted from the cluster",
        ..TROUBLE
    },
    Problem {
        name: "crashed",
        means: "a program stopped with an internal error",
        advice: "This is usually a bug of this version. Keep its log and its files, and look for this error in the \
            notes of newer versions. If it repeats at each start, its stored data may trigger it.",
        phrases: "panic: runtime error|fatal error: concurrent map|segmentation violation|unexpected fault address|\
            fatal error: stack overflow|all goroutines are asleep|panic: close of|panic: send on closed|\
            fatal error: sync:|panic: interface conversion|panic: assignment to entry|panic: unexpected|\
            panic: unaligned|panic: removed all voters|warning: data race",
        ..TROUBLE
    },
    Problem {
        name: "change-refused",
        means: "a membership change is refused, because too few members are up",
        answer: Some("add-or-remove-first"),
        advice: "Usually a member is down, or one whose join has failed is still in the list. Just after another \
            change, wait some seconds.",
        phrases: "not enough started members|etcdserver: unhealthy cluster|not healthy for reconfigure|\
            rejecting member add|removing a majority of servers|too many dead servers|rejecting member remove|\
            reconfigure breaks active quorum",
        ..TROUBLE
    },
];
