//! The effect of the keys in the viewer.

use crate::state::keymap::Command;
use crate::state::page::Page;
use crate::state::place::activity::END;
use crate::state::playback::{Autoplay, StoryCommand};

pub(super) fn toggle_autoplay(page: Page) {
    page.hide_poster();
    page.change(|playback| playback.autoplay(if playback.is_playing() { Autoplay::Off } else { Autoplay::All }));
}

/// Executes the command of a key. Returns whether it had an effect, or `None` to leave it to `app/commands.rs`.
pub fn command(page: Page, command: Command) -> Option<bool> {
    Some(match command {
        Command::StepForward | Command::NextSection | Command::NextListedEvent => page.turn(StoryCommand::Next),
        Command::StepBack | Command::PreviousSection => page.turn(StoryCommand::Back),
        Command::Play => {
            toggle_autoplay(page);
            true
        }
        Command::Start => page.turn(StoryCommand::To(0)),
        Command::End => page.turn(StoryCommand::To(END)),
        Command::Faster | Command::Slower | Command::FindNext | Command::FindPrevious => false,
        Command::Client | Command::Link => false,
        _ => return None,
    })
}
