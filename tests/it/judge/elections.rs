//! The meaning of the story's sentences about elections, terms and transfers.

use raft_core::RoleName::{Candidate, Follower, Leader, PreCandidate};
use raft_core::{Election, Message, ReadMode, RoleName, RuleSet, ServerId, VoteRefusal};
use raft_sim::scenario::{Action, Protocol, Who};

use super::moment::{History, Moment, progress};
use super::sentence::Sentence;
use super::{is_true, logs};

/// Returns true if a sentence about the decision of a server holds.
pub fn holds(s: &Sentence, m: &Moment, history: &History) -> Option<bool> {
    let me = s.subject()?;
    let [was, is] = m.views(me)?;
    let reason = || Some(is_true(&s.clause("reason")?, m, history));
    let got = |name| m.message(s.server(name)?, me);
    let got_term = |name| got(name).and(m.envelope()).map(|envelope| envelope.term);
    let config = || m.after.settings().of_server(me).config();
    let timed_out = || {
        let is_due = m.before.server(me)?.election_timer().is_none_or(|(_, due)| due <= m.after.now());
        // The action waits while a write blocks the server.
        let has_waited = m.action.is_none() && m.after.settings().of_server(me).disk_blocks;
        Some(m.gone.is_none() && (is_due || has_waited || m.action == Some(Action::Timeout(Who::Server(me)))))
    };
    let votes =
        || Some(matches!(got("candidate")?, Message::RequestVote { .. }) && is.voted_for == s.server("candidate"));
    let rejects = || {
        let refusal = |message: &Message| matches!(message, Message::RequestVoteReply { refused: Some(_) });
        Some(matches!(got("candidate")?, Message::RequestVote { .. }) && m.sends(me, s.server("candidate")?, refusal))
    };
    let ignores = || Some(matches!(got("candidate")?, Message::RequestVote { .. }) && m.sent().next().is_none());
    let follows = || {
        let (leader, term) = (s.server("leader")?, s.term("term")?);
        Some(is.leader == Some(leader) && got_term("leader")? == term && history.leaders.contains(&(term, leader)))
    };
    let adopts = |name| Some(got_term(name)? == s.term("term")? && was.term < is.term && is.term >= s.term("term")?);
    Some(match s.kind() {
        "{candidate} starts an election for term {term} and votes for itself: {reason}." => {
            (is.term, is.voted_for) == (s.term("term")?, Some(me)) && was.role != Leader && reason()?
        }
        "the election timer expired" => timed_out()?,
        "a majority granted pre-votes" => {
            let granted =
                matches!(m.envelope().map(|it| &it.message), Some(Message::PreVoteReply { refused: None, .. }));
            let from = m.envelope().map(|envelope| envelope.from);
            let agrees = |id| id == me || granted && (was.votes.contains(&id) || from == Some(id));
            m.is_majority(was.members, agrees) || m.edits("election-config")
        }
        "the leader sent a TimeoutNow request" => m.envelope()?.message == Message::TimeoutNow,
        "{server} starts no election: as far as {server} knows, it is not a voter." => {
            !is.members.votes(me) || history.told_of_removal.contains(&me)
        }
        "{server} starts no election: its setting never-leads is on." => {
            is.role == Follower && config().election == Election::Never
        }
        "{voter} votes for {candidate}." => votes()?,
        "{voter} votes for {candidate} in term {term}." => votes()? && adopts("candidate")?,
        "{voter} remembers no earlier vote in this term." => was.term < is.term || was.voted_for.is_none(),
        "{voter} rejects {candidate}'s vote request: {reason}." => rejects()? && refusal(&s.clause("reason")?, m)?,
        "{voter} adopts term {term}, but rejects {candidate}'s vote request: {reason}." => {
            adopts("candidate")? && rejects()? && refusal(&s.clause("reason")?, m)?
        }
        "{candidate} reports a log ({theirs}) that is at least as up-to-date as {voter}'s ({ours})." => refusal(s, m)?,
        "{candidate} receives {voter}'s rejection: {reason}." => {
            got("voter")?;
            let (reply, reason) = (&m.gone.as_ref()?.parcel, s.clause("reason")?);
            let mut answered = history.requests.iter().filter(|then| then.sent().any(|sent| sent.parcel == *reply));
            answered.any(|then| refusal(&reason, then) == Some(true))
        }
        "{candidate} has 1 of {need} required votes (its own)." => has_votes(s, m, me, false, 1)?,
        "{candidate} has 1 of {need} required pre-votes (its own)." => has_votes(s, m, me, true, 1)?,
        "{candidate} has {have} of {need} required votes, with {voter}'s vote." => {
            has_votes(s, m, s.server("voter")?, false, s.count("have")?)?
        }
        "{candidate} has {have} of {need} required pre-votes: {voter} granted a pre-vote." => {
            has_votes(s, m, s.server("voter")?, true, s.count("have")?)?
        }
        "{leader} becomes the leader of term {term} with votes from {voters}." => {
            let term = s.term("term")?;
            let voted = |voter: &ServerId| *voter == me || history.votes.contains(&(term, *voter, me));
            let leads = is.role == Leader || !is.members.votes(me);
            was.role != Leader && leads && is.term == term && s.servers("voters")?.iter().all(voted)
        }
        "{server} follows {leader}, the leader of term {term}." => follows()?,
        "{server} follows {leader}, the leader of term {term}, and stores {entries}." => {
            follows()? && logs::stores(s, m)?
        }
        "{server} adopts term {term} from {sender}." => adopts("sender")?,
        "{leader} steps down: {sender} has a higher term ({term})." => was.role == Leader && adopts("sender")?,
        "{candidate} becomes a follower again: {sender} has a higher term ({term})." => {
            matches!(was.role, Candidate | PreCandidate) && adopts("sender")?
        }
        "{candidate} becomes a follower again: {leader} is the leader of this term." => {
            was.role != Follower && is.leader == s.server("leader") && history.leaders.contains(&(is.term, is.leader?))
        }
        "{candidate} becomes a follower again: {candidate} is not a voter of the committed configuration." => {
            let (Message::RequestVoteReply { refused } | Message::PreVoteReply { refused, .. }) =
                &m.envelope()?.message
            else {
                return Some(false);
            };
            was.role != Follower && is.role == Follower && matches!(refused, Some(VoteRefusal::Removed { .. }))
        }
        "{leader} steps down: during an election timeout, it got no answers from a majority." => {
            let answered = |id| id == me || progress(&was, id).is_some_and(|follower| follower.active);
            (was.role, is.role) == (Leader, Follower) && !m.is_majority(was.members, answered)
        }
        "{leader} counts {have} of {need} required voters. The others may have a new leader." => {
            let answered = |id: &&ServerId| **id == me || progress(&was, **id).is_some_and(|follower| follower.active);
            let tally = |set: &[ServerId]| (set.iter().filter(answered).count(), m.rules().majority(set.len()));
            [tally(&was.members.voters), tally(&was.members.outgoing)].contains(&(s.count("have")?, s.count("need")?))
        }
        "{leader} steps down: {leader} is not a voter of the committed configuration."
        | "A removed leader stays leader until the new configuration is committed." => {
            is.role == Follower && !is.members.votes(me) && is.members_index <= is.commit
        }
        "{server} ignores {sender}'s message: the message is from the old term {term}." => {
            got_term("sender")? == s.term("term")? && s.term("term")? < was.term && is.last == was.last
        }
        "{server} ignores an outdated message from {sender}." => {
            let is_rival = was.role == Leader && is.role == Leader && m.carried().is_some();
            got("sender").is_some() && !is_rival && (is.last == was.last || m.edits("match-after-rejection"))
        }

        // PreVote, and servers that hear a leader.
        "{server} asks for pre-votes for term {term}: the election timer expired." => {
            timed_out()? && s.term("term")? == if is.role == PreCandidate { is.term.next() } else { is.term }
        }
        "The election starts only if a majority grants a pre-vote." => {
            is.role == PreCandidate || m.is_majority(was.members, |id| id == me) || m.edits("election-config")
        }
        "{voter} grants {candidate} a pre-vote for term {term}." => {
            let grant = Message::PreVoteReply { next: s.term("term")?, refused: None };
            m.sends(me, s.server("candidate")?, |message| *message == grant)
        }
        "{voter} rejects {candidate}'s pre-vote request: {reason}." => {
            let rejects = |message: &Message| matches!(message, Message::PreVoteReply { refused: Some(_), .. });
            m.sends(me, s.server("candidate")?, rejects) && refusal(&s.clause("reason")?, m)?
        }
        "{leader} ignores {candidate}'s vote request: {leader} is the leader." => ignores()? && is.role == Leader,
        "{voter} ignores {candidate}'s vote request: {voter} recently heard from {leader}, the leader." => {
            ignores()? && hears(s, m)?
        }
        "{voter} ignores {candidate}'s request: {reason}." => {
            got("candidate").is_some() && m.sent().next().is_none() && reason()?
        }
        "{voter} ignores {candidate}'s request: a leader may still have a lease."
        | "A lease relies on the servers that recently replied to the leader. {voter} may be one of them." => {
            got("candidate").is_some() && m.sent().next().is_none() && config().reads == ReadMode::Lease
        }

        // Transfers.
        "{leader} starts to transfer the leadership to {target}."
        | "{leader} rejects new commands until the transfer ends." => is.transfer == s.server("target"),
        "{leader} tells {target} to start an election now (TimeoutNow request)." => {
            m.sends(me, s.server("target")?, |message| *message == Message::TimeoutNow)
        }
        "{leader} cancels the leadership transfer to {target}: {target} has not taken over in time." => {
            was.transfer == s.server("target") && is.transfer.is_none()
        }
        "{leader} rejects the command: a leadership transfer to {target} is in progress." => {
            was.transfer == s.server("target") && is.last == was.last
        }
        "{leader} rejects the leadership transfer: {leader} is already the leader." => {
            is.role == Leader && is.transfer == was.transfer
        }
        "{leader} rejects the leadership transfer: {reason}." => is.transfer == was.transfer && reason()?,
        "{server} is a learner, and only a voter can be the leader" => is.members.listens(s.server("server")?),
        "{server} is not in the cluster" => !is.members.contains(s.server("server")?),
        _ => return logs::holds(s, m, history),
    })
}

