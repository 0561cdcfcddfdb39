//! The card for election timing. Its controls change the timeouts and the latency, and its histogram shows a thousand
//! elections with these settings. The runs are simulated in slices after each frame, so that the controls react at
//! once.

use leptos::prelude::{StoredValue, WithValue as _};
use std::ops::Range;

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_engine::timeline::election_sampling;
use raft_sim_engine::timeline::election_sampling::{Election, Elections};
use raft_sim_scenario::{Change, Scenario};

use super::text as say;
use super::timing;
use super::timing::{BARS, Bar, Scale, Timing, Warning};
use crate::dom::element::{El, html};
use crate::dom::scheduler::Job;
use crate::dom::signal::{Memo, RwSignal};
use crate::dom::widgets::row;
use crate::dom::{scheduler, widgets};
use crate::state::actions::whole_milliseconds;
use crate::state::app_state::Page;
use crate::state::popover;
use crate::state::popover::Popover;
use crate::text::common::length;

/// The runs with the tried settings. New settings end the runs of the old ones.
static RUNS: Job = Job::idle();

/// The ends of a range, in milliseconds.
#[derive(Clone, Copy)]
struct Dial {
    low: RwSignal<u64>,
    high: RwSignal<u64>,
    /// The highest value.
    reach: u64,
    least: u64,
}

impl Dial {
    fn new(range: &Range<Time>, least: u64, default: u64) -> Dial {
        let low = (range.start.0 / 1_000).max(least);
        let high = (range.end.0.saturating_sub(1)).div_ceil(1_000).max(low);
        let reach = if high * 4 > default * 3 { high * 2 } else { default };
        Dial { low: RwSignal::new(low), high: RwSignal::new(high), reach, least }
    }

    fn range(self) -> Range<Time> {
        whole_milliseconds(self.low.get(), self.high.get())
    }

    /// Moves one thumb. It pushes the other thumb if necessary.
    fn set(self, upper: bool, to: u64) {
        let to = to.clamp(self.least, self.reach);
        let (own, other) = if upper { (self.high, self.low) } else { (self.low, self.high) };
        own.set(to);
        let pushed = if upper { other.get_untracked() > to } else { other.get_untracked() < to };
        if pushed {
            other.set(to);
        }
    }
}

/// The results so far.
#[derive(Clone, PartialEq)]
struct Known {
    scale: Scale,
    bars: [Bar; BARS],
    summary: timing::Summary,
    over: bool,
}

/// Returns the card.
pub fn timing_card(page: Page) -> El {
    let setup = page.read(|playback| election_sampling::setup(playback.scenario(), playback.run().steps_done()));
    let in_use = move || page.world(|world| Timing::of(world.settings().all()));
    let timing = in_use();
    let timeout = Dial::new(&timing.timeout, 1, 600);
    let latency = Dial::new(&timing.latency, 0, 100);
    let setup = StoredValue::new_local(setup);
    let wanted = Memo::new({
        let timing = timing.clone();
        move || Timing { timeout: timeout.range(), latency: latency.range(), ..timing.clone() }
    });
    let known: RwSignal<Option<Known>> = RwSignal::new(None);
    Effect::new(move |_| {
        let timing = wanted.get();
        begin(setup.with_value(|setup| changed(setup, &timing)), Scale::of(&timing), known);
    });
    on_cleanup(|| RUNS.end());
    let used = RwSignal::new(timing);
    let same = move || used.get() == wanted.get();
    let take = move || {
        let (now, wanted) = (used.get_untracked(), wanted.get_untracked());
        let timeout = (now.timeout != wanted.timeout).then_some(Change::ElectionTimeout(wanted.timeout));
        let latency = (now.latency != wanted.latency).then_some(Change::Latency(wanted.latency));
        timeout.into_iter().chain(latency).for_each(|change| _ = page.set(change));
        used.set(in_use());
    };
    let apply = html("button")
        .class("primary")
        .flag("disabled", same)
        .click(take)
        .say(move || if same() { say::IN_USE } else { say::USE });
    let open = move |election: Election| {
        let scenario = setup.with_value(|setup| changed(setup, &wanted.get_untracked()));
        page.popover.set(None);
        page.load(
            election_sampling::of_seed(&scenario, election.seed),
            election.took.unwrap_or(election_sampling::PATIENCE),
            false,
        );
    };
    popover::card(page, say::TITLE, Popover::Timing)
        .child(two_thumbs(say::TIMEOUT, timeout))
        .child(two_thumbs(say::LATENCY, latency))
        .slot(move || {
            let mut all = wanted.with(Timing::warnings);
            let votes_split =
                page.cluster.with_untracked(|cluster| cluster.protocol == raft_sim_scenario::Protocol::Raft);
            all.retain(|warning| votes_split || !matches!(warning, Warning::Splits(..)));
            warnings(&all)
        })
        .child(histogram(known, open))
        .child(summary(known))
        .child(row().child(apply))
        .child(html("p").class("why").text(say::ABOUT))
}

