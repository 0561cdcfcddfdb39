//! The fields that determine an exam.

use leptos::prelude::*;
use raft_sim_classroom::possible_logs::exam::{Edition, Exam, Level, OwnQuestion, QuestionKind};
use raft_sim_scenario::text::Text;

use super::text as texts;
use crate::dom::events::on_number;
use crate::dom::fields::{Choice, Labelled};
use crate::dom::flow::Repeat;
use crate::dom::version_cards::VersionCards;
use crate::host;
use crate::signal::{SetIfNew as _, react};
use crate::state::learning::exam::ChosenExam;
use crate::state::page::use_page;
use crate::text::common;
use crate::text::language::t;

/// The id of the element around the fields.
pub(super) const FIELDS: &str = "exam-fields";

/// The most characters of a link in a list. Own logs make it longer than a line.
const MAX_SHOWN_LINK: usize = 36;

/// The exam that the fields edit.
#[derive(Clone, Copy)]
struct EditedExam {
    chosen: &'static ChosenExam,
    /// True for the exam to grade. Its fields describe an exam that exists, so they never draw a seed.
    is_graded: bool,
}

impl EditedExam {
    fn get(self) -> Exam {
        if self.is_graded { self.chosen.graded() } else { self.chosen.get() }
    }

    fn change(self, change: impl FnOnce(&mut Exam)) {
        let mut exam = untrack(|| self.get());
        change(&mut exam);
        if self.is_graded { self.chosen.grade(exam.fitted()) } else { self.chosen.change(|chosen| *chosen = exam) }
    }
}

/// The fields that determine an exam.
#[component]
pub fn ExamSettings(
    /// True in the grading dialog, which also offers the stored exams, and always the edition.
    #[prop(optional)]
    is_graded: bool,
) -> impl IntoView {
    let chosen = EditedExam { chosen: use_page().state(), is_graded };
    // Once shown, the field stays, so that choosing edition 2 does not hide it.
    let shows_edition =
        Memo::new(move |was_shown| is_graded || was_shown == Some(&true) || chosen.get().edition == Edition::First);
    let lacks_figure_8 = move || {
        let exam = chosen.get();
        exam.level != Level::Hard && matches!(exam.kind, QuestionKind::Safe | QuestionKind::Mixed)
    };

    let own_row = move |position| view! { <OwnQuestionRow chosen position /> };

    view! {
        <div>
            <div id=FIELDS tabindex="-1">
                <div class="exam-settings">
                    <ExamSelect
                        name="Kind"
                        options=titles(QuestionKind::ALL)
                        selected=Signal::derive(move || chosen.get().kind as usize)
                        set=move |index| chosen.change(|exam| exam.kind = QuestionKind::ALL[index])
                    />
                    <ExamSelect
                        name="Level"
                        options=Level::NAMES.into()
                        selected=Signal::derive(move || chosen.get().level as usize)
                        set=move |index| chosen.change(|exam| exam.level = Level::ALL[index])
                    />
                    <ExamNumber
                        name="Questions"
                        value=Signal::derive(move || chosen.get().count)
                        range=move || (chosen.get().least(), chosen.get().kind.most())
                        set=move |count| chosen.change(|exam| exam.count = count)
                    />
                    <ExamNumber
                        name="Seed"
                        value=Signal::derive(move || chosen.get().seed)
                        range=|| (1, u32::MAX)
                        set=move |seed| chosen.change(|exam| exam.seed = seed)
                    />
                    <div hidden=move || !shows_edition.get()>
                        <ExamSelect
                            name="Edition"
                            options=texts::EDITIONS.into()
                            selected=Signal::derive(move || chosen.get().edition as usize - 1)
                            set=move |index| set_edition(chosen, [Edition::First, Edition::Second][index])
                        />
                    </div>
                </div>
                <small hidden=move || !lacks_figure_8()>{t(texts::LACKS_FIGURE_8)}</small>
                <Repeat count=move || chosen.get().own.len() children=own_row />
            </div>
            {is_graded.then(|| view! { <GradedExamChoice /> })}
        </div>
    }
}

/// The other stored exams. A change of a field can add one while the pointer is on its way to a button, so they belong
/// below the buttons.
#[component]
pub fn StoredExams() -> impl IntoView {
    let chosen = use_page().state::<ChosenExam>();
    let restore = move |link: &str| {
        if let Ok(exam) = Exam::read(link) {
            chosen.open(exam);
        }
    };

    view! {
        <div class="exam-stored">
            <VersionCards versions=chosen.stored about=texts::STORED field=FIELDS shown=String::new show=restore />
        </div>
    }
}

/// The list from which the grading dialog takes a stored exam, if there are several.
#[component]
fn GradedExamChoice() -> impl IntoView {
    let chosen = use_page().state::<ChosenExam>();
    let links = chosen.stored.all_stored();
    let graded = move || chosen.graded().link();

    let choose = move |event| {
        if let Ok(exam) = Exam::read(&event_target_value(&event)) {
            chosen.grade(exam);
        }
    };
    let option = move |link: &String| {
        let name = Text::verbatim(common::cut(link, MAX_SHOWN_LINK));
        view! { <Choice value=link.clone() name is_chosen=*link == untrack(graded) /> }
    };

    (links.len() > 1).then(|| {
        view! {
            <div class="exam-settings">
                <Labelled name=texts::STORED_TO_GRADE>
                    " " <select prop:value=graded on:change=choose>
                        {links.iter().map(option).collect_view()}
                    </select>
                </Labelled>
            </div>
        }
    })
}

