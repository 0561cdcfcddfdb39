//! The current step of the course "Write Raft", above the picture: the reader writes a rule, and the page answers with
//! a run in which it fails, or shows that it is right.
//!
//! A step is a scenario with a *given* rule, which the reader edits. After a right rule, the step may ask in which run
//! a *nearly right* rule fails.

use std::cell::RefCell;

use leptos::prelude::*;
use raft_core::Time;
use raft_core::compact::SortedMap;
use raft_sim_engine::share_link::route::Place;
use raft_sim_scenario::rule::{Comparison, EditedRule, Rule};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Scenario, parse};

use super::chunks::{COURSE, TOOLS};
use super::rule_course::{Work, choices, read, words};
use super::{rule_course_text as texts, text as course_text};
use crate::components::done_sign::DoneSign;
use crate::components::reference_view::section_tag;
use crate::dom::events::on_enter;
use crate::dom::fields::for_code;
use crate::dom::flow::{Anew, When};
use crate::dom::widgets::{CloseButton, Prose};
use crate::dom::{browser, scheduler};
use crate::state::activity::Layout;
use crate::state::app_state::{Dialog, Page, use_page};
use crate::state::course::{Chapter, Course, Nearly};
use crate::state::open_run::OpenRun;
use crate::state::progress;
use crate::state::quiz::Mark;
use crate::state::quiz_text;
use crate::state::rule_failure::{self, Failure};
use crate::state::scenarios;
use crate::text::language::{authored, t};

/// The field for the rule.
const FIELD: &str = "rule-answer";
/// The button that opens the next step.
const NEXT: &str = "rule-next";

/// Must equal the number of hints that each step has in the course.
const HINTS_PER_STEP: usize = 3;
/// The milliseconds between opening a step and focusing its field.
const FOCUS_DELAY: u64 = 100;

/// The reader's work on the course.
#[derive(Default)]
struct CourseWork {
    /// The rules that the reader has typed in the other steps.
    drafts: RefCell<SortedMap<&'static str, String>>,
    /// The work stays while the page shows other runs of the same step.
    step: RwSignal<Work>,
}

fn work(page: Page) -> RwSignal<Work> {
    page.state::<CourseWork>().step
}

/// Begins the work on a step, with the rule that the reader has typed there before.
fn begin(page: Page, step: &'static str) {
    let previous = work(page).get_untracked();
    let mut drafts = page.state::<CourseWork>().drafts.borrow_mut();
    if let Some(draft) = previous.draft {
        drafts.insert(previous.step, draft);
    }

    work(page).set(Work { step, draft: drafts.get(step).cloned(), ..Work::default() });
}

/// Puts a rule into the field and into the URL.
fn type_rule(page: Page, draft: Option<String>) {
    page.change_sandbox(|sandbox| sandbox.typed_rule.clone_from(&draft));

    if work(page).with_untracked(|work| work.draft != draft) {
        work(page).update(|work| {
            work.draft = draft;
            work.says = Text::default();
            work.is_right = false;
            work.guess = None;
        });
    }
}

/// Opens a step, from 1, by its URL, so that it can be shared.
pub fn go(page: Page, step: usize) {
    let Some(name) = Course::rules().chapter(step).and_then(|lesson| scenarios::name(&lesson.scenario)) else { return };
    begin(page, name);
    page.go(Place::Demo(name.into()));
    scheduler::later(FOCUS_DELAY, || browser::focus(FIELD));
}

/// Returns true if the open scenario belongs to the course, and subscribes to that.
pub fn is_step(page: Page) -> bool {
    let has_task = move |name| {
        let parsed = page.shipped(name).and_then(|shipped| parse(shipped.text).ok());
        parsed.is_some_and(|parsed| !parsed.scenario.rules_to_write.is_empty())
    };
    !page.is_embed && page.library_scenario.get().is_some_and(has_task)
}

/// The card of the step, if the open scenario belongs to the course.
#[component]
pub fn RuleStepCard() -> impl IntoView {
    let page = use_page();
    view! { <When holds=move || is_step(page)>{COURSE.view(|course| (course.rule_step)())}</When> }
}

