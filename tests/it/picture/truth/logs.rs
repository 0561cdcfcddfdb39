//! The row of a server shows its log, and what this server knows about it.

use raft_core::{Index, Note, Payload, ServerId, Term};
use raft_sim::world::event_log::What;
use raft_sim::world::node_host::Server;
use raft_sim_picture::marks::{Colour, EntryState, Group, Mark, Shape, Subject};

use super::super::reading::{self, abbreviates};
use super::{Case, Findings, caption, hue, is_term};

/// The positions of the indexes, as a reader finds them from the headings and the entries.
#[derive(Debug, Default)]
pub struct Ruler {
    /// Indexes, each with the middle of its column.
    columns: Vec<(f64, f64)>,
    /// The left edge of the logs.
    left: f64,
    /// The least and the greatest width of one folded index that fit the stripes, which end at whole pixels.
    folded: Option<(f64, f64)>,
}

impl Ruler {
    /// Returns the index at a position, where the middle of a column is a whole number; `None` with only one column.
    pub fn index_at(&self, x: f64) -> Option<f64> {
        let (first, other) = (self.columns.first()?, self.columns.iter().find(|it| it.0 != self.columns[0].0)?);
        Some(first.0 + (x - first.1) * (other.0 - first.0) / (other.1 - first.1))
    }

    /// Returns the least and the greatest right edge of a folded index.
    pub fn folded_edge(&self, index: u64) -> Option<(f64, f64)> {
        let (least, most) = self.folded?;
        Some((self.left + least * index as f64, self.left + most * index as f64))
    }

    /// Takes the right edge of a folded index. Returns false if no scale fits it and the earlier ones.
    fn fits_folded(&mut self, index: u64, right: f64) -> bool {
        let (least, most) = self.folded.get_or_insert((0.0, f64::MAX));
        *least = least.max((right - self.left - 0.01) / index as f64);
        *most = most.min((right - self.left + 1.0) / index as f64);
        least < most
    }
}

pub fn check(findings: &mut Findings, case: &Case<'_>) -> Ruler {
    let headings = case.drawn.labels().into_iter().filter(|(label, _)| label.name == "col");
    let number = |words: &str| words.trim_start_matches("entry ").split(':').next()?.parse().ok();
    let columns = headings.filter_map(|(label, area)| Some((number(&label.words)?, area.centre().x))).collect();
    let mut ruler = Ruler { columns, ..Ruler::default() };
    for (server, _, at) in case.servers() {
        let is_beside = |group: &&Group| matches!(group.subject, Subject::Log(_)) && group.at.y == at.y;
        let row = case.groups.iter().map(|(group, _)| *group).find(is_beside).unwrap();
        ruler.left = reading::area(reading::shapes(row).next().unwrap()).left + 2.0;
        let [fold, cells, signs] = subgroups(row).collect::<Vec<_>>()[..] else { panic!("a row has three parts") };
        check_cells(findings, case, server, cells, &mut ruler);
        check_fold(findings, case, server, fold, &mut ruler);
        check_signs(findings, case, server, signs, &ruler);
    }
    let stray = ruler.columns.iter().find(|(index, x)| ruler.index_at(*x).is_some_and(|it| (it - index).abs() > 0.01));
    findings.check("an entry stands under its index", stray.is_none(), &(stray, &ruler));
    ruler
}

/// Checks that each server has the term above a column at this index, also if a snapshot has replaced its entry.
pub fn check_terms_above(findings: &mut Findings, case: &Case<'_>) {
    // The past relies on Log Matching, which a bug can break.
    if !case.world.bugs().is_empty() {
        return;
    }

    for (cell, _) in &case.groups {
        let Subject::Entry(at, state) = cell.subject else { continue };
        if state != EntryState::InSnapshot
            && let Some(words) = reading::term_above(case.drawn, cell.at.x)
        {
            let mut terms = case.world.servers().iter().filter_map(|it| case.past.term_in(it.log(), at.index));
            let is_right = terms.all(|term| is_term(words, term) || term == Term(0));
            findings.check("a term above a column is that of all logs", is_right, &(at, words));
        }
    }
}

fn subgroups(group: &Group) -> impl Iterator<Item = &Group> {
    group.marks.iter().filter_map(|mark| if let Mark::Group(group) = mark { Some(group) } else { None })
}

