//! The lexer of one line. A word ends at white space, at a comparison and at `|`. A comment starts with `#` at the
//! start of a word.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::cell::RefCell;
use core::ops::Range;

use raft_core::{ServerId, Term, Time};

use super::characters::{is_forbidden, shown};
use super::error::{ParseError, Problem};
use super::nodes::{End, Site, Who};
use super::predicate::Compare;
use super::units::{BYTE_UNITS, NoTime, Speed, misspelt_bytes, named, number, time};
use super::{MAX_NUMBER, MAX_SERVER_NUMBER, MAX_SERVERS, MAX_TIME, MAX_WORD};
use super::{keywords, spelling};
use crate::operation::ClientId;

/// The form of a number of bytes.
const BYTES: &str = "a number of bytes such as 500B, 64KiB or 1MB";

/// The word that stands for the cursor during completion. No text of a scenario can contain it.
pub(crate) const CURSOR: &str = "\u{1}";

/// The servers and clients that a scenario can name.
#[derive(Clone, Default)]
pub(crate) struct Roster {
    /// The voters.
    pub(crate) servers: Vec<ServerId>,
    pub(crate) learners: Vec<ServerId>,
    pub(crate) spares: Vec<ServerId>,
    /// The servers that the steps have started so far, see [`Line::admit_newcomers`].
    pub(crate) newcomers: RefCell<Vec<ServerId>>,
    pub(crate) sites: Vec<Site>,
    pub(crate) clients: u32,
    pub(crate) protocol: super::Protocol,
    /// The words that the parser expected at the cursor, see [`Line::looks_for`].
    pub(crate) looked_for: RefCell<Vec<String>>,
}

impl Roster {
    /// Returns true if the scenario has this server as a voter, a learner, a spare or a newcomer.
    pub(crate) fn have(&self, server: ServerId) -> bool {
        [&self.servers, &self.learners, &self.spares, &self.newcomers.borrow()].iter().any(|all| all.contains(&server))
    }

    /// Returns the number of servers.
    pub(crate) fn count(&self) -> usize {
        self.servers.len() + self.learners.len() + self.spares.len() + self.newcomers.borrow().len()
    }
}

#[cfg(test)]
extern crate std;

#[cfg(test)]
std::thread_local! {
    /// The number of bytes that the lexer has read.
    pub(crate) static READ: core::cell::Cell<usize> = const { core::cell::Cell::new(0) };
}

/// A line with the current position.
#[derive(Clone, Copy)]
pub(crate) struct Line<'a> {
    text: &'a str,
    pub(crate) number: u32,
    at: usize,
    pub(crate) names: &'a Roster,
}

/// A word with its start in bytes.
#[derive(Clone, Copy)]
pub(crate) struct Word<'a> {
    pub(crate) text: &'a str,
    pub(crate) at: usize,
}

pub(crate) type Result<T> = core::result::Result<T, ParseError>;

impl<'a> Line<'a> {
    pub(crate) fn new(text: &'a str, number: u32, names: &'a Roster) -> Self {
        Line { text, number, at: 0, names }
    }

    /// Returns the same line at another position.
    pub(crate) fn from(&self, at: usize) -> Self {
        Line { at, ..*self }
    }

    /// Returns the same line with other servers and clients.
    pub(crate) fn with(self, names: &'a Roster) -> Self {
        Line { names, ..self }
    }

    /// Refuses a character that can hide or reorder text, anywhere in the line.
    pub(crate) fn check_characters(&self) -> Result<()> {
        let forbidden = self.text.char_indices().find(|(_, c)| is_forbidden(*c));
        forbidden.map_or(Ok(()), |(at, c)| Err(self.error(Word { text: "", at }, Problem::Forbidden(c))))
    }

