//! A scenario, a lesson or a level from a file, a picture, a link or standard input. No input is trusted.
//!
//! A link can have parameters besides its document. `&stop`, `&try` (a detour of a lesson) and the moves of a level
//! choose a moment. `&seed` and `&servers` change the run, and are applied to the document as it is read.

use std::path::Path;
use std::sync::Arc;

use raft_core::Time;
use raft_library::trials::Trial;
use raft_library::variant::{Variant, shrink};
use raft_library::{levels, scenarios};
use raft_sim_classroom::game::Game;
use raft_sim_classroom::lesson::{LessonScript, LessonStop};
use raft_sim_classroom::level::Level;
use raft_sim_classroom::mistake::LineMistake;
use raft_sim_classroom::whiteboard::Setup;
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_engine::share_link::{LinkError, MAX_LINK, View, only_link};
use raft_sim_explain::export::{MOST_PICTURE_BYTES, link_in};
use raft_sim_explain::storyboard::{Walk, without_stale_choices};
use raft_sim_scenario::document::{Document, DocumentKind};
use raft_sim_scenario::{MAX_BYTES, MAX_MISTAKES, ParseError, Scenario};

use crate::output::note;
use crate::source::{extension, read_bytes, read_text};

/// A document, with the moment that its link shows.
pub struct OpenDocument {
    /// The document.
    pub document: Document,
    /// Its text as written, with the comments.
    pub source: String,
    /// The moment of a scenario.
    pub view: View,
    /// The prefix of its errors: the name of its file, or "link".
    pub name: String,
    /// Set if `&seed` or `&servers` has turned a story of the library into a run without captions and expectations.
    pub variant: Option<Variant>,
    /// True if its link says that a user's program has played it.
    pub needs_program: bool,
    // The parameters of the link, as it has them. They are checked only when they are used.
    detour: Option<String>,
    stop: Option<String>,
    moves: Option<String>,
}

/// Returns true if an argument is a link. An existing file is a file, whatever its name.
pub fn is_link(argument: &str) -> bool {
    Route::is_link(argument) && !Path::new(argument).exists()
}

/// Returns true if a file has the name of a program's recording, or of another trace.
pub fn is_recording(file: &str) -> bool {
    extension(Path::new(file)) == "jsonl"
}

impl OpenDocument {
    /// Reads what an argument names. The error has a line for each mistake: its position, the text and a correction.
    pub fn read(file: &str) -> Result<OpenDocument, String> {
        let link = if is_link(file) {
            file.to_owned()
        } else if is_recording(file) {
            return Err(format!("{file}: a recording is no scenario: pass it to `raftlab open` or `raftlab trace`"));
        } else if ["svg", "png"].contains(&&*extension(Path::new(file))) {
            link_in(&read_bytes(file, MOST_PICTURE_BYTES)?).ok_or_else(|| {
                format!("{file}: the picture contains no link: only a picture that the playground has saved does")
            })?
        } else {
            let text = read_text(file, 2 * MAX_BYTES).map_err(|error| error + &library_hint(file))?;
            match only_link(&text) {
                Some(link) => link,
                None if text.split_whitespace().count() == 1 && Route::is_link(&text) => text,
                None => return OpenDocument::of_text(file, &text),
            }
        };
        OpenDocument::of_link(&link).map_err(|error| format!("link: {error}"))
    }

    /// Reads the text of a file.
    pub fn of_text(file: &str, text: &str) -> Result<OpenDocument, String> {
        let document = Document::read(text).map_err(|mistakes| list_mistakes(file, &mistakes))?;
        Ok(OpenDocument {
            document,
            source: text.into(),
            view: View::default(),
            name: file.into(),
            variant: None,
            needs_program: false,
            detour: None,
            stop: None,
            moves: None,
        })
    }

    fn of_link(link: &str) -> Result<OpenDocument, String> {
        let Route { place, view, detour, stop, moves, needs_program, .. } =
            Route::parse(link).map_err(|error| error.to_string())?;
        let source = text_at(place)?;
        let document = parse_strictly(&source).map_err(|mistake| LinkError::Scenario(mistake).to_string())?;
        if view.compare.is_some() {
            note("the link compares two clusters: this is the run without `&compare`");
        }

        let mut open = OpenDocument {
            document,
            source,
            view,
            name: "link".into(),
            variant: None,
            needs_program,
            detour,
            stop,
            moves,
        };
        if view.seed.is_some() || view.servers.is_some() {
            open.apply_seed_and_servers().map_err(|error| format!("with its `&servers`: {error}"))?;
        }

        if let Some(Variant { name, is_cut, .. }) = &open.variant {
            note(format!(
                "with another seed or size, this is a plain run without the captions and expectations of '#demo={name}'"
            ));
            if *is_cut {
                note("its scenario ends early, before a step that is not possible in this run");
            }
            if let Some(stop) = open.stop.take() {
                note(format!("`&stop={stop}` is left out: a plain run has no stops"));
            }
        }
        Ok(open)
    }

