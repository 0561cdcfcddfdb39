//! A position as a set of facts, and its distance from the positions of the level's solution.
//!
//! A *landmark* is a position of the solution. The facts leave out the numbers of terms and the names of the cards, and
//! each landmark exists with its servers in any order. So a position is near to one even if the player has elected
//! another server, or has needed more elections.

use alloc::vec::Vec;
use core::hash::Hash;

use raft_core::{Envelope, Message, ServerId, Term};
use raft_sim_engine::world::kv_store::{ClientId, Request};
use raft_sim_engine::world::network::{Flight, Parcel};
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::hasher::Digest;

use super::{Game, Move};

/// The most orders of the servers: all those of five.
const MAX_ORDERS: usize = 120;

/// The cost of a move that is still to be made.
const MOVE_COST: u32 = 2;

/// The costs of a missing fact, by its subject.
const REQUEST_COUNT_COST: u32 = 3 * WRITE_COST;
const WRITE_COST: u32 = 6;
const ROLE_COST: u32 = 2;
const DETAIL_COST: u32 = 1;

/// The factor of Fibonacci hashing, which makes the high bits depend on all others.
pub(super) const HASH_FACTOR: u64 = 0x9E37_79B9_7F4A_7C15;

/// The number of high bits by which a distance compares two digests.
const BUCKET_BITS: u32 = 12;

/// Something that holds in a position, such as "S2 is a candidate".
#[derive(PartialEq)]
pub(super) struct Fact {
    pub digest: u64,
    /// The cost of its absence.
    cost: u32,
}

impl Fact {
    fn bucket(&self) -> usize {
        (self.digest >> (u64::BITS - BUCKET_BITS)) as usize
    }
}

struct Landmark {
    moves_left: u32,
    facts: Vec<Fact>,
}

pub(super) struct Landmarks(Vec<Landmark>);

impl Landmarks {
    pub(super) fn of(game: &Game) -> Landmarks {
        let solution = &game.level.solution;
        let mut game = game.until(0);
        let orders = permutations(game.world().servers().len());

        let mut all = Vec::new();
        for (index, next) in solution.iter().enumerate() {
            let moves_left = (solution.len() - index) as u32;
            all.extend(orders.iter().map(|order| Landmark { moves_left, facts: facts(&game, order) }));
            game.play(*next);
        }
        Landmarks(all)
    }

    /// Returns an estimate of the effort to win from a position with these facts; 0 without a solution.
    pub(super) fn distance(&self, facts: &[Fact]) -> u32 {
        // Two facts in the same bucket count as equal, so a collision can only make the estimate too low.
        let mut holds = [false; 1 << BUCKET_BITS];
        for fact in facts {
            holds[fact.bucket()] = true;
        }

        let cost_if_missing = |fact: &Fact| if holds[fact.bucket()] { 0 } else { fact.cost };
        let distance_via = |landmark: &Landmark| {
            landmark.moves_left * MOVE_COST + landmark.facts.iter().map(cost_if_missing).sum::<u32>()
        };
        self.0.iter().map(distance_via).min().unwrap_or(0)
    }
}

/// Returns up to [`MAX_ORDERS`] orders of `0..count`, the ascending one first.
fn permutations(count: usize) -> Vec<Vec<usize>> {
    let mut orders: Vec<Vec<usize>> = Vec::from([Vec::new()]);
    for new in 0..count {
        let insert_everywhere =
            |order: Vec<usize>| (0..=new).rev().map(move |at| [&order[..at], &[new], &order[at..]].concat());
        orders = orders.into_iter().flat_map(insert_everywhere).take(MAX_ORDERS).collect();
    }
    orders
}

