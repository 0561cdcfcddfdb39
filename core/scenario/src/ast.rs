//! The syntax tree of a scenario: the header, then steps with a trigger and actions.

use alloc::boxed::Box;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::{Index, ServerId, Term, Time};

use super::budget::{Budget, Fault};
use super::message_choice::MessageChoice;
pub use super::message_kind::MessageKind;
pub use super::nodes::{End, Site, Who};
pub use super::predicate::{Compare, Field, Got, On, Predicate, State};
use super::protocol::Protocol;
use super::quiz::Quiz;
use super::rule::{EditedRule, Rule};
pub use super::settings::{Change, Network, Reads, Replication, Scope, Set};
use crate::bugs::Bug;
use crate::clock::Pace;
use crate::exercise::{Demand, Given};
use crate::labels::Labels;
use crate::operation::{ClientId, Operation};
use crate::pointer::Pointer;
use crate::programs::answers::Answers;
use crate::programs::extra_check::ExtraCheck;

/// A complete run: seed, setup and timed actions.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Scenario {
    /// The title on one line; may be empty.
    pub title: String,
    /// The description, with one item for each paragraph.
    pub about: Vec<String>,
    /// The author.
    pub author: Option<String>,
    /// The language of its texts, such as `en` or `pt-BR`.
    pub lang: Option<String>,
    /// The protocol of the servers; Raft by default.
    pub protocol: Protocol,
    /// The voters, in ascending order; S1 to S5 by default.
    pub servers: Vec<ServerId>,
    /// Servers that are learners from the start, in ascending order.
    pub learners: Vec<ServerId>,
    /// Servers that run and belong to no configuration, in ascending order.
    pub spares: Vec<ServerId>,
    /// Named groups of servers, such as data centres.
    pub sites: Vec<Site>,
    /// The number of clients, C1 and up; 1 by default.
    pub clients: u32,
    /// The seed of all random numbers; 1 by default.
    pub seed: u64,
    /// The name of the preset whose settings are the first ones.
    pub preset: Option<&'static str>,
    /// Settings from the start, in order, with those of the preset.
    pub settings: Vec<Set>,
    /// The active bugs: rules of Raft that are switched off.
    pub bugs: Vec<Bug>,
    /// The rules of Raft that it redefines. They have priority over `bugs`.
    pub rules: Vec<EditedRule>,
    /// The initial disks of servers; the others start empty.
    pub starts: Vec<Start>,
    /// The goals of the exercise, in order; empty if the scenario is not an exercise.
    pub goals: Vec<Goal>,
    /// The rules that the reader must write. The scenario is then an exercise, too.
    pub rules_to_write: Vec<Rule>,
    /// The allowed actions; everything if there is no limit.
    pub allow: Option<Budget>,
    /// The steps that the exercise gives; all steps if there is no such line.
    pub given: Option<Given>,
    /// The check that it adds for programs.
    pub watch: Option<ExtraCheck>,
    /// The names of its servers, and its look.
    pub labels: Labels,
    /// The steps.
    pub steps: Vec<Step>,
    /// The programs that are the servers, with their answers so far. The text of the scenario does not contain them.
    pub programs: Answers,
}

/// A condition to achieve.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Goal {
    /// The condition.
    pub predicate: Predicate,
    /// The demand that must be met too.
    pub demand: Option<Demand>,
    /// The time limit after the previous goal or after the given steps; 60 simulated seconds by default.
    pub within: Option<Time>,
}

/// The initial disk of a server.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Start {
    /// The server.
    pub server: ServerId,
    /// Its current term.
    pub term: Term,
    /// The candidate that it voted for in that term.
    pub vote: Option<ServerId>,
    /// The entries from index 1: their terms and writes; `None` for a no-op.
    pub log: Vec<(Term, Option<Operation>)>,
    /// Its commit index.
    pub commit: Index,
}

/// A trigger, and the actions that it starts. They happen at the same time, in this order.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Step {
    /// The trigger.
    pub trigger: Trigger,
    /// The actions; a step without actions only waits.
    pub actions: Vec<Action>,
}

/// The trigger of a step.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Trigger {
    /// At this time after the start.
    At(Time),
    /// This long after the previous step.
    After(Time),
    /// At the moment at which a condition holds.
    When {
        /// The condition.
        predicate: Predicate,
        /// The time limit; 60 simulated seconds by default.
        within: Option<Time>,
    },
}

