//! The fuzz targets: untrusted bytes, and the conditions that must hold for all of them. Each target returns a short
//! description of the result. An input with a new description is used for further inputs.

use std::sync::Arc;

use raft_core::Time;
use raft_sim::explain::narration;
use raft_sim::formats::foreign_traces;
use raft_sim::formats::share_link;
use raft_sim::formats::share_link::{Link, Source, View};
use raft_sim::scenario::{self, Scenario};
use raft_sim::world::event_log::Trace;
use raft_sim::world::run::Run;
use raft_web::embed::commands;
use raft_web::embed::commands::{Field, Request};
use raft_web::state::playback::Playback;
use serde_json::Value;

/// A target: its name, and what it does with bytes.
pub type Target = (&'static str, fn(&[u8]) -> String);

/// All of them.
pub const TARGETS: [Target; 5] = [("text", text), ("link", link), ("run", run), ("trace", trace), ("message", message)];

/// A text is read whole or refused whole; what was read is written and read again to the same.
pub fn text(bytes: &[u8]) -> String {
    let Ok(text) = core::str::from_utf8(bytes) else { return "no text".into() };
    match scenario::parse(text) {
        Ok(parsed) => {
            again(&parsed.scenario);
            format!("{} servers, {} steps", parsed.scenario.servers.len(), parsed.scenario.steps.len().min(8))
        }
        Err(error) => {
            let said = error.to_string();
            assert!(said.len() < 2_000, "an error of {} bytes", said.len());
            let mistakes = scenario::mistakes(text);
            assert_eq!(mistakes.first(), Some(&error), "the first mistake is the error");
            assert!(mistakes.len() <= scenario::MAX_MISTAKES);
            said
        }
    }
}

fn again(read: &Scenario) {
    let written = scenario::format(read);
    let second = scenario::parse(&written).expect("what was written can be read").scenario;
    assert_eq!(scenario::format(&second), written, "to write is to write the same");
}

/// A link is opened or refused; what a link holds can be given away again.
pub fn link(bytes: &[u8]) -> String {
    let Ok(text) = core::str::from_utf8(bytes) else { return "no text".into() };
    match share_link::decode(text) {
        Ok(Link { source: Source::Scenario(read, _), view }) => {
            let view = View { at: view.at, ..View::default() };
            let given = share_link::encode(&read, &view);
            if given.len() <= share_link::MAX_LINK {
                let opened = share_link::decode(&given).expect("what was given away can be opened");
                assert!(matches!(opened.source, Source::Scenario(same, _) if *same == *read), "and is the same");
            }
            "a scenario".into()
        }
        Ok(Link { source: Source::Demo(_), .. }) => "a name".into(),
        Ok(Link { source: Source::Src(address), .. }) => {
            assert!(address.len() <= share_link::MAX_SRC, "a long address");
            // As a browser reads it: what stands before the first colon is a scheme if it looks like one.
            let plain: String = address.chars().filter(|c| *c > ' ').collect();
            let scheme = plain.split_once(':').map_or("", |(scheme, _)| scheme);
            let is_one = scheme.starts_with(|c: char| c.is_ascii_alphabetic())
                && scheme.chars().all(|c| c.is_ascii_alphanumeric() || "+-.".contains(c));
            assert!(!is_one || scheme.eq_ignore_ascii_case("https"), "a scheme that is not https");
            "an address".into()
        }
        Err(error) => error.to_string(),
    }
}

/// The maximum number of events of an untrusted scenario.
const EVENTS: usize = 2_000;
const LASTS: Time = Time::seconds(60);

/// Parses and runs a scenario. No assertion of the core or the simulator may fail, with or without bugs.
pub fn run(bytes: &[u8]) -> String {
    let Ok(text) = core::str::from_utf8(bytes) else { return "no text".into() };
    let Ok(parsed) = scenario::parse(text) else { return "no scenario".into() };
    let mut trace = Trace::new();
    let mut run = Run::new(Arc::new(parsed.scenario), &mut trace);
    let through = run.advance(LASTS, EVENTS, &mut trace);
    // The digest reads all that can be seen of a world, and the story says all that happened.
    let world = run.world();
    world.digest();
    for record in trace.drain() {
        narration::line(&record);
    }
    let terms = world.servers().iter().filter_map(|server| server.view()).map(|view| view.term.0).max();
    format!(
        "{through} {} {} {} terms {} broken {}",
        run.is_over(),
        "s".repeat(run.steps_done().min(12)),
        "f".repeat(run.failures().len().min(3)),
        "t".repeat(terms.unwrap_or_default().min(9) as usize),
        "b".repeat(world.checker().violations().len().min(3)),
    )
}

/// Somebody's log is read and judged, or refused with its line; what was read can be walked through,
/// and comes out the same however it was cut up for reading.
pub fn trace(bytes: &[u8]) -> String {
    let Ok(text) = core::str::from_utf8(bytes) else { return "no text".into() };
    let whole = foreign_traces::check(text, None);
    let pieces = || {
        let mut reading = foreign_traces::Reading::new(text, None)?.to_replay();
        while !reading.go_on(3)? {}
        reading.end()
    };
    match (whole, pieces()) {
        (Ok(report), Ok((same, replay))) => {
            assert_eq!(report.findings, same.findings, "it is judged alike");
            for (steps, step) in replay.steps().iter().enumerate() {
                replay.said(step);
                if steps % 97 == 0 {
                    replay.after(steps);
                }
            }
            replay.after(replay.steps().len());
            let rules: Vec<&str> = report.findings.iter().map(|found| found.rule.name()).collect();
            format!("{} {} {}", report.format.name(), "s".repeat(report.servers.min(9)), rules.join(" "))
        }
        (Err(error), Err(same)) => {
            assert_eq!(error, same, "it is refused alike");
            assert!(error.what.len() < 2_000, "an error of {} bytes", error.what.len());
            error.to_string()
        }
        (whole, pieces) => panic!("read as a whole {}, in pieces {}", whole.is_ok(), pieces.is_ok()),
    }
}

/// A page full of messages does to a figure what its reader could, or gets an answer that says what is wrong.
/// One message a line, as JSON; what is no JSON is a text where a message should be.
pub fn message(bytes: &[u8]) -> String {
    let Ok(text) = core::str::from_utf8(bytes) else { return "no text".into() };
    let mut playback = Playback::new(Arc::new(scenario::parse(SMALL).expect("a scenario").scenario));
    let mut answers = Vec::new();
    for line in text.lines().take(MESSAGES) {
        let said = serde_json::from_str::<Value>(line).unwrap_or(Value::String(line.to_owned()));
        let field = |name: &str| match said.get(name) {
            None => Field::Missing,
            Some(Value::Number(number)) => number.as_f64().map_or(Field::Other, Field::Number),
            Some(Value::String(text)) => Field::Text(text.clone()),
            Some(_) => Field::Other,
        };
        let Some(kind) = commands::kind(&field) else { continue };
        let answer = match commands::read(&kind, &field) {
            Ok(request) => obey(&mut playback, request),
            Err(why) => {
                assert!(why.chars().count() < 100, "an error of {} letters", why.chars().count());
                why
            }
        };
        answers.push(answer);
        // A frame between two messages: what was asked for goes on.
        playback.tick(FRAME, || true);
        playback.world().digest();
    }
    answers.truncate(3);
    answers.join(", ")
}

/// The scenario that the messages act on.
const SMALL: &str = "raft 1\nservers 3\nseed 1\n\nat 1s write x=1\nat 2s crash leader\n";
/// The maximum number of messages per input.
const MESSAGES: usize = 12;
/// Microseconds of a frame.
const FRAME: u64 = 16_667;

/// Carries out a command as the page does, without its pictures.
fn obey(playback: &mut Playback, request: Request) -> String {
    match request {
        Request::LoadText(text) => match scenario::parse(&text) {
            Ok(parsed) => *playback = Playback::new(Arc::new(parsed.scenario)),
            Err(error) => return error.to_string(),
        },
        Request::LoadLink(link) => match share_link::decode(&link) {
            Ok(Link { source: Source::Scenario(scenario, _), .. }) => *playback = Playback::new(Arc::new(*scenario)),
            Ok(_) => return "elsewhere".into(),
            Err(error) => return error.to_string(),
        },
        Request::Play => playback.play(),
        Request::Pause => playback.pause(),
        Request::Step(events) => return format!("step {}", playback.step(events).min(1)),
        Request::Seek(to) => return format!("seek {}", playback.seek(to)),
        Request::Speed(pace) => playback.pace = Some(pace),
        // Stops need the viewer or a chapter, and a theme needs a page. None of them is open here.
        Request::State | Request::Next | Request::Back | Request::GoToStop(_) | Request::Theme(_) => {}
    }
    "done".into()
}
