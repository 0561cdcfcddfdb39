//! The card of a message: its fields, the checks of Figure 2 that its receiver makes, and their result.
//!
//! Each part of the page supplies the buttons. `www/styles/message-card.css` folds the card where it has little height.

use leptos::prelude::*;
use raft_sim_picture::card::Check;
use raft_sim_scenario::text::Text;

use super::board::BoardState;
use crate::dom::browser;
use crate::dom::flow::{Anew, When};
use crate::dom::widgets::{CloseButton, Expander};
use crate::dom::zoom::layout_rect;
use crate::drawing::tint;
use crate::host::scheduler;
use crate::signal::react;
use crate::state::page::use_page;
use crate::state::selection::Selection;
use crate::state::selection::facts::{Facts, deciding_check};
use crate::state::selection::reveal::Reasons;
use crate::text::language::t;

/// The number of characters above which a value needs a row of its own.
const MAX_SHORT_VALUE: usize = 17;

/// The card. Its elements stay while the facts change, so a button keeps the focus.
#[component]
pub fn MessageCard(
    #[prop(into)] facts: Signal<Facts>,
    /// True for the card of the selection, which the user can close. Any other is a fixed part of the page.
    #[prop(optional)]
    is_selected: bool,
    /// The content between the verdict and the notes.
    #[prop(optional)]
    more: Option<AnyView>,
    /// The buttons.
    #[prop(optional)]
    children: Option<Children>,
) -> impl IntoView {
    let page = use_page();
    let is_unfolded = RwSignal::new(false);

    let text = move |field: fn(&Facts) -> &Text| move || facts.with(|facts| t(field(facts).clone()));
    let fields_and_checks = move || {
        let Facts { fields, condition, checks, .. } = facts.get();
        view! {
            <CardFields fields />
            <p class="card-condition" hidden=condition.is_empty()>
                {t(condition.clone())}
            </p>
            <CheckList checks />
        }
    };
    let notes = move || facts.get().notes.into_iter().map(|note| view! { <p>{t(note)}</p> }).collect_view();

    react(move || {
        facts.track();
        scheduler::soon(reveal_deciding_check);
    });
    if is_selected {
        page.focus_card_with(focus_card);
    }
    // The whiteboard draws a line from the deciding check, which must follow it.
    let report_scrolling = move |_| page.state::<BoardState>().deciding.notify();

    view! {
        <section
            class=move || format!("message-card hue{}", facts.with(|facts| tint(facts.term)))
            role=is_selected.then_some("dialog")
            aria-labelledby="card-title"
            tabindex="-1"
        >
            <div class="message-head">
                <h2 id="card-title">{text(|facts| &facts.name)} " " <small>{text(|facts| &facts.detail)}</small></h2>
                <Expander name="Show all" open=is_unfolded class="card-fold" />
                {is_selected.then(|| view! { <CloseButton name="Close" close=move || page.close_card() /> })}
            </div>
            <div class="card-body" class:unfolded=move || is_unfolded.get() tabindex="0" on:scroll=report_scrolling>
                <Anew view=fields_and_checks />
                <p class="check-verdict" role="status" data-empty=move || facts.with(|facts| facts.verdict.is_empty())>
                    {text(|facts| &facts.verdict)}
                </p>
                <AfterAnswerNote />
                {more}
                <div class="card-notes">
                    <Anew view=notes />
                </div>
            </div>
            {children.map(|buttons| view! { <div class="card-buttons">{buttons()}</div> })}
        </section>
    }
}

fn focus_card() {
    if let Some(main_button) = browser::find(".message-card .first") {
        browser::focus_on(&main_button);
    } else if let Some(card) = browser::find(".message-card") {
        browser::focus_in_place(&card);
    }
}

/// The card of the selected message at one moment. It closes when the run moves on without that message.
#[component]
pub fn SelectedMessage(message: Memo<Option<Facts>>) -> impl IntoView {
    let page = use_page();
    let facts = Memo::new(move |_| message.get().unwrap_or_default());

    react(move || {
        if message.with(Option::is_none) && untrack(|| page.card()).is_some_and(Selection::is_message) {
            page.forget_card();
        }
    });

    view! { <MessageCard facts is_selected=true /> }
}

/// The sentence that any card has in place of its reason during a question.
#[component]
pub fn AfterAnswerNote() -> impl IntoView {
    let page = use_page();
    view! {
        <When holds=move || page.reveal().reasons == Reasons::AfterAnswer>
            <p class="after-answer">{t("The reason appears after you answer the question.")}</p>
        </When>
    }
}

/// Names and values, on the tint of the surrounding term.
#[component]
pub fn CardFields(fields: Vec<(Text, Text)>) -> impl IntoView {
    let field = |(name, value): (Text, Text)| {
        let value = t(value);
        let is_long = value.chars().count() > MAX_SHORT_VALUE;
        // A list of entries wraps between them, and not inside one.
        let items =
            value.split_inclusive([';', '；']).map(|item| view! { <span>{item.to_owned()}</span> }).collect_view();

        view! {
            <div data-long=is_long>
                <dt>{t(name)}</dt>
                <dd>{items}</dd>
            </div>
        }
    };

    view! { <dl class="card-fields">{fields.into_iter().map(field).collect_view()}</dl> }
}

/// The steps of a receiver, each with its answer. The sign of a step says what the server did.
#[component]
pub fn CheckList(checks: Vec<Check>) -> impl IntoView {
    let deciding = deciding_check(&checks);

    let row = move |(index, check): (usize, Check)| {
        let (sign, sign_name) = match check.passes {
            Some(true) => ("✓", t("passed")),
            Some(false) => ("✕", t("failed")),
            None => ("", t("not reached")),
        };
        view! {
            <li
                class="check"
                class:decides=deciding == Some(index)
                data-number=index + 1
                data-broken=check.is_broken
                data-reached=check.passes.is_some()
            >
                <span>{t(check.question)}</span>
                " "
                <b>{t(check.answer)}</b>
                <i role="img" aria-label=sign_name>
                    {sign}
                </i>
            </li>
        }
    };

    (!checks.is_empty())
        .then(|| view! { <ol class="checks">{checks.into_iter().enumerate().map(row).collect_view()}</ol> })
}

/// Scrolls a low card until its deciding check appears above the verdict. The page around an embed does not scroll.
fn reveal_deciding_check() {
    let Some(body) = browser::find(".card-body") else { return };
    body.set_scroll_top(0);

    let area = |selector| browser::find(selector).map(|element| layout_rect(&element));
    if let Some(check) = area(".card-body > .checks > .decides")
        && let Some(verdict) = area(".card-body > .check-verdict")
    {
        body.set_scroll_top((check.bottom - verdict.top).ceil() as i32);
    }
}
