//! The simulator beside the page: in a worker, or in slices where workers are refused.
//!
//! [`job`] is a search for a violation, which `www/search/search.js` runs. [`suite`] plays and tests a reader's program
//! for `web/program/worker.js`. Both are plain code, and the modules `…_exports` have what the scripts call.

pub mod job;
#[cfg(target_arch = "wasm32")]
mod program_exports;
#[cfg(target_arch = "wasm32")]
mod search_exports;
pub mod suite;
