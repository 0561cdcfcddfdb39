//! A parser for JSON and similar formats in logs: EDN (`{:src "n1"}`), Ruby (`{:src=>"n1"}`, `{src: "n1"}`) and Python
//! (`{'src': 'n1'}`). It skips commas and colons between values.

use alloc::borrow::Cow;
use alloc::vec::Vec;

/// The maximum depth of nested values.
const MAX_DEPTH: usize = 16;

/// The length of an escape such as `\u00e9`.
const UNICODE_ESCAPE_LENGTH: usize = 6;

/// A value.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Value<'a> {
    /// `null`, `nil`, `None`, and what Python writes for a number that JSON lacks: `NaN`, `Infinity`
    Nothing,
    /// `true`, `false`
    Truth(bool),
    /// A whole number, without the fraction if there was one.
    Number(i128),
    /// A text, or a keyword.
    Text(Cow<'a, str>),
    /// A list.
    List(Vec<Value<'a>>),
    /// An object with its fields in order.
    Map(Vec<(Cow<'a, str>, Value<'a>)>),
}

impl<'a> Value<'a> {
    /// Parses a text with exactly one value. The error is the position of the first invalid byte.
    pub fn read(text: &'a str) -> Result<Value<'a>, usize> {
        let (value, rest) = Value::first(text)?;
        if rest.trim_start_matches([' ', ',', '\t', '\n', '\r']).is_empty() {
            Ok(value)
        } else {
            Err(text.len() - rest.len())
        }
    }

    /// Parses the value at the start of a text. Returns it with the rest of the text. The error is the position of the
    /// first invalid byte; for a value that is cut off, it is the length of the text.
    pub fn first(text: &'a str) -> Result<(Value<'a>, &'a str), usize> {
        let mut parser = ValueParser { text, at: 0 };
        let value = parser.value(0)?;
        Ok((value, &text[parser.at..]))
    }

    /// Returns the value of a field.
    pub fn field(&self, name: &str) -> Option<&Value<'a>> {
        let Value::Map(fields) = self else { return None };
        fields.iter().find(|(known, _)| known == name).map(|(_, value)| value)
    }

    /// Returns the value of the first field with one of these names. Write each name in lower case and without
    /// separators: `votedfor` finds `voted_for`, `votedFor` and `VotedFor`.
    pub fn any(&self, names: &[&str]) -> Option<&Value<'a>> {
        let Value::Map(fields) = self else { return None };

        // Most programs write the first name as it is.
        if let Some(value) = self.field(names.first()?) {
            return Some(value);
        }
        let (_, value) = names.iter().find_map(|name| fields.iter().find(|(known, _)| alike(known, name)))?;
        Some(value)
    }

    /// Returns the value as a count.
    pub fn count(&self) -> Option<u64> {
        match self {
            Value::Number(number) => u64::try_from(*number).ok(),
            Value::Text(text) => text.trim().parse().ok(),
            _ => None,
        }
    }

    /// Returns the value as a text. A number is converted.
    pub fn text(&self) -> Option<Cow<'_, str>> {
        match self {
            Value::Text(text) => Some(Cow::Borrowed(text)),
            Value::Number(number) => Some(Cow::Owned(alloc::format!("{number}"))),
            _ => None,
        }
    }
}

/// Returns true if `name`, in lower case and without the separators of its words, is `plain`.
pub fn alike(name: &str, plain: &str) -> bool {
    let letters = name.bytes().filter(u8::is_ascii_alphanumeric).map(|byte| byte.to_ascii_lowercase());
    letters.eq(plain.bytes())
}

/// A recursive descent parser. `at` and all errors are positions in bytes, as [`Value::first`] describes.
struct ValueParser<'a> {
    text: &'a str,
    at: usize,
}

impl<'a> ValueParser<'a> {
    fn peek(&self) -> Option<u8> {
        self.text.as_bytes().get(self.at).copied()
    }

    fn skip_separators(&mut self) {
        while self.peek().is_some_and(|byte| byte.is_ascii_whitespace() || byte == b',') {
            self.at += 1;
        }
    }

    fn value(&mut self, depth: usize) -> Result<Value<'a>, usize> {
        self.skip_separators();
        if depth > MAX_DEPTH {
            return Err(self.at);
        }

