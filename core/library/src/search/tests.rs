//! Questions and lines of logs from public threads, and the scenarios that they must find.

use super::*;
use crate::catalogue::{ABOUT, Kind};

/// Returns the names of the scenarios that a question finds, the best first.
fn found(question: &str) -> Vec<&'static str> {
    let entries = entries();
    let index = Index::new(&entries, str::to_owned);
    index.find(question, |_| true).into_iter().map(|place| entries[place].shipped.name).collect()
}

/// Questions that people ask in public threads, in the words of these threads, and the scenarios that answer them.
const QUESTIONS: [(&str, &[&str]); 20] = [
    ("disk sync latency jumps in our VM and causes a leader election", &["slow-disk-leader"]),
    ("how long should heartbeat interval and election timeout be with a ping of 500ms", &["round-trip-time"]),
    ("k3s with two servers: I stop one and kubectl no longer works", &["two-servers"]),
    ("how important is it to run an odd number of instances", &["even-sizes"]),
    ("member add before I removed the dead one, now the cluster is unavailable", &["add-before-remove"]),
    ("two of three nodes are dead forever, and member remove fails", &["new-cluster"]),
    ("stretched cluster in two datacenters, what happens if one is down", &["two-data-centres"]),
    ("arbiter that only takes part in voting and never becomes leader", &["witness"]),
    ("is it possible to prioritize one node as leader in a stable environment", &["preferred-leader"]),
    ("flaky raft member drops in and out and causes constant elections", &["disruptive-server", "pre-vote"]),
    ("asymmetric network partition tolerance", &["one-way-link"]),
    ("document the potential stale read from a partitioned leader", &["stale-read", "local-read"]),
    ("mutex might be held by two clients if one has a network issue", &["lock-holder-stalls"]),
    ("patroni starts demotion of the master before retry_timeout", &["leader-key-not-renewed"]),
    (
        "panic: tocommit(3730) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?",
        &["wiped-disk", "lost-suffix"],
    ),
    ("JetStream loses acknowledged writes because of deferred fsync", &["fsync-off"]),
    ("promote a learner on a cluster of size 1", &["learner-promotion"]),
    ("failed to perform a rolling upgrade of consul servers, no cluster leader", &["rolling-restart"]),
    ("follower takes a long time to catch up with the leader after a reboot", &["snapshot-cycle"]),
    ("kraft controllers: quorum.fetch.timeout.ms, leader without fetch requests", &["check-quorum", "round-trip-time"]),
];

/// Questions from other threads.
const OTHER_QUESTIONS: [(&str, &[&str]); 10] = [
    // moby#41250
    (
        "docker swarm with three managers: two are offline, and the swarm does not have a leader",
        &["two-servers", "new-cluster", "even-sizes"],
    ),
    // dqlite#175
    ("what to do when quorum is lost: pick one master and remove all peers", &["new-cluster"]),
    // microk8s#2348
    ("microk8s cluster crashed after adding a node while another node is down", &["add-before-remove"]),
    // nomad#1369
    (
        "nomad cluster loses leadership, supposedly because of latency between servers",
        &["round-trip-time", "slow-disk-leader"],
    ),
    // lxd#8330
    ("lxd: the other node does not start, no available dqlite leader server found", &["two-servers"]),
    // hashicorp/raft#359
    ("does the library provide any linearizable read strategy", &["read-index", "stale-read", "local-read"]),
    // kubernetes#85987
    (
        "kube-controller-manager restarts every day: leaderelection lost, failed to renew lease",
        &["leader-key-not-renewed"],
    ),
    // nomad#4749
    ("nomad has 2 leaders at the same time in rare cases", &["check-quorum", "minority-leader-and-heal"]),
    // moby#34466
    ("3 managers cannot survive the failure of 1: I drop its incoming packets with iptables", &["one-way-link"]),
    // rabbitmq-server#13665
    (
        "update of all three rabbitmq nodes one by one, afterwards some quorum queues fail to elect a leader",
        &["rolling-restart"],
    ),
];

/// Returns the questions whose scenario is not among the first three results.
fn missed(questions: &[(&str, &[&str])]) -> Vec<String> {
    let entries = entries();
    let index = Index::new(&entries, str::to_owned);
    let mut missed = Vec::new();
    for (question, right) in questions {
        let places = index.find(question, |_| true);
        let names: Vec<&str> = places.iter().take(3).map(|place| entries[*place].shipped.name).collect();
        if !names.iter().any(|name| right.contains(name)) {
            missed.push(format!("{question}: {names:?}"));
        }
    }
    missed
}

