//! Three real servers of etcd on 127.0.0.1 lose their leader in four ways. The test measures each time without a leader
//! by asking the servers, and compares it with what `raftlab trace` reads from their logs.

use std::fs::{self, File};
use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::PathBuf;
use std::process::{Child, Command};
use std::thread::sleep;
use std::time::{Duration, Instant};

use rustix::process::{Pid, Signal, kill_process};
use serde_json::Value;

use super::raftlab_in;

/// The error that an exact time may have.
const TOLERANCE: Duration = Duration::from_millis(200);

const NO_REASON: &str = "no reason in the log";

struct Cluster {
    folder: PathBuf,
    options: &'static [&'static str],
    /// The ports for clients, then those for peers.
    ports: [u16; 6],
    servers: [Option<Child>; 3],
}

/// A leader that was lost.
#[derive(Debug)]
struct Outage {
    term: u64,
    reason: &'static str,
    /// The time from the fault until another server says that it leads.
    measured: Duration,
}

impl Cluster {
    fn new(name: &str, options: &'static [&'static str]) -> Cluster {
        let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(&folder).expect("a folder");
        let free = [(); 6].map(|()| TcpListener::bind("127.0.0.1:0").expect("a free port"));
        let ports = free.map(|port| port.local_addr().expect("an address").port());
        let mut cluster = Cluster { folder, options, ports, servers: [None, None, None] };
        (0..3).for_each(|server| cluster.start(server));
        cluster
    }

    fn start(&mut self, server: usize) {
        let url = |port: usize| format!("http://127.0.0.1:{}", self.ports[port]);
        let members = [0, 1, 2].map(|member| format!("m{member}={}", url(3 + member))).join(",");
        let log = File::options().create(true).append(true).open(self.folder.join(format!("m{server}.log")));
        let mut etcd = Command::new("etcd");
        etcd.current_dir(&self.folder).args(self.options).stderr(log.expect("a log"));
        etcd.args(["--name", &format!("m{server}"), "--initial-cluster", &members]);
        etcd.args(["--listen-client-urls", &url(server), "--advertise-client-urls", &url(server)]);
        etcd.args(["--listen-peer-urls", &url(3 + server), "--initial-advertise-peer-urls", &url(3 + server)]);
        self.servers[server] = Some(etcd.spawn().expect("etcd is on the search path: `cargo xtask test etcd`"));
    }

    fn signal(&self, server: usize, signal: Signal) {
        let child = self.servers[server].as_ref().expect("a server that runs");
        kill_process(Pid::from_child(child), signal).expect("a signal to a child");
    }

    /// Waits until a server has stopped, and starts it again.
    fn restart(&mut self, server: usize) {
        self.servers[server].take().expect("a server that ran").wait().expect("it stops");
        self.start(server);
    }

    fn post(&self, server: usize, path: &str, body: &str) -> Option<TcpStream> {
        let mut stream = TcpStream::connect(("127.0.0.1", self.ports[server])).ok()?;
        stream.set_read_timeout(Some(Duration::from_secs(1))).ok()?;
        let request = format!("POST /v3/maintenance/{path} HTTP/1.0\r\nContent-Length: {}\r\n\r\n{body}", body.len());
        stream.write_all(request.as_bytes()).ok().map(|()| stream)
    }

    /// Returns the id of a server, the id of its leader, and its term.
    fn status(&self, server: usize) -> Option<[u64; 3]> {
        let mut reply = String::new();
        self.post(server, "status", "{}")?.read_to_string(&mut reply).ok()?;
        let status: Value = serde_json::from_str(reply.split_once("\r\n\r\n")?.1).ok()?;
        let number = |value: &Value| value.as_str()?.parse().ok();
        Some([number(&status["header"]["member_id"])?, number(&status["leader"])?, number(&status["raftTerm"])?])
    }

    /// Waits until all servers know the same leader and are connected. Returns the leader and its term.
    fn settle(&self) -> (usize, u64) {
        let agreed = || {
            let all = [self.status(0)?, self.status(1)?, self.status(2)?];
            let leader = all.iter().position(|[id, leader, _]| id == leader)?;
            all.iter().all(|status| status[1..] == all[leader][1..]).then_some((leader, all[leader][2]))
        };
        wait_for(agreed);
        sleep(Duration::from_secs(2));
        wait_for(agreed)
    }

    /// Does something to the leader, and waits for the next one. Returns the old leader.
    fn outage<T>(&self, reason: &'static str, all: &mut Vec<Outage>, fault: impl FnOnce(usize) -> T) -> usize {
        let (leader, term) = self.settle();
        let started = Instant::now();
        let _request = fault(leader);
        let leads = |server: &usize| self.status(*server).is_some_and(|[id, leader, _]| id == leader);
        wait_for(|| (0..3).filter(|server| *server != leader).find(leads));
        all.push(Outage { term, reason, measured: started.elapsed() });
        leader
    }

    /// Kills the leader, lets it hang, transfers the leadership, and restarts all servers in turn.
    fn suffer(&mut self) -> Vec<Outage> {
        let mut all = Vec::new();
        let killed = self.outage("it stopped", &mut all, |leader| self.signal(leader, Signal::KILL));
        self.restart(killed);
        let hung = self.outage("it hung or was slow", &mut all, |leader| self.signal(leader, Signal::STOP));
        sleep(Duration::from_secs(1));
        self.signal(hung, Signal::CONT);
        self.settle();
        // A leader that hears of its successor before its next heartbeat writes no line about the delay.
        let log = fs::read_to_string(self.folder.join(format!("m{hung}.log"))).expect("a log");
        if !log.contains("failed to send out heartbeat on time") {
            all.last_mut().expect("this outage").reason = NO_REASON;
        }
        let ids = [0, 1, 2].map(|server| wait_for(|| self.status(server))[0]);
        self.outage("transfer", &mut all, |leader| {
            self.post(leader, "transfer-leadership", &format!("{{\"targetID\":\"{}\"}}", ids[(leader + 1) % 3]))
        });
        for server in 0..3 {
            if self.settle().0 == server {
                self.outage("transfer before a stop", &mut all, |leader| self.signal(leader, Signal::TERM));
            } else {
                self.signal(server, Signal::TERM);
            }
            self.restart(server);
        }
        self.settle();
        all
    }

    /// Returns each outage with what `raftlab trace` says: its certainty and its time. Checks the reasons.
    fn traced(mut self) -> Vec<(Outage, String, Duration)> {
        let outages = self.suffer();
        let folder = self.folder.to_str().expect("a path in UTF-8");
        let answer = raftlab_in(folder, &["trace", "--json", "m0.log", "m1.log", "m2.log"], "");
        let report: Value = serde_json::from_str(&answer.out).expect(&answer.err);
        let groups = report["leadership"].as_array().expect("leaders");
        assert_eq!((answer.code, &report["servers"], groups.len()), (0, &3.into(), 1), "{report}");
        assert_eq!(report["unclear"], Value::Array(Vec::new()));
        let terms = groups[0]["terms"].as_array().expect("terms");
        let compared = |outage: Outage| {
            let reign = terms.iter().find(|reign| reign["term"] == outage.term).expect("the leader of each term");
            let time = Duration::from_micros(reign["withoutLeader"].as_u64().expect("a time"));
            let certainty = reign["withoutLeaderIs"].as_str().expect("a certainty").to_owned();
            println!("{outage:?}: trace says {certainty} {time:?}, {}", reign["reason"]);
            assert_eq!(reign["reason"], outage.reason, "the logs are in {folder}");
            (outage, certainty, time)
        };
        outages.into_iter().map(compared).collect()
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        for (server, child) in self.servers.iter_mut().enumerate() {
            let _ = child.as_mut().map(|child| child.kill().and_then(|()| child.wait()));
            let _ = fs::remove_dir_all(self.folder.join(format!("m{server}.etcd")));
        }
    }
}

