//! The current step of the course "Write Raft", above the picture: the reader writes a rule, and the page answers with a run
//! in which it fails, or shows that it is right.

use std::cell::RefCell;
use std::collections::BTreeMap;

use leptos::prelude::event_target_value;
use leptos::wasm_bindgen::JsValue;
use raft_core::Time;
use raft_sim_scenario::rule::{Comparison, EditedRule, Rule};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Scenario, parse};

use super::course::{Course, Nearly};
use super::rule_course::{Work, choices, read, words};
use super::{library_text, rule_course_text as says};
use crate::dom::element::{El, html};
use crate::dom::signal::RwSignal;
use crate::dom::widgets::{close_button, code_field, text_button};
use crate::dom::{browser, scheduler};
use crate::state::app_state::{Dialog, Page};
use crate::state::progress::{Study, add, done};
use crate::state::quiz::Mark;
use crate::state::quiz_text;
use crate::state::rule_failure::{Failure, find};
use crate::state::scenarios;
use crate::state::tasks::Task;
use crate::text::common;

/// The field for the rule.
const FIELD: &str = "rule-answer";
/// The button that opens the next step.
const NEXT: &str = "rule-next";

thread_local! {
    /// The rules that the reader has typed in the other steps.
    static KEPT: RefCell<BTreeMap<&'static str, String>> = const { RefCell::new(BTreeMap::new()) };
    /// The work stays while the page shows other runs of the same step.
    static WORK: RwSignal<Work> = RwSignal::lasting(Work::default());
}

fn work() -> RwSignal<Work> {
    WORK.with(|work| *work)
}

/// Begins the work on a step, with the rule that the reader has typed there before.
fn begin(step: &'static str) {
    let left = work().get_untracked();
    let draft = KEPT.with_borrow_mut(|kept| {
        kept.extend(left.draft.map(|draft| (left.step, draft)));
        kept.get(step).cloned()
    });
    work().set(Work { step, draft, ..Work::default() });
}

/// Opens a step, from 1, by its address, so that it can be shared.
pub fn go(page: Page, step: usize) {
    let course = Course::rules();
    let shipped = step.checked_sub(1).and_then(|place| scenarios::find(&course.lessons.get(place)?.scenario));
    let Some(shipped) = shipped else { return };
    begin(shipped.name);
    let (location, to) = (browser::window().location(), ["#demo=", shipped.name].concat());
    let there = location.hash().is_ok_and(|hash| hash == to);
    if there || location.set_hash(&to).is_err() {
        page.dispatch(Task::OpenShipped(shipped));
    }
    scheduler::later(100, || browser::focus(FIELD));
}

/// Returns the card of the step, if the open scenario belongs to the course.
pub fn card(page: Page, study: Study) -> Option<El> {
    let given = scenarios::RULES.iter().find(|shipped| shipped.name == study.name)?;
    let given = parse(given.text).ok()?.scenario;
    let (course, rule) = (Course::rules(), *given.rules_to_write.first()?);
    let number = course.number(study.name).filter(|_| !page.embed)?;
    if work().with_untracked(|work| work.step != study.name) {
        begin(study.name);
    }
    let about = given.about.join(" ");
    Some(
        html("section")
            .class("lesson")
            .attr("id", "rule-step")
            .attr("aria-labelledby", "rule-step-name")
            .child(head(page, &course, number))
            .child(field(page, study, rule, given).child(hint(page, course.lessons[number - 1].hints.clone())))
            .child(answer(rule, number == course.lessons.len()))
            .child(nearly(page, study, rule, course.lessons[number - 1].nearly.clone()))
            .child(html("small").prose(rule.row().means))
            .child(html("p").text(about))
            .child(help(rule)),
    )
}

