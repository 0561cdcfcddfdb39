//! The statements that change no event: the labels of a run, and the lines of a lesson or a level.
//! They can stand on any line, even above `raft 1`. The parser, the repairs, the completion, the highlighting and the
//! reference all read this table. The statements of every run are in `parse/header.rs` and `parse/action.rs`.
//!
//! A new statement needs a row here, and a field of `Labels`, `LessonLines` or `LevelLines`. `Labels::lines` or
//! `format.rs` writes it, and `tests/it/documents.rs` generates it.

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::{Index, Position, Term};

use super::{DocumentKind, LessonLines, LevelLines, OnLine, PICTURE_MECHANISMS, PICTURE_PARTS, StepButton, StepOption};
use crate::labels::{Labels, MAX_NAME};
use crate::lex::{Line, Result};
use crate::operation::ClientId;
use crate::parse::{ACTIONS, Statement, select};
use crate::pointer::Pointer;
use crate::supplied::Fingerprint;
use crate::{Action, MAX_LOG, MAX_NUMBER, MAX_TEXT, Problem, Which, clean_text};

/// The values of these statements, while the parser collects those of a run.
#[derive(Default)]
pub(crate) struct OwnLines {
    pub(super) labels: Labels,
    /// The `point` lines with their steps. Such a line can stand above its `stop`.
    pub(super) points: Vec<OnLine<(usize, Pointer)>>,
    pub(super) lesson: LessonLines,
    pub(super) level: LevelLines,
}