/// Changes the edition. Edition 1 has no questions about rules, and none about the instructor's own logs.
fn set_edition(chosen: EditedExam, edition: Edition) {
    chosen.change(|exam| {
        exam.edition = edition;
        exam.own.clear();
        if edition == Edition::First && exam.kind == QuestionKind::Rule {
            exam.kind = QuestionKind::Mixed;
        }
    });
}

fn titles(kinds: &[QuestionKind]) -> Vec<&'static str> {
    kinds.iter().map(|kind| kind.title()).collect()
}

/// The question that the sheet asks about the instructor's own logs, and the button that removes them.
#[component]
fn OwnQuestionRow(chosen: EditedExam, position: usize) -> impl IntoView {
    let error = RwSignal::new(Text::default());
    let asked = move || chosen.get().own.get(position).map(|own| own.question().clone());
    let selected = Signal::derive(move || {
        // After a refused choice, this selects the previous option again.
        error.track();
        let Some(asked) = asked() else { return 0 };
        OwnQuestion::KINDS.iter().position(|kind| *kind == asked.kind).unwrap_or_default()
    });

    let set = move |kind: usize| {
        let Some(asked) = untrack(asked) else { return };
        match OwnQuestion::new(OwnQuestion::KINDS[kind], &asked.table) {
            Ok(question) => {
                chosen.change(|exam| exam.own[position] = question);
                error.set(Text::default());
            }
            Err(why) => error.set(common::error(why.into())),
        }
    };
    let remove = move |_| {
        host::focus(FIELDS);
        error.set(Text::default());
        chosen.change(|exam| _ = exam.own.remove(position));
    };

    view! {
        <div class="exam-settings">
            <ExamSelect name=texts::own(position + 1) options=titles(OwnQuestion::KINDS) selected set />
            <button aria-label=t(texts::remove(position + 1)) on:click=remove>
                {t("Remove")}
            </button>
            <p class="warm" role="alert">
                {move || t(error.get())}
            </p>
        </div>
    }
}

/// A list of options. `selected` and `set` have the index of the chosen one.
#[component]
pub fn ExamSelect(
    #[prop(into)] name: Text,
    options: Vec<&'static str>,
    selected: Signal<usize>,
    set: impl Fn(usize) + Send + 'static,
) -> impl IntoView {
    select(name, options, selected, Box::new(set))
}

/// The body of [`ExamSelect`] without type parameters, so that the download contains it only once.
fn select(name: Text, options: Vec<&'static str>, selected: Signal<usize>, set: Box<dyn Fn(usize) + Send>) -> AnyView {
    let option = move |(index, words): (usize, &'static str)| {
        view! {
            <option value=index.to_string() prop:selected=move || selected.get() == index>
                {t(words)}
            </option>
        }
    };
    let options = options.into_iter().enumerate().map(option).collect_view();

    let change = on_number(move |index| set(index as usize));
    view! { <Labelled name>" " <select on:change=change>{options}</select></Labelled> }.into_any()
}

/// A field for a whole number, with the error for any other text.
#[component]
pub fn ExamNumber(
    name: &'static str,
    value: Signal<u32>,
    /// Returns the lowest and the highest number.
    range: impl Fn() -> (u32, u32) + Send + Sync + 'static,
    set: impl Fn(u32) + Send + 'static,
) -> impl IntoView {
    number(name, value, Box::new(range), Box::new(set))
}

type RangeFn = dyn Fn() -> (u32, u32) + Send + Sync;

/// The body of [`ExamNumber`] without type parameters.
fn number(name: &'static str, value: Signal<u32>, range: Box<RangeFn>, set: Box<dyn Fn(u32) + Send>) -> AnyView {
    const MIN_DIGITS: usize = 3;

    // The field keeps a wrong text while other fields change, unless they change its number or its limits.
    let state = Memo::new(move |_| (value.get(), range()));
    let error = RwSignal::new(Text::default());
    react(move || {
        state.get();
        error.set_if_new(Text::default());
    });

    let (_, (_, max)) = state.get_untracked();
    let size = max.to_string().len().max(MIN_DIGITS).to_string();

    let change = move |event| {
        let typed = event_target_value(&event);
        let (_, (min, max)) = state.get_untracked();
        match typed.trim().parse() {
            Ok(number) if (min..=max).contains(&number) => {
                set(number);
                error.set(Text::default());
            }
            _ => error.set(texts::no_number(name, &typed, min, max)),
        }
    };

    view! {
        <div>
            <Labelled name>
                " "
                <input
                    type="text"
                    inputmode="numeric"
                    aria-invalid=move || (error.get() != Text::default()).to_string()
                    prop:value=move || state.get().0.to_string()
                    size=size
                    on:change=change
                />
            </Labelled>
            <p class="warm" role="alert">
                {move || t(error.get())}
            </p>
        </div>
    }
    .into_any()
}
