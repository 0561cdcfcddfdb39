//! Three real servers of etcd on 127.0.0.1 lose their leader in five ways. The test notes when it causes each fault,
//! and measures the time without a leader by asking the servers. It compares both with what `raftlab trace` reads from
//! their logs: as files, and pasted in a row.
//!
//! A busy machine or a split vote can add a second fault, or spoil the measurement. Such a fault is repeated. The test
//! decides this before `raftlab` runs, so a wrong answer never gets a second try.

mod healthy;

use std::fs::{self, File};
use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::PathBuf;
use std::process::{Child, Command};
use std::thread::sleep;
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use rustix::process::{Pid, Signal, kill_process};
use serde_json::{Value, json};

use super::raftlab_in;

const LOGS: [&str; 3] = ["m0.log", "m1.log", "m2.log"];

/// The error that an exact time may have.
const TOLERANCE: Duration = Duration::from_millis(200);

/// The reasons for a leader that hangs, with and without its line about late heartbeats.
const HUNG: &str = "it hung or was slow";
const UNREACHABLE: &str = "not reachable";

const REMOVED: &str = "it was removed";
/// A removal that takes longer is repeated, because its time would be near that of the election.
const MAX_LEEWAY: Duration = Duration::from_millis(500);

/// The seconds of a day.
const DAY: f64 = 86_400.0;

/// No follower with the default timers votes sooner after the loss of its leader.
const LEAST_WAIT: Duration = Duration::from_millis(800);

/// The number of times that a fault is tried.
const ATTEMPTS: usize = 10;

const LATE_HEARTBEAT: &str = "failed to send out heartbeat on time";

/// The lines of a second fault: a slow disk, or an election that outlasts the connections.
const DISTURBANCES: [&str; 5] =
    ["sync duration of", "slow fdatasync", "request took too long", "took too long (", "i/o timeout"];

struct Cluster {
    folder: PathBuf,
    options: Vec<&'static str>,
    /// The ports for clients, then those for peers.
    ports: [u16; 6],
    /// The port before them, which keeps other tests away while a server restarts.
    _reservation: TcpListener,
    servers: [Option<Child>; 3],
    /// The number of members so far, with those that were removed.
    members: usize,
}

/// A leader that was lost.
#[derive(Debug)]
struct Outage {
    term: u64,
    reason: &'static str,
    leader: usize,
    /// The time of the fault, in seconds of the day in UTC.
    began: f64,
    /// The fault can begin this much later: a removal takes effect at some moment before its answer.
    leeway: Duration,
    /// The time from the fault until another server says that it leads.
    measured: Duration,
}

