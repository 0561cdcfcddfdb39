//! Exports with pixels, created by `film.js` on demand: a picture as PNG, and an animation as GIF.
//!
//! The page calls the script with a request and a message handler, and gets back a function that cancels the export.
//! The script reports its progress and its result to the handler. For a GIF, it fetches the frames one by one from a
//! callback in the request.

use raft_sim_scenario::text::Text;
use std::cell::RefCell;

use js_sys::{Array, Function};
use leptos::prelude::*;
use leptos::wasm_bindgen::closure::Closure;
use leptos::wasm_bindgen::{JsCast, JsValue};
use raft_sim_explain::export::{Excerpt, Reel};
use raft_sim_picture::svg::all_light;

use super::export::SLOWDOWN;
use super::text as texts;
use crate::dom::flow::{Anew, When};
use crate::dom::widgets::NotLoaded;
use crate::dom::{js, lazy_script};
use crate::state::page::{Page, use_page};
use crate::text::language::t;

/// The script that makes the pixels.
const SCRIPT: &str = "film.js";

/// The number of PNG pixels per pixel of the picture, in each direction.
const SCALE: u32 = 2;

/// The unit of the delay between two frames of a GIF: a hundredth of a second.
const GIF_TICK_MICROS: u64 = 10_000;

/// The state of an export.
#[derive(Clone, PartialEq, Eq, Debug)]
enum Export {
    Idle,
    Running { frames: u64 },
    Done { url: String, frames: u64, kilobytes: u64 },
    Cancelled,
    NotLoaded,
    Failed(Text),
}

/// The function that returns the next picture to the script.
type NextFrame = Closure<dyn FnMut() -> JsValue>;
/// The function that receives the messages of the script.
type MessageHandler = Closure<dyn FnMut(JsValue)>;

/// The functions that the page and the script have exchanged for the last export.
#[derive(Default)]
struct ScriptFunctions {
    /// The function that cancels the running export.
    cancel: RefCell<Option<Function>>,
    /// The functions that the script calls. They stay until the next export, because the script notices its end only
    /// between two pictures.
    callbacks: RefCell<Option<(Option<NextFrame>, MessageHandler)>>,
}

/// A button that creates a PNG of a picture, and then a link to it. `file` is the name of the SVG.
#[component]
pub fn PngMaker(svg: String, file: String) -> impl IntoView {
    let page = use_page();
    let export = RwSignal::new(Export::Idle);

    let start = Callback::new(move |()| {
        start_export(page, export, js::object(&[("svg", svg.as_str().into()), ("scale", SCALE.into())]), None);
    });
    let failure = move || match export.get() {
        Export::Failed(why) => why,
        _ => Text::default(),
    };

    view! {
        <div class="with">
            <button on:click=move |_| start.run(())>{t(texts::PNG)}</button>
            <SaveLink export file=[file.trim_end_matches("svg"), "png"].concat() words=texts::SAVE_PNG />
            <span role="status">{move || t(failure())}</span>
            <When holds=move || export.get() == Export::NotLoaded>
                <NotLoaded file=SCRIPT again=move || start.run(()) />
            </When>
        </div>
    }
}

