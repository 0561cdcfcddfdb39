//! The requests to draw the page. `app/render.rs` does the drawing, and is reached by a hook because it is in a
//! higher layer.

use super::Page;
use crate::host::scheduler;

impl Page {
    /// Shows the current moment, and updates everything at once.
    pub fn refresh(&self) {
        (self.hooks.render)(self, true);
    }

    /// Shows the current moment during play, and updates the texts only a few times per second.
    pub fn refresh_throttled(&self) {
        (self.hooks.render)(self, false);
    }

    /// Paints the moving parts again, because there are new elements.
    pub fn repaint(&self) {
        self.try_update(|model| model.painter.forget());
        self.refresh();
    }

    /// Draws the pictures again with the next frame.
    pub fn redraw_soon(&self) {
        self.try_update(|model| model.is_stale = true);
        scheduler::wake();
    }
}
