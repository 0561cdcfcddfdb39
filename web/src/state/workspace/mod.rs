//! The owner of the sandbox's layout: the parts that are open, and the places that follow from them.
//!
//! `app/workspace` writes the results into attributes, from which `www/styles/workspace.css` sizes the places.
//!
//! In a narrow window, the side panel is a *sheet* under the picture. All lengths are CSS pixels.

pub(crate) mod layout;
pub(crate) mod side_panel;
pub(crate) mod popover;

/// The width from which the side panel is open at the start.
const MIN_OPEN_WIDTH: f64 = 1200.0;

/// The width from which the side panel is beside the picture.
const MIN_BESIDE_WIDTH: f64 = 900.0;

/// The least width of a phone that is held sideways.
const MIN_SIDEWAYS_WIDTH: f64 = 560.0;

/// The height below which a window has no room for a sheet.
const MIN_UPRIGHT_HEIGHT: f64 = 520.0;

/// The height below which the diagram appears only on request.
const MIN_DIAGRAM_HEIGHT: f64 = 700.0;

/// The height of everything but the servers' rows, with both the diagram and the charts.
const HEIGHT_AROUND_SERVERS: f64 = 650.0;

/// The height that a narrow window adds, for the second rows of the bar, the timeline and the charts.
const HEIGHT_OF_SECOND_ROWS: f64 = 100.0;

/// The least height of a server's row.
const ROW_HEIGHT: f64 = 28.0;

/// The name of a panel. The id of its tab is `tab-` and this name.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct PanelId(pub &'static str);

/// The panel with the settings.
pub const SETTINGS: PanelId = PanelId("settings");
/// The panel with the rules of Raft.
pub const RULES: PanelId = PanelId("rules");
/// The panel with the event list.
pub const EVENT_LIST: PanelId = PanelId("story");
/// The panel that explains the cluster, or the selected object.
pub const INSPECT: PanelId = PanelId("inspect");
/// The editor of the scenario.
pub const TEXT: PanelId = PanelId("text");
/// The editor of the user's program.
pub const PROGRAM: PanelId = PanelId("program");
/// The stops of the story that the user makes.
pub const STOPS: PanelId = PanelId("stops");
/// The tab on which the side panel starts.
pub const FIRST_TAB: PanelId = INSPECT;

/// A card that covers the open tab.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Card {
    /// The card of the selected object.
    Selection,
    /// The facts of the first violation.
    Violation,
}

/// The user's choice about the side panel.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fold {
    /// The width of the window decides.
    Automatic,
    /// The panel is open.
    Open,
    /// Only a card opens the panel.
    Folded,
}

/// A diagram of the run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DiagramKind {
    /// A line for each server, and an arrow for each message.
    SpaceTime,
    /// A box for each role, and a token for each server.
    Roles,
}

impl DiagramKind {
    /// Returns its word in the embed option `view`.
    pub fn option(self) -> &'static str {
        match self {
            DiagramKind::SpaceTime => "time",
            DiagramKind::Roles => "roles",
        }
    }
}

/// The user's choice about the diagram above the timeline.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Diagram {
    /// It is hidden.
    Closed,
    /// It appears where there is room, and gives way to the charts.
    IfRoom,
    /// The user has asked for it, and not for charts since.
    Asked,
}

/// The kind of a window.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum WindowShape {
    /// The side panel is beside the picture.
    Wide,
    /// The same with little height, as on a phone that is held sideways.
    Low,
    /// The side panel is a sheet under the picture.
    Narrow,
}

/// The place of the side panel.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PanelPlace {
    /// It is hidden.
    Folded,
    /// It is a column beside the picture.
    Column,
    /// It is a column with room for an editor.
    WideColumn,
    /// It has a third of the height, in place of the caption and the timeline.
    Sheet,
    /// The user has enlarged the sheet.
    TallSheet,
}

/// The parts of the sandbox that are open. An embed uses only the tab, the card and the diagram.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Workspace {
    /// The width of the window.
    pub width: f64,
    /// The height of the window.
    pub height: f64,
    /// The factor by which the theme enlarges everything.
    pub zoom: f64,
    /// The number of servers, which the diagram and the charts must leave in view.
    pub servers: usize,
    /// The chosen tab, which keeps its content while a card covers it.
    pub tab: PanelId,
    /// The card over the tab.
    pub card: Option<Card>,
    /// The choice about the side panel.
    pub fold: Fold,
    /// True if the user has enlarged the sheet.
    pub is_enlarged: bool,
    /// The diagram that is above the timeline, if one is open.
    pub diagram_kind: DiagramKind,
    diagram: Diagram,
    has_charts: bool,
    edits_story: bool,
}

impl Workspace {
    /// Creates the workspace for a window, with the choices of an earlier visit.
    pub fn new(width: f64, height: f64, fold: Fold, diagram: Diagram) -> Workspace {
        Workspace {
            width,
            height,
            zoom: 1.0,
            servers: 0,
            tab: FIRST_TAB,
            card: None,
            fold,
            is_enlarged: false,
            diagram_kind: DiagramKind::SpaceTime,
            diagram,
            has_charts: false,
            edits_story: false,
        }
    }

