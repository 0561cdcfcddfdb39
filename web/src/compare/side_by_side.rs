//! The view of two runs side by side: their first difference, their metrics, their servers.

use raft_sim_engine::timeline::compare::{Difference, Measure, Owner, Unit, differences};
use raft_sim_engine::world::World;
use raft_sim_explain::narration::line;
use raft_sim_scenario::text::Text;

use super::run_difference;
use super::text as says;
use super::view::{Compared, Desk};
use super::with_raft::{States, is_reported};
use crate::dom::element::{El, html};
use crate::dom::signal::Memo;
use crate::dom::widgets::spark;
use crate::scene::Logs;
use crate::scene::log_row::row_view;
use crate::text::common;

/// The number of visible entries of each log. These are the last entries.
const COLUMNS: usize = 12;

/// The most differences between the servers in a list.
const MOST_FOUND: usize = 3;

/// The first difference between the runs. A screen reader announces it once, and not at every moment.
pub fn divergence(desk: Desk) -> El {
    let said = Memo::new(move || {
        desk.read(|Compared { names, pair, states, .. }| {
            if let Some(states) = states {
                return of_states(names, states);
            }
            let Some(divergence) = pair.divergence() else {
                return (says::same(pair.same(), common::moment(pair.now())), Vec::new());
            };
            let first = names.iter().zip(&divergence.first).map(|(name, record)| {
                let words = record.as_ref().map_or_else(|| says::SILENT.into(), |record| line(record).text);
                (name.clone(), words)
            });
            (says::parts(divergence.same, common::moment(divergence.at)), first.collect())
        })
    });
    html("div").attr("role", "status").slot(move || {
        let (head, first) = said.get()?;
        let item = |(name, words): &(Text, Text)| html("li").child(html("b").text(name)).text(": ").text(words);
        Some(html("div").child(html("p").text(&head)).child(html("ul").children(first.iter().map(item))))
    })
}

/// Returns the first differences between the servers of two implementations.
fn of_states(names: &[Text; 2], States { until, found, .. }: &States) -> (Text, Vec<(Text, Text)>) {
    if found.is_empty() {
        return (says::same_servers(common::moment(*until)), Vec::new());
    }
    let said = found.iter().take(MOST_FOUND).map(|difference| {
        let [first, second] = &difference.values;
        let name = format!("{} {}", says::owner(difference.of), says::aspect(difference.aspect));
        (Text::verbatim(name), says::both(names, first, second))
    });
    (says::servers_part(common::moment(*until)), said.collect())
}

/// Returns the metrics of both runs and their differences.
pub fn numbers(desk: Desk) -> El {
    let values = move |measure: Measure| {
        desk.read(|compared| compared.worlds().map(|world| measure.of(world))).unwrap_or_default()
    };
    let row = |measure: Measure| versus_row(says::measure(measure).into(), measure.unit(), move || values(measure));
    versus(desk, says::NUMBERS, Measure::ALL.map(row).into())
}

/// Returns a table with a column for each run, and one for their difference.
pub(super) fn versus(desk: Desk, title: &str, rows: Vec<El>) -> El {
    let name = move |side: usize| move || desk.read(|compared| compared.names[side].clone()).unwrap_or_default();
    let head = |text: El| text.attr("scope", "col");
    let heads = html("tr")
        .child(html("td"))
        .child(head(html("th").say(name(0))))
        .child(head(html("th").say(name(1))))
        .child(head(html("th").text(says::DIFFERENCE)));
    let body = html("tbody").children(rows);
    titled(title, html("table").class("grid-table versus").child(html("thead").child(heads)).child(body))
}

/// Returns the row of a metric.
pub(super) fn versus_row(title: Text, unit: Unit, values: impl Fn() -> [Option<u64>; 2] + Copy + 'static) -> El {
    let cell = |side: usize| {
        let bar = spark(move || run_difference::bars(values())[side].clone());
        html("td").say(move || run_difference::shown(unit, values()[side])).child(bar)
    };
    html("tr")
        .child(html("th").attr("scope", "row").text(title))
        .child(cell(0))
        .child(cell(1))
        .child(html("td").say(move || run_difference::difference(unit, values())))
}

/// Returns the servers of both runs with their differences marked.
pub fn panes(compared: &Compared) -> El {
    let [first, second] = compared.worlds();
    // Two protocols have other terms from their first election on, so every server would be marked.
    let is_one_protocol = first.protocol() == second.protocol();
    let mut found = if is_one_protocol { differences(first, second) } else { Vec::new() };
    found.retain(|found| compared.states.is_none() || is_reported(found));
    let panes = compared.names.iter().zip([first, second]).map(|(name, world)| pane(name, world, &found));
    html("div")
        .child(html("div").class("compare-panes").children(panes))
        .maybe(is_one_protocol.then(|| titled(says::DIFFERENCES, table(&compared.names, &found))))
}

fn titled(title: &str, table: El) -> El {
    // If the table is wider than the page, the arrow keys scroll it.
    let scroll = html("div").class("scroll").attr("tabindex", "0").attr("role", "group").attr("aria-label", title);
    html("section").attr("aria-label", title).child(html("h3").text(title)).child(scroll.child(table))
}

fn pane(name: &Text, world: &World, found: &[Difference]) -> El {
    let logs = Logs::of(world, COLUMNS, None);
    let rows = logs.rows.iter().map(|row| {
        let of = Some(Owner::Server(row.id));
        let aspects = found.iter().filter(|difference| difference.of == of);
        let aspects: Vec<&str> = aspects.map(|difference| says::aspect(difference.aspect)).collect();
        let term = world.server(row.id).map_or(0, |server| server.term().0);
        row_view(row, &row.id.to_string(), term, &aspects)
    });
    html("section").attr("aria-label", name).child(html("h3").text(name)).child(html("ul").children(rows))
}

fn table(names: &[Text; 2], found: &[Difference]) -> El {
    if found.is_empty() {
        return html("p").text(says::NONE);
    }
    let heads = names.iter().map(|name| html("th").attr("scope", "col").text(name));
    let row = |difference: &Difference| {
        let head = format!("{} {}", says::owner(difference.of), says::aspect(difference.aspect));
        let head = html("th").attr("scope", "row").text(&head);
        html("tr").child(head).children(difference.values.iter().map(|value| html("td").text(value)))
    };
    let head = html("thead").child(html("tr").child(html("td")).children(heads));
    html("table").class("grid-table").child(head).child(html("tbody").children(found.iter().map(row)))
}
