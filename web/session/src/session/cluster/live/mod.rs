//! The cluster of `glassraft live`, which the app follows instead of simulating it.

pub(crate) mod followed_cluster;
mod following;
