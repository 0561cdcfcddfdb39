//! The margin of the viewer: the story's title, a warning if it breaks a rule of Raft, the list of its stops (captioned
//! moments), and what to do after the end.

use leptos::prelude::*;
use raft_sim_classroom::lesson::heading_and_rest;
use raft_sim_explain::storyboard::StopText;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Network, text};

use crate::components::reference_view::WithReferences;
use crate::dom::direction::directed;
use crate::dom::flow::{Anew, When};
use crate::dom::{browser, js};
use crate::host::scheduler;
use crate::signal::{WithSome as _, react};
use crate::state::page::{Page, use_page};
use crate::state::playback::{Edit, Reader, StoryCommand};
use crate::text::common;
use crate::text::language::{authored, t};

/// Reads the open story. The views are removed a frame after it closes, and get the default value until then.
pub(super) fn read_story<T: Default>(page: Page, read: impl FnOnce(&Reader) -> T) -> T {
    page.read(|playback| playback.reader().map(read).unwrap_or_default())
}

/// Describes the rule of Raft that the run switches off or edits, and subscribes to it.
fn broken_rule(page: Page) -> Option<Text> {
    page.cluster.with(|cluster| common::rules_off(&cluster.bugs).or_else(|| common::rules_edited(&cluster.rules)))
}

/// The title, and what the servers do wrong. A narrow frame has no room for the correct rule.
#[component]
pub fn StoryHead() -> impl IntoView {
    let page = use_page();
    let rules = move || t(page.cluster.with(|cluster| common::rules_in_brief(&cluster.bugs, &cluster.rules)));
    let details = move || {
        page.cluster.with(|cluster| match cluster.bugs[..] {
            [bug] if cluster.rules.is_empty() && !bug.is_of_paxos() => {
                let rule = text!("Correct rule: {rule}", rule = bug.row().rule);
                Text::sentences([rule, text!("({section})", section = bug.row().section)])
            }
            _ => broken_rule(page).unwrap_or_default(),
        })
    };

    view! {
        <div class="story-head">
            <h2>{move || directed(authored(page.title_or(common::UNTITLED_STORY)))}</h2>
            <When holds=move || broken_rule(page).is_some()>
                <p class="story-rule" role="note">
                    <b>"⚠ " {rules}</b>
                    <span>
                        <WithReferences said=move || t(details()) />
                    </span>
                </p>
            </When>
        </div>
    }
}

/// The headings of all stops. Those after an open question can give its answer away, so one line stands for them.
#[component]
pub fn StopList() -> impl IntoView {
    let page = use_page();
    let current = Memo::new(move |_| page.bookmark.with_some(|bookmark| bookmark.stop));
    let revealed = Memo::new(move |_| page.bookmark.with_some(|bookmark| bookmark.revealed));

    react(move || {
        current.get();
        scheduler::soon(reveal_current);
    });

    let item = move |heading: String, number: usize, last: usize| {
        let is_hidden = move || revealed.get() < number;
        let is_in_earlier_line = move || revealed.get() + 1 < number;
        let numbers =
            move || if is_hidden() && number < last { format!("{number}–{last}") } else { number.to_string() };
        view! {
            <li hidden=is_in_earlier_line>
                <button
                    aria-current=move || (current.get() == number).then_some("step")
                    // Tab reaches one stop, and the arrow keys reach the others.
                    tabindex=move || if current.get().max(1) == number { "0" } else { "-1" }
                    on:click=move |_| _ = page.turn(StoryCommand::To(number))
                >
                    <b>{numbers}</b>
                    " "
                    <span class:hidden-heading=is_hidden>
                        {move || directed(if is_hidden() { t("After the question") } else { heading.clone() })}
                    </span>
                </button>
            </li>
        }
    };

    let items = move || {
        page.version.track();
        let headings: Vec<String> = read_story(page, |reader| reader.walk().stops().iter().map(heading).collect());
        let last = headings.len();
        headings.into_iter().zip(1..).map(|(heading, number)| item(heading, number, last)).collect_view()
    };

    view! {
        <nav class="stop-list" aria-label=t("Stops")>
            <ol>
                <Anew view=items />
            </ol>
        </nav>
    }
}

fn heading(stop: &StopText) -> String {
    match &stop.question {
        Some(quiz) if stop.texts.is_empty() => authored(&quiz.question),
        _ => heading_and_rest(&t(stop.caption())).0.to_owned(),
    }
}

/// Centres the current stop in the list. `scrollIntoView` would also scroll the page around an embed.
fn reveal_current() {
    let Some(list) = browser::find(".stop-list") else { return };
    let Some(item) = browser::find(".stop-list [aria-current]") else { return };
    let space_above = (list.client_height() - item.client_height()) / 2;
    list.set_scroll_top(js::number(&item, "offsetTop") as i32 - space_above);
}

/// The choices at the end of a story: the links in `children`, then the buttons that continue or edit its run.
#[component]
pub fn EndChoices(children: ChildrenFn) -> impl IntoView {
    let page = use_page();
    let label = |name: String, about: String| {
        view! {
            <b>{name}</b>
            " "
            <span>{about}</span>
        }
    };

    let buttons = move || {
        page.version.track();
        let is_editable = page.can_edit_story();
        let run_on = move |_| keep_running(page);
        view! {
            <button on:click=run_on>{label(t("Keep running"), t("See what happens next"))}</button>
            <button hidden=!is_editable on:click=move |_| page.edit_story()>
                {label(t(page.edit_label()), t("Change its captions and moves"))}
            </button>
        }
    };

    view! {
        <When holds=move || page.bookmark.with_some(|bookmark| bookmark.ending.is_some())>
            <nav class="ways-onward" aria-labelledby="story-end">
                <h2 id="story-end">{t("The end")}</h2>
                {children()}
                <Anew view=buttons />
            </nav>
        </When>
    }
}

/// Lets time run on after the end of the story.
fn keep_running(page: Page) {
    page.unfold_story();

    if !page.embed_options.readonly && page.world(|world| world.settings().network() == Network::Manual) {
        page.without_edit(|| _ = page.apply(Edit::LetFlow));
    }

    page.play();
}
