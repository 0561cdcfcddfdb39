//! Debug output of student implementations: `008256 VOTE S3 Granting Vote to S1 at T1`, `[node 2|term 4] becomes
//! leader`.
//!
//! Each program uses its own words. A line counts only if it clearly names the server, the event and the term.
//! Rejections, requests, received replies and plans do not count. Such a line can be late, so the order of the lines
//! proves nothing.

use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::Term;

use super::{Basis, Event, LogReader, quantities};

/// The state of the reader for debug output.
#[derive(Default)]
pub(crate) struct TextState {
    /// The number of lines about an event without a server or a term, and the first of them.
    pub no_server: (u64, u64),
    pub no_term: (u64, u64),
    /// The words in brackets before the server, on the lines about a leader.
    pub labels: BTreeMap<u64, String>,
}

/// The number of bytes of a line that are read.
const LONGEST: usize = 4_000;
/// The highest number that can name a server, or be a term without a label. Ports and years are higher.
const MOST_NUMBER: u64 = 999;

/// The missing part of a line about a vote, a leader or a candidate.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Lacks {
    Server,
    Term,
}

/// Returns true if a line can contain a fact in text. Most lines of a log are about other things.
pub(crate) fn may_have_fact(line: &str) -> bool {
    let bytes = line.as_bytes();
    let starts = |at: usize, word: &&str| {
        bytes.get(at..at + word.len()).is_some_and(|part| part.eq_ignore_ascii_case(word.as_bytes()))
    };
    bytes.iter().enumerate().any(|(at, byte)| {
        let words: &[&str] = match byte.to_ascii_lowercase() {
            b'v' => &["vot"],
            b'l' => &["lead", "local-member-id"],
            b'e' => &["elect"],
            b'c' => &["candid", "crash"],
            b'f' => &["follow"],
            b's' => &["step", "suffrage", "server is ready"],
            b'r' => &["restart"],
            b'n' => &["newraft", "name:", "node:"],
            b'h' => &["higher term"],
            0xe6 => &["成为", "投票"],
            _ => &[],
        };
        words.iter().any(|word| starts(at, word))
    })
}

/// Reads a line. Returns true if it contains a fact.
pub(crate) fn read(line: &str, reader: &mut LogReader) -> bool {
    let end = (0..=LONGEST.min(line.len())).rev().find(|end| line.is_char_boundary(*end)).unwrap_or(0);
    let mut words = LineWords::of(&line[..end]);
    // Real servers use labels for other servers, too.
    words.has_names = !reader.server_log.is_server;
    if let Some((term, voter, to)) = words.reply() {
        return reader.try_record_vote(&voter, Term(term), &to, Basis::Sent);
    }
    if let Some((term, leader)) = words.append() {
        return reader.try_record(&leader, Event::Leads(Some(Term(term))), Basis::Sent);
    }
    // Lines of a real server have their own reader. Its other lines are about other events.
    let home = reader.home().filter(|_| !reader.server_log.is_server).map(String::from);
    let end = words.all.len();
    if let Some((name, _)) = words.starts_anew().then(|| words.subject(end, end, home.as_deref())).flatten() {
        reader.try_record(&name, Event::Mentions(Term(0)), Basis::Printed);
    }
    let Some(act) = words.act() else {
        if let (Some((name, _)), Some(term)) = (words.subject(end, end, home.as_deref()), words.newest_term()) {
            reader.try_record(&name, Event::Mentions(Term(term)), Basis::Printed);
        }
        return false;
    };
    let Some((name, subject_end)) = words.subject(act.place, act.end, home.as_deref()) else {
        reader.lacks(Lacks::Server);
        return false;
    };
    let printed = if subject_end == 0 { Basis::Unnamed } else { Basis::Printed };
    if printed == Basis::Unnamed && usual(&name) != name {
        // Other lines name the server of `node-1.log` as S1.
        reader.names.rename(&usual(&name), &name);
    }
    if act.kind == ActKind::Restart {
        return reader.try_record(&name, Event::Restart, printed);
    }
    let (term, basis) = match words.term(subject_end, &act) {
        Some((term, _)) if act.implied => (Term(term), Basis::Implied),
        Some((term, guessed)) => (Term(term), if guessed { Basis::Guessed } else { printed }),
        None => {
            reader.lacks(Lacks::Term);
            // The server is the leader of the term of its candidacy.
            return act.kind == ActKind::Leads
                && reader.is_told_of(&name)
                && reader.try_record(&name, Event::Leads(None), Basis::Implied);
        }
    };
    match act.kind {
        ActKind::Votes(to) => reader.try_record_vote(&name, term, to.as_ref().unwrap_or(&name), basis),
        ActKind::Leads => reader.try_record(&name, Event::Leads(Some(term)), basis),
        ActKind::Is => reader.try_record(&name, Event::Term(term), basis),
        ActKind::Restart => false,
    }
}

