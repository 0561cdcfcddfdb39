//! The parts of a saved run that its link lacks: see [`Extras`].

use raft_sim_engine::share_link::{self, Source, View};

use super::{SavedBranch, SavedRun, clean, fitting};
use crate::state::run::open_run::{Extras, Role, Servers};

impl SavedRun {
    /// Returns the saved form of the open run, without a name. It has those of the branches that are [`fitting`].
    pub fn of(link: String, extras: Extras) -> SavedRun {
        let Extras { name, branches, servers, role } = extras;
        let exercise = role.exercise().map(|it| share_link::encode(it, &View::default())).unwrap_or_default();
        SavedRun {
            branch: clean(&name),
            branches: fitting(&[&*link, &exercise].concat(), branches.iter().map(SavedBranch::of).collect()),
            servers: servers.stored_name().into(),
            role: role.stored_name().into(),
            exercise,
            link,
            ..SavedRun::default()
        }
    }

    /// Reverses [`SavedRun::of`].
    pub fn extras(&self) -> Extras {
        let exercise = match share_link::decode(&self.exercise).map(|link| link.source) {
            Ok(Source::Scenario(exercise, _)) => Some(exercise.into()),
            _ => None,
        };
        Extras {
            name: self.branch.clone(),
            branches: self.branches.iter().filter_map(SavedBranch::branch).collect(),
            servers: Servers::of_stored(&self.servers),
            role: Role::of_stored(&self.role, exercise),
        }
    }
}
