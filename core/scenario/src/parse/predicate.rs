//! The parser of conditions. `not` binds before `and`, and `and` before `or`.

use alloc::boxed::Box;
use alloc::format;
use alloc::vec;
use alloc::vec::Vec;

use raft_core::compact;
use raft_core::{Index, Position, Term, Time};

use crate::error::{ParseError, Problem};
use crate::keywords;
use crate::keywords::{AFTER_SERVER, COMPARISONS, FIELDS, STATES};
use crate::lex::{Line, Result, Word};
use crate::nodes::Who;
use crate::operation::ClientId;
use crate::predicate::{Compare, Got, On, Predicate, State, all_of, any_of};
use crate::property::SafetyProperty;
use crate::units::number;
use crate::{MAX_CONDITIONS, MAX_LOG, MAX_NUMBER, MAX_SERVERS};

/// The description of a condition in errors.
const A_CONDITION: &str = "a condition such as \"S1 is leader\"";

/// All forms of a condition, each with its meaning and an example.
pub(crate) const PREDICATES: &[(&str, &str, &str)] = &[
    ("S1 is STATE", "The server is in this state.", "S1 is leader"),
    ("leader", "At least one server is leader.", "leader"),
    ("no leader", "No server is leader.", "no leader"),
    ("one leader", "Exactly one server is leader.", "one leader"),
    ("leader is S1", "This server is leader, and no other leader has a higher term.", "leader is S1"),
    ("S1 follows S2", "The first server is a follower of the second.", "S2 follows S1"),
    ("S1 term = N", "The current term of the server.", "S1 term >= 3"),
    ("S1 commit = N", "The commit index of the server.", "S1 commit >= 4"),
    ("S1 applied = N", "The index of the last entry that the server has applied.", "S1 applied = 4"),
    ("S1 vote = S2 or none", "The server's vote in its current term.", "S1 vote = none"),
    (
        "votes = N N …",
        "The votes of each candidate in the newest term, the most first. `votes = 2 2` is a split vote of four servers.",
        "votes = 2 2",
    ),
    (
        "S1 log = N N … or none",
        "The terms of the server's log entries from index 1. In a comparison, the first different term decides.",
        "S1 log = 1 1 2",
    ),
    (
        "S1 last = INDEX@TERM",
        "The last entry of the server's log; 0@0 for an empty log. Comparisons look at the term first.",
        "S1 last >= 4@2",
    ),
    ("S1 KEY = VALUE", "The value of a key in the server's store.", "S1 x = 1"),
    (
        "S1 config = S1 S2 … [+ S3 S4 …]",
        "The voters in the server's configuration; in joint consensus also the voters of the old configuration.",
        "S1 config = S1 S2 + S2 S3",
    ),
    ("joint", "The leader is in joint consensus.", "joint"),
    (
        "commit = N on all, majority or S1 S2 …",
        "The commit index of all servers, a majority, or the listed servers. `all` and `majority` refer to the leader's configuration.",
        "commit >= 4 on majority",
    ),
    (
        "C1 got ok, failed, unknown, expired or VALUE",
        "The result of the client's last operation. `ok`: applied. `failed`: never applied, as when `cas` finds another value. `unknown`: no answer, so it may be applied. `expired`: a retry was rejected because the client's last answer is no longer stored. VALUE: the value read, or `none`.",
        "C1 got ok",
    ),
    (
        "C1 holds KEY",
        "The client believes that it has this lock: it took the lock, and no answer has told it that the lock is lost. The lock can be expired.",
        "C1 holds job",
    ),
    ("quiet", "No message is in flight.", "quiet"),
    ("safe", "No safety property is violated so far.", "safe"),
    (
        "linearizable",
        "The history of the clients is linearizable. Only `expect` without `within` allows this condition.",
        "linearizable",
    ),
    ("violated NAME", "This safety property is violated. `violation NAME` means the same.", "violated election-safety"),
];