/// Reads the rest of a line. The last argument is the index of the current step; `None` in the header.
type Read = fn(&mut OwnLines, &mut Line<'_>, Option<usize>) -> Result<()>;

/// The kinds of documents that have a statement, and its parser.
pub(crate) struct ParseOwn {
    pub(crate) kinds: &'static [DocumentKind],
    pub(crate) read: Read,
}

const fn of_any_kind(read: Read) -> ParseOwn {
    ParseOwn { kinds: &[DocumentKind::Scenario, DocumentKind::Lesson, DocumentKind::Level], read }
}

const fn of_kinds_with_stops(read: Read) -> ParseOwn {
    ParseOwn { kinds: &[DocumentKind::Scenario, DocumentKind::Lesson], read }
}

const fn of_scenario(read: Read) -> ParseOwn {
    ParseOwn { kinds: &[DocumentKind::Scenario], read }
}

const fn of_lesson(read: Read) -> ParseOwn {
    ParseOwn { kinds: &[DocumentKind::Lesson], read }
}

const fn of_level(read: Read) -> ParseOwn {
    ParseOwn { kinds: &[DocumentKind::Level], read }
}

/// The maximum length of the name of a level or a detour.
const MAX_LINK_NAME: usize = 40;

/// The goal that only a level has.
pub(crate) const LOST_WRITE: &str = "a saved write is lost";

/// The expected context of a `point` line, for errors.
pub(super) const STOP_ABOVE_POINT: &str = "a step with a \"stop\" above \"point\"";

/// All statements in the order of the reference, which starts its table for lessons and levels at `press`.
///
/// `takes` is more than documentation: the parser and the highlighter compare it with `TEXT` to recognise a free text.
/// The parser also looks for the ending `: TEXT`.
pub(crate) const STATEMENTS: &[Statement<ParseOwn>] = &[
    Statement {
        word: "drawn",
        takes: "",
        does: "Marks a story of the whiteboard: its link opens there, and its pictures have no timers.",
        example: "drawn",
        parse: of_scenario(|own, line, _| set_flag(&mut own.labels.says_drawn, line)),
    },
    Statement {
        word: "starts-at-stop",
        takes: "",
        does: "The story opens at its first stop, unless it has an `about` line.",
        example: "starts-at-stop",
        parse: of_kinds_with_stops(|own, line, _| set_flag(&mut own.labels.starts_at_stop, line)),
    },
    Statement {
        word: "ends-at-stop",
        takes: "",
        does: "If the last step ends with a caption and no question, the story ends there, without waiting for pending work such as a client's retry.",
        example: "ends-at-stop",
        parse: of_kinds_with_stops(|own, line, _| set_flag(&mut own.labels.ends_at_stop, line)),
    },
    Statement {
        word: "name",
        takes: "S1 TEXT",
        does: "The name of a server in pictures and sentences, at most 20 characters. Statements still say `S1`.",
        example: "name S1 Alice",
        parse: of_any_kind(name),
    },
    Statement {
        word: "first-index",
        takes: "N",
        does: "The first index that has a column in the picture. The entries before it are folded.",
        example: "first-index 9",
        parse: of_any_kind(|own, line, _| {
            let index = line.number("an index such as \"first-index 9\"", 1, MAX_LOG as u64)?;
            once(line, own.labels.first_index() > 1)?;
            own.labels.set_first_index(index);
            Ok(())
        }),
    },
    Statement {
        word: "supplied",
        takes: "HASH …",
        does: "The page writes this line for the texts and expectations that come from the library or a search. Each of them is hidden while the run differs from the one that it describes.",
        example: "supplied 5c1d07a29be4f310",
        parse: of_scenario(supplied),
    },
    Statement {
        word: "point",
        takes: "TARGET",
        does: "Under a `stop`: marks a server (`S1`), an entry, or a waiting message (`S1->S2 append`) in its picture. `point messages` chooses the messages that the stop shows.",
        example: "point entry 3 term 2",
        parse: of_kinds_with_stops(point),
    },
    Statement {
        word: "show",
        takes: "PART …",
        does: "The only parts of Raft that the picture shows, besides servers, clients and walls.",
        example: "show roles logs",
        parse: of_kinds_with_stops(show),
    },
    Statement {
        word: "press",
        takes: "TEXT",
        does: "The words on the button of this stop.",
        example: "press Crash S1",
        parse: of_lesson(|own, line, step| button(line, step).map(|button| own.lesson.buttons.push(button))),
    },
    Statement {
        word: "switch",
        takes: "TEXT",
        does: "The button that ends this run of a lesson, and begins the next one.",
        example: "switch Ask a majority",
        parse: of_lesson(|own, line, step| {
            let mut button = button(line, step)?;
            button.value.is_switch = true;
            own.lesson.buttons.push(button);
            Ok(())
        }),
    },
    Statement {
        word: "option",
        takes: "NAME: TEXT",
        does: "A wrong rule that the reader can choose instead of the switch of this stop. It leads to the detour with this name.",
        example: "option deputy: Make S2 the deputy",
        parse: of_lesson(option),
    },
    Statement {
        word: "detour",
        takes: "NAME",
        does: "Begins the runs of a wrong rule. They have their own header and steps, up to the next detour.",
        example: "detour deputy",
        parse: of_lesson(|own, line, _| {
            let name = link_name(line, "a name of small letters, digits and hyphens such as \"detour deputy\"")?;
            own.lesson.detour = Some(OnLine { line: line.number, value: name });
            Ok(())
        }),
    },
    Statement {
        word: "price",
        takes: "TEXT",
        does: "Makes the rule of this detour a trade-off: it ends with “works, at a price” and this text.",
        example: "price The clocks must be reliable.",
        parse: of_lesson(price),
    },
    Statement {
        word: "control",
        takes: "",
        does: "Marks the last run of a detour as its control run, in which the right rule meets the same faults. The reader may watch its stops.",
        example: "control",
        parse: of_lesson(|own, line, _| {
            once(line, own.lesson.control.replace(OnLine { line: line.number, value: () }).is_some())
        }),
    },
    Statement {
        word: "only",
        takes: "RUN … STATEMENT",
        does: "A line, or a whole step, that only these runs of a lesson have.",
        example: "only 1 bug double-vote",
        // The parser has already taken the first `only` of the line.
        parse: of_lesson(|_, line, _| Err(line.error_at_start(Problem::Twice("the word")))),
    },
    Statement {
        word: "level",
        takes: "NAME",
        does: "Makes the text a level of the game, with this name in links.",
        example: "level two-votes",
        parse: of_level(level),
    },
    Statement {
        word: "broken",
        takes: "TEXT",
        does: "The broken rule of a level in words.",
        example: "broken A server votes [once in a term|for everybody].",
        parse: of_level(|own, line, _| {
            let sentence = OnLine { line: line.number, value: sentence(line)? };
            once(line, own.level.broken_rule.replace(sentence).is_some())
        }),
    },
    Statement {
        word: "card",
        takes: "REQUEST",
        does: "A request that the player can give to a leader, once.",
        example: "card write x=1 by C1",
        parse: of_level(card),
    },
    Statement {
        word: "goal",
        takes: LOST_WRITE,
        does: "The player must lose a write that was saved.",
        example: "goal a saved write is lost",
        parse: of_level(|own, line, _| {
            LOST_WRITE.split(' ').try_for_each(|word| line.want_word(word, "\"goal a saved write is lost\""))?;
            set_flag(&mut own.level.goal_is_lost_write, line)
        }),
    },
    Statement {
        word: "best",
        takes: "N",
        does: "The least known number of moves that win the level.",
        example: "best 4",
        parse: of_level(|own, line, _| {
            let moves = line.number("a number of moves such as \"best 4\"", 1, u32::MAX.into())?;
            once(line, own.level.fewest_moves.replace(moves as usize).is_some())
        }),
    },
    Statement {
        word: "solution",
        takes: "MOVES",
        does: "The moves of a win, as after \"&moves=\" in its link. The hints steer towards it.",
        example: "solution w11s12t3s23",
        parse: of_level(|own, line, _| {
            const WHAT: &str = "the moves in the link of a win such as \"solution w11s12t3s23\"";
            let moves = line.want(WHAT)?;
            if !moves.text.bytes().all(|byte| byte.is_ascii_alphanumeric()) {
                return Err(line.error(moves, Problem::Expected(WHAT)));
            }
            once(line, own.level.solution.replace(OnLine { line: line.number, value: moves.text.into() }).is_some())
        }),
    },
    Statement {
        word: "give-up",
        takes: "",
        does: "Giving up ends the level, and counts as a win.",
        example: "give-up",
        parse: of_level(|own, line, _| match line.peek() {
            Some(word) => Err(line.error(word, Problem::Expected("the end of the line (write a text after \"won\")"))),
            None => set_flag(&mut own.level.can_give_up, line),
        }),
    },
    Statement {
        word: "guide",
        takes: "ACTION: TEXT",
        does: "The next move that the level suggests, with its sentence.",
        example: "guide timeout S1: Time out S1.",
        parse: of_level(guide),
    },
    Statement {
        word: "hint",
        takes: "TEXT",
        does: "A hint for the player. The weakest one comes first.",
        example: "hint Only a leader takes a write.",
        parse: of_level(|own, line, _| sentence(line).map(|hint| own.level.hints.push(hint))),
    },
    Statement {
        word: "won",
        takes: "TEXT",
        does: "A sentence that the player reads after a win.",
        example: "won Two leaders share a term.",
        parse: of_level(|own, line, _| sentence(line).map(|sentence| own.level.won.push(sentence))),
    },
    Statement {
        word: "teaches",
        takes: "TEXT",
        does: "The lesson of a level in one sentence, which a win shows first.",
        example: "teaches Two majorities share a server.",
        parse: of_level(|own, line, _| {
            let sentence = sentence(line)?;
            once(line, own.level.teaches.replace(sentence).is_some())
        }),
    },
];

/// Returns the row for a line, and the line after its first word; `None` for a statement of every run.
pub(crate) fn find(mut line: Line<'_>) -> Option<(&'static Statement<ParseOwn>, Line<'_>)> {
    let row = Statement::find(STATEMENTS, line.take()?.text)?;

    // Scenarios have statements that start with `point` and `goal`, too.
    let mut ahead = line;
    let is_own = match row.word {
        "point" => !ahead.take_if("messages"),
        // `a` alone can be a key: `goal a = 1`.
        "goal" => ahead.take()?.text == "a" && ahead.take_if("saved"),
        _ => true,
    };
    is_own.then_some((row, line))
}

/// Returns the first words of the statements that a kind of document has.
pub(crate) fn words(kind: DocumentKind) -> impl Iterator<Item = &'static str> {
    STATEMENTS.iter().filter(move |row| row.parse.kinds.contains(&kind)).map(|row| row.word)
}

