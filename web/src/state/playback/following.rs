//! Following a message: from the click on it to its arrival, then its reply, and then the next request of a repair.
//!
//! Each of these messages is a *leg*. Following only moves in time, so the run keeps its steps and its future.
//! Finding a leg needs a replay whose code loads with the card, so opening the card only notes the message.

use raft_core::Time;
use raft_sim_engine::timeline::{Timeline, is_routine};
use raft_sim_engine::world::event_log::What;
use raft_sim_engine::world::network::Flight;
use raft_sim_explain::exchange::{self, EventTime, Fate, Followed, Leg, PresentMessages};
use raft_sim_explain::narration::line;
use raft_sim_explain::situation::{Caption, Situation};
use raft_sim_explain::storyboard::followed_in;
use raft_sim_picture::Moment;
use raft_sim_scenario::MessageKind;

use super::seeking::is_listed;
use super::{Drive, Playback};

/// The number of requests that are replayed in search of the one that caused a reply. Only a slow disk needs several.
const MAX_TRIED_REQUESTS: usize = 8;

/// The message whose card is open, and the way that has led to it.
pub(super) struct Following {
    message: Followed,
    /// The leg of `message`, with the version of the run in which it was found.
    leg: Option<(Leg, u64)>,
    /// The messages before it, each with the moment of its arrival.
    earlier: Vec<(Followed, EventTime)>,
    /// The moment to which the last step back leads: that of the click, or just before a clicked reply was caused.
    start: EventTime,
    /// The step of a stop that keeps a message, and the number of that message.
    kept: Option<(usize, u64)>,
    /// True if opening the card paused the run, and the user has not played it since.
    pub resumes: bool,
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
                    Some(Following { message, leg: None, earlier: Vec::new(), start, kept: None, resumes });
            }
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
            following.kept = Some((step, id));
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
        Some((step, PresentMessages::of(&self.timeline)?.followed(&choice)?))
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
        let (leg, version) = self.following.as_ref()?.leg.as_ref()?;
        (*version == self.version()).then_some(leg)
    }

    /// Finds the leg after a click, an action or a rewind, and closes the card if the run no longer has its message.
    /// Returns false if it was known already.
    pub fn find_leg(&mut self) -> bool {
        let events = self.timeline.events();
        let version = self.version();
        let Some(following) = &mut self.following else { return false };
        // Before its arrival, a request has no reply.
        while let Some((message, _)) = following.earlier.pop_if(|(_, arrival)| events < arrival.event) {
            following.message = message;
            following.leg = None;
        }
        if following.leg.as_ref().is_some_and(|(_, known)| *known == version) {
            return false;
        }
        let previous = following.leg.take();
        if previous.is_some() && self.timeline.now() < following.start.time {
            // The user has rewound and acted, so this run no longer has the moment of the click.
            following.start = EventTime { event: events.saturating_sub(1), time: self.timeline.now() };
        }
        match exchange::follow(&self.timeline, following.message) {
            Some(leg) if previous.is_none_or(|(old, _)| is_same_message(&old, &leg)) => {
                if following.earlier.is_empty()
                    && let Some((request, arrival)) = request_of(&self.timeline, &leg.flight)
                {
                    following.earlier.push((request, arrival));
                    following.start = EventTime { event: request.since, time: arrival.time };
                }
                following.leg = Some((leg, version));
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
        let ended = self.leg().filter(|leg| leg.has_ended(self.world()));
        if let Some((next, arrival)) = ended.and_then(|leg| leg.next.zip(leg.end))
            && let Some(following) = &mut self.following
        {
            following.earlier.push((following.message, arrival));
            following.message = next.message;
            following.leg = None;
            self.find_leg();
        }
    }

    /// Returns true if the card has shown something else before.
    pub fn can_follow_back(&self) -> bool {
        self.following.as_ref().is_some_and(|following| !following.earlier.is_empty())
            || self.leg().is_some_and(|leg| leg.has_ended(self.world()))
    }

    /// Returns to the latest arrival before this moment, or to the moment of the click.
    pub fn follow_back(&mut self) {
        if let Some(end) = self.passed_end() {
            return self.go_to_event(end);
        }
        let Some(following) = &mut self.following else { return };
        let mut target = following.start;
        if let Some((message, arrival)) = following.earlier.pop() {
            following.message = message;
            following.leg = None;
            target = arrival;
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
        let is_at_end = self.leg().is_some_and(|leg| leg.has_ended(self.world())) && self.passed_end().is_none();
        if is_at_end && caption.situation != Situation::Note {
            let of_event = self.records().iter().rev().take_while(|record| record.event == self.timeline.events());
            let mut decisions = of_event.filter(|it| matches!(it.what, What::Decided(..)) && !is_routine(&it.what));
            if let Some(record) = decisions.clone().find(|record| is_listed(record)).or(decisions.next()) {
                caption.text = line(record).text;
            }
        }
        caption
    }

    /// Returns the time at which the message ended, if the run has moved on since.
    pub fn time_of_passed_end(&self) -> Option<Time> {
        self.passed_end().map(|end| end.time)
    }

    fn passed_end(&self) -> Option<EventTime> {
        let leg = self.leg()?;
        // A stop is an event of its own, but it still shows the end of the message that it keeps.
        if let Some((step, id)) = self.following.as_ref()?.kept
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
fn request_of(timeline: &Timeline, reply: &Flight) -> Option<(Followed, EventTime)> {
    if !is_reply(reply) || timeline.run().world().is_under_heavy_load() {
        return None;
    }
    let requests = timeline.records().iter().rev().filter_map(|record| match &record.what {
        What::Arrived(trip) if (trip.from, trip.to) == (reply.to, reply.from) && record.at <= reply.sent => {
            Some(Followed::new(trip.id, record.event.saturating_sub(1)))
        }
        _ => None,
    });
    requests.take(MAX_TRIED_REQUESTS).find_map(|request| {
        let leg = exchange::follow(timeline, request)?;
        if leg.next?.message.id == reply.id { Some((request, leg.end?)) } else { None }
    })
}

/// Returns false if a change of the run has given the number of a message to another one.
fn is_same_message(old: &Leg, new: &Leg) -> bool {
    (old.flight.from, old.flight.to, &old.flight.parcel) == (new.flight.from, new.flight.to, &new.flight.parcel)
}
