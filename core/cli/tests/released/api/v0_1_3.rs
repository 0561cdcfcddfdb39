//! The additions of version 0.1.3 to the public API, as rustdoc listed them, without `#[doc(hidden)]` items.
//!
//! An item has its paths in `raft-sim` if that crate exports it, and else those in its own crate.

use std::fmt::{Debug, Display};
use std::hash::Hash;
use std::ops::Range;
use std::sync::Arc;

use raft_sim::raft_paxos;
use raft_core::{
    Chunked, Command, Durable, Entries, Envelope, HardState, Image, Log, Membership, Payload, Position, ReadId,
    RoleName, ServerId, Snapshot, Tally, Term, Time, VoteRefusal, Write,
};
use raft_sim::checks::safety::Checker;
use raft_sim::explain::export::{Excerpt, Reel};
use raft_sim::explain::intervals::Stretch;
use raft_sim::formats::class_list::{Homework, LevelMark, Results, Submission};
use raft_sim::formats::slides::{Deck, Paragraph, Slide, SlideText, TextRole};
use raft_sim::possible_logs::{
    Contradiction, EntryRisk, LogAnswer, LogTable, Logs, Origin, Outlook, PastedQuestion, ReadError,
};
use raft_sim::possible_logs::exam::{
    AnswerField, AnswerSheet, Edition, ExamPlan, Misconception, OwnQuestion, Proof, QuestionKind, SheetMarks,
    SheetQuestion, ShownLog,
};
use raft_sim::programs::Feature;
use raft_sim::programs::extensions::{ExtendedAnswer, ExtendedReply, Extensions, InputContext};
use raft_sim::programs::failure::Answered;
use raft_sim::programs::readable::ReadableRecord;
use raft_sim::programs::runner::Test;
use raft_sim::programs::stages::Stage;
use raft_sim::scenario::{MessageKind, Protocol, Quiz, Scenario, Site};
use raft_sim::scenario::rule::RuleTable;
use raft_sim::text::Text;
use raft_sim::world::World;
use raft_sim::world::kv_store::{ClientId, Operation, Store};
use raft_sim::world::network::Place;
use raft_sim::world::node_host::Condition;
use raft_sim_classroom::game::{Game, Handling, Harm, MessageCard, Move, Pile, Solutions};
use raft_sim_classroom::lesson::{Button, LessonRun, LessonScript, LessonStop};
use raft_sim_classroom::level::{BrokenRule, RequestCard};
use raft_sim_classroom::mistake::LineMistake;
use raft_sim_picture::{Arrangement, Layer, Picture, Seating};
use raft_sim_picture::geometry::{Curve, Point, Rect};
use raft_sim_picture::lettering::Font;
use raft_sim_picture::marks::{Anchor, Colour, Columns, EntryState, Group, Label, Mark, Outline, Pen, Subject};
use raft_sim_picture::mentions::{Look, Mention};
use raft_sim_picture::moment::{ClientState, Load, MessageState, RaftPart, Replaced, ShownParts};
use raft_sim_picture::seating::{BoardRow, Seat};
use raft_sim_picture::slide::SlidePicture;
use raft_sim_picture::svg::{Animation, Palette};
use serde::{Deserialize, Serialize};

/// The paths that no statement below names.
fn paths() {
    use raft_sim::checks::verdict::{Unexpected as _, conflict as _};
    use raft_sim::explain::export::{
        COLOURS as _, FRAME as _, MOST_FRAMES as _, MOST_RECORDS as _, PATTERN as _, history as _, json as _, log as _,
        mermaid as _, metrics as _, millis as _, moving as _, plantuml as _, report as _, ring as _, shiviz as _,
        space_time as _, to_json as _, transcript as _, transcript_line as _, transcript_line_at as _,
    };
    use raft_sim::explain::state::{ConfigState as _, ServerState as _, State as _, WarningState as _};
    use raft_sim::explain::verdict::conflict as _;
    use raft_sim::formats::export::{MOST_PICTURE_BYTES as _, link_in as _, linked as _, moving_rows as _, rows as _};
    use raft_sim::formats::foreign_traces::decode::{Encoding as _, decode as _};
    use raft_sim::scenario::text as _;
    use raft_sim::scenario::programs::answers::{Answers as _, History as _, Question as _, Reply as _};
    use raft_sim::scenario::programs::contract::{
        Answer as _, Effect as _, Fault as _, Feature as _, Input as _, Programs as _, Report as _, Start as _,
        Terms as _, kind as _, type_of as _,
    };
    use raft_sim::scenario::programs::extensions::{
        ELECTION as _, ExtendedAnswer as _, ExtendedReply as _, Extensions as _, InputContext as _, WAKE as _,
    };
    use raft_sim::scenario::text::{
        Form as _, Piece as _, Text as _, argument as _, capital as _, names as _, pieces as _,
    };
    use raft_sim::scenario::value::Value as _;
    use raft_sim_picture::marks::Picture as _;
    use raft_sim_picture::moment::Moment as _;
    use raft_sim_picture::seating::Seating as _;
    use raft_sim_picture::view::{Arrangement as _, View as _};
}