/// The task of the open step, and the reader's work on it.
#[component]
pub(super) fn RuleStep() -> impl IntoView {
    let page = use_page();
    let card = move || {
        let scenario_name = page.library_scenario.get()?;
        let course = Course::rules();
        let number = course.number(scenario_name)?;
        let given = parse(page.shipped(scenario_name)?.text).ok()?.scenario;
        let rule = *given.rules_to_write.first()?;

        if work(page).with_untracked(|work| work.step != scenario_name) {
            begin(page, scenario_name);
        }

        // The rule in the URL has priority over the one that this tab remembers.
        page.visit.track();
        let linked = untrack(|| page.activity()).sandbox()?.typed_rule.clone();
        type_rule(page, linked.or(work(page).get_untracked().draft));

        let about = given.about.join(" ");
        let is_last = number == course.chapters.len();
        let given_rules = given.rules.clone();
        let Chapter { hints, nearly, .. } = course.chapters[number - 1].clone();
        let shown_hints = hints.clone();
        Some(view! {
            <section class="lesson" id="rule-step" aria-labelledby="rule-step-name">
                <RuleStepHead course number />
                <small>
                    <Prose words=rule.row().means />
                </small>
                <RuleField scenario_name rule given>
                    <RuleHintButton hints />
                </RuleField>
                <RuleVerdict rule is_last />
                <RuleHint hints=shown_hints />
                <NearlyRightQuestion scenario_name rule nearly />
                // The text describes the run with the given rule.
                <When holds=move || page.watch(|playback| playback.scenario().rules == given_rules)>
                    <p>{authored(&about)}</p>
                </When>
                <RuleWords rule />
            </section>
        })
    };

    view! { <Anew view=card /> }
}

/// The name of a step, and the ways to other steps.
#[component]
fn RuleStepHead(course: Course, number: usize) -> impl IntoView {
    let page = use_page();
    let step = &course.chapters[number - 1];
    let count = course.chapters.len();
    let work = work(page);

    let previous = (number > 1).then(|| {
        view! {
            <button class="small" on:click=move |_| go(page, number - 1)>
                {t(course_text::PREVIOUS)}
            </button>
        }
    });
    let next = (number < count).then(|| {
        let class = move || if work.with(|work| work.is_right) { "small primary" } else { "small" };
        view! {
            <button id=NEXT class=class on:click=move |_| go(page, number + 1)>
                {t(texts::NEXT)}
            </button>
        }
    });

    view! {
        <div class="lesson-head">
            <h2 id="rule-step-name">
                <small>{t(texts::step(number, count))}</small>
                " "
                <span>{authored(&step.title)}</span>
                <When holds=move || work.with(|work| progress::done().has(work.step))>
                    <DoneSign />
                </When>
            </h2>
            <When holds=move || work.with(|work| work.is_right && !work.shows_other)>
                <button class="small" on:click=move |_| page.dialog.set(Some(Dialog::Share))>
                    {t(texts::SHARE)}
                </button>
            </When>
            {previous}
            {next}
            <CloseButton name=course_text::LEAVE close=move || leave(page) />
        </div>
    }
}

/// Closes the step. The layout with all tools keeps its run, and any other returns to the home page.
fn leave(page: Page) {
    match page.layout.get_untracked() {
        Layout::Tools => page.change_sandbox(|sandbox| {
            sandbox.library_scenario = None;
            sandbox.typed_rule = None;
        }),
        _ => _ = page.go(Place::Start),
    }
}

/// The field for a rule, with the button that checks it. Its children follow this button.
#[component]
fn RuleField(scenario_name: &'static str, rule: Rule, given: Scenario, children: Children) -> impl IntoView {
    let page = use_page();
    let given = StoredValue::new_local(given);
    let work = work(page);
    let name = format!("{} =", rule.name());

    // The field shows the given rule until the reader types.
    let given_expression =
        move || given.with_value(|given| Some(given.rules.first()?.expression.shown(rule).to_string()));
    let typed = move || work.with(|work| work.draft.clone()).or_else(given_expression).unwrap_or_default();

    let edit = move |event| type_rule(page, Some(event_target_value(&event)));
    let check = move || {
        let Ok(edited) = read(rule, &untrack(typed)) else { return };
        let given = given.get_value();
        TOOLS.with(move |tools| {
            if is_still_open(page, scenario_name) {
                (tools.check_rule)(page, scenario_name, given, edited);
            }
        });
    };

    view! {
        <div class="why-row rule-row">
            <label class="rule">
                <code>{name}</code>
                <input
                    use:for_code
                    id=FIELD
                    aria-describedby="rule-step-says"
                    aria-invalid=move || read(rule, &typed()).is_err().to_string()
                    prop:value=typed
                    on:input=edit
                    on:keydown=on_enter(check)
                />
            </label>
            <button class="primary" on:click=move |_| check()>
                {t(texts::CHECK)}
            </button>
            {children()}
        </div>
    }
}

