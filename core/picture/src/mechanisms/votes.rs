//! Votes and refusals, from an election until its winner's first commit.
//!
//! A server does not remember why it has refused a vote, so the reasons come from the records. Each [`Campaign`] reads
//! them backwards, from now to its start. A refusal then becomes a remark beside its voter, while its reason holds.

use alloc::vec::Vec;

use raft_core::{Envelope, Message, Note, RoleName, RuleSet, ServerId, StepDown, Tally, Term, View, VoteRefusal};
use raft_sim_engine::checks::safety::Conflict;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::network::{Flight, Parcel, Place};
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::text::Text;

use super::remark::{Remark, Topic, about, joined};
use crate::wording::Wording;

/// The open elections.
#[derive(Clone, Debug, Default)]
pub struct Election {
    /// The followers, each with its vote.
    pub votes: Vec<(ServerId, Option<ServerId>)>,
    /// The winners, each with the votes that elected it.
    pub winners: Vec<(ServerId, Tally)>,
    /// The refusals that have arrived: the candidate, and the voter.
    pub refusals: Vec<(ServerId, ServerId)>,
}

impl Election {
    pub fn in_words(&self) -> impl Iterator<Item = Text> {
        let won = |votes: &Tally| text!("elected by {have} of {all}", have = votes.have, all = votes.of);
        self.winners.iter().map(move |(id, votes)| about(*id, won(votes)))
    }
}

/// Identifies events that supersede each other: the picture needs only the latest event with each key.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct LastingKey {
    subject: Place,
    kind: LastingKind,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum LastingKind {
    /// The request of a client, or the truncation of a server's log.
    RequestOrTruncation,
    /// Either of them makes the votes of an earlier campaign irrelevant.
    CrashOrCampaign,
    Follows,
    AsksForPreVotes,
    Leads,
    Redirects,
    HearsRefusal {
        voter: ServerId,
    },
    StepsDown,
    RefusesChange,
    Answers {
        candidate: ServerId,
    },
}

/// Returns the key of an event that the picture still needs at later moments, and `None` for any other event.
///
/// A story drops older records without a key, so an event that a mechanism looks back on needs a case here.
pub fn lasting_key(what: &What) -> Option<LastingKey> {
    let kind = match what {
        What::Asks { .. } | What::Decided(_, Note::Truncates { .. }) => LastingKind::RequestOrTruncation,
        What::Crashed(..) | What::Decided(_, Note::Campaigns { .. }) => LastingKind::CrashOrCampaign,
        What::Decided(_, Note::Follows { .. }) => LastingKind::Follows,
        What::Decided(_, Note::AsksFirst { .. }) => LastingKind::AsksForPreVotes,
        What::Decided(_, Note::Leads { .. }) => LastingKind::Leads,
        What::Decided(_, Note::Redirects { .. }) => LastingKind::Redirects,
        What::Decided(_, Note::HearsRefusal { from, .. }) => LastingKind::HearsRefusal { voter: *from },
        What::Decided(_, Note::StepsDown { .. }) => LastingKind::StepsDown,
        What::Decided(_, Note::RefusesChange { .. }) => LastingKind::RefusesChange,
        What::Decided(_, note) => LastingKind::Answers { candidate: answered_candidate(note)? },
        _ => return None,
    };
    Some(LastingKey { subject: what.subject()?, kind })
}

fn answered_candidate(note: &Note) -> Option<ServerId> {
    match *note {
        Note::GrantsVote { to, .. } | Note::RefusesVote { to, .. } => Some(to),
        Note::WouldVote { to, .. } | Note::WouldNotVote { to, .. } => Some(to),
        Note::IgnoresCandidate { from, .. } | Note::KeepsPromise { from } => Some(from),
        _ => None,
    }
}