/// The controls that create an animation of the ring, show its progress, and save it.
#[component]
pub fn GifMaker(excerpt: Excerpt, file: String) -> impl IntoView {
    let page = use_page();
    let export = RwSignal::new(Export::Idle);
    let total_frames = Reel::with_delays(&excerpt, SLOWDOWN).frames;

    let start = Callback::new(move |()| {
        let mut reel = Reel::with_delays(&excerpt, SLOWDOWN);
        let delays: Array = reel.delays().map(|delay| JsValue::from((delay.0 / GIF_TICK_MICROS) as u32)).collect();
        let next_frame = Closure::new(move || reel.next_frame().map_or(JsValue::UNDEFINED, JsValue::from));
        let colours: Array = all_light().map(JsValue::from).collect();
        let request = js::object(&[
            ("next", next_frame.as_ref().clone()),
            ("colours", colours.into()),
            ("delays", delays.into()),
        ]);
        start_export(page, export, request, Some(next_frame));
    });

    let is_running = move || matches!(export.get(), Export::Running { .. });
    let status = move || match export.get() {
        Export::Idle | Export::NotLoaded => Text::default(),
        Export::Running { frames } => texts::so_far(frames, total_frames),
        Export::Done { frames, kilobytes, .. } if frames == total_frames => texts::film(frames, kilobytes),
        Export::Done { frames, kilobytes, .. } => texts::ended_early(frames, kilobytes),
        Export::Cancelled => texts::CANCELLED.into(),
        Export::Failed(why) => why,
    };
    let progress = move || match export.get() {
        Export::Running { frames } => frames.to_string(),
        _ => String::new(),
    };

    let cancel = move |_| {
        cancel_export(page);
        export.set(Export::Cancelled);
    };
    on_cleanup(move || cancel_export(page));

    view! {
        <div class="field">
            <div class="with">
                <button disabled=is_running on:click=move |_| start.run(())>
                    {t(texts::MAKE)}
                </button>
                <SaveLink export file words=texts::SAVE />
            </div>
            <When holds=is_running>
                <div class="with">
                    <progress aria-label=t(texts::GIF) max=total_frames.to_string() value=progress />
                    <button on:click=cancel>{t(texts::CANCEL)}</button>
                </div>
            </When>
            <When holds=move || export.get() == Export::NotLoaded>
                <NotLoaded file=SCRIPT again=move || start.run(()) />
            </When>
            <small role="status">{move || t(status())}</small>
        </div>
    }
}

/// The link that saves an export, once it is done.
#[component]
fn SaveLink(export: RwSignal<Export>, file: String, words: &'static str) -> impl IntoView {
    let link = move || {
        let Export::Done { url, .. } = export.get() else { return None };
        Some(view! {
            <a class="button" href=url download=file.clone()>
                {t(words)}
            </a>
        })
    };
    view! { <Anew view=link /> }
}

fn start_export(page: Page, export: RwSignal<Export>, request: JsValue, next_frame: Option<NextFrame>) {
    cancel_export(page);
    export.set(Export::Running { frames: 0 });

    lazy_script::with(SCRIPT, "raftFilm", move |script| {
        if !is_wanted(export) {
            return;
        }
        let Some(script) = script else { return export.set(Export::NotLoaded) };

        let on_message = Closure::new(move |message: JsValue| receive_message(export, &message));
        let returned = script.call2(&JsValue::NULL, &request, on_message.as_ref());
        let cancel = returned.ok().and_then(|value| value.dyn_into().ok());

        let functions: &ScriptFunctions = page.state();
        functions.callbacks.replace(Some((next_frame, on_message)));
        functions.cancel.replace(cancel);
    });
}

/// Returns false if the dialog is closed, or the export cancelled.
fn is_wanted(export: RwSignal<Export>) -> bool {
    matches!(export.try_get_untracked(), Some(Export::Running { .. }))
}

fn cancel_export(page: Page) {
    if let Some(cancel) = page.state::<ScriptFunctions>().cancel.take() {
        let _ = cancel.call0(&JsValue::NULL);
    }
}

fn receive_message(export: RwSignal<Export>, message: &JsValue) {
    let number = |name: &str| js::number(message, name) as u64;
    let text = |name: &str| js::get(message, name).as_string().unwrap_or_default();

    // The types in `www/film.js` are `goes` (progress), `done` and `failed`.
    let state = match text("type").as_str() {
        "goes" => Export::Running { frames: number("frames") },
        "done" => {
            Export::Done { url: text("url"), frames: number("frames"), kilobytes: number("bytes").div_ceil(1_000) }
        }
        _ => Export::Failed(texts::failed(&text("what"))),
    };

    if is_wanted(export) {
        export.set(state);
    }
}
