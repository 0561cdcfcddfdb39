//! The view of two runs side by side: their first difference, their metrics, their servers.

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_engine::timeline::compare::{Aspect, Difference, Measure, Owner, Unit, differences};
use raft_sim_engine::world::World;
use raft_sim_engine::world::kv_store::Operation;
use raft_sim_explain::narration::line;
use raft_sim_picture::moment::sides;
use raft_sim_picture::{Arrangement, Moment, Picture, View, picture};
use raft_sim_scenario::labels::Labelled;
use raft_sim_scenario::text::Text;

use super::desk::{Compared, Desk};
use super::run_difference;
use super::text as texts;
use super::with_raft::{States, is_reported};
use crate::dom::charts::Spark;
use crate::dom::flow::Anew;
use crate::drawing::hidden_setup::{IN_SETUP, is_in_setup};
use crate::drawing::still::WidePicture;
use crate::drawing::translated;
use crate::text::common;
use crate::text::language::t;

/// The height of a server's row, which has room for three lines of words.
const ROW: f64 = 60.0;

/// The height around the rows of each group of a partition.
const AROUND: f64 = 72.0;

/// The height of a ring, which leaves room for the logs on a laptop's screen.
const RING: f64 = 240.0;

/// The most differences between the servers in a list.
const MAX_FOUND: usize = 3;

/// The first difference between the runs. A screen reader announces it once, and not at every moment.
#[component]
pub fn FirstDivergence(desk: Desk) -> impl IntoView {
    let said = Memo::new(move |_| {
        desk.read(|Compared { names, pair, states, labels, .. }| {
            if let Some(states) = states {
                return of_states(names, states);
            }
            let Some(divergence) = pair.divergence() else {
                return (texts::same(pair.same(), common::moment(pair.now())), Vec::new());
            };
            if is_in_setup(divergence, &Labelled::new(pair.runs()[0].scenario().clone(), labels.clone())) {
                return (IN_SETUP.into(), Vec::new());
            }
            let first = names.iter().zip(&divergence.first).map(|(name, record)| {
                let words = record.as_ref().map_or_else(|| texts::SILENT.into(), |record| line(record).text);
                (name.clone(), words)
            });
            (texts::parts(divergence.same, common::moment(divergence.at)), first.collect())
        })
    });
    let item = |(name, words): (Text, Text)| {
        view! {
            <li>
                <b>{t(name)}</b>
                {t(": ")}
                {t(words)}
            </li>
        }
    };
    let list = move || {
        let (head, first) = said.get()?;
        Some(view! {
            <div>
                <p>{t(head)}</p>
                <ul>{first.into_iter().map(item).collect_view()}</ul>
            </div>
        })
    };
    view! {
        <div role="status">
            <Anew view=list />
        </div>
    }
}

/// Returns the first differences between the servers of two implementations.
fn of_states(names: &[Text; 2], States { until, found, .. }: &States) -> (Text, Vec<(Text, Text)>) {
    if found.is_empty() {
        return (texts::same_servers(common::moment(*until)), Vec::new());
    }
    let said = found.iter().take(MAX_FOUND).map(|difference| {
        let [first, second] = &difference.values;
        let name = format!("{} {}", t(texts::owner(difference.of)), t(texts::aspect(difference.aspect)));
        (Text::verbatim(name), texts::both(names, first, second))
    });
    (texts::servers_part(common::moment(*until)), said.collect())
}

/// The metrics of both runs and their differences.
#[component]
pub fn BothMetrics(desk: Desk) -> impl IntoView {
    let row = move |measure: Measure| {
        // A drawn story commits entries in no time, which gives no rate.
        let of =
            move |world: &World| measure.of(world).filter(|_| measure != Measure::Rate || world.now() > Time::ZERO);
        let values = move || desk.read(|compared| compared.worlds().map(of)).unwrap_or_default();
        view! { <VersusRow title=texts::measure(measure) unit=measure.unit() values /> }
    };
    view! {
        <VersusTable desk title=texts::NUMBERS>
            {Measure::ALL.map(row).collect_view()}
        </VersusTable>
    }
}

