//! A slide: the layout of its picture and its texts, and its SVG.
//!
//! From top to bottom, a slide has a label, a heading, a picture, the paragraphs of its body, and a *foot* with the
//! next action or a warning, and the link. The picture can have a *card* on its left, which explains a message. Each
//! text has a fixed area, and shrinks until it fits.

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
use crate::lettering::{ARIAL_WIDTH_RATIO, Font, wrapped};
use crate::link::linked;
use crate::marks::{Colour, Group, Picture, Subject};
use crate::mentions::{Mention, stressed};
use crate::moment::ClientState;
use crate::stop::{StopPicture, Surface};
use crate::svg::{self, escaped, light};
use crate::{Arrangement, Moment, View, picture};

/// The width of a slide, in pixels.
pub const WIDTH: f64 = 1_280.0;
/// Its height.
pub const HEIGHT: f64 = 720.0;

const LEFT: f64 = 48.0;
const RIGHT: f64 = WIDTH - LEFT;
const LABEL: Rect = Rect::new(LEFT, 22.0, RIGHT, 44.0);
const PICTURE: Rect = Rect::new(32.0, 112.0, WIDTH - 32.0, 560.0);
const PICTURE_WITHOUT_BODY: Rect = Rect { bottom: 676.0, ..PICTURE };
const FOOT: Rect = Rect::new(LEFT, 684.0, 1_060.0, 706.0);
/// The foot with room for a warning of two lines.
const HIGH_FOOT: Rect = Rect { top: 673.0, bottom: 715.0, ..FOOT };
const LINK: Rect = Rect { left: FOOT.right, right: RIGHT, ..FOOT };

/// The width of a message's card with the space beside it.
const CARD_WIDTH: f64 = 372.0;

/// The font size of the label and the foot.
const ASIDE_SIZE: f64 = 17.0;
/// The font size below which a text does not shrink. A longer text is cut.
const MIN_FONT_SIZE: f64 = 15.0;

// Distances in font sizes.
const LINE_HEIGHT: f64 = 1.2;
const PARAGRAPH_GAP: f64 = 0.3;
const BASELINE_ABOVE_BOTTOM: f64 = 0.27;

/// One slide, in the reader's language. Its fields are for the crate that chooses the slides, and can change.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Slide {
    /// The name of its run or chapter.
    pub label: String,
    pub heading: String,
    pub picture: Option<SlidePicture>,
    pub paragraphs: Vec<Paragraph>,
    /// The action between this slide and the next one.
    pub next: String,
    /// The broken rules and violated properties of its run. They take the place of `next`, which only a lesson has.
    pub warning: String,
    pub notes: Vec<String>,
    /// The words of its link, and the URL.
    pub link: (String, String),
}

/// A paragraph below the picture.
#[derive(Clone, PartialEq, Eq, Debug)]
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
    /// Its area on the slide.
    area: Rect,
    /// Its own width and height, before it is scaled to that area.
    size: (f64, f64),
    description: String,
}

/// The choices about the picture of a slide.
#[derive(Clone, Debug, Default)]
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
    pub has_warning: bool,
    /// The message that has just arrived.
    pub card: Option<MessageFacts>,
    /// The things that the stop of a story is about; `None` for those that the sentence names.
    pub mentions: Option<Vec<Mention>>,
}

impl SlidePicture {
    /// Draws a moment with the things that a sentence names. A question hides the facts of the cluster.
    pub fn of(moment: Moment<'_>, sentence: &str, is_asked: bool, translate: fn(Text) -> String) -> SlidePicture {
        SlidePicture::styled(moment, sentence, is_asked, translate, &SlideStyle::default())
    }

