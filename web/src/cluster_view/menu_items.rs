//! The items of a server's menu. They show the moment at which they were built.

use leptos::prelude::*;
use raft_core::{RoleName, ServerId, Time};
use raft_sim_engine::world::clock_and_disk_faults::Pace;
use raft_sim_engine::world::kv_store::Operation;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_explain::why::Question;
use raft_sim_scenario::{Action, Change, Reconfiguration, Scope, Who};

use super::text;
use crate::dom::browser;
use crate::dom::fields::Labelled;
use crate::drawing::{ServerState, VotingRole};
use crate::state::activity::Layout;
use crate::state::app_state::{Page, use_page};
use crate::state::keymap;
use crate::state::keymap::Command;
use crate::state::side_panel::DETAILS;
use crate::text::common;
use crate::text::language::t;

/// An item that acts, and closes the menu.
#[component]
pub fn MenuItem(
    words: &'static str,
    #[prop(into)] act: Callback<()>,
    /// The command whose key does the same.
    #[prop(optional)]
    command: Option<Command>,
    /// True if it takes the focus.
    #[prop(optional)]
    is_first: bool,
    #[prop(optional)] is_disabled: bool,
) -> impl IntoView {
    let page = use_page();
    let press = move |_| {
        act.run(());
        page.close_menu();
    };
    view! {
        <button class=is_first.then_some("first") disabled=is_disabled on:click=press>
            {t(words)}
            {command.map(|command| view! { <kbd>{t(keymap::shown(command))}</kbd> })}
        </button>
    }
}

/// Returns the function of an item that adds an action to the run.
fn acting(page: Page, action: Action) -> Callback<()> {
    Callback::new(move |()| _ = page.act(action.clone()))
}

fn is_leader(page: Page, id: ServerId) -> bool {
    page.cluster.with_untracked(|cluster| cluster.server(id).is_some_and(|server| server.role == RoleName::Leader))
}

/// A section of a server's menu.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Section {
    Main,
    More,
    Links,
    DiskAndClock,
}

/// The frequent actions of a server.
#[component]
pub fn ServerItems(id: ServerId, shown: RwSignal<Section>) -> impl IntoView {
    let page = use_page();
    let (who, leads) = (Who::Server(id), is_leader(page, id));
    let is_whiteboard = page.layout.get_untracked() == Layout::Whiteboard;
    let (crash, pause) = (move || page.crash_or_restart(id), move || page.pause_or_resume(id));
    let read = move || _ = page.request(Operation::Get { key: "x".into() }, Some(id));
    let actions = match page.condition(id) {
        Some(Condition::Down) => {
            view! { <MenuItem words="Restart" command=Command::Crash act=crash is_first=true /> }.into_any()
        }
        Some(Condition::Paused) => view! {
            <MenuItem words="Resume" command=Command::Pause act=pause is_first=true />
            <MenuItem words="Crash" command=Command::Crash act=crash />
        }
        .into_any(),
        _ => view! {
            <MenuItem words="Crash" command=Command::Crash act=crash is_first=true />
            {(!leads)
                .then(|| {
                    view! {
                        <MenuItem words="Time out" command=Command::Timeout act=acting(page, Action::Timeout(who)) />
                    }
                })}
            {(leads && is_whiteboard)
                .then(|| view! { <MenuItem words="Heartbeat" act=acting(page, Action::Heartbeat(who)) /> })}
            <MenuItem words="Send a write to it" command=Command::Write act=move || page.write_next(Some(id)) />
            {is_whiteboard.then(|| view! { <MenuItem words="Read x from it" act=read /> })}
            <MenuItem words="Cut all its links" act=acting(page, Action::Isolate(who)) />
        }
        .into_any(),
    };
    // On the whiteboard, each action is a move of the story, so none is folded away.
    let rest = if is_whiteboard {
        view! { <RareItems id shown /> }.into_any()
    } else {
        view! {
            <DetailsItem />
            <SectionItem words="More …" section=Section::More shown />
        }
        .into_any()
    };
    view! {
        {actions}
        {rest}
    }
}

/// The rare actions of a server.
#[component]
pub fn RareItems(id: ServerId, shown: RwSignal<Section>) -> impl IntoView {
    let page = use_page();
    let runs = page.condition(id) == Some(Condition::Up);
    let pause = move || page.pause_or_resume(id);
    let has_why = page.embed_options.allows(Command::Why) && page.layout.get_untracked() != Layout::Whiteboard;
    view! {
        <SectionItem words="Links …" section=Section::Links shown is_first=shown.get_untracked() == Section::More />
        <SectionItem words="Disk and clock …" section=Section::DiskAndClock shown />
        {runs.then(|| view! { <MenuItem words="Pause" command=Command::Pause act=pause /> })}
        <MembershipItems id />
        {has_why.then(|| view! { <WhyItem id leads=is_leader(page, id) /> })}
    }
}

/// An item that shows another section.
#[component]
fn SectionItem(
    words: &'static str,
    section: Section,
    shown: RwSignal<Section>,
    /// True if it takes the focus.
    #[prop(optional)]
    is_first: bool,
) -> impl IntoView {
    let open = move |_| {
        shown.set(section);
        browser::enter(".menu");
    };
    view! {
        <button class=is_first.then_some("first") on:click=open>
            {t(words)}
        </button>
    }
}

