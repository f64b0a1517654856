//! The names beside the columns, timers, leases, and notes.

use std::collections::BTreeSet;

use glassraft_run::NodeFrame;

use super::element::{attribute, ensure, text, texts};
use super::rendered::Rendered;

pub(super) fn check(rendered: &Rendered<'_>) -> Result<(), String> {
    rendered.read(".names");
    check_timers(rendered)?;
    check_leases(rendered)?;
    check_footer(rendered)?;
    for label in rendered.read(".modified") {
        let names = rendered
            .frame
            .broken_rule_names(&rendered.view.setup.options);
        let shown = texts(label, "tspan");
        ensure(
            !names.is_empty() && (shown.is_empty() || shown == names),
            || format!("modified Raft: {shown:?}, but {names:?}"),
        )?;
    }
    Ok(())
}

/// An arc is as long as the part of the timer that has passed.
fn check_timers(rendered: &Rendered<'_>) -> Result<(), String> {
    let nodes = rendered.read(".card-head");
    for timer in rendered.read(".timer") {
        let parent = timer.parent().and_then(scraper::ElementRef::wrap);
        let place = parent
            .map(|parent| attribute(parent, "transform"))
            .unwrap_or_default();
        let index = nodes
            .iter()
            .position(|node| attribute(*node, "transform") == place);
        let node = index
            .and_then(|index| rendered.frame.nodes.get(index))
            .ok_or("a timer of no node")?;
        let running = rendered
            .frame
            .timer(node)
            .ok_or_else(|| format!("{} has no timer", node.node))?;
        let parts = attribute(timer, "stroke-dasharray")
            .split_once(' ')
            .unwrap_or_default();
        let part = parts.0.parse::<f64>().unwrap_or(0.0) / parts.1.parse::<f64>().unwrap_or(1.0);
        let passed = running.progress(rendered.view.now);
        ensure((part - passed).abs() < 0.02, || {
            format!(
                "the timer of {} shows {part:.2}, but it is {passed:.2}",
                node.node
            )
        })?;
    }
    Ok(())
}

fn check_leases(rendered: &Rendered<'_>) -> Result<(), String> {
    let leader = rendered.frame.leader();
    for lease in rendered.read(".leases text").into_iter().map(text) {
        let mut timers = leader.iter().flat_map(|leader| leader.lease_timers.iter());
        let is_so = timers.any(|(_, timer)| {
            let left = timer
                .expires_at
                .saturating_sub(rendered.view.now)
                .div_ceil(1_000_000);
            lease == format!("lease: {left} s")
        });
        ensure(is_so, || format!("“{lease}”"))?;
    }
    Ok(())
}

/// How many keys a node has.
fn keys(node: &NodeFrame) -> usize {
    let Some(contents) = &node.contents else {
        return node.keyspace.len();
    };
    let facts = contents.facts(1_000).into_iter();
    facts
        .filter(|fact| contents.value(&fact.name.to_string()).is_some())
        .count()
}

/// The Logs view counts the keys that it leaves out.
pub(super) fn check_hidden_keys(rendered: &Rendered<'_>) -> Result<(), String> {
    let titles = rendered.peek(".header .key title");
    let shown: BTreeSet<String> = titles.into_iter().map(text).collect();
    if shown.is_empty() || rendered.frame.has_kubernetes() {
        return Ok(());
    }
    let seen = |node: &NodeFrame| {
        shown
            .iter()
            .filter(|key| node.held(key.as_bytes()).is_some())
            .count()
    };
    let nodes = rendered.frame.nodes.iter();
    let hidden = nodes
        .map(|node| keys(node).saturating_sub(seen(node)))
        .max()
        .unwrap_or(0);
    let mut notes = rendered.peek(".hidden-keys").into_iter().map(text);
    let counted = notes.find_map(|note| {
        note.strip_prefix('+')?
            .split_whitespace()
            .next()?
            .parse::<usize>()
            .ok()
    });
    ensure(counted.unwrap_or(0) == hidden, || {
        format!("{hidden} keys are hidden, but the count is {counted:?}")
    })
}

/// “4 of 12 keys shown; the nodes differ on 3”, or an explanation if all keys are shown.
fn check_footer(rendered: &Rendered<'_>) -> Result<(), String> {
    let nodes = || {
        rendered
            .frame
            .nodes
            .iter()
            .filter(|node| node.has_catalog())
    };
    let all = BTreeSet::from_iter(nodes().flat_map(|node| {
        match &node.contents {
            Some(contents) => Vec::from_iter(
                contents
                    .keys(usize::MAX)
                    .into_iter()
                    .map(String::into_bytes),
            ),
            None => node.keyspace.keys().map(|key| key.to_vec()).collect(),
        }
    }));
    let names = BTreeSet::from_iter(
        rendered
            .peek(".key-name title")
            .into_iter()
            .map(|name| text(name).into_bytes()),
    );
    let shown = names.intersection(&all).count();
    let total = all.len();
    let compared = match all
        .iter()
        .filter(|key| BTreeSet::from_iter(nodes().map(|node| node.held(key))).len() > 1)
        .count()
    {
        0 => "all nodes agree".to_owned(),
        1 => "the nodes differ on 1 key".to_owned(),
        count => format!("the nodes differ on {count} keys"),
    };
    for summary in rendered
        .read(".catalog-footer")
        .into_iter()
        .flat_map(|heading| texts(heading, ".summary"))
    {
        let (count, comparison) = summary.split_once("; ").unwrap_or((&summary, &compared));
        let is_so = match count {
            "" => shown == total || !rendered.peek(".names.services").is_empty(),
            "The catalogs are empty." => total == 0,
            "more keys under Enlarge" => shown < total,
            _ if count.contains("Kubernetes") => rendered.frame.has_kubernetes(),
            _ if count.starts_with(&format!("{total} key")) => shown == total,
            _ => {
                count == format!("{shown} of {total} keys shown")
                    || count == format!("{shown}/{total}")
            }
        };
        ensure(is_so && comparison == compared, || {
            format!("“{summary}”, but {shown} of {total} are shown and {compared}")
        })?;
    }
    Ok(())
}
