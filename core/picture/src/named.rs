//! The entries that the texts of a stop name, and the width in which they can be read.
//!
//! Their *demand* is the run of columns from the first of them to the last. A story collects the demands of all its
//! stops, so the seating makes room once, and no server moves between stops. At each stop, `parts/columns.rs` gives
//! this room to the entries that are named there.

use alloc::vec::Vec;

use raft_core::{Entry, Index};
use raft_sim_scenario::Quiz;

use crate::caption::Caption;
use crate::entry_size::{
    BEFORE_TERM, BETWEEN_ROWS, PADDING, STRIP, THINNEST_FOLD, TWO_LINES, content_width, has_room_for_strip,
};
use crate::lettering::Font;
use crate::mentions::{Mention, mentions};
use crate::moment::{Moment, RaftPart, ServerState};
use crate::text;
use crate::view::View;

/// The most columns that a stop can demand.
const MAX_COLUMNS: usize = 12;

/// The length of a log in which a phone can show every write of a story, named or not.
pub(crate) const SHORT_LOG: u64 = 5;

/// The number of latest entries of a log among which a value is looked for.
const SEARCHED_ENTRIES: u64 = 32;

/// The font in which contents are measured, so that a width is a percentage of the font size.
const MEASURE: Font = Font::regular(100.0);

/// The greatest width of a named content. A longer one is cut, because it would fold all others.
const MAX_NAMED: f64 = 800.0;

/// The same for an entry that only stands between named ones.
const MAX_UNNAMED: f64 = 390.0;

/// The least gap between two entries. Their borders lie inside their width, so it looks wider.
pub(crate) const THINNEST_GAP: f64 = 1.0;

/// A margin that keeps a rounding error from cutting a text which just fits.
const ROUNDING: f64 = 0.01;

/// Returns the mentions of entries in a question, in the caption before it, and in its answers. All answers count, so
/// that the columns do not give the right one away.
pub fn entries_in(caption: &str, question: Option<&Quiz>) -> Vec<Mention> {
    let mut sentences = Vec::from([caption]);
    if let Some(quiz) = question {
        sentences.insert(0, &quiz.question);
        sentences.extend(quiz.answers.listed().iter().map(|answer| answer.text.as_str()));
    }

    let all = sentences.into_iter().flat_map(mentions).map(|(_, mention)| mention);
    all.filter(|mention| matches!(mention, Mention::Value(_) | Mention::Entries(..))).collect()
}

/// The named entries that the logs of a moment have, or have just removed.
#[derive(Default)]
pub(crate) struct Named {
    /// Their indexes, in the order of the texts. A range has only its ends.
    pub indexes: Vec<u64>,
    /// True if one is named by its content, so that its index and its term are not enough to find it.
    pub has_value: bool,
}

impl Named {
    pub fn of(moment: &Moment<'_>, mentions: &[Mention]) -> Named {
        let mut named = Named::default();
        for mention in mentions {
            match mention {
                Mention::Entries(first, last, _) => named.add_range(moment, *first, *last),
                Mention::Value(value) => named.add_value(moment, value),
                _ => {}
            }
        }
        named
    }

    fn add_range(&mut self, moment: &Moment<'_>, first: u64, last: u64) {
        let mut lowest = u64::MAX;
        let mut highest = 0;
        for server in &moment.servers {
            let Some(log) = server.log else { continue };
            let from = first.max(log.base().index.0 + 1);
            let to = last.min(server.last_with_removed());
            if from <= to {
                lowest = lowest.min(from);
                highest = highest.max(to);
            }
        }

        if lowest <= highest {
            self.indexes.extend([highest, lowest]);
        }
    }

    /// Adds the latest entry with a value, and each one that is struck out.
    fn add_value(&mut self, moment: &Moment<'_>, value: &str) {
        let is_named = |entry: &Entry| !moment.is_drawn(entry) && text::caption(entry).as_str() == value;
        let count_before = self.indexes.len();

        let mut latest = None;
        for server in &moment.servers {
            let last = server.last().index.0;
            let mut searched = last.saturating_sub(SEARCHED_ENTRIES)..=last;
            latest = latest.max(searched.rfind(|index| server.entry(*index).is_some_and(is_named)));

            let removed = moment.removed_entries(server);
            self.indexes.extend(removed.iter().filter(|(_, entry)| is_named(entry)).map(|(index, _)| index.0));
        }
        self.indexes.extend(latest);

        // Among entries that have only a term, as in Figure 7, a no-op is one more of them.
        let is_only_a_term = value == text::NO_OP && moment.has_bare_terms();
        self.has_value |= self.indexes.len() > count_before && !is_only_a_term;
    }

    /// Returns true if the first entry that a server has just removed is at a named index.
    pub fn is_removed_by(&self, server: &ServerState<'_>) -> bool {
        server.replaced.is_some_and(|replaced| self.indexes.contains(&replaced.at.index.0))
    }

