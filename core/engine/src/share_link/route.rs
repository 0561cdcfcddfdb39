//! Every form of the page's URLs, as one value that is parsed and printed here and nowhere else.
//!
//! A route is only syntax. It holds names, texts and moves without looking them up, so parsing one needs no code of the
//! course, the game or the exams.
//!
//! A new place or dialog with a URL needs a variant of `Place` or `Overlay`, its form in `Route::of_page` or
//! `OVERLAYS`, and a control in `tests/e2e/url-walk.test.mjs`.

#[cfg(test)]
mod tests;

use alloc::boxed::Box;
use alloc::string::{String, ToString};
use alloc::sync::Arc;
use core::fmt;

use raft_core::Time;
use raft_sim_scenario::document::DocumentKind;
use raft_sim_scenario::{Scenario, characters, parse_time};

use super::exam::{EXAM_LINK, SHEET_LINK, from_hex, to_hex};
use super::{LinkError, LinkForm, MAX_LINK, SOLVED_LINK, Source, View, short};

/// The highest event number that a link can open without the event's time. The number in a link is untrusted, and
/// otherwise its time bounds the work.
pub const MAX_LINKED_EVENT: u64 = 100_000;

/// The content of a URL of the page. It prints as the fragment, with its `#`.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Route {
    /// The run, lesson or level.
    pub place: Place,
    /// The moment of a run, and the other released options: `&at=1.2s`.
    pub view: View,
    /// The wrong rule of a lesson that is being tried: `&try=deputy`. The stop is then one of its detour.
    pub detour: Option<String>,
    /// The stop of a lesson or a story, from 1: `&stop=3`. The page checks it, because it depends on the text.
    pub stop: Option<String>,
    /// The diagram of a story in the viewer, unless it is the story's own: `&diagram=sequence`.
    pub diagram: Option<Diagram>,
    /// The moves in a level: `&moves=t1s12`.
    pub moves: Option<String>,
    /// The layout around a run: `&in=exercise`. A share link leaves it to the page.
    pub frame: Option<Frame>,
    /// The scenario of the library from which a changed run began: `&of=majority`.
    pub library_scenario: Option<String>,
    /// The trial from which a changed run began: `&trial=batch`.
    pub trial: Option<String>,
    /// The name of the answer beside the run: `&answer=NAME`.
    pub answer: Option<String>,
    /// The rule that the user has typed in "Write Raft", also an unfinished one: `&rule=HEX`.
    pub typed_rule: Option<String>,
    /// True if the user's program ran on the servers: `&program=missing`. No URL contains a program.
    pub needs_program: bool,
    /// The id under which this browser has saved the story: `&story=ID`. A share link has none.
    pub saved_story: Option<String>,
    /// The place that the user left to experiment: `&back=lesson:copies~stop:3`. It has no way back of its own.
    pub back: Option<Box<Route>>,
    /// The time up to which a comparison measures its runs, if that is after the view's moment: `&until=30s`.
    pub compared_until: Option<Time>,
    /// The dialog in front of the place: `&dialog=teach`, or only `#teach` in front of [`Place::Start`].
    pub overlay: Option<Overlay>,
}

/// The main part of a route.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub enum Place {
    /// No fragment: the home page, or the sandbox in an embed.
    #[default]
    Start,
    /// `#home`: the home page.
    Home,
    /// `#sandbox` or `#tools`: the sandbox.
    FreePlay,
    /// `#library`: the first page of the library, or with a name such as `#library=snapshots`, a topic.
    Library(String),
    /// `#whiteboard` or `#board`: an empty whiteboard, or with a name such as `#board=figure-7`, a template.
    Board(String),
    /// `#s2.…`: a scenario. One that is too long for this form prints as its [`Place::Text`].
    Scenario(Arc<Scenario>),
    /// `#s1.…` or `#text=…`: the unchecked text of a scenario, a lesson or a level. The last two print as `#s2.…` if
    /// that form restores their text.
    Text(String),
    /// `#demo=NAME`: a scenario of the library.
    Demo(String),
    /// `#trial=NAME`: a trial of *Try this*, before its change.
    Trial(String),
    /// `#src=URL`: a file. Its URL can have any parameters, so only a [`View`] and a stop can follow.
    Src(String),
    /// `#lesson=NAME`: a lesson of the course, by its name or an earlier number.
    Lesson(String),
    /// `#level=NAME`: a level of the game, by its name or number.
    Level(String),
    /// `#large=ID`: a text that is too large for a URL, and stays in its tab.
    Large(String),
    /// `#recording=ID`: a run from the user's log file, which never enters a URL.
    Recording(String),
}

