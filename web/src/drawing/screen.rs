//! An area of the page that shows the picture of the run.
//!
//! A [`Seating`] holds the positions of the servers. When it changes, the servers *slide* there. A slide takes real
//! time and not simulated time, so a wall that the reader draws in a paused run opens at once.
//!
//! A picture consists of layers. In a busy run, the [`Pass`] of a frame asks for only some, and the others stay.

use leptos::web_sys::Element;
use raft_sim_picture::geometry::{path, tenths};
use raft_sim_picture::moment::RaftPart;
use raft_sim_picture::{Arrangement, Layer, Moment, Picture, Seating, View};

use super::canvas::{Access, Canvas};
use super::text;
use crate::dom::browser;
use crate::host;
use crate::text::language::Say;

/// The real time that a slide takes.
const SLIDE_MICROS: u64 = 700_000;

/// The share of the way that the first frame of a slide shows.
const MIN_SLIDE_SHARE: f64 = 0.001;

/// The width below which a window is that of a phone.
const PHONE_WIDTH: f64 = 480.0;

// A picture that is too high shrinks in steps.
const MAX_SHRINK_STEPS: i32 = 20;
const SHRINK_FACTOR: f64 = 1.04;

/// An area for the picture.
#[derive(Default)]
pub struct Screen {
    /// The picture that it shows.
    pub picture: Picture,
    /// Its width and height; 0 while it is not visible.
    pub size: (f64, f64),
    /// True if it is as narrow as a phone, and so is the window.
    pub is_phone: bool,
    canvas: Option<Canvas>,
    /// The size of the browser window at the last `resize`.
    window_size: (f64, f64),
    /// The number of steps by which the picture has shrunk. `shrink_to_fit` raises it, and `reset_scale` clears it.
    shrink_steps: i32,
    /// The positions at which the servers come to rest. Those of the current frame are in `picture.seating`.
    resting: Seating,
    /// The slide in progress. `slide_towards` starts and ends it, and `settle` cancels it.
    slide: Option<Slide>,
}

/// The start of a slide.
struct Slide {
    from: Seating,
    began_micros: u64,
}

/// The work of one frame.
#[derive(Clone, Copy)]
pub struct Pass {
    /// The real time, in microseconds.
    pub real: u64,
    /// True if servers may slide to their places, and false if they jump.
    pub slides: bool,
    /// True if the logs are drawn again.
    pub has_logs: bool,
    /// True if the servers and clients are drawn again.
    pub has_servers: bool,
}

impl Screen {
    /// Creates a screen in a group of an SVG element.
    pub fn new(group: Element, access: Access) -> Screen {
        Screen { canvas: Some(Canvas::new(group, access)), ..Screen::default() }
    }

    /// Returns true if it is on the page and has a size.
    pub fn is_visible(&self) -> bool {
        let (width, height) = self.size;
        width > 0.0 && height > 0.0 && self.canvas.as_ref().is_some_and(|canvas| canvas.element().is_connected())
    }

    /// Returns true while the servers slide.
    pub fn is_sliding(&self) -> bool {
        self.slide.is_some() && self.is_visible()
    }

    /// Lets the servers of the next picture jump to their places.
    pub fn settle(&mut self) {
        self.resting = Seating::default();
        self.slide = None;
    }

    /// Gives it another size. If `may_slide` is set, the servers slide to their new places, unless the whole window
    /// has changed.
    pub fn resize(&mut self, width: f64, height: f64, may_slide: bool) {
        let window_size = (host::width(), host::height());
        let slides = may_slide && window_size == self.window_size && self.is_visible();
        // Any slide goes on if only a card below the picture has changed.
        let continues = width == self.size.0 && self.slide.is_some();
        if !slides && !continues {
            self.settle();
        }

        self.window_size = window_size;
        self.size = (width, height);
        self.reset_scale();
        self.is_phone = width < PHONE_WIDTH && host::width() < PHONE_WIDTH;

        // No real seating has the height 0, so the next `show` sees a change and draws everything again.
        self.picture.seating.height = 0.0;
    }

    /// Returns the units of the picture in one pixel.
    pub fn scale(&self) -> f64 {
        SHRINK_FACTOR.powi(self.shrink_steps)
    }

    /// Enlarges a view until all rows fit, so that the picture is smaller instead of scrolling. It does not grow back
    /// when a wall goes, because that would move everything again.
    ///
    /// Returns the seating in the final view.
    pub fn shrink_to_fit(&mut self, moment: &Moment<'_>, view: &mut View<'_>) -> Seating {
        loop {
            (view.width, view.height) = (self.size.0 * self.scale(), self.size.1 * self.scale());
            let seating = Seating::after(&self.resting, moment, view);
            if self.shrink_steps == MAX_SHRINK_STEPS || seating.height <= view.height {
                return seating;
            }
            self.shrink_steps += 1;
        }
    }