/// Returns the usual name of a server: S1 for `node-1`, `server_1` and `S1`.
fn usual(name: &str) -> String {
    let words = LineWords { has_names: false, ..LineWords::of(name) };
    words.server(0, false).filter(|(_, end)| *end == words.all.len()).map_or_else(|| name.into(), |(name, _)| name)
}

/// Returns true if a line has the format of the labs of MIT 6.5840: the time, a topic of four letters, the server.
pub(crate) fn is_dslog(line: &str) -> bool {
    let mut words = line.split_whitespace();
    let (Some(time), Some(topic)) = (words.next(), words.next()) else { return false };
    let topical = topic.len() == 4 && topic.bytes().all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit());
    topical && time.bytes().all(|byte| byte.is_ascii_digit())
}

/// The event in a line.
#[derive(Clone, PartialEq, Eq, Debug)]
enum ActKind {
    /// A vote; `None` is a vote for itself.
    Votes(Option<String>),
    Leads,
    /// The server is a follower or a candidate.
    Is,
    Restart,
}

struct Act {
    kind: ActKind,
    /// The position of its first word, and the position after its last word.
    place: usize,
    end: usize,
    /// True if it is a conclusion from the line.
    implied: bool,
}

impl Act {
    fn new(kind: ActKind, place: usize, end: usize) -> Act {
        Act { kind, place, end, implied: false }
    }
}

/// A word, a number or a sign.
#[derive(Clone, Copy)]
struct Word<'a> {
    text: &'a str,
    /// Its position in the line.
    start: usize,
    /// True if there is no space before it.
    glued: bool,
    /// True if it is a part of a time, a date, a duration or an address.
    measures: bool,
}

impl Word<'_> {
    fn is(&self, all: &[&str]) -> bool {
        all.iter().any(|word| self.text.eq_ignore_ascii_case(word))
    }

    fn starts(&self, all: &[&str]) -> bool {
        let starts = |word: &&str| self.text.get(..word.len()).is_some_and(|start| start.eq_ignore_ascii_case(word));
        all.iter().any(starts)
    }

    /// Returns the number if it can be a term or the name of a server.
    fn number(&self) -> Option<u64> {
        self.text.parse().ok().filter(|_| !self.measures)
    }

    fn is_sign(&self) -> bool {
        !self.text.starts_with(|c: char| c.is_alphanumeric())
    }
}

struct LineWords<'a> {
    all: Vec<Word<'a>>,
    line: &'a str,
    /// True if servers can have names without a number.
    has_names: bool,
}

/// Words before the number of a server.
const SERVER: [&str; 15] = [
    "server", "node", "peer", "raft", "replica", "id", "me", "rf", "host", "instance", "member", "process", "srv",
    "svr", "machine",
];
/// Words before the name of a server, if an equals sign or a colon joins them.
const NAMED: [&str; 8] = ["server", "node", "peer", "replica", "member", "me", "srv", "svr"];
/// Words before the number of something else.
const COUNTED: [&str; 12] =
    ["term", "epoch", "index", "log", "entry", "vote", "votes", "round", "test", "step", "line", "thread"];
