//! A server shows its own value, role, term, votes and place in the configuration.

use raft_core::{Note, Payload, RoleName, Time, View};
use raft_sim::scenario::operation::FILLER;
use raft_sim::scenario::parse;
use raft_sim::world::event_log::{Record, What};
use raft_sim::world::kv_store::{Request, Store};
use raft_sim::world::node_host::{Condition, Server};
use raft_sim_picture::marks::{Colour, Group};
use raft_sim_picture::svg::Animation;
use raft_sim_picture::{Arrangement, Moment};

use super::super::reading::{self, abbreviates};
use super::super::runs::Played;
use super::{Case, Findings, hue, is_term};

pub fn check(findings: &mut Findings, case: &Case<'_>) {
    for (server, group, _) in case.servers() {
        check_value(findings, case, server, reading::text(group, "value"));
        let is_follower = server.runs() && server.view().is_some_and(|view| view.role == RoleName::Follower);
        findings.check(
            "only a follower can lack its role",
            is_follower || reading::text(group, "role").is_some(),
            &server.id,
        );
    }
    check_states(findings, case);
}

/// Checks all that a story cannot leave out, unlike values and words.
pub fn check_states(findings: &mut Findings, case: &Case<'_>) {
    for (server, group, _) in case.servers() {
        check_role(findings, server, group);
        check_rim(findings, case, server, group);
        if let Some(words) = reading::text(group, "term") {
            findings.check("a server shows its term", is_term(words, server.term()), &(server.id, words));
        }
        if let Some(view) = server.view() {
            // The pips of a leader are a mechanism.
            if !server.leads() {
                check_votes(findings, case, &view, group);
            }
            check_seat(findings, case, &view, reading::text(group, "seat"));
        }
    }
}

fn check_value(findings: &mut Findings, case: &Case<'_>, server: &Server, shown: Option<&str>) {
    // Beside its log, a server does not say "no x".
    let Moment { key, is_heavy_load, has_load, .. } = Moment::of(case.world, &[]);
    let is_ring = case.drawn.seating.arrangement == Arrangement::Ring;
    let has_requests = case.world.clients().iter().any(|client| client.last_call().is_some());
    let shows_only_load = is_heavy_load || (has_load && !has_requests);
    let is_shown = |other: &str| other == key || (other != FILLER && !has_load);
    let has_key = |store: &Store| is_ring || store.iter().any(|(other, _)| is_shown(other));
    let has_value = server.is_up() && !shows_only_load && server.store().is_some_and(has_key);
    findings.check("a running server shows its value", shown.is_some() == has_value, &server.id);
    let Some((shown, store)) = shown.zip(server.store()) else { return };
    let (words, has_more) = shown.strip_suffix(" …").map_or((shown, false), |words| (words, true));
    let pairs: Vec<String> = store.iter().map(|(key, value)| format!("{key}={value}")).collect();
    let (is_true, listed) = if shown.starts_with("no ") {
        findings.see("no value");
        let asked = case.world.clients().iter().filter_map(|client| Some(&**client.last_call()?.operation.key()));
        let stored = case.world.servers().iter().filter_map(Server::store).flat_map(|it| it.iter().map(|(key, _)| key));
        let logged = case.world.servers().iter().flat_map(|server| server.log().iter()).filter_map(|entry| {
            let Payload::Command(command) = &entry.payload else { return None };
            Some(Request::decode(command)?.operation.key().to_string())
        });
        let keys = asked.chain(stored).chain(["x"]).map(String::from).chain(logged);
        let mut missing = keys.filter(|key| store.value(key).is_none());
        (missing.any(|key| abbreviates(shown, &format!("no {key}"))), None)
    } else {
        findings.see(if words.contains(' ') { "two values" } else { "a value" });
        (words.split(' ').all(|one| pairs.iter().any(|pair| abbreviates(one, pair))), Some(words.split(' ').count()))
    };
    findings.check(
        "a server shows what it has applied",
        is_true && listed.is_none_or(|listed| !has_more || pairs.len() > listed),
        &(shown, pairs),
    );
}

fn check_role(findings: &mut Findings, server: &Server, group: &Group) {
    let role = server.view().map(|view| view.role);
    let word = match (server.condition(), role) {
        (Condition::Paused, _) => "paused",
        (_, None) => "crashed",
        (_, Some(RoleName::Leader)) => "leader",
        (_, Some(RoleName::Candidate)) => "candidate",
        (_, Some(RoleName::PreCandidate)) => "pre-vote",
        (_, Some(RoleName::Follower)) => "follower",
    };
    let shown = reading::text(group, "role");
    let is_right = shown.is_none_or(|shown| shown == word);
    findings.check("a server shows its role", is_right, &(server.id, shown, word));
    let is_right = match reading::face(group).fill.unwrap() {
        Colour::Term(colour) => role == Some(RoleName::Leader) && colour == hue(server.term()),
        Colour::Tint(colour) => role.is_some_and(|role| role != RoleName::Follower) && colour == hue(server.term()),
        Colour::FaultTint => role.is_none(),
        _ => role == Some(RoleName::Follower),
    };
    findings.check("the colour of a server is its role and term", is_right, &server.id);
}

