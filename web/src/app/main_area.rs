//! The main part of the page: the picture, with a task above it and notes under it.
//!
//! The picture always has at least half of the height. Only the task and the notes shrink, and they scroll.

use leptos::prelude::*;
use raft_sim_engine::share_link::route::Place;
use raft_sim_picture::Arrangement;
use raft_sim_scenario::Protocol;

use super::text as texts;
use super::view_chunks::{DETAIL_VIEWS, DIAGRAMS, TOOL_VIEWS};
use crate::answers::own_cluster_view::OwnClusterCard;
use crate::cluster_view::log_tools::LogTools;
use crate::cluster_view::view::{ClusterPicture, Poster};
use crate::dom::flow::{Anew, When};
use crate::embed::embedded_page;
use crate::event_list::caption_view::{CaptionLine, NoteBeforeHalt};
use crate::event_list::summary_view::PictureSummary;
use crate::exercise::quiz_view::QuizCard;
use crate::exercise::rule_view::RuleTaskCard;
use crate::exercise::view::ExerciseCard;
use crate::host::scheduler;
use crate::rules::first_difference;
use crate::rules::violation_card::{RulesOffBanner, StallCard, UnstableCard, ViolationCard};
use crate::signal::react;
use crate::state::embed_options::Control;
use crate::state::learning::quiz::Halt;
use crate::state::page::tasks::Task;
use crate::state::page::use_page;
use crate::state::place::activity::Layout;
use crate::text::common;
use crate::text::language::t;
use crate::viewer::cover_view::StoryCover;

/// The picture, with its children under it.
#[component]
pub fn MainArea(children: Children) -> impl IntoView {
    view! {
        <main class="stage" aria-label=t(texts::CLUSTER)>
            // The menus and cards have headings of the next level.
            <h2 class="unseen">{t(texts::CLUSTER)}</h2>
            <OwnClusterCard />
            <RuleTaskCard />
            <PictureArea />
            {children()}
        </main>
    }
}

/// The picture with its description for screen readers, or the diagram that a story has in its place.
#[component]
pub fn PictureArea() -> impl IntoView {
    let page = use_page();
    let diagram = Memo::new(move |_| page.story_diagram());
    let picture = move || match diagram.get() {
        Some(kind) => view! { <div class="picture-box">{DIAGRAMS.view(move |it| (it.alone)(kind))}</div> }.into_any(),
        None => view! { <Cluster /> }.into_any(),
    };
    view! { <Anew view=picture /> }
}

#[component]
fn Cluster() -> impl IntoView {
    let page = use_page();
    let layout = page.layout.get_untracked();

    // With all tools, the controls of the logs are in the side panel.
    let has_log_tools = layout == Layout::Answer || (page.is_embed && layout == Layout::Tools);
    // The bar of a sandbox has a play button already.
    let has_poster = !page.embed_options.has(Control::Sandbox);

    view! {
        <ClusterPicture>
            <When holds=move || page.is_covered()>
                <StoryCover />
            </When>
            <When holds=move || has_log_tools && page.arrangement() != Arrangement::Ring>
                <LogTools />
            </When>
            <When holds=move || page.cluster.with(|cluster| cluster.protocol == Protocol::MultiPaxos)>
                <PaxosSign />
            </When>
            <When holds=move || !page.playing.get()>
                <PictureSummary />
            </When>
            <When holds=move || has_poster && page.poster.get()>
                <Poster />
            </When>
        </ClusterPicture>
    }
}

/// The sign that the servers do not run Raft.
#[component]
fn PaxosSign() -> impl IntoView {
    let page = use_page();
    let compare = move |_| _ = page.dispatch(Task::CompareWithPaxos);
    let compare_button = (!page.is_embed).then(|| {
        view! {
            <button class="small" on:click=compare>
                {t("Beside Raft …")}
            </button>
        }
    });

    view! {
        <div class="protocol">
            <b>{t(Protocol::MultiPaxos.title())}</b>
            {compare_button}
        </div>
    }
}

/// The cards under an embed's picture: first the switched-off rules, then the card on which the user acts.
#[component]
pub fn EmbedNotes() -> impl IntoView {
    view! {
        // Long texts scroll here, also by keyboard.
        <div class="notes" tabindex="0">
            <RulesOffBanner />
            <ToolResults />
            <ExerciseCard />
            <ViolationCard />
            <StallCard />
            <UnstableCard />
            <StartWarning />
        </div>
    }
}

/// The first difference that a changed rule makes, and the text of the open highlight.
#[component]
pub fn ToolResults() -> impl IntoView {
    let page = use_page();
    view! {
        <When holds=move || first_difference::is_known(
            page,
        )>{TOOL_VIEWS.view(|tools| (tools.first_difference)())}</When>
        <When holds=move || {
            page.highlight.with(Option::is_some)
        }>{TOOL_VIEWS.view(|tools| (tools.highlight_panel)())}</When>
    }
}

/// The warning about initial logs that Raft never produces.
#[component]
pub fn StartWarning() -> impl IntoView {
    let page = use_page();
    // The check needs a download, so the library's own scenarios skip it.
    let has_own_start = move || {
        page.version.track();
        let scenario = page.scenario();
        let is_shipped = page.with(|model| {
            let shipped = model.origin.as_ref().filter(|origin| matches!(origin.route.place, Place::Demo(_)));
            shipped.is_some_and(|origin| origin.scenario.starts == scenario.starts)
        });
        !scenario.starts.is_empty() && !is_shipped && !page.embed_options.exam
    };

    view! { <When holds=has_own_start>{DETAIL_VIEWS.view(|details| (details.impossible_start)())}</When> }
}

/// The strip of an embed with its caption, or with the reason why its run waits. An exam hides the reason, which can
/// be the answer.
#[component]
pub fn EmbedHalt() -> impl IntoView {
    let page = use_page();
    // `None` while the run is not halted.
    let is_violated = Memo::new(move |_| page.halt.with(|halt| halt.as_ref().map(|halt| *halt == Halt::Violated)));

    let card = move || match is_violated.get() {
        None => page.embed_options.has_caption.then(|| view! { <CaptionLine /> }.into_any()),
        _ if page.embed_options.exam => Some(view! { <ExamHalt /> }.into_any()),
        Some(false) => Some(view! { <HaltCard /> }.into_any()),
        // An embed with a picture has this card in `EmbedNotes`.
        Some(true) => (!page.embed_options.has_picture()).then(|| view! { <ViolationCard /> }.into_any()),
    };

    react(move || {
        page.halt.track();
        scheduler::later(0, move || embedded_page::report_height(page));
    });

    view! {
        // A run can halt at its start. A click here then removes the poster, the play button above the picture.
        <section class="notes halt" aria-label=t("What happens") tabindex="0" on:click=move |_| page.hide_poster()>
            <Anew view=card />
        </section>
    }
}

/// The card of an embed in an exam whose run waits.
#[component]
fn ExamHalt() -> impl IntoView {
    let page = use_page();
    view! {
        <div class="stop-card">
            <span role="status">{t(texts::PAUSES)}</span>
            <button class="primary" on:click=move |_| page.play()>
                {t(common::CONTINUE)}
            </button>
        </div>
    }
}

/// The text or question at which the run waits.
#[component]
pub fn HaltCard() -> impl IntoView {
    view! {
        <NoteBeforeHalt />
        <QuizCard />
    }
}