/// Refuses a statement that an earlier line has given.
fn once(line: &Line<'_>, was_given: bool) -> Result<()> {
    if was_given { Err(line.error_at_start(Problem::Twice("the line"))) } else { Ok(()) }
}

fn set_flag(flag: &mut bool, line: &Line<'_>) -> Result<()> {
    once(line, *flag)?;
    *flag = true;
    Ok(())
}

fn sentence(line: &mut Line<'_>) -> Result<String> {
    text(line, "a text")
}

/// Takes the rest of the line. Stored lessons and levels can have control characters here, which count as spaces.
fn text(line: &mut Line<'_>, what: &'static str) -> Result<String> {
    let text = clean_text(&line.take_text_or_empty(MAX_TEXT)?, MAX_TEXT);
    if text.is_empty() { Err(line.error_here(Problem::Expected(what))) } else { Ok(text) }
}

fn supplied(own: &mut OwnLines, line: &mut Line<'_>, _: Option<usize>) -> Result<()> {
    const WHAT: &str = "a hash of 16 hexadecimal digits";

    once(line, !own.labels.supplied.is_empty())?;
    while own.labels.supplied.is_empty() || line.peek().is_some() {
        let word = line.want(WHAT)?;
        let fingerprint = Fingerprint::parse(word.text).ok_or_else(|| line.error(word, Problem::Expected(WHAT)))?;
        own.labels.supplied.push(fingerprint);
    }
    Ok(())
}

