//! Sentences about the decisions of servers, with their reasons.
//!
//! A sentence says only what its note shows, so it is true with each protocol and with each edited rule. Where the
//! note contradicts the paper's reason, the sentence names the rule instead.

use raft_core::{
    AppendRefusal, Cause, Confirmed, Index, NoChange, NotYet, Note, Position, ServerId, StepDown, Tally, Term,
    VoteRefusal,
};
use raft_sim_scenario::text::Text;

use super::phrases::{entries, log_end};
use super::{Line, detail, members, names, story};

/// Returns the line of a decision.
pub(super) fn decision(id: ServerId, note: &Note) -> Line {
    let line = match note {
        // Elections (§5.2, §5.4.1).
        Note::Campaigns { term, cause } => campaigns(id, *term, *cause),
        Note::DoesNotStand => {
            detail(text!("{server} starts no election: as far as {server} knows, it is not a voter.", server = id))
                .see("§6")
        }
        Note::NeverStands => detail(text!("{server} starts no election: its setting never-leads is on.", server = id)),
        // Only a wrong rule or a wrong program votes for an older log.
        Note::GrantsVote { to, theirs, ours } if theirs < ours => {
            story(text!("{voter} votes for {candidate}.", voter = id, candidate = to)).see("§5.4.1")
        }
        Note::GrantsVote { to, theirs, ours } => {
            story(text!("{voter} votes for {candidate}.", voter = id, candidate = to))
                .because(up_to_date(*to, *theirs, id, *ours))
                .see("§5.4.1")
        }
        Note::RefusesVote { to, reason } => {
            let (reason, section) = vote_refusal(id, reason);
            story(text!("{voter} rejects {candidate}'s vote request: {reason}.", voter = id, candidate = to, reason))
                .see(section)
        }
        Note::CountsVote { from, have: 1, need } if *from == id => {
            detail(text!("{candidate} has 1 of {need} required votes (its own).", candidate = id, need)).see("§5.2")
        }
        Note::CountsVote { from, have, need } => detail(text!(
            "{candidate} has {have} of {need} required votes, with {voter}'s vote.",
            candidate = id,
            have,
            need,
            voter = from
        ))
        .see("§5.2"),
        Note::CountsJointVote { from, pre: true, old, new } => detail(text!(
            "After {voter}'s pre-vote, {candidate} has pre-votes from {old} old voters and {new} new voters.",
            voter = from,
            candidate = id,
            old = tally(old),
            new = tally(new)
        ))
        .see("§6"),
        Note::CountsJointVote { from, pre: false, old, new } => detail(text!(
            "After {voter}'s vote, {candidate} has votes from {old} old voters and {new} new voters.",
            voter = from,
            candidate = id,
            old = tally(old),
            new = tally(new)
        ))
        .see("§6"),
        Note::HearsRefusal { from, reason } => {
            let (reason, section) = vote_refusal(*from, reason);
            detail(text!("{candidate} receives {voter}'s rejection: {reason}.", candidate = id, voter = from, reason))
                .see(section)
        }
        // An external program need not report its votes.
        Note::Leads { term, votes } if votes.is_empty() => {
            story(text!("{server} becomes the leader of term {term}.", server = id, term)).see("§5.2")
        }
        Note::Leads { term, votes } => {
            let voters = names(votes);
            story(text!(
                "{leader} becomes the leader of term {term} with votes from {voters}.",
                leader = id,
                term,
                voters
            ))
            .see("§5.2")
        }
        Note::Follows { leader, term } => {
            story(text!("{server} follows {leader}, the leader of term {term}.", server = id, leader, term)).see("§5.2")
        }
        Note::StepsDown { reason, led } => steps_down(id, reason, *led),
        Note::AdoptsTerm { term, from } => {
            detail(text!("{server} adopts term {term} from {sender}.", server = id, term, sender = from)).see("§5.1")
        }
        Note::IgnoresStale { from, term } => detail(text!(
            "{server} ignores {sender}'s message: the message is from the old term {term}.",
            server = id,
            sender = from,
            term
        ))
        .see("§5.1"),
        Note::LateVote { from, leads: true } => detail(text!(
            "{voter}'s vote arrives late: {candidate} is already the leader.",
            voter = from,
            candidate = id
        ))
        .see("§5.2"),
        Note::LateVote { from, leads: false } => detail(text!(
            "{voter}'s vote arrives late: {candidate} is no longer a candidate.",
            voter = from,
            candidate = id
        ))
        .see("§5.2"),
        Note::IgnoresLate { from } => {
            detail(text!("{server} ignores an outdated message from {sender}.", server = id, sender = from))
        }

        // PreVote and leader stickiness (thesis §9.6, §4.2.3).
        Note::AsksFirst { next } => story(text!(
            "{server} asks for pre-votes for term {term}: the election timer expired.",
            server = id,
            term = next
        ))
        .because("The election starts only if a majority grants a pre-vote.")
        .see("thesis §9.6"),
        Note::WouldVote { to, next } => detail(text!(
            "{voter} grants {candidate} a pre-vote for term {term}.",
            voter = id,
            candidate = to,
            term = next
        ))
        .see("thesis §9.6"),
        Note::WouldNotVote { to, reason } => refuses_pre_vote(id, *to, reason),
        Note::CountsPreVote { from, have: 1, need } if *from == id => {
            detail(text!("{candidate} has 1 of {need} required pre-votes (its own).", candidate = id, need))
                .see("thesis §9.6")
        }
        Note::CountsPreVote { from, have, need } => detail(text!(
            "{candidate} has {have} of {need} required pre-votes: {voter} granted a pre-vote.",
            candidate = id,
            have,
            need,
            voter = from
        ))
        .see("thesis §9.6"),
        // Server 0 stands for no leader.
        Note::IgnoresCandidate { from, leader: ServerId(0) } => {
            let reason = edited_rule("ignores-candidates");
            story(text!("{voter} ignores {candidate}'s request: {reason}.", voter = id, candidate = from, reason))
        }
        Note::IgnoresCandidate { from, leader } if *leader == id => story(text!(
            "{leader} ignores {candidate}'s vote request: {leader} is the leader.",
            leader,
            candidate = from
        ))
        .see("thesis §4.2.3"),
        Note::IgnoresCandidate { from, leader } => story(text!(
            "{voter} ignores {candidate}'s vote request: {voter} recently heard from {leader}, the leader.",
            voter = id,
            candidate = from,
            leader
        ))
        .see("thesis §4.2.3"),
        Note::KeepsPromise { from } => story(text!(
            "{voter} ignores {candidate}'s request: a leader may still have a lease.",
            voter = id,
            candidate = from
        ))
        .because(text!(
            "A lease relies on the servers that recently replied to the leader. {voter} may be one of them.",
            voter = id
        ))
        .see("thesis §6.4.1"),

        // Leadership transfer (thesis §3.10).
        Note::HandsOver { to } => {
            story(text!("{leader} starts to transfer the leadership to {target}.", leader = id, target = to))
                .because(text!("{leader} rejects new commands until the transfer ends.", leader = id))
                .see("thesis §3.10")
        }
        Note::TellsToStand { to } => story(text!(
            "{leader} tells {target} to start an election now (TimeoutNow request).",
            leader = id,
            target = to
        ))
        .see("thesis §3.10"),
        Note::GivesUpTransfer { to } => story(text!(
            "{leader} cancels the leadership transfer to {target}: {target} has not taken over in time.",
            leader = id,
            target = to
        ))
        .see("thesis §3.10"),
        Note::RefusesCommand { to } => story(text!(
            "{leader} rejects the command: a leadership transfer to {target} is in progress.",
            leader = id,
            target = to
        ))
        .see("thesis §3.10"),
        Note::RefusesTransfer { to, .. } if *to == id => {
            story(text!("{leader} rejects the leadership transfer: {leader} is already the leader.", leader = id))
                .see("thesis §3.10")
        }
        Note::RefusesTransfer { to, listens } => {
            let reason = if *listens {
                text!("{server} is a learner, and only a voter can be the leader", server = to)
            } else {
                text!("{server} is not in the cluster", server = to)
            };
            story(text!("{leader} rejects the leadership transfer: {reason}.", leader = id, reason)).see("thesis §3.10")
        }

        // Replication (§5.3, §5.4.2, §8).
        Note::AppendsCommand { at } => {
            story(text!("{leader} appends the command as entry {entry}.", leader = id, entry = at)).see("§5.3")
        }
        Note::AppendsNoop { at } => {
            story(text!("{leader} appends an empty entry ({entry}) at the start of its term.", leader = id, entry = at))
                .because("When this entry is committed, the entries of earlier terms before it are committed, too.")
                .see("§8")
        }
        Note::Redirects { leader: Some(leader) } => {
            story(text!("{server} redirects the client to {leader}, the leader.", server = id, leader)).see("§8")
        }
        Note::Redirects { leader: None } => {
            story(text!("{server} rejects the request: {server} is not the leader and knows no leader.", server = id))
                .see("§8")
        }
        Note::Stores { first, last } => {
            story(text!("{server} stores {entries}.", server = id, entries = entries(*first, *last))).see("§5.3")
        }
        Note::RefusesAppend { from, reason } => refuses_append(id, *from, reason),
        // Only a wrong rule or a wrong program removes an entry without a conflict.
        Note::Truncates { from, last, theirs } if from.term == *theirs => {
            story(text!("{server} removes {entries}.", server = id, entries = entries(from.index, *last))).see("§5.3")
        }
        Note::Truncates { from, last, theirs } => {
            story(text!("{server} removes {entries}.", server = id, entries = entries(from.index, *last)))
                .because(text!(
                    "Entry {index} conflicts with the leader's log: its term is {ours}, and the leader's entry has term {theirs}.",
                    index = from.index,
                    ours = from.term,
                    theirs
                ))
                .see("§5.3")
        }
        Note::Matches { follower, matched } => detail(text!(
            "{leader} knows that {follower}'s log matches up to entry {index}.",
            leader = id,
            follower,
            index = matched
        ))
        .see("§5.3"),
        Note::Backtracks { follower, next } => story(text!(
            "{leader} goes back to entry {index} for {follower}, to find where the two logs match.",
            leader = id,
            index = next,
            follower
        ))
        .see("§5.3"),
        Note::FindsLoss { follower, matched } => story(text!(
            "{follower} lacks entries that {leader} has counted, and {leader} goes back.",
            follower,
            leader = id
        ))
        .because(text!(
            "{leader} counted the entries up to {index}, and {follower} now rejects them. These copies no longer count.",
            leader = id,
            index = matched,
            follower
        ))
        .see("§5.3"),
        Note::ProbesAgain { follower, next } => story(text!(
            "{leader} goes back to entry {index} for {follower}, and sends one message at a time again.",
            leader = id,
            index = next,
            follower
        ))
        .because(text!("{follower} answered heartbeats, but not the entries that were sent before them.", follower))
        .see("thesis §10.2.2"),
        Note::Commits { index, copies, of } => story(text!(
            "{leader} commits up to entry {index}: it counts the entry on {copies} of {all} voters.",
            leader = id,
            index,
            copies,
            all = of
        ))
        .see("§5.3"),
        Note::CountsJointCopies { index, old, new } => detail(text!(
            "{leader} counts entry {index} on {old} old voters and {new} new voters.",
            leader = id,
            index,
            old = tally(old),
            new = tally(new)
        ))
        .see("§6"),
        Note::NotCommitted { at, why: NotYet::NoJointMajority { old, new } } => detail(text!(
            "{leader} does not commit entry {entry} yet: it counts the entry on {old} old voters and {new} new voters.",
            leader = id,
            entry = at,
            old = tally(old),
            new = tally(new)
        ))
        .see("§6"),
        Note::NotCommitted { at, why: NotYet::TooFewCopies { have, need } } => detail(text!(
            "{leader} does not commit entry {entry} yet: it counts {have} of {need} required copies on voters.",
            leader = id,
            entry = at,
            have,
            need
        ))
        .see("§5.3"),
        Note::NotCommitted { at, why: NotYet::OldTerm { entry, current } } => {
            holds_back_old_entry(id, *at, *entry, *current)
        }
        Note::LearnsCommit { index } => {
            detail(text!("{server} learns that entries up to {index} are committed.", server = id, index)).see("§5.3")
        }

        // Streams of entries.
        Note::AsksForStream { of, after, epoch } => story(text!(
            "{server} asks {leader} for stream {number}, {place}.",
            server = id,
            leader = of,
            number = epoch,
            place = stream_start(*after)
        )),
        Note::OpensStream { with, after } => story(text!(
            "{leader} opens a stream to {follower} that starts {place}.",
            leader = id,
            follower = with,
            place = stream_start(*after)
        )),
        Note::ResetsStream { to, at } => story(text!(
            "{leader} opens no stream to {follower}: {leader} does not accept the entry after which the stream would start.",
            leader = id,
            follower = to
        ))
        .because(text!(
            "{follower} can request a stream that starts {place}.",
            follower = to,
            place = stream_start(*at)
        )),
        Note::StreamBreaks { missing } => story(text!(
            "{server} reopens the stream from its leader: {server} cannot continue at entry {index}.",
            server = id,
            index = missing
        )),
        Note::StreamIsStuck => story(text!(
            "{server} received nothing on its stream for too long. {server} reopens the stream.",
            server = id
        )),

        // Snapshots (§7).
        Note::TakesSnapshot { last, base } if *base == last.index => {
            story(text!("{server} takes a snapshot up to entry {entry}.", server = id, entry = last)).see("§7")
        }
        Note::TakesSnapshot { last, base } => {
            story(text!("{server} takes a snapshot up to entry {entry}.", server = id, entry = last))
                .because(text!("The entries after {index} stay in the log for slow followers.", index = base))
                .see("§7")
        }
        Note::SendsSnapshot { to, last } => {
            let line = story(text!(
                "{leader} sends {follower} a snapshot up to entry {entry}.",
                leader = id,
                follower = to,
                entry = last
            ));
            // Only an edited rule makes a leader send an empty snapshot.
            let why = (last.index > Index(0)).then(|| {
                text!("{leader}'s log no longer has the entries that {follower} needs.", leader = id, follower = to)
            });
            Line { why, ..line }.see("§7")
        }
        Note::InstallsSnapshot { last, kept } => {
            story(text!("{server} installs the snapshot up to entry {entry}.", server = id, entry = last))
                .because(if *kept {
                    "The later entries of the log stay."
                } else {
                    "The snapshot replaces the whole log."
                })
                .see("§7")
        }
        Note::IgnoresSnapshot { last, commit } => {
            let reason = if last.index <= *commit {
                text!("{server}'s commit index is already {commit}", server = id, commit)
            } else {
                edited_rule("installs-snapshot")
            };
            story(text!(
                "{server} ignores the snapshot up to entry {entry}: {reason}.",
                server = id,
                entry = last,
                reason
            ))
            .see("§7")
        }

        // Membership (§6, thesis §4).
        Note::ChangesMembers { at, membership } => story(text!(
            "{leader} appends a new configuration as entry {entry}: {members}.",
            leader = id,
            entry = at,
            members = members(membership)
        ))
        .because(if membership.is_joint() {
            "In joint consensus, the leader counts the old and the new voters separately."
        } else {
            "The leader uses the configuration at once, before it is committed."
        })
        .see("§6"),
        Note::RefusesChange { why } => {
            let (reason, section) = change_refusal(why);
            story(text!("{server} rejects the configuration change: {reason}.", server = id, reason)).see(section)
        }
        Note::HasMembers { index: Index(0), membership } => {
            let members = members(membership);
            detail(text!(
                "{server} uses a configuration that has no entry in its log: {members}.",
                server = id,
                members
            ))
            .see("§6")
        }
        Note::HasMembers { index, membership } => {
            let members = members(membership);
            detail(text!("{server} uses the configuration of entry {index}: {members}.", server = id, index, members))
                .see("thesis §4.1")
        }
        Note::HasSnapshotMembers { last, membership } => {
            let members = members(membership);
            detail(text!(
                "{server} uses the configuration of the snapshot up to entry {index}: {members}.",
                server = id,
                index = last,
                members
            ))
            .see("§7")
        }
        Note::CatchesUp { server, round, to } => story(text!(
            "{leader} sends {server} the log up to entry {index} (round {round}): {server} must catch up before it becomes a voter.",
            leader = id,
            server,
            index = to,
            round
        ))
        .see("thesis §4.2.1"),
        Note::GivesUpCatchUp { server } => story(text!(
            "{leader} does not make {server} a voter: {server} did not catch up in time. {server} stays a learner.",
            leader = id,
            server
        ))
        .see("thesis §4.2.1"),

        // Reads without a log entry (thesis §6.4). Later entries can be applied during a round of heartbeats, so the
        // read index is then only a lower bound.
        Note::HoldsRead { index, round } => detail(text!(
            "{leader} waits until a majority has answered heartbeat round {round}. Then it answers the read with a state that includes entry {index}.",
            leader = id,
            round,
            index
        ))
        .see("thesis §6.4"),
        // Term 0 marks a delay that only an edited rule causes.
        Note::ReadTooEarly { term: Term(0) } => {
            story(text!("{leader} delays the read: {reason}.", leader = id, reason = edited_rule("may-read")))
                .see("thesis §6.4")
        }
        Note::ReadTooEarly { term } => {
            story(text!("{leader} delays the read: {reason}.", leader = id, reason = no_own_commit(*term)))
                .because("Until then, a new leader does not know the latest committed entry.")
                .see("thesis §6.4")
        }
        // Round 0 means that no round of heartbeats has confirmed the read.
        Note::AnswersRead { index, by: Confirmed::Round(0) } => story(text!(
            "{leader} answers the read with the state after entry {index}, and does not check that it is still the leader.",
            leader = id,
            index
        ))
        .see("thesis §6.4"),
        Note::AnswersRead { index, by: Confirmed::Round(round) } => story(text!(
            "{leader} answers the read with a state that includes entry {index}: a majority answered heartbeat round {round}.",
            leader = id,
            index,
            round
        ))
        .see("thesis §6.4"),
        Note::AnswersRead { index, by: Confirmed::Lease } => story(text!(
            "{leader} answers the read with the state after entry {index}, under its leader lease.",
            leader = id,
            index
        ))
        .see("thesis §6.4.1"),
        Note::AnswersRead { index, by: Confirmed::Alone } => story(text!(
            "{leader} answers the read with the state after entry {index}: {leader} alone is a majority.",
            leader = id,
            index
        ))
        .see("thesis §6.4"),
        Note::ForwardsRead { leader } => {
            story(text!("{server} sends {leader} a ReadIndex request before it answers the read.", server = id, leader))
                .see("thesis §6.4")
        }
        Note::FailsRead { leader: Some(leader) } => {
            story(text!("{server} cannot answer the read: {leader} is the leader now.", server = id, leader))
                .see("thesis §6.4")
        }
        Note::FailsRead { leader: None } => {
            story(text!("{server} cannot answer the read: no leader has confirmed it.", server = id)).see("thesis §6.4")
        }
    };
    line.of(id)
}

