//! The share dialog: the run as a link, a QR code, course material, one file, and an export.

use leptos::prelude::*;
use raft_sim_engine::share_link::route::Place;
use raft_sim_scenario::text::Text;

use super::export::ExportForm;
use super::forms_view::Forms;
use super::linked_moment::LinkedMoment;
use super::subject_view::{self, CaptionWarning, LinkPreview, SubjectChoice};
use super::{qr_code, text as texts};
use crate::components::link_notice::LinkNotice;
use crate::components::modal::{DialogButton, Modal};
use crate::components::one_file::{OneFile, OneFileButton};
use crate::components::title_field::TitleField;
use crate::dom::copy_and_save::CopyField;
use crate::dom::flow::{Anew, When};
use crate::dom::widgets::Expander;
use crate::state::page::{Dialog, Page, use_page};
use crate::state::playback::Playback;
use crate::state::sharing::link_base;
use crate::state::sharing::shared_run::Shared;
use crate::text::language::t;

/// The dialog that shares the run. `lacks` describes the parts that the link leaves out, `shared` is the meaning of
/// the link in an exercise, `gaps` are the warnings about unfinished work, and `slides` creates the form with the slides.
#[component]
pub fn ShareDialog(
    lacks: Option<&'static str>,
    shared: Option<Shared>,
    gaps: Vec<Text>,
    #[prop(into)] slides: ViewFn,
) -> impl IntoView {
    let page = use_page();
    page.pause_behind_dialog();

    // A counterexample lacks the task and the written answers, so the link has the attempt in its place.
    let attempt = if let Some(Shared::Counterexample(route, _)) = &shared { Some(route.clone()) } else { None };
    let is_of_run = attempt.is_none();
    let attempt = StoredValue::new_local(attempt);

    let is_story = RwSignal::new(subject_view::begins_with_story(page));
    let link = Memo::new(move |_| {
        if let Some(route) = attempt.get_value() {
            return link_base::get() + &route.to_string();
        }
        // A new title is another version of the run, which notifies this signal too.
        page.moment.track();
        let moment = if is_story.get() { LinkedMoment::Beginning } else { subject_view::present_moment(page) };
        subject_view::link(page, moment)
    });

    let is_too_long = Memo::new(move |_| link.with(|link| link_base::is_too_long(link)));

    let text = move || {
        page.title.track();
        match attempt.get_value().map(|route| route.place) {
            Some(Place::Scenario(attempt)) => raft_sim_scenario::format(&attempt),
            _ => page.text(),
        }
    };
    let description = move || {
        link.track();
        if is_of_run { subject_view::description(page, is_story.get()) } else { texts::OF_ATTEMPT.into() }
    };

    let is_solution = !matches!(shared, Some(Shared::Exercise(_)) | None);
    let (students_route, link_label, verdict) = match shared {
        Some(Shared::Exercise(route)) => (Some(route), "Link", None),
        Some(Shared::Solution(verdict)) => (None, texts::SOLUTION, Some(verdict_line(true, verdict))),
        Some(Shared::Unsolved(reason) | Shared::Counterexample(_, reason)) => {
            (None, texts::ATTEMPT, Some(verdict_line(false, reason)))
        }
        None => (None, "Link", None),
    };
    let has_students_link = students_route.is_some();
    let students_route = StoredValue::new_local(students_route);
    let students_link = move || students_route.get_value().map(|route| link_base::get() + &route.to_string());
    let students_field = has_students_link.then(|| {
        view! { <CopyField id="students-link" name=texts::STUDENTS text=move || students_link().unwrap_or_default() /> }
    });
    let gaps = gaps.into_iter().map(|gap| view! { <p class="warm share-gap">{t(gap)}</p> }).collect_view();

    let file = Callback::new(move |()| OneFile {
        title: page.shared_title(""),
        link: students_link().unwrap_or_else(|| link.get()),
    });
    let notice = move || {
        view! {
            <When holds=move || !is_too_long.get()>
                <LinkNotice file is_hand_in=is_solution />
            </When>
        }
    };

    view! {
        <Modal title="Share this run" has_fields=true notice>
            <CaptionWarning />
            {is_of_run
                .then(|| {
                    view! {
                        <TitleField name="Title" />
                        <SubjectChoice is_story />
                    }
                })}
            <p>{move || t(description())}</p>
            {students_field}
            {verdict}
            {gaps}
            {link_field(link_label, link, is_too_long, lacks)}
            {is_of_run.then(|| preview(page, link, is_too_long, is_story))}
            <QrCodeField link>
                <DialogButton dialog=Dialog::SavedWork words=texts::KEEP />
            </QrCodeField>
            <Forms slides is_story />
            {one_file_field(page, is_too_long, file)}
            <CopyField
                id="share-text"
                name=if page.has_lesson() { "The run of this stop, as text" } else { "The same as text" }
                rows=7
                text
            />
            <ExportForm />
        </Modal>
    }
}

/// Returns the field with the link and its warnings.
fn link_field(
    name: &'static str,
    link: Memo<String>,
    is_too_long: Memo<bool>,
    lacks: Option<&'static str>,
) -> impl IntoView {
    let notes = move || {
        view! {
            <When holds=move || is_too_long.get()>
                <p class="warm" role="alert">
                    {t(texts::TOO_LONG_LINK)}
                </p>
            </When>
            {lacks.map(|words| view! { <small>{t(words)}</small> })}
        }
    };

    view! { <CopyField id="share-link" name text=move || link.get() notes /> }
}

/// Returns what the recipient of the link gets.
fn preview(page: Page, link: Memo<String>, is_too_long: Memo<bool>, is_story: RwSignal<bool>) -> impl IntoView {
    // The preview has the picture and the words of a story or a sandbox, which a seek has yet to reach.
    let is_seeking = Memo::new(move |_| page.watch(Playback::is_seeking));
    // No link contains a program, so the recipient does not get its picture.
    let is_whole = !page.scenario().programs.are_needed();
    let has_preview = move || is_whole && !is_too_long.get() && !page.has_lesson() && !is_seeking.get();
    let preview = move || has_preview().then(|| view! { <LinkPreview is_story=is_story.get() link=link.get() /> });

    view! { <Anew view=preview /> }
}

/// Returns the button that saves the page with this run as one HTML file.
fn one_file_field(page: Page, is_too_long: Memo<bool>, file: Callback<(), OneFile>) -> impl IntoView {
    // The sandbox of an embed refuses downloads, and with local links the notice has the button.
    let offers_file = move || !page.is_embed && !is_too_long.get() && !link_base::is_local();

    view! {
        <When holds=offers_file>
            <div class="field one-file">
                <OneFileButton file />
                <small>{t(texts::ONE_FILE_USE)}</small>
            </div>
        </When>
    }
}

/// Returns the verdict that the link to a run of an exercise gets.
fn verdict_line(is_solved: bool, verdict: Text) -> impl IntoView {
    view! {
        <p id="share-verdict" class:warm=!is_solved>
            <b aria-hidden="true">{if is_solved { "✓ " } else { "✕ " }}</b>
            {t(verdict)}
        </p>
    }
}

/// The button that shows the link as a QR code, with its children beside it.
#[component]
fn QrCodeField(link: Memo<String>, children: Children) -> impl IntoView {
    let open = RwSignal::new(false);
    view! {
        <div class="field">
            <div class="with">
                <Expander name="QR code" open />
                {children()}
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

    // The view box adds the margin that a QR code needs: 4 modules on each side.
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
