//! Draws a link as a QR code. A *module* is one of its squares.

use core::fmt::Write;

use qrcodegen::{QrCode, QrCodeEcc};

/// Returns the number of modules per side, and the dark modules as one path. The result is `None` if the text is too
/// long for a QR code.
pub fn outline(text: &str) -> Option<(i32, String)> {
    let code = QrCode::encode_text(text, QrCodeEcc::Low).ok()?;

    // Each horizontal run of dark modules is one rectangle.
    let mut path = String::new();
    for y in 0..code.size() {
        let mut x = 0;
        while x < code.size() {
            let wide = (x..code.size()).take_while(|&x| code.get_module(x, y)).count();
            if wide > 0 {
                write!(path, "M{x} {y}h{wide}v1h-{wide}z").expect("a string takes all");
            }
            // The module after the run is light.
            x += wide as i32 + 1;
        }
    }
    Some((code.size(), path))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_outline_covers_what_is_dark_and_nothing_else() {
        let text = "https://host/raft/#demo=figure-8&at=1.2s";
        let (size, d) = outline(text).expect("a short text");
        let code = QrCode::encode_text(text, QrCodeEcc::Low).expect("a short text");
        let mut dark = vec![false; (size * size) as usize];
        for run in d.split('M').skip(1) {
            let (place, run) = run.split_once('h').expect("a run");
            let (x, y) = place.split_once(' ').expect("a place");
            let (x, y): (i32, i32) = (x.parse().expect("a number"), y.parse().expect("a number"));
            let wide: i32 = run.split('v').next().expect("a width").parse().expect("a number");
            (x..x + wide).for_each(|x| dark[(y * size + x) as usize] = true);
        }
        for (place, dark) in dark.into_iter().enumerate() {
            let place = place as i32;
            assert_eq!(dark, code.get_module(place % size, place / size), "{place}");
        }
    }

    #[test]
    fn a_text_that_is_too_long_has_no_code() {
        assert!(outline(&"x".repeat(2_900)).is_some());
        assert!(outline(&"x".repeat(3_000)).is_none());
    }
}
