//! The choice of two texts in the results of a class, and these texts beside each other.

use super::Class;
use super::beside::{Pair, beside};
use super::text as says;
use super::view::class;
use crate::dom::element::{El, html};
use crate::dom::signal::RwSignal;
use crate::dom::widgets::text_button;
use crate::dom::{browser, scheduler};
use crate::state::toggle;

/// The chosen rows, and whether the page shows their texts.
#[derive(Clone, Copy)]
pub struct Choice {
    /// At most two rows, in the order of selection.
    rows: RwSignal<Vec<usize>>,
    open: RwSignal<bool>,
}

impl Choice {
    /// Creates an empty choice.
    pub fn new() -> Choice {
        Choice { rows: RwSignal::default(), open: RwSignal::new(false) }
    }

    /// Returns true if the texts replace the table.
    pub fn is_open(self) -> bool {
        self.open.get()
    }

    /// Returns the button that selects a row. A third row replaces the first one.
    pub fn button(self, row: usize, name: &str) -> El {
        let change = move || {
            self.rows.update(|rows| {
                toggle(rows, row);
                rows.drain(..rows.len().saturating_sub(2));
            })
        };
        text_button("⇆", change)
            .class("small")
            .attr("id", id(row))
            .attr("aria-label", says::choose(name))
            .truth("aria-pressed", move || self.rows.with(|rows| rows.contains(&row)))
    }

    fn close(self) {
        self.open.set(false);
        // The focus brings the row back into view.
        if let Some(row) = self.rows.with_untracked(|rows| rows.last().copied()) {
            scheduler::soon(move || browser::focus(&id(row)));
        }
    }
}

fn id(row: usize) -> String {
    format!("compare-{row}")
}

/// Returns the bar with the chosen names, and the texts when they are open.
pub fn texts(choice: Choice) -> El {
    let names = move || choice.rows.with(|rows| names(rows).join(" · "));
    let label = move || if choice.rows.with(|rows| rows.len() == 2) { says::BOTH } else { says::WITH_EXERCISE };
    let bar = move || {
        html("div")
            .class("chosen-texts")
            .child(html("b").attr("role", "status").say(move || raft_sim_scenario::text::Text::verbatim(names())))
            .child(html("button").class("primary").click(move || choice.open.set(true)).say(label))
    };
    let has_choice = move || !choice.is_open() && choice.rows.with(|rows| !rows.is_empty());
    html("div").class("beside").when(has_choice, bar).when(move || choice.is_open(), move || side_by_side(choice))
}

/// Returns the names of rows.
fn names(rows: &[usize]) -> Vec<String> {
    class().with_untracked(|class| {
        let name = |row: &usize| class.as_ref().map(|class| class.name(*row)).unwrap_or_default();
        rows.iter().map(name).collect()
    })
}

fn side_by_side(choice: Choice) -> El {
    let rows = choice.rows.get_untracked();
    let mut columns: Vec<Option<usize>> = rows.iter().copied().map(Some).collect();
    if columns.len() < 2 {
        columns.insert(0, None);
    }
    let text = |row: Option<usize>| {
        class().with_untracked(|class| class.as_ref().map(|class: &Class| class.text(row)).unwrap_or_default())
    };
    let [first, second] = [0, 1].map(|side| text(columns[side]));
    let pairs = beside(&first, &second);
    let different = pairs.iter().filter(|[left, right]| left != right).count();
    let head = |row: &Option<usize>| match row {
        Some(row) => html("th").attr("scope", "col").verbatim(&names(&[*row]).concat()),
        None => html("th").attr("scope", "col").text(says::THE_EXERCISE),
    };
    let sign = html("th").attr("scope", "col").child(html("span").class("unseen").text(says::DIFFERS));
    let table = html("table")
        .child(html("thead").child(html("tr").child(sign).children(columns.iter().map(head))))
        .child(html("tbody").children(pairs.iter().map(line)));
    html("div")
        .child(text_button(says::BACK, move || choice.close()).attr("id", "back-to-results"))
        .child(html("p").attr("role", "status").text(says::different(different)))
        .child(html("div").class("texts").child(table))
}

/// Returns the row of a pair of lines. A different row has a sign.
fn line(pair: &Pair) -> El {
    let is_different = pair[0] != pair[1];
    let cell = |line: &Option<&str>| match line {
        Some(line) => html("td").verbatim(line),
        None => html("td").class("lacks"),
    };
    let row = if is_different { html("tr").class("changed") } else { html("tr") };
    row.child(html("td").text(if is_different { "≠" } else { "" })).children(pair.iter().map(cell))
}
