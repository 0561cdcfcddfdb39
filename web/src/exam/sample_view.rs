//! One question as a preview of an exam.

use leptos::prelude::*;
use raft_sim_classroom::possible_logs::exam::{Exam, Kind, Level};

use super::paper_view::{ExamQuestion, lettered};

/// A question as it stands on a sheet. It has no controls.
#[component]
pub fn ExamSample() -> impl IntoView {
    let questions = Exam { kind: Kind::Winner, level: Level::Easy, count: 1, seed: 1 }.sheet(0).questions();
    let sample = questions.into_iter().map(|question| {
        let choices = question.choices.iter().enumerate();
        let choices = choices.map(|(n, choice)| view! { <p>{lettered(n, choice)}</p> }).collect_view().into_any();
        view! { <ExamQuestion place=0 question choices /> }
    });
    view! {
        <div class="exam-sample" lang="en" dir="ltr">
            {sample.collect_view()}
        </div>
    }
}
