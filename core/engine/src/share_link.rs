//! Share links: a scenario and its view in the fragment of a URL.
//!
//! - `#s2.…` contains the canonical text of a document, compressed by `short.rs`. It is the current form.
//! - `#s1.…` contains the deflated text as base64url without padding. It is the form of version 1. Today it is used for
//!   texts that are too long for `s2.`.
//! - `#demo=NAME` names a scenario of the page.
//! - `#src=URL` names a file on another site, by https, or on the page's own site.
//! - `#text=…` contains a scenario as percent-encoded text, for links that people write.
//!
//! The prefix is the link's *form*, and the rest its *payload*. `&at=1.2s` and the other *parts* of a [`View`] can
//! follow. The reader accepts the changes that chat tools make to links. It limits the size of its input and output,
//! and distinguishes a link that was cut from a corrupt one.
//!
//! A new link ends in a letter or a digit, because Markdown and chat tools take a final `_` or `-` for punctuation.

pub mod exam;
mod in_text;
pub mod route;
mod short;
#[cfg(test)]
mod tests;
mod wrapped;

use alloc::borrow::Cow;
use alloc::boxed::Box;
use alloc::format;
use alloc::string::{String, ToString};
use core::fmt;

use base64::Engine;
use base64::alphabet::URL_SAFE;
use base64::engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig};
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};
use percent_encoding::percent_decode_str;
use raft_core::{ServerId, Time};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{
    self as scenario, Lines, MAX_BYTES, MAX_SERVER_NUMBER, MAX_SERVERS, ParseError, Scenario, Speed, characters, units,
};

use crate::timeline::compare::Contrast;

pub use in_text::{Found, all_links, find_link, only_link};

/// The maximum size of a link in bytes.
pub const MAX_LINK: usize = 16 * 1024;
/// The maximum size in bytes of the URL of another file.
pub const MAX_SRC: usize = 2_000;
const MAX_DEMO_NAME: usize = 64;

/// The start of the link with a player's solutions of levels.
pub const SOLVED_LINK: &str = "#solved=";
/// Its end, by which a link that was cut is noticed.
pub const SOLVED_END: &str = ".end";

/// The content of a share link.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Link {
    /// The scenario.
    pub source: Source,
    /// The view.
    pub view: View,
}

/// The origin of the scenario.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Source {
    /// A scenario in the link, with the line numbers of its text.
    Scenario(Box<Scenario>, Lines),
    /// The name of a scenario of the page.
    Demo(String),
    /// The URL of a file: https, or a path on the page's own site.
    Src(String),
}

/// The view of a run. The page chooses the missing values.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct View {
    /// The time.
    pub at: Option<Time>,
    /// The number of events.
    pub event: Option<u64>,
    /// The digest of the world at this moment. It shows whether the current version replays the run correctly.
    pub digest: Option<u64>,
    /// Another seed.
    pub seed: Option<u64>,
    /// Another number of servers.
    pub servers: Option<u32>,
    /// The server that is selected.
    pub select: Option<ServerId>,
    /// The playback speed.
    pub speed: Option<Speed>,
    /// The comparison of two clusters that differ in one setting.
    pub compare: Option<Contrast>,
}

/// The reason why a link is refused.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum LinkError {
    /// The text after the `#` is missing.
    Empty,
    /// The link has none of the known forms.
    Unknown(String),
    /// The link has more than 16 KiB.
    TooLong,
    /// The link has a form of a later version, such as `s3.`.
    Version(String),
    /// The end of the link is missing.
    Cut,
    /// The link was changed.
    Corrupt,
    /// Its text has more than 64 KiB.
    TooBig,
    /// A part of the view is invalid.
    View {
        /// Its name.
        name: String,
        /// Its value.
        found: String,
    },
    /// The page has no scenario with this name.
    Demo(String),
    /// A URL that is not allowed.
    Src(BadSrc),
    /// The link contains a text that is not a valid scenario.
    Scenario(ParseError),
}

