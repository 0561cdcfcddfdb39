//! The view of two runs side by side: their first difference, their metrics, their servers.

use leptos::prelude::*;
use raft_sim_engine::timeline::compare::{Difference, Measure, Owner, Unit, differences};
use raft_sim_explain::narration::line;
use raft_sim_picture::moment::sides;
use raft_sim_picture::{Arrangement, Moment, Picture, View, picture};
use raft_sim_scenario::text::Text;

use super::run_difference;
use super::text as says;
use super::view::{Compared, Desk};
use super::with_raft::{States, is_reported};
use crate::dom::element::{El, html};
use crate::dom::signal::Memo;
use crate::dom::widgets::spark;
use crate::scene::still::WidePicture;
use crate::scene::translated;
use crate::text::common;

/// The height of a server's row, which has room for three lines of words.
const ROW: f64 = 60.0;

/// The height around the rows of each group of a partition.
const AROUND: f64 = 72.0;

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

/// Shows the servers of both runs with their logs, and the table of their differences.
#[component]
pub fn BothClusters(desk: Desk) -> impl IntoView {
    let found = Memo::new(move || desk.read(found).flatten());
    let names = Memo::new(move || desk.read(|compared| compared.names.clone()).unwrap_or_default());
    let listed = move || Some(titled(says::DIFFERENCES, table(&names.get(), &found.get()?)));
    let pane = move |side: usize| {
        let name = move || translated(names.get()[side].clone());
        let drawn = move |width| {
            let found = found.get().unwrap_or_default();
            desk.read(|compared| logs(compared, side, &found, width)).unwrap_or_default()
        };
        let sentences = move || desk.read(|compared| sentences(compared, side)).unwrap_or_default();
        view! {
            <section aria-label=name>
                <h3>{name}</h3>
                <WidePicture picture=Box::new(drawn) sentences=Box::new(sentences) />
            </section>
        }
    };
    view! {
        <div>
            <div class="compare-panes">{pane(0)} {pane(1)}</div>
            {html("div").slot(listed).view()}
        </div>
    }
}

/// Returns the differences between the servers of both runs. Two protocols have none worth a list, because they have
/// other terms from their first election on.
fn found(compared: &Compared) -> Option<Vec<Difference>> {
    let [first, second] = compared.worlds();
    let mut found = (first.protocol() == second.protocol()).then(|| differences(first, second))?;
    found.retain(|found| compared.states.is_none() || is_reported(found));
    Some(found)
}

/// Returns the picture of one run, with a note beside each server that differs.
fn logs(compared: &Compared, side: usize, found: &[Difference], width: f64) -> Picture {
    let mut moment = Moment::of(compared.worlds()[side], compared.sides[side].records());
    moment.sites = &compared.sides[side].scenario().sites;
    let ids: Vec<_> = moment.servers.iter().map(|server| server.id).collect();
    let differing = ids.iter().filter(|id| found.iter().any(|found| found.of == Some(Owner::Server(**id))));
    let notes: Vec<_> = differing.map(|id| (*id, translated(says::DIFFERS.into()))).collect();
    let height = 30.0 + ROW * ids.len() as f64 + AROUND * sides(&moment.cuts, &ids).len() as f64;
    let mut view = View::new(width, height, Arrangement::Logs);
    (view.server_notes, view.translate) = (&notes, translated);
    picture(&moment, &view)
}

fn sentences(compared: &Compared, side: usize) -> Vec<Text> {
    let servers = Moment::of(compared.worlds()[side], &[]).servers;
    servers.iter().map(|server| common::server_with_log(&server.id.to_string(), server)).collect()
}

fn titled(title: &str, table: El) -> El {
    // If the table is wider than the page, the arrow keys scroll it.
    let scroll = html("div").class("scroll").attr("tabindex", "0").attr("role", "group").attr("aria-label", title);
    html("section").attr("aria-label", title).child(html("h3").text(title)).child(scroll.child(table))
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