fn head(page: Page, course: &Course, number: usize) -> El {
    let lesson = &course.lessons[number - 1];
    let is_done = done().has(&lesson.scenario);
    let name = html("h2")
        .attr("id", "rule-step-name")
        .child(html("small").text(says::step(number, course.lessons.len())))
        .text(" ")
        .child(html("span").text(&lesson.title))
        .maybe(is_done.then(|| html("span").class("done").text(library_text::DONE)));
    let is_right = || work().with(|work| work.is_right);
    let share = move || text_button(says::SHARE, move || page.dialog.set(Some(Dialog::Share))).class("small");
    let button = |label: &str, to: usize| text_button(label, move || go(page, to));
    let next = || {
        let next = button(says::NEXT, number + 1).attr("id", NEXT);
        next.follow("class", move || if is_right() { "small primary" } else { "small" })
    };
    let close = close_button(library_text::LEAVE, move || page.study.set(None));
    html("div")
        .class("lesson-head")
        .child(name)
        .when(move || is_right() && !work().with(|work| work.shows_other), share)
        .maybe((number > 1).then(|| button(library_text::PREVIOUS, number - 1).class("small")))
        .maybe((number < course.lessons.len()).then(next))
        .child(close)
}

/// Returns the typed expression, or the given one.
fn typed(given: &Scenario, rule: Rule) -> String {
    let own = || given.rules.first().map(|edited| edited.expression.shown(rule).to_string()).unwrap_or_default();
    work().with(|work| work.draft.clone()).unwrap_or_else(own)
}

fn field(page: Page, study: Study, rule: Rule, given: Scenario) -> El {
    let text = {
        let given = given.clone();
        move || typed(&given, rule)
    };
    let (shown, wrong) = (text.clone(), text.clone());
    let check = move || {
        if let Ok(edited) = read(rule, &leptos::prelude::untrack(&text)) {
            check(page, study, &given, edited);
        }
    };
    let input = code_field()
        .attr("id", FIELD)
        .attr("aria-describedby", "rule-step-says")
        .truth("aria-invalid", move || read(rule, &wrong()).is_err())
        .prop("value", move || JsValue::from_str(&shown()))
        .on("input", |event| {
            let draft = Some(event_target_value(&event));
            work().update(|work| (work.draft, work.is_right, work.guess) = (draft, false, None));
        })
        .on_enter(check.clone());
    let label = html("label").class("rule").child(html("code").verbatim(&format!("{} =", rule.name()))).child(input);
    html("div").class("why-row rule-row").child(label).child(text_button(says::CHECK, check).class("primary"))
}

/// Returns the mistake in the typed rule, or the answer of the page. After a right rule, it also says why the rule is
/// needed.
fn answer(rule: Rule, is_last: bool) -> El {
    let message = move || {
        work().with(|work| match work.draft.as_ref().map(|draft| read(rule, draft)) {
            Some(Err(mistake)) => mistake,
            _ => work.says.clone(),
        })
    };
    let after = move || {
        let row = rule.row();
        let last = || html("p").text(says::ALL_DONE);
        let why = html("p")
            .child(html("span").text(row.why))
            .text(" ")
            .child(html("span").class("ref").text(common::section(row.section)));
        html("div").child(why).maybe(is_last.then(last))
    };
    html("div")
        .child(html("p").attr("id", "rule-step-says").attr("role", "status").say(message))
        .when(|| work().with(|work| work.is_right), after)
}