/// Returns the state and the colour that the shape of an entry shows.
fn look(shape: &Shape) -> (EntryState, u8) {
    let (fill, pen) = (shape.fill.unwrap(), shape.pen.unwrap());
    let Colour::Term(colour) = pen.colour else { panic!("{shape:?} has no term") };
    match pen.dashes {
        None if fill == Colour::Term(colour) || fill == Colour::Tint(colour) => (EntryState::Committed, colour),
        Some((..1.0, _)) if fill == Colour::Tint(colour) => (EntryState::CommittedInMemory, colour),
        Some((1.0.., _)) if fill == Colour::Card => (EntryState::Stored, colour),
        Some(_) if fill == Colour::Card => (EntryState::Unsaved, colour),
        _ => panic!("{shape:?} has no state"),
    }
}

fn state(server: &Server, index: u64) -> EntryState {
    match server.view() {
        _ if server.log().term(Index(index)) == Some(Term(0)) => EntryState::Unsaved,
        Some(view) if index <= view.commit.0 && index > view.durable.0 => EntryState::CommittedInMemory,
        Some(view) if index <= view.commit.0 => EntryState::Committed,
        Some(view) if index > view.durable.0 => EntryState::Unsaved,
        _ => EntryState::Stored,
    }
}

fn check_cells(findings: &mut Findings, case: &Case<'_>, server: &Server, cells: &Group, ruler: &mut Ruler) {
    let columns = case.drawn.columns;
    let expected =
        (columns.first..columns.first + columns.count).filter_map(|n| Some((n, server.log().entry(Index(n))?)));
    findings.check("a row has each entry of its columns", expected.clone().count() == cells.marks.len(), &server.id);
    for ((index, entry), cell) in expected.zip(subgroups(cells)) {
        ruler.columns.push((index as f64, cell.at.x));
        let (shown, about) = (look(reading::face(cell)), (server.id, index, entry));
        findings.see(match shown.0 {
            _ if entry.term == Term(0) => "a hole",
            EntryState::Committed => "a committed entry",
            EntryState::Stored => "a stored entry",
            _ => "an unsaved entry",
        });
        let is_right = shown == (state(server, index), hue(entry.term));
        findings.check("the shape of an entry is its state and term", is_right, &(shown, about));
        let (term, content) = (reading::term_of_entry(case.drawn, cell), reading::text(cell, "cmd"));
        // A long value has its key in a line of its own.
        let key = reading::text(cell, "cmd-key").unwrap_or_default();
        let is_right = term.is_some_and(|words| is_term(words, entry.term))
            && content.is_none_or(|words| abbreviates(&[key, words].concat(), &caption(entry)));
        findings.check("an entry says its term and content", is_right, &(term, content, about));
        if let Some((sign @ ("+" | "−"), number)) = content.and_then(|words| words.split_once('S')) {
            check_change(findings, case, server, index, sign == "+", ServerId(number.parse().unwrap()));
        }
    }
}

fn check_change(findings: &mut Findings, case: &Case<'_>, server: &Server, index: u64, is_added: bool, id: ServerId) {
    let mut configurations = (1..=index).rev().filter_map(|n| match &server.log().entry(Index(n))?.payload {
        Payload::Membership(members) => Some(&**members),
        _ => None,
    });
    let new = configurations.next().unwrap();
    let at_start = (server.log().base().index == Index(0)).then(|| case.world.members_at_start());
    let Some(old) = configurations.next().or(at_start) else { return };
    let has_joined = new.contains(id) && !old.contains(id) || new.votes(id) && !old.votes(id);
    let has_left = old.contains(id) && !new.contains(id);
    findings.check("a configuration names its change", if is_added { has_joined } else { has_left }, &(id, old, new));
}

