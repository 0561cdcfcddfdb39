//! The facts of the cluster: the majority of an island, the copies of an entry, and the word "committed".

use raft_core::{Entry, Index, Log, Membership, Payload, Position, ServerId};
use raft_sim::scenario::Protocol;
use raft_sim::world::node_host::Server;
use raft_sim_picture::marks::{Group, Mark, Subject};

use super::super::reading::{self, Pips, abbreviates};
use super::logs::Ruler;
use super::{Case, Findings, caption, sets};

pub fn check_islands(findings: &mut Findings, case: &Case<'_>) {
    for (server, _, at) in case.servers() {
        let island = case.island(at.y);
        let mut others = case.world.servers().iter().filter(|other| island.iter().all(|it| it.id != other.id));
        findings.check(
            "no link crosses a wall",
            others.all(|other| case.world.is_cut(server.id, other.id)),
            &server.id,
        );
    }
    for (label, area) in case.drawn.labels().into_iter().filter(|(label, _)| label.name == "majority") {
        let island = case.island(area.centre().y);
        // Only a server with the latest log of the island can win there, and it counts by its own configuration.
        let views = || island.iter().filter_map(|server| server.view()).filter(|it| !it.members.voters.is_empty());
        let latest = views().map(|view| view.last).max();
        let all = case.world.servers().iter().filter_map(Server::view);
        let known: Vec<_> =
            if latest.is_some() { views().filter(|it| Some(it.last) == latest).collect() } else { all.collect() };
        let is_right = known.iter().any(|view| majority(case, &island, view.members).contains(&label.words));
        findings
            .see(label.words.rsplit(" · ").next().filter(|words| words.contains("majority")).unwrap_or("a bare count"));
        if label.words.contains("old") {
            findings.see("an island in joint consensus");
        }
        let expected: Vec<_> = known.iter().take(1).map(|view| majority(case, &island, view.members)).collect();
        findings.check("an island counts its running voters", is_right, &(&label.words, expected));
    }
}

/// Returns the right words under an island, long and short.
fn majority(case: &Case<'_>, island: &[&Server], members: &Membership) -> [String; 3] {
    let running = |set: &[ServerId]| island.iter().filter(|server| server.runs() && set.contains(&server.id)).count();
    let counts: Vec<_> = sets(members).into_iter().map(|set| format!("{} of {}", running(set), set.len())).collect();
    let count = if let [old, new] = &counts[..] { format!("{old} old, {new} new") } else { counts.concat() };
    let word = if sets(members).iter().all(|set| 2 * running(set) > set.len()) { "a majority" } else { "no majority" };
    let all_vote = case.drawn.seating.servers.iter().all(|seat| members.votes(seat.id));
    let size = if all_vote { format!("group: {count}") } else { format!("{count} voters") };
    [format!("{size} · {word}"), word.into(), count]
}

pub fn check_under_logs(findings: &mut Findings, case: &Case<'_>, ruler: &Ruler) {
    let lost = case.lost();
    for (group, origin) in &case.groups {
        match group.subject {
            Subject::Count(at) => check_count(findings, case, ruler, (group, origin.y), at),
            Subject::Committed(_) => check_bracket(findings, case, ruler, group, &lost),
            _ => {}
        }
    }
    let shown = case.drawn.labels().into_iter().find(|(label, _)| label.name == "lost");
    let is_recent = lost.last().is_some_and(|index| index.0 + 64 > case.world.checker().committed().0);
    findings.check("the picture tells a recent loss", shown.is_some() || !is_recent, &lost);
    if let Some((label, _)) = shown {
        let words = |index: &Index| caption(case.world.checker().committed_entry(*index).unwrap());
        let names_one =
            lost.iter().any(|index| abbreviates(&label.words, &format!("{} was committed, and is lost", words(index))));
        let is_right = names_one || counts_lost_writes(case, &label.words, &lost);
        findings.see("a lost entry");
        findings.check("a lost entry was committed, and no server has it", is_right, &(&label.words, &lost));
    }
}

/// Returns true if words give the number of the clients' writes among lost entries, or a lower one with a plus.
fn counts_lost_writes(case: &Case<'_>, words: &str, lost: &[Index]) -> bool {
    let entries = lost.iter().map(|index| case.world.checker().committed_entry(*index).unwrap());
    let writes =
        entries.filter(|entry| matches!(entry.payload, Payload::Command(_)) && caption(entry) != "_=_").count();
    let says = |number: String| abbreviates(words, &format!("{number} committed writes are lost"));
    says(writes.to_string()) || (2..=writes).any(|least| says(format!("{least}+")))
}

