//! The parser of questions: a few forms of English sentences.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;

use raft_core::{Index, Note, Position, RoleName, ServerId, Term};
use raft_sim_engine::timeline::Timeline;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::What;
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_scenario::text::Text;

use super::{Question, entry_at_index};

/// The forms of a question, each as an example.
pub const ASKED: [&str; 5] = [
    "why is S3 not the leader?",
    "why is there no leader?",
    "why is entry 4 not committed?",
    "why does S3 not know that entry 4 is committed?",
    "why does C1 #2 wait?",
];

/// The forms of a question about something that is so, each as an example.
pub const ASKED_ABOUT: [&str; 3] =
    ["why is S3 the leader?", "why is entry 3 committed?", "what happened to entry 2@1?"];

/// A question of the forms in [`ASKED_ABOUT`]. An entry has term 0 if neither the question nor a log gives one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Asked {
    /// The reason why this server is the leader.
    Leader(ServerId),
    /// The reason why this entry is committed.
    Committed(Position),
    /// The fate of this entry.
    Fate(Position),
}

/// The subject of a question in the past tense.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PastEvent {
    /// This server stopped leading.
    LostLeadership(ServerId),
    /// This server was a candidate, and did not win.
    LostElection(ServerId),
    /// This server won an election.
    Won(ServerId),
    /// No server led.
    NoLeader,
    /// This entry waited for its commit.
    Uncommitted(Position),
}

/// The reason why a question has no answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum AskError {
    /// The question has none of the known forms.
    NotUnderstood(String),
    /// There is no such server.
    NoServer(ServerId),
    /// There is no such client.
    NoClient(ClientId),
    /// The index is 0; the first entry has index 1.
    NoEntry,
}

impl AskError {
    /// Returns the error as a clause.
    pub fn text(&self) -> Text {
        match self {
            AskError::NotUnderstood(question) => {
                let forms = ASKED.map(|form| format!("\n  {form}")).concat();
                text!(
                    "unknown question `{question}`: ask for example{forms}",
                    question = Text::verbatim(question),
                    forms = Text::verbatim(forms)
                )
            }
            AskError::NoServer(server) => text!("there is no server {server}", server),
            AskError::NoClient(client) => text!("there is no client {client}", client),
            AskError::NoEntry => "the first entry is entry 1".into(),
        }
    }
}

impl fmt::Display for AskError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text())
    }
}

/// Parses a question about a world.
pub fn ask(text: &str, world: &World) -> Result<Question, AskError> {
    let unknown = || not_understood(text);
    let number = |word: &str, prefix| word.strip_prefix(prefix).and_then(|n| n.parse().ok()).ok_or_else(unknown);
    let server = |word| number(word, "s").map(ServerId);
    let client = |word| number(word, "c").map(ClientId);
    let parse_index = |word: &str| word.parse().map(Index).map_err(|_| unknown());

    let question = match &keywords(&text.to_lowercase())[..] {
        ["is", "nobody" | "none", "leader" | "leading"]
        | ["is" | "was", "there", "no" | "not", "leader"]
        | ["does", "nobody", "lead"] => Question::NoLeader,
        ["is", id, "not", "leader" | "leading" | "elected"]
        | ["is", id, "follower" | "candidate"]
        | ["is", id, "still", "follower" | "candidate"]
        | ["does", id, "not", "lead" | "win"]
        | ["does", id, "not", "win", "election"]
        | ["does", id, "not", "become", "leader"] => Question::NotLeader(server(id)?),
        // A reason also says what led to the present, so it often answers a question in the past tense. `ask_past`
        // is for the other times.
        ["did", id, "step", "down"]
        | ["did", id, "lose"]
        | ["did", id, "lose", "election" | "leadership"]
        | ["did", id, "not", "win"]
        | ["did", id, "not", "win", "election"]
        | ["did", id, "not", "become", "leader"]
        | ["was", id, "not", "leader" | "leading" | "elected"]
        | ["is", id, "no", "longer", "leader"] => Question::NotLeader(server(id)?),
        ["is" | "was", "entry", index, "not", "committed"] | ["does" | "did", "entry", index, "not", "commit"] => {
            Question::NotCommitted(parse_index(index)?)
        }
        ["is", "entry", index, "not", "committed", "on", id]
        | ["does", id, "not", "know", "entry", index, "is", "committed"] => {
            Question::NotKnown(server(id)?, parse_index(index)?)
        }
        ["does" | "did", id, "wait"] | ["is", id, "waiting"] => Question::Waits(client(id)?, None),
        ["does" | "did", id, serial, "wait"] | ["is", id, serial, "waiting"] => {
            let serial = serial.trim_start_matches('#').parse().map_err(|_| unknown())?;
            Question::Waits(client(id)?, Some(serial))
        }
        _ => return Err(unknown()),
    };

    validate(question, world)
}

