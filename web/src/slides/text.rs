//! The texts around slides.

use raft_sim_classroom::slides::MOST_SLIDES;
use raft_sim_explain::storyboard::MAX_STORY_EVENTS;
use raft_sim_picture::text::grouped;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

/// The button that saves a presentation.
pub const PPTX: &str = "Save for PowerPoint";
/// The button that saves numbered pictures.
pub const PICTURES: &str = "Save as pictures";
/// The button that prints.
pub const PRINT: &str = "Print as PDF";
/// The button that shows the slide before.
pub const EARLIER: &str = "Previous slide";
/// The button that shows the slide after.
pub const LATER: &str = "Next slide";
/// The warning about slides that cannot reopen their run.
pub const NO_LINKS: &str = "This story is too long for a link, so its slides cannot reopen it.";

/// Returns the position of a slide, counted from 1.
pub fn position(slide: usize, count: usize) -> Text {
    text!("Slide {n} of {all}", n = slide, all = count)
}

/// Returns the progress of a file.
pub fn drawing(slide: usize, count: usize) -> Text {
    text!("Drawing slide {n} of {all} …", n = slide, all = count)
}

/// Returns the message that the browser has got a file.
pub fn saved(file: &str) -> Text {
    text!("Your browser saves {file}.", file = Text::verbatim(file))
}

/// Returns the message that a file could not be made.
pub fn failed(why: &str) -> Text {
    text!("The file could not be made: {why}", why = Text::verbatim(why))
}

/// Returns the message that the end of a run has no slides.
pub fn cut() -> Text {
    text!(
        "The slides end before the run does: the limit is {n} slides, or {events} events.",
        n = MOST_SLIDES,
        events = Text::verbatim(grouped(MAX_STORY_EVENTS))
    )
}
