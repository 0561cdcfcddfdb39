//! A healthy cluster under everyday operations and client mistakes. Its logs must not read as damage.

use std::fs;
use std::io::Read;
use std::time::Duration;

use raft_sim_traces::problems;
use serde_json::{Value, json};

use super::{Cluster, raftlab_in, wait_for};

const LOGS: [&str; 3] = ["m0.log", "m1.log", "m2.log"];

/// The answers that these operations justify.
const EXPECTED: &str = "future-revision compacted etcd-login auth-token lease-expired removed peer-removed \
    change-refused stranger other-server closed refused unreachable loopback election harmless";

/// The answers that a busy machine can add.
const DELAYS: &str = "slow-disk slow-requests slow-read late-heartbeats late-votes timed-out no-reply hangs-up \
    full-buffer clocks no-leader lost-leader leader-not-heard higher-term no-majority leader-was-away not-started";

impl Cluster {
    /// Returns the HTTP response to a request.
    fn call(&self, server: usize, path: &str, token: Option<&str>, body: &Value) -> Option<String> {
        let headers = token.map(|token| format!("Authorization: {token}\r\n")).unwrap_or_default();
        let mut stream = self.post(server, path, &headers, &body.to_string())?;
        stream.set_read_timeout(Some(Duration::from_secs(30))).ok()?;
        let mut response = String::new();
        stream.read_to_string(&mut response).ok().map(|_| response)
    }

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
        // etcd refuses a change until its members have been connected for five seconds.
        let change = |cluster: &Cluster, path: &str, body: Value| {
            wait_for(|| cluster.call(leader, path, None, &body).filter(|response| response.contains("200 OK")))
        };
        let id = wait_for(|| self.status(follower))[0];
        change(self, "cluster/member/remove", json!({"ID": id.to_string()}));
        wait_for(|| self.servers[follower].as_mut()?.try_wait().ok()?);
        fs::remove_dir_all(self.folder.join(format!("m{follower}.etcd"))).expect("its data directory");
        let url = format!("http://127.0.0.1:{}", self.ports[3 + follower]);
        change(self, "cluster/member/add", json!({"peerURLs": [url]}));
        // The new member can ask either of the others for the list.
        wait_for(|| self.call((leader + 2) % 3, "cluster/member/list", None, &json!({}))?.find(&url));
        self.options.extend(["--initial-cluster-state", "existing"]);
        self.start(follower);
        self.settle();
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
