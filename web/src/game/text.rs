//! The texts of the game.

use raft_core::ServerId;
use raft_sim_classroom::game::{Game, Handling, Move};
use raft_sim_classroom::level::{BrokenRule, RequestCard};
use raft_sim_engine::world::kv_store::Operation;
use raft_sim_picture::text::value as key_value;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

/// The name of the game.
pub const NAME: &str = "You are the network";
/// The idea of the game.
pub const ABOUT: &str = "Nothing moves until you move. One rule of Raft is broken, and you harm a client with it.";
/// The groups of the levels, each with the number of its levels. The map omits any level beyond their sum.
pub const GROUPS: [(&str, usize); 5] =
    [("The moves", 2), ("Counting votes", 4), ("Lost writes", 4), ("The past returns", 4), ("The end", 2)];

/// The words above the goal.
pub const YOUR_GOAL: &str = "You decide what arrives, and when. Your goal:";
/// The same after a win.
pub const SOLVED: &str = "✓ Solved";
/// The heading of the rule of a level.
pub const BROKEN: &str = "The broken rule";
/// The heading of the rule during the replay.
pub const CORRECT: &str = "The rule of Raft";
/// The words for screen readers before the part of the rule that does not count.
pub const NO_LONGER: &str = "no longer";
/// The words before the part that replaces it.
pub const INSTEAD: &str = "but instead";
/// The text in place of the rule.
pub const NONE_BROKEN: &str = "No rule is broken.";

/// The sentence before the first move.
pub const FIRST_MOVE: &str = "Your move: press a button beside a server, or open a message.";
/// The sentence after a move without news.
pub const YOUR_MOVE: &str = "Your move.";
/// The name of the strip under the board.
pub const STRIP: &str = "Your game";
/// The button that takes a move back.
pub const UNDO: &str = "Undo move";
/// The button that takes all moves back.
pub const START_OVER: &str = "Start over";
/// The words before the first written hint, in the middle of a game.
pub const IDEA: &str = "The idea:";
/// The button that shows the next hint.
pub const HINT: &str = "Get a hint";
/// The hint while its search runs.
pub const SEARCHING: &str = "Searching for a win …";
/// The hint for a position from which provably no moves win.
pub const DEAD_END: &str = "This position cannot be won.";
/// The hint for a position from which the search finds no win. There may be one.
pub const NOT_FOUND: &str = "The search finds no win from here.";
/// The sentence after it.
pub const EARLIER_WIN: &str = "It knows one from an earlier position.";
/// The first line of the card of a win.
pub const WON: &str = "You win!";
/// The same after giving up against correct Raft.
pub const FINISHED_GAME: &str = "Game complete!";
/// The way out of a level that a chapter has led to.
pub const TO_COURSE: &str = "Back to the course";
/// The button that ends a level without a solution.
pub const GIVE_UP: &str = "I give up";
/// The button that opens the next level.
pub const NEXT: &str = "Next level";
/// The button that opens the map.
pub const ALL_LEVELS: &str = "All levels";
/// The button that closes the game.
pub const LEAVE: &str = "Leave the game";

/// The button that starts an election.
pub const TIME_OUT: &str = "Time out";
/// The same button of a leader.
pub const HEARTBEAT: &str = "Heartbeat";
/// The reason why a leader has another button.
pub const NO_ELECTION: &str = "A leader starts no election. It must first hear of a newer term.";
/// The effect of the button for all messages. Hints have the same verb.
pub const TALK: &str = "The two servers talk until no message waits.";
/// The button that closes the messages of a link.
pub const CLOSE_PILE: &str = "Close the messages";

/// The button that starts the replay.
pub const REPLAY: &str = "Replay my moves against correct Raft";
/// The button that ends the wait for the replay.
pub const TO_RESULT: &str = "Skip to the result";
/// The button that shows the player's game at the end of the replay.
pub const WITHOUT_RULE: &str = "Show my game";
/// The button that shows the replay again.
pub const WITH_RULE: &str = "Show correct Raft";

/// The first button of the map.
pub const START: &str = "Start the game";
/// The sentence of a map on which all levels are won.
pub const FINISHED: &str =
    "You have finished the game. Each broken rule has harmed a client, and Raft has harmed none.";
/// The name of the link with all wins.
pub const SOLUTIONS: &str = "Link with all your solutions";
/// Its use.
pub const HAND_IN: &str = "Hand it in as your homework, or open it in another browser.";
/// The sentence of a map from a link.
pub const FROM_LINK: &str = "This map shows the solutions in the link. Press a level to see its moves.";
/// The button that stores these solutions.
pub const KEEP: &str = "Keep these solutions in this browser";

/// The title of the share dialog.
pub const SHARE: &str = "Share this level";
/// The name of the link to the level.
pub const LEVEL_LINK: &str = "Link to the level";
/// The warning after a win that the browser does not store.
pub const NOT_STORED: &str = "This browser could not store your win.";
/// The advice after it, before the link with all wins.
pub const COPY_NOW: &str = "Copy the link now to keep your solutions:";
/// The name of the link with the moves so far.
pub const MOVES_LINK: &str = "Link with your moves";
/// The name of the text of the level.
pub const AS_TEXT: &str = "The level as text";

