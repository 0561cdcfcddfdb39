//! The areas that messages must avoid.

use alloc::vec::Vec;

use crate::geometry::Rect;

/// The areas of a picture before its messages.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Obstacles {
    pub solid: Vec<Solid>,
    pub taken: Vec<Rect>,
}

/// An area that no message may cover.
#[derive(Clone, PartialEq, Debug)]
pub struct Solid {
    pub area: Rect,
    /// The radius of its corners.
    pub corner: f64,
}

impl Solid {
    /// Returns true if it shares an area with a token, whose ends are round.
    pub fn touches(&self, token: Rect) -> bool {
        if !self.area.overlaps(token) {
            return false;
        }
        // Each shape is a core with a margin of its radius.
        let radius = token.height().min(token.width()) / 2.0;
        let (own, other) = (self.area.grown(-self.corner), token.grown(-radius));
        let across = (own.left - other.right).max(other.left - own.right).max(0.0);
        let down = (own.top - other.bottom).max(other.top - own.bottom).max(0.0);
        // The texts of a token reach into its corners, so it keeps off other texts with its whole box.
        self.corner == 0.0 || libm::sqrt(across * across + down * down) < self.corner + radius
    }
}
