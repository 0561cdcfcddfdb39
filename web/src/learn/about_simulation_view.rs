//! The dialog about the simulation. It loads the text of `docs/model.md` when it opens.

use super::about_simulation::{Block, Span, read};
use super::about_simulation_text as words;
use crate::dom::browser;
use crate::dom::element::{El, html};
use crate::dom::signal::RwSignal;
use crate::dom::widgets::not_loaded;

/// The file with the text.
const FILE: &str = "model.md";

/// The state of the text.
#[derive(Clone, PartialEq)]
enum Text {
    Coming,
    Here(String),
    Missing,
}

/// Returns the content of the dialog.
pub fn parts() -> Vec<El> {
    let text = RwSignal::new(Text::Coming);
    load(text);
    let body = move || {
        let again = move || load(text);
        text.with(|text| match text {
            Text::Coming => html("p").attr("role", "status").text(words::COMING),
            Text::Missing => not_loaded(FILE, again),
            // The text is available only in English.
            Text::Here(text) => html("div").class("model").attr("lang", "en").children(read(text).iter().map(block)),
        })
    };
    vec![
        html("p").child(html("b").verbatim(concat!("raft-core ", env!("CARGO_PKG_VERSION")))).text(words::VERSION),
        html("div").slot(move || Some(body())),
    ]
}

fn load(text: RwSignal<Text>) {
    text.set_if_new(Text::Coming);
    leptos::task::spawn_local(async move {
        text.set(browser::fetch(FILE).await.map_or(Text::Missing, Text::Here));
    });
}

fn block(block: &Block) -> El {
    match block {
        Block::Heading(text) => html("h3").verbatim(text),
        Block::Text(spans) => html("p").children(spans.iter().map(span)),
        Block::List(items) => html("ul").children(items.iter().map(|item| html("li").children(item.iter().map(span)))),
    }
}

fn span(span: &Span) -> El {
    match span {
        Span::Plain(text) => html("span").verbatim(text),
        Span::Strong(text) => html("b").verbatim(text),
        Span::Code(text) => html("code").verbatim(text),
    }
}
