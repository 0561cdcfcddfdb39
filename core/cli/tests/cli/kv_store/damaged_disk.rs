//! The start of a server whose file does not end in an intact record.

use std::fs;

use super::cluster::{Cluster, wait_for};

fn record() -> String {
    let json = r#"{"State":{"term":1,"voted_for":2}}"#;
    format!("{:08x} {json}\n", crc32fast::hash(json.as_bytes()))
}

/// Starts S1 with an intact record and this tail.
fn start_with(name: &str, tail: &str) -> Cluster {
    let mut cluster = Cluster::new(name);
    fs::write(cluster.file(1, "disk"), record() + tail).expect("a disk");
    cluster.start(1);
    cluster
}

fn read(cluster: &Cluster, ending: &str) -> String {
    fs::read_to_string(cluster.file(1, ending)).expect("a file")
}

#[test]
fn an_unfinished_write_is_cut_and_reported() {
    let record = record();
    for tail in [&record[..20], record.trim_end(), &"\0".repeat(44), &("\0".repeat(20) + &record[20..])] {
        let cluster = start_with("kv-store-torn", tail);
        cluster.connect(1);
        assert_eq!(read(&cluster, "disk"), record, "{tail:?}");
        let report = format!("S1.disk: cut an unfinished write of {} bytes after byte 44\n", tail.len());
        assert_eq!(read(&cluster, "errors"), report);
    }
}

#[test]
fn other_damage_stops_the_server_and_leaves_the_file_as_it_is() {
    let record = record();
    let damaged = record.replace(":2", ":3");
    let with_zeros = record.replace("State", "\0\0\0\0\0");
    for tail in [&damaged, &damaged.repeat(5), &format!("{damaged}{record}"), &format!("{with_zeros}1c29")] {
        let mut cluster = start_with("kv-store-damaged", tail);
        let server = cluster.servers.get_mut(&1).expect("a server");
        assert_eq!(wait_for("its end", || server.try_wait().expect("a process")).code(), Some(1), "{tail:?}");
        assert_eq!(read(&cluster, "errors"), "S1.disk is damaged after byte 44\n");
        assert_eq!(read(&cluster, "disk"), format!("{record}{tail}"));
    }
}
