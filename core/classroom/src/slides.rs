//! A run or a lesson as slides: for each of its stops and marks, the picture, the sentence, and a link to this moment.
//!
//! ```
//! use raft_sim_classroom::slides::Deck;
//!
//! let text = "raft 1\nservers 3\nat 0ms timeout S1\nwhen leader\nstop S1 leads. It has two votes.\n";
//! let scenario = raft_sim_scenario::parse(text).expect("a scenario").scenario;
//! let mut deck = Deck::new(String::from);
//! deck.add_run(scenario.into(), Default::default(), "#demo=mine");
//! assert_eq!(deck.slides()[0].heading(), "S1 leads.");
//! assert!(deck.slides()[0].svg().contains("It has two votes."));
//! ```
//!
//! `of_run.rs` and `of_lesson.rs` choose the moments and their words, and the picture's crate places them. An SVG and a
//! file for PowerPoint have the same places.

mod of_lesson;
mod of_run;

use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::Note;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_explain::narration::{Weight, line_at};
use raft_sim_scenario::labels::Labels;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Answers, Quiz};

use crate::lesson::heading_and_rest;
pub use of_run::MOST_SLIDES;
pub use raft_sim_picture::slide::{HEIGHT, Paragraph, Slide, SlideText, TextRole, WIDTH};

/// The most lines of the event list in the notes of a slide.
const MOST_NOTES: usize = 12;

/// Slides in their order.
#[derive(Clone, Debug)]
pub struct Deck {
    slides: Vec<Slide>,
    is_cut: bool,
    translate: fn(Text) -> String,
    labels: Arc<Labels>,
    is_of_library: bool,
}

impl Deck {
    /// Creates a deck without slides. `translate` returns a text in the reader's language.
    pub fn new(translate: fn(Text) -> String) -> Deck {
        Deck { slides: Vec::new(), is_cut: false, translate, labels: Arc::default(), is_of_library: false }
    }

    /// Says whether later runs are stories of the library, whose captions can do without the logs.
    #[doc(hidden)]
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

    /// Adds a slide without a picture, such as a cover.
    pub fn add_text(&mut self, heading: Text, paragraphs: Vec<Text>, notes: Vec<Text>, link: String) {
        let mut slide = Slide::new(String::new(), self.say(heading), self.link(link));
        paragraphs.into_iter().for_each(|words| slide.add(self.say(words), false));
        slide.notes = notes.into_iter().map(self.translate).collect();
        self.slides.push(slide);
    }

    fn say(&self, text: impl Into<Text>) -> String {
        (self.translate)(self.labels.named(text.into()))
    }

    fn link(&self, address: String) -> (String, String) {
        (self.say(text!("Play from here")), address)
    }

    /// Returns a slide with the first sentence of a text as its heading. Without a text, the question is the heading.
    fn slide(&self, label: String, said: &str, question: Option<&Quiz>, link: String) -> Slide {
        let (heading, rest) = heading_and_rest(said);
        let mut slide = Slide::new(label, heading.into(), self.link(link));
        slide.add(rest.into(), false);
        if let Some(quiz) = question {
            let (question, choices) = (self.say(quiz.question.clone()), self.choices(quiz));
            if said.is_empty() {
                slide.heading = question;
                slide.add(choices, true);
            } else {
                slide.add([question, choices].join("  ").trim_end().into(), true);
            }
        }
        slide
    }

    /// Returns the answers that a question offers. Their order does not show the right one.
    fn choices(&self, quiz: &Quiz) -> String {
        let mut choices: Vec<String> = match &quiz.answers {
            Answers::Run(_) => [true, false].map(|is_yes| self.say(yes_or_no(is_yes))).into(),
            answers => answers.listed().iter().map(|answer| self.say(answer.text.clone())).collect(),
        };
        if matches!(quiz.answers, Answers::Order(_)) {
            raft_core::compact::sort(&mut choices);
        }
        choices.join(" · ")
    }

    /// Returns the right answer with its reason. `outcome` is the answer of the run, if the run decides.
    fn answer(&self, quiz: &Quiz, outcome: Option<bool>, reason: &str) -> String {
        let listed = quiz.answers.listed().iter().filter(|answer| answer.right);
        let right = listed.map(|answer| Text::from(answer.text.clone())).chain(outcome.map(yes_or_no));
        let right = right.reduce(|list, s| text!("{list}, {s}", list, s));
        let right = right.map(|answer| text!("The answer is: {answer}.", answer)).unwrap_or_default();
        self.say(Text::sentences([right, String::from(reason).into()]))
    }

    /// Returns the last lines of the event list of some records, each with its reason and its section of the paper.
    fn reasons(&self, records: &[Record]) -> Vec<String> {
        let mut lines: Vec<_> = story(records).collect();
        let is_cut = lines.len() > MOST_NOTES;
        lines.retain(|(place, _)| !(is_cut && is_routine(&records[*place].what)));
        let with_reason = |(_, line): &(usize, raft_sim_explain::narration::Line)| {
            let said = self.say(Text::sentences([line.text.clone(), line.why.clone().unwrap_or_default()]));
            line.section.map_or(said.clone(), |section| [&said, " (", section, ")"].concat())
        };
        let left_out = lines.len().saturating_sub(MOST_NOTES);
        let more = is_cut
            .then(|| self.say(text!("These notes leave out some steps. The link on the slide opens the whole run.")));
        lines[left_out..].iter().map(with_reason).chain(more).collect()
    }
}

/// Returns the lines of the event list that the scenario's author did not write, each with the place of its record.
fn story(records: &[Record]) -> impl Iterator<Item = (usize, raft_sim_explain::narration::Line)> {
    let is_told = |place: &usize| !is_authors(&records[*place].what) && !matches!(records[*place].what, What::Holds(_));
    let places = (0..records.len()).filter(is_told).filter(|place| !is_undone(&records[*place..]));
    let lines = places.filter_map(|place| Some((place, line_at(records, place)?)));
    lines.filter(|(_, line)| line.weight == Weight::Story)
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

/// Returns true for a text, a question or a mark of the scenario.
fn is_authors(what: &What) -> bool {
    matches!(what, What::Says(_) | What::Stops(_) | What::Poses(_) | What::Marks(_))
}

fn yes_or_no(is_yes: bool) -> Text {
    if is_yes { text!("Yes") } else { text!("No") }
}

#[cfg(test)]
mod tests;
