//! The cards about switched-off rules, the first violation with its two conflicting facts, and stalls. Share links and
//! embedded figures have them, too.

use super::{Side, ViolationFacts};
use crate::dom::element::{El, html};
use crate::dom::signal::Memo;
use crate::dom::widgets::text_button;
use crate::scene::highlight::Fact;
use crate::state::app_state::Page;
use crate::state::keymap::Command;
use crate::state::playback::Playback;
use crate::state::quiz::Halt;
use crate::state::tasks::Task;
use crate::text::common;
use raft_sim_classroom::possible_logs::Logs;
use raft_sim_engine::checks::liveness::{Stall, Warning};
use raft_sim_engine::checks::stability::Unstable;
use raft_sim_engine::world::node_host::Server;
use raft_sim_explain::narration::{stalls, title};
use raft_sim_explain::why::Question;
use raft_sim_scenario::text::Text;

/// Returns the banner about switched-off rules.
pub fn rules_off(page: Page) -> impl Fn() -> Option<El> {
    let off = Memo::new(move || page.cluster.with(|cluster| (cluster.bugs.clone(), cluster.rules.clone())));
    // The text has the paper's rule. A reader who must write this rule does not see it.
    let is_task = Memo::new(move || page.watch(|playback| !playback.scenario().rules_to_write.is_empty()));
    move || {
        if page.figure.exam || off.with(|(bugs, _)| bugs.is_empty()) && is_task.get() {
            return None;
        }
        let text = off.with(|(bugs, edited)| common::rules_off(bugs).or_else(|| common::rules_edited(edited)));
        text.map(|text| banner(page, &text))
    }
}

fn banner(page: Page, text: &Text) -> El {
    let all = text_button(super::text::RULES, move || super::view::open(page));
    html("div")
        .class("rules-off")
        .attr("role", "note")
        .child(html("b").attr("aria-hidden", "true").text("⚠"))
        .child(html("span").text(text))
        .maybe((!page.embed).then_some(all))
}

/// Returns a finding about the present moment. An exam has none, because it would explain the run.
fn found<T: PartialEq + 'static>(page: Page, find: fn(&Playback) -> Option<T>) -> Memo<Option<T>> {
    Memo::new(move || if page.figure.exam { None } else { page.watch(find) })
}

/// The current stall of the cluster, if there is one.
pub fn warning(page: Page) -> Memo<Option<Warning>> {
    found(page, |playback| playback.world().stall())
}

/// Returns the card about a stall and its start.
pub fn still(page: Page, still: Memo<Option<Warning>>) -> El {
    let says = move || {
        let now = page.watch(Playback::now);
        still.with_some(|warning| stalls::warning(warning, now))
    };
    let asks = move || _ = still.get_untracked().map(|warning| why(page, warning.what));
    let asks = page.figure.allows(Command::Why).then(|| text_button(common::WHY, asks));
    html("div").class("still").attr("role", "note").child(html("span").say(says)).maybe(asks)
}

/// Returns the card that explains why no leader lasts with the current settings, with a better setting.
pub fn unstable(page: Page) -> impl Fn() -> Option<El> {
    let cause = found(page, |playback| playback.world().unstable());
    let card = |cause: &Unstable| {
        let says = html("span").text(stalls::unstable(cause));
        html("div").class("still").attr("role", "note").child(says)
    };
    move || cause.with(|cause| cause.as_ref().map(card))
}

/// Returns the card about initial logs that Raft never produces.
pub fn impossible_start(page: Page) -> impl Fn() -> Option<El> {
    let logs = found(page, |playback| Logs::of_start(playback.scenario()));
    move || {
        let logs = logs.get()?;
        let reason = logs.run().err()?;
        let show = move || _ = page.dispatch(Task::OpenLink(logs.link()));
        let show = (!page.embed).then(|| text_button(common::POSSIBLE_LOGS, show));
        let says = html("span").text(reason.at_start());
        Some(html("div").class("still").attr("role", "note").child(says).maybe(show))
    }
}

fn why(page: Page, what: Stall) {
    let commit = |id| page.world(|world| world.server(id).map(Server::commit));
    let question = match what {
        Stall::NoLeader => Question::NoLeader,
        Stall::NoCommit { first, .. } => Question::NotCommitted(first),
        Stall::LeftBehind { server, leader } => Question::NotKnown(server, commit(leader).unwrap_or_default()),
    };
    page.dispatch(Task::AnswerWhy(question, None));
}

/// Returns the card about the first violation.
pub fn violation(page: Page) -> impl Fn() -> Option<El> {
    let facts = Memo::new(move || {
        page.version.track();
        page.cluster.with(|cluster| cluster.broken.first().and_then(|_| first_violation(page)))
    });
    move || facts.get().filter(|_| !page.figure.exam).map(|facts| card(page, facts))
}

fn first_violation(page: Page) -> Option<ViolationFacts> {
    page.read(|playback| {
        let checker = playback.world().checker();
        let violation = checker.violations().first()?;
        Some(ViolationFacts::of(violation, checker.broken_lemmas(), playback.all_records()))
    })
}

fn card(page: Page, facts: ViolationFacts) -> El {
    let name = title(facts.promise);
    let [first, second] = facts.sides;
    let sides =
        html("ul").class("facts-of").child(side(page, "", first)).child(side(page, super::text::AND_YET, second));
    let waits = move || page.waits.with(|waits| *waits == Some(Halt::Violated));
    let go_on = move || text_button(common::GO_ON, move || page.play()).class("primary");
    let lemmas = (!facts.before.is_empty()).then(|| {
        let all = facts.before.into_iter().map(|lemma| side(page, "", lemma));
        [html("p").text(super::text::BROKEN_LEMMAS), html("ul").class("facts-of").children(all)]
    });
    // The facts close when the scenario shows a text or asks a question. A click opens them again.
    let open = move || page.embed || page.waits.with(|waits| waits.as_ref().is_none_or(|halt| *halt == Halt::Violated));
    let facts = html("details")
        .flag("open", open)
        .child(html("summary").text(super::text::violated(name)))
        .child(sides)
        .children(lemmas.into_iter().flatten());
    html("section").class("fall").attr("aria-label", super::text::VIOLATED).child(facts).when(waits, go_on)
}

/// Returns a fact. A click goes to its cause and keeps it highlighted.
fn side(page: Page, before: &str, side: Side) -> El {
    let Side { text, fact, since } = side;
    let before = html("span").class("yet").text(before).text(" ");
    let words = html("span").child(before).text(&text);
    let Some((at, event)) = since else {
        return html("li").child(words.class("plain"));
    };
    let go = move || {
        page.pause();
        page.seek_event(event);
        if page.focus.get_untracked().pinned != fact {
            page.pin(fact);
        }
    };
    let button = html("button")
        .attr("data-fact", Fact::Event(event).to_string())
        .click(go)
        .child(words)
        .child(html("time").text(common::moment(at)));
    html("li").child(button)
}
