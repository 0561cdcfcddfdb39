//! A server and the end of its log in one line, for lists that compare several runs.

use super::{Cell, CellState, Row, tint};
use crate::dom::element::{El, html};
use crate::text::common;
use raft_sim_scenario::text;

/// Returns the role of a server and the end of its log in one line.
pub fn row_view(row: &Row, name: &str, term: u64, differences: &[&'static str]) -> El {
    let cell = |cell: &Cell| {
        let class = match cell.state {
            CellState::Committed => format!("entry t{}", tint(cell.term)),
            _ => format!("entry open t{}", tint(cell.term)),
        };
        let term = html("small").text(cell.term.to_string());
        html("span")
            .class(&class)
            .attr("title", format!("{}@{}", cell.index, cell.term))
            .text(&cell.caption)
            .child(term)
    };
    let role = common::role(row.role, row.condition);
    let differs =
        (!differences.is_empty()).then(|| html("small").class("differs").text(super::text::differs(differences)));
    html("li")
        .class(if differences.is_empty() { "" } else { "apart" })
        .child(html("b").verbatim(name))
        .child(html("small").text(text!("{role} · T{term}", role, term)))
        .child(html("span").class("entries").children(row.cells.iter().map(cell)))
        .maybe(differs)
}
