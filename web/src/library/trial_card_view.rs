//! The cards of the trials in the library.

use leptos::prelude::*;
use raft_library::trials::{TRIALS, Trial};
use raft_sim_engine::share_link::route::Place;
use raft_sim_scenario::text;

use crate::components::place_link::PlaceLink;
use crate::state::page::use_page;
use crate::state::sharing::share_form::Form;
use crate::text::language::{in_language, t};

/// The cards of all trials. They have no pictures, which would give the answers away.
#[component]
pub fn TrialCards() -> impl IntoView {
    view! {
        <ul class="library-cards" role="list">
            {TRIALS.iter().map(|trial| view! { <TrialCard trial /> }).collect_view()}
        </ul>
    }
}

#[component]
fn TrialCard(trial: &'static Trial) -> impl IntoView {
    let page = use_page();
    let place = move || Place::Trial(trial.name.into());
    let embed = move |_| {
        page.go(place());
        page.share_as(Form::Frame);
    };

    // Unlike `t`, `in_language` does not insert the server names of the run that is open behind the library.
    let about = in_language(trial.about.into());
    let embed_label = t(text!("Embed: {title}", title = trial.title));

    view! {
        <li class="library-card" data-trial=trial.name>
            <h3>
                <PlaceLink route=place().into() class="card-title">
                    {t(trial.title)}
                </PlaceLink>
            </h3>
            <p>{about}</p>
            <div class="card-foot">
                <button aria-haspopup="dialog" aria-label=embed_label on:click=embed>
                    {t("Embed")}
                </button>
            </div>
        </li>
    }
}