/// The first words of conditions, for the correction of a misspelt word.
const STARTS: &[&str] = &[
    "leader",
    "follower",
    "no",
    "one",
    "joint",
    "commit",
    "votes",
    "quiet",
    "safe",
    "linearizable",
    "violated",
    "violation",
    "not",
];

/// Parses a predicate and returns its normal form, see [`Predicate`].
pub(super) fn parse(line: &mut Line<'_>) -> Result<Predicate> {
    // `conditions` are joined by `and`, and become one of the `alternatives` at each `or`.
    let mut alternatives = Vec::new();
    let mut conditions = Vec::new();
    let mut count = 0;
    loop {
        if count == MAX_CONDITIONS {
            return Err(line.error_here(Problem::TooMany("conditions", MAX_CONDITIONS)));
        }
        count += 1;

        conditions.push(literal(line)?);
        if line.take_if("and") {
            continue;
        }

        alternatives.push(all_of(core::mem::take(&mut conditions)));
        if !line.take_if("or") {
            return Ok(any_of(alternatives));
        }
    }
}

/// Parses a predicate that can be checked after every event.
pub(super) fn parse_watched(line: &mut Line<'_>) -> Result<Predicate> {
    let start = *line;
    let predicate = parse(line)?;
    if predicate.looks_back() { Err(start.error_here(Problem::LooksBack)) } else { Ok(predicate) }
}

/// Parses a condition. Two `not` cancel each other.
fn literal(line: &mut Line<'_>) -> Result<Predicate> {
    let mut negated = false;
    while line.take_if("not") {
        negated = !negated;
    }

    let condition = condition(line)?;
    Ok(if negated { Predicate::Not(Box::new(condition)) } else { condition })
}

fn condition(line: &mut Line<'_>) -> Result<Predicate> {
    let start = *line;
    let word = line.want(A_CONDITION)?;
    match word.text {
        "no" => leader_word(line).map(|()| Predicate::NoLeader),
        "one" => leader_word(line).map(|()| Predicate::OneLeader),
        "joint" => Ok(Predicate::Joint),
        "quiet" => Ok(Predicate::Quiet),
        "safe" => Ok(Predicate::Safe),
        "linearizable" => Ok(Predicate::Linearizable),
        "violated" | "violation" => violated(line),
        "commit" => commit_on(line),
        "votes" => votes(line),
        // `leader` starts three forms: `leader` alone, `leader is S1`, and `leader term = 2`, which the last arm takes.
        "leader" if !leader_is_subject(line) => some_leader(line),
        "leader" if leader_is_server(line) => {
            line.take();
            Ok(Predicate::LeaderIs(line.who()?))
        }
        _ => {
            if let Some(client) = line.client_of(word, word.text)? {
                return of_client(line, client);
            }

            *line = start;
            match line.take_who()? {
                Some(who) => of_server(line, who),
                None => Err(unknown_condition(line, word)),
            }
        }
    }
}

/// Returns the error for the next word, which starts no condition, with a guess at what was meant.
fn unknown_condition(line: &Line<'_>, word: Word<'_>) -> ParseError {
    if word.text.starts_with('(') {
        return line.error(word, Problem::Expected("a condition without parentheses"));
    }

    if let Some(error) = committed_entry(*line).or_else(|| server_in_second_place(*line)) {
        return error;
    }

    // The first word of the condition may be missing.
    let suggest = |nearest| ParseError { nearest: Some(nearest), ..line.error(word, Problem::Expected(A_CONDITION)) };
    if SafetyProperty::find(word.text).is_some() {
        return suggest(format!("violated {}", word.text));
    }
    if AFTER_SERVER.contains(&word.text) {
        return suggest(format!("{} {}", Who::Leader, word.text));
    }

    // Otherwise the word is misspelt, or a key.
    let error = line.unknown(word, Problem::Expected(A_CONDITION), STARTS.iter().copied());
    if error.nearest.is_none() { without_server(*line, word, error) } else { error }
}

