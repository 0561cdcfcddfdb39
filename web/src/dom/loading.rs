//! Code that a release downloads on demand, without blocking the page.
//!
//! `wasm_split` moves a function into a [`Chunk`] if only this chunk's tables lead to it. [`split_points!`] declares
//! such a table, and [`Lazy`] hands it out once its chunk has arrived, so no code can call a function that is missing.
//! A direct call is safe too, but it moves the function into the first download, which `tests/e2e/size.mjs` limits.
//!
//! The loader in `www/loader` downloads the files, shows the wait, and offers a retry. Other builds are one module and
//! have all tables from the start.

use std::sync::OnceLock;

use leptos::prelude::*;
use leptos::wasm_bindgen::JsValue;
use leptos::wasm_bindgen::closure::Closure;

use super::flow::Anew;
use super::{browser, js, scheduler};

/// A part of the code that loads on demand. `app/chunk_contents.rs` lists the tables of each.
#[derive(Clone, Copy)]
pub enum Chunk {
    /// The lessons with their texts, exercises, and the course "Write Raft".
    Course,
    /// The game with its levels.
    Game,
    /// The whiteboard.
    Whiteboard,
    /// The cards with their reasons, the glossary, and the repairs of a text.
    Details,
    /// The charts of a load, and the dashboard of an embed.
    Charts,
    /// The diagram of the roles, and the sequence diagram.
    Diagrams,
    /// The actions on a server, in its menu and on its card.
    Menu,
    /// Everything else, with the texts of all scenarios. The other chunks arrive before it, except that an embed leaves
    /// out the diagrams.
    Tools,
}

impl Chunk {
    fn name(self) -> &'static str {
        match self {
            Chunk::Course => "course",
            Chunk::Game => "game",
            Chunk::Whiteboard => "board",
            Chunk::Details => "details",
            Chunk::Charts => "charts",
            Chunk::Diagrams => "diagrams",
            Chunk::Menu => "menu",
            Chunk::Tools => "tools",
        }
    }
}

/// Declares a table of functions that belong to a chunk, and the static that gives access to it. A table without
/// its functions gets them from [`split_functions!`].
///
/// ```text
/// split_points! {
///     static CARDS: Cards in Details {
///         open: fn(Page) = cards::open;
///     }
/// }
///
/// CARDS.with(move |cards| (cards.open)(page));
/// ```
///
/// The table's `link` must be called in `app/chunk_contents.rs`, and nowhere else.
macro_rules! split_points {
    ($(#[$about:meta])* $vis:vis static $lazy:ident: $table:ident in $chunk:ident {
        $($name:ident: $signature:ty = $function:expr;)*
    }) => {
        split_points! { $(#[$about])* $vis static $lazy: $table in $chunk { $($name: $signature;)* } }
        $crate::dom::loading::split_functions! { $lazy: $table { $($name = $function;)* } }
    };
    ($(#[$about:meta])* $vis:vis static $lazy:ident: $table:ident in $chunk:ident {
        $($name:ident: $signature:ty;)*
    }) => {
        $(#[$about])*
        $vis static $lazy: $crate::dom::loading::Lazy<$table> =
            $crate::dom::loading::Lazy::new($crate::dom::loading::Chunk::$chunk);

        pub(crate) struct $table {
            $($vis $name: $signature,)*
        }
    };
}
pub(crate) use split_points;

/// Gives a table of [`split_points!`] its functions.
macro_rules! split_functions {
    ($lazy:ident: $table:ident { $($name:ident = $function:expr;)* }) => {
        impl $table {
            pub(crate) fn link() {
                static TABLE: $table = $table { $($name: $function,)* };
                $lazy.provide(&TABLE);
            }
        }
    };
}
pub(crate) use split_functions;

/// A table of [`split_points!`] whose chunk may not have arrived yet.
pub struct Lazy<T: 'static> {
    chunk: Chunk,
    table: OnceLock<&'static T>,
    /// Wakes the views that wait for the table, even if the user gave up on their own download.
    arrival: OnceLock<ArcTrigger>,
}

impl<T: Sync> Lazy<T> {
    pub(crate) const fn new(chunk: Chunk) -> Self {
        Lazy { chunk, table: OnceLock::new(), arrival: OnceLock::new() }
    }

    /// Hands over the table when its chunk has arrived.
    pub(crate) fn provide(&self, table: &'static T) {
        let is_new = self.table.set(table).is_ok();
        if is_new && let Some(arrival) = self.arrival.get() {
            arrival.notify();
        }
    }

    /// Returns the chunk with which the table arrives.
    pub fn chunk(&self) -> Chunk {
        self.chunk
    }

    /// Returns the table if its chunk has arrived, and starts no download.
    pub fn get(&self) -> Option<&'static T> {
        self.table.get().copied()
    }

    /// Does the same as [`Lazy::get`], and runs the present effect or view again when the chunk arrives.
    pub fn track(&self) -> Option<&'static T> {
        self.arrival.get_or_init(ArcTrigger::new).track();
        self.get()
    }

    /// Calls a function with the table: at once if possible, and never if the user gives up on the download.
    pub fn with(&'static self, run: impl FnOnce(&'static T) + 'static) {
        match self.get() {
            Some(table) => run(table),
            None => self.download(Purpose::Other, Box::new(run)),
        }
    }

    /// Calls a function that opens a run, like [`Lazy::with`]. The commands of an embedding page wait for it. Returns
    /// the result of the function, or true if it runs later.
    pub fn open(&'static self, open: impl FnOnce(&'static T) -> bool + 'static) -> bool {
        if let Some(table) = self.get() {
            return open(table);
        }

        self.download(Purpose::OpenRun, Box::new(move |table| _ = open(table)));
        true
    }

    /// Starts the download if necessary, and returns a view that is empty until the chunk has arrived.
    pub fn view(&'static self, view: impl Fn(&'static T) -> AnyView + 'static) -> AnyView {
        self.with(|_| ());
        self.view_once_loaded(view)
    }

    /// Downloads the chunk after the next picture. Nobody waits for it, so the user sees neither a wait nor a failure.
    pub fn prefetch(&self) {
        let name = self.chunk.name();
        if self.get().is_none() {
            scheduler::soon(move || scheduler::later(0, move || _ = call_loader("prefetch", &[name.into()])));
        }
    }

    /// Returns a view like [`Lazy::view`], but starts no download.
    pub fn view_once_loaded(&'static self, view: impl Fn(&'static T) -> AnyView + 'static) -> AnyView {
        if let Some(table) = self.get() {
            return untrack(|| view(table));
        }

        let content = move || self.track().map(|table| untrack(|| view(table)));
        view! { <Anew view=content /> }.into_any()
    }

    fn download(&'static self, purpose: Purpose, then: Box<dyn FnOnce(&'static T)>) {
        let arrived = move || then(self.get().expect("app/chunk_contents.rs links each table with its chunk"));
        load_chunk(self.chunk, purpose, Box::new(arrived));
    }
}

