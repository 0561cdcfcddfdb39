//! A slide: the places of its picture and its texts, and its SVG.

use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};

use raft_sim_scenario::characters::{in_direction_of, reads_right_to_left};
use raft_sim_scenario::labels::Labels;
use raft_sim_scenario::text::Text;

use crate::card::{MessageFacts, line_to_entry};
use crate::description::in_words;
use crate::extent::Extent;
use crate::geometry::{Rect, point, tenths};
use crate::lettering::{Font, NARROWER, wrapped};
use crate::link::linked;
use crate::marks::{Colour, Group, Subject};
use crate::mentions::{Mention, stressed};
use crate::moment::ClientState;
use crate::stop::{StopPicture, Surface};
use crate::svg::{self, escaped, light};
use crate::{Arrangement, Moment, picture};

/// The width of a slide, in pixels.
pub const WIDTH: f64 = 1_280.0;
/// Its height.
pub const HEIGHT: f64 = 720.0;

const LEFT: f64 = 48.0;
const RIGHT: f64 = WIDTH - LEFT;
const PICTURE: Rect = Rect::new(32.0, 112.0, WIDTH - 32.0, 560.0);
const FOOT: Rect = Rect::new(LEFT, 684.0, 1_060.0, 706.0);
/// The foot with room for a warning of two lines.
const HIGH_FOOT: Rect = Rect { top: 673.0, bottom: 715.0, ..FOOT };
/// The size of a warning's type.
const WARNING: f64 = 17.0;

/// The distance between two lines, and between two paragraphs, in sizes of their type.
const LINE: f64 = 1.2;
const GAP: f64 = 0.3;

/// The size below which a text does not shrink. A longer text is cut.
const SMALLEST: f64 = 15.0;

/// One slide, in the reader's language. Its fields are for the crate that chooses the slides, and can change.
#[derive(Clone, PartialEq, Debug, Default)]
#[non_exhaustive]
pub struct Slide {
    /// The name of its run or chapter.
    #[doc(hidden)]
    pub label: String,
    #[doc(hidden)]
    pub heading: String,
    #[doc(hidden)]
    pub picture: Option<SlidePicture>,
    #[doc(hidden)]
    pub paragraphs: Vec<Paragraph>,
    /// The action between this slide and the next one.
    #[doc(hidden)]
    pub next: String,
    /// The broken rules and violated properties of its run. They take the place of `next`, which only a lesson has.
    #[doc(hidden)]
    pub warning: String,
    #[doc(hidden)]
    pub notes: Vec<String>,
    /// The words of its link, and the address.
    #[doc(hidden)]
    pub link: (String, String),
}

/// A paragraph below the picture.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Paragraph {
    /// Its words.
    pub words: String,
    /// True for a question or a rule, which is bold.
    pub is_strong: bool,
}

/// The picture of a slide.
#[derive(Clone, PartialEq, Debug)]
pub struct SlidePicture {
    elements: String,
    /// Its place on the slide.
    area: Rect,
    /// Its own width and height, whose ratio is that of its place.
    size: (f64, f64),
    description: String,
}

/// The choices about the picture of a slide.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct SlideStyle {
    /// The names of the servers, and the first column.
    pub labels: Labels,
    /// True if the servers are on a ring, without their logs.
    pub is_ring: bool,
    /// True for a stop of the whiteboard, which shows `nextIndex` and leaves the conclusions to its caption.
    pub is_whiteboard: bool,
    /// True if the picture also gets the room of the paragraphs.
    pub has_no_text: bool,
    /// True if the texts of the slide name a violated property, so that the picture does not.
    #[doc(hidden)]
    pub has_warning: bool,
    /// The message that has just arrived.
    pub card: Option<MessageFacts>,
    /// The things that the stop of a story is about; `None` for those that the sentence names.
    #[doc(hidden)]
    pub mentions: Option<Vec<Mention>>,
}

/// The width of a message's card with the space beside it.
const CARD: f64 = 372.0;