/// The reason why the URL of a file is refused.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum BadSrc {
    /// The URL is neither https nor a path on the same site.
    Scheme,
    /// The URL contains a user name or a password.
    Credentials,
    /// The URL has more than 2,000 characters.
    TooLong,
    /// The URL contains a character that URLs cannot have.
    Character,
}

impl fmt::Display for LinkError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.text().fmt(f)
    }
}

impl LinkError {
    /// Returns the mistake and the correction.
    pub fn text(&self) -> Text {
        let verbatim = |word: &str| Text::verbatim(word);
        match self {
            LinkError::Empty => "this URL contains no scenario".into(),
            LinkError::Unknown(found) => text!(
                "\"{found}\" is no share link: a share link starts with s2., s1., demo=, src= or text=",
                found = verbatim(found)
            ),
            LinkError::TooLong => text!("the link is longer than {limit} KiB", limit = MAX_LINK / 1024),
            LinkError::Version(found) => {
                text!("the link has the newer form \"{found}\": open it with a newer version", found = verbatim(found))
            }
            LinkError::Cut => "the link is incomplete: copy the whole link again".into(),
            LinkError::Corrupt => "the link is damaged: copy it again".into(),
            LinkError::TooBig => {
                text!("the scenario in the link is larger than {limit} KiB", limit = MAX_BYTES / 1024)
            }
            LinkError::View { name, found } => {
                let part = Text::verbatim(format!("{name}={found}"));
                let mut parts = VIEW_PARTS.iter().chain(&route::PARTS);
                let example = parts.find(|(known, _)| known == name).map_or("", |(_, example)| example);
                let example = Text::verbatim(format!("{name}={example}"));
                text!("the link has an invalid part \"{part}\": write for example \"{example}\"", part, example)
            }
            LinkError::Demo(found) => text!("there is no scenario \"{found}\"", found = verbatim(found)),
            LinkError::Src(BadSrc::Scheme) => "a file needs an https URL, or a path on this site".into(),
            LinkError::Src(BadSrc::Credentials) => "the URL of a file contains a user name: remove it".into(),
            LinkError::Src(BadSrc::TooLong) => {
                text!("the URL of a file is longer than {limit} characters", limit = MAX_SRC)
            }
            LinkError::Src(BadSrc::Character) => {
                "the URL of a file contains a character that must be percent-encoded".into()
            }
            LinkError::Scenario(error) => {
                let ParseError { line, column, .. } = *error;
                text!(
                    "the scenario in the link has an error in line {line}, column {column}: {error}",
                    line,
                    column,
                    error = error.text()
                )
            }
        }
    }
}

impl core::error::Error for LinkError {}

const BASE64: GeneralPurpose = GeneralPurpose::new(
    &URL_SAFE,
    GeneralPurposeConfig::new()
        .with_encode_padding(false)
        .with_decode_padding_mode(DecodePaddingMode::RequireNone)
        .with_decode_allow_trailing_bits(true),
);

/// Returns the fragment with a scenario and a view: `#s2.…&at=1.2s`.
pub fn encode(scenario: &Scenario, view: &View) -> String {
    format!("{}{view}", shortened(&scenario::format(scenario)))
}

/// Returns the fragment with a text in the current form, unless the text is too long for it.
fn shortened(text: &str) -> String {
    short::pack(text).map_or_else(|| deflated(text), |packed| format!("#s2.{packed}"))
}

/// Returns the fragment with a text exactly as it is.
pub fn deflated(text: &str) -> String {
    const TIGHTEST: u8 = 10;
    let mut link = format!("#s1.{}", BASE64.encode(compress_to_vec(text.as_bytes(), TIGHTEST)));
    // Only a full group of four letters can end like this. "AA" is one more byte, which DEFLATE never reads.
    if link.ends_with(['-', '_']) {
        link.push_str("AA");
    }
    link
}