const ROLES: [&str; 3] = ["leader", "candidate", "follower"];
/// Words in a clause about an event that did not happen.
const NOT: [&str; 29] = [
    "not", "no", "never", "cannot", "cant", "can't", "don't", "didn't", "doesn't", "won't", "isn't", "wasn't",
    "haven't", "hasn't", "without", "if", "unless", "before", "should", "could", "would", "will", "may", "might",
    "must", "longer", "already", "unable", "about",
];
/// The beginnings of such words.
const NOT_STEMS: [&str; 22] = [
    "reject", "refus", "den", "declin", "fail", "ignor", "stale", "outdat", "drop", "abort", "cancel", "insuff", "try",
    "tri", "attempt", "want", "wait", "lost", "los", "stop", "ceas", "pre",
];
/// Verbs about messages: a vote is requested or arrives.
const MESSAGE_STEMS: [&str; 14] = [
    "request", "ask", "send", "sent", "receiv", "got", "get", "collect", "need", "solicit", "pre", "count", "has",
    "have",
];

/// Verbs for a change of the role, if `to` or `into` follows.
const CHANGE_STEMS: [&str; 9] =
    ["convert", "switch", "turn", "transition", "chang", "promot", "transform", "mov", "back"];

impl<'a> LineWords<'a> {
    fn of(line: &'a str) -> LineWords<'a> {
        // `don't` is one word, and `'S1'` is not.
        let kind = |c: char, before: char| match c {
            '0'..='9' => 0,
            // `成为Leader` is two words.
            '\u{2e80}'.. if c.is_alphabetic() => 3,
            c if c.is_alphabetic() || c == '\'' && before.is_alphabetic() => 1,
            _ => 2,
        };
        let mut words: Vec<Word<'a>> = Vec::new();
        let mut from = None;
        let mut glued = false;
        let mut measured = 0;
        let (mut before, mut kind_before) = (' ', 2);
        for (at, c) in line.char_indices().chain([(line.len(), ' ')]) {
            // `becomeLeader` is two words.
            let hump = before.is_lowercase() && c.is_uppercase();
            let kind = kind(c, before);
            if let Some(start) = from
                && (c.is_whitespace() || kind != kind_before || kind == 2 || hump)
            {
                if start >= measured && kind_before == 0 {
                    measured = start + quantities::length(line, start);
                }
                words.push(Word { text: &line[start..at], start, glued, measures: start < measured });
                (from, glued) = (None, !c.is_whitespace());
            }
            if c.is_whitespace() {
                glued = false;
            } else if from.is_none() {
                from = Some(at);
            }
            (before, kind_before) = (c, kind);
        }
        LineWords { all: words, line, has_names: true }
    }

    fn at(&self, place: usize) -> Option<&Word<'a>> {
        self.all.get(place)
    }

    /// Returns the words of the clause up to a position.
    fn clause(&self, place: usize) -> &[Word<'a>] {
        let ends = |word: &Word| word.is(&[";", ",", "，", "。", "and", "then", "so", "->"]);
        let from = self.all[..place].iter().rposition(ends).map_or(0, |end| end + 1);
        &self.all[from..place]
    }

    /// Returns true if the event of a clause did not happen.
    fn denies(words: &[Word]) -> bool {
        words.iter().any(|word| word.is(&NOT) || word.starts(&NOT_STEMS) || word.text.contains(['不', '没', '未']))
    }

    /// Recognises `receives majority votes in term 1`, which implies that the server is the leader.
    fn majority(&self, place: usize) -> Option<Act> {
        let got = |word: &Word| {
            word.starts(&["receiv", "got", "get", "has", "won", "win", "achiev", "obtain", "gain", "reach"])
        };
        let votes = self.all[place + 1..].iter().take(3).any(|word| word.is(&["vote", "votes"]));
        let clause = self.clause(place);
        let fits = votes && clause.iter().any(got) && !LineWords::denies(clause);
        fits.then(|| Act { implied: true, ..Act::new(ActKind::Leads, place.saturating_sub(1), place + 1) })
    }