impl SlidePicture {
    /// Draws a moment with the things that a sentence names. A question hides the facts of the cluster.
    pub fn of(moment: Moment<'_>, said: &str, is_asked: bool, translate: fn(Text) -> String) -> SlidePicture {
        SlidePicture::styled(moment, said, is_asked, translate, &SlideStyle::default())
    }

    /// Does the same in a style.
    pub fn styled(
        mut moment: Moment<'_>,
        said: &str,
        is_asked: bool,
        translate: fn(Text) -> String,
        style: &SlideStyle,
    ) -> SlidePicture {
        let mentions = match &style.mentions {
            Some(of_stop) => of_stop.clone(),
            None if style.is_whiteboard => Vec::new(),
            None => stressed(said),
        };
        if is_asked {
            moment.hide_verdicts();
        }
        // Between walls, the cards of idle clients have no room.
        let is_needed = |it: &ClientState<'_>| it.operation.is_some() || mentions.contains(&Mention::Client(it.id));
        if !moment.cuts.is_empty() {
            match moment.clients.iter().any(is_needed) {
                true => moment.clients.retain(is_needed),
                false => moment.clients.truncate(1),
            }
        }
        let card = if is_asked { None } else { style.card.as_ref() };
        let beside = if card.is_some() { CARD } else { 0.0 };
        let area = if style.has_no_text { Rect { bottom: 676.0, ..PICTURE } } else { PICTURE };
        let stop = StopPicture {
            arrangement: if style.is_ring { Arrangement::Ring } else { Arrangement::Rows },
            labels: &style.labels,
            is_drawn: style.is_whiteboard,
            has_open_question: is_asked,
            mentions,
            // Without room for the idle clients, the servers would jump at the first request.
            extent: Extent { clients: moment.clients.len(), ..Extent::default() },
            final_index: 0,
            translate,
        };
        let view = |scale: f64| {
            let mut view = stop.view(&moment, Surface::Slide, ((area.width() - beside) / scale, area.height() / scale));
            view.has_facts &= card.is_none();
            view.has_progress |= card.is_some();
            view.names_violation = !style.has_warning;
            view.deciding = card.and_then(|card| card.deciding);
            view
        };
        // The last row of a hall reads the slide, so few servers are larger than on the page.
        let mut scale = match moment.servers.len() {
            ..=5 if card.is_some() => 1.15,
            ..=3 => 1.34,
            4 | 5 => 1.25,
            _ if card.is_some() => 1.0,
            _ => 1.1,
        };
        let mut drawn = picture(&moment, &view(scale));
        if drawn.seating.height > area.height() / scale + 1.0 {
            scale = area.height() / drawn.seating.height;
            drawn = picture(&moment, &view(scale));
        }
        let size = (drawn.seating.width + beside / scale, drawn.seating.height);
        if let Some(card) = card {
            let corner = point(beside / scale, 0.0);
            let entry = drawn.deciding_area().map(|entry| entry.moved(corner));
            let (mut marks, start) = card.draw(&view(scale), Rect::new(2.0, 2.0, corner.x - 12.0, size.1 - 2.0));
            marks.push(Group::new(Subject::Part(""), corner, core::mem::take(&mut drawn.marks)).into());
            marks.extend(start.zip(entry).map(|(start, entry)| line_to_entry(start, entry)));
            drawn.marks = marks;
        }
        let verdict = card.map(|card| card.verdict.clone());
        let description = translate(style.labels.named(Text::sentences(in_words(&moment).into_iter().chain(verdict))));
        SlidePicture { elements: svg::elements(&drawn), area, size, description }
    }
}

/// The job of a text on a slide.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum TextRole {
    /// The first sentence.
    Heading,
    /// The other sentences.
    Body,
    /// The name of the run, or the next action.
    Aside,
    /// The words of the link, at the right edge of their area.
    Link,
}