/// Returns the reason why a server rejects a vote request, and its section.
pub fn vote_refusal(voter: ServerId, reason: &VoteRefusal) -> (Text, &'static str) {
    match reason {
        VoteRefusal::StaleTerm { theirs, ours } => (old_request(theirs, ours), "§5.1"),
        VoteRefusal::AlreadyVoted { to } if *to == voter => {
            (text!("{voter} already voted for itself in this term", voter), "§5.2")
        }
        VoteRefusal::AlreadyVoted { to } => {
            (text!("{voter} already voted for {candidate} in this term", voter, candidate = to), "§5.2")
        }
        VoteRefusal::HearsLeader { leader } if *leader == voter => {
            (text!("{voter} is the leader", voter), "thesis §9.6")
        }
        VoteRefusal::HearsLeader { leader } => {
            (text!("{voter} recently heard from {leader}, the leader", voter, leader), "thesis §9.6")
        }
        VoteRefusal::Removed { .. } => {
            ("the candidate is not a voter of the committed configuration".into(), "not in the paper")
        }
        VoteRefusal::LogBehind { theirs, ours } => (newer_log(voter, *ours, *theirs), "§5.4.1"),
    }
}

/// Returns the reason why a voter accepts the log of a candidate (§5.4.1).
pub(super) fn up_to_date(candidate: ServerId, theirs: Position, voter: ServerId, ours: Position) -> Text {
    let (theirs, ours) = (log_end(theirs), log_end(ours));
    text!(
        "{candidate} reports a log ({theirs}) that is at least as up-to-date as {voter}'s ({ours}).",
        candidate,
        theirs,
        voter,
        ours
    )
}