    /// Does the same in a style.
    pub fn styled(
        mut moment: Moment<'_>,
        sentence: &str,
        is_asked: bool,
        translate: fn(Text) -> String,
        style: &SlideStyle,
    ) -> SlidePicture {
        let mentions = match &style.mentions {
            Some(of_stop) => of_stop.clone(),
            None if style.is_whiteboard => Vec::new(),
            None => stressed(sentence),
        };
        if is_asked {
            moment.hide_verdicts();
        }
        // Between the walls of a partition, the cards of idle clients have no room.
        if !moment.cuts.is_empty() {
            remove_idle_clients(&mut moment, &mentions);
        }

        let stop = StopPicture {
            arrangement: if style.is_ring { Arrangement::Ring } else { Arrangement::Rows },
            labels: &style.labels,
            is_drawn: style.is_whiteboard,
            has_open_question: is_asked,
            named: mentions.clone(),
            mentions,
            // Without room for the idle clients, the servers would jump at the first request.
            extent: Extent { clients: moment.clients.len(), ..Extent::default() },
            final_index: 0,
            translate,
        };
        let card = if is_asked { None } else { style.card.as_ref() };
        let area = if style.has_no_text { PICTURE_WITHOUT_BODY } else { PICTURE };
        let painter = Painter { moment: &moment, stop, card, area, names_violation: !style.has_warning };
        let (drawn, size) = painter.draw();

        let verdict = card.map(|card| card.verdict.clone());
        let facts = Text::sentences(in_words(&moment).into_iter().chain(verdict));
        let description = translate(style.labels.named(facts));
        SlidePicture { elements: svg::elements(&drawn), area, size, description }
    }

    /// Returns the picture alone as SVG.
    pub fn svg(&self, title: &str) -> String {
        let area = Rect::new(0.0, 0.0, self.area.width(), self.area.height());
        svg::document(area, title, &self.description, &self.scaled_to(area))
    }

    fn scaled_to(&self, area: Rect) -> String {
        let [x, y, width, height, own_width, own_height] =
            [area.left, area.top, area.width(), area.height(), self.size.0, self.size.1].map(tenths);
        format!(
            "<svg x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {own_width} {own_height}\">\n{}</svg>\n",
            self.elements
        )
    }
}

/// Keeps the clients that have an operation or are mentioned, or else only the first client.
fn remove_idle_clients(moment: &mut Moment<'_>, mentions: &[Mention]) {
    let is_needed =
        |client: &ClientState<'_>| client.operation.is_some() || mentions.contains(&Mention::Client(client.id));
    if moment.clients.iter().any(is_needed) {
        moment.clients.retain(is_needed);
    } else {
        moment.clients.truncate(1);
    }
}

/// The inputs of a slide's picture. At a *scale* of 1.25, the picture is laid out for an area that is smaller by this
/// factor, and the slide enlarges it.
struct Painter<'a> {
    moment: &'a Moment<'a>,
    stop: StopPicture<'a>,
    card: Option<&'a MessageFacts>,
    area: Rect,
    names_violation: bool,
}

impl Painter<'_> {
    /// Returns the picture, and its width and height including the card.
    fn draw(&self) -> (Picture, (f64, f64)) {
        let mut scale = self.preferred_scale();
        let mut drawn = picture(self.moment, &self.view(scale));

        let is_too_high = drawn.seating.height > self.area.height() / scale + 1.0;
        if is_too_high {
            scale = self.area.height() / drawn.seating.height;
            drawn = picture(self.moment, &self.view(scale));
        }

        if let Some(card) = self.card {
            self.add_card(&mut drawn, card, scale);
        }
        let size = (drawn.seating.width + self.card_width() / scale, drawn.seating.height);
        (drawn, size)
    }

    fn preferred_scale(&self) -> f64 {
        // A slide is read from the back of a room, so the fewer servers it has, the more it enlarges them.
        match (self.card, self.moment.servers.len()) {
            (Some(_), ..=5) => 1.15,
            (Some(_), _) => 1.0,
            (None, ..=3) => 1.34,
            (None, 4 | 5) => 1.25,
            (None, _) => 1.1,
        }
    }

    fn card_width(&self) -> f64 {
        if self.card.is_some() { CARD_WIDTH } else { 0.0 }
    }

    fn view(&self, scale: f64) -> View<'_> {
        let size = ((self.area.width() - self.card_width()) / scale, self.area.height() / scale);
        let mut view = self.stop.view(self.moment, Surface::Slide, size);
        view.has_facts &= self.card.is_none();
        view.has_progress |= self.card.is_some();
        view.names_violation = self.names_violation;
        view.deciding = self.card.and_then(|card| card.deciding);
        view
    }

    /// Moves the cluster to the right, and draws the card with a line to the entry that decides the message's result.
    fn add_card(&self, drawn: &mut Picture, card: &MessageFacts, scale: f64) {
        const MARGIN: f64 = 2.0;
        const GAP: f64 = 12.0;

        let cluster_corner = point(CARD_WIDTH / scale, 0.0);
        let deciding_entry = drawn.deciding_area().map(|entry| entry.moved(cluster_corner));
        let card_area = Rect::new(MARGIN, MARGIN, cluster_corner.x - GAP, drawn.seating.height - MARGIN);

        let (mut marks, line_start) = card.draw(&self.view(scale), card_area);
        marks.push(Group::new(Subject::Part(""), cluster_corner, core::mem::take(&mut drawn.marks)).into());
        if let (Some(start), Some(entry)) = (line_start, deciding_entry) {
            marks.push(line_to_entry(start, entry));
        }
        drawn.marks = marks;
    }
}