/// The layout around a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Frame {
    /// The home page.
    Home,
    /// All tools.
    Tools,
    /// The task of an exercise.
    Exercise,
    /// The answer to a question.
    Answer,
    /// The whiteboard.
    Board,
}

/// The picture with which the viewer tells a story.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Diagram {
    /// The servers with their messages.
    Cluster,
    /// The diagram of the roles.
    Roles,
    /// The sequence diagram.
    Sequence,
}

/// A dialog that is a place of its own. One with a text holds its whole fragment, and the route has no other part.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Overlay {
    /// The released form of [`Place::Library`] in front of a run.
    Library,
    /// The map of the game.
    Map,
    /// The released form of the library's topic "Running a cluster".
    Problems,
    /// The tasks of an instructor.
    Teach,
    /// The check of server logs, without the logs.
    ServerLogs,
    /// The grading of homework, without the class list.
    Grade,
    /// The instructor's exam in this browser. Its seed stays out of the URL, because people share URLs.
    MakeExam,
    /// The grading of an exam, without the class list.
    GradeExam,
    /// "Test yourself". The questions stay out of the URL, so each student gets other ones.
    Practice,
    /// The comparison of two clusters that differ in one setting. [`View::compare`] names the setting.
    CompareSettings,
    /// The comparison with another branch. A URL contains no branch, but a scenario of the library can have a fix.
    CompareBranch,
    /// The comparison of the user's program with the built-in Raft.
    CompareProgram,
    /// The comparison of the open run with and without its bugs and edited rules.
    CompareRules,
    /// The three replication modes side by side.
    CompareModes(Workload),
    /// `#solved=…`: the map with a player's solutions.
    Solved(String),
    /// `#exam=…`: an exam with its key.
    Exam(String),
    /// `#sheet=…`: the questions of a student.
    Sheet(String),
    /// `#logs=…`: "Could these logs exist?".
    PossibleLogs(String),
}

/// The writes with which the replication modes are compared.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Workload {
    /// One entry in each message.
    SingleWrites,
    /// Several entries in each message.
    Batches,
    /// Entries that occupy a link for longer than an election timeout.
    LargeEntries,
    /// A follower that returns and needs a snapshot.
    Snapshot,
}

/// The values of `&in=`. A frame prints as its first name, which every release can read.
const FRAMES: &[(&str, Frame)] = &[
    ("home", Frame::Home),
    ("tools", Frame::Tools),
    ("sandbox", Frame::Tools),
    ("exercise", Frame::Exercise),
    ("answer", Frame::Answer),
    ("board", Frame::Board),
    ("whiteboard", Frame::Board),
];

const DIAGRAMS: &[(&str, Diagram)] =
    &[("cluster", Diagram::Cluster), ("roles", Diagram::Roles), ("sequence", Diagram::Sequence)];

const OVERLAYS: &[(&str, Overlay)] = &[
    ("library", Overlay::Library),
    ("play", Overlay::Map),
    ("problems", Overlay::Problems),
    ("teach", Overlay::Teach),
    ("server-logs", Overlay::ServerLogs),
    ("grade", Overlay::Grade),
    ("make-exam", Overlay::MakeExam),
    ("grade-exam", Overlay::GradeExam),
    ("practice", Overlay::Practice),
    ("compare-settings", Overlay::CompareSettings),
    ("compare-branch", Overlay::CompareBranch),
    ("compare-program", Overlay::CompareProgram),
    ("compare-rules", Overlay::CompareRules),
    ("modes", Overlay::CompareModes(Workload::SingleWrites)),
    ("modes-batches", Overlay::CompareModes(Workload::Batches)),
    ("modes-large-entries", Overlay::CompareModes(Workload::LargeEntries)),
    ("modes-snapshot", Overlay::CompareModes(Workload::Snapshot)),
];

/// The parts that follow a [`View`], in their order, each with an example.
pub(super) const PARTS: [(&str, &str); 14] = [
    ("try", "deputy"),
    ("stop", "3"),
    ("diagram", "sequence"),
    ("moves", "t1s12"),
    ("in", "tools"),
    ("of", "majority"),
    ("trial", "batch"),
    ("answer", "about"),
    ("rule", "74727565"),
    ("program", "missing"),
    ("story", "1f3a"),
    ("back", "lesson:copies~stop:3"),
    ("until", "30s"),
    ("dialog", "teach"),
];

