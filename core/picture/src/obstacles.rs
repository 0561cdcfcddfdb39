//! The areas that messages must avoid.

use alloc::vec::Vec;

use crate::geometry::Rect;

/// The areas of a picture before its messages.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Obstacles {
    /// The servers, their words and the clients.
    pub solid: Vec<Solid>,
    /// The other texts and signs, and the logs.
    pub taken: Vec<Rect>,
}

/// An area that no message may cover.
#[derive(Clone, PartialEq, Debug)]
pub struct Solid {
    pub area: Rect,
    /// The radius of its corners; 0 marks a text.
    pub corner: f64,
}

impl Solid {
    /// Returns true if it shares an area with a token, whose ends are round.
    pub fn touches(&self, token: Rect) -> bool {
        if !self.area.overlaps(token) {
            return false;
        }

        // The texts of a token reach into its corners, so it keeps off other texts with its whole box.
        if self.corner == 0.0 {
            return true;
        }

        // Each shape is a rectangular core with a margin of its radius. The shapes touch if the distance between the
        // cores is less than both radii together.
        let token_radius = token.height().min(token.width()) / 2.0;
        let token_core = token.grown(-token_radius);
        let core = self.area.grown(-self.corner);
        let gap_x = (core.left - token_core.right).max(token_core.left - core.right).max(0.0);
        let gap_y = (core.top - token_core.bottom).max(token_core.top - core.bottom).max(0.0);
        libm::sqrt(gap_x * gap_x + gap_y * gap_y) < self.corner + token_radius
    }
}