/// Returns true if a reason for the answer to a vote request holds. The request arrives at this moment.
pub fn refusal(s: &Sentence, m: &Moment) -> Option<bool> {
    let request = m.envelope()?;
    let [was, is] = m.views(request.to)?;
    let (Message::RequestVote { last, .. } | Message::RequestPreVote { last, .. }) = request.message else {
        return None;
    };
    let compares = || Some((s.position("theirs")?, s.position("ours")?) == (last, was.last));
    let is_the_voter = s.server("voter")? == request.to;
    Some(
        is_the_voter
            && match s.kind() {
                "the request is from term {old}, and the current term is {current}" => {
                    (s.term("old")?, s.term("current")?) == (request.term, is.term) && request.term < is.term
                }
                "the request is for term {next}, and {voter} grants pre-votes only for terms after its own term {current}" =>
                {
                    let asks = Message::RequestPreVote { next: s.term("next")?, last };
                    request.message == asks && s.term("current")? == is.term && s.term("next")? <= is.term
                }
                "{voter} already voted for itself in this term" => is.voted_for == Some(request.to),
                "{voter} already voted for {candidate} in this term" => is.voted_for == s.server("candidate"),
                "{voter} is the leader" => is.role == Leader,
                "{voter} recently heard from {leader}, the leader" => hears(s, m)?,
                "the candidate is not a voter of the committed configuration" => {
                    !is.members.votes(request.from) && is.members_index <= is.commit
                }
                "{voter}'s log ({ours}) is more up-to-date than the log that the candidate reports ({theirs})" => {
                    compares()? && (was.last.term, was.last.index) > (last.term, last.index)
                }
                "{candidate} reports a log ({theirs}) that is at least as up-to-date as {voter}'s ({ours})." => {
                    compares()? && (was.last.term, was.last.index) <= (last.term, last.index)
                }
                "the edited rule {rule} says so" => {
                    s.says("rule", "up-to-date") && m.edits("up-to-date") && last >= was.last
                }
                kind => panic!("the judge does not know the reason \"{kind}\""),
            },
    )
}

