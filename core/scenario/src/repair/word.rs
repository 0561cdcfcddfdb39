//! The possible meanings of the words at which the parser stopped.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

use super::super::error::ParseError;

/// A part of a line, and the text that may be meant there.
type Meaning = (Range<usize>, String);

/// Returns the plain sign for a typographic one.
pub(super) fn plain(c: char) -> char {
    match c {
        '\u{FF01}'..='\u{FF5E}' => char::from_u32(u32::from(c) - 0xFEE0).unwrap_or(c),
        '₀'..='₉' => char::from(b'0' + (u32::from(c) - u32::from('₀')) as u8),
        '‐'..='―' | '−' | '﹘' | '﹣' => '-',
        '⟶' | '⇒' | '⟹' | '➔' | '➜' | '➞' | '➡' => '→',
        '⟵' | '⇐' | '⟸' | '⬅' => '←',
        '⟷' | '⇔' | '⟺' | '⇄' | '⇆' => '↔',
        '⩾' | '≧' => '≥',
        '⩽' | '≦' => '≤',
        'µ' | 'μ' => 'u',
        '×' => 'x',
        '⁄' | '∕' => '/',
        '│' | '┃' | '∣' | '¦' => '|',
        '、' | '،' => ',',
        '。' => '.',
        '٪' => '%',
        // Cyrillic letters that look like those of names.
        'С' => 'C',
        'с' => 'c',
        'Ѕ' => 'S',
        'ѕ' => 's',
        'х' => 'x',
        c if c.is_whitespace() => ' ',
        c => c,
    }
}

/// Returns the characters with plain signs. Leaves out characters that only join or style others.
fn spelled(chars: &[char]) -> String {
    let mut out = String::new();
    for c in chars {
        match c {
            '→' => out.push_str("->"),
            '←' => out.push_str("<-"),
            '↔' => out.push('-'),
            '≥' => out.push_str(">="),
            '≤' => out.push_str("<="),
            '≠' => out.push_str("!="),
            '…' => out.push_str(".."),
            '½' => out.push_str("1/2"),
            '¼' => out.push_str("1/4"),
            '\u{AD}' | '\u{200C}' | '\u{200D}' | '\u{FE0E}' | '\u{FE0F}' => {}
            c => out.push(*c),
        }
    }
    out
}

/// Returns the character for its source form in a browser or a Markdown page: `&gt;`, `\|`.
fn unescaped(written: &[char], at: usize) -> Option<Meaning> {
    let mut rest: String = written[at..].iter().collect();
    if !rest.contains(['\\', '&']) {
        return None;
    }
    for sign in "\\|_-><*#`~[](){}!.+\"".chars() {
        rest = rest.replace(&format!("\\{sign}"), &format!("{sign}"));
    }
    for (entity, sign) in
        [("&gt;", ">"), ("&lt;", "<"), ("&quot;", "\""), ("&#39;", "'"), ("&nbsp;", " "), ("&amp;", "&")]
    {
        rest = rest.replace(entity, sign);
    }
    let end = rest.trim_end_matches('\\').len();
    rest.truncate(end);
    Some((at..written.len(), rest))
}

/// Returns the end of the parser's word that begins here.
pub(super) fn end_of(line: &[char], at: usize) -> usize {
    if matches!(line.get(at), Some('=' | '<' | '>' | '|')) {
        return at + 1;
    }
    let ends = |place: &usize| match line[*place] {
        '=' | '<' | '|' => true,
        '>' => line[place - 1] != '-',
        '!' => line.get(place + 1) == Some(&'='),
        c => c == ' ',
    };
    (at + 1..line.len()).find(ends).unwrap_or(line.len()).max(at.min(line.len()))
}

