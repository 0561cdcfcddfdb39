//! The share dialog: the run as a link, a QR code, course material, one file, and an export.

use leptos::prelude::*;
use raft_sim_engine::share_link::MAX_LINK;
use raft_sim_scenario::text;

use super::export::ExportForm;
use super::forms_view::Forms;
use super::one_file_view::OneFileField;
use super::qr_code;
use super::subject_view::{self, CaptionWarning, LinkPreview, SubjectChoice};
use crate::components::modal::{DialogButton, Modal};
use crate::dom::flow::{Anew, When};
use crate::dom::take_away::CopyField;
use crate::dom::widgets::Expander;
use crate::state::app_state::{Dialog, use_page};
use crate::state::popover::Popover;
use crate::state::scenarios;
use crate::text::common;
use crate::text::language::t;

/// The dialog that shares the run. `lacks` describes the parts that the link leaves out, and `slides` creates the form
/// with the slides.
#[component]
pub fn ShareDialog(lacks: Option<&'static str>, #[prop(into)] slides: ViewFn) -> impl IntoView {
    let page = use_page();
    page.pause();
    let is_story = RwSignal::new(subject_view::begins_with_story(page));
    let link = Memo::new(move |_| subject_view::link(page, is_story.get()));
    let exercise = page.exercise_link();
    let text = page.text();
    let says = move || match is_story.get() {
        true => text!(
            "This link opens the story at its beginning. The link contains the whole story: nothing is stored on a server."
        ),
        false => text!(
            "This link opens the same run at {now}, with the same events. The link contains the whole run: nothing is stored on a server.",
            now = common::moment(page.now())
        ),
    };
    let is_too_long = move || link.with(String::len) > MAX_LINK;
    // With steps of the reader, the link is a solution.
    let is_solution = exercise.is_some() && page.read(|playback| scenarios::of(playback.scenario()).is_none());
    let name = if is_solution { super::text::SOLUTION } else { "Link" };
    let exercise = exercise.filter(|_| !is_solution);
    // The sandbox of an embed refuses downloads.
    let in_file = {
        let exercise = exercise.clone();
        move || (!page.is_embed && !is_too_long()).then(|| exercise.clone().unwrap_or_else(|| link.get()))
    };
    let for_students = exercise.map(|exercise| {
        view! { <CopyField id="students-link" name=super::text::STUDENTS text=move || exercise.clone() /> }
    });
    let notes = move || {
        view! {
            <When holds=is_too_long>
                <p class="warm" role="alert">
                    {t(super::text::TOO_LONG_LINK)}
                </p>
            </When>
            {lacks.map(|words| view! { <small>{t(words)}</small> })}
        }
    };
    // The link to a lesson's or a level's run opens the sandbox, which has another picture.
    let has_preview = move || !is_too_long() && !page.has_lesson() && !page.has_level();
    let preview = move || has_preview().then(|| view! { <LinkPreview is_story=is_story.get() link=link.get() /> });
    let write_captions = move |_| page.leave_dialog(move || page.popover.set(Some(Popover::Captions)));
    view! {
        <Modal title="Share this run" has_fields=true>
            <CaptionWarning />
            <SubjectChoice is_story />
            <p>{move || t(says())}</p>
            {for_students}
            <div class="with">
                <DialogButton dialog=Dialog::SavedWork words=super::text::KEEP />
                <When holds=move || page.takes_captions()>
                    <button aria-haspopup="dialog" on:click=write_captions>
                        {t("Captions …")}
                    </button>
                </When>
            </div>
            <CopyField id="share-link" name text=move || link.get() notes />
            <Anew view=preview />
            <QrCodeField link />
            <Forms slides is_story />
            <Anew view=move || in_file().map(|link| view! { <OneFileField link /> }) />
            <CopyField id="share-text" name="The same as text" rows=7 text=move || text.clone() />
            <ExportForm />
        </Modal>
    }
}

/// The button that shows the link as a QR code.
#[component]
fn QrCodeField(link: Memo<String>) -> impl IntoView {
    let open = RwSignal::new(false);
    view! {
        <div class="field">
            <div class="with">
                <Expander name="QR code" open />
            </div>
            <When holds=move || open.get()>
                <Anew view=move || view! { <QrCodePicture link=link.get() /> } />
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
