//! The fields that determine an exam.

use leptos::prelude::*;
use raft_sim_classroom::possible_logs::exam::{Edition, ExamPlan, Level, OwnQuestion, QuestionKind};
use raft_sim_scenario::text::Text;

use super::text as texts;
use crate::dom::browser;
use crate::dom::events::on_number;
use crate::dom::fields::Labelled;
use crate::dom::flow::Repeat;
use crate::dom::versions::VersionCards;
use crate::state::app_state::use_page;
use crate::state::exam::ChosenExam;
use crate::text::common;
use crate::text::language::t;

/// The id of the element around the fields.
const FIELDS: &str = "exam-fields";

/// The fields that determine the exam, and the other stored exams.
#[component]
pub fn ExamSettings(
    /// True if only an exam of edition 1 shows its edition. The check of a class always needs it.
    #[prop(optional)]
    is_brief: bool,
) -> impl IntoView {
    let chosen = use_page().state::<ChosenExam>();
    let restore = move |link: &str| ExamPlan::read(link).into_iter().for_each(|exam| chosen.choose(exam));
    let has_edition =
        Memo::new(move |shown| !is_brief || shown == Some(&true) || chosen.get().edition == Edition::First);
    let set_edition = move |place: usize| {
        let mut exam = untrack(|| chosen.get());
        exam.edition = [Edition::First, Edition::Second][place];
        if exam.edition == Edition::First && exam.kind == QuestionKind::Rule {
            exam.kind = QuestionKind::Mixed;
        }
        // Edition 1 has no own logs, so the exam with them stays among the stored ones.
        if std::mem::take(&mut exam.own).is_empty() { chosen.choose(exam.fitted()) } else { chosen.open(exam.fitted()) }
    };
    let lacks_figure_8 = move || {
        let exam = chosen.get();
        exam.level != Level::Hard && matches!(exam.kind, QuestionKind::Safe | QuestionKind::Mixed)
    };
    let own = move |place| view! { <OwnQuestionRow place /> };
    view! {
        <div class="exam-stored">
            <VersionCards versions=chosen.stored about=texts::STORED field=FIELDS shown=String::new show=restore />
            <div id=FIELDS tabindex="-1">
                <div class="exam-settings">
                    <ExamSelect
                        name="Kind"
                        options=titles(QuestionKind::ALL)
                        now=Signal::derive(move || chosen.get().kind as usize)
                        set=move |place| chosen.change(|exam| exam.kind = QuestionKind::ALL[place])
                    />
                    <ExamSelect
                        name="Level"
                        options=Level::NAMES.into()
                        now=Signal::derive(move || chosen.get().level as usize)
                        set=move |place| chosen.change(|exam| exam.level = Level::ALL[place])
                    />
                    <ExamNumber
                        name="Questions"
                        now=Signal::derive(move || chosen.get().count)
                        range=move || (chosen.get().least(), chosen.get().kind.most())
                        set=move |count| chosen.change(|exam| exam.count = count)
                    />
                    <ExamNumber
                        name="Seed"
                        now=Signal::derive(move || chosen.get().seed)
                        range=|| (1, u32::MAX)
                        set=move |seed| chosen.change(|exam| exam.seed = seed)
                    />
                    <div hidden=move || !has_edition.get()>
                        <ExamSelect
                            name="Edition"
                            options=texts::EDITIONS.into()
                            now=Signal::derive(move || chosen.get().edition as usize - 1)
                            set=set_edition
                        />
                    </div>
                </div>
                <small hidden=move || !lacks_figure_8()>{t(texts::LACKS_FIGURE_8)}</small>
                <Repeat count=move || chosen.get().own.len() children=own />
            </div>
        </div>
    }
}

fn titles(kinds: &[QuestionKind]) -> Vec<&'static str> {
    kinds.iter().map(|kind| kind.title()).collect()
}

/// The question that the sheet asks about the instructor's own logs, and the button that removes them.
#[component]
fn OwnQuestionRow(place: usize) -> impl IntoView {
    let (chosen, wrong) = (use_page().state::<ChosenExam>(), RwSignal::new(Text::default()));
    let asked = move || chosen.get().own.get(place).map(|own| own.question().clone());
    let now = Signal::derive(move || {
        // A refused choice sets the list back.
        wrong.track();
        OwnQuestion::KINDS.iter().position(|kind| asked().is_some_and(|asked| asked.kind == *kind)).unwrap_or_default()
    });
    let set = move |kind: usize| {
        let Some(asked) = untrack(asked) else { return };
        let new = OwnQuestion::new(OwnQuestion::KINDS[kind], &asked.table);
        let changed = new.map(|new| chosen.change(|exam| exam.own[place] = new));
        wrong.set(changed.err().map(|why| common::error(why.into())).unwrap_or_default());
    };
    let remove = move |_| {
        browser::focus(FIELDS);
        wrong.set(Text::default());
        chosen.change(|exam| _ = exam.own.remove(place));
    };
    view! {
        <div class="exam-settings">
            <ExamSelect name=texts::own(place + 1) options=titles(OwnQuestion::KINDS) now set />
            <button aria-label=t(texts::remove(place + 1)) on:click=remove>
                {t("Remove")}
            </button>
            <p class="warm" role="alert">
                {move || t(wrong.get())}
            </p>
        </div>
    }
}

/// A list of options. `now` and `set` have the place of the chosen one.
#[component]
pub fn ExamSelect(
    #[prop(into)] name: Text,
    options: Vec<&'static str>,
    now: Signal<usize>,
    set: impl Fn(usize) + Send + 'static,
) -> impl IntoView {
    select(name, options, now, Box::new(set))
}

fn select(name: Text, options: Vec<&'static str>, now: Signal<usize>, set: Box<dyn Fn(usize) + Send>) -> AnyView {
    let option = move |(place, words): (usize, &'static str)| {
        view! {
            <option value=place.to_string() prop:selected=move || now.get() == place>
                {t(words)}
            </option>
        }
    };
    let options = options.into_iter().enumerate().map(option).collect_view();
    let change = on_number(move |place| set(place as usize));
    view! { <Labelled name>" " <select on:change=change>{options}</select></Labelled> }.into_any()
}

/// A field for a whole number, with the error for any other text.
#[component]
pub fn ExamNumber(
    name: &'static str,
    now: Signal<u32>,
    /// Returns the lowest and the highest number.
    range: impl Fn() -> (u32, u32) + Send + 'static,
    set: impl Fn(u32) + Send + 'static,
) -> impl IntoView {
    number(name, now, Box::new(range), Box::new(set))
}

type Range = dyn Fn() -> (u32, u32) + Send;

fn number(name: &'static str, now: Signal<u32>, range: Box<Range>, set: Box<dyn Fn(u32) + Send>) -> AnyView {
    // The field keeps a wrong text while other fields change.
    let (now, wrong) = (Memo::new(move |_| now.get()), RwSignal::new(Text::default()));
    let size = untrack(&range).1.to_string().len().max(3).to_string();
    let change = move |event| {
        let (given, (least, most)) = (event_target_value(&event), untrack(&range));
        let taken = given.trim().parse().ok().filter(|number| (least..=most).contains(number)).map(&set);
        wrong.set(taken.map_or_else(|| texts::no_number(name, &given, least, most), |()| Text::default()));
    };
    view! {
        <div>
            <Labelled name>
                " "
                <input
                    type="text"
                    inputmode="numeric"
                    prop:value=move || now.get().to_string()
                    size=size
                    on:change=change
                />
            </Labelled>
            <p class="warm" role="alert">
                {move || t(wrong.get())}
            </p>
        </div>
    }
    .into_any()
}
