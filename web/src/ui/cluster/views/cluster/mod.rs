//! The Cluster view: the nodes in a row, each with its log and its catalog, below a band in which their messages travel.
//!
//! Start with [`picture`], which stacks the parts. Before anything is drawn, [`layout`] gives each node a column, and [`content`]
//! chooses the entries and keys that have room in it.
//!
//! | part | modules |
//! |---|---|
//! | what needs room, and how much it gets | [`layout_needs`], [`proportions`], [`measures`], [`layout`] |
//! | a node | its [`head`](super::head), which all views share |
//! | the meter, in which a majority is counted | [`meter`], [`meter_counts`], [`meter_replicas`], [`meter_drawing`] |
//! | the label below a node, such as its vote | [`status`], [`status_label`] |
//! | the reasons and repairs of an answer to “Why?” | [`reasons`], [`reason_fitting`] |
//! | the column below a node | [`mod@column`], [`log`], [`row_labels`] |
//! | the catalog in a column | [`catalog`], [`catalog_footer`], [`catalog_browsing`], [`catalog_table`], [`leases`] |
//! | wires, messages and clients | [`network`] |
//! | partitions | [`partition`], [`drag`] |
//! | what one node knows | [`seen_by_node`] |
//! | notices and help | [`hints`], [`broken_rules`], [`legend`] |
//! | students' programs | [`mesh`], [`mesh_places`], [`program_exits`], [`stray_messages`] |
//! | a real cluster | [`member_health`] |

mod broken_rules;

mod catalog;
mod catalog_browsing;
mod catalog_footer;
mod catalog_table;

mod column;
mod content;
mod drag;

mod hints;

mod layout;
mod layout_needs;
mod leases;
mod legend;
mod log;
mod majorities;
mod measures;
mod member_health;
mod mesh;
mod mesh_places;
mod meter;
mod meter_counts;
mod meter_drawing;
mod meter_replicas;
mod network;

mod partition;
mod picture;
mod program_exits;
mod proportions;
mod reason_fitting;
mod reasons;
mod row_labels;
mod seen_by_node;
mod status;
mod status_label;
mod stray_messages;

pub(super) use drag::Drag;
pub(super) use layout::Layout;
pub(super) use layout_needs::{use_needs, use_ordered_needs};
pub(crate) use legend::marks_of_cluster;
pub(super) use mesh::Mesh;
pub(crate) use mesh::is_mesh;
#[cfg(all(test, not(target_family = "wasm")))]
pub(crate) use meter_replicas::meter_of;
pub(super) use picture::ClusterPicture;
pub(super) use seen_by_node::KnownPicture;
