//! The replay of a log: the position in it, and the servers, the lines and the space-time diagram at this position.

use leptos::html;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::{Element, MouseEvent};
use raft_core::Time;

use super::desk::TraceDesk;
use super::report_view::TitledSection;
use super::{Said, Walk, text as texts};
use crate::dom::events::{on_number, undo_on_scroll};
use crate::dom::flow::Anew;
use crate::dom::scheduler;
use crate::drawing::geometry::tenths;
use crate::drawing::painter::point_in;
use crate::drawing::spacetime::{Frame, window};
use crate::drawing::still::WidePicture;
use crate::drawing::translated;
use crate::text::language::t;

/// The number of visible lines before the current position, and after it.
const AROUND: usize = 40;
/// The number of steps in the diagram.
const WIDE: u64 = 120;
/// The time in the diagram of a recording.
const WIDE_TIME: Time = Time::millis(400);
/// The number of letters of a name that fit before its line in the diagram.
const LETTERS: usize = 4;
/// The height of a line in the diagram, which is as wide as its box.
const LINE: f64 = 24.0;
const WIDTH: f64 = 900.0;

/// The controls of the position, and all views that follow it.
#[component]
pub fn TraceReplay(desk: TraceDesk) -> impl IntoView {
    let lines = move || desk.read(|walk| walk.said(AROUND)).map(|said| view! { <TraceLines desk said /> });
    let diagram = move || {
        desk.changed.track();
        view! { <TraceDiagram desk /> }
    };
    view! {
        <TracePosition desk />
        <div class="trace-views">
            <TitledSection title=texts::SERVERS>
                <TracedCluster desk />
            </TitledSection>
            <TitledSection title=texts::LINES>
                <div>
                    <Anew view=lines />
                </div>
            </TitledSection>
        </div>
        <div>
            <Anew view=diagram />
        </div>
    }
}

/// A function that finds another position in the log.
type Destination = fn(&Walk) -> Option<usize>;

/// The slider and the buttons that change the position.
#[component]
fn TracePosition(desk: TraceDesk) -> impl IntoView {
    let line = |walk: &Walk| {
        let line = texts::line(&walk.report, walk.line());
        if walk.is_recording() { texts::moment(line, walk.now()) } else { line }
    };
    let line = move || t(desk.read(line).unwrap_or_default());
    let play = (desk.peek(Walk::is_recording) == Some(true)).then(|| {
        view! {
            <button id="trace-play" on:click=move |_| desk.play()>
                {move || t(if desk.plays.get() { "Pause" } else { "Play" })}
            </button>
        }
    });
    view! {
        <div class="compare-time">
            {play} <StepButton desk name=texts::TO_START sign="⇤" to=|_| Some(0) />
            <StepButton desk name=texts::BACK sign="‹" to=|walk| walk.here().checked_sub(1) />
            <input
                type="range"
                use:undo_on_scroll
                min="0"
                max=desk.peek(Walk::len).unwrap_or_default().to_string()
                aria-label=t(texts::PLACE)
                aria-valuetext=line
                prop:value=move || desk.read(Walk::here).unwrap_or_default().to_string()
                on:input=on_number(move |step| desk.seek(|_| Some(step as usize)))
            /> <StepButton desk name=texts::ON sign="›" to=|walk| Some(walk.here() + 1) />
            <StepButton desk name=texts::TO_END sign="⇥" to=|walk| Some(walk.len()) />
            <span class="mono">{line}</span> <NextButton desk words=texts::NEXT_LEADER to=Walk::next_leader />
            <NextButton desk words=texts::NEXT_FINDING to=Walk::next_finding />
        </div>
    }
}

/// A button with a sign that goes to another position.
#[component]
fn StepButton(desk: TraceDesk, name: &'static str, sign: &'static str, to: Destination) -> impl IntoView {
    view! {
        <button class="quiet icon" aria-label=t(name) on:click=move |_| desk.seek(to)>
            {sign}
        </button>
    }
}

