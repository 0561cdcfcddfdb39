//! The view of the logs: a row for each server, and a column for each index.

use raft_core::{Position, RoleName, ServerId};
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::cells::cells;
use super::entry_panel;
use crate::dom::element::{El, html, svg};
use crate::dom::resize::watch_size;
use crate::dom::scheduler;
use crate::dom::signal::Memo;
use crate::scene::geometry::logs::{CELL, GAP, Grid, LEFT, TOP, WIDE, row as high};
use crate::scene::geometry::whole;
use crate::scene::highlight::Fact;
use crate::scene::{CONFIGURATION, Cell, CellState, Logs, Row};
use crate::state::app_state::{Chosen, Page};
use crate::text::common;

/// Returns the panel of the logs. `ask` creates the button with the question about the selected entry.
pub fn logs_panel(page: Page, ask: fn(Page) -> El) -> El {
    // The legend is visual. Screen readers hear the state of each entry in words.
    let signs = html("span").class("signs-of-logs").attr("aria-hidden", "true").children([
        sign("cell", "", "committed"),
        sign("cell stored", "", "stored"),
        sign("cell", "_", "applied"),
        sign("cell stored", "·", "no-op"),
    ]);
    let folded = move || page.logs.with(Logs::folded);
    let configured = move || page.logs.with(|logs| logs.any(|cell| cell.caption == CONFIGURATION));
    let head = html("div")
        .class("panel-head")
        .child(html("h2").text("Logs"))
        .child(html("span").class("space"))
        .when(move || page.logs.with(|logs| logs.columns as u64 <= logs.last), move || turn(page))
        .when(move || matches!(page.focus.get().pinned, Some(Fact::Entry(_))), move || ask(page))
        .child(
            signs
                .when(configured, || sign("cell stored", "⚙", "configuration"))
                .when(folded, || sign("cell folded", "⬢", "in a snapshot")),
        );
    let area = html("div").class("matrix").child(matrix(page));
    watch_size(&area.as_node(), move |width, _| page.fit_logs(width));
    html("section").class("panel logs").attr("aria-label", "Logs").child(head).child(area)
}

/// Returns a cell of the legend with its meaning.
fn sign(class: &str, mark: &str, word: &'static str) -> El {
    let frame = svg("rect").attr("x", "1").attr("y", "2").attr("width", "16").attr("height", "12").attr("rx", "3");
    let cell = svg("g").class(class).child(frame);
    let cell = match mark {
        "_" => cell.child(svg("path").class("applied").attr("d", "M2 16.5h14")),
        _ => cell.child(svg("text").class("cmd").attr("x", "9").attr("y", "12").text(mark)),
    };
    html("span").child(svg("svg").attr("viewBox", "0 0 18 18").child(cell)).child(html("span").text(word))
}

/// The buttons that scroll through the logs, if not all entries fit.
fn turn(page: Page) -> El {
    let at = move |step: i64| {
        page.logs.with(|logs| {
            let tail = (logs.last + 2).saturating_sub(logs.columns as u64).max(1);
            let to = logs.first.saturating_add_signed(step * (logs.columns as i64 - 1)).clamp(1, tail);
            (to != logs.first).then_some(to)
        })
    };
    let button = move |name: &'static str, sign: &'static str, step: i64| {
        let button = html("button").class("quiet turn").attr("aria-label", name).text(sign);
        button.flag("disabled", move || at(step).is_none()).click(move || {
            if let Some(to) = at(step) {
                page.show_logs_from(to);
            }
        })
    };
    html("span")
        .class("turns")
        .child(entry_panel::go_to(page))
        .child(button(common::EARLIER_ENTRIES, "‹", -1))
        .child(button(common::LATER_ENTRIES, "›", 1))
}

