//! The choices in the form that embeds a run, and what follows from them. Plain data: `forms_view.rs` shows it.

use raft_library::trials::Trial;
use raft_sim_engine::share_link::route::Route;

use super::embed_snippets::{Run, Theme};
use super::inline_embed::InlineChoice;
use super::linked_moment::LinkedMoment;
use crate::state::embed_options::STAGED_HEIGHT;
use crate::state::embed_options::dashboard::Dashboard;
use crate::state::workspace::DiagramKind;

/// The place from which a run is shared.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Source {
    /// A story or an exercise, in the sandbox or the viewer.
    #[default]
    Run,
    /// A run without stops, with which readers can play.
    Sandbox,
    /// A trial in the sandbox.
    Trial(&'static Trial),
    /// The whiteboard.
    Whiteboard,
    /// A chapter.
    Chapter,
}

/// The moment at which an embed opens.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Opening {
    /// The beginning of the story or the chapter, or the chosen stop of a story.
    Story,
    /// The present move of the whiteboard, or stop of the chapter.
    Present,
    /// The start of a trial, without the author's changes.
    Trial(&'static Trial),
    /// The moment that the author has chosen.
    Moment,
}

/// The form. A choice that the form does not offer at present has no effect.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct EmbedForm {
    /// The place of the run.
    pub source: Source,
    /// True for `<raft-playground>`, and false for an iframe.
    pub is_component: bool,
    /// True if an embed of this run has the logs without being asked.
    pub has_logs_by_default: bool,
    /// True if the author shares the whole story or chapter.
    pub is_story: bool,
    /// The index of the chosen moment.
    pub moment: usize,
    /// True if the author wants the logs.
    pub has_logs: bool,
    /// The diagram that the author wants in the place of the cluster.
    pub diagram: Option<DiagramKind>,
    /// True if the author wants the action buttons.
    pub has_actions: bool,
    /// True if the author wants the charts.
    pub has_charts: bool,
    /// True if a trial opens without the author's changes.
    pub restarts_trial: bool,
    /// True for a code block with the scenario's text.
    pub is_block: bool,
    /// True for the shape of a slide.
    pub is_slide: bool,
    /// The number of stops; 0 if the run is no story.
    pub stop_count: usize,
    /// The stop at which an inline embed opens until the author chooses one, from 1.
    pub proposed_stop: usize,
    /// The stop that the author has chosen; 0 is the beginning.
    pub chosen_stop: Option<usize>,
    /// The id of an inline component.
    pub id: String,
    /// True for an inline embed.
    pub is_inline: bool,
    /// True if an inline embed shows its captions.
    pub has_captions: bool,
    /// True if a picture stands in the place of an inline component until it has loaded.
    pub has_poster: bool,
    /// True if the charts are a figure without the cluster.
    pub has_only_charts: bool,
    /// The colours.
    pub theme: Theme,
    /// The settings that readers can change.
    pub settings: Vec<&'static str>,
}

impl EmbedForm {
    /// Returns true if the embed has a layout of its own, which always has the logs.
    pub fn is_staged(&self) -> bool {
        matches!(self.source, Source::Whiteboard | Source::Chapter)
    }

    /// Returns true if the embed opens the sandbox, which alone has charts and settings.
    pub fn takes_dashboard(&self) -> bool {
        !self.is_staged() && self.opening() != Opening::Story
    }

    /// Returns true if the embed can have the shape of a slide.
    pub fn takes_slide(&self) -> bool {
        self.is_component && !self.is_block && !self.is_inline && !self.is_chart_figure()
    }

    /// Returns true if the embed can be inline.
    pub fn takes_inline(&self) -> bool {
        self.stop_count > 0 && !self.is_slide
    }

    /// Returns true if the code can have a picture of the embed.
    pub fn takes_poster(&self) -> bool {
        self.is_component && self.is_inline && !self.is_block && self.diagram().is_none()
    }

    /// Returns true if the charts can stand alone. The card of a trial and a slide need the cluster.
    pub fn takes_chart_figure(&self) -> bool {
        self.takes_dashboard() && self.has_charts && !self.is_slide && !matches!(self.source, Source::Trial(_))
    }

