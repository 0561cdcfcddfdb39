//! The reasons for a missing majority that several lines show together.

use super::LineContext::{After, Leaderless, Near, SameLine, Then, Without};
use super::{Problem, TROUBLE};

pub(super) const ROWS: &[Problem] = &[
    Problem {
        name: "new-voter-missing",
        means: "the leader adds a voter, a connection fails, and the leader loses its majority",
        advice: "A new voter counts at once, so a cluster of one stops until the second server answers. If the failed \
            address is that of the new voter, start or unseal it, and check its advertised address and the port of \
            Raft.",
        anchor: "adds-voter",
        context: &[Then("refused|no-connection|unknown-name|cluster-port"), Then("no-majority"), Without("promotes")],
        ..TROUBLE
    },
    Problem {
        name: "one-of-two",
        means: "the cluster seems to have two voters, and no leader",
        answer: Some("two-servers"),
        advice: "The majority of two is two, so one server cannot go on alone. If this lasts, the other one is \
            probably down or cut off, or was added and has not started, or has a wrong peer address. Bring it back, \
            and then use three servers.",
        anchor: "two-voters",
        context: &[
            Near("no-leader|no-winner|vote-request-fails|no-majority|not-started|asks-for-vote"),
            Leaderless,
            Without("more-voters"),
        ],
        ..TROUBLE
    },
    Problem {
        name: "never-formed",
        means: "a new member of etcd asks for votes, and has no entry of a leader yet",
        advice: "Start the other members of --initial-cluster: the first one waits for them. If they run, a firewall \
            probably blocks port 2380, or their peer URLs are wrong or listen only at 127.0.0.1.",
        anchor: "first-entries-only",
        context: &[Near("refused|no-connection|not-started"), Without("has-leader|unknown-name|vote-refused|hangs-up")],
        ..TROUBLE
    },
    Problem {
        name: "leader-cut-off",
        means: "a leader loses its majority, and then gets no answer from the address of a member",
        advice: "These addresses have worked before. Probably a partition or a firewall has cut this server off: \
            check whether the others have a new leader. Otherwise their machines are down or gone.",
        anchor: "no-majority",
        context: &[Then("no-connection"), Leaderless, Without("refused|unknown-name|unlisted-address|told-to-stop")],
        ..TROUBLE
    },
    Problem {
        name: "dead-voters",
        means: "a candidate misses votes, and the gossip does not know the address of a member",
        answer: Some("majority-of-all"),
        advice: "This is normal just after a start. If it lasts, servers were probably stopped or replaced, or came \
            back with a new id or address, and their old entries still count. Without a leader, nobody can remove \
            them: bring them back with their data. If they run, check the gossip port.",
        anchor: "unknown-member",
        context: &[Near("no-winner|vote-request-fails"), Leaderless, Without("leaves")],
        ..TROUBLE
    },
    Problem {
        name: "left-gossip-only",
        means: "a server is forced out of the gossip, and Raft still fails to reach a member",
        advice: "Probably the old server is still in the list of Raft, and counts for the majority. Only a leader can \
            remove it, and the command needs its node name. Check with raft list-peers, and use raft remove-peer.",
        anchor: "forced-out",
        context: &[Then("replication-fails|vote-request-fails")],
        ..TROUBLE
    },
    Problem {
        name: "container-moved",
        means: "a candidate does not reach a voter at an address of the default network of Docker",
        advice: "Such an address changes when a container restarts, and other hosts cannot reach it. Probably the \
            stored list of members has an old one. Advertise an address that stays, such as that of the host.",
        anchor: "in-docker",
        context: &[SameLine("refused|no-connection"), Without("has-leader|leaves")],
        ..TROUBLE
    },
    Problem {
        name: "majority-down",
        means: "a server gets no majority, and a member refuses its connections",
        answer: Some("majority-of-all"),
        advice: "If this lasts, too many members are probably stopped or sealed, or were added and never started, and \
            one of two is no majority. Old addresses of replaced servers count, too, until a leader removes them. \
            Start the servers at these addresses. If they run, check their listen address and the firewall.",
        anchor: "refused",
        context: &[
            SameLine("unreachable"),
            Near("no-winner|no-majority|many-elections|not-started"),
            Leaderless,
            Without("leaves|unknown-name|old-candidate|snapshot-fails"),
        ],
        ..TROUBLE
    },
    Problem {
        name: "majority-cut-off",
        means: "a server gets no majority, and the address of a member does not answer",
        answer: Some("majority-of-all"),
        advice: "Usually its stored list of members has addresses that no longer exist: servers got new IP addresses, \
            were replaced without a removal, or are down. If servers run at these addresses, a firewall or a \
            partition blocks the port of Raft, or they are overloaded.",
        anchor: "no-connection",
        context: &[
            SameLine("unreachable"),
            Near("no-winner|no-majority|many-elections|not-started"),
            Leaderless,
            Without("leaves|unknown-name|old-candidate|snapshot-fails"),
        ],
        ..TROUBLE
    },
    Problem {
        name: "late-majority",
        means: "the leader steps down, because the replies of a majority do not come in time",
        advice: "Usually the servers are short of processor time, their disks stall under load, or the network has too \
            much latency for the timeouts. Give them more resources, or raise raft_multiplier (performance_multiplier \
            in Vault). If no leader follows, the others are down or cut off.",
        anchor: "late-contact",
        context: &[
            Then("no-majority"),
            Without("refused|no-connection|unknown-name|hangs-up|told-to-stop|leaves|cluster-port|unknown-member"),
        ],
        ..TROUBLE
    },
    Problem {
        name: "leaver-campaigns",
        means: "a server begins to leave the cluster, and an election follows",
        advice: "If it is the candidate itself, it probably misses the heartbeats after its removal, and raises its \
            term. In old versions, this unseats the leader, at once or when it returns. Upgrade, or restart servers \
            without leaving.",
        anchor: "drains",
        context: &[Then("campaigns"), Without("no-peers|member-list")],
        ..TROUBLE
    },
    Problem {
        name: "returns-after-leave",
        means: "a member leaves, the leader steps down, and a member joins",
        advice: "Compare the names in these lines. If a server has left and returned, it has probably started \
            elections while it was out, and its higher term unseats the leader. Restart servers without leaving, or \
            use a version with PreVote.",
        anchor: "steps-down",
        context: &[
            After("member-leaves"),
            Then("member-joins"),
            Without("told-to-stop|leaves|transfer|no-majority|no-reply|no-connection|starts"),
        ],
        ..TROUBLE
    },
    Problem {
        name: "removed-campaigns",
        means: "the leader removes a member, and a server then asks for votes",
        advice: "Probably this is the removed server: it still runs, and gets no more heartbeats. Compare the \
            addresses in the two lines. If this goes on, stop it, or let it join again.",
        anchor: "leader-not-heard",
        context: &[After("removes-peer"), Without("adds-voter|steps-down")],
        ..TROUBLE
    },
    Problem {
        name: "leader-was-away",
        means: "a leader learns only afterwards that the others took it for failed",
        advice: "Probably it hung: its machine was paused or swapped, its processor was overloaded, or its disk \
            stalled. Look for a gap in the time stamps before this line. Otherwise it was cut off for a moment.",
        anchor: "own-replacement|higher-term|no-majority",
        context: &[
            Near("own-replacement|suspected"),
            Without("late-contact|replication-fails|refused|no-connection|transfer"),
        ],
        ..TROUBLE
    },
    Problem {
        name: "disruptive-server",
        means: "a server asks for votes although there is a leader, and a higher term unseats a leader",
        advice: "Probably the candidate has restarted, or was cut off or too slow for a moment, and has raised its \
            term in elections. Versions with PreVote prevent this. If it repeats, look at the latency and the load of \
            both servers, or raise the timeouts.",
        anchor: "higher-term",
        context: &[Near("leader-not-heard")],
        ..TROUBLE
    },
    Problem {
        name: "returns-behind",
        means: "a connection fails, a candidate has an old log, and a leader steps down",
        advice: "Perhaps the candidate was cut off, and has returned with a higher term that unseats the leader. \
            Versions with PreVote prevent this. An overloaded leader causes the same lines. Find out why the \
            connection fails.",
        anchor: "old-candidate",
        context: &[Near("steps-down"), Near("no-connection|no-reply"), Without("told-to-stop|leaves|udp")],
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