/// Returns the reason why a voter does not accept the log of a candidate (§5.4.1).
pub(super) fn newer_log(voter: ServerId, ours: Position, theirs: Position) -> Text {
    if ours <= theirs {
        return edited_rule("up-to-date");
    }

    let (ours, theirs) = (log_end(ours), log_end(theirs));
    text!(
        "{voter}'s log ({ours}) is more up-to-date than the log that the candidate reports ({theirs})",
        voter,
        ours,
        theirs
    )
}

/// Returns the reason for a decision that the paper's rule does not make.
fn edited_rule(rule: &str) -> Text {
    text!("the edited rule {rule} says so", rule = Text::verbatim(rule))
}

fn no_own_commit(term: Term) -> Text {
    text!("no entry of term {term} is committed yet", term)
}

fn old_request(theirs: &Term, ours: &Term) -> Text {
    text!("the request is from term {old}, and the current term is {current}", old = theirs, current = ours)
}

/// Returns a count of voters: `2 of 3`.
fn tally(tally: &Tally) -> Text {
    text!("{have} of {all}", have = tally.have, all = tally.of)
}

fn campaigns(candidate: ServerId, term: Term, cause: Cause) -> Line {
    let (reason, section) = match cause {
        Cause::Timeout => ("the election timer expired", "§5.2"),
        Cause::WouldWin => ("a majority granted pre-votes", "thesis §9.6"),
        Cause::TimeoutNow => ("the leader sent a TimeoutNow request", "thesis §3.10"),
    };
    story(text!(
        "{candidate} starts an election for term {term} and votes for itself: {reason}.",
        candidate,
        term,
        reason
    ))
    .see(section)
}

