//! Downloads the file that a link names with `#src=`.

use js_sys::{Array, Promise, Uint8Array};
use leptos::wasm_bindgen::{JsCast, JsValue};
use leptos::web_sys::{Blob, Headers, RequestInit, Response};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{MAX_BYTES, text};
use wasm_bindgen_futures::JsFuture;

use crate::dom::{browser, js, text_file};

/// Fetches a file: no credentials, at most 64 KiB.
pub async fn fetch(url: &str) -> Result<String, Text> {
    let message_of = |error: JsValue| -> Text {
        error.dyn_ref::<js_sys::Error>().map_or_else(Text::default, |e| Text::verbatim(e.message()))
    };

    let init: RequestInit = js::object(&[("credentials", "omit".into())]).unchecked_into();
    let response = JsFuture::from(browser::window().fetch_with_str_and_init(url, &init))
        .await
        .map_err(|error| text!("The browser could not load it: {why}", why = message_of(error)))?;
    let response: Response = response.dyn_into().map_err(|_| Text::from("The browser could not load it."))?;
    if !response.ok() {
        return Err(text!("The server responds with status {status}.", status = response.status()));
    }

    // The header only saves a download. It can be missing or wrong, so `read` checks the size again.
    let too_big = || text!("The file is larger than {n} KiB.", n = MAX_BYTES / 1024);
    let headers: Headers = response.headers();
    let announced = headers.get("content-length").ok().flatten().and_then(|length| length.parse::<usize>().ok());
    if announced.is_some_and(|length| length > MAX_BYTES) {
        return Err(too_big());
    }

    let bytes = read(&response).await.map_err(message_of)?.ok_or_else(too_big)?;
    let file = Blob::new_with_u8_array_sequence(&Array::of1(&Uint8Array::from(&*bytes))).map_err(message_of)?;
    text_file::read(&file).await
}

/// Reads a response in chunks, so that the size of an endless one is limited. Returns `None` if it is too large.
async fn read(response: &Response) -> Result<Option<Vec<u8>>, JsValue> {
    let reader = js::call(&js::get(response, "body"), "getReader", &[]);
    let mut bytes = Vec::new();
    loop {
        let promise: Promise = js::call(&reader, "read", &[]).dyn_into()?;
        let chunk = JsFuture::from(promise).await?;
        if js::get(&chunk, "done").is_truthy() {
            return Ok(Some(bytes));
        }

        let value: Uint8Array = js::get(&chunk, "value").dyn_into()?;
        if bytes.len() + value.length() as usize > MAX_BYTES {
            js::call(&reader, "cancel", &[]);
            return Ok(None);
        }
        bytes.extend(value.to_vec());
    }
}
