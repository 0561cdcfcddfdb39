//! The dialog that checks and replays another implementation's log. It shows the servers, their logs, the lines, the
//! space-time diagram and the violations.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{Element, Event, File, HtmlInputElement, MouseEvent};
use raft_core::Time;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;
use raft_sim_suite::recording;
use raft_sim_traces as foreign_traces;
use raft_sim_traces::{Gap, LeaderInterval, MOST_BYTES, Reading, Report, Sighting};

use super::text as says;
use crate::dom::element::{El, html, path, svg};
use crate::dom::signal::RwSignal;
use crate::dom::widgets::{DialogContent, paste_field, text_button};
use crate::dom::{browser, scheduler};
use crate::scene::geometry::tenths;
use crate::scene::painter::point_in;
use crate::scene::spacetime::{Frame, window};
use crate::scene::still::WidePicture;
use crate::scene::translated;
use crate::state::app_state::{Dialog, Page};
use crate::trace::{Said, Walk, quote};

/// The part of a failed run that plays when its recording opens.
const BEFORE: Time = Time::millis(50);
/// The longest time of one slice of reading, in microseconds. It fits into a frame.
const SLICE: u64 = 10_000;
/// The number of lines between two looks at the clock.
const LINES: u64 = 100;
/// The maximum number of events that are taken from the page's own run.
const EVENTS: usize = 50_000;
/// The number of visible lines before the current position, and after it.
const AROUND: usize = 40;
/// The maximum number of listed findings.
const FINDINGS: usize = 8;
/// The maximum number of listed leaders.
const LEADERS: usize = 100;
/// The number of steps in the diagram.
const WIDE: u64 = 120;
/// The time in the diagram of a recording.
const WIDE_TIME: Time = Time::millis(400);
/// A recording plays so many times slower than real time.
const SLOWER: u64 = 25;
/// The number of letters of a name that fit before its line in the diagram.
const LETTERS: usize = 4;
/// The height of a line in the diagram, which is as wide as its box.
const LINE: f64 = 24.0;
const WIDTH: f64 = 900.0;

thread_local! {
    static WALK: RefCell<Option<Walk>> = const { RefCell::new(None) };
    /// Why a real cluster lost its leader or has none, with the line that shows it.
    static CAUSE: RefCell<Option<(Text, String)>> = const { RefCell::new(None) };
    /// The number of opened logs. Only the last one is read.
    static ROUND: Cell<u32> = const { Cell::new(0) };
    /// The dropped files that the dialog opens.
    static DROPPED: RefCell<Vec<File>> = const { RefCell::new(Vec::new()) };
}

/// Opens the dialog with these files.
pub fn open(page: Page, files: Vec<File>) {
    DROPPED.set(files);
    page.dialog.set(Some(Dialog::Trace));
}

/// Opens the dialog with the text of a log.
pub fn open_text(page: Page, text: &str) {
    let parts = js_sys::Array::of1(&text.into());
    open(page, File::new_with_str_sequence(&parts, "").into_iter().collect());
}

/// Closes the dialog, and plays a run with its logs and its story.
fn open_run(page: Page, scenario: Scenario, at: Time) {
    page.leave_dialog(move || {
        page.show_tools();
        page.load(scenario, at, true);
        page.update(|model| model.playback.is_recording = true);
    });
}

/// The state and the signals of the dialog.
#[derive(Clone, Copy)]
struct TraceDialog {
    page: Page,
    /// Changes with the position in the log.
    changed: RwSignal<u32>,
    /// Changes in each frame while a recording plays.
    frame: RwSignal<()>,
    /// Changes with the log.
    there: RwSignal<u32>,
    /// The number of lines read so far.
    reading: RwSignal<Option<u64>>,
    /// The error for a log that cannot be read.
    wrong: RwSignal<String>,
    /// The known problems of the log, each with its advice. A log that cannot be checked can have some, too.
    problems: RwSignal<Vec<(Text, Text)>>,
    /// True while a recording plays.
    plays: RwSignal<bool>,
}

