//! The first difference of two runs, and the tables under *More figures*: their metrics and their servers.

use leptos::prelude::*;
use raft_sim_engine::metrics::seeds::{OF_PROTOCOLS, Sample};
use raft_sim_engine::timeline::compare::{Aspect, Difference, Knob, Measure, Unit};
use raft_sim_engine::world::World;
use raft_sim_explain::narration::line;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;

use super::comparison::Comparison;
use super::player::Player;
use super::run_difference::{self, row, unit_of};
use super::seeds_view::ManySeeds;
use super::text as texts;
use crate::dom::flow::Anew;
use crate::drawing::hidden_setup::{IN_SETUP, is_in_setup};
use crate::text::common::moment;
use crate::text::language::t;

/// The maximum number of listed differences between the servers of two implementations.
const MAX_LISTED: usize = 3;

/// The first difference. Under load and between protocols it says little, so there it appears only while the clock is
/// at its time.
#[component]
pub fn FirstDifference(player: Player) -> impl IntoView {
    let description = Memo::new(move |_| {
        player.read(|comparison| {
            let says_little = comparison.has_load() || comparison.pairing.varies(Knob::PROTOCOL);
            let is_now = comparison.at == comparison.first_difference()?;
            (is_now || !says_little).then(|| describe_first_difference(comparison))
        })
    });

    let list = move || {
        let (heading, items) = description.get()?;
        let items = items.into_iter().map(|item| view! { <li>{t(item)}</li> });
        Some(view! {
            <div>
                <p>{t(heading)}</p>
                <ul>{items.collect_view()}</ul>
            </div>
        })
    };

    view! {
        <div class="compare-difference" role="status">
            <Anew view=list />
        </div>
    }
}

/// Returns a heading, and what happens in each run or to each server.
fn describe_first_difference(comparison: &Comparison) -> (Text, Vec<Text>) {
    let Comparison { sides, pair, server_search, labels, .. } = comparison;
    if let Some(search) = server_search {
        let listed = search.found.iter().take(MAX_LISTED);
        return (Text::default(), listed.map(|difference| texts::both_values(sides, difference)).collect());
    }

    let story = Scenario { labels: labels.clone(), ..Scenario::clone(pair.runs()[0].scenario()) }.into();
    let Some(divergence) = pair.divergence().filter(|divergence| !is_in_setup(divergence, &story)) else {
        return (IN_SETUP.into(), Vec::new());
    };

    let mut events = Vec::new();
    for (side, record) in sides.iter().zip(&divergence.first) {
        events.push(texts::event(side, record.as_ref().map(|record| line(record).text)));
    }
    (texts::identical_until(divergence.same, moment(divergence.at)), events)
}

/// The metrics at the end of the runs, and the differences between their servers at the common clock.
#[component]
pub fn MoreFigures(player: Player) -> impl IntoView {
    let is_of_protocols = player.peek(|comparison| comparison.pairing.varies(Knob::PROTOCOL));
    let metric_rows = if is_of_protocols { protocol_metrics } else { general_metrics };
    let metrics = Memo::new(move |_| player.read(metric_rows));
    let writes = Memo::new(move |_| player.read(write_metrics));
    let differences = Memo::new(move |_| {
        let differences = player.read(run_difference::of_servers)?;
        Some(differences.into_iter().map(difference_row).collect())
    });

    let writes_table = move || writes.get().map(|(title, rows)| view! { <FigureTable player title rows /> });
    let metrics_table = move || view! { <FigureTable player title=texts::METRICS rows=metrics.get() /> };
    let differences_table =
        move || differences.get().map(|rows| view! { <FigureTable player title=texts::DIFFERENCES rows /> });

    view! {
        <div class="compare-both">
            <Anew view=writes_table />
            <Anew view=metrics_table />
            {is_of_protocols.then(|| view! { <ManySeeds player /> })}
            <Anew view=differences_table />
        </div>
    }
}

