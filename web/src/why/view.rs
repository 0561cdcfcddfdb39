//! The questions under the reason of a card. An answer is a list of facts with links to their events, and the steps
//! that would change it.

use leptos::prelude::*;
use raft_library::bottleneck::{Obstacle, QUESTION};
use raft_sim_explain::inspect::Subject;
use raft_sim_explain::narration::answer::AnswerLine;
use raft_sim_explain::why::Question;
use raft_sim_scenario::text::Text;

use super::chunks::TOOLS;
use super::inquiry::{self, Solution, Why, asked, asked_about_speed};
use super::text as texts;
use crate::components::sentence::{Sentence, lead_while};
use crate::dom::browser;
use crate::dom::events::on_number;
use crate::dom::fields::Choice;
use crate::dom::flow::{Anew, When};
use crate::dom::signal::WithSome as _;
use crate::drawing::emphasis::Fact;
use crate::state::app_state::{Page, use_page};
use crate::text::common;
use crate::text::language::{t, verbatim};
use crate::why::{Reply, questions};

/// The button that opens the questions of a card, and the open question.
#[component]
pub fn CardQuestions(subject: Subject) -> impl IntoView {
    let page = use_page();
    let is_open = move || inquiry::is_open(page, subject);
    let toggle = move |_| if untrack(is_open) { inquiry::close(page) } else { inquiry::open(page, subject) };
    // Another layout or language builds the same card again, which keeps its question.
    on_cleanup(move || {
        if untrack(|| is_open() && !page.shows_subject(subject)) {
            inquiry::close(page);
        }
    });
    let offers_speed =
        move || subject == Subject::Cluster && !is_open() && page.watch(|it| Obstacle::of(it.world()).is_none());
    view! {
        <When holds=move || page.offers_questions()>
            <div class="card-questions">
                <When holds=offers_speed>
                    <button class="ask-speed" on:click=move |_| inquiry::ask_about_speed(page)>
                        {t(QUESTION)}
                    </button>
                </When>
                <button class="inspect-fold" aria-expanded=move || is_open().to_string() on:click=toggle>
                    {t("More questions")}
                </button>
                <When holds=is_open>
                    <OpenQuestion subject />
                </When>
            </div>
        </When>
    }
}

/// The question with its answer.
#[component]
fn OpenQuestion(subject: Subject) -> impl IntoView {
    let page = use_page();
    let reply = Memo::new(move |_| asked(page).with(|why| why.as_ref().map(|why| why.reply.clone())));
    let lines = Memo::new(move |_| reply.with_some(|r| r.lines.clone()));
    // The question and the first line of its answer lead the picture.
    let both = |reply: &Reply| format!("{} {}", common::question(reply.question, reply.so), inquiry::first_line(reply));
    let leads = Memo::new(move |_| !page.playing.get() && page.shows_subject(subject));
    lead_while(page, leads, Memo::new(move |_| reply.with_some(both)));
    let facts = move || {
        let facts = lines.get().into_iter().map(|line| view! { <FactLine line /> });
        (facts.len() > 0).then(|| view! { <ol class="facts-of">{facts.collect_view()}</ol> })
    };
    view! {
        <div class="answer" id="why-answer" role="group" aria-label=t("Answer") tabindex="-1">
            <QuestionChoice reply subject />
            <div class="why-body">
                <Anew view=move || asked_about_speed(page).get().map(|_| TOOLS.view(|tools| (tools.slow_writes)())) />
                <Anew view=facts />
                <OtherMomentRow subject />
                <SolutionSearch />
            </div>
        </div>
    }
}

/// The question, in a list with the other questions about its moment.
#[component]
fn QuestionChoice(reply: Memo<Option<Reply>>, subject: Subject) -> impl IntoView {
    let page = use_page();
    // `None` stands for the question why writes are slow.
    let choices = Memo::new(move |_| {
        let (others, current) = match reply.get() {
            Some(reply) => (reply.others, Some((reply.question, reply.so))),
            None => asked_about_speed(page).get().map(|_| (lasting_questions(page), None))?,
        };
        let mut all: Vec<Option<Question>> = others.into_iter().map(Some).collect();
        match page.world(Obstacle::of) {
            _ if subject != Subject::Cluster => {}
            None => all.insert(0, None),
            Some(Obstacle::NoLoad) => all.push(None),
            Some(Obstacle::Programs) => {}
        }
        Some((all, current))
    });
    let choose = move |n: u64| {
        match choices.with_untracked(|choices| choices.as_ref()?.0.get(n as usize).copied()) {
            Some(Some(question)) => inquiry::answer(page, question, subject),
            Some(None) => inquiry::show_speed(page),
            None => return,
        }
        browser::focus_soon("why-question");
    };
    let select = move || {
        let (all, current) = choices.get()?;
        let choice = |(n, question): (usize, Option<Question>)| {
            let is_chosen = question == current.map(|(question, _)| question);
            let is_so = !is_chosen || current.is_some_and(|(_, so)| so);
            let name = question.map_or(QUESTION.into(), |question| common::question(question, is_so));
            view! { <Choice value=n.to_string() name is_chosen /> }
        };
        Some(view! {
            <select id="why-question" aria-label=t(texts::QUESTION) on:change=on_number(choose)>
                {all.into_iter().enumerate().map(choice).collect_view()}
            </select>
        })
    };
    view! {
        <div class="why-head">
            <Anew view=select />
        </div>
    }
}