fn matrix(page: Page) -> El {
    let logs = page.logs;
    let size = Memo::new(move || logs.with(|logs| (whole(LEFT + logs.wide * logs.columns as f64), bottom(logs))));
    let grid = Memo::new(move || logs.with(Logs::grid));
    let frontier = move || {
        logs.with(|logs| {
            let shown = logs.commit >= logs.first && logs.commit < logs.first + logs.columns as u64;
            let x = logs.grid().x(logs.commit + 1) - GAP / 2.0;
            let (x, top, end) = (whole(x), whole(TOP - 4.0), bottom(logs));
            if shown { format!("M{x} {top}V{end}") } else { String::new() }
        })
    };
    // The columns stay at their places when the logs scroll.
    let columns = Memo::new(move || Grid { first: 0, ..grid.get() });
    let number = move |n: usize| {
        let n = n as u64;
        let x = move || columns.with(|columns| whole(columns.x(n) + (columns.wide - GAP) / 2.0));
        let text = svg("text").class("col").follow("x", x).attr("y", "11").attr("aria-hidden", "true");
        text.say(move || (grid.get().first + n).to_string())
    };
    let pitch = Memo::new(move || logs.with(|logs| high(logs.rows.len())));
    let rows = move || page.roster.get().0.into_iter().enumerate().collect();
    let seconds = Memo::new(move || {
        page.moment.track();
        scheduler::clock() / 1_000_000
    });
    let row = move |&(n, id): &(usize, ServerId)| log_row(page, n, id, grid, pitch, seconds);
    let empty = || {
        let text = svg("text").class("what").attr("x", whole(LEFT)).attr("y", whole(TOP + 18.0));
        text.text("empty until a leader appends an entry")
    };
    svg("svg")
        .follow("width", move || size.get().0)
        .follow("height", move || size.get().1)
        .follow("viewBox", move || size.with(|(width, height)| format!("0 0 {width} {height}")))
        .attr("role", "group")
        .attr("tabindex", "0")
        .attr("aria-label", "Logs, one row per server")
        .flag("data-narrow", move || grid.with(|grid| grid.is_narrow()))
        .repeat(move || grid.get().count, number)
        .each(rows, row)
        .child(svg("path").class("frontier").follow("d", frontier).attr("aria-hidden", "true"))
        // With a leader, each row shows the next entry that the leader sends.
        .when(move || logs.with(|logs| logs.last == 0) && page.cluster.with(|cluster| cluster.leader.is_none()), empty)
}

/// Returns the lower edge of the last row.
fn bottom(logs: &Logs) -> String {
    whole(TOP + high(logs.rows.len()) * logs.rows.len() as f64)
}

/// Returns the row of a server. While time runs, its name for screen readers changes only with `seconds`.
fn log_row(page: Page, n: usize, id: ServerId, grid: Memo<Grid>, pitch: Memo<f64>, seconds: Memo<u64>) -> El {
    let row = Memo::new(move || page.logs.with(|logs| logs.rows.iter().find(|row| row.id == id).cloned()));
    let name = at_ease(page, move || _ = seconds.get(), row, |row| row.as_deref().map(row_name).unwrap_or_default());
    // The row changes with each entry, and its head seldom.
    let head = Memo::new(move || row.with_some(|row| (row.condition == Condition::Down, note(row))));
    let class = move || {
        let down = head.get().0;
        let selected = page.chosen.get() == Some(Chosen::Server(id));
        format!("row{}{}", if down { " gone" } else { "" }, if selected { " selected" } else { "" })
    };
    let note = move || head.get().1;
    let over = Memo::new(move || row.with_some(|row| Over::of(row, grid.get())));
    let line = move |class: &str, d: fn(&Over) -> String| svg("path").class(class).follow("d", move || over.with(d));
    let place = move || over.with(|over| format!("translate({} 0)", over.word.0));
    let word = move || text("next-word", "0").follow("transform", place);
    let word = move || word().say(at_ease(page, move || page.moment.track(), over, |over| over.word.1.clone()));
    let in_snapshot = Memo::new(move || row.with_some(|row| row.folded).map(|last| (last, grid.get())));
    let hit = svg("rect")
        .class("hit")
        .attr("x", "-6")
        .attr("y", "-3")
        .attr("width", whole(LEFT + WIDE * 40.0))
        .follow("height", move || whole(pitch.get() - 1.0))
        .attr("rx", "6");
    svg("g")
        .follow("class", class)
        .attr("role", "img")
        .follow("aria-label", name)
        .follow("transform", move || format!("translate(0 {})", whole(TOP + pitch.get() * n as f64)))
        .attr("data-fact", Fact::Server(id).to_string())
        .child(hit)
        .child(text("who", "2").text(id.to_string()))
        .child(text("what", "28").follow("class", move || note().0).say(move || note().1))
        .child(cells(row, grid))
        .child(line("applied", |over| over.applied.clone()))
        .slot(move || in_snapshot.get().map(|(last, grid)| folded(last, grid)))
        .child(line("hides", |over| over.hidden.clone()))
        .child(line("next", |over| over.next.clone()))
        .when(move || over.with(|over| !over.word.1.is_empty()), word)
}

/// Returns a text. While time runs, it changes only with the signal that `beat` reads.
fn at_ease<T: 'static>(page: Page, beat: impl Fn(), of: Memo<T>, said: fn(&T) -> Text) -> impl Fn() -> Text {
    move || {
        if !page.playing.get() {
            return of.with(said);
        }
        beat();
        of.with_untracked(said)
    }
}

/// Returns a text in a row.
pub(crate) fn text(class: &str, x: &str) -> El {
    svg("text").class(class).attr("x", x).attr("y", "18")
}

fn note(row: &Row) -> (&'static str, &'static str) {
    match (row.condition, row.role) {
        (Condition::Down, _) => ("what", "down"),
        (Condition::Paused, _) => ("what", "paused"),
        (_, RoleName::Leader) => ("what leads", "leads"),
        (_, RoleName::PreCandidate) => ("what stands", "pre-vote"),
        (_, RoleName::Candidate) => ("what stands", "candidate"),
        _ => ("what", ""),
    }
}

