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
use super::settings::Scopes;

/// Returns the directed links from some servers to others, and back where `both` is true.
pub(crate) fn links(from: &[ServerId], to: &[ServerId], both: bool) -> Vec<Scope> {
    let pairs = from.iter().flat_map(|from| to.iter().map(move |to| (*from, *to))).filter(|(from, to)| from != to);
    let ways = |(from, to)| [Some(Scope::Link { from, to }), both.then_some(Scope::Link { from: to, to: from })];
    pairs.flat_map(ways).flatten().collect()
}

/// Returns what `on east` means for a setting: the servers of the site, or the links between them.
pub(crate) fn inside(site: &[ServerId], scopes: Scopes) -> Vec<Scope> {
    match scopes {
        Scopes::Servers => site.iter().map(|id| Scope::Server(*id)).collect(),
        Scopes::Links => links(site, site, false),
        Scopes::AllOnly => Vec::new(),
    }
}

/// Returns the text of each setting: one line for those that a site has in common.
pub(crate) fn sets(sets: &[Set], sites: &[Site]) -> Vec<String> {
    let mut lines = Vec::new();
    let mut rest = sets;
    while let Some(first) = rest.first() {
        let scopes = first.change.setting().scopes;
        let of_one = sites.iter().map(|site| (site.name.clone(), inside(&site.servers, scopes)));
        let pairs = || sites.iter().flat_map(|from| sites.iter().map(move |to| (from, to))).filter(|(a, b)| a != b);
        let of_two = [("-", true), ("->", false)].into_iter().flat_map(|(sign, both)| {
            let on = move |(from, to): (&Site, &Site)| {
                (format!("{}{sign}{}", from.name, to.name), links(&from.servers, &to.servers, both))
            };
            pairs().map(on)
        });
        let fits = |(_, means): &(String, Vec<Scope>)| {
            let same = |(scope, set): (&Scope, &Set)| set.on == *scope && set.change == first.change;
            means.len() > 1 && means.len() <= rest.len() && means.iter().zip(rest).all(same)
        };
        let longest = of_one.chain(of_two).filter(fits).max_by_key(|(_, means)| means.len());
        let (line, length) = match longest {
            Some((on, means)) => (format!("{} {} on {on}", first.change.name(), first.change), means.len()),
            None => (first.to_string(), 1),
        };
        lines.push(line);
        rest = &rest[length..];
    }
    lines
}

/// Returns the text of each action: one line for those that all servers of a site have in common. A program can have
/// removed a question: then its reason is left out, because only a question can have one. The same holds for a caption
/// and its choice of messages.
pub(crate) fn actions(actions: &[Action], sites: &[Site]) -> Vec<String> {
    let mut lines = Vec::new();
    let mut rest = actions;
    let mut is_asked = false;
    while let Some(first) = rest.first() {
        let is_after_question = core::mem::replace(&mut is_asked, matches!(first, Action::Ask(_)));
        let before = &actions[..actions.len() - rest.len()];
        let lacks_stop = first.chooses_messages() && !crate::remark::ends_in_stop(before);
        if lacks_stop || first.reason().is_some() && !is_after_question {
            rest = &rest[1..];
            continue;
        }
        let set = |action: &Action| if let Action::Set(set) = action { Some(set.clone()) } else { None };
        let settings: Vec<Set> = rest.iter().map_while(set).collect();
        if !settings.is_empty() {
            lines.extend(sets(&settings, sites).into_iter().map(|text| format!("set {text}")));
            rest = &rest[settings.len()..];
            continue;
        }
        let (text, same) = of_site(first, rest, sites).unwrap_or_else(|| (with_sites(first, sites), 1));
        lines.push(text);
        rest = &rest[same..];
    }
    lines
}

/// Returns `crash east`, and the number of its actions, if the next actions crash all servers of a site.
fn of_site(first: &Action, rest: &[Action], sites: &[Site]) -> Option<(String, usize)> {
    let action: fn(Who) -> Action = match first {
        Action::Crash(_) => Action::Crash,
        Action::Restart(_) => Action::Restart,
        Action::Pause(_) => Action::Pause,
        Action::Resume(_) => Action::Resume,
        Action::Wipe(_) => Action::Wipe,
        _ => return None,
    };
    let fits = |site: &&Site| {
        let all = site.servers.iter().map(|id| action(Who::Server(*id)));
        site.servers.len() > 1 && site.servers.len() <= rest.len() && all.zip(rest).all(|(one, other)| one == *other)
    };
    let site = sites.iter().find(fits)?;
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
        let whole = |site: &&Site| {
            let all = site.servers.iter().map(|id| Who::Server(*id));
            site.servers.len() <= rest.len() && all.zip(rest).all(|(one, other)| one == *other)
        };
        let (word, length) = match sites.iter().find(whole) {
            Some(site) => (site.name.clone(), site.servers.len()),
            None => (first.to_string(), 1),
        };
        words.push(word);
        rest = &rest[length..];
    }
    words.join(" ")
}
