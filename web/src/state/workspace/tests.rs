//! Tests of the sandbox's layout.

use super::*;

fn first_visit(width: u16, height: u16) -> Workspace {
    Workspace { servers: 5, ..Workspace::new(width.into(), height.into(), Fold::Automatic, Diagram::Closed) }
}

#[test]
fn the_window_decides_where_the_panel_is_and_whether_it_starts_open() {
    use PanelPlace::{Column, Folded, Sheet};
    for (width, height, at_start, opened) in [
        (1200, 650, Column, Column),
        (1199, 800, Folded, Column),
        (900, 1200, Folded, Column),
        (844, 390, Folded, Column),
        (899, 1180, Folded, Sheet),
        (390, 400, Folded, Sheet),
    ] {
        let mut workspace = first_visit(width, height);
        assert_eq!(workspace.panel_place(), at_start, "{width}×{height}");
        workspace.open_tab(SETTINGS);
        assert_eq!(workspace.panel_place(), opened, "{width}×{height}");
    }
}

#[test]
fn a_card_keeps_the_place_of_its_tab_and_returns_to_it() {
    for (tab, place) in [(SETTINGS, PanelPlace::Column), (TEXT, PanelPlace::WideColumn)] {
        let mut workspace = first_visit(1280, 800);
        workspace.open_tab(tab);
        workspace.card = Some(Card::Selection);
        assert_eq!(workspace.panel_place(), place);
        workspace.close_card(Card::Violation);
        assert!(!workspace.shows_tab(tab));
        workspace.close_card(Card::Selection);
        assert!(workspace.shows_tab(tab));
    }
}

#[test]
fn a_folded_panel_opens_only_for_the_time_of_a_card() {
    let mut workspace = first_visit(1280, 800);
    workspace.open_tab(TEXT);
    workspace.fold_panel();
    workspace.card = Some(Card::Selection);
    assert_eq!(workspace.panel_place(), PanelPlace::Column);
    workspace.close_card(Card::Selection);
    assert_eq!(workspace.panel_place(), PanelPlace::Folded);
}

#[test]
fn the_tab_of_a_story_comes_and_goes_with_its_editor() {
    let mut workspace = first_visit(1280, 800);
    workspace.set_edits_story(true);
    assert!(workspace.shows_tab(STOPS));
    workspace.set_edits_story(false);
    assert!(workspace.shows_tab(FIRST_TAB));
    workspace.set_edits_story(true);
    workspace.open_tab(SETTINGS);
    workspace.set_edits_story(true);
    workspace.set_edits_story(false);
    assert!(workspace.shows_tab(SETTINGS));
}

#[test]
fn the_later_of_diagram_and_charts_wins_unless_both_fit() {
    for (height, servers, fits_both) in [(800, 5, true), (650, 5, false), (800, 15, false)] {
        let mut workspace = Workspace { servers, ..first_visit(1280, height) };
        workspace.set_diagram(true);
        workspace.set_has_charts(true);
        assert_eq!((workspace.shows_diagram(), workspace.shows_charts()), (fits_both, true));
        workspace.set_diagram(true);
        workspace.set_has_charts(true);
        assert_eq!((workspace.shows_diagram(), workspace.shows_charts()), (true, fits_both));
        workspace.set_diagram(false);
        assert!(workspace.shows_charts());
    }
}

#[test]
fn a_sheet_keeps_the_charts_only_beside_the_sliders() {
    let mut workspace = first_visit(390, 664);
    workspace.set_has_charts(true);
    workspace.open_tab(SETTINGS);
    assert!(workspace.shows_charts());
    workspace.card = Some(Card::Selection);
    assert!(!workspace.shows_charts());
}

#[test]
fn a_server_has_a_menu_where_its_card_would_move_the_picture_or_cover_a_tool() {
    for (width, tab, takes_card) in [
        (1280.0, None, true),
        (1280.0, Some(EVENT_LIST), true),
        (1280.0, Some(SETTINGS), false),
        (1000.0, None, false),
        (390.0, None, true),
        (390.0, Some(SETTINGS), false),
    ] {
        let mut workspace = Workspace::new(width, 800.0, Fold::Automatic, Diagram::Closed);
        tab.into_iter().for_each(|tab| workspace.open_tab(tab));
        assert_eq!(workspace.takes_server_card(), takes_card, "{width} px, {tab:?}");
    }
}