impl Place {
    fn of_source(source: Source) -> Place {
        match source {
            Source::Scenario(scenario, _) => Place::Scenario(scenario.into()),
            Source::Demo(name) => Place::Demo(name),
            Source::Src(url) => Place::Src(url),
        }
    }

    /// Returns the place for the text in `#s2.…`.
    fn of_unpacked(text: &str) -> Result<Place, LinkError> {
        if DocumentKind::of(text) != DocumentKind::Scenario {
            return Ok(Place::Text(short::with_usual_times(text)));
        }
        let parsed = raft_sim_scenario::parse(text).map_err(LinkError::Scenario)?;
        Ok(Place::Scenario(parsed.scenario.into()))
    }
}

impl From<Place> for Route {
    fn from(place: Place) -> Route {
        Route { place, ..Route::default() }
    }
}

impl From<Overlay> for Route {
    fn from(overlay: Overlay) -> Route {
        Route { overlay: Some(overlay), ..Route::default() }
    }
}

impl Route {
    /// Reads a URL or its fragment, also after a chat or mail tool has changed it.
    pub fn parse(url: &str) -> Result<Route, LinkError> {
        let fragment = super::fragment_of(url.trim_matches(super::is_blank));
        let result = Route::of_fragment(fragment, url);

        // A tool may have encoded the whole fragment again.
        if let Err(LinkError::Unknown(_)) = result
            && let Some(decoded) = super::percent_decode(fragment)
        {
            return Route::of_fragment(&decoded, url);
        }
        result
    }

    fn of_fragment(fragment: &str, url: &str) -> Result<Route, LinkError> {
        match super::form_of(fragment) {
            Ok(_) if url.len() > MAX_LINK => Err(LinkError::TooLong),
            Ok((form, rest)) => Route::of_run(form, rest),
            Err(LinkError::Empty) => Ok(Route::default()),
            // Without a `#`, "play" is a word and not a link.
            Err(error) if !has_hash_sign(url) => Err(error),
            Err(error) => Route::of_page(fragment).unwrap_or(Err(error)),
        }
    }

    /// Returns true if a text is meant as a link to some place, even a damaged one.
    pub fn is_link(text: &str) -> bool {
        match Route::parse(text) {
            Ok(route) => route != Route::default(),
            Err(LinkError::Unknown(_)) => false,
            // "demo" and "s3.raft" only begin like links.
            Err(_) => has_hash_sign(text) || super::form_of(text).is_ok(),
        }
    }

    /// Reads one of the forms of a share link.
    fn of_run(form: LinkForm, rest: &str) -> Result<Route, LinkError> {
        let route = |place: Place, view: View, parts: &str| Route { view, ..place.into() }.with_parts(parts);
        match form {
            LinkForm::Short => {
                let (text, view) = super::read_packed(rest, short::unpack)?;
                route(Place::of_unpacked(&text)?, view, rest)
            }
            LinkForm::Deflated => {
                let (text, view) = super::read_packed(rest, super::inflate)?;
                route(Place::Text(text), view, rest)
            }
            LinkForm::Demo => {
                let link = super::read_demo(rest)?;
                route(Place::of_source(link.source), link.view, rest)
            }
            LinkForm::Src => {
                let (file, stop) = rest.split_at(end_of_src(rest));
                let link = super::read_src(file)?;
                route(Place::of_source(link.source), link.view, stop)
            }
            LinkForm::Text => {
                let (text_and_view, parts) = split_text(rest);
                let (text, view) = super::read_text(&text_and_view)?;
                route(Place::Text(text), view, &parts)
            }
        }
    }

    /// Reads the other forms. Returns `None` for an unknown one.
    fn of_page(fragment: &str) -> Option<Result<Route, LinkError>> {
        let (head, rest) = fragment.split_at(first_word(fragment).len());
        if let Some(value) = rest.strip_prefix('=') {
            return Route::of_page_with_value(fragment, value);
        }

        // Only parts or punctuation can follow a form such as `#home`.
        if !rest.starts_with('&') && rest.contains(|c: char| c.is_ascii_alphanumeric()) {
            return None;
        }
        Some(match head {
            "home" => Route::with_view(Place::Home, rest),
            "sandbox" | "tools" => Route::with_view(Place::FreePlay, rest),
            "library" => Route::from(Place::Library(String::new())).with_parts(rest),
            "whiteboard" | "board" => Route::with_view(Place::Board(String::new()), rest),
            _ => Ok(value_in(OVERLAYS, head)?.into()),
        })
    }

