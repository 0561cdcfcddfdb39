//! A place on the page that shows the picture of the run. When the servers change their places, it lets them slide.
//!
//! A slide takes real time and not simulated time, so a wall that the reader draws in a paused run opens at once.

use leptos::web_sys::Element;
use raft_sim_picture::geometry::{path, tenths};
use raft_sim_picture::{Arrangement, Layer, Moment, Picture, Seating, View};

use super::canvas::{Access, Canvas};
use super::text;
use crate::dom::browser;
use crate::text::language::Say;

/// The real time of a slide, in microseconds.
const SLIDE: u64 = 700_000;

/// The width below which a window is that of a phone.
const PHONE: f64 = 480.0;

/// The number of steps by which a picture can shrink, and the factor of each.
const SHRINKING: (i32, f64) = (20, 1.04);

/// A place for the picture.
#[derive(Default)]
pub struct Screen {
    /// The picture that it shows.
    pub picture: Picture,
    /// Its width and height; 0 while it is not visible.
    pub size: (f64, f64),
    /// True if it is as narrow as a phone, and so is the window.
    pub is_phone: bool,
    canvas: Option<Canvas>,
    /// The size of the window when the screen got its own.
    window: (f64, f64),
    /// The number of steps by which the picture has shrunk.
    shrunk: i32,
    /// The places at which the servers come to rest.
    rest: Seating,
    /// The places at the start of a slide, and the real time of this start.
    slide: Option<(Seating, u64)>,
}

/// The work of one frame.
#[derive(Clone, Copy)]
pub struct Pass {
    /// The real time.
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
        self.size.0 > 0.0 && self.size.1 > 0.0 && self.canvas.as_ref().is_some_and(|it| it.element().is_connected())
    }

    /// Returns true while the servers slide.
    pub fn is_sliding(&self) -> bool {
        self.slide.is_some() && self.is_visible()
    }

    /// Lets the servers of the next picture jump to their places.
    pub fn settle(&mut self) {
        (self.rest, self.slide) = Default::default();
    }

    /// Gives it another size. If `may_slide` is set, the servers slide to their new places, unless the whole window
    /// has changed.
    pub fn resize(&mut self, width: f64, height: f64, may_slide: bool) {
        let window = (browser::width(), browser::height());
        let slides = may_slide && window == self.window && self.is_visible();
        // Any slide goes on if only a card below the picture has changed.
        let continues = width == self.size.0 && self.slide.is_some();
        if !slides && !continues {
            self.settle();
        }
        self.window = window;
        self.size = (width, height);
        self.reset_scale();
        self.is_phone = width < PHONE && browser::width() < PHONE;
        self.picture.seating.height = 0.0;
    }

    /// Returns the units of the picture in one pixel.
    pub fn scale(&self) -> f64 {
        SHRINKING.1.powi(self.shrunk)
    }

    /// Enlarges a view until all rows fit, so that the picture is smaller instead of scrolling. It does not grow back
    /// when a wall goes, because that would move everything again.
    pub fn shrink_to_fit(&mut self, moment: &Moment<'_>, view: &mut View<'_>) {
        loop {
            (view.width, view.height) = (self.size.0 * self.scale(), self.size.1 * self.scale());
            if self.shrunk == SHRINKING.0 || Seating::of(moment, view).height <= view.height {
                return;
            }
            self.shrunk += 1;
        }
    }

    /// Returns to one unit per pixel.
    pub fn reset_scale(&mut self) {
        self.shrunk = 0;
    }

    /// Shows a moment.
    pub fn show(&mut self, moment: &Moment<'_>, view: &View<'_>, mut pass: Pass) {
        let was_sliding = self.slide.is_some();
        let scale = self.scale();
        if !(was_sliding || pass.has_logs || pass.has_servers)
            && let Some(canvas) = &mut self.canvas
            && let Some(before) = raft_sim_picture::move_crowd(moment, view, &mut self.picture)
        {
            let n = Layer::Messages as usize;
            return canvas.paint_one(n, &self.picture.marks[n], Some(&before));
        }
        let seating = self.seating(Seating::of(moment, view), pass);
        let has_moved = was_sliding || seating != self.picture.seating;
        if has_moved {
            (pass.has_logs, pass.has_servers) = (true, true);
        }
        let mut picture = raft_sim_picture::draw(moment, view, seating, pass.has_logs);
        let Some(canvas) = &mut self.canvas else { return };
        for (n, (layer, _)) in Layer::ALL.into_iter().enumerate() {
            let is_due = match layer {
                Layer::Ground | Layer::Facts | Layer::Logs => pass.has_logs,
                Layer::Servers | Layer::Clients => pass.has_servers,
                _ => true,
            };
            match self.picture.marks.get_mut(n) {
                Some(before) if !is_due => std::mem::swap(before, &mut picture.marks[n]),
                before => canvas.paint_one(n, &picture.marks[n], before.as_deref()),
            }
        }
        if !pass.has_logs {
            picture.columns = self.picture.columns;
        }
        if let Some(svg) = canvas.element().parent_element().filter(|_| has_moved) {
            let Seating { width, height, .. } = picture.seating;
            browser::set(&svg, "viewBox", &path(&[("0 0 ", width), (" ", height)], ""));
            browser::set_or_remove(
                &svg,
                "data-scale",
                (self.shrunk > 0).then(|| ((scale * 1e3) as u32).to_string()).as_deref(),
            );
            // Only a picture that is higher than its box has a height of its own.
            browser::set(&svg, "height", &if height > view.height { tenths(height / scale) } else { "100%".into() });
            if let Ok(Some(logs)) = svg.query_selector(".matrix") {
                // The logs are one control, and a ring has none.
                let has_logs = view.arrangement != Arrangement::Ring;
                for (name, value) in [("role", "group"), ("tabindex", "0"), ("aria-label", &text::ROWS_OF_LOGS.said())]
                {
                    browser::set_or_remove(&logs, name, has_logs.then_some(value));
                }
            }
            browser::set_or_remove(&svg, "data-sliding", self.slide.as_ref().map(|_| ""));
        }
        self.picture = picture;
    }

    /// Returns the places in this frame, on the way to those at rest.
    fn seating(&mut self, rest: Seating, pass: Pass) -> Seating {
        // Seatings of different widths would not slide, but `resize` has already decided about that.
        self.rest.width = rest.width;
        if pass.slides && self.rest.slides_to(&rest) {
            self.slide = Some((self.picture.seating.clone(), pass.real));
        }
        self.rest.clone_from(&rest);
        self.slide.take_if(|(_, start)| pass.real >= *start + SLIDE);
        let Some((from, start)) = &self.slide else { return rest };
        let share = pass.real.saturating_sub(*start) as f64 / SLIDE as f64;
        rest.slid_from(from, (share * share * (3.0 - 2.0 * share)).max(0.001))
    }
}
