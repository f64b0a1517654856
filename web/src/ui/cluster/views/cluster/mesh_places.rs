//! The places in the network of programs: a tree stands as a tree, a chain winds through rows, and all else is a grid.

use std::collections::BTreeMap;
use std::f64::consts::TAU;

use glassraft_base::NodeId;
use glassraft_run::Frame;
use glassraft_world::{Service, Topology};

use crate::browser::Size;
use crate::ui::cluster::views::geometry::Point;

/// The height of the row of services.
const SERVICES_PX: f64 = 90.0;

const MAX_RADIUS_PX: f64 = 42.0;

/// Up to so many nodes that are all neighbours stand in a ring, so that no link passes a third one.
const MAX_IN_RING: usize = 7;

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Places {
    nodes: Vec<Point>,
    pub(super) services: BTreeMap<Service, Point>,
    pub(super) radius: f64,
}

impl Places {
    pub(super) fn new(frame: &Frame, size: Size) -> Self {
        let used: Vec<Service> = Service::ALL
            .into_iter()
            .filter(|one| frame.uses_service[*one as usize])
            .collect();
        let below = if used.is_empty() {
            0.0
        } else {
            SERVICES_PX.min(size.height / 4.0)
        };
        let width = size.width - 16.0;
        let height = size.height - below;
        let parts = parts(frame.topology, frame.nodes.len());
        let nodes: Vec<Point> = parts
            .iter()
            .map(|(x, y)| Point {
                x: 8.0 + x * width,
                y: y * height,
            })
            .collect();
        let distances = nodes.iter().enumerate().flat_map(|(place, one)| {
            let to_others = nodes[..place]
                .iter()
                .map(|other| (one.x - other.x).hypot(one.y - other.y) * 0.36);
            let to_edges = [one.x, one.y, size.width - one.x, size.height - one.y];
            to_others.chain(to_edges.map(|room| room - 2.0))
        });
        let services = used.iter().enumerate().map(|(place, service)| {
            (
                *service,
                Point {
                    x: size.width * middle(place, used.len()),
                    y: size.height - below / 2.0,
                },
            )
        });
        Self {
            radius: distances.fold(MAX_RADIUS_PX, f64::min),
            services: services.collect(),
            nodes,
        }
    }

    pub(super) fn node(&self, node: NodeId) -> Option<Point> {
        self.nodes.get(node.index()).copied()
    }

    /// Where a message is after a part of its way from edge to edge. It keeps to the right of the link.
    pub(super) fn between(&self, from: Point, to: Point, part: f64) -> Point {
        let dx = to.x - from.x;
        let dy = to.y - from.y;
        let length = dx.hypot(dy).max(1.0);
        let along = (self.radius + (length - 2.0 * self.radius) * part) / length;
        let aside = 6.0 / length;
        Point {
            x: from.x + dx * along - dy * aside,
            y: from.y + dy * along + dx * aside,
        }
    }
}

/// The middle of one of so many equal parts of 1.
fn middle(place: usize, count: usize) -> f64 {
    (place as f64 + 0.5) / count as f64
}

/// The place of each node, in parts of the width and the height.
fn parts(topology: Topology, count: usize) -> Vec<(f64, f64)> {
    if let Some(children) = topology.children() {
        let mut levels = Vec::new();
        let mut left = count;
        let mut room = 1;
        while left > 0 {
            levels.push(left.min(room));
            left = left.saturating_sub(room);
            room *= children;
        }
        let rows = levels.iter().enumerate();
        // In a long row, every other node stands lower, so that all can be larger.
        let sway = |place: usize, length: usize| {
            if length > 8 {
                [-0.18, 0.18][place % 2]
            } else {
                0.0
            }
        };
        let depth = levels.len();
        // A last row that is not full stays near its parents.
        let width = |row: usize| levels[row].max(levels[row.saturating_sub(1)]);
        let all =
            rows.flat_map(|(row, length)| (0..*length).map(move |place| (row, place, width(row))));
        return all
            .map(|(row, place, length)| {
                (
                    middle(place, length),
                    middle(row, depth) + sway(place, length) / depth as f64,
                )
            })
            .collect();
    }
    let columns = Topology::row_length(count);
    let place = |index: usize| {
        let row = index / columns;
        let column = index % columns;
        let angle = TAU * index as f64 / count as f64;
        match topology {
            Topology::Total if (3..=MAX_IN_RING).contains(&count) => {
                (0.5 + 0.36 * angle.sin(), 0.53 - 0.37 * angle.cos())
            }
            Topology::Line if row % 2 == 1 => (
                1.0 - middle(column, columns),
                middle(row, count.div_ceil(columns)),
            ),
            _ => (
                middle(column, columns),
                middle(row, count.div_ceil(columns)),
            ),
        }
    };
    (0..count).map(place).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nodes_are_apart_and_within_the_picture() {
        for (width, height) in [(390.0, 480.0), (880.0, 380.0)] {
            for (topology, count) in Topology::ALL
                .into_iter()
                .flat_map(|one| (1..=25).map(move |count| (one, count)))
            {
                let mut frame = Frame::new(count);
                frame.topology = topology;
                let Places { nodes, radius, .. } = Places::new(&frame, Size { width, height });
                assert!(radius >= 12.0, "{topology:?}, {count}: {radius}");
                assert!(
                    nodes
                        .iter()
                        .all(|at| at.x + radius <= width && at.y + radius <= height),
                    "{topology:?}, {count}"
                );
            }
        }
    }
}
