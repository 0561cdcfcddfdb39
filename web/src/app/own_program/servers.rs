//! Names the servers of the run in the Code tab, and in a notice if they are not the ones that the user expects.

use raft_sim_scenario::text::Text;

use super::{runs_in_page, state};
use crate::program::{Playing, session as editor, text as texts};
use crate::signal::*;
use crate::state::page::{Page, Topic};
use crate::state::place::activity::Layout;
use crate::state::run::open_run::Servers;

/// The servers that were named last.
pub(super) struct Named {
    servers: Playing,
    basis: Basis,
}

/// The facts from which the servers follow.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Basis {
    opened_runs: u64,
    version: u64,
    chosen: Servers,
    is_explained: bool,
}

/// Names the servers if the run or its place has changed.
pub(super) fn follow(page: Page) {
    let is_explained = page.is_about_built_in_raft();
    let basis = page.with(|model| Basis {
        opened_runs: model.opened_runs,
        version: model.playback.version(),
        chosen: model.playback.servers(),
        is_explained,
    });
    let is_named = state(page).named.borrow().as_ref().is_some_and(|named| named.basis == basis);
    let has_program = state(page).has_program.get();
    if is_named || (!has_program && basis.chosen != Servers::Recording) {
        return;
    }

    let servers = page.read(|playback| Playing::of(playback, is_explained));
    if has_program {
        editor::show_servers(page, servers.clone());
    }
    let before = state(page).named.take();
    announce(page, before.as_ref(), &servers, basis);
    state(page).named.replace(Some(Named { servers, basis }));
}

fn announce(page: Page, before: Option<&Named>, servers: &Playing, basis: Basis) {
    let was_program = before.is_some_and(|before| before.servers.is_program());
    let is_same_run = before.is_some_and(|before| before.basis.opened_runs == basis.opened_runs);
    let was_recording = is_same_run && before.is_some_and(|before| before.servers == Playing::Recording);
    let (head, why) = match servers {
        Playing::Starting | Playing::Program => return announce_program(page, before.is_some() && !was_program),
        Playing::Recording => (texts::RECORDING, texts::NOT_ASKED.into()),
        Playing::BuiltIn(_) if was_recording => (texts::BUILT_IN, texts::ONLY_RECORDED.into()),
        Playing::BuiltIn(why) => (texts::BUILT_IN, why.clone()),
    };

    let has_changed = before.is_none_or(|before| before.servers != *servers);
    let needs_notice = if runs_in_page(page) {
        // The editor's program plays only its own runs, so only leaving it or a recording needs a notice, and only beside
        // the Code tab. The notice that a link lacks its program says more, and must stay.
        let has_code_tab = page.layout.get_untracked() == Layout::Tools;
        has_changed && (was_program || was_recording) && has_code_tab && !page.has_notice(Topic::MissingProgram)
    } else {
        // The program of `raftlab play` is expected in every run. One notice is enough for all runs of a lesson.
        has_changed || (!is_same_run && !basis.is_explained)
    };

    if needs_notice {
        editor::forget(page);
        page.inform_about(Topic::OtherServers, head.into(), why);
    }
}

fn announce_program(page: Page, has_returned: bool) {
    page.withdraw_notice(Topic::OtherServers);
    page.withdraw_notice(Topic::MissingProgram);
    if has_returned && !runs_in_page(page) {
        page.inform(texts::BACK, Text::default());
    }
}