/// Returns the facts of a position. `order` renames the servers; an empty one keeps their names.
pub(super) fn facts(game: &Game, order: &[usize]) -> Vec<Fact> {
    let world = game.world();
    let newest_term = world.servers().iter().map(|server| server.term()).max();
    let mut collector = FactCollector { game, moves: game.made(), order, newest_term, facts: Vec::new() };

    collector.add_requests();
    for server in world.servers() {
        collector.add_server(server);
    }
    for flight in world.flights() {
        collector.add_message(flight);
    }
    collector.facts
}

/// Each kind of fact hashes a tuple that starts with a number of its own, so that two kinds never look alike.
struct FactCollector<'a> {
    game: &'a Game,
    moves: Vec<Move>,
    order: &'a [usize],
    newest_term: Option<Term>,
    facts: Vec<Fact>,
}

impl FactCollector<'_> {
    fn add_requests(&mut self) {
        let mut count: usize = 0;
        for client in self.game.world().clients() {
            let Some(call) = client.last_call() else { continue };
            let verdict = call.result.as_ref().map(|(_, verdict)| verdict);
            self.add(digest((0, self.client_name(client.id), verdict)), WRITE_COST);
            count += 1;
        }
        self.add(digest((1, count)), REQUEST_COUNT_COST);
    }

    fn add_server(&mut self, server: &Server) {
        // An entry counts only by the client that has written it.
        let mut log: u64 = 0;
        for entry in server.log().iter() {
            let writer = Request::of_entry(entry).and_then(|request| request.client);
            log = digest((log, writer.map(|client| self.client_name(client))));
        }

        let name = self.server_name(server.id);
        let last_term = server.log().last().term;
        let has_older_log = self.game.world().servers().iter().any(|other| other.log().last().term > last_term);
        let is_in_newest_term = Some(server.term()) == self.newest_term;
        let vote = if is_in_newest_term { server.voted_for().map(|id| self.server_name(id)) } else { None };

        self.add(digest((2, name, log, has_older_log)), WRITE_COST);
        self.add(digest((3, name, server.view().map(|view| view.role as u8))), ROLE_COST);
        self.add(digest((4, name, is_in_newest_term)), DETAIL_COST);
        self.add(digest((5, name, server.commit())), DETAIL_COST);
        self.add(digest((6, name, vote)), DETAIL_COST);
    }

    fn add_message(&mut self, flight: &Flight) {
        let Parcel::Raft(Envelope { term, message, .. }) = &flight.parcel else { return };
        // Two numbers tell messages of the same kind apart. The content of the remaining kinds is ignored.
        let content = match message {
            Message::AppendEntries { previous, entries, .. } => (previous.index.0, entries.len()),
            Message::AppendAccepted { matched, .. } => (matched.0, 0),
            Message::RequestVoteReply { refused } => (0, usize::from(refused.is_some())),
            _ => (1, 1),
        };
        let ends = [flight.from, flight.to].map(|end| end.server().map(|id| self.server_name(id)));
        let first_copy = digest((7, ends, flight.kind(), content, Some(*term) == self.newest_term));

        // A second copy is a fact of its own, and further copies do not count.
        for copy in [first_copy, digest(first_copy)] {
            let fact = Fact { digest: copy, cost: DETAIL_COST };
            if !self.facts.contains(&fact) {
                self.facts.push(fact);
                break;
            }
        }
    }

    fn add(&mut self, digest: u64, cost: u32) {
        self.facts.push(Fact { digest, cost });
    }

    fn server_name(&self, id: ServerId) -> usize {
        let index = id.0 as usize - 1;
        self.order.get(index).copied().unwrap_or(index)
    }

    /// Names a client by the order in which the player gave the cards, or by its id if no card of it was given.
    fn client_name(&self, client: ClientId) -> Result<usize, ClientId> {
        let mut senders = self.moves.iter().filter_map(|played| match played {
            Move::Give { card, .. } => Some(self.game.level.cards[*card].client),
            _ => None,
        });
        senders.position(|sender| sender == client).ok_or(client)
    }
}

fn digest(value: impl Hash) -> u64 {
    Digest::of(&value).wrapping_mul(HASH_FACTOR)
}