fn of_raft_core() {
    traits!(Chunked<String>: Clone + Eq + Hash + Debug + Default);
    traits!(Command: Serialize + Deserialize<'static>);
    traits!(Durable: Serialize + Deserialize<'static>);
    traits!(Entries: Serialize + Deserialize<'static>);
    traits!(raft_core::Entry: Serialize + Deserialize<'static>);
    traits!(Envelope: Serialize + Deserialize<'static>);
    traits!(HardState: Serialize + Deserialize<'static>);
    traits!(Image: Serialize + Deserialize<'static>);
    traits!(raft_core::Index: Serialize + Deserialize<'static>);
    traits!(Log: Serialize + Deserialize<'static>);
    traits!(Membership: Serialize + Deserialize<'static>);
    traits!(raft_core::Message: Serialize + Deserialize<'static>);
    traits!(Payload: Serialize + Deserialize<'static>);
    traits!(Position: Serialize + Deserialize<'static>);
    traits!(ReadId: Serialize + Deserialize<'static>);
    traits!(ServerId: Serialize + Deserialize<'static>);
    traits!(Snapshot: Serialize + Deserialize<'static>);
    traits!(Term: Serialize + Deserialize<'static>);
    traits!(Time: Serialize + Deserialize<'static>);
    traits!(VoteRefusal: Serialize + Deserialize<'static>);
    traits!(Write: Serialize + Deserialize<'static>);
}

fn of_raft_library() {
    let _: &[&str] = raft_library::levels::NAMES;
    function!(raft_library::levels::all: () -> Vec<Arc<raft_sim_classroom::level::Level>>);
    function!(raft_library::levels::homework: (&str) -> Result<Homework, Text>);
    function!(raft_library::levels::number: (&str) -> Option<usize>);
    function!(raft_library::levels::source: (&str) -> Option<&'static str>);
    function!(raft_library::scenarios::fix_name: (&str) -> Option<&'static str>);
    function!(raft_library::scenarios::name: (&str) -> Option<&'static str>);
}

fn of_raft_sim() {
    let _: usize = raft_sim::explain::export::MOST_PICTURE_BYTES;
    function!(Reel::moment: (&Reel, u64) -> Time);
    function!(raft_sim::explain::export::link_in: (&[u8]) -> Option<String>);
    function!(raft_sim::explain::export::linked: (&str, &str) -> String);
    function!(raft_sim::explain::export::moving_rows: (&Excerpt, u64) -> String);
    function!(raft_sim::explain::export::rows: (&Excerpt) -> String);
    traits!(Stretch<String>: Clone + Eq + Debug);
    traits!(Homework: Clone + PartialEq + Debug + Default);
    function!(Homework::add: (&mut Homework, String, Arc<raft_sim_classroom::level::Level>));
    function!(Homework::levels: (&Homework) -> &[(String, Arc<raft_sim_classroom::level::Level>)]);
    some_variants!(LevelMark { Won { 0: Vec<Move> }, NotWon { 0: String }, Missing });
    traits!(LevelMark: Clone + Eq + Debug);
    function!(LevelMark::moves: (&LevelMark) -> Option<usize>);
    function!(Results::add_answers: (&mut Results, &ExamPlan, &Submission));
    function!(Results::add_levels: (&mut Results, &Homework, &Submission));
    function!(Results::levels: (&Results) -> &[String]);
    function!(raft_sim::formats::class_list::Row::sheet_marks: (&raft_sim::formats::class_list::Row) -> Option<&SheetMarks>);
    function!(raft_sim::formats::class_list::Row::levels: (&raft_sim::formats::class_list::Row) -> &[LevelMark]);
    function!(raft_sim::formats::exam_files::class_links: (&ExamPlan, u32, &str) -> String);
    function!(raft_sim::formats::exam_files::key_page: (&ExamPlan, &AnswerSheet, &str) -> String);
    function!(raft_sim::formats::exam_files::moodle_xml: (&AnswerSheet, &str) -> String);
    function!(raft_sim::formats::exam_files::sheet_page: (&AnswerSheet) -> String);
    traits!(Deck: Clone + Debug);
    function!(Deck::add_lesson: (&mut Deck, Text, &LessonScript, &dyn Fn(usize, &LessonStop) -> String));
    function!(Deck::conclude: (&mut Deck, usize, Text, Text));
    function!(Deck::add_run: (&mut Deck, Arc<Scenario>, Time, &str));
    function!(Deck::new: (fn(Text) -> String) -> Deck);
    function!(Deck::slides: (&Deck) -> &[Slide]);
    function!(Deck::is_cut: (&Deck) -> bool);
    function!(Deck::add_text: (&mut Deck, Text, Vec<Text>, Vec<Text>, String));
    let _: f64 = raft_sim::formats::slides::HEIGHT;
    let _: usize = raft_sim::formats::slides::MOST_SLIDES;
    some_fields!(Paragraph { words: String, is_strong: bool });
    traits!(Paragraph: Clone + Eq + Debug);
    traits!(Slide: Clone + PartialEq + Debug + Default);
    function!(Slide::heading: (&Slide) -> &str);
    function!(Slide::notes: (&Slide) -> &[String]);
    function!(Slide::link: (&Slide) -> &str);
    function!(Slide::add: (&mut Slide, String, bool));
    function!(Slide::add_answer: (&mut Slide, String));
    function!(Slide::texts: (&Slide) -> Vec<SlideText>);
    function!(Slide::picture: (&Slide) -> Option<(Rect, String, &str)>);
    function!(Slide::svg: (&Slide) -> String);
    some_fields!(SlideText { role: TextRole, area: Rect, size: f64, colour: &'static str, paragraphs: Vec<Paragraph> });
    traits!(SlideText: Clone + PartialEq + Debug);
    some_variants!(TextRole { Heading, Body, Aside, Link });
    traits!(TextRole: Copy + Eq + Debug);
    let _: f64 = raft_sim::formats::slides::WIDTH;
    some_fields!(EntryRisk { text: Text, is_doomed: bool });
    traits!(EntryRisk: Clone + Eq + Debug);
    some_fields!(LogAnswer {
        origin: Origin, history: Vec<Text>, outlook: Outlook, candidates: Vec<Text>, risks: Vec<EntryRisk>,
        missing_fact: Option<Text>,
    });
    traits!(LogAnswer: Clone + Eq + Debug);
    some_fields!(LogTable { logs: Logs });
    traits!(LogTable: Clone + Eq + Debug + Default);
    function!(LogTable::answer: (&LogTable) -> Result<LogAnswer, Contradiction>);
    function!(LogTable::start: (&LogTable) -> String);
    function!(LogTable::link: (&LogTable) -> String);
    function!(LogTable::from_link: (&str) -> Option<LogTable>);
    function!(LogTable::name: (&LogTable, ServerId) -> String);
    function!(LogTable::has_own_names: (&LogTable) -> bool);
    function!(LogTable::with_names: (&LogTable, &str) -> String);
    function!(LogTable::names_in_runs: (&LogTable) -> Option<Text>);
    function!(LogTable::first: (&LogTable) -> raft_core::Index);
    function!(LogTable::is_down: (&LogTable, ServerId) -> bool);
    function!(LogTable::leader: (&LogTable) -> Option<(ServerId, Term)>);
    function!(LogTable::facts: (&LogTable, ServerId) -> String);
    function!(LogTable::assumptions: (&LogTable) -> Vec<Text>);
    function!(Logs::objection: (&Logs) -> Option<Contradiction>);
    some_fields!(PastedQuestion { table: LogTable, unread: Vec<String> });
    traits!(PastedQuestion: Clone + Eq + Debug);
    function!(PastedQuestion::read: (&[&str]) -> Result<PastedQuestion, ReadError>);
    function!(PastedQuestion::warning: (&PastedQuestion) -> Option<Text>);
    let _: &str = raft_sim::possible_logs::QUESTION;
    some_variants!(AnswerField { OneOf { 0: Vec<String> }, Servers { 0: Vec<String> }, Index { 0: usize } });
    traits!(AnswerField: Clone + Eq + Debug);
    function!(AnswerField::boxes: (&AnswerField) -> Vec<String>);
    function!(AnswerField::is_ticked: (&AnswerField, usize, usize) -> bool);
    function!(AnswerField::clicked: (&AnswerField, Option<usize>, usize) -> Option<usize>);
    function!(AnswerField::accepts: (&AnswerField, usize) -> bool);
    function!(AnswerField::words: (&AnswerField, usize) -> String);
    some_fields!(AnswerSheet { student: u32, answers: Vec<Option<usize>> });
    traits!(AnswerSheet: Clone + Eq + Debug);
    function!(AnswerSheet::questions: (&AnswerSheet) -> Vec<SheetQuestion>);
    function!(AnswerSheet::edition: (&AnswerSheet) -> Edition);
    function!(AnswerSheet::rules: (&AnswerSheet) -> &'static str);
    function!(AnswerSheet::name: (&AnswerSheet) -> String);
    function!(AnswerSheet::answered: (&AnswerSheet) -> usize);
    function!(AnswerSheet::link: (&AnswerSheet) -> String);
    function!(AnswerSheet::read: (&str) -> Result<AnswerSheet, String>);
    function!(AnswerSheet::form: (&AnswerSheet) -> String);
    some_variants!(Edition { First, Second });
    traits!(Edition: Copy + Eq + Debug);
    some_fields!(ExamPlan {
        edition: Edition, kind: QuestionKind, level: raft_sim::possible_logs::exam::Level, count: u32, seed: u32,
        own: Vec<OwnQuestion>,
    });
    traits!(ExamPlan: Clone + Eq + Debug);
    function!(ExamPlan::new: (QuestionKind, raft_sim::possible_logs::exam::Level, u32, u32) -> ExamPlan);
    function!(ExamPlan::fitted: (ExamPlan) -> ExamPlan);
    function!(ExamPlan::least: (&ExamPlan) -> u32);
    function!(ExamPlan::sheet: (&ExamPlan, u32) -> AnswerSheet);
    function!(ExamPlan::grade: (&ExamPlan, &str) -> Result<SheetMarks, String>);
    function!(ExamPlan::link: (&ExamPlan) -> String);
    function!(ExamPlan::read: (&str) -> Result<ExamPlan, String>);
    let _: usize = raft_sim::possible_logs::exam::MOST_OWN_QUESTIONS;
    traits!(OwnQuestion: Clone + Eq + Debug);
    let _: &[QuestionKind] = OwnQuestion::KINDS;
    function!(OwnQuestion::new: (QuestionKind, &LogTable) -> Result<OwnQuestion, String>);
    function!(OwnQuestion::read: (&str) -> Result<OwnQuestion, String>);
    function!(OwnQuestion::question: (&OwnQuestion) -> &SheetQuestion);
    some_variants!(Proof { Run { 0: String }, Bug { 0: &'static str }, Contradiction, Answer });
    traits!(Proof: Clone + Eq + Debug);
    function!(Proof::words: (&Proof) -> &'static str);
    some_variants!(QuestionKind { Mixed, Possible, Winner, Safe, Reply, Rule });
    traits!(QuestionKind: Copy + Eq + Debug);
    let _: &[QuestionKind] = QuestionKind::ALL;
    function!(QuestionKind::name: (QuestionKind) -> &'static str);
    function!(QuestionKind::title: (QuestionKind) -> &'static str);
    function!(QuestionKind::most: (QuestionKind) -> u32);
    some_fields!(SheetMarks { sheet: AnswerSheet, points: usize });
    traits!(SheetMarks: Clone + Eq + Debug + Display);
    function!(SheetMarks::misconceptions: (&SheetMarks) -> _);
    some_fields!(SheetQuestion {
        kind: QuestionKind, table: LogTable, text: String, field: AnswerField, right: usize,
        wrong: Vec<(usize, Vec<Misconception>)>, reason: String, proof: Proof,
    });
    traits!(SheetQuestion: Clone + Eq + Debug);
    function!(SheetQuestion::mistakes: (&SheetQuestion, usize) -> &[Misconception]);
    function!(SheetQuestion::rows: (&SheetQuestion) -> Vec<ShownLog>);
    function!(SheetQuestion::columns: (&SheetQuestion) -> usize);
    function!(SheetQuestion::link: (&SheetQuestion) -> String);
    some_fields!(ShownLog { name: String, terms: Vec<Term>, facts: String });
    traits!(ShownLog: Clone + Eq + Debug);
    let _: &str = raft_sim::programs::extensions::ELECTION;
    some_fields!(ExtendedAnswer {
        answer: raft_sim::programs::Answer, extensions: Extensions, wake: Option<Time>, printed: Vec<Arc<str>>,
    });
    traits!(ExtendedAnswer: Clone + Eq + Hash + Debug + Default);
    some_fields!(Extensions { clock: bool, timeout: bool });
    traits!(Extensions: Copy + Eq + Hash + Debug + Default);
    function!(Extensions::is_wake: (Extensions, &raft_sim::programs::Input) -> bool);
    function!(Extensions::is_timeout: (Extensions, &raft_sim::programs::Input) -> bool);
    some_fields!(InputContext { extensions: Extensions, now: Time, seed: u64, starts: u64 });
    traits!(InputContext: Copy + Eq + Hash + Debug + Default);
    let _: &str = raft_sim::programs::extensions::WAKE;
    function!(raft_sim::programs::protocol::extended_answer_to: (&raft_sim::programs::Input, InputContext, &str) -> ExtendedReply);
    function!(raft_sim::programs::protocol::extended_line: (&raft_sim::programs::Input, InputContext) -> String);
    function!(raft_sim::programs::protocol::shown_input: (&raft_sim::programs::Input, InputContext) -> String);
    function!(raft_sim::programs::protocol::with_printed: (String, Vec<String>) -> String);
    some_fields!(ReadableRecord { record: raft_sim::programs::Record, printed: Vec<String> });
    traits!(ReadableRecord: Clone + Eq + Debug);
    function!(raft_sim::programs::readable::readable: (&Answered) -> Vec<ReadableRecord>);
    function!(raft_sim::programs::readable::readable_value: (&str) -> String);
    function!(Test::fixed: (&Stage) -> _);
    function!(Test::search: (&'static Stage, Range<u64>) -> Test);
    function!(Test::is_search: (&Test) -> bool);
    function!(Test::runs: (&Test) -> Range<u64>);
    type StageVerdict = raft_sim::programs::runner::Verdict<String>;
    some_variants!(StageVerdict { Passed, Skipped { reason: String }, Failed { 0: String } });
    traits!(raft_sim::programs::runner::Verdict<String>: Clone + Eq + Debug + Serialize);
    function!(raft_sim::programs::runner::reason_to_skip: (&Stage, &[Feature]) -> Option<String>);
    some_fields!(raft_sim::world::broken_rules::Row { change: _ });
}

fn of_raft_sim_classroom() {
    traits!(Game: Clone + Debug);
    function!(Game::harm: (&Game) -> Option<Harm>);
    function!(Game::news: (&Game) -> Text);
    function!(Game::piles: (&Game, ServerId) -> Vec<Pile>);
    function!(Game::replay: (&Game) -> Option<raft_sim_classroom::game::Replay>);
    function!(Game::read: (Arc<raft_sim_classroom::level::Level>, &str) -> Result<Game, Text>);
    function!(Game::new: (Arc<raft_sim_classroom::level::Level>) -> Game);
    function!(Game::after: (Arc<raft_sim_classroom::level::Level>, &[Move]) -> Result<Game, usize>);
    function!(Game::level: (&Game) -> &Arc<raft_sim_classroom::level::Level>);
    function!(Game::world: (&Game) -> &World);
    function!(Game::made: (&Game) -> Vec<Move>);
    function!(Game::is_won: (&Game) -> bool);
    function!(Game::play: (&mut Game, Move) -> bool);
    function!(Game::until: (&Game, usize) -> Game);
    function!(Game::allows: (&Game, Move) -> bool);
    function!(Game::moves: (&Game) -> Vec<Move>);
    function!(Game::guide: (&Game) -> Option<(Move, &str)>);
    function!(Game::scenario: (&Game) -> Scenario);
    some_variants!(Handling { Deliver, Drop, Duplicate });
    traits!(Handling: Copy + Eq + Debug);
    let _: [Handling; _] = Handling::ALL;
    some_fields!(Harm { heading: Text, facts: Text, scenario: Scenario, read: Option<(Text, Arc<Harm>)> });
    traits!(Harm: Clone + PartialEq + Debug);
    let _: &str = raft_sim_classroom::game::LEVEL_LINK;
    let _: usize = raft_sim_classroom::game::MOST_MOVES;
    some_fields!(MessageCard { name: Text, is_reply: bool, term: Term, says: Text });
    traits!(MessageCard: Clone + PartialEq + Debug);
    some_variants!(Move {
        Timer { 0: ServerId }, Crash { 0: ServerId }, Restart { 0: ServerId }, Give { card: usize, to: ServerId },
        Talk { 0: ServerId, 1: ServerId }, Message { how: Handling, from: ServerId, to: ServerId, place: usize },
        GiveUp,
    });
    traits!(Move: Copy + Eq + Debug + Display);
    function!(Move::talk: (ServerId, ServerId) -> Move);
    function!(Move::read_all: (&str) -> Result<Vec<Move>, Text>);
    function!(Move::write_all: (&[Move]) -> String);
    some_fields!(Pile { from: ServerId, to: ServerId, cards: Vec<MessageCard> });
    traits!(Pile: Clone + PartialEq + Debug);
    some_fields!(raft_sim_classroom::game::Replay { correct: Game, refusal: Text, difference: Text });
    traits!(raft_sim_classroom::game::Replay: Clone + Debug);
    traits!(Solutions: Clone + Eq + Debug + Default);
    function!(Solutions::read: (&str) -> Result<Solutions, Text>);
    function!(Solutions::part: (&str, &str) -> Option<&str>);
    function!(Solutions::link: (&Solutions) -> String);
    function!(Solutions::is_empty: (&Solutions) -> bool);
    function!(Solutions::game: (&Solutions, &Arc<raft_sim_classroom::level::Level>) -> Option<Result<Game, Text>>);
    function!(Solutions::add: (&mut Solutions, &Game));
    some_variants!(Button { Deed { 0: String }, Switch { 0: String } });
    traits!(Button: Clone + Eq + Debug);
    traits!(LessonRun: Clone + PartialEq + Debug);
    function!(LessonRun::scenario: (&LessonRun) -> &Scenario);
    function!(LessonRun::parts: (&LessonRun) -> ShownParts);
    function!(LessonRun::moment: (&LessonRun, &World, &[raft_sim::world::event_log::Record]) -> raft_sim_picture::Moment);
    traits!(LessonScript: Clone + PartialEq + Debug + Default);
    function!(LessonScript::read: (&str) -> Result<LessonScript, LineMistake>);
    function!(LessonScript::stops: (&LessonScript) -> &[LessonStop]);
    function!(LessonScript::false_claims: (&LessonScript) -> &[(Time, LineMistake)]);
    function!(LessonScript::append: (&mut LessonScript, LessonScript));
    some_fields!(LessonStop {
        run: Arc<LessonRun>, event: u64, text: String, question: Option<Quiz>, reason: String, button: Option<Button>,
        claims: usize, line: u32,
    });
    traits!(LessonStop: Clone + PartialEq + Debug);
    function!(raft_sim_classroom::lesson::heading_and_rest: (&str) -> (&str, &str));
    function!(raft_sim_classroom::lesson::is_lesson: (&str) -> bool);
    some_fields!(BrokenRule { sentence: Text, section: &'static str, seen: String });
    traits!(BrokenRule: Clone + PartialEq + Debug);
    traits!(raft_sim_classroom::level::Level: Clone + PartialEq + Debug);
    function!(raft_sim_classroom::level::Level::read: (&str) -> Result<raft_sim_classroom::level::Level, LineMistake>);
    function!(raft_sim_classroom::level::Level::name: (&raft_sim_classroom::level::Level) -> &str);
    function!(raft_sim_classroom::level::Level::title: (&raft_sim_classroom::level::Level) -> &str);
    function!(raft_sim_classroom::level::Level::about: (&raft_sim_classroom::level::Level) -> &[String]);
    function!(raft_sim_classroom::level::Level::cards: (&raft_sim_classroom::level::Level) -> &[RequestCard]);
    function!(raft_sim_classroom::level::Level::hints: (&raft_sim_classroom::level::Level) -> &[String]);
    function!(raft_sim_classroom::level::Level::best: (&raft_sim_classroom::level::Level) -> Option<usize>);
    function!(raft_sim_classroom::level::Level::broken_rule: (&raft_sim_classroom::level::Level) -> Option<BrokenRule>);
    function!(raft_sim_classroom::level::Level::moment: (&raft_sim_classroom::level::Level, &World, &[raft_sim::world::event_log::Record]) -> raft_sim_picture::Moment);
    some_fields!(RequestCard { client: ClientId, operation: Operation });
    traits!(RequestCard: Clone + Eq + Debug);
    function!(raft_sim_classroom::level::is_level: (&str) -> bool);
    function!(raft_sim_classroom::level::rule_parts: (&str) -> Option<[&str; 4]>);
    some_fields!(LineMistake { line: u32, found: String, text: Text });
    traits!(LineMistake: Clone + PartialEq + Debug + Display);
}

fn of_raft_sim_picture() {
    some_variants!(Arrangement { Ring, Rows, Logs });
    traits!(Arrangement: Copy + Eq + Debug + Default);
    some_variants!(Layer { Ground, Facts, Links, Servers, Clients, Logs, Messages });
    traits!(Layer: Copy + Eq + Debug);
    let _: [(Layer, &str); _] = Layer::ALL;
    some_fields!(raft_sim_picture::Moment {
        protocol: Protocol, servers: Vec<raft_sim_picture::moment::ServerState>, clients: Vec<ClientState>,
        messages: Vec<MessageState>, cuts: Vec<(ServerId, ServerId)>, streams: Vec<(ServerId, ServerId)>,
        sites: &[Site], key: &str, members: Option<&Membership>, rules: Option<&RuleTable>, history: Option<&Checker>,
        caption: Option<fn(&Payload) -> String>, parts: ShownParts,
    });
    traits!(raft_sim_picture::Moment: Clone + Debug + Default);
    function!(raft_sim_picture::Moment::of: (&World, &[raft_sim::world::event_log::Record]) -> raft_sim_picture::Moment);
    function!(raft_sim_picture::Moment::show_only: (&mut raft_sim_picture::Moment, ShownParts));
    function!(raft_sim_picture::Moment::server: (&raft_sim_picture::Moment, ServerId) -> Option<&raft_sim_picture::moment::ServerState>);
    some_fields!(Picture { seating: Seating, marks: Vec<Mark>, messages: Vec<(u64, Rect)>, columns: Columns });
    traits!(Picture: Clone + PartialEq + Debug + Default);
    function!(Picture::visit: (&Picture, &mut dyn FnMut(&Mark, Point, &[Subject])));
    function!(Picture::labels: (&Picture) -> Vec<(&Label, Rect)>);
    function!(Picture::message_at: (&Picture, Point, f64) -> Option<u64>);
    some_fields!(Seating {
        width: f64, height: f64, arrangement: Arrangement, servers: Vec<Seat>, clients: Vec<(ClientId, Rect)>,
    });
    traits!(Seating: Clone + PartialEq + Debug + Default);
    function!(Seating::board_rows: (&Seating) -> Vec<BoardRow>);
    function!(Seating::route: (&Seating, Place, Place, bool) -> Option<Curve>);
    function!(Seating::of: (&raft_sim_picture::Moment, &raft_sim_picture::View) -> Seating);
    function!(Seating::seat: (&Seating, ServerId) -> Option<&Seat>);
    function!(Seating::body: (&Seating, &Seat) -> Rect);
    function!(Seating::slides_to: (&Seating, &Seating) -> bool);
    function!(Seating::slid_from: (Seating, &Seating, f64) -> Seating);
    some_fields!(raft_sim_picture::View {
        width: f64, height: f64, arrangement: Arrangement, is_phone: bool, has_key: bool, has_facts: bool,
        has_progress: bool, has_idle_clients: bool, is_board: bool, first_column: Option<u64>, mentions: &[Mention],
        server_notes: &[(ServerId, String)], column_notes: &[(u64, String)], message_notes: &[(u64, String)],
        circled: &[u64], links: &[(Place, Place)], translate: fn(Text) -> String,
    });
    traits!(raft_sim_picture::View: Copy + Debug);
    let _: f64 = raft_sim_picture::View::NARROWEST;
    let _: f64 = raft_sim_picture::View::WIDE_BOARD;
    function!(raft_sim_picture::View::new: (f64, f64, Arrangement) -> raft_sim_picture::View);
    function!(raft_sim_picture::View::smallest: (&raft_sim_picture::View) -> f64);
    function!(raft_sim_picture::description::in_words: (&raft_sim_picture::Moment) -> Vec<Text>);
    function!(raft_sim_picture::description::listed: (Vec<Text>) -> Text);
    function!(raft_sim_picture::draw: (&raft_sim_picture::Moment, &raft_sim_picture::View, Seating, bool) -> Picture);
    traits!(Curve: Copy + PartialEq + Debug + Default);
    function!(Curve::at: (Curve, f64) -> Point);
    function!(Curve::distance: (Curve, Point) -> f64);
    function!(Curve::trace: (Curve, &mut String));
    all_fields!(Point { x: f64, y: f64 });
    traits!(Point: Copy + PartialEq + Debug + Default);
    function!(Point::plus: (Point, f64, f64) -> Point);
    function!(Point::towards: (Point, Point, f64) -> Point);
    function!(Point::distance: (Point, Point) -> f64);
    function!(Point::off: (Point, Point, Point) -> f64);
    some_fields!(Rect { left: f64, top: f64, right: f64, bottom: f64 });
    traits!(Rect: Copy + PartialEq + Debug + Default);
    function!(Rect::new: (f64, f64, f64, f64) -> Rect);
    function!(Rect::around: (Point, f64, f64) -> Rect);
    function!(Rect::width: (Rect) -> f64);
    function!(Rect::height: (Rect) -> f64);
    function!(Rect::centre: (Rect) -> Point);
    function!(Rect::moved: (Rect, Point) -> Rect);
    function!(Rect::grown: (Rect, f64) -> Rect);
    function!(Rect::overlaps: (Rect, Rect) -> bool);
    function!(Rect::contains: (Rect, Rect) -> bool);
    function!(raft_sim_picture::geometry::circle: (&mut String, Point, f64));
    function!(raft_sim_picture::geometry::draw: (&mut String, &[(&str, f64)], &str));
    function!(raft_sim_picture::geometry::path: (&[(&str, f64)], &str) -> String);
    function!(raft_sim_picture::geometry::point: (f64, f64) -> Point);
    function!(raft_sim_picture::geometry::tenths: (f64) -> String);
    function!(raft_sim_picture::geometry::translate: (Point) -> String);
    some_fields!(Font { size: f64, is_bold: bool });
    traits!(Font: Copy + PartialEq + Debug);
    function!(Font::regular: (f64) -> Font);
    function!(Font::bold: (f64) -> Font);
    function!(Font::height: (Font) -> f64);
    function!(Font::width: (Font, &str) -> f64);
    function!(Font::fit: (Font, String, f64) -> String);
    some_variants!(Anchor { Start, Middle, End });
    traits!(Anchor: Copy + Eq + Debug);
    some_variants!(Colour { Card, Faint, Line, Edge, Soft, Ink, On, Fault, FaultTint, Term { 0: u8 }, Tint { 0: u8 } });
    traits!(Colour: Copy + Eq + Debug);
    some_fields!(Columns { first: u64, count: u64, last: u64 });
    traits!(Columns: Copy + Eq + Debug + Default);
    some_variants!(EntryState { Committed, Stored, Unsaved, InSnapshot });
    traits!(EntryState: Copy + Eq + Debug);
    some_fields!(Group { subject: Subject, at: Point, turn: f64, opacity: f64, marks: Vec<Mark> });
    traits!(Group: Clone + PartialEq + Debug);
    some_fields!(Label { name: &'static str, at: Point, anchor: Anchor, words: String, font: Font, colour: Colour });
    traits!(Label: Clone + PartialEq + Debug);
    function!(Label::area: (&Label) -> Rect);
    some_variants!(Mark { Group { 0: Group }, Shape { 0: raft_sim_picture::marks::Shape }, Label { 0: Label } });
    traits!(Mark: Clone + PartialEq + Debug);
    some_variants!(Outline { Box { 0: Rect, 1: f64 }, Path { 0: String } });
    traits!(Outline: Clone + PartialEq + Debug);
    some_fields!(Pen { colour: Colour, width: f64, dashes: Option<(f64, f64)>, is_pale: bool });
    traits!(Pen: Copy + PartialEq + Debug);
    some_fields!(raft_sim_picture::marks::Shape {
        name: &'static str, outline: Outline, fill: Option<Colour>, pen: Option<Pen>,
    });
    traits!(raft_sim_picture::marks::Shape: Clone + PartialEq + Debug);
    some_variants!(Subject {
        Part { 0: &'static str }, Server { 0: ServerId }, Client { 0: ClientId }, Log { 0: ServerId },
        Entry { 0: Position, 1: EntryState }, Replaced { 0: Position }, Message { 0: u64 }, Count { 0: Position },
        Committed { 0: raft_core::Index }, Majority { 0: ServerId },
    });
    traits!(Subject: Copy + Eq + Debug);
    function!(raft_sim_picture::marks::hue: (Term) -> u8);
    some_variants!(Look {
        Server { 0: ServerId, 1: Term, 2: RoleName, 3: Condition }, Client { 0: ClientId },
        Entry { 0: Position, 1: bool }, Message { 0: Option<(u64, Term)> },
    });
    traits!(Look: Copy + Eq + Debug);
    some_variants!(Mention {
        Server { 0: ServerId }, Client { 0: ClientId }, Value { 0: String },
        Entries { 0: u64, 1: u64, 2: Option<Term> }, Messages { 0: MessageKind }, Role { 0: RoleName }, Clients,
    });
    traits!(Mention: Clone + Eq + Debug);
    function!(Mention::look: (&Mention, &raft_sim_picture::Moment) -> Option<Look>);
    function!(raft_sim_picture::mentions::mentions: (&str) -> Vec<(Range<usize>, Mention)>);
    function!(raft_sim_picture::mentions::stressed: (&str) -> Vec<Mention>);
    some_fields!(ClientState {
        id: ClientId, operation: Option<&Operation>, verdict: Option<&raft_sim::world::client::Verdict>,
        asked: Option<ServerId>, is_paused: bool, is_wronged: bool,
    });
    traits!(ClientState: Copy + Debug);
    some_variants!(Load {
        Nothing, Entries { 0: raft_core::Index, 1: &[raft_core::Entry] }, Snapshot { 0: raft_core::Index },
        Operation { 0: &Operation },
    });
    traits!(Load: Copy + Debug);
    some_fields!(MessageState {
        id: u64, kind: MessageKind, body: Option<&str>, from: Place, to: Place, term: Term, share: f64, load: Load,
        agrees: Option<bool>, is_routine: bool, is_held: bool, is_lost: bool,
    });
    traits!(MessageState: Copy + Debug);
    function!(MessageState::new: (u64, MessageKind, Place, Place) -> MessageState);
    some_variants!(RaftPart {
        Disks, Copies, Roles, Logs, Timers, Counts, Majorities, Terms, EntryTerms, Commits, Names,
    });
    traits!(RaftPart: Copy + Eq + Debug);
    let _: [(RaftPart, &str); _] = RaftPart::ALL;
    some_fields!(Replaced { at: Position, payload: Option<&Payload>, count: u64, fallen: f64 });
    traits!(Replaced: Copy + Debug);
    some_fields!(raft_sim_picture::moment::ServerState {
        id: ServerId, name: Option<&str>, role: RoleName, condition: Condition, term: Term, store: Option<&Store>,
        timer: Option<f64>, votes: Option<Tally>, members: Option<&Membership>, pace: Option<String>, log: Option<&Log>,
        has_snapshot: bool, commit: raft_core::Index, durable: raft_core::Index,
        progress: Option<(raft_core::Index, raft_core::Index)>, replaced: Option<Replaced>,
    });
    traits!(raft_sim_picture::moment::ServerState: Clone + Debug);
    function!(raft_sim_picture::moment::ServerState::new: (ServerId) -> raft_sim_picture::moment::ServerState);
    function!(raft_sim_picture::moment::ServerState::shorten_timer: (&mut raft_sim_picture::moment::ServerState, Time, Time));
    traits!(ShownParts: Copy + Eq + Debug + Default);
    let _: ShownParts = ShownParts::NONE;
    function!(ShownParts::with: (ShownParts, RaftPart) -> ShownParts);
    function!(ShownParts::has: (ShownParts, RaftPart) -> bool);
    function!(ShownParts::term_of_entry: (ShownParts, Term) -> Term);
    function!(raft_sim_picture::moment::members: (&World) -> Option<&Membership>);
    function!(raft_sim_picture::moment::sides: (&[(ServerId, ServerId)], &[ServerId]) -> Vec<Vec<ServerId>>);
    function!(raft_sim_picture::move_crowd: (&raft_sim_picture::Moment, &raft_sim_picture::View, &mut Picture) -> Option<Mark>);
    function!(raft_sim_picture::picture: (&raft_sim_picture::Moment, &raft_sim_picture::View) -> Picture);
    function!(raft_sim_picture::samples: () -> Vec<(Vec<Mark>, Text)>);
    some_fields!(BoardRow { id: ServerId, inbox: Rect, buttons: Rect, is_beside: bool });
    traits!(BoardRow: Copy + PartialEq + Debug);
    some_fields!(Seat { id: ServerId, at: Point });
    traits!(Seat: Copy + PartialEq + Debug);
    traits!(SlidePicture: Clone + PartialEq + Debug);
    function!(SlidePicture::of: (raft_sim_picture::Moment, &str, bool, fn(Text) -> String) -> SlidePicture);
    traits!(Animation: Debug);
    function!(Animation::new: (raft_sim_picture::View, Range<Time>) -> Animation);
    function!(Animation::add: (&mut Animation, Time, raft_sim_picture::Moment, Time));
    function!(Animation::add_caption: (&mut Animation, Time, &str));
    function!(Animation::finish: (Animation, u64) -> (i64, i64, String));
    let _: [(&str, &str); _] = raft_sim_picture::svg::INHERITED;
    function!(raft_sim_picture::svg::all_light: () -> _);
    function!(raft_sim_picture::svg::attributes: (&Mark, Option<&Mark>, Palette, &mut dyn FnMut(&'static str, &str)));
    function!(raft_sim_picture::svg::elements: (&Picture) -> String);
    function!(raft_sim_picture::svg::escaped: (&str) -> String);
    function!(raft_sim_picture::svg::light: (Colour) -> &'static str);
    function!(raft_sim_picture::svg::roomy_rows: (&raft_sim_picture::Moment, bool) -> raft_sim_picture::View);
    function!(raft_sim_picture::svg::size: (&Picture) -> (i64, i64));
    function!(raft_sim_picture::svg::tag: (&Mark) -> &'static str);
    function!(raft_sim_picture::svg::themed: (Colour) -> &'static str);
    function!(raft_sim_picture::text::caption: (&raft_core::Entry) -> Text);
    function!(raft_sim_picture::text::ends_at: (u64) -> Text);
    function!(raft_sim_picture::text::heard: (&ClientState, ShownParts) -> Text);
    function!(raft_sim_picture::text::operation: (&Operation) -> Text);
    function!(raft_sim_picture::text::payload: (&Payload) -> Text);
    function!(raft_sim_picture::text::role: (RoleName, Condition) -> &'static str);
    function!(raft_sim_picture::text::seat: (ServerId, &Membership) -> Option<&'static str>);
    function!(raft_sim_picture::text::value: (&str, Option<&str>) -> Text);
}
