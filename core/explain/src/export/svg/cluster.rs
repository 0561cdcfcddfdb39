//! The picture of the cluster at the end of a part, as the page draws it: on a ring, in rows, or only its logs.

use alloc::format;
use alloc::string::String;

use raft_core::Time;
use raft_sim_picture::lettering::Font;
use raft_sim_picture::motion::Motion;
use raft_sim_picture::{Arrangement, Moment, View, picture, svg};

use super::super::Excerpt;
use super::super::film::Film;
use super::canvas::{self, Canvas, FAINT, SOFT};

/// The space around a picture, and the height of its heading.
const MARGIN: i64 = 8;
const HEAD: i64 = 36;

/// The size of the ring. With its heading and margins, it has 640 × 520 px.
const RING: (u16, u16) = (624, 476);

/// Returns the picture of the servers on a ring, with clients and messages.
pub fn ring(excerpt: &Excerpt) -> String {
    still(excerpt, "the cluster", ring_view())
}

/// Returns the picture of the ring for a film. A ring that needs more room shrinks, so all frames have one size.
pub(in crate::export) fn frame(film: &Film, motion: &mut Motion, has_captions: bool) -> String {
    let position = Excerpt::at(film.walk.clone());
    let moment = film.moment();
    let mut view = ring_view();
    view.labels = position.labels();
    view.is_moving = true;
    view.motion = motion;
    let picture = picture(&moment, &view);
    motion.remember(&moment, &picture);
    let (width, needed) = svg::size(&picture);
    let mut elements = svg::elements(&picture);
    let mut height = i64::from(RING.1);
    if needed > height {
        elements = format!("<g transform=\"scale(0.{:03})\">\n{elements}</g>\n", height * 1_000 / needed);
    }
    if has_captions {
        let caption = svg::caption_elements(&film.caption, &ring_view()).concat();
        elements += &format!("<g transform=\"translate(0 {height})\">\n{caption}</g>\n");
        height += svg::CAPTION_HEIGHT;
    }
    with_time(&position, "the cluster", (width, height), &elements)
}

/// Returns the whole picture: a row for each server with its log, and the clients and messages.
pub fn rows(excerpt: &Excerpt) -> String {
    still(excerpt, "the cluster and its logs", rows_view(excerpt, &excerpt.end.moment(), true))
}

/// Returns the picture of all logs: the rows without clients and messages.
pub fn log(excerpt: &Excerpt) -> String {
    still(excerpt, "logs", rows_view(excerpt, &excerpt.end.moment(), false))
}

pub(super) fn ring_view() -> View<'static> {
    View::new(RING.0.into(), RING.1.into(), Arrangement::Ring).with_eight_hues()
}

pub(super) fn rows_view(excerpt: &Excerpt, moment: &Moment<'_>, has_messages: bool) -> View<'static> {
    svg::roomy_rows_from(moment, has_messages, excerpt.labels().first_index()).with_eight_hues()
}

fn still<'e>(excerpt: &'e Excerpt, what: &str, mut view: View<'e>) -> String {
    view.labels = excerpt.labels();
    let picture = picture(&excerpt.end.moment(), &view);
    let (size, elements) = (svg::size(&picture), svg::elements(&picture));
    with_time(excerpt, what, size, &elements)
}

fn with_time(excerpt: &Excerpt, what: &str, size: (i64, i64), elements: &str) -> String {
    if excerpt.story().is_drawn() && excerpt.to == Time::ZERO {
        return framed(excerpt, what, "", size, elements);
    }
    let time = canvas::clock(excerpt.to);
    framed(excerpt, &format!("{what} at {time}"), &time, size, elements)
}

/// Returns a file with elements of a size under a heading: the title on the left, and a remark on the right.
pub(super) fn framed(
    excerpt: &Excerpt,
    what: &str,
    remark: &str,
    (width, height): (i64, i64),
    elements: &str,
) -> String {
    let mut canvas = Canvas::on(FAINT, width + 2 * MARGIN, HEAD + height + MARGIN, what, excerpt);
    let room = u16::try_from(width - 32 - 8 * remark.len() as i64).unwrap_or_default();
    canvas.bold((2 * MARGIN, 23), &Font::bold(13.0).fit(excerpt.title().into(), room.into()));
    canvas.text((width, 23), SOFT, " text-anchor=\"end\"", remark);
    canvas.put(format_args!("<g transform=\"translate({MARGIN} {HEAD})\">\n{elements}</g>\n"));
    canvas.done()
}
