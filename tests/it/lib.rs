//! Nothing but tests lives in this package; see `main.rs`.

/// The program in the repository's README is a test. It runs here because a packaged crate cannot reach that file.
#[cfg(doctest)]
#[doc = include_str!("../../README.md")]
struct Readme;
