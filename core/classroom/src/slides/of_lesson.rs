//! The slides of a lesson: one for each stop, with only the parts of Raft that the lesson shows.

use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_sim_picture::moment::RaftPart;
use raft_sim_picture::slide::SlidePicture;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;

use super::{Deck, Slide};
use crate::lesson::{Button, LessonScript, LessonStop, lesson_walk};

impl Deck {
    /// Adds the slides of a lesson. `link` returns the address of a stop, which is counted from 0.
    pub fn add_lesson(&mut self, label: Text, script: &LessonScript, link: &dyn Fn(usize, &LessonStop) -> String) {
        let (label, mut place, mut answer) = (self.say(label), 0, (String::new(), false));
        for stops in script.stops().chunk_by(|one, next| Arc::ptr_eq(&one.run, &next.run)) {
            let mut walk = lesson_walk(stops[0].run.scenario());
            let mut records = Vec::new();
            for stop in stops {
                let shown = records.len();
                while walk.event() != Some(stop.event)
                    && let Some(step) = walk.next()
                {
                    records.extend(step.records);
                }
                let (said, question) = (self.say(stop.text.clone()), stop.question.as_ref());
                let mut slide = self.slide(label.clone(), &said, question, link(place, stop));
                let moment = stop.run.moment(walk.world(), &records);
                slide.picture = Some(SlidePicture::of(moment, &said, question.is_some(), self.translate));
                let own = question.map(|quiz| self.answer(quiz, None, &stop.reason)).unwrap_or_default();
                slide.notes.extend((!own.is_empty()).then(|| own.clone()));
                match core::mem::replace(&mut answer, (own, question.is_some() && stop.reason.is_empty())) {
                    // The stop's own text gives the reason, and continues its heading.
                    (answer, true) => slide.label = [&label, " · ", &answer].concat(),
                    (answer, false) => slide.add_answer(answer),
                }
                // The story speaks of terms and votes, which the first chapters do not have.
                if stop.run.parts().has(RaftPart::Terms) {
                    slide.notes.extend(self.reasons(&records[shown..]));
                }
                match stop.options.is_empty() {
                    true => self.add_button(&mut slide, stop, script.stops().get(place + 1)),
                    false => answer = (self.add_choice(&mut slide, stop), true),
                }
                self.slides.push(slide);
                place += 1;
            }
        }
    }

    /// Asks the class for a rule. The notes say how each other one ends. Returns the answer, for the next slide.
    fn add_choice(&self, slide: &mut Slide, stop: &LessonStop) -> String {
        let (mut rules, mut answer) = (Vec::new(), String::new());
        for (words, detour) in stop.choices() {
            let rule = Text::from(String::from(words));
            rules.push(self.say(rule.clone()));
            match detour.and_then(|detour| Some((detour.script.stops().last()?, detour.verdict()))) {
                Some((end, verdict)) => {
                    let opening = match verdict {
                        Some(_) => text!("“{rule}” is a trade-off, as a second fault shows.", rule),
                        None => text!("“{rule}” survives one fault, and fails on another.", rule),
                    };
                    let sentences = [opening, end.text.clone().into()].into_iter().chain(verdict);
                    slide.notes.push(self.say(Text::sentences(sentences)));
                }
                None => answer = self.say(text!("New rule: {rule}", rule)),
            }
        }
        slide.notes.insert(0, answer.clone());
        slide.add([self.say(text!("Which rule would you add?")), rules.join(" · ")].join("  "), true);
        answer
    }

    fn add_button(&self, slide: &mut Slide, stop: &LessonStop, next: Option<&LessonStop>) {
        match &stop.button {
            Some(Button::Switch(rule)) if !next.is_some_and(|next| has_same_rules(stop, next)) => {
                slide.add(self.say(text!("New rule: {rule}", rule = rule.clone())), true)
            }
            Some(Button::Deed(label) | Button::Switch(label)) => {
                slide.next = self.say(text!("Next: {deed}", deed = label.clone()))
            }
            None => {}
        }
    }

    /// Ends the last so many slides with a rule: it stands on the last one, and its source is in the notes of each.
    pub fn conclude(&mut self, slides: usize, rule: Text, source: Text) {
        let (rule, source) = (self.say(rule), self.say(source));
        for slide in self.slides.iter_mut().rev().take(slides) {
            slide.notes.push(source.clone());
        }
        self.slides.last_mut().into_iter().for_each(|slide| slide.add(rule.clone(), true));
    }
}

/// Returns true if the runs of two stops show all of Raft, and differ only in their steps. A lesson that hides parts can
/// play a rule by its steps.
fn has_same_rules(one: &LessonStop, other: &LessonStop) -> bool {
    let setup = |stop: &LessonStop| Scenario { steps: Vec::new(), ..stop.run.scenario().clone() };
    one.run.parts() == Default::default() && setup(one) == setup(other)
}