impl Link {
    /// Returns the fragment of the link.
    pub fn fragment(&self) -> String {
        match &self.source {
            Source::Scenario(scenario, _) => encode(scenario, &self.view),
            Source::Demo(name) => format!("#demo={name}{}", self.view),
            Source::Src(url) => format!("#src={}{}", percent_encode(url), self.view),
        }
    }
}

/// The parts after the source: `&at=1.2s&digest=…`.
impl fmt::Display for View {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fn part(f: &mut fmt::Formatter<'_>, name: &str, value: Option<impl fmt::Display>) -> fmt::Result {
            value.map_or(Ok(()), |value| write!(f, "&{name}={value}"))
        }

        part(f, "at", self.at)?;
        part(f, "event", self.event)?;
        part(f, "seed", self.seed)?;
        part(f, "servers", self.servers)?;
        part(f, "select", self.select)?;
        part(f, "speed", self.speed)?;
        part(f, "compare", self.compare)?;
        part(f, "digest", self.digest.map(|digest| format!("{digest:016x}")))
    }
}

/// The parts of a view, each with an example.
const VIEW_PARTS: [(&str, &str); 8] = [
    ("at", "1.2s"),
    ("event", "120"),
    ("seed", "7"),
    ("servers", "3"),
    ("select", "S2"),
    ("speed", "1/20"),
    ("compare", "pre-vote.off.on"),
    ("digest", "0123456789abcdef"),
];

fn is_view_part(name: &str) -> bool {
    VIEW_PARTS.iter().any(|(known, _)| *known == name)
}

impl View {
    /// Returns a scenario with the seed and the number of servers of the link. The steps may name servers that are then
    /// missing.
    pub fn apply(&self, mut scenario: Scenario) -> Result<Scenario, ParseError> {
        scenario.seed = self.seed.unwrap_or(scenario.seed);
        scenario.hide_outdated_texts();
        let Some(count) = self.servers else { return Ok(scenario) };
        scenario.servers = Scenario::first_servers(count);
        scenario.checked()
    }

    /// Sets one part by name. Refuses an invalid value, and ignores unknown names.
    fn set(&mut self, name: &str, value: &str) -> Result<(), LinkError> {
        fn put<T>(field: &mut Option<T>, value: Option<T>) -> bool {
            *field = value;
            field.is_some()
        }

        let is_valid = match name {
            "at" => put(&mut self.at, units::time(value).ok()),
            "event" => put(&mut self.event, units::number(value)),
            "seed" => put(&mut self.seed, units::number(value)),
            "servers" => {
                let count = units::number(value).and_then(|count| u32::try_from(count).ok());
                put(&mut self.servers, count.filter(|count| (1..=MAX_SERVERS as u32).contains(count)))
            }
            "select" => {
                let server = units::named(value, 'S').filter(|server| *server <= MAX_SERVER_NUMBER);
                put(&mut self.select, server.map(ServerId))
            }
            "speed" => put(&mut self.speed, Speed::parse(value)),
            "compare" => put(&mut self.compare, Contrast::parse(value)),
            "digest" => {
                // A digest has 16 digits. If some are missing, the link was cut.
                let is_whole = value.len() == 16 && value.bytes().all(|byte| byte.is_ascii_hexdigit());
                put(&mut self.digest, if is_whole { u64::from_str_radix(value, 16).ok() } else { None })
            }
            _ => true,
        };

        let invalid = || LinkError::View { name: characters::shown(name), found: characters::shown(value) };
        if is_valid { Ok(()) } else { Err(invalid()) }
    }
}

/// The forms of links, with their prefixes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum LinkForm {
    Deflated,
    Short,
    Demo,
    Src,
    Text,
}