    /// Returns true if the embed is an inline figure of the charts.
    pub fn is_chart_figure(&self) -> bool {
        self.takes_chart_figure() && self.has_only_charts
    }

    /// Returns the choices for an inline embed, if the author wants one.
    pub fn inline_choice(&self) -> Option<InlineChoice> {
        let has_logs = self.has_logs || self.is_staged();
        self.is_inline.then_some(InlineChoice {
            has_logs,
            has_captions: self.has_captions,
            is_diagram: self.diagram().is_some(),
        })
    }

    /// Returns true for a whole story, which can have a diagram in the place of the cluster.
    pub fn takes_diagram(&self) -> bool {
        self.takes_stop() && self.source != Source::Chapter
    }

    /// Returns the diagram that the embed shows.
    pub fn diagram(&self) -> Option<DiagramKind> {
        if self.takes_diagram() { self.diagram } else { None }
    }

    /// Returns true if the author can choose the stop at which the embed opens.
    pub fn takes_stop(&self) -> bool {
        self.stop_count > 0 && self.opening() == Opening::Story && (self.source != Source::Chapter || self.is_inline)
    }

    /// Returns the stop at which the embed opens; `None` for the beginning of a story, and for a moment.
    pub fn stop(&self) -> Option<usize> {
        match self.chosen_stop {
            _ if !self.takes_stop() => None,
            Some(stop @ 1..) => Some(stop),
            // An inline embed has no beginning.
            Some(_) => self.is_inline.then_some(1),
            // A sequence diagram grows from stop to stop, and can be empty at the first one.
            None if self.diagram == Some(DiagramKind::SpaceTime) && self.proposed_stop == 1 => {
                self.is_inline.then_some(self.stop_count)
            }
            None => self.is_inline.then_some(self.proposed_stop),
        }
    }

    /// Returns true if a code block can stand for the run. It lacks the card of a trial and the other runs of a
    /// chapter.
    pub fn takes_block(&self) -> bool {
        self.is_component && !self.is_slide && matches!(self.source, Source::Run | Source::Sandbox | Source::Whiteboard)
    }

    /// Returns the moment at which the embed opens.
    pub fn opening(&self) -> Opening {
        match self.source {
            _ if self.is_story || self.is_inline => Opening::Story,
            Source::Whiteboard | Source::Chapter => Opening::Present,
            Source::Trial(trial) if self.restarts_trial => Opening::Trial(trial),
            Source::Trial(_) | Source::Run | Source::Sandbox => Opening::Moment,
        }
    }

    /// Returns the moment of the embed's link. `chosen` is the one with the index [`EmbedForm::moment`].
    pub fn linked_moment(&self, chosen: LinkedMoment) -> LinkedMoment {
        if self.opening() == Opening::Story {
            self.stop().map_or(LinkedMoment::Beginning, LinkedMoment::Stop)
        } else {
            chosen
        }
    }

    /// Returns a linked run with the chosen options.
    pub fn applied_to(&self, linked: Run) -> Run {
        let is_chapter = self.source == Source::Chapter;
        let is_sandbox = self.source == Source::Sandbox;
        let has_logs = (self.has_logs || self.is_staged()) && self.diagram().is_none();
        let trial = if let Source::Trial(trial) = self.source { Some(trial) } else { None };
        let dashboard = Dashboard { has_charts: self.has_charts, trial, settings: self.settings.clone() };

        Run {
            has_logs,
            diagram: self.diagram(),
            has_actions: is_sandbox && self.has_actions,
            is_story: self.is_story && !is_chapter,
            names_view: is_sandbox || (!is_chapter && has_logs != self.has_logs_by_default),
            dashboard: if self.takes_dashboard() { dashboard } else { Dashboard::default() },
            is_chart_figure: self.is_chart_figure(),
            theme: self.theme,
            is_slide: self.is_slide,
            id: self.id.clone(),
            ..linked
        }
    }