/// A table with a column for each run, and one for their difference. Its children are the rows.
#[component]
pub fn VersusTable(desk: Desk, title: &'static str, children: Children) -> impl IntoView {
    let name = move |side: usize| desk.read(|compared| compared.names[side].clone()).unwrap_or_default();
    view! {
        <TitledTable title>
            <table class="grid-table versus">
                <thead>
                    <tr>
                        <td />
                        <th scope="col">{move || t(name(0))}</th>
                        <th scope="col">{move || t(name(1))}</th>
                        <th scope="col">{t(texts::DIFFERENCE)}</th>
                    </tr>
                </thead>
                <tbody>{children()}</tbody>
            </table>
        </TitledTable>
    }
}

/// The row of a metric.
#[component]
pub fn VersusRow(
    #[prop(into)] title: Text,
    unit: Unit,
    values: impl Fn() -> [Option<u64>; 2] + Copy + Send + 'static,
) -> impl IntoView {
    let cell = move |side: usize| {
        view! {
            <td>
                {move || run_difference::shown(unit, values()[side])}
                <Spark d=move || run_difference::bars(values())[side].clone() />
            </td>
        }
    };
    view! {
        <tr>
            <th scope="row">{t(title)}</th>
            {cell(0)}
            {cell(1)}
            <td>{move || run_difference::difference(unit, values())}</td>
        </tr>
    }
}

/// The pictures of both runs.
#[component]
pub fn BothClusters(desk: Desk) -> impl IntoView {
    let pane = move |side: usize| {
        let name = move || translated(desk.read(|compared| compared.names[side].clone()).unwrap_or_default());
        view! {
            <section aria-label=name>
                <h3>{name}</h3>
                <RunPicture desk side arrangement=Arrangement::Rows />
            </section>
        }
    };
    view! { <div class="compare-panes">{pane(0)} {pane(1)}</div> }
}

/// The picture of one run. Its messages move while the runs play.
#[component]
pub fn RunPicture(desk: Desk, side: usize, arrangement: Arrangement) -> impl IntoView {
    let drawn = move |width| {
        let is_moving = desk.playing.get();
        let draw = |compared: &Compared| draw(compared, side, arrangement, width, is_moving);
        if arrangement == Arrangement::Logs {
            return desk.read(draw).unwrap_or_default();
        }
        desk.frame.track();
        desk.peek(draw).unwrap_or_default()
    };
    let sentences = move || desk.read(|compared| sentences(compared, side)).unwrap_or_default();
    view! { <WidePicture picture=Box::new(drawn) sentences=Box::new(sentences) /> }
}

/// The table of the differences between the servers of both runs.
#[component]
pub fn Differences(desk: Desk) -> impl IntoView {
    let found = Memo::new(move |_| desk.read(|compared| Some((compared.names.clone(), found(compared)?))).flatten());
    let listed = move || {
        let (names, found) = found.get()?;
        Some(view! {
            <TitledTable title=texts::DIFFERENCES>
                <DifferenceTable names found />
            </TitledTable>
        })
    };
    view! {
        <div>
            <Anew view=listed />
        </div>
    }
}

/// Returns the differences between the servers of both runs. Two protocols have none worth a list, because they have
/// other terms from their first election on.
fn found(compared: &Compared) -> Option<Vec<Difference>> {
    let [first, second] = compared.worlds();
    let mut found = (first.protocol() == second.protocol()).then(|| differences(first, second))?;
    found.retain(|found| compared.states.is_none() || is_reported(found));
    for Difference { aspect, values, .. } in &mut found {
        *values = values.each_ref().map(|value| without_fillers(*aspect, value));
    }
    found.retain(|Difference { aspect, values, .. }| *aspect == Aspect::Log || values[0] != values[1]);
    Some(found)
}

