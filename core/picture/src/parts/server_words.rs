//! The lines beside a server: its role, its term, and details such as its votes or a slow disk.
//!
//! [`lines`] chooses those that have room, and [`add`] draws them. A server's *membership* is the word for its place in
//! the configuration, such as "learner", which an ordinary voter lacks. A *pip* is a small circle for one voter. In a
//! low row (`has_one_line`), two "lines" are side by side.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::{RoleName, Tally};
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::text::Text;

use super::glyphs::{self, CLOCK, MAX_PIPS, PAUSE};
use super::{Sheet, Solid, entries, rails};
use crate::geometry::{Point, Rect, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, Label, Mark};
use crate::mechanisms::remark::duration;
use crate::mechanisms::{Mechanism, replication, requests};
use crate::moment::{RaftPart, ServerState};
use crate::seating::{Seat, TERM_COLUMN};
use crate::text;
use crate::view::Arrangement;

/// The width below which a pip cannot be told from its neighbours.
const SMALLEST_PIP: f64 = 6.5;

/// The width of the sign before a line, with its gap.
const SIGN_WIDTH: f64 = 17.0;

/// The width above which a count of votes has the short form "5/9".
const MAX_TALLY_WIDTH: f64 = 60.0;

/// The memberships without a vote, in the words of [`text::seat`].
const LEARNER: &str = "learner";
const OUTSIDE: &str = "outside";

pub fn is_voteless(membership: &str) -> bool {
    matches!(membership, LEARNER | OUTSIDE)
}

/// A line beside a server.
pub enum Words {
    Text {
        name: &'static str,
        words: String,
        colour: Colour,
        is_bold: bool,
        sign: Option<Sign>,
    },
    Votes {
        votes: Tally,
        refusals: usize,
        colour: Colour,
        /// The term before the pips, if it has no line of its own.
        term: Option<String>,
    },
}

/// The sign before a line.
#[derive(Clone, Copy)]
pub enum Sign {
    Crown { is_hollow: bool },
    Pause,
    Clock,
}

impl Sign {
    /// Returns the crown of a server, if it leads. An exam keeps the picture of its release, with full crowns.
    pub fn crown_of(sheet: &Sheet<'_>, server: &ServerState<'_>) -> Option<Sign> {
        let is_hollow = sheet.moment.is_outdated_leader(server) && !sheet.view.is_exam;
        server.leads().then_some(Sign::Crown { is_hollow })
    }

    pub fn mark(self, at: Point, colour: Colour) -> Mark {
        match self {
            Sign::Crown { is_hollow } => glyphs::crown(at, colour, is_hollow),
            Sign::Pause => PAUSE.lined(at, colour, 2.0),
            Sign::Clock => CLOCK.lined(at, colour, 1.4),
        }
    }
}

impl Words {
    pub fn plain(name: &'static str, words: String, colour: Colour) -> Words {
        Words::Text { name, words, colour, is_bold: false, sign: None }
    }

    /// Returns a line with the first of some texts that fits without being cut.
    fn fitting(
        sheet: &Sheet<'_>,
        name: &'static str,
        choices: &[Text],
        colour: Colour,
        sign: Option<Sign>,
    ) -> Option<Words> {
        let term_width = if sheet.seating.has_one_line() { TERM_COLUMN } else { 0.0 };
        let sign_width = if sign.is_some() { SIGN_WIDTH } else { 0.0 };
        let room = sheet.seating.words.x - (term_width + sign_width);
        let words = sheet.fitting(choices, Font::regular(sheet.view.smallest()), room)?;
        Some(Words::Text { name, words, colour, is_bold: false, sign })
    }
}

/// Returns the lines beside a server, from the top. Where the room is short, the least important ones go.
pub fn lines(
    sheet: &Sheet<'_>,
    server: &ServerState<'_>,
    membership: Option<&'static str>,
    is_lit: bool,
) -> Vec<Words> {
    if sheet.seating.has_brief_words {
        return brief_lines(sheet, server, is_lit);
    }

    let is_faulty = server.condition != Condition::Up;
    let has_role = is_faulty || sheet.moment.parts.has(RaftPart::Roles);
    let has_term = sheet.moment.parts.has(RaftPart::Terms);

    let mut lines = Vec::with_capacity(4);
    if has_role {
        lines.push(role_line(sheet, server, is_lit));
    }
    if has_term {
        let words = entries::term_words(sheet, server.term, room_for_term(sheet)).or_else(|| {
            sheet.fitting(&[text::short_term(server.term)], Font::regular(sheet.view.smallest()), room_for_term(sheet))
        });
        let colour = if is_lit { Colour::of_term(server.term) } else { Colour::Soft };
        lines.push(Words::plain("term", words.unwrap_or_else(|| server.term.0.to_string()), colour));
    }
    add_details(&mut lines, sheet, server, membership);

    // Only the word "follower" can go. Every other role keeps its line.
    let can_drop_role = server.role == RoleName::Follower && !is_faulty && has_role && has_term;
    let max_lines = room_for_lines(sheet);
    if can_drop_role && (lines.len() > max_lines || is_cramped(sheet, lines.len())) {
        lines.remove(0);
    } else if lines.len() > max_lines {
        give_up_term_line(&mut lines, sheet, server, membership);
    }
    lines.truncate(max_lines);
    lines
}

