//! The open run as one value. Undo, Back, a reload and *Saved work* each keep an [`OpenRun`], and bring it back whole.

use std::sync::Arc;

use raft_sim_engine::timeline::Branch;
use raft_sim_scenario::Scenario;

use super::work::Work;

/// A run without its moment.
#[derive(Clone, Debug)]
pub struct OpenRun {
    /// The scenario of the open branch.
    pub scenario: Arc<Scenario>,
    /// All else.
    pub extras: Extras,
}

/// The parts of a run that its text and its link lack. Each stored form names all of these fields, so a new one does
/// not compile until it is stored.
#[derive(Clone, Debug, Default)]
pub struct Extras {
    /// The name of the open branch; may be empty.
    pub name: String,
    /// The other branches, oldest first.
    pub branches: Vec<Branch>,
    /// The servers of all branches.
    pub servers: Servers,
    /// The user's part in an exercise.
    pub role: Role,
    /// The document from which it began, and the texts in its fields.
    pub work: Work,
}

/// The servers that the user has chosen for a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Servers {
    /// The Raft of the page.
    #[default]
    BuiltIn,
    /// The user's program. The built-in Raft stands in while no program can play the scenario.
    Program,
    /// Those of a file, which stays out of the URL: the answers in a recording, or the built-in Raft for server logs.
    Recording,
}

/// The user's part in an exercise, which decides what a change of the run means.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub enum Role {
    /// The user has changed no exercise here. Their first change begins an attempt.
    #[default]
    Reader,
    /// The run is an attempt at this exercise.
    Student(Arc<Scenario>),
    /// The user has edited the exercise itself, and remains its author until their next action.
    Author,
}

impl OpenRun {
    /// Returns a run without branches. A scenario that has answers is a recording.
    pub fn new(scenario: impl Into<Arc<Scenario>>) -> OpenRun {
        let scenario = scenario.into();
        let servers = if scenario.programs.are_needed() { Servers::Recording } else { Servers::BuiltIn };
        OpenRun { scenario, extras: Extras { servers, ..Extras::default() } }
    }

    /// Returns the run with other servers.
    #[must_use]
    pub fn on(mut self, servers: Servers) -> OpenRun {
        self.extras.servers = servers;
        self
    }

    /// Returns a run that this browser has stored as a link with its extras. No link has answers, so the built-in Raft
    /// replaces a recording, and a program that the browser lacks.
    pub fn of_stored(scenario: Arc<Scenario>, extras: Extras, needs_program: bool, has_program: bool) -> OpenRun {
        let gets_program = has_program && extras.wants_program(needs_program);
        OpenRun { scenario, extras }.on(if gets_program { Servers::Program } else { Servers::BuiltIn })
    }
}

impl Extras {
    /// Returns true if the user's program played a stored run. `needs_program` is the mark in its link, which is all
    /// that release 0.2.0 stored about its servers.
    pub fn wants_program(&self, needs_program: bool) -> bool {
        match self.servers {
            Servers::Program => true,
            Servers::BuiltIn => needs_program,
            Servers::Recording => false,
        }
    }
}

impl Servers {
    /// Returns their name in stored data. It is empty for the default.
    pub fn stored_name(self) -> &'static str {
        match self {
            Servers::BuiltIn => "",
            Servers::Program => "program",
            Servers::Recording => "recording",
        }
    }

    /// Reverses [`Servers::stored_name`].
    pub fn of_stored(name: &str) -> Servers {
        [Servers::Program, Servers::Recording].into_iter().find(|it| it.stored_name() == name).unwrap_or_default()
    }
}

impl Role {
    /// Returns its name in stored data. It is empty for the default.
    pub fn stored_name(&self) -> &'static str {
        match self {
            Role::Reader => "",
            Role::Student(_) => "student",
            Role::Author => "author",
        }
    }

    /// Returns the role with a stored name, and with the stored exercise of a student.
    pub fn of_stored(name: &str, exercise: Option<Arc<Scenario>>) -> Role {
        match exercise {
            Some(exercise) => Role::Student(exercise),
            None if name == Role::Author.stored_name() => Role::Author,
            None => Role::Reader,
        }
    }

    /// Returns the exercise as it was before the student's first change.
    pub fn exercise(&self) -> Option<&Arc<Scenario>> {
        if let Role::Student(exercise) = self { Some(exercise) } else { None }
    }
}
