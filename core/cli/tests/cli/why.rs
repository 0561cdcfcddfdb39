//! The answers of `raftlab why` about the past, and in long or busy runs.

use super::raftlab;

fn why(lines: &str, question: &str) -> String {
    let answer = raftlab(&["why", "-", question], &format!("raft 1\n{lines}\n"));
    assert_eq!(answer.code, 0, "{}", answer.err);
    answer.out
}

#[test]
fn a_question_in_the_past_tense_has_the_answer_of_the_present_one() {
    let lines = "at 0ms timeout S1\nat 200ms timeout S2\nat 400ms mark end";
    for (past, present) in [
        ("why did S1 step down?", "why is S1 not the leader?"),
        ("why did S2 win the election?", "why is S2 the leader?"),
        ("why was entry 1 committed?", "why is entry 1 committed?"),
    ] {
        assert_eq!(why(lines, past), why(lines, present));
    }
}

#[test]
fn each_subject_keeps_its_history_in_a_long_run() {
    let lines = "set heartbeat 5ms\nat 0ms timeout S1\nat 100ms write x=1\nat 300ms crash S2\nat 40s mark end";
    for (question, line) in [
        ("why is S1 the leader?", "S1 becomes the leader of term 1"),
        ("why is S2 the leader?", "S2 crashes."),
        ("why did C1 wait?", "C1 sends x=1 to S1."),
    ] {
        let said = why(lines, question);
        assert!(said.contains(line) && said.contains("Earlier events are left out."), "{said}");
    }

    let history =
        |lines: &str| why(lines, "what happened to entry 2@1?").split_once("History").expect("a history").1.to_owned();
    assert_eq!(history(lines), history(&lines.replace("40s", "1s")));
}

#[test]
#[ignore = "long: a search up to its bound"]
fn a_search_under_heavy_load_ends() {
    let lines = "set replication pipelined\nset load 15000/s\nat 0ms timeout S1\nat 300ms mark end";
    let said = why(lines, "why is S3 not leader?");
    assert!(said.contains("What would it take? The search found no"), "{said}");
}

#[test]
fn a_question_in_the_past_tense_is_about_its_event_even_after_newer_ones() {
    let lines = "servers 3\nset election-timeout 5s\nat 0ms timeout S1\nat 100ms isolate S1\nwrite x=1 to S1\n\
                 at 200ms timeout S2\nat 300ms crash S2\nheal\nat 400ms timeout S1\nat 500ms timeout S3\n\
                 at 700ms timeout S1\nat 900ms crash S3\nwrite y=1 to S1\nat 1200ms restart S3\nat 1500ms expect leader is S1";
    for (question, reason) in [
        ("why did S1 step down?", "S1 stepped down when S3 told it of term 2."),
        ("why did S1 lose the election?", "S1 lost the election of term 3: the log of S1 was too old for S3"),
        ("why did S2 win?", "S2 won term 2, because S2 and S3 voted for it."),
        ("why did S2 lose its leadership?", "S2 led term 2 until it crashed"),
        ("why wasn't entry 5 committed?", "S1 could not commit the entry while S2 and S3 were down."),
    ] {
        let said = why(lines, question);
        assert!(said.lines().nth(1).is_some_and(|line| line.contains(reason)), "{said}");
    }
}

#[test]
fn a_reason_names_the_cause_that_the_reader_would_miss() {
    let led = "at 0ms timeout S1\nwhen commit >= 1 on all";
    let outage = format!("{led} crash S1\npartition S1 | S2 S3 | S4 S5\nafter 5s heal\nwhen leader\nafter 200ms");
    let refused =
        "cut S2->S1\ncut S3->S1\nwhen not S1 is leader heal\nafter 100ms timeout S1\nwhen leader\nafter 500ms";
    let forced = "crash S1\ncrash S2\nforce-new-cluster S3\nat 1s isolate S3\nrestart S1\nrestart S2\nat 3s";

    let mut cases = vec![
        (format!("set pre-vote on\n{outage}"), "why was there no leader?", "cut off"),
        (format!("servers 2\n{led} cut S1->S2\nremove S1\nafter 2s"), "why is nobody leader?", "S2 lacks the latest"),
        (format!("{led} remove S5\nat 1s crash S1\ncrash S2\nat 3s"), "why is there no leader?", "not include S5"),
        (
            format!("servers 3\npreset hashicorp-raft-1.7\n{led} {refused}"),
            "why did S1 lose the election?",
            "pre-votes",
        ),
        (format!("servers 3\nat 0ms timeout S1\nat 300ms {forced}"), "why is S2 not the leader?", "follows S1"),
    ];
    cases.extend((1..=10).map(|seed| (format!("seed {seed}\n{outage}"), "why was there no leader?", "cut off")));
    for (lines, question, cause) in cases {
        let said = why(&lines, question);
        assert!(said.lines().nth(1).is_some_and(|reason| reason.contains(cause)), "{lines}\n{said}");
    }

    let said = why(led, "why did S1 lose the election?");
    assert!(said.starts_with("The recorded events show no election that S1 has lost"), "{said}");
}

