//! The card of the Teach dialog that gives an instructor the HTML to embed a scenario of the library.

use std::sync::Arc;

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_explain::export::Until;
use raft_sim_scenario::{self as scenario, Scenario};

use super::TaskCard;
use super::slides::FIGURE_8;
use crate::app::teach_text as texts;
use crate::dom::copy_and_save::CopyButton;
use crate::dom::fields::Choice;
use crate::dom::flow::Anew;
use crate::host::scheduler;
use crate::share::embed_snippets::{Run, Theme};
use crate::share::preview_view::{EmbedPreview, ExampleNotesLink};
use crate::state::embed_options::STAGED_HEIGHT;
use crate::state::learning::answer_link;
use crate::state::page::{Page, use_page};
use crate::state::sharing::link_base;
use crate::state::sharing::share_form::Form;
use crate::text::language::t;

/// The scenarios that courses show most often.
const RUNS: [&str; 8] = [
    "first-election",
    "split-vote",
    "write-and-commit",
    "leader-crash",
    "minority-leader-and-heal",
    "longer-log",
    "figure-7",
    "figure-8",
];

/// The id of the field with the code.
const CODE_FIELD: &str = "teach-figure";

/// Returns a scenario of the library.
pub fn shipped_run(page: Page, name: &str) -> Option<Scenario> {
    Some(scenario::parse(page.shipped(name)?.text).ok()?.scenario)
}

/// The scenarios as choices of a list, each with its name as its value.
#[component]
pub fn RunChoices() -> impl IntoView {
    let page = use_page();
    let choice = |value| Some(view! { <Choice value name=shipped_run(page, value)?.title is_chosen=false /> });
    RUNS.map(choice).collect_view()
}

/// The task with the choice of a scenario, the preview of its embed, and its code.
#[component]
pub fn EmbedTask() -> impl IntoView {
    let chosen = RwSignal::new(RUNS[0]);

    let choose = move |event| {
        let value = event_target_value(&event);
        chosen.set(RUNS.into_iter().find(|name| *name == value).unwrap_or(RUNS[0]));
    };
    let choice = move || {
        view! {
            <select aria-label=t(texts::EMBED_OF) on:change=choose>
                <RunChoices />
            </select>
        }
    };

    view! {
        <TaskCard words=texts::EMBED choice>
            <Anew view=move || view! { <EmbedOffer name=chosen.get() base=link_base::get() /> } />
        </TaskCard>
    }
}

/// The embed of a scenario at its start.
#[component]
fn EmbedOffer(name: &'static str, base: String) -> impl IntoView {
    let page = use_page();
    let scenario = shipped_run(page, name)?;
    let mut run = Run::of_shipped(base, name, &scenario);
    let mut height = run.height();

    // Figure 8 has two endings, which takes a lesson instead of the library's single run.
    if name == "figure-8" {
        run.fragment = Route::from(Place::Text(FIGURE_8.into())).to_string().replace('#', "");
        run.is_story = false;
        run.names_view = true;
        height = STAGED_HEIGHT as i32;
    }

    let is_dark = RwSignal::new(false);
    let run = StoredValue::new(run);
    let themed = move || Run { theme: if is_dark.get() { Theme::Dark } else { Theme::Light }, ..run.get_value() };
    let code = move || themed().frame(height);

    let story = Arc::new(scenario);
    let preview = move || {
        view! { <EmbedPreview story=story.clone() until=Until::Time(Time::ZERO) run=themed() is_thumbnail=true /> }
    };
    let open_share_dialog = move || {
        page.go(answer_link::moment_route(name, Time::ZERO));
        scheduler::soon(move || page.share_as(Form::Frame));
    };

    Some(view! {
        <div class="offer">
            <Anew view=preview />
            <div class="offer-buttons">
                <CopyButton field=CODE_FIELD words=texts::COPY_CODE />
                <input type="text" id=CODE_FIELD readonly aria-label=t(texts::CODE) value=code />
                <label>
                    <input type="checkbox" on:change=move |event| is_dark.set(event_target_checked(&event)) />
                    {t("For a dark page")}
                </label>
                <button aria-haspopup="dialog" on:click=move |_| page.leave_dialog(open_share_dialog)>
                    {t(texts::OTHER_FORMS)}
                </button>
                <ExampleNotesLink />
            </div>
        </div>
    })
}
