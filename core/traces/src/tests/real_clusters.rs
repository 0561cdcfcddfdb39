//! The logs of real clusters: known problems, why a leader was lost, and for how long there was none.

use raft_sim_scenario::format as text_of;

use super::*;

/// Returns a log of etcd for lines such as `01.500 b2 became leader at term 3`, which begin with their second.
pub(super) fn etcd(lines: &str) -> String {
    let line = |line: &str| {
        let (second, message) = line.trim().split_once(' ').expect("a time and a message");
        format!("2026-03-02 10:00:{second} I | raft: {message}\n")
    };
    lines.split(';').filter(|line| !line.trim().is_empty()).map(line).collect()
}

/// Returns such a log of hashicorp/raft. `candidate 2`, `leader` and `follower` stand for the lines of these roles.
pub(super) fn hashicorp(server: u8, lines: &str) -> String {
    let line = |line: &str| {
        let (second, message) = line.trim().split_once(' ').expect("a time and a message");
        let message = match message.split_once(' ').unwrap_or((message, "")) {
            (role @ ("candidate" | "leader" | "follower"), term) => {
                format!("entering {role} state: node=\"Node at 10.0.0.{server}:8300 [{role}]\" term={term}")
            }
            _ => message.into(),
        };
        format!("2026-03-02T10:00:{second}Z [INFO]  storage.raft: {message}\n")
    };
    lines.split(';').filter(|line| !line.trim().is_empty()).map(line).collect()
}

/// Returns such a log of NATS. `leads`, `follows a`, `none`, `starts a` and `ready` stand for their lines.
pub(super) fn nats(lines: &str) -> String {
    let line = |line: &str| {
        let (second, message) = line.trim().split_once(' ').expect("a time and a message");
        let message = match message.split_once(' ').unwrap_or((message, "")) {
            ("leads", _) => "Self is new JetStream cluster metadata leader".into(),
            ("follows", leader) => format!("JetStream cluster new metadata leader: {leader}/c"),
            ("none", _) => "JetStream cluster no metadata leader".into(),
            ("ready", _) => "Server is ready".into(),
            ("starts", name) => format!("  Name:     {name}"),
            _ => message.into(),
        };
        format!("[1] 2026/03/02 10:00:{second}.000000 [INF] {message}\n")
    };
    lines.split(';').map(line).collect()
}

/// Returns the report for two servers. a1 leads term 2 from second 0, and b2 wins term 3 from second 30.000 to 30.010.
fn change(of_leader: &str, of_follower: &str) -> Report {
    let first = etcd(&format!("00.000 a1 became leader at term 2; {of_leader}"));
    let wins = "30.000 b2 became candidate at term 3; 30.010 b2 became leader at term 3";
    let second = etcd(&format!("00.002 raft.node: b2 elected leader a1 at term 2; {of_follower}; {wins}"));
    merged(&[("a.log", &first), ("b.log", &second)])
}

/// Reads a log that has no event to check.
fn refuse(reading: &mut Reading<&str>) {
    while let Ok(is_complete) = reading.go_on(u64::MAX) {
        assert!(!is_complete);
    }
}

/// Returns the reason and the time without a leader after the first leader.
pub(super) fn ending(report: &Report) -> (Reason, String) {
    let ending = report.ending(&report.leadership[0].leaders[0]).expect("an end");
    (ending.reason, ending.gap.expect("a next leader").text().to_string())
}

