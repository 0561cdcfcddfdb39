//! The protocol, and its client.
//!
//! A connection carries one JSON value per line, and stays open for more requests.

use std::io::{self, BufRead, BufReader, Write};
use std::net::TcpStream;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{self, Receiver};
use std::time::{Duration, Instant};
use std::{fs, iter, thread};

use raft_core::{Envelope, ServerId};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::{SERVERS, encoding};

/// The time after which a silent server counts as unreachable.
const TIMEOUT: Duration = Duration::from_secs(4);

/// A client's pause after all servers have failed.
const RETRY_PAUSE: Duration = Duration::from_millis(50);

/// A server's port and a random number. It writes them to its `.port` file, and as the first line of a connection.
pub type Greeting = (u16, u64);

/// A line to a server.
#[derive(Serialize, Deserialize)]
pub enum Request {
    /// A message of another server, with its number in the trace. It has no reply.
    Raft(u64, #[serde(with = "encoding")] Envelope),
    /// Sets a key to a value. Only the leader accepts it.
    Put(String, String),
    /// Reads a key.
    Get(String),
}

/// A line to a client.
#[derive(Serialize, Deserialize, PartialEq, Debug)]
#[serde(untagged)]
pub enum Reply {
    /// The value that was written or read.
    Value(Option<String>),
    /// Another server or a later attempt may succeed.
    Unavailable {
        /// The reason.
        unavailable: String,
        /// True if this is a put whose entry may be committed, now or later.
        may_take_effect: bool,
    },
    /// No server accepts this request.
    Invalid {
        /// The reason.
        invalid: String,
    },
}

/// Adds a line to the bytes that a connection has yet to send.
pub fn write_line(unsent: &mut Vec<u8>, value: &impl Serialize) -> io::Result<()> {
    serde_json::to_writer(&mut *unsent, value)?;
    unsent.push(b'\n');
    Ok(())
}

/// A client that stays with the server that last answered.
pub struct Client {
    folder: PathBuf,
    connection: Option<Connection>,
}

impl Client {
    /// Returns a client of the servers in a folder.
    pub fn new(folder: &Path) -> Client {
        Client { folder: folder.to_owned(), connection: None }
    }

    /// Asks the servers in turn until one answers.
    ///
    /// A put is repeated only after a refusal that rules out its effect. Otherwise both copies could be applied, and
    /// the second one would undo a write that another client has made between them (§8).
    pub fn call(&mut self, request: &Request, limit: Duration) -> io::Result<Option<String>> {
        let is_put = matches!(request, Request::Put(..));
        let unknown = |reason: &str| io::Error::other(format!("{reason}: the put may still take effect"));

        let start = Instant::now();
        while start.elapsed() < limit {
            // New connections are opened only if there is no last one, or if it fails.
            let others = iter::once_with(|| connect_to_all(&self.folder)).flatten();
            for mut connection in self.connection.take().into_iter().chain(others) {
                match connection.ask(request) {
                    Ok(Reply::Value(value)) => {
                        self.connection = Some(connection);
                        return Ok(value);
                    }
                    Ok(Reply::Invalid { invalid }) => return Err(io::Error::other(invalid)),
                    Ok(Reply::Unavailable { unavailable, may_take_effect: true }) => return Err(unknown(&unavailable)),
                    Err(_) if is_put => return Err(unknown("the server has not replied")),
                    Ok(Reply::Unavailable { .. }) | Err(_) => {}
                }
            }
            thread::sleep(RETRY_PAUSE);
        }

        Err(io::Error::other("no leader answers"))
    }
}

/// Connects to all servers at once, and yields each connection when its server greets. A frozen server still accepts
/// connections, so it would delay the others if they came in a fixed order.
fn connect_to_all(folder: &Path) -> Receiver<Connection> {
    let (opened, connections) = mpsc::channel();
    for server in SERVERS {
        let folder = folder.to_owned();
        let opened = opened.clone();
        thread::spawn(move || {
            if let Ok(connection) = Connection::open(&folder, server) {
                _ = opened.send(connection);
            }
        });
    }
    connections
}

/// A blocking connection to one server.
pub struct Connection(BufReader<TcpStream>);

impl Connection {
    /// Connects to the port that a server has written to the folder.
    pub fn open(folder: &Path, to: ServerId) -> io::Result<Connection> {
        let greeting: Greeting = serde_json::from_slice(&fs::read(folder.join(format!("{to}.port")))?)?;
        let (port, _) = greeting;
        let stream = TcpStream::connect_timeout(&([127, 0, 0, 1], port).into(), TIMEOUT)?;
        stream.set_nodelay(true)?;
        stream.set_read_timeout(Some(TIMEOUT))?;
        stream.set_write_timeout(Some(TIMEOUT))?;

        let mut connection = Connection(BufReader::new(stream));
        // After a crash, another program can get the server's port.
        let is_server = connection.receive::<Greeting>()? == greeting;
        if is_server { Ok(connection) } else { Err(io::Error::other("another program has the port")) }
    }

    /// Sends a request and waits for its reply.
    pub fn ask(&mut self, request: &Request) -> io::Result<Reply> {
        let mut line = Vec::new();
        write_line(&mut line, request)?;
        self.0.get_ref().write_all(&line)?;
        self.receive()
    }

    /// Returns the socket, for a caller that expects no replies.
    pub fn into_stream(self) -> TcpStream {
        self.0.into_inner()
    }

    fn receive<T: DeserializeOwned>(&mut self) -> io::Result<T> {
        let mut line = String::new();
        self.0.read_line(&mut line)?;
        Ok(serde_json::from_str(&line)?)
    }
}