    /// Returns the first event of the line.
    fn act(&self) -> Option<Act> {
        let refused = |word: &Word| {
            word.is(&["false"]) || word.starts(&["reject", "refus", "den", "declin"]) || word.text.contains("拒绝")
        };
        let votes = !self.all.iter().any(refused);
        let mut found = None;
        for (place, word) in self.all.iter().enumerate() {
            let act = match () {
                () if votes && word.starts(&["grant"]) => self.grants(place),
                () if votes && word.is(&["vote", "votes", "voted", "voting"]) => self.votes(place),
                () if votes && ["同意", "投票给", "投给"].iter().any(|grants| word.text.contains(grants)) => {
                    self.target(place + 1, 4).map(|(to, end)| Act::new(ActKind::Votes(to), place, end))
                }
                () if word.is(&["leader", "leadership"]) => {
                    let from = self.becomes(place).or_else(|| self.is_elected(place));
                    from.map(|from| Act::new(ActKind::Leads, from, place + 1))
                }
                () if word.is(&["election", "elections"]) => self.election(place),
                () if word.is(&["majority"]) => self.majority(place),
                () if word.is(&["candidate", "follower"]) => {
                    self.becomes(place).map(|from| Act::new(ActKind::Is, from, place + 1))
                }
                () if word.starts(&["crash", "reboot", "restart"]) => {
                    let other =
                        |word: &Word| word.starts(&["elect", "time", "heart", "vote", "follow", "cand", "lead"]);
                    let plain = !self.all.iter().any(other) && !LineWords::denies(self.clause(place));
                    plain.then_some(Act::new(ActKind::Restart, place, place + 1))
                }
                _ => None,
            };
            // A leadership or a vote is more specific than a candidacy.
            match act {
                Some(act) if act.kind != ActKind::Is && !act.implied => return Some(act),
                act => found = found.or(act),
            }
        }
        found
    }

    /// Recognises `Granting Vote to S1` and `granted vote request from S1`, and not `vote granted by S1` or `from S1`.
    fn grants(&self, place: usize) -> Option<Act> {
        if LineWords::denies(self.clause(place)) || self.clause(place).iter().any(|word| word.starts(&MESSAGE_STEMS)) {
            return None;
        }
        let rest = &self.all[place + 1..];
        let vote = |word: &Word| word.is(&["vote", "votes"]);
        let before = self.all[..place].last().is_some_and(vote);
        if !before && !self.all.iter().any(vote) {
            return None;
        }
        let mut request = false;
        for (n, word) in rest.iter().enumerate().take(14) {
            let arrow = word.text == ">" && n > 0 && rest[n - 1].is(&["-", "="]);
            let leads_there = word.is(&["to", "for"]) || arrow || word.is(&["from"]) && request;
            let target = if leads_there { self.target(place + n + 2, 3) } else { None };
            // `granted vote node=1 candidate=2`
            let named = || self.server(place + n + 1, true).filter(|_| word.is(&["candidate"]));
            if let Some((to, end)) = target.or_else(|| named().map(|(name, end)| (Some(name), end))) {
                return Some(Act::new(ActKind::Votes(to), place, end));
            }
            if word.is(&["from", "by"]) {
                return None;
            }
            request |= word.starts(&["request"]);
        }
        None
    }

    /// Recognises `votes for S1` and `Vote To 2`, and not `votedFor: 1`, which can be an old state.
    fn votes(&self, place: usize) -> Option<Act> {
        let clause = self.clause(place);
        if LineWords::denies(clause) || clause.iter().any(|word| word.starts(&MESSAGE_STEMS)) {
            return None;
        }
        let preposition = self.at(place + 1)?;
        if preposition.glued || !preposition.is(&["for", "to"]) {
            return None;
        }
        let (to, end) = self.target(place + 2, 2)?;
        Some(Act::new(ActKind::Votes(to), place, end))
    }

    /// Returns the candidate of a vote after at most `between` other words, and the position after it.
    fn target(&self, place: usize, between: usize) -> Option<(Option<String>, usize)> {
        for at in place..=place + between {
            let word = self.at(at)?;
            if word.is(&["itself", "self", "himself", "herself", "myself", "me", "themselves"])
                && !self.at(at + 1).is_some_and(|next| next.glued)
            {
                return Some((None, at + 1));
            }
            if word.is(&["term", "t"]) {
                return None;
            }
            let named = || self.numbered(at).filter(|_| self.has_names);
            if let Some((name, end)) = self.server(at, true).or_else(named) {
                return Some((Some(name), end));
            }
            if word.number().is_some_and(|n| n <= MOST_NUMBER) {
                return Some((Some(word.text.into()), at + 1));
            }
        }
        None
    }

