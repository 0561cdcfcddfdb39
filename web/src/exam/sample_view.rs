//! One question as a preview of an exam.

use leptos::prelude::*;
use raft_sim_classroom::possible_logs::exam::OwnQuestion;

use super::paper_view::ExamQuestion;

/// A question that is small enough for a preview.
const SAMPLE: &str = "winner=1 1 2 2; 1 1 3; 1 1 2";

/// A question as it appears on a sheet. It has no controls.
#[component]
pub fn ExamSample() -> impl IntoView {
    let question = OwnQuestion::read(SAMPLE).expect("the sample has possible logs").question().clone();
    let boxes = question.field.boxes().into_iter().map(|words| view! { <p>"☐ " {words}</p> });
    let choices = boxes.collect_view().into_any();

    view! {
        <div class="exam-sample" lang="en" dir="ltr">
            <ExamQuestion position=0 question choices />
        </div>
    }
}