/// Returns the possible meanings of the text from here on, the smallest change first.
pub(super) fn meanings(written: &[char], at: usize) -> Vec<Meaning> {
    if at >= written.len() {
        return Vec::new();
    }
    let line: Vec<char> = written.iter().copied().map(plain).collect();
    let line = line.as_slice();
    let end = end_of(line, at);
    let is_last = blank_or_comment(&line[end..]);
    let mut all = Vec::new();
    all.extend(unescaped(written, at));
    let is_partition = groups_start(line, at).is_some();
    all.extend(list(written, line, at, end).filter(|_| !is_partition));
    all.extend(comparison(line, at));
    all.extend(measure(line, at));
    if range_sign(line, at).is_some() {
        all.extend(measure(line, word_before(line, at)));
    }
    all.extend(link(line, at));
    all.extend(
        PartitionGroups::of(line, at)
            .filter(|groups| !groups.is_unclear)
            .map(|groups| (groups.at.clone(), groups.text())),
    );
    let word = spelled(&line[at..end]);
    let bare = bare(&word, is_last);
    let cased = cased(&bare);
    let hyphened = cased.replace('_', "-");
    // The move of a guide and the name of an option need their colon.
    if word.ends_with(':') {
        all.extend([&cased, &hyphened].map(|word| (at..end, format!("{word}:"))));
    }
    all.extend([word, bare, cased.clone(), hyphened].map(|word| (at..end, word)));
    if !is_partition {
        all.extend(comment(line, at));
        all.extend(lone_sign(line, at));
    }
    all.extend(quoted(written, at));
    // This comes last, because such a word can be a value.
    all.extend(switch(&cased).map(|word| (at..end, word.into())));
    all
}

/// Returns the possible meanings if only the user can choose between them.
pub(super) fn unclear(line: &[char], at: usize, error: &ParseError) -> Option<(Range<usize>, Vec<String>)> {
    if let Some(groups) = PartitionGroups::of(line, at).filter(|groups| groups.is_unclear) {
        return Some((groups.at.clone(), Vec::from([groups.text()])));
    }
    let wanted = error.wanted()?;
    let (low, next) = Amount::read(line, at)?;
    let high = range_sign(line, next).and_then(|next| Amount::read(line, next));
    let end = high.as_ref().map_or(next, |(_, next)| *next);
    let unit = |unit: &str| match &high {
        Some((high, _)) => format!("{}{unit}..{}{unit}", low.number, high.number),
        None => format!("{}{unit}", low.number),
    };
    let meanings = if wanted.contains("bytes") {
        match low.unit.as_str() {
            "k" => Vec::from([unit("KB"), unit("KiB")]),
            "m" => Vec::from([unit("MB"), unit("MiB")]),
            _ => return None,
        }
    } else if wanted.contains("time") {
        match (low.unit.as_str(), thousands(&low.number)) {
            ("m", _) if high.is_none() => Vec::from([unit("ms"), format!("{}s", low.number.parse::<u64>().ok()? * 60)]),
            ("", _) if high.as_ref().is_some_and(|(high, _)| high.unit.is_empty()) => Vec::from([unit("ms")]),
            (name, Some(whole)) if high.is_none() => {
                let unit = unit_of(name)?.0;
                let part = low.number.replace(',', ".");
                let part = part.trim_end_matches('0').trim_end_matches('.');
                Vec::from([format!("{whole}{unit}"), format!("{part}{unit}")])
            }
            _ => return None,
        }
    } else {
        return None;
    };
    Some((at..end, meanings))
}

fn blank_or_comment(rest: &[char]) -> bool {
    rest.iter().find(|c| **c != ' ').is_none_or(|c| *c == '#')
}

/// Returns the end of the statement: a comment, or the end of the line.
fn statement_end(line: &[char], at: usize) -> usize {
    let begins_comment = |place: &usize| line[*place] == '#' && line[place - 1] == ' ';
    (at.max(1)..line.len()).find(begins_comment).unwrap_or(line.len())
}

fn word_before(line: &[char], at: usize) -> usize {
    let end = line[..at].iter().rposition(|c| *c != ' ').unwrap_or(0);
    line[..end].iter().rposition(|c| *c == ' ').map_or(0, |space| space + 1)
}

fn skip_spaces(line: &[char], at: usize) -> usize {
    at + line[at..].iter().take_while(|c| **c == ' ').count()
}

fn letters(line: &[char], at: usize) -> String {
    line[at..].iter().take_while(|c| c.is_alphabetic()).map(char::to_ascii_lowercase).collect()
}

