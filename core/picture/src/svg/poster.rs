//! The picture that stands in the place of an inline embed until it has loaded.
//!
//! The file has no width of its own. It holds the picture at three widths, and its style sheet shows the one that suits
//! the column of the page, in the colours of the reader's theme. A program without CSS shows that of a phone, in light.

use alloc::format;
use alloc::string::String;

use super::{dark_rules, elements, escaped, light, size};
use crate::marks::Colour;
use crate::stop::{StopPicture, Surface};
use crate::{Moment, Seating, View, picture};

/// The height of an inline embed's row of controls. `styles/inline.css` has the same value.
pub const INLINE_CONTROLS: i32 = 32;

/// The width of a column of text on a phone, where the rows need the most height.
const PHONE_WIDTH: f64 = 358.0;

/// The widths of the pictures, each with the least width of a column that shows it.
const WIDTHS: [(f64, u16); 3] = [(PHONE_WIDTH, 0), (520.0, 480), (700.0, 640)];

/// Returns the layout that an inline embed of this height has on a phone.
pub fn seating_on_phone(moment: &Moment<'_>, stop: &StopPicture<'_>, height: i32) -> Seating {
    Seating::of(moment, &view(moment, stop, PHONE_WIDTH, height))
}

/// Returns the file for an inline embed of this height.
pub fn poster(moment: &Moment<'_>, stop: &StopPicture<'_>, height: i32, title: &str, description: &str) -> String {
    let mut style = format!(".island{{fill:none}}@media(prefers-color-scheme:dark){{{}}}", dark_rules());
    let mut pictures = String::new();
    for (number, (width, from_width)) in WIDTHS.into_iter().enumerate() {
        let mut shown = "";
        if let Some(before) = number.checked_sub(1) {
            style +=
                &format!("@media(min-width:{from_width}px){{#w{before}{{display:none}}#w{number}{{display:inline}}}}");
            shown = " display=\"none\"";
        }
        pictures += &nested_picture(moment, view(moment, stop, width, height), &format!("id=\"w{number}\"{shown}"));
    }

    let [title, description] = [title, description].map(escaped);
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"100%\" height=\"{height}\" role=\"img\" \
         font-family=\"system-ui, sans-serif\">\n<title>{title}</title>\n<desc>{description}</desc>\n\
         <style>{style}</style>\n<rect width=\"100%\" height=\"100%\" fill=\"{}\"/>\n{pictures}</svg>\n",
        light(Colour::Card)
    )
}

/// Returns an `svg` element with the height of a view. Rows without room get a larger view, which shrinks again.
fn nested_picture(moment: &Moment<'_>, mut view: View<'_>, attributes: &str) -> String {
    let room = view.height;
    let scale = Seating::of(moment, &view).height / room;
    (view.width, view.height) = (view.width * scale, room * scale);

    let drawn = picture(moment, &view);
    let (width, height) = size(&drawn);
    format!("<svg {attributes} viewBox=\"0 0 {width} {height}\" height=\"{room}\">\n{}</svg>\n", elements(&drawn))
}

/// Returns the view of an embed's picture, above its controls.
fn view<'s>(moment: &Moment<'_>, stop: &'s StopPicture<'_>, width: f64, height: i32) -> View<'s> {
    let mut view = stop.view(moment, Surface::Embed, (width, f64::from(height - INLINE_CONTROLS)));
    view.is_phone = width <= PHONE_WIDTH;
    view
}
