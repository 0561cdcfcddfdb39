//! The table of known problems: its phrases, its order and its advice.

use alloc::vec::Vec;

use super::*;

#[test]
fn each_phrase_names_its_own_problem() {
    let phrases = Phrases::default();
    let mut wrong = Vec::new();
    for problem in all() {
        for phrase in problem.phrases.split_terminator('|') {
            let line = alloc::format!("[WARN] {} x", phrase.replace('*', " 7 ").to_uppercase()).replace("$ x", "");
            let found = phrases.of_line(&line).first().map(|found| found.name);
            wrong.extend((found != Some(problem.name)).then_some((phrase, found)));
        }
    }
    assert_eq!(wrong, []);
}

#[test]
fn the_line_that_explains_most_comes_first() {
    let phrases = Phrases::default();
    for (lines, expected) in [
        ("prober detected unhealthy status: x509: certificate has expired", &["certificate-time"][..]),
        ("x509: certificate is valid for a, not b\ntls: bad certificate", &["certificate-name", "certificate-refused"]),
        ("dial tcp 192.0.2.7:2380: connect: connection refused\ncluster ID mismatch", &["other-cluster", "refused"]),
        ("a1 is starting a new election at term 4", &["election"]),
        ("a1 is starting a new election at term 4\nslow fdatasync", &["slow-disk"]),
        ("no known peers, aborting election\nlookup s2: no such host", &["unknown-name", "no-peers"]),
        ("lookup s2: no such host\nunknown wal version in data dir /data", &["stray-files", "unknown-name"]),
        ("failed to send snapshot to s2: connection refused", &["refused"]),
        ("agent: shutdown complete", &["has-stopped"]),
        ("agent: Caught: signal=terminated\nagent: shutdown complete", &["told-to-stop"]),
        ("vault shutdown triggered\nvault is sealed", &["told-to-stop", "sealed"]),
        (
            "security barrier not initialized\nfailed to get raft challenge: no such host",
            &["unknown-name", "not-initialised"],
        ),
        ("no TLS config found for ALPN\ndial tcp 192.0.2.7:8201: no route to host", &["no-connection", "cluster-port"]),
        ("failed to create fsm: open /data/vault.db: permission denied", &["permissions"]),
        ("failed to heartbeat to: dial tcp 192.0.2.7:8300: i/o timeout", &["follower-gone"]),
        ("failed to heartbeat to: read tcp 192.0.2.7:8300: i/o timeout", &["no-reply"]),
        ("error removing server with duplicate ID 1a: need at least one voter", &["only-voter-moved"]),
        ("Name conflict for 's1'\nConflicting address for s1", &["changed-address", "same-name"]),
        (
            "a message with higher term from b\n[lastindex: 0, lastterm: 0] starts to restore snapshot",
            &["starts-empty"],
        ),
        ("Failed to re-join any previously known node\nNo cluster leader", &["no-leader", "no-rejoin"]),
        ("panic: runtime error\nbbolt.(*DB).loadFreelist(0x1)", &["damaged-files"]),
        ("failed to load any existing snapshots\nunrecognized msg type 9", &["version", "unreadable-snapshot"]),
        ("https://s1:6443/v1-k3s/server-bootstrap: 401 Unauthorized", &["no-etcd"]),
        ("health check for peer a1 could not connect: Forbidden", &["proxy"]),
        ("failed to heartbeat to: peer=s2 error=EOF", &["hangs-up"]),
        ("[ERR] 192.0.2.7:6222 - rid:4 - Authorization Error", &["route-password"]),
        ("[ERR] 192.0.2.7:6222 - rid:4 - Route Error 'Unknown Protocol Operation'", &["route-protocol"]),
        ("error looking up Nomad servers in Consul\ndial tcp 192.0.2.7:4648: i/o timeout", &["no-connection"]),
        ("Trace[7]: [9.5s] [9.5s] END", &["slow-store"]),
        ("attempting to join possible raft leader node", &["joins"]),
        ("dial tcp 127.0.0.1:6444: connect: connection refused\nslow fdatasync", &["slow-disk"]),
        // A client that misses its own etcd shows an effect, and no closed port between servers.
        (
            "dial tcp 127.0.0.1:2379: connect: connection refused\ntook too long (3s)",
            &["slow-requests", "etcd-not-listening"],
        ),
    ] {
        let names: Vec<&str> = phrases.of_lines(lines.lines()).iter().map(|found| found.problem.name).collect();
        assert_eq!(names, expected, "{lines}");
    }
}

