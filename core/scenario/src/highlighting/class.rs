//! The classes of words, for the colours of an editor.

/// The meaning of a piece of text.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Class {
    /// From `#` to the end of the line.
    Comment,
    /// A word that starts a statement, a trigger or an action.
    Statement,
    /// Another word of the language.
    Word,
    /// The name of a setting, a bug, a rule, its input or a safety property.
    Name,
    /// A server, a client, or a link between two of them.
    Server,
    /// A number, such as a time, a share, a size or a term.
    Number,
    /// Text for the reader.
    Text,
    /// A comparison, a bar, a parenthesis.
    Sign,
    /// Any other word: keys, values, and words that the language does not have.
    Value,
}