    /// Rewrites a scenario with the link's `&seed` and `&servers`. A lesson or a level stays as it is.
    fn apply_seed_and_servers(&mut self) -> Result<(), ParseError> {
        let Some(parsed) = self.document.scenario() else { return Ok(()) };
        let original = parsed.scenario;
        let applied = self.view.apply(original.clone());

        // `apply` refuses to remove a server that an expectation names, but a variant has no expectations.
        let candidate = applied.clone().ok().or_else(|| shrink(&original, &self.view));
        self.variant = candidate.and_then(|changed| Variant::find(&original, &changed));

        let scenario = match &self.variant {
            Some(variant) => variant.scenario.clone(),
            // A stop can point to messages that the changed run no longer has at that moment.
            None => without_stale_choices(applied?),
        };
        self.document = parse_strictly(&raft_sim_scenario::format(&scenario))?;
        Ok(())
    }

    /// Plays it as a lesson, whose claims may be false.
    pub fn unchecked_lesson(&self) -> Result<LessonScript, String> {
        let script = LessonScript::of(&self.document).map_err(|mistake| self.error(&mistake))?;
        // Fails if the link names a stop or a detour that the lesson lacks.
        self.stop_in(&script)?;
        Ok(script)
    }

    /// Plays it as a lesson. A false claim is an error, as in the page.
    pub fn lesson(&self) -> Result<LessonScript, String> {
        let script = self.unchecked_lesson()?;
        match script.false_claims().first() {
            Some((_, claim)) => Err(self.error(claim)),
            None => Ok(script),
        }
    }

    /// Returns true if its link names a stop or a detour.
    pub fn names_stop(&self) -> bool {
        self.stop.is_some() || self.detour.is_some()
    }

    /// Returns the stop of a lesson that the link names, or else the last one.
    pub fn stop_in<'a>(&self, script: &'a LessonScript) -> Result<&'a LessonStop, String> {
        let (stops, default_number) = match &self.detour {
            None => (script.stops(), script.stops().len()),
            Some(name) => {
                let Some((_, detour)) = script.detours().find(|(_, detour)| detour.name == *name) else {
                    return Err(format!("link: `&try={name}`: the lesson has no such detour"));
                };
                // A detour's own stops come first, and the last of them is the default. Those of its control run
                // follow, in which the right rule survives the same faults.
                (detour.stops(), detour.script.stops().len())
            }
        };

        let count = stops.len();
        let number = self.stop.as_ref().map_or(Some(default_number), |stop| stop.parse().ok());
        number.and_then(|number| stops.get(number.checked_sub(1)?)).ok_or_else(|| {
            format!(
                "link: `&stop={}`: this lesson has the stops 1 to {count}",
                self.stop.as_deref().unwrap_or_default()
            )
        })
    }

    /// Returns the position in a story that the link names, if it does. Stops count from 1: `&stop=0` is the beginning,
    /// and `&stop=end` the end.
    pub fn position_in(&self, story: &Arc<Scenario>) -> Result<Option<Walk>, String> {
        let Some(stop) = &self.stop else { return Ok(None) };

        // Any other text leads to the end, where the number of stops is known.
        let number = stop.parse().unwrap_or(usize::MAX);
        let position = Walk::at_stop(story, number);
        match position.stops_reached() {
            reached if reached == number || stop == "end" => Ok(Some(position)),
            0 => Err(format!("link: `&stop={stop}`: this run reaches no stop: leave this part out")),
            count => Err(format!("link: `&stop={stop}`: this story reaches the stops 1 to {count}, and `end`")),
        }
    }

    /// Plays it as a level, with the moves of its link.
    pub fn game(&self) -> Result<Game, String> {
        let level = Level::of(&self.document).map_err(|mistake| self.error(&mistake))?;
        Game::read(level.into(), self.moves.as_deref().unwrap_or_default()).map_err(|why| format!("link: {why}"))
    }

    /// Removes the steps and answers of an exercise's author, before students get it. The attempt of a student stays
    /// whole.
    pub fn remove_sample_solution(&mut self) -> Result<(), String> {
        let scenario = self.document.scenario().map(|parsed| parsed.scenario);
        let Some(scenario) = scenario.filter(Scenario::has_sample_solution) else { return Ok(()) };

        // The events of a link's moment are those of the solution.
        self.view = View { event: None, digest: None, ..self.view };
        self.source = raft_sim_scenario::format(&scenario.for_students());
        self.document = parse_strictly(&self.source).map_err(|mistake| list_mistakes(&self.name, &[mistake]))?;
        let given = scenario.given_steps();
        note(format!("{}: the sample solution is left out, because of the line \"given {given}\"", self.name));
        Ok(())
    }

    /// Lets its link open at a time.
    pub fn move_to(&mut self, at: Time) -> Result<(), String> {
        if self.document.kind() != DocumentKind::Scenario {
            return Err(format!("{}: a lesson or a level cannot open at {at}: leave out the time", self.name));
        }
        self.view = View { at: Some(at), event: None, digest: None, ..self.view };
        self.stop = None;
        Ok(())
    }

    /// Returns the fragment that opens it in the page, or the reason why the page would refuse it.
    pub fn link(&self) -> Result<String, String> {
        let text = self.document.format();
        let too_long = |error: LinkError| format!("{}: no page could open its link: {error}", self.name);
        // The canonical text can be longer than the written one.
        parse_strictly(&text).map_err(|mistake| too_long(LinkError::Scenario(mistake)))?;

        let route = match self.document.kind() {
            DocumentKind::Lesson => {
                // The page refuses a lesson with a false claim.
                self.lesson()?;
                Route { detour: self.detour.clone(), stop: self.stop.clone(), ..Place::Text(text).into() }
            }
            DocumentKind::Level => Route { moves: self.moves.clone(), ..self.place_of_level(text)?.into() },
            _ => Route {
                // The document has the seed and the servers already.
                view: View { seed: None, servers: None, ..self.view },
                stop: self.stop.clone(),
                needs_program: self.needs_program,
                ..Place::Scenario(Arc::new(self.document.first_run().scenario.clone())).into()
            },
        };

        let link = route.to_string();
        if link.len() > MAX_LINK { Err(too_long(LinkError::TooLong)) } else { Ok(link) }
    }

    /// Links to a level of the game by its name, and to any other level by its text.
    fn place_of_level(&self, text: String) -> Result<Place, String> {
        let name = self.game()?.level().name().to_owned();
        match levels::source(&name).map(Document::parse) {
            None => Ok(Place::Text(text)),
            Some(Ok(shipped)) if shipped == self.document => Ok(Place::Level(name)),
            Some(_) => Err(format!("{}: the game already has a \"level {name}\": choose another name", self.name)),
        }
    }

    fn error(&self, mistake: &LineMistake) -> String {
        format!("{}:{mistake}", self.name)
    }
}

