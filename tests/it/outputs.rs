//! Writes what the simulator says and draws to the folder `OUTPUTS`, so that `diff -r` can compare two versions of
//! the code. CONTRIBUTING.md has the commands.

use std::fmt::{Debug, Display};
use std::fs::{self, File};
use std::io::{BufWriter, Write};
use std::path::Path;
use std::sync::Arc;

use raft_core::Time;
use raft_sim::explain::export::{self, Excerpt, Until};
use raft_sim::explain::inspect::{self, Subject};
use raft_sim::explain::storyboard::{Storyboard, Walk};
use raft_sim::explain::why::{Answer, Question};
use raft_sim::explain::{exchange, figure_2, situation};
use raft_sim::explore::Chance;
use raft_sim::formats::{exam_files, share_link, slides};
use raft_sim::possible_logs::exam::Exam;
use raft_sim::scenario::document::Document;
use raft_sim::scenario::{Scenario, complete, highlighting};
use raft_sim::timeline::Timeline;
use raft_sim_picture::mechanisms::MechanismSet;
use raft_sim_picture::stop::Surface;
use raft_sim_picture::{Moment, View, description, picture, svg};

use crate::picture::runs;
use crate::picture::views::{Choices, SIZES};
use crate::tidy;

const RANDOM_RUNS: u64 = 60;
const MOMENTS_PER_RUN: u64 = 6;
const MAX_EVENTS: usize = 20_000;

#[test]
#[ignore = "a tool: it only writes files, and needs OUTPUTS=FOLDER"]
fn write_outputs() {
    let Some(folder) = std::env::var_os("OUTPUTS") else { return };
    let folder = tidy::root().join(folder);

    for source in ["core/library", "www/course", "tests/stories"] {
        for (path, text) in tidy::files(source, &[".raft"]) {
            let mut out = Output::create(&folder, &path);
            write_typos(&text, &mut out);
            for run in Document::read(&text).unwrap().runs() {
                write_run(&Arc::new(run.scenario.clone()), &mut out);
            }
        }
    }

    for seed in 0..RANDOM_RUNS {
        write_run(&Arc::new(runs::random(seed)), &mut Output::create(&folder, &format!("random/{seed}")));
    }

    let mut out = Output::create(&folder, "exams");
    for edition in ["", "2."] {
        for level in ["easy", "medium", "hard"] {
            let exam = Exam::read(&format!("#exam={edition}mixed.{level}.30.4711")).unwrap();
            out.text("key", exam_files::key_page(&exam, &exam.sheet(1), ""));
        }
    }
}

struct Output(BufWriter<File>);

impl Output {
    fn create(folder: &Path, name: &str) -> Output {
        let path = folder.join(name).with_extension("txt");
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        Output(BufWriter::new(File::create(path).unwrap()))
    }

    fn text(&mut self, label: &str, text: impl Display) {
        writeln!(self.0, "== {label}\n{text}").unwrap();
    }

    fn value(&mut self, label: &str, value: impl Debug) {
        self.text(label, format_args!("{value:?}"));
    }

    fn picture(&mut self, moment: &Moment<'_>, view: &View<'_>) {
        self.text("picture", svg::elements(&picture(moment, view)));
    }
}

/// Writes the editor's advice for a text that lacks one random character.
fn write_typos(text: &str, out: &mut Output) {
    let offsets: Vec<usize> = text.char_indices().map(|(offset, _)| offset).collect();
    let mut chance = Chance::new(text.len() as u64);

    for _ in 0..30 {
        let offset = *chance.pick(&offsets);
        let mut mistyped = text.to_owned();
        mistyped.remove(offset);
        out.value("errors", Document::read(&mistyped).err());
        out.value("completion", complete(text, offset));
    }
    out.value("tokens", Vec::from_iter(text.lines().map(highlighting::tokens)));
}

fn write_run(story: &Arc<Scenario>, out: &mut Output) {
    out.text("scenario", raft_sim::scenario::format(story));
    out.text("link", share_link::encode(story, &share_link::View::default()));

    let board = Storyboard::of(story);
    for stop in &board.stops {
        write_stop(&stop.at, out);
    }
    if !board.stops.is_empty() {
        out.text("figure", export::figure(&board, &Vec::from_iter(&board.stops), String::from));
    }

    let end = board.end.world().now();
    write_exports(story, end, out);

    let mut timeline = Timeline::new(Scenario::clone(story));
    for number in 1..=MOMENTS_PER_RUN {
        timeline.seek(Time(end.0 * number / MOMENTS_PER_RUN));
        out.value("moment", (timeline.now(), timeline.run().world().digest()));
        write_pictures(&timeline, out);
        write_explanations(&timeline, out);
    }
}

fn write_stop(walk: &Walk, out: &mut Output) {
    let moment = walk.moment();
    let stop_picture = walk.stop_picture(Surface::Viewer.arrangement(walk.story(), true), String::from);
    for size in SIZES {
        let mut view = stop_picture.view(&moment, Surface::Viewer, size);
        view.is_phone = view.width < 400.0;
        out.picture(&moment, &view);
    }
    out.value("card", walk.card());
}

fn write_exports(story: &Arc<Scenario>, end: Time, out: &mut Output) {
    let Some(excerpt) = Excerpt::of_story(story, None, Until::End, MAX_EVENTS) else { return };
    for format in [export::transcript, export::mermaid, export::plantuml] {
        out.text("events", format(&excerpt, true));
    }
    for format in [export::json, export::shiviz, export::space_time, export::log, export::history, export::metrics] {
        out.text("export", format(&excerpt));
    }
    out.text("animation", export::moving_rows(&excerpt, 1));
    out.text("report", export::report(story, Until::End, MAX_EVENTS, "en", String::from));

    let mut deck = slides::Deck::new(String::from);
    deck.add_run(story, end, "");
    out.value("slides", deck.slides());
}

fn write_pictures(timeline: &Timeline, out: &mut Output) {
    let world = timeline.run().world();
    let mut moment = Moment::of(world, timeline.records());
    moment.sites = &timeline.scenario().sites;
    moment.show_mechanisms(world, timeline.records(), MechanismSet::of_text(timeline.scenario()));

    let mut chance = Chance::new(world.digest());
    for size in SIZES {
        out.picture(&moment, &Choices::random(&mut chance, &moment, size).view());
    }
    out.value("description", (description::in_words(&moment), description::mechanisms_in_words(&moment)));
}

fn write_explanations(timeline: &Timeline, out: &mut Output) {
    let world = timeline.run().world();
    out.text("caption", situation::caption(timeline.run(), timeline.records().iter().rev()).text);

    let mut questions = vec![Question::NoLeader];
    questions.extend(world.clients().iter().map(|client| Question::Waits(client.id, None)));
    for server in world.servers() {
        let index = server.log().last_index();
        questions.extend([Question::NotLeader(server.id), Question::NotKnown(server.id, index)]);
        questions.push(Question::NotCommitted(index));
    }
    for question in questions {
        out.value("facts", Answer::to(question, world, timeline.records()));
        out.value("reason", inspect::answer(question, timeline).map(|reason| (reason.text(), reason.section)));
        out.value("history", inspect::explain(Subject::of(question, world), timeline).history);
    }

    for flight in world.flights().into_iter().take(3) {
        out.value("message", figure_2::on_arrival(world, flight));
        let leg = exchange::follow(timeline, exchange::Followed::new(flight.id, world.events()));
        out.value("exchange", leg.map(|leg| (leg.fate, leg.ended, leg.next)));
    }
}