    /// Returns the demand of the columns from the lowest of some indexes to the highest, unless they are too many.
    pub fn demand(&self, moment: &Moment<'_>, indexes: &[u64]) -> Option<Demand> {
        let first = *indexes.iter().min()?;
        let last = *indexes.iter().max()?;
        if last - first >= MAX_COLUMNS as u64 {
            return None;
        }

        let mut demand = Demand { columns: (last - first + 1) as u8, has_fold: first > 1, ..Demand::default() };
        for server in &moment.servers {
            let mut entries = moment.removed_entries(server);
            entries.retain(|(index, _)| (first..=last).contains(&index.0));
            demand.is_split |= !entries.is_empty();

            entries.extend((first..=last).filter_map(|index| Some((Index(index), server.entry(index)?.clone()))));
            for (index, entry) in &entries {
                let caption = Caption::in_log(moment, entry);
                let shortest = caption.short_forms().pop().unwrap_or(caption.text);
                let limit = if self.indexes.contains(&index.0) { MAX_NAMED } else { MAX_UNNAMED };
                demand.content = demand.content.max(content_width(MEASURE, &shortest).min(limit) as u16);
                demand.term = demand.term.max(MEASURE.width(&text::short_term(entry.term)) as u16);
            }
        }

        if moment.has_bare_terms() && !self.has_value {
            demand.content = 0;
        }
        Some(demand)
    }
}

/// A run of columns that must be readable together.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct Demand {
    pub columns: u8,
    /// The width of their widest content, in percent of the font size; 0 if their terms are enough.
    pub content: u16,
    /// True if earlier entries need a fold.
    has_fold: bool,
    /// The width of their highest term, in the same unit as the content.
    term: u16,
    /// True if an entry shares its cell with a removed one, for which it may give up its second line.
    is_split: bool,
}

impl Demand {
    /// Widens it to meet another demand for as many columns.
    pub fn include(&mut self, other: Demand) {
        self.content = self.content.max(other.content);
        self.term = self.term.max(other.term);
        self.has_fold |= other.has_fold;
        self.is_split |= other.is_split;
    }

    pub fn without_content(self) -> Demand {
        Demand { content: 0, ..self }
    }

    pub fn without_term(self) -> Demand {
        if self.content > 0 { Demand { term: 0, ..self } } else { self }
    }

    /// Returns the least width of an entry, in rows that are `pitch` apart. A low one has its term beside its content.
    pub fn entry_width(self, moment: &Moment<'_>, view: &View<'_>, pitch: f64) -> f64 {
        let scale = view.smallest() / MEASURE.size;
        let term = f64::from(self.term) * scale;
        let content = f64::from(self.content) * scale;

        let has_one_line = pitch - BETWEEN_ROWS < TWO_LINES || (self.is_split && !has_room_for_strip(pitch, TWO_LINES));
        let is_beside_term =
            self.content > 0 && self.term > 0 && has_one_line && moment.parts.has(RaftPart::EntryTerms);
        let text = if is_beside_term { content + BEFORE_TERM + term } else { content.max(term) };
        text + PADDING + ROUNDING
    }

    pub fn fold_width(self) -> f64 {
        if self.has_fold { THINNEST_FOLD } else { 0.0 }
    }

    /// Returns the least width of the logs.
    pub fn width(self, moment: &Moment<'_>, view: &View<'_>, pitch: f64) -> f64 {
        self.fold_width() + f64::from(self.columns) * (self.entry_width(moment, view, pitch) + THINNEST_GAP)
    }
}

/// The greatest demand of a story's stops for one column, for two, and so on. Which of them is the widest depends on
/// the layout, and a layout that cannot meet one can still meet the others.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct Demands {
    in_high_rows: [Option<Demand>; MAX_COLUMNS],
    /// In a low row, a removed entry falls out after the end of its log, and needs a column there.
    in_low_rows: [Option<Demand>; MAX_COLUMNS],
}

impl Demands {
    /// Adds the demand of a stop.
    pub fn include(&mut self, moment: &Moment<'_>, mentions: &[Mention]) {
        let named = Named::of(moment, mentions);
        if named.indexes.is_empty() {
            return;
        }
        let add = |all: &mut [Option<Demand>], indexes: &[u64]| {
            if let Some(demand) = named.demand(moment, indexes) {
                all[usize::from(demand.columns) - 1].get_or_insert(demand).include(demand);
            }
        };

        // The entries of a violation get their columns first, so the named ones must fit beside them.
        let mut indexes = moment.indexes_of_violation();
        indexes.extend(&named.indexes);
        add(&mut self.in_high_rows, &indexes);
        add(&mut self.in_low_rows, &indexes);

        let removers = moment.servers.iter().filter(|server| named.is_removed_by(server));
        indexes.extend(removers.map(|server| server.last().index.0 + 1));
        add(&mut self.in_low_rows, &indexes);
    }

    /// Returns the demands in rows that are `pitch` apart.
    pub fn at(&self, pitch: f64) -> impl Iterator<Item = &Demand> {
        let all = if has_room_for_strip(pitch, STRIP) { &self.in_high_rows } else { &self.in_low_rows };
        all.iter().flatten()
    }

    /// Returns true if a stop needs the content of an entry, and not only its term.
    pub fn has_content(&self) -> bool {
        self.in_high_rows.iter().flatten().any(|demand| demand.content > 0)
    }
}