/// The job of a text on a slide.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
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

/// The area of a text, and the font size that it has if it fits.
struct TextBox {
    area: Rect,
    size: f64,
}

/// A line of a wrapped text.
struct Line<'a> {
    /// The distance of its lower edge from the top of the text.
    bottom: f64,
    words: &'a str,
    paragraph: &'a Paragraph,
}

impl SlideText {
    /// Returns a text in the largest font size with which it fits its box.
    fn fitted(role: TextRole, TextBox { area, size }: TextBox, paragraphs: Vec<Paragraph>) -> SlideText {
        let colour = light(match role {
            TextRole::Heading | TextRole::Body => Colour::Ink,
            TextRole::Aside => Colour::Soft,
            TextRole::Link => Colour::Term(1),
        });

        let mut text = SlideText { role, area, size, colour, paragraphs };
        while text.size > MIN_FONT_SIZE && text.height() > area.height() {
            text.size -= 1.0;
        }
        text
    }

    fn lines(&self) -> Vec<Line<'_>> {
        // Without Arial, a line may pass its area, but must stay on the slide.
        let width = self.area.width().min((WIDTH - self.area.left) * ARIAL_WIDTH_RATIO);

        let mut lines = Vec::new();
        let mut bottom = 0.0;
        for paragraph @ Paragraph { words, is_strong } in &self.paragraphs {
            let font = if *is_strong { Font::bold(self.size) } else { Font::regular(self.size) };
            for line in wrapped(words, font, width) {
                bottom += LINE_HEIGHT * self.size;
                lines.push(Line { bottom, words: line, paragraph });
            }
            bottom += PARAGRAPH_GAP * self.size;
        }
        lines
    }

    fn height(&self) -> f64 {
        self.lines().last().map_or(0.0, |line| line.bottom)
    }

    /// Returns the SVG of the lines that fit into the area.
    fn elements(&self) -> String {
        let (x, anchor) =
            if self.role == TextRole::Link { (self.area.right, "end") } else { (self.area.left, "start") };
        let is_centred = self.role == TextRole::Heading;
        let spare_height = if is_centred { (self.area.height() - self.height()).max(0.0) } else { 0.0 };
        let top = self.area.top + spare_height / 2.0;

        let all_lines = self.lines();
        let fitting = all_lines.iter().filter(|line| line.bottom <= self.area.height()).count();
        let is_cut = fitting < all_lines.len();

        let mut lines = String::new();
        for (index, line) in all_lines[..fitting].iter().enumerate() {
            let ellipsis = if is_cut && index + 1 == fitting { " …" } else { "" };
            lines += &self.line_element(line, x, top, ellipsis);
        }
        format!(
            "<g font-size=\"{}\" fill=\"{}\" text-anchor=\"{anchor}\">\n{lines}</g>\n",
            tenths(self.size),
            self.colour
        )
    }

    /// Returns the SVG of a line in a text that starts at `top`. A right-to-left paragraph ignores `x`.
    fn line_element(&self, line: &Line<'_>, x: f64, top: f64, ellipsis: &str) -> String {
        let paragraph = line.paragraph;
        let (x, own_anchor) =
            if reads_right_to_left(&paragraph.words) { (self.area.right, " text-anchor=\"end\"") } else { (x, "") };
        let y = top + line.bottom - BASELINE_ABOVE_BOTTOM * self.size;

        let weight = if paragraph.is_strong { " font-weight=\"bold\"" } else { "" };
        let line = in_direction_of(&paragraph.words, &(escaped(line.words) + ellipsis));
        format!("<text x=\"{}\" y=\"{}\"{weight}{own_anchor}>{line}</text>\n", tenths(x), tenths(y))
    }
}

