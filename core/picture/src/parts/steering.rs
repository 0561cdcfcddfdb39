//! The two steps of a [`Motion`] that need a drawn picture.

use crate::marks::Picture;
use crate::moment::Moment;
use crate::motion::Motion;
use crate::view::View;

impl Motion {
    /// Keeps the places in the picture of a moment. A message that is hidden there keeps its older place.
    pub fn remember(&mut self, moment: &Moment<'_>, picture: &Picture) {
        self.forget_ended(moment);
        for spot in &picture.spots {
            self.set(*spot);
        }
    }

    /// Lets the messages head for their places in the still of a stop.
    pub fn head_for(&mut self, destination: u64, stop: &Moment<'_>, view: &View<'_>) {
        self.end_heading();
        self.destination = Some(destination);
        if stop.messages.iter().any(|message| !message.has_ended) {
            self.goals = crate::picture(stop, &View { is_moving: false, ..*view }).spots;
        }
    }
}