/// Returns the error for `entry 2 is committed`, with the comparison of a commit index that means this.
fn committed_entry(mut line: Line<'_>) -> Option<ParseError> {
    let first = line.take().filter(|word| matches!(word.text, "entry" | "index"))?;
    let entry = line.take()?.text;
    let index = number(entry.split_once('@').map_or(entry, |(index, _)| index))?;
    line.take_if("is");
    let comparison = if line.take_if("not") { "<" } else { ">=" };
    if !line.take_if("committed") {
        return None;
    }

    let error = line.error(line.since(first.at), Problem::Expected(A_CONDITION));
    let names_servers = line.take_if("on");
    let subject = if names_servers { "commit" } else { "leader commit" };
    Some(ParseError { nearest: Some(format!("{subject} {comparison} {index}")), ..error })
}

/// Returns the error for `term S1 = 2`, with the two words in the right order.
fn server_in_second_place(mut line: Line<'_>) -> Option<ParseError> {
    let first = line.take()?;
    let who = line.take_who().ok()??;
    let error = line.error(line.since(first.at), Problem::Expected(A_CONDITION));

    let nearest = Some(format!("{who} {}", first.text));
    line.peek().is_some_and(is_comparison).then_some(ParseError { nearest, ..error })
}

/// Returns the error of a key without a server, with the right form: `S1 x` for `x`, or `S2 x = 1` for `x = 1 on S2`.
fn without_server(mut line: Line<'_>, key: Word<'_>, error: ParseError) -> ParseError {
    let _key = line.take();
    let compares_with_value = line.take().is_some_and(is_comparison) && line.take().is_some();
    if !compares_with_value {
        return error;
    }

    let condition = line.since(key.at);
    let Some(servers) = servers_after_on(&mut line) else {
        return ParseError { nearest: Some(format!("S1 {}", key.text)), ..error };
    };

    let conditions: Vec<_> = servers.iter().map(|who| format!("{who} {}", condition.text)).collect();
    ParseError { nearest: Some(conditions.join(" and ")), ..line.error(line.since(key.at), error.problem) }
}

/// Parses `on all` or `on S1 S2`.
fn servers_after_on(line: &mut Line<'_>) -> Option<Vec<Who>> {
    if line.take()?.text != "on" {
        return None;
    }
    if line.take_if("all") {
        return Some(line.names.servers.iter().map(|id| Who::Server(*id)).collect());
    }
    servers(line).ok()
}

fn is_comparison(word: Word<'_>) -> bool {
    keywords::find(COMPARISONS, word.text).is_some()
}

/// Returns the condition that there is a leader. A server after it lacks the word `is`.
fn some_leader(line: &Line<'_>) -> Result<Predicate> {
    match line.peek() {
        Some(server) if server.text.starts_with('S') => {
            let nearest = Some(format!("is {}", server.text));
            Err(ParseError { nearest, ..line.error(server, Problem::Expected("\"is\"")) })
        }
        _ => Ok(Predicate::SomeLeader),
    }
}

/// Returns true if the words after `leader` are about it, as in `leader term = 2` and unlike in `when leader crash S1`.
fn leader_is_subject(line: &Line<'_>) -> bool {
    let mut line = *line;
    let Some(word) = line.take() else { return false };
    line.looks_for(word.text, AFTER_SERVER.iter().copied());

    let is_key = line.peek().is_some_and(is_comparison) && !keywords::RESERVED.contains(&word.text);
    is_key || AFTER_SERVER.contains(&word.text)
}

/// Returns true if the next words are `is S1`, and not `is down`.
fn leader_is_server(line: &Line<'_>) -> bool {
    let mut line = *line;
    if !line.take_if("is") {
        return false;
    }

    let Some(word) = line.peek() else { return false };
    line.looks_for_server(word.text);
    word.text.starts_with('S')
}

