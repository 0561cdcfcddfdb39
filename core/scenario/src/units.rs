//! Numbers, times, sizes and speeds as a scenario writes them.

use alloc::format;
use alloc::string::String;
use core::fmt;

use raft_core::Time;

use super::MAX_TIME;

/// The maximum number of digits in the name of a server or a client. Such a number always fits a `u32`.
const MAX_NAME_DIGITS: usize = 9;

/// Returns the number in `S3` or `C2`.
pub fn named(text: &str, letter: char) -> Option<u32> {
    let digits =
        text.strip_prefix(letter).filter(|digits| digits.len() <= MAX_NAME_DIGITS && !digits.starts_with('0'))?;
    number(digits)?.try_into().ok()
}

/// Parses a number that has only decimal digits.
pub fn number(text: &str) -> Option<u64> {
    if text.bytes().all(|byte| byte.is_ascii_digit()) { text.parse().ok() } else { None }
}

/// The reason why a word is not a time.
#[derive(Debug)]
pub enum NoTime {
    TooFine,
    TooLong,
    Other,
}

/// Parses `250us`, `20ms`, `1.5s`.
pub fn time(text: &str) -> core::result::Result<Time, NoTime> {
    let unit_start = text.find(|c: char| !c.is_ascii_digit() && c != '.').ok_or(NoTime::Other)?;
    let (amount, unit) = text.split_at(unit_start);
    // The number of decimal places down to one microsecond.
    let decimals = match unit {
        "us" => 0,
        "ms" => 3,
        "s" => 6,
        _ => return Err(NoTime::Other),
    };

    let (whole, fraction) = match amount.split_once('.') {
        Some((_, "")) => return Err(NoTime::Other),
        Some((whole, fraction)) => (whole, fraction.trim_end_matches('0')),
        None => (amount, ""),
    };
    if whole.is_empty() || fraction.contains('.') {
        return Err(NoTime::Other);
    }
    if fraction.len() > decimals {
        return Err(NoTime::TooFine);
    }

    // `1.5s` is 1 × 10⁶ + 5 × 10⁵ microseconds.
    let shifted = |digits: &str, places: usize| number(digits)?.checked_mul(10u64.pow(places as u32));
    let whole_micros = shifted(whole, decimals).ok_or(NoTime::TooLong)?;
    let fraction_micros = shifted(fraction, decimals - fraction.len()).unwrap_or(0);
    match whole_micros.checked_add(fraction_micros) {
        Some(micros) if micros <= MAX_TIME.0 => Ok(Time(micros)),
        _ => Err(NoTime::TooLong),
    }
}

/// Formats a length of time for a reader, rounded down: `231 ms`, `1.5 s`.
pub fn length(time: Time) -> String {
    match time.0 {
        us if us < 1_000 => format!("{us} µs"),
        us if us < 10_000 => format!("{}.{} ms", us / 1_000, us % 1_000 / 100),
        us if us < 1_000_000 => format!("{} ms", us / 1_000),
        us => format!("{}.{} s", us / 1_000_000, us % 1_000_000 / 100_000),
    }
}

/// The units of a number of bytes, the largest first.
pub(crate) const BYTE_UNITS: [(u32, &str); 5] =
    [(1 << 20, "MiB"), (1_000_000, "MB"), (1 << 10, "KiB"), (1_000, "KB"), (1, "B")];

/// Multiplies a number such as `12.5` by a factor; `None` unless the product is whole.
pub fn scaled(amount: &str, factor: u64) -> Option<u64> {
    // `12.5` is 125 / 10.
    let (whole, fraction) = amount.split_once('.').unwrap_or((amount, ""));
    let divisor = 10u64.checked_pow(fraction.len().try_into().ok()?)?;
    let product = number(&[whole, fraction].concat())?.checked_mul(factor)?;

    product.is_multiple_of(divisor).then_some(product / divisor)
}

/// Returns the factor of a prefix such as `k` or `Gi`, in upper or lower case.
pub fn prefix_factor(prefix: &str) -> Option<u64> {
    const DECIMAL: [(&str, u64); 4] = [("", 1), ("k", 1_000), ("M", 1_000_000), ("G", 1_000_000_000)];
    const BINARY: [(&str, u64); 3] = [("Ki", 1 << 10), ("Mi", 1 << 20), ("Gi", 1 << 30)];
    DECIMAL.iter().chain(&BINARY).find(|(name, _)| name.eq_ignore_ascii_case(prefix)).map(|(_, factor)| *factor)
}

/// Parses a size that a scenario has to write in another way, such as `1GB` or `12.5MB`.
pub(crate) fn misspelt_bytes(text: &str) -> Option<Bytes> {
    let text = text.strip_suffix('B')?;
    let amount = text.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    let bytes = scaled(amount, prefix_factor(&text[amount.len()..])?)?;
    u32::try_from(bytes).ok().map(Bytes)
}

/// A number of bytes, printed in the largest unit that divides it: `64KiB`, `1500B`.
#[derive(Clone, Copy)]
pub(crate) struct Bytes(pub(crate) u32);

impl fmt::Display for Bytes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let fits = BYTE_UNITS.into_iter().find(|(size, _)| self.0 >= *size && self.0.is_multiple_of(*size));
        let (size, unit) = fits.unwrap_or((1, "B"));
        write!(f, "{}{unit}", self.0 / size)
    }
}

/// The playback speed of the page, simulated time per real time, as a reduced ratio.
///
/// ```
/// use raft_sim_scenario::Speed;
/// assert_eq!(Speed::parse("0.05"), Speed::new(1, 20));
/// ```
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Speed {
    pub(crate) numerator: u32,
    pub(crate) denominator: u32,
}

impl Speed {
    /// Returns a ratio; `None` outside 1/1000 to 100, or if a part is above a million.
    pub fn new(numerator: u32, denominator: u32) -> Option<Speed> {
        let (simulated, real) = (u64::from(numerator), u64::from(denominator));
        let has_valid_parts = simulated > 0 && real > 0 && simulated.max(real) <= 1_000_000;
        let is_in_range = simulated * 1_000 >= real && simulated <= real * 100;
        if !has_valid_parts || !is_in_range {
            return None;
        }

        let divisor = gcd(numerator, denominator);
        Some(Speed { numerator: numerator / divisor, denominator: denominator / divisor })
    }

    /// Returns the simulated part.
    pub fn numerator(self) -> u32 {
        self.numerator
    }

    /// Returns the real part.
    pub fn denominator(self) -> u32 {
        self.denominator
    }

    /// Parses `1/20`, `2` or `0.5`, with at most three decimals.
    pub fn parse(text: &str) -> Option<Speed> {
        let digits = |text: &str| number(text).and_then(|n| u32::try_from(n).ok());
        if let Some((numerator, denominator)) = text.split_once('/') {
            return Speed::new(digits(numerator)?, digits(denominator)?);
        }

        let (whole, fraction) = text.split_once('.').unwrap_or((text, "0"));
        let denominator = match fraction.len() {
            1 => 10,
            2 => 100,
            3 => 1_000,
            _ => return None,
        };
        let numerator = digits(whole)?.checked_mul(denominator)?.checked_add(digits(fraction)?)?;
        Speed::new(numerator, denominator)
    }
}

impl fmt::Display for Speed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.denominator {
            1 => write!(f, "{}", self.numerator),
            denominator => write!(f, "{}/{denominator}", self.numerator),
        }
    }
}

fn gcd(a: u32, b: u32) -> u32 {
    if b == 0 { a } else { gcd(b, a % b) }
}
