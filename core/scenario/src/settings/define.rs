//! The meaning of a row in the table of settings, and the code that follows from it.
//!
//! ```text
//! "check-quorum" {                                     its name in a scenario
//!     change: CheckQuorum(bool),                       the variant of `Change` that sets it
//!     field: check_quorum,                             the field of `Settings` with its value
//!     takes: Switch,                                   a variant of `Takes`, with its limits, or with its words
//!     default: (off),                                  as a scenario writes it, units apart: `50 ms`
//!     scopes: Servers,                                 if it can be set for one server, or for one link
//!     title: "CheckQuorum",                            if the page has a control for it, and comparisons offer it
//!     hint: "a leader without … steps down",           behind the title of a switch
//!     draws: ["on", "off"],                            if random schedules and the explorer draw a value for it
//!     does: "A leader steps down when …",              for the reference and for completion
//!     section: "thesis §6.2",                          where the paper has it
//!     own: true,                                       if a program that runs outside decides this itself
//!     config: |config, set| config.check_quorum = …,   what a server is told of it
//! }
//! ```

use core::fmt;
use core::ops::Range;

use raft_core::Time;

use super::{Change, Scope, Set};
use crate::units::{Bytes, Speed};

/// One row of the table of settings.
pub struct Setting {
    /// Its name in the language.
    pub name: &'static str,
    /// Its title on the page, if the page has a control for it; else empty.
    pub title: &'static str,
    /// A short explanation of a switch; may be empty.
    pub hint: &'static str,
    /// The values that it accepts.
    pub takes: Takes,
    /// All its values if they are words; otherwise empty.
    pub words: &'static [&'static str],
    /// The names of these words on the page, if they differ.
    pub labels: &'static [&'static str],
    /// The values for random schedules and the explorer. A repeated value is drawn more often.
    pub draws: &'static [&'static str],
    /// Its default, as text.
    pub default: &'static str,
    /// The possible scopes in addition to the global one.
    pub scopes: Scopes,
    /// The description.
    pub does: &'static str,
    /// The section of the paper; may be empty.
    pub section: &'static str,
    /// True if only the Raft of this project knows it. A program decides this itself.
    pub is_own: bool,
}

/// The accepted values of a setting, and the resulting change.
#[derive(Clone, Copy)]
pub enum Takes {
    /// A range of times with a minimum.
    Span(Time, fn(Range<Time>) -> Change),
    /// A time with a minimum.
    Length(Time, fn(Time) -> Change),
    /// A share in percent.
    Percent(fn(u32) -> Change),
    /// Writes per second, or `off`.
    Load(fn(u32) -> Change),
    /// `on` or `off`.
    Switch(fn(bool) -> Change),
    /// A number between two limits.
    Count(u32, u32, fn(u32) -> Change),
    /// A number of bytes with a minimum.
    Bytes(u32, fn(u32) -> Change),
    /// Bytes per second, or `unlimited`.
    Rate(fn(u32) -> Change),
    /// One of these words.
    OneOf(&'static [(&'static str, Change)]),
    /// A speed.
    Speed(fn(Speed) -> Change),
}

/// The possible scopes of a setting in addition to the global one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Scopes {
    /// Only the global scope.
    AllOnly,
    /// Links.
    Links,
    /// Servers.
    Servers,
}