fn check_count(findings: &mut Findings, case: &Case<'_>, ruler: &Ruler, (group, y): (&Group, f64), at: Position) {
    let bands = reading::shapes(case.groups[0].0).filter(|shape| shape.name == "counted").map(reading::area);
    let mut columns =
        bands.filter(|band| (band.top..band.bottom + 40.0).contains(&y)).map(|it| ruler.index_at(it.centre().x));
    let is_marked = columns.any(|index| index.is_none_or(|index| index.round() == at.index.0 as f64));
    findings.check("a count marks its column", is_marked, &at);
    let word = reading::text(group, "standing").unwrap();
    findings.see(if word.starts_with("lacks") { "lacks copies" } else { word });
    let mut shown: Vec<_> =
        reading::pips(group).into_iter().map(|pips| (pips.filled, pips.all, Some(pips.needed))).collect();
    let in_words = reading::texts(group, "copies").into_iter().map(|words| words.split_once(" of ").unwrap());
    shown.extend(in_words.map(|(have, all)| (have.parse().unwrap(), all.parse().unwrap(), None)));
    if shown.len() == 2 {
        findings.see("copies in two sets");
    }
    if case.world.protocol() == Protocol::MultiPaxos {
        findings.see("copies in Multi-Paxos");
    }
    // A server above the count has the entry, and knows the voters unless it is down.
    let mut readings = Vec::new();
    for holder in case.island(y) {
        let entry = holder.log().entry(at.index).filter(|entry| entry.term == at.term);
        let name = |it: &Entry| match it.payload == raft_core::Payload::Noop && it.term <= case.world.given_term() {
            true if it.term.0 > 0 => format!("entry {}", at.index),
            _ => caption(it),
        };
        let Some(entry) =
            entry.filter(|it| reading::text(group, "cmd").is_none_or(|words| abbreviates(words, &name(it))))
        else {
            continue;
        };
        let knowing = case.world.servers().iter().filter(|other| other.id == holder.id || !holder.is_up());
        readings.extend(
            knowing.filter_map(Server::view).map(|view| (entry, view.members, copies(case, view.members, at, entry))),
        );
    }
    let is_shown = |pips: &Pips, needed| shown.contains(&(pips.filled, pips.all, needed));
    let expected = format!("{:?}", readings.first());
    readings.retain(|(.., sets)| {
        sets.len() == shown.len() && sets.iter().all(|it| is_shown(it, Some(it.needed)) || is_shown(it, None))
    });
    findings.check("a count has the copies on the voters' disks", !readings.is_empty(), &(at, &shown, &expected));
    let is_true = readings.iter().any(|(entry, members, sets)| is_true(case, word, (at.index, entry), members, sets));
    findings.check("the word under a count is true", is_true || readings.is_empty(), &(at, word, &expected));
}

/// Counts the copies of an entry. Until it is committed, only those with its term count, also in Multi-Paxos.
fn copies(case: &Case<'_>, members: &Membership, at: Position, entry: &Entry) -> Vec<Pips> {
    case.pips(members, &|server| {
        let is_on_disk = server.view().is_none_or(|view| at.index <= view.durable);
        match case.is_committed(at.index, entry) {
            true => is_on_disk && case.keeps(server.log(), at.index),
            false => is_on_disk && server.log().entry(at.index) == Some(entry),
        }
    })
}

fn is_true(case: &Case<'_>, word: &str, (index, entry): (Index, &Entry), members: &Membership, sets: &[Pips]) -> bool {
    let is_majority = |pips: &Pips| 2 * pips.filled > pips.all;
    let is_enough = |pips: &Pips| pips.filled >= pips.needed;
    // By Leader Completeness, an entry is not committed while a server without it can win (§5.4).
    let can_win = |rival: &Server| {
        let votes = case.pips(members, &|voter| voter.log().last() <= rival.log().last());
        members.votes(rival.id) && rival.log().entry(index) != Some(entry) && votes.iter().all(is_majority)
    };
    match word {
        _ if case.is_committed(index, entry) => word == "committed",
        "in conflict" => {
            let history = case.world.checker();
            let has_other_entry = history.committed_entry(index).is_some();
            has_other_entry || history.committed_entry(history.committed()).is_some_and(|last| last.term > entry.term)
        }
        "not committed" => case.world.protocol() == Protocol::Raft && case.world.servers().iter().any(can_win),
        "of an old term" => !sets.iter().all(is_enough) && case.world.servers().iter().any(|it| it.term() > entry.term),
        "on a majority" => sets.iter().all(is_majority),
        "enough copies" => sets.last().is_some_and(is_enough),
        "needs both majorities" => sets.len() == 2 && !sets.iter().all(is_enough),
        _ => {
            matches!(sets, [set] if !is_enough(set) && word.starts_with(&format!("lacks {} cop", set.needed - set.filled)))
        }
    }
}

fn check_bracket(findings: &mut Findings, case: &Case<'_>, ruler: &Ruler, group: &Group, lost: &[Index]) {
    let [Mark::Shape(bracket), Mark::Label(label)] = &group.marks[..] else { panic!("a bracket has a line and words") };
    let (right, columns) = (reading::number(reading::path(bracket).split_once('H').unwrap().1), case.drawn.columns);
    // It ends before a recent loss.
    let committed = case.world.checker().committed().0;
    let last = lost.iter().find(|index| index.0 + 64 > committed).map_or(committed, |index| index.0 - 1);
    let island = case.island(label.at.y);
    findings.see("a bracket");
    let is_kept = island.iter().any(|server| case.keeps(server.log(), Index(last)));
    findings.check(
        "a server above the bracket has its entries",
        is_kept && label.words.starts_with("committed"),
        &last,
    );
    let is_open = |log: &Log, n| log.entry(Index(n)).is_some() && !case.keeps(log, Index(n));
    let under = columns.first..=last.min(columns.first + columns.count - 1);
    let open = island.iter().find(|it| under.clone().any(|n| is_open(it.log(), n)));
    findings.check("only committed entries stand above the bracket", open.is_none(), &open.map(|it| it.id));
    findings.check("the words of the bracket end with it", label.area().right <= right + 0.1, &(label, right));
    let last = last.min(columns.first + columns.count - 1);
    let is_right = match last >= columns.first {
        true => ruler.index_at(right).is_none_or(|index| index.floor() == last as f64),
        false => ruler.folded_edge(last).is_none_or(|(least, most)| (least - 6.0..most + 6.0).contains(&right)),
    };
    findings.check("the bracket ends with the committed entries", is_right, &(last, ruler.index_at(right)));
}
