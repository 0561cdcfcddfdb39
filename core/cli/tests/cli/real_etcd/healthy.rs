//! A healthy cluster under everyday operations and client mistakes. Its logs must not read as damage.

use std::fs;

use raft_sim_traces::problems;
use serde_json::{Value, json};

use super::{Cluster, LOGS, raftlab_in, wait_for};

/// The answers that these operations justify.
const EXPECTED: &str = "future-revision compacted etcd-login auth-token lease-expired removed peer-removed \
    change-refused stranger other-server closed refused unreachable loopback election harmless";

/// The answers that a busy machine can add.
const DELAYS: &str = "slow-disk slow-requests slow-read late-heartbeats late-votes timed-out no-reply hangs-up \
    full-buffer clocks no-leader lost-leader leader-not-heard higher-term no-majority leader-was-away not-started";

impl Cluster {
    fn use_and_misuse(&self, server: usize) {
        let check = |path: &str, token: Option<&str>, body: Value, expected: &str| {
            let response = self.call(server, path, token, &body).expect(path);
            assert!(response.contains(expected), "{path}: {response}");
            response
        };
        let put = || json!({"key": "YQ==", "value": "Yg=="});
        let root = |password: &str| json!({"name": "root", "password": password});
        for (path, body, expected) in [
            ("kv/put", put(), "200 OK"),
            ("kv/put", put(), "200 OK"),
            ("kv/compaction", json!({"revision": 3, "physical": true}), "200 OK"),
            ("kv/compaction", json!({"revision": 2}), "has been compacted"),
            ("kv/compaction", json!({"revision": 9999}), "future revision"),
            ("lease/revoke", json!({"ID": 7}), "lease not found"),
            ("cluster/member/remove", json!({"ID": 7}), "\"error\""),
            ("maintenance/defragment", json!({}), "200 OK"),
            ("maintenance/snapshot", json!({}), "blob"),
            ("auth/user/add", root("right"), "200 OK"),
            ("auth/role/add", json!({"name": "root"}), "200 OK"),
            ("auth/user/grant", json!({"user": "root", "role": "root"}), "200 OK"),
            ("auth/enable", json!({}), "200 OK"),
            ("kv/put", put(), "user name is empty"),
            ("auth/authenticate", root("wrong"), "authentication failed"),
        ] {
            check(path, None, body, expected);
        }
        check("kv/put", Some("expired.1"), put(), "invalid auth token");
        let login = check("auth/authenticate", None, root("right"), "\"token\":\"");
        let token = login.split_once("\"token\":\"").and_then(|(_, rest)| rest.split('"').next());
        check("auth/disable", token, json!({}), "200 OK");
    }

    fn replace_follower(&mut self, leader: usize) {
        let follower = (leader + 1) % 3;
        let id = wait_for(|| self.status(follower))[0];
        self.change(leader, "cluster/member/remove", &json!({"ID": id.to_string()}));
        self.replace(follower, leader);
    }
}

#[test]
#[ignore = "needs etcd: `cargo xtask test etcd`"]
fn neither_find_nor_trace_reports_damage() {
    let mut cluster = Cluster::new("etcd-healthy", &["--logger", "zap"]);
    let (leader, _) = cluster.settle();
    cluster.use_and_misuse(leader);
    cluster.replace_follower(leader);
    assert!(cluster.count(&["is a future revision"]) > 0, "etcd logs the mistyped compaction");

    let folder = cluster.folder.to_str().expect("a path in UTF-8");
    let find = |log: &str| {
        let text = fs::read_to_string(cluster.folder.join(log)).expect("a log");
        raftlab_in(folder, &["find", "--limit", "99", "-"], &text)
    };
    let trace = raftlab_in(folder, &[&["trace"], &LOGS[..]].concat(), "");
    for answer in LOGS.map(find).into_iter().chain([trace]) {
        assert_eq!(answer.code, 0, "{}{}", answer.out, answer.err);
        let is_reported = |problem: &&problems::Problem| {
            [".", ",", " ("].iter().any(|end| answer.out.contains(&format!(": {}{end}", problem.proves)))
        };
        let reported: Vec<&str> = problems::all().filter(is_reported).map(|problem| problem.name).collect();
        let is_justified = |name: &&str| EXPECTED.split(' ').chain(DELAYS.split(' ')).any(|known| known == *name);
        assert!(!reported.is_empty() && reported.iter().all(is_justified), "{reported:?} in {folder}:\n{}", answer.out);
    }
}