/// Adds a last line to a server's [`lines`]. In a cramped row, the word "follower" makes way for it.
pub fn append(lines: &mut Vec<Words>, line: Words, sheet: &Sheet<'_>, server: &ServerState<'_>) {
    lines.push(line);
    let is_plain_follower = server.role == RoleName::Follower && server.condition == Condition::Up;
    let starts_with_role = matches!(lines[..], [Words::Text { name: "role", .. }, _, _, ..]);
    if is_plain_follower && starts_with_role && is_cramped(sheet, lines.len()) {
        lines.remove(0);
    }
}

/// Returns the sign of a server's role, and its term. The body still shows a crash, a candidate and a learner.
fn brief_lines(sheet: &Sheet<'_>, server: &ServerState<'_>, is_lit: bool) -> Vec<Words> {
    let mut lines = Vec::new();
    if let Words::Text { colour, sign: Some(sign), .. } = role_line(sheet, server, is_lit) {
        lines.push(Words::Text { name: "", words: String::new(), colour, is_bold: false, sign: Some(sign) });
    }
    if sheet.moment.parts.has(RaftPart::Terms) {
        let colour = if is_lit { Colour::of_term(server.term) } else { Colour::Soft };
        lines.extend(Words::fitting(sheet, "term", &[text::short_term(server.term)], colour, None));
    }
    lines
}

/// Returns true if so many lines would come close to those of the next row.
fn is_cramped(sheet: &Sheet<'_>, line_count: usize) -> bool {
    let seating = sheet.seating;
    let has_mechanisms = !sheet.moment.mechanisms.set.is_empty();
    let fills_row = line_count > 2 && seating.words.y < 4.0 * line_height(sheet);
    let has_low_pills = !seating.has_discs && seating.pitch < 44.0;
    (has_mechanisms && fills_row) || has_low_pills
}

/// Removes the second of at least three lines, usually the term, if the third matters more or can take the term in.
fn give_up_term_line(lines: &mut Vec<Words>, sheet: &Sheet<'_>, server: &ServerState<'_>, membership: Option<&str>) {
    let is_removed_leader = server.leads() && membership == Some(OUTSIDE);
    let is_faulty_learner = server.condition != Condition::Up && membership == Some(LEARNER);
    let is_note_or_clock_speed = matches!(lines[2], Words::Text { name: "note" | "pace", .. });

    if is_removed_leader || is_faulty_learner || is_note_or_clock_speed {
        lines.remove(1);
    } else if let Words::Votes { votes, term, .. } = &mut lines[2] {
        let short_term = sheet.view.say(text::short_term(server.term));
        if pip_width(*votes, room_for_term(sheet) - width_before_pips(sheet, &short_term)) >= SMALLEST_PIP {
            *term = Some(short_term);
            lines.remove(1);
        }
    }
}

fn role_line(sheet: &Sheet<'_>, server: &ServerState<'_>, is_lit: bool) -> Words {
    let is_faulty = server.condition != Condition::Up;
    let is_bold = is_faulty || server.role != RoleName::Follower;
    let colour = if is_faulty {
        Colour::Fault
    } else if is_lit && is_bold {
        Colour::Ink
    } else {
        Colour::Soft
    };
    let sign = if server.condition == Condition::Paused { Some(Sign::Pause) } else { Sign::crown_of(sheet, server) };
    Words::Text { name: "role", words: sheet.view.say(server.role_word()), colour, is_bold, sign }
}

/// Adds the lines that follow the role and the term, the most important one first.
fn add_details(lines: &mut Vec<Words>, sheet: &Sheet<'_>, server: &ServerState<'_>, membership: Option<&'static str>) {
    if let Some((_, note)) = sheet.view.server_notes.iter().find(|(id, _)| *id == server.id) {
        lines.push(Words::plain("note", note.clone(), Colour::Ink));
    }
    lines.extend(tally_line(sheet, server));

    // The quorums left of the logs (see `rails`) can already show the old and the new voters.
    let has_voter_rails = rails::shown(sheet).is_some_and(|quorum| !quorum.is_about_answers);
    if let Some(membership) = membership
        && (!has_voter_rails || is_voteless(membership))
    {
        lines.push(Words::plain("seat", sheet.view.say(membership), Colour::Ink));
    }

    lines.extend(clock_line(sheet, server));
    lines.extend(next_index_or_vote_line(sheet, server));
    lines.extend(slowness_line(sheet, server));
    lines.extend(session_line(sheet, server).or_else(|| distance_line(sheet, server)));
}