fn refuses_pre_vote(voter: ServerId, candidate: ServerId, reason: &VoteRefusal) -> Line {
    let (reason, section) = match reason {
        VoteRefusal::StaleTerm { theirs, ours } => {
            let reason = text!(
                "the request is for term {next}, and {voter} grants pre-votes only for terms after its own term {current}",
                next = theirs,
                voter,
                current = ours
            );
            (reason, "§5.1")
        }
        reason => vote_refusal(voter, reason),
    };
    story(text!("{voter} rejects {candidate}'s pre-vote request: {reason}.", voter, candidate, reason)).see(section)
}

fn holds_back_old_entry(leader: ServerId, entry: Position, entry_term: Term, current: Term) -> Line {
    let line = story(text!(
        "{leader} does not commit entry {entry}, although it knows that a majority stores it.",
        leader,
        entry
    ));
    // Only an edited rule holds back an entry of the current term.
    if entry_term >= current {
        return line;
    }

    line.because(text!(
        "The entry is from term {old}. A leader counts copies only for entries of its own term ({current}).",
        old = entry_term,
        current
    ))
    .see("§5.4.2")
}

fn steps_down(id: ServerId, reason: &StepDown, led: bool) -> Line {
    match reason {
        StepDown::HigherTerm { term, from } if led => {
            story(text!("{leader} steps down: {sender} has a higher term ({term}).", leader = id, sender = from, term))
                .see("§5.1")
        }
        StepDown::HigherTerm { term, from } => story(text!(
            "{candidate} becomes a follower again: {sender} has a higher term ({term}).",
            candidate = id,
            sender = from,
            term
        ))
        .see("§5.1"),
        StepDown::LostQuorum { have, need } => story(text!(
            "{leader} steps down: during an election timeout, it got no answers from a majority.",
            leader = id
        ))
        .because(text!(
            "{leader} counts {have} of {need} required voters. The others may have a new leader.",
            leader = id,
            have,
            need
        ))
        .see("thesis §6.2"),
        StepDown::Removed if !led => story(text!(
            "{candidate} becomes a follower again: {candidate} is not a voter of the committed configuration.",
            candidate = id
        ))
        .see("§6"),
        StepDown::Removed => {
            story(text!("{leader} steps down: {leader} is not a voter of the committed configuration.", leader = id))
                .because("A removed leader stays leader until the new configuration is committed.")
                .see("§6")
        }
        StepDown::LostTo { leader } => story(text!(
            "{candidate} becomes a follower again: {leader} is the leader of this term.",
            candidate = id,
            leader
        ))
        .see("§5.2"),
    }
}