/// A text of a slide in its place.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct SlideText {
    /// Its job.
    pub role: TextRole,
    /// Its area. A heading stands in the middle of its height, and other texts start at its top.
    pub area: Rect,
    /// The size of its type, in pixels.
    pub size: f64,
    /// Its colour, such as `#1a1c21`.
    pub colour: &'static str,
    /// Its words.
    pub paragraphs: Vec<Paragraph>,
}

impl SlideText {
    /// Returns a text in the largest type up to a size with which it fits.
    fn fitted(role: TextRole, area: Rect, size: f64, paragraphs: Vec<Paragraph>) -> SlideText {
        let colour = light(match role {
            TextRole::Heading | TextRole::Body => Colour::Ink,
            TextRole::Aside => Colour::Soft,
            TextRole::Link => Colour::Term(1),
        });
        let mut text = SlideText { role, area, size, colour, paragraphs };
        while text.size > SMALLEST && text.height() > area.height() {
            text.size -= 1.0;
        }
        text
    }

    /// Returns its lines, each with the distance of its lower edge from the top, and its paragraph.
    fn lines(&self) -> Vec<(f64, &str, &Paragraph)> {
        let (mut lines, mut bottom) = (Vec::new(), 0.0);
        // Without Arial, a line may pass its area, but must stay on the slide.
        let width = self.area.width().min((WIDTH - self.area.left) * NARROWER);
        for paragraph @ Paragraph { words, is_strong } in &self.paragraphs {
            let font = if *is_strong { Font::bold(self.size) } else { Font::regular(self.size) };
            for line in wrapped(words, font, width) {
                bottom += LINE * self.size;
                lines.push((bottom, line, paragraph));
            }
            bottom += GAP * self.size;
        }
        lines
    }

    fn height(&self) -> f64 {
        self.lines().last().map_or(0.0, |line| line.0)
    }

    fn elements(&self) -> String {
        let (x, anchor) =
            if self.role == TextRole::Link { (self.area.right, "end") } else { (self.area.left, "start") };
        let spare = if self.role == TextRole::Heading { (self.area.height() - self.height()).max(0.0) } else { 0.0 };
        let lines = self.lines();
        let fitting = lines.iter().filter(|line| line.0 <= self.area.height()).count();
        let element = |(place, (bottom, words, paragraph)): (usize, &(f64, &str, &Paragraph))| {
            let y = self.area.top + spare / 2.0 + bottom - 0.27 * self.size;
            let weight = if paragraph.is_strong { " font-weight=\"bold\"" } else { "" };
            let more = if place + 1 == fitting && fitting < lines.len() { " …" } else { "" };
            let (x, own_anchor) =
                if reads_right_to_left(&paragraph.words) { (self.area.right, " text-anchor=\"end\"") } else { (x, "") };
            let line = in_direction_of(&paragraph.words, &(escaped(words) + more));
            format!("<text x=\"{}\" y=\"{}\"{weight}{own_anchor}>{line}</text>\n", tenths(x), tenths(y))
        };
        let lines: String = lines[..fitting].iter().enumerate().map(element).collect();
        format!(
            "<g font-size=\"{}\" fill=\"{}\" text-anchor=\"{anchor}\">\n{lines}</g>\n",
            tenths(self.size),
            self.colour
        )
    }
}

impl Slide {
    /// Creates a slide with only a label, a heading, and the words and the address of its link.
    #[doc(hidden)]
    pub fn new(label: String, heading: String, link: (String, String)) -> Slide {
        Slide { label, heading, link, ..Slide::default() }
    }

    /// Returns its first sentence.
    pub fn heading(&self) -> &str {
        &self.heading
    }

    /// Returns the notes for the speaker: the answer to its question, and the reasons for what has happened.
    pub fn notes(&self) -> &[String] {
        &self.notes
    }

    /// Returns the address of its moment.
    pub fn link(&self) -> &str {
        &self.link.1
    }

    /// Adds a paragraph, unless it is empty.
    pub fn add(&mut self, words: String, is_strong: bool) {
        self.paragraphs.extend((!words.is_empty()).then_some(Paragraph { words, is_strong }));
    }

