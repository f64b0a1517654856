//! The sides of a partition.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_run::{Frame, NodeState};
use scraper::ElementRef;

use crate::claims::moment::is_majority;

use super::element::{attribute, ensure, has, inside, node_in, texts};
use super::rendered::Rendered;

pub(super) fn check(rendered: &Rendered<'_>) -> Result<(), String> {
    let frame = rendered.frame;
    let nodes = rendered.read(".card-head");
    let sides = rendered.read("[data-testid='side']");
    let mut members: Vec<Vec<NodeId>> = sides.iter().map(|side| members(*side, &nodes)).collect();
    // The boxes overlap on a node that reaches both sides.
    let boxed = members.concat();
    for own in &mut members {
        own.retain(|node| boxed.iter().filter(|other| *other == node).count() == 1);
    }
    for (side, own) in sides.iter().zip(&members) {
        let others = members.iter().filter(|other| *other != own).flatten();
        for other in others {
            let linked = own.iter().find(|node| !frame.links.get(**node, *other).cut);
            ensure(linked.is_none(), || {
                format!("{other} is not cut off from {linked:?}")
            })?;
        }
        check_side(*side, own, &members, frame)
            .map_err(|error| format!("the side of {own:?}: {error}"))?;
    }
    Ok(())
}

fn number(element: ElementRef<'_>, name: &str) -> f64 {
    attribute(element, name).parse().unwrap_or(f64::NAN)
}

/// The nodes that a viewer sees inside of a box.
fn members(side: ElementRef<'_>, nodes: &[ElementRef<'_>]) -> Vec<NodeId> {
    let Some(area) = inside(side, ".side-area").pop() else {
        return Vec::new();
    };
    let x = number(area, "x");
    let y = number(area, "y");
    let right = x + number(area, "width");
    let bottom = y + number(area, "height");
    let is_inside = |node: &&ElementRef<'_>| {
        let place = attribute(**node, "transform")
            .trim_start_matches("translate(")
            .trim_end_matches(')')
            .split_once(' ')
            .unwrap_or_default();
        let at_x: f64 = place.0.parse().unwrap_or(0.0);
        let at_y: f64 = place.1.parse().unwrap_or(0.0);
        (x..right).contains(&at_x) && (y..bottom).contains(&at_y)
    };
    let found = nodes.iter().filter(is_inside);
    found
        .filter_map(|node| node_in(*node, "data-testid"))
        .collect()
}

/// “3 of 5”, “a majority”: the voters of a side that run, with a node that reaches several sides.
fn check_side(
    side: ElementRef<'_>,
    members: &[NodeId],
    all: &[Vec<NodeId>],
    frame: &Frame,
) -> Result<(), String> {
    let nodes = || frame.nodes.iter();
    let is_bridge = |node: NodeId| !all.iter().flatten().any(|other| *other == node);
    let newest = nodes()
        .filter(|node| members.contains(&node.node))
        .max_by_key(|node| {
            let leads = node.role() == Some(glassraft_base::Role::Leader);
            let last = node.last_index();
            if node.configures_on_append() && !leads {
                (false, node.term_at(last), last)
            } else {
                (leads, Some(node.term), 0)
            }
        });
    let configuration = newest
        .map(|node| Rc::clone(&node.configuration))
        .unwrap_or_default();
    let voters = &configuration.voters;
    let is_counted = |voter: NodeId| {
        let state = frame.node(voter).map(|node| node.state);
        matches!(state, Some(NodeState::Up(_))) && (members.contains(&voter) || is_bridge(voter))
    };
    let is_majority = is_majority(&configuration, is_counted);
    let up = |group: &[NodeId]| group.iter().filter(|voter| is_counted(**voter)).count();
    // With a majority of the new voters, the old ones decide.
    let (counted, old) = match (is_majority, 2 * up(voters) > voters.len()) {
        (false, true) => (&configuration.outgoing, " old"),
        _ => (voters, ""),
    };
    let count = up(counted);
    for (place, shown) in texts(side, "text").iter().enumerate() {
        let expected = match (place, is_majority) {
            (0, _) if shown.ends_with("sentinels") => {
                format!("{count} of {} sentinels", counted.len())
            }
            (0, _) if old.is_empty() && shown.ends_with("voters") => {
                format!("{count} of {} voters", counted.len())
            }
            (0, _) => format!("{count} of {}{old}", counted.len()),
            (_, true) => "a majority".to_owned(),
            (_, false) => "no majority".to_owned(),
        };
        ensure(*shown == expected, || format!("“{shown}”, but {expected}"))?;
    }
    ensure(!has(side, ".pip"), || {
        "it has boxes, which stand for votes or replicas".to_owned()
    })
}
