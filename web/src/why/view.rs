//! The questions under the reason of a card. An answer is a list of facts with links to their events, and the steps
//! that would change it.

use leptos::prelude::*;
use raft_core::Time;
use raft_library::bottleneck::{Obstacle, QUESTION};
use raft_sim_explain::inspect::Subject;
use raft_sim_explain::narration::answer::AnswerLine;
use raft_sim_explain::why::Question;
use raft_sim_scenario::text::Text;

use super::chunks::TOOLS;
use super::inquiry::{self, Solution, Why, asked, asked_about_speed};
use super::{solution, text as texts};
use crate::components::reference_view::section_tag;
use crate::components::sentence::{Sentence, lead_while};
use crate::dom::events::on_number;
use crate::dom::fields::Choice;
use crate::dom::flow::{Anew, When};
use crate::drawing::emphasis::Fact;
use crate::host;
use crate::signal::WithSome as _;
use crate::state::page::{Page, use_page};
use crate::state::playback::Playback;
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

    let can_measure_speed = move || page.watch(|playback| Obstacle::of(playback.world()).is_none());
    let offers_speed = move || subject == Subject::Cluster && !is_open() && can_measure_speed();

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
    let lines = Memo::new(move |_| reply.with_some(|reply| reply.lines.clone()));

    // While the run is paused, the picture emphasizes what the question and its answer name.
    let leads = Memo::new(move |_| !page.playing.get() && page.shows_subject(subject));
    lead_while(page, leads, Memo::new(move |_| reply.with_some(question_and_first_line)));

    let speed_answer = move || asked_about_speed(page).get().map(|_| TOOLS.view(|tools| (tools.slow_writes)()));
    let facts = move || {
        let facts = lines.get().into_iter().map(|line| view! { <FactLine line /> });
        (facts.len() > 0).then(|| view! { <ol class="facts-of">{facts.collect_view()}</ol> })
    };

    view! {
        <div class="answer" id="why-answer" role="group" aria-label=t("Answer") tabindex="-1">
            <QuestionChoice reply subject />
            <div class="why-body">
                <Anew view=speed_answer />
                <Anew view=facts />
                <OtherMomentRow subject />
                <SolutionSearch />
            </div>
        </div>
    }
}

fn question_and_first_line(reply: &Reply) -> String {
    format!("{} {}", common::question(reply.question, reply.premise_holds), inquiry::first_line(reply))
}

#[derive(Clone, Copy, PartialEq)]
enum MenuItem {
    AboutMoment(Question),
    /// "Why are writes slow?"
    AboutSpeed,
}

/// The questions to choose from.
#[derive(Clone, PartialEq)]
struct Menu {
    items: Vec<MenuItem>,
    chosen: MenuItem,
    /// False if the chosen question's goal is reached, which changes its wording. The others' premises always hold.
    chosen_premise_holds: bool,
}

impl Menu {
    /// Returns `None` if no question is open.
    fn of(page: Page, reply: Option<Reply>, subject: Subject) -> Option<Menu> {
        let chosen_premise_holds = reply.as_ref().is_none_or(|reply| reply.premise_holds);
        let (chosen, questions) = match reply {
            Some(reply) => (MenuItem::AboutMoment(reply.question), reply.others),
            None if asked_about_speed(page).get().is_some() => (MenuItem::AboutSpeed, lasting_questions(page)),
            None => return None,
        };

        let mut items: Vec<_> = questions.into_iter().map(MenuItem::AboutMoment).collect();
        if subject == Subject::Cluster {
            // The question about speed comes first if nothing keeps it from being measured.
            match page.world(Obstacle::of) {
                None => items.insert(0, MenuItem::AboutSpeed),
                Some(_) => items.push(MenuItem::AboutSpeed),
            }
        }
        Some(Menu { items, chosen, chosen_premise_holds })
    }

    fn label(&self, item: MenuItem) -> Text {
        let premise_holds = item != self.chosen || self.chosen_premise_holds;
        match item {
            MenuItem::AboutMoment(question) => common::question(question, premise_holds),
            MenuItem::AboutSpeed => QUESTION.into(),
        }
    }
}

/// The question, in a list with the other questions about its moment.
#[component]
fn QuestionChoice(reply: Memo<Option<Reply>>, subject: Subject) -> impl IntoView {
    let page = use_page();
    let menu = Memo::new(move |_| Menu::of(page, reply.get(), subject));

    let choose = move |index: u64| {
        match menu.with_untracked(|menu| menu.as_ref()?.items.get(index as usize).copied()) {
            Some(MenuItem::AboutMoment(question)) => inquiry::answer(page, question, subject),
            Some(MenuItem::AboutSpeed) => inquiry::show_speed(page),
            None => return,
        }
        host::focus_soon("why-question");
    };

    let select = move || {
        let menu = menu.get()?;
        let choices = menu.items.iter().enumerate().map(|(index, &item)| {
            view! { <Choice value=index.to_string() name=menu.label(item) is_chosen=item == menu.chosen /> }
        });
        Some(view! {
            <select id="why-question" aria-label=t(texts::QUESTION) on:change=on_number(choose)>
                {choices.collect_view()}
            </select>
        })
    };

    view! {
        <div class="why-head">
            <Anew view=select />
        </div>
    }
}