#[test]
fn a_time_without_a_leader_is_exact_only_if_a_line_shows_its_start() {
    let closed = "28.500 lost the TCP streaming connection with peer a1";
    let restarts = "35.000 etcdserver: restarting member a1 in cluster c7c7 at commit index 9";
    let transfers = "29.999 a1 [term 2] starts to transfer leadership to b2";
    let read = "15.000 request took too long (112ms) to execute";
    for (of_leader, of_follower, reason, gap) in [
        ("", "", Reason::Unknown, "at least 9ms"),
        ("", closed, Reason::Unreachable, "1.51s"),
        (restarts, closed, Reason::Stopped, "1.51s"),
        (restarts, "", Reason::Stopped, "at least 9ms"),
        ("28.400 wal: no space left on device", closed, Reason::Failed, "1.51s"),
        (&format!("{read}; {transfers}"), "", Reason::Transfer, "10ms"),
        (&format!("29.998 received terminated signal, shutting down; {transfers}"), "", Reason::Shutdown, "10ms"),
        (
            "33.000 failed to send out heartbeat on time (exceeded the 100ms timeout for 4.2s)",
            "",
            Reason::Slow,
            "at least 1.209s",
        ),
        ("29.000 wal: sync duration of 1.4s", "", Reason::Slow, "at least 9ms"),
        (
            "29.000 a1 stepped down to follower since quorum is not active; 29.000 a1 became follower at term 2",
            "",
            Reason::NoMajority,
            "1.01s",
        ),
        // These lines are too short, too early or about another server.
        ("29.900 request took too long (112ms) to execute", "", Reason::Unknown, "at least 9ms"),
        ("10.000 wal: sync duration of 1.4s", "", Reason::Unknown, "at least 9ms"),
        ("29.000 health check for peer c3 could not connect", "", Reason::Unknown, "at least 9ms"),
        // The follower lost its connection for a moment, or by its own stop, or tried to win while it was cut off.
        (
            "",
            "15.000 lost the TCP streaming connection with peer a1; 15.400 peer a1 became active",
            Reason::Unknown,
            "at least 9ms",
        ),
        (
            "",
            "15.000 received signal, shutting down; 15.001 lost the TCP streaming connection with peer a1",
            Reason::Unknown,
            "at least 9ms",
        ),
        ("", "12.000 b2 became pre-candidate at term 2", Reason::Unknown, "at least 9ms"),
    ] {
        assert_eq!(ending(&change(of_leader, of_follower)), (reason, gap.into()), "{of_leader} | {of_follower}");
    }
}