    /// Reads a form such as `#lesson=NAME`. `value` is the rest of the fragment after the `=`.
    fn of_page_with_value(fragment: &str, value: &str) -> Option<Result<Route, LinkError>> {
        let whole = ["#", fragment].concat();
        let prefix = &whole[..whole.len() - value.len()];
        let name = first_word(value).to_string();
        let parts = value.split(char::is_whitespace).next().unwrap_or_default();

        Some(match prefix {
            "#lesson=" => Route::from(Place::Lesson(name)).with_parts(parts),
            "#level=" => Route::from(Place::Level(name)).with_parts(parts),
            "#library=" => Route::from(Place::Library(name)).with_parts(parts),
            "#whiteboard=" | "#board=" => Route::with_view(Place::Board(name), parts),
            "#trial=" => Route::with_view(Place::Trial(name), parts),
            "#large=" => Route::with_view(Place::Large(name), parts),
            "#recording=" => Route::with_view(Place::Recording(name), parts),
            SOLVED_LINK => Ok(Overlay::Solved(whole).into()),
            EXAM_LINK => Ok(Overlay::Exam(whole).into()),
            SHEET_LINK => Ok(Overlay::Sheet(whole).into()),
            "#logs=" => Ok(Overlay::PossibleLogs(whole).into()),
            _ => return None,
        })
    }

    fn with_view(place: Place, parts: &str) -> Result<Route, LinkError> {
        let (_, view) = super::read_payload_and_view(parts)?;
        Route { place, view, ..Route::default() }.with_parts(parts)
    }

    /// Reads the parts after the first `&`. Ignores unknown names, which can belong to a later version.
    fn with_parts(mut self, parts: &str) -> Result<Route, LinkError> {
        for part in super::cleaned(parts).split('&').skip(1) {
            let part = part.strip_prefix("amp;").unwrap_or(part);
            let (name, value) = part.split_once('=').unwrap_or((part, ""));
            let invalid = || LinkError::View { name: name.into(), found: characters::shown(value) };

            match name {
                "try" => self.detour = Some(first_word(value).into()),
                "stop" => self.stop = Some(first_word(value).into()),
                "diagram" => self.diagram = Some(value_in(DIAGRAMS, first_word(value)).ok_or_else(invalid)?),
                "moves" => self.moves = Some(first_word(value).into()),
                "in" => self.frame = Some(value_in(FRAMES, value).ok_or_else(invalid)?),
                "of" => self.library_scenario = Some(value.into()),
                "trial" => self.trial = Some(first_word(value).into()),
                "answer" => self.answer = Some(value.into()),
                "rule" => self.typed_rule = Some(from_hex(value).map_err(|_| invalid())?),
                "program" => self.needs_program = true,
                "story" => self.saved_story = Some(first_word(value).into()),
                // `back` holds a route with `:` for `=` and `~` for `&`. It must not contain another `back`, even an
                // encoded one, because each level of nesting would unpack another scenario.
                "back" if value.contains(['%', '=']) || value.contains("back:") => return Err(invalid()),
                "back" => {
                    let fragment = ["#", value].concat().replace(':', "=").replace('~', "&");
                    self.back = Some(Box::new(Route::parse(&fragment).map_err(|_| invalid())?));
                }
                "until" => self.compared_until = Some(parse_time(value).ok_or_else(invalid)?),
                "dialog" => self.overlay = Some(value_in(OVERLAYS, value).ok_or_else(invalid)?),
                _ => {}
            }
        }
        Ok(self)
    }
}

impl fmt::Display for Route {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        use Overlay::{Exam, PossibleLogs, Sheet, Solved};
        if let Some(Solved(fragment) | Exam(fragment) | Sheet(fragment) | PossibleLogs(fragment)) = &self.overlay {
            return f.write_str(fragment);
        }