/// The items that change the server's part in the cluster.
#[component]
fn MembershipItems(id: ServerId) -> impl IntoView {
    let (page, who) = (use_page(), Who::Server(id));
    let is_possible = move |action: &Action| {
        page.cluster.with_untracked(|cluster| cluster.protocol.refuses(action, &cluster.bugs).is_none())
    };
    page.cluster.with_untracked(|cluster| cluster.server(id).cloned()).map(|server| {
        let (words, change) = match server.voting_role {
            VotingRole::Outside => ("Add to the cluster", Reconfiguration::Add(who)),
            VotingRole::Learner => ("Promote to voter", Reconfiguration::Promote(who)),
            _ => ("Remove from the cluster", Reconfiguration::Remove(who)),
        };
        let can_change = is_possible(&Action::Reconfigure { change: change.clone(), via: None });
        let transfer = Action::Transfer { to: who, via: None };
        let can_lead = server.condition != Condition::Down && server.role != RoleName::Leader && is_possible(&transfer);
        view! {
            {can_change.then(|| view! { <MenuItem words act=move || _ = page.reconfigure(change.clone()) /> })}
            {can_lead.then(|| view! { <MenuItem words="Transfer leadership to it" act=acting(page, transfer) /> })}
        }
    })
}

/// The item that opens the side panel with the details, if that is not in view.
#[component]
fn DetailsItem() -> impl IntoView {
    let page = use_page();
    let show = move |_| {
        page.is_menu_open.set(false);
        page.show_panel(DETAILS);
        browser::focus_soon("pane");
    };
    (!page.is_embed).then(|| view! { <button on:click=show>{t("Show details")}</button> })
}

/// The actions of RaftScope, in its order and with its names.
#[component]
pub fn RaftScopeItems(id: ServerId) -> impl IntoView {
    let page = use_page();
    let (who, up) = (Who::Server(id), page.condition(id) == Some(Condition::Up));
    let restart = move || _ = page.restart(id);
    view! {
        <MenuItem words="Stop" act=acting(page, Action::Crash(who)) is_first=up is_disabled=!up />
        <MenuItem words="Resume" act=restart is_first=!up is_disabled=up />
        <MenuItem words="Restart" act=restart is_disabled=!up />
        <MenuItem words="Time out" act=acting(page, Action::Timeout(who)) is_disabled=!up || is_leader(page, id) />
        <MenuItem words="Request" act=move || page.write_next(Some(id)) is_disabled=!up />
    }
}

/// The item that explains why the server is the leader, or why it is not. The answer replaces the menu.
#[component]
fn WhyItem(id: ServerId, leads: bool) -> impl IntoView {
    let page = use_page();
    view! {
        <button on:click=move |_| {
            page.ask_about_server(id)
        }>{t(common::question(Question::NotLeader(id), !leads))} <kbd>{t(keymap::shown(Command::Why))}</kbd></button>
    }
}

/// The actions on the disk and the clock of a server.
#[component]
pub fn DiskAndClockItems(id: ServerId) -> impl IntoView {
    let page = use_page();
    let item = move |(n, (words, action))| view! { <MenuItem words act=acting(page, action) is_first=n == 0 /> };
    page.cluster.with_untracked(|cluster| cluster.server(id).cloned()).map(|server| {
        view! {
            {disk_and_clock_actions(page, id, &server).into_iter().enumerate().map(item).collect_view()}
            {(server.condition != Condition::Down).then(|| view! { <ClockField id pace=server.pace /> })}
        }
    })
}

/// Returns the actions on the disk and the clock that are possible now, with their names.
fn disk_and_clock_actions(page: Page, id: ServerId, server: &ServerState) -> Vec<(&'static str, Action)> {
    let who = Who::Server(id);
    let down = server.condition == Condition::Down;
    let clock = |percent| Pace::percent(percent).map(|pace| Action::Clock(who, pace));
    let mut actions = vec![];
    if !down {
        actions.push(("Take a snapshot", Action::Snapshot(who)));
        actions.push(disk(page, id));
        let clocks = [("Clock at double speed", 200), ("Clock at half speed", 50), ("Correct its clock", 100)];
        let others = clocks.into_iter().filter(|(_, percent)| server.pace.as_percent() != *percent);
        actions.extend(others.filter_map(|(words, percent)| Some((words, clock(percent)?))));
    }
    actions.push((
        if down { "Lose its last entry" } else { "Crash and lose its last entry" },
        Action::Lose { who, last: 1 },
    ));
    actions.push((if down { "Lose its vote" } else { "Crash and lose its vote" }, Action::ForgetVote(who)));
    actions.push((if down { "Wipe its disk" } else { "Crash and wipe its disk" }, Action::Wipe(who)));
    page.cluster.with_untracked(|cluster| {
        actions.retain(|(_, action)| cluster.protocol.refuses(action, &cluster.bugs).is_none())
    });
    actions
}

/// The field for the speed of its clock. 1 is the correct speed.
#[component]
fn ClockField(id: ServerId, pace: Pace) -> impl IntoView {
    let page = use_page();
    let set = move |event| {
        if let Some(pace) = Pace::parse(&["x", event_target_value(&event).trim()].concat()) {
            page.act(Action::Clock(Who::Server(id), pace));
            page.close_menu();
        }
    };
    let value = pace.to_string().trim_start_matches('x').to_owned();
    view! {
        <Labelled class="clock-rate" name=text::CLOCK_RATE>
            <input type="number" min="0.01" max="100" step="0.01" value=value on:change=set />
        </Labelled>
    }
}

/// Returns the action that makes the disk slow, or fast again.
pub fn disk(page: Page, id: ServerId) -> (&'static str, Action) {
    const SLOW: Time = Time::millis(50);
    let slow = page.world(|world| world.settings().fsync(id) >= SLOW);
    let (words, time) = if slow { ("Normal disk speed", Time::ZERO) } else { ("Slow disk: 50 ms per write", SLOW) };
    (words, Action::Set(raft_sim_scenario::Set { change: Change::Fsync(time), on: Scope::Server(id) }))
}