    /// Shows the answer to the question of the slide before, as its first paragraph.
    pub fn add_answer(&mut self, answer: String) {
        if !answer.is_empty() {
            self.paragraphs.insert(0, Paragraph { words: answer, is_strong: false });
        }
    }

    /// Returns its texts in their places.
    pub fn texts(&self) -> Vec<SlideText> {
        let line = |words: &String, is_strong| vec![Paragraph { words: words.clone(), is_strong }];
        let across = |top, bottom| Rect::new(LEFT, top, RIGHT, bottom);
        let foot = if Font::regular(WARNING).width(&self.warning) > FOOT.width() { HIGH_FOOT } else { FOOT };
        let (heading, body) = match (&self.picture, self.paragraphs.len()) {
            (Some(_), _) => ((across(44.0, 108.0), 34.0), (across(572.0, foot.top), 24.0)),
            // A cover.
            (None, 0..=2) => ((across(220.0, 320.0), 64.0), (across(336.0, 600.0), 30.0)),
            (None, _) => ((across(44.0, 108.0), 34.0), (across(128.0, 672.0), 28.0)),
        };
        let texts = [
            (TextRole::Aside, (across(22.0, 44.0), 17.0), line(&self.label, false)),
            (TextRole::Heading, heading, line(&self.heading, true)),
            (TextRole::Body, body, self.paragraphs.clone()),
            (TextRole::Aside, (FOOT, 17.0), line(&self.next, false)),
            (TextRole::Link, (Rect { left: FOOT.right, right: RIGHT, ..FOOT }, 17.0), line(&self.link.0, false)),
        ];
        let written = texts.into_iter().filter(|(.., paragraphs)| paragraphs.iter().any(|it| !it.words.is_empty()));
        let warning = (!self.warning.is_empty()).then(|| SlideText {
            colour: light(Colour::Fault),
            ..SlideText::fitted(TextRole::Aside, foot, WARNING, line(&self.warning, false))
        });
        written
            .map(|(role, (area, size), paragraphs)| SlideText::fitted(role, area, size, paragraphs))
            .chain(warning)
            .collect()
    }

    /// Returns its picture alone: the area, the SVG, and the picture in words.
    pub fn picture(&self) -> Option<(Rect, String, &str)> {
        let picture = self.picture.as_ref()?;
        Some((picture.area, linked(&picture.svg(&self.heading), self.link()), &picture.description))
    }

    /// Returns the whole slide as SVG.
    pub fn svg(&self) -> String {
        let mut elements = self.picture.as_ref().map(|picture| picture.placed(picture.area)).unwrap_or_default();
        for text in self.texts() {
            elements += &match text.role {
                TextRole::Link => format!("<a href=\"{}\">{}</a>\n", escaped(self.link()), text.elements()),
                _ => text.elements(),
            };
        }
        let description = self.picture.as_ref().map_or("", |picture| &picture.description);
        linked(&svg::document(Rect::new(0.0, 0.0, WIDTH, HEIGHT), &self.heading, description, &elements), self.link())
    }
}

impl SlidePicture {
    /// Returns the picture alone as SVG.
    #[doc(hidden)]
    pub fn svg(&self, title: &str) -> String {
        let area = Rect::new(0.0, 0.0, self.area.width(), self.area.height());
        svg::document(area, title, &self.description, &self.placed(area))
    }

    fn placed(&self, area: Rect) -> String {
        let [x, y, width, height, own_width, own_height] =
            [area.left, area.top, area.width(), area.height(), self.size.0, self.size.1].map(tenths);
        format!(
            "<svg x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {own_width} {own_height}\">\n{}</svg>\n",
            self.elements
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_stays_on_the_slide_in_the_widest_font() {
        let mut slide = Slide::default();
        slide.add("a b c ".repeat(60), true);
        let body = slide.texts().pop().expect("the paragraph");
        assert!(body.lines().len() > 1);
        for (_, line, _) in body.lines() {
            assert!(body.area.left + Font::bold(body.size).width(line) <= WIDTH, "{line}");
        }
    }
}