/// Parses a document without the repairs of [`Document::read`], and keeps only the first mistake.
fn parse_strictly(text: &str) -> Result<Document, ParseError> {
    Document::parse(text).map_err(|mut mistakes| mistakes.swap_remove(0))
}

/// Returns the text of the document that a link contains or names.
fn text_at(place: Place) -> Result<String, String> {
    match place {
        Place::Scenario(run) => Ok(raft_sim_scenario::format(&run)),
        Place::Text(text) => Ok(text),
        Place::Demo(name) => scenarios::find(&name)
            .map(|shipped| shipped.text.into())
            .ok_or_else(|| format!("no scenario has the name `{name}`: try `raftlab find`")),
        Place::Trial(name) => Trial::find(&name).map(|trial| trial.scenario.into()).map_err(|error| error.to_string()),
        Place::Level(name) => levels::source(&name).map(String::from).ok_or_else(|| {
            format!(
                "the game has no level `{name}`: write a number from 1 to {}, or use the level's file",
                levels::NAMES.len()
            )
        }),
        Place::Board(name) => Setup::template(&name)
            .map(|(_, scenario)| raft_sim_scenario::format(&scenario))
            .ok_or_else(|| format!("the whiteboard has no template `{name}`: write figure-7 or figure-8")),
        Place::Src(address) => Err(format!("it names a file elsewhere; download {address} first")),
        Place::Lesson(_) => {
            Err("only the page contains the course: its slides are under Teach, and its files are in the \
                                 folder www/course/lessons of the source"
                .into())
        }
        Place::Large(_) | Place::Recording(_) => Err("its run exists only in a browser tab: use its file".into()),
        _ => Err("it opens a part of the page, and contains no scenario, lesson or level".into()),
    }
}

fn list_mistakes(file: &str, mistakes: &[ParseError]) -> String {
    let mut lines: Vec<_> = mistakes.iter().map(|mistake| format!("{file}:{mistake}")).collect();
    if mistakes.len() == MAX_MISTAKES {
        lines.push(format!("{file}: these are the first {MAX_MISTAKES} mistakes"));
    }
    lines.join("\n")
}

/// Returns a suffix for the error about a missing file, if a scenario of the library has that name.
fn library_hint(name: &str) -> String {
    match scenarios::find(name) {
        Some(_) if !Path::new(name).exists() => format!("; to use the scenario of this name, write '#demo={name}'"),
        _ => String::new(),
    }
}
