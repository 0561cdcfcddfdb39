//! The decisions of a leader that leave no trace in its log: stepping down, handing over, and refusing a change.

use alloc::vec::Vec;

use raft_core::{Cause, NoChange, Note, RoleName, StepDown, View};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::text::Text;

use super::remark::{Remark, Topic};
use super::set::{Mechanism, MechanismSet};

pub fn add_remarks(world: &World, records: &[Record], set: MechanismSet, remarks: &mut Vec<Remark>) {
    let has_elections = set.has(Mechanism::Votes) || set.has(Mechanism::CheckQuorum);
    for view in world.servers().iter().filter_map(Server::view) {
        let words = match (view.role, view.transfer) {
            (_, Some(target)) if has_elections => Some((text!("hands over"), text!("successor: {target}", target))),
            (RoleName::Follower, _) if has_elections && view.leader.is_none() => resignation(records, &view),
            (RoleName::Leader, _) if set.has(Mechanism::Voters) => {
                reason_to_refuse(world, records, &view).map(|reason| (text!("change refused"), reason))
            }
            _ => None,
        };
        remarks.extend(words.map(|(head, detail)| Remark::new(view.id, Topic::Leadership, head, detail)));
    }
}

/// Returns the way in which a leader has lost its role, and the reason.
fn resignation(records: &[Record], view: &View<'_>) -> Option<(Text, Text)> {
    let last_change = records.iter().rev().map(|record| &record.what).find(|what| match what {
        What::Crashed(id, _) | What::Decided(id, Note::StepsDown { .. } | Note::Follows { .. }) => *id == view.id,
        _ => false,
    });
    let What::Decided(_, Note::StepsDown { reason, led: true }) = last_change? else { return None };

    let reason = match *reason {
        StepDown::HigherTerm { term, from } if term == view.term => {
            let is_transfer = |record: &Record| {
                matches!(record.what, What::Decided(id, Note::Campaigns { term: new_term, cause: Cause::TimeoutNow })
                    if (id, new_term) == (from, term))
            };
            if records.iter().any(is_transfer) {
                return Some((text!("handed over"), text!("successor: {target}", target = from)));
            }
            text!("{from} sent term {term}", from, term)
        }
        StepDown::LostQuorum { have, need } => text!("heard {have}, needed {need}", have, need),
        StepDown::Removed => text!("not a voter"),
        _ => return None,
    };
    Some((text!("stepped down"), reason))
}

/// Returns the reason why a leader has just refused a membership change, while that reason still holds.
fn reason_to_refuse(world: &World, records: &[Record], view: &View<'_>) -> Option<Text> {
    let heartbeat = world.settings().all().heartbeat;
    let mut recent = records.iter().rev().take_while(|record| world.now().since(record.at) < heartbeat);
    let why = recent.find_map(|record| match record.what {
        What::Decided(id, Note::RefusesChange { why }) if id == view.id => Some(why),
        _ => None,
    });

    match why? {
        NoChange::Pending { index } if index > view.commit => Some(text!("entry {index} is pending", index)),
        NoChange::TooEarly { term } if world.server(view.id)?.log().term(view.commit) < Some(term) => {
            Some(text!("no commit in term {term}", term))
        }
        _ => None,
    }
}
