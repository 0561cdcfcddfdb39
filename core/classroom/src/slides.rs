//! A run or a lesson as slides: for each of its stops and marks, the picture, the sentence, and a link to this moment.
//!
//! ```
//! use raft_sim_classroom::slides::Deck;
//!
//! let text = "raft 1\nservers 3\nat 0ms timeout S1\nwhen leader\nstop S1 leads. It has two votes.\n";
//! let scenario = raft_sim_scenario::parse(text).expect("a scenario").scenario;
//! let mut deck = Deck::new(String::from);
//! deck.add_run(&scenario.into(), Default::default(), "#demo=mine");
//! assert_eq!(deck.slides()[0].heading(), "S1 leads.");
//! assert!(deck.slides()[0].svg().contains("It has two votes."));
//! ```
//!
//! `of_run.rs` and `of_lesson.rs` choose the moments and their words, and the picture's crate places them. An SVG and a
//! file for PowerPoint have the same layout.

mod of_lesson;
mod of_run;

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::Note;
use raft_sim_engine::share_link::MAX_LINK;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_explain::export::{answer, choices};
use raft_sim_explain::narration::{Line, Weight, line_at};
use raft_sim_scenario::Quiz;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::labels::Labels;
use raft_sim_scenario::text::Text;

use crate::lesson::heading_and_rest;
pub use of_run::{MOST_SLIDES, is_turning_point};
pub use raft_sim_picture::slide::{HEIGHT, Paragraph, Slide, SlideText, TextRole, WIDTH};

/// The most lines of the event list in the notes of a slide.
const MAX_NOTES: usize = 12;

/// The values for `is_strong` of [`Slide::add`].
const STRONG: bool = true;
const PLAIN: bool = false;

/// Slides in their order.
#[derive(Clone, Debug)]
pub struct Deck {
    slides: Vec<Slide>,
    is_cut: bool,
    failure: Option<Text>,
    translate: fn(Text) -> String,
    labels: Labels,
    is_of_library: bool,
}

/// The question of an earlier slide, and its answer with the reason.
struct Solution {
    question: Text,
    answer: Text,
}

impl Solution {
    /// Returns `None` for a question without an answer. `outcome` is the answer of the run, if the run decides.
    fn of(quiz: &Quiz, outcome: Option<bool>, reason: &str) -> Option<Solution> {
        let answer = answer(quiz, outcome, reason);
        (!answer.is_empty()).then(|| Solution { question: quiz.question.clone().into(), answer })
    }
}

impl Deck {
    /// Creates a deck without slides. `translate` returns a text in the reader's language.
    pub fn new(translate: fn(Text) -> String) -> Deck {
        Deck {
            slides: Vec::new(),
            is_cut: false,
            failure: None,
            translate,
            labels: Labels::default(),
            is_of_library: false,
        }
    }

    /// Says whether later runs are stories of the library, whose captions can do without the logs.
    pub fn set_library_story(&mut self, is_of_library: bool) {
        self.is_of_library = is_of_library;
    }

    /// Returns the slides.
    pub fn slides(&self) -> &[Slide] {
        &self.slides
    }

    /// Returns true if a run is too long, so that its end has no slides.
    pub fn is_cut(&self) -> bool {
        self.is_cut
    }

    /// Returns the warning about a story that fails.
    pub fn failure(&self) -> Option<&Text> {
        self.failure.as_ref()
    }

    /// Adds a slide without a picture, such as a cover.
    pub fn add_text(&mut self, heading: Text, paragraphs: Vec<Text>, notes: Vec<Text>, link: String) {
        let mut slide = Slide::new(String::new(), self.localise(heading), self.link(link));
        for paragraph in paragraphs {
            slide.add(self.localise(paragraph), PLAIN);
        }
        slide.notes = notes.into_iter().map(self.translate).collect();
        self.slides.push(slide);
    }