/// Parses a question of the forms in [`ASKED_ABOUT`].
pub fn ask_about(text: &str, world: &World) -> Result<Asked, AskError> {
    let unknown = || not_understood(text);
    let entry = |word| parse_entry(word, text, world);

    match keywords(&text.to_lowercase())[..] {
        ["is", id, "leader" | "leading"]
        | ["is", id, "still", "leader" | "leading"]
        | ["does", id, "lead"]
        | ["does", id, "still", "lead"]
        | ["did", id, "win"]
        | ["did", id, "win", "election"]
        | ["did", id, "become", "leader"]
        | ["was", id, "leader" | "leading" | "elected"] => {
            let server = id.strip_prefix('s').and_then(|id| id.parse().ok()).map(ServerId).ok_or_else(unknown)?;
            validate(Question::NotLeader(server), world)?;
            Ok(Asked::Leader(server))
        }
        ["is" | "was", "entry", word, "committed"] => entry(word).map(Asked::Committed),
        ["what", "happened", "to", "entry", word] | ["is" | "was", "entry", word, "not", "committed"] => {
            entry(word).map(Asked::Fate)
        }
        _ => Err(unknown()),
    }
}

/// Returns the event that a question in the past tense means.
pub fn ask_past(text: &str, timeline: &Timeline) -> Option<PastEvent> {
    let world = timeline.world();
    let text = text.to_lowercase();
    let words = keywords(&text);
    let server = words.get(1).and_then(|id| id.strip_prefix('s')?.parse().ok()).map(ServerId);
    let leads = |id| world.server(id).is_some_and(|server| server.leads());

    match (&words[..], server) {
        (["did", _, "step", "down"] | ["did", _, "lose", "leadership"], Some(id)) => {
            Some(PastEvent::LostLeadership(id))
        }
        (["did", _, "lose", "election"], Some(id)) => Some(PastEvent::LostElection(id)),
        (["did", _, "lose"], Some(id)) => latest_loss(id, timeline),
        // The present reason of any other server is about the latest election.
        (["did" | "was", _, "not", ..], Some(id)) if leads(id) => Some(PastEvent::LostElection(id)),
        (["did", _, "win" | "become", ..] | ["was", _, "leader" | "leading" | "elected"], Some(id)) => {
            Some(PastEvent::Won(id))
        }
        (["was", "there", ..], _) => Some(PastEvent::NoLeader),
        (["was" | "did", "entry", word, "not", _], _) => {
            parse_entry(word, &text, world).map(PastEvent::Uncommitted).ok()
        }
        _ => None,
    }
}

/// Returns the loss of a leadership or of an election, whichever ended the server's last campaign that is over.
fn latest_loss(server: ServerId, timeline: &Timeline) -> Option<PastEvent> {
    let view = timeline.world().server(server)?.view();
    let open_term =
        view.filter(|view| matches!(view.role, RoleName::Candidate | RoleName::Leader)).map(|view| view.term);

    timeline.records().iter().rev().find_map(|record| match record.what {
        What::Decided(id, Note::Leads { term, .. }) if id == server && Some(term) != open_term => {
            Some(PastEvent::LostLeadership(server))
        }
        What::Decided(id, Note::Campaigns { term, .. }) if id == server && Some(term) != open_term => {
            Some(PastEvent::LostElection(server))
        }
        _ => None,
    })
}

