//! The cards about switched-off rules, the first violation with its two conflicting facts, and stalls. Share links and
//! embeds have them, too.

use leptos::prelude::*;
use raft_sim_classroom::possible_logs::{Logs, start_lines};
use raft_sim_engine::checks::liveness::Stall;
use raft_sim_engine::checks::stability::Unstable;
use raft_sim_engine::world::node_host::Server;
use raft_sim_explain::narration::{stalls, title};
use raft_sim_explain::why::Question;
use raft_sim_scenario::text;

use super::{Side, ViolationFacts, text as texts};
use crate::dom::flow::{Anew, When};
use crate::dom::widgets::CloseButton;
use crate::drawing::emphasis::Fact;
use crate::signal::WithSome as _;
use crate::state::embed_options::Part;
use crate::state::keymap::Command;
use crate::state::learning::quiz::Halt;
use crate::state::page::tasks::Task;
use crate::state::page::{Page, use_page};
use crate::state::playback::Playback;
use crate::state::workspace::Card;
use crate::text::common;
use crate::text::language::{t, verbatim};

/// The banner about switched-off rules.
#[component]
pub fn RulesOffBanner() -> impl IntoView {
    let page = use_page();
    let changes = Memo::new(move |_| page.cluster.with(|cluster| (cluster.bugs.clone(), cluster.rules.clone())));
    let is_exercise = Memo::new(move |_| page.watch(|playback| !playback.scenario().rules_to_write.is_empty()));

    let banner = move || {
        // The line is a caption. An embed that cannot have one keeps it, because its reader must know of a bug.
        let options = page.embed_options;
        let can_have_caption = options.shows(Part::Ring) && !options.raftscope;
        if options.exam || (!options.has_caption && (can_have_caption || options.is_inline)) {
            return None;
        }

        // The text about an edited rule quotes the paper's rule, which would give away the solution of an exercise.
        let (bugs, edited) = changes.get();
        if bugs.is_empty() && is_exercise.get() {
            return None;
        }

        let text = common::rules_off(&bugs).or_else(|| common::rules_edited(&edited))?;
        let brief = common::rules_in_brief(&bugs, &edited);
        let open = move |_| super::panel::open(page);
        Some(view! {
            <div class="rules-off" role="note">
                <b aria-hidden="true">"⚠"</b>
                // Often only screen readers get this text, so a link in it would be an invisible tab stop.
                <span>{t(text)}</span>
                <span class="in-brief" data-words=t(brief) />
                {(!page.is_embed).then(|| view! { <button on:click=open>{t(texts::RULES)}</button> })}
            </div>
        })
    };

    view! { <Anew view=banner /> }
}

/// Returns a finding about the present moment. An exam has none, because it would explain the run.
fn watch_finding<T: PartialEq + Send + Sync + 'static>(
    page: Page,
    find: fn(&Playback) -> Option<T>,
) -> Memo<Option<T>> {
    Memo::new(move |_| if page.embed_options.exam { None } else { page.watch(find) })
}

/// The card about the current stall of the cluster and its start.
#[component]
pub fn StallCard() -> impl IntoView {
    let page = use_page();
    let stall = watch_finding(page, |playback| playback.world().stall());

    let warning_text = move || {
        let now = page.watch(Playback::now);
        stall.with_some(|warning| stalls::warning(warning, now))
    };
    let can_ask = page.embed_options.allows(Command::Why);
    let ask = move |_| {
        if let Some(warning) = stall.get_untracked() {
            ask_why(page, warning.what);
        }
    };

    view! {
        <When holds=move || stall.with(Option::is_some)>
            <div class="run-warning" role="note">
                <span>{move || t(warning_text())}</span>
                {can_ask.then(|| view! { <button on:click=ask>{t(common::WHY)}</button> })}
            </div>
        </When>
    }
}

/// The card that explains why no leader lasts with the current settings, with a better setting.
#[component]
pub fn UnstableCard() -> impl IntoView {
    let cause = watch_finding(use_page(), |playback| playback.world().unstable());

    let card = |cause: &Unstable| {
        view! {
            <div class="run-warning" role="note">
                <span>{t(stalls::unstable(cause))}</span>
            </div>
        }
    };

    view! { <Anew view=move || cause.with(|cause| cause.as_ref().map(card)) /> }
}

/// The card about initial logs that Raft never produces, or about missing votes that have allowed a violation.
#[component]
pub fn ImpossibleStartCard() -> impl IntoView {
    let page = use_page();
    let logs = watch_finding(page, |playback| Logs::of_start(playback.scenario()));
    // The link to the logs has only their terms, so it would not show these faults.
    let other_fault = watch_finding(page, |playback| match start_lines::conflicting_commands(playback.scenario()) {
        Some(conflict) => Some(conflict.at_start()),
        None if playback.world().checker().violations().is_empty() => None,
        None => start_lines::missing_votes(playback.scenario()),
    });

    let card = move || {
        let objection = logs.get().and_then(|logs| Some((logs.objection()?, logs.link())));
        let (reason, link) = match objection {
            Some((reason, link)) => (reason.at_start(), (!page.is_embed).then_some(link)),
            None => (other_fault.get()?, None),
        };
        let button = link.map(|link| {
            let show = move |_| _ = page.dispatch(Task::OpenLink(link.clone()));
            view! { <button on:click=show>{t(common::POSSIBLE_LOGS)}</button> }
        });

        Some(view! {
            <div class="run-warning" role="note">
                <span>{t(reason)}</span>
                {button}
            </div>
        })
    };

    view! { <Anew view=card /> }
}

