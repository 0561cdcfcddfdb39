//! Code that a release downloads on demand, without blocking the page.
//!
//! `wasm_split` moves a function into a [`Chunk`] if only this chunk's tables lead to it. [`split_points!`] declares
//! such a table, and [`Lazy`] hands it out once its chunk has arrived, so no code can call a function that is missing.
//! A direct call is safe too, but it moves the function into the first download, which `tests/e2e/size.mjs` limits.
//!
//! The loader in `www/loader` downloads the files, shows the wait, and offers a retry. Other builds are one module and
//! have all tables from the start.

use std::sync::OnceLock;

use super::current::downloads;
pub use super::current::downloads::{
    after_code, after_scenarios, load_chunk, load_scenario, report_refused_start, scenario_text,
};
use super::{of_document, scheduler};
use crate::signal::*;

/// A part of the code that loads on demand. `app/view_chunk_contents.rs` lists the tables of each.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Chunk {
    /// The parts of the sandbox around its picture, and the scrub bar.
    Sandbox,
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
    /// Returns its name in the loader.
    pub fn name(self) -> &'static str {
        match self {
            Chunk::Sandbox => "sandbox",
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
/// The table's `link` must be called in `app/view_chunk_contents.rs`, and nowhere else.
macro_rules! split_points {
    ($(#[$about:meta])* $vis:vis static $lazy:ident: $table:ident in $chunk:ident {
        $($name:ident: $signature:ty = $function:expr;)*
    }) => {
        split_points! { $(#[$about])* $vis static $lazy: $table in $chunk { $($name: $signature;)* } }
        $crate::host::loading::split_functions! { $lazy: $table { $($name = $function;)* } }
    };
    ($(#[$about:meta])* $vis:vis static $lazy:ident: $table:ident in $chunk:ident {
        $($name:ident: $signature:ty;)*
    }) => {
        $(#[$about])*
        $vis static $lazy: $crate::host::loading::Lazy<$table> =
            $crate::host::loading::Lazy::new($crate::host::loading::Chunk::$chunk);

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
}

/// Wakes the effects and views that wait for a table, even if the user gave up on their own download.
#[derive(Default)]
struct Arrivals(ArcTrigger);

pub(super) fn announce_arrival() {
    of_document::<Arrivals>().0.notify();
}

impl<T: Sync> Lazy<T> {
    pub(crate) const fn new(chunk: Chunk) -> Self {
        Lazy { chunk, table: OnceLock::new() }
    }

    /// Hands over the table when its chunk has arrived.
    pub(crate) fn provide(&self, table: &'static T) {
        if self.table.set(table).is_ok() {
            announce_arrival();
        }
    }

    /// Returns the chunk with which the table arrives.
    pub fn chunk(&self) -> Chunk {
        self.chunk
    }

    /// Returns the table if its chunk has arrived, and starts no download.
    pub fn get(&self) -> Option<&'static T> {
        if downloads::has_arrived(self.chunk) { self.table.get().copied() } else { None }
    }

    /// Does the same as [`Lazy::get`], and runs the present effect or view again when the chunk arrives.
    pub fn track(&self) -> Option<&'static T> {
        let table = self.get();
        if table.is_none() {
            of_document::<Arrivals>().0.track();
        }
        table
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

    /// Starts the download if necessary, and then calls a function whose effects last as long as the current owner.
    pub fn follow(&'static self, start: impl Fn(&'static T) + 'static) {
        self.with(|_| ());
        react(move || {
            if let Some(table) = self.track() {
                untrack(|| start(table));
            }
        });
    }

    /// Downloads the chunk after the next picture. Nobody waits for it, so the user sees neither a wait nor a failure.
    pub fn prefetch(&self) {
        let chunk = self.chunk;
        if self.get().is_none() {
            scheduler::soon(move || scheduler::later(0, move || downloads::prefetch(chunk)));
        }
    }

    fn download(&'static self, purpose: Purpose, then: Box<dyn FnOnce(&'static T)>) {
        let arrived = move || then(self.get().expect("app/view_chunk_contents.rs links each table with its chunk"));
        load_chunk(self.chunk, purpose, Box::new(arrived));
    }
}

/// The reason for the download of a chunk.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Purpose {
    /// A run needs it, so the commands of an embedding page wait for it.
    OpenRun,
    /// A dialog, a panel or a command needs it.
    Other,
}
