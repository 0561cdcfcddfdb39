//! The files of slides, which the script `web/slides/slides.js` makes on demand.

use js_sys::Array;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsValue;
use leptos::wasm_bindgen::closure::Closure;
use raft_sim_classroom::slides::{Deck, Paragraph, Slide, SlideText, TextRole};
use raft_sim_picture::geometry::Rect;
use raft_sim_scenario::characters::reads_right_to_left;

use crate::dom::{js, lazy_script, take_away};
use crate::text::language;

/// The bundle of the script and its libraries.
pub const SCRIPT: &str = "program/dist/slides.js";

/// The state of a file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Saving {
    /// Nobody has asked for one.
    Idle,
    /// So many slides are drawn.
    Drawing(usize),
    /// The browser has the file of this name.
    Saved(String),
    /// The script for a file with this ending did not load.
    NotLoaded(&'static str),
    /// The script gives this reason.
    Failed(String),
}

/// Makes and saves a file with the ending `pptx` or `zip`. The work ends with the owner of `saving`.
pub fn save(deck: &Deck, title: &str, name: &str, ending: &'static str, saving: RwSignal<Saving>) {
    let file = [name, ".", ending].concat();
    let slides: Array = deck.slides().iter().map(slide).collect();
    let (kind, lang) = (ending.into(), language::tag().into());
    let order = js::object(&[("kind", kind), ("title", title.into()), ("lang", lang), ("slides", slides.into())]);
    let hear = move |news: JsValue| {
        let text = |name| js::get(&news, name).as_string().unwrap_or_default();
        let heard = match text("type").as_str() {
            "goes" => Saving::Drawing(js::number(&news, "done") as usize),
            "done" => {
                take_away::download(&file, &text("url"));
                Saving::Saved(file.clone())
            }
            _ => Saving::Failed(text("what")),
        };
        saving.try_set(heard).is_none()
    };
    saving.set(Saving::Drawing(0));
    lazy_script::with(SCRIPT, "raftSlides", move |script| match script {
        Some(script) => {
            let hear = Closure::<dyn FnMut(JsValue) -> bool>::new(hear).into_js_value();
            let _ = script.call2(&JsValue::NULL, &order, &hear);
        }
        None => _ = saving.try_set(Saving::NotLoaded(ending)),
    });
}

fn slide(slide: &Slide) -> JsValue {
    let picture = slide.picture().map(|(place, svg, description)| {
        js::object(&[("area", area(place)), ("svg", svg.into()), ("description", description.into())])
    });
    js::object(&[
        ("svg", slide.svg().into()),
        ("link", slide.link().into()),
        ("notes", slide.notes().join("\n").into()),
        ("texts", slide.texts().iter().map(text).collect::<Array>().into()),
        ("picture", picture.unwrap_or_default()),
    ])
}

fn text(text: &SlideText) -> JsValue {
    let role = match text.role {
        TextRole::Heading => "heading",
        TextRole::Body => "body",
        TextRole::Link => "link",
        _ => "aside",
    };
    let paragraph = |it: &Paragraph| {
        js::object(&[
            ("words", (&it.words).into()),
            ("isStrong", it.is_strong.into()),
            ("isRightToLeft", reads_right_to_left(&it.words).into()),
        ])
    };
    js::object(&[
        ("role", role.into()),
        ("area", area(text.area)),
        ("size", text.size.into()),
        ("colour", text.colour.into()),
        ("paragraphs", text.paragraphs.iter().map(paragraph).collect::<Array>().into()),
    ])
}

fn area(area: Rect) -> JsValue {
    let sides = [("left", area.left), ("top", area.top), ("width", area.width()), ("height", area.height())];
    js::object(&sides.map(|(name, pixels)| (name, pixels.into())))
}