/// Reads a link: a URL with a fragment, a fragment, or its content.
pub fn decode(link: &str) -> Result<Link, LinkError> {
    if link.len() > MAX_LINK {
        return Err(LinkError::TooLong);
    }

    let fragment = fragment_of(link.trim_matches(is_blank));
    // A tool may have encoded the whole fragment again.
    let fragment = match form_of(fragment) {
        Ok(_) => Cow::Borrowed(fragment),
        Err(_) => percent_decode(fragment).map_or(Cow::Borrowed(fragment), Cow::Owned),
    };

    let (form, rest) = form_of(&fragment)?;
    let (text, view) = match form {
        LinkForm::Deflated => read_packed(rest, inflate)?,
        LinkForm::Short => read_packed(rest, short::unpack)?,
        LinkForm::Text => read_text(rest)?,
        LinkForm::Demo => return read_demo(rest),
        LinkForm::Src => return read_src(rest),
    };

    let parsed = scenario::parse(&text).map_err(LinkError::Scenario)?;
    Ok(Link { source: Source::Scenario(Box::new(parsed.scenario), parsed.lines), view })
}

/// Returns true if a link lacks its end. This does not unpack the scenario, if the form allows it.
pub(crate) fn is_cut(link: &str) -> bool {
    let result = match form_of(fragment_of(link.trim_matches(is_blank))) {
        Ok((LinkForm::Short, rest)) => {
            read_payload_and_view(rest).and_then(|(payload, _)| short::letters(&payload)).map(|_| ())
        }
        _ => decode(link).map(|_| ()),
    };
    matches!(result, Err(LinkError::Cut | LinkError::View { .. }))
}

fn is_blank(c: char) -> bool {
    c.is_whitespace() || is_invisible(c)
}

/// Returns true for characters that chat tools insert into long words.
fn is_invisible(c: char) -> bool {
    matches!(c, '\u{00AD}' | '\u{200B}'..='\u{200F}' | '\u{2060}'..='\u{2064}' | '\u{FEFF}')
}

/// Returns the text after the `#`, also if that is encoded, or the whole text without one.
fn fragment_of(link: &str) -> &str {
    if form_of(link).is_ok() {
        return link;
    }
    match (link.split_once('#'), link.split_once("%23")) {
        (Some((_, fragment)), _) | (None, Some((_, fragment))) => fragment,
        (None, None) if link.contains("://") => "",
        (None, None) => link.trim_start_matches(|c: char| !c.is_ascii_alphanumeric()),
    }
}

/// Returns the form of a fragment, and the text after its prefix.
fn form_of(fragment: &str) -> Result<(LinkForm, &str), LinkError> {
    const FORMS: [(&str, LinkForm); 5] = [
        ("s2.", LinkForm::Short),
        ("s1.", LinkForm::Deflated),
        ("demo=", LinkForm::Demo),
        ("src=", LinkForm::Src),
        ("text=", LinkForm::Text),
    ];

    let fragment = fragment.trim_start_matches(is_blank);
    if let Some((rest, form)) = FORMS.iter().find_map(|(head, form)| Some((fragment.strip_prefix(head)?, *form))) {
        return Ok((form, rest));
    }

    if fragment.is_empty() {
        return Err(LinkError::Empty);
    }
    if FORMS.iter().any(|(prefix, _)| prefix.starts_with(fragment)) {
        return Err(LinkError::Cut);
    }

    // A later version can have the form `s3.`.
    let head = fragment.split(['.', '=', '&']).next().unwrap_or_default();
    if fragment[head.len()..].starts_with('.') && units::named(head, 's').is_some() {
        return Err(LinkError::Version(characters::shown(&format!("{head}."))));
    }
    Err(LinkError::Unknown(characters::shown(fragment)))
}

/// Reads a form with a compressed text and a view: `…&at=1.2s`.
fn read_packed(rest: &str, unpack: fn(&str) -> Result<String, LinkError>) -> Result<(String, View), LinkError> {
    let (payload, view) = read_payload_and_view(rest)?;
    Ok((unpack(&payload)?, view))
}

