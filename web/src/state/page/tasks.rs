//! The tasks that one part of the page gives to another. Features do not import each other: they dispatch a task, and
//! one `match` in `app/tasks.rs` selects the feature that carries it out.

use std::sync::Arc;

use raft_core::ServerId;
use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::Route;
use raft_sim_explain::why::Question;
use raft_sim_scenario::Scenario;

use super::{Model, Notice, Page};
use crate::state::keymap::Command;
use crate::state::playback::SearchEnd;
use crate::state::run::comparison::GivenRuns;
use crate::state::run::open_run::Extras;
use crate::state::run::turns::RenderPlan;

/// Something that another part of the page does.
#[derive(Debug)]
pub enum Task {
    /// Executes the command of a key.
    Command(Command),
    /// Moves to the next stop or section, if there is one.
    NextStop,
    /// Moves to the previous stop or section, if there is one.
    PreviousStop,
    /// Goes to a route.
    Open(Box<Route>),
    /// Goes to the route of the user's own run, which gets the parts that a route lacks.
    Reopen(Box<(Route, Extras)>),
    /// Stores the user's work, and writes the present moment into the history, because the user is about to leave.
    LeavePlace,
    /// Opens a link.
    OpenLink(String),
    /// Opens what a user gives: a link, or the text of a scenario.
    OpenGiven(String),
    /// Checks the text of a log.
    OpenLog(String),
    /// Opens the text of a scenario.
    OpenText(String, View),
    /// Answers a question about the current moment.
    AnswerWhy(Question),
    /// Answers "Why are writes slow?".
    ExplainSlowWrites,
    /// Opens *Compare*, where the user chooses the runs.
    Compare,
    /// Compares the run with another branch.
    CompareBranch(usize),
    /// Compares two given runs. The open run waits, and goes on unchanged when the dialog closes.
    CompareRuns(Box<GivenRuns>),
    /// Compares Raft with Multi-Paxos.
    CompareWithPaxos,
    /// Asks the user's program how the run goes on.
    AskProgram,
    /// Lets the servers run the program in the editor, from the start.
    RunProgram,
    /// Plays the same run again, because the program in the editor has changed.
    ProgramChanged,
    /// Opens the recording of a failed test.
    ShowRecording(String),
    /// Compares the run of a program with the Raft of this project.
    CompareWithRaft,
    /// Shows the first difference from the run before a change of the rules.
    ShowRuleChange(Arc<Scenario>),
    /// Removes the state that belongs to the previous run.
    ForgetRun,
    /// Announces the effect of a step to screen readers.
    SayStep,
    /// Announces the text of the highlight to screen readers.
    AnnounceHighlight,
    /// Shows the result of a search in the run.
    SearchEnded(SearchEnd),
}

/// Something that only the views can do, because it is about elements, the pointer or another window.
#[derive(Debug)]
pub enum ViewTask {
    /// Lets a finger draw a line that cuts links, or no longer.
    DrawCut,
    /// Cancels the drawing of such a line, if there is one.
    CancelCut,
    /// Removes the marks that belong to the previous run.
    ForgetRun,
    /// Switches between full screen and the window.
    ToggleFullScreen,
    /// Sends the changes of the run to an embedding page: at once, or else a few times per second.
    ReportChanges { at_once: bool },
    /// Sends an error to an embedding page.
    ReportError(Notice),
    /// Sends the preferred height to an embedding page.
    ReportHeight,
    /// Hands the key of a clicker to the slide deck around an embed.
    TurnSlide { is_forward: bool },
    /// Opens the dialog that checks the text of a log.
    CheckLog(String),
    /// Opens the card of the vote request that this server has refused last.
    ShowRefusal(ServerId),
}

/// The functions of the views that the logic calls.
#[derive(Clone, Copy)]
pub struct Views {
    /// Paints the pictures, the clock and the scrub bar.
    pub paint: fn(&mut Model, Page, RenderPlan),
    /// Carries out a task. Returns false if it has no effect.
    pub task: fn(Page, ViewTask) -> bool,
}

/// The functions of higher layers that the state calls.
#[derive(Clone, Copy)]
pub struct Hooks {
    /// Shows the current moment, for [`Page::refresh`] and [`Page::refresh_throttled`].
    pub render: fn(page: &Page, at_once: bool),
    /// Carries out a task. Returns false if that is not possible.
    pub dispatch: fn(Page, Task) -> bool,
    /// The views, which a test lacks.
    pub views: Views,
}

impl Page {
    /// Lets another part of the page carry out a task. Returns false if that is not possible.
    pub fn dispatch(&self, task: Task) -> bool {
        (self.hooks.dispatch)(*self, task)
    }

    /// Lets the views carry out a task. Returns false if it has no effect.
    pub fn ask_views(&self, task: ViewTask) -> bool {
        (self.hooks.views.task)(*self, task)
    }

    /// Executes the command of a key. Returns false if it has no effect here.
    pub fn command(&self, command: Command) -> bool {
        self.dispatch(Task::Command(command))
    }

    /// Explains why a server is the leader, or why it is not.
    pub fn ask_about_server(&self, id: ServerId) {
        self.dispatch(Task::AnswerWhy(Question::NotLeader(id)));
    }
}