/// Returns the end of a word, including punctuation after it; `None` if the word continues.
fn tail(line: &[char], at: usize) -> Option<usize> {
    let signs = line[at..].iter().take_while(|c| matches!(c, ',' | ':' | '.' | ';')).count();
    let end = at + signs;
    let is_end = line.get(end).is_none_or(|c| *c == ' ');
    // A semicolon in the middle separates two parts.
    let separates = line[at..end].contains(&';') && !blank_or_comment(&line[end..]);
    (is_end && !separates).then_some(end)
}

/// Returns the comparison for `==`, `=>`, `=<` and `<>` of other languages.
fn comparison(line: &[char], at: usize) -> Option<Meaning> {
    let is_part = |c: &char| matches!(c, '=' | '<' | '>' | '!');
    let start = line[..at].iter().rposition(|c| !is_part(c)).map_or(0, |place| place + 1);
    let end = at + line[at..].iter().take_while(|c| is_part(c)).count();
    let sign = match line[start..end] {
        ['=', '='] | ['=', '=', '='] => "=",
        ['=', '>'] => ">=",
        ['=', '<'] => "<=",
        ['<', '>'] | ['=', '!'] | ['!', '=', '='] => "!=",
        _ => return None,
    };
    Some((start..end, sign.into()))
}

// ---- Numbers with a unit -----------------------------------------------------------------------

/// Units as people write them, each with the unit of the language and a factor.
const UNITS: &[(&str, &str, u64)] = &[
    ("us", "us", 1),
    ("usec", "us", 1),
    ("microseconds", "us", 1),
    ("ms", "ms", 1),
    ("msec", "ms", 1),
    ("millisecond", "ms", 1),
    ("milliseconds", "ms", 1),
    ("s", "s", 1),
    ("sec", "s", 1),
    ("secs", "s", 1),
    ("second", "s", 1),
    ("seconds", "s", 1),
    ("min", "s", 60),
    ("minute", "s", 60),
    ("minutes", "s", 60),
    ("%", "%", 1),
    ("percent", "%", 1),
    ("b", "B", 1),
    ("bytes", "B", 1),
    ("kb", "KB", 1),
    ("kib", "KiB", 1),
    ("mb", "MB", 1),
    ("mib", "MiB", 1),
];

fn unit_of(name: &str) -> Option<(&'static str, u64)> {
    UNITS.iter().find(|(written, ..)| *written == name).map(|(_, unit, count)| (*unit, *count))
}

/// A number with its unit.
struct Amount {
    number: String,
    /// The letters after the number in lower case. They may not be a valid unit.
    unit: String,
    /// True if it is a rate: `/s`.
    per_second: bool,
}

impl Amount {
    /// Parses `1,5 Sec` or `64 kb / s`. Also returns the position after it.
    fn read(line: &[char], at: usize) -> Option<(Amount, usize)> {
        let is_digit = |place: usize| line.get(place).is_some_and(char::is_ascii_digit);
        let mut end = at;
        while is_digit(end) || end > at && matches!(line.get(end), Some(',' | '.' | '\'' | '’')) && is_digit(end + 1)
        {
            end += 1;
        }
        if end == at {
            return None;
        }
        let number = line[at..end].iter().collect();
        let (mut unit, start) = (String::new(), skip_spaces(line, end));
        if line.get(start) == Some(&'%') {
            (unit, end) = (String::from("%"), start + 1);
        } else {
            let letters = letters(line, start);
            let next = start + letters.chars().count();
            let is_whole = !is_digit(next);
            if is_whole && (start == end || unit_of(&letters).is_some()) && letters != "to" {
                (unit, end) = (letters, next);
            }
        }
        let rate = ["/ s", "/s", "/sec", "/second", "per second"].iter().find_map(|rate| {
            let start = skip_spaces(line, end);
            let next = start + rate.len();
            let here = line.get(start..next)?.iter().copied().eq(rate.chars());
            (here && line.get(next).is_none_or(|c| !c.is_alphanumeric())).then_some(next)
        });
        Some((Amount { number, unit, per_second: rate.is_some() }, rate.unwrap_or(end)))
    }