/// The heading of an error in a link.
pub const NO_LINK: &str = "This link could not be opened.";
/// The heading of an error in a file.
pub const UNREADABLE: &str = "This level cannot be read.";
/// The error for the name of a shipped level.
pub const NAME_TAKEN: &str = "A level of the game has this name. Write another name after “level”.";

/// Returns the error for an unknown level.
pub fn no_level(all: usize) -> Text {
    text!("No level has this name. The levels also have the numbers 1 to {all}.", all)
}

/// Returns a mistake with its line.
pub fn mistake(line: u32, what: Text) -> Text {
    text!("Line {line}: {what}.", line, what)
}

/// Returns the title of a level.
pub fn title(number: Option<usize>, title: &str) -> Text {
    let title = Text::from(title.to_owned());
    number.map_or(title.clone(), |n| text!("Level {n}: {title}", n, title))
}

/// Returns a number of moves.
pub fn moves(n: usize) -> Text {
    if n == 1 { "1 move".into() } else { text!("{n} moves", n) }
}

/// Returns the best known number of moves.
pub fn best(n: usize) -> Text {
    text!("best known {n}", n)
}

/// Returns the sentence about the moves of a win.
pub fn score(made: usize, best: Option<usize>, is_guided: bool) -> Text {
    match best {
        Some(n) if n < made && is_guided => {
            text!("The guide took a longer way, to show you the moves. Can you do it in {moves}?", moves = moves(n))
        }
        Some(n) if n < made => text!("Can you do it in {moves}?", moves = moves(n)),
        Some(n) if n == made => "That is the best known number of moves.".into(),
        Some(_) => "That is better than the best known number of moves.".into(),
        None => Text::default(),
    }
}

/// Returns the words before a hint.
pub fn hint(n: usize, all: usize) -> Text {
    text!("Hint {n} of {all}:", n, all)
}

/// Returns a move as advice. The board marks its control.
pub fn advice(game: &Game, next: Move) -> Text {
    let leads = |id| game.world().server(id).is_some_and(|server| server.leads());
    match next {
        Move::Timer(server) if leads(server) => text!("Let {server} send a heartbeat.", server),
        Move::Timer(server) => text!("Time out {server}.", server),
        Move::Crash(server) => text!("Crash {server}.", server),
        Move::Restart(server) => text!("Restart {server}.", server),
        Move::Give { card, to } => {
            text!("Press “{request}” beside {to}.", request = request(&game.level().cards()[card]), to)
        }
        Move::Talk(a, b) => text!("Open a marked message, and deliver all between {a} and {b}.", a, b),
        Move::Message { how, from, to, .. } => text!(
            "Open the messages from {from} to {to}, and press the marked “{button}”.",
            from,
            to,
            button = handling(how)
        ),
        _ => GIVE_UP.into(),
    }
}

/// Returns the length of the win that a hint begins.
pub fn moves_left(n: usize) -> Text {
    if n == 1 { "This move wins.".into() } else { text!("You can win in {n} moves from here.", n) }
}

/// Returns the button that goes back to the position after some moves.
pub fn go_back(n: usize) -> Text {
    if n == 0 { "Go back to the start".into() } else { text!("Go back to move {n}", n) }
}

/// Returns the button that gives a request to a leader.
pub fn request(card: &RequestCard) -> Text {
    match &card.operation {
        Operation::Set { key, value } => text!("Write {write}", write = key_value(key, Some(value))),
        Operation::Get { key } => text!("Read {key}", key = Text::verbatim(key)),
        other => Text::verbatim(other),
    }
}

/// Returns the heading of the messages on a link.
pub fn link(from: ServerId, to: ServerId) -> Text {
    text!("Messages from {from} to {to}", from, to)
}

/// Returns the name of a message among those on its link.
pub fn message(n: usize, all: usize) -> Text {
    text!("Message {n} of {all}", n, all)
}

/// Returns the button that delivers everything between two servers.
pub fn talk(a: ServerId, b: ServerId) -> Text {
    text!("Deliver all between {a} and {b}", a = a.min(b), b = a.max(b))
}

/// Returns the warning for a receiver that is down.
pub fn is_down(server: ServerId) -> Text {
    text!("{server} is down: a message that you deliver now is lost.", server)
}

/// Returns the button for one message.
pub fn handling(how: Handling) -> &'static str {
    match how {
        Handling::Drop => "Drop",
        Handling::Duplicate => "Duplicate",
        _ => "Deliver",
    }
}

/// Returns the heading of the replay.
pub fn replay(n: usize, has_rule: bool) -> Text {
    match (n, has_rule) {
        (0, true) => "Correct Raft, at the start".into(),
        (0, false) => "Your game, at the start".into(),
        (n, true) => text!("Correct Raft, after your move {n}", n),
        (n, false) => text!("Your game, after move {n}", n),
    }
}

/// Returns the section of a rule, and the systems that broke it.
pub fn sources(rule: &BrokenRule) -> Text {
    let section = text!("In the paper: {section}.", section = rule.section);
    let seen = text!("Real systems had this bug: {systems}.", systems = Text::verbatim(&rule.seen));
    Text::sentences([section].into_iter().chain((!rule.seen.is_empty()).then_some(seen)))
}

/// Returns the button of the map that goes on.
pub fn continue_with(n: usize) -> Text {
    text!("Continue with level {n}", n)
}

/// Returns the progress in the game.
pub fn progress(won: usize, all: usize) -> Text {
    text!("{won} of {all} levels won", won, all)
}
