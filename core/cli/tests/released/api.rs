//! The public API of version 0.1.2, as rustdoc listed it. The compiler checks it, and nothing here runs.
//!
//! Each later release adds a module, and no statement ever changes. An error means that a user's program no longer
//! compiles.

mod v0_1_3;
mod v0_1_4;
mod v0_1_5;
mod v0_1_6;
mod v0_1_7;
mod v0_1_11;
mod v0_1_12;

use std::fmt::{Debug, Display};
use std::hash::Hash;

use raft_sim::raft_paxos;
use raft_core::{Brief, RoleName};
use raft_core::chunked::Chunked;
use raft_core::durable::{Durable, HardState, Storage, Write};
use raft_core::ids::{Position, ServerId, Term, Time};
use raft_core::log::{Batch, Command, Entries, Log, Payload};
use raft_core::membership::Membership;
use raft_core::message::Envelope;
use raft_core::node::{Backtrack, Config, Flow, ReadMode};
use raft_core::note::{AppendRefusal, Confirmed, NoChange, NotYet, StepDown, VoteRefusal};
use raft_core::progress::{Sent, Window};
use raft_core::quorum::Tally;
use raft_core::reconfiguration::Way;
use raft_core::rules::RuleSet;
use raft_core::snapshot::{Image, Snapshot};
use raft_core::step::{ProposalId, ReadAnswer, ReadId, Sink, Timer};
use raft_library::forecast::{Cluster, Forecast, Numbers};
use raft_library::rule_topics::Topic;
use raft_library::scenarios::Shipped;
use raft_library::search::Library;
use raft_paxos::step::Vote;
use raft_sim::checker::{Clash, Promise};
use raft_sim::checks::lemmas::{BrokenLemma, LemmaViolation};
use raft_sim::checks::linearizability::{Asked, Check};
use raft_sim::checks::liveness::{Stall, Warning};
use raft_sim::checks::safety::{Checker, Conflict, SafetyProperty, Violation};
use raft_sim::checks::stability::Unstable;
use raft_sim::compare::Parting;
use raft_sim::dice::Dice;
use raft_sim::explain::intervals::{Cuts, Intervals, Stretch};
use raft_sim::explain::knowledge::{Heard, Knowledge};
use raft_sim::explain::narration::Weight;
use raft_sim::explain::verdict::Unexpected;
use raft_sim::explain::why::{AskError, Averting, Cone, Fact, Reason, Since};
use raft_sim::explore::{Explorer, Minimiser, Op, Trial, Trials};
use raft_sim::explore::draw::Idle;
use raft_sim::footing::{Lapse, Slip};
use raft_sim::formats::class_list::{ClassList, Count, Results, Solution, Submission};
use raft_sim::formats::decode::Encoding;
use raft_sim::formats::export::{Excerpt, Reel};
use raft_sim::formats::foreign_traces::{
    Certainty, Clock, Finding, Format, Journal, LeaderInterval, Leadership, Odd, Reading, Replay, TraceError,
};
use raft_sim::formats::share_link::{BadSrc, Link, LinkError, Source};
use raft_sim::formats::state::{ConfigState, ServerState, WarningState};
use raft_sim::lanes::Lanes;
use raft_sim::liveness::Standstill;
use raft_sim::metrics::{
    Column, ColumnReport, ElectionCost, Histogram, MessageReport, Metrics, Series, ServerColumn, ServerReport, Shape,
};
use raft_sim::metrics::seeds::{Plan, ProblemKind, Ranked, Sample, Samples, Spread, SummedProblem, SummedViolation};
use raft_sim::possible_logs::{
    Candidate, Cell, Committed, Contradiction, Fate, Logs, Origin, Outlook, ReadError, ServerLog,
};
use raft_sim::possible_logs::exam::{Choice, Exam, Level, Marks, Misconception, Sheet};
use raft_sim::programs::Refusal;
use raft_sim::programs::answers::History;
use raft_sim::programs::checks::Unchecked;
use raft_sim::programs::contract::{Feature, Programs, Terms};
use raft_sim::programs::failure::Answered;
use raft_sim::programs::run::{Director, Played, Until};
use raft_sim::programs::schedule::{Faults, Schedule};
use raft_sim::programs::stages::Stage;
use raft_sim::programs::storm::{Repeated, Storm};
use raft_sim::record::Gist;
use raft_sim::scenario::{Class, Help, Offer};
use raft_sim::scenario::ast::{Action, Heal, Reconfiguration, Scenario, Select, Trigger, Which};
use raft_sim::scenario::budget::Budget;
use raft_sim::scenario::clock::Pace;
use raft_sim::scenario::effective::Scoped;
use raft_sim::scenario::error::ParseError;
use raft_sim::scenario::exercise::{Exercise, Graded, Written};
use raft_sim::scenario::message_kind::MessageKind;
use raft_sim::scenario::nodes::{Site, Who};
use raft_sim::scenario::parse::{Lines, Parsed};
use raft_sim::scenario::predicate::{Compare, Field, Got, On, Predicate};
use raft_sim::scenario::prediction::Prediction;
use raft_sim::scenario::presets::Preset;
use raft_sim::scenario::protocol::Protocol;
use raft_sim::scenario::quiz::Quiz;
use raft_sim::scenario::rule::EditedRule;
use raft_sim::scenario::rule::compare::Comparison;
use raft_sim::scenario::rule::expression::{Expression, Extreme, Operator, Part};
use raft_sim::scenario::rule::table::{Named, RuleTable, Safe};
use raft_sim::scenario::rule::value::Type;
use raft_sim::scenario::settings::{Reads, Scope, Scopes, Set, Setting, Settings, Takes};
use raft_sim::scenario::units::Speed;
use raft_sim::text::{Form, Piece, Text};
use raft_sim::timeline::{Branch, Refused, Timeline};
use raft_sim::timeline::compare::{Aspect, Contrast, Divergence, Knob, Owner, Pair};
use raft_sim::timeline::election_sampling::Elections;
use raft_sim::timeline::go_to::Stop;
use raft_sim::world::World;
use raft_sim::world::actions::ActError;
use raft_sim::world::broken_rules::{Bug, Habits};
use raft_sim::world::client::{Attempt, Client, Wish};
use raft_sim::world::digest::Digest;
use raft_sim::world::event_log::{MessageSummary, Trace, Trip};
use raft_sim::world::kv_snapshot::ImageError;
use raft_sim::world::kv_store::{Applied, ClientId, Limit, Operation, Request, Sessions, Store};
use raft_sim::world::network::{Flight, Hold, Lane, Parcel, Place};
use raft_sim::world::node_host::Condition;
use raft_sim::world::rng::{Chance, Purpose, Random};
use raft_sim::world::run::{Late, Run};

/// The other paths: functions, constants, types that share their name, and second paths of an item.
fn paths() {
    use raft_core::{
        Answer as _, AppendRefusal as _, Backtrack as _, Batch as _, Cause as _, Change as _, Chunked as _,
        Command as _, Config as _, Confirmed as _, Durable as _, Effect as _, Election as _, Entries as _, Entry as _,
        Envelope as _, Flow as _, HardState as _, Image as _, Index as _, Input as _, Kind as _, Log as _,
        Membership as _, Message as _, NoChange as _, Node as _, NotYet as _, Note as _, Outbox as _, Payload as _,
        Position as _, Progress as _, ProposalId as _, ReadAnswer as _, ReadId as _, ReadMode as _, Replication as _,
        RuleSet as _, Rules as _, Sent as _, ServerId as _, Sink as _, Snapshot as _, State as _, StepDown as _,
        Tally as _, Term as _, Time as _, Timer as _, Token as _, View as _, VoteRefusal as _, Way as _, Window as _,
        Write as _, clone_by_field as _,
    };
    use raft_core::durable::Token as _;
    use raft_core::ids::Index as _;
    use raft_core::log::Entry as _;
    use raft_core::message::{Kind as _, Message as _};
    use raft_core::node::{Election as _, Node as _, Replication as _};
    use raft_core::note::{Cause as _, Note as _};
    use raft_core::progress::{Progress as _, State as _};
    use raft_core::reconfiguration::Change as _;
    use raft_core::rules::Rules as _;
    use raft_core::step::{Answer as _, Effect as _, Input as _, Outbox as _};
    use raft_library::answers::{Answer as _, Moment as _, answers as _, first_sentence as _};
    use raft_library::catalogue::{ABOUT as _, Entry as _, Kind as _, entries as _, questions as _, sections as _};
    use raft_library::counterexamples::{known_runs as _, worse_runs as _};
    use raft_library::forecast::{
        CALM as _, Fault as _, MOST as _, Outcome as _, PATIENCE as _, RUNS as _, Summary as _,
    };
    use raft_library::rule_topics::TOPICS as _;
    use raft_library::scenarios::{
        BROKEN as _, EXERCISES as _, FIXES as _, RULES as _, SHIPPED as _, find as _, first as _, fix_of as _, of as _,
    };
    use raft_library::search::{Found as _, Index as _};
    use raft_library::symptoms::symptoms as _;
    use raft_paxos::{Effect as _, HOLE as _, Input as _, Node as _, Note as _, Outbox as _, Rules as _, Vote as _};
    use raft_paxos::node::Node as _;
    use raft_paxos::note::Note as _;
    use raft_paxos::rules::Rules as _;
    use raft_paxos::step::{Effect as _, Input as _, Outbox as _};
    use raft_paxos::term::{OWNERS as _, next as _, owner as _};
    use raft_sim::text as _;
    use raft_sim::act::ActError as _;
    use raft_sim::bugs::{Bug as _, Habits as _, InForce as _, Row as _, TABLE as _, reference as _};
    use raft_sim::checker::{Checker as _, Conflict as _, SafetyProperty as _, Violation as _};
    use raft_sim::checks::linearizability::{MOST_WORK as _, Verdict as _, check as _};
    use raft_sim::checks::liveness::TIMEOUTS as _;
    use raft_sim::client::{
        Attempt as _, Call as _, Client as _, MOST_ATTEMPTS as _, MOST_TRIES as _, PATIENCE as _, Verdict as _,
        Wish as _,
    };
    use raft_sim::compare::{
        Aspect as _, Contrast as _, Difference as _, Divergence as _, Knob as _, Measure as _, Owner as _, Pair as _,
        Unit as _, differences as _,
    };
    use raft_sim::dice::{Chance as _, Purpose as _, Random as _};
    use raft_sim::digest::Digest as _;
    use raft_sim::elections::{
        Election as _, Elections as _, PATIENCE as _, RUNS as _, of_seed as _, setup as _, with as _,
    };
    use raft_sim::exercise::{Difference as _, Exercise as _, Graded as _, MOST_EVENTS as _, Verdict as _, Written as _};
    use raft_sim::explain::intervals::{Call as _, End as _, State as _};
    use raft_sim::explain::knowledge::Said as _;
    use raft_sim::explain::narration::{
        Line as _, duration as _, has_line as _, kind as _, line as _, line_at as _, members as _, message as _,
        names as _, own_rule as _, title as _, vote_content as _, vote_refusal as _,
    };
    use raft_sim::explain::narration::stalls::{drops_surplus as _, refuses_load as _, unstable as _, warning as _};
    use raft_sim::explain::narration::violations::{conflict as _, lemma as _, lemma_section as _, title as _};
    use raft_sim::explain::narration::why::{Said as _, fact as _, found as _, premise as _, refused as _, step as _};
    use raft_sim::explain::why::{
        ASKED as _, Answer as _, Counted as _, Found as _, Goal as _, Question as _, Search as _, Step as _, ask as _,
    };
    use raft_sim::explore::{
        Budget as _, Chance as _, Found as _, Goal as _, PHASE as _, Progress as _, Start as _, stalled_run as _,
    };
    use raft_sim::explore::budget::{Budget as _, Fault as _, MOST as _};
    use raft_sim::explore::draw::{
        PROMISES as _, SETTINGS as _, change as _, fault as _, other_settings as _, request as _, server as _,
        settings as _,
    };
    use raft_sim::export::{
        COLOURS as _, Excerpt as _, FRAME as _, MOST_FRAMES as _, MOST_RECORDS as _, PATTERN as _, Reel as _,
        history as _, json as _, log as _, mermaid as _, metrics as _, millis as _, moving as _, plantuml as _,
        report as _, ring as _, shiviz as _, space_time as _, to_json as _, transcript as _, transcript_line as _,
        transcript_line_at as _,
    };
    use raft_sim::fault::Pace as _;
    use raft_sim::footing::{BrokenLemma as _, LemmaViolation as _};
    use raft_sim::foreign::{
        Answer as _, Effect as _, Fault as _, Feature as _, Input as _, Played as _, Programs as _, Record as _,
        Refusal as _, Report as _, Terms as _, What as _, play as _, refused as _,
    };
    use raft_sim::foreign::actions::{Refusal as _, refused as _};
    use raft_sim::foreign::answers::{Answers as _, History as _, Question as _, Reply as _};
    use raft_sim::foreign::checks::{Problem as _, Unchecked as _};
    use raft_sim::foreign::contract::{
        Answer as _, Effect as _, Fault as _, Feature as _, Input as _, Programs as _, Report as _, Start as _,
        Terms as _, kind as _, type_of as _,
    };
    use raft_sim::foreign::expected::expected as _;
    use raft_sim::foreign::failure::{Answered as _, Failure as _, difference as _};
    use raft_sim::foreign::protocol::{VERSION as _, answer as _, answer_to as _, line as _, shown as _};
    use raft_sim::foreign::recording::{first_line as _, read as _, shown as _, step_line as _};
    use raft_sim::foreign::run::{Director as _, Played as _, Until as _, play as _, play_on as _};
    use raft_sim::foreign::schedule::{Faults as _, Schedule as _};
    use raft_sim::foreign::shorten::shorten as _;
    use raft_sim::foreign::stages::{STAGES as _, Stage as _, reference as _};
    use raft_sim::foreign::storm::{Repeated as _, Storm as _};
    use raft_sim::foreign::world::{MOST_INPUTS as _, World as _};
    use raft_sim::foretell::{Foretold as _, foretell as _};
    use raft_sim::formats::class_list::{
        Row as _, account_of as _, is_mail as _, is_scenario as _, is_workbook as _, of_each_student as _,
        of_student as _, student_of as _, unread as _,
    };
    use raft_sim::formats::decode::decode as _;
    use raft_sim::formats::exam_files::{key as _, links as _, moodle as _, proof_link as _, sheet as _};
    use raft_sim::formats::export::{
        COLOURS as _, FRAME as _, MOST_FRAMES as _, MOST_RECORDS as _, PATTERN as _, history as _, json as _, log as _,
        mermaid as _, metrics as _, millis as _, moving as _, plantuml as _, report as _, ring as _, shiviz as _,
        space_time as _, to_json as _, transcript as _, transcript_line as _, transcript_line_at as _,
    };
    use raft_sim::formats::foreign_traces::{
        Cause as _, Change as _, Failure as _, Loss as _, MOST_BYTES as _, MOST_LINE as _, MOST_LINES as _,
        MOST_NUMBER as _, MOST_SERVERS as _, Message as _, Moment as _, Report as _, Rule as _, Server as _, Step as _,
        check as _, rerun as _, value as _, write as _,
    };
    use raft_sim::formats::foreign_traces::value::Value as _;
    use raft_sim::formats::share_link::{
        Found as _, MAX_LINK as _, MAX_SRC as _, View as _, all_links as _, check_src as _, decode as _, encode as _,
        encode_text as _, find_link as _, only_link as _,
    };
    use raft_sim::formats::state::State as _;
    use raft_sim::host::{Condition as _, Server as _};
    use raft_sim::image::ImageError as _;
    use raft_sim::knowledge::{Heard as _, Knowledge as _, Said as _};
    use raft_sim::lanes::{Call as _, Cuts as _, End as _, Intervals as _, State as _, Stretch as _};
    use raft_sim::linearize::{Asked as _, Check as _, MOST_WORK as _, Verdict as _, check as _};
    use raft_sim::link::{
        BadSrc as _, Found as _, Link as _, LinkError as _, MAX_LINK as _, MAX_SRC as _, Source as _, View as _,
        all_links as _, check_src as _, decode as _, encode as _, encode_text as _, find_link as _, only_link as _,
    };
    use raft_sim::liveness::{Stall as _, TIMEOUTS as _, Warning as _};
    use raft_sim::machine::{
        Applied as _, ClientId as _, Limit as _, Operation as _, Outcome as _, Request as _, Sessions as _, Store as _,
        Token as _, caption as _,
    };
    use raft_sim::metrics::{Counted as _, Report as _};
    use raft_sim::metrics::seeds::{
        MEASURES as _, MOST_EVENTS as _, Measure as _, OF_PROTOCOLS as _, Problem as _, Summary as _, Unit as _,
        csv as _,
    };
    use raft_sim::network::{
        Flight as _, Hold as _, Lane as _, Loss as _, Network as _, Parcel as _, Place as _, Reply as _,
    };
    use raft_sim::possible_logs::{MOST_ENTRIES as _, MOST_SERVERS as _, MOST_TERMS as _};
    use raft_sim::possible_logs::exam::{
        EXAM_LINK as _, Kind as _, MOST_QUESTIONS as _, MOST_STUDENTS as _, Question as _, RULES as _, SHEET_LINK as _,
        letter as _,
    };
    use raft_sim::programs::{
        Answer as _, Effect as _, Fault as _, Feature as _, Input as _, Played as _, Programs as _, Record as _,
        Report as _, Terms as _, What as _, play as _, refused as _,
    };
    use raft_sim::programs::answers::{Answers as _, Question as _, Reply as _};
    use raft_sim::programs::checks::Problem as _;
    use raft_sim::programs::contract::{
        Answer as _, Effect as _, Fault as _, Input as _, Report as _, Start as _, kind as _, type_of as _,
    };
    use raft_sim::programs::expected::expected as _;
    use raft_sim::programs::failure::{Failure as _, difference as _};
    use raft_sim::programs::protocol::{VERSION as _, answer as _, answer_to as _, line as _, shown as _};
    use raft_sim::programs::recording::{first_line as _, read as _, shown as _, step_line as _};
    use raft_sim::programs::run::{play as _, play_on as _};
    use raft_sim::programs::shorten::shorten as _;
    use raft_sim::programs::stages::{STAGES as _, reference as _};
    use raft_sim::record::{Failure as _, MessageSummary as _, Record as _, Trace as _, Trip as _, What as _};
    use raft_sim::run::{Failure as _, Late as _, PATIENCE as _, Run as _};
    use raft_sim::scenario::{
        Action as _, Answer as _, Answers as _, Change as _, Compare as _, End as _, Field as _, Goal as _, Got as _,
        Heal as _, Lines as _, MAX_ACTIONS as _, MAX_ANSWER as _, MAX_ANSWERS as _, MAX_BYTES as _, MAX_CLIENTS as _,
        MAX_CONDITIONS as _, MAX_GOALS as _, MAX_LOG as _, MAX_MISTAKES as _, MAX_NUMBER as _, MAX_SERVERS as _,
        MAX_SERVER_NUMBER as _, MAX_STEPS as _, MAX_TEXT as _, MAX_TIME as _, MAX_TITLE as _, MAX_WORD as _,
        MessageKind as _, Network as _, On as _, ParseError as _, Parsed as _, Predicate as _, Problem as _,
        Protocol as _, Quiz as _, Reads as _, Reconfiguration as _, Replication as _, Scenario as _, Scope as _,
        Scoped as _, Select as _, Set as _, Settings as _, Site as _, Speed as _, Start as _, State as _, Step as _,
        Token as _, Trigger as _, Which as _, Who as _, clean_text as _, complete as _, distance as _, format as _,
        format_action as _, format_predicate as _, format_step as _, has_opening as _, mistakes as _, parse as _,
        parse_condition as _, parse_time as _, read as _, read_condition as _, repaired as _, tokens as _,
    };
    use raft_sim::scenario::ast::{
        Change as _, Compare as _, End as _, Field as _, Goal as _, Got as _, MessageKind as _, Network as _, On as _,
        Predicate as _, Reads as _, Replication as _, Scope as _, Set as _, Site as _, Start as _, State as _,
        Step as _, Who as _,
    };
    use raft_sim::scenario::budget::{Fault as _, MOST as _};
    use raft_sim::scenario::effective::Settings as _;
    use raft_sim::scenario::error::Problem as _;
    use raft_sim::scenario::exercise::{Difference as _, MOST_EVENTS as _, Verdict as _};
    use raft_sim::scenario::format::{
        clean_text as _, format as _, format_action as _, format_predicate as _, format_step as _,
    };
    use raft_sim::scenario::grammar::{SCOPE as _, textmate as _};
    use raft_sim::scenario::highlighting::{Class as _, Token as _, tokens as _};
    use raft_sim::scenario::nodes::End as _;
    use raft_sim::scenario::parse::{
        Help as _, MAX_MISTAKES as _, Offer as _, complete as _, mistakes as _, parse as _, parse_condition as _,
    };
    use raft_sim::scenario::predicate::State as _;
    use raft_sim::scenario::prediction::predict as _;
    use raft_sim::scenario::presets::PRESETS as _;
    use raft_sim::scenario::quiz::{Answer as _, Answers as _};
    use raft_sim::scenario::reference::{examples as _, explained as _, tables as _};
    use raft_sim::scenario::repair::{has_opening as _, read as _, read_condition as _, repaired as _};
    use raft_sim::scenario::rule::{
        Comparison as _, Difference as _, Expression as _, MAX_RULE_WORDS as _, Row as _, Rule as _, RuleTable as _,
        Safe as _, Type as _, Value as _,
    };
    use raft_sim::scenario::rule::compare::Difference as _;
    use raft_sim::scenario::rule::table::{Row as _, Rule as _, TABLE as _, reference as _};
    use raft_sim::scenario::rule::value::Value as _;
    use raft_sim::scenario::settings::{Change as _, Network as _, Replication as _, Speed as _, TABLE as _};
    use raft_sim::scenario::tokens::{Class as _, Token as _, tokens as _};
    use raft_sim::scenario::units::length as _;
    use raft_sim::scenario::values::{Scoped as _, Settings as _};
    use raft_sim::state::{ConfigState as _, ServerState as _, State as _, WarningState as _};
    use raft_sim::text::{argument as _, capital as _, names as _, pieces as _};
    use raft_sim::timeline::{LONGEST as _, MOST_BRANCHES as _, is_routine as _};
    use raft_sim::timeline::compare::{Difference as _, Measure as _, Unit as _, differences as _};
    use raft_sim::timeline::election_sampling::{
        Election as _, PATIENCE as _, RUNS as _, of_seed as _, setup as _, with as _,
    };
    use raft_sim::timeline::go_to::{Goal as _, Progress as _, Search as _};
    use raft_sim::timeline::search::{Goal as _, Progress as _, Search as _, Stop as _};
    use raft_sim::traces::{
        Cause as _, Certainty as _, Change as _, Clock as _, Failure as _, Finding as _, Format as _, Journal as _,
        LeaderInterval as _, Leadership as _, Loss as _, MOST_BYTES as _, MOST_LINE as _, MOST_LINES as _,
        MOST_NUMBER as _, MOST_SERVERS as _, Message as _, Moment as _, Odd as _, Reading as _, Replay as _,
        Report as _, Rule as _, Server as _, Step as _, TraceError as _, check as _, rerun as _, value as _, write as _,
    };
    use raft_sim::traces::value::Value as _;
    use raft_sim::value::Value as _;
    use raft_sim::why::{
        ASKED as _, Answer as _, AskError as _, Averting as _, Cone as _, Counted as _, Fact as _, Found as _,
        Goal as _, Question as _, Reason as _, Search as _, Since as _, Step as _, ask as _,
    };
    use raft_sim::words::{
        Line as _, Weight as _, clash as _, kind as _, line as _, members as _, message as _, names as _, title as _,
        vote_refusal as _,
    };
    use raft_sim::words::footing::{lapse as _, section as _};
    use raft_sim::words::standstill::warning as _;
    use raft_sim::words::why::{Said as _, fact as _, found as _, premise as _, refused as _, step as _};
    use raft_sim::world::broken_rules::{Row as _, TABLE as _, reference as _};
    use raft_sim::world::client::{Call as _, MOST_ATTEMPTS as _, MOST_TRIES as _, PATIENCE as _, Verdict as _};
    use raft_sim::world::clock::Pace as _;
    use raft_sim::world::clock_and_disk_faults::Pace as _;
    use raft_sim::world::event_log::{Failure as _, Record as _, What as _};
    use raft_sim::world::kv_store::{Outcome as _, Token as _, caption as _};
    use raft_sim::world::network::{Loss as _, Network as _, Reply as _};
    use raft_sim::world::node_host::Server as _;
    use raft_sim::world::rules_in_force::InForce as _;
    use raft_sim::world::run::{Failure as _, PATIENCE as _};
}