impl Slide {
    /// Creates a slide with only a label, a heading, and the words and the URL of its link.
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

    /// Returns the URL of its moment.
    pub fn link(&self) -> &str {
        &self.link.1
    }

    /// Adds a paragraph, unless it is empty.
    pub fn add(&mut self, words: String, is_strong: bool) {
        if !words.is_empty() {
            self.paragraphs.push(Paragraph { words, is_strong });
        }
    }

    /// Shows the answer to the question of the slide before, as its first paragraph.
    pub fn add_answer(&mut self, answer: String) {
        if !answer.is_empty() {
            self.paragraphs.insert(0, Paragraph { words: answer, is_strong: false });
        }
    }

    /// Returns its texts with their layout, without the empty ones.
    pub fn texts(&self) -> Vec<SlideText> {
        let plain = |words: &String| vec![Paragraph { words: words.clone(), is_strong: false }];
        let small = |area| TextBox { area, size: ASIDE_SIZE };

        let has_long_warning = Font::regular(ASIDE_SIZE).width(&self.warning) > FOOT.width();
        let foot = if has_long_warning { HIGH_FOOT } else { FOOT };
        let (heading_box, body_box) = self.heading_and_body_boxes(foot.top);
        let heading = vec![Paragraph { words: self.heading.clone(), is_strong: true }];
        let warning = SlideText::fitted(TextRole::Aside, small(foot), plain(&self.warning));

        let mut texts = vec![
            SlideText::fitted(TextRole::Aside, small(LABEL), plain(&self.label)),
            SlideText::fitted(TextRole::Heading, heading_box, heading),
            SlideText::fitted(TextRole::Body, body_box, self.paragraphs.clone()),
            SlideText::fitted(TextRole::Aside, small(FOOT), plain(&self.next)),
            SlideText::fitted(TextRole::Link, small(LINK), plain(&self.link.0)),
            SlideText { colour: light(Colour::Fault), ..warning },
        ];
        texts.retain(|text| text.paragraphs.iter().any(|paragraph| !paragraph.words.is_empty()));
        texts
    }

    fn heading_and_body_boxes(&self, foot_top: f64) -> (TextBox, TextBox) {
        let between = |top, bottom| Rect::new(LEFT, top, RIGHT, bottom);

        let is_cover = self.picture.is_none() && self.paragraphs.len() <= 2;
        if is_cover {
            let heading = TextBox { area: between(220.0, 320.0), size: 64.0 };
            return (heading, TextBox { area: between(336.0, 600.0), size: 30.0 });
        }

        let heading = TextBox { area: between(LABEL.bottom, 108.0), size: 34.0 };
        let body = match self.picture {
            Some(_) => TextBox { area: between(572.0, foot_top), size: 24.0 },
            None => TextBox { area: between(128.0, 672.0), size: 28.0 },
        };
        (heading, body)
    }

    /// Returns its picture alone: the area, the SVG, and the picture in words.
    pub fn picture(&self) -> Option<(Rect, String, &str)> {
        let picture = self.picture.as_ref()?;
        Some((picture.area, linked(&picture.svg(&self.heading), self.link()), &picture.description))
    }

    /// Returns the whole slide as SVG.
    pub fn svg(&self) -> String {
        let mut elements = self.picture.as_ref().map(|picture| picture.scaled_to(picture.area)).unwrap_or_default();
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_stays_on_the_slide_in_the_widest_font() {
        let mut slide = Slide::default();
        slide.add("a b c ".repeat(60), true);
        let body = slide.texts().pop().expect("the paragraph");
        assert!(body.lines().len() > 1);
        for Line { words: line, .. } in body.lines() {
            assert!(body.area.left + Font::bold(body.size).width(line) <= WIDTH, "{line}");
        }
    }
}
