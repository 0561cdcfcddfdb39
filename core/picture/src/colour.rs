//! The colours of a picture, by their meaning.

use raft_core::Term;

/// A colour by its meaning. A theme gives it a value.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Colour {
    /// The ground of the servers.
    Card,
    /// An area that stands out a little.
    Faint,
    /// A line that only guides the eye.
    Line,
    /// A line that means something.
    Edge,
    /// A text of second rank.
    Soft,
    /// A text.
    Ink,
    /// A text on a filled shape.
    On,
    /// A fault or its harm.
    Fault,
    /// The ground of a fault.
    FaultTint,
    /// A term, by its [`hue`].
    Term(u8),
    /// The ground of a term, by its [`hue`].
    Tint(u8),
}

/// The number of colours for terms on the page and in exports, which is enough for the eight terms of Figure 7.
pub const TERM_COLOURS: u8 = 8;

/// Returns the number of a term's colour, from 0 to 6: six colours repeat, and term 0 is grey.
pub fn hue(term: Term) -> u8 {
    hue_among(6, term)
}

/// Returns the number of a term's colour on the page and in exports. The palettes of other programs end at 6.
pub fn hue_of_eight(term: Term) -> u8 {
    hue_among(TERM_COLOURS, term)
}

fn hue_among(colours: u8, term: Term) -> u8 {
    if term.0 == 0 { 0 } else { ((term.0 - 1) % u64::from(colours) + 1) as u8 }
}
