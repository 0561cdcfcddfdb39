//! The changes and faults that the charts of a load mark.

use std::mem::discriminant;
use std::ops::Range;

use raft_core::{Note, ServerId, Time};
use raft_sim_engine::world::event_log::What;
use raft_sim_picture::text::grouped;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Change, Scope, Set, format_action, text};

use super::history::{History, ListedRecord};
use crate::text::setting_text;

/// The number of marks: the latest ones.
const MAX_MARKS: usize = 200;

/// The maximum number of links that a mark names. Of more links, it shows only their number.
const MAX_NAMED_LINKS: usize = 2;

/// The time after a change in which a request may be its result: an `add` waits until a repair brings a leader.
const AFTERMATH: Time = Time::seconds(1);

/// Everything that was done to the cluster at one moment.
#[derive(Clone, PartialEq, Debug)]
pub struct LoadMark {
    /// The moment.
    pub at: Time,
    /// A few words about the most important change.
    pub name: Text,
    /// Its kind.
    pub kind: MarkKind,
    /// True if its name is that of a line `mark`.
    pub is_authored: bool,
}

impl LoadMark {
    /// Returns true if its name would displace an author's, or that of a request's possible cause. `name_length` is the
    /// time that the earlier name covers in the chart.
    pub fn gives_way_to(&self, earlier: &LoadMark, name_length: Time) -> bool {
        let is_close = self.at.since(earlier.at) < AFTERMATH.min(name_length);
        let is_weaker = (self.kind == MarkKind::Request && earlier.kind != MarkKind::Request) || earlier.is_authored;
        is_close && is_weaker && !self.is_authored
    }
}

/// The kinds of changes, from the least important.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum MarkKind {
    /// A request of the operator, at the time when a server gets it.
    Request,
    /// A setting, a repair or a transfer.
    Other,
    /// Another load, which can bring other settings with it.
    Load,
    /// A fault.
    Fault,
}

/// Returns the marks of a run in order.
pub fn marks(history: &History) -> Vec<LoadMark> {
    let moments = history.listed.chunk_by(|earlier, later| earlier.record.at == later.record.at);
    let mut marks: Vec<LoadMark> = moments.rev().filter_map(mark).take(MAX_MARKS).collect();
    marks.reverse();
    marks
}

/// Returns the extent of each name in a row of this width, given the position of its mark and its own width.
///
/// A name is whole or left out, and later marks come first, because the user watches the latest change. A name follows
/// its mark, except at the end of the row, where it precedes it.
pub fn place_names(names: &[(f64, f64)], row_width: f64) -> Vec<Option<Range<f64>>> {
    let mut extents = vec![None; names.len()];
    let mut free_until = row_width;
    for (extent, &(mark_x, width)) in extents.iter_mut().zip(names).rev() {
        let is_last_name = free_until == row_width;
        let start = if is_last_name && mark_x + width > row_width { (mark_x - width).max(0.0) } else { mark_x };
        if start + width <= free_until {
            *extent = Some(start..start + width);
            free_until = start;
        }
    }
    extents
}

/// Returns the mark of one moment, which names the last of its most important changes. A user who pauses the run makes
/// all changes at one moment. An author's `mark` replaces that name.
fn mark(moment: &[ListedRecord]) -> Option<LoadMark> {
    let changes = moment.iter().filter_map(|item| Some((&item.record, describe(&item.record.what)?)));
    let main_change = changes.max_by_key(|(_, (kind, _))| *kind);
    for item in moment.iter().rev() {
        if let What::Marks(name) = &item.record.what {
            let kind = main_change.map_or(MarkKind::Other, |(_, (kind, _))| kind);
            return Some(LoadMark { at: item.record.at, name: name.clone().into(), kind, is_authored: true });
        }
    }
    let (record, (kind, name)) = main_change?;

    // One name covers all changes of the same sort.
    let name = describe_links(&record.what, moment).or_else(|| describe_servers(&record.what, moment)).unwrap_or(name);
    Some(LoadMark { at: record.at, name, kind, is_authored: false })
}

/// Counts the servers to which the same thing happens at one moment; `None` for a single one.
fn describe_servers(what: &What, moment: &[ListedRecord]) -> Option<Text> {
    let mut servers = Vec::new();
    for other in moment.iter().map(|item| &item.record.what) {
        if let What::Crashed(id, _) | What::Paused(id) | What::Restarted(id) | What::Resumed(id) = other
            && discriminant(other) == discriminant(what)
            && !servers.contains(id)
        {
            servers.push(*id);
        }
    }

    let count = servers.len();
    match what {
        _ if count < 2 => None,
        What::Crashed(..) => Some(text!("{count} servers crash", count)),
        What::Paused(_) => Some(text!("{count} servers pause", count)),
        What::Restarted(_) => Some(text!("{count} servers restart", count)),
        _ => Some(text!("{count} servers resume", count)),
    }
}

