//! The contexts from which the model predicts a byte: hashes of the last bytes and words. The small numbers that enter
//! these hashes are salts.
//!
//! Everything here is frozen, including the salts and the keywords: any other hash makes existing `s2.` links
//! unreadable. A better model needs a new form of link.

use alloc::vec::Vec;

use super::hash;

pub const CONTEXTS: usize = 7;
/// Context `n` consists of the last `n` bytes, up to this *order*.
pub const MAX_ORDER: usize = 3;

/// The statements that contain a text for readers.
const PROSE_KEYWORDS: [&[u8]; 5] = [b"note", b"stop", b"about", b"title", b"ask"];
const MAX_COUNTED_WORDS: u32 = 15;

/// The text so far, and the words of its last line.
#[derive(Clone, Default)]
pub struct History {
    pub bytes: Vec<u8>,
    /// The hash of the unfinished word; 0 between words.
    word: u32,
    /// The last two words or signs of the line, the latest one first. A word is stored as its hash.
    tokens: [u32; 2],
    /// The hash of the line's first word.
    keyword: u32,
    word_count: u32,
    /// True if the line starts with one of the [`PROSE_KEYWORDS`].
    pub is_prose: bool,
}

impl History {
    /// Returns the contexts for the next byte. Their order is fixed: `Model` salts each with its index, and takes an
    /// index up to [`MAX_ORDER`] for the context's order.
    pub fn contexts(&self) -> [u32; CONTEXTS] {
        let last_bytes = |order: usize| {
            self.bytes.iter().rev().take(order).fold(order as u32, |sum, byte| hash(sum, u32::from(*byte) + 1))
        };

        let [last_token, earlier_token] = self.tokens;
        let word = hash(self.word, 77);
        let word_in_line = if self.is_prose {
            hash(hash(word, 9), earlier_token)
        } else {
            // For example, the second argument of `set`.
            let argument = hash(self.keyword, self.word_count);
            hash(argument, hash(word, 5))
        };

        [0, last_bytes(1), last_bytes(2), last_bytes(3), word, hash(word, last_token), word_in_line]
    }

    pub fn push(&mut self, byte: u8) {
        self.bytes.push(byte);

        let joins_words = byte == b'\'' || (byte == b'-' && !self.is_prose);
        if byte.is_ascii_alphanumeric() || !byte.is_ascii() || joins_words {
            self.word = hash(self.word, u32::from(byte.to_ascii_lowercase()));
            return;
        }

        if self.word != 0 {
            self.end_word();
        }
        match byte {
            b' ' => {}
            b'\n' => {
                self.tokens = [0; 2];
                self.keyword = 0;
                self.word_count = 0;
                self.is_prose = false;
            }
            sign => self.tokens = [u32::from(sign), self.tokens[0]],
        }
    }

    fn end_word(&mut self) {
        if self.word_count == 0 {
            let hash_of = |word: &[u8]| word.iter().fold(0, |sum, byte| hash(sum, u32::from(*byte)));
            self.keyword = self.word;
            self.is_prose = PROSE_KEYWORDS.iter().any(|keyword| hash_of(keyword) == self.word);
        }

        self.word_count = (self.word_count + 1).min(MAX_COUNTED_WORDS);
        self.tokens = [self.word, self.tokens[0]];
        self.word = 0;
    }
}
