//! The layout of an exercise that asks for rules, such as a step of "Write Raft": their fields, beside a run that
//! follows them.

use leptos::prelude::*;

use super::cards::CardPlace;
use super::main_area::{HaltCard, PictureArea};
use super::text as texts;
use crate::dom::flow::When;
use crate::event_list::caption_view::CaptionLine;
use crate::exercise::rule_view::RuleTaskCard;
use crate::rules::violation_card::{StallCard, ViolationCard};
use crate::state::learning::quiz::Halt;
use crate::state::page::use_page;
use crate::text::language::t;
use crate::timeline::transport::StepButtons;

/// The parts of such an exercise under the header.
#[component]
pub fn WriteRaftParts() -> impl IntoView {
    let page = use_page();
    let waits_at_text = move || page.halt.with(|halt| matches!(halt, Some(Halt::Said(_) | Halt::Asked(_))));

    view! {
        <main class="stage write-raft" aria-label=t(texts::CLUSTER)>
            <RuleTaskCard />
            <PictureArea />
            <CardPlace />
            <div class="notes" tabindex="0">
                <When holds=move || page.halt.with(Option::is_none)>
                    <CaptionLine />
                </When>
                <When holds=waits_at_text>
                    <HaltCard />
                </When>
                <ViolationCard />
                <StallCard />
            </div>
            <StepButtons>
                <button class="small quiet" on:click=move |_| page.choose_all_tools()>
                    {t("All tools")}
                </button>
            </StepButtons>
        </main>
    }
}
