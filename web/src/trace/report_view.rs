//! The results of the check of a log: known problems, the verdict and the violations.

use leptos::prelude::*;
use raft_sim_scenario::text::Text;
use raft_sim_traces::Finding;
use raft_sim_traces::problems::Advice;

use super::desk::TraceDesk;
use super::text as texts;
use crate::components::reference_view::with_references;
use crate::dom::log_advice::LogAdvice;
use crate::state::page::tasks::Task;
use crate::state::page::use_page;
use crate::text::language::{t, verbatim};

const MAX_LISTED_FINDINGS: usize = 8;

/// A part of the dialog under its heading.
#[component]
pub fn TitledSection(title: &'static str, children: Children) -> impl IntoView {
    view! {
        <section aria-label=t(title)>
            <h3>{t(title)}</h3>
            {children()}
        </section>
    }
}

/// The known problems with their advice. The one that explains most is expanded.
#[component]
pub fn KnownProblems(problems: Vec<(Text, Advice)>) -> impl IntoView {
    let page = use_page();
    let item = move |(index, (problem, advice)): (usize, (Text, Advice))| {
        let mechanism = advice.scenario.map(|name| {
            let open = move |_| page.leave_dialog(move || _ = page.dispatch(Task::OpenLink(format!("#demo={name}"))));
            view! { <button on:click=open>{t("See the mechanism")}</button> }
        });
        view! {
            <details class="log-problem" open=index == 0>
                <summary>{t(problem)}</summary>
                <LogAdvice advice has_links=true />
                {mechanism}
            </details>
        }
    };

    view! {
        <TitledSection title=texts::PROBLEMS>{problems.into_iter().enumerate().map(item).collect_view()}</TitledSection>
    }
}

/// The verdict with the size of the log, the causes of lost leaderships, and the notes.
#[component]
pub fn TraceVerdict(desk: TraceDesk) -> impl IntoView {
    desk.peek(|walk| {
        let report = &walk.report;
        let failure = walk.failure();
        let has_violation = !report.findings.is_empty() || failure.is_some();

        let verdict = failure.map_or_else(|| texts::verdict(report), |failure| Text::verbatim(&failure.text));
        let verdict = view! {
            <p role="status">
                <b class=if has_violation { "warm" } else { "" }>{t(verdict)}</b>
                " "
                <span>{t(texts::size(report))}</span>
            </p>
        };

        let causes = desk.causes.get_value().into_iter().map(|(cause, line)| {
            view! {
                <div class="trace-cause">
                    <p>
                        <b class="warm">{t(cause)}</b>
                    </p>
                    <code>{line}</code>
                </div>
            }
        });

        let causes = causes.collect_view();

        let correct_behaviour = failure.map(|failure| &failure.raft).filter(|text| !text.is_empty());
        let notes = report.notes.iter().map(|note| {
            view! {
                <p>
                    <small>{t(note)}</small>
                </p>
            }
        });

        view! {
            // A violation comes first. Without one, the cause of a lost leadership does.
            {if has_violation { (verdict, causes).into_any() } else { (causes, verdict).into_any() }}
            {correct_behaviour.map(|text| view! { <p>{t(texts::raft(text))}</p> })}
            {notes.collect_view()}
        }
    })
}

/// The list of violations, if there are any. Each is a button that goes to its line.
#[component]
pub fn TraceFindings(desk: TraceDesk) -> impl IntoView {
    let items = desk.peek(|walk| {
        let item = |finding: &Finding| {
            let rule = format!("{} · {}", finding.rule.name().replace('-', " "), finding.rule.section());
            let step = walk.at_line(finding.line);
            view! {
                <li>
                    <b class="warm">{with_references(verbatim(rule))}</b>
                    " "
                    <button class="quiet" on:click=move |_| desk.seek(|_| Some(step))>
                        {t(texts::finding(&walk.report, finding))}
                    </button>
                    " "
                    {finding.certainty.text().map(|certainty| view! { <small>{t(certainty)}</small> })}
                </li>
            }
        };
        walk.report.first_findings(MAX_LISTED_FINDINGS).into_iter().map(item).collect::<Vec<_>>()
    });

    items.filter(|items| !items.is_empty()).map(|items| {
        view! {
            <TitledSection title=texts::FINDINGS>
                <ul class="trace-findings">{items}</ul>
            </TitledSection>
        }
    })
}
