//! The links from references such as `§5.3` to the paper and the thesis. A button must not contain them.

use leptos::prelude::*;

use crate::dom::direction::{directed, direction};
use crate::dom::flow::Anew;
use crate::state::page::use_page;
use crate::text::common;
use crate::text::language::t;
use crate::text::references::references;

/// Shows a translated text whose references are links, unless an embed has `links=0`.
pub fn with_references(said: String) -> AnyView {
    let references = references(&said);
    if references.is_empty() || !use_page().embed_options.links {
        return directed(said);
    }

    let mut pieces = Vec::new();
    let mut plain_start = 0;
    for reference in references {
        pieces.push(said[plain_start..reference.range.start].to_owned().into_any());
        plain_start = reference.range.end;

        let href = reference.url();
        let work = t(reference.work.description());
        let words = said[reference.range].to_owned();
        let link = view! {
            <a class="reference" href=href title=work target="_blank" rel="noopener">
                {words}
            </a>
        };
        pieces.push(link.into_any());
    }
    pieces.push(said[plain_start..].to_owned().into_any());

    view! { <span dir=direction(&said)>{pieces}</span> }.into_any()
}

/// A translated text with references that can change. Its links keep the focus while it stays the same.
#[component]
pub fn WithReferences(said: impl Fn() -> String + Send + Sync + 'static) -> impl IntoView {
    let said = Memo::new(move |_| said());
    view! { <Anew view=move || with_references(said.get()) /> }
}

/// Shows the sections behind a statement, such as `§5.2, thesis §4.1`, or nothing if there are none.
pub fn section_tag(sections: &'static str) -> AnyView {
    view! {
        <span class="ref" hidden=sections.is_empty()>
            {with_references(t(common::section(sections)))}
        </span>
    }
    .into_any()
}
