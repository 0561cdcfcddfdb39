//! The names of servers and clients in a scenario: `S1`, `leader`, `C2`.

use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;

use raft_core::ServerId;

use crate::operation::ClientId;

/// A server, by name or by role.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Who {
    /// The server with this name.
    Server(ServerId),
    /// The leader with the highest term.
    Leader,
    /// The first other server that is up.
    Follower,
}

/// An end of a link: a server or a client.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum End {
    /// A server.
    Server(Who),
    /// A client.
    Client(ClientId),
}

/// A named group of servers. No server is in two of them.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Site {
    /// Its name.
    pub name: String,
    /// Its servers, in ascending order.
    pub servers: Vec<ServerId>,
}

impl fmt::Display for Who {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Who::Server(server) => write!(f, "{server}"),
            Who::Leader => f.write_str("leader"),
            Who::Follower => f.write_str("follower"),
        }
    }
}

impl fmt::Display for End {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            End::Server(who) => write!(f, "{who}"),
            End::Client(client) => write!(f, "{client}"),
        }
    }
}
