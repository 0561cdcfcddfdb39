//! The texts of the share dialog.

use raft_core::Time;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use crate::text::common::moment;

/// The button that saves the run in the browser.
pub const KEEP: &str = "Save in this browser";
/// The link of an exercise, without the steps of the reader.
pub const STUDENTS: &str = "The exercise for your students";
/// The link of a solved exercise.
pub const SOLUTION: &str = "Your solution: send this link to your teacher";
/// The link of a run that does not solve its exercise.
pub const ATTEMPT: &str = "Your attempt: this link does not solve the exercise";
/// The content of that link after a wrong rule.
pub const OF_ATTEMPT: &str =
    "This link contains the exercise with your rule and your answers, and not the run in which the rule fails.";
/// The label of the moment at which a figure starts.
pub const STARTS: &str = "Starts at";
/// The first moment of the run.
pub const START: &str = "the start of the run";
/// The last moment of the run.
pub const END: &str = "the end of the run";
/// The label of the moment of a picture.
pub const SHOWS: &str = "Shows";
/// The choice of a figure from the stops.
pub const STOPS: &str = "the stops of the story";
/// The button that ticks all stops.
pub const ALL_STOPS: &str = "Select all stops";
/// The button that ticks none.
pub const NO_STOPS: &str = "Clear the selection";
/// The message in place of a figure without panels.
pub const NO_STOP: &str = "Select at least one stop.";
/// The meaning of an empty start time.
pub const FROM_START: &str = "the start";
/// The meaning of an empty end time.
pub const TO_END: &str = "the end";
/// The heading of the forms.
pub const FORMS: &str = "For your page or lecture";
/// The figure as an `iframe`.
pub const FRAME: &str = "Iframe";
/// Its use.
pub const FRAME_USE: &str = "An embed for any page";
/// The figure as an element.
pub const COMPONENT: &str = "Component";
/// Its use.
pub const COMPONENT_USE: &str = "For HTML, Markdown or reveal.js";
/// The picture of stops, or of one moment.
pub const PICTURE: &str = "Picture";
/// Its use.
pub const PICTURE_USE: &str = "Stops or a moment, as SVG or PNG";
/// The slides of the run.
pub const SLIDES: &str = "Slides";
/// Their use.
pub const SLIDES_USE: &str = "One slide for each stop";
/// The tick box for the logs.
pub const WITH_LOGS: &str = "With the logs";
/// The tick box for a code block in place of the element.
pub const AS_BLOCK: &str = "As a Markdown code block";
/// The tick box for an embed in 16:9, which a clicker steps through.
pub const FOR_SLIDE: &str = "For a reveal.js slide";
/// The tick box for an inline embed.
pub const INLINE: &str = "Inline in my text";
/// The tick box for the captions of an inline embed.
pub const WITH_CAPTIONS: &str = "With the captions";
/// The button that unfolds the links to the stops.
pub const STOP_LINKS: &str = "Links for your text";
/// The note on these links.
pub const STOP_LINKS_HINT: &str = "Each link moves the embed to a stop, and you can change its words.";
/// The promise that follows it, if the browser has stored the embed.
pub const ID_IS_STORED: &str = "This browser remembers the embed with its id, so the links still work after you correct the story and paste the new code.";
/// The warning if it has not.
pub const ID_NOT_STORED: &str =
    "This browser cannot store the id. Write it down, and type it again after you correct the story.";
