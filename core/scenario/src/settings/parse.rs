//! Parses `set NAME VALUE`, and describes the accepted values for the reference.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::Time;

use super::{Change, Scope, Scopes, Set, Setting, TABLE, Takes};
use crate::characters::shown;
use crate::error::{ParseError, Problem};
use crate::lex::{Line, Link, Result, Roster, split_link};
use crate::sites;
use crate::units::Bytes;

impl Setting {
    /// Parses a value of this setting, such as `50ms`.
    pub fn read(&self, value: &str) -> core::result::Result<Change, ParseError> {
        let empty_roster = Roster::default();
        let mut line = Line::new(value, 1, &empty_roster);
        let change = self.takes.parse(&mut line)?;
        line.end()?;
        Ok(change)
    }
}

impl Takes {
    /// Returns the description of the accepted values for the reference.
    pub fn describe(self) -> String {
        match self {
            Takes::Span(least, _) => format!("time or range, from {least}"),
            Takes::Length(least, _) => format!("time, from {least}"),
            Takes::Percent(_) => "`0%` to `100%`".to_string(),
            Takes::Switch(_) => "`on` or `off`".to_string(),
            Takes::Count(least, most, _) => format!("{least} to {most}"),
            Takes::Bytes(least, _) => format!("size, from {}", Bytes(least)),
            Takes::Load(_) => "`off`, or up to `100000/s`".to_string(),
            Takes::Rate(_) => "`unlimited`, or a rate such as `1MB/s`".to_string(),
            Takes::OneOf(words) => listed(words.iter().map(|(word, _)| *word)),
            Takes::Speed(_) => "`1/1000` to `100`".to_string(),
        }
    }

    fn parse(self, line: &mut Line<'_>) -> Result<Change> {
        Ok(match self {
            Takes::Span(least, change) => change(line.span(least)?),
            Takes::Length(least, change) => change(line.time(least)?),
            Takes::Percent(change) => change(line.percent()?),
            Takes::Switch(change) => change(choice(line, &[("on", true), ("off", false)])?),
            Takes::OneOf(words) => choice(line, words)?,
            Takes::Load(change) => change(line.load()?),
            Takes::Rate(change) => change(line.rate()?),
            Takes::Bytes(least, change) => change(line.bytes(least)?),
            Takes::Count(least, most, change) => {
                let count = line.number("a number", least.into(), most.into())?;
                change(u32::try_from(count).expect("no more than the bound"))
            }
            Takes::Speed(change) => change(line.speed()?),
        })
    }
}

fn choice<T: Clone>(line: &mut Line<'_>, words: &[(&'static str, T)]) -> Result<T> {
    let names = || words.iter().map(|(name, _)| *name);
    let Some(word) = line.take() else { return Err(line.error_here(Problem::OneOf(names().collect()))) };
    match words.iter().find(|(name, _)| *name == word.text) {
        Some((_, value)) => Ok(value.clone()),
        None => Err(line.unknown(word, Problem::OneOf(names().collect()), names())),
    }
}

/// Returns a list of words: `on` or `off`; `a`, `b` or `c`.
fn listed(words: impl Iterator<Item = &'static str>) -> String {
    let words: Vec<String> = words.map(|word| format!("`{word}`")).collect();
    match words.split_last() {
        Some((last, rest)) if !rest.is_empty() => format!("{} or {last}", rest.join(", ")),
        _ => words.concat(),
    }
}

impl Scopes {
    /// Returns the scope in words, for the reference and for errors.
    pub fn describe(self) -> &'static str {
        match self {
            Scopes::AllOnly => "for all",
            Scopes::Links => "for all, or on a link such as S1->S2",
            Scopes::Servers => "for all, or on a server such as S3",
        }
    }
}

