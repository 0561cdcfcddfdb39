//! The moves of a player: as letters in a link, and as actions of a scenario.
//!
//! Shared links and the `solution` lines of levels contain these letters, so their meaning must not change.

use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;

use raft_core::ServerId;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, End, Select, Which, Who};

use super::cards::waiting;
use super::{Game, MOST_MOVES};

/// A move, with its letters in a link.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Move {
    /// `t1`: S1 starts an election, or sends heartbeats if it is a leader.
    Timer(ServerId),
    /// `c1`: S1 crashes.
    Crash(ServerId),
    /// `r1`: S1 restarts.
    Restart(ServerId),
    /// `w12`: the leader S1 gets the request of the second card.
    Give {
        /// The place of the card, from 0.
        card: usize,
        /// The leader.
        to: ServerId,
    },
    /// `s12`: all messages between S1 and S2 arrive, with their replies. The lower server is the first one.
    Talk(ServerId, ServerId),
    /// `d123`, `x123`, `u123`: the third message from S1 to S2 is delivered, dropped or duplicated.
    Message {
        /// The message's fate.
        how: Handling,
        /// The sender.
        from: ServerId,
        /// The receiver.
        to: ServerId,
        /// Its place among the messages that wait on this link, from 0 for the oldest one.
        place: usize,
    },
    /// `g`: the player gives up.
    GiveUp,
}

/// A thing that the network does with a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Handling {
    /// It arrives.
    Deliver,
    /// It is lost.
    Drop,
    /// It exists twice.
    Duplicate,
}

impl Handling {
    /// All of them.
    pub const ALL: [Handling; 3] = [Handling::Deliver, Handling::Drop, Handling::Duplicate];

    fn letter(self) -> char {
        match self {
            Handling::Deliver => 'd',
            Handling::Drop => 'x',
            Handling::Duplicate => 'u',
        }
    }
}

impl Move {
    /// Returns the move that delivers everything between two servers.
    pub fn talk(a: ServerId, b: ServerId) -> Move {
        Move::Talk(a.min(b), a.max(b))
    }

    /// Reads moves such as `t1s12w11`.
    pub fn read_all(letters: &str) -> Result<Vec<Move>, Text> {
        let mut all = Vec::new();
        let mut rest = letters;
        while let Some(letter) = rest.chars().next() {
            // Each move is a letter with the digits after it.
            let after = rest[letter.len_utf8()..].trim_start_matches(|c: char| c.is_ascii_digit());
            let word = &rest[..rest.len() - after.len()];
            match Move::read(letter, &word[letter.len_utf8()..]) {
                // A player can still give up after the last allowed move.
                Some(next) if all.len() <= MOST_MOVES => all.push(next),
                _ => {
                    let found = Text::verbatim(raft_sim_scenario::characters::shown(word));
                    return Err(text!("\"{found}\" is no move: copy the whole link again", found));
                }
            }
            rest = after;
        }
        Ok(all)
    }

    fn read(letter: char, digits: &str) -> Option<Move> {
        // A server is one digit. The number of a card or a message takes the remaining digits, and counts from 1.
        let server = |at: usize| Some(ServerId(digits.get(at..=at)?.parse().ok()?));
        let index_from = |from: usize| digits.get(from..)?.parse::<usize>().ok()?.checked_sub(1);

        Some(match (letter, digits.len()) {
            ('g', 0) => Move::GiveUp,
            ('t', 1) => Move::Timer(server(0)?),
            ('c', 1) => Move::Crash(server(0)?),
            ('r', 1) => Move::Restart(server(0)?),
            ('w', 2) => Move::Give { card: index_from(1)?, to: server(0)? },
            ('s', 2) => Move::talk(server(0)?, server(1)?),
            _ => {
                let how = Handling::ALL.into_iter().find(|how| how.letter() == letter)?;
                Move::Message { how, from: server(0)?, to: server(1)?, place: index_from(2)? }
            }
        })
    }

    /// Returns the letters of moves.
    pub fn write_all(moves: &[Move]) -> String {
        moves.iter().map(|one| alloc::format!("{one}")).collect()
    }
}

