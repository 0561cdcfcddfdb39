//! The reasons for a missing majority that several lines show together.

use super::LineContext::{Near, Then, Without};
use super::{LastResort, Problem, TROUBLE};

pub(super) const ROWS: &[Problem] = &[
    Problem {
        name: "new-voter-missing",
        means: "the leader adds a voter, does not reach it, and loses its majority",
        advice: "A new voter counts at once, so a cluster of one stops until the second server answers. Start or \
            unseal that server, and check its advertised address and the port of Raft.",
        anchor: "adds-voter",
        context: &[Then("refused|no-connection|unknown-name|cluster-port"), Then("no-majority")],
        ..TROUBLE
    },
    Problem {
        name: "one-of-two",
        means: "the cluster has two voters, and they elect no leader",
        answer: Some("two-servers"),
        advice: "The majority of two is two, so one server cannot go on alone. The other one is down or cut off, or \
            was added and has not started, or has a wrong peer address. Bring it back, and then use three servers.",
        last_resort: Some(LastResort::Recover),
        anchor: "two-voters",
        context: &[
            Near("no-leader|no-winner|vote-request-fails|no-majority|not-started|asks-for-vote"),
            Without("more-voters|has-leader"),
        ],
        ..TROUBLE
    },
    Problem {
        name: "never-formed",
        means: "a new cluster of etcd has never had a leader, because this member reaches no majority",
        advice: "Start the other members of --initial-cluster: the first one waits for them. If they run, a firewall \
            blocks port 2380, or their peer URLs are wrong or listen only at 127.0.0.1.",
        anchor: "first-entries-only",
        context: &[Near("refused|no-connection|not-started"), Without("has-leader|unknown-name|vote-refused")],
        ..TROUBLE
    },
    Problem {
        name: "dead-voters",
        means: "the cluster has lost its majority: a candidate asks voters that the gossip no longer knows",
        answer: Some("majority-of-all"),
        advice: "Servers were stopped or replaced, or came back with a new id or address, and their old entries still \
            count. Without a leader, nobody can remove them. Bring them back with their data, and later replace only \
            one server at a time.",
        last_resort: Some(LastResort::Recover),
        anchor: "unknown-member",
        context: &[Near("no-winner|vote-request-fails"), Without("has-leader|leaves")],
        ..TROUBLE
    },
    Problem {
        name: "majority-down",
        means: "a server has no majority, because other members do not accept its connections",
        answer: Some("majority-of-all"),
        advice: "Too many members are stopped or sealed, or were added and never started, and one of two is no \
            majority. Old addresses of replaced servers count, too, until a leader removes them. Start the servers at \
            these addresses. If they run, check their listen address and the firewall.",
        last_resort: Some(LastResort::Recover),
        anchor: "refused",
        context: &[
            Near("unreachable"),
            Near("no-winner|no-majority|campaigns|not-started"),
            Without("has-leader|leaves|unknown-name|old-candidate|snapshot-fails"),
        ],
        ..TROUBLE
    },
    Problem {
        name: "majority-cut-off",
        means: "a server has no majority, because the addresses of other members do not answer",
        answer: Some("majority-of-all"),
        advice: "If servers run at these addresses, a firewall or a partition blocks the port of Raft. If not, they \
            are down, or its data directory has an old list of members: servers were replaced without a removal, or \
            got new IP addresses.",
        last_resort: Some(LastResort::Recover),
        anchor: "no-connection",
        context: &[
            Near("unreachable"),
            Near("no-winner|no-majority|campaigns|not-started"),
            Without("has-leader|leaves|unknown-name|old-candidate|snapshot-fails"),
        ],
        ..TROUBLE
    },
    Problem {
        name: "late-majority",
        means: "the leader steps down, because the replies of a majority do not come in time",
        advice: "No line shows a failed connection. Usually the servers are short of processor time, their disks \
            stall under load, or the network has too much latency for the timeouts. Give them more resources, or \
            raise raft_multiplier (performance_multiplier in Vault). If no leader follows, the others are down or cut \
            off.",
        anchor: "late-contact",
        context: &[
            Then("no-majority"),
            Without("refused|no-connection|unknown-name|hangs-up|told-to-stop|leaves|cluster-port|unknown-member"),
        ],
        ..TROUBLE
    },
    Problem {
        name: "leaver-campaigns",
        means: "a server that leaves the cluster starts an election before it exits",
        advice: "It gets no heartbeats after its removal, and raises its term. In old versions, this unseats the \
            leader, at once or when it returns. Upgrade, or restart servers without leaving.",
        anchor: "drains",
        context: &[Then("campaigns"), Without("no-peers|member-list")],
        ..TROUBLE
    },
    Problem {
        name: "disruptive-server",
        means: "a server that has missed heartbeats unseats a working leader with its higher term",
        advice: "It has restarted, or was cut off or too slow for a moment, and has raised its term in elections. \
            Versions with PreVote prevent this. If it repeats, look at the latency and the load of that server, or \
            raise the timeouts.",
        anchor: "higher-term",
        context: &[Near("leader-not-heard|late-contact")],
        ..TROUBLE
    },
    Problem {
        name: "returns-behind",
        means: "a server that was cut off returns with an old log, and the leader steps down",
        advice: "While it was alone, it has raised its term in elections. It cannot win, but its term makes the \
            others elect again. Versions with PreVote prevent this. Find out why its connection fails.",
        anchor: "old-candidate",
        context: &[Near("steps-down"), Near("no-connection|no-reply")],
        ..TROUBLE
    },
    Problem {
        name: "long-gone",
        means: "the list of members has a server that has not answered for more than an hour",
        advice: "Usually it was shut down or replaced without a removal. It still counts for the majority. If it is \
            gone for good, remove it with raft remove-peer while there is a leader.",
        anchor: "long-silence",
        context: &[],
        ..TROUBLE
    },
];