#[test]
fn a_harmless_line_is_called_normal_unless_other_lines_may_say_more() {
    let phrases = Phrases::default();
    for (lines, expected) in [
        ("lost TCP streaming connection with remote peer: context canceled", &["harmless"][..]),
        ("[DBG] RAFT [a - _meta_] AppendEntry did not match 2 5 with 1 4", &["harmless"]),
        ("stream 'a > b' is no longer falling behind", &["harmless"]),
        ("Cluster-Http-Server http: TLS handshake error from 10.0.0.7:4711: tls: bad certificate", &["harmless"]),
        ("Route connection created\nRouter connection closed: Duplicate Route", &["duplicate-route"]),
        ("Router connection closed: Duplicate Route\nstream 'a' has NO quorum", &["stream-without-majority"]),
        ("Router connection closed: Duplicate Route\n[ERR] something new", &[]),
        ("Router connection closed: Duplicate Route\none\ntwo\nthree", &[]),
    ] {
        let names: Vec<&str> = phrases.of_lines(lines.lines()).iter().map(|found| found.problem.name).collect();
        assert_eq!(names, expected, "{lines}");
    }
}

#[test]
fn a_line_of_a_healthy_server_or_of_another_program_names_no_problem() {
    let phrases = Phrases::default();
    for line in [
        "peer a1 became active",
        "entering follower state: follower=\"Node at [::]:8201 [Follower]\"",
        "open /run/network/subnet.env: no such file or directory",
        "1 error occurred: permission denied",
        "the showroom killed it",
    ] {
        assert_eq!(phrases.of_lines(line.lines()), [], "{line}");
    }
}

/// Returns true if a sentence tells its reader to remove a member or delete data, or names a command that does.
fn is_destructive(sentence: &str) -> bool {
    let words = "remove|delete|wipe|erase|drop it|rm|evict|reinstall|force|prune|member rm|empty the|empty its|\
        clear the|clear its|purge the|purge it|reset the|reset it|cluster reset|replace the|replace it|move the|\
        add it again|let it leave|snapshot restore|peers json";
    let plain = alloc::format!(" {} ", sentence.to_lowercase().replace(|letter: char| !letter.is_alphanumeric(), " "));
    words.split('|').any(|word| plain.contains(&alloc::format!(" {word} ")))
}

