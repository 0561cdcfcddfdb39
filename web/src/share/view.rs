//! The share dialog: the run as a link, a QR code, an embed snippet, and an export.

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_engine::share_link::{MAX_LINK, View};
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_scenario as scenario;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::embed_snippets::{HEIGHT, Run, SNIPPETS};
use super::export::ExportForm;
use super::qr_code;
use crate::dom::browser;
use crate::dom::events::on_number;
use crate::dom::fields::Choice;
use crate::dom::flow::When;
use crate::dom::take_away::CopyField;
use crate::dom::widgets::Expander;
use crate::state::app_state::{Dialog, Page, link_to, use_page};
use crate::state::embed_options::STAGED_HEIGHT;
use crate::state::modal::{DialogButton, Modal};
use crate::state::scenarios;
use crate::text::common;
use crate::text::language::{t, verbatim};

/// The most marks at which a figure can start.
const MARKS: usize = 20;

/// The dialog that shares the run. `lacks` describes the parts that the link leaves out.
#[component]
pub fn ShareDialog(lacks: Option<&'static str>) -> impl IntoView {
    let page = use_page();
    page.pause();
    let (link, exercise) = (page.link(), page.exercise_link());
    let text = page.read(|playback| scenario::format(playback.scenario()));
    let now = common::moment(page.now());
    let says = text!(
        "This link opens the same run at {now}, with the same events. The link contains the whole run: nothing is stored on a server.",
        now
    );
    let is_too_long = link.len() > MAX_LINK;
    // With steps of the reader, the link is a solution.
    let is_solution = exercise.is_some() && page.read(|playback| scenarios::of(playback.scenario()).is_none());
    let name = if is_solution { super::text::SOLUTION } else { "Link" };
    let for_students = exercise.filter(|_| !is_solution).map(|exercise| {
        view! { <CopyField id="students-link" name=super::text::STUDENTS text=move || exercise.clone() /> }
    });
    let notes = move || {
        view! {
            {is_too_long
                .then(|| {
                    view! {
                        <p class="warm" role="alert">
                            {t(super::text::TOO_LONG_LINK)}
                        </p>
                    }
                })}
            {lacks.map(|words| view! { <small>{t(words)}</small> })}
        }
    };
    let copied = link.clone();
    view! {
        <Modal title="Share this run" has_fields=true>
            <p>{t(says)}</p>
            {for_students}
            <div class="with">
                <DialogButton dialog=Dialog::SavedRuns words=super::text::KEEP />
            </div>
            <CopyField id="share-link" name text=move || copied.clone() notes />
            <QrCodeField link />
            <EmbedCodeField starts=starts(page) />
            <CopyField id="share-text" name="The same as text" rows=7 text=move || text.clone() />
            <ExportForm />
        </Modal>
    }
}

/// Returns the moments at which a figure can start: the present one, the start of the run, and its marks.
fn starts(page: Page) -> Vec<(Text, Run)> {
    let title = untrack(|| page.title_or(common::NAME));
    page.read(|playback| {
        let (scenario, now) = (playback.scenario(), playback.now());
        // The pictures of the scenarios lie beside the reference pages, which only a release has.
        let shipped = scenarios::of(scenario).filter(|_| browser::root().has_attribute("data-docs"));
        let mark = |record: &Record| match &record.what {
            What::Marks(name) => Some((super::text::mark(name, record.at), record.at, None)),
            _ => None,
        };
        let marks = playback.all_records().iter().filter_map(mark).take(MARKS);
        let present = (super::text::present(now), now, Some(playback.world().digest()));
        let start = (Text::from(super::text::START), Time::ZERO, None);
        let run = |(name, at, digest): (Text, Time, Option<u64>)| {
            let link = link_to(scenario, at, digest);
            let fragment = link.split_once('#').map_or("", |(_, fragment)| fragment).to_owned();
            let view = View { at: (at > Time::ZERO).then_some(at), ..View::default() };
            let shipped = shipped.map(|shipped| (shipped.name, view.to_string()));
            (name, Run { page: browser::published(), fragment, title: title.clone(), shipped, height: HEIGHT })
        };
        [present, start].into_iter().chain(marks).map(run).collect()
    })
}

/// The button that shows the link as a QR code.
#[component]
fn QrCodeField(link: String) -> impl IntoView {
    let open = RwSignal::new(false);
    view! {
        <div class="field">
            <div class="with">
                <Expander name="QR code" open />
            </div>
            <When holds=move || open.get()>
                <QrCodePicture link=link.clone() />
            </When>
        </div>
    }
}

/// The QR code of a link, or the reason why it has none.
#[component]
fn QrCodePicture(link: String) -> impl IntoView {
    let Some((size, d)) = qr_code::outline(&link) else {
        return view! { <p class="empty">{t("This link is too long for a QR code. Share it as text.")}</p> }.into_any();
    };
    view! {
        <div class="qr">
            <svg
                viewBox=format!("-4 -4 {0} {0}", size + 8)
                role="img"
                aria-label=t("QR code of the link")
                shape-rendering="crispEdges"
            >
                <path d=d />
            </svg>
        </div>
    }
    .into_any()
}

/// Returns the field with the embed code of a level.
pub fn level_embed_code(fragment: String, title: String) -> AnyView {
    let run = Run { page: browser::published(), fragment, title, shipped: None, height: STAGED_HEIGHT };
    view! { <EmbedCodeField starts=vec![(super::text::START.into(), run)] /> }.into_any()
}

/// The snippet for the selected kind of page and the selected start.
#[component]
fn EmbedCodeField(starts: Vec<(Text, Run)>) -> impl IntoView {
    let (place, start) = (RwSignal::new(0_u64), RwSignal::new(0_u64));
    let (names, runs): (Vec<Text>, Vec<Run>) = starts.into_iter().unzip();
    let runs = StoredValue::new(runs);
    let moments =
        names.into_iter().enumerate().map(|(n, name)| view! { <Choice value=n.to_string() name is_chosen=false /> });
    let places = SNIPPETS.iter().enumerate().map(|(n, snippet)| {
        view! { <option value=n.to_string()>{if snippet.name { verbatim(snippet.place) } else { t(snippet.place) }}</option> }
    });
    let chosen =
        move || Some((SNIPPETS.get(place.get() as usize)?, runs.with_value(|runs| runs[start.get() as usize].clone())));
    let text = move || chosen().map(|(snippet, run)| snippet.of(&run)).unwrap_or_default();
    let needs = move || {
        chosen()
            .map(|(snippet, run)| snippet.lacks(&run).map_or_else(|| snippet.setting.into(), super::text::lay_beside))
    };
    let notes = move || view! { <small role="status">{move || t(needs().unwrap_or_default())}</small> };
    view! {
        <CopyField id="share-embed" name="Embed code" rows=3 text notes>
            <div class="with">
                <select aria-label=t("Kind of page") on:change=on_number(move |n| place.set(n))>
                    {places.collect_view()}
                </select>
                <label>
                    <span>{t(super::text::STARTS)}</span>
                    " "
                    <select on:change=on_number(move |n| start.set(n))>{moments.collect_view()}</select>
                </label>
            </div>
        </CopyField>
    }
}
