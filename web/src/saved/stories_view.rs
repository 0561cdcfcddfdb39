//! The latest saved stories, which a new whiteboard lists.

use leptos::prelude::*;

use super::offer_view::date_of;
use super::{SavedRun, store};
use crate::components::modal::DialogButton;
use crate::dom::flow::{Each, When};
use crate::host::storage;
use crate::signal::{SetIfNew as _, react};
use crate::state::page::tasks::Task;
use crate::state::page::{Dialog, use_page};
use crate::text::language::t;

/// The number of stories in the short list. The dialog has all.
const MAX_LISTED: usize = 3;

/// The list, which disappears once the new story is saved.
#[component]
pub fn RecentStories() -> impl IntoView {
    let page = use_page();
    let stories = RwSignal::new(Vec::<SavedRun>::new());

    let reload = move || stories.set_if_new(store::load_stories(page).take(MAX_LISTED).collect());
    react(move || {
        page.dialog.track();
        page.visit.track();
        store::recover(page);
        reload();
    });
    storage::watch(reload);

    let item = move |run: SavedRun| {
        let link = run.own_link();
        view! {
            <li>
                <button class="kept-open" on:click=move |_| _ = page.dispatch(Task::OpenLink(link.clone()))>
                    <bdi>{run.name.clone()}</bdi>
                    <small>{date_of(run.at)}</small>
                </button>
            </li>
        }
    };

    view! {
        <When holds=move || page.saved_story().is_none() && stories.with(|stories| !stories.is_empty())>
            <section class="recent-stories" aria-labelledby="recent-stories">
                <h3 id="recent-stories">{t("Continue a story")}</h3>
                <DialogButton dialog=Dialog::SavedWork words="All saved work …" class="quiet" />
                <ul class="kept">
                    <Each items=move || stories.get() children=item />
                </ul>
            </section>
        </When>
    }
}