impl fmt::Display for Move {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Move::Timer(id) => write!(out, "t{}", id.0),
            Move::Crash(id) => write!(out, "c{}", id.0),
            Move::Restart(id) => write!(out, "r{}", id.0),
            Move::Give { card, to } => write!(out, "w{}{}", to.0, card + 1),
            Move::Talk(a, b) => write!(out, "s{}{}", a.0, b.0),
            Move::Message { how, from, to, place } => write!(out, "{}{}{}{}", how.letter(), from.0, to.0, place + 1),
            Move::GiveUp => out.write_str("g"),
        }
    }
}

impl Game {
    /// Returns the action of a move; `None` if the world does not allow the move, or if it has no action.
    pub(super) fn action_of(&self, next: Move) -> Option<Action> {
        let world = self.world();
        let up = |id: ServerId| world.server(id).filter(|server| server.is_up());
        Some(match next {
            Move::Timer(id) => match up(id)?.leads() {
                true => Action::Heartbeat(Who::Server(id)),
                false => Action::Timeout(Who::Server(id)),
            },
            Move::Crash(id) => Action::Crash(Who::Server(up(id)?.id)),
            Move::Restart(id) => Action::Restart(Who::Server(world.server(id).filter(|server| !server.is_up())?.id)),
            Move::Give { card: index, to } => {
                let gives_same_card = |earlier: &Move| matches!(earlier, Move::Give { card, .. } if *card == index);
                if !up(to)?.leads() || self.made().iter().any(gives_same_card) {
                    return None;
                }
                let card = self.level.cards.get(index)?;
                Action::Request { operation: card.operation.clone(), to: Some(Who::Server(to)), by: Some(card.client) }
            }
            Move::Talk(a, b) if waiting(world, a, b).is_empty() && waiting(world, b, a).is_empty() => return None,
            Move::Talk(a, b) => Action::Settle(Vec::from([a, b].map(Who::Server))),
            Move::Message { how, from, to, place } => {
                let select = world.select(waiting(world, from, to).get(place)?.id)?;
                match how {
                    Handling::Deliver => Action::Deliver(select),
                    Handling::Drop => Action::Drop(select),
                    Handling::Duplicate => Action::Duplicate(select),
                }
            }
            Move::GiveUp => return None,
        })
    }

    /// Returns the move that an author means by an action.
    pub(super) fn move_of(&self, action: &Action) -> Option<Move> {
        let server = |who: &Who| self.world().resolve(*who).ok();
        match action {
            Action::Timeout(who) | Action::Heartbeat(who) => server(who).map(Move::Timer),
            Action::Crash(who) => server(who).map(Move::Crash),
            Action::Restart(who) => server(who).map(Move::Restart),
            Action::Request { operation, to, .. } => {
                let card = self.level.cards.iter().position(|card| card.operation == *operation)?;
                Some(Move::Give { card, to: server(&to.unwrap_or(Who::Leader))? })
            }
            Action::Settle(group) if group.len() == 2 => Some(Move::talk(server(&group[0])?, server(&group[1])?)),
            Action::Deliver(select) => self.message_move(Handling::Deliver, select),
            Action::Drop(select) => self.message_move(Handling::Drop, select),
            Action::Duplicate(select) => self.message_move(Handling::Duplicate, select),
            _ => None,
        }
    }

    fn message_move(&self, how: Handling, select: &Select) -> Option<Move> {
        let world = self.world();
        let (End::Server(from), End::Server(to)) = select.link? else { return None };
        let (from, to) = (world.resolve(from).ok()?, world.resolve(to).ok()?);

        // A selection counts only the messages of its kind, and a move counts all on the link.
        let skipped = if let Which::Nth(n) = select.which { n as usize - 1 } else { 0 };
        let on_link = waiting(world, from, to).into_iter().enumerate();
        let mut of_kind = on_link.filter(|(_, flight)| select.kind.is_none_or(|kind| kind == flight.kind()));
        let (place, _) = of_kind.nth(skipped)?;
        Some(Move::Message { how, from, to, place })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn moves_are_read_as_they_are_written() {
        let letters = "t1c2r2w13s12d121x2112u312g";
        assert_eq!(Move::read_all(letters).map(|moves| Move::write_all(&moves)).as_deref(), Ok(letters));
        for (wrong, found) in
            [("t1t", "t"), ("t12", "t12"), ("d120", "d120"), ("1", "1"), ("t1é2", "é2"), ("w10", "w10")]
        {
            assert!(Move::read_all(wrong).expect_err(wrong).starts_with(&alloc::format!("\"{found}\"")), "{wrong}");
        }
    }
}