fn wait_for<T>(found: impl Fn() -> Option<T>) -> T {
    let started = Instant::now();
    loop {
        if let Some(found) = found() {
            return found;
        }
        assert!(started.elapsed() < Duration::from_secs(60), "the cluster does not answer");
        sleep(Duration::from_millis(5));
    }
}

#[test]
#[ignore = "needs etcd: `cargo xtask test etcd`"]
fn trace_names_each_cause_with_the_exact_time_or_a_lower_limit() {
    for (outage, certainty, time) in Cluster::new("etcd-json", &["--logger", "zap"]).traced() {
        if outage.reason == "it hung or was slow" {
            assert!(certainty == "atLeast" && time <= outage.measured && time > outage.measured / 2, "{outage:?}");
        } else if outage.reason == NO_REASON {
            assert!(certainty != "exact" && time <= outage.measured, "{outage:?}");
        } else {
            assert!(certainty == "exact" && time.abs_diff(outage.measured) < TOLERANCE, "{outage:?}");
        }
    }
}

/// The default logger of etcd 3.4 writes whole seconds in the lines of Raft.
#[test]
#[ignore = "needs etcd: `cargo xtask test etcd`"]
fn trace_claims_no_more_than_the_default_logger_shows() {
    for (outage, certainty, time) in Cluster::new("etcd-default", &[]).traced() {
        let is_true =
            if certainty == "exact" { time.abs_diff(outage.measured) < TOLERANCE } else { time <= outage.measured };
        assert!(is_true, "{outage:?}");
    }
}
