//! The sections of a server's actions, and their items. These show the moment at which they were built.

use leptos::prelude::*;
use raft_core::{RoleName, ServerId};
use raft_sim_engine::world::clock_and_disk_faults::Pace;
use raft_sim_engine::world::kv_store::Operation;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::budget::Fault;
use raft_sim_scenario::settings::Reads;
use raft_sim_scenario::{Action, Change, Reconfiguration, Scope, Who};

use super::text;
use crate::dom::fields::Labelled;
use crate::drawing::{ServerState, VotingRole};
use crate::host;
use crate::state::keymap::{self, Command};
use crate::state::page::{Page, use_page};
use crate::text::language::t;

/// An item that acts, and closes its menu or section.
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
    let shown: ShownSection = expect_context();

    let press = move |_| {
        act.run(());
        shown.finish(page);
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

/// A group of a server's actions.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
pub enum Section {
    #[default]
    Main,
    Read,
    More,
    Links,
    DiskAndClock,
    RaftScope,
}

/// The open section of a menu or a card. Their items get it from the context.
#[derive(Clone, Copy, Default)]
pub struct ShownSection(RwSignal<Section>);

impl ShownSection {
    /// The id of the button that opens the rare actions.
    pub const BUTTON: &str = "more-server-actions";

    /// Returns the section, and subscribes to it.
    pub fn get(self) -> Section {
        self.0.get()
    }

    /// Opens a section with the focus in it, or closes it if it is open.
    pub fn toggle(self, section: Section) {
        let is_open = self.0.get_untracked() == section;
        self.0.set(if is_open { Section::Main } else { section });
        host::focus_first_in(".items");
    }

    /// Returns to the first actions.
    pub fn close(self) {
        self.0.set(Section::Main);
        host::focus(Self::BUTTON);
    }

    /// Ends an action: a menu closes, and a card returns to its first actions.
    pub fn finish(self, page: Page) {
        if page.is_menu_open.get_untracked() {
            page.close_menu();
        } else if self.0.get_untracked() != Section::Main {
            self.close();
        }
    }
}

/// An item for each read mode, beginning with the present one.
#[component]
pub fn ReadItems(id: ServerId) -> impl IntoView {
    const MODES: [(Reads, &str); 4] = [
        (Reads::Log, "Read x through the log"),
        (Reads::Index, "Read x with ReadIndex"),
        (Reads::Lease, "Read x under a leader lease"),
        (Reads::Local, "Read x locally, maybe stale"),
    ];

    let page = use_page();
    let current_mode = page.world(|world| world.settings().all().reads);
    // A user's program has its own way to read.
    let is_offered = |mode: Reads| {
        page.world(|world| !world.has_programs() && world.protocol().refuses_setting(&Change::Reads(mode)).is_none())
    };
    let item = move |(mode, words): (Reads, &'static str)| {
        view! { <MenuItem words act=move || read(page, id, mode) is_first=mode == current_mode /> }
    };
    let others: Vec<_> = MODES.into_iter().filter(|(mode, _)| *mode != current_mode && is_offered(*mode)).collect();

    view! {
        {MODES.into_iter().find(|(mode, _)| *mode == current_mode).map(item)}
        <p hidden=others.is_empty()>{t("Or switch the cluster to another read mode:")}</p>
        {others.into_iter().map(item).collect_view()}
    }
}

/// Sends a read to a server, after switching the cluster to this read mode.
fn read(page: Page, id: ServerId, mode: Reads) {
    let settings = page.world(|world| world.settings().all().clone());
    if settings.reads != mode {
        // A lease holds only if voters do not vote against their leader (thesis §6.4.1).
        let check_quorum = (mode == Reads::Lease && !settings.check_quorum).then_some(Change::CheckQuorum(true));
        let changes = check_quorum.into_iter().chain([Change::Reads(mode)]);
        let actions = changes.map(|change| Action::Set(raft_sim_scenario::Set { change, on: Scope::All })).collect();
        let has_switched = page.act_all(actions);
        if !has_switched {
            return;
        }
    }

    page.request(Operation::Get { key: "x".into() }, Some(id));
}

/// The rare actions of a server.
#[component]
pub fn RareItems(id: ServerId) -> impl IntoView {
    let page = use_page();
    let shown: ShownSection = expect_context();
    let is_up = page.condition(id) == Some(Condition::Up);
    let pause = move || page.pause_or_resume(id);

    view! {
        <button
            hidden=!page.offers(Fault::Partition)
            class:first=move || shown.get() == Section::More
            on:click=move |_| shown.toggle(Section::Links)
        >
            {t("Links …")}
        </button>
        <button on:click=move |_| shown.toggle(Section::DiskAndClock)>{t("Disk and clock …")}</button>
        {(is_up && page.offers(Fault::Pause))
            .then(|| view! { <MenuItem words="Pause" command=Command::Pause act=pause /> })}
        <MembershipItems id />
    }
}

/// The items that change the server's part in the cluster.
#[component]
fn MembershipItems(id: ServerId) -> impl IntoView {
    let page = use_page();
    let who = Who::Server(id);
    let is_possible = move |action: &Action| {
        page.offers_action(action)
            && page.cluster.with_untracked(|cluster| cluster.protocol.refuses(action, &cluster.bugs).is_none())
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

/// The actions of RaftScope, in its order and with its names.
#[component]
pub fn RaftScopeItems(id: ServerId) -> impl IntoView {
    let page = use_page();
    let who = Who::Server(id);
    let is_up = page.condition(id) == Some(Condition::Up);
    let restart = move || _ = page.restart(id);

    view! {
        <MenuItem words="Stop" act=acting(page, Action::Crash(who)) is_first=is_up is_disabled=!is_up />
        <MenuItem words="Resume" act=restart is_first=!is_up is_disabled=is_up />
        <MenuItem words="Restart" act=restart is_disabled=!is_up />
        <MenuItem words="Time out" act=acting(page, Action::Timeout(who)) is_disabled=!is_up || is_leader(page, id) />
        <MenuItem words="Request" act=move || page.write_next(Some(id)) is_disabled=!is_up />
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
            {(server.condition != Condition::Down && page.offers(Fault::Clock))
                .then(|| view! { <ClockField id pace=server.pace /> })}
        }
    })
}

/// Returns the actions on the disk and the clock that are possible now, with their names.
fn disk_and_clock_actions(page: Page, id: ServerId, server: &ServerState) -> Vec<(&'static str, Action)> {
    let who = Who::Server(id);
    let is_down = server.condition == Condition::Down;
    let mut actions = vec![];

    if !is_down {
        actions.push(disk_switch(page, id));
        let clocks = [("Clock at double speed", 200), ("Clock at half speed", 50), ("Correct its clock", 100)];
        for (words, percent) in clocks {
            if percent != server.pace.as_percent()
                && let Some(pace) = Pace::percent(percent)
            {
                actions.push((words, Action::Clock(who, pace)));
            }
        }
    }

    let data_losses = [
        ("Lose its last entry", "Crash and lose its last entry", Action::Lose { who, last: 1 }),
        ("Lose its vote", "Crash and lose its vote", Action::ForgetVote(who)),
        ("Wipe its disk", "Crash and wipe its disk", Action::Wipe(who)),
    ];
    for (words_if_down, words_if_up, action) in data_losses {
        actions.push((if is_down { words_if_down } else { words_if_up }, action));
    }

    page.cluster.with_untracked(|cluster| {
        actions.retain(|(_, action)| cluster.protocol.refuses(action, &cluster.bugs).is_none())
    });
    actions.retain(|(_, action)| page.offers_action(action));
    actions
}

/// The field for the speed of its clock. 1 is the correct speed.
#[component]
fn ClockField(id: ServerId, pace: Pace) -> impl IntoView {
    let page = use_page();
    let shown: ShownSection = expect_context();

    // A pace is written as in a scenario, such as `x1.5`, and the field has only the number.
    let set_pace = move |event| {
        if let Some(pace) = Pace::parse(&["x", event_target_value(&event).trim()].concat()) {
            page.act(Action::Clock(Who::Server(id), pace));
            shown.finish(page);
        }
    };
    let value = pace.to_string().trim_start_matches('x').to_owned();

    view! {
        <Labelled class="clock-rate" name=text::CLOCK_RATE>
            <input type="number" min="0.01" max="100" step="0.01" value=value on:change=set_pace />
        </Labelled>
    }
}

/// Returns the action that makes the disk slow, or fast again.
pub fn disk_switch(page: Page, id: ServerId) -> (&'static str, Action) {
    let (words, set) = page.world(|world| crate::state::run::tuning::disk_switch(world.settings(), id));
    (words, Action::Set(set))
}