    /// Returns the position of `becomes` if the word at `place` is the new role: `becomes the new leader`, `converting
    /// to leader`, `Candidate -> Leader`, `elected as leader`, `I am the leader`.
    fn becomes(&self, place: usize) -> Option<usize> {
        // `elects leader S2` is about another server.
        let after = self.server(place + 1, false);
        let is_field = self.at(place + 2).is_some_and(|sign| sign.is(&["="]));
        if after.is_some_and(|_| !is_field && self.at(place + 1).is_some_and(|next| !next.is_sign())) {
            return None;
        }
        let filler = |word: &Word| {
            word.is(&["a", "an", "the", "new", "as", "to", "into", "state", "role", "of", "now", "了", "新", "的"])
                || word.is_sign() && !word.is(&[",", ";", "."])
        };
        let from = self.all[..place].iter().rposition(|word| !filler(word))?;
        let (word, between) = (&self.all[from], &self.all[from + 1..place]);
        let joined = between.iter().any(|word| word.is(&["to", "into"]));
        let arrow = between.windows(2).any(|pair| pair[0].is(&["-", "="]) && pair[1].text == ">")
            || between.iter().any(|word| word.text == "→");
        let verb = match () {
            () if between.len() > 8 => false,
            () if word.starts(&["becom", "becam"]) || word.is(&["elected", "am"]) => true,
            // `S1 is now the leader`
            () if word.is(&["is"]) => between.first().is_some_and(|word| word.is(&["now"])),
            () if word.text.contains("成为") || word.text.contains("当选") || word.text.contains("变为") => true,
            () if word.starts(&CHANGE_STEMS) => joined,
            () => {
                let changes = |word: &Word| word.starts(&["chang", "convert", "switch", "transition"]);
                word.is(&ROLES) && (arrow || joined && self.clause(from).iter().any(changes))
            }
        };
        (verb && !LineWords::denies(self.clause(from))).then_some(from)
    }

    /// Recognises `LEADER ELECTED!` if the line names no other possible server.
    fn is_elected(&self, place: usize) -> Option<usize> {
        let elected = self.at(place + 1)?.is(&["elected"]) && !LineWords::denies(self.clause(place));
        let named = (place + 2..self.all.len()).any(|at| self.server(at, false).is_some());
        (elected && !named).then_some(place)
    }

    /// Returns the position of a name with two words, such as `CandidateId`.
    fn pair(&self, first: &str, second: &str) -> Option<usize> {
        let fits = |pair: &[Word]| pair[0].is(&[first]) && pair[1].glued && pair[1].starts(&[second]);
        self.all.windows(2).position(fits)
    }

