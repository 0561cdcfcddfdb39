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
use crate::dom::zoom::layout_rect;
use crate::drawing::geometry::tenths;
use crate::drawing::painter::point_in;
use crate::drawing::spacetime::{Frame, window};
use crate::drawing::still::WidePicture;
use crate::drawing::translated;
use crate::host::scheduler;
use crate::text::language::t;

/// The number of visible lines before the current position, and after it.
const CONTEXT_LINES: usize = 40;
/// The number of steps in the diagram.
const WINDOW_STEPS: u64 = 120;
/// The time in the diagram of a recording.
const WINDOW_TIME: Time = Time::millis(400);
/// The number of letters of a name that fit before its line in the diagram.
const MAX_NAME_LETTERS: usize = 4;
/// The height of a server's line in the diagram.
const LINE_HEIGHT: f64 = 24.0;
/// The height that the diagram adds to its lines.
const PADDING: f64 = 8.0;
/// The distance from a line down to the baseline of its name.
const NAME_BASELINE: f64 = 4.0;
/// The width of the diagram's view box. On screen, the diagram is as wide as its container.
const WIDTH: f64 = 900.0;

/// The controls of the position, and all views that follow it.
#[component]
pub fn TraceReplay(desk: TraceDesk) -> impl IntoView {
    let lines = move || desk.read(|walk| walk.said(CONTEXT_LINES)).map(|lines| view! { <TraceLines desk lines /> });
    let diagram = move || {
        desk.position_changed.track();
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
    let describe = |walk: &Walk| {
        let line = texts::line(&walk.report, walk.line());
        if walk.is_recording() { texts::moment(line, walk.now()) } else { line }
    };
    let position = move || t(desk.read(describe).unwrap_or_default());

    let play = (desk.peek(Walk::is_recording) == Some(true)).then(|| {
        view! {
            <button data-command="play" id="trace-play" on:click=move |_| desk.toggle_play()>
                {move || t(if desk.is_playing.get() { "Pause" } else { "Play" })}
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
                aria-valuetext=position
                prop:value=move || desk.read(Walk::here).unwrap_or_default().to_string()
                on:input=on_number(move |step| desk.seek(|_| Some(step as usize)))
            /> <StepButton desk name=texts::ON sign="›" to=|walk| Some(walk.here() + 1) />
            <StepButton desk name=texts::TO_END sign="⇥" to=|walk| Some(walk.len()) />
            <span class="mono">{position}</span> <NextButton desk words=texts::NEXT_LEADER to=Walk::next_leader />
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
        desk.frame_played.track();
        desk.read(|walk| walk.picture(width, translated)).unwrap_or_default()
    };
    let sentences = move || desk.read(Walk::described).unwrap_or_default();
    view! { <WidePicture picture=Box::new(picture) sentences=Box::new(sentences) /> }
}

/// The lines around the position, with the current one in the middle.
#[component]
fn TraceLines(desk: TraceDesk, lines: Vec<Said>) -> impl IntoView {
    let list = NodeRef::<html::Ol>::new();
    scheduler::soon(move || {
        let Some(list) = list.try_get_untracked().flatten() else { return };
        let Ok(Some(current)) = list.query_selector("li:has([aria-current=true])") else { return };

        // Only the list scrolls, and not the dialog.
        let item_box = layout_rect(&current);
        let list_box = layout_rect(&list);
        let offset_from_middle = item_box.top - list_box.top - (list_box.height() - item_box.height()) / 2.0;
        list.set_scroll_top(list.scroll_top() + offset_from_middle as i32);
    });

    let item = |Said { step, place: label, words, now: is_current, wrong: is_violation, .. }| {
        view! {
            <li>
                <button
                    class=if is_violation { "quiet wrong" } else { "quiet" }
                    aria-current=is_current.to_string()
                    on:click=move |_| desk.seek(|_| Some(step))
                >
                    <small class="mono">{label}</small>
                    " "
                    {t(words)}
                </button>
            </li>
        }
    };

    view! {
        <ol class="trace-lines" tabindex="0" role="list" aria-label=t(texts::LINES) node_ref=list>
            {lines.into_iter().map(item).collect_view()}
        </ol>
    }
}

/// The space-time diagram at one position. A click goes to its time.
#[component]
fn TraceDiagram(desk: TraceDesk) -> impl IntoView {
    desk.peek(|walk| {
        let ids: Vec<_> = walk.traced_servers().iter().map(|server| server.id).collect();
        let height = LINE_HEIGHT * ids.len() as f64 + PADDING;
        let span = if walk.is_recording() { WINDOW_TIME } else { Time(WINDOW_STEPS) };
        let frame = Frame::new(window(walk.now(), walk.end(), span), &ids, &[], WIDTH, height);
        let drawing = walk.diagram(&frame);
        let playhead = format!("M{} 0V{}", tenths(frame.x(walk.now())), tenths(height));

        let names = frame.lines.iter().zip(walk.names(MAX_NAME_LETTERS)).map(|((_, y), name)| {
            let name: String = name.chars().take(MAX_NAME_LETTERS).collect();
            view! {
                <text class="line-name" x="16" y=tenths(y + NAME_BASELINE)>
                    {name}
                </text>
            }
        });
        let names = names.collect_view();

        let tinted = drawing.tinted().filter(|(.., d)| !d.is_empty());
        let tinted =
            tinted.map(|(class, tint, d)| view! { <path class=format!("{class} hue{tint}") d=d.to_owned() /> });
        let tinted = tinted.collect_view();

        let seek = move |event: MouseEvent| {
            let svg: Element = event.current_target().map(JsCast::unchecked_into).expect("a listener has a target");
            let at = point_in(&svg, event.client_x(), event.client_y());
            if at.x >= frame.across.start {
                desk.seek(|walk| Some(walk.at_time(frame.time(at.x))));
            }
        };

        view! {
            <div class="space-time trace-time">
                <svg viewBox=format!("0 0 {WIDTH} {height}") role="img" aria-label=t(texts::SPACE_TIME) on:click=seek>
                    <path class="empty-time" d=drawing.empty />
                    <path class="line" d=drawing.lines />
                    <path class="silent" d=drawing.silent />
                    <path class="stands-line" d=drawing.candidates />
                    {tinted}
                    <path class="lost" d=drawing.lost />
                    <path class="crashed" d=drawing.crashes />
                    {names}
                    <path class="hand" d=playhead />
                </svg>
            </div>
        }
    })
}
