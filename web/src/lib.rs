//! The page of the Raft Playground.
//!
//! The code has one folder per feature, in layers: `host, signal, dom, text < drawing < state < components < features <
//! app`. A module imports only from layers to its left and from its own feature; `tests/it/tidy.rs` checks this.
//!
//! Only *views*, which create or paint elements, are compiled for WebAssembly alone. The rest is *logic*, which also
//! runs natively, on a host in memory. `app/tests` opens the real page there.
//!
//! - [`host`]: storage, the history, frames, the window, the focus, downloads and workers.
//! - [`signal`]: the signals of Leptos without its views. `dom`: basic widgets. [`text`]: shared sentences and their
//!   translation.
//! - [`drawing`]: the data and the painting of pictures.
//! - [`state`]: the `Page`, grouped by subject: the run, the place, the workspace, the selection, stories, learning and
//!   sharing. It names no browser.
//! - `components`: the views that several features share and that need the state.
//! - The features, one folder each.
//! - [`app`]: the page as a whole, and the table of its panels.
//!
//! The page starts at `app::start`. Its styles, scripts and texts are in `www`.
//!
//! # How it works
//!
//! - **Data flow.** A click moves the run with `page.change`, or edits it with `page.apply`. Then `render` updates
//!   the signals that differ, and asks `raft-sim-picture` for the picture of the world. A `canvas` writes its
//!   differences directly to the elements, without signals.
//! - **Subscriptions.** `page.watch(…)` subscribes to the present moment, which also changes with the run. `with`,
//!   `read`, `world`, `scenario`, `labels` and `text` do not subscribe: a view that uses them must track a signal,
//!   such as `page.moment` or `page.version`. Readers such as `write_label` say in their docs that they subscribe.
//! - **Lists and versions.** The number of an event, a record or a message means something else in another branch, so a
//!   list has no keys. `<Each>` keeps a view while its whole item is equal, and a debug build panics if the view
//!   copies anything from the run. The views of `<Repeat>` follow what is at their position. A result that is stored
//!   for later has `Playback::version` beside it, which no two runs share.
//! - **Feature folders.** `view.rs` has the views, `text.rs` the sentences, and the other files whatever decides
//!   something. A feature calls another one only by `page.dispatch(Task::…)`, which ends in one `match` in
//!   `app/tasks.rs`. The logic reaches the views only by `page.ask_views(ViewTask::…)`, and through signals.
//! - **Emphasis.** Elements with the same attribute `data-fact` show the same fact, such as an entry, and are
//!   emphasized together.
//! - **Views** are Leptos components. `use_page()` returns the `Page` from the context, and `page.state::<T>()` the
//!   state of a feature, which outlives its views. `dom/flow.rs` says why `<When>`, `<Each>` and `<Anew>` stand in for
//!   `<Show>` and `<For>`. `leptos-use` would replace about 50 lines for sizes, listeners and media queries, and add 33
//!   crates to each first build.
//! - **Languages.** English text is in the code: `text!("{voter} votes for {candidate}.", voter, candidate)`, and a
//!   view shows it with `t(…)`. A gettext catalog in `www/lang` has the same template in another language, and the
//!   build turns it into the tables that the page loads. A text without a translation stays in English. `?lang=ar-XB`
//!   is an artificial right-to-left language for tests.
//! - **Embeds** are the same page with fewer parts. `www/embed/v1.js` gives the iframe all attributes, so new
//!   options of the page need no new version of this file.
//! - **Storage.** All tabs share it, so a tab never stores its own copy of the reader's work: it applies its change to
//!   the value that is stored at this moment (`host/storage.rs`). A text is a list of versions, in which a tab replaces
//!   only the one that it edits (`host/versions.rs`). Events only update what a tab shows.
//! - **Long work** on the page, such as the runs of a histogram, is a `scheduler::Job`: it continues in slices after
//!   each frame, and new work ends the old one.
//! - **Long searches** run in a worker (`www/search`), or between two pictures if the browser allows no workers. Their
//!   module `web/worker` is compiled for speed, and the page for a small size.
//! - **A reader's program** in the panel *Code* runs in a worker, too. The same module runs the tests of `raftlab
//!   test`. `web/program` has the JavaScript interpreter and the editor, which the build bundles from npm packages. The
//!   page loads them when the panel opens, and the page as one file does not contain them. `SECURITY.md` says why it is
//!   an interpreter.
//! - **The servers of a run** are the built-in Raft, the reader's program, or a recording. They are a part of the open
//!   run (`state/run/open_run.rs`), and `app/own_program.rs` fetches the program's answers.
//! - **Chunks.** A release downloads the sandbox's parts, the course, the game, the details, the diagrams and the tools
//!   on demand (`host/loading.rs`). A new dialog, card, panel or task is in the tools chunk by itself; any other entry
//!   point needs a row in a table of `app/chunks.rs`, or of `view_chunks.rs` or `sandbox_chunk.rs` for a view. The
//!   texts of scenarios come from `Page::shipped`.
//! - **Files that load late** report a failure in the place of their part, with `<NotLoaded>`: the name of the
//!   file, and *Try again*. A browser remembers a failed module by its URL, so the next attempt adds a query.
//!   `boot.js` has a card of its own for `later.css`.
//! - **Two editors.** Programs have CodeMirror, and scenarios a text field of our own (`web/src/editor`). CodeMirror
//!   with completion and error marks has 339 KB (109 KB compressed), and would replace only `field.rs` and
//!   `completion.rs`, about 520 lines: colours, offers and errors come from the parser. The page as one file and
//!   embeds edit scenarios too, so each would have to contain it.
//!
//! # Invariants
//!
//! - Text of a scenario, a link or a message never becomes HTML: a view puts it into text nodes, and none has
//!   `inner_html`.
//! - Every position at rest follows from the simulated time alone, so the page can pause, jump to any time, and export
//!   a picture of it. Only the slide of servers to new places takes real time.
//! - After any actions, steps back and branches, the page shows the same as a reload. A fresh load of its URL shows the
//!   run that *Share* gives, so a sample solution is only in the state of the history's entry. `app/tests/walk` checks
//!   this with random moves for the logic, and `tests/e2e/timeline-fresh-load.test.mjs` for the views.
//! - Whatever the user makes or types is a part of the open run, and so of a record in `state/recent`.
//! - The work per frame is limited. A very large scenario can play slowly, but it cannot freeze the browser tab.
//! - The page also works in a sandboxed iframe and with the policy `default-src 'none'`, where storage, clipboard,
//!   history, workers and requests to other sites are forbidden.

// Only the views call some of the logic, so the build for WebAssembly finds the unused code.
#![cfg_attr(not(target_arch = "wasm32"), allow(dead_code, unused_macros))]

pub mod host;
pub mod signal;
pub mod dom;
pub mod text;
pub mod drawing;
pub mod state;
#[cfg(target_arch = "wasm32")]
pub(crate) mod components;

pub mod cluster_view;
pub mod controls;
pub mod trials;
pub mod timeline;
pub mod spacetime;
pub mod roles;
pub mod event_list;
pub mod viewer;
pub mod inspector;
pub mod metrics;
pub mod highlights;
pub mod why;
pub mod rules;
pub mod compare;
pub mod explorer;
pub mod course;
pub mod library;
pub mod exercise;
pub mod answers;
pub mod about_simulation;
pub mod game;
pub mod grade;
pub mod editor;
pub mod program;
pub mod share;
pub mod slides;
pub mod saved;
pub mod embed;
pub mod trace;
pub mod whiteboard;
pub mod exam;

pub mod app;
