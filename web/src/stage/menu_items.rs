//! The items of the menu: the actions of a server or a message. They show the moment at which they were built.

use leptos::prelude::*;
use raft_core::{RoleName, ServerId, Time};
use raft_sim_engine::world::clock_and_disk_faults::Pace;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_explain::why::Question;
use raft_sim_scenario::{Action, Change, Reconfiguration, Scope, Who};

use super::text;
use crate::dom::browser;
use crate::dom::fields::Labelled;
use crate::scene::{ServerScene, VotingRole};
use crate::state::actions::message_action;
use crate::state::app_state::{Page, use_page};
use crate::state::keymap;
use crate::state::keymap::Command;
use crate::text::common;
use crate::text::language::t;

/// An item that acts, and closes the menu.
#[component]
fn MenuItem(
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

/// The frequent actions of a server. The last item sets `more`.
#[component]
pub fn ServerItems(id: ServerId, more: RwSignal<bool>) -> impl IntoView {
    let page = use_page();
    let (who, leads) = (Who::Server(id), is_leader(page, id));
    let (crash, pause) = (move || page.crash_or_restart(id), move || page.pause_or_resume(id));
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
            <MenuItem words="Pause" command=Command::Pause act=pause />
            {(!leads)
                .then(|| {
                    view! {
                        <MenuItem
                            words="Time out now"
                            command=Command::Timeout
                            act=acting(page, Action::Timeout(who))
                        />
                    }
                })}
            <MenuItem words="Send a write to it" command=Command::Write act=move || page.write_next(Some(id)) />
            <MenuItem words="Cut all its links" act=acting(page, Action::Isolate(who)) />
        }
        .into_any(),
    };
    let open = move |_| {
        more.set(true);
        browser::enter(".menu");
    };
    view! {
        {actions}
        {page.figure.allows(Command::Why).then(|| view! { <WhyItem id leads /> })}
        <button on:click=open>{t("More …")}</button>
    }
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

/// The rare actions of a server: membership, clock and disk.
#[component]
pub fn RareItems(id: ServerId) -> impl IntoView {
    let page = use_page();
    let item = move |(words, action)| view! { <MenuItem words act=acting(page, action) /> };
    page.cluster.with_untracked(|cluster| cluster.server(id).cloned()).map(|server| {
        view! {
            <MenuItem words=text::NEXT act=move || page.choose_link_of(id) is_first=true />
            {(server.condition != Condition::Down).then(|| view! { <ClockField id pace=server.pace /> })}
            {rare_actions(page, id, &server).into_iter().map(item).collect_view()}
            <MenuItem words="Cut its outgoing links" act=move || cut_off(page, id, true) />
            <MenuItem words="Cut its incoming links" act=move || cut_off(page, id, false) />
        }
    })
}

/// Returns the rare actions that are possible now, with their names.
fn rare_actions(page: Page, id: ServerId, server: &ServerScene) -> Vec<(&'static str, Action)> {
    let who = Who::Server(id);
    let down = server.condition == Condition::Down;
    let change = |change| Action::Reconfigure { change, via: None };
    let voting_role = match server.voting_role {
        VotingRole::Outside => ("Add to the cluster", change(Reconfiguration::Add(who))),
        VotingRole::Learner => ("Promote to voter", change(Reconfiguration::Promote(who))),
        _ => ("Remove from the cluster", change(Reconfiguration::Remove(who))),
    };
    let clock = |percent| Pace::percent(percent).map(|pace| Action::Clock(who, pace));
    let mut actions = vec![];
    if !down && server.role != RoleName::Leader {
        actions.push(("Transfer leadership to it", Action::Transfer { to: who, via: None }));
    }
    actions.push(voting_role);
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

/// Cuts all links of a server in one direction.
fn cut_off(page: Page, id: ServerId, sends: bool) {
    for other in page.roster.get_untracked().0.into_iter().filter(|other| *other != id) {
        let (from, to) = if sends { (id, other) } else { (other, id) };
        page.act(Action::Cut { from: Who::Server(from), to: Who::Server(to), both: false });
    }
}

/// The actions of a message.
#[component]
pub fn MessageItems(id: u64) -> impl IntoView {
    let page = use_page();
    let held = page.is_held(id);
    let act = move |command| move || page.act_on_message(id, message_action(command, held));
    if is_lost(page, id) {
        return view! {
            <p class="empty first" tabindex="-1">
                {t("This message will be lost.")}
            </p>
        }
        .into_any();
    }
    if page.figure.raftscope {
        return view! { <MenuItem words="Drop" act=act(Command::Drop) is_first=true /> }.into_any();
    }
    view! {
        <MenuItem words="Drop" command=Command::Drop act=act(Command::Drop) is_first=true />
        <MenuItem words=if held { "Release" } else { "Hold" } command=Command::Hold act=act(Command::Hold) />
        <MenuItem words="Deliver now" command=Command::Deliver act=act(Command::Deliver) />
        <MenuItem words="Duplicate" command=Command::Duplicate act=act(Command::Duplicate) />
    }
    .into_any()
}

/// Returns true if a message will be lost.
pub fn is_lost(page: Page, id: u64) -> bool {
    page.world(|world| world.flights().iter().any(|flight| flight.id == id && flight.lost.is_some()))
}
