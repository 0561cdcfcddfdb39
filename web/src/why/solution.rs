//! Answers "What would it take?": searches for steps after which the open question no longer applies, and runs them.
//!
//! Both take many frames, in which the user can close the question or change the run. So each slice of the search and
//! each step first checks that the [`Solution`] is still in the state in which it was left.

use leptos::prelude::*;
use raft_sim_engine::world::built_in::{BuiltIn, OfProgram};
use raft_sim_explain::narration;
use raft_sim_explain::why::{Found, Goal, ProgramSearch, Search, Step};
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Scenario};

use super::inquiry::{self, SEARCH, Solution, Why, asked, found_steps};
use super::{Reply, text as texts};
use crate::host::{self, scheduler};
use crate::state::page::Page;
use crate::state::playback::Playback;
use crate::state::run::comparison::{SideRun, SideRuns};
use crate::text::common;

/// The real time between two looks at an unfinished wait.
const SEEK_POLL_MILLIS: u64 = 50;
/// The real time between two steps.
const STEP_INTERVAL_MILLIS: u64 = 450;

/// Searches from the moment of the answer, in slices after each frame.
pub fn start_search(page: Page) {
    inquiry::go_back(page);
    let Some(reply) = inquiry::reply(page) else { return };
    let goal = page.world(|world| Goal::of(reply.question, world));
    let search = page.world(|world| Ok(Search::new(goal.clone(), BuiltIn::of(world)?)));

    set_solution(page, Solution::Searching);
    page.announcement.set(common::SEARCHING.into());
    host::focus_soon("why-stop");

    match search {
        Ok(mut search) => SEARCH.start(move || search_slice(page, &reply, &mut search)),
        Err(OfProgram) if page.world(|world| world.problem().is_some()) => {
            show_failure(page, text!("The program has failed, so the run ends here."));
        }
        Err(OfProgram) if page.read(Playback::has_live_program) => {
            ask_program(page, reply, page.read(|playback| ProgramSearch::new(goal, playback.run())));
        }
        Err(refusal) => show_failure(page, refusal.text()),
    }
}

/// Lets the user's program play the next attempt of a search.
fn ask_program(page: Page, reply: Reply, mut search: ProgramSearch) {
    let (scenario, until) = search.attempt();
    let then = Box::new(move |answered: Scenario| {
        if is_wanted(page, &reply) && !show_result(page, search.judge(answered.programs)) {
            ask_program(page, reply, search);
        }
    });

    page.state::<SideRuns>().0.borrow_mut().push(SideRun { scenario, until, then });
    scheduler::wake();
}

fn is_wanted(page: Page, reply: &Reply) -> bool {
    let is_searching = |why: &Why| why.solution == Solution::Searching && why.reply == *reply;
    asked(page).with_untracked(|why| why.as_ref().is_some_and(is_searching))
}

pub fn cancel_search(page: Page) {
    SEARCH.end();
    set_solution(page, Solution::Unasked);
    host::focus_soon("why-take");
}

/// Continues the search, and returns true at its end.
fn search_slice(page: Page, reply: &Reply, search: &mut Search) -> bool {
    if !is_wanted(page, reply) {
        return true;
    }

    show_result(page, scheduler::work(|| search.advance(1).clone(), |found| *found == Found::NotYet))
}

/// Returns false if there is no result yet.
fn show_result(page: Page, found: Found) -> bool {
    let summary = narration::why::found(&found);
    match found {
        Found::NotYet => return false,
        Found::Way(steps) if !steps.is_empty() => offer_steps(page, summary, steps),
        _ => show_failure(page, summary),
    }
    true
}

fn show_failure(page: Page, reason: Text) {
    page.announcement.set(reason.clone());
    set_solution(page, Solution::NotFound(reason));
}

fn offer_steps(page: Page, summary: Text, steps: Vec<Step>) {
    let instructions = page.world(|world| common::steps(&steps, world));
    page.announcement.set(Text::sentences([summary.clone()].into_iter().chain(instructions.iter().cloned())));

    found_steps(page).replace(steps);
    set_solution(page, Solution::Steps { summary, instructions, done: 0, is_running: false });
    host::focus_soon("why-do");
}

/// Executes the found steps one after another, from the moment of the answer.
pub fn run_steps(page: Page) {
    inquiry::go_back(page);

    // Waiting alone would replay the later actions of the known history. A note starts a separate branch.
    let starts_with_wait = found_steps(page).borrow().first().is_some_and(Step::is_wait);
    if starts_with_wait && let Some(reply) = inquiry::reply(page) {
        page.act(Action::Note(reply.question.to_string()));
    }

    run_step(page, 0);
}

/// Executes one step, and schedules the next one.
fn run_step(page: Page, index: usize) {
    let Some(step) = found_steps(page).borrow().get(index).cloned() else { return };
    let has_succeeded = page.take(&step);

    let steps_done = index + 1;
    let total = found_steps(page).borrow().len();
    if !has_succeeded || steps_done == total {
        return scheduler::soon(move || finish(page, has_succeeded));
    }

    // The step itself can change the version, so only a change after this line comes from the user.
    let version = page.read(Playback::version);
    asked(page).update(|why| {
        if let Some(Why { solution: Solution::Steps { instructions, done, is_running, .. }, .. }) = why {
            *done = steps_done;
            *is_running = true;
            page.announcement.set(texts::done(steps_done, total, instructions[index].clone()));
        }
    });
    scheduler::later(STEP_INTERVAL_MILLIS, move || resume_steps(page, steps_done, version));
}

/// Executes the next step, unless the user has closed the question or changed the run since `version`.
fn resume_steps(page: Page, steps_done: usize, version: u64) {
    let is_still_running = asked(page).with_untracked(|why| match why {
        Some(Why { solution: Solution::Steps { done, is_running: true, .. }, .. }) => *done == steps_done,
        _ => false,
    });
    if !is_still_running {
        return;
    }

    if page.read(Playback::version) == version {
        run_step(page, steps_done);
    } else {
        set_solution(page, Solution::Missed);
    }
}

/// Asks the same question again, to see if the steps have changed its answer.
fn finish(page: Page, has_run_all_steps: bool) {
    let Some(old_reply) = inquiry::reply(page) else { return };
    // The last wait ends only when a program has answered.
    if has_run_all_steps && page.read(Playback::is_seeking) {
        return scheduler::later(SEEK_POLL_MILLIS, move || finish(page, true));
    }
    if has_run_all_steps {
        // This processes the remaining events of the instant.
        page.seek(page.now());
    }

    let reply = page.read(|playback| Reply::to(old_reply.question, inquiry::subject(page), playback));
    let (solution, announcement) = if reply.premise_holds {
        (Solution::Missed, texts::MISSED.into())
    } else {
        (Solution::Unasked, inquiry::first_line(&reply))
    };

    inquiry::forget(page);
    asked(page).set(Some(Why { reply, solution }));
    page.announcement.set(announcement);
    inquiry::reveal();
}

fn set_solution(page: Page, solution: Solution) {
    asked(page).update(|why| {
        if let Some(why) = why {
            why.solution = solution;
        }
    });
}