/// Returns the dialog.
pub fn trace(page: Page) -> DialogContent {
    page.pause();
    let desk = TraceDialog {
        page,
        changed: RwSignal::new(0),
        frame: RwSignal::new(()),
        there: RwSignal::new(0),
        reading: RwSignal::new(None),
        wrong: RwSignal::new(String::new()),
        problems: RwSignal::new(Vec::new()),
        plays: RwSignal::new(false),
    };
    let dropped = DROPPED.take();
    if !dropped.is_empty() {
        take_files(desk, dropped);
    }
    on_cleanup(|| {
        WALK.set(None);
        ROUND.set(ROUND.get().wrapping_add(1));
    });
    let progress = move || desk.reading.get().map(says::reading).unwrap_or_default();
    let body = html("div")
        .class("compare trace")
        .child(html("p").prose(says::ABOUT))
        .child(source(desk))
        .child(html("p").attr("role", "status").say(progress))
        .slot(move || desk.problems.with(|all| problems(all)))
        .child(html("p").class("warm").attr("role", "alert").say(move || desk.wrong.get()))
        .slot(move || {
            desk.there.track();
            WALK.with_borrow(|walk| walk.as_ref().is_some_and(|walk| !walk.is_empty())).then(|| walked(desk))
        });
    DialogContent { title: says::TITLE, fields: false, body: vec![body] }
}

impl TraceDialog {
    /// Reads a log, with one slice in each frame.
    fn begin(self, files: Vec<(String, String)>) {
        self.wrong.set(String::new());
        self.problems.set(Vec::new());
        self.plays.set(false);
        WALK.set(None);
        self.there.update(|n| *n += 1);
        let round = ROUND.get().wrapping_add(1);
        ROUND.set(round);
        let files: Vec<(String, Rc<str>)> = files.into_iter().map(|(name, text)| (name, text.into())).collect();
        let texts = files.clone();
        if let [(_, text)] = &*files
            && let Some(played) = recording::read(text)
        {
            // The run of a tested program opens like any other run, a little before its problem.
            let at = played.end.since(BEFORE);
            return open_run(self.page, recording::shown(played), at);
        }
        match Reading::of_files(files, None) {
            Ok(reading) => self.go_on(round, reading.to_replay(), texts),
            Err(error) => self.refuse(&error.to_string()),
        }
    }

    fn go_on(self, round: u32, mut reading: Reading<Rc<str>>, files: Vec<(String, Rc<str>)>) {
        let until = scheduler::clock() + SLICE;
        let error = loop {
            match reading.go_on(LINES) {
                Err(error) => break Some(error),
                Ok(true) => break None,
                Ok(false) if scheduler::clock() > until => {
                    self.reading.set(Some(reading.progress()));
                    return scheduler::later(0, move || {
                        if ROUND.get() == round {
                            self.go_on(round, reading, files);
                        }
                    });
                }
                Ok(false) => {}
            }
        };
        self.reading.set(None);
        let (names, texts): (Vec<String>, Vec<Rc<str>>) = files.into_iter().unzip();
        let problem = |sighting: &Sighting| (says::sighting(sighting, &names), sighting.problem.advice());
        self.problems.set(reading.sightings().iter().map(problem).collect());
        match error.map_or_else(|| reading.end(), Err) {
            Ok((report, replay)) => {
                let odd = report.leaderless.as_ref().map(|odd| (says::leaderless(&report, odd), odd.line));
                let cause = report.causes.first().map(|cause| (says::cause(&report, cause), cause.line.line));
                CAUSE.set(cause.or(odd).and_then(|(said, line)| Some((said, quote(&report, &texts, line)?))));
                WALK.set(Some(Walk::new(report, replay)));
            }
            Err(error) => return self.refuse(&error.to_string()),
        }
        self.there.update(|n| *n += 1);
        if untrack(|| self.read(Walk::is_recording)) == Some(true) {
            if browser::reduced_motion() {
                self.seek(untrack(|| self.read(Walk::len)));
            } else {
                self.play();
            }
        }
    }

    /// Plays the recording, or pauses it. At the end it starts again.
    fn play(self) {
        let plays = !self.plays.get_untracked();
        self.plays.set(plays);
        if plays {
            let from_start = |walk: &mut Walk| walk.now() == walk.end() && walk.go_to_time(Time::ZERO);
            if WALK.with_borrow_mut(|walk| walk.as_mut().is_some_and(from_start)) {
                self.changed.update(|n| *n = n.wrapping_add(1));
            }
            self.next_frame(ROUND.get(), scheduler::clock());
        }
    }

    fn next_frame(self, round: u32, before: u64) {
        scheduler::soon(move || {
            // The signals are gone when the dialog is closed.
            if ROUND.get() != round || !self.plays.get_untracked() {
                return;
            }
            let now = scheduler::clock();
            let go = |walk: &mut Walk| {
                let moved = walk.go_to_time(walk.now() + Time((now - before) / SLOWER));
                (moved, walk.now() == walk.end())
            };
            let (moved, ends) = WALK.with_borrow_mut(|walk| walk.as_mut().map(go)).unwrap_or((false, true));
            if moved || ends {
                self.changed.update(|n| *n = n.wrapping_add(1));
            }
            self.frame.set(());
            if ends {
                self.plays.set(false);
            } else {
                self.next_frame(round, now);
            }
        });
    }