    /// Returns the next word without taking it; `None` at the end of the statement.
    pub(crate) fn peek(&self) -> Option<Word<'a>> {
        self.here().filter(|word| !word.text.starts_with('#'))
    }

    /// Returns the next word, even if it starts a comment.
    pub(crate) fn here(&self) -> Option<Word<'a>> {
        let rest = self.text[self.at..].trim_start();
        let at = self.text.len() - rest.len();
        let word = &rest[..word_end(rest)];
        #[cfg(test)]
        READ.with(|read| read.set(read.get() + at - self.at + word.len()));
        (!rest.is_empty()).then_some(Word { text: word, at })
    }

    pub(crate) fn take(&mut self) -> Option<Word<'a>> {
        let word = self.peek()?;
        self.at = word.at + word.text.len();
        Some(word)
    }

    /// The next word, not taken, where words end in another way: `end` returns the length of the first word of a text.
    pub(crate) fn peek_by(&self, end: fn(&str) -> usize) -> Option<Word<'a>> {
        let word = self.peek()?;
        let rest = &self.text[word.at..];
        Some(Word { text: &rest[..end(rest)], ..word })
    }

    /// The text from one place to another, for an error about several words.
    pub(crate) fn between(&self, from: usize, to: usize) -> Word<'a> {
        Word { text: &self.text[from..to], at: from }
    }

    /// The text from a place to the current position.
    pub(crate) fn since(&self, from: usize) -> Word<'a> {
        self.between(from, self.at)
    }

    /// Takes the next word if it is this one.
    pub(crate) fn take_if(&mut self, text: &str) -> bool {
        let Some(word) = self.peek() else { return false };
        self.looks_for(word.text, [text]);
        let here = word.text == text;
        if here {
            self.take();
        }
        here
    }

    pub(crate) fn want(&mut self, what: &'static str) -> Result<Word<'a>> {
        self.take().ok_or_else(|| self.error_here(Problem::Expected(what)))
    }

    /// Takes the word `text`. If another word comes next, the error asks for `what`.
    pub(crate) fn want_word(&mut self, text: &str, what: &'static str) -> Result<()> {
        if self.take_if(text) { Ok(()) } else { Err(self.error_here(Problem::Expected(what))) }
    }

    /// Takes the next word if it starts with a digit.
    pub(crate) fn take_number(&mut self) -> Option<Word<'a>> {
        self.peek().filter(|word| word.text.starts_with(|c: char| c.is_ascii_digit())).and_then(|_| self.take())
    }

    /// Takes `#2` if it is next. Only here `#` does not start a comment.
    pub(crate) fn take_nth(&mut self) -> Result<Option<(Word<'a>, u32)>> {
        let Some(word) = self.here() else { return Ok(None) };
        let Some(digits) = word.text.strip_prefix('#').filter(|rest| rest.starts_with(|c: char| c.is_ascii_digit()))
        else {
            return Ok(None);
        };
        self.at = word.at + word.text.len();
        match number(digits).and_then(|n| u32::try_from(n).ok()) {
            Some(nth @ 1..=1_000_000) => Ok(Some((word, nth))),
            _ => Err(self.error(word, Problem::Bounds("the position of a message", 1, 1_000_000))),
        }
    }

    /// Takes the text up to the end of the line, including `#`.
    pub(crate) fn take_text(&mut self, may_be_empty: bool, most: usize) -> Result<String> {
        let rest = self.text[self.at..].trim();
        if rest.is_empty() && !may_be_empty {
            return Err(self.error_here(Problem::Expected("a text")));
        }
        if rest.chars().count() > most {
            return Err(self.error_here(Problem::TooLong(most)));
        }
        self.at = self.text.len();
        Ok(rest.replace('\t', " "))
    }

    /// Takes a text in quotation marks if it is next. The text ends at the second mark.
    pub(crate) fn take_quoted(&mut self, most: usize) -> Result<Option<String>> {
        let rest = self.text[self.at..].trim_start();
        let Some(inside) = rest.strip_prefix('"') else { return Ok(None) };
        let Some(length) = inside.find('"') else {
            return Err(self.error_here(Problem::Expected("a second quotation mark")));
        };
        let text = inside[..length].trim();
        if text.chars().count() > most {
            return Err(self.error_here(Problem::TooLong(most)));
        }
        self.at = self.text.len() - rest.len() + length + 2;
        Ok(Some(text.replace('\t', " ")))
    }

    /// Takes a sign if it is next.
    pub(crate) fn take_sign(&mut self, sign: char) -> bool {
        let rest = self.text[self.at..].trim_start();
        let here = rest.starts_with(sign);
        if here {
            self.at = self.text.len() - rest.len() + sign.len_utf8();
        }
        here
    }

    /// Takes everything up to a sign or the end, and the sign. Returns the part before it as a line.
    pub(crate) fn take_until(&mut self, sign: char) -> Line<'a> {
        let end = self.text[self.at..].find(sign).map_or(self.text.len(), |length| self.at + length);
        let before = Line { text: &self.text[..end], ..*self };
        self.at = self.text.len().min(end + sign.len_utf8());
        before
    }

    /// Takes the text between `{` and `}` if it is next.
    pub(crate) fn take_braced<T>(&mut self, read: impl FnOnce(&mut Line<'a>) -> Result<T>) -> Result<Option<T>> {
        const UNCLOSED: Problem = Problem::Expected("a closing \"}\" after the condition");
        if !self.take_sign('{') {
            return Ok(None);
        }
        let length = self.text[self.at..].find('}');
        let end = length.map_or(self.text.len(), |length| self.at + length);
        let mut inside = Line { text: &self.text[..end], ..*self };
        let inner = read(&mut inside)?;
        match (inside.here(), length) {
            (Some(word), Some(_)) => Err(inside.error(word, UNCLOSED)),
            (_, None) => Err(inside.error_here(UNCLOSED)),
            (None, Some(_)) => {
                self.at = end + 1;
                Ok(Some(inner))
            }
        }
    }

    /// Takes the characters for which the condition holds.
    pub(crate) fn take_run(&mut self, is: fn(char) -> bool) -> &'a str {
        let rest = self.text[self.at..].trim_start();
        let run = &rest[..rest.find(|c| !is(c)).unwrap_or(rest.len())];
        self.at = self.text.len() - rest.len() + run.len();
        run
    }

    /// Records that these words are valid here, if the cursor is here.
    pub(crate) fn looks_for<'w>(&self, text: &str, words: impl IntoIterator<Item = &'w str>) {
        if text == CURSOR {
            self.names.looked_for.borrow_mut().extend(words.into_iter().map(String::from));
        }
    }

    /// Records that a server is valid here.
    pub(crate) fn looks_for_server(&self, text: &str) {
        if text == CURSOR {
            let Roster { servers, learners, spares, newcomers, looked_for, .. } = self.names;
            let newcomers = newcomers.borrow();
            let all = [servers, learners, spares, &newcomers];
            looked_for.borrow_mut().extend(all.into_iter().flatten().map(ToString::to_string));
        }
    }

    pub(crate) fn end(&self) -> Result<()> {
        self.peek().map_or(Ok(()), |word| Err(self.error(word, Problem::Leftover)))
    }

    /// Returns the text of the line, whatever has been read.
    pub(crate) fn whole(&self) -> &'a str {
        self.text
    }

    // Errors.

    pub(crate) fn error(&self, word: Word<'_>, problem: Problem) -> ParseError {
        let column = self.text[..word.at].chars().count() + 1;
        ParseError {
            line: self.number,
            column: u32::try_from(column).unwrap_or(u32::MAX),
            found: shown(word.text),
            problem,
            nearest: None,
        }
    }

    /// Returns an error about all that was read from this word on.
    pub(crate) fn error_from(&self, word: Word<'_>, problem: Problem) -> ParseError {
        self.error(Word { text: self.text[word.at..self.at].trim_end(), ..word }, problem)
    }

    /// Returns an error at the next word, or at the end of the statement.
    pub(crate) fn error_here(&self, problem: Problem) -> ParseError {
        let end = Word { text: "", at: self.text[..self.at].trim_end().len() };
        self.error(self.peek().unwrap_or(end), problem)
    }

    /// Returns an error at the first word of the line.
    pub(crate) fn error_at_start(&self, problem: Problem) -> ParseError {
        Line { at: 0, ..*self }.error_here(problem)
    }

    /// Returns an error that names the nearest valid word.
    pub(crate) fn unknown<'w>(
        &self,
        word: Word<'_>,
        problem: Problem,
        candidates: impl IntoIterator<Item = &'w str>,
    ) -> ParseError {
        self.unknown_among(word, problem, &mut candidates.into_iter())
    }

    /// Is compiled once, and not for each type of candidates.
    fn unknown_among(
        &self,
        word: Word<'_>,
        problem: Problem,
        candidates: &mut dyn Iterator<Item = &str>,
    ) -> ParseError {
        if word.text == CURSOR {
            self.looks_for(word.text, candidates);
            return self.error(word, problem);
        }
        let nearest = spelling::nearest(word.text, candidates).map(String::from);
        ParseError { nearest, ..self.error(word, problem) }
    }

    // Words of the language.

    pub(crate) fn who(&mut self) -> Result<Who> {
        const WHAT: &str = "a server such as S1, \"leader\" or \"follower\"";
        let word = self.want(WHAT)?;
        self.who_of(word, word.text)?.ok_or_else(|| self.unknown(word, Problem::Expected(WHAT), ["leader", "follower"]))
    }

    /// Returns the servers of a site, if this is its name.
    pub(crate) fn site(&self, text: &str) -> Option<&'a [ServerId]> {
        self.looks_for(text, self.names.sites.iter().map(|site| site.name.as_str()));
        self.names.sites.iter().find(|site| site.name == text).map(|site| site.servers.as_slice())
    }

    /// Takes a site if one is next.
    pub(crate) fn take_site(&mut self) -> Option<&'a [ServerId]> {
        let site = self.site(self.peek()?.text)?;
        self.take();
        Some(site)
    }

    /// Takes a server, or all servers of a site.
    pub(crate) fn who_or_site(&mut self) -> Result<Vec<Who>> {
        match self.take_site() {
            Some(site) => Ok(site.iter().map(|id| Who::Server(*id)).collect()),
            None => self.who().map(|who| Vec::from([who])),
        }
    }

    /// Takes a server if one is next.
    pub(crate) fn take_who(&mut self) -> Result<Option<Who>> {
        let Some(word) = self.peek() else { return Ok(None) };
        let who = self.who_of(word, word.text)?;
        if who.is_some() {
            self.take();
        }
        Ok(who)
    }

    fn who_of(&self, word: Word<'_>, text: &str) -> Result<Option<Who>> {
        self.looks_for_server(text);
        self.looks_for(text, ["leader", "follower"]);
        Ok(match text {
            "leader" => Some(Who::Leader),
            "follower" => Some(Who::Follower),
            _ => named(text, 'S').map(|id| self.known_server(word, text, ServerId(id))).transpose()?.map(Who::Server),
        })
    }

    fn known_server(&self, word: Word<'_>, text: &str, server: ServerId) -> Result<ServerId> {
        if self.names.have(server) {
            return Ok(server);
        }
        Err(ParseError { found: shown(text), ..self.error(word, Problem::NoServer(server)) })
    }

    /// Returns the servers that a word names: one, or those of a site. `None` for `leader` and `follower`.
    pub(crate) fn servers_of(&self, word: Word<'_>, text: &str) -> Result<Option<Vec<ServerId>>> {
        const WHAT: &str = "a server such as S1, or a link such as S1->S2";
        if let Some(site) = self.site(text) {
            return Ok(Some(site.to_vec()));
        }
        match self.who_of(word, text)? {
            Some(Who::Server(id)) => Ok(Some(Vec::from([id]))),
            Some(Who::Leader | Who::Follower) => Ok(None),
            None => {
                Err(self.unknown(word, Problem::Expected(WHAT), self.names.sites.iter().map(|site| site.name.as_str())))
            }
        }
    }

    /// Takes the name of a server.
    pub(crate) fn server(&mut self) -> Result<ServerId> {
        let (word, server) = self.new_server()?;
        self.known_server(word, word.text, server)
    }

    /// Takes the name of a server that the scenario may not have yet.
    pub(crate) fn new_server(&mut self) -> Result<(Word<'a>, ServerId)> {
        let word = self.want("a server such as S1")?;
        self.looks_for_server(word.text);
        match named(word.text, 'S') {
            Some(number @ 1..=MAX_SERVER_NUMBER) => Ok((word, ServerId(number))),
            Some(_) => Err(self.error(word, Problem::Bounds("the number of a server", 1, MAX_SERVER_NUMBER.into()))),
            None => Err(self.error(word, Problem::Expected("a server such as S1"))),
        }
    }

    /// Lets the rest of the text name the unknown servers that this line brings into the cluster. Takes no word.
    pub(crate) fn admit_newcomers(mut self) -> Result<()> {
        while let Some(next) = self.peek().filter(|word| word.text != "via") {
            if named(next.text, 'S').is_none() {
                self.take();
                continue;
            }
            let (word, server) = self.new_server()?;
            if self.names.have(server) {
                continue;
            }
            if self.names.count() >= MAX_SERVERS {
                return Err(self.error(word, Problem::TooMany("servers", MAX_SERVERS)));
            }
            self.names.newcomers.borrow_mut().push(server);
        }
        Ok(())
    }

    pub(crate) fn client(&mut self) -> Result<ClientId> {
        let word = self.want("a client such as C1")?;
        self.client_of(word, word.text)?.ok_or_else(|| self.error(word, Problem::Expected("a client such as C1")))
    }

    pub(crate) fn client_of(&self, word: Word<'_>, text: &str) -> Result<Option<ClientId>> {
        if text == CURSOR {
            let all = (1..=self.names.clients).map(|client| ClientId(client).to_string());
            self.names.looked_for.borrow_mut().extend(all);
        }
        match named(text, 'C').map(ClientId) {
            Some(client) if (1..=self.names.clients).contains(&client.0) => Ok(Some(client)),
            Some(client) => Err(ParseError { found: shown(text), ..self.error(word, Problem::NoClient(client)) }),
            None => Ok(None),
        }
    }

    /// Takes a link. The result is true for both directions (`S1-S2`) and false for one (`S1->S2`).
    pub(crate) fn link(&mut self) -> Result<(Who, Who, bool)> {
        const WHAT: &str = "a link such as S1->S2 or S1-S2";
        let word = self.want(WHAT)?;
        self.looks_for_server(word.text);
        let (from, to, both) = link_ends(word.text).ok_or_else(|| self.error(word, Problem::Expected(WHAT)))?;
        match (self.who_of(word, from)?, self.who_of(word, to)?) {
            (Some(from), Some(to)) if from == to => Err(self.error(word, Problem::NoLink)),
            (Some(from), Some(to)) => Ok((from, to, both)),
            _ => Err(self.error(word, Problem::Expected(WHAT))),
        }
    }

    /// Takes one direction of a link. Its ends can be clients.
    pub(crate) fn route(&mut self) -> Result<(End, End)> {
        const WHAT: &str = "a link such as S1->S2, or \"all\"";
        let word = self.want(WHAT)?;
        self.looks_for_server(word.text);
        let (from, to) = word.text.split_once("->").ok_or_else(|| self.error(word, Problem::Expected(WHAT)))?;
        match (self.end_of(word, from)?, self.end_of(word, to)?) {
            (Some(End::Client(_)), Some(End::Client(_))) => Err(self.error(word, Problem::NoLink)),
            (Some(from), Some(to)) if from == to => Err(self.error(word, Problem::NoLink)),
            (Some(from), Some(to)) => Ok((from, to)),
            _ => Err(self.error(word, Problem::Expected(WHAT))),
        }
    }

    fn end_of(&self, word: Word<'_>, text: &str) -> Result<Option<End>> {
        Ok(match self.who_of(word, text)? {
            Some(who) => Some(End::Server(who)),
            None => self.client_of(word, text)?.map(End::Client),
        })
    }

    pub(crate) fn number(&mut self, what: &'static str, least: u64, most: u64) -> Result<u64> {
        let word = self.want(what)?;
        self.number_of(word, word.text, what, least, most)
    }

    /// Takes a term, an index or a count. The limit is far below an overflow.
    pub(crate) fn count(&mut self, what: &'static str) -> Result<u64> {
        self.number(what, 0, MAX_NUMBER)
    }

    pub(crate) fn number_of(
        &self,
        word: Word<'_>,
        text: &str,
        what: &'static str,
        least: u64,
        most: u64,
    ) -> Result<u64> {
        if text.is_empty() || !text.bytes().all(|byte| byte.is_ascii_digit()) {
            return Err(self.error(word, Problem::Expected(what)));
        }
        match number(text) {
            Some(n) if (least..=most).contains(&n) => Ok(n),
            _ => Err(self.error(word, Problem::Bounds(what, least, most))),
        }
    }

    pub(crate) fn term_of(&self, word: Word<'_>, text: &str) -> Result<Term> {
        self.number_of(word, text, "a term", 0, MAX_NUMBER).map(Term)
    }

    pub(crate) fn time(&mut self, least: Time) -> Result<Time> {
        let word = self.want("a time such as 20ms")?;
        self.time_of(word, word.text, least)
    }

    fn time_of(&self, word: Word<'_>, text: &str, least: Time) -> Result<Time> {
        match time(text) {
            Ok(time) if (least..=MAX_TIME).contains(&time) => Ok(time),
            Ok(_) | Err(NoTime::TooLong) => {
                // Of a range, only the wrong end.
                Err(ParseError { found: shown(text), ..self.error(word, Problem::Times(least, MAX_TIME)) })
            }
            Err(NoTime::TooFine) => Err(self.error(word, Problem::TooFine)),
            Err(NoTime::Other) => {
                let nearest = number(text).map(|n| format!("{n}ms"));
                Err(ParseError { nearest, ..self.error(word, Problem::Expected("a time such as 250us, 20ms or 1.5s")) })
            }
        }
    }

    /// Takes `10ms..20ms` or a single time, which is a range of one microsecond.
    pub(crate) fn span(&mut self, least: Time) -> Result<Range<Time>> {
        let word = self.want("a range of times such as 10ms..20ms")?;
        let (low, high) = word.text.split_once("..").unwrap_or((word.text, word.text));
        let (low, high) = (self.time_of(word, low, least)?, self.time_of(word, high, least)?);
        if high < low {
            return Err(self.error(word, Problem::Backwards));
        }
        Ok(low..high.max(low + Time(1)))
    }

    /// Takes `64KiB`, `1MB` or `500B`, at most one gibibyte.
    pub(crate) fn bytes(&mut self, least: u32) -> Result<u32> {
        let word = self.want(BYTES)?;
        self.bytes_of(word, word.text, least, BYTES)
    }

    /// Takes `1MB/s` or `unlimited`, which is 0.
    pub(crate) fn rate(&mut self) -> Result<u32> {
        const WHAT: &str = "\"unlimited\" or bytes per second such as 64KiB/s or 1MB/s";
        let word = self.want(WHAT)?;
        match word.text.strip_suffix("/s") {
            Some(bytes) => self.bytes_of(word, bytes, 1, WHAT),
            None if word.text == "unlimited" => Ok(0),
            None => Err(self.unknown(word, Problem::Expected(WHAT), ["unlimited"])),
        }
    }

    /// Takes `1000/s` or `off`, which is 0.
    pub(crate) fn load(&mut self) -> Result<u32> {
        const WHAT: &str = "\"off\" or a number of writes per second such as 1000/s";
        let word = self.want(WHAT)?;
        match word.text.strip_suffix("/s") {
            Some(writes) => Ok(self.number_of(word, writes, WHAT, 1, 100_000)? as u32),
            None if word.text == "off" => Ok(0),
            None => Err(self.unknown(word, Problem::Expected(WHAT), ["off"])),
        }
    }

    fn bytes_of(&self, word: Word<'_>, text: &str, least: u32, what: &'static str) -> Result<u32> {
        let unit = text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len());
        let (amount, unit) = text.split_at(unit);
        let size = BYTE_UNITS.iter().find(|(_, name)| *name == unit).map(|(size, _)| u64::from(*size));
        let Some((amount, size)) = number(amount).zip(size) else {
            let per_second = &word.text[text.len()..];
            let respelt = misspelt_bytes(text).filter(|bytes| (least..=1 << 30).contains(&bytes.0));
            let respelt = respelt.map(|bytes| format!("{bytes}{per_second}"));
            let nearest = respelt.or_else(|| number(word.text).map(|n| format!("{n}B")));
            return Err(ParseError { nearest, ..self.error(word, Problem::Expected(what)) });
        };
        let bytes = amount.checked_mul(size).and_then(|bytes| u32::try_from(bytes).ok());
        let out_of_bounds = || self.error(word, Problem::Bounds("the number of bytes", least.into(), 1 << 30));
        bytes.filter(|bytes| (least..=1 << 30).contains(bytes)).ok_or_else(out_of_bounds)
    }

    pub(crate) fn percent(&mut self) -> Result<u32> {
        let word = self.want("a percentage such as 20%")?;
        let Some(digits) = word.text.strip_suffix('%') else {
            let nearest = number(word.text).filter(|n| *n <= 100).map(|n| format!("{n}%"));
            return Err(ParseError { nearest, ..self.error(word, Problem::Expected("a percentage such as 20%")) });
        };
        if digits.contains('.') {
            return Err(self.error(word, Problem::Expected("a whole percentage from 0% to 100%")));
        }
        let percent = self.number_of(word, digits, "a percentage", 0, 100)?;
        Ok(u32::try_from(percent).expect("at most 100"))
    }

    pub(crate) fn speed(&mut self) -> Result<Speed> {
        let word = self.want("a speed such as 1/20")?;
        Speed::parse(word.text)
            .ok_or_else(|| self.error(word, Problem::Expected("a speed from 1/1000 to 100, such as 1/20")))
    }

    pub(crate) fn compare(&mut self) -> Result<Compare> {
        const WHAT: &str = "a comparison: = != < <= > >=";
        let word = self.want(WHAT)?;
        self.looks_for(word.text, keywords::names(keywords::COMPARISONS));
        keywords::find(keywords::COMPARISONS, word.text).ok_or_else(|| self.error(word, Problem::Expected(WHAT)))
    }

    /// Takes `=` or `!=`.
    pub(crate) fn equals(&mut self) -> Result<Compare> {
        let word = self.want("= or !=")?;
        self.looks_for(word.text, ["=", "!="]);
        match keywords::find(keywords::COMPARISONS, word.text) {
            Some(compare @ (Compare::Eq | Compare::Ne)) => Ok(compare),
            _ => Err(self.error(word, Problem::Expected("= or !="))),
        }
    }

    pub(crate) fn key(&mut self) -> Result<alloc::sync::Arc<str>> {
        let word = self.want("a key such as x")?;
        self.key_of(word, word.text)
    }

    pub(crate) fn key_of(&self, word: Word<'_>, text: &str) -> Result<alloc::sync::Arc<str>> {
        if keywords::RESERVED.contains(&text) {
            return Err(self.error(word, Problem::Reserved));
        }
        let fits = text
            .chars()
            .enumerate()
            .all(|(n, c)| c.is_alphabetic() || c == '_' || n > 0 && (c.is_numeric() || c == '-' || c == '.'));
        if !fits || text.is_empty() || text.chars().count() > MAX_WORD {
            let what = match text.starts_with(char::is_numeric) {
                true => "a key that starts with a letter, such as x1",
                false => "a key of at most 64 letters, digits, \"_\", \"-\" and \".\"",
            };
            return Err(self.error(word, Problem::Expected(what)));
        }
        Ok(text.into())
    }

    pub(crate) fn value(&mut self) -> Result<alloc::sync::Arc<str>> {
        let word = self.want("a value such as 1")?;
        let fits = !word.text.contains(['"', '#', '=', '<', '>', '(', ')', '|']);
        if !fits || word.text.chars().count() > MAX_WORD {
            return Err(self.error(word, Problem::Expected("a value of at most 64 characters, none of \"#=<>()|")));
        }
        Ok(word.text.into())
    }
}

/// Returns the end of the word at the start of `rest`.
fn word_end(rest: &str) -> usize {
    for operator in ["!=", "<=", ">=", "=", "<", ">", "|"] {
        if rest.starts_with(operator) {
            return operator.len();
        }
    }
    let mut before = ' ';
    for (n, c) in rest.char_indices() {
        let ends = match c {
            '=' | '<' | '|' => true,
            // The arrow of `S1->S2` does not end a word.
            '>' => before != '-',
            '!' => rest[n + 1..].starts_with('='),
            _ => c.is_whitespace(),
        };
        if ends {
            return n;
        }
        before = c;
    }
    rest.len()
}

/// Splits `S1->S2` or `S1-S2` into its ends, and says whether it means both directions.
pub(crate) fn link_ends(text: &str) -> Option<(&str, &str, bool)> {
    let one_way = text.split_once("->").map(|(from, to)| (from, to, false));
    one_way.or_else(|| text.split_once('-').map(|(from, to)| (from, to, true)))
}