/// An action, text or check of a scenario.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Action {
    /// `timeout S1`: its election timer expires now.
    Timeout(Who),
    /// `heartbeat S1`: its heartbeat timer expires now.
    Heartbeat(Who),
    /// `snapshot S1`: the server takes a snapshot and removes the log entries that it replaces (§7).
    Snapshot(Who),
    /// `transfer to S3 via S1`: the leader transfers its leadership (thesis §3.10).
    Transfer {
        /// The next leader.
        to: Who,
        /// The server that receives the request; the leader by default.
        via: Option<Who>,
    },
    /// `add S6`, `remove S2`, `promote S6`, `reconfigure S1 S2 S3 learners S4`: an operator asks a server to change the
    /// cluster (§6).
    Reconfigure {
        /// The change.
        change: Reconfiguration,
        /// The server that receives the request; the leader by default.
        via: Option<Who>,
    },
    /// `crash S1`
    Crash(Who),
    /// `restart S1`
    Restart(Who),
    /// `pause S1`
    Pause(Who),
    /// `resume S1`
    Resume(Who),
    /// `pause C1`
    PauseClient(ClientId),
    /// `resume C1`
    ResumeClient(ClientId),
    /// `clock S1 x1.5`: changes the speed of its clock.
    Clock(Who, Pace),
    /// `wipe S1`: empties its disk; a running server crashes.
    Wipe(Who),
    /// `lose S1 last 2`: removes the last entries from its disk; a running server crashes.
    Lose {
        /// The server.
        who: Who,
        /// The number of entries.
        last: u32,
    },
    /// `force-new-cluster S1`: its disk says that it is the only member; if it runs, it crashes, and it restarts.
    ForceNewCluster(Who),
    /// `forget-vote S1`: removes the vote from its disk and keeps the term; a running server crashes.
    ForgetVote(Who),
    /// `cut S1->S2`, `cut S1-S2`
    Cut {
        /// The start of the link.
        from: Who,
        /// The end of the link.
        to: Who,
        /// True for both directions.
        both: bool,
    },
    /// `heal`, `heal S1-S2`
    Heal(Heal),
    /// `partition S1 S2 | S3 S4 S5`
    Partition(Vec<Vec<Who>>),
    /// `isolate S1`
    Isolate(Who),
    /// `set latency 10ms`
    Set(Set),
    /// `hold S1->S2 append`: holds matching messages that are sent from now on. With [`Which::Nth`], holds that message
    /// in flight.
    Hold(Select),
    /// `release S1->S2 append`: ends the hold and releases the held messages. With [`Which::Nth`], releases only that
    /// message.
    Release(Select),
    /// `deliver S1->S2 append`: delivers a message now.
    Deliver(Select),
    /// `drop S1->S2 append`: removes a message.
    Drop(Select),
    /// `duplicate S1->S2 append`: duplicates a message.
    Duplicate(Select),
    /// `settle S1 S2`: delivers all messages among these servers until none is in flight. An empty list means all
    /// servers.
    Settle(Vec<Who>),
    /// `write x=1`, `read x`, `cas x 1 2`, `append x abc`, `delete x`, `lock job ttl 10s`
    Request {
        /// The operation.
        operation: Operation,
        /// The server to ask; `None` for the leader, which the client has to find.
        to: Option<Who>,
        /// The client; C1 by default.
        by: Option<ClientId>,
    },
    /// `retry C1`: the client sends its last request again, with the same serial number (thesis §6.3).
    Retry(ClientId),
    /// `note TEXT`: shows a text. The run continues.
    Note(String),
    /// `stop TEXT`: shows a text. The run pauses until the reader continues.
    Stop {
        /// The text; may be empty.
        caption: String,
        /// The target of the step's line `point`. Only the first `stop` of a step has one.
        pointer: Option<Pointer>,
    },
    /// `ask "QUESTION" S1 (S2)`: asks a question. The run pauses until the reader answers.
    Ask(Box<Quiz>),
    /// `because TEXT`: the reason for the right answer to the question before it.
    Because(String),
    /// `mark NAME`: marks a moment on the timeline.
    Mark(String),
    /// `point messages …`: the messages that the caption or question before it shows.
    PointMessages(Box<MessageChoice>),
    /// `expect PREDICATE`
    Expect {
        /// The condition.
        predicate: Predicate,
        /// The time limit; `None` if the condition must hold now.
        within: Option<Time>,
    },
    /// `new-stop`: the texts after it are a stop of their own, even at the moment of the previous one.
    NewStop,
    /// A remark that does nothing, because it was [supplied](crate::supplied) for another run.
    Hidden(Box<Action>),
}

/// A change of the configuration.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Reconfiguration {
    /// `reconfigure S1 S2 S3 learners S4`: sets the voters and the learners.
    Become {
        /// The voters; one or more.
        voters: Vec<Who>,
        /// The learners.
        learners: Vec<Who>,
    },
    /// `add S6`: the server is a learner until it has caught up, then it becomes a voter.
    Add(Who),
    /// `remove S2`
    Remove(Who),
    /// `promote S6`: the learner becomes a voter when it has caught up.
    Promote(Who),
}

