//! The viewer, which shows a story with one picture, one caption and one button.
//!
//! A *story* is a scenario with captions, and a *stop* is one captioned moment. The user moves through *positions*: 0
//! is the introduction, then come the stops, and then the end if the run continues after the last stop. The `Reader`
//! holds this progress, and `page.bookmark` is the part of it to which views subscribe. At position 0, the picture
//! shows the *cover*: a preview of a later stop.
//!
//! `state/playback/story.rs` moves the run, and `app/viewer.rs` puts these views into their frame.
//!
//! A story has one layout: the outline's `Extent` sizes the rows for its most crowded moment, and `room_view.rs`
//! reserves the height of its longest text. Answers and chapters use the same grid, in `www/styles/viewer.css`.

pub(crate) mod keys;
#[cfg(target_arch = "wasm32")]
pub(crate) mod caption_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod contents_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod controls_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod cover_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod margin_view;
#[cfg(target_arch = "wasm32")]
mod room_view;
#[cfg(target_arch = "wasm32")]
mod text;