/// Returns the questions of the present moment. While the run plays, an entry is committed before anyone can choose it.
fn lasting_questions(page: Page) -> Vec<Question> {
    if !page.playing.get() {
        return page.watch(|playback| questions(playback.world()));
    }
    let mut all = page.world(questions);
    all.retain(|question| !matches!(question, Question::NotCommitted(_) | Question::NotKnown(..)));
    all
}

/// A fact of the answer. If an event caused it, it is a button that goes there.
#[component]
fn FactLine(line: AnswerLine) -> impl IntoView {
    let page = use_page();
    let AnswerLine { text, section, since } = line;
    let words = view! {
        <span class=since.is_none().then_some("plain")>
            <Sentence text=move || text.clone() />
            {section.map(|section| view! { <span class="ref">{t(common::section(section))}</span> })}
        </span>
    };
    let Some(since) = since else { return view! { <li>{words}</li> }.into_any() };
    view! {
        <li>
            <button data-fact=Fact::Event(since.event).to_string() on:click=move |_| page.seek_event(since.event)>
                {words}
                <time>{verbatim(common::stamp(since.at))}</time>
            </button>
        </li>
    }
    .into_any()
}

/// The buttons for a reader who has moved to another time: go back, or ask the question again.
#[component]
fn OtherMomentRow(subject: Subject) -> impl IntoView {
    let page = use_page();
    // The buttons are built again only after a change, so they stay while time runs.
    let away = Memo::new(move |_| {
        page.moment.track();
        page.cluster.track();
        asked(page).with(|why| {
            let Why { reply, way } = why.as_ref()?;
            let (is_of, version) = page.read(|playback| (reply.is_of(playback), playback.version()));
            let goes = matches!(way, Solution::Steps { goes: true, .. });
            (!is_of && !goes).then_some((reply.question, reply.at, reply.version == version))
        })
    });
    let row = move || {
        let (question, at, same) = away.get()?;
        let ask_again = move |_| {
            inquiry::answer(page, question, subject);
            inquiry::reveal();
        };
        let back = || view! { <button on:click=move |_| inquiry::go_back(page)>{t(texts::back(at))}</button> };
        Some(view! {
            <div class="why-row">
                <p>{t(if same { texts::asked(at) } else { texts::CHANGED.into() })}</p>
                {same.then(back)}
                <button on:click=ask_again>{t(texts::AGAIN)}</button>
            </div>
        })
    };
    view! { <Anew view=row /> }
}

/// The search for the steps that would achieve the condition, and its result.
#[component]
fn SolutionSearch() -> impl IntoView {
    let page = use_page();
    let way = Memo::new(move |_| asked(page).with(|why| why.as_ref().map(|why| (why.reply.so, why.way.clone()))));
    let ask = move || {
        view! {
            <button id="why-take" on:click=move |_| TOOLS.with(move |tools| (tools.search)(page))>
                {t(texts::TAKE)}
            </button>
        }
    };
    let stop = move || {
        view! {
            <button id="why-stop" on:click=move |_| inquiry::stop(page)>
                {t(texts::STOP)}
            </button>
        }
    };
    let state = move || {
        let (so, way) = way.get()?;
        Some(match way {
            Solution::Unasked if !so => return None,
            Solution::Unasked => view! { <div class="why-row">{ask()}</div> }.into_any(),
            Solution::Looks => view! {
                <div class="why-row">
                    <p>{t(common::LOOKS)}</p>
                    {stop()}
                </div>
            }
            .into_any(),
            Solution::None(words) => view! {
                <div class="why-row">
                    <p>{t(words)}</p>
                </div>
            }
            .into_any(),
            Solution::Missed => view! {
                <div class="why-row">
                    <p>{t(texts::MISSED)}</p>
                    {ask()}
                </div>
            }
            .into_any(),
            Solution::Steps { head, orders, done, goes } => {
                view! { <SolutionSteps head orders done goes /> }.into_any()
            }
        })
    };
    view! {
        <div class="why-take">
            <Anew view=state />
        </div>
    }
}

/// The steps of [`Solution::Steps`], with a button that carries them out.
#[component]
fn SolutionSteps(head: Text, orders: Vec<Text>, done: usize, goes: bool) -> impl IntoView {
    let page = use_page();
    let order = |(n, order): (usize, Text)| view! { <li class=(n < done).then_some("done")>{t(order)}</li> };
    let act = move |_| inquiry::carry_out(page);
    view! {
        <div class="way">
            <p>{t(head)}</p>
            <ol class="steps">{orders.into_iter().enumerate().map(order).collect_view()}</ol>
            {(!goes)
                .then(|| {
                    view! {
                        <button class="primary" id="why-do" on:click=act>
                            {t(texts::DO)}
                        </button>
                    }
                })}
        </div>
    }
}
