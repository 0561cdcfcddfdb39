//! The settings of a server: its name, its addresses and its list of members.

use super::LineContext::{After, Near, SameLine, Without};
use super::{LastResort, OUTSIDE, Problem, TROUBLE};

pub(super) const ROWS: &[Problem] = &[
    Problem {
        name: "only-voter-moved",
        means: "the only voter of a cluster has a new address",
        advice: "Raft has stored the old one, and cannot replace its only voter. Usually DHCP, a VPN or a new \
            container has changed the IP address. Advertise the old address again, and keep it fixed.",
        last_resort: Some(LastResort::Recover),
        phrases: "duplicate id*need at least one voter",
        ..TROUBLE
    },
    Problem {
        name: "name-in-use",
        means: "the name of a server is also in use at another address",
        advice: "Give each one its own node name: the default is the hostname, which copied machines share. If the \
            other address in the line is an old one of this server, its IP address has changed: let the old entry \
            leave.",
        phrases: "names must be unique",
        ..OUTSIDE
    },
    Problem {
        name: "changed-address",
        means: "the address of a server is not the one in its settings or in the list of members",
        advice: "Usually the machine got a new address or name, or chose another network interface. Give the server \
            its old address again, or change the address in both places. Use addresses or names that stay. Two servers \
            with the same name or id cause this, too.",
        phrases: "not a member of the etcd cluster. found|conflicting address for|server with duplicate id",
        ..OUTSIDE
    },
    Problem {
        name: "name-still-member",
        means: "a server joins under a name or address that is still in the list of members",
        advice: "Usually it was installed again or has lost its data, or an earlier join has failed halfway. Remove \
            the old member first: kubectl delete node in k3s, member remove in etcd. Otherwise two machines have the \
            same hostname.",
        phrases: "duplicate node name found|peer urls already exists|peerurl exists",
        ..OUTSIDE
    },
    Problem {
        name: "same-name",
        means: "two servers have the same name, id or address",
        advice: "Each server needs its own. A copied machine or data directory, or an id that is derived from a \
            shared host, repeats it, and so can two clusters that a gateway connects. If this server replaces another \
            one, or has a new address or id, remove its old entry from the list of members first.",
        phrases: "has conflicting node id|node name*is reserved by node|remote server has a duplicate name|\
            found duplicate id in configuration|found duplicate address in configuration|member id already exist|\
            has duplicate url|name conflict for|two member with same name|duplicate server name|\
            server with duplicate address|error while renaming node id|aliases existing node|\
            member with duplicated name has|discovery: found duplicate name|member exists with identical id|\
            two members with the given name|duplicate remote leafnode",
        ..OUTSIDE
    },
    Problem {
        name: "ip-family",
        means: "a server uses IPv6 where only IPv4 works, or the reverse",
        advice: "Usually it is bound to an address of one kind and calls one of the other kind, or IPv6 is off on \
            this machine. Use one kind for all addresses. If they already agree, suspect a bug of this version with \
            IPv6.",
        phrases: "dial*no suitable address found|socket: address family not supported",
        minor_if: &[SameLine("side-traffic")],
        ..OUTSIDE
    },
    Problem {
        name: "foreign-address",
        means: "a server cannot listen at an address that its machine does not have",
        advice: "Usually the address has changed, is not up yet, or is a public one behind NAT or outside the \
            container. Listen at a local address or 0.0.0.0, and only advertise the other one. If the setting has a \
            name, also localhost, check what it resolves to.",
        phrases: "bind: cannot assign requested address|bind: can't assign requested address|\
            bind: the requested address is not valid",
        ..OUTSIDE
    },
    Problem {
        name: "initial-cluster",
        means: "the list of members in a server's settings does not fit its own name and address, or the cluster",
        advice: "--initial-cluster must have this server with its --name and its advertised peer URL, and exactly the \
            members of the cluster, also dead ones. To join, run member add first, and use the settings that it \
            prints.",
        phrases: "error validating peerurls|unmatched member while checking peerurls|has*but missing from --initial|\
            initial-cluster has*but missing from|couldn't find local name|advertise urls of*do not match|\
            initial-cluster must include|peerurls: no match found|forgot to set --initial|\
            cannot find local etcd member|has different advertised urls|initial cluster unset and no discovery",
        minor_if: &[After("unknown-name"), SameLine("unknown-name")],
        ..OUTSIDE
    },
    Problem {
        name: "not-clustered",
        means: "two servers of NATS Streaming use the same cluster id without forming one cluster",
        advice: "At least one runs without clustering, or each has bootstrapped itself. Start all with -clustered and \
            a file or SQL store, and only one with -cluster_bootstrap.",
        phrases: "discovered another streaming server|was also started with -cluster_bootstrap",
        ..OUTSIDE
    },
    Problem {
        name: "two-bootstraps",
        means: "several servers may each begin a cluster of their own",
        advice: "At most one server of a cluster may have bootstrap mode or bootstrap_expect 1. Give all the same \
            bootstrap_expect instead: servers that have each become a leader do not merge. If the two are in \
            different regions of Nomad, the line does no harm.",
        phrases: "has bootstrap mode. expect disabled|are both in bootstrap mode|existing peer is in bootstrap mode|\
            two nodes are in bootstrap mode",
        ..OUTSIDE
    },
    Problem {
        name: "gateway-name",
        means: "the gateway of a server of NATS has another name than its cluster",
        advice: "Use the same name in both blocks.",
        phrases: "cluster name conflicts between cluster and gateway",
        ..OUTSIDE
    },
    Problem {
        name: "settings-differ",
        means: "the settings of a server do not agree with those of the other servers",
        advice: "The line names the setting, such as bootstrap_expect, the datacenter or the name of the cluster. \
            Give it the same value on all servers, and check that this server joins the right cluster.",
        phrases: "has a conflicting expect value|cluster name*does not match|cluster name*conflicts|\
            part of wrong datacenter|has a conflicting datacenter|with unacceptable label|part of wrong segment",
        ..OUTSIDE
    },
    Problem {
        name: "no-address",
        means: "a server does not know which address to advertise",
        advice: "Set the address at which the others reach it: advertise in Consul and Nomad, api_addr and \
            cluster_addr in Vault. It cannot be 0.0.0.0.",
        phrases: "multiple private ipv4 addresses found|no private ip*address found|address is not advertisable|\
            cluster address must be set when using raft|cannot use unspecified ip|advertise to localhost is unsafe|\
            advertise address cannot be|failed to get*advertise address|empty address in configuration|\
            cluster_addr config not set|multiple private ips found|missing api address|no valid advertise addresses|\
            no default interface found|no default routes found|advertise wan address cannot be|\
            multiple public ipv6 addresses found|no public ipv6 address found|failed to resolve*advertise address|\
            eventmemberjoin: * 0.0.0.0|failed to parse advertise address|failed to get interface addresses|\
            core: missing redirect address",
        ..OUTSIDE
    },
    Problem {
        name: "reset-flag",
        means: "k3s refuses to reset its cluster",
        advice: "A reset runs once, on one server, and without --server in its flags or config.yaml. After it, start \
            k3s without --cluster-reset.",
        phrases: "cannot perform cluster-reset while|membership was previously reset|\
            cluster-reset was successfully performed",
        ..OUTSIDE
    },
    Problem {
        name: "jetstream-settings",
        means: "JetStream lacks a setting that a cluster needs",
        advice: "Replicas need a cluster. Each server needs its own server_name, the same cluster name, and routes to \
            the others, also the first server.",
        phrases: "jetstream cluster requires|not supported in non-clustered mode",
        ..OUTSIDE
    },
    Problem {
        name: "reload-stops-jetstream",
        means: "JetStream stops when the settings are reloaded",
        advice: "Probably it was switched on by a flag, and the file has no jetstream block. Add this block.",
        anchor: "jetstream-stops",
        context: &[Near("reloads"), Without("told-to-stop|server-stops")],
        ..OUTSIDE
    },
    Problem {
        name: "bad-address",
        means: "a server cannot read an address",
        advice: "Check its scheme and its port. An IPv6 address needs brackets, which the auto-join of some versions \
            leaves out.",
        phrases: "too many colons in address|missing port in address|first path segment in url cannot contain|\
            unsupported protocol scheme|redirect address must include scheme|redirect address is not valid url|\
            error parsing cluster address|lookup *:*:8301: no such host|lookup *:*:8302: no such host|\
            lookup *:*:4648: no such host",
        minor_if: &[SameLine("side-traffic")],
        ..OUTSIDE
    },
    Problem {
        name: "bad-settings",
        means: "a server rejects its own settings",
        advice: "The line names the flag or the file. Compare it with the documentation of the version that runs.",
        phrases: "flag provided but not defined|error verifying flags|failed to verify flags|\
            error loading configuration from|expected ip in url for binding|should be at least as 5 times as|\
            cannot be larger than heartbeat timeout|must be equal or greater than heartbeat timeout|\
            error setting up initial cluster|advertise-client-urls is required|url scheme must be|\
            url address does not have the form|is too long, and should be set less|\
            multiple discovery or bootstrap flags|is not a valid flag|invalid flag use|invalid retry_join|\
            bootstrap_expect > 0' requires|bootstrap_expect > 0' and|bootstrap requires server mode|\
            solicited routes require cluster|unknown or unsupported field retry_join|failed to parse retry_join|\
            discovery url should not be set when joining|unknown auto-compaction-mode|\
            error parsing compactionretention|unexpected tls cipher suite|logger=capnslog is removed|\
            unknown log-output|given member urls are invalid|invalid cluster-cidr|invalid service-cidr|\
            failed to decode retry_join|cannot provide both a leader_api_addr|used for both api and cluster addresses|\
            only valid if at least one retry_join|min_quorum must be set when|shamir seals cannot be set disabled|\
            unknown storage type|require a system account to also be configured|data_dir cannot be empty|\
            must specify data directory|must specify either server, client or dev mode|\
            must be given as an absolute path|bootstrap = true' requires|not allowed in dev mode|\
            join*cannot both be defined|raft_multiplier cannot be|can only be used on a client|\
            can only be used on a server|error parsing *.hcl: |error parsing *.json: invalid character|\
            invalid config key|unsupported raft log store backend|number of schedulers should be between|\
            is incompatible with 'connect.|should only be configured in a secondary|unsupported tls cipher|\
            must provide leader address|if auto_encrypt.allow_tls is turned on|failed sanitizing configuration",
        minor_if: &[SameLine("discovery")],
        ..OUTSIDE
    },
    Problem {
        name: "loopback",
        means: "a server is known by an address that other machines cannot reach, such as 127.0.0.1",
        advice: "Unless all servers run on one machine, each one must advertise its address in the network.",
        // Vault names its listener in "Node at [::]:8201", which is no fault.
        phrases: "requestvote rpc*dial tcp*127.0.0.1:|failed to heartbeat to*dial tcp*127.0.0.1:|\
            dial tcp 127.0.0.1:2380:|dial tcp [::1]:2380:|appendentries to*dial tcp 127.0.0.1:|\
            requestvote rpc*dial tcp 0.0.0.0:|remote peer 127.0.0.1:*does not have local node|\
            failed to get conn: dial tcp 127.0.0.1:4647",
        minor_if: &[Near("crashed")],
        ..OUTSIDE
    },
    Problem {
        name: "wrong-port",
        means: "a port receives another protocol than it expects",
        advice: "Usually an address to join has the wrong port, or only one end uses TLS or the gossip key. A health \
            check or a port scanner causes the same line. If the reply is a web page, a proxy may answer: check \
            HTTP_PROXY.",
        phrases: "unrecognized rpc byte|received invalid msgtype|unknown rpc type|attempted to connect to route port|\
            attempted to connect to wrong port|connection closed: incorrect port|route parser error|\
            from gateway*on the route port|from gateway*on the leafnode port|attempted to connect to leaf node port|\
            attempted to connect to gateway port|yamux: invalid protocol version|\
            memberlist: msg type (*) not supported|unrecognized first rpc byte|could not unmarshal cluster response|\
            4222 - rid:*route error",
        overrides: Some("route-protocol"),
        minor_if: &[Near("crashed")],
        ..OUTSIDE
    },
    Problem {
        name: "proxy",
        means: "a connection to another server seems to go through a proxy, and fails",
        advice: "Usually HTTP_PROXY or HTTPS_PROXY is set for the server. Add the addresses of all servers to \
            NO_PROXY.",
        phrases: "proxyconnect tcp|could not connect: forbidden|failed to reach*: forbidden|prober detected*forbidden|\
            could not connect: service unavailable|could not connect: bad gateway|proxy authentication required|\
            cluster response*: forbidden|rafthttp*:8080: i/o timeout|rafthttp*:3128: ",
        ..OUTSIDE
    },
    Problem {
        name: "discovery",
        means: "a server does not find the others by discovery",
        advice: "A discovery token of etcd works for one new cluster only, and a server that restarts during discovery \
            needs a new one. For auto-join, check the tags, the permissions in the cloud, and the DNS records.",
        phrases: "discovery token was already used|do not reuse discovery token|discovery: cluster is full|\
            error querying dns srv|addresses from auto-join metadata|cannot discover address|no servers to join|\
            bad discovery cluster|could not find valid cluster configuration|discovery: cluster status check|\
            discovery: too many retries|discovery cluster is full|discovery cluster full|srv discovery failed|\
            discovering join addresses failed|determining join addresses failed|no reachable peers are registered",
        anchor: "bad-settings",
        context: &[SameLine("discovery")],
        minor_if: &[Near("crashed")],
        ..OUTSIDE
    },
];
