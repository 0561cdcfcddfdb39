//! The icons of the buttons.

use super::element::{El, svg};

/// Returns an empty picture that screen readers ignore.
pub fn picture(view: &str) -> El {
    svg("svg").attr("viewBox", view).attr("aria-hidden", "true")
}

/// Returns a line in the colour of the text.
pub fn stroke(d: &str, width: &str) -> El {
    svg("path").attr("d", d).attr("fill", "none").attr("stroke", "currentColor").attr("stroke-width", width)
}

fn icon(sign: El) -> El {
    picture("0 0 16 16").child(sign)
}

fn full(d: &str) -> El {
    icon(svg("path").attr("d", d))
}

/// Play.
pub fn play_icon() -> El {
    full("M4 2.2v11.6a.6.6 0 0 0 .9.5l9.4-5.8a.6.6 0 0 0 0-1L4.9 1.7a.6.6 0 0 0-.9.5z")
}

/// Pause.
pub fn pause_icon() -> El {
    full("M3.5 2h3v12h-3zM9.5 2h3v12h-3z")
}

/// One step back.
pub fn back_icon() -> El {
    full("M12.5 2v12h-2V2zM8.5 2.9v10.2L1.5 8z")
}

/// One step forward.
pub fn forward_icon() -> El {
    full("M3.5 2v12h2V2zM7.5 2.9v10.2l7-5.1z")
}

/// Close.
pub fn close_icon() -> El {
    let sign = stroke("M2.5 2.5l11 11m0-11l-11 11", "1.8").attr("stroke-linecap", "round");
    icon(sign).attr("width", "12").attr("height", "12")
}

/// The sign of a button that opens a list.
pub fn down_icon() -> El {
    picture("0 0 10 6").attr("width", "10").attr("height", "6").child(stroke("M1 1l4 4 4-4", "1.5"))
}

/// A branch.
pub fn fork_icon() -> El {
    let sign = stroke("M4 15V1m0 9c0-5 8-3 8-9", "2");
    icon(sign)
}
