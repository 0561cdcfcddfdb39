//! The report of a story or an observation: a web page with the texts of a run, and a picture at each stop and mark.

use alloc::format;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_engine::world::event_log::What;
use raft_sim_picture::slide::SlidePicture;
use raft_sim_scenario::characters::reads_right_to_left;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Answers, Scenario};

use super::Until;
use super::excerpt::title_of;
use super::quiz::{answer_at, choices};
use super::svg::{clock, escaped};
use crate::narration::line;
use crate::storyboard::{Ending, Move, StopText, Walk};

/// The maximum number of pictures. Later stops and marks have only their words.
const MAX_PICTURES: usize = 100;

const STYLE: &str = "body{font:16px/1.5 system-ui,sans-serif;max-width:60rem;margin:2rem auto;padding:0 1rem}\
    body>svg{display:block;max-width:100%;height:auto;margin:1rem 0}h2{margin-top:2.5rem}";

/// Returns the report of a story, in the language with this tag. `budget` limits the events.
pub fn report(
    story: &Arc<Scenario>,
    until: Until,
    budget: usize,
    language: &str,
    translate: fn(Text) -> String,
) -> String {
    let mut report = HtmlReport::new(until.prepare(Walk::new(story), budget), language, translate);
    while let Some(step) = until.next_move(&mut report.walk) {
        report.read(&step);
    }
    report.finish()
}

/// A report that is being written.
struct HtmlReport {
    html: String,
    walk: Walk,
    translate: fn(Text) -> String,
    /// The names of the marks since the last section.
    marks: Vec<String>,
    /// The violations and failures since the last section.
    warnings: Vec<Text>,
    /// The time of the last picture, until a move changes the world.
    pictured_at: Option<Time>,
    last_picture: Option<SlidePicture>,
    /// The number of pictures so far, with those above the limit.
    pictures: usize,
}

impl HtmlReport {
    fn new(walk: Walk, language: &str, translate: fn(Text) -> String) -> HtmlReport {
        let scenario = walk.story().clone();
        let language = escaped(scenario.lang.as_deref().unwrap_or(language));
        let title = translate(String::from(title_of(&scenario)).into());
        let html = format!(
            "<!doctype html>\n<html lang=\"{language}\">\n<meta charset=\"utf-8\">\n\
             <meta name=\"viewport\" content=\"width=device-width\">\n<title>{}</title>\n<style>{STYLE}</style>\n",
            escaped(&title)
        );
        let mut report = HtmlReport {
            html,
            walk,
            translate,
            marks: Vec::new(),
            warnings: Vec::new(),
            pictured_at: None,
            last_picture: None,
            pictures: 0,
        };

        report.add("h1", &title);
        for paragraph in scenario.author.iter().chain(&scenario.about) {
            report.add("p", &report.say(paragraph.clone()));
        }
        for (rule, explanation) in report.walk.broken_rules() {
            let [rule, explanation] = [rule, explanation].map(|text| escaped(&report.say(text)));
            report.html += &format!("<p><strong>{rule}</strong> {explanation}</p>\n");
        }
        report
    }

    /// Returns a text in the reader's language, with the names of the story.
    fn say(&self, text: impl Into<Text>) -> String {
        (self.translate)(self.walk.story().labels.named(text.into()))
    }

    fn read(&mut self, step: &Move) {
        let is_picture_current = step.is_remark && self.pictured_at == Some(step.at);
        if !is_picture_current {
            self.pictured_at = None;
        }

        for record in &step.records {
            match &record.what {
                What::Marks(name) => self.marks.push(self.say(name.clone())),
                What::Violates(_) | What::Fails(_) => self.warnings.push(line(record).text),
                _ => {}
            }
        }

        // A mark shares the picture of the next stop in its step, or else shows the end of this step.
        let is_between_events = self.walk.event().is_some();
        let ends_marked_step = !self.marks.is_empty() && is_between_events;
        if step.stop.is_some() || ends_marked_step {
            self.add_section(step.stop);
        }
    }

    /// Adds the present moment, with the words of a stop if it is one.
    fn add_section(&mut self, stop_index: Option<usize>) {
        let heading = self.take_heading(stop_index);
        let stop = stop_index.map(|index| self.walk.stops()[index].clone());
        let caption = stop.as_ref().map(|stop| self.say(stop.caption())).unwrap_or_default();

        self.add("h2", &heading);
        // A stop can point elsewhere, although the world is the same.
        if stop.is_some() || self.pictured_at.is_none() {
            self.add_picture(&heading, &caption);
        }
        self.add("p", &caption);
        if let Some((index, stop)) = stop_index.zip(stop) {
            self.add_question(index, &stop);
        }

        for warning in core::mem::take(&mut self.warnings) {
            self.html += &format!("<p><strong>{}</strong></p>\n", escaped(&self.say(warning)));
        }
    }

    /// Names a section after the pending marks, which it clears, or else after its stop.
    fn take_heading(&mut self, stop_index: Option<usize>) -> String {
        let name = match stop_index {
            Some(index) if self.marks.is_empty() => self.say(text!("Stop {number}", number = index + 1)),
            _ => core::mem::take(&mut self.marks).join(" · "),
        };
        if self.walk.story().is_drawn() { name } else { format!("{}: {name}", clock(self.walk.world().now())) }
    }

    /// Adds a picture, unless it equals the last one or the report has too many.
    fn add_picture(&mut self, heading: &str, caption: &str) {
        self.pictured_at = Some(self.walk.world().now());
        if self.pictures > MAX_PICTURES {
            return;
        }

        let is_asked = false;
        let picture = self.walk.picture(caption, is_asked, self.translate, &self.walk.style());
        if self.last_picture.as_ref() == Some(&picture) {
            return;
        }

        self.pictures += 1;
        if self.pictures > MAX_PICTURES {
            self.warnings.push(text!("A report has at most {n} pictures, so only the texts follow.", n = MAX_PICTURES));
        } else {
            self.html += &picture.svg(heading);
            self.last_picture = Some(picture);
        }
    }

    /// Adds the question of a stop with its choices. The answer stays folded until the reader opens it.
    fn add_question(&mut self, index: usize, stop: &StopText) {
        let Some(quiz) = &stop.question else { return };
        self.add("p", &self.say(quiz.question.clone()));
        if let Answers::Text(written) = &quiz.answers {
            return self.add("blockquote", written);
        }

        self.html += "<ul>\n";
        for choice in choices(quiz, &|text| self.say(text)) {
            self.add("li", &choice);
        }
        self.html += "</ul>\n<details>\n";

        self.add("summary", &self.say(text!("Answer")));
        self.add("p", &self.say(answer_at(self.walk.story(), index, stop)));
        self.html += "</details>\n";
    }

    /// Adds an element, unless its text is empty.
    fn add(&mut self, tag: &str, text: &str) {
        if !text.is_empty() {
            let dir = if reads_right_to_left(text) { " dir=\"rtl\"" } else { "" };
            self.html += &format!("<{tag}{dir}>{}</{tag}>\n", escaped(text));
        }
    }

    /// Returns the report, with a picture of the end unless the last one shows it.
    fn finish(mut self) -> String {
        if self.walk.ending() == Some(Ending::TooLong) {
            self.warnings.push(text!("The run is too long, so the export ends before it does."));
        }
        if self.pictured_at.is_none() || !self.warnings.is_empty() {
            self.marks.push(self.say(text!("The end")));
            self.add_section(None);
        }
        self.html + "</html>\n"
    }
}
