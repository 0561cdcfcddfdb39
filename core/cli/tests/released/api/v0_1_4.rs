//! The additions of version 0.1.4 to the public API, without `#[doc(hidden)]` items.

use std::sync::Arc;

use raft_core::{Entry, Index, Membership, ServerId, Term};
use raft_sim::formats::class_list::{ClassList, Identity, Results, Roster, Row, Student, Submission};
use raft_sim::programs::extensions::ExtendedAnswer;
use raft_sim::scenario::Scenario;
use raft_sim::text::Text;
use raft_sim::world::World;
use raft_sim::world::event_log::Record;
use raft_sim::world::kv_store::{ClientId, Request};
use raft_sim_classroom::game::{Game, Hint, Hints, Move};
use raft_sim_classroom::lesson::{Detour, LessonRun, LessonScript, LessonStop, PictureFault};
use raft_sim_classroom::level::Level;
use raft_sim_picture::card::{Check, DecidingEntry, MessageFacts};
use raft_sim_picture::geometry::{Point, Rect};
use raft_sim_picture::moment::ServerState;
use raft_sim_picture::seating::{BoardRow, Seat};
use raft_sim_picture::slide::{SlidePicture, SlideStyle};
use raft_sim_picture::{Moment, Picture, Seating, View};

fn simulator() {
    function!(raft_sim::scenario::whole_clean_text: (&str, usize) -> Result<String, Text>);
    function!(Request::of_entry: (&Entry) -> Option<Request>);
    function!(Request::is_in: (&Entry, ClientId, u64) -> bool);
    some_fields!(ExtendedAnswer { fields: Vec<(Arc<str>, Arc<str>)>, sources: Vec<(Arc<str>, Arc<str>)> });
}

fn class_lists() {
    some_fields!(Identity { number: String, email: String });
    function!(Identity::of_account: (&str) -> Identity);
    some_fields!(Student { identity: Identity, submission: Submission });
    function!(Student::new: (&str, Submission) -> Student);
    some_fields!(Roster { students: Vec<Student>, guessed_header: Option<String>, notes: Vec<Text> });
    traits!(Roster: FromIterator<Student> + Into<ClassList>);
    function!(Roster::read: (&str) -> Roster);
    function!(Roster::of_file: (&str, &str) -> Roster);
    function!(Roster::of_rows: (Vec<Vec<String>>) -> Roster);
    function!(Roster::merged: (Roster) -> Roster);
    function!(Roster::of_owner: (Roster, &str, &str) -> Vec<Student>);
    function!(Roster::of_folder: (Roster, &str, &str) -> Vec<Student>);
    function!(Results::identify: (&mut Results, &Identity));
    function!(Results::identity_columns: (&Results, &str, &str) -> Vec<&str>);
    function!(Row::identity: (&Row) -> &Identity);
}

fn game() {
    function!(Game::has_followed_guide: (&Game) -> bool);
    function!(Game::dead_end: (&Game) -> Option<Text>);
    some_variants!(Hint { Move { 0: Move, 1: usize }, GoBack { 0: usize }, NoWin });
    traits!(Hints: Default);
    function!(Hints::advance: (&mut Hints, &Game) -> Option<Hint>);
    function!(Level::teaches: (&Level) -> Option<&str>);
    function!(Level::has_guide: (&Level) -> bool);
}

fn lessons() {
    some_fields!(Detour { name: String, words: String, script: Arc<LessonScript>, control: Option<Scenario> });
    some_fields!(LessonStop { options: Vec<Detour> });
    function!(LessonScript::detours: (&LessonScript) -> _);
    function!(LessonRun::captions: (&LessonRun, &[Record]) -> Vec<Text>);
    function!(LessonStop::choices: (&LessonStop) -> Vec<(&str, Option<&Detour>)>);
    function!(LessonStop::switch: (&LessonStop) -> Option<&str>);
    function!(LessonStop::faults: (&LessonStop, &World) -> Vec<PictureFault>);
    some_variants!(PictureFault {
        Crash { 0: ServerId }, Destroy { 0: ServerId }, Timeout { 0: ServerId }, Lose { 0: u64 },
        Cut { 0: ServerId, 1: ServerId }, Heal { 0: ServerId, 1: ServerId },
    });
}

fn picture() {
    some_fields!(MessageFacts {
        name: Text, route: Text, term: Term, fields: Vec<(&'static str, Text)>, checks: Vec<Check>, verdict: Text,
        is_accepted: Option<bool>, deciding: Option<DecidingEntry>,
    });
    some_fields!(Check { question: Text, answer: Text, passes: Option<bool>, is_broken: bool, decides: bool });
    some_fields!(DecidingEntry { server: ServerId, index: Index, passes: bool });
    function!(DecidingEntry::at: (ServerId, Index, bool) -> Option<DecidingEntry>);
    function!(Picture::deciding_area: (&Picture) -> Option<Rect>);
    some_fields!(Moment { slow_links: Vec<(ServerId, ServerId)>, has_load: bool, given_term: Term });
    some_fields!(ServerState { is_destroyed: bool, vote: Option<Option<ServerId>>, has_slow_disk: bool });
    function!(Moment::show_votes: (&mut Moment, &World));
    function!(Moment::members_for: (&Moment, &ServerState) -> Option<&Membership>);
    function!(Moment::read_scenario: (&mut Moment, &Scenario));
    function!(Moment::hide_values: (&mut Moment));
    function!(Moment::is_drawn: (&Moment, &Entry) -> bool);
    function!(Moment::caption_of: (&Moment, &Entry) -> Text);
    function!(Moment::name_of: (&Moment, Index, &Entry) -> Text);
    function!(Moment::has_lost_entry: (&Moment) -> bool);
    function!(raft_sim_picture::moment::is_slow_link: (&_, ServerId, ServerId) -> bool);
    function!(Seating::wall_above: (&Seating, ServerId) -> Option<f64>);
    function!(Seating::with_words_and_log: (&Seating, &Seat) -> Rect);
    some_fields!(BoardRow { server: Point });
    some_fields!(SlideStyle {
        labels: _, is_ring: bool, is_whiteboard: bool, has_no_text: bool, card: Option<MessageFacts>,
    });
    function!(SlidePicture::styled: (Moment, &str, bool, fn(Text) -> String, &SlideStyle) -> SlidePicture);
    some_fields!(View {
        is_whiteboard: bool, is_slide: bool, labels: &_, deciding: Option<DecidingEntry>, has_wide_lane: bool,
        is_moving: bool,
    });
}
