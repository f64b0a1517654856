//! The logs and catalogs of the nodes, as both the Cluster view and the Logs view read them.

mod difference;
mod fingerprint;
mod services;
mod values;
mod wanted_keys;

pub(super) use difference::{first_conflict, first_difference, first_where};
pub(super) use fingerprint::Fingerprint;
pub(super) use services::{Instance, instances};
pub(super) use values::{Freshness, KeyValues, ShownValue};
pub(super) use wanted_keys::{MAX_KEYS, WantedKeys, newest_keys};
