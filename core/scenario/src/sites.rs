//! Statements about sites: `set latency 35ms on east-west`, `crash east`, `partition east | west`.
//!
//! A statement about a site is read as one for each of its servers or links, so that nothing else knows sites. The
//! canonical text has the short form again.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::ServerId;

use super::ast::{Action, Scope, Set, Site, Who};
use super::format::format_action;
use super::parse::{ACTIONS, ParseAction};
use super::remark::ends_in_stop;
use super::settings::Scopes;

/// Returns the directed links from some servers to others, and back where `both` is true.
pub(crate) fn links(from: &[ServerId], to: &[ServerId], both: bool) -> Vec<Scope> {
    let mut links = Vec::new();
    for &sender in from {
        for &receiver in to.iter().filter(|receiver| **receiver != sender) {
            links.push(Scope::Link { from: sender, to: receiver });
            if both {
                links.push(Scope::Link { from: receiver, to: sender });
            }
        }
    }
    links
}

/// Returns what `on east` means for a setting: the servers of the site, or the links between them.
pub(crate) fn inside(site: &[ServerId], scopes: Scopes) -> Vec<Scope> {
    match scopes {
        Scopes::Servers => site.iter().map(|id| Scope::Server(*id)).collect(),
        Scopes::Links => links(site, site, false),
        Scopes::AllOnly => Vec::new(),
    }
}

/// A word after `on` that names sites, such as `east` or `east-west`.
struct Shorthand {
    word: String,
    /// The scopes to which the parser expands the word, in its order.
    scopes: Vec<Scope>,
}

impl Shorthand {
    /// Returns each site, and then each pair of sites in both forms of a link.
    fn all(sites: &[Site], scopes: Scopes) -> Vec<Shorthand> {
        let mut all = Vec::new();
        for site in sites {
            all.push(Shorthand { word: site.name.clone(), scopes: inside(&site.servers, scopes) });
        }

        for (sign, both) in [("-", true), ("->", false)] {
            for from in sites {
                for to in sites.iter().filter(|to| *to != from) {
                    let word = format!("{}{sign}{}", from.name, to.name);
                    all.push(Shorthand { word, scopes: links(&from.servers, &to.servers, both) });
                }
            }
        }
        all
    }

    /// Returns true if it has several scopes, and `sets` starts with the same change for each of them.
    fn abbreviates(&self, sets: &[Set]) -> bool {
        (2..=sets.len()).contains(&self.scopes.len())
            && self.scopes.iter().zip(sets).all(|(scope, set)| set.on == *scope && set.change == sets[0].change)
    }
}

/// Returns the text of each setting: one line for those that a site has in common.
pub(crate) fn sets(sets: &[Set], sites: &[Site]) -> Vec<String> {
    let mut lines = Vec::new();
    let mut rest = sets;
    while let Some(first) = rest.first() {
        let shorthands = Shorthand::all(sites, first.change.setting().scopes);
        let usable = shorthands.iter().filter(|shorthand| shorthand.abbreviates(rest));
        let (line, count) = match usable.max_by_key(|shorthand| shorthand.scopes.len()) {
            Some(Shorthand { word: on, scopes }) => {
                (format!("{} {} on {on}", first.change.name(), first.change), scopes.len())
            }
            None => (first.to_string(), 1),
        };

        lines.push(line);
        rest = &rest[count..];
    }
    lines
}

/// Returns the text of each action: one line for those that all servers of a site have in common.
pub(crate) fn actions(actions: &[Action], sites: &[Site]) -> Vec<String> {
    let mut lines = Vec::new();
    let mut index = 0;
    while let Some(action) = actions.get(index) {
        let (before, rest) = actions.split_at(index);

        if is_orphan(action, before) {
            index += 1;
        } else if matches!(action, Action::Set(_)) {
            let settings: Vec<Set> = rest.iter().map_while(setting_of).collect();
            lines.extend(sets(&settings, sites).into_iter().map(|text| format!("set {text}")));
            index += settings.len();
        } else if let Some((line, count)) = of_site(action, rest, sites) {
            lines.push(line);
            index += count;
        } else {
            lines.push(with_sites(action, sites));
            index += 1;
        }
    }
    lines
}

/// Returns true for a choice of messages without its stop, or a reason without its question. A program that removes
/// actions can leave these behind, and the parser would refuse them.
fn is_orphan(action: &Action, before: &[Action]) -> bool {
    let lacks_stop = action.chooses_messages() && !ends_in_stop(before);
    let lacks_question = action.reason().is_some() && !matches!(before.last(), Some(Action::Ask(_)));
    lacks_stop || lacks_question
}

fn setting_of(action: &Action) -> Option<Set> {
    if let Action::Set(set) = action { Some(set.clone()) } else { None }
}

/// Returns `crash east`, and the number of its actions, if the next actions crash all servers of a site.
fn of_site(first: &Action, rest: &[Action], sites: &[Site]) -> Option<(String, usize)> {
    let expansions = ACTIONS.iter().filter_map(|row| match row.parse {
        ParseAction::Each(action) | ParseAction::EachOrClient(action, _) => Some(action),
        _ => None,
    });
    let site = sites.iter().filter(|site| (2..=rest.len()).contains(&site.servers.len())).find(|site| {
        let is_next = |action: fn(Who) -> Action| {
            site.servers.iter().zip(rest).all(|(id, next)| *next == action(Who::Server(*id)))
        };
        expansions.clone().any(is_next)
    })?;

    let text = format_action(first);
    let (word, _) = text.split_once(' ')?;
    Some((format!("{word} {}", site.name), site.servers.len()))
}

/// Returns the text of one action. A partition names the sites that are whole.
fn with_sites(action: &Action, sites: &[Site]) -> String {
    let Action::Partition(groups) = action else { return format_action(action) };
    let groups: Vec<String> = groups.iter().map(|group| group_of(group, sites)).collect();
    format!("partition {}", groups.join(" | "))
}

fn group_of(group: &[Who], sites: &[Site]) -> String {
    let mut words = Vec::new();
    let mut rest = group;
    while let Some(first) = rest.first() {
        let leading_site = sites.iter().find(|site| {
            site.servers.len() <= rest.len() && site.servers.iter().zip(rest).all(|(id, who)| *who == Who::Server(*id))
        });
        let (word, length) = match leading_site {
            Some(site) => (site.name.clone(), site.servers.len()),
            None => (first.to_string(), 1),
        };

        words.push(word);
        rest = &rest[length..];
    }
    words.join(" ")
}