/// Returns the question after a right rule: a run in which a rule that is nearly right fails.
fn nearly(page: Page, study: Study, rule: Rule, nearly: Nearly) -> El {
    let is_asked = !nearly.rule.is_empty();
    html("div").when(
        move || is_asked && work().with(|work| work.is_right),
        move || {
            let right = nearly.runs[0].clone();
            let guess = || work().with(|work| work.guess.clone());
            let answers = choices(&nearly).into_iter().map(|run| {
                let (text, sign, own) = (run.clone(), run.clone(), run.clone());
                let right = right.clone();
                let mark = move || match guess() {
                    Some(_) if sign == right => Mark::Right,
                    Some(guess) if guess == sign => Mark::Wrong,
                    Some(_) => Mark::Other,
                    None => Mark::Open,
                };
                let (is_right, is_wrong, is_open) = (mark.clone(), mark.clone(), mark.clone());
                text_button(&text, move || work().update(|work| work.guess = Some(run.clone())))
                    .truth("data-right", move || is_right() == Mark::Right)
                    .truth("data-wrong", move || is_wrong() == Mark::Wrong)
                    .truth("aria-pressed", move || guess().as_ref() == Some(&own))
                    .flag("disabled", move || is_open() != Mark::Open)
                    .say(move || quiz_text::sign(mark()))
            });
            let (because, expression) = (nearly.because.clone(), nearly.rule.clone());
            let after = move || {
                let expression = expression.clone();
                let show = html("button").class("small").click(move || show(page, study, rule, &expression));
                html("p").text(&because).text(" ").child(show.text(says::SHOW))
            };
            html("div")
                .child(
                    html("p")
                        .attr("id", "rule-nearly")
                        .text(says::NEARLY)
                        .text(" ")
                        .child(html("code").verbatim(&nearly.rule)),
                )
                .child(
                    html("div")
                        .class("answers")
                        .attr("role", "group")
                        .attr("aria-labelledby", "rule-nearly")
                        .children(answers),
                )
                .child(html("div").attr("role", "status").when(move || guess().is_some(), after))
        },
    )
}

/// Opens a run in which a rule fails, and keeps the step open.
fn show(page: Page, study: Study, rule: Rule, expression: &str) {
    let Ok(edited) = read(rule, expression) else { return };
    find(vec![edited], move |failure| {
        if page.study.get_untracked() == Some(study)
            && let Failure::Violates(run) | Failure::Stalls(run, _) = failure
        {
            work().update(|work| work.shows_other = true);
            open(page, study, run, Time::ZERO);
        }
    });
}

/// Returns the words that the expression can have.
fn help(rule: Rule) -> El {
    let list = words(rule).into_iter().map(|word| html("li").child(html("code").verbatim(&word)));
    html("div").child(html("small").text(says::WORDS)).child(html("ul").class("rule-words").children(list))
}

/// Returns the button that shows the next hint. After the last one, it begins again.
fn hint(page: Page, hints: Vec<String>) -> El {
    let next = || work().with(|work| work.hints % 3);
    let count = hints.len();
    let show = move || {
        let place = leptos::prelude::untrack(next);
        if let Some(hint) = hints.get(place) {
            page.live.set(hint.clone().into());
            work().update(|work| (work.says, work.hints) = (hint.clone().into(), place + 1));
        }
    };
    html("button").click(show).say(move || says::hint(next() + 1, count))
}

/// Shows that a rule is right, or a run in which it fails.
fn check(page: Page, study: Study, given: &Scenario, edited: EditedRule) {
    let comparison = edited.compare();
    let with_rule = Scenario { rules: vec![edited.clone()], ..given.clone() };
    if comparison == Comparison::Same {
        add(study.name);
        say(page, says::RIGHT.into(), true);
        return open(page, study, with_rule, Time::ZERO);
    }
    let why = comparison.text(edited.rule);
    say(page, says::LOOKS.into(), false);
    find(vec![edited], move |failure| {
        // The reader may have left the course.
        if page.study.get_untracked() != Some(study) {
            return;
        }
        let (result, run, at) = match failure {
            Failure::Violates(run) => (says::VIOLATES, run, Time::ZERO),
            Failure::Stalls(run, end) => (says::STALLS, run, end),
            Failure::None => (says::NO_RUN, with_rule.clone(), Time::ZERO),
        };
        say(page, Text::sentences([why, result.into()]), false);
        let run = Scenario { title: with_rule.title, rules_to_write: with_rule.rules_to_write, ..run };
        open(page, study, run, at);
    });
}

fn say(page: Page, says: Text, is_right: bool) {
    page.live.set(says.clone());
    work().update(|work| (work.says, work.is_right, work.shows_other) = (says, is_right, false));
}

/// Opens a run of the step, and keeps the step open.
fn open(page: Page, study: Study, run: Scenario, at: Time) {
    page.load(run, at, at == Time::ZERO);
    page.study.set(Some(study));
    let is_right = work().with_untracked(|work| work.is_right);
    browser::focus_soon(if is_right { NEXT } else { FIELD });
}
