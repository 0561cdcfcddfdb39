//! Links, embed snippets, QR codes, pictures and diagrams of a run, and the run as one HTML file.

pub mod qr_code;
pub mod linked_moment;
pub mod embed_form;
pub mod embed_snippets;
pub mod inline_embed;
pub mod known_embeds;
pub mod preview;
#[cfg(target_arch = "wasm32")]
pub(crate) mod export;
#[cfg(target_arch = "wasm32")]
pub(crate) mod forms_view;
#[cfg(target_arch = "wasm32")]
mod moments;
#[cfg(target_arch = "wasm32")]
mod settings_view;
#[cfg(target_arch = "wasm32")]
mod stop_links_view;
#[cfg(target_arch = "wasm32")]
mod picture_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod preview_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod raster_export;
#[cfg(target_arch = "wasm32")]
mod replay_view;
#[cfg(target_arch = "wasm32")]
mod subject_view;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
pub mod text;