/// A button that goes to the next event of a kind, while there is one.
#[component]
fn NextButton(desk: TraceDesk, words: &'static str, to: Destination) -> impl IntoView {
    view! {
        <button disabled=move || desk.read(to).flatten().is_none() on:click=move |_| desk.seek(to)>
            {t(words)}
        </button>
    }
}

/// The servers with their logs, and the messages of a recording.
#[component]
fn TracedCluster(desk: TraceDesk) -> impl IntoView {
    let picture = move |width| {
        desk.frame.track();
        desk.read(|walk| walk.picture(width, translated)).unwrap_or_default()
    };
    let sentences = move || desk.read(Walk::described).unwrap_or_default();
    view! { <WidePicture picture=Box::new(picture) sentences=Box::new(sentences) /> }
}

/// The lines around the position, with the current one in the middle.
#[component]
fn TraceLines(desk: TraceDesk, said: Vec<Said>) -> impl IntoView {
    let list = NodeRef::<html::Ol>::new();
    scheduler::soon(move || {
        let Some(list) = list.try_get_untracked().flatten() else { return };
        let Ok(Some(current)) = list.query_selector("li:has([aria-current=true])") else { return };
        // Only the list scrolls, and not the dialog.
        let (item, all) = (current.get_bounding_client_rect(), list.get_bounding_client_rect());
        let middle = item.top() - all.top() - (all.height() - item.height()) / 2.0;
        list.set_scroll_top(list.scroll_top() + middle as i32);
    });
    let item = |Said { step, place, words, now, wrong, .. }| {
        view! {
            <li>
                <button
                    class=if wrong { "quiet wrong" } else { "quiet" }
                    aria-current=now.to_string()
                    on:click=move |_| desk.seek(|_| Some(step))
                >
                    <small class="mono">{place}</small>
                    " "
                    {t(words)}
                </button>
            </li>
        }
    };
    view! {
        <ol class="trace-lines" tabindex="0" role="list" aria-label=t(texts::LINES) node_ref=list>
            {said.into_iter().map(item).collect_view()}
        </ol>
    }
}

/// The space-time diagram at one position. A click goes to its time.
#[component]
fn TraceDiagram(desk: TraceDesk) -> impl IntoView {
    desk.peek(|walk| {
        let ids: Vec<_> = walk.traced_servers().iter().map(|stand| stand.id).collect();
        let height = LINE * ids.len() as f64 + 8.0;
        let wide = if walk.is_recording() { WIDE_TIME } else { Time(WIDE) };
        let frame = Frame::new(window(walk.now(), walk.end(), wide), &ids, &[], WIDTH, height);
        let all = walk.diagram(&frame);
        let hand = format!("M{} 0V{}", tenths(frame.x(walk.now())), tenths(height));
        let names = frame.lines.iter().zip(walk.names(LETTERS)).map(|((_, y), name)| {
            let name: String = name.chars().take(LETTERS).collect();
            view! {
                <text class="line-name" x="16" y=tenths(y + 4.0)>
                    {name}
                </text>
            }
        });
        let names = names.collect_view();
        let tinted = all.tinted().filter(|(.., d)| !d.is_empty());
        let tinted =
            tinted.map(|(class, tint, d)| view! { <path class=format!("{class} hue{tint}") d=d.to_owned() /> });
        let tinted = tinted.collect_view();
        let go = move |event: MouseEvent| {
            let svg: Element = event.current_target().map(JsCast::unchecked_into).expect("a listener has a target");
            let at = point_in(&svg, event.client_x(), event.client_y());
            if at.x >= frame.across.start {
                desk.seek(|walk| Some(walk.at_time(frame.time(at.x))));
            }
        };
        view! {
            <div class="space-time trace-time">
                <svg viewBox=format!("0 0 {WIDTH} {height}") role="img" aria-label=t(texts::SPACE_TIME) on:click=go>
                    <path class="empty-time" d=all.empty />
                    <path class="line" d=all.lines />
                    <path class="silent" d=all.silent />
                    <path class="stands-line" d=all.candidates />
                    {tinted}
                    <path class="lost" d=all.lost />
                    <path class="crashed" d=all.crashes />
                    {names}
                    <path class="hand" d=hand />
                </svg>
            </div>
        }
    })
}