    /// Returns the kind of the window.
    pub fn shape(&self) -> WindowShape {
        if self.width >= MIN_SIDEWAYS_WIDTH && self.height < MIN_UPRIGHT_HEIGHT {
            WindowShape::Low
        } else if self.width >= MIN_BESIDE_WIDTH {
            WindowShape::Wide
        } else {
            WindowShape::Narrow
        }
    }

    /// Returns true if the window is wide enough for a side panel that is open from the start.
    pub fn starts_open(&self) -> bool {
        self.width >= MIN_OPEN_WIDTH
    }

    /// Returns true if the side panel is in view, with a tab or a card.
    pub fn is_panel_open(&self) -> bool {
        self.card.is_some() || self.fold == Fold::Open || (self.fold == Fold::Automatic && self.starts_open())
    }

    /// Returns the place of the side panel. A card has the width of the tab that it covers, so it moves nothing.
    pub fn panel_place(&self) -> PanelPlace {
        if !self.is_panel_open() {
            return PanelPlace::Folded;
        }

        match self.shape() {
            WindowShape::Narrow if self.is_enlarged => PanelPlace::TallSheet,
            WindowShape::Narrow => PanelPlace::Sheet,
            _ if self.has_editor_tab() && self.fold != Fold::Folded => PanelPlace::WideColumn,
            _ => PanelPlace::Column,
        }
    }

    /// Returns true if the side panel is open as a sheet.
    pub fn has_sheet(&self) -> bool {
        matches!(self.panel_place(), PanelPlace::Sheet | PanelPlace::TallSheet)
    }

    /// Returns true if the chosen tab is Text or Code.
    pub fn has_editor_tab(&self) -> bool {
        self.tab == TEXT || self.tab == PROGRAM
    }

    /// Returns true if the content of a tab is in view.
    pub fn shows_tab(&self, tab: PanelId) -> bool {
        self.is_panel_open() && self.card.is_none() && self.tab == tab
    }

    /// Returns true if a server opens its card. Otherwise it gets a menu, which moves nothing and covers no tool.
    pub fn takes_server_card(&self) -> bool {
        if !self.is_panel_open() {
            return self.shape() == WindowShape::Narrow;
        }
        self.card.is_some() || self.tab == INSPECT || self.tab == EVENT_LIST
    }

    /// Brings the content of a tab into view.
    pub fn open_tab(&mut self, tab: PanelId) {
        self.tab = tab;
        self.card = None;
        self.fold = Fold::Open;
    }

    /// Folds the side panel, and closes its card.
    pub fn fold_panel(&mut self) {
        self.card = None;
        self.fold = Fold::Folded;
        self.is_enlarged = false;
    }

    /// Closes a card if it is the open one. The panel returns to its tab, or folds again.
    pub fn close_card(&mut self, card: Card) {
        if self.card == Some(card) {
            self.card = None;
        }
        if !self.is_panel_open() {
            self.is_enlarged = false;
        }
    }

    /// Returns true if the user has asked for the story editor, or works on a saved story.
    pub fn edits_story(&self) -> bool {
        self.edits_story
    }

    /// Adds the story editor and chooses its tab, or removes both.
    pub fn set_edits_story(&mut self, edits_story: bool) {
        if edits_story && !self.edits_story {
            self.tab = STOPS;
            // The card of a selection stays, because the first stop can be about it.
            self.close_card(Card::Violation);
        } else if !edits_story && self.tab == STOPS {
            self.tab = FIRST_TAB;
        }
        self.edits_story = edits_story;
    }

    /// Returns true if the diagram is open above the timeline.
    pub fn shows_diagram(&self) -> bool {
        match self.diagram {
            Diagram::Closed => false,
            Diagram::IfRoom => {
                let is_tall_enough = self.height / self.zoom >= MIN_DIAGRAM_HEIGHT;
                is_tall_enough && (!self.has_charts || self.fits_both())
            }
            Diagram::Asked => true,
        }
    }

    /// Returns true if this diagram is the open one.
    pub fn shows(&self, kind: DiagramKind) -> bool {
        self.shows_diagram() && self.diagram_kind == kind
    }

    /// Shows or hides the diagram.
    pub fn set_diagram(&mut self, shows: bool) {
        self.diagram = if shows { Diagram::Asked } else { Diagram::Closed };
    }

    /// Returns true if the charts are in view. Above a sheet, they stay only for the sliders that change them.
    pub fn shows_charts(&self) -> bool {
        if self.has_sheet() {
            return self.has_charts && self.shows_tab(SETTINGS) && !self.is_enlarged;
        }
        self.has_charts && (self.diagram != Diagram::Asked || self.fits_both())
    }

    /// Notes whether the run has a load. A new load counts as a request for its charts.
    pub fn set_has_charts(&mut self, has_charts: bool) {
        if has_charts && !self.has_charts && self.diagram == Diagram::Asked {
            self.diagram = Diagram::IfRoom;
        }
        self.has_charts = has_charts;
    }

    /// Returns true if the diagram and the charts together leave room for all servers.
    fn fits_both(&self) -> bool {
        let second_rows = if self.shape() == WindowShape::Narrow { HEIGHT_OF_SECOND_ROWS } else { 0.0 };
        self.height / self.zoom >= HEIGHT_AROUND_SERVERS + second_rows + self.servers as f64 * ROW_HEIGHT
    }
}

#[cfg(test)]
mod tests;
