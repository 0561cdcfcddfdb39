//! The dialog about the simulation. It loads the text of `docs/model.md` when it opens.

use leptos::prelude::*;

use super::{Block, Span, read, text as texts};
use crate::components::modal::Modal;
use crate::dom::browser;
use crate::dom::flow::Anew;
use crate::dom::widgets::NotLoaded;
use crate::signal::SetIfNew as _;
use crate::text::language::{t, verbatim};

/// The file with the text.
const FILE: &str = "model.md";

#[derive(Clone, PartialEq)]
enum Download {
    Loading,
    Loaded(String),
    Failed,
}

/// The dialog about the simulation. Its children appear below the text.
#[component]
pub fn AboutSimulationDialog(children: Children) -> impl IntoView {
    let text = RwSignal::new(Download::Loading);
    load(text);

    let body = move || match text.get() {
        Download::Loading => view! { <p role="status">{t(texts::LOADING)}</p> }.into_any(),
        Download::Failed => view! { <NotLoaded file=FILE again=move || load(text) /> }.into_any(),
        // The text is available only in English.
        Download::Loaded(text) => view! {
            <div class="model" lang="en">
                {read(&text).into_iter().map(block).collect_view()}
            </div>
        }
        .into_any(),
    };

    view! {
        <Modal title=texts::TITLE>
            <p>
                <b>{verbatim(concat!("raft-core ", env!("CARGO_PKG_VERSION")))}</b>
                {t(texts::VERSION)}
            </p>
            <div>
                <Anew view=body />
            </div>
            {children()}
        </Modal>
    }
}

fn load(text: RwSignal<Download>) {
    text.set_if_new(Download::Loading);
    leptos::task::spawn_local(async move {
        text.try_set(browser::fetch(FILE).await.map_or(Download::Failed, Download::Loaded));
    });
}

fn block(block: Block) -> AnyView {
    let line = |spans: Vec<Span>| spans.into_iter().map(span).collect_view();
    let item = |spans| view! { <li>{line(spans)}</li> };

    match block {
        Block::Heading(text) => view! { <h3>{text}</h3> }.into_any(),
        Block::Text(spans) => view! { <p>{line(spans)}</p> }.into_any(),
        Block::List(items) => view! { <ul>{items.into_iter().map(item).collect_view()}</ul> }.into_any(),
    }
}

fn span(span: Span) -> AnyView {
    match span {
        Span::Plain(text) => view! { <span>{text}</span> }.into_any(),
        Span::Strong(text) => view! { <b>{text}</b> }.into_any(),
        Span::Code(text) => view! { <code>{text}</code> }.into_any(),
    }
}
