//! The slides of a run: one for each text, question and mark of its scenario, and for its first violation. A run without
//! texts and marks has one for each turn of its story.

use alloc::format;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{Note, Time};
use raft_sim_engine::world::event_log::{Record, Trace, What};
use raft_sim_engine::world::run::Run;
use raft_sim_explain::figure_2::next_delivery;
use raft_sim_picture::Moment;
use raft_sim_picture::card::MessageFacts;
use raft_sim_picture::slide::SlidePicture;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Answers, Quiz, Scenario, Step};

use super::{Deck, is_authors, story};
use crate::prediction::predict;

/// The most slides of one run.
pub const MOST_SLIDES: usize = 100;

/// The most events of a run with slides. A link opens no later one.
const MOST_EVENTS: usize = 100_000;

/// A run on its way from slide to slide.
struct SlideWalk<'a> {
    run: Run,
    records: Vec<Record>,
    /// The number of records up to the last slide.
    shown: usize,
    /// The answer to the question of the last slide.
    answer: String,
    link: &'a str,
    /// The message that the last move has delivered.
    card: Option<MessageFacts>,
}

impl SlideWalk<'_> {
    /// Executes the next event. A card stays until the world changes again.
    fn step(&mut self, trace: &mut Trace) -> bool {
        let (card, done, now) = (next_delivery(&self.run), self.run.steps_done(), self.run.world().now());
        let has_moved = self.run.step(trace);
        let is_remark = |step: &Step| step.actions.iter().all(Action::is_remark);
        let is_same = self.run.steps_done() > done
            && is_remark(&self.run.scenario().steps[done])
            && self.run.world().now() == now;
        if !is_same {
            self.card = card;
        }
        has_moved
    }
}

impl Deck {
    /// Adds the slides of a run, up to its last step and at least up to a time. `link` opens the run at its start.
    pub fn add_run(&mut self, scenario: Arc<Scenario>, until: Time, link: &str) {
        let is_text = |it: &Action| matches!(it, Action::Note(_) | Action::Stop(_) | Action::Ask(_) | Action::Mark(_));
        let has_texts = scenario.steps.iter().flat_map(|step| &step.actions).any(is_text);
        let is_shown = if has_texts { is_authors } else { is_turn };
        // A drawn story has exactly its stills.
        let (mut trace, first, mut has_violation) =
            (Trace::new(), self.slides.len(), self.style.labels.is_drawn(&scenario));
        let run = Run::new(scenario, &mut trace);
        let mut walk = SlideWalk { run, records: Vec::new(), shown: 0, answer: String::new(), link, card: None };
        for left in (0..MOST_EVENTS).rev() {
            let new = walk.records.len();
            walk.records.extend(trace.drain());
            let has = |is: fn(&What) -> bool| walk.records[new..].iter().any(|record| is(&record.what));
            let is_first_violation = !has_violation && has(|what| matches!(what, What::Violates(_)));
            has_violation |= is_first_violation;
            let is_due = is_first_violation || has(is_shown);
            if left == 0 || is_due && self.slides.len() - first == MOST_SLIDES {
                self.is_cut = true;
                break;
            }
            if is_due {
                self.add_moment(&mut walk, new);
            }
            if walk.run.is_over() && walk.run.has_reached(Some(until)) || !walk.step(&mut trace) {
                break;
            }
        }
        // The end shows the answer to the last question.
        let has_news = !has_texts && story(&walk.records[walk.shown..]).next().is_some();
        if self.slides.len() == first || !self.is_cut && (has_news || !walk.answer.is_empty()) {
            let new = walk.shown;
            self.add_moment(&mut walk, new);
        }
    }

    /// Adds the slide of the present moment, whose sentences come from the records from `new` on.
    fn add_moment(&mut self, walk: &mut SlideWalk<'_>, new: usize) {
        let (scenario, world, own) = (walk.run.scenario(), walk.run.world(), &walk.records[new..]);
        let (mut names, mut texts, mut question) = (Vec::new(), Vec::new(), None);
        for record in own {
            match &record.what {
                What::Marks(name) => names.push(self.say(name.clone())),
                // A text that starts with a line break is the reason for an answer.
                What::Says(text) | What::Stops(text) if !text.starts_with('\n') => texts.push(text.clone().into()),
                What::Poses(quiz) => question = Some(&**quiz),
                _ => {}
            }
        }
        // A title can give the answer away.
        if question.is_none() && !scenario.title.is_empty() {
            names.insert(0, self.say(scenario.title.clone()));
        }
        let mut said = self.say(Text::sentences(texts));
        if said.is_empty() && question.is_none() {
            said = self.say(latest_news(&walk.records[walk.shown..], new - walk.shown, world.now()));
        }
        let link = format!("{}&event={}", walk.link, world.events());
        let mut slide = self.slide(names.join(" · "), &said, question, link);
        let mut moment = Moment::of(world, &walk.records);
        moment.read_labelled(scenario, &self.style.labels);
        let mut actions = scenario.steps.iter().flat_map(|step| &step.actions);
        let has_requests = actions.any(|action| matches!(action, Action::Request { .. }));
        moment.clients.retain(|client| has_requests || client.operation.is_some());
        if !has_requests {
            moment.hide_values();
        }
        let mut style = self.style.clone();
        (style.is_whiteboard, style.card) = (style.labels.is_drawn(scenario), walk.card.clone());
        style.is_ring &= !style.is_whiteboard;
        style.has_no_text = style.is_whiteboard && slide.paragraphs.is_empty();
        slide.picture = Some(SlidePicture::styled(moment, &said, question.is_some(), self.translate, &style));
        let answer = question.map(|quiz| self.answer_of_run(quiz, &walk.run)).unwrap_or_default();
        slide.notes.extend((!answer.is_empty()).then(|| answer.clone()));
        slide.notes.extend(self.reasons(&walk.records[walk.shown..]));
        slide.add_answer(core::mem::replace(&mut walk.answer, answer));
        walk.shown = walk.records.len();
        self.slides.push(slide);
    }

    fn answer_of_run(&self, quiz: &Quiz, run: &Run) -> String {
        let outcome = match &quiz.answers {
            Answers::Run(condition) => predict(run, condition, MOST_EVENTS).map(|prediction| prediction.yes),
            _ => None,
        };
        self.answer(quiz, outcome, run.scenario().reason(quiz).unwrap_or_default())
    }
}

/// Returns the sentences of a moment without a text: the story of its own event, which starts at the record `new`, or
/// else the last line before it.
fn latest_news(records: &[Record], new: usize, now: Time) -> Text {
    let lines: Vec<_> = story(records).collect();
    let last_event = lines.last().map(|(place, _)| records[*place].event);
    let is_latest = |place: usize| Some(records[place].event) == last_event;
    let latest = lines.into_iter().filter(|(place, _)| is_latest(*place)).collect::<Vec<_>>();
    // The picture shows a later moment than such a line.
    let is_past = latest.last().is_none_or(|(place, _)| *place < new && records[*place].at < now);
    match is_past {
        true => text!("The cluster at {time}.", time = Text::verbatim(now)),
        false => Text::sentences(latest.into_iter().map(|(_, line)| line.text)),
    }
}

/// Returns true for an event after which the cluster is in another situation.
fn is_turn(what: &What) -> bool {
    matches!(
        what,
        What::Decided(_, Note::Leads { .. } | Note::Truncates { .. })
            | What::Crashed(..)
            | What::Restarted(_)
            | What::Paused(_)
            | What::Resumed(_)
            | What::Cut(_)
            | What::Partitioned(_)
            | What::Healed(_)
            | What::Ended { .. }
    )
}