/// The links that `heal` repairs.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Heal {
    /// Every cut, partition and isolation.
    All,
    /// One link.
    Link {
        /// The start of the link.
        from: Who,
        /// The end of the link.
        to: Who,
        /// Both directions.
        both: bool,
    },
}

/// A selection of messages in flight.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Select {
    /// The link with its two ends; `None` for any link.
    pub link: Option<(End, End)>,
    /// The kind of message; `None` for any kind.
    pub kind: Option<MessageKind>,
    /// The number of messages to select. Always [`Which::All`] if there is no link.
    pub which: Which,
}

/// The choice among the matching messages.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Which {
    /// The message that was sent first.
    Oldest,
    /// All of them.
    All,
    /// The message at this position in sending order, from 1.
    Nth(u32),
}

impl Scenario {
    /// Returns the actions of all its steps.
    pub fn actions(&self) -> impl DoubleEndedIterator<Item = &Action> + Clone {
        self.steps.iter().flat_map(|step| &step.actions)
    }

    /// Returns true if the header or a step makes such a change.
    pub fn sets(&self, is_match: fn(&Change) -> bool) -> bool {
        self.settings.iter().any(|set| is_match(&set.change))
            || self.actions().any(|action| matches!(action, Action::Set(set) if is_match(&set.change)))
    }

    /// Returns the writes on its disks, and the requests of its steps.
    pub fn operations(&self) -> impl DoubleEndedIterator<Item = &Operation> {
        let on_disks = self.starts.iter().flat_map(|start| &start.log).filter_map(|(_, write)| write.as_ref());
        let requested = self.actions().filter_map(|action| match action {
            Action::Request { operation, .. } => Some(operation),
            _ => None,
        });
        on_disks.chain(requested)
    }

    /// Returns the servers that a step starts, because the header does not have them.
    pub fn newcomers(&self) -> Vec<ServerId> {
        let mut newcomers = Vec::new();
        for id in self.actions().flat_map(Action::joining_servers) {
            let is_known =
                [&self.servers, &self.learners, &self.spares, &newcomers].iter().any(|ids| ids.contains(&id));
            if !is_known {
                newcomers.push(id);
            }
        }
        newcomers
    }
}

impl Action {
    /// Returns `stop TEXT`, without a pointer.
    pub fn stop(caption: String) -> Action {
        Action::Stop { caption, pointer: None }
    }

    /// Returns the servers that `add` or `reconfigure` names as members.
    pub fn joining_servers(&self) -> Vec<ServerId> {
        let named = match self {
            Action::Reconfigure { change: Reconfiguration::Add(who), .. } => Vec::from([*who]),
            Action::Reconfigure { change: Reconfiguration::Become { voters, learners }, .. } => {
                [&voters[..], learners].concat()
            }
            _ => Vec::new(),
        };
        named.into_iter().filter_map(|who| if let Who::Server(id) = who { Some(id) } else { None }).collect()
    }
}

impl Budget {
    /// Uses the budget for an action. Returns false if the budget does not allow it.
    pub fn spend(&mut self, action: &Action) -> bool {
        self.take(Fault::of(action))
    }
}

impl Fault {
    /// Returns the kind of an action in a budget; `None` if it is not limited.
    pub fn of(action: &Action) -> Option<Fault> {
        match action {
            Action::Crash(_) => Some(Fault::Crash),
            Action::Pause(_) | Action::PauseClient(_) => Some(Fault::Pause),
            Action::Drop(_) => Some(Fault::Drop),
            Action::Duplicate(_) => Some(Fault::Duplicate),
            Action::Partition(_) | Action::Isolate(_) | Action::Cut { .. } => Some(Fault::Partition),
            Action::Clock(..) => Some(Fault::Clock),
            Action::Reconfigure { .. } | Action::Transfer { .. } => Some(Fault::Change),
            Action::Request { .. } | Action::Retry(_) => Some(Fault::Request),
            Action::Wipe(_) | Action::Lose { .. } | Action::ForgetVote(_) | Action::ForceNewCluster(_) => {
                Some(Fault::Loss)
            }
            Action::Timeout(_)
            | Action::Heartbeat(_)
            | Action::Snapshot(_)
            | Action::Restart(_)
            | Action::Resume(_)
            | Action::ResumeClient(_)
            | Action::Heal(_)
            | Action::Set(_)
            | Action::Hold(_)
            | Action::Release(_)
            | Action::Deliver(_)
            | Action::Settle(_)
            | Action::Note(_)
            | Action::Stop { .. }
            | Action::Ask(_)
            | Action::Because(_)
            | Action::Mark(_)
            | Action::PointMessages(_)
            | Action::Expect { .. }
            | Action::NewStop
            | Action::Hidden(_) => None,
        }
    }
}
