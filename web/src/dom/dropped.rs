//! The files of a drop, with those in dropped folders.

use js_sys::{Array, Promise};
use leptos::wasm_bindgen::{JsCast, JsValue};
use leptos::web_sys::{Event, File};
use wasm_bindgen_futures::JsFuture;

use super::js;

/// The maximum number of files. A person can drop a whole disk by mistake.
pub const MAX_FILES: usize = 10_000;

/// A file with its path, which starts with the dropped or chosen folder.
pub type Located = (String, File);

/// Returns the dropped files and folders. The browser forgets them after the event, so this must not wait.
pub fn entries(event: &Event) -> Vec<JsValue> {
    let items = js::get(&js::get(event, "dataTransfer"), "items");
    let items = if items.is_object() { Array::from(&items) } else { Array::new() };
    items.iter().map(|item| js::call(&item, "webkitGetAsEntry", &[])).filter(JsValue::is_object).collect()
}

/// Returns the files in these files and folders; one more than [`MAX_FILES`] if there are too many.
pub async fn files(mut entries: Vec<JsValue>) -> Vec<Located> {
    let mut files = Vec::new();
    while let Some(entry) = entries.pop() {
        if files.len() > MAX_FILES {
            break;
        }
        if js::get(&entry, "isFile").is_truthy() {
            let path = js::get(&entry, "fullPath").as_string().unwrap_or_default();
            let file = ask(&entry, "file").await.and_then(|file| file.dyn_into().ok());
            files.extend(file.map(|file| (path.trim_start_matches('/').to_owned(), file)));
            continue;
        }
        let reader = js::call(&entry, "createReader", &[]);
        // A reader returns a part of the folder with each call, and nothing at the end.
        while let Some(part) = ask(&reader, "readEntries").await.map(|part| Array::from(&part)) {
            if part.length() == 0 || entries.len() > MAX_FILES {
                break;
            }
            entries.extend(part.iter());
        }
    }
    files
}

/// Calls a method that takes two functions: for the result and for an error.
async fn ask(of: &JsValue, method: &str) -> Option<JsValue> {
    let method = js::function(of, method)?;
    let answer = Promise::new(&mut |done, failed| _ = method.call2(of, &done, &failed));
    JsFuture::from(answer).await.ok()
}
