//! Questions about an instructor's own logs. Their keys are the answers of "Could these logs exist?".

use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};

use raft_sim_scenario::characters::shown;
use raft_sim_scenario::text::Text;

use super::super::{LogAnswer, LogTable, ServerSet};
use super::edition_2::{Key, all_servers, key, safe_up_to, winners};
use super::election::{Electorate, OF_WINNERS};
use super::{AnswerField, Proof, Question, QuestionKind, possible};

/// A question about given logs, with its key.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OwnQuestion(Question);

impl OwnQuestion {
    /// The kinds that ask about logs alone.
    pub const KINDS: &[QuestionKind] = &[QuestionKind::Possible, QuestionKind::Winner, QuestionKind::Safe];

    /// Creates a question, or says why it has no single right answer.
    pub fn new(kind: QuestionKind, table: &LogTable) -> Result<OwnQuestion, String> {
        // Students get the logs through a link, so the key must use only what a link keeps.
        let table = LogTable::from_link(&table.link()).ok_or("the question has no log: write \"S1: 1 1 2\"")?;
        let answer = table.answer();

        // This is "Can these logs exist?", with 0 for yes and 1 for no. Other kinds replace its text, field and key.
        let mut question = Question {
            kind,
            text: possible::ASKED.into(),
            field: AnswerField::OneOf(vec!["Yes".into(), "No".into()]),
            right: answer.is_err().into(),
            wrong: Vec::new(),
            reason: String::new(),
            proof: if answer.is_ok() { Proof::Answer } else { Proof::Contradiction },
            table,
        };
        let reason = match (kind, answer) {
            (QuestionKind::Possible, Ok(answer)) => {
                Text::sentences([Text::verbatim("A run leads to these logs.")].into_iter().chain(answer.history))
            }
            (QuestionKind::Possible, Err(reason)) => reason.text,
            (QuestionKind::Winner, Ok(answer)) => ask_for_winners(&mut question, answer),
            (QuestionKind::Safe, Ok(answer)) => ask_for_safe_entries(&mut question, &answer)?,
            (QuestionKind::Winner | QuestionKind::Safe, Err(reason)) if question.table.old_leader().is_some() => {
                let reason = question.table.with_names(&reason.text);
                return Err(format!("{reason} Leave out \"leader\", which means the leader of the newest term"));
            }
            (QuestionKind::Winner | QuestionKind::Safe, Err(_)) => {
                return Err("these logs are impossible: ask whether they can exist".into());
            }
            _ => return Err(no_kind(kind.name())),
        };

        question.text = question.table.with_names(&with_assumptions(&question));
        question.reason = question.table.with_names(&reason);
        Ok(OwnQuestion(question))
    }

    /// Reads `KIND=LOGS`, where the logs are a table or its link.
    pub fn read(text: &str) -> Result<OwnQuestion, String> {
        let (kind, logs) = text.split_once('=').unwrap_or((text, ""));
        let kind = Self::KINDS.iter().find(|known| known.name() == kind).ok_or_else(|| no_kind(kind))?;

        let table = match LogTable::from_link(logs) {
            Some(table) => table,
            None if logs.trim().is_empty() => LogTable::default(),
            None => LogTable::read([logs]).map_err(|error| format!("{error}"))?,
        };
        if table.logs.servers.is_empty() {
            return Err(format!("the question has no logs: write \"{}=1 1 2; 1 1; 1\"", kind.name()));
        }
        OwnQuestion::new(*kind, &table)
    }

    /// Returns the text that [`OwnQuestion::read`] reads.
    pub(super) fn text(&self) -> String {
        format!("{}={}", self.0.kind.name(), self.0.table.link())
    }

    /// Returns the question with its key.
    pub fn question(&self) -> &Question {
        &self.0
    }
}

/// Returns the text of a question after the sentences that its key depends on.
fn with_assumptions(question: &Question) -> Text {
    let Question { kind, table, text, .. } = question;
    let crashes_matter = !table.down.is_empty() && *kind != QuestionKind::Possible;
    let notes = [
        table.logs.no_op.then(|| Text::verbatim("In this question, each new leader appends a no-op entry.")),
        table.leader.map(|server| Text::verbatim(format!("{server} leads the newest term."))),
        crashes_matter.then(|| Text::verbatim("A server that is down stays down.")),
    ];
    Text::sentences(notes.into_iter().flatten().chain(table.assumptions()).chain([Text::verbatim(text)]))
}

fn no_kind(given: &str) -> String {
    format!("\"{}\" is no question about logs: write possible=LOGS, winner=LOGS or safe=LOGS", shown(given))
}

/// Makes it a question about the next election, and returns the reason.
fn ask_for_winners(question: &mut Question, answer: LogAnswer) -> Text {
    let table = &question.table;
    let mut down: ServerSet = 0;
    for (position, row) in table.logs.servers.iter().enumerate() {
        down |= ServerSet::from(table.is_down(row.server)) << position;
    }
    let cluster = Electorate { logs: table.logs.clone(), down };

    let Key { right, wrong } = key(OF_WINNERS, &|belief| winners(&cluster, belief));
    question.right = right;
    question.wrong = wrong;
    question.field = all_servers(table);
    question.text =
        "No log changes before the next leader is elected. Which servers can be elected, in any later term?".into();
    Text::sentences(answer.candidates)
}

/// Makes it a question about the safe entries, and returns the reason.
fn ask_for_safe_entries(question: &mut Question, answer: &LogAnswer) -> Result<Text, String> {
    let table = &question.table;
    let winners = table.logs.winners(&table.down);
    if winners.is_empty() || table.stranded_leader(&winners).is_some() {
        return Err("too many servers are down to say which entries are safe: leave out \"down\"".into());
    }

    // The safe entries are a prefix of a log, so their number is the last safe index.
    question.right = answer.outlook.entries.iter().filter(|fate| fate.lost_if_wins.is_none()).count();
    question.field = AnswerField::Index(table.logs.longest());
    question.text = safe_up_to();
    Ok(Text::verbatim(format!(
        "With their present logs, {} can win the next election or a later one. The entries that all of them have end at \
         index {}.",
        Text::list(winners),
        question.right
    )))
}
