//! Exports with pixels, created by `film.js` on demand: a picture as PNG, and an animation as GIF.

use raft_sim_scenario::text::Text;
use std::cell::RefCell;
use std::sync::Arc;

use js_sys::{Array, Function};
use leptos::prelude::on_cleanup;
use leptos::wasm_bindgen::closure::Closure;
use leptos::wasm_bindgen::{JsCast, JsValue};
use raft_core::Time;
use raft_sim_explain::export::{FRAME, Reel};
use raft_sim_picture::svg::all_light;
use raft_sim_scenario::Scenario;

use super::export::{MOST_EVENTS, SLOWER};
use super::text as says;
use crate::dom::element::{El, html};
use crate::dom::signal::RwSignal;
use crate::dom::widgets::{not_loaded, text_button};
use crate::dom::{js, lazy_script};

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

thread_local! {
    /// The function that ends the running export.
    static END: RefCell<Option<Function>> = const { RefCell::new(None) };
    /// The functions that the script calls. They stay until the next export, because the script notices its end only
    /// between two pictures.
    static CALLED: RefCell<Option<(Option<Next>, MessageHandler)>> = const { RefCell::new(None) };
}

/// Returns a button that creates a PNG of a picture, and then a link to it.
pub fn pixels(svg: String, name: &str) -> El {
    let stage = RwSignal::new(Export::Idle);
    let name = [name.trim_end_matches("svg"), "png"].concat();
    let make = move || begin(stage, js::object(&[("svg", svg.as_str().into()), ("scale", SCALE.into())]), None);
    html("div")
        .class("with")
        .child(text_button(says::PNG, make.clone()))
        .slot(move || link(&stage.get(), &name, says::SAVE_PNG))
        .child(html("span").attr("role", "status").say(move || match stage.get() {
            Export::Failed(why) => why,
            _ => Text::default(),
        }))
        .when(move || stage.get() == Export::NotLoaded, move || not_loaded(SCRIPT, make.clone()))
}

/// Returns the controls that create an animation of the ring, show its progress, and save it.
pub fn maker(scenario: Arc<Scenario>, from: Time, to: Time, name: &'static str) -> El {
    let stage = RwSignal::new(Export::Idle);
    let frames = Reel::new(Arc::clone(&scenario), from, to, SLOWER, 0).frames;
    let make = move || {
        let mut reel = Reel::new(Arc::clone(&scenario), from, to, SLOWER, MOST_EVENTS);
        let next = Closure::new(move || reel.next_frame().map_or(JsValue::UNDEFINED, JsValue::from));
        let colours: Array = all_light().map(JsValue::from).collect();
        let delay = (FRAME.0 / 10_000) as u32;
        let order =
            js::object(&[("next", next.as_ref().clone()), ("colours", colours.into()), ("delay", delay.into())]);
        begin(stage, order, Some(next));
    };
    let goes = move || matches!(stage.get(), Export::Goes { .. });
    let says = move || match stage.get() {
        Export::Idle | Export::NotLoaded => Text::default(),
        Export::Goes { frames: so_far } => says::so_far(so_far, frames),
        Export::Done { frames: made, kilobytes, .. } if made == frames => says::film(made, kilobytes),
        Export::Done { frames: made, kilobytes, .. } => says::ended_early(made, kilobytes),
        Export::Cancelled => says::CANCELLED.into(),
        Export::Failed(why) => why,
    };
    let progress = move || {
        let value = move || match stage.get() {
            Export::Goes { frames } => frames.to_string(),
            _ => String::new(),
        };
        let bar = html("progress").attr("aria-label", says::GIF).attr("max", frames.to_string());
        let cancel = move || {
            end();
            stage.set(Export::Cancelled);
        };
        html("div").class("with").child(bar.follow("value", value)).child(text_button(says::CANCEL, cancel))
    };
    on_cleanup(end);
    html("div")
        .class("field")
        .child(
            html("div")
                .class("with")
                .child(text_button(says::MAKE, make.clone()).flag("disabled", goes))
                .slot(move || link(&stage.get(), name, says::SAVE)),
        )
        .when(goes, progress)
        .when(move || stage.get() == Export::NotLoaded, move || not_loaded(SCRIPT, make.clone()))
        .child(html("small").attr("role", "status").say(says))
}

fn link(stage: &Export, name: &str, words: &str) -> Option<El> {
    let Export::Done { url, .. } = stage else { return None };
    Some(html("a").class("button").attr("href", url).attr("download", name).text(words))
}

fn begin(stage: RwSignal<Export>, order: JsValue, next: Option<Next>) {
    end();
    stage.set(Export::Goes { frames: 0 });
    lazy_script::with(SCRIPT, "raftFilm", move |script| {
        let Some(script) = script else { return stage.set(Export::NotLoaded) };
        // The dialog may be closed, or the export cancelled.
        let mut wanted = false;
        stage.update(|stage| wanted = matches!(stage, Export::Goes { .. }));
        if !wanted {
            return;
        }
        let news = Closure::new(move |news: JsValue| hear(stage, &news));
        let end = script.call2(&JsValue::NULL, &order, news.as_ref()).ok().and_then(|end| end.dyn_into().ok());
        CALLED.set(Some((next, news)));
        END.set(end);
    });
}

/// Ends the running export.
fn end() {
    if let Some(end) = END.take() {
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
        _ => Export::Failed(says::failed(&text("what"))),
    };
    // The dialog may be closed, or the export cancelled.
    stage.update(|stage| {
        if matches!(stage, Export::Goes { .. }) {
            *stage = heard;
        }
    });
}