/// The note on a proposed id.
pub const NEW_ID: &str = "This id is new. If your text already links to this story, type the id from there.";
/// The theme of a component that follows the page around it.
pub const PAGES_THEME: &str = "same as my page";
/// The theme of an embed that follows the system.
pub const READERS_THEME: &str = "same as the reader's system";
/// The note under a component whose links start with the single-file page.
pub const NEEDS_FOLDER: &str = "The component needs the hosted folder. With one HTML file, use an iframe.";
/// The code of an embed.
pub const CODE: &str = "Embed code";
/// The code of a picture.
pub const MARKDOWN: &str = "Markdown for the saved picture";
/// The name of a picture that shows the result.
pub const PREVIEW: &str = "Preview";
/// The link to the figure itself.
pub const TRY: &str = "Try the embed in a new tab";
/// The use of one HTML file.
pub const ONE_FILE_USE: &str = "For Canvas or Moodle: the file opens at this run, and needs no network. For an iPhone or iPad, send a hosted link instead.";
/// The button that saves a picture.
pub const SAVE_SVG: &str = "Save the SVG";
/// The heading of the exports.
pub const HEAD: &str = "Other formats";
/// The choice before a format is selected.
pub const CHOOSE: &str = "choose a format";
/// The label of the start time.
pub const FROM: &str = "From (ms)";
/// The label of the end time.
pub const TO: &str = "To (ms)";
/// The space-time diagram.
pub const SPACE_TIME: &str = "space-time diagram, as SVG";
/// The logs.
pub const LOGS: &str = "logs at the end, as SVG";
/// The ring.
pub const RING: &str = "servers at the end, as SVG";
/// The whole picture in rows.
pub const ROWS: &str = "servers with their logs at the end, as SVG";
/// The requests of clients.
pub const HISTORY: &str = "client requests and responses, as SVG";
/// The metrics.
pub const METRICS: &str = "metrics until the end, as SVG";
/// The animated ring as SVG.
pub const MOVING: &str = "animated servers, as SVG";
/// The animated rows.
pub const MOVING_ROWS: &str = "animated servers with their logs, as SVG";
/// The animated ring as GIF.
pub const GIF: &str = "animated servers, as GIF";
/// The sequence diagram for Mermaid.
pub const MERMAID: &str = "sequence diagram for Mermaid";
/// The sequence diagram for PlantUML.
pub const PLANTUML: &str = "sequence diagram for PlantUML";
/// The log for ShiViz.
pub const SHIVIZ: &str = "log with vector clocks for ShiViz";
/// The story as text.
pub const TRANSCRIPT: &str = "transcript as text";
/// The events and the state as JSON.
pub const JSON: &str = "events and state, as JSON";
/// The trace for `raftlab trace` and other tools.
pub const TRACE: &str = "trace from the start, one change per line";
/// The pictures at the marks, with the notes.
pub const REPORT: &str = "report with pictures at each stop and mark, as a web page";
/// The button that saves the export.
pub const SAVE: &str = "Save as a file";
/// The button that shows a picture whose drawing takes long.
pub const SHOW_PREVIEW: &str = "Show the preview of this large picture";
/// The note below the field of a long export.
pub const ONLY_BEGINNING: &str = "The field shows only the beginning. A copy and the file have the whole text.";
/// The warning below a link that no page opens.
pub const TOO_LONG_LINK: &str =
    "This link is too long to open. Shorten your texts, or save the text below as a file with the extension .raft.";
/// The message in place of an export while the user's program plays its part of the run.
pub const WAITS_FOR_PROGRAM: &str = "Waiting for your program …";
/// The warning above a picture that cannot reopen its run.
pub const NO_LINK_IN_PICTURE: &str = "This story is too long for a link, so its picture cannot reopen it.";
/// The button that creates a PNG.
pub const PNG: &str = "Create a PNG";
/// The button that saves the PNG.
pub const SAVE_PNG: &str = "Save the PNG";
/// The button that creates the GIF.
pub const MAKE: &str = "Create the GIF";
/// The button that cancels the export.
pub const CANCEL: &str = "Cancel";
/// The reason why the run of a program or a recording has no embed.
pub const EMBED_LACKS_PROGRAM: &str = "An embed cannot contain a program or a recording, so share a picture or slides.";
/// The message after a cancelled export.
pub const CANCELLED: &str = "Cancelled.";
/// The error for a run with too many events.
pub const TOO_LONG: &str = "This run is too long to export in the browser. Use the command raftlab export.";
/// The error for an invalid time range.
pub const NO_STRETCH: &str = "Write both times in milliseconds. The end must be after the start.";

/// Returns the progress of an animation.
pub fn so_far(frames: u64, all: u64) -> Text {
    text!("{n} of {all} frames", n = frames, all)
}

/// Returns the size of an animation.
pub fn film(frames: u64, kilobytes: u64) -> Text {
    text!("{n} frames, {size} KB", n = frames, size = kilobytes)
}

/// Returns the message about an animation that was cut at its maximum size.
pub fn ended_early(frames: u64, kilobytes: u64) -> Text {
    text!(
        "{n} frames, {size} KB. The animation ends early, because it reached its maximum size.",
        n = frames,
        size = kilobytes
    )
}

/// Returns the error of a failed export.
pub fn failed(why: &str) -> Text {
    text!("The browser cannot create this file: {why}", why = why.to_owned())
}

/// Returns the present moment, at which a figure can start.
pub fn present(now: Time) -> Text {
    text!("this moment ({moment})", moment = moment(now))
}

/// Returns the name of a stop in a list.
pub fn stop(number: usize, caption: Text) -> Text {
    text!("Stop {number}: {caption}", number, caption)
}

/// Returns a mark of the run, at which a figure can start.
pub fn mark(name: &str, at: Time) -> Text {
    text!("{mark} ({moment})", mark = Text::verbatim(name), moment = moment(at))
}

/// Returns the progress of the replay for an export.
pub fn replaying(reached: Time) -> Text {
    text!("Replaying the run: {time} …", time = Text::verbatim(moment(reached)))
}
