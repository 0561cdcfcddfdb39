//! Saves slides as a file. The script `web/slides/slides.js` loads on demand, takes the slides as plain objects, and
//! reports its progress through a callback.

use js_sys::Array;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsValue;
use leptos::wasm_bindgen::closure::Closure;
use raft_sim_classroom::slides::{Deck, Paragraph, Slide, SlideText, TextRole};
use raft_sim_picture::geometry::Rect;
use raft_sim_scenario::characters::reads_right_to_left;

use crate::dom::{copy_and_save, js, lazy_script};
use crate::text::language_choice;

/// The bundle of the script and its libraries.
pub const SCRIPT: &str = "program/dist/slides.js";

/// The progress of saving a file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Saving {
    /// Nobody has asked for one.
    Idle,
    /// The script has drawn this many slides.
    Drawing(usize),
    /// The browser has the file of this name.
    Saved(String),
    /// The script for a file with this extension did not load.
    NotLoaded(&'static str),
    /// The script gives this reason.
    Failed(String),
}

/// Makes and saves a file with the extension `pptx` or `zip`. The work ends with the owner of `saving`.
pub fn save(deck: &Deck, title: &str, name: &str, extension: &'static str, saving: RwSignal<Saving>) {
    let file = [name, ".", extension].concat();
    let slides: Array = deck.slides().iter().map(slide_to_js).collect();
    let order = js::object(&[
        ("kind", extension.into()),
        ("title", title.into()),
        ("lang", language_choice::tag().into()),
        ("slides", slides.into()),
    ]);

    let on_progress = move |report: JsValue| {
        let field = |name| js::get(&report, name).as_string().unwrap_or_default();
        // These types and field names must match those in `slides.js`.
        let progress = match field("type").as_str() {
            "goes" => Saving::Drawing(js::number(&report, "done") as usize),
            "done" => {
                copy_and_save::download(&file, &field("url"));
                Saving::Saved(file.clone())
            }
            // The only other type is "failed".
            _ => Saving::Failed(field("what")),
        };

        // A disposed signal hands the value back. The result is then false, which stops the script.
        saving.try_set(progress).is_none()
    };

    saving.set(Saving::Drawing(0));
    lazy_script::with(SCRIPT, "raftSlides", move |script| match script {
        Some(script) => {
            let on_progress = Closure::<dyn FnMut(JsValue) -> bool>::new(on_progress).into_js_value();
            let _ = script.call2(&JsValue::NULL, &order, &on_progress);
        }
        None => _ = saving.try_set(Saving::NotLoaded(extension)),
    });
}

fn slide_to_js(slide: &Slide) -> JsValue {
    let picture = slide.picture().map(|(area, svg, description)| {
        js::object(&[("area", area_to_js(area)), ("svg", svg.into()), ("description", description.into())])
    });
    js::object(&[
        ("svg", slide.svg().into()),
        ("link", slide.link().into()),
        ("notes", slide.notes().join("\n").into()),
        ("texts", slide.texts().iter().map(text_to_js).collect::<Array>().into()),
        ("picture", picture.unwrap_or_default()),
    ])
}

fn text_to_js(text: &SlideText) -> JsValue {
    let role = match text.role {
        TextRole::Heading => "heading",
        TextRole::Body => "body",
        TextRole::Link => "link",
        _ => "aside",
    };
    let paragraph_to_js = |paragraph: &Paragraph| {
        js::object(&[
            ("words", (&paragraph.words).into()),
            ("isStrong", paragraph.is_strong.into()),
            ("isRightToLeft", reads_right_to_left(&paragraph.words).into()),
        ])
    };

    js::object(&[
        ("role", role.into()),
        ("area", area_to_js(text.area)),
        ("size", text.size.into()),
        ("colour", text.colour.into()),
        ("paragraphs", text.paragraphs.iter().map(paragraph_to_js).collect::<Array>().into()),
    ])
}

fn area_to_js(area: Rect) -> JsValue {
    let sides = [("left", area.left), ("top", area.top), ("width", area.width()), ("height", area.height())];
    js::object(&sides.map(|(name, pixels)| (name, pixels.into())))
}
