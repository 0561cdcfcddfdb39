//! Exports with pixels, created by `film.js` on demand: a picture as PNG, and an animation as GIF.

use raft_sim_scenario::text::Text;
use std::cell::RefCell;

use js_sys::{Array, Function};
use leptos::prelude::*;
use leptos::wasm_bindgen::closure::Closure;
use leptos::wasm_bindgen::{JsCast, JsValue};
use raft_sim_explain::export::{Excerpt, FRAME, Reel};
use raft_sim_picture::svg::all_light;

use super::export::SLOWER;
use super::text as texts;
use crate::dom::flow::{Anew, When};
use crate::dom::widgets::NotLoaded;
use crate::dom::{js, lazy_script};
use crate::state::app_state::{Page, use_page};
use crate::text::language::t;

/// The script that makes the pixels.
const SCRIPT: &str = "film.js";

/// The number of PNG pixels per pixel of the picture, in each direction.
const SCALE: u32 = 2;

/// The state of an export.
#[derive(Clone, PartialEq, Eq, Debug)]
enum Export {
    Idle,
    Goes { frames: u64 },
    Done { url: String, frames: u64, kilobytes: u64 },
    Cancelled,
    NotLoaded,
    Failed(Text),
}

/// The function that returns the next picture to the script.
type Next = Closure<dyn FnMut() -> JsValue>;
/// The function that receives the messages of the script.
type MessageHandler = Closure<dyn FnMut(JsValue)>;

/// The functions that the page and the script have exchanged for the last export.
#[derive(Default)]
struct ScriptFunctions {
    /// The function that ends the running export.
    end: RefCell<Option<Function>>,
    /// The functions that the script calls. They stay until the next export, because the script notices its end only
    /// between two pictures.
    called: RefCell<Option<(Option<Next>, MessageHandler)>>,
}

/// A button that creates a PNG of a picture, and then a link to it. `file` is the name of the SVG.
#[component]
pub fn PngMaker(svg: String, file: String) -> impl IntoView {
    let (page, stage) = (use_page(), RwSignal::new(Export::Idle));
    let make = Callback::new(move |()| {
        begin(page, stage, js::object(&[("svg", svg.as_str().into()), ("scale", SCALE.into())]), None);
    });
    let failure = move || match stage.get() {
        Export::Failed(why) => why,
        _ => Text::default(),
    };
    view! {
        <div class="with">
            <button on:click=move |_| make.run(())>{t(texts::PNG)}</button>
            <SaveLink stage file=[file.trim_end_matches("svg"), "png"].concat() words=texts::SAVE_PNG />
            <span role="status">{move || t(failure())}</span>
            <When holds=move || stage.get() == Export::NotLoaded>
                <NotLoaded file=SCRIPT again=move || make.run(()) />
            </When>
        </div>
    }
}

/// The controls that create an animation of the ring, show its progress, and save it.
#[component]
pub fn GifMaker(excerpt: Excerpt, file: String) -> impl IntoView {
    let (page, stage) = (use_page(), RwSignal::new(Export::Idle));
    let frames = Reel::of(&excerpt, SLOWER).frames;
    let make = Callback::new(move |()| {
        let mut reel = Reel::of(&excerpt, SLOWER);
        let next = Closure::new(move || reel.next_frame().map_or(JsValue::UNDEFINED, JsValue::from));
        let colours: Array = all_light().map(JsValue::from).collect();
        let delay = (FRAME.0 / 10_000) as u32;
        let order =
            js::object(&[("next", next.as_ref().clone()), ("colours", colours.into()), ("delay", delay.into())]);
        begin(page, stage, order, Some(next));
    });
    let goes = move || matches!(stage.get(), Export::Goes { .. });
    let says = move || match stage.get() {
        Export::Idle | Export::NotLoaded => Text::default(),
        Export::Goes { frames: so_far } => texts::so_far(so_far, frames),
        Export::Done { frames: made, kilobytes, .. } if made == frames => texts::film(made, kilobytes),
        Export::Done { frames: made, kilobytes, .. } => texts::ended_early(made, kilobytes),
        Export::Cancelled => texts::CANCELLED.into(),
        Export::Failed(why) => why,
    };
    let progress = move || match stage.get() {
        Export::Goes { frames } => frames.to_string(),
        _ => String::new(),
    };
    let cancel = move |_| {
        end(page);
        stage.set(Export::Cancelled);
    };
    on_cleanup(move || end(page));
    view! {
        <div class="field">
            <div class="with">
                <button disabled=goes on:click=move |_| make.run(())>
                    {t(texts::MAKE)}
                </button>
                <SaveLink stage file words=texts::SAVE />
            </div>
            <When holds=goes>
                <div class="with">
                    <progress aria-label=t(texts::GIF) max=frames.to_string() value=progress />
                    <button on:click=cancel>{t(texts::CANCEL)}</button>
                </div>
            </When>
            <When holds=move || stage.get() == Export::NotLoaded>
                <NotLoaded file=SCRIPT again=move || make.run(()) />
            </When>
            <small role="status">{move || t(says())}</small>
        </div>
    }
}

/// The link that saves an export, once it is done.
#[component]
fn SaveLink(stage: RwSignal<Export>, file: String, words: &'static str) -> impl IntoView {
    let link = move || {
        let Export::Done { url, .. } = stage.get() else { return None };
        Some(view! {
            <a class="button" href=url download=file.clone()>
                {t(words)}
            </a>
        })
    };
    view! { <Anew view=link /> }
}

fn begin(page: Page, stage: RwSignal<Export>, order: JsValue, next: Option<Next>) {
    end(page);
    stage.set(Export::Goes { frames: 0 });
    lazy_script::with(SCRIPT, "raftFilm", move |script| {
        if !is_wanted(stage) {
            return;
        }
        let Some(script) = script else { return stage.set(Export::NotLoaded) };
        let news = Closure::new(move |news: JsValue| hear(stage, &news));
        let end = script.call2(&JsValue::NULL, &order, news.as_ref()).ok().and_then(|end| end.dyn_into().ok());
        let functions: &ScriptFunctions = page.state();
        functions.called.replace(Some((next, news)));
        functions.end.replace(end);
    });
}

/// Returns false if the dialog is closed, or the export cancelled.
fn is_wanted(stage: RwSignal<Export>) -> bool {
    matches!(stage.try_get_untracked(), Some(Export::Goes { .. }))
}

/// Ends the running export.
fn end(page: Page) {
    if let Some(end) = page.state::<ScriptFunctions>().end.take() {
        let _ = end.call0(&JsValue::NULL);
    }
}

fn hear(stage: RwSignal<Export>, news: &JsValue) {
    let number = |name: &str| js::number(news, name) as u64;
    let text = |name: &str| js::get(news, name).as_string().unwrap_or_default();
    let heard = match text("type").as_str() {
        "goes" => Export::Goes { frames: number("frames") },
        "done" => {
            Export::Done { url: text("url"), frames: number("frames"), kilobytes: number("bytes").div_ceil(1_000) }
        }
        _ => Export::Failed(texts::failed(&text("what"))),
    };
    if is_wanted(stage) {
        stage.set(heard);
    }
}