impl Cluster {
    fn new(name: &str, options: &'static [&'static str]) -> Cluster {
        let (_reservation, ports) = reserve_ports();
        let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(format!("{name}-{}", ports[0]));
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(&folder).expect("a folder");
        let mut cluster =
            Cluster { folder, options: options.to_vec(), ports, _reservation, servers: [None, None, None], members: 3 };
        (0..3).for_each(|server| cluster.start(server));
        cluster
    }

    fn start(&mut self, server: usize) {
        let url = |port: usize| format!("http://127.0.0.1:{}", self.ports[port]);
        let members = [0, 1, 2].map(|member| format!("m{member}={}", url(3 + member))).join(",");
        let log = File::options().create(true).append(true).open(self.folder.join(format!("m{server}.log")));
        let mut etcd = Command::new("etcd");
        etcd.current_dir(&self.folder).args(&self.options).stderr(log.expect("a log"));
        // The default logger writes local times.
        etcd.env("TZ", "UTC");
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

    fn post(&self, server: usize, path: &str, headers: &str, body: &str) -> Option<TcpStream> {
        let mut stream = TcpStream::connect(("127.0.0.1", self.ports[server])).ok()?;
        stream.set_read_timeout(Some(Duration::from_secs(1))).ok()?;
        let request = format!("POST /v3/{path} HTTP/1.0\r\n{headers}Content-Length: {}\r\n\r\n{body}", body.len());
        stream.write_all(request.as_bytes()).ok().map(|()| stream)
    }

    /// Returns the id of a server, the id of its leader, and its term.
    fn status(&self, server: usize) -> Option<[u64; 3]> {
        let mut reply = String::new();
        self.post(server, "maintenance/status", "", "{}")?.read_to_string(&mut reply).ok()?;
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
        wait_for(|| {
            let before = agreed()?;
            sleep(Duration::from_secs(2));
            agreed().filter(|after| *after == before)
        })
    }

    /// Returns the number of times that the logs have one of some phrases.
    fn count(&self, phrases: &[&str]) -> usize {
        let log = |server| fs::read_to_string(self.folder.join(format!("m{server}.log"))).expect("a log");
        let logs = [0, 1, 2].map(log).concat();
        phrases.iter().map(|phrase| logs.matches(phrase).count()).sum()
    }

    /// Does something to the leader of a term, and waits for the next one. Returns `None` if the times are not precise.
    fn measure<T>(&self, leader: usize, term: u64, reason: &'static str, fault: impl FnOnce() -> T) -> Option<Outage> {
        let leads = |server: usize| self.status(server).is_some_and(|[id, leader, _]| id == leader);
        let asked = Instant::now();
        let was_leader = leads(leader);
        let started = Instant::now();
        let began = SystemTime::now().duration_since(UNIX_EPOCH).expect("a date after 1970").as_secs_f64() % DAY;
        let _request = fault();
        let leeway = if reason == REMOVED { started.elapsed() } else { Duration::ZERO };
        let (start_error, mut leaderless) = (asked.elapsed() - leeway, Instant::now());
        let measured = wait_for(|| {
            let asked = Instant::now();
            if (0..3).any(|server| server != leader && leads(server)) {
                return Some(started.elapsed());
            }
            leaderless = asked;
            None
        });
        let is_precise = was_leader && start_error + leaderless.elapsed() < TOLERANCE / 2 && leeway < MAX_LEEWAY;
        is_precise.then_some(Outage { term, reason, leader, began, leeway, measured })
    }

    fn kill(&mut self) -> Option<Vec<Outage>> {
        let (leader, term) = self.settle();
        let outage = self.measure(leader, term, "it stopped", || self.signal(leader, Signal::KILL));
        self.restart(leader);
        Some(vec![outage?])
    }

    fn hang(&mut self) -> Option<Vec<Outage>> {
        let disturbances = self.count(&DISTURBANCES);
        let (leader, term) = self.settle();
        let outage = self.measure(leader, term, HUNG, || self.signal(leader, Signal::STOP));
        // Time stamps in whole seconds must show that it outlasts the election.
        sleep(Duration::from_secs(2));
        let log = self.folder.join(format!("m{leader}.log"));
        let late_heartbeats = || fs::read_to_string(&log).expect("a log").matches(LATE_HEARTBEAT).count();
        let before = late_heartbeats();
        self.signal(leader, Signal::CONT);
        let is_undisturbed = self.settle().0 != leader && self.count(&DISTURBANCES) == disturbances;
        // A leader that hears of its successor before its next heartbeat writes no line about the delay.
        let reason = match late_heartbeats() {
            0 => UNREACHABLE,
            all if all > before => HUNG,
            _ => return None,
        };
        is_undisturbed.then_some(vec![Outage { reason, ..outage? }])
    }

    fn transfer(&mut self) -> Option<Vec<Outage>> {
        let (leader, term) = self.settle();
        let body = format!("{{\"targetID\":\"{}\"}}", wait_for(|| self.status((leader + 1) % 3))[0]);
        let request = || self.post(leader, "maintenance/transfer-leadership", "", &body);
        Some(vec![self.measure(leader, term, "transfer", request).filter(is_prompt)?])
    }

    fn restart_in_turn(&mut self) -> Option<Vec<Outage>> {
        let mut all = Vec::new();
        for server in 0..3 {
            let (leader, term) = self.settle();
            if leader == server {
                let stop = || self.signal(leader, Signal::TERM);
                all.extend(self.measure(leader, term, "transfer before a stop", stop).filter(is_prompt));
            } else {
                self.signal(server, Signal::TERM);
            }
            self.restart(server);
        }
        (!all.is_empty()).then_some(all)
    }

    /// Removes the leader. If that was not measured precisely, a new member takes its place for the next attempt.
    fn remove(&mut self) -> Option<Vec<Outage>> {
        // The measurement must not include the time in which etcd refuses the change.
        sleep(Duration::from_secs(4));
        let (leader, term) = self.settle();
        let id = wait_for(|| self.status(leader))[0];
        let follower = (leader + 1) % 3;

        let remove = || self.change(follower, "cluster/member/remove", &json!({"ID": id.to_string()}));
        let outage = self.measure(leader, term, REMOVED, remove);
        if outage.is_none() {
            self.replace(leader, follower);
        }
        Some(vec![outage?])
    }

    /// Returns the HTTP response to a request.
    fn call(&self, server: usize, path: &str, token: Option<&str>, body: &Value) -> Option<String> {
        let headers = token.map(|token| format!("Authorization: {token}\r\n")).unwrap_or_default();
        let mut stream = self.post(server, path, &headers, &body.to_string())?;
        stream.set_read_timeout(Some(Duration::from_secs(30))).ok()?;
        let mut response = String::new();
        stream.read_to_string(&mut response).ok().map(|_| response)
    }

    /// Asks for a change of the members until a server accepts it. etcd refuses a change until its members have been
    /// connected for five seconds.
    fn change(&self, server: usize, path: &str, body: &Value) {
        wait_for(|| self.call(server, path, None, body).filter(|response| response.contains("200 OK")));
    }

    /// Waits until a removed member has stopped, and adds a new one with its name by asking another server.
    fn replace(&mut self, removed: usize, asked: usize) {
        wait_for(|| self.servers[removed].as_mut()?.try_wait().ok()?);
        fs::remove_dir_all(self.folder.join(format!("m{removed}.etcd"))).expect("its data directory");

        let url = format!("http://127.0.0.1:{}", self.ports[3 + removed]);
        self.change(asked, "cluster/member/add", &json!({"peerURLs": [url]}));
        // The new member can ask either of the others for the list.
        let third = 3 - removed - asked;
        wait_for(|| self.call(third, "cluster/member/list", None, &json!({}))?.find(&url));

        self.options.extend(["--initial-cluster-state", "existing"]);
        self.start(removed);
        self.members += 1;
        self.settle();
    }

    /// Returns at least one outage for each kind of fault.
    fn suffer(&mut self) -> Vec<Outage> {
        let mut all = Vec::new();
        for fault in [Cluster::kill, Cluster::hang, Cluster::transfer, Cluster::restart_in_turn, Cluster::remove] {
            all.extend((0..ATTEMPTS).find_map(|_| fault(self)).expect("the machine is too busy to measure a fault"));
        }
        // The other member that is left must log the new leader too.
        sleep(Duration::from_secs(2));
        all
    }

    /// Returns each outage with what `raftlab trace` says: its certainty and its time. Checks the leaders, the
    /// reasons, the times of the faults, and the lower limit for a leader that hangs.
    fn traced(mut self) -> Vec<(Outage, String, Duration)> {
        let outages = self.suffer();
        let folder = self.folder.to_str().expect("a path in UTF-8");
        let answer = raftlab_in(folder, &[&["trace", "--json"], &LOGS[..]].concat(), "");
        let report: Value = serde_json::from_str(&answer.out).expect(&answer.err);
        let groups = report["leadership"].as_array().expect("leaders");
        assert_eq!((answer.code, &report["servers"], groups.len()), (0, &self.members.into(), 1), "{report}");
        assert_eq!(report["unclear"], Value::Array(Vec::new()));
        let terms = groups[0]["terms"].as_array().expect("terms");
        assert_eq!(report["timesAreUtc"], self.options.contains(&"zap"));

        let pasted = LOGS.map(|log| fs::read_to_string(self.folder.join(log)).expect("a log")).concat();
        for text in [pasted.repeat(2), pasted] {
            let answer = raftlab_in(folder, &["trace", "--json", "-"], &text);
            let of_pasted: Value = serde_json::from_str(&answer.out).expect(&answer.err);
            assert_eq!(rows(&of_pasted), rows(&report), "the logs are in {folder}");
        }

        let compared = |outage: Outage| {
            let reign = terms.iter().find(|reign| reign["term"] == outage.term).expect("the leader of each term");
            let time = Duration::from_micros(reign["withoutLeader"].as_u64().expect("a time"));
            let certainty = reign["withoutLeaderIs"].as_str().expect("a certainty").to_owned();
            println!("{outage:?}: trace says {certainty} {time:?}, {}", reign["reason"]);
            assert_eq!(reign["reason"], outage.reason, "the logs are in {folder}");
            // A member that replaces another one is shown with its id.
            if self.members == 3 || outage.reason != REMOVED {
                assert_eq!(reign["leader"], format!("m{}", outage.leader), "the logs are in {folder}");
            }
            assert!(ends_in_time(reign, &outage), "{reign} for {outage:?}");
            if [HUNG, UNREACHABLE].contains(&outage.reason) {
                assert!(certainty == "atLeast" && (LEAST_WAIT..=outage.measured).contains(&time), "{outage:?}");
            }
            (outage, certainty, time)
        };
        outages.into_iter().map(compared).collect()
    }
}