fn refuses_append(id: ServerId, from: ServerId, reason: &AppendRefusal) -> Line {
    let rejects = |reason: Text| {
        story(text!("{server} rejects {leader}'s AppendEntries request: {reason}.", server = id, leader = from, reason))
    };

    match reason {
        AppendRefusal::StaleTerm { theirs, ours } if theirs >= ours => {
            rejects(edited_rule("accepts-leader")).see("§5.1")
        }
        // The sentence says "request", because the rejected message can also be a snapshot.
        AppendRefusal::StaleTerm { theirs, ours } => {
            let reason = old_request(theirs, ours);
            story(text!("{server} rejects {leader}'s request: {reason}.", server = id, leader = from, reason))
                .see("§5.1")
        }
        AppendRefusal::Conflict { previous, ours } if previous.term == *ours => {
            rejects(edited_rule("previous-matches")).see("§5.3")
        }
        AppendRefusal::Missing { previous, last } => {
            rejects(text!("the previous entry ({entry}) is missing", entry = previous))
                .because(if *last == Index(0) {
                    text!("{server}'s log is empty.", server = id)
                } else {
                    text!("{server}'s log ends at entry {index}.", server = id, index = last)
                })
                .see("§5.3")
        }
        AppendRefusal::Conflict { previous, ours } => rejects(text!(
            "the previous entry is {entry}, but {server} has a different entry there",
            entry = previous,
            server = id
        ))
        .because(text!(
            "{server}'s entry {index} is from term {term}.",
            server = id,
            index = previous.index,
            term = ours
        ))
        .see("§5.3"),
    }
}

