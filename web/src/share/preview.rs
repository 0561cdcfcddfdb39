//! The picture in the preview of an embed.

use raft_sim_explain::storyboard::Walk;
use raft_sim_picture::stop::Surface;
use raft_sim_picture::{Arrangement, Picture, Seating};
use raft_sim_scenario::text::Text;

/// The height that an embed has for its picture. More rows make it grow.
const HEIGHT: f64 = 350.0;

/// Draws the position at which an embed opens.
pub fn picture(position: &Walk, arrangement: Arrangement, width: f64, translate: fn(Text) -> String) -> Picture {
    let stop = position.stop_picture(arrangement, translate);
    let mut moment = position.moment();
    if stop.has_open_question {
        moment.hide_verdicts();
    }
    let mut view = stop.view(&moment, Surface::Embed, (width, HEIGHT));
    view.height = Seating::of(&moment, &view).height;
    raft_sim_picture::picture(&moment, &view)
}
