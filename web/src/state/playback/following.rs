//! Following a message: from the click on it to its arrival, then its reply, and then the next request of a repair.
//!
//! Each of these messages is a *leg*, which *ends* when it arrives or is lost. A *card* describes the current leg, and
//! has buttons that go forward and back. A stop (a captioned moment) can *keep* a message, to show its card again.
//!
//! Following only moves in time, so the run keeps its steps and its future. Finding a leg needs a replay whose code
//! loads with the card, so opening the card only notes the message.

use raft_core::Time;
use raft_sim_engine::timeline::{Timeline, is_routine};
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::network::Flight;
use raft_sim_explain::exchange::{self, EventTime, Fate, Followed, Leg, PresentMessages};
use raft_sim_explain::narration::line;
use raft_sim_explain::situation::{Caption, Situation};
use raft_sim_explain::storyboard::followed_in;
use raft_sim_picture::Moment;
use raft_sim_scenario::MessageKind;

use super::seeking::is_listed;
use super::{Drive, Playback};

/// The message whose card is open, and the way that has led to it.
pub(super) struct Following {
    message: Followed,
    /// The leg of `message`, once a replay has found it.
    /// `switch_to` clears it, and `Playback::find_leg` fills it.
    found: Option<FoundLeg>,
    /// The messages before it, oldest first.
    earlier: Vec<EarlierMessage>,
    /// The moment to which the last step back leads: that of the click, or just before a clicked reply was caused.
    start: EventTime,
    /// Set if the card was opened for a stop, by `Playback::open_kept_card`.
    kept: Option<KeptMessage>,
    /// True if opening the card paused the run, and the user has not played it since.
    pub resumes: bool,
}

struct FoundLeg {
    leg: Leg,
    /// The version of the run for which the leg is valid.
    version: u64,
}

struct EarlierMessage {
    message: Followed,
    arrival: EventTime,
}

/// The message that a stop keeps.
struct KeptMessage {
    /// The index of the stop's step in the scenario.
    step: usize,
    id: u64,
}

impl Following {
    fn switch_to(&mut self, message: Followed) {
        self.message = message;
        self.found = None;
    }

    /// Lets a step back lead to the request, if the user has clicked on its reply.
    fn add_request_of(&mut self, timeline: &Timeline, flight: &Flight) {
        if self.earlier.is_empty()
            && let Some(request) = request_of(timeline, flight)
        {
            self.start = EventTime { event: request.message.since, time: request.arrival.time };
            self.earlier.push(request);
        }
    }
}

impl Playback {
    /// Returns true if the clock moves this run. Stories, chapters, levels and the whiteboard have their own steps.
    pub fn can_follow(&self) -> bool {
        matches!(self.drive, Drive::Clock { .. })
    }

    /// Pauses, and opens the card of a message.
    pub fn open_card(&mut self, id: u64) {
        let was_playing = self.is_playing() && !self.is_gliding();
        let resumes = was_playing || self.following.as_ref().is_some_and(|following| following.resumes);
        let since = self.timeline.events();
        self.pause();

        match &mut self.following {
            Some(following) if following.message.id == id => following.resumes = resumes,
            _ => {
                let message = Followed::new(id, since);
                let start = EventTime { event: self.timeline.events(), time: self.now() };
                self.following =
                    Some(Following { message, found: None, earlier: Vec::new(), start, kept: None, resumes });
            }
        }
    }

    /// Goes to the end of the followed message, or to `fallback` if no replay can find that end.
    pub fn go_to_followed(&mut self, fallback: EventTime) {
        self.find_leg();
        let end = self.leg().and_then(|leg| leg.end).unwrap_or(fallback);
        self.go_to_event(end);

        // A step back must show the message in flight, and not the later moment of the click.
        if let Some(following) = &mut self.following
            && following.start.event >= end.event
        {
            following.start = EventTime { event: end.event.saturating_sub(1), time: end.time };
        }
    }

    /// Opens the card of the message that the present stop follows. Returns false if it follows none.
    pub fn open_kept_card(&mut self) -> bool {
        let Some((step, Followed { id, since, .. })) = self.kept_message() else { return false };
        let is_open = self.followed_message() == Some(id);
        self.open_card(id);

        if let Some(following) = &mut self.following {
            if !is_open {
                // The message may have arrived, so its replay and the way back begin before this time.
                following.message.since = since;
                following.start.event = since;
            }
            following.kept = Some(KeptMessage { step, id });
            // The run stays at the stop when its card closes.
            following.resumes = false;
        }
        true
    }