impl Outage {
    /// Returns true if a time without a leader is the measured one.
    fn has_lasted(&self, time: Duration) -> bool {
        (self.measured.saturating_sub(self.leeway + TOLERANCE)..self.measured + TOLERANCE).contains(&time)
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

/// Returns true if a transfer began at once. Until it begins, the measured time has a leader.
fn is_prompt(outage: &Outage) -> bool {
    outage.measured < TOLERANCE
}

/// Returns the table of leaders in a report, without the numbers of the lines.
fn rows(report: &Value) -> Vec<[&Value; 7]> {
    let terms = report["leadership"][0]["terms"].as_array().expect("terms");
    let fields = ["term", "leader", "from", "to", "reason", "withoutLeader", "withoutLeaderIs"];
    terms.iter().map(|reign| fields.map(|field| &reign[field])).collect()
}

/// Returns true if a row of the table ends with its fault. Only a leader that hangs leaves no line at that time, and
/// its row can last until the election.
fn ends_in_time(reign: &Value, outage: &Outage) -> bool {
    let (_, time) = reign["to"].as_str().and_then(|to| to.split_once(' ')).expect("a date and a time");
    let end = time.split(':').fold(0.0, |sum, part| 60.0 * sum + part.parse::<f64>().expect("a number"));
    // Midnight can be between the two.
    let delay = (end - outage.began + DAY / 2.0).rem_euclid(DAY) - DAY / 2.0;

    let rounding = if time.ends_with(".000") { 1.0 } else { 0.0 };
    let unnoticed = if [HUNG, UNREACHABLE].contains(&outage.reason) { outage.measured } else { outage.leeway };
    (-TOLERANCE.as_secs_f64() - rounding..(unnoticed + TOLERANCE).as_secs_f64()).contains(&delay)
}

/// Returns six free ports, below those that the system gives to any program, and a listener at the port before them.
fn reserve_ports() -> (TcpListener, [u16; 6]) {
    let bind = |port: u16| TcpListener::bind(("127.0.0.1", port)).ok();
    let reserve = |first: u16| {
        let (reservation, ports) = (bind(first)?, [1, 2, 3, 4, 5, 6].map(|nth| first + nth));
        ports.iter().all(|port| bind(*port).is_some()).then_some((reservation, ports))
    };
    (23_800..24_800).step_by(10).find_map(reserve).expect("free ports")
}

fn wait_for<T>(mut found: impl FnMut() -> Option<T>) -> T {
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
        if outage.reason == HUNG {
            assert!(time > outage.measured / 2, "{outage:?}");
        } else if outage.reason != UNREACHABLE {
            assert!(certainty == "exact" && outage.has_lasted(time), "{outage:?}");
        }
    }
}

/// The default logger of etcd 3.4 writes whole seconds in the lines of Raft.
#[test]
#[ignore = "needs etcd: `cargo xtask test etcd`"]
fn trace_claims_no_more_than_the_default_logger_shows() {
    for (outage, certainty, time) in Cluster::new("etcd-default", &[]).traced() {
        let is_true = if certainty == "exact" { outage.has_lasted(time) } else { time <= outage.measured };
        assert!(is_true, "{outage:?}");
    }
}
