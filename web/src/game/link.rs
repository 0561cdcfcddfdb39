//! The addresses of the game. Each reader runs this code, so it needs nothing else of the game.

use raft_library::levels;
use raft_sim_classroom::game::{LEVEL_LINK, Move, Solutions};
use raft_sim_engine::share_link::SOLVED_LINK;

/// The address of the map.
pub const MAP: &str = "#play";

/// The part of an address with the moves.
const MOVES: &str = "&moves=";

/// Returns the name or number after `#level=`.
pub fn level(link: &str) -> Option<&str> {
    Solutions::part(link, LEVEL_LINK)
}

/// Returns the name of the shipped level in a link.
pub fn shipped(link: &str) -> Option<&'static str> {
    Some(levels::NAMES[levels::number(level(link)?)? - 1])
}

/// Returns the letters of the moves in a link.
pub fn moves(link: &str) -> &str {
    Solutions::part(link, MOVES).unwrap_or_default()
}

/// Returns true for the address of the map, and for the link with a player's solutions.
pub fn is_map(link: &str) -> bool {
    link.ends_with(MAP) || link.contains(SOLVED_LINK)
}

/// Returns the address of a shipped level after some moves.
pub fn address(name: &str, moves: &[Move]) -> String {
    with_moves(&[LEVEL_LINK, name].concat(), moves)
}

/// Returns the link to a level with some moves.
pub fn with_moves(level: &str, moves: &[Move]) -> String {
    if moves.is_empty() { level.into() } else { [level, MOVES, &Move::write_all(moves)].concat() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_has_its_level_by_name_or_number_and_its_moves() {
        let link = address("two-votes", &Move::read_all("t1s12").expect("moves"));
        assert_eq!((shipped(&link), moves(&link)), (Some("two-votes"), "t1s12"));
        assert_eq!(shipped("https://example.org/#level=4)."), Some("two-votes"));
        assert_eq!((shipped("#level=17"), level("#level=17")), (None, Some("17")));
    }
}
