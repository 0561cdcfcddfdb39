//! Builds the [`Moment`] of a playback: the servers, clients and messages that the picture draws. The viewer, a lesson
//! and a level each choose for themselves which details appear.

use raft_sim_picture::Moment;
use raft_sim_picture::mechanisms::MechanismSet;

use super::Playback;

impl Playback {
    /// Returns the present moment as the picture shows it.
    pub fn moment(&self) -> Moment<'_> {
        // Only the viewer has a reader (its cursor in the story), and only a lesson has a next stop.
        if let Some(reader) = self.reader() {
            return reader.moment();
        }

        let mut moment = if let Some(stop) = self.next_stop() {
            stop.run.moment(self.world(), self.records())
        } else if let Some(level) = self.level() {
            level.moment(self.world(), self.records())
        } else {
            self.sandbox_moment()
        };
        moment.sites = &self.scenario().sites;
        if !self.is_lesson() {
            moment.pointed = self.pointed();
        }

        if self.is_by_hand() || self.level().is_some() {
            // The cards of the messages name them, and show their checks.
            moment.latest_request = None;
            moment.checks.clear();
        }
        if self.is_by_hand() {
            // The whiteboard shows waiting messages as cards, and no timer runs there.
            moment.messages.clear();
            for server in &mut moment.servers {
                server.timer = None;
            }
        }
        moment
    }

    fn sandbox_moment(&self) -> Moment<'_> {
        let scenario = self.scenario();
        let records = self.shown_records();
        let mut moment = Moment::of(self.world(), records);
        // The look of a whiteboard story hides the timers, which must be visible once they run.
        let is_drawn = if self.is_drawn_story_live() { scenario.looks_drawn() } else { scenario.is_drawn() };
        moment.read_scenario_as(scenario, is_drawn);

        let caption = self.caption_here().map_or("", |(_, caption)| caption);
        let mechanisms = MechanismSet::used_by(scenario, is_drawn, self.world()).at_stop(caption);
        moment.show_mechanisms(self.world(), records, mechanisms);
        // No time passes in a drawn story, so a dropped message would never disappear.
        if !scenario.is_drawn() {
            moment.show_dropped(self.world(), records);
        }
        self.show_followed(&mut moment);
        moment.obey_show(&scenario.labels);
        moment
    }
}
