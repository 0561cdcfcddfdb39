//! Folders that the released versions of the example have written.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

use super::cluster::Cluster;
use super::example::encoding::{decode, encode};

fn folder_of(version: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("tests/cli/kv_store/folder-{version}"))
}

/// Starts the servers of a folder, adds a write, and restarts them. In each folder, the leader was killed before the
/// last write.
#[track_caller]
fn open(version: &str) -> Cluster {
    let mut cluster = Cluster::new(&format!("kv-store-{version}"));
    for file in fs::read_dir(folder_of(version)).expect("a folder").flatten() {
        fs::copy(file.path(), cluster.folder.join(file.file_name())).expect("a copy");
    }
    // Git keeps no file times, and the trace counts from this one.
    let start = fs::File::create(cluster.folder.join("start")).expect("a file");
    start.set_modified(SystemTime::now() - Duration::from_secs(60)).expect("a time");

    cluster.start_all();
    cluster.put("z", "4");
    restart_and_read(&mut cluster);
    cluster
}

#[track_caller]
fn restart_and_read(cluster: &mut Cluster) {
    cluster.kill_all();
    cluster.start_all();
    for id in 1..=3 {
        let values = cluster.read(id, &["x", "greeting", "y", "z"]);
        assert_eq!(values, ["2", "héllo \"world\"", "3", "4"].map(|value| Some(value.into())));
    }
}

#[test]
fn a_folder_of_0_1_6_opens_whole() {
    assert!(open("0.1.6").check_trace() >= 8);
}

#[test]
fn a_folder_of_0_1_10_opens_whole_and_survives_its_first_snapshot() {
    let mut cluster = open("0.1.10");
    let keys = cluster.write_until("snapshots", |cluster| (1..=3).all(|id| cluster.snapshot_index(id) > 0));
    restart_and_read(&mut cluster);
    cluster.check_values(&keys);
    assert!(cluster.check_trace() > keys.len());
}

/// This folder has snapshots and no trace, so the new trace knows only what each server records at its start.
#[test]
fn a_folder_of_0_1_11_opens_whole() {
    assert!(open("0.1.11").check_trace() >= 18);
}

/// Each file of this folder has a head without a snapshot, and each lock says so.
#[test]
fn a_folder_of_0_1_12_opens_whole() {
    assert!(open("0.1.12").check_trace() >= 7);
}

/// Postcard has no names, so another order of the core's fields or variants would silently change the format.
#[test]
fn the_records_of_0_1_11_keep_their_meaning_and_their_bytes() {
    let disk = fs::read_to_string(folder_of("0.1.11").join("S1.disk")).expect("a disk");
    let starts = [
        r#"{"State":{"term":1,"voted_for":3}}"#,
        r#"{"Snapshot":{"snapshot":{"last":{"term":1,"index":13},"membership":{"voters":[1,2,3],"outgoing":[],"#,
        r#"{"Log":{"first":14,"entries":[]}}"#,
        r#"{"Log":{"first":14,"entries":[{"term":1,"payload":{"Command":[91,34,120,34,44,34,50,34,93]}}]}}"#,
        r#"{"State":{"term":2,"voted_for":2}}"#,
        r#"{"Log":{"first":15,"entries":[{"term":2,"payload":"Noop"}]}}"#,
        r#"{"Log":{"first":16,"entries":[{"term":2,"payload":{"Command":[91,34,121,34,44,34,51,34,93]}}]}}"#,
    ];
    assert_eq!(disk.lines().count(), starts.len());

    for (record, start) in disk.lines().zip(starts) {
        let (_, text) = record.split_once(' ').expect("a checksum");
        let write: raft_core::Write = decode(text.as_bytes()).expect("a write");
        let json = serde_json::to_string(&write).expect("JSON");
        assert!(json.starts_with(start), "{json}");
        assert_eq!(encode(&write).expect("a text"), text);
    }
}
