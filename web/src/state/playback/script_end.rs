//! The pause after the last step of a scenario with a manual network, in which only steps deliver messages.
//!
//! From there on, the run is *stranded*: timers would run and no message would arrive, so the terms would grow for no
//! visible reason. The page pauses instead, and offers the *choice* to let messages flow.

use raft_sim_scenario::{Action, Change, Network, Set};

use super::Playback;
use crate::state::run::open_run::Servers;

/// The behaviour of play after the last step of the scenario.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum AtScriptEnd {
    /// The layout has no choice to offer.
    PlaysOn,
    /// The run pauses.
    Pauses,
    /// The user has seen the choice, and pressed play.
    Declined,
}

impl Playback {
    /// Chooses whether play pauses when the script of a manual network is over.
    pub fn pause_at_script_end(&mut self, pauses: bool) {
        self.at_script_end = if pauses { AtScriptEnd::Pauses } else { AtScriptEnd::PlaysOn };
    }

    /// Returns true if nobody delivers messages any more, and the user can change that.
    pub fn is_stranded(&self) -> bool {
        // The network of an exercise or a recording is given, and a prediction still needs its result.
        let may_change_network =
            self.scenario().goals.is_empty() && self.servers() != Servers::Recording && !self.halts.awaits_outcome();
        may_change_network && self.run().is_over() && self.world().settings().network() == Network::Manual
    }

    /// Lets play pass the end if the choice is on the screen, and not still behind a text or a question.
    pub(super) fn decline_choice(&mut self) {
        if self.at_script_end != AtScriptEnd::PlaysOn {
            let is_offered = self.is_stranded() && self.halt().is_none();
            self.at_script_end = if is_offered { AtScriptEnd::Declined } else { AtScriptEnd::Pauses };
        }
    }

    /// Returns true if this frame must look for the end after each event.
    pub(super) fn awaits_script_end(&mut self) -> bool {
        // The user has left the end, for example by rewinding, so the choice is offered again next time.
        if self.at_script_end == AtScriptEnd::Declined && !self.is_stranded() {
            self.at_script_end = AtScriptEnd::Pauses;
        }

        if self.at_script_end != AtScriptEnd::Pauses {
            return false;
        }
        if self.run().is_over() {
            return self.is_stranded();
        }

        let turns_manual =
            |action: &Action| matches!(action, Action::Set(Set { change: Change::Network(Network::Manual), .. }));
        let mut later_actions =
            self.scenario().steps.iter().skip(self.run().steps_done()).flat_map(|step| &step.actions);
        self.world().settings().network() == Network::Manual || later_actions.any(turns_manual)
    }
}

#[cfg(test)]
mod tests {
    use raft_core::Time;
    use raft_sim_scenario::parse;

    use super::super::Pace;
    use super::*;
    use crate::state::playback::Edit;

    fn playback(lines: &str) -> Playback {
        let text = format!("raft 1\nservers 3\n{lines}\n");
        let mut playback = Playback::new(parse(&text).expect("a scenario").scenario);
        playback.pause_at_script_end(true);
        playback.set_pace(Pace::from_number(10.0));
        playback
    }

    /// Plays, and returns the time of the pause.
    fn play(playback: &mut Playback) -> Option<Time> {
        playback.play();
        (0..20).any(|_| !playback.tick(16_667, || true)).then(|| playback.now())
    }

    #[test]
    fn play_pauses_once_at_the_last_step_of_a_manual_network() {
        for lines in ["set network manual\nat 7ms timeout S1", "at 7ms set network manual"] {
            let mut playback = playback(lines);
            for _ in 0..2 {
                assert_eq!(play(&mut playback), Some(Time::millis(7)), "{lines}");
                assert_eq!(play(&mut playback), None, "{lines}");
                playback.seek(Time::ZERO);
            }
        }
    }

    #[test]
    fn the_choice_follows_a_last_stop() {
        let mut playback = playback("set network manual\nat 7ms timeout S1\nstop Look.");
        for has_text in [true, false] {
            assert_eq!((play(&mut playback), playback.halt().is_some()), (Some(Time::millis(7)), has_text));
        }
        playback.edit(Edit::LetFlow);
        assert_eq!(play(&mut playback), None);
        assert!(playback.world().leader().is_some());
    }

    #[test]
    fn an_automatic_network_and_an_exercise_play_on() {
        for lines in ["at 7ms timeout S1", "set network manual\ngoal leader within 2s\nat 7ms timeout S1"] {
            assert_eq!(play(&mut playback(lines)), None, "{lines}");
        }
    }
}