    /// Returns a text in the reader's language, with the story's names for the servers.
    fn localise(&self, text: impl Into<Text>) -> String {
        (self.translate)(self.labels.named(text.into()))
    }

    /// Returns the words and the URL of a slide's link. Both are empty if no page could open it.
    fn link(&self, url: String) -> (String, String) {
        if url.is_empty() || url.len() > MAX_LINK {
            return Default::default();
        }
        (self.localise(text!("Play from here")), url)
    }

    /// Returns a slide with the first sentence of a text as its heading. Without a text, the question is the heading.
    fn slide(&self, label: String, caption: &str, question: Option<&Quiz>, link: String) -> Slide {
        let (heading, rest) = heading_and_rest(caption);
        let mut slide = Slide::new(label, heading.into(), self.link(link));
        slide.add(rest.into(), PLAIN);

        if let Some(quiz) = question {
            let question = self.localise(quiz.question.clone());
            let choices = choices(quiz, &|text| self.localise(text)).join(" · ");
            if caption.is_empty() {
                slide.heading = question;
                slide.add(choices, STRONG);
            } else {
                slide.add([question, choices].join("  ").trim_end().into(), STRONG);
            }
        }
        slide
    }

    /// Adds an earlier question and its answer to a slide, after the whole caption and before a new question or rule.
    fn add_solution(&self, slide: &mut Slide, Solution { question, answer }: &Solution) {
        let caption_end = slide.paragraphs.iter().take_while(|paragraph| !paragraph.is_strong).count();
        let later = slide.paragraphs.split_off(caption_end);
        slide.add(self.localise(text!("Previous question: {question} {answer}", question, answer)), PLAIN);
        slide.paragraphs.extend(later);
    }

    /// Returns the last lines of the event list of some records, each with its reason and its section of the paper.
    fn event_notes(&self, records: &[Record], scenario: &Scenario) -> Vec<String> {
        let mut lines: Vec<_> = event_lines(records).collect();
        let is_cut = lines.len() > MAX_NOTES;
        if is_cut {
            lines.retain(|(record, _)| !is_routine(&record.what));
        }

        let mut notes = Vec::new();
        for (record, line) in &lines[lines.len().saturating_sub(MAX_NOTES)..] {
            let line = line.clone().under_rules(record, scenario);
            let mut note = self.localise(Text::sentences([line.text, line.why.unwrap_or_default()]));
            if let Some(section) = line.section {
                note = [&note, " (", section, ")"].concat();
            }
            notes.push(note);
        }

        if is_cut {
            let remark = text!("These notes leave out some steps. The link on the slide opens the whole run.");
            notes.push(self.localise(remark));
        }
        notes
    }
}

/// Returns the main lines of the event list that the scenario's author did not write, each with its record.
fn event_lines(records: &[Record]) -> impl Iterator<Item = (&Record, Line)> {
    records.iter().enumerate().filter_map(|(index, record)| {
        if is_by_author(&record.what) || is_undone(&records[index..]) {
            return None;
        }
        let line = line_at(records, index)?;
        (line.weight == Weight::Story).then_some((record, line))
    })
}

/// Returns true if the first record heals all links, and its own event cuts some again: no picture shows them healed.
fn is_undone(records: &[Record]) -> bool {
    let mut same_event = records.iter().take_while(|record| record.event == records[0].event);
    matches!(&records[0].what, What::Healed(links) if links.is_empty())
        && same_event.any(|record| matches!(record.what, What::Partitioned(_) | What::Cut(_)))
}

/// Returns true for the lines that long notes leave out first.
fn is_routine(what: &What) -> bool {
    matches!(what, What::Lost(..) | What::Decided(_, Note::Follows { .. }))
}

/// Returns true for a text, a question, a mark or a met expectation of the scenario.
fn is_by_author(what: &What) -> bool {
    matches!(what, What::Says(_) | What::Stops(_) | What::Poses(_) | What::Marks(_) | What::Holds(_))
}

#[cfg(test)]
mod tests;
