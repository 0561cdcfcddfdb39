//! The CSS of an animation. Elements with equal keyframes share one `@keyframes` rule, named `kTAG0`, `kTAG1` and so
//! on. The class `mTAG` plays a rule smoothly, and `sTAG` in steps.
//!
//! The rules of an SVG apply to the whole web page into which it is pasted. So each name has the *tag* of its
//! animation, which is a digest of its content.

use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use core::ops::Range;

/// The length of an animation in ticks, which are thousandths of a percent.
pub(super) const TICKS: u32 = 100_000;

/// The end of a range of ticks that lasts until the last moment.
pub(super) const OPEN: u32 = u32::MAX;

pub(super) struct Stylesheet {
    tag: String,
    /// The number of each rule, by its keyframes.
    rules: BTreeMap<String, usize>,
}

impl Stylesheet {
    /// Creates an empty stylesheet. `digest` must cover everything that its rules depend on.
    pub fn new(digest: u64) -> Stylesheet {
        // Each element has the tag twice, so it is short.
        Stylesheet { tag: format!("{:08x}", digest as u32), rules: BTreeMap::new() }
    }

    /// Returns the attributes of an element that moves smoothly through these keyframes.
    pub fn motion(&mut self, keyframes: String) -> String {
        self.add_rule("m", keyframes)
    }

    /// Returns the attributes of an element that is visible at these ticks; nothing if it always is.
    pub fn visibility(&mut self, shown: &[Range<u32>]) -> String {
        if shown.first() == Some(&(0..OPEN)) {
            return String::new();
        }

        // The element starts hidden. Of two changes at the same tick, the later one wins.
        let mut opacity_by_tick = BTreeMap::from([(0, 0)]);
        for range in shown {
            opacity_by_tick.insert(range.start, 1);
            opacity_by_tick.insert(range.end, 0);
        }
        let is_visible_at_end = opacity_by_tick.remove(&OPEN).is_some();
        let keyframes =
            opacity_by_tick.iter().map(|(tick, opacity)| format!("{}{{opacity:{opacity}}}", percent(*tick)));

        // Where the animation does not play, the file shows its last moment.
        let still_opacity = if is_visible_at_end { "" } else { " opacity=\"0\"" };
        self.add_rule("s", keyframes.collect()) + still_opacity
    }

    /// Adds a rule unless it exists, and returns the attributes that play it.
    fn add_rule(&mut self, class: &str, keyframes: String) -> String {
        let next_number = self.rules.len();
        let number = self.rules.entry(keyframes).or_insert(next_number);
        format!(" class=\"{class}{tag}\" style=\"animation-name:k{tag}{number}\"", tag = self.tag)
    }

    /// Returns the `style` element of an animation that repeats after so many milliseconds.
    pub fn finish(self, millis: u64) -> String {
        let Stylesheet { tag, rules } = self;
        let all: String = rules.iter().map(|(keyframes, n)| format!("@keyframes k{tag}{n}{{{keyframes}}}\n")).collect();
        format!(
            "<style>@media (prefers-reduced-motion: no-preference) {{\n.m{tag}{{animation:{millis}ms linear infinite}}\n\
             .s{tag}{{animation:{millis}ms step-end infinite}}\n{all}}}</style>\n"
        )
    }
}

/// Returns the selector of a keyframe without trailing zeros: tick 12,500 is `12.5%`.
pub(super) fn percent(tick: u32) -> String {
    let number = format!("{}.{:03}", tick / 1_000, tick % 1_000);
    [number.trim_end_matches('0').trim_end_matches('.'), "%"].concat()
}
