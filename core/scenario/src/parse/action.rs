//! The parser of actions.

use alloc::format;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use raft_core::Time;

use super::{Statement, predicate, within};
use crate::ast::{Action, Heal, MessageKind, Reconfiguration, Select, Which, Who};
use crate::clock::Pace;
use crate::error::{ParseError, Problem};
use crate::keywords;
use crate::keywords::KINDS;
use crate::lex::{Line, Link, Result, Word};
use crate::operation::{ClientId, Operation, Token};
use crate::settings::parse::parse_set;
use crate::{MAX_TEXT, MAX_TITLE};

/// The syntax after the word of an action, and the resulting action.
pub(crate) enum Parse {
    Who(fn(Who) -> Action),
    /// A server, or each server of a site.
    Each(fn(Who) -> Action),
    /// A server, each server of a site, or a client.
    EachOrClient(fn(Who) -> Action, fn(ClientId) -> Action),
    Select(fn(Select) -> Action),
    /// A text with its maximum length.
    Text(usize, fn(String) -> Action),
    TextOrEmpty(usize, fn(String) -> Action),
    Other(fn(&mut Line<'_>) -> Result<Action>),
    Set,
}

impl Parse {
    /// Parses the rest of the line. A site gives one action for each server, and a setting one for each of its scopes.
    pub(crate) fn run(&self, line: &mut Line<'_>) -> Result<Vec<Action>> {
        let action = match self {
            Parse::Who(action) => action(line.who()?),
            Parse::Each(action) => return Ok(line.who_or_site()?.into_iter().map(action).collect()),
            Parse::EachOrClient(of_server, of_client) => match line.take_client()? {
                Some(client) => of_client(client),
                None => return Parse::Each(*of_server).run(line),
            },
            Parse::Select(action) => action(select(line)?),
            Parse::Text(max, action) => action(line.take_text(*max)?),
            Parse::TextOrEmpty(max, action) => action(line.take_text_or_empty(*max)?),
            Parse::Other(parse) => parse(line)?,
            Parse::Set => return Ok(parse_set(line)?.into_iter().map(Action::Set).collect()),
        };
        Ok(Vec::from([action]))
    }
}

const MAX_LOST_ENTRIES: u64 = 1_000_000;

/// The syntax of a selection of messages.
const MESSAGES: &str = "all [KIND], or S1->S2 [KIND or all] [all or #N]";

/// All actions in the order of the reference.
pub(crate) const ACTIONS: &[Statement<Parse>] = &[
    Statement {
        word: "timeout",
        takes: "S1",
        does: "The server times out: its election timer expires now.",
        example: "timeout S1",
        parse: Parse::Who(Action::Timeout),
    },
    Statement {
        word: "heartbeat",
        takes: "S1",
        does: "The leader sends a heartbeat now.",
        example: "heartbeat leader",
        parse: Parse::Who(Action::Heartbeat),
    },
    Statement {
        word: "snapshot",
        takes: "S1",
        does: "The server takes a snapshot. The snapshot replaces its applied log entries.",
        example: "snapshot S1",
        parse: Parse::Who(Action::Snapshot),
    },
    Statement {
        word: "transfer",
        takes: "to S3 [via S1]",
        does: "The leader transfers its leadership to this server.",
        example: "transfer to S3 via S1",
        parse: Parse::Other(|line| {
            line.want_word("to", "\"to\" and a server")?;
            Ok(Action::Transfer { to: line.who()?, via: via(line)? })
        }),
    },
    Statement {
        word: "reconfigure",
        takes: "S1 S2 … [learners S4 …] [via S1]",
        does: "Changes the voters and learners of the cluster. A change of more than one voter uses joint consensus. An unknown server starts with an empty disk.",
        example: "reconfigure S1 S2 S3 learners S4",
        parse: Parse::Other(|line| {
            line.admit_newcomers()?;
            let voters = predicate::servers(line)?;

            let start = *line;
            let learners = if line.take_if("learners") { predicate::servers(line)? } else { Vec::new() };
            require_disjoint(&learners, &voters, start)?;
            reconfigure(Reconfiguration::Become { voters, learners }, line)
        }),
    },
    Statement {
        word: "add",
        takes: "S6 [via S1]",
        does: "Adds a server. It is a learner until it has caught up, and then a voter. An unknown server starts with an empty disk. Without `via`, it waits until a leader can accept it.",
        example: "add S1 via leader",
        parse: Parse::Other(|line| {
            line.admit_newcomers()?;
            reconfigure(Reconfiguration::Add(line.who()?), line)
        }),
    },
    Statement {
        word: "remove",
        takes: "S2 [via S1]",
        does: "Removes a server from the cluster.",
        example: "remove S2",
        parse: Parse::Other(|line| reconfigure(Reconfiguration::Remove(line.who()?), line)),
    },
    Statement {
        word: "promote",
        takes: "S6 [via S1]",
        does: "Makes a learner a voter as soon as it has caught up.",
        example: "promote S2",
        parse: Parse::Other(|line| reconfigure(Reconfiguration::Promote(line.who()?), line)),
    },
    Statement {
        word: "crash",
        takes: "S1, or a site",
        does: "The server crashes. Only its disk survives.",
        example: "crash leader",
        parse: Parse::Each(Action::Crash),
    },
    Statement {
        word: "restart",
        takes: "S1, or a site",
        does: "The server restarts from its disk.",
        example: "restart S1",
        parse: Parse::Each(Action::Restart),
    },
    Statement {
        word: "pause",
        takes: "S1, a site, or C1",
        does: "The server or the client is paused and keeps its memory.",
        example: "pause S1",
        parse: Parse::EachOrClient(Action::Pause, Action::PauseClient),
    },
    Statement {
        word: "resume",
        takes: "S1, a site, or C1",
        does: "The paused server or client continues. It does not notice that it was paused. A running server restarts the timers that are longer than its settings now allow.",
        example: "resume S1",
        parse: Parse::EachOrClient(Action::Resume, Action::ResumeClient),
    },
    Statement {
        word: "clock",
        takes: "S1 xN",
        does: "Sets the server's clock speed, x0.01 to x100 (normal: x1). Running timers follow it too.",
        example: "clock S1 x1.5",
        parse: Parse::Other(|line| {
            let who = line.who()?;
            let word = line.want("a clock speed such as x1.5")?;
            let pace = Pace::parse(word.text)
                .ok_or_else(|| line.error(word, Problem::Expected("a clock speed from x0.01 to x100, such as x1.5")))?;
            Ok(Action::Clock(who, pace))
        }),
    },
    Statement {
        word: "wipe",
        takes: "S1, or a site",
        does: "Erases the disk of the server. A running server crashes first.",
        example: "wipe S1",
        parse: Parse::Each(Action::Wipe),
    },
    Statement {
        word: "lose",
        takes: "S1 last N",
        does: "Removes the last N entries from the disk of the server. A running server crashes first.",
        example: "lose S1 last 2",
        parse: Parse::Other(|line| {
            let who = line.who()?;
            line.want_word("last", "\"last\" and a number of entries")?;
            let last = line.number("a number of entries", 1, MAX_LOST_ENTRIES)?;
            Ok(Action::Lose { who, last: u32::try_from(last).expect("no more than the bound") })
        }),
    },
    Statement {
        word: "forget-vote",
        takes: "S1",
        does: "Removes the vote from the disk of the server. Its term stays. A running server crashes first.",
        example: "forget-vote S1",
        parse: Parse::Who(Action::ForgetVote),
    },
    Statement {
        word: "force-new-cluster",
        takes: "S1",
        does: "Restarts the server as the only member, with its whole log, like etcd's `--force-new-cluster` or Consul's `peers.json`. Use it only after losing a majority for good: entries that only the lost servers have are gone. If they return and elect a leader, there are two clusters; if they reach this server first, they learn that they were removed.",
        example: "force-new-cluster S1",
        parse: Parse::Who(Action::ForceNewCluster),
    },
    Statement {
        word: "cut",
        takes: "S1->S2 or S1-S2",
        does: "Cuts a link in one direction (`->`) or both (`-`).",
        example: "cut S1->S2",
        parse: Parse::Other(|line| {
            let Link { from, to, both } = line.link()?;
            Ok(Action::Cut { from, to, both })
        }),
    },
    Statement {
        word: "heal",
        takes: "[S1->S2 or S1-S2]",
        does: "Heals this link, or all links.",
        example: "heal S1-S2",
        parse: Parse::Other(|line| {
            if line.peek().is_none() {
                return Ok(Action::Heal(Heal::All));
            }
            let Link { from, to, both } = line.link()?;
            Ok(Action::Heal(Heal::Link { from, to, both }))
        }),
    },
    Statement {
        word: "partition",
        takes: "S1 S2 | S3 S4 S5",
        does: "Partitions the network into these groups. A group can name sites. All servers that are not listed form one more group.",
        example: "partition S1 S2 | S3 S4 S5",
        parse: Parse::Other(partition),
    },
    Statement {
        word: "isolate",
        takes: "S1",
        does: "Cuts all links of the server.",
        example: "isolate leader",
        parse: Parse::Other(|line| {
            if line.peek().is_some_and(|word| line.site(word.text).is_some()) {
                return Err(line.error_here(Problem::Expected("one server (\"partition\" separates a site)")));
            }
            line.who().map(Action::Isolate)
        }),
    },
    Statement {
        word: "set",
        takes: "NAME VALUE [on S1->S2, S1-S2, S3 or a site]",
        does: "Changes a setting. It applies from now on.",
        example: "set loss 20% on S1->S2",
        parse: Parse::Set,
    },
    Statement {
        word: "hold",
        takes: MESSAGES,
        does: "The network holds each matching message that is sent after this action. With `#N`, it holds one message that is already in flight.",
        example: "hold S1->S2 append",
        parse: Parse::Select(Action::Hold),
    },
    Statement {
        word: "release",
        takes: MESSAGES,
        does: "Ends `hold` for matching messages. The held messages continue. With `#N`, only one held message continues.",
        example: "release S1->S2 append",
        parse: Parse::Select(Action::Release),
    },
    Statement {
        word: "deliver",
        takes: MESSAGES,
        does: "Delivers the message now.",
        example: "deliver S1->S2 append all",
        parse: Parse::Select(Action::Deliver),
    },
    Statement {
        word: "drop",
        takes: MESSAGES,
        does: "Drops the message.",
        example: "drop S1->S2 vote",
        parse: Parse::Select(Action::Drop),
    },
    Statement {
        word: "duplicate",
        takes: MESSAGES,
        does: "Duplicates the message: it arrives twice.",
        example: "duplicate C1->S1 request #2",
        parse: Parse::Select(Action::Duplicate),
    },
    Statement {
        word: "settle",
        takes: "[S1 S2 …]",
        does: "Delivers all messages between these servers, and their replies, until none is left. The default is all servers.",
        example: "settle S1 S2",
        parse: Parse::Other(|line| {
            if line.peek().is_none() {
                return Ok(Action::Settle(Vec::new()));
            }
            predicate::servers(line).map(Action::Settle)
        }),
    },
    Statement {
        word: "write",
        takes: "x=1 [ttl 10s] [token KEY] [to S1] [by C1]",
        does: "A client sets a key. Without `to`, it finds the leader by itself. With `ttl`, the key expires after this time. With `token`, the client sends the fencing token of its lock KEY, and the servers reject the write if the lock expired or another client has it.",
        example: "write x=1 to S1 by C1",
        parse: Parse::Other(|line| {
            let key = line.key()?;
            line.want_word("=", "a write such as x=1")?;
            request(Operation::Set { key, value: line.value()? }, line)
        }),
    },
    Statement {
        word: "read",
        takes: "x [from S1] [by C1]",
        does: "A client reads a key.",
        example: "read x from S1",
        parse: Parse::Other(|line| request(Operation::Get { key: line.key()? }, line)),
    },
    Statement {
        word: "cas",
        takes: "x 1 2 [to S1] [by C1]",
        does: "Compare-and-set: if the key has the first value, it gets the second.",
        example: "cas x 1 2",
        parse: Parse::Other(|line| {
            request(Operation::Cas { key: line.key()?, expected: line.value()?, value: line.value()? }, line)
        }),
    },
    Statement {
        word: "append",
        takes: "x abc [to S1] [by C1]",
        does: "A client appends text to the value of a key.",
        example: "append x abc",
        parse: Parse::Other(|line| request(Operation::Append { key: line.key()?, value: line.value()? }, line)),
    },
    Statement {
        word: "delete",
        takes: "x [to S1] [by C1]",
        does: "A client removes a key.",
        example: "delete x by C1",
        parse: Parse::Other(|line| request(Operation::Delete { key: line.key()? }, line)),
    },
    Statement {
        word: "lock",
        takes: "KEY ttl 10s [to S1] [by C1]",
        does: "A client takes a lock: if the key has no value, its value becomes the name of the client. The lock expires after this time, unless its client takes it again before.",
        example: "lock job ttl 10s by C1",
        parse: Parse::Other(|line| {
            let key = line.key()?;
            line.want_word("ttl", "the time to live of the lock, such as \"ttl 10s\"")?;
            // `request` replaces the owner by the client after `by`.
            request(Operation::Lock { key, owner: ClientId(1), ttl: line.time(MIN_TTL)? }, line)
        }),
    },
    Statement {
        word: "retry",
        takes: "C1",
        does: "A client retries its last request with the same serial number.",
        example: "retry C1",
        parse: Parse::Other(|line| line.client().map(Action::Retry)),
    },
    Statement {
        word: "note",
        takes: "TEXT",
        does: "Shows a text to the reader. Play continues.",
        example: "note S1 leads now",
        parse: Parse::Text(MAX_TEXT, Action::Note),
    },
    Statement {
        word: "stop",
        takes: "[TEXT]",
        does: "Pauses play until the reader continues.",
        example: "stop Who can still win?",
        parse: Parse::TextOrEmpty(MAX_TEXT, Action::stop),
    },
    Statement {
        word: "ask",
        takes: "[all|order] \"QUESTION\" ANSWER … (RIGHT …), or = PREDICATE, or text \"QUESTION\"",
        does: "Pauses and asks a question. Each answer is a word or quoted text, with the right ones in parentheses. `ask all` requires exactly the right answers, and `ask order` shuffles your answers for the reader to sort. With `= PREDICATE`, the answer is yes if the predicate holds before the next `stop` or `ask`, or the end. A wrong answer can have a condition, `S1 {S1 is leader}`, and the page then offers a run in which it is right. `ask text` takes up to 2,000 characters, which the reader's run stores after `=`.",
        example: "ask \"Who can win the next election?\" S1 S2 (S3 S4 S5)",
        parse: Parse::Other(super::ask::ask),
    },
    Statement {
        word: "because",
        takes: "TEXT",
        does: "The reason for the right answer, on the line after `ask`. It appears after any answer, or once the run has decided the answer.",
        example: "because S1 and S2 lack a committed entry",
        parse: Parse::Text(MAX_TEXT, Action::Because),
    },
    Statement {
        word: "new-stop",
        takes: "",
        does: "Begins another stop of the story. Without it, texts with no action and no time between them form one stop.",
        example: "new-stop",
        parse: Parse::Other(|_| Ok(Action::NewStop)),
    },
    Statement {
        word: "mark",
        takes: "NAME",
        does: "Marks a place on the timeline.",
        example: "mark the split",
        parse: Parse::Text(MAX_TITLE, Action::Mark),
    },
    Statement {
        word: "expect",
        takes: "PREDICATE [within TIME]",
        does: "Checks a predicate, either at once or within the given time.",
        example: "expect one leader within 2s",
        parse: Parse::Other(|line| {
            let start = *line;
            let predicate = predicate::parse(line)?;
            let within = within(line)?;
            if within.is_some() && predicate.looks_back() {
                return Err(start.error_here(Problem::LooksBack));
            }
            Ok(Action::Expect { predicate, within })
        }),
    },
];

/// Parses `[via S1]`.
fn via(line: &mut Line<'_>) -> Result<Option<Who>> {
    if line.take_if("via") { line.who().map(Some) } else { Ok(None) }
}

fn reconfigure(change: Reconfiguration, line: &mut Line<'_>) -> Result<Action> {
    Ok(Action::Reconfigure { change, via: via(line)? })
}

/// Refuses a server of `group` that `others` have too. The group starts at `start`.
fn require_disjoint(group: &[Who], others: &[Who], start: Line<'_>) -> Result<()> {
    let Some(who) = group.iter().find(|who| others.contains(who)) else { return Ok(()) };
    Err(super::with_found(&format!("{who}"), start.error_here(Problem::Twice("the server"))))
}

fn partition(line: &mut Line<'_>) -> Result<Action> {
    let mut groups: Vec<Vec<Who>> = vec![];
    loop {
        let start = *line;
        let group = predicate::servers(line)?;
        require_disjoint(&group, &groups.concat(), start)?;
        groups.push(group);

        if !line.take_if("|") {
            return Ok(Action::Partition(groups));
        }
    }
}

/// Parses `all [KIND]` or `S1->S2 [KIND|all] [all|#N]`.
pub(crate) fn select(line: &mut Line<'_>) -> Result<Select> {
    if line.take_if("all") {
        let kind = kind(line)?;
        return Ok(Select { link: None, kind, which: Which::All });
    }

    let link = Some(line.route()?);
    let kind = kind(line)?;

    // For messages of any kind, `all` can stand for the kind, the number, or both.
    let says_all = line.take_if("all");
    if let Some((word, nth)) = line.take_nth()? {
        if says_all && kind.is_some() {
            return Err(line.error(word, Problem::Unclear(vec!["all".into(), word.text.into()])));
        }
        return Ok(Select { link, kind, which: Which::Nth(nth) });
    }

    // `S1->S2 all all` means the same as `S1->S2 all`.
    if says_all && kind.is_none() {
        line.take_if("all");
    }
    Ok(Select { link, kind, which: if says_all { Which::All } else { Which::Oldest } })
}

/// Parses `[KIND]`, and leaves `all` to the caller.
fn kind(line: &mut Line<'_>) -> Result<Option<MessageKind>> {
    let Some(word) = line.peek().filter(|word| word.text != "all") else { return Ok(None) };
    line.take();

    let unknown = || line.unknown(word, Problem::Unknown("kind of message"), keywords::names(KINDS));
    keywords::find(KINDS, word.text).map(Some).ok_or_else(unknown)
}

/// The shortest time to live of a key.
const MIN_TTL: Time = Time::millis(1);

/// Parses `[to S1] [by C1]` in any order, and after a write also `[ttl 10s] [token KEY]`. `from` is the same as `to`.
fn request(operation: Operation, line: &mut Line<'_>) -> Result<Action> {
    let mut to = None;
    let mut by = None;
    let mut ttl = None;
    let mut token = None;

    let is_write = matches!(operation, Operation::Set { .. });
    while let Some(word) = line.take() {
        match word.text {
            "ttl" if is_write && ttl.is_none() => ttl = Some(line.time(MIN_TTL)?),
            "token" if is_write && token.is_none() => token = Some(Token { key: line.key()?, index: None }),
            "ttl" | "token" if is_write => return Err(line.error(word, Problem::Twice("the word"))),
            "to" | "from" if to.is_none() => to = Some(line.who()?),
            "by" if by.is_none() => by = Some(line.client()?),
            "to" | "from" | "by" => return Err(line.error(word, Problem::Twice("the word"))),
            _ => return Err(unknown_clause(&operation, line, word)),
        }
    }

    let operation = match operation.by(by.unwrap_or(ClientId(1))) {
        Operation::Set { key, value } if ttl.is_some() || token.is_some() => {
            Operation::SetWith { key, value, ttl, token }
        }
        other => other,
    };
    Ok(Action::Request { operation, to, by })
}

/// Returns the error for a word that a request cannot have. It suggests `to` for `via`, and `to S1` for `S1`.
fn unknown_clause(operation: &Operation, line: &Line<'_>, word: Word<'_>) -> ParseError {
    let preposition = if operation.is_read() { "from" } else { "to" };
    let is_write = matches!(operation, Operation::Set { .. });

    let nearest = match word.text {
        "via" | "on" | "at" => preposition.into(),
        text if text == "leader" || text.starts_with('S') => format!("{preposition} {text}"),
        _ if is_write => return line.unknown(word, Problem::Leftover, ["to", "from", "by", "ttl", "token"]),
        _ => return line.unknown(word, Problem::Leftover, ["to", "from", "by"]),
    };
    ParseError { nearest: Some(nearest), ..line.error(word, Problem::Leftover) }
}
