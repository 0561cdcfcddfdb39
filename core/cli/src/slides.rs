//! `raftlab export --as slides`: a run or a lesson as numbered pictures.

use std::io;
use std::path::Path;

use raft_core::Time;
use raft_library::recognition::has_library_captions;
use raft_sim_classroom::slides::{Deck, MOST_SLIDES};
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_engine::share_link::{View, encode};
use raft_sim_explain::storyboard::{MAX_STORY_EVENTS, Walk};
use raft_sim_scenario::document::DocumentKind;

use crate::document::OpenDocument;
use crate::export::{note_missing_links, note_shortfall};
use crate::input::{Input, Loaded};
use crate::output::files::{picture_name, write_pictures};
use crate::output::note;

/// Returns the slides of a scenario or a lesson. The run of a scenario lasts at least until `until`.
pub fn deck(input: &Input, open: &OpenDocument, until: Option<Time>, base_url: &str) -> Result<Deck, String> {
    let deck = deck_of_document(input, open, until, base_url)?;
    if deck.slides().iter().any(|slide| slide.link().is_empty()) {
        note_missing_links(input);
    }
    Ok(deck)
}

fn deck_of_document(input: &Input, open: &OpenDocument, until: Option<Time>, base_url: &str) -> Result<Deck, String> {
    // The argument translates texts, and `String::from` leaves them in English.
    let mut deck = Deck::new(String::from);

    if open.document.kind() == DocumentKind::Lesson {
        if until.is_some() {
            note("without effect on a lesson: --to");
        }
        let script = open.lesson()?;
        let title = script.stops()[0].run.scenario().title.clone();
        deck.add_lesson(title.into(), &script, &|_, stop| {
            let view = View { event: Some(stop.event), ..View::default() };
            format!("{base_url}{}", encode(stop.run.scenario(), &view))
        });
        return Ok(deck);
    }

    let loaded = Loaded::of_any(open)?;
    if until.is_some_and(|until| Walk::new(&loaded.story).any(|step| step.at > until)) {
        note("without effect here: --to can extend the slides, but they always cover the whole story");
    }

    let until = loaded.time(until).unwrap_or_default();
    let link = format!("{base_url}{}", Route::from(Place::Scenario(loaded.story.clone())));
    deck.set_library_story(has_library_captions(&loaded.story));
    deck.add_run(&loaded.story, until, if Route::parse(&link).is_ok() { &link } else { "" });
    if let Some(failure) = deck.failure() {
        note_shortfall(input, failure);
    }
    if deck.is_cut() {
        note(format!(
            "the slides end before the run does: the limit is {MOST_SLIDES} slides, or {MAX_STORY_EVENTS} events"
        ));
    }
    Ok(deck)
}

/// Writes `001.svg`, `002.svg` and so on into a folder. Returns each file's name with its heading and its notes.
pub fn write(deck: &Deck, folder: &Path) -> io::Result<String> {
    write_pictures(folder, 1, deck.slides().iter().map(|slide| slide.svg()))?;

    let mut list = String::new();
    for (slide, number) in deck.slides().iter().zip(1..) {
        list += &format!("{}  {}\n", picture_name(number), slide.heading());
        for note in slide.notes() {
            list += &format!("         {note}\n");
        }
    }
    Ok(list)
}