/// Returns the reason why the configuration does not change, and its section.
pub(crate) fn change_refusal(why: &NoChange) -> (Text, &'static str) {
    match why {
        // Index 0 and term 0 mark a refusal that only an edited rule causes.
        NoChange::Pending { index: Index(0) } => (edited_rule("may-change-again"), "thesis §4.1"),
        NoChange::TooEarly { term: Term(0) } => (edited_rule("may-change-in-term"), "thesis §4.1"),
        NoChange::Pending { index } => {
            (text!("the configuration of entry {index} is not committed yet", index), "thesis §4.1")
        }
        NoChange::TooEarly { term } => (no_own_commit(*term), "thesis §4.1"),
        NoChange::Joint => ("joint consensus must end first".into(), "§6"),
        NoChange::NotJoint => ("the cluster is not in joint consensus".into(), "§6"),
        NoChange::Same => ("the cluster has this configuration already".into(), "§6"),
        NoChange::NobodyVotes => ("the new configuration has no voter".into(), "§6"),
        NoChange::NotALearner { server } => (text!("{server} is not a learner", server), "thesis §4.2.1"),
        NoChange::CatchingUp { server } => (text!("{server} is still catching up", server), "thesis §4.2.1"),
    }
}

/// Returns the start of a stream: `after entry 4@2`.
fn stream_start(position: Position) -> Text {
    if position == Position::default() {
        "at the beginning of the log".into()
    } else {
        text!("after entry {entry}", entry = position)
    }
}