    /// Returns the step of the present stop, and the message that it follows.
    fn kept_message(&self) -> Option<(usize, Followed)> {
        if !self.can_follow() {
            return None;
        }

        let step = self.step_with_text_here()?;
        let choice = followed_in(&self.scenario().steps[step].actions)?;
        Some((step, PresentMessages::of(&self.timeline)?.followed(choice)?))
    }

    /// Returns the followed message, unless the run has moved on since its end.
    pub(super) fn followed_flight(&self) -> Option<&Flight> {
        if !self.can_follow() || self.passed_end().is_some() {
            return None;
        }
        self.leg().map(|leg| &leg.flight)
    }

    /// Closes the card, and resumes the run if opening the card paused it.
    pub fn close_card(&mut self) {
        let resumes = self.following.as_ref().is_some_and(|following| following.resumes);
        self.forget_card();
        if resumes && self.halt().is_none() {
            self.play();
        }
    }

    /// Closes the card without resuming the run.
    pub fn forget_card(&mut self) {
        self.following = None;
        self.cancel_glide();
    }

    /// Returns the number of the message whose card is open.
    pub fn followed_message(&self) -> Option<u64> {
        if self.can_follow() { Some(self.following.as_ref()?.message.id) } else { None }
    }

    /// Returns its leg, if [`Playback::find_leg`] has found it in this version of the run.
    pub fn leg(&self) -> Option<&Leg> {
        let found = self.following.as_ref()?.found.as_ref()?;
        (found.version == self.version()).then_some(&found.leg)
    }

    /// Finds the leg after a click, an action or a rewind, and closes the card if the run no longer has its message.
    /// Returns false if the leg was known already, or if no card is open.
    pub fn find_leg(&mut self) -> bool {
        let events = self.timeline.events();
        let version = self.version();
        let Some(following) = &mut self.following else { return false };

        // After a rewind, return to the earlier message: before its arrival, a request has no reply.
        while let Some(earlier) = following.earlier.pop_if(|earlier| events < earlier.arrival.event) {
            following.switch_to(earlier.message);
        }

        let is_up_to_date = following.found.as_ref().is_some_and(|found| found.version == version);
        if is_up_to_date {
            return false;
        }

        let outdated = following.found.take();
        if outdated.is_some() && self.timeline.now() < following.start.time {
            // The user has rewound and acted, so this run no longer has the moment of the click.
            following.start = EventTime { event: events.saturating_sub(1), time: self.timeline.now() };
        }

        // Replay the message. After a change of the run, its number can belong to another message, or to none.
        match exchange::follow(&self.timeline, following.message) {
            Some(leg) if outdated.is_none_or(|outdated| is_same_message(&outdated.leg, &leg)) => {
                following.add_request_of(&self.timeline, &leg.flight);
                following.found = Some(FoundLeg { leg, version });
            }
            _ => self.forget_card(),
        }
        true
    }

    /// Plays to the end of the message or, if it has ended, to the end of the next one. A second call hurries there.
    pub fn follow(&mut self, animates: bool) {
        let hurries = self.is_gliding() || !animates;
        self.turn_to_next_leg();

        let Some(end) = self.leg().and_then(|leg| leg.end) else { return };
        if end.event <= self.timeline.events() {
            return self.go_to_event(end);
        }

        self.glide_to(end);
        if hurries {
            self.finish_glide();
        }
    }

    fn turn_to_next_leg(&mut self) {
        if let Some(leg) = self.ended_leg()
            && let Some(next) = leg.next
            && let Some(arrival) = leg.end
            && let Some(following) = &mut self.following
        {
            following.earlier.push(EarlierMessage { message: following.message, arrival });
            following.switch_to(next.message);
            self.find_leg();
        }
    }

    fn ended_leg(&self) -> Option<&Leg> {
        self.leg().filter(|leg| leg.has_ended(self.world()))
    }

    /// Returns true if the card has shown something else before.
    pub fn can_follow_back(&self) -> bool {
        let has_earlier_message = self.following.as_ref().is_some_and(|following| !following.earlier.is_empty());
        has_earlier_message || self.ended_leg().is_some()
    }