fn check_fold(findings: &mut Findings, case: &Case<'_>, server: &Server, fold: &Group, ruler: &mut Ruler) {
    let (log, first) = (server.log(), case.drawn.columns.first);
    let (base, end) = (log.base().index.0, log.last_index().0.min(first - 1));
    let (shapes, terms) = match subgroups(fold).collect::<Vec<_>>()[..] {
        [shapes, terms] => (shapes, &terms.marks[..]),
        _ => (fold, &[][..]),
    };
    findings.check("a row has the snapshot of its log", subgroups(shapes).count() == usize::from(base > 0), &server.id);
    for words in subgroups(shapes).flat_map(|snapshot| reading::texts(snapshot, "")) {
        findings.see("a snapshot");
        findings.check("a snapshot says its end", words == "snapshot" || words == format!("snapshot 1–{base}"), &words);
    }
    let (mut after, mut stripes) = (base, Vec::new());
    for (place, mark) in shapes.marks.iter().enumerate() {
        let Mark::Shape(stripe) = mark else { continue };
        // A grey stripe stands for several terms.
        let (shown, colour) = look(stripe);
        let term = log.term(Index(after + 1)).filter(|_| colour != 0);
        let is_in = |n: &u64| state(server, *n) == shown && (colour == 0 || log.term(Index(*n)) == term);
        // Before a coloured stripe of its state, it leaves out the latest term.
        let is_coloured = |next: &Mark| matches!(next, Mark::Shape(next) if look(next).0 == shown && look(next).1 != 0);
        let ends_early = colour == 0 && shapes.marks.get(place + 1).is_some_and(is_coloured);
        let is_latest = |n: &u64| ends_early && log.term(Index(*n)) == log.term(Index(end));
        let last = after + (after + 1..=end).take_while(|n| is_in(n) && !is_latest(n)).count() as u64;
        if ends_early {
            findings.see("a grey stripe before the latest term");
        }
        let is_right = last > after && term.is_none_or(|term| hue(term) == colour);
        findings.see("a stripe");
        findings.check("a stripe has the state and term of its entries", is_right, &(server.id, after, stripe));
        let area = reading::area(stripe).grown(0.75);
        if area.width() > 2.01 && is_right {
            let is_in_scale = ruler.fits_folded(last, area.right + 1.0);
            findings.check("all stripes have one scale", is_in_scale, &(server.id, after, last));
        }
        if let Some(words) = reading::term_above(case.drawn, area.centre().x) {
            findings.check("the term above a stripe is its own", term.is_some_and(|it| is_term(words, it)), &words);
        }
        stripes.push((area, term));
        after = last;
    }
    for mark in terms {
        if let Mark::Shape(dots) = mark {
            let at = reading::starts(reading::path(dots)).next().unwrap();
            let is_in_stripe = stripes.iter().any(|(area, _)| (area.left..area.right).contains(&at.x));
            findings.check("an ellipsis is in a stripe", is_in_stripe, dots);
            continue;
        }
        let Mark::Label(label) = mark else { panic!("{mark:?} is no term") };
        let term = stripes.iter().rfind(|(area, _)| (area.left..area.right).contains(&label.at.x)).and_then(|it| it.1);
        findings.check("a stripe says its term", term.is_some_and(|it| is_term(&label.words, it)), label);
    }
    findings.check("the stripes reach the columns", after >= end, &(server.id, after, end));
}

fn check_signs(findings: &mut Findings, case: &Case<'_>, server: &Server, signs: &Group, ruler: &Ruler) {
    if let Some(words) = reading::text(signs, "end").filter(|words| !words.is_empty()) {
        findings.see("the end of a folded log");
        findings.check("a folded log says its end", words == format!("ends at {}", server.log().last_index()), &words);
    }
    for fallen in subgroups(signs) {
        let Subject::Replaced(at) = fallen.subject else { continue };
        let is_removed = case.records.iter().rev().any(|record| {
            matches!(record.what, What::Decided(id, Note::Truncates { from, last, .. })
                if id == server.id && (from == at || from.index < at.index && at.index <= last))
        });
        let entry =
            case.world.checker().created_payload(at).map(|it| raft_core::Entry { term: at.term, payload: it.clone() });
        let words = reading::text(fallen, "cmd").unwrap();
        let is_named = is_term(words, at.term) || entry.is_some_and(|entry| abbreviates(words, &caption(&entry)));
        findings.see("a replaced entry");
        if fallen.turn == 0.0
            && let Some(column) = ruler.index_at(fallen.at.x)
        {
            findings.check("a removed entry is in its column", column.round() == at.index.0 as f64, &(at, column));
        }
        findings.check(
            "a falling entry has left its log",
            is_removed && is_named && !server.log().holds(at),
            &(at, words),
        );
    }
    let leader = case.world.leading().and_then(Server::view);
    let progress = leader.and_then(|leader| leader.followers.iter().find(|it| it.server == server.id));
    let pieces =
        reading::shapes(signs).filter(|shape| shape.name == "next").flat_map(|it| reading::path(it).split('M'));
    for piece in pieces.filter(|piece| !piece.is_empty()) {
        // The bracket stands after its column, and the arrowhead points into its column.
        let (name, x, expected) = match piece.ends_with('z') {
            true => ("nextIndex", reading::number(piece), progress.map(|it| it.next.0)),
            false => ("matchIndex", reading::number(piece), progress.map(|it| it.matched.0)),
        };
        let Some(shown) = ruler.index_at(x) else { continue };
        findings.see(name);
        findings.check(
            "a row shows what the leader believes",
            Some(shown.round() as u64) == expected,
            &(name, shown, expected),
        );
    }
}