fn name(own: &mut OwnLines, line: &mut Line<'_>, _: Option<usize>) -> Result<()> {
    // A later step can add the server.
    let (word, server) = line.new_server()?;
    if own.labels.own_name(server).is_some() {
        return Err(line.error(word, Problem::Twice("the name of")));
    }

    let taken = line.error_here(Problem::Twice("the name"));
    own.labels.set_name(server, &line.take_text(MAX_NAME)?).map_err(|_| taken)
}

fn point(own: &mut OwnLines, line: &mut Line<'_>, step: Option<usize>) -> Result<()> {
    const WHAT: &str = "one target such as \"point entry 3 term 2\"";
    let step = step.ok_or_else(|| line.error_at_start(Problem::Expected(STOP_ABOVE_POINT)))?;
    once(line, own.points.iter().any(|point| point.value.0 == step))?;

    let target = line.peek().ok_or_else(|| line.error_here(Problem::Expected(WHAT)))?;
    let pointer = if line.take_if("entry") {
        let index = Index(line.number(WHAT, 1, MAX_NUMBER)?);
        line.want_word("term", WHAT)?;
        Pointer::Entry(Position { index, term: Term(line.number(WHAT, 0, MAX_NUMBER)?) })
    } else if target.text.contains("->") {
        let message = select(line)?;
        if message.which == Which::All {
            return Err(line.error_from(target, Problem::Expected(WHAT)));
        }
        Pointer::Message(message)
    } else {
        Pointer::Server(line.server()?)
    };

    own.points.push(OnLine { line: line.number, value: (step, pointer) });
    Ok(())
}

fn show(own: &mut OwnLines, line: &mut Line<'_>, _: Option<usize>) -> Result<()> {
    let parts = own.labels.show.get_or_insert_default();
    while let Some(word) = line.take() {
        let known = || PICTURE_PARTS.into_iter().chain(PICTURE_MECHANISMS.map(|(word, _)| word));
        let part = known().find(|part| *part == word.text);
        parts.push(part.ok_or_else(|| line.unknown(word, Problem::OneOf(known().collect()), known()))?);
    }
    Ok(())
}