fn leader_word(line: &mut Line<'_>) -> Result<()> {
    let word = line.want("\"leader\"")?;
    match word.text {
        "leader" => Ok(()),
        _ => Err(line.unknown(word, Problem::Expected("\"leader\""), ["leader"])),
    }
}

/// Parses the rest of a condition that starts with a server.
fn of_server(line: &mut Line<'_>, who: Who) -> Result<Predicate> {
    const WHAT: &str =
        "\"is\", \"follows\", \"term\", \"vote\", \"log\", \"last\", \"commit\", \"applied\", \"config\" or a key";
    let word = line.want(WHAT)?;
    if let Some(field) = keywords::find(FIELDS, word.text) {
        return Ok(Predicate::Number { who, field, compare: line.compare()?, value: line.count("a number")? });
    }

    match word.text {
        "is" => state(line, who).map(|state| Predicate::Is(who, state)),
        "follows" => line.who().map(|leader| Predicate::Follows(who, leader)),
        "vote" => {
            let compare = line.equals()?;
            let vote = if line.take_if("none") { None } else { Some(line.who()?) };
            Ok(Predicate::Vote(who, compare, vote))
        }
        "log" => Ok(Predicate::Log(who, line.compare()?, terms(line)?)),
        "last" => Ok(Predicate::Last(who, line.compare()?, position(line)?)),
        "config" => config(line, who),
        _ if line.peek().is_some_and(is_comparison) => value(line, who, word),
        _ => Err(line.unknown(word, Problem::Expected(WHAT), AFTER_SERVER.iter().copied())),
    }
}

/// Parses `= S1 S2 [+ S3 S4]`.
fn config(line: &mut Line<'_>, who: Who) -> Result<Predicate> {
    let compare = line.equals()?;
    let voters = servers(line)?;

    let is_joint = line.take_if("+");
    if is_joint && line.peek().is_some_and(|word| word.text == "none") {
        return Err(line.error_here(Problem::Superfluous("+ none")));
    }
    let outgoing = if is_joint { servers(line)? } else { Vec::new() };
    Ok(Predicate::Config { who, compare, voters, outgoing })
}

fn value(line: &mut Line<'_>, who: Who, word: Word<'_>) -> Result<Predicate> {
    let key = line.key_of(word, word.text)?;
    let compare = line.equals()?;
    Ok(Predicate::Value { who, key, compare, value: line.value()? })
}

fn state(line: &mut Line<'_>, who: Who) -> Result<State> {
    const WHAT: &str = "\"leader\", \"follower\", \"candidate\", \"learner\", \"down\" or \"paused\"";
    let word = line.want(WHAT)?;
    if word.text == "not"
        && let Some(state) = line.peek().filter(|next| keywords::find(STATES, next.text).is_some())
    {
        let nearest = Some(format!("not {who} is {}", state.text));
        return Err(ParseError { nearest, ..line.error(word, Problem::Expected(WHAT)) });
    }
    keywords::find(STATES, word.text)
        .ok_or_else(|| line.unknown(word, Problem::Expected(WHAT), keywords::names(STATES)))
}

/// Parses `1 1 2` or `none`.
fn terms(line: &mut Line<'_>) -> Result<Vec<Term>> {
    if line.take_if("none") {
        return Ok(Vec::new());
    }

    let word = line.want("the terms of a log, or \"none\"")?;
    let mut terms = vec![line.term_of(word, word.text)?];
    while let Some(word) = line.take_number() {
        if terms.len() == MAX_LOG {
            return Err(line.error(word, Problem::TooMany("entries", MAX_LOG)));
        }
        terms.push(line.term_of(word, word.text)?);
    }
    Ok(terms)
}

