//! The moment as this page shows it, for the picture and for its description.
//!
//! A mechanism is an optional part of the picture that explains one feature, such as snapshots or disk writes.

use raft_sim_picture::Moment;
use raft_sim_scenario::Action;

use crate::signal::*;
use crate::state::embed_options::Control;
use crate::state::learning::open_lesson::OpenLesson;
use crate::state::learning::quiz::Halt;
use crate::state::page::Page;
use crate::state::place::activity::Layout;
use crate::state::playback::Playback;

/// The messages in flight that are not the cause of the present stop.
#[derive(Default)]
pub(crate) struct OtherMessages {
    pub count: RwSignal<usize>,
    pub are_shown: RwSignal<bool>,
}

impl Page {
    /// Returns true during a question, whose answer the picture must not give away.
    pub(crate) fn has_open_question(self, playback: &Playback) -> bool {
        if let Some(reader) = playback.reader() {
            return reader.has_open_question();
        }
        if matches!(playback.halt(), Some(Halt::Asked(_))) {
            return true;
        }

        let asks = |lesson: &Option<OpenLesson>| lesson.as_ref().is_some_and(|lesson| lesson.stop().question.is_some());
        playback.is_lesson() && self.lesson.with_untracked(asks)
    }

    /// Returns true if the user changes the open run with the buttons of a bar, while time runs by itself.
    pub(crate) fn is_sandbox(self, playback: &Playback) -> bool {
        let has_bar = matches!(self.layout.get_untracked(), Layout::Start | Layout::Tools | Layout::Present);
        has_bar && self.embed_options.has(Control::Faults) && !playback.is_by_hand() && !playback.is_staged()
    }

    /// Returns true for a sandbox whose picture may leave out routine marks, because no text can refer to them. The
    /// page around an embed is such a text, unless the embed asks for the sandbox.
    pub(crate) fn is_calm_sandbox(self, playback: &Playback) -> bool {
        let mut actions = playback.scenario().actions();
        let has_text_around = self.is_embed && !self.embed_options.has(Control::Sandbox);
        let has_texts = has_text_around || untrack(|| self.trial()).is_some() || actions.any(Action::makes_stop);
        self.is_sandbox(playback) && !has_texts
    }

    /// Returns the present moment with the mechanisms that the open activity shows.
    pub(crate) fn shown_moment(self, playback: &Playback) -> Moment<'_> {
        let mut moment = playback.moment();
        self.adjust_moment(playback, &mut moment);
        moment
    }

    /// Adds to a moment of the run what the open activity shows, and hides the rest.
    pub(crate) fn adjust_moment(self, playback: &Playback, moment: &mut Moment<'_>) {
        if self.embed_options.exam {
            moment.hide_mechanisms();
        } else if self.layout.get_untracked() == Layout::Start {
            moment.keep_only_basics();
            if untrack(|| self.is_introducing_logs(playback.world())) {
                moment.messages.clear();
                moment.latest_request = None;
            }
        } else if let Some(question) =
            self.answer.with_untracked(|answer| answer.as_ref().map(|answer| answer.question))
        {
            // An answer also shows the mechanisms that its question names.
            let wanted = moment.mechanism_set().with_subjects_of(question);
            if wanted != moment.mechanism_set() {
                moment.show_mechanisms(playback.world(), playback.records(), wanted);
            }
        }

        if self.is_calm_sandbox(playback) {
            moment.hide_settled_voters(playback.world());
        }
        if self.state::<OtherMessages>().are_shown.get_untracked() {
            moment.show_other_messages();
        }
        if self.has_open_question(playback) {
            moment.hide_verdicts();
        }
    }
}