#[test]
fn a_leader_is_called_unreachable_only_for_a_failure_that_lasts_until_the_election() {
    let probe = r#"29.500 prober detected unhealthy status {"remote-peer-id":"a1","rtt":"0s""#;
    for (of_follower, reason) in [
        ("29.500 health check for peer a1 could not connect: <nil>", Reason::Unknown),
        ("29.500 health check for peer a1 could not connect: no route to host", Reason::Unreachable),
        (&format!("{probe}}}"), Reason::Unknown),
        (&format!(r#"{probe},"error":"read tcp: i/o timeout"}}"#), Reason::Unreachable),
        ("27.500 peer a1 became inactive", Reason::Unreachable),
        ("27.500 peer a1 became inactive; 27.600 peer a1 became active", Reason::Unknown),
    ] {
        assert_eq!(ending(&change("", of_follower)).0, reason, "{of_follower}");
    }
}

#[test]
fn a_connection_that_times_out_does_not_show_when_the_leader_was_lost() {
    let lines = "28.500 lost the TCP streaming connection with peer a1; \
                 28.500 failed to read a1 on stream Message (read tcp 192.0.2.2:4711->192.0.2.1:2380: i/o timeout)";
    assert_eq!(ending(&change("", lines)), (Reason::Unreachable, "at least 1.509s".into()));
}

#[test]
fn whole_seconds_and_late_lines_do_not_change_the_reason() {
    for (of_leader, of_follower, reason) in [
        // The leader hangs from 12.1, and the election is later in the same second.
        ("15.000 failed to send out heartbeat on time (exceeded the 100ms timeout for 2.9s)", "", Reason::Slow),
        // These lines are about the time before its leadership.
        ("", "11.500 health check for peer a1 could not connect: connection refused", Reason::Unknown),
        ("", "10.400 b2 starts leadership transfer from b2 to a1", Reason::Unknown),
    ] {
        let first = etcd(&format!("10 a1 became leader at term 2; {of_leader}"));
        let second = etcd(&format!("{of_follower}; 12 b2 became candidate at term 3; 12 b2 became leader at term 3"));
        let report = merged(&[("a.log", &first), ("b.log", &second)]);
        assert_eq!(ending(&report), (reason, "an unknown time".into()), "{of_leader} | {of_follower}");
    }
}

#[test]
fn a_time_is_no_more_exact_than_its_lines() {
    let leads = "00.000 a1 became leader at term 2; 10.900 lost the TCP streaming connection with peer a1";
    for (then, gap) in [
        ("12 b2 became candidate at term 3; 12 b2 became leader at term 3", "at least 1.099s"),
        // This server was cut off, so the new leader can be much older.
        ("25.000 raft.node: c3 elected leader b2 at term 3", "an unknown time"),
        // The log lacks term 3, which may have had a leader.
        ("12.000 b2 became candidate at term 4; 12.010 b2 became leader at term 4", "an unknown time"),
    ] {
        assert_eq!(ending(&merged(&[("all.log", &etcd(&format!("{leads}; {then}")))])).1, gap, "{then}");
    }
    let nats = "n-0 n [1] 2026/03/02 10:00:01.000000 [INF] Self is new JetStream cluster metadata leader\n\
                n-1 n [1] 2026/03/02 10:01:05.200000 [INF] Self is new JetStream cluster metadata leader\n";
    let report = merged(&[("all.log", nats)]);
    assert_eq!((&*report.leadership[0].leaders[1].leader, &*ending(&report).1), ("n-1", "an unknown time"));
}

#[test]
fn the_scenario_of_a_log_has_only_the_faults_that_the_log_shows() {
    let faults = |report: &Report| {
        let scenario = report.rerun().expect("a scenario");
        let text = text_of(&scenario);
        let (run, has_ended) = raft_sim_engine::world::run::Run::played(scenario, 100_000);
        assert!(has_ended && run.failures().is_empty(), "{text}");
        let all = ["crash", "pause", "isolate", "partition", "transfer to", "remove"];
        all.into_iter().filter(|fault| text.contains(&format!("{fault} S"))).collect::<Vec<_>>()
    };
    assert_eq!(faults(&change("", "")), [""; 0]);
    assert_eq!(faults(&change("29.999 a1 [term 2] starts to transfer leadership to b2", "")), ["transfer to"]);
    assert_eq!(faults(&change("", "28.000 etcdserver/membership: removed member a1 from cluster c7")), ["remove"]);
    let again = "00.000 a1 became leader at term 3; 05.000 a1 stepped down to follower since quorum is not active; \
                 05.000 a1 became follower at term 3; 08.000 a1 became candidate at term 4; 08.004 a1 became leader at term 4";
    assert_eq!(faults(&merged(&[("a.log", &etcd(again))])), ["partition"]);
}

#[test]
fn an_excerpt_without_terms_has_its_problems_with_count_first_line_and_peers() {
    let log = "starting\n\
               health check for peer 91bc could not connect: dial tcp 192.0.2.1:2380: connect: connection refused\n\
               slow fdatasync\n\
               {\"msg\":\"unhealthy\",\"remote-peer-id\":\"8e9e\",\"error\":\"connection refused\"}\n";
    let mut reading = Reading::new(log, None).expect("a log");
    refuse(&mut reading);
    let seen: Vec<String> =
        reading.sightings().iter().map(|seen| format!("{}: {}", seen.line, seen.sentence())).collect();
    let refused = "2: a server cannot be reached: its port is closed (2 lines, about 91bc and 8e9e)";
    assert_eq!(seen, ["3: a write to disk took too long (1 line)", refused]);
}

#[test]
fn elections_without_a_winner_are_reported() {
    let stands = "01.000 a1 became candidate at term 41; 02.400 a1 became candidate at term 42";
    let leaderless = |lines: &str| merged(&[("a.log", &etcd(lines))]).leaderless.map(|odd| odd.line);
    assert_eq!(leaderless(stands), Some(1));
    assert_eq!(leaderless("01.000 a1 became candidate at term 41"), None);
    assert_eq!(leaderless(&format!("{stands}; 02.410 a1 became leader at term 42")), None);
}

#[test]
fn a_member_of_etcd_that_restarts_is_the_same_server_of_the_same_group() {
    let log = r#"{"ts":"2026-03-02T10:00:00Z","caller":"raft/raft.go:1","msg":"8e1a1a1a became leader at term 2"}
{"ts":"2026-03-02T10:01:00Z","msg":"restarting local member","cluster-id":"d4d4d4d4","local-member-id":"8e1a1a1a"}
"#;
    let report = check(log, None).expect("a log");
    assert_eq!((report.servers, report.clusters, report.notes.len()), (1, 1, 0), "{report:?}");
    assert_eq!(report.leadership[0].leaders[0].lost.map(|(_, loss)| loss), Some(Loss::Stopped));
}

#[test]
fn servers_that_all_begin_again_in_term_0_are_another_cluster() {
    let begins =
        |servers: &[u8]| servers.iter().map(|n| format!("node {n} term 0 starts as follower\n")).collect::<String>();
    let elects = |n: u8| format!("node 0 term 1 votes for node {n}\nnode {n} term 1 becomes leader\n");
    for (again, is_new) in [(&[0, 1, 2][..], true), (&[2], false)] {
        let report = check(&[begins(&[0, 1, 2]), elects(1), begins(again), elects(2)].concat(), None).expect("a log");
        assert_eq!((report.clusters, report.findings.is_empty()), (1 + usize::from(is_new), is_new), "{report:?}");
    }
}

#[test]
fn json_has_pairs_of_escapes_and_python_writes_numbers_that_are_none() {
    let read = |text| value::Value::read(text);
    assert_eq!(read(r#""a\ud83d\ude00\u00e9\ud83dz""#), Ok(value::Value::Text("a😀é\u{fffd}z".into())));
    for time in ["NaN", "Infinity", "-Infinity"] {
        let vote =
            |to: &str| format!("{{\"t\":{time},\"server\":\"S2\",\"event\":\"vote\",\"term\":2,\"for\":\"{to}\"}}\n");
        assert_eq!(
            check(&[vote("S1"), vote("S3")].concat(), None).map(|report| report.findings.len()),
            Ok(1),
            "{time}"
        );
    }
}

#[test]
fn a_server_that_restarts_with_a_new_address_is_the_same_server_and_leads_no_longer() {
    let line = |second: u8, role: &str, host: u8| {
        format!(
            "2026-03-02T10:00:0{second}Z [INFO]  nomad.raft: entering {role} state: \"Node at 192.0.2.{host}:4647 \" term=2\n"
        )
    };
    let log = |between: &str| {
        [line(1, "candidate", 1), line(2, "leader", 1), between.into(), line(9, "follower", 11)].concat()
    };
    let starts = "[INFO]  nomad.raft: initial configuration: [{Suffrage:Voter ID:a Address:192.0.2.1:4647}]\n";
    let report = merged(&[("a.log", &log(starts))]);
    assert_eq!((report.servers, merged(&[("a.log", &log(""))]).servers), (1, 2));
    assert!(report.leadership[0].leaders[0].lost.is_some());
}

#[test]
fn leaders_that_reject_each_other_as_other_clusters_are_no_certain_violation() {
    let verdict = |more: &str| {
        let first = etcd(&format!("01.000 8e1a1a1a1a became leader at term 2; {more}"));
        let report = merged(&[("s1.log", &first), ("s2.log", &etcd("02.000 9f2b2b2b2b became leader at term 2"))]);
        (report.findings.len(), report.unclear.len())
    };
    assert_eq!((verdict(""), verdict("03.000 request cluster ID mismatch")), ((1, 0), (0, 1)));
}

#[test]
fn a_server_of_nats_that_wakes_up_does_not_end_the_leadership_of_its_successor() {
    let report = merged(&[("a.log", &nats("01 leads; 08 none; 09 follows b")), ("b.log", &nats("05 leads"))]);
    let leaders: Vec<_> =
        report.leadership[0].leaders.iter().map(|reign| (&*reign.leader, reign.lost.is_some())).collect();
    assert_eq!(leaders, [("a", true), ("b", false)]);
}

#[test]
fn the_first_digit_of_an_id_is_no_server() {
    let transfer = "01.000 6bb1a1a1a1 [term 2] received MsgTimeoutNow from bc2b2b2b2b and starts an election to get \
                    leadership.; 01.002 6bb1a1a1a1 became leader at term 3";
    assert_eq!(merged(&[("a.log", &etcd(transfer))]).leadership[0].servers, ["6bb1a1a1a1"]);
}

#[test]
fn a_stop_without_a_time_stamp_ends_the_last_leadership_at_the_next_line() {
    let log = etcd("01.000 a1 became leader at term 2") + "==> Caught signal: terminated\n" + &etcd("50.000 bye");
    let report = merged(&[("a.log", &log)]);
    let lost = report.leadership[0].leaders[0].lost.map(|(at, loss)| (at.to_string(), loss));
    assert_eq!(lost, Some(("2026-03-02 10:00:50.000".into(), Loss::Stopped)));
}

#[test]
fn a_leader_that_steps_down_late_was_not_reachable_unless_its_clock_may_be_ahead() {
    let reason = |second: &str| ending(&change(&format!("{second} a1 became follower at term 3"), "")).0;
    assert_eq!((reason("32.000"), reason("30.100")), (Reason::Unreachable, Reason::Unknown));

    // No line of hashicorp/raft limits the clocks.
    let first = hashicorp(1, "00.000 candidate 2; 00.010 leader; 35.000 follower");
    let reason = |more: &str| {
        let second = hashicorp(2, &format!("30.000 candidate 3; 30.010 leader; {more}"));
        ending(&merged(&[("a.log", &first), ("b.log", &second)])).0
    };
    let timeout = "33.000 read tcp 10.0.0.2:50000->10.0.0.1:8301: i/o timeout";
    assert_eq!((reason(timeout), reason("")), (Reason::Unreachable, Reason::Unknown));
    assert_eq!(reason(&timeout.replace("10.0.0.1:", "10.0.0.11:")), Reason::Unknown);
}

#[test]
fn a_restart_and_an_initialisation_end_a_leadership_of_hashicorp_raft() {
    let cause = |lines: &str| {
        let log = hashicorp(1, &format!("00.000 candidate 2; 00.010 leader; {lines}; 09.000 follower"));
        merged(&[("a.log", &log)]).causes().next().map(|(_, cause)| cause.meaning.to_string())
    };
    let loads = "08.990 initial configuration: index=1 servers=\"[{Suffrage:Voter ID:a Address:10.0.0.1:8300}]\"";
    assert_eq!(cause(""), None);
    assert_eq!(cause(loads).as_deref(), Some("the server or its Raft restarted"));
    let initialised = cause(&format!("00.050 core: root token generated; {loads}"));
    assert_eq!(initialised.as_deref(), Some("Vault was initialised, and restarts its Raft when it is unsealed"));
}

#[test]
fn a_problem_is_not_about_its_messenger_or_about_a_list_of_members() {
    for (line, peers) in [
        ("rejected the stream from peer b2 since it was removed", &["b2"][..]),
        ("failed to dial a1 on stream Message (the member has been permanently removed from the cluster)", &[]),
        ("duplicate ID: need at least one voter in configuration: {[{Nonvoter b2 10.0.0.2:8300}]}", &[]),
    ] {
        let mut reading = Reading::new(line, None).expect("a log");
        refuse(&mut reading);
        assert_eq!(reading.sightings()[0].peers, peers, "{line}");
    }
}

#[test]
fn the_timers_of_etcd_limit_the_time_without_a_leader_if_each_voter_had_to_wait() {
    let usual = "00.000 embed: heartbeat = 100ms; 00.000 embed: election = 1000ms";
    let votes = "30.005 c3 [logterm: 2, index: 9, vote: 0] cast MsgVote for b2 [logterm: 2, index: 9] at term 3";
    let restarts = "29.900 etcdserver: restarting member c3 in cluster c7c7 at commit index 9";
    let gap = |timers: &str, voter: &str, of_third: &str| {
        let first = etcd(&format!("{timers}; 01.000 a1 became leader at term 2"));
        let second = etcd(&format!(
            "{timers}; 30.000 b2 became candidate at term 3; 30.009 b2 received MsgVoteResp from {voter} at term 3; \
             30.010 b2 became leader at term 3"
        ));
        let third = etcd(&format!("{timers}; 00.500 ready; {of_third}"));
        ending(&merged(&[("a.log", &first), ("b.log", &second), ("c.log", &third)])).1
    };
    assert_eq!(gap(usual, "c3", votes), "at least 800ms");
    assert_eq!(gap(&usual.replace("1000ms", "2550ms"), "c3", votes), "at least 2.3s");
    assert_eq!(gap(&format!("{usual}; 00.100 embed: election = 5000ms"), "c3", votes), "at least 800ms");
    for (timers, voter, of_third) in [
        ("", "c3", votes),
        ("", "c3", &format!("{votes}; 40.000 embed: heartbeat = 250ms; 40.000 embed: election = 5000ms")),
        (usual, "a1", "30.005 a1 became follower at term 3"),
        (usual, "c3", ""),
        (usual, "c3", &format!("{restarts}; {votes}")),
    ] {
        assert_eq!(gap(timers, voter, of_third), "at least 9ms", "{timers} | {voter} | {of_third}");
    }
}

#[test]
fn a_leader_of_nats_that_hangs_or_restarts_has_this_reason() {
    for (first, second, reason, gap) in [
        ("11 leads; 28 none", "11 follows a; 20 leads", Reason::Unreachable, "an unknown time"),
        // The first clock is 8 seconds ahead.
        ("11 leads; 28 none", "03 follows a; 20 leads", Reason::Unknown, "an unknown time"),
        ("10 starts a; 11 leads; 15 starts a; 15 ready", "11 follows a; 20 leads", Reason::Stopped, "at least 5s"),
        ("10 starts a; 11 leads; 15 starts a; 15 ready; 20 leads", "11 follows a", Reason::Stopped, "at least 5s"),
        // A second process fails to start.
        ("10 starts a; 11 leads; 15 starts a", "11 follows a; 20 leads", Reason::Unknown, "an unknown time"),
        // The last line is about its successor.
        ("11 leads; 20 follows b; 28 none", "11 follows a; 20 leads", Reason::Unknown, "an unknown time"),
        // The log of a further server follows in the same file.
        ("10 starts a; 11 leads; 15 starts c; 15 ready", "11 follows a; 20 leads", Reason::Unknown, "an unknown time"),
    ] {
        let report = merged(&[("a.log", &nats(first)), ("b.log", &nats(second))]);
        assert_eq!(ending(&report), (reason, gap.into()), "{first} | {second}");
    }
}

#[test]
fn the_last_leadership_ends_with_the_stop_and_not_with_the_next_start() {
    let report = merged(&[("a.log", &nats("01 starts a; 02 leads; 05 Initiating Shutdown...; 50 starts a; 50 ready"))]);
    let lost = report.leadership[0].leaders[0].lost.map(|(at, _)| at.to_string());
    assert_eq!(lost.as_deref(), Some("2026-03-02 10:00:05.000"));
}

#[test]
fn a_follower_of_hashicorp_raft_is_one_peer_under_its_id_and_its_address() {
    let lines = "00.000 candidate 2; 00.010 leader; 00.020 pipelining replication: peer=\"{Voter 4a-b7 10.0.0.2:8300}\"; \
                 05.000 failed to contact: server-id=4a-b7 time=501ms";
    let log = hashicorp(1, lines);
    let mut reading = Reading::new(&log, None).expect("a log");
    while reading.go_on(u64::MAX) == Ok(false) {}
    assert_eq!(reading.sightings()[0].peers, ["10.0.0.2:8300"]);
}

#[test]
fn a_line_that_shows_a_problem_in_two_ways_counts_once() {
    let mut reading = Reading::new("panic: open /etc/a.pem: permission denied", None).expect("a log");
    refuse(&mut reading);
    let first = &reading.sightings()[0];
    assert_eq!((first.problem.name, first.count), ("permissions", 1));
}

#[test]
fn a_transfer_is_the_reason_only_if_it_succeeds() {
    let gives_up = "29.900 a1 stepped down to follower since quorum is not active; 29.900 a1 became follower at term 2";
    let stops = "29.000 received terminated signal, shutting down";
    let to = |server: &str| format!("29.001 a1 [term 2] starts to transfer leadership to {server}");
    for (of_leader, reason) in [
        (to("b2"), Reason::Transfer),
        (to("c3"), Reason::Unknown),
        (format!("{}; {gives_up}", to("b2")), Reason::NoMajority),
        (format!("{stops}; {}", to("c3")), Reason::Stopped),
    ] {
        assert_eq!(ending(&change(&of_leader, "")).0, reason, "{of_leader}");
    }
}

#[test]
fn leaders_with_and_without_terms_are_in_one_table() {
    let names = |lines: &str| {
        let report = merged(&[("a.log", &hashicorp(1, lines).replace("storage.raft", "agent.server.raft"))]);
        let rows = leaders(&report).into_iter().map(|row| row.split([' ', ':']).take(2).collect::<Vec<_>>().join(" "));
        rows.collect::<Vec<_>>().join(", ")
    };
    let named = |second: &str, name: &str| format!("{second} agent.server: New leader elected: payload={name}");
    let wins = format!("01.000 candidate 4; 01.100 leader; {}; 10.000 follower", named("01.200", "east"));

    assert_eq!(names("01.000 leader; 05.000 follower; 09.000 leader"), "? 10.0.0.1, ? 10.0.0.1");
    assert_eq!(names("01.000 leader; 05.000 follower; 08.000 candidate 9; 09.000 leader"), "? 10.0.0.1, 9 10.0.0.1");
    assert_eq!(names(&format!("{wins}; {}", named("15.000", "west"))), "4 10.0.0.1, ? west");
    // The news of its own win comes back late.
    assert_eq!(names(&format!("{wins}; {}", named("10.100", "east"))), "4 10.0.0.1");
}

#[test]
fn the_log_of_one_server_shows_no_outage_in_which_another_may_have_led() {
    let gap = |then: &str| {
        let log = hashicorp(1, &format!("00.000 candidate 2; 00.010 leader; 05.000 follower; {then}"));
        ending(&merged(&[("a.log", &log)])).1
    };
    assert_eq!(gap("50.000 candidate 3; 50.000 leader"), "at least 44.999s");
    assert_eq!(gap("06.000 candidate 3; 06.010 follower; 50.000 candidate 4; 50.000 leader"), "an unknown time");
    assert_eq!(gap("50.000 leader"), "an unknown time");
}

#[test]
fn a_line_among_those_of_several_servers_is_the_leaders_only_if_it_says_so() {
    let reason = |line: &str| {
        let log = format!("00.000 a1 became leader at term 2; {line}; 30.000 b2 became leader at term 3");
        ending(&merged(&[("all.log", &etcd(&log))])).0
    };
    assert_eq!(reason("29.000 wal: sync duration of 1.4s"), Reason::Unknown);
    assert_eq!(reason(r#"29.000 wal: sync duration of 1.4s {"local-member-id":"b2"}"#), Reason::Unknown);
    assert_eq!(reason(r#"29.000 wal: sync duration of 1.4s {"local-member-id":"a1"}"#), Reason::Slow);
}

#[test]
fn a_leadership_that_began_before_the_log_has_its_end() {
    let leaders_of = |lines: &str| leaders(&check(&etcd(lines), None).expect("a log"));
    let wins = "04.000 b2 became candidate at term 9; 04.010 b2 became leader at term 9";
    let deposed = "01.000 a1 [term: 7] received a MsgAppResp message with higher term from c3 [term: 8]; \
                   01.000 a1 became follower at term 8; 01.000 raft.node: a1 lost leader a1 at term 8";
    assert_eq!(leaders_of(&format!("{deposed}; {wins}")), ["7 a1 3010 ms", "9 b2"]);
    assert_eq!(leaders_of(deposed), ["7 a1"]);
    assert_eq!(leaders_of(&format!("04.000 raft.node: b2 lost leader a1 at term 9; {wins}")), ["? a1 10 ms", "9 b2"]);

    // This follower has only missed a leader that went on.
    let missed = "01.000 raft.node: b2 lost leader a1 at term 7; 02.000 raft.node: b2 elected leader a1 at term 7";
    assert_eq!(leaders_of(missed), ["7 a1"]);
}

#[test]
fn a_leader_that_stops_leads_until_its_last_line() {
    let stops = "05.000 Caught: signal=terminated";
    for (of_leader, gap) in [
        (stops.into(), "at least 45.009s"),
        ("40.000 Caught: signal=terminated".into(), "at least 10.009s"),
        (format!("{stops}; 06.000 closing; 07.500 shutdown complete"), "at least 42.509s"),
        ("05.000 Caught: signal=interrupt".into(), "at least 45.009s"),
        (format!("{stops}; 09.000 closing; 14.000 agent: shutdown complete"), "at least 36.009s"),
        (format!("{stops}; 45.000 Starting"), "at least 45.009s"),
        ("40.000 Gracefully shutting down; 45.000 follower".into(), "at least 5.009s"),
    ] {
        let first = hashicorp(1, &format!("00.000 candidate 2; 00.010 leader; {of_leader}"));
        let report = merged(&[("a.log", &first), ("b.log", &hashicorp(2, "50.000 candidate 3; 50.010 leader"))]);
        assert_eq!(ending(&report), (Reason::Stopped, gap.into()), "{of_leader}");
    }

    // These leaders go on, so the line was about another program on their host.
    let stop = "01.000 received terminated signal, shutting down";
    for then in ["05.000 compacted", "29.000 a1 became follower at term 2"] {
        assert_eq!(ending(&change(&format!("{stop}; {then}"), "")).0, Reason::Unknown, "{then}");
    }
}

#[test]
fn a_leader_that_is_removed_has_this_reason() {
    let removes =
        |second: &str, id: &str| format!("{second} etcdserver/membership: removed member {id} from cluster c7");
    let in_json = r#"28.490 {"msg":"removed member","cluster-id":"c7","removed-remote-peer-id":"a1"}"#;
    let learns = "28.495 etcdserver: the member has been permanently removed from the cluster";
    let closed = "28.500 lost the TCP streaming connection with peer a1";
    for (of_leader, of_follower, reason, gap) in [
        (learns, closed.into(), Reason::Removed, "1.51s"),
        (learns, String::new(), Reason::Removed, "at least 1.514s"),
        ("", format!("{}; {closed}", removes("28.490", "a1")), Reason::Removed, "1.51s"),
        ("", format!("{in_json}; {closed}"), Reason::Removed, "1.51s"),
        ("", format!("{}; {closed}", removes("28.490", "c3")), Reason::Unreachable, "1.51s"),
        // It was gone before, so a leader that the log lacks has removed it.
        ("", format!("{}; {}", closed.replace("28.", "20."), removes("28.490", "a1")), Reason::Unreachable, "9.51s"),
    ] {
        assert_eq!(ending(&change(of_leader, &of_follower)), (reason, gap.into()), "{of_leader} | {of_follower}");
    }

    let alone = merged(&[("a.log", &etcd(&format!("00.000 a1 became leader at term 2; {learns}")))]);
    assert_eq!(alone.ending(&alone.leadership[0].leaders[0]), Some(Ending { reason: Reason::Removed, gap: None }));
}

#[test]
fn a_server_of_nats_is_one_server_whoever_mentions_it_first() {
    let request = "voteRequest {term:1 lastTerm:0 lastIndex:0 candidate:BbBb reply:}";
    let follower = nats(&format!("01 starts a; 10 RAFT [AaAa - _meta_] Received a {request}; 12 follows b"));
    let wins = nats(&format!(
        "09 RAFT [BbBb - _meta_] Sending out {request}; 11 RAFT [BbBb - _meta_] Switching to leader; 11 leads"
    ));
    let starts = nats("02 starts b") + &nats("02 Node: BbBb").replace("Node:", "  Node:");
    let in_pod =
        |pod: &str, log: &str| log.lines().map(|line| format!("[pod/{pod}/nats] {line}\n")).collect::<String>();

    for (first, second, leader) in [
        (follower.clone(), starts.clone() + &wins, "1 b"),
        (in_pod("pod-a", &follower), in_pod("pod-b", &(starts + &wins)), "1 b"),
        (in_pod("a", &follower), in_pod("b", &wins), "1 b"),
        (follower.clone() + &nats("30 RAFT [AaAa - _meta_] Switching to follower"), wins.clone(), "1 BbBb"),
    ] {
        assert_eq!(leaders(&merged(&[("1.log", &first), ("2.log", &second)])), [leader], "{first}{second}");
        assert_eq!(leaders(&merged(&[("-", &(first + &second))])), [leader], "{second}");
    }
}

#[test]
fn a_follower_of_nats_with_a_wrong_clock_invents_no_leader() {
    let request = "voteRequest {term:1 lastTerm:0 lastIndex:0 candidate:BbBb reply:}";
    let wins =
        nats(&format!("29 RAFT [BbBb - _meta_] Sending out {request}; 30 RAFT [BbBb - _meta_] Switching to leader"));
    let wins = nats("02 starts b; 02 Node: BbBb").replace("Node:", "  Node:") + &wins;
    for second in [15, 30, 55] {
        let hears = format!("{second} RAFT [AaAa - _meta_] Received a {request}; {second} follows b");
        let follower = nats(&format!("01 starts a; {hears}"));
        assert_eq!(leaders(&merged(&[("1.log", &follower), ("2.log", &wins)])), ["1 b"], "{second}");
    }
}