#[test]
fn no_row_gives_instructions_to_remove_a_member_or_delete_data() {
    for sentence in ["Use raft remove-peer.", "Run kubectl delete node.", "Wipe it.", "Try --force-new-cluster."] {
        assert!(is_destructive(sentence), "{sentence}");
    }
    let sentences = all().flat_map(|problem| problem.causes.iter().chain(problem.checks).copied());
    assert_eq!(sentences.filter(|sentence| is_destructive(sentence)).collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn a_row_states_facts_without_a_guess_and_its_checks_only_read() {
    let reading = "Check |Compare |Count |Fetch |Find |List |Look |Read |Search |Test the port |Run lsof |\
        Run bbolt check on a copy |Run etcdctl alarm list|Run etcdctl endpoint status |Run vault status |\
        Run vault operator raft autopilot state |Run nats server report |Run nats stream info|Run nats account info |\
        Run consul acl token read |Run consul catalog services |Run nomad eval status |\
        Run k3s secrets-encrypt status |Run the snapshot inspect ";
    for problem in all() {
        assert!(!["seem", "probably", "perhaps"].iter().any(|word| problem.proves.contains(word)), "{}", problem.name);
        assert!(!problem.proves.contains("no line shows"), "{}: a condition sees only near lines", problem.name);
        for check in problem.checks {
            assert!(reading.split('|').any(|start| check.starts_with(start)), "{}: {check}", problem.name);
        }
    }
}

fn diagnose(lines: &[&str]) -> Vec<LogDiagnosis> {
    Phrases::default().of_lines(lines.iter().copied())
}

#[test]
fn an_answer_blames_only_the_side_that_its_line_is_about() {
    let rejects = r#""rejected stream from remote peer because it was removed","remote-peer-id-from":"b2""#;
    for (line, name, about) in [
        (rejects, "peer-removed", "the peer b2"),
        (r#""local-member-id":"a1","error":"permanently removed from the cluster""#, "removed", "a1, which wrote"),
        ("request cluster ID mismatch", "other-cluster", "not show which side"),
        ("failed to apply request: mvcc: required revision is a future revision", "future-revision", "a client"),
        ("etcdserver: member not found", "no-such-peer", "a client"),
        ("RAFT [a - b] Corrupt WAL, will truncate", "wal-truncated", "the server that wrote"),
        ("tls: server selected unsupported protocol version 301", "tls-versions", "not show which side"),
        ("failed to get log: index=7 error=\"log not found\"", "entry-not-found", "the server that wrote"),
        ("rpc error: no space left on device", "disk-full", "not show which side"),
    ] {
        let [found] = &*diagnose(&[line]) else { panic!("one result for {line}") };
        assert!(found.problem.name == name && found.advice.about.contains(about), "{line}: {found:?}");
    }
    assert!(diagnose(&["panic: the moon is full"])[0].advice.causes.is_empty(), "the cause is unknown");
}

#[test]
fn a_risky_repair_is_left_to_the_guide_of_the_system_in_the_log() {
    for (lines, expected) in [
        (&["cluster ID mismatch"][..], Some(&["etcd"][..])),
        (&["Starting k3s", "cluster ID mismatch"], Some(&["k3s"])),
        (&["nomad.raft: failed to load any existing snapshots"], Some(&["Nomad"])),
        (&["failed to load any existing snapshots"], Some(&[])),
        (&["etcd: slow fdatasync"], None),
    ] {
        let guides = diagnose(lines).remove(0).advice.guides;
        let systems: Option<Vec<&str>> = guides.map(|all| all.iter().map(|guide| guide.system).collect());
        assert_eq!(systems.as_deref(), expected, "{lines:?}");
    }
}

#[test]
fn a_removal_or_a_return_cancels_the_guesses_about_that_peer_only() {
    let silent = "failed to heartbeat to: peer=b:8300 error=dial tcp 192.0.2.2:8300: i/o timeout";
    let back = "[INFO] pipelining replication: peer=\"{Voter 2 b:8300}\"";
    let without_b = "[INFO] updating configuration: command=RemoveServer [{Suffrage:Voter ID:1 Address:a:8300}]";
    let with_b = without_b.replace("a:8300", "b:8300");
    let inactive = "peer b2 became inactive";
    for (lines, ending, guesses_old_member) in [
        (&[silent, without_b, silent][..], "was removed", false),
        (&[silent, &with_b], "of a member", true),
        (&[silent, without_b.trim_end_matches("}]")], "of a member", true),
        (&[silent, without_b, &with_b.replace("RemoveServer", "AddVoter"), silent], "of a member", true),
        (&[silent, back], "is back", false),
        (&[silent, back, silent], "of a member", true),
        (&[inactive, "[INFO] rafthttp: removed peer b2"], "was removed", false),
        (&[inactive, "[INFO] rafthttp: removed peer c3"], "be reached", true),
    ] {
        assert!(first_meaning(lines).1.ends_with(ending), "{lines:?}");
        let causes = diagnose(lines).remove(0).advice.causes;
        assert_eq!(causes.iter().any(|cause| cause.contains("no longer exists")), guesses_old_member, "{lines:?}");
    }
}

#[test]
fn one_unreachable_peer_takes_one_result() {
    let mut log = Vec::from([
        "lost the TCP streaming connection with peer b2",
        "peer b2 became inactive",
        "health check for peer b2 could not connect: connection refused",
        "etcdserver: request timed out",
    ]);
    let names = |log: &[&str]| diagnose(log).iter().map(|found| found.problem.name).collect::<Vec<_>>();
    assert_eq!(names(&log), ["refused", "timed-out"]);
    log.push("health check for peer c3 could not connect: no route to host");
    assert_eq!(names(&log), ["refused", "no-connection", "timed-out"]);
}

/// Returns the logs of the text files, each with the name of its first problem.
fn combinations() -> impl Iterator<Item = (&'static str, &'static str)> {
    let files = [
        include_str!("../../problems/examples/general.txt"),
        include_str!("../../problems/examples/etcd.txt"),
        include_str!("../../problems/examples/k3s.txt"),
        include_str!("../../problems/examples/consul.txt"),
        include_str!("../../problems/examples/nomad.txt"),
        include_str!("../../problems/examples/vault.txt"),
        include_str!("../../problems/examples/nats.txt"),
    ];
    files
        .into_iter()
        .flat_map(|file| file.split("\n\n").skip(1))
        .map(|case| case.split_once('\n').expect("a name and a log"))
}

/// Returns the first problem that the check of some files reports, with its line.
fn first_sighting(files: &[&str]) -> Option<(&'static str, u64)> {
    let files = files.iter().map(|log| ("a.log".into(), alloc::format!("{log}\netcd\n"))).collect();
    let mut reading = crate::Reading::of_files(files, None).expect("a log");
    while reading.go_on(u64::MAX) == Ok(false) {}
    reading.sightings().first().map(|seen| (seen.problem.name, seen.line))
}

#[test]
fn the_search_and_the_check_of_a_log_draw_the_same_conclusion_from_several_lines() {
    let phrases = Phrases::default();
    for (expected, log) in combinations() {
        let first = phrases.of_lines(log.lines()).into_iter().find(|found| found.problem.is_trouble());
        let first = first.map(|found| (found.problem.name, found.line));
        assert_eq!(first.map_or("nothing", |(name, _)| name), expected, "{log}");
        assert_eq!(first_sighting(&[log]), first, "{log}");
    }
}

#[test]
fn each_combination_has_an_example_and_names_only_known_lines() {
    let is_known = |name: &str| {
        all_with_clues().any(|row| row.name == name && !row.phrases.is_empty())
            || include_str!("clues.rs").contains(&alloc::format!("\"{name}\""))
    };
    let waits = recovery::WAITS.into_iter().flat_map(<[&str; 2]>::from);
    for names in waits.chain([recovery::AWAY, recovery::BACK, recovery::STOPPED, recovery::SLOW, recovery::PASSING]) {
        assert!(names.split('|').all(is_known), "{names}");
    }
    assert!(evidence::CRASHES.split('|').all(|name| all().any(|row| row.name == name)));
    for problem in all() {
        assert!(
            !problem.phrases.is_empty() || combinations().any(|(name, _)| name == problem.name),
            "{}",
            problem.name
        );
        assert!(problem.anchor.split_terminator('|').all(is_known), "{}", problem.name);
        for context in problem.context.iter().chain(problem.minor_if) {
            let names = context.names();
            assert!(names.split('|').all(is_known), "{}: {names}", problem.name);
        }
    }
}

#[test]
fn lines_that_are_far_apart_or_in_two_files_show_nothing_together() {
    let (joins, waits) = ("successfully joined the raft cluster", "security barrier not initialized");
    let apart = |lines: u64| [joins, &"\n".repeat(lines as usize), waits].concat();
    assert_eq!(first_sighting(&[&apart(evidence::NEAR)]), Some(("no-way-back", 1)));
    assert_eq!(first_sighting(&[&apart(evidence::NEAR + 1)]), Some(("not-initialised", evidence::NEAR + 2)));
    assert_eq!(first_sighting(&[joins, waits]), Some(("not-initialised", 1)));
}

fn first_meaning(lines: &[&str]) -> (u64, alloc::string::String) {
    let found = Phrases::default().of_lines(lines.iter().copied()).remove(0);
    assert_eq!(first_sighting(&[&lines.join("\n")]), Some((found.problem.name, found.line)));
    (found.line, found.meaning.into())
}

#[test]
fn trouble_has_ended_only_if_a_later_line_says_so_of_the_same_peer() {
    let refused = "failed to heartbeat to: peer=192.0.2.1:8300 error=connection refused";
    let back = "[INFO] pipelining replication: peer=\"{Voter a 192.0.2.1:8300}\"";
    let local = |line: &str| line.replace("192.0.2.1", "localhost");
    for (lines, expected) in [
        (&[refused, back][..], (1, true)),
        (&[back, refused], (2, false)),
        (&[refused, &refused.replace("connection refused", "no space left on device"), back], (2, false)),
        (&["vault is sealed", "I expect that Vault is unsealed"], (1, false)),
        (&["vault is sealed", "==> b.log <==", "[INFO] vault is unsealed"], (1, false)),
        (&[refused, back, refused], (3, false)),
        (&[refused, &back.replace(".1:", ".12:")], (1, false)),
        (&[&local(refused), &local(back).replace("8300", "8400")], (1, false)),
        (&[&refused.replace("connection refused", "i/o timeout"), back], (1, false)),
        (&[refused, back, "failed to contact quorum of nodes"], (3, false)),
        (&["Failed to join 192.0.2.1: dial tcp: connection refused", "[INFO] Join cluster completed"], (1, true)),
        (&["vault-1  | vault is sealed", "vault-1  | [INFO] vault is unsealed"], (1, true)),
        (&["vault-1  | vault is sealed", "vault-2  | [INFO] vault is unsealed"], (1, false)),
        (&["2026-03-02 10:05:00 vault is sealed", "2026-03-02 10:01:00 vault is unsealed"], (1, false)),
        (&["vault is sealed", "[INFO] vault is unsealed", "vault is sealed"], (3, false)),
    ] {
        let (line, meaning) = first_meaning(lines);
        assert_eq!((line, meaning.ends_with("this has ended")), expected, "{lines:?}");
    }
    assert_eq!(first_sighting(&[refused, back]), Some(("follower-gone", 1)), "another server reaches the peer");
}

#[test]
fn elections_have_ended_if_their_server_names_a_leader_at_any_distance() {
    let election = [
        "a1 is starting a new election at term 4",
        "a1 sent MsgVote request to b2 at term 5",
        "a1 sent MsgVote request to c3 at term 5",
    ];
    let outage = [election.repeat(2), ["a request"].repeat(3 * evidence::NEAR as usize)].concat();
    for (then, has_ended) in [
        (&["[INFO] a1 elected leader b2 at term 9"][..], true),
        (&["kv-2  | [INFO] b2 elected leader b2 at term 9"], false),
        (&[], false),
    ] {
        let found = diagnose(&[&outage, then].concat());
        let found = found.iter().find(|found| found.problem.name == "unanswered-elections").expect("the elections");
        assert_eq!(found.meaning.ends_with("this has ended"), has_ended, "{then:?}");
    }
}

#[test]
fn a_crash_is_named_by_the_first_function_that_does_not_only_report_it() {
    let trace = [
        "panic: runtime error: index out of range",
        "github.com/a/b/log.(*Logger).Panicf(0x1, 0x2)",
        "/go/src/github.com/a/b/log/log.go:7 +0x1",
        "s1 app[7]: github.com/a/b/store.(*Table).Get(0x0, {0x1, 0x2})",
        "github.com/a/b/server.run()",
    ];
    assert_eq!(first_meaning(&trace).1, "a program stopped with an internal error, in store.(*Table).Get");
    let idle = [trace[0], "goroutine 9 [select]:", "github.com/a/b/nomad.(*nomadFSM).Apply(0x1)"];
    for trace in [&trace[..3], &idle] {
        assert_eq!(first_meaning(trace).1, "a program stopped with an internal error");
    }
    assert!(first_meaning(&[trace[0], "main.run()", trace[3]]).1.ends_with("in main.run"));
    let of_request = first_meaning(&["http: panic serving 192.0.2.1:4711: nil pointer dereference", "main.run()"]);
    assert_eq!(of_request.1, "the handler of a request crashes, in main.run");
}

#[test]
fn the_error_of_a_client_comes_after_a_fault_of_the_cluster_at_any_distance() {
    for noise in ["ACL not found", "Loop detected for leafnode", "node TTL expired"] {
        for fault in ["No cluster leader", "runtime: out of memory"] {
            assert_eq!(
                first_meaning(&[noise, &["a request"; 300].join("\n"), fault].join("\n").lines().collect::<Vec<_>>()).0,
                302,
                "{noise}"
            );
        }
    }
}
