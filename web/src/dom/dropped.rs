//! The files of a drop, with those in dropped folders. An *entry* is the browser's `FileSystemEntry` for either.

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
            files.extend(file_of(&entry).await);
        } else {
            push_children(&entry, &mut entries).await;
        }
    }
    files
}

async fn file_of(entry: &JsValue) -> Option<Located> {
    let path = js::get(entry, "fullPath").as_string().unwrap_or_default();
    let file = call_async(entry, "file").await?.dyn_into().ok()?;
    Some((path.trim_start_matches('/').to_owned(), file))
}

/// Adds the content of a folder to the entries, until these are too many.
async fn push_children(folder: &JsValue, entries: &mut Vec<JsValue>) {
    let reader = js::call(folder, "createReader", &[]);

    // A reader returns a part of the folder with each call, and nothing at the end.
    while let Some(batch) = call_async(&reader, "readEntries").await {
        let batch = Array::from(&batch);
        if batch.length() == 0 || entries.len() > MAX_FILES {
            break;
        }
        entries.extend(batch.iter());
    }
}

/// Calls a method that takes one callback for its result and one for an error, and waits for the result.
async fn call_async(object: &JsValue, method: &str) -> Option<JsValue> {
    let method = js::function(object, method)?;
    let promise = Promise::new(&mut |resolve, reject| _ = method.call2(object, &resolve, &reject));
    JsFuture::from(promise).await.ok()
}
