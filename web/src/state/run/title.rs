//! The title of the open run, which also names its downloads.

use raft_sim_scenario::text::Text;
use raft_sim_scenario::{MAX_TITLE, whole_clean_text};

use crate::signal::*;
use crate::state::learning::course::Course;
use crate::state::page::Page;
use crate::state::playback::Edit;
use crate::text::file_name::file_name;
use crate::text::language::authored;

impl Page {
    /// Returns the title of the open lesson, or else of the run, and subscribes to it.
    pub fn shared_title(&self, fallback: &str) -> String {
        let Some(lesson) = self.lesson.get() else { return self.title_or(fallback) };
        let of_chapter = lesson.number.and_then(|number| Some(Course::first().chapter(number)?.title.clone()));
        of_chapter.unwrap_or_else(|| lesson.title.into())
    }

    /// Returns the name of a download with an ending such as `.html` or `-logs.svg`, and subscribes to it.
    pub fn file_name(&self, ending: &str) -> String {
        file_name(&authored(self.shared_title("")), ending)
    }

    /// Gives the run another title, and stays at its moment.
    pub fn set_title(&self, typed: &str) -> Result<(), Text> {
        self.try_apply(Edit::Title(whole_clean_text(typed, MAX_TITLE)?))
    }
}
