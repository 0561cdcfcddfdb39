//! Three etcd servers.

use std::net::TcpListener;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context, Result, bail};

use crate::grpc::Client;
use crate::process::{Process, until_ready};

/// The ports of a cluster, for each server.
#[derive(Clone, Copy)]
pub struct Ports {
    pub clients: [u16; 3],
    pub peers: [u16; 3],
    /// The ports that the other servers call: `peers`, or those of a proxy.
    pub advertised: [u16; 3],
}

impl Ports {
    /// Returns free ports below those that the system gives to any program.
    pub fn free() -> Result<Ports> {
        let is_free = |port: u16| TcpListener::bind(("127.0.0.1", port)).is_ok();
        let first = (25_000..26_000).step_by(6).find(|first| (*first..first + 6).all(is_free));
        let first = first.context("the ports from 25000 to 26000 are in use")?;
        let peers = [3, 4, 5].map(|nth| first + nth);
        Ok(Ports { clients: [0, 1, 2].map(|nth| first + nth), peers, advertised: peers })
    }
}

/// The settings that differ from etcd's defaults.
#[derive(Clone, Copy, Default)]
pub struct Options {
    pub pre_vote: bool,
    /// The time that `strace` adds to each `fdatasync`.
    pub sync_delay: Duration,
}

/// A running cluster.
pub struct Etcd {
    pub servers: Vec<Process>,
    /// A connection to each server.
    pub clients: Vec<Client>,
    /// The index of the first leader.
    pub leader: usize,
}

impl Etcd {
    /// Starts the servers with their data in a folder, and waits until they commit a write.
    pub async fn start(folder: &Path, ports: Ports, options: Options) -> Result<Etcd> {
        let servers = (0..3).map(|server| Process::start(command(server, ports, options).current_dir(folder)));
        let servers = servers.collect::<Result<_>>()?;
        let mut clients = Vec::new();
        for port in ports.clients {
            clients.push(until_ready(async || Client::connect(port).await).await?);
        }
        let leader = until_ready(async || {
            for (server, client) in clients.iter().enumerate() {
                if tokio::time::timeout(Duration::from_secs(1), client.leads()).await?? {
                    return client.put("ready".into(), String::new()).await.map(|()| server);
                }
            }
            bail!("there is no leader")
        });
        Ok(Etcd { leader: leader.await?, servers, clients })
    }
}

fn command(server: usize, ports: Ports, options: Options) -> Command {
    let mut command =
        if options.sync_delay.is_zero() { Command::new("etcd") } else { on_slow_disk(options.sync_delay) };
    let members = [0, 1, 2].map(|member| format!("m{member}={}", url(ports.advertised[member]))).join(",");
    let client_url = url(ports.clients[server]);
    command.args(["--name", &format!("m{server}"), "--initial-cluster", &members]);
    command.args(["--listen-client-urls", &client_url, "--advertise-client-urls", &client_url]);
    command.args(["--listen-peer-urls", &url(ports.peers[server])]);
    command.args(["--initial-advertise-peer-urls", &url(ports.advertised[server])]);
    command.arg(format!("--pre-vote={}", options.pre_vote)).stderr(Stdio::null());
    command
}

fn on_slow_disk(delay: Duration) -> Command {
    let mut strace = Command::new("strace");
    // With `--daemonize`, etcd itself is the child process. With `--seccomp-bpf`, its other system calls stay fast.
    strace.args(["--daemonize", "--follow-forks", "--seccomp-bpf", "--output=/dev/null", "--trace=fdatasync"]);
    strace.arg(format!("--inject=fdatasync:delay_enter={}", delay.as_micros())).arg("etcd");
    strace
}

pub fn url(port: u16) -> String {
    format!("http://127.0.0.1:{port}")
}

/// Returns the version of the program, such as `etcd 3.4.16`.
pub fn version() -> Result<String> {
    let output = Command::new("etcd").arg("--version").output().context("cannot start etcd")?;
    Ok(String::from_utf8_lossy(&output.stdout).lines().next().unwrap_or("etcd").replace(" Version:", ""))
}