fn changed(setup: &Scenario, timing: &Timing) -> Scenario {
    let setup = election_sampling::with(setup.clone(), Change::ElectionTimeout(timing.timeout.clone()));
    election_sampling::with(setup, Change::Latency(timing.latency.clone()))
}

// ---- The runs ----------------------------------------------------------------------------------------

/// Continues the runs for a slice after every frame.
fn begin(setup: Scenario, scale: Scale, known: RwSignal<Option<Known>>) {
    /// The number of events between two checks of the time. They take less than a millisecond.
    const EVENTS: usize = 100;
    let mut runs = Elections::new(setup);
    RUNS.start(move || {
        let over = scheduler::work(|| runs.go(EVENTS), |over| !over);
        let found = runs.found();
        known.set(Some(Known { scale, bars: timing::bars(scale, found), summary: timing::summary(found), over }));
        over
    });
}

// ---- What is shown -----------------------------------------------------------------------------------

/// Returns a range with a thumb at each end. Each thumb is its own slider, so that the keyboard can move it.
fn two_thumbs(name: &'static str, dial: Dial) -> El {
    let share = move |of: RwSignal<u64>| (of.get() * 1_000 / dial.reach.max(1)).to_string();
    let thumb = move |upper: bool| {
        let own = if upper { dial.high } else { dial.low };
        let label = if upper { say::most(name) } else { say::least(name) };
        html("input")
            .attr("type", "range")
            .attr("min", dial.least.to_string())
            .attr("max", dial.reach.to_string())
            .attr("aria-label", &label)
            .follow("aria-valuetext", move || say::value(own.get()))
            .prop("value", move || own.get().to_string().into())
            .on_number("input", move |to| dial.set(upper, to))
    };
    let between = html("span")
        .class("between")
        .attr("aria-hidden", "true")
        .style("--from", move || share(dial.low))
        .style("--to", move || share(dial.high));
    let head = html("div")
        .class("ends-of")
        .child(html("b").text(name))
        .child(html("span").say(move || say::range(dial.low.get(), dial.high.get())));
    let track = html("div").class("thumbs").child(between).child(thumb(false)).child(thumb(true));
    html("div").class("dial").attr("role", "group").attr("aria-label", name).child(head).child(track)
}

fn warnings(all: &[Warning]) -> Option<El> {
    let line = |warning: &Warning| {
        let sign = html("span").attr("aria-hidden", "true").text("⚠ ");
        html("li").child(sign).child(html("span").text(say::warning(*warning)))
    };
    (!all.is_empty()).then(|| html("ul").class("fears").children(all.iter().map(line)))
}

/// Returns the histogram. Each bar is a button that opens its first run.
fn histogram(known: RwSignal<Option<Known>>, open: impl Fn(Election) + Copy + 'static) -> El {
    let bar = move |place: usize| known.with(|known| known.as_ref().map(|known| (known.scale, known.bars[place])));
    let runs = move |place| bar(place).map_or(0, |(_, bar)| bar.runs);
    let name = move |place| bar(place).map(|(scale, bar)| say::bar(scale, place, &bar)).unwrap_or_default();
    let from = move |place| {
        let from = bar(place).map(|(scale, _)| length(scale.span(place).0)).unwrap_or_default();
        if place == BARS - 1 { format!("{from} …") } else { from }
    };
    let press = move |place| bar(place).and_then(|(_, bar)| bar.first).into_iter().for_each(open);
    let [bars, axis] = widgets::histogram(BARS, runs, name, from, press);
    html("div").child(bars.attr("aria-label", say::BARS)).child(axis)
}

/// Returns the progress. At the end, a screen reader announces the result.
fn summary(known: RwSignal<Option<Known>>) -> El {
    let said = move |over: bool| {
        known.with_some(|known| (known.over == over).then(|| say::summary(&known.summary))).unwrap_or_default()
    };
    html("div")
        .class("counted")
        .child(html("p").say(move || said(false)))
        .child(html("p").attr("role", "status").say(move || said(true)))
}
