//! The control of one setting. It shows the value of the present moment, and a change adds a step to the run.
//!
//! A setting with a fixed list of values numbers them: a `choice` is such an index, as [`Setting::choice`] takes it.

use leptos::prelude::*;
use raft_sim_scenario::settings::{Setting, Takes};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Change, Network, Scope, Set};

use super::setting_slider::SettingSlider;
use crate::components::reference_view::section_tag;
use crate::dom::events::on_number;
use crate::dom::widgets::Prose;
use crate::state::page::{Page, use_page};
use crate::state::playback::Pace;
use crate::state::run::tuning::{load, remarks, value_in};
use crate::text::language::{t, verbatim};
use crate::text::setting_text;

/// The connection of a control to the run.
#[derive(Clone, Copy)]
pub(super) struct Binding {
    page: Page,
    pub setting: &'static Setting,
    /// The scopes that a change sets; never empty.
    scopes: StoredValue<Vec<Scope>>,
    /// The value in the first scope.
    value: Memo<Change>,
    /// Fires after each attempt at a change, so that a field returns to the real value after a refusal.
    attempted: Trigger,
}

impl Binding {
    /// Returns the value, and subscribes to it.
    pub fn get(self) -> Change {
        self.attempted.track();
        self.value.get()
    }

    /// Adds one step that sets the value, unless all scopes already have it.
    pub fn set(self, change: Change) {
        let page = self.page;
        let scopes = self.scopes.get_value();
        self.attempted.notify();

        let is_unchanged =
            page.world(|world| scopes.iter().all(|scope| value_in(world.settings(), self.setting, *scope) == change));
        if is_unchanged {
            return;
        }

        let mut sets: Vec<Set> = scopes.into_iter().map(|on| Set { change: change.clone(), on }).collect();
        match change {
            // The setting alone would leave the waiting messages where they are.
            Change::Network(Network::Auto) => return page.let_flow(),
            // A load brings along the settings that suit it.
            Change::Load(1..) => sets.extend(page.read(|playback| load::companions(playback.run()))),
            _ => {}
        }
        page.set_all(sets);
    }

    fn choose(self, choice: usize) {
        if let Some(change) = self.setting.choice(choice) {
            self.set(change);
        }
    }

    fn is_chosen(self, choice: usize) -> bool {
        self.setting.choice(choice) == Some(self.get())
    }

    fn is_refused(self, choice: usize) -> bool {
        let protocol = self.page.cluster.with(|cluster| cluster.protocol);
        self.setting.choice(choice).is_some_and(|change| protocol.refuses_setting(&change).is_some())
    }
}

/// The control that suits a setting, with its remarks.
#[component]
pub fn SettingControl(
    setting: &'static Setting,
    /// The links or servers that it changes. Without any, it changes the whole cluster.
    #[prop(optional)]
    on: Vec<Scope>,
    /// A label instead of the setting's own.
    #[prop(optional, into)]
    label: Option<Text>,
    /// True to show the meaning of the setting.
    #[prop(optional)]
    explains: bool,
) -> impl IntoView {
    let page = use_page();
    let name = label.unwrap_or_else(|| setting_text::label(setting).into());

    let scopes = if on.is_empty() { vec![Scope::All] } else { on };
    let first_scope = scopes[0];
    let scopes = StoredValue::new(scopes);
    let value = page.setting(move |settings| value_in(settings, setting, first_scope));
    let binding = Binding { page, setting, scopes, value, attempted: Trigger::new() };

    let remarks =
        Memo::new(move |_| page.watch(|playback| remarks::all(playback.run(), setting, &scopes.read_value())));
    let is_disabled = move || {
        page.embed_options.readonly || page.watch(|playback| remarks::refusal(playback.world(), setting).is_some())
    };

    let control = match setting.takes {
        Takes::Switch(_) => view! { <Switch binding name /> }.into_any(),
        Takes::OneOf(_) if setting.name == "replication" => view! { <ReplicationModes binding name /> }.into_any(),
        Takes::OneOf(_) => view! { <WordChoice binding name /> }.into_any(),
        Takes::Speed(_) => view! { <PaceChoice name /> }.into_any(),
        takes => {
            // One drag should make a link slow, so its latency has a single thumb. A range can still be typed.
            let is_range = matches!(takes, Takes::Span(..)) && !matches!(first_scope, Scope::Link { .. });
            view! { <SettingSlider binding name is_range /> }.into_any()
        }
    };
    let tooltip = (!explains).then(|| t(setting.does).replace('`', ""));

    view! {
        <fieldset class="setting" data-setting=setting.name disabled=is_disabled>
            <div title=tooltip>{control}</div>
            {explains.then(|| view! { <Meaning setting /> })}
            <p class="setting-remark" hidden=move || remarks.with(|text| text.is_empty())>
                {move || t(remarks.get())}
            </p>
        </fieldset>
    }
}

#[component]
fn Meaning(setting: &'static Setting) -> impl IntoView {
    view! {
        <p class="setting-meaning">
            <Prose words=setting.does />
            " "
            {section_tag(setting.section)}
        </p>
    }
}

#[component]
fn Switch(binding: Binding, name: Text) -> impl IntoView {
    const OFF: usize = 0;
    const ON: usize = 1;

    view! {
        <label class="setting-switch">
            <input
                type="checkbox"
                prop:checked=move || binding.is_chosen(ON)
                on:change=move |event| binding.choose(if event_target_checked(&event) { ON } else { OFF })
            />
            {t(name)}
        </label>
    }
}

#[component]
fn ReplicationModes(binding: Binding, name: Text) -> impl IntoView {
    let button = |(choice, mode): (usize, &'static str)| {
        view! {
            <button
                aria-pressed=move || binding.is_chosen(choice).to_string()
                disabled=move || binding.is_refused(choice)
                on:click=move |_| binding.choose(choice)
            >
                {t(mode)}
            </button>
        }
    };

    view! {
        <div class="segments" role="group" aria-label=t(name)>
            {setting_text::REPLICATION_MODES.into_iter().enumerate().map(button).collect_view()}
        </div>
    }
}

#[component]
fn WordChoice(binding: Binding, name: Text) -> impl IntoView {
    let choose = on_number(move |choice| binding.choose(choice as usize));
    let option = |choice: usize| {
        view! {
            <option
                value=choice
                prop:selected=move || binding.is_chosen(choice)
                disabled=move || binding.is_refused(choice)
            >
                {t(binding.setting.label(choice))}
            </option>
        }
    };

    view! {
        <label class="setting-head">
            <span>{t(name)}</span>
            <select on:change=choose>{(0..binding.setting.words.len()).map(option).collect_view()}</select>
        </label>
    }
}

/// The speed belongs to the playback, so a change adds no step.
#[component]
fn PaceChoice(name: Text) -> impl IntoView {
    let page = use_page();
    let choose =
        move |event| page.set_pace(Pace::ALL.into_iter().find(|pace| pace.name() == event_target_value(&event)));
    let option = |pace: Pace| {
        let is_chosen = move || page.pace.get() == Some(pace);
        view! { <option prop:selected=is_chosen>{verbatim(pace.name())}</option> }
    };

    view! {
        <label class="setting-head">
            <span>{t(name)}</span>
            <select on:change=choose>
                <option prop:selected=move || page.pace.get().is_none()>{t("Automatic")}</option>
                {Pace::ALL.map(option).collect_view()}
            </select>
        </label>
    }
}