/// Returns the votes of a candidate or of a winner: as pips, or in words if the voters are many.
fn tally_line(sheet: &Sheet<'_>, server: &ServerState<'_>) -> Option<Words> {
    let election = &sheet.moment.mechanisms.election;
    let votes = match server.votes {
        Some(votes) => votes,
        // The pips of a winner never take the place of its role.
        None if room_for_lines(sheet) <= 2 => return None,
        None => election.winners.iter().find(|(id, _)| *id == server.id)?.1,
    };

    if votes.of <= MAX_PIPS {
        let refusals = election.refusals.iter().filter(|(candidate, _)| *candidate == server.id).count();
        return Some(Words::Votes { votes, refusals, colour: Colour::of_term(server.term), term: None });
    }

    let mut words = sheet.view.say(text::tally(votes));
    if Font::regular(sheet.view.smallest()).width(&words) > MAX_TALLY_WIDTH {
        words = alloc::format!("{}/{}", votes.have, votes.of);
    }
    Some(Words::plain("votes", words, Colour::Ink))
}

fn clock_line(sheet: &Sheet<'_>, server: &ServerState<'_>) -> Option<Words> {
    let speed = text::clock_speed(server.pace.as_deref()?);
    let choices: &[Text] = if sheet.seating.has_one_line() { &[speed.short] } else { &[speed.long, speed.short] };
    Words::fitting(sheet, "pace", choices, Colour::Fault, Some(Sign::Clock))
}

fn next_index_or_vote_line(sheet: &Sheet<'_>, server: &ServerState<'_>) -> Option<Words> {
    let has_logs = sheet.view.arrangement != Arrangement::Ring;
    if has_logs && let Some(next) = sheet.moment.mechanisms.next_index(server.id) {
        let choices = [replication::next_index(next), replication::variable("next", next)];
        if let Some(line) = Words::fitting(sheet, "next-label", &choices, Colour::Ink, None) {
            return Some(line);
        }
    }
    Some(Words::plain("vote", sheet.view.say(text::vote(server.vote?)), Colour::Ink))
}

/// Returns the time of a disk write, or else the reason why a server follows slowly.
fn slowness_line(sheet: &Sheet<'_>, server: &ServerState<'_>) -> Option<Words> {
    if let Some(time) = server.write_time {
        let choices = [text!("disk {time}", time = duration(time))];
        if let Some(line) = Words::fitting(sheet, "write-time", &choices, Colour::Ink, None) {
            return Some(line);
        }
    }
    if !sheet.moment.parts.has(RaftPart::Names) {
        return None;
    }

    let choices: &[Text] = match &server.link_speed {
        _ if server.has_slow_disk => &[text::SLOW_DISK.into()],
        _ if !has_slow_link(sheet, server) => return None,
        Some(speed) => &[text!("link: {speed}", speed), speed.clone(), text::SLOW_LINK.into()],
        None => &[text::SLOW_LINK.into()],
    };
    Words::fitting(sheet, "slow", choices, Colour::Fault, None)
}

/// Returns true if the link to or from the leader is unusually slow. Between sites, slow links are normal.
fn has_slow_link(sheet: &Sheet<'_>, server: &ServerState<'_>) -> bool {
    let moment = sheet.moment;
    let Some(leader) = moment.leader() else { return false };
    let links = [(leader.id, server.id), (server.id, leader.id)];
    moment.sites.is_empty() && links.iter().any(|link| moment.slow_links.contains(link))
}

/// Returns the last request of the retrying client in a server's session.
fn session_line(sheet: &Sheet<'_>, server: &ServerState<'_>) -> Option<Words> {
    let retry = sheet.moment.mechanisms.retry.as_ref()?;
    if sheet.view.arrangement == Arrangement::Ring {
        return None;
    }

    // Beside a request that waits, an earlier one that is done would only distract.
    let matters = |serial| serial == retry.serial || sheet.subjects.is_about(Mechanism::Sessions);
    let (_, serial) = *retry.sessions.iter().find(|(id, serial)| *id == server.id && matters(*serial))?;
    let choices = [requests::done(retry.client, serial), requests::request_name(retry.client, serial)];
    Words::fitting(sheet, "session", &choices, Colour::Ink, None)
}

