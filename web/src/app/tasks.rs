//! The feature that carries out each [`Task`].

use leptos::prelude::*;

use super::{commands, own_program, url};
use crate::dom::loading;
use crate::embed::post_message;
use crate::learn::own_cluster_view;
use crate::rules::first_difference;
use crate::spacetime::causality;
use crate::stage::wall_gesture;
use crate::state::app_state::Page;
use crate::state::tasks::Task;
use crate::story::live_region;
use crate::timeline::go_to;
use crate::{compare, lenses, program, search, trace, why};

/// Carries out a task. Returns false if that is not possible.
pub fn dispatch(page: Page, task: Task) -> bool {
    if is_of_tool(&task) && !loading::has_tools() {
        loading::with_tools(move || _ = page.dispatch(task));
        return true;
    }
    match task {
        Task::Command(command) => return commands::command(page, command),
        Task::OpenLink(link) => return url::open(page, &link),
        Task::OpenGiven(given) => return url::open_given(page, &given),
        Task::OpenLog(text) => {
            own_cluster_view::read_log(page, &text);
            trace::view::open_text(page, &text);
        }
        Task::OpenText(text, view) => return url::open_text(page, &text, view),
        Task::OpenShipped(shipped) => url::open_shipped(page, shipped),
        Task::OpenMoment(name, at) => url::open_moment(page, name, at),
        Task::AnswerWhy(question, entry) => why::inquiry::ask(page, question, entry),
        Task::CompareBranch(place) => compare::view::open(page, place),
        Task::CompareProtocols => compare::view::protocols(page, None),
        Task::CompareWithPaxos => compare::view::with_paxos(page),
        Task::AskProgram => own_program::ask(page),
        Task::RunProgram => own_program::run(page),
        Task::ProgramChanged => own_program::again(page),
        Task::Rewrite(scenario) => own_program::rewrite(page, *scenario),
        Task::ShowRecording(text) => own_program::show(page, &text),
        Task::CompareWithRaft => compare::view::with_raft(page),
        Task::SearchViolation => search::view::with_rules(page),
        Task::ShowRuleChange(before) => first_difference::compare(page, before),
        Task::DrawCut => wall_gesture::ask(page, !page.is_drawing.get_untracked()),
        Task::ForgetRun => {
            why::inquiry::forget(page);
            causality::forget(page);
            first_difference::forget(page);
            program::script::forget(page);
        }
        Task::SayStep => live_region::say_step(page),
        Task::SayLens => lenses::view::say(page),
        Task::SearchEnded(progress) => go_to::ended(page, progress),
        Task::ReportError(notice) => post_message::error(page, &notice),
    }
    true
}

/// Returns true if a task needs the tools, which load later. The others are the tasks of a reader.
fn is_of_tool(task: &Task) -> bool {
    !matches!(
        task,
        Task::Command(_)
            | Task::OpenLink(_)
            | Task::OpenText(..)
            | Task::DrawCut
            | Task::ForgetRun
            | Task::SayStep
            | Task::SayLens
            | Task::SearchEnded(_)
            | Task::ReportError(_)
    )
}
