//! The *requests* of the operator that a server rejects: changes of the members, and leadership transfers.
//!
//! The step of such a request succeeds, because stories show rejections on purpose. A `note`, `stop` or `mark` after it
//! in its step says that this one does.

use alloc::format;
use alloc::vec::Vec;

use raft_core::{NoChange, Note, ServerId};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::node_host::Server;
use raft_sim_engine::world::run::by_move::Line;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Scenario, Who};

use crate::narration::change_refusal;

/// The requests without a decision, the oldest first. One outlasts its line only if it waits for a disk write.
#[derive(Default)]
pub(super) struct OpenRequests {
    open: Vec<Request>,
    last_line: Option<Line>,
}

struct Request {
    line: Line,
    server: ServerId,
    is_transfer: bool,
}

pub(super) fn is_request(action: &Action) -> bool {
    matches!(action, Action::Reconfigure { .. } | Action::Transfer { .. })
}

impl OpenRequests {
    pub(super) fn is_empty(&self) -> bool {
        self.open.is_empty()
    }

    /// Adds an action that has just made a move with these records, if it is a request.
    pub(super) fn add(&mut self, line: Line, action: &Action, records: &[Record], world: &World) {
        // The later moves of a line are deliveries.
        if self.last_line.replace(line) == Some(line) {
            return;
        }

        let server = match action {
            Action::Transfer { via, .. } => world.resolve(via.unwrap_or(Who::Leader)).ok(),
            Action::Reconfigure { .. } => records.iter().find_map(|record| match record.what {
                What::Wants(server, _) => Some(server),
                _ => None,
            }),
            _ => None,
        };
        let is_transfer = matches!(action, Action::Transfer { .. });
        self.open.extend(server.map(|server| Request { line, server, is_transfer }));
    }

    /// Removes the requests that a move has decided, and returns a warning for each rejected one.
    pub(super) fn take_rejected(
        &mut self,
        records: &[Record],
        scenario: &Scenario,
        world: &World,
    ) -> Vec<(Line, Text)> {
        let mut warnings = Vec::new();

        // What follows the arrival of a message is the reaction to that message.
        for record in records.iter().take_while(|record| !matches!(record.what, What::Arrived(_))) {
            let What::Decided(server, note) = &record.what else { continue };
            let is_decided = |request: &Request| request.server == *server && request.is_decided_by(note);
            let Some(position) = self.open.iter().position(is_decided) else { continue };

            let Request { line, .. } = self.open.remove(position);
            if !is_shown_on_purpose(scenario, line) {
                let warning = world.server(*server).and_then(|server| warning(server, note));
                warnings.extend(warning.map(|warning| (line, warning)));
            }
        }

        // A server that has finished its write takes the waiting requests at that very time.
        let may_be_waiting = |server: &Server| server.is_writing() || world.next_due() == Some(world.now());
        self.open.retain(|request| world.server(request.server).is_some_and(may_be_waiting));
        warnings
    }
}

impl Request {
    fn is_decided_by(&self, note: &Note) -> bool {
        match note {
            Note::HandsOver { .. } | Note::RefusesTransfer { .. } => self.is_transfer,
            Note::ChangesMembers { .. } | Note::CatchesUp { .. } | Note::HasMembers { .. } => !self.is_transfer,
            Note::RefusesChange { .. } | Note::RefusesCommand { .. } | Note::Redirects { .. } => !self.is_transfer,
            _ => false,
        }
    }
}

fn is_shown_on_purpose(scenario: &Scenario, line: Line) -> bool {
    let mut later = scenario.steps[line.step].actions[line.action..].iter();
    later.any(|action| matches!(action, Action::Note(_) | Action::Stop { .. } | Action::Mark(_)))
}

/// Returns the warning about a decision, if it is a rejection.
fn warning(host: &Server, note: &Note) -> Option<Text> {
    let server = host.id;
    let wait_for = |condition| text!("wait with \"when {condition}\"", condition = Text::verbatim(condition));
    let (reason, advice) = match note {
        Note::RefusesChange { why } => {
            let advice = match why {
                NoChange::CatchingUp { server } => wait_for(format!("not {server} is learner")),
                NoChange::TooEarly { .. } if host.log().last().term != host.term() => text!("commit a write first"),
                NoChange::Pending { .. } | NoChange::TooEarly { .. } | NoChange::Joint => {
                    // The end of joint consensus is one more entry.
                    let index = host.log().last_index().0 + u64::from(host.view()?.members.is_joint());
                    wait_for(format!("leader commit >= {index}"))
                }
                _ => text!("name other servers"),
            };
            (change_refusal(why).0, advice)
        }
        Note::RefusesCommand { to } => {
            (text!("it is transferring its leadership to {target}", target = to), wait_for(format!("leader is {to}")))
        }
        Note::Redirects { .. } => (text!("it is not the leader"), text!("leave out \"via\"")),
        Note::RefusesTransfer { to, .. } => {
            (text!("{target} is not one of the other voters", target = to), text!("name another server"))
        }
        _ => return None,
    };
    Some(text!(
        "{server} rejects this line, because {reason}: {advice}, or add a \"note\" after it if the story is about that",
        server,
        reason,
        advice
    ))
}