/// Parses the text after `set`: `NAME VALUE [on S1->S2 | on S1-S2 | on S3 | on a site]`. Several links or servers are
/// several changes, and so are the parts of a long value such as `1ms..5ms rarely 1.5s`.
pub(crate) fn parse_set(line: &mut Line<'_>) -> Result<Vec<Set>> {
    let word = line.want("a setting such as latency")?;
    let Some(setting) = Setting::find(word.text) else {
        return Err(line.unknown(word, Problem::Unknown("setting"), TABLE.iter().map(|setting| setting.name)));
    };

    // This only serves completion, which offers the default as a value.
    line.looks_for(line.peek().map_or("", |word| word.text), [setting.default]);
    let changes = values(setting, line)?;
    if let Some(error) = link_with_between(setting, *line) {
        return Err(error);
    }
    let scopes = if line.take_if("on") { scopes(setting, line)? } else { Vec::from([Scope::All]) };

    let all = changes.iter().flat_map(|change| scopes.iter().map(|on| Set { change: change.clone(), on: *on }));
    Ok(all.collect())
}

/// Parses a value. Two settings have a long form, which stands for several: `fsync 1ms..5ms rarely 1s` sets `fsync`,
/// `fsync-jitter` and `fsync-slow`, and `latency 5ms rarely 1s` also sets `latency-slow`.
fn values(setting: &Setting, line: &mut Line<'_>) -> Result<Vec<Change>> {
    let is_range = line.peek().is_some_and(|word| word.text.contains(".."));
    let mut changes = match setting.name {
        "fsync" if is_range => {
            let range = line.span(Time::ZERO)?;
            Vec::from([Change::Fsync(range.start), Change::FsyncJitter(range.end.since(range.start))])
        }
        _ => Vec::from([setting.takes.parse(line)?]),
    };

    let slow = match setting.name {
        "fsync" => Change::FsyncSlow,
        "latency" => Change::LatencySlow,
        _ => return Ok(changes),
    };
    if line.take_if("rarely") {
        changes.push(slow(line.time(Time::ZERO)?));
    }
    Ok(changes)
}

/// Returns the error for `between a b` or `between a and b`, with the right form `on a-b`.
fn link_with_between(setting: &Setting, mut line: Line<'_>) -> Option<ParseError> {
    let between = line.take().filter(|word| word.text == "between")?;
    let one = line.take()?;
    line.take_if("and");
    let other = line.take()?;

    let found = line.since(between.at);
    if setting.scopes != Scopes::Links {
        return Some(line.error(found, Problem::NoScope(setting.scopes.describe())));
    }
    let nearest = shown(&format!("on {}-{}", one.text, other.text));
    Some(ParseError { nearest: Some(nearest), ..line.error(found, Problem::Leftover) })
}

/// Reads the links or servers after `on`.
fn scopes(setting: &Setting, line: &mut Line<'_>) -> Result<Vec<Scope>> {
    let word = line.want(match setting.scopes {
        Scopes::Links => "a link such as S1->S2",
        Scopes::Servers | Scopes::AllOnly => "a server such as S3",
    })?;
    let wrong_scope = || line.error(word, Problem::NoScope(setting.scopes.describe()));

    // `S1->S2` or `east-west`. A role such as `leader` has no servers here.
    if let Some(Link { from, to, both }) = split_link(word.text) {
        let senders = line.servers_of(word, from)?;
        let receivers = line.servers_of(word, to)?;
        let (Some(senders), Some(receivers), Scopes::Links) = (senders, receivers, setting.scopes) else {
            return Err(wrong_scope());
        };

        let links = sites::links(&senders, &receivers, both);
        return if links.is_empty() { Err(line.error(word, Problem::NoLink)) } else { Ok(links) };
    }

    // `S3` or `east`. A single server has no links inside it.
    let servers = line.servers_of(word, word.text)?.unwrap_or_default();
    let scopes = sites::inside(&servers, setting.scopes);
    if scopes.is_empty() { Err(wrong_scope()) } else { Ok(scopes) }
}
