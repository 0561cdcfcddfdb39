//! The dialog in which an instructor chooses exam questions, reads their key, and saves them.

use leptos::prelude::*;
use raft_sim_classroom::exam_files;
use raft_sim_classroom::possible_logs::exam::{
    EXAM_LINK, Exam, Kind, Level, MOST_QUESTIONS, MOST_STUDENTS, Question, SHEET_LINK, Sheet,
};
use raft_sim_scenario::text::Text;

use super::paper_view::{ExamPaper, ExamQuestion, lettered};
use super::{sheet_view, text as says};
use crate::dom::browser;
use crate::dom::events::on_number;
use crate::dom::fields::{Choice, Labelled};
use crate::dom::flow::Anew;
use crate::dom::take_away::{CopyField, save_file};
use crate::dom::versions::VersionCards;
use crate::state::app_state::{Dialog, Page, use_page};
use crate::state::exam::ChosenExam;
use crate::state::modal::{DialogButton, Modal};
use crate::state::tasks::Task;
use crate::text::common;
use crate::text::language::{t, verbatim};

/// Opens the link of an exam or of a sheet, and returns true if it is valid. Returns `None` for other links.
pub fn open_link(page: Page, link: &str) -> Option<bool> {
    let opened = match &link[link.find('#')?..] {
        link if link.starts_with(EXAM_LINK) => {
            Exam::read(link).map(|exam| page.state::<ChosenExam>().open(exam)).map(|()| Dialog::Exam)
        }
        link if link.starts_with(SHEET_LINK) => {
            Sheet::read(link).map(|sheet| sheet_view::take(page, sheet)).map(|()| Dialog::Sheet)
        }
        _ => return None,
    };
    match &opened {
        Ok(dialog) => page.dialog.set(Some(*dialog)),
        Err(why) => page.tell("This link could not be opened.", common::error(why.into()), ""),
    }
    Some(opened.is_ok())
}

/// The dialog with the fields, the files and the key of an exam.
#[component]
pub fn ExamDialog() -> impl IntoView {
    let page = use_page();
    page.pause();
    let chosen = page.state::<ChosenExam>();
    // A new random seed is stored, too.
    chosen.choose(untrack(|| chosen.get()));
    let students = RwSignal::new(30u32);
    let save = move |name: &'static str, file: fn(&Exam, u32, &str) -> String| {
        move |_| save_file(name, &file(&chosen.get(), students.get_untracked(), &browser::published()))
    };
    let save_sheet = save("raft-sheet.html", |exam, _, _| exam_files::sheet(&exam.sheet(0)));
    let save_key = save("raft-key.html", |exam, _, page| exam_files::key(exam, &exam.sheet(0), page));
    let save_moodle = save("raft-moodle.xml", |exam, _, page| exam_files::moodle(&exam.sheet(0), page));
    let save_links = save("raft-links.csv", exam_files::links);
    let key = move || {
        let questions = chosen.get().sheet(0).questions().into_iter().enumerate();
        view! {
            <ExamPaper>
                {questions.map(|(place, question)| view! { <QuestionWithKey place question /> }).collect_view()}
            </ExamPaper>
        }
    };
    view! {
        <Modal title=says::TITLE>
            <div class="exam">
                <ExamSettings />
                <div class="with">
                    <button class="primary" on:click=save_sheet>
                        {t(says::FILES[0])}
                    </button>
                    <button on:click=save_key>{t(says::FILES[1])}</button>
                    <button on:click=save_moodle>{t(says::FILES[2])}</button>
                </div>
                <p>{t(says::HOMEWORK)}</p>
                <div class="with">
                    <ExamNumber
                        name="Students"
                        now=students.get_untracked()
                        most=MOST_STUDENTS
                        set=move |count| students.set(count)
                    />
                    <button on:click=save_links>{t(says::LINKS)}</button>
                    <DialogButton dialog=Dialog::GradeExam words=says::GRADE />
                </div>
                <CopyField id="exam-link" name=says::LINK text=move || browser::published() + &chosen.get().link() />
                <Anew view=key />
            </div>
        </Modal>
    }
}

