//! The list of rules as expressions. Enter starts the run again with the new rule, from the same seed.

use leptos::prelude::{event_target_value, untrack};
use leptos::wasm_bindgen::JsValue;
use leptos::web_sys::Event;
use raft_sim_engine::share_link::View;
use raft_sim_scenario as scenario;
use raft_sim_scenario::rule::{EditedRule, Rule};
use raft_sim_scenario::text::Text;

use super::expressions::{in_force, is_found, offers, read, verdict, with};
use super::text as words;
use crate::dom::element::{El, html};
use crate::dom::signal::{Memo, RwSignal};
use crate::dom::widgets::{code_field, text_button};
use crate::dom::{browser, js, scheduler};
use crate::state::app_state::Page;
use crate::state::rule_failure::{self, Failure};
use crate::state::tasks::Task;
use crate::text::common;
use crate::text::language::Say;

/// True if the search finds a rule by its expression or its reason.
pub fn found(search: RwSignal<String>) -> Memo<bool> {
    Memo::new(move || search.with(|search| Rule::all().any(|rule| is_found(rule, search, |text| text.said()))))
}

/// The button that shows the list, and the list. The list is open if a rule was edited or searched, except during a
/// course: the list has its solutions.
pub fn list(page: Page, search: RwSignal<String>) -> El {
    let edited = Memo::new(move || page.cluster.with(|cluster| cluster.rules.clone()));
    let opened = RwSignal::new(untrack(|| page.study.get().is_none() && edited.with(|edited| !edited.is_empty())));
    let is_open = move || opened.get() || !search.with(String::is_empty);
    let toggle =
        text_button(words::EXPRESSIONS, move || opened.update(|open| *open = !*open)).truth("aria-expanded", is_open);
    let look = move || {
        // The search for a rule hides the card with the progress.
        opened.set(true);
        search.set(String::new());
        page.dispatch(Task::SearchViolation);
    };
    let rules = move || {
        html("ul").children(Rule::all().map(|rule| {
            let found = Memo::new(move || search.with(|search| is_found(rule, search, |text| text.said())));
            item(page, rule, edited, look).flag("hidden", move || !found.get())
        }))
    };
    html("section")
        .attr("aria-label", words::EXPRESSIONS)
        .child(toggle)
        .when(is_open, || html("p").text(words::EXPRESSIONS_ABOUT))
        .when(is_open, rules)
}

fn item(page: Page, rule: Rule, edited: Memo<Vec<EditedRule>>, look: impl Fn() + Copy + 'static) -> El {
    let row = rule.row();
    let id = format!("rule-{}", row.name);
    let state = format!("{id}-state");
    let now = Memo::new(move || edited.with(|edited| in_force(edited, rule)));
    // Nothing is typed yet: the field shows the rule of the run.
    let draft = RwSignal::new(None::<String>);
    let text = move || draft.get().unwrap_or_else(|| now.get());
    let fits = RwSignal::new((Vec::<String>::new(), 0..0));
    let says = Memo::new(move || verdict(rule, &text()));
    let is_wrong = move || read(rule, &text()).is_err();
    let is_edited = Memo::new(move || edited.with(|edited| edited.iter().any(|edited| edited.rule == rule)));
    let run_with = move |new: EditedRule| {
        draft.set(None);
        fits.set((Vec::new(), 0..0));
        let all = edited.with_untracked(|edited| with(edited, new));
        page.edit_rules(all);
    };
    let run = move || {
        if let Ok(new) = untrack(|| read(rule, &text())) {
            run_with(new);
        }
    };
    let typed = move |event: Event| {
        let text = event_target_value(&event);
        // Expressions have ASCII characters only, so the units of the cursor are bytes.
        fits.set(offers(rule, &text, js::number(&event.target().into(), "selectionStart") as usize));
        draft.set(Some(text));
    };
    let field = code_field()
        .attr("id", id.clone())
        .attr("aria-describedby", state.clone())
        .truth("aria-invalid", is_wrong)
        .prop("value", move || JsValue::from_str(&text()))
        .on("input", typed)
        .on_enter(run);
    let words_that_fit = move || {
        let (words, place) = fits.get();
        let button = |word: String| {
            let (place, id, shown) = (place.clone(), id.clone(), word.clone());
            let take = move || {
                let mut text = untrack(text);
                if text.get(place.clone()).is_some() {
                    text.replace_range(place.clone(), &word);
                    draft.set(Some(text));
                }
                fits.set((Vec::new(), 0..0));
                let id = id.clone();
                scheduler::soon(move || browser::focus(&id));
            };
            html("button").class("quiet").click(take).verbatim(&shown)
        };
        (!words.is_empty()).then(|| {
            html("div")
                .class("why-row")
                .attr("role", "group")
                .attr("aria-label", words::WORDS)
                .children(words.iter().cloned().map(button))
        })
    };
    let can_run = move || draft.with(Option::is_some) && !is_wrong();
    let failure = RwSignal::new(Text::default());
    let is_safe = move || edited.with(|edited| edited.iter().all(|edited| edited.compare().is_safe()));
    let of_edited = move || {
        let show = move || show_failure(page, edited.get_untracked(), failure);
        html("div")
            .class("why-row")
            .child(text_button(words::SHOW_FAILURE, show))
            .maybe((!untrack(is_safe)).then(|| text_button(words::FIND, look)))
            .child(text_button(words::USE_PAPER, move || run_with(rule.paper())))
            .child(html("p").attr("role", "status").say(move || failure.get()))
    };
    html("li")
        .truth("data-off", move || is_edited.get())
        .child(html("label").class("rule").child(html("code").verbatim(row.name)).child(field))
        .slot(words_that_fit)
        .child(html("p").attr("id", state).attr("role", "status").say(move || says.get()))
        .when(can_run, move || text_button(words::RUN, run).class("primary"))
        .when(move || is_edited.get(), of_edited)
        .child(html("small").prose(row.means))
        .child(
            html("small")
                .child(html("span").text(row.why))
                .text(" ")
                .child(html("span").class("ref").text(common::section(row.section))),
        )
}

/// Opens a run in which these rules fail, if one of the known runs or of the simple runs is such a run.
fn show_failure(page: Page, rules: Vec<EditedRule>, says: RwSignal<Text>) {
    says.set(words::LOOKS_FOR_FAILURE.into());
    let is_safe = rules.iter().all(|edited| edited.compare().is_safe());
    rule_failure::find(rules, move |failure| {
        let (text, run) = match failure {
            Failure::Violates(run) => (words::VIOLATES_HERE, Some((run, View::default()))),
            Failure::Stalls(run, end) => (words::STALLS_HERE, Some((run, View { at: Some(end), ..View::default() }))),
            Failure::None if is_safe => (words::NO_STALL, None),
            Failure::None => (words::NO_KNOWN_RUN, None),
        };
        says.set(text.into());
        page.live.set(text.into());
        if let Some((run, view)) = run {
            page.dispatch(Task::OpenText(scenario::format(&run), view));
        }
    });
}