/// The marks above the cells of a row: the applied part, hidden entries, and the leader's `nextIndex` and `matchIndex`.
#[derive(Clone, PartialEq, Default)]
struct Over {
    applied: String,
    /// The sign for entries outside the visible part.
    hidden: String,
    next: String,
    /// The text of the next message, and its position.
    word: (i64, Text),
}

impl Over {
    fn of(row: &Row, grid: Grid) -> Over {
        let first = grid.first;
        let x_of = |index: u64| grid.x(index) as i64;
        let from = row.cells.first().map_or(first, |cell| cell.index);
        let until = row.cells.last().map_or(0, |cell| cell.index).min(row.applied);
        let mut over = Over::default();
        if until >= from {
            over.applied = format!("M{} 29H{}", x_of(from) + 3, x_of(until + 1) - 9);
        }
        // The edges of a stack of cells.
        if row.hides_earlier(first) {
            over.hidden = format!("M{} 3v21m-4 -18v15", LEFT as i64 - 4);
        }
        if row.last >= first + grid.count as u64 {
            over.hidden += &format!("M{} 3v21m4 -18v15", x_of(first + grid.count as u64) - 2);
        }
        if row.cells.is_empty() && row.hides_earlier(first) {
            over.word = (LEFT as i64 + 3, common::ends_at(row.last));
        }
        let end = end_of(row, first);
        let Some((next, matched)) = row.next.filter(|(next, _)| row.condition != Condition::Down || *next < end) else {
            return over;
        };
        // The next entry to send: an arrow in the free cell after the log, otherwise a bracket before the entry that
        // will be sent again. A closing bracket is after the last matching entry.
        let (free, shown, x) = (next >= end, next >= first, x_of(next));
        if matched >= first {
            over.next = format!("M{} 1v25m0 -25h-4m4 25h-4", x_of(matched + 1) - 3);
        }
        match (shown, free) {
            (true, true) => over.next.push_str(&format!("M{} 14h12m-5 -4l5 4l-5 4", x + 2)),
            (true, false) => over.next.push_str(&format!("M{} 1v25m0 -25h4m-4 25h4", x - 3)),
            _ => {}
        }
        if free && shown {
            // In the last narrow column, the index has no room. It stands above the column.
            let is_tight = grid.is_narrow() && next + 1 >= first + grid.count as u64;
            over.word = (x + 19, if is_tight { text!("next") } else { common::next(next) });
        }
        over
    }
}

/// The index after the last entry.
fn end_of(row: &Row, first: u64) -> u64 {
    let last = row.cells.last().map(|cell| cell.index).max(row.folded.map(|last| last.index.0));
    last.map_or(first, |last| last + 1)
}

/// The block that represents a snapshot, whatever its length (§7).
fn folded(last: Position, grid: Grid) -> El {
    let columns = last.index.0 + 1 - grid.first;
    let wide = grid.wide * columns as f64 - GAP;
    let words = if columns > 1 { format!("⬢ 1–{}", last.index) } else { "⬢".to_owned() };
    let edge = format!("M{} -1V{}", whole(wide + GAP / 2.0), whole(CELL + 1.0));
    svg("g")
        .class("cell folded")
        .attr("data-fact", Fact::Entry(last).to_string())
        .attr("transform", format!("translate({} 0)", whole(LEFT)))
        .child(svg("rect").attr("width", whole(wide)).attr("height", whole(CELL)).attr("rx", "6"))
        .child(text("cmd", "7").text(&words))
        .child(text("num", &whole(wide - 5.0)).text(last.term.to_string()))
        .child(svg("path").class("edge").attr("d", &edge))
}

fn row_name(row: &Row) -> Text {
    let listed = |seen: Text, more: Text| if more.is_empty() { seen } else { text!("{seen}, {more}", seen, more) };
    let folded = row.folded.map(|last| common::folded(last.index)).unwrap_or_default();
    let head = [note(row).1.into(), folded].into_iter().fold(row.id.into(), listed);
    let Some(entries) = row.cells.iter().map(entry_name).reduce(listed) else {
        let entries = if row.last == 0 { common::EMPTY_LOG.into() } else { common::ends_at(row.last) };
        return text!("{row}: {entries}", row = head, entries);
    };
    let committed = row.cells.iter().filter(|cell| cell.state == CellState::Committed).count();
    let known = common::known_of(committed, row.cells.len(), row.applied);
    let led = row.next.map(|(next, matched)| common::led(next, matched)).unwrap_or_default();
    text!("{row}: {entries}; {progress}", row = head, entries, progress = listed(known, led))
}

fn entry_name(cell: &Cell) -> Text {
    text!("{entry} of term {term}", entry = common::said(&cell.caption), term = cell.term)
}