/// Returns the rows of the metrics for any comparison but that of the two protocols.
fn general_metrics(comparison: &Comparison) -> Vec<Vec<Text>> {
    // The rate of a whole run would include the time before its load.
    let is_listed = |measure: &Measure| *measure != Measure::Rate || !comparison.has_load();

    let mut rows = Vec::new();
    for measure in Measure::ALL.into_iter().filter(is_listed) {
        let values = measure_each_run(comparison, &|world| measure.of(world));
        rows.push(row(texts::measure(measure), measure.unit(), &values));
    }
    rows
}

/// Returns the rows of the metrics that compare Raft with Multi-Paxos.
fn protocol_metrics(comparison: &Comparison) -> Vec<Vec<Text>> {
    let mut rows = Vec::new();
    let samples: Vec<Sample> = comparison.sides.iter().map(|side| Sample::of(side.last_world())).collect();
    for measure in OF_PROTOCOLS.iter() {
        let values: Vec<_> = samples.iter().map(measure.of).collect();
        rows.push(row(measure.title, unit_of(measure.unit), &values));
    }
    rows
}

fn measure_each_run(comparison: &Comparison, measure: &dyn Fn(&World) -> Option<u64>) -> Vec<Option<u64>> {
    comparison.sides.iter().map(|side| measure(side.last_world())).collect()
}

/// Returns the heading and the rows of a load's figures. They cover the same time as the result and the charts.
fn write_metrics(comparison: &Comparison) -> Option<(Text, Vec<Vec<Text>>)> {
    if !comparison.has_load() {
        return None;
    }

    let writes = comparison.writes();
    let rates =
        Vec::from_iter(comparison.sides.iter().zip(&writes).map(|(side, writes)| Some(side.throughput(writes))));
    let medians = Vec::from_iter(writes.iter().map(|writes| writes.median.map(|time| time.0)));
    let p99s = Vec::from_iter(writes.iter().map(|writes| writes.p99.map(|time| time.0)));

    let [p50_title, p99_title] = texts::WRITE_LATENCIES;
    let rows = vec![
        row(texts::measure(Measure::Rate), Unit::Rate, &rates),
        row(p50_title, Unit::Time, &medians),
        row(p99_title, Unit::Time, &p99s),
    ];
    Some((texts::writes_since(comparison.writes_from()), rows))
}

fn difference_row(Difference { of, aspect, values }: Difference) -> Vec<Text> {
    // Only a verbatim `S1` gets the name of its server.
    let is_server = matches!(aspect, Aspect::Leader | Aspect::Vote);
    let values = values.map(|value| if is_server { Text::verbatim(value) } else { Text::from(value) });
    [texts::property(of, aspect)].into_iter().chain(values).collect()
}

/// A table with a column for each run. A row starts with its title, and can end with the difference of its values.
#[component]
pub fn FigureTable(player: Player, #[prop(into)] title: Text, rows: Vec<Vec<Text>>) -> impl IntoView {
    let is_empty = rows.is_empty();
    let mut heads: Vec<Text> =
        player.peek(|comparison| comparison.sides.iter().map(|side| side.name.title.clone()).collect());
    let has_difference_column = rows.first().is_some_and(|row| row.len() > 1 + heads.len());
    if has_difference_column {
        heads.push(texts::DIFFERENCE.into());
    }

    let row = |cells: Vec<Text>| {
        view! {
            <tr>
                <th scope="row">{t(&cells[0])}</th>
                {cells[1..].iter().map(|cell| view! { <td>{t(cell)}</td> }).collect_view()}
            </tr>
        }
    };

    view! {
        <section aria-label=t(&title)>
            <h4>{t(&title)}</h4>
            {is_empty.then(|| view! { <p>{t(texts::NONE)}</p> })}
            <table class="grid-table versus" hidden=is_empty>
                <thead>
                    <tr>
                        <td />
                        {heads.into_iter().map(|head| view! { <th scope="col">{t(head)}</th> }).collect_view()}
                    </tr>
                </thead>
                <tbody>{rows.into_iter().map(row).collect_view()}</tbody>
            </table>
        </section>
    }
}