/// Parses a word of a question as `index` or `index@term`.
fn parse_entry(word: &str, question: &str, world: &World) -> Result<Position, AskError> {
    let (index, term) = word.split_once('@').map_or((word, None), |(index, term)| (index, Some(term)));
    let index = index.parse().map(Index).map_err(|_| not_understood(question))?;
    validate(Question::NotCommitted(index), world)?;

    match term.map(str::parse) {
        None => Ok(entry_at_index(world, index)),
        Some(Ok(0) | Err(_)) => Err(not_understood(question)),
        Some(Ok(term)) => Ok(Position { term: Term(term), index }),
    }
}

fn not_understood(question: &str) -> AskError {
    const MAX_QUOTED_CHARS: usize = 80;
    AskError::NotUnderstood(question.chars().take(MAX_QUOTED_CHARS).collect())
}

/// Splits a lower-case question into words, without the leading "why", filler words and final punctuation.
fn keywords(question: &str) -> Vec<&str> {
    let words = question.trim().trim_end_matches(['?', '.', ' ']).split_whitespace();
    let words =
        words.filter(|word| !["the", "a", "an", "its", "that"].contains(word)).skip_while(|word| *word == "why");
    without_contraction(words.collect())
}

/// Turns "isn't S2 leader" and "S2 isn't leader" into "is S2 not leader".
fn without_contraction(mut words: Vec<&str>) -> Vec<&str> {
    let negation = words.iter().enumerate().find_map(|(position, word)| Some((position, negated_verb(word)?)));
    let Some((position, verb)) = negation else { return words };

    words.remove(position);
    let subject_len = if words.first() == Some(&"entry") { 2 } else { 1 };
    words.insert(subject_len.min(words.len()), "not");
    words.insert(0, verb);
    words
}

/// Returns the verb that the patterns have for a word such as "isn't", "won't" or "cannot".
fn negated_verb(word: &str) -> Option<&'static str> {
    let stem = word.strip_suffix("n't").or(word.strip_suffix("n’t")).or(word.strip_suffix("not"))?;
    match stem {
        "is" => Some("is"),
        "was" => Some("was"),
        "does" | "ca" | "can" | "wo" => Some("does"),
        "did" | "could" => Some("did"),
        _ => None,
    }
}

/// Returns an error if the server, client or entry of a question does not exist.
fn validate(question: Question, world: &World) -> Result<Question, AskError> {
    match question {
        Question::NotLeader(id) | Question::NotKnown(id, _) if world.server(id).is_none() => {
            Err(AskError::NoServer(id))
        }
        Question::NotCommitted(Index(0)) | Question::NotKnown(_, Index(0)) => Err(AskError::NoEntry),
        Question::Waits(id, _) if world.client(id).is_none() => Err(AskError::NoClient(id)),
        question => Ok(question),
    }
}

impl fmt::Display for Question {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.sentence())
    }
}

impl Question {
    /// Returns the question as a sentence. [`ask`] reads the English one.
    pub fn sentence(self) -> Text {
        match self {
            Question::NotLeader(server) => text!("Why is {server} not the leader?", server),
            Question::NoLeader => "Why is there no leader?".into(),
            Question::NotCommitted(index) => text!("Why is entry {index} not committed?", index),
            Question::NotKnown(server, index) => {
                text!("Why does {server} not know that entry {index} is committed?", server, index)
            }
            Question::Waits(client, None) => text!("Why does {client} wait?", client),
            Question::Waits(client, Some(serial)) => text!("Why does {client} #{serial} wait?", client, serial),
        }
    }
}
