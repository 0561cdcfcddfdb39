//! Does the work on a class in slices, so that no task grows with the number of students.

use std::pin::{Pin, pin};

use js_sys::Promise;
use leptos::wasm_bindgen::JsValue;
use raft_sim_classroom::class_list::steps::step;
use wasm_bindgen_futures::JsFuture;

use crate::host::scheduler::{self, AWAITED_SLICE_MICROS};

/// Does the steps that fit into one slice. Returns the result if they were the last ones.
pub fn slice<T>(mut work: Pin<&mut dyn Future<Output = T>>) -> Option<T> {
    let mut has_time = scheduler::time(AWAITED_SLICE_MICROS);
    loop {
        let result = step(work.as_mut());
        if result.is_some() || !has_time() {
            return result;
        }
    }
}

/// Does all steps, with a task for each slice.
pub async fn in_slices<T>(work: impl Future<Output = T>) -> T {
    let mut work = pin!(work);
    loop {
        if let Some(result) = slice(work.as_mut()) {
            return result;
        }
        let next_task = Promise::new(&mut |resolve, _| scheduler::later(0, move || _ = resolve.call0(&JsValue::NULL)));
        _ = JsFuture::from(next_task).await;
    }
}