/// Returns the speed of the link from the leader, in a cluster with sites.
fn distance_line(sheet: &Sheet<'_>, server: &ServerState<'_>) -> Option<Words> {
    let moment = sheet.moment;
    let speed = server.link_speed.as_ref()?;
    let leader = moment.leader()?;
    if moment.sites.is_empty() || server.condition != Condition::Up || moment.cuts.contains(&(leader.id, server.id)) {
        return None;
    }
    Words::fitting(sheet, "distance", &[text!("link: {speed}", speed), speed.clone()], Colour::Soft, None)
}

fn room_for_term(sheet: &Sheet<'_>) -> f64 {
    if sheet.seating.has_one_line() { TERM_COLUMN - 3.0 } else { sheet.seating.words.x }
}

/// Returns the number of lines that fit beside a server, which is at least 2.
pub fn room_for_lines(sheet: &Sheet<'_>) -> usize {
    ((sheet.seating.words.y / line_height(sheet)) as usize).max(2)
}

fn pip_width(votes: Tally, room: f64) -> f64 {
    (room - glyphs::MAJORITY_GAP) / votes.of as f64
}

fn width_before_pips(sheet: &Sheet<'_>, term: &str) -> f64 {
    Font::regular(sheet.view.smallest()).width(term) + 2.0
}

fn line_height(sheet: &Sheet<'_>) -> f64 {
    sheet.seating.word_size * 1.23
}

/// Adds the lines to the marks of their server, and keeps messages off them. Here, x is a distance from the server's
/// centre, which `seat.side` turns to the left or right.
pub fn add(marks: &mut Vec<Mark>, sheet: &mut Sheet<'_>, seat: &Seat, mut lines: Vec<Words>) {
    let seating = sheet.seating;
    let is_one_line = seating.has_one_line();
    // Side by side, the terms form a column, and the roles the next one.
    if is_one_line && let [Words::Text { name: "role", .. }, _] = lines[..] {
        lines.swap(0, 1);
    }

    let step = line_height(sheet);
    let count = lines.len() as f64;
    // `lift` is 0 for lines that are level with their server, -1 above it, and 1 under it.
    let middle_y = seat.lift * (seating.half.y + 1.0 + count * step / 2.0);
    let near = seat.to_words;
    let mut far = near;
    for (n, line) in lines.into_iter().enumerate() {
        let (start, room) = match (is_one_line, n) {
            (true, 0) if count == 1.0 => (point(near, 0.0), seating.words.x),
            (true, 0) => (point(near, 0.0), room_for_term(sheet)),
            (true, _) => (point(near + TERM_COLUMN, 0.0), seating.words.x - TERM_COLUMN),
            (false, _) => (point(near, middle_y + (n as f64 - (count - 1.0) / 2.0) * step), seating.words.x),
        };
        let width = add_line(marks, sheet, line, seat.side, start, room);
        far = far.max(start.x + width);
    }

    let height = if is_one_line { step } else { count * step };
    let area = Rect::around(seat.at.plus(seat.side * (near + far) / 2.0, middle_y), far - near, height);
    sheet.solid.push(Solid { area, corner: 0.0 });
}

/// Adds one line, and returns its width.
fn add_line(marks: &mut Vec<Mark>, sheet: &Sheet<'_>, line: Words, side: f64, start: Point, room: f64) -> f64 {
    let Sheet { view, seating, .. } = *sheet;
    let at = |x: f64| point(side * x, start.y);
    match line {
        Words::Votes { votes, refusals, colour, term } => {
            let mut indent = 0.0;
            if let Some(term) = term {
                indent = width_before_pips(sheet, &term);
                let font = Font::regular(view.smallest());
                marks.push(Label::new("term", at(start.x + indent / 2.0 - 1.0), term, font, colour).into());
            }

            let pip = pip_width(votes, room - indent).min(seating.word_size);
            let width = glyphs::pips_width(votes, pip);
            glyphs::add_votes(marks, at(start.x + indent + width / 2.0), votes, refusals, pip, colour);
            indent + width
        }
        Words::Text { name, words, colour, is_bold, sign } => {
            let mut indent = 0.0;
            if let Some(sign) = sign {
                indent = SIGN_WIDTH;
                marks.push(sign.mark(at(start.x + 6.5), colour));
            }

            let font = Font { size: seating.word_size, is_bold }.shrunk(&words, room - indent, view.smallest());
            let label = Label::new(name, at(start.x + indent), font.fit(words, room - indent), font, colour);
            let width = font.width(&label.words);
            marks.push(label.anchored(if side > 0.0 { Anchor::Start } else { Anchor::End }).into());
            indent + width
        }
    }
}
