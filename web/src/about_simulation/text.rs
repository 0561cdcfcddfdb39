//! The labels of the dialog about the simulation.

/// The title, and the button that opens the dialog.
pub const TITLE: &str = "What is simulated";
/// The message while the text is loading.
pub const LOADING: &str = "Loading the text …";
/// The words after the name and the version of the core.
pub const VERSION: &str = " runs in this page, compiled to WebAssembly.";