fn ask_why(page: Page, stall: Stall) {
    let commit = |id| page.world(|world| world.server(id).map(Server::commit));
    let question = match stall {
        Stall::NoLeader => Question::NoLeader,
        Stall::NoCommit { first, .. } => Question::NotCommitted(first),
        Stall::NoApply { server, leader, index } if server == leader => Question::NotCommitted(index),
        Stall::NoApply { server, index, .. } => Question::NotKnown(server, index),
        Stall::LeftBehind { server, leader } => Question::NotKnown(server, commit(leader).unwrap_or_default()),
    };
    page.dispatch(Task::AnswerWhy(question));
}

/// The card about the first violation, if there is one.
#[component]
pub fn ViolationCard() -> impl IntoView {
    let page = use_page();
    let facts = watch_violation(page);

    let card = move || {
        let facts = facts.get()?;
        (!page.embed_options.exam).then(|| view! { <ConflictingFacts facts /> })
    };

    view! { <Anew view=card /> }
}

/// The sentence of the first violation, for the place of the sandbox's caption.
#[component]
pub fn ViolationLine() -> impl IntoView {
    let page = use_page();
    let facts = watch_violation(page);
    let headline = move || facts.with_some(|facts| text!("✕ {property} is violated", property = title(facts.property)));
    let has_card = move || page.workspace.get().card == Some(Card::Violation);

    view! {
        <div class="violation-line">
            <b>{move || t(headline())}</b>
            <button hidden=has_card on:click=move |_| page.show_violation()>
                {t(common::WHY)}
            </button>
            // After the last step of a script, the next line asks how to go on.
            <When holds=move || page.halt.with(Option::is_some) || !page.watch(Playback::is_stranded)>
                <ContinueButton />
            </When>
        </div>
    }
}

/// The facts of the first violation, as a card of the side panel.
#[component]
pub fn ViolationPanel() -> impl IntoView {
    let page = use_page();
    let facts = watch_violation(page);

    view! {
        <section id="violation-card" class="card-place violation" aria-label=t(texts::VIOLATED) tabindex="-1">
            <div class="violation-head">
                <h3>{move || t(facts.with_some(|facts| texts::violated(title(facts.property))))}</h3>
                <CloseButton name="Close" close=move || page.close_violation() />
            </div>
            <Anew view=move || facts.get().map(|facts| view! { <FactLists facts /> }) />
        </section>
    }
}

fn watch_violation(page: Page) -> Memo<Option<ViolationFacts>> {
    Memo::new(move |_| {
        page.version.track();
        let has_violation = page.cluster.with(|cluster| !cluster.broken.is_empty());
        if has_violation { first_violation(page) } else { None }
    })
}

fn first_violation(page: Page) -> Option<ViolationFacts> {
    page.read(|playback| {
        let checker = playback.world().checker();
        let violation = checker.violations().first()?;
        Some(ViolationFacts::of(violation, checker.broken_lemmas(), playback.all_records()))
    })
}

/// The facts of a violation in a fold, with the button that goes on.
#[component]
fn ConflictingFacts(facts: ViolationFacts) -> impl IntoView {
    let page = use_page();

    // The facts close when the scenario shows a text or asks a question. A click opens them again.
    let open = move || page.is_embed || page.halt.with(|halt| matches!(halt, None | Some(Halt::Violated)));

    view! {
        <section class="violation" aria-label=t(texts::VIOLATED)>
            <details open=open>
                <summary>{t(texts::violated(title(facts.property)))}</summary>
                <FactLists facts />
            </details>
            <When holds=move || page.halt.with(|halt| *halt == Some(Halt::Violated))>
                <ContinueButton />
            </When>
        </section>
    }
}

#[component]
fn ContinueButton() -> impl IntoView {
    let page = use_page();
    view! {
        <button class="primary" on:click=move |_| page.play()>
            {t(common::CONTINUE)}
        </button>
    }
}

/// The two facts of a violation, and the lemmas that were broken before.
#[component]
fn FactLists(facts: ViolationFacts) -> impl IntoView {
    let ViolationFacts { sides: [first, second], lemmas, .. } = facts;
    let lemma_list = (!lemmas.is_empty()).then(|| {
        view! {
            <p class="broken-lemmas">{t(texts::BROKEN_LEMMAS)}</p>
            <ul class="facts-of">{lemmas.into_iter().map(|side| view! { <FactItem side /> }).collect_view()}</ul>
        }
    });

    view! {
        <ul class="facts-of">
            <FactItem side=first />
            <FactItem side=second words=texts::AND_YET />
        </ul>
        {lemma_list}
    }
}

/// A fact. A click goes to its cause and keeps it emphasized.
#[component]
fn FactItem(
    side: Side,
    /// The words before it.
    #[prop(optional)]
    words: &'static str,
) -> impl IntoView {
    let page = use_page();
    let Side { text, fact, since } = side;

    let sentence = view! {
        <span class=since.is_none().then_some("plain")>
            <span class="yet">{t(words)} " "</span>
            {t(text)}
        </span>
    };
    let Some((at, event)) = since else { return view! { <li>{sentence}</li> }.into_any() };

    let go_to_cause = move |_| {
        page.pause();
        page.seek_event(event);
        if page.focus.get_untracked().pinned != fact {
            page.pin(fact);
        }
    };

    view! {
        <li>
            <button data-fact=Fact::Event(event).to_string() on:click=go_to_cause>
                {sentence}
                <time>{verbatim(common::moment(at))}</time>
            </button>
        </li>
    }
    .into_any()
}
