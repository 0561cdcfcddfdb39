//! Takes a link out of the URLs in which mail filters and learning platforms wrap it.
//!
//! Each wrapper is a *layer*. Most percent-encode the inner URL as a parameter of their own, and Proofpoint has two
//! codes of its own. The layers come off from the outside until the fragment is plain, so the readers of runs, levels
//! and exam sheets need to know none of this.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::{is_view_part, percent_decode, route};

/// The forms of a link, without `#`.
const FORMS: [&str; 8] = ["s2.", "s1.", "demo=", "src=", "text=", "sheet=", "solved=", "level="];
/// The forms whose own payload is percent-encoded.
const ENCODED_FORMS: [&str; 2] = ["#src=", "#text="];

/// The maximum number of decodings for one link. A layer takes up to two.
const MAX_DECODINGS: usize = 12;

/// Returns the plain link in a word, from its `#` on.
pub(super) fn plain_link(word: &str) -> Option<String> {
    unwrap(word, MAX_DECODINGS)
}

/// Returns the position of the first `hash_sign` that one of the [`FORMS`] follows.
pub(super) fn find_fragment(word: &str, hash_sign: &str) -> Option<usize> {
    let precedes_form = |at: &usize| starts_with_form(&word[at + hash_sign.len()..]);
    word.match_indices(hash_sign).map(|(at, _)| at).find(precedes_form)
}

fn starts_with_form(text: &str) -> bool {
    FORMS.iter().any(|form| text.starts_with(form))
}

fn unwrap(url: &str, decodings: usize) -> Option<String> {
    let decodings = decodings.checked_sub(1)?;
    let after_decoding = |text: &str| unwrap(&percent_decode(text).filter(|plain| plain != text)?, decodings);

    if let Some(inner) = without_proofpoint(url) {
        return unwrap(&inner, decodings);
    }
    if let Some(start) = find_fragment(url, "#") {
        let link = &url[start..];
        let may_have_layer = link.contains('%') && !ENCODED_FORMS.iter().any(|form| link.starts_with(form));
        let plainer = if may_have_layer { after_decoding(link) } else { None };
        return Some(plainer.unwrap_or_else(|| link.into()));
    }
    if !url.contains('%') {
        return None;
    }

    parameters(url).into_iter().find_map(|parameter| match find_fragment(parameter, "%23") {
        // Some wrappers encode only the `#`, and a decoding would then change the payload.
        Some(start) => unwrap(&format!("#{}", &parameter[start + "%23".len()..]), decodings),
        None => after_decoding(parameter),
    })
}

/// Splits a URL at each `&`, except before a part of a link such as `&moves=`, which a wrapper may have left plain.
fn parameters(url: &str) -> Vec<&str> {
    let mut parameters = Vec::new();
    let mut start = 0;
    for (at, _) in url.match_indices('&') {
        let name = url[at + 1..].split(['=', '%', '&']).next().unwrap_or_default();
        let is_of_link = is_view_part(name) || route::PARTS.iter().any(|(known, _)| *known == name);
        if !is_of_link {
            parameters.push(&url[start..at]);
            start = at + 1;
        }
    }
    parameters.push(&url[start..]);
    parameters
}

/// Returns the URL inside one of Proofpoint, or `None` for any other URL.
fn without_proofpoint(url: &str) -> Option<String> {
    // An outer layer that encodes only some signs has to come off first.
    let after = |start: &str| url.split_once(start).map(|(_, rest)| rest).filter(|rest| !rest.contains("%2A"));

    if let Some(rest) = after("urldefense.proofpoint.com/v2/url?u=") {
        return Some(rest.split('&').next()?.replace('-', "%").replace('_', "/"));
    }

    // The URL is between `__` and `__;`, and a word of a text ends before the `;`.
    let rest = after("urldefense.com/v3/__")?;
    let inner = rest.rsplit_once("__;").map(|(inner, _)| inner).or(rest.strip_suffix("__")).unwrap_or(rest);

    // A `*` stands for the `#`, or for each `%`.
    let mut pieces = inner.split('*');
    let mut plain = String::from(pieces.next()?);
    for piece in pieces {
        let is_code = piece.bytes().take(2).filter(u8::is_ascii_hexdigit).count() == 2 && !starts_with_form(piece);
        plain.extend([if is_code { "%" } else { "#" }, piece]);
    }
    Some(plain)
}
