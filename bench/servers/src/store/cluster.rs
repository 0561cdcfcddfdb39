//! The servers of either store, and the connections to their leader.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use anyhow::{Result, bail, ensure};
use serde_json::json;
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::TcpStream;

use crate::etcd::{Etcd, Options, Ports};
use crate::grpc;
use crate::process::{self, Process, until_ready};

#[derive(Clone, Copy, PartialEq)]
pub enum Store {
    Etcd,
    Example,
    ExampleWithTrace,
}

impl Store {
    /// All stores. The others are compared with the first.
    pub const ALL: [Store; 3] = [Store::Etcd, Store::Example, Store::ExampleWithTrace];

    pub fn name(self) -> &'static str {
        match self {
            Store::Etcd => "etcd",
            Store::Example => "`kv_store`",
            Store::ExampleWithTrace => "with its trace",
        }
    }
}

/// Three servers that have committed a write.
pub struct Cluster {
    store: Store,
    servers: Vec<Process>,
    leader_port: u16,
}

impl Cluster {
    /// Starts a store in an empty folder. `program` is the path of the example.
    pub async fn start(store: Store, program: &Path, folder: &Path) -> Result<Cluster> {
        if store == Store::Etcd {
            let ports = Ports::free()?;
            let etcd = Etcd::start(folder, ports, Options { pre_vote: true, ..Options::default() }).await?;
            return Ok(Cluster { store, servers: etcd.servers, leader_port: ports.clients[etcd.leader] });
        }
        let options: &[&str] = if store == Store::Example { &["--no-trace"] } else { &[] };
        let start = |id| Process::start(Command::new(program).arg(folder).args(["serve", id]).args(options));
        let servers = ["1", "2", "3"].into_iter().map(start).collect::<Result<_>>()?;
        Ok(Cluster { store, servers, leader_port: until_ready(async || leader_of_example(folder).await).await? })
    }

    pub async fn connect(&self, clients: usize) -> Result<Vec<Connection>> {
        if self.store == Store::Etcd {
            // etcd is fastest if its clients share a connection, because HTTP/2 then sends their frames together.
            let shared = grpc::Client::connect(self.leader_port).await?;
            return Ok((0..clients).map(|_| Connection::Grpc(shared.clone())).collect());
        }
        let mut connections = Vec::new();
        for _ in 0..clients {
            connections.push(Connection::to_example(self.leader_port).await?);
        }
        Ok(connections)
    }

    pub fn cpu_time(&self) -> Result<Duration> {
        self.servers.iter().map(|server| process::cpu_time(server.id())).sum()
    }
}

/// Returns the port of the server that accepts a write.
async fn leader_of_example(folder: &Path) -> Result<u16> {
    for id in 1..=3 {
        let (port, _): (u16, u64) = serde_json::from_slice(&fs::read(folder.join(format!("S{id}.port")))?)?;
        if Connection::to_example(port).await?.put("ready".into(), "").await.is_ok() {
            return Ok(port);
        }
    }
    bail!("there is no leader")
}

/// A client's connection.
pub enum Connection {
    Grpc(grpc::Client),
    /// The example's lines of JSON.
    Lines(BufReader<TcpStream>),
}

impl Connection {
    async fn to_example(port: u16) -> Result<Connection> {
        let stream = TcpStream::connect(("127.0.0.1", port)).await?;
        stream.set_nodelay(true)?;
        let mut lines = BufReader::new(stream);
        let mut greeting = String::new();
        lines.read_line(&mut greeting).await?;
        Ok(Connection::Lines(lines))
    }

    /// Returns once the store has acknowledged the write. A refusal is an error.
    pub async fn put(&mut self, key: String, value: &str) -> Result<()> {
        match self {
            Connection::Grpc(client) => client.put(key, value.into()).await,
            Connection::Lines(lines) => {
                let mut request = serde_json::to_vec(&json!({ "Put": [key, value] }))?;
                request.push(b'\n');
                lines.write_all(&request).await?;
                let mut reply = String::new();
                lines.read_line(&mut reply).await?;
                let is_acknowledged = serde_json::from_str::<&str>(&reply).is_ok_and(|written| written == value);
                ensure!(is_acknowledged, "kv_store refuses a put: {reply}");
                Ok(())
            }
        }
    }
}
