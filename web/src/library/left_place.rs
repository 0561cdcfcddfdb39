//! The place at which the reader has left the library, to which the browser's Back button returns.

use std::cell::RefCell;

use super::Section;
use crate::state::page::Page;

/// The way by which the reader has left.
pub enum Exit {
    /// The link with this `href`.
    Link(String),
    /// A result of the search for this text.
    Search(String),
}

/// A place in the library.
pub struct LeftPlace {
    section: Option<Section>,
    pub scroll_top: i32,
    pub exit: Exit,
}

#[derive(Default)]
struct Latest(RefCell<Option<LeftPlace>>);

/// Notes the present place in the section that the library has shown last.
pub fn remember(page: Page, scroll_top: i32, exit: Exit) {
    let section = Section::seen_last(page);
    let place = LeftPlace { section, scroll_top, exit };
    page.state::<Latest>().0.replace(Some(place));
}

/// Forgets the place, because the reader opens the library anew.
pub fn forget(page: Page) {
    page.state::<Latest>().0.take();
}

/// Returns the place once, if it is in this section.
pub fn take(page: Page, section: Section) -> Option<LeftPlace> {
    page.state::<Latest>().0.take().filter(|place| place.section == Some(section))
}
