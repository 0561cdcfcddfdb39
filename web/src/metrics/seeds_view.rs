//! The same scenario with many seeds: a table and a histogram whose values open the runs. The runs continue in slices
//! after each frame, also while another panel is open.

use raft_core::Time;
use raft_sim_engine::metrics::seeds::{MEASURES, Measure, Plan, Samples, csv};
use raft_sim_engine::share_link::{View, encode};
use raft_sim_scenario as scenario;
use raft_sim_scenario::text::Text;

use super::seeds::{BARS, Bar, Comparison, bars};
use super::text as says;
use crate::dom::element::{El, html};
use crate::dom::scheduler::Job;
use crate::dom::signal::{Memo, RwSignal};
use crate::dom::widgets::{labelled, option, row, save_file, table, text_button};
use crate::dom::{browser, scheduler, widgets};
use crate::state::app_state::Page;
use crate::state::playback::Playback;

/// The numbers of runs to choose from.
const COUNTS: [u64; 3] = [100, 300, 1_000];

/// The events between two looks at the clock.
const EVENTS: usize = 100;

thread_local! {
    /// The runs. They stay while the reader opens one of them.
    static KNOWN: RwSignal<Option<Comparison>> = RwSignal::lasting(None);
}

/// The running comparison: a new one ends the old one.
static RUNS: Job = Job::idle();

fn known() -> RwSignal<Option<Comparison>> {
    KNOWN.with(|known| *known)
}

// ---- The runs ----------------------------------------------------------------------------------------

fn begin(page: Page, count: u64) {
    let until = page.now();
    let text = page.read(|playback| scenario::format(playback.scenario()));
    // The lines of problems are those of the text that the editor shows.
    let Ok(parsed) = scenario::parse(&text) else { return };
    let plan = Plan::new(parsed, Time::ZERO, Some(until));
    known().set(Some(Comparison::new(plan.clone(), until, count)));
    let mut runs = Samples::new(plan, 0..count);
    RUNS.start(move || go_on(&mut runs));
}

fn end() {
    RUNS.end();
    known().update(|known| {
        if let Some(known) = known {
            known.is_running = false;
        }
    });
}

/// Executes a slice of the runs after every frame. Returns true at their end.
fn go_on(runs: &mut Samples) -> bool {
    let is_over = scheduler::work(|| runs.go(EVENTS), |is_over| !is_over);
    known().update(|known| {
        if let Some(known) = known {
            known.add(runs.found());
            known.is_running = !is_over;
        }
    });
    is_over
}

/// Opens a run at its end, where its metrics are those of the table.
fn open(page: Page, seed: u64) {
    let run = known().with_untracked(|known| {
        let known = known.as_ref()?;
        Some((known.plan.of_seed(seed), Time(known.run(seed)?.to)))
    });
    if let Some((scenario, end)) = run {
        page.load(scenario, end, false);
    }
}

// ---- What is shown -----------------------------------------------------------------------------------

/// Returns the part of the panel for many seeds.
pub fn seeds(page: Page) -> El {
    let has_runs = Memo::new(|| known().with_some(|known| !known.samples.is_empty()));
    let is_over = Memo::new(|| known().with_some(|known| !known.is_running));
    html("section")
        .class("seeds")
        .attr("aria-label", says::SEEDS)
        .child(html("h3").text(says::SEEDS))
        .child(html("p").text(says::ABOUT))
        .child(controls(page))
        .child(progress(page))
        .when(move || has_runs.get(), move || results(page))
        .when(move || has_runs.get() && is_over.get(), move || remarks(page))
}

fn controls(page: Page) -> El {
    let count = RwSignal::new(COUNTS[0]);
    let goes = Memo::new(|| known().with_some(|known| known.is_running));
    let is_early = Memo::new(move || page.watch(Playback::now) == Time::ZERO);
    let options = COUNTS.map(|n| option(n, n.to_string(), false));
    let select =
        html("select").attr("aria-label", says::COUNT).on_number("change", move |n| count.set(n)).children(options);
    // One button for both, so that the keyboard focus stays.
    let press = move || if goes.get_untracked() { end() } else { begin(page, count.get_untracked()) };
    let button = html("button")
        .class("primary")
        .flag("disabled", move || is_early.get() && !goes.get())
        .click(press)
        .say(move || if goes.get() { says::STOP.into() } else { says::run(count.get()) });
    let early = html("p").say(move || if is_early.get() { says::TOO_EARLY } else { "" });
    html("div").child(row().child(select).child(button)).child(early)
}

