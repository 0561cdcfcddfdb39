//! A parser for JSON and similar formats in logs: EDN (`{:src "n1"}`), Ruby (`{:src=>"n1"}`, `{src: "n1"}`) and Python
//! (`{'src': 'n1'}`). It skips commas and colons between values.

use alloc::borrow::Cow;
use alloc::string::String;
use alloc::vec::Vec;

/// The maximum depth of nested values.
const DEEPEST: usize = 16;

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
        let mut reader = ValueParser { text, at: 0 };
        let value = reader.value(0)?;
        Ok((value, &text[reader.at..]))
    }

    /// Returns the value of a field.
    pub fn field(&self, name: &str) -> Option<&Value<'a>> {
        let Value::Map(fields) = self else { return None };
        fields.iter().find(|(known, _)| known == name).map(|(_, value)| value)
    }

    /// Returns the value of the first field with one of these names. `voted_for`, `votedFor` and `VotedFor` are the
    /// same name.
    pub fn any(&self, names: &[&str]) -> Option<&Value<'a>> {
        let Value::Map(fields) = self else { return None };
        // Most programs write the first name as it is.
        let found = |name: &&str| fields.iter().find(|(known, _)| alike(known, name)).map(|(_, value)| value);
        names.first().and_then(|name| self.field(name)).or_else(|| names.iter().find_map(found))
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

/// Returns true if a name is equal to another one, apart from its case and the separators of its words.
#[doc(hidden)]
pub fn alike(name: &str, plain: &str) -> bool {
    let letters = name.bytes().filter(u8::is_ascii_alphanumeric).map(|byte| byte.to_ascii_lowercase());
    letters.eq(plain.bytes())
}

struct ValueParser<'a> {
    text: &'a str,
    at: usize,
}

impl<'a> ValueParser<'a> {
    fn peek(&self) -> Option<u8> {
        self.text.as_bytes().get(self.at).copied()
    }

    fn space(&mut self) {
        while self.peek().is_some_and(|byte| byte.is_ascii_whitespace() || byte == b',') {
            self.at += 1;
        }
    }

    fn value(&mut self, depth: usize) -> Result<Value<'a>, usize> {
        self.space();
        if depth > DEEPEST {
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
            // A tag of EDN names the type of a map.
            b'#' => {
                self.at += 1;
                if self.peek() != Some(b'{') {
                    self.word()?;
                }
                self.value(depth + 1)
            }
            b'-' | b'0'..=b'9' => self.number(),
            _ => {
                let from = self.at;
                match self.word()? {
                    "null" | "nil" | "None" | "NaN" | "Infinity" => Ok(Value::Nothing),
                    "true" | "True" => Ok(Value::Truth(true)),
                    "false" | "False" => Ok(Value::Truth(false)),
                    // `nul` at the end of a text is a word that is cut off.
                    _ if self.at == self.text.len() => Err(self.at),
                    _ => Err(from),
                }
            }
        }
    }

    fn word(&mut self) -> Result<&'a str, usize> {
        let rest = &self.text[self.at..];
        let fits = |c: char| c.is_alphanumeric() || "_-./?!*+".contains(c);
        let end = rest.find(|c| !fits(c)).unwrap_or(rest.len());
        self.at += end;
        if end == 0 { Err(self.at) } else { Ok(&rest[..end]) }
    }

    fn number(&mut self) -> Result<Value<'a>, usize> {
        let (from, word) = (self.at, self.word()?);
        if word == "-Infinity" {
            return Ok(Value::Nothing);
        }
        let whole = word.split(['.', 'e', 'E']).next().unwrap_or_default();
        whole.parse().map(Value::Number).map_err(|_| from)
    }

    fn list(&mut self, depth: usize) -> Result<Value<'a>, usize> {
        self.at += 1;
        let mut all = Vec::new();
        loop {
            self.space();
            match self.peek().ok_or(self.at)? {
                b']' | b')' => {
                    self.at += 1;
                    return Ok(Value::List(all));
                }
                _ => all.push(self.value(depth + 1)?),
            }
        }
    }

    fn map(&mut self, depth: usize) -> Result<Value<'a>, usize> {
        self.at += 1;
        let mut fields = Vec::new();
        loop {
            self.space();
            let keyword = self.peek() == Some(b':');
            let key = match self.peek().ok_or(self.at)? {
                b'}' => {
                    self.at += 1;
                    return Ok(Value::Map(fields));
                }
                quote @ (b'"' | b'\'') => self.string(quote)?,
                _ => {
                    self.at += usize::from(keyword);
                    let word = self.word()?;
                    // `{GMT}` is not an object.
                    let bare = !keyword && !self.text[self.at..].trim_start().starts_with([':', '=']);
                    if bare {
                        return Err(if self.at == self.text.len() { self.at } else { self.at - word.len() });
                    }
                    Cow::Borrowed(word)
                }
            };
            while self.peek().is_some_and(|byte| byte.is_ascii_whitespace()) {
                self.at += 1;
            }
            if self.text[self.at..].starts_with("=>") {
                self.at += 2;
            } else if !keyword && matches!(self.peek(), Some(b':' | b'=')) {
                self.at += 1;
            }
            fields.push((key, self.value(depth + 1)?));
        }
    }

    fn string(&mut self, quote: u8) -> Result<Cow<'a, str>, usize> {
        self.at += 1;
        let (from, quote) = (self.at, char::from(quote));
        let rest = &self.text[from..];
        let end = rest.find([quote, '\\']).ok_or(self.text.len())?;
        if rest[end..].starts_with(quote) {
            self.at = from + end + 1;
            return Ok(Cow::Borrowed(&rest[..end]));
        }
        let mut out = String::new();
        let mut chars = rest.char_indices();
        while let Some((place, c)) = chars.next() {
            match c {
                c if c == quote => {
                    self.at = from + place + 1;
                    return Ok(Cow::Owned(out));
                }
                '\\' => match chars.next().ok_or(self.text.len())?.1 {
                    'n' => out.push('\n'),
                    't' => out.push('\t'),
                    'r' => out.push('\r'),
                    'b' | 'f' => {}
                    'u' => {
                        let unit =
                            |at: usize| u16::from_str_radix(rest.get(at..)?.strip_prefix("\\u")?.get(..4)?, 16).ok();
                        rest.get(place + 2..place + 6).ok_or(self.text.len())?;
                        // A character above U+FFFF is a pair of escapes (RFC 8259, section 7).
                        let units = [unit(place).ok_or(from + place)?].into_iter().chain(unit(place + 6));
                        let c = char::decode_utf16(units).next().and_then(Result::ok).unwrap_or('\u{FFFD}');
                        out.push(c);
                        chars.by_ref().take(6 * c.len_utf16() - 2).for_each(drop);
                    }
                    c @ ('"' | '\'' | '\\' | '/') => out.push(c),
                    _ => return Err(from + place),
                },
                c => out.push(c),
            }
        }
        Err(self.text.len())
    }
}
