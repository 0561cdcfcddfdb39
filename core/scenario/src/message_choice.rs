//! The statement `point messages`: the author's choice of the messages that a stop shows.

use alloc::format;
use alloc::vec::Vec;
use core::fmt;

use raft_core::ServerId;

use crate::keywords::{self, KINDS};
use crate::lex::{Line, Result};
use crate::operation::ClientId;
use crate::units::named;
use crate::{End, MessageKind, ParseError, Problem, Who};

/// One line `point messages`. It chooses one matching message on each link, or all that are in flight.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct MessageChoice {
    /// The kind of the messages; `None` chooses no message.
    pub kind: Option<MessageKind>,
    /// True for the first message since the previous stop, instead of the latest.
    pub is_first: bool,
    /// The fate that the messages must have.
    pub fate: Option<Fate>,
    /// The senders; empty for all.
    pub from: Vec<End>,
    /// The receivers; empty for all.
    pub to: Vec<End>,
    /// For `followed`, which chooses a single message with its card: its number among the matching ones, from 1.
    pub followed: Option<u32>,
}

/// The state of a message at a stop.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Fate {
    /// It has reached its receiver.
    Arrived,
    /// It is lost, or will be.
    Lost,
    /// It waits in the network.
    Held,
    /// It is a reply that says no.
    Refused,
    /// Its flight is not over, although it may be held or about to be lost.
    InFlight,
}

const FATES: [(Fate, &str); 5] = [
    (Fate::Arrived, "arrived"),
    (Fate::Lost, "lost"),
    (Fate::Held, "held"),
    (Fate::Refused, "refused"),
    (Fate::InFlight, "in-flight"),
];

impl MessageChoice {
    /// Returns the choice of all messages of a kind that are in flight.
    pub fn in_flight(kind: MessageKind) -> MessageChoice {
        MessageChoice { kind: Some(kind), fate: Some(Fate::InFlight), ..MessageChoice::default() }
    }

    /// Returns true if a message has the kind, a sender and a receiver of this choice.
    pub fn matches(&self, kind: MessageKind, from: End, to: End) -> bool {
        let has_sender = self.from.is_empty() || self.from.contains(&from);
        let has_receiver = self.to.is_empty() || self.to.contains(&to);
        self.kind == Some(kind) && has_sender && has_receiver
    }

    /// Parses the words after `point messages`: `none`, `followed KIND [#N]` or `[first] [FATE] KIND`. The last two can
    /// end in `[from S1 …] [to S2 …]`.
    pub(crate) fn parse(line: &mut Line<'_>) -> Result<MessageChoice> {
        if line.take_if("none") {
            return Ok(MessageChoice::default());
        }

        let is_followed = line.take_if("followed");
        let is_first = !is_followed && line.take_if("first");
        let fate = if is_followed { None } else { take_fate(line) };

        let word = line.want("a kind of message such as \"point messages vote-reply to S1\", or \"none\"")?;
        let Some(kind) = keywords::find(KINDS, word.text) else {
            return Err(line.unknown(word, Problem::Unknown("kind of message"), keywords::names(KINDS)));
        };

        let followed = if is_followed { Some(line.take_nth()?.map_or(1, |(_, nth)| nth)) } else { None };
        if let Some(error) = link_with_arrow(line) {
            return Err(error);
        }

        let from = ends_after("from", line)?;
        let to = ends_after("to", line)?;
        Ok(MessageChoice { kind: Some(kind), is_first, fate, from, to, followed })
    }
}

fn take_fate(line: &mut Line<'_>) -> Option<Fate> {
    for (fate, word) in FATES {
        if line.take_if(word) {
            return Some(fate);
        }
    }
    None
}

/// Returns the error for `S1->S2`, which other statements accept, with the form that this one needs.
fn link_with_arrow(line: &Line<'_>) -> Option<ParseError> {
    let word = line.peek()?;
    let (from, to) = word.text.split_once("->")?;
    let nearest = format!("from {} to {}", named_end(from)?, named_end(to)?);
    Some(ParseError { nearest: Some(nearest), ..line.error(word, Problem::Leftover) })
}

/// Parses a keyword with its servers and clients, if it is next.
fn ends_after(keyword: &str, line: &mut Line<'_>) -> Result<Vec<End>> {
    let mut ends = Vec::new();
    if !line.take_if(keyword) {
        return Ok(ends);
    }

    while ends.is_empty() || line.peek().is_some_and(|word| word.text != "to") {
        if let Some(client) = line.take_client()? {
            ends.push(End::Client(client));
        } else {
            ends.push(End::Server(Who::Server(line.server()?)));
        }
    }
    Ok(ends)
}

/// Reads `S1` or `C1` without checking that the scenario has it.
fn named_end(word: &str) -> Option<End> {
    match named(word, 'S') {
        Some(number) => Some(End::Server(Who::Server(ServerId(number)))),
        None => Some(End::Client(ClientId(named(word, 'C')?))),
    }
}

impl fmt::Display for MessageChoice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("point messages")?;
        let Some(kind) = self.kind else { return f.write_str(" none") };

        if self.followed.is_some() {
            f.write_str(" followed")?;
        }
        if self.is_first {
            f.write_str(" first")?;
        }
        if let Some((_, word)) = FATES.iter().find(|(fate, _)| Some(*fate) == self.fate) {
            write!(f, " {word}")?;
        }

        write!(f, " {kind}")?;
        if let Some(nth @ 2..) = self.followed {
            write!(f, " #{nth}")?;
        }

        for (keyword, ends) in [(" from", &self.from), (" to", &self.to)] {
            if !ends.is_empty() {
                f.write_str(keyword)?;
            }
            for end in ends {
                write!(f, " {end}")?;
            }
        }
        Ok(())
    }
}