/// Returns the questions of the present moment. A playing run omits those about entries, which would be committed
/// before anyone could choose them.
fn lasting_questions(page: Page) -> Vec<Question> {
    if !page.playing.get() {
        return page.watch(|playback| questions(playback.world()));
    }

    let mut lasting = page.world(questions);
    lasting.retain(|question| !matches!(question, Question::NotCommitted(_) | Question::NotKnown(..)));
    lasting
}

/// A fact of the answer. If an event caused it, it is a button that goes there.
#[component]
fn FactLine(line: AnswerLine) -> impl IntoView {
    let page = use_page();
    let AnswerLine { text, section, since } = line;

    let sentence = view! {
        <span class=since.is_none().then_some("plain")>
            <Sentence text=move || text.clone() is_in_button=since.is_some() />
        </span>
    };
    let section = section.map(section_tag);
    let Some(since) = since else { return view! { <li>{sentence} {section}</li> }.into_any() };

    view! {
        <li>
            <button data-fact=Fact::Event(since.event).to_string() on:click=move |_| page.seek_event(since.event)>
                {sentence}
                <time>{verbatim(common::stamp(since.at))}</time>
            </button>
            {section}
        </li>
    }
    .into_any()
}

/// An answer that is no longer about the present moment.
#[derive(Clone, Copy, PartialEq)]
struct StaleAnswer {
    question: Question,
    at: Time,
    is_same_run: bool,
}

impl StaleAnswer {
    /// Returns `None` at the moment of the answer, and while the found steps move the run.
    fn of(why: &Why, playback: &Playback) -> Option<StaleAnswer> {
        let Why { reply, solution } = why;
        if reply.is_about_present(playback) || matches!(solution, Solution::Steps { is_running: true, .. }) {
            return None;
        }
        Some(StaleAnswer { question: reply.question, at: reply.at, is_same_run: reply.version == playback.version() })
    }
}

/// The buttons for a reader who has moved to another time: go back, or ask the question again.
#[component]
fn OtherMomentRow(subject: Subject) -> impl IntoView {
    let page = use_page();

    // The buttons are built again only after a change, so they stay while time runs.
    let stale = Memo::new(move |_| {
        page.moment.track();
        page.cluster.track();
        asked(page).with(|why| {
            let why = why.as_ref()?;
            page.read(|playback| StaleAnswer::of(why, playback))
        })
    });

    let row = move || {
        let StaleAnswer { question, at, is_same_run } = stale.get()?;
        let ask_again = move |_| {
            inquiry::answer(page, question, subject);
            inquiry::reveal();
        };
        let back = || view! { <button on:click=move |_| inquiry::go_back(page)>{t(texts::back(at))}</button> };
        Some(view! {
            <div class="why-row">
                <p>{t(if is_same_run { texts::asked(at) } else { texts::CHANGED.into() })}</p>
                {is_same_run.then(back)}
                <button on:click=ask_again>{t(texts::AGAIN)}</button>
            </div>
        })
    };

    view! { <Anew view=row /> }
}

/// The search for the steps that would change the answer, and its result.
#[component]
fn SolutionSearch() -> impl IntoView {
    let page = use_page();
    let state = Memo::new(move |_| {
        asked(page).with(|why| why.as_ref().map(|why| (why.reply.premise_holds, why.solution.clone())))
    });

    let search_button = move || {
        view! {
            <button id="why-take" on:click=move |_| TOOLS.with(move |tools| (tools.search)(page))>
                {t(texts::TAKE)}
            </button>
        }
    };
    let stop_button = move || {
        view! {
            <button id="why-stop" on:click=move |_| solution::cancel_search(page)>
                {t(texts::STOP)}
            </button>
        }
    };

    let content = move || {
        let (premise_holds, solution) = state.get()?;
        Some(match solution {
            Solution::Unasked if !premise_holds => return None,
            Solution::Unasked => view! { <div class="why-row">{search_button()}</div> }.into_any(),
            Solution::Searching => view! {
                <div class="why-row">
                    <p>{t(common::SEARCHING)}</p>
                    {stop_button()}
                </div>
            }
            .into_any(),
            Solution::NotFound(sentence) => view! {
                <div class="why-row">
                    <p>{t(sentence)}</p>
                </div>
            }
            .into_any(),
            Solution::Missed => view! {
                <div class="why-row">
                    <p>{t(texts::MISSED)}</p>
                    {search_button()}
                </div>
            }
            .into_any(),
            Solution::Steps { summary, instructions, done, is_running } => {
                view! { <SolutionSteps summary instructions done is_running /> }.into_any()
            }
        })
    };

    view! {
        <div class="why-take">
            <Anew view=content />
        </div>
    }
}

/// The steps of [`Solution::Steps`], with a button that carries them out.
#[component]
fn SolutionSteps(summary: Text, instructions: Vec<Text>, done: usize, is_running: bool) -> impl IntoView {
    let page = use_page();

    let items = instructions.into_iter().enumerate().map(|(index, instruction)| {
        view! { <li class=(index < done).then_some("done")>{t(instruction)}</li> }
    });
    let run_button = (!is_running).then(|| {
        view! {
            <button class="primary" id="why-do" on:click=move |_| solution::run_steps(page)>
                {t(texts::DO)}
            </button>
        }
    });

    view! {
        <div class="way">
            <p>{t(summary)}</p>
            <ol class="steps">{items.collect_view()}</ol>
            {run_button}
        </div>
    }
}
