//! The panel "Why?": a question, its answer as a list of facts with links to their events, and the steps that would
//! change the answer. It computes nothing before a question is asked.

use raft_sim_scenario::text::Text;
use std::cell::RefCell;

use raft_core::Position;
use raft_sim_explain::narration::why::found as found_words;
use raft_sim_explain::why::{Found, Goal, Question, Search, Step};
use raft_sim_scenario::Action;

use super::text as words;
use crate::dom::element::{El, html};
use crate::dom::scheduler::Job;
use crate::dom::signal::{Memo, RwSignal};
use crate::dom::widgets::{option, text_button};
use crate::dom::{browser, scheduler};
use crate::scene::highlight::Fact;
use crate::state::app_state::{Chosen, Page};
use crate::state::sentence::{lead_while, with_words};
use crate::state::side_panel::{Panel, PanelId, from_the_top};
use crate::text::common;
use crate::text::common::steps;
use crate::why::{Line, Reply, about, about_entry};

/// The real time between two steps, in milliseconds.
const STEP: u64 = 450;

/// The question, its answer, and the state of the search for steps.
#[derive(Clone, PartialEq, Debug)]
pub struct Why {
    /// The answer.
    pub reply: Reply,
    /// The steps that would achieve the condition.
    pub way: Solution,
}

/// The state of the search for steps.
#[derive(Clone, PartialEq, Debug)]
pub enum Solution {
    /// No search was started.
    Unasked,
    /// The search runs.
    Looks,
    /// The search ended without a result.
    None(Text),
    /// The steps. `done` of them are carried out; `goes` is true while they are being carried out.
    Steps { head: Text, orders: Vec<Text>, done: usize, goes: bool },
    /// The steps were executed and had another result.
    Missed,
}

thread_local! {
    static WHY: RwSignal<Option<Why>> = RwSignal::lasting(None);
    /// The steps that the search has found.
    static FOUND: RefCell<Vec<Step>> = const { RefCell::new(Vec::new()) };
}

/// The running search.
static SEARCH: Job = Job::idle();

/// The current question and its answer.
fn asked() -> RwSignal<Option<Why>> {
    WHY.with(|why| *why)
}

// ---- The question ------------------------------------------------------------------------------------

/// Explains the highlighted or selected object, or the current situation. The same key closes the panel.
pub fn toggle(page: Page) {
    if page.panel.get_untracked() == PANEL.id {
        return close(page);
    }
    ask_about_it(page);
    browser::focus_soon("pane");
}

/// Explains the highlighted or selected object, or the current situation.
fn ask_about_it(page: Page) {
    let highlight = page.focus.get_untracked().shown();
    let chosen = page.chosen.get_untracked().and_then(Chosen::server);
    let entry = page.focus.get_untracked().entry();
    let question = page.world(|world| about(highlight, chosen, world));
    answer(page, question, entry);
}

/// Answers a question from another part of the page.
pub fn ask(page: Page, question: Question, entry: Option<Position>) {
    answer(page, question, entry);
    browser::focus_soon("pane");
}

/// Pauses, and answers a question about the current moment.
fn answer(page: Page, question: Question, entry: Option<Position>) {
    page.pause();
    page.menu.set(false);
    forget();
    let reply = page.read(|playback| Reply::to(question, entry, playback));
    let said = first_line(&reply);
    asked().set(Some(Why { reply, way: Solution::Unasked }));
    page.show_panel(PANEL.id);
    page.live.set(said);
    from_the_top();
}

fn first_line(reply: &Reply) -> Text {
    reply.lines.first().map(|line| line.text.clone()).unwrap_or_default()
}

/// Returns to the story and ends the search.
pub fn close(page: Page) {
    forget();
    page.show_story();
}

/// Removes the question and ends the search.
pub fn forget() {
    asked().set(None);
    SEARCH.end();
    FOUND.set(Vec::new());
}

fn reply() -> Option<Reply> {
    asked().with_untracked(|why| why.as_ref().map(|why| why.reply.clone()))
}

fn set_way(way: Solution) {
    asked().update(|why| {
        if let Some(why) = why {
            why.way = way;
        }
    });
}

/// Goes to the moment of the answer. If the run has changed since, it asks the question again.
fn go_back(page: Page) {
    let Some(reply) = reply() else { return };
    page.pause();
    if page.read(|playback| playback.version()) != reply.version {
        let reply = page.read(|playback| Reply::to(reply.question, None, playback));
        // The steps were found in the other run.
        forget();
        return asked().set(Some(Why { reply, way: Solution::Unasked }));
    }
    if !page.read(|playback| reply.is_of(playback)) {
        page.seek_event(reply.events);
        if page.now() < reply.at {
            page.seek(reply.at);
        }
    }
}