/// Returns the text of a link with the prefix `s1.`.
fn inflate(payload: &str) -> Result<String, LinkError> {
    // `+` and `/` belong to the other alphabet of base64.
    let mut letters = payload.replace('=', "").replace('+', "-").replace('/', "_").into_bytes();
    // Four letters contain three bytes. A single letter at the end means that others are missing.
    if letters.len() % 4 == 1 {
        letters.pop();
    }

    let bytes = BASE64.decode(letters).map_err(|_| LinkError::Corrupt)?;
    if bytes.is_empty() {
        return Err(LinkError::Cut);
    }

    let text = decompress_to_vec_with_limit(&bytes, MAX_BYTES).map_err(|error| match error.status {
        TINFLStatus::FailedCannotMakeProgress | TINFLStatus::NeedsMoreInput => LinkError::Cut,
        TINFLStatus::HasMoreOutput => LinkError::TooBig,
        _ => LinkError::Corrupt,
    })?;
    String::from_utf8(text).map_err(|_| LinkError::Corrupt)
}

fn read_demo(rest: &str) -> Result<Link, LinkError> {
    let (name, view) = read_payload_and_view(rest)?;
    let is_name_byte = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
    match name.as_str() {
        "" => Err(LinkError::Cut),
        name if name.len() <= MAX_DEMO_NAME && name.bytes().all(is_name_byte) => {
            Ok(Link { source: Source::Demo(name.to_string()), view })
        }
        name => Err(LinkError::Demo(characters::shown(name))),
    }
}

/// Reads a form whose payload has no white space and no `&`. Ignores parts that this version does not know.
fn read_payload_and_view(rest: &str) -> Result<(String, View), LinkError> {
    let rest = cleaned(rest);
    let mut parts = rest.split('&');
    let payload = parts.next().unwrap_or_default().to_string();

    let mut view = View::default();
    for part in parts {
        // A tool may have written `&` as in HTML.
        let part = part.strip_prefix("amp;").unwrap_or(part);
        let Some((name, value)) = part.split_once('=') else {
            // The part is a known name without a value, or the beginning of one: the end of the link is missing.
            let is_cut = !part.is_empty() && VIEW_PARTS.iter().any(|(name, _)| name.starts_with(part));
            if is_cut {
                return Err(LinkError::Cut);
            }
            continue;
        };
        view.set(name, value)?;
    }
    Ok((payload, view))
}

/// Returns the parts of a link without percent-encoding, and without what tools have added.
fn cleaned(parts: &str) -> String {
    let parts = strip_noise(parts);
    if parts.contains('%') { strip_noise(&percent_decode(&parts).unwrap_or(parts)) } else { parts }
}

/// Removes the characters that chat and mail tools add to a link: white space, line breaks with quotation marks,
/// invisible characters, closing brackets, quotes and punctuation.
fn strip_noise(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut at_line_start = false;
    for c in text.chars() {
        match c {
            // A quoted mail continues the link here.
            '>' if at_line_start => {}
            // Any other bracket or quote ends the link.
            '<' | '>' | '"' | '\'' | '|' | '(' | ')' | '[' | ']' | '{' | '}' | '`' => break,
            c if is_blank(c) => at_line_start |= c == '\n',
            c => {
                at_line_start = false;
                out.push(c);
            }
        }
    }

    let can_end_link = |c: char| c.is_ascii_alphanumeric() || ['-', '_', '%', '/'].contains(&c);
    out.truncate(out.trim_end_matches(|c| !can_end_link(c)).len());
    out
}

/// Reads `src=`. The URL can contain `&`, so the view is read from the end.
fn read_src(rest: &str) -> Result<Link, LinkError> {
    let rest = strip_noise(rest);
    let (url, view) = split_off_view(&rest)?;
    let url = decode_up_to_twice(url, |url| url.contains("://") || url.starts_with('/'));
    check_src(&url).map_err(LinkError::Src)?;
    Ok(Link { source: Source::Src(url), view })
}

