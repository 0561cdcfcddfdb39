//! A key-value store on three processes, with TCP on 127.0.0.1 and a file with `fsync`.
//!
//! `kv_store FOLDER serve 1` runs one of the servers 1 to 3, and `kv_store FOLDER put KEY VALUE` and
//! `kv_store FOLDER get KEY` are clients. The folder has each server's disk and port, and `trace.jsonl`, which
//! `raftlab trace` checks and the page plays. `serve 1 --no-trace` leaves the trace out.
//!
//! It keeps the duties in HOST.md. Start with `server.rs`, whose event loop owns the core and never blocks:
//!
//! ```text
//! clients and servers ──▶ inbox.rs ──▶ server.rs ──▶ link.rs ──▶ the other servers
//!                                          │
//!              ┌───────────────────────────┼─────────────────────────┐
//!       waiting clients        keys, values and snapshots    a thread for the disk
//!         (calls.rs)                   (state.rs)             (disk.rs, file.rs)
//! ```
//!
//! Five files teach Raft: `server.rs`, `calls.rs`, `state.rs`, `disk.rs` and `file.rs`. You can skip the others, which
//! have only the sockets, the encoding and the trace.
//!
//! The store has no sessions (§8), so after a lost reply, its client reports that the outcome of a `put` is unknown
//! instead of repeating it. It trusts every program on this machine.

mod server;

pub mod calls;
mod disk;
pub mod encoding;
pub mod file;
pub mod inbox;
pub mod link;
pub mod protocol;
pub mod state;
pub mod trace;

use std::hash::{BuildHasher, RandomState};
use std::io::{self, Write};
use std::path::Path;
use std::time::Duration;

use raft_core::ServerId;

use protocol::{Client, Request};

const SERVERS: [ServerId; 3] = [ServerId(1), ServerId(2), ServerId(3)];

/// The time for which a client retries.
const CLIENT_TIMEOUT: Duration = Duration::from_secs(10);

const USAGE: &str = "usage: kv_store FOLDER (serve 1|2|3 [--no-trace] | put KEY VALUE | get KEY)";

fn main() {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    if let Err(error) = run(&arguments.iter().map(String::as_str).collect::<Vec<_>>()) {
        eprintln!("{error}");
        std::process::exit(1);
    }
}

/// Runs a server or a client.
pub fn run(arguments: &[&str]) -> io::Result<()> {
    let (folder, request) = match *arguments {
        [folder, "serve", id @ ("1" | "2" | "3")] | [folder, "serve", id @ ("1" | "2" | "3"), "--no-trace"] => {
            let id = ServerId(id.parse().map_err(io::Error::other)?);
            let has_trace = arguments.last() != Some(&"--no-trace");
            return server::serve(Path::new(folder), id, has_trace);
        }
        [folder, "put", key, value] => (folder, Request::Put(key.into(), value.into())),
        [folder, "get", key] => (folder, Request::Get(key.into())),
        _ => return Err(io::Error::other(USAGE)),
    };

    let value = Client::new(Path::new(folder)).call(&request, CLIENT_TIMEOUT)?;
    writeln!(io::stdout(), "{}", value.ok_or_else(|| io::Error::other("the key has no value"))?)
}

/// Returns a random number. The standard library seeds its hash functions with them.
fn random() -> u64 {
    RandomState::new().hash_one(0)
}
