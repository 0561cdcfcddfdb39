//! The commands of an embedding page. The messages are untrusted: they are parsed completely before anything happens.
//!
//! `docs/embed-reference.md` has the table of commands. [`super::post_message`] receives the messages and executes
//! the commands. The parser reads a message through `field`, which looks a field up by its name, so it needs no
//! browser.

use raft_core::Time;
use raft_sim_picture::geometry::bounded;
use raft_sim_scenario::MAX_BYTES;

use crate::state::place::activity::stop_position;
use crate::state::playback::Pace;

#[cfg(test)]
mod tests;

/// A field of a message.
#[derive(Clone, PartialEq, Debug)]
pub enum Field {
    /// The field is missing.
    Missing,
    /// A number.
    Number(f64),
    /// A text.
    Text(String),
    /// Any other value.
    Other,
}

/// A command of an embedding page.
#[derive(Clone, PartialEq, Debug)]
pub enum Request {
    /// Open the text of a scenario.
    LoadText(String),
    /// Open a link.
    LoadLink(String),
    /// Play.
    Play,
    /// Pause.
    Pause,
    /// Go to the next stop.
    Next,
    /// Go to the previous stop.
    Back,
    /// Go to a position of the story.
    GoToStop(usize),
    /// Go this many events forward, or back.
    Step(i64),
    /// Go to a time.
    Seek(Time),
    /// Change the speed.
    Speed(Pace),
    /// Change the colours to `light` or `dark`.
    Theme(String),
    /// Return the state of the run.
    State,
}

/// The types of messages that the page sends. [`kind`] ignores them, so that a reply never gets a reply.
pub const OUTGOING_TYPES: [&str; 7] = ["ready", "reply", "state", "current-stop", "event", "resize", "error"];

/// The maximum number of events in one step.
const MAX_STEPS: f64 = 4_000.0;

/// A round number below 2^53, up to which JavaScript represents each integer exactly.
const MAX_EXACT_INTEGER: f64 = 9e15;

/// Returns the type of a message, if it is a command of this protocol in its first version.
pub fn kind(field: &dyn Fn(&str) -> Field) -> Option<String> {
    if field("raftPlayground") != Field::Number(1.0) {
        return None;
    }
    match field("type") {
        Field::Text(kind) if !OUTGOING_TYPES.contains(&kind.as_str()) => Some(kind),
        _ => None,
    }
}

/// Parses a command. The error describes the mistake.
pub fn read(kind: &str, field: &dyn Fn(&str) -> Field) -> Result<Request, String> {
    match kind {
        "load" => load(field),
        "play" => Ok(Request::Play),
        "pause" => Ok(Request::Pause),
        "next" => Ok(Request::Next),
        "back" => Ok(Request::Back),
        "go-to-stop" => {
            let position =
                position(&field("stop")).ok_or("go-to-stop: stop must be a number, such as 4, or \"end\"")?;
            Ok(Request::GoToStop(position))
        }
        "step" => match field("n") {
            Field::Missing => Ok(Request::Step(1)),
            n => {
                let n = integer(&n).ok_or("step: n must be a whole number")?;
                Ok(Request::Step(bounded(n, -MAX_STEPS, MAX_STEPS) as i64))
            }
        },
        "seek" => {
            let t =
                integer(&field("t")).filter(|t| *t >= 0.0).ok_or("seek: t must be whole microseconds, 0 or more")?;
            Ok(Request::Seek(Time(t as u64)))
        }
        "speed" => {
            let pace = if let Field::Number(value) = field("value") { Pace::from_number(value) } else { None };
            Ok(Request::Speed(pace.ok_or("speed: value must be a positive number, such as 0.05")?))
        }
        "theme" => match field("value") {
            Field::Text(name) if name == "light" || name == "dark" => Ok(Request::Theme(name)),
            _ => Err("theme: value must be \"light\" or \"dark\"".into()),
        },
        "get-state" => Ok(Request::State),
        other => Err(format!("unknown command {other:.40}")),
    }
}

fn load(field: &dyn Fn(&str) -> Field) -> Result<Request, String> {
    match (field("text"), field("link")) {
        (Field::Text(text), _) if text.len() > MAX_BYTES => Err("load: the text is too long".into()),
        (Field::Text(text), _) => Ok(Request::LoadText(text)),
        (_, Field::Text(link)) => Ok(Request::LoadLink(link)),
        _ => Err("load: text or link is wanted".into()),
    }
}

/// Reads a stop, as a number or as the text that follows `&stop=` in a link.
fn position(field: &Field) -> Option<usize> {
    // Each stop takes some bytes of its scenario.
    const MAX_STOP: usize = MAX_BYTES;

    match field {
        Field::Text(name) => stop_position(name, MAX_STOP),
        _ => integer(field).filter(|stop| (0.0..=MAX_STOP as f64).contains(stop)).map(|stop| stop as usize),
    }
}

/// Returns a whole number that JavaScript represents exactly.
fn integer(field: &Field) -> Option<f64> {
    match *field {
        Field::Number(n) if n.is_finite() && n.fract() == 0.0 && n.abs() <= MAX_EXACT_INTEGER => Some(n),
        _ => None,
    }
}