/// Checks that the rim shows the rest of the timer.
fn check_rim(findings: &mut Findings, case: &Case<'_>, server: &Server, group: &Group) {
    let Some(rim) = reading::shapes(group).find(|shape| shape.name == "timer") else {
        let is_plain_voter = server.view().is_some_and(|view| view.members.votes(view.id) && view.members_index.0 == 0);
        let has_time_left = server.election_timer().is_some_and(|(_, end)| end > case.world.now());
        let needs_rim = is_plain_voter && has_time_left && !server.leads() && !has_changed_members(case.records);
        return findings.check("a voter's timer has a rim", !needs_rim, &server.id);
    };
    // The gap after the one dash is twice as long as the whole rim.
    let (dash, gap) = rim.pen.unwrap().dashes.unwrap();
    let shown = 2.0 * dash / gap;

    let (start, end) = server.election_timer().unwrap();
    // All servers have one scale, so that the shortest rim runs out first. A longer timer has a scale of its own.
    let whole = end.since(start).max(case.world.settings().all().election_timeout.end);
    let left = end.since(case.world.now()).0 as f64 / whole.0 as f64;
    findings.check("a rim shrinks while its timer runs", (shown - left).abs() < 0.002, &(server.id, shown, left));
}

fn has_changed_members(records: &[Record]) -> bool {
    records.iter().any(|record| matches!(record.what, What::Decided(_, Note::ChangesMembers { .. })))
}

#[test]
fn the_rim_of_a_long_timeout_shrinks_steadily_in_an_animation() {
    let text = "raft 1\nservers 3\nset election-timeout 2s on S2\nset election-timeout 1s on S3\nat 0ms timeout S1\n\
                at 200ms crash S1\n";
    let mut played = Played::new(parse(text).unwrap().scenario);
    let view = raft_sim_picture::View::new(640.0, 400.0, Arrangement::Ring);
    let mut animation = Animation::new(view, Time::millis(300)..Time::millis(900));
    for now in [300, 500, 700, 900].map(Time::millis) {
        played.advance(now);
        animation.add(now, played.moment(), played.world().settings().all().election_timeout.end);
    }

    let (.., svg) = animation.finish(5_000);
    let dashes = |keyframes: &str| keyframes.split("{stroke-dasharray:").skip(1).map(reading::number).collect();
    let rims: Vec<Vec<f64>> = svg.split("@keyframes").map(dashes).filter(|rim: &Vec<f64>| !rim.is_empty()).collect();
    let shrinks = |rim: &Vec<f64>| rim.is_sorted_by(|one, next| one >= next) && rim.first() > rim.last();
    assert!(rims.len() == 2 && rims.iter().all(shrinks), "{rims:?}");
}

fn check_votes(findings: &mut Findings, case: &Case<'_>, view: &View<'_>, group: &Group) {
    // In joint consensus, a server shows the set in which it lacks the most votes.
    let node = case.world.server(view.id).and_then(|server| server.process()?.node.raft());
    let members = node.map_or(view.members, |node| node.electorate(&case.world.in_force().rules));
    let mut expected = case.pips(members, &|voter| view.votes.contains(&voter.id));
    let lack = |pips: &reading::Pips| pips.needed as i64 - pips.filled as i64;
    let most = expected.iter().map(lack).max();
    expected
        .retain(|pips| Some(lack(pips)) == most && matches!(view.role, RoleName::Candidate | RoleName::PreCandidate));
    // A cross takes the place of the pip of a voter that has refused.
    let refusals = reading::shapes(group).filter(|shape| shape.name == "refusals");
    let has_refusals = refusals.flat_map(|shape| reading::starts(reading::path(shape))).count() > 0;
    for pips in reading::pips(group) {
        findings.see("votes");
        let is_right = expected.iter().any(|own| *own == pips || (has_refusals && own.filled == pips.filled));
        findings.check("the pips of a candidate are its votes", is_right, &(pips, &expected));
    }
    if let Some(words) = reading::text(group, "votes") {
        findings.see("votes in words");
        let is_right = expected.iter().any(|pips| words == format!("{} of {}", pips.filled, pips.all));
        findings.check("a candidate says its votes", is_right, &(words, &expected));
    }
}

fn check_seat(findings: &mut Findings, case: &Case<'_>, view: &View<'_>, shown: Option<&str>) {
    let Some(shown) = shown else { return };
    // A server without a configuration shows the place that the cluster gives it.
    let of_cluster = || raft_sim_picture::moment::members(case.world).unwrap();
    let members = if view.members.voters.is_empty() { of_cluster() } else { view.members };
    let (is_old, is_new) = (members.outgoing.contains(&view.id), members.voters.contains(&view.id));
    let is_right = match shown {
        "old + new" => is_old && is_new,
        "old" => is_old && !is_new,
        "new" => is_new && !is_old && !members.outgoing.is_empty(),
        _ => !is_old && !is_new && (shown == "learner") == members.learners.contains(&view.id),
    };
    findings.see(shown);
    findings.check("a server shows its place in its configuration", is_right, &(view.id, shown, members));
}