    /// Returns the amount as the language writes it. `other` is the unit of a number without one.
    fn text(&self, other: &str) -> Option<String> {
        let name = if self.unit.is_empty() { other } else { &self.unit };
        let rate = if self.per_second { "/s" } else { "" };
        if name == "x" {
            return Some(format!("x{}", decimal(&self.number)?));
        }
        if name.is_empty() {
            return Some(format!("{}{rate}", thousands(&self.number).or_else(|| decimal(&self.number))?));
        }
        let (unit, count) = unit_of(name)?;
        let number = match count {
            1 => decimal(&self.number)?,
            _ => format!("{}", self.number.parse::<u64>().ok()?.checked_mul(count)?),
        };
        Some(format!("{number}{unit}{rate}"))
    }
}

/// Returns the whole number if its separators can only be thousands separators: `1,500`.
fn thousands(number: &str) -> Option<String> {
    let mut parts = number.split([',', '.', '\'', '’']);
    let first = parts.next().filter(|first| first.len() <= 3 && *first != "0")?;
    let rest: Vec<&str> = parts.collect();
    (!rest.is_empty() && rest.iter().all(|part| part.len() == 3)).then(|| [first, &rest.concat()].concat())
}

/// Returns the number with a decimal point; `None` if a comma can separate thousands.
fn decimal(number: &str) -> Option<String> {
    let signs: Vec<char> = number.chars().filter(|c| !c.is_ascii_digit()).collect();
    match signs.as_slice() {
        [] | ['.'] => Some(number.into()),
        [','] if thousands(number).is_none() => Some(number.replace(',', ".")),
        // If there are two kinds of separators, the last one is the decimal point.
        [thousand, .., point] if thousand != point => {
            let (whole, part) = number.rsplit_once(*point)?;
            Some(format!("{}.{part}", thousands(whole)?))
        }
        _ => None,
    }
}

/// Returns the position after the sign of a range: `..`, `-`, `~` or `to`.
fn range_sign(line: &[char], at: usize) -> Option<usize> {
    let start = skip_spaces(line, at);
    let rest = &line[start..];
    let length = match rest {
        ['.', '.', ..] | ['…', ..] => rest.iter().take_while(|c| matches!(c, '.' | '…' | '=' | '<')).count(),
        ['-' | '~', ..] => rest.iter().take_while(|c| matches!(c, '-' | '~')).count(),
        ['t', 'o', ' ', ..] => 2,
        _ => return None,
    };
    Some(skip_spaces(line, start + length))
}

/// Repairs numbers with units: `10 ms`, `1,5s`, `20MS`, `10–20 ms`, `1,000`, `1.5x`.
fn measure(line: &[char], at: usize) -> Option<Meaning> {
    if line[at] == 'x' {
        let (pace, next) = Amount::read(line, at + 1)?;
        return Some((at..tail(line, next)?, format!("x{}", decimal(&pace.number)?)));
    }
    let (low, next) = Amount::read(line, at)?;
    if let Some((high, end)) = range_sign(line, next).and_then(|next| Amount::read(line, next)) {
        let unit = [&high.unit, &low.unit].into_iter().find(|unit| !unit.is_empty())?;
        return Some((at..tail(line, end)?, format!("{}..{}", low.text(unit)?, high.text(unit)?)));
    }
    let unit = if low.number == "0" { "ms" } else { "" };
    Some((at..tail(line, next)?, low.text(unit)?))
}

// ---- Servers -----------------------------------------------------------------------------------

/// Returns `leader`, `s1` or `c2` as the language writes it.
fn name_of(word: &str) -> Option<String> {
    let lower = word.to_ascii_lowercase();
    let digits = lower.strip_prefix(['s', 'c']).filter(|digits| !digits.is_empty());
    if digits.is_some_and(|digits| digits.bytes().all(|byte| byte.is_ascii_digit())) {
        return Some(lower.to_ascii_uppercase());
    }
    matches!(lower.as_str(), "leader" | "follower").then_some(lower)
}

fn read_name(line: &[char], at: usize) -> Option<(String, usize)> {
    let word: String = line.get(at..)?.iter().take_while(|c| c.is_alphanumeric()).collect();
    Some((name_of(&word)?, at + word.chars().count()))
}

