//! The partitions of the network while links are cut.

use raft_core::{ServerId, compact};
pub use raft_sim_picture::moment::sides;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::ClusterState;
use crate::text::common;

/// The maximum number of cut links that are named if the network is not partitioned. Of more links, only the number
/// is shown.
const MAX_NAMED_LINKS: usize = 2;

/// Returns the leader with as many other servers as possible without a majority.
pub fn minority(leader: Option<ServerId>, servers: &[ServerId]) -> Vec<ServerId> {
    let others = servers.iter().copied().filter(|id| Some(*id) != leader);
    let size = (servers.len().saturating_sub(1) / 2).max(1);
    leader.into_iter().chain(others).take(size).collect()
}

/// Returns the servers of each group, such as `S1 S2 | S3 S4 S5`.
pub fn names(sides: &[Vec<ServerId>]) -> String {
    let names = |side: &Vec<ServerId>| side.iter().map(ServerId::to_string).collect::<Vec<_>>().join(" ");
    sides.iter().map(names).collect::<Vec<_>>().join(" | ")
}

/// Describes a partition, or else the cut links, in sentences for screen readers.
pub fn network(cluster: &ClusterState) -> Vec<Text> {
    let describe_side = |side: &Vec<ServerId>| match side.as_slice() {
        [alone] => text!("{server} is isolated.", server = alone),
        side => text!("{who} are connected.", who = common::list(side)),
    };

    let sides = sides_of(cluster);
    match (sides.len(), cluster.cuts.len()) {
        (0 | 1, 0) => Vec::new(),
        (0 | 1, 1) => vec!["One link is cut.".into()],
        (0 | 1, n) => vec![text!("{n} links are cut.", n)],
        _ => [text!("The network is cut.")].into_iter().chain(sides.iter().map(describe_side)).collect(),
    }
}

/// Returns the groups of servers between which all links are cut in both directions.
fn sides_of(cluster: &ClusterState) -> Vec<Vec<ServerId>> {
    let cuts = cluster.cuts.iter().filter(|cut| cut.both).flat_map(|cut| [(cut.from, cut.to), (cut.to, cut.from)]);
    let servers: Vec<ServerId> = cluster.servers.iter().map(|server| server.id).collect();
    let mut sides = sides(&cuts.collect::<Vec<_>>(), &servers);
    compact::sort(&mut sides);
    sides
}

/// Describes a partition, such as `S1 S2 | S3 S4 S5`. Without a partition, it lists the cut links.
pub fn words(cuts: &[(ServerId, ServerId)], servers: &[ServerId]) -> Text {
    let sides = sides(cuts, servers);
    if sides.len() > 1 {
        return Text::verbatim(names(&sides));
    }

    let mut links = Vec::new();
    for &(from, to) in cuts {
        // A link that is cut in both directions is listed once.
        let is_two_way = cuts.contains(&(to, from));
        if !is_two_way || from < to {
            links.push(format!("{from} {} {to}", if is_two_way { "↮" } else { "↛" }));
        }
    }

    if links.len() <= MAX_NAMED_LINKS {
        Text::verbatim(links.join(", "))
    } else {
        text!("{n} links are cut", n = links.len())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check_words(cuts: &[(u32, u32)], said: &str) {
        let cuts: Vec<_> = cuts.iter().map(|(from, to)| (ServerId(*from), ServerId(*to))).collect();
        assert_eq!(words(&cuts, &[1, 2, 3, 4].map(ServerId)), said);
    }

    #[test]
    fn a_partition_names_its_groups_and_otherwise_the_cut_links() {
        let across = |a: &[u32], b: &[u32]| -> Vec<(u32, u32)> {
            a.iter().flat_map(|a| b.iter().flat_map(move |b| [(*a, *b), (*b, *a)])).collect()
        };
        check_words(&across(&[1, 3], &[2, 4]), "S1 S3 | S2 S4");
        check_words(&across(&[4], &[1, 2, 3]), "S1 S2 S3 | S4");
        check_words(&[(1, 2), (2, 1)], "S1 ↮ S2");
        check_words(&[(2, 1)], "S2 ↛ S1");
        check_words(&[(2, 1), (1, 3), (3, 4)], "3 links are cut");
    }
}