/// Returns the progress. At the end, a screen reader announces it.
fn progress(page: Page) -> El {
    let said = |running: bool| {
        known().with_some(|known| if known.is_running == running { says::progress(known) } else { Text::default() })
    };
    let outdated =
        Memo::new(move || known().with_some(|known| page.watch(|playback| known.is_outdated(playback.scenario()))));
    html("div")
        .class("counted")
        .child(html("p").say(move || said(true)))
        .child(html("p").attr("role", "status").say(move || said(false)))
        .child(html("p").say(move || if outdated.get() { says::OUTDATED } else { "" }))
}

fn results(page: Page) -> El {
    let save = || {
        let text = known().with_untracked(|known| {
            let known = known.as_ref()?;
            let link = browser::published() + &encode(known.plan.scenario(), &View::default());
            let of_seed = |seed| format!("{link}{}", View { seed: Some(seed), ..View::default() });
            Some(csv(&known.samples, &known.summary, of_seed))
        });
        save_file("seeds.csv", &text.unwrap_or_default());
    };
    let save = text_button(says::SAVE_CSV, save).class("small");
    let table = html("div").class("wide").child(quantiles(page));
    html("div").child(table).child(histogram(page)).child(row().child(save))
}

/// Returns the table. Each value is a button that opens its run.
fn quantiles(page: Page) -> El {
    let line = move |n: usize| {
        let cell = move |column: usize| {
            let measure = &MEASURES[n];
            let ranked = Memo::new(move || {
                known().with_some(|known| {
                    let spread = known.summary.metrics.iter().find(|spread| spread.metric == measure.name);
                    spread.map(|spread| spread.quantiles()[column])
                })
            });
            let name = move || ranked.get().map(|ranked| says::cell(measure, says::HEADS[column + 1], ranked));
            let press = move || {
                if let Some(ranked) = ranked.get_untracked() {
                    open(page, ranked.seed);
                }
            };
            let button = html("button")
                .flag("hidden", move || ranked.get().is_none())
                .bind("aria-label", name)
                .bind("title", name)
                .click(press)
                .say(move || ranked.get().map(|ranked| says::value(measure, ranked.value)).unwrap_or_default());
            html("td").child(button)
        };
        let head = html("th").attr("scope", "row").text(MEASURES[n].title);
        html("tr").child(head).children((0..4).map(cell))
    };
    table(says::DISTRIBUTION, &says::HEADS, || MEASURES.len() as u64, line)
}

/// Returns the histogram. Each bar is a button that opens its runs one after another.
fn histogram(page: Page) -> El {
    let chosen = RwSignal::new(0);
    let measure = move || -> &'static Measure { &MEASURES[chosen.get()] };
    let all = Memo::new(move || known().with_some(|known| bars(measure(), &known.samples)));
    let seed = Memo::new(move || page.watch(|playback| playback.scenario().seed));
    let runs = move |place| all.with(|bars| bars.get(place).map_or(0, |bar: &Bar| bar.seeds.len()));
    let name = move |place| {
        all.with(|bars| bars.get(place).map(|bar| says::bar(measure(), bar, seed.get()))).unwrap_or_default()
    };
    let from = move |place| {
        all.with(|bars| bars.get(place).map(|bar: &Bar| says::value(measure(), bar.from))).unwrap_or_default()
    };
    let press = move |place: usize| {
        if let Some(seed) = all.with_untracked(|bars| bars.get(place)?.next(seed.get_untracked())) {
            open(page, seed);
        }
    };
    let [bars, axis] = widgets::histogram(BARS, runs, name, from, press);
    let options = MEASURES.iter().enumerate().map(|(n, measure)| option(n, measure.title, false));
    let select = html("select").on_number("change", move |n| chosen.set(n as usize)).children(options);
    let bars = bars.follow("aria-label", move || says::histogram(measure()));
    html("div").child(labelled(says::METRIC, select)).child(bars).child(axis)
}

/// Returns the violations, and the steps that some runs could not do.
fn remarks(page: Page) -> El {
    let (sentences, is_safe) = known().with_untracked(|known| {
        let Some(Comparison { summary, .. }) = known else { return (Vec::new(), true) };
        let violations = summary.violations.iter().map(|found| (found.sentence(summary.runs), found.seed));
        let problems = summary.problems.iter().map(|found| (found.sentence(summary.runs), found.seed));
        (violations.chain(problems).collect::<Vec<(Text, u64)>>(), summary.violations.is_empty())
    });
    let line = |(sentence, seed): (Text, u64)| {
        let button = text_button(says::open(seed), move || open(page, seed)).class("small");
        html("li").child(html("p").text(sentence)).child(button)
    };
    let safe = is_safe.then(|| html("p").text(says::SAFE));
    html("div").maybe(safe).child(html("ul").children(sentences.into_iter().map(line)))
}