/// Parses `= 2 1`. The order of the numbers has no meaning.
fn votes(line: &mut Line<'_>) -> Result<Predicate> {
    const WHAT: &str = "a number of votes";
    let compare = line.equals()?;

    let max_votes = MAX_SERVERS as u64;
    let mut votes = vec![line.number(WHAT, 1, max_votes)?];
    while let Some(word) = line.take_number() {
        if votes.len() == MAX_SERVERS {
            return Err(line.error(word, Problem::TooMany("candidates", MAX_SERVERS)));
        }
        votes.push(line.number_of(word, word.text, WHAT, 1, max_votes)?);
    }

    compact::sort_by(&mut votes, |a, b| b.cmp(a));
    Ok(Predicate::Votes(compare, votes))
}

/// Parses `4@2`: index 4, term 2.
pub(super) fn position(line: &mut Line<'_>) -> Result<Position> {
    const WHAT: &str = "an index and its term such as 4@2";
    let word = line.want(WHAT)?;
    let (index, term) = word.text.split_once('@').ok_or_else(|| line.error(word, Problem::Expected(WHAT)))?;
    let index = line.number_of(word, index, WHAT, 0, MAX_NUMBER)?;
    Ok(Position { term: line.term_of(word, term)?, index: Index(index) })
}

fn commit_on(line: &mut Line<'_>) -> Result<Predicate> {
    let compare: Compare = line.compare()?;
    let index = Index(line.count("an index")?);

    line.want_word("on", "\"on all\", \"on majority\" or \"on S1 S2\"")?;
    let on = if line.take_if("all") {
        On::All
    } else if line.take_if("majority") {
        On::Majority
    } else {
        On::Servers(servers(line)?)
    };
    Ok(Predicate::CommitOn { compare, index, on })
}

/// Parses one or more servers without repetition.
pub(super) fn servers(line: &mut Line<'_>) -> Result<Vec<Who>> {
    let mut servers = line.who_or_site()?;
    while let Some(word) = line.peek() {
        let more = match line.take_site() {
            Some(site) => site.iter().map(|id| Who::Server(*id)).collect(),
            None => Vec::from_iter(line.take_who()?),
        };
        if more.is_empty() {
            break;
        }

        if more.iter().any(|who| servers.contains(who)) {
            return Err(line.error(word, Problem::Twice("the server")));
        }
        servers.extend(more);
    }
    Ok(servers)
}

/// Parses the rest of a condition that starts with a client.
fn of_client(line: &mut Line<'_>, client: ClientId) -> Result<Predicate> {
    if line.take_if("holds") {
        Ok(Predicate::Holds(client, line.key()?))
    } else {
        Ok(Predicate::Got(client, got(line)?))
    }
}

fn got(line: &mut Line<'_>) -> Result<Got> {
    const WHAT: &str = "\"got\" or \"holds\"";
    let word = line.want(WHAT)?;
    if word.text != "got" {
        return Err(line.unknown(word, Problem::Expected(WHAT), ["got", "holds"]));
    }

    line.looks_for(line.peek().map_or("", |word| word.text), keywords::RESULTS);
    // `within` could be a value, but `C1 got within 1s` lacks its result.
    let mut rest = *line;
    if rest.take_if("within") && rest.time(Time::ZERO).is_ok() {
        return Err(line.error_here(Problem::Expected("a result such as ok")));
    }

    let value = line.value()?;
    Ok(match &*value {
        "ok" => Got::Ok,
        "failed" => Got::Failed,
        "unknown" => Got::Unknown,
        "expired" => Got::Expired,
        _ => Got::Value(value),
    })
}

fn violated(line: &mut Line<'_>) -> Result<Predicate> {
    const WHAT: &str = "a safety property such as election-safety";
    let word = line.want(WHAT)?;
    let unknown = || line.unknown(word, Problem::Expected(WHAT), SafetyProperty::ALL.map(|(_, name)| name));
    SafetyProperty::find(word.text).map(Predicate::Violated).ok_or_else(unknown)
}