/// Repairs links: `s1 → s3`, `S1 - S3`, `S3 <- S1`.
fn link(line: &[char], at: usize) -> Option<Meaning> {
    let (from, next) = read_name(line, at)?;
    let start = skip_spaces(line, next);
    let is_sign = |c: &&char| matches!(c, '-' | '=' | '<' | '>' | '~' | '→' | '←' | '↔');
    let sign: String = line[start..].iter().take_while(is_sign).collect();
    let (to, end) = read_name(line, skip_spaces(line, start + sign.chars().count()))?;
    let text = match sign.as_str() {
        "->" | "-->" | "=>" | "==>" | "~>" | ">" | "→" | "-→" => format!("{from}->{to}"),
        "<-" | "<--" | "←" => format!("{to}->{from}"),
        "-" | "--" | "<->" | "<-->" | "<=>" | "↔" => format!("{from}-{to}"),
        _ => return None,
    };
    Some((at..tail(line, end)?, text))
}

/// Returns the start of the groups if the position is inside a `partition`.
fn groups_start(line: &[char], at: usize) -> Option<usize> {
    const WORD: &str = "partition";
    let is_word = |place: &usize| (*place == 0 || line[place - 1] == ' ') && letters(line, *place) == WORD;
    let start = (0..at.min(line.len())).find(is_word)? + WORD.len();
    Some(skip_spaces(line, start))
}

/// The groups of a `partition`.
struct PartitionGroups {
    at: Range<usize>,
    all: Vec<Vec<String>>,
    /// True if the names can also form other groups: `S1,S2 S3,S4`, `S1 S2 - S3`.
    is_unclear: bool,
}

impl PartitionGroups {
    fn of(line: &[char], at: usize) -> Option<PartitionGroups> {
        let start = groups_start(line, at)?;
        let end = statement_end(line, start);
        let (mut names, mut place) = (Vec::new(), start);
        loop {
            let gap: String = line[place..end].iter().take_while(|c| !c.is_alphanumeric()).collect();
            place += gap.chars().count();
            if place == end {
                break;
            }
            let (name, next) = read_name(line, place)?;
            names.push((gap, name));
            place = next;
        }
        let gaps = || names.iter().skip(1).map(|(gap, _)| gap.as_str());
        let has_sign = |gap: &str| gap.contains(|c| !matches!(c, ' ' | ','));
        // `S1-S3` can mean a link, two groups, or three servers.
        if gaps().any(|gap| gap.contains(['-', '.']) && gap != " - ") {
            return None;
        }
        let by_spaces = !gaps().any(has_sign) && gaps().any(|gap| gap.contains(',')) && gaps().any(|gap| gap == " ");
        let is_unclear = by_spaces || gaps().any(|gap| gap == " - ");
        let mut all: Vec<Vec<String>> = Vec::new();
        for (gap, name) in names {
            match all.last_mut() {
                Some(group) if !(has_sign(&gap) || by_spaces && gap == " ") => group.push(name),
                _ => all.push(Vec::from([name])),
            }
        }
        Some(PartitionGroups { at: start..end, all, is_unclear })
    }

    fn text(&self) -> String {
        self.all.iter().map(|group| group.join(" ")).collect::<Vec<_>>().join(" | ")
    }
}

// ---- Words and signs ---------------------------------------------------------------------------

/// Returns a word without the marks around it and the punctuation after it.
fn bare(word: &str, is_last: bool) -> String {
    let is_end = |c: char| matches!(c, ',' | ':' | '.') || c == ';' && is_last;
    let mut word = word.trim_end_matches(is_end);
    let is_mark = |c: char| "\"'`*“”„‟«»‘’‚″".contains(c);
    while let Some(inside) = word.strip_prefix(is_mark).and_then(|word| word.strip_suffix(is_mark)) {
        word = inside.trim_end_matches(is_end);
    }
    word.into()
}

/// Returns a word in lower case, with capital letters for servers and clients.
fn cased(word: &str) -> String {
    let parts = word.split_inclusive(|c: char| !c.is_alphanumeric());
    let cased = parts.map(|part| {
        let name = part.trim_end_matches(|c: char| !c.is_alphanumeric());
        name_of(name).unwrap_or_else(|| name.to_ascii_lowercase()) + &part[name.len()..]
    });
    cased.collect()
}