/// The mistake in the typed rule, or the answer of the page. After a right rule, it also says why the rule is needed.
#[component]
fn RuleVerdict(rule: Rule, is_last: bool) -> impl IntoView {
    let work = work(use_page());
    let message = move || {
        work.with(|work| match work.draft.as_ref().map(|draft| read(rule, draft)) {
            Some(Err(mistake)) => mistake,
            _ => work.says.clone(),
        })
    };

    view! {
        <div>
            <p id="rule-step-says" role="status">
                {move || t(message())}
            </p>
            <When holds=move || work.with(|work| work.is_right)>
                <div>
                    <p>
                        <span>{t(rule.row().why)}</span>
                        " "
                        {section_tag(rule.row().section)}
                    </p>
                    {is_last.then(|| view! { <p>{t(texts::ALL_DONE)}</p> })}
                </div>
            </When>
        </div>
    }
}

/// The question after a right rule: a run in which a rule that is nearly right fails.
#[component]
fn NearlyRightQuestion(scenario_name: &'static str, rule: Rule, nearly: Nearly) -> impl IntoView {
    let page = use_page();
    let is_asked = !nearly.rule.is_empty();
    let nearly = StoredValue::new(nearly);
    let work = work(page);

    let guess = move |run: String| {
        // The course lists the failing run first.
        let is_right = run == nearly.read_value().runs[0];
        view! { <GuessButton run is_right /> }
    };
    let show = move |_| show_failure(page, scenario_name, rule, &nearly.get_value().rule);

    view! {
        <div>
            <When holds=move || is_asked && work.with(|work| work.is_right)>
                <div>
                    <p id="rule-nearly">{t(texts::NEARLY)} " " <code>{nearly.get_value().rule}</code></p>
                    <div class="answers" role="group" aria-labelledby="rule-nearly">
                        {nearly.with_value(choices).into_iter().map(guess).collect_view()}
                    </div>
                    <div role="status">
                        <When holds=move || work.with(|work| work.guess.is_some())>
                            <p>
                                {authored(nearly.get_value().because)} " " <button class="small" on:click=show>
                                    {t(texts::SHOW)}
                                </button>
                            </p>
                        </When>
                    </div>
                </div>
            </When>
        </div>
    }
}

/// The button of a run that the reader can expect to fail.
#[component]
fn GuessButton(run: String, is_right: bool) -> impl IntoView {
    let work = work(use_page());
    let run = StoredValue::new(run);
    let is_chosen = move || work.with(|work| work.guess == Some(run.get_value()));
    let mark = move || match work.with(|work| work.guess.is_some()) {
        true if is_right => Mark::Right,
        true if is_chosen() => Mark::Wrong,
        true => Mark::Other,
        false => Mark::Open,
    };

    view! {
        <button
            data-right=move || (mark() == Mark::Right).to_string()
            data-wrong=move || (mark() == Mark::Wrong).to_string()
            aria-pressed=move || is_chosen().to_string()
            disabled=move || mark() != Mark::Open
            on:click=move |_| work.update(|work| work.guess = Some(run.get_value()))
        >
            {authored(run.get_value())}
            {move || t(quiz_text::sign(mark()))}
        </button>
    }
}

/// Opens a run in which a rule fails, and keeps the step open.
fn show_failure(page: Page, scenario_name: &'static str, rule: Rule, expression: &str) {
    let Ok(edited) = read(rule, expression) else { return };
    rule_failure::find(page, vec![edited], move |failure| {
        if is_still_open(page, scenario_name)
            && let Failure::Violates(run) | Failure::Stalls(run, _) = failure
        {
            work(page).update(|work| work.shows_other = true);
            open_run(page, Scenario { rules_to_write: vec![rule], ..run }, Time::ZERO);
        }
    });
}

