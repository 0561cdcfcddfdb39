//! The card above the picture for a problem of real clusters: the run with the fix, and a form for the numbers of the reader's
//! own cluster. The runs with these numbers go on in slices after each frame.

use std::cell::Cell;

use leptos::prelude::*;
use raft_core::Time;
use raft_library::forecast::{Cluster, Forecast, Summary};
use raft_library::scenarios;
use raft_sim_engine::share_link::{View, encode};
use raft_sim_scenario::text::Text;

use super::own_cluster_text as words;
use crate::dom::element::{El, html};
use crate::dom::scheduler;
use crate::dom::scheduler::Job;
use crate::dom::signal::RwSignal;
use crate::dom::widgets::{close_button, expander, labelled, number, outer_link, text_button};
use crate::state::app_state::Page;
use crate::state::layout::Layout;
use crate::state::progress::Study;
use crate::state::tasks::Task;

thread_local! {
    /// The numbers that the reader has typed, or that were in the reader's log. They stay when another scenario opens.
    static NUMBERS: Cell<Option<Cluster>> = const { Cell::new(None) };
}

/// The runs with the numbers of the form. After a change, older runs end.
static RUNS: Job = Job::idle();

/// The results so far.
#[derive(Clone, PartialEq, Default)]
struct ForecastResults {
    percent: usize,
    summaries: Vec<Summary>,
}

/// Takes the numbers from a log, if it contains any.
pub fn read_log(text: &str) {
    if let Some(cluster) = Cluster::from_log(text) {
        NUMBERS.set(Some(cluster));
    }
}

/// Returns the card, if the scenario has a run with a fix. The form is closed at first, unless it has room and knows
/// numbers of the reader.
pub fn card(page: Page, study: Study) -> Option<El> {
    if page.embed || study.lesson.is_some() || scenarios::fix_of(study.name).is_none() {
        return None;
    }
    let (is_open, is_closed) =
        (RwSignal::new(page.layout.get_untracked() == Layout::Answer && NUMBERS.get().is_some()), RwSignal::new(false));
    let compare = text_button(words::FIX, move || _ = page.dispatch(Task::CompareBranch(Some(0)))).class("small");
    let toggle = expander(words::NUMBERS, is_open).class("small").attr("id", "own-numbers");
    let close = close_button(words::CLOSE, move || is_closed.set(true));
    let head =
        html("div").class("lesson-head").child(html("h2").text(words::TITLE)).child(compare).child(toggle).child(close);
    let card = html("section").class("lesson").flag("hidden", move || is_closed.get()).attr("aria-label", words::TITLE);
    Some(card.child(head).when(move || is_open.get(), form))
}

/// The fields, and the results below them.
fn form() -> El {
    let numbers = RwSignal::new(NUMBERS.get().unwrap_or_default());
    let known = RwSignal::new(ForecastResults::default());
    Effect::new(move |_| {
        let numbers = numbers.get();
        NUMBERS.set(Some(numbers));
        // The results of other numbers would mislead.
        known.set(ForecastResults::default());
        begin(Forecast::of(numbers), known);
    });
    on_cleanup(|| RUNS.end());
    let field = |place: usize| {
        let set = move |value: u64| {
            // A number outside the valid range becomes the nearest valid one, and the field shows it.
            numbers.update(|numbers| *numbers = changed(*numbers, place, value).valid());
        };
        let input = number("60000", words::FIELDS[place], set);
        let input = input.prop("value", move || value(numbers.get(), place).to_string().into());
        labelled(words::FIELDS[place], input)
    };
    let item = move |summary: &Summary| {
        let numbers = numbers.get_untracked();
        let link = encode(&numbers.scenario(summary.fault, summary.seed), &View::default());
        let open = outer_link(&link).text(words::OPEN);
        html("li").text(words::result(numbers.numbers, summary)).text(" ").child(open)
    };
    let results = move || Some(html("ul").children(known.get().summaries.iter().map(item)));
    let progress = move || match known.get().percent {
        100 => Text::default(),
        percent => words::progress(percent),
    };
    html("div")
        .class("own-cluster")
        .child(html("div").class("hunt-form").children((0..words::FIELDS.len()).map(field)))
        .slot(results)
        .child(html("p").attr("role", "status").say(progress))
        .slot(move || Some(settings(numbers)))
        .child(html("p").class("why").text(words::ABOUT))
}

/// Returns the settings of etcd for this cluster, and the button that tries them.
fn settings(numbers: RwSignal<Cluster>) -> El {
    let fitting = numbers.get().with_settings_for_etcd();
    let apply = move || text_button(words::TRY, move || numbers.set(fitting)).class("small");
    html("p").text(words::settings(fitting.numbers)).text(" ").maybe((numbers.get() != fitting).then(apply))
}

/// A slice of the runs after every frame.
fn begin(mut runs: Forecast, known: RwSignal<ForecastResults>) {
    /// The number of events between two checks of the time. They take less than a millisecond.
    const EVENTS: usize = 100;
    RUNS.start(move || {
        let over = scheduler::work(|| runs.go(EVENTS), |over| !over);
        known.set_if_new(ForecastResults { percent: runs.percent(), summaries: runs.summaries() });
        over
    });
}

/// Returns the number of a field: a count, or milliseconds.
fn value(mut cluster: Cluster, place: usize) -> u64 {
    match place {
        0 => cluster.numbers.servers,
        1 => cluster.numbers.sites,
        _ => time(&mut cluster, place).0 / 1_000,
    }
}

fn changed(mut cluster: Cluster, place: usize, value: u64) -> Cluster {
    match place {
        0 => cluster.numbers.servers = value,
        1 => cluster.numbers.sites = value,
        _ => *time(&mut cluster, place) = Time::millis(value.min(60_000)),
    }
    cluster
}

/// Returns the time of a field.
fn time(cluster: &mut Cluster, place: usize) -> &mut Time {
    let numbers = &mut cluster.numbers;
    match place {
        2 => &mut numbers.round_trip,
        3 => &mut numbers.disk_write,
        4 => &mut cluster.disk_stall,
        5 => &mut numbers.heartbeat,
        _ => &mut numbers.election_timeout,
    }
}
