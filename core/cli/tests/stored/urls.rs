//! The forms of URLs that released versions wrote.

use raft_core::Time;
use raft_library::stories::TOPICS;
use raft_library::trials::Trial;
use raft_sim_engine::share_link::route::{Frame, Overlay, Place, Route, Workload};
use serde_json::Value;

use super::raftlab;

const STORY: &str = include_str!("files/story-with-pointers.txt").trim_ascii();

#[test]
fn a_link_to_a_stop_opens_the_same_state() {
    for (stop, digest) in [("1", "d1b501d43fd0bae2"), ("2", "a733643582cdca46"), ("end", "55870f8b43484fcf")] {
        let link = format!("{STORY}&stop={stop}");
        let state: Value = serde_json::from_str(&raftlab(["run", "--state", &link])).expect("JSON");
        assert_eq!(state["digest"], digest, "stop {stop}");
    }
}

#[test]
fn a_story_that_ends_at_its_stop_does_not_wait_for_its_write() {
    let link = format!("{}&stop=end", include_str!("files/story-ends-at-stop.txt").trim());
    let state: Value = serde_json::from_str(&raftlab(["run", "--state", &link])).expect("JSON");
    assert_eq!(state["digest"], "688ca908ab3217af");
}

#[test]
fn a_url_has_the_same_route() {
    let story = Route::parse(STORY).expect("a story");
    let saved_story = format!("{STORY}&in=board&story=1f3a");
    for (url, route) in [
        ("#practice", Overlay::Practice.into()),
        ("#tools&dialog=practice", Route { overlay: Some(Overlay::Practice), ..Place::FreePlay.into() }),
        ("#library", Place::Library(String::new()).into()),
        ("#demo=terms&stop=end", Route { stop: Some("end".into()), ..Place::Demo("terms".into()).into() }),
        ("#src=a.raft&stop=2", Route { stop: Some("2".into()), ..Place::Src("a.raft".into()).into() }),
        ("#sandbox&until=3s", Route { compared_until: Some(Time(3_000_000)), ..Place::FreePlay.into() }),
        (saved_story.as_str(), Route { frame: Some(Frame::Board), saved_story: Some("1f3a".into()), ..story }),
    ] {
        assert_eq!(Route::parse(url), Ok(route), "{url}");
    }
}

#[test]
fn each_comparison_keeps_its_url() {
    for (name, overlay) in [
        ("compare-settings", Overlay::CompareSettings),
        ("compare-branch", Overlay::CompareBranch),
        ("compare-program", Overlay::CompareProgram),
        ("compare-rules", Overlay::CompareRules),
        ("modes", Overlay::CompareModes(Workload::SingleWrites)),
        ("modes-batches", Overlay::CompareModes(Workload::Batches)),
        ("modes-large-entries", Overlay::CompareModes(Workload::LargeEntries)),
        ("modes-snapshot", Overlay::CompareModes(Workload::Snapshot)),
    ] {
        assert_eq!(Route::parse(&format!("#sandbox&dialog={name}")).expect(name).overlay, Some(overlay));
    }
    for contrast in [
        "replication.stop-and-wait.pipelined",
        "replication.pipelined.streaming.1000",
        "pre-vote.off.on",
        "check-quorum.off.on",
        "servers.3.7.20",
        "protocol.raft.multi-paxos",
    ] {
        let route = Route::parse(&format!("#sandbox&compare={contrast}&dialog=compare-settings")).expect(contrast);
        assert_eq!(route.view.compare.expect(contrast).to_string(), contrast);
    }
}

#[test]
fn each_topic_of_the_library_keeps_its_url() {
    for name in [
        "running-a-cluster",
        "elections",
        "log-consistency",
        "commitment",
        "network-faults",
        "clients-and-reads",
        "persistence",
        "snapshots",
        "membership-changes",
        "replication-modes",
        "raft-and-paxos",
    ] {
        assert_eq!(Route::parse(&format!("#library={name}")), Ok(Place::Library(name.into()).into()));
        assert!(TOPICS.iter().any(|topic| topic.name == name), "{name}");
    }
}

#[test]
fn each_trial_keeps_its_url() {
    for name in [
        "pipelining",
        "batch",
        "slow-followers",
        "group-commit",
        "far-leader",
        "late-heartbeats",
        "large-entries",
        "fifteen-thousand",
    ] {
        assert_eq!(Route::parse(&format!("#trial={name}")), Ok(Place::Trial(name.into()).into()));
        assert!(Trial::find(name).is_ok(), "{name}");
    }
}

#[test]
fn a_link_that_ends_in_an_underscore_opens() {
    assert_eq!(
        raftlab(["text", "#s2.Z8l2rAU0WO9LQx8M6CuZfft_UQMJC_"]),
        "raft 1\nseed 122\nat 1s\n  write x=1\n  note Write 122 is on its way.\n"
    );
}