/// Returns true if the voter is in touch with another server, which it knows as the leader.
fn hears(s: &Sentence, m: &Moment) -> Option<bool> {
    let [was, _] = m.views(s.server("voter")?)?;
    Some(was.in_touch && was.leader == s.server("leader") && was.leader != Some(was.id))
}

/// Returns the votes or pre-votes of a candidate when that of `voter` is added.
fn counted(m: &Moment, candidate: ServerId, voter: ServerId, pre: bool) -> Option<Vec<ServerId>> {
    let [was, is] = m.views(candidate)?;
    let is_granted = match m.message(voter, candidate) {
        Some(Message::PreVoteReply { refused: None, .. }) => pre,
        Some(Message::RequestVoteReply { refused: None }) => !pre,
        _ => voter == candidate,
    };
    let goes_on = if pre { voter != candidate } else { was.role == Candidate && was.term == is.term };
    is_granted.then(|| was.votes.iter().copied().filter(|_| goes_on).chain([voter]).collect())
}

fn has_votes(s: &Sentence, m: &Moment, voter: ServerId, pre: bool, have: usize) -> Option<bool> {
    let [was, _] = m.views(s.server("candidate")?)?;
    let votes = counted(m, was.id, voter, pre)?;
    let different = votes.iter().collect::<std::collections::BTreeSet<_>>().len();
    let need = s.count("need")?;
    let is_need = match m.after.protocol() {
        Protocol::Raft => {
            [&was.members.voters, &was.members.outgoing].iter().any(|set| m.rules().majority(set.len()) == need)
        }
        // One bug lets a minority elect.
        Protocol::MultiPaxos => (was.members.voters.len() / 2 + 1).checked_sub(need)? <= m.after.bugs().len(),
    };
    Some([votes.len(), different].contains(&have) && (is_need || m.edits("election-config")))
}

/// Returns true if a vote arrives at a candidate that has one of these roles by now.
pub fn is_late(s: &Sentence, m: &Moment, roles: &[RoleName]) -> Option<bool> {
    let [was, _] = m.views(s.server("candidate")?)?;
    Some(
        *m.message(s.server("voter")?, was.id)? == Message::RequestVoteReply { refused: None }
            && roles.contains(&was.role),
    )
}

/// Returns true if the votes or pre-votes in joint consensus are counted correctly.
pub fn has_joint_votes(s: &Sentence, m: &Moment, pre: bool) -> Option<bool> {
    let [was, _] = m.views(s.server("candidate")?)?;
    let votes = counted(m, was.id, s.server("voter")?, pre)?;
    let tally = |set: &[ServerId]| vec![set.iter().filter(|id| votes.contains(id)).count() as u64, set.len() as u64];
    let told = [s.numbers("old")?, s.numbers("new")?];
    Some(told == [tally(&was.members.outgoing), tally(&was.members.voters)] || m.edits("election-config"))
}
