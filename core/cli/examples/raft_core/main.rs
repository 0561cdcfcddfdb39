//! The core of this project as a program for `raftlab test`. It shows how an adapter connects an existing library.
//!
//! ```console
//! $ cargo build -p raftlab --examples
//! $ raftlab test -- target/debug/examples/raft_core
//! $ raftlab test -- target/debug/examples/raft_core --bug double-vote
//! ```

mod messages;
mod server;

use std::error::Error;
use std::io::{BufRead, Write, stdin, stdout};

use raft_sim::world::broken_rules::Bug;
use raft_sim::world::rules_in_force::InForce;
use serde_json::Value;

use server::Server;

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let bugs = match arguments.iter().map(String::as_str).collect::<Vec<_>>().as_slice() {
        [] => Vec::new(),
        ["--bug", name] => {
            vec![Bug::find(name).ok_or_else(|| format!("there is no bug {name}: see docs/injectable-bugs.md"))?]
        }
        _ => return Err("usage: raft_core [--bug NAME]".into()),
    };
    let rules = InForce::new(&bugs);

    let mut server = None;
    for line in stdin().lock().lines() {
        let input: Value = serde_json::from_str(&line?)?;
        let answer = match &mut server {
            None => {
                let started = Server::start(&input, rules.clone()).ok_or("the first input is \"start\"")?;
                server.insert(started).answer()
            }
            Some(server) => {
                server.receive(&input).ok_or("this input is not part of the protocol")?;
                server.answer()
            }
        };

        let mut out = stdout().lock();
        writeln!(out, "{answer}")?;
        out.flush()?;
    }
    Ok(())
}