    fn refuse(self, why: &str) {
        self.reading.set(None);
        self.wrong.set(format!("{} {why}", says::UNREADABLE));
    }

    fn read<T>(self, of: impl FnOnce(&Walk) -> T) -> Option<T> {
        self.changed.track();
        WALK.with_borrow(|walk| walk.as_ref().map(of))
    }

    fn seek(self, step: Option<usize>) {
        let Some(step) = step else { return };
        self.plays.set(false);
        WALK.with_borrow_mut(|walk| walk.iter_mut().for_each(|walk| walk.go(step)));
        self.changed.update(|n| *n = n.wrapping_add(1));
    }

    /// Returns the action of a button that goes to another position.
    fn to(self, of: impl Fn(&Walk) -> Option<usize> + Copy + 'static) -> impl Fn() + Copy + 'static {
        move || self.seek(untrack(|| self.read(of)).flatten())
    }
}

// ---- Opening a log ---------------------------------------------------------------------------

fn source(desk: TraceDialog) -> El {
    let take = move |event: Event| {
        let input: HtmlInputElement = event_target(&event);
        let files: Vec<File> =
            input.files().map(|files| (0..files.length()).filter_map(|n| files.get(n)).collect()).unwrap_or_default();
        if !files.is_empty() {
            take_files(desk, files);
        }
    };
    let this_run = move || desk.begin(one(foreign_traces::write(desk.page.scenario(), Some(desk.page.now()), EVENTS)));
    let file = html("input").attr("type", "file").flag("multiple", || true).attr("id", "trace-file").on("change", take);
    let example = "{\"server\":\"S2\",\"event\":\"vote\",\"term\":5,\"for\":\"S1\"}";
    let paste = paste_field("trace-text", [says::PASTE, says::READ], example, move |text| desk.begin(one(text)));
    html("div")
        .class("trace-source")
        .child(html("label").child(html("span").text(says::FILE)).text(" ").child(file))
        .child(text_button(says::THIS_RUN, this_run))
        .child(paste)
}

/// Returns the files for a log without a file.
fn one(text: String) -> Vec<(String, String)> {
    vec![(String::new(), text)]
}

fn take_files(desk: TraceDialog, files: Vec<File>) {
    // A log in UTF-16 has twice as many bytes.
    if files.iter().map(|file| file.size()).sum::<f64>() > 2.0 * MOST_BYTES as f64 {
        return desk.refuse(&says::too_large(MOST_BYTES));
    }
    leptos::task::spawn_local(async move {
        let mut texts = Vec::new();
        for file in files {
            let Some(text) = browser::read_file(&file).await else { return desk.refuse("") };
            texts.push((file.name(), text));
        }
        desk.begin(texts);
    });
}

// ---- The result ------------------------------------------------------------------------------

fn walked(desk: TraceDialog) -> El {
    let all = untrack(|| {
        desk.read(|walk| {
            let Report { findings, notes, .. } = &walk.report;
            let any = walk.report.all().next().is_some();
            let verdict = match walk.failure() {
                Some(failure) => Text::verbatim(&failure.text),
                None => says::verdict(&walk.report),
            };
            let raft = walk.failure().map(|failure| failure.raft.clone()).filter(|raft| !raft.is_empty());
            let wrong = !findings.is_empty() || walk.failure().is_some();
            (verdict, raft, says::size(&walk.report), any, wrong, notes.clone())
        })
    });
    let (verdict, raft, size, any, wrong, notes) = all.unwrap_or_default();
    let verdict = html("p")
        .attr("role", "status")
        .child(html("b").class(if wrong { "warm" } else { "" }).text(&verdict))
        .text(" ")
        .child(html("span").text(&size));
    let cause = CAUSE.with_borrow(|cause| {
        cause.as_ref().map(|(cause, line)| {
            html("div")
                .class("trace-cause")
                .child(html("p").child(html("b").class("warm").text(cause)))
                .child(html("code").verbatim(line))
        })
    });
    // A violation explains more than a slow disk.
    let (first, second) = if wrong { (Some(verdict), cause) } else { (cause, Some(verdict)) };
    html("div")
        .class("compare-both")
        .maybe(first)
        .maybe(second)
        .maybe(raft.map(|raft| html("p").text(says::raft(&raft))))
        .children(notes.iter().map(|note| html("p").child(html("small").text(note))))
        .maybe(any.then(|| findings(desk)))
        .maybe(untrack(|| desk.read(|walk| leaders(desk, walk))).flatten())
        .child(place(desk))
        .child(
            html("div")
                .class("trace-views")
                .child(titled(says::SERVERS, El::of(view! { <TracedCluster desk /> })))
                .child(titled(says::LINES, html("div").slot(move || desk.read(|walk| lines(desk, walk.said(AROUND)))))),
        )
        .child(html("div").slot(move || desk.read(|walk| diagram(desk, walk))))
}

/// Returns the known problems, with the advice for the one that explains most.
fn problems(all: &[(Text, Text)]) -> Option<El> {
    let item = |(nth, (problem, advice)): (usize, &(Text, Text))| {
        let advice = (nth == 0 && !advice.is_empty()).then(|| html("p").child(html("small").text(advice)));
        html("li").text(problem).maybe(advice)
    };
    (!all.is_empty()).then(|| titled(says::PROBLEMS, html("ul").children(all.iter().enumerate().map(item))))
}

/// Returns the table of leaders, with the button that runs a scenario with the same faults.
fn leaders(desk: TraceDialog, walk: &Walk) -> Option<El> {
    let report = &walk.report;
    let group = report.leadership.first()?;
    let head = html("tr").children(says::LEADER_COLUMNS.map(|name| html("th").attr("scope", "col").text(name)));
    let row = |reign: &LeaderInterval| {
        let step = walk.at_line(reign.line);
        let term = reign.term.map_or(String::from("?"), |term| term.to_string());
        let from = html("button").class("quiet").click(move || desk.seek(Some(step))).verbatim(&reign.from.to_string());
        let without = report.ending(reign).and_then(|ending| ending.gap).map(Gap::text).unwrap_or_default();
        html("tr")
            .child(html("td").verbatim(&term))
            .child(html("td").verbatim(&reign.leader))
            .child(html("td").child(from))
            .child(html("td").text(&without))
    };
    let body = html("tbody").children(group.leaders.iter().take(LEADERS).map(row));
    let table = html("table").class("grid-table").child(html("thead").child(head)).child(body);
    let play = move || {
        if let Some(scenario) = untrack(|| desk.read(|walk| walk.report.rerun())).flatten() {
            open_run(desk.page, scenario, Time::ZERO);
        }
    };
    let again = text_button(says::TRY, play);
    Some(titled(says::LEADERS, html("div").child(html("div").class("scroll").child(table)).child(again)))
}

fn titled(title: &str, what: El) -> El {
    html("section").attr("aria-label", title).child(html("h3").text(title)).child(what)
}

fn findings(desk: TraceDialog) -> El {
    let all = untrack(|| {
        desk.read(|walk| {
            let all = walk.report.all().take(FINDINGS);
            let item = all.map(|finding| {
                let name = format!("{} · {}", finding.rule.name().replace('-', " "), finding.rule.section());
                (name, says::finding(&walk.report, finding), finding.certainty.text(), walk.at_line(finding.line))
            });
            item.collect::<Vec<_>>()
        })
    });
    let item = |(rule, text, sure, step): (String, Text, Option<Text>, usize)| {
        let go = text_button(&text, move || desk.seek(Some(step))).class("quiet");
        let sure = sure.map(|sure| html("small").text(&sure));
        html("li").child(html("b").class("warm").text(&rule)).text(" ").child(go).text(" ").maybe(sure)
    };
    titled(says::FINDINGS, html("ul").class("trace-findings").children(all.unwrap_or_default().into_iter().map(item)))
}

fn place(desk: TraceDialog) -> El {
    let here = move || desk.read(Walk::here).unwrap_or_default();
    let line = |walk: &Walk| {
        let line = says::line(&walk.report, walk.line());
        if walk.is_recording() { says::moment(line, walk.now()) } else { line }
    };
    let line = move || desk.read(line).unwrap_or_default();
    let plays = untrack(|| desk.read(Walk::is_recording)).unwrap_or_default();
    let play = plays.then(|| {
        let name = move || if desk.plays.get() { "Pause" } else { "Play" };
        html("button").attr("id", "trace-play").click(move || desk.play()).say(name)
    });
    let len = untrack(|| desk.read(Walk::len)).unwrap_or_default();
    let slider = html("input")
        .attr("type", "range")
        .attr("min", "0")
        .attr("max", len.to_string())
        .attr("aria-label", says::PLACE)
        .follow("aria-valuetext", line)
        .prop("value", move || here().to_string().into())
        .on_number("input", move |step| desk.seek(Some(step as usize)));
    let sign = |name: &str, sign: &str| html("button").class("quiet icon").attr("aria-label", name).text(sign);
    let next = |words: &str, of: fn(&Walk) -> Option<usize>| {
        text_button(words, desk.to(of)).flag("disabled", move || desk.read(of).flatten().is_none())
    };
    html("div")
        .class("compare-time")
        .maybe(play)
        .child(sign(says::TO_START, "⇤").click(desk.to(|_| Some(0))))
        .child(sign(says::BACK, "‹").click(desk.to(|walk| walk.here().checked_sub(1))))
        .child(slider)
        .child(sign(says::ON, "›").click(desk.to(|walk| Some(walk.here() + 1))))
        .child(sign(says::TO_END, "⇥").click(desk.to(|walk| Some(walk.len()))))
        .child(html("span").class("mono").say(line))
        .child(next(says::NEXT_LEADER, Walk::next_leader))
        .child(next(says::NEXT_FINDING, Walk::next_finding))
}

/// Shows the servers with their logs, and the messages of a recording.
#[component]
fn TracedCluster(desk: TraceDialog) -> impl IntoView {
    let picture = move |width| {
        desk.frame.track();
        desk.read(|walk| walk.picture(width, translated)).unwrap_or_default()
    };
    let sentences = move || desk.read(Walk::described).unwrap_or_default();
    view! { <WidePicture picture=Box::new(picture) sentences=Box::new(sentences) /> }
}

fn lines(desk: TraceDialog, said: Vec<Said>) -> El {
    let list =
        html("ol").class("trace-lines").attr("tabindex", "0").attr("role", "list").attr("aria-label", says::LINES);
    let mut current = None;
    let items: Vec<El> = said
        .into_iter()
        .map(|said| {
            let step = said.step;
            let words = html("button")
                .class(if said.wrong { "quiet wrong" } else { "quiet" })
                .attr("aria-current", if said.now { "true" } else { "false" })
                .click(move || desk.seek(Some(step)))
                .child(html("small").class("mono").verbatim(&said.place))
                .text(" ")
                .text(&said.words);
            let item = html("li").child(words);
            if said.now {
                current = Some(item.as_node::<Element>());
            }
            item
        })
        .collect();
    let list = list.children(items);
    let area: Element = list.as_node();
    scheduler::soon(move || {
        // Only the list scrolls, and not the dialog.
        if let Some(current) = current {
            let (item, all) = (current.get_bounding_client_rect(), area.get_bounding_client_rect());
            let middle = item.top() - all.top() - (all.height() - item.height()) / 2.0;
            area.set_scroll_top(area.scroll_top() + middle as i32);
        }
    });
    list
}

fn diagram(desk: TraceDialog, walk: &Walk) -> El {
    let traced_servers = walk.traced_servers();
    let ids: Vec<_> = traced_servers.iter().map(|stand| stand.id).collect();
    let height = LINE * ids.len() as f64 + 8.0;
    let wide = if walk.is_recording() { WIDE_TIME } else { Time(WIDE) };
    let shown = window(walk.now(), walk.end(), wide);
    let frame = Frame::new(shown, &ids, &[], WIDTH, height);
    let all = walk.diagram(&frame);
    let now = frame.x(walk.now());
    let names = frame.lines.iter().zip(walk.names(LETTERS)).map(|((_, y), name)| {
        let name: String = name.chars().take(LETTERS).collect();
        svg("text").class("line-name").attr("x", "16").attr("y", tenths(y + 4.0)).verbatim(&name)
    });
    let tinted = all.tinted().filter(|(.., d)| !d.is_empty());
    let tinted = tinted.map(|(class, tint, d)| path(&format!("{class} hue{tint}"), d));
    let to = frame.clone();
    let go = move |event: Event| {
        let svg: Element = event.current_target().map(JsCast::unchecked_into).expect("a listener has a target");
        let mouse: &MouseEvent = event.unchecked_ref();
        let at = point_in(&svg, mouse.client_x(), mouse.client_y());
        if at.x >= to.across.start {
            desk.seek(untrack(|| desk.read(|walk| walk.at_time(to.time(at.x)))));
        }
    };
    let drawn = svg("svg")
        .attr("viewBox", format!("0 0 {WIDTH} {height}"))
        .attr("role", "img")
        .attr("aria-label", says::SPACE_TIME)
        .on("click", go)
        .child(path("empty-time", &all.empty))
        .child(path("line", &all.lines))
        .child(path("silent", &all.silent))
        .child(path("stands-line", &all.candidates))
        .children(tinted)
        .child(path("lost", &all.lost))
        .child(path("crashed", &all.crashes))
        .children(names)
        .child(path("hand", &format!("M{} 0V{}", tenths(now), tenths(height))));
    html("div").class("space-time trace-time").child(drawn)
}
