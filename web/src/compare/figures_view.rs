//! The first difference of two runs, and the folded part: their metrics and their servers.

use leptos::prelude::*;
use raft_sim_engine::metrics::seeds::{NEXT_COMMIT, OF_PROTOCOLS, Sample, WRITE_LATENCIES};
use raft_sim_engine::timeline::compare::{Aspect, Difference, Knob, Measure, Unit};
use raft_sim_engine::world::World;
use raft_sim_explain::narration::line;
use raft_sim_scenario::labels::Labelled;
use raft_sim_scenario::text::Text;

use super::comparison::Comparison;
use super::desk::Desk;
use super::run_difference::{self, row, unit_of};
use super::seeds_view::ManySeeds;
use super::text as texts;
use crate::dom::flow::Anew;
use crate::drawing::hidden_setup::{IN_SETUP, is_in_setup};
use crate::text::common::moment;
use crate::text::language::t;

/// The most differences between two implementations in a list.
const MAX_FOUND: usize = 3;

/// The first difference. Under load and between protocols it says little, so there it waits for its button.
#[component]
pub fn FirstDifference(desk: Desk) -> impl IntoView {
    let said = Memo::new(move |_| {
        desk.read(|comparison| {
            let says_little = comparison.has_load() || comparison.pairing.varies(Knob::PROTOCOL);
            let at = comparison.first_difference()?;
            (comparison.at == at || !says_little).then(|| first_difference(comparison))
        })
    });
    let list = move || {
        let (head, items) = said.get()?;
        let items = items.into_iter().map(|item| view! { <li>{t(item)}</li> });
        Some(view! {
            <div>
                <p>{t(head)}</p>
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
fn first_difference(Comparison { sides, pair, states, labels, .. }: &Comparison) -> (Text, Vec<Text>) {
    if let Some(states) = states {
        return (Text::default(), states.found.iter().take(MAX_FOUND).map(|found| texts::both(sides, found)).collect());
    }
    let story = Labelled::new(pair.runs()[0].scenario().clone(), labels.clone());
    let Some(divergence) = pair.divergence().filter(|divergence| !is_in_setup(divergence, &story)) else {
        return (IN_SETUP.into(), Vec::new());
    };
    let events = sides.iter().zip(&divergence.first);
    let events = events.map(|(side, record)| texts::event(side, record.as_ref().map(|record| line(record).text)));
    (texts::parts(divergence.same, moment(divergence.at)), events.collect())
}

/// The folded part.
#[component]
pub fn MoreFigures(desk: Desk) -> impl IntoView {
    let is_of_protocols = desk.peek(|comparison| comparison.pairing.varies(Knob::PROTOCOL));
    let metrics = Memo::new(move |_| desk.read(metrics));
    let differences = Memo::new(move |_| Some(desk.read(run_difference::of_servers)?.into_iter().map(cells).collect()));
    view! {
        <div class="compare-both">
            <Anew view=move || view! { <FigureTable desk title=texts::NUMBERS rows=metrics.get() /> } />
            {is_of_protocols.then(|| view! { <ManySeeds desk /> })}
            <Anew view=move || {
                differences.get().map(|rows| view! { <FigureTable desk title=texts::DIFFERENCES rows /> })
            } />
        </div>
    }
}

/// Returns the rows of the metrics at the end of the runs.
fn metrics(comparison: &Comparison) -> Vec<Vec<Text>> {
    let worlds: Vec<&World> = comparison.sides.iter().map(|side| side.last_world()).collect();
    let each = |of: &dyn Fn(&World) -> Option<u64>| worlds.iter().map(|world| of(world)).collect::<Vec<_>>();
    if !comparison.pairing.varies(Knob::PROTOCOL) {
        let of = |measure: Measure| row(texts::measure(measure), measure.unit(), &each(&|world| measure.of(world)));
        let mut rows = write_latencies(comparison, texts::WRITE_LATENCIES);
        rows.extend(Measure::ALL.map(of));
        return rows;
    }
    let samples: Vec<Sample> = worlds.iter().map(|world| Sample::of(world)).collect();
    let mut rows = write_latencies(comparison, WRITE_LATENCIES.map(|measure| measure.title));
    for measure in OF_PROTOCOLS.iter() {
        rows.push(row(measure.title, unit_of(measure.unit), &samples.iter().map(measure.of).collect::<Vec<_>>()));
    }
    rows.push(row(
        NEXT_COMMIT.title,
        Unit::Time,
        &each(&|world| Some(world.metrics().longest_until_commit(world.now()).0)),
    ));
    rows
}

/// Returns the rows of a load's median and p99. They cover the same time as the result and the charts.
fn write_latencies(comparison: &Comparison, [p50_title, p99_title]: [&'static str; 2]) -> Vec<Vec<Text>> {
    if !comparison.has_load() {
        return Vec::new();
    }
    let writes = comparison.writes();
    let medians = Vec::from_iter(writes.iter().map(|writes| writes.median.map(|time| time.0)));
    let p99s = Vec::from_iter(writes.iter().map(|writes| writes.p99.map(|time| time.0)));
    vec![row(p50_title, Unit::Time, &medians), row(p99_title, Unit::Time, &p99s)]
}

fn cells(Difference { of, aspect, values }: Difference) -> Vec<Text> {
    // Only a verbatim `S1` gets the name of its server.
    let is_server = matches!(aspect, Aspect::Leader | Aspect::Vote);
    let values = values.map(|value| if is_server { Text::verbatim(value) } else { Text::from(value) });
    [texts::property(of, aspect)].into_iter().chain(values).collect()
}

/// A table with a column for each run. A row starts with its title, and can end with the difference of its values.
#[component]
pub fn FigureTable(desk: Desk, title: &'static str, rows: Vec<Vec<Text>>) -> impl IntoView {
    let mut heads: Vec<Text> = desk.peek(|all| all.sides.iter().map(|side| side.name.title.clone()).collect());
    let is_empty = rows.is_empty();
    if rows.first().is_some_and(|row| row.len() > 1 + heads.len()) {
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
        <section aria-label=t(title)>
            <h4>{t(title)}</h4>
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
