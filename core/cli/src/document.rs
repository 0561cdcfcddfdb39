//! A scenario, a lesson or a level from a file, a picture, a link or standard input. No input is trusted.

use std::path::Path;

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
use raft_sim_explain::storyboard::{Storyboard, without_stale_choices};
use raft_sim_scenario::document::{Document, DocumentKind};
use raft_sim_scenario::labels::Labelled;
use raft_sim_scenario::{MAX_BYTES, MAX_MISTAKES, ParseError};

use crate::output::note;
use crate::source::{extension, read_bytes, read_text};

/// A document, with the moment that its link shows.
pub struct OpenDocument {
    /// The document.
    pub document: Document,
    /// The moment of a scenario.
    pub view: View,
    /// The start of its errors: the name of its file, or "link".
    pub name: String,
    /// The story of the library that its link has turned into a plain run.
    pub variant: Option<Variant>,
    detour: Option<String>,
    stop: Option<String>,
    moves: Option<String>,
}

/// Returns true if an argument is a link. An existing file is a file, whatever its name.
pub fn is_link(argument: &str) -> bool {
    Route::is_link(argument) && !Path::new(argument).exists()
}

impl OpenDocument {
    /// Reads what an argument names. The error has a line for each mistake: its place, the text and a correction.
    pub fn read(file: &str) -> Result<OpenDocument, String> {
        let link = if is_link(file) {
            file.to_owned()
        } else if ["svg", "png"].contains(&&*extension(Path::new(file))) {
            link_in(&read_bytes(file, MOST_PICTURE_BYTES)?).ok_or_else(|| {
                format!("{file}: the picture contains no link: only a picture that the playground has saved does")
            })?
        } else {
            let text = read_text(file, 2 * MAX_BYTES).map_err(|error| error + &shipped(file))?;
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
        let document = Document::read(text).map_err(|mistakes| listed(file, &mistakes))?;
        Ok(OpenDocument {
            document,
            view: View::default(),
            name: file.into(),
            variant: None,
            detour: None,
            stop: None,
            moves: None,
        })
    }

    fn of_link(link: &str) -> Result<OpenDocument, String> {
        let Route { place, view, detour, mut stop, moves, .. } =
            Route::parse(link).map_err(|error| error.to_string())?;
        let mut document = Document::parse(&text_at(place)?)
            .map_err(|mut mistakes| LinkError::Scenario(mistakes.swap_remove(0)).to_string())?;
        if view.compare.is_some() {
            note("the link compares two clusters: this is the run without `&compare`");
        }
        let mut variant = None;
        let changes_run = view.seed.is_some() || view.servers.is_some();
        if changes_run && let Some((parsed, labels)) = document.labelled() {
            let applied = view.apply(parsed.scenario.clone());
            let possible = applied.clone().ok().or_else(|| shrink(&parsed.scenario, &view));
            variant = possible.and_then(|possible| Variant::find(&parsed.scenario, &possible));
            let scenario = match &variant {
                Some(variant) => Ok(variant.scenario.clone()),
                None => applied.map(without_stale_choices),
            };
            let changed = scenario.and_then(|scenario| {
                Document::parse(&labels.format(&scenario)).map_err(|mut mistakes| mistakes.swap_remove(0))
            });
            document = changed.map_err(|error| format!("with its `&servers`: {error}"))?;
        }
        if let Some(Variant { name, is_cut, .. }) = &variant {
            note(format!(
                "with another seed or size, this is a plain run without the captions and expectations of '#demo={name}'"
            ));
            if *is_cut {
                note("its scenario ends early, before a step that is not possible in this run");
            }
            if let Some(stop) = stop.take() {
                note(format!("`&stop={stop}` is left out: a plain run has no stops"));
            }
        }
        Ok(OpenDocument { document, view, name: "link".into(), variant, detour, stop, moves })
    }

    /// Plays it as a lesson, whose claims may be false.
    pub fn unchecked_lesson(&self) -> Result<LessonScript, String> {
        let script = LessonScript::of(&self.document).map_err(|mistake| self.error(&mistake))?;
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
        let tried = |name: &String| {
            let detour = script.detours().find(|(_, detour)| detour.name == *name);
            detour
                .map(|(_, it)| (it.script.stops(), it.stops()))
                .ok_or_else(|| format!("link: `&try={name}`: the lesson has no such detour"))
        };
        let (own, stops) = self.detour.as_ref().map_or(Ok((script.stops(), script.stops())), tried)?;
        let count = stops.len();
        // A link to a detour is about its own rule, unless it names a stop of the control run.
        let number = self.stop.as_ref().map_or(Some(own.len()), |stop| stop.parse().ok());
        number.and_then(|number| stops.get(number.checked_sub(1)?)).ok_or_else(|| {
            format!(
                "link: `&stop={}`: this lesson has the stops 1 to {count}",
                self.stop.as_deref().unwrap_or_default()
            )
        })
    }

    /// Returns the moment of a story that the link shows. A stop becomes the event that ends its step.
    pub fn view_of(&self, story: &Labelled) -> Result<View, String> {
        let Some(stop) = &self.stop else { return Ok(self.view) };
        let board = Storyboard::of(story);
        let position = match stop.parse::<usize>() {
            Ok(0) => Some(&board.beginning),
            Ok(number) => board.stops.get(number - 1).map(|stop| &stop.at),
            Err(_) => (stop == "end").then_some(&board.end),
        };
        let position = position.ok_or_else(|| match board.stops.len() {
            0 => format!("link: `&stop={stop}`: this run reaches no stop: leave this part out"),
            count => format!("link: `&stop={stop}`: this story reaches the stops 1 to {count}, and `end`"),
        })?;
        Ok(View { event: Some(position.run_after_step().world().events()), ..self.view })
    }

    /// Plays it as a level, with the moves of its link.
    pub fn game(&self) -> Result<Game, String> {
        let level = Level::of(&self.document).map_err(|mistake| self.error(&mistake))?;
        Game::read(level.into(), self.moves.as_deref().unwrap_or_default()).map_err(|why| format!("link: {why}"))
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
        Document::parse(&text).map_err(|mut mistakes| too_long(LinkError::Scenario(mistakes.swap_remove(0))))?;
        let route = match self.document.kind() {
            DocumentKind::Lesson => {
                self.lesson()?;
                Route { detour: self.detour.clone(), stop: self.stop.clone(), ..Place::Text(text).into() }
            }
            DocumentKind::Level => Route { moves: self.moves.clone(), ..self.place_of_level(text)?.into() },
            _ => Route {
                view: View { seed: None, servers: None, ..self.view },
                stop: self.stop.clone(),
                ..Place::Scenario(self.document.first_run().labelled()).into()
            },
        };
        Some(route.to_string()).filter(|link| link.len() <= MAX_LINK).ok_or_else(|| too_long(LinkError::TooLong))
    }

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

/// Returns the text of the document that a link contains or names.
fn text_at(place: Place) -> Result<String, String> {
    match place {
        Place::Scenario(run) => Ok(run.format()),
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
            .map(|(setup, scenario)| setup.labels.format(&scenario))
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

fn listed(file: &str, mistakes: &[ParseError]) -> String {
    let mut lines: Vec<_> = mistakes.iter().map(|mistake| format!("{file}:{mistake}")).collect();
    if mistakes.len() == MAX_MISTAKES {
        lines.push(format!("{file}: these are the first {MAX_MISTAKES} mistakes"));
    }
    lines.join("\n")
}

/// Returns advice if a name that is no file is the name of a scenario that comes with the page.
fn shipped(name: &str) -> String {
    match scenarios::find(name) {
        Some(_) if !Path::new(name).exists() => format!("; to use the scenario of this name, write '#demo={name}'"),
        _ => String::new(),
    }
}
