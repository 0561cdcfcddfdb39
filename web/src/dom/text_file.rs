//! The text of a file. The browser decodes it as UTF-8, or as its byte-order mark says, and nothing guesses otherwise.

use js_sys::{Array, Promise, Reflect};
use leptos::web_sys::Blob;
use raft_sim_scenario::text::Text;
use raft_sim_traces::decode::Decoded;
use wasm_bindgen_futures::JsFuture;

use super::{browser, js};
use crate::text::common;

/// Reads a text. The error is a sentence, which for malformed bytes names their line and the cure.
pub async fn read(file: &Blob) -> Result<String, Text> {
    read_checked(file, Decoded::bad_line).await
}

/// Reads a log. That of a server may have malformed bytes.
pub async fn read_log(file: &Blob) -> Result<String, Text> {
    read_checked(file, Decoded::bad_line_of_log).await
}

async fn read_checked(file: &Blob, bad_line: fn(&Decoded) -> Option<usize>) -> Result<String, Text> {
    let decoded = decode(file).await.ok_or_else(|| common::error(common::NO_ACCESS.into()))?;
    match bad_line(&decoded) {
        Some(line) => Err(common::error(common::not_utf_8(line))),
        None => Ok(decoded.text),
    }
}

/// Decodes a file. Returns `None` if the browser refuses it.
pub async fn decode(file: &Blob) -> Option<Decoded> {
    let reader = Reflect::construct(&js::function(&browser::window(), "FileReader")?, &Array::new()).ok()?;
    let ended =
        Promise::new(&mut |resolve, _| _ = js::call(&reader, "addEventListener", &["loadend".into(), resolve.into()]));
    js::call(&reader, "readAsText", &[file.into(), "utf-8".into()]);
    JsFuture::from(ended).await.ok()?;
    let text = js::get(&reader, "result").as_string()?;

    // The browser does not say whether it has replaced bytes, and a saved run can have a U+FFFD of its own.
    let is_malformed =
        text.contains(char::REPLACEMENT_CHARACTER) && std::str::from_utf8(&browser::read_bytes(file).await?).is_err();
    Some(Decoded { text, is_malformed })
}