    /// Returns the code for a run with these options, which was made from this route.
    pub fn code(&self, run: &Run, route: &Route) -> String {
        if !self.is_component {
            run.frame(if self.is_staged() && !self.is_inline { STAGED_HEIGHT as i32 } else { run.height() })
        } else if self.is_block
            && let Some(block) = run.code_block(route)
        {
            block
        } else {
            run.component()
        }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use raft_core::Time;

    use super::*;
    use crate::state::playback::Playback;

    fn code(form: &EmbedForm) -> String {
        let moment = form.linked_moment(LinkedMoment::at(Time::seconds(2)));
        let route = moment.route(&Playback::new(Arc::default()));
        let linked = Run::of_route("https://school.example/".into(), &route, "A title".into());
        form.code(&form.applied_to(linked), &route)
    }

    #[test]
    fn a_story_drops_the_choices_that_only_a_moment_has() {
        let trial = Trial::find("batch").expect("a trial");
        let mut form = EmbedForm {
            source: Source::Trial(trial),
            restarts_trial: true,
            settings: vec!["loss"],
            ..EmbedForm::default()
        };
        assert_eq!((form.opening(), code(&form).contains("settings=loss")), (Opening::Trial(trial), true));
        form.is_story = true;
        assert_eq!((form.opening(), code(&form).contains("settings=loss")), (Opening::Story, false));
    }

    #[test]
    fn the_code_names_the_view_only_where_it_differs_from_the_default() {
        for (source, has_logs, names_view) in [
            (Source::Run, false, false),
            (Source::Run, true, true),
            (Source::Whiteboard, false, true),
            (Source::Chapter, true, false),
        ] {
            let form = EmbedForm { source, has_logs, ..EmbedForm::default() };
            assert_eq!(code(&form).contains("view="), names_view, "{form:?}");
        }
    }

    #[test]
    fn only_a_whole_story_can_be_a_diagram() {
        let form =
            EmbedForm { stop_count: 2, has_logs: true, diagram: Some(DiagramKind::Roles), ..EmbedForm::default() };
        assert!(code(&form).contains("&view=rows,legend#"));
        assert!(code(&EmbedForm { is_story: true, ..form }).contains("&view=roles#"));
    }

    #[test]
    fn only_the_code_of_a_sandbox_names_the_action_buttons() {
        let form = EmbedForm { source: Source::Sandbox, has_logs: true, has_actions: true, ..EmbedForm::default() };
        assert!(code(&form).contains("&view=rows,legend&controls=sandbox#"));
        assert!(!code(&EmbedForm { has_actions: false, ..form.clone() }).contains("controls="));
        assert!(!code(&EmbedForm { source: Source::Run, ..form }).contains("controls="));
    }

    #[test]
    fn a_story_opens_at_the_chosen_stop_and_only_an_inline_one_at_the_proposed_stop() {
        for (is_inline, chosen_stop, stop) in [
            (false, None, None),
            (false, Some(0), None),
            (false, Some(2), Some(2)),
            (true, None, Some(3)),
            (true, Some(0), Some(1)),
            (true, Some(2), Some(2)),
        ] {
            let story = EmbedForm { is_story: true, stop_count: 4, proposed_stop: 3, ..EmbedForm::default() };
            let form = EmbedForm { is_inline, chosen_stop, ..story };
            assert_eq!(form.stop(), stop, "{form:?}");
            assert_eq!(code(&form).contains("&stop="), stop.is_some(), "{form:?}");
        }
    }

    #[test]
    fn an_inline_sequence_diagram_opens_at_the_last_stop_unless_the_author_looks_at_another() {
        let diagram = Some(DiagramKind::SpaceTime);
        let form = EmbedForm { is_inline: true, stop_count: 4, proposed_stop: 1, diagram, ..EmbedForm::default() };
        assert_eq!(form.stop(), Some(4));
        assert_eq!(EmbedForm { proposed_stop: 2, ..form.clone() }.stop(), Some(2));
        assert_eq!(EmbedForm { chosen_stop: Some(1), ..form }.stop(), Some(1));
    }

    #[test]
    fn a_code_block_has_the_time_of_a_moment_but_not_of_a_story() {
        let moment = EmbedForm { is_component: true, is_block: true, ..EmbedForm::default() };
        assert!(code(&moment).contains(" at=2s") && !moment.takes_slide());
        assert!(!code(&EmbedForm { is_story: true, ..moment }).contains(" at="));
    }
}