/// Generates the types and tables from the rows. The macros below handle the parts that depend on a row's `takes` or
/// `default`. `concat!($($title)?)` is an optional text, or else "".
macro_rules! settings {
    ($($name:literal {
        change: $change:ident($type:ty),
        field: $field:ident,
        takes: $kind:ident $(($($limit:expr),+))? $([$($word:literal = $value:expr $(=> $label:literal)?),+ $(,)?])?,
        default: ($($default:tt)+),
        $(scopes: $scopes:ident,)?
        $(title: $title:literal,)?
        $(hint: $hint:literal,)?
        $(draws: [$($drawn:literal),+],)?
        does: $does:literal,
        $(section: $section:literal,)?
        $(own: $own:literal,)?
        $(config: $config:expr,)?
    })+) => {
        /// All settings in the order of the reference.
        pub const TABLE: &[Setting] = &[$(Setting {
            name: $name,
            title: concat!($($title)?),
            hint: concat!($($hint)?),
            takes: takes!($change $kind $(($($limit),+))? $([$($word = $value),+])?),
            words: words!($kind $($($word),+)?),
            labels: &[$($(concat!($($label)?)),+)?],
            draws: &[$($($drawn),+)?],
            default: default!(text $($default)+),
            scopes: scopes!($($scopes)?),
            does: $does,
            section: concat!($($section)?),
            is_own: false $(|| $own)?,
        }),+];

        /// A setting and its value. Ranges are half-open; a single value is a range of one microsecond.
        #[derive(Clone, PartialEq, Eq, Hash, Debug)]
        pub enum Change {
            $(#[doc = concat!("`", $name, "`: ", $does)] $change($type),)+
        }

        /// The values of all settings. A rate of 0 is unlimited, and a load of 0 is no load.
        #[derive(Clone, PartialEq, Eq, Hash, Debug)]
        pub struct Settings {
            $(#[doc = concat!("`", $name, "`: ", $does)] pub $field: $type,)+
        }

        impl Default for Settings {
            fn default() -> Self {
                Settings { $($field: default!(value $($default)+),)+ }
            }
        }

        impl Settings {
            /// Applies a change.
            pub fn apply(&mut self, change: &Change) {
                match change {
                    $(Change::$change(value) => self.$field = stored!($kind value),)+
                }
            }

            /// Returns the change that sets the named setting to its current value, for menus and dialogs.
            pub fn current(&self, name: &str) -> Option<Change> {
                match name {
                    $($name => Some(Change::$change(self.$field.clone())),)+
                    _ => None,
                }
            }

            /// Returns the configuration of a server with these settings.
            pub fn config(&self) -> Config {
                let mut config = Config::default();
                $($({
                    let configure: fn(&mut Config, &Settings) = $config;
                    configure(&mut config, self);
                })?)+
                config
            }
        }

        impl Change {
            /// Returns the name of the setting.
            pub fn name(&self) -> &'static str {
                match self {
                    $(Change::$change(_) => $name,)+
                }
            }

            fn value(&self) -> define::Value<'_> {
                match self {
                    $(Change::$change(value) => value!($kind value),)+
                }
            }
        }
    };
}

/// Generates a [`Takes`]: `Batch Count(1, 10)` becomes `Takes::Count(1, 10, Change::Batch)`.
macro_rules! takes {
    ($change:ident OneOf [$($word:literal = $value:expr),+]) => {
        Takes::OneOf(&[$(($word, Change::$change($value))),+])
    };
    ($change:ident $kind:ident $(($($limit:expr),+))?) => { Takes::$kind($($($limit,)+)? Change::$change) };
}

/// Generates [`Setting::words`].
macro_rules! words {
    (Switch) => { &["off", "on"] };
    ($kind:ident $($word:literal),*) => { &[$($word),*] };
}

macro_rules! scopes {
    () => {
        Scopes::AllOnly
    };
    ($scopes:ident) => {
        Scopes::$scopes
    };
}

/// Generates a default as text or as a value: `text 50 ms` is `"50ms"`, and `value 50 ms` is `Time::millis(50)`.
/// The first matching arm wins, so the units that need a conversion come before the general `$unit`.
macro_rules! default {
    (text $from:literal ms..$to:literal ms) => {
        concat!($from, "ms..", $to, "ms")
    };
    (value $from:literal ms..$to:literal ms) => {
        Time::millis_range($from, $to)
    };
    (text $n:literal / $of:literal) => {
        concat!($n, "/", $of)
    };
    (value $n:literal / $of:literal) => {
        Speed::new($n, $of).expect("the default is a speed")
    };
    (text $word:literal = $value:expr) => {
        $word
    };
    (value $word:literal = $value:expr) => {
        $value
    };
    (text $n:literal $unit:tt) => {
        concat!($n, stringify!($unit))
    };
    (value $n:literal ms) => {
        Time::millis($n)
    };
    (value $n:literal MiB) => {
        $n << 20
    };
    (value $n:literal KiB) => {
        $n << 10
    };
    (value $n:literal $unit:tt) => {
        $n
    };
    (value on) => {
        true
    };
    (value off) => {
        false
    };
    (text $word:tt) => {
        stringify!($word)
    };
    (value $n:literal) => {
        $n
    };
}

