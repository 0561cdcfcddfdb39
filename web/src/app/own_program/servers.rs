//! Chooses the servers of a run: the user's program, the built-in Raft, or a recording. A notice tells the user if they
//! are not the expected ones.

use std::sync::Arc;

use leptos::prelude::*;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::programs::answers::Answers;
use raft_sim_scenario::text::Text;

use super::{PendingStart, has_live_program, replace_answers, runs_in_page, state};
use crate::program::script as editor;
use crate::program::text as texts;
use crate::program::{Servers, Setting, for_program};
use crate::state::app_state::{Model, Page};
use crate::state::undo;

/// The inputs from which the servers of a run were chosen.
pub(super) struct ServerChoice {
    scenario: Arc<Scenario>,
    setting: Setting,
}

/// Returns the circumstances that decide, together with the scenario, which servers a run gets.
pub(super) fn setting(page: Page) -> Setting {
    let scenario_name = page.library_scenario.get_untracked();
    let is_lesson_or_level = page.has_lesson() || page.has_level();
    Setting {
        is_played: !runs_in_page(page),
        is_recording: page.read(|playback| playback.is_recording),
        is_explained: is_lesson_or_level || page.answer.with_untracked(Option::is_some),
        is_shipped: scenario_name.is_some() || is_lesson_or_level,
    }
}

/// Switches between the program and the built-in Raft if the run or its circumstances have changed.
pub(super) fn choose_servers(page: Page) {
    let scenario = page.scenario();
    let setting = setting(page);
    let previous = state(page).last_choice.replace(Some(ServerChoice { scenario: scenario.clone(), setting }));
    if let Some(previous) = &previous
        && Arc::ptr_eq(&previous.scenario, &scenario)
        && previous.setting == setting
    {
        return;
    }

    let servers = Servers::of(&scenario, setting);
    let has_programs = scenario.programs.are_needed();
    let is_live = has_live_program(page);
    match servers {
        Servers::Program if !has_programs || !is_live => switch_to_program(page),
        Servers::BuiltIn(_) if has_programs => {
            // The switch only follows a change of the user. As a step of its own, it would follow each Undo again.
            undo::skip(page);
            switch_to_built_in(page, Scenario::clone(&scenario));
        }
        Servers::BuiltIn(_) => page.update(|model| model.playback.has_live_program = false),
        Servers::Program | Servers::Recording => {}
    }

    // Lessons follow each other, and one notice is enough for all of them.
    let is_other_scenario =
        previous.is_some_and(|previous| previous.scenario.title != scenario.title) && !setting.is_explained;
    announce(page, servers, is_other_scenario);
}

/// Makes the program the servers of the run, which returns to its present moment once the answers arrive.
pub(super) fn switch_to_program(page: Page) {
    let at = page.read(|playback| playback.seek_goal()).unwrap_or(page.now());
    // `Answers::none()` means programs that have not answered yet, and `Answers::default()` the built-in Raft.
    let scenario = Scenario { programs: Answers::none(), ..for_program(&page.scenario(), setting(page)) };

    page.update(|model| {
        model.playback.has_live_program = true;
        model.playback.is_recording = false;
    });
    replace_answers(page, scenario);
    // `PendingStart` keeps the moment, also if the user pauses meanwhile.
    page.update(Model::cancel_seek);
    page.refresh();

    state(page).pending_start.replace(Some(PendingStart { scenario: page.scenario(), opens_at: at }));
    state(page).is_of_test.set(false);
    editor::say(page, texts::STARTS);
}

/// Replaces the run with a scenario on the built-in Raft.
pub(super) fn switch_to_built_in(page: Page, scenario: Scenario) {
    page.update(|model| model.playback.has_live_program = false);
    page.rewrite(Scenario { programs: Answers::default(), ..scenario });
    editor::forget(page);
}

/// Names the servers in the panel, and in a notice if the user expects others.
fn announce(page: Page, servers: Servers, is_other_scenario: bool) {
    let before = editor::show_servers(page, servers.clone());
    // The editor's program plays only its own runs, so only leaving one needs a notice. The program of `raftlab play`
    // is expected in every run.
    let needs_notice = if runs_in_page(page) {
        // The notice that a link lacks its program says more, and must stay.
        before == Some(Servers::Program) && !has_notice(page, &[texts::MISSING])
    } else {
        before.as_ref() != Some(&servers) || is_other_scenario
    };

    match servers {
        Servers::Program if runs_in_page(page) => {
            withdraw_notice(page, &[texts::BUILT_IN, texts::RECORDING, texts::MISSING])
        }
        Servers::Program if before.is_none_or(|before| before == Servers::Program) => {}
        Servers::Program => page.inform(texts::BACK, Text::default()),
        _ if !needs_notice => {}
        Servers::Recording => page.inform(texts::RECORDING, texts::NOT_ASKED),
        Servers::BuiltIn(why) => {
            editor::forget(page);
            page.inform(texts::BUILT_IN, why);
        }
    }
}

/// Removes the notice if it has one of these heads, because it is no longer true.
pub(super) fn withdraw_notice(page: Page, heads: &[&str]) {
    if has_notice(page, heads) {
        page.notice.set(None);
    }
}

fn has_notice(page: Page, heads: &[&str]) -> bool {
    page.notice.get_untracked().is_some_and(|notice| heads.contains(&notice.head.as_str()))
}