    /// Returns the words in the braces around a position, and their term.
    fn structure(&self, place: usize) -> Option<(&[Word<'a>], u64)> {
        let open = self.all[..place].iter().rposition(|word| word.is(&["{"]))?;
        let close =
            self.all[place..].iter().position(|word| word.is(&["}"])).map_or(self.all.len(), |close| close + place);
        let label =
            (open..close).find(|at| self.all[*at].is(&["term"]) && !self.all[at - 1].starts(&["log", "last"]))?;
        let (term, _) = self.number_from(label + 1)?;
        Some((&self.all[open..close], term)).filter(|_| term > 0)
    }

    /// Reads a vote request and its reply as Go prints them: `{Term:1 CandidateId:0 …} … {Term:1 VoteGranted:true}`.
    /// Returns the term, the voter and the candidate.
    fn reply(&self) -> Option<(u64, String, String)> {
        let granted = self.pair("vote", "grant")?;
        if !self.all[granted..].iter().skip(2).find(|word| !word.is_sign())?.is(&["true"]) {
            return None;
        }
        let candidate = self.pair("candidate", "id")?;
        let (to, _) = self.number_from(candidate + 2)?;
        let (_, term) = self.structure(candidate)?;
        let to = alloc::format!("S{to}");
        // `receives … from {Node 2}`: the candidate prints the reply.
        let from = (0..self.all.len()).find(|at| self.all[*at].is(&["from"]));
        let sender = from.and_then(|from| (from + 1..from + 3).find_map(|at| self.server(at, false)));
        let voter = sender.map(|(name, _)| name).filter(|sender| *sender != to);
        let voter =
            voter.or_else(|| (0..self.all.len()).find_map(|at| self.server(at, false)).map(|(name, _)| name))?;
        Some((term, voter, to))
    }

    /// Reads an AppendEntries request as Go prints it: `{Term:1 LeaderId:2 PrevLogIndex:0 …}`. Returns the term and the
    /// leader. A printed state also has a leader, which may belong to an earlier term.
    fn append(&self) -> Option<(u64, String)> {
        let leader = self.pair("leader", "id")?;
        let (number, _) = self.number_from(leader + 2)?;
        let (words, term) = self.structure(leader)?;
        let sent = words.windows(2).any(|pair| pair[0].starts(&["prev"]) && pair[1].glued && pair[1].is(&["log"]));
        sent.then(|| (term, alloc::format!("S{number}")))
    }

    /// Recognises `won the election`, `election success` and `starts an election`.
    fn election(&self, place: usize) -> Option<Act> {
        let near = &self.all[place.saturating_sub(4)..(place + 4).min(self.all.len())];
        if LineWords::denies(near) || near.iter().any(|word| word.is(&["false", "result"])) {
            return None;
        }
        let won = near.iter().any(|word| word.is(&["won", "win", "wins", "winning"]));
        let behind = self.all[place + 1..].iter().find(|word| !word.is_sign() && !word.is(&["is", "was"]));
        let kind = if won || behind.is_some_and(|word| word.starts(&["succe"])) {
            ActKind::Leads
        } else {
            let starts = |word: &Word| word.starts(&["start", "begin", "call", "kick", "launch", "initiat"]);
            // The printed term can be the previous one.
            near.iter().any(starts).then_some(ActKind::Is)?
        };
        Some(Act::new(kind, place.saturating_sub(1), place + 1))
    }

    /// Returns the server whose name starts at a position, and the position after it. As the target of a vote, `C1` is
    /// a candidate.
    fn server(&self, place: usize, target: bool) -> Option<(String, usize)> {
        if let Some(found) = self.labelled(place, target).filter(|_| self.has_names) {
            return Some(found);
        }
        let word = self.at(place)?;
        let letter = word.is(&["s", "n", "r", "p"]) || target && word.is(&["c"]);
        let long =
            word.is(&SERVER) || word.is(&ROLES) && (target || self.at(place + 1)?.is(&["[", "(", "{", "#", ")"]));
        if !letter && !long {
            return None;
        }
        for at in place + 1..=place + 3 {
            let next = self.at(at)?;
            if let Some(number) = next.number() {
                let joined = !letter || next.glued;
                // `raft.go:123` and `S3.5` are not servers.
                let more = self.at(at + 1).is_some_and(|next| next.glued && next.text == ".")
                    && self.at(at + 2).is_some_and(|next| next.glued && next.number().is_some());
                let name = if letter && !word.is(&["c", "p", "r"]) { word.text } else { "S" };
                return (number <= MOST_NUMBER && joined && !more).then(|| (alloc::format!("{name}{number}"), at + 1));
            }
            let between =
                if letter { next.glued && next.is(&["#", "[", "_", "-"]) } else { next.is_sign() || next.is(&["id"]) };
            if !between || next.is(&[".", "/", ",", ";", ">", "<"]) {
                return None;
            }
        }
        None
    }

    /// Returns the server after a label, and the position after it: `node=alpha`, `candidate="kv-0"`.
    fn labelled(&self, place: usize, target: bool) -> Option<(String, usize)> {
        let word = self.at(place)?;
        if !(word.is(&NAMED) || target && word.is(&["candidate"])) {
            return None;
        }
        let joins = |word: &&Word| word.glued && word.is(&["_", "-", "id", "name"]);
        let sign = place + 1 + self.all[place + 1..].iter().take_while(joins).count();
        if !self.at(sign)?.glued || !self.at(sign)?.is(&["=", ":"]) || !self.at(sign + 1)?.glued {
            return None;
        }
        let text = &self.line[self.at(sign + 1)?.start..];
        let name = text.trim_start_matches(['"', '\'']);
        let name = &name[..name.find(|c: char| c.is_whitespace() || ",;\"'])}|".contains(c)).unwrap_or(name.len())];
        let end = self.at(sign + 1)?.start + text.len().min(name.len() + 1);
        let is_other = ROLES.iter().chain(&["true", "false", "none", "null", "nil"]);
        let is_other = is_other.copied().any(|other| name.eq_ignore_ascii_case(other));
        let fits = name.contains(|c: char| c.is_alphabetic()) || name.matches('.').count() == 3;
        let next = (sign + 1..self.all.len()).find(|at| self.all[*at].start >= end).unwrap_or(self.all.len());
        (fits && !is_other).then(|| (usual(name), next))
    }

    /// Returns a name such as `kv-0` that starts at a position, and the position after it.
    fn numbered(&self, place: usize) -> Option<(String, usize)> {
        let word = self.at(place)?;
        let joins = |word: &&Word| word.glued && (!word.is_sign() || word.is(&["-", "_"]));
        let end = place + 1 + self.all[place + 1..].iter().take_while(joins).count();
        let parts = &self.all[place..end];
        // `kv-0`, `node_a`
        let is_last = parts.last()?.number().is_some() || word.is(&SERVER) && parts.last()?.text.len() == 1;
        let is_name = parts.len() > 2 && is_last && parts[parts.len() - 2].is(&["-", "_"]);
        let fits = is_name && word.text.len() > 1 && !word.is_sign() && word.number().is_none() && !word.is(&COUNTED);
        let last = parts.last()?;
        fits.then(|| (self.line[word.start..last.start + last.text.len()].into(), end))
    }

    /// Returns the server that causes the event: the first server of the line, or the one directly before the verb.
    /// Also returns the position after its name. `end` is the position after the event, which is the end of the candidate's
    /// name for a vote.
    fn subject(&self, act: usize, end: usize, home: Option<&str>) -> Option<(String, usize)> {
        let named = |mut range: core::ops::Range<usize>| range.find_map(|at| Some((at, self.server(at, false)?)));
        if let Some((_, subject)) = named(0..act) {
            // `S1: S2 became leader` is ambiguous, and `S1 got a vote from S2 and became leader` is not.
            let joins = ["from", "to", "by", "of", "for", "with", "and", "vs", ",", "&", ">", "<", "-", "("];
            let mut at = subject.1;
            while let Some((place, (name, end))) = named(at..act) {
                if name != subject.0 && !self.all[place - 1].is(&joins) {
                    return None;
                }
                at = end;
            }
            return Some(subject);
        }
        let bracketed = |at: usize| {
            let (open, number, close) = (self.at(at)?, self.at(at + 1)?, self.at(at + 2)?);
            let fits = open.is(&["[", "(", "<", "{"]) && close.is(&["]", ")", ">", "}"]);
            let number = number.number().filter(|n| fits && *n <= MOST_NUMBER)?;
            Some((alloc::format!("S{number}"), at + 3))
        };
        if let Some(subject) = (0..act).find_map(bracketed) {
            return Some(subject);
        }
        // `kv-0 becomes leader`, `[kv-0]: becomes leader`
        let last = self.all[..act].iter().rposition(|word| !word.is(&["]", ":", ")", "|"]));
        let first =
            last.and_then(|last| self.all[..=last].iter().rposition(|word| !word.glued || word.is(&["[", "("])));
        let starts = first.into_iter().flat_map(|first| [first, first + 1]);
        if let Some(subject) =
            starts.filter_map(|first| self.numbered(first)).find(|(_, end)| Some(*end) == last.map(|last| last + 1))
        {
            return Some(subject).filter(|_| self.has_names);
        }
        // `1 becomes leader`
        let before = act.checked_sub(1).and_then(|at| self.at(at)).filter(|word| !word.glued);
        if let Some(number) = before.and_then(Word::number).filter(|n| *n <= MOST_NUMBER) {
            return Some((alloc::format!("S{number}"), act));
        }
        // `msg="became leader" node=1`
        let mut behind = (act..self.all.len()).filter_map(|at| self.server(at, false));
        behind.find(|(_, behind)| *behind != end).or_else(|| home.map(|home| (home.into(), 0)))
    }

    /// Returns the term of a line, and whether it is a guess. If there are several, the newest counts: the others are
    /// earlier terms of the server.
    fn term(&self, subject_end: usize, act: &Act) -> Option<(u64, bool)> {
        self.newest_term().map(|term| (term, false)).or_else(|| {
            let behind = |at: usize| {
                let sign =
                    |at: usize| self.at(at).is_some_and(|word| word.is(&["_", "]", "[", "(", ":", "|", "-", ","]));
                let at = (at..at + 3).find(|at| !sign(*at))?;
                self.at(at)?.number().filter(|term| (1..=MOST_NUMBER).contains(term))
            };
            let guess = match act.kind {
                ActKind::Votes(_) => behind(subject_end),
                _ => behind(act.end).or_else(|| behind(subject_end)),
            };
            guess.map(|term| (term, true))
        })
    }

    /// Recognises `term 0 starts as follower`.
    fn starts_anew(&self) -> bool {
        self.all.iter().any(|word| word.is(&["follower"])) && self.labelled_term() == Some(0)
    }

    /// Returns the newest term with a label, unless it is 0.
    fn newest_term(&self) -> Option<u64> {
        self.labelled_term().filter(|term| *term > 0)
    }

    /// Returns the newest term with a label.
    fn labelled_term(&self) -> Option<u64> {
        let mut newest = None;
        for (place, word) in self.all.iter().enumerate() {
            if !word.is(&["term", "epoch"]) && word.text != "T" {
                continue;
            }
            // `LastLogTerm` is the term of an entry.
            let label = self.all[..place].iter().rev().take(3).take_while(|_| word.glued);
            let of_log = ["log", "last", "pre", "conflict", "entry", "include", "x", "old"];
            if label.clone().any(|before| before.starts(&of_log)) {
                continue;
            }
            let mut at = place + 1;
            while let Some((number, end)) = self.number_from(at) {
                newest = newest.max(Some(number));
                // `T4 -> T5`
                at = match self.all.get(end..end + 2) {
                    Some([first, second]) if first.is(&["-", "="]) && second.is(&[">", "-"]) => end + 2,
                    _ => break,
                };
            }
        }
        newest
    }

    /// Returns the number after a label, and the position after it: `: 5`, `=5`, `(5)`, ` 5`, `-5`, `is 5`.
    fn number_from(&self, from: usize) -> Option<(u64, usize)> {
        for at in from..from + 4 {
            let word = self.at(at)?;
            if let Some(number) = word.number() {
                let negative = at >= 2 && self.at(at - 1)?.text == "-" && self.at(at - 2)?.is(&[":", "=", "("]);
                return (!negative).then_some((number, at + 1));
            }
            let between = word.is(&[
                ":", "=", "(", "[", "#", "-", ">", "<", "{", "\"", "'", "is", "to", "of", "now", "no", "t", "term",
            ]);
            if !between {
                return None;
            }
        }
        None
    }
}

impl LogReader {
    fn lacks(&mut self, what: Lacks) {
        if self.server_log.is_server {
            return;
        }
        let lines = match what {
            Lacks::Server => &mut self.text.no_server,
            Lacks::Term => &mut self.text.no_term,
        };
        *lines = (lines.0 + 1, if lines.0 == 0 { self.number } else { lines.1 });
    }

    /// Returns true if an earlier line contains a fact about a server.
    fn is_told_of(&mut self, name: &str) -> bool {
        let server = self.server(name);
        self.facts.iter().rev().take(1_000).any(|fact| Some(fact.server) == server && fact.term() > Term(0))
    }
}