/// Returns the state of a server with the configuration in which its votes count. Under a broken rule, that can be an
/// older one than its latest.
pub fn electoral_view<'w>(world: &World, server: &'w Server) -> Option<View<'w>> {
    let view = server.view()?;
    let is_of_own_term = |index| server.log().term(index) == Some(view.term);
    let is_settled = match view.role {
        RoleName::Follower => true,
        RoleName::Leader => is_of_own_term(view.commit) || is_of_own_term(view.members_index),
        RoleName::Candidate | RoleName::PreCandidate => false,
    };

    let node = server.process()?.node.raft();
    if !is_settled && let Some(node) = node {
        let rules = &world.in_force().rules;
        let members_index = rules.electorate(view.members_index, view.commit).min(view.members_index);
        return Some(View { members: node.electorate(rules), members_index, ..view });
    }
    Some(view)
}

/// Returns true if a term has had an election, and no commit has settled it.
fn is_open(world: &World, term: Term) -> bool {
    let history = world.checker();
    let has_commit = history.committed_term(history.committed()).is_some_and(|committed| committed >= term);
    let has_votes = world.servers().iter().any(|server| server.term() == term && server.voted_for().is_some());
    let mut clashes = history.violations().iter().map(|violation| &violation.clash);
    let has_two_leaders =
        clashes.any(|clash| matches!(clash, Conflict::TwoLeaders { term: contested, .. } if *contested == term));
    (has_votes && !has_commit) || has_two_leaders
}

pub fn read(world: &World, records: &[Record], remarks: &mut Vec<Remark>) -> Election {
    let mut election = Election::default();
    let mut answers = Vec::new();
    for view in world.servers().iter().filter_map(|server| electoral_view(world, server)) {
        let is_open = is_open(world, view.term);
        if view.role == RoleName::Follower && is_open {
            election.votes.push((view.id, view.voted_for));
        }

        // A refusal with a higher term makes its candidate a follower, which has no leader and has not voted.
        let shows_campaign = match view.role {
            RoleName::Leader => is_open,
            RoleName::Follower => view.leader.is_none() && view.voted_for.is_none() && view.term > Term(0),
            RoleName::Candidate | RoleName::PreCandidate => true,
        };
        if shows_campaign {
            Campaign::new(&view).read(world, records, &mut election, &mut answers);
        }
    }

    for voter in world.servers().iter().filter_map(Server::view) {
        let own: Vec<_> = answers.iter().filter(|answer| answer.voter == voter.id).collect();
        let remark = refusal(world, &voter, &own).or_else(|| own.iter().find_map(|answer| false_claim(world, answer)));
        remarks.extend(remark);
    }
    election
}

/// Adds the reason of each refusal that is still on its way. Unlike [`read`], this depends only on the present moment.
pub fn add_waiting_refusals(world: &World, remarks: &mut Vec<Remark>) {
    let waiting: Vec<_> =
        world.flights().into_iter().filter(|flight| flight.lost.is_none()).filter_map(refusal_in).collect();
    for voter in world.servers().iter().filter_map(Server::view) {
        let own = waiting.iter().filter(|(envelope, _)| envelope.from == voter.id);
        let answers: Vec<_> =
            own.map(|(envelope, note)| Answer { voter: voter.id, candidate: envelope.to, note }).collect();
        remarks.extend(refusal(world, &voter, &Vec::from_iter(&answers)));
    }
}

/// Returns a reply that refuses a vote or a pre-vote, with the decision behind it.
fn refusal_in(flight: &Flight) -> Option<(&Envelope, Note)> {
    let Parcel::Raft(envelope) = &flight.parcel else { return None };
    let to = envelope.to;
    match envelope.message {
        Message::RequestVoteReply { refused } => Some((envelope, Note::RefusesVote { to, reason: refused? })),
        Message::PreVoteReply { refused, .. } => Some((envelope, Note::WouldNotVote { to, reason: refused? })),
        _ => None,
    }
}