/// Names all links that get the same setting at one moment, because each direction has a record of its own.
fn describe_links(what: &What, moment: &[ListedRecord]) -> Option<Text> {
    let (change, _) = link_change(what)?;
    let changes = moment.iter().filter_map(|item| link_change(&item.record.what));
    let directions: Vec<_> = changes.filter(|(other, _)| *other == change).map(|(_, link)| link).collect();

    // The two directions of a link share one name.
    let mut links = Vec::new();
    for &(from, to) in &directions {
        if !directions.contains(&(to, from)) {
            links.push(format!("{from}→{to}"));
        } else if from < to {
            links.push(format!("{from}–{to}"));
        }
    }

    let links = match links.len() {
        ..=MAX_NAMED_LINKS => Text::verbatim(links.join(", ")),
        count => text!("{count} links", count),
    };
    Some(change_in(links, setting_text::change(&change)))
}

/// Returns the change and the link of a record such as `set latency 40ms on S1->S2`.
fn link_change(what: &What) -> Option<(Change, (ServerId, ServerId))> {
    let What::Changed(set) = what else { return None };
    let Scope::Link { from, to } = set.on else { return None };
    Some((set.change.clone(), (from, to)))
}

/// Returns the kind and the name of a single change; `None` for a record that gets no mark.
fn describe(what: &What) -> Option<(MarkKind, Text)> {
    use MarkKind::{Fault, Other};
    Some(match what {
        What::Changed(set) => describe_setting(set)?,
        What::Crashed(server, _) => (Fault, text!("{server} crashes", server)),
        What::Paused(server) => (Fault, text!("{server} pauses", server)),
        What::Cut(_) | What::Partitioned(_) => (Fault, text!("links cut")),
        What::ClockRuns(server, _) => (Fault, text!("clock of {server}", server)),
        What::Restarted(server) => (Other, text!("{server} restarts", server)),
        What::Resumed(server) => (Other, text!("{server} resumes", server)),
        What::Healed(_) => (Other, text!("links healed")),
        What::Decided(_, Note::HandsOver { to, .. }) => (Other, text!("transfer to {server}", server = to)),
        What::Wants(_, action) => (MarkKind::Request, Text::verbatim(format_action(action))),
        What::StartsHolding(select) => (Other, Text::verbatim(format_action(&Action::Hold(select.clone())))),
        What::StopsHolding(select) => (Other, Text::verbatim(format_action(&Action::Release(select.clone())))),
        _ => return None,
    })
}

/// Names a setting as its control does; `None` for one that gets no mark.
fn describe_setting(set: &Set) -> Option<(MarkKind, Text)> {
    let change = match &set.change {
        // *By hand* takes no time, so it explains nothing in a chart.
        Change::Network(_) => return None,
        Change::Load(rate) => return Some((MarkKind::Load, text!("{rate} writes/s", rate = grouped((*rate).into())))),
        change => setting_text::change(change),
    };
    Some(match setting_text::scope(set.on) {
        Some(scope) => (MarkKind::Other, change_in(scope, change)),
        None => (MarkKind::Other, change),
    })
}

fn change_in(scope: Text, change: Text) -> Text {
    text!("{scope}: {change}", scope, change)
}

#[cfg(test)]
mod tests {
    use raft_sim_scenario::parse;

    use super::*;
    use crate::state::playback::Playback;

    #[test]
    fn a_mark_names_all_changes_of_a_kind_in_the_words_of_their_control() {
        for (actions, name) in [
            ("set fsync 2ms", "Disk write 2 ms"),
            ("set fsync 20ms on S2", "S2: Disk write 20 ms"),
            ("set disk-blocks on", "Group commit on"),
            ("set disk-blocks off on S1", "S1: Group commit off"),
            ("set batch 32", "Entries per message 32"),
            ("set replication pipelined", "Pipelined"),
            ("set backtrack term", "Log repair by term"),
            ("crash S3", "S3 crashes"),
            ("crash S1\ncrash S2\ncrash S3", "3 servers crash"),
            ("crash S3\nmark power cut", "power cut"),
            ("mark lunch", "lunch"),
            ("set load off", "0 writes/s"),
            ("set load 3000/s\nset ordered-links on", "3,000 writes/s"),
            ("set latency 50ms on S1->S2\nset latency 50ms on S2->S1", "S1–S2: Network latency 50 ms"),
            ("set loss 5% on S1->S2\nset loss 5% on S1->S3\nset loss 5% on S2->S3", "3 links: Lost messages 5 %"),
        ] {
            let text = format!("raft 1\nservers 3\nat 10ms {actions}");
            let mut playback = Playback::new(parse(&text).expect("a scenario").scenario);
            playback.seek(Time::millis(20));
            assert_eq!(marks(&playback.history)[0].name, name);
        }
    }

    #[test]
    fn a_name_is_whole_or_left_out_and_the_latest_is_always_there() {
        let names = [(10.0, 80.0), (100.0, 80.0), (150.0, 80.0), (200.0, 50.0)];
        assert_eq!(place_names(&names, 300.0), [Some(10.0..90.0), Some(100.0..180.0), None, Some(200.0..250.0)]);
        assert_eq!(place_names(&names, 220.0), [Some(10.0..90.0), None, None, Some(150.0..200.0)]);
    }
}
