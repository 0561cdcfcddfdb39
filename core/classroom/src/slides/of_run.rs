//! The slides of a run: one for each stop and mark, for its first violation, and for an end that no stop tells. A
//! run without stops and marks has one for each turning point, such as a new leader or a crash.

use alloc::format;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{Note, Time};
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_explain::export::failure_warning;
use raft_sim_explain::narration::{headline, headlines, line};
use raft_sim_explain::storyboard::{Ending, StopText, Walk, is_story};
use raft_sim_picture::Arrangement;
use raft_sim_picture::stop::Surface;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Scenario};

use super::{Deck, PLAIN, STRONG, Slide, Solution, TextRole, event_lines, is_routine};

/// The most slides of one run.
pub const MOST_SLIDES: usize = 100;

/// The number of sentences on the slide about the end of a run.
const END_HEADLINES: usize = 2;

/// The least font size of a caption that shares its slide with an answer.
const MIN_SHARED_SIZE: u8 = 21;

impl Deck {
    /// Adds the slides of a run, up to the end of its story and at least up to a time. `link` opens its start.
    pub fn add_run(&mut self, story: &Arc<Scenario>, until: Time, link: &str) {
        let walk = Walk::new(story);
        let mut actions = story.actions();
        let has_chosen_moments = !walk.stops().is_empty() || actions.any(|action| matches!(action, Action::Mark(_)));
        let deck =
            Deck { labels: story.labels.clone(), is_of_library: self.is_of_library, ..Deck::new(self.translate) };
        // A link with a moment or a layout of its own opens the sandbox, which has no stops.
        let opens_viewer = is_story(story) && !link.rsplit('#').next().is_some_and(|fragment| fragment.contains('&'));
        let mut run = RunSlides {
            deck,
            walk,
            link,
            opens_viewer,
            last_event: None,
            has_chosen_moments,
            records: Vec::new(),
            solution: None,
            is_at_stop: false,
            violation: None,
        };

        // Play to the end of the story, and then on to `until`.
        run.play_until(Time(u64::MAX));
        // The end of an author's story gets its slide here, because after it only a violation is worth one.
        if has_chosen_moments {
            run.add_end();
        }
        run.walk = run.walk.endless();
        run.play_until(until);
        if !has_chosen_moments {
            run.add_end();
        }

        self.is_cut |= run.deck.is_cut;
        self.failure = self.failure.take().or(failure_warning(run.walk.failures()));
        self.slides.append(&mut run.deck.slides);
    }
}

/// The slides of one run so far.
struct RunSlides<'a> {
    deck: Deck,
    walk: Walk,
    link: &'a str,
    opens_viewer: bool,
    /// The number of events before the last slide.
    last_event: Option<u64>,
    /// True if the author has written stops or marks.
    has_chosen_moments: bool,
    /// The records since the last slide.
    records: Vec<Record>,
    /// The last question with its answer and the index of its slide, until the next stop or the end.
    solution: Option<(Solution, usize)>,
    /// True if the last slide is that of a stop.
    is_at_stop: bool,
    /// The sentence about the first violation. `play_until` sets it, and the next slide without a question takes it.
    violation: Option<Text>,
}

