//! The share dialog: the run as a link, a QR code, course material, one file, and an export.

use leptos::prelude::*;
use raft_sim_engine::share_link::MAX_LINK;
use raft_sim_scenario::text;

use super::export::ExportForm;
use super::forms_view::Forms;
use super::one_file_view::OneFileField;
use super::qr_code;
use crate::dom::flow::When;
use crate::dom::take_away::CopyField;
use crate::dom::widgets::Expander;
use crate::state::activity::Layout;
use crate::state::app_state::{Dialog, use_page};
use crate::state::modal::{DialogButton, Modal};
use crate::state::scenarios;
use crate::text::common;
use crate::text::language::t;

/// The dialog that shares the run. `lacks` describes the parts that the link leaves out, and `slides` creates the form
/// with the slides.
#[component]
pub fn ShareDialog(lacks: Option<&'static str>, #[prop(into)] slides: ViewFn) -> impl IntoView {
    let page = use_page();
    page.pause();
    let (link, exercise) = (page.link(), page.exercise_link());
    let text = page.text();
    let now = common::moment(page.now());
    let says = text!(
        "This link opens the same run at {now}, with the same events. The link contains the whole run: nothing is stored on a server.",
        now
    );
    let is_story = page.layout.get_untracked() == Layout::Board && page.story_route().view.at.is_none();
    let says = match is_story {
        true => text!(
            "This link opens the story at its first stop. The link contains the whole story: nothing is stored on a server."
        ),
        false => says,
    };
    let is_too_long = link.len() > MAX_LINK;
    // With steps of the reader, the link is a solution.
    let is_solution = exercise.is_some() && page.read(|playback| scenarios::of(playback.scenario()).is_none());
    let name = if is_solution { super::text::SOLUTION } else { "Link" };
    let exercise = exercise.filter(|_| !is_solution);
    // The sandbox of a figure refuses downloads.
    let in_file = (!page.embed && !is_too_long).then(|| exercise.clone().unwrap_or_else(|| link.clone()));
    let for_students = exercise.map(|exercise| {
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
            <Forms slides />
            {in_file.map(|link| view! { <OneFileField link /> })}
            <CopyField id="share-text" name="The same as text" rows=7 text=move || text.clone() />
            <ExportForm />
        </Modal>
    }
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
