//! Actions that cut and heal the links between servers. A link has a direction: it is a pair *(from, to)*.

use alloc::vec::Vec;

use raft_core::ServerId;
use raft_sim_scenario::{Heal, Who};

use super::ActError;
use crate::world::World;
use crate::world::event_log::{Trace, What};
use crate::world::network::links_between;

impl World {
    pub(super) fn cut(&mut self, links: Vec<(ServerId, ServerId)>, trace: &mut Trace) {
        self.network.cuts.extend(&links);
        self.record(&mut trace.recorder, || What::Cut(links));
    }

    pub(super) fn heal(&mut self, heal: &Heal, trace: &mut Trace) -> Result<(), ActError> {
        let links = match heal {
            Heal::All => {
                self.network.cuts.clear();
                // In the record, an empty list means all links.
                Vec::new()
            }
            Heal::Link { from, to, both } => {
                let links = self.links(*from, *to, *both)?;
                self.network.cuts.retain(|link| !links.contains(link));
                links
            }
        };

        self.record(&mut trace.recorder, || What::Healed(links));
        Ok(())
    }

    /// Cuts all links between groups. The servers that no group names form one more group.
    pub(super) fn partition(&mut self, groups: &[Vec<Who>], trace: &mut Trace) -> Result<(), ActError> {
        let mut sides = groups.iter().map(|group| self.resolve_all(group)).collect::<Result<Vec<_>, _>>()?;
        let rest: Vec<ServerId> = self.ids().filter(|id| !sides.iter().any(|group| group.contains(id))).collect();
        if !rest.is_empty() {
            sides.push(rest);
        }

        // A partition replaces all earlier cuts.
        self.network.cuts = links_between(&sides);
        self.record(&mut trace.recorder, || What::Partitioned(sides));
        Ok(())
    }

    pub(super) fn isolate(&mut self, who: Who, trace: &mut Trace) -> Result<(), ActError> {
        let id = self.resolve(who)?;
        let others = self.ids().filter(|other| *other != id);
        let links: Vec<_> = others.flat_map(|other| [(id, other), (other, id)]).collect();
        self.cut(links, trace);
        Ok(())
    }

    /// Returns the link from one server to another, and with `both` also the link back.
    pub(super) fn links(&self, from: Who, to: Who, both: bool) -> Result<Vec<(ServerId, ServerId)>, ActError> {
        let from = self.resolve(from)?;
        let to = self.resolve(to)?;
        if from == to {
            return Err(ActError::SameEnds(from));
        }

        Ok(if both { alloc::vec![(from, to), (to, from)] } else { alloc::vec![(from, to)] })
    }
}
