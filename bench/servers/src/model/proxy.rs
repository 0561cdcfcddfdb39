//! A proxy in front of each etcd server, which delays or cuts its links to the other servers.

use std::time::Duration;

use anyhow::{Result, ensure};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::tcp::{ReadHalf, WriteHalf};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{mpsc, watch};
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep_until};

use crate::etcd::{self, Ports};

/// The state of one server's links.
#[derive(Clone, Copy, Default)]
struct Links {
    delay: Duration,
    is_cut: bool,
}

/// The three proxies. They stop when this value is dropped.
pub struct Proxy {
    links: watch::Sender<[Links; 3]>,
    _listeners: JoinSet<()>,
}

impl Proxy {
    /// Starts the proxies, and makes them the advertised ports.
    pub async fn start(ports: &mut Ports) -> Result<Proxy> {
        let mut sockets = Vec::new();
        for advertised in &mut ports.advertised {
            let socket = TcpListener::bind("127.0.0.1:0").await?;
            *advertised = socket.local_addr()?.port();
            sockets.push(socket);
        }
        let links = watch::Sender::new([Links::default(); 3]);
        let mut listeners = JoinSet::new();
        for (server, socket) in sockets.into_iter().enumerate() {
            listeners.spawn(listen(socket, server, *ports, links.subscribe()));
        }
        Ok(Proxy { links, _listeners: listeners })
    }

    /// Sets the one-way delay of a server's links. A link has the longer delay of its two ends.
    pub fn delay(&self, server: usize, delay: Duration) {
        self.links.send_modify(|links| links[server].delay = delay);
    }

    /// Closes and refuses a server's connections, or accepts them again.
    pub fn set_cut(&self, server: usize, is_cut: bool) {
        self.links.send_modify(|links| links[server].is_cut = is_cut);
    }
}

async fn listen(socket: TcpListener, server: usize, ports: Ports, links: watch::Receiver<[Links; 3]>) {
    let mut connections = JoinSet::new();
    while let Ok((caller, _)) = socket.accept().await {
        connections.spawn(relay(caller, server, ports, links.clone()));
    }
}

/// Relays one connection until it ends or its link is cut.
async fn relay(mut caller: TcpStream, to: usize, ports: Ports, links: watch::Receiver<[Links; 3]>) -> Result<()> {
    // A request with Raft messages names its sender's URL in a header. The others only probe the receiver.
    let mut head = [0; 1_024];
    let length = caller.peek(&mut head).await?;
    let head = String::from_utf8_lossy(&head[..length]);
    let is_sender = |server: &usize| head.contains(&format!("X-Peerurls: {}\r", etcd::url(ports.advertised[*server])));
    let from = (0..3).find(is_sender).unwrap_or(to);

    let is_cut = |links: &[Links; 3]| links[from].is_cut || links[to].is_cut;
    let delay = || links.borrow()[from].delay.max(links.borrow()[to].delay);
    ensure!(!is_cut(&links.borrow()), "the link is cut");
    let mut server = TcpStream::connect(("127.0.0.1", ports.peers[to])).await?;
    caller.set_nodelay(true)?;
    server.set_nodelay(true)?;
    let (from_caller, to_caller) = caller.split();
    let (from_server, to_server) = server.split();
    let mut changes = links.clone();
    tokio::select! {
        result = copy_late(from_caller, to_server, delay) => result,
        result = copy_late(from_server, to_caller, delay) => result,
        _ = changes.wait_for(is_cut) => Ok(()),
    }
}

/// Copies one direction of a connection. Reading goes on meanwhile, so that the delays do not add up.
async fn copy_late(mut from: ReadHalf<'_>, mut to: WriteHalf<'_>, delay: impl Fn() -> Duration) -> Result<()> {
    let (sender, mut in_flight) = mpsc::channel::<(Instant, Vec<u8>)>(1_024);
    let read = async move {
        let mut buffer = vec![0; 16 * 1_024];
        while let length @ 1.. = from.read(&mut buffer).await? {
            let chunk = (Instant::now() + delay(), buffer[..length].to_vec());
            sender.send(chunk).await?;
        }
        anyhow::Ok(())
    };
    let write = async {
        while let Some((arrival, bytes)) = in_flight.recv().await {
            sleep_until(arrival).await;
            to.write_all(&bytes).await?;
        }
        anyhow::Ok(())
    };
    tokio::try_join!(read, write).map(drop)
}