/// Generates the value that `Settings` stores. A range is never empty, because random values are drawn from it.
macro_rules! stored {
    (Span $range:ident) => {
        $range.start..$range.end.max($range.start + Time(1))
    };
    ($kind:ident $value:ident) => {
        $value.clone()
    };
}

/// Generates the [`Value`] by which a change is printed.
macro_rules! value {
    (OneOf $value:ident) => {{
        _ = $value;
        define::Value::OneOf
    }};
    ($kind:ident $value:ident) => {
        define::Value::$kind($value)
    };
}

/// A value by its kind, see [`Takes`].
pub(super) enum Value<'a> {
    Span(&'a Range<Time>),
    Length(&'a Time),
    Percent(&'a u32),
    Load(&'a u32),
    Switch(&'a bool),
    Count(&'a u32),
    Bytes(&'a u32),
    Rate(&'a u32),
    /// A word from the table.
    OneOf,
    Speed(&'a Speed),
}

impl Setting {
    /// Returns the row with this name.
    pub fn find(name: &str) -> Option<&'static Setting> {
        super::TABLE.iter().find(|setting| setting.name == name)
    }

    /// Returns the name of a word on the page. `word` is the position of the word.
    pub fn label(&self, word: usize) -> &'static str {
        let label = self.labels.get(word).copied().unwrap_or_default();
        if label.is_empty() { self.words[word] } else { label }
    }

    /// Returns the change to a word. `word` is the position of the word.
    pub fn choice(&self, word: usize) -> Option<Change> {
        match self.takes {
            Takes::Switch(change) => [false, true].get(word).map(|is_on| change(*is_on)),
            Takes::OneOf(words) => words.get(word).map(|(_, change)| change.clone()),
            _ => None,
        }
    }
}

impl Change {
    /// Returns its row in the table.
    pub fn setting(&self) -> &'static Setting {
        Setting::find(self.name()).expect("every change is in the table")
    }
}

/// The value as text: `10ms..20ms`, `20%`, `on`.
impl fmt::Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.value() {
            Value::Span(span) if span.end <= span.start + Time(1) => write!(f, "{}", span.start),
            Value::Span(span) => write!(f, "{}..{}", span.start, span.end),
            Value::Length(time) => write!(f, "{time}"),
            Value::Percent(percent) => write!(f, "{percent}%"),
            Value::Load(0) => f.write_str("off"),
            Value::Load(rate) => write!(f, "{rate}/s"),
            Value::Switch(on) => f.write_str(if *on { "on" } else { "off" }),
            Value::Count(count) => write!(f, "{count}"),
            Value::Bytes(bytes) => write!(f, "{}", Bytes(*bytes)),
            Value::Rate(0) => f.write_str("unlimited"),
            Value::Rate(rate) => write!(f, "{}/s", Bytes(*rate)),
            Value::OneOf => match self.setting().takes {
                Takes::OneOf(words) => {
                    f.write_str(words.iter().find(|(_, change)| change == self).map_or("", |(word, _)| word))
                }
                _ => Ok(()),
            },
            Value::Speed(speed) => write!(f, "{speed}"),
        }
    }
}

/// `latency 20ms on S1->S2`
impl fmt::Display for Set {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.change.name(), self.change)?;
        match self.on {
            Scope::All => Ok(()),
            Scope::Link { from, to } => write!(f, " on {from}->{to}"),
            Scope::Server(server) => write!(f, " on {server}"),
        }
    }
}