/// Returns a value without the writes that stand for drawn entries, of which the author has given only the term.
fn without_fillers(aspect: Aspect, value: &str) -> String {
    let filler = Operation::filler().to_string();
    let shown = match aspect {
        Aspect::Log => value.replace(&format!(" {filler}"), ""),
        Aspect::Store => value.split(' ').filter(|pair| *pair != filler).collect::<Vec<_>>().join(" "),
        Aspect::Answer if value.starts_with(&format!("{filler}:")) => String::new(),
        _ => value.into(),
    };
    if shown.is_empty() && !value.is_empty() { "–".into() } else { shown }
}

/// Returns the picture of one run. In rows, it has a note beside each server that differs.
fn draw(compared: &Compared, side: usize, arrangement: Arrangement, width: f64, is_moving: bool) -> Picture {
    let timeline = &compared.sides[side];
    let mut moment = Moment::of(timeline.run().world(), timeline.records());
    moment.read_labelled(timeline.scenario(), &compared.labels);
    if compared.sides.len() > 2 {
        // The modes write only a load, whose values mean nothing.
        moment.servers.iter_mut().for_each(|server| server.store = None);
        // They differ in their single messages, which a flow would hide.
        moment.is_heavy_load = false;
    }
    let ids: Vec<_> = moment.servers.iter().map(|server| server.id).collect();
    let found = (arrangement == Arrangement::Rows).then(|| found(compared)).flatten().unwrap_or_default();
    let differing = ids.iter().filter(|id| found.iter().any(|found| found.of == Some(Owner::Server(**id))));
    let notes: Vec<_> = differing.map(|id| (*id, translated(texts::DIFFERS.into()))).collect();
    let height = match arrangement {
        Arrangement::Ring => RING,
        Arrangement::Logs => 0.0,
        _ => 30.0 + ROW * ids.len() as f64 + AROUND * sides(&moment.cuts, &ids).len() as f64,
    };
    let mut view = View::new(width, height, arrangement);
    (view.server_notes, view.translate) = (&notes, translated);
    view.labels = &compared.labels;
    // A pause of the modes keeps the forms of their messages, which are many and alike.
    (view.has_wide_lane, view.is_moving) = (true, is_moving || arrangement == Arrangement::Ring);
    view.has_key = arrangement == Arrangement::Rows;
    picture(&moment, &view)
}

fn sentences(compared: &Compared, side: usize) -> Vec<Text> {
    let servers = Moment::of(compared.sides[side].run().world(), &[]).servers;
    servers.iter().map(|server| common::server_with_log(&compared.labels.name(server.id), server)).collect()
}

/// A table under its title.
#[component]
fn TitledTable(title: &'static str, children: Children) -> impl IntoView {
    view! {
        <section aria-label=t(title)>
            <h3>{t(title)}</h3>
            // If the table is wider than the page, the arrow keys scroll it.
            <div class="scroll" tabindex="0" role="group" aria-label=t(title)>
                {children()}
            </div>
        </section>
    }
}

/// The differences between the servers of both runs.
#[component]
fn DifferenceTable(names: [Text; 2], found: Vec<Difference>) -> impl IntoView {
    if found.is_empty() {
        return view! { <p>{t(texts::NONE)}</p> }.into_any();
    }
    let row = |Difference { of, aspect, values }| {
        // Only a verbatim `S1` gets the name of its server.
        let is_server = matches!(aspect, Aspect::Leader | Aspect::Vote);
        let values = values.map(|value| if is_server { Text::verbatim(value) } else { Text::from(value) });
        view! {
            <tr>
                <th scope="row">{t(texts::owner(of))} " " {t(texts::aspect(aspect))}</th>
                {values.map(|value| view! { <td>{t(value)}</td> }).collect_view()}
            </tr>
        }
    };
    view! {
        <table class="grid-table">
            <thead>
                <tr>
                    <td />
                    {names.map(|name| view! { <th scope="col">{t(name)}</th> }).collect_view()}
                </tr>
            </thead>
            <tbody>{found.into_iter().map(row).collect_view()}</tbody>
        </table>
    }
    .into_any()
}