// ---- The steps ---------------------------------------------------------------------------------------

/// Searches for steps in slices after each frame.
fn look(page: Page) {
    go_back(page);
    let Some(reply) = reply() else { return };
    let mut search = page.world(|world| Search::new(Goal::of(reply.question, world), world));
    set_way(Solution::Looks);
    page.live.set(common::LOOKS.into());
    browser::focus_soon("why-stop");
    SEARCH.start(move || look_on(page, &reply, &mut search));
}

/// Continues the search for a slice. Returns true at its end.
fn look_on(page: Page, of: &Reply, search: &mut Search) -> bool {
    let goes_on =
        asked().with_untracked(|why| why.as_ref().is_some_and(|why| why.way == Solution::Looks && why.reply == *of));
    if !goes_on {
        return true;
    }
    let found = scheduler::work(|| search.advance(1).clone(), |found| *found == Found::NotYet);
    let head = found_words(&found);
    match found {
        Found::NotYet => return false,
        Found::Way(way) if !way.is_empty() => {
            let orders = page.world(|world| steps(&way, world));
            page.live.set(Text::sentences([head.clone()].into_iter().chain(orders.iter().cloned())));
            FOUND.set(way);
            set_way(Solution::Steps { head, orders, done: 0, goes: false });
            browser::focus_soon("why-do");
        }
        _ => {
            page.live.set(head.clone());
            set_way(Solution::None(head));
        }
    }
    true
}

fn stop() {
    SEARCH.end();
    set_way(Solution::Unasked);
    browser::focus_soon("why-take");
}

/// Executes the steps one after another.
fn carry_out(page: Page) {
    go_back(page);
    let waits = FOUND.with_borrow(|way| way.first().is_some_and(Step::is_wait));
    if let Some(reply) = reply().filter(|_| waits) {
        // Another action may follow in the known history. This note starts a separate branch.
        page.act(Action::Note(reply.question.to_string()));
    }
    step(page, 0);
}

fn step(page: Page, n: usize) {
    let Some(step) = FOUND.with_borrow(|way| way.get(n).cloned()) else { return };
    let done = page.take(&step);
    let all = FOUND.with_borrow(Vec::len);
    if !done || n + 1 == all {
        return scheduler::soon(move || finish(page, done));
    }
    let version = page.read(|playback| playback.version());
    asked().update(|why| {
        if let Some(Why { way: Solution::Steps { orders, done, goes, .. }, .. }) = why {
            (*done, *goes) = (n + 1, true);
            page.live.set(words::done(n + 1, all, orders[n].clone()));
        }
    });
    scheduler::later(STEP, move || {
        // The reader has done something else, or closed the panel.
        let same = page.read(|playback| playback.version() == version);
        let goes = asked().with_untracked(
            |why| matches!(why, Some(Why { way: Solution::Steps { done, goes: true, .. }, .. }) if *done == n + 1),
        );
        match (same, goes) {
            (true, true) => self::step(page, n + 1),
            (false, true) => set_way(Solution::Missed),
            _ => {}
        }
    });
}

/// Processes the remaining events of this instant, then asks the same question again.
fn finish(page: Page, done: bool) {
    let Some(old) = reply() else { return };
    if done {
        page.seek(page.now());
    }
    let reply = page.read(|playback| Reply::to(old.question, None, playback));
    let way = if reply.so { Solution::Missed } else { Solution::Unasked };
    let said = match way {
        Solution::Missed => words::MISSED.into(),
        _ => first_line(&reply),
    };
    forget();
    asked().set(Some(Why { reply, way }));
    page.live.set(said);
    browser::focus_soon("pane");
}

// ---- The panel -----------------------------------------------------------------------------------------

/// The panel, as `app/side_panel.rs` lists it.
pub const PANEL: Panel = Panel { id: PanelId("why"), title: common::WHY, view: panel, open: ask_about_it, needs: None };

fn panel(page: Page) -> El {
    let reply = Memo::new(move || asked().with(|why| why.as_ref().map(|why| why.reply.clone())));
    let lines = Memo::new(move || reply.with_some(|r| r.lines.clone()));
    // The question and the first line of its answer lead the picture.
    let both = |reply: &Reply| format!("{} {}", common::question(reply.question, reply.so), first_line(reply));
    lead_while(page, Memo::new(move || !page.playing.get()), Memo::new(move || reply.with_some(both)));
    let body = html("div").class("why-body").slot(move || {
        let facts = lines.get().into_iter().map(move |line| fact(page, &line));
        Some(html("ol").class("facts-of").children(facts))
    });
    html("div").class("answer").child(head(page, reply)).child(moved(page, body).child(take(page)))
}