/// The fields that determine the exam, and the other stored exams.
#[component]
pub fn ExamSettings() -> impl IntoView {
    let (chosen, restored) = (use_page().state::<ChosenExam>(), RwSignal::new(()));
    let restore = move |link: &str| {
        Exam::read(link).into_iter().for_each(|exam| chosen.choose(exam));
        restored.set(());
    };
    let fields = move || {
        restored.track();
        view! { <ExamFields /> }
    };
    view! {
        <div class="exam-stored">
            <VersionCards
                versions=chosen.stored
                about=says::STORED
                field="exam-fields"
                shown=String::new
                show=restore
            />
            <div id="exam-fields" tabindex="-1">
                <Anew view=fields />
            </div>
        </div>
    }
}

/// The four fields. They start with the present exam, and then keep what the instructor types.
#[component]
fn ExamFields() -> impl IntoView {
    let chosen = use_page().state::<ChosenExam>();
    let now = untrack(|| chosen.get());
    let set_kind = move |n: usize| chosen.choose(Exam { kind: Kind::ALL[n], ..chosen.get() });
    let set_level = move |n: usize| chosen.choose(Exam { level: Level::ALL[n], ..chosen.get() });
    let set_count = move |count| chosen.choose(Exam { count, ..chosen.get() });
    let set_seed = move |seed| chosen.choose(Exam { seed, ..chosen.get() });
    view! {
        <div class="exam-settings">
            <ExamSelect name="Kind" options=&says::KINDS now=now.kind as usize set=set_kind />
            <ExamSelect name="Level" options=&Level::NAMES now=now.level as usize set=set_level />
            <ExamNumber name="Questions" now=now.count most=MOST_QUESTIONS set=set_count />
            <ExamNumber name="Seed" now=now.seed most=u32::MAX set=set_seed />
        </div>
    }
}

/// A list of options. `set` receives the place of the chosen one.
#[component]
fn ExamSelect(
    name: &'static str,
    options: &'static [&'static str],
    now: usize,
    set: impl Fn(usize) + Send + 'static,
) -> impl IntoView {
    let option =
        move |(n, &name): (usize, &&'static str)| view! { <Choice value=n.to_string() name is_chosen=n == now /> };
    view! {
        <Labelled name>
            " "
            <select on:change=on_number(move |n| set(
                n as usize,
            ))>{options.iter().enumerate().map(option).collect_view()}</select>
        </Labelled>
    }
}

/// A field for a whole number from 1, with the error for any other text.
#[component]
fn ExamNumber(name: &'static str, now: u32, most: u32, set: impl Fn(u32) + Send + 'static) -> impl IntoView {
    let wrong = RwSignal::new(Text::default());
    let change = move |event| {
        let given = event_target_value(&event);
        let taken = given.trim().parse().ok().filter(|number| (1..=most).contains(number)).map(&set);
        wrong.set(taken.map_or_else(|| says::no_number(name, &given, most), |()| Text::default()));
    };
    let size = most.to_string().len().to_string();
    view! {
        <div>
            <Labelled name>
                " " <input type="text" inputmode="numeric" value=now.to_string() size=size on:change=change />
            </Labelled>
            <p class="warm" role="alert">
                {move || t(wrong.get())}
            </p>
        </div>
    }
}

/// A question with its right answer, the misconceptions behind the others, and the button that shows the proof.
#[component]
fn QuestionWithKey(place: usize, question: Question) -> impl IntoView {
    let page = use_page();
    let choices = question.choices.iter().enumerate().map(|(place, choice)| {
        let text = lettered(place, choice);
        let mistakes = choice.mistakes.iter().map(|mistake| {
            view! { <small>{verbatim(format!("Misconception: “{}”", mistake.belief()))}</small> }
        });
        match choice.mistakes.is_empty() {
            true => view! { <b>"✓ " {text}</b> }.into_any(),
            false => view! { <p>"✕ " {text} {mistakes.collect_view()}</p> }.into_any(),
        }
    });
    let choices = choices.collect_view().into_any();
    let words = if question.proof.is_some() { says::PLAY } else { says::CONTRADICTION };
    let (reason, proved) = (question.reason.to_string(), question.clone());
    let prove = move |_| {
        let link = exam_files::proof_link(&proved);
        page.leave_dialog(move || {
            // The calm start has no logs.
            page.show_tools();
            page.dispatch(Task::OpenLink(link));
        });
    };
    view! {
        <ExamQuestion place question choices>
            <p>{reason}</p>
            <button class="small" on:click=prove>
                {t(words)}
            </button>
        </ExamQuestion>
    }
}
