//! The leaders of a real cluster: a table for each Raft group, as `raftlab trace` prints them.

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_traces::{Gap, LeaderInterval, Leadership, MOST_TABLES};

use super::desk::TraceDesk;
use super::report_view::TitledSection;
use super::{Walk, text as texts};
use crate::text::language::t;

/// A longer table would freeze the page. It then has the latest leaders.
const MAX_ROWS: usize = 5_000;

/// The tables of leaders, with the button that runs a scenario with the same faults.
#[component]
pub fn TraceLeaders(desk: TraceDesk) -> impl IntoView {
    let tables = desk.peek(|walk| {
        let groups = walk.report.leadership.iter().take(MOST_TABLES);
        groups.map(|group| table(desk, walk, group)).collect::<Vec<_>>()
    });

    let play = move |_| {
        if let Some(scenario) = desk.peek(|walk| walk.report.rerun()).flatten() {
            desk.open_run(scenario, Time::ZERO);
        }
    };

    tables.filter(|tables| !tables.is_empty()).map(|tables| {
        view! {
            <TitledSection title=texts::LEADERS>
                <div>{tables} <button on:click=play>{t(texts::TRY)}</button></div>
            </TitledSection>
        }
    })
}

fn table(desk: TraceDesk, walk: &Walk, group: &Leadership) -> AnyView {
    let omitted = group.leaders.len().saturating_sub(MAX_ROWS);
    let rows = group.leaders[omitted..].iter().map(|interval| row(desk, walk, interval)).collect_view();
    let head = |name| view! { <th scope="col">{t(name)}</th> };

    let ends_without_leader = group.leaders.last().is_some_and(|interval| interval.lost.is_some());
    let remarks = [
        (omitted > 0).then(|| texts::omitted_leaders(omitted)),
        ends_without_leader.then(|| texts::NO_LATER_LEADER.into()),
        walk.report.gaps(group).reduce(Gap::plus).map(texts::total_gap),
    ];

    view! {
        <div class="scroll">
            <table class="grid-table trace-leaders">
                {group.group.clone().map(|name| view! { <caption>{name}</caption> })} <thead>
                    <tr>{texts::leader_columns(&walk.report).map(head).collect_view()}</tr>
                </thead> <tbody>{rows}</tbody>
            </table>
        </div>
        {remarks.into_iter().flatten().map(|remark| view! { <p>{t(remark)}</p> }).collect_view()}
    }
    .into_any()
}

fn row(desk: TraceDesk, walk: &Walk, interval: &LeaderInterval) -> AnyView {
    let step = walk.at_line(interval.line);
    let term = interval.term.map_or(String::from("?"), |term| term.to_string());
    let ending = walk.report.ending(interval);
    let cause = interval.cause.as_ref().map(|cause| view! { <small>{t(texts::odd_line(&walk.report, cause))}</small> });

    view! {
        <tr>
            <td>{term}</td>
            <td>{interval.leader.clone()}</td>
            <td>
                <button class="quiet" on:click=move |_| desk.seek(|_| Some(step))>
                    {interval.from.to_string()}
                </button>
            </td>
            <td>{interval.lost.map(|(at, _)| at.to_string())}</td>
            <td>{ending.and_then(|ending| ending.gap).map(|gap| t(gap.text()))}</td>
            <td>{ending.map(|ending| t(ending.reason.text()))} {cause}</td>
        </tr>
    }
    .into_any()
}