        match self.peek().ok_or(self.at)? {
            b'{' => self.map(depth),
            b'[' | b'(' => self.list(depth),
            quote @ (b'"' | b'\'') => self.string(quote).map(Value::Text),
            b':' => {
                self.at += 1;
                Ok(Value::Text(Cow::Borrowed(self.word()?)))
            }
            // A tag of EDN, as in `#my.Op{:f :read}`, names the type of the next value, and is skipped.
            b'#' => {
                self.at += 1;
                if self.peek() != Some(b'{') {
                    self.word()?;
                }
                self.value(depth + 1)
            }
            b'-' | b'0'..=b'9' => self.number(),
            _ => {
                let start = self.at;
                match self.word()? {
                    "null" | "nil" | "None" | "NaN" | "Infinity" => Ok(Value::Nothing),
                    "true" | "True" => Ok(Value::Truth(true)),
                    "false" | "False" => Ok(Value::Truth(false)),
                    // `nul` at the end of a text is a word that is cut off.
                    _ if self.at == self.text.len() => Err(self.at),
                    _ => Err(start),
                }
            }
        }
    }

    fn word(&mut self) -> Result<&'a str, usize> {
        let rest = &self.text[self.at..];
        let is_word_character = |c: char| c.is_alphanumeric() || "_-./?!*+".contains(c);
        let end = rest.find(|c| !is_word_character(c)).unwrap_or(rest.len());
        self.at += end;
        if end == 0 { Err(self.at) } else { Ok(&rest[..end]) }
    }

    fn number(&mut self) -> Result<Value<'a>, usize> {
        let start = self.at;
        let word = self.word()?;
        if word == "-Infinity" {
            return Ok(Value::Nothing);
        }

        let whole = word.split(['.', 'e', 'E']).next().unwrap_or_default();
        whole.parse().map(Value::Number).map_err(|_| start)
    }

    fn list(&mut self, depth: usize) -> Result<Value<'a>, usize> {
        self.at += 1;
        let mut items = Vec::new();
        loop {
            self.skip_separators();
            match self.peek().ok_or(self.at)? {
                b']' | b')' => {
                    self.at += 1;
                    return Ok(Value::List(items));
                }
                _ => items.push(self.value(depth + 1)?),
            }
        }
    }

    fn map(&mut self, depth: usize) -> Result<Value<'a>, usize> {
        self.at += 1;
        let mut fields = Vec::new();
        loop {
            self.skip_separators();
            if self.peek() == Some(b'}') {
                self.at += 1;
                return Ok(Value::Map(fields));
            }

            let key = self.key()?;
            fields.push((key, self.value(depth + 1)?));
        }
    }

    /// Parses a key with the sign after it: `"src":`, `src:`, `src=`, `:src=>` or `:src`.
    fn key(&mut self) -> Result<Cow<'a, str>, usize> {
        let first = self.peek().ok_or(self.at)?;
        let key = match first {
            b'"' | b'\'' => self.string(first)?,
            b':' => {
                self.at += 1;
                Cow::Borrowed(self.word()?)
            }
            _ => Cow::Borrowed(self.bare_key()?),
        };

        while self.peek().is_some_and(|byte| byte.is_ascii_whitespace()) {
            self.at += 1;
        }

        // After a keyword, a colon starts the value: `{:type :ok}`.
        let is_keyword = first == b':';
        if self.text[self.at..].starts_with("=>") {
            self.at += 2;
        } else if !is_keyword && matches!(self.peek(), Some(b':' | b'=')) {
            self.at += 1;
        }
        Ok(key)
    }

    /// Parses a key without quotation marks. A sign must follow, because `{GMT}` is not an object.
    fn bare_key(&mut self) -> Result<&'a str, usize> {
        let start = self.at;
        let word = self.word()?;
        if self.text[self.at..].trim_start().starts_with([':', '=']) {
            return Ok(word);
        }

        let is_cut_off = self.at == self.text.len();
        Err(if is_cut_off { self.at } else { start })
    }

    /// Parses a quoted text, which is only copied if it has an escape.
    fn string(&mut self, quote: u8) -> Result<Cow<'a, str>, usize> {
        self.at += 1;
        let mut string = Cow::Borrowed(self.unescaped_part(quote)?);
        while self.peek() != Some(quote) {
            let string = string.to_mut();
            if let Some(character) = self.escape()? {
                string.push(character);
            }
            string.push_str(self.unescaped_part(quote)?);
        }

        self.at += 1;
        Ok(string)
    }

    /// Takes the text up to the next backslash or the closing quote.
    fn unescaped_part(&mut self, quote: u8) -> Result<&'a str, usize> {
        let rest = &self.text[self.at..];
        let length = rest.find([char::from(quote), '\\']).ok_or(self.text.len())?;
        self.at += length;
        Ok(&rest[..length])
    }

    /// Parses a backslash and its code. Backspaces and form feeds are dropped.
    fn escape(&mut self) -> Result<Option<char>, usize> {
        let character = match *self.text.as_bytes().get(self.at + 1).ok_or(self.text.len())? {
            b'n' => Some('\n'),
            b't' => Some('\t'),
            b'r' => Some('\r'),
            b'b' | b'f' => None,
            b'u' => return self.unicode_escape().map(Some),
            code @ (b'"' | b'\'' | b'\\' | b'/') => Some(char::from(code)),
            _ => return Err(self.at),
        };
        self.at += 2;
        Ok(character)
    }

    /// Parses `\u00e9`, or the pair of such escapes for a character above U+FFFF (RFC 8259, section 7).
    fn unicode_escape(&mut self) -> Result<char, usize> {
        let (escape, rest) = self.text[self.at..].split_at_checked(UNICODE_ESCAPE_LENGTH).ok_or(self.text.len())?;
        let first_unit = utf16_unit(escape).ok_or(self.at)?;

        let mut decoded = char::decode_utf16([first_unit].into_iter().chain(utf16_unit(rest)));
        let character = decoded.next().and_then(Result::ok).unwrap_or(char::REPLACEMENT_CHARACTER);
        self.at += UNICODE_ESCAPE_LENGTH * character.len_utf16();
        Ok(character)
    }
}

/// Returns the number in the escape `\uXXXX`, if a text starts with one.
fn utf16_unit(text: &str) -> Option<u16> {
    let digits = text.get(..UNICODE_ESCAPE_LENGTH)?.strip_prefix("\\u")?;
    u16::from_str_radix(digits, 16).ok()
}