/// Reads `text=`. The text can contain white space and punctuation, so nothing is removed.
fn read_text(rest: &str) -> Result<(String, View), LinkError> {
    let (text, view) = split_off_view(rest.trim_matches(is_blank))?;
    Ok((decode_up_to_twice(text, |text| text.contains(char::is_whitespace)), view))
}

/// Decodes percent-encoded text. Decodes it again if the result is not valid yet.
fn decode_up_to_twice(text: &str, looks_right: impl Fn(&str) -> bool) -> String {
    let once = percent_decode(text).unwrap_or_else(|| text.to_string());
    if looks_right(&once) || !once.contains('%') {
        return once;
    }
    percent_decode(&once).unwrap_or(once)
}

/// Reads the parts of a view from the end, and returns the payload before them.
fn split_off_view(mut rest: &str) -> Result<(&str, View), LinkError> {
    let mut view = View::default();
    while let Some((before, part)) = rest.rsplit_once('&') {
        let part = part.strip_prefix("amp;").unwrap_or(part);
        let Some((name, value)) = part.split_once('=').filter(|(name, _)| is_view_part(name)) else { break };
        view.set(name, value)?;
        rest = before;
    }
    Ok((rest, view))
}

/// Checks that the page may load a scenario from a URL: https without a user name, or a path on its own site.
/// Browsers treat `//host` and `/\host` as other sites.
pub fn check_src(url: &str) -> Result<(), BadSrc> {
    if url.len() > MAX_SRC {
        return Err(BadSrc::TooLong);
    }

    // Browsers remove tabs and line breaks and read `\` as `/`. The checks below would then see another URL than
    // the browser.
    if url.bytes().any(|byte| !byte.is_ascii_graphic() || matches!(byte, b'\\' | b'"' | b'<' | b'>' | b'`')) {
        return Err(BadSrc::Character);
    }

    const HTTPS: &str = "https://";
    let is_https = url.get(..HTTPS.len()).is_some_and(|scheme| scheme.eq_ignore_ascii_case(HTTPS));
    if !is_https {
        let has_scheme = first_segment(url).contains(':');
        let is_same_site = !url.is_empty() && !url.starts_with("//") && !has_scheme;
        return if is_same_site { Ok(()) } else { Err(BadSrc::Scheme) };
    }

    let host = first_segment(&url[HTTPS.len()..]);
    if host.contains('@') {
        return Err(BadSrc::Credentials);
    }
    // An IPv6 address starts with `[`.
    let has_host = host.starts_with(|c: char| c.is_ascii_alphanumeric() || c == '[');
    if has_host { Ok(()) } else { Err(BadSrc::Scheme) }
}

fn first_segment(url: &str) -> &str {
    url.split(['/', '?', '#']).next().unwrap_or_default()
}

/// Decodes `%41` as `A` and keeps invalid codes. Returns `None` if the bytes are not text.
pub fn percent_decode(text: &str) -> Option<String> {
    percent_decode_str(text).decode_utf8().ok().map(Cow::into_owned)
}

/// Encodes all characters that are not allowed in a fragment as `%41`, and also a sign at the end.
pub fn percent_encode(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for (index, byte) in text.bytes().enumerate() {
        let is_inner_sign = b"-_.~/:".contains(&byte) && index + 1 < text.len();
        if byte.is_ascii_alphanumeric() || is_inner_sign {
            out.push(byte.into());
        } else {
            out.push_str(&format!("%{byte:02X}"));
        }
    }
    out
}

/// Returns the fragment with a readable text, for links that people write: `#text=raft%201%0A…`.
pub fn encode_text(text: &str, view: &View) -> String {
    format!("#text={}{view}", percent_encode(text))
}
