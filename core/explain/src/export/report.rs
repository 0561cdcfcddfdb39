//! The report of an observation: a web page with a picture of the cluster and of its logs at each mark of a run, and
//! with the texts that the observer wrote between them.

use alloc::format;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_engine::world::event_log::{Trace, What};
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::{Answers, Scenario};

use super::svg::{clock, escaped};
use super::{Excerpt, log, ring};
use crate::narration::{Weight, line};

/// The maximum number of marks with pictures. Later marks have only their names.
const MOST_PICTURES: usize = 30;

const STYLE: &str = "body{font:16px/1.5 system-ui,sans-serif;max-width:60rem;margin:2rem auto;padding:0 1rem}\
    svg{display:block;max-width:100%;height:auto;margin:1rem 0}";

/// Returns the report of a run up to a time; without a time, up to its last step. `budget` limits the events.
pub fn report(scenario: Arc<Scenario>, until: Option<Time>, budget: usize) -> String {
    let mut trace = Trace::new();
    let mut report = HtmlReport::new(Run::new(scenario, &mut trace));
    for _ in 0..budget {
        report.part.take(&mut trace);
        let run = &report.part.run;
        let (now, due) = (run.world().now(), run.next_due());
        let over = run.has_reached(until);
        // All events of a moment come before its picture.
        if over || due.is_none_or(|due| due > now) {
            report.tell(now);
        }
        if over || !report.part.run.step(&mut trace) {
            break;
        }
    }
    report.done()
}

/// A report that is being written.
struct HtmlReport {
    html: String,
    /// The events since the last mark.
    part: Excerpt,
    /// The number of these events that are told.
    told: usize,
    pictures: usize,
}

impl HtmlReport {
    fn new(run: Run) -> HtmlReport {
        let scenario = run.scenario();
        let language = scenario.lang.as_deref().unwrap_or("en");
        let part = Excerpt::empty(run.clone(), Time::ZERO, None);
        let title = escaped(part.title());
        let mut html = format!(
            "<!doctype html>\n<html lang=\"{}\">\n<meta charset=\"utf-8\">\n<title>{title}</title>\n<style>{STYLE}</style>\n\
             <h1>{title}</h1>\n",
            escaped(language)
        );
        for text in scenario.author.iter().chain(&scenario.about) {
            html.push_str(&format!("<p>{}</p>\n", escaped(text)));
        }
        HtmlReport { html, part, told: 0, pictures: 0 }
    }

    /// Adds the texts and marks of a moment.
    fn tell(&mut self, now: Time) {
        let new = self.part.records.split_off(self.told);
        let is_text = |what: &What| matches!(what, What::Marks(_) | What::Says(_) | What::Stops(_) | What::Poses(_));
        let (texts, events): (Vec<_>, Vec<_>) = new.into_iter().partition(|record| is_text(&record.what));
        // Pictures have a description with the story since the mark before.
        self.part.records.extend(events.into_iter().filter(|record| line(record).weight == Weight::Story));
        for record in texts {
            match &record.what {
                What::Marks(name) => self.mark(now, name),
                What::Says(text) | What::Stops(text) if !text.is_empty() => self.text(now, text),
                What::Poses(quiz) => {
                    self.text(now, &quiz.question);
                    if let Answers::Text(answer) = &quiz.answers
                        && !answer.is_empty()
                    {
                        self.html.push_str(&format!("<blockquote>{}</blockquote>\n", escaped(answer)));
                    }
                }
                _ => {}
            }
        }
        self.told = self.part.records.len();
    }

    fn text(&mut self, now: Time, text: &str) {
        self.html.push_str(&format!("<p>{}: {}</p>\n", clock(now), escaped(text)));
    }

    fn mark(&mut self, now: Time, name: &str) {
        self.html.push_str(&format!("<h2>{}: {}</h2>\n", clock(now), escaped(name)));
        if self.pictures == MOST_PICTURES {
            return;
        }
        self.pictures += 1;
        self.part.to = now;
        self.html.push_str(&ring(&self.part));
        self.html.push_str(&log(&self.part));
        self.part.records.clear();
        (self.part.from, self.part.to) = (now, Time(u64::MAX));
    }

    /// Returns the report. A run without a mark has a picture of its end.
    fn done(mut self) -> String {
        if self.pictures == 0 {
            self.mark(self.part.world().now(), "the end");
        }
        self.html.push_str("</html>\n");
        self.html
    }
}
