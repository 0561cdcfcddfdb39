//! Every stop of the library and the course, as the page shows it.

use std::sync::Arc;

use raft_library::scenarios::{BROKEN, FIXES, SHIPPED};
use raft_sim::explain::storyboard::{Storyboard, Walk};
use raft_sim::scenario::labels::NO_LABELS;
use raft_sim::scenario::{Quiz, parse};
use raft_sim::world::World;
use raft_sim::world::event_log::Record;
use raft_sim_classroom::lesson::{LessonScript, LessonStop};
use raft_sim_picture::extent::Extent;
use raft_sim_picture::mentions::{Mention, stressed};
use raft_sim_picture::stop::{StopPicture, Surface};
use raft_sim_picture::{Arrangement, Moment, View};

use crate::tidy::files;

/// A stop with all that its picture needs.
pub struct ShownStop<'a> {
    /// `demo=figure-8`, `lesson=deaf-leader`, or `lesson=deaf-leader/watchdog` for a detour.
    pub name: &'a str,
    /// From 1.
    pub number: usize,
    /// Its text, followed by its question.
    pub caption: String,
    /// The answers that its question offers.
    pub answers: Vec<String>,
    pub world: &'a World,
    /// All records of the run so far.
    pub records: &'a [Record],
    pub moment: Moment<'a>,
    is_chapter: bool,
    picture: StopPicture<'a>,
}

impl ShownStop<'_> {
    /// Returns the page's view for a picture of this size.
    pub fn view(&self, (width, height): (f64, f64)) -> View<'_> {
        let mut view = self.picture.view(&self.moment, Surface::Viewer, (width, height));
        view.is_phone = width < 400.0;
        view.has_wide_lane = !self.is_chapter;
        view.has_idle_clients = self.is_chapter;
        view
    }
}

/// Visits the stops of each story and chapter whose name is wanted. A chapter includes its detours.
pub fn visit_stops(is_wanted: &dyn Fn(&str) -> bool, visit: &mut dyn FnMut(&ShownStop<'_>)) {
    for shipped in SHIPPED.iter().chain(BROKEN).chain(FIXES) {
        let name = format!("demo={}", shipped.name);
        if is_wanted(&name) {
            visit_story(&name, shipped.text, visit);
        }
    }
    for (path, text) in files("www/course/lessons", &[".raft"]) {
        let name = format!("lesson={}", path.rsplit('/').next().unwrap().trim_end_matches(".raft"));
        if is_wanted(&name) {
            visit_chapter(&name, &LessonScript::read(&text).unwrap(), visit);
        }
    }
}

/// Visits the stops of one story.
pub fn visit_story(name: &str, text: &str, visit: &mut dyn FnMut(&ShownStop<'_>)) {
    let board = Storyboard::of(&Arc::new(parse(text).unwrap().scenario));
    assert_eq!(board.end.unmet_choices(), [], "{name}");
    let story = board.beginning.story();
    let arrangement = Surface::Viewer.arrangement(story, name.starts_with("demo="));
    let mut extent = Extent::default();
    let mut final_index = 0;
    let mut scout = board.beginning.clone();
    extent.include(story, scout.world());
    while let Some(step) = scout.next() {
        let is_station = step.stop.is_some() || scout.ending().is_some();
        if is_station || step.line.is_some() {
            scout.reserve_room(&mut extent);
        }
        if is_station {
            final_index = scout.world().servers().iter().map(|it| it.log().last_index().0).fold(final_index, u64::max);
        }
    }
    extent.finish(scout.world());
    let mut records = Vec::new();
    for (stop, number) in board.stops.iter().zip(1..) {
        records.extend(stop.moves.iter().flat_map(|step| step.records.clone()));
        let question = stop.text.question.as_ref();
        let caption = with_question(&stop.text.texts.join(" "), question);
        let mut moment = stop.at.moment();
        moment.clients.retain(|client| board.end.world().client(client.id).is_some_and(|it| it.last_call().is_some()));
        if question.is_some() {
            moment.hide_verdicts();
        }
        visit(&ShownStop {
            name,
            number,
            answers: answers(question),
            caption,
            world: stop.at.world(),
            records: &records,
            moment,
            is_chapter: false,
            picture: StopPicture { extent, final_index, ..stop.at.stop_picture(arrangement, String::from) },
        });
    }
}

/// Visits the stops of one chapter, and then those of its detours with their control runs.
pub fn visit_chapter(name: &str, script: &LessonScript, visit: &mut dyn FnMut(&ShownStop<'_>)) {
    assert_eq!(script.false_claims(), [], "{name}");
    visit_lesson_stops(name, script.stops(), visit);
    for (_, detour) in script.detours() {
        visit_lesson_stops(&format!("{name}/{}", detour.name), detour.stops(), visit);
    }
}

fn visit_lesson_stops(name: &str, stops: &[LessonStop], visit: &mut dyn FnMut(&ShownStop<'_>)) {
    for (stop, number) in stops.iter().zip(1..) {
        let mut walk = Walk::from_start(&Arc::new(stop.run.scenario().clone())).endless();
        let mut records = Vec::new();
        while walk.event() != Some(stop.event) {
            records.extend(walk.next().unwrap().records);
        }
        let mut moment = stop.run.moment(walk.world(), &records);
        moment.sites = &stop.run.scenario().sites;
        if stop.question.is_some() {
            moment.hide_verdicts();
        }
        let caption = with_question(&stop.text, stop.question.as_ref());
        let mut mentions = stressed(&caption);
        if !mentions.is_empty() && !mentions.iter().any(|it| matches!(it, Mention::Value(_) | Mention::Entries(..))) {
            mentions.push(Mention::Entries(1, u64::MAX, None));
        }
        visit(&ShownStop {
            name,
            number,
            caption,
            world: walk.world(),
            records: &records,
            moment,
            is_chapter: true,
            answers: answers(stop.question.as_ref()),
            picture: StopPicture {
                arrangement: Arrangement::Rows,
                labels: &NO_LABELS,
                is_drawn: false,
                has_open_question: stop.question.is_some(),
                mentions,
                named: stop.run.named_entries(walk.world()).to_vec(),
                extent: stop.run.extent(),
                final_index: stop.run.longest_log(),
                translate: String::from,
            },
        });
    }
}

fn answers(question: Option<&Quiz>) -> Vec<String> {
    question.iter().flat_map(|quiz| quiz.answers.listed()).map(|answer| answer.text.clone()).collect()
}

fn with_question(text: &str, question: Option<&Quiz>) -> String {
    format!("{text} {}", question.map_or("", |quiz| &quiz.question)).trim().into()
}
