//! The dialog in which an instructor chooses exam questions, reads their key, and saves them.

use leptos::prelude::*;
use raft_sim_classroom::exam_files;
use raft_sim_classroom::possible_logs::exam::{Exam, MOST_STUDENTS};
use raft_sim_engine::share_link::route::Overlay;

use super::key_view::ExamKey;
pub use super::settings_view::ExamSettings;
use super::settings_view::{ExamNumber, FIELDS, StoredExams};
use super::text as texts;
use crate::components::link_notice::LinkNotice;
use crate::components::modal::{DialogButton, Modal};
use crate::components::one_file::OneFile;
use crate::dom::browser;
use crate::dom::copy_and_save::{CopyField, save_file};
use crate::dom::flow::{Anew, When};
use crate::host::scheduler;
use crate::state::learning::exam::ChosenExam;
use crate::state::page::{Dialog, use_page};
use crate::state::sharing::link_base;
use crate::text::common::SAMPLE_LOGS;
use crate::text::language::t;

const DEFAULT_STUDENTS: u32 = 30;

/// The id of the element around the number of students.
const CLASS_FIELDS: &str = "exam-class";

/// The milliseconds between two downloads, so that the second one does not replace the first.
const DOWNLOAD_GAP: u64 = 500;

/// Moves the focus to the first field with an error inside these elements. Returns false if there is none.
fn focus_wrong_field(ids: &[&str]) -> bool {
    let field = ids.iter().find_map(|id| browser::find(&format!("#{id} [aria-invalid=true]")));
    if let Some(field) = &field {
        browser::focus_on(field);
    }
    field.is_some()
}

/// The dialog with the fields, the files and the key of an exam.
#[component]
pub fn ExamDialog() -> impl IntoView {
    let page = use_page();
    page.pause_behind_dialog();
    let chosen = page.state::<ChosenExam>();

    chosen.store();
    page.set_dialog_content(Overlay::MakeExam);

    // Returns the click handler for a file, which is built from the exam and the page's URL. With an error in a field,
    // the file would have another number than the screen.
    let save = move |name: &'static str, file: fn(&Exam, &str) -> String| {
        move |_| {
            if !focus_wrong_field(&[FIELDS]) {
                save_file(name, &file(&chosen.hand_out(), &link_base::get()));
            }
        }
    };
    // Each student number has its own sheet. The printed files and the preview all use number 0.
    let save_sheet = save("raft-sheet.html", |exam, _| exam_files::sheet_page(&exam.sheet(0)));
    let save_key = save("raft-key.html", |exam, url| exam_files::key_page(exam, &exam.sheet(0), url));
    let save_moodle = save("raft-moodle.xml", |exam, url| exam_files::moodle_xml(&exam.sheet(0), url));
    let draw_logs = move |_| page.leave_dialog(move || _ = page.go(Overlay::PossibleLogs(SAMPLE_LOGS.into())));

    let link = move || link_base::get() + &chosen.get().link();
    let key = move || view! { <ExamKey sheet=chosen.get().sheet(0) /> };
    // The link of the exam itself would show students the key.
    let file = move || {
        let link = page.state::<ChosenExam>().hand_out().sheet(0).link();
        OneFile { title: texts::SHEET.into(), link }
    };

    view! {
        <Modal title=texts::TITLE notice=move || view! { <LinkNotice file /> }>
            <div class="exam exam-maker">
                <div class="exam">
                    <ExamSettings />
                    <div class="with">
                        <button class="primary" on:click=save_sheet>
                            {t(texts::SAVE_SHEET)}
                        </button>
                        <button on:click=save_key>{t(texts::SAVE_KEY)}</button>
                        <button on:click=save_moodle>{t(texts::SAVE_MOODLE)}</button>
                        <button on:click=draw_logs>{t(texts::ADD_OWN)}</button>
                    </div>
                    <details>
                        <summary>{t(texts::AS_HOMEWORK)}</summary>
                        <ClassLinks />
                    </details>
                    <div on:click=move |_| _ = chosen.hand_out() on:copy=move |_| _ = chosen.hand_out()>
                        <CopyField id="exam-link" name=texts::LINK text=link />
                    </div>
                    <StoredExams />
                </div>
                <section class="exam" aria-labelledby="exam-preview">
                    <h3 id="exam-preview">{t(texts::PREVIEW)}</h3>
                    <Anew view=key />
                </section>
            </div>
        </Modal>
    }
}

/// The button that saves a link for each student, and with them the file that their grading needs. The browser's
/// storage is not enough for that, because a browser can clear it before the deadline.
#[component]
fn ClassLinks() -> impl IntoView {
    let chosen = use_page().state::<ChosenExam>();
    let students = RwSignal::new(DEFAULT_STUDENTS);
    let saved = RwSignal::new(None);

    let save_for_grading = |exam: &Exam| {
        save_file(texts::GRADING_FILE, &exam_files::grading_note(exam, &untrack(link_base::get)));
    };
    let save_links = move |_| {
        if focus_wrong_field(&[FIELDS, CLASS_FIELDS]) {
            return;
        }

        let exam = chosen.hand_out();
        save_file("raft-links.csv", &exam_files::class_links(&exam, students.get_untracked(), &link_base::get()));
        saved.set(Some(exam.clone()));
        scheduler::later(DOWNLOAD_GAP, move || save_for_grading(&exam));
    };
    // A browser can block the second download of one click.
    let save_again = move |_| saved.get_untracked().iter().for_each(save_for_grading);

    view! {
        <div class="exam">
            <p>{t(texts::HOMEWORK)}</p>
            <div id=CLASS_FIELDS class="with">
                <ExamNumber
                    name="Students"
                    value=students.into()
                    range=|| (1, MOST_STUDENTS)
                    set=move |count| students.set(count)
                />
                <button on:click=save_links>{t(texts::LINKS)}</button>
                <DialogButton dialog=Dialog::GradeExam words=texts::GRADE />
            </div>
            <div role="status">
                <When holds=move || saved.with(Option::is_some)>
                    <p>
                        {t(texts::keep_for_grading())} " " <button class="small" on:click=save_again>
                            {t(texts::SAVE_AGAIN)}
                        </button>
                    </p>
                </When>
            </div>
        </div>
    }
}