/// Returns a voter's first reason to refuse, with all candidates that it has refused for this reason.
fn refusal(world: &World, voter: &View<'_>, answers: &[&Answer<'_>]) -> Option<Remark> {
    let mut detail = None;
    let mut refused = Vec::new();
    for answer in answers {
        let is_of_past_term = !is_about_term(answer.note)
            && world.server(answer.candidate).is_some_and(|candidate| candidate.term() < voter.term);
        // Beside a follower of the candidate, a refusal would look like a rejected AppendEntries.
        if is_of_past_term || voter.leader == Some(answer.candidate) {
            continue;
        }

        let Some(reason) = reason(voter, answer.note) else { continue };
        let first_reason = detail.get_or_insert_with(|| reason.clone());
        if *first_reason == reason {
            refused.push(answer.candidate);
        }
    }

    let detail = detail?;
    let servers = refused.iter().map(Text::from).fold(Text::default(), joined);
    let mut head = Wording::same(text!("refused {servers}", servers));
    if refused.len() > 1 {
        head.short = text!("{n} refusals", n = refused.len());
    }
    Some(Remark { server: voter.id, topic: Topic::Refusal, head, detail, progress: None })
}

/// The latest answer of a voter to a candidate.
struct Answer<'r> {
    voter: ServerId,
    candidate: ServerId,
    note: &'r Note,
}

/// The state of a walk backwards through the records of one server's latest campaign.
struct Campaign<'v> {
    /// The present state of the server, which may have won or lost by now.
    candidate: &'v View<'v>,
    /// True while the walk is in the round whose refusals are counted. The reasons outlast a round of pre-votes, so
    /// that they do not blink while a server keeps asking.
    is_counting: bool,
    /// The server whose higher term has ended the campaign. Only its refusal is still of interest.
    ended_by: Option<ServerId>,
    /// The voters that have found another leader since. Their refusals would look like answers to its AppendEntries.
    following: Vec<ServerId>,
}

impl<'v> Campaign<'v> {
    fn new(candidate: &'v View<'v>) -> Campaign<'v> {
        let is_counting = matches!(candidate.role, RoleName::Candidate | RoleName::PreCandidate);
        Campaign { candidate, is_counting, ended_by: None, following: Vec::new() }
    }

    /// Adds the win and the refusals that have arrived to `election`, and each voter's latest answer to `answers`.
    fn read<'r>(
        mut self,
        world: &World,
        records: &'r [Record],
        election: &mut Election,
        answers: &mut Vec<Answer<'r>>,
    ) {
        let candidate = self.candidate.id;
        for record in records.iter().rev() {
            if self.ends_walk(&record.what) {
                break;
            }

            let What::Decided(server, ref note) = record.what else { continue };
            if server == candidate {
                self.read_own_note(world, note, election);
            } else if matches!(note, Note::Follows { leader, .. } if *leader != candidate) {
                self.following.push(server);
            } else if self.is_relevant_answer(server, note) {
                let has_later = answers.iter().any(|later| later.voter == server && later.candidate == candidate);
                if !has_later {
                    answers.push(Answer { voter: server, candidate, note });
                }
            }
        }
    }

    /// Returns true for the start of the campaign, and for an event that makes all earlier votes irrelevant.
    fn ends_walk(&self, what: &What) -> bool {
        let candidate = self.candidate;
        match what {
            What::Crashed(id, _) | What::Decided(id, Note::Campaigns { .. } | Note::Follows { .. }) => {
                *id == candidate.id
            }
            What::Decided(id, Note::Leads { term, .. }) => {
                let still_leads = *term == candidate.term && candidate.role == RoleName::Leader;
                *id == candidate.id && !still_leads
            }
            _ => false,
        }
    }

    fn read_own_note(&mut self, world: &World, note: &Note, election: &mut Election) {
        let View { id, role, members, members_index, .. } = *self.candidate;
        match note {
            Note::AsksFirst { .. } => self.is_counting = false,
            Note::Leads { term, votes } => {
                // If the winner has changed the configuration since, `members` are not the voters that elected it.
                if world.server(id).is_some_and(|winner| winner.log().term(members_index) != Some(*term)) {
                    let has_voted: &dyn Fn(ServerId) -> bool = &|voter| votes.contains(&voter);
                    election.winners.push((id, members.tally(&world.in_force().rules, has_voted)));
                }
                self.is_counting = true;
            }
            Note::StepsDown { reason: StepDown::HigherTerm { from, .. }, .. } if role == RoleName::Follower => {
                self.ended_by = Some(*from);
            }
            Note::HearsRefusal { from, .. } if self.is_counting => {
                // A candidate shows a dot (*pip*) for each voter, but in joint consensus only for one of the sets.
                let has_empty_pip = !members.is_joint() && members.votes(*from) && !self.candidate.votes.contains(from);
                if has_empty_pip && !election.refusals.contains(&(id, *from)) {
                    election.refusals.push((id, *from));
                }
            }
            _ => {}
        }
    }

    fn is_relevant_answer(&self, voter: ServerId, note: &Note) -> bool {
        answered_candidate(note) == Some(self.candidate.id)
            && !self.following.contains(&voter)
            && self.ended_by.is_none_or(|id| id == voter && is_about_term(note))
    }
}