impl RunSlides<'_> {
    fn play_until(&mut self, until: Time) {
        let mut needs_slide = false;
        while !self.deck.is_cut && self.walk.next_due().is_some_and(|due| due <= until) {
            let was_safe = self.walk.world().checker().violations().is_empty();
            let Some(step) = self.walk.next() else {
                self.deck.is_cut = self.walk.ending() == Some(Ending::TooLong);
                return;
            };

            for record in &step.records {
                if was_safe && self.walk.story().labels.shows_violations() && matches!(record.what, What::Violates(_)) {
                    self.violation.get_or_insert_with(|| line(record).text);
                    // A drawn story gets no extra slide, because its next stop shows the violation.
                    needs_slide |= !self.walk.story().is_drawn();
                }
                needs_slide |= matches!(record.what, What::Marks(_));
                needs_slide |= !self.has_chosen_moments && is_turning_point(&record.what);
            }
            self.records.extend(step.records);

            // A moment without a text shares the slide of the next stop in its step. If there is none, it gets its own
            // slide once the event is complete.
            match step.stop.map(|index| self.walk.stops()[index].clone()) {
                Some(stop) => self.add_slide(stop.caption(), Some(&stop)),
                None if needs_slide && self.walk.event().is_some() => self.add_event(),
                None => continue,
            }
            needs_slide = false;
        }
    }

    /// Adds the end of an event with a mark, a turning point or the first violation.
    fn add_event(&mut self) {
        let is_shown = !self.has_news() && self.last_event == Some(self.walk.world().events());
        if is_shown && let Some(mut last) = self.deck.slides.pop() {
            // The stop of this event already has a slide, so only add the marks to its label.
            last.label = self.with_marks(last.label);
            self.deck.slides.push(last);
            self.records.clear();
        } else {
            self.add_slide(self.violation.clone().unwrap_or_default(), None);
        }
    }

    fn has_news(&self) -> bool {
        event_lines(&self.records).any(|(record, _)| !is_routine(&record.what))
    }

    /// Returns the link to a stop in the viewer, or else to the present event.
    fn link(&self, stop: Option<&StopText>) -> String {
        match self.walk.stops().iter().position(|other| Some(other) == stop) {
            _ if self.link.is_empty() => String::new(),
            Some(index) if self.opens_viewer => format!("{}&stop={}", self.link, index + 1),
            _ => format!("{}&event={}", self.link, self.walk.world().events()),
        }
    }

    /// Adds the end, unless the last slide leaves nothing to tell. What follows the author's conclusion is no news.
    fn add_end(&mut self) {
        if self.deck.is_cut {
            return;
        }

        // The events after a question are its outcome, and no trifle.
        let open_solution = self.solution.take();
        let is_concluded = self.is_at_stop && self.walk.next_stop().is_none() && open_solution.is_none();
        if let Some((solution, question_slide)) = open_solution {
            self.add_answer_slide(&solution, question_slide);
        }

        if (self.has_news() && !is_concluded) || self.violation.is_some() || self.deck.slides.is_empty() {
            let news = headlines(event_lines(&self.records).map(|(record, _)| record), END_HEADLINES);
            let sentences = news.into_iter().map(|record| headline(record, self.walk.world().protocol()));
            self.add_slide(Text::sentences(sentences), None);
        }
    }

    /// Adds the slide of the present moment. Without a caption or a question, it tells the latest event.
    fn add_slide(&mut self, caption: Text, stop: Option<&StopText>) {
        if self.deck.slides.len() == MOST_SLIDES {
            self.deck.is_cut = true;
            return;
        }

        let question = stop.and_then(|stop| stop.question.as_ref());
        let is_asked = question.is_some();
        let shown_text = self.deck.localise(if caption.is_empty() && !is_asked { self.latest_news() } else { caption });
        // A title can give the answer away.
        let title = if is_asked { String::new() } else { self.deck.localise(self.walk.story().title.clone()) };
        let mut slide = self.deck.slide(self.with_marks(title), &shown_text, question, self.link(stop));
        let solution = stop.and_then(|stop| self.solution_of(stop));
        slide.notes.extend(solution.as_ref().map(|solution| self.deck.localise(&solution.answer)));
        self.add_warnings(&mut slide, &shown_text, is_asked);
        slide.notes.extend(self.deck.event_notes(&self.records, self.walk.story()));

        let mut style = self.walk.style();
        style.is_ring = Surface::Slide.arrangement(self.walk.story(), self.deck.is_of_library) == Arrangement::Ring;
        style.mentions = stop.map(|stop| self.walk.subject(stop, self.deck.translate));
        style.has_warning = true;
        style.has_no_text = style.is_whiteboard && slide.paragraphs.is_empty();
        slide.picture = Some(self.walk.picture(&shown_text, is_asked, self.deck.translate, &style));

        // The slide of a mark can lie between a question and the events that answer it, so the answer waits for a stop.
        if stop.is_some() {
            self.place_solution(&mut slide, is_asked);
            self.solution = solution.map(|solution| (solution, self.deck.slides.len()));
        }
        self.deck.slides.push(slide);
        self.is_at_stop = stop.is_some();
        self.last_event = Some(self.walk.world().events());
        self.records.clear();
    }

    /// Adds the open answer to the slide of the next stop, unless that asks a new question or has no room.
    fn place_solution(&mut self, slide: &mut Slide, is_asked: bool) {
        let Some((solution, question_slide)) = self.solution.take() else { return };
        let mut shared = slide.clone();
        self.deck.add_solution(&mut shared, &solution);
        let has_room =
            shared.texts().iter().all(|text| text.role != TextRole::Body || text.size >= MIN_SHARED_SIZE.into());
        let is_last_possible = self.deck.slides.len() + 1 == MOST_SLIDES;
        if (has_room && !is_asked) || is_last_possible {
            *slide = shared;
        } else {
            self.add_answer_slide(&solution, question_slide);
        }
    }

    /// Adds a slide with an answer after that of its question. It has the same picture, which the question describes.
    fn add_answer_slide(&mut self, solution: &Solution, question_slide: usize) {
        if self.deck.slides.len() == MOST_SLIDES {
            self.deck.is_cut = true;
            return;
        }

        let mut slide = self.deck.slides[question_slide].clone();
        slide.heading = self.deck.localise(&solution.question);
        slide.paragraphs.clear();
        slide.notes.clear();
        slide.add(self.deck.localise(&solution.answer), PLAIN);
        self.deck.slides.insert(question_slide + 1, slide);
    }

    /// Appends the names of the marks since the last slide to a label.
    fn with_marks(&self, label: String) -> String {
        // A question hides the title. A mark can give the answer away too, and "c" says nothing without "Figure 8".
        if label.is_empty() && !self.walk.story().title.is_empty() {
            return label;
        }

        let marks = self.records.iter().filter_map(|record| match &record.what {
            What::Marks(name) => Some(self.deck.localise(name.clone())),
            _ => None,
        });
        [label].into_iter().chain(marks).filter(|words| !words.is_empty()).collect::<Vec<_>>().join(" · ")
    }

    fn solution_of(&self, stop: &StopText) -> Option<Solution> {
        let outcome = stop.condition().and_then(|condition| self.walk.comes_true(condition));
        Solution::of(stop.question.as_ref()?, outcome, &stop.reason)
    }

    /// Names the broken rules and the violated property. The first slide with each of them also explains it.
    fn add_warnings(&mut self, slide: &mut Slide, shown_text: &str, is_asked: bool) {
        let mut warnings = Vec::new();
        for (broken, correct) in self.walk.broken_rules() {
            if self.deck.slides.is_empty() && !correct.is_empty() {
                slide.notes.push(self.deck.localise(Text::sentences([broken.clone(), correct])));
            }
            warnings.push(broken);
        }

        // A violation would give the answer to a question away.
        if !is_asked && self.walk.story().labels.shows_violations() {
            if let Some(facts) = self.violation.take() {
                // This sentence names the property, so the warning need not.
                let facts = self.deck.localise(facts);
                if !shown_text.contains(&facts) {
                    slide.add(facts, STRONG);
                }
            } else if let Some(first) = self.walk.world().checker().violations().first() {
                warnings.insert(0, text!("{property} is violated.", property = first.property().title()));
            }
        }
        slide.warning = self.deck.localise(Text::sentences(warnings));
    }

    /// Returns the lines of the last event that has any, unless the picture shows a later time.
    fn latest_news(&self) -> Text {
        let now = self.walk.world().now();
        let lines: Vec<_> = event_lines(&self.records).collect();
        let event = match lines.last() {
            Some((record, _)) if record.at == now => record.event,
            _ => return text!("The cluster at {time}.", time = Text::verbatim(now)),
        };
        Text::sentences(lines.into_iter().filter(|(record, _)| record.event == event).map(|(_, line)| line.text))
    }
}

/// Returns true for an event after which the cluster is in another situation.
pub fn is_turning_point(what: &What) -> bool {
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