#[test]
fn the_questions_of_public_threads_find_their_scenario_among_the_first_three() {
    for (questions, most) in [(&QUESTIONS[..], 2), (&OTHER_QUESTIONS[..], 2)] {
        let missed = missed(questions);
        assert!(missed.len() <= most, "{}", missed.join("\n"));
    }
}

#[test]
fn learners_and_operators_find_their_answer_first() {
    let library = Library::new();
    let is_exercise =
        |name: &str| library.entries.iter().any(|entry| entry.kind == Kind::Exercise && entry.shipped.name == name);
    let (mut all, mut first, mut sure, mut missed) = (0, 0, 0, Vec::new());
    for line in include_str!("questions.txt").lines().filter(|line| !line.starts_with('#')) {
        let (question, right) = line.split_once('\t').expect("a tab");
        let right: Vec<&str> = right.split(' ').collect();
        let hits = library.search(question);
        let names: Vec<&str> = hits.iter().filter_map(|hit| Some(hit.found?.entry.shipped.name)).take(3).collect();
        sure += usize::from(hits.first().is_some_and(|hit| hit.fits));
        let fits = |name: &&str| right.contains(name) || right == ["exercises"] && is_exercise(name);
        all += 1;
        first += usize::from(names.first().is_some_and(fits));
        if !names.iter().any(fits) {
            missed.push(format!("{question}: {names:?}"));
        }
    }
    assert!(first * 100 >= all * 80 && missed.len() * 100 <= all * 5, "{first} of {all} first\n{}", missed.join("\n"));
    assert!(sure * 100 >= all * 70, "{sure} of {all} have a result that fits");
}