/// A type of a user.
struct Probe;

impl RuleSet for Probe {}

impl Sink for Probe {
    fn push(&mut self, _: raft_core::step::Effect) { unimplemented!() }
    fn is_deaf(&self) -> bool { unimplemented!() }
}

impl Programs for Probe {
    fn step(&mut self, _: ServerId, _: &raft_sim::programs::contract::Input) -> Result<raft_sim::programs::contract::Answer, raft_sim::programs::contract::Fault> { unimplemented!() }
    fn stop(&mut self, _: ServerId) { unimplemented!() }
}

impl Director for Probe {
    fn next(&mut self, _: &World) -> Option<raft_sim::scenario::ast::Step> { unimplemented!() }
}

fn of_raft_core() {
    all_fields!(Brief {
        role: RoleName, term: Term, leader: Option<ServerId>, last: Position, commit: raft_core::ids::Index,
        members_index: raft_core::ids::Index,
    });
    traits!(Brief: Copy + Debug);
    all_variants!(RoleName { Follower, PreCandidate, Candidate, Leader });
    traits!(RoleName: Copy + Ord + Hash + Debug);
    function!(RoleName::name: (RoleName) -> &'static str);
    all_fields!(raft_core::View {
        id: ServerId, role: RoleName, term: Term, voted_for: Option<ServerId>, leader: Option<ServerId>, last: Position,
        durable: raft_core::ids::Index, commit: raft_core::ids::Index, applied: raft_core::ids::Index, in_touch: bool,
        transfer: Option<ServerId>, votes: &[ServerId], followers: &[raft_core::progress::Progress],
        members: &Membership, members_index: raft_core::ids::Index, snapshot: Position, joining: Option<ServerId>,
        reads: usize, read_lease: Option<Timer>, stream: Option<(u64, raft_core::ids::Index)>,
    });
    traits!(raft_core::View: Copy + Debug);
    function!(Chunked::starting_at: (usize) -> Chunked<String>);
    function!(Chunked::start: (&Chunked<String>) -> usize);
    function!(Chunked::end: (&Chunked<String>) -> usize);
    function!(Chunked::len: (&Chunked<String>) -> usize);
    function!(Chunked::is_empty: (&Chunked<String>) -> bool);
    function!(Chunked::at: (&Chunked<String>, usize) -> Option<&String>);
    function!(Chunked::last: (&Chunked<String>) -> Option<&String>);
    function!(Chunked::iter_from: (&Chunked<String>, usize) -> _);
    function!(Chunked::pieces: (&Chunked<String>, std::ops::Range<usize>) -> _);
    function!(Chunked::iter: (&Chunked<String>) -> _);
    function!(Chunked::run_at: (&Chunked<String>, usize) -> Option<&std::sync::Arc<[String]>>);
    function!(Chunked::closed: (&Chunked<String>) -> usize);
    function!(Chunked::runs_ending_in: (&Chunked<String>, std::ops::RangeInclusive<usize>) -> _);
    function!(Chunked::forget: (&mut Chunked<String>, usize));
    function!(Chunked::at_mut: (&mut Chunked<String>, usize) -> Option<&mut String>);
    function!(Chunked::push: (&mut Chunked<String>, String));
    function!(Chunked::push_all: (&mut Chunked<String>, &[String]));
    function!(Chunked::push_run: (&mut Chunked<String>, &std::sync::Arc<[String]>));
    function!(Chunked::share: (&mut Chunked<String>, usize, &std::sync::Arc<[String]>));
    function!(Chunked::truncate: (&mut Chunked<String>, usize));
    all_fields!(Durable { state: HardState, snapshot: Snapshot, log: Log });
    traits!(Durable: Eq + Hash + Debug + Default + Clone);
    function!(Durable::new: (Membership) -> Durable);
    function!(Durable::write: (&mut Durable, &Write));
    all_fields!(HardState { term: Term, voted_for: Option<ServerId> });
    traits!(HardState: Copy + Eq + Hash + Debug + Default);
    traits!(Storage: Eq + Hash + Debug + Clone);
    function!(Storage::new: (Durable) -> Storage);
    function!(Storage::term: (&Storage) -> Term);
    function!(Storage::voted_for: (&Storage) -> Option<ServerId>);
    function!(Storage::log: (&Storage) -> &Log);
    function!(Storage::share_log: (&mut Storage, raft_core::ids::Index, &std::sync::Arc<[raft_core::log::Entry]>));
    function!(Storage::snapshot: (&Storage) -> &Snapshot);
    function!(Storage::durable: (&Storage) -> raft_core::ids::Index);
    function!(Storage::has_persisted: (&Storage, raft_core::durable::Token) -> bool);
    function!(Storage::set_state: (&mut Storage, HardState));
    all_fields!(raft_core::durable::Token { 0: u64 });
    traits!(raft_core::durable::Token: Copy + Ord + Hash + Debug + Default);
    all_variants!(Write {
        State { 0: HardState }, Log { first: raft_core::ids::Index, entries: Entries },
        Snapshot { snapshot: Snapshot, base: Position },
    });
    traits!(Write: Clone + Eq + Hash + Debug);
    all_fields!(raft_core::ids::Index { 0: u64 });
    traits!(raft_core::ids::Index: Copy + Ord + Hash + Default + Display + Debug);
    function!(raft_core::ids::Index::next: (raft_core::ids::Index) -> raft_core::ids::Index);
    function!(raft_core::ids::Index::previous: (raft_core::ids::Index) -> raft_core::ids::Index);
    function!(raft_core::ids::Index::all: (std::ops::RangeInclusive<raft_core::ids::Index>) -> _);
    all_fields!(Position { term: Term, index: raft_core::ids::Index });
    traits!(Position: Copy + Ord + Hash + Default + Display + Debug);
    all_fields!(ServerId { 0: u32 });
    traits!(ServerId: Copy + Ord + Hash + Display + Debug);
    all_fields!(Term { 0: u64 });
    traits!(Term: Copy + Ord + Hash + Default + Display + Debug);
    function!(Term::next: (Term) -> Term);
    all_fields!(Time { 0: u64 });
    traits!(Time: Copy + Ord + Hash + Default + std::ops::Add + std::ops::Sub + Display + Debug);
    let _: Time = Time::ZERO;
    function!(Time::micros: (u64) -> Time);
    function!(Time::millis: (u64) -> Time);
    function!(Time::seconds: (u64) -> Time);
    function!(Time::since: (Time, Time) -> Time);
    function!(Time::millis_range: (u64, u64) -> std::ops::Range<Time>);
    all_fields!(Batch { entries: usize, bytes: usize });
    traits!(Batch: Copy + Eq + Hash + Debug);
    traits!(Command: Clone + From<Vec<u8>> + Ord + Hash + Debug);
    function!(Command::bytes: (&Command) -> &[u8]);
    function!(Command::standing_for: (&[u8], u32) -> Command);
    function!(Command::len: (&Command) -> usize);
    function!(Command::is_empty: (&Command) -> bool);
    traits!(Entries: Clone + Default + std::ops::Deref + From<raft_core::log::Entry> + From<std::sync::Arc<[raft_core::log::Entry]>> + FromIterator<raft_core::log::Entry> + Eq + Hash + Debug);
    all_fields!(raft_core::log::Entry { term: Term, payload: Payload });
    traits!(raft_core::log::Entry: Clone + Eq + Hash + Debug);
    traits!(Log: Eq + Hash + Debug + Default + Clone);
    function!(Log::after: (Position) -> Log);
    function!(Log::base: (&Log) -> Position);
    function!(Log::last_index: (&Log) -> raft_core::ids::Index);
    function!(Log::last: (&Log) -> Position);
    function!(Log::entry: (&Log, raft_core::ids::Index) -> Option<&raft_core::log::Entry>);
    function!(Log::term: (&Log, raft_core::ids::Index) -> Option<Term>);
    function!(Log::position: (&Log, raft_core::ids::Index) -> Option<Position>);
    function!(Log::holds: (&Log, Position) -> bool);
    function!(Log::last_not_newer: (&Log, raft_core::ids::Index, Term) -> Position);
    function!(Log::append: (&mut Log, raft_core::log::Entry));
    function!(Log::append_all: (&mut Log, &Entries));
    function!(Log::truncate: (&mut Log, raft_core::ids::Index));
    function!(Log::compact: (&mut Log, Position));
    function!(Log::closed: (&Log) -> raft_core::ids::Index);
    function!(Log::runs_ending_in: (&Log, std::ops::RangeInclusive<raft_core::ids::Index>) -> _);
    function!(Log::share: (&mut Log, raft_core::ids::Index, &std::sync::Arc<[raft_core::log::Entry]>));
    function!(Log::run_from: (&Log, raft_core::ids::Index) -> Option<&std::sync::Arc<[raft_core::log::Entry]>>);
    function!(Log::entries_from: (&Log, raft_core::ids::Index, Batch) -> Entries);
    function!(Log::pieces: (&Log, std::ops::RangeInclusive<raft_core::ids::Index>) -> _);
    function!(Log::iter: (&Log) -> _);
    function!(Log::indexes: (&Log) -> std::ops::RangeInclusive<raft_core::ids::Index>);
    all_variants!(Payload { Noop, Command { 0: Command }, Membership { 0: std::sync::Arc<Membership> } });
    traits!(Payload: Clone + Eq + Hash + Debug);
    function!(Payload::len: (&Payload) -> usize);
    function!(Payload::is_empty: (&Payload) -> bool);
    all_fields!(Membership {
        voters: Vec<ServerId>, outgoing: Vec<ServerId>, learners: Vec<ServerId>, auto_leave: bool,
    });
    traits!(Membership: Clone + Eq + Hash + Debug + Default);
    function!(Membership::is_joint: (&Membership) -> bool);
    function!(Membership::votes: (&Membership, ServerId) -> bool);
    function!(Membership::listens: (&Membership, ServerId) -> bool);
    function!(Membership::contains: (&Membership, ServerId) -> bool);
    function!(Membership::all: (&Membership) -> Vec<ServerId>);
    function!(Membership::all_voters: (&Membership) -> Vec<ServerId>);
    function!(Membership::left: (&Membership) -> Membership);
    function!(Membership::changed_voters: (&Membership, &Membership) -> usize);
    all_fields!(Envelope { from: ServerId, to: ServerId, term: Term, message: raft_core::message::Message });
    traits!(Envelope: Clone + Eq + Hash + Debug);
    all_variants!(raft_core::message::Kind {
        PreVote, PreVoteReply, Vote, VoteReply, Append, Heartbeat, AppendReply, Snapshot, SnapshotReply, ReadIndex,
        ReadIndexReply, HeartbeatReply, StreamOpen, Stream, StreamAck, TimeoutNow,
    });
    traits!(raft_core::message::Kind: Copy + Ord + Hash + Debug);
    all_variants!(raft_core::message::Message {
        RequestPreVote { next: Term, last: Position }, PreVoteReply { next: Term, refused: Option<VoteRefusal> },
        RequestVote { last: Position, transfer: bool }, RequestVoteReply { refused: Option<VoteRefusal> },
        AppendEntries { previous: Position, entries: Entries, commit: raft_core::ids::Index, round: u64 },
        AppendAccepted { matched: raft_core::ids::Index, round: u64 },
        AppendRefused { previous: raft_core::ids::Index, last: raft_core::ids::Index, hint: Position, round: u64 },
        InstallSnapshot { last: Position, membership: std::sync::Arc<Membership>, offset: usize, of: usize, piece: Image },
        PieceAccepted { last: Position, offset: usize, received: usize }, ReadIndex { id: ReadId },
        ReadIndexReply { id: ReadId, index: Option<raft_core::ids::Index> },
        Heartbeat { commit: raft_core::ids::Index, sent: Option<raft_core::ids::Index>, round: u64 },
        HeartbeatReply { verified: raft_core::ids::Index, round: u64 }, StreamOpen { epoch: u64, last: Position },
        StreamReset { epoch: u64, at: Position },
        StreamEntries { epoch: u64, previous: Position, entries: Entries, commit: raft_core::ids::Index },
        StreamAck { epoch: u64, matched: raft_core::ids::Index }, TimeoutNow,
    });
    traits!(raft_core::message::Message: Clone + Eq + Hash + Debug);
    function!(raft_core::message::Message::size: (&raft_core::message::Message) -> usize);
    function!(raft_core::message::Message::kind: (&raft_core::message::Message) -> raft_core::message::Kind);
    all_variants!(Backtrack { Entry, Term });
    traits!(Backtrack: Copy + Eq + Hash + Debug + Default);
    all_fields!(Config {
        election_timeout: std::ops::Range<Time>, heartbeat: Time, election: raft_core::node::Election,
        check_quorum: bool, no_op: bool, batch: Batch, replication: raft_core::node::Replication, backtrack: Backtrack,
        eager_commit: bool, keep_entries: u64, snapshot_piece: usize, reads: ReadMode, clock_drift_percent: u64,
    });
    traits!(Config: Clone + Eq + Hash + Debug + Default);
    all_variants!(raft_core::node::Election { Plain, PreVote, Never });
    traits!(raft_core::node::Election: Copy + Eq + Hash + Debug + Default);
    all_fields!(Flow { messages: usize, bytes: usize, adaptive: bool });
    traits!(Flow: Copy + Eq + Hash + Debug);
    traits!(raft_core::node::Node: Eq + Hash + Debug + Clone);
    function!(raft_core::node::Node::config: (&raft_core::node::Node) -> &Config);
    function!(raft_core::node::Node::log: (&raft_core::node::Node) -> &Log);
    function!(raft_core::node::Node::share_log: (&mut raft_core::node::Node, raft_core::ids::Index, &std::sync::Arc<[raft_core::log::Entry]>));
    function!(raft_core::node::Node::snapshot: (&raft_core::node::Node) -> &Snapshot);
    function!(raft_core::node::Node::members: (&raft_core::node::Node) -> &Membership);
    function!(raft_core::node::Node::is_removed: (&raft_core::node::Node) -> bool);
    function!(raft_core::node::Node::needs_commit_at_start: (&raft_core::node::Node) -> bool);
    function!(raft_core::node::Node::brief: (&raft_core::node::Node) -> Brief);
    function!(raft_core::node::Node::role: (&raft_core::node::Node) -> RoleName);
    function!(raft_core::node::Node::view: (&raft_core::node::Node) -> raft_core::View);
    function!(raft_core::node::Node::view_in_place: (&raft_core::node::Node) -> raft_core::View);
    all_variants!(ReadMode { Index, Lease });
    traits!(ReadMode: Copy + Eq + Hash + Debug + Default);
    all_variants!(raft_core::node::Replication { StopAndWait, Pipelined { 0: Flow }, Streaming { 0: Flow } });
    traits!(raft_core::node::Replication: Copy + Eq + Hash + Debug + Default);
    all_variants!(AppendRefusal {
        StaleTerm { theirs: Term, ours: Term }, Missing { previous: Position, last: raft_core::ids::Index },
        Conflict { previous: Position, ours: Term },
    });
    traits!(AppendRefusal: Copy + Eq + Hash + Debug);
    all_variants!(raft_core::note::Cause { Timeout, WouldWin, TimeoutNow });
    traits!(raft_core::note::Cause: Copy + Eq + Hash + Debug);
    all_variants!(Confirmed { Round { 0: u64 }, Lease, Alone });
    traits!(Confirmed: Copy + Eq + Hash + Debug);
    all_variants!(NoChange {
        Pending { index: raft_core::ids::Index }, TooEarly { term: Term }, Joint, NotJoint, Same, NobodyVotes,
        NotALearner { server: ServerId }, CatchingUp { server: ServerId },
    });
    traits!(NoChange: Copy + Eq + Hash + Debug);
    all_variants!(NotYet {
        TooFewCopies { have: usize, need: usize }, NoJointMajority { old: Tally, new: Tally },
        OldTerm { entry: Term, current: Term },
    });
    traits!(NotYet: Copy + Eq + Hash + Debug);
    all_variants!(raft_core::note::Note {
        Campaigns { term: Term, cause: raft_core::note::Cause }, DoesNotStand, NeverStands, AsksFirst { next: Term },
        WouldVote { to: ServerId, next: Term }, WouldNotVote { to: ServerId, reason: VoteRefusal },
        CountsPreVote { from: ServerId, have: usize, need: usize },
        IgnoresCandidate { from: ServerId, leader: ServerId }, KeepsPromise { from: ServerId },
        HandsOver { to: ServerId }, TellsToStand { to: ServerId }, RefusesTransfer { to: ServerId, listens: bool },
        GivesUpTransfer { to: ServerId }, RefusesCommand { to: ServerId },
        GrantsVote { to: ServerId, theirs: Position, ours: Position },
        RefusesVote { to: ServerId, reason: VoteRefusal }, CountsVote { from: ServerId, have: usize, need: usize },
        CountsJointVote { from: ServerId, pre: bool, old: Tally, new: Tally },
        HearsRefusal { from: ServerId, reason: VoteRefusal }, Leads { term: Term, votes: Vec<ServerId> },
        Follows { leader: ServerId, term: Term }, StepsDown { reason: StepDown, led: bool },
        AdoptsTerm { term: Term, from: ServerId }, IgnoresStale { from: ServerId, term: Term },
        IgnoresLate { from: ServerId }, AppendsCommand { at: Position }, AppendsNoop { at: Position },
        Redirects { leader: Option<ServerId> }, Stores { first: raft_core::ids::Index, last: raft_core::ids::Index },
        RefusesAppend { from: ServerId, reason: AppendRefusal },
        Truncates { from: Position, last: raft_core::ids::Index, theirs: Term },
        Matches { follower: ServerId, matched: raft_core::ids::Index },
        Backtracks { follower: ServerId, next: raft_core::ids::Index },
        Commits { index: raft_core::ids::Index, copies: usize, of: usize },
        CountsJointCopies { index: raft_core::ids::Index, old: Tally, new: Tally },
        NotCommitted { at: Position, why: NotYet }, LearnsCommit { index: raft_core::ids::Index },
        ProbesAgain { follower: ServerId, next: raft_core::ids::Index },
        TakesSnapshot { last: Position, base: raft_core::ids::Index }, SendsSnapshot { to: ServerId, last: Position },
        InstallsSnapshot { last: Position, kept: bool },
        IgnoresSnapshot { last: Position, commit: raft_core::ids::Index },
        ChangesMembers { at: Position, membership: std::sync::Arc<Membership> }, RefusesChange { why: NoChange },
        HasMembers { index: raft_core::ids::Index, membership: std::sync::Arc<Membership> },
        HasSnapshotMembers { last: raft_core::ids::Index, membership: std::sync::Arc<Membership> },
        CatchesUp { server: ServerId, round: u32, to: raft_core::ids::Index }, GivesUpCatchUp { server: ServerId },
        AsksForStream { of: ServerId, after: Position, epoch: u64 }, OpensStream { with: ServerId, after: Position },
        ResetsStream { to: ServerId, at: Position }, StreamBreaks { missing: raft_core::ids::Index }, StreamIsStuck,
        HoldsRead { index: raft_core::ids::Index, round: u64 }, ReadTooEarly { term: Term },
        AnswersRead { index: raft_core::ids::Index, by: Confirmed }, ForwardsRead { leader: ServerId },
        FailsRead { leader: Option<ServerId> }, LateVote { from: ServerId, leads: bool },
        FindsLoss { follower: ServerId, matched: raft_core::ids::Index },
    });
    traits!(raft_core::note::Note: Clone + Eq + Hash + Debug);
    all_variants!(StepDown {
        HigherTerm { term: Term, from: ServerId }, LostQuorum { have: usize, need: usize }, Removed,
        LostTo { leader: ServerId },
    });
    traits!(StepDown: Copy + Eq + Hash + Debug);
    all_variants!(VoteRefusal {
        StaleTerm { theirs: Term, ours: Term }, AlreadyVoted { to: ServerId }, HearsLeader { leader: ServerId },
        Removed { committed: Position }, LogBehind { theirs: Position, ours: Position },
    });
    traits!(VoteRefusal: Copy + Eq + Hash + Debug);
    some_fields!(raft_core::progress::Progress {
        server: ServerId, next: raft_core::ids::Index, matched: raft_core::ids::Index,
        state: raft_core::progress::State, active: bool, answered: u64, told: raft_core::ids::Index,
    });
    traits!(raft_core::progress::Progress: Clone + Eq + Hash + Debug);
    function!(raft_core::progress::Progress::new: (ServerId, raft_core::ids::Index) -> raft_core::progress::Progress);
    function!(raft_core::progress::Progress::acknowledge: (&mut raft_core::progress::Progress, raft_core::ids::Index) -> bool);
    function!(raft_core::progress::Progress::may_send: (&raft_core::progress::Progress, raft_core::ids::Index, &Config) -> bool);
    function!(raft_core::progress::Progress::sent: (&mut raft_core::progress::Progress, &[raft_core::log::Entry], u64));
    function!(raft_core::progress::Progress::has_agreed: (&raft_core::progress::Progress) -> bool);
    function!(raft_core::progress::Progress::answered: (&mut raft_core::progress::Progress, u64, u64) -> bool);
    some_fields!(Sent { last: raft_core::ids::Index });
    traits!(Sent: Copy + Eq + Hash + Debug);
    function!(Sent::is_long: (&Sent) -> bool);
    all_variants!(raft_core::progress::State {
        Probe { in_flight: Option<Sent> }, Replicate { window: Window },
        Snapshot { snapshot: Snapshot, offset: usize, sent_in: u64 }, Stream { epoch: u64, window: Window },
    });
    traits!(raft_core::progress::State: Clone + Eq + Hash + Debug);
    traits!(Window: Clone + Eq + Hash + Debug + Default);
    function!(Window::messages: (&Window) -> usize);
    function!(Window::bytes: (&Window) -> usize);
    all_fields!(Tally { have: usize, need: usize, of: usize, agreed: bool });
    traits!(Tally: Copy + Eq + Hash + Debug);
    all_variants!(raft_core::reconfiguration::Change {
        Become { voters: Vec<ServerId>, learners: Vec<ServerId>, way: Way }, Add { 0: ServerId },
        Promote { 0: ServerId }, Remove { 0: ServerId }, Leave,
    });
    traits!(raft_core::reconfiguration::Change: Clone + Eq + Hash + Debug);
    all_variants!(Way { Shortest, Joint, JointUntilLeave });
    traits!(Way: Copy + Eq + Hash + Debug);
    all_fields!(raft_core::rules::Rules {
        majority: fn(usize) -> usize, joint_agreement: fn(bool, bool) -> bool,
        vote_is_free: fn(Option<ServerId>, ServerId) -> bool,
        electorate: fn(raft_core::ids::Index, raft_core::ids::Index) -> raft_core::ids::Index,
        vote_lapses: fn(Term, Term) -> bool, votes_when_asked: fn(bool) -> bool, counts_vote: fn(bool) -> bool,
        resets_timer: fn(bool, bool) -> bool, last_told: fn(Position, Term) -> Position,
        up_to_date: fn(Position, Position) -> bool, sticks_to_leader: fn(bool, bool, bool) -> bool,
        pre_vote_despite_leader: fn(bool) -> bool, asks_in: fn(Term) -> Term,
        adopts_term: fn(&raft_core::message::Message) -> bool, accepts_leader: fn(Term, Term) -> bool,
        answers_old_leader: fn(Term, Term) -> bool,
        may_hand_over: fn(raft_core::ids::Index, raft_core::ids::Index) -> bool,
        previous_matches: fn(Position, Option<Term>) -> bool, conflicts: fn(Term, Term) -> bool,
        follower_commit: fn(raft_core::ids::Index, raft_core::ids::Index, raft_core::ids::Index) -> raft_core::ids::Index,
        refusal_proves: fn(raft_core::ids::Index) -> raft_core::ids::Index,
        match_outlives: fn(raft_core::ids::Index) -> raft_core::ids::Index, counts_for_commit: fn(Term, Term) -> bool,
        stream_begins: fn(Position, Option<Term>) -> bool,
        stream_follows: fn(Position, raft_core::ids::Index, Option<Term>) -> bool,
        heartbeat_proves: fn(raft_core::ids::Index, raft_core::ids::Index) -> raft_core::ids::Index,
        heartbeat_commit: fn(raft_core::ids::Index, raft_core::ids::Index, raft_core::ids::Index) -> raft_core::ids::Index,
        snapshot_is_news: fn(raft_core::ids::Index, raft_core::ids::Index) -> bool,
        snapshot_base: fn(Position, Option<Term>) -> Position, changes_by_log: fn() -> bool,
        needs_joint: fn(usize) -> bool, may_change_again: fn(raft_core::ids::Index, raft_core::ids::Index) -> bool,
        may_change_in_term: fn(Term, Term) -> bool, leaves_joint: fn(Term, Term) -> bool,
        leads_unelectable: fn(bool) -> bool, may_read: fn(Term, Term) -> bool, read_needs_round: fn(bool) -> bool,
        lease_ends: fn(bool) -> bool,
    });
    traits!(raft_core::rules::Rules: Copy + Debug + RuleSet);
    let _: raft_core::rules::Rules = raft_core::rules::Rules::PAPER;
    traits!(Image: Clone + Default + std::ops::Deref + Eq + Hash + Debug);
    function!(Image::piece: (&Image, usize, usize) -> Image);
    all_fields!(Snapshot { last: Position, membership: std::sync::Arc<Membership>, image: Image });
    traits!(Snapshot: Clone + Eq + Hash + Debug + Default);
    all_variants!(raft_core::step::Answer {
        Appended { 0: Position }, NotLeader { 0: Option<ServerId> }, HandingOver { 0: ServerId },
        Refused { 0: NoChange },
    });
    traits!(raft_core::step::Answer: Copy + Eq + Hash + Debug);
    all_variants!(raft_core::step::Effect {
        Send { 0: Envelope }, Arm { 0: Timer, 1: std::ops::Range<Time> }, Disarm { 0: Timer },
        Persist { 0: raft_core::durable::Token, 1: Write },
        Apply { 0: std::ops::RangeInclusive<raft_core::ids::Index> }, Restore { 0: Snapshot },
        Answer { 0: ProposalId, 1: raft_core::step::Answer }, Read { 0: ReadId, 1: ReadAnswer },
        Note { 0: raft_core::note::Note },
    });
    traits!(raft_core::step::Effect: Clone + Eq + Debug);
    all_variants!(raft_core::step::Input {
        Message { 0: Envelope }, TimerFired { 0: Timer }, Persisted { 0: raft_core::durable::Token },
        Propose { 0: ProposalId, 1: Command }, ProposeBatch { 0: ProposalId, 1: Vec<Command> }, Read { 0: ReadId },
        Reconfigure { 0: ProposalId, 1: raft_core::reconfiguration::Change }, Transfer { 0: ServerId },
        Compact { 0: raft_core::ids::Index, 1: Image }, Applied { 0: raft_core::ids::Index },
    });
    traits!(raft_core::step::Input: Clone + Eq + Hash + Debug);
    traits!(raft_core::step::Outbox: Clone + Debug + Default + Sink);
    function!(raft_core::step::Outbox::without_notes: () -> raft_core::step::Outbox);
    function!(raft_core::step::Outbox::drain: (&mut raft_core::step::Outbox) -> _);
    function!(raft_core::step::Outbox::effects: (&raft_core::step::Outbox) -> &[raft_core::step::Effect]);
    function!(raft_core::step::Outbox::is_empty: (&raft_core::step::Outbox) -> bool);
    all_fields!(ProposalId { 0: u64 });
    traits!(ProposalId: Copy + Ord + Hash + Debug);
    all_variants!(ReadAnswer { At { 0: raft_core::ids::Index }, NotLeader { 0: Option<ServerId> } });
    traits!(ReadAnswer: Copy + Eq + Hash + Debug);
    all_fields!(ReadId { 0: u64 });
    traits!(ReadId: Copy + Ord + Hash + Debug);
    all_variants!(Timer { Election, Heartbeat, Lease, Quorum, Transfer, ReadLease, CatchUp, Stream, OtherReadLease });
    traits!(Timer: Copy + Ord + Hash + Debug);
    let _: [Timer; _] = Timer::ALL;
}

fn of_raft_paxos() {
    let _: raft_core::log::Entry = raft_paxos::HOLE;
    traits!(raft_paxos::node::Node: Clone + Eq + Hash + Debug);
    function!(raft_paxos::node::Node::start: (ServerId, Config, Durable, raft_core::ids::Index, &mut raft_paxos::step::Outbox) -> raft_paxos::node::Node);
    function!(raft_paxos::node::Node::step: (&mut raft_paxos::node::Node, raft_paxos::step::Input, &raft_paxos::rules::Rules, &mut raft_paxos::step::Outbox));
    function!(raft_paxos::node::Node::configure: (&mut raft_paxos::node::Node, Config));
    function!(raft_paxos::node::Node::log: (&raft_paxos::node::Node) -> &Log);
    function!(raft_paxos::node::Node::share_log: (&mut raft_paxos::node::Node, raft_core::ids::Index, &std::sync::Arc<[raft_core::log::Entry]>));
    function!(raft_paxos::node::Node::view: (&raft_paxos::node::Node) -> raft_core::View);
    all_variants!(raft_paxos::note::Note {
        Prepares { term: Term, commit: raft_core::ids::Index },
        Promises { to: ServerId, term: Term, first: raft_core::ids::Index, last: raft_core::ids::Index, with_snapshot: bool },
        AsksForRest { from: ServerId, received: raft_core::ids::Index }, Chooses { taken: Position, other: Term },
        TakesOver { first: raft_core::ids::Index, last: raft_core::ids::Index, term: Term },
        FillsHole { index: raft_core::ids::Index }, OpensTerm { at: Position },
        Replaces { first: raft_core::ids::Index, last: raft_core::ids::Index, same_commands: bool },
        Misses { leader: ServerId, first: raft_core::ids::Index }, DelaysRead { until: raft_core::ids::Index },
    });
    traits!(raft_paxos::note::Note: Copy + Eq + Hash + Debug);
    all_fields!(raft_paxos::rules::Rules {
        owners: fn(usize) -> u64, may_ask: fn(bool) -> bool,
        sends_snapshot: fn(raft_core::ids::Index, raft_core::ids::Index) -> bool, counts_vote: fn(bool) -> bool,
        votes_needed: fn(usize) -> usize, prefers: fn(Term, Term) -> bool, new_term: fn(Term, Term) -> Term,
        keeps_until: fn(raft_core::ids::Index, raft_core::ids::Index) -> raft_core::ids::Index,
        continues: fn(Position, Option<Term>, raft_core::ids::Index) -> bool,
        may_read: fn(raft_core::ids::Index, raft_core::ids::Index) -> bool,
    });
    traits!(raft_paxos::rules::Rules: Copy + Debug);
    let _: raft_paxos::rules::Rules = raft_paxos::rules::Rules::PAPER;
    all_variants!(raft_paxos::step::Effect {
        Common { 0: raft_core::step::Effect }, Vote { 0: std::sync::Arc<Vote> }, Note { 0: raft_paxos::note::Note },
    });
    traits!(raft_paxos::step::Effect: Clone + Eq + Debug);
    all_variants!(raft_paxos::step::Input { Common { 0: raft_core::step::Input }, Vote { 0: std::sync::Arc<Vote> } });
    traits!(raft_paxos::step::Input: Clone + Eq + Debug + From<raft_core::step::Input>);
    all_fields!(raft_paxos::step::Outbox { effects: Vec<raft_paxos::step::Effect>, is_deaf: bool });
    traits!(raft_paxos::step::Outbox: Clone + Debug + Default + Sink);
    all_fields!(Vote {
        from: ServerId, to: ServerId, term: Term, snapshot: Option<Snapshot>, first: raft_core::ids::Index,
        entries: Entries, is_last: bool,
    });
    traits!(Vote: Clone + Eq + Hash + Debug);
    function!(Vote::last: (&Vote) -> raft_core::ids::Index);
    function!(Vote::envelope: (&Vote) -> Envelope);
    function!(Vote::size: (&Vote) -> usize);
    let _: u64 = raft_paxos::term::OWNERS;
    function!(raft_paxos::term::next: (Term, ServerId, u64) -> Term);
    function!(raft_paxos::term::owner: (Term) -> ServerId);
}

fn of_raft_sim() {
    all_fields!(raft_sim::bugs::InForce { bugs: Vec<Bug>, rules: raft_core::rules::Rules });
    traits!(raft_sim::bugs::InForce: Clone + Eq + Hash + Debug);
    function!(raft_sim::bugs::InForce::new: (&[Bug]) -> raft_sim::bugs::InForce);
    let _ = |it: Clash| -> Conflict { it };
    let _ = |it: Promise| -> SafetyProperty { it };
    all_fields!(BrokenLemma { at: Time, what: LemmaViolation });
    traits!(BrokenLemma: Clone + Eq + Hash + Debug);
    all_variants!(LemmaViolation {
        VotedTwice { server: ServerId, term: Term, first: ServerId, second: ServerId },
        TermWentBack { server: ServerId, from: Term, to: Term },
        CommitWentBack { server: ServerId, from: raft_core::ids::Index, to: raft_core::ids::Index },
        Apart { index: raft_core::ids::Index, before: Vec<ServerId>, after: Vec<ServerId> },
    });
    traits!(LemmaViolation: Clone + Eq + Hash + Debug);
    let _: [&str; _] = LemmaViolation::NAMES;
    function!(LemmaViolation::name: (&LemmaViolation) -> &'static str);
    function!(LemmaViolation::server: (&LemmaViolation) -> Option<ServerId>);
    all_fields!(Asked {
        client: Option<ClientId>, operation: Operation, invoked: Time,
        told: Option<(Time, raft_sim::world::kv_store::Outcome)>,
    });
    traits!(Asked: Clone + Eq + Hash + Debug + Display);
    function!(Asked::text: (&Asked) -> Text);
    function!(Check::new: (Vec<Asked>, usize) -> Check);
    function!(Check::history: (&Check) -> &[Asked]);
    function!(Check::go: (&mut Check, usize) -> Option<raft_sim::checks::linearizability::Verdict>);
    let _: usize = raft_sim::checks::linearizability::MOST_WORK;
    all_variants!(raft_sim::checks::linearizability::Verdict {
        Linearizable { 0: Vec<usize> }, Broken { 0: Vec<Asked> }, GaveUp,
    });
    traits!(raft_sim::checks::linearizability::Verdict: Clone + Eq + Debug + Display);
    function!(raft_sim::checks::linearizability::Verdict::text: (&raft_sim::checks::linearizability::Verdict) -> Text);
    function!(raft_sim::checks::linearizability::check: (&[Asked], usize) -> raft_sim::checks::linearizability::Verdict);
    all_variants!(Stall {
        NoLeader, NoCommit { leader: ServerId, first: raft_core::ids::Index },
        LeftBehind { server: ServerId, leader: ServerId },
    });
    traits!(Stall: Copy + Eq + Hash + Debug);
    function!(Stall::name: (Stall) -> &'static str);
    let _: u64 = raft_sim::checks::liveness::TIMEOUTS;
    all_fields!(Warning { what: Stall, since: Time, connected: Vec<ServerId> });
    traits!(Warning: Clone + Eq + Hash + Debug);
    traits!(Checker: Eq + Hash + Debug + Default + Clone);
    function!(Checker::violations: (&Checker) -> &[Violation]);
    function!(Checker::broken_lemmas: (&Checker) -> &[BrokenLemma]);
    function!(Checker::committed: (&Checker) -> raft_core::ids::Index);
    function!(Checker::slips: (&Checker) -> &[BrokenLemma]);
    all_variants!(Conflict {
        TwoLeaders { term: Term, first: ServerId, second: ServerId },
        LeaderRewrites { leader: ServerId, from: raft_core::ids::Index },
        LogsDisagree { at: Position, server: ServerId },
        LeaderLacks { leader: ServerId, term: Term, entry: Position, committed_in: Term },
        StatesDiffer { index: raft_core::ids::Index, server: ServerId },
        DoneTwice { client: ClientId, serial: u64, server: ServerId, first: raft_core::ids::Index, second: raft_core::ids::Index },
        AppliedDifferently { index: raft_core::ids::Index, server: ServerId, first: Term, second: Term },
        StaleRead { server: ServerId, client: ClientId, applied: raft_core::ids::Index, missed: raft_core::ids::Index },
    });
    traits!(Conflict: Clone + Eq + Hash + Debug);
    all_variants!(SafetyProperty {
        ElectionSafety, LeaderAppendOnly, LogMatching, LeaderCompleteness, StateMachineSafety, ExactlyOnce,
        Linearizability, ReadFreshness,
    });
    traits!(SafetyProperty: Copy + Ord + Hash + Debug);
    let _: [(SafetyProperty, &str); _] = SafetyProperty::ALL;
    function!(SafetyProperty::name: (SafetyProperty) -> &'static str);
    function!(SafetyProperty::title: (SafetyProperty) -> &'static str);
    all_fields!(Violation { at: Time, clash: Conflict });
    traits!(Violation: Clone + Eq + Hash + Debug);
    function!(Violation::property: (&Violation) -> SafetyProperty);
    function!(Violation::promise: (&Violation) -> SafetyProperty);
    all_variants!(Unstable {
        EqualTimeouts { 0: Time }, SlowHeartbeat { heartbeat: Time, timeout: std::ops::Range<Time> },
        SlowNetwork { latency: std::ops::Range<Time>, timeout: std::ops::Range<Time> },
    });
    traits!(Unstable: Clone + Eq + Hash + Debug);
    let _ = |it: Parting| -> Divergence { it };
    let _ = |it: Dice| -> Random { it };
    all_fields!(raft_sim::explain::intervals::Call {
        client: ClientId, words: String, end: raft_sim::explain::intervals::End,
    });
    traits!(raft_sim::explain::intervals::Call: Clone + Eq + Debug);
    let _ = |it: Cuts| -> Vec<(ServerId, ServerId)> { it };
    all_variants!(raft_sim::explain::intervals::End { Waits, Ok, Failed, Unknown });
    traits!(raft_sim::explain::intervals::End: Copy + Eq + Debug);
    some_fields!(Intervals {
        states: Vec<Stretch<(ServerId, raft_sim::explain::intervals::State)>>,
        calls: Vec<Stretch<raft_sim::explain::intervals::Call>>, parted: Vec<Stretch<Cuts>>,
    });
    traits!(Intervals: Clone + PartialEq + Debug + Default);
    function!(Intervals::read: (&mut Intervals, &raft_sim::world::event_log::Record));
    all_variants!(raft_sim::explain::intervals::State { Leads, Stands, Down, Paused });
    traits!(raft_sim::explain::intervals::State: Copy + Eq + Debug);
    all_fields!(Stretch { what: String, from: Time, to: Option<Time> });
    all_fields!(Heard { server: ServerId, until: Option<Time>, said: Option<raft_sim::explain::knowledge::Said> });
    traits!(Heard: Copy + Eq + Debug);
    all_fields!(Knowledge { server: ServerId, others: Vec<Heard> });
    traits!(Knowledge: Clone + Eq + Debug);
    function!(Knowledge::of: (ServerId, Time, &[ServerId], &[raft_sim::world::event_log::Record]) -> Knowledge);
    function!(Knowledge::covers: (&Knowledge, ServerId, Time) -> bool);
    all_fields!(raft_sim::explain::knowledge::Said {
        sent: Time, term: Term, role: RoleName, log: Position, first: Option<raft_core::ids::Index>,
    });
    traits!(raft_sim::explain::knowledge::Said: Copy + Eq + Debug);
    all_fields!(raft_sim::explain::narration::Line {
        text: Text, why: Option<Text>, section: Option<&'static str>, server: Option<ServerId>, weight: Weight,
    });
    traits!(raft_sim::explain::narration::Line: Clone + Eq + Debug);
    all_variants!(Weight { Routine, Detail, Story });
    traits!(Weight: Copy + Ord + Debug);
    function!(raft_sim::explain::narration::duration: (Time) -> String);
    function!(raft_sim::explain::narration::kind: (MessageKind) -> &'static str);
    function!(raft_sim::explain::narration::line: (&raft_sim::world::event_log::Record) -> raft_sim::explain::narration::Line);
    function!(raft_sim::explain::narration::members: (&Membership) -> Text);
    function!(raft_sim::explain::narration::message: (&Trip) -> Text);
    function!(raft_sim::explain::narration::names: (&[ServerId]) -> Text);
    function!(raft_sim::explain::narration::own_rule: (&raft_sim::world::event_log::Record, &Scenario) -> Option<Text>);
    function!(raft_sim::explain::narration::stalls::drops_surplus: () -> Text);
    function!(raft_sim::explain::narration::stalls::refuses_load: (ServerId, u64) -> Text);
    function!(raft_sim::explain::narration::stalls::unstable: (&Unstable) -> Text);
    function!(raft_sim::explain::narration::stalls::warning: (&Warning, Time) -> Text);
    function!(raft_sim::explain::narration::violations::conflict: (&Conflict) -> Text);
    function!(raft_sim::explain::narration::violations::lemma: (&LemmaViolation) -> Text);
    function!(raft_sim::explain::narration::violations::lemma_section: (&LemmaViolation) -> &'static str);
    function!(raft_sim::explain::narration::violations::title: (SafetyProperty) -> &'static str);
    function!(raft_sim::explain::narration::vote_content: (raft_core::ids::Index, raft_core::ids::Index, bool) -> Text);
    function!(raft_sim::explain::narration::vote_refusal: (ServerId, &VoteRefusal) -> (Text, &'static str));
    let _ = |it: raft_sim::explain::narration::why::Said| -> (Text, Option<&'static str>) { it };
    function!(raft_sim::explain::narration::why::fact: (&Fact) -> raft_sim::explain::narration::why::Said);
    function!(raft_sim::explain::narration::why::found: (&raft_sim::explain::why::Found) -> Text);
    function!(raft_sim::explain::narration::why::premise: (raft_sim::explain::why::Question, bool) -> Option<Text>);
    function!(raft_sim::explain::narration::why::refused: (ServerId, ServerId, &VoteRefusal) -> raft_sim::explain::narration::why::Said);
    function!(raft_sim::explain::narration::why::step: (&World, &raft_sim::explain::why::Step) -> Text);
    all_fields!(Unexpected { property: SafetyProperty, at: Time, facts: String });
    traits!(Unexpected: Clone + Eq + Debug);
    let _: [&str; _] = raft_sim::explain::why::ASKED;
    all_fields!(raft_sim::explain::why::Answer {
        question: raft_sim::explain::why::Question, so: bool, reasons: Vec<Reason>,
    });
    traits!(raft_sim::explain::why::Answer: Clone + Eq + Debug);
    function!(raft_sim::explain::why::Answer::to: (raft_sim::explain::why::Question, &World, &[raft_sim::world::event_log::Record]) -> raft_sim::explain::why::Answer);
    all_variants!(AskError {
        NotUnderstood { 0: String }, NoServer { 0: ServerId }, NoClient { 0: ClientId }, NoEntry,
    });
    traits!(AskError: Clone + Eq + Debug + Display);
    function!(AskError::text: (&AskError) -> Text);
    traits!(Averting: Clone + Debug);
    function!(Averting::new: (&World, Predicate, Time) -> Averting);
    function!(Averting::finish: (Averting) -> raft_sim::explain::why::Found);
    function!(Averting::advance: (&mut Averting, usize) -> &raft_sim::explain::why::Found);
    all_fields!(Cone { past: Vec<u64>, future: Vec<u64>, messages: Vec<u64> });
    traits!(Cone: Clone + Eq + Debug + Default);
    function!(Cone::of: (u64, &[raft_sim::world::event_log::Record]) -> Cone);
    all_variants!(raft_sim::explain::why::Counted {
        Votes, WouldVote, LogsBehind { 0: ServerId }, Copies { 0: raft_core::ids::Index }, Up, InReach { 0: ServerId },
    });
    traits!(raft_sim::explain::why::Counted: Copy + Eq + Debug);
    all_variants!(Fact {
        Told { 0: Box<raft_sim::world::event_log::Record> }, Leads { server: ServerId, term: Term }, NobodyLeads,
        Down { 0: ServerId }, LedUntilCrash { server: ServerId, term: Term }, ClientIsPaused { 0: ClientId },
        Paused { 0: ServerId }, NoVoter { server: ServerId, listens: bool },
        Follows { server: ServerId, leader: ServerId, term: Term }, TimerRuns { server: ServerId, left: Time },
        Stands { server: ServerId, term: Term }, AsksFirst { server: ServerId, next: Term },
        Count { what: raft_sim::explain::why::Counted, have: Vec<ServerId>, need: usize, voters: Vec<ServerId>, old: bool },
        Granted { voter: ServerId, candidate: ServerId, theirs: Position, ours: Position },
        Refused { voter: ServerId, candidate: ServerId, reason: VoteRefusal },
        Ignored { voter: ServerId, candidate: ServerId },
        WouldRefuse { voter: ServerId, candidate: ServerId, ours: Position, theirs: Position },
        VotedFor { voter: ServerId, to: ServerId, term: Term }, DiskPending { server: ServerId, left: Time },
        UnderWay { trip: Trip, left: Time }, Held { 0: Trip },
        Lost { trip: Trip, loss: raft_sim::world::network::Loss }, Cut { from: ServerId, to: ServerId },
        Decided { server: ServerId, note: raft_core::note::Note }, HandsOver { from: ServerId, to: ServerId },
        NoEntry { index: raft_core::ids::Index, last: Position },
        LogEnds { server: ServerId, last: Position, index: raft_core::ids::Index },
        OtherEntry { server: ServerId, has: Position, theirs: Position },
        OldTerm { at: Position, leader: ServerId, current: Term },
        Matches { leader: ServerId, follower: ServerId, matched: raft_core::ids::Index },
        KnowsCommitted { server: ServerId, commit: raft_core::ids::Index },
        CommitForgotten { index: raft_core::ids::Index }, Commit { server: ServerId, commit: raft_core::ids::Index },
        NextWord { leader: ServerId, server: ServerId, left: Time },
        SendsNothing { leader: ServerId, server: ServerId }, WaitsForNothing { 0: ClientId },
        NotAsked { client: ClientId, serial: u64 },
        Ended { client: ClientId, serial: u64, operation: Operation, verdict: raft_sim::world::client::Verdict, took: Time },
        Behind { client: ClientId, operation: Operation },
        Asks { client: ClientId, server: ServerId, operation: Operation, tries: u32, left: Time },
        AsksLater { client: ClientId, server: ServerId, left: Time },
        WaitsForEntry { server: ServerId, index: raft_core::ids::Index, applied: raft_core::ids::Index },
        ReadAt { server: ServerId, index: raft_core::ids::Index, applied: raft_core::ids::Index },
        ReadUnconfirmed { 0: ServerId },
    });
    traits!(Fact: Clone + Eq + Debug);
    all_variants!(raft_sim::explain::why::Found {
        NotYet, Way { 0: Vec<raft_sim::explain::why::Step> }, None { within: u32 },
    });
    traits!(raft_sim::explain::why::Found: Clone + Eq + Debug);
    all_variants!(raft_sim::explain::why::Goal {
        Leads { 0: ServerId }, SomeLeader, Committed { 0: Position }, Known { 0: ServerId, 1: Position },
        Answered { 0: ClientId, 1: Option<u64> }, Holds { 0: Box<Predicate> },
    });
    traits!(raft_sim::explain::why::Goal: Clone + Eq + Hash + Debug);
    function!(raft_sim::explain::why::Goal::of: (raft_sim::explain::why::Question, &World) -> raft_sim::explain::why::Goal);
    function!(raft_sim::explain::why::Goal::is_reached: (&raft_sim::explain::why::Goal, &World) -> bool);
    all_variants!(raft_sim::explain::why::Question {
        NotLeader { 0: ServerId }, NoLeader, NotCommitted { 0: raft_core::ids::Index },
        NotKnown { 0: ServerId, 1: raft_core::ids::Index }, Waits { 0: ClientId, 1: Option<u64> },
    });
    traits!(raft_sim::explain::why::Question: Display + Copy + Eq + Hash + Debug);
    function!(raft_sim::explain::why::Question::sentence: (raft_sim::explain::why::Question) -> Text);
    function!(raft_sim::explain::why::Question::text: (raft_sim::explain::why::Question) -> String);
    all_fields!(Reason { fact: Fact, since: Option<Since> });
    traits!(Reason: Clone + Eq + Debug);
    traits!(raft_sim::explain::why::Search: Clone + Debug);
    function!(raft_sim::explain::why::Search::new: (raft_sim::explain::why::Goal, &World) -> raft_sim::explain::why::Search);
    function!(raft_sim::explain::why::Search::finish: (raft_sim::explain::why::Search) -> raft_sim::explain::why::Found);
    function!(raft_sim::explain::why::Search::advance: (&mut raft_sim::explain::why::Search, usize) -> &raft_sim::explain::why::Found);
    all_fields!(Since { event: u64, at: Time });
    traits!(Since: Copy + Eq + Debug);
    all_variants!(raft_sim::explain::why::Step { Do { 0: Action }, Wait { 0: Time } });
    traits!(raft_sim::explain::why::Step: Clone + Eq + Debug);
    function!(raft_sim::explain::why::Step::is_wait: (&raft_sim::explain::why::Step) -> bool);
    function!(raft_sim::explain::why::ask: (&str, &World) -> Result<raft_sim::explain::why::Question, AskError>);
    function!(Explorer::new: (raft_sim::explore::Start, Budget, u64) -> Explorer);
    function!(Explorer::with_protocol: (Explorer, Protocol) -> Explorer);
    function!(Explorer::toward: (Explorer, raft_sim::explore::Goal) -> Explorer);
    function!(Explorer::under: (Explorer, Vec<EditedRule>) -> Explorer);
    function!(Explorer::blind: (Explorer, bool) -> Explorer);
    function!(Explorer::run: (&mut Explorer, u64) -> raft_sim::explore::Progress);
    function!(Explorer::progress: (&Explorer) -> raft_sim::explore::Progress);
    function!(Explorer::found: (&Explorer) -> Option<&raft_sim::explore::Found>);
    function!(Explorer::minimiser: (&Explorer) -> Option<Minimiser>);
    function!(Explorer::bugs: (&Explorer) -> &[Bug]);
    some_fields!(raft_sim::explore::Found {
        scenario: std::sync::Arc<Scenario>, ops: Vec<Op>, goal: raft_sim::explore::Goal,
        promise: Option<SafetyProperty>,
    });
    traits!(raft_sim::explore::Found: Clone + Debug);
    all_variants!(raft_sim::explore::Goal { Broken, Holds { 0: Predicate } });
    traits!(raft_sim::explore::Goal: Clone + Eq + Debug);
    function!(Minimiser::new: (raft_sim::explore::Found) -> Minimiser);
    function!(Minimiser::run: (&mut Minimiser, u64) -> bool);
    function!(Minimiser::ops: (&Minimiser) -> &[Op]);
    function!(Minimiser::effort: (&Minimiser) -> (u64, u64));
    function!(Minimiser::property: (&Minimiser) -> Option<SafetyProperty>);
    function!(Minimiser::scenario: (&Minimiser) -> Scenario);
    function!(Minimiser::promise: (&Minimiser) -> Option<SafetyProperty>);
    all_fields!(Op { wait: Time, action: Action });
    traits!(Op: Clone + Eq + Debug);
    let _: u64 = raft_sim::explore::PHASE;
    all_fields!(raft_sim::explore::Progress {
        runs: u64, events: u64, worlds: u64, ways: u64, states: u64, found: bool,
    });
    traits!(raft_sim::explore::Progress: Copy + Eq + Debug + Default);
    all_variants!(raft_sim::explore::Start {
        Anywhere { 0: Vec<Bug> }, Moment { 0: std::sync::Arc<Scenario>, 1: Box<World> },
    });
    traits!(raft_sim::explore::Start: Clone + Debug);
    function!(raft_sim::explore::Start::moment: (Scenario, Time, usize) -> Result<raft_sim::explore::Start, String>);
    function!(raft_sim::explore::Start::end_of: (Scenario, usize) -> Result<raft_sim::explore::Start, String>);
    function!(raft_sim::explore::Start::must_be_whole: (&raft_sim::explore::Start) -> Result<(), String>);
    all_variants!(Trial { Open, Fails { 0: std::sync::Arc<Scenario> }, Passed });
    traits!(Trial: Clone + Eq + Debug);
    function!(Trials::for_stall: (&[EditedRule]) -> Trials);
    function!(Trials::events: (&Trials) -> u64);
    function!(Trials::run: (&mut Trials, u64) -> Trial);
    function!(Trials::finish: (&mut Trials) -> Option<Scenario>);
    all_fields!(Idle { down: Vec<u64>, paused: Vec<u64> });
    traits!(Idle: Clone + Debug + Default);
    let _: &[&str] = raft_sim::explore::draw::PROMISES;
    let _: &[&str] = raft_sim::explore::draw::SETTINGS;
    function!(raft_sim::explore::draw::change: (&mut Chance, u64) -> Reconfiguration);
    function!(raft_sim::explore::draw::fault: (&mut Chance, u64, &[&str], &mut Idle) -> Action);
    function!(raft_sim::explore::draw::other_settings: (&mut Chance) -> Vec<String>);
    function!(raft_sim::explore::draw::request: (&mut Chance, u64) -> Action);
    function!(raft_sim::explore::draw::server: (u64) -> Who);
    function!(raft_sim::explore::draw::settings: (&[&str], &mut Chance) -> Vec<String>);
    function!(raft_sim::explore::stalled_run: (&[EditedRule]) -> Option<Scenario>);
    let _ = |it: Lapse| -> LemmaViolation { it };
    let _ = |it: Slip| -> BrokenLemma { it };
    let _: usize = raft_sim::foreign::world::MOST_INPUTS;
    all_fields!(ClassList { submissions: Vec<Submission>, guessed_header: Option<String> });
    traits!(ClassList: Clone + Eq + Debug + Default);
    function!(ClassList::read: (&str) -> ClassList);
    function!(ClassList::of_file: (&str, &str) -> ClassList);
    function!(ClassList::of_rows: (Vec<Vec<String>>) -> ClassList);
    all_fields!(Count { misconception: Misconception, students: usize, chosen: usize, offered: usize });
    traits!(Count: Copy + Eq + Debug);
    traits!(Results: Clone + Eq + Debug + Default);
    function!(Results::add: (&mut Results, &Exercise, &Submission));
    function!(Results::add_sheet: (&mut Results, &Exam, &Submission));
    function!(Results::misconceptions: (&Results) -> Vec<Count>);
    function!(Results::rows: (&Results) -> &[raft_sim::formats::class_list::Row]);
    function!(Results::solved: (&Results) -> usize);
    function!(Results::questions: (&Results) -> &[String]);
    function!(Results::has_explanations: (&Results) -> bool);
    function!(Results::same_run: (&Results, usize) -> Vec<String>);
    function!(Results::csv: (&Results) -> String);
    some_fields!(raft_sim::formats::class_list::Row {
        name: String, verdict: Option<raft_sim::scenario::exercise::Verdict>, best: usize, written: Written,
        marks: Option<Marks>,
    });
    traits!(raft_sim::formats::class_list::Row: Clone + Eq + Debug + Default);
    function!(raft_sim::formats::class_list::Row::word: (&raft_sim::formats::class_list::Row) -> &'static str);
    function!(raft_sim::formats::class_list::Row::reason: (&raft_sim::formats::class_list::Row) -> String);
    all_variants!(Solution { Link { 0: String }, Text { 0: String } });
    traits!(Solution: Clone + Eq + Debug);
    all_fields!(Submission { name: String, solutions: Vec<Solution>, file: String });
    traits!(Submission: Clone + Eq + Debug + Default);
    function!(raft_sim::formats::class_list::account_of: (&str) -> &str);
    function!(raft_sim::formats::class_list::is_mail: (&[u8]) -> bool);
    function!(raft_sim::formats::class_list::is_scenario: (&str) -> bool);
    function!(raft_sim::formats::class_list::is_workbook: (&[u8]) -> bool);
    function!(raft_sim::formats::class_list::of_student: (Vec<Submission>, &str) -> Vec<Submission>);
    function!(raft_sim::formats::class_list::student_of: (&str) -> &str);
    function!(raft_sim::formats::class_list::unread: (&str, &str) -> Solution);
    all_variants!(Encoding { Utf8, Utf16Le, Utf16Be, Windows1252 });
    traits!(Encoding: Copy + Eq + Debug);
    function!(raft_sim::formats::decode::decode: (&[u8]) -> (std::borrow::Cow<str>, Encoding));
    function!(raft_sim::formats::exam_files::key: (&Exam, &Sheet, &str) -> String);
    function!(raft_sim::formats::exam_files::links: (&Exam, u32, &str) -> String);
    function!(raft_sim::formats::exam_files::moodle: (&Sheet, &str) -> String);
    function!(raft_sim::formats::exam_files::proof_link: (&raft_sim::possible_logs::exam::Question) -> String);
    function!(raft_sim::formats::exam_files::sheet: (&Sheet) -> String);
    let _: [&str; _] = raft_sim::formats::export::COLOURS;
    some_fields!(Excerpt {
        from: Time, to: Time, records: Vec<raft_sim::world::event_log::Record>, left_out: usize, lanes: Intervals,
    });
    traits!(Excerpt: Clone + Debug);
    function!(Excerpt::of: (std::sync::Arc<Scenario>, Time, Option<Time>, usize) -> Option<Excerpt>);
    function!(Excerpt::world: (&Excerpt) -> &World);
    function!(Excerpt::failures: (&Excerpt) -> &[raft_sim::world::event_log::Failure]);
    function!(Excerpt::title: (&Excerpt) -> &str);
    function!(Excerpt::places: (&Excerpt) -> _);
    let _: Time = raft_sim::formats::export::FRAME;
    let _: u64 = raft_sim::formats::export::MOST_FRAMES;
    let _: usize = raft_sim::formats::export::MOST_RECORDS;
    let _: &str = raft_sim::formats::export::PATTERN;
    some_fields!(Reel { frames: u64 });
    traits!(Reel: Debug);
    function!(Reel::new: (std::sync::Arc<Scenario>, Time, Time, u64, usize) -> Reel);
    function!(Reel::next_frame: (&mut Reel) -> Option<String>);
    function!(raft_sim::formats::export::history: (&Excerpt) -> String);
    function!(raft_sim::formats::export::json: (&Excerpt) -> String);
    function!(raft_sim::formats::export::log: (&Excerpt) -> String);
    function!(raft_sim::formats::export::mermaid: (&Excerpt, bool) -> String);
    function!(raft_sim::formats::export::metrics: (&Excerpt) -> String);
    function!(raft_sim::formats::export::millis: (Time) -> String);
    function!(raft_sim::formats::export::moving: (&Excerpt, u64) -> String);
    function!(raft_sim::formats::export::plantuml: (&Excerpt, bool) -> String);
    function!(raft_sim::formats::export::report: (std::sync::Arc<Scenario>, Option<Time>, usize) -> String);
    function!(raft_sim::formats::export::ring: (&Excerpt) -> String);
    function!(raft_sim::formats::export::shiviz: (&Excerpt) -> String);
    function!(raft_sim::formats::export::space_time: (&Excerpt) -> String);
    function!(raft_sim::formats::export::transcript: (&Excerpt, bool) -> String);
    function!(raft_sim::formats::export::transcript_line: (&raft_sim::world::event_log::Record, bool) -> Option<String>);
    function!(raft_sim::formats::export::transcript_line_at: (&[raft_sim::world::event_log::Record], usize, bool) -> Option<String>);
    all_fields!(raft_sim::formats::foreign_traces::Cause { leader: String, term: Option<u64>, line: Odd });
    traits!(raft_sim::formats::foreign_traces::Cause: Clone + Eq + Debug);
    all_variants!(Certainty { Certain, IfComplete { 0: Text }, Unclear { 0: Text } });
    traits!(Certainty: Clone + Eq + Debug);
    function!(Certainty::is_violation: (&Certainty) -> bool);
    function!(Certainty::text: (&Certainty) -> Option<Text>);
    all_variants!(raft_sim::formats::foreign_traces::Change {
        Term { 0: Term }, Votes { 0: Term, 1: ServerId }, Leads { 0: Term }, Stores { 0: Position, 1: Payload },
        Truncates { 0: raft_core::ids::Index }, Commits { 0: raft_core::ids::Index },
        Applies { 0: raft_core::ids::Index }, Snapshot { 0: Position }, Crashes, Restarts,
        Misses { 0: raft_core::ids::Index }, Begins,
    });
    traits!(raft_sim::formats::foreign_traces::Change: Clone + Eq + Debug);
    all_fields!(Clock { correction: i64, uncertainty: Option<i64> });
    traits!(Clock: Copy + Eq + Default + Debug);
    all_fields!(raft_sim::formats::foreign_traces::Failure { line: u64, text: String, raft: String });
    traits!(raft_sim::formats::foreign_traces::Failure: Clone + Eq + Debug);
    all_fields!(Finding {
        line: u64, earlier: Option<u64>, rule: raft_sim::formats::foreign_traces::Rule, text: String, sentence: Text,
        certainty: Certainty,
    });
    traits!(Finding: Clone + Eq + Debug);
    all_variants!(Format { Lines, Dslogs, Text, Etcd, EtcdServer, Hashicorp, Nats, Maelstrom });
    traits!(Format: Copy + Ord + Debug);
    let _: [(Format, &'static str); _] = Format::ALL;
    function!(Format::find: (&str) -> Option<Format>);
    function!(Format::name: (Format) -> &'static str);
    function!(Format::of: (&str) -> Option<Format>);
    some_fields!(Journal {
        messages: Vec<raft_sim::formats::foreign_traces::Message>,
        failure: Option<raft_sim::formats::foreign_traces::Failure>,
    });
    traits!(Journal: Clone + Eq + Debug + Default);
    function!(Journal::time: (&Journal, u64) -> Time);
    function!(Journal::end: (&Journal) -> Time);
    all_fields!(LeaderInterval {
        term: Option<u64>, leader: String, from: raft_sim::formats::foreign_traces::Moment, line: u64,
        lost: Option<(raft_sim::formats::foreign_traces::Moment, raft_sim::formats::foreign_traces::Loss)>,
        without: Option<u64>,
    });
    traits!(LeaderInterval: Clone + Eq + Debug);
    all_fields!(Leadership {
        group: Option<String>, servers: Vec<String>, leaders: Vec<LeaderInterval>, odd: Option<Odd>,
        ends: raft_sim::formats::foreign_traces::Moment,
    });
    traits!(Leadership: Clone + Eq + Debug);
    function!(Leadership::without_leader: (&Leadership) -> (u64, usize));
    all_variants!(raft_sim::formats::foreign_traces::Loss { Stopped, Slow, Network, Unknown });
    traits!(raft_sim::formats::foreign_traces::Loss: Copy + Eq + Debug);
    let _: usize = raft_sim::formats::foreign_traces::MOST_BYTES;
    let _: usize = raft_sim::formats::foreign_traces::MOST_LINE;
    let _: u64 = raft_sim::formats::foreign_traces::MOST_LINES;
    let _: u64 = raft_sim::formats::foreign_traces::MOST_NUMBER;
    let _: usize = raft_sim::formats::foreign_traces::MOST_SERVERS;
    all_fields!(raft_sim::formats::foreign_traces::Message {
        from: ServerId, to: ServerId, kind: String, sent: Time, arrived: Option<Time>,
    });
    traits!(raft_sim::formats::foreign_traces::Message: Clone + Eq + Debug);
    all_fields!(raft_sim::formats::foreign_traces::Moment { 0: i64 });
    traits!(raft_sim::formats::foreign_traces::Moment: Copy + Ord + Hash + Default + Debug + Display);
    all_fields!(Odd { at: raft_sim::formats::foreign_traces::Moment, line: u64, meaning: Text });
    traits!(Odd: Clone + Eq + Debug);
    function!(Reading::new: (String, Option<Format>) -> Result<Reading<String>, TraceError>);
    function!(Reading::of_files: (Vec<(String, String)>, Option<Format>) -> Result<Reading<String>, TraceError>);
    function!(Reading::to_replay: (Reading<String>) -> Reading<String>);
    function!(Reading::of_server: (Reading<String>, &str) -> Reading<String>);
    function!(Reading::progress: (&Reading<String>) -> u64);
    function!(Reading::go_on: (&mut Reading<String>, u64) -> Result<bool, TraceError>);
    function!(Reading::end: (Reading<String>) -> Result<(raft_sim::formats::foreign_traces::Report, Replay), TraceError>);
    traits!(Replay: Clone + Debug + Default);
    function!(Replay::journal: (&Replay) -> &Journal);
    function!(Replay::steps: (&Replay) -> &[raft_sim::formats::foreign_traces::Step]);
    function!(Replay::servers: (&Replay) -> _);
    function!(Replay::name: (&Replay, ServerId) -> &str);
    function!(Replay::up_to: (&Replay, u64) -> usize);
    function!(Replay::after: (&Replay, usize) -> std::collections::BTreeMap<ServerId, raft_sim::formats::foreign_traces::Server>);
    function!(Replay::said: (&Replay, &raft_sim::formats::foreign_traces::Step) -> String);
    function!(Replay::sentence: (&Replay, &raft_sim::formats::foreign_traces::Step) -> Text);
    some_fields!(raft_sim::formats::foreign_traces::Report {
        format: Format, lines: u64, passed: u64, events: u64, servers: usize, clusters: usize, term: u64,
        leaders: usize, commit: u64, findings: Vec<Finding>, unclear: Vec<Finding>, more: bool,
        failure: Option<raft_sim::formats::foreign_traces::Failure>, notes: Vec<Text>, files: Vec<String>,
        clocks: Vec<Clock>, leadership: Vec<Leadership>, causes: Vec<raft_sim::formats::foreign_traces::Cause>,
    });
    traits!(raft_sim::formats::foreign_traces::Report: Clone + Eq + Debug);
    function!(raft_sim::formats::foreign_traces::Report::place: (&raft_sim::formats::foreign_traces::Report, u64) -> (usize, u64));
    function!(raft_sim::formats::foreign_traces::Report::all: (&raft_sim::formats::foreign_traces::Report) -> _);
    all_variants!(raft_sim::formats::foreign_traces::Rule {
        SafetyProperty { 0: SafetyProperty }, OneVote, TermGrows, CommitGrows, NoGaps,
    });
    traits!(raft_sim::formats::foreign_traces::Rule: Copy + Ord + Debug);
    function!(raft_sim::formats::foreign_traces::Rule::name: (raft_sim::formats::foreign_traces::Rule) -> &'static str);
    function!(raft_sim::formats::foreign_traces::Rule::section: (raft_sim::formats::foreign_traces::Rule) -> &'static str);
    some_fields!(raft_sim::formats::foreign_traces::Server {
        up: bool, term: Term, vote: Option<ServerId>, leads: Option<Term>, log: Log, commit: raft_core::ids::Index,
        applied: raft_core::ids::Index,
    });
    traits!(raft_sim::formats::foreign_traces::Server: Clone + Eq + Debug + Default);
    function!(raft_sim::formats::foreign_traces::Server::is_new: (&raft_sim::formats::foreign_traces::Server) -> bool);
    function!(raft_sim::formats::foreign_traces::Server::is_leader: (&raft_sim::formats::foreign_traces::Server) -> bool);
    all_fields!(raft_sim::formats::foreign_traces::Step {
        line: u64, server: ServerId, change: raft_sim::formats::foreign_traces::Change,
    });
    traits!(raft_sim::formats::foreign_traces::Step: Clone + Eq + Debug);
    all_fields!(TraceError { line: u64, what: String, file: usize });
    traits!(TraceError: Clone + Eq + Debug + Display + std::error::Error);
    function!(raft_sim::formats::foreign_traces::check: (&str, Option<Format>) -> Result<raft_sim::formats::foreign_traces::Report, TraceError>);
    function!(raft_sim::formats::foreign_traces::rerun: (&Leadership, Format) -> Option<Scenario>);
    function!(raft_sim::formats::foreign_traces::value: (&Payload) -> String);
    function!(raft_sim::formats::foreign_traces::write: (std::sync::Arc<Scenario>, Option<Time>, usize) -> String);
    all_variants!(BadSrc { Scheme, Credentials, TooLong, Character });
    traits!(BadSrc: Copy + Eq + Hash + Debug);
    all_fields!(raft_sim::formats::share_link::Found { start: usize, end: usize, link: String });
    traits!(raft_sim::formats::share_link::Found: Clone + Eq + Debug);
    all_fields!(Link { source: Source, view: raft_sim::formats::share_link::View });
    traits!(Link: Clone + Eq + Debug);
    function!(Link::fragment: (&Link) -> String);
    all_variants!(LinkError {
        Empty, Unknown { 0: String }, TooLong, Version { 0: String }, Cut, Corrupt, TooBig,
        View { name: String, found: String }, Demo { 0: String }, Src { 0: BadSrc }, Scenario { 0: ParseError },
    });
    traits!(LinkError: Clone + Eq + Hash + Debug + Display + std::error::Error);
    function!(LinkError::text: (&LinkError) -> Text);
    let _: usize = raft_sim::formats::share_link::MAX_LINK;
    let _: usize = raft_sim::formats::share_link::MAX_SRC;
    all_variants!(Source { Scenario { 0: Box<Scenario>, 1: Lines }, Demo { 0: String }, Src { 0: String } });
    traits!(Source: Clone + Eq + Debug);
    all_fields!(raft_sim::formats::share_link::View {
        at: Option<Time>, event: Option<u64>, digest: Option<u64>, seed: Option<u64>, servers: Option<u32>,
        select: Option<ServerId>, speed: Option<Speed>, compare: Option<Contrast>,
    });
    traits!(raft_sim::formats::share_link::View: Copy + Eq + Hash + Debug + Default + Display);
    function!(raft_sim::formats::share_link::View::apply: (&raft_sim::formats::share_link::View, Scenario) -> Result<Scenario, ParseError>);
    function!(raft_sim::formats::share_link::all_links: (&str) -> Vec<String>);
    function!(raft_sim::formats::share_link::check_src: (&str) -> Result<(), BadSrc>);
    function!(raft_sim::formats::share_link::decode: (&str) -> Result<Link, LinkError>);
    function!(raft_sim::formats::share_link::encode: (&Scenario, &raft_sim::formats::share_link::View) -> String);
    function!(raft_sim::formats::share_link::encode_text: (&str, &raft_sim::formats::share_link::View) -> String);
    function!(raft_sim::formats::share_link::find_link: (&str) -> Option<raft_sim::formats::share_link::Found>);
    function!(raft_sim::formats::share_link::only_link: (&str) -> Option<String>);
    all_fields!(ConfigState { voters: Vec<String>, old: Vec<String>, learners: Vec<String> });
    traits!(ConfigState: serde::Serialize + Clone + Eq + Debug);
    all_fields!(ServerState {
        id: String, role: &'static str, term: u64, vote: Option<String>, commit: u64, applied: u64, log: Vec<u64>,
        up: bool, clock: u32, config: Option<ConfigState>,
    });
    traits!(ServerState: serde::Serialize + Clone + Eq + Debug);
    all_fields!(raft_sim::formats::state::State {
        t: u64, playing: bool, digest: String, servers: Vec<ServerState>, in_flight: usize, violations: Vec<String>,
        warning: Option<WarningState>,
    });
    traits!(raft_sim::formats::state::State: serde::Serialize + Clone + Eq + Debug);
    function!(raft_sim::formats::state::State::of: (&World, bool) -> raft_sim::formats::state::State);
    all_fields!(WarningState { what: &'static str, since: u64, connected: Vec<String>, text: String });
    traits!(WarningState: serde::Serialize + Clone + Eq + Debug);
    let _ = |it: Lanes| -> Intervals { it };
    let _ = |it: Standstill| -> Stall { it };
    all_fields!(Column {
        committed: u32, messages: u32, traffic: u64, in_flight: u32, queue: Time, wishes: u32,
        servers: Vec<ServerColumn>,
    });
    traits!(Column: Clone + Eq + Hash + Debug + Default);
    all_fields!(ColumnReport {
        at: u64, committed: u32, messages: u32, traffic: u64, in_flight: u32, queue: u64, wishes: u32,
        entries: Vec<u32>, bytes: Vec<u64>, lag: Vec<u32>, writes: Vec<u32>, inbox: Vec<u32>,
    });
    traits!(ColumnReport: serde::Serialize + Clone + Eq + Debug);
    all_fields!(raft_sim::metrics::Counted { sent: u64, bytes: u64, lost: u64 });
    traits!(raft_sim::metrics::Counted: Copy + Eq + Hash + Debug + Default);
    all_fields!(ElectionCost {
        election_messages: u64, entries_in_votes: u64, entries_sent_again: u64, steady_commit_p50: Option<u64>,
        failed_elections: u64,
    });
    traits!(ElectionCost: serde::Serialize + Copy + Eq + Debug + Default);
    traits!(Histogram: Clone + Eq + Hash + Debug + Default);
    function!(Histogram::count: (&Histogram) -> u64);
    function!(Histogram::sum: (&Histogram) -> Time);
    function!(Histogram::mean: (&Histogram) -> Time);
    function!(Histogram::least: (&Histogram) -> Time);
    function!(Histogram::most: (&Histogram) -> Time);
    function!(Histogram::quantile: (&Histogram, u64) -> Time);
    function!(Histogram::steps: (&Histogram) -> _);
    all_fields!(MessageReport { kind: String, sent: u64, bytes: u64, lost: u64 });
    traits!(MessageReport: serde::Serialize + Clone + Eq + Debug);
    traits!(Metrics: Clone + Eq + Hash + Debug);
    function!(Metrics::election_cost: (&Metrics) -> ElectionCost);
    function!(Metrics::since: (&Metrics) -> Time);
    function!(Metrics::elections: (&Metrics) -> &Histogram);
    function!(Metrics::campaigns: (&Metrics) -> u64);
    function!(Metrics::heartbeat_ways: (&Metrics) -> &Histogram);
    function!(Metrics::missed_heartbeats: (&Metrics, Time) -> u64);
    function!(Metrics::commits: (&Metrics) -> &Histogram);
    function!(Metrics::answers: (&Metrics) -> &Histogram);
    function!(Metrics::series: (&Metrics) -> &Series);
    function!(Metrics::spans: (&Metrics, Time) -> _);
    function!(Metrics::leaderless: (&Metrics, Time) -> Time);
    function!(Metrics::longest_leaderless: (&Metrics, Time) -> Time);
    function!(Metrics::refused_load: (&Metrics) -> u64);
    function!(Metrics::messages: (&Metrics) -> _);
    all_fields!(raft_sim::metrics::Report {
        from: u64, to: u64, campaigns: u64, elections: Shape, leaderless: u64, leaderless_spans: Vec<(u64, u64)>,
        commits: Shape, load_taken: u64, load_refused: u64, answers: Shape, heartbeat_ways: Shape, silences: Shape,
        missed_heartbeats: u64, servers: Vec<ServerReport>, messages: Vec<MessageReport>, width: u64,
        series: Vec<ColumnReport>,
    });
    traits!(raft_sim::metrics::Report: serde::Serialize + Clone + Eq + Debug);
    function!(raft_sim::metrics::Report::csv: (&raft_sim::metrics::Report) -> String);
    function!(raft_sim::metrics::Report::distributions: (&raft_sim::metrics::Report) -> [(&'static str, &Shape); 5]);
    function!(raft_sim::metrics::Report::of: (&World) -> raft_sim::metrics::Report);
    traits!(Series: Clone + Eq + Hash + Debug);
    function!(Series::since: (&Series) -> Time);
    function!(Series::width: (&Series) -> Time);
    function!(Series::columns: (&Series) -> _);
    all_fields!(ServerColumn { entries: u32, bytes: u64, lag: u32, writes: u32, inbox: u32 });
    traits!(ServerColumn: Copy + Eq + Hash + Debug + Default);
    all_fields!(ServerReport {
        id: String, entries: u64, bytes: u64, entries_per_second: u64, bytes_per_second: u64, lag: u32, most_lag: u32,
        missed_heartbeats: u64,
    });
    traits!(ServerReport: serde::Serialize + Clone + Eq + Debug);
    all_fields!(Shape {
        count: u64, min: u64, mean: u64, p50: u64, p90: u64, p99: u64, max: u64, histogram: Vec<(u64, u64, u32)>,
    });
    traits!(Shape: serde::Serialize + Clone + Eq + Debug);
    let _: [raft_sim::metrics::seeds::Measure; _] = raft_sim::metrics::seeds::MEASURES;
    let _: u64 = raft_sim::metrics::seeds::MOST_EVENTS;
    all_fields!(raft_sim::metrics::seeds::Measure {
        name: &'static str, title: &'static str, unit: raft_sim::metrics::seeds::Unit, of: fn(&Sample) -> Option<u64>,
    });
    traits!(raft_sim::metrics::seeds::Measure: Debug);
    let _: [raft_sim::metrics::seeds::Measure; _] = raft_sim::metrics::seeds::OF_PROTOCOLS;
    traits!(Plan: Clone + Debug);
    function!(Plan::new: (Parsed, Time, Option<Time>) -> Plan);
    function!(Plan::with_protocol: (&Plan, Protocol) -> Result<Plan, ParseError>);
    function!(Plan::scenario: (&Plan) -> &Scenario);
    function!(Plan::summary: (&Plan, &[Sample]) -> raft_sim::metrics::seeds::Summary);
    function!(Plan::of_seed: (&Plan, u64) -> Scenario);
    function!(Plan::sample: (&Plan, u64) -> Sample);
    all_fields!(raft_sim::metrics::seeds::Problem { kind: ProblemKind, line: Option<u32>, at: u64, text: Text });
    traits!(raft_sim::metrics::seeds::Problem: serde::Serialize + Clone + Eq + Debug);
    all_variants!(ProblemKind { Step, Expectation, Late, Length });
    traits!(ProblemKind: serde::Serialize + Copy + Ord + Debug);
    function!(ProblemKind::name: (ProblemKind) -> &'static str);
    all_fields!(Ranked { value: u64, seed: u64 });
    traits!(Ranked: serde::Serialize + Copy + Ord + Debug);
    all_fields!(Sample {
        seed: u64, from: u64, to: u64, leaderless: u64, longest_leaderless: u64, leader_changes: u64,
        commit_p50: Option<u64>, commit_p99: Option<u64>, answer_p99: Option<u64>, failed_writes: u64, open_writes: u64,
        elections: ElectionCost, violations: Vec<SafetyProperty>, problems: Vec<raft_sim::metrics::seeds::Problem>,
    });
    traits!(Sample: serde::Serialize + Clone + Eq + Debug);
    function!(Sample::of: (&World) -> Sample);
    traits!(Samples: Debug);
    function!(Samples::new: (Plan, std::ops::Range<u64>) -> Samples);
    function!(Samples::plan: (&Samples) -> &Plan);
    function!(Samples::found: (&Samples) -> &[Sample]);
    function!(Samples::go: (&mut Samples, usize) -> bool);
    all_fields!(Spread {
        metric: &'static str, runs: usize, above_zero: usize, min: Ranked, p50: Ranked, p90: Ranked, p99: Ranked,
        max: Ranked,
    });
    traits!(Spread: serde::Serialize + Clone + Eq + Debug);
    function!(Spread::of: (&raft_sim::metrics::seeds::Measure, &[Sample]) -> Option<Spread>);
    function!(Spread::worst: (&Spread) -> Option<Ranked>);
    function!(Spread::quantiles: (&Spread) -> [Ranked; 4]);
    all_fields!(raft_sim::metrics::seeds::Summary {
        runs: usize, metrics: Vec<Spread>, violations: Vec<SummedViolation>, problems: Vec<SummedProblem>,
    });
    traits!(raft_sim::metrics::seeds::Summary: serde::Serialize + Clone + Eq + Debug);
    function!(raft_sim::metrics::seeds::Summary::of: (&Scenario, &[Sample]) -> raft_sim::metrics::seeds::Summary);
    function!(raft_sim::metrics::seeds::Summary::is_well: (&raft_sim::metrics::seeds::Summary) -> bool);
    all_fields!(SummedProblem { runs: usize, seed: u64, first: raft_sim::metrics::seeds::Problem });
    traits!(SummedProblem: serde::Serialize + Clone + Eq + Debug);
    function!(SummedProblem::sentence: (&SummedProblem, usize) -> Text);
    all_fields!(SummedViolation {
        property: SafetyProperty, name: &'static str, is_expected: bool, runs: usize, seed: u64,
    });
    traits!(SummedViolation: serde::Serialize + Clone + Eq + Debug);
    function!(SummedViolation::sentence: (&SummedViolation, usize) -> Text);
    all_variants!(raft_sim::metrics::seeds::Unit { Time, Count });
    traits!(raft_sim::metrics::seeds::Unit: Copy + Eq + Debug);
    all_fields!(Candidate { server: ServerId, voters: Vec<ServerId>, can_win: bool });
    traits!(Candidate: Clone + Eq + Debug);
    function!(Candidate::text: (&Candidate) -> Text);
    all_fields!(Cell { server: ServerId, index: raft_core::ids::Index });
    traits!(Cell: Copy + Eq + Debug);
    all_variants!(Committed { Yes, Maybe, No });
    traits!(Committed: Copy + Eq + Debug);
    function!(Committed::name: (Committed) -> &'static str);
    all_fields!(Contradiction { text: Text, cells: [Cell; 2] });
    traits!(Contradiction: Clone + Eq + Debug);
    function!(Contradiction::at_start: (Contradiction) -> Text);
    all_fields!(Fate { at: Position, servers: Vec<ServerId>, committed: Committed, lost_if_wins: Option<ServerId> });
    traits!(Fate: Clone + Eq + Debug);
    all_fields!(Logs { servers: Vec<ServerLog>, no_op: bool, confirmed: Vec<Position> });
    traits!(Logs: Clone + Eq + Debug + Default);
    function!(Logs::outlook: (&Logs) -> Outlook);
    function!(Logs::read_entry: (&Logs, &str) -> Result<Position, String>);
    function!(Logs::link: (&Logs) -> String);
    function!(Logs::from_link: (&str) -> Option<Logs>);
    function!(Logs::start: (&Logs) -> String);
    function!(Logs::of_start: (&Scenario) -> Option<Logs>);
    function!(Logs::with_no_op: (Logs, bool) -> Logs);
    function!(Logs::run: (&Logs) -> Result<Origin, Contradiction>);
    let _: usize = raft_sim::possible_logs::MOST_ENTRIES;
    let _: usize = raft_sim::possible_logs::MOST_SERVERS;
    let _: u64 = raft_sim::possible_logs::MOST_TERMS;
    all_fields!(Origin { leaders: Vec<(Term, ServerId)>, scenario: String });
    traits!(Origin: Clone + Eq + Debug);
    all_fields!(Outlook { candidates: Vec<Candidate>, entries: Vec<Fate> });
    traits!(Outlook: Clone + Eq + Debug);
    function!(Outlook::loss: (&Outlook, &Fate) -> Text);
    all_fields!(ReadError { place: usize, word: String, text: String });
    traits!(ReadError: Clone + Eq + Debug + Display + std::error::Error);
    all_fields!(ServerLog {
        server: ServerId, log: Vec<Term>, term: Option<Term>, vote: Option<ServerId>, commit: raft_core::ids::Index,
    });
    traits!(ServerLog: Clone + Eq + Debug);
    all_fields!(Choice { text: String, mistakes: Vec<Misconception> });
    traits!(Choice: Clone + Eq + Debug);
    let _: &str = raft_sim::possible_logs::exam::EXAM_LINK;
    all_fields!(Exam { kind: raft_sim::possible_logs::exam::Kind, level: Level, count: u32, seed: u32 });
    traits!(Exam: Copy + Eq + Debug);
    function!(Exam::link: (&Exam) -> String);
    function!(Exam::read: (&str) -> Result<Exam, String>);
    function!(Exam::sheet: (&Exam, u32) -> Sheet);
    function!(Exam::grade: (&Exam, &str) -> Result<Marks, String>);
    all_variants!(raft_sim::possible_logs::exam::Kind { Mixed, Possible, Winner, Safe, Reply });
    traits!(raft_sim::possible_logs::exam::Kind: Copy + Eq + Debug);
    let _: [raft_sim::possible_logs::exam::Kind; _] = raft_sim::possible_logs::exam::Kind::ALL;
    let _: [&str; _] = raft_sim::possible_logs::exam::Kind::NAMES;
    all_variants!(Level { Easy, Medium, Hard });
    traits!(Level: Copy + Eq + Debug);
    let _: [Level; _] = Level::ALL;
    let _: [&str; _] = Level::NAMES;
    let _: u32 = raft_sim::possible_logs::exam::MOST_QUESTIONS;
    let _: u32 = raft_sim::possible_logs::exam::MOST_STUDENTS;
    all_fields!(Marks { sheet: Sheet, points: usize, chosen: [usize; 22], offered: [usize; 22] });
    traits!(Marks: Clone + Eq + Debug + Display);
    function!(Marks::misconceptions: (&Marks) -> _);
    some_variants!(Misconception {
        TermsDecrease, NoTermSkipped, LogsNeverConflict, TwoLeaders, AnyLogWins, LongerLogWins, LastTermOnly,
        NewestLogWins, EqualLogLoses, RunningMajority, MajorityIsSafe, SafeOnAll, VotesTwice, VoteStays, OldTermCounts,
        KeepsTerm, EchoesTerm, IndexOnly, HeartbeatUnchecked, AlwaysTruncates, KeepsTail, NeverDeletes,
    });
    traits!(Misconception: Copy + Eq + Debug);
    let _: [Misconception; _] = Misconception::ALL;
    function!(Misconception::name: (Misconception) -> &'static str);
    function!(Misconception::belief: (Misconception) -> &'static str);
    all_fields!(raft_sim::possible_logs::exam::Question {
        logs: Logs, text: String, choices: Vec<Choice>, reason: String, proof: Option<String>,
    });
    traits!(raft_sim::possible_logs::exam::Question: Clone + Eq + Debug);
    function!(raft_sim::possible_logs::exam::Question::right: (&raft_sim::possible_logs::exam::Question) -> usize);
    function!(raft_sim::possible_logs::exam::Question::columns: (&raft_sim::possible_logs::exam::Question) -> usize);
    let _: &str = raft_sim::possible_logs::exam::RULES;
    let _: &str = raft_sim::possible_logs::exam::SHEET_LINK;
    some_fields!(Sheet { student: u32, answers: Vec<Option<usize>> });
    traits!(Sheet: Clone + Eq + Debug);
    function!(Sheet::link: (&Sheet) -> String);
    function!(Sheet::read: (&str) -> Result<Sheet, String>);
    function!(Sheet::form: (&Sheet) -> String);
    function!(Sheet::questions: (&Sheet) -> Vec<raft_sim::possible_logs::exam::Question>);
    function!(Sheet::name: (&Sheet) -> String);
    function!(Sheet::answered: (&Sheet) -> usize);
    function!(raft_sim::possible_logs::exam::letter: (usize) -> char);
    all_fields!(raft_sim::programs::Record { at: Time, what: raft_sim::programs::What });
    traits!(raft_sim::programs::Record: Clone + Eq + Debug);
    all_fields!(Refusal { place: Option<(usize, Option<usize>)>, reason: String });
    traits!(Refusal: Clone + Eq + Debug);
    all_variants!(raft_sim::programs::What {
        Step { server: ServerId, input: raft_sim::programs::contract::Input, answer: Option<raft_sim::programs::contract::Answer> },
        Act { 0: String }, Client { 0: String },
        Sends { flight: u64, from: ServerId, to: ServerId, body: std::sync::Arc<str> }, Arrives { 0: u64 },
        Crashes { 0: ServerId },
    });
    traits!(raft_sim::programs::What: Clone + Eq + Debug);
    function!(raft_sim::programs::What::is_of_picture: (&raft_sim::programs::What) -> bool);
    traits!(raft_sim::programs::answers::Answers: Clone + Default + Eq + Hash + Debug);
    function!(raft_sim::programs::answers::Answers::none: () -> raft_sim::programs::answers::Answers);
    function!(raft_sim::programs::answers::Answers::are_needed: (&raft_sim::programs::answers::Answers) -> bool);
    traits!(History: Copy + Ord + Hash + Debug + Default);
    some_fields!(raft_sim::programs::answers::Question {
        server: ServerId, input: raft_sim::programs::contract::Input,
    });
    traits!(raft_sim::programs::answers::Question: Clone + Eq + Hash + Debug);
    let _ = |it: raft_sim::programs::answers::Reply| -> Result<raft_sim::programs::contract::Answer, raft_sim::programs::contract::Fault> { it };
    all_variants!(raft_sim::programs::checks::Problem {
        Program { server: ServerId, fault: raft_sim::programs::contract::Fault },
        TwoLeaders { term: Term, first: ServerId, second: ServerId },
        TermDecreased { server: ServerId, from: Term, to: Term },
        VoteChanged { server: ServerId, term: Term, from: ServerId, to: Option<ServerId> },
        VoteKept { server: ServerId, term: Term, vote: ServerId, of: Term },
        TimerReset { server: ServerId, term: Term, candidate: ServerId, vote: ServerId },
        LogsDiffer { server: ServerId, index: raft_core::ids::Index, term: Term, before: (Term, Term), leader: Option<(ServerId, Term)> },
        VoteForOldLog { server: ServerId, term: Term, candidate: ServerId, ours: Position, theirs: Position },
        NotElected { server: ServerId, term: Term, votes: usize, need: usize },
        NotCommitted { server: ServerId, index: raft_core::ids::Index, term: Term, copies: usize, need: usize, cause: Option<Unchecked> },
        AppliedDifferently { server: ServerId, expected: (raft_core::ids::Index, std::sync::Arc<str>), found: (raft_core::ids::Index, std::sync::Arc<str>) },
        AppliedAgain { server: ServerId, index: raft_core::ids::Index, applied: raft_core::ids::Index },
        RemovedApplied { server: ServerId, last: raft_core::ids::Index, applied: raft_core::ids::Index, lacks_first: bool },
        Skipped { server: ServerId, index: raft_core::ids::Index, skipped: raft_core::ids::Index },
        NotRestored { server: ServerId, snapshot: raft_core::ids::Index },
        RestoredOld { server: ServerId, index: raft_core::ids::Index, applied: raft_core::ids::Index },
        UnknownCommand { server: ServerId, command: std::sync::Arc<str> },
        UnknownSnapshot { server: ServerId, index: raft_core::ids::Index }, NotLinearizable { 0: Vec<Asked> },
        Storm { 0: Storm }, Endless { inputs: usize, server: ServerId, last: String },
        Expected { condition: String, found: String }, OtherLeader { server: ServerId, leader: ServerId },
        Impossible { action: String, reason: String },
    });
    traits!(raft_sim::programs::checks::Problem: Clone + Eq + Hash + Debug + Display);
    function!(raft_sim::programs::checks::Problem::is_of_scenario: (&raft_sim::programs::checks::Problem) -> bool);
    function!(raft_sim::programs::checks::Problem::kind: (&raft_sim::programs::checks::Problem) -> &'static str);
    all_variants!(Unchecked {
        OfLeader { leader: ServerId, message: String, theirs: Option<Term> },
        OfFollower { from: ServerId, message: String },
    });
    traits!(Unchecked: Clone + Eq + Hash + Debug + Display);
    all_fields!(raft_sim::programs::contract::Answer {
        effects: Vec<raft_sim::programs::contract::Effect>, report: raft_sim::programs::contract::Report,
        note: Option<std::sync::Arc<str>>, supports: Vec<Feature>,
    });
    traits!(raft_sim::programs::contract::Answer: Clone + Eq + Hash + Debug + Default);
    all_variants!(raft_sim::programs::contract::Effect {
        Send { to: ServerId, kind: Option<MessageKind>, body: std::sync::Arc<str> },
        SetTimer { timer: std::sync::Arc<str>, after: std::ops::Range<Time> }, StopTimer { 0: std::sync::Arc<str> },
        Write { id: Option<u64>, data: Vec<(std::sync::Arc<str>, Option<std::sync::Arc<str>>)> },
        Apply { index: raft_core::ids::Index, command: std::sync::Arc<str> },
        Restore { index: raft_core::ids::Index, data: std::sync::Arc<str> }, Answer { 0: u64 },
        Reject { id: u64, leader: Option<ServerId> },
    });
    traits!(raft_sim::programs::contract::Effect: Clone + Eq + Hash + Debug);
    all_fields!(raft_sim::programs::contract::Fault { kind: &'static str, text: String });
    traits!(raft_sim::programs::contract::Fault: Clone + Eq + Hash + Debug);
    all_variants!(Feature { Read, Change, Snapshot, Restart });
    traits!(Feature: Copy + Ord + Hash + Debug);
    let _: [(Feature, &str); _] = Feature::ALL;
    function!(Feature::name: (Feature) -> &'static str);
    all_variants!(raft_sim::programs::contract::Input {
        Start { 0: raft_sim::programs::contract::Start }, Message { from: ServerId, body: std::sync::Arc<str> },
        Timer { 0: std::sync::Arc<str> }, Written { 0: u64 }, Command { id: u64, command: std::sync::Arc<str> },
        Read { id: u64 }, Change { id: u64, voters: Vec<ServerId> },
        Snapshot { index: raft_core::ids::Index, data: std::sync::Arc<str> },
    });
    traits!(raft_sim::programs::contract::Input: Clone + Eq + Hash + Debug);
    function!(raft_sim::programs::contract::Input::in_words: (&raft_sim::programs::contract::Input) -> String);
    all_fields!(raft_sim::programs::contract::Report {
        role: Option<RoleName>, term: Option<Term>, vote: Option<Option<ServerId>>, log: Option<Terms>,
    });
    traits!(raft_sim::programs::contract::Report: Clone + Eq + Hash + Debug + Default);
    function!(raft_sim::programs::contract::Report::update: (&mut raft_sim::programs::contract::Report, &raft_sim::programs::contract::Report));
    all_fields!(raft_sim::programs::contract::Start {
        server: ServerId, voters: Vec<ServerId>, disk: Vec<(std::sync::Arc<str>, std::sync::Arc<str>)>,
        election_timeout: std::ops::Range<Time>, heartbeat: Time,
    });
    traits!(raft_sim::programs::contract::Start: Clone + Eq + Hash + Debug);
    all_fields!(Terms { first: raft_core::ids::Index, terms: Vec<Term> });
    traits!(Terms: Clone + Eq + Hash + Debug);
    function!(Terms::term: (&Terms, raft_core::ids::Index) -> Option<Term>);
    function!(raft_sim::programs::contract::kind: (&str) -> String);
    function!(raft_sim::programs::contract::type_of: (&str) -> Option<String>);
    function!(raft_sim::programs::expected::expected: (&raft_sim::programs::checks::Problem) -> Option<Text>);
    all_fields!(Answered { played: Played, answers: Vec<String> });
    traits!(Answered: Clone + Debug);
    function!(Answered::fails: (&Answered) -> bool);
    function!(Answered::is_silent: (&Answered) -> bool);
    function!(Answered::recording: (&Answered) -> String);
    function!(Answered::shortened: (&Answered, &raft_sim::programs::checks::Problem, bool, &mut dyn FnMut(&Scenario) -> Answered, &dyn Fn() -> bool) -> raft_sim::programs::failure::Failure);
    all_fields!(raft_sim::programs::failure::Failure {
        run: Answered, problem: raft_sim::programs::checks::Problem, difference: Option<String>,
    });
    traits!(raft_sim::programs::failure::Failure: Clone + Debug);
    function!(raft_sim::programs::failure::difference: (&Answered, &Answered) -> Option<String>);
    let _: u32 = raft_sim::programs::protocol::VERSION;
    function!(raft_sim::programs::protocol::answer: (&str, bool) -> Result<raft_sim::programs::contract::Answer, String>);
    function!(raft_sim::programs::protocol::answer_to: (&raft_sim::programs::contract::Input, &str) -> Result<raft_sim::programs::contract::Answer, raft_sim::programs::contract::Fault>);
    function!(raft_sim::programs::protocol::line: (&raft_sim::programs::contract::Input) -> String);
    function!(raft_sim::programs::protocol::shown: (&str, usize) -> String);
    function!(raft_sim::programs::recording::first_line: (&Scenario) -> String);
    function!(raft_sim::programs::recording::read: (&str) -> Option<Played>);
    function!(raft_sim::programs::recording::shown: (Played) -> Scenario);
    function!(raft_sim::programs::recording::step_line: (Time, ServerId, &raft_sim::programs::contract::Input, Option<&str>) -> String);
    function!(raft_sim::programs::refused: (&Scenario) -> Option<Refusal>);
    all_fields!(Played {
        scenario: Scenario, problem: Option<raft_sim::programs::checks::Problem>,
        records: Vec<raft_sim::programs::Record>, steps: usize, end: Time, supports: Vec<Feature>,
    });
    traits!(Played: Clone + Debug);
    all_fields!(Until { 0: Time });
    traits!(Until: Director);
    function!(raft_sim::programs::run::play: (&Scenario, &mut dyn Programs) -> Played);
    function!(raft_sim::programs::run::play_on: (&Scenario, &mut dyn Director, &mut dyn Programs) -> Played);
    all_fields!(Faults {
        crashes: bool, partitions: bool, delays: bool, disks: bool, snapshots: bool, changes: bool, reads: bool,
        requests: bool,
    });
    traits!(Faults: Copy + Eq + Debug + Default);
    traits!(Schedule: Director);
    function!(Schedule::new: (&str, u64, Faults) -> (Scenario, Schedule));
    let _: &[Stage] = raft_sim::programs::stages::STAGES;
    some_fields!(Stage {
        name: &'static str, about: &'static str, section: &'static str, needs: &'static [Feature], faults: Faults,
    });
    function!(Stage::scenarios: (&Stage) -> _);
    function!(raft_sim::programs::stages::reference: () -> String);
    all_variants!(Repeated { Messages { 0: ServerId }, Timer { 0: std::sync::Arc<str> } });
    traits!(Repeated: Clone + Ord + Hash + Debug);
    all_fields!(Storm { server: ServerId, action: Repeated, message: String, input: String });
    traits!(Storm: Clone + Eq + Hash + Debug + Display);
    let _ = |it: Gist| -> MessageSummary { it };
    all_variants!(Class { Comment, Statement, Word, Name, Server, Number, Text, Sign, Value });
    traits!(Class: Copy + Ord + Hash + Debug);
    all_fields!(Help { word: std::ops::Range<usize>, offers: Vec<Offer>, hint: Option<String> });
    traits!(Help: Clone + Eq + Debug + Default);
    let _: usize = raft_sim::scenario::MAX_ACTIONS;
    let _: usize = raft_sim::scenario::MAX_ANSWER;
    let _: usize = raft_sim::scenario::MAX_ANSWERS;
    let _: usize = raft_sim::scenario::MAX_BYTES;
    let _: u32 = raft_sim::scenario::MAX_CLIENTS;
    let _: usize = raft_sim::scenario::MAX_CONDITIONS;
    let _: usize = raft_sim::scenario::MAX_GOALS;
    let _: usize = raft_sim::scenario::MAX_LOG;
    let _: u64 = raft_sim::scenario::MAX_NUMBER;
    let _: usize = raft_sim::scenario::MAX_SERVERS;
    let _: u32 = raft_sim::scenario::MAX_SERVER_NUMBER;
    let _: usize = raft_sim::scenario::MAX_STEPS;
    let _: usize = raft_sim::scenario::MAX_TEXT;
    let _: Time = raft_sim::scenario::MAX_TIME;
    let _: usize = raft_sim::scenario::MAX_TITLE;
    let _: usize = raft_sim::scenario::MAX_WORD;
    all_fields!(Offer { word: String, means: &'static str });
    traits!(Offer: Clone + Eq + Debug);
    all_variants!(Action {
        Timeout { 0: Who }, Heartbeat { 0: Who }, Snapshot { 0: Who }, Transfer { to: Who, via: Option<Who> },
        Reconfigure { change: Reconfiguration, via: Option<Who> }, Crash { 0: Who }, Restart { 0: Who },
        Pause { 0: Who }, Resume { 0: Who }, PauseClient { 0: ClientId }, ResumeClient { 0: ClientId },
        Clock { 0: Who, 1: Pace }, Wipe { 0: Who }, Lose { who: Who, last: u32 }, ForceNewCluster { 0: Who },
        ForgetVote { 0: Who }, Cut { from: Who, to: Who, both: bool }, Heal { 0: Heal }, Partition { 0: Vec<Vec<Who>> },
        Isolate { 0: Who }, Set { 0: Set }, Hold { 0: Select }, Release { 0: Select }, Deliver { 0: Select },
        Drop { 0: Select }, Duplicate { 0: Select }, Settle { 0: Vec<Who> },
        Request { operation: Operation, to: Option<Who>, by: Option<ClientId> }, Retry { 0: ClientId },
        Note { 0: String }, Stop { 0: String }, Ask { 0: Box<Quiz> }, Mark { 0: String },
        Expect { predicate: Predicate, within: Option<Time> },
    });
    traits!(Action: Clone + Eq + Hash + Debug);
    function!(Action::because: (String) -> Action);
    function!(Action::reason: (&Action) -> Option<&str>);
    all_fields!(raft_sim::scenario::ast::Goal { predicate: Predicate, within: Option<Time> });
    traits!(raft_sim::scenario::ast::Goal: Clone + Eq + Hash + Debug);
    all_variants!(Heal { All, Link { from: Who, to: Who, both: bool } });
    traits!(Heal: Clone + Eq + Hash + Debug);
    all_variants!(Reconfiguration {
        Become { voters: Vec<Who>, learners: Vec<Who> }, Add { 0: Who }, Remove { 0: Who }, Promote { 0: Who },
    });
    traits!(Reconfiguration: Clone + Eq + Hash + Debug);
    all_fields!(Scenario {
        title: String, about: Vec<String>, author: Option<String>, lang: Option<String>, protocol: Protocol,
        servers: Vec<ServerId>, learners: Vec<ServerId>, spares: Vec<ServerId>, sites: Vec<Site>, clients: u32,
        seed: u64, preset: Option<&'static str>, settings: Vec<Set>, bugs: Vec<Bug>, rules: Vec<EditedRule>,
        starts: Vec<raft_sim::scenario::ast::Start>, goals: Vec<raft_sim::scenario::ast::Goal>,
        rules_to_write: Vec<raft_sim::scenario::rule::table::Rule>, allow: Option<Budget>,
        steps: Vec<raft_sim::scenario::ast::Step>, programs: raft_sim::programs::answers::Answers,
    });
    traits!(Scenario: Clone + Eq + Hash + Debug + Default);
    function!(Scenario::reason: (&Scenario, &Quiz) -> Option<&str>);
    function!(Scenario::forget_texts: (&mut Scenario));
    function!(Scenario::with_protocol: (&Scenario, Protocol) -> Scenario);
    function!(Scenario::first_servers: (u32) -> Vec<ServerId>);
    function!(Scenario::expects_violation: (&Scenario, SafetyProperty) -> bool);
    all_fields!(Select {
        link: Option<(raft_sim::scenario::nodes::End, raft_sim::scenario::nodes::End)>, kind: Option<MessageKind>,
        which: Which,
    });
    traits!(Select: Clone + Eq + Hash + Debug + Display);
    all_fields!(raft_sim::scenario::ast::Start {
        server: ServerId, term: Term, vote: Option<ServerId>, log: Vec<(Term, Option<Operation>)>,
        commit: raft_core::ids::Index,
    });
    traits!(raft_sim::scenario::ast::Start: Clone + Eq + Hash + Debug);
    all_fields!(raft_sim::scenario::ast::Step { trigger: Trigger, actions: Vec<Action> });
    traits!(raft_sim::scenario::ast::Step: Clone + Eq + Hash + Debug);
    all_variants!(Trigger { At { 0: Time }, After { 0: Time }, When { predicate: Predicate, within: Option<Time> } });
    traits!(Trigger: Clone + Eq + Hash + Debug);
    all_variants!(Which { Oldest, All, Nth { 0: u32 } });
    traits!(Which: Copy + Eq + Hash + Debug);
    traits!(Budget: Copy + Eq + Hash + Debug + Default + Display);
    function!(Budget::parse: (&str) -> Result<Budget, String>);
    function!(Budget::faultless: () -> Budget);
    function!(Budget::limit: (&mut Budget, &str, u16) -> bool);
    function!(Budget::words: () -> _);
    function!(Budget::brief: (&Budget) -> String);
    function!(Budget::left: (&Budget, raft_sim::scenario::budget::Fault) -> u16);
    function!(Budget::spend: (&mut Budget, &Action) -> bool);
    all_variants!(raft_sim::scenario::budget::Fault {
        Crash, Pause, Drop, Duplicate, Partition, Clock, Change, Request, Loss, Step,
    });
    traits!(raft_sim::scenario::budget::Fault: Copy + Eq + Debug);
    function!(raft_sim::scenario::budget::Fault::counted: (raft_sim::scenario::budget::Fault, u16) -> String);
    function!(raft_sim::scenario::budget::Fault::of: (&Action) -> Option<raft_sim::scenario::budget::Fault>);
    let _: u64 = raft_sim::scenario::budget::MOST;
    traits!(Pace: Copy + Ord + Hash + Debug + Display);
    let _: Pace = Pace::TRUE;
    function!(Pace::percent: (u32) -> Option<Pace>);
    function!(Pace::as_percent: (Pace) -> u32);
    function!(Pace::parse: (&str) -> Option<Pace>);
    function!(raft_sim::scenario::complete: (&str, usize) -> Help);
    function!(raft_sim::scenario::distance: (&str, &str) -> usize);
    traits!(Scoped: Clone + Eq + Hash + Debug + Default);
    function!(Scoped::new: (&[Set]) -> Scoped);
    function!(Scoped::apply: (&mut Scoped, &Set));
    function!(Scoped::all: (&Scoped) -> &Settings);
    function!(Scoped::of_link: (&Scoped, ServerId, ServerId) -> &Settings);
    function!(Scoped::of_server: (&Scoped, ServerId) -> &Settings);
    function!(Scoped::latency: (&Scoped, ServerId, ServerId) -> std::ops::Range<Time>);
    function!(Scoped::loss_percent: (&Scoped, ServerId, ServerId) -> u32);
    function!(Scoped::duplicate_percent: (&Scoped, ServerId, ServerId) -> u32);
    function!(Scoped::bandwidth: (&Scoped, ServerId, ServerId) -> u32);
    function!(Scoped::election_timeout: (&Scoped, ServerId) -> std::ops::Range<Time>);
    function!(Scoped::heartbeat: (&Scoped, ServerId) -> Time);
    function!(Scoped::fsync: (&Scoped, ServerId) -> Time);
    function!(Scoped::snapshot_every: (&Scoped, ServerId) -> u32);
    function!(Scoped::no_op: (&Scoped) -> bool);
    function!(Scoped::network: (&Scoped) -> raft_sim::scenario::settings::Network);
    function!(Scoped::client_timeout: (&Scoped) -> Time);
    function!(Scoped::sessions: (&Scoped) -> Sessions);
    function!(Scoped::batch: (&Scoped) -> u32);
    function!(Scoped::speed: (&Scoped) -> Speed);
    all_fields!(ParseError {
        line: u32, column: u32, found: String, problem: raft_sim::scenario::error::Problem, nearest: Option<String>,
    });
    traits!(ParseError: Clone + Eq + Hash + Debug + Display + std::error::Error);
    function!(ParseError::wanted: (&ParseError) -> Option<&'static str>);
    function!(ParseError::text: (&ParseError) -> Text);
    all_variants!(raft_sim::scenario::error::Problem {
        Opening, Version, Second, Document { 0: &'static str }, Unclear { 0: Vec<String> }, TooBig,
        Forbidden { 0: char }, Unknown { 0: &'static str }, Expected { 0: &'static str },
        OneOf { 0: Vec<&'static str> }, Leftover, NextLine { 0: String }, Superfluous { 0: &'static str }, LooksBack,
        BeforeSteps, AfterHeader, Twice { 0: &'static str }, NoServer { 0: ServerId }, NoSpare { 0: ServerId },
        NoClient { 0: ClientId }, NoLink, NoScope { 0: &'static str }, Bounds { 0: &'static str, 1: u64, 2: u64 },
        Times { 0: Time, 1: Time }, TooFine, Backwards, Over { 0: Time }, TooMany { 0: &'static str, 1: usize },
        TooLong { 0: usize }, Reserved, TermOrder, TermAbove, CommitAbove { 0: usize },
        OtherProtocol { 0: &'static str },
    });
    traits!(raft_sim::scenario::error::Problem: Clone + Eq + Hash + Debug);
    all_variants!(raft_sim::scenario::exercise::Difference {
        Missing { 0: String }, Added { 0: String }, Step { 0: String },
    });
    traits!(raft_sim::scenario::exercise::Difference: Clone + Eq + Debug);
    traits!(Exercise: Clone + Eq + Debug);
    function!(Exercise::new: (Scenario) -> Option<Exercise>);
    function!(Exercise::scenario: (&Exercise) -> &Scenario);
    function!(Exercise::grade: (&Exercise, &str) -> Graded);
    function!(Exercise::grade_text: (&Exercise, &str) -> Graded);
    function!(Exercise::questions: (&Exercise) -> Vec<String>);
    function!(Exercise::judge: (&Exercise, &Scenario, &Lines) -> raft_sim::scenario::exercise::Verdict);
    all_fields!(Graded {
        author: Option<String>, verdict: raft_sim::scenario::exercise::Verdict, run: Option<String>, written: Written,
    });
    traits!(Graded: Clone + Eq + Debug);
    let _: usize = raft_sim::scenario::exercise::MOST_EVENTS;
    all_variants!(raft_sim::scenario::exercise::Verdict {
        Solved { 0: Time }, RulesRight, RuleWrong { rule: String, why: String }, Unreadable { 0: LinkError }, Elsewhere,
        Other { 0: raft_sim::scenario::exercise::Difference }, Forbidden { line: u32, action: String },
        OverBudget { line: u32, action: String, allowed: String },
        NotReached { goal: usize, of: usize, wanted: String, until: Time, found: String, failed: Option<String> },
        TooLong,
    });
    traits!(raft_sim::scenario::exercise::Verdict: Clone + Eq + Debug + Display);
    function!(raft_sim::scenario::exercise::Verdict::is_solved: (&raft_sim::scenario::exercise::Verdict) -> bool);
    function!(raft_sim::scenario::exercise::Verdict::word: (&raft_sim::scenario::exercise::Verdict) -> &'static str);
    all_fields!(Written { answers: Vec<String>, explanations: Vec<String> });
    traits!(Written: Clone + Eq + Debug + Default);
    function!(raft_sim::scenario::format::clean_text: (&str, usize) -> String);
    function!(raft_sim::scenario::format::format: (&Scenario) -> String);
    function!(raft_sim::scenario::format::format_action: (&Action) -> String);
    function!(raft_sim::scenario::format::format_predicate: (&Predicate) -> String);
    function!(raft_sim::scenario::format::format_step: (&raft_sim::scenario::ast::Step) -> String);
    let _: &str = raft_sim::scenario::grammar::SCOPE;
    function!(raft_sim::scenario::grammar::textmate: () -> String);
    function!(raft_sim::scenario::has_opening: (&str) -> bool);
    all_fields!(raft_sim::scenario::highlighting::Token { at: std::ops::Range<usize>, class: Class });
    traits!(raft_sim::scenario::highlighting::Token: Clone + Eq + Debug);
    function!(raft_sim::scenario::highlighting::tokens: (&str) -> Vec<raft_sim::scenario::highlighting::Token>);
    all_variants!(MessageKind {
        PreVote, PreVoteReply, Vote, VoteReply, Append, AppendReply, Heartbeat, Snapshot, SnapshotReply, ReadIndex,
        ReadIndexReply, HeartbeatReply, StreamOpen, Stream, StreamAck, TimeoutNow, Request, Answer,
    });
    traits!(MessageKind: Copy + Ord + Hash + Debug + From<raft_core::message::Kind> + Display);
    function!(MessageKind::like: (&str) -> MessageKind);
    function!(MessageKind::all: () -> _);
    all_variants!(raft_sim::scenario::nodes::End { Server { 0: Who }, Client { 0: ClientId } });
    traits!(raft_sim::scenario::nodes::End: Copy + Ord + Hash + Debug + Display);
    all_fields!(Site { name: String, servers: Vec<ServerId> });
    traits!(Site: Clone + Eq + Hash + Debug);
    all_variants!(Who { Server { 0: ServerId }, Leader, Follower });
    traits!(Who: Copy + Ord + Hash + Debug + Display);
    traits!(Lines: Clone + Eq + Hash + Debug + Default);
    function!(Lines::trigger: (&Lines, usize) -> u32);
    function!(Lines::action: (&Lines, usize, usize) -> u32);
    let _: usize = raft_sim::scenario::parse::MAX_MISTAKES;
    all_fields!(Parsed { scenario: Scenario, lines: Lines });
    traits!(Parsed: Clone + Eq + Debug);
    function!(raft_sim::scenario::parse::mistakes: (&str) -> Vec<ParseError>);
    function!(raft_sim::scenario::parse::parse: (&str) -> Result<Parsed, ParseError>);
    function!(raft_sim::scenario::parse::parse_condition: (&str, &Scenario) -> Result<(Predicate, Option<Time>), ParseError>);
    function!(raft_sim::scenario::parse_time: (&str) -> Option<Time>);
    all_variants!(Compare { Eq, Ne, Lt, Le, Gt, Ge });
    traits!(Compare: Copy + Ord + Hash + Debug);
    all_variants!(Field { Term, Commit, Applied });
    traits!(Field: Copy + Ord + Hash + Debug);
    all_variants!(Got { Ok, Failed, Expired, Unknown, Value { 0: std::sync::Arc<str> } });
    traits!(Got: Clone + Eq + Hash + Debug);
    all_variants!(On { All, Majority, Servers { 0: Vec<Who> } });
    traits!(On: Clone + Eq + Hash + Debug);
    all_variants!(Predicate {
        And { 0: Vec<Predicate> }, Or { 0: Vec<Predicate> }, Not { 0: Box<Predicate> },
        Is { 0: Who, 1: raft_sim::scenario::predicate::State }, SomeLeader, NoLeader, OneLeader, LeaderIs { 0: Who },
        Follows { 0: Who, 1: Who }, Number { who: Who, field: Field, compare: Compare, value: u64 },
        Vote { 0: Who, 1: Compare, 2: Option<Who> }, Votes { 0: Compare, 1: Vec<u64> },
        Log { 0: Who, 1: Compare, 2: Vec<Term> }, Last { 0: Who, 1: Compare, 2: Position },
        Config { who: Who, compare: Compare, voters: Vec<Who>, outgoing: Vec<Who> }, Joint,
        CommitOn { compare: Compare, index: raft_core::ids::Index, on: On },
        Value { who: Who, key: std::sync::Arc<str>, compare: Compare, value: std::sync::Arc<str> },
        Got { 0: ClientId, 1: Got }, Holds { 0: ClientId, 1: std::sync::Arc<str> }, Quiet, Safe, Linearizable,
        Violated { 0: SafetyProperty },
    });
    traits!(Predicate: Clone + Eq + Hash + Debug);
    function!(Predicate::and: (Predicate, Predicate) -> Predicate);
    function!(Predicate::or: (Predicate, Predicate) -> Predicate);
    function!(Predicate::looks_back: (&Predicate) -> bool);
    function!(Predicate::normal: (&Predicate) -> Predicate);
    all_variants!(raft_sim::scenario::predicate::State {
        Leader, Follower, PreCandidate, Candidate, Learner, Down, Paused,
    });
    traits!(raft_sim::scenario::predicate::State: Copy + Ord + Hash + Debug);
    all_fields!(Prediction { yes: bool, at: Time, event: u64 });
    traits!(Prediction: Copy + Eq + Debug);
    function!(raft_sim::scenario::prediction::predict: (&Run, &Predicate, usize) -> Option<Prediction>);
    let _: &[Preset] = raft_sim::scenario::presets::PRESETS;
    all_fields!(Preset {
        name: &'static str, system: &'static str, settings: &'static [&'static str], source: &'static str,
    });
    traits!(Preset: Debug);
    function!(Preset::find: (&str) -> Option<&'static Preset>);
    function!(Preset::sets: (&Preset) -> Vec<Set>);
    all_variants!(Protocol { Raft, MultiPaxos });
    traits!(Protocol: Copy + Eq + Hash + Debug + Default);
    let _: [Protocol; _] = Protocol::ALL;
    let _: [&str; _] = Protocol::NAMES;
    function!(Protocol::find: (&str) -> Option<Protocol>);
    function!(Protocol::name: (Protocol) -> &'static str);
    function!(Protocol::title: (Protocol) -> &'static str);
    function!(Protocol::of_bug: (Bug) -> Protocol);
    function!(Protocol::refuses_setting: (Protocol, &raft_sim::scenario::settings::Change) -> Option<&'static str>);
    function!(Protocol::refuses: (Protocol, &Action, &[Bug]) -> Option<&'static str>);
    all_fields!(raft_sim::scenario::quiz::Answer { text: String, right: bool, so: Option<Box<Predicate>> });
    traits!(raft_sim::scenario::quiz::Answer: Clone + Eq + Hash + Debug);
    all_variants!(raft_sim::scenario::quiz::Answers {
        Choice { 0: Vec<raft_sim::scenario::quiz::Answer> }, All { 0: Vec<raft_sim::scenario::quiz::Answer> },
        Order { 0: Vec<raft_sim::scenario::quiz::Answer> }, Run { 0: Box<Predicate> }, Text { 0: String },
    });
    traits!(raft_sim::scenario::quiz::Answers: Clone + Eq + Hash + Debug);
    function!(raft_sim::scenario::quiz::Answers::listed: (&raft_sim::scenario::quiz::Answers) -> &[raft_sim::scenario::quiz::Answer]);
    all_fields!(Quiz { question: String, answers: raft_sim::scenario::quiz::Answers });
    traits!(Quiz: Clone + Eq + Hash + Debug + Display);
    function!(raft_sim::scenario::reference::examples: () -> (Vec<&'static str>, Vec<&'static str>, Vec<&'static str>));
    function!(raft_sim::scenario::reference::explained: () -> String);
    function!(raft_sim::scenario::reference::tables: () -> Vec<(&'static str, String)>);
    function!(raft_sim::scenario::repair::read: (&str) -> Result<Parsed, Vec<ParseError>>);
    function!(raft_sim::scenario::repair::read_condition: (&str, &Scenario) -> Result<(Predicate, Option<Time>), ParseError>);
    function!(raft_sim::scenario::repair::repaired: (&str) -> Option<String>);
    all_fields!(EditedRule { rule: raft_sim::scenario::rule::table::Rule, expression: Expression });
    traits!(EditedRule: Clone + Eq + Hash + Debug + Display);
    function!(EditedRule::compare: (&EditedRule) -> Comparison);
    function!(EditedRule::parse: (&str) -> Result<EditedRule, ParseError>);
    function!(EditedRule::typed: (raft_sim::scenario::rule::table::Rule, &str) -> Result<EditedRule, ParseError>);
    let _: usize = raft_sim::scenario::rule::MAX_RULE_WORDS;
    all_variants!(Comparison {
        Same, Stricter { 0: raft_sim::scenario::rule::compare::Difference },
        Weaker { 0: raft_sim::scenario::rule::compare::Difference },
        Different { 0: raft_sim::scenario::rule::compare::Difference },
    });
    traits!(Comparison: Clone + Eq + Debug);
    function!(Comparison::difference: (&Comparison) -> Option<&raft_sim::scenario::rule::compare::Difference>);
    function!(Comparison::name: (&Comparison) -> &'static str);
    function!(Comparison::text: (&Comparison, raft_sim::scenario::rule::table::Rule) -> Text);
    function!(Comparison::is_safe: (&Comparison) -> bool);
    all_fields!(raft_sim::scenario::rule::compare::Difference {
        inputs: Vec<raft_sim::scenario::rule::value::Value>, paper: raft_sim::scenario::rule::value::Value,
        edited: raft_sim::scenario::rule::value::Value,
    });
    traits!(raft_sim::scenario::rule::compare::Difference: Clone + Eq + Debug);
    all_variants!(Expression {
        Value { 0: raft_sim::scenario::rule::value::Value }, Input { 0: usize, 1: Part }, Not { 0: Box<Expression> },
        Pair { 0: Operator, 1: Box<[Expression; 2]> }, Extreme { 0: Extreme, 1: Box<[Expression; 2]> },
        If { 0: Box<[Expression; 3]> },
    });
    traits!(Expression: Clone + Eq + Hash + Debug);
    function!(Expression::result: (&Expression, &[raft_sim::scenario::rule::value::Value]) -> raft_sim::scenario::rule::value::Value);
    function!(Expression::shown: (&Expression, raft_sim::scenario::rule::table::Rule) -> _);
    all_variants!(Extreme { Min, Max });
    traits!(Extreme: Copy + Eq + Hash + Debug);
    all_variants!(Operator { Or, And, Compare { 0: Compare }, Add, Subtract, Multiply, Divide, At });
    traits!(Operator: Copy + Eq + Hash + Debug);
    all_variants!(Part { Whole, Index, Term });
    traits!(Part: Copy + Eq + Hash + Debug);
    all_fields!(Named { name: &'static str, kind: Type });
    traits!(Named: Copy + Eq + Debug);
    all_fields!(raft_sim::scenario::rule::table::Row {
        name: &'static str, inputs: &'static [Named], answer: Type, means: &'static str, paper: &'static str,
        possible: &'static str, safe: Safe, section: &'static str, why: &'static str,
    });
    traits!(raft_sim::scenario::rule::table::Row: Copy + Debug);
    traits!(raft_sim::scenario::rule::table::Rule: Copy + Ord + Hash + Debug);
    function!(raft_sim::scenario::rule::table::Rule::all: () -> _);
    function!(raft_sim::scenario::rule::table::Rule::find: (&str) -> Option<raft_sim::scenario::rule::table::Rule>);
    function!(raft_sim::scenario::rule::table::Rule::row: (raft_sim::scenario::rule::table::Rule) -> &'static raft_sim::scenario::rule::table::Row);
    function!(raft_sim::scenario::rule::table::Rule::name: (raft_sim::scenario::rule::table::Rule) -> &'static str);
    function!(raft_sim::scenario::rule::table::Rule::paper: (raft_sim::scenario::rule::table::Rule) -> EditedRule);
    traits!(RuleTable: RuleSet + Clone + Eq + Hash + Debug + Default);
    let _: RuleTable = RuleTable::PAPER;
    function!(RuleTable::edit: (&mut RuleTable, EditedRule));
    all_variants!(Safe { Lower, Higher, All, Paper });
    traits!(Safe: Copy + Eq + Debug);
    let _: &[raft_sim::scenario::rule::table::Row] = raft_sim::scenario::rule::table::TABLE;
    function!(raft_sim::scenario::rule::table::reference: () -> String);
    all_variants!(Type { None, Truth, Number, MaybeNumber, Server, MaybeServer, Position, Message });
    traits!(Type: Copy + Eq + Hash + Debug);
    function!(Type::describe: (Type) -> &'static str);
    all_variants!(raft_sim::scenario::rule::value::Value {
        None, Truth { 0: bool }, Number { 0: u64 }, Position { 0: Position }, Message { 0: MessageKind },
    });
    traits!(raft_sim::scenario::rule::value::Value: Copy + Ord + Hash + Debug + Display);
    all_variants!(raft_sim::scenario::settings::Change {
        ElectionTimeout { 0: std::ops::Range<Time> }, Heartbeat { 0: Time }, Latency { 0: std::ops::Range<Time> },
        Loss { 0: u32 }, Duplicate { 0: u32 }, Bandwidth { 0: u32 }, Load { 0: u32 }, EntrySize { 0: u32 },
        Fsync { 0: Time }, FsyncJitter { 0: Time }, FsyncSlow { 0: Time }, LatencySlow { 0: Time },
        SlowShare { 0: u32 }, DiskBlocks { 0: bool }, OrderedLinks { 0: bool }, NoOp { 0: bool }, PreVote { 0: bool },
        CheckQuorum { 0: bool }, NeverLeads { 0: bool }, Network { 0: raft_sim::scenario::settings::Network },
        ClientTimeout { 0: Time }, Batch { 0: u32 }, BatchBytes { 0: u32 },
        Replication { 0: raft_sim::scenario::settings::Replication }, Window { 0: u32 }, WindowBytes { 0: u32 },
        AdaptiveBatch { 0: bool }, Backtrack { 0: Backtrack }, EagerCommit { 0: bool }, Sessions { 0: bool },
        SessionsKept { 0: u32 }, SnapshotEvery { 0: u32 }, SnapshotMargin { 0: u32 }, SnapshotPiece { 0: u32 },
        Reads { 0: Reads }, ClockDrift { 0: u32 }, Speed { 0: Speed },
    });
    traits!(raft_sim::scenario::settings::Change: Display + Clone + Eq + Hash + Debug);
    function!(raft_sim::scenario::settings::Change::setting: (&raft_sim::scenario::settings::Change) -> &'static Setting);
    function!(raft_sim::scenario::settings::Change::name: (&raft_sim::scenario::settings::Change) -> &'static str);
    all_variants!(raft_sim::scenario::settings::Network { Auto, Manual });
    traits!(raft_sim::scenario::settings::Network: Copy + Ord + Hash + Debug);
    all_variants!(Reads { Log, Index, Lease, Local });
    traits!(Reads: Copy + Ord + Hash + Debug);
    all_variants!(raft_sim::scenario::settings::Replication { StopAndWait, Pipelined, Streaming });
    traits!(raft_sim::scenario::settings::Replication: Copy + Ord + Hash + Debug);
    all_variants!(Scope { All, Link { from: ServerId, to: ServerId }, Server { 0: ServerId } });
    traits!(Scope: Copy + Ord + Hash + Debug);
    all_variants!(Scopes { AllOnly, Links, Servers });
    traits!(Scopes: Copy + Eq + Debug);
    function!(Scopes::describe: (Scopes) -> &'static str);
    all_fields!(Set { change: raft_sim::scenario::settings::Change, on: Scope });
    traits!(Set: Display + Clone + Eq + Hash + Debug);
    all_fields!(Setting {
        name: &'static str, title: &'static str, hint: &'static str, takes: Takes, words: &'static [&'static str],
        labels: &'static [&'static str], draws: &'static [&'static str], default: &'static str, scopes: Scopes,
        does: &'static str, section: &'static str, is_own: bool,
    });
    function!(Setting::find: (&str) -> Option<&'static Setting>);
    function!(Setting::label: (&Setting, usize) -> &'static str);
    function!(Setting::choice: (&Setting, usize) -> Option<raft_sim::scenario::settings::Change>);
    function!(Setting::read: (&Setting, &str) -> Result<raft_sim::scenario::settings::Change, ParseError>);
    all_fields!(Settings {
        election_timeout: std::ops::Range<Time>, heartbeat: Time, latency: std::ops::Range<Time>, loss_percent: u32,
        duplicate_percent: u32, bandwidth: u32, load: u32, entry_size: u32, fsync: Time, fsync_jitter: Time,
        fsync_slow: Time, latency_slow: Time, slow_share: u32, disk_blocks: bool, ordered_links: bool, no_op: bool,
        pre_vote: bool, check_quorum: bool, never_leads: bool, network: raft_sim::scenario::settings::Network,
        client_timeout: Time, batch: u32, batch_bytes: u32, replication: raft_sim::scenario::settings::Replication,
        window: u32, window_bytes: u32, adaptive_batch: bool, backtrack: Backtrack, eager_commit: bool, sessions: bool,
        sessions_kept: u32, snapshot_every: u32, snapshot_margin: u32, snapshot_piece: u32, reads: Reads,
        clock_drift_percent: u32, speed: Speed,
    });
    traits!(Settings: Clone + Eq + Hash + Debug + Default);
    function!(Settings::apply: (&mut Settings, &raft_sim::scenario::settings::Change));
    function!(Settings::current: (&Settings, &str) -> Option<raft_sim::scenario::settings::Change>);
    function!(Settings::config: (&Settings) -> Config);
    let _: &[Setting] = raft_sim::scenario::settings::TABLE;
    all_variants!(Takes {
        Span { 0: Time, 1: fn(std::ops::Range<Time>) -> raft_sim::scenario::settings::Change },
        Length { 0: Time, 1: fn(Time) -> raft_sim::scenario::settings::Change },
        Percent { 0: fn(u32) -> raft_sim::scenario::settings::Change },
        Load { 0: fn(u32) -> raft_sim::scenario::settings::Change },
        Switch { 0: fn(bool) -> raft_sim::scenario::settings::Change },
        Count { 0: u32, 1: u32, 2: fn(u32) -> raft_sim::scenario::settings::Change },
        Bytes { 0: u32, 1: fn(u32) -> raft_sim::scenario::settings::Change },
        Rate { 0: fn(u32) -> raft_sim::scenario::settings::Change },
        OneOf { 0: &'static [(&'static str, raft_sim::scenario::settings::Change)] },
        Speed { 0: fn(Speed) -> raft_sim::scenario::settings::Change },
    });
    traits!(Takes: Copy);
    function!(Takes::describe: (Takes) -> String);
    traits!(Speed: Copy + Eq + Hash + Debug + Display);
    function!(Speed::new: (u32, u32) -> Option<Speed>);
    function!(Speed::numerator: (Speed) -> u32);
    function!(Speed::denominator: (Speed) -> u32);
    function!(Speed::parse: (&str) -> Option<Speed>);
    function!(raft_sim::scenario::units::length: (Time) -> String);
    all_variants!(Form {
        Words, Verbatim, Template { 0: &'static str, 1: Box<[Text]> }, Sentences { 0: Box<[Text]> },
        Capital { 0: Box<Text> },
    });
    traits!(Form: Clone + Default + Debug);
    all_variants!(Piece { Words { 0: &str }, Gap { 0: &str } });
    traits!(Piece: Copy + Eq + Debug);
    traits!(Text: Clone + Default + Debug + std::ops::Deref + Display + Eq + Hash + PartialEq<str> + serde::Serialize + From<String> + From<ServerId> + From<Term> + From<raft_core::ids::Index> + From<Position> + From<u8> + From<u16> + From<u32> + From<u64> + From<usize> + From<i64> + From<ClientId> + From<Operation> + From<Place>);
    function!(Text::capital: (Text) -> Text);
    function!(Text::as_str: (&Text) -> &str);
    function!(Text::form: (&Text) -> &Form);
    function!(Text::template: (&Text) -> Option<&'static str>);
    function!(raft_sim::text::argument: (&str, &[Text], &str) -> Option<&Text>);
    function!(raft_sim::text::capital: (&str) -> Option<String>);
    function!(raft_sim::text::names: (&str, &[&str]) -> bool);
    function!(raft_sim::text::pieces: (&str) -> _);
    all_fields!(Branch { scenario: std::sync::Arc<Scenario>, from: Time, end: Time, name: String });
    traits!(Branch: Clone + Debug);
    let _: Time = raft_sim::timeline::LONGEST;
    let _: usize = raft_sim::timeline::MOST_BRANCHES;
    all_variants!(Refused { Impossible { 0: ActError }, TooManySteps });
    traits!(Refused: Clone + Eq + Debug + Display);
    function!(Refused::text: (&Refused) -> Text);
    traits!(Timeline: Clone + Debug);
    function!(Timeline::new: (Scenario) -> Timeline);
    function!(Timeline::run: (&Timeline) -> &Run);
    function!(Timeline::scenario: (&Timeline) -> &std::sync::Arc<Scenario>);
    function!(Timeline::now: (&Timeline) -> Time);
    function!(Timeline::events: (&Timeline) -> u64);
    function!(Timeline::end: (&Timeline) -> Time);
    function!(Timeline::all_records: (&Timeline) -> &[raft_sim::world::event_log::Record]);
    function!(Timeline::first_record: (&Timeline) -> usize);
    function!(Timeline::records: (&Timeline) -> &[raft_sim::world::event_log::Record]);
    function!(Timeline::place: (&Timeline) -> usize);
    function!(Timeline::records_from: (&Timeline, usize) -> &[raft_sim::world::event_log::Record]);
    function!(Timeline::seek: (&mut Timeline, Time));
    function!(Timeline::approach: (&mut Timeline, Time, usize) -> bool);
    function!(Timeline::step: (&mut Timeline) -> bool);
    function!(Timeline::back: (&mut Timeline) -> bool);
    function!(Timeline::seek_event: (&mut Timeline, u64));
    function!(Timeline::act: (&mut Timeline, Action) -> Result<(), Refused>);
    function!(Timeline::annotate: (&mut Timeline, Action) -> Result<Time, Refused>);
    function!(Timeline::revise: (&mut Timeline, Scenario, u64) -> Time);
    function!(Timeline::begin_anew: (&mut Timeline, Scenario));
    function!(Timeline::branches: (&Timeline) -> &[Branch]);
    function!(Timeline::rename: (&mut Timeline, Option<usize>, &str));
    function!(Timeline::name: (&Timeline) -> &str);
    function!(Timeline::take_branch: (&mut Timeline, usize) -> bool);
    function!(Timeline::switch: (&mut Timeline, usize) -> Option<(Time, Time)>);
    function!(Timeline::drop_branch: (&mut Timeline, usize) -> Option<Branch>);
    function!(Timeline::put_branch: (&mut Timeline, usize, Branch));
    all_variants!(Aspect { Leader, Promises, Presence, Role, Term, Vote, Log, Commit, Store, Answer });
    traits!(Aspect: Copy + Ord + Debug);
    all_fields!(Contrast { knob: Knob, sides: [usize; 2], load: Option<u32> });
    traits!(Contrast: Copy + Eq + Hash + Debug + Display);
    function!(Contrast::default_for: (Knob, &Scenario) -> Contrast);
    function!(Contrast::words: (&Contrast) -> [&'static str; 2]);
    function!(Contrast::scenarios: (&Contrast, &Scenario) -> Result<[Scenario; 2], Box<ParseError>>);
    function!(Contrast::parse: (&str) -> Option<Contrast>);
    function!(Contrast::usual: (Knob, &Scenario) -> Contrast);
    all_fields!(raft_sim::timeline::compare::Difference { of: Option<Owner>, aspect: Aspect, values: [String; 2] });
    traits!(raft_sim::timeline::compare::Difference: Clone + Eq + Debug);
    all_fields!(Divergence { same: u64, at: Time, first: [Option<raft_sim::world::event_log::Record>; 2] });
    traits!(Divergence: Clone + PartialEq + Debug);
    traits!(Knob: Copy + Eq + Hash + Debug);
    let _: Knob = Knob::REPLICATION;
    let _: Knob = Knob::SERVERS;
    let _: Knob = Knob::PROTOCOL;
    function!(Knob::all: () -> _);
    function!(Knob::word: (Knob) -> &'static str);
    function!(Knob::setting: (Knob) -> Option<&'static Setting>);
    function!(Knob::values: (Knob) -> &'static [&'static str]);
    function!(Knob::find: (&str) -> Option<Knob>);
    function!(Knob::of: (Knob, &Scenario) -> Option<usize>);
    let _: [Knob; _] = Knob::ALL;
    let _: Knob = Knob::Replication;
    let _: Knob = Knob::PreVote;
    let _: Knob = Knob::CheckQuorum;
    let _: Knob = Knob::Servers;
    all_variants!(raft_sim::timeline::compare::Measure {
        CommitHalf, CommitMost, Rate, Committed, HeartbeatMost, Missed, Campaigns, Leaderless, Messages, Bytes,
    });
    traits!(raft_sim::timeline::compare::Measure: Copy + Eq + Debug);
    let _: [raft_sim::timeline::compare::Measure; _] = raft_sim::timeline::compare::Measure::ALL;
    function!(raft_sim::timeline::compare::Measure::unit: (raft_sim::timeline::compare::Measure) -> raft_sim::timeline::compare::Unit);
    function!(raft_sim::timeline::compare::Measure::of: (raft_sim::timeline::compare::Measure, &World) -> Option<u64>);
    all_variants!(Owner { Server { 0: ServerId }, Client { 0: ClientId } });
    traits!(Owner: Copy + Ord + Debug);
    traits!(Pair: Clone + Debug);
    function!(Pair::new: ([std::sync::Arc<Scenario>; 2]) -> Pair);
    function!(Pair::runs: (&Pair) -> [&Run; 2]);
    function!(Pair::now: (&Pair) -> Time);
    function!(Pair::divergence: (&Pair) -> Option<&Divergence>);
    function!(Pair::same: (&Pair) -> u64);
    function!(Pair::approach: (&mut Pair, Time, usize) -> bool);
    function!(Pair::differences: (&Pair) -> Vec<raft_sim::timeline::compare::Difference>);
    function!(Pair::parting: (&Pair) -> Option<&Divergence>);
    all_variants!(raft_sim::timeline::compare::Unit { Count, Rate, Time, Bytes });
    traits!(raft_sim::timeline::compare::Unit: Copy + Eq + Debug);
    function!(raft_sim::timeline::compare::differences: (&World, &World) -> Vec<raft_sim::timeline::compare::Difference>);
    all_fields!(raft_sim::timeline::election_sampling::Election { seed: u64, took: Option<Time>, terms: u64 });
    traits!(raft_sim::timeline::election_sampling::Election: Copy + Eq + Debug);
    traits!(Elections: Clone + Debug);
    function!(Elections::new: (Scenario) -> Elections);
    function!(Elections::found: (&Elections) -> &[raft_sim::timeline::election_sampling::Election]);
    function!(Elections::go: (&mut Elections, usize) -> bool);
    let _: Time = raft_sim::timeline::election_sampling::PATIENCE;
    let _: u64 = raft_sim::timeline::election_sampling::RUNS;
    function!(raft_sim::timeline::election_sampling::of_seed: (&Scenario, u64) -> Scenario);
    function!(raft_sim::timeline::election_sampling::setup: (&Scenario, usize) -> Scenario);
    function!(raft_sim::timeline::election_sampling::with: (Scenario, raft_sim::scenario::settings::Change) -> Scenario);
    all_variants!(raft_sim::timeline::go_to::Goal { Next { 0: Stop }, Previous { 0: Stop }, Holds { 0: Predicate } });
    traits!(raft_sim::timeline::go_to::Goal: Clone + PartialEq + Debug);
    all_variants!(raft_sim::timeline::go_to::Progress { Found, Open, Nowhere });
    traits!(raft_sim::timeline::go_to::Progress: Copy + Eq + Debug);
    traits!(raft_sim::timeline::go_to::Search: Clone + PartialEq + Debug);
    function!(raft_sim::timeline::go_to::Search::new: (&Timeline, raft_sim::timeline::go_to::Goal, Time) -> raft_sim::timeline::go_to::Search);
    function!(raft_sim::timeline::go_to::Search::go_on: (&mut raft_sim::timeline::go_to::Search, &mut Timeline, usize) -> raft_sim::timeline::go_to::Progress);
    function!(raft_sim::timeline::go_to::Search::limit: (&raft_sim::timeline::go_to::Search) -> Time);
    function!(raft_sim::timeline::go_to::Search::words: (&raft_sim::timeline::go_to::Search) -> String);
    all_variants!(Stop { Message, Lost, Candidate, Election, Commit, Answer, Crash, Link, Mark, Section, Violation });
    traits!(Stop: Copy + Eq + Debug);
    let _: [(Stop, &str); _] = Stop::ALL;
    function!(Stop::find: (&str) -> Option<Stop>);
    function!(Stop::is: (Stop, &raft_sim::world::event_log::Record) -> bool);
    function!(raft_sim::timeline::is_routine: (&raft_sim::world::event_log::What) -> bool);
    all_variants!(raft_sim::value::Value {
        Nothing, Truth { 0: bool }, Number { 0: i128 }, Text { 0: std::borrow::Cow<str> },
        List { 0: Vec<raft_sim::value::Value> }, Map { 0: Vec<(std::borrow::Cow<str>, raft_sim::value::Value)> },
    });
    traits!(raft_sim::value::Value: Clone + Eq + Debug);
    function!(raft_sim::value::Value::read: (&str) -> Result<raft_sim::value::Value, usize>);
    function!(raft_sim::value::Value::first: (&str) -> Result<(raft_sim::value::Value, &str), usize>);
    function!(raft_sim::value::Value::field: (&raft_sim::value::Value, &str) -> Option<&raft_sim::value::Value>);
    function!(raft_sim::value::Value::any: (&raft_sim::value::Value, &[&str]) -> Option<&raft_sim::value::Value>);
    function!(raft_sim::value::Value::count: (&raft_sim::value::Value) -> Option<u64>);
    function!(raft_sim::value::Value::text: (&raft_sim::value::Value) -> Option<std::borrow::Cow<str>>);
    all_fields!(raft_sim::words::Line {
        text: String, why: Option<String>, section: Option<&'static str>, server: Option<ServerId>, weight: Weight,
    });
    traits!(raft_sim::words::Line: Clone + Eq + Debug);
    function!(raft_sim::words::clash: (&Conflict) -> String);
    function!(raft_sim::words::footing::lapse: (&LemmaViolation) -> String);
    function!(raft_sim::words::line: (&raft_sim::world::event_log::Record) -> raft_sim::words::Line);
    function!(raft_sim::words::members: (&Membership) -> String);
    function!(raft_sim::words::message: (&Trip) -> String);
    function!(raft_sim::words::names: (&[ServerId]) -> String);
    function!(raft_sim::words::standstill::warning: (&Warning) -> String);
    function!(raft_sim::words::vote_refusal: (ServerId, &VoteRefusal) -> (String, &'static str));
    let _ = |it: raft_sim::words::why::Said| -> (String, Option<&'static str>) { it };
    function!(raft_sim::words::why::fact: (&Fact) -> raft_sim::words::why::Said);
    function!(raft_sim::words::why::found: (&raft_sim::explain::why::Found) -> String);
    function!(raft_sim::words::why::premise: (raft_sim::explain::why::Question, bool) -> Option<String>);
    function!(raft_sim::words::why::refused: (ServerId, ServerId, &VoteRefusal) -> raft_sim::words::why::Said);
    function!(raft_sim::words::why::step: (&World, &raft_sim::explain::why::Step) -> String);
    traits!(World: Eq + Hash + Debug + Clone);
    function!(World::full_since: (&World) -> Option<Time>);
    function!(World::refused_load: (&World) -> Option<(ServerId, u64)>);
    function!(World::question: (&World) -> Option<&raft_sim::programs::answers::Question>);
    function!(World::problem: (&World) -> Option<&raft_sim::programs::checks::Problem>);
    function!(World::answers: (&World) -> raft_sim::programs::answers::Answers);
    function!(World::supports: (&World, Feature) -> bool);
    function!(World::up: (&World) -> _);
    function!(World::ids: (&World) -> _);
    function!(World::broken: (&World) -> _);
    function!(World::outdated_leader: (&World) -> Option<ServerId>);
    function!(World::has_timer: (&World, ServerId, &str) -> bool);
    function!(World::voters: (&World) -> &[ServerId]);
    function!(World::planned: (&World) -> Option<&[ServerId]>);
    function!(World::act: (&mut World, &Action, &mut Trace) -> Result<(), ActError>);
    function!(World::resolve: (&World, Who) -> Result<ServerId, ActError>);
    function!(World::select: (&World, u64) -> Option<Select>);
    function!(World::new: (&Scenario, &mut Trace) -> World);
    function!(World::protocol: (&World) -> Protocol);
    function!(World::now: (&World) -> Time);
    function!(World::events: (&World) -> u64);
    function!(World::digest: (&World) -> u64);
    function!(World::servers: (&World) -> &[raft_sim::world::node_host::Server]);
    function!(World::server: (&World, ServerId) -> Option<&raft_sim::world::node_host::Server>);
    function!(World::members_at_start: (&World) -> &Membership);
    function!(World::bugs: (&World) -> &[Bug]);
    function!(World::edited_rules: (&World) -> &[EditedRule]);
    function!(World::clients: (&World) -> &[Client]);
    function!(World::settings: (&World) -> &Scoped);
    function!(World::checker: (&World) -> &Checker);
    function!(World::is_cut: (&World, ServerId, ServerId) -> bool);
    function!(World::is_held: (&World, Place, Place) -> bool);
    function!(World::flights: (&World) -> Vec<&Flight>);
    function!(World::leader: (&World) -> Option<ServerId>);
    function!(World::cluster: (&World) -> &Membership);
    function!(World::next_due: (&World) -> Option<Time>);
    function!(World::step: (&mut World, &mut Trace) -> bool);
    function!(World::stall: (&World) -> Option<Warning>);
    function!(World::unstable: (&World) -> Option<Unstable>);
    function!(World::history: (&World) -> Vec<Asked>);
    function!(World::linearize: (&World) -> raft_sim::checks::linearizability::Verdict);
    function!(World::holds: (&World, &Predicate) -> bool);
    function!(World::finding: (&World, &Predicate) -> Text);
    function!(World::metrics: (&World) -> &Metrics);
    function!(World::standstill: (&World) -> Option<Warning>);
    function!(World::found: (&World, &Predicate) -> String);
    all_variants!(ActError {
        NoServer { 0: ServerId }, NoClient { 0: ClientId }, NoLeader, NoFollower, IsDown { 0: ServerId },
        IsUp { 0: ServerId }, IsPaused { 0: ServerId }, NotPaused { 0: ServerId }, NotLeading { 0: ServerId },
        Leads { 0: ServerId }, NoMessage, IsHeld, NotHeld, SameEnds { 0: ServerId }, NothingToLose { 0: ServerId },
        NoVote { 0: ServerId }, AskedNothing { 0: ClientId }, AskedTooOften { 0: ClientId },
        ClientIsPaused { 0: ClientId }, ClientNotPaused { 0: ClientId }, NothingToKeep { 0: ServerId },
        NotSet { 0: ServerId, 1: Timer }, NotHandled { 0: ServerId, 1: Feature }, OtherProtocol { 0: &'static str },
    });
    traits!(ActError: Copy + Eq + Hash + Debug + Display);
    function!(ActError::text: (ActError) -> Text);
    traits!(Bug: Copy + Ord + Hash + Debug);
    function!(Bug::all: () -> _);
    function!(Bug::of_both_protocols: () -> _);
    function!(Bug::is_of_paxos: (Bug) -> bool);
    function!(Bug::find: (&str) -> Option<Bug>);
    function!(Bug::row: (Bug) -> &'static raft_sim::world::broken_rules::Row);
    function!(Bug::name: (Bug) -> &'static str);
    all_fields!(Habits {
        persists: fn(HardState) -> HardState, acks_early: fn(&Write, bool) -> bool,
        after_crash: fn(&mut Durable, raft_core::ids::Index), snapshot_state: fn(&Store) -> Store,
        sessions: fn(Sessions) -> Sessions, sets: fn(&mut Config),
    });
    traits!(Habits: Copy);
    some_fields!(raft_sim::world::broken_rules::Row {
        name: &'static str, rule: &'static str, instead: &'static str, breaks: Option<SafetyProperty>,
        section: &'static str, seen: &'static str,
    });
    traits!(raft_sim::world::broken_rules::Row: Copy + Debug);
    function!(raft_sim::world::broken_rules::Row::as_rule: (&raft_sim::world::broken_rules::Row) -> Option<&'static str>);
    let _: &[raft_sim::world::broken_rules::Row] = raft_sim::world::broken_rules::TABLE;
    function!(raft_sim::world::broken_rules::reference: () -> String);
    some_fields!(Attempt { wish: Wish, asked: ServerId, tries: u32, maybe: bool, open: bool });
    traits!(Attempt: Clone + Eq + Hash + Debug);
    all_fields!(raft_sim::world::client::Call {
        operation: Operation, serial: u64, tries: u32, invoked: Time,
        result: Option<(Time, raft_sim::world::client::Verdict)>,
    });
    traits!(raft_sim::world::client::Call: Clone + Eq + Hash + Debug);
    some_fields!(Client { id: ClientId });
    traits!(Client: Clone + Eq + Hash + Debug);
    function!(Client::is_paused: (&Client) -> bool);
    function!(Client::locks: (&Client) -> _);
    function!(Client::waits_for: (&Client) -> Option<&Attempt>);
    function!(Client::history: (&Client) -> _);
    function!(Client::latest: (&Client, usize) -> _);
    function!(Client::calls: (&Client, u64) -> _);
    function!(Client::call_at: (&Client, Time) -> Option<&raft_sim::world::client::Call>);
    function!(Client::last_call: (&Client) -> Option<&raft_sim::world::client::Call>);
    let _: u32 = raft_sim::world::client::MOST_ATTEMPTS;
    let _: u32 = raft_sim::world::client::MOST_TRIES;
    let _: Time = raft_sim::world::client::PATIENCE;
    all_variants!(raft_sim::world::client::Verdict {
        Ok { 0: raft_sim::world::kv_store::Outcome }, Failed, Expired, Unknown,
    });
    traits!(raft_sim::world::client::Verdict: Clone + Eq + Hash + Debug);
    all_fields!(Wish { operation: Operation, server: Option<ServerId> });
    traits!(Wish: Clone + Eq + Hash + Debug);
    traits!(Digest: Clone + Debug + std::hash::Hasher);
    all_fields!(raft_sim::world::event_log::Failure {
        step: usize, action: Option<usize>, at: Time, what: String, text: Text, found: Text,
    });
    traits!(raft_sim::world::event_log::Failure: Clone + Eq + Hash + Debug);
    traits!(MessageSummary: Copy + Eq + Debug + Default);
    function!(MessageSummary::of: (&Parcel) -> MessageSummary);
    function!(MessageSummary::term: (MessageSummary) -> Term);
    function!(MessageSummary::last: (MessageSummary) -> Position);
    function!(MessageSummary::first: (MessageSummary) -> Option<raft_core::ids::Index>);
    function!(MessageSummary::carries: (MessageSummary, raft_core::ids::Index) -> bool);
    all_fields!(raft_sim::world::event_log::Record { at: Time, event: u64, what: raft_sim::world::event_log::What });
    traits!(raft_sim::world::event_log::Record: Clone + Eq + Debug);
    traits!(Trace: Clone + Debug + Default);
    function!(Trace::new: () -> Trace);
    function!(Trace::silent: () -> Trace);
    function!(Trace::drain: (&mut Trace) -> _);
    function!(Trace::deaf: () -> Trace);
    all_fields!(Trip { id: u64, from: Place, to: Place, kind: MessageKind, sent: Time, gist: MessageSummary });
    traits!(Trip: Copy + Eq + Debug);
    all_variants!(raft_sim::world::event_log::What {
        Decided { 0: ServerId, 1: raft_core::note::Note }, Paxos { 0: ServerId, 1: raft_paxos::note::Note },
        Notes { 0: ServerId, 1: std::sync::Arc<str> }, GivesUp { 0: ServerId }, Heartbeats { 0: ServerId },
        Synced { 0: ServerId }, Applied { server: ServerId, first: raft_core::ids::Index, last: raft_core::ids::Index },
        Arrived { 0: Trip }, Lost { 0: Trip, 1: raft_sim::world::network::Loss }, Held { 0: Trip },
        Released { 0: Trip }, Duplicated { 0: Trip }, Waits { 0: Trip }, Blocks { 0: ServerId, 1: Time },
        WaitsForDisk { 0: Trip }, Crashed { 0: ServerId, 1: usize }, Restarted { 0: ServerId }, Paused { 0: ServerId },
        Resumed { 0: ServerId }, Wiped { 0: ServerId },
        LostEntries { server: ServerId, first: raft_core::ids::Index, last: raft_core::ids::Index },
        ForgotVote { server: ServerId, vote: ServerId, term: Term }, IsOnlyMember { 0: ServerId },
        ClockRuns { 0: ServerId, 1: Pace }, Cut { 0: Vec<(ServerId, ServerId)> }, Partitioned { 0: Vec<Vec<ServerId>> },
        Healed { 0: Vec<(ServerId, ServerId)> }, Changed { 0: String }, HoldRule { 0: String },
        Wants { 0: ServerId, 1: String }, Repeats { 0: ServerId, 1: ServerId }, RefusesLoad { 0: ServerId, 1: u64 },
        DropsSurplus, Asks { client: ClientId, server: ServerId, operation: Operation, tries: u32 },
        Ended { client: ClientId, operation: Operation, verdict: raft_sim::world::client::Verdict },
        ClientPaused { 0: ClientId }, ClientResumed { 0: ClientId },
        Expires { server: ServerId, key: std::sync::Arc<str>, ttl: Time }, Says { 0: String }, Stops { 0: String },
        Poses { 0: Box<Quiz> }, Marks { 0: String }, Holds { 0: String }, Late { 0: Time },
        Fails { 0: Box<raft_sim::world::event_log::Failure> }, Violates { 0: Box<Violation> },
    });
    traits!(raft_sim::world::event_log::What: Clone + Eq + Debug);
    function!(raft_sim::world::event_log::What::subject: (&raft_sim::world::event_log::What) -> Option<Place>);
    function!(raft_sim::world::event_log::What::is_text: (&raft_sim::world::event_log::What) -> bool);
    all_variants!(ImageError { Version { 0: u8 }, Cut, Longer { 0: usize }, Content });
    traits!(ImageError: Copy + Eq + Hash + Debug + Display);
    all_fields!(Applied { outcome: raft_sim::world::kv_store::Outcome, done: bool });
    traits!(Applied: Clone + Eq + Hash + Debug);
    all_fields!(ClientId { 0: u32 });
    traits!(ClientId: Copy + Ord + Hash + Display + Debug);
    all_fields!(Limit { ttl: Time, token: raft_core::ids::Index, written: raft_core::ids::Index });
    traits!(Limit: Copy + Eq + Hash + Debug);
    all_variants!(Operation {
        Set { key: std::sync::Arc<str>, value: std::sync::Arc<str> }, Get { key: std::sync::Arc<str> },
        Cas { key: std::sync::Arc<str>, expected: std::sync::Arc<str>, value: std::sync::Arc<str> },
        Append { key: std::sync::Arc<str>, value: std::sync::Arc<str> }, Delete { key: std::sync::Arc<str> },
        SetWith { key: std::sync::Arc<str>, value: std::sync::Arc<str>, ttl: Option<Time>, token: Option<raft_sim::world::kv_store::Token> },
        Lock { key: std::sync::Arc<str>, owner: ClientId, ttl: Time },
        Expire { key: std::sync::Arc<str>, written: raft_core::ids::Index },
    });
    traits!(Operation: Clone + Eq + Hash + Debug + Display);
    function!(Operation::key: (&Operation) -> &std::sync::Arc<str>);
    function!(Operation::ttl: (&Operation) -> Option<Time>);
    function!(Operation::by: (Operation, ClientId) -> Operation);
    function!(Operation::is_read: (&Operation) -> bool);
    function!(Operation::on: (&Operation, Option<&std::sync::Arc<str>>) -> (Option<std::sync::Arc<str>>, raft_sim::world::kv_store::Outcome));
    all_variants!(raft_sim::world::kv_store::Outcome {
        Done, Value { 0: Option<std::sync::Arc<str>> }, Mismatch { 0: Option<std::sync::Arc<str>> }, Expired,
        Token { 0: raft_core::ids::Index }, OldToken,
    });
    traits!(raft_sim::world::kv_store::Outcome: Clone + Eq + Hash + Debug);
    all_fields!(Request { client: Option<ClientId>, serial: u64, operation: Operation, sessions: Sessions });
    traits!(Request: Clone + Eq + Hash + Debug);
    function!(Request::encode: (&Request, u32) -> Command);
    function!(Request::decode: (&Command) -> Option<Request>);
    all_variants!(Sessions { All, Latest { 0: u16 }, Off });
    traits!(Sessions: Copy + Ord + Hash + Debug + Default);
    traits!(Store: Clone + Eq + Hash + Debug + Default);
    function!(Store::apply: (&mut Store, raft_core::ids::Index, &Request) -> Applied);
    function!(Store::value: (&Store, &str) -> Option<&str>);
    function!(Store::sessions: (&Store) -> _);
    function!(Store::limits: (&Store) -> _);
    function!(Store::iter: (&Store) -> _);
    function!(Store::image: (&Store) -> Image);
    function!(Store::from_image: (&[u8]) -> Result<Store, ImageError>);
    all_fields!(raft_sim::world::kv_store::Token { key: std::sync::Arc<str>, index: Option<raft_core::ids::Index> });
    traits!(raft_sim::world::kv_store::Token: Clone + Eq + Hash + Debug);
    function!(raft_sim::world::kv_store::caption: (&Payload) -> String);
    all_fields!(Flight {
        id: u64, from: Place, to: Place, sent: Time, due: Time, held: Option<Time>,
        lost: Option<raft_sim::world::network::Loss>, waited: bool, parcel: Parcel, vote: Option<std::sync::Arc<Vote>>,
    });
    traits!(Flight: Clone + Eq + Hash + Debug);
    function!(Flight::size: (&Flight) -> usize);
    function!(Flight::kind: (&Flight) -> MessageKind);
    function!(Flight::progress: (&Flight, Time) -> u64);
    function!(Flight::ends: (&Flight) -> Time);
    function!(Flight::trip: (&Flight) -> Trip);
    all_fields!(Hold { link: Option<(Place, Place)>, kind: Option<MessageKind> });
    traits!(Hold: Clone + Eq + Hash + Debug);
    function!(Hold::matches: (&Hold, &Flight) -> bool);
    all_variants!(Lane { Messages, Stream });
    traits!(Lane: Copy + Ord + Hash + Debug);
    all_variants!(raft_sim::world::network::Loss { Chance, Cut, Down, Dropped });
    traits!(raft_sim::world::network::Loss: Copy + Eq + Hash + Debug);
    some_fields!(raft_sim::world::network::Network {
        cuts: std::collections::BTreeSet<(ServerId, ServerId)>, holds: Vec<Hold>, held: Vec<std::sync::Arc<Flight>>,
    });
    traits!(raft_sim::world::network::Network: Eq + Hash + Debug + Default + Clone);
    function!(raft_sim::world::network::Network::is_cut: (&raft_sim::world::network::Network, Place, Place) -> bool);
    all_variants!(Parcel {
        Raft { 0: Envelope }, Request { serial: u64, tries: u32, operation: Operation },
        Answer { serial: u64, tries: u32, reply: raft_sim::world::network::Reply },
    });
    traits!(Parcel: Clone + Eq + Hash + Debug);
    function!(Parcel::of_program: (&Parcel) -> Option<&std::sync::Arc<str>>);
    function!(Parcel::size: (&Parcel) -> usize);
    function!(Parcel::lane: (&Parcel) -> Lane);
    all_variants!(Place { Server { 0: ServerId }, Client { 0: ClientId } });
    traits!(Place: Copy + Ord + Hash + Debug + Display);
    function!(Place::server: (Place) -> Option<ServerId>);
    function!(Place::end: (Place) -> raft_sim::scenario::nodes::End);
    all_variants!(raft_sim::world::network::Reply {
        Outcome { 0: raft_sim::world::kv_store::Outcome }, NotLeader { 0: Option<ServerId> },
    });
    traits!(raft_sim::world::network::Reply: Clone + Eq + Hash + Debug);
    all_variants!(Condition { Up, Paused, Down });
    traits!(Condition: Copy + Eq + Hash + Debug);
    some_fields!(raft_sim::world::node_host::Server { id: ServerId });
    traits!(raft_sim::world::node_host::Server: Eq + Hash + Debug + Clone);
    function!(raft_sim::world::node_host::Server::condition: (&raft_sim::world::node_host::Server) -> Condition);
    function!(raft_sim::world::node_host::Server::is_up: (&raft_sim::world::node_host::Server) -> bool);
    function!(raft_sim::world::node_host::Server::is_writing: (&raft_sim::world::node_host::Server) -> bool);
    function!(raft_sim::world::node_host::Server::pace: (&raft_sim::world::node_host::Server) -> Pace);
    function!(raft_sim::world::node_host::Server::view: (&raft_sim::world::node_host::Server) -> Option<raft_core::View>);
    function!(raft_sim::world::node_host::Server::disk: (&raft_sim::world::node_host::Server) -> &Durable);
    function!(raft_sim::world::node_host::Server::term: (&raft_sim::world::node_host::Server) -> Term);
    function!(raft_sim::world::node_host::Server::voted_for: (&raft_sim::world::node_host::Server) -> Option<ServerId>);
    function!(raft_sim::world::node_host::Server::log: (&raft_sim::world::node_host::Server) -> &Log);
    function!(raft_sim::world::node_host::Server::commit: (&raft_sim::world::node_host::Server) -> raft_core::ids::Index);
    function!(raft_sim::world::node_host::Server::applied: (&raft_sim::world::node_host::Server) -> raft_core::ids::Index);
    function!(raft_sim::world::node_host::Server::store: (&raft_sim::world::node_host::Server) -> Option<&Store>);
    function!(raft_sim::world::node_host::Server::pending_reads: (&raft_sim::world::node_host::Server) -> usize);
    function!(raft_sim::world::node_host::Server::election_timer: (&raft_sim::world::node_host::Server) -> Option<(Time, Time)>);
    function!(raft_sim::world::node_host::Server::read_lease: (&raft_sim::world::node_host::Server) -> Option<Time>);
    function!(raft_sim::world::node_host::Server::heartbeat_timer: (&raft_sim::world::node_host::Server) -> Option<(Time, Time)>);
    function!(raft_sim::world::node_host::Server::other_timers: (&raft_sim::world::node_host::Server) -> _);
    traits!(Chance: Clone + Debug);
    function!(Chance::new: (u64) -> Chance);
    function!(Chance::below: (&mut Chance, u64) -> u64);
    function!(Chance::once_in: (&mut Chance, u64) -> bool);
    all_variants!(Purpose { ElectionTimeout, Latency, Loss, Duplicate, Schedule, WriteTime, SlowWrite, SlowMessage });
    traits!(Purpose: Copy + Eq + Hash + Debug);
    traits!(Random: Copy + Eq + Hash + Debug);
    function!(Random::new: (u64) -> Random);
    function!(Random::roll: (Random, Purpose, [u64; 2], Time, u64) -> u64);
    function!(Random::time: (Random, &std::ops::Range<Time>, Purpose, [u64; 2], Time, u64) -> Time);
    function!(Random::happens: (Random, u32, Purpose, [u64; 2], Time, u64) -> bool);
    all_fields!(raft_sim::world::rules_in_force::InForce {
        bugs: Vec<Bug>, edited: Vec<EditedRule>, rules: RuleTable, habits: Habits,
    });
    traits!(raft_sim::world::rules_in_force::InForce: Clone + Eq + Hash + Debug);
    function!(raft_sim::world::rules_in_force::InForce::new: (&[Bug]) -> raft_sim::world::rules_in_force::InForce);
    function!(raft_sim::world::rules_in_force::InForce::with_edits: (&[Bug], &[EditedRule]) -> raft_sim::world::rules_in_force::InForce);
    all_fields!(Late { step: usize, due: Time, at: Time });
    traits!(Late: Copy + Eq + Hash + Debug);
    let _: Time = raft_sim::world::run::PATIENCE;
    traits!(Run: Clone + Eq + Hash + Debug);
    function!(Run::new: (std::sync::Arc<Scenario>, &mut Trace) -> Run);
    function!(Run::world: (&Run) -> &World);
    function!(Run::measure_anew: (&mut Run));
    function!(Run::scenario: (&Run) -> &std::sync::Arc<Scenario>);
    function!(Run::failures: (&Run) -> &[raft_sim::world::event_log::Failure]);
    function!(Run::late: (&Run) -> &[Late]);
    function!(Run::steps_done: (&Run) -> usize);
    function!(Run::scenario_until_now: (&Run) -> Scenario);
    function!(Run::is_halted: (&Run) -> bool);
    function!(Run::is_over: (&Run) -> bool);
    function!(Run::next_due: (&Run) -> Option<Time>);
    function!(Run::step: (&mut Run, &mut Trace) -> bool);
    function!(Run::advance: (&mut Run, Time, usize, &mut Trace) -> bool);
    function!(Run::finish: (&mut Run, usize, &mut Trace) -> bool);
    function!(Run::unexpected_violations: (&Run) -> Vec<Unexpected>);
}

fn of_raft_library() {
    all_fields!(raft_library::answers::Answer {
        name: &'static str, question: &'static str, text: &'static str, moment: raft_library::answers::Moment,
        belief: &'static str, correction: &'static str, refuted: raft_library::answers::Moment,
        related: Vec<&'static str>,
    });
    traits!(raft_library::answers::Answer: Clone + Eq + Debug + Default);
    function!(raft_library::answers::Answer::shown_by: (&raft_library::answers::Answer, &str) -> bool);
    all_fields!(raft_library::answers::Moment { scenario: &'static str, at: Time, claims: Vec<&'static str> });
    traits!(raft_library::answers::Moment: Clone + Eq + Debug + Default);
    function!(raft_library::answers::Moment::link: (&raft_library::answers::Moment) -> String);
    function!(raft_library::answers::answers: () -> Vec<raft_library::answers::Answer>);
    function!(raft_library::answers::first_sentence: (&str) -> &str);
    let _: [&str; _] = raft_library::catalogue::ABOUT;
    all_fields!(raft_library::catalogue::Entry {
        shipped: &'static Shipped, kind: raft_library::catalogue::Kind, title: String, about: String,
        topic: &'static str, sections: Vec<&'static str>, questions: usize, texts: Vec<String>,
        symptoms: Vec<&'static str>,
    });
    traits!(raft_library::catalogue::Entry: Clone + Debug);
    all_variants!(raft_library::catalogue::Kind { Shown, Exercise, Broken });
    traits!(raft_library::catalogue::Kind: Copy + Eq + Debug);
    function!(raft_library::catalogue::entries: () -> Vec<raft_library::catalogue::Entry>);
    function!(raft_library::catalogue::questions: (&Scenario) -> usize);
    function!(raft_library::catalogue::sections: (&[raft_library::catalogue::Entry]) -> Vec<&'static str>);
    function!(raft_library::counterexamples::known_runs: (&[EditedRule]) -> Trials);
    function!(raft_library::counterexamples::worse_runs: (&[EditedRule]) -> Trials);
    let _: Time = raft_library::forecast::CALM;
    all_fields!(Cluster { numbers: Numbers, disk_stall: Time });
    traits!(Cluster: Copy + Eq + Debug + Default);
    function!(Cluster::from_log: (&str) -> Option<Cluster>);
    function!(Cluster::with_settings_for_etcd: (Cluster) -> Cluster);
    function!(Cluster::valid: (Cluster) -> Cluster);
    function!(Cluster::scenario: (Cluster, raft_library::forecast::Fault, u64) -> Scenario);
    all_variants!(raft_library::forecast::Fault { None, Leader, Site { 0: u64 } });
    traits!(raft_library::forecast::Fault: Copy + Eq + Debug);
    function!(Forecast::new: (Numbers) -> Forecast);
    function!(Forecast::of: (Cluster) -> Forecast);
    function!(Forecast::numbers: (&Forecast) -> Numbers);
    function!(Forecast::go: (&mut Forecast, usize) -> bool);
    function!(Forecast::percent: (&Forecast) -> usize);
    function!(Forecast::summaries: (&Forecast) -> Vec<raft_library::forecast::Summary>);
    let _: u64 = raft_library::forecast::MOST;
    all_fields!(Numbers {
        servers: u64, sites: u64, round_trip: Time, disk_write: Time, heartbeat: Time, election_timeout: Time,
    });
    traits!(Numbers: Copy + Eq + Debug + Default);
    function!(Numbers::valid: (Numbers) -> Numbers);
    function!(Numbers::faults: (Numbers) -> Vec<raft_library::forecast::Fault>);
    function!(Numbers::servers_of: (Numbers, u64) -> std::ops::RangeInclusive<u64>);
    function!(Numbers::scenario: (Numbers, raft_library::forecast::Fault, u64) -> Scenario);
    all_fields!(raft_library::forecast::Outcome { without_leader: Option<Time>, terms: u64 });
    traits!(raft_library::forecast::Outcome: Copy + Eq + Debug + Default);
    let _: Time = raft_library::forecast::PATIENCE;
    let _: u64 = raft_library::forecast::RUNS;
    all_fields!(raft_library::forecast::Summary {
        fault: raft_library::forecast::Fault, runs: u64, half: Option<Time>, longest: Option<Time>, unsteady: u64,
        never: u64, seed: u64,
    });
    traits!(raft_library::forecast::Summary: Clone + Eq + Debug);
    let _: &[Topic] = raft_library::rule_topics::TOPICS;
    let _ = |it: Topic| -> (&'static str, &'static [&'static str]) { it };
    let _: &[Shipped] = raft_library::scenarios::BROKEN;
    let _: &[Shipped] = raft_library::scenarios::EXERCISES;
    let _: &[Shipped] = raft_library::scenarios::FIXES;
    let _: &[Shipped] = raft_library::scenarios::RULES;
    let _: &[Shipped] = raft_library::scenarios::SHIPPED;
    all_fields!(Shipped { name: &'static str, text: &'static str });
    traits!(Shipped: Copy + Debug);
    function!(raft_library::scenarios::find: (&str) -> Option<&'static Shipped>);
    function!(raft_library::scenarios::first: () -> Scenario);
    function!(raft_library::scenarios::fix_of: (&str) -> Option<&'static Shipped>);
    function!(raft_library::scenarios::of: (&Scenario) -> Option<&'static Shipped>);
    all_fields!(raft_library::search::Found {
        entry: &raft_library::catalogue::Entry, answer: Option<&raft_library::answers::Answer>,
    });
    traits!(raft_library::search::Found: Copy + Debug);
    function!(raft_library::search::Found::text: (&raft_library::search::Found) -> &str);
    function!(raft_library::search::Found::link: (&raft_library::search::Found) -> String);
    some_fields!(Library { entries: Vec<raft_library::catalogue::Entry> });
    traits!(Library: Default);
    function!(Library::new: () -> Library);
    function!(Library::ask: (&Library, &str) -> Vec<raft_library::search::Found>);
    function!(raft_library::symptoms::symptoms: (&str) -> Vec<&'static str>);
}