#[test]
fn a_loss_without_an_object_is_the_latest_one() {
    let defeat =
        "servers 3\nset election-timeout 5s\nat 0ms isolate S1\ntimeout S1\nat 100ms timeout S2\nat 200ms heal";
    let led = format!("{defeat}\nat 400ms timeout S1\nat 600ms mark leads");
    let deposed = format!("{led}\ntimeout S3\nat 800ms mark end");

    assert!(why(&led, "why did S1 lose?").contains("S1 lost the election of term 1"));
    assert_eq!(why(&led, "why wasn't S1 the leader?"), why(&led, "why did S1 lose the election?"));
    assert_eq!(why(&deposed, "why did S1 lose?"), why(&deposed, "why did S1 step down?"));
    assert_ne!(why(&deposed, "why did S1 lose?"), why(&deposed, "why did S1 lose the election?"));
    assert!(why(&deposed, "why was S1 the leader?").contains("S1 won term 2"));
}

#[test]
fn a_contraction_asks_the_same_question() {
    let lines = "servers 3\nat 0ms timeout S1\nat 100ms crash S1\nafter 1ms mark end";
    for (short, long) in [
        ("why isn't S2 the leader?", "why is S2 not the leader?"),
        ("why can’t S2 win the election", "why is S2 not the leader?"),
        ("why isn't there a leader?", "why is there no leader?"),
        ("why entry 2 isn't committed", "why is entry 2 not committed?"),
    ] {
        assert_eq!(why(lines, short), why(lines, long));
    }
}

#[test]
fn a_reason_names_an_outdated_configuration() {
    let lines = "servers 3\nspares S4\nset election-timeout 5s\nat 0ms timeout S1\nat 100ms crash S2\nadd S4\n\
                 at 600ms remove S3\nat 900ms crash S1\ncrash S3\nrestart S2\ntimeout S2\nat 1s";
    let said = why(&format!("{lines} mark end"), "why is S2 not the leader?");
    assert!(said.contains("S2 lacks the latest configuration, and counts the votes of S1, S2 and S3."), "{said}");
}

#[test]
fn a_reason_names_a_cancelled_transfer() {
    let lines = |resume| {
        format!("servers 3\nat 0ms timeout S1\nat 100ms pause S3\ntransfer to S3\nat {resume} resume S3\nat 1s")
    };
    assert!(why(&lines("500ms"), "why did S1 step down?").contains("after S1 had cancelled the transfer"));
    assert!(why(&lines("130ms"), "why did S1 step down?").contains("S1 transferred its leadership to S3"));
}

#[test]
fn a_finished_read_says_what_it_waited_for() {
    let start = "servers 3\nclients 2\nset reads index\nset latency 10ms\nat 0ms timeout S1";
    for (lines, reason) in [
        ("at 15ms read x from S1", "S1 first had to commit an entry of its own term"),
        (
            "at 100ms hold S1->S3 append\nwrite x=1 by C2\nat 200ms read x from S3",
            "S3 first had to apply the log up to the read index 2",
        ),
        ("at 100ms hold S1->S3 read-index-reply\nread x from S3", "S3 got no read index from S1 in time"),
    ] {
        let said = why(&format!("{start}\n{lines}\nat 1s"), "why did C1 wait?");
        assert!(said.contains(reason), "{said}");
    }
}

#[test]
fn the_steps_to_a_new_leader_get_past_voters_that_trust_the_old_one() {
    let start = "servers 3\nset pre-vote on\nset check-quorum on\nat 0ms timeout S1\nat 500ms";
    assert!(why(start, "why is S3 not the leader?").contains("[transfer to S3]"));
    assert!(why(&format!("{start} crash S1\nafter 30ms"), "why is S3 not the leader?").contains("achieve this"));
}

#[test]
fn the_network_is_blamed_only_for_a_message_that_it_lost() {
    let start =
        "servers 3\nset fsync 40ms\nset election-timeout 1s..2s\nat 0ms crash S3\ntimeout S1\nwhen S2 vote = S1";
    for (then, cause) in [
        ("crash S2\nrestart S2", "S2 crashed before answering the request of S1"),
        ("set loss 100%\nafter 100ms set loss 0%", "the network lost S1's messages to or from S2"),
    ] {
        let said = why(&format!("{start}\n{then}\nafter 200ms expect no leader"), "why is S1 not the leader?");
        assert!(said.contains(cause), "{said}");
    }

    let said = raftlab(&["why", "#demo=learner-never-votes", "why is there no leader?"], "").out;
    assert!(said.contains("S3 has not answered, and does not know that it is a voter"), "{said}");
}

#[test]
fn each_of_two_leaders_in_a_term_appends_its_own_write() {
    let lines = "servers 3\nclients 2\nrule majority = 1\nat 0ms partition S1 | S2 | S3\ntimeout S1\ntimeout S2\n\
                 after 10ms write a=1 to S1\nafter 40ms write b=2 to S2 by C2\nafter 40ms mark end";
    let said = why(lines, "what happened to entry 2@1?");
    assert!(said.contains("S1 appends a=1 as entry 2") && said.contains("S2 appends b=2 as entry 2"), "{said}");
}
