//! The parts of an answer about a log, in the search results and in the check of a log.

use leptos::prelude::*;
use raft_sim_scenario::text::Text;
use raft_sim_traces::problems::{Advice, RecoveryGuide};

use crate::text::language::{t, verbatim};

/// The affected server, the possible causes, the checks and the recovery guides.
#[component]
pub fn LogAdvice(
    advice: Advice,
    /// False inside an option of a listbox, which cannot contain a link.
    has_links: bool,
) -> impl IntoView {
    let list = |(label, items): (Text, &[Text])| {
        let items = items.iter().cloned().map(|item| view! { <dd>{t(item)}</dd> }).collect_view();
        view! {
            <dt>{t(label)}</dt>
            {items}
        }
    };
    let guide = |guide: &'static RecoveryGuide| {
        view! {
            <a href=has_links.then_some(guide.url) target="_blank" rel="noreferrer">
                {verbatim(guide.url)}
            </a>
        }
    };

    let lists = advice.lists().map(list).collect_view();
    let warning = advice.warning().map(|warning| view! { <div>{t(warning)}</div> });
    let guides = advice.guides.into_iter().flatten().map(guide).collect_view();

    view! {
        <div class="log-advice">
            <div>{t(advice.about)}</div>
            <dl>{lists}</dl>
            {warning}
            {guides}
        </div>
    }
}
