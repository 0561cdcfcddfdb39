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

impl Colour {
    pub(crate) fn of_term(term: Term) -> Colour {
        Colour::Term(hue(term))
    }

    pub(crate) fn tint_of(term: Term) -> Colour {
        Colour::Tint(hue(term))
    }
}

/// The number of colours for terms, which is enough for the eight terms of Figure 7.
pub const TERM_COLOURS: u8 = 8;

/// Returns the number of a term's colour. Term 0 is grey, and the others repeat after [`TERM_COLOURS`].
pub fn hue(term: Term) -> u8 {
    if term.0 == 0 { 0 } else { ((term.0 - 1) % u64::from(TERM_COLOURS) + 1) as u8 }
}
