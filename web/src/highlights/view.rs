//! The panel of the highlights under the picture, and the commands that open and close them.

use leptos::prelude::*;
use raft_core::ServerId;

use super::commands::lines;
use super::text as texts;
use crate::components::reference_view::WithReferences;
use crate::dom::flow::Repeat;
use crate::dom::widgets::CloseButton;
use crate::signal::WithSome as _;
use crate::state::keymap::{self, Command};
use crate::state::page::use_page;
use crate::state::selection::highlight::Highlight;
use crate::text::language::t;

pub use super::marks::{draw_highlight, shade};

/// The buttons of the panel. Only the variant of each highlight matters.
const CHOICES: [(Highlight, Command); 3] = [
    (Highlight::Quorum(Vec::new()), Command::Quorum),
    (Highlight::Knowledge(ServerId(0)), Command::Knowledge),
    (Highlight::Commit, Command::Commit),
];

/// The panel of the current highlight.
#[component]
pub fn HighlightPanel() -> impl IntoView {
    let page = use_page();

    let choice = move |(highlight, command): (Highlight, Command)| {
        let name = texts::name(&highlight);
        let is_on = move || page.highlight.with_some(|current| texts::name(current) == name);
        view! {
            <button class="small" aria-pressed=move || is_on().to_string() on:click=move |_| _ = page.command(command)>
                {t(name)}
                <kbd>{t(keymap::shown(command))}</kbd>
            </button>
        }
    };

    let lines = Memo::new(move |_| {
        page.moment.track();
        page.focus.track();
        page.cluster.track();
        page.highlight.with_some(|highlight| lines(page, highlight))
    });

    view! {
        <section class="lens" aria-label=t(texts::HIGHLIGHTS)>
            <div class="lens-head">
                {CHOICES.map(choice).collect_view()} <span class="space" />
                <CloseButton name=texts::CLOSE close=move || page.set_highlight(None) />
            </div>
            <ul>
                <Repeat count=move || lines.with(Vec::len) let:n>
                    <li>
                        <WithReferences said=move || t(lines.with(|lines| lines.get(n).cloned().unwrap_or_default())) />
                    </li>
                </Repeat>
            </ul>
        </section>
    }
}
