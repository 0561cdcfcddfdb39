//! A question, as sheets, keys and the grading need it.

use alloc::string::{String, ToString};
use alloc::vec::Vec;
use alloc::{format, vec};

use raft_core::Term;
use raft_sim_engine::share_link::{View, encode};
use raft_sim_scenario::parse;
use raft_sim_scenario::text::Text;

use super::super::{LogTable, ServerLog};
use super::{Misconception, QuestionKind, letter};

/// The answer for an empty set of servers.
pub(super) const NO_SERVER: &str = "No server";

/// A question with its key.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Question {
    /// Its kind.
    pub kind: QuestionKind,
    /// The logs in its picture. A question about a rule has none.
    pub table: LogTable,
    /// The question.
    pub text: String,
    /// The form in which a student answers.
    pub field: AnswerField,
    /// The right answer.
    pub right: usize,
    /// The typical wrong answers, each with the misconceptions that together lead to it.
    pub wrong: Vec<(usize, Vec<Misconception>)>,
    /// The reason for the right answer.
    pub reason: String,
    /// The evidence for the right answer.
    pub proof: Proof,
}

/// The form in which a student answers. Each answer is encoded as one number.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum AnswerField {
    /// Answers with letters. The number is the position of the chosen one, from 0.
    OneOf(Vec<String>),
    /// A tick box for each of these servers, and a last one for none. The number has a bit for each server.
    Servers(Vec<String>),
    /// An index from 0 to this one.
    Index(usize),
}

/// The evidence that a key links to.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Proof {
    /// The scenario of a run.
    Run(String),
    /// The run of a bug, by its name.
    Bug(&'static str),
    /// The contradiction in the logs.
    Contradiction,
    /// The whole answer of "Could these logs exist?".
    Answer,
}

/// A row in the picture of a question.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ShownLog {
    /// The name of the server.
    pub name: String,
    /// The terms of its entries.
    pub terms: Vec<Term>,
    /// The things that the question says about the server, in the words of Figure 2.
    pub facts: String,
}

impl Question {
    /// Returns the misconceptions that an answer shows.
    pub fn mistakes(&self, answer: usize) -> &[Misconception] {
        self.wrong.iter().find(|(wrong, _)| *wrong == answer).map_or(&[], |(_, mistakes)| mistakes)
    }

    /// Returns the rows of its picture.
    pub fn rows(&self) -> Vec<ShownLog> {
        let table = &self.table;
        let row = |ServerLog { server, log, term, vote, commit }: &ServerLog| {
            let facts = [
                (table.leader == Some(*server)).then(|| "leader".into()),
                table.is_down(*server).then(|| "down".into()),
                term.map(|term| format!("currentTerm {term}")),
                vote.map(|vote| format!("votedFor {}", table.name(vote))),
                (commit.0 > 0).then(|| format!("commitIndex {commit}")),
            ];
            let facts = facts.into_iter().flatten().collect::<Vec<String>>().join(", ");
            ShownLog { name: table.name(*server), terms: log.clone(), facts }
        };
        table.logs.servers.iter().map(row).collect()
    }

    /// Returns the length of the longest log.
    pub fn columns(&self) -> usize {
        self.table.logs.longest()
    }

    /// Returns the link to its proof.
    pub fn link(&self) -> String {
        match &self.proof {
            Proof::Run(text) => encode(&parse(text).expect("a proof is a scenario").scenario, &View::default()),
            Proof::Bug(name) => format!("#demo={name}"),
            Proof::Contradiction | Proof::Answer => self.table.link(),
        }
    }
}

impl Proof {
    /// Returns the words of the link to it.
    pub fn words(&self) -> &'static str {
        match self {
            Proof::Run(_) | Proof::Bug(_) => "Play the run",
            Proof::Contradiction => "Show the contradiction",
            Proof::Answer => "Open these logs",
        }
    }
}

impl AnswerField {
    /// Returns the words beside each box. An index has no boxes.
    pub fn boxes(&self) -> Vec<String> {
        match self {
            AnswerField::OneOf(texts) => {
                texts.iter().enumerate().map(|(position, text)| format!("{}. {text}", letter(position))).collect()
            }
            AnswerField::Servers(names) => [&names[..], &[NO_SERVER.into()]].concat(),
            AnswerField::Index(_) => vec![],
        }
    }

    /// Returns true if an answer has a tick in the box at this position.
    pub fn is_ticked(&self, answer: usize, position: usize) -> bool {
        match self {
            AnswerField::Servers(names) if position == names.len() => answer == 0,
            AnswerField::Servers(_) => answer & (1 << position) != 0,
            AnswerField::OneOf(_) | AnswerField::Index(_) => answer == position,
        }
    }

    /// Returns the answer after a click on a box. Without any tick, the question has no answer.
    pub fn clicked(&self, answer: Option<usize>, position: usize) -> Option<usize> {
        match self {
            // The box for no server replaces all other ticks, and a second click clears it.
            AnswerField::Servers(names) if position == names.len() => (answer != Some(0)).then_some(0),
            AnswerField::Servers(_) => {
                let ticks = answer.unwrap_or(0) ^ (1 << position);
                (ticks != 0).then_some(ticks)
            }
            AnswerField::OneOf(_) | AnswerField::Index(_) => Some(position),
        }
    }

    /// Returns true if a student can give this answer.
    pub fn accepts(&self, answer: usize) -> bool {
        match self {
            AnswerField::OneOf(texts) => answer < texts.len(),
            AnswerField::Servers(names) => answer < 1 << names.len(),
            AnswerField::Index(last) => answer <= *last,
        }
    }

    /// Returns an answer in short: `B`, `S1 and S3`, or `index 4`.
    pub fn words(&self, answer: usize) -> String {
        match self {
            AnswerField::OneOf(_) => letter(answer).into(),
            AnswerField::Servers(_) if answer == 0 => NO_SERVER.into(),
            AnswerField::Servers(names) => {
                let ticked = names.iter().enumerate().filter(|(position, _)| self.is_ticked(answer, *position));
                Text::list(ticked.map(|(_, name)| Text::verbatim(name))).to_string()
            }
            AnswerField::Index(_) => format!("index {answer}"),
        }
    }
}
