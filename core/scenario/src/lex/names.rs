//! The words that name servers, sites, clients and links, checked against the line's [`Roster`](super::Roster).
//!
//! A method that ends in `_of` takes nothing from the line. It parses `text`, which is all or part of `word`, such as
//! `S2` in `S1->S2`. Errors point at `word`.

use alloc::string::ToString;
use alloc::vec::Vec;

use raft_core::ServerId;

use super::{CURSOR, Line, Result, Word};
use crate::characters::shown;
use crate::error::{ParseError, Problem};
use crate::nodes::{End, Who};
use crate::operation::ClientId;
use crate::units::named;
use crate::{MAX_SERVER_NUMBER, MAX_SERVERS};

/// A link with its ends, as text or parsed.
pub(crate) struct Link<T> {
    pub(crate) from: T,
    pub(crate) to: T,
    /// True for both directions (`S1-S2`), and false for one (`S1->S2`).
    pub(crate) both: bool,
}

pub(crate) fn split_link(text: &str) -> Option<Link<&str>> {
    if let Some((from, to)) = text.split_once("->") {
        return Some(Link { from, to, both: false });
    }
    text.split_once('-').map(|(from, to)| Link { from, to, both: true })
}

impl<'a> Line<'a> {
    /// Takes a server by its name or its role.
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

        Ok(match (text, named(text, 'S')) {
            ("leader", _) => Some(Who::Leader),
            ("follower", _) => Some(Who::Follower),
            (_, Some(id)) => Some(Who::Server(self.known_server(word, text, ServerId(id))?)),
            (_, None) => None,
        })
    }

    fn known_server(&self, word: Word<'_>, text: &str, server: ServerId) -> Result<ServerId> {
        if self.names.has_server(server) {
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

    /// Adds the unknown servers of an `add` or `reconfigure` to the roster, so that the rest of the text can name them.
    /// The caller's position does not move.
    pub(crate) fn admit_newcomers(mut self) -> Result<()> {
        while let Some(next) = self.peek().filter(|word| word.text != "via") {
            if named(next.text, 'S').is_none() {
                self.take();
                continue;
            }

            let (word, server) = self.new_server()?;
            if self.names.has_server(server) {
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

    /// Takes a client if one is next.
    pub(crate) fn take_client(&mut self) -> Result<Option<ClientId>> {
        let Some(word) = self.peek() else { return Ok(None) };
        let client = self.client_of(word, word.text)?;
        if client.is_some() {
            self.take();
        }
        Ok(client)
    }

    pub(crate) fn client_of(&self, word: Word<'_>, text: &str) -> Result<Option<ClientId>> {
        if text == CURSOR {
            let all = (1..=self.names.clients).map(|client| ClientId(client).to_string());
            self.names.expected_words.borrow_mut().extend(all);
        }

        match named(text, 'C').map(ClientId) {
            Some(client) if (1..=self.names.clients).contains(&client.0) => Ok(Some(client)),
            Some(client) => Err(ParseError { found: shown(text), ..self.error(word, Problem::NoClient(client)) }),
            None => Ok(None),
        }
    }

    /// Takes a link between two servers.
    pub(crate) fn link(&mut self) -> Result<Link<Who>> {
        const WHAT: &str = "a link such as S1->S2 or S1-S2";
        let word = self.want(WHAT)?;
        self.looks_for_server(word.text);
        let Link { from, to, both } = split_link(word.text).ok_or_else(|| self.error(word, Problem::Expected(WHAT)))?;

        match (self.who_of(word, from)?, self.who_of(word, to)?) {
            (Some(from), Some(to)) if from == to => Err(self.error(word, Problem::NoLink)),
            (Some(from), Some(to)) => Ok(Link { from, to, both }),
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
}