/// The words that the expression can have.
#[component]
fn RuleWords(rule: Rule) -> impl IntoView {
    let list = words(rule).into_iter().map(|word| {
        view! {
            <li>
                <code>{word}</code>
            </li>
        }
    });
    view! {
        <div>
            <small>{t(texts::WORDS)}</small>
            <ul class="rule-words">{list.collect_view()}</ul>
        </div>
    }
}

/// The button that shows the next hint. After the last one, it begins again.
#[component]
fn RuleHintButton(hints: Vec<String>) -> impl IntoView {
    let page = use_page();
    let count = hints.len();
    let next = move || work(page).with(|work| work.hints % HINTS_PER_STEP);

    let show = move |_| {
        let index = untrack(next);
        if let Some(hint) = hints.get(index) {
            page.announcement.set(hint.clone().into());
            work(page).update(|work| work.hints = index + 1);
        }
    };

    view! { <button on:click=show>{move || t(texts::hint(next() + 1, count))}</button> }
}

/// The last hint that the reader has asked for. It stays while they type.
#[component]
fn RuleHint(hints: Vec<String>) -> impl IntoView {
    let work = work(use_page());
    let number = Memo::new(move |_| work.with(|work| work.hints));
    let hint = move || {
        let hint = hints.get(number.get().checked_sub(1)?)?;
        Some(view! { <p id="rule-hint">{authored(hint)}</p> })
    };
    view! { <Anew view=hint /> }
}

/// Shows that a rule is right, or a run in which it fails.
pub(super) fn check(page: Page, scenario_name: &'static str, given: Scenario, edited: EditedRule) {
    let comparison = edited.compare();
    let with_rule = Scenario { rules: vec![edited.clone()], ..given };
    if comparison == Comparison::Same {
        progress::add(scenario_name);
        announce(page, Feedback::Right);
        return open_run(page, with_rule, Time::ZERO);
    }

    let difference = comparison.text(edited.rule);
    announce(page, Feedback::Wrong(texts::SEARCHING.into()));
    let checked = work(page).with_untracked(|work| work.draft.clone());
    rule_failure::find(page, vec![edited], move |failure| {
        // The answer must not appear under a rule that the reader has typed since.
        if !is_still_open(page, scenario_name) || work(page).with_untracked(|work| work.draft != checked) {
            return;
        }

        let (result, run, at) = match failure {
            Failure::Violates(run) => (texts::VIOLATES, run, Time::ZERO),
            Failure::Stalls(run, end) => (texts::STALLS, run, end),
            Failure::None => (texts::NO_RUN, with_rule.clone(), Time::ZERO),
        };
        announce(page, Feedback::Wrong(Text::sentences([difference, result.into()])));

        let run = Scenario { title: with_rule.title, rules_to_write: with_rule.rules_to_write, ..run };
        open_run(page, run, at);
    });
}

/// Returns false if the reader has left a step during a download or a search.
fn is_still_open(page: Page, scenario_name: &str) -> bool {
    page.library_scenario.get_untracked() == Some(scenario_name)
}

/// The page's answer to a checked rule.
enum Feedback {
    Right,
    Wrong(Text),
}

fn announce(page: Page, feedback: Feedback) {
    let (says, is_right) = match feedback {
        Feedback::Right => (Text::from(texts::RIGHT), true),
        Feedback::Wrong(says) => (says, false),
    };

    page.announcement.set(says.clone());
    work(page).update(|work| {
        work.says = says;
        work.is_right = is_right;
        if is_right {
            work.hints = 0;
        }
        work.shows_other = false;
    });
}

/// Opens a run at the time `at`, and keeps the step open. The run plays if `at` is 0, and is paused otherwise.
///
/// After a check, call [`announce`] first, because its result decides where the focus goes.
fn open_run(page: Page, run: Scenario, at: Time) {
    let plays = at == Time::ZERO;
    page.open_run(OpenRun::new(run), at, plays);

    let is_right = work(page).with_untracked(|work| work.is_right);
    browser::focus_soon(if is_right { NEXT } else { FIELD });
}
