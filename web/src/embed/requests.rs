//! Executes the commands of an embedding page. `commands.rs` reads them, and `post_message.rs` sends the replies.

use raft_sim_engine::share_link::View;

use super::commands::Request;
use super::first_run;
use super::stops::{self, CurrentStop};
use crate::host::{self, loading};
use crate::signal::*;
use crate::state::keymap::Command;
use crate::state::page::Page;
use crate::state::page::tasks::Task;
use crate::state::place::activity::Layout;
use crate::text::common;

/// The value in the reply to a command.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Answer {
    /// The state of the run, as it is after the command.
    State,
    /// False if there is no stop in that direction.
    HasMoved(bool),
    /// The number of events that a step has taken.
    Events(u64),
    /// The position in the story.
    Stop(Option<CurrentStop>),
}

/// The function that sends the reply to a command.
pub type Reply = Box<dyn FnOnce(Result<Answer, String>)>;

/// Executes a command. The reply to one that loads a run can come later.
pub fn execute(page: Page, request: Request, reply: Reply) {
    match request {
        Request::LoadText(text) => return load(page, Task::OpenText(text, View::default()), reply),
        Request::LoadLink(link) => return load(page, Task::OpenLink(link), reply),
        Request::Play => play(page),
        Request::Pause => page.pause(),
        Request::Next => return reply(Ok(Answer::HasMoved(page.dispatch(Task::NextStop)))),
        Request::Back => return reply(Ok(Answer::HasMoved(page.dispatch(Task::PreviousStop)))),
        Request::GoToStop(position) => {
            let outcome = stops::go_to(page, position);
            return reply(outcome.map(|()| Answer::Stop(CurrentStop::of(page))));
        }
        Request::Step(events) => return reply(Ok(Answer::Events(page.step(events)))),
        Request::Seek(to) => {
            page.hide_poster();
            stops::seek(page, to);
        }
        Request::Speed(pace) => page.set_pace(Some(pace)),
        Request::Theme(name) => {
            host::mark("data-theme", Some(&name));
            page.measure_window();
            page.repaint();
        }
        Request::State => {}
    }
    reply(Ok(Answer::State));
}

/// Plays up to the next stop. No time passes on the whiteboard, so the run leaves it after the last one.
fn play(page: Page) {
    // Unlike Space, this command also goes on at a chapter's question.
    let is_at_lesson_stop = page.has_lesson() && !page.read(|playback| playback.is_between_stops());
    if is_at_lesson_stop && page.dispatch(Task::NextStop) {
        return;
    }

    if page.read(|playback| playback.reader().is_some_and(|reader| reader.is_at_end())) {
        page.unfold_story();
    }

    if page.layout.get_untracked() == Layout::Whiteboard {
        // The command has an effect as long as the whiteboard has another stop.
        if page.dispatch(Task::Command(Command::Play)) {
            return;
        }
        // A drawn story keeps its steps. Any other run was switched to By hand, and returns to Auto.
        if page.scenario().is_drawn() { page.show_tools() } else { page.go_auto() }
    }

    page.play();
}

/// Loads a run and pauses. If that fails, replies with the reason from the notice of the page.
fn load(page: Page, task: Task, reply: Reply) {
    page.dismiss_notice();
    first_run::set_unread(page, false);
    let is_accepted = page.dispatch(task);

    // A scenario of the library opens when its file has come. The loader holds later commands back until then.
    loading::after_scenarios(move |is_loaded| {
        let refusal =
            page.notice.get_untracked().filter(|notice| !notice.is_info).map(|notice| notice.text.to_string());
        if !is_accepted || refusal.is_some() {
            return reply(Err(refusal.unwrap_or_default()));
        }

        page.pause_behind_dialog();
        reply(if is_loaded { Ok(Answer::State) } else { Err(common::NOT_LOADED.to_owned()) });
    });
}