        let overlay = name_in(OVERLAYS, self.overlay.as_ref());
        match &self.place {
            Place::Start => return overlay.map_or(Ok(()), |name| write!(f, "#{name}")),
            Place::Src(url) => {
                write!(f, "#src={}{}", super::percent_encode(url), self.view)?;
                return self.stop.iter().try_for_each(|stop| write!(f, "&stop={stop}"));
            }
            Place::Home => f.write_str("#home"),
            Place::FreePlay => f.write_str("#tools"),
            Place::Library(name) if name.is_empty() => f.write_str("#library"),
            Place::Library(name) => write!(f, "#library={name}"),
            Place::Board(name) if name.is_empty() => f.write_str("#board"),
            Place::Board(name) => write!(f, "#board={name}"),
            Place::Scenario(run) => f.write_str(&super::shortened(&raft_sim_scenario::format(run))),
            // The text of a scenario would come back without its comments.
            Place::Text(text) if DocumentKind::of(text) != DocumentKind::Scenario && short::can_restore(text) => {
                f.write_str(&super::shortened(text))
            }
            Place::Text(text) => f.write_str(&super::deflated(text)),
            Place::Demo(name) => write!(f, "#demo={name}"),
            Place::Trial(name) => write!(f, "#trial={name}"),
            Place::Lesson(name) => write!(f, "#lesson={name}"),
            Place::Level(name) => write!(f, "#level={name}"),
            Place::Large(id) => write!(f, "#large={id}"),
            Place::Recording(id) => write!(f, "#recording={id}"),
        }?;

        self.view.fmt(f)?;
        self.write_parts(f, overlay)
    }
}

impl Route {
    fn write_parts(&self, f: &mut fmt::Formatter<'_>, overlay: Option<&str>) -> fmt::Result {
        let rule = self.typed_rule.as_deref().map(to_hex);
        // Released readers decode `%26` before they split a link, and would take the inner moment for the outer one.
        let back = self.back.as_ref().map(|back| back.to_string().replace('#', "").replace('=', ":").replace('&', "~"));
        let until = self.compared_until.map(|time| time.to_string());

        // In the order of `PARTS`.
        let values = [
            self.detour.as_deref(),
            self.stop.as_deref(),
            name_in(DIAGRAMS, self.diagram.as_ref()),
            self.moves.as_deref(),
            name_in(FRAMES, self.frame.as_ref()),
            self.library_scenario.as_deref(),
            self.trial.as_deref(),
            self.answer.as_deref(),
            rule.as_deref(),
            self.needs_program.then_some("missing"),
            self.saved_story.as_deref(),
            back.as_deref(),
            until.as_deref(),
            overlay,
        ];
        for ((name, _), value) in PARTS.iter().zip(values) {
            if let Some(value) = value {
                write!(f, "&{name}={value}")?;
            }
        }
        Ok(())
    }
}

fn has_hash_sign(url: &str) -> bool {
    url.contains('#') || url.contains("%23")
}

fn value_in<T: Clone>(table: &[(&str, T)], name: &str) -> Option<T> {
    table.iter().find(|(known, _)| *known == name).map(|(_, value)| value.clone())
}

fn name_in<T: PartialEq>(table: &[(&'static str, T)], value: Option<&T>) -> Option<&'static str> {
    table.iter().find(|(_, known)| Some(known) == value).map(|(name, _)| *name)
}

/// Returns the letters, digits and hyphens at the start of a text.
fn first_word(text: &str) -> &str {
    &text[..text.find(|c: char| !c.is_ascii_alphanumeric() && c != '-').unwrap_or(text.len())]
}

/// Returns the length of `src=` with its view. After a `?`, a `&stop=` is a parameter of the file's own URL.
fn end_of_src(rest: &str) -> usize {
    match rest.rsplit_once("&stop=") {
        Some((file, stop)) if !file.contains('?') && first_word(stop) == stop => file.len(),
        _ => rest.len(),
    }
}

/// Separates `text=` with its view from the other parts. The text can contain `&`, so all parts are found from the end.
fn split_text(mut rest: &str) -> (String, String) {
    let mut view = String::new();
    let mut others = String::new();
    while let Some((before, part)) = rest.rsplit_once('&')
        && let Some((name, value)) = part.strip_prefix("amp;").unwrap_or(part).split_once('=')
    {
        let group = if super::is_view_part(name) {
            &mut view
        } else if PARTS.iter().any(|(known, _)| *known == name) && first_word(value) == value {
            &mut others
        } else {
            break;
        };
        group.insert_str(0, &rest[before.len()..]);
        rest = before;
    }
    ([rest, &view].concat(), others)
}