/// The reason for the download of a chunk.
#[derive(Clone, Copy)]
pub enum Purpose {
    /// A run needs it, so the commands of an embedding page wait for it.
    OpenRun,
    /// A dialog, a panel or a command needs it.
    Other,
}

/// Loads a chunk, and then calls a function, unless the reader gives up.
pub fn load_chunk(chunk: Chunk, purpose: Purpose, then: Box<dyn FnOnce()>) {
    let method = match purpose {
        Purpose::OpenRun => "codeToOpen",
        Purpose::Other => "code",
    };
    call_loader(method, &[chunk.name().into(), callback(Box::new(|_| then()))]);
}

/// Loads a scenario of the library and its fix, and then calls a function, unless the reader gives up.
pub fn load_scenario(name: &str, then: impl FnOnce() + 'static) {
    call_loader("scenario", &[name.into(), callback(Box::new(|_| then()))]);
}

/// Returns the text of a scenario that was loaded as a file.
pub fn scenario_text(name: &str) -> Option<String> {
    call_loader("text", &[name.into()]).as_string()
}

/// Calls a function when no scenario is loading any more: with false if the reader has given up.
pub fn after_scenarios(then: impl FnOnce(bool) + 'static) {
    if cfg!(feature = "split") {
        call_loader("afterScenarios", &[callback(Box::new(then))]);
    } else {
        then(true);
    }
}

/// Calls a function when no download of [`Lazy::with`] is left: with false if the reader has given up.
pub fn after_code(then: impl FnOnce(bool) + 'static) {
    call_loader("afterCode", &[callback(Box::new(then))]);
}

/// Reports that the URL with which the page has started does not open. A release then goes to the version of its host,
/// if that is another one.
pub fn report_refused_start() {
    call_loader("refusedStart", &[]);
}

fn call_loader(method: &str, arguments: &[JsValue]) -> JsValue {
    js::call(&js::get(&browser::window(), "raftLoader"), method, arguments)
}

fn callback(run: Box<dyn FnOnce(bool)>) -> JsValue {
    Closure::once_into_js(move |outcome: JsValue| run(outcome.is_truthy()))
}