fn button(line: &mut Line<'_>, step: Option<usize>) -> Result<OnLine<StepButton>> {
    let step = step.ok_or_else(|| line.error_at_start(Problem::Expected("a step with a \"stop\" above a button")))?;
    let words = text(line, "the text of a button such as \"press Crash S1\"")?;
    Ok(OnLine { line: line.number, value: StepButton { step, words, is_switch: false } })
}

fn option(own: &mut OwnLines, line: &mut Line<'_>, step: Option<usize>) -> Result<()> {
    const WHAT: &str = "the name of a detour with the text of its button such as \"option deputy: Make S2 the deputy\"";
    let step = step.ok_or_else(|| line.error_at_start(Problem::Expected("a step with a \"stop\" above a button")))?;

    let mut before_colon = line.take_until(':');
    let detour = link_name(
        &mut before_colon,
        "a name of small letters, digits and hyphens such as \"option deputy: Make S2 the deputy\"",
    )?;
    before_colon.end().map_err(|_| before_colon.error_here(Problem::Expected(WHAT)))?;

    own.lesson.options.push(OnLine { line: line.number, value: StepOption { step, detour, words: text(line, WHAT)? } });
    Ok(())
}

fn price(own: &mut OwnLines, line: &mut Line<'_>, _: Option<usize>) -> Result<()> {
    let sentence = OnLine { line: line.number, value: sentence(line)? };
    once(line, own.lesson.price.replace(sentence).is_some())
}

fn level(own: &mut OwnLines, line: &mut Line<'_>, _: Option<usize>) -> Result<()> {
    let name = link_name(line, "a name of small letters, digits and hyphens such as \"level two-votes\"")?;
    once(line, own.level.name.replace(OnLine { line: line.number, value: name }).is_some())
}

/// Takes a name that can be part of a URL.
fn link_name(line: &mut Line<'_>, what: &'static str) -> Result<String> {
    let name = line.want(what)?;
    let is_allowed = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
    // A link can also name a built-in level by its number, and the word "end" is reserved there.
    let is_unambiguous = name.text.starts_with(|first: char| first.is_ascii_lowercase()) && name.text != "end";
    if !is_unambiguous || name.text.len() > MAX_LINK_NAME || !name.text.bytes().all(is_allowed) {
        return Err(line.error(name, Problem::Expected(what)));
    }
    Ok(name.text.into())
}

fn card(own: &mut OwnLines, line: &mut Line<'_>, _: Option<usize>) -> Result<()> {
    const WHAT: &str = "a request without a server such as \"card write x=1 by C1\"";
    let start = line.peek().ok_or_else(|| line.error_here(Problem::Expected(WHAT)))?;
    let Action::Request { operation, to: None, by } = action(line, WHAT)? else {
        return Err(line.error_from(start, Problem::Expected(WHAT)));
    };
    own.level.cards.push(OnLine { line: line.number, value: (by.unwrap_or(ClientId(1)), operation) });
    Ok(())
}

fn guide(own: &mut OwnLines, line: &mut Line<'_>, _: Option<usize>) -> Result<()> {
    const WHAT: &str = "a move with its sentence such as \"guide timeout S1: Time out S1.\"";
    let mut before_colon = line.take_until(':');
    let action = action(&mut before_colon, WHAT)?;
    before_colon.end().map_err(|_| before_colon.error_here(Problem::Expected(WHAT)))?;

    own.level.guide.push(OnLine { line: line.number, value: (action, text(line, WHAT)?) });
    Ok(())
}

/// Takes a single action.
fn action(line: &mut Line<'_>, what: &'static str) -> Result<Action> {
    let word = line.want(what)?;
    let unknown = || line.unknown(word, Problem::Expected(what), ACTIONS.iter().map(|row| row.word));
    let mut actions = Statement::find(ACTIONS, word.text).ok_or_else(unknown)?.parse.run(line)?;

    // A statement about a site can be several actions.
    match actions.pop() {
        Some(action) if actions.is_empty() => Ok(action),
        _ => Err(line.error_from(word, Problem::Expected(what))),
    }
}