/// Returns `on` or `off` for the words of other programs.
fn switch(word: &str) -> Option<&'static str> {
    match word {
        "true" | "yes" | "enabled" | "1" => Some("on"),
        "false" | "no" | "disabled" | "0" => Some("off"),
        _ => None,
    }
}

/// Replaces commas, and a colon after the first word, by spaces. A comma inside a number does not separate items,
/// except in a log.
fn list(written: &[char], line: &[char], at: usize, end: usize) -> Option<Meaning> {
    if let Some(colon) = line[at..end].iter().position(|c| *c == ':').filter(|_| blank_or_comment(&line[..at])) {
        return Some((at + colon..at + colon + 1, " ".into()));
    }
    let end = statement_end(line, at);
    let is_log = line[..at].split(|c| !c.is_alphabetic()).any(|word| word.iter().copied().eq("log".chars()));
    let is_digit = |place: usize| line.get(place).is_some_and(char::is_ascii_digit);
    let separates =
        |place: usize| line[place] == ',' && (is_log || place == 0 || !is_digit(place - 1) || !is_digit(place + 1));
    let is_list = !line[at..end].contains(&'"') && (at..end).any(separates);
    is_list.then(|| (at..end, (at..end).map(|place| if separates(place) { ' ' } else { written[place] }).collect()))
}

/// Repairs comments and separator lines of other languages.
fn comment(line: &[char], at: usize) -> Option<Meaning> {
    let is_start = line[..at].iter().all(|c| *c == ' ');
    match &line[at..] {
        ['/', '/', ..] => Some((at..at + 2, "#".into())),
        [';', ..] | ['-', '-', ..] | ['=', '=', ..] | ['*', '*', ..] | ['~', '~', ..] if is_start => {
            Some((at..at + 1, "#".into()))
        }
        _ => None,
    }
}

/// Removes a sign between two words that the language does not have: `servers = 3`, `at 5ms: crash S1`, `- crash S1`.
fn lone_sign(line: &[char], at: usize) -> Option<Meaning> {
    let is_lone = line.get(at + 1).is_none_or(|c| *c == ' ');
    let compares = |c: &char| matches!(c, '=' | '<' | '>' | '!');
    let goes = match line[at] {
        ':' | ',' | '-' | '→' => is_lone,
        '•' | '*' | '·' | '+' => line[..at].iter().all(|c| *c == ' '),
        ';' => blank_or_comment(&line[at + 1..]),
        '=' => !line[..at].last().is_some_and(compares) && !line.get(at + 1).is_some_and(compares),
        _ => false,
    };
    goes.then(|| (at..at + 1, String::new()))
}

/// Replaces typographic quotation marks around whole texts by plain ones. The text inside does not change.
fn quoted(line: &[char], at: usize) -> Option<Meaning> {
    let (mut out, mut place, mut changed) = (String::new(), at, false);
    while place < line.len() {
        let closing = match line[place] {
            _ if place > at && !matches!(line[place - 1], ' ' | '(') => "",
            '"' if line[place + 1..].contains(&'"') => "\"",
            '"' | '“' | '”' | '″' => "”“″\"",
            '„' | '‟' => "“”\"",
            '«' => "»",
            '»' => "«",
            '‘' | '‚' | '\'' => "’‘'",
            '「' => "」",
            _ => "",
        };
        let ends = |end: &usize| {
            closing.contains(line[*end]) && line.get(end + 1).is_none_or(|c| matches!(c, ' ' | ')' | '{' | ',' | ';'))
        };
        let mut rest = if closing.is_empty() { 0..0 } else { place + 1..line.len() };
        match rest.find(ends) {
            Some(end) => {
                let inside: String = line[place + 1..end].iter().collect();
                if inside.contains('"') {
                    return None;
                }
                changed |= closing != "\"";
                out.extend(["\"", inside.trim(), "\""]);
                place = end + 1;
            }
            None => {
                out.push(line[place]);
                place += 1;
            }
        }
    }
    changed.then_some((at..line.len(), out))
}
