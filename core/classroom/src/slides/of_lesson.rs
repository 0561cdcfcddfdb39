//! The slides of a lesson: one for each stop, with only the parts of Raft that the lesson shows.

use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_sim_picture::moment::RaftPart;
use raft_sim_picture::slide::SlidePicture;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;

use super::{Deck, STRONG, Slide, Solution};
use crate::lesson::{Button, LessonScript, LessonStop, lesson_walk};

/// The answer to a slide's question, which the next slide shows.
enum Answer {
    /// An answer with its reason follows the next stop's text.
    Explained(Solution),
    /// Without a reason, that text explains it, and the answer joins the label.
    Bare(String),
}

impl Deck {
    /// Adds the slides of a lesson. `link` returns the URL of a stop, which is counted from 0.
    pub fn add_lesson(&mut self, label: Text, script: &LessonScript, link: &dyn Fn(usize, &LessonStop) -> String) {
        let label = self.localise(label);
        let mut index = 0;
        let mut previous_answer = None;

        for stops_of_run in script.stops().chunk_by(|one, next| Arc::ptr_eq(&one.run, &next.run)) {
            let mut walk = lesson_walk(stops_of_run[0].run.scenario());
            let mut records = Vec::new();
            for stop in stops_of_run {
                let first_new_record = records.len();
                while walk.event() != Some(stop.event)
                    && let Some(step) = walk.next()
                {
                    records.extend(step.records);
                }

                let caption = self.localise(stop.text.clone());
                let mut slide = self.slide(label.clone(), &caption, stop.question.as_ref(), link(index, stop));
                let moment = stop.run.moment(walk.world(), &records);
                slide.picture = Some(SlidePicture::of(moment, &caption, stop.question.is_some(), self.translate));

                match previous_answer {
                    Some(Answer::Explained(solution)) => self.add_solution(&mut slide, &solution),
                    Some(Answer::Bare(answer)) => slide.label = [&label, " · ", &answer].concat(),
                    None => {}
                }
                previous_answer = self.note_answer(&mut slide, stop);

                // The event list speaks of terms and votes, which the first chapters do not have.
                if stop.run.parts().has(RaftPart::Terms) {
                    slide.notes.extend(self.event_notes(&records[first_new_record..], stop.run.scenario()));
                }

                if stop.options.is_empty() {
                    self.add_button(&mut slide, stop, script.stops().get(index + 1));
                } else {
                    previous_answer = Some(Answer::Bare(self.add_choice(&mut slide, stop)));
                }
                self.slides.push(slide);
                index += 1;
            }
        }
    }

    /// Writes the answer to a stop's question into the speaker's notes, and returns it for the next slide.
    fn note_answer(&self, slide: &mut Slide, stop: &LessonStop) -> Option<Answer> {
        let solution = Solution::of(stop.question.as_ref()?, None, &stop.reason)?;
        let answer = self.localise(&solution.answer);
        slide.notes.push(answer.clone());
        Some(if stop.reason.is_empty() { Answer::Bare(answer) } else { Answer::Explained(solution) })
    }

    /// Asks the class for a rule. The notes say how each other one ends. Returns the answer, for the next slide.
    fn add_choice(&self, slide: &mut Slide, stop: &LessonStop) -> String {
        let mut rules = Vec::new();
        let mut answer = String::new();
        for (words, detour) in stop.choices() {
            let rule = Text::from(String::from(words));
            rules.push(self.localise(rule.clone()));
            match detour.and_then(|detour| Some((detour.script.stops().last()?, detour.verdict()))) {
                Some((end, verdict)) => {
                    let opening = match verdict {
                        Some(_) => text!("“{rule}” is a trade-off, as a second fault shows.", rule),
                        None => text!("“{rule}” survives one fault, and fails on another.", rule),
                    };
                    let sentences = [opening, end.text.clone().into()].into_iter().chain(verdict);
                    slide.notes.push(self.localise(Text::sentences(sentences)));
                }
                None => answer = self.localise(text!("New rule: {rule}", rule)),
            }
        }

        slide.notes.insert(0, answer.clone());
        slide.add([self.localise(text!("Which rule would you add?")), rules.join(" · ")].join("  "), STRONG);
        answer
    }

    fn add_button(&self, slide: &mut Slide, stop: &LessonStop, next: Option<&LessonStop>) {
        match &stop.button {
            Some(Button::Switch(rule)) if !next.is_some_and(|next| has_same_rules(stop, next)) => {
                slide.add(self.localise(text!("New rule: {rule}", rule = rule.clone())), STRONG)
            }
            Some(Button::Deed(label) | Button::Switch(label)) => {
                slide.next = self.localise(text!("Next: {deed}", deed = label.clone()))
            }
            None => {}
        }
    }

    /// Concludes the last `slides` slides with a rule: the last one shows it, and the notes of each name its source.
    pub fn conclude(&mut self, slides: usize, rule: Text, source: Text) {
        let (rule, source) = (self.localise(rule), self.localise(source));
        for slide in self.slides.iter_mut().rev().take(slides) {
            slide.notes.push(source.clone());
        }
        if let Some(last) = self.slides.last_mut() {
            last.add(rule, STRONG);
        }
    }
}

/// Returns true if the runs of two stops show all of Raft, and differ only in their steps. In a lesson that hides
/// parts, the steps alone can act out a new rule.
fn has_same_rules(one: &LessonStop, other: &LessonStop) -> bool {
    let setup = |stop: &LessonStop| Scenario { steps: Vec::new(), ..stop.run.scenario().clone() };
    one.run.parts() == Default::default() && setup(one) == setup(other)
}