fn head(page: Page, reply: Memo<Option<Reply>>) -> El {
    let asked = Memo::new(move || {
        reply.with(|reply| reply.as_ref().map(|reply| (reply.others.clone(), reply.question, reply.so)))
    });
    let options = move || {
        let (all, now, so) = asked.get()?;
        let name = |question: Question| common::question(question, so || question != now);
        let options = all.iter().enumerate().map(|(n, question)| option(n, name(*question), *question == now));
        let choose = move |n: u64| {
            if let Some(question) = asked.with_untracked(|asked| asked.as_ref()?.0.get(n as usize).copied()) {
                answer(page, question, None);
                browser::focus_soon("why-question");
            }
        };
        let select = html("select").attr("id", "why-question").attr("aria-label", words::QUESTION);
        Some(select.on_number("change", choose).children(options))
    };
    html("div").class("why-head").slot(options)
}

fn fact(page: Page, line: &Line) -> El {
    let text = line.text.clone();
    let words = html("span").child(with_words(page, move || text.clone()));
    let words = words.maybe(line.section.map(|section| html("span").class("ref").text(common::section(section))));
    let Some(since) = line.since else { return html("li").child(words.class("plain")) };
    let button = html("button")
        .attr("data-fact", Fact::Event(since.event).to_string())
        .click(move || page.seek_event(since.event))
        .child(words)
        .child(html("time").text(common::stamp(since.at)));
    html("li").child(button)
}

/// Returns the buttons for a reader who has moved to another time: go back, or ask the question again.
fn moved(page: Page, panel: El) -> El {
    // The buttons are built again only after a change, so they stay while time runs.
    let away = Memo::new(move || {
        page.moment.track();
        page.cluster.track();
        asked().with(|why| {
            let Why { reply, way } = why.as_ref()?;
            let (is_of, version) = page.read(|playback| (reply.is_of(playback), playback.version()));
            let goes = matches!(way, Solution::Steps { goes: true, .. });
            (!is_of && !goes).then_some((reply.question, reply.at, reply.version == version))
        })
    });
    panel.slot(move || {
        let (question, at, same) = away.get()?;
        let row = html("div").class("why-row");
        let row = if same {
            let back = text_button(words::back(at), move || go_back(page));
            row.child(html("p").text(words::asked(at))).child(back)
        } else {
            row.child(html("p").text(words::CHANGED))
        };
        Some(row.child(text_button(words::AGAIN, move || ask(page, question, None))))
    })
}

/// The steps that would achieve the condition, with a button that carries them out.
fn take(page: Page) -> El {
    let way = Memo::new(move || asked().with(|why| why.as_ref().map(|why| (why.reply.so, why.way.clone()))));
    html("div").class("why-take").slot(move || {
        let (so, way) = way.get()?;
        let row = html("div").class("why-row");
        let ask = || text_button(words::TAKE, move || look(page)).attr("id", "why-take");
        Some(match way {
            Solution::Unasked => return so.then(|| row.child(ask())),
            Solution::Looks => {
                let stop = text_button(words::STOP, stop).attr("id", "why-stop");
                row.child(html("p").text(common::LOOKS)).child(stop)
            }
            Solution::None(words) => row.child(html("p").text(&words)),
            Solution::Missed => row.child(html("p").text(words::MISSED)).child(ask()),
            Solution::Steps { head, orders, done, goes } => {
                let order = |(n, order): (usize, &Text)| {
                    let item = html("li").text(order);
                    if n < done { item.class("done") } else { item }
                };
                let steps = html("ol").class("steps").children(orders.iter().enumerate().map(order));
                let act = html("button").class("primary").attr("id", "why-do").text(words::DO);
                let act = (!goes).then(|| act.click(move || carry_out(page)));
                html("div").class("way").child(html("p").text(&head)).child(steps).maybe(act)
            }
        })
    })
}

// ---- Buttons in other parts of the page --------------------------------------------------------------

/// Returns the button with the question about the selected entry.
pub fn entry_button(page: Page) -> El {
    let question = Memo::new(move || {
        page.moment.track();
        let Some(Fact::Entry(at)) = page.focus.get().pinned else { return None };
        page.world(|world| {
            let question = about_entry(at, world);
            Some((at, question, !Goal::of(question, world).is_reached(world)))
        })
    });
    let press =
        move || question.get_untracked().into_iter().for_each(|(at, question, _)| ask(page, question, Some(at)));
    let words = move || question.with_some(|(_, question, so)| common::question(*question, *so));
    html("button").class("why-entry").say(words).click(press)
}
