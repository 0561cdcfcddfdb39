//! Errors and other messages for the user. A new one replaces the previous one.

use raft_sim_scenario::text::Text;

use super::Page;
use crate::signal::*;
use crate::state::page::tasks::ViewTask;

/// A message for the user that stays until it is closed.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Notice {
    /// The subject.
    pub head: Text,
    /// The details.
    pub text: Text,
    /// The offending input, such as a line of a scenario; can be empty.
    pub quote: String,
    /// True if it is not an error.
    pub is_info: bool,
    /// The fact that it reports.
    pub topic: Topic,
}

/// The fact that a notice reports. [`Page::withdraw_notice`] needs it once the fact no longer holds.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Topic {
    /// Any other fact. Only the user, another notice or another run removes the notice.
    #[default]
    Other,
    /// An edit was not possible.
    Refusal,
    /// The user has turned an exercise into another one.
    OtherExercise,
    /// The servers are not the user's program.
    OtherServers,
    /// A link lacks its program.
    MissingProgram,
    /// The user's program does not answer.
    ProgramError,
    /// The open story is not saved.
    UnsavedStory,
}

impl Page {
    /// Shows a notice that is not an error.
    pub fn inform(&self, head: impl Into<Text>, text: impl Into<Text>) {
        self.inform_about(Topic::Other, head.into(), text.into());
    }

    /// Like [`Page::inform`], for a fact that can end.
    pub fn inform_about(&self, topic: Topic, head: Text, text: Text) {
        self.notice.set(Some(Notice { head, text, topic, is_info: true, ..Notice::default() }));
    }

    /// Shows an error, announces it to screen readers, and reports it to an embedding page.
    pub fn show_error(&self, head: impl Into<Text>, text: impl Into<Text>, quote: impl Into<String>) {
        self.report(Notice { head: head.into(), text: text.into(), quote: quote.into(), ..Notice::default() });
    }

    /// Like [`Page::show_error`], for an error with a topic.
    pub fn report(&self, error: Notice) {
        self.announcement.set(Text::sentences([error.head.clone(), error.text.clone()]));
        self.ask_views(ViewTask::ReportError(error.clone()));
        self.notice.set(Some(error));
    }

    /// Shows a notice that is not an error, and quotes the input that it is about.
    pub fn inform_with_quote(&self, head: Text, text: Text, quote: String) {
        self.notice.set(Some(Notice { head, text, quote, is_info: true, ..Notice::default() }));
    }

    /// Removes the notice, if there is one.
    pub fn dismiss_notice(&self) {
        self.notice.set_if_new(None);
    }

    /// Returns true if the notice has this topic, and does not subscribe to that.
    pub fn has_notice(&self, topic: Topic) -> bool {
        self.notice.with_untracked(|notice| notice.as_ref().is_some_and(|notice| notice.topic == topic))
    }

    /// Removes the notice if it has this topic, because it is no longer true.
    pub fn withdraw_notice(&self, topic: Topic) {
        if self.has_notice(topic) {
            self.notice.set(None);
        }
    }
}
