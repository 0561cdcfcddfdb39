//! The picture of the cluster at the end of a part, as the page draws it: on a ring, in rows, or only its logs.

use alloc::format;
use alloc::string::String;

use raft_core::Time;
use raft_sim_picture::lettering::Font;
use raft_sim_picture::motion::Motion;
use raft_sim_picture::{Arrangement, Moment, View, picture, svg};
use raft_sim_scenario::text::Text;

use super::super::Excerpt;
use super::super::film::Film;
use super::canvas::{self, Canvas, FAINT, RIGHT_ALIGNED, SOFT};

const MARGIN: i64 = 8;
const HEADING_HEIGHT: i64 = 36;
const HEADING_BASELINE: i64 = 23;

/// The size of the ring. With its heading and margins, it has 640 × 520 px.
const RING_WIDTH: u16 = 624;
const RING_HEIGHT: u16 = 476;

/// Returns the picture of the servers on a ring, with clients and messages.
pub fn ring(excerpt: &Excerpt) -> String {
    still(excerpt, text!("the cluster"), ring_view())
}

/// Returns the picture of the ring for a film. A ring that needs more room shrinks, so all frames have one size.
pub(in crate::export) fn frame(film: &Film, motion: &mut Motion, caption_height: i64) -> String {
    let position = Excerpt::at(film.walk.clone()).translated(film.translate);
    let mut view = ring_view();
    view.labels = position.labels();
    view.translate = film.translate;

    let picture = if let Some(still) = film.still() {
        picture(&still, &view)
    } else {
        let moment = film.moment();
        view.is_moving = true;
        view.motion = motion;
        let picture = picture(&moment, &view);
        motion.remember(&moment, &picture);
        picture
    };

    let (width, needed_height) = svg::size(&picture);
    let mut elements = svg::elements(&picture);
    let mut height = i64::from(RING_HEIGHT);
    if needed_height > height {
        let thousandths = height * 1_000 / needed_height;
        elements = format!("<g transform=\"scale(0.{thousandths:03})\">\n{elements}</g>\n");
    }

    if caption_height > 0 {
        let caption = svg::caption_elements(film.caption(), &ring_view()).concat();
        elements += &format!("<g transform=\"translate(0 {height})\">\n{caption}</g>\n");
        height += caption_height;
    }
    with_time(&position, text!("the cluster"), (width, height), &elements)
}

/// Returns the height that each [`frame`] of a film needs for its longest caption.
pub(in crate::export) fn caption_height(film: &Film) -> i64 {
    let lines = film.rests().map(|rest| svg::caption_elements(rest.caption, &ring_view()).len());
    svg::caption_height(lines.max().unwrap_or(0)) as i64
}

/// Returns the whole picture: a row for each server with its log, and the clients and messages.
pub fn rows(excerpt: &Excerpt) -> String {
    still(excerpt, text!("the cluster and its logs"), rows_view(excerpt, &excerpt.end.moment(), Rows::WithMessages))
}

/// Returns the picture of all logs: the rows without clients and messages.
pub fn log(excerpt: &Excerpt) -> String {
    still(excerpt, text!("logs"), rows_view(excerpt, &excerpt.end.moment(), Rows::LogsOnly))
}

pub(super) fn ring_view() -> View<'static> {
    View::new(RING_WIDTH.into(), RING_HEIGHT.into(), Arrangement::Ring).with_explained_ring()
}

#[derive(Clone, Copy)]
pub(super) enum Rows {
    LogsOnly,
    WithMessages,
}

pub(super) fn rows_view(excerpt: &Excerpt, moment: &Moment<'_>, rows: Rows) -> View<'static> {
    let has_messages = matches!(rows, Rows::WithMessages);
    svg::roomy_rows(moment, has_messages, excerpt.labels().first_index())
}

fn still<'e>(excerpt: &'e Excerpt, subject: Text, mut view: View<'e>) -> String {
    view.labels = excerpt.labels();
    view.translate = excerpt.translate;
    let picture = picture(&excerpt.end.moment(), &view);
    with_time(excerpt, subject, svg::size(&picture), &svg::elements(&picture))
}

/// Frames a picture with the time as its remark. A drawn story in which no time has passed gets none.
fn with_time(excerpt: &Excerpt, subject: Text, size: (i64, i64), elements: &str) -> String {
    if excerpt.story().is_drawn() && excerpt.to == Time::ZERO {
        return framed(excerpt, subject, "", size, elements);
    }

    let time = canvas::clock(excerpt.to);
    framed(excerpt, text!("{picture} at {time}", picture = subject, time = &time), &time, size, elements)
}

/// Returns a file with elements of a size under a heading: the title on the left, and a remark on the right.
pub(super) fn framed(
    excerpt: &Excerpt,
    subject: Text,
    remark: &str,
    (width, height): (i64, i64),
    elements: &str,
) -> String {
    let mut canvas =
        Canvas::with_background(FAINT, width + 2 * MARGIN, HEADING_HEIGHT + height + MARGIN, subject, excerpt);

    let remark_width = Font::regular(13.0).width(remark) as i64;
    let title_width = u16::try_from(width - 4 * MARGIN - remark_width).unwrap_or_default();
    canvas.bold((2 * MARGIN, HEADING_BASELINE), &Font::bold(13.0).fit(excerpt.shown_title(), title_width.into()));
    canvas.text((width, HEADING_BASELINE), SOFT, RIGHT_ALIGNED, remark);

    canvas.put(format_args!("<g transform=\"translate({MARGIN} {HEADING_HEIGHT})\">\n{elements}</g>\n"));
    canvas.finish()
}
