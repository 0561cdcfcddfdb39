//! The moment as this page shows it, for the picture and for its description.

use leptos::prelude::*;
use raft_sim_picture::Moment;

use super::activity::Layout;
use super::app_state::Page;
use super::open_lesson::OpenLesson;
use super::playback::Playback;
use super::quiz::Halt;

impl Page {
    /// Returns true during a question, whose answer the picture must not give away.
    pub(crate) fn has_open_question(self, playback: &Playback) -> bool {
        let asks = |lesson: &Option<OpenLesson>| lesson.as_ref().is_some_and(|it| it.stop().question.is_some());
        match playback.reader() {
            Some(reader) => reader.has_open_question(),
            None => {
                matches!(playback.waits, Some(Halt::Asked(_)))
                    || playback.is_lesson() && self.lesson.with_untracked(asks)
            }
        }
    }

    /// Returns the present moment with the mechanisms that this place shows.
    pub(crate) fn shown_moment(self, playback: &Playback) -> Moment<'_> {
        let mut moment = playback.moment();
        if self.layout.get_untracked() == Layout::Start || self.embed_options.exam {
            moment.hide_mechanisms();
        } else if let Some(question) = self.answer.with_untracked(|answer| answer.as_ref().map(|it| it.question)) {
            let wanted = moment.mechanism_set().with_subjects_of(question);
            if wanted != moment.mechanism_set() {
                moment.show_mechanisms(playback.world(), playback.records(), wanted);
            }
        }
        if self.has_open_question(playback) {
            moment.hide_verdicts();
        }
        moment
    }
}