    /// Returns to one unit per pixel.
    pub fn reset_scale(&mut self) {
        self.shrink_steps = 0;
    }

    /// Shows a moment. `fitted` is the result of [`Screen::shrink_to_fit`], if the caller has used it. Since then,
    /// only the view's `motion` may have changed, on which a seating does not depend.
    pub fn show(&mut self, moment: &Moment<'_>, view: &View<'_>, fitted: Option<Seating>, mut pass: Pass) {
        let was_sliding = self.slide.is_some();

        // A crowd of messages can move without drawing the rest of the picture.
        let needs_only_messages = !(was_sliding || pass.has_logs || pass.has_servers);
        if needs_only_messages
            && let Some(canvas) = &mut self.canvas
            && let Some(before) = raft_sim_picture::move_crowd(moment, view, &mut self.picture)
        {
            let index = Layer::Messages as usize;
            return canvas.paint_one(index, &self.picture.marks[index], Some(&before));
        }

        let resting = fitted.unwrap_or_else(|| Seating::after(&self.resting, moment, view));
        let seating = self.slide_towards(resting, pass);
        let has_moved = was_sliding || seating != self.picture.seating;
        if has_moved {
            pass.has_logs = true;
            pass.has_servers = true;
        }

        let picture = raft_sim_picture::draw(moment, view, seating, pass.has_logs);
        self.replace_picture(picture, pass);
        if has_moved {
            self.update_svg(moment, view);
        }
    }

    /// Starts, continues or ends a slide, and returns the positions in this frame.
    fn slide_towards(&mut self, resting: Seating, pass: Pass) -> Seating {
        // Make the widths equal, because `slides_to` refuses different ones. `resize` decides if those slide.
        self.resting.width = resting.width;
        if pass.slides && self.resting.slides_to(&resting) {
            self.slide = Some(Slide { from: self.picture.seating.clone(), began_micros: pass.real });
        }
        self.resting.clone_from(&resting);

        let Some(slide) = &self.slide else { return resting };
        let elapsed_micros = pass.real.saturating_sub(slide.began_micros);
        if elapsed_micros >= SLIDE_MICROS {
            self.slide = None;
            return resting;
        }

        // Smoothstep lets the servers start and stop gently.
        let share = elapsed_micros as f64 / SLIDE_MICROS as f64;
        let eased = share * share * (3.0 - 2.0 * share);
        resting.slid_from(&slide.from, eased.max(MIN_SLIDE_SHARE))
    }

    /// Paints the layers that are due. The others keep their old marks, so `self.picture` always matches the elements.
    fn replace_picture(&mut self, mut picture: Picture, pass: Pass) {
        let Some(canvas) = &mut self.canvas else { return };
        for (index, (layer, _)) in Layer::ALL.into_iter().enumerate() {
            let is_due = match layer {
                Layer::Ground | Layer::Facts | Layer::Logs => pass.has_logs,
                Layer::Servers | Layer::Clients => pass.has_servers,
                _ => true,
            };
            match self.picture.marks.get_mut(index) {
                Some(before) if !is_due => std::mem::swap(before, &mut picture.marks[index]),
                before => canvas.paint_one(index, &picture.marks[index], before.as_deref()),
            }
        }

        if !pass.has_logs {
            picture.columns = self.picture.columns;
        }
        self.picture = picture;
    }

    /// Writes the attributes of the SVG element that depend on the seating.
    fn update_svg(&self, moment: &Moment<'_>, view: &View<'_>) {
        let Some(svg) = self.canvas.as_ref().and_then(|canvas| canvas.element().parent_element()) else { return };
        let Seating { width, height, .. } = self.picture.seating;
        let scale = self.scale();

        browser::set(&svg, "viewBox", &path(&[("0 0 ", width), (" ", height)], ""));
        // `painter::Placement` reads `data-scale` to convert the position of the pointer.
        let units_per_1000_pixels = (self.shrink_steps > 0).then(|| ((scale * 1e3) as u32).to_string());
        browser::set_or_remove(&svg, "data-scale", units_per_1000_pixels.as_deref());
        // Only a picture that is higher than its box has a height of its own.
        browser::set(&svg, "height", &if height > view.height { tenths(height / scale) } else { "100%".into() });

        // The logs are one control, which a ring and the first chapters lack.
        if let Ok(Some(logs)) = svg.query_selector(".matrix") {
            let has_logs = view.arrangement != Arrangement::Ring && moment.parts.has(RaftPart::Logs);
            for (name, value) in [("role", "group"), ("tabindex", "0"), ("aria-label", &text::ROWS_OF_LOGS.said())] {
                browser::set_or_remove(&logs, name, has_logs.then_some(value));
            }
        }

        browser::set_or_remove(&svg, "data-sliding", self.slide.is_some().then_some(""));
    }
}