#[test]
fn the_first_result_answers_the_question_or_there_is_none() {
    let library = Library::new();
    let mut wrong = Vec::new();
    for line in include_str!("printed.txt").lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        let (question, right) = line.split_once('\t').expect("a tab");
        let printed = match library.search(&question.replace("\\n", "\n")).first() {
            Some(Hit { diagnosis: Some(found), .. }) => format!("problem {}", found.problem.name),
            Some(Hit { fits: false, .. }) => "near".to_owned(),
            Some(Hit { found: Some(Found { answer: Some(answer), .. }), .. }) => format!("answer {}", answer.name),
            Some(Hit { found: Some(found), .. }) => format!("scenario {}", found.entry.shipped.name),
            _ => "nothing".to_owned(),
        };
        if printed != right {
            wrong.push(format!("{question}: {printed}, and not {right}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_few_shared_words_bring_no_answer_to_another_question() {
    let library = Library::new();
    for question in ["two majorities", "snapshot and log", "read your own writes"] {
        assert_eq!(library.ask(question)[0].answer.map(|answer| answer.name), None, "{question}");
    }
}

#[test]
fn one_server_of_many_is_no_cluster_of_one() {
    for question in ["one node is down", "what if I lose one server", "single-server change", "add one node"] {
        assert_ne!(found(question)[0], "cluster-of-one", "{question}");
    }
    for question in ["can raft run without one server", "all servers but one"] {
        assert_ne!(found(question)[0], "cluster-of-one", "{question}");
    }
}

#[test]
fn the_name_of_a_topic_finds_a_scenario_of_this_topic() {
    let library = Library::new();
    assert_eq!(ABOUT.map(|topic| library.ask(topic)[0].entry.topic), ABOUT);
}

#[test]
fn the_order_of_the_words_counts() {
    assert_eq!(found("the leader commits and dies before it notifies the followers")[0], "committed-and-nobody-knows");
}

#[test]
fn a_special_case_comes_before_the_general_story() {
    let uninformed = "how is safety kept if a leader commits a log entry and crashes without informing its followers";
    assert_eq!(found(uninformed)[0], "committed-and-nobody-knows");
    assert_eq!(found("fast backup")[0], "figure-7");
}

#[test]
fn each_answer_is_the_first_result_for_its_own_question() {
    let library = Library::new();
    let first = |answer: &Answer| library.ask(answer.question).first().and_then(|found| Some(found.answer?.name));
    let answers = crate::answers::answers();
    let wrong: Vec<_> = answers.iter().map(|answer| (answer.name, first(answer))).collect();
    let wrong: Vec<_> = wrong.into_iter().filter(|(name, first)| Some(*name) != *first).collect();
    assert!(wrong.is_empty(), "{wrong:?}");
}

#[test]
fn each_row_of_cues_names_an_answer() {
    let library = Library::new();
    let (subjects, topics) = cues::parts();
    for (name, _) in cues::rows(subjects).chain(cues::rows(topics)) {
        assert!(library.answer(name).is_some(), "{name}");
    }
}

#[test]
fn the_scenario_of_each_known_problem_is_in_the_library() {
    let library = Library::new();
    for problem in raft_sim_traces::problems::all() {
        assert_eq!(library.mechanism(problem).is_some(), problem.scenario.is_some(), "{}", problem.name);
    }
}

#[test]
fn an_answer_comes_with_the_moment_that_shows_it() {
    let library = Library::new();
    for (question, scenario, answer) in [
        ("why is an entry on a majority not committed", "figure-8", "entry-on-a-majority"),
        ("what is the difference between commitIndex and lastApplied", "write-and-commit", "commit-index"),
        ("prevLogTerm", "figure-7", "previous-entry"),
        ("matchIndex", "figure-7", "next-index"),
        ("homework", "two-leaders", "exercises"),
    ] {
        let found = library.ask(question)[0];
        assert_eq!(found.entry.shipped.name, scenario, "{question}");
        assert_eq!(found.answer.map(|answer| answer.name), Some(answer), "{question}");
        assert!(found.link().starts_with(&format!("#demo={scenario}&at=")), "{}", found.link());
    }
}

#[test]
fn lines_of_logs_are_found_with_their_numbers_and_labels() {
    let library = Library::new();
    for (line, right) in [
        (
            r#"{"level":"warn","ts":"2026-02-16T18:41:05.652Z","caller":"clientv3/retry_interceptor.go:61","msg":"retrying of unary invoker failed","error":"rpc error: code = FailedPrecondition desc = etcdserver: can only promote a learner member which is in sync with leader"}"#,
            "learner-promotion",
        ),
        ("2019-09-17 14:24:57,200 ERROR: failed to update leader lock", "leader-key-not-renewed"),
        ("etcd[2305]: rejecting member add: not healthy for reconfigure", "add-before-remove"),
    ] {
        assert_eq!(library.ask(line).first().map(|found| found.entry.shipped.name), Some(right), "{line}");
    }
}

#[test]
fn a_log_is_found_by_its_line_with_a_symptom() {
    let log = "10:00 raft: S1 became follower at term 5\n\
        10:01 etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 1.9s)\n\
        10:02 raft: S2 became leader at term 6";
    assert_eq!(Library::new().ask(log)[0].entry.shipped.name, "slow-disk-leader");
}

#[test]
fn a_typing_error_and_an_unfinished_word_find_the_same() {
    assert_eq!(found("ptaroni")[0], found("patroni")[0]);
    assert_eq!(found("asymetric")[0], "one-way-link");
    assert_eq!(found("jetstr")[0], "fsync-off");
}

#[test]
fn titles_sections_and_figures_are_found() {
    assert_eq!(found("cloudflare"), ["chained"]);
    assert_eq!(found("wiped disk")[0], "wiped-disk");
    assert_eq!(found("Figure 8")[0], "figure-8");
    assert_eq!(found("§5.4.2")[0], "figure-8");
    assert!(found("§5.4.2").contains(&"commit-old-term"));
    assert!(found("§5.4").contains(&"commit-old-term"), "a section contains those below it");
}

#[test]
fn a_question_without_a_known_word_finds_nothing() {
    for question in ["", "   ", "why is the", "xylophone", "2026-01-02 10:00", "🙂"] {
        assert_eq!(found(question), [""; 0], "{question}");
    }
}

#[test]
fn the_reader_s_language_is_searched_too() {
    let entries = entries();
    let said = |text: &str| if text == "Split vote" { "Geteilte Stimmen".to_owned() } else { text.to_owned() };
    let index = Index::new(&entries, said);
    let first = index.find("geteilt", |_| true)[0];
    assert_eq!(entries[first].shipped.name, "split-vote");
    assert_eq!(index.find("split vote", |_| true)[0], first, "English stays");
}
