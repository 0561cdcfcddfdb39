//! The layout of a step of the course "Write Raft": the user types one of Raft's rules, beside a run that follows it.

use leptos::prelude::*;

use super::cards::CardPlace;
use super::main_area::PictureArea;
use super::text as texts;
use crate::course::rule_course_view::RuleStepCard;
use crate::dom::flow::When;
use crate::event_list::caption_view::CaptionLine;
use crate::rules::violation_card::{StallCard, ViolationCard};
use crate::state::app_state::use_page;
use crate::text::language::t;
use crate::timeline::transport::StepButtons;

/// The parts of a step under the header.
#[component]
pub fn WriteRaftParts() -> impl IntoView {
    let page = use_page();
    view! {
        <main class="stage write-raft" aria-label=t(texts::CLUSTER)>
            <RuleStepCard />
            <PictureArea />
            <CardPlace />
            <div class="notes" tabindex="0">
                <When holds=move || page.halt.with(Option::is_none)>
                    <CaptionLine />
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