fn is_about_term(note: &Note) -> bool {
    let (Note::RefusesVote { reason, .. } | Note::WouldNotVote { reason, .. }) = note else { return false };
    matches!(reason, VoteRefusal::StaleTerm { .. })
}

/// Returns the reason of a refusal in long and short words, while it is still true of the voter.
fn reason(voter: &View<'_>, note: &Note) -> Option<Wording> {
    let refusal = match *note {
        Note::RefusesVote { reason, .. } | Note::WouldNotVote { reason, .. } => reason,
        Note::IgnoresCandidate { leader, .. } => VoteRefusal::HearsLeader { leader },
        Note::KeepsPromise { .. } => return Some(Wording::same(text!("for a lease"))),
        _ => return None,
    };
    let last_entry = |comparison: Text| Wording {
        long: text!("last entry: {comparison}", comparison = &comparison),
        short: comparison,
    };

    Some(match refusal {
        VoteRefusal::StaleTerm { ours, .. } if ours == voter.term => {
            Wording { long: text!("already in term {term}", term = ours), short: text!("in term {term}", term = ours) }
        }
        VoteRefusal::AlreadyVoted { to } if voter.voted_for == Some(to) => Wording {
            long: text!("already voted {candidate}", candidate = to),
            short: text!("voted {candidate}", candidate = to),
        },
        VoteRefusal::HearsLeader { .. } if voter.role == RoleName::Leader => Wording::same(text!("still leads")),
        VoteRefusal::HearsLeader { leader } if voter.leader == Some(leader) && voter.in_touch => {
            // The leader may have crashed since, which the voter cannot know.
            Wording::same(text!("just heard {leader}", leader))
        }
        VoteRefusal::Removed { .. } => Wording::same(text!("not a voter")),
        VoteRefusal::LogBehind { theirs, ours } if ours == voter.last && ours.term > theirs.term => {
            last_entry(text!("term {ours} > {theirs}", ours = ours.term, theirs = theirs.term))
        }
        VoteRefusal::LogBehind { theirs, ours } if ours == voter.last && ours.index > theirs.index => {
            last_entry(text!("index {ours} > {theirs}", ours = ours.index, theirs = theirs.index))
        }
        _ => return None,
    })
}

/// Returns a remark if a candidate got a vote with a last entry that it does not have.
fn false_claim(world: &World, answer: &Answer<'_>) -> Option<Remark> {
    let Note::GrantsVote { to, theirs, .. } = *answer.note else { return None };
    let real = world.server(to)?.log().term(theirs.index).filter(|real| *real < theirs.term)?;
    let comparison = text!("term {claimed}, not {real}", claimed = theirs.term, real);
    let mut remark = Remark::new(answer.voter, Topic::Harm, text!("{server} claimed", server = to), comparison.clone());
    remark.detail.long = text!("last entry: {comparison}", comparison);
    Some(remark)
}