    /// Returns to the latest arrival before this moment, or to the moment of the click.
    pub fn follow_back(&mut self) {
        if let Some(end) = self.passed_end() {
            return self.go_to_event(end);
        }

        let Some(following) = &mut self.following else { return };
        let mut target = following.start;
        if let Some(earlier) = following.earlier.pop() {
            following.switch_to(earlier.message);
            target = earlier.arrival;
        }

        self.go_to_event(target);
        self.find_leg();
    }

    /// Returns true if the message is a reply on its way, and a step back leads to its request.
    pub fn leads_back_to_request(&self) -> bool {
        self.can_follow_back() && self.leg().is_some_and(|leg| is_reply(&leg.flight) && !leg.has_ended(self.world()))
    }

    /// Returns the caption, which at the arrival of the followed message tells what its receiver has decided.
    pub fn caption_beside_card(&self) -> Caption {
        let mut caption = self.caption();
        let is_at_end = self.ended_leg().is_some() && self.passed_end().is_none();
        if is_at_end
            && caption.situation != Situation::Note
            && let Some(decision) = self.main_decision()
        {
            caption.text = line(decision).text;
        }
        caption
    }

    /// Returns the latest decision of the present event, preferring a main line of the event list.
    fn main_decision(&self) -> Option<&Record> {
        let of_event = self.records().iter().rev().take_while(|record| record.event == self.timeline.events());
        let mut decisions =
            of_event.filter(|record| matches!(record.what, What::Decided(..)) && !is_routine(&record.what));

        let listed = decisions.clone().find(|record| is_listed(record));
        listed.or(decisions.next())
    }

    /// Returns the time at which the message ended, if the run has moved on since.
    pub fn time_of_passed_end(&self) -> Option<Time> {
        self.passed_end().map(|end| end.time)
    }

    /// Returns the end of the leg if the present moment is after it; `None` before the end and exactly at it.
    fn passed_end(&self) -> Option<EventTime> {
        let leg = self.leg()?;

        // A stop is an event of its own, but it still shows the end of the message that it keeps.
        if let Some(KeptMessage { step, id }) = self.following.as_ref()?.kept
            && id == leg.flight.id
            && self.step_with_text_here() == Some(step)
        {
            return None;
        }
        leg.end.filter(|end| end.event < self.timeline.events() || end.time < self.now())
    }

    /// Pauses at a moment.
    pub fn go_to_event(&mut self, target: EventTime) {
        self.seek_event(target.event);
        self.timeline.pass_time(target.time);
    }

    /// Lets the followed message stand out, up to the moment of its end.
    pub(super) fn show_followed<'a>(&'a self, moment: &mut Moment<'a>) {
        let Some(leg) = self.leg() else { return };
        let world = self.world();
        if self.passed_end().is_some() {
            return;
        }

        if leg.has_ended(world) && matches!(leg.fate, Fate::Arrives) {
            moment.show_arrived(world, &leg.flight);
        }
        moment.single_out(leg.flight.id);
    }
}

fn is_reply(flight: &Flight) -> bool {
    matches!(flight.kind(), MessageKind::VoteReply | MessageKind::PreVoteReply | MessageKind::AppendReply)
}

/// Returns the request that has caused a reply, with its arrival. Its checks say why the reply refuses.
fn request_of(timeline: &Timeline, reply: &Flight) -> Option<EarlierMessage> {
    if !is_reply(reply) || timeline.run().world().is_under_heavy_load() {
        return None;
    }

    let request = reply.request?;
    let is_arrival = |record: &&Record| matches!(record.what, What::Arrived(trip) if trip.id == request);
    let arrival = timeline.records().iter().rfind(is_arrival)?;
    let message = Followed::new(request, arrival.event.saturating_sub(1));

    // A step forward must lead back to this reply, and not to its duplicate.
    let leg = exchange::follow(timeline, message)?;
    (leg.next?.message.id == reply.id).then_some(EarlierMessage { message, arrival: leg.end? })
}

/// Returns false if a change of the run has given the number of a message to another one.
fn is_same_message(old: &Leg, new: &Leg) -> bool {
    old.flight.from == new.flight.from && old.flight.to == new.flight.to && old.flight.parcel == new.flight.parcel
}
