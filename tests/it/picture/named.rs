//! An entry that a caption or a question names can be read, also in a narrow picture.

use raft_core::{Entry, Index, Position, ServerId};
use raft_sim_picture::marks::{EntryState, Group, Mark, Subject};
use raft_sim_picture::mentions::{Mention, mentions};
use raft_sim_picture::{Picture, picture};

use super::layout::check_layout;
use super::stops::{ShownStop, visit_stops};
use super::{Findings, reading};

/// A phone and an article, each with a high picture and a low one.
const SIZES: [(f64, f64); 4] = [(358.0, 480.0), (358.0, 340.0), (640.0, 420.0), (640.0, 260.0)];

/// The pictures that have no room for the contents of all named entries.
const TOO_NARROW: [&str; 12] = [
    "demo=figure-6 stop 2 at 640×260",
    "demo=pipelining stop 4 at 358×480",
    "demo=pipelining stop 4 at 358×340",
    "demo=pipelining stop 4 at 640×260",
    "demo=snapshot-laggard stop 2 at 358×340",
    "demo=learner-promotion stop 1 at 358×480",
    "demo=learner-promotion stop 1 at 358×340",
    // "C2 hears x=1": the lost write x=2 gets its column first, and configurations stand between the two.
    "lesson=three-to-five stop 4 at 358×340",
    "lesson=three-to-five/old-approve stop 7 at 358×480",
    "lesson=three-to-five/old-approve stop 7 at 358×340",
    "lesson=three-to-five/old-approve stop 7 at 640×420",
    "lesson=three-to-five/old-approve stop 7 at 640×260",
];

#[test]
#[ignore = "long: each stop of each story and chapter"]
fn each_entry_that_a_stop_names_can_be_read() {
    assert_eq!(unreadable_stops(&|_| true), TOO_NARROW);
}

#[test]
fn the_entries_of_figure_6_and_a_lost_write_can_be_read() {
    let is_wanted = |name: &str| ["demo=figure-6", "demo=minority-leader-and-heal"].contains(&name);
    assert_eq!(unreadable_stops(&is_wanted), ["demo=figure-6 stop 2 at 640×260"]);
}

/// Returns the pictures in which a named entry cannot be read. It also checks that the room costs no overlap.
fn unreadable_stops(is_wanted: &dyn Fn(&str) -> bool) -> Vec<String> {
    let mut findings = Findings::default();
    let mut unreadable = Vec::new();
    visit_stops(is_wanted, &mut |stop| {
        let texts = format!("{} {}", stop.caption, stop.answers.join(", "));
        for (width, height) in SIZES {
            findings.place = format!("{} stop {} at {width}×{height}", stop.name, stop.number);
            let view = stop.view((width, height));
            let drawn = picture(&stop.moment, &view);
            if drawn.columns.count == 0 {
                continue;
            }
            check_layout(&mut findings, &stop.moment, &view);

            let mut names_entry = false;
            let mut hidden = Vec::new();
            for (words, mention) in mentions(&texts) {
                let Some(is_readable) = can_be_read(stop, &drawn, &mention) else { continue };
                names_entry = true;
                if !is_readable {
                    hidden.push(&texts[words]);
                }
            }

            if names_entry {
                findings.see("a picture with a named entry");
            }
            if !hidden.is_empty() {
                println!("{}: {hidden:?} in {:?}", findings.place, drawn.columns);
                unreadable.push(findings.place.clone());
            }
        }
    });
    findings.conclude(&["a picture with a named entry"]);
    unreadable
}

/// Returns whether the entries of a mention can be read; `None` if no log has one.
fn can_be_read(stop: &ShownStop<'_>, drawn: &Picture, mention: &Mention) -> Option<bool> {
    let mut named = entries(stop);
    named.retain(|logged| match mention {
        Mention::Value(value) => stop.moment.caption_of(&logged.entry).as_str() == value,
        Mention::Entries(first, last, term) => {
            (*first..=*last).contains(&logged.index) && term.is_none_or(|term| term == logged.entry.term)
        }
        _ => false,
    });
    if named.is_empty() {
        return None;
    }

    let is_readable = |logged: &Logged| logged.cell(drawn).is_some_and(|cell| shows(stop, cell, &logged.entry));
    if matches!(mention, Mention::Value(_)) {
        // A value such as "no-op" can be at several indexes, and a sentence means one of them.
        let is_readable_at = |index| named.iter().filter(|it| it.index == index || it.is_struck_out).all(is_readable);
        return Some(named.iter().any(|logged| is_readable_at(logged.index)));
    }
    Some(named.iter().all(is_readable))
}

/// An entry that a server has, or has just removed.
struct Logged {
    server: ServerId,
    index: u64,
    entry: Entry,
    is_struck_out: bool,
}

impl Logged {
    fn cell<'p>(&self, drawn: &'p Picture) -> Option<&'p Group> {
        let position = Position { term: self.entry.term, index: Index(self.index) };
        let is_own = |group: &Group| match group.subject {
            Subject::Entry(at, state) => at == position && !self.is_struck_out && state != EntryState::InSnapshot,
            Subject::Replaced(at) => at == position && self.is_struck_out,
            _ => false,
        };

        let mut cell = None;
        drawn.visit(&mut |mark, _, around| {
            if let Mark::Group(group) = mark
                && is_own(group)
                && around.contains(&Subject::Log(self.server))
            {
                cell = Some(group);
            }
        });
        cell
    }
}

fn entries(stop: &ShownStop<'_>) -> Vec<Logged> {
    let mut all = Vec::new();
    for server in &stop.moment.servers {
        let Some(log) = server.log else { continue };
        for (index, entry) in (log.base().index.0 + 1..).zip(log.iter()) {
            all.push(Logged { server: server.id, index, entry: entry.clone(), is_struck_out: false });
        }

        let Some(replaced) = server.replaced else { continue };
        let removed = replaced.at.index.0..replaced.at.index.0 + replaced.count;
        for (at, payload) in stop.world.checker().overwritten_log(server.id) {
            if removed.contains(&at.index.0) {
                let entry = Entry { term: at.term, payload: payload.clone() };
                all.push(Logged { server: server.id, index: at.index.0, entry, is_struck_out: true });
            }
        }
    }
    all
}

/// Returns true if a cell has the content of its entry, whole or in a short form such as `get x`.
fn shows(stop: &ShownStop<'_>, cell: &Group, entry: &Entry) -> bool {
    let content = stop.moment.caption_of(entry);
    // In logs such as those of Figure 7, an entry without a command consists of its term.
    let is_among_terms = || entries(stop).iter().any(|logged| stop.moment.is_drawn(&logged.entry));
    if content.is_empty() || (content == "no-op" && is_among_terms()) {
        return reading::text(cell, "num").or(reading::text(cell, "cmd")).is_some_and(|words| !words.is_empty());
    }

    let shown = [reading::texts(cell, "cmd-key"), reading::texts(cell, "cmd")].concat().concat();
    !shown.contains('…') && reading::abbreviates(&shown, &content)
}
